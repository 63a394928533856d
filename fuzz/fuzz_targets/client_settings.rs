//! What a computer's client reads.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::documents::client_settings(data));
