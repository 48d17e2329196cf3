"""The functions that keep the GIL. Call them only with NO_WAIT in the handle, and no time to wait.

A sender and its workers would otherwise pass the GIL on at each call, which takes longer than the
call. Other threads still get their turn after the switch interval, as with any Python code.

For a broker in memory, the functions of _calls/short_call.py keep the GIL, too.
"""

from . import abi
from .ffi import keep_gil

LARGE_COPY = 32768  # a call that copies more bytes releases the GIL, as in accel/accel.h

event_send = keep_gil(abi.event_send)
event_service_next = keep_gil(abi.event_service_next)

# Only for a PubSub without a file, where they never wait. Its handles take no NO_WAIT.
pubsub_publish = keep_gil(abi.pubsub_publish)
pubsub_confirm = keep_gil(abi.pubsub_confirm)

pubsub_ended = keep_gil(abi.pubsub_ended)  # never waits, also with a file
