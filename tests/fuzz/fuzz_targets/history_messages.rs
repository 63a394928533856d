//! What voters send each other to copy a history.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::documents::history_messages(data));
