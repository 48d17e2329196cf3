/* record.c - reads the arguments of send. */
#include "accel.h"

#define MAX_TIME 253402300799.999 /* seconds, as in _values/argument.py */
#define MAX_DELAY 315360000       /* seconds, as in _values/argument.py */

static int is_absent(PyObject *argument) { return argument == NULL || argument == Py_None; }

static int add_header(Record *record, PyObject *self, PyObject *name, PyObject *value) {
    Text n, v;
    if (!get_text(name, &n) || !get_payload(self, value, &v))
        return 0;
    const int64_t i = record->options.header_count++;
    record->headers[i] = (eb_event_header){STRING(n), STRING(v)};
    record->texts[2 * i] = name;
    record->texts[2 * i + 1] = value;
    return 1;
}

static int get_headers(PyObject *self, PyObject *headers, Record *record) {
    PyObject *name, *value;
    Py_ssize_t at = 0;
    Py_ssize_t count = PyDict_CheckExact(headers) ? PyDict_Size(headers) : get_length(headers);
    int added = count >= 0 && count <= MAX_HEADERS;
    record->options.headers = record->headers;
    if (PyDict_CheckExact(headers))
        while (added && PyDict_Next(headers, &at, &name, &value))
            added = add_header(record, self, name, value);
    else
        for (; added && at < count; at++) {
            PyObject *pair = get_item(headers, at);
            added = get_length(pair) == 2 && add_header(record, self, get_item(pair, 0), get_item(pair, 1));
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
    if (!get_seconds(object, limit, &seconds))
        return 0;
    *milliseconds = to_milliseconds(seconds);
    *milliseconds += (double)*milliseconds / 1000 < seconds;
    return 1;
}

static int get_time(PyObject *object, eb_event_send_options *options) {
    double seconds;
    if (!get_seconds(object, MAX_TIME, &seconds))
        return 0;
    options->has_time = 1;
    options->time_ms = to_milliseconds(seconds);
    return 1;
}

static int get_partition(PyObject *object, eb_event_send_options *options) {
    options->has_partition = 1;
    return get_integer(object, &options->partition) && options->partition >= 0;
}

static int get_options(PyObject *self, PyObject *const *given, Record *record) {
    eb_event_send_options *options = &record->options;
    Text key = {NULL, 0}, id = {NULL, 0};
    if ((!is_absent(given[KEY]) && !get_payload(self, given[KEY], &key)) ||
        (!is_absent(given[ID]) && !get_text(given[ID], &id)))
        return 0;
    *options = (eb_event_send_options){
        .size = sizeof *options,
        .key = key.data,
        .key_len = key.size,
        .id = id.data,
        .id_len = id.size,
        .latest = given[LATEST] == Py_True,
    };
    return (is_absent(given[HEADERS]) || get_headers(self, given[HEADERS], record)) &&
           (is_absent(given[TIME]) || get_time(given[TIME], options)) &&
           (is_absent(given[PARTITION]) || get_partition(given[PARTITION], options)) &&
           (is_absent(given[DELAY]) || get_due(given[DELAY], MAX_DELAY, &options->delay_ms)) &&
           (is_absent(given[NOT_BEFORE]) || get_due(given[NOT_BEFORE], MAX_TIME, &options->not_before_ms)) &&
           (given[LATEST] == NULL || PyBool_Check(given[LATEST]));
}

static int has_options(PyObject *const *given) {
    return !is_absent(given[KEY]) || !is_absent(given[ID]) || !is_absent(given[PARTITION]) ||
           !is_absent(given[DELAY]) || !is_absent(given[NOT_BEFORE]) || !is_absent(given[HEADERS]) ||
           !is_absent(given[TIME]) || (given[LATEST] != NULL && given[LATEST] != Py_False);
}

/* Reads the payload, and the options except the timeout. Each option may be NULL, and so may given. */
int get_record(PyObject *self, PyObject *payload, PyObject *const *given, Record *record) {
    record->has_options = given != NULL && has_options(given);
    return get_payload(self, payload, &record->payload) && (!record->has_options || get_options(self, given, record));
}
