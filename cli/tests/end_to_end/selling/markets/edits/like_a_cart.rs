//! A checkout of A and an edit that adds B cost what a checkout of A and B costs.
//!
//! The exceptions are the shop's own fixed amounts and free units, a minimum that the paid lines meet only now, and a
//! discount that exceeds the addition. The preview names each with its amount.

use std::sync::{Arc, Mutex};

use axum::extract::State;
use axum::routing::post;
use axum::{Json, Router};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::super::address_in;
use super::{Desk, SOON, add, get, text, units};
use crate::support::drafts::eur;

/// Amounts are in cents.
#[derive(Debug, Clone, Copy)]
enum Offer {
    Percent { percent: i64, from: i64 },
    Fixed { amount: i64, from: i64 },
    ThreeForTwo,
    OnShipping(i64),
}

type Offers = Arc<Mutex<Vec<Offer>>>;

fn cents(money: &Value) -> i64 {
    text(&money["amount"]).replace('.', "").parse().expect("a decimal")
}

fn euros(cents: i64) -> Value {
    eur(&format!("{}.{:02}", cents / 100, cents % 100))
}

async fn respond(State(offers): State<Offers>, Json(request): Json<Value>) -> Json<Value> {
    let (subtotal, lines) = (cents(&request["data"]["subtotal"]), request["data"]["lines"].as_array().expect("lines"));
    let quantity = |line: &Value| line["quantity"].as_i64().expect("a number");
    let discount = |offer: &Offer| {
        let (name, amount, mut discount) = match *offer {
            Offer::Percent { percent, from } => {
                ("Percent", i64::from(subtotal >= from) * subtotal * percent / 100, json!({}))
            }
            Offer::Fixed { amount, from } => ("Fixed", i64::from(subtotal >= from) * amount, json!({})),
            Offer::OnShipping(amount) => ("Shipping", amount, json!({"target": "shipping"})),
            Offer::ThreeForTwo => {
                let unit = |line: &&Value| cents(&line["total"]) / quantity(line);
                let cheapest =
                    lines.iter().min_by_key(unit).filter(|_| lines.iter().map(quantity).sum::<i64>() >= 3)?;
                ("3 for 2", unit(&cheapest), json!({"lineIds": [cheapest["id"]]}))
            }
        };
        (discount["id"], discount["name"], discount["amount"]) =
            (json!(name.replace(' ', "")), json!(name), euros(amount));
        (amount > 0).then_some(discount)
    };
    Json(json!({"discounts": Vec::from_iter(offers.lock().expect("not poisoned").iter().filter_map(discount))}))
}

struct Shop<'a> {
    desk: &'a Desk,
    offers: Offers,
}

/// An edit's difference, and the sums of the discounts that its preview names.
#[derive(Debug, PartialEq)]
struct Effect {
    difference: i64,
    unearned: i64,
    missed: i64,
}

const fn costs(difference: i64) -> Effect {
    Effect { difference, unearned: 0, missed: 0 }
}

/// Shipping to Belgium is free, and to Luxembourg it costs 5.00 plus 30.00 for each unit. Leaves the shop without the app.
pub async fn cases(desk: &Desk) {
    let (admin, offers) = (&desk.admin, Offers::default());
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    tokio::spawn(
        axum::serve(listener, Router::new().route("/", post(respond)).with_state(offers.clone())).into_future(),
    );
    let input = json!({"name": "Offers", "url": url, "capabilities": ["DISCOUNTS"]});
    let app = admin.mutate("CreateApp", "app { id }", input).await["app"].take();
    for (country, shipping) in [("BE", "0"), ("LU", "5")] {
        let zone = json!({"countryCode": country, "shipping": eur(shipping), "taxPercent": "20", "taxIncluded": true});
        admin.mutate("SetDestination", "", zone).await;
    }
    let methods = get(admin, "shippingMethods { id countryCode }").await;
    let method = methods.as_array().expect("a list").iter().find(|it| it["countryCode"] == "LU").expect("a method");
    let input = json!({"id": method["id"], "surcharges": {"itemPrice": eur("30")}});
    admin.mutate("UpdateShippingMethod", "", input).await;

    let shop = Shop { desk, offers };
    shop.an_apps_discounts_are_quoted_for_the_whole_order().await;
    shop.the_preview_names_what_differs_from_a_cart().await;
    shop.random_edits_cost_what_a_cart_costs().await;
    admin.mutate("DeleteApp", "", app).await;
}

impl Shop<'_> {
    fn offer(&self, offers: &[Offer]) {
        *self.offers.lock().expect("not poisoned") = offers.to_vec();
    }

    async fn cart(&self, items: &[(&str, u32)]) -> Value {
        let mut cart = Value::Null;
        for &(product, quantity) in items {
            cart = add(&self.desk.shopper, &cart, product, quantity.into()).await;
        }
        cart["id"].take()
    }

    async fn buy(&self, items: &[(&str, u32)], country: &str) -> Value {
        let cart = self.cart(items).await;
        let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address_in(country)});
        let order = self.desk.shopper.mutate("Checkout", "order { id total { amount } }", input).await["order"].take();
        self.desk.shopper.order_in(text(&order["id"]), &["CONFIRMED"], SOON).await;
        order
    }

    /// Completes a draft for Belgium.
    async fn enter(&self, mut fields: Value) -> Value {
        fields["shippingAddress"] = address_in("BE");
        let (admin, draft) = (&self.desk.admin, self.desk.admin.draft("offers@example.com", fields).await);
        let order = admin.complete(&draft, "paid").await;
        admin.order_in(&order, &["CONFIRMED"], SOON).await;
        json!({"id": order})
    }

    /// Makes an edit at the difference of its preview. `remove` has positions and quantities.
    async fn edit(&self, order: &Value, remove: &[(usize, u32)], add: &[(&str, u32)]) -> Effect {
        let lines = self.desk.read(order, "items { id }").await;
        let remove =
            remove.iter().map(|&(at, quantity)| json!({"itemId": lines["items"][at]["id"], "quantity": quantity}));
        let add = Vec::from_iter(add.iter().map(|&(product, quantity)| units(product, quantity)));
        let mut input =
            json!({"orderId": order["id"], "remove": Vec::from_iter(remove), "add": add, "adjustShipping": true});
        let query = "query($input: OrderEditPreviewInput!) { orderEditPreview(input: $input) { preview {
            difference { amount currencyCode } unearnedDiscounts { amount { amount } } missedDiscounts { amount { amount } } } } }";
        let preview =
            self.desk.admin.graphql(query, json!({"input": input})).await["orderEditPreview"]["preview"].take();
        input["expectedDifference"] = preview["difference"].clone();
        self.desk.admin.mutate("EditOrder", "", input).await;
        let sum = |list: &str| preview[list].as_array().expect("a list").iter().map(|it| cents(&it["amount"])).sum();
        Effect {
            difference: cents(&preview["difference"]),
            unearned: sum("unearnedDiscounts"),
            missed: sum("missedDiscounts"),
        }
    }

    async fn an_apps_discounts_are_quoted_for_the_whole_order(&self) {
        let ([chair], [lamp], [mug]) = (
            self.desk.variants(["100.00"]).await,
            self.desk.variants(["40.00"]).await,
            self.desk.variants(["32.00"]).await,
        );
        for (offer, difference) in [(Offer::OnShipping(200), 26000), (Offer::OnShipping(9900), 20000)] {
            self.offer(&[offer]);
            let order = self.buy(&[(&chair, 1)], "LU").await;
            assert_eq!(self.edit(&order, &[], &[(&chair, 2)]).await, costs(difference), "{offer:?}");
        }

        self.offer(&[Offer::Percent { percent: 10, from: 10000 }]);
        let by_staff = json!({"productId": chair, "quantity": 1, "unitPrice": eur("90")});
        let order = self.enter(json!({"items": [by_staff]})).await;
        assert_eq!(self.edit(&order, &[], &[(&lamp, 1)]).await, costs(4000), "beside a staff price");

        let settings = json!({"reverseCharge": true, "seller": {"countryCode": "DE", "vatId": "DE123456789"}});
        self.desk.admin.mutate("UpdateShop", "", settings).await;
        let ([desk], [shelf]) = (self.desk.variants(["108.00"]).await, self.desk.variants(["24.00"]).await);
        let order = self.enter(json!({"items": [units(&desk, 1)], "vatId": "BE0403170701"})).await;
        assert_eq!(
            self.edit(&order, &[], &[(&shelf, 1)]).await,
            costs(1800),
            "the minimum applies before reverse charge"
        );
        self.desk.admin.mutate("UpdateShop", "", json!({"reverseCharge": false})).await;

        self.offer(&[Offer::ThreeForTwo]);
        let order = self.buy(&[(&mug, 2)], "BE").await;
        assert_eq!(self.edit(&order, &[], &[(&mug, 1)]).await, costs(0), "the third is free");

        self.offer(&[Offer::Fixed { amount: 1000, from: 0 }]);
        let order = self.buy(&[(&lamp, 2)], "BE").await;
        assert_eq!(self.edit(&order, &[(0, 1)], &[]).await, Effect { missed: 500, ..costs(-3500) });
        assert_eq!(self.edit(&order, &[], &[(&mug, 1)]).await, costs(2700), "the removed share comes back");

        self.offer(&[Offer::ThreeForTwo]);
        let [red, blue] = self.desk.variants(["32.00"; 2]).await;
        let order = self.buy(&[(&red, 2)], "BE").await;
        assert_eq!(self.edit(&order, &[(0, 1)], &[(&blue, 2)]).await, costs(0), "beside a swap");

        let earlier = self.buy(&[(&lamp, 1)], "BE").await;
        self.offer(&[Offer::Percent { percent: 20, from: 0 }]);
        assert_eq!(self.edit(&earlier, &[(0, 1)], &[(&chair, 1)]).await, costs(4000), "an offer since the order");
        let order = self.enter(json!({"items": [units(&lamp, 1)], "discount": {"percent": "10"}})).await;
        assert_eq!(self.edit(&order, &[], &[(&chair, 1)]).await, costs(7200), "the manual discount comes last");

        self.offer(&[Offer::Percent { percent: 20, from: 15000 }]);
        let [stool] = self.desk.variants(["100.00"]).await;
        self.desk.discount(&[&stool], json!({"percent": "5", "combinable": false})).await;
        let order = self.buy(&[(&stool, 1)], "BE").await;
        assert_eq!(self.edit(&order, &[], &[(&stool, 1)]).await, costs(6500), "from 95.00 to 160.00");
        assert_eq!(self.edit(&order, &[], &[(&chair, 1)]).await, costs(8000));

        self.offer(&[Offer::Percent { percent: 20, from: 0 }]);
        self.desk.discount(&[&chair], json!({"percent": "5", "combinable": false})).await;
        let order = self.buy(&[(&chair, 1)], "BE").await;
        assert_eq!(self.edit(&order, &[], &[(&chair, 1)]).await, costs(8000), "the app's 20 % beat the shop's 5 %");
    }

    async fn the_preview_names_what_differs_from_a_cart(&self) {
        let ([pot], [cup], [spoon]) = (
            self.desk.variants(["32.00"]).await,
            self.desk.variants(["12.90"]).await,
            self.desk.variants(["8.90"]).await,
        );
        self.offer(&[Offer::ThreeForTwo]);
        let order = self.buy(&[(&pot, 1), (&cup, 1), (&spoon, 1)], "BE").await;
        assert_eq!(self.edit(&order, &[(0, 1), (1, 1)], &[]).await, Effect { unearned: 890, ..costs(-4490) });
        assert_eq!(self.edit(&order, &[], &[(&pot, 1), (&cup, 1)]).await, costs(4490), "it is not free twice");

        self.offer(&[]);
        self.desk.discount(&[&cup], json!({"percent": "100", "buyXGetY": {"buyQuantity": 2, "getQuantity": 1}})).await;
        let order = self.buy(&[(&cup, 3)], "BE").await;
        assert_eq!(self.edit(&order, &[(0, 2)], &[]).await, Effect { unearned: 430, ..costs(-1720) });
        let order = self.buy(&[(&cup, 2)], "BE").await;
        assert_eq!(self.edit(&order, &[], &[(&cup, 1)]).await, Effect { missed: 1290, ..costs(1290) });
    }

    async fn random_edits_cost_what_a_cart_costs(&self) {
        let mut products = Vec::new();
        for (price, discount) in [
            ("20.00", None),
            ("35.00", None),
            ("50.00", Some(json!({"percent": "10"}))),
            ("80.00", Some(json!({"percent": "15", "combinable": false}))),
            // From here on, the exceptions.
            ("10.00", Some(json!({"percent": "100", "buyXGetY": {"buyQuantity": 1, "getQuantity": 1}}))),
            ("25.00", Some(json!({"amount": eur("4")}))),
        ] {
            let [product] = self.desk.variants([price]).await;
            self.desk.admin.mutate("UpdateProduct", "", json!({"id": product, "stockQuantity": 5000})).await;
            if let Some(terms) = discount {
                self.desk.discount(&[&product], terms).await;
            }
            products.push(product);
        }
        let seeds = if std::env::var("EXHAUSTIVE").is_ok_and(|it| it == "true") { 300 } else { 24 };
        for seed in 0..seeds {
            let mut random = SmallRng::seed_from_u64(seed);
            let from = 5000 * random.random_range(0..4);
            let on_goods =
                [Offer::Percent { percent: 20, from }, Offer::Fixed { amount: 700, from }, Offer::ThreeForTwo];
            let mut offers = vec![on_goods[random.random_range(0..3)]];
            offers.extend(random.random_bool(0.5).then(|| Offer::OnShipping(2000 * random.random_range(1..5))));
            self.offer(&offers);
            // Even seeds have only the shop's combinable percentage, with which nothing may differ.
            let (is_plain, mut lines) = (seed % 2 == 0, [Vec::new(), Vec::new()]);
            for items in &mut lines {
                for _ in 0..random.random_range(1..3) {
                    let product = &products[random.random_range(0..if is_plain { 3 } else { 6 })];
                    items.push((product.as_str(), random.random_range(1..3)));
                }
            }
            let [bought, added] = lines;
            let order = self.buy(&bought, "LU").await;
            let effect = self.edit(&order, &[], &added).await;
            let in_cart = cents(&self.buy(&[&bought[..], &added[..]].concat(), "LU").await["total"]);

            let case = format!("seed {seed}: {offers:?}, {effect:?}, order {order}, cart {in_cart}");
            let edited = cents(&order["total"]) + effect.difference + effect.unearned - effect.missed;
            assert!((edited - in_cart).abs() <= 4, "beyond the rounding of four lines; {case}");
            let can_exceed_addition =
                !matches!(offers[0], Offer::Fixed { .. }) && (from > 0 || matches!(offers[0], Offer::ThreeForTwo));
            assert!(!is_plain || can_exceed_addition || effect == costs(effect.difference), "{case}");
        }
    }
}
