//! The implementation of [`StaffOrdersApi`]. The order is priced as a cart that is never stored.

mod model;

use std::future::ready;
use std::time::Duration;

use apps::protocol::Source;
use cart_client::SendTo;
use cart_client::markets::MarketChoice;
use cart_client::staff_orders::{OrderTerms, PriceDraft, PricedOrder, RedeemDiscounts, StaffOrdersApi};
use cart_client::taxes::Place;
use chrono::Utc;
use domain::{Market, Metadata, ProductId, UserId, VatIdCheck};
use moka::sync::Cache;
use service::{Caller, Error, async_methods, validate};

use crate::carts::Carts;
use crate::carts::model::{Buyer, Pricer, Sources};
use crate::pricing::apps::{Inquiry, Replies};
use crate::pricing::discounts::{Customer, Ledger, checked_code, staff_orders, wrong_codes};

/// The latest check of each VAT ID that staff entered, so that not every preview of a draft asks VIES.
pub type VatChecks = Cache<String, VatIdCheck>;

/// Creates the cache.
pub fn vat_checks() -> VatChecks {
    Cache::builder().max_capacity(1000).time_to_idle(Duration::from_secs(24 * 3600)).build()
}

#[async_methods]
impl StaffOrdersApi for Carts {
    async fn price_order(
        &self,
        caller: &Caller,
        buyer: Option<UserId>,
        terms: OrderTerms,
    ) -> Result<PricedOrder, Error> {
        let terms = OrderTerms { without_automatic_discounts: true, ..terms };
        self.price_draft(
            caller,
            PriceDraft { user_id: buyer, email: String::new(), terms, metadata: Vec::new(), saved: None },
        )
        .await
    }

    async fn price_draft(&self, caller: &Caller, input: PriceDraft) -> Result<PricedOrder, Error> {
        validate(&input)?;
        let PriceDraft { user_id, email, terms, metadata, saved } = input;
        validate(&terms)?;
        let (shop, rules) = (self.config.shop.get(), self.pricing.current_rules().await?);
        let automatic: &[_] = if terms.without_automatic_discounts { &[] } else { &rules.automatic };
        let customer = Customer::new(user_id.unwrap_or_else(UserId::new), &email);
        let (db, mut codes) = (self.database.read().await?, Vec::new());
        for (at, code) in terms.discount_codes.iter().enumerate() {
            let invalid =
                |_| Error::invalid(format!("discount_codes[{at}]"), "invalid", "a code must not be blank or too long");
            codes.push(wrong_codes::resolve(&db, checked_code(code).map_err(invalid)?).await?);
        }
        let ledger = Ledger::read(&db, automatic, &codes, std::slice::from_ref(&customer)).await?;
        drop(db);
        let today = Utc::now().with_timezone(&shop.time_zone).date_naive();
        let offered = ledger.offers(&codes, Some(&customer), today).all_usable()?;

        let ids: Vec<ProductId> = terms.items.iter().filter_map(|item| item.product_id).collect();
        let products = self.catalogue.on_sale(caller, &ids).await?;
        let (market, lists) = (self.market_of(&terms).await?, &self.pricing.price_lists);
        let prices = match lists.exist().await || offered.iter().any(|discount| discount.needs_listing()) {
            true => Some(lists.prices(caller, market, user_id, ids).await?),
            false => None,
        };
        let language = shop.foreign_language(caller.language);
        let sources = Sources { shop: &shop, rules: &rules, prices: prices.as_ref(), language, inquiry: None };
        let mut cart = model::cart_of(&terms, &products, sources)?;
        if let Some(vat_id) = &terms.vat_id {
            cart.cart.vat_id_check = Box::pin(self.entered_vat_check(caller, vat_id)).await?;
        }
        let billing = terms.billing_address.as_ref().and_then(Place::of);
        let (address, email) = (
            &SendTo::address(&terms.shipping_address).billed_to(billing),
            (!email.is_empty()).then_some(email.as_str()),
        );
        let country = Some(address.country_code.checked()?);
        // Other apps must get the same request at the draft's completion, which has no metadata.
        let mut with_metadata = cart.clone();
        with_metadata.cart.metadata =
            Metadata::default().apply_within("metadata", &metadata, shop.order_metadata_limit())?;
        let price = |replies: Replies| {
            let buyer = Buyer { source: Source::Draft, user_id, email, country, replies: &replies };
            let of_apps = match terms.without_automatic_discounts {
                true => Vec::new(),
                false => Pricer::new(&with_metadata, sources, &offered).app_discounts(buyer)?,
            };
            let offered = Vec::from_iter(offered.iter().copied().chain(&of_apps));
            let inquiry =
                Inquiry { source: Source::Draft, address, user_id, email, saved: saved.as_ref(), replies: &replies };
            model::price(&cart, terms.clone(), Sources { inquiry: Some(inquiry), ..sources }, &offered)
        };
        Box::pin(self.pricing.apps.resolve(None, |replies| ready(price(replies)))).await
    }

    async fn redeem_discounts(&self, _: &Caller, input: RedeemDiscounts) -> Result<(), Error> {
        validate(&input)?;
        let today = Utc::now().with_timezone(&self.config.shop.get().time_zone).date_naive();
        self.database.write(move |tx| Box::pin(staff_orders::redeem(tx, input, today))).await
    }
}

impl Carts {
    /// Returns the shipping country, with the chosen currency, else that of the entered amounts, else its own.
    async fn market_of(&self, terms: &OrderTerms) -> Result<Market, Error> {
        let discount = terms.discount.as_ref().and_then(|discount| discount.amount);
        let entered = terms.items.iter().find_map(|item| item.unit_price).or(terms.shipping_price).or(discount);
        let country_code = Some(terms.shipping_address.clone().tidy().country_code);
        let currency = match (terms.currency_code, entered) {
            (None, Some(amount)) => amount.currency(),
            (currency_code, _) => {
                let choice = MarketChoice { country_code: country_code.clone(), currency_code };
                self.pricing.chosen_market(choice).await?.currency.unwrap_or(self.config.shop.get().currency)
            }
        };
        Ok(Market { country_code, currency: Some(currency) })
    }

    async fn entered_vat_check(&self, caller: &Caller, vat_id: &str) -> Result<Option<VatIdCheck>, Error> {
        let check = self.current_vat_check(caller, vat_id, self.vat_checks.get(vat_id)).await?;
        if let Some(check) = &check {
            self.vat_checks.insert(vat_id.to_owned(), check.clone());
        }
        Ok(check)
    }
}
