"""The module logging.handlers. Its files are the program's output."""

import own_logging

RotatingFileHandler = TimedRotatingFileHandler = WatchedFileHandler = own_logging.FileHandler
