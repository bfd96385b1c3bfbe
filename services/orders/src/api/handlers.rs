//! Implementation of [`OrdersApi`]. Each operation runs at most one transaction.

use std::cmp::Reverse;

use std::slice;

use cart_client::CheckoutCart;
use database::audit::{Action, Subject};
use database::{Connection, Transaction};
use domain::{Address, CartId, OrderId, OrderStatus, UserId};
use events::{CartCheckoutInitiated, OrderDeleted};
use orders_client::fulfillments::CreateFulfillment;
use orders_client::summaries::is_tag;
use orders_client::{
    CancelOrder, CorrectAddress, DeliverOrder, MAX_TIMELINES, MAX_USERS, Order, OrderCount, OrderFilter, OrdersApi,
    OrdersClient, OrdersOfUser, PlaceOrder, Saga, SagaDetail, SagaFilter, ShipOrder, Timeline, TimelineEntry,
};
use service::idempotency::{self, Operation};
use service::{Caller, Endpoint, Error, Page, PageQuery, Permission, async_methods, validate};
use uuid::Uuid;

use crate::after_sale::gift_cards::has_issued_gift_cards;
use crate::after_sale::sale::Sale;
use crate::after_sale::{addresses, fulfillments, holds};
use crate::checkout::model::Step;
use crate::checkout::runner::{self, Outcome};
use crate::checkout::saga::Input;
use crate::checkout::{self, monitoring};
use crate::record::model::{not_found, own_or};
use crate::record::repository;
use crate::record::repository::timelines;
use crate::record::updates::record_audit_entry;
use crate::{Orders, OrdersConfig, SERVICE};

/// Maximum length of a text to search for.
const MAX_SEARCH_BYTES: usize = 254;

const RETRY_SAGA: Action = Action::named("saga.retry");
const DELIVER_ORDER: Action = Action::named("order.deliver");
const CANCEL_ORDER: Action = Action::named("order.cancel");

#[async_methods]
impl OrdersApi for Orders {
    async fn place(&self, caller: &Caller, input: PlaceOrder) -> Result<Order, Error> {
        let place = async {
            caller.user()?;
            // The language is left out of the idempotency fingerprint: a retry in another language is the same order,
            // and the fingerprint must match the previous release's.
            let (language, input) = (input.language, PlaceOrder { language: None, ..input });
            let operation = Operation::new(OrdersClient::PLACE, caller, None, &input)?;
            // Check the idempotency key before calling the cart: a checkout always creates an order, even if the key
            // was used for another request. Replaying a stored response also works without the cart.
            if let Some(response) = self.stored_responses.to(&operation).await? {
                return response;
            }
            self.check_declines(caller, &input).await?;
            let gift_cards = self.resolve_gift_cards(caller, None, &input.gift_card_codes).await?;
            let modes = self.gift_card_modes(&gift_cards).await?;
            self.check_card_provider(caller, &input, &gift_cards, &modes).await?;
            // The cart checks out once per cart and key. Call it before our transaction, never inside it.
            let checkout = CheckoutCart {
                minimum_charges: self.minimum_charges(caller, input.payment_method.trim(), &gift_cards).await?,
                payment_method: input.payment_method,
                gift_cards,
                shipping_address: input.shipping_address,
                billing_address: input.billing_address,
                expected_total: input.expected_total,
                terms_version: input.terms_version,
                note: input.note,
                newsletter_consent: input.newsletter_consent,
                download_consent: input.download_consent,
                vat_id: input.vat_id,
                shipping_method_id: input.shipping_method_id,
                language,
            };
            let _placing = self.placing.add(input.cart_id);
            let snapshot = self.check_out(caller, input.cart_id, checkout).await?;
            // A cart that missed its order's final event keeps returning this checkout. Do not recreate a deleted
            // order.
            if OrderDeleted::may_have_happened(snapshot.order_id) {
                return self.order(caller, snapshot.order_id).await;
            }
            // After a failover, repeat only this step: the saga may already have closed or reopened the cart.
            let mut repeats = service::Repeats::of_idempotent_work();
            loop {
                match self.placements.submit((operation.clone(), snapshot.clone())).await {
                    Ok(order) => return Ok(self.with_instructions(order)),
                    Err(error) => repeats.after(error).await?,
                }
            }
        };
        traces::step(SERVICE, "place order", Box::pin(place)).await
    }

    async fn order(&self, caller: &Caller, id: OrderId) -> Result<Order, Error> {
        caller.owner_filter(Permission::OrdersRead)?;
        let order = self.by_id.find(id).await?.ok_or_else(not_found)?;
        own_or(caller, order.user_id, Permission::OrdersRead)?;
        Ok(order)
    }

    async fn orders(&self, caller: &Caller, filter: OrderFilter, page: PageQuery) -> Result<Page<Order>, Error> {
        let owner = caller.owner_filter(Permission::OrdersRead)?;
        if filter.is_for_staff() {
            caller.require(Permission::OrdersRead)?;
        }
        if let Some(tag) = &filter.tag {
            is_tag(tag, &()).map_err(|error| Error::invalid("tag", "invalid", error.to_string()))?;
        }
        for (field, text) in [("recipient", &filter.recipient), ("q", &filter.q)] {
            if text.as_ref().is_some_and(|text| text.len() > MAX_SEARCH_BYTES || text.contains('\0')) {
                let rule = format!("{field} must be at most {MAX_SEARCH_BYTES} bytes and contain no NUL characters");
                return Err(Error::invalid(field, "invalid", rule));
            }
        }
        let user = owner.or(filter.user_id);
        if filter.user_id.is_some_and(|wanted| user != Some(wanted)) {
            return Page::new(&page, Vec::new(), |order: &Order| order.id);
        }
        let (db, shop) = (self.database.read().await?, self.config.shop.get());
        let guests = own_guests(caller, user.as_slice())?.iter().copied().map(Some);
        let mut rows = Vec::new();
        for user_id in guests.chain([user]) {
            let filter = OrderFilter { user_id, ..filter.clone() };
            rows.extend(repository::orders(&db, &shop, &filter, page.after()?, page.rows()?).await?);
        }
        rows.sort_by_key(|order| Reverse(order.id));
        Page::new(&page, rows.into_iter().map(|order| self.with_instructions(order)).collect(), |order: &Order| {
            order.id
        })
    }

    async fn count_awaiting_payment(&self, _caller: &Caller) -> Result<OrderCount, Error> {
        let db = self.database.read().await?;
        Ok(OrderCount { count: repository::count_awaiting_payment(&db).await? })
    }

    async fn orders_of_users(
        &self,
        caller: &Caller,
        user_ids: &[UserId],
        page: &PageQuery,
    ) -> Result<Vec<OrdersOfUser>, Error> {
        let own = caller.owner_filter(Permission::OrdersRead)?;
        if user_ids.len() > MAX_USERS {
            return Err(Error::invalid(
                "user_ids",
                "too_many",
                format!("user_ids must contain at most {MAX_USERS} ids"),
            ));
        }
        let seen: Vec<UserId> = user_ids.iter().copied().filter(|id| own.is_none_or(|own| own == *id)).collect();
        let db = self.database.read().await?;
        let guests = own_guests(caller, &seen)?;
        let mut rows = repository::orders_of_users(&db, &[&seen, guests].concat(), page.after()?, page.rows()?).await?;
        let of_user = |user_id: UserId| {
            let is_caller = caller.user_id() == Some(user_id);
            let orders =
                rows.extract_if(.., |order| order.user_id == user_id || is_caller && guests.contains(&order.user_id));
            let orders: Vec<Order> = orders.map(|order| self.with_instructions(order)).collect();
            Ok(OrdersOfUser { user_id, orders: Page::new(page, orders, |order| order.id)? })
        };
        seen.into_iter().map(of_user).collect()
    }

    async fn cancel(&self, caller: &Caller, id: OrderId, input: CancelOrder) -> Result<Order, Error> {
        caller.owner_filter(Permission::RefundsWrite)?;
        if input.reason.as_ref().is_some_and(|reason| domain::rules::length(reason) > 500) {
            return Err(Error::invalid("reason", "too_long", "reason must be at most 500 characters"));
        }
        if caller.can(Permission::RefundsWrite) {
            Box::pin(self.block_gift_cards(id)).await?;
        }
        let step = Step { note: input.reason.clone(), ..Step::of(id, Input::Cancel) };
        let refusal = Error::conflict("order_not_cancellable", "this order can no longer be cancelled");
        self.step(caller, CANCEL_ORDER, OrdersClient::CANCEL, (id, input), step, refusal).await
    }

    async fn correct_address(&self, caller: &Caller, id: OrderId, input: CorrectAddress) -> Result<Order, Error> {
        caller.owner_filter(Permission::OrdersWrite)?;
        validate(&input)?;
        let operation = Operation::new(OrdersClient::CORRECT_ADDRESS, caller, None, &(id, &input))?;
        let (caller, address) = (caller.clone(), input.shipping_address.tidy());
        let billing = input.billing_address.map(Address::tidy);
        Box::pin(addresses::check_with_apps(self, &caller, id, &address, billing.as_ref())).await?;
        let taxes = Box::pin(addresses::compare_taxes(self, &caller, id, &address, billing.as_ref())).await?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { addresses::correct(tx, &caller, id, &address, billing.as_ref(), taxes).await })
        })
        .await
        .map(|order| self.with_instructions(order))
    }

    async fn ship(&self, caller: &Caller, id: OrderId, input: ShipOrder) -> Result<Order, Error> {
        validate(&input)?;
        let operation = match (&input.tracking, &input.expected_address_stamp, input.location_id) {
            // Same idempotency fingerprint as the previous release, so that a request sent to it can be retried here.
            (None, None, None) => Operation::new(OrdersClient::SHIP, caller, None, &id),
            (Some(tracking), None, None) => Operation::new(OrdersClient::SHIP, caller, None, &(id, tracking)),
            _ => Operation::new(OrdersClient::SHIP, caller, None, &(id, &input)),
        }?;
        let ShipOrder { tracking, expected_address_stamp, ship_anyway, location_id } = input;
        let parcel = CreateFulfillment { items: None, tracking, expected_address_stamp, ship_anyway, location_id };
        let checks = Box::pin(self.check_parcels(caller, &operation, &[(id, parcel.clone())], location_id)).await;
        let (caller, config) = (caller.clone(), self.config.clone());
        let order = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                fulfillments::ship_order(tx, &config, &caller, id, parcel, &checks?).await.map_err(holds::retryable)
            })
        })
        .await?;
        self.report_units(&[id]).await;
        Ok(order)
    }

    async fn deliver(&self, caller: &Caller, id: OrderId, input: DeliverOrder) -> Result<Order, Error> {
        // A pickup order's goods leave the shop only now.
        let is_waiting =
            |it: &Order| it.status == OrderStatus::Shipped && it.shipping_method.as_ref().is_some_and(|it| it.pickup);
        if let Some(order) = self.by_id.find(id).await?.filter(|it| is_waiting(it) && !input.ship_anyway) {
            fulfillments::model::check_undisputed(id, &self.disputed(caller, &[id]).await?)?;
            // A hold that is still open is being captured, because the order was made ready with `ship_anyway`.
            holds::check_captured(&order, &holds::Captures::new()).map_err(holds::retryable)?;
        }
        let refusal = Error::conflict("order_not_deliverable", "only a shipped order can be marked as delivered");
        self.step(caller, DELIVER_ORDER, OrdersClient::DELIVER, id, Step::of(id, Input::Deliver), refusal).await
    }

    async fn timeline(&self, caller: &Caller, id: OrderId) -> Result<Vec<TimelineEntry>, Error> {
        self.order(caller, id).await?;
        Ok(self.timelines(caller, &[id]).await?.pop().map(|found| found.entries).unwrap_or_default())
    }

    async fn timelines(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<Timeline>, Error> {
        let buyers = caller.buyer_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_TIMELINES {
            return Err(Error::invalid(
                "ids",
                "too_many",
                format!("ids must contain at most {MAX_TIMELINES} order ids"),
            ));
        }
        let readers = buyers.map_or_else(|| vec![None], |buyers| buyers.into_iter().map(Some).collect());
        let keys = Vec::from_iter(ids.iter().flat_map(|id| readers.iter().map(|reader| (*id, *reader))));
        self.timelines.find_each(&keys).await
    }

    async fn sagas(&self, _caller: &Caller, filter: SagaFilter, page: PageQuery) -> Result<Page<Saga>, Error> {
        let db = self.database.read().await?;
        let rows = monitoring::repository::sagas(&db, &filter, page.after()?, page.rows()?).await?;
        Page::new(&page, rows, |saga| saga.id)
    }

    async fn saga(&self, _caller: &Caller, id: Uuid) -> Result<SagaDetail, Error> {
        let db = self.database.read().await?;
        saga_detail(&db, id).await
    }

    async fn retry_saga(&self, caller: &Caller, id: Uuid) -> Result<SagaDetail, Error> {
        let operator = caller.operator()?;
        let operation = Operation::new(OrdersClient::RETRY_SAGA, caller, None, &id)?;
        let (caller, config) = (caller.clone(), self.config.clone());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let saga = monitoring::repository::saga(tx, id).await?.ok_or_else(no_saga)?;
                let refusal = Error::conflict("saga_not_stuck", "this saga is not stuck and does not need a retry");
                take_step(tx, &config, &caller, &Step::of(saga.order_id, Input::Retry), refusal).await?;
                let subject = Subject::of_saga(saga.id, saga.correlation_id);
                operator.record(tx, RETRY_SAGA, subject).await?;
                saga_detail(tx, id).await
            })
        })
        .await
    }
}

impl Orders {
    /// Checks out a cart. A cart service of the previous release refuses minimum charges, and is asked again without.
    async fn check_out(
        &self,
        caller: &Caller,
        id: CartId,
        input: CheckoutCart,
    ) -> Result<CartCheckoutInitiated, Error> {
        let without = (!input.minimum_charges.is_empty())
            .then(|| Box::new(CheckoutCart { minimum_charges: Vec::new(), ..input.clone() }));
        let error = match self.cart.checkout(caller, id, input).await {
            Err(error) => error,
            snapshot => return snapshot,
        };
        match without.filter(|_| error.fields.iter().any(|it| it.field == "minimum_charges")) {
            Some(input) => self.cart.checkout(caller, id, *input).await,
            None => Err(error),
        }
    }

    /// Runs a user's command in one transaction. `act` is the action name in the audit log.
    async fn step(
        &self,
        caller: &Caller,
        act: Action,
        endpoint: &Endpoint,
        input: impl serde::Serialize,
        step: Step,
        refusal: Error,
    ) -> Result<Order, Error> {
        let operation = Operation::new(endpoint, caller, None, &input)?;
        let (caller, config) = (caller.clone(), self.config.clone());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let (before, order) = take_step(tx, &config, &caller, &step, refusal).await?;
                // No audit entry if nothing changed, or if users cancel their own order.
                let is_own_cancel = act == CANCEL_ORDER && caller.owns(order.user_id);
                if before.version != order.version && !is_own_cancel {
                    if act == CANCEL_ORDER {
                        timelines::mark_cancelled_by_staff(tx, order.id).await?;
                    }
                    record_audit_entry(tx, &caller, act, &order, step.note).await?;
                }
                Ok(order)
            })
        })
        .await
    }
}

/// Applies a command from the order's owner or from staff. Returns the order before and after.
async fn take_step(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    step: &Step,
    refusal: Error,
) -> Result<(Order, Order), Error> {
    let id = step.order_id;
    // Lock before reading, so that a concurrent change is not attributed to this caller.
    checkout::repository::lock(tx, &[id]).await?;
    let order = repository::order(tx, id).await?;
    let permission = match step.input {
        // A cancellation sends the payment back.
        Input::Cancel => Permission::RefundsWrite,
        Input::Retry => Permission::SystemWrite,
        _ => Permission::OrdersWrite,
    };
    own_or(caller, order.user_id, permission)?;
    if step.input == Input::Cancel && has_issued_gift_cards(&order) && !caller.can(permission) {
        return Err(Error::conflict(
            "order_not_cancellable",
            "this order bought a gift card; ask the shop to cancel it",
        ));
    }
    let may_be_final = step.input == Input::Cancel && order.download_consent_at.is_some() && !caller.can(permission);
    if may_be_final && !Box::pin(Sale::lock(tx, id)).await?.final_downloads().is_empty() {
        return Err(Error::conflict(
            "order_not_cancellable",
            "this order has delivered a download; ask the shop to cancel it",
        ));
    }
    match runner::advance(tx, config, slice::from_ref(step)).await?.as_slice() {
        [Outcome::Done] => Ok((order, repository::order(tx, id).await?)),
        [Outcome::Illegal] => Err(refusal),
        [Outcome::Unreadable] => Err(Error::internal(format!("the saga of order {id} cannot be read"))),
        _ => Err(not_found()),
    }
}

async fn saga_detail(db: &Connection, id: Uuid) -> Result<SagaDetail, Error> {
    db.snapshot(Box::pin(async {
        let saga = monitoring::repository::saga(db, id).await?.ok_or_else(no_saga)?;
        let timeline = timelines::timeline(db, saga.order_id).await?;
        let compensations = monitoring::repository::compensations(db, saga.order_id).await?;
        Ok(SagaDetail { saga, timeline, compensations })
    }))
    .await
}

fn no_saga() -> Error {
    Error::not_found("saga_not_found", "no saga found with this order, saga or correlation id")
}

/// Returns the guests whose orders are listed with the caller's, if the caller is one of the `listed` users.
fn own_guests<'a>(caller: &'a Caller, listed: &[UserId]) -> Result<&'a [UserId], Error> {
    let claims = caller.authenticated()?;
    Ok(if listed.contains(&claims.user_id) { &claims.own_guests } else { &[] })
}
