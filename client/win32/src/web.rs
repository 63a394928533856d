//! Asks Windows' HTTP client for the way to the site, and whether the site answers there.

use passquorum_client::target_url::TargetUrl;
use passquorum_windows::calls::{check_bool, from_wide_ptr, to_wide};
use std::ffi::c_void;
use std::io;
use std::ptr::{null, null_mut};
use windows_sys::Win32::Foundation::GlobalFree;
use windows_sys::Win32::Networking::WinHttp as http;

/// For each step of a request, in milliseconds.
const TIMEOUT_MS: i32 = 10_000;

/// A session, a connection or a request.
struct WinHttpHandle(*mut c_void);

impl WinHttpHandle {
    fn from_raw(raw: *mut c_void) -> io::Result<Self> {
        if raw.is_null() { Err(io::Error::last_os_error()) } else { Ok(Self(raw)) }
    }

    fn open_session(proxy: Option<&str>) -> io::Result<Self> {
        let proxy = proxy.map(to_wide);
        let (kind, proxy) = proxy.as_ref().map_or((http::WINHTTP_ACCESS_TYPE_NO_PROXY, null()), |proxy| {
            (http::WINHTTP_ACCESS_TYPE_NAMED_PROXY, proxy.as_ptr())
        });
        // SAFETY: the proxy is null or ends with a zero.
        Self::from_raw(unsafe { http::WinHttpOpen(null(), kind, proxy, null(), 0) })
    }
}

impl Drop for WinHttpHandle {
    fn drop(&mut self) {
        // SAFETY: the handle is open, and ours.
        unsafe { http::WinHttpCloseHandle(self.0) };
    }
}

/// Lets Windows' own service run a proxy script. Returns the proxies for the URL as `HOST:PORT`, or none for a direct
/// connection.
pub fn run_proxy_script(script: &str, url: &str) -> io::Result<Vec<String>> {
    let script = to_wide(script);
    let mut options = http::WINHTTP_AUTOPROXY_OPTIONS {
        dwFlags: http::WINHTTP_AUTOPROXY_CONFIG_URL | http::WINHTTP_AUTOPROXY_RUN_OUTPROCESS_ONLY,
        lpszAutoConfigUrl: script.as_ptr(),
        ..Default::default()
    };
    let mut found = http::WINHTTP_PROXY_INFO::default();
    // SAFETY: the texts end with a zero. The results are null or ours to free, and are copied before that.
    unsafe {
        let session = WinHttpHandle::open_session(None)?;
        let result = check_bool(
            "running the proxy script",
            http::WinHttpGetProxyForUrl(session.0, to_wide(url).as_ptr(), &mut options, &mut found),
        );
        let list = from_wide_ptr(found.lpszProxy);
        GlobalFree(found.lpszProxy.cast());
        GlobalFree(found.lpszProxyBypass.cast());
        result.map(|()| list.split([';', ' ']).filter(|proxy| !proxy.is_empty()).map(str::to_owned).collect())
    }
}

/// Why a request got no answer.
#[derive(Debug)]
pub enum WinHttpError {
    UnknownName,
    /// Windows refuses the certificate, or agrees on no TLS with the server.
    Untrusted,
    Other(io::Error),
}

/// Requests the page as the window does, trusting the same CAs. Returns the status.
pub fn fetch_status(site: &TargetUrl, proxy: Option<&str>) -> Result<u32, WinHttpError> {
    send_request(site, proxy).map_err(|error| {
        match error.raw_os_error().unwrap_or_default().cast_unsigned() {
            http::ERROR_WINHTTP_NAME_NOT_RESOLVED => WinHttpError::UnknownName,
            http::ERROR_WINHTTP_SECURE_FAILURE
            | http::ERROR_WINHTTP_SECURE_CHANNEL_ERROR
            | http::ERROR_WINHTTP_SECURE_INVALID_CA
            | http::ERROR_WINHTTP_SECURE_INVALID_CERT
            | http::ERROR_WINHTTP_SECURE_CERT_CN_INVALID
            | http::ERROR_WINHTTP_SECURE_CERT_DATE_INVALID
            | http::ERROR_WINHTTP_SECURE_CERT_REVOKED => WinHttpError::Untrusted,
            _ => WinHttpError::Other(error),
        }
    })
}

fn send_request(site: &TargetUrl, proxy: Option<&str>) -> io::Result<u32> {
    let host = to_wide(&site.host);
    let path = to_wide(&site.path);
    let mut status = 0_u32;
    let flags = if site.is_tls { http::WINHTTP_FLAG_SECURE } else { 0 };
    let session = WinHttpHandle::open_session(proxy)?;
    let query = http::WINHTTP_QUERY_STATUS_CODE | http::WINHTTP_QUERY_FLAG_NUMBER;
    // SAFETY: the texts end with a zero, each handle outlives those made from it, and the status has four bytes.
    unsafe {
        http::WinHttpSetTimeouts(session.0, TIMEOUT_MS, TIMEOUT_MS, TIMEOUT_MS, TIMEOUT_MS);
        let connection =
            WinHttpHandle::from_raw(http::WinHttpConnect(session.0, host.as_ptr(), site.port, 0))?;
        let request = WinHttpHandle::from_raw(http::WinHttpOpenRequest(
            connection.0,
            null(),
            path.as_ptr(),
            null(),
            null(),
            null(),
            flags,
        ))?;
        let has_response = http::WinHttpSendRequest(request.0, null(), 0, null(), 0, 0, 0) != 0
            && http::WinHttpReceiveResponse(request.0, null_mut()) != 0
            && http::WinHttpQueryHeaders(
                request.0,
                query,
                null(),
                (&raw mut status).cast(),
                &mut 4,
                null_mut(),
            ) != 0;
        if has_response { Ok(status) } else { Err(io::Error::last_os_error()) }
    }
}
