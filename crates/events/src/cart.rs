//! Events published by the cart service.

use chrono::{DateTime, Utc};
use domain::{
    Address, AppliedDiscount, CartId, Charges, CorrelationId, DiscountTarget, GiftCardUse, Language, Market,
    MetadataWithLines, Money, NetworkId, OrderId, OrderLine, OrderVat, PercentDiscount, PriceBreakdown, PricingContext,
    ProductId, TaxRate, UserId,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::envelope::event;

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
    pub fn pickup_region(&self) -> Option<&domain::TaxRegion> {
        self.breakdown.as_ref()?.shipping_method.as_ref()?.taxed_at.as_ref()
    }

    /// Returns where the order's tax is reported; `None` for the shipping address.
    pub fn tax_region(&self) -> Option<&domain::TaxRegion> {
        self.vat.owed_to.as_ref().or(self.pickup_region())
    }

    /// Returns whether the order will wait for the shopper to pay: on a hosted page or by bank transfer.
    pub fn waits_for_shopper(&self) -> bool {
        domain::payment_method::is_deferred(&self.payment_method) && !self.left_to_pay().is_zero()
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

    /// Returns the order's pricing context, which is derived if none was recorded.
    pub fn pricing_context(&self) -> PricingContext {
        let recorded = self.pricing.as_deref();
        // Without price lists, a checkout has no market and does not look up the group.
        let knows_group = recorded.is_some() && !self.market.is_default();
        let country = self.market.country_code.as_ref().unwrap_or(&self.shipping_address.country_code);
        PricingContext {
            market: Market { country_code: Some(country.clone()), currency: Some(self.total.currency()) },
            customer_group_id: recorded.and_then(|context| context.customer_group_id),
            group_of: (!knows_group).then_some(self.user_id),
            home_vat: self.breakdown.iter().flat_map(|it| &it.tax_lines).any(|line| line.rate.home_vat),
            same_net_prices: recorded.is_some_and(|context| context.same_net_prices),
            discounts: recorded.map_or_else(|| self.derived_discounts(), |context| context.discounts.clone()),
        }
    }

    /// A discount on the whole order covers all products. Any other covers the variants that it reduced.
    fn derived_discounts(&self) -> Vec<PercentDiscount> {
        let derived = |applied: &AppliedDiscount| {
            let covers = |at: &u32| match applied.lines.is_empty() {
                true => applied.target == DiscountTarget::Product,
                false => applied.lines.contains(at),
            };
            let lines = self.lines.iter().zip(0..).filter(|(_, at)| covers(at));
            let product_ids = lines.map(|(line, _)| line.product_id).collect();
            Some(PercentDiscount { product_ids, ..PercentDiscount::on_everything(applied)? })
        };
        self.breakdown.iter().flat_map(|breakdown| &breakdown.discounts).filter_map(derived).collect()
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
