//! The stored price breakdown, the events about discounts, and the tax report.

use chrono::{Days, Utc};
use domain::{
    Address, AppliedRate, Charges, ChosenShipping, Currency, DiscountId, DiscountTarget, DiscountValue, Money,
    OrderItemId, OrderLine, OrderStatus, ProductPrice, ShippingMethodId,
};
use orders::OrdersConfig;
use orders::accounting::distance_sales::DistanceSales;
use orders::customers::imported::Importer;
use orders_client::imported::OrderImportApi;
use orders_client::tax_report::{TaxPeriod, TaxReportApi};
use orders_client::{CorrectAddress, Order, OrdersApi, ShipOrder};
use pricing::{Basket, Discount, Line, ShippingMethod, ShippingTax};
use serde_json::json;
use uuid::Uuid;

use crate::orders::support::{Checkout, Shop, default_config, eur, refusal};

/// 3 × 9.99 at 19 % and a book for 12.50 at 7 %, tax included, with a discount on the order.
pub fn discounted(shop: &Shop, percent_off: &str, shipping: &str) -> Checkout {
    let vat =
        |percent: &str| AppliedRate { name: Some("VAT".to_owned()), ..AppliedRate::plain(percent.parse().unwrap()) };
    discounted_at(shop, percent_off, shipping, [vat("19"), vat("7")])
}

/// Like [`discounted`], with these rates for the two lines.
pub fn discounted_at(shop: &Shop, percent_off: &str, shipping: &str, [goods, book]: [AppliedRate; 2]) -> Checkout {
    let mut checkout = Checkout::new().0;
    let terms = [(3, "9.99", goods, None), (1, "12.50", book, Some("books"))];
    let mut lines = Vec::new();
    for (line, (quantity, price, rate, class)) in checkout.lines.iter_mut().zip(terms) {
        *line = OrderLine { quantity, unit_price: eur(price), ..line.clone() };
        lines.push(Line {
            product_id: line.product_id,
            group_id: None,
            category_ids: Vec::new(),
            unit_price: line.unit_price,
            quantity,
            on_sale: false,
            priced_by_staff: false,
            weight_grams: 0,
            requires_shipping: true,
            tax_class: class.map(str::to_owned),
            rate: Some(rate),
            shipping_rate: None,
        });
    }
    let discount = Discount {
        id: DiscountId::new(),
        name: None,
        code: Some("SALE".to_owned()),
        app: None,
        target: DiscountTarget::Order,
        value: DiscountValue::Percent(percent_off.parse().unwrap()),
        priority: 0,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        exclude_sale_items: false,
        buy_x_get_y: None,
        country_codes: Vec::new(),
    };
    let express = ChosenShipping {
        id: ShippingMethodId::new(),
        name: Some("Express".to_owned()),
        pickup: false,
        location_id: None,
        taxed_at: None,
        app_option_id: None,
        description: None,
        min_days: Some(1),
        max_days: Some(2),
    };
    let method = ShippingMethod { details: Some(express), ..ShippingMethod::flat(eur(shipping), None) };
    let basket = Basket {
        currency: Currency::EUR,
        lines: &lines,
        discounts: &[&discount],
        shipping: Some(&method),
        tax_included: true,
        shipping_tax: ShippingTax::Proportional,
    };
    checkout.charges = Some(Charges::none(Currency::EUR));
    let breakdown = pricing::price(&basket).unwrap().breakdown;
    pricing::attach(&mut checkout, breakdown).unwrap();
    shop.cart_of(Checkout(checkout))
}

/// Marks the book as needing no shipping. As in release 0.2.0, it keeps its share of the shipping cost.
pub fn with_ebook(shop: &Shop, mut it: Checkout) -> Checkout {
    it.0.breakdown.as_mut().unwrap().lines[1].needs_no_shipping = true;
    shop.cart_of(it)
}

/// Returns each line's discount, tax and total.
fn lines(order: &Order) -> Vec<[String; 3]> {
    let amount = |money: Option<Money>| money.unwrap().amount();
    order.items.iter().map(|item| [item.discount, item.tax, item.total].map(amount)).collect()
}

pub async fn confirm(shop: &Shop, it: &Checkout) {
    for event in [it.initiated(), it.reserved(), it.processed()] {
        shop.deliver_events(vec![event]).await;
    }
}

/// Lowers the first line's price to 5.00 as the previous release does, which knows no breakdown.
async fn reprice_as_released(shop: &Shop, it: &Checkout) {
    let sql = "WITH items AS (UPDATE orders.order_items SET price = 5 WHERE order_id = $1 AND product_id = $2)
               UPDATE orders.orders SET subtotal = 14.50, tax_total = 1.94, total = 21.34 WHERE id = $1";
    shop.owner.execute(sql, &[&it.id(), &it.0.lines[0].product_id]).await.unwrap();
}

/// Lines for 24.48 and 4.90 for shipping, with 10 % tax added.
pub fn plain(shop: &Shop) -> Checkout {
    let mut it = Checkout::new();
    it.0.charges = Some(Charges { shipping_total: eur("4.90"), tax_total: eur("2.94"), included_tax: eur("0") });
    it.0.tax_rate = Some(domain::TaxRate { thousandths: 10_000, included: false });
    it.0.total = eur("32.32");
    shop.cart_of(it)
}

#[tokio::test]
async fn an_order_keeps_the_breakdown_of_its_checkout() {
    let shop = Shop::open().await;
    let it = with_ebook(&shop, discounted(&shop, "10", "4.90"));
    let order = shop.place(&it).await;
    assert_eq!(shop.order(&it).await, order, "stored as it was returned");
    assert_eq!(lines(&order), [["3.00", "4.31", "26.97"], ["1.25", "0.74", "11.25"]]);
    let totals = (order.items_total, order.discount_total, order.subtotal, order.total);
    assert_eq!(totals, (Some(eur("42.47")), Some(eur("4.25")), eur("38.22"), eur("43.12")));
    let agreed = it.0.breakdown.as_deref().unwrap();
    assert_eq!((&order.discounts, &order.tax_lines), (&agreed.discounts, &agreed.tax_lines));
    assert_eq!(order.shipping_method, agreed.shipping_method);
    let book = &order.items[1];
    assert_eq!((&book.tax_rate, book.requires_shipping), (&agreed.lines[1].rate, false));
    assert_eq!(book.id, Some(OrderItemId::of(order.id, book.product_id)));
}

#[tokio::test]
async fn a_discount_follows_a_price_that_falls() {
    let shop = Shop::open().await;
    let it = with_ebook(&shop, discounted(&shop, "10", "4.90"));
    let lowered =
        vec![ProductPrice { product_id: it.0.lines[0].product_id, unit_price: eur("5.00"), surcharges: Vec::new() }];
    for event in [it.initiated(), it.reserved_at(lowered), it.processed()] {
        shop.deliver_events(vec![event]).await;
    }
    let order = shop.order(&it).await;
    assert_eq!((order.discount_total, order.total), (Some(eur("2.75")), eur("29.65")));
    assert_eq!((order.items[0].discount, order.items[0].total), (Some(eur("1.50")), Some(eur("13.50"))));
    let tax = Money::sum(Currency::EUR, order.tax_lines.iter().map(|line| line.amount)).unwrap();
    assert_eq!(Some(tax), order.included_tax);
    let events = shop.events_of(&it).await;
    let payload = |name: &str| &events.iter().find(|(event, _)| event == name).unwrap().1["payload"];
    assert_eq!(payload("PaymentRequested")["amount"]["amount"], "29.65");
    let saving = json!([{ "discount_id": order.discounts[0].id, "amount": eur("2.75") }]);
    assert_eq!(payload("OrderConfirmed")["discounts"], saving);
}

#[tokio::test]
async fn a_free_order_is_confirmed_and_gives_its_discount_back_when_cancelled() {
    let shop = Shop::open().await;
    let it = discounted(&shop, "100", "0");
    confirm(&shop, &it).await;
    let order = shop.order(&it).await;
    assert_eq!((order.status, order.total), (OrderStatus::Confirmed, eur("0")));
    assert_eq!(lines(&order), [["29.97", "0.00", "0.00"], ["12.50", "0.00", "0.00"]]);

    shop.cancel(&it, None).await.unwrap();
    for event in [it.refunded(), it.released()] {
        shop.deliver_events(vec![event]).await;
    }
    let releases = |events: Vec<String>| events.iter().filter(|event| *event == "DiscountReleaseRequested").count();
    assert_eq!(releases(shop.event_types(&it).await), 1);
    assert_eq!(releases(shop.saga(&it).await.timeline.into_iter().map(|entry| entry.event).collect()), 0);
    let undiscounted = shop.order_in(OrderStatus::Cancelled).await;
    assert_eq!(releases(shop.event_types(&undiscounted).await), 0);
}

#[tokio::test]
async fn an_order_of_the_previous_release_gets_its_tax_allocated() {
    let shop = Shop::open().await;
    let (stored, repriced) = (plain(&shop), plain(&shop));
    let priced = shop.place(&stored).await;
    for sql in [
        "UPDATE orders.orders SET priced_subtotal = NULL, price_details = NULL",
        "UPDATE orders.order_items SET gross = NULL, tax = NULL, tax_percent = NULL, tax_category = NULL",
    ] {
        shop.owner.batch_execute(sql).await.unwrap();
    }
    let order = shop.order(&stored).await;
    assert_eq!((lines(&order), order.tax_lines.len(), priced.tax_lines.len()), (lines(&priced), 0, 1));

    shop.place(&repriced).await;
    reprice_as_released(&shop, &repriced).await;
    assert_eq!(lines(&shop.order(&repriced).await), [["0.00", "1.00", "11.00"], ["0.00", "0.45", "4.95"]]);
}

#[test]
fn a_line_item_of_the_previous_release_still_parses() {
    let product_id = domain::ProductId::new();
    let item = json!({ "product_id": product_id, "name": "Tea", "quantity": 1, "unit_price": eur("1"), "line_total": eur("1") });
    let item: orders_client::OrderItem = serde_json::from_value(item).unwrap();
    assert_eq!((item.total, item.requires_shipping), (None, true));
}

#[tokio::test]
async fn an_address_with_other_taxes_is_refused() {
    let shop = Shop::open().await;
    let (with_book, without) = (discounted(&shop, "10", "4.90"), plain(&shop));
    let correct = async |orders: &orders::Orders, it: &Checkout, city: &str| {
        let shipping_address =
            Address { line1: "High Street 1".to_owned(), city: city.to_owned(), ..it.0.shipping_address.clone() };
        orders.correct_address(&shop.admin, it.id(), CorrectAddress { shipping_address, billing_address: None }).await
    };
    shop.place(&with_book).await;
    shop.place(&without).await;
    assert_eq!(refusal(correct(&shop.orders, &with_book, "Ockham").await), "order_tax_fixed");
    correct(&shop.orders, &without, "Ockham").await.unwrap();
    let alone = shop.replica_without_cart().await;
    correct(&alone, &with_book, "London").await.expect("a new street needs no comparison");
    correct(&alone, &with_book, "Leeds").await.expect_err("the taxes are unknown");
    correct(&shop.orders, &with_book, "Leeds").await.unwrap();
}

#[tokio::test]
async fn a_pickup_is_reported_at_its_place_whatever_the_address() {
    let shop = Shop::open().await;
    shop.load_settings(shop_settings::Shop::default());
    let mut checkout = discounted(&shop, "10", "0").0;
    let method = checkout.breakdown.as_mut().unwrap().shipping_method.as_mut().unwrap();
    method.taxed_at = Some(domain::TaxRegion { country_code: "US".to_owned(), region_code: Some("UT".to_owned()) });
    let it = shop.cart_of(Checkout(checkout));
    shop.place(&it).await;
    // Ockham has other taxes.
    let shipping_address = Address { city: "Ockham".to_owned(), ..it.0.shipping_address.clone() };
    let correction = CorrectAddress { shipping_address, billing_address: None };
    shop.orders.correct_address(&shop.admin, it.id(), correction).await.unwrap();
    confirm(&shop, &it).await;
    let today = Utc::now().date_naive();
    let (_, csv) = shop.csv(&format!("/tax-report?from={}&to={}", today - Days::new(1), today + Days::new(1))).await;
    assert_eq!(Vec::from_iter(csv.lines().skip(1).map(|row| &row[..8])), ["US,UT,19", "US,UT,7,"]);
}

#[tokio::test]
async fn sales_at_home_rates_are_reported_at_home_and_count_towards_the_threshold() {
    let shop = Shop::open().await;
    let mut settings = shop_settings::Shop { home_vat: true, ..Default::default() };
    settings.seller.country_code = Some("DE".to_owned());
    shop.load_settings(settings.clone());
    // Each sale is about 4,500 without VAT.
    let sell = async |country: &str, rate: &AppliedRate| {
        let mut checkout = discounted_at(&shop, "10", "5300", [rate.clone(), rate.clone()]).0;
        checkout.vat.owed_to = Some(domain::TaxRegion { country_code: country.to_owned(), region_code: None });
        let it = shop.cart_of(Checkout(checkout));
        shop.place(&it).await;
        let shipping_address = Address { line1: "Mill Lane 2".to_owned(), ..it.0.shipping_address.clone() };
        shop.orders
            .correct_address(&shop.admin, it.id(), CorrectAddress { shipping_address, billing_address: None })
            .await
            .unwrap();
        confirm(&shop, &it).await;
    };
    let problems = async || {
        let sales = DistanceSales::new(shop.orders.clone());
        [sales.clone().near().await.unwrap().is_some(), sales.passed().await.unwrap().is_some()]
    };
    let standard = AppliedRate::plain("19".parse().unwrap());
    let home = AppliedRate { home_vat: true, ..standard.clone() };
    sell("DE", &home).await;
    sell("DE", &standard).await;
    sell("ES", &AppliedRate { category: domain::TaxCategory::Export, ..AppliedRate::plain(domain::Percent::ZERO) })
        .await;
    assert_eq!(problems().await, [false, false]);
    sell("FR", &standard).await;
    assert_eq!(problems().await, [true, false]);
    sell("DE", &home).await;
    let today = Utc::now().date_naive();
    let period = TaxPeriod { from: today - Days::new(1), to: today + Days::new(1) };
    let rows = shop.orders.tax_report(&shop.admin, period).await.unwrap().rows;
    let countries = Vec::from_iter(rows.iter().map(|row| (row.country_code.as_deref().unwrap(), row.orders)));
    assert_eq!(countries, [("DE", 3), ("ES", 1), ("FR", 1)]);
    for is_passed in [true, true, false] {
        assert_eq!(problems().await, [false, is_passed]);
        shop.owner.batch_execute("UPDATE orders.sales SET sold_at = sold_at - interval '1 year'").await.unwrap();
    }

    // Of a former shop's orders, the first three count: each 4,000 without VAT, of which a quarter is refunded.
    let imported = [
        ("FR", "760", "PARTIALLY_REFUNDED", 0),
        ("GB", "760", "PARTIALLY_REFUNDED", 0),
        ("", "760", "PARTIALLY_REFUNDED", 0),
        ("DE", "760", "PARTIALLY_REFUNDED", 0),
        ("CH", "760", "PARTIALLY_REFUNDED", 0),
        ("NL", "0", "PARTIALLY_REFUNDED", 0),
        ("AT", "760", "VOIDED", 0),
        ("BE", "760", "PARTIALLY_REFUNDED", 366),
    ];
    let address = |country: &str| Address {
        country_code: country.to_owned(),
        postal_code: "BT1 5GS".to_owned(),
        ..Checkout::new().0.shipping_address
    };
    let records = imported.map(|(country, tax, payment, days_ago)| {
        json!({
            "key": format!("1{country}"), "number": "1", "placed_at": Utc::now() - Days::new(days_ago), "payment": payment,
            "fulfillment": "FULFILLED", "is_cancelled": false, "items": [], "discount": eur("0"), "shipping": eur("0"),
            "tax": eur(tax), "tax_included": true, "total": eur("4760"), "refunded": eur("1190"),
            "shipping_address": address(country), "billing_address": address("IT"),
        })
    });
    let batch = json!({"import_id": Uuid::now_v7(), "source": "shopify", "dry_run": false});
    let input = serde_json::from_value(json!({"batch": batch, "records": records})).unwrap();
    let importer = Importer::new(shop.database.clone(), crate::orders::returns::users().await);
    importer.import_orders(&shop.admin, input).await.unwrap();
    let warning = async || DistanceSales::new(shop.orders.clone()).near().await.unwrap().unwrap();
    assert_eq!(warning().await.split_once(": ").unwrap().1, "9000 of 10000 EUR");

    let (_, forget) = orders::statements().into_iter().find(|(name, _)| *name == "FORGET_IMPORTED_BY_AGE").unwrap();
    shop.owner.batch_execute("SET search_path = orders").await.unwrap();
    assert_eq!(shop.owner.query_one(forget, &[&Uuid::nil(), &0]).await.unwrap().get::<_, i64>("done"), 8);
    assert_eq!(warning().await.split_once(": ").unwrap().1, "9000 of 10000 EUR", "without the addresses");

    // The sale to Northern Ireland is domestic for a seller there, and the one to Germany is not.
    (settings.seller.country_code, settings.seller.postal_code) = (Some("GB".to_owned()), Some("BT2 7ES".to_owned()));
    shop.load_settings(settings);
    assert_eq!(warning().await.split_once(": ").unwrap().1, "9000 of 10000 EUR", "in Belfast");
}

#[tokio::test]
async fn the_tax_report_sums_sold_orders_and_outlives_their_addresses() {
    let shop = Shop::closed(OrdersConfig { addresses_kept_days: Some(0), ..default_config() }).await;
    shop.load_settings(shop_settings::Shop::default());
    shop.consume(&shop.orders);
    let [shipped, confirmed, unpaid] = [(); 3].map(|()| discounted(&shop, "10", "4.90"));
    let earlier = plain(&shop);
    shop.place(&earlier).await;
    reprice_as_released(&shop, &earlier).await;
    for it in [&shipped, &confirmed, &earlier] {
        confirm(&shop, it).await;
    }
    shop.place(&unpaid).await;
    shop.orders.ship(&shop.admin, shipped.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(shop.orders.forget_addresses().await.unwrap(), 1);

    let today = Utc::now().date_naive();
    let (from, to) = (today - Days::new(1), today + Days::new(1));
    let expected = "country,region,tax_percent,vat_category,currency,net,tax,gross,orders,tax_name,taxable\n\
                    GB,,19,S,EUR,50.96,9.68,60.64,2,,50.96\n\
                    GB,,7,S,EUR,23.92,1.68,25.60,2,,23.92\n\
                    GB,,,,EUR,19.40,1.94,21.34,1,,19.40\n";
    let (content_type, csv) = shop.csv(&format!("/tax-report?from={from}&to={to}")).await;
    assert_eq!((content_type.as_str(), csv.as_str()), ("text/csv; charset=utf-8", expected));
    let http = shop.client().await;
    let report = http.tax_report(&shop.admin, TaxPeriod { from, to }).await.unwrap();
    assert_eq!((report.rows.len(), report.csv), (3, csv));
    assert!(http.tax_report(&shop.admin, TaxPeriod { from: to, to }).await.unwrap().rows.is_empty());
}
