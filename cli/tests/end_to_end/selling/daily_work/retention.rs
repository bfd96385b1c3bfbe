//! The retention period erases only what the shop no longer needs.

use nix::sys::signal::Signal;
use serde_json::json;
use testkit::eventually;

use super::{Desk, Processes, SOON};
use crate::data::markers::YEARS_PASS;
use crate::support::oracle;

/// The open guests, and the recipients and staff notes of the orders that have them.
const KEPT: &str = "SELECT
    (SELECT string_agg(DISTINCT split_part(email, '@', 1), ' ') FROM users.users WHERE is_guest AND deleted_at IS NULL),
    (SELECT string_agg(DISTINCT shipping_address ->> 'full_name', ' ') FROM orders.orders),
    (SELECT count(*) FROM orders.order_notes)";

impl Desk {
    async fn two_years_later(&mut self, guests: &str, recipients: &str, notes: i64) {
        let owner = self.shop.database.owner().await;
        self.shop.end("all", Signal::SIGTERM);
        owner.batch_execute(YEARS_PASS).await.expect("move the times");
        self.shop.start("all");
        self.shop.ready().await;
        eventually(SOON, || async {
            let row = owner.query_one(KEPT, &[]).await.expect("read what is kept");
            let kept: (&str, &str, i64) = (row.get(0), row.get(1), row.get(2));
            if kept == (guests, recipients, notes) { Ok(()) } else { Err(format!("kept: {kept:?}")) }
        })
        .await;
    }

    async fn order_as_guest(&self, name: &str, product: &str) -> String {
        self.order_as(&self.shop.client().as_guest(&format!("{name}@example.com")).await, product, name).await
    }
}

#[tokio::test]
async fn customers_stay_for_three_years_after_their_last_order() {
    let mut desk = Desk::open(Processes::One).await;
    let book = desk.admin.create_product("Tea Book", "9.00", 9).await;
    desk.admin.mutate("UpdateProduct", "", json!({"id": book, "requiresShipping": false})).await;
    desk.admin.attach_file(&book, "tea.pdf", b"Boil water").await;
    desk.order_as_guest("reader", &book).await;
    desk.order_as_guest("waiting", &desk.product).await;
    let plain = desk.order_as_guest("plain", &desk.product).await;
    desk.admin.mutate("AddOrderNote", "", json!({"orderId": plain, "text": "Asked about the guarantee"})).await;
    let subscriber = desk.buy("subscriber@example.com", "subscriber", "pm_card_visa").await;
    for id in [plain, subscriber, desk.order_as_guest("loyal", &desk.product).await] {
        desk.admin.mutate("ShipOrder", "", json!({"id": id})).await;
    }
    desk.shop.client().as_guest("visitor@example.com").await;
    let declined = desk.shop.client().as_guest("declined@example.com").await;
    let failed = declined.checkout(&declined.cart_with(&desk.product, 1).await, "pm_card_chargeDeclined").await;
    declined.order_in(&failed, &["COMPENSATED"], SOON).await;

    oracle::holds(&desk.shop, 0, SOON).await;

    let buyers = "loyal plain reader subscriber waiting";
    desk.two_years_later(buyers, buyers, 1).await;

    // Time has changed the ids.
    let product = desk.shop.client().signed_in(service::Role::Admin).create_product("Ceylon", "8.00", 5).await;
    desk.order_as(&desk.shop.client().as_guest("loyal@example.com").await, &product, "again").await;
    desk.two_years_later("loyal reader subscriber waiting", "again loyal waiting", 0).await;
    let subscribed = "SELECT count(*) FROM orders.customers WHERE consent_at IS NOT NULL";
    assert_eq!(oracle::count(&desk.shop.database.owner().await, subscribed).await, 1);
}
