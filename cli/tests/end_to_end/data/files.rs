//! A product's file over HTTP. The test of images runs these steps, since both share their storage.

use reqwest::Method;
use serde_json::Value;

use crate::support::Client;

const PART: usize = 1024 * 1024;

/// Two full parts and a short one, all different.
pub fn content() -> Vec<u8> {
    b"0123456789\t\n\\".repeat(170_000)
}

/// Uploads [`content`], and returns the path of its download.
pub async fn an_interrupted_upload_continues(admin: &Client) -> String {
    let (variant, bytes) = (admin.create_product("Recipes", "9.00", 1).await, content());
    let path = admin.create_file_upload(&variant, "Recipes.epub", bytes.len()).await;
    let put = async |offset: usize, body: &[u8]| {
        let request = admin.request_to(Method::PUT, &format!("{path}?offset={offset}"));
        request.body(body.to_vec()).send().await.expect("a response").status()
    };
    assert_eq!(put(0, &bytes[..PART + 5]).await, 422, "the body ends within a part");
    let progress: Value = admin.download(&path).await.json().await.expect("JSON");
    assert_eq!(progress["received_bytes"], PART);
    assert_eq!(put(5, b"5").await, 422, "the offset is within a part");
    assert_eq!(put(PART, &bytes[PART..2 * PART]).await, 200);
    assert_eq!(put(2 * PART, &bytes[2 * PART - 1..]).await, 422, "one byte too many");
    let file = format!("/downloads/product-files/{}", progress["file_id"].as_str().expect("an id"));
    assert_eq!(admin.download(&file).await.status(), 404);
    assert_eq!(put(PART, &bytes[PART..]).await, 200);
    file
}

pub async fn a_download_resumes_only_the_same_content(admin: &Client, path: &str) {
    let bytes = content();
    let head = admin.request_to(Method::HEAD, path).header("accept-encoding", "gzip").send().await.expect("a response");
    assert_eq!(head.headers()["content-length"], bytes.len().to_string());
    assert_eq!(head.headers()["accept-ranges"], "bytes");
    let etag = head.headers()["etag"].to_str().expect("text");
    let get = async |range: &str, condition: &str, tag: &str| {
        let request = admin.request_to(Method::GET, path).header("range", range).header(condition, tag);
        request.send().await.expect("a response")
    };
    let middle = get("bytes=1000000-2199999", "if-range", etag).await;
    assert_eq!(middle.status(), 206);
    assert_eq!(middle.headers()["content-range"], "bytes 1000000-2199999/2210000");
    assert!(middle.bytes().await.expect("a body") == bytes[1_000_000..2_200_000]);
    assert!(get("bytes=5-", "if-range", "\"old\"").await.bytes().await.expect("a body") == bytes);
    assert_eq!(get("bytes=5-", "if-match", "\"old\"").await.status(), 412);
    let beyond = get("bytes=2210000-", "if-match", etag).await;
    assert_eq!(beyond.status(), 416);
    assert_eq!(beyond.headers()["content-range"], "bytes */2210000");
}
