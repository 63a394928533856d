/* Takes the place of LSASS in the test: it loads a password filter and asks it about each line of its input.
 *
 *   host.exe FILTER.DLL
 *   in:  CALLS|ACCOUNT|FULL NAME|PASSWORD      in UTF-8
 *   out: VERDICT MICROSECONDS BYTES HANDLE     the time of one call, the heap in use, and the first free handle
 *
 * The line `wiped` asks about a secret, and prints how many copies of it in UTF-8 are left in the process. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>
#include <winternl.h>

typedef BOOLEAN(NTAPI *Initialize)(void);
typedef BOOLEAN(NTAPI *Filter)(UNICODE_STRING *, UNICODE_STRING *, UNICODE_STRING *, BOOLEAN);
typedef NTSTATUS(NTAPI *Notify)(UNICODE_STRING *, ULONG, UNICODE_STRING *);

enum { LONGEST = 32000 };

/* Takes the next field of the line. As in LSASS, an empty text has no buffer, and no zero follows a text. */
static UNICODE_STRING field(char **rest, WCHAR *buffer) {
    int bytes = strcspn(*rest, "|\n");
    int units = MultiByteToWideChar(CP_UTF8, 0, *rest, bytes, buffer, LONGEST - 1);
    buffer[units] = L'!';
    *rest += bytes + 1;
    return (UNICODE_STRING){units * 2, units * 2, units ? buffer : NULL};
}

static size_t heap_in_use(void) {
    PROCESS_HEAP_ENTRY entry = {0};
    size_t bytes = 0;
    HeapLock(GetProcessHeap());
    while (HeapWalk(GetProcessHeap(), &entry))
        if (entry.wFlags & PROCESS_HEAP_ENTRY_BUSY) bytes += entry.cbData;
    HeapUnlock(GetProcessHeap());
    return bytes;
}

static size_t first_free_handle(void) {
    HANDLE handle = CreateEventW(NULL, FALSE, FALSE, NULL);
    CloseHandle(handle);
    return (size_t)handle;
}

static int copies_in_utf8(const WCHAR *text) {
    MEMORY_BASIC_INFORMATION region;
    size_t length = wcslen(text);
    int copies = 0;
    for (char *start = NULL; VirtualQuery(start, &region, sizeof region); start += region.RegionSize) {
        if (region.State != MEM_COMMIT || region.Protect != PAGE_READWRITE) continue;
        for (size_t at = 0; at + length <= region.RegionSize; at++) {
            size_t same = 0;
            while (same < length && start[at + same] == text[same]) same++;
            copies += same == length;
        }
    }
    return copies;
}

int main(int count, char **arguments) {
    HMODULE dll = count == 2 ? LoadLibraryA(arguments[1]) : NULL;
    Initialize initialize = (Initialize)(void *)GetProcAddress(dll, "InitializeChangeNotify");
    Filter filter = (Filter)(void *)GetProcAddress(dll, "PasswordFilter");
    Notify notify = (Notify)(void *)GetProcAddress(dll, "PasswordChangeNotify");
    if (!initialize || !filter || !notify || !initialize()) {
        fprintf(stderr, "host: the filter did not load: error %lu\n", GetLastError());
        return 1;
    }
    static char line[LONGEST];
    static WCHAR buffers[3][LONGEST];
    for (; fgets(line, sizeof line, stdin); fflush(stdout)) {
        if (strcmp(line, "wiped\n") == 0) {
            static WCHAR name[] = L"c-breached", secret[] = L"a-long-start-that-the-heap-reuses-Secret-7391";
            UNICODE_STRING account = {sizeof name - 2, sizeof name, name};
            UNICODE_STRING password = {sizeof secret - 2, sizeof secret, secret};
            filter(&account, NULL, &password, FALSE);
            printf("%d copies\n", copies_in_utf8(wcsstr(secret, L"Secret")));
            continue;
        }
        char *rest;
        long calls = strtol(line, &rest, 10);
        rest++;
        UNICODE_STRING account = field(&rest, buffers[0]);
        UNICODE_STRING name = field(&rest, buffers[1]);
        UNICODE_STRING password = field(&rest, buffers[2]);
        LARGE_INTEGER rate, start, end;
        BOOLEAN accepted = FALSE;
        QueryPerformanceFrequency(&rate);
        QueryPerformanceCounter(&start);
        for (long call = 0; call < calls; call++) accepted = filter(&account, &name, &password, FALSE);
        QueryPerformanceCounter(&end);
        if (accepted && notify(&account, 1104, &password) != 0) return 1;
        printf("%s %.2f %zu %zu \n", accepted ? "accepts" : "refuses",
               (end.QuadPart - start.QuadPart) * 1e6 / rate.QuadPart / calls, heap_in_use(), first_free_handle());
    }
    return 0;
}
