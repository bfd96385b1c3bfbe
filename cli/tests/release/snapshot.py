#!/usr/bin/env python3
"""Records the interfaces and sample data of a release. See README.md.

Usage: snapshot.py BINARY CHECKOUT OUTPUT_FOLDER
"""

import datetime
import functools
import http.server
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

BINARY, CHECKOUT, OUTPUT = (Path(argument).resolve() for argument in sys.argv[1:])
SERVICES = ["gateway", "products", "cart", "users", "orders", "payments", "analytics"]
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


# ---- Commands ----

HIDDEN_COMMANDS = ["probe", "servers"]
# Values that --help does not list, by command and argument.
UNLISTED_VALUES = {
    "serve SERVICE": SERVICES + ["all"],
    "saga list --status": ["PENDING", "CART_VALIDATED", "INVENTORY_RESERVED", "PAYMENT_PROCESSED", "CONFIRMED", "SHIPPED", "DELIVERED", "FAILED", "COMPENSATED", "CANCELLING", "CANCELLED", "STUCK", "stuck"],
}
# An argument is recorded with the first of these that it accepts, and with the id if it accepts that too.
SAMPLE_VALUES = ["example", "1", "1000", "127.0.0.1", "12345678"]
SAMPLE_ID = "01989c4e-7f3a-7c21-b5d0-2f6a4e8c9b13"


def parses(words):
    return subprocess.run([BINARY, *words, "--help"], capture_output=True, env=PATH, check=False).returncode == 0


def values_of(command, name, description, prefix):
    listed = re.search(r"\[possible values: (.*?)\]", description)
    values = listed[1].split(", ") if listed else UNLISTED_VALUES.get(" ".join([*command, name]))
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
    "AMQP_URL": ["amqp://user:password@broker.invalid/shop", "amqps://user:password@broker.invalid/shop"],
    "REDIS_URL": ["redis://cache.invalid/", "rediss://:password@cache.invalid/"],
    "<SERVICE>_DATABASE_URL": ["postgres://user:password@db.invalid/prost"],
    "<SERVICE>_AMQP_URL": ["amqp://user:password@broker.invalid/shop"],
    "<SERVICE>_PORT": ["9000"],
    "<SERVICE>_URL": ["http://service.invalid:9000"],
    "TRUSTED_PROXIES": ["10.0.0.0/8,::1"],
    "CORS_ALLOWED_ORIGINS": ["https://shop.example.com,https://www.example.com"],
    "RATE_LIMIT_PER_ADDRESS": ["600"],
    "DEMO": ["true"],
    "JWT_SECRET": [SECRET],
    "JWT_SECRET_PREVIOUS": [f"{SECRET}, rotated"],
    "BCRYPT_THREADS": ["2"],
    "STRIPE_SECRET_KEY": ["sk_test_example", "rk_test_example"],
    "STRIPE_WEBHOOK_SECRET": ["whsec_example"],
    "STRIPE_API_BASE": ["https://stripe.invalid"],
    "SMTP_URL": ["smtps://user:password@mail.invalid", "smtp://user:password@mail.invalid:587?tls=required"],
    "MAIL_FROM": ["Shop <orders@example.com>"],
    "SHOP_URL": ["https://shop.example.com"],
    "MAIL_TEMPLATES": ["."],
    "ORDERS_KEPT_DAYS": ["365"],
    "LOG_FORMAT": ["json"],
    "NO_COLOR": ["1"],
    "OTEL_EXPORTER_OTLP_ENDPOINT": ["http://collector.invalid:4318"],
    "OTEL_EXPORTER_OTLP_HEADERS": ["key=example"],
    "OTEL_TRACES_SAMPLER": ["always_on", "always_off", "traceidratio", "parentbased_always_off", "parentbased_traceidratio"],
    "OTEL_SERVICE_NAME": ["shop"],
    "OTEL_RESOURCE_ATTRIBUTES": ["deployment.environment.name=production"],
}


class Ready(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


def settings():
    """Lists the documented settings. `prost probe` validates them all, then calls only the gateway's port."""
    pairs = []
    for names, default in re.findall(r"^\| (`.*?) \|(.*?)\|", (CHECKOUT / "docs/configuration.md").read_text(), re.MULTILINE):
        for name in re.findall(r"`(.*?)`", names):
            values = default.split() + SETTING_VALUES.get(name, [])
            assert values, f"no sample value for {name}"
            expanded = dict.fromkeys(name.replace("<SERVICE>", service.upper()) for service in SERVICES)
            pairs += [(one, value) for one in expanded for value in values]
    first = dict(reversed(pairs))
    with http.server.HTTPServer(("127.0.0.1", 0), Ready) as server, tempfile.TemporaryDirectory() as empty:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for name, value in pairs:
            run(BINARY, "probe", "gateway", cwd=empty, env={**first, name: value, "GATEWAY_PORT": str(server.server_port)})
        server.shutdown()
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
    schema = re.sub(r'""".*?"""', "", shop.request("gateway", "/schema.graphql"), flags=re.DOTALL)
    schema = re.sub(r"\((.*?)\)", lambda arguments: f"({' '.join(arguments[1].split())})", schema, flags=re.DOTALL)
    write("schema.graphql", "".join(f"{line}\n" for line in schema.splitlines() if line.strip()))
    for service in SERVICES:
        document = without_prose(json.loads(shop.request(service, "/openapi.json")))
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
        self.databases = {"prost": f"{server}/sample", "analytics": f"{server}/sample_analytics"}
        self.environment = {
            **PATH,
            "DATABASE_URL": self.databases["prost"],
            "ANALYTICS_DATABASE_URL": self.databases["analytics"],
            "JWT_SECRET": SECRET,
            "PORT": str(self.port),
            "DATABASE_POOL_MAX": "5",
            "DATABASE_POOL_WARM": "1",
            "RUST_LOG": "error",
            "ORDERS_UNDO_PATIENCE_S": "300",
        }

    def start(self, *services, **settings):
        for service in services:
            self.processes[service] = subprocess.Popen([BINARY, "serve", service], env={**self.environment, **settings})
        for service in services:
            wait_for(service, functools.partial(self.is_ready, service))

    def is_ready(self, service):
        probe = subprocess.run([BINARY, "probe", service], env=self.environment, capture_output=True, check=False)
        return probe.returncode == 0

    def stop(self, *services):
        for service in services:
            self.processes[service].terminate()
        for service in services:
            self.processes.pop(service).wait()

    def request(self, service, path, body=None, token=None):
        headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {token}"} if token else {})}
        url = f"http://127.0.0.1:{self.port + SERVICES.index(service)}{path}"
        with urllib.request.urlopen(urllib.request.Request(url, body and json.dumps(body).encode(), headers)) as response:
            return response.read().decode()

    def graphql(self, token, query, **variables):
        response = json.loads(self.request("gateway", "/graphql", {"query": query, "variables": variables}, token))
        assert "errors" not in response, response
        return response["data"]

    def mutate(self, token, name, selection, /, **fields):
        query = f"mutation($input: {name[0].upper()}{name[1:]}Input!) {{ {name}(input: $input) {{ {selection} userErrors {{ message }} }} }}"
        payload = self.graphql(token, query, input=fields)[name]
        assert not payload["userErrors"], payload
        return payload

    def wait_until(self, condition):
        wait_for(condition, lambda: run("psql", "-XAtc", f"SELECT {condition}", self.databases["prost"]) == "t\n")

    def wait_for_saga(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.saga_states WHERE order_id = '{order}'")

    def wait_for_order(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.orders WHERE id = '{order}'")

    def wait_until_idle(self):
        outboxes = "".join(f" UNION ALL SELECT FROM {schema}.outbox" for schema in ["catalog", "cart", "orders", "payments"])
        self.wait_until(f"NOT EXISTS (SELECT FROM messaging.messages{outboxes})")


def euros(amount):
    return {"amount": amount, "currencyCode": "EUR"}


def trade(shop):
    """Fills the shop and leaves it stopped. Returns the ids of the settled orders, and of those in flight."""
    accounts = {}
    for name in ["admin", "ada", "bob"]:
        fields = {"email": f"{name}@example.com", "username": name, "password": PASSWORD}
        accounts[name] = shop.mutate(None, "registerUser", "token", **fields)["token"]
    run(BINARY, "users", "promote", "admin@example.com", env=shop.environment)
    admin, ada, bob = login(shop, "admin@example.com"), accounts["ada"], accounts["bob"]
    guest = shop.mutate(None, "continueAsGuest", "token", email="guest@example.com")["token"]

    category = shop.mutate(admin, "createCategory", "category { id }", name="Tea", description="Loose leaf")["category"]["id"]
    tea, pot = (
        shop.mutate(admin, "createProduct", "product { id }", **fields)["product"]["id"]
        for fields in [
            {"name": "Grüner Tee", "sku": "TEA-1", "price": euros("7.90"), "stockQuantity": 50, "categoryId": category},
            {"name": "Teapot", "sku": "POT-1", "price": euros("24.00"), "stockQuantity": 2, "description": "Holds 1 l"},
        ]
    )
    shop.mutate(admin, "setDestination", "", countryCode="DE", shipping=euros("4.90"), taxPercent="19", taxIncluded=True)
    shop.mutate(admin, "setDestination", "", shipping=euros("9.00"), freeFrom=euros("50.00"), taxPercent="5", taxIncluded=False)
    shop.wait_until_idle()

    def cart(lines=None, token=None):
        cart_id = None
        for product, quantity in (lines or {tea: 1}).items():
            cart_id = shop.mutate(token, "addToCart", "cart { id }", cartId=cart_id, productId=product, quantity=quantity)["cart"]["id"]
        return cart_id

    def checkout(token, cart_id, status, method="pm_card_visa", country="DE"):
        address = {"fullName": "Erika Example", "line1": "1 Example Street", "city": "Example", "postalCode": "12345", "countryCode": country}
        order = shop.mutate(token, "checkout", "order { id }", cartId=cart_id, paymentMethod=method, shippingAddress=address)["order"]["id"]
        shop.wait_for_order(order, status)
        return order

    def checkout_in_cart(token, cart_id):
        address = {"full_name": "Erika Example", "line1": "1 Example Street", "city": "Example", "postal_code": "12345", "country_code": "DE"}
        body = {"payment_method": "pm_card_visa", "shipping_address": address}
        return json.loads(shop.request("cart", f"/cart/{cart_id}/checkout", body, token))["order_id"]

    def cancel(order, status):
        shop.mutate(admin, "cancelOrder", "", id=order, reason="Ordered by mistake")
        shop.wait_for_order(order, status)

    confirmed = checkout(guest, cart({tea: 2, pot: 1}), "CONFIRMED", country="US")
    shipped, delivered, cancelled, stuck, cancelling = (checkout(ada, cart(), "CONFIRMED") for _ in range(5))
    for order in [shipped, delivered]:
        shop.mutate(admin, "shipOrder", "", id=order, tracking={"carrier": "Example Post", "number": "EX1"})
    shop.mutate(admin, "deliverOrder", "", id=delivered)
    cancel(cancelled, "CANCELLED")
    out_of_stock = checkout(bob, cart({pot: 2}), "COMPENSATED")
    carts = [cart() for _ in range(5)]
    shop.wait_until_idle()

    shop.stop("payments", "analytics")
    declined = checkout(bob, carts.pop(), "INVENTORY_RESERVED", method="pm_card_chargeDeclined")
    shop.stop("products")
    reserved = checkout(ada, carts.pop(), "CART_VALIDATED")
    # Payments declines one order and products reserves for the other. Both stop again before orders reacts.
    shop.stop("orders")
    shop.start("payments", "products")
    shop.wait_until("EXISTS (SELECT FROM payments.events WHERE event_type = 'PaymentFailed')")
    shop.wait_until(f"EXISTS (SELECT FROM catalog.inventory_reservations WHERE order_id = '{reserved}')")
    shop.stop("payments", "products")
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
    validated = checkout(ada, carts.pop(), "CART_VALIDATED")
    # Without orders, a checkout exists only as a queued event.
    shop.stop("orders")
    queued = checkout_in_cart(bob, carts.pop())
    # Without a broker, it stays in the outbox. The port is bound here and refuses connections.
    shop.stop("cart")
    with socket.socket() as broker:
        broker.bind(("127.0.0.1", 0))
        shop.start("cart", AMQP_URL=f"amqp://127.0.0.1:{broker.getsockname()[1]}", RUST_LOG="off")
        unsent = checkout_in_cart(ada, carts.pop())
        shop.stop(*shop.processes)
    settled = [confirmed, shipped, delivered, cancelled, out_of_stock]
    return settled, [declined, reserved, stuck, cancelling, validated, queued, unsent]


def login(shop, email):
    return shop.mutate(None, "loginUser", "token", email=email, password=PASSWORD)["token"]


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
    f"shippingAddress {{ fullName line1 city postalCode countryCode }} payments {{ status captured {MONEY} refunded {MONEY} }}"
)
HISTORY = "createdAt updatedAt shippedAt deliveredAt tracking { carrier number } timeline { event service at }"
USER = "id email username role isGuest createdAt"
PRODUCT = f"id name description sku price {MONEY} stockQuantity inStock version createdAt category {{ id name description }}"


def responses(shop, settled, in_flight):
    queries = [
        f"{{ users {{ edges {{ node {{ {USER} }} }} }} }}",
        f"{{ products(sort: NAME) {{ edges {{ node {{ {PRODUCT} }} }} }} }}",
        '{ products(filter: {q: "gruner"}) { edges { node { sku } } } }',
        f"{{ destinations {{ countryCode shipping {MONEY} freeFrom {MONEY} taxPercent taxIncluded }} }}",
        "{ reports { checkoutFunnel { checkouts stockReserved paid confirmed shipped delivered } } }",
        *(f'{{ order(id: "{order}") {{ {ORDER} {HISTORY} }} }}' for order in settled),
        *(f'{{ order(id: "{order}") {{ {ORDER} }} }}' for order in in_flight),
    ]
    calls = [("admin@example.com", query) for query in queries]
    calls += [(email, f"{{ me {{ {USER} orders {{ edges {{ node {{ id status }} }} }} }} }}") for email in ["ada@example.com", "bob@example.com"]]
    return [{"email": email, "query": query, "data": shop.graphql(login(shop, email), query)} for email, query in calls]


def record_shop(server):
    shop = Shop(server)
    try:
        run(BINARY, "migrate", "up", env=shop.environment)
        shop.start(*SERVICES)
        record_documents(shop)
        settled, in_flight = trade(shop)
        dumped_at = datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
        for name, url in shop.databases.items():
            write(f"{name}.sql", dump(url))
        # The release itself finishes the orders in flight. Later versions must come to the same result.
        shop.start(*SERVICES)
        ended = "'CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED'"
        shop.wait_until(f"count(*) = {len(settled + in_flight)} FROM orders.orders WHERE status IN ({ended})")
        shop.wait_until_idle()
        lines = ",\n".join(f"    {json.dumps(one, ensure_ascii=False)}" for one in responses(shop, settled, in_flight))
        write("responses.json", f'{{\n  "dumped_at": "{dumped_at}",\n  "password": "{PASSWORD}",\n  "responses": [\n{lines}\n  ]\n}}\n')
    finally:
        shop.stop(*shop.processes)


def main():
    write("commands.txt", "\n".join(command_blocks([])))
    write("settings.txt", settings())
    # A temporary shop provides the PostgreSQL server.
    folder = Path(tempfile.gettempdir()) / f"prost-snapshot-{os.getpid()}"
    prost = lambda *arguments: run(BINARY, "--data-dir", folder, *arguments)
    try:
        prost("up", "--detach", "--no-seed", "--port", str(free_ports(len(SERVICES))))
        user, port = prost("psql", "--", "-XAtc", "SELECT current_user, current_setting('port')").strip().split("|")
        record_shop(f"postgres://{user}:{(folder / 'postgres/password').read_text().strip()}@127.0.0.1:{port}")
    finally:
        prost("reset", "--yes")


main()
