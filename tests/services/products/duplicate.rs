//! Duplicating a product.

use domain::MetadataChange;
use events::ProductCreated;
use products_client::{DuplicateGroup, GroupsApi, Product, UpdateGroup, UpdateProduct};
use service::IdempotencyKey;

use crate::products::support::Shop;
use crate::products::variants::caps_and_a_mug;

fn hat() -> DuplicateGroup {
    DuplicateGroup { name: "Hat".into() }
}

#[tokio::test]
async fn a_duplicate_is_a_draft_with_all_details_and_no_stock_or_barcode() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    let metadata = vec![MetadataChange::set("origin", "Skye")];
    let change = UpdateProduct { metadata, barcode: Some(Some("123".into())), ..Default::default() };
    let blue = shop.update(all[2].id, change).await.unwrap();
    let safety = UpdateGroup { manufacturer: Some(Some("Acme".into())), ..Default::default() };
    let source = shop.products.update_group(&shop.admin, blue.group_id, safety).await.unwrap();

    let keyed = shop.admin.with_idempotency_key(Some(IdempotencyKey::new("k1").unwrap()));
    let first = shop.products.duplicate_group(&keyed, source.id, hat()).await.unwrap();
    assert_eq!(shop.products.duplicate_group(&keyed, source.id, hat()).await.unwrap().id, first.id);

    let group = shop.products.group_by_slug(&shop.admin, "hat").await.unwrap();
    assert_eq!((group.draft_count, group.stock_quantity), (3, Some(0)));
    assert_eq!((group.options, group.images), (source.options, source.images));
    assert_eq!((group.description_html, group.manufacturer), (source.description_html, source.manufacturer));
    let last = shop.products.variants(&shop.admin, group.id).await.unwrap().remove(2);
    assert_eq!((last.name.as_str(), last.sku.as_str(), &last.barcode), ("Hat - L / Blue", "CAP L/Blue-COPY", &None));
    let details = |of: Product| (of.price, of.description, of.images, of.brand, of.tags, of.category_ids, of.metadata);
    assert_eq!(details(last), details(blue));
    assert_eq!(shop.published::<ProductCreated>().await.len(), all.len() + 3);
}

#[tokio::test]
async fn a_duplicate_gets_free_skus_also_if_the_originals_have_the_maximum_length() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    let duplicate = async |of: &Product| shop.products.duplicate_group(&shop.admin, of.group_id, hat()).await.unwrap();
    assert_eq!([duplicate(&all[3]).await.sku, duplicate(&all[3]).await.sku], ["MUG-COPY", "MUG-COPY-2"]);

    for (index, variant) in all.iter().enumerate() {
        let sku = Some(format!("{}{index}", "ä".repeat(254)));
        shop.update(variant.id, UpdateProduct { sku, ..Default::default() }).await.unwrap();
    }
    assert_eq!(duplicate(&all[0]).await.sku.chars().count(), 255);
}
