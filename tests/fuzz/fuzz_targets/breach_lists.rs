//! Files of breached passwords.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::documents::breach_lists(data));
