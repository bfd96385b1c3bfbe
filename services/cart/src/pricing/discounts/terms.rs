//! Rules for editing a discount: valid terms and generated codes. No I/O.

use cart_client::discounts::{DiscountTerms, UpdateDiscount};
use chrono::Datelike;
use domain::{CategoryId, DiscountTarget, Percent};
use products_client::Category;
use service::{Error, validate};

/// The characters of generated codes. Of those that look alike, such as 0 and O or 5 and S, it has at most one.
const ALPHABET: &[u8] = b"34679ACDEFHJKMNPQRTWXY";
/// Random characters per generated code, which gives 53 bits.
const RANDOM_CHARS: usize = 12;

/// Trims the texts and checks the terms. Errors: 422 with the field.
pub fn checked(mut terms: DiscountTerms) -> Result<DiscountTerms, Error> {
    terms.name = terms.name.map(|name| name.trim().to_owned()).filter(|name| !name.is_empty());
    terms.code = terms.code.map(|code| code.trim().to_owned());
    validate(&terms)?;
    for code in &mut terms.country_codes {
        let message = format!("`{code}` is not a country; use its ISO 3166-1 code, such as DE");
        let country = addresses::country(code).ok_or_else(|| Error::invalid("country_codes", "invalid", message))?;
        country.code.clone_into(code);
    }
    terms.country_codes.sort_unstable();
    terms.country_codes.dedup();
    let invalid = |field: &str, message: &'static str| Err(Error::invalid(field, "invalid", message));
    for (field, text) in [("name", &terms.name), ("code", &terms.code)] {
        if text.as_ref().is_some_and(|text| text.contains(char::is_control)) {
            return invalid(field, "must not contain control characters");
        }
    }
    for (field, day) in [("starts_on", terms.starts_on), ("ends_on", terms.ends_on)] {
        if day.is_some_and(|day| !(1970..=9999).contains(&day.year())) {
            return invalid(field, "the year must be from 1970 to 9999");
        }
    }
    if terms.starts_on.zip(terms.ends_on).is_some_and(|(first, last)| last < first) {
        return invalid("ends_on", "must not be before the first day");
    }
    if terms.buy_x_get_y.is_some() && (terms.target != DiscountTarget::Product || terms.percent.is_none()) {
        return invalid("buy_x_get_y", "needs a percentage off products; 100 makes the units free");
    }
    match (terms.percent, terms.amount, terms.min_subtotal) {
        (None, None, _) | (Some(_), Some(_), _) => invalid("percent", "give either a percentage or an amount"),
        (Some(percent), _, _) if percent == Percent::ZERO => invalid("percent", "must be above 0"),
        (Some(percent), _, _) if percent.has_four_decimals() => invalid("percent", "can have at most three decimals"),
        (_, Some(amount), _) if amount.minor() <= 0 => invalid("amount", "must be above 0"),
        (_, _, Some(minimum)) if minimum.is_negative() => invalid("min_subtotal", "must not be negative"),
        (_, Some(amount), Some(minimum)) if amount.currency() != minimum.currency() => {
            invalid("min_subtotal", "must be in the currency of the amount")
        }
        _ => Ok(terms),
    }
}

/// Applies changes and checks the result. A new percentage replaces an amount, and the reverse.
pub fn updated(old: DiscountTerms, new: UpdateDiscount) -> Result<DiscountTerms, Error> {
    checked(DiscountTerms {
        target: new.target.unwrap_or(old.target),
        percent: new.percent.unwrap_or(old.percent.filter(|_| new.amount.flatten().is_none())),
        amount: new.amount.unwrap_or(old.amount.filter(|_| new.percent.flatten().is_none())),
        name: new.name.unwrap_or(old.name),
        code: new.code.unwrap_or(old.code),
        requires_code: new.requires_code.unwrap_or(old.requires_code),
        starts_on: new.starts_on.unwrap_or(old.starts_on),
        ends_on: new.ends_on.unwrap_or(old.ends_on),
        product_ids: new.product_ids.unwrap_or(old.product_ids),
        product_group_ids: new.product_group_ids.unwrap_or(old.product_group_ids),
        category_ids: new.category_ids.unwrap_or(old.category_ids),
        exclude_sale_items: new.exclude_sale_items.unwrap_or(old.exclude_sale_items),
        min_subtotal: new.min_subtotal.unwrap_or(old.min_subtotal),
        min_quantity: new.min_quantity.unwrap_or(old.min_quantity),
        buy_x_get_y: new.buy_x_get_y.unwrap_or(old.buy_x_get_y),
        country_codes: new.country_codes.unwrap_or(old.country_codes),
        usage_limit: new.usage_limit.unwrap_or(old.usage_limit),
        per_customer_limit: new.per_customer_limit.unwrap_or(old.per_customer_limit),
        combinable: new.combinable.unwrap_or(old.combinable),
        priority: new.priority.unwrap_or(old.priority),
    })
}

/// Checks that each chosen category exists. One that the discount already had may have been deleted since.
pub fn check_categories(chosen: &[CategoryId], before: &[CategoryId], all: &[Category]) -> Result<(), Error> {
    match chosen.iter().find(|id| !before.contains(id) && !all.iter().any(|category| category.id == **id)) {
        Some(id) => Err(Error::invalid("category_ids", "invalid", format!("the category {id} does not exist"))),
        None => Ok(()),
    }
}

/// Returns the prefix of generated codes in upper case. Errors: 422.
pub fn checked_prefix(prefix: Option<&str>) -> Result<String, Error> {
    let prefix = prefix.unwrap_or_default();
    if prefix.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_') {
        return Ok(prefix.to_ascii_uppercase());
    }
    Err(Error::invalid("prefix", "invalid", "use only ASCII letters, digits, hyphens and underscores"))
}

/// Generates a code with the thread's cryptographically secure generator.
pub fn random_code(prefix: &str) -> String {
    let random = (0..RANDOM_CHARS).map(|_| char::from(ALPHABET[rand::random_range(0..ALPHABET.len())]));
    prefix.chars().chain(random).collect()
}

#[cfg(test)]
mod tests {
    use domain::{Currency, DiscountTarget, Money};

    use super::*;

    fn ten_percent() -> DiscountTerms {
        DiscountTerms { percent: "10".parse().ok(), ..DiscountTerms::new(DiscountTarget::Order) }
    }

    #[test]
    fn invalid_terms_name_their_field() {
        let eur = |amount| Money::parse(amount, Currency::EUR).ok();
        let (first, last) = ("2030-05-02".parse().ok(), "2030-05-01".parse().ok());
        for (terms, field) in [
            (DiscountTerms { percent: None, ..ten_percent() }, "percent"),
            (DiscountTerms { amount: eur("1"), ..ten_percent() }, "percent"),
            (DiscountTerms { percent: Some(Percent::ZERO), ..ten_percent() }, "percent"),
            (DiscountTerms { percent: "1.2345".parse().ok(), ..ten_percent() }, "percent"),
            (DiscountTerms { percent: None, amount: eur("0"), ..ten_percent() }, "amount"),
            (DiscountTerms { code: Some(" ".into()), ..ten_percent() }, "code"),
            (DiscountTerms { name: Some("a\0b".into()), ..ten_percent() }, "name"),
            (DiscountTerms { usage_limit: Some(0), ..ten_percent() }, "usage_limit"),
            (DiscountTerms { starts_on: first, ends_on: last, ..ten_percent() }, "ends_on"),
        ] {
            assert_eq!(checked(terms).unwrap_err().fields[0].field, field);
        }
    }

    #[test]
    fn an_amount_replaces_a_percentage() {
        let amount = Money::parse("5", Currency::EUR).ok();
        let terms = updated(ten_percent(), UpdateDiscount { amount: Some(amount), ..Default::default() }).unwrap();
        assert_eq!((terms.percent, terms.amount), (None, amount));
    }
}
