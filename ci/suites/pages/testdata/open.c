#include <stddef.h>

#include <eventbroker.h>

int main(void) {
    uint64_t b;
    // BLOCK
    return status != EB_OK || eb_event_create(b, "orders", 6, 1) != 1 || eb_event_close(b) != EB_OK;
}
