//! Bundles: the implementation of [`BundlesApi`], and the effects of a component's change. See ADR 84.
//!
//! A bundle's stock is computed at each read, so a sale of a component never writes or locks its bundles.

pub mod repository;

use cache::Backend;
use database::{Transaction, outbox};
use domain::{CorrelationId, GIFT_CARD_TAX_CLASS, ProductId, StockLine};
use products_client::bundles::{BundlesApi, MAX_COMPONENT_UNITS, NewComponent, SetBundle};
use products_client::{Product, ProductsClient};
use repository::Use;
use service::idempotency::{self, Operation};
use service::jobs::Next;
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::cached::{AVAILABILITY, STOCK, stock_tags};
use crate::catalogue::editor::{Editor, no_product};
use crate::catalogue::model::entry;
use crate::catalogue::repository::{groups, products};
use crate::stock::{counts, incoming};

#[async_methods]
impl BundlesApi for Products {
    async fn set_bundle(&self, caller: &Caller, id: ProductId, input: SetBundle) -> Result<Product, Error> {
        validate(&input)?;
        let operation = Operation::new(ProductsClient::SET_BUNDLE, caller, None, &(id, &input))?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { set(tx, &editor, id, &input.components).await })
        })
        .await
    }
}

/// Sets the components of a variant, and returns it.
pub async fn set(tx: &Transaction, editor: &Editor, id: ProductId, wanted: &[NewComponent]) -> Result<Product, Error> {
    groups::lock_of_product(tx, id).await?.ok_or_else(no_product)?;
    let ids = Vec::from_iter(wanted.iter().map(|it| it.product_id).chain([id]));
    let mut room = counts::repository::lock(tx, &ids).await?;
    let found = products::find_many(tx, &ids).await?;
    let product = found.iter().find(|it| it.id == id).ok_or_else(no_product)?;
    let components = components(product, wanted, &found)?;
    if components
        .iter()
        .map(|it| (it.product_id, it.quantity))
        .eq(product.components.iter().map(|it| (it.product_id, it.quantity)))
    {
        return Ok(product.clone());
    }
    if product.components.is_empty() {
        room.clear(id, "became a bundle");
        counts::repository::save(tx, &room, editor.actor()).await?;
        incoming::cancel_all(tx, &[id]).await?;
    }
    repository::set(tx, id, &components).await?;
    repository::weigh(tx, &[id]).await?;
    if components.is_empty() {
        // Orders from before it became a bundle may have given units back to its own row.
        room = counts::repository::lock(tx, &[id]).await?;
        room.clear(id, "no longer a bundle");
        counts::repository::save(tx, &room, editor.actor()).await?;
    }
    let changed = [products::find(tx, id).await?.ok_or_else(no_product)?];
    editor.write_with_stock(tx, &changed, &changed).await?;
    products::find(tx, id).await?.ok_or_else(no_product)
}

/// Checks the wanted components, and adds up those that repeat.
fn components(bundle: &Product, wanted: &[NewComponent], found: &[Product]) -> Result<Vec<StockLine>, Error> {
    let is_gift_card = |product: &Product| product.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS);
    let mut lines: Vec<StockLine> = Vec::new();
    for (at, &NewComponent { product_id, quantity }) in wanted.iter().enumerate() {
        let invalid = |message: String| Error::invalid(format!("components[{at}].product_id"), "invalid", message);
        let part =
            found.iter().find(|it| it.id == product_id).ok_or_else(|| invalid("product not found".to_owned()))?;
        let problem = match part {
            _ if is_gift_card(bundle) => "a gift card cannot be a bundle",
            _ if part.id == bundle.id || !part.components.is_empty() => "a bundle cannot be part of a bundle",
            _ if part.rules.download => "a download cannot be part of a bundle",
            _ if is_gift_card(part) => "a gift card cannot be part of a bundle",
            _ if part.requires_shipping && !bundle.requires_shipping => "it requires shipping, and the bundle does not",
            _ => {
                match lines.iter_mut().find(|line| line.product_id == product_id) {
                    Some(line) => line.quantity += quantity.cast_unsigned(),
                    None => lines.push(StockLine { product_id, quantity: quantity.cast_unsigned() }),
                }
                continue;
            }
        };
        return Err(invalid(format!("{}: {problem}", part.name)));
    }
    if lines.iter().any(|line| line.quantity > MAX_COMPONENT_UNITS.unsigned_abs()) {
        let message = format!("a bundle can have at most {MAX_COMPONENT_UNITS} units of one variant");
        return Err(Error::invalid("components", "out_of_range", message));
    }
    Ok(lines)
}

/// Invalidates and queues the bundles of variants that the transaction has changed, and returns these uses.
///
/// Errors: `product_in_bundle` if a component has become something that a bundle cannot contain.
pub async fn follow(tx: &Transaction, cache: &Backend, ids: &[ProductId]) -> Result<Vec<Use>, Error> {
    let uses = repository::queue_uses(tx, ids).await?;
    if let Some(unfit) = uses.iter().find(|it| it.is_unfit) {
        return Err(in_bundle(unfit, "be a bundle, a download or a gift card"));
    }
    if !uses.is_empty() {
        let tags = uses.iter().flat_map(|it| stock_tags(it.bundle_id, it.group_id)).chain([STOCK, AVAILABILITY]);
        tx.keep_until_end(cache.changing(tags.collect()).await);
    }
    Ok(uses)
}

/// 409, for a change that a component cannot have.
pub fn in_bundle(used: &Use, change: &str) -> Error {
    let message = format!("{} is part of the bundle {}, so it cannot {change}", used.name, used.bundle_name);
    Error::conflict("product_in_bundle", message)
}

impl Products {
    /// Queues the bundles whose contents were never weighed.
    pub(crate) async fn queue_unweighed_bundles(&self) -> Result<Next, Error> {
        self.database.write(|tx| Box::pin(repository::queue_unweighed(tx))).await.map(|()| Next::Interval)
    }

    /// Publishes the changes in stock and weight of a batch of queued bundles.
    pub(crate) async fn announce_bundles(&self) -> Result<Next, Error> {
        if !repository::has_changed(&self.database.read().await?).await? {
            return Ok(Next::Interval);
        }
        let editor = Editor::of_service(self.cached.backend.clone());
        self.database.write(|tx| Box::pin(announce(tx, editor))).await
    }
}

async fn announce(tx: &Transaction, editor: Editor) -> Result<Next, Error> {
    let ids = repository::take_changed(tx).await?;
    let reweighed = repository::weigh(tx, &ids).await?;
    let bundles = products::find_many(tx, &ids).await?;
    // A new weight needs a new version, or cart would keep the old one.
    let (edited, others): (Vec<_>, Vec<_>) = bundles.iter().cloned().partition(|it| reweighed.contains(&it.id));
    editor.write_with_stock(tx, &edited, &edited).await?;
    outbox::record(tx, &entry::updated_events(&[], &others, CorrelationId::new())).await?;
    // The pause lets the sales of a busy component share an announcement.
    Ok(if bundles.len() < 100 { Next::Interval } else { Next::Now })
}
