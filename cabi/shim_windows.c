/* shim_windows.c - threads, Ctrl-C and the end of the process on Windows. */
#include <windows.h>

#include <stdlib.h>
#include <tlhelp32.h>

#include "shim.h"

/* Returns a function of a DLL, or NULL if the process has not loaded the DLL. */
static void *find(const char *library, const char *function) {
    const HMODULE module = GetModuleHandleA(library);
    return module == NULL ? NULL : (void *)GetProcAddress(module, function);
}

/* ---- threads ------------------------------------------------------------- */

static DWORD thread_data;
static HANDLE interrupted; /* an event that Ctrl-C sets during shim_sleep */

static void WINAPI forget(void *data) { free(data); }

__attribute__((constructor)) static void start(void) {
    HMODULE self; /* pinned, because the threads of Go cannot be stopped */
    GetModuleHandleExW(GET_MODULE_HANDLE_EX_FLAG_PIN | GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS, (void *)&thread_data,
                       &self);
    thread_data = FlsAlloc(forget);
    interrupted = CreateEventW(NULL, TRUE, FALSE, NULL);
}

int shim_enter(void) { return 1; }

uint64_t shim_thread(void) { return GetCurrentThreadId(); }

void *shim_thread_data(void) { return FlsGetValue(thread_data); }

void shim_create_thread_data(void) {
    void *data = calloc(1, SHIM_THREAD_DATA_SIZE);
    if (!FlsSetValue(thread_data, data))
        free(data);
}

/* Go asks VirtualQuery where a thread's stack ends, and ends the process if that is more than 64 MB away, as with
 * java -Xss128m. So the linker gives the DLL this function instead, which reports at most 32 MB of the stack. */
SIZE_T WINAPI shim_query(const void *address, MEMORY_BASIC_INFORMATION *region, SIZE_T size) __asm__("VirtualQuery");

SIZE_T WINAPI shim_query(const void *address, MEMORY_BASIC_INFORMATION *region, SIZE_T size) {
    const ULONG_PTR most = 32 << 20;
    const SIZE_T written = VirtualQueryEx(GetCurrentProcess(), address, region, size);
    const BOOL from_go = address == region; /* Go asks for the address of the result, which is on the stack */
    if (written != 0 && from_go && (ULONG_PTR)address - (ULONG_PTR)region->AllocationBase > most)
        region->AllocationBase = (char *)region->BaseAddress - most;
    return written;
}

/* Without this name, the linker would also take the function of kernel32.dll, and find it twice. */
__typeof__(shim_query) *const shim_query_import __asm__("__imp_VirtualQuery") = shim_query;

/* ---- Ctrl-C -------------------------------------------------------------- */

/* Windows lists the threads of a process in the order in which they started. */
static BOOL WINAPI find_main_thread(INIT_ONCE *once, void *id, void **unused) {
    (void)once;
    (void)unused;
    const HANDLE all = CreateToolhelp32Snapshot(TH32CS_SNAPTHREAD, 0);
    if (all == INVALID_HANDLE_VALUE)
        return FALSE;
    THREADENTRY32 thread = {.dwSize = sizeof thread};
    BOOL found = Thread32First(all, &thread);
    while (found && thread.th32OwnerProcessID != GetCurrentProcessId())
        found = Thread32Next(all, &thread);
    CloseHandle(all);
    *(DWORD *)id = thread.th32ThreadID;
    return found;
}

int shim_gets_signals(void) {
    static INIT_ONCE once = INIT_ONCE_STATIC_INIT;
    static DWORD main_thread;
    return InitOnceExecuteOnce(&once, find_main_thread, &main_thread, NULL) && main_thread == GetCurrentThreadId();
}

static DWORD handling; /* the thread that Windows has started for the last Ctrl-C */

/* Returns FALSE, so that Windows also calls the program's handlers. */
static BOOL WINAPI interrupt(DWORD event) {
    if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT) {
        __atomic_store_n(&handling, GetCurrentThreadId(), __ATOMIC_SEQ_CST);
        SetEvent(interrupted);
    }
    return FALSE;
}

/* Lets the program's handler run before the call returns. The limit is for a handler that waits for the call. */
static void await_handlers(void) {
    const HANDLE thread = OpenThread(SYNCHRONIZE, FALSE, __atomic_load_n(&handling, __ATOMIC_SEQ_CST));
    if (thread == NULL)
        return;
    WaitForSingleObject(thread, 200);
    CloseHandle(thread);
}

static volatile LONG renewing;

/* Makes the handler the newest, because Windows calls that one first, and none after the program's. */
static DWORD WINAPI renew_handler(void *unused) {
    (void)unused;
    SetConsoleCtrlHandler(interrupt, FALSE);
    SetConsoleCtrlHandler(interrupt, TRUE);
    InterlockedExchange(&renewing, 0);
    return 0;
}

/* Another thread renews the handler, because that waits for a running handler, which may wait for this thread. */
int shim_sleep(int64_t nanoseconds) {
    ResetEvent(interrupted);
    if (InterlockedExchange(&renewing, 1) == 0 && !QueueUserWorkItem(renew_handler, NULL, WT_EXECUTELONGFUNCTION))
        InterlockedExchange(&renewing, 0);
    if (WaitForSingleObject(interrupted, (DWORD)((nanoseconds + 999999) / 1000000)) != WAIT_OBJECT_0)
        return 1;
    await_handlers();
    return 0;
}

/* ---- the signals of eb_event_run ----------------------------------------- */

static volatile LONG catching, awaits_first;
static HANDLE signal_pipe;

static BOOL WINAPI catch_first(DWORD event) {
    DWORD written;
    if (event == CTRL_LOGOFF_EVENT || !catching)
        return FALSE;
    if (InterlockedExchange(&awaits_first, 0))
        WriteFile(signal_pipe, "", 1, &written, NULL);
    if (event == CTRL_CLOSE_EVENT || event == CTRL_SHUTDOWN_EVENT)
        Sleep(INFINITE); /* Windows ends the process when this handler returns, or after a few seconds */
    return TRUE;
}

/* Makes the handler the newest, because Windows calls that one first. */
void shim_catch_signals(uintptr_t writer) {
    InterlockedExchange(&awaits_first, 1);
    if (catching)
        return;
    signal_pipe = (HANDLE)writer;
    SetConsoleCtrlHandler(catch_first, FALSE);
    InterlockedExchange(&catching, 1);
    SetConsoleCtrlHandler(catch_first, TRUE);
}

/* The handler stays, because removing it would wait for a running handler, which may wait for this thread. */
void shim_release_signals(void) { InterlockedExchange(&catching, 0); }

/* Windows does not tell which handlers a process has. */
int shim_check_signals(void) { return 0; }

void shim_watch_sigint(void) {}

void shim_end_sigint_watch(uint64_t thread) { (void)thread; }

/* ---- the warning about unhandled records --------------------------------- */

static DWORD WINAPI report(void *unused) {
    (void)unused;
    eb_report_unhandled(0, NULL);
    return 0;
}

/* Reports on another thread and waits at most a second, as on Linux. A runtime that the program's exit() does not
 * belong to calls this when Windows has already ended the threads of Go. */
static void report_at_exit(void) {
    BOOLEAN(NTAPI * threads_are_gone)(void) = find("ntdll.dll", "RtlDllShutdownInProgress");
    if (threads_are_gone == NULL || threads_are_gone())
        return;
    const HANDLE thread = CreateThread(NULL, 0, report, NULL, 0, NULL);
    if (thread == NULL)
        return;
    WaitForSingleObject(thread, 1000);
    CloseHandle(thread);
}

/* The DLL's own atexit would run too late, so this uses the list of each C runtime that the program may use. */
static BOOL WINAPI register_report(INIT_ONCE *once, void *parameter, void **unused) {
    (void)once;
    (void)parameter;
    (void)unused;
    int (*const lists[])(void (*)(void)) = {
        find("ucrtbase.dll", "_crt_atexit"),
        find("ucrtbased.dll", "_crt_atexit"),
        find("msvcrt.dll", "atexit"),
    };
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        if (lists[i] != NULL)
            lists[i](report_at_exit);
    return TRUE;
}

int64_t eb_report_unhandled_at_exit(void) {
    static INIT_ONCE once = INIT_ONCE_STATIC_INIT;
    InitOnceExecuteOnce(&once, register_report, NULL, NULL);
    return EB_OK;
}
