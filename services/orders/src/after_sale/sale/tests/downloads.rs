//! Access to downloads after refunds and edits.

use chrono::Utc;
use payments_client::RefundStatus::{Failed, Succeeded};

use super::world::Action::{self, CancelOrder, Provider, ReadPayment, RefundAmount, RefundOnLine, Sync};
use super::world::{Change, Edit, World};

/// Sells two copies of a book at this price, and a mug.
fn book_and_mug(cents: i64) -> World {
    let mut world = World::new(&[(2, cents, "7"), (1, 1500, "19")], 0, 490, true);
    let book = &mut world.sale.order.items[0];
    (book.download, book.requires_shipping) = (true, false);
    world
}

#[test]
fn access_lasts_while_the_order_is_paid_and_the_line_has_a_unit_and_money_left() {
    let refund = |line, units| Action::Change(Change::RefundAndRestock, line, units);
    let of_amount = |percent| vec![RefundAmount(percent), Provider(0, Succeeded), ReadPayment, Sync];
    let add = Action::Edit(Edit::Add, 1, 500);
    for (cents, actions, expected) in [
        (1000, vec![refund(0, 1)], 1),
        (1000, vec![refund(0, 2)], 0),
        (1000, vec![refund(1, 1)], 1),
        (1000, vec![RefundOnLine(0, 1999)], 1),
        (1000, vec![RefundOnLine(0, 2000)], 0),
        (1000, of_amount(50), 1),
        (1000, of_amount(100), 0),
        (1000, [of_amount(100), vec![Provider(0, Failed), ReadPayment, Sync]].concat(), 1),
        (1000, vec![CancelOrder], 0),
        (1000, vec![add], 1),
        (0, vec![add], 1),
        (1000, [vec![add, Action::EditArrives(0)], of_amount(50)].concat(), 1),
        (1000, vec![add, Action::EditArrives(0), Action::PayBalance, ReadPayment, Sync], 1),
        (0, of_amount(50), 1),
        (0, of_amount(100), 0),
    ] {
        let mut world = book_and_mug(cents);
        for action in &actions {
            world.apply(*action).unwrap();
        }
        assert_eq!(world.sale.downloadable().len(), expected, "{cents}: {actions:?}");
    }
}

#[test]
fn a_balance_closes_only_the_files_that_it_is_due_for() {
    let [add, swap] = [Edit::Add, Edit::Swap].map(|edit| move |line, cents| Action::Edit(edit, line, cents));
    let pay = |edit| vec![Action::EditArrives(edit), Action::PayBalance, ReadPayment, Sync];
    let refund_all =
        vec![add(1, 1000), Action::EditArrives(0), RefundAmount(80), Provider(0, Succeeded), ReadPayment, Sync];
    for (actions, expected) in [
        (vec![add(0, 300)], &[0][..]),
        ([vec![add(0, 300)], pay(0), vec![add(1, 500)]].concat(), &[0, 2]),
        (vec![add(1, 500), add(0, 0)], &[0, 3]),
        (vec![add(1, 500), swap(0, 1005)], &[0, 3]),
        (vec![swap(0, 1006)], &[0]),
        (vec![add(0, 300), swap(2, 300)], &[0]),
        (refund_all, &[]),
    ] {
        let mut world = book_and_mug(1005);
        for action in &actions {
            world.apply(*action).unwrap();
        }
        let items = &mut world.sale.order.items;
        let book = items[0].product_id;
        items.iter_mut().for_each(|item| item.download = item.product_id == book);
        let open = Vec::from_iter(expected.iter().map(|at: &usize| &world.sale.order.items[*at]));
        assert_eq!(world.sale.downloadable(), open, "{actions:?}");
    }
}

#[test]
fn the_shipping_of_an_earlier_edit_does_not_pay_for_a_file() {
    let mut world = book_and_mug(1005);
    let [mug, book] = [(1, 500), (0, 300)].map(|(line, cents)| Action::Edit(Edit::Add, line, cents));
    for action in [mug, Action::EditArrives(0), Action::PayBalance, ReadPayment, Sync, book] {
        world.apply(action).unwrap();
    }
    let mut sale = world.sale;
    sale.order.items[3].download = true;
    sale.shipping.push(sale.shipping[0].clone());
    sale.shipping_edits.extend(sale.order.items[2].edit_id);
    assert_eq!(sale.downloadable(), [&sale.order.items[0]]);
}

#[test]
fn an_edit_does_not_open_the_files_of_an_unpaid_order() {
    let mut world = book_and_mug(1000);
    world.sale.order.balance_due = Some(world.sale.order.total);
    world.apply(Action::Edit(Edit::Swap, 1, 9000)).unwrap();
    assert!(world.sale.downloadable().is_empty());
}

#[test]
fn the_right_of_withdrawal_ends_only_with_consent_and_access_and_never_for_goods() {
    let mut sale = book_and_mug(1000).sale;
    sale.order.items[1].download = true;
    let all = sale.unshipped();
    assert_eq!(sale.withdrawable(all.clone()), all);
    sale.order.download_consent_at = Some(Utc::now());
    assert_eq!(sale.withdrawable(all.clone()), all[1..]);
    sale.order.balance_due = Some(sale.order.total);
    assert_eq!(sale.withdrawable(all.clone()), all);
}
