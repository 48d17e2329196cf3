/* send_many.c - encodes the records of send_many, and sends them if there is room. Python waits for room. */
#include "accel.h"

/* What is needed to read a ProducerRecord. It is looked up once for a batch. */
typedef struct {
    PyTypeObject *type;
    PyObject *name;     /* the str "_options" */
    PyObject *defaults; /* that attribute of the class */
} RecordClass;

/* Puts the fields and the options of a ProducerRecord into given. The record keeps them alive. */
static int get_options(PyObject *item, const RecordClass *kind, PyObject **given) {
    for (int i = KEY; i <= PARTITION; i++)
        given[i] = PyTuple_GetItem(item, 1 + i);
    PyObject *options = PyObject_GetAttr(item, kind->name);
    const int is_default = options == kind->defaults;
    const int found = !is_default && options != NULL && PyTuple_CheckExact(options) && PyTuple_Size(options) == 4;
    if (found) {
        given[ID] = PyTuple_GetItem(options, 0);
        given[DELAY] = PyTuple_GetItem(options, 1);
        given[NOT_BEFORE] = PyTuple_GetItem(options, 2);
        given[LATEST] = PyTuple_GetItem(options, 3);
    } else if (options == NULL) {
        PyErr_Clear();
    }
    Py_XDECREF(options);
    return is_default || found;
}

enum { REFUSED, ADDED, NEEDS_OPTIONS };

/* Adds a payload or a ProducerRecord. */
static int add_item(Records *records, PyObject *self, PyObject *item, const RecordClass *kind) {
    PyObject *given[OPTIONS] = {NULL};
    Record record;
    const int is_record = Py_IS_TYPE(item, kind->type) && Py_SIZE(item) == 5;
    if ((is_record && !get_options(item, kind, given)) ||
        !get_record(self, is_record ? PyTuple_GetItem(item, 0) : item, given, &record))
        return REFUSED;
    if (!records->has_options && (record.id.size || record.delay || record.not_before || record.latest))
        return NEEDS_OPTIONS;
    return add_record(records, self, &record) ? ADDED : REFUSED;
}

/* Adds the items of a list or a tuple. It begins again at the first record that has options. */
static int add_items(Records *records, PyObject *self, PyObject *items, Py_ssize_t count, const RecordClass *kind) {
    int result = ADDED;
    for (Py_ssize_t i = 0; result == ADDED && i < count; i++)
        result = add_item(records, self, get_item(items, i), kind);
    if (result != NEEDS_OPTIONS)
        return result == ADDED;
    records->size = 0;
    records->has_options = 1;
    return add_items(records, self, items, count, kind);
}

/* Does the work of _encode_records. No Python code runs while it reads the list, so the list cannot change. */
PyObject *encode_records(PyObject *self, const Call *call) {
    Records records = {0};
    RecordClass kind = {RESULT_TYPE(self, 3), PyUnicode_InternFromString("_options"), NULL};
    if (kind.name == NULL || (kind.defaults = PyObject_GetAttr((PyObject *)kind.type, kind.name)) == NULL) {
        Py_XDECREF(kind.name);
        return NULL;
    }
    const Py_ssize_t count = has_positional(call, 1) ? get_length(call->args[0]) : -1;
    const int added =
        count > 0 && count <= EB_EVENT_MAX_BATCH && add_items(&records, self, call->args[0], count, &kind);
    Py_DECREF(kind.name);
    Py_DECREF(kind.defaults);
    PyObject *frame = added ? PyBytes_FromStringAndSize(records.data, (Py_ssize_t)records.size) : NULL;
    PyMem_Free(records.data);
    if (!added)
        return call_python(self, call, "_encode_records");
    return frame ? Py_BuildValue("NnO", frame, count, records.has_options ? Py_True : Py_False) : NULL;
}

/* Returns the receipt of a record, from an array of receipts or of positions. */
static eb_event_receipt read_receipt(const void *results, int has_options, Py_ssize_t i) {
    if (has_options)
        return ((const eb_event_receipt *)results)[i];
    const eb_event_position *position = (const eb_event_position *)results + i;
    return (eb_event_receipt){position->partition, position->offset, 0};
}

/* Takes the topic, the results of _encode_records, the timeout and the handle's bits. Returns None if it has sent
 * nothing. */
PyObject *try_send_records(PyObject *self, const Call *call) {
    Text topic, frame;
    int64_t count, bits, status;
    if (!has_positional(call, 6) || !get_integer(call->args[5], &bits) || !get_text(call->args[0], &topic) ||
        !PyBytes_CheckExact(call->args[1]) || !get_integer(call->args[2], &count) || count < 0 ||
        count > EB_EVENT_MAX_BATCH || !is_timeout(call->args[4]))
        return Py_NewRef(Py_None);
    PyBytes_AsStringAndSize(call->args[1], (char **)&frame.data, &frame.size);
    const int has_options = call->args[3] == Py_True;
    const uint64_t handle = NO_WAIT(self) | (uint64_t)bits;
    void *results = PyMem_Malloc((size_t)count * sizeof(eb_event_receipt));
    if (results == NULL)
        return PyErr_NoMemory();
    UNLOCKED_IF(frame.size > LARGE_COPY,
                status = has_options
                             ? library.eb_event_send_records(handle, STRING(topic), STRING(frame), count, 0, results)
                             : library.eb_event_send_many(handle, STRING(topic), STRING(frame), count, 0, results));
    PyObject *list = status == EB_OK ? PyList_New((Py_ssize_t)count) : give_up(self, status);
    for (Py_ssize_t i = 0; status == EB_OK && list != NULL && i < count; i++) {
        const eb_event_receipt receipt = read_receipt(results, has_options, i);
        PyObject *position = make_position(self, &receipt);
        if (position == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, i, position);
    }
    PyMem_Free(results);
    return list;
}
