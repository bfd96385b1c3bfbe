//! Personal data export: collects a user's own data from all services.

use cart_client::CartApi;
use domain::{CustomerId, OrderId, UserId};
use orders_client::customers::{Customer, CustomersApi, FormSubmission, OwnRecord};
use orders_client::fulfillments::{Fulfillment, FulfillmentsApi};
use orders_client::imported::{ImportedApi, ImportedOrder, ImportedOrderFilter};
use orders_client::invoices::{Invoice, InvoicesApi};
use orders_client::refunds::{OrderRefund, RefundsApi};
use orders_client::reminders::RemindersApi;
use orders_client::returns::{Return, ReturnsApi};
use orders_client::withdrawals::{Withdrawal, WithdrawalsApi};
use orders_client::{
    LinkedOrder, OpenLink, Order, OrderFilter, OrderLinksApi, OrdersApi, Timeline, fulfillments, invoices, refunds,
    returns,
};
use payments_client::gift_cards::{GiftCard, GiftCardsApi};
use payments_client::{Payment, PaymentsApi};
use products_client::customer_groups::{CustomerGroupsApi, Membership};
use products_client::reviews::{Review, ReviewLookup, ReviewsApi};
use serde::Serialize;
use service::{Caller, Error, Found, PageQuery, pagination};
use users_client::UsersApi;

use crate::scope::Scope;

/// Maximum number of orders in an export. No real customer has more; one who did would get an error that says so.
const MAX_ORDERS: usize = 10_000;

#[derive(Serialize)]
struct OwnData {
    account: users_client::Export,
    #[serde(flatten)]
    purchases: Purchases,
    withdrawals: Vec<Withdrawal>,
    cart: Option<cart_client::Cart>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reviews: Vec<Review>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    reminders: Vec<FormSubmission>,
    customer_group: Option<Membership>,
    /// This has the newsletter consent. Like the next two, it needs a verified address.
    customer: Option<Customer>,
    form_submissions: Vec<FormSubmission>,
    guest_orders: Vec<LinkedOrder>,
}

/// Orders, with everything that belongs to them.
#[derive(Serialize)]
pub struct Purchases {
    /// The orders, newest first.
    pub orders: Vec<Order>,
    /// These have the reasons for cancellations.
    timelines: Vec<Timeline>,
    fulfillments: Vec<Fulfillment>,
    payments: Vec<Payment>,
    refunds: Vec<OrderRefund>,
    gift_cards: Vec<GiftCard>,
    invoices: Vec<Invoice>,
    returns: Vec<Return>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    imported_orders: Vec<ImportedOrder>,
}

/// Returns the caller's own data as JSON.
///
/// Errors: 401 for anonymous callers.
pub async fn own_data(scope: &Scope) -> Result<String, Error> {
    let own = scope.caller.user()?.user_id;
    // An orders service of the previous release lacks the route.
    let OwnRecord { customer, mut user_ids, form_submissions } =
        scope.clients.orders.own_record(&scope.caller).await.found()?.unwrap_or_default();
    user_ids.retain(|id| *id != own);
    user_ids.push(own);
    let data = OwnData {
        customer,
        form_submissions,
        guest_orders: guest_orders(scope).await?,
        customer_group: scope
            .clients
            .products
            .membership(&scope.caller, own)
            .await
            .found()?
            .filter(|it| it.group_id.is_some()),
        purchases: purchases(scope, OrderFilter { user_id: Some(own), ..OrderFilter::default() }).await?,
        reviews: reviews_by(scope, &user_ids).await?,
        account: scope.clients.users.export(&scope.caller, own).await?,
        withdrawals: scope.clients.orders.own_withdrawals(&scope.caller).await?.items,
        reminders: scope.clients.orders.own_reminders(&scope.caller).await.found()?.unwrap_or_default(),
        cart: scope.clients.cart.active_cart_of_user(&scope.caller, own).await?,
    };
    serde_json::to_string_pretty(&data).map_err(Error::internal)
}

/// Collects the orders that match a filter, and the imported ones of its customer, or else of the caller.
pub async fn purchases(scope: &Scope, filter: OrderFilter) -> Result<Purchases, Error> {
    let imported_orders = imported_orders(scope, filter.customer_id).await?;
    let orders = orders(scope, filter).await?;
    Ok(Purchases {
        imported_orders,
        payments: payments(scope, &orders).await?,
        refunds: refunds_of(scope, &orders).await?,
        gift_cards: gift_cards(scope, &orders).await?,
        returns: returns_of(scope, &orders).await?,
        timelines: timelines(scope, &orders).await?,
        fulfillments: parcels(scope, &orders).await?,
        invoices: invoices_of(scope, &orders).await?,
        orders,
    })
}

/// Collects the reviews by these users. The caller must be entitled to their data.
pub async fn reviews_by(scope: &Scope, users: &[UserId]) -> Result<Vec<Review>, Error> {
    let (caller, mut all) = (Caller::of_service("gateway", &scope.keys)?, Vec::new());
    for some in users.chunks(products_client::MAX_IDS) {
        let lookup = ReviewLookup { user_ids: some.to_vec(), product_ids: Vec::new() };
        // A products service of the previous release lacks the route.
        let found = scope.clients.products.look_up_reviews(&caller, lookup).await.found()?;
        all.extend(found.into_iter().flat_map(|found| found.reviews));
    }
    Ok(all)
}

async fn timelines(scope: &Scope, orders: &[Order]) -> Result<Vec<Timeline>, Error> {
    let mut all = Vec::new();
    for some in orders.chunks(orders_client::MAX_TIMELINES) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        all.extend(scope.clients.orders.timelines(&scope.caller, &ids).await?);
    }
    Ok(all)
}

async fn parcels(scope: &Scope, orders: &[Order]) -> Result<Vec<Fulfillment>, Error> {
    // An orders service of the previous release reports no fulfilment status, and lacks the route.
    let ids: Vec<OrderId> =
        orders.iter().filter(|order| order.fulfillment_status.is_some()).map(|order| order.id).collect();
    let mut parcels = Vec::new();
    for some in ids.chunks(fulfillments::MAX_ORDERS) {
        parcels.extend(scope.clients.orders.fulfillments(&scope.caller, some).await?);
    }
    Ok(parcels)
}

async fn payments(scope: &Scope, orders: &[Order]) -> Result<Vec<Payment>, Error> {
    let mut payments = Vec::with_capacity(orders.len());
    for some in orders.chunks(payments_client::MAX_ORDERS) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        payments.extend(scope.clients.payments.payments_of_orders(&scope.caller, &ids).await?);
    }
    Ok(payments)
}

async fn refunds_of(scope: &Scope, orders: &[Order]) -> Result<Vec<OrderRefund>, Error> {
    let mut all = Vec::new();
    for some in orders.chunks(refunds::MAX_ORDERS) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        all.extend(scope.clients.orders.refunds_of_orders(&scope.caller, &ids).await?);
    }
    Ok(all)
}

async fn gift_cards(scope: &Scope, orders: &[Order]) -> Result<Vec<GiftCard>, Error> {
    let ids: Vec<OrderId> = orders.iter().filter(|order| order.has_gift_cards()).map(|order| order.id).collect();
    let mut cards = Vec::new();
    for some in ids.chunks(payments_client::MAX_ORDERS) {
        cards.extend(scope.clients.payments.gift_cards_of_orders(&scope.caller, some).await?);
    }
    // The transactions can name other customers' orders.
    Ok(cards.into_iter().map(|card| GiftCard { transactions: None, ..card }).collect())
}

async fn invoices_of(scope: &Scope, orders: &[Order]) -> Result<Vec<Invoice>, Error> {
    let mut all = Vec::new();
    for some in orders.chunks(invoices::MAX_ORDERS) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        all.extend(scope.clients.orders.invoices_of_orders(&scope.caller, &ids).await?.items);
    }
    Ok(all)
}

async fn returns_of(scope: &Scope, orders: &[Order]) -> Result<Vec<Return>, Error> {
    let mut all = Vec::new();
    for some in orders.chunks(returns::MAX_ORDERS) {
        let ids: Vec<OrderId> = some.iter().map(|order| order.id).collect();
        let found = scope.clients.orders.returns_of_orders(&scope.caller, &ids).await?;
        all.extend(found.into_iter().flat_map(|of_order| of_order.returns));
    }
    Ok(all)
}

async fn orders(scope: &Scope, filter: OrderFilter) -> Result<Vec<Order>, Error> {
    let (mut orders, mut page) = (Vec::new(), PageQuery::first(pagination::MAX_LIMIT));
    loop {
        let next = scope.clients.orders.orders(&scope.caller, filter.clone(), page.clone()).await?;
        orders.extend(next.items);
        check_count(orders.len())?;
        match next.next_cursor {
            Some(cursor) => page.cursor = Some(cursor),
            None => return Ok(orders),
        }
    }
}

async fn imported_orders(scope: &Scope, customer_id: Option<CustomerId>) -> Result<Vec<ImportedOrder>, Error> {
    let (client, caller) = (&scope.clients.orders, &scope.caller);
    let (mut orders, mut page) = (Vec::new(), PageQuery::first(pagination::MAX_LIMIT));
    loop {
        let next = match customer_id {
            Some(_) => client.imported_orders(caller, ImportedOrderFilter { q: None, customer_id }, page.clone()).await,
            None => client.own_imported_orders(caller, page.clone()).await,
        };
        // An orders service of the previous release lacks the routes.
        let Some(next) = next.found()? else { return Ok(orders) };
        orders.extend(next.items);
        check_count(orders.len())?;
        let Some(cursor) = next.next_cursor else { return Ok(orders) };
        page.cursor = Some(cursor);
    }
}

/// Collects the orders that guests placed with the caller's address, as their links show them.
async fn guest_orders(scope: &Scope) -> Result<Vec<LinkedOrder>, Error> {
    let (client, caller) = (&scope.clients.orders, &scope.caller);
    let (mut orders, mut page) = (Vec::new(), PageQuery::first(pagination::MAX_LIMIT));
    loop {
        let Some(next) = client.guest_orders(caller, page.clone()).await.found()? else { return Ok(orders) };
        for order in next.items {
            orders.extend(client.open(caller, order.id, OpenLink { token: order.token }).await.found()?);
        }
        check_count(orders.len())?;
        let Some(cursor) = next.next_cursor else { return Ok(orders) };
        page.cursor = Some(cursor);
    }
}

fn check_count(orders: usize) -> Result<(), Error> {
    if orders > MAX_ORDERS {
        return Err(Error::unprocessable(
            "too_much_data",
            "the account has too many orders for one export; contact the shop to get your data",
        ));
    }
    Ok(())
}
