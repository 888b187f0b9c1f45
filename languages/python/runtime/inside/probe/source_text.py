"""Converts the syntax tree's columns, which count bytes, to the host's UTF-16 units."""

import itertools
import re
import tokenize
from typing import Any


class SourceText:
    def __init__(self, source: str) -> None:
        self._mark = "\ufeff" if source.startswith("\ufeff") else ""
        # `splitlines` would also split at a form feed, which ends no line of code.
        self._lines = re.findall(r"[^\r\n]*(?:\r\n?|\n|\Z)", source.removeprefix(self._mark))
        ends = itertools.accumulate(map(count_units, self._lines))
        self._starts = [0, *(len(self._mark) + end for end in ends)]

    def locate(self, node: Any) -> dict[str, Any]:
        """Returns the fields of a `Site` that say where it is."""
        column = self._convert(node.lineno, node.col_offset)
        end_column = self._convert(node.end_lineno, node.end_col_offset)
        return {
            "start": self._starts[node.lineno - 1] + column,
            "end": self._starts[node.end_lineno - 1] + end_column,
            "line": node.lineno,
            "endLine": node.end_lineno,
            "column": column,
            "endColumn": end_column,
        }

    def find_word(self, word: str, line: int, column: int) -> dict[str, Any]:
        """Returns the next place of a word that has no node, as the attributes of a node."""
        pattern = re.compile(rb"(?<!\w)%b(?!\w)" % word.encode())
        span = column, column
        for number, text in enumerate(self._lines[line - 1 :], line):
            code = text.encode()
            start = column if number == line else 0
            if (found := pattern.search(code, start)) and b"#" not in code[start : found.start()]:
                line, span = number, found.span()
                break
        return {
            "lineno": line,
            "end_lineno": line,
            "col_offset": span[0],
            "end_col_offset": span[1],
        }

    def blank_comments(self) -> str:
        lines = self._lines.copy()
        normalized = (line.rstrip("\r\n") + "\n" for line in self._lines)
        for kind, text, (number, start), _, _ in tokenize.generate_tokens(normalized.__next__):
            if kind == tokenize.COMMENT:
                line = lines[number - 1]
                lines[number - 1] = (
                    line[:start] + " " * count_units(text) + line[start + len(text) :]
                )
        return self._mark + "".join(lines)

    def _convert(self, line: int, offset: int) -> int:
        text = self._lines[line - 1]
        column = offset if text.isascii() else count_units(text.encode()[:offset].decode())
        return column + len(self._mark) if line == 1 else column


def count_units(text: str) -> int:
    return len(text) if text.isascii() else sum(1 + (each > "\uffff") for each in text)
