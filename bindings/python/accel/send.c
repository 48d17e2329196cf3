/* send.c - EventBroker.send and Topic.send. Python waits for room, and reads unusual arguments. */
#include "accel.h"

static const char *const option_names[] = {"key",   "headers",    "time", "partition", "timeout",
                                           "delay", "not_before", "id",   "latest",    "json"};

enum { JSON = OPTIONS }; /* stands for the payload, so it is no option of a record */

typedef struct {
    Text topic; /* without data if a Topic sends the record */
    Record record;
} Send;

#define RECORD(send) STRING((send)->record.payload), (send)->record.has_options ? &(send)->record.options : NULL

/* Reads the topic, unless it is NULL, the payload, and the options. After success, call free_send. */
static int get_send(PyObject *self, PyObject *topic, PyObject *payload, PyObject *const *given, Send *send) {
    send->topic.data = NULL;
    if ((topic != NULL && !get_text(topic, &send->topic)) || (given[TIMEOUT] != NULL && !is_timeout(given[TIMEOUT])) ||
        !get_record(self, payload, given, &send->record))
        return 0;
    for (int64_t i = count_texts(&send->record); i > 0; i--)
        Py_INCREF(send->record.texts[i - 1]);
    return 1;
}

static void free_send(Send *send) {
    for (int64_t i = count_texts(&send->record); i > 0; i--)
        Py_DECREF(send->record.texts[i - 1]);
}

/* Sends the record if there is room. */
static int64_t send_now(uint64_t handle, const Send *send, eb_event_receipt *receipt) {
    int64_t status;
    UNLOCKED_IF(!(handle & EB_NO_WAIT) || get_size(&send->record) > LARGE_COPY,
                status = send->topic.data == NULL
                             ? library.eb_event_topic_send(handle, RECORD(send), 0, receipt)
                             : library.eb_event_send(handle, STRING(send->topic), RECORD(send), 0, receipt));
    return status;
}

PyObject *make_position(PyObject *self, const eb_event_receipt *receipt) {
    return make_tuple(RESULT_TYPE(self, receipt->duplicate ? 2 : 1), 2,
                      (PyObject *[]){PyLong_FromLongLong(receipt->partition), PyLong_FromLongLong(receipt->offset)});
}

/* Returns whether a record that has found no room waits for it here. Python sends the others again. */
static int waits_here(PyObject *self, const Send *send, PyObject *timeout) {
    return send->topic.data != NULL && !(HANDLE(self) & EB_CONNECTED) && timeout != NULL &&
           (timeout == Py_None || PyObject_IsTrue(timeout));
}

/* Puts the record into the queue, lets Python wait, and takes it out again however the wait ends. */
static PyObject *wait_for_room(PyObject *self, const Send *send, PyObject *timeout) {
    uint64_t sender;
    eb_event_receipt receipt;
    int64_t status;
    UNLOCKED_IF(get_size(&send->record) > LARGE_COPY,
                status = library.eb_event_start_send(HANDLE(self), STRING(send->topic), RECORD(send), -1, &sender));
    if (status == EB_OK) {
        PyObject *waited = PyObject_CallMethod(self, "_wait_for_room", "Ky#KO", (unsigned long long)HANDLE(self),
                                               STRING(send->topic), (unsigned long long)sender, timeout);
        status = library.eb_event_sender_stop(sender, &receipt, 1);
        if (waited == NULL)
            return NULL;
        Py_DECREF(waited);
    }
    if (status < 0)
        return PyObject_CallMethod(self, "_check", "L", (long long)status);
    return make_position(self, &receipt);
}

/* Sends the payload with the given options. The topic is NULL if a Topic sends it. */
static PyObject *send_payload(PyObject *self, const Call *call, PyObject *topic, PyObject *payload,
                              PyObject *const *given) {
    PyObject *result;
    Send send;
    eb_event_receipt receipt;
    if (!get_send(self, topic, payload, given, &send))
        return call_python(self, call, "send");
    /* A try in vain would keep the interpreter's lock while it waits for a processor of Go. */
    int64_t status = ((Owner *)self)->syncs ? EB_WOULD_WAIT : send_now(NO_WAIT(self), &send, &receipt);
    if (status == EB_WOULD_WAIT)
        status = send_now(HANDLE(self), &send, &receipt);
    if (status >= 0)
        result = make_position(self, &receipt);
    else if (status == EB_FULL && waits_here(self, &send, given[TIMEOUT]))
        result = wait_for_room(self, &send, given[TIMEOUT]);
    else
        result = fall_back(self, call, "send", status);
    free_send(&send);
    return result;
}

/* Does the work of send. names is the number of arguments before the payload: 1 for the topic, or 0. */
PyObject *send_record(PyObject *self, const Call *call, Py_ssize_t names) {
    const Call options = {call->args + call->count, 0, call->keywords};
    PyObject *given[JSON + 1];
    if (closings > 0 || !get_arguments(&options, JSON + 1, option_names, given) || given[JSON] == Py_Ellipsis ||
        call->count != names + (given[JSON] == NULL))
        return call_python(self, call, "send");
    PyObject *topic = names ? call->args[0] : NULL;
    if (given[JSON] == NULL)
        return send_payload(self, call, topic, call->args[names], given);
    PyObject *binary = ((Owner *)self)->binary ? Py_True : Py_False;
    PyObject *payload = PyObject_CallMethod(self, "_write_json", "OOO", Py_Ellipsis, given[JSON], binary);
    PyObject *result = payload == NULL ? NULL : send_payload(self, call, topic, payload, given);
    Py_XDECREF(payload);
    return result;
}

/* Takes the topic, the payload, all options and the handle's bits by position. Returns None if it has sent nothing. */
PyObject *try_send_record(PyObject *self, const Call *call) {
    Send send;
    eb_event_receipt receipt;
    int64_t bits;
    if (!has_positional(call, 3 + OPTIONS) || !get_integer(call->args[2 + OPTIONS], &bits) ||
        !get_send(self, call->args[0], call->args[1], call->args + 2, &send))
        Py_RETURN_NONE;
    const int64_t status = send_now(NO_WAIT(self) | (uint64_t)bits, &send, &receipt);
    free_send(&send);
    return status >= 0 ? make_position(self, &receipt) : give_up(self, status);
}
