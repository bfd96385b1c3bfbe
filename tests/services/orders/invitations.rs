//! When review invitations are queued. Their content is tested end to end.

use std::time::Duration;

use axum::Router;
use database::lifecycle::Restore;
use domain::OrderStatus::{Confirmed, Delivered, Shipped};
use orders_client::OrdersApi;
use service::jobs::Jobs;
use shop_settings::{ReviewInvitees, ReviewSettings};
use testkit::eventually;
use tokio_util::sync::CancellationToken;

use crate::orders::support::{Checkout, Shop, listen};

const PICKUP: &str = r#"UPDATE orders SET price_details = '{"shipping_method": {"pickup": true}}' WHERE id = $id"#;
const WEEK_AGO: &str = "UPDATE orders SET shipped_at = now() - interval '8 days' WHERE id = $id;
    UPDATE fulfillments SET created_at = now() - interval '8 days' WHERE order_id = $id";
const MONTH_AGO: &str = "UPDATE timeline SET at = at - interval '31 days' WHERE order_id = $id";
const DUE: &str = "UPDATE reminders SET ready_at = now() WHERE subject_id = $id";

fn label(status: &str) -> String {
    format!(
        "INSERT INTO labels (id, order_id, app_id, status, plan, reference, fulfillment_id, delivery_status, due_at)
         SELECT id, order_id, id, 'BOUGHT', '{{}}', 'r', id, nullif('{status}', ''), NULL FROM fulfillments WHERE order_id = $id"
    )
}

async fn change(shop: &Shop, it: &Checkout, sql: &str) {
    shop.owner.batch_execute(&sql.replace("$id", &format!("'{}'", it.id()))).await.unwrap();
}

async fn has_row(shop: &Shop, it: &Checkout, condition: &str) -> bool {
    shop.number(&format!("SELECT count(*) FROM reminders WHERE subject_id = '{}' AND {condition}", it.id())).await == 1
}

async fn deliver(shop: &Shop, it: &Checkout) {
    shop.orders.deliver(&shop.admin, it.id(), Default::default()).await.unwrap();
}

pub async fn each_arrived_order_is_invited_once(shop: &Shop) {
    const IN_THREE_DAYS: &str = "ready_at > now() + interval '71 hours'";
    shop.owner.batch_execute("SET search_path = orders").await.unwrap();
    let (recent, old) = (shop.order_in(Shipped).await, shop.order_in(Shipped).await);
    let reviews = ReviewSettings { enabled: true, invite: ReviewInvitees::All, invitation_days: 3 };
    shop.load_settings(shop_settings::Shop { reviews, ..Default::default() });
    shop.order_in(Confirmed).await;
    change(shop, &old, MONTH_AGO).await;
    deliver(shop, &old).await;
    assert_eq!(shop.number("SELECT count(*) FROM reminders").await, 0, "only new parcels count");
    deliver(shop, &recent).await;
    assert!(has_row(shop, &recent, IN_THREE_DAYS).await);

    let slow = shop.order_in(Shipped).await;
    assert!(has_row(shop, &slow, IN_THREE_DAYS).await);
    change(shop, &slow, &format!("{MONTH_AGO}; {DUE}")).await;
    deliver(shop, &slow).await;
    assert!(has_row(shop, &slow, IN_THREE_DAYS).await, "the delivery restarts the delay");

    let (unpaid, reopened) = ("UPDATE orders SET balance_due = 1", "UPDATE orders SET status = 'CONFIRMED'");
    let mut cases = Vec::new();
    for (status, sql, is_queued) in [
        (Shipped, String::new(), true),
        (Shipped, label("DELIVERED"), true),
        (Shipped, label("IN_TRANSIT"), false),
        (Shipped, label("READY_FOR_PICKUP"), false),
        (Shipped, format!("{}; {WEEK_AGO}", label("PROBLEM")), false),
        (Shipped, label("RETURNED"), false),
        (Delivered, label("IN_TRANSIT"), true),
        (Delivered, label("PROBLEM"), true),
        (
            Shipped,
            format!("{}; UPDATE fulfillments SET cancelled_at = now() WHERE order_id = $id", label("RETURNED")),
            true,
        ),
        (Shipped, label(""), false),
        (Shipped, format!("{}; {WEEK_AGO}", label("")), true),
        (Delivered, label(""), true),
        (Shipped, PICKUP.to_owned(), false),
        (Delivered, PICKUP.to_owned(), true),
        (Shipped, format!("{PICKUP}; {WEEK_AGO}"), true),
        (Shipped, format!("{PICKUP}; {WEEK_AGO}; {unpaid} WHERE id = $id"), false),
        (Shipped, format!("{reopened} WHERE id = $id"), false),
    ] {
        let it = shop.order_in(status).await;
        change(shop, &it, &format!("{DUE}; {sql}")).await;
        cases.push((it, sql, is_queued));
    }
    // Reminders wait while 50 other emails are due.
    shop.owner.batch_execute("UPDATE mails SET next_attempt_at = now() + interval '1 hour'").await.unwrap();
    let running = CancellationToken::new();
    let reminders =
        crate::orders::emails::reminders(shop, crate::orders::returns::keys(), &listen(Router::new()).await).await;
    let job = tokio::spawn(orders::reminders::queue_due(reminders, Jobs::new("orders", running.clone())));
    eventually(Duration::from_secs(20), || async {
        let due = shop.number("SELECT count(*) FROM reminders WHERE ready_at <= now() AND mail_id IS NULL").await;
        if due == 0 { Ok(()) } else { Err(format!("{due} are due")) }
    })
    .await;
    running.cancel();
    job.await.unwrap();
    for (it, sql, is_queued) in &cases {
        assert_eq!(has_row(shop, it, "mail_id IS NOT NULL").await, *is_queued, "{sql}");
    }
    let (invited, restored) = (&cases[0].0, &cases[1].0);
    deliver(shop, invited).await;
    assert!(has_row(shop, invited, "mail_id IS NOT NULL AND ready_at < now()").await);

    // The backup is older than the invitation.
    let table = orders::lifecycle::TABLES.iter().find(|table| table.name == "reminders").unwrap();
    let Restore::Kept([_, rule]) = table.restore else { panic!("no restore rule") };
    change(shop, restored, &format!("{}; DELETE FROM reminders WHERE subject_id = $id; {}", rule.save, rule.merge))
        .await;
    deliver(shop, restored).await;
    assert!(has_row(shop, restored, "stopped IS NOT NULL").await);
}
