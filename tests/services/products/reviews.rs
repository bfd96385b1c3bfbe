//! Stored reviews. The end-to-end tests cover buyers and moderation.

use database::lifecycle::Kept;
use domain::{OrderId, ProductId, UserId};
use products_client::reviews::{
    EraseReviews, ModerateReview, NewReview, ReviewFilter, ReviewStatus, ReviewedPurchase, ReviewsApi,
};
use service::PageQuery;

use crate::products::support::Shop;

/// A review by the first of a customer's users; an imported one if there is none.
fn review(product_id: ProductId, users: &[UserId]) -> NewReview {
    let purchase = users.first().map(|&user_id| ReviewedPurchase {
        order_id: OrderId::new(),
        test: false,
        user_id,
        by_guest: true,
        customer_user_ids: users.to_vec(),
    });
    NewReview { product_id, rating: 4, text: None, author_name: None, purchase }
}

#[tokio::test]
async fn two_users_of_a_customer_store_one_review_between_them() {
    let shop = Shop::without_consumers().await;
    let (tea, account, guest) = (shop.product("A", 1).await.id, UserId::new(), UserId::new());
    let store = |users: [UserId; 2]| shop.products.store_review(&shop.admin, review(tea, &users));
    let (first, second) = tokio::join!(store([account, guest]), store([guest, account]));
    assert_ne!(first.is_ok(), second.is_ok());
}

#[tokio::test]
async fn a_restore_keeps_erasures_and_rejections() {
    let shop = Shop::without_consumers().await;
    let (products, admin) = (&shop.products, &shop.admin);
    let (tea, author) = (shop.product("A", 1).await.id, UserId::new());
    products.store_review(admin, review(tea, &[author])).await.unwrap();
    let imported = products.store_review(admin, review(tea, &[])).await.unwrap();
    assert!(!imported.verified);
    shop.owner.batch_execute("SET search_path = catalog; CREATE TEMP TABLE backup AS TABLE reviews").await.unwrap();

    products.erase_reviews(admin, EraseReviews { user_ids: vec![author], order_ids: Vec::new() }).await.unwrap();
    let reject = ModerateReview { status: Some(ReviewStatus::Rejected), reason: Some("Spam".to_owned()), reply: None };
    let rejected = products.moderate_review(admin, imported.id, reject).await.unwrap();
    let table = products::lifecycle::TABLES.iter().find(|table| table.name == "reviews").unwrap();
    let Kept([keep]) = table.restore else { panic!("reviews have one restore rule") };
    for step in [keep.save, "TRUNCATE reviews, operator_acts; INSERT INTO reviews TABLE backup", keep.merge] {
        shop.owner.batch_execute(step).await.unwrap();
    }
    let listed = products.reviews(admin, &ReviewFilter::default(), &PageQuery::first(5)).await.unwrap();
    assert_eq!(listed.items, [rejected]);
}
