/* batch.c - reads lists or tuples of pairs, and makes the lists of results. */
#include <string.h>

#include "accel.h"

static int init(Batch *batch, PyObject *sequence) {
    *batch = (Batch){.count = get_length(sequence)};
    return batch->count >= 0 && batch->count <= EB_EVENT_MAX_BATCH;
}

static int allocate(Batch *batch, int64_t result_size) {
    batch->data = PyMem_Malloc((size_t)batch->size);
    batch->results = PyMem_Malloc((size_t)(batch->count * result_size));
    return batch->data != NULL && batch->results != NULL;
}

/* Refuses payloads above max_payload, so that they are not copied. */
static int get_message(PyObject *self, PyObject *pair, int64_t *partition, Text *payload) {
    int64_t limit = ((Owner *)self)->max_payload;
    return get_length(pair) == 2 && get_integer(get_item(pair, 0), partition) &&
           get_payload(self, get_item(pair, 1), payload) && payload->size <= (limit ? limit : EB_EVENT_MAX_PAYLOAD);
}

int batch_get_messages(Batch *batch, PyObject *self, PyObject *messages) {
    int64_t partition;
    Text payload;
    if (!init(batch, messages))
        return 0;
    for (Py_ssize_t i = 0; i < batch->count; i++) {
        if (!get_message(self, get_item(messages, i), &partition, &payload))
            return 0;
        batch->size += (int64_t)sizeof(eb_event_message) + payload.size;
    }
    if (batch->size > EB_EVENT_MAX_BATCH_BYTES) /* the Python method copies no batch that is too large */
        return 0;
    if (!allocate(batch, sizeof(int64_t)))
        return 0;
    eb_event_message *head = batch->data;
    char *data = (char *)(head + batch->count);
    for (Py_ssize_t i = 0; i < batch->count; i++) { /* the same messages, as no Python code ran meanwhile */
        get_message(self, get_item(messages, i), &head[i].partition, &payload);
        head[i].payload_len = payload.size;
        memcpy(data, payload.data, (size_t)payload.size);
        data += payload.size;
    }
    return 1;
}

int batch_get_positions(Batch *batch, PyObject *positions) {
    if (!init(batch, positions))
        return 0;
    batch->size = batch->count * (int64_t)sizeof(eb_event_position);
    if (!allocate(batch, 1))
        return 0;
    eb_event_position *position = batch->data;
    for (Py_ssize_t i = 0; i < batch->count; i++, position++) {
        PyObject *pair = get_item(positions, i);
        if (get_length(pair) != 2 || !get_integer(get_item(pair, 0), &position->partition) ||
            !get_integer(get_item(pair, 1), &position->offset))
            return 0;
    }
    return 1;
}

static PyObject *make_list(const Batch *batch, PyObject *(*make)(const Batch *, Py_ssize_t)) {
    PyObject *list = PyList_New((Py_ssize_t)batch->count);
    for (Py_ssize_t i = 0; list != NULL && i < batch->count; i++) {
        PyObject *item = make(batch, i);
        if (item == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, i, item);
    }
    return list;
}

static PyObject *make_offset(const Batch *batch, Py_ssize_t i) {
    return PyLong_FromLongLong(((int64_t *)batch->results)[i]);
}
static PyObject *make_bool(const Batch *batch, Py_ssize_t i) {
    return PyBool_FromLong(((uint8_t *)batch->results)[i] == 1);
}

PyObject *batch_make_offsets(const Batch *batch) { return make_list(batch, make_offset); }
PyObject *batch_make_acked(const Batch *batch) { return make_list(batch, make_bool); }

void batch_free(Batch *batch) {
    PyMem_Free(batch->data);
    PyMem_Free(batch->results);
}
