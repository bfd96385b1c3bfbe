//! The terms of all price lists at one revision, and the choice of those that apply to a shopper. No I/O.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use domain::{CategoryId, Currency, CustomerGroupId, Market, PriceListId, SellerRate};
use products_client::price_lists::{Number, PriceListTerms};
use products_client::prices::{ListMarket, PriceMarkets};
use serde::Deserialize;
use sha2::{Digest, Sha256};

/// Changes with the rules of `resolve`, so that the price indexes of an earlier release are not used.
const RULES_VERSION: &str = "2";

/// The terms that a price list had for some time.
#[derive(Debug, Clone, Deserialize)]
pub struct List {
    pub id: PriceListId,
    /// The book's revision when the list or one of its prices last changed.
    pub revision: i64,
    pub terms: PriceListTerms,
    /// When the terms were saved.
    pub since: DateTime<Utc>,
    /// When the terms were replaced or the list was deleted.
    pub until: Option<DateTime<Utc>>,
}

impl List {
    pub fn is_dated(&self) -> bool {
        self.terms.starts_at.or(self.terms.ends_at).is_some()
    }

    fn opens_market(&self) -> bool {
        self.terms.customer_group_id.is_none() && self.terms.min_quantity == 1 && self.terms.percent_off.is_none()
    }

    /// Whether the list sets regular prices. All other lists can only lower them.
    pub fn is_regular(&self) -> bool {
        self.opens_market() && !self.is_dated()
    }

    /// The rate that converts the merchant's amounts. An exchange rate from a former currency of the shop is void.
    fn rate(&self, shop: Currency) -> Option<SellerRate> {
        let exchange_rate = self.terms.exchange_rate.filter(|_| self.terms.converts_from == Some(shop));
        exchange_rate.or(self.terms.invoice_rate).map(|rate| SellerRate { currency: shop, rate: rate.0 })
    }

    /// The number of countries in which the list applies.
    pub fn reach(&self) -> usize {
        if self.terms.country_codes.is_empty() { usize::MAX } else { self.terms.country_codes.len() }
    }

    /// The list's start and end, if they have passed.
    pub fn passed_dates(&self, now: DateTime<Utc>) -> impl Iterator<Item = DateTime<Utc>> {
        [self.terms.starts_at, self.terms.ends_at].into_iter().flatten().filter(move |at| *at <= now)
    }
}

/// All price lists, without their fixed prices.
#[derive(Debug, Default)]
pub struct Book {
    pub revision: i64,
    /// The existing lists: those with the fewest countries first, and then the newest.
    pub current: Vec<List>,
    past: Vec<List>,
}

impl Book {
    pub fn new(revision: i64, mut lists: Vec<List>) -> Book {
        lists.sort_by_key(|list| (list.reach(), Reverse(list.id)));
        let (current, past) = lists.into_iter().partition(|list| list.until.is_none());
        Book { revision, current, past }
    }

    /// Whether a customer's group can affect a price.
    pub fn has_groups(&self) -> bool {
        self.current.iter().any(|list| list.terms.customer_group_id.is_some())
    }

    /// Returns a number that changes whenever a list starts or ends.
    pub fn epoch(&self, now: DateTime<Utc>) -> u64 {
        let latest = self.current.iter().flat_map(|list| list.passed_dates(now)).max();
        latest.map_or(0, |at| at.timestamp_micros().cast_unsigned())
    }

    pub fn markets(&self, shop: Currency, now: DateTime<Utc>) -> PriceMarkets {
        let lists = self.current.iter().filter(|list| !list.terms.has_ended(now)).map(|list| ListMarket {
            currency: list.terms.currency_code,
            country_codes: list.terms.country_codes.clone(),
            starts_at: list.terms.starts_at,
            ends_at: list.terms.ends_at,
            opens_market: list.opens_market(),
            is_for_group: list.terms.customer_group_id.is_some(),
            rate: list.rate(shop),
        });
        PriceMarkets { revision: self.revision, lists: lists.collect() }
    }

    /// Returns the foreign currencies in which some shopper can buy, now or from a list's start, without a rate for invoices.
    pub fn without_invoice_rate(self: &Arc<Book>, shop: Currency, now: DateTime<Utc>) -> BTreeSet<&'static str> {
        let lacks_rate = |List { terms, .. }: &&List| {
            let (now, everywhere) = (now.max(terms.starts_at.unwrap_or(now)), terms.country_codes.is_empty());
            terms.country_codes.iter().cloned().map(Some).chain(everywhere.then_some(None)).any(|country| {
                let selection =
                    Selection { currency: terms.currency_code, country, group: None, now, book: self.clone() };
                selection.exchange_rate(shop).is_none()
            })
        };
        let open = self.current.iter().filter(|list| list.opens_market() && !list.terms.has_ended(now));
        let foreign = open.filter(|list| list.terms.currency_code != shop);
        foreign.filter(lacks_rate).map(|list| list.terms.currency_code.code()).collect()
    }

    /// Returns the currency that the shopper chose, else that of a list that names the country, else the shop's.
    pub fn currency(&self, market: &Market, shop: Currency, now: DateTime<Utc>) -> Currency {
        let of_country =
            || market.country_code.as_ref().and_then(|code| self.markets(shop, now).currency_of(code, now));
        market.currency.or_else(of_country).unwrap_or(shop)
    }
}

/// The price lists of one shopper at one time.
#[derive(Debug, Clone)]
pub struct Selection {
    /// The currency in which the shopper pays.
    pub currency: Currency,
    pub country: Option<String>,
    pub(super) group: Option<CustomerGroupId>,
    pub now: DateTime<Utc>,
    pub(super) book: Arc<Book>,
}

impl Selection {
    fn matches(&self, list: &List) -> bool {
        let countries = &list.terms.country_codes;
        (list.terms.currency_code == self.currency || list.terms.all_currencies)
            && (countries.is_empty() || self.country.as_ref().is_some_and(|country| countries.contains(country)))
            && list.terms.customer_group_id.is_none_or(|group| self.group == Some(group))
    }

    /// The lists that apply now, to some quantity.
    pub(super) fn running(&self) -> Vec<&List> {
        self.book.current.iter().filter(|list| self.matches(list) && list.terms.is_running(self.now)).collect()
    }

    /// The lists that apply now or may have applied earlier.
    pub(super) fn started(&self) -> impl Iterator<Item = &List> {
        let all = self.book.current.iter().chain(&self.book.past);
        all.filter(|list| self.matches(list) && list.terms.starts_at.is_none_or(|start| start <= self.now))
    }

    pub(super) fn for_one_unit(&self) -> Vec<&List> {
        self.running().into_iter().filter(|list| list.terms.min_quantity == 1).collect()
    }

    /// Identifies the lists that set the price of one unit, in every process; `None` if there are none.
    pub fn key(&self) -> Option<String> {
        let lists = self.for_one_unit();
        let add = |hash: Sha256, list: &&List| hash.chain_update(list.id.0).chain_update(list.revision.to_be_bytes());
        (!lists.is_empty()).then(|| {
            hex::encode(
                &lists
                    .iter()
                    .fold(Sha256::new_with_prefix(RULES_VERSION).chain_update(self.currency.code()), add)
                    .finalize()[..16],
            )
        })
    }

    /// The categories on whose subcategories and rules the price of one unit depends.
    pub fn category_ids(&self) -> Vec<CategoryId> {
        categories_of(&self.for_one_unit())
    }

    /// The rate from the shop's currency to the shopper's, for invoices. A group's or a tier's rate is a discount.
    pub(super) fn exchange_rate(&self, shop: Currency) -> Option<Number> {
        let lists = self.running().into_iter().filter(|list| list.terms.currency_code == self.currency);
        lists.clone().find_map(|list| list.terms.invoice_rate).or_else(|| {
            let converting = lists.filter(|list| list.opens_market() && list.terms.converts_from == Some(shop));
            converting.min_by_key(|list| list.is_dated())?.terms.exchange_rate
        })
    }
}

/// The categories that the lists name, sorted by id.
pub fn categories_of(lists: &[&List]) -> Vec<CategoryId> {
    Vec::from_iter(BTreeSet::from_iter(lists.iter().flat_map(|list| list.terms.category_ids.iter().copied())))
}
