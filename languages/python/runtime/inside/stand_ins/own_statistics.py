"""The module statistics, which draws its samples from the node's own generator."""

import statistics

import own_random

statistics.__dict__["random"] = own_random
globals().update({name: getattr(statistics, name) for name in statistics.__all__})
