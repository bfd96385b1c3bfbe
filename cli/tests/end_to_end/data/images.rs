//! Images and files in a bucket, through the commands: move, backup, and restore without the bucket.

use nix::sys::signal::Signal;
use serde_json::json;
use service::Role;
use testkit::ObjectStorage;

use super::files;
use crate::support::{Client, Shop, Transport};

/// A PNG's signature and one byte, which the shop stores unchanged.
pub const IMAGE: &[u8] = b"\x89PNG\r\n\x1a\n\t";
const IMAGE_BASE64: &str = "iVBORw0KGgoJ";
const UPLOAD: &str = r#"mutation($content: String!) {
    uploadPicture(input: {contentType: "image/png", contentBase64: $content}) { url } }"#;

/// Uploads [`IMAGE`], and returns its URL.
pub async fn upload(admin: &Client) -> String {
    let uploaded = admin.graphql(UPLOAD, json!({"content": IMAGE_BASE64})).await;
    uploaded["uploadPicture"]["url"].as_str().expect("a URL").to_owned()
}

#[tokio::test]
async fn s3_images_are_in_a_backup_that_restores_without_the_bucket() {
    let (s3, mut shop) = tokio::join!(ObjectStorage::start(), Shop::stopped(Transport::Postgres));
    for (name, value) in s3.environment().into_iter().chain([("IMAGES_TO", s3.url("images"))]) {
        shop.change_setting(name, Some(&value));
    }
    shop.start("all");
    shop.ready().await;
    let admin = shop.client().signed_in(Role::Admin);
    let (url, book) = (&upload(&admin).await, files::an_interrupted_upload_continues(&admin).await);
    files::a_download_resumes_only_the_same_content(&admin, &book).await;
    for place in ["database", "bucket"] {
        assert!(shop.run(&["images", "move", "--to", place]).contains("Images moved: 4\n"));
    }
    let file = std::env::temp_dir().join(format!("prost-{}.zip", uuid::Uuid::new_v4())).display().to_string();
    shop.run(&["images", "compact"]);
    let lost =
        "INSERT INTO catalog.pictures (file, content_type, etag, object) VALUES ('lost.png', 'image/png', '', 'gone');
        INSERT INTO catalog.picture_sizes (file, size) VALUES ('lost.png', 200);
        INSERT INTO catalog.picture_sources VALUES ('https://example.com/lost.png', 'lost.png')";
    shop.database.owner().await.batch_execute(lost).await.unwrap();
    assert!(shop.run(&["backup", &file]).contains("lacks 1 lost image"));
    shop.run(&["images", "delete", "lost.png", "--yes"]);

    shop.end("all", Signal::SIGKILL);
    s3.stop().await;
    shop.change_setting("IMAGES_TO", None);
    shop.assert_fails(&["backup", &format!("{file}.2")], "IMAGES_TO is not set");
    shop.assert_fails(&["serve", "products"], "images are in s3://shop/images");
    shop.assert_fails(&["images", "delete", url], "needs confirmation");
    assert!(shop.run(&["images", "delete", url, "--yes"]).contains("Images in the bucket: 3\n"), "the file's parts");
    shop.assert_fails(&["images", "delete", url, "--yes"], "no image in the bucket is named");
    assert!(shop.run(&["restore", &file, "--yes"]).contains("uploaded again: lost.png"));
    std::fs::remove_file(file).unwrap();
    let known = shop.database.owner().await.query("TABLE catalog.unused_objects", &[]).await.unwrap();
    assert!(known.is_empty(), "a restored copy could delete the real shop's objects");
    shop.start("all");
    shop.ready().await;
    assert_eq!(shop.client().download(url).await.bytes().await.unwrap(), IMAGE);
    assert!(shop.client().signed_in(Role::Admin).download(&book).await.bytes().await.unwrap() == files::content());
}
