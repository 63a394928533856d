//! What a controller answers over LDAP.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_ad_sync::fuzzing::ldap_answers(data));
