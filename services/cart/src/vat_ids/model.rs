//! The form of a VAT ID, and the conditions of reverse charge. No I/O.

use cart_client::{CheckoutCart, Region};
use events::{CartCheckoutInitiated, VatIdCheck};
use service::Error;
use shop_settings::Shop;

/// The prefixes of the EU's member states. Greece has `EL`.
const PREFIXES: &str = "AT BE BG CY CZ DE DK EE EL ES FI FR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK";

/// Maximum length of an entered VAT ID, with its separators.
const MAX_CHARS: usize = 30;

/// A well-formed EU VAT ID, in upper case and without separators.
#[derive(Debug)]
pub struct VatId(String);

impl VatId {
    fn parse(text: &str) -> Option<VatId> {
        let id = text.replace(|it: char| it.is_whitespace() || it == '.' || it == '-', "").to_ascii_uppercase();
        let (prefix, number) = id.split_at_checked(2)?;
        let prefix = if prefix == "GR" { "EL" } else { prefix };
        let is_valid = PREFIXES.split(' ').any(|known| known == prefix)
            && (2..=12).contains(&number.len())
            && number.bytes().all(|it| it.is_ascii_alphanumeric())
            && number.bytes().any(|it| it.is_ascii_digit());
        is_valid.then(|| VatId(format!("{prefix}{number}")))
    }

    /// Reads a shopper's input; `None` for a blank. Errors: 422.
    pub fn entered(text: &str) -> Result<Option<VatId>, Error> {
        let vat_id = VatId::parse(text);
        if text.chars().count() > MAX_CHARS || (vat_id.is_none() && !text.trim().is_empty()) {
            return Err(invalid("enter an EU VAT ID with its country prefix, such as DE123456789"));
        }
        Ok(vat_id)
    }

    /// Returns the seller's VAT ID, if the shop accepts those of buyers.
    pub fn of_seller(shop: &Shop) -> Option<VatId> {
        shop.seller.vat_id.as_deref().filter(|_| shop.reverse_charge).and_then(VatId::parse)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the prefix and the number.
    pub fn parts(&self) -> (&str, &str) {
        self.0.split_at(2)
    }

    fn country(&self) -> &str {
        match self.parts().0 {
            "EL" => "GR",
            prefix => prefix,
        }
    }
}

/// Returns the 422 error for a VAT ID that is malformed or not registered.
pub fn invalid(message: &'static str) -> Error {
    Error::unprocessable("vat_id_invalid", message)
}

/// Checks that a shop with reverse charge has an EU VAT ID, which its invoices must state. Errors: 422.
pub fn check_seller(shop: &Shop) -> Result<(), Error> {
    if shop.reverse_charge && VatId::of_seller(shop).is_none() {
        let message = "reverse charge needs the seller's EU VAT ID, such as DE123456789";
        return Err(Error::invalid("reverse_charge", "invalid", message));
    }
    Ok(())
}

/// Returns the country to which this buyer can order without VAT: that of a verified ID, unless it is the seller's.
pub fn reverse_charge_country(check: &VatIdCheck, shop: &Shop) -> Option<Region> {
    let (buyer, seller) = (VatId::parse(&check.vat_id)?, VatId::of_seller(shop)?);
    let is_abroad = buyer.country() != seller.country() && Some(buyer.country()) != shop.seller.country_code.as_deref();
    buyer.country().parse().ok().filter(|_| check.verified && is_abroad)
}

/// Returns whether a repeated checkout names the VAT ID of its open order, or leaves it out.
pub fn is_same(open: &CartCheckoutInitiated, input: &CheckoutCart) -> bool {
    let ordered = open.vat.buyer.as_ref().map(|check| check.vat_id.as_str());
    input
        .vat_id
        .as_deref()
        .is_none_or(|text| VatId::entered(text).is_ok_and(|id| id.as_ref().map(VatId::as_str) == ordered))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_vat_id_needs_an_eu_prefix_and_loses_its_separators() {
        for (text, id, country) in
            [("nl 8200.01-234\u{a0}b01", "NL820001234B01", "NL"), ("GR094259216", "EL094259216", "GR")]
        {
            let parsed = VatId::entered(text).unwrap().unwrap();
            assert_eq!((parsed.as_str(), parsed.country()), (id, country));
        }
        assert!(VatId::entered(" ").unwrap().is_none());
        for text in
            ["123456789", "GB123456789", "CHE123456789", "DE", "France", "DE1234567890123", "DÉ123", "DE12/3", "-"]
        {
            assert!(VatId::entered(text).is_err(), "{text}");
        }
    }
}
