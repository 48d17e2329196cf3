/* send_many.c - encodes the records of send_many, and sends them if there is room. Python waits for room. */
#include <string.h>

#include "accel.h"

/* The parts of an EncodedBatch; see _event/send_many.py. The structs point into the objects in kept. */
typedef struct {
    PyObject *array; /* bytes with an eb_event_producer_record for each record */
    Py_ssize_t count;
    int64_t size;
    PyObject *ids;
    PyObject *kept;                 /* a list that begins with the items */
    eb_event_send_options *options; /* one for each record, in kept; NULL until a record has options */
    PyTypeObject *type;             /* ProducerRecord */
    PyObject *name;                 /* the str "_options", borrowed */
    PyObject *defaults;             /* that attribute of the class; NULL until an item is a ProducerRecord */
} Encoder;

enum { ARRAY, COUNT, SIZE, IDS, KEPT, PARTS }; /* of an EncodedBatch */

/* Appends a new reference to the list, and gives it up. The object may be NULL after an error. */
static int append_new(PyObject *list, PyObject *object) {
    const int appended = object != NULL && PyList_Append(list, object) == 0;
    Py_XDECREF(object);
    return appended;
}

/* Returns memory that lasts as long as the batch, or NULL after an error. */
static void *allocate(Encoder *encoder, size_t size) {
    PyObject *bytes = PyBytes_FromStringAndSize(NULL, (Py_ssize_t)size);
    return append_new(encoder->kept, bytes) ? PyBytes_AsString(bytes) : NULL;
}

/* Puts the fields and the options of a ProducerRecord into given. */
static int get_fields(Encoder *encoder, PyObject *item, PyObject **given) {
    for (int i = KEY; i <= PARTITION; i++)
        given[i] = PyTuple_GetItem(item, 1 + i);
    if (encoder->defaults == NULL)
        encoder->defaults = PyObject_GetAttr((PyObject *)encoder->type, encoder->name);
    if (encoder->defaults == NULL)
        return 0;
    PyObject *options = PyObject_GetAttr(item, encoder->name);
    if (options != NULL && options == encoder->defaults) {
        Py_DECREF(options);
        return 1;
    }
    if (!append_new(encoder->kept, options) || !PyTuple_CheckExact(options) || PyTuple_Size(options) != 4)
        return 0;
    given[ID] = PyTuple_GetItem(options, 0);
    given[DELAY] = PyTuple_GetItem(options, 1);
    given[NOT_BEFORE] = PyTuple_GetItem(options, 2);
    given[LATEST] = PyTuple_GetItem(options, 3);
    return 1;
}

/* Returns a copy of the options of record i that lasts as long as the batch, or NULL after an error. */
static const eb_event_send_options *keep_options(Encoder *encoder, Py_ssize_t i, const Record *record) {
    if (encoder->options == NULL)
        encoder->options = allocate(encoder, (size_t)encoder->count * sizeof *encoder->options);
    if (encoder->options == NULL)
        return NULL;
    eb_event_send_options *options = &encoder->options[i];
    *options = record->options;
    options->headers = NULL;
    if (options->id_len > 0 && !append_new(encoder->ids, PyBytes_FromStringAndSize(options->id, options->id_len)))
        return NULL;
    if (options->header_count == 0)
        return options;
    const size_t size = (size_t)options->header_count * sizeof *options->headers;
    void *headers = allocate(encoder, size);
    if (headers == NULL)
        return NULL;
    options->headers = memcpy(headers, record->headers, size);
    for (int64_t t = count_texts(record); t > 0; t--)
        if (PyList_Append(encoder->kept, record->texts[t - 1]) < 0)
            return NULL;
    return options;
}

/* Encodes item i, which is a payload or a ProducerRecord. It refuses a long id, so that it is not copied. */
static int encode_item(Encoder *encoder, PyObject *self, Py_ssize_t i, eb_event_producer_record *out) {
    PyObject *item = PyList_GetItem(encoder->kept, i);
    Record record;
    if (Py_IS_TYPE(item, encoder->type) && Py_SIZE(item) == 5) {
        PyObject *given[OPTIONS] = {NULL};
        if (!get_fields(encoder, item, given) || !get_record(self, PyTuple_GetItem(item, 0), given, &record))
            return 0;
    } else if (!get_record(self, item, NULL, &record)) {
        return 0;
    }
    encoder->size += get_size(&record);
    *out = (eb_event_producer_record){STRING(record.payload), NULL};
    return !record.has_options ||
           (record.options.id_len <= EB_EVENT_MAX_ID && (out->options = keep_options(encoder, i, &record)) != NULL);
}

static int encode_items(Encoder *encoder, PyObject *self, PyObject *items) {
    if ((encoder->ids = PyList_New(0)) == NULL || (encoder->kept = PySequence_List(items)) == NULL)
        return 0;
    encoder->count = PyList_Size(encoder->kept); /* a finalizer may have changed the caller's list */
    encoder->array = PyBytes_FromStringAndSize(NULL, encoder->count * (Py_ssize_t)sizeof(eb_event_producer_record));
    if (encoder->array == NULL)
        return 0;
    eb_event_producer_record *records = (eb_event_producer_record *)PyBytes_AsString(encoder->array);
    Py_ssize_t done = 0;
    for (; done < encoder->count && encoder->size <= EB_EVENT_MAX_BATCH_BYTES; done++)
        if (!encode_item(encoder, self, done, &records[done]))
            return 0;
    if (done < encoder->count) { /* the library will refuse these records; do not encode the rest */
        PyObject *whole = encoder->array;
        encoder->array = PyBytes_FromStringAndSize((const char *)records, done * (Py_ssize_t)sizeof *records);
        encoder->count = done;
        Py_DECREF(whole);
    }
    return encoder->array != NULL;
}

/* Does the work of _encode_records, without copying a text. */
PyObject *encode_records(PyObject *self, const Call *call) {
    Owner *owner = (Owner *)self;
    if (owner->options_name == NULL && (owner->options_name = PyUnicode_InternFromString("_options")) == NULL)
        return NULL;
    Encoder encoder = {.type = RESULT_TYPE(self, 3), .name = owner->options_name};
    const Py_ssize_t count = has_positional(call, 1) ? get_length(call->args[0]) : -1;
    PyObject *batch = NULL;
    if (count > 0 && count <= EB_EVENT_MAX_BATCH && encode_items(&encoder, self, call->args[0]))
        batch = make_tuple(&PyTuple_Type, PARTS,
                           (PyObject *[]){Py_NewRef(encoder.array), PyLong_FromSsize_t(encoder.count),
                                          PyLong_FromLongLong(encoder.size), Py_NewRef(encoder.ids),
                                          Py_NewRef(encoder.kept)});
    Py_XDECREF(encoder.array);
    Py_XDECREF(encoder.ids);
    Py_XDECREF(encoder.kept);
    Py_XDECREF(encoder.defaults);
    return batch != NULL || PyErr_Occurred() ? batch : call_python(self, call, "_encode_records");
}

/* Reads the array of an EncodedBatch, and the length of its texts. */
static int get_batch(PyObject *batch, Text *array, int64_t *size) {
    return PyTuple_CheckExact(batch) && PyTuple_Size(batch) == PARTS &&
           get_bytes(PyTuple_GetItem(batch, ARRAY), array) && get_integer(PyTuple_GetItem(batch, SIZE), size);
}

/* Takes the topic, the result of _encode_records, the timeout and the handle's bits. Returns None if it has sent
 * nothing. */
PyObject *try_send_records(PyObject *self, const Call *call) {
    Text topic, array;
    int64_t size, bits, status;
    if (!has_positional(call, 4) || !get_text(call->args[0], &topic) || !get_batch(call->args[1], &array, &size) ||
        !is_timeout(call->args[2]) || !get_integer(call->args[3], &bits))
        Py_RETURN_NONE;
    const eb_event_producer_record *records = (const eb_event_producer_record *)array.data;
    const Py_ssize_t count = array.size / (Py_ssize_t)sizeof *records;
    const uint64_t handle = NO_WAIT(self) | (uint64_t)bits;
    eb_event_receipt *receipts = PyMem_Malloc((size_t)count * sizeof *receipts);
    if (receipts == NULL)
        return PyErr_NoMemory();
    UNLOCKED_IF(size + array.size > LARGE_COPY,
                status = library.eb_event_send_many(handle, STRING(topic), records, count, 0, receipts));
    PyObject *list = status == EB_OK ? PyList_New(count) : give_up(self, status);
    for (Py_ssize_t i = 0; status == EB_OK && list != NULL && i < count; i++) {
        PyObject *position = make_position(self, &receipts[i]);
        if (position == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, i, position);
    }
    PyMem_Free(receipts);
    return list;
}
