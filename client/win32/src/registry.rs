//! Keys below `HKEY_LOCAL_MACHINE`.

use crate::{check_code, narrow, wide};
use std::io;
use std::ptr::{null, null_mut};
use windows_sys::Win32::System::Registry::{
    HKEY, HKEY_LOCAL_MACHINE, KEY_READ, KEY_SET_VALUE, REG_DWORD, REG_EXPAND_SZ, REG_OPTION_VOLATILE, REG_SZ,
    RegCloseKey, RegCreateKeyExW, RegEnumKeyExW, RegEnumValueW, RegOpenKeyExW, RegSetValueExW,
};

/// In UTF-16 units. No setting has a longer name or text.
const LONGEST: usize = 4096;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    Text(String),
    Number(u32),
    /// Of another type, or too long.
    Other,
}

pub struct Key(HKEY);

impl Key {
    /// `None` if it does not exist or cannot be read.
    #[must_use]
    pub fn open(path: &str) -> Option<Self> {
        let mut key = null_mut();
        // SAFETY: the path ends with a zero.
        let code = unsafe { RegOpenKeyExW(HKEY_LOCAL_MACHINE, wide(path).as_ptr(), 0, KEY_READ, &mut key) };
        (code == 0).then(|| Self(key))
    }

    /// Opens or creates a key that is gone after a restart.
    pub fn volatile(path: &str) -> io::Result<Self> {
        let (name, access, mut key) = (wide(path), KEY_READ | KEY_SET_VALUE, null_mut());
        let (root, option) = (HKEY_LOCAL_MACHINE, REG_OPTION_VOLATILE);
        // SAFETY: the path ends with a zero.
        let code = unsafe {
            RegCreateKeyExW(root, name.as_ptr(), 0, null(), option, access, null(), &mut key, null_mut())
        };
        check_code(&format!("opening the registry key {path}"), code).map(|()| Self(key))
    }

    #[must_use]
    pub fn subkeys(&self) -> Vec<String> {
        let subkey = |index| {
            let (mut name, mut length) = ([0; 256], 256);
            let (key, start) = (self.0, name.as_mut_ptr());
            // SAFETY: the buffer has the length that the call is given.
            let code = unsafe {
                RegEnumKeyExW(key, index, start, &mut length, null(), null_mut(), null_mut(), null_mut())
            };
            (code == 0).then(|| narrow(&name))
        };
        (0..).map_while(subkey).collect()
    }

    #[must_use]
    pub fn values(&self) -> Vec<(String, Value)> {
        (0..).map_while(|index| self.value_at(index)).collect()
    }

    fn value_at(&self, index: u32) -> Option<(String, Value)> {
        let (mut name, mut data, mut kind) = (vec![0; 16_384], vec![0_u16; LONGEST], 0);
        let mut read = |data: *mut u16, mut bytes: u32| {
            let mut length = name.len() as u32;
            let start = name.as_mut_ptr();
            // SAFETY: both buffers have the lengths that the call is given.
            unsafe {
                RegEnumValueW(self.0, index, start, &mut length, null(), &mut kind, data.cast(), &mut bytes)
            }
        };
        if read(data.as_mut_ptr(), 2 * LONGEST as u32) != 0 {
            return (read(null_mut(), 0) == 0).then(|| (narrow(&name), Value::Other));
        }
        let value = match (kind, data.as_slice()) {
            (REG_SZ | REG_EXPAND_SZ, _) => Value::Text(narrow(&data)),
            (REG_DWORD, [low, high, ..]) => Value::Number(u32::from(*high) << 16 | u32::from(*low)),
            _ => Value::Other,
        };
        Some((narrow(&name), value))
    }

    #[must_use]
    pub fn text(&self, name: &str) -> Option<String> {
        self.values().into_iter().find_map(|(known, value)| match value {
            Value::Text(text) if known.eq_ignore_ascii_case(name) => Some(text),
            _ => None,
        })
    }

    pub fn set_text(&self, name: &str, text: &str) -> io::Result<()> {
        let data = wide(text);
        let bytes = size_of_val(data.as_slice()) as u32;
        // SAFETY: the name ends with a zero, and the data has that many bytes.
        let code =
            unsafe { RegSetValueExW(self.0, wide(name).as_ptr(), 0, REG_SZ, data.as_ptr().cast(), bytes) };
        check_code(&format!("writing the registry value {name}"), code)
    }
}

impl Drop for Key {
    fn drop(&mut self) {
        // SAFETY: the key is open, and ours.
        unsafe { RegCloseKey(self.0) };
    }
}
