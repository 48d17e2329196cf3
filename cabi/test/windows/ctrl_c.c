/* Ctrl-C ends the main thread's wait for a stopped process that has the lock of the file, and eb_event_run. */
#include "../file.h"
#include "../run.h"

#include <pthread.h>
#include <wchar.h>

enum { BRIEF = 200, HANG_LIMIT_MS = 300000 };

/* Starts this program in another role. It ends with the caller. */
static HANDLE start(const wchar_t *role, DWORD flags) {
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {.BasicLimitInformation.LimitFlags =
                                                       JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE};
    const HANDLE job = CreateJobObjectW(NULL, NULL);
    CHECK(SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits));
    wchar_t program[MAX_PATH];
    wchar_t line[32] = L"ctrl_c ";
    STARTUPINFOW startup = {
        .cb = sizeof startup, .dwFlags = STARTF_USESTDHANDLES, .hStdError = GetStdHandle(STD_ERROR_HANDLE)};
    PROCESS_INFORMATION process;
    CHECK(GetModuleFileNameW(NULL, program, MAX_PATH) > 0);
    CHECK(CreateProcessW(program, wcscat(line, role), NULL, NULL, TRUE, flags, NULL, NULL, &startup, &process));
    CHECK(AssignProcessToJobObject(job, process.hProcess));
    return process.hProcess;
}

/* The role "holder": has the lock of the file most of the time. */
static void be_holder(void) {
    int32_t partitions[2];
    for (const uint64_t broker = open_with((eb_at_options){0});;) {
        CHECK(eb_event_join(broker, S("t"), S("g"), S("holder"), partitions, 2) >= 0);
        CHECK_EQ(eb_event_leave(broker, S("t"), S("g"), S("holder")), 1);
    }
}

static int64_t publish(uint64_t broker) { return eb_event_publish(broker, S("t"), 0, S("x")); }

static void call_ntdll(const char *name, HANDLE process) {
    const FARPROC function = GetProcAddress(GetModuleHandleA("ntdll.dll"), name);
    CHECK(function != NULL);
    CHECK_EQ(((LONG (*)(HANDLE))(void (*)(void))function)(process), 0);
}

/* Asks twice, because the threads of a process stop some time after the call. */
static void stop_with_lock(HANDLE holder, uint64_t impatient) {
    for (;; Sleep(2)) {
        CHECK_EQ(WaitForSingleObject(holder, 0), WAIT_TIMEOUT);
        call_ntdll("NtSuspendProcess", holder);
        if (publish(impatient) == EB_TIMED_OUT && publish(impatient) == EB_TIMED_OUT)
            return;
        call_ntdll("NtResumeProcess", holder);
    }
}

static volatile LONG pressing, handled;

static BOOL WINAPI count(DWORD event) {
    InterlockedIncrement(&handled);
    return event == CTRL_C_EVENT;
}

/* Repeats Ctrl-C, because it has no effect on a call that does not wait yet. */
static void *press(void *unused) {
    for (LONG pressed = 1; pressing; pressed++) {
        CHECK(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
        do
            Sleep(5);
        while (handled < pressed);
    }
    return unused;
}

static void *wait_until_the_timeout(void *broker) {
    const ULONGLONG begin = GetTickCount64();
    CHECK_EQ(publish(*(uint64_t *)broker), EB_TIMED_OUT);
    CHECK(GetTickCount64() - begin > BRIEF / 2);
    return NULL;
}

static volatile LONG holding;

static BOOL WINAPI hold(DWORD event) {
    for (holding = 1; holding;)
        Sleep(5);
    return event == CTRL_C_EVENT;
}

static void wait_while_a_handler_waits_for_this_thread(uint64_t impatient) {
    CHECK(SetConsoleCtrlHandler(hold, TRUE));
    CHECK(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
    while (!holding)
        Sleep(5);
    CHECK_EQ(publish(impatient), EB_TIMED_OUT);
    holding = 0;
}

/* Repeats Ctrl-C while it reaches the program's handler, because the run may not have begun. For a second, no further
 * Ctrl-C reaches that handler. */
static void end_a_run(void) {
    struct run run = busy_service();
    begin_run(&run);
    LONG before;
    ULONGLONG first;
    do {
        first = GetTickCount64();
        before = handled;
        CHECK(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
        while (handled == before && eb_event_service_running(run.service) == 1)
            Sleep(5);
    } while (eb_event_service_running(run.service) == 1);
    CHECK_EQ(handled, before);
    while (handled == before) {
        CHECK(GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0));
        Sleep(200);
    }
    CHECK(GetTickCount64() - first > 900);
    end_run(&run);
}

/* The role "waiter". */
static void be_waiter(void) {
    uint64_t impatient = open_with((eb_at_options){.timeout = BRIEF});
    const uint64_t patient = open_with((eb_at_options){.timeout = 2 * HANG_LIMIT_MS});
    const HANDLE holder = start(L"holder", DETACHED_PROCESS);
    stop_with_lock(holder, impatient);

    pthread_t presser, other;
    CHECK(SetConsoleCtrlHandler(NULL, FALSE)); /* a parent may have turned Ctrl-C off */
    CHECK(SetConsoleCtrlHandler(count, TRUE));
    pressing = 1;
    CHECK_EQ(pthread_create(&presser, NULL, press, NULL), 0);
    CHECK_EQ(publish(patient), EB_TIMED_OUT); /* without Ctrl-C, it waits beyond the limit of this test */
    CHECK_EQ(pthread_create(&other, NULL, wait_until_the_timeout, &impatient), 0);
    CHECK_EQ(pthread_join(other, NULL), 0);
    pressing = 0;
    CHECK_EQ(pthread_join(presser, NULL), 0);
    end_a_run();
    end_a_run();
    wait_while_a_handler_waits_for_this_thread(impatient);

    CHECK(TerminateProcess(holder, 1));
    CHECK_EQ(WaitForSingleObject(holder, INFINITE), WAIT_OBJECT_0);
    CHECK(publish(patient) >= 0);
    CHECK_EQ(eb_event_close(impatient), EB_OK);
    close_and_delete(patient);
}

int main(int argument_count, char **arguments) {
    if (argument_count > 1) {
        strcmp(arguments[1], "waiter") == 0 ? be_waiter() : be_holder();
        return 0;
    }
    char dll_folder[MAX_PATH]; /* the other roles begin in another folder */
    CHECK(GetCurrentDirectoryA(MAX_PATH, dll_folder) > 0 && SetEnvironmentVariableA("PATH", dll_folder));
    const char *folder = enter_new_folder();
    CHECK(folder != NULL);
    /* The waiter has its own console, because Ctrl-C goes to all processes of a console. */
    const HANDLE waiter = start(L"waiter", CREATE_NO_WINDOW);
    DWORD status = 1;
    CHECK_EQ(WaitForSingleObject(waiter, HANG_LIMIT_MS), WAIT_OBJECT_0);
    CHECK(GetExitCodeProcess(waiter, &status));
    CHECK_EQ(status, 0);
    /* The host of that console may stay in the folder for a moment. */
    for (CHECK_EQ(chdir(".."), 0); rmdir(folder) != 0; Sleep(10))
        CHECK_EQ(GetLastError(), ERROR_SHARING_VIOLATION);
    return 0;
}
