//! Order edits and exchanges: the implementation of [`OrderEditsApi`]. See ADR 60.

mod model;
mod price;
pub(crate) mod repository;
mod stock;
mod swaps;

use std::sync::Arc;

use cart_client::staff_orders::{OrderTerms, PricedOrder, StaffOrdersApi};
use database::audit::Action;
use database::{Connection, Transaction};
use events::{Market, OrderEditId, OrderId};
use model::Plan;
use orders_client::edits::{AddedItem, EditOrder, EditedOrder, OrderEdit, OrderEditPreview, OrderEditsApi};
use orders_client::{Order, OrdersClient};
use payments_client::PaymentsApi;
use products_client::order_stock::OrderStockApi;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, TokenKeys, async_methods};
pub use stock::release_abandoned;

use super::sale::{Addition, PaymentView, Removal, Sale};
use super::{fulfillments, returns};
use crate::record;
use crate::record::invoice_queue::{self, Reason};
use crate::record::updates::record_audit_entry;
use crate::{Orders, OrdersConfig, SERVICE};

const EDIT: Action = Action::named("order.edit");

/// Edits orders.
pub struct Edits {
    orders: Arc<Orders>,
    pricing: Arc<dyn StaffOrdersApi>,
    stock: Arc<dyn OrderStockApi>,
    payments: Arc<dyn PaymentsApi>,
    keys: TokenKeys,
}

#[async_methods]
impl OrderEditsApi for Edits {
    async fn edits_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<OrderEdit>, Error> {
        let owner = caller.owner_filter(Permission::OrdersRead)?;
        record::model::check_batch(ids)?;
        let db = self.orders.database.read().await?;
        Ok(repository::of_orders(&db, ids, owner).await?)
    }

    async fn preview_edit(&self, caller: &Caller, id: OrderId, input: EditOrder) -> Result<OrderEditPreview, Error> {
        model::check(&input)?;
        let (_, preview) = Box::pin(self.plan(caller, id, OrderEditId::new(), input)).await?;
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
        let plan = match Box::pin(self.plan(caller, id, edit_id, input)).await {
            Ok((plan, _)) => self.take_stock(&plan).await.map(|()| plan),
            Err(error) => Err(error),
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
    /// Creates the feature. `keys` sign the calls to `stock` and `payments`. A task must run [`release_abandoned`].
    pub fn new(
        orders: Arc<Orders>,
        pricing: Arc<dyn StaffOrdersApi>,
        stock: Arc<dyn OrderStockApi>,
        payments: Arc<dyn PaymentsApi>,
        keys: TokenKeys,
    ) -> Arc<Edits> {
        Arc::new(Edits { orders, pricing, stock, payments, keys })
    }

    /// Asks the other services, and tries the edit in memory.
    async fn plan(
        &self,
        caller: &Caller,
        order_id: OrderId,
        id: OrderEditId,
        input: EditOrder,
    ) -> Result<(Plan, OrderEditPreview), Error> {
        let (admin, service) = (caller.authenticated()?.user_id, Caller::of_service(SERVICE, &self.keys)?);
        let view = PaymentView::for_refund(&self.orders, &*self.payments, &service, order_id).await?;
        let db = self.orders.database.read().await?;
        let mut sale = Sale::read(&db, order_id).await?;
        let removal = removal(&db, order_id, &input).await?;
        drop(db);
        sale.require_editable(&removal)?;
        let in_language = caller.in_market(Market::default(), sale.language);
        let addition = Box::pin(self.price(&in_language, &sale.order, &input.add, &removal)).await?;
        let units = model::added_units(&sale.order, &input.add);
        let plan = Plan { id, order_id, admin, input, view, addition, units };
        let preview = plan.apply(&mut sale, &removal)?;
        Ok((plan, preview))
    }

    async fn price(
        &self,
        caller: &Caller,
        order: &Order,
        add: &[AddedItem],
        removal: &Removal,
    ) -> Result<Option<Addition>, Error> {
        if add.is_empty() {
            return Ok(None);
        }
        let db = self.orders.database.read().await?;
        let details = repository::price_details(&db, order.id).await?;
        drop(db);
        let quote = self.quote(caller, order, add).await.map_err(price::refusal)?;
        let (Removal::Unshipped(removed) | Removal::Returned(removed)) = removal;
        // At the added quantity, so that a quantity tier does not count twice.
        let quantity = add.iter().map(|item| item.quantity).max().unwrap_or(1);
        let mut replaced = Vec::new();
        for item in order.items.iter().filter(|item| !item.gift_card) {
            let Some(units) = removed.iter().find(|units| Some(units.item_id) == item.id) else { continue };
            match self.quote(caller, order, &[AddedItem { product_id: item.product_id, quantity }]).await {
                Ok(today) => replaced.extend(price::replaced(order, &details, item, units.quantity, today)?),
                // A product that is no longer sold has no price to compare with.
                Err(error) if error.is_domain() => {}
                Err(error) => return Err(error),
            }
        }
        price::addition(order, &details, quote, &mut replaced).map(Some)
    }

    async fn quote(&self, caller: &Caller, order: &Order, add: &[AddedItem]) -> Result<PricedOrder, Error> {
        let (caller, terms) = (caller.with_idempotency_key(None), price::terms(order, add)?);
        let mut quote = self.pricing.price_order(&caller, Some(order.user_id), terms.clone()).await;
        if quote.as_ref().is_err_and(|error| error.code == "shipping_method_unavailable") {
            quote = self
                .pricing
                .price_order(&caller, Some(order.user_id), OrderTerms { shipping_method_id: None, ..terms })
                .await;
        }
        quote
    }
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
    let preview = plan.apply(&mut sale, &removal(tx, order_id, &plan.input).await?)?;
    let email = config.sends_email.get().then(|| plan.email(&sale, &preview, &config.shop.get())).flatten();
    let OrderEditPreview { added, removed, difference, .. } = preview;
    let edit = OrderEdit { id, order_id, added, removed, difference, return_id, created_at: sale.now };
    repository::insert(tx, &edit).await?;
    if let Some(addition) = &plan.addition {
        if !repository::keep_stock(tx, id).await? {
            return Err(Error::unavailable("the edit took too long, and its stock was given back"));
        }
        fulfillments::store_implicit(tx, &mut sale).await?;
        repository::add_lines(tx, &sale.order, id, addition).await?;
        let mut commands = vec![repository::record_addition(order_id, id, &addition.price.tax_lines)];
        commands.extend(invoice_queue::queue(config, &[order_id], Reason::Refund));
        tx.all(&commands).await?;
    }
    if let Some(return_id) = return_id {
        returns::close_exchanged(tx, &mut sale, return_id).await?;
    }
    Box::pin(sale.save(tx, config)).await?;
    mail::record(tx, email.as_slice()).await?;
    let order = record::repository::order(tx, order_id).await?;
    record_audit_entry(tx, caller, EDIT, &order, None).await?;
    Ok(EditedOrder { order, edit })
}
