//! Reviews and coupons: what a first and a later run make of them.

use std::sync::{Arc, Mutex};

use cart_client::imports::{CodeUse, DiscountImportsApi, ImportCodeUses, ImportDiscounts, ImportedDiscount};
use domain::UserId;
use orders_client::imported::OrderImportApi;
use products_client::imports::{ImportOptions, ImportSummary, ImportsApi};
use products_client::reviews::ReviewStatus::{Pending, Published, Rejected};
use products_client::reviews::{EraseReviews, ModerateReview, Review, ReviewFilter, ReviewLookup, ReviewsApi};
use serde_json::{Value, json};
use service::guarded_client::Hosts;
use service::imports::{Effect, Outcome, Outcomes};
use service::{Api, Caller, Error, PageQuery, async_methods};
use shop_import::Owners;
use users_client::imports::{ImportPasswords, ImportPeople, PeopleImported, PersonOutcome, UserImportsApi};
use uuid::Uuid;

use super::woocommerce::Move;

/// Accepts everything, and keeps the last discounts and uses.
#[derive(Default)]
struct Others {
    discounts: Mutex<Vec<ImportedDiscount>>,
    uses: Mutex<Vec<CodeUse>>,
}

fn user(email: &str) -> UserId {
    UserId(Uuid::new_v5(&Uuid::nil(), email.as_bytes()))
}

#[async_methods]
impl UserImportsApi for Others {
    async fn import_people(&self, _: &Caller, input: ImportPeople) -> Result<PeopleImported, Error> {
        let person = |email: String| PersonOutcome {
            user_id: Some(user(&email)),
            is_erased: email.starts_with("erased"),
            email,
            notes: Vec::new(),
        };
        Ok(PeopleImported { people: input.people.into_iter().map(|it| person(it.email)).collect() })
    }

    async fn import_passwords(&self, _: &Caller, _: ImportPasswords) -> Result<Outcomes, Error> {
        Err(Error::internal("not used"))
    }
}

#[async_methods]
impl DiscountImportsApi for Others {
    async fn import_discounts(&self, _: &Caller, input: ImportDiscounts) -> Result<Outcomes, Error> {
        let items = vec![Outcome::new(Effect::Created); input.records.len()];
        *self.discounts.lock().expect("a lock") = input.records;
        Ok(Outcomes { items })
    }

    async fn import_code_uses(&self, _: &Caller, input: ImportCodeUses) -> Result<(), Error> {
        *self.uses.lock().expect("a lock") = input.records;
        Ok(())
    }
}

async fn open() -> (Move, Arc<Others>) {
    let (shop, others) = (Move::new(Hosts::Any).await, Arc::<Others>::default());
    let api = || {
        let orders = Api::default().with::<dyn OrderImportApi>(Arc::<super::kinds::Orders>::default());
        orders.with::<dyn UserImportsApi>(others.clone()).with::<dyn DiscountImportsApi>(others.clone())
    };
    shop.importer.imports.connect(Owners {
        users: api().client(),
        orders: api().client(),
        payments: api().client(),
        cart: api().client(),
        settings: api().client(),
        keys: shop.importer.shop.keys.clone(),
    });
    (shop, others)
}

async fn fetch(shop: &Move, kind: &str) -> ImportSummary {
    use products_client::woocommerce::WooCommerceApi;
    let (imports, admin) = (&shop.importer.imports, &shop.importer.shop.admin);
    let request = json!({"source": "woocommerce", "records": kind, "url": shop.source.url,
        "consumer_key": testkit::WooCommerce::KEY, "consumer_secret": testkit::WooCommerce::SECRET});
    let id = loop {
        let step = imports
            .fetch_shop(admin, serde_json::from_value(request.clone()).expect("a request"))
            .await
            .expect("fetch");
        if step.complete {
            break step.import.id;
        }
    };
    assert_eq!(shop.importer.preview(id, ImportOptions::default()).await.failure, None);
    imports.start_import(admin, id).await.expect("start");
    shop.importer.finished(id).await.summary.expect("a summary")
}

/// Oldest first.
async fn reviews(shop: &Move) -> Vec<Review> {
    let (shop, filter, page) = (&shop.importer.shop, ReviewFilter::default(), PageQuery::default());
    shop.products.reviews(&shop.admin, &filter, &page).await.expect("a list").items.into_iter().rev().collect()
}

#[tokio::test]
async fn reviews_follow_their_file_but_undo_neither_moderation_nor_erasure() {
    let (shop, _) = open().await;
    let (importer, products, admin) = (&shop.importer, &shop.importer.shop.products, &shop.importer.shop.admin);
    importer.import("Handle,Title,Variant SKU,Variant Price\ncap,Cap,CAP,10\n").await;
    let file = "body,rating,review_date,curated,reviewer_name,reviewer_email,product_handle,reply\n\
                Late,2,2024-07-26 10:00:00 UTC,not-yet,Ada,ada@example.com,cap,\n\
                Warm,5,2024-07-25 10:00:00 UTC,ok,Ada,ada@example.com,cap,Thanks\n\
                Fine,4,2024-07-27 10:00:00 UTC,ok,Bob,,cap,\n\
                Gone,4,2024-07-27 10:00:00 UTC,ok,Cy,erased@example.com,cap,\n\
                Hat,4,2024-07-27 10:00:00 UTC,ok,Di,,hat,\n";
    importer.import(file).await.has([3, 0, 0, 0]).says("Settings > Reviews");
    importer.import(file).await.has([0, 0, 3, 0]);
    let all = reviews(&shop).await;
    assert_eq!(
        Vec::from_iter(all.iter().map(|it| (it.rating, it.status))),
        [(5, Published), (2, Pending), (4, Published)]
    );
    assert_eq!(
        (all[0].verified, all[0].reply.as_deref(), all[0].created_at.timestamp()),
        (false, Some("Thanks"), 1_721_901_600)
    );

    let other = format!("{file}Nice,3,2024-07-28 10:00:00 UTC,not-yet,Eve,,cap,\n").replace("Late,2", "Late,");
    let publishing = ImportOptions { publish_reviews: true, ..Default::default() };
    assert_eq!(importer.import_with(&other, publishing).await.has([1, 0, 2, 0]).summary.unmoderated_reviews, 2);
    importer.import(&other).await.has([0, 0, 3, 0]);
    assert_eq!(reviews(&shop).await[3].status, Published);

    let own = ModerateReview { status: Some(Published), reason: None, reply: Some("Sorry".to_owned()) };
    products.moderate_review(admin, all[1].id, own).await.unwrap();
    let later = file.replace("not-yet", "spam").replace("ok,Bob", "spam,Bob").replace("Warm", "Very warm");
    importer.import(&later).await.has([0, 3, 0, 0]).says("keeps the status").says("so it is rejected");
    let all = reviews(&shop).await;
    assert_eq!((all[0].text.as_str(), all[1].reply.as_deref()), ("Very warm", Some("Sorry")));
    assert_eq!([all[1].status, all[2].status], [Published, Rejected]);

    let user_ids = vec![user("ada@example.com")];
    let lookup = ReviewLookup { user_ids: user_ids.clone(), product_ids: Vec::new() };
    assert_eq!(products.look_up_reviews(admin, lookup).await.unwrap().reviews.len(), 2);
    products.erase_reviews(admin, EraseReviews { user_ids, order_ids: Vec::new() }).await.unwrap();
    importer.import(&later).await.has([0, 0, 1, 0]);
    assert_eq!(reviews(&shop).await.len(), 2);
}

#[tokio::test]
async fn a_review_that_woocommerce_no_longer_lists_is_rejected() {
    let (shop, _) = open().await;
    shop.importer.import("ID,Type,SKU,Name,Regular price\n12,simple,CAP,Cap,10\n").await;
    let review = |id: u32, status: &str, rating: u32| {
        json!({"id": id, "product_id": 12, "status": status, "rating": rating, "reviewer": "Zoë",
            "date_created_gmt": format!("2024-05-0{id}T10:00:00"), "review": "<p>Warm & soft.</p>\n"})
    };
    let all = [review(1, "approved", 5), review(2, "hold", 1), review(3, "approved", 0)];
    for (listed, statuses) in
        [(&all[..], [Published, Pending]), (&all[1..], [Rejected, Pending]), (&all[..], [Published, Pending])]
    {
        shop.configure(json!({"lists": {"products/reviews": listed}})).await;
        assert_eq!(fetch(&shop, "reviews").await.skipped, 1);
        assert_eq!(Vec::from_iter(reviews(&shop).await.iter().map(|it| it.status)), statuses);
    }
    assert_eq!(reviews(&shop).await[0].text, "Warm & soft.");
}

#[tokio::test]
async fn a_later_fetch_withdraws_the_coupons_that_are_gone_from_its_own_site() {
    let (mut shop, others) = open().await;
    let coupon = |id: u32, code: &str, status: &str| {
        json!({"id": id, "code": code, "status": status, "discount_type": "percent", "amount": "50",
            "date_created_gmt": "2099-03-19T23:00:00", "usage_limit_per_user": 1,
            "used_by": if id == 1 { json!(["Guest@example.com", "2", 2]) } else { json!([]) }})
    };
    let run = async |shop: &Move, coupons: Vec<Value>| {
        shop.configure(json!({"lists": {"coupons": coupons}})).await;
        fetch(shop, "discounts").await;
        let state = |it: &ImportedDiscount| match (it.withdrawn, it.disabled, it.starts_at) {
            (true, ..) => " withdrawn",
            (_, true, _) => " disabled",
            (.., Some(_)) => " scheduled",
            _ => "",
        };
        let all = others.discounts.lock().unwrap();
        Vec::from_iter(all.iter().map(|it| it.terms.code.clone().unwrap() + state(it))).join(", ")
    };
    let first = vec![coupon(1, "once", "publish"), coupon(2, "tin", "publish"), coupon(3, "easter", "future")];
    assert_eq!(run(&shop, first).await, "once, tin, easter scheduled");
    let uses = Vec::from_iter(others.uses.lock().unwrap().iter().map(|it| format!("{} {}", it.email, it.order)));
    assert_eq!(uses, ["guest@example.com use 1", "user2@example.com use 1", "user2@example.com use 2"]);
    let later = vec![coupon(1, "once", "draft"), coupon(2, "tin-new", "publish")];
    assert_eq!(run(&shop, later).await, "once disabled, tin-new, easter withdrawn, tin withdrawn");

    shop.source = testkit::WooCommerce::start().await;
    assert_eq!(run(&shop, vec![coupon(9, "other", "publish")]).await, "other");
}
