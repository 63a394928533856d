//! RADIUS and SCIM answers, Kerberos requests, key sets with ID tokens, and telephone numbers.
#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    passquorum_factors::fuzzing::service_answers(data);
    passquorum_sites_engine::connected_systems::fuzz_scim_response(data);
});
