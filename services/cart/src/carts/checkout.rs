//! Cart checkout. Under load, concurrent checkouts are batched into one transaction.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use apps::Capability;
use apps::protocol::Source;
use cart_client::order_checks::OrderSummary;
use cart_client::payment_terms::with_payment_terms;
use cart_client::staff_orders::DiscountUse;
use cart_client::taxes::Place;
use cart_client::{CheckoutCart, SendTo};
use chrono::{NaiveDate, Utc};
use database::{Attempt, BatchResults, Database, Transaction, outbox};
use domain::{CartId, Language, LineInput, NetworkId, OrderId, OrderLine, ProductId, ProductPrice, Surcharge, UserId};
use events::{CartCheckoutInitiated, Draft};
use service::idempotency::{self, Requests};
use service::{Caller, Error, OnConstraint};
use shop_settings::{CurrentShop, Shop};
use traces::TraceParent;

use super::Carts;
use super::model::inputs::check_inputs;
use super::model::{
    Buyer, Checkout, Pricer, Shopper, Sources, StaleDetails, StoredCart, at_lower_prices, cart_not_found,
    check_method_known, check_repeat,
};
use super::repository::carts;
use super::repository::checkouts::{self, NewCheckout};
use crate::SERVICE;
use crate::catalogue::{CatalogueProduct, repository as products};
use crate::pricing::apps::{Inquiry, Pending, Replies, check_rules, discounts, purchase, unstored};
use crate::pricing::discounts::{Customer, Ledger};
use crate::pricing::markets::ListPrices;
use crate::pricing::rules::{Rules, RulesCache};

/// Batcher for checkout requests.
pub type Checkouts = Requests<Request, CartCheckoutInitiated>;

/// A request to check out a cart.
#[derive(Debug, Clone)]
pub struct Request {
    /// The user who checks out.
    pub user: UserId,
    /// The user's email address.
    pub email: String,
    /// The user, as counted by discounts with a limit per customer.
    pub customer: Customer,
    /// The user's network.
    pub network: Option<NetworkId>,
    /// The cart to check out.
    pub cart_id: CartId,
    /// Shipping address and payment method.
    pub input: CheckoutCart,
    /// The list prices of the cart's products in the shipping country.
    pub prices: Option<ListPrices>,
    /// The shopper's language, unless it is the shop's first.
    pub translation: Option<Translation>,
    /// The replies of apps so far.
    pub replies: Replies,
    /// The trace that the request belongs to.
    pub trace: Option<TraceParent>,
}

/// A language with a cart's products in it.
#[derive(Debug, Clone)]
pub struct Translation {
    language: Language,
    products: HashMap<ProductId, CatalogueProduct>,
}

impl Carts {
    /// Fetches [`Request::prices`].
    pub(crate) async fn prices_for(&self, caller: &Caller, request: &Request) -> Result<Option<ListPrices>, Error> {
        let Some(stored) = self.usable_cart(caller, request.cart_id).await? else { return Ok(None) };
        self.prices_in(caller, &stored, request.input.shipping_address.clone().tidy().country_code).await.map(Some)
    }

    /// Fetches [`Request::translation`].
    pub(crate) async fn translation_for(
        &self,
        caller: &Caller,
        id: CartId,
        input: &CheckoutCart,
    ) -> Result<Option<Translation>, Error> {
        let Some(language) = self.config.shop.get().foreign_language(caller.language.or(input.language)) else {
            return Ok(None);
        };
        let Some(stored) = self.usable_cart(caller, id).await? else { return Ok(None) };
        Ok(Some(Translation {
            language,
            products: self.catalogue.translated(caller, language, &stored.product_ids()).await,
        }))
    }
}

impl Request {
    /// Returns the email address if the payment method makes the order wait for the shopper.
    fn waiting_email(&self) -> Option<&str> {
        domain::payment_method::is_deferred(self.input.payment_method.trim()).then_some(self.email.as_str())
    }

    fn waiting_shopper(&self) -> Option<Shopper> {
        self.waiting_email().map(|email| Shopper::new(self.user, email))
    }
}

/// Creates the checkout batcher for this database.
pub fn batcher(database: Database, rules: Arc<RulesCache>, overdue_after: Duration, shop: CurrentShop) -> Checkouts {
    idempotency::batcher(database, move |tx, requests, attempt| {
        let (rules, shop) = (Arc::clone(&rules), shop.get());
        Box::pin(async move { check_out(tx, &requests, attempt, &rules, overdue_after, shop).await })
    })
}

/// Moves carts from active to checking out, once. An identical request gets the same response.
async fn check_out(
    tx: &Transaction,
    requests: &[Request],
    attempt: Attempt,
    rules: &RulesCache,
    overdue_after: Duration,
    shop: Arc<Shop>,
) -> BatchResults<CartCheckoutInitiated, Error> {
    let ids: Vec<CartId> = requests.iter().map(|request| request.cart_id).collect();
    let (locked, revision) = carts::lock_with_revision(tx, &ids, attempt).await?;
    let mut carts: HashMap<CartId, StoredCart> = locked.into_iter().map(|stored| (stored.cart.id, stored)).collect();
    // Without a cart there is no revision, and nothing to price.
    let rules = if carts.is_empty() { Arc::default() } else { rules.at(tx, revision).await? };
    let shoppers: Vec<Shopper> = requests.iter().filter_map(Request::waiting_shopper).collect();
    let waiting = checkouts::lock_waiting(tx, &shoppers).await?;
    let (codes, customers) = discount_users(requests, &carts);
    let ledger = Ledger::lock(tx, &rules.automatic, &codes, &customers).await?;
    let today = Utc::now().with_timezone(&shop.time_zone).date_naive();
    let mut begun = Begun { rules: &rules, ledger, today, shop, waiting, checkouts: Vec::new(), drafts: Vec::new() };
    let mut responses = Vec::with_capacity(requests.len());
    for request in requests {
        responses.push(match (carts.get_mut(&request.cart_id), attempt) {
            (Some(stored), _) => {
                Some(begun.decide(tx, stored, request).await.map_err(|error| unstored(error, &request.replies)))
            }
            // The cart is missing or locked. Retry it alone, where waiting for the lock does not delay the batch.
            (None, Attempt::Together) => None,
            (None, Attempt::Alone) => Some(Err(cart_not_found())),
        });
    }
    let mut commands = begun.ledger.commands();
    commands.extend(checkouts::begin(&begun.checkouts, overdue_after));
    // An automatic discount can get its limit after the rules were read.
    let limited = || Error::conflict("cart_changed", "a discount has just been used up; review the new total");
    let recorded =
        outbox::record_with(tx, commands, &begun.drafts).await.on_constraint("discounts_within_limit", limited);
    // The keys of apps are read without a lock. The shop's own codes are locked, and never get here.
    let recorded = recorded.on_constraint("redemptions_single_use", discounts::unavailable);
    // A failed batch must not look like an outage, or its requests would not be tried one by one.
    recorded.map_err(|error| if attempt == Attempt::Alone { unstored(error, &Replies::default()) } else { error })?;
    Ok(responses)
}

/// Returns the discount codes and the customers of the requests that may start a checkout.
fn discount_users(requests: &[Request], carts: &HashMap<CartId, StoredCart>) -> (Vec<String>, Vec<Customer>) {
    let (mut codes, mut customers) = (Vec::new(), Vec::new());
    for request in requests {
        let Some(stored) = carts.get(&request.cart_id) else { continue };
        if matches!(stored.checkout(request.user), Ok(Checkout::Begin)) {
            codes.extend_from_slice(&stored.codes);
            customers.push(request.customer.clone());
        }
    }
    (codes, customers)
}

/// The checkouts that one batch starts.
struct Begun<'a> {
    rules: &'a Rules,
    ledger: Ledger<'a>,
    /// The date in the shop's time zone.
    today: NaiveDate,
    shop: Arc<Shop>,
    /// One entry per unpaid order of this batch's shoppers, including the orders that the batch starts.
    waiting: Vec<Shopper>,
    checkouts: Vec<NewCheckout>,
    drafts: Vec<Draft>,
}

impl Begun<'_> {
    async fn decide(
        &mut self,
        tx: &Transaction,
        stored: &mut StoredCart,
        request: &Request,
    ) -> Result<CartCheckoutInitiated, Error> {
        match stored.checkout(request.user)? {
            Checkout::Begun(order_id) => {
                let checkout = match self.of(order_id) {
                    Some(checkout) => checkout,
                    None => checkouts::payload(tx, order_id).await?,
                };
                check_repeat(&checkout, &request.input, &self.rules.zones)?;
                as_expected(tx, stored, checkout.clone(), request).await?;
                Ok(checkout)
            }
            Checkout::Begin => {
                if let Some(version) = request.input.terms_version {
                    content::check_terms(tx, version).await?;
                }
                self.shop.check_checkout_fields(&stored.cart.metadata, Utc::now())?;
                let (checkout, repriced) = self.price(stored, request)?;
                let mut checkout = as_expected(tx, stored, checkout, request).await?;
                let rates = request.prices.as_ref().map(|prices| prices.rates.clone()).unwrap_or_default();
                checkout.minimum_charge =
                    rates.minimum_charge(&request.input.minimum_charges, self.shop.currency, checkout.total.currency());
                let checkout = with_payment_terms(checkout, &self.shop, request.waiting_email(), &rates)?;
                check_method_known(&checkout, &self.rules.app_payment_methods(&self.shop))?;
                self.check_with_apps(stored, &checkout, request)?;
                let waiting = request.waiting_shopper().filter(|_| checkout.waits_for_shopper());
                if let Some(shopper) = waiting {
                    shopper.check_limit(&self.waiting, &self.shop)?;
                    self.waiting.push(shopper);
                }
                if let Some(repriced) = repriced {
                    carts::save_prices(tx, &repriced).await?;
                }
                self.ledger.redeem(checkout.order_id, checkout.total, &DiscountUse::of(&checkout), &request.customer);
                stored.begin_checkout(&checkout);
                // Shoppers can read the response and the stored snapshot, so only the event has the private metadata.
                let event =
                    CartCheckoutInitiated { private_metadata: stored.private_metadata.clone(), ..checkout.clone() };
                let draft = Draft::new(&event, stored.version, checkout.correlation_id, SERVICE);
                tx.note_traces(request.trace.map(|trace| (draft.envelope.event_id, trace)));
                self.drafts.push(draft);
                self.checkouts.push(NewCheckout { checkout: checkout.clone(), cart_version: stored.version, waiting });
                Ok(checkout)
            }
        }
    }

    /// Prices a new checkout, and returns the cart to store if its list prices have changed. They apply only if the
    /// shopper expects their total. Otherwise the stock reservation lowers the cart's prices, or rejects them.
    fn price(
        &self,
        stored: &StoredCart,
        request: &Request,
    ) -> Result<(CartCheckoutInitiated, Option<StoredCart>), Error> {
        let Some(current) = stored.repriced_for_checkout(request.prices.as_ref())? else {
            return Ok((self.snapshot(stored, request)?, None));
        };
        if let Some(expected) = request.input.expected_total {
            match self.snapshot(&current, request) {
                Ok(checkout) if checkout.total == expected => return Ok((checkout, Some(current))),
                Err(error) if Pending::of(&error).is_some() => return Err(error),
                _ => {}
            }
        }
        // After a rejection, the cart must show the current surcharges, and the prices of the shipping country.
        let mut moved = stored.clone();
        (moved.cart.market, moved.cart.has_list_prices) = (current.cart.market, current.cart.has_list_prices);
        moved.follow_inputs(&request.prices.as_ref().map(|prices| prices.rates.clone()).unwrap_or_default())?;
        Ok((self.snapshot(stored, request)?, Some(moved)))
    }

    /// Builds a checkout. An unusable code or a lost discount of an app refuses it, so that the price never rises silently.
    fn snapshot(&self, stored: &StoredCart, request: &Request) -> Result<CartCheckoutInitiated, Error> {
        let offered = self.ledger.offers(&stored.codes, Some(&request.customer), self.today).all_usable()?;
        let language = request.translation.as_ref().map(|translation| translation.language);
        let billing = request.input.billing_address.as_ref().and_then(Place::of);
        let address = &SendTo::address(&request.input.shipping_address).billed_to(billing);
        let (user_id, email, replies) = (Some(request.user), Some(request.email.as_str()), &request.replies);
        let inquiry = Some(Inquiry { source: Source::Cart, address, user_id, email, saved: None, replies });
        let sources =
            Sources { shop: &self.shop, rules: self.rules, prices: request.prices.as_ref(), language, inquiry };
        stored.check_quantities()?;
        let buyer =
            Buyer { source: Source::Cart, user_id, email, country: Some(address.country_code.checked()?), replies };
        let pricer = Pricer::new(stored, sources, &offered).with_app_discounts(buyer)?;
        pricer.check_minimum()?;
        let mut checkout = pricer.snapshot(request.user, request.input.clone())?;
        if pricer.breaks_promise() && request.input.expected_total != Some(checkout.total) {
            return Err(discounts::unavailable());
        }
        checkout.network = request.network;
        if let Some(prices) = &request.prices {
            stored.check_offered(prices)?;
        }
        if let Some(Translation { products, .. }) = &request.translation {
            for (item, line) in stored.cart.items.iter().zip(&mut checkout.lines) {
                if let Some(product) = products.get(&line.product_id) {
                    check_inputs(item, &product.rules.inputs)?;
                    line.name.clone_from(&product.name);
                    LineInput::translate(&mut line.inputs, &product.rules.inputs);
                }
            }
        }
        Ok(checkout)
    }

    /// Runs the apps' checkout rules on the order exactly as it will be placed.
    fn check_with_apps(
        &self,
        stored: &StoredCart,
        checkout: &CartCheckoutInitiated,
        request: &Request,
    ) -> Result<(), Error> {
        if !self.rules.has_app(Capability::CheckoutRules) {
            return Ok(());
        }
        if stored.lacks_details() {
            return Err(Error::unavailable(StaleDetails));
        }
        let order =
            OrderSummary::of(checkout, &pricing::breakdown_of(checkout).map_err(Error::internal)?, &request.email)?;
        let purchase = purchase::of_order(Source::Cart, &order, &stored.details, &self.shop)?;
        check_rules(self.rules, &request.replies, purchase, &order)
    }

    /// Finds a checkout started earlier in this batch, for a duplicate request.
    fn of(&self, order_id: OrderId) -> Option<CartCheckoutInitiated> {
        self.checkouts.iter().map(|new| &new.checkout).find(|checkout| checkout.order_id == order_id).cloned()
    }
}

/// Checks the total that the shopper expects. Only a total other than the checkout's costs a query.
///
/// A checkout keeps the cart's prices unless the shopper insists on lower ones. The read model may be behind, so the
/// stock reservation decides whether a price has fallen.
async fn as_expected(
    tx: &Transaction,
    stored: &StoredCart,
    checkout: CartCheckoutInitiated,
    request: &Request,
) -> Result<CartCheckoutInitiated, Error> {
    let Some(expected) = request.input.expected_total.filter(|expected| *expected != checkout.total) else {
        return Ok(checkout);
    };
    let rates = request.prices.as_ref().map(|prices| prices.rates.clone()).unwrap_or_default();
    let price = |product_id, unit_price| ProductPrice {
        product_id,
        unit_price,
        surcharges: Surcharge::of(stored.inputs_of(product_id), &rates, checkout.total.currency()),
    };
    if let Some(prices) = &request.prices {
        let current = |line: &OrderLine| {
            Some(price(line.product_id, prices.at(line.product_id, checkout.units_of(line.product_id))?))
        };
        return at_lower_prices(&checkout, expected, &checkout.lines.iter().filter_map(current).collect::<Vec<_>>());
    }
    let ids: Vec<ProductId> = checkout.lines.iter().map(|line| line.product_id).collect();
    let found = products::find_each(tx, &ids).await?.into_values();
    let current: Vec<ProductPrice> = found.map(|product| price(product.id, product.price)).collect();
    at_lower_prices(&checkout, expected, &current)
}
