"""The module random. Without a seed, each number comes from the node's own generator."""

import copyreg
import random as _real
import typing

import simulator

_BITS_PER_DRAW = 32
# Up to this size, one draw chooses from a range evenly enough.
_SMALL_RANGE_MAX = 1 << 20
_FUNCTIONS = """
    betavariate binomialvariate choice choices expovariate gammavariate gauss getrandbits getstate
    lognormvariate normalvariate paretovariate randbytes randint random randrange sample seed
    setstate shuffle triangular uniform vonmisesvariate weibullvariate
"""
_CO_OPTIMIZED = 1

_top_level_generator = _real.Random(0)


def _draw() -> float:
    if (number := simulator.draw()) is not None:
        return number
    frame = simulator.find_program_frame()
    if frame is None or not simulator.is_loading:
        return 0.5
    while frame.f_code.co_flags & _CO_OPTIMIZED and frame.f_back:
        frame = frame.f_back
    simulator.drawing_lines.add(frame.f_lineno)
    return _top_level_generator.random()


class _Seeded(_real.Random):
    def __init__(self, seed: typing.Any = 0) -> None:
        """Has a default, since a copy is created without a seed, which would ask for entropy."""
        super().__init__(seed)


class Random(_real.Random):
    # The standard generator, once the program has given a seed.
    _seeded: _real.Random | None = None

    def seed(self, a: typing.Any = None, version: int = 2) -> None:
        self._seeded = None if a is None else _Seeded(a)

    def random(self) -> float:
        return self._seeded.random() if self._seeded else _draw()

    def getrandbits(self, k: int, /) -> int:
        if self._seeded:
            return self._seeded.getrandbits(k)
        if k < 0:
            raise ValueError("number of bits must be non-negative")
        bits = 0
        for _ in range(0, k, _BITS_PER_DRAW):
            bits = bits << _BITS_PER_DRAW | int(_draw() * 2**_BITS_PER_DRAW)
        return bits >> -k % _BITS_PER_DRAW

    def _randbelow(self, n: int) -> int:
        """Scales the number, so that the lowest and highest draws give the ends of the range."""
        if self._seeded:
            return self._seeded.randrange(n)
        if n <= _SMALL_RANGE_MAX:
            return int(_draw() * n)
        length = n.bit_length() + _BITS_PER_DRAW
        return self.getrandbits(length) * n >> length

    def gauss(self, mu: float = 0.0, sigma: float = 1.0) -> float:
        if self._seeded:
            return self._seeded.gauss(mu, sigma)
        # The standard method keeps a second number for the next call.
        self.gauss_next = None
        return super().gauss(mu, sigma)

    def getstate(self) -> typing.Any:
        return self._seeded and self._seeded.getstate()

    def setstate(self, state: typing.Any) -> None:
        self.seed(state and 0)
        if self._seeded:
            self._seeded.setstate(state)

    def __reduce__(self) -> typing.Any:
        return vars(copyreg)["__newobj__"], (type(self),), vars(self) | {"gauss_next": None}

    def __setstate__(self, state: dict[str, object]) -> None:
        vars(self).update(state)

    def __repr__(self) -> str:
        return f"Random(state={hash(self.getstate()):x})" if self._seeded else "Random()"


class SystemRandom(Random):
    def seed(self, a: typing.Any = None, version: int = 2) -> None:
        pass


class _ModuleRandom(Random):
    """The generator behind the module's functions. Each node has its own `_seeded`."""

    def seed(self, a: typing.Any = None, version: int = 2) -> None:
        super().seed(a)
        if a is not None and simulator.is_loading:
            simulator.write(
                "random.seed() at the top level counts only there. Runs repeat without it, and "
                "separate processes would all draw the same numbers with it."
            )

    def __reduce__(self) -> str:
        return "_module_random"


_module_random = _ModuleRandom()
simulator.variables.append((_module_random, "_seeded"))
simulator.after_loading.append(_module_random.seed)
globals().update({name: getattr(_module_random, name) for name in _FUNCTIONS.split()})
