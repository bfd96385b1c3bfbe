//! Order edits and exchanges: the implementation of [`OrderEditsApi`]. See ADR 60.

mod discounts;
mod model;
mod price;
pub(crate) mod repository;
mod shipping;
mod stock;
mod swaps;
mod terms;

use std::sync::Arc;

use cart_client::order_checks::{ActiveApps, OrderCheck, OrderSource, is_from_app};
use cart_client::order_edits::{EditDiscounts, EditPrices, EditPricesApi, EditShipping, EditTerms, OrderTax};
use database::audit::Action;
use database::{Connection, Transaction};
use domain::{Market, OrderEditId, OrderId};
use model::Plan;
use orders_client::OrdersClient;
use orders_client::edits::{EditOrder, EditedOrder, OrderEdit, OrderEditPreview, OrderEditsApi};
use payments_client::PaymentsApi;
use products_client::order_stock::OrderStockApi;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, TokenKeys, async_methods};

use super::sale::{AddedLine, PaymentView, Removal, Sale};
use super::{addresses, apps, fulfillments, returns, stockroom};
use crate::record::invoicing::Reason;
use crate::record::repository::invoice_queue;
use crate::record::updates::record_audit_entry;
use crate::{Orders, OrdersConfig, SERVICE, checkout, record};

pub use stock::release_abandoned;

const EDIT: Action = Action::named("order.edit");

/// Edits orders.
pub struct Edits {
    orders: Arc<Orders>,
    pricing: Arc<dyn EditPricesApi>,
    stock: Arc<dyn OrderStockApi>,
    payments: Arc<dyn PaymentsApi>,
    keys: TokenKeys,
}

#[async_methods]
impl OrderEditsApi for Edits {
    async fn edits_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderEdit>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        record::model::check_batch(ids)?;
        let db = self.orders.database.read().await?;
        Ok(repository::of_orders(&db, ids, owner.as_deref()).await?)
    }

    async fn preview_edit(&self, caller: &Caller, id: OrderId, input: EditOrder) -> Result<OrderEditPreview, Error> {
        model::check(&input)?;
        let active = self.orders.active_apps().await?;
        let (_, preview, _) = Box::pin(self.plan(caller, id, OrderEditId::new(), input, active)).await?;
        Ok(preview)
    }

    async fn edit_order(&self, caller: &Caller, id: OrderId, input: EditOrder) -> Result<EditedOrder, Error> {
        model::check(&input)?;
        if !input.remove.is_empty() || input.return_id.is_some() {
            caller.require(Permission::RefundsWrite)?;
        }
        let operation = Operation::new(OrdersClient::EDIT_ORDER, caller, None, &(id, &input))?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let edit_id = OrderEditId::new();
        let plan = match Box::pin(self.prepare(caller, id, edit_id, input)).await {
            Err(error) if is_from_app(&error) => return Err(error),
            plan => plan,
        };
        let (caller, config) = (caller.clone(), self.orders.config.clone());
        // A refusal goes through the transaction too, so that all requests with one key get the same response.
        let result: Result<EditedOrder, Error> = idempotency::write(&self.orders.database, operation, move |tx| {
            Box::pin(async move { carry_out(tx, &config, &caller, plan?).await })
        })
        .await;
        if !result.as_ref().is_ok_and(|edited| edited.edit.id == edit_id) {
            self.abandon(edit_id).await;
        }
        result
    }
}

impl Edits {
    /// Creates the feature. `keys` sign the calls to the other services. A task must run [`release_abandoned`].
    pub fn new(
        orders: Arc<Orders>,
        pricing: Arc<dyn EditPricesApi>,
        stock: Arc<dyn OrderStockApi>,
        payments: Arc<dyn PaymentsApi>,
        keys: TokenKeys,
    ) -> Arc<Edits> {
        Arc::new(Edits { orders, pricing, stock, payments, keys })
    }

    /// Plans an edit, runs the apps' rules on it, and takes its stock.
    async fn prepare(
        &self,
        caller: &Caller,
        order_id: OrderId,
        id: OrderEditId,
        input: EditOrder,
    ) -> Result<Plan, Error> {
        let active = self.orders.active_apps().await?;
        let (plan, _, check) = Box::pin(self.plan(caller, order_id, id, input, active)).await?;
        if plan.shipping.refunded.is_some() {
            caller.require(Permission::RefundsWrite)?;
        }
        if let Some(check) = check {
            self.orders.check_with_apps(check).await?;
        }
        self.take_stock(&plan).await.map(|bundles| Plan { bundles, ..plan })
    }

    /// Asks the other services, and tries the edit in memory. Also returns the check that the apps' rules need.
    async fn plan(
        &self,
        caller: &Caller,
        order_id: OrderId,
        id: OrderEditId,
        input: EditOrder,
        active: ActiveApps,
    ) -> Result<(Plan, OrderEditPreview, Option<OrderCheck>), Error> {
        let (admin, service) = (caller.authenticated()?.user_id, Caller::of_service(SERVICE, &self.keys)?);
        let view = PaymentView::for_refund(&self.orders, &*self.payments, &service, order_id).await?;
        let db = self.orders.database.read().await?;
        let mut sale = Sale::read(&db, order_id).await?;
        let removal = removal(&db, order_id, &input).await?;
        let credit = model::credit(&mut sale, &view, &removal, admin)?;
        let stored = repository::stored(&db, &sale).await?;
        let checkout = addresses::repository::snapshot(&db, order_id).await?.ok_or_else(record::model::not_found)?;
        drop(db);
        let asks_apps = active.tax || active.checkout_rules || active.discounts;
        let email = match asks_apps || active.shipping_rates && asks_shipping(&input) {
            true => self.orders.email_for_apps(sale.order.user_id).await?,
            false => None,
        };
        let summary = |sale: &Sale| apps::summary(sale, &checkout, email.as_deref());
        let (units, prices) = (model::added_units(&sale.order, &input.add), EditPrices::default());
        let removed = record::units::per_product(&sale.order, |item| item.quantity_in(&input.remove));
        let (own_prices, bundles, shipping) = Default::default();
        let mut plan = Plan {
            id,
            order_id,
            admin,
            input,
            view,
            prices,
            own_prices,
            taxed_by_app: active.tax,
            app_shares: Vec::new(),
            shipping,
            revision: model::revision(&sale),
            units,
            removed,
            bundles,
        };
        let mut in_language = service.in_market(Market::default(), sale.language);
        in_language.correlation_id = caller.correlation_id;
        let mut terms = None;
        if !plan.input.add.is_empty() {
            sale.require_room(plan.input.add.len())?;
            let all = terms::of(&sale, &checkout, &stored.details, &plan.input.add, &credit)?;
            // The apps' discounts and rates can depend on the prices of the added lines, so those are found first.
            let estimate = EditTerms { versions: active.tax.then(Vec::new), ..all };
            let estimate = terms.insert(self.with_needed_billing(&in_language, estimate).await?);
            plan.prices = self.pricing.edit_prices(&in_language, estimate.clone()).await?;
        }
        let try_out = |plan: &Plan| plan.try_out(&sale, &stored, &credit, &removal);
        let versions = |edited: &Sale| {
            let [before, after] = [&sale, edited].map(|it| summary(it).map(|it| terms::for_quote(&sale.order, it)));
            Ok::<_, Error>([before?, after?])
        };
        let (edited, added, _) = try_out(&plan)?;
        let quotes = async {
            let (sales, context) = ([&sale, &edited], checkout.pricing_context());
            let terms = discounts::terms(sales, &stored, &added, context, versions(&edited)?);
            self.pricing.edit_discounts(&in_language, terms).await
        };
        let quotes = usable_quotes(quotes.await, &added, active)?;
        if let Some(mut terms) = terms {
            if let Some(quotes) = quotes.as_ref().filter(|it| it.after.applied.iter().any(|it| it.app.is_some())) {
                terms.combinable_only = true;
                plan.prices = self.pricing.edit_prices(&in_language, terms.clone()).await?;
                let (edited, added, origins) = try_out(&plan)?;
                plan.app_shares = discounts::app_shares(quotes, &edited, &added, &origins).map_err(Error::internal)?;
            }
            if active.tax {
                let (edited, _, origins) = try_out(&plan)?;
                let before = (!credit.is_empty()).then_some(&sale);
                terms.versions = Some(before.into_iter().chain([&edited]).map(summary).collect::<Result<_, _>>()?);
                plan.set_prices(self.pricing.edit_prices(&in_language, terms).await?, before, origins);
            }
        }
        let (edited, ..) = try_out(&plan)?;
        let differences = quotes.as_ref().map(|quotes| discounts::differences(quotes, [&sale, &edited]));
        let [unearned_discounts, missed_discounts] =
            differences.transpose().map_err(Error::internal)?.unwrap_or_default();
        if asks_shipping(&plan.input) {
            let (context, entered) = (checkout.pricing_context(), plan.input.shipping_change);
            let terms = shipping::terms(&sale.order, context, versions(&edited)?, quotes.as_ref(), entered)?;
            let needs_tax = terms.entered.is_some();
            let quoted = match self.pricing.edit_shipping(&service, terms).await {
                // An outage of cart is no reason to leave out a change that was asked for.
                Err(error) if plan.input.adjust_shipping && error.status.is_server_error() => Err(error),
                Err(error) if !needs_tax => {
                    tracing::warn!(%error, "could not quote the shipping of an edit; no change is proposed");
                    Ok(EditShipping { change: None, parts: Vec::new() })
                }
                Err(error) if stockroom::is_unknown_route(&error) => Err(Error::unavailable(error)),
                quoted => quoted,
            };
            plan.shipping = shipping::decide(&sale, &stored, &plan.input, &quoted?)?;
        }
        let addition = plan.addition(&sale.order, &stored, &credit)?;
        let preview = plan.apply(&mut sale, addition.as_ref(), &removal)?;
        let order = active.checkout_rules.then(|| summary(&sale)).transpose()?;
        let check = |order| OrderCheck { source: OrderSource::Edit, order, same_tax_as: None, same_shipping_as: None };
        Ok((plan, OrderEditPreview { unearned_discounts, missed_discounts, ..preview }, order.map(check)))
    }

    /// Prost 0.4.0 refuses a billing address, so it is sent only if it decides a rate.
    async fn with_needed_billing(&self, caller: &Caller, mut terms: EditTerms) -> Result<EditTerms, Error> {
        let Some(billing) = terms.tax.as_mut().and_then(|tax| tax.billing.take()) else { return Ok(terms) };
        let variants = self.pricing.edit_prices(caller, terms.clone()).await?.variants;
        let has_services = variants.iter().flat_map(|it| &it.offer).any(|offer| !offer.requires_shipping);
        terms.tax = terms.tax.map(|tax| OrderTax { billing: has_services.then_some(billing), ..tax });
        Ok(terms)
    }
}

/// An edit can do without the quotes, unless an app's discounts may apply to its further units.
fn usable_quotes(
    quotes: Result<EditDiscounts, Error>,
    added: &[AddedLine],
    active: ActiveApps,
) -> Result<Option<EditDiscounts>, Error> {
    match quotes {
        Ok(quotes) => Ok(Some(quotes)),
        Err(error) if !active.discounts || added.iter().all(|it| it.further == 0 || it.priced_by_staff) => {
            tracing::warn!(%error, "could not quote the discounts of an edit; the preview does not compare them");
            Ok(None)
        }
        Err(error) if stockroom::is_unknown_route(&error) => Err(Error::unavailable(error)),
        Err(error) => Err(error),
    }
}

fn asks_shipping(input: &EditOrder) -> bool {
    input.adjust_shipping || input.shipping_change.is_some()
}

async fn removal(db: &Connection, order_id: OrderId, input: &EditOrder) -> Result<Removal, Error> {
    Ok(match input.return_id {
        Some(id) => Removal::Returned(returns::refundable_items(db, order_id, id).await?),
        None => Removal::Unshipped(input.remove.clone()),
    })
}

async fn carry_out(tx: &Transaction, config: &OrdersConfig, caller: &Caller, plan: Plan) -> Result<EditedOrder, Error> {
    let (id, order_id, return_id) = (plan.id, plan.order_id, plan.input.return_id);
    let mut sale = Box::pin(Sale::lock(tx, order_id)).await?;
    let removal = removal(tx, order_id, &plan.input).await?;
    let credit = model::credit(&mut sale, &plan.view, &removal, plan.admin)?;
    let applies_proposal = plan.shipping.proposed.is_some() && plan.input.shipping_change.is_none();
    if applies_proposal && plan.revision != model::revision(&sale) {
        return Err(Error::conflict("edit_amount_changed", "the order was edited meanwhile; check it and try again"));
    }
    let stored = repository::stored(tx, &sale).await?;
    let addition = plan.addition(&sale.order, &stored, &credit)?;
    let preview = plan.apply(&mut sale, addition.as_ref(), &removal)?;
    if plan.input.notify_customer == Some(false) {
        record::occasions::mute(tx, order_id, &plan.occasions(&sale)).await?;
    } else if config.sends_email.get() {
        mail::record(tx, &[plan.email(&sale, &preview, &config.shop.get())]).await?;
    }
    let OrderEditPreview { added, removed, shipping, difference, .. } = preview;
    let edit = OrderEdit { id, order_id, added, removed, shipping, difference, return_id, created_at: sale.now };
    repository::insert(tx, &edit).await?;
    if let Some(addition) = &addition {
        if !addition.lines.is_empty() && !repository::keep_stock(tx, id).await? {
            return Err(Error::unavailable("the edit took too long, and its stock was given back"));
        }
        fulfillments::store_implicit(tx, &mut sale).await?;
        repository::add_lines(tx, &sale.order, stored.details, id, addition).await?;
        let mut commands = vec![repository::record_addition(&sale, id, addition).map_err(Error::internal)?];
        commands.extend(checkout::repository::store_bundles(order_id, &plan.bundles));
        commands.extend(invoice_queue::queue(config, &[order_id], Reason::Refund));
        tx.all(&commands).await?;
    }
    if let Some(return_id) = return_id {
        returns::close_exchanged(tx, &mut sale, return_id).await?;
    }
    Box::pin(fulfillments::save_and_complete(tx, config, sale)).await?;
    let order = record::repository::order(tx, order_id).await?;
    record_audit_entry(tx, caller, EDIT, &order, plan.overrides()).await?;
    Ok(EditedOrder { order, edit })
}
