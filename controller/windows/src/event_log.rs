//! Writes to the Application log.

use crate::calls::to_wide;
use std::ptr::{null, null_mut};
use windows_sys::Win32::System::EventLog::{
    DeregisterEventSource, EVENTLOG_ERROR_TYPE, EVENTLOG_INFORMATION_TYPE, EVENTLOG_WARNING_TYPE,
    RegisterEventSourceW, ReportEventW,
};

#[derive(Debug, Clone, Copy)]
pub enum EventLogType {
    Information,
    Warning,
    Error,
}

/// The event is lost if the log's service does not run.
pub fn report(source: &str, kind: EventLogType, event_id: u16, text: &str) {
    let kind = match kind {
        EventLogType::Information => EVENTLOG_INFORMATION_TYPE,
        EventLogType::Warning => EVENTLOG_WARNING_TYPE,
        EventLogType::Error => EVENTLOG_ERROR_TYPE,
    };
    let source = to_wide(source);
    let text = to_wide(text);
    // SAFETY: both texts end with a zero and outlive the calls. The handle is used only while it is open.
    unsafe {
        let log = RegisterEventSourceW(null(), source.as_ptr());
        if log.is_null() {
            return;
        }
        ReportEventW(log, kind, 0, event_id.into(), null_mut(), 1, 0, &text.as_ptr(), null());
        DeregisterEventSource(log);
    }
}
