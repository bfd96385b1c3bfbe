#!/usr/bin/env python3
"""Records the interfaces and sample data of a release. See README.md.

Usage: snapshot.py BINARY CHECKOUT OUTPUT_FOLDER
"""

import base64
import contextlib
import datetime
import functools
import hashlib
import hmac
import http.server
import itertools
import json
import os
import re
import shutil
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
import zipfile
from collections.abc import Iterator
from email import message_from_bytes, policy
from pathlib import Path
from typing import Any, ClassVar

BINARY, CHECKOUT, OUTPUT = (Path(argument).resolve() for argument in sys.argv[1:])
SERVICES = ["gateway", "products", "cart", "users", "orders", "payments", "analytics"]
CAPABILITIES = ["CHECKOUT_RULES", "SHIPPING_RATES", "TAX", "PAYMENT", "DISCOUNTS", "LABELS", "PANELS"]
PASSWORD = "an example password"
SECRET = "an example secret of at least 32 bytes"
PATH = {"PATH": os.environ["PATH"]}


def run(*command, **options):
    return subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE, **options).stdout


def write(name, text):
    (OUTPUT / name).parent.mkdir(parents=True, exist_ok=True)
    (OUTPUT / name).write_text(text)


def wait_for(description, condition):
    deadline = time.monotonic() + 90
    while not condition():
        assert time.monotonic() < deadline, f"timed out waiting for {description}"
        time.sleep(0.1)


def now() -> str:
    return datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")


def day(days_ahead: int) -> str:
    return str(datetime.datetime.now(datetime.timezone.utc).date() + datetime.timedelta(days=days_ahead))


def wait_for_settings() -> None:
    """Other processes notice new settings within about a second."""
    time.sleep(3)


# ---- Commands ----

HIDDEN_COMMANDS = ["probe", "servers"]
# Values that --help does not list, by command and argument.
UNLISTED_VALUES = {
    "serve SERVICE": SERVICES + ["all"],
    "import --currency": ["EUR"],
    "import --map": ["Artikelnummer=SKU", "Notiz="],
    "import --decimal-separator": [".", ","],
    "export --decimal-separator": [".", ","],
    "import --shopify": ["https://shop.example.com"],
    **{f"{command} --continue-after": ["P-100250", "INV-2026-000123"] for command in ["restore", "numbers"]},
    "restore --at": ["2026-01-31T13:30:00Z", "2026-01-31T14:30+01:00"],
    "erase invoices --before": ["2016-01-01"],
    "apps check URL": ["https://app.invalid/"],
    "apps check --capability": CAPABILITIES,
    "apps check --currency": ["EUR"],
    "saga list --status": ["PENDING", "CART_VALIDATED", "INVENTORY_RESERVED", "PAYMENT_PROCESSED", "CONFIRMED", "SHIPPED", "DELIVERED", "FAILED", "COMPENSATED", "CANCELLING", "CANCELLED", "STUCK", "stuck"],
}
# An argument is recorded with the first of these that it accepts, and with the id if it accepts that too.
SAMPLE_VALUES = ["example", "1", "1000", "127.0.0.1", "12345678"]
SAMPLE_ID = "01989c4e-7f3a-7c21-b5d0-2f6a4e8c9b13"


def parses(words):
    return subprocess.run([BINARY, *words, "--help"], capture_output=True, env=PATH, check=False).returncode == 0


def values_of(command, name, description, prefix):
    listed = re.search(r"\[possible values: (.*?)\]", description)
    values = (listed[1].split(", ") if listed else []) + UNLISTED_VALUES.get(" ".join([*command, name]), [])
    if values:
        return values
    accepted = [value for value in [*SAMPLE_VALUES, SAMPLE_ID] if parses([*command, prefix + value])]
    assert accepted, f"no sample value for {command} {name}"
    return accepted[:1] + ([SAMPLE_ID] if accepted[0] != "example" and SAMPLE_ID in accepted[1:] else [])


def command_blocks(command):
    text = run(BINARY, *command, "-h", env=PATH)
    section = lambda title: "".join(re.findall(rf"^{title}:\n((?:  .*\n)+)", text, re.MULTILINE))
    calls, earlier = [], []
    for name, repeats, description in re.findall(r"^  [<\[](\w+)[>\]](\.\.\.)?(.*)", section("Arguments"), re.MULTILINE):
        if f"[-- <{name}>" in text:
            continue
        values = values_of(command, name, description, "")
        calls += [[*earlier, value] for value in values] + ([[*earlier, values[0], values[-1]]] if repeats else [])
        earlier.append(values[0])
    for short, flag, value, description in re.findall(r"^ +(?:(-\w), )?(--[\w-]+)( <\S+>)?(.*)", section("Options"), re.MULTILINE):
        suffixes = [f"={one}" for one in values_of(command, flag, description, f"{flag}=")] if value else [""]
        if flag != "--help" or not command:
            calls += [[name + suffix] for name in filter(None, [short, flag]) for suffix in suffixes]
    for call in calls:
        assert parses(command + call), command + call
    yield "".join([re.search(r"^Usage: \S+(.*)", text, re.MULTILINE).expand(r"prost\1\n"), *(f"  {' '.join(call)}\n" for call in calls)])
    for name in re.findall(r"^  (\S+)", section("Commands"), re.MULTILINE) + ([] if command else HIDDEN_COMMANDS):
        if name != "help":
            yield from command_blocks([*command, name])


# ---- Settings ----

# Values for settings without a default, and the further values of settings that are a choice.
SETTING_VALUES = {
    "DATABASE_URL": ["postgres://user:password@db.invalid/prost", "postgresql://user@db.invalid/prost?sslmode=verify-full"],
    "AMQP_URL": ["amqp://user:password@broker.invalid/shop", "amqps://user:password@broker.invalid/shop", "amqp://user:password@a.invalid:5672,b.invalid:5672/shop"],
    "REDIS_URL": ["redis://cache.invalid/", "rediss://:password@cache.invalid/"],
    "<SERVICE>_DATABASE_URL": ["postgres://user:password@db.invalid/prost"],
    **{f"{prefix}DATABASE_POOL_{name}": ["5"] for prefix in ["", "<SERVICE>_"] for name in ["MAX", "WARM"]},
    "DATABASE_ROLE_PREFIX": ["shop"],
    "<SERVICE>_AMQP_URL": ["amqp://user:password@broker.invalid/shop"],
    "<SERVICE>_PORT": ["9000"],
    "<SERVICE>_URL": ["http://service.invalid:9000"],
    "TRUSTED_PROXIES": ["10.0.0.0/8,::1"],
    "CORS_ALLOWED_ORIGINS": ["https://shop.example.com,https://www.example.com"],
    "RATE_LIMIT_PER_ADDRESS": ["600"],
    "DEMO": ["true"],
    "JWT_SECRET": [SECRET],
    "JWT_SECRET_PREVIOUS": [f"{SECRET}, rotated"],
    "SECRETS_KEY": [f"{SECRET}, for secrets".replace(" ", "-")],
    "SECRETS_KEY_PREVIOUS": [f"{SECRET}, rotated".replace(" ", "-")],
    "SECRETS_KEY_FILE": [".secrets-key"],
    "CONSOLE_CONNECTIONS": ["off", "local"],
    "IMAGES_TO": ["s3://example/images"],
    "BACKUP_TO": ["s3://example/backups", "/var/backups/prost"],
    "BACKUP_AGE_RECIPIENT": ["age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"],
    "BACKUP_BEFORE_MIGRATE": ["false"],
    "BACKUP_CONTINUOUS": ["true"],
    "BACKUP_ALLOW_PRIVATE": ["true"],
    **{f"AWS_{name}": ["example"] for name in ["ACCESS_KEY_ID", "SECRET_ACCESS_KEY", "SESSION_TOKEN"]},
    "AWS_ENDPOINT_URL": ["https://storage.invalid"],
    "ALERT_URL": ["https://alerts.invalid/prost"],
    "PROBLEMS_DISK_PATH": ["."],
    **{f"PAYPAL_{name}": ["example"] for name in ["CLIENT_ID", "CLIENT_SECRET", "WEBHOOK_ID"]},
    "PAYPAL_MODE": ["sandbox", "live"],
    "PAYPAL_API_BASE": ["https://paypal.invalid"],
    "BCRYPT_THREADS": ["2"],
    "PRODUCTS_EVENT_VERSION": ["2"],
    "PRODUCTS_IMAGE_HOSTS": ["any"],
    "WEBHOOKS_ALLOW_PRIVATE": ["true"],
    "LOGIN_ALLOW_PRIVATE": ["true"],
    "STRIPE_SECRET_KEY": ["sk_test_example", "rk_test_example"],
    "STRIPE_WEBHOOK_SECRET": ["whsec_example"],
    "STRIPE_API_BASE": ["https://stripe.invalid"],
    "SMTP_URL": ["smtps://user:password@mail.invalid", "smtp://user:password@mail.invalid:587?tls=required"],
    "MAIL_FROM": ["Shop <orders@example.com>"],
    "SHOP_URL": ["https://shop.example.com"],
    "BACKEND_URL": ["https://api.example.com"],
    "MAIL_TEMPLATES": ["."],
    "ORDERS_KEPT_DAYS": ["365"],
    "LOG_FORMAT": ["json"],
    "NO_COLOR": ["1"],
    "OTEL_EXPORTER_OTLP_ENDPOINT": ["http://collector.invalid:4318"],
    "OTEL_EXPORTER_OTLP_HEADERS": ["key=example"],
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT": ["http://collector.invalid:4318/v1/traces"],
    "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL": ["http/protobuf"],
    "OTEL_EXPORTER_OTLP_TRACES_HEADERS": ["key=example"],
    "OTEL_EXPORTER_OTLP_TRACES_TIMEOUT": ["10000"],
    "OTEL_SDK_DISABLED": ["true"],
    "OTEL_TRACES_EXPORTER": ["none"],
    "OTEL_TRACES_SAMPLER": ["always_on", "always_off", "traceidratio", "parentbased_always_off", "parentbased_traceidratio"],
    "OTEL_SERVICE_NAME": ["shop"],
    "OTEL_RESOURCE_ATTRIBUTES": ["deployment.environment.name=production"],
}


class AlwaysOk(http.server.BaseHTTPRequestHandler):
    """Responds 200 to every request, by default with a body that passes as a VIES check."""

    def reply(self, body: bytes) -> Any:
        return {"valid": True, "name": "Example SARL"}

    def do_GET(self):
        reply = self.reply(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


class App(AlwaysOk):
    """An app with every capability. Each payment is paid as soon as the shop asks about it."""

    # The status of each parcel that the carrier has, by the label's reference.
    parcels: ClassVar[dict[str, str]] = {}
    # The URL that makes the shop read a label's tracking, by its reference.
    callbacks: ClassVar[dict[str, str]] = {}

    def reply(self, body: bytes) -> Any:
        message = json.loads(body)
        data, tax = message["data"], {"rates": [{"name": "App tax", "percent": "10"}]}
        payment = {"reference": data.get("key"), "test": True}
        label = {**payment, "tracking": {"carrier": "Example Post", "number": "EX3"}, "pdf": PDF, "cost": euros("4.19")}
        points = {"id": "points", "name": "Loyalty points", "amount": euros("0.50"), "key": "points:1"}
        if message["type"] == "label.buy":
            self.callbacks[data["key"]] = data["callbackUrl"]
        replies = {
            "checkout.validate": {"errors": []},
            "discounts.list": {"discounts": [points]},
            "shipping.rates": {"options": [{"id": "bike", "name": "Bike courier", "price": euros("3.50")}]},
            "tax.rates": {"lines": [{"id": line["id"], **tax} for line in data.get("lines", [])], "shipping": tax},
            "payment.create": {**payment, "status": "open", "url": "https://app.invalid/pay"},
            "payment.get": {**payment, "status": "paid", "amount": data.get("amount")},
            "label.buy": {**label, "status": "bought"},
            "label.void": {"status": "voided"},
            "tracking.read": {"status": self.parcels.get(data.get("reference"), "pending"), "at": now()},
            "panel.list": {"panels": [], "actions": [{"id": "call", "place": "order", "label": "Call the courier"}]},
            "action.run": {"message": "The courier is on the way."},
        }
        return replies[message["type"]]


class PayPal(AlwaysOk):
    """Each order is captured as soon as the shop reads it. An order, its capture and its dispute have the payment's id."""

    amounts: ClassVar[dict[str, Any]] = {}
    # The fields that determine a dispute's status, by id.
    disputes: ClassVar[dict[str, dict[str, Any]]] = {}

    def reply(self, body: bytes) -> Any:
        match urllib.parse.urlsplit(self.path).path.split("/")[2:]:
            case ["checkout", "orders"]:
                (unit,) = json.loads(body)["purchase_units"]
                self.amounts[unit["custom_id"]] = unit["amount"]
                return {"id": unit["custom_id"], "status": "PAYER_ACTION_REQUIRED", "links": [{"rel": "payer-action", "href": "https://paypal.invalid/pay"}]}
            case ["checkout", "orders", key]:
                capture = {"id": key, "status": "COMPLETED", "amount": self.amounts[key]}
                return {"id": key, "status": "COMPLETED", "purchase_units": [{"payments": {"captures": [capture]}}]}
            case ["customer", "disputes"]:
                return {"items": [{"dispute_id": key} for key in self.disputes]}
            case ["customer", "disputes", key]:
                amount = self.amounts[key]
                claim = {"dispute_id": key, "dispute_amount": amount, "reason": "UNAUTHORISED", "disputed_transactions": [{"seller_transaction_id": key}]}
                return claim | self.disputes[key]
            case _:
                return {"access_token": "example", "expires_in": 3600}


class LoginProvider(AlwaysOk):
    """An OpenID Connect provider with one user. The authorisation code is the login's nonce."""

    key: ClassVar[str]

    def openssl(self, *arguments: str, data: bytes = b"") -> bytes:
        return subprocess.run(["openssl", *arguments, self.key], input=data, check=True, stdout=subprocess.PIPE).stdout

    def reply(self, body: bytes) -> Any:
        issuer = f"http://{self.headers['Host']}"
        encode = lambda data: base64.urlsafe_b64encode(data).decode().rstrip("=")
        if self.path == "/keys":
            modulus = self.openssl("rsa", "-noout", "-modulus", "-in").decode().removeprefix("Modulus=")
            return {"keys": [{"kty": "RSA", "n": encode(bytes.fromhex(modulus)), "e": "AQAB"}]}
        if self.path == "/token":
            (nonce,) = urllib.parse.parse_qs(body.decode())["code"]
            # The shop tests a connection with a code of zeros.
            if not nonce.strip("0"):
                return {"error": "invalid_grant"}
            claims = {"iss": issuer, "aud": "example", "sub": "olga", "exp": time.time() + 60, "nonce": nonce, "email": "olga@example.com", "email_verified": True}
            signed = ".".join(encode(json.dumps(part).encode()) for part in [{"alg": "RS256"}, claims])
            return {"id_token": f"{signed}.{encode(self.openssl('dgst', '-sha256', '-sign', data=signed.encode()))}"}
        return {"issuer": issuer, "authorization_endpoint": f"{issuer}/login", "token_endpoint": f"{issuer}/token", "jwks_uri": f"{issuer}/keys"}


class MailSink(socketserver.StreamRequestHandler):
    """Accepts every email, and keeps the token of a verification link."""

    # By recipient.
    tokens: ClassVar[dict[str, str]] = {}

    def handle(self) -> None:
        self.wfile.write(b"220 ready\r\n")
        for command in self.rfile:
            if command == b"DATA\r\n":
                self.wfile.write(b"354 continue\r\n")
                message = message_from_bytes(b"".join(itertools.takewhile(b".\r\n".__ne__, self.rfile)), policy=policy.default)
                if link := re.search(r"/verify-email#token=([\w.]+)", message.get_body(["plain"]).get_content()):
                    self.tokens[message["To"].addresses[0].addr_spec] = link[1]
            self.wfile.write(b"250 ok\r\n")


@contextlib.contextmanager
def local_server(handler=AlwaysOk):
    """Yields the port of a loopback server."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


def settings():
    """Lists the documented settings. `prost probe` validates them all, then calls only the gateway's port."""
    pairs = []
    (page,) = CHECKOUT.glob("docs/**/configuration.md")
    for names, default in re.findall(r"^\| (`.*?) \|(.*?)\|", page.read_text(), re.MULTILINE):
        for name in re.findall(r"`(.*?)`", names):
            values = [value for value in default.split() if value != "chosen"] + SETTING_VALUES.get(name, [])
            assert values, f"no sample value for {name}"
            expanded = dict.fromkeys(name.replace("<SERVICE>", service.upper()) for service in SERVICES)
            pairs += [(one, value) for one in expanded for value in values]
    first = dict(reversed(pairs))
    with local_server() as port, tempfile.TemporaryDirectory() as folder:
        Path(folder, ".secrets-key").write_text("0" * 64)
        for name, value in pairs:
            run(BINARY, "probe", "gateway", cwd=folder, env={**first, name: value, "GATEWAY_PORT": str(port)})
    return "".join(f"{name}={value}\n" for name, value in pairs)


# ---- API documents ----


def without_prose(value, parent=None):
    if isinstance(value, list):
        return [without_prose(item) for item in value]
    if not isinstance(value, dict):
        return value
    prose = [] if parent == "properties" else ["description", "summary", "title", "example", "examples", "tags"]
    return {key: without_prose(item, None if parent == "properties" else key) for key, item in value.items() if key not in prose}


def json_lines(value, depth, indent=""):
    """Formats JSON with one line per entry at this depth."""
    if depth == 0 or not isinstance(value, dict) or not value:
        return json.dumps(value, ensure_ascii=False)
    entries = (f"{indent}  {json.dumps(key)}: {json_lines(item, depth - 1, indent + '  ')}" for key, item in value.items())
    return "{\n" + ",\n".join(entries) + f"\n{indent}}}"


def record_documents(shop):
    schema = re.sub(r'""".*?"""', "", shop.request("gateway", "/schema.graphql")[1], flags=re.DOTALL)
    schema = re.sub(r"\((.*?)\)", lambda arguments: f"({' '.join(arguments[1].split())})", schema, flags=re.DOTALL)
    write("schema.graphql", "".join(f"{line}\n" for line in schema.splitlines() if line.strip()))
    for service in SERVICES:
        document = without_prose(json.loads(shop.request(service, "/openapi.json")[1]))
        write(f"openapi/{service}.json", json_lines(document, 3) + "\n")
    write("asyncapi.json", json_lines(without_prose(json.loads(run(BINARY, "asyncapi"))), 3) + "\n")


# ---- Data ----


def free_ports(count):
    for first in range(23000, 30000, count):
        try:
            for port in range(first, first + count):
                socket.create_server(("127.0.0.1", port)).close()
            return first
        except OSError:
            continue
    raise SystemExit("no free ports")


class Shop:
    """One process per service, so that stopping a service holds orders at a step."""

    def __init__(self, server):
        self.port, self.processes = free_ports(len(SERVICES)), {}
        # Bound but not listening, so it refuses connections.
        self.closed_port = socket.socket()
        self.closed_port.bind(("127.0.0.1", 0))
        # Access tokens by caller, and the requests that had an idempotency key.
        self.tokens, self.retries = {}, []
        self.databases = {"prost": f"{server}/sample", "analytics": f"{server}/sample_analytics"}
        self.environment = {
            **PATH,
            "DATABASE_URL": self.databases["prost"],
            "ANALYTICS_DATABASE_URL": self.databases["analytics"],
            "DATABASE_ROLE_PREFIX": "prost",
            "JWT_SECRET": SECRET,
            "PORT": str(self.port),
            "DATABASE_POOL_MAX": "5",
            "DATABASE_POOL_WARM": "1",
            "RUST_LOG": "error",
            "ORDERS_UNDO_PATIENCE_S": "300",
            "WEBHOOKS_ALLOW_PRIVATE": "true",
            # As in the tests. Only `connections` changes these two.
            "CONSOLE_CONNECTIONS": "off",
            "CART_VIES_URL": "none:",
        }

    def start(self, *services, **settings):
        for service in services:
            self.processes[service] = subprocess.Popen([BINARY, "serve", service], env={**self.environment, **settings})
        for service in services:
            wait_for(service, functools.partial(self.is_ready, service))

    def is_ready(self, service):
        assert self.processes[service].poll() is None, f"{service} has ended"
        try:
            return self.request(service, "/readyz")[0] == 200
        except OSError:
            return False

    def disconnect(self, service: str) -> None:
        """Restarts a service without a broker, so that it responds to requests but exchanges no events."""
        self.stop(*self.processes.keys() & {service})
        self.start(service, AMQP_URL=f"amqp://127.0.0.1:{self.closed_port.getsockname()[1]}", RUST_LOG="off")
        run(BINARY, "broker", "forget", env=self.environment)

    def stop(self, *services):
        for service in services:
            self.processes[service].terminate()
        for service in services:
            self.processes.pop(service).wait()

    def request(self, service, path, method="GET", headers=None, body=None):
        data = None if body is None else (body if isinstance(body, str) else json.dumps(body)).encode()
        headers = {**({"Content-Type": "application/json"} if data else {}), **(headers or {})}
        url = f"http://127.0.0.1:{self.port + SERVICES.index(service)}{path}"
        try:
            response = urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method))
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return response.status, response.read().decode()

    def token(self, caller):
        """`caller` is an email address or the secret of an API key."""
        if caller not in self.tokens:
            path, body = ("/login", {"email": caller, "password": PASSWORD}) if "@" in caller else ("/api-keys/token", {"key": caller})
            self.tokens[caller] = json.loads(self.request("users", path, "POST", body=body)[1])["token"]
        return self.tokens[caller]

    def send(self, caller, service, method, path, headers, body):
        authorization = {"Authorization": f"Bearer {self.token(caller)}"} if caller else {}
        status, text = self.request(service, path, method, {**headers, **authorization}, body)
        return status, json.loads(text or "null")

    def record(self, **request):
        """Sends a request with an idempotency key. Its input must contain no date, which the tests would shift."""
        status, response = self.send(**request)
        # A guest cannot log in to retry.
        if request["caller"] != GUEST:
            self.retries.append({"request": request, "status": status, "response": without_session(response)})
        return status, response

    @contextlib.contextmanager
    def unrecorded(self) -> Iterator[None]:
        """Leaves out of the retries the requests that have a date, or need a connection or a two-factor login."""
        count = len(self.retries)
        yield
        del self.retries[count:]

    def rest(self, service, caller, operation, body=None, fails=None, headers=None):
        method, path = operation.split()
        headers = {"Idempotency-Key": str(uuid.uuid4()), **(headers or {})}
        status, response = self.record(caller=caller, service=service, method=method, path=path, headers=headers, body=body)
        assert status == fails if fails else status < 300, (operation, status, response)
        return response

    def graphql(self, caller, query):
        _, response = self.send(caller, "gateway", "POST", "/graphql", {}, {"query": query})
        assert "errors" not in response, response
        return response["data"]

    def mutate(self, caller, name, selection="", /, **fields):
        """`selection` may name only fields of the stored response: others can differ when the request is retried."""
        query = f"mutation($input: {name[0].upper()}{name[1:]}Input!) {{ {name}(input: $input) {{ {selection} userErrors {{ message }} }} }}"
        body = {"query": query, "variables": {"input": {**fields, "idempotencyKey": str(uuid.uuid4())}}}
        _, response = self.record(caller=caller, service="gateway", method="POST", path="/graphql", headers={}, body=body)
        assert "errors" not in response and not response["data"][name]["userErrors"], response
        return response["data"][name]

    def create(self, caller, name, field, /, **fields):
        return self.mutate(caller, name, f"{field} {{ id }}", **fields)[field]["id"]

    def sql(self, query: str, database: str = "prost") -> str:
        return run("psql", "-XAtc", query, self.databases[database]).strip()

    def wait_until(self, condition, database="prost"):
        wait_for(condition, lambda: self.sql(f"SELECT {condition}", database) == "t")

    def wait_for_saga(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.saga_states WHERE order_id = '{order}'")

    def wait_for_order(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.orders WHERE id = '{order}'")

    def settle(self, order: str, tag: str, status: str = "CONFIRMED") -> str:
        """Waits for the order and its effects, and gives it the tag by which `changes` finds it."""
        self.wait_for_order(order, status)
        self.wait_until_idle()
        self.mutate(ADMIN, "tagOrders", orderIds=[order], add=[tag])
        return order

    def wait_until_idle(self):
        tables = ["messaging.messages", "orders.invoices_due", "orders.sale_checks", "orders.customer_changes", "payments.refunds WHERE status = 'pending'"]
        tables += ["orders.orders WHERE status IN ('CART_VALIDATED', 'INVENTORY_RESERVED', 'FAILED', 'CANCELLING')"]
        tables += ["orders.stock_reports", "orders.stock_moves"]
        tables += [f"{schema}.outbox" for schema in ["catalog", "cart", "orders", "payments"]]
        self.wait_until(f"NOT EXISTS (SELECT FROM {' UNION ALL SELECT FROM '.join(tables)})")


ADMIN, ADA, BOB, EVE, GUEST = (f"{name}@example.com" for name in ["admin", "ada", "bob", "eve", "guest"])
VERA, UMA, GUS, DORA, FAY, FAY_NOW = (f"{name}@example.com" for name in ["vera", "uma", "gus", "dora", "fay", "fay.moved"])
ADDRESS = {"full_name": "Erika Example", "line1": "1 Example Street", "city": "Example", "postal_code": "12345", "country_code": "DE"}
ADDRESS_INPUT = {"fullName": "Erika Example", "line1": "1 Example Street", "city": "Example", "postalCode": "12345", "countryCode": "DE"}
METADATA = {"metadata": [{"key": "note", "value": "Happy birthday"}]}
PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=="
PDF = base64.b64encode(b"%PDF-1.4\n%%EOF\n").decode()
# Only the header of a WOFF2 file.
FONT = base64.b64encode(b"wOF2OTTO\0\0\0\x30".ljust(48, b"\0")).decode()
SESSION = ["token", "expires_at", "refresh_token", "refresh_expires_at"]


def without_session(value):
    """Removes the tokens of a login and their expiry times, which a retry issues anew."""
    if not isinstance(value, dict):
        return value
    return {key: without_session(item) for key, item in value.items() if not ("token" in value and key in SESSION)}


def euros(amount, currency="currencyCode"):
    return {"amount": amount, currency: "EUR"}


def entries(**values: str) -> list[dict[str, str]]:
    return [{"key": key, "value": value} for key, value in values.items()]


def totp_code(secret):
    digest = hmac.digest(base64.b32decode(secret), int(time.time() // 30).to_bytes(8, "big"), "sha1")
    return f"{(int.from_bytes(digest[digest[-1] & 15 :][:4], 'big') & 0x7FFFFFFF) % 10**6:06}"


def add_accounts(shop):
    """Adds customers, staff and API keys. Returns the secret of a key."""
    users = functools.partial(shop.rest, "users")
    # Not recorded: the promotion revokes the session that a retry would return.
    shop.request("users", "/register", "POST", body={"email": ADMIN, "username": "admin", "password": PASSWORD})
    for name in ["ada", "bob"]:
        shop.mutate(None, "registerUser", "user { id } token", email=f"{name}@example.com", username=name, password=PASSWORD)
    run(BINARY, "users", "promote", ADMIN, env=shop.environment)
    shop.tokens[GUEST] = shop.mutate(None, "continueAsGuest", "token", email=GUEST)["token"]

    guest = users(None, "POST /guests", {"email": EVE})
    shop.tokens[EVE], eve = guest["token"], guest["id"]
    users(EVE, "POST /keep-account", {"username": "evelyn", "password": PASSWORD})
    for path in ["/password", "/password/change"]:
        del shop.tokens[EVE]
        users(EVE, f"POST {path}", {"current_password": PASSWORD, "new_password": PASSWORD})
    del shop.tokens[EVE]
    users(EVE, f"PATCH /profile/{eve}", {"username": "eve"})
    users(ADMIN, f"PATCH /profile/{eve}/metadata", {**METADATA, "private_metadata": [{"key": "crm.id", "value": "7"}]})
    former = users(None, "POST /register", {"email": "former@example.com", "username": "former", "password": PASSWORD})
    users(None, "POST /logout", {"refresh_token": former["refresh_token"]})
    users(ADMIN, f"POST /profile/{former['id']}/role", {"role": "admin"})
    users(ADMIN, f"DELETE /profile/{former['id']}")
    users(BOB, "POST /close-account", {"password": "a wrong password"}, fails=422)

    packer, clerk, unused = (users(ADMIN, "POST /staff/roles", {"name": name, "permissions": ["ORDERS_READ"]})["id"] for name in ["Packer", "Clerk", "Unused"])
    users(ADMIN, f"PATCH /staff/roles/{packer}", {"permissions": ["ORDERS_READ", "ORDERS_WRITE"]})
    shop.mutate(ADMIN, "deleteStaffRole", "done", id=unused)
    invited = {name: users(ADMIN, "POST /staff/invitations", {"email": f"{name}@example.com", "role_id": clerk}) for name in ["sam", "tom", "una", "val"]}
    sam, tom = (users(None, "POST /invitation/accept", {"token": invited[name]["url"].split("#")[1], "username": name, "password": PASSWORD})["user"]["id"] for name in ["sam", "tom"])
    users(ADMIN, f"DELETE /staff/invitations/{invited['una']['invitation']['id']}")
    users(ADMIN, f"POST /staff/members/{sam}/role", {"role_id": packer})
    users(ADMIN, f"DELETE /staff/members/{tom}/totp")
    users(ADMIN, f"DELETE /staff/members/{tom}")
    member = "sam@example.com"
    secret = users(member, "POST /totp/setup", {"password": PASSWORD})["secret"]
    enabled = users(member, "POST /totp/confirm", {"code": totp_code(secret)})
    shop.tokens[member] = enabled["session"]["token"]
    codes = users(member, "POST /totp/recovery-codes", {"password": PASSWORD, "code": enabled["recovery_codes"][0]})
    users(member, "POST /totp/disable", {"password": PASSWORD, "code": codes[0]})
    with shop.unrecorded():
        member = "wes@example.com"
        link = users(ADMIN, "POST /staff/invitations", {"email": member, "role_id": clerk})["url"]
        users(None, "POST /invitation/accept", {"token": link.split("#")[1], "username": "wes", "password": PASSWORD})
        secret = users(member, "POST /totp/setup", {"password": PASSWORD})["secret"]
        users(member, "POST /totp/confirm", {"code": totp_code(secret)})
    (fulfilment,) = (role["id"] for role in shop.graphql(ADMIN, "{ staffRoles { id name } }")["staffRoles"] if role["name"] == "Fulfilment")
    for name, role in [("finn", fulfilment), ("rita", clerk)]:
        link = users(ADMIN, "POST /staff/invitations", {"email": f"{name}@example.com", "role_id": role})["url"]
        users(None, "POST /invitation/accept", {"token": link.split("#")[1], "username": name, "password": PASSWORD})

    shop.mutate(ADMIN, "createApiKey", "secret", name="Accounting", permissions=["ORDERS_READ"])
    revoked = users(ADMIN, "POST /api-keys", {"name": "Old", "permissions": ["ORDERS_READ"]})["api_key"]["id"]
    users(ADMIN, f"POST /api-keys/{revoked}/revoke")
    return shop.mutate(ADMIN, "createApiKey", "secret", name="Warehouse", permissions=["CATALOGUE_READ", "CATALOGUE_WRITE"])["secret"]


def add_catalogue(shop, api_key):
    """Returns the ids of three products. The last is a variant."""
    products = functools.partial(shop.rest, "products", ADMIN)
    category = shop.create(ADMIN, "createCategory", "category", name="Tea", description="Loose leaf")
    image = shop.mutate(ADMIN, "uploadPicture", "url", contentBase64=PNG, contentType="image/png")["url"]
    product = functools.partial(shop.create, ADMIN, "createProduct", "product")
    tea = product(name="Grüner Tee", sku="TEA-1", price=euros("7.90"), stockQuantity=50, categoryId=category, taxClass="food")
    pot = product(name="Teapot", sku="POT-1", price=euros("24.00"), stockQuantity=2, description="Holds 1 l", images=[image])
    size = lambda value: {"name": "Tin", "sku": f"TIN-{value}", "price": euros("1.50"), "options": [{"name": "Size", "value": value}]}
    tin = product(**size("S"), stockQuantity=50, weightGrams=80, **METADATA)
    large = product(**size("L"), groupId=tin, stockPolicy="BACKORDER")
    products(f"PATCH /products/{large}", {"price": euros("2.50", "currency")}, headers={"If-Match": "*"})
    products(f"POST /products/{large}/stock", {"adjust": 2, "reason": "Counted"})
    products(f"PATCH /product-groups/{tin}", {"brand": "Example", "tags": ["gift"]})
    shop.mutate(ADMIN, "updateProductMetadata", id=tea, privateMetadata=[{"key": "erp.id", "value": "1"}])
    shop.rest("products", api_key, "POST /products/sku-updates", {"items": [{"sku": "TIN-L", "stock_quantity": 7}], "reason": "Counted"})

    first, second = (products("POST /products", {"name": sku, "sku": sku, "price": euros("1.00", "currency")})["id"] for sku in ["OLD-1", "OLD-2"])
    products("POST /products", {"name": "Duplicate", "sku": "TEA-1", "price": euros("1.00", "currency")}, fails=409)
    products("PATCH /product-groups", {"group_ids": [first], "draft": True})
    products(f"DELETE /products/{first}")
    products(f"DELETE /product-groups/{second}")
    unused = products("POST /categories", {"name": "Unused"})["id"]
    products(f"PATCH /categories/{unused}", {"parent_id": category})
    products(f"DELETE /categories/{unused}")

    file = "sku,name,price\nWHISK-1,Whisk,5.00\n"
    done, cancelled = (products("POST /imports", {"file_name": "products.csv", "size_bytes": len(file)})["id"] for _ in range(2))
    products(f"PUT /imports/{done}/chunks/0", file, headers={"Content-Type": "application/octet-stream"})
    for step, body, status in [("preview", {"currency": "EUR"}, "ready"), ("start", None, "completed")]:
        products(f"POST /imports/{done}/{step}", body)
        shop.wait_until(f"status = '{status}' FROM catalog.imports WHERE id = '{done}'")
    products(f"POST /imports/{cancelled}/cancel")
    return tea, pot, tin


def add_settings(shop, tin):
    """Sets up the shop, its pages, zones, taxes and discounts. Returns the id of a shipping method."""
    cart = functools.partial(shop.rest, "cart", ADMIN)
    seller = {"company": "Example GmbH", "line1": "2 Example Street", "city": "Example", "postalCode": "12345", "countryCode": "DE", "vatId": "DE123456789"}
    transfer = {"enabled": True, "days": 10, "instructions": "Pay to Example Bank, IBAN DE00 1234 5678 0000 0000 00"}
    returns = {"days": 14, "instructions": "Send it to 2 Example Street"}
    shop.mutate(ADMIN, "updateShop", "shop { revision }", seller=seller, bankTransfer=transfer, returns=returns, withdrawalForm=True)
    cart("PATCH /shop", {"home": {"headline": "Welcome"}})
    shop.mutate(ADMIN, "savePage", "page { version }", slug="terms", title="Terms", kind="TERMS", markdown="Be *kind*.", published=True)
    cart("PUT /pages/about", {"title": "About us", "kind": "other", "markdown": "Tea.", "published": False})
    cart("DELETE /pages/about")

    shop.mutate(ADMIN, "setDestination", countryCode="DE", shipping=euros("4.90"), taxPercent="19", taxIncluded=True)
    shop.mutate(ADMIN, "setDestination", shipping=euros("9.00"), freeFrom=euros("50.00"), taxPercent="5", taxIncluded=False)
    cart("PUT /destinations/AT", {"shipping": euros("6.00", "currency"), "tax_percent": "20", "tax_included": True})
    cart("DELETE /destinations/AT?currency=EUR")
    express, unused = (cart("POST /shipping-methods", {"country_code": "DE", "name": name, "price": euros("5.90", "currency")})["id"] for name in ["Express", "Unused"])
    cart(f"PATCH /shipping-methods/{express}", {"max_days": 1})
    cart(f"DELETE /shipping-methods/{unused}")
    shop.mutate(ADMIN, "setTaxRate", "taxRate { id }", countryCode="DE", taxClass="food", percent="7")
    unused = cart("POST /tax-rates", {"country_code": "IS", "tax_class": "food", "percent": "11"})["tax_rate"]["id"]
    cart(f"DELETE /tax-rates/{unused}")
    cart("POST /tax-rate-imports", "IS,,,,11,VSK,1,0,1,books", headers={"Content-Type": "text/csv"})

    shop.create(ADMIN, "createDiscount", "discount", target="PRODUCT", percent="20", name="Tins", productIds=[tin], combinable=True)
    welcome = cart("POST /discounts", {"target": "order", "percent": "10", "code": "WELCOME", "usage_limit": 5})["id"]
    cart(f"PATCH /discounts/{welcome}", {"name": "Welcome", "combinable": True})
    cart(f"POST /discounts/{welcome}/codes", {"count": 2, "prefix": "VIP-"})
    return express


def add_content(shop: Shop, tea: str, tin: str) -> None:
    """Adds storefront content, redirects and translations."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])
    admin("updateShop", languages=["en", "de", "fr"], theme={"fonts": "CLASSIC", "corners": "ROUND", "announcement": "New harvest"})
    gifts = create("createCategory", "category", name="Gifts", rules={"tags": ["gift"]}, sort="MANUAL", productOrder=[tin])
    admin("updateProductGroup", id=tin, slug="tea-tin", seoTitle="Tea tins", swatches=[{"value": "S", "color": "#336633"}])
    admin("duplicateProductGroup", id=tin, name="Winter tin")
    link = {"title": "Gifts", "url": "/collections/gifts"}
    admin("saveMenu", "menu { revision }", handle="main", items=[{"title": "Home", "url": "/", "items": [link]}])
    sections = [{"kind": "HERO", "heading": "Fresh tea", "link": link}, {"kind": "PRODUCT_ROW", "productIds": [tea]}]
    admin("saveSections", "layout { revision }", sections=sections, publish=True)
    admin("saveSections", sections=[*sections, {"kind": "FAQ", "questions": [{"question": "How hot?", "answer": "80 °C"}]}], publish=False)
    admin("deleteRedirect", id=create("createRedirect", "redirect", **{"from": "/unused", "to": "/"}))
    for translated, name in [(tea, "Thé vert"), (gifts, "Cadeaux"), ("page:terms", "Conditions")]:
        admin("setTranslation", "translation { status }", id=translated, language="fr", name=name)
    admin("importTranslations", "imported", language="fr", file=f"ID,Field,Translation\n{tin},name,Boîte\n")


def add_markets(shop: Shop) -> dict[str, str]:
    """Adds price lists, zones and ways to pay. Returns the ids of their products by SKU, and of the pickup method."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])
    product = functools.partial(create, "createProduct", "product", stockQuantity=100)
    red = product(name="Mug", sku="MUG-RED", price=euros("4.00"), options=[{"name": "Colour", "value": "Red"}])
    blue = product(name="Mug", sku="MUG-BLUE", price=euros("5.00"), options=[{"name": "Colour", "value": "Blue"}], groupId=red)
    voucher = product(name="Voucher", sku="VOUCHER", price=euros("10.00"), taxClass="prost-gift-card")
    create("createDiscount", "discount", target="PRODUCT", percent="100", code="THREE", productIds=[red], buyXGetY={"buyQuantity": 2, "getQuantity": 1})

    group, unused = (create("createCustomerGroup", "customerGroup", name=name) for name in ["Cafés", "Unused"])
    admin("updateCustomerGroup", id=group, showNetPrices=True)
    admin("deleteCustomerGroup", id=unused)
    admin("setCustomerGroup", accountId=shop.graphql(BOB, "{ me { id } }")["me"]["id"], groupId=group)
    price_list = functools.partial(create, "createPriceList", "priceList", currencyCode="EUR")
    price_list(name="Trade", customerGroupId=group, minQuantity=2, prices=[{"productId": red, "amount": "3.00"}])
    francs = price_list(name="Francs", currencyCode="CHF", countryCodes=["CH"], exchangeRate="0.95")
    admin("updatePriceList", id=francs, roundTo="0.05")
    admin("importPrices", "summary { changed }", id=francs, contentBase64=base64.b64encode(b"SKU,Price\nMUG-BLUE,4.50").decode())
    admin("deletePriceList", id=price_list(name="Unused", minQuantity=50, percentOff="5"))
    with shop.unrecorded():
        end = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=7)
        price_list(name="Sale", endsAt=end.isoformat(), prices=[{"productId": blue, "amount": "4.50"}])

    zone = functools.partial(admin, "setDestinations", "destinations { zoneId }", shipping=euros("6.00"), taxPercent="20", taxIncluded=True)
    zone(name="Neighbours", countryCodes=["FR", "NL"], taxPercents=[{"countryCode": "NL", "taxPercent": "21"}])
    zone(countryCodes=["CH"], shipping={"amount": "8.00", "currencyCode": "CHF"}, taxPercent="8.1")
    admin("removeDestinations", zoneId=zone(name="Unused", countryCodes=["BE", "LU"])["destinations"][0]["zoneId"])
    admin("updateShop", cashOnDelivery={"enabled": True, "countryCodes": ["DE"]}, payAtPickup=True, reverseCharge=True)
    pickup = create("createShippingMethod", "shippingMethod", countryCode="NL", name="Pickup", price=euros("0.00"), pickup=True, pickupPlace={"countryCode": "DE"})
    return {"MUG-RED": red, "MUG-BLUE": blue, "VOUCHER": voucher, "pickup": pickup}


def add_product_options(shop: Shop) -> dict[str, str]:
    """Adds custom fields, inputs, files, selling rules and their settings. Returns the ids of their products by SKU."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])
    field = functools.partial(admin, "defineField", "field { key }")
    field(owner="PRODUCT", key="material", type="CHOICE", label="Material", choices=["Oak", "Steel"], visible=True, filterable=True)
    field(owner="ORDER", key="floor", type="NUMBER", label="Floor", min="0", askAtCheckout=True)
    for key in ["approved", "unused"]:
        field(owner="CUSTOMER", key=key, type="BOOLEAN", label=key.title(), visible=False)
    admin("removeField", owner="CUSTOMER", key="unused")

    product = functools.partial(create, "createProduct", "product")
    spoon = product(name="Spoon", sku="SPOON", price=euros("3.00"), cost=euros("1.00"), stockQuantity=100, shippingClass="small", metadata=entries(material="Oak"))
    book = product(name="Recipes", sku="BOOK", price=euros("2.00"), requiresShipping=False, stockPolicy="UNTRACKED")
    strainer = product(name="Strainer", sku="STRAINER", price=euros("2.00"))
    present = product(name="Present", sku="PRESENT", price=euros("6.00"), taxClass="prost-gift-card", stockQuantity=100)
    inputs = functools.partial(admin, "setProductInputs", "group { id }")
    inputs(groupId=spoon, inputs=[{"key": "engraving", "label": "Engraving", "type": "TEXT", "maxLength": 20, "surcharge": euros("1.00")}])
    inputs(groupId=present, inputs=[{"key": key, "label": key, "type": "TEXT"} for key in ["recipient_email", "gift_message"]])
    admin("updateProductGroup", id=strainer, quantityRule={"min": 2, "max": 10, "step": 2}, relatedIds=[spoon])
    admin("updateProductGroup", id=present, unlisted=True)
    admin("updateProducts", groupIds=[spoon, strainer], addTags=["tools"])

    def upload(name: str, text: str) -> str:
        url = admin("createFileUpload", "upload { url }", productId=book, name=name, sizeBytes=len(text))["upload"]["url"]
        return shop.send(ADMIN, "gateway", "PUT", url, {"Content-Type": "application/octet-stream"}, text)[1]["file_id"]

    upload("Recipes.txt", "Steep for two minutes.")
    admin("deleteProductFile", id=upload("Unused.txt", "Unused"))

    surcharges = {"itemPrice": euros("0.10"), "classes": [{"shippingClass": "small", "price": euros("0.50")}]}
    admin("setDestination", countryCode="DK", shipping=euros("4.00"), taxPercent="25", taxIncluded=True, shippingExcludesTax=True)
    parcel = create("createShippingMethod", "shippingMethod", countryCode="DK", name="Parcel", price=euros("2.00"), surcharges=surcharges)
    create("createDiscount", "discount", target="ORDER", percent="5", code="NORTH", countryCodes=["DK"], excludeSaleItems=True)
    admin(
        "updateShop",
        reviews={"enabled": True, "invite": "ALL", "invitationDays": 30},
        reminders={"abandonedCheckout": True, "delayMinutes": 1, "backInStock": True},
        emailTexts=[{"template": "order_confirmed", "language": "en", "subject": "Your tea", "opening": "Thank you!"}],
        tracking={"plausibleDomain": "shop.example.com"},
        filters={"limitTags": True, "tags": ["gift"], "hidden": ["brand"]},
        theme={"customCss": "h1 { color: green }"},
        minimumOrderValue=euros("1.00"),
        searchSynonyms=["spoon, scoop"],
        backorderDays=10,
    )
    post = functools.partial(create, "savePost", "post", blog="news", markdown="The *first* flush.", author="Erika", published=True)
    post(slug="harvest", title="Harvest")
    admin("deletePost", id=post(slug="unused", title="Unused"))
    shop.graphql(None, '{ products(filter: {q: "samovar"}) { edges { node { id } } } }')
    # Listing them stores the searches without results.
    assert shop.graphql(ADMIN, "{ missedSearches { text } }")["missedSearches"]
    return {"SPOON": spoon, "BOOK": book, "STRAINER": strainer, "PRESENT": present, "parcel": parcel}


def add_theme(shop: Shop) -> None:
    """Adds a theme with a font, and the sections of product and category pages."""
    admin = functools.partial(shop.mutate, ADMIN)
    font = admin("uploadFont", "url", contentBase64=FONT)["url"]
    light, dark = ({"background": back, "text": text, "accent": "#558855"} for back, text in [("#fffaf0", "#222222"), ("#111111", "#eeeeee")])
    styles = {"spacing": "AIRY", "header": "CENTERED", "buttons": "PILL", "cards": "FRAMED"}
    styles |= {"hero": "FULL", "listLayout": "GALLERY", "productLayout": "PORTRAIT"}
    admin("updateShop", theme={"colors": light, "darkColors": dark, "darkMode": True, "headingFontUrl": font, **styles})
    image = admin("uploadPicture", "url", contentBase64=PNG, contentType="image/png")["url"]
    gallery = {"kind": "GALLERY", "images": [{"url": image, "alt": "A tea garden", "caption": "Our garden"}]}
    hero = {"kind": "HERO", "heading": "All teas", "imageUrl": image, "imageAlt": "Leaves", "focalPoint": {"x": 30, "y": 70}}
    admin("saveSections", page="@product", sections=[{"kind": "PAGE_CONTENT"}, gallery, {"kind": "LATEST_POSTS"}], publish=True)
    admin("saveSections", page="@category", sections=[hero, {"kind": "PAGE_CONTENT"}], publish=True)


def add_stock(shop: Shop) -> dict[str, str]:
    """Adds locations with their stock, a bundle and expected deliveries. Returns the ids of the products by SKU, and of
    the second location and its pickup method."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])
    product = functools.partial(create, "createProduct", "product")
    saucer = product(name="Saucer", sku="SAUCER", price=euros("2.00"), cost=euros("0.80"), weightGrams=120, tariffCode="691110", originCountry="PT")
    sieve = product(name="Sieve", sku="SIEVE", price=euros("1.00"), stockQuantity=30, weightGrams=20, finalSale=True)
    bundle = product(name="Tea set", sku="SET", price=euros("4.00"), weightGrams=260)
    admin("setBundle", "product { id }", productId=bundle, components=[{"productId": saucer, "quantity": 2}, {"productId": sieve, "quantity": 1}])
    admin("updateProduct", id=saucer, lowStockThreshold=60)
    admin("updateProductsBySku", "results { changed }", items=[{"sku": "SIEVE", "cost": euros("0.30"), "barcode": "2000000000015", "originCountry": "DE"}])

    main = shop.graphql(ADMIN, "{ locations { id } }")["locations"][0]["id"]
    store, unused = (create("createLocation", "location", name=name) for name in ["Store", "Unused"])
    admin("updateLocation", id=store, sellsOnline=True, address=ADDRESS_INPUT | {"line1": "4 Example Street"})
    admin("deleteLocation", id=unused)
    reserve = create("createLocation", "location", name="Reserve", sellsOnline=False)
    counts = [{"productId": saucer, "locationId": location, "onHand": units} for location, units in [(main, 40), (reserve, 7)]]
    admin("countStock", "results { change }", items=counts, reason="Stocktaking")
    admin("adjustOnHand", productId=saucer, locationId=main, change=-1, reason="Broken")
    admin("transferStock", fromLocationId=main, toLocationId=store, items=[{"productId": one, "quantity": 10} for one in [saucer, sieve]])
    with shop.unrecorded():
        expected = admin("createIncomingStock", "incomingStock { id }", locationId=store, expectedOn=day(14), items=[{"productId": saucer, "quantity": 12}])
        admin("receiveStock", items=[{"id": expected["incomingStock"][0]["id"], "quantity": 4}])

    method = functools.partial(create, "createShippingMethod", "shippingMethod", price=euros("1.00"))
    pickup = method(countryCode="DE", name="Store pickup", pickup=True, locationId=store)
    method(countryCode="DK", name="City", postalCodes=["2*"], excludedPostalCodes=["2100"])
    field = functools.partial(admin, "defineField", owner="ORDER", askAtCheckout=True)
    field(key="reference", type="TEXT", label="Your reference", buyerReference=True)
    field(key="delivery", type="DATE", label="Delivery date", leadDays=2, excludedWeekdays=["SUNDAY"])
    return {"SAUCER": saucer, "SIEVE": sieve, "SET": bundle, "store": store, "store pickup": pickup}


# Exports of Shopify, Judge.me and WordPress. The hash is that of "example-password".
EXPORTS = {
    "customers": "Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Tags\n7001,Ines,Example,ines@example.com,yes,vip\n",
    "passwords": "ID,user_login,user_pass,user_email\n2,ines,$P$BsaltsaltsymqwwX7QbKmxXPMeoRtO1,ines@example.com\n",
    "orders": "Name,Email,Financial Status,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price\n"
    "#1001,ines@example.com,paid,8.00,2024-05-20,2,Mug,4.00\n#1002,ada@example.com,pending,4.00,2024-05-21,1,Mug,4.00\n",
    "redirects": "Redirect from,Redirect to\n/products/old-mug,/products/mug\n",
    "reviews": "body,rating,review_date,curated,reviewer_name,reviewer_email,product_handle,reply\n"
    "Pours well,5,2024-07-25 10:00:00 UTC,ok,Ines,ines@example.com,teapot,Thanks\n",
    "gift_cards": "Id,Last Characters,Email,Created At,Initial Value,Balance,Currency,Expired?,Enabled?\n"
    "5001,a1b2,ines@example.com,2024-05-01 10:00:00 +0200,15.00,12.50,EUR,false,true\n",
}


def add_customers(shop: Shop) -> None:
    """Adds customer records, an address book and the history of a previous shop."""
    kept, erased = (shop.create(ADMIN, "createCustomer", "customer", email=f"{name}@example.com", addresses=[ADDRESS_INPUT]) for name in ["cleo", "erased"])
    shop.mutate(ADMIN, "updateCustomer", id=kept, name="Cleo", note="Prefers email", tags=["vip"], newsletterConsent=True)
    shop.mutate(ADMIN, "updateCustomerMetadata", id=kept, privateMetadata=entries(approved="true"))
    shop.mutate(ADMIN, "eraseCustomer", id=erased)
    saved = shop.mutate(ADA, "saveAddress", "addresses { id }", address=ADDRESS_INPUT)["addresses"][0]["id"]
    shop.mutate(ADA, "removeAddress", id=saved)
    shop.mutate(ADA, "saveAddress", address=ADDRESS_INPUT, isDefault=True)
    with tempfile.TemporaryDirectory() as folder:
        for name, text in EXPORTS.items():
            Path(folder, f"{name}.csv").write_text(text)
        run(BINARY, "import", "--yes", *Path(folder).iterdir(), env=shop.environment)


def log_in_with_provider(shop: Shop) -> None:
    """Connects a login provider, whose user gets an account without a password."""
    with local_server(LoginProvider) as port, tempfile.NamedTemporaryFile() as key:
        LoginProvider.key = key.name
        run("openssl", "genrsa", "-out", key.name, "2048")
        provider = {"name": "Example ID", "issuer": f"http://127.0.0.1:{port}", "clientId": "example", "clientSecret": "example"}
        shop.mutate(ADMIN, "connectLogin", password=PASSWORD, shopUrl="https://shop.example.com", **provider)
        begun = shop.graphql(None, "mutation { beginProviderLogin { url attempt } }")["beginProviderLogin"]
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(begun["url"]).query))
        fields = f'attempt: "{begun["attempt"]}", state: "{query["state"]}", code: "{query["nonce"]}"'
        login = shop.graphql(None, f"mutation {{ completeProviderLogin(input: {{{fields}}}) {{ token userErrors {{ message }} }} }}")
        assert login["completeProviderLogin"]["token"], login


@contextlib.contextmanager
def connections(shop: Shop) -> Iterator[None]:
    """Runs the shop with loopback servers for email, PayPal, VIES and logins. The saved connections stay, but are then
    unused."""
    with local_server() as vies_port, local_server(PayPal) as paypal_port, local_server(MailSink) as mail_port:
        urls = {"PAYPAL_API_BASE": f"http://127.0.0.1:{paypal_port}", "CART_VIES_URL": f"http://127.0.0.1:{vies_port}"}
        shop.stop(*SERVICES)
        shop.start(*SERVICES, CONSOLE_CONNECTIONS="local", LOGIN_ALLOW_PRIVATE="true", **urls)
        connect = functools.partial(shop.mutate, ADMIN, password=PASSWORD, shopUrl="https://shop.example.com")
        with shop.unrecorded():
            connect("connectPayPal", clientId="example", clientSecret="example")
            connect("connectEmail", host="127.0.0.1", port=mail_port, security="NONE", sender="orders@example.com")
            log_in_with_provider(shop)
        shop.mutate(ADMIN, "encryptSecrets")
        wait_for_settings()
        yield
        shop.wait_until_idle()
        shop.wait_until("bool_and(sent_at IS NOT NULL) FROM orders.mails")
        shop.stop(*SERVICES)
    shop.start(*SERVICES)


def sell_in_markets(shop: Shop, ids: dict[str, str]) -> list[str]:
    """Places an order for each way to price, pay and edit, and returns their ids. `changes` finds them by their
    tags. They stay small, for the reason in `sell_and_take_back`."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])
    red, blue = ({"productId": ids[sku], "quantity": 1} for sku in ["MUG-RED", "MUG-BLUE"])
    placed = []

    def settle(order: str, tag: str, status: str = "CONFIRMED") -> str:
        placed.append(shop.settle(order, tag, status))
        return order

    def cart(caller: str = EVE, sku: str = "MUG-RED", quantity: int = 2) -> str:
        return shop.create(caller, "addToCart", "cart", productId=ids[sku], quantity=quantity)

    def buy(cart_id: str, caller: str = EVE, method: str = "pm_card_visa", place: str = "DE 12345", **fields: Any) -> str:
        address = ADDRESS_INPUT | dict(zip(["countryCode", "postalCode"], place.split(), strict=True))
        return shop.create(caller, "checkout", "order", cartId=cart_id, paymentMethod=method, shippingAddress=address, **fields)

    def unit(order: str) -> list[dict[str, Any]]:
        return [{"itemId": shop.graphql(ADMIN, f'{{ order(id: "{order}") {{ items {{ id }} }} }}')["order"]["items"][0]["id"], "quantity": 1}]

    settle(buy(cart(BOB), BOB, note="Ring twice", newsletterConsent=True), "group")
    settle(buy(shop.create(EVE, "setCartMarket", "cart", cartId=cart(), countryCode="CH", currencyCode="CHF"), place="CH 8001"), "francs")
    settle(buy(shop.create(EVE, "setCartVatId", "cart", cartId=cart(), vatId="FR40123456824"), place="FR 75001", language="fr"), "reverse-charge")
    settle(buy(shop.create(EVE, "applyDiscountCode", "cart", cartId=cart(quantity=3), code="THREE")), "free-unit")
    settle(buy(cart(), method="pay_at_pickup", place="NL 1011AB", shippingMethodId=ids["pickup"]), "pickup")
    admin("markOrderPaid", orderId=settle(buy(cart(), method="cash_on_delivery"), "partly-paid"), amount=euros("5.00"))

    settle(buy(cart(sku="VOUCHER", quantity=1)), "voucher", "DELIVERED")
    spent, unspent = (admin("createGiftCard", "giftCard { id } code", amount=euros("5.00")) for _ in range(2))
    # `changes` reads the code from the note.
    admin("updateGiftCard", id=unspent["giftCard"]["id"], note=unspent["code"])
    order = settle(buy(cart(quantity=3), giftCardCodes=[spent["code"]]), "gift-card")
    admin("cancelOrderItems", orderId=order, items=unit(order), destination="STORE_CREDIT")

    order = settle(buy(cart()), "edited")
    admin("editOrder", "edit { id }", orderId=order, add=[red, blue], remove=unit(order))
    order = settle(buy(cart()), "exchanged")
    admin("shipOrder", id=order)
    returned = shop.create(EVE, "requestReturn", "return", orderId=order, items=unit(order), reason="DAMAGED")
    admin("approveReturn", id=returned)
    admin("receiveReturn", id=returned, restock=True)
    admin("editOrder", "edit { id }", orderId=order, add=[blue], returnId=returned)
    shop.wait_until_idle()
    admin("markOrderPaid", orderId=order)
    admin("shipOrder", id=order)
    admin("deliverOrder", id=order)

    items = [red | {"unitPrice": euros("3.50")}, {"name": "Engraving", "quantity": 1, "unitPrice": euros("2.00")}]
    draft = {"email": "cleo@example.com", "items": items, "shippingAddress": ADDRESS_INPUT, "metadata": entries(reference="PO-7")}
    completed, unused, still_open = (create("createDraftOrder", "draftOrder", **draft) for _ in range(3))
    admin("updateDraftOrder", id=still_open, discount={"percent": "10"}, **draft)
    admin("deleteDraftOrder", id=unused)
    settle(create("completeDraftOrder", "order", id=completed, paymentMethod="paid"), "draft")
    # `changes` checks this cart out.
    cart()
    return placed


@contextlib.contextmanager
def reminders(shop: Shop, ids: dict[str, str]) -> Iterator[None]:
    """Leaves a checkout reminder that was sent, one that is scheduled, and a stock request. The shortest delay is a
    minute, which passes meanwhile."""

    def abandon(email: str) -> None:
        cart = shop.create(None, "addToCart", "cart", productId=ids["SPOON"])
        shop.mutate(None, "setCheckoutReminder", "accepted", cartId=cart, email=email)

    with shop.unrecorded():
        abandon("ida@example.com")
        shop.mutate(None, "requestStockNotification", productId=ids["STRAINER"], email="ida@example.com")
    yield
    wait_for("the reminder", lambda: shop.graphql(ADMIN, "{ abandonedCheckoutSummary { sent } }")["abandonedCheckoutSummary"]["sent"])
    shop.mutate(ADMIN, "updateShop", reminders={"delayMinutes": 10080})
    wait_for_settings()
    with shop.unrecorded():
        abandon("jon@example.com")


def order_product(shop: Shop, product: str, quantity: int = 1, caller: str = EVE, **fields: Any) -> str:
    cart = shop.create(caller, "addToCart", "cart", productId=product, quantity=quantity)
    return shop.create(caller, "checkout", "order", cartId=cart, **{"paymentMethod": "pm_card_visa", "shippingAddress": ADDRESS_INPUT, **fields})


def sell_to_people(shop: Shop, product: str) -> list[str]:
    """Places an order for each way in which a guest, an account and an address can belong together. Each order is
    delivered, and tagged with its buyer's name."""

    def buy(email: str, **fields: Any) -> str:
        name = email.partition("@")[0]
        address = ADDRESS_INPUT | {"fullName": f"{name.title()} Example"}
        order = shop.settle(order_product(shop, product, caller=email, shippingAddress=address, **fields), name)
        shop.mutate(ADMIN, "shipOrder", id=order)
        shop.mutate(ADMIN, "deliverOrder", id=order)
        return order

    def buy_as_guest(email: str, **fields: Any) -> str:
        shop.tokens[email] = shop.mutate(None, "continueAsGuest", "token", email=email)["token"]
        return buy(email, **fields)

    def register(email: str) -> None:
        shop.tokens[email] = shop.mutate(None, "registerUser", "token", email=email, username=email.partition("@")[0], password=PASSWORD)["token"]

    # Most of these callers cannot log in to retry.
    with shop.unrecorded():
        orders = [*map(buy_as_guest, [VERA, UMA, FAY]), buy_as_guest(GUS, newsletterConsent=True)]
        for email in [VERA, UMA, FAY, DORA]:
            register(email)
        for email in [VERA, FAY]:
            shop.mutate(email, "requestEmailVerification")
            wait_for("the verification email", functools.partial(MailSink.tokens.get, email))
            shop.mutate(email, "verifyEmail", token=MailSink.tokens[email])
            del shop.tokens[email]
        orders.append(buy(DORA))
        shop.wait_until_idle()
        shop.mutate(FAY, "updateProfile", email=FAY_NOW, currentPassword=PASSWORD)
        shop.rest("users", DORA, "POST /close-account", {"password": PASSWORD})
    shop.wait_until("bool_and(sent_at IS NOT NULL) FROM users.mails")
    return orders


def hold_cards(shop: Shop, product: str) -> list[str]:
    """Places orders whose card hold is open, captured, released and lost."""
    shop.mutate(ADMIN, "updateShop", chargeAtShipping=True)
    wait_for_settings()

    def ask_provider(name: str, order: str) -> None:
        """These mutations store no response, so their retries are not recorded."""
        shop.graphql(ADMIN, f'mutation {{ {name}(input: {{orderId: "{order}"}}) {{ userErrors {{ code }} }} }}')

    def hold(status: str) -> str:
        order = order_product(shop, product, paymentMethod="hosted")
        page = lambda: shop.graphql(EVE, f'{{ order(id: "{order}") {{ paymentUrl }} }}')["order"]["paymentUrl"]
        wait_for("the payment page", page)
        shop.request("payments", urllib.parse.urlsplit(page()).path, "POST")
        ask_provider("checkPayment", order)
        return shop.settle(order, f"hold-{status}")

    orders = _, captured, released, lost = [hold(status) for status in ["open", "captured", "released", "lost"]]
    ask_provider("capturePayment", captured)
    shop.mutate(ADMIN, "cancelOrder", id=released, reason="Sold out")
    # This table is the test provider's own ledger. The shop notices when it tries to capture.
    shop.sql(f"UPDATE payments.test_provider_charges SET status = 'voided' WHERE order_id = '{lost}'")
    ask_provider("capturePayment", lost)
    shop.wait_until(f"hold_lost FROM orders.orders WHERE id = '{lost}'")
    shop.wait_until("count(*) = 1 FROM payments.test_provider_charges WHERE status = 'held'")
    return orders


@contextlib.contextmanager
def disputes(shop: Shop, product: str) -> Iterator[list[str]]:
    """Yields unshipped PayPal orders with a dispute in each of four statuses. The shop lists disputes every minute,
    which passes meanwhile."""
    orders = []
    for status, outcome in {"inquiry": None, "open": None, "lost": "RESOLVED_BUYER_FAVOUR", "won": "RESOLVED_SELLER_FAVOUR"}.items():
        with shop.unrecorded():
            order = order_product(shop, product, paymentMethod="paypal")
        orders.append(shop.settle(order, f"dispute-{status}"))
        payment = shop.sql(f"SELECT id FROM payments.payments WHERE order_id = '{order}'")
        PayPal.disputes[payment] = {
            "create_time": now(),
            "update_time": now(),
            "status": "RESOLVED" if outcome else "WAITING_FOR_SELLER_RESPONSE",
            "dispute_life_cycle_stage": "INQUIRY" if status == "inquiry" else "CHARGEBACK",
            "dispute_outcome": {"outcome_code": outcome, "amount_refunded": PayPal.amounts[payment] if status == "lost" else None},
        }
    yield orders
    shop.wait_until(f"count(DISTINCT status) = {len(orders)} FROM payments.disputes")
    # An open dispute and a lost one are chargebacks.
    shop.wait_until(f"count(*) = 2 FROM orders.order_refunds WHERE status = 'succeeded' AND order_id = ANY ('{{{','.join(orders)}}}')")


def sell_from_stock(shop: Shop, ids: dict[str, str]) -> list[str]:
    """Like `sell_in_markets`, for the products and locations of `add_stock`."""
    admin = functools.partial(shop.mutate, ADMIN)

    def unit(order: str) -> list[dict[str, Any]]:
        return [{"itemId": shop.graphql(ADMIN, f'{{ order(id: "{order}") {{ items {{ id }} }} }}')["order"]["items"][0]["id"], "quantity": 1}]

    bundles = shop.settle(order_product(shop, ids["SET"], 2), "bundles")
    admin("createFulfillment", orderId=bundles, items=unit(bundles), locationId=ids["store"])
    pickup = shop.settle(order_product(shop, ids["SAUCER"], shippingMethodId=ids["store pickup"]), "store-pickup")
    admin("editOrder", "edit { id }", orderId=pickup, add=[{"productId": ids["SIEVE"], "quantity": 1}], shippingChange=euros("0.50"))

    returned = shop.settle(order_product(shop, ids["SAUCER"], 2), "exchange-requested")
    admin("shipOrder", id=returned)
    admin("deliverOrder", id=returned)
    (item,) = unit(returned)
    admin("refundOrderItems", orderId=returned, items=[item], restock=True, locationId=ids["store"])
    exchange = {"itemId": item["itemId"], "productId": ids["SAUCER"]}
    shop.create(EVE, "requestReturn", "return", orderId=returned, items=[item], reason="DAMAGED", exchanges=[exchange])
    return [bundles, pickup, returned]


def buy_labels(shop: Shop, orders: dict[str, str]) -> None:
    """Buys a label for each order, and gives it the status that is the order's key."""
    with shop.unrecorded():
        shop.mutate(ADMIN, "buyLabels", orders=[{"orderId": order, "serviceId": "parcel"} for order in orders.values()])
        shop.wait_until(f"count(fulfillment_id) = {len(orders)} FROM orders.labels")
        for status, order in orders.items():
            label = shop.sql(f"SELECT id FROM orders.labels WHERE order_id = '{order}'")
            if status == "voided":
                shop.mutate(ADMIN, "voidLabel", id=label)
            else:
                App.parcels[label] = status
                shop.request("gateway", urllib.parse.urlsplit(App.callbacks[label]).path, "POST")
            shop.wait_until(f"'{status.upper()}' IN (status, delivery_status) FROM orders.labels WHERE id = '{label}'")


def sell_with_options(shop: Shop, ids: dict[str, str], labelled: dict[str, str]) -> list[str]:
    """Like `sell_in_markets`, for the products of `add_product_options`, reviews and apps. The app buys the labels of
    the `labelled` orders."""
    admin, create = (functools.partial(method, ADMIN) for method in [shop.mutate, shop.create])

    def cart(sku: str = "SPOON", cart_id: str | None = None, caller: str = EVE, **values: str) -> str:
        return shop.create(caller, "addToCart", "cart", cartId=cart_id, productId=ids[sku], metadata=entries(**values))

    def two_spoons() -> str:
        return cart(cart_id=cart(engraving="Anna"), engraving="Ben")

    def buy(cart_id: str, method: str = "pm_card_visa", caller: str = EVE, **fields: Any) -> str:
        return shop.create(caller, "checkout", "order", cartId=cart_id, paymentMethod=method, **(fields or {"shippingAddress": ADDRESS_INPUT}))

    def review(caller: str, order: str, sku: str, rating: int) -> str:
        return shop.create(caller, "createReview", "review", orderId=order, productId=ids[sku], rating=rating, text="As described")

    spoons = shop.create(EVE, "applyDiscountCode", "cart", cartId=two_spoons(), code="NORTH")
    shop.mutate(EVE, "updateCartMetadata", cartId=spoons, metadata=entries(floor="3"))
    denmark = ADDRESS_INPUT | {"countryCode": "DK", "postalCode": "1050", "phone": "+45 20123456"}
    engraved = shop.settle(buy(spoons, shippingAddress=denmark, shippingMethodId=ids["parcel"]), "engraved")
    added = {"productId": ids["SPOON"], "quantity": 1, "unitPrice": euros("2.00"), "metadata": entries(engraving="Cleo")}
    admin("editOrder", "edit { id }", orderId=engraved, add=[added])
    shop.wait_until_idle()
    admin("waiveOrderBalance", orderId=engraved, reason="Goodwill")

    download = shop.settle(buy(cart("BOOK"), billingAddress=ADDRESS_INPUT, downloadConsent=True), "download", "DELIVERED")
    gift = shop.settle(buy(cart("PRESENT", recipient_email="ben@example.com", gift_message="Enjoy")), "present", "DELIVERED")
    trial = shop.settle(buy(cart(), "cash_on_delivery"), "trial")
    admin("markOrderAsTest", orderId=trial)
    reviewed = shop.settle(buy(cart("BOOK", cart(caller=ADA), ADA), caller=ADA), "reviewed")
    admin("shipOrder", id=reviewed)
    admin("deliverOrder", id=reviewed)
    published = review(ADA, reviewed, "SPOON", 4)
    admin("publishReview", id=published)
    admin("replyToReview", id=published, reply="Thank you")
    admin("rejectReview", id=review(ADA, reviewed, "BOOK", 1), reason="Personal data")
    review(EVE, download, "BOOK", 5)

    # The app ends disabled, because its server is gone in the tests.
    with local_server(App) as port:
        new = {"url": f"http://127.0.0.1:{port}/", "capabilities": CAPABILITIES}
        admin("deleteApp", id=create("createApp", "app", name="Unused", enabled=False, **new))
        app = create("createApp", "app", name="Courier", **new)
        for _ in range(2):
            admin("rotateAppSecret", id=app)
        read = lambda: shop.graphql(ADMIN, f'{{ app(id: "{app}") {{ pending paymentMethod }} }}')["app"]
        wait_for("the app", lambda: not read()["pending"])
        wait_for_settings()
        cart_id = cart()
        options = shop.graphql(EVE, f'{{ cart(id: "{cart_id}") {{ shippingOptions(countryCode: "DE") {{ id name }} }} }}')["cart"]["shippingOptions"]
        (bike,) = (option["id"] for option in options if option["name"] == "Bike courier")
        by_app = shop.settle(buy(cart_id, read()["paymentMethod"], shippingAddress=ADDRESS_INPUT, shippingMethodId=bike), "app")
        with shop.unrecorded():
            admin("runAppAction", appId=app, place="ORDER", objectId=by_app, actionId="call")
        buy_labels(shop, labelled)
        admin("updateApp", id=app, enabled=False, hidesMethods=True)
        wait_for("the app", lambda: not read()["pending"])

    with shop.unrecorded():
        admin("sendImportedGiftCards")
    # `changes` checks this cart out.
    two_spoons()
    return [engraved, download, gift, trial, reviewed, by_app]


def edit_carts(shop, tin):
    anonymous = functools.partial(shop.rest, "cart", None)
    cart = anonymous("POST /cart")["id"]
    add = {"cart_id": cart, "product_id": tin, "quantity": 1}
    item = anonymous("POST /cart/items", add)["items"][0]["id"]
    anonymous(f"PATCH /cart/items/{item}", {"quantity": 3})
    anonymous(f"POST /cart/{cart}/discount-codes", {"code": "WELCOME"})
    anonymous(f"DELETE /cart/{cart}/discount-codes?code=WELCOME")
    anonymous(f"PATCH /cart/{cart}/metadata", METADATA)
    anonymous(f"DELETE /cart/items/{item}")
    anonymous(f"DELETE /cart/{cart}/items")
    anonymous(f"DELETE /cart/{cart}")
    cart = anonymous("POST /carts", METADATA)["id"]
    shop.rest("cart", BOB, f"POST /cart/{cart}/adopt")


def sell_and_take_back(shop, tin, express):
    """Takes two orders through parcels, refunds and returns, and returns their ids. The data test refunds the largest
    confirmed order and the largest shipped one in full, so these must be neither."""
    orders, payments = (functools.partial(shop.rest, service, ADMIN) for service in ["orders", "payments"])

    def place(quantity, method):
        cart = shop.rest("cart", EVE, "POST /cart/items", {"product_id": tin, "quantity": quantity, **METADATA})["id"]
        shop.mutate(EVE, "applyDiscountCode", cartId=cart, code="WELCOME")
        body = {"cart_id": cart, "payment_method": method, "shipping_address": ADDRESS, "shipping_method_id": express}
        return shop.rest("orders", EVE, "POST /orders", body)["id"]

    transfer = place(1, "bank_transfer")
    shop.wait_until(f"EXISTS (SELECT FROM payments.payments WHERE order_id = '{transfer}')")
    payments(f"POST /order-payments/{transfer}/mark-paid", {"note": "Statement 14"})
    shop.wait_for_order(transfer, "CONFIRMED")
    orders("POST /fulfillments/bulk", {"orders": [{"order_id": transfer}]})
    orders(f"POST /orders/{transfer}/deliver")

    order = place(6, "pm_card_visa")
    shop.wait_for_order(order, "CONFIRMED")
    placed = shop.graphql(ADMIN, f'{{ order(id: "{order}") {{ number items {{ id }} payments {{ id }} }} }}')["order"]
    item, refunds = placed["items"][0]["id"], f"/payments/{placed['payments'][0]['id']}/refunds"
    unit = {"items": [{"item_id": item, "quantity": 1}]}
    orders(f"PATCH /orders/{order}", {"shipping_address": {**ADDRESS, "line1": "3 Example Street"}})
    orders(f"PATCH /orders/{order}/metadata", {**METADATA, "private_metadata": [{"key": "erp.id", "value": "SO-1"}]})
    orders(f"POST /orders/{order}/invoice")
    shop.create(ADMIN, "addOrderNote", "note", orderId=order, text="Ring twice")
    note = orders(f"POST /orders/{order}/notes", {"text": "Wrong order"})["id"]
    orders(f"DELETE /order-notes/{note}")
    parcel = orders(f"POST /orders/{order}/fulfillments", unit)["fulfillment"]["id"]
    orders(f"PATCH /fulfillments/{parcel}", {"tracking": {"carrier": "Example Post", "number": "EX2"}})
    orders(f"POST /fulfillments/{parcel}/cancel")
    shop.create(ADMIN, "createFulfillment", "fulfillment", orderId=order, items=[{"itemId": item, "quantity": 2}])
    orders(f"POST /orders/{order}/cancel-items", {**unit, "reason": "Sold out"})
    orders(f"POST /orders/{order}/ship")
    orders(f"POST /orders/{order}/deliver")
    orders(f"POST /orders/{order}/cancel", {"reason": "Too late"}, fails=409)
    orders(f"POST /orders/{order}/refunds", {**unit, "reason": "Damaged"})
    shop.create(ADMIN, "refundOrderItems", "refund", orderId=order, items=[{"itemId": item, "quantity": 1}], restock=True)
    for steps in [{"approve": {}, "receive": {"restock": True}, "refund": {}}, {"approve": {}, "close": {}}, {"decline": {"message": "Used"}}]:
        requested = shop.rest("orders", EVE, f"POST /orders/{order}/returns", {**unit, "reason": "DAMAGED"})["id"]
        for step, body in steps.items():
            orders(f"POST /returns/{requested}/{step}", body)
    shop.rest("orders", EVE, "POST /withdrawals", {"name": "Eve", "order_number": placed["number"], "email": EVE})
    withdrawal = shop.graphql(ADMIN, "{ withdrawals { edges { node { id } } } }")["withdrawals"]["edges"][0]["node"]["id"]
    orders(f"POST /withdrawals/{withdrawal}/complete")

    shop.wait_until_idle()
    shop.mutate(ADMIN, "refundPayment", paymentId=placed["payments"][0]["id"], amount=euros("0.50"), reason="Goodwill")
    booked = payments(f"POST {refunds}", {"amount": euros("0.30", "currency"), "reason": "In cash", "returned_elsewhere": True})["id"]
    shop.wait_until_idle()
    payments(f"POST {refunds}/{booked}/take-back", {"reason": "Never paid out"})
    payments(f"POST {refunds}/{booked}/resolve", {"resolution": "abandon", "reason": "Not stalled"}, fails=409)
    orders(f"POST /admin/sagas/{order}/retry", fails=409)
    return [transfer, order]


@contextlib.contextmanager
def webhook(shop):
    """Receives the orders that are confirmed meanwhile. Ends disabled and with no delivery pending."""
    analytics = functools.partial(shop.rest, "analytics", ADMIN)
    with local_server() as port:
        new = {"url": f"http://127.0.0.1:{port}/hooks", "events": ["order.confirmed", "customer.created", "order.failed", "draft_order.created"]}
        analytics("POST /webhooks", {**new, "enabled": False})
        # A retry returns a secret only while it is the webhook's current one, so these two do not select it.
        kept, unused = (shop.create(ADMIN, "createWebhook", "webhook", **new) for _ in range(2))
        analytics(f"DELETE /webhooks/{unused}")
        shop.mutate(ADMIN, "rotateWebhookSecret", id=kept)
        analytics(f"POST /webhooks/{kept}/rotate-secret")
        delivery = analytics(f"POST /webhooks/{kept}/test")["id"]
        yield
        shop.wait_until_idle()
        is_sent = lambda: shop.graphql(ADMIN, "{ webhooks { pendingCount } }") == {"webhooks": [{"pendingCount": 0}] * 2}
        wait_for("the deliveries", is_sent)
        analytics(f"POST /webhook-deliveries/{delivery}/replay")
        analytics(f"POST /webhooks/{kept}/replay-failed")
        wait_for("the replay", is_sent)
        analytics(f"PATCH /webhooks/{kept}", {"enabled": False})


def operate(shop):
    """Calls the operations that every service has. There is no dead letter and no failed event."""
    for service in SERVICES[1:]:
        shop.rest(service, ADMIN, "POST /admin/dlq/replay", {"all": True})
        shop.rest(service, ADMIN, "POST /admin/dlq/discard", {"all": True, "reason": "Tidying"})
        shop.rest(service, ADMIN, f"POST /admin/outbox/{SAMPLE_ID}/retry", fails=404)
        shop.rest(service, ADMIN, f"POST /admin/outbox/{SAMPLE_ID}/discard", {"reason": "Tidying"}, fails=404)
    shop.rest("analytics", ADMIN, "POST /admin/reports/rebuild")


def trade(shop):
    """Fills the shop and leaves it stopped. Returns the ids of the settled orders, and of those in flight."""
    tea, pot, tin = add_catalogue(shop, add_accounts(shop))
    express = add_settings(shop, tin)
    operate(shop)
    wait_for_settings()
    edit_carts(shop, tin)
    with webhook(shop):
        after_sale = sell_and_take_back(shop, tin, express)
    add_content(shop, tea, tin)
    add_customers(shop)
    markets = add_markets(shop)
    options = add_product_options(shop)
    add_theme(shop)
    stock = add_stock(shop)
    with connections(shop), reminders(shop, options), disputes(shop, stock["SAUCER"]) as disputed:
        labelled = {status: shop.settle(order_product(shop, stock["SAUCER"]), f"label-{status}") for status in ["delivered", "problem", "voided"]}
        after_sale += [*disputed, *labelled.values(), *sell_from_stock(shop, stock)]
        after_sale += sell_in_markets(shop, markets) + sell_with_options(shop, options, labelled)
        after_sale += sell_to_people(shop, stock["SAUCER"]) + hold_cards(shop, stock["SAUCER"])
    (ada,) = shop.graphql(ADMIN, f'{{ customers(q: "{ADA}") {{ edges {{ node {{ id }} }} }} }}')["customers"]["edges"]
    shop.mutate(ADMIN, "updateCustomer", id=ada["node"]["id"], tags=["vip", "wholesale"])
    customers = (edge["node"] for edge in shop.graphql(ADMIN, "{ customers(first: 50) { edges { node { id email } } } }")["customers"]["edges"])
    shop.mutate(ADMIN, "tagCustomers", customerIds=[one["id"] for one in customers if one["email"] in [VERA, GUS]], add=["regular"])
    shop.wait_until("count(*) = 2 FROM cart.customer_tags WHERE tags = '{regular}'")
    reported_late = shop.settle(order_product(shop, markets["MUG-BLUE"]), "reported-late")

    def cart(lines=None):
        cart_id = None
        for product, quantity in (lines or {tea: 1}).items():
            cart_id = shop.create(None, "addToCart", "cart", cartId=cart_id, productId=product, quantity=quantity)
        return cart_id

    def checkout(caller, cart_id, status, method="pm_card_visa", **place):
        order = shop.create(caller, "checkout", "order", cartId=cart_id, paymentMethod=method, shippingAddress=ADDRESS_INPUT | place)
        shop.wait_for_order(order, status)
        return order

    def checkout_in_cart(caller, cart_id):
        body = {"payment_method": "pm_card_visa", "shipping_address": ADDRESS}
        return shop.rest("cart", caller, f"POST /cart/{cart_id}/checkout", body)["order_id"]

    def cancel(order, status):
        shop.mutate(ADMIN, "cancelOrder", id=order, reason="Ordered by mistake")
        shop.wait_for_order(order, status)

    confirmed = checkout(GUEST, cart({tea: 2, pot: 1}), "CONFIRMED", countryCode="US", regionCode="NY")
    shipped, delivered, cancelled, stuck, cancelling = (checkout(ADA, cart(), "CONFIRMED") for _ in range(5))
    for order in [shipped, delivered]:
        shop.mutate(ADMIN, "shipOrder", id=order, tracking={"carrier": "Example Post", "number": "EX1"})
    shop.mutate(ADMIN, "deliverOrder", id=delivered)
    cancel(cancelled, "CANCELLED")
    out_of_stock = checkout(BOB, cart({pot: 2}), "COMPENSATED")
    carts = [cart() for _ in range(5)]
    shop.wait_until_idle()

    shop.stop("payments", "analytics")
    declined = checkout(BOB, carts.pop(), "INVENTORY_RESERVED", method="pm_card_chargeDeclined")
    # With price lists, a checkout calls products.
    shop.disconnect("products")
    reserved = checkout(ADA, carts.pop(), "CART_VALIDATED")
    # Payments declines one order and products reserves for the other. Both stop again before orders reacts.
    shop.stop("orders", "products")
    shop.start("payments", "products")
    shop.wait_until("EXISTS (SELECT FROM payments.events WHERE event_type = 'PaymentFailed')")
    shop.wait_until(f"EXISTS (SELECT FROM catalog.inventory_reservations WHERE order_id = '{reserved}')")
    shop.wait_until("NOT EXISTS (SELECT FROM catalog.outbox UNION ALL SELECT FROM payments.outbox)")
    shop.stop("payments")
    shop.disconnect("products")
    shop.start("orders")
    shop.wait_for_order(declined, "FAILED")
    shop.wait_for_order(reserved, "INVENTORY_RESERVED")
    # Without payments, the refund request is repeated until the saga is stuck.
    shop.stop("orders")
    shop.start("orders", ORDERS_UNDO_PATIENCE_S="1", ORDERS_UNDO_PATIENCE_MAX_S="1")
    cancel(stuck, "CANCELLING")
    shop.wait_for_saga(stuck, "STUCK")
    shop.stop("orders")
    shop.start("orders")
    cancel(cancelling, "CANCELLING")
    validated = checkout(ADA, carts.pop(), "CART_VALIDATED")
    # Without products, a parcel's stock move stays in orders. The later count must stand when the move is reported.
    shop.stop("products")
    shop.mutate(ADMIN, "shipOrder", id=reported_late)
    shop.stop("orders")
    shop.disconnect("products")
    shop.wait_until("max(made_at) < now() FROM orders.stock_moves")
    shop.mutate(ADMIN, "countStock", items=[{"productId": markets["MUG-BLUE"], "onHand": 90}])
    # Without orders, a checkout exists only as a queued event.
    queued = checkout_in_cart(BOB, carts.pop())
    # Without a broker, it stays in the outbox.
    shop.disconnect("cart")
    unsent = checkout_in_cart(ADA, carts.pop())
    shop.stop(*shop.processes)
    settled = [confirmed, shipped, delivered, cancelled, out_of_stock, reported_late, *after_sale]
    return settled, [declined, reserved, stuck, cancelling, validated, queued, unsent]


def dump(url):
    """Omits the daily partitions of `events`, whose names are dates. Their rows load through the parent table."""
    pg_dump = lambda *options: run("pg_dump", "--no-owner", "--no-comments", *options, url, env={**PATH, "PGTZ": "UTC"})
    schema = lambda section: pg_dump(f"--section={section}", "--exclude-table=*.events_[0-9]*")
    text = schema("pre-data") + pg_dump("--section=data", "--rows-per-insert=1000", "--load-via-partition-root") + schema("post-data")
    # Drops comments, psql's own commands, and a setting that PostgreSQL 15 and 16 do not have.
    text = re.sub(r"^(--|\\(un)?restrict |SET transaction_timeout ).*\n", "", text, flags=re.MULTILINE)
    return re.sub(r"\n\n+", "\n", text).lstrip()


MONEY = "{ amount currencyCode }"
ORDER = (
    f"id status failureCode correlationId customer {{ email }} items {{ productId name sku quantity unitPrice {MONEY} }} "
    f"subtotal {MONEY} shippingTotal {MONEY} taxTotal {MONEY} includedTax {MONEY} total {MONEY} addressStamp "
    f"shippingAddress {{ fullName line1 city postalCode countryCode }} payments {{ status captured {MONEY} refunded {MONEY} }} "
    f"discounts {{ name code amount {MONEY} }} taxLines {{ percent amount {MONEY} }} shippingMethod {{ name }} invoices {{ kind total {MONEY} }}"
)
METADATA_FIELDS = "metadata { key value } privateMetadata { key value }"
HISTORY = (
    "number createdAt updatedAt shippedAt deliveredAt tracking { carrier number } timeline { event service at } invoices { number issuedOn } "
    f"fulfillmentStatus fulfillments {{ number items {{ sku quantity }} cancelledAt }} notes {{ text author }} {METADATA_FIELDS} "
    f"refunds {{ status amount {MONEY} tax {MONEY} items {{ quantity }} }} returns {{ number status items {{ quantity receivedQuantity }} }} "
    f"test tags customerNote paymentMethod paymentStatus reverseCharge vatIdCheck {{ vatId verified }} balanceDue {MONEY} currentTotal {MONEY} "
    f"giftCardTotal {MONEY} editable items {{ editId unshippedQuantity }} edits {{ added {{ name quantity }} removed {{ name quantity }} difference {MONEY} }} "
    f"paymentMethodName shippingMethod {{ appOptionId }} fields {{ label text }} downloadConsentAt downloads {{ name sizeBytes }} "
    f"items {{ download details {{ label text surcharge {MONEY} }} }} "
    f"labels {{ status weightGrams cost {MONEY} needsAttention printable }} fulfillments {{ locationId deliveryStatus }} edits {{ shipping {MONEY} }} "
    f"items {{ finalSale components {{ sku quantity }} }} returns {{ items {{ exchangeName }} }} payments {{ flags disputes {{ status reason amount {MONEY} }} }} "
    f"current {{ items {{ quantity total {MONEY} }} adjustment {MONEY} total {MONEY} paid {MONEY} refunded {MONEY} due {MONEY} }} "
    f"amountHeld {MONEY} holdLost payments {{ hold {{ amount {MONEY} expiresAt captureAt }} }} shippedStock {{ productId locationId quantity }} "
    "newsletterConsentAt"
)
USER = "id email username role isGuest createdAt"
PRODUCT = (
    f"id name description sku price {MONEY} stockQuantity inStock version createdAt category {{ id name description }} "
    f"group {{ slug variantCount }} options {{ name value }} stockPolicy taxClass brand tags {METADATA_FIELDS} "
    f"basePrice {MONEY} compareAtPrice {MONEY} giftCard group {{ seoTitle swatches {{ value color }} }} "
    f"cost {MONEY} shippingClass download quantityRule {{ min max step }} fields {{ label text }}"
)
STOCK = "stock { onHand committed available incoming complete levels { locationId onHand incoming } }"
GROUP = f"relatedGroups {{ slug }} rating {{ average count }} inputs {{ key label type maxLength surcharge {MONEY} }}"


def call(shop: Shop, email: str, query: str) -> dict[str, Any]:
    return {"email": email, "query": query, "data": shop.graphql(email, query)}


def responses(shop, settled, in_flight):
    queries = [
        f"{{ users(first: 50) {{ edges {{ node {{ {USER} emailVerified permissions {METADATA_FIELDS} }} }} }} }}",
        f"{{ products(sort: NAME) {{ edges {{ node {{ {PRODUCT} }} }} }} }}",
        '{ products(filter: {q: "gruner"}) { edges { node { sku } } } }',
        f"{{ destinations {{ countryCode shipping {MONEY} freeFrom {MONEY} taxPercent taxIncluded }} }}",
        f"{{ shippingMethods {{ countryCode name price {MONEY} maxDays }} taxRates {{ edges {{ node {{ countryCode taxClass percent }} }} }} }}",
        "{ discounts { edges { node { name code target percent status usageCount generatedCodeCount } } } }",
        '{ shop { name seller { company vatId } home { headline } bankTransfer { enabled } } page(slug: "terms") { title html version } }',
        "{ staffRoles { name permissions } staffMembers { email role { name } } staffInvitations { email } apiKeys { edges { node { name prefix revokedAt } } } }",
        "{ webhooks { url events enabled pendingCount failedCount } productImports { status } withdrawals { edges { node { orderNumber doneAt } } } }",
        "{ priceLists { name currencyCode countryCodes minQuantity customerGroupId exchangeRate roundTo endsAt status priceCount } }",
        "{ customerGroups { name showNetPrices memberCount } markets { countryCode currencyCode } destinations { zoneName } }",
        f"{{ giftCards {{ edges {{ node {{ lastCharacters source orderId amount {MONEY} balance {MONEY} }} }} }} }}",
        f"{{ draftOrders {{ edges {{ node {{ email orderId total {MONEY} items {{ name quantity manualPrice }} }} }} }} }}",
        f"{{ customers {{ edges {{ node {{ email name note tags newsletterConsentAt orderCount importedOrderCount totalSpent {MONEY} }} }} }} }}",
        f"{{ importedOrders {{ edges {{ node {{ number email placedAt paymentStatus total {MONEY} items {{ name quantity }} }} }} }} }}",
        "{ moveReport { kinds { kind sourceCount shopCount } } redirects { edges { node { from to } } } }",
        '{ menu(handle: "main") { items { title items { url } } } categoryBySlug(slug: "gifts") { sort productOrder rules { tags } } }',
        "{ sections { kind heading productIds } layout { hasUnpublishedChanges sections { kind questions { answer } } } }",
        "{ shop { theme { fonts corners announcement } cashOnDelivery { enabled countryCodes } payAtPickup reverseCharge } }",
        *(f'{{ translations(filter: {{language: "fr", kind: {kind}}}) {{ edges {{ node {{ title name status }} }} }} }}' for kind in ["PRODUCT", "CATEGORY", "PAGE"]),
        "{ fieldDefinitions { owner key type label choices visible filterable askAtCheckout } }",
        f"{{ products(sort: NAME, filter: {{includeUnlisted: true}}) {{ edges {{ node {{ sku unlisted group {{ {GROUP} }} }} }} }} }}",
        *(f"{{ products(filter: {{{by}}}) {{ edges {{ node {{ sku }} }} }} }}" for by in ['q: "scoop"', 'fields: [{key: "material", value: "Oak"}]']),
        '{ orders(q: "20123456") { edges { node { number } } } customers(q: "cleo") { edges { node { privateMetadata { key value } } } } }',
        "{ reviews { edges { node { rating text authorName status verified reply rejectionReason orderId } } } missedSearches { text count } }",
        f"{{ abandonedCheckouts {{ edges {{ node {{ email items status total {MONEY} }} }} }} abandonedCheckoutSummary {{ sent recovered }} }}",
        "{ posts { edges { node { blog slug title author html published publishedAt revision } } } }",
        "{ apps { name url capabilities enabled testMode paymentMethod } giftCards { edges { node { replaces } } } unsentGiftCards { withEmail } }",
        f"{{ shippingMethods {{ surcharges {{ itemPrice {MONEY} classes {{ shippingClass price {MONEY} }} }} }} destinations {{ shippingExcludesTax }} }}",
        f"{{ discounts {{ edges {{ node {{ countryCodes excludeSaleItems }} }} }} shop {{ minimumOrderValue {MONEY} searchSynonyms backorderDays }} }}",
        "{ shop { reviews { enabled invite invitationDays } reminders { abandonedCheckout delayMinutes backInStock } emailTexts { template subject opening } } }",
        "{ shop { tracking { plausibleDomain } filters { limitTags tags hidden } theme { customCss } } }",
        "{ shop { returns { days instructions } bankTransfer { days instructions } } customers { edges { node { email accountId tags } } } }",
        "{ shop { theme { colors { background text accent } darkColors { background } darkMode spacing header buttons cards headingFontUrl } } }",
        *(f'{{ sections(page: "{page}") {{ kind focalPoint {{ x y }} images {{ url alt caption }} }} }}' for page in ["@product", "@category"]),
        "{ locations { id name sellsOnline isDefault address { line1 } } incomingStock { edges { node { productId locationId quantity expectedOn } } } }",
        f"{{ products(sort: NAME) {{ edges {{ node {{ sku availability finalSale lowStockThreshold tariffCode originCountry components {{ sku quantity }} {STOCK} }} }} }} }}",
        '{ products(filter: {q: "saucer"}) { edges { node { stockMovements { edges { node { locationName change kind reason orderId at } } } } } } }',
        "{ shippingMethods { name locationId postalCodes excludedPostalCodes } fieldDefinitions { key buyerReference leadDays excludedWeekdays } }",
        "{ apps { hidesMethods } draftOrders { edges { node { metadata { key value } } } } }",
        "{ shop { chargeAtShipping theme { hero listLayout productLayout } } products(sort: NAME) { edges { node { sku barcode shippingWeightGrams } } } }",
        f'{{ salesBreakdown(by: PRODUCT, from: "{day(-2)}", to: "{day(2)}") {{ rows {{ name units netSales {MONEY} }} }} }}',
        "{ reports { checkoutFunnel { checkouts stockReserved paid confirmed shipped delivered } } }",
        *(f'{{ order(id: "{order}") {{ {ORDER} {HISTORY} }} }}' for order in settled),
        *(f'{{ order(id: "{order}") {{ {ORDER} }} }}' for order in in_flight),
    ]
    calls = [(ADMIN, query) for query in queries]
    calls += [(email, f"{{ me {{ {USER} orders {{ edges {{ node {{ id status }} }} }} }} }}") for email in [ADA, BOB, VERA, UMA, FAY_NOW]]
    calls += [(BOB, f"{{ products(sort: NAME) {{ edges {{ node {{ sku netPrice {MONEY} priceTiers {{ minQuantity price {MONEY} }} }} }} }} }}")]
    calls += [(ADA, "{ myAddresses { isDefault address { line1 } } }")]
    return [call(shop, email, query) for email, query in calls]


def changes(shop: Shop) -> list[dict[str, Any]]:
    """Continues the work that the dump left open. It records no prices, whose rules a later release may improve."""

    def nodes(field: str, selection: str) -> list[Any]:
        return [edge["node"] for edge in shop.graphql(ADMIN, f"{{ list: {field} {{ edges {{ node {{ id {selection} }} }} }} }}")["list"]["edges"]]

    def change(name: str, caller: str = ADMIN, /, **fields: Any) -> None:
        literal = re.sub(r'"(\w+)":', r"\1:", json.dumps(fields))
        made.append(call(shop, caller, f"mutation {{ {name}(input: {literal}) {{ userErrors {{ message }} }} }}"))
        assert not made[-1]["data"][name]["userErrors"], made[-1]

    def last_unit(tag: str) -> list[dict[str, Any]]:
        return [{"itemId": orders[tag]["items"][-1]["id"], "quantity": 1}]

    made: list[dict[str, Any]] = []
    orders = {tag: order for order in nodes("orders(first: 100)", "tags items { id productId } labels { id } returns { id }") for tag in order["tags"]}
    mug = orders["group"]["items"][0]["productId"]
    for tag in ["group", "francs", "reverse-charge", "free-unit", "gift-card", "edited", "draft"]:
        change("editOrder", orderId=orders[tag]["id"], add=[{"productId": mug, "quantity": 2}], remove=last_unit(tag))
    change("shipOrder", id=orders["edited"]["id"])
    change("refundOrderItems", orderId=orders["exchanged"]["id"], items=last_unit("exchanged"), restock=True)
    change("markOrderPaid", orderId=orders["partly-paid"]["id"])
    change("cancelOrder", id=orders["pickup"]["id"], reason="Not collected")
    change("completeDraftOrder", id=next(one["id"] for one in nodes("draftOrders", "orderId") if not one["orderId"]), paymentMethod="paid")
    change("updateCustomer", id=nodes('customers(q: "ines")', "")[0]["id"], note="Moved here")
    change("loginUser", email="ines@example.com", password="example-password")
    change("setTranslation", id="page:terms", language="fr", name="Conditions de vente")
    change("saveMenu", handle="main", items=[], expectedRevision=1)
    for price_list in shop.graphql(ADMIN, "{ priceLists { id name } }")["priceLists"]:
        change("updatePriceList", id=price_list["id"], name=f"{price_list['name']}, renamed")
    cart = shop.sql(f"SELECT cart_id FROM cart.cart_items WHERE product_id = '{mug}' ORDER BY created_at DESC LIMIT 1")
    codes = [card["note"] for card in nodes("giftCards", "source note") if card["source"] == "STAFF" and card["note"]]
    change("checkout", EVE, cartId=cart, paymentMethod="pm_card_visa", shippingAddress=ADDRESS_INPUT, giftCardCodes=codes)

    first, second, *_ = orders["engraved"]["items"]
    spoon = {"productId": first["productId"], "quantity": 1, "metadata": entries(engraving="Benno"), "replacesItemId": second["id"]}
    change("editOrder", orderId=orders["engraved"]["id"], add=[spoon], remove=[{"itemId": second["id"], "quantity": 1}])
    change("createFulfillment", orderId=orders["engraved"]["id"])
    change("createReview", EVE, orderId=orders["engraved"]["id"], productId=first["productId"], rating=5)
    change("publishReview", id=next(one["id"] for one in nodes("reviews", "status group { slug }") if one["group"]["slug"] == "recipes" and one["status"] == "PENDING"))
    change("refundOrderItems", orderId=orders["download"]["id"], items=last_unit("download"))
    change("savePost", blog="news", slug="harvest", title="Harvest", markdown="The second flush.", published=True, expectedRevision=1)
    change("updateApp", id=shop.graphql(ADMIN, "{ apps { id } }")["apps"][0]["id"], name="Courier, renamed")
    cart = shop.sql(f"SELECT cart_id FROM cart.cart_items WHERE variant_id = '{first['productId']}' ORDER BY created_at DESC LIMIT 1")
    change("checkout", EVE, cartId=cart, paymentMethod="pm_card_visa", shippingAddress=ADDRESS_INPUT)

    (expected,) = nodes("incomingStock", "productId locationId")
    saucer, store = expected["productId"], expected["locationId"]
    change("countStock", items=[{"productId": saucer, "locationId": store, "onHand": 15}])
    change("receiveStock", items=[{"id": expected["id"]}])
    change("createFulfillment", orderId=orders["bundles"]["id"], locationId=store)
    refusals = {f"dispute-{status}": "PAYMENT_DISPUTED" for status in ["inquiry", "open", "lost"]} | {"hold-lost": "PAYMENT_HOLD_LOST"}
    for tag, code in refusals.items():
        made.append(call(shop, ADMIN, f'mutation {{ shipOrder(input: {{id: "{orders[tag]["id"]}"}}) {{ userErrors {{ code }} }} }}'))
        assert made[-1]["data"]["shipOrder"]["userErrors"] == [{"code": code}], made[-1]
    change("markOrderPaid", orderId=orders["hold-lost"]["id"])
    for tag in ["dispute-won", "hold-open", "hold-captured"]:
        change("shipOrder", id=orders[tag]["id"])
    change("dismissLabelProblem", id=orders["label-problem"]["labels"][0]["id"])
    change("approveReturn", id=orders["exchange-requested"]["returns"][0]["id"])
    change("receiveReturn", id=orders["exchange-requested"]["returns"][0]["id"], restock=True)
    return made


OUTCOMES = [
    f"{{ giftCards {{ edges {{ node {{ balance {MONEY} }} }} }} draftOrders {{ edges {{ node {{ orderStatus }} }} }} priceLists {{ name priceCount }} }}",
    *(
        f'{{ orders(tag: "{tag}") {{ edges {{ node {{ status paymentStatus fulfillmentStatus edits {{ added {{ quantity }} }} }} }} }} }}'
        for tag in ["francs", "edited", "exchanged", "partly-paid", "pickup", "engraved", "bundles", "dispute-won", "hold-open", "hold-lost"]
    ),
    f'{{ products(filter: {{q: "saucer"}}) {{ edges {{ node {{ sku {STOCK} }} }} }} orders(view: SHIPPING_PROBLEMS) {{ edges {{ node {{ id }} }} }} }}',
    '{ orders(tag: "download") { edges { node { downloads { name } } } } reviews { edges { node { rating status } } } }',
]


def derived_ids(shop: Shop) -> list[list[str]]:
    """Lists what the id of each order item, and the key of each added line, derive from."""
    lists = []
    for row in shop.sql("SELECT order_id, edit_id, product_id, line_key FROM orders.order_items ORDER BY id").splitlines():
        order, edit, product, key = row.split("|")
        if edit and key == str(uuid.UUID(bytes=hashlib.sha1(uuid.UUID(edit).bytes + uuid.UUID(product).bytes).digest()[:16], version=5)):
            lists += [[order, edit, product], [edit, product]]
        else:
            # The key of a variant's further line need not match the ids that it came from.
            lists.append([order, key or product])
    return lists


def write_json(name: str, **fields: Any) -> None:
    """Writes NAME.json, with one line per item of a list."""
    line = functools.partial(json.dumps, ensure_ascii=False)
    text = lambda value: "[\n    " + ",\n    ".join(map(line, value)) + "\n  ]" if isinstance(value, list) else line(value)
    write(f"{name}.json", "{\n" + ",\n".join(f'  "{key}": {text(value)}' for key, value in fields.items()) + "\n}\n")


def record_shop(server):
    shop = Shop(server)
    try:
        run(BINARY, "migrate", "up", env=shop.environment)
        shop.start(*SERVICES)
        record_documents(shop)
        settled, in_flight = trade(shop)
        dumped_at = now()
        for name, url in shop.databases.items():
            write(f"{name}.sql", dump(url))
        (OUTPUT / "backup.zip").unlink(missing_ok=True)
        run(BINARY, "backup", OUTPUT / "backup.zip", env=shop.environment)
        write("products.csv", run(BINARY, "export", env=shop.environment))
        # The release itself finishes the orders in flight. Later versions must come to the same result.
        shop.start(*SERVICES)
        ended = "'CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED'"
        shop.wait_until(f"count(*) = {len(settled + in_flight)} FROM orders.orders WHERE status IN ({ended})")
        shop.wait_until_idle()
        recording = {"derived_ids": derived_ids(shop), "responses": responses(shop, settled, in_flight)}
        # Later versions must replay these requests as the release itself does.
        shop.tokens.clear()
        replays = [(retry, *shop.send(**retry["request"])) for retry in shop.retries]
        changed = [f"{retry}: {status} {body}" for retry, status, body in replays if (status, without_session(body)) != (retry["status"], retry["response"])]
        assert not changed, "\n".join(changed)
        write_json("retries", password=PASSWORD, jwt_secret=SECRET, retries=shop.retries)
        recording["changes"] = changes(shop)
        shop.wait_until_idle()
        recording["outcomes"] = [call(shop, ADMIN, query) for query in OUTCOMES]
        write_json("responses", dumped_at=dumped_at, password=PASSWORD, **recording)
    finally:
        shop.stop(*shop.processes)


# ---- Continuous backup ----


def record_chain(chain: Path, cluster: dict[str, Any]) -> None:
    """Records a chain without PostgreSQL's files, which are large and bound to its version and the processor."""
    index = json.loads((chain / "index.json").read_text())["index"]
    (base,) = index["bases"]
    first = base.split("-")[1]
    wal_files = sorted(name for name in (piece.stem.removeprefix("wal-") for piece in chain.glob("wal-*.zip")) if name >= first)
    folder = OUTPUT / "continuous" / chain.name
    shutil.rmtree(folder.parent, ignore_errors=True)
    folder.mkdir(parents=True)
    shutil.copy(chain / "index.json", folder)
    with zipfile.ZipFile(chain / f"{base}.zip") as whole, zipfile.ZipFile(folder / f"{base}.zip", "w") as kept:
        assert {"PG_VERSION", "backup_label", "global/pg_control"} < set(whole.namelist())
        kept.writestr(whole.getinfo("pg_wal/"), "")
    for name in wal_files:
        with zipfile.ZipFile(chain / f"wal-{name}.zip") as whole, zipfile.ZipFile(folder / f"wal-{name}.zip", "w") as kept:
            assert whole.namelist() == [f"pg_wal/{name}", "context.json"]
            context = whole.read("context.json")
            kept.writestr(whole.getinfo("context.json"), context)
    write_json("continuous", chain=chain.name, base=base, wal_files=wal_files, mark_lsn=json.loads(context)["mark"]["lsn"], **cluster)


def main():
    write("commands.txt", "\n".join(command_blocks([])))
    write("settings.txt", settings())
    # A temporary shop provides the PostgreSQL server.
    folder = Path(tempfile.gettempdir()) / f"prost-snapshot-{os.getpid()}"
    prost = lambda *arguments, **settings: run(BINARY, "--data-dir", folder, *arguments, env={**os.environ, **settings})
    up = lambda **settings: prost("up", "--detach", "--no-seed", "--port", str(free_ports(len(SERVICES))), **settings)
    sql = lambda query: prost("psql", "--", "-XAtc", query).split()
    try:
        up()
        user, port = sql("SELECT current_user UNION ALL SELECT current_setting('port')")
        password = (folder / "postgres/password").read_text().strip()
        databases = sql("SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres' ORDER BY datname <> current_database()")
        roles = sql("SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' AND NOT rolsuper ORDER BY 1")
        record_shop(f"postgres://{user}:{password}@127.0.0.1:{port}")

        prost("down")
        with tempfile.TemporaryDirectory() as backups:
            up(BACKUP_TO=backups, BACKUP_CONTINUOUS="true")
            wait_for("a base backup", lambda: any(json.loads(index.read_text())["index"]["bases"] for index in Path(backups).glob("*/index.json")))
            prost("down")
            (chain,) = Path(backups).glob("*.continuous")
            record_chain(chain, {"superuser": user, "password": password, "databases": databases, "roles": roles})
    finally:
        prost("reset", "--yes")


main()
