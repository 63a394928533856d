//! Responses of browsers that create a passkey.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_factors::fuzzing::passkeys(data));
