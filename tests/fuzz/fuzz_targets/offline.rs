//! What realm and computers publish for offline reset, and the codes that people type.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_domain::fuzzing::offline(data));
