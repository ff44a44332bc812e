"""The input of a program: one JSON object, which Howdah builds. A process has one order, so each part of it is an object of its module."""

import json
from typing import Any, Dict, List


class Order:
    """A part of the order. Each annotated attribute is a key, and is optional if it has a value."""

    def derive(self) -> None:
        """Called once the keys are set."""


def has_type(value: Any, kind: Any) -> bool:
    items = getattr(kind, "__args__", None)  # of List[...] or Dict[str, ...]
    if not items:
        return type(value) is kind
    if len(items) == 1:
        return isinstance(value, list) and all(has_type(item, items[0]) for item in value)
    return isinstance(value, dict) and all(has_type(item, items[1]) for item in value.values())


def assign_keys(values: Dict[str, Any], parts: List[Order]) -> None:
    """A key that is missing, unknown or of another type is a defect of Howdah."""
    unknown = set(values)
    for part in parts:
        for key, kind in type(part).__annotations__.items():
            if not has_type(values.get(key, getattr(part, key, None)), kind):
                raise TypeError("the key %s of the order is missing or has the wrong type" % key)
            if key in values:
                setattr(part, key, values[key])
            unknown.discard(key)
    if unknown:
        raise TypeError("the order has unknown keys: " + ", ".join(sorted(unknown)))


def read_order(text: str, parts: List[Order]) -> None:
    assign_keys(json.loads(text), parts)
    for part in parts:
        part.derive()
