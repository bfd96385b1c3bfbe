"""An app with courier rates by weight, and a checkout rule against PO boxes. Needs only Python 3.10."""

import base64
import hmac
import json
import math
import os
import re
import sys
import time
from decimal import Decimal
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import TypedDict

SECRET = os.environ.get("APP_SECRET") or sys.exit("Set APP_SECRET to the app's secret")
KEY = base64.b64decode(SECRET.removeprefix("whsec_"))
MAX_AGE_S = 300
MAX_REQUEST_BYTES = 5_000_000

# The base price, and the price per started kilogram.
TARIFFS = {"EUR": (Decimal("6.90"), Decimal("1.20")), "USD": (Decimal("7.90"), Decimal("1.40"))}
MAX_WEIGHT_KG = 30
PO_BOX = re.compile(r"\b(p\.? ?o\.? ?box|postfach)\b", re.IGNORECASE)
NO_PO_BOXES = {"en": "We cannot deliver to a PO box.", "de": "Wir liefern nicht an Postfächer."}


class Line(TypedDict):
    quantity: int
    weightGrams: int
    requiresShipping: bool


class Shipping(TypedDict):
    pickup: bool


class Purchase(TypedDict):
    """The fields that this app uses. docs/apps-openapi.json describes all of them."""

    currencyCode: str
    language: str
    lines: list[Line]
    shippingAddress: dict[str, str | None]


class Checkout(Purchase):
    shipping: Shipping | None


def shipping_options(purchase: Purchase) -> list[dict[str, object]]:
    grams = sum(line["weightGrams"] * line["quantity"] for line in purchase["lines"] if line["requiresShipping"])
    kilograms, currency = max(1, math.ceil(grams / 1000)), purchase["currencyCode"]
    if currency not in TARIFFS or kilograms > MAX_WEIGHT_KG:
        return []
    base, per_kilogram = TARIFFS[currency]
    price = {"amount": str(base + per_kilogram * kilograms), "currencyCode": currency}
    return [{"id": "courier", "name": "Courier", "price": price, "minDays": 1, "maxDays": 2}]


def checkout_errors(checkout: Checkout) -> list[dict[str, str]]:
    shipping, address = checkout["shipping"], checkout["shippingAddress"]
    if shipping and not shipping["pickup"] and any(PO_BOX.search(address[line] or "") for line in ("line1", "line2")):
        return [{"message": NO_PO_BOXES.get(checkout["language"], NO_PO_BOXES["en"])}]
    return []


def is_signed(headers: Message, body: bytes) -> bool:
    """Verifies a Standard Webhooks signature, as the package `standardwebhooks` would."""
    timestamp = headers.get("webhook-timestamp", "")
    if not timestamp.isdecimal() or abs(time.time() - float(timestamp)) > MAX_AGE_S:
        return False
    content = f"{headers['webhook-id']}.{timestamp}.".encode() + body
    expected = b"v1," + base64.b64encode(hmac.digest(KEY, content, "sha256"))
    return any(hmac.compare_digest(expected, given) for given in headers.get("webhook-signature", "").encode().split())


class App(BaseHTTPRequestHandler):
    timeout = 10

    def do_POST(self) -> None:
        length = self.headers.get("content-length", "")
        if not length.isdecimal() or int(length) > MAX_REQUEST_BYTES:
            return self.reply(400, {})
        body = self.rfile.read(int(length))
        if not is_signed(self.headers, body):
            return self.reply(401, {})
        match json.loads(body):
            case {"type": "shipping.rates", "data": purchase}:
                self.reply(200, {"options": shipping_options(purchase)})
            case {"type": "checkout.validate", "data": checkout}:
                self.reply(200, {"errors": checkout_errors(checkout)})
            case _:
                self.reply(400, {})

    def reply(self, status: int, body: object) -> None:
        self.send_response(status)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


class Server(ThreadingHTTPServer):
    # The default of 5 is too few for the shop's 32 calls at once per capability.
    request_queue_size = 128


if __name__ == "__main__":
    server = Server(("127.0.0.1", int(os.environ.get("PORT", "4100"))), App)
    print(f"listening on http://127.0.0.1:{server.server_port}/", flush=True)
    server.serve_forever()
