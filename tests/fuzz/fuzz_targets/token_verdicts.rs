//! ID tokens, judged by us and by `jsonwebtoken`.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_verdicts::token::fuzz(data));
