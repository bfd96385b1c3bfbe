//! The ledger: the discounts and usage counts that one quote request or one checkout batch works with.

use std::collections::{BTreeSet, HashMap};

use cart_client::quotes::held_by_order;
use cart_client::staff_orders::DiscountUse;
use chrono::NaiveDate;
use database::{Command, Connection, Transaction};
use domain::{DiscountId, Money, OrderId};
use pricing::Discount;
use service::Error;

use super::model::{Customer, Refusal, Rule, Uses, code_key};
use super::repository::redemptions;
use super::repository::redemptions::{Counts, CustomerUses, NewRedemption, Wanted};

/// The discounts that some carts can use, and how often each has been used.
///
/// Without codes and without limited automatic discounts, creating a ledger sends no statement.
pub struct Ledger<'a> {
    automatic: &'a [Rule],
    counts: Counts,
    /// Live redemptions per discount and customer, before this batch. Only for discounts with a limit per customer, and
    /// for codes that are used up.
    by_customer: HashMap<(DiscountId, Customer), CustomerUses>,
    redeemed: Vec<NewRedemption>,
}

/// The discounts that one cart can use.
#[derive(Debug)]
pub struct Offers<'a> {
    /// The usable discounts, for `pricing::price`. Automatic ones come first. The others follow in the order of their
    /// codes, which they carry as their discount spells them.
    pub discounts: Vec<&'a Discount>,
    /// Each unusable code, as it was given, with the reason.
    pub refused: Vec<(String, Error)>,
}

impl<'a> Offers<'a> {
    /// Returns the usable discounts. Errors: that of the first unusable code.
    pub fn all_usable(self) -> Result<Vec<&'a Discount>, Error> {
        self.refused.into_iter().next().map_or(Ok(self.discounts), |(_, refusal)| Err(refusal))
    }
}

impl<'a> Ledger<'a> {
    /// Reads the ledger without locks. `codes` and `customers` are those of all carts, and may repeat.
    pub async fn read(
        db: &Connection,
        automatic: &'a [Rule],
        codes: &[String],
        customers: &[Customer],
    ) -> Result<Ledger<'a>, Error> {
        let counts = redemptions::read(db, &Wanted::of(automatic, codes)).await?;
        Ledger::with_customers(db, automatic, counts, customers).await
    }

    /// Like [`Ledger::read`], but first locks the limited discounts and single-use codes. Call it after locking the carts.
    pub async fn lock(
        tx: &Transaction,
        automatic: &'a [Rule],
        codes: &[String],
        customers: &[Customer],
    ) -> Result<Ledger<'a>, Error> {
        let counts = redemptions::lock(tx, &Wanted::of(automatic, codes)).await?;
        Ledger::with_customers(tx, automatic, counts, customers).await
    }

    /// Completes `counts` with these customers' uses.
    pub async fn with_customers(
        db: &Connection,
        automatic: &'a [Rule],
        counts: Counts,
        customers: &[Customer],
    ) -> Result<Ledger<'a>, Error> {
        let rules = automatic.iter().chain(counts.codes.values().map(|code| &code.rule));
        let used_up = counts.codes.values().filter(|code| {
            let used = counts.used.get(&code.rule.discount.id).copied().unwrap_or(0);
            code.is_spent || code.rule.limits.total.is_some_and(|limit| used >= limit)
        });
        let rules = rules.filter(|rule| rule.limits.per_customer.is_some()).chain(used_up.map(|code| &code.rule));
        let limited: BTreeSet<DiscountId> = rules.map(|rule| rule.discount.id).collect();
        let by_customer = redemptions::count_by_customer(db, &limited, customers).await?;
        Ok(Ledger { automatic, counts, by_customer, redeemed: Vec::new() })
    }

    /// Returns the discounts that a cart with these codes can use on this day of the shop's time zone. Without a
    /// customer, limits per customer are not checked.
    pub fn offers(&self, codes: &[String], customer: Option<&Customer>, today: NaiveDate) -> Offers<'_> {
        let usable = self.automatic.iter().filter(|rule| self.check(rule, None, customer, today).is_ok());
        let mut offers = Offers { discounts: usable.map(|rule| &rule.discount).collect(), refused: Vec::new() };
        for code in codes {
            let key = code_key(code);
            let found = self.counts.codes.get(&key).ok_or(Refusal::Unknown).and_then(|found| {
                if offers.discounts.iter().any(|offered| offered.id == found.rule.discount.id) {
                    return Err(Refusal::AlreadyApplied);
                }
                self.check(&found.rule, Some(&key), customer, today).map(|()| &found.rule.discount)
            });
            match found {
                Ok(discount) => offers.discounts.push(discount),
                Err(refusal) => offers.refused.push((code.clone(), self.explain(refusal, code, customer))),
            }
        }
        offers
    }

    /// Returns the error for a code. If the customer's unpaid order has the use that is missing, the error says so.
    fn explain(&self, refusal: Refusal, code: &str, customer: Option<&Customer>) -> Error {
        let error = refusal.error(code);
        let uses = self.counts.codes.get(&code_key(code)).zip(customer).and_then(|(found, customer)| {
            self.by_customer.get(&(found.rule.discount.id, customer.clone())).filter(|uses| uses.is_held)
        });
        match (refusal, uses) {
            (Refusal::CustomerLimit | Refusal::Exhausted, Some(uses)) => held_by_order(error, code, uses.own_order),
            _ => error,
        }
    }

    fn check(
        &self,
        rule: &Rule,
        key: Option<&str>,
        customer: Option<&Customer>,
        today: NaiveDate,
    ) -> Result<(), Refusal> {
        let id = rule.discount.id;
        let by_customer = customer.filter(|_| rule.limits.per_customer.is_some()).map_or(0, |customer| {
            let stored = self.by_customer.get(&(id, customer.clone())).map_or(0, |uses| uses.count);
            let new = self.redeemed.iter().filter(|new| new.discount_id == id && new.customer.is_same(customer));
            stored.saturating_add(u32::try_from(new.count()).unwrap_or(u32::MAX))
        });
        let uses = Uses {
            total: self.counts.used.get(&id).copied().unwrap_or(0),
            by_customer,
            code_is_spent: key.and_then(|key| self.counts.codes.get(key)).is_some_and(|code| code.is_spent),
        };
        rule.check(today, uses)
    }

    /// Counts the discounts of a new order. Call it once nothing can refuse the order any more.
    pub fn redeem(&mut self, order_id: OrderId, order_total: Money, uses: &[DiscountUse], customer: &Customer) {
        for applied in uses {
            *self.counts.used.entry(applied.id).or_default() += 1;
            let single_use_code = applied.code.as_deref().map(code_key).and_then(|key| {
                self.counts.codes.get_mut(&key).filter(|code| code.single_use)?.is_spent = true;
                Some(key)
            });
            self.redeemed.push(NewRedemption {
                order_id,
                discount_id: applied.id,
                single_use_code: single_use_code.or_else(|| applied.app_key.as_deref().map(redemptions::code_of_key)),
                customer: customer.clone(),
                discounted: applied.amount,
                order_total,
            });
        }
    }

    /// Returns the commands that store the redemptions; none if there are none.
    pub fn commands(&self) -> Vec<Command<'_>> {
        redemptions::hold(&self.redeemed)
    }
}
