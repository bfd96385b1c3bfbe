//! Business rules for carts. No I/O.

pub(crate) mod codes;
pub mod inputs;
mod lines;
mod list_prices;
pub(crate) mod metadata;
mod minimum;
mod payment;
mod pricer;
mod quantities;
mod quote;
mod repeat;

use std::collections::HashMap;

use cart_client::taxes::Place;
use cart_client::{Cart, CartItem, CartStatus, CheckoutCart, MAX_QUANTITY};
use chrono::{SubsecRound, Utc};
use domain::{
    CartId, CartItemId, CorrelationId, Currency, DiscountId, Market, Metadata, MetadataWithLines, Money, MoneyError,
    OrderId, ProductId, ProductPrice, UserId,
};
use events::{CartCheckoutInitiated, ItemAddedToCart};
use pricing::{Discount, with_lower_prices};
use service::{Caller, Error, Permission};

use crate::catalogue::ProductDetails;
use crate::pricing::apps::tax::has_local_taxes;
use crate::pricing::delivery::Delivery;
use crate::pricing::shipping::tariff::Tariff;
use crate::pricing::shipping::zones::Zone;

pub use list_prices::StalePrices;
pub use payment::{Shopper, check_method_known};
pub use pricer::{Buyer, Pricer, Sources};
pub use quote::StaleDetails;
pub use repeat::check_repeat;

/// Maximum number of gift cards that one order buys. Each gets its own email.
const MAX_GIFT_CARDS: i32 = 20;

/// Maximum number of lines in a cart.
pub const MAX_LINES: usize = 100;

/// Maximum number of discount codes on a cart.
pub const MAX_CODES: usize = 5;

// A full cart at the maximum price must not overflow `Money`, so a cart stays readable after any repricing.
const _: () = assert!(MAX_LINES as i64 * MAX_QUANTITY as i64 * products_client::MAX_PRICE_MINOR <= Money::MAX_MINOR);

/// A cart as stored: its public view plus internal fields.
#[derive(Debug, Clone, PartialEq)]
pub struct StoredCart {
    /// The public view.
    pub cart: Cart,
    /// Incremented on every change.
    pub version: i64,
    /// The cart's pending or confirmed order.
    pub order_id: Option<OrderId>,
    /// The discount codes that the shopper entered, in that order.
    pub codes: Vec<String>,
    /// The discounts of apps in the shopper's last quote, in the order of their ids.
    pub quoted_discounts: Vec<DiscountId>,
    /// The details of the lines' products, as read with the cart. Stale details are left out.
    pub details: HashMap<ProductId, ProductDetails>,
    /// The private metadata of the cart and its lines.
    pub private_metadata: MetadataWithLines,
    /// The shipping price that staff set. It is never stored.
    pub shipping_price: Option<Money>,
    /// The lines whose unit price staff set. They are never stored.
    pub priced_by_staff: Vec<CartItemId>,
}

/// The effect of a checkout request, given the cart's current state.
#[derive(Debug, PartialEq)]
pub enum Checkout {
    /// Start a new checkout.
    Begin,
    /// A checkout with this order id has already started; return the same response.
    Begun(OrderId),
}

/// Returns the 404 error for a cart that does not exist or belongs to someone else.
pub fn cart_not_found() -> Error {
    Error::not_found("cart_not_found", "cart not found")
}

/// Returns the 404 error for a line that is in none of the caller's carts.
pub fn item_not_found() -> Error {
    Error::not_found("cart_item_not_found", "cart item not found")
}

/// Returns the 404 error for a product that is not, or no longer, in the catalogue.
pub fn product_not_found() -> Error {
    Error::not_found("product_not_found", "product not found")
}

impl StoredCart {
    /// Creates an empty, unsaved cart. Its timestamps come from this process's clock until it is stored.
    pub fn new(id: CartId, user_id: Option<UserId>, currency: Currency) -> StoredCart {
        let now = chrono::Utc::now();
        let cart = Cart {
            id,
            user_id,
            status: CartStatus::Active,
            items: Vec::new(),
            total: Money::zero(currency),
            item_count: 0,
            created_at: now,
            updated_at: now,
            metadata: Metadata::default(),
            market: Market::default(),
            has_list_prices: false,
            vat_id_check: None,
        };
        StoredCart {
            cart,
            version: 1,
            order_id: None,
            codes: Vec::new(),
            quoted_discounts: Vec::new(),
            details: HashMap::new(),
            shipping_price: None,
            priced_by_staff: Vec::new(),
            private_metadata: MetadataWithLines::default(),
        }
    }

    /// Checks that the caller may read the cart. Anyone who knows its id may read an anonymous cart.
    pub fn check_readable(&self, caller: &Caller) -> Result<(), Error> {
        if caller.can(Permission::OrdersRead) { Ok(()) } else { self.check_usable(caller.user_id()) }
    }

    /// Checks that this user, or an anonymous caller if `None`, may use the cart.
    pub fn check_usable(&self, user: Option<UserId>) -> Result<(), Error> {
        if self.cart.user_id.is_none() || self.cart.user_id == user { Ok(()) } else { Err(cart_not_found()) }
    }

    /// Returns whether the cart is anonymous, the caller's, or that of a guest who has logged in as the caller.
    pub fn is_within_reach(&self, caller: &Caller) -> bool {
        self.cart.user_id.is_none_or(|user| caller.owns(user))
    }

    /// Checks that the lines may be changed, and increments the version. Reactivates an abandoned cart.
    pub fn reopen_for_change(&mut self) -> Result<(), Error> {
        self.check_changeable()?;
        self.cart.status = CartStatus::Active;
        self.version += 1;
        Ok(())
    }

    /// Checks that the cart is neither checking out nor ordered.
    pub fn check_changeable(&self) -> Result<(), Error> {
        match self.cart.status {
            CartStatus::Active | CartStatus::Abandoned => Ok(()),
            CartStatus::CheckingOut => {
                Err(Error::conflict("cart_not_active", "this cart is being checked out and cannot be changed"))
            }
            CartStatus::Ordered => {
                Err(Error::conflict("cart_not_active", "this cart has been ordered and cannot be changed"))
            }
        }
    }

    /// Decides whether a checkout request by this user starts a checkout or repeats one.
    pub fn checkout(&self, user: UserId) -> Result<Checkout, Error> {
        self.check_usable(Some(user))?;
        match (self.cart.status, self.order_id) {
            (CartStatus::Ordered, _) => {
                Err(Error::conflict("cart_already_ordered", "this cart has already been ordered"))
            }
            (CartStatus::CheckingOut, Some(order_id)) => Ok(Checkout::Begun(order_id)),
            (CartStatus::CheckingOut, None) => Err(Error::internal("a cart in checkout has no order id")),
            (CartStatus::Active | CartStatus::Abandoned, _) if self.cart.items.is_empty() => {
                Err(Error::conflict("cart_empty", "this cart is empty"))
            }
            (CartStatus::Active | CartStatus::Abandoned, _) => Ok(Checkout::Begin),
        }
    }

    /// Builds the snapshot of a new checkout, which is both the response and the event.
    ///
    /// Errors: as [`StoredCart::price_for_checkout`]; 422 if the tax depends on a region that the address does not give.
    pub fn snapshot(
        &self,
        user: UserId,
        input: CheckoutCart,
        tariff: Tariff<'_>,
        discounts: &[&Discount],
    ) -> Result<CartCheckoutInitiated, Error> {
        if self.gift_card_items().map(|item| item.quantity).sum::<i32>() > MAX_GIFT_CARDS {
            let message = format!("an order can buy at most {MAX_GIFT_CARDS} gift cards");
            return Err(Error::conflict("too_many_gift_cards", message));
        }
        let customer_note = input.trimmed_note().map(str::to_owned);
        let mut shipping_address = input.shipping_address.tidy();
        let place = Place::of(&shipping_address).ok_or_else(|| Error::internal("a valid address has no country"))?;
        let billing = input.billing_address.as_ref().and_then(Place::of);
        let delivery =
            Delivery { tariff, place: &place, billing: billing.as_ref(), method_id: input.shipping_method_id };
        let breakdown = self.price_for_checkout(discounts, delivery)?;
        let route = self.route(delivery)?;
        let is_taxed_by_address = route.as_ref().is_some_and(|route| route.pickup_place.is_none());
        let shipped_to = ("shipping_address.region_code", &place);
        let billed_to = billing.as_ref().map_or(shipped_to, |place| ("billing_address.region_code", place));
        for (is_service, (field, place)) in [(false, shipped_to), (true, billed_to)] {
            let taxed =
                breakdown.lines.iter().filter(|line| line.rate.is_some() && line.needs_no_shipping == is_service);
            let classes: Vec<Option<&str>> = taxed.map(|line| line.tax_class.as_deref()).collect();
            let percent =
                || tariff.zone(place.country_code).map_or(domain::Percent::ZERO, |it| it.destination.rate.tax_percent);
            let needs_rates =
                !classes.is_empty() && tariff.apps.rates.is_empty() && (is_service || is_taxed_by_address);
            if needs_rates && tariff.taxes.lacks_region(place, &classes, percent()) {
                let message =
                    "the tax depends on the state or province, which the postal code does not settle; give it";
                return Err(Error::invalid(field, "required", message));
            }
        }
        if is_taxed_by_address {
            // The tax report needs the region that was taxed.
            let is_local = !tariff.apps.rates.is_empty() && has_local_taxes(&place);
            if is_local || tariff.taxes.has_regions(&shipping_address.country_code) {
                shipping_address = shipping_address.with_derived_region();
            }
        }
        let zone = route.as_ref().map(|route| route.zone);
        let mut checkout = CartCheckoutInitiated {
            cart_id: self.cart.id,
            order_id: OrderId::new(),
            correlation_id: CorrelationId::new(),
            user_id: user,
            lines: self.cart.items.iter().map(quote::order_line).collect(),
            total: breakdown.total,
            charges: (zone.is_some() || self.shipping_price.is_some()).then_some(breakdown.charges),
            tax_rate: zone.map(Zone::tax_rate),
            breakdown: None,
            payment_method: input.payment_method.trim().to_owned(),
            gift_cards: input.gift_cards,
            minimum_charge: None,
            transfer_days: None,
            email: None,
            shipping_address,
            billing_address: input.billing_address.map(domain::Address::tidy),
            language: input.language,
            terms_version: input.terms_version,
            customer_note,
            // PostgreSQL stores microseconds.
            newsletter_consent_at: input.newsletter_consent.then(|| Utc::now().trunc_subsecs(6)),
            download_consent_at: input.download_consent.then(|| Utc::now().trunc_subsecs(6)),
            network: None,
            market: Market::default(),
            pricing: None,
            vat: Box::default(),
            metadata: metadata::public(&self.cart),
            private_metadata: MetadataWithLines::default(),
        };
        for line in &mut checkout.lines {
            line.download = self.details.get(&line.product_id).is_some_and(|details| details.rules.download);
            line.final_sale = self.details.get(&line.product_id).is_some_and(|details| details.rules.final_sale);
        }
        self.complete_inputs(&mut checkout.lines)?;
        self.state_vat(&mut checkout, route.as_ref());
        pricing::attach(&mut checkout, breakdown).map_err(too_expensive)?;
        Ok(checkout)
    }

    /// Starts the checkout: assigns the cart to the user and freezes it.
    pub fn begin_checkout(&mut self, checkout: &CartCheckoutInitiated) {
        self.cart.user_id = Some(checkout.user_id);
        self.cart.status = CartStatus::CheckingOut;
        self.order_id = Some(checkout.order_id);
        self.version += 1;
    }

    /// Builds the event for an added product.
    pub fn item_added(&self, item: &CartItem, quantity: i32) -> ItemAddedToCart {
        ItemAddedToCart {
            cart_id: self.cart.id,
            user_id: self.cart.user_id,
            product_id: item.product_id,
            quantity: quantity.unsigned_abs(),
            unit_price: item.unit_price,
        }
    }
}

/// Returns the checkout at the `current` prices where they are lower, if the shopper expects exactly that total.
///
/// Errors: 409 if the shopper expects another total.
pub fn at_lower_prices(
    checkout: &CartCheckoutInitiated,
    expected: Money,
    current: &[ProductPrice],
) -> Result<CartCheckoutInitiated, Error> {
    let lowered = with_lower_prices(checkout, current).map_err(too_expensive)?;
    if lowered.total == expected {
        return Ok(lowered);
    }
    let message = format!("the total is {}, not {expected}; review the cart and check out again", checkout.total);
    Err(Error::conflict("cart_changed", message))
}

fn too_expensive(error: MoneyError) -> Error {
    Error::unprocessable("total_too_large", "the cart total exceeds the maximum amount").with_source(error)
}

/// The part of a cart's state that order events read and change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CartState {
    /// Cart id.
    pub cart_id: CartId,
    /// Cart status.
    pub status: CartStatus,
    /// The cart's pending or confirmed order.
    pub order_id: Option<OrderId>,
    /// Incremented on every change.
    pub version: i64,
}

impl CartState {
    /// Applies an order confirmation and returns whether the cart changed. Only the cart's pending order has an effect.
    pub fn confirm(&mut self, order_id: OrderId) -> bool {
        self.leave_checkout(order_id, CartStatus::Ordered)
    }

    /// Reopens the cart after its order failed, and returns whether the cart changed. A late request from an earlier
    /// order must not reopen a newer checkout, and an ordered cart stays ordered.
    pub fn reopen(&mut self, order_id: OrderId) -> bool {
        let changed = self.leave_checkout(order_id, CartStatus::Active);
        if changed {
            self.order_id = None;
        }
        changed
    }

    fn leave_checkout(&mut self, order_id: OrderId, to: CartStatus) -> bool {
        match self.status {
            CartStatus::CheckingOut if self.order_id == Some(order_id) => {
                self.status = to;
                self.version += 1;
                true
            }
            CartStatus::CheckingOut | CartStatus::Active | CartStatus::Ordered | CartStatus::Abandoned => false,
        }
    }
}

#[cfg(test)]
mod tests;
