"""Result: the base class of the results that can get more fields.

A program may unpack a named tuple, so its items are fixed. A Result is no dataclass, because
importing that module takes long.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NoReturn, Self, dataclass_transform


@dataclass_transform(kw_only_default=True, frozen_default=True)
class Result:
    """An immutable value whose fields are the annotations of its class.

    A field that was added later has a default in the class, because older pickles lack it.
    """

    if TYPE_CHECKING:
        _names: tuple[str, ...]

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if Result in cls.__bases__:
            cls._names = tuple(cls.__annotations__)

    def __init__(self, /, **fields: Any) -> None:
        """Make a result, for example for a test."""
        kind = type(self)
        if unknown := fields.keys() - self._names:
            raise TypeError(f"{kind.__name__} has no field {min(unknown)!r}")
        for name in self._names:
            if name not in fields and not hasattr(kind, name):
                raise TypeError(f"{kind.__name__} needs the field {name!r}")
        vars(self).update(fields)

    @classmethod
    def _of(cls, /, **fields: Any) -> Self:
        """Do the same as the constructor in less time, for a reader, which has all fields."""
        result = object.__new__(cls)
        object.__setattr__(result, "__dict__", fields)
        return result

    def _asdict(self) -> dict[str, Any]:
        """Return the fields by name."""
        return {name: getattr(self, name) for name in self._names}

    def _replace(self, **changes: Any) -> Self:
        """Return a copy with other values for these fields."""
        return type(self)(**self._asdict() | changes)

    __replace__ = _replace  # for copy.replace

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Result) or type(other) is not type(self):
            return NotImplemented
        return self._asdict() == other._asdict()

    def __hash__(self) -> int:
        return hash(tuple(self._asdict().values()))

    def __repr__(self) -> str:
        fields = ", ".join(f"{name}={value!r}" for name, value in self._asdict().items())
        return f"{type(self).__name__}({fields})"

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise AttributeError(f"a {type(self).__name__} cannot be changed")

    def __delattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"a {type(self).__name__} cannot be changed")
