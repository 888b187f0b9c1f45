"""Speeds up `copy.deepcopy`, which many programs call on their whole state in every handler.

The library visits each number and string with a call in Python. These functions check a whole
container at once. Their copies are the library's, except that a named tuple without changeable
parts stays the same object, as a plain tuple does.
"""

import collections
import copy
import enum
from collections.abc import Collection
from itertools import chain
from typing import Any

import parts
import saving

# Maximum number of levels of tuples that are checked at once. They may share their parts.
TUPLE_DEPTH_MAX = 2

type Memo = dict[int, Any]

copiers: dict[type, Any] = vars(copy)["_deepcopy_dispatch"]
copy_list_slowly, copy_tuple_slowly = copiers[list], copiers[tuple]
# The classes whose instances are their own copies, and the tuples for which that can be true.
atoms: set[type] = set(vars(copy)["_atomic_types"])
tuples: set[type] = {tuple}


def are_fixed(values: Collection[Any], depth: int = TUPLE_DEPTH_MAX) -> bool:
    """Returns True only if no value needs a copy."""
    if atoms.issuperset(map(type, values)):
        return True
    if depth == 0 or not tuples.issuperset(map(type, values)):
        return False
    return are_fixed([*chain.from_iterable(values)], depth - 1)


def copy_list(value: list[Any], memo: Memo) -> object:
    return value.copy() if are_fixed(value) else copy_list_slowly(value, memo)


def copy_tuple(value: tuple[Any, ...], memo: Memo) -> object:
    return value if are_fixed(value) else copy_tuple_slowly(value, memo)


def copy_named_tuple(value: tuple[Any, ...], memo: Memo) -> object:
    if are_fixed(value):
        return value
    return tuple.__new__(type(value), [copy.deepcopy(each, memo) for each in value])


def copy_set(value: Any, memo: Memo) -> object:
    """Adds the items one by one, as the library does, since that decides their order."""
    items = [*value] if are_fixed(value) else [copy.deepcopy(each, memo) for each in value]
    return type(value)(items)


def fill_dict(target: dict[Any, Any], value: dict[Any, Any], memo: Memo) -> object:
    has_fixed_keys = are_fixed(value)
    if has_fixed_keys and are_fixed(value.values()):
        dict.update(target, value)
        return target
    for key, part in value.items():
        target[key if has_fixed_keys else copy.deepcopy(key, memo)] = copy.deepcopy(part, memo)
    return target


def copy_dict(value: dict[Any, Any], memo: Memo) -> object:
    target = memo[id(value)] = dict.__new__(type(value))
    return fill_dict(target, value, memo)


def copy_default_dict(value: collections.defaultdict[Any, Any], memo: Memo) -> object:
    target = memo[id(value)] = collections.defaultdict(copy.deepcopy(value.default_factory, memo))
    return fill_dict(target, value, memo)


def copy_instance(value: object, memo: Memo) -> object:
    target = memo[id(value)] = object.__new__(type(value))
    attributes = value.__dict__
    if atoms.issuperset(map(type, attributes.values())):
        target.__dict__.update(attributes)
    else:
        fill_dict(target.__dict__, attributes, memo)
    return target


def keep_alive(value: object, memo: Memo) -> None:
    """The library's version raises an exception in each copy, and the host inspects all of those."""
    memo.setdefault(id(memo), []).append(value)


def add_class(cls: Any) -> None:
    """Speeds up the copies of a class's instances, unless it has a say in how they are copied."""
    if issubclass(cls, enum.Enum):
        if cls.__deepcopy__ is enum.Enum.__deepcopy__:
            atoms.add(cls)
    elif hasattr(cls, "__deepcopy__"):
        return
    elif parts.is_plain_named_tuple(cls):
        tuples.add(cls)
        copiers[cls] = copy_named_tuple
    elif parts.find_base(cls) is object and saving.is_ordinary(cls) and saving.has_only_dict(cls):
        copiers[cls] = copy_instance


vars(copy)["_keep_alive"] = keep_alive
copiers.update({list: copy_list, tuple: copy_tuple, set: copy_set, frozenset: copy_set})
copiers.update({dict: copy_dict, collections.Counter: copy_dict})
copiers[collections.defaultdict] = copy_default_dict
