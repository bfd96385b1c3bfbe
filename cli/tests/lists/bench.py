#!/usr/bin/env python3
"""Times the lists and searches of orders and customers in a shop of 20,000 of each, and in one of 200,000.

Usage: bench.py PROST_BINARY FOLDER

The two shops stay in FOLDER, so a second run does not load them again.
"""

import json
import os
import statistics
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

ROUNDS = 15
FIELDS = {
    "orders": "number total { amount } paymentStatus fulfillmentStatus tags customerRecord { name }",
    "customers": "email name orderCount totalSpent { amount } lastOrder { number } addresses { city }",
}
SEARCHES = [f'q: "{text}"' for text in ["muller", "probst", "ines probst", "nobody", "buyer4711@example.com"]]
PAYMENTS = ["PENDING", "PAID", "REFUND_PENDING", "PARTIALLY_REFUNDED", "REFUNDED", "VOIDED"]
FILTERS = {
    "orders": [
        *(f"view: {view}" for view in ["ALL", "TO_SHIP", "UNPAID", "RETURNS", "CANCELLED", "FAILED_CHECKOUTS"]),
        *(f"view: ALL, paymentStatus: {status}" for status in PAYMENTS),
        *(f"view: ALL, fulfillmentStatus: {status}" for status in ["UNFULFILLED", "PARTIALLY_FULFILLED", "FULFILLED"]),
        *['tag: "gift"', 'tag: "none"', 'q: "P-104711"', *SEARCHES],
    ],
    "customers": ["", "newsletterConsent: true", "hasAccount: true", "minOrders: 2", 'tag: "none"', *SEARCHES],
}


class Shop:
    def __init__(self, size: int, port: int) -> None:
        self.size, self.port, self.token = size, port, ""

    def prost(self, *arguments: str, text: str = "") -> str:
        command = [sys.argv[1], "--data-dir", f"{sys.argv[2]}/{self.size}", *arguments]
        # The loaded orders have no payments to reconcile.
        settings = {**os.environ, "ORDERS_RECONCILE_INTERVAL_S": "86400"}
        return subprocess.run(command, input=text, text=True, check=True, stdout=subprocess.PIPE, env=settings).stdout

    def has(self, rows: str) -> bool:
        return "found" in self.prost("psql", text=f"SELECT 'found' FROM {rows} LIMIT 1;")

    def open(self) -> None:
        self.prost("up", "--detach", "--port", str(self.port))
        if not self.has("orders.order_tags"):
            print(f"loading {self.size} orders and customers", file=sys.stderr)
            self.prost("psql", text=f"SET prost.size = {self.size};" + Path(__file__).with_name("load.sql").read_text())
        while self.has("orders.customer_changes"):
            time.sleep(2)
        self.prost("psql", text="VACUUM ANALYZE;")
        self.log_in()

    def log_in(self) -> None:
        login = 'mutation { loginUser(input: {email: "admin@prost.example", password: "admin-password"}) { token } }'
        self.token = self.ask(login)["loginUser"]["token"]

    def ask(self, query: str) -> Any:
        headers = {"content-type": "application/json"} | ({"authorization": f"Bearer {self.token}"} if self.token else {})
        request = urllib.request.Request(f"http://127.0.0.1:{self.port}/graphql", json.dumps({"query": query}).encode(), headers)
        with urllib.request.urlopen(request) as response:
            result = json.load(response)
        if "errors" in result:
            sys.exit(f"{query}: {result['errors']}")
        return result["data"]

    def time_ms(self, query: str) -> float:
        start = time.perf_counter()
        self.ask(query)
        return (time.perf_counter() - start) * 1000


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    shops = [Shop(20_000, 18400), Shop(200_000, 18500)]
    try:
        for shop in shops:
            shop.open()
        print("| List | 20,000: ms | 200,000: ms | Ratio |\n|---|---|---|---|")
        for name, filters in FILTERS.items():
            for arguments in filters:
                query = f"{{ {name}(first: 25, {arguments}) {{ edges {{ node {{ {FIELDS[name]} }} }} }} }}"
                rounds = [[shop.time_ms(query) for shop in shops] for _ in range(ROUNDS)]
                small, large = (statistics.median(times) for times in zip(*rounds, strict=True))
                print(f"| {name}({arguments}) | {small:.1f} | {large:.1f} | {large / small:.2f} |")
    finally:
        for shop in shops:
            shop.prost("down")


if __name__ == "__main__":
    main()
