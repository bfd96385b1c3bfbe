//! Swaps: added units that replace removed units of the same product. No I/O.

use cart_client::order_edits::VariantPrice;
use domain::{AppliedDiscount, DiscountId, DiscountTarget, LineInput, Metadata, Money, MoneyError, Percent};
use orders_client::edits::AddedItem;
use orders_client::{Order, OrderItem};
use pricing::refunds::{Balance, Share};
use pricing::{HUNDRED_PERCENT, allocate, share};
use uuid::Uuid;

use crate::after_sale::sale::AddedLine;
use crate::record::prices::{self, Shortfall};

/// The id of the discount with which a swapped line keeps an amount that was refunded on the old one.
const EARLIER_REFUND: DiscountId = DiscountId(Uuid::max());

/// One entry of an edit's `add`.
pub struct Added<'a> {
    pub input: &'a AddedItem,
    pub variant: &'a VariantPrice,
    /// The metadata that staff gave.
    pub metadata: Option<Metadata>,
}

/// Units that an edit takes out of one line.
#[derive(Clone, Copy)]
pub struct Removed<'a> {
    pub position: usize,
    pub item: &'a OrderItem,
    pub variant: &'a VariantPrice,
    /// The percentage that a price list took off the line.
    pub percent_off: Percent,
    /// The line's shortfall from an earlier swap.
    pub shortfall: Shortfall,
    /// The units, and the amount that the ledger credits for them.
    pub credit: Share,
}

impl Added<'_> {
    /// Returns whether these units can be swapped for the removed ones.
    pub fn can_replace(&self, old: &Removed<'_>) -> bool {
        self.variant.group_id == old.variant.group_id
            && self.input.replaces_item_id.is_none_or(|id| Some(id) == old.item.id)
    }
}

/// Returns the units that each added entry replaces. The most similar pairs come first. No amount depends on the order
/// of the lists, and the credits of a line's parts add up to the line's.
pub fn pair<'a>(added: &[Added<'_>], removed: &[Removed<'a>]) -> Vec<Vec<Removed<'a>>> {
    let mut pairs = Vec::from_iter((0..added.len()).flat_map(|new| (0..removed.len()).map(move |old| (new, old))));
    pairs.retain(|&(new, old)| added[new].can_replace(&removed[old]));
    let listed = Vec::from_iter((0..added.len()).map(|new| listed_partner(new, added, removed)));
    pairs.sort_by_cached_key(|&(new, old)| {
        let is_listed_with = listed[new] == Some(old);
        let (Added { input, variant, metadata }, old) = (&added[new], &removed[old]);
        let distance = (
            input.replaces_item_id.is_none(),
            metadata.as_ref().map_or(1, |given| if *given == old.item.metadata { 0 } else { 2 }),
            input.unit_price.map(Money::minor),
            !is_listed_with,
            input.product_id != old.item.product_id,
            input.quantity != old.credit.quantity,
            old.price_step(variant).map_or(i64::MAX, i64::abs),
        );
        let entries = Vec::from_iter(metadata.iter().flat_map(Metadata::items).map(|it| (&it.key, &it.value)));
        (distance, old.position, input.product_id, input.quantity, entries)
    });
    let unused = |old: &Removed<'_>| Balance { paid: old.credit, refunded: Share::zero(old.credit.gross.currency()) };
    let mut credits = Vec::from_iter(removed.iter().map(unused));
    let mut replaced = vec![Vec::new(); added.len()];
    for (new, old) in pairs {
        let (balance, currency) = (&mut credits[old], removed[old].credit.gross.currency());
        let open = added[new].input.quantity - units(&replaced[new]);
        if let Some(credit) =
            balance.units(open.min(balance.paid.quantity - balance.refunded.quantity), Money::zero(currency))
        {
            balance.refunded = Share::sum(currency, [balance.refunded, credit]);
            replaced[new].push(Removed { credit, ..removed[old] });
        }
    }
    replaced
}

/// Pairs the nth added entry of a product with its nth removed line, if that decides only where the metadata goes.
fn listed_partner(new: usize, added: &[Added<'_>], removed: &[Removed<'_>]) -> Option<usize> {
    let group_id = added[new].variant.group_id;
    let entries = Vec::from_iter(added.iter().enumerate().filter(|(_, it)| it.variant.group_id == group_id));
    let lines = Vec::from_iter(removed.iter().enumerate().filter(|(_, it)| it.variant.group_id == group_id));
    let terms = |old: &Removed<'_>| (old.item.product_id, old.item.edit_id, old.item.unit_price);
    let are_alike = lines.iter().all(|(_, old)| terms(old) == terms(lines[0].1));
    let are_even = lines.iter().all(|(_, old)| entries.iter().all(|(_, it)| old.price_step(it.variant) == Some(0)));
    let quantities = entries.iter().map(|(_, it)| (it.input.quantity, it.input.unit_price));
    let fit = quantities.eq(lines.iter().map(|(_, old)| (old.credit.quantity, None)));
    let nth = entries.iter().position(|(at, _)| *at == new)?;
    (fit && (are_alike || are_even)).then(|| lines[nth].0)
}

/// Counts removed units.
pub fn units(removed: &[Removed<'_>]) -> u32 {
    removed.iter().map(|old| old.credit.quantity).sum()
}

impl Removed<'_> {
    /// Returns the new variant's regular price less the old one's. `None` if the new one has none in the order's currency.
    pub fn price_step(&self, new: &VariantPrice) -> Option<i64> {
        let (old, item) = (self.variant, self.item);
        let plain = |price| LineInput::taken_from(&item.inputs, price);
        let paid = plain(item.unit_price);
        let when_bought = item.compare_at_price.map(plain).or((self.percent_off == Percent::ZERO).then_some(paid));
        if new.base_price == old.base_price || [Some(old.regular_price), when_bought].contains(&Some(new.regular_price))
        {
            return Some(0);
        }
        let step = |to: Money, from: Money| {
            let from = if from.currency() == paid.currency() { from } else { when_bought.unwrap_or(paid) };
            to.minus(from).ok().map(Money::minor)
        };
        let (regular, selling) = (step(new.regular_price, old.regular_price)?, step(new.base_price, old.base_price)?);
        // Unless a sale has begun since, a compare-at price may be one that the shop never charges.
        let is_marked_down = old.base_price.minor() < paid.minor();
        Some(if is_marked_down { regular } else { regular.clamp(selling.min(0), selling.max(0)) })
    }

    /// Gives the replacing line its unit price and discounts. `paid` is the credit in the terms of the order's prices, and
    /// `step` the result of [`Removed::price_step`], both in minor units.
    pub fn pass_on(&self, order: &Order, paid: i64, step: i64, new: &mut AddedLine) -> Result<(), MoneyError> {
        let money = |minor| Money::from_minor(minor, order.total.currency());
        let (item, units) = (self.item, i64::from(self.credit.quantity));
        let of_units = |amount| share(amount, units, item.quantity.into());
        let surcharge_step =
            LineInput::taken_from(&item.inputs, LineInput::added_to(&new.line.inputs, money(0)?)?).minor();
        let unit_step = step - percent_of(step, self.percent_off) + surcharge_step;
        let (mut extra, mut weights) = (unit_step * units, Vec::new());
        for (discount, shares) in prices::savings_by_line(order) {
            if prices::covers(discount, self.position) {
                let saved = discount.percent.map_or(0, |percent| percent_of(extra, percent));
                extra -= saved;
                weights.push((of_units(shares[self.position]) + saved).max(0));
                new.discounts.push(AppliedDiscount { discounted_units: Vec::new(), ..discount.clone() });
            }
        }
        // A single minor unit comes from rounding, and goes to the other discounts if there are any.
        let refunded = item.unit_price.minor() * units - of_units(item.discount.map_or(0, Money::minor)) - paid;
        if refunded > 1 || weights.iter().all(|weight| *weight == 0) {
            weights.push(refunded.max(1));
            new.discounts.push(earlier_refund(money(0)?));
        }
        let before = Shortfall { amount: of_units(self.shortfall.amount), ..self.shortfall };
        let (amount, unit_price) =
            (paid + extra - before.amount, item.unit_price.minor() + unit_step - before.unit_price);
        new.shortfall = Shortfall { unit_price: (-unit_price).max(0), amount: (-amount).max(0) };
        // Only a fixed amount can exceed the price, so it shrinks and grows with the shortfall.
        let unused = |it: Shortfall| it.amount - it.unit_price * units;
        if let Some(at) = new.discounts.iter().rposition(|applied| applied.percent.is_none()) {
            weights[at] = (weights[at] + unused(before) - unused(new.shortfall)).max(weights[at].min(1));
        }
        let amount = amount.max(0);
        let unit_price = unit_price.max((amount + units - 1) / units);
        let discount = unit_price * units - amount;
        for (applied, part) in new.discounts.iter_mut().zip(allocate(discount, &weights)) {
            applied.amount = money(part)?;
        }
        // A percentage stays even if it saves nothing, for the next swap.
        new.discounts.retain(|applied| applied.percent.is_some() || !applied.amount.is_zero());
        let struck_out = item
            .compare_at_price
            .map(|price| price.minor() + step + surcharge_step)
            .filter(|price| *price > unit_price);
        new.line.compare_at_price = struck_out.map(money).transpose()?;
        (new.line.unit_price, new.price.discount, new.percent_off) =
            (money(unit_price)?, money(discount)?, self.percent_off);
        Ok(())
    }
}

fn earlier_refund(amount: Money) -> AppliedDiscount {
    AppliedDiscount {
        id: EARLIER_REFUND,
        name: None,
        code: None,
        app: None,
        target: DiscountTarget::Order,
        percent: None,
        amount,
        lines: Vec::new(),
        discounted_units: Vec::new(),
    }
}

/// Rounds half away from zero, so that swapping back undoes a swap.
pub fn percent_of(amount: i64, percent: Percent) -> i64 {
    amount.signum() * share(amount.abs(), percent.millionths().into(), HUNDRED_PERCENT)
}
