#!/usr/bin/env python3
"""Adds PostgreSQL's files to a recorded piece of a continuous backup. See README.md.

Usage: fill_piece.py PIECE DATA_FOLDER [FILE]

Without FILE, it adds the files of a base backup. Releases name each entry by its path in the data folder.
"""

import os
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path


def base_files() -> Iterator[Path]:
    for path in Path().rglob("*"):
        if path.parts[0] != "pg_wal" and not path.name.startswith(("postmaster.", ".s.PGSQL.", "pg_internal.init")):
            yield path


with zipfile.ZipFile(sys.argv[1], "a") as piece:
    os.chdir(sys.argv[2])
    for file in sys.argv[3:] or base_files():
        piece.write(file)
