"""Runs localstripe, a Stripe that keeps books, on a loopback port of its own until stdin closes.

It adds what payments relies on and localstripe lacks: Stripe's limits and error codes, idempotency keys, disputes,
Checkout Sessions with a pay page, injected faults, and a record of its traffic as TypeScript.
`stripe.rs` lists the control routes.
"""

import asyncio
import json
import re
import sys
import time
from html import escape

from aiohttp import web
from localstripe import errors, resources
from localstripe.errors import UserError
from localstripe.resources import Charge, Event, PaymentIntent, PaymentMethod, Refund, StripeObject
from localstripe.webhooks import schedule_webhook

# localstripe would save its state to a file in /tmp that every test shares.
resources.store.dump_to_disk = lambda: None

# Test cards and errors

CARDS = {
    "pm_card_chargeDeclined": "4000000000000341",
    "pm_card_authenticationRequired": "4000002760003184",
}
known_article = PaymentMethod._try_get_canonical_test_article.__func__


def test_article(cls, id):
    if id in CARDS:
        return PaymentMethod(type="card", card=dict(number=CARDS[id], exp_month="12", exp_year="2030", cvc="123"))
    return known_article(cls, id)


PaymentMethod._try_get_canonical_test_article = classmethod(test_article)


def to_response(error):
    if error.code == 402:
        error.body["error"]["type"] = "card_error"
    if error.code == 404:
        error.body["error"]["code"] = "resource_missing"
    return errors.json_response(error.body, status=error.code)


UserError.to_response = to_response


def stored(kind):
    return [thing for thing in resources.store.values() if isinstance(thing, kind)]


# Payment intents

MINIMUM_AMOUNTS = {"eur": 50, "usd": 50, "chf": 50, "gbp": 30, "jpy": 50, "idr": 800_000}
MAXIMUM_AMOUNT = 99_999_999
create_any_intent = PaymentIntent._api_create


def check_amount(amount, currency):
    if isinstance(amount, int) and amount < MINIMUM_AMOUNTS.get(currency, 1):
        raise UserError(400, "The amount is below the minimum.", {"code": "amount_too_small", "param": "amount"})
    if isinstance(amount, int) and amount > MAXIMUM_AMOUNT:
        raise UserError(400, "The amount is above the maximum.", {"code": "amount_too_large", "param": "amount"})


def create_intent(**data):
    check_amount(resources.try_convert_to_int(data.get("amount")), data.get("currency"))
    return create_any_intent(**data)


def unexpected_state(intent):
    message = "This PaymentIntent has a status of %s." % intent.status
    return UserError(400, message, {"code": "payment_intent_unexpected_state"})


def confirm(id, payment_method=None, error_on_requires_action=None):
    intent = PaymentIntent._api_retrieve(id)
    if intent.status not in ("requires_payment_method", "requires_confirmation"):
        raise unexpected_state(intent)
    try:
        method = PaymentMethod._api_retrieve(payment_method)
    except UserError:
        unknown = {"code": "resource_missing", "param": "payment_method"}
        raise UserError(400, "No such PaymentMethod: '%s'" % payment_method, unknown)
    if method._requires_authentication() and error_on_requires_action == "true":
        intent._authentication_failed = True
        raise UserError(402, "Authentication is required.", {"code": "authentication_required"})
    intent.payment_method, intent.latest_charge = method.id, None
    intent._confirm(on_failure_now=intent._report_failure)
    return intent


def cancel(id, cancellation_reason=None):
    intent = PaymentIntent._api_retrieve(id)
    if intent.status in ("processing", "succeeded", "canceled"):
        raise unexpected_state(intent)
    if cancellation_reason not in (None, "abandoned", "duplicate", "fraudulent", "requested_by_customer"):
        raise UserError(400, "Invalid cancellation_reason.", {"param": "cancellation_reason"})
    intent._canceled, intent.next_action, intent.cancellation_reason = True, None, cancellation_reason
    schedule_webhook(Event("payment_intent.canceled", intent))
    return intent


def capture(id, amount_to_capture=None):
    intent = PaymentIntent._api_retrieve(id)
    if intent.status != "requires_capture":
        raise unexpected_state(intent)
    amount = int(amount_to_capture or intent.amount)
    check_amount(amount, intent.currency)
    if amount < int(account["settlement_minimum"]):
        raise UserError(400, "The amount must convert to at least the minimum.", {"code": "amount_too_small"})
    if amount > intent.amount:
        raise UserError(400, "The amount is greater than the authorised one.", {"code": "amount_too_large"})
    intent.latest_charge.captured, intent._received = True, amount
    schedule_webhook(Event("payment_intent.succeeded", intent))
    return intent


PaymentIntent.amount_received = property(
    lambda intent: getattr(intent, "_received", intent.amount) if intent.status == "succeeded" else 0
)

# Refunds and disputes

WITHDRAWN = ("needs_response", "under_review", "appeal_needs_response", "appeal_under_review", "lost")
switches = set()  # "hold": new refunds stay pending; "forget": idempotency keys are not remembered


class Dispute(StripeObject):
    object = "dispute"
    _id_prefix = "dp_"

    def __init__(self, intent):
        super().__init__()
        self.payment_intent, self.charge = intent.id, intent.latest_charge.id
        self.amount, self.currency, self.reason = intent.amount, intent.currency, "fraudulent"


def disputes_of(payment_intent):
    return [dispute for dispute in stored(Dispute) if payment_intent in (None, dispute.payment_intent)]


def created_since(page, created):
    if created:
        page._list = [item for item in page._list if item.created >= int(created["gte"])]
        page._limit = min(page._limit, int(account["page_size"]))
    return page


def list_disputes(payment_intent=None, created=None, limit=None, starting_after=None):
    page = resources.List("/v1/disputes", limit=limit, starting_after=starting_after)
    page._list = disputes_of(payment_intent)[::-1]
    return created_since(page, created)


def create_refund(payment_intent=None, amount=None, **data):
    if payment_intent is None:
        raise UserError(400, "Missing payment_intent.", {"code": "parameter_missing", "param": "payment_intent"})
    intent = PaymentIntent._api_retrieve(payment_intent)
    if intent.status != "succeeded":
        raise UserError(400, "This PaymentIntent has no successful charge to refund.", {"param": "payment_intent"})
    if any(dispute.status in WITHDRAWN for dispute in disputes_of(intent.id)):
        raise UserError(400, "The charge has been charged back.", {"code": "charge_disputed"})
    earlier = [refund for refund in stored(Refund) if refund.payment_intent == intent.id]
    left = intent.amount_received - sum(refund.amount for refund in earlier if refund.status != "failed")
    if left == 0:
        raise UserError(400, "The charge has already been refunded.", {"code": "charge_already_refunded"})
    amount = left if amount is None else resources.try_convert_to_int(amount)
    if isinstance(amount, int) and amount > left:
        raise UserError(400, "The amount is greater than the unrefunded amount of the charge.", {"param": "amount"})
    refund = Refund(payment_intent=intent.id, amount=amount, **data)
    if "hold" in switches:
        refund.status, refund.pending_reason = "pending", "insufficient_funds"
    schedule_webhook(Event("refund.created", refund))
    schedule_webhook(Event("charge.refunded", intent.latest_charge))
    return refund


def with_created_filter(list_all):
    def filtered(url, created=None, **query):
        return created_since(list_all(url, **query), created)

    return staticmethod(filtered)


for listed in (PaymentIntent, Refund):
    listed._api_list_all = with_created_filter(listed._api_list_all)


def move_refunds(statuses, to, event):
    for refund in stored(Refund):
        if refund.status in statuses:
            refund.status = to
            schedule_webhook(Event(event, refund))


# Checkout Sessions

origin = None  # this server's URL
account = {"managed_payments": "default", "events": "snapshot", "settlement_minimum": 0, "page_size": 100}


def is_managed(data):
    """Returns whether Stripe is the seller of a new session, or refuses the session as the account would."""
    mode, asked = account["managed_payments"], data.get("managed_payments")
    if mode == "unknown" and asked is not None:
        unknown = {"code": "parameter_unknown", "param": "managed_payments"}
        raise UserError(400, "Received unknown parameter: managed_payments", unknown)
    if mode == "default" and asked != {"enabled": "false"}:
        message = "payment_method_types cannot be used with Managed Payments, which is enabled by default."
        raise UserError(400, message, {"param": "payment_method_types"})
    return mode == "enforced"


class Session(StripeObject):
    object = "checkout.session"
    _id_prefix = "cs_test_"

    def __init__(self, mode, line_items, success_url, cancel_url=None, expires_at=None, customer_email=None, **data):
        prices = [(line["price_data"], int(line["quantity"])) for line in line_items]
        amount, currency = sum(int(price["unit_amount"]) * count for price, count in prices), prices[0][0]["currency"]
        managed = is_managed(data)
        check_amount(amount, currency)
        for name, url in (("success_url", success_url), ("cancel_url", cancel_url or "")):
            if not url.isascii():
                raise UserError(400, "Invalid URL: it is not ASCII.", {"code": "url_invalid", "param": name})
        expires_at = int(expires_at or time.time() + 86400)
        if not 1800 <= expires_at - time.time() <= 86400:
            raise UserError(400, "expires_at must be 30 minutes to 24 hours ahead.", {"param": "expires_at"})
        if customer_email is not None and not re.fullmatch(r"[^@ ]+@[^@ ]+\.[^@ ]+", customer_email):
            raise UserError(400, "Invalid email address.", {"code": "email_invalid", "param": "customer_email"})
        super().__init__()
        self.mode, self.amount_total, self.currency, self.expires_at = mode, amount, currency, expires_at
        self.success_url, self.cancel_url, self.customer_email = success_url, cancel_url, customer_email
        self.metadata, self.locale = data.get("metadata", {}), data.get("locale")
        self.status, self.payment_status, self.payment_intent = "open", "unpaid", None
        self.managed_payments = {"enabled": managed}
        self.payment_method_types = data.get("payment_method_types", ["card", "ideal", "sepa_debit"])
        # localstripe asks for no API key below /_config.
        self.url = f"{origin}/_config/pay/{self.id}"
        self._name = prices[0][0]["product_data"]["name"]
        self._intent_metadata = data.get("payment_intent_data", {}).get("metadata")
        self._capture_method = data.get("payment_method_options", {}).get("card", {}).get("capture_method")

    def _pay(self, method="card"):
        if method not in self.payment_method_types:
            raise UserError(400, "The page does not offer this method.")
        intent = PaymentIntent(amount=self.amount_total, currency=self.currency, metadata=self._intent_metadata)
        self.status, self.payment_intent, self.url = "complete", intent.id, None
        if method == "sepa_debit":
            # A new charge is pending, and its intent is processing.
            intent.latest_charge = Charge(amount=intent.amount, currency=intent.currency, source="pm_card_visa")
            intent.payment_method, intent.latest_charge.payment_intent = intent.latest_charge.payment_method, intent.id
        else:
            confirm(intent.id, "pm_card_visa")
            self.payment_status = "paid"
        details = intent.latest_charge.payment_method_details = {"type": method}
        if method == "card" and self._capture_method == "manual":
            intent.capture_method, intent.latest_charge.captured, self.payment_status = "manual", False, "unpaid"
            details["card"] = {"capture_before": int(time.time()) + 7 * 86400}
        schedule_webhook(Event("checkout.session.completed", self))

    def _settle(self, outcome):
        charge = PaymentIntent._api_retrieve(self.payment_intent).latest_charge
        charge.status = outcome
        if outcome == "succeeded":
            self.payment_status = "paid"
        else:
            charge.failure_code, charge.failure_message = "insufficient_funds", "The debit was returned."
        schedule_webhook(Event("checkout.session.async_payment_" + outcome, self))

    def _expire(self):
        self.status, self.url = "expired", None
        schedule_webhook(Event("checkout.session.expired", self))


def find_session(id):
    session = Session._api_retrieve(id)
    if session.status == "open" and session.expires_at <= time.time():
        session._expire()
    return session


def expire_session(id):
    session = find_session(id)
    if session.status != "open":
        raise UserError(400, "Only an open Checkout Session can be expired; this one is %s." % session.status)
    session._expire()
    return session


async def pay_page(request):
    session = find_session(request.match_info["id"])
    outcome = (await request.post()).get("outcome")
    if session.status == "open" and outcome not in (None, "decline"):
        session._pay("card" if outcome == "pay" else outcome)
    if session.status == "complete":
        raise web.HTTPSeeOther(session.success_url)
    content = "<p>This page has expired.</p>"
    if session.status == "open":
        content = '<p role="alert">Your card was declined.</p>' if outcome == "decline" else ""
        content += """<form method="post"><button name="outcome" value="pay">Pay</button>
            <button name="outcome" value="decline">Decline</button>"""
        content += "".join(f'<button name="outcome" value="{name}">{name}</button>' for name in session.payment_method_types[1:])
        content += "</form>"
    page = f"""<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
        <link rel="icon" href="data:,"><title>Stripe double</title><main><h1>{escape(session._name)}</h1>
        <p>{session.amount_total} {escape(session.currency)}, in minor units</p>{content}
        <p><a href="{escape(session.cancel_url or "")}">Back</a></p></main></html>"""
    return web.Response(text=page, content_type="text/html")


# Thin events

export_snapshot = Event._export


def export_event(event, expand=None):
    if account["events"] != "thin":
        return export_snapshot(event, expand)
    thing = event.data["object"]
    url = "/v1/%ss/%s" % (thing["object"].replace(".", "/"), thing["id"])
    related = {"id": thing["id"], "type": thing["object"], "url": url}
    return {"id": event.id, "object": "v2.core.event", "type": "v1." + event.type, "related_object": related}


Event._export = export_event

# Routes

PaymentIntent._api_create, Refund._api_create = staticmethod(create_intent), staticmethod(create_refund)
OURS = {"/v1/payment_intents/{id}/confirm": confirm, "/v1/payment_intents/{id}/cancel": cancel}
resources.extra_apis[:] = [(method, url, OURS.get(url, act)) for method, url, act in resources.extra_apis]
resources.extra_apis[:] = [api for api in resources.extra_apis if api[1] != "/v1/payment_intents/{id}/capture"]
resources.extra_apis += [
    ("POST", "/v1/payment_intents/{id}/capture", capture),
    ("GET", "/v1/disputes", list_disputes),
    ("GET", "/v1/disputes/{id}", Dispute._api_retrieve),
    ("POST", "/v1/checkout/sessions", Session),
    ("GET", "/v1/checkout/sessions", lambda **query: Session._api_list_all("/v1/checkout/sessions", **query)),
    ("GET", "/v1/checkout/sessions/{id}", find_session),
    ("POST", "/v1/checkout/sessions/{id}/expire", expire_session),
]

from localstripe.server import app, unflatten_data  # noqa: E402: it takes the routes as they are now

app.router.add_route("*", "/_config/pay/{id}", pay_page)

# Idempotency keys and faults

answers = {}  # by idempotency key: the request, and its response; None while it runs
faults = []  # the forms posted to /_config/faults, one for each request to fail
late = []  # requests that got a 500 and have yet to run


@web.middleware
async def keep_answers(request, handler):
    key = request.headers.get("Idempotency-Key")
    if request.method != "POST" or key is None or "forget" in switches:
        return await handler(request)
    asked = (request.path, await request.read())
    if key in answers:
        first, answer = answers[key]
        if first != asked:
            contents = {"error": {"type": "idempotency_error", "message": "other parameters"}}
            return web.json_response(contents, status=400)
        if answer is None:
            contents = {"error": {"type": "idempotency_error", "code": "idempotency_key_in_use"}}
            return web.json_response(contents, status=409)
        status, text = answer
        headers = {"Idempotent-Replayed": "true"}
        return web.Response(status=status, text=text, content_type="application/json", headers=headers)
    answers[key] = (asked, None)
    response = await handler(request)
    answers[key] = (asked, (response.status, response.text))
    return response


@web.middleware
async def misbehave(request, handler):
    asked = request.method + " " + request.path
    fault = next((fault for fault in faults if asked.endswith(fault["path"])), None)
    if fault is None:
        return await handler(request)
    faults.remove(fault)
    if fault["how"] == "reject":
        return UserError(400, "Rejected by the test.", {"code": fault["code"]}).to_response()
    if fault["how"] == "revoke":
        return UserError(401, "Invalid API Key provided.").to_response()
    if fault["how"] == "forbid":
        return UserError(403, "The key lacks a permission.").to_response()
    if fault["how"] == "late":
        await request.read()
        await request.post()
        late.append(lambda: handler(request))
    if fault["how"] in ("lose", "fail"):
        response = await handler(request)
    if fault["how"] == "lose":
        request.transport.abort()
        return response
    return web.json_response({"error": {"type": "api_error"}}, status=500)


# Traffic, as TypeScript declarations of Stripe's official types

# The type of each route's parameters. A route that is missing here fails the check.
PARAMETERS = {
    # Managed Payments is newer than the types of the pinned API version.
    "POST /v1/checkout/sessions": "Checkout.SessionCreateParams & { managed_payments?: { enabled: false } }",
    "GET /v1/checkout/sessions": "Checkout.SessionListParams",
    "GET /v1/checkout/sessions/ID": "Checkout.SessionRetrieveParams",
    "POST /v1/checkout/sessions/ID/expire": "Checkout.SessionExpireParams",
    "POST /v1/payment_intents": "PaymentIntentCreateParams",
    "GET /v1/payment_intents": "PaymentIntentListParams",
    "GET /v1/payment_intents/ID": "PaymentIntentRetrieveParams",
    "POST /v1/payment_intents/ID/confirm": "PaymentIntentConfirmParams",
    "POST /v1/payment_intents/ID/cancel": "PaymentIntentCancelParams",
    "POST /v1/payment_intents/ID/capture": "PaymentIntentCaptureParams",
    "POST /v1/refunds": "RefundCreateParams",
    "GET /v1/refunds": "RefundListParams",
    "GET /v1/refunds/ID": "RefundRetrieveParams",
    "GET /v1/charges/ID": "ChargeRetrieveParams",
    "GET /v1/disputes": "DisputeListParams",
    "GET /v1/disputes/ID": "DisputeRetrieveParams",
}
# The type of each object, and its fields that come from other API versions.
OBJECTS = {
    "checkout.session": ("Checkout.Session", ("managed_payments",)),
    "payment_intent": ("PaymentIntent", ("charges", "invoice", "latest_charge")),
    "refund": ("Refund", ("date", "livemode")),
    "dispute": ("Dispute", ()),
}
traffic = []  # types and values


def typed(value):
    """Restores the numbers and booleans that a form sends as text. Metadata is always text."""
    if isinstance(value, dict):
        return {name: inner if name == "metadata" else typed(inner) for name, inner in value.items()}
    if isinstance(value, list):
        return [typed(inner) for inner in value]
    return int(value) if value.isdigit() else {"true": True, "false": False}.get(value, value)


def declarations(thing):
    if thing.get("object") == "list":
        return [declaration for item in thing["data"] for declaration in declarations(item)]
    if thing.get("object") not in OBJECTS:
        return []
    kind, outdated = OBJECTS[thing["object"]]
    return [(f"Part<Stripe.{kind}>", {name: value for name, value in thing.items() if name not in outdated})]


@web.middleware
async def record(request, handler):
    # Only the shop names an API version; the tests' own requests do not.
    if "Stripe-Version" not in request.headers:
        return await handler(request)
    await request.read()
    fields = await request.post() if request.method == "POST" else request.query
    route = request.method + " " + re.sub(r"/(ch|cs|dp|pi|re)_\w+", "/ID", request.path)
    traffic.append(("Stripe.LatestApiVersion", request.headers["Stripe-Version"]))
    traffic.append(("Stripe." + PARAMETERS.get(route, "UnknownRoute"), typed(unflatten_data(fields))))
    response = await handler(request)
    traffic.extend(declarations(json.loads(response.text)))
    return response


async def typescript(request):
    events = [("Stripe.Event['type']", event.type) for event in stored(Event)]
    events += [declaration for event in stored(Event) for declaration in declarations(event.data["object"])]
    values = dict.fromkeys((kind, json.dumps(value)) for kind, value in traffic + events)
    lines = ["import Stripe from 'stripe'", "type Part<T> = T extends object ? { [K in keyof T]?: Part<T[K]> } : T"]
    lines += [f"const value{number}: {kind} = {value}" for number, (kind, value) in enumerate(values)]
    return web.Response(text="\n".join(lines) + "\n")


app.router.add_post("/_config/typescript", typescript)

# A lost response is stored, and so is a fault: the keys are outside the faults.
app.middlewares[:0] = [record, keep_answers, misbehave]

# Control routes


def control(act):
    """Serves `act(form)` at /_config/ under its own name. It returns a Stripe object or nothing."""

    async def handle(request):
        result = await act(await request.post())
        return web.json_response(result._export() if result else {})

    app.router.add_post("/_config/" + act.__name__.removeprefix("control_"), handle)


@control
async def control_faults(form):
    faults.extend([form] * int(form.get("times", 1)))


@control
async def control_repair(form):
    faults.clear()


@control
async def control_age(form):
    for thing in stored(Refund) + stored(Dispute):
        thing.created -= int(form["days"]) * 86400


@control
async def control_account(form):
    account.update(form)


@control
async def control_complete(form):
    while late:
        await late.pop(0)()


@control
async def control_forget(form):
    switches.add("forget")


@control
async def control_hold_refunds(form):
    switches.add("hold")


@control
async def control_pay_refunds(form):
    switches.discard("hold")
    move_refunds(("pending",), "succeeded", "refund.updated")


@control
async def control_return_refunds(form):
    move_refunds(("pending", "succeeded"), "failed", "refund.failed")


@control
async def control_disputes(form):
    known = disputes_of(form["payment_intent"])
    dispute = known[0] if known else Dispute(PaymentIntent._api_retrieve(form["payment_intent"]))
    dispute.status = form["status"]
    change = "closed" if dispute.status in ("won", "lost", "warning_closed") else "updated"
    schedule_webhook(Event("charge.dispute." + (change if known else "created"), dispute))
    return dispute


@control
async def control_pay_session(form):
    session = find_session(form["id"])
    session.amount_total = int(form.get("amount", session.amount_total))
    session._pay(form.get("method", "card"))
    return session


@control
async def control_settle(form):
    find_session(form["id"])._settle(form["outcome"])


@control
async def control_age_session(form):
    Session._api_retrieve(form["id"]).expires_at = int(time.time())
    return find_session(form["id"])


async def main():
    global origin
    runner = web.AppRunner(app)
    await runner.setup()
    site = web.TCPSite(runner, "127.0.0.1", 0)
    await site.start()
    port = site._server.sockets[0].getsockname()[1]
    origin = f"http://127.0.0.1:{port}"
    print(port, flush=True)
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)


asyncio.run(main())
