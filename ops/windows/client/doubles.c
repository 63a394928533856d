/* What wine lacks, for the client's test: a provider for passwords, a web browser control that tries to leave the site,
 * and the package MSV1_0. All layouts are those of MinGW's headers. What they see goes to C:\seen. */
#define COBJMACROS
#define INITGUID
#define SECURITY_WIN32
#include <stdio.h>
#include <windows.h>
#include <credentialprovider.h>
#include <exdisp.h>
#include <exdispid.h>
#include <mshtmdid.h>
#include <mshtmhst.h>
#include <ntsecapi.h>
#include <shlwapi.h>
#include <sspi.h>
#include <ntsecpkg.h>

#define NOTE(...) do { FILE *seen = fopen("C:\\seen", "ab"); fprintf(seen, __VA_ARGS__); fputc('\n', seen); fclose(seen); } while (0)
#define IS(name) IsEqualGUID(id, &IID_##name)
/* A slot that is left out is null, so a call of the wrong slot ends the test. */
#define OBJECT(type, name, ...) static type name = {&(type##Vtbl){(void *)query, (void *)done, (void *)done, __VA_ARGS__}}

static HRESULT WINAPI query(void *self, REFIID id, void **result);
static HRESULT WINAPI done(void) { return S_OK; }

/* The provider: one tile with a password field, whose id is not its index. */

static ICredentialProviderCredential2 tile;
static ICredentialProviderCredentialEvents2 *events;
static WCHAR password[32];
static DWORD tiles;

static HRESULT WINAPI advise(ICredentialProviderCredential2 *self, ICredentialProviderCredentialEvents *screen) {
    return IUnknown_QueryInterface(screen, &IID_ICredentialProviderCredentialEvents2, (void **)&events);
}
static HRESULT WINAPI unadvise(ICredentialProviderCredential2 *self) { IUnknown_Release(events); return S_OK; }
static HRESULT WINAPI deselect(ICredentialProviderCredential2 *self) {
    ICredentialProviderCredentialEvents2_SetFieldString(events, (void *)self, 7, L"cleared");
    return ICredentialProviderCredentialEvents2_SetFieldOptions(events, (void *)self, 7, CPCFO_NUMBERS_ONLY);
}
static HRESULT WINAPI state(ICredentialProviderCredential2 *self, DWORD id, CREDENTIAL_PROVIDER_FIELD_STATE *shown,
                            CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE *interaction) {
    *shown = CPFS_DISPLAY_IN_SELECTED_TILE;
    return id == 7 ? S_OK : E_INVALIDARG;
}
static HRESULT WINAPI get(ICredentialProviderCredential2 *self, DWORD id, WCHAR **text) { return SHStrDupW(L"Password", text); }
static HRESULT WINAPI set(ICredentialProviderCredential2 *self, DWORD id, const WCHAR *text) { wcscpy(password, text); return S_OK; }
static HRESULT WINAPI user(ICredentialProviderCredential2 *self, WCHAR **sid) {
    *sid = NULL;
    return GetEnvironmentVariableW(L"OTHER_USER", NULL, 0) ? S_FALSE : SHStrDupW(L"S-1-5-21-1-2-3-1104", sid);
}
static HRESULT WINAPI serialize(ICredentialProviderCredential2 *self, CREDENTIAL_PROVIDER_GET_SERIALIZATION_RESPONSE *response,
                                CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION *credential, WCHAR **text,
                                CREDENTIAL_PROVIDER_STATUS_ICON *icon) {
    *response = CPGSR_RETURN_CREDENTIAL_FINISHED;
    credential->rgbSerialization = (byte *)password;
    return S_OK;
}
OBJECT(ICredentialProviderCredential2, tile, .Advise = advise, .UnAdvise = unadvise, .SetSelected = (void *)done,
       .SetDeselected = deselect, .GetFieldState = state, .GetStringValue = get, .SetStringValue = set,
       .GetSerialization = serialize, .ReportResult = (void *)done, .GetUserSid = user);

static HRESULT WINAPI options(ICredentialProviderCredentialWithFieldOptions *self, DWORD id,
                              CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS *result) {
    *result = CPCFO_ENABLE_PASSWORD_REVEAL;
    return S_OK;
}
OBJECT(ICredentialProviderCredentialWithFieldOptions, with_options, .GetFieldOptions = options);

static HRESULT WINAPI set_users(ICredentialProviderSetUserArray *self, ICredentialProviderUserArray *users) { tiles = 1; return S_OK; }
OBJECT(ICredentialProviderSetUserArray, with_users, .SetUserArray = set_users);

static HRESULT WINAPI field_count(ICredentialProvider *self, DWORD *count) { *count = 1; return S_OK; }
static HRESULT WINAPI field_at(ICredentialProvider *self, DWORD index, CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR **field) {
    if (index) return E_INVALIDARG;
    *field = CoTaskMemAlloc(sizeof **field);
    **field = (CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR){7, CPFT_PASSWORD_TEXT};
    return S_OK;
}
static HRESULT WINAPI tile_count(ICredentialProvider *self, DWORD *count, DWORD *first, BOOL *logs_on) { *count = tiles; return S_OK; }
static HRESULT WINAPI tile_at(ICredentialProvider *self, DWORD index, ICredentialProviderCredential **result) {
    *result = (void *)&tile;
    return S_OK;
}
OBJECT(ICredentialProvider, provider, .SetUsageScenario = (void *)done, .GetFieldDescriptorCount = field_count,
       .GetFieldDescriptorAt = field_at, .GetCredentialCount = tile_count, .GetCredentialAt = tile_at);

/* The web browser control. It loads nothing: a host whose name has "down" fails, one with "stay" keeps its page open,
 * and any other succeeds. */

static IOleClientSite *site;
static IDispatch *sink;

/* The arguments are in the order of DISPPARAMS: the last first. */
static const char *fire(DISPID event, int count, int cancel_at, int text_at, const WCHAR *text) {
    VARIANT_BOOL cancel = VARIANT_FALSE;
    VARIANT arguments[7] = {0}, url = {.vt = VT_BSTR, .bstrVal = SysAllocString(text)};
    if (text) arguments[text_at] = (VARIANT){.vt = VT_BYREF | VT_VARIANT, .pvarVal = &url};
    arguments[cancel_at] = (VARIANT){.vt = VT_BYREF | VT_BOOL, .pboolVal = &cancel};
    DISPPARAMS all = {arguments, NULL, count};
    IDispatch_Invoke(sink, event, &(GUID){0}, 0, DISPATCH_METHOD, &all, NULL, NULL, NULL);
    return cancel ? "refused" : "allowed";
}

static void try_to_leave(void) {
    const WCHAR *urls[] = {L"https://pw.example.test/other?a#b", L"http://pw.example.test/", L"https://pw.example.test:8/",
                           L"https://pw.example.test@other.test/", L"file:///C:/", L"res://ieframe.dll/", L"javascript:x"};
    const DWORD off = DLCTL_NO_SCRIPTS | DLCTL_NO_RUNACTIVEXCTLS | DLCTL_NO_FRAMEDOWNLOAD | DLCTL_SILENT;
    DOCHOSTUIINFO info = {sizeof info};
    IDocHostUIHandler *handler;
    VARIANT downloads = {0};
    for (int at = 0; at < ARRAYSIZE(urls); at++) NOTE("%s %ls", fire(DISPID_BEFORENAVIGATE2, 7, 0, 5, urls[at]), urls[at]);
    NOTE("%s a window", fire(DISPID_NEWWINDOW2, 2, 0, 0, NULL));
    NOTE("%s a window with a URL", fire(DISPID_NEWWINDOW3, 5, 3, 0, urls[0]));
    NOTE("%s a download", fire(DISPID_FILEDOWNLOAD, 2, 0, 0, NULL));
    IUnknown_QueryInterface(site, &IID_IDocHostUIHandler, (void **)&handler);
    NOTE("%s a menu", IDocHostUIHandler_ShowContextMenu(handler, 0, &(POINT){0}, NULL, NULL) ? "allowed" : "refused");
    IDocHostUIHandler_GetHostInfo(handler, &info);
    NOTE("%s unseen redirects", info.dwFlags & DOCHOSTUIFLAG_ENABLE_REDIRECT_NOTIFICATION ? "refused" : "allowed");
    IDispatch_Invoke(sink, DISPID_AMBIENT_DLCONTROL, &(GUID){0}, 0, DISPATCH_PROPERTYGET, &(DISPPARAMS){0}, &downloads, NULL, NULL);
    NOTE("%s scripts", downloads.vt == VT_I4 && (downloads.lVal & off) == off ? "refused" : "allowed");
    NOTE("%s a dialog", CreateWindowW(L"#32770", L"", WS_POPUP, 0, 0, 9, 9, NULL, NULL, NULL, NULL) ? "allowed" : "refused");
}

static HRESULT WINAPI navigate(IWebBrowser2 *self, BSTR url, VARIANT *flags, VARIANT *frame, VARIANT *data, VARIANT *headers) {
    IOleInPlaceSite *place;
    HWND window;
    NOTE("%s %ls", fire(DISPID_BEFORENAVIGATE2, 7, 0, 5, url), url);
    if (wcsstr(url, L"down")) {
        NOTE("%s the page for errors", fire(DISPID_NAVIGATEERROR, 5, 0, 3, url));
        return S_OK;
    }
    fire(DISPID_NAVIGATECOMPLETE2, 2, 1, 0, url);
    if (wcsstr(url, L"stay")) return S_OK;
    try_to_leave();
    IUnknown_QueryInterface(site, &IID_IOleInPlaceSite, (void **)&place);
    IOleInPlaceSite_GetWindow(place, &window);
    return PostMessageW(window, WM_CLOSE, 0, 0) ? S_OK : E_FAIL;
}
OBJECT(IWebBrowser2, browser, .Navigate = navigate, .put_Silent = (void *)done, .put_RegisterAsDropTarget = (void *)done);

static HRESULT WINAPI set_site(IOleObject *self, IOleClientSite *new) { site = new; return S_OK; }
OBJECT(IOleObject, control, .SetClientSite = set_site, .DoVerb = (void *)done, .Close = (void *)done);
OBJECT(IOleInPlaceActiveObject, active, .TranslateAccelerator = (void *)done);

static HRESULT WINAPI listen_to(IConnectionPoint *self, IUnknown *listener, DWORD *cookie) {
    return IUnknown_QueryInterface(listener, &DIID_DWebBrowserEvents2, (void **)&sink);
}
OBJECT(IConnectionPoint, point, .Advise = listen_to);

static HRESULT WINAPI find(IConnectionPointContainer *self, REFIID id, IConnectionPoint **result) { *result = &point; return S_OK; }
OBJECT(IConnectionPointContainer, points, .FindConnectionPoint = find);

static HRESULT WINAPI create(IClassFactory *self, IUnknown *outer, REFIID id, void **result) { return query(self, id, result); }
OBJECT(IClassFactory, factory, .CreateInstance = create);

static HRESULT WINAPI query(void *self, REFIID id, void **result) {
    *result = IS(IClassFactory) ? (void *)&factory : IS(ICredentialProvider) ? (void *)&provider
        : IS(ICredentialProviderSetUserArray) ? (void *)&with_users : IS(ICredentialProviderCredential2) ? (void *)&tile
        : IS(ICredentialProviderCredentialWithFieldOptions) ? (void *)&with_options
        : IS(IOleObject) ? (void *)&control : IS(IOleInPlaceActiveObject) ? (void *)&active
        : IS(IWebBrowser2) ? (void *)&browser : IS(IConnectionPointContainer) ? (void *)&points : NULL;
    return *result ? S_OK : E_NOINTERFACE;
}

HRESULT WINAPI DllGetClassObject(REFCLSID class, REFIID id, void **result) { return query(NULL, id, result); }

/* The package. As LSA does, it takes only texts that lie inside the request. */

static NTSTATUS NTAPI call(PLSA_CLIENT_REQUEST client, void *buffer, void *base, ULONG size, void **answer, ULONG *length,
                           NTSTATUS *status) {
    MSV1_0_CHANGEPASSWORD_REQUEST *request = buffer;
    UNICODE_STRING *texts[] = {&request->DomainName, &request->AccountName, &request->NewPassword};
    char bytes[3][256] = {0};
    *status = STATUS_INVALID_PARAMETER;
    if (request->MessageType != MsV1_0ChangeCachedPassword || request->OldPassword.Length || request->Impersonating) return 0;
    for (int at = 0; at < 3; at++) {
        char *start = (char *)texts[at]->Buffer;
        if (start < (char *)(request + 1) || start + texts[at]->MaximumLength > (char *)buffer + size) return 0;
        WideCharToMultiByte(CP_UTF8, 0, texts[at]->Buffer, texts[at]->Length / 2, bytes[at], 255, NULL, NULL);
    }
    NOTE("cached %s|%s|%s", bytes[0], bytes[1], bytes[2]);
    return *status = 0;
}

static NTSTATUS NTAPI name(ULONG id, PLSA_DISPATCH_TABLE lsa, PLSA_STRING database, PLSA_STRING secret, PLSA_STRING *result) {
    static LSA_STRING package = {sizeof MSV1_0_PACKAGE_NAME - 1, sizeof MSV1_0_PACKAGE_NAME, MSV1_0_PACKAGE_NAME};
    *result = &package;
    return 0;
}

static NTSTATUS NTAPI describe(PSecPkgInfoW info) {
    *info = (SecPkgInfoW){.Name = L"double", .Comment = L""};
    return 0;
}

NTSTATUS NTAPI SpLsaModeInitialize(ULONG lsa, ULONG *version, PSECPKG_FUNCTION_TABLE *tables, ULONG *count) {
    static SECPKG_FUNCTION_TABLE table = {
        .InitializePackage = name, .CallPackage = call, .CallPackageUntrusted = call, .Initialize = (void *)done,
        .GetInfo = (void *)describe};
    *version = SECPKG_INTERFACE_VERSION, *tables = &table, *count = 1;
    return 0;
}
