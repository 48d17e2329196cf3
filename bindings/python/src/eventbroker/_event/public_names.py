"""Hides the base classes of EventBroker from the messages that users see."""

from __future__ import annotations

import sys
from types import FunctionType


def with_public_names[Class: type](kind: Class) -> Class:
    """Decorate a base class of EventBroker, so that its methods are called EventBroker.NAME.

    Python shows that name to users: "EventBroker.send() missing 1 required positional argument".
    """
    for name, method in vars(kind).items():
        if isinstance(method, FunctionType):
            method.__qualname__ = f"EventBroker.{name}"
    vars(sys.modules[kind.__module__])["EventBroker"] = kind  # where pickle looks for a method
    return kind
