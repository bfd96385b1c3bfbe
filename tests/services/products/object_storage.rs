//! Tests of images in a bucket, and of the `storage` crate, on SeaweedFS.

use std::collections::BTreeMap;

use axum::body::Bytes;
use database::Database;
use products::media::image_store::{self, ImageStore, Moved, Place, StoreError, Usage};
use products::{Products, ProductsConfig};
use products_client::{NewPicture, PictureQuery, ProductsApi, UPLOADS};
use sha2::{Digest, Sha256};
use storage::{Access, Bucket};
use testkit::ObjectStorage;

use crate::products::support::{Shop, default_config, jpeg};

/// Later variables replace earlier ones.
fn open(url: &str, variables: impl IntoIterator<Item = (&'static str, String)>) -> Result<Bucket, storage::Error> {
    let variables = BTreeMap::from_iter(variables);
    Bucket::open(url, &Access::read(&|name| variables.get(name).cloned()))
}

struct Fixture {
    s3: ObjectStorage,
    shop: Shop,
    database: Database,
    bucket: Bucket,
    store: ImageStore,
}

impl Fixture {
    async fn new() -> Fixture {
        let (s3, shop) = tokio::join!(ObjectStorage::with_object_lock(), Shop::without_consumers());
        let database = shop.db.database(products::SERVICE, products::SCHEMA);
        let bucket = open(&s3.url("images"), s3.environment()).expect("a bucket");
        Fixture { store: ImageStore::new(database.clone(), Some(bucket.clone())), s3, shop, database, bucket }
    }

    /// A new process, whose cache is empty.
    fn service(&self, bucket: &Bucket) -> std::sync::Arc<Products> {
        Products::new(self.database.clone(), ProductsConfig { image_bucket: Some(bucket.clone()), ..default_config() })
    }

    async fn upload(&self, bucket: &Bucket, shade: u8) -> String {
        let photo = NewPicture { content_type: "image/jpeg".to_owned(), bytes: jpeg(600, 150, shade).into() };
        self.service(bucket).upload_picture(&self.shop.admin, photo).await.expect("upload").url.replace(UPLOADS, "")
    }

    /// The full image, a smaller size, and a size for which the full image serves; or the status of a failure.
    async fn served(&self, bucket: &Bucket, file: &str) -> Result<Vec<(String, Bytes)>, u16> {
        let mut served = Vec::new();
        for size in [None, Some(200), Some(1200)] {
            let picture = self.service(bucket).picture(&self.shop.anyone, file, PictureQuery { size }).await;
            served.push(picture.map(|picture| (picture.etag, picture.bytes)).map_err(|error| error.status.as_u16())?);
        }
        Ok(served)
    }

    async fn move_to(&self, place: Place) -> Moved {
        self.store.move_to(place, &|_| {}).await.expect("move")
    }

    async fn object(&self, table: &str, file: &str) -> String {
        let sql = format!("SELECT object FROM catalog.{table} WHERE file = $1 AND object IS NOT NULL");
        self.shop.owner.query_one(&sql, &[&file]).await.expect("one object").get(0)
    }

    async fn objects_after_pruning(&self) -> usize {
        self.store.prune().await.expect("prune");
        self.bucket.list().await.expect("list").len()
    }
}

/// The steps share one server, because starting it takes longer than all of them.
#[tokio::test]
async fn s3_stores_images_and_large_files_under_object_lock() {
    let fixture = Fixture::new().await;
    Box::pin(a_large_file_is_sent_in_parts(&fixture.s3)).await;
    Box::pin(images_move_both_ways_unchanged(&fixture)).await;
    Box::pin(a_place_without_the_images_is_refused(&fixture)).await;
    Box::pin(lost_objects_are_reported_and_replaced(&fixture)).await;
    Box::pin(only_long_unused_objects_are_deleted(&fixture)).await;
    Box::pin(a_failing_bucket_stops_neither_start_nor_uploads(&fixture)).await;
}

async fn a_large_file_is_sent_in_parts(s3: &ObjectStorage) {
    let bucket = open(&s3.url("große Dateien/"), s3.environment()).expect("a bucket");
    bucket.check().await.expect("check");
    let (path, bytes) = (std::env::temp_dir().join(uuid::Uuid::new_v4().to_string()), b"123456789".repeat(1_000_000));
    std::fs::write(&path, &bytes).expect("write");
    bucket.upload("a.zip", &path).await.expect("upload");
    bucket.put("deeper/b", vec![1]).await.expect("put");
    let listed = bucket.list().await.expect("list");
    assert_eq!(Vec::from_iter(listed.iter().map(|object| (object.name.as_str(), object.size))), [("a.zip", 9_000_000)]);
    assert_eq!(bucket.sha256("a.zip").await, Ok(hex::encode(Sha256::digest(&bytes))));
    bucket.download("a.zip", &mut tokio::fs::File::create(&path).await.expect("create")).await.expect("download");
    assert!(std::fs::read(&path).expect("read") == bytes);
    std::fs::remove_file(path).expect("remove");
    assert_eq!((bucket.delete("a.zip").await, bucket.delete("a.zip").await), (Ok(()), Ok(())));
    assert_eq!(bucket.list().await, Ok(Vec::new()));
    assert!(matches!(bucket.get("a.zip").await, Err(storage::Error::NotFound(_))));
    assert!(matches!(bucket.get("../a.zip").await, Err(storage::Error::Invalid(_))));
}

async fn images_move_both_ways_unchanged(fixture: &Fixture) {
    let Fixture { store, bucket, .. } = fixture;
    // Until the service starts with the bucket, it could not serve an object.
    let old = fixture.upload(bucket, 0).await;
    let served = fixture.served(bucket, &old).await.expect("served");
    assert!(matches!(store.move_to(Place::Bucket, &|_| {}).await, Err(StoreError::OtherBucket(_))));
    store.register().await.expect("register");
    fixture.upload(bucket, 100).await;
    assert_eq!(store.usage().await.expect("usage"), Usage { in_database: 1, in_bucket: 1 });
    for (place, images) in [(Place::Bucket, 1), (Place::Bucket, 0), (Place::Database, 2), (Place::Bucket, 2)] {
        assert_eq!(fixture.move_to(place).await, Moved { images, lost: Vec::new() });
        assert_eq!(fixture.served(bucket, &old).await.as_ref(), Ok(&served));
    }
}

async fn a_place_without_the_images_is_refused(Fixture { s3, database, .. }: &Fixture) {
    assert!(matches!(ImageStore::new(database.clone(), None).register().await, Err(StoreError::Stranded(_))));
    let empty = open(&s3.url("mistyped"), s3.environment()).ok();
    assert!(matches!(ImageStore::new(database.clone(), empty).register().await, Err(StoreError::Lost(_))));
}

async fn lost_objects_are_reported_and_replaced(fixture: &Fixture) {
    let bucket = &fixture.bucket;
    let file = fixture.upload(bucket, 0).await;
    let served = fixture.served(bucket, &file).await;
    bucket.delete(&fixture.object("picture_sizes", &file).await).await.expect("delete");
    assert_eq!(fixture.served(bucket, &file).await, served);

    bucket.put(&fixture.object("pictures", &file).await, b"damaged".to_vec()).await.expect("put");
    assert_eq!(fixture.served(bucket, &file).await, Err(503));
    assert_eq!(fixture.move_to(Place::Database).await, Moved { images: 1, lost: vec![file.clone()] });
    fixture.upload(bucket, 0).await;
    assert_eq!(fixture.served(bucket, &file).await, served);
}

async fn only_long_unused_objects_are_deleted(fixture: &Fixture) {
    let Fixture { bucket, shop, .. } = fixture;
    let age = "UPDATE catalog.unused_objects SET since = now() - interval '31 days'";
    fixture.move_to(Place::Bucket).await;
    bucket.put("of-another-shop", vec![1]).await.expect("put");
    shop.owner.batch_execute(age).await.expect("age");
    assert_eq!(fixture.objects_after_pruning().await, 4, "two images, one size, and the other shop's object");
    shop.owner.batch_execute("DELETE FROM catalog.pictures").await.expect("delete");
    assert_eq!(fixture.objects_after_pruning().await, 4, "a running backup may need them");
    let again = fixture.upload(bucket, 0).await;
    shop.owner.batch_execute(age).await.expect("age");
    assert_eq!(fixture.objects_after_pruning().await, 2);
    fixture.served(bucket, &again).await.expect("served");
}

async fn a_failing_bucket_stops_neither_start_nor_uploads(fixture: &Fixture) {
    let Fixture { s3, database, .. } = fixture;
    let wrong_key = s3.environment().into_iter().chain([("AWS_SECRET_ACCESS_KEY", "revoked".to_owned())]);
    let failing = open(&s3.url("images"), wrong_key).expect("a bucket");
    let store = ImageStore::new(database.clone(), Some(failing.clone()));
    store.register().await.expect("start");
    let file = fixture.upload(&failing, 200).await;
    assert!(matches!(store.move_to(Place::Bucket, &|_| {}).await, Err(StoreError::Bucket(_))));
    fixture.served(&failing, &file).await.expect("served from the database");

    let refusal = "cannot write s3://shop/images/prost-images: SignatureDoesNotMatch";
    for (store, problem) in [(&store, Some(refusal)), (&fixture.store, None)] {
        store.check().await.expect("check");
        assert_eq!(image_store::problem(database).await.expect("read").as_deref(), problem);
    }
    assert_eq!(fixture.move_to(Place::Bucket).await.images, 1);
}

/// Opening a bucket sends no request.
#[test]
fn invalid_storage_settings_are_rejected_without_showing_a_key() {
    let valid =
        [("AWS_ACCESS_KEY_ID", "id"), ("AWS_SECRET_ACCESS_KEY", "hidden"), ("AWS_ENDPOINT_URL", "http://127.0.0.1")];
    let valid = valid.map(|(name, value)| (name, value.to_owned()));
    assert_eq!(open("s3://shop/", valid.clone()).unwrap().to_string(), "s3://shop");
    for url in
        ["/images", "s3://", "s3://..", "s3://id:hidden@shop", "s3://shop//a", "s3://shop/../a", "s3://shop/a?b=c"]
    {
        assert_eq!(
            open(url, valid.clone()).unwrap_err().to_string(),
            "an S3 URL must have the form s3://bucket/prefix"
        );
    }
    for (name, value) in [
        ("AWS_ACCESS_KEY_ID", ""),
        ("AWS_SECRET_ACCESS_KEY", ""),
        ("AWS_SESSION_TOKEN", "hidden\n1"),
        ("AWS_REGION", "eu central"),
        ("AWS_ENDPOINT_URL", "s3.example.com"),
        ("AWS_ENDPOINT_URL", "https://id:hidden@s3.example.com"),
    ] {
        let error =
            open("s3://shop", valid.clone().into_iter().chain([(name, value.to_owned())])).unwrap_err().to_string();
        assert!(error.starts_with(name) && !error.contains("hidden"), "{error}");
    }
}
