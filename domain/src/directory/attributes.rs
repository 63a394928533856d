//! The attributes that the access account reads and writes. The delegation scripts, the check of rights and the self-test use these
//! lists, and a test compares the manual with them.

use super::kind::DirectoryKind;

/// By the server's own names. A realm adds its profile attribute, and those that its configuration names.
#[derive(Debug)]
pub struct DirectoryAttributes {
    /// Read and written on users.
    pub written: &'static [&'static str],
    /// Only read on users.
    pub read: &'static [&'static str],
    /// Read on other objects, or not essential. They are granted, but the check does not require them.
    pub auxiliary: &'static [&'static str],
    /// Read on password policies, where the server grants these by attribute.
    pub policy: &'static [&'static str],
}

impl DirectoryKind {
    #[must_use]
    pub fn attributes(self) -> &'static DirectoryAttributes {
        match self {
            Self::ActiveDirectory => &ACTIVE_DIRECTORY,
            Self::AdLds => &AD_LDS,
            Self::Openldap => &OPENLDAP,
            Self::Ds389 => &DS389,
        }
    }
}

const ACTIVE_DIRECTORY: DirectoryAttributes = DirectoryAttributes {
    written: &["lockoutTime", "pwdLastSet", "userAccountControl"],
    read: &[
        "memberOf",
        "accountExpires",
        "msDS-User-Account-Control-Computed",
        "msDS-UserPasswordExpiryTimeComputed",
        "msDS-ResultantPSO",
        "whenCreated",
        "logonCount",
        "adminCount",
        "primaryGroupID",
        "objectSid",
        "objectGUID",
        "objectClass",
        "objectCategory",
        "sAMAccountType",
        "sAMAccountName",
        "userPrincipalName",
        "cn",
        "displayName",
        "givenName",
        "sn",
        "mail",
        "proxyAddresses",
        "mobile",
        "telephoneNumber",
        "title",
        "department",
        "employeeID",
        "preferredLanguage",
    ],
    auxiliary: &["replPropertyMetaData"],
    policy: &[],
};

/// The role Readers grants the names and addresses, which differ with the schema of each instance.
const AD_LDS: DirectoryAttributes = DirectoryAttributes {
    written: &["lockoutTime", "pwdLastSet", "msDS-UserAccountDisabled"],
    read: &[
        "memberOf",
        "accountExpires",
        "msDS-User-Account-Control-Computed",
        "ms-DS-UserAccountAutoLocked",
        "msDS-UserPasswordExpired",
        "msDS-UserDontExpirePassword",
    ],
    auxiliary: &["replPropertyMetaData"],
    policy: &[],
};

const OPENLDAP: DirectoryAttributes = DirectoryAttributes {
    written: &["pwdAccountLockedTime", "pwdReset"],
    read: &[
        "objectClass",
        "entryUUID",
        "createTimestamp",
        "pwdChangedTime",
        "pwdPolicySubentry",
        "pwdStartTime",
        "pwdEndTime",
        "pwdLastSuccess",
        "cn",
        "uid",
        "displayName",
        "givenName",
        "sn",
        "mail",
        "mobile",
        "telephoneNumber",
        "title",
        "departmentNumber",
        "employeeNumber",
        "preferredLanguage",
        "gidNumber",
        "shadowExpire",
        "shadowLastChange",
        "shadowMax",
    ],
    auxiliary: &["ou", "member", "uniqueMember", "memberUid", "memberURL"],
    policy: &[
        "pwdCheckQuality",
        "pwdMinLength",
        "pwdMaxLength",
        "pwdInHistory",
        "pwdMinAge",
        "pwdMaxAge",
        "pwdMaxIdle",
        "pwdLockout",
        "pwdMaxFailure",
        "pwdFailureCountInterval",
        "pwdLockoutDuration",
        "pwdMustChange",
        "pwdAllowUserChange",
        "pwdSafeModify",
    ],
};

const DS389: DirectoryAttributes = DirectoryAttributes {
    written: &[
        "nsAccountLock",
        "passwordRetryCount",
        "accountUnlockTime",
        "passwordExpirationTime",
        "passwordAllowChangeTime",
    ],
    read: &[
        "objectClass",
        "nsUniqueId",
        "createTimestamp",
        "pwdUpdateTime",
        "pwdPolicySubentry",
        "lastLoginTime",
        "acctPolicySubentry",
        "cn",
        "uid",
        "displayName",
        "givenName",
        "sn",
        "mail",
        "mobile",
        "telephoneNumber",
        "title",
        "departmentNumber",
        "employeeNumber",
        "preferredLanguage",
        "gidNumber",
        "shadowExpire",
        "shadowLastChange",
        "shadowMax",
    ],
    auxiliary: &["ou", "member", "uniqueMember", "memberUid", "memberURL", "accountInactivityLimit"],
    policy: &[
        "passwordCheckSyntax",
        "passwordMinLength",
        "passwordMinCategories",
        "passwordMinDigits",
        "passwordMinAlphas",
        "passwordMinUppers",
        "passwordMinLowers",
        "passwordMinSpecials",
        "passwordMaxRepeats",
        "passwordMinTokenLength",
        "passwordHistory",
        "passwordInHistory",
        "passwordMinAge",
        "passwordExp",
        "passwordMaxAge",
        "passwordLockout",
        "passwordMaxFailure",
        "passwordResetFailureCount",
        "passwordMustChange",
        "passwordChange",
    ],
};
