//! Sales with dates. Each period becomes a price list. Terms and prices that staff have changed stay as they are.

use std::collections::{BTreeMap, HashMap, HashSet};

use catalogue_files::{self as file, Catalogue, Field, Issue, IssueCode, Sale, Severity};
use chrono::{DateTime, TimeDelta, Utc};
use domain::{Currency, PriceListId, ProductId};
use products::importing::price_lists::ListChange;
use products_client::Product;
use products_client::imports::FieldChange;
use products_client::price_lists::{MAX_PRICE_LISTS, Number, PriceChange, PriceListTerms};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use shop_settings::Shop;

/// Price lists that an import leaves free for staff.
const RESERVED_LISTS: usize = 20;

/// The sales that share a price list. Those that start first sort first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Period(Option<DateTime<Utc>>, Option<DateTime<Utc>>, String);

impl Period {
    fn of(sale: &Sale, currency: Currency) -> Period {
        Period(sale.starts_at, sale.ends_at, currency.code().to_owned())
    }

    /// Such as `from 2026-12-20 until 2027-01-06`, both days included.
    fn days(&self, shop: &Shop) -> String {
        let day = |at: DateTime<Utc>| at.with_timezone(&shop.time_zone).date_naive();
        let (first, last) = (self.0.map(day), self.1.map(|end| day(end - TimeDelta::seconds(1))));
        let parts = [first.map(|day| format!("from {day}")), last.map(|day| format!("until {day}"))];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    fn terms(&self, currency: Currency, shop: &Shop) -> PriceListTerms {
        PriceListTerms {
            name: format!("Sale {}", self.days(shop)),
            currency_code: currency,
            country_codes: Vec::new(),
            min_quantity: 1,
            category_ids: Vec::new(),
            customer_group_id: None,
            starts_at: self.0,
            ends_at: self.1,
            percent_off: None,
            all_currencies: currency == shop.currency,
            exchange_rate: None,
            invoice_rate: None,
            round_to: None,
            price_ending: None,
            converts_from: None,
        }
    }

    /// Whether a list still applies as it was imported. Another name does not matter.
    fn is_unedited(&self, terms: &PriceListTerms, shop: &Shop) -> bool {
        let (name, all_currencies) = (terms.name.clone(), terms.all_currencies);
        *terms == PriceListTerms { name, all_currencies, ..self.terms(terms.currency_code, shop) }
    }
}

/// The lists that imports created; `None` for one that staff have deleted.
pub type Lists = HashMap<Period, Option<(PriceListId, PriceListTerms)>>;

/// The earlier sales of a batch's variants, and the changes that the batch plans.
#[derive(Debug, Default)]
pub struct Sales {
    pub lists: Lists,
    /// The sale with which each variant was last imported.
    pub imported: HashMap<ProductId, (Period, Decimal)>,
    /// The variants' prices in all lists.
    pub prices: HashMap<(ProductId, PriceListId), Decimal>,
    pub list_changes: BTreeMap<Period, ListChange>,
    /// Changes to `imported`.
    pub records: Vec<(ProductId, Option<(Period, Decimal)>)>,
}

impl Sales {
    /// Plans the sale of an accepted row, and returns its change.
    pub fn plan(
        &mut self,
        row: &file::Variant,
        variant: &Product,
        shop: &Shop,
        notices: &mut Vec<String>,
    ) -> Option<FieldChange> {
        let (id, currency) = (variant.id, variant.price.currency());
        let last = self.imported.get(&id).cloned();
        let now = row.sale.value().map(|sale| (Period::of(sale, currency), sale.price.decimal()));
        if row.sale.is_absent() || now == last {
            return None;
        }
        let imported_in = |period: &Period| last.as_ref().filter(|last| last.0 == *period).map(|last| last.1);
        for (period, _) in last.iter().chain(&now) {
            let Some(Some((list, terms))) = self.lists.get(period) else { continue };
            let price = self.prices.get(&(id, *list)).copied();
            if !period.is_unedited(terms, shop) || (price.is_some() && price != imported_in(period)) {
                notices.push(format!("Kept as edited in Prost: the price list \"{}\".", terms.name));
                return None;
            }
        }
        let is_kept = |period: &Period| now.as_ref().is_some_and(|now| now.0 == *period);
        let has_price = |period: &Period| matches!(self.lists.get(period), Some(Some((list, _))) if self.prices.contains_key(&(id, *list)));
        let removed = last.as_ref().filter(|(period, _)| !is_kept(period) && has_price(period));
        let is_deleted = |period: &Period| {
            matches!(self.lists.get(period), Some(None)) || (imported_in(period).is_some() && !has_price(period))
        };
        let added = now.as_ref().filter(|(period, _)| !is_deleted(period));
        if let (Some((period, _)), None) = (&now, added) {
            notices.push(format!("The sale {} was deleted in Prost, and stays deleted.", period.days(shop)));
        }
        let changes = removed.map(|(period, _)| (period, None));
        for (period, amount) in changes.into_iter().chain(added.map(|(period, amount)| (period, Some(*amount)))) {
            let change = self.list_changes.entry(period.clone()).or_insert_with(|| {
                let known = self.lists.get(period).cloned().flatten();
                let is_new = known.is_none();
                let (id, terms) = known.unwrap_or_else(|| (PriceListId::new(), period.terms(currency, shop)));
                ListChange { id, is_new, terms, prices: Vec::new() }
            });
            change.prices.push(PriceChange { product_id: id, amount: amount.map(Number) });
            let name = &change.terms.name;
            notices.extend(amount.map(|amount| {
                format!(
                    "The sale price {amount} goes into the price list \"{name}\". The variant has its regular price."
                )
            }));
        }
        let text = |sale: Option<&(Period, Decimal)>| {
            let digits = currency.digits() as usize;
            sale.map(|(period, amount)| format!("{amount:.digits$} {currency} {}", period.days(shop)))
                .unwrap_or_default()
        };
        let change =
            FieldChange { field: "sale".to_owned(), from: text(last.as_ref()), to: text(added), location_name: None };
        let is_changed = removed.or(added).is_some();
        self.records.push((id, now));
        is_changed.then_some(change)
    }
}

/// Takes out the sales for whose price lists the shop has no room, the latest first. `count` is its number of lists.
pub fn limit(catalogue: &mut Catalogue, lists: &Lists, count: usize) {
    let period = |row: &file::Variant| row.sale.value().map(|sale| Period::of(sale, sale.price.currency()));
    let rows = catalogue.products.iter().flat_map(|product| &product.variants);
    let mut new = Vec::from_iter(rows.filter_map(period).filter(|period| !lists.contains_key(period)));
    new.sort();
    new.dedup();
    let surplus: HashSet<Period> =
        new.into_iter().skip((MAX_PRICE_LISTS - RESERVED_LISTS).saturating_sub(count)).collect();
    for product in &mut catalogue.products {
        for row in product.variants.iter_mut().filter(|row| period(row).is_some_and(|one| surplus.contains(&one))) {
            row.sale = Field::Empty;
            let message = format!(
                "The sale is left out, so the regular price applies. Its dates need a price list of their own, and an \
                 import fills at most {} of the shop's {MAX_PRICE_LISTS}. Give sales the same dates or delete price \
                 lists, and import again.",
                MAX_PRICE_LISTS - RESERVED_LISTS
            );
            let (line, code, product) = (row.line, IssueCode::ValueIgnored, product.name.clone());
            catalogue.issues.push(Issue { line, severity: Severity::Notice, code, message, product });
        }
    }
}
