//! Shipping address changes, which are allowed until the order ships.

use domain::{Address, OrderStatus};
use orders::OrdersConfig;
use orders_client::{CorrectAddress, Order, OrdersApi, ShipOrder};
use service::{Caller, Error};

use crate::orders::support::{Checkout, Shop, default_config, refusal, with_key};

/// Returns the corrected address.
fn new_address(it: &Checkout) -> Address {
    Address { line1: "Ockham Park 1".to_owned(), city: "Ockham".to_owned(), ..it.0.shipping_address.clone() }
}

async fn correct(shop: &Shop, caller: &Caller, it: &Checkout) -> Result<Order, Error> {
    shop.orders
        .correct_address(caller, it.id(), CorrectAddress { shipping_address: new_address(it), billing_address: None })
        .await
}

#[tokio::test]
async fn an_address_can_be_corrected_until_the_order_ships() {
    let shop = Shop::open().await;
    for status in OrderStatus::ALL {
        if status == OrderStatus::PaymentProcessed {
            continue; // no order stays in that status
        }
        let it = shop.order_in(status).await;
        let before = shop.order(&it).await;
        let corrected = correct(&shop, &shop.user(it.0.user_id), &it).await;
        let after = shop.order(&it).await;
        let refused = match status {
            OrderStatus::Shipped | OrderStatus::Delivered => "order_already_shipped",
            _ if !before.cancellable => "order_undone",
            _ => {
                assert_eq!(corrected.unwrap(), after, "{status}");
                let expected = (Some(new_address(&it)), status, before.version + 1);
                assert_eq!((after.shipping_address, after.status, after.version), expected);
                continue;
            }
        };
        assert_eq!((refusal(corrected).as_str(), after), (refused, before), "{status}");
    }
}

/// Returns the tables of the orders schema that contain this text.
async fn tables_containing(shop: &Shop, text: &str) -> Vec<&'static str> {
    let mut found = Vec::new();
    for table in orders::lifecycle::TABLES.iter().map(|table| table.name).chain([
        "events",
        "operator_acts",
        "idempotency_records",
    ]) {
        let sql = format!("SELECT count(*) FROM orders.{table} t WHERE t::text LIKE '%{text}%'");
        if shop.number(&sql).await > 0 {
            found.push(table);
        }
    }
    found
}

#[tokio::test]
async fn a_replaced_address_is_not_stored_and_the_new_one_is_erased_on_schedule() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let it = shop.order_in(OrderStatus::InventoryReserved).await;
    assert_eq!(tables_containing(&shop, "Square 12").await, ["orders", "saga_states"]);
    correct(&shop, &shop.admin, &it).await.unwrap();
    assert_eq!(tables_containing(&shop, "Square 12").await, Vec::<&str>::new());

    shop.deliver_events(vec![it.processed()]).await;
    let order = shop.order(&it).await;
    assert_eq!(
        (order.status, order.shipping_address),
        (OrderStatus::Confirmed, Some(new_address(&it))),
        "its saga continues"
    );
    assert_eq!(tables_containing(&shop, "Ockham").await, ["orders", "saga_states"]);
    let timeline = shop.saga(&it).await.timeline;
    let recorded: Vec<_> = timeline.iter().filter(|entry| entry.event == "AddressCorrected").collect();
    assert_eq!((recorded.len(), recorded[0].service.as_str(), &recorded[0].detail), (1, "orders", &None));

    shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);
    assert_eq!(tables_containing(&shop, "Ockham").await, Vec::<&str>::new());
}

#[tokio::test]
async fn a_billing_address_is_stored_corrected_and_erased() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let mut it = Checkout::new();
    let of = |company: &str| Some(Address { company: Some(company.to_owned()), ..it.0.shipping_address.clone() });
    let (first, second) = (of("Babbage Ltd"), of("Engines Ltd"));
    it.0.billing_address.clone_from(&first);
    let it = shop.cart_of(it);
    shop.place(&it).await;
    let corrected = correct(&shop, &shop.admin, &it).await.unwrap();
    assert_eq!(corrected.billing_address, first, "an absent billing address changes nothing");

    let input = CorrectAddress { shipping_address: new_address(&it), billing_address: second.clone() };
    let billed = shop.orders.correct_address(&shop.admin, it.id(), input).await.unwrap();
    assert_eq!((billed.billing_address, billed.address_stamp), (second, corrected.address_stamp));
    assert!(!tables_containing(&shop, "Babbage").await.contains(&"saga_states"));
    assert_eq!(tables_containing(&shop, "Engines").await, ["orders", "saga_states"]);

    for event in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![event]).await;
    }
    shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);
    assert_eq!(tables_containing(&shop, "Engines").await, Vec::<&str>::new());
}

#[tokio::test]
async fn a_correction_blocked_by_a_concurrent_shipment_is_rejected() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let mut other = shop.test.owner().await;
    let tx = other.transaction().await.unwrap();
    for ship in [
        "UPDATE orders.saga_states SET status = 'SHIPPED' WHERE order_id = $1",
        "UPDATE orders.orders SET status = 'SHIPPED', version = version + 1 WHERE id = $1",
    ] {
        tx.execute(ship, &[&it.id()]).await.unwrap();
    }
    let (orders, caller, id) = (shop.orders.clone(), shop.user(it.0.user_id), it.id());
    let input = CorrectAddress { shipping_address: new_address(&it), billing_address: None };
    let correcting = tokio::spawn(async move { orders.correct_address(&caller, id, input).await });
    shop.wait_for_blocked_saga().await;
    tx.commit().await.unwrap();
    assert_eq!(refusal(correcting.await.unwrap()), "order_already_shipped");
    assert_eq!(shop.order(&it).await.shipping_address.as_ref(), Some(&it.0.shipping_address));
}

#[tokio::test]
async fn shipping_with_an_outdated_address_fingerprint_is_rejected() {
    let shop = Shop::open().await;
    let http = shop.client().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let ship = async |label: &Order| {
        let input = ShipOrder { expected_address_stamp: label.address_stamp.clone(), ..Default::default() };
        http.ship(&shop.admin, it.id(), input).await
    };
    let printed = shop.order(&it).await;
    let corrected = correct(&shop, &shop.admin, &it).await.unwrap();
    assert_eq!(refusal(ship(&printed).await), "address_changed");
    assert_eq!(shop.order(&it).await, corrected);

    let back = CorrectAddress { shipping_address: it.0.shipping_address.clone(), billing_address: None };
    let back = shop.orders.correct_address(&shop.admin, it.id(), back).await.unwrap();
    assert_eq!(refusal(ship(&corrected).await), "address_changed");
    assert_eq!((&back.address_stamp, back.version), (&printed.address_stamp, printed.version + 2));
    assert_eq!(ship(&printed).await.unwrap().status, OrderStatus::Shipped, "the address matches the label again");
    assert_eq!(refusal(ship(&corrected).await), "order_not_shippable");
}

#[tokio::test]
async fn a_corrected_address_is_validated_and_normalised_as_at_checkout() {
    let shop = Shop::open().await;
    let http = shop.client().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let owner = shop.user(it.0.user_id);
    let send = async |shipping_address| {
        http.correct_address(&owner, it.id(), CorrectAddress { shipping_address, billing_address: None }).await
    };

    let wrong = Address { city: " ".to_owned(), country_code: "England".to_owned(), ..new_address(&it) };
    let refused = send(wrong).await.unwrap_err();
    let fields: Vec<&str> = refused.fields.iter().map(|field| field.field.as_str()).collect();
    assert_eq!(fields, ["shipping_address.city", "shipping_address.country_code"]);

    let typed = Address {
        full_name: " Ada Lovelace ".to_owned(),
        line2: Some("  ".to_owned()),
        country_code: "gb".to_owned(),
        ..new_address(&it)
    };
    assert_eq!(send(typed).await.unwrap().shipping_address, Some(new_address(&it)));
}

#[tokio::test]
async fn correcting_an_address_is_idempotent() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let keyed = with_key(&shop.user(it.0.user_id), "correct-1");
    let first = correct(&shop, &keyed, &it).await.unwrap();
    let back = CorrectAddress { shipping_address: it.0.shipping_address.clone(), billing_address: None };
    let last = shop.orders.correct_address(&shop.admin, it.id(), back.clone()).await.unwrap();
    assert_eq!(correct(&shop, &keyed, &it).await.unwrap(), first, "the stored response is replayed");
    assert_eq!(shop.order(&it).await, last, "the replay has no effect");
    assert_eq!(refusal(shop.orders.correct_address(&keyed, it.id(), back).await), "idempotency_key_reused");
}

#[tokio::test]
async fn correcting_another_users_order_is_recorded_in_the_audit_log() {
    let shop = Shop::open().await;
    let (it, own) = (shop.order_in(OrderStatus::Confirmed).await, shop.order_in(OrderStatus::Confirmed).await);
    assert_eq!(refusal(correct(&shop, &shop.shopper(), &it).await), "order_not_found");
    let corrected = correct(&shop, &shop.admin, &it).await.unwrap();
    assert_eq!(correct(&shop, &shop.admin, &it).await.unwrap(), corrected, "a change without effect is not audited");
    correct(&shop, &shop.user(own.0.user_id), &own).await.unwrap();

    let sql = "SELECT action, actor, subject_id, correlation_id FROM orders.operator_acts";
    let entries = shop.owner.query(sql, &[]).await.unwrap();
    let recorded: Vec<(String, String, uuid::Uuid, uuid::Uuid)> =
        entries.iter().map(|row| (row.get(0), row.get(1), row.get(2), row.get(3))).collect();
    let (actor, saga) = (shop.admin.actor().unwrap(), corrected.correlation_id.uuid());
    assert_eq!(recorded, [("order.correct_address".to_owned(), actor, it.id().uuid(), saga)]);
}
