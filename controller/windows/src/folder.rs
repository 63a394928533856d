//! A folder for keys or rules, which only SYSTEM and Administrators may open.

use crate::calls::{check_bool, check_code, to_wide};
use crate::security::{ADMINISTRATORS_SID, LocalPtr, SYSTEM_SID, WindowsToken, sid_to_string};
use std::fs::{File, OpenOptions};
use std::io;
use std::os::windows::fs::{MetadataExt as _, OpenOptionsExt as _};
use std::os::windows::io::AsRawHandle as _;
use std::path::Path;
use std::ptr::null_mut;
use windows_sys::Win32::Security::Authorization::{
    ConvertStringSecurityDescriptorToSecurityDescriptorW, GetSecurityInfo, SDDL_REVISION_1, SE_FILE_OBJECT,
};
use windows_sys::Win32::Security::{
    ACCESS_ALLOWED_ACE, DACL_SECURITY_INFORMATION, GetAce, OWNER_SECURITY_INFORMATION, SECURITY_ATTRIBUTES,
};
use windows_sys::Win32::Storage::FileSystem::{
    CreateDirectoryW, FILE_ATTRIBUTE_REPARSE_POINT, FILE_FLAG_BACKUP_SEMANTICS, FILE_FLAG_OPEN_REPARSE_POINT,
    FILE_SHARE_READ, FILE_SHARE_WRITE, MOVEFILE_DELAY_UNTIL_REBOOT, MoveFileExW,
};

const PRIVATE_SDDL: &str = "O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)";
const EVERYONE_SID: &str = "S-1-1-0";
/// Types of entries in a list of permissions.
const ALLOW_ACE_TYPE: u8 = 0;
const DENY_ACE_TYPE: u8 = 1;

/// While this lives, the folder cannot be renamed or removed.
pub struct PrivateFolder(#[expect(dead_code, reason = "it is only held open")] File);

/// Creates the folder if it is missing. Any user may create a folder in ProgramData, and could plant a file in it. So
/// this refuses a link, and a folder that another account owns or may open.
pub fn open_private(path: &Path) -> io::Result<PrivateFolder> {
    let opened = create(path).and_then(|()| {
        let flags = FILE_FLAG_BACKUP_SEMANTICS | FILE_FLAG_OPEN_REPARSE_POINT;
        OpenOptions::new()
            .read(true)
            .share_mode(FILE_SHARE_READ | FILE_SHARE_WRITE)
            .custom_flags(flags)
            .open(path)
    });
    let folder_error = |reason: String| io::Error::other(format!("{} {reason}", path.display()));
    let folder = opened
        .map_err(|error| folder_error(format!("cannot be opened: {error}; run as an administrator")))?;
    let metadata = folder.metadata()?;
    if !metadata.is_dir() || metadata.file_attributes() & FILE_ATTRIBUTE_REPARSE_POINT != 0 {
        return Err(folder_error("is a link or a file; remove it".into()));
    }
    let process_sid = WindowsToken::for_current_process()?.user_sid()?;
    match sids_with_access(&folder)?
        .iter()
        .find(|sid| ![SYSTEM_SID, ADMINISTRATORS_SID, &process_sid].contains(&sid.as_str()))
    {
        Some(other) => Err(folder_error(format!("is open to the account {other}; remove the folder"))),
        None => Ok(PrivateFolder(folder)),
    }
}

/// Has Windows remove the folder at its next start, if it is empty then.
pub fn remove_at_restart(path: &Path) -> io::Result<()> {
    // SAFETY: the path ends with a zero.
    let succeeded =
        unsafe { MoveFileExW(to_wide(path).as_ptr(), std::ptr::null(), MOVEFILE_DELAY_UNTIL_REBOOT) };
    check_bool("marking the folder for removal", succeeded)
}

fn create(path: &Path) -> io::Result<()> {
    let access = to_wide(PRIVATE_SDDL);
    let mut descriptor = LocalPtr(null_mut());
    // SAFETY: both texts end with a zero, and the descriptor outlives its use.
    unsafe {
        let parse = ConvertStringSecurityDescriptorToSecurityDescriptorW;
        check_bool(
            "reading permissions",
            parse(access.as_ptr(), SDDL_REVISION_1, &mut descriptor.0, null_mut()),
        )?;
        let attributes = SECURITY_ATTRIBUTES {
            nLength: size_of::<SECURITY_ATTRIBUTES>() as u32,
            lpSecurityDescriptor: descriptor.0,
            bInheritHandle: 0,
        };
        if CreateDirectoryW(to_wide(path).as_ptr(), &attributes) != 0 {
            return Ok(());
        }
    }
    let error = io::Error::last_os_error();
    if error.kind() == io::ErrorKind::AlreadyExists { Ok(()) } else { Err(error) }
}

/// The owner, and each account with any right.
fn sids_with_access(folder: &File) -> io::Result<Vec<String>> {
    let mut owner = null_mut();
    let mut dacl = null_mut();
    let mut descriptor = LocalPtr(null_mut());
    let handle = folder.as_raw_handle();
    let parts = OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION;
    // SAFETY: owner and list lie in the descriptor, which outlives their use. An entry's type is read before its SID.
    unsafe {
        let kind = SE_FILE_OBJECT;
        let descriptor_out = &mut descriptor.0;
        let code = GetSecurityInfo(
            handle,
            kind,
            parts,
            &mut owner,
            null_mut(),
            &mut dacl,
            null_mut(),
            descriptor_out,
        );
        check_code("reading the folder's permissions", code)?;
        if owner.is_null() || dacl.is_null() {
            return Ok(vec![EVERYONE_SID.into()]);
        }
        let mut accounts = vec![sid_to_string(owner)?];
        for index in 0..(*dacl).AceCount {
            let mut entry = null_mut();
            check_bool("reading a permission", GetAce(dacl, index.into(), &mut entry))?;
            let entry = entry.cast::<ACCESS_ALLOWED_ACE>();
            match (*entry).Header.AceType {
                ALLOW_ACE_TYPE => accounts.push(sid_to_string((&raw mut (*entry).SidStart).cast())?),
                DENY_ACE_TYPE => {}
                _ => accounts.push(EVERYONE_SID.into()),
            }
        }
        Ok(accounts)
    }
}
