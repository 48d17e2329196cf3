"""The base classes of the results that can get more fields without breaking a program.

A program may unpack a named tuple, so its items are fixed. A new type of result is therefore a
Result. They are no dataclasses, because importing that module takes long.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NoReturn

if TYPE_CHECKING:
    from typing_extensions import Self, dataclass_transform
else:

    def dataclass_transform(**_: bool) -> Any:
        """Return a decorator that changes nothing."""
        return lambda kind: kind


@dataclass_transform(kw_only_default=True, frozen_default=True)
class Result:
    """An immutable value whose fields are the annotations of its class.

    A later field has a default in the class, which earlier programs and pickles get.
    """

    if TYPE_CHECKING:
        _names: tuple[str, ...]

    def __init_subclass__(cls) -> None:
        if Result in cls.__bases__:
            cls._names = tuple(cls.__annotations__)

    def __init__(self, **fields: Any) -> None:
        """Make a result, for example for a test."""
        kind = type(self)
        if unknown := fields.keys() - self._names:
            raise TypeError(f"{kind.__name__} has no field {min(unknown)!r}")
        for name in self._names:
            if name not in fields and not hasattr(kind, name):
                raise TypeError(f"{kind.__name__} needs the field {name!r}")
        vars(self).update(fields)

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


class GrowingTuple:
    """Gives a released named tuple later fields beside its items, as os.stat_result has them.

    They are in __dict__, which copies and pickles keep. The pickle of an earlier version and the
    result of _make lack them, so each has a cached_property that returns its default. Unlike a
    property, that lets a program's subclass have an attribute with the same name.
    """

    if TYPE_CHECKING:
        _later_fields: dict[str, Any]  # name to default

    def __init_subclass__(cls, **options: Any) -> None:
        super().__init_subclass__(**options)
        if GrowingTuple in cls.__bases__:
            cls._later_fields = cls.__new__.__kwdefaults__ or {}
            # Serializers look for the types of the items here, and a class does not inherit them.
            cls.__annotations__ = cls.__bases__[-1].__annotations__

    def _get_later_fields(self) -> dict[str, Any]:
        """Return the later fields that differ from their defaults."""
        return {
            name: value
            for name, default in self._later_fields.items()
            if (value := vars(self).get(name, default)) != default
        }

    def _replace(self, **changes: Any) -> Self:
        """Return a copy with other values for these fields."""
        later = {name: changes.pop(name) for name in self._later_fields if name in changes}
        changed: Self = super()._replace(**changes)  # type: ignore[misc]
        vars(changed).update(self._get_later_fields() | later)
        return changed

    __replace__ = _replace  # for copy.replace

    def __repr__(self) -> str:
        later = "".join(f", {name}={value!r}" for name, value in self._get_later_fields().items())
        return f"{super().__repr__().removesuffix(')')}{later})"

    def __setattr__(self, name: str, value: object) -> None:
        self._check_changeable()
        super().__setattr__(name, value)

    def __delattr__(self, name: str) -> None:
        self._check_changeable()
        super().__delattr__(name)

    def _check_changeable(self) -> None:
        if GrowingTuple in type(self).__bases__:  # a program's subclass may have attributes
            raise AttributeError(f"a {type(self).__name__} cannot be changed")
