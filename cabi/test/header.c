/* The header alone, included twice, as strict C99, which the manual of 0.6.0 allows. */
#include "eventbroker.h"

#include "eventbroker.h"

/* Other languages rely on these sizes. An array with a negative length does not compile. */
#define HAS_SIZE(type, size) typedef char type##_has_size[sizeof(type) == (size) ? 1 : -1]
HAS_SIZE(eb_event_options, 40);
HAS_SIZE(eb_event_record, 16);
HAS_SIZE(eb_event_message, 16);
HAS_SIZE(eb_event_position, 16);
HAS_SIZE(eb_string, 16);
HAS_SIZE(eb_event_header, 32);
HAS_SIZE(eb_event_send_options, 112);
HAS_SIZE(eb_event_producer_record, 24);
HAS_SIZE(eb_event_receipt, 24);
HAS_SIZE(eb_message_options, 32);
HAS_SIZE(eb_message_header, 16);
HAS_SIZE(eb_pubsub_options, 88);
HAS_SIZE(eb_pubsub_subscription, 40);
HAS_SIZE(eb_pubsub_delivery, 56);
HAS_SIZE(eb_pubsub_dead_letter, 24);
HAS_SIZE(eb_pubsub_subscription_status, 32);

int main(void) { return eb_abi_version() / 65536 == EB_ABI_MAJOR ? 0 : 1; }
