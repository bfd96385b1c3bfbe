//! Shipping zones ("destinations" in the API), their shipping and tax rates, and cart quotes.

use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, Utc};
use domain::rules::not_negative;
use domain::{
    Address, CartId, CartItemId, Charges, Currency, Money, Percent, PriceBreakdown, ShippingMethodId, TaxCategory,
};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::Error;
use uuid::Uuid;

use crate::quotes::CodeStatus;
use crate::taxes::Place;

/// A country, or the rest of the world. Serialised as an ISO 3166-1 alpha-2 code or `*`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Region {
    /// A country, identified by its upper-case code.
    Country([u8; 2]),
    /// Every country that has no shipping zone of its own.
    Elsewhere,
}

graphql::output_as!(Region => String);
graphql::input_as!(Region => String, graphql::scalars::from_str);

impl Region {
    /// The United Kingdom.
    pub const GB: Region = Region::Country(*b"GB");
    /// The United Kingdom's other code, which a stored zone may have.
    pub const UK: Region = Region::Country(*b"UK");
    /// France.
    pub const FR: Region = Region::Country(*b"FR");
    /// Monaco, which counts as France for VAT.
    pub const MC: Region = Region::Country(*b"MC");

    /// Checks a region from a request, and replaces `UK` with `GB`. Parsing does neither, because it also reads stored
    /// zones.
    ///
    /// Errors: 422 if there is no such country.
    pub fn checked(self) -> Result<Region, Error> {
        match self {
            Region::UK => Ok(Region::GB),
            Region::Country(_) if addresses::country(&self.to_string()).is_none() => {
                let message = format!("`{self}` is not a country; use its ISO 3166-1 code, such as DE");
                Err(Error::invalid("country_code", "invalid", message))
            }
            _ => Ok(self),
        }
    }
}

impl FromStr for Region {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        match text.as_bytes() {
            b"*" => Ok(Region::Elsewhere),
            [first, second] if first.is_ascii_alphabetic() && second.is_ascii_alphabetic() => {
                Ok(Region::Country([first.to_ascii_uppercase(), second.to_ascii_uppercase()]))
            }
            _ => Err(format!(
                "`{text}` is not a valid country; use a two-letter code such as DE, or * for the rest of the world"
            )),
        }
    }
}

impl fmt::Display for Region {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Region::Country([first, second]) => write!(f, "{}{}", char::from(*first), char::from(*second)),
            Region::Elsewhere => f.write_str("*"),
        }
    }
}

impl TryFrom<String> for Region {
    type Error = String;
    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Region> for String {
    fn from(region: Region) -> String {
        region.to_string()
    }
}

/// The shipping and tax rates of a shipping zone.
#[derive(
    Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, graphql::SimpleObject, Bounds, InputObject,
)]
#[serde(deny_unknown_fields)]
pub struct Rate {
    /// The shipping rate. The zone applies to carts in this currency. One in the shop's currency is also converted for
    /// other carts.
    #[garde(custom(not_negative))]
    pub shipping: Money,
    /// The minimum subtotal for free shipping; null if there is no such threshold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(not_negative), custom(in_currency_of(&self.shipping))))]
    pub free_from: Option<Money>,
    /// The tax rate in percent, e.g. "19": 0 to 100, with up to four decimal places.
    #[garde(skip)]
    pub tax_percent: Percent,
    /// Whether prices include tax. If false, tax is added to both goods and shipping.
    #[garde(skip)]
    pub tax_included: bool,
    /// How shipping is taxed. Absent in a request, a zone keeps its value. The default is proportional.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[graphql(skip_output)]
    pub shipping_tax: Option<ShippingTax>,
    /// Whether tax is added to shipping prices although `tax_included` is true. Absent in a request, it keeps its
    /// value. Absent in a response, it is false.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[graphql(skip_output)]
    pub shipping_excludes_tax: Option<bool>,
    /// The tax class whose rate all shipping has, unless it is untaxed; null if the goods decide the rate. A request
    /// without it keeps its value, and a blank removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = domain::MAX_TAX_CLASS_CHARS)))]
    pub shipping_tax_class: Option<String>,
    /// Why the tax rate is 0; null if it is above 0, or no reason is recorded. A request without it keeps it and the
    /// exemption reason while the rate stays 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub tax_category: Option<TaxCategory>,
    /// The legal reason for charging no tax, which invoices state; up to 200 characters. Required for an exemption, and
    /// optional for exports.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(max_length = 200)]
    pub exemption_reason: Option<String>,
}

/// How a shipping zone taxes shipping.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named,
)]
#[serde(rename_all = "snake_case")]
pub enum ShippingTax {
    /// Shipping is split among the shipped goods' tax rates, by their net amounts.
    #[default]
    Proportional,
    /// All shipping has the highest rate of the shipped goods.
    HighestRate,
    /// Shipping is not taxed.
    Untaxed,
}

fn in_currency_of(other: &Money) -> impl FnOnce(&Money, &()) -> garde::Result {
    let currency = other.currency();
    move |amount, ()| match amount.currency() == currency {
        true => Ok(()),
        false => Err(garde::Error::new(format!("must be in {currency}, the currency of shipping"))),
    }
}

/// A shipping zone with its shipping and tax rates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Destination {
    /// ISO 3166-1 alpha-2 country code, or `*` for the rest of the world.
    #[schema(value_type = String, pattern = r"^([A-Z]{2}|\*)$", examples("DE"))]
    #[graphql(skip)]
    pub country_code: Region,
    /// The zone's shipping and tax rates.
    #[graphql(flatten)]
    pub rate: Rate,
    /// True if `tax_percent` is 0, and a tax app or a rate above 0 applies somewhere in the zone. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub taxed_by_rates: bool,
    /// Whether delivery can cost more than the shipping rate: the default method has prices per item or shipping class,
    /// needs a minimum subtotal, is a pickup, or is unavailable in some places.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_surcharges: bool,
    /// Whether the default method is limited to some places, so that its price and free shipping depend on the address.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_local: bool,
    /// The id that the countries of one zone share, which is also that of its default method; null if the country was
    /// saved on its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_id: Option<Uuid>,
    /// The name of the zone of many countries; null if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone_name: Option<String>,
    /// When the zone was last updated.
    pub updated_at: DateTime<Utc>,
}

/// All shipping zones of the shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DestinationList {
    /// Zones sorted by country, then currency, with `*` last. If empty, the shop ships everywhere for free and without
    /// tax.
    pub items: Vec<Destination>,
}

/// Query that selects a shipping zone's currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct InCurrency {
    /// ISO 4217 code.
    #[param(value_type = String, example = "EUR", pattern = "^[A-Z]{3}$")]
    pub currency: Currency,
}

/// An address, as far as it is known, and a shipping method. Only apps read the recipient, street and phone number.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, IntoParams, ToSchema, Validate, Bounds)]
#[into_params(parameter_in = Query)]
#[garde(allow_unvalidated)]
pub struct SendTo {
    /// ISO 3166-1 alpha-2 code of the country to ship to, e.g. `DE`.
    #[param(value_type = String, pattern = "^([A-Za-z]{2}|[*])$")]
    #[schema(value_type = String, pattern = "^([A-Za-z]{2}|[*])$")]
    pub country_code: Region,
    /// State or province: its code or name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    #[param(max_length = 100)]
    pub region_code: Option<String>,
    /// Postal code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 20))]
    #[param(max_length = 20)]
    pub postal_code: Option<String>,
    /// City or town.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    #[param(max_length = 100)]
    pub city: Option<String>,
    /// Full name of the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200))]
    #[param(max_length = 200)]
    pub full_name: Option<String>,
    /// Company of the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200))]
    #[param(max_length = 200)]
    pub company: Option<String>,
    /// Street and house number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200))]
    #[param(max_length = 200)]
    pub line1: Option<String>,
    /// Second address line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200))]
    #[param(max_length = 200)]
    pub line2: Option<String>,
    /// Phone number of the recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 40))]
    #[param(max_length = 40)]
    pub phone: Option<String>,
    /// The shipping method. Defaults to the zone's default method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method_id: Option<ShippingMethodId>,
    /// Country of the billing address, if that differs. It decides the tax on products that are not shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<String>, pattern = "^([A-Za-z]{2}|[*])$")]
    #[schema(value_type = Option<String>, pattern = "^([A-Za-z]{2}|[*])$")]
    pub billing_country_code: Option<Region>,
    /// State or province of the billing address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    #[param(max_length = 100)]
    pub billing_region_code: Option<String>,
    /// Postal code of the billing address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 20))]
    #[param(max_length = 20)]
    pub billing_postal_code: Option<String>,
    /// City of the billing address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 100))]
    #[param(max_length = 100)]
    pub billing_city: Option<String>,
}

impl SendTo {
    /// Selects a country and its default shipping method.
    pub fn country(country_code: Region) -> SendTo {
        SendTo {
            country_code,
            region_code: None,
            postal_code: None,
            city: None,
            full_name: None,
            company: None,
            line1: None,
            line2: None,
            phone: None,
            shipping_method_id: None,
            billing_country_code: None,
            billing_region_code: None,
            billing_postal_code: None,
            billing_city: None,
        }
    }

    /// Selects a whole address and its default shipping method. A malformed country counts as the rest of the world.
    pub fn address(address: &Address) -> SendTo {
        let Address { full_name, company, line1, line2, city, region_code, postal_code, country_code, phone } =
            address.clone().tidy();
        SendTo {
            region_code,
            postal_code: Some(postal_code),
            city: Some(city),
            full_name: Some(full_name),
            company,
            line1: Some(line1),
            line2,
            phone,
            ..SendTo::country(country_code.parse().unwrap_or(Region::Elsewhere))
        }
    }

    /// Adds the place of a billing address.
    #[must_use]
    pub fn billed_to(self, billing: Option<Place>) -> SendTo {
        let Some(place) = billing else { return self };
        SendTo {
            billing_country_code: Some(place.country_code),
            billing_region_code: place.region_code,
            billing_postal_code: place.postal_code,
            billing_city: place.city,
            ..self
        }
    }

    /// Returns the place of the billing address, if one is given.
    pub fn billing_place(&self) -> Option<Place> {
        Some(Place {
            country_code: self.billing_country_code?,
            region_code: self.billing_region_code.clone(),
            postal_code: self.billing_postal_code.clone(),
            city: self.billing_city.clone(),
        })
    }

    /// Trims the texts, and drops the blank ones. Errors: 422 for an unknown country or a text that is too long.
    pub fn checked(&self) -> Result<SendTo, Error> {
        let mut to = SendTo { country_code: self.country_code.checked()?, ..self.clone() };
        let SendTo { region_code, postal_code, city, full_name, company, line1, line2, phone, .. } = &mut to;
        for text in [region_code, postal_code, city, full_name, company, line1, line2, phone] {
            *text = text.as_deref().map(str::trim).filter(|text| !text.is_empty()).map(str::to_owned);
        }
        service::validate(&to)?;
        to.billing_country_code = to.billing_country_code.map(Region::checked).transpose()?;
        let billing = [&to.billing_region_code, &to.billing_postal_code, &to.billing_city];
        if to.billing_country_code.is_none() && billing.iter().any(|part| part.is_some()) {
            return Err(Error::invalid("billing_country_code", "required", "a billing address needs a country"));
        }
        Ok(to)
    }

    /// Returns the place that decides the zone and the tax. Errors: as [`SendTo::checked`].
    pub fn place(&self) -> Result<Place, Error> {
        let SendTo { country_code, region_code, postal_code, city, .. } = self.checked()?;
        Ok(Place { country_code, region_code, postal_code, city })
    }
}

/// Shipping cost, tax and grand total of a cart for one address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Quote {
    /// Shipping after discounts, and taxes.
    #[serde(flatten)]
    pub charges: Charges,
    /// Amount to pay: the cart's total after discounts, plus shipping and any tax that prices do not include.
    pub total: Money,
    /// Discounts, shipping method and tax, per line. Absent only in the response of an earlier release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub breakdown: Option<PriceBreakdown>,
    /// Ids of the cart's lines, in the order of the breakdown's lines.
    #[serde(default)]
    pub item_ids: Vec<CartItemId>,
    /// The effect of the cart's discount codes at this address. Absent if it has none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discount_codes: Vec<CodeStatus>,
}

/// The quote for one cart in a batch request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CartQuote {
    /// Cart id.
    pub cart_id: CartId,
    /// The quote. Absent if the cart cannot be shipped to the country, or not with this shipping method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quote: Option<Quote>,
}

/// Quotes for several carts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QuoteList {
    /// The quotes, in no particular order.
    pub items: Vec<CartQuote>,
}
