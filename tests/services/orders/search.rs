//! Order numbers, and search by number and recipient.

use database::migrate::{self, DataLoss};
use domain::{Address, OrderId, OrderStatus};
use orders::OrdersConfig;
use orders_client::{CorrectAddress, OrderFilter, OrdersApi, ShipOrder};
use service::PageQuery;

use crate::orders::support::{Checkout, Shop, default_config, refusal};

/// The last version of the schema without stored numbers.
const WITHOUT_NUMBERS: i32 = 17;

/// Returns the numbers of the orders that `GET /orders?QUERY` finds.
async fn found(shop: &Shop, query: &str) -> Vec<String> {
    let page = shop.http(Some(&shop.admin), "GET", &format!("/orders?{query}"), None).await.json();
    let orders = page["items"].as_array().unwrap_or_else(|| panic!("{query}: {page}"));
    orders.iter().map(|order| order["number"].as_str().unwrap().to_owned()).collect()
}

/// Stores an order as the previous release does, without a number.
async fn insert_as_released(shop: &Shop, id: &str) {
    let insert = r#"INSERT INTO orders.orders (id, user_id, cart_id, currency, subtotal, total, status,
            saga_correlation_id, payment_method, shipping_address)
        VALUES ($1, gen_random_uuid(), gen_random_uuid(), 'EUR', 1, 1, 'CONFIRMED', gen_random_uuid(), 'pm_card_visa',
            '{"full_name": "Ines Probst", "line1": "Am Hof 1", "city": "Wien", "postal_code": "1010", "country_code": "AT"}')"#;
    shop.owner.execute(insert, &[&id.parse::<OrderId>().unwrap()]).await.unwrap();
}

async fn place_for(shop: &Shop, name: &str) -> String {
    let mut it = Checkout::new();
    it.0.shipping_address.full_name = name.to_owned();
    shop.place(&shop.cart_of(it)).await.number.unwrap()
}

#[tokio::test]
async fn numbers_are_unique_and_short_numbers_find_all_their_orders() {
    let shop = Shop::closed(default_config()).await;
    let migrations = orders::migrations().unwrap();
    migrate::down(&shop.owner, &migrations, WITHOUT_NUMBERS, DataLoss::Allow).await.unwrap();
    insert_as_released(&shop, "01951e7a-0002-7000-8000-0000420bb03e").await;
    insert_as_released(&shop, "01951e7a-0001-7000-8000-0000420bb03e").await;
    insert_as_released(&shop, "01951e7a-0003-7000-8000-000000100001").await;
    migrate::up(&shop.owner, &[migrations]).await.unwrap();
    insert_as_released(&shop, "01951e7a-0004-7000-8000-0000420bb03e").await;
    assert_eq!(place_for(&shop, "Ada Lovelace").await, "P-100002");

    assert_eq!(found(&shop, "number=%23420bb03e").await, ["P-100001", "420BB03E-2", "420BB03E"]);
    assert_eq!(found(&shop, "number=420BB03E-2").await, ["420BB03E-2"]);
    assert_eq!(found(&shop, "number=00100001").await, ["00100001"]);
    assert_eq!(found(&shop, "number=p100001").await, ["P-100001"]);
    assert_eq!(found(&shop, "recipient=probst").await, ["P-100001", "00100001", "420BB03E-2", "420BB03E"]);
    assert_eq!(found(&shop, "q=wien+1010").await.len(), 4, "older orders are indexed");
    assert_eq!(found(&shop, "recipient=probst&number=P-100002").await, [""; 0]);
    assert_eq!(found(&shop, "about=01951e7a-0001-7000-8000-0000420bb03e&number=P-100002").await, [""; 0]);

    let duplicate = "UPDATE orders.order_keys SET number = 'P-100001' WHERE number = 'P-100002'";
    let error = shop.owner.execute(duplicate, &[]).await.unwrap_err();
    assert_eq!(error.code(), Some(&tokio_postgres::error::SqlState::UNIQUE_VIOLATION));
}

#[tokio::test]
async fn a_recipient_is_found_in_any_case_and_script_page_by_page() {
    let shop = Shop::closed(default_config()).await;
    let page = async |name: &str, page: PageQuery| {
        let filter = OrderFilter { recipient: Some(name.to_owned()), ..OrderFilter::default() };
        shop.orders.orders(&shop.admin, filter, page).await
    };
    let numbers = async |name: &str| -> Vec<String> {
        page(name, PageQuery::default()).await.unwrap().items.into_iter().filter_map(|order| order.number).collect()
    };
    for (name, texts) in [
        ("Inès Probst", &["Ines Probst", "PROBST, INÈS", "prob", "i. probst"][..]),
        ("Jürgen Groß-O’Neill", &["jurgen gross", "O'Neill", "neill"]),
        ("Łukasz Żak", &["lukasz zak"]),
        ("Ελένη Παππά", &["ΕΛΕΝΗ"]),
        ("山田太郎", &["山田", "太郎"]),
    ] {
        let number = place_for(&shop, name).await;
        for text in texts {
            assert_eq!(numbers(text).await, [number.as_str()], "{text}");
        }
    }
    for text in ["Ines Zak", "", "%", "' | !x:* \\"] {
        assert_eq!(numbers(text).await, [""; 0], "{text}");
    }
    assert_eq!(refusal(page("a\0", PageQuery::default()).await), "validation_failed");
    assert_eq!(shop.http(Some(&shop.shopper()), "GET", "/orders?recipient=ines", None).await.status, 403);
    assert_eq!(found(&shop, "recipient=ines&status=SHIPPED").await, [""; 0]);

    place_for(&shop, "Ines Zak").await;
    let first = page("ines", PageQuery::first(1)).await.unwrap();
    let second = page("ines", PageQuery { cursor: first.next_cursor, ..PageQuery::first(1) }).await.unwrap();
    assert_eq!((second.items[0].number.as_deref(), &second.next_cursor), (Some("P-100001"), &None));
}

#[tokio::test]
async fn an_order_is_found_by_phone_company_postal_code_product_or_sku() {
    let shop = Shop::closed(default_config()).await;
    for (sku, phone, company, postal_code) in
        [("TEE-S", "+49 (0)171 1234567", "Müller & Söhne", "20095"), ("TEE-M", "0151/1234567", "Stahl AG", "80331")]
    {
        let mut it = Checkout::new();
        it.0.lines[0].sku = Some(sku.to_owned());
        it.0.lines[0].name = "Linen shirt".to_owned();
        it.0.shipping_address.phone = Some(phone.to_owned());
        it.0.shipping_address.company = Some(company.to_owned());
        it.0.shipping_address.postal_code = postal_code.to_owned();
        shop.place(&shop.cart_of(it)).await;
    }
    for text in ["01711234567", "0049+171+123+45+67", "muller", "20095", "tee-s", "shirt+sohne"] {
        assert_eq!(found(&shop, &format!("q={text}")).await, ["P-100001"], "{text}");
    }
    assert_eq!(found(&shop, "q=%2B491511234567").await, ["P-100002"]);
    assert_eq!(found(&shop, "q=linen").await.len(), 2);
    for query in ["q=01611234567", "q=%27%5C", "q=linen&recipient=nobody", "recipient=linen"] {
        assert_eq!(found(&shop, query).await, [""; 0], "{query}");
    }
    assert_eq!(shop.http(Some(&shop.shopper()), "GET", "/orders?q=linen", None).await.status, 403);
}

#[tokio::test]
async fn search_follows_a_corrected_address_and_forgets_an_erased_one() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.consume(&shop.orders);
    let it = shop.order_in(OrderStatus::Confirmed).await;
    let shipping_address = Address { full_name: "Ines Probst".to_owned(), ..it.0.shipping_address.clone() };
    shop.orders
        .correct_address(&shop.admin, it.id(), CorrectAddress { shipping_address, billing_address: None })
        .await
        .unwrap();
    assert_eq!(found(&shop, "recipient=probst").await, ["P-100001"]);
    assert_eq!(found(&shop, "recipient=lovelace").await, [""; 0]);
    assert_eq!(found(&shop, "q=probst").await, ["P-100001"]);

    shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    shop.orders.forget_addresses().await.unwrap();
    assert_eq!(shop.number("SELECT count(recipient) FROM orders.order_keys").await, 0);
    assert_eq!(found(&shop, "q=probst").await, [""; 0]);
    assert_eq!(found(&shop, "number=P-100001").await, ["P-100001"]);
}
