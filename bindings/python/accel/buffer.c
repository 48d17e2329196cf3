/* buffer.c - buffers for the library, and the named tuples made from their content. */
#include "accel.h"

void buffer_init(Buffer *buffer, PyObject *self) {
    buffer->binary = ((Owner *)self)->binary;
    buffer->data = buffer->stack;
    buffer->size = sizeof buffer->stack;
    buffer->heap = NULL;
}

/* Returns 1 if the buffer now has at least this size. */
int buffer_reserve(Buffer *buffer, int64_t size) {
    if (size <= buffer->size)
        return 1;
    buffer_free(buffer);
    buffer->size = size;
    buffer->heap = PyMem_Malloc((size_t)size);
    buffer->data = buffer->heap;
    return buffer->heap != NULL;
}

/* Returns 1 if the status says that the buffer is too small and it is now large enough. */
int buffer_grow(Buffer *buffer, int64_t status) {
    return status == EB_BUFFER_TOO_SMALL && buffer_reserve(buffer, library.eb_needed());
}

void buffer_free(Buffer *buffer) {
    PyMem_Free(buffer->heap);
    buffer->heap = NULL;
}

/* Returns tuple.__new__(type, items), and takes over the reference to items. PyType_GenericAlloc would be
 * quicker, but it sets the cached hash of a tuple to 0. */
static PyObject *convert_tuple(PyTypeObject *type, PyObject *items) {
    const newfunc create = (newfunc)PyType_GetSlot(&PyTuple_Type, Py_tp_new);
    PyObject *args = PyTuple_Pack(1, items);
    PyObject *tuple = args == NULL ? NULL : create(type, args, NULL);
    Py_XDECREF(args);
    Py_DECREF(items);
    return tuple;
}

/* Takes over the references to the fields, of which one may be NULL after an error. */
PyObject *make_tuple(PyTypeObject *type, int count, PyObject **fields) {
    PyObject *tuple = PyTuple_New(count);
    for (int i = 0; i < count; i++) {
        if (fields[i] == NULL)
            Py_CLEAR(tuple);
        if (tuple == NULL)
            Py_CLEAR(fields[i]);
        else
            PyTuple_SetItem(tuple, i, fields[i]);
    }
    return tuple == NULL ? NULL : convert_tuple(type, tuple);
}

PyObject *make_payload(const Buffer *buffer, const char *data, Py_ssize_t size) {
    return buffer->binary ? PyBytes_FromStringAndSize(data, size) : PyUnicode_FromStringAndSize(data, size);
}

/* Makes a record from its header and its payload, and returns the length of what follows the header. */
typedef int32_t MakeRecord(const Buffer *buffer, PyTypeObject *type, PyObject *topic, const void *header,
                           const char *payload, PyObject **record);

static int32_t make_record(const Buffer *buffer, PyTypeObject *type, PyObject *topic, const void *header,
                           const char *payload, PyObject **record) {
    const eb_event_record *head = header;
    *record = make_tuple(type, 4,
                         (PyObject *[]){
                             Py_NewRef(topic),
                             PyLong_FromLong(head->partition),
                             PyLong_FromLongLong(head->offset),
                             make_payload(buffer, payload, head->payload_len),
                         });
    return head->payload_len;
}

/* Sets an attribute although records refuse that. */
static int set_attributes(PyObject *record, const char *data, Py_ssize_t size) {
    PyObject *name = PyUnicode_InternFromString("_attributes");
    PyObject *value = PyBytes_FromStringAndSize(data, size);
    int status = name == NULL || value == NULL ? -1 : PyObject_GenericSetAttr(record, name, value);
    Py_XDECREF(name);
    Py_XDECREF(value);
    return status;
}

static int32_t make_consumer_record(const Buffer *buffer, PyTypeObject *type, PyObject *topic, const void *header,
                                    const char *payload, PyObject **record) {
    const eb_event_consumer_record *head = header;
    *record = make_tuple(type, 6,
                         (PyObject *[]){
                             Py_NewRef(topic),
                             PyLong_FromLong(head->partition),
                             PyLong_FromLongLong(head->offset),
                             make_payload(buffer, payload, head->payload_len),
                             PyLong_FromLong(head->attempt),
                             PyLong_FromLongLong(head->delivery),
                         });
    if (*record != NULL && head->attributes_len > 0 &&
        set_attributes(*record, payload + head->payload_len, head->attributes_len) < 0)
        Py_CLEAR(*record);
    return head->payload_len + head->attributes_len;
}

/* Creating a record may start the garbage collector, and a finalizer may call
 * gc.get_objects(). So the list is untracked until it is complete. */
static PyObject *make_list(const Buffer *buffer, int64_t count, size_t header_size, MakeRecord *make,
                           PyTypeObject *type, PyObject *topic) {
    const char *header = (const char *)buffer->data;
    const char *payload = header + (size_t)count * header_size;
    PyObject *record;
    PyObject *list = PyList_New((Py_ssize_t)count);
    if (list != NULL)
        PyObject_GC_UnTrack(list);
    for (int64_t i = 0; list != NULL && i < count; i++, header += header_size) {
        payload += make(buffer, type, topic, header, payload, &record);
        if (record == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, (Py_ssize_t)i, record);
    }
    if (list != NULL)
        PyObject_GC_Track(list);
    return list;
}

PyObject *make_records(const Buffer *buffer, int64_t count, PyTypeObject *type, PyObject *topic) {
    return make_list(buffer, count, sizeof(eb_event_record), make_record, type, topic);
}

PyObject *make_consumer_records(const Buffer *buffer, int64_t count, PyTypeObject *type, PyObject *topic) {
    return make_list(buffer, count, sizeof(eb_event_consumer_record), make_consumer_record, type, topic);
}

PyObject *make_delivery(const Buffer *buffer, PyTypeObject *type, PyObject *topic) {
    const eb_message_header *head = (const eb_message_header *)buffer->data;
    return make_tuple(type, 4,
                      (PyObject *[]){
                          Py_NewRef(topic),
                          PyLong_FromLongLong(head->offset),
                          make_payload(buffer, (const char *)(head + 1), head->payload_len),
                          PyLong_FromLong(head->attempts),
                      });
}
