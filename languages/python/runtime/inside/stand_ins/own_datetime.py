"""The classes of the module datetime that read the node's clock. Its time zone is UTC."""

import datetime as _real
import typing

import own_time
import refusals


class date(_real.date):
    __slots__ = ()

    @classmethod
    def today(cls) -> typing.Self:
        return cls.fromtimestamp(own_time._read())

    @classmethod
    def fromtimestamp(cls, timestamp: float, /) -> typing.Self:
        return cls.fromordinal(own_time._to_date(timestamp).toordinal())


class datetime(_real.datetime):
    __slots__ = ()
    strptime: typing.Any = refusals.Unavailable("datetime.strptime")

    @classmethod
    def now(cls, tz: _real.tzinfo | None = None) -> typing.Self:
        return cls.fromtimestamp(own_time._read(), tz)

    @classmethod
    def today(cls) -> typing.Self:
        return cls.now()

    @classmethod
    def utcnow(cls) -> typing.Self:
        return cls.now()

    @classmethod
    def fromtimestamp(cls, timestamp: float, tz: _real.tzinfo | None = None) -> typing.Self:
        naive = cls(1970, 1, 1) + _real.timedelta(seconds=timestamp)
        return naive if tz is None else naive.astimezone(tz)

    @classmethod
    def utcfromtimestamp(cls, t: float, /) -> typing.Self:
        return cls.fromtimestamp(t)

    def timestamp(self) -> float:
        return _real.datetime.timestamp(self.astimezone())

    def astimezone(self, tz: _real.tzinfo | None = None) -> typing.Any:
        aware = self if self.tzinfo else self.replace(tzinfo=_real.UTC)
        return _real.datetime.astimezone(aware, tz or _real.UTC)
