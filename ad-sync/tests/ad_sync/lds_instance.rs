//! A stand-in for an AD LDS instance, in memory, after MS-ADTS and MS-ADLS. It has the test users of the rig.
//!
//! The host's policy asks for 10 characters, remembers 5 passwords, has a minimum age and locks after 5 wrong ones. LDAP shows none of
//! this. The clock stands still. Every request has the rights of the access account, which may change all but `ou=Protected`.

use crate::connections::{BASE, DOMAIN};
use crate::fake_controller::{BIND, LdapRequest, MODIFY, SEARCH, element, message, text};
use crate::ldaps::SERVICE_PASSWORD;
use crate::lds_requests::{Values, attribute, lower, matches, number, parts};
use crate::people::first_password;
use passquorum_domain::directory::ObjectGuid;
use std::collections::BTreeMap;

const ADD: u8 = 0x68;
const DELETE: u8 = 0x4a;
const PAGED: &str = "1.2.840.113556.1.4.319";
const POLICY_HINTS: &str = "1.2.840.113556.1.4.2239";
const CONFIGURATION: &str = "CN=Configuration,CN={6B4C1D0E-59A2-4F37-8C11-2D7E90A3B5F4}";
/// 2026-01-01 in units of 100 ns since 1601.
const NOW: &str = "134116992000000000";
const DISABLED: &str = "msds-useraccountdisabled";
const ACCESS_ACCOUNT: [u8; 12] = [1, 1, 0, 0, 0x1e, 0, 0, 9, 1, 2, 3, 4];
const CHANGE_PASSWORD: &str = "ab721a53-1e2f-11d0-9819-00aa0040529b";
const RESET_PASSWORD: &str = "00299570-246d-11d0-a768-00aa006e0529";
const PRINCIPAL_SELF: [u8; 12] = [1, 1, 0, 0, 0, 0, 0, 5, 10, 0, 0, 0];
/// Attributes of a domain that the schema of AD LDS lacks.
const UNKNOWN: [&str; 4] = ["samaccountname", "samaccounttype", "useraccountcontrol", "primarygroupid"];

/// The LDAP result code and the message.
type Refusal = (u8, String);

fn refusal(code: u8, win32: u32) -> Refusal {
    (code, format!("{win32:08X}: SvcErr: DSID-03152870"))
}

fn quoted(password: &str) -> Vec<u8> {
    format!("\"{password}\"").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[derive(Clone, Default)]
struct Object {
    dn: String,
    /// By their names in small letters.
    attributes: BTreeMap<String, Values>,
    /// As `unicodePwd` takes them, the present one first.
    passwords: Values,
    failures: u32,
}

impl Object {
    fn first(&self, name: &str) -> String {
        self.attributes
            .get(name)
            .and_then(|values| values.first())
            .map_or_else(String::new, |value| lower(value))
    }

    fn set(&mut self, name: &str, value: impl Into<Vec<u8>>) {
        self.attributes.insert(name.to_lowercase(), vec![value.into()]);
    }

    fn is_locked(&self) -> bool {
        self.first("lockouttime") == NOW
    }

    fn must_change(&self) -> bool {
        self.first("pwdlastset") == "0" && self.first("msds-userdontexpirepassword") != "true"
    }

    fn is_writable(&self) -> bool {
        !self.dn.contains("ou=Protected")
    }

    /// Users may change their own passwords. The access account may change and reset those of the users whom it serves.
    fn descriptor(&self) -> Vec<u8> {
        let entry = |right: &str, sid: &[u8]| {
            let right = uuid::Uuid::parse_str(right).unwrap().to_bytes_le();
            [&[5, 0, 40, 0, 0, 1, 0, 0, 1, 0, 0, 0], &right[..], sid].concat()
        };
        let mut entries = vec![entry(CHANGE_PASSWORD, &PRINCIPAL_SELF)];
        if self.is_writable() {
            entries.extend([CHANGE_PASSWORD, RESET_PASSWORD].map(|right| entry(right, &ACCESS_ACCOUNT)));
        }
        // The right to read all attributes, padded to the size of the other entries.
        entries.push([&[0, 0, 40, 0, 0x10, 0, 0, 0][..], &ACCESS_ACCOUNT, &[0; 20]].concat());
        let count = u8::try_from(entries.len()).unwrap();
        let head = [&[1, 0, 4, 0x80][..], &[0; 12], &[20, 0, 0, 0, 4, 0, 8 + 40 * count, 0, count, 0, 0, 0]];
        [head.concat(), entries.concat()].concat()
    }

    /// A reset skips the history and the minimum age, unless it has the control for policy hints.
    fn set_password(&mut self, new: &[u8], obeys_all: bool) -> Result<(), Refusal> {
        let is_used = self.passwords.iter().take(5).any(|used| used == new);
        if new.len() < 2 * (10 + 2) || (obeys_all && (is_used || self.first("pwdlastset") == NOW)) {
            return Err(refusal(19, 0x52D));
        }
        self.passwords.insert(0, new.to_vec());
        self.set("pwdLastSet", NOW);
        Ok(())
    }

    fn change(&mut self, changes: &[(u8, &[u8])], has_hints: bool) -> Result<(), Refusal> {
        let mut knows_old = false;
        for (_, change) in changes {
            let change = parts(change);
            let (name, values) = attribute(change[1].1);
            let held = self.attributes.entry(name.clone()).or_default();
            match (change[0].1[0], name.as_str()) {
                _ if UNKNOWN.contains(&name.as_str()) => return Err(refusal(16, 0x57)),
                (1, "unicodepwd") if self.passwords.first() == values.first() => knows_old = true,
                (1, "unicodepwd") => return Err(refusal(19, 0x56)),
                (_, "unicodepwd") => self.set_password(&values[0], knows_old || has_hints)?,
                (0, _) if !held.is_empty() => return Err(refusal(20, 0x2081)),
                (1, _) if *held != values => return Err(refusal(16, 0x2085)),
                (1, _) => held.clear(),
                _ => *held = values,
            }
            if name == "lockouttime" {
                self.failures = 0;
            }
        }
        Ok(())
    }
}

pub(crate) struct LdsInstance {
    objects: Vec<Object>,
    created: u8,
}

impl LdsInstance {
    pub(crate) fn new() -> Self {
        let mut this = Self { objects: Vec::new(), created: 0 };
        this.create(BASE, "domainDNS");
        for ou in ["People", "Groups", "Svc", "Protected"] {
            this.create(&format!("ou={ou},{BASE}"), "organizationalUnit");
        }
        let people = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "hugo"];
        for (name, ou) in
            people.map(|name| (name, "People")).into_iter().chain([("ivan", "Protected"), ("svc", "Svc")])
        {
            let user = this.create(&format!("CN={name},ou={ou},{BASE}"), "user");
            let mailbox = match name {
                "frank" | "grace" => "shared",
                "hugo" => "erin",
                _ => name,
            };
            user.set("mail", format!("{mailbox}@{DOMAIN}"));
            user.set("userPrincipalName", format!("{name}@{DOMAIN}"));
            user.set("pwdLastSet", "134000000000000000");
            user.set(DISABLED, if name == "heidi" { "TRUE" } else { "FALSE" });
            user.passwords.push(quoted(&if ou == "Svc" {
                SERVICE_PASSWORD.to_owned()
            } else {
                first_password(name)
            }));
        }
        for (name, members) in [
            ("SSPR-Staff", &["CN=carol,ou=People"][..]),
            ("SSPR-Users", &["CN=alice,ou=People", "CN=SSPR-Staff,ou=Groups"]),
            ("SSPR-Admins", &["CN=hugo,ou=People"]),
        ] {
            let members = members.iter().map(|member| format!("{member},{BASE}").into()).collect();
            this.create(&format!("CN={name},ou=Groups,{BASE}"), "group")
                .attributes
                .insert("member".to_owned(), members);
        }
        this
    }

    pub(crate) fn set(&mut self, user: &str, name: &str, value: &str) {
        self.objects.iter_mut().find(|object| object.first("cn") == user).unwrap().set(name, value);
    }

    fn create(&mut self, dn: &str, class: &str) -> &mut Object {
        self.created += 1;
        let mut object = Object { dn: dn.to_owned(), ..Object::default() };
        let (naming, name) = dn.split(',').next().unwrap().split_once('=').unwrap();
        object.set(naming, name);
        object.set("name", name);
        object.set("objectClass", class);
        object.set("objectCategory", if class == "user" { "person" } else { class });
        object.set("objectGUID", [[0xf0; 8], [self.created; 8]].concat());
        object.set("objectSid", [1, 2, 0, 0, 0x1e, 0, 0, 9, 0xff, 0, 0, 0, self.created + 128, 0, 0, 0]);
        object.set("whenCreated", "20250101000000.0Z");
        self.objects.push(object);
        self.objects.last_mut().unwrap()
    }

    fn index_of(&self, dn: &[u8]) -> Result<usize, Refusal> {
        let dn = lower(dn).replace(" , ", ",");
        let guid =
            |object: &Object| ObjectGuid(object.attributes["objectguid"][0].clone().try_into().unwrap());
        let is_it =
            |object: &Object| dn == object.dn.to_lowercase() || dn == format!("<guid={}>", guid(object));
        self.objects.iter().position(is_it).ok_or_else(|| refusal(32, 0x208D))
    }

    /// The groups that hold this object, directly or through others.
    fn above(&self, dn: &[u8]) -> Values {
        let holds = |group: &&Object| {
            group
                .attributes
                .get("member")
                .is_some_and(|all| all.iter().any(|one| one.eq_ignore_ascii_case(dn)))
        };
        let direct = self.objects.iter().filter(holds).map(|group| group.dn.as_bytes());
        direct.flat_map(|group| [vec![group.to_vec()], self.above(group)].concat()).collect()
    }

    fn values(&self, object: &Object, name: &str) -> Option<Values> {
        let flag = |is: bool| vec![if is { "TRUE" } else { "FALSE" }.into()];
        Some(match name {
            _ if UNKNOWN.contains(&name) => return None,
            "distinguishedname" => vec![object.dn.clone().into()],
            "memberof" => {
                let holds = |group: &&Object| {
                    group
                        .attributes
                        .get("member")
                        .is_some_and(|members| members.contains(&object.dn.clone().into()))
                };
                self.objects.iter().filter(holds).map(|group| group.dn.clone().into()).collect()
            }
            "memberof;chain" => self.above(object.dn.as_bytes()),
            "ms-ds-useraccountautolocked" => flag(object.is_locked()),
            "msds-userpasswordexpired" => flag(object.must_change()),
            "ntsecuritydescriptor" => vec![object.descriptor()],
            "allowedattributeseffective" if object.is_writable() => {
                ["lockoutTime", "pwdLastSet", "msDS-UserAccountDisabled", "comment"].map(Vec::from).into()
            }
            _ => object.attributes.get(name).cloned().unwrap_or_default(),
        })
    }

    /// It has no default naming context, as long as nobody sets one.
    fn root() -> Object {
        let schema = format!("CN=Schema,{CONFIGURATION}");
        let attributes: [(&str, &[&str]); 7] = [
            ("objectclass", &["top"]),
            ("namingcontexts", &[CONFIGURATION, &schema, BASE]),
            ("configurationnamingcontext", &[CONFIGURATION]),
            ("schemanamingcontext", &[&schema]),
            ("supportedcapabilities", &["1.2.840.113556.1.4.1851", "1.2.840.113556.1.4.1791"]),
            ("supportedcontrol", &[PAGED, POLICY_HINTS]),
            ("currenttime", &["20260101000000.0Z"]),
        ];
        let each = attributes
            .map(|(name, values)| (name.to_owned(), values.iter().map(|one| Vec::from(*one)).collect()));
        let mut root = Object { attributes: each.into(), ..Object::default() };
        root.set("tokenGroups", ACCESS_ACCOUNT);
        root
    }

    fn search(&self, request: &[(u8, &[u8])]) -> Result<Values, Refusal> {
        let root = Self::root();
        let base =
            if request[0].1.is_empty() { &root } else { &self.objects[self.index_of(request[0].1)?] };
        let is_in_scope = |object: &&Object| match request[1].1[0] {
            0 => object.dn == base.dn,
            1 => object.dn.split_once(',').is_some_and(|(_, parent)| parent == base.dn),
            _ => object.dn.ends_with(&base.dn),
        };
        let entry = |object: &Object| {
            let attributes = parts(request[7].1).into_iter().filter_map(|(_, name)| {
                // No list is longer than its first range (MS-ADTS 3.1.1.3.1.3.3).
                let requested = lower(name);
                let ranged = requested.split_once(";range=0-").map(|(attribute, _)| attribute);
                let values =
                    self.values(object, ranged.unwrap_or(&requested)).filter(|values| !values.is_empty())?;
                let name = ranged.map_or(name.to_vec(), |attribute| format!("{attribute};range=0-*").into());
                Some(element(0x30, &[text(name), element(0x31, &Vec::from_iter(values.iter().map(text)))]))
            });
            element(0x64, &[text(&object.dn), element(0x30, &Vec::from_iter(attributes))])
        };
        let found = self.objects.iter().chain([&root]).filter(is_in_scope);
        Ok(found
            .filter(|object| matches(request[6], &|name| self.values(object, name)) == Some(true))
            .map(entry)
            .collect())
    }

    fn bind(&mut self, name: &[u8], password: &[u8]) -> Result<(), Refusal> {
        let failed = |code| {
            Err((49, format!("8009030C: LdapErr: comment: AcceptSecurityContext error, data {code}, v4563")))
        };
        let is_it = |user: &&mut Object| {
            [user.dn.to_lowercase(), user.first("userprincipalname")].contains(&lower(name))
        };
        let Some(user) = self.objects.iter_mut().find(is_it) else { return failed("2030") };
        if user.is_locked() {
            return failed("775");
        }
        if user.passwords.first() != Some(&quoted(str::from_utf8(password).unwrap())) {
            user.failures += 1;
            if user.failures >= 5 {
                user.set("lockoutTime", NOW);
            }
            return failed("52e");
        }
        user.failures = 0;
        match (user.first(DISABLED) == "true", user.must_change()) {
            (true, _) => failed("533"),
            (_, true) => failed("773"),
            _ => Ok(()),
        }
    }

    fn modify(&mut self, request: &[(u8, &[u8])], has_hints: bool) -> Result<(), Refusal> {
        let index = self.index_of(request[0].1)?;
        let mut changed = self.objects[index].clone();
        if !changed.is_writable() {
            return Err(refusal(50, 0x2098));
        }
        changed.change(&parts(request[1].1), has_hints)?;
        self.objects[index] = changed;
        Ok(())
    }

    fn add(&mut self, request: &[(u8, &[u8])]) -> Result<(), Refusal> {
        let mut attributes: BTreeMap<_, _> =
            parts(request[1].1).into_iter().map(|(_, one)| attribute(one)).collect();
        if UNKNOWN.iter().any(|name| attributes.contains_key(*name)) {
            return Err(refusal(16, 0x57));
        }
        let object =
            self.create(str::from_utf8(request[0].1).unwrap(), &lower(&attributes["objectclass"][0]));
        let password = attributes.remove("unicodepwd");
        object.attributes.extend(attributes);
        password.map_or(Ok(()), |new| object.set_password(&new[0], false))
    }

    pub(crate) fn answer(&mut self, ldap_request: &LdapRequest) -> Vec<u8> {
        let whole = parts(&ldap_request.raw);
        let request = if ldap_request.operation == DELETE { Vec::new() } else { parts(whole[1].1) };
        let controls =
            Vec::from_iter(whole.get(2).into_iter().flat_map(|all| parts(all.1)).map(|one| parts(one.1)));
        let control = |name: &str| Some(controls.iter().find(|one| one[0].1 == name.as_bytes())?.last()?.1);
        let mut entries = Vec::new();
        let mut answered_controls = Vec::new();
        let (tag, outcome) = match ldap_request.operation {
            BIND => (0x61, self.bind(request[1].1, request[2].1)),
            SEARCH => (0x65, self.search(&request).map(|found| entries = found)),
            MODIFY => (0x67, self.modify(&request, control(POLICY_HINTS).is_some())),
            ADD => (0x69, self.add(&request)),
            DELETE => (0x6b, self.index_of(whole[1].1).map(|index| drop(self.objects.remove(index)))),
            _ => return Vec::new(),
        };
        let (mut code, diagnostic) = outcome.err().unwrap_or_default();
        if let Some(page) = control(PAGED) {
            // No test reads a second page.
            entries.truncate(number(parts(parts(page)[0].1)[0].1));
            let value = element(0x30, &[vec![2, 1, 0], text("")]);
            answered_controls = element(0xa0, &[element(0x30, &[text(PAGED), text(value)])]);
        } else if ldap_request.operation == SEARCH && (1..entries.len()).contains(&number(request[3].1)) {
            entries.truncate(number(request[3].1));
            code = 4;
        }
        let done =
            [element(tag, &[vec![10, 1, code], text(""), text(diagnostic)]), answered_controls].concat();
        entries.into_iter().chain([done]).flat_map(|operation| message(ldap_request.id, operation)).collect()
    }
}
