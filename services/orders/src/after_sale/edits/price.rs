//! The lines that an edit adds, from the cart service's prices and the credit for the removed units. No I/O.

use std::collections::{BTreeSet, HashMap};

use cart_client::order_edits::{EditPrices, VariantOffer, VariantPrice};
use domain::{
    AppliedDiscount, GIFT_CARD_TAX_CLASS, LineInput, Metadata, MetadataWithLines, Money, MoneyError, OrderLine,
    Percent, PricedLine, ProductId, ProductInput, StaffLine,
};
use orders_client::edits::AddedItem;
use orders_client::{Order, OrderItem};
use pricing::{HUNDRED_PERCENT, allocate, share, tax_on};
use products_client::MAX_PRICE_MINOR;
use service::Error;

use super::discounts::AppShare;
use super::swaps::{self, Added, Removed, percent_of};
use super::terms::has_rates;
use crate::after_sale::sale::{AddedLine, Addition, RefundPart};
use crate::record::prices::{DraftPrices, OrderDetails};

/// The stored data that an edit needs beside its sale.
pub struct Stored {
    pub details: OrderDetails,
    pub private_metadata: MetadataWithLines,
    /// Whether staff set the shipping price in the order's draft.
    pub has_staff_shipping: bool,
    /// The positions of the lines whose price staff set.
    pub priced_by_staff: BTreeSet<usize>,
}

impl Stored {
    /// `draft` has the prices of the order's draft, if that still exists.
    pub fn new(
        order: &Order,
        details: OrderDetails,
        private_metadata: MetadataWithLines,
        draft: Option<DraftPrices>,
    ) -> Stored {
        let draft = draft.or_else(|| details.draft_prices.clone()).unwrap_or_default();
        let is_from_draft = |item: &OrderItem| {
            let entered = draft.items.iter().filter(|it| it.product_id == Some(item.product_id));
            let prices = Vec::from_iter(entered.map(|it| it.unit_price));
            // Reverse charge changes a price, so it only tells two lines of a product apart.
            let is_entered = !prices.contains(&None) || prices.contains(&Some(item.unit_price));
            item.edit_id.is_none() && !prices.is_empty() && is_entered
        };
        let from_draft = order.items.iter().enumerate().filter(|(_, item)| is_from_draft(item)).map(|(at, _)| at);
        let priced_by_staff = from_draft.chain(details.priced_by_staff.iter().copied()).collect();
        Stored { details, private_metadata, has_staff_shipping: draft.shipping_price.is_some(), priced_by_staff }
    }
}

/// An order with today's prices.
pub struct Pricing<'a> {
    pub order: &'a Order,
    pub stored: &'a Stored,
    pub prices: &'a EditPrices,
    /// The prices of units that a tax app rates differently from others of their variant.
    pub own_prices: &'a HashMap<Origin, VariantPrice>,
    /// An app can tax two variants of one class differently.
    pub taxed_by_app: bool,
    /// The apps' discounts on the units that replace none.
    pub app_shares: &'a [AppShare],
}

/// Identifies units of an edit that have one price.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Origin {
    /// Their entry in `add`; `None` for removed units.
    pub entry: Option<usize>,
    /// The position of the line that they leave or replace.
    pub position: Option<usize>,
}

impl Origin {
    /// Returns the entry in `add`, if these units replace none.
    pub fn further_entry(&self) -> Option<usize> {
        self.entry.filter(|_| self.position.is_none())
    }
}

/// The origins of each line's units.
pub type Origins = Vec<Vec<Origin>>;

/// The units of one entry of `add` that replace one line, or none.
struct Part {
    origin: Origin,
    added: AddedLine,
    /// In minor units. `None` until it is computed, unless a swap has passed it on.
    tax: Option<i64>,
}

impl Pricing<'_> {
    /// Prices the added units. Errors: 422 for an entry that cannot be added; `order_not_editable`.
    pub fn addition(&self, add: &[AddedItem], credit: &[RefundPart]) -> Result<(Addition, Origins), Error> {
        let removed = Vec::from_iter(credit.iter().filter_map(|part| self.removed(part)));
        let entries = add.iter().enumerate().map(|(entry, input)| self.added(entry, input, &removed));
        let (added, offers): (Vec<_>, Vec<_>) = entries.collect::<Result<_, Error>>()?;
        let mut parts = Vec::new();
        for (entry, replaced) in swaps::pair(&added, &removed).iter().enumerate() {
            let (new, offer) = (&added[entry], offers[entry]);
            for old in replaced {
                parts.push(self.part(entry, new, offer, old.credit.quantity, Some(old))?);
            }
            let further = new.input.quantity - swaps::units(replaced);
            if further > 0 {
                parts.push(self.part(entry, new, offer, further, None)?);
            }
        }
        self.add_tax(&mut parts)?;
        let (origins, lines) = self.lines(parts).map_err(Error::internal)?.into_iter().unzip();
        Ok((Addition { lines, shipping: Vec::new(), tax_included: self.stored.details.tax_included }, origins))
    }

    /// `None` for a custom line, which is not in the catalogue.
    fn removed(&self, &RefundPart { position, share, .. }: &RefundPart) -> Option<Removed<'_>> {
        let item = self.order.items.get(position)?;
        let variant = self.prices.variants.iter().find(|variant| variant.product_id == item.product_id)?;
        let variant = self.own_prices.get(&Origin { entry: None, position: Some(position) }).unwrap_or(variant);
        let percent_off = match self.stored.details.percents_off.get(&position) {
            Some(recorded) => *recorded,
            // Release 0.3.0 put all savings of an added line into its unit price.
            None if item.edit_id.is_some() => saving(item.unit_price, variant.base_price).unwrap_or(Percent::ZERO),
            None => variant.percent_off_at_checkout,
        };
        let shortfall = self.stored.details.shortfalls.get(&position).copied().unwrap_or_default();
        Some(Removed { position, item, variant, percent_off, shortfall, credit: share })
    }

    fn added<'b>(
        &'b self,
        entry: usize,
        input: &'b AddedItem,
        removed: &[Removed<'_>],
    ) -> Result<(Added<'b>, &'b VariantOffer), Error> {
        let field = |name: &str| format!("add[{entry}].{name}");
        let variant = self.prices.variants.iter().find(|variant| variant.product_id == input.product_id);
        let Some((variant, offer)) = variant.and_then(|variant| Some((variant, variant.offer.as_ref()?))) else {
            return Err(Error::invalid(
                field("product_id"),
                "not_found",
                "this product does not exist, or is not on sale",
            ));
        };
        if variant.tax_class.as_deref() == Some(GIFT_CARD_TAX_CLASS) {
            return Err(Error::invalid(field("product_id"), "invalid", "a gift card cannot be added to an order"));
        }
        let most = self.money(MAX_PRICE_MINOR).map_err(Error::internal)?;
        if input
            .unit_price
            .is_some_and(|it| it.currency() != most.currency() || !(0..=most.minor()).contains(&it.minor()))
        {
            let message = format!("the price must be from {} to {most}", Money::zero(most.currency()));
            return Err(Error::invalid(field("unit_price"), "out_of_range", message));
        }
        let limit = Metadata::line_limit(offer.inputs.len());
        let metadata =
            input.metadata.as_ref().map(|it| Metadata::default().apply_within(&field("metadata"), it, limit));
        let added = Added { input, variant, metadata: metadata.transpose()? };
        if input.replaces_item_id.is_some() && !removed.iter().any(|old| added.can_replace(old)) {
            return Err(Error::invalid(
                field("replaces_item_id"),
                "invalid",
                "must be a removed or returned line of the same product",
            ));
        }
        Ok((added, offer))
    }

    fn part(
        &self,
        entry: usize,
        new: &Added<'_>,
        offer: &VariantOffer,
        quantity: u32,
        old: Option<&Removed<'_>>,
    ) -> Result<Part, Error> {
        let origin = Origin { entry: Some(entry), position: old.map(|old| old.position) };
        let variant = self.own_prices.get(&origin).unwrap_or(new.variant);
        let new = &Added { input: new.input, variant, metadata: new.metadata.clone() };
        let (offer, currency) = (variant.offer.as_ref().unwrap_or(offer), self.order.total.currency());
        let no_price = || {
            let message = format!("{} has no price in {currency}; enter a unit price", offer.name);
            Error::invalid(format!("add[{entry}].unit_price"), "required", message)
        };
        let (mut added, mut tax) = (unpriced(new, offer, quantity, Money::zero(currency)), None);
        if let Some(Removed { item, .. }) = old {
            added.metadata = new.metadata.as_ref().unwrap_or(&item.metadata).clone();
            added.private_metadata = self.stored.private_metadata.line(item.line_key()).cloned().unwrap_or_default();
        }
        let replaces_staff_price = old.is_some_and(|old| self.stored.priced_by_staff.contains(&old.position));
        added.priced_by_staff = new.input.unit_price.is_some() || replaces_staff_price;
        added.further = if old.is_some() { 0 } else { quantity };
        fill_inputs(&mut added, offer, old.map(|old| old.item), &format!("add[{entry}].metadata"))?;
        match (new.input.unit_price, old) {
            (Some(price), _) => {
                added.line.unit_price = price;
                added.line.inputs.iter_mut().for_each(|input| input.surcharge = None);
            }
            (None, _) if LineInput::added_to(&added.line.inputs, Money::zero(currency)).is_err() => {
                return Err(no_price());
            }
            (None, Some(old)) => {
                let step = old.price_step(new.variant).ok_or_else(no_price)?;
                tax = self.swap(old, step, &mut added).map_err(Error::internal)?;
            }
            (None, None) if offer.unit_price.currency() != currency => return Err(no_price()),
            (None, None) => self.at_offer(entry, offer, &mut added).map_err(Error::internal)?,
        }
        Ok(Part { origin, added, tax })
    }

    fn at_offer(&self, entry: usize, offer: &VariantOffer, added: &mut AddedLine) -> Result<(), MoneyError> {
        let surcharged = |price| LineInput::added_to(&added.line.inputs, price);
        (added.line.unit_price, added.percent_off) = (surcharged(offer.unit_price)?, offer.percent_off);
        added.line.compare_at_price = offer
            .compare_at_price
            .filter(|price| price.minor() > offer.unit_price.minor())
            .map(surcharged)
            .transpose()?;
        // As in a draft, the manual discount, which has the nil id, comes after the apps'.
        let (manual, own): (Vec<_>, Vec<_>) = offer.discounts.iter().partition(|it| it.id.0.is_nil());
        let of_apps = self.app_shares.iter().filter(|it| it.entry == entry).map(|it| (&it.discount, Some(it.units)));
        for (discount, units) in
            own.into_iter().map(|it| (it, None)).chain(of_apps).chain(manual.into_iter().map(|it| (it, None)))
        {
            let saved = match units {
                Some(units) => {
                    share(discount.amount.minor(), added.line.quantity.into(), units.into()).min(added.amount())
                }
                None => discount.percent.map_or(0, |percent| percent_of(added.amount(), percent)),
            };
            added.price.discount = added.price.discount.plus(self.money(saved)?)?;
            if saved > 0 || units.is_none() {
                added.discounts.push(AppliedDiscount { amount: self.money(saved)?, ..discount.clone() });
            }
        }
        Ok(())
    }

    /// Prices a swapped line. Unless the two variants are taxed differently, it keeps the old rate, and this returns the
    /// credited tax plus that on the difference.
    fn swap(&self, old: &Removed<'_>, step: i64, added: &mut AddedLine) -> Result<Option<i64>, MoneyError> {
        let (included, credited_tax) = (self.stored.details.tax_included, old.credit.tax.minor());
        let paid = old.credit.gross.minor() - if included { 0 } else { credited_tax };
        old.pass_on(self.order, paid, step, added)?;
        // A swap keeps the right to return the line that it replaces.
        added.line.final_sale &= old.item.final_sale;
        let (amount, price) = (added.amount(), &mut added.price);
        let is_alike = price.tax_class == old.variant.tax_class
            && price.needs_no_shipping != old.item.requires_shipping
            && (!self.taxed_by_app || price.rate == old.variant.rate);
        if !is_alike && price.rate != old.item.tax_rate {
            return Ok(None);
        }
        price.rate = old.item.tax_rate.clone().or(price.rate.take());
        let extra = amount - paid;
        Ok(Some((credited_tax + extra.signum() * tax_on(extra.abs(), price.rate.as_ref(), included)).clamp(0, amount)))
    }

    /// Taxes the parts that have no tax yet, rounding once per rate.
    fn add_tax(&self, parts: &mut [Part]) -> Result<(), Error> {
        while let Some(rate) = parts.iter().find(|part| part.tax.is_none()).map(|part| part.added.price.rate.clone()) {
            if rate.is_none() && (self.prices.lacks_zone || !self.order.tax_lines.is_empty()) {
                let message = "no shipping zone covers this order any more, so added items cannot be taxed";
                return Err(Error::conflict("order_not_editable", message));
            }
            let group = Vec::from_iter(parts.iter_mut().filter(|it| it.tax.is_none() && it.added.price.rate == rate));
            let amounts = Vec::from_iter(group.iter().map(|part| part.added.amount()));
            let tax = tax_on(amounts.iter().sum(), rate.as_ref(), self.stored.details.tax_included);
            group.into_iter().zip(allocate(tax, &amounts)).for_each(|(part, tax)| part.tax = Some(tax));
        }
        Ok(())
    }

    /// Completes the parts, and joins those of one entry that have the same terms.
    fn lines(&self, parts: Vec<Part>) -> Result<Vec<(Vec<Origin>, AddedLine)>, MoneyError> {
        let mut lines: Vec<(Vec<Origin>, AddedLine)> = Vec::new();
        for Part { origin, mut added, tax } in parts {
            let tax = tax.unwrap_or(0);
            let on_top = if self.stored.details.tax_included { 0 } else { tax };
            (added.price.gross, added.price.tax) = (self.money(added.amount() + on_top)?, self.money(tax)?);
            // Tax lines must cover all of an order or none of it.
            added.price.rate.take_if(|_| !has_rates(self.order));
            let same = lines.iter_mut().find(|(of, line)| of[0].entry == origin.entry && have_same_terms(line, &added));
            if let Some((origins, line)) = same {
                origins.push(origin);
                join(line, &added)?;
                continue;
            }
            let is_repeated = lines.iter().any(|(_, other)| other.line.product_id == added.line.product_id);
            added.line.line_key = is_repeated.then(ProductId::new);
            lines.push((vec![origin], added));
        }
        Ok(lines)
    }

    fn money(&self, minor: i64) -> Result<Money, MoneyError> {
        Money::from_minor(minor, self.order.total.currency())
    }
}

/// Checks new values, and records the line's inputs. An input that the `old` line had filled in costs the same as there.
fn fill_inputs(added: &mut AddedLine, offer: &VariantOffer, old: Option<&OrderItem>, field: &str) -> Result<(), Error> {
    if let Some(old) = old.filter(|old| old.metadata.is_equivalent(&added.metadata)) {
        added.line.inputs.clone_from(&old.inputs);
        return Ok(());
    }
    let is_new = |key: &str| old.is_none_or(|old| old.metadata.get(key).is_none());
    let entered = added.metadata.items().iter().filter(|it| is_new(&it.key)).map(|it| (&it.key, &it.value));
    cart_client::plain_metadata::check_keys(&offer.inputs, field, &entered.collect())?;
    added.metadata = ProductInput::accept(&offer.inputs, field, &added.metadata)?;
    added.line.inputs = LineInput::filled(offer.inputs.clone(), &added.metadata);
    for input in &mut added.line.inputs {
        // The value may be older than its input.
        if old.and_then(|old| old.metadata.get(&input.key)).is_some_and(|value| input.kind.is_filled(value)) {
            input.surcharge = None;
        }
    }
    for bought in old.iter().flat_map(|old| &old.inputs) {
        let is_filled = added.metadata.get(&bought.key).is_some_and(|value| bought.kind.is_filled(value));
        match added.line.inputs.iter_mut().find(|input| input.key == bought.key) {
            Some(input) => input.surcharge = bought.surcharge,
            None => added.line.inputs.extend(is_filled.then(|| bought.clone())),
        }
    }
    Ok(())
}

fn unpriced(new: &Added<'_>, offer: &VariantOffer, quantity: u32, zero: Money) -> AddedLine {
    let line = OrderLine {
        product_id: new.input.product_id,
        line_key: None,
        name: offer.name.clone(),
        sku: Some(offer.sku.clone()),
        quantity,
        unit_price: zero,
        compare_at_price: None,
        discount: None,
        download: offer.download,
        final_sale: offer.final_sale,
        by_staff: Some(StaffLine::Product),
        inputs: Vec::new(),
    };
    let price = PricedLine {
        discount: zero,
        gross: zero,
        tax: zero,
        rate: new.variant.rate.clone(),
        shipping_rate: None,
        tax_class: new.variant.tax_class.clone(),
        needs_no_shipping: !offer.requires_shipping,
    };
    AddedLine { metadata: new.metadata.clone().unwrap_or_default(), ..AddedLine::new(line, price) }
}

/// Returns the percentage by which a price is below the regular one.
fn saving(price: Money, regular: Money) -> Option<Percent> {
    let saved = regular.minus(price).ok().filter(|saved| saved.minor() > 0)?;
    Percent::from_millionths(share(HUNDRED_PERCENT, saved.minor(), regular.minor()).try_into().ok()?)
}

fn have_same_terms(one: &AddedLine, other: &AddedLine) -> bool {
    let terms = |discount: &AppliedDiscount| (discount.id, discount.percent);
    (one.line.unit_price, one.percent_off, &one.price.rate, one.shortfall.unit_price)
        == (other.line.unit_price, other.percent_off, &other.price.rate, other.shortfall.unit_price)
        && (&one.metadata, &one.private_metadata) == (&other.metadata, &other.private_metadata)
        && one.priced_by_staff == other.priced_by_staff
        && one.discounts.iter().map(terms).eq(other.discounts.iter().map(terms))
}

fn join(line: &mut AddedLine, other: &AddedLine) -> Result<(), MoneyError> {
    line.line.quantity += other.line.quantity;
    line.further += other.further;
    line.shortfall.amount += other.shortfall.amount;
    line.price.discount = line.price.discount.plus(other.price.discount)?;
    line.price.gross = line.price.gross.plus(other.price.gross)?;
    line.price.tax = line.price.tax.plus(other.price.tax)?;
    for (discount, more) in line.discounts.iter_mut().zip(&other.discounts) {
        discount.amount = discount.amount.plus(more.amount)?;
    }
    Ok(())
}
