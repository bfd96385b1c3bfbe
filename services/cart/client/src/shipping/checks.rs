//! The rules for a method's terms. They are in the client so that an import can check terms before it saves any.

use domain::{Currency, MAX_TAX_CLASS_CHARS, Money, tax_class_key};
use service::Error;

use super::{
    MAX_CLASS_PRICES, MAX_DAYS, MAX_DESCRIPTION_CHARS, MAX_NAME_CHARS, MAX_WEIGHT_GRAMS, ShippingTerms, Surcharges,
};

impl ShippingTerms {
    /// Returns the terms as a zone in this currency stores them. The pickup place is not checked. Errors: 422.
    pub fn checked(self, currency: Currency) -> Result<ShippingTerms, Error> {
        let surcharges = checked_surcharges(self.surcharges, currency)?;
        let terms = ShippingTerms { name: tidy(self.name), description: tidy(self.description), surcharges, ..self };
        check(&terms, currency)?;
        Ok(terms)
    }
}

fn tidy(text: Option<String>) -> Option<String> {
    text.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty())
}

/// Checks surcharges, and trims their classes. `None` if they have no amount and no limit.
fn checked_surcharges(surcharges: Option<Surcharges>, currency: Currency) -> Result<Option<Surcharges>, Error> {
    let has_effect = |it: &Surcharges| it.item_price.is_some() || !it.classes.is_empty() || it.listed_classes_only;
    let Some(mut surcharges) = surcharges.filter(has_effect) else { return Ok(None) };
    let invalid = |code, message: String| Err(Error::invalid("surcharges", code, message));
    if surcharges.classes.len() > MAX_CLASS_PRICES {
        return invalid("too_many", format!("can have at most {MAX_CLASS_PRICES} shipping classes"));
    }
    if surcharges.amounts_mut().any(|amount| amount.is_negative() || amount.currency() != currency) {
        return invalid("invalid", format!("each price must be 0 or more, in {currency}"));
    }
    let mut seen = Vec::new();
    for class in &mut surcharges.classes {
        class.shipping_class = tidy(class.shipping_class.take());
        let name = class.shipping_class.as_deref();
        if name.is_some_and(|name| name.chars().count() > MAX_TAX_CLASS_CHARS || name.contains(char::is_control)) {
            return invalid(
                "invalid",
                format!("a shipping class is one line of at most {MAX_TAX_CLASS_CHARS} characters"),
            );
        }
        if seen.contains(&name.map(tax_class_key)) {
            return invalid("duplicate", format!("list {} only once", name.unwrap_or("products without a class")));
        }
        seen.push(name.map(tax_class_key));
    }
    Ok(Some(surcharges))
}

fn check(terms: &ShippingTerms, currency: Currency) -> Result<(), Error> {
    if terms.location_id.is_some() && !terms.pickup {
        return Err(Error::invalid("location_id", "invalid", "only a pickup method has a location"));
    }
    if terms.pickup_place.is_some() && !terms.pickup {
        return Err(Error::invalid("pickup_place", "invalid", "only a pickup method has a pickup place"));
    }
    let texts: [(&str, &Option<String>, usize, &[char]); 2] = [
        ("name", &terms.name, MAX_NAME_CHARS, &[]),
        ("description", &terms.description, MAX_DESCRIPTION_CHARS, &['\n', '\r', '\t']),
    ];
    for (field, text, max, allowed) in texts {
        let text = text.as_deref().unwrap_or_default();
        if domain::rules::length(text) > max {
            return Err(Error::invalid(field, "too_long", format!("must be at most {max} characters")));
        }
        if text.contains(|character: char| character.is_control() && !allowed.contains(&character)) {
            return Err(Error::invalid(field, "invalid", "must not contain control characters"));
        }
    }
    for (field, amount) in [
        ("price", Some(terms.price)),
        ("free_from", terms.free_from),
        ("min_subtotal", terms.min_subtotal),
        ("max_subtotal", terms.max_subtotal),
    ] {
        if amount.is_some_and(|amount| amount.is_negative() || amount.currency() != currency) {
            return Err(Error::invalid(field, "invalid", format!("must be 0 or more, in {currency}")));
        }
    }
    for (field, number, max) in [
        ("min_weight_grams", terms.min_weight_grams, MAX_WEIGHT_GRAMS),
        ("max_weight_grams", terms.max_weight_grams, MAX_WEIGHT_GRAMS),
        ("min_days", terms.min_days, MAX_DAYS),
        ("max_days", terms.max_days, MAX_DAYS),
    ] {
        if number.is_some_and(|number| !(0..=max).contains(&number)) {
            return Err(Error::invalid(field, "invalid", format!("must be from 0 to {max}")));
        }
    }
    for (field, min, max) in [
        ("max_weight_grams", terms.min_weight_grams.map(i64::from), terms.max_weight_grams.map(i64::from)),
        ("max_subtotal", terms.min_subtotal.map(Money::minor), terms.max_subtotal.map(Money::minor)),
        ("max_days", terms.min_days.map(i64::from), terms.max_days.map(i64::from)),
    ] {
        if min.zip(max).is_some_and(|(min, max)| min > max) {
            return Err(Error::invalid(field, "invalid", "must not be less than the minimum"));
        }
    }
    Ok(())
}
