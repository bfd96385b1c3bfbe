//! The tax rates that a shop's orders show. A rate that the file states comes before any arithmetic.

use std::cmp::Reverse;

use addresses::Country;
use cart_client::taxes::SetTaxRate;
use catalogue_files::{PastSale, PastSaleLine, PastTax};
use domain::{Percent, ZERO_TAX_CLASS};
use rust_decimal::Decimal;

use super::{LATEST, commonest, grouped, present, share};
use crate::settings::model::{Settings, TaxRule, stored_name};
use crate::settings::tax_rates::label;

/// The countries in which tax depends on the state or province.
const REGIONAL: [&str; 2] = ["US", "CA"];
/// The number of taxes that Shopify exports for an order.
const MAX_TAXES: usize = 5;
const NAME_CHARS: usize = 100;
/// Canada's federal tax, in thousandths of a percent.
const GST_THOUSANDTHS: u32 = 5000;

/// An order with the taxes on its goods, which add up.
struct Taxed<'a> {
    sale: &'a PastSale,
    taxes: Vec<PastTax>,
}

/// A country, or a region of one that is [`REGIONAL`].
#[derive(Clone, Copy)]
struct Area {
    country: &'static Country,
    region: Option<addresses::Region>,
}

impl Area {
    fn name(self) -> &'static str {
        self.region.map_or(self.country.name, |region| region.name)
    }

    fn rule(self, tax: &PastTax, priority: i32, taxes_shipping: Option<bool>) -> TaxRule {
        let rate = SetTaxRate {
            country_code: Some(self.country.code.to_owned()),
            region_code: self.region.map(|region| region.code.to_owned()),
            name: Some(stored_name(&tax.name, NAME_CHARS)).filter(|name| !name.is_empty()),
            priority: Some(priority),
            taxes_shipping,
            ..SetTaxRate::new(tax.percent)
        };
        TaxRule { rate, is_compound: false }
    }
}

pub fn rates(sales: &[&PastSale], wanted: &mut Settings) -> Vec<TaxRule> {
    let (mut rules, mut untaxed) = (Vec::new(), Vec::new());
    for (code, sales) in grouped(sales, |sale| sale.place.country_code.to_string()) {
        let Some(country) = addresses::country(&code) else { continue };
        let is_regional = REGIONAL.contains(&country.code);
        let region = |sale: &PastSale| country.region(sale.place.region_code.as_deref().filter(|_| is_regional)?);
        let mut own = Vec::<TaxRule>::new();
        for sales in grouped(&sales, |sale| region(sale).map(|it| it.code)).into_values() {
            let area = Area { country, region: region(sales[0]) };
            if is_regional && area.region.is_none() {
                continue;
            }
            let found = of_area(area, &sales, wanted);
            if found.is_empty() {
                let count = sales.iter().filter(|sale| sale.tax.is_zero()).count();
                untaxed.push(format!("{} ({} paid none)", area.name(), share(count, sales.len())));
            }
            own.extend(found);
        }
        let has_rate =
            |region: &addresses::Region| own.iter().any(|it| it.rate.region_code.as_deref() == Some(region.code));
        let open = Vec::from_iter(country.regions().filter(|region| is_regional && !has_rate(region)));
        let federal = if country.code == "CA" { federal(country, &own, &sales, wanted) } else { None };
        if !open.is_empty() {
            let names = Vec::from_iter(open.iter().map(|it| it.name)).join(", ");
            let gap = match federal {
                Some(_) => format!("the orders show no provincial rate for {names}, so only the GST is charged there"),
                None => "no tax is charged in a state or province for which the orders show no rate".to_owned(),
            };
            wanted.notices.push(format!("{}: {gap}. Add the taxes that you collect.", country.name));
        }
        rules.extend(federal.into_iter().chain(own));
    }
    if !untaxed.is_empty() {
        wanted.notices.push(format!("No tax rate is proposed for {}.", untaxed.join(", ")));
    }
    rules
}

/// A seller who charges GST or HST in one province owes at least the GST in all. A province's first rate replaces it.
fn federal(
    canada: &'static Country,
    provincial: &[TaxRule],
    sales: &[&PastSale],
    wanted: &mut Settings,
) -> Option<TaxRule> {
    let percent = Percent::from_thousandths(GST_THOUSANDTHS)?;
    let includes_gst =
        |tax: &PastTax| tax.percent == percent || ["HST", "TVH", "GST"].iter().any(|it| tax.name.contains(it));
    let paid = |sale: &PastSale| !sale.tax.is_zero() && (sale.taxes.is_empty() || sale.taxes.iter().any(includes_gst));
    let count = sales.iter().filter(|sale| paid(sale)).count();
    if count == 0 || (provincial.is_empty() && count * 3 < sales.len()) {
        return None;
    }
    let known = provincial.iter().map(|it| &it.rate).find(|rate| rate.percent == percent);
    let name = known.and_then(|rate| rate.name.clone()).unwrap_or_else(|| "GST".to_owned());
    let taxes_shipping = known.and_then(|rate| rate.taxes_shipping);
    let rule = Area { country: canada, region: None }.rule(&PastTax { name, percent }, 1, taxes_shipping);
    wanted.evidence.insert(label(&rule.rate), format!("{} to Canada paid GST or HST.", share(count, sales.len())));
    Some(rule)
}

/// The rates of an area. There are none if more than two thirds of its present orders were untaxed.
fn of_area(area: Area, sales: &[&PastSale], wanted: &mut Settings) -> Vec<TaxRule> {
    let sales = Vec::from_iter(sales.iter().copied().filter(|sale| taxable(sale) > Decimal::ZERO));
    let is_stated = sales.iter().any(|sale| !sale.tax.is_zero() && !sale.taxes.is_empty());
    let inferred = if is_stated { None } else { infer(&sales) };
    let orders = Vec::from_iter(sales.iter().filter_map(|&sale| {
        let taxes = match sale.taxes.as_slice() {
            _ if sale.tax.is_zero() => Vec::new(),
            [] => vec![PastTax { name: String::new(), percent: inferred? }],
            _ => stacked(sale, area),
        };
        Some(Taxed { sale, taxes })
    }));
    let latest = present(&orders, |it| total(&it.taxes));
    let taxed = Vec::from_iter(latest.iter().filter(|it| !it.taxes.is_empty()));
    let mean = taxed.iter().map(|it| total(&it.taxes)).sum::<Decimal>() / Decimal::from(taxed.len().max(1));
    // Within a country, lower rates are those of reduced classes. Within a state, other rates are local.
    let rank = |(percent, used): &(Decimal, Vec<&Taxed<'_>>)| {
        let is_common = used.len() * 4 >= taxed.len() || (used.len() >= 2 && used.len() * 10 >= taxed.len());
        ((area.region.is_none() && is_common).then_some(*percent), used.len(), Reverse((percent - mean).abs()))
    };
    let best = grouped(&taxed, |it| total(&it.taxes)).into_iter().max_by_key(rank);
    let (_, used) = best.filter(|_| taxed.len() * 3 >= latest.len()).unwrap_or_default();
    let taxes = commonest(used.iter().map(|it| &it.taxes)).cloned().unwrap_or_default();
    let taxes = if area.country.code == "US" { statewide(&taxes) } else { taxes };
    let percent = total(&taxes);
    let others = Vec::from_iter(orders.iter().filter(|it| !it.taxes.is_empty() && total(&it.taxes) != percent));
    if area.country.code == "US" && !taxes.is_empty() && (taxes.len() > 1 || !others.is_empty()) {
        let (state, percent) = (area.name(), percent.normalize());
        wanted.notices.push(format!("{state}: local rates vary, and {percent} % is proposed for the whole state."));
    }
    for (percent, paid) in grouped(&others, |it| total(&it.taxes)) {
        let scope = if area.region.is_some() { "the places" } else { "the products" };
        let reason = format!("{} paid it. Add it for {scope} that have it.", share(paid.len(), orders.len()));
        wanted.leave_out(format!("Tax of {} % in {}", percent.normalize(), area.name()), reason);
    }
    // Shipping has all taxes or none, or in Canada only the GST. Without orders that tell, it is taxed.
    let fitting = |on_shipping: usize| orders.iter().filter(|it| fits(it.sale, &it.taxes, on_shipping)).count();
    let choices = (area.country.code == "CA").then_some(1).into_iter().chain([0, MAX_TAXES]);
    let on_shipping = choices.max_by_key(|&it| fitting(it)).unwrap_or_default();
    let is_guess = on_shipping == MAX_TAXES && fitting(0) == fitting(MAX_TAXES);
    let doubt = if is_guess { " No order shows whether shipping is taxed, so check that." } else { "" };
    let rule = |(tax, at): (&PastTax, u8)| {
        let rule = area.rule(tax, i32::from(at) + 1, Some(usize::from(at) < on_shipping));
        let evidence = if is_stated {
            let count = orders.iter().filter(|it| it.taxes.contains(tax) || total(&it.taxes) == percent).count();
            format!("The file states this tax for {}.", share(count, orders.len()))
        } else {
            let count = orders.iter().filter(|it| fits(it.sale, &taxes, on_shipping)).count();
            format!("The file states no rate. This one gives the tax of {}.", share(count, orders.len()))
        };
        wanted.evidence.insert(label(&rule.rate), evidence + doubt);
        rule
    };
    taxes.iter().zip(0..).map(rule).collect()
}

/// A state's own tax, and one "Local tax" for the rest, because the tax of one town does not name that of all. None if
/// only a city or county taxed the order. Shopify names each tax after the place that levies it.
fn statewide(taxes: &[PastTax]) -> Vec<PastTax> {
    let says = |tax: &PastTax, word: &str| tax.name.split_whitespace().any(|it| it.eq_ignore_ascii_case(word));
    let candidates = taxes.iter().filter(|tax| !says(tax, "city") && !says(tax, "county"));
    let Some(state) = candidates.max_by_key(|tax| (says(tax, "state"), tax.percent)) else { return Vec::new() };
    let local = Percent::from_decimal(total(taxes) - state.percent.decimal()).filter(|it| *it != Percent::ZERO);
    [state.clone()].into_iter().chain(local.map(|percent| PastTax { name: "Local tax".to_owned(), percent })).collect()
}

/// The stated taxes that apply to one product, with Canada's GST first. An order can also have products of several rates.
fn stacked(sale: &PastSale, area: Area) -> Vec<PastTax> {
    let mut taxes = Vec::from_iter(sale.taxes.iter().take(MAX_TAXES).cloned());
    taxes.sort_by_key(|tax| area.country.code == "CA" && tax.percent.thousandths() != GST_THOUSANDTHS);
    if area.region.is_some() || [0, MAX_TAXES].into_iter().any(|on_shipping| fits(sale, &taxes, on_shipping)) {
        return taxes;
    }
    Vec::from_iter(taxes.into_iter().max_by_key(|tax| tax.percent))
}

/// The roundest of the rates that give the tax of most orders.
fn infer(sales: &[&PastSale]) -> Option<Percent> {
    let taxed = Vec::from_iter(sales.iter().copied().filter(|sale| !sale.tax.is_zero()).take(LATEST));
    let mut candidates = Vec::<(Percent, usize)>::new();
    for (sale, on_shipping) in taxed.iter().flat_map(|sale| [(sale, 1_usize), (sale, 0)]) {
        let included = if sale.tax_included { sale.tax.decimal() } else { Decimal::ZERO };
        let net = taxable(sale) + sale.shipping.decimal() * Decimal::from(on_shipping) - included;
        let Some(exact) = (sale.tax.decimal() * Decimal::ONE_HUNDRED).checked_div(net) else { continue };
        let rounded = (0..=3).filter_map(|digits| Percent::from_decimal(exact.round_dp(digits)));
        candidates.extend(rounded.filter(|percent| *percent != Percent::ZERO).map(|percent| (percent, on_shipping)));
    }
    let rank = |&(percent, on_shipping): &(Percent, usize)| {
        let tax = [PastTax { name: String::new(), percent }];
        let count = taxed.iter().filter(|sale| fits(sale, &tax, on_shipping)).count();
        (count, Reverse(percent.decimal().normalize().scale()), on_shipping, percent)
    };
    candidates.into_iter().max_by_key(rank).map(|(percent, _)| percent)
}

/// Whether these taxes give an order's tax. The first `on_shipping` of them also apply to shipping.
fn fits(sale: &PastSale, taxes: &[PastTax], on_shipping: usize) -> bool {
    let tax_on = |amount: Decimal, percent: Decimal| {
        amount * percent / (Decimal::ONE_HUNDRED + if sale.tax_included { percent } else { Decimal::ZERO })
    };
    let of_shipping = total(&taxes[..on_shipping.min(taxes.len())]);
    let expected = tax_on(taxable(sale), total(taxes)) + tax_on(sale.shipping.decimal(), of_shipping);
    // Each tax is rounded for each line and for shipping.
    let roundings = Decimal::from((sale.lines.len() + 1) * taxes.len());
    (expected - sale.tax.decimal()).abs() <= roundings * Decimal::new(5, sale.tax.currency().digits() + 1)
}

/// The part of the subtotal after discounts that is taxed.
fn taxable(sale: &PastSale) -> Decimal {
    let amount = |line: &PastSaleLine| line.unit_price.decimal() * Decimal::from(line.quantity);
    let taxed = sale.lines.iter().filter(|line| line.tax_class.as_deref() != Some(ZERO_TAX_CLASS));
    let part = taxed.map(amount).sum::<Decimal>().checked_div(sale.lines.iter().map(amount).sum());
    sale.goods() * part.unwrap_or_default()
}

fn total(taxes: &[PastTax]) -> Decimal {
    taxes.iter().map(|tax| tax.percent.decimal()).sum()
}
