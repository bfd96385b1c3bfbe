//! Rules for the metadata of carts. No I/O.

use cart_client::metadata::UpdateCartMetadata;
use cart_client::{Cart, CartItem};
use events::{Metadata, MetadataChange, MetadataWithLines, UpdateMetadata};
use service::Error;

use super::{StoredCart, item_not_found};

/// Applies an update to the cart or to one of its lines. Returns that line.
pub fn update(stored: &mut StoredCart, input: UpdateCartMetadata) -> Result<Option<CartItem>, Error> {
    let changes = UpdateMetadata { metadata: input.metadata, private_metadata: input.private_metadata };
    let (cart, private) = (&mut stored.cart, &mut stored.private_metadata);
    let Some(product_id) = input.product_id else {
        (cart.metadata, private.entries) = changes.apply(&cart.metadata, &private.entries, Metadata::MAX_BYTES)?;
        return Ok(None);
    };
    let item = cart.items.iter_mut().find(|item| item.product_id == product_id).ok_or_else(item_not_found)?;
    let before = private.line(product_id).cloned().unwrap_or_default();
    let (public, after) = changes.apply(&item.metadata, &before, Metadata::MAX_LINE_BYTES)?;
    item.metadata = public;
    private.set_line(product_id, after);
    Ok(Some(item.clone()))
}

/// Checks that units with this metadata may join the line. A cart has one line per product.
pub fn check_same(line: &CartItem, metadata: &Metadata) -> Result<(), Error> {
    if line.metadata == *metadata {
        return Ok(());
    }
    Err(Error::conflict(
        "line_metadata_conflict",
        "the cart already has this product with other metadata; change or remove that line first",
    ))
}

/// Adds the metadata of `other` to `merged`, apart from the lines' public lists. Errors: 409 if an entry would be lost.
pub fn merge(merged: &mut StoredCart, other: &StoredCart) -> Result<(), Error> {
    merged.cart.metadata = union(&merged.cart.metadata, &other.cart.metadata, Metadata::MAX_BYTES)?;
    let private = &mut merged.private_metadata;
    private.entries = union(&private.entries, &other.private_metadata.entries, Metadata::MAX_BYTES)?;
    for line in &other.private_metadata.lines {
        let own = private.line(line.product_id).cloned().unwrap_or_default();
        private.set_line(line.product_id, union(&own, &line.entries, Metadata::MAX_LINE_BYTES)?);
    }
    Ok(())
}

fn union(own: &Metadata, other: &Metadata, max_bytes: usize) -> Result<Metadata, Error> {
    let agrees = other.items().iter().all(|item| own.get(&item.key).is_none_or(|value| value == item.value));
    let changes: Vec<MetadataChange> =
        other.items().iter().map(|item| MetadataChange::set(item.key.as_str(), item.value.as_str())).collect();
    own.apply_within("metadata", &changes, max_bytes).ok().filter(|_| agrees).ok_or_else(|| {
        Error::conflict(
            "cart_metadata_conflict",
            "the carts have different values for one metadata key, or too much metadata for one cart",
        )
    })
}

/// Collects the public lists of a cart, for its checkout.
pub fn public(cart: &Cart) -> MetadataWithLines {
    let mut lists = MetadataWithLines { entries: cart.metadata.clone(), lines: Vec::new() };
    for item in &cart.items {
        lists.set_line(item.product_id, item.metadata.clone());
    }
    lists
}
