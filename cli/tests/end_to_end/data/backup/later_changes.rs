//! Access that is granted before a backup and revoked after it.

use serde_json::{Value, json};
use service::Role;

use super::{assert_token_refused, buy};
use crate::support::client::http;
use crate::support::{Client, Shop, oracle};

const PASSWORD: &str = "correct horse";
const NEW_PASSWORD: &str = "battery staple";
const SECRETS: &str = "SELECT string_agg(url || secret, ' ') FROM webhooks";
const SECOND_FACTOR: &str =
    "UPDATE users.users SET totp_enabled = true, totp_secret = '\\x01', recovery_codes = '{a,b}'
    WHERE username = 'careful'";
const LINK_IDENTITIES: &str = "INSERT INTO users.identities (issuer, subject, user_id)
    SELECT 'https://id.example', username, id FROM users.users WHERE username IN ('closed', 'renamed', 'reduced')";
const REPLACE_IDENTITY: &str = "INSERT INTO users.identities (issuer, subject, user_id)
    SELECT 'https://id.example', 'later', id FROM users.users WHERE username = 'renamed'";
const IDENTITIES: &str = "SELECT string_agg(subject, ' ' ORDER BY subject) FROM users.identities";

const IMPORT: &str = r#"WITH buyer AS (INSERT INTO orders.imported_buyers (user_id, is_erased, record)
        VALUES (gen_random_uuid(), false, '{"name": "Ines"}') RETURNING user_id)
    INSERT INTO orders.imported_orders (id, key, source, placed_at, user_id, is_sold, currency, total, refunded, record, created_by, changed_by)
    SELECT gen_random_uuid(), key, 'shopify', now(), CASE key WHEN 'buyer' THEN user_id END, true, 'EUR', 1, 0,
        '{"number": "1", "email": "ines@example.com", "note": "Ring twice", "billing_address": {"country_code": "FR"}}', user_id, user_id
    FROM buyer, unnest('{buyer,addresses,untouched}'::text[]) AS key"#;
const ERASE_IMPORTED: &str = "UPDATE orders.imported_buyers SET is_erased = true, record = NULL WHERE created_by IS NULL;
    UPDATE orders.imported_orders SET erased = key, record = orders.without_erased(record, key), user_id = NULL WHERE key <> 'untouched'";
const IMPORTED: &str = "SELECT string_agg(o::text || b::text, ' ' ORDER BY key) FROM orders.imported_orders o, orders.imported_buyers b WHERE b.is_erased";

/// The responses that created what is revoked later.
pub struct Access {
    key: Value,
    role: Value,
    invitation: Value,
    webhooks: [Value; 2],
    removed: Value,
    reduced: Value,
    renamed: Value,
    closed: Value,
    careful: Value,
    /// A finished order of the account that is closed.
    order: String,
}

/// The state that a restore must keep.
pub struct Revoked {
    access: Access,
    /// Registered after the backup.
    vanished: Value,
    webhook_secrets: String,
    imported: String,
}

/// Posts to the users service, and returns the status and body.
async fn post(shop: &Shop, path: &str, body: Value) -> (u16, Value) {
    let response = http().post(format!("{}{path}", shop.url("users"))).json(&body).send().await.expect("a response");
    (response.status().as_u16(), response.json().await.unwrap_or_default())
}

async fn register(shop: &Shop, name: &str) -> Value {
    let account = json!({"email": format!("{name}@example.com"), "username": name, "password": PASSWORD});
    assert_eq!(post(shop, "/register", account).await.0, 201);
    log_in(shop, name, PASSWORD).await.1
}

async fn log_in(shop: &Shop, name: &str, password: &str) -> (u16, Value) {
    post(shop, "/login", json!({"email": format!("{name}@example.com"), "password": password})).await
}

fn client_of(shop: &Shop, session: &Value) -> Client {
    shop.client().with_token(session["token"].as_str().expect("a token"))
}

async fn webhook_secrets(shop: &Shop) -> String {
    testkit::connect(shop.analytics_url()).await.query_one(SECRETS, &[]).await.expect("read the webhooks").get(0)
}

async fn imported(shop: &Shop) -> String {
    shop.database.owner().await.query_one(IMPORTED, &[]).await.expect("read the imported rows").get(0)
}

pub async fn create_api_key(admin: &Client) -> Value {
    let key = json!({"name": "Warehouse", "permissions": ["ORDERS_READ"]});
    admin.mutate("CreateApiKey", "apiKey { id } secret", key).await
}

pub async fn grant(shop: &Shop, product: &str) -> Access {
    let admin = shop.client().signed_in(Role::Admin);
    let role = json!({"name": "Desk", "permissions": ["ORDERS_READ", "CUSTOMERS_READ"]});
    let role = admin.mutate("CreateStaffRole", "role { id }", role).await["role"]["id"].clone();
    let (removed, reduced) = (register(shop, "removed").await, register(shop, "reduced").await);
    for member in [&removed, &reduced] {
        admin.mutate("SetStaffRole", "__typename", json!({"userId": member["user"]["id"], "roleId": role})).await;
    }
    let invitation = json!({"email": "invited@example.com", "roleId": role});
    let webhook = async |path: &str| {
        let new =
            json!({"url": format!("{}/{path}", shop.url("gateway")), "events": ["product.deleted"], "enabled": false});
        admin.mutate("CreateWebhook", "webhook { id }", new).await["webhook"]["id"].clone()
    };
    let closed = register(shop, "closed").await;
    let order = buy(&client_of(shop, &closed), product).await;
    admin.mutate("ShipOrder", "__typename", json!({"id": order})).await;
    shop.database.owner().await.batch_execute(IMPORT).await.expect("import orders");
    let access = Access {
        key: create_api_key(&admin).await,
        invitation: admin.mutate("InviteStaff", "invitation { id }", invitation).await["invitation"]["id"].clone(),
        webhooks: [webhook("deleted").await, webhook("rotated").await],
        renamed: register(shop, "renamed").await,
        careful: register(shop, "careful").await,
        role,
        removed,
        reduced,
        closed,
        order,
    };
    shop.database.owner().await.batch_execute(LINK_IDENTITIES).await.expect("link identities");
    access
}

impl Access {
    pub async fn revoke(self, shop: &Shop) -> Revoked {
        let admin = shop.client().signed_in(Role::Admin);
        for (mutation, input) in [
            ("RevokeApiKey", json!({"id": self.key["apiKey"]["id"]})),
            ("RemoveStaffMember", json!({"userId": self.removed["user"]["id"]})),
            ("UpdateStaffRole", json!({"id": self.role, "permissions": ["ORDERS_READ"]})),
            ("RevokeStaffInvitation", json!({"id": self.invitation})),
            ("DeleteWebhook", json!({"id": self.webhooks[0]})),
            ("RotateWebhookSecret", json!({"id": self.webhooks[1]})),
        ] {
            admin.mutate(mutation, "__typename", input).await;
        }
        let profile = format!("{}/profile/{}", shop.url("users"), self.closed["user"]["id"].as_str().expect("an id"));
        let closed = http().delete(profile).bearer_auth(self.closed["token"].as_str().expect("a token")).send().await;
        assert!(closed.expect("a response").status().is_success());
        // It takes the address that the closed account gave up.
        let renamed = client_of(shop, &self.renamed);
        renamed.mutate("UpdateProfile", "__typename", json!({"email": "closed@example.com"})).await;
        let passwords = json!({"currentPassword": PASSWORD, "newPassword": NEW_PASSWORD});
        renamed.mutate("ChangePassword", "__typename", passwords).await;
        assert!(post(shop, "/logout", json!({"refresh_token": self.careful["refresh_token"]})).await.0 < 300);
        let erase = format!(
            "UPDATE orders.orders SET shipping_address = NULL, billing_address = NULL WHERE id = '{}'",
            self.order
        );
        shop.database
            .owner()
            .await
            .batch_execute(&format!("{SECOND_FACTOR}; {REPLACE_IDENTITY}; {erase}; {ERASE_IMPORTED}"))
            .await
            .expect("update");
        Revoked {
            access: self,
            vanished: register(shop, "vanished").await,
            webhook_secrets: webhook_secrets(shop).await,
            imported: imported(shop).await,
        }
    }
}

impl Revoked {
    pub async fn assert_kept(&self, shop: &Shop) {
        let Access { key, reduced, renamed, careful, order, .. } = &self.access;
        assert_token_refused(&client_of(shop, &self.vanished)).await;
        assert_token_refused(&shop.client().with_token(key["secret"].as_str().expect("a secret"))).await;

        let staff = "{ staffMembers { email } staffInvitations { email } }";
        let expected = json!({"staffMembers": [{"email": "reduced@example.com"}], "staffInvitations": []});
        assert_eq!(shop.client().signed_in(Role::Admin).graphql(staff, json!({})).await, expected);
        let refresh =
            async |session: &Value| post(shop, "/refresh", json!({"refresh_token": session["refresh_token"]})).await;
        let (status, session) = refresh(reduced).await;
        assert_eq!(status, 200, "an open session goes on");
        let permissions = client_of(shop, &session).graphql("{ me { permissions } }", json!({})).await.to_string();
        assert!(permissions.contains("ORDERS_READ") && !permissions.contains("CUSTOMERS_READ"), "{permissions}");
        for ended in [renamed, careful] {
            assert_eq!(refresh(ended).await.0, 401);
        }

        assert_eq!(log_in(shop, "careful", PASSWORD).await.1["error"], "totp_required");
        for name in ["renamed", "closed"] {
            assert_eq!(log_in(shop, name, PASSWORD).await.0, 401, "{name}");
        }
        assert_eq!(log_in(shop, "closed", NEW_PASSWORD).await.1["user"]["id"], renamed["user"]["id"]);

        let identities = shop.database.owner().await.query_one(IDENTITIES, &[]).await.expect("read the identities");
        assert_eq!(identities.get::<_, &str>(0), "later reduced");
        assert_eq!(webhook_secrets(shop).await, self.webhook_secrets);
        assert_eq!(imported(shop).await, self.imported);
        assert_eq!(self.imported.matches(",FR)").count(), 2, "the erased orders keep their country");
        let erased = format!("SELECT count(*) FROM orders.orders WHERE id = '{order}' AND shipping_address IS NULL");
        assert_eq!(oracle::count(&shop.database.owner().await, &erased).await, 1);
    }
}
