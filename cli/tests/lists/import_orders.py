#!/usr/bin/env python3
"""Times the import of 10,000 and 100,000 Shopify orders, each into a new shop in which a shopper keeps buying.

Usage: import_orders.py PROST_BINARY FOLDER [SMALLER_NUMBER_OF_ORDERS]

The file is uploaded as the console does it, so the peak memory is that of the whole shop's process. Linux only.
"""

import json
import statistics
import sys
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from bench import Shop

SAMPLE = Path(__file__).resolve().parents[3] / "tests/services/import_files/fixtures/shop/orders.csv"
ADDRESS = '{fullName: "Ada Example", line1: "1 Example Street", city: "Berlin", postalCode: "10115", countryCode: "DE"}'


def export(orders: int) -> bytes:
    """Orders with 79 columns and two items, three per customer."""
    headings, *_, first, second = SAMPLE.read_text().splitlines(keepends=True)
    rows = (
        (first + second)
        .replace("#1001", f"#{1001 + n}")
        .replace("ada@", f"buyer{n % (orders // 3)}@")
        .replace("2024-05-01", str(date(2020, 1, 1) + timedelta(days=n // 50)))
        for n in reversed(range(orders))
    )
    return (headings + "".join(rows)).encode()


def mutate(shop: Shop, name: str, arguments: str, field: str, selection: str = "id") -> Any:
    payload = shop.ask(f"mutation {{ {name}(input: {{{arguments}}}) {{ {field} {{ {selection} }} userErrors {{ message }} }} }}")[name]
    return payload[field] or sys.exit(f"{name}: {payload}")


def wait(shop: Shop, field: str, key: str, wanted: str, interval_s: float) -> None:
    while (status := shop.ask(f'{{ {field}(id: "{key}") {{ status }} }}')[field]["status"]) != wanted:
        if status in ["FAILED", "CANCELLED"]:
            sys.exit(f"{field} {key} is {status}")
        time.sleep(interval_s)


def import_s(shop: Shop, file: bytes) -> float:
    start = time.perf_counter()
    job = mutate(shop, "createProductImport", f'fileName: "orders.csv", sizeBytes: {len(file)}', "productImport", "id chunkBytes")
    headers = {"authorization": f"Bearer {shop.token}", "content-type": "application/octet-stream"}
    for number, offset in enumerate(range(0, len(file), job["chunkBytes"])):
        url = f"http://127.0.0.1:{shop.port}/imports/{job['id']}/chunks/{number}"
        urllib.request.urlopen(urllib.request.Request(url, file[offset : offset + job["chunkBytes"]], headers, method="PUT")).close()
    for step, status in [("previewProductImport", "READY"), ("startProductImport", "COMPLETED")]:
        mutate(shop, step, f'id: "{job["id"]}"', "productImport")
        wait(shop, "productImport", job["id"], status, 0.1)
    return time.perf_counter() - start


def purchase_ms(shop: Shop, product: str) -> float:
    time.sleep(0.1)
    start = time.perf_counter()
    cart = mutate(shop, "addToCart", f'productId: "{product}", quantity: 1', "cart")
    order = mutate(shop, "checkout", f'cartId: "{cart["id"]}", paymentMethod: "pm_card_visa", shippingAddress: {ADDRESS}', "order")
    wait(shop, "order", order["id"], "CONFIRMED", 0.01)
    return (time.perf_counter() - start) * 1000


def measure(shop: Shop, folder: Path) -> float:
    shop.log_in()
    cap = 'name: "Cap", sku: "CAP-S", stockQuantity: 1000000, price: {amount: "10.00", currencyCode: "EUR"}'
    product = mutate(shop, "createProduct", cap, "product")["id"]
    idle = [purchase_ms(shop, product) for _ in range(10)]
    file, busy = export(shop.size), []
    with ThreadPoolExecutor() as pool:
        job = pool.submit(import_s, shop, file)
        while not job.done():
            busy.append(purchase_ms(shop, product))
    seconds = job.result()
    totals = shop.ask("{ importedOrderReport { totals { orders } } }")["importedOrderReport"]["totals"]
    if totals != [{"orders": shop.size}]:
        sys.exit(f"the shop has {totals}, not {shop.size} orders")
    pid = json.loads((folder / "shop.json").read_text())["pid"]
    peak_kb = int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0])
    print(f"{shop.size} orders ({len(file) / 2**20:.0f} MB): {seconds:.1f} s with upload and preview, peak {peak_kb / 1024:.0f} MB")
    median, before = statistics.median(busy), statistics.median(idle)
    print(f"  {len(busy)} purchases meanwhile: median {median:.0f} ms ({before:.0f} ms before), slowest {max(busy):.0f} ms")
    return seconds


def main() -> None:
    if len(sys.argv) not in [3, 4]:
        sys.exit(__doc__)
    size, times = int(sys.argv[3]) if sys.argv[3:] else 10_000, []
    for shop in [Shop(size, 18600), Shop(10 * size, 18700)]:
        folder = Path(sys.argv[2], str(shop.size))
        if folder.exists():
            sys.exit(f"{folder} exists; choose another folder")
        try:
            shop.prost("up", "--detach", "--port", str(shop.port))
            times.append(measure(shop, folder))
        finally:
            shop.prost("reset", "--yes")
    print(f"Ratio: {times[1] / times[0]:.1f}")


main()
