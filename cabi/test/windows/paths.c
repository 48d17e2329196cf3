/* Paths are UTF-8, whatever the code page is, and may have spaces, both kinds of slash and more than 260 characters. */
#include "../file.h"

#include <wchar.h>

/* Two Greek letters, a space, a Chinese letter, and an emoji, which needs two units of UTF-16. */
#define NAME "\xce\xb1\xce\xb2 \xe6\x96\x87\xf0\x9f\x93\xa6"
#define WIDE_NAME L"\x03b1\x03b2 \x6587\xd83d\xdce6"

enum { DEPTH = 50, ROOM = 2000 };

/* Publishes to the file, and expects the offset. */
static void publish(const char *path, int64_t offset) {
    uint64_t broker = 0;
    CHECK_EQ(eb_event_at(path, (int64_t)strlen(path), NULL, NULL, &broker), EB_OK);
    CHECK_EQ(eb_event_create(broker, S("t"), 1), offset == 0);
    CHECK_EQ(eb_event_publish(broker, S("t"), 0, S("x")), offset);
    CHECK_EQ(eb_event_close(broker), EB_OK);
}

static void delete_file(const wchar_t *folder, const wchar_t *name) {
    wchar_t path[ROOM];
    CHECK(DeleteFileW(wcscat(wcscpy(path, folder), name)));
}

int main(void) {
    const char *temporary = enter_new_folder();
    wchar_t folder[ROOM] = L"\\\\?\\"; /* with this prefix, Windows takes a long path */
    char relative[ROOM] = "";
    char absolute[ROOM];
    CHECK(temporary != NULL && GetCurrentDirectoryW(MAX_PATH, folder + 4) > 0);
    for (int i = 0; i < DEPTH; i++) {
        CHECK(CreateDirectoryW(wcscat(folder, L"\\" WIDE_NAME), NULL));
        strcat(relative, NAME "/");
    }
    CHECK(WideCharToMultiByte(CP_UTF8, 0, folder, -1, absolute, ROOM / 2, NULL, NULL) > MAX_PATH);

    publish(strcat(relative, NAME), 0);
    publish(strcat(absolute, "\\" NAME), 1);
    publish(absolute + 4, 2); /* begins with the drive */

    delete_file(folder, L"\\" WIDE_NAME);
    delete_file(folder, L"\\" WIDE_NAME L"-lock");
    for (int i = 0; i < DEPTH; i++) {
        CHECK(RemoveDirectoryW(folder));
        *wcsrchr(folder, L'\\') = L'\0';
    }
    delete_folder(temporary);
    return 0;
}
