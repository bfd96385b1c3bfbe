//! Tests of price lists and customer groups: storage, history, files and the reservation's price check.

use domain::{Market, Money, PriceListId, StockRefusal, UserId};
use events::{StockReservationFailed, StockReserved};
use products_client::customer_groups::{CustomerGroupsApi, SetMembership};
use products_client::price_lists::{PriceExportQuery, PriceListsApi};
use products_client::prices::PricesApi;
use products_client::{CreateProduct, Product, ProductsApi};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use service::PageQuery;

use crate::products::support::{Order, Shop, euros, new_product};

const FUTURE: &str = "2100-01-01T00:00:00Z";

fn input<T: DeserializeOwned>(json: Value) -> T {
    serde_json::from_value(json).unwrap()
}

fn fixed(product: &Product, amount: &str) -> Value {
    json!([{"product_id": product.id, "amount": amount}])
}

async fn list(shop: &Shop, currency: &str, mut fields: Value) -> PriceListId {
    (fields["name"], fields["currency_code"]) = (json!("List"), json!(currency));
    shop.products.create_price_list(&shop.admin, input(fields)).await.unwrap().id
}

async fn price(shop: &Shop, product: &Product, user: Option<UserId>) -> Money {
    let lookup = json!({"user_id": user, "lines": [{"product_id": product.id, "quantity": 1}]});
    shop.products.unit_prices(&shop.admin, input(lookup)).await.unwrap().prices[0].price
}

#[tokio::test]
async fn lowest_prior_price_counts_edited_and_deleted_sales() {
    let shop = Shop::without_consumers().await;
    let (tea, wine) = (shop.product("TEA", 1).await, shop.product("WINE", 1).await);
    let first = list(&shop, "EUR", json!({"ends_at": FUTURE, "percent_off": "50", "prices": fixed(&tea, "2")})).await;
    let change = json!({"percent_off": "10", "prices": fixed(&tea, "3")});
    shop.products.update_price_list(&shop.admin, first, input(change)).await.unwrap();
    shop.products.delete_price_list(&shop.admin, first).await.unwrap();
    assert_eq!(price(&shop, &tea, None).await, euros("5"));

    list(&shop, "EUR", json!({"starts_at": "2020-01-01T00:00:00Z", "percent_off": "20"})).await;
    for (product, lowest) in [(tea, "2"), (wine, "2.50")] {
        let shown = shop.products.product(&shop.anyone, product.id).await.unwrap();
        assert_eq!((shown.price, shown.compare_at_price), (euros("4"), Some(euros("5"))));
        assert_eq!(shown.lowest_prior_price, Some(euros(lowest)));
    }
}

#[tokio::test]
async fn percentage_covers_subcategories_and_rule_members() {
    let shop = Shop::without_consumers().await;
    let category = async |new: Value| shop.products.create_category(&shop.admin, input(new)).await.unwrap().id;
    let drinks = category(json!({"name": "Drinks"})).await;
    let teas = category(json!({"name": "Tea", "parent_id": drinks})).await;
    let tea = shop.create(CreateProduct { category_id: Some(teas), ..new_product("TEA", 1) }).await;
    let wine = shop.create(CreateProduct { tags: Some(vec!["Rosé".into()]), ..new_product("WINE", 1) }).await;
    list(&shop, "EUR", json!({"percent_off": "20", "category_ids": [drinks]})).await;
    assert_eq!((price(&shop, &tea, None).await, price(&shop, &wine, None).await), (euros("4"), euros("5")));

    category(json!({"name": "Summer", "parent_id": drinks, "rules": {"tags": ["rose"]}})).await;
    assert_eq!(price(&shop, &wine, None).await, euros("4"));
}

#[tokio::test]
async fn group_price_ends_with_the_membership() {
    let shop = Shop::without_consumers().await;
    let (api, admin, user, tea) = (&shop.products, &shop.admin, UserId::new(), shop.product("TEA", 1).await);
    let group = api.create_customer_group(admin, input(json!({"name": "Trade"}))).await.unwrap().id;
    let twin = api.create_customer_group(admin, input(json!({"name": " trade"}))).await;
    assert_eq!(twin.unwrap_err().code, "customer_group_exists");
    let trade = list(&shop, "EUR", json!({"customer_group_id": group, "percent_off": "40"})).await;
    for (group_id, expected) in [(Some(group), "3"), (None, "5")] {
        api.set_membership(admin, user, SetMembership { group_id }).await.unwrap();
        assert_eq!(price(&shop, &tea, Some(user)).await, euros(expected));
        assert_eq!(price(&shop, &tea, Some(UserId::new())).await, euros("5"));
    }

    assert_eq!(api.delete_customer_group(admin, group).await.unwrap_err().code, "customer_group_in_use");
    api.delete_price_list(admin, trade).await.unwrap();
    api.delete_customer_group(admin, group).await.unwrap();
}

#[tokio::test]
async fn import_applies_all_rows_or_none_and_reads_the_export() {
    let shop = Shop::without_consumers().await;
    let (tea, ..) = (shop.product("TEA", 1).await, shop.product("=1+1", 1).await, shop.product("007", 1).await);
    let id = list(&shop, "CHF", json!({"prices": fixed(&tea, "6")})).await;
    let import = async |text: &str| {
        let done = shop.products.import_prices(&shop.admin, id, text.to_owned().into()).await;
        done.map(|done| (done.changed, done.removed, done.unchanged))
    };

    let refused = import("SKU;Price\n007;7,50\nRUM;1\n7;2\n").await.unwrap_err();
    let messages = Vec::from_iter(refused.fields.iter().map(|field| field.message.to_string()));
    assert_eq!(messages, ["line 3: no product has the SKU \"RUM\"", "line 4: the SKU \"7\" is already on line 2"]);
    assert_eq!(import("SKU;Price\n7;7,50\ntea;\n=1+1;8\n").await.unwrap(), (2, 1, 0));
    assert_eq!(shop.products.list_prices(&shop.admin, id, &PageQuery::default()).await.unwrap().items.len(), 2);

    let export = shop.products.export_prices(&shop.admin, id, &PriceExportQuery::default()).await.unwrap();
    assert!(export.csv.contains("\n'=1+1,Product =1+1,5.00,8.00,CHF\n"), "{}", export.csv);
    assert_eq!(import(&export.csv).await.unwrap(), (0, 0, 3));
}

#[tokio::test]
async fn reservation_checks_the_price_of_the_market_group_and_quantity() {
    let shop = Shop::with_consumers(1).await;
    let (tea, member) = (shop.product("TEA", 100).await, Order::new());
    let group = shop.products.create_customer_group(&shop.admin, input(json!({"name": "Trade"}))).await.unwrap().id;
    shop.products.set_membership(&shop.admin, member.user_id, SetMembership { group_id: Some(group) }).await.unwrap();
    list(&shop, "EUR", json!({"customer_group_id": group, "prices": fixed(&tea, "2")})).await;
    list(&shop, "EUR", json!({"min_quantity": 6, "prices": fixed(&tea, "3")})).await;
    list(&shop, "CHF", json!({"country_codes": ["CH"], "exchange_rate": "1.2"})).await;
    let sale = list(&shop, "EUR", json!({"ends_at": FUTURE, "percent_off": "20"})).await;

    let charged = async |order: Order, country: &str, price: Money, quantity: u32| {
        let market = Market { country_code: Some(country.to_owned()), currency: None };
        shop.publish(vec![order.placed_in(market, &[(&Product { price, ..tea.clone() }, quantity)])]).await;
        shop.settle().await;
        match shop.published::<StockReserved>().await.into_iter().find(|reply| reply.order_id == order.id) {
            Some(reply) => Ok(reply.lowered_prices.first().map_or(price, |lowered| lowered.unit_price)),
            None => Err(shop.published::<StockReservationFailed>().await.pop().unwrap().refusal),
        }
    };
    let francs = Money::parse("6", "CHF".parse().unwrap()).unwrap();
    assert_eq!(charged(member, "DE", euros("2"), 1).await, Ok(euros("2")));
    assert_eq!(charged(Order::new(), "DE", euros("3"), 6).await, Ok(euros("3")));
    assert_eq!(charged(Order::new(), "DE", euros("3"), 5).await, Err(StockRefusal::PriceChanged));
    assert_eq!(charged(Order::new(), "CH", francs, 1).await, Ok(francs));
    assert_eq!(charged(Order::new(), "DE", francs, 1).await, Err(StockRefusal::ProductUnavailable));
    assert_eq!(charged(Order::new(), "DE", euros("5"), 1).await, Ok(euros("4")));

    let ended = json!({"ends_at": "2020-01-01T00:00:00Z"});
    shop.products.update_price_list(&shop.admin, sale, input(ended)).await.unwrap();
    assert_eq!(charged(Order::new(), "DE", euros("4"), 1).await, Err(StockRefusal::PriceChanged));
}
