/* file.h - opens and deletes the file of an event broker. */
#ifndef EB_FILE_H
#define EB_FILE_H

#include "check.h"

#define PATH "broker" /* in a temporary folder, which is the current one */

static inline int64_t try_open(eb_at_options options, eb_event_options *adopted, uint64_t *broker) {
    options.size = options.size == 0 ? (int64_t)sizeof options : options.size;
    return eb_event_at(S(PATH), &options, adopted, broker);
}

static inline uint64_t open_with(eb_at_options options) {
    uint64_t broker = 0;
    CHECK_EQ(try_open(options, NULL, &broker), EB_OK);
    CHECK(eb_event_create(broker, S("t"), 2) >= 0);
    return broker;
}

static inline void close_and_delete(uint64_t broker) {
    CHECK_EQ(eb_event_close(broker), EB_OK);
    CHECK_EQ(unlink(PATH), 0);
    CHECK_EQ(unlink(PATH "-lock"), 0);
#ifdef __APPLE__
    CHECK_EQ(system("rm -r " PATH "-locks"), 0);
#endif
}

/* Deletes the current folder, which must be empty. */
static inline void delete_folder(const char *folder) {
    CHECK_EQ(chdir(".."), 0);
    CHECK_EQ(rmdir(folder), 0);
}

#endif
