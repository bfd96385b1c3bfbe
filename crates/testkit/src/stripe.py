"""Runs localstripe, a Stripe that keeps books, on a loopback port of its own until stdin closes.

It adds what payments relies on and localstripe lacks: Stripe's limits and error codes, idempotency keys, disputes and
injected faults. `stripe.rs` lists the control routes.
"""

import asyncio
import sys

from aiohttp import web
from localstripe import errors, resources
from localstripe.errors import UserError
from localstripe.resources import Event, PaymentIntent, PaymentMethod, Refund, StripeObject
from localstripe.webhooks import schedule_webhook

# It would write all that it knows to a file in /tmp that every test shares.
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

MINIMUM_AMOUNTS = {"eur": 50, "usd": 50, "chf": 50, "gbp": 30, "jpy": 50}
MAXIMUM_AMOUNT = 99_999_999
create_any_intent = PaymentIntent._api_create


def create_intent(**data):
    amount = resources.try_convert_to_int(data.get("amount"))
    if isinstance(amount, int) and amount < MINIMUM_AMOUNTS.get(data.get("currency"), 1):
        raise UserError(400, "The amount is below the minimum.", {"code": "amount_too_small", "param": "amount"})
    if isinstance(amount, int) and amount > MAXIMUM_AMOUNT:
        raise UserError(400, "The amount is above the maximum.", {"code": "amount_too_large", "param": "amount"})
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
    return intent


# Refunds and disputes

WITHDRAWN = ("needs_response", "under_review", "lost")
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


def list_disputes(payment_intent=None, limit=None, starting_after=None):
    page = resources.List("/v1/disputes", limit=limit, starting_after=starting_after)
    page._list = disputes_of(payment_intent)
    return page


def create_refund(payment_intent=None, amount=None, **data):
    if payment_intent is None:
        raise UserError(400, "Missing payment_intent.", {"code": "parameter_missing", "param": "payment_intent"})
    intent = PaymentIntent._api_retrieve(payment_intent)
    if intent.status != "succeeded":
        raise UserError(400, "This PaymentIntent has no successful charge to refund.", {"param": "payment_intent"})
    if any(dispute.status in WITHDRAWN for dispute in disputes_of(intent.id)):
        raise UserError(400, "The charge has been charged back.", {"code": "charge_disputed"})
    earlier = [refund for refund in stored(Refund) if refund.payment_intent == intent.id]
    left = intent.amount - sum(refund.amount for refund in earlier if refund.status != "failed")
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


def move_refunds(statuses, to, event):
    for refund in stored(Refund):
        if refund.status in statuses:
            refund.status = to
            schedule_webhook(Event(event, refund))


# Routes

PaymentIntent._api_create, Refund._api_create = staticmethod(create_intent), staticmethod(create_refund)
OURS = {"/v1/payment_intents/{id}/confirm": confirm, "/v1/payment_intents/{id}/cancel": cancel}
resources.extra_apis[:] = [(method, url, OURS.get(url, act)) for method, url, act in resources.extra_apis]
resources.extra_apis.append(("GET", "/v1/disputes", list_disputes))

from localstripe.server import app  # noqa: E402: it takes the routes as they are now

# Idempotency keys and faults

answers = {}  # by idempotency key: the request, and its response; None while it runs
faults = []  # the forms posted to /_config/faults, one for each request to spoil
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


# A lost response is stored, and so is a fault: the keys are the outer layer.
app.middlewares[:0] = [keep_answers, misbehave]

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


async def main():
    runner = web.AppRunner(app)
    await runner.setup()
    site = web.TCPSite(runner, "127.0.0.1", 0)
    await site.start()
    print(site._server.sockets[0].getsockname()[1], flush=True)
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)


asyncio.run(main())
