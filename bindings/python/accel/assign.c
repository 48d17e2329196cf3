/* assign.c - reads the result of range_assign. */
#include <string.h>

#include "accel.h"

#define WORD 8

/* The functions read a frame that the library has written, so they check no lengths. Each moves *at past its value. */

static Py_ssize_t read_count(const char **at) {
    int64_t count;
    memcpy(&count, *at, WORD);
    *at += WORD;
    return (Py_ssize_t)count;
}

static const char *read_padded(const char **at, Py_ssize_t size) {
    const char *data = *at;
    *at += (size + WORD - 1) / WORD * WORD;
    return data;
}

/* Returns likely, which may be NULL, if that str is equal. It saves a copy and its hash. */
static PyObject *read_text(const char **at, PyObject *likely) {
    const Py_ssize_t size = read_count(at);
    const char *data = read_padded(at, size);
    Text text;
    if (likely != NULL && get_text(likely, &text) && text.size == size && memcmp(text.data, data, (size_t)size) == 0)
        return Py_NewRef(likely);
    return PyUnicode_FromStringAndSize(data, size);
}

static PyObject *read_int32s(const char **at) {
    const Py_ssize_t count = read_count(at);
    const char *data = read_padded(at, count * (Py_ssize_t)sizeof(int32_t));
    PyObject *list = PyList_New(count);
    for (Py_ssize_t i = 0; list != NULL && i < count; i++) {
        int32_t value;
        memcpy(&value, data + (size_t)i * sizeof value, sizeof value);
        PyObject *number = PyLong_FromLong(value);
        if (number == NULL)
            Py_CLEAR(list);
        else
            PyList_SetItem(list, i, number);
    }
    return list;
}

/* Takes over the references to key and value, which may be NULL after an error. After an error it clears *dict. */
static void put(PyObject **dict, PyObject *key, PyObject *value) {
    if (key == NULL || value == NULL || PyDict_SetItem(*dict, key, value) < 0)
        Py_CLEAR(*dict);
    Py_XDECREF(key);
    Py_XDECREF(value);
}

/* Reads the partitions of a member. previous has those of the member before it, who mostly has the same topics. */
static PyObject *read_owned(const char **at, PyObject *previous) {
    PyObject *owned = PyDict_New();
    Py_ssize_t place = 0;
    for (Py_ssize_t left = read_count(at); owned != NULL && left > 0; left--) {
        PyObject *likely;
        const int has_likely = previous != NULL && PyDict_Next(previous, &place, &likely, NULL);
        PyObject *topic = read_text(at, has_likely ? likely : NULL);
        put(&owned, topic, topic == NULL ? NULL : read_int32s(at));
    }
    return owned;
}

/* read_assigned(frame) does the same as _read_assigned in assign.py; change both together. */
PyObject *read_assigned(PyObject *module, PyObject *frame) {
    (void)module;
    const char *at = PyBytes_AsString(frame);
    if (at == NULL)
        return NULL;
    PyObject *assigned = PyDict_New();
    PyObject *owned = NULL; /* borrowed from assigned */
    for (Py_ssize_t left = read_count(&at); assigned != NULL && left > 0; left--) {
        PyObject *id = read_text(&at, NULL);
        owned = id == NULL ? NULL : read_owned(&at, owned);
        put(&assigned, id, owned);
    }
    return assigned;
}
