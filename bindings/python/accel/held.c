/* held.c - Held, the base class of HeldRecord, which has its fields. See _service/held_record.py. */
#include <stddef.h>

#include "accel.h"

typedef struct {
    PyObject_HEAD PyObject *member, *topic, *payload, *attributes;
    long long partition, offset, attempt, delivery;
} Held;

static PyMemberDef members[] = {
    {"_member", Py_T_OBJECT_EX, offsetof(Held, member), 0, NULL},
    {"_topic", Py_T_OBJECT_EX, offsetof(Held, topic), 0, NULL},
    {"_payload", Py_T_OBJECT_EX, offsetof(Held, payload), 0, NULL},
    {"_attributes", Py_T_OBJECT_EX, offsetof(Held, attributes), 0, NULL},
    {"_partition", Py_T_LONGLONG, offsetof(Held, partition), 0, NULL},
    {"_offset", Py_T_LONGLONG, offsetof(Held, offset), 0, NULL},
    {"_attempt", Py_T_LONGLONG, offsetof(Held, attempt), 0, NULL},
    {"_delivery", Py_T_LONGLONG, offsetof(Held, delivery), 0, NULL},
    {NULL, 0, 0, 0, NULL},
};

/* Only the member can be part of a cycle. It has a dict, whose clearing breaks the cycle. */
static int traverse(PyObject *self, visitproc visit, void *arg) {
    Py_VISIT(Py_TYPE(self));
    Py_VISIT(((Held *)self)->member);
    return 0;
}

static void dealloc(PyObject *self) {
    Held *held = (Held *)self;
    PyTypeObject *type = Py_TYPE(self);
    PyObject_GC_UnTrack(self);
    Py_XDECREF(held->member);
    Py_XDECREF(held->topic);
    Py_XDECREF(held->payload);
    Py_XDECREF(held->attributes);
    PyObject_GC_Del(self);
    Py_DECREF(type);
}

static PyType_Slot slots[] = {
    {Py_tp_traverse, traverse},
    {Py_tp_dealloc, dealloc},
    {Py_tp_members, members},
    {0, NULL},
};

PyType_Spec held_spec = {"eventbroker._accel.Held", sizeof(Held), 0,
                         Py_TPFLAGS_DEFAULT | Py_TPFLAGS_BASETYPE | Py_TPFLAGS_HAVE_GC, slots};

/* Returns whether the type is a direct subclass of Held. */
int is_held_type(PyTypeObject *type) {
    PyTypeObject *base = PyType_GetSlot(type, Py_tp_base);
    return base != NULL && PyType_GetSlot(base, Py_tp_dealloc) == (void *)dealloc;
}

/* Makes a HeldRecord from the record in the buffer. */
PyObject *make_held(const Buffer *buffer, PyObject *member) {
    const eb_event_consumer_record *head = (const eb_event_consumer_record *)buffer->data;
    const char *payload = (const char *)(head + 1);
    Held *held = (Held *)PyType_GenericAlloc(RESULT_TYPE(member, 0), 0);
    if (held == NULL)
        return NULL;
    held->member = Py_NewRef(member);
    held->topic = Py_XNewRef(((Owner *)member)->name);
    held->partition = head->partition;
    held->offset = head->offset;
    held->attempt = head->attempt;
    held->delivery = head->delivery;
    held->payload = make_payload(buffer, payload, head->payload_len);
    if (held->payload != NULL)
        held->attributes = PyBytes_FromStringAndSize(payload + head->payload_len, head->attributes_len);
    if (held->attributes == NULL)
        Py_CLEAR(held);
    return (PyObject *)held;
}
