//! The table of a directory's answers: a verdict on the password, a fact about the account, or the server's own trouble.
//!
//! Hexadecimal codes are Win32 errors (MS-ERREF 2.2). Decimal ones are LDAP result codes (RFC 4511, appendix A).

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AnswerMeaning {
    /// The only answer that counts towards the directory's lockout.
    WrongPassword,
    /// The password is right, but must be changed.
    MustChange,
    /// Logon hours or workstations. The password is right if the server refuses a wrong one differently.
    LogonLimit,
    Locked,
    Disabled,
    Expired,
    /// The account may not bind. This proves no password.
    Restricted,
    /// The server has checked and changed nothing, so another one may be asked.
    ServerTrouble,
}

#[derive(Debug)]
pub struct DirectoryAnswer {
    pub codes: &'static [u32],
    pub meaning: AnswerMeaning,
    /// This and the remedy are for the administrator, when the service account gets the answer.
    pub cause: &'static str,
    pub remedy: &'static str,
}

pub(super) const CHECK_ACCOUNT: &str = "Enter the service account's password again: passquorum directory set-account \
    --domain ALIAS. If it is right, see in the domain whether the account is locked, disabled or expired.";
pub(super) const CHECK_SERVER: &str =
    "The nodes try it again by themselves. If this lasts, read the server's log.";
const NEW_PASSWORD: &str = "Give the account a new password that never expires and needs no change at the next \
    logon. Enter it with: passquorum directory set-account --domain ALIAS.";
const ALLOW_LOGON: &str = "Let the account log on to the controllers over the network.";

pub const DIRECTORY_ANSWERS: &[DirectoryAnswer] = &[
    DirectoryAnswer {
        codes: &[0x52E],
        meaning: AnswerMeaning::WrongPassword,
        cause: "its name or password is wrong",
        remedy: "Enter the service account's password again: passquorum directory set-account --domain ALIAS.",
    },
    DirectoryAnswer {
        codes: &[49],
        meaning: AnswerMeaning::WrongPassword,
        cause: "its name or password is wrong, or it is locked or expired",
        remedy: CHECK_ACCOUNT,
    },
    DirectoryAnswer {
        codes: &[0x525, 0x2030, 32, 34],
        meaning: AnswerMeaning::WrongPassword,
        cause: "no account has this name",
        remedy: "Correct the name: passquorum directory set-account --domain ALIAS --account NAME.",
    },
    DirectoryAnswer {
        codes: &[0x532],
        meaning: AnswerMeaning::MustChange,
        cause: "its password has expired",
        remedy: NEW_PASSWORD,
    },
    DirectoryAnswer {
        codes: &[0x773],
        meaning: AnswerMeaning::MustChange,
        cause: "its password must be changed at the next logon",
        remedy: NEW_PASSWORD,
    },
    DirectoryAnswer {
        codes: &[0x530],
        meaning: AnswerMeaning::LogonLimit,
        cause: "it may not log on at this hour",
        remedy: "Permit all logon hours for the account.",
    },
    DirectoryAnswer {
        codes: &[0x531],
        meaning: AnswerMeaning::LogonLimit,
        cause: "it may not log on to this controller",
        remedy: ALLOW_LOGON,
    },
    DirectoryAnswer {
        codes: &[0x775, 19],
        meaning: AnswerMeaning::Locked,
        cause: "it is locked",
        remedy: "Unlock the account, and find out what sends wrong passwords for it.",
    },
    DirectoryAnswer {
        codes: &[0x533],
        meaning: AnswerMeaning::Disabled,
        cause: "it is disabled",
        remedy: "Enable the account in the directory.",
    },
    DirectoryAnswer {
        codes: &[0x701],
        meaning: AnswerMeaning::Expired,
        cause: "it has expired",
        remedy: "Extend or remove the account's expiry date in the directory.",
    },
    DirectoryAnswer {
        codes: &[0x52F],
        meaning: AnswerMeaning::Restricted,
        cause: "a restriction forbids its password logon",
        remedy: "Take the account out of Protected Users and of authentication policies.",
    },
    DirectoryAnswer {
        codes: &[0x569],
        meaning: AnswerMeaning::Restricted,
        cause: "it may not log on to this controller",
        remedy: ALLOW_LOGON,
    },
    DirectoryAnswer {
        codes: &[0x568],
        meaning: AnswerMeaning::Restricted,
        cause: "it is in too many groups",
        remedy: "Take the account out of the groups that it does not need.",
    },
    DirectoryAnswer {
        codes: &[8, 13, 48],
        meaning: AnswerMeaning::Restricted,
        cause: "it demands stronger authentication or encryption",
        remedy: "Let the account bind with a password over TLS.",
    },
    DirectoryAnswer {
        codes: &[50, 53],
        meaning: AnswerMeaning::Restricted,
        cause: "it is inactivated, or may not bind",
        remedy: "Activate the account, and let it bind with a password.",
    },
    DirectoryAnswer {
        codes: &[0x51F, 0x54B, 0x700],
        meaning: AnswerMeaning::ServerTrouble,
        cause: "it cannot check logons at the moment",
        remedy: CHECK_SERVER,
    },
    DirectoryAnswer {
        codes: &[0x200E, 0x5AA, 51],
        meaning: AnswerMeaning::ServerTrouble,
        cause: "it is busy",
        remedy: CHECK_SERVER,
    },
    DirectoryAnswer {
        codes: &[0x200F, 0x45B, 52],
        meaning: AnswerMeaning::ServerTrouble,
        cause: "it is starting or shutting down",
        remedy: CHECK_SERVER,
    },
    DirectoryAnswer {
        codes: &[80],
        meaning: AnswerMeaning::ServerTrouble,
        cause: "it has an internal error",
        remedy: CHECK_SERVER,
    },
];

impl DirectoryAnswer {
    #[must_use]
    pub fn find(code: u32) -> Option<&'static Self> {
        DIRECTORY_ANSWERS.iter().find(|answer| answer.codes.contains(&code))
    }
}

impl AnswerMeaning {
    #[must_use]
    pub fn from_code(code: u32) -> Option<Self> {
        DirectoryAnswer::find(code).map(|answer| answer.meaning)
    }

    /// Some low Win32 errors have the numbers of LDAP result codes.
    #[must_use]
    pub fn from_win32(code: u32) -> Option<Self> {
        Self::from_code(code).filter(|_| code > 0xFF)
    }
}
