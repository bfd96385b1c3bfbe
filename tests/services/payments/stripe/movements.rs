//! The list of payments and refunds that a restore compares with its backup.

use chrono::{TimeDelta, Utc};
use payments::MovementKind;

use super::{StripeShop, config, post};

#[tokio::test]
async fn paid_intents_and_refunds_since_a_time_are_listed() {
    let stripe = StripeShop::open().await;
    // Unpaid intents are left out, and fill the first page.
    for _ in 0..100 {
        post(&stripe.peer, "/v1/payment_intents", &[("amount", "1000"), ("currency", "eur")]).await;
    }
    let order = stripe.paid("50.00").await;
    let intent = stripe.intents(&order).await.remove(0)["id"].as_str().unwrap().to_owned();
    post(&stripe.peer, "/v1/refunds", &[("payment_intent", &intent), ("amount", "500")]).await;

    let (config, hour) = (config(&stripe.peer), TimeDelta::hours(1));
    let listed = config.movements_since(Utc::now() - hour).await.unwrap();
    let found: Vec<_> = listed.iter().map(|one| (one.kind, one.intent.as_str(), one.amount.as_str())).collect();
    let intent = intent.as_str();
    assert_eq!(found, [(MovementKind::Payment, intent, "50.00 EUR"), (MovementKind::Refund, intent, "5.00 EUR")]);
    assert_eq!(listed[0].order_id.unwrap().to_string(), order.id.to_string());
    assert!(config.movements_since(Utc::now() + hour).await.unwrap().is_empty());
}
