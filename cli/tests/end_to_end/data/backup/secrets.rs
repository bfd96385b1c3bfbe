//! Steps of the backup tests that follow a stored secret through restores and a rotation of its key.

use serde_json::json;

use super::{TempFolder, assert_refused, succeeded};
use crate::support::Client;

/// The line of a restore that lacks the secret's key.
pub const LOST: &str = "The secret of the webhook to 127.0.0.1";

/// Stores one secret: that of a webhook to the shop itself, for an event that these tests do not cause.
pub async fn store(admin: &Client, gateway_url: &str) {
    admin.mutate("CreateWebhook", "secret", json!({"url": gateway_url, "events": ["product.deleted"]})).await;
}

/// Checks that the secret is encrypted with the data folder's own key.
pub fn assert_readable(folder: &TempFolder) {
    let status = succeeded(&folder.prost(&["secrets", "status"]));
    assert!(status.contains("secrets-key\nEncrypted with this key: 1\n"), "{status}");
}

/// Checks that a running shop keeps its key.
pub fn assert_rotation_refused(folder: &TempFolder) {
    assert_refused(&folder.prost(&["secrets", "rotate"]), "the shop is running");
}

/// Gives a stopped shop a new key.
pub fn rotate(folder: &TempFolder) {
    let keys = || std::fs::read_to_string(folder.file("data/secrets-key")).expect("read the keys");
    let before = keys();
    assert!(succeeded(&folder.prost(&["secrets", "rotate"])).contains("Encrypted with this key: 1\n"));
    assert_eq!(keys().split_once('\n').expect("two keys").1, before);
}
