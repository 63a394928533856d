//! The records of the log on disk.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| passquorum_storage::fuzzing::journal_records(data));
