//! The rules that a controller reads from the directory.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    passquorum_node::fuzzing::documents::controller_rules(data);
    passquorum_local::file::fuzzing::rules_file(data);
});
