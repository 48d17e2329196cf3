#include <stdio.h>
#include <string.h>

#include <eventbroker.h>

#define S(text) (text), (int64_t)strlen(text)

int main(void) {
    uint64_t broker;
    int32_t partitions[EB_EVENT_MAX_PARTITIONS];
    if (eb_event_new(1000, NULL, &broker) != EB_OK || eb_event_create(broker, S("orders"), 2) != 1)
        return 1;
    // BLOCK
    return (int)eb_event_close(broker);
}
