/* send_many.c - encodes the records of send_many, and sends them if there is room. Python waits for room. */
#include <string.h>

#include "accel.h"

#define RECORD_TYPE(self) RESULT_TYPE(self, 2)

/* The frame "records" of eventbroker.h. */
typedef struct {
    char *data;
    size_t size, capacity;
} Records;

/* Returns the address of size more bytes, or NULL without memory. */
static char *extend(Records *records, size_t size) {
    if (size > records->capacity - records->size) {
        const size_t capacity = 2 * records->size + size + BUFFER;
        char *data = PyMem_Realloc(records->data, capacity);
        if (data == NULL)
            return NULL;
        records->data = data;
        records->capacity = capacity;
    }
    records->size += size;
    return records->data + records->size - size;
}

/* Adds a payload or a ProducerRecord. Refuses a payload above max_payload, so that it is not copied. */
static int add_record(Records *records, PyObject *self, PyObject *item) {
    static const int64_t no_attributes[] = {EB_EVENT_NOW, 0, 0};
    const int64_t limit = ((Owner *)self)->max_payload;
    PyObject *fields[5] = {item}; /* payload, key, headers, time and partition */
    if (Py_IS_TYPE(item, RECORD_TYPE(self)) && PyTuple_Size(item) == 5)
        for (int i = 0; i < 5; i++)
            fields[i] = PyTuple_GetItem(item, i);
    Text payload;
    Frame frame;
    int64_t partition;
    if (!get_payload(self, fields[0], &payload) || payload.size > (limit ? limit : EB_EVENT_MAX_PAYLOAD) ||
        !get_attributes(self, fields + 1, &frame) || !get_partition(fields[4], &partition))
        return 0;
    const int64_t head[] = {partition, payload.size};
    const size_t size = (size_t)payload.size;
    const size_t padded = (size + 7) / 8 * 8;
    const size_t attributes = frame.size ? frame.size : sizeof no_attributes;
    char *at = extend(records, sizeof head + padded + attributes);
    if (at == NULL)
        return 0;
    memcpy(at, head, sizeof head);
    at += sizeof head;
    memcpy(at, payload.data, size);
    memset(at + size, 0, padded - size);
    memcpy(at + padded, frame.size ? frame.data : (const char *)no_attributes, attributes);
    return 1;
}

/* Does the work of _encode_records. No Python code runs while it reads the list, so the list cannot change. */
PyObject *encode_records(PyObject *self, const Call *call) {
    Records records = {0};
    const Py_ssize_t count = has_positional(call, 1) ? get_length(call->args[0]) : -1;
    int added = count > 0 && count <= EB_EVENT_MAX_BATCH;
    for (Py_ssize_t i = 0; added && i < count; i++)
        added = add_record(&records, self, get_item(call->args[0], i));
    PyObject *frame = added ? PyBytes_FromStringAndSize(records.data, (Py_ssize_t)records.size) : NULL;
    PyMem_Free(records.data);
    if (!added)
        return call_python(self, call, "_encode_records");
    return frame ? Py_BuildValue("Nn", frame, count) : NULL;
}

/* Takes the topic, the frame, its number of records and the timeout. Returns None if it has not sent the records. */
PyObject *try_send_records(PyObject *self, const Call *call) {
    Text topic, frame;
    int64_t count, status;
    if (!has_positional(call, 4) || !get_text(call->args[0], &topic) || !PyBytes_CheckExact(call->args[1]) ||
        !get_integer(call->args[2], &count) || count < 0 || count > EB_EVENT_MAX_BATCH || !is_timeout(call->args[3]))
        return Py_NewRef(Py_None);
    PyBytes_AsStringAndSize(call->args[1], (char **)&frame.data, &frame.size);
    eb_event_position *positions = PyMem_Malloc((size_t)count * sizeof *positions);
    if (positions == NULL)
        return PyErr_NoMemory();
    UNLOCKED_IF(frame.size > LARGE_COPY,
                status = library.eb_event_send_many(HANDLE(self), STRING(topic), STRING(frame), count, 0, positions));
    PyObject *list = status == EB_OK ? PyList_New((Py_ssize_t)count) : Py_NewRef(Py_None);
    for (Py_ssize_t i = 0; status == EB_OK && list != NULL && i < count; i++) {
        PyObject *position = make_position(self, positions[i].partition, positions[i].offset);
        if (position == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, i, position);
    }
    PyMem_Free(positions);
    return list;
}
