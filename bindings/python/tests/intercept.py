"""Shows what reaches the library."""

from contextlib import contextmanager
from typing import TYPE_CHECKING, Any, NoReturn

import pytest

from eventbroker._native import abi

if TYPE_CHECKING:
    from collections.abc import Iterator


class InterceptedError(Exception):
    """Ends a call that has reached the library."""


@contextmanager
def intercept(*functions: str) -> Iterator[list[Any]]:
    """End the block at the first call of one of these functions, and fill the list.

    The list gets the name of the function and its arguments. The function is not called.
    """
    call: list[Any] = []

    def replace(name: str) -> None:
        def record(*arguments: Any) -> NoReturn:
            call.extend([name, *(getattr(one, "_obj", one) for one in arguments)])  # undoes byref
            raise InterceptedError

        patch.setattr(abi, name, record)

    with pytest.MonkeyPatch.context() as patch:
        for name in functions:
            replace(name)
        with pytest.raises(InterceptedError):
            yield call
