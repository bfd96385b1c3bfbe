"""A PayPal that keeps books, on a loopback port of its own until stdin closes. `paypal.rs` lists the control routes."""

import base64
import json
import re
import secrets
import sys
import threading
import time
import urllib.request
import zlib
from contextlib import suppress
from datetime import datetime, timezone
from decimal import Decimal
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

CREDENTIALS = "Basic " + base64.b64encode(b"client_of_the_tests:secret_of_the_tests").decode()
WEBHOOK_ID = "WEBHOOKOFTHETESTS"
WHOLE = {"HUF", "JPY", "TWD"}
CURRENCIES = WHOLE | {
    "AUD", "BRL", "CAD", "CHF", "CNY", "CZK", "DKK", "EUR", "GBP", "HKD",
    "ILS", "MXN", "MYR", "NOK", "NZD", "PHP", "PLN", "SEK", "SGD", "THB", "USD",
}
HOUR = 3600

lock = threading.Condition()
orders = {}
disputes = {}
tokens = {}  # when each expires
request_ids = {}  # by path and id: when it is forgotten, and the object that it made
signatures = set()
settings = {"hours": "0", "refunds": "COMPLETED", "webhook": "", "stall": "", "paid_orders": "readable"}
settings.update(dispute_events="on", disputes="readable", page_size="50")
faults, late, stalled, deliveries, traffic = [], [], [], [], []
ERROR_NAMES = {400: "INVALID_REQUEST", 403: "NOT_AUTHORIZED", 404: "RESOURCE_NOT_FOUND", 422: "UNPROCESSABLE_ENTITY"}


class Refusal(Exception):
    def __init__(self, issue, status=422, links=()):
        self.status = status
        self.body = {"name": ERROR_NAMES[status], "message": "Refused.", "debug_id": new_id(), "details": [{"issue": issue}]}
        self.body["links"] = links


def require(condition, issue, status=422):
    if not condition:
        raise Refusal(issue, status)


def now():
    return time.time() + int(settings["hours"]) * HOUR


def timestamp():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def new_id():
    return secrets.token_hex(9)[:17].upper()


def link(rel, path):
    return {"rel": rel, "href": origin + path, "method": "GET"}


def value_of(amount):
    require(amount["currency_code"] in CURRENCIES, "CURRENCY_NOT_SUPPORTED")
    require(amount["currency_code"] not in WHOLE or "." not in amount["value"], "DECIMALS_NOT_SUPPORTED")
    require(re.fullmatch(r"\d+(\.\d\d?)?", amount["value"]), "DECIMAL_PRECISION")
    require(Decimal(amount["value"]) > 0, "CANNOT_BE_ZERO_OR_NEGATIVE")
    return Decimal(amount["value"])


def check_shipping(shipping):
    require(shipping and "address" in shipping, "MISSING_SHIPPING_ADDRESS")
    address = shipping["address"]
    require(all(0 < len(value) <= 300 for value in address.values()), "INVALID_STRING_LENGTH", 400)
    require("admin_area_2" in address, "CITY_REQUIRED")
    require("postal_code" in address or address["country_code"] in ("AE", "HK", "IE"), "POSTAL_CODE_REQUIRED")
    require("admin_area_1" in address or address["country_code"] != "US", "SHIPPING_ADDRESS_INVALID")


# Orders, captures and refunds


class Order:
    def __init__(self, request):
        (self.unit,) = request["purchase_units"]
        self.context = request["payment_source"]["paypal"]["experience_context"]
        value_of(self.unit["amount"])
        require(len(self.unit["invoice_id"]) <= 127, "INVALID_STRING_LENGTH", 400)
        self.id, self.touched, self.funding, self.capture, self.refunds = new_id(), now(), None, None, []
        self.labels = {name: self.unit[name] for name in ("invoice_id", "custom_id")}
        self.trackers, self.pending_reason = {}, "ECHECK"
        if self.context["shipping_preference"] == "SET_PROVIDED_ADDRESS":
            check_shipping(self.unit.get("shipping"))
        orders[self.id] = self

    def export(self):
        order = {"id": self.id, "intent": "CAPTURE", "status": "APPROVED", "purchase_units": [dict(self.unit)]}
        if self.trackers:
            trackers = [{"id": id, "status": tracker["status"]} for id, tracker in self.trackers.items()]
            order["purchase_units"][0]["shipping"] = {**self.unit.get("shipping", {}), "trackers": trackers}
        if self.capture:
            order["status"] = "COMPLETED"
            refunds = {"refunds": self.refunds} if self.refunds else {}
            order["purchase_units"][0]["payments"] = {"captures": [self.capture], **refunds}
        elif not self.funding:
            order.update(status="PAYER_ACTION_REQUIRED", links=[link("payer-action", f"/checkoutnow?token={self.id}")])
        return order

    def approve(self, funding):
        if not self.capture:
            self.funding, self.touched = funding, now()
            notify("CHECKOUT.ORDER.APPROVED", "checkout-order", self.export())

    def take(self):
        require(not self.capture, "ORDER_ALREADY_CAPTURED")
        require(self.funding, "ORDER_NOT_APPROVED")
        require(self.funding != "refuse", "TRANSACTION_REFUSED")
        page = f"/checkoutnow?token={self.id}"
        if self.funding == "decline":
            raise Refusal("INSTRUMENT_DECLINED", links=[link("redirect", page)])
        if self.funding == "challenge":
            self.funding = None
            raise Refusal("PAYER_ACTION_REQUIRED", links=[link("payer-action", page)])
        paid = [order.unit["invoice_id"] for order in orders.values() if order.capture]
        require(self.unit["invoice_id"] not in paid, "DUPLICATE_INVOICE_ID")
        self.capture = {"id": new_id(), "amount": self.unit["amount"], "create_time": timestamp(), **self.labels}
        self.move_capture("PENDING" if self.funding == "delay" else "COMPLETED")
        return self

    def patch(self, changes):
        require(not self.capture, "ORDER_ALREADY_COMPLETED")
        shipping = dict(self.unit.get("shipping", {}))
        for change in changes:
            name = change["path"].removeprefix("/purchase_units/@reference_id=='default'/shipping/")
            require(change["op"] == "replace" and name in shipping, "INVALID_PATCH_OPERATION")
            shipping[name] = change["value"]
        check_shipping(shipping)
        self.unit["shipping"] = shipping

    def track(self, request):
        require(self.capture and request["capture_id"] == self.capture["id"], "CAPTURE_ID_NOT_FOUND", 404)
        require(self.capture["status"] in ("COMPLETED", "PARTIALLY_REFUNDED"), "CAPTURE_STATUS_NOT_VALID")
        require(request["carrier"] != "OTHER" or "carrier_name_other" in request, "MISSING_REQUIRED_PARAMETER", 400)
        texts = request["tracking_number"], request.get("carrier_name_other", "-")
        require(all(0 < len(text) <= 64 for text in texts), "INVALID_STRING_LENGTH", 400)
        self.trackers[f"{request['capture_id']}-{request['tracking_number']}"] = {**request, "status": "SHIPPED"}
        return self

    def cancel_tracker(self, id, changes):
        require(id in self.trackers, "TRACKER_ID_NOT_FOUND", 404)
        require(changes == [{"op": "replace", "path": "/status", "value": "CANCELLED"}], "INVALID_PATCH_OPERATION")
        self.trackers[id]["status"] = "CANCELLED"

    def dispute(self, form):
        id, at = "PP-D-" + self.id, datetime.now(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        event, amount = "UPDATED" if id in disputes else "CREATED", self.capture["amount"]
        disputes[id] = dispute = {
            "dispute_id": id, "create_time": disputes.get(id, {}).get("create_time", timestamp()), "update_time": at,
            "disputed_transactions": [{"seller_transaction_id": self.capture["id"], "gross_amount": amount}],
            "reason": "MERCHANDISE_OR_SERVICE_NOT_RECEIVED", "status": "WAITING_FOR_SELLER_RESPONSE",
            "dispute_amount": amount, "dispute_life_cycle_stage": form.get("stage", "CHARGEBACK"),
        }
        if form.get("outcome"):
            event = "RESOLVED"
            dispute.update(status="RESOLVED", dispute_outcome={"outcome_code": form["outcome"]})
        if form.get("outcome") == "RESOLVED_BUYER_FAVOUR" and form.get("amount") != "0":
            lost = dispute["dispute_outcome"]["amount_refunded"] = {**amount, "value": form.get("amount", str(self.net()))}
            payout = self.refund({"amount": lost}, "PAYMENT.CAPTURE.REVERSED")
            dispute["refund_details"] = {"transactions": [{"id": payout["id"], "gross_amount": lost}]}
            moves = ("SELLER", "DEBIT", "DISPUTE_SETTLEMENT"), ("BUYER", "CREDIT", "DISPUTE_SETTLEMENT"), ("SELLER", "DEBIT", "DISPUTE_FEE")
            dispute["fund_movements"] = [{"party": party, "type": kind, "reason": why, "amount": lost} for party, kind, why in moves]
        if settings["dispute_events"] == "on":
            notify("CUSTOMER.DISPUTE." + event, "dispute", dispute)

    def move_capture(self, status):
        self.capture["status"] = status
        self.capture.pop("status_details", None)
        if status == "PENDING":
            self.capture["status_details"] = {"reason": self.pending_reason}
        notify("PAYMENT.CAPTURE." + status, "capture", self.capture)

    def net(self):
        if not self.capture or self.capture["status"] in ("PENDING", "DECLINED"):
            return 0
        refunded = sum(value_of(refund["amount"]) for refund in self.refunds if refund["status"] != "FAILED")
        return value_of(self.capture["amount"]) - refunded

    def refund(self, request, event="PAYMENT.CAPTURE.REFUNDED"):
        require(self.capture["status"] != "PENDING", "PENDING_CAPTURE")
        require(self.net() > 0, "CAPTURE_FULLY_REFUNDED")
        amount = request.get("amount", {**self.unit["amount"], "value": str(self.net())})
        require(amount["currency_code"] == self.unit["amount"]["currency_code"], "REFUND_CAPTURE_CURRENCY_MISMATCH")
        require(value_of(amount) <= self.net(), "REFUND_AMOUNT_EXCEEDED")
        # A repeated invoice id passes, as in an account that has turned PayPal's check off.
        refund = {**self.labels, **request, "id": new_id(), "amount": amount, "create_time": timestamp()}
        refund["links"] = [link("up", "/v2/payments/captures/" + self.capture["id"])]
        self.refunds.append(refund)
        self.move_refund(refund, settings["refunds"], event)
        return refund

    def move_refund(self, refund, status, event="PAYMENT.CAPTURE.REFUNDED"):
        refund["status"] = status
        self.capture["status"] = "PARTIALLY_REFUNDED" if self.net() else "REFUNDED"
        notify(event if status == "COMPLETED" else "PAYMENT.REFUND." + status, "refund", refund)


def find_order(id):
    order = orders.get(id)
    exists = order and (settings["paid_orders"] == "readable" if order.capture else now() < order.touched + 3 * HOUR)
    require(exists, "INVALID_RESOURCE_ID", 404)
    return order


def order_of_capture(id):
    order = next((order for order in orders.values() if order.capture and order.capture["id"] == id), None)
    require(order, "INVALID_RESOURCE_ID", 404)
    return order


def read_disputes(id, query):
    """Returns one dispute, or a page of summaries, which name neither the capture nor the outcome."""
    require(settings["disputes"] == "readable", "NOT_AUTHORIZED", 403)
    if id:
        require(id in disputes, "INVALID_RESOURCE_ID", 404)
        return disputes[id]
    after, size, start = query.get("update_time_after", ""), int(query.get("page_size", 10)), int(query.get("next_page_token", 0))
    require(size <= 50 and re.fullmatch(r"([\d-]{10}T[\d:]{8}\.\d{3}Z)?", after), "INVALID_PARAMETER_SYNTAX", 400)
    require(not after or (datetime.now(timezone.utc) - datetime.fromisoformat(after)).days < 180, "INVALID_PARAMETER_VALUE", 400)
    size = min(size, int(settings["page_size"]))
    found = [dispute for dispute in disputes.values() if dispute["update_time"] > after]
    hidden = ("disputed_transactions", "dispute_outcome")
    items = [{name: value for name, value in each.items() if name not in hidden} for each in found[start : start + size]]
    more = [link("next", f"/v1/customer/disputes?next_page_token={start + size}")] if found[start + size :] else []
    return {"items": items, "links": more}


# Webhooks

SIGNED = ("auth_algo", "cert_url", "transmission_id", "transmission_sig", "transmission_time")
RESOURCES = {"checkout-order": "order", "capture": "capturedPayment", "refund": "refund"}


def notify(event_type, kind, resource):
    if kind in RESOURCES:
        traffic.append([RESOURCES[kind], json.dumps(resource)])
    if settings["webhook"]:
        event = json.dumps({"id": "WH-" + new_id(), "event_type": event_type, "resource_type": kind, "resource": resource})
        values = ("SHA256withRSA", origin + "/certificate", new_id(), new_id(), timestamp())
        signatures.add((*values, WEBHOOK_ID, zlib.crc32(event.encode())))
        headers = {"paypal-" + name.replace("_", "-"): value for name, value in zip(SIGNED, values)}
        request = urllib.request.Request(settings["webhook"], event.encode(), {**headers, "content-type": "application/json"})
        threading.Thread(target=deliver, args=(event_type, request), daemon=True).start()


def deliver(event_type, request):
    for _ in range(25):
        try:
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=20).close()
            return deliveries.append(event_type)
        except OSError:
            time.sleep(0.5)


def verify(text):
    """Accepts only the event's exact bytes."""
    request, start = json.loads(text), re.search(r'"webhook_event":\s*', text).end()
    event = text[start : json.JSONDecoder().raw_decode(text, start)[1]]
    signature = (*(request[name] for name in SIGNED), request["webhook_id"], zlib.crc32(event.encode()))
    return {"verification_status": "SUCCESS" if signature in signatures else "FAILURE"}


# The API. Each route has its action, the SDK's models of its request and response, and the hours that a request id lasts.

ROUTES = {
    "POST /v2/checkout/orders": (lambda _, body: Order(body), "orderRequest", "order", 6),
    "GET /v2/checkout/orders/ID": (lambda id, _: find_order(id), None, "order", 0),
    "POST /v2/checkout/orders/ID/capture": (lambda id, _: find_order(id).take(), "orderCaptureRequest", "order", 6),
    "POST /v2/checkout/orders/ID/track": (lambda id, body: find_order(id).track(body), "orderTrackerRequest", "order", 0),
    "GET /v2/payments/captures/ID": (lambda id, _: order_of_capture(id).capture, None, "capturedPayment", 0),
    "POST /v2/payments/captures/ID/refund": (lambda id, body: order_of_capture(id).refund(body), "refundRequest", "refund", 45 * 24),
}


def api(route, query, headers, text):
    if route == "POST /v1/oauth2/token":
        if headers["Authorization"] != CREDENTIALS or text != "grant_type=client_credentials":
            return 401, {"error": "invalid_client"}
        grant = {"access_token": new_id(), "token_type": "Bearer", "expires_in": 9 * HOUR}
        tokens["Bearer " + grant["access_token"]] = now() + grant["expires_in"]
        return 200, grant
    if tokens.get(headers["Authorization"], 0) < now():
        return 401, {"error": "invalid_token"}
    if route == "POST /v1/notifications/verify-webhook-signature":
        return 200, verify(text)
    id = next(iter(re.findall("[0-9A-F]{17}", route)), "ID")
    if route.startswith("GET /v1/customer/disputes"):
        return 200, read_disputes(route.partition("/disputes/")[2], query)
    if route.startswith("PATCH /v2/checkout/orders/"):
        changes, tracker = json.loads(text), unquote(route.partition("/trackers/")[2])
        traffic.extend(["patch", json.dumps(change)] for change in changes)
        return 204, find_order(id).cancel_tracker(tracker, changes) if tracker else find_order(id).patch(changes)
    act, request_model, response_model, hours = ROUTES[route.replace(id, "ID")]
    key = (route, headers["PayPal-Request-Id"] or new_id())
    until, made = request_ids.get(key, (0, None))
    if request_model:
        traffic.append([request_model, text])
    if until < now():
        made = act(id, json.loads(text or "{}"))
        request_ids[key] = (now() + hours * HOUR, made)
    body = made.export() if isinstance(made, Order) else made
    if request_model and headers["Prefer"] != "return=representation":
        body = {name: value for name, value in body.items() if name in ("id", "status", "links")}
    traffic.append([response_model, json.dumps(body)])
    return 201 if request_model and not until else 200, body


def misbehave(route, call):
    """Returns the status and body of a request, or None to lose its response."""
    fault = next((fault for fault in faults if route.endswith(fault["path"])), None)
    if fault is None:
        response = call()
        if settings["stall"] and route.startswith("POST /v2/"):
            stalled.append(route.rsplit("/", 1)[1])
            lock.wait_for(lambda: not settings["stall"])
        return response
    faults.remove(fault)
    if fault["how"] == "lose":
        call()
        return None
    require(fault["how"] == "late", fault["how"], 403 if fault["how"] == "PERMISSION_DENIED" else 422)
    late.append(call)
    return 500, {"name": "INTERNAL_SERVER_ERROR"}


def control(name, form):
    order = orders.get(form.get("id"))
    if name == "settings":
        settings.update(form)
        stalled.clear()
        lock.notify_all()
    elif name == "faults":
        faults.append(form)
    elif name == "complete":
        while late:
            late.pop(0)()
    elif name == "approve":
        order.unit["amount"]["value"] = form.get("amount", order.unit["amount"]["value"])
        order.pending_reason = form.get("reason", "ECHECK")
        order.approve(form["outcome"])
    elif name == "dispute":
        order.dispute(form)
    elif name == "delivery":
        shipped = [each for each in order.trackers.values() if each["status"] == "SHIPPED"]
        parcels = sorted(f"{each.get('carrier_name_other', each['carrier'])} {each['tracking_number']}" for each in shipped)
        return {"preference": order.context["shipping_preference"], "parcels": parcels, **order.unit.get("shipping", {})}
    elif name == "settle":
        if order.capture["status"] == "PENDING":
            order.move_capture("COMPLETED" if form["outcome"] == "succeeded" else "DECLINED")
        for refund in order.refunds:
            if refund["status"] == "PENDING":
                order.move_refund(refund, "COMPLETED" if form["outcome"] == "succeeded" else "FAILED")
    elif name == "refund":
        order.refund({"amount": {**order.unit["amount"], "value": form["amount"]}})
    elif name == "traffic":
        return traffic
    else:
        require(name == "books", "INVALID_RESOURCE_ID", 404)
    net = sum(each.net() for each in ([order] if order else orders.values()))
    return {"net": int(net * 100), "stalled": stalled, "delivered": deliveries}


class Handler(BaseHTTPRequestHandler):
    def serve(self):
        url = urlsplit(self.path)
        route, text = f"{self.command} {url.path}", self.rfile.read(int(self.headers["Content-Length"] or 0)).decode()
        form = dict(parse_qsl(f"{url.query}&{text}", keep_blank_values=True))
        with lock:
            try:
                if url.path == "/checkoutnow":
                    return self.page(find_order(form["token"]), form.get("outcome"))
                if url.path.startswith("/_config/"):
                    response = 200, control(url.path.removeprefix("/_config/"), form)
                else:
                    response = misbehave(route, lambda: api(route, form, self.headers, text))
            except Refusal as refusal:
                traffic.append(["errorDetails", json.dumps(refusal.body["details"][0])])
                response = refusal.status, refusal.body
            if response:
                self.respond(response[0], ("Content-Type", "application/json"), "" if response[0] == 204 else json.dumps(response[1]))

    do_GET = do_POST = do_PATCH = serve

    def page(self, order, outcome):
        if outcome:
            order.approve(outcome)
            return self.respond(303, ("Location", f"{order.context['return_url']}&token={order.id}&PayerID=PAYER"), "")
        page = f"""<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
            <link rel="icon" href="data:,"><title>PayPal double</title><main><h1>{escape(order.unit["description"])}</h1>
            <p>{order.unit["amount"]["value"]} {order.unit["amount"]["currency_code"]}</p>
            <form method="post"><button name="outcome" value="pay">Pay</button>
            <button name="outcome" value="delay">Use an eCheck</button>
            <button name="outcome" value="decline">Decline</button>
            <button name="outcome" value="refuse">Refuse</button></form>
            <p><a href="{escape(order.context["cancel_url"])}&amp;token={order.id}">Back</a></p></main></html>"""
        self.respond(200, ("Content-Type", "text/html; charset=utf-8"), page)

    def respond(self, status, header, text):
        # The shop may have been killed.
        with suppress(ConnectionError):
            self.send_response_only(status)
            self.send_header(*header)
            self.send_header("Content-Length", str(len(text.encode())))
            self.end_headers()
            self.wfile.write(text.encode())


ThreadingHTTPServer.request_queue_size = 256
server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
origin = f"http://127.0.0.1:{server.server_port}"
threading.Thread(target=server.serve_forever, daemon=True).start()
print(server.server_port, flush=True)
sys.stdin.read()
