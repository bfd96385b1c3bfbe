//! Crash recovery of hosted payments and card holds: each service is killed once, with orders at every step of the payment.

use serde_json::json;
use service::Role;
use tokio::task::JoinSet;
use uuid::Uuid;

use super::RECOVERY;
use crate::support::hosted::{Pages, Visit, persist};
use crate::support::{Client, Shop, Transport, oracle};

/// Payments is last, because its interrupted calls are only repeated once their leases expire.
const KILLED: [&str; 6] = ["users", "gateway", "cart", "products", "orders", "payments"];

/// A shopper's action on the open payment page.
#[derive(Debug, Clone, Copy)]
enum Action {
    PayAndNeverReturn,
    ReturnBeforeAndAfterPaying,
    Cancel,
    CancelWhilePaying,
    Abandon,
    PayAtTheDeadline,
    /// Staff ship the order once it is confirmed.
    Ship,
    CancelWhileCapturing,
}

impl Action {
    const ALL: [Action; 8] = [
        Action::PayAndNeverReturn,
        Action::ReturnBeforeAndAfterPaying,
        Action::Cancel,
        Action::CancelWhilePaying,
        Action::Abandon,
        Action::PayAtTheDeadline,
        Action::Ship,
        Action::CancelWhileCapturing,
    ];

    /// Returns the statuses in which the order may end.
    fn ends(self) -> &'static [&'static str] {
        match self {
            Action::PayAndNeverReturn | Action::ReturnBeforeAndAfterPaying => &["CONFIRMED"],
            Action::Ship => &["SHIPPED"],
            Action::Cancel | Action::CancelWhilePaying | Action::CancelWhileCapturing => &["CANCELLED"],
            Action::Abandon => &["COMPENSATED"],
            Action::PayAtTheDeadline => &["CONFIRMED", "COMPENSATED"],
        }
    }

    async fn perform(self, visit: Visit, admin: Client) -> (Uuid, Action) {
        match self {
            Action::PayAndNeverReturn => visit.pay().await,
            Action::ReturnBeforeAndAfterPaying => {
                visit.come_back().await;
                visit.pay().await;
                tokio::join!(visit.come_back(), visit.come_back());
            }
            Action::Cancel => assert!(visit.cancel().await),
            Action::CancelWhilePaying => assert!(tokio::join!(visit.pay(), visit.cancel()).1),
            Action::Abandon => visit.abandon().await,
            Action::PayAtTheDeadline => {
                tokio::join!(visit.pay(), visit.abandon());
            }
            Action::Ship => {
                visit.pay().await;
                let read = "query($id: ID!) { order(id: $id) { status } }";
                persist(|| async {
                    let shipped = admin.try_mutate("ShipOrder", "", json!({"id": visit.order})).await;
                    let order = admin.try_graphql(read, json!({"id": visit.order})).await?;
                    if order["order"]["status"] == "SHIPPED" { Ok(()) } else { Err(format!("{shipped:?}")) }
                })
                .await;
            }
            Action::CancelWhileCapturing => {
                visit.pay().await;
                let read = "query($id: ID!) { order(id: $id) { amountHeld { amount } } }";
                persist(|| async {
                    let order = admin.try_graphql(read, json!({"id": visit.order})).await?;
                    order["order"]["amountHeld"].as_object().map(drop).ok_or_else(|| order.to_string())
                })
                .await;
                let capture = admin.try_mutate("CapturePayment", "", json!({"orderId": visit.order}));
                assert!(tokio::join!(capture, visit.cancel()).1);
            }
        }
        (visit.order.parse().expect("an id"), self)
    }
}

/// Fills a cart, checks it out and opens the payment page.
async fn begin(shopper: Client, pages: Pages, product: String) -> Visit {
    let cart = persist(|| async {
        let add = "mutation($input: AddToCartInput!) { addToCart(input: $input) { cart { id } } }";
        let data = shopper.try_graphql(add, json!({"input": {"productId": product, "quantity": 1}})).await?;
        data["addToCart"]["cart"]["id"].as_str().map(str::to_owned).ok_or_else(|| data.to_string())
    })
    .await;
    let order = persist(|| async {
        let payload = shopper.try_checkout(&cart, "hosted", Some("the only checkout")).await?;
        payload["order"]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
    })
    .await;
    pages.open(&shopper, &order).await.expect("there is enough stock")
}

#[tokio::test]
async fn hosted_payments_survive_a_kill_of_each_service_at_every_step() {
    // Also shortens the time for which a restarted watchdog enforces no deadline, to a thirtieth of this.
    let mut shop = Shop::in_processes_with(Transport::Postgres, &[("ORDERS_RESERVATION_DEADLINE_S", "120")]).await;
    let (client, pages) = (shop.client(), Pages::of(&shop));
    let admin = client.signed_in(Role::Admin);
    let product = admin.create_product("Crash test", "3.00", 1_000).await;
    let new_visit = || Box::pin(begin(client.signed_in(Role::User), pages.clone(), product.clone()));
    let park = |actions: usize| JoinSet::from_iter((0..KILLED.len() * actions * 2).map(|_| new_visit())).join_all();
    // These pages charge at once. All later ones hold the card.
    let mut parked = park(Action::ALL.len() - 2).await;
    admin.mutate("UpdateShop", "", json!({"chargeAtShipping": true})).await;
    let owner = shop.database.owner().await;
    let cached = "SELECT count(*) FROM orders.shop_settings_cache WHERE settings::text ~ 'charge_at_shipping'";
    persist(|| async { (oracle::count(&owner, cached).await == 1).then_some(()).ok_or(cached.to_owned()) }).await;
    let mut parked_holds = park(2).await;
    let mut shoppers = JoinSet::new();
    // For each fate, one shopper acts on an open page and another starts from an empty cart.
    let mut wave = |shoppers: &mut JoinSet<(Uuid, Action)>| {
        for action in Action::ALL {
            let needs_hold = matches!(action, Action::Ship | Action::CancelWhileCapturing);
            let open = if needs_hold { parked_holds.pop() } else { parked.pop() };
            shoppers.spawn(Box::pin(action.perform(open.expect("two visits per service and fate"), admin.clone())));
            let (visit, admin) = (new_visit(), admin.clone());
            shoppers.spawn(async move { Box::pin(action.perform(visit.await, admin)).await });
        }
    };
    let mut orders = Vec::new();
    for service in KILLED {
        // The kill interrupts the first wave. The second runs until it needs the missing service.
        let mut interrupted = JoinSet::new();
        wave(&mut interrupted);
        orders.push(interrupted.join_next().await.expect("a wave has shoppers").expect("a shopper"));
        shop.crash(service);
        let mut delayed = JoinSet::new();
        wave(&mut delayed);
        shoppers.spawn(interrupted.join_all());
        shoppers.spawn(delayed.join_all());
        shop.start(service);
        shop.ready().await;
    }
    orders.extend(shoppers.join_all().await.into_iter().flatten());

    oracle::holds(&shop, 0, RECOVERY).await;
    for (order, action) in orders {
        let row = owner.query_one("SELECT status FROM orders.orders WHERE id = $1", &[&order]).await.expect("an order");
        let status: &str = row.get(0);
        assert!(action.ends().contains(&status), "{order} is {status} after {action:?}");
    }
}
