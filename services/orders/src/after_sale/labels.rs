//! Shipping labels, and the implementation of [`LabelsApi`]. See ADR 85.
//!
//! A request only records its intent. The worker calls the app, and then creates or cancels the parcel.

mod contents;
mod model;
mod pdf;
mod purchase;
mod quotes;
pub(crate) mod repository;
mod worker;

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use apps::Capability;
use apps::api::{AppDetails, AppsApi, AppsClient};
use database::audit::Action;
use database::{Connection, Transaction};
use domain::{Currency, LabelId, Market, OrderId, ProductId};
use orders_client::labels::{
    BuyLabels, Label, LabelApp, LabelFile, LabelQuote, LabelResult, LabelSetup, LabelStatus, LabelsApi, OrderToLabel,
    PrintLabels, QuoteLabels,
};
use orders_client::{Order, OrdersClient};
use products_client::locations::LocationsApi;
use products_client::{ProductsApi, ProductsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, TokenKeys, async_methods, validate};
use tokio::sync::Semaphore;
use users_client::{UsersApi, UsersClient};
pub use worker::call_apps;
pub(crate) use worker::deliver_if_arrived;

use self::model::Stored;
use self::purchase::{Facts, Intent};
use super::fulfillments::{self, Checks};
use super::holds;
use super::sale::Sale;
use crate::record::model::check_batch;
use crate::record::updates::record_audit_entry;
use crate::{Orders, SERVICE, checkout, record};

const BUY: Action = Action::named("label.buy");
const VOID: Action = Action::named("label.void");
const DISMISS: Action = Action::named("label.dismiss");

/// Buys, prints and voids labels.
pub struct Labels {
    orders: Arc<Orders>,
    apps: Arc<AppsClient>,
    products: Arc<ProductsClient>,
    users: Arc<UsersClient>,
    keys: TokenKeys,
    /// Limits the memory for PDFs.
    printers: Arc<Semaphore>,
}

impl Labels {
    /// Creates the feature. A task must run [`call_apps`].
    pub fn new(
        orders: Arc<Orders>,
        apps: Arc<AppsClient>,
        products: Arc<ProductsClient>,
        users: Arc<UsersClient>,
        keys: TokenKeys,
    ) -> Arc<Labels> {
        Arc::new(Labels { orders, apps, products, users, keys, printers: Arc::new(Semaphore::new(2)) })
    }

    fn caller(&self) -> Result<Caller, Error> {
        Caller::of_service(SERVICE, &self.keys)
    }

    async fn app(&self) -> Result<Option<AppDetails>, Error> {
        let apps = self.apps.list_apps(&self.caller()?).await?;
        Ok(apps.into_iter().find(|app| app.enabled && app.capabilities.contains(&Capability::Labels)))
    }

    /// Asks the other services for everything that these labels depend on.
    async fn facts(&self, ids: &[OrderId], input: &BuyLabels) -> Result<Facts, Error> {
        let no_app = || Error::conflict("no_label_app", "no enabled app buys labels; add one under Settings > Apps");
        let (app, caller) = (self.app().await?.ok_or_else(no_app)?, self.caller()?);
        let unconfirmed = Vec::from_iter(input.orders.iter().filter(|it| !it.ship_anyway).map(|it| it.order_id));
        let disputed = self.orders.disputed(&caller, &unconfirmed).await?;
        let origins = Box::pin(self.orders.origins(ids, input.orders[0].items.as_deref(), input.location_id)).await?;
        let (shop, locations) = (self.orders.config.shop.get(), self.products.locations(&caller).await?);
        let location = locations.iter().find(|it| input.location_id.map_or(it.is_default, |id| id == it.id));
        let sender = purchase::sender(location.and_then(|it| it.address.as_ref()), &shop)?;

        let orders = record::repository::by_id(&self.orders.database.read().await?, ids).await?;
        let mut wanted: HashMap<Currency, BTreeSet<ProductId>> = HashMap::new();
        for (order, line) in orders.values().flat_map(|order| order.items.iter().map(move |line| (order, line))) {
            let ids = line.components.iter().map(|it| it.product_id).chain([line.product_id]);
            wanted.entry(order.total.currency()).or_default().extend(ids);
        }
        let mut products = HashMap::new();
        for (currency, ids) in wanted {
            let in_currency = caller.in_market(Market { country_code: None, currency: Some(currency) }, None);
            for ids in Vec::from_iter(ids).chunks(100) {
                let found = self.products.products_by_ids(&in_currency, ids).await?;
                products.extend(found.into_iter().map(|product| ((currency, product.id), product)));
            }
        }
        let buyers = Vec::from_iter(orders.values().map(|order| order.user_id));
        let buyers = if buyers.is_empty() { Vec::new() } else { self.users.users_by_ids(&caller, &buyers).await? };
        let emails = buyers.into_iter().map(|user| (user.id, user.email)).collect();
        // A quote takes every capture for granted.
        let checks = Checks { disputed, origins, captured: ids.iter().map(|id| (*id, true)).collect() };
        Ok(Facts { app, checks, sender, language: shop.language(None), products, emails })
    }

    /// Returns the facts of a purchase, after capturing the holds of the orders that nothing else stops.
    async fn prepare_purchase(
        &self,
        caller: &Caller,
        operation: &Operation,
        ids: &[OrderId],
        input: &BuyLabels,
    ) -> Result<Facts, Error> {
        let mut facts = Box::pin(self.facts(ids, input)).await?;
        let (db, mut ready) = (self.orders.database.read().await?, Vec::new());
        let held = holds::held_among(&db, ids).await?;
        for order in input.orders.iter().filter(|order| held.contains(&order.order_id)) {
            match Box::pin(plan(&db, order.clone(), &facts)).await {
                Err(error) if !error.is_domain() => return Err(error),
                planned => ready.extend(planned.ok().map(|(sale, _)| sale.order)),
            }
        }
        drop(db);
        facts.checks.captured = self.orders.capture_each(caller, operation, ready).await?;
        Ok(facts)
    }
}

#[async_methods]
impl LabelsApi for Labels {
    async fn label_setup(&self, _: &Caller) -> Result<LabelSetup, Error> {
        Ok(LabelSetup { app: self.app().await?.map(|app| LabelApp { name: app.name, test_mode: app.test_mode }) })
    }

    async fn labels(&self, _: &Caller, orders: &[OrderId]) -> Result<Vec<Label>, Error> {
        check_batch(orders)?;
        let stored = repository::of_orders(&self.orders.database.read().await?, orders).await?;
        Ok(stored.into_iter().map(Stored::into_label).collect())
    }

    async fn quote_labels(&self, _: &Caller, input: QuoteLabels) -> Result<Vec<LabelQuote>, Error> {
        validate(&input)?;
        Box::pin(self.quote(BuyLabels { orders: input.orders, location_id: input.location_id })).await
    }

    async fn buy_labels(&self, caller: &Caller, input: BuyLabels) -> Result<Vec<LabelResult>, Error> {
        validate(&input)?;
        let ids = distinct_orders(&input)?;
        let operation = Operation::new(OrdersClient::BUY_LABELS, caller, None, &input)?;
        let (facts, caller) = (Box::pin(self.prepare_purchase(caller, &operation, &ids, &input)).await, caller.clone());
        let results = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                // A refusal goes through the transaction, so that a retry gets its stored response.
                let (facts, mut results) = (facts?, Vec::new());
                checkout::repository::lock(tx, &ids).await?;
                for order in input.orders {
                    let order_id = order.order_id;
                    results.push(match Box::pin(record_intent(tx, &caller, order, &facts)).await {
                        Ok(label) => LabelResult { order_id, label: Some(label), error: None },
                        Err(it) if it.is_domain() => LabelResult { order_id, label: None, error: Some(it.body()) },
                        Err(error) => return Err(error),
                    });
                }
                Ok(results)
            })
        });
        results.await.inspect(|_| self.orders.labels_due.notify_one())
    }

    async fn void_label(&self, caller: &Caller, id: LabelId) -> Result<Label, Error> {
        let (operation, caller) = (Operation::new(OrdersClient::VOID_LABEL, caller, None, &id)?, caller.clone());
        let label = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                let (mut sale, mut label) = lock(tx, id).await?;
                if matches!(label.status, LabelStatus::Voiding | LabelStatus::Voided) {
                    return Ok(label.into_label());
                }
                label.request_void()?;
                let parcels = fulfillments::repository::of_orders(tx, &[label.order_id], None).await?;
                if let Some(parcel) = parcels.iter().find(|it| Some(it.id) == label.live_parcel()) {
                    // Only a trial: the sale is not saved.
                    fulfillments::model::cancel(&mut sale, parcel)?;
                }
                save(tx, &caller, VOID, &sale.order, label).await
            })
        });
        label.await.inspect(|_| self.orders.labels_due.notify_one())
    }

    async fn dismiss_label_problem(&self, caller: &Caller, id: LabelId) -> Result<Label, Error> {
        let operation = Operation::new(OrdersClient::DISMISS_LABEL_PROBLEM, caller, None, &id)?;
        let caller = caller.clone();
        idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move {
                let (sale, label) = lock(tx, id).await?;
                save(tx, &caller, DISMISS, &sale.order, Stored { needs_attention: false, ..label }).await
            })
        })
        .await
    }

    async fn print_labels(&self, _: &Caller, input: PrintLabels) -> Result<LabelFile, Error> {
        validate(&input)?;
        let permit = Arc::clone(&self.printers).acquire_owned().await.map_err(Error::internal)?;
        let files = repository::files(&self.orders.database.read().await?, &input).await?;
        // The work outlives a request that times out, so it keeps the permit, and ends once `is_waiting` is dropped.
        let is_waiting = Arc::new(());
        let caller = Arc::downgrade(&is_waiting);
        let merge = move || (pdf::merge(files, &|| caller.strong_count() > 0), permit).0;
        tokio::task::spawn_blocking(merge).await.map_err(Error::internal)?.map(LabelFile)
    }

    async fn label_callback(&self, _: &Caller, id: LabelId) -> Result<(), Error> {
        if repository::read_soon(&self.orders.database, id).await? {
            self.orders.labels_due.notify_one();
        }
        Ok(())
    }
}

fn distinct_orders(input: &BuyLabels) -> Result<Vec<OrderId>, Error> {
    let ids = Vec::from_iter(input.orders.iter().map(|it| it.order_id));
    fulfillments::model::check_distinct(&ids)?;
    if ids.len() > 1 && input.orders.iter().any(|order| order.items.is_some()) {
        return Err(Error::invalid("orders", "invalid", "items can be named only in a request for one order"));
    }
    Ok(ids)
}

/// Decides which label an order gets. Do not save the sale.
async fn plan(db: &Connection, input: OrderToLabel, facts: &Facts) -> Result<(Sale, Intent), Error> {
    let mut sale = Sale::read(db, input.order_id).await?;
    let earlier = repository::of_orders(db, &[input.order_id]).await?;
    let parcels = fulfillments::repository::of_orders(db, &[input.order_id], None).await?;
    let ship_anyway = input.ship_anyway;
    let intent = purchase::plan(&mut sale, input, parcels.len(), &earlier, facts)?;
    if !ship_anyway {
        holds::check_captured(&sale.order, &facts.checks.captured)?;
    }
    Ok((sale, intent))
}

/// Records the intent to buy a label for a locked order. Every client error arises before the first write.
async fn record_intent(tx: &Transaction, caller: &Caller, input: OrderToLabel, facts: &Facts) -> Result<Label, Error> {
    let (sale, intent) = plan(tx, input, facts).await?;
    let (plan, request) = match intent {
        Intent::Reuse(label) => return save(tx, caller, BUY, &sale.order, *label).await,
        Intent::Buy(purchase) => *purchase,
    };
    repository::record_intent(tx, facts.app.id, &plan, &request).await?;
    record_audit_entry(tx, caller, BUY, &sale.order, None).await?;
    Ok(repository::find(tx, request.key).await?.into_label())
}

/// Locks a label's order, which guards the label too.
async fn lock(tx: &Transaction, id: LabelId) -> Result<(Sale, Stored), Error> {
    let sale = Sale::lock(tx, repository::find(tx, id).await?.order_id).await?;
    Ok((sale, repository::find(tx, id).await?))
}

async fn save(tx: &Transaction, caller: &Caller, action: Action, order: &Order, label: Stored) -> Result<Label, Error> {
    repository::save(tx, &label).await?;
    record_audit_entry(tx, caller, action, order, None).await?;
    Ok(label.into_label())
}
