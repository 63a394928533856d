//! Signatures of passkeys, judged by us and by `webauthn-rs-core`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_verdicts::assertion::fuzz(data));
