/* message.c - methods of MessageBroker. */
#include "accel.h"

METHOD(publish) {
    CALL;
    int64_t offset;
    Text topic, payload;
    if (has_positional(&call, 2) && get_text(args[0], &topic) && get_payload(self, args[1], &payload)) {
        UNLOCKED_IF(payload.size > LARGE_COPY,
                    offset = library.eb_message_publish(HANDLE(self), STRING(topic), STRING(payload)));
        if (offset >= 0)
            return PyLong_FromLongLong(offset);
    }
    return call_python(self, &call, "publish");
}

METHOD(poll) {
    CALL;
    int64_t found = EB_INVALID_ARGUMENT;
    PyObject *result = NULL;
    Text topic, group;
    Buffer buffer;
    buffer_init(&buffer, self);
    if (has_positional(&call, 2) && get_text(args[0], &topic) && get_text(args[1], &group))
        do
            found = library.eb_message_poll(HANDLE(self), STRING(topic), STRING(group), buffer.data, buffer.size);
        while (buffer_grow(&buffer, found));
    if (found == 1)
        result = make_delivery(&buffer, RESULT_TYPE(self, 0), args[0]);
    buffer_free(&buffer);
    if (found == 0)
        Py_RETURN_NONE;
    return found == 1 ? result : call_python(self, &call, "poll");
}

static PyObject *settle(PyObject *self, const Call *call, __typeof__(&eb_message_ack) settle, const char *method) {
    int64_t offset, attempt;
    int64_t status = EB_INVALID_ARGUMENT;
    Text topic, group;
    if (has_positional(call, 4) && get_text(call->args[0], &topic) && get_text(call->args[1], &group) &&
        get_integer(call->args[2], &offset) && get_integer(call->args[3], &attempt))
        status = settle(HANDLE(self), STRING(topic), STRING(group), offset, attempt);
    return status >= 0 ? PyBool_FromLong(status == 1) : call_python(self, call, method);
}

METHOD(ack) {
    CALL;
    return settle(self, &call, library.eb_message_ack, "ack");
}

METHOD(nack) {
    CALL;
    return settle(self, &call, library.eb_message_nack, "nack");
}

PyMethodDef message_methods[] = {
    ENTRY("publish", publish), ENTRY("poll", poll), ENTRY("ack", ack), ENTRY("nack", nack), {NULL, NULL, 0, NULL},
};
