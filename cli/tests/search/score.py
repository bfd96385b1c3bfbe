#!/usr/bin/env python3
"""Counts the queries that find a right product among the first three, and prints the others.

    prost import shopify-bicycles.csv
    cli/tests/search/score.py http://localhost:8080 cli/tests/search/bicycles.tsv
"""
import json
import sys
from fnmatch import fnmatch
from urllib.request import Request, urlopen

QUERY = "query($text: String) { products(first: 3, filter: {q: $text, grouped: true}) { edges { node { group { slug } } } } }"


def search(shop, text):
    body = json.dumps({"query": QUERY, "variables": {"text": text}}).encode()
    with urlopen(Request(f"{shop}/graphql", body, {"content-type": "application/json"})) as response:
        return [edge["node"]["group"]["slug"] for edge in json.load(response)["data"]["products"]["edges"]]


shop, path = sys.argv[1:]
with open(path, encoding="utf-8") as file:
    cases = [line.rstrip("\n").split("\t") for line in file if not line.startswith("#")]
in_three = first = 0
for text, patterns in cases:
    found = search(shop, text)
    right = [any(fnmatch(slug, pattern) for pattern in patterns.split()) for slug in found]
    in_three += any(right)
    first += any(right[:1])
    if not any(right):
        print(f"{text}: {', '.join(found) or 'nothing'}")
print(f"Of {len(cases)} queries, {in_three} have a right product in the first three, and {first} have it first")
