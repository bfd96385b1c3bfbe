//! Metadata of orders: copied from the checkout, changed by staff, and erased with the address.

use domain::{Metadata, MetadataChange, MetadataWithLines};
use orders::OrdersConfig;
use orders_client::metadata::{OrderMetadataApi, UpdateOrderMetadata};
use orders_client::{OrdersApi, ShipOrder};

use crate::orders::support::{Checkout, Shop, default_config, refusal};

/// Returns lists with one entry each, for the order and its second line.
fn lists(checkout: &Checkout, key: &str) -> MetadataWithLines {
    let mut lists = MetadataWithLines { entries: Metadata::from_iter([(key, "of the cart")]), lines: Vec::new() };
    lists.set_line(checkout.0.lines[1].product_id, Metadata::from_iter([(key, "of the line")]));
    lists
}

/// Returns a checkout as its event has it. The cart's response lacks the private lists.
fn with_metadata(shop: &Shop) -> Checkout {
    let mut it = Checkout::new();
    it.0.metadata = lists(&it, "note");
    let mut it = shop.cart_of(it);
    it.0.private_metadata = lists(&it, "risk");
    it
}

async fn private(shop: &Shop, it: &Checkout) -> MetadataWithLines {
    shop.orders.private_metadata(&shop.admin, &[it.id()]).await.unwrap().remove(0).private_metadata
}

fn set_private(key: &str, value: &str) -> UpdateOrderMetadata {
    UpdateOrderMetadata { private_metadata: vec![MetadataChange::set(key, value)], ..UpdateOrderMetadata::default() }
}

#[tokio::test]
async fn an_order_gets_its_carts_metadata_whether_the_response_or_the_event_comes_first() {
    let shop = Shop::open().await;
    let (direct, by_event, edited) = (with_metadata(&shop), with_metadata(&shop), with_metadata(&shop));
    let placed = shop.place(&direct).await;
    assert_eq!(placed, shop.order(&direct).await);
    shop.place(&edited).await;
    shop.orders.update_metadata(&shop.admin, edited.id(), set_private("erp", "17")).await.unwrap();
    shop.deliver_events(vec![direct.initiated(), by_event.initiated(), edited.initiated()]).await;

    for it in [&direct, &by_event] {
        let order = shop.order(it).await;
        assert_eq!(order.metadata.get("note"), Some("of the cart"));
        let notes: Vec<_> = order.items.iter().map(|item| item.metadata.get("note")).collect();
        assert_eq!(notes, [None, Some("of the line")]);
        assert_eq!(private(&shop, it).await, it.0.private_metadata);
    }
    assert_eq!(private(&shop, &edited).await.entries, Metadata::from_iter([("erp", "17"), ("risk", "of the cart")]));
}

#[tokio::test]
async fn staff_change_metadata_and_the_public_lists_are_erased_with_the_address() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let it = with_metadata(&shop);
    for event in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![event]).await;
    }
    let before = shop.order(&it).await;
    let metadata = vec![MetadataChange::set("serial", "A1")];
    let of_item = UpdateOrderMetadata { item_id: before.items[0].id, metadata, private_metadata: Vec::new() };
    for _ in 0..2 {
        let order = shop.orders.update_metadata(&shop.admin, it.id(), of_item.clone()).await.unwrap();
        assert_eq!((order.items[0].metadata.get("serial"), order.version), (Some("A1"), before.version + 1));
        assert_eq!(order.metadata, before.metadata);
    }
    let audited = "SELECT count(*) FROM orders.operator_acts WHERE action = 'order.update_metadata'";
    assert_eq!(shop.number(audited).await, 1, "a change without effect is not recorded");

    shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);
    let order = shop.order(&it).await;
    assert!(order.metadata.is_empty() && order.items.iter().all(|item| item.metadata.is_empty()));
    assert_eq!(shop.number("SELECT count(*) FROM orders.saga_states WHERE payload::text LIKE '%of the%'").await, 0);
    assert_eq!(private(&shop, &it).await, it.0.private_metadata);
    assert_eq!(refusal(shop.orders.update_metadata(&shop.admin, it.id(), of_item).await), "order_address_erased");
    shop.orders.update_metadata(&shop.admin, it.id(), set_private("erp", "17")).await.unwrap();
}
