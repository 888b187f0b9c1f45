"""Gives each node its own context of the module decimal, with the precision and the flags."""

import decimal

import simulator


class _Current:
    context = property(lambda _: decimal.getcontext(), lambda _, value: decimal.setcontext(value))


simulator.variables.append((_Current(), "context"))
