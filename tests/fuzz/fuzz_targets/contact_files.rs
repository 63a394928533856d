//! Contacts of many people, as an HR system exports them.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_node::fuzzing::contact_files(data));
