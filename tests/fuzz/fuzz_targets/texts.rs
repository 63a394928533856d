//! Files of text, in whatever encoding they were saved.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_text::fuzzing::texts(data));
