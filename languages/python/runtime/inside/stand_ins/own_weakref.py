"""The module weakref, with strong references: the collector's timing depends on earlier runs."""


class ref[Value]:
    def __init__(self, value: Value, _callback: object = None) -> None:
        self.value = value

    def __call__(self) -> Value:
        return self.value

    def __eq__(self, other: object) -> bool:
        return isinstance(other, ref) and other.value == self.value

    def __hash__(self) -> int:
        return hash(self.value)


def proxy[Value](value: Value, _callback: object = None) -> Value:
    return value


ReferenceType = WeakMethod = ref
WeakKeyDictionary = WeakValueDictionary = dict
WeakSet = set
