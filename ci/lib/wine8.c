/*
 * wine8.c - makes Go's programs run under Wine 8. ci/wine puts it into its own prefix; it is never shipped.
 *
 * Wine 8 lacks bcryptprimitives.dll, which every Go program loads first, so this file takes that name.
 */
#include <windows.h>

#include <string.h>
#include <winternl.h>

BOOLEAN NTAPI SystemFunction036(PVOID buffer, ULONG length); /* RtlGenRandom of advapi32 */

__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE data, SIZE_T size) { return SystemFunction036(data, (ULONG)size); }

/* Wine 8 cannot delete a file as POSIX does, and says so with another status than Windows. os.RemoveAll takes the older
 * way only after the status of Windows. */
static NTSTATUS NTAPI set_information(HANDLE file, PIO_STATUS_BLOCK io, PVOID data, ULONG size,
                                      FILE_INFORMATION_CLASS kind) {
    const NTSTATUS not_implemented = (NTSTATUS)0xC0000002;
    const NTSTATUS not_supported = (NTSTATUS)0xC00000BB;
    const NTSTATUS status = NtSetInformationFile(file, io, data, size, kind);
    return status == not_implemented ? not_supported : status;
}

/* Makes later look-ups of a function of ntdll find the replacement, which must lie less than 4 GB above ntdll. */
static void replace(const char *name, ULONG_PTR replacement) {
    BYTE *base = (BYTE *)GetModuleHandleA("ntdll.dll");
    const IMAGE_NT_HEADERS *headers = (void *)(base + ((IMAGE_DOS_HEADER *)base)->e_lfanew);
    const IMAGE_EXPORT_DIRECTORY *exports = (void *)(base + headers->OptionalHeader.DataDirectory[0].VirtualAddress);
    const DWORD *names = (void *)(base + exports->AddressOfNames);
    const WORD *ordinals = (void *)(base + exports->AddressOfNameOrdinals);
    const ULONG_PTR distance = replacement - (ULONG_PTR)base;
    for (DWORD i = 0; i < exports->NumberOfNames && distance <= MAXDWORD; i++) {
        if (strcmp((char *)base + names[i], name) != 0)
            continue;
        DWORD *entry = (DWORD *)(base + exports->AddressOfFunctions) + ordinals[i];
        DWORD protection;
        VirtualProtect(entry, sizeof *entry, PAGE_READWRITE, &protection);
        *entry = (DWORD)distance;
        VirtualProtect(entry, sizeof *entry, protection, &protection);
    }
}

BOOL WINAPI DllMain(HINSTANCE self, DWORD reason, LPVOID reserved) {
    (void)self;
    (void)reserved;
    if (reason == DLL_PROCESS_ATTACH)
        replace("NtSetInformationFile", (ULONG_PTR)set_information);
    return TRUE;
}
