/* The DLL exports only the functions in symbols.txt, needs only DLLs of Windows, and stays loaded. */
#include "../check.h"

#define DLL "eventbroker-2.dll"

static const char *image;

static const void *directory(int index) {
    const IMAGE_NT_HEADERS *headers = (const void *)(image + ((const IMAGE_DOS_HEADER *)image)->e_lfanew);
    return image + headers->OptionalHeader.DataDirectory[index].VirtualAddress;
}

static void exports(const char *list) {
    const IMAGE_EXPORT_DIRECTORY *exported = directory(IMAGE_DIRECTORY_ENTRY_EXPORT);
    FILE *symbols = fopen(list, "r");
    char line[200];
    int64_t count = 0;
    CHECK(symbols != NULL);
    while (fgets(line, sizeof line, symbols) != NULL) {
        char *version = strchr(line, '@');
        if (version == NULL)
            continue;
        *version = '\0';
        check(GetProcAddress((HMODULE)image, line) != NULL, line, __FILE__, __LINE__);
        count++;
    }
    fclose(symbols);
    CHECK_EQ(exported->NumberOfFunctions, count);
}

/* A MinGW for the Universal C Runtime imports api-ms-win-crt-* instead of msvcrt.dll. */
static void imports(void) {
    const IMAGE_IMPORT_DESCRIPTOR *imported = directory(IMAGE_DIRECTORY_ENTRY_IMPORT);
    CHECK(imported->Name != 0);
    for (; imported->Name != 0; imported++) {
        const char *name = image + imported->Name;
        check(_stricmp(name, "kernel32.dll") == 0 || _stricmp(name, "msvcrt.dll") == 0 ||
                  _strnicmp(name, "api-ms-win-", 11) == 0,
              name, __FILE__, __LINE__);
    }
}

/* The program loads the DLL itself, because Windows never unloads a DLL that a program imports. */
int main(int count, char **arguments) {
    CHECK_EQ(count, 2);
    CHECK(GetModuleHandleA(DLL) == NULL);
    const HMODULE dll = LoadLibraryA(DLL);
    CHECK(dll != NULL);
    image = (const char *)dll;
    exports(arguments[1]);
    imports();

    int64_t (*const create_poller)(int64_t, uint64_t *) =
        (int64_t (*)(int64_t, uint64_t *))(void (*)(void))GetProcAddress(dll, "eb_event_poller");
    uint64_t poller = 0;
    CHECK_EQ(create_poller(STDERR_FILENO, &poller), EB_INVALID_ARGUMENT); /* Windows takes no descriptor */
    CHECK(FreeLibrary(dll));
    CHECK(GetModuleHandleA(DLL) == dll);
    CHECK_EQ(create_poller(EB_EVENT_NO_DESCRIPTOR, &poller), EB_OK);
    return 0;
}
