//! The lines of a cart. A product has one line for each distinct metadata. Its first line has the product's id as its
//! key, and each further line has a key of its own.

use cart_client::{AddItem, CartItem, MAX_QUANTITY, plain_metadata};
use domain::{CartItemId, Currency, ExchangeRates, Metadata, MetadataChange, Money, ProductId};
use service::Error;
use uuid::Uuid;

use super::inputs::set_product_price;
use super::{MAX_CODES, MAX_LINES, StoredCart, item_not_found, metadata, too_expensive};
use crate::catalogue::CatalogueProduct;
use crate::pricing::discounts::code_key;
use crate::pricing::markets::ListPrices;

impl StoredCart {
    /// Finds a line. Errors: 404 `cart_item_not_found`.
    pub fn item(&self, id: CartItemId) -> Result<&CartItem, Error> {
        self.cart.items.iter().find(|item| item.id == id).ok_or_else(item_not_found)
    }

    pub(super) fn item_mut(&mut self, id: CartItemId) -> Result<&mut CartItem, Error> {
        self.cart.items.iter_mut().find(|item| item.id == id).ok_or_else(item_not_found)
    }

    /// Returns the lines of a product.
    pub fn items_of(&self, product_id: ProductId) -> Vec<CartItem> {
        self.cart.items.iter().filter(|item| item.product_id == product_id).cloned().collect()
    }

    /// Adds units to the product's line with this metadata, or to a new one, and returns that line. All lines of the
    /// product get its current price.
    pub fn add(
        &mut self,
        product: &CatalogueProduct,
        quantity: i32,
        changes: &[MetadataChange],
    ) -> Result<CartItem, Error> {
        self.add_converted(product, quantity, changes, &ExchangeRates::default())
    }

    fn add_converted(
        &mut self,
        product: &CatalogueProduct,
        quantity: i32,
        changes: &[MetadataChange],
        rates: &ExchangeRates,
    ) -> Result<CartItem, Error> {
        if !product.rules.is_empty() {
            self.details.entry(product.id).or_default().rules.clone_from(&product.rules);
        }
        let limit = Metadata::line_limit(product.rules.inputs.len());
        let entries = Metadata::default().apply_within("metadata", changes, limit)?;
        let entries = plain_metadata::accept(&product.rules.inputs, "metadata", &entries)?;
        let id = self.join(new_item(product, quantity, entries))?;
        self.apply_surcharges(id, rates)?;
        self.item(id).cloned()
    }

    /// Like [`StoredCart::add`], at the list prices if there are any. Other lines may then change their price too.
    pub fn add_at(
        &mut self,
        product: &CatalogueProduct,
        input: &AddItem,
        prices: Option<&ListPrices>,
    ) -> Result<CartItem, Error> {
        self.check_prices(prices)?;
        let Some(prices) = prices else { return self.add(product, input.quantity, &input.metadata) };
        let added =
            self.add_converted(&prices.offer(product, input.quantity), input.quantity, &input.metadata, &prices.rates)?;
        self.follow(prices)?;
        self.item(added.id).cloned()
    }

    /// Appends a line that staff entered. Other lines of the product keep their units and prices.
    pub fn add_line(
        &mut self,
        product: &CatalogueProduct,
        quantity: i32,
        metadata: Metadata,
    ) -> Result<CartItem, Error> {
        self.check_currency(product.price.currency())?;
        let id = self.append(new_item(product, quantity, metadata))?;
        self.recount()?;
        self.item(id).cloned()
    }

    /// Sets the quantity of a line. A new price applies to all lines of its product.
    pub fn set_quantity(
        &mut self,
        item_id: CartItemId,
        quantity: i32,
        price: Option<Money>,
    ) -> Result<CartItem, Error> {
        if let Some(price) = price {
            self.set_price(self.item(item_id)?.product_id, price)?;
        }
        self.item_mut(item_id)?.quantity = quantity;
        self.recount()?;
        self.item(item_id).cloned()
    }

    /// Removes a line. If it was the first of its product, the next one takes its key.
    pub fn remove(&mut self, item_id: CartItemId) -> Result<(), Error> {
        let key = self.item(item_id)?.line_key();
        self.cart.items.retain(|item| item.id != item_id);
        let private = &mut self.private_metadata;
        private.set_line(key, Metadata::default());
        let next = self.cart.items.iter_mut().find(|item| item.product_id == key);
        if let Some(former) = next.and_then(|item| item.line_key.take()) {
            private.set_line(key, private.line(former).cloned().unwrap_or_default());
            private.set_line(former, Metadata::default());
        }
        self.recount()
    }

    /// Removes all lines.
    pub fn clear(&mut self) -> Result<(), Error> {
        self.cart.items.clear();
        self.recount()
    }

    /// Returns this cart merged with `other`. Lines with the same product and metadata add up. If `other` is anonymous
    /// its prices win, because the shopper saw them last. Its discount codes are added as far as they fit.
    ///
    /// Errors: as [`add`](StoredCart::add), if anything in `other` does not fit; 409 if metadata would be lost.
    pub fn merged_with(&self, other: &StoredCart) -> Result<StoredCart, Error> {
        let mut merged = self.clone();
        for line in &other.cart.items {
            merged.check_currency(line.unit_price.currency())?;
            let own = self.cart.items.iter().find(|item| item.product_id == line.product_id);
            let mut moved = CartItem { id: CartItemId::new(), quantity: merged.units_to_merge(line), ..line.clone() };
            set_product_price(
                &mut moved,
                own.filter(|_| other.cart.user_id.is_some()).unwrap_or(line).product_price(),
            )?;
            let id = merged.join(moved)?;
            if let Some(entries) = other.private_metadata.line(line.line_key()) {
                metadata::merge_private(&mut merged, id, entries)?;
            }
        }
        metadata::merge(&mut merged, other)?;
        for code in &other.codes {
            let is_known = merged.codes.iter().any(|known| code_key(known) == code_key(code));
            if !is_known && merged.codes.len() < MAX_CODES {
                merged.codes.push(code.clone());
            }
        }
        Ok(merged)
    }

    /// Adds a line's units to an equivalent line or appends it, and gives its price to all lines of its product.
    fn join(&mut self, line: CartItem) -> Result<CartItemId, Error> {
        self.set_price(line.product_id, line.product_price())?;
        let id = match self.cart.items.iter_mut().find(|item| are_equivalent(item, &line)) {
            Some(item) => {
                item.quantity = item.quantity.saturating_add(line.quantity);
                item.id
            }
            None => self.append(line)?,
        };
        self.recount()?;
        Ok(id)
    }

    /// Appends a line with the first free key. Pricing a draft again therefore gives its lines the same keys.
    fn append(&mut self, line: CartItem) -> Result<CartItemId, Error> {
        if self.cart.items.len() >= MAX_LINES {
            return Err(Error::conflict("cart_full", format!("a cart can contain at most {MAX_LINES} lines")));
        }
        let (id, product_id) = (line.id, line.product_id);
        let is_free = |key: &ProductId| self.cart.items.iter().all(|item| item.line_key() != *key);
        let mut further = (1_u32..).map(|nth| ProductId(Uuid::new_v5(&product_id.0, &nth.to_be_bytes())));
        let line_key = if is_free(&product_id) { None } else { further.find(is_free) };
        self.cart.items.push(CartItem { line_key, ..line });
        Ok(id)
    }

    fn set_price(&mut self, product_id: ProductId, price: Money) -> Result<(), Error> {
        self.check_currency(price.currency())?;
        for item in self.cart.items.iter_mut().filter(|item| item.product_id == product_id) {
            set_product_price(item, price)?;
        }
        Ok(())
    }

    /// One currency per cart; an empty cart takes any, unless its market sets one.
    fn check_currency(&mut self, currency: Currency) -> Result<(), Error> {
        if self.cart.items.is_empty() && self.cart.market.currency.is_none() {
            self.cart.total = Money::zero(currency);
        }
        let own = self.cart.total.currency();
        if own == currency {
            return Ok(());
        }
        let message = format!("this cart is in {own} but the product is priced in {currency}; use a separate cart");
        Err(Error::conflict("currency_mismatch", message))
    }

    /// Recomputes the line totals, the total and the item count.
    pub(super) fn recount(&mut self) -> Result<(), Error> {
        if self.cart.items.iter().any(|item| self.cart.units_of(item.product_id) > MAX_QUANTITY.unsigned_abs()) {
            let message = format!("a cart can contain at most {MAX_QUANTITY} units of one product");
            return Err(Error::unprocessable("quantity_too_large", message));
        }
        let mut total = Money::zero(self.cart.total.currency());
        for item in &mut self.cart.items {
            item.line_total = item.unit_price.times(item.quantity.unsigned_abs()).map_err(too_expensive)?;
            total = total.plus(item.line_total).map_err(too_expensive)?;
        }
        self.cart.total = total;
        self.cart.item_count = self.cart.items.iter().map(|item| i64::from(item.quantity)).sum();
        Ok(())
    }
}

/// Returns whether the units of two lines are interchangeable.
pub(super) fn are_equivalent(one: &CartItem, other: &CartItem) -> bool {
    one.product_id == other.product_id && one.metadata.is_equivalent(&other.metadata)
}

fn new_item(product: &CatalogueProduct, quantity: i32, metadata: Metadata) -> CartItem {
    CartItem {
        id: CartItemId::new(),
        product_id: product.id,
        line_key: None,
        name: product.name.clone(),
        sku: Some(product.sku.clone()),
        quantity,
        unit_price: product.price,
        line_total: product.price,
        metadata,
        inputs: Vec::new(),
    }
}
