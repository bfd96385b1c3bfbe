#!/usr/bin/env python3
"""Records the interfaces and sample data of a release. See README.md.

Usage: snapshot.py BINARY CHECKOUT OUTPUT_FOLDER
"""

import base64
import contextlib
import datetime
import functools
import hmac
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
import urllib.error
import urllib.request
import uuid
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
    "import --currency": ["EUR"],
    "import --map": ["Artikelnummer=SKU", "Notiz="],
    "import --decimal-separator": [".", ","],
    "export --decimal-separator": [".", ","],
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
    "BCRYPT_THREADS": ["2"],
    "PRODUCTS_EVENT_VERSION": ["2"],
    "PRODUCTS_IMAGE_HOSTS": ["any"],
    "WEBHOOKS_ALLOW_PRIVATE": ["true"],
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
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *_):
        pass


@contextlib.contextmanager
def local_server():
    """Yields the port of a loopback server that responds 200 to every request."""
    with http.server.HTTPServer(("127.0.0.1", 0), AlwaysOk) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


def settings():
    """Lists the documented settings. `prost probe` validates them all, then calls only the gateway's port."""
    pairs = []
    for names, default in re.findall(r"^\| (`.*?) \|(.*?)\|", (CHECKOUT / "docs/configuration.md").read_text(), re.MULTILINE):
        for name in re.findall(r"`(.*?)`", names):
            values = [value for value in default.split() if value != "chosen"] + SETTING_VALUES.get(name, [])
            assert values, f"no sample value for {name}"
            expanded = dict.fromkeys(name.replace("<SERVICE>", service.upper()) for service in SERVICES)
            pairs += [(one, value) for one in expanded for value in values]
    first = dict(reversed(pairs))
    with local_server() as port, tempfile.TemporaryDirectory() as empty:
        for name, value in pairs:
            run(BINARY, "probe", "gateway", cwd=empty, env={**first, name: value, "GATEWAY_PORT": str(port)})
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

    def wait_until(self, condition, database="prost"):
        wait_for(condition, lambda: run("psql", "-XAtc", f"SELECT {condition}", self.databases[database]) == "t\n")

    def wait_for_saga(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.saga_states WHERE order_id = '{order}'")

    def wait_for_order(self, order, status):
        self.wait_until(f"status = '{status}' FROM orders.orders WHERE id = '{order}'")

    def wait_until_idle(self):
        tables = ["messaging.messages", "orders.invoices_due", "orders.sale_checks", "payments.refunds WHERE status = 'pending'"]
        tables += [f"{schema}.outbox" for schema in ["catalog", "cart", "orders", "payments"]]
        self.wait_until(f"NOT EXISTS (SELECT FROM {' UNION ALL SELECT FROM '.join(tables)})")


ADMIN, ADA, BOB, EVE, GUEST = (f"{name}@example.com" for name in ["admin", "ada", "bob", "eve", "guest"])
ADDRESS = {"full_name": "Erika Example", "line1": "1 Example Street", "city": "Example", "postal_code": "12345", "country_code": "DE"}
METADATA = {"metadata": [{"key": "note", "value": "Happy birthday"}]}
PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=="
SESSION = ["token", "expires_at", "refresh_token", "refresh_expires_at"]


def without_session(value):
    """Removes the tokens of a login and their expiry times, which a retry issues anew."""
    if not isinstance(value, dict):
        return value
    return {key: without_session(item) for key, item in value.items() if not ("token" in value and key in SESSION)}


def euros(amount, currency="currencyCode"):
    return {"amount": amount, currency: "EUR"}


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
    transfer = {"enabled": True, "instructions": "Pay to Example Bank"}
    shop.mutate(ADMIN, "updateShop", "shop { revision }", seller=seller, bankTransfer=transfer, withdrawalForm=True)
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
        new = {"url": f"http://127.0.0.1:{port}/hooks", "events": ["order.confirmed"]}
        analytics("POST /webhooks", {**new, "enabled": False})
        # A retry returns a secret only while it is the webhook's current one, so these two do not select it.
        kept, unused = (shop.create(ADMIN, "createWebhook", "webhook", **new) for _ in range(2))
        analytics(f"DELETE /webhooks/{unused}")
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
    # Other processes notice new settings within about a second.
    time.sleep(3)
    edit_carts(shop, tin)
    with webhook(shop):
        after_sale = sell_and_take_back(shop, tin, express)

    def cart(lines=None):
        cart_id = None
        for product, quantity in (lines or {tea: 1}).items():
            cart_id = shop.create(None, "addToCart", "cart", cartId=cart_id, productId=product, quantity=quantity)
        return cart_id

    def checkout(caller, cart_id, status, method="pm_card_visa", **place):
        address = {"fullName": "Erika Example", "line1": "1 Example Street", "city": "Example", "postalCode": "12345", "countryCode": "DE", **place}
        order = shop.create(caller, "checkout", "order", cartId=cart_id, paymentMethod=method, shippingAddress=address)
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
    shop.stop("products")
    reserved = checkout(ADA, carts.pop(), "CART_VALIDATED")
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
    validated = checkout(ADA, carts.pop(), "CART_VALIDATED")
    # Without orders, a checkout exists only as a queued event.
    shop.stop("orders")
    queued = checkout_in_cart(BOB, carts.pop())
    # Without a broker, it stays in the outbox. The port is bound here and refuses connections.
    shop.stop("cart")
    with socket.socket() as broker:
        broker.bind(("127.0.0.1", 0))
        shop.start("cart", AMQP_URL=f"amqp://127.0.0.1:{broker.getsockname()[1]}", RUST_LOG="off")
        unsent = checkout_in_cart(ADA, carts.pop())
        shop.stop(*shop.processes)
    run(BINARY, "broker", "forget", env=shop.environment)
    settled = [confirmed, shipped, delivered, cancelled, out_of_stock, *after_sale]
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
    f"refunds {{ status amount {MONEY} tax {MONEY} items {{ quantity }} }} returns {{ number status items {{ quantity receivedQuantity }} }}"
)
USER = "id email username role isGuest createdAt"
PRODUCT = (
    f"id name description sku price {MONEY} stockQuantity inStock version createdAt category {{ id name description }} "
    f"group {{ slug variantCount }} options {{ name value }} stockPolicy taxClass brand tags {METADATA_FIELDS}"
)


def responses(shop, settled, in_flight):
    queries = [
        f"{{ users {{ edges {{ node {{ {USER} permissions {METADATA_FIELDS} }} }} }} }}",
        f"{{ products(sort: NAME) {{ edges {{ node {{ {PRODUCT} }} }} }} }}",
        '{ products(filter: {q: "gruner"}) { edges { node { sku } } } }',
        f"{{ destinations {{ countryCode shipping {MONEY} freeFrom {MONEY} taxPercent taxIncluded }} }}",
        f"{{ shippingMethods {{ countryCode name price {MONEY} maxDays }} taxRates {{ edges {{ node {{ countryCode taxClass percent }} }} }} }}",
        "{ discounts { edges { node { name code target percent status usageCount generatedCodeCount } } } }",
        '{ shop { name seller { company vatId } home { headline } bankTransfer { enabled } } page(slug: "terms") { title html version } }',
        "{ staffRoles { name permissions } staffMembers { email role { name } } staffInvitations { email } apiKeys { edges { node { name prefix revokedAt } } } }",
        "{ webhooks { url events enabled pendingCount failedCount } productImports { status } withdrawals { edges { node { orderNumber doneAt } } } }",
        "{ reports { checkoutFunnel { checkouts stockReserved paid confirmed shipped delivered } } }",
        *(f'{{ order(id: "{order}") {{ {ORDER} {HISTORY} }} }}' for order in settled),
        *(f'{{ order(id: "{order}") {{ {ORDER} }} }}' for order in in_flight),
    ]
    calls = [(ADMIN, query) for query in queries]
    calls += [(email, f"{{ me {{ {USER} orders {{ edges {{ node {{ id status }} }} }} }} }}") for email in [ADA, BOB]]
    return [{"email": email, "query": query, "data": shop.graphql(email, query)} for email, query in calls]


def write_list(name, values, **fields):
    """Writes NAME.json, with one line per value."""
    head = "".join(f'  "{key}": "{value}",\n' for key, value in fields.items())
    lines = ",\n".join(f"    {json.dumps(one, ensure_ascii=False)}" for one in values)
    write(f"{name}.json", f'{{\n{head}  "{name}": [\n{lines}\n  ]\n}}\n')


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
        write_list("responses", responses(shop, settled, in_flight), dumped_at=dumped_at, password=PASSWORD)
        # Later versions must replay these requests as the release itself does.
        shop.tokens.clear()
        replays = [(retry, *shop.send(**retry["request"])) for retry in shop.retries]
        changed = [f"{retry}: {status} {body}" for retry, status, body in replays if (status, without_session(body)) != (retry["status"], retry["response"])]
        assert not changed, "\n".join(changed)
        write_list("retries", shop.retries, password=PASSWORD, jwt_secret=SECRET)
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
