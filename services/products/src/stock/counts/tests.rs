//! Tests of the rules for locations.

use std::collections::BTreeMap;

use domain::{LocationId, LocationUnits, OrderId, ProductId, ProductUnits, StockLine};
use products_client::locations::Location;
use products_client::stockroom::CountedUnits;
use uuid::Uuid;

use super::Stockroom;
use super::model::{Movement, Variant};
use super::parcels::ReportedLine;

const SADDLE: ProductId = ProductId(Uuid::from_u128(1));
const ORDER: OrderId = OrderId(Uuid::from_u128(2));
const MAIN: LocationId = LocationId(Uuid::from_u128(10));
const SHOP: LocationId = LocationId(Uuid::from_u128(11));
/// It does not sell online.
const ATTIC: LocationId = LocationId(Uuid::from_u128(12));

fn room(available: i32, committed: i32, shop: i32, attic: i32) -> Stockroom {
    let location = |id| Location {
        id,
        name: "Place".to_owned(),
        sells_online: id != ATTIC,
        is_default: id == MAIN,
        address: None,
    };
    let levels = BTreeMap::from([(SHOP, shop), (ATTIC, attic)]);
    let saddle = Variant { name: "Saddle".to_owned(), available, committed, levels, ..Variant::default() };
    Stockroom::new([MAIN, SHOP, ATTIC].map(location).into(), BTreeMap::from([(SADDLE, saddle)]))
}

/// The available stock, and the units at each location.
fn figures(room: &Stockroom) -> (i32, Vec<i32>) {
    let stock = room.stock(SADDLE).unwrap();
    (stock.available, stock.levels.iter().map(|level| level.on_hand).collect())
}

/// Reports totals as `units::follow` does: the reservation's figures change first.
fn report(room: &mut Stockroom, change: (i32, i32), shipped: u32, restocked: u32, locations: &[LocationUnits]) {
    let saddle = room.variants.get_mut(&SADDLE).unwrap();
    (saddle.available, saddle.committed) = (saddle.available + change.0, saddle.committed + change.1);
    let locations = locations.to_vec();
    let units =
        ProductUnits { product_id: SADDLE, ordered: 2, shipped, cancelled: 0, restocked, written_off: 0, locations };
    let past: Vec<Movement> = room.movements.clone();
    room.follow_orders(&[ReportedLine { order_id: ORDER, units, is_inherited: false, is_reserved: true }], &past);
}

#[test]
fn a_count_changes_only_its_location_and_only_online_units_go_on_sale() {
    let mut room = room(9, 4, 3, 0);
    let count = |location_id, on_hand, expected_on_hand| CountedUnits {
        product_id: SADDLE,
        location_id,
        on_hand,
        expected_on_hand,
    };
    assert_eq!(room.count(&count(None, 10, Some(10)), "").unwrap(), 0);
    assert_eq!(room.count(&count(Some(SHOP), 1, None), "").unwrap(), -2);
    assert_eq!(room.count(&count(Some(ATTIC), 5, Some(0)), "").unwrap(), 5);
    assert_eq!(room.count(&count(None, 13, Some(13)), "").unwrap_err().code, "stock_changed");
    assert_eq!(figures(&room), (7, vec![10, 1, 5]));
    room.is_complete = false;
    assert_eq!(room.count(&count(None, 13, None), "").unwrap_err().code, "stock_not_ready");
}

#[test]
fn sold_units_can_move_between_online_locations_but_not_off_sale() {
    let mut room = room(1, 4, 0, 0);
    room.transfer(SADDLE, MAIN, SHOP, 5).unwrap();
    assert_eq!(room.transfer(SADDLE, MAIN, SHOP, 1).unwrap_err().code, "insufficient_stock");
    assert_eq!(room.transfer(SADDLE, SHOP, ATTIC, 2).unwrap_err().code, "insufficient_stock");
    room.transfer(SADDLE, SHOP, ATTIC, 1).unwrap();
    assert_eq!(figures(&room), (0, vec![0, 4, 1]));
}

#[test]
fn a_parcel_without_a_location_takes_what_each_place_has_and_gives_it_back() {
    let mut room = room(0, 2, 1, 7);
    for _ in 0..2 {
        let committed = room.variants[&SADDLE].committed;
        report(&mut room, (0, -committed), 2, 0, &[]);
        assert_eq!(figures(&room), (0, vec![0, 0, 7]));
    }
    report(&mut room, (0, 2), 0, 0, &[]);
    assert_eq!(figures(&room), (0, vec![1, 1, 7]));
}

#[test]
fn a_location_that_does_not_sell_online_frees_sold_units_and_keeps_returns_off_sale() {
    let mut room = room(0, 2, 0, 2);
    report(&mut room, (0, -2), 2, 0, &[LocationUnits { location_id: ATTIC, shipped: 2, restocked: 0 }]);
    assert_eq!(figures(&room), (2, vec![2, 0, 0]));
    report(&mut room, (1, 0), 2, 1, &[LocationUnits { location_id: ATTIC, shipped: 2, restocked: 1 }]);
    assert_eq!(figures(&room), (2, vec![2, 0, 1]));
}

#[test]
fn the_parcels_of_a_batch_share_the_goods_of_their_location() {
    let (mut room, two) = (room(5, 4, 3, 0), [StockLine { product_id: SADDLE, quantity: 2 }]);
    assert_eq!(room.pack(SHOP, &two).unwrap(), None);
    assert!(room.pack(SHOP, &two).unwrap().unwrap().contains("1 of 2 × Saddle"));
}

#[test]
fn units_that_shipped_untracked_do_not_leave_their_location_after_a_count() {
    let (mut room, mut past) = (room(0, 0, 0, 2), Vec::new());
    let locations = vec![LocationUnits { location_id: ATTIC, shipped: 3, restocked: 0 }];
    let units = ProductUnits {
        product_id: SADDLE,
        ordered: 5,
        shipped: 3,
        cancelled: 0,
        restocked: 0,
        written_off: 0,
        locations,
    };
    for is_reserved in [false, true] {
        room.follow_orders(
            &[ReportedLine { order_id: ORDER, units: units.clone(), is_inherited: false, is_reserved }],
            &past,
        );
        past.clone_from(&room.movements);
        assert_eq!(figures(&room), (0, vec![0, 0, 2]));
    }
}
