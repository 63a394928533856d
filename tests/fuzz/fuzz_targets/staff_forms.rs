//! The pages and forms of the Admin and Helpdesk sites, over the faked ports of their tests.
#![no_main]

#[path = "../../../sites/tests/sites/browser.rs"]
#[expect(dead_code, unused_variables)]
mod browser;
#[path = "../../../sites/tests/sites/fakes.rs"]
#[expect(dead_code, unused_imports)]
mod fakes;
#[path = "../../../sites/tests/sites/staff_fuzzing.rs"]
mod staff_fuzzing;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime begins").block_on(staff_fuzzing::staff_forms(data));
});
