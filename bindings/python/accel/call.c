/* call.c - reads exactly right arguments, and calls the Python method for all others. */
#include <string.h>

#include "accel.h"

#define MAX_TIMEOUT 86400 /* seconds */

int has_positional(const Call *call, Py_ssize_t count) { return call->count == count && call->keywords == NULL; }

int get_integer(PyObject *object, int64_t *value) {
    int overflow;
    if (!PyLong_CheckExact(object))
        return 0;
    *value = PyLong_AsLongLongAndOverflow(object, &overflow);
    return overflow == 0;
}

int get_text(PyObject *object, Text *value) {
    if (!PyUnicode_CheckExact(object))
        return 0;
    value->data = PyUnicode_AsUTF8AndSize(object, &value->size);
    if (value->data == NULL) /* a lone surrogate, or out of memory */
        PyErr_Clear();
    return value->data != NULL;
}

int get_bytes(PyObject *object, Text *value) {
    return PyBytes_CheckExact(object) && PyBytes_AsStringAndSize(object, (char **)&value->data, &value->size) == 0;
}

int get_payload(PyObject *self, PyObject *object, Text *value) {
    return ((Owner *)self)->binary ? get_bytes(object, value) : get_text(object, value);
}

/* Returns the number of items, or -1 if the object is neither a list nor a tuple. */
Py_ssize_t get_length(PyObject *object) {
    return PyList_CheckExact(object) ? PyList_Size(object) : PyTuple_CheckExact(object) ? PyTuple_Size(object) : -1;
}

PyObject *get_item(PyObject *sequence, Py_ssize_t i) {
    return PyList_CheckExact(sequence) ? PyList_GetItem(sequence, i) : PyTuple_GetItem(sequence, i);
}

/* Reads an int or a float from 0 through the limit. */
int get_seconds(PyObject *object, double limit, double *value) {
    int64_t whole;
    *value = PyFloat_CheckExact(object) ? PyFloat_AsDouble(object) : get_integer(object, &whole) ? (double)whole : -1;
    return *value >= 0 && *value <= limit;
}

/* Returns whether the object is a time to wait in seconds, or None. */
int is_timeout(PyObject *object) {
    double seconds;
    return object == Py_None || get_seconds(object, MAX_TIMEOUT, &seconds);
}

static int is_name(const Text *text, const char *name) {
    return text->data[0] == name[0] && strcmp(text->data, name) == 0 && strlen(name) == (size_t)text->size;
}

/* Finds arguments that were given by position or by name. The others become NULL. */
int get_arguments(const Call *call, int count, const char *const *names, PyObject **values) {
    if (call->count > count)
        return 0;
    memset(values, 0, (size_t)count * sizeof *values);
    for (int i = 0; i < call->count; i++)
        values[i] = call->args[i];
    Py_ssize_t named = call->keywords == NULL ? 0 : PyTuple_Size(call->keywords);
    for (Py_ssize_t k = 0; k < named; k++) {
        Text keyword;
        if (!get_text(PyTuple_GetItem(call->keywords, k), &keyword))
            return 0;
        int i = (int)call->count;
        while (i < count && !is_name(&keyword, names[i]))
            i++;
        if (i == count)
            return 0;
        values[i] = call->args[call->count + k];
    }
    return 1;
}

static PyObject *make_keywords(const Call *call) {
    PyObject *keywords = PyDict_New();
    Py_ssize_t count = call->keywords == NULL ? 0 : PyTuple_Size(call->keywords);
    for (Py_ssize_t i = 0; keywords != NULL && i < count; i++)
        if (PyDict_SetItem(keywords, PyTuple_GetItem(call->keywords, i), call->args[call->count + i]) < 0)
            Py_CLEAR(keywords);
    return keywords;
}

static PyObject *make_arguments(PyObject *self, const Call *call) {
    PyObject *arguments = PyTuple_New(call->count + 1);
    for (Py_ssize_t i = 0; arguments != NULL && i <= call->count; i++)
        PyTuple_SetItem(arguments, i, Py_NewRef(i == 0 ? self : call->args[i - 1]));
    return arguments;
}

/* Calls the method of the class that is written in Python. */
PyObject *call_python(PyObject *self, const Call *call, const char *method) {
    PyObject *result = NULL;
    PyObject *function = NULL;
    PyObject *arguments = NULL;
    PyObject *keywords = NULL;
    PyObject *python_class = PyObject_GetAttrString(self, "_python_class");
    if (python_class != NULL)
        function = PyObject_GetAttrString(python_class, method);
    if (function != NULL)
        arguments = make_arguments(self, call);
    if (arguments != NULL)
        keywords = make_keywords(call);
    if (keywords != NULL)
        result = PyObject_Call(function, arguments, keywords);
    Py_XDECREF(python_class);
    Py_XDECREF(function);
    Py_XDECREF(arguments);
    Py_XDECREF(keywords);
    return result;
}

/* Returns whether a repetition of the failed call would wait for a file again, or could take effect twice. */
static int is_final(int64_t status) { return status == EB_TIMED_OUT || status == EB_UNKNOWN_OUTCOME; }

/* Returns None, so that Python repeats the failed call, or raises its final error. */
PyObject *give_up(PyObject *self, int64_t status) {
    return is_final(status) ? PyObject_CallMethod(self, "_check", "L", (long long)status) : Py_None;
}

/* Calls the Python method after a refusal, or after a call that was not made. It raises a final error. */
PyObject *fall_back(PyObject *self, const Call *call, const char *method, int64_t status) {
    return is_final(status) ? give_up(self, status) : call_python(self, call, method);
}
