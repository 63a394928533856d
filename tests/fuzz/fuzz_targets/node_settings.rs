//! What an operator writes for a node: its settings, headers for a collector, texts in a language.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    passquorum_node::fuzzing::node_settings(data);
    passquorum_sites_engine::locale::fuzzing::catalogues(data);
});
