//! The manual's table of outages: each service is stopped in turn, and all others are restarted.

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::eventually;

use crate::support::after_sale::one_unit;
use crate::support::hosted::Pages;
use crate::support::shop::SERVICES;
use crate::support::{Client, Shop, Transport, oracle};

const MANUAL: &str = include_str!("../../../../docs/operators/reliability.md");
const SOON: Duration = Duration::from_secs(60);
const TASKS: [&str; 8] =
    ["Browse", "Fill a cart", "Check out", "Read an order", "Ship", "Ship with a card hold", "Refund", "Count stock"];
/// Orders follows products, so that a parcel's report is still due when its product is counted.
const STOPPED: [&str; 7] = ["Products", "Orders", "Payments", "Users", "Analytics", "Cart", "Cart and payments"];

/// Returns the cells of the manual's row that starts with `name`.
fn row(name: &str) -> Vec<&'static str> {
    let section = MANUAL.split_once("## When a service is down").expect("the section").1;
    let line = section.lines().find_map(|line| line.strip_prefix(&format!("| {name} |"))).expect(name);
    line.split('|').map(|cell| cell.trim().trim_matches('`')).take(TASKS.len()).collect()
}

/// The data that one row changes. Its product has 20 units on hand, of which an order of 5 is ready to ship.
struct Goods {
    product: String,
    to_ship: String,
    held: String,
    cart: String,
    refund: Value,
}

struct Tasks {
    admin: Client,
    shopper: Client,
    pages: Pages,
    /// A product that every row reads, and that the other orders contain.
    tea: String,
    /// A delivered order, and one that waits for a bank transfer.
    orders: Value,
}

impl Tasks {
    /// Gives a shop settings that differ from the defaults in everything that the tasks show.
    async fn prepare(shop: &Shop) -> Tasks {
        let (admin, guest) = (shop.client().signed_in(Role::Admin), shop.client().as_guest("ada@example.com").await);
        let settings = json!({"name": "Teahouse", "currency": "EUR", "returns": {"days": 14}, "maxOpenOrders": 20,
            "chargeAtShipping": true,
            "bankTransfer": {"enabled": true, "instructions": "IBAN DE02 1203 0000 0000 2020 51"},
            "passwordPage": {"password": "open sesame"}});
        admin.mutate("UpdateShop", "", settings).await;
        let owner = shop.database.owner().await;
        for schema in [users::SCHEMA, products::SCHEMA, orders::SCHEMA, payments::SCHEMA] {
            let cached = format!(
                "SELECT count(*) FROM {schema}.shop_settings_cache WHERE revision = 1 AND settings::text !~ 'sesame'"
            );
            eventually(SOON, || async {
                (oracle::count(&owner, &cached).await == 1).then_some(()).ok_or(cached.clone())
            })
            .await;
        }
        let group = admin.mutate("CreateCustomerGroup", "customerGroup { id }", json!({"name": "Trade"})).await;
        let trade = json!({"name": "Trade", "currencyCode": "EUR", "percentOff": "10",
            "customerGroupId": group["customerGroup"]["id"]});
        admin.mutate("CreatePriceList", "", trade).await;

        let tea = admin.create_product("Tea", "100.00", 1000).await;
        let mut tasks = Tasks { admin, shopper: guest, pages: Pages::of(shop), tea, orders: Value::Null };
        let delivered = tasks.buy(&tasks.tea, 1).await;
        for step in ["ShipOrder", "DeliverOrder"] {
            tasks.admin.mutate(step, "", json!({"id": delivered})).await;
        }
        let unpaid = tasks.shopper.checkout(&tasks.shopper.cart_with(&tasks.tea, 1).await, "bank_transfer").await;
        tasks.shopper.order_in(&unpaid, &["INVENTORY_RESERVED"], SOON).await;
        tasks.orders = json!({"delivered": delivered, "unpaid": unpaid});
        tasks
    }

    /// Returns a confirmed order. The cart has no owner, so that a shopper can fill several.
    async fn buy(&self, product: &str, quantity: u32) -> String {
        let cart = self.shopper.without_token().cart_with(product, quantity).await;
        let order = self.shopper.checkout(&cart, "pm_card_visa").await;
        self.shopper.order_in(&order, &["CONFIRMED"], SOON).await;
        order
    }

    async fn hold(&self) -> String {
        let order = self.shopper.checkout(&self.shopper.without_token().cart_with(&self.tea, 1).await, "hosted").await;
        self.pages.open(&self.shopper, &order).await.expect("a page").pay().await;
        self.shopper.order_in(&order, &["CONFIRMED"], SOON).await;
        order
    }

    async fn goods(&self) -> Goods {
        let product = self.admin.create_product("Teapot", "30.00", 20).await;
        let (to_ship, to_refund, held) = tokio::join!(self.buy(&product, 5), self.buy(&self.tea, 2), self.hold());
        self.admin.wait_for_stock(&product, [20, 5, 15]).await;
        let refund = json!({"orderId": to_refund, "items": one_unit(&self.admin.items_of(&to_refund).await[0]["id"])});
        Goods { cart: self.shopper.without_token().cart_with(&self.tea, 1).await, product, to_ship, held, refund }
    }

    /// Runs a task. Returns its result without ids, and the order that it placed.
    async fn run(&self, task: &str, goods: &Goods) -> Result<(Value, Option<String>), String> {
        let (admin, visitor) = (&self.admin, self.shopper.without_token());
        let result = match task {
            "Browse" => {
                let page = "query($id: ID!) { shop { name currency returns { days } } product(id: $id) { name price { amount } } }";
                visitor.try_graphql(page, json!({"id": self.tea})).await?
            }
            "Fill a cart" => {
                let line = json!({"productId": self.tea, "quantity": 2});
                visitor.try_mutate("AddToCart", "cart { total { amount currencyCode } items { name } }", line).await?
            }
            "Check out" => {
                let placed = self.shopper.try_checkout(&goods.cart, "pm_card_visa", None).await?;
                let order = placed["order"]["id"].as_str().ok_or_else(|| placed.to_string())?;
                return Ok((placed["order"]["total"].clone(), Some(order.to_owned())));
            }
            "Read an order" => {
                let orders = "query($delivered: ID!, $unpaid: ID!) { a: order(id: $delivered) { ...order } b: order(id: $unpaid) { ...order } }
                    fragment order on Order { status total { amount } items { quantity details { key } } fields { key }
                        returnableUntil bankTransfer { instructions } fulfillments { id } }";
                self.shopper.try_graphql(orders, self.orders.clone()).await?
            }
            "Ship" => admin.try_mutate("ShipOrder", "order { status }", json!({"id": goods.to_ship})).await?,
            "Ship with a card hold" => {
                admin.try_mutate("ShipOrder", "order { status paymentStatus }", json!({"id": goods.held})).await?
            }
            "Refund" => {
                admin.try_mutate("RefundOrderItems", "refund { amount { amount } }", goods.refund.clone()).await?
            }
            _ => admin.try_mutate("CountStock", "", count(goods)).await?,
        };
        Ok((result, None))
    }

    /// Returns the settings, and a price that depends on them, as staff see them.
    async fn staff_view(&self) -> Value {
        let view = "query($id: ID!) { product(id: $id) { price { amount } }
            shop { name currency returns { days } bankTransfer { instructions } } }";
        self.admin.graphql(view, json!({"id": self.tea})).await
    }
}

fn count(goods: &Goods) -> Value {
    json!({"items": [{"productId": goods.product, "onHand": 15}]})
}

/// Stops every process, and starts those that are not named in `stopped`.
async fn restart(shop: &mut Shop, stopped: &str) {
    shop.stop_all().await;
    let others = Vec::from_iter(SERVICES.into_iter().filter(|service| !stopped.to_lowercase().contains(service)));
    // The gateway is last, so that it finds all that will run.
    for group in [&others[1..], &others[..1]] {
        group.iter().for_each(|service| shop.start(service));
        for service in group {
            crate::support::shop::is_ready(service, &shop.url(service)).await;
        }
    }
}

#[tokio::test]
async fn an_outage_stops_only_the_services_own_job() {
    assert_eq!(row("Stopped"), TASKS);
    // The default currency is not the shop's, so a sale's price would be lost with the settings.
    let mut shop = Shop::in_processes_with(Transport::Postgres, &[("CART_CURRENCY", "CHF")]).await;
    let tasks = Tasks::prepare(&shop).await;
    let mut all_goods = futures_util::future::join_all([(); STOPPED.len() + 1].map(|()| tasks.goods())).await;
    let (healthy_goods, mut healthy) = (all_goods.pop().expect("goods"), Vec::new());
    for task in TASKS {
        healthy.push(tasks.run(task, &healthy_goods).await.unwrap_or_else(|error| panic!("{task}: {error}")).0);
    }
    let (mut wrong, mut placed, mut staff_view) = (Vec::new(), Vec::new(), Value::Null);

    for (stopped, goods) in STOPPED.into_iter().zip(&all_goods) {
        if stopped == "Cart" {
            let sale = json!({"name": "Sale", "currencyCode": "EUR", "percentOff": "25"});
            tasks.admin.mutate("CreatePriceList", "", sale).await;
            staff_view = tasks.staff_view().await;
            assert_eq!(staff_view["product"]["price"]["amount"], "75.00");
        }
        // As in Compose and Helm, no other process can read the database of users.
        let refusing = format!("postgres://nobody@127.0.0.1:{}/none", shop.setting("USERS_PORT"));
        shop.change_setting("USERS_DATABASE_URL", (stopped == "Users").then_some(&refusing));
        restart(&mut shop, stopped).await;
        for ((task, healthy), cell) in TASKS.into_iter().zip(&healthy).zip(row(stopped)) {
            match (tasks.run(task, goods).await, cell) {
                (Ok((result, Some(order))), "yes" | "later") if result == *healthy => {
                    if cell == "yes" {
                        tasks.shopper.order_in(&order, &["CONFIRMED"], SOON).await;
                    }
                    placed.push(order);
                }
                (Ok((result, None)), "yes") if result == *healthy => {}
                (Err(error), "UNAVAILABLE") if error.to_uppercase().contains(r#":"UNAVAILABLE""#) => {}
                (result, _) => wrong.push(format!("{stopped}, {task}: expected {cell} of {healthy}, got {result:?}")),
            }
        }
        if stopped == "Orders" {
            // The parcel left while products was down, and orders has not reported it yet.
            tasks.admin.mutate("CountStock", "", count(&all_goods[0])).await;
        } else if stopped.starts_with("Cart") {
            assert_eq!(tasks.staff_view().await, staff_view);
            for (path, status) in [("/", 503), ("/console", 200)] {
                let page =
                    tasks.shopper.request_to(reqwest::Method::GET, path).header("accept", "text/html").send().await;
                let page = page.expect("a page");
                assert!(
                    page.status() == status && page.headers()["content-type"] == "text/html; charset=utf-8",
                    "{page:?}"
                );
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));

    shop.start_missing();
    shop.ready().await;
    for order in &placed {
        tasks.shopper.order_in(order, &["CONFIRMED"], SOON).await;
    }
    for (stopped, goods) in STOPPED.into_iter().zip(&all_goods) {
        let expected = match stopped {
            "Orders" => [15, 5, 10],
            "Users" => [20, 5, 15],
            _ => [15, 0, 15],
        };
        tasks.admin.wait_for_stock(&goods.product, expected).await;
    }
    tasks.shopper.mutate("CancelOrder", "", json!({"id": tasks.orders["unpaid"]})).await;
    oracle::holds(&shop, 0, SOON).await;
}
