//! Events published by the cart service.

use addresses::Field;
use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::envelope::event;
use crate::rules::filled;
use crate::{
    CartId, CorrelationId, Currency, GiftCardUse, Language, LineInput, Market, MetadataWithLines, Money, NetworkId,
    OrderId, OrderVat, PriceBreakdown, PricingContext, ProductId, UserId,
};

/// A product was added to a cart, or more units of it were added.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ItemAddedToCart {
    /// Id of the cart.
    pub cart_id: CartId,
    /// Id of the cart's owner; null for a guest cart.
    pub user_id: Option<UserId>,
    /// Id of the product.
    pub product_id: ProductId,
    /// Number of units added.
    pub quantity: u32,
    /// Price of one unit when it was added.
    pub unit_price: Money,
}
event!(ItemAddedToCart, Cart, "cart.item_added", "cart", cart_id);

/// A line item of an order: one product with its quantity and price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderLine {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// Product name at the time of the order.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Product SKU at the time of the order; absent if the cart did not have it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("TEA-100"))]
    pub sku: Option<String>,
    /// Number of units ordered.
    pub quantity: u32,
    /// Price of one unit, as shown to the shopper, before discounts.
    pub unit_price: Money,
    /// The struck-out price of one unit at checkout; absent if there was none, or the shop had no price lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compare_at_price: Option<Money>,
    /// The line's share of all discounts; absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discount: Option<Money>,
    /// True if the variant had files when it was ordered; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// True if the variant was excluded from returns when it was ordered; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
    /// Set on each line of an order that staff entered. Its price holds whatever the catalogue says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_staff: Option<StaffLine>,
    /// The inputs that the metadata fills in. `unit_price` includes their surcharges. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<LineInput>,
}

impl OrderLine {
    /// Returns the key that identifies the line in its order.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}

/// The kind of a line that staff entered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum StaffLine {
    /// A product of the catalogue.
    Product,
    /// An item that is not in the catalogue. Its product id is its own, and it has no stock.
    Custom,
}

/// A postal address.
#[derive(
    Debug,
    Clone,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    garde::Validate,
    graphql::SimpleObject,
    graphql::InputObject,
)]
#[graphql(complex, input_name = "AddressInput")]
pub struct Address {
    /// The recipient's full name.
    #[garde(custom(filled), custom(no_link), length(chars, max = 200))]
    #[schema(examples("Ada Lovelace"), min_length = 1, max_length = 200)]
    pub full_name: String,
    /// The recipient's company.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 200)))]
    #[schema(examples("Analytical Engines Ltd"), max_length = 200)]
    pub company: Option<String>,
    /// Street and house number.
    #[garde(custom(filled), custom(no_link), length(chars, max = 200))]
    #[schema(examples("12 St James's Square"), min_length = 1, max_length = 200)]
    pub line1: String,
    /// Second address line, e.g. apartment or floor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 200)))]
    #[schema(examples("Second floor"), max_length = 200)]
    pub line2: Option<String>,
    /// City or town. May be empty where the country does not require one.
    #[garde(custom(city_in(&self.country_code)), custom(no_link), length(chars, max = 100))]
    #[schema(examples("London"), max_length = 100)]
    pub city: String,
    /// State or province: its ISO 3166-2 code without the country, such as `OR`, or its name. The query `countries`
    /// lists the codes. Never required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(no_link), length(chars, max = 100)))]
    #[schema(examples("LND"), max_length = 100)]
    pub region_code: Option<String>,
    /// Postal code, in any case and spacing. May be empty where the country does not require one.
    #[garde(custom(postal_code_in(&self.country_code)), length(chars, max = 20))]
    #[schema(examples("SW1Y 4JH"), max_length = 20)]
    pub postal_code: String,
    /// ISO 3166-1 alpha-2 country code, e.g. DE. As input, UK means GB.
    #[garde(custom(known_country))]
    #[schema(examples("GB"), pattern = "^[A-Za-z]{2}$")]
    pub country_code: String,
    /// The recipient's phone number, for the carrier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 40)))]
    #[schema(examples("+44 20 7946 0000"), max_length = 40)]
    pub phone: Option<String>,
}

#[graphql::ComplexObject]
impl Address {
    /// The lines of the address in its country's layout, without the country's name and the phone number.
    fn formatted(&self) -> Vec<String> {
        self.lines()
    }
}

impl Address {
    /// Normalises the address for storage: trims whitespace, drops empty optional fields, and gives the country and a
    /// known region their standard codes.
    #[must_use]
    pub fn tidy(self) -> Address {
        let trim = |text: String| text.trim().to_owned();
        let extra = |text: Option<String>| text.map(trim).filter(|text| !text.is_empty());
        let country = addresses::country(&self.country_code);
        let standard = |text: String| country.and_then(|it| it.region(&text)).map_or(text, |it| it.code.to_owned());
        Address {
            full_name: trim(self.full_name),
            company: extra(self.company),
            line1: trim(self.line1),
            line2: extra(self.line2),
            city: trim(self.city),
            region_code: extra(self.region_code).map(standard),
            postal_code: trim(self.postal_code),
            country_code: country.map_or(self.country_code, |it| it.code.to_owned()),
            phone: extra(self.phone),
        }
    }

    /// Replaces a missing or unknown region with that of the postal code, if the code lies in only one.
    #[must_use]
    pub fn with_derived_region(mut self) -> Address {
        let Some(country) = addresses::country(&self.country_code) else { return self };
        if self.region_code.as_deref().and_then(|text| country.region(text)).is_none()
            && let [region] = country.regions_at(&self.postal_code)[..]
        {
            self.region_code = Some(region.code.to_owned());
        }
        self
    }

    /// Returns the lines of the address in its country's layout, without the country's name.
    pub fn lines(&self) -> Vec<String> {
        addresses::format(&addresses::Parts {
            name: &self.full_name,
            company: self.company.as_deref().unwrap_or_default(),
            line1: &self.line1,
            line2: self.line2.as_deref().unwrap_or_default(),
            city: &self.city,
            region_code: self.region_code.as_deref().unwrap_or_default(),
            postal_code: &self.postal_code,
            country_code: &self.country_code,
        })
    }

    /// Returns whether both addresses are in one country. A stored address may have `UK` for `GB`.
    pub fn is_in_country_of(&self, other: &Address) -> bool {
        let standard = |address: &Address| addresses::country(&address.country_code).map(|it| it.code);
        self.country_code == other.country_code || (standard(self).is_some() && standard(self) == standard(other))
    }
}

/// Rejects links, because emails quote the address and anyone can cause such an email to be sent.
fn no_link(text: &str, _: &()) -> garde::Result {
    if text.contains("://") { Err(garde::Error::new("must not contain a link")) } else { Ok(()) }
}

fn known_country(code: &str, _: &()) -> garde::Result {
    match addresses::country(code) {
        Some(_) => Ok(()),
        None => Err(garde::Error::new("must be the two-letter ISO 3166-1 code of a country, such as DE")),
    }
}

fn city_in(country_code: &str) -> impl FnOnce(&str, &()) -> garde::Result + use<> {
    let is_required = addresses::country(country_code).is_none_or(|country| country.requires(Field::City));
    move |city: &str, context: &()| if is_required { filled(city, context) } else { Ok(()) }
}

fn postal_code_in(country_code: &str) -> impl FnOnce(&str, &()) -> garde::Result + use<> {
    let country = addresses::country(country_code);
    move |code: &str, context: &()| match country {
        Some(country) if !country.accepts_postal_code(code) => {
            let (name, example) = (country.name, country.postal_code_example);
            let or_empty = if country.requires(Field::PostalCode) { "" } else { ", or empty" };
            Err(garde::Error::new(format!("must be a valid postal code for {name}, such as {example}{or_empty}")))
        }
        _ => no_link(code, context),
    }
}

/// Shipping and tax amounts of an order, based on its shipping address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Charges {
    /// Shipping cost; zero if shipping is free.
    pub shipping_total: Money,
    /// Tax added on top of the prices; zero if prices include tax.
    pub tax_total: Money,
    /// Tax included in the prices; zero if tax is added on top.
    pub included_tax: Money,
}

impl Charges {
    /// Returns zero shipping and tax.
    pub fn none(currency: Currency) -> Charges {
        let nothing = Money::zero(currency);
        Charges { shipping_total: nothing, tax_total: nothing, included_tax: nothing }
    }
}

/// The tax rate of a shipping zone. It applies to goods and shipping together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxRate {
    /// The rate in thousandths of a percent: 19 % is 19000. A fourth decimal is rounded, and `breakdown` has it.
    #[schema(examples(19000))]
    pub thousandths: u32,
    /// True if prices include the tax, false if it is added on top.
    pub included: bool,
}

/// A shopper started checkout. The event contains the final snapshot of the cart and starts the order saga.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CartCheckoutInitiated {
    /// Id of the cart.
    pub cart_id: CartId,
    /// Id of the order that this checkout creates.
    pub order_id: OrderId,
    /// Correlation id of the order saga.
    pub correlation_id: CorrelationId,
    /// Id of the customer.
    pub user_id: UserId,
    /// Line items being ordered. Never empty.
    pub lines: Vec<OrderLine>,
    /// The most that the shopper pays: the line items after discounts, shipping and added tax.
    pub total: Money,
    /// Shipping and tax amounts; absent if the shop has configured neither.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub charges: Option<Charges>,
    /// The shipping zone's own tax rate, which `breakdown` overrides; absent if the shop has no shipping zones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_rate: Option<TaxRate>,
    /// Discounts, shipping method and tax per line. Absent if the order has no discount, no tax class, no shipping method
    /// and no rate other than `tax_rate`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub breakdown: Option<Box<PriceBreakdown>>,
    /// Payment method to charge: `hosted`, `paypal`, `bank_transfer`, `cash_on_delivery`, `pay_at_pickup`, `gift_card`,
    /// `none`, or a card token such as `pm_card_visa`.
    #[schema(examples("pm_card_visa"))]
    pub payment_method: String,
    /// The gift cards that pay first, in this order; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gift_cards: Vec<GiftCardUse>,
    /// The least that gift cards leave to the payment method, unless they cover the total; absent without such a limit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub minimum_charge: Option<Money>,
    /// Number of days that the shopper has to pay. Only set for a bank transfer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples(7))]
    pub transfer_days: Option<u32>,
    /// The shopper's email address, for the payment page. Only set for a hosted payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("ada@example.com"))]
    pub email: Option<String>,
    /// Address to ship the order to.
    pub shipping_address: Address,
    /// Billing address; absent if the shopper gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// Language of emails to the shopper; English if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Version of the terms that the shopper accepted; absent if the checkout named none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms_version: Option<uuid::Uuid>,
    /// The shopper's note on the order; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Please ring twice."))]
    pub customer_note: Option<String>,
    /// When the shopper agreed to receive the newsletter; absent without consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub newsletter_consent_at: Option<DateTime<Utc>>,
    /// When the shopper gave up the right of withdrawal for the downloads; absent without that consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download_consent_at: Option<DateTime<Utc>>,
    /// The market of the prices; absent for the base market.
    #[serde(default, skip_serializing_if = "Market::is_default")]
    pub market: Market,
    /// The terms for pricing further units; absent without price lists and percentage discounts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pricing: Option<Box<PricingContext>>,
    /// The buyer's VAT ID and the exchange rate; absent if the order has neither.
    #[serde(default, skip_serializing_if = "OrderVat::is_empty")]
    pub vat: Box<OrderVat>,
    /// The shopper's network, against which a declined payment counts; absent if it is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub network: Option<NetworkId>,
    /// Public metadata of the cart and its lines; absent if there is none.
    #[serde(default, skip_serializing_if = "MetadataWithLines::is_empty")]
    pub metadata: MetadataWithLines,
    /// Private metadata of the cart and its lines; absent if there is none. Only the event has it, never the response
    /// to a checkout.
    #[serde(default, skip_serializing_if = "MetadataWithLines::is_empty")]
    pub private_metadata: MetadataWithLines,
}

impl CartCheckoutInitiated {
    /// Returns the lines with their catalogue prices, before any included tax was removed or replaced.
    pub fn catalogue_lines(&self) -> Vec<OrderLine> {
        let listed = |line: &OrderLine| {
            let gross = self.vat.gross_price(line);
            OrderLine { unit_price: gross.map_or(line.unit_price, |gross| gross.unit_price), ..line.clone() }
        };
        self.lines.iter().map(listed).collect()
    }

    /// Returns a product's units on all lines.
    pub fn units_of(&self, product_id: ProductId) -> u32 {
        self.lines.iter().filter(|line| line.product_id == product_id).map(|line| line.quantity).sum()
    }

    /// Returns where the order is taxed if it is collected; `None` if the shipping address decides the tax.
    pub fn pickup_region(&self) -> Option<&crate::TaxRegion> {
        self.breakdown.as_ref()?.shipping_method.as_ref()?.taxed_at.as_ref()
    }

    /// Returns where the order's tax is reported; `None` for the shipping address.
    pub fn tax_region(&self) -> Option<&crate::TaxRegion> {
        self.vat.owed_to.as_ref().or(self.pickup_region())
    }

    /// Returns whether the order will wait for the shopper to pay: on a hosted page or by bank transfer.
    pub fn waits_for_shopper(&self) -> bool {
        crate::payment_method::is_deferred(&self.payment_method) && !self.left_to_pay().is_zero()
    }

    /// Returns the part of the total that gift cards do not cover.
    pub fn left_to_pay(&self) -> Money {
        let rest = self.gift_cards.iter().try_fold(self.total, |rest, card| rest.minus(card.amount));
        rest.ok().filter(|rest| !rest.is_negative()).unwrap_or(Money::zero(self.total.currency()))
    }

    /// Takes less from the last gift cards if the rest is below the minimum charge. A card's share can fall to zero.
    pub fn leave_minimum_charge(&mut self) {
        let left = self.left_to_pay().minor();
        let mut missing = self.minimum_charge.filter(|_| left > 0).map_or(0, |minimum| minimum.minor() - left);
        for card in self.gift_cards.iter_mut().rev() {
            let kept = missing.min(card.amount.minor()).max(0);
            let share = Money::from_minor(card.amount.minor() - kept, card.amount.currency());
            *card = card.limited_to(share.expect("at most the card's share"));
            missing -= kept;
        }
    }

    /// Returns whether staff entered the order.
    pub fn is_by_staff(&self) -> bool {
        self.lines.iter().any(|line| line.by_staff.is_some())
    }

    /// Returns the shipping and tax amounts, or zero if the event has none.
    pub fn due(&self) -> Charges {
        self.charges.unwrap_or_else(|| Charges::none(self.total.currency()))
    }
}
event!(CartCheckoutInitiated, Cart, "cart.checkout_initiated", "cart", cart_id);

/// The quantity of a cart's line item changed, or a line item was removed and others remain.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CartChanged {
    /// Id of the cart.
    pub cart_id: CartId,
    /// Sum of the cart's line items after the change.
    pub total: Money,
}
event!(CartChanged, Cart, "cart.changed", "cart", cart_id);

/// All line items were removed from a cart.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CartCleared {
    /// Id of the cart.
    pub cart_id: CartId,
}
event!(CartCleared, Cart, "cart.cleared", "cart", cart_id);

/// The cart of a failed order is active again. Sent in response to `ReopenRequested`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CartReopened {
    /// Id of the cart.
    pub cart_id: CartId,
    /// Id of the failed order.
    pub order_id: OrderId,
}
event!(CartReopened, Cart, "cart.reopened", "cart", cart_id);

#[cfg(test)]
mod tests {
    use garde::Validate;
    use serde_json::json;

    use super::*;

    fn address(city: &str, postal_code: &str, country_code: &str) -> Address {
        let json = json!({"full_name": "Ada", "line1": "1 Way", "city": city, "postal_code": postal_code,
            "country_code": country_code});
        serde_json::from_value(json).unwrap()
    }

    #[test]
    fn an_address_follows_the_rules_of_its_country() {
        for (city, postal_code, country_code, refused) in [
            ("Doha", "", "QA", ""),
            ("Doha", "n/a", "QA", ""),
            ("Sydney", "hello", "AU", "postal_code"),
            ("Sydney", "", "AU", "postal_code"),
            ("Sydney", " 20 00", "au", ""),
            ("London", "sw1y4jh", "UK", ""),
            ("", "546080", "SG", ""),
            (" ", "10115", "DE", "city"),
            ("Town", "1", "XX", "country_code"),
        ] {
            let report = address(city, postal_code, country_code).validate().err();
            let fields: String = report.iter().flat_map(|it| it.iter()).map(|(path, _)| path.to_string()).collect();
            assert_eq!(fields, refused, "{city} {postal_code} {country_code}");
        }
    }

    #[test]
    fn an_address_gets_standard_codes_and_its_countrys_layout() {
        let stored = address("London", "SW1Y 4JH", "UK");
        assert_eq!(stored.clone().tidy().country_code, "GB");
        assert!(stored.is_in_country_of(&stored.clone().tidy()));

        let portland = Address { region_code: Some(" oregon".to_owned()), ..address("Portland", "97201", "us") }.tidy();
        assert_eq!(portland.region_code.as_deref(), Some("OR"));
        assert_eq!(portland.lines(), ["Ada", "1 Way", "Portland, OR 97201"]);
        assert!(!stored.is_in_country_of(&portland));
    }

    /// Address fingerprints and idempotency keys hash this text.
    #[test]
    fn an_address_without_optional_fields_serialises_as_released() {
        let released = r#"{"full_name":"Ada","line1":"1 Way","city":"Town","postal_code":"1","country_code":"XX"}"#;
        assert_eq!(serde_json::to_string(&address("Town", "1", "XX")).unwrap(), released);
    }
}
