"""Lists everything that an object consists of, so that a search can tell two nodes apart."""

from typing import Any

import parts
import saving


def list_state(value: Any) -> tuple[object, ...] | str:
    """Returns a constant's name, or: whether identity counts, the attributes, the other parts."""
    cls = type(value)
    if id(value) in saving.places:
        return name_constant(value)
    if cls in saving.plain_classes:
        return True, parts.list_attributes(value), cls
    if cls is frozenset:
        return False, None, cls, set(value)
    if cls is bytes:
        return False, None, cls, value.hex()
    try:
        reduced = saving.reduce(value)
        if reduced is NotImplemented:
            reduced = saving.reduce_by_itself(value)
    except Exception:  # noqa: BLE001 - the search cannot copy it either, and replays the node
        return True, None, cls.__name__
    # Reducing may have made the value a constant, or its class a plain one.
    if id(value) in saving.places or cls in saving.plain_classes:
        return list_state(value)
    if isinstance(reduced, str):
        return False, None, getattr(value, "__module__", None), reduced
    function, arguments, state, items, entries, *_ = *reduced, None, None, None
    if function is parts.create:
        content, setting, attributes = state or (None, None, None)
        return state is not None, attributes, *arguments, content, setting
    if type(state) is dict and not state:
        state = None
    can_change = cls.__hash__ in (None, object.__hash__) or cls.__module__ == "program"
    return can_change, None, function, arguments, state, list(items or ()), list(entries or ())


def name_constant(value: Any) -> str:
    """The library's constants get their places at first use, so these depend on earlier runs."""
    if saving.is_from_library(value) and not getattr(value, "__closure__", None):
        return (
            f"{getattr(value, '__module__', '')}.{getattr(value, '__qualname__', value.__name__)}"
        )
    return str(saving.places[id(value)])
