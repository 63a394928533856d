/* A password filter in C with fixed rules, to compare times with: 12 to 64 characters, three kinds of character,
 * and neither the account name nor a part of the full name. */
#include <wchar.h>
#include <wctype.h>
#include <windows.h>
#include <winternl.h>

static BOOLEAN contains(const UNICODE_STRING *password, const WCHAR *name, int length) {
    for (int at = 0; length >= 3 && at + length <= password->Length / 2; at++)
        if (_wcsnicmp(password->Buffer + at, name, length) == 0) return TRUE;
    return FALSE;
}

__declspec(dllexport) BOOLEAN NTAPI PasswordFilter(UNICODE_STRING *account, UNICODE_STRING *name,
                                                   UNICODE_STRING *password, BOOLEAN is_reset) {
    int length = password->Length / 2, kinds = 0;
    for (int at = 0; at < length; at++) {
        WCHAR unit = password->Buffer[at];
        kinds |= iswupper(unit) ? 1 : iswlower(unit) ? 2 : iswalpha(unit) ? 4 : iswdigit(unit) ? 8 : 16;
    }
    if (length < 12 || length > 64 || __builtin_popcount(kinds) < 3) return FALSE;
    for (int start = 0, end = 0; end <= name->Length / 2; end++) {
        if (end < name->Length / 2 && !wcschr(L",.-_ #\t", name->Buffer[end])) continue;
        if (contains(password, name->Buffer + start, end - start)) return FALSE;
        start = end + 1;
    }
    return !contains(password, account->Buffer, account->Length / 2);
}

__declspec(dllexport) BOOLEAN NTAPI InitializeChangeNotify(void) { return TRUE; }

__declspec(dllexport) NTSTATUS NTAPI PasswordChangeNotify(UNICODE_STRING *account, ULONG id, UNICODE_STRING *password) {
    return 0;
}
