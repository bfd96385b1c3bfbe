//! Metadata of carts and their lines: who changes it, how lines and carts combine, and what a checkout carries.

use cart_client::metadata::{CartMetadataApi, CreateCart, UpdateCartMetadata};
use cart_client::{AddItem, Cart, CartApi, CartStatus};
use domain::{CartId, Metadata, MetadataChange, ProductId};
use events::{CartCheckoutInitiated, ReopenRequested};
use service::Role;
use shop_settings::{FieldDefinition, FieldOwner};

use crate::cart::support::{Shop, checkout, default_config, refusal, set, with_key};

fn engraved(cart_id: Option<CartId>, product_id: ProductId, text: Option<&str>) -> AddItem {
    let metadata = text.map(|text| MetadataChange::set("engraving", text)).into_iter().collect();
    AddItem { cart_id, product_id, quantity: 1, metadata }
}

fn public(key: &str, value: &str) -> UpdateCartMetadata {
    UpdateCartMetadata { metadata: vec![MetadataChange::set(key, value)], ..UpdateCartMetadata::default() }
}

fn private(product_id: Option<ProductId>, value: &str) -> UpdateCartMetadata {
    UpdateCartMetadata {
        item_id: None,
        product_id,
        metadata: Vec::new(),
        private_metadata: vec![MetadataChange::set("risk", value)],
    }
}

fn lines(cart: &Cart) -> Vec<(i32, Option<&str>)> {
    cart.items.iter().map(|item| (item.quantity, item.metadata.get("engraving"))).collect()
}

#[tokio::test]
async fn units_join_a_line_only_with_the_same_metadata() {
    let shop = Shop::open().await;
    let (ada, ring) = (shop.shopper(), shop.product("90.00").await);
    let id = shop.carts.add_item(&ada, engraved(None, ring, Some("Ada"))).await.expect("added").id;
    for text in [Some("Eve"), None, Some("Ada"), Some("")] {
        shop.carts.add_item(&ada, engraved(Some(id), ring, text)).await.expect("added");
    }
    for keys in [["engraving", "font"], ["font", "engraving"]] {
        let metadata = keys.map(|key| MetadataChange::set(key, "Ada")).to_vec();
        shop.carts.add_item(&ada, AddItem { metadata, ..engraved(Some(id), ring, None) }).await.expect("added");
    }
    let long = "ü".repeat(2001);
    assert_eq!(refusal(shop.carts.add_item(&ada, engraved(Some(id), ring, Some(&long))).await), "validation_failed");
    let eve = shop.get(&ada, id).await.items[1].id;
    assert_eq!(refusal(shop.carts.update_item(&ada, eve, set(994)).await), "quantity_too_large");
    shop.carts.update_item(&ada, eve, set(993)).await.expect("changed");

    let cart = shop.get(&ada, id).await;
    assert_eq!(lines(&cart), [(2, Some("Ada")), (993, Some("Eve")), (2, None), (2, Some("Ada"))]);
    assert!(cart.items.iter().all(|item| item.product_id == ring && item.name == cart.items[0].name));
}

#[tokio::test]
async fn lines_of_one_product_are_edited_and_removed_separately() {
    let shop = Shop::open().await;
    let (ada, admin, ring) = (shop.shopper(), shop.someone(Role::Admin), shop.product("90.00").await);
    let id = shop.cart_with(&ada, ring, 1).await.id;
    for text in ["Ada", "Eve", "Eva"] {
        shop.carts.add_item(&ada, engraved(Some(id), ring, Some(text))).await.expect("added");
    }
    let items = shop.get(&ada, id).await.items;
    let of_line = |at: usize, change| UpdateCartMetadata { item_id: Some(items[at].id), ..change };
    assert_eq!(refusal(shop.carts.update_metadata(&admin, id, private(Some(ring), "low")).await), "validation_failed");
    shop.carts.update_metadata(&admin, id, of_line(1, private(None, "low"))).await.expect("set");
    shop.carts.update_metadata(&ada, id, of_line(3, public("engraving", "Eve"))).await.expect("merged");
    shop.carts.remove_item(&ada, items[0].id).await.expect("removed");

    let cart = shop.get(&ada, id).await;
    assert_eq!(lines(&cart), [(1, Some("Ada")), (2, Some("Eve"))]);
    assert_eq!([cart.items[0].id, cart.items[1].id], [items[1].id, items[3].id]);
    shop.carts.checkout(&ada, id, checkout()).await.expect("begun");
    let (_, event): (_, CartCheckoutInitiated) = shop.latest().await;
    let keys = [0, 1].map(|at| event.lines[at].line_key());
    assert_eq!(keys[0], ring);
    assert_eq!(keys.map(|key| event.metadata.line(key)?.get("engraving")), [Some("Ada"), Some("Eve")]);
    assert_eq!(keys.map(|key| event.private_metadata.line(key)?.get("risk")), [Some("low"), None]);
}

#[tokio::test]
async fn private_metadata_is_for_staff_and_only_in_the_checkout_event() {
    let shop = Shop::open().await;
    let (http, ada, admin) = (shop.over_http().await, shop.shopper(), shop.someone(Role::Admin));
    let ring = shop.product("90.00").await;
    let new = CreateCart { market: None, metadata: vec![MetadataChange::set("note", "Hello")] };
    let id = http.create_with_metadata(&ada, new).await.expect("created").id;
    http.add_item(&ada, engraved(Some(id), ring, Some("Ada"))).await.expect("added");

    assert_eq!(refusal(http.update_metadata(&shop.shopper(), id, public("note", "Mine")).await), "cart_not_found");
    assert_eq!(refusal(http.update_metadata(&ada, id, private(None, "none")).await), "forbidden");
    assert_eq!(refusal(http.private_metadata(&ada, &[id]).await), "forbidden");
    let unknown = private(Some(ProductId::new()), "none");
    assert_eq!(refusal(http.update_metadata(&admin, id, unknown).await), "cart_item_not_found");
    http.update_metadata(&admin, id, private(None, "secret cart")).await.expect("set");
    http.update_metadata(&admin, id, private(Some(ring), "secret line")).await.expect("set");
    let cart = http.update_metadata(&ada, id, public("wrap", "red")).await.expect("set");
    assert_eq!(cart.metadata, Metadata::from_iter([("note", "Hello"), ("wrap", "red")]));
    let hidden = http.private_metadata(&admin, &[id]).await.expect("read").remove(0).private_metadata;
    assert_eq!(hidden.entries.get("risk"), Some("secret cart"));
    assert_eq!(hidden.line(ring).and_then(|entries| entries.get("risk")), Some("secret line"));

    let keyed = with_key(&ada, "checkout-1");
    for caller in [&keyed, &keyed, &ada] {
        let response = http.checkout(caller, id, checkout()).await.expect("begun");
        assert!(response.private_metadata.is_empty());
        assert_eq!(response.metadata.entries, cart.metadata);
        assert_eq!(response.metadata.line(ring), Some(&cart.items[0].metadata));
    }
    let (_, event): (_, CartCheckoutInitiated) = shop.latest().await;
    assert_eq!(event.private_metadata, hidden);
    assert_eq!(refusal(http.update_metadata(&ada, id, public("wrap", "blue")).await), "cart_not_active");
}

#[tokio::test]
async fn merging_carts_loses_no_metadata() {
    let shop = Shop::open().await;
    let (ada, anonymous, admin) = (shop.shopper(), shop.anonymous(), shop.someone(Role::Admin));
    let ring = shop.product("90.00").await;
    let own = shop.carts.add_item(&ada, engraved(None, ring, Some("Ada"))).await.expect("added").id;
    shop.carts.update_metadata(&ada, own, public("note", "Hello")).await.expect("set");
    let given = shop.carts.add_item(&anonymous, engraved(None, ring, Some("Eve"))).await.expect("added").id;
    for change in [public("note", "Goodbye"), public("wrap", "red"), private(Some(ring), "low")] {
        shop.carts.update_metadata(&admin, given, change).await.expect("set");
    }
    shop.carts.add_item(&anonymous, engraved(Some(given), ring, Some("Ada"))).await.expect("added");
    assert_eq!(refusal(shop.carts.adopt(&ada, given).await), "cart_metadata_conflict");

    shop.carts.update_metadata(&anonymous, given, public("note", "Hello")).await.expect("set");
    shop.carts.adopt(&ada, given).await.expect("merged");
    let merged = shop.get(&ada, own).await;
    assert_eq!(merged.metadata, Metadata::from_iter([("note", "Hello"), ("wrap", "red")]));
    assert_eq!(lines(&merged), [(2, Some("Ada")), (1, Some("Eve"))]);
    let hidden = shop.carts.private_metadata(&admin, &[own]).await.expect("read").remove(0).private_metadata;
    assert_eq!([0, 1].map(|at| hidden.line(merged.items[at].line_key())?.get("risk")), [None, Some("low")]);
}

#[tokio::test]
async fn the_newer_answer_to_a_checkout_field_wins_a_merge() {
    let config = default_config();
    let field = FieldDefinition::new(FieldOwner::Order, "slot", domain::FieldType::Text, "Slot");
    let fields = vec![FieldDefinition { ask_at_checkout: true, ..field }];
    config.shop.set(shop_settings::Shop { fields, ..Default::default() });
    let shop = Shop::open_with(config).await;
    let (ada, anonymous, ring) = (shop.shopper(), shop.anonymous(), shop.product("90.00").await);
    let (own, given) = (shop.cart_with(&ada, ring, 1).await.id, shop.cart_with(&anonymous, ring, 1).await.id);
    shop.carts.update_metadata(&ada, own, public("slot", "early")).await.expect("set");
    shop.carts.update_metadata(&anonymous, given, public("slot", "late")).await.expect("set");
    shop.carts.adopt(&ada, given).await.expect("merged");
    assert_eq!(shop.get(&ada, own).await.metadata.get("slot"), Some("late"));
}

#[tokio::test]
async fn a_change_by_staff_neither_revives_a_cart_nor_makes_it_the_latest() {
    let shop = Shop::open().await;
    let (ada, admin, ring) = (shop.shopper(), shop.someone(Role::Admin), shop.product("90.00").await);
    let abandoned = shop.cart_with(&ada, ring, 1).await.id;
    let older = shop.cart_with(&ada, ring, 1).await.id;
    let latest = shop.cart_with(&ada, ring, 1).await;
    let sql = "UPDATE cart.carts SET status = 'abandoned', abandoned_at = now() WHERE id = $1";
    shop.testbed.owner().await.execute(sql, &[&abandoned]).await.expect("abandoned");

    for id in [abandoned, older] {
        for line in [None, Some(ring)] {
            shop.carts.update_metadata(&admin, id, private(line, "low")).await.expect("set");
        }
    }
    assert_eq!(shop.carts.private_metadata(&admin, &[abandoned, older]).await.expect("read").len(), 2);
    assert_eq!(shop.get(&ada, abandoned).await.status, CartStatus::Abandoned);
    let current = shop.carts.active_cart_of_user(&ada, latest.user_id.expect("owned")).await.expect("read");
    assert_eq!(current.map(|cart| cart.id), Some(latest.id));
    let revived = shop.carts.update_metadata(&ada, abandoned, public("note", "Hello")).await.expect("set");
    assert_eq!(revived.status, CartStatus::Active);
}

#[tokio::test]
async fn a_reopened_cart_takes_its_metadata_to_the_next_order() {
    let shop = Shop::open().await;
    let (ada, admin, ring) = (shop.shopper(), shop.someone(Role::Admin), shop.product("90.00").await);
    let id = shop.carts.add_item(&ada, engraved(None, ring, Some("Ada"))).await.expect("added").id;
    for change in [public("note", "Hello"), private(None, "cart"), private(Some(ring), "line")] {
        shop.carts.update_metadata(&admin, id, change).await.expect("set");
    }
    let first = shop.carts.checkout(&ada, id, checkout()).await.expect("begun");
    assert_eq!(refusal(shop.carts.update_metadata(&admin, id, private(None, "late")).await), "cart_not_active");
    let failed = ReopenRequested { order_id: first.order_id, user_id: first.user_id, cart_id: id, statuses: vec![] };
    shop.deliver_event(&failed, 4).await;

    shop.carts.checkout(&ada, id, checkout()).await.expect("begun again");
    let (_, second): (_, CartCheckoutInitiated) = shop.latest().await;
    assert_ne!(second.order_id, first.order_id);
    for (lists, key, of_cart) in [(&second.metadata, "note", "Hello"), (&second.private_metadata, "risk", "cart")] {
        assert_eq!(lists.entries.get(key), Some(of_cart));
    }
    assert_eq!(second.metadata.line(ring).and_then(|entries| entries.get("engraving")), Some("Ada"));
    assert_eq!(second.private_metadata.line(ring).and_then(|entries| entries.get("risk")), Some("line"));
}
