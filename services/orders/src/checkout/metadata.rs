//! Metadata of orders and their items: the implementation of [`OrderMetadataApi`].
//!
//! An order is stored with its cart's public lists. The private lists follow with the checkout event, before the saga
//! takes its first step, because the cart service's response to a checkout is readable by shoppers.

pub(crate) mod repository;

use cart_client::plain_metadata;
use database::Transaction;
use database::audit::Action;
use domain::{Metadata, OrderId, ProductInput, UpdateMetadata};
use events::CartCheckoutInitiated;
use orders_client::metadata::{OrderMetadataApi, PrivateOrderMetadata, UpdateOrderMetadata};
use orders_client::{Order, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use shop_settings::{FieldOwner, Shop};

use crate::record::model::{check_address_kept, check_batch};
use crate::record::updates::{publish_update, record_audit_entry};
use crate::{Orders, checkout, record};

const UPDATE_METADATA: Action = Action::named("order.update_metadata");

#[async_methods]
impl OrderMetadataApi for Orders {
    async fn update_metadata(&self, caller: &Caller, id: OrderId, input: UpdateOrderMetadata) -> Result<Order, Error> {
        let operation = Operation::new(OrdersClient::UPDATE_METADATA, caller, None, &(id, &input))?;
        let (caller, shop) = (caller.clone(), self.config.shop.get());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { update(tx, &shop, &caller, id, input).await })
        })
        .await
        .map(|order| self.with_instructions(order))
    }

    async fn private_metadata(&self, _caller: &Caller, ids: &[OrderId]) -> Result<Vec<PrivateOrderMetadata>, Error> {
        check_batch(ids)?;
        let db = self.database.read().await?;
        let found = repository::private(&db, ids).await?.into_iter();
        Ok(found.map(|(order_id, private_metadata)| PrivateOrderMetadata { order_id, private_metadata }).collect())
    }
}

async fn update(
    tx: &Transaction,
    shop: &Shop,
    caller: &Caller,
    id: OrderId,
    input: UpdateOrderMetadata,
) -> Result<Order, Error> {
    checkout::repository::lock(tx, &[id]).await?;
    let order = record::repository::order(tx, id).await?;
    if !input.metadata.is_empty() {
        check_address_kept(&order)?;
    }
    let lists = repository::private(tx, &[id]).await?.remove(&id).unwrap_or_default();
    let (product_id, before, max_chars) = match input.item_id {
        None => (None, (order.metadata.clone(), lists.entries), shop.order_metadata_limit()),
        Some(item_id) => {
            let unknown = || Error::invalid("item_id", "invalid", "must be a line item of this order");
            let item = order.items.iter().find(|item| item.id == Some(item_id)).ok_or_else(unknown)?;
            let recorded = item.inputs.iter().cloned().map(|it| ProductInput {
                key: it.key,
                label: it.label,
                kind: it.kind,
                ..ProductInput::default()
            });
            let values: Metadata = input.metadata.iter().filter_map(|it| Some((&it.key, it.value.as_ref()?))).collect();
            plain_metadata::accept(&Vec::from_iter(recorded), "metadata", &values)?;
            let private = lists.line(item.line_key()).cloned().unwrap_or_default();
            (Some(item.line_key()), (item.metadata.clone(), private), Metadata::line_limit(item.inputs.len()))
        }
    };
    let changes = UpdateMetadata { metadata: input.metadata, private_metadata: input.private_metadata };
    let after = changes.apply(&before.0, &before.1, max_chars)?;
    if product_id.is_none() {
        shop.check_update(FieldOwner::Order, &before.0, &before.1, &changes)?;
    }
    if after == before {
        return Ok(order);
    }
    repository::save(tx, id, product_id, &after.0, &after.1).await?;
    record_audit_entry(tx, caller, UPDATE_METADATA, &order, None).await?;
    if after.0 != before.0 {
        return publish_update(tx, id).await;
    }
    record::repository::order(tx, id).await
}

/// Copies the private metadata of checkouts to their orders, which must be locked. A value that staff have set on the
/// order in the meantime stays. Sends nothing if no checkout has private metadata.
pub(crate) async fn copy_private(tx: &Transaction, checkouts: &[CartCheckoutInitiated]) -> Result<(), database::Error> {
    let checkouts: Vec<&CartCheckoutInitiated> =
        checkouts.iter().filter(|it| !it.private_metadata.is_empty()).collect();
    if checkouts.is_empty() {
        return Ok(());
    }
    let ids: Vec<OrderId> = checkouts.iter().map(|checkout| checkout.order_id).collect();
    let mut stored = repository::private(tx, &ids).await?;
    let mut merged = Vec::with_capacity(checkouts.len());
    for checkout in checkouts {
        let mut lists = stored.remove(&checkout.order_id).unwrap_or_default();
        lists.entries = overlay(&checkout.private_metadata.entries, &lists.entries);
        for line in &checkout.private_metadata.lines {
            let own = lists.line(line.product_id).cloned().unwrap_or_default();
            lists.set_line(line.product_id, overlay(&line.entries, &own));
        }
        merged.push((checkout.order_id, lists));
    }
    repository::save_private(tx, &merged).await
}

/// Returns the entries of both lists. For a key in both, `top` wins.
fn overlay(base: &Metadata, top: &Metadata) -> Metadata {
    base.items().iter().chain(top.items()).map(|item| (item.key.as_str(), item.value.as_str())).collect()
}
