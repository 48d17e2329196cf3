/* send.c - EventBroker.send and Topic.send, if there is room. Python waits for room, and reads unusual arguments. */
#include <string.h>

#include "accel.h"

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
    Py_ssize_t at = 0, count = PyDict_CheckExact(headers) ? PyDict_Size(headers) : get_length(headers);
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

int get_record(PyObject *self, const Call *call, PyObject *payload, Record *record) {
    const char *const names[] = {"key", "headers", "partition", "timeout"};
    const Call options = {call->args + call->count, 0, call->keywords};
    PyObject *given[4];
    return get_arguments(&options, 4, names, given) && get_record_from(self, payload, given, record);
}

/* given has key, headers, partition and timeout, each of which may be NULL. */
int get_record_from(PyObject *self, PyObject *payload, PyObject *const *given, Record *record) {
    Text key = {"", 0};
    record->partition = -1;
    record->attributes.size = 0;
    const int is_plain = is_absent(given[0]) && is_absent(given[1]); /* an empty frame is read faster */
    return get_payload(self, payload, &record->payload) && (is_absent(given[0]) || get_payload(self, given[0], &key)) &&
           (is_plain || (add_number(&record->attributes, EB_EVENT_NOW) && add_text(&record->attributes, &key) &&
                         add_headers(&record->attributes, self, given[1]))) &&
           (is_absent(given[2]) || (get_integer(given[2], &record->partition) && record->partition >= 0)) &&
           (given[3] == NULL || is_timeout(given[3]));
}

PyObject *make_position(PyObject *self, int64_t partition, int64_t offset) {
    return make_tuple(MADE(self, 1), 2, (PyObject *[]){PyLong_FromLongLong(partition), PyLong_FromLongLong(offset)});
}
