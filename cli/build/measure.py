#!/usr/bin/env python3
"""Rewrites crates.txt from the report of a first build.

Usage: cargo build --timings -p cli && cli/build/measure.py target/cargo-timings/cargo-timing.html
"""

import json
import re
import sys
from collections import Counter
from pathlib import Path

HEADER = "# Each crate's share of a first build, in ten-thousandths. Written by measure.py, for progress.sh.\n"


def shares(report: str) -> dict[str, int]:
    """Returns the share of each library, including its build script."""
    found = re.search(r"const UNIT_DATA = (\[.*?\n\]);", report, re.DOTALL)
    if found is None:
        sys.exit("this is not a report of cargo build --timings")
    seconds: Counter[str] = Counter()
    for unit in json.loads(found[1]):
        seconds[unit["name"]] += unit["duration"]
    return {name: round(10_000 * own / seconds.total()) for name, own in sorted(seconds.items())}


def main() -> None:
    lines = [f"{name} {share}\n" for name, share in shares(Path(sys.argv[1]).read_text()).items() if share >= 5]
    Path(__file__).with_name("crates.txt").write_text(HEADER + "".join(lines))


if __name__ == "__main__":
    main()
