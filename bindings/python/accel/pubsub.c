/*
 * pubsub.c - functions for a PubSub without a file, and the loop that calls its handlers.
 *
 * They are not methods of a base class, so that a class can derive from both PubSub and another C type.
 */
#include "accel.h"

enum { TOPIC, BINARY, CALL_HANDLER, COPY_CONTEXT, ENDED, THREAD }; /* the first fields of a Subscriber */
enum { HAS_NEXT = 2 };                                             /* a result of eb_pubsub_confirm */

/* Other threads get the interpreter's lock only in Python code, and a handler may have none. So the loop calls
 * Subscriber.conclude at least once for this many messages. */
#define LONGEST_TURN 1024

#define FIRST_TEXT_SIZE 1280 /* bytes for a topic and a payload; the buffer grows if they need more */

/* The subscribers of a drain share at most this many messages, with payloads of at most this many bytes. */
enum { SHARED_MESSAGES = 1024, SHARED_PAYLOAD = 1024 };

/* The state of deliver_all. The references are borrowed. */
typedef struct {
    PyObject *handlers; /* a weak reference to the broker's Handlers */
    PyObject *caller;   /* settles the deliveries that are not confirmed */
    PyTypeObject *message_type;
    eb_pubsub_delivery *delivery;
    int64_t size; /* of the buffer at delivery */
    int64_t confirmed;
    int64_t status;     /* of the last settlement */
    int is_crowded;     /* see Receiver.deliver */
    int is_drain;       /* otherwise the loop may never end, and shares no messages */
    uint64_t lane;      /* the worker of a lane, or 0 */
    int is_interrupted; /* whether a signal handler has raised an exception, which is no failure of a handler */

    /* The loop owns these. */
    PyObject *subscribers; /* cookie => Subscriber; NULL while the thread sleeps, so that the broker can be collected */
    PyObject *ident;       /* of this thread */
    PyObject *run;         /* Context.run, or NULL until a subscriber needs it */
    PyObject *shared;      /* a list of the consecutive messages of one topic, or NULL */

    PyObject *shared_topic; /* borrowed from these messages; NULL if there are none */
    int64_t shared_from;    /* the offset of the first one */
} Loop;

static PyObject *make_message(const Loop *loop, PyObject *subscriber) {
    const eb_pubsub_delivery *delivery = loop->delivery;
    const char *data = (const char *)(delivery + 1) + delivery->topic_len;
    const int is_binary = PyTuple_GetItem(subscriber, BINARY) == Py_True;
    return make_tuple(
        loop->message_type, 4,
        (PyObject *[]){
            Py_NewRef(PyTuple_GetItem(subscriber, TOPIC)),
            PyLong_FromLongLong(delivery->offset),
            (is_binary ? PyBytes_FromStringAndSize : PyUnicode_FromStringAndSize)(data, delivery->payload_len),
            PyLong_FromLongLong(delivery->attempt),
        });
}

/* Returns the message of the delivery. Making it costs more than most handlers, and it is immutable. So the subscribers
 * of a topic get the same object. */
static PyObject *share_message(Loop *loop, PyObject *subscriber) {
    const eb_pubsub_delivery *delivery = loop->delivery;
    const int is_worth_it = loop->is_drain && loop->confirmed > 0; /* many drains have only one delivery */
    if (!is_worth_it || delivery->attempt != 1 || delivery->payload_len > SHARED_PAYLOAD)
        return make_message(loop, subscriber);
    PyObject *topic = PyTuple_GetItem(subscriber, TOPIC);
    if (topic != loop->shared_topic) {
        loop->shared_topic = NULL;
        loop->shared_from = delivery->offset;
        Py_XDECREF(loop->shared);
        if ((loop->shared = PyList_New(0)) == NULL)
            return NULL;
    }
    const int64_t index = delivery->offset - loop->shared_from;
    const Py_ssize_t count = PyList_Size(loop->shared);
    if (index >= 0 && index < count)
        return PyList_GetItemRef(loop->shared, (Py_ssize_t)index);
    PyObject *message = make_message(loop, subscriber);
    if (message != NULL && index == count && count < SHARED_MESSAGES) {
        if (PyList_Append(loop->shared, message) < 0)
            Py_CLEAR(message);
        else
            loop->shared_topic = topic;
    }
    return message;
}

/* Returns a new context for a call of the subscriber, or None if it needs no context. */
static PyObject *make_context(Loop *loop, PyObject *subscriber) {
    PyObject *copy = PyTuple_GetItem(subscriber, COPY_CONTEXT);
    if (copy == Py_None)
        Py_RETURN_NONE;
    PyObject *context = PyObject_CallNoArgs(copy);
    if (context != NULL && loop->run == NULL) {
        loop->run = PyObject_GetAttrString((PyObject *)Py_TYPE(context), "run");
        if (loop->run == NULL)
            Py_CLEAR(context);
    }
    return context;
}

static PyObject *run(const Loop *loop, PyObject *context, PyObject *function, PyObject *argument) {
    return context == Py_None ? PyObject_Vectorcall(function, &argument, 1, NULL)
                              : PyObject_Vectorcall(loop->run, (PyObject *[]){context, function, argument}, 3, NULL);
}

/* Returns True or an Unconfirmed, or NULL after an exception. */
static PyObject *call_subscriber(Loop *loop, PyObject *subscriber) {
    PyObject *result = NULL;
    PyObject *message = share_message(loop, subscriber);
    PyObject *context = message == NULL ? NULL : make_context(loop, subscriber);
    PyObject *thread = PyTuple_GetItem(subscriber, THREAD);
    loop->is_interrupted = context != NULL && PyErr_CheckSignals() < 0;
    if (context != NULL && !loop->is_interrupted) {
        PyList_SetItem(thread, 0, Py_NewRef(loop->ident));
        const int has_ended = PyList_Size(PyTuple_GetItem(subscriber, ENDED)) > 0;
        result = has_ended ? PyObject_GetAttrString(loop->caller, "not_called")
                           : run(loop, context, PyTuple_GetItem(subscriber, CALL_HANDLER), message);
        PyList_SetItem(thread, 0, PyLong_FromLong(0)); /* small numbers exist already, so this cannot fail */
    }
    if (result != NULL && (result != Py_True || (loop->confirmed + 1) % LONGEST_TURN == 0)) {
        PyObject *returned = result;
        PyObject *conclude = PyObject_GetAttrString(subscriber, "conclude");
        result = conclude == NULL ? NULL : run(loop, context, conclude, returned);
        Py_XDECREF(conclude);
        Py_DECREF(returned);
    }
    Py_XDECREF(context);
    Py_XDECREF(message);
    return result;
}

/* Returns the subscribers, of which a broker that is garbage has none. */
static PyObject *find_subscribers(const Loop *loop) {
    PyObject *handlers = PyObject_CallNoArgs(loop->handlers);
    if (handlers == NULL)
        return NULL;
    PyObject *found = handlers == Py_None ? PyDict_New() : PyObject_GetAttrString(handlers, "subscribers");
    Py_DECREF(handlers);
    return found;
}

/* Calls the subscriber of the delivery. The results are those of call_subscriber. */
static PyObject *find_and_call(Loop *loop) {
    if (loop->subscribers == NULL && (loop->subscribers = find_subscribers(loop)) == NULL)
        return NULL;
    PyObject *cookie = PyLong_FromUnsignedLongLong(loop->delivery->cookie);
    if (cookie == NULL)
        return NULL;
    PyObject *subscriber = Py_XNewRef(PyDict_GetItem(loop->subscribers, cookie)); /* the handler may remove it */
    Py_DECREF(cookie);
    if (subscriber == NULL)
        return PyObject_GetAttrString(loop->caller, "not_called");
    PyObject *result = call_subscriber(loop, subscriber);
    Py_DECREF(subscriber);
    return result;
}

/* Lets the caller settle with a result of find_and_call, and releases that result. Returns 0 after an exception. */
static int settle(Loop *loop, PyObject *result) {
    if (result == NULL)
        result = PyErr_GetRaisedException();
    PyObject *status =
        PyObject_CallMethod(loop->caller, "settle", "KO", (unsigned long long)loop->delivery->token, result);
    Py_DECREF(result);
    if (status == NULL)
        return 0;
    loop->status = PyLong_AsLongLong(status);
    Py_DECREF(status);
    return 1;
}

static void confirm(Loop *loop) {
    loop->status = library.eb_pubsub_confirm(loop->delivery->token, loop->delivery, loop->size);
    loop->confirmed += loop->status >= 0;
}

/* Confirms without the interpreter's lock. A lane goes on to wait, so that it takes the lock only once for a message.
 * If that wait has another result than a delivery, the lane's next wait has it again. Returns 0 after an exception. */
static int confirm_unlocked(Loop *loop) {
    Py_CLEAR(loop->subscribers);
    if (PyObject_SetAttrString(loop->caller, "busy", Py_False) < 0) /* close can return after the confirmation */
        return 0;
    PyThreadState *thread = PyEval_SaveThread();
    confirm(loop);
    loop->is_crowded = loop->lane != 0 && loop->status == 1 &&
                       library.eb_pubsub_wait(loop->lane, EB_PUBSUB_MAX_TIMEOUT, loop->delivery, loop->size) == 1;
    PyEval_RestoreThread(thread);
    if (loop->is_crowded)
        loop->status = HAS_NEXT;
    return loop->status != HAS_NEXT || PyObject_SetAttrString(loop->caller, "busy", Py_True) == 0;
}

/* Does the same as Receiver._deliver; change both together. Returns 0 after an exception, which may leave the delivery
 * unsettled. */
static int deliver_all(Loop *loop) {
    loop->ident = PyLong_FromUnsignedLong(PyThread_get_thread_ident());
    int is_ok = loop->ident != NULL;
    for (loop->status = HAS_NEXT; is_ok && loop->status == HAS_NEXT;) {
        PyObject *result = find_and_call(loop);
        if (result != Py_True) {
            is_ok = !loop->is_interrupted && settle(loop, result);
            continue;
        }
        Py_DECREF(result);
        if (loop->is_crowded)
            is_ok = confirm_unlocked(loop);
        else
            confirm(loop);
    }
    Py_CLEAR(loop->ident);
    Py_CLEAR(loop->run);
    return is_ok;
}

/* Reads the arguments handlers, caller and Message, and expects this many in all. Returns 0 after an exception. */
static int begin(Loop *loop, PyObject *const *args, Py_ssize_t count, Py_ssize_t expected) {
    if (count != expected || !PyType_Check(args[2])) {
        PyErr_BadArgument();
        return 0;
    }
    *loop = (Loop){.handlers = args[0], .caller = args[1], .message_type = (PyTypeObject *)args[2]};
    return 1;
}

/* pubsub_deliver(handlers, caller, Message, address, size, is_crowded, lane) is Receiver.deliver for the delivery at
 * the address. */
static PyObject *pubsub_deliver(PyObject *module, PyObject *const *args, Py_ssize_t count) {
    (void)module;
    Loop loop;
    if (!begin(&loop, args, count, 7))
        return NULL;
    loop.delivery = PyLong_AsVoidPtr(args[3]);
    loop.size = PyLong_AsLongLong(args[4]);
    loop.is_crowded = args[5] == Py_True;
    loop.lane = PyLong_AsUnsignedLongLongMask(args[6]);
    const int is_ok = !PyErr_Occurred() && deliver_all(&loop);
    Py_XDECREF(loop.subscribers);
    if (!is_ok || PyObject_SetAttrString(loop.caller, "busy", Py_False) < 0)
        return NULL;
    return Py_BuildValue("LL", (long long)loop.confirmed, (long long)loop.status);
}

/* Makes the buffer of the loop this large. It is on the heap, because handlers can nest drains deeply. */
static int allocate(Loop *loop, int64_t size) {
    PyMem_Free(loop->delivery);
    loop->delivery = PyMem_Malloc((size_t)size);
    loop->size = size;
    if (loop->delivery == NULL)
        PyErr_NoMemory();
    return loop->delivery != NULL;
}

/* Delivers all messages of the walk, and ends it. Returns what pubsub_drain returns. */
static PyObject *walk_through(Loop *loop, uint64_t walk) {
    int64_t taken = 1;
    loop->is_drain = 1;
    int is_ok = allocate(loop, sizeof *loop->delivery + FIRST_TEXT_SIZE);
    while (is_ok && (taken == 1 || taken == EB_BUFFER_TOO_SMALL)) {
        taken = library.eb_pubsub_next(walk, loop->delivery, loop->size);
        if (taken == EB_BUFFER_TOO_SMALL) {
            is_ok = allocate(loop, library.eb_needed());
        } else if (taken == 1 && !deliver_all(loop)) {
            library.eb_pubsub_settle(loop->delivery->token, EB_PUBSUB_NOT_CALLED, NULL, 0); /* if it is unsettled */
            is_ok = 0;
        }
    }
    if (is_ok && taken == EB_PUBSUB_ENDED) {
        PyObject *handlers = PyObject_CallNoArgs(loop->handlers); /* the caller of drain keeps them alive */
        PyObject *none = handlers == NULL ? NULL : PyObject_CallMethod(handlers, "free_ended", NULL);
        is_ok = none != NULL;
        Py_XDECREF(handlers);
        Py_XDECREF(none);
        taken = 0;
    }
    if (taken != 0) /* otherwise the library has ended the walk */
        library.eb_pubsub_end(walk);
    PyMem_Free(loop->delivery);
    Py_XDECREF(loop->shared);
    const int has_failed = taken != 0 && taken != EB_CLOSED; /* a handler may have closed the broker */
    return is_ok ? PyLong_FromLongLong(has_failed ? taken : loop->confirmed) : NULL;
}

/* pubsub_drain(handlers, caller, Message, handle, subscribers) returns how many messages were confirmed, or a status.
 */
static PyObject *pubsub_drain(PyObject *module, PyObject *const *args, Py_ssize_t count) {
    (void)module;
    Loop loop;
    uint64_t walk = 0;
    if (!begin(&loop, args, count, 5))
        return NULL;
    const int64_t status = library.eb_pubsub_drain(PyLong_AsUnsignedLongLongMask(args[3]), &walk);
    if (walk == 0)
        return PyLong_FromLongLong(status);
    loop.subscribers = Py_NewRef(args[4]); /* only saves time */
    PyObject *result = walk_through(&loop, walk);
    Py_XDECREF(loop.subscribers);
    return result;
}

/* pubsub_publish(handle, binary, topic, payload) returns the offset. After a negative result, nothing has changed. */
static PyObject *pubsub_publish(PyObject *module, PyObject *const *args, Py_ssize_t count) {
    (void)module;
    int64_t handle;
    int64_t offset = EB_INVALID_ARGUMENT;
    Text topic, payload;
    if (count == 4 && get_integer(args[0], &handle) && get_text(args[2], &topic) &&
        (args[1] == Py_True ? get_bytes : get_text)(args[3], &payload))
        UNLOCKED_IF(payload.size > LARGE_COPY,
                    offset = library.eb_pubsub_publish((uint64_t)handle, STRING(topic), STRING(payload)));
    return PyLong_FromLongLong(offset);
}

#define FUNCTION_ENTRY(name) {#name, (PyCFunction)(void (*)(void))(name), METH_FASTCALL, NULL}

PyMethodDef pubsub_functions[] = {
    FUNCTION_ENTRY(pubsub_publish),
    FUNCTION_ENTRY(pubsub_drain),
    FUNCTION_ENTRY(pubsub_deliver),
    {NULL, NULL, 0, NULL},
};
