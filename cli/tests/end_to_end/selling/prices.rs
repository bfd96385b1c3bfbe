//! Prices of random carts through GraphQL, in currencies with 0, 2 and 3 decimals.

use std::collections::BTreeSet;
use std::time::Duration;

use chrono::{Days, Utc};
use domain::Money;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use service::Role;

use crate::support::{Client, Shop, Transport, oracle};

const SEED: u64 = 28;
const CARTS_PER_CURRENCY: usize = 12;
const SOON: Duration = Duration::from_secs(60);

/// A shipping zone: country, postal code, whether prices include tax, and the standard and reduced rates.
const ZONES: [(&str, &str, bool, &str, &str); 2] =
    [("DE", "10115", true, "19", "7"), ("CH", "8001", false, "8.1", "2.6")];
/// The tax class of each product, and whether it is shipped.
const PRODUCTS: [(Option<&str>, bool); 5] = [
    (None, true),
    (None, true),
    (Some("reduced-rate"), true),
    (Some("zero-rate"), true),
    (Some("reduced-rate"), false),
];

const MONEY: &str = "fragment M on Money { amount currencyCode }";
/// The fields that a quote and an order share.
const TOTALS: &str = "itemsTotal { ...M } discountTotal { ...M } subtotal { ...M } shippingTotal { ...M }
    shippingDiscount { ...M } taxTotal { ...M } includedTax { ...M } total { ...M } shippingMethod { methodId }
    discounts { discountId target amount { ...M } } taxLines { percent net { ...M } amount { ...M } }";
const LINE: &str = "discount { ...M } tax { ...M } total { ...M }";

/// The products, shipping methods and codes of one currency.
struct Market {
    products: Vec<String>,
    /// The express method of each zone.
    express: Vec<Value>,
    codes: Vec<String>,
}

/// The choices of one shopper.
struct Purchase<'a> {
    lines: Vec<(&'a str, u32)>,
    codes: Vec<&'a str>,
    zone: usize,
    shipping_method: Value,
}

async fn open_market(admin: &Client, currency: &str, random: &mut SmallRng) -> Market {
    let money = |minor: i64| {
        let money = Money::from_minor(minor, currency.parse().expect("a currency")).expect("in range");
        json!({"amount": money.amount(), "currencyCode": currency})
    };
    let mut market = Market { products: Vec::new(), express: Vec::new(), codes: Vec::new() };
    for (number, (class, shipped)) in PRODUCTS.into_iter().enumerate() {
        let name = format!("{currency}-{number}");
        let input = json!({"name": name, "sku": name, "price": money(random.random_range(400..5_000)),
            "stockQuantity": 1_000, "taxClass": class, "requiresShipping": shipped});
        let payload = admin.mutate("CreateProduct", "product { id }", input).await;
        market.products.push(payload["product"]["id"].as_str().expect("an id").to_owned());
    }
    for (country, _, included, standard, _) in ZONES {
        let zone = json!({"countryCode": country, "shipping": money(491), "freeFrom": money(15_000),
            "taxPercent": standard, "taxIncluded": included});
        admin.mutate("SetDestination", "", zone).await;
        let method = json!({"countryCode": country, "name": "Express", "price": money(1_297)});
        let payload = admin.mutate("CreateShippingMethod", "shippingMethod { id }", method).await;
        market.express.push(payload["shippingMethod"]["id"].clone());
    }
    let automatic = json!({"target": "PRODUCT", "percent": "12.5", "productIds": &market.products[1..3]});
    admin.mutate("CreateDiscount", "", automatic).await;
    for mut input in [
        json!({"target": "PRODUCT", "amount": money(101)}),
        json!({"target": "ORDER", "percent": "33.333", "usageLimit": 1_000}),
        json!({"target": "SHIPPING", "percent": "50"}),
    ] {
        let code = format!("{currency}-{}", market.codes.len());
        input["code"] = json!(code);
        admin.mutate("CreateDiscount", "", input).await;
        market.codes.push(code);
    }
    market
}

fn random_purchase<'a>(market: &'a Market, random: &mut SmallRng) -> Purchase<'a> {
    let (count, zone) = (random.random_range(1..=4), random.random_range(0..ZONES.len()));
    let products: Vec<&String> = market.products.sample(random, count).collect();
    Purchase {
        lines: products.into_iter().map(|product| (product.as_str(), random.random_range(1..=3))).collect(),
        codes: market.codes.iter().filter(|_| random.random_bool(0.5)).map(String::as_str).collect(),
        zone,
        shipping_method: if random.random_bool(0.5) { market.express[zone].clone() } else { Value::Null },
    }
}

/// Asks for a quote and checks out. Returns the confirmed order, after comparing it with the quote and the payment.
async fn buy(shopper: &Client, purchase: &Purchase<'_>) -> Value {
    let mut cart: Option<String> = None;
    for (product, quantity) in &purchase.lines {
        cart = Some(shopper.add(cart.as_deref(), product, *quantity).await);
    }
    for code in &purchase.codes {
        shopper.mutate("ApplyDiscountCode", "", json!({"cartId": cart, "code": code})).await;
    }
    let (country, postal_code, ..) = ZONES[purchase.zone];
    let query = format!(
        "query($id: ID!, $country: String!, $method: ID) {{ cart(id: $id) {{
            charges(countryCode: $country, shippingMethodId: $method) {{ {TOTALS} lines {{ {LINE} }} }} }} }} {MONEY}"
    );
    let variables = json!({"id": cart, "country": country, "method": purchase.shipping_method});
    let quote = shopper.graphql(&query, variables).await["cart"]["charges"].take();

    let address = json!({"fullName": "Ada Lovelace", "line1": "1 Main Street", "city": "Town",
        "postalCode": postal_code, "countryCode": country});
    let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address,
        "shippingMethodId": purchase.shipping_method});
    let placed = shopper.mutate("Checkout", "order { id }", input).await;
    let id = placed["order"]["id"].as_str().expect("an id");
    shopper.order_in(id, &["CONFIRMED", "DELIVERED"], SOON).await;
    let query = format!(
        "query($id: ID!) {{ order(id: $id) {{ {TOTALS} lines: items {{ {LINE} }} payments {{ captured {{ ...M }} }} }} }}
        {MONEY}"
    );
    let mut order = shopper.graphql(&query, json!({"id": id})).await["order"].take();
    let payments = order.as_object_mut().and_then(|fields| fields.remove("payments")).expect("payments");
    assert_eq!(order, quote);
    assert_eq!(payments, json!([{"captured": quote["total"]}]));
    assert_adds_up(&order);
    order
}

/// Returns an amount in minor units. Panics if it is negative or has too many decimals.
fn minor(money: &Value) -> i64 {
    let text = |field: &str| money[field].as_str().unwrap_or_else(|| panic!("not money: {money}"));
    let parsed = Money::parse(text("amount"), text("currencyCode").parse().expect("a currency")).expect("an amount");
    assert!(!parsed.is_negative(), "{money}");
    parsed.minor()
}

fn entries(list: &Value) -> std::slice::Iter<'_, Value> {
    list.as_array().expect("a list").iter()
}

fn assert_adds_up(order: &Value) {
    let of = |field: &str| minor(&order[field]);
    let sum = |list: &str, field: &str| entries(&order[list]).map(|entry| minor(&entry[field])).sum::<i64>();
    let tax = of("taxTotal") + of("includedTax");
    assert_eq!(of("itemsTotal") - of("discountTotal"), of("subtotal"), "{order}");
    assert_eq!(of("subtotal") + of("shippingTotal") + of("taxTotal"), of("total"), "{order}");
    assert_eq!(sum("lines", "discount"), of("discountTotal"), "{order}");
    assert_eq!(sum("discounts", "amount"), of("discountTotal") + of("shippingDiscount"), "{order}");
    assert_eq!(sum("taxLines", "amount"), tax, "{order}");
    assert_eq!(sum("taxLines", "net") + tax, of("total"), "{order}");
    let shipping_tax = tax - sum("lines", "tax");
    assert!((0..=of("shippingTotal")).contains(&shipping_tax), "{order}");
    let added_to_shipping = if of("taxTotal") > 0 { shipping_tax } else { 0 };
    assert_eq!(sum("lines", "total") + of("shippingTotal") + added_to_shipping, of("total"), "{order}");
}

async fn assert_reported(admin: &Client, orders: &[Value]) {
    let query = format!(
        "query($from: Date!, $to: Date!) {{ taxReport(from: $from, to: $to) {{ csv
            rows {{ net {{ ...M }} tax {{ ...M }} gross {{ ...M }} }} }} }} {MONEY}"
    );
    let today = Utc::now().date_naive();
    let days = json!({"from": (today - Days::new(1)).to_string(), "to": (today + Days::new(1)).to_string()});
    let report = admin.graphql(&query, days).await["taxReport"].take();
    let currencies: BTreeSet<&str> =
        orders.iter().filter_map(|order| order["total"]["currencyCode"].as_str()).collect();
    for currency in currencies {
        let sum = |list: &[Value], field: &str| {
            let amounts = list.iter().map(|entry| &entry[field]);
            amounts.filter(|money| money["currencyCode"] == currency).map(minor).sum::<i64>()
        };
        let rows = entries(&report["rows"]).as_slice();
        assert_eq!(sum(rows, "gross"), sum(orders, "total"), "{report}");
        assert_eq!(sum(rows, "tax"), sum(orders, "taxTotal") + sum(orders, "includedTax"), "{report}");
    }
    let lines: Vec<&str> = report["csv"].as_str().expect("a CSV file").lines().skip(1).collect();
    assert_eq!(lines.len(), entries(&report["rows"]).len(), "{report}");
    for (line, row) in lines.iter().zip(entries(&report["rows"])) {
        let amounts = ["net", "tax", "gross"].map(|field| row[field]["amount"].as_str().expect("an amount"));
        assert!(line.contains(&amounts.join(",")), "{line} differs from {row}");
    }
}

async fn assert_in_the_books(shop: &Shop, orders: &[Value]) {
    let today = Utc::now().date_naive();
    let period = format!("from={}&to={}", today - Days::new(1), today + Days::new(1));
    let (admin, shopper) = (shop.client().signed_in(Role::Admin), shop.client().signed_in(Role::User));
    for name in ["orders.csv", "refunds.csv", "invoices.csv", "invoices.zip"] {
        let file = format!("{name}?{period}");
        assert_eq!(shop.client().book_file(&file).await.status(), 401, "{name}");
        assert_eq!(shopper.book_file(&file).await.status(), 403, "{name}");
        assert_eq!(admin.book_file(&file).await.status(), 200, "{name}");
        assert_eq!(admin.book_file(&format!("{name}?from=2027-01-02&to=2027-01-01")).await.status(), 422, "{name}");
    }
    let csv = admin.book_file(&format!("orders.csv?{period}")).await.text().await.expect("a complete file");
    let gross = |row: &str| row.rsplit(',').nth(1)?.replace('.', "").parse::<i64>().ok();
    let paid: i64 = orders.iter().map(|order| minor(&order["total"])).sum();
    assert_eq!(csv.lines().skip(1).map(gross).sum::<Option<i64>>(), Some(paid), "{csv}");
}

async fn assert_an_untaxed_zone_needs_a_reason(admin: &Client) {
    for (category, is_warned) in [(None, true), (Some("EXPORT"), false)] {
        let zone = json!({"countryCode": "US", "shipping": {"amount": "9.00", "currencyCode": "EUR"},
            "taxPercent": "0", "taxIncluded": false, "taxCategory": category});
        admin.mutate("SetDestination", "", zone).await;
        let setup = admin.graphql("{ setup { warnings { code } } }", json!({})).await.to_string();
        assert_eq!(setup.contains("NO_TAX_REASON"), is_warned, "{category:?}: {setup}");
    }
}

#[tokio::test]
async fn random_carts_add_up_and_cost_the_same_in_quote_order_payment_and_tax_report() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let admin = shop.client().signed_in(Role::Admin);
    let mut random = SmallRng::seed_from_u64(SEED);
    for (country, .., reduced) in ZONES {
        let rate = json!({"countryCode": country, "taxClass": "reduced-rate", "percent": reduced});
        admin.mutate("SetTaxRate", "", rate).await;
    }
    let free = admin.create_code("100", 3).await;
    let mut orders = Vec::new();
    for currency in ["EUR", "JPY", "KWD"] {
        let market = open_market(&admin, currency, &mut random).await;
        for _ in 0..CARTS_PER_CURRENCY {
            let purchase = random_purchase(&market, &mut random);
            orders.push(Box::pin(buy(&admin.signed_in(Role::User), &purchase)).await);
        }
        let download = vec![(market.products[4].as_str(), 2)];
        let gift = Purchase { lines: download, codes: vec![free.text.as_str()], zone: 1, shipping_method: Value::Null };
        let order = Box::pin(buy(&admin.signed_in(Role::User), &gift)).await;
        assert_eq!(minor(&order["total"]), 0);
        orders.push(order);
    }
    let has = |list: &str, least: usize| orders.iter().any(|order| entries(&order[list]).len() >= least);
    assert!(has("taxLines", 2) && has("discounts", 3), "no cart had several tax rates, or several discounts");
    oracle::holds(&shop, 0, SOON).await;
    assert_reported(&admin, &orders).await;
    Box::pin(assert_in_the_books(&shop, &orders)).await;
    Box::pin(assert_an_untaxed_zone_needs_a_reason(&admin)).await;
}
