//! Rules for using a discount: dates, limits and the states of a redemption. No I/O.

use cart_client::discounts::{DiscountStatus, DiscountTerms, MAX_CODE_CHARS};
use cart_client::quotes::{below_quantity, below_subtotal};
use chrono::NaiveDate;
use domain::{CategoryId, DiscountId, DiscountValue, ProductGroupId, ProductId, UserId};
use pricing::{BuyXGetY, Discount, Selection, Skipped};
use service::{Error, email_address};

/// The usage limits of a discount.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Limits {
    /// Maximum number of live redemptions.
    pub total: Option<u32>,
    /// Maximum number of live redemptions of one customer.
    pub per_customer: Option<u32>,
}

/// The live redemptions that count against one more use.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Uses {
    /// Those of the discount.
    pub total: u32,
    /// Those of the discount with the customer's account or email address.
    pub by_customer: u32,
    /// Whether the entered code is for a single use and has one.
    pub code_is_spent: bool,
}

/// The reason why a code cannot be used, whatever the cart contains.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Refusal {
    /// The code does not exist, or its discount is disabled.
    Unknown,
    /// The discount starts on this day.
    NotStarted(NaiveDate),
    /// The discount has ended.
    Expired,
    /// The discount or the single-use code has no use left.
    Exhausted,
    /// The customer has no use left.
    CustomerLimit,
    /// The cart has another code of the same discount.
    AlreadyApplied,
}

/// Decides whether a discount may be used once more.
pub fn check_limits(limits: Limits, uses: Uses) -> Result<(), Refusal> {
    if uses.code_is_spent || limits.total.is_some_and(|limit| uses.total >= limit) {
        return Err(Refusal::Exhausted);
    }
    if limits.per_customer.is_some_and(|limit| uses.by_customer >= limit) {
        return Err(Refusal::CustomerLimit);
    }
    Ok(())
}

/// The state of one order's use of one discount. Checkout creates it as `Held`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, domain::Named)]
pub enum Redemption {
    /// The order is pending.
    Held,
    /// The order is confirmed.
    Confirmed,
    /// The order failed or was cancelled.
    Released,
}

/// An order event that affects a redemption.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Settlement {
    /// `OrderConfirmed`.
    Confirm,
    /// `ReopenRequested` or `DiscountReleaseRequested`.
    Release,
}

impl Redemption {
    /// Returns the state after an event. A release is final, so neither the order of events nor duplicates matter.
    pub fn next(self, event: Settlement) -> Redemption {
        match (self, event) {
            (Redemption::Held | Redemption::Confirmed, Settlement::Confirm) => Redemption::Confirmed,
            (Redemption::Held | Redemption::Confirmed, Settlement::Release)
            | (Redemption::Released, Settlement::Confirm | Settlement::Release) => Redemption::Released,
        }
    }

    /// Returns whether the redemption counts against limits.
    pub fn is_live(self) -> bool {
        self != Redemption::Released
    }
}

/// A customer whose uses are counted. Each guest is a new user, so the email address counts too.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Customer {
    pub(super) user: UserId,
    pub(super) email: String,
}

impl Customer {
    /// Identifies the customer with this account and any spelling of this email address, which may be empty.
    pub fn new(user: UserId, email: &str) -> Customer {
        if email.is_empty() {
            // Customers without an address must not share their uses.
            return Customer { user, email: user.to_string() };
        }
        Customer { user, email: email_address::normalize(email).to_lowercase() }
    }

    pub(super) fn is_same(&self, other: &Customer) -> bool {
        self.user == other.user || self.email == other.email
    }
}

/// A discount with the conditions that do not depend on the cart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rule {
    /// Its value, and its conditions on the cart.
    pub discount: Discount,
    /// First day, in the shop's time zone.
    pub starts_on: Option<NaiveDate>,
    /// Last day, in the shop's time zone.
    pub ends_on: Option<NaiveDate>,
    /// Its usage limits.
    pub limits: Limits,
    /// Whether an admin has disabled it.
    pub disabled: bool,
}

fn selection(products: &[ProductId], groups: &[ProductGroupId], categories: &[CategoryId]) -> Option<Selection> {
    let selection = Selection {
        product_ids: products.iter().copied().collect(),
        group_ids: groups.iter().copied().collect(),
        category_ids: categories.iter().copied().collect(),
    };
    (selection != Selection::default()).then_some(selection)
}

impl Rule {
    /// Builds an enabled rule. Returns `None` if the terms have no value.
    pub(super) fn new(id: DiscountId, terms: &DiscountTerms) -> Option<Rule> {
        let buy_x_get_y = match &terms.buy_x_get_y {
            None => None,
            Some(offer) => Some(BuyXGetY {
                buy: offer.buy_quantity.unsigned_abs().try_into().ok()?,
                get: offer.get_quantity.unsigned_abs().try_into().ok()?,
                max_per_order: offer.max_per_order.map(i32::unsigned_abs),
                selection: selection(&offer.product_ids, &offer.product_group_ids, &offer.category_ids),
                agreed_units: Vec::new(),
            }),
        };
        let discount = Discount {
            id,
            name: terms.name.clone(),
            code: terms.code.clone(),
            app: None,
            target: terms.target,
            value: terms.percent.map(DiscountValue::Percent).or(terms.amount.map(DiscountValue::Amount))?,
            priority: terms.priority,
            combinable: terms.combinable,
            selection: selection(&terms.product_ids, &terms.product_group_ids, &terms.category_ids),
            exclude_sale_items: terms.exclude_sale_items,
            buy_x_get_y,
            country_codes: terms.country_codes.clone(),
            min_subtotal: terms.min_subtotal,
            min_quantity: terms.min_quantity.map(i32::unsigned_abs),
        };
        let limits = Limits {
            total: terms.usage_limit.map(i32::unsigned_abs),
            per_customer: terms.per_customer_limit.map(i32::unsigned_abs),
        };
        Some(Rule { discount, starts_on: terms.starts_on, ends_on: terms.ends_on, limits, disabled: false })
    }

    /// Returns whether the discount has a usage limit of either kind.
    pub fn is_limited(&self) -> bool {
        self.limits != Limits::default()
    }

    /// Decides whether the discount may be used once more on this day.
    pub fn check(&self, today: NaiveDate, uses: Uses) -> Result<(), Refusal> {
        match (self.starts_on, self.ends_on) {
            _ if self.disabled => Err(Refusal::Unknown),
            (Some(first), _) if today < first => Err(Refusal::NotStarted(first)),
            (_, Some(last)) if today > last => Err(Refusal::Expired),
            _ => check_limits(self.limits, uses),
        }
    }

    /// Returns the status of a discount with `used` live redemptions.
    pub fn status(&self, today: NaiveDate, used: u32) -> DiscountStatus {
        match self.check(today, Uses { total: used, ..Uses::default() }) {
            Ok(()) | Err(Refusal::CustomerLimit | Refusal::AlreadyApplied) => DiscountStatus::Active,
            Err(Refusal::Unknown) => DiscountStatus::Disabled,
            Err(Refusal::NotStarted(_)) => DiscountStatus::Scheduled,
            Err(Refusal::Expired) => DiscountStatus::Expired,
            Err(Refusal::Exhausted) => DiscountStatus::Exhausted,
        }
    }
}

/// Trims an entered code. Errors: 422 if it cannot be a code.
pub fn checked_code(entered: &str) -> Result<String, Error> {
    let code = entered.trim();
    if (1..=MAX_CODE_CHARS).contains(&code.chars().count()) && !code.contains(char::is_control) {
        return Ok(code.to_owned());
    }
    Err(Error::invalid("code", "invalid", format!("must be 1 to {MAX_CODE_CHARS} printable characters")))
}

/// Returns the form in which codes are compared. Lower case comes first, so that `ẞ`, `ß` and `SS` match.
pub fn code_key(code: &str) -> String {
    code.trim().to_lowercase().to_uppercase()
}

impl Refusal {
    /// Returns the 409 error for this code.
    pub fn error(self, code: &str) -> Error {
        match self {
            Refusal::Unknown => Error::conflict("discount_code_not_found", format!("the code {code} is not valid")),
            Refusal::NotStarted(day) => {
                Error::conflict("discount_not_started", format!("the code {code} is valid from {day}"))
            }
            Refusal::Expired => Error::conflict("discount_expired", format!("the code {code} has expired")),
            Refusal::Exhausted => Error::conflict("discount_exhausted", format!("the code {code} has been used up")),
            Refusal::CustomerLimit => {
                Error::conflict("discount_customer_limit", format!("you have reached your limit for the code {code}"))
            }
            Refusal::AlreadyApplied => Error::conflict(
                "discount_already_applied",
                format!("the cart already has another code for the same discount as {code}"),
            ),
        }
    }
}

/// Returns the 409 error for a usable code that does not apply to the cart.
pub fn skipped_error(code: &str, skipped: Skipped) -> Error {
    match skipped {
        Skipped::OtherCurrency => {
            Error::conflict("discount_currency", format!("the code {code} is not valid in the cart's currency"))
        }
        Skipped::OtherCountry => {
            Error::conflict("discount_country", format!("the code {code} is valid only for certain shipping countries"))
        }
        Skipped::NoEligibleProducts => Error::conflict(
            "discount_no_eligible_products",
            format!("the code {code} does not apply to any product in the cart"),
        ),
        Skipped::SaleItems => {
            Error::conflict("discount_sale_items", format!("the code {code} does not apply to items on sale"))
        }
        Skipped::BelowSubtotal(minimum) => below_subtotal(code, minimum),
        Skipped::BelowQuantity(minimum) => below_quantity(code, minimum),
        Skipped::NotCombinable => Error::conflict(
            "discount_not_combinable",
            format!("the code {code} cannot be combined with another discount that saves at least as much"),
        ),
        Skipped::NothingToSave => {
            Error::conflict("discount_nothing_to_save", format!("the code {code} saves nothing on this cart"))
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::DiscountTarget;

    use super::*;

    #[test]
    fn the_first_and_the_last_day_are_included() {
        let day = |day| NaiveDate::from_ymd_opt(2030, 5, day).unwrap();
        let terms = DiscountTerms {
            percent: "10".parse().ok(),
            starts_on: Some(day(2)),
            ends_on: Some(day(3)),
            ..DiscountTerms::new(DiscountTarget::Order)
        };
        let rule = Rule::new(DiscountId::new(), &terms).unwrap();
        let results = [1, 2, 3, 4].map(|today| rule.check(day(today), Uses::default()));
        assert_eq!(results, [Err(Refusal::NotStarted(day(2))), Ok(()), Ok(()), Err(Refusal::Expired)]);
    }
}
