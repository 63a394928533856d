/* Takes the place of Windows' logon screen in the test. It asks the registered filters and providers through COM, and
 * prints the tiles. The interfaces are those of MinGW's credentialprovider.h.
 *
 *   logonui.exe SCENARIO [crash | click TEXT [IDLE-SECONDS]]
 *
 * After a click it prints the windows that it owns with their texts, and each input, until its own input ends. Like Windows it ends earlier after
 * the given time without input. */
#define COBJMACROS
#define INITGUID
#include <stdio.h>
#include <windows.h>
#include <credentialprovider.h>

#define AUTHENTICATION L"SOFTWARE\\Microsoft\\Windows\\CurrentVersion\\Authentication\\"
#define OK(call) do { HRESULT r = (call); if (r != S_OK) { printf("FAILED %lx: %s\n", r, #call); exit(1); } } while (0)

static ICredentialProviderCredential *current;
static const WCHAR *to_click;
static LONG references;
static HWND own_window;
static DWORD idle_limit = INFINITE;

static const char *utf8(const WCHAR *text) {
    static char bytes[1024];
    return WideCharToMultiByte(CP_UTF8, 0, text, -1, bytes, sizeof bytes, NULL, NULL) ? bytes : "";
}

typedef ICredentialProviderCredentialEvents2 Events;
static HRESULT WINAPI query(Events *events, REFIID id, void **result) { references++; *result = events; return S_OK; }
static ULONG WINAPI add_ref(Events *events) { return ++references; }
static ULONG WINAPI release(Events *events) { return --references; }
static HRESULT WINAPI set_string(Events *events, ICredentialProviderCredential *tile, DWORD field, const WCHAR *text) {
    printf("  event: field %lu of %s tile is %s\n", field, tile == current ? "this" : "an unknown", utf8(text));
    return S_OK;
}
static HRESULT WINAPI set_options(Events *events, ICredentialProviderCredential *tile, DWORD field,
                                  CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS options) {
    printf("  event: field %lu of %s tile has options %d\n", field, tile == current ? "this" : "an unknown", options);
    return S_OK;
}
static HRESULT WINAPI on_creating_window(Events *events, HWND *owner) { *owner = own_window; return S_OK; }
static Events events = {&(ICredentialProviderCredentialEvents2Vtbl){
    query, add_ref, release, .SetFieldString = set_string, .SetFieldOptions = set_options, .OnCreatingWindow = on_creating_window}};

static DWORD WINAPI read_input(void *unused) {
    while (getchar() != EOF) {}
    exit(0);
}

static BOOL CALLBACK show_text(HWND control, LPARAM unused) {
    WCHAR text[256] = {0};
    InternalGetWindowText(control, text, ARRAYSIZE(text));
    printf("  %s\n", utf8(text));
    return TRUE;
}

static void wait_after_click(void) {
    LASTINPUTINFO last = {sizeof last};
    DWORD known = GetTickCount();
    HWND owned = NULL;
    MSG message;
    CreateThread(NULL, 0, read_input, NULL, 0, NULL);
    while (GetTickCount() - known < idle_limit) {
        HWND popup = GetTopWindow(NULL);
        while (popup && !(GetWindow(popup, GW_OWNER) == own_window && IsWindowVisible(popup))) popup = GetWindow(popup, GW_HWNDNEXT);
        if (popup && popup != owned) puts("owns a window"), EnumChildWindows(popup, show_text, 0);
        owned = popup;
        if (GetLastInputInfo(&last) && (LONG)(last.dwTime - known) > 0) known = last.dwTime, puts("input");
        fflush(stdout);
        while (PeekMessageW(&message, NULL, 0, 0, PM_REMOVE)) DispatchMessageW(&message);
        Sleep(50);
    }
    puts("timed out");
    exit(0);
}

static DWORD registered(const WCHAR *path, GUID *classes) {
    WCHAR name[64];
    DWORD count = 0;
    HKEY key;
    if (RegOpenKeyW(HKEY_LOCAL_MACHINE, path, &key)) return 0;
    while (count < 8 && !RegEnumKeyW(key, count, name, 64)) OK(CLSIDFromString(name, &classes[count++]));
    return count;
}

static void show_field(CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR *field) {
    ICredentialProviderCredentialWithFieldOptions *with_options;
    CREDENTIAL_PROVIDER_CREDENTIAL_FIELD_OPTIONS options = 0;
    CREDENTIAL_PROVIDER_FIELD_INTERACTIVE_STATE interaction;
    CREDENTIAL_PROVIDER_FIELD_STATE state;
    DWORD id = field->dwFieldID;
    WCHAR *text;
    OK(ICredentialProviderCredential_GetFieldState(current, id, &state, &interaction));
    OK(ICredentialProviderCredential_GetStringValue(current, id, &text));
    if (!IUnknown_QueryInterface(current, &IID_ICredentialProviderCredentialWithFieldOptions, (void **)&with_options)) {
        OK(ICredentialProviderCredentialWithFieldOptions_GetFieldOptions(with_options, id, &options));
        IUnknown_Release(with_options);
    }
    printf("  field %lu, type %d, state %d, options %d: %s\n", id, field->cpft, state, options, utf8(text));
    if (field->cpft == CPFT_PASSWORD_TEXT) OK(ICredentialProviderCredential_SetStringValue(current, id, L"typed"));
    if (field->cpft == CPFT_COMMAND_LINK && to_click && !wcscmp(text, to_click)) {
        OK(ICredentialProviderCredential_CommandLinkClicked(current, id));
        wait_after_click();
    }
    CoTaskMemFree(text);
}

static void show_tile(ICredentialProvider *provider) {
    CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION credential = {0};
    CREDENTIAL_PROVIDER_GET_SERIALIZATION_RESPONSE response;
    CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR *field;
    CREDENTIAL_PROVIDER_STATUS_ICON icon;
    ICredentialProviderCredential2 *second;
    WCHAR *user = L"nobody", *status;
    BOOL logs_on;
    DWORD count;
    if (!IUnknown_QueryInterface(current, &IID_ICredentialProviderCredential2, (void **)&second)) {
        /* With this variable the double answers as the tile "Other user" does. */
        SetEnvironmentVariableW(L"OTHER_USER", L"1");
        OK(ICredentialProviderCredential2_GetUserSid(second, &user) == S_FALSE && !user ? S_OK : E_FAIL);
        SetEnvironmentVariableW(L"OTHER_USER", NULL);
        OK(ICredentialProviderCredential2_GetUserSid(second, &user));
        IUnknown_Release(second);
    }
    printf("tile of %s\n", utf8(user));
    OK(ICredentialProviderCredential_Advise(current, (ICredentialProviderCredentialEvents *)&events));
    OK(ICredentialProviderCredential_SetSelected(current, &logs_on));
    OK(ICredentialProvider_GetFieldDescriptorCount(provider, &count));
    for (DWORD index = 0; index < count; index++) {
        OK(ICredentialProvider_GetFieldDescriptorAt(provider, index, &field));
        show_field(field);
        CoTaskMemFree(field->pszLabel);
        CoTaskMemFree(field);
    }
    if (SUCCEEDED(ICredentialProvider_GetFieldDescriptorAt(provider, count, &field))) puts("a field too many");
    OK(ICredentialProviderCredential_GetSerialization(current, &response, &credential, &status, &icon));
    if (response == CPGSR_RETURN_CREDENTIAL_FINISHED) printf("  logs on with %s\n", utf8((WCHAR *)credential.rgbSerialization));
    OK(ICredentialProviderCredential_ReportResult(current, 0, 0, &status, &icon));
    OK(ICredentialProviderCredential_SetDeselected(current));
    OK(ICredentialProviderCredential_UnAdvise(current));
    if (references) printf("%ld references to the events are left\n", references);
}

int wmain(int argc, WCHAR **argv) {
    GUID filters[8], providers[8];
    BOOL allowed[8] = {1, 1, 1, 1, 1, 1, 1, 1}, logs_on;
    DWORD count = registered(AUTHENTICATION "Credential Providers", providers), tiles, first;
    int scenario = _wtoi(argv[1]);
    to_click = argc > 3 ? argv[3] : NULL;
    if (argc > 4) idle_limit = 1000 * _wtoi(argv[4]);
    own_window = CreateWindowW(L"STATIC", L"logon screen", WS_POPUP, 0, 0, 1, 1, NULL, NULL, NULL, NULL);
    OK(CoInitialize(NULL));
    for (DWORD left = registered(AUTHENTICATION "Credential Provider Filters", filters); left--;) {
        ICredentialProviderFilter *filter;
        OK(CoCreateInstance(&filters[left], NULL, CLSCTX_INPROC_SERVER, &IID_ICredentialProviderFilter, (void **)&filter));
        OK(ICredentialProviderFilter_Filter(filter, scenario, 0, providers, allowed, count));
        if (IUnknown_Release(filter)) puts("the filter is left");
    }
    if (argc == 3) return 0;
    for (DWORD at = 0; at < count; at++) {
        ICredentialProviderSetUserArray *with_users;
        ICredentialProvider *provider;
        if (!allowed[at]) continue;
        if (CoCreateInstance(&providers[at], NULL, CLSCTX_INPROC_SERVER, &IID_ICredentialProvider, (void **)&provider)) continue;
        if (!ICredentialProvider_SetUsageScenario(provider, scenario, 0)) {
            if (!IUnknown_QueryInterface(provider, &IID_ICredentialProviderSetUserArray, (void **)&with_users)) {
                OK(ICredentialProviderSetUserArray_SetUserArray(with_users, NULL));
                IUnknown_Release(with_users);
            }
            OK(ICredentialProvider_GetCredentialCount(provider, &tiles, &first, &logs_on));
            for (DWORD index = 0; index < tiles; index++) {
                OK(ICredentialProvider_GetCredentialAt(provider, index, &current));
                show_tile(provider);
                IUnknown_Release(current);
            }
        }
        if (IUnknown_Release(provider)) puts("the provider is left");
    }
    return 0;
}
