//! The cost of a flat rate, such as `12 + 2 * [qty]`. Expression crates evaluate a formula, but do not reduce it to a
//! base and an amount per item.

use rust_decimal::Decimal;

/// A base and an amount per item.
type Cost = (Decimal, Decimal);

/// Bounds the nesting of parentheses.
const MAX_CHARS: usize = 200;

/// `None` for any other formula, such as one with a percentage. An empty one costs nothing.
pub fn parse(text: &str) -> Option<Cost> {
    let text = text.to_lowercase().replace(char::is_whitespace, "").replace(',', ".").replace("[qty]", "q");
    let mut rest = Some(if text.is_empty() { "0" } else { &text }).filter(|text| text.len() <= MAX_CHARS)?;
    sum(&mut rest).filter(|(base, per_item)| rest.is_empty() && *base >= Decimal::ZERO && *per_item >= Decimal::ZERO)
}

/// Consumes the next character if it is one of these.
fn take(rest: &mut &str, signs: &str) -> Option<char> {
    let sign = rest.chars().next().filter(|&sign| signs.contains(sign))?;
    *rest = &rest[1..];
    Some(sign)
}

fn sum(rest: &mut &str) -> Option<Cost> {
    let mut cost = product(rest)?;
    while let Some(sign) = take(rest, "+-") {
        let next = scaled(product(rest)?, if sign == '-' { Decimal::NEGATIVE_ONE } else { Decimal::ONE })?;
        cost = (cost.0.checked_add(next.0)?, cost.1.checked_add(next.1)?);
    }
    Some(cost)
}

fn product(rest: &mut &str) -> Option<Cost> {
    let mut cost = factor(rest)?;
    while let Some(sign) = take(rest, "*/") {
        cost = match (sign, factor(rest)?) {
            ('/', (divisor, per_item)) if per_item.is_zero() => scaled(cost, Decimal::ONE.checked_div(divisor)?)?,
            ('*', (number, per_item)) if per_item.is_zero() => scaled(cost, number)?,
            ('*', next) if cost.1.is_zero() => scaled(next, cost.0)?,
            _ => return None,
        };
    }
    Some(cost)
}

fn factor(rest: &mut &str) -> Option<Cost> {
    match take(rest, "q(") {
        Some('q') => Some((Decimal::ZERO, Decimal::ONE)),
        Some(_) => sum(rest).filter(|_| take(rest, ")").is_some()),
        None => {
            let (number, after) =
                rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len()));
            *rest = after;
            Some((number.parse().ok()?, Decimal::ZERO))
        }
    }
}

fn scaled((base, per_item): Cost, factor: Decimal) -> Option<Cost> {
    Some((base.checked_mul(factor)?, per_item.checked_mul(factor)?))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_formula_is_a_base_and_an_amount_per_item_or_is_refused() {
        let parse = |text| super::parse(text).map(|(base, each)| format!("{} {}", base.normalize(), each.normalize()));
        for (text, cost) in
            [("", "0 0"), ("4,12", "4.12 0"), ("12 + 2 * [qty]", "12 2"), ("5 + ([QTY] - 1) * 3 / 2", "3.5 1.5")]
        {
            assert_eq!(parse(text).as_deref(), Some(cost), "{text}");
        }
        for text in
            ["[fee percent=\"10\"]", "[cost] * 0.1", "[qty] * [qty]", "([qty] - 1) * 2", "1 / 0", "(1", "5 €", "1 +"]
        {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
