//! What a controller's endpoint mapper and SAMR answer.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_samr::fuzzing::rpc_answers(data));
