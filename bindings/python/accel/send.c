/* send.c - EventBroker.send and Topic.send. Python waits for room, and reads unusual arguments. */
#include <string.h>

#include "accel.h"

#define MAX_TIME 253402300799.999 /* seconds, as in _values/argument.py */
#define MAX_DELAY 315360000       /* seconds, as in _event/send.py */

enum { KEY, HEADERS, TIME, PARTITION, TIMEOUT, DELAY, NOT_BEFORE, OPTIONS };
static const char *const option_names[] = {"key", "headers", "time", "partition", "timeout", "delay", "not_before"};

typedef struct {
    Text topic;        /* without data if a Topic sends the record */
    int64_t partition; /* or -1 */
    Text payload;
    int64_t delay, not_before; /* milliseconds */
    Frame attributes;
} Record;

#define RECORD(r) (r)->partition, STRING((r)->payload), (r)->attributes.data, (int64_t)(r)->attributes.size

static int is_absent(PyObject *argument) { return argument == NULL || argument == Py_None; }

static int add_number(Frame *frame, int64_t number) {
    if (frame->size + sizeof number > sizeof frame->data)
        return 0;
    memcpy(frame->data + frame->size, &number, sizeof number);
    frame->size += sizeof number;
    return 1;
}

static int add_text(Frame *frame, const Text *text) {
    size_t padded = ((size_t)text->size + 7) / 8 * 8;
    if (!add_number(frame, text->size) || padded > sizeof frame->data - frame->size)
        return 0;
    memset(frame->data + frame->size, 0, padded);
    memcpy(frame->data + frame->size, text->data, (size_t)text->size);
    frame->size += padded;
    return 1;
}

static int add_header(Frame *frame, PyObject *self, PyObject *name, PyObject *value) {
    Text n, v;
    return get_text(name, &n) && get_payload(self, value, &v) && add_text(frame, &n) && add_text(frame, &v);
}

static int add_headers(Frame *frame, PyObject *self, PyObject *headers) {
    if (is_absent(headers))
        return add_number(frame, 0);
    PyObject *name, *value;
    Py_ssize_t at = 0;
    Py_ssize_t count = PyDict_CheckExact(headers) ? PyDict_Size(headers) : get_length(headers);
    int added = count >= 0 && add_number(frame, count);
    if (PyDict_CheckExact(headers))
        while (added && PyDict_Next(headers, &at, &name, &value))
            added = add_header(frame, self, name, value);
    else
        for (; added && at < count; at++) {
            PyObject *pair = get_item(headers, at);
            added = get_length(pair) == 2 && add_header(frame, self, get_item(pair, 0), get_item(pair, 1));
        }
    return added;
}

/* Rounds like Python's round, to the even number. Adding 2^52 leaves no bits for a fraction. */
static int64_t to_milliseconds(double seconds) {
    volatile double exact = seconds * 1000; /* so that the compiler does not fuse the operations */
    return (int64_t)(exact + 0x1p52) - (INT64_C(1) << 52);
}

/* Reads delay or not_before like _round_up in _event/send.py. */
static int get_due(PyObject *object, double limit, int64_t *milliseconds) {
    double seconds;
    *milliseconds = 0;
    if (is_absent(object))
        return 1;
    if (!get_seconds(object, limit, &seconds))
        return 0;
    *milliseconds = to_milliseconds(seconds);
    *milliseconds += (double)*milliseconds / 1000 < seconds;
    return 1;
}

/* given has key, headers and time, each of which may be NULL. */
int get_attributes(PyObject *self, PyObject *const *given, Frame *frame) {
    Text key = {"", 0};
    double time = 0;
    frame->size = 0;
    if (is_absent(given[KEY]) && is_absent(given[HEADERS]) && is_absent(given[TIME]))
        return 1; /* an empty frame is read faster */
    return (is_absent(given[KEY]) || get_payload(self, given[KEY], &key)) &&
           (is_absent(given[TIME]) || get_seconds(given[TIME], MAX_TIME, &time)) &&
           add_number(frame, is_absent(given[TIME]) ? EB_EVENT_NOW : to_milliseconds(time)) && add_text(frame, &key) &&
           add_headers(frame, self, given[HEADERS]);
}

int get_partition(PyObject *object, int64_t *partition) {
    *partition = -1;
    return is_absent(object) || (get_integer(object, partition) && *partition >= 0);
}

/* Reads the topic, unless it is NULL, the payload, and the options, each of which may be NULL. */
static int get_record(PyObject *self, PyObject *topic, PyObject *payload, PyObject *const *given, Record *record) {
    record->topic.data = NULL;
    return (topic == NULL || get_text(topic, &record->topic)) && get_payload(self, payload, &record->payload) &&
           get_attributes(self, given, &record->attributes) && get_partition(given[PARTITION], &record->partition) &&
           (given[TIMEOUT] == NULL || is_timeout(given[TIMEOUT])) && get_due(given[DELAY], MAX_DELAY, &record->delay) &&
           get_due(given[NOT_BEFORE], MAX_TIME, &record->not_before);
}

/* Sends the record if there is room, and returns its partition or a status. */
static int64_t send_now(PyObject *self, const Record *record, int64_t *offset) {
    int64_t partition;
    UNLOCKED_IF(record->payload.size > LARGE_COPY,
                partition = record->topic.data == NULL
                                ? library.eb_event_topic_send_later(HANDLE(self), RECORD(record), record->delay,
                                                                    record->not_before, 0, offset)
                                : library.eb_event_send_later(HANDLE(self), STRING(record->topic), RECORD(record),
                                                              record->delay, record->not_before, 0, offset));
    return partition;
}

PyObject *make_position(PyObject *self, int64_t partition, int64_t offset) {
    return make_tuple(RESULT_TYPE(self, 1), 2,
                      (PyObject *[]){PyLong_FromLongLong(partition), PyLong_FromLongLong(offset)});
}

/* Returns whether a record that has found no room waits for it here. Python sends the others again. */
static int waits_here(PyObject *self, const Record *record, PyObject *timeout) {
    return record->topic.data != NULL && !(HANDLE(self) & EB_CONNECTED) && record->delay == 0 &&
           record->not_before == 0 && timeout != NULL && (timeout == Py_None || PyObject_IsTrue(timeout));
}

/* Puts the record into the queue, lets Python wait, and takes it out again however the wait ends. */
static PyObject *wait_for_room(PyObject *self, const Record *record, PyObject *timeout) {
    uint64_t sender;
    int64_t offset = 0;
    int64_t status;
    UNLOCKED_IF(record->payload.size > LARGE_COPY,
                status = library.eb_event_sender(HANDLE(self), STRING(record->topic), RECORD(record), &sender));
    if (status == EB_OK) {
        PyObject *waited = PyObject_CallMethod(self, "_wait_for_room", "KO", (unsigned long long)sender, timeout);
        status = library.eb_event_sender_stop(sender, &offset);
        if (waited == NULL)
            return NULL;
        Py_DECREF(waited);
    }
    if (status < 0)
        return PyObject_CallMethod(self, "_check", "L", (long long)status);
    return make_position(self, status, offset);
}

/* Does the work of send. names is the number of arguments before the payload: 1 for the topic, or 0. */
PyObject *send_record(PyObject *self, const Call *call, Py_ssize_t names) {
    const Call options = {call->args + call->count, 0, call->keywords};
    PyObject *given[OPTIONS];
    Record record;
    int64_t offset;
    if (call->count != names + 1 || !get_arguments(&options, OPTIONS, option_names, given) ||
        !get_record(self, names ? call->args[0] : NULL, call->args[names], given, &record))
        return call_python(self, call, "send");
    const int64_t partition = send_now(self, &record, &offset);
    if (partition >= 0)
        return make_position(self, partition, offset);
    if (partition == EB_FULL && waits_here(self, &record, given[TIMEOUT]))
        return wait_for_room(self, &record, given[TIMEOUT]);
    return fall_back(self, call, "send", partition);
}

/* Takes the topic, the payload and all options by position. Returns None if it has not sent the record. */
PyObject *try_send_record(PyObject *self, const Call *call) {
    Record record;
    int64_t offset;
    int64_t partition = EB_INVALID_ARGUMENT;
    if (has_positional(call, 2 + OPTIONS) && get_record(self, call->args[0], call->args[1], call->args + 2, &record))
        partition = send_now(self, &record, &offset);
    return partition >= 0 ? make_position(self, partition, offset) : Py_NewRef(Py_None);
}
