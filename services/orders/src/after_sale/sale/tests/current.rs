//! The current order of a simulated sale.

use domain::{Currency, Money};
use orders_client::current::CurrentOrder;
use payments_client::RefundStatus::{Failed, Succeeded};

use super::world::{Action, Change, World};
use crate::after_sale::sale::{Refund, RefundKind, RefundPart, Sale};
use crate::record::current::{Credit, CreditPart, Ledger, derive};
use crate::record::units::item_units;

/// Derives the current order, and checks that its rows add up.
pub fn checked(sale: &Sale, received: i64) -> CurrentOrder {
    let mut order = sale.order.clone();
    order.status = sale.state.order_status();
    // A sale in memory does not update the breakdown for added lines.
    order.items_total = Money::sum(Currency::EUR, order.items.iter().map(|item| item.line_total)).ok();
    for (item, line) in order.items.iter_mut().zip(&sale.lines) {
        item.units = Some(item_units(order.status, line.units));
    }
    let part = |&RefundPart { position, share, .. }: &RefundPart| CreditPart {
        position,
        quantity: share.quantity,
        gross: share.gross,
        tax: share.tax,
    };
    let credit = |refund: &Refund| Credit {
        succeeded: refund.status == Succeeded,
        by_item: refund.kind == RefundKind::Items,
        exchange: refund.edit_id.is_some(),
        offset: refund.offset,
        parts: refund.parts.iter().map(part).collect(),
    };
    let refunds = sale.refunds.iter().filter(|refund| refund.status != Failed).map(credit).collect();
    let ledger = Ledger { refunds, parcels: Vec::new(), received: Money::from_minor(received, Currency::EUR).ok() };
    let it = derive(&order, &sale.shipping, &ledger);

    let [items, discount, subtotal, shipping, adjustment, tax, total] =
        [it.items_total, it.discount_total, it.subtotal, it.shipping_total, it.adjustment, it.tax_total, it.total]
            .map(Money::minor);
    assert_eq!((items - discount, subtotal + shipping - adjustment + tax), (subtotal, total), "{it:?}");
    assert_eq!(it.discounts.iter().map(|line| line.amount.minor()).sum::<i64>(), discount, "{it:?}");
    assert!(adjustment >= 0 && !it.refund_pending.is_negative(), "{it:?}");
    if !ledger.refunds.is_empty() {
        assert_eq!(it.tax_lines.iter().map(|line| line.amount.minor()).sum::<i64>(), tax + it.included_tax.minor());
    }
    it
}

#[test]
fn goodwill_has_its_own_row_and_a_failed_refund_stays_pending() {
    let mut world = World::new(&[(3, 1000, "19")], 300, 0, false);
    let mut after = |actions: &[Action]| {
        actions.iter().for_each(|action| world.apply(*action).unwrap());
        let it = checked(&world.sale, 3213);
        [it.items_total, it.discount_total, it.adjustment, it.tax_total, it.total, it.refund_pending].map(Money::minor)
    };
    let without_one = [2000, 200, 0, 342, 2142, 1071];
    assert_eq!(after(&[Action::Change(Change::WriteOff, 0, 1)]), without_one);
    let failure = [Action::RefundRequestArrives(0), Action::Provider(0, Failed), Action::ReadPayment, Action::Sync];
    assert_eq!(after(&failure), without_one);
    let again = Action::Change(Change::RefundAndRestock, 0, 1);
    assert_eq!(after(&[again, Action::RefundOnLine(0, 119)]), [2000, 200, 100, 323, 2023, 1190]);
    assert_eq!(after(&[Action::CancelOrder]), [0, 0, 0, 0, 0, 3213]);
}
