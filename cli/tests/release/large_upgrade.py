#!/usr/bin/env python3
"""Times the checkouts of a large shop on release 0.6.0 while a newer build migrates its database.

Usage: large_upgrade.py OLD_BINARY NEW_BINARY NEW_FOLDER [ORDERS]

ORDERS is a million by default, which needs 5 GB. The shop stays in NEW_FOLDER. The exit code is 1 if a checkout fails,
takes over 5 seconds from the cart to its confirmation, or is missing from the books.
"""

import json
import os
import subprocess
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

PORT = 18600
SHOPPERS = 4
LIMIT_S = 5
ADDRESS = {"fullName": "Erika Example", "line1": "1 Example Street", "city": "Example", "postalCode": "12345", "countryCode": "DE"}
MISSING = """SELECT (SELECT count(*) FROM orders.timeline t WHERE event = 'OrderConfirmed'
                     AND NOT EXISTS (SELECT FROM orders.sales WHERE order_id = t.order_id))
                  + (SELECT count(*) FROM orders.orders o
                     WHERE NOT EXISTS (SELECT FROM orders.customer_changes WHERE user_id = o.user_id)
                     AND NOT EXISTS (SELECT FROM orders.customer_users WHERE user_id = o.user_id));"""


def prost(binary: str, *arguments: str, text: str = "") -> str:
    # The loaded orders have no sagas or stock reservations to reconcile.
    settings = {name: os.environ[name] for name in ["PATH", "HOME"]} | {"ORDERS_RECONCILE_INTERVAL_S": "86400"}
    command = [binary, "--data-dir", sys.argv[3], *arguments]
    return subprocess.run(command, input=text, text=True, check=True, stdout=subprocess.PIPE, env=settings).stdout


def psql(binary: str, sql: str) -> str:
    return prost(binary, "psql", text=f"\\set ON_ERROR_STOP on\n\\set QUIET on\n\\t on\n{sql}")


def graphql(token: str, query: str, **variables: Any) -> Any:
    headers = {"content-type": "application/json"} | ({"authorization": f"Bearer {token}"} if token else {})
    body = json.dumps({"query": query, "variables": variables}).encode()
    with urllib.request.urlopen(urllib.request.Request(f"http://127.0.0.1:{PORT}/graphql", body, headers), timeout=60) as response:
        result = json.load(response)
    assert "errors" not in result, result
    return result["data"]


def mutate(token: str, name: str, selection: str, /, **fields: Any) -> Any:
    query = f"mutation($input: {name[0].upper()}{name[1:]}Input!) {{ {name}(input: $input) {{ {selection} userErrors {{ message }} }} }}"
    payload = graphql(token, query, input=fields)[name]
    assert not payload["userErrors"], payload
    return payload


def checkout_s(token: str, product: str) -> float:
    start = time.monotonic()
    cart = mutate(token, "addToCart", "cart { id }", productId=product, quantity=1)["cart"]["id"]
    order = mutate(token, "checkout", "order { id }", cartId=cart, paymentMethod="pm_card_visa", shippingAddress=ADDRESS)["order"]["id"]
    while (status := graphql(token, "query($id: ID!) { order(id: $id) { status } }", id=order)["order"]["status"]) != "CONFIRMED":
        assert time.monotonic() - start < 60, f"order {order} is {status}"
        time.sleep(0.1)
    return time.monotonic() - start


def keep_buying(token: str, product: str, stop: threading.Event) -> list[float]:
    times = [checkout_s(token, product)]
    while not stop.wait(0.3):
        times.append(checkout_s(token, product))
    return times


def summary(times: list[float]) -> str:
    return f"{len(times)} checkouts, median {sorted(times)[len(times) // 2]:.2f} s, slowest {max(times):.2f} s"


def measure(new: str) -> bool:
    admin = mutate("", "loginUser", "token", email="admin@prost.example", password="admin-password")["token"]
    tea = {"name": "Tea", "sku": "UPGRADE", "stockQuantity": 100_000, "price": {"amount": "3.00", "currencyCode": "EUR"}}
    product = mutate(admin, "createProduct", "product { id }", **tea)["product"]["id"]
    tokens = [mutate("", "continueAsGuest", "token", email=f"guest{n}@example.com")["token"] for n in range(SHOPPERS)]
    print("Before:", summary([checkout_s(token, product) for token in tokens * 5]))
    stop = threading.Event()
    with ThreadPoolExecutor(SHOPPERS) as pool:
        shoppers = [pool.submit(keep_buying, token, product, stop) for token in tokens]
        try:
            steps = json.loads(prost(new, "migrate", "up", "--json"))
        finally:
            stop.set()
    print(f"{len(steps)} migrations in {sum(step['duration_ms'] for step in steps) / 1000:.0f} s")
    for step in steps:
        if step["duration_ms"] >= 500:
            print("  {schema} {version:04} {name}: {duration_ms} ms".format(**step))
    times = [seconds for shopper in shoppers for seconds in shopper.result()]
    missing = int(psql(new, MISSING))
    print(f"During: {summary(times)}\nMissing sales and buyers: {missing}")
    return max(times) <= LIMIT_S and missing == 0


def main() -> None:
    if len(sys.argv) not in (4, 5) or Path(sys.argv[3]).exists():
        sys.exit(__doc__)
    old, new = sys.argv[1:3]
    size = int(sys.argv[4]) if len(sys.argv) == 5 else 1_000_000
    start = ["up", "--detach", "--port", str(PORT)]
    try:
        prost(old, *start)
        prost(old, "down")
        print(f"loading {size} orders", file=sys.stderr)
        psql(old, f"SET prost.size = {size};\n" + Path(__file__).with_name("large_shop.sql").read_text())
        prost(old, *start)
        sys.exit(0 if measure(new) else 1)
    finally:
        prost(old, "down")


if __name__ == "__main__":
    main()
