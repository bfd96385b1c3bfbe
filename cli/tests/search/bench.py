#!/usr/bin/env python3
"""Times the import of a large catalogue, and searches in it.

Usage: bench.py PROST_BINARY FOLDER SHOPIFY_CSV VARIANTS WORD...

The file is repeated under new handles and SKUs. The shop stays in FOLDER, so a second run only searches.
"""

import csv
import json
import statistics
import subprocess
import sys
import time
from pathlib import Path
from urllib.request import Request, urlopen

PORT, ROUNDS = "8470", 9
SEARCH = """query($q: String) { products(first: 24, filter: {q: $q, grouped: true}) {
    edges { node { name price { amount } } } %s } }"""
FACETS = "totalCount facets { inStock minPrice { amount } categories { count } }"
binary, folder, sample, variants, *words = sys.argv[1:]


def prost(*arguments: str, text: str = "") -> None:
    command = [binary, "--data-dir", f"{folder}/shop", *arguments]
    subprocess.run(command, input=text, text=True, check=True, stdout=subprocess.DEVNULL)


def write_catalogue(path: Path) -> None:
    with open(sample, encoding="utf-8", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["Variant Price"]]
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, [name for name in rows[0] if "Image" not in name], extrasaction="ignore")
        writer.writeheader()
        for number in range(int(variants)):
            row, copy = rows[number % len(rows)], number // len(rows)
            writer.writerow({**row, "Handle": f"{row['Handle']}-{copy}", "Variant SKU": f"S{number}", "Variant Barcode": ""})


def median_ms(word: str, fields: str) -> float:
    times = []
    for number in range(ROUNDS):
        # Punctuation is ignored by the search, but not by the caches.
        text = word + ("," if fields else ".") * (number + 1)
        body = json.dumps({"query": SEARCH % fields, "variables": {"q": text}}).encode()
        begin = time.perf_counter()
        with urlopen(Request(f"http://127.0.0.1:{PORT}/graphql", body, {"content-type": "application/json"})) as response:
            found = json.load(response)
        times.append(1000 * (time.perf_counter() - begin))
        assert "errors" not in found, found
    return statistics.median(times)


catalogue = Path(folder) / "products.csv"
catalogue.parent.mkdir(exist_ok=True)
prost("up", "--no-seed", "--detach", "--port", PORT)
try:
    if not catalogue.exists():
        write_catalogue(catalogue)
        begin = time.perf_counter()
        prost("import", str(catalogue), "--yes")
        print(f"import: {time.perf_counter() - begin:.1f} s")
        prost("psql", text="VACUUM ANALYZE;")
    for word in words:
        print(f"{word}: {median_ms(word, ''):.0f} ms, with facets {median_ms(word, FACETS):.0f} ms")
finally:
    prost("down")
