/* system_windows.h - the functions of system_unix.h on Windows, and the names of POSIX that the tests use. */
#ifndef EB_SYSTEM_WINDOWS_H
#define EB_SYSTEM_WINDOWS_H

#define WIN32_LEAN_AND_MEAN
#include <windows.h>

#include <direct.h>
#include <fcntl.h>
#include <io.h>
#include <psapi.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include "eventbroker.h"

#ifdef _MSC_VER
#define __thread __declspec(thread)
#define popen _popen
#define pclose _pclose
#define STDERR_FILENO 2
#define F_OK 0
#endif
#define pipe(ends) _pipe((ends), 4096, _O_BINARY)
#ifndef __cplusplus
#define usleep(microseconds) Sleep(((microseconds) + 999) / 1000)
#endif

static inline char *guarded_end(void) {
    char *pages = (char *)VirtualAlloc(NULL, 8192, MEM_RESERVE, PAGE_NOACCESS);
    return pages != NULL && VirtualAlloc(pages, 4096, MEM_COMMIT, PAGE_READWRITE) != NULL ? pages + 4096 : NULL;
}

static inline int64_t resident_kib(void) {
    PROCESS_MEMORY_COUNTERS memory;
    return K32GetProcessMemoryInfo(GetCurrentProcess(), &memory, sizeof memory) ? (int64_t)memory.WorkingSetSize / 1024
                                                                                : 0;
}

static inline const char *enter_new_folder(void) {
    static char folder[MAX_PATH + 64];
    const DWORD len = GetTempPathA(MAX_PATH, folder);
    snprintf(folder + len, 64, "eventbroker-%lu-%lu", GetCurrentProcessId(), GetTickCount());
    return mkdir(folder) == 0 && chdir(folder) == 0 ? folder : NULL;
}

#ifdef __cplusplus
static inline void *library_function(const char *name) {
    return reinterpret_cast<void *>(GetProcAddress(GetModuleHandleA("eventbroker-2.dll"), name));
}

static inline int64_t any_descriptor() { return EB_EVENT_NO_DESCRIPTOR; }
#endif

#endif
