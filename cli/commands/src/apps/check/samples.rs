//! Sample requests. A sparse one has null in every optional field.

use std::collections::BTreeMap;

use apps::protocol::{
    Address, BuyLabel, CreatePayment, Customer, GetTaxRates, LabelItem, Line, ListDiscounts, Named, Parcel, Purchase,
    Shipping, Source, ValidateCheckout,
};
use chrono::{TimeDelta, Utc};
use domain::{CategoryId, Currency, LabelId, Language, Money, OrderId, PaymentId, ProductId, UserId};

/// The amount of every sample payment, in minor units.
pub const PAYMENT_MINOR: u16 = 5000;
const EMAIL: &str = "ada@example.com";

/// Builds the requests.
pub struct Samples {
    /// The currency of all amounts.
    pub currency: Currency,
    /// The origin of the return and callback URLs.
    pub shop_url: String,
}

impl Samples {
    /// Returns an amount in the samples' currency.
    pub fn money(&self, minor: u16) -> Money {
        Money::from_minor(minor.into(), self.currency).expect("every u16 is a valid amount")
    }

    /// A customer's cart with two lines.
    pub fn purchase(&self) -> Purchase {
        let product = |id: &str, sku: &str, name: &str| Line {
            id: id.to_owned(),
            product_id: Some(ProductId::new()),
            sku: Some(sku.to_owned()),
            name: name.to_owned(),
            weight_grams: 400,
            ..self.custom_line()
        };
        let tea = Line { tax_class: Some("reduced-rate".to_owned()), ..product("1", "TEA-100", "Sencha 煎茶") };
        Purchase {
            source: Source::Cart,
            lines: vec![tea, product("2", "MUG-1", "Mug")],
            subtotal: self.money(4000),
            shipping_address: address(),
            customer: Some(Customer { id: Some(UserId::new()), email: Some(EMAIL.to_owned()), ..Customer::default() }),
            ..self.sparse_purchase()
        }
    }

    /// A draft with one custom line, of whose address only the country is known.
    pub fn sparse_purchase(&self) -> Purchase {
        Purchase {
            source: Source::Draft,
            currency_code: self.currency,
            language: Language::English,
            prices_include_tax: true,
            lines: vec![self.custom_line()],
            subtotal: self.money(2000),
            discount_codes: Vec::new(),
            shipping_address: Address { country_code: "DE".to_owned(), ..Address::default() },
            billing_address: None,
            customer: None,
            metadata: BTreeMap::new(),
        }
    }

    /// `checkout.validate` for the cart.
    pub fn validation(&self) -> ValidateCheckout {
        let (shipping, payment_method) = (Some(self.shipping()), Some("hosted".to_owned()));
        let purchase = Purchase { billing_address: Some(address()), ..described(self.purchase()) };
        ValidateCheckout { purchase, shipping, payment_method, total: self.money(4500) }
    }

    /// `checkout.validate` for the draft.
    pub fn sparse_validation(&self) -> ValidateCheckout {
        ValidateCheckout {
            purchase: described(self.sparse_purchase()),
            shipping: None,
            payment_method: None,
            total: self.money(2000),
        }
    }

    /// `discounts.list` for the cart.
    pub fn discounts(&self) -> ListDiscounts {
        ListDiscounts { country_code: Some("DE".to_owned()), ..for_discounts(self.purchase()) }
    }

    /// `discounts.list` for the draft.
    pub fn sparse_discounts(&self) -> ListDiscounts {
        for_discounts(self.sparse_purchase())
    }

    /// `tax.rates` for the cart.
    pub fn tax(&self) -> GetTaxRates {
        GetTaxRates { purchase: self.purchase(), shipping: Some(self.shipping()) }
    }

    /// `tax.rates` for the draft.
    pub fn sparse_tax(&self) -> GetTaxRates {
        GetTaxRates { purchase: self.sparse_purchase(), shipping: None }
    }

    /// A test payment with a new key.
    pub fn payment(&self) -> CreatePayment {
        let key = PaymentId::new();
        CreatePayment {
            key,
            test: true,
            amount: self.money(PAYMENT_MINOR),
            order_id: OrderId::new(),
            order_number: Some("P-100001".to_owned()),
            description: "prost apps check".to_owned(),
            email: Some(EMAIL.to_owned()),
            language: Some("en".to_owned()),
            shipping_address: Some(address()),
            return_url: format!("{}/return", self.shop_url),
            cancel_url: format!("{}/cancel", self.shop_url),
            callback_url: format!("{}/webhooks/apps/{key}", self.shop_url),
            expires_at: Utc::now() + TimeDelta::hours(1),
        }
    }

    /// Another payment of an order, such as its balance.
    pub fn sparse_payment(&self, order_id: OrderId) -> CreatePayment {
        CreatePayment {
            order_id,
            order_number: None,
            email: None,
            language: None,
            shipping_address: None,
            ..self.payment()
        }
    }

    /// A test label with a new key.
    pub fn label(&self) -> BuyLabel {
        let (label, shipping_method_name) = (self.undeliverable_label(), Some("Standard".to_owned()));
        let callback_url = Some(format!("{}/webhooks/labels/{}", self.shop_url, label.key));
        let parcel =
            Parcel { shipping_method_name, recipient: address(), email: Some(EMAIL.to_owned()), ..label.parcel };
        BuyLabel { key: label.key, parcel, service_id: None, callback_url }
    }

    /// A sparse test label, for an address without a house number or a valid postal code.
    pub fn undeliverable_label(&self) -> BuyLabel {
        let (name, unit_value) = ("Gift box".to_owned(), self.money(1000));
        let (sku, weight_grams, tariff_code, origin_country) = (None, None, None, None);
        let parcel = Parcel {
            test: true,
            order_id: OrderId::new(),
            order_number: "P-100001".to_owned(),
            language: Language::English,
            shipping_method_id: None,
            shipping_method_name: None,
            shipping_option_id: None,
            sender: address(),
            recipient: Address { line1: Some("Am Hof".to_owned()), postal_code: Some("0".to_owned()), ..address() },
            email: None,
            weight_grams: 800,
            items: vec![LabelItem { name, sku, quantity: 2, unit_value, weight_grams, tariff_code, origin_country }],
            needs_customs: false,
            amount_to_collect: None,
        };
        BuyLabel { key: LabelId::new(), parcel, service_id: None, callback_url: None }
    }

    fn custom_line(&self) -> Line {
        Line {
            id: "1".to_owned(),
            product_id: None,
            sku: None,
            name: "Gift box".to_owned(),
            quantity: 2,
            unit_price: self.money(1000),
            total: self.money(2000),
            weight_grams: 0,
            requires_shipping: true,
            tax_class: None,
            categories: None,
            metadata: BTreeMap::new(),
        }
    }

    fn shipping(&self) -> Shipping {
        Shipping { name: Some("Standard".to_owned()), option_id: None, pickup: false, price: self.money(500) }
    }
}

/// Adds the categories, the group and the tags.
fn described(mut purchase: Purchase) -> Purchase {
    let named = |name: &str| Named { id: CategoryId::new().uuid(), name: name.to_owned() };
    for line in &mut purchase.lines {
        line.categories = Some(Vec::from_iter(line.product_id.map(|_| named("Tea time"))));
    }
    if let Some(customer) = &mut purchase.customer {
        (customer.group, customer.tags) = (Some(named("Wholesale")), Some(vec!["VIP".to_owned()]));
    }
    purchase
}

fn for_discounts(purchase: Purchase) -> ListDiscounts {
    let Purchase { source, currency_code, language, lines, subtotal, discount_codes, customer, metadata, .. } =
        described(purchase);
    ListDiscounts {
        source,
        currency_code,
        language,
        lines,
        subtotal,
        discount_codes,
        country_code: None,
        customer,
        metadata,
    }
}

/// The city is not ASCII, which catches an app that verifies the signature of re-encoded JSON.
fn address() -> Address {
    Address {
        country_code: "DE".to_owned(),
        full_name: Some("Ada Ohm".to_owned()),
        line1: Some("Am Hof 1".to_owned()),
        city: Some("Köln".to_owned()),
        postal_code: Some("50667".to_owned()),
        ..Address::default()
    }
}
