"""Converts the JSON of gcov to the lines that count.sh prints."""

import json
import os
import re
import sys
from pathlib import Path
from typing import Any


def name_lines(path: str, functions: list[Any]) -> dict[int, str]:
    """Return the name of the outermost function at each line, as the source spells it."""
    source = Path(path).read_text("utf-8").splitlines()
    names: dict[int, str] = {}
    for function in sorted(functions, key=lambda one: -one["start_line"]):
        first = function["start_line"]
        found = re.search(r"(?<=METHOD\()\w+|(?!METHOD)\b\w+(?=[^\w\s]*\()", source[first - 1])
        names |= dict.fromkeys(range(first, function["end_line"] + 1), found[0] if found else "?")
    return names


def main() -> None:
    """Read a line of JSON for each object file."""
    for text in sys.stdin:
        for file in json.loads(text)["files"]:
            path = os.path.relpath(file["file"])
            if path.startswith("bindings/"):
                names = name_lines(path, file["functions"])
                for line in file["lines"]:
                    number = line["line_number"]
                    sys.stdout.write(f"{line['count']} {path} {number} {names.get(number, '?')}\n")


main()
