//! Files of certificates, in every form that people have them in.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_domain::fuzzing::certificate_files(data));
