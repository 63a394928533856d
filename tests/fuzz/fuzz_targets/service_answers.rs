//! RADIUS answers, Kerberos requests, key sets with ID tokens, and telephone numbers.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_factors::fuzzing::service_answers(data));
