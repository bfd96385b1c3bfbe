//! The stored form of an invoice. Stored JSON never changes, so a new field must be optional.

use chrono::NaiveDate;
use domain::{Address, AppliedRate, Currency, Language, Money, MoneyError, SellerRate, TaxLine};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

/// The format version of new documents. Version 1 has English country names, and neither net unit prices nor a notice
/// of advance payment. Up to version 2, the XML counts an amount without units as one unit.
pub const VERSION: u32 = 3;

/// An invoice or credit note, with its own copy of everything that it states.
///
/// All amounts are in `currency`, and are positive in a credit note too, unless a line deducts an earlier credit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invoice {
    /// The format version: [`VERSION`].
    pub version: u32,
    /// The type of document.
    pub kind: Kind,
    /// True for a test order, whose documents say that they are not valid.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
    /// The document's number, e.g. `INV-2026-000001`.
    pub number: String,
    /// Date of issue. All dates are in the shop's time zone.
    pub issued_on: NaiveDate,
    /// The order's number, e.g. `P-100001`.
    pub order_number: String,
    /// Date of the order.
    pub ordered_on: NaiveDate,
    /// Date of supply, if known.
    pub delivered_on: Option<NaiveDate>,
    /// The day on which the payment arrived; absent if nothing was paid, and in version 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub paid_on: Option<NaiveDate>,
    /// The URL that the shop's logo had. The image is stored apart, once for all documents.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub logo: Option<String>,
    /// Language of the PDF.
    pub language: Language,
    /// Currency of all amounts.
    pub currency: Currency,
    /// The rate at which the tax is also stated in the seller's currency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_rate: Option<SellerRate>,
    /// True if the shop's prices, and so each line's `discount`, include tax.
    pub tax_included: bool,
    /// The seller.
    pub seller: Party,
    /// The buyer, with the billing address.
    pub buyer: Party,
    /// The buyer's own reference, such as a purchase order number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub buyer_reference: Option<BuyerReference>,
    /// The shipping address; absent if nothing is shipped.
    pub ship_to: Option<Party>,
    /// The line items. A credit note for shipping alone has none.
    pub lines: Vec<Line>,
    /// The shipping cost, split by tax rate.
    pub shipping: Vec<Shipping>,
    /// How the order was paid.
    pub payment: PaymentMeans,
    /// Absent if `payment` paid, or got back, the whole total.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settlement: Option<Settlement>,
    /// For a credit note its invoice, for a correction its credit note, and for a supplement the order's first invoice.
    pub corrects: Option<Reference>,
    /// The later invoices of a credit note that has lines from several.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub also_corrects: Vec<Reference>,
    /// The merchant's closing text. It may have several lines.
    pub footer: Option<String>,
}

/// The type of a document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// The invoice of an order.
    Invoice,
    /// The invoice of the lines that an edit added.
    Supplement,
    /// The credit note of a refund.
    CreditNote,
    /// An invoice that cancels a credit note, because its refund was reversed.
    Correction,
}

/// A seller, buyer or recipient. A buyer whose address is unknown has empty address fields.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Party {
    /// A person's full name, or the seller's legal name.
    pub name: String,
    /// The person's company.
    pub company: Option<String>,
    /// Street and house number.
    pub line1: String,
    /// Second address line.
    pub line2: Option<String>,
    /// City or town.
    pub city: String,
    /// State or province.
    pub region_code: Option<String>,
    /// Postal code; may be empty.
    pub postal_code: String,
    /// ISO 3166-1 alpha-2 country code.
    pub country_code: String,
    /// Email address.
    pub email: Option<String>,
    /// Phone number.
    pub phone: Option<String>,
    /// VAT id, or another tax number.
    pub vat_id: Option<String>,
    /// Entry in a company register.
    pub registration: Option<String>,
}

impl Party {
    /// Returns the tax number without separators, if it is a VAT id: it starts with the prefix of the party's own
    /// country, or of a European country in which it is registered.
    pub(crate) fn standard_vat_id(&self) -> Option<String> {
        const EUROPEAN: &str = "AT BE BG CY CZ DE DK EE EL ES FI FR GB HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK XI";
        let id = self.vat_id.as_deref()?.replace([' ', '.', '-'], "").to_ascii_uppercase();
        let (prefix, number) = id.split_at_checked(2)?;
        let has_prefix = prefix == self.country_code || EUROPEAN.split(' ').any(|it| it == prefix);
        let is_number =
            number.bytes().all(|it| it.is_ascii_alphanumeric()) && number.bytes().any(|it| it.is_ascii_digit());
        (has_prefix && is_number).then_some(id)
    }
}

impl From<&Address> for Party {
    /// Copies the name and address. An invoice does not need the phone number.
    fn from(address: &Address) -> Party {
        Party {
            name: address.full_name.clone(),
            company: address.company.clone(),
            line1: address.line1.clone(),
            line2: address.line2.clone(),
            city: address.city.clone(),
            region_code: address.region_code.clone(),
            postal_code: address.postal_code.clone(),
            country_code: address.country_code.clone(),
            ..Party::default()
        }
    }
}

/// The value of the order field that the merchant chose as the buyer's reference.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerReference {
    /// The field's label.
    pub label: String,
    /// The value as typed, for the XML (BT-10).
    pub value: String,
    /// The value as the PDF prints it.
    pub printed: String,
}

/// A line item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The product's name.
    pub name: String,
    /// The product's SKU.
    pub sku: Option<String>,
    /// Texts that tell the line apart from others of the same product, such as an engraving.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub details: Vec<String>,
    /// Number of units; 0 for a partial amount, and for the negative line that deducts earlier partial amounts.
    pub quantity: u32,
    /// Amount for all units after discounts, including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
    /// The discount that is already deducted from `gross`. It is only printed, and may be zero in a credit note.
    pub discount: Money,
    /// The tax rate.
    pub rate: AppliedRate,
    /// True if the line sells gift cards, which are not revenue.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gift_card: bool,
}

/// The share of shipping at one tax rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shipping {
    /// Amount including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
    /// The tax rate.
    pub rate: AppliedRate,
}

/// The way an order was paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PaymentMeans {
    /// By card.
    Card,
    /// On the payment provider's hosted page.
    Online,
    /// By bank transfer.
    BankTransfer,
    /// With PayPal.
    #[serde(rename = "paypal")]
    PayPal,
    /// To the carrier.
    CashOnDelivery,
    /// When the order is collected.
    AtPickup,
    /// Nothing was paid, or the method is unknown.
    None,
}

/// The parts of a document's total that its payment means did not move, on the date of issue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Settlement {
    /// Gift cards paid this much of an invoice, and the payment means paid the rest.
    GiftCards(Money),
    /// An invoice that was not paid in full at checkout. Its rest was paid, or offset against credit notes.
    Balance {
        /// Paid with gift cards.
        gift_cards: Money,
        /// Left to pay.
        due: Money,
    },
    /// A credit note. Its rest was refunded.
    Credit {
        /// Deducted from the order's balance due.
        offset: Money,
        /// Issued as a gift card.
        store_credit: Money,
    },
}

/// An earlier document.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// Its number.
    pub number: String,
    /// Its date of issue.
    pub issued_on: NaiveDate,
}

/// The sums of a document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Totals {
    /// Lines and shipping without tax.
    pub net: Money,
    /// The tax.
    pub tax: Money,
    /// `net` plus `tax`.
    pub total: Money,
    /// The tax per category and rate, highest rate first.
    pub tax_lines: Vec<TaxLine>,
    /// The same, with a line for each of the taxes that add up to a rate.
    pub taxes: Vec<TaxLine>,
}

impl Totals {
    /// Returns whether some amount has several taxes, and so is in the net amount of each.
    pub fn has_several_taxes(&self) -> bool {
        self.taxes.iter().map(|tax| tax.net.minor()).sum::<i64>() > self.net.minor()
    }
}

impl Invoice {
    /// Returns the tax in the seller's currency, with the exchange rate, for a document in a foreign currency.
    pub(crate) fn converted_tax(&self, tax: Money) -> Option<(Money, Decimal)> {
        let exchange = self.exchange_rate.filter(|exchange| exchange.currency != self.currency)?;
        Some((exchange.convert(tax)?, exchange.rate.normalize()))
    }

    /// Returns the amount that was left to pay on the date of issue.
    pub fn due(&self) -> Money {
        match self.settlement {
            Some(Settlement::Balance { due, .. }) => due,
            _ => Money::zero(self.currency),
        }
    }

    /// Adds up the lines and shipping. Tax is the sum of what was charged, and is never calculated again.
    ///
    /// Fails if an amount is in another currency, or a sum is out of range.
    pub fn totals(&self) -> Result<Totals, MoneyError> {
        let tax_lines = self.grouped(|_, _| true)?;
        let taxes = TaxLine::per_tax(&self.grouped(|one, other| one.components == other.components)?);
        let net = Money::sum(self.currency, tax_lines.iter().map(|it| it.net))?;
        let tax = Money::sum(self.currency, tax_lines.iter().map(|it| it.amount))?;
        Ok(Totals { net, tax, total: net.plus(tax)?, tax_lines, taxes })
    }

    /// Adds up the amounts whose rates have one category and percentage, and are `alike`.
    fn grouped(&self, alike: fn(&AppliedRate, &AppliedRate) -> bool) -> Result<Vec<TaxLine>, MoneyError> {
        let zero = Money::zero(self.currency);
        let lines = self.lines.iter().map(|line| (&line.rate, line.gross, line.tax));
        let shipping = self.shipping.iter().map(|part| (&part.rate, part.gross, part.tax));
        let mut tax_lines: Vec<TaxLine> = Vec::new();
        for (rate, gross, tax) in lines.chain(shipping) {
            let same = |it: &TaxLine| {
                (it.rate.percent, it.rate.code()) == (rate.percent, rate.code()) && alike(&it.rate, rate)
            };
            let index = tax_lines.iter().position(same).unwrap_or_else(|| {
                tax_lines.push(TaxLine { rate: rate.clone(), net: zero, amount: zero });
                tax_lines.len() - 1
            });
            let group = &mut tax_lines[index];
            // EN 16931 allows one exempt group, so it lists the reasons of all its rates.
            match (&mut group.rate.exemption_reason, &rate.exemption_reason) {
                (Some(reasons), Some(reason)) if !reasons.contains(reason) => *reasons = format!("{reasons}; {reason}"),
                (reasons @ None, reason) => reasons.clone_from(reason),
                _ => {}
            }
            group.net = group.net.plus(gross.minus(tax)?)?;
            group.amount = group.amount.plus(tax)?;
        }
        tax_lines.sort_by_key(|it| (std::cmp::Reverse(it.rate.percent), it.rate.category));
        Ok(tax_lines)
    }
}
