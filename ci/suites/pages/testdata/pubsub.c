#include <stdio.h>
#include <string.h>

#include <eventbroker.h>

#define S(text) (text), (int64_t)strlen(text)

int main(void) {
    uint64_t broker;
    if (eb_pubsub_new(NULL, &broker) != EB_OK || eb_pubsub_create_topic(broker, S("orders"), 0) != 1)
        return 1;
    // BLOCK
    return (int)eb_pubsub_close(broker, 1000);
}
