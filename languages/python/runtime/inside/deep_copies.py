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

type Memo = dict[int, Any]

copiers: dict[type, Any] = vars(copy)["_deepcopy_dispatch"]
copy_list_slowly, copy_tuple_slowly = copiers[list], copiers[tuple]
# The classes whose instances are their own copies, and the tuples for which that can be true.
atoms: set[type] = set(vars(copy)["_atomic_types"])
tuples: set[type] = {tuple}
are_atoms, are_tuples, flatten = atoms.issuperset, tuples.issuperset, chain.from_iterable


def are_fixed(values: Collection[Any]) -> bool:
    """Returns True only if no value needs a copy. It looks no deeper than a tuple in a tuple."""
    if are_atoms(map(type, values)):
        return True
    if not are_tuples(map(type, values)):
        return False
    if are_atoms(map(type, flatten(values))):
        return True
    nested = [each for each in flatten(values) if type(each) not in atoms]
    return are_tuples(map(type, nested)) and are_atoms(map(type, flatten(nested)))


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


def copy_dict(value: dict[Any, Any], memo: Memo, target: Any = None) -> object:
    """`target` is the empty copy, if the caller has created it."""
    if target is None:
        target = memo[id(value)] = dict.__new__(type(value))
    has_fixed_keys = are_atoms(map(type, value)) or are_fixed(value)
    if has_fixed_keys and (are_atoms(map(type, value.values())) or are_fixed(value.values())):
        dict.update(target, value)
        return target
    for key, part in value.items():
        target[key if has_fixed_keys else copy.deepcopy(key, memo)] = copy.deepcopy(part, memo)
    return target


def copy_default_dict(value: collections.defaultdict[Any, Any], memo: Memo) -> object:
    target = memo[id(value)] = collections.defaultdict(copy.deepcopy(value.default_factory, memo))
    return copy_dict(value, memo, target)


def copy_instance(value: object, memo: Memo) -> object:
    target = memo[id(value)] = object.__new__(type(value))
    attributes = value.__dict__
    if are_atoms(map(type, attributes.values())):
        target.__dict__.update(attributes)
    else:
        copy_dict(attributes, memo, target.__dict__)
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


copy.__dict__["_keep_alive"] = keep_alive
copiers.update({list: copy_list, tuple: copy_tuple, set: copy_set, frozenset: copy_set})
copiers.update({dict: copy_dict, collections.Counter: copy_dict})
copiers[collections.defaultdict] = copy_default_dict
