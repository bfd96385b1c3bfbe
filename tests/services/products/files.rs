//! The files of variants.

use axum::body::Bytes;
use domain::{ProductFileId, ProductId};
use products_client::files::{CreateFileUpload, FileUpload, FilesApi, PART_BYTES};
use products_client::{DuplicateGroup, GroupsApi, ProductsApi};
use service::jobs::Jobs;
use testkit::eventually;

use crate::products::support::{SOON, Shop};

fn book(product_id: ProductId, size_bytes: u32) -> CreateFileUpload {
    CreateFileUpload { product_id, name: "Book.pdf".to_owned(), size_bytes, replaces_id: None }
}

fn full_part(byte: u8) -> Bytes {
    vec![byte; PART_BYTES as usize].into()
}

async fn attach(shop: &Shop, variant: ProductId, replaces_id: Option<ProductFileId>, text: &'static str) -> FileUpload {
    let new = CreateFileUpload { replaces_id, ..book(variant, text.len().try_into().unwrap()) };
    let upload = shop.products.create_file_upload(&shop.admin, new).await.unwrap();
    shop.products.store_file_part(&shop.admin, upload.id, 0, text.into()).await.unwrap()
}

async fn contents(shop: &Shop, variant: ProductId) -> Vec<Bytes> {
    let mut contents = Vec::new();
    for file in shop.products.product_files(&shop.admin, &[variant]).await.unwrap() {
        contents.push(shop.products.file_part(&shop.admin, file.upload_id, 0).await.unwrap());
    }
    contents
}

#[tokio::test]
async fn a_variant_is_a_download_from_the_last_part_until_its_file_is_deleted() {
    let shop = Shop::without_consumers().await;
    let variant = shop.product("A", 1).await.id;
    let upload = shop.products.create_file_upload(&shop.admin, book(variant, PART_BYTES + 3)).await.unwrap();
    let store = |number, bytes| shop.products.store_file_part(&shop.admin, upload.id, number, bytes);
    let is_download = async || shop.products.product(&shop.anyone, variant).await.unwrap().rules.download;

    for (number, field) in [(0, "content"), (1, "number"), (u32::MAX, "number")] {
        assert_eq!(store(number, Bytes::from("end")).await.unwrap_err().fields[0].field, field);
    }
    let (first, repeated) = tokio::join!(store(0, full_part(1)), store(0, full_part(1)));
    assert_eq!((first.unwrap().received_bytes, repeated.unwrap().received_bytes), (PART_BYTES, PART_BYTES));
    assert_eq!(store(0, full_part(2)).await.unwrap_err().code, "upload_differs");
    assert!(!is_download().await);
    store(1, "end".into()).await.unwrap();
    assert!(is_download().await);

    shop.products.delete_product_file(&shop.admin, upload.file_id).await.unwrap();
    store(1, "end".into()).await.unwrap();
    assert!(!is_download().await && contents(&shop, variant).await.is_empty(), "a late retry attaches nothing");
}

#[tokio::test]
async fn a_file_is_no_image_and_is_replaced_only_within_its_variant() {
    let shop = Shop::without_consumers().await;
    let (variant, other) = (shop.product("A", 1).await.id, shop.product("B", 1).await.id);
    let upload = attach(&shop, variant, None, "secret").await;
    let part: String = shop.owner.query_one("SELECT file FROM catalog.pictures", &[]).await.unwrap().get(0);
    assert!(shop.products.picture(&shop.anyone, &part, Default::default()).await.unwrap_err().is_not_found());

    for (new, code) in [
        (CreateFileUpload { replaces_id: Some(upload.file_id), ..book(other, 1) }, "file_not_found"),
        (CreateFileUpload { name: "../Book.pdf".to_owned(), ..book(other, 1) }, "validation_failed"),
        (book(other, 0), "validation_failed"),
        (book(ProductId::new(), 1), "product_not_found"),
    ] {
        assert_eq!(shop.products.create_file_upload(&shop.admin, new).await.unwrap_err().code, code);
    }
}

#[tokio::test]
async fn pruning_spares_the_files_of_duplicates_and_deleted_variants() {
    let shop = Shop::without_consumers().await;
    let original = shop.product("A", 1).await;
    let file = Some(attach(&shop, original.id, None, "first").await.file_id);
    let name = DuplicateGroup { name: "Copy".to_owned() };
    let duplicate = shop.products.duplicate_group(&shop.admin, original.group_id, name).await.unwrap();
    attach(&shop, original.id, file, "second").await;
    let downloading = attach(&shop, original.id, file, "third").await;
    let abandoned = shop.products.create_file_upload(&shop.admin, book(original.id, 2 * PART_BYTES)).await.unwrap();
    shop.products.store_file_part(&shop.admin, abandoned.id, 0, full_part(1)).await.unwrap();
    let age = "UPDATE catalog.file_uploads SET used_at = 'epoch'; UPDATE catalog.pictures SET used_at = 'epoch'";
    shop.owner.batch_execute(age).await.unwrap();
    attach(&shop, original.id, file, "fourth").await;
    shop.products.delete_product(&shop.admin, original.id).await.unwrap();

    tokio::spawn(products::background(shop.products.clone(), Jobs::new("products", shop.shutdown.clone())));
    eventually(SOON, || async {
        let parts: i64 = shop.owner.query_one("SELECT count(*) FROM catalog.pictures", &[]).await.unwrap().get(0);
        if parts == 3 { Ok(()) } else { Err(format!("{parts} parts are left")) }
    })
    .await;
    assert_eq!(contents(&shop, duplicate.id).await, ["first"]);
    assert_eq!(contents(&shop, original.id).await, ["fourth"]);
    assert_eq!(shop.products.file_part(&shop.admin, downloading.id, 0).await.unwrap(), "third");
    assert!(shop.products.file_upload(&shop.admin, abandoned.id).await.unwrap_err().is_not_found());
}
