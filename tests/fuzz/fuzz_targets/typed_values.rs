//! Codes, addresses, times, colours and templates.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_domain::fuzzing::typed_values(data));
