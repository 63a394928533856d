//! What webhooks and collectors answer.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::server_answers(data));
