"""Fake WooCommerce shop, after the documentation of its REST API. Prints its URL, and stops when stdin closes.

woocommerce.rs describes the control route.
"""

import hmac
import json
import sys
import threading
from base64 import b64decode, b64encode
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, quote, urlsplit

KEY, SECRET = "ck_example", "cs_example"
CREATED = {"date_created": "2024-05-01T12:00:00", "date_created_gmt": "2024-05-01T10:00:00"}
ADDRESS = json.loads("""{"first_name": "Ada", "last_name": "Example", "company": "", "address_1": "Example Street 1",
    "address_2": "", "city": "Berlin", "state": "DE-BE", "postcode": "10115", "country": "DE", "phone": ""}""")
VARIANT = json.loads("""{"status": "publish", "description": "", "sku": "", "regular_price": "20", "sale_price": "",
    "date_on_sale_from": null, "date_on_sale_to": null, "virtual": false, "downloadable": false,
    "tax_status": "taxable", "tax_class": "", "manage_stock": false, "stock_quantity": null,
    "stock_status": "instock", "backorders": "no", "weight": "", "attributes": [], "meta_data": []}""")
ORDER = json.loads("""{"status": "completed", "currency": "EUR", "prices_include_tax": true, "customer_id": 0,
    "customer_ip_address": "192.0.2.1", "customer_note": "", "date_paid_gmt": "2024-05-01T10:01:00",
    "date_completed_gmt": null, "payment_method": "bacs", "payment_method_title": "Bank transfer",
    "discount_total": "0.00", "discount_tax": "0.00", "shipping_total": "4.20", "shipping_tax": "0.80",
    "total": "29.00", "total_tax": "4.63", "fee_lines": [], "coupon_lines": [], "refunds": [],
    "shipping_lines": [{"id": 2, "method_title": "Flat rate", "total": "4.20", "total_tax": "0.80"}],
    "line_items": [{"id": 1, "name": "Tea &amp; Honey", "product_id": 11, "variation_id": 0, "quantity": 2,
        "sku": "TEA", "subtotal": "20.17", "subtotal_tax": "3.83", "total": "20.17", "total_tax": "3.83"}]}""")
# The fields that a record has unless it says otherwise, by the last segment of its route.
DEFAULTS = {
    "products": VARIANT | {"type": "simple", "catalog_visibility": "visible", "images": [], "categories": []},
    "variations": VARIANT | {"image": None},
    "customers": {"role": "customer", "billing": ADDRESS, "shipping": ADDRESS},
    "orders": ORDER | {"billing": ADDRESS | {"email": "guest@example.com"}, "shipping": ADDRESS},
    "coupons": json.loads("""{"status": "publish", "date_expires_gmt": null, "usage_count": 0, "usage_limit": null,
        "individual_use": false, "free_shipping": false, "minimum_amount": "0.00", "maximum_amount": "0.00"}"""),
}
lists = json.loads("""{
    "settings/general": [{"id": "woocommerce_currency", "value": "EUR"}, {"id": "woocommerce_calc_taxes", "value": "yes"}],
    "settings/products": [{"id": "woocommerce_weight_unit", "value": "kg"}],
    "settings/tax": [{"id": "woocommerce_prices_include_tax", "value": "yes"}],
    "products/categories": [
        {"id": 5, "name": "Drinks", "slug": "drinks", "parent": 0, "description": ""},
        {"id": 6, "name": "Tea", "slug": "tea", "parent": 5, "description": "Loose leaves."}],
    "products": [
        {"id": 11, "name": "Tea &amp; Honey", "slug": "honey-tea", "sku": "TEA", "regular_price": "12.00",
         "description": "<p>Sweet.</p>\\n<p>Warm.</p>", "manage_stock": true, "stock_quantity": 20, "weight": "0.250",
         "categories": [{"id": 6, "name": "Tea", "slug": "tea"}]},
        {"id": 12, "name": "Shirt", "slug": "shirt", "type": "variable", "sku": "SHIRT", "regular_price": "",
         "attributes": [{"id": 1, "name": "Size", "variation": true, "options": ["S", "M"]}]}],
    "products/12/variations": [
        {"id": 13, "sku": "SHIRT-S", "sale_price": "15", "attributes": [{"id": 1, "name": "Size", "option": "S"}]},
        {"id": 14, "sku": "SHIRT", "attributes": [{"id": 1, "name": "Size", "option": "M"}]}],
    "customers": [{"id": 2, "email": "ada@example.com", "first_name": "Ada", "last_name": "Example"}],
    "coupons": [{"id": 21, "code": "welcome10", "discount_type": "percent", "amount": "10.00"}]
}""")


def settings(**values):
    return [{"id": f"woocommerce_{name}", "value": value} for name, value in values.items()]


def option(**values):
    return {"enabled": True, "settings": {name: {"id": name, "value": value} for name, value in values.items()}}


# A shop in Berlin whose prices include tax. As in WooCommerce, shipping costs are net.
lists["settings/general"] += settings(default_country="DE:DE-BE", store_address="Example Street 2", store_city="Berlin",
    store_postcode="10115", allowed_countries="specific", specific_allowed_countries=["DE", "AT", "CH"])
lists["settings/tax"] += settings(tax_based_on="shipping", shipping_tax_class="inherit")
lists |= {
    "settings/email": settings(email_from_address="shop@example.com"),
    "taxes": [{"id": 1, "country": "DE", "rate": "19.0000", "name": "VAT"}],
    "taxes/classes": [{"slug": "standard"}, {"slug": "reduced-rate"}, {"slug": "zero-rate"}],
    "products/shipping_classes": [{"id": 7, "slug": "bulky"}],
    "payment_gateways": [],
    "shipping/zones": [{"id": 0, "name": "Locations not covered by your other zones"}, {"id": 1, "name": "Germany"}],
    "shipping/zones/0/locations": [],
    "shipping/zones/0/methods": [],
    "shipping/zones/1/locations": [{"code": "DE", "type": "country"}],
    "shipping/zones/1/methods": [{"id": 1, "title": "Flat rate", "method_id": "flat_rate"} | option(cost="4,20")],
}
DEFAULTS["taxes"] = {"state": "", "postcodes": [], "cities": [], "priority": 1, "shipping": True, "class": "standard"}
lists["orders"] = [
    {"id": 1001, "number": "1001", "customer_id": 2, "billing": ADDRESS | {"email": "ada@example.com"}},
    {"id": 1002, "number": "1002", "refunds": [{"id": 1003, "reason": "", "total": "-12.00"}]},
]
PNG = b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGMQaBAAAAFEAKEnyXlTAAAAAElFTkSuQmCC")
lists |= {"wp/v2/pages": [], "wp/v2/posts": [], "wp/v2/navigation": []}
ROOTS = {"pretty": "/wp-json/", "index": "/index.php/wp-json/", "plain": "/index.php?rest_route=/"}
config = {"folder": "", "permalinks": "pretty", "authentication": "oauth", "faults": []}
requests = []


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        changes = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        lists.update(changes.pop("lists", {}))
        config.update(changes)
        seen = json.dumps(requests)
        requests.clear()
        self.respond(200, seen)

    def do_GET(self):
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query))
        requests.append(f"{url.path} {query.get('page')}x{query.get('per_page')}")
        if "consumer_secret" in query or SECRET in self.path:
            requests.append("secret in URL")
        if url.path.startswith("/wp-content/uploads/"):
            return self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: image/png\r\n\r\n" + PNG)
        if "redirect" in config:
            return self.respond(301, "", {"Location": config["redirect"] + self.path})
        if not url.path.startswith(config["folder"] + "/"):
            return self.respond(301, "", {"Location": config["folder"] + self.path})
        path = url.path.removeprefix(config["folder"])
        root = ROOTS[config["permalinks"]]
        if "rest_route" in query:
            route = query["rest_route"].removeprefix("/wc/v3/")
        elif path.startswith(root):
            route = path.removeprefix(root + "wc/v3/")
        else:
            link = config.get("link", origin + config["folder"] + root)
            links = f'<{origin}/?p=7>; rel=shortlink, <{link}>; rel="https://api.w.org/"'
            headers = {"Content-Type": "text/html"} | ({"Link": links} if link else {})
            return self.respond(200 if path in ("/", "/shop/") else 404, "<!doctype html>", headers)
        fault = config["faults"].pop(0) if config["faults"] else None
        if isinstance(fault, int):
            return self.web_page(fault)
        route = route.removeprefix(root).lstrip("/") if "wp/v2/" in route else route
        if route not in lists:
            return self.error(404, "rest_no_route")
        if route.startswith("wp/v2/"):
            return self.error(401, "rest_cannot_access") if lists[route] is None else self.send_list(route, query, fault)
        if not self.is_authenticated(url.path, query):
            return self.error(401, "woocommerce_rest_cannot_view")
        return self.send_list(route, query, fault)

    def is_authenticated(self, path, query):
        if "wp-json/wc/" not in path:
            return False
        if config["authentication"] == "basic":
            return self.headers["Authorization"] == "Basic " + b64encode(f"{KEY}:{SECRET}".encode()).decode()
        signature = query.pop("oauth_signature", None)
        parameters = "&".join(f"{name}={quote(value, safe='')}" for name, value in sorted(query.items()))
        text = "&".join(quote(part, safe="") for part in ["GET", f"http://{self.headers['Host']}{path}", parameters])
        expected = b64encode(hmac.digest(f"{SECRET}&".encode(), text.encode(), "sha256")).decode()
        return (query.get("oauth_consumer_key"), signature) == (KEY, expected)

    def send_list(self, route, query, fault):
        if route.startswith(("settings/", "shipping/", "data/", "payment_gateways", "taxes/classes")):
            return self.respond(200, json.dumps(lists[route]))
        page, size = int(query.get("page", 1)), int(query.get("per_page", 10))
        if page < 1 or not 1 <= size <= 100:
            return self.error(400, "rest_invalid_param")
        found = sorted(lists[route], key=lambda record: int(record["id"]), reverse=query.get("order") != "asc")
        if route == "coupons" and query.get("status") != "any":
            found = [record for record in found if record.get("status", "publish") == "publish"]
        defaults = CREATED | DEFAULTS.get(route.split("/")[-1], {})
        records = [defaults | record for record in found[(page - 1) * size : page * size] if fault != "empty"]
        if route == "products":
            for record in records:
                variations = lists.get(f"products/{record['id']}/variations", [])
                record.setdefault("variations", [variation["id"] for variation in variations])
            records = [{"permalink": f"{origin}/product/{record.get('slug')}/"} | record for record in records]
        warning = "\ufeff<b>Warning</b>: Undefined array key [0]<br>\n" if fault == "warning" else ""
        headers = {"X-WP-Total": len(found), "X-WP-TotalPages": -(-len(found) // size)}
        return self.respond(200, warning + json.dumps(records), headers)

    def error(self, status, code):
        self.respond(status, json.dumps({"code": code, "message": "Sorry.", "data": {"status": status}}))

    def web_page(self, status):
        headers = {"Content-Type": "text/html"} | ({"Retry-After": 2} if status == 429 else {})
        self.respond(status, f"<!doctype html><h1>Error</h1><p>{self.path}</p>", headers)

    def respond(self, status, text, headers=None):
        standard = {"Content-Type": "application/json; charset=UTF-8", "Content-Length": len(text.encode())}
        # The shop may have been killed.
        with suppress(ConnectionError):
            self.send_response_only(status)
            for name, value in (standard | (headers or {})).items():
                self.send_header(name, str(value))
            self.end_headers()
            self.wfile.write(text.encode())


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
origin = f"http://127.0.0.1:{server.server_port}"
threading.Thread(target=server.serve_forever, daemon=True).start()
print(origin, flush=True)
sys.stdin.read()
