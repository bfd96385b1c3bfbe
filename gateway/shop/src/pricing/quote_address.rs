//! The address of a quote, which a client gives whole or in parts.

use cart_client::SendTo;
use graphql::InputObject;
use service::Error;

use super::destinations::region;

/// An address, as far as the shopper has entered it. The rates and taxes of apps may depend on each part.
#[derive(Debug, Clone, Default, InputObject)]
pub struct QuoteAddressInput {
    /// ISO 3166-1 alpha-2 country code, e.g. DE.
    country_code: String,
    /// The recipient's full name, up to 200 characters.
    full_name: Option<String>,
    /// The recipient's company, up to 200 characters.
    company: Option<String>,
    /// Street and house number, up to 200 characters.
    line1: Option<String>,
    /// The second address line, up to 200 characters.
    line2: Option<String>,
    /// The city, up to 100 characters.
    city: Option<String>,
    /// The state or province, up to 100 characters.
    region_code: Option<String>,
    /// The postal code, up to 20 characters.
    postal_code: Option<String>,
    /// The recipient's phone number, up to 40 characters.
    phone: Option<String>,
}

/// Joins the arguments of a quote. They are checked here, so that one invalid address does not fail its whole batch.
pub fn send_to(
    country_code: Option<String>,
    region_code: Option<String>,
    postal_code: Option<String>,
    city: Option<String>,
    address: Option<QuoteAddressInput>,
) -> Result<SendTo, Error> {
    let either = |name: &str, part: Option<String>, of_address: Option<String>| match (part, of_address) {
        (Some(one), Some(other)) if !one.eq_ignore_ascii_case(&other) => {
            Err(Error::invalid(name, "invalid", "differs from `address`; give only one of them"))
        }
        (part, of_address) => Ok(of_address.or(part)),
    };
    let country = either("country_code", country_code, address.as_ref().map(|it| it.country_code.clone()))?
        .ok_or_else(|| Error::invalid("country_code", "required", "give `countryCode` or `address`"))?;
    let address = address.unwrap_or_default();
    let to = SendTo {
        region_code: either("region_code", region_code, address.region_code)?,
        postal_code: either("postal_code", postal_code, address.postal_code)?,
        city: either("city", city, address.city)?,
        full_name: address.full_name,
        company: address.company,
        line1: address.line1,
        line2: address.line2,
        phone: address.phone,
        ..SendTo::country(region(Some(&country))?)
    };
    to.checked()
}
