//! The calls into WebKitGTK.

use std::ffi::{CStr, c_char, c_int};
use std::net::SocketAddr;
use std::ptr::{null, null_mut};

use super::{ObjectRef, Pointer, from_c_string, to_c_string};

// `WebKitLoadEvent`.
pub(crate) const LOAD_COMMITTED: c_int = 2;
pub(crate) const LOAD_FINISHED: c_int = 3;

// `WebKitPolicyDecisionType`.
pub(crate) const DECISION_NAVIGATION: c_int = 0;
pub(crate) const DECISION_RESPONSE: c_int = 2;

/// The error codes of a load that a policy interrupted, and of one that was cancelled.
pub(crate) const LOAD_ABORTED_CODES: [c_int; 2] = [102, 302];

const CUSTOM_PROXY: c_int = 2;
const FAIL_ON_TLS_ERRORS: c_int = 1;
const ALL_FRAMES: c_int = 0;
const AT_DOCUMENT_START: c_int = 0;

#[link(name = "libwebkit2gtk-4.1.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    safe fn webkit_web_context_new_ephemeral() -> Pointer;
    fn webkit_web_context_set_sandbox_enabled(context: Pointer, enabled: c_int);
    fn webkit_web_context_set_preferred_languages(context: Pointer, languages: *const *const c_char);
    fn webkit_web_context_get_website_data_manager(context: Pointer) -> Pointer;
    fn webkit_website_data_manager_set_tls_errors_policy(manager: Pointer, policy: c_int);
    fn webkit_website_data_manager_set_network_proxy_settings(
        manager: Pointer,
        mode: c_int,
        settings: Pointer,
    );
    fn webkit_network_proxy_settings_new(proxy: *const c_char, exempt: Pointer) -> Pointer;
    fn webkit_network_proxy_settings_free(settings: Pointer);
    fn webkit_web_view_load_uri(view: Pointer, url: *const c_char);
    fn webkit_web_view_get_user_content_manager(view: Pointer) -> Pointer;
    fn webkit_user_script_new(
        source: *const c_char,
        frames: c_int,
        time: c_int,
        only: Pointer,
        except: Pointer,
    ) -> Pointer;
    fn webkit_user_script_unref(script: Pointer);
    fn webkit_user_content_manager_add_script(manager: Pointer, script: Pointer);
    fn webkit_navigation_policy_decision_get_navigation_action(decision: Pointer) -> Pointer;
    fn webkit_navigation_action_get_request(action: Pointer) -> Pointer;
    fn webkit_uri_request_get_uri(request: Pointer) -> *const c_char;
    fn webkit_response_policy_decision_get_response(decision: Pointer) -> Pointer;
    fn webkit_uri_response_get_mime_type(response: Pointer) -> *const c_char;
    fn webkit_policy_decision_ignore(decision: Pointer);
    fn webkit_download_cancel(download: Pointer);
}

/// A browser session that stores nothing, accepts no bad certificate and connects only through `proxy`.
pub(crate) fn create_context(proxy: SocketAddr, language: &str, has_sandbox: bool) -> Option<ObjectRef> {
    let proxy = to_c_string(&format!("http://{proxy}"));
    let language = to_c_string(language);
    // SAFETY: the context owns the manager. WebKit copies the strings, the list that ends in null, and the settings.
    unsafe {
        let context = ObjectRef::from_borrowed(webkit_web_context_new_ephemeral())?;
        webkit_web_context_set_sandbox_enabled(context.pointer(), has_sandbox.into());
        webkit_web_context_set_preferred_languages(context.pointer(), [language.as_ptr(), null()].as_ptr());
        let manager = webkit_web_context_get_website_data_manager(context.pointer());
        webkit_website_data_manager_set_tls_errors_policy(manager, FAIL_ON_TLS_ERRORS);
        let settings = webkit_network_proxy_settings_new(proxy.as_ptr(), null_mut());
        webkit_website_data_manager_set_network_proxy_settings(manager, CUSTOM_PROXY, settings);
        webkit_network_proxy_settings_free(settings);
        Some(context)
    }
}

pub(crate) fn load_url(view: &ObjectRef, url: &str) {
    // SAFETY: the view is alive, and WebKit copies the string.
    unsafe { webkit_web_view_load_uri(view.pointer(), to_c_string(url).as_ptr()) }
}

/// Runs `source` in each document before the page's own scripts.
pub(crate) fn add_script(view: &ObjectRef, source: &CStr) {
    // SAFETY: the view owns the manager, which takes its own reference to the script.
    unsafe {
        let script =
            webkit_user_script_new(source.as_ptr(), ALL_FRAMES, AT_DOCUMENT_START, null_mut(), null_mut());
        webkit_user_content_manager_add_script(
            webkit_web_view_get_user_content_manager(view.pointer()),
            script,
        );
        webkit_user_script_unref(script);
    }
}

/// The URL of a decision on a navigation.
pub(crate) fn navigation_url(decision: &ObjectRef) -> String {
    // SAFETY: the decision owns what the calls return. Each of them returns null for null.
    unsafe {
        let action = webkit_navigation_policy_decision_get_navigation_action(decision.pointer());
        from_c_string(webkit_uri_request_get_uri(webkit_navigation_action_get_request(action)))
    }
}

/// The media type of a decision on a response.
pub(crate) fn media_type(decision: &ObjectRef) -> String {
    // SAFETY: the decision owns what the calls return. Each of them returns null for null.
    unsafe {
        from_c_string(webkit_uri_response_get_mime_type(webkit_response_policy_decision_get_response(
            decision.pointer(),
        )))
    }
}

pub(crate) fn ignore_decision(decision: &ObjectRef) {
    // SAFETY: the decision is alive.
    unsafe { webkit_policy_decision_ignore(decision.pointer()) }
}

pub(crate) fn cancel_download(download: &ObjectRef) {
    // SAFETY: the download is alive.
    unsafe { webkit_download_cancel(download.pointer()) }
}
