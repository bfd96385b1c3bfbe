//! Rules for the metadata of carts. No I/O.

use cart_client::metadata::UpdateCartMetadata;
use cart_client::{Cart, CartItem, plain_metadata};
use domain::{CartItemId, ExchangeRates, Metadata, MetadataChange, MetadataWithLines, UpdateMetadata};
use service::Error;
use shop_settings::{FieldOwner, Shop};

use super::lines::are_equivalent;
use super::{StoredCart, item_not_found};

/// Applies an update to the cart, or to one line. A line absorbs another one that now has the same lists. Returns the
/// lines of the changed line's product.
pub fn update(
    stored: &mut StoredCart,
    shop: &Shop,
    input: UpdateCartMetadata,
    rates: &ExchangeRates,
) -> Result<Vec<CartItem>, Error> {
    let named = named_line(&stored.cart, &input)?;
    let changes = UpdateMetadata { metadata: input.metadata, private_metadata: input.private_metadata };
    let inputs = named.as_ref().map(|line| stored.inputs_of(line.product_id).to_vec()).unwrap_or_default();
    let (cart, private) = (&mut stored.cart, &mut stored.private_metadata);
    let Some(mut line) = named else {
        shop.check_update(FieldOwner::Order, &cart.metadata, &private.entries, &changes)?;
        (cart.metadata, private.entries) =
            changes.apply(&cart.metadata, &private.entries, shop.order_metadata_limit())?;
        return Ok(Vec::new());
    };
    let (id, key, product_id) = (line.id, line.line_key(), line.product_id);
    let before = private.line(key).cloned().unwrap_or_default();
    let (public, after) = changes.apply(&line.metadata, &before, Metadata::line_limit(inputs.len()))?;
    let is_changed = public != line.metadata;
    if is_changed {
        line.metadata = plain_metadata::accept(&inputs, "metadata", &public)?;
    }
    private.set_line(key, after);
    let is_duplicate = |item: &&CartItem| {
        item.id != id && are_equivalent(item, &line) && private.line(item.line_key()) == private.line(key)
    };
    let duplicate = cart.items.iter().find(is_duplicate).cloned();
    *stored.item_mut(id)? = line;
    if let Some(duplicate) = duplicate {
        stored.item_mut(id)?.quantity += duplicate.quantity;
        stored.remove(duplicate.id)?;
    }
    if is_changed {
        stored.apply_surcharges(id, rates)?;
    }
    Ok(stored.items_of(product_id))
}

/// Finds the line that an update names; `None` if it is for the cart itself.
fn named_line(cart: &Cart, input: &UpdateCartMetadata) -> Result<Option<CartItem>, Error> {
    if input.item_id.is_none() && input.product_id.is_none() {
        return Ok(None);
    }
    let mut named = cart.items.iter().filter(|item| {
        input.item_id.is_none_or(|id| id == item.id) && input.product_id.is_none_or(|id| id == item.product_id)
    });
    let line = named.next().ok_or_else(item_not_found)?;
    if named.next().is_some() {
        return Err(Error::invalid(
            "item_id",
            "required",
            "the cart has this product on several lines; give the id of one",
        ));
    }
    Ok(Some(line.clone()))
}

/// Adds the cart's own lists of `other` to `merged`. Errors: 409 if an entry would be lost.
pub fn merge(merged: &mut StoredCart, other: &StoredCart) -> Result<(), Error> {
    merged.cart.metadata = union(&merged.cart.metadata, &other.cart.metadata, Metadata::MAX_CHARS)?;
    let private = &mut merged.private_metadata;
    private.entries = union(&private.entries, &other.private_metadata.entries, Metadata::MAX_CHARS)?;
    Ok(())
}

/// Drops the answers to checkout's questions that a newer cart also has, so that they do not block a merge.
pub fn without_older_answers(mut older: StoredCart, newer: &Cart, shop: &Shop) -> StoredCart {
    let is_asked = |key: &str| shop.field(FieldOwner::Order, key).is_some_and(|field| field.ask_at_checkout);
    let entries = older.cart.metadata.items().iter().map(|item| (item.key.as_str(), item.value.as_str()));
    older.cart.metadata = entries.filter(|(key, _)| !is_asked(key) || newer.metadata.get(key).is_none()).collect();
    older
}

/// Adds entries to the private list of a line. Errors: 409 if an entry would be lost.
pub fn merge_private(merged: &mut StoredCart, id: CartItemId, entries: &Metadata) -> Result<(), Error> {
    let key = merged.item(id)?.line_key();
    let own = merged.private_metadata.line(key).cloned().unwrap_or_default();
    merged.private_metadata.set_line(key, union(&own, entries, Metadata::line_limit(0))?);
    Ok(())
}

fn union(own: &Metadata, other: &Metadata, max_chars: usize) -> Result<Metadata, Error> {
    let agrees = other.items().iter().all(|item| own.get(&item.key).is_none_or(|value| value == item.value));
    let changes: Vec<MetadataChange> =
        other.items().iter().map(|item| MetadataChange::set(item.key.as_str(), item.value.as_str())).collect();
    own.apply_within("metadata", &changes, max_chars.max(other.length())).ok().filter(|_| agrees).ok_or_else(|| {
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
        lists.set_line(item.line_key(), item.metadata.clone());
    }
    lists
}
