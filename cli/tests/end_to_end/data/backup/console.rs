//! Backups that an admin sets up in the console.

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use serde_json::{Value, json};
use testkit::{ObjectStorage, eventually, reserve_ports};

use super::{SOON, TempFolder, succeeded};
use crate::support::{Client, Shop};

const EMAIL: &str = "ada@example.com";
const PASSWORD: &str = "a long enough password";

/// Sends a mutation with the admin's password, and returns its payload.
async fn send(client: &Client, name: &str, fields: &str, mut input: Value) -> Value {
    input["password"] = json!(PASSWORD);
    let kind = name[..1].to_uppercase() + &name[1..];
    let query = format!("mutation($in: {kind}Input!) {{ {name}(input: $in) {{ {fields} userErrors {{ message }} }} }}");
    client.graphql(&query, json!({"in": input})).await[name].take()
}

async fn change(client: &Client, name: &str, fields: &str, input: Value) -> Value {
    let payload = send(client, name, fields, input).await;
    assert_eq!(payload["userErrors"], json!([]), "{name}");
    payload
}

async fn log_in(client: &Client) -> Client {
    let session = change(client, "loginUser", "token", json!({"email": EMAIL})).await;
    client.with_token(session["token"].as_str().expect("a token"))
}

/// Saves a new recovery key in `path`, and returns its public half.
async fn download_key(admin: &Client, input: Value, path: &str) -> String {
    let payload = change(admin, "createRecoveryKey", "recoveryKey { file publicKey }", input).await;
    fs::write(path, payload["recoveryKey"]["file"].as_str().expect("a file")).expect("save the key");
    let public = succeeded(&Command::new("age-keygen").args(["-y", path]).output().expect("run age-keygen"));
    assert_eq!(payload["recoveryKey"]["publicKey"], public.trim());
    public.trim().to_owned()
}

/// Waits until a full backup and the base of continuous backup are stored.
async fn until_recoverable(admin: &Client) {
    eventually(SOON, || async {
        let query = "{ backupStatus { recoverableFrom recoverableUntil lastName continuousFailure failure } }";
        let status = admin.graphql(query, json!({})).await["backupStatus"].take();
        let is_stored =
            ["recoverableFrom", "recoverableUntil", "lastName"].iter().all(|field| status[field].is_string());
        if is_stored { Ok(()) } else { Err(status.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn s3_and_a_replaced_recovery_key_restore_a_shop_that_was_set_up_in_the_console() {
    let (s3, folder, port) = (ObjectStorage::start().await, TempFolder::new(), reserve_ports().start.to_string());
    let up = || {
        let mut command = folder.command(&["up", "--detach", "--no-seed", "--port", &port]);
        succeeded(&command.env("CONSOLE_CONNECTIONS", "local").output().expect("run prost"));
        Client::new(format!("http://127.0.0.1:{port}"))
    };
    let client = up();
    change(&client, "registerUser", "", json!({"email": EMAIL, "username": "ada"})).await;
    succeeded(&folder.prost(&["users", "promote", EMAIL]));
    let admin = log_in(&client).await;
    let (access, url, key) = (BTreeMap::from_iter(s3.environment()), s3.url("backups"), folder.file("key.txt"));
    let bucket = json!({"url": url, "endpoint": access["AWS_ENDPOINT_URL"],
        "accessKeyId": access["AWS_ACCESS_KEY_ID"], "secretAccessKey": access["AWS_SECRET_ACCESS_KEY"]});
    let state = "{ setup { backups } backupStatus { continuous encrypted } backupConnection { publicKey } }";
    let off = json!({"setup": {"backups": false}, "backupStatus": null, "backupConnection": {"publicKey": null}});

    let lost = download_key(&admin, json!({"bucket": bucket}), &key).await;
    let mut mistyped = json!({"bucket": bucket, "publicKey": lost});
    mistyped["bucket"]["secretAccessKey"] = json!("mistyped");
    assert!(send(&admin, "connectBackups", "", mistyped).await.to_string().contains("SignatureDoesNotMatch"));
    assert_eq!(admin.graphql(state, json!({})).await, off);
    change(&admin, "connectBackups", "", json!({"bucket": bucket, "publicKey": lost})).await;
    until_recoverable(&admin).await;

    let public = download_key(&admin, json!({}), &key).await;
    change(&admin, "connectBackups", "", json!({"publicKey": public})).await;
    change(&admin, "connectBackups", "", json!({"bucket": bucket})).await;
    until_recoverable(&admin).await;
    // Only the upload at shutdown has this product.
    admin.create_product("Sencha", "6.00", 1).await;
    succeeded(&folder.prost(&["reset", "--yes"]));

    let steps = format!("AWS_ENDPOINT_URL='{}'\n#   prost restore {url} --identity", access["AWS_ENDPOINT_URL"]);
    assert!(fs::read_to_string(&key).expect("read the key").contains(&steps));
    let restored = folder.command(&["restore", &url, "--identity", &key]).envs(&access).output().expect("run prost");
    assert!(succeeded(&restored).contains("resume when the shop starts"));
    let admin = log_in(&up()).await;
    let products = admin.graphql("{ products { edges { node { name } } } }", json!({})).await;
    assert!(products.to_string().contains("Sencha"), "{products}");
    until_recoverable(&admin).await;
    let on = json!({"setup": {"backups": true}, "backupStatus": {"continuous": true, "encrypted": true},
        "backupConnection": {"publicKey": public}});
    assert_eq!(admin.graphql(state, json!({})).await, on);
    change(&admin, "disconnectBackups", "", json!({})).await;
    eventually(SOON, || async {
        let now = admin.graphql(state, json!({})).await;
        if now == off { Ok(()) } else { Err(now.to_string()) }
    })
    .await;
}

#[tokio::test]
async fn s3_on_a_private_address_gets_daily_backups_under_serve_once_it_is_allowed() {
    let (s3, mut shop) = tokio::join!(
        Box::pin(ObjectStorage::start()),
        Box::pin(Shop::with_settings(&[("CONSOLE_CONNECTIONS", "on")], None))
    );
    change(&shop.client(), "registerUser", "", json!({"email": EMAIL, "username": "ada"})).await;
    shop.run(&["users", "promote", EMAIL]);
    let access = BTreeMap::from_iter(s3.environment());
    let mut form = json!({"bucket": {"url": s3.url("backups"),
        "endpoint": access["AWS_ENDPOINT_URL"].replace("127.0.0.1", "localhost"),
        "accessKeyId": access["AWS_ACCESS_KEY_ID"], "secretAccessKey": access["AWS_SECRET_ACCESS_KEY"]}});
    let refusal = send(&log_in(&shop.client()).await, "createRecoveryKey", "", form.clone()).await.to_string();
    assert!(refusal.contains("BACKUP_ALLOW_PRIVATE=true"), "{refusal}");

    shop.stop_gracefully("all").await;
    shop.start_with("all", &[("BACKUP_ALLOW_PRIVATE", "true")]);
    shop.ready().await;
    let admin = log_in(&shop.client()).await;
    let key = change(&admin, "createRecoveryKey", "recoveryKey { publicKey }", form.clone()).await;
    form["publicKey"] = key["recoveryKey"]["publicKey"].clone();
    change(&admin, "connectBackups", "", form).await;
    eventually(SOON, || async {
        let query = "{ backupStatus { continuous recoverableUntil failure } }";
        let status = admin.graphql(query, json!({})).await["backupStatus"].take();
        let is_daily = status["continuous"] == false && status["recoverableUntil"].is_string();
        if is_daily { Ok(()) } else { Err(status.to_string()) }
    })
    .await;
}
