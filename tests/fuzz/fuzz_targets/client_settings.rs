//! What a computer's client reads.
#![no_main]

// These belong to programs, which no other crate can link.
#[path = "../../../client/window/src/head.rs"]
mod head;
#[path = "../../../client/linux/src/ldif.rs"]
mod ldif;
#[path = "../../../client/window/src/site.rs"]
#[expect(dead_code)]
mod site;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    passquorum_node::fuzzing::documents::client_settings(data);
    head::fuzz(data);
    ldif::fuzz(data);
    site::fuzz(data);
});
