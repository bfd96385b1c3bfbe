//! Reviews, from the invitation to an erasure.

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, eventually};

use super::SOON;
use crate::support::Shop;
use crate::support::client::Client;

async fn shown(client: &Client, product: &str) -> (Value, Value) {
    let query = "query($id: ID) { productGroup(id: $id) { rating { average count } }
        reviews(groupId: $id) { edges { node { text reply verified orderId } } } }";
    let mut data = client.graphql(query, json!({"id": product})).await;
    (data["productGroup"]["rating"].take(), data["reviews"]["edges"].take())
}

fn unrated() -> (Value, Value) {
    (json!({"average": null, "count": 0}), json!([]))
}

async fn assert_refused(client: &Client, review: Value, code: &str) {
    let refusal = client.try_mutate("CreateReview", "", review).await.expect_err(code);
    assert!(refusal.contains(code), "{refusal}");
}

/// Returns a product with one published review.
pub async fn a_buyer_reviews_a_shipped_product_once(shop: &Shop, mail: &mut MailServer) -> String {
    let (admin, anonymous) = (shop.client().signed_in(Role::Admin), shop.client());
    let tea = admin.create_product("Sencha", "8.00", 9).await;
    let buy = async |email: &str| {
        let guest = anonymous.as_guest(email).await;
        let order = guest.checkout(&guest.cart_with(&tea, 1).await, "pm_card_visa").await;
        guest.order_in(&order, &["CONFIRMED"], SOON).await;
        (guest, order)
    };
    let review =
        |order: &str, rating: i32| json!({"orderId": order, "productId": tea, "rating": rating, "text": "<b>"});
    let (ida, first) = buy("ida@reader.test").await;
    assert_refused(&ida, review(&first, 5), "REVIEWS_DISABLED").await;
    admin.mutate("UpdateShop", "", json!({"reviews": {"enabled": true, "invite": "ALL", "invitationDays": 0}})).await;
    eventually(SOON, || async {
        let refusal = ida.try_mutate("CreateReview", "", review(&first, 5)).await.expect_err("not shipped");
        (refusal.contains("NOT_REVIEWABLE") && shown(&anonymous, &tea).await == unrated()).then_some(()).ok_or(refusal)
    })
    .await;

    let ((ida_again, second), (ben, third)) = (buy("IDA@reader.test").await, buy("ben@reader.test").await);
    admin.mutate("ShipOrder", "", json!({"id": first})).await;
    let mut invitation = String::new();
    while !invitation.contains("Write a review") {
        invitation = mail.next_email().await.text;
    }
    assert!(invitation.contains("Sencha") && invitation.contains("/unsubscribe/"), "{invitation}");
    admin.mutate("UpdateShop", "", json!({"reviews": {"invitationDays": 30}})).await;
    for order in [&second, &third] {
        admin.mutate("ShipOrder", "", json!({"id": order})).await;
    }
    assert_refused(&ben, review(&first, 5), "ORDER_NOT_FOUND").await;
    ben.try_mutate("CreateReview", "", review(&third, 0)).await.expect_err("no stars");
    let mut linked = review(&first, 5);
    linked["token"] = json!(invitation.lines().find_map(|line| line.split("#token=").nth(1)));
    let by_ida = anonymous.mutate("CreateReview", "review { id }", linked).await["review"].take();
    assert_refused(&ida_again, review(&second, 1), "REVIEW_EXISTS").await;
    let by_ben = ben.mutate("CreateReview", "review { id }", review(&third, 2)).await["review"].take();
    assert_eq!(shown(&anonymous, &tea).await, unrated());

    admin.mutate("PublishReview", "", by_ida.clone()).await;
    admin.try_mutate("RejectReview", "", json!({"id": by_ben["id"], "reason": " "})).await.expect_err("no reason");
    admin.mutate("RejectReview", "", json!({"id": by_ben["id"], "reason": "Spam"})).await;
    admin.mutate("ReplyToReview", "", json!({"id": by_ida["id"], "reply": "Thanks"})).await;
    let published = json!([{"node": {"text": "<b>", "reply": "Thanks", "verified": true, "orderId": null}}]);
    assert_eq!(shown(&anonymous, &tea).await, (json!({"average": 5.0, "count": 1}), published));
    admin.mutate("PublishReview", "", by_ben).await;
    assert_eq!(shown(&anonymous, &tea).await.0, json!({"average": 3.5, "count": 2}));

    admin.mutate("EraseCustomer", "", ida.graphql("{ me { id } }", json!({})).await["me"].take()).await;
    assert_eq!(shown(&anonymous, &tea).await.0, json!({"average": 2.0, "count": 1}));
    admin.mutate("UpdateShop", "", json!({"reviews": {"invite": "NOBODY"}})).await;

    // The services delete reviews, not the gateway. A guest who asks is not treated like one who has expired.
    let ((eva, fourth), (max, fifth)) = (buy("eva@reader.test").await, buy("max@reader.test").await);
    for (guest, order) in [(&eva, &fourth), (&max, &fifth)] {
        admin.mutate("ShipOrder", "", json!({"id": order})).await;
        let created = guest.mutate("CreateReview", "review { id }", review(order, 5)).await["review"].take();
        admin.mutate("PublishReview", "", created).await;
    }
    let age = "UPDATE catalog.reviews SET created_at = now() - interval '60 days'";
    shop.database.owner().await.batch_execute(age).await.expect("age the reviews");
    admin.mutate("MarkOrderAsTest", "", json!({"orderId": fifth})).await;
    assert_eq!(shown(&anonymous, &tea).await.0["count"], 2);
    eva.mutate("DeleteAccount", "", json!({})).await;
    eventually(SOON, || async {
        let (rating, _) = shown(&anonymous, &tea).await;
        if rating["count"] == 1 { Ok(()) } else { Err(rating.to_string()) }
    })
    .await;
    tea
}

pub async fn test_reviews_leave_a_live_shop(client: &Client, product: &str) {
    eventually(SOON, || async {
        let found = shown(client, product).await;
        if found == unrated() { Ok(()) } else { Err(format!("{found:?}")) }
    })
    .await;
}
