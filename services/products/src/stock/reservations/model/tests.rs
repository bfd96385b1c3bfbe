//! Unit and property tests of the stock reservation rules.

use domain::Currency;
use proptest::prelude::*;
use uuid::Uuid;

use super::*;

fn euros(cents: i64) -> Money {
    Money::from_minor(cents, Currency::EUR).unwrap()
}

fn product(n: u8) -> ProductId {
    ProductId(Uuid::from_u128(u128::from(n)))
}

fn order(n: u8) -> OrderId {
    OrderId(Uuid::from_u128(1000 + u128::from(n)))
}

fn cart(n: u8) -> CartId {
    CartId(Uuid::from_u128(2000 + u128::from(n)))
}

fn shelf(stock: &[i32]) -> Shelf {
    let on_shelf = |available: &i32| OnShelf {
        name: "Tea".to_owned(),
        price: euros(500),
        available: *available,
        policy: products_client::StockPolicy::Tracked,
        is_deleted: false,
    };
    let ids = (0..).map(product);
    Shelf { products: ids.zip(stock.iter().map(on_shelf)).collect(), ..Shelf::default() }
}

fn line(n: u8, quantity: u32, cents: i64) -> OrderLine {
    OrderLine {
        product_id: product(n),
        line_key: None,
        name: "Tea".to_owned(),
        sku: None,
        quantity,
        unit_price: euros(cents),
        compare_at_price: None,
        discount: None,
        download: false,
        final_sale: false,
        by_staff: None,
        inputs: Vec::new(),
    }
}

fn place(n: u8, lines: Vec<OrderLine>) -> Request {
    let reservation_id = ReservationId(Uuid::from_u128(3000 + u128::from(n)));
    Request::Place(Placement {
        order_id: order(n),
        cart_id: cart(n),
        lines,
        reservation_id,
        payment_wait: TimeDelta::zero(),
    })
}

fn release(n: u8) -> Request {
    Request::Release(order(n), cart(n), Vec::new())
}

fn refusals(reply: Option<StockReply>) -> Vec<(ProductId, StockRefusal)> {
    match reply {
        Some(StockReply::Failed(failed)) => failed.lines.iter().map(|line| (line.product_id, line.refusal)).collect(),
        other => panic!("not refused: {other:?}"),
    }
}

fn available(ledger: &Ledger) -> Vec<i32> {
    ledger.shelf.products.values().map(|product| product.available).collect()
}

#[test]
fn a_reservation_covers_all_lines_or_none() {
    let mut ledger = Ledger::new(shelf(&[5, 1]), BTreeMap::new());
    let reply = ledger.apply(place(1, vec![line(0, 2, 500), line(1, 2, 500)])).unwrap();
    assert_eq!(refusals(reply), [(product(1), StockRefusal::OutOfStock)]);
    assert_eq!(available(&ledger), [5, 1]);
}

#[test]
fn lines_of_one_product_add_up() {
    let mut ledger = Ledger::new(shelf(&[5]), BTreeMap::new());
    let reply = ledger.apply(place(1, vec![line(0, 3, 500), line(0, 3, 500)])).unwrap();
    assert_eq!(refusals(reply), [(product(0), StockRefusal::OutOfStock)]);
    let reply = ledger.apply(place(2, vec![line(0, 3, 500), line(0, 2, 500)])).unwrap();
    let Some(StockReply::Reserved(reserved)) = reply else { panic!("{reply:?}") };
    assert_eq!(reserved.lines, [StockLine { product_id: product(0), quantity: 5 }]);
    assert_eq!(available(&ledger), [0]);
}

#[test]
fn overflowing_quantities_are_out_of_stock() {
    let mut ledger = Ledger::new(shelf(&[i32::MAX]), BTreeMap::new());
    let lines = vec![line(0, u32::MAX, 500), line(0, u32::MAX, 500)];
    assert_eq!(refusals(ledger.apply(place(1, lines)).unwrap()), [(product(0), StockRefusal::OutOfStock)]);
}

#[test]
fn each_rejection_reason_is_reported() {
    let mut shelf = shelf(&[5, 5, 0]);
    shelf.products.get_mut(&product(1)).unwrap().is_deleted = true;
    let mut ledger = Ledger::new(shelf, BTreeMap::new());
    let lines = vec![line(0, 1, 499), line(1, 1, 500), line(2, 1, 500), line(9, 1, 500)];
    let expected = [
        (product(0), StockRefusal::PriceChanged),
        (product(1), StockRefusal::ProductUnavailable),
        (product(2), StockRefusal::OutOfStock),
        (product(9), StockRefusal::ProductUnavailable),
    ];
    assert_eq!(refusals(ledger.apply(place(1, lines)).unwrap()), expected);
}

#[test]
fn a_lower_price_is_reported_and_only_a_higher_one_refuses() {
    let mut ledger = Ledger::new(shelf(&[5, 5]), BTreeMap::new());
    let mixed = ledger.apply(place(1, vec![line(0, 1, 900), line(1, 1, 499)])).unwrap();
    assert_eq!(refusals(mixed), [(product(1), StockRefusal::PriceChanged)]);

    let lowered = place(2, vec![line(0, 1, 501), line(1, 1, 500)]);
    let reply = ledger.apply(lowered.clone()).unwrap();
    let Some(StockReply::Reserved(reserved)) = &reply else { panic!("{reply:?}") };
    assert_eq!(
        reserved.lowered_prices,
        [ProductPrice { product_id: product(0), unit_price: euros(500), surcharges: Vec::new() }]
    );
    assert_eq!(ledger.apply(lowered).unwrap(), reply);
}

#[test]
fn a_line_in_another_currency_is_rejected() {
    let mut ledger = Ledger::new(shelf(&[5]), BTreeMap::new());
    let mut requested = line(0, 1, 500);
    requested.unit_price = Money::from_minor(500, "USD".parse().unwrap()).unwrap();
    assert_eq!(
        refusals(ledger.apply(place(1, vec![requested])).unwrap()),
        [(product(0), StockRefusal::ProductUnavailable)]
    );
}

#[test]
fn reservations_are_granted_in_arrival_order() {
    let mut ledger = Ledger::new(shelf(&[3]), BTreeMap::new());
    let granted: Vec<bool> = [2, 2, 1]
        .into_iter()
        .zip(1..)
        .map(|(quantity, n)| ledger.apply(place(n, vec![line(0, quantity, 500)])).unwrap())
        .map(|reply| matches!(reply, Some(StockReply::Reserved(_))))
        .collect();
    assert_eq!(granted, [true, false, true]);
}

#[test]
fn a_release_before_the_reservation_leaves_a_tombstone() {
    let mut ledger = Ledger::new(shelf(&[3]), BTreeMap::new());
    let expected = StockReply::Released(StockReleased { order_id: order(1), reservation_id: None, lines: Vec::new() });
    assert_eq!(ledger.apply(release(1)).unwrap(), Some(expected));
    assert_eq!(ledger.apply(place(1, vec![line(0, 1, 500)])).unwrap(), None);
    assert_eq!(available(&ledger), [3]);
    assert_eq!(ledger.changes().moves, []);
}

#[test]
fn sold_stock_can_be_released() {
    let mut ledger = Ledger::new(shelf(&[3]), BTreeMap::new());
    ledger.apply(place(1, vec![line(0, 2, 500)])).unwrap();
    assert_eq!(ledger.apply(Request::Commit(order(1))).unwrap(), None);
    let first = ledger.apply(release(1)).unwrap();
    assert_eq!(available(&ledger), [3]);
    let again = ledger.apply(release(1)).unwrap();
    assert_eq!(first, again, "a repeated request gets the same reply");
    assert_eq!(ledger.apply(Request::Commit(order(1))).unwrap(), None, "a late request has no effect");
    assert_eq!(available(&ledger), [3]);
}

#[test]
fn a_confirmation_without_a_reservation_is_illegal() {
    let mut ledger = Ledger::new(shelf(&[0]), BTreeMap::new());
    assert_eq!(ledger.apply(Request::Commit(order(1))), Err(Illegal::NeverHeld(order(1))));
    ledger.apply(place(2, vec![line(0, 1, 500)])).unwrap();
    assert_eq!(ledger.apply(Request::Commit(order(2))), Err(Illegal::NeverHeld(order(2))));
}

#[test]
fn an_empty_order_is_illegal() {
    let mut ledger = Ledger::new(shelf(&[1]), BTreeMap::new());
    for lines in [vec![], vec![line(0, 1, 500), line(0, 0, 500)]] {
        assert_eq!(ledger.apply(place(1, lines)), Err(Illegal::AsksForNothing(order(1))));
    }
    assert!(ledger.changes().is_empty());
}

fn of_first_product(quantity: u32) -> Vec<StockLine> {
    Vec::from_iter((quantity > 0).then_some(StockLine { product_id: product(0), quantity }))
}

fn restock(n: u8, restocked: u32, written_off: u32) -> Request {
    let (lines, written_off) = (of_first_product(restocked), of_first_product(written_off));
    Request::Restock(RestockRequested { order_id: order(n), lines, written_off, units: None })
}

/// Sells 3 units of a product with this stock and policy to order 1.
fn sold(stock: i32, policy: StockPolicy) -> Ledger {
    let mut ledger = Ledger::new(shelf(&[stock]), BTreeMap::new());
    ledger.shelf.products.get_mut(&product(0)).unwrap().policy = policy;
    ledger.apply(place(1, vec![line(0, 3, 500)])).unwrap();
    ledger
}

#[test]
fn written_off_units_stay_out_of_stock_in_any_order_of_requests() {
    // One unit each is written off, restocked and released.
    let requests = [restock(1, 0, 1), restock(1, 1, 1), Request::Release(order(1), cart(1), of_first_product(1))];
    for (stock, policy, expected) in [(10, StockPolicy::Tracked, 9), (0, StockPolicy::Backorder, 0)] {
        for sequence in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            let mut ledger = sold(stock, policy);
            for at in sequence.repeat(2) {
                ledger.apply(requests[at].clone()).unwrap();
            }
            assert_eq!(available(&ledger), [expected], "{policy:?} {sequence:?}");
            let corrected: i32 = ledger.corrections.iter().map(|correction| correction.change).sum();
            assert_eq!(stock + corrected, expected, "{policy:?} {sequence:?}");
        }
    }
}

#[test]
fn a_write_off_cancels_only_the_orders_own_open_backorder() {
    for (stock, arrived, ordered_later, expected) in
        [(0, 0, 0, 0), (2, 0, 0, 0), (0, 5, 0, 2), (3, 0, 2, -2), (0, 3, 2, -2), (0, 1, 2, -2)]
    {
        let mut ledger = sold(stock, StockPolicy::Backorder);
        ledger.shift(product(0), arrived);
        if ordered_later > 0 {
            ledger.apply(place(2, vec![line(0, ordered_later, 500)])).unwrap();
        }
        let before = available(&ledger);
        let reply = ledger.apply(restock(1, 0, 3)).unwrap();
        assert_eq!(available(&ledger), [expected], "stock {stock}, {arrived} arrived, {ordered_later} ordered later");
        assert_eq!(reply.is_some(), before != [expected]);
    }
}

#[derive(Debug, Clone)]
enum Step {
    Place(u8, Vec<(u8, u32, bool)>),
    Commit(u8),
    Release(u8),
}

/// Uses few orders and products, so that steps collide. Products 0 to 2 exist, 3 does not.
fn steps() -> impl Strategy<Value = Vec<Step>> {
    let wanted = (0..4u8, 1..6u32, prop::bool::weighted(0.9));
    let step = prop_oneof![
        3 => (0..8u8, prop::collection::vec(wanted, 1..4)).prop_map(|(n, lines)| Step::Place(n, lines)),
        1 => (0..8u8).prop_map(Step::Commit),
        1 => (0..8u8).prop_map(Step::Release),
    ];
    prop::collection::vec(step, 0..40)
}

fn request(step: &Step) -> Request {
    match step {
        Step::Place(n, lines) => {
            let price = |is_current: bool| if is_current { 500 } else { 499 };
            place(*n, lines.iter().map(|(p, q, is_current)| line(*p, *q, price(*is_current))).collect())
        }
        Step::Commit(n) => Request::Commit(order(*n)),
        Step::Release(n) => release(*n),
    }
}

/// Counts a product's available, reserved and sold units from the ledger alone.
fn count(ledger: &Ledger, id: ProductId) -> (i64, i64, i64) {
    let of = |reservation: &Reservation| -> i64 {
        reservation.lines.iter().filter(|line| line.product_id == id).map(|line| i64::from(line.quantity)).sum()
    };
    let (mut reserved, mut sold) = (0, 0);
    for order in ledger.orders.values() {
        match &order.standing {
            ReservationState::Held(reservation) => reserved += of(reservation),
            ReservationState::Committed(reservation) => sold += of(reservation),
            ReservationState::Refused(_) | ReservationState::Released(_) => {}
        }
    }
    (i64::from(ledger.shelf.products[&id].available), reserved, sold)
}

/// Writes the changes into `rows` as the database would, and creates a new ledger from them.
fn reopen(ledger: Ledger, rows: &mut (Shelf, BTreeMap<OrderId, OrderStock>)) -> Ledger {
    let (shelf, orders) = (ledger.shelf.clone(), ledger.orders.clone());
    let changes = ledger.changes();
    for (id, units) in changes.moves {
        rows.0.products.get_mut(&id).unwrap().available += units;
    }
    for (id, order) in changes.new_orders {
        assert_eq!(rows.1.insert(id, order), None, "new");
    }
    for (id, order) in changes.changed_orders {
        assert!(rows.1.insert(id, order).is_some(), "known");
    }
    assert_eq!(*rows, (shelf, orders), "the changes reproduce the ledger");
    Ledger::new(rows.0.clone(), rows.1.clone())
}

proptest! {
    #[test]
    fn the_total_number_of_units_is_conserved(stock in prop::collection::vec(0..12i32, 3), steps in steps()) {
        let mut ledger = Ledger::new(shelf(&stock), BTreeMap::new());
        for step in &steps {
            let before = ledger.clone();
            if ledger.apply(request(step)).is_err() {
                prop_assert_eq!(available(&before), available(&ledger));
                prop_assert_eq!(before.orders, ledger.orders.clone());
            }
            for (n, received) in stock.iter().enumerate() {
                let (available, reserved, sold) = count(&ledger, product(n as u8));
                prop_assert!(available >= 0, "oversold by {step:?}");
                prop_assert_eq!(available + reserved + sold, i64::from(*received), "{:?}", step);
            }
        }
    }

    #[test]
    fn available_stock_is_never_refused(stock in prop::collection::vec(0..12i32, 3), steps in steps()) {
        let mut ledger = Ledger::new(shelf(&stock), BTreeMap::new());
        for step in &steps {
            let before = ledger.clone();
            let reply = ledger.apply(request(step));
            let (Step::Place(n, lines), Ok(Some(StockReply::Failed(_)))) = (step, &reply) else { continue };
            if before.orders.contains_key(&order(*n)) { continue }
            let fits = |(p, _, is_current): &(u8, u32, bool)| {
                let wanted: i64 = lines.iter().filter(|other| other.0 == *p).map(|other| i64::from(other.1)).sum();
                *is_current && before.shelf.products.get(&product(*p)).is_some_and(|shelved| i64::from(shelved.available) >= wanted)
            };
            prop_assert!(!lines.iter().all(fits), "{lines:?} was available");
        }
    }

    #[test]
    fn a_batch_has_the_same_effect_as_its_requests_one_by_one(
        stock in prop::collection::vec(0..12i32, 3), steps in steps(), cut in 1..6usize,
    ) {
        let mut at_once = Ledger::new(shelf(&stock), BTreeMap::new());
        let mut in_parts = at_once.clone();
        let mut rows = (shelf(&stock), BTreeMap::new());
        for (n, step) in steps.iter().enumerate() {
            prop_assert_eq!(at_once.apply(request(step)), in_parts.apply(request(step)));
            if n % cut == 0 {
                in_parts = reopen(in_parts, &mut rows);
            }
        }
        prop_assert_eq!(at_once.shelf, in_parts.shelf);
        prop_assert_eq!(at_once.orders, in_parts.orders);
    }

    #[test]
    fn a_repeated_request_gets_the_same_reply_and_changes_nothing(
        stock in prop::collection::vec(0..12i32, 3), steps in steps(),
    ) {
        let mut ledger = Ledger::new(shelf(&stock), BTreeMap::new());
        for step in &steps {
            let Ok(first) = ledger.apply(request(step)) else { continue };
            let before = ledger.clone();
            prop_assert_eq!(ledger.apply(request(step)), Ok(first));
            prop_assert_eq!(before.shelf, ledger.shelf.clone());
            prop_assert_eq!(before.orders, ledger.orders.clone());
        }
    }
}
