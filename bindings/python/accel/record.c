/* record.c - reads the arguments of send, and writes them into frames. */
#include <string.h>

#include "accel.h"

#define MAX_TIME 253402300799.999 /* seconds, as in _values/argument.py */
#define MAX_DELAY 315360000       /* seconds, as in _values/argument.py */

static int is_absent(PyObject *argument) { return argument == NULL || argument == Py_None; }

static size_t pad(Py_ssize_t size) { return ((size_t)size + 7) / 8 * 8; }

static int add_number(Frame *frame, int64_t number) {
    if (frame->size + sizeof number > sizeof frame->data)
        return 0;
    memcpy(frame->data + frame->size, &number, sizeof number);
    frame->size += sizeof number;
    return 1;
}

static int add_text(Frame *frame, const Text *text) {
    size_t padded = pad(text->size);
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

/* Reads delay or not_before like round_up in _values/argument.py. */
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

/* Reads the key, the headers and the time. */
static int get_attributes(PyObject *self, PyObject *const *given, Frame *frame) {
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

static int get_partition(PyObject *object, int64_t *partition) {
    *partition = -1;
    return is_absent(object) || (get_integer(object, partition) && *partition >= 0);
}

/* Reads the payload, and the options except the timeout, each of which may be NULL. */
int get_record(PyObject *self, PyObject *payload, PyObject *const *given, Record *record) {
    record->id = (Text){"", 0};
    record->latest = given[LATEST] == Py_True ? EB_EVENT_LATEST : 0;
    return get_payload(self, payload, &record->payload) && get_attributes(self, given, &record->attributes) &&
           get_partition(given[PARTITION], &record->partition) && get_due(given[DELAY], MAX_DELAY, &record->delay) &&
           get_due(given[NOT_BEFORE], MAX_TIME, &record->not_before) &&
           (is_absent(given[ID]) || get_text(given[ID], &record->id)) &&
           (given[LATEST] == NULL || PyBool_Check(given[LATEST]));
}

/* Returns the address of size more bytes, or NULL without memory. */
static char *extend(Records *records, size_t size) {
    if (size > records->capacity - records->size) {
        const size_t capacity = 2 * records->size + size + (records->size ? BUFFER : 0); /* one record needs little */
        char *data = PyMem_Realloc(records->data, capacity);
        if (data == NULL)
            return NULL;
        records->data = data;
        records->capacity = capacity;
    }
    records->size += size;
    return records->data + records->size - size;
}

/* Writes the bytes, and returns their end. */
static char *put(char *at, const void *data, size_t size) { return (char *)memcpy(at, data, size) + size; }

/* Writes the length, the text and its padding, and returns their end. */
static char *put_text(char *at, const Text *text) {
    const int64_t length = text->size;
    char *end = at + sizeof length + pad(text->size);
    memset(end - sizeof length, 0, sizeof length);
    put(put(at, &length, sizeof length), text->data, (size_t)length);
    return end;
}

/* Adds a record to the frame. Refuses a payload or an id above its limit, so that it is not copied. */
int add_record(Records *records, PyObject *self, const Record *record) {
    static const int64_t no_attributes[] = {EB_EVENT_NOW, 0, 0};
    const int64_t limit = ((Owner *)self)->max_payload;
    if (record->payload.size > (limit ? limit : EB_EVENT_MAX_PAYLOAD) || record->id.size > EB_EVENT_MAX_ID)
        return 0;
    const Frame *frame = &record->attributes;
    const int64_t end[] = {record->delay, record->not_before, record->latest};
    const size_t options = records->has_options ? sizeof(int64_t) + pad(record->id.size) + sizeof end : 0;
    const size_t attributes = frame->size ? frame->size : sizeof no_attributes;
    char *at = extend(records, 2 * sizeof(int64_t) + pad(record->payload.size) + attributes + options);
    if (at == NULL)
        return 0;
    at = put(at, &record->partition, sizeof record->partition);
    at = put_text(at, &record->payload);
    at = frame->size ? put(at, frame->data, frame->size) : put(at, no_attributes, sizeof no_attributes);
    if (records->has_options)
        put(put_text(at, &record->id), end, sizeof end);
    return 1;
}
