//! Answers of many people, as operators import them.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::answers_files(data));
