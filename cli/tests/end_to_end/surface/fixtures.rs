//! Test resources: created on demand for an owner, and substituted for the `$name` placeholders in requests.

use std::collections::BTreeMap;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use service::Role;
use testkit::eventually;
use uuid::Uuid;

use super::operations::{FONT, PNG, PRODUCT_FILE};
use super::{Person, World};
use crate::support::app::carrier::pdf;
use crate::support::imported;

/// Password of all test accounts.
pub const PASSWORD: &str = "correct horse battery";

/// A webhook URL that is never requested: the shop refuses loopback addresses before it connects.
pub const WEBHOOK_URL: &str = "http://127.0.0.1:0/hooks";

/// Returns the input of a disabled app.
pub fn new_app() -> Value {
    json!({"name": "Rates", "url": WEBHOOK_URL, "capabilities": ["SHIPPING_RATES"], "enabled": false})
}

const TIMEOUT: Duration = Duration::from_secs(60);

/// Returns an address whose every line is private data that must not leak.
pub fn address() -> Value {
    json!({"full_name": "Ada Private", "line1": "1 Hidden Lane", "city": "Secretville", "postal_code": "N1 9GU",
           "country_code": "GB", "phone": "+44 20 5550 1234"})
}

/// The resources of one owner, each created on first use.
pub struct Fixtures<'a> {
    world: &'a World,
    service: &'a str,
    owner: &'a Person,
    made: BTreeMap<String, String>,
}

impl<'a> Fixtures<'a> {
    pub fn of(world: &'a World, service: &'a str, owner: &'a Person) -> Fixtures<'a> {
        Fixtures { world, service, owner, made: BTreeMap::new() }
    }

    /// Returns strings that only the owner and admins may see.
    pub fn markers(&self) -> Vec<String> {
        let public = [
            "product",
            "bought",
            "product_sku",
            "group",
            "slug",
            "category",
            "category_slug",
            "unique",
            "sku",
            "uuid",
            "picture",
            "upload",
            "font",
            "queue",
            "event",
            "dead_letter",
            "page",
            "page_version",
            "zone",
            "shipping_method",
            "terms",
            "discount_code",
        ];
        let own = self.made.iter().filter(|(name, _)| !public.contains(&name.as_str()));
        let address = address();
        let lines =
            ["full_name", "line1", "city", "phone"].map(|line| address[line].as_str().expect("a line").to_owned());
        self.owner.markers().into_iter().chain(own.map(|(_, value)| value.clone())).chain(lines).collect()
    }

    /// Replaces each `$name` in a text with the resource it names.
    pub async fn fill(&mut self, template: &str) -> String {
        let mut filled = String::new();
        let mut rest = template;
        while let Some((before, after)) = rest.split_once('$') {
            let end = after.find(|c: char| !c.is_ascii_lowercase() && c != '_').unwrap_or(after.len());
            filled += before;
            filled += &self.get(&after[..end]).await;
            rest = &after[end..];
        }
        filled + rest
    }

    /// Like `fill`, for every string in a JSON value.
    pub async fn fill_json(&mut self, template: &Value) -> Value {
        let text = self.fill(&template.to_string()).await;
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}"))
    }

    async fn get(&mut self, name: &str) -> String {
        if let Some(known) = self.made.get(name) {
            return known.clone();
        }
        self.make(name).await;
        self.made.get(name).unwrap_or_else(|| panic!("there is no fixture named {name}")).clone()
    }

    async fn make(&mut self, name: &str) {
        let unique = Uuid::now_v7().simple().to_string();
        let simple = match name {
            "unique" | "sku" => unique,
            "uuid" => Uuid::now_v7().to_string(),
            "user" => self.owner.id.to_string(),
            "email" => self.owner.email.clone(),
            "password" => PASSWORD.to_owned(),
            "product" | "component" => self.product().await,
            "product_sku" => self.product_sku().await,
            "group" | "slug" => return self.group().await,
            "category" => self.in_catalogue("/categories", json!({"name": unique})).await,
            "category_slug" => {
                self.in_catalogue("/categories", json!({"name": unique})).await;
                unique
            }
            "redirect" => self.in_catalogue("/redirects", json!({"from": format!("/{unique}"), "to": "/"})).await,
            "review" => self.in_catalogue("/reviews", json!({"product_id": self.product().await, "rating": 4})).await,
            "location" => self.in_catalogue("/locations", json!({"name": unique})).await,
            "default_location" => self.default_location().await,
            "incoming" => self.incoming_stock().await,
            "reviewable" | "bought" => return Box::pin(self.reviewable()).await,
            "price_list" => self.price_list().await,
            "customer_group" => self.customer_group().await,
            "trade_customer" => self.trade_customer().await,
            "picture" => self.picture().await,
            "font" => self.font().await,
            "upload" => self.upload().await,
            "product_file" | "file_upload" => return self.product_file().await,
            "import" => self.import().await,
            "previewed" => self.previewed_import().await,
            "api_key" | "api_secret" => return self.api_key().await,
            "staff_role" => self.staff_role().await.to_string(),
            "member" => self.member().await,
            "invitation" | "invitation_token" => return self.invitation().await,
            "refresh" => self.refresh_token().await,
            "saved_address" => self.saved_address().await,
            "event" => self.failed_event().await,
            "dead_letter" | "queue" => return self.dead_letter().await,
            "cart" | "item" => return self.cart().await,
            "order" | "payment" => return self.order().await,
            "guest_order" => self.guest_order().await,
            "order_item" => self.order_item().await,
            "refunded" => self.refunded().await,
            "edited" => self.edited().await,
            "gift_card" | "gift_card_code" => return self.gift_card().await,
            "credited" | "store_credit" => return self.store_credit().await,
            "link" => self.link().await,
            "post" => return self.blog_post().await,
            "page" | "page_version" => return self.page().await,
            "discount" | "discount_code" => return self.discount().await,
            "zone" => self.zone_with_room().await,
            "shipping_method" => self.shipping_method().await,
            "terms" => self.old_terms().await,
            "tax_rate" => self.tax_rate().await,
            "withdrawal" => self.withdrawal().await,
            "returnable" | "returnable_item" => return self.returnable().await,
            "requested_return" => self.return_after(&[]).await,
            "approved_return" => self.return_after(&["approve"]).await,
            "received_return" => self.return_after(&["approve", "receive"]).await,
            "invoice" | "invoiced" => return self.invoice().await,
            "booked" => self.booked().await,
            "stalled" => self.stalled().await,
            "transfer" => self.transfer().await,
            "reserved" => self.reserved().await,
            "charged_hold" => self.charged_hold().await,
            "owing" => self.owing().await,
            "fulfillment" => self.fulfillment().await,
            "label" => self.label().await,
            "imported_order" => self.imported_order().await,
            "customer" => self.create("/customers", json!({"email": format!("{unique}@example.com")})).await,
            "draft" => {
                let terms = json!({"items": [{"product_id": self.product().await, "quantity": 1}], "shipping_address": address()});
                self.create("/draft-orders", json!({"email": self.owner.email, "terms": terms})).await
            }
            "order_note" => self.order_note().await,
            "app" => return self.app().await,
            "webhook" | "webhook_delivery" => return self.webhook().await,
            "shipped" => return self.shipped().await,
            "stuck" => return self.stuck().await,
            _ => return,
        };
        self.made.insert(name.to_owned(), simple);
    }

    async fn create(&self, path: &str, body: Value) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("orders", Method::POST, path).bearer_auth(&admin.token).json(&body);
        id_of(&self.world.succeed(request).await.json)
    }

    async fn imported_order(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = |method, path| self.world.request("orders", method, path).bearer_auth(&admin.token);
        let records = json!([imported::order(1, json!({"email": null}))]);
        let batch = imported::batch(&Uuid::now_v7().to_string(), "shopify", &records);
        self.world.succeed(request(Method::POST, "/imported-orders").json(&batch)).await;
        id_of(&self.world.succeed(request(Method::GET, "/imported-orders?q=1")).await.json["items"][0])
    }

    async fn saved_address(&self) -> String {
        let request = self.world.request("users", Method::POST, "/addresses").bearer_auth(&self.owner.token);
        let mut address = address();
        address["line2"] = json!("Second floor");
        id_of(
            &self.world.succeed(request.json(&json!({"address": address, "is_default": true}))).await.json["items"][0],
        )
    }

    async fn product(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let product = json!({"name": "Oolong", "sku": Uuid::now_v7().simple().to_string(), "stock_quantity": 50,
                             "price": {"amount": "4.20", "currency": "EUR"}});
        let request =
            self.world.request("products", Method::POST, "/products").bearer_auth(&admin.token).json(&product);
        id_of(&self.world.succeed(request).await.json)
    }

    async fn product_sku(&self) -> String {
        let path = format!("/products/{}", self.product().await);
        let product = self.world.succeed(self.world.request("products", Method::GET, &path)).await.json;
        product["sku"].as_str().expect("a SKU").to_owned()
    }

    async fn group(&mut self) {
        // The group of a simple product has that product's id.
        let path = format!("/product-groups/{}", self.product().await);
        let group = self.world.succeed(self.world.request("products", Method::GET, &path)).await.json;
        self.made.insert("group".to_owned(), id_of(&group));
        self.made.insert("slug".to_owned(), group["slug"].as_str().expect("a slug").to_owned());
    }

    async fn in_catalogue(&self, path: &str, new: Value) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("products", Method::POST, path).bearer_auth(&admin.token).json(&new);
        id_of(&self.world.succeed(request).await.json)
    }

    async fn default_location(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("products", Method::GET, "/locations").bearer_auth(&admin.token);
        id_of(&self.world.succeed(request).await.json[0])
    }

    async fn incoming_stock(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let new = json!({"expected_on": "2099-05-04", "items": [{"product_id": self.product().await, "quantity": 5}]});
        let request = self.world.request("products", Method::POST, "/stock/incoming").bearer_auth(&admin.token);
        id_of(&self.world.succeed(request.json(&new)).await.json[0])
    }

    /// Creates a price list, and the product of the sample import. Deletes old lists to stay below their limit.
    async fn price_list(&self) -> String {
        let sql = "DELETE FROM catalog.price_lists WHERE id IN (SELECT id FROM catalog.price_lists ORDER BY id DESC OFFSET 100)";
        self.world.database.execute(sql, &[]).await.expect("delete old price lists");
        let admin = self.world.person(Role::Admin).await;
        let product = json!({"name": "Tea", "sku": "LISTED", "price": {"amount": "5.00", "currency": "EUR"}});
        let request = self.world.request("products", Method::POST, "/products").bearer_auth(&admin.token);
        self.world.send(request.json(&product)).await.expect("the product is created or exists");
        self.in_catalogue("/price-lists", json!({"name": "Iceland", "currency_code": "ISK"})).await
    }

    /// Creates a customer group. Deletes old groups to stay below their limit.
    async fn customer_group(&self) -> String {
        let sql = "DELETE FROM catalog.customer_groups
            WHERE id IN (SELECT id FROM catalog.customer_groups ORDER BY id DESC OFFSET 100)";
        self.world.database.execute(sql, &[]).await.expect("delete old customer groups");
        self.in_catalogue("/customer-groups", json!({"name": Uuid::now_v7()})).await
    }

    async fn trade_customer(&self) -> String {
        let (admin, group) = (self.world.person(Role::Admin).await, self.customer_group().await);
        let request = self.world.request("products", Method::PUT, &format!("/memberships/{}", self.owner.id));
        self.world.succeed(request.bearer_auth(&admin.token).json(&json!({"group_id": group}))).await;
        self.owner.id.to_string()
    }

    async fn picture(&self) -> String {
        let file = format!("{}.svg", Uuid::now_v7().simple());
        let sql = "INSERT INTO catalog.pictures (file, content_type, etag, bytes) VALUES ($1, 'image/svg+xml', '\"1\"', '<svg/>')";
        self.world.database.execute(sql, &[&file]).await.expect("store a picture");
        file
    }

    async fn tax_rate(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let rate = json!({"country_code": "IS", "tax_class": Uuid::now_v7(), "percent": "11"});
        let request = self.world.request("cart", Method::POST, "/tax-rates").bearer_auth(&admin.token).json(&rate);
        id_of(&self.world.succeed(request).await.json["tax_rate"])
    }

    async fn font(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("cart", Method::POST, "/fonts").bearer_auth(&admin.token);
        let response = self.world.succeed(request.json(&json!({"content_base64": FONT}))).await.json;
        response["url"].as_str().and_then(|url| url.rsplit('/').next()).expect("a file").to_owned()
    }

    async fn upload(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("products", Method::POST, "/pictures").bearer_auth(&admin.token);
        let response = self.world.succeed(request.header("content-type", "image/png").body(PNG)).await.json;
        response["url"].as_str().and_then(|url| url.rsplit('/').next()).expect("a file").to_owned()
    }

    async fn product_file(&mut self) {
        let new = json!({"product_id": self.product().await, "name": "Book.pdf", "size_bytes": 4});
        let (upload, admin) = (self.in_catalogue("/file-uploads", new).await, self.world.person(Role::Admin).await);
        let request = self.world.request("products", Method::PUT, &format!("/file-uploads/{upload}/parts/0"));
        let stored = self.world.succeed(request.bearer_auth(&admin.token).body("book")).await.json;
        self.made.insert("product_file".to_owned(), stored["file_id"].as_str().expect("a file").to_owned());
        self.made.insert("file_upload".to_owned(), upload);
    }

    /// An import whose file is uploaded.
    async fn import(&self) -> String {
        let admin = self.world.person(Role::Admin).await;
        let as_admin = |method, uri: &str| self.world.request("products", method, uri).bearer_auth(&admin.token);
        let new = json!({"file_name": "products.csv", "size_bytes": PRODUCT_FILE.len()});
        let id = id_of(&self.world.succeed(as_admin(Method::POST, "/imports").json(&new)).await.json);
        self.world.succeed(as_admin(Method::PUT, &format!("/imports/{id}/chunks/0")).body(PRODUCT_FILE)).await;
        id
    }

    async fn previewed_import(&self) -> String {
        let (id, admin) = (self.import().await, self.world.person(Role::Admin).await);
        let as_admin = |method, uri: String| self.world.request("products", method, &uri).bearer_auth(&admin.token);
        self.world.succeed(as_admin(Method::POST, format!("/imports/{id}/preview")).json(&json!({}))).await;
        eventually(TIMEOUT, || async {
            let status = self.world.send(as_admin(Method::GET, format!("/imports/{id}"))).await?.json["status"].clone();
            if status == "ready" { Ok(()) } else { Err(format!("the import is {status}")) }
        })
        .await;
        id
    }

    async fn api_key(&mut self) {
        let admin = self.world.person(Role::Admin).await;
        let key = json!({"name": "Warehouse", "permissions": ["ORDERS_READ"]});
        let request = self.world.request("users", Method::POST, "/api-keys").bearer_auth(&admin.token).json(&key);
        let created = self.world.succeed(request).await.json;
        self.made.insert("api_key".to_owned(), id_of(&created["api_key"]));
        self.made.insert("api_secret".to_owned(), created["secret"].as_str().expect("a secret").to_owned());
    }

    /// An unused role that SYSTEM_WRITE can grant. It is inserted directly, so that the limit of roles does not apply.
    async fn staff_role(&self) -> Uuid {
        let id = Uuid::now_v7();
        let sql =
            "INSERT INTO users.staff_roles (id, name, permissions) VALUES ($1::uuid, $1::uuid::text, '{SYSTEM_READ}')";
        self.world.database.execute(sql, &[&id]).await.expect("store a staff role");
        id
    }

    /// The role that all members and invitations share, so that the shop stays below its limit of roles.
    async fn shared_staff_role(&self) -> Uuid {
        let id = Uuid::from_u128(1);
        let sql = "INSERT INTO users.staff_roles (id, name, permissions) VALUES ($1, 'Auditor', '{SYSTEM_READ}')
                   ON CONFLICT DO NOTHING";
        self.world.database.execute(sql, &[&id]).await.expect("store a staff role");
        id
    }

    /// A staff member with two-factor authentication.
    async fn member(&self) -> String {
        let (id, role) = (self.world.person(Role::User).await.id, self.shared_staff_role().await);
        let sql = "UPDATE users.users SET staff_role_id = $2, permissions = '{SYSTEM_READ}', totp_enabled = true
                   WHERE id = $1";
        self.world.database.execute(sql, &[&id, &role]).await.expect("store a staff member");
        id.to_string()
    }

    async fn invitation(&mut self) {
        let admin = self.world.person(Role::Admin).await;
        let email = format!("{}@example.com", Uuid::now_v7().simple());
        let invite = json!({"email": email, "role_id": self.shared_staff_role().await});
        let request = self.world.request("users", Method::POST, "/staff/invitations").bearer_auth(&admin.token);
        let invited = self.world.succeed(request.json(&invite)).await.json;
        let (_, token) = invited["url"].as_str().and_then(|url| url.split_once('#')).expect("a link");
        self.made.insert("invitation".to_owned(), id_of(&invited["invitation"]));
        self.made.insert("invitation_token".to_owned(), token.to_owned());
    }

    /// A disabled app.
    async fn app(&mut self) {
        let admin = self.world.person(Role::Admin).await;
        let create = self.world.request("payments", Method::POST, "/apps").bearer_auth(&admin.token).json(&new_app());
        let id = id_of(&self.world.succeed(create).await.json["app"]);
        self.made.insert("app".to_owned(), id);
    }

    /// A disabled webhook with a pending delivery.
    async fn webhook(&mut self) {
        let admin = self.world.person(Role::Admin).await;
        let post = |uri: &str| self.world.request("analytics", Method::POST, uri).bearer_auth(&admin.token);
        let new = json!({"url": WEBHOOK_URL, "events": ["product.deleted"], "enabled": false});
        let id = id_of(&self.world.succeed(post("/webhooks").json(&new)).await.json["webhook"]);
        let delivery = id_of(&self.world.succeed(post(&format!("/webhooks/{id}/test"))).await.json);
        self.made.insert("webhook".to_owned(), id);
        self.made.insert("webhook_delivery".to_owned(), delivery);
    }

    async fn refresh_token(&self) -> String {
        let login = json!({"email": self.owner.email, "password": PASSWORD});
        let response = self.world.succeed(self.world.request("users", Method::POST, "/login").json(&login)).await;
        response.json["refresh_token"].as_str().expect("a refresh token").to_owned()
    }

    async fn cart(&mut self) {
        let product = self.product().await;
        let add = json!({"product_id": product, "quantity": 2});
        let request = self.world.request("cart", Method::POST, "/cart/items").bearer_auth(&self.owner.token).json(&add);
        let cart = self.world.succeed(request).await.json;
        self.made.insert("cart".to_owned(), id_of(&cart));
        self.made.insert("item".to_owned(), id_of(&cart["items"][0]));
    }

    /// A discount with a shared code and one generated code.
    async fn discount(&mut self) {
        let (admin, code) = (self.world.person(Role::Admin).await, Uuid::now_v7().simple().to_string());
        let post = |uri: &str, body: Value| {
            self.world.request("cart", Method::POST, uri).bearer_auth(&admin.token).json(&body)
        };
        let terms = json!({"target": "order", "percent": "10", "code": code});
        let id = id_of(&self.world.succeed(post("/discounts", terms)).await.json);
        self.world.succeed(post(&format!("/discounts/{id}/codes"), json!({"count": 1}))).await;
        self.made.insert("discount".to_owned(), id);
        self.made.insert("discount_code".to_owned(), code);
    }

    /// A confirmed order, and its payment.
    async fn order(&mut self) {
        self.cart().await;
        let place =
            json!({"cart_id": self.made["cart"], "payment_method": "pm_card_visa", "shipping_address": address()});
        let request = self.world.request("orders", Method::POST, "/orders").bearer_auth(&self.owner.token).json(&place);
        let order = id_of(&self.world.succeed(request).await.json);
        let uri = format!("/orders/{order}");
        eventually(TIMEOUT, || async {
            let request = self.world.request("orders", Method::GET, &uri).bearer_auth(&self.owner.token);
            let status = self.world.send(request).await?.json["status"].clone();
            if status == "CONFIRMED" { Ok(()) } else { Err(format!("the order is {status}")) }
        })
        .await;
        let uri = format!("/payments?order_id={order}");
        let request = self.world.request("payments", Method::GET, &uri).bearer_auth(&self.owner.token);
        let payment = id_of(&self.world.succeed(request).await.json["items"][0]);
        self.made.insert("order".to_owned(), order);
        self.made.insert("payment".to_owned(), payment);
    }

    /// A confirmed order of a guest, who is not the owner.
    async fn guest_order(&self) -> String {
        let buyer = self.world.person(Role::User).await;
        let order = Box::pin(Fixtures::of(self.world, self.service, &buyer).fill("$order")).await;
        let as_guest = "UPDATE users.users SET is_guest = true, password_hash = '' WHERE id = $1";
        self.world.database.execute(as_guest, &[&buyer.id]).await.expect("make a guest");
        order
    }

    /// The line item of the order, which has two units.
    async fn order_item(&mut self) -> String {
        if !self.made.contains_key("order") {
            self.order().await;
        }
        let uri = format!("/orders/{}", self.made["order"]);
        let request = self.world.request("orders", Method::GET, &uri).bearer_auth(&self.owner.token);
        id_of(&self.world.succeed(request).await.json["items"][0])
    }

    /// The order, after one of its units was refunded.
    async fn refunded(&mut self) -> String {
        let refund = json!({"items": [{"item_id": self.order_item().await, "quantity": 1}]});
        let (admin, order) = (self.world.person(Role::Admin).await, self.made["order"].clone());
        let request = self.world.request("orders", Method::POST, &format!("/orders/{order}/refunds"));
        self.world.succeed(request.bearer_auth(&admin.token).json(&refund)).await;
        order
    }

    /// The order, after an edit removed one of its units.
    async fn edited(&mut self) -> String {
        let edit = json!({"remove": [{"item_id": self.order_item().await, "quantity": 1}]});
        self.post_to_order("edits", edit).await;
        self.made["order"].clone()
    }

    /// A gift card that staff created. The input tests send many wrong codes from one address, so those are forgotten.
    async fn gift_card(&mut self) {
        let forget = "CREATE OR REPLACE FUNCTION payments.forget() RETURNS trigger LANGUAGE plpgsql
                      AS 'BEGIN NEW.wrong = 0; RETURN NEW; END';
                      CREATE OR REPLACE TRIGGER forget BEFORE UPDATE ON payments.gift_card_attempts
                      FOR EACH ROW EXECUTE FUNCTION payments.forget()";
        self.world.database.batch_execute(forget).await.expect("create a trigger");
        let admin = self.world.person(Role::Admin).await;
        let new = json!({"amount": {"amount": "25.00", "currency": "EUR"}, "note": "Raffle"});
        let request = self.world.request("payments", Method::POST, "/gift-cards").bearer_auth(&admin.token);
        let created = self.world.succeed(request.json(&new)).await.json;
        self.made.insert("gift_card".to_owned(), id_of(&created["gift_card"]));
        self.made.insert("gift_card_code".to_owned(), created["code"].as_str().expect("a code").to_owned());
    }

    /// The order, and the gift card that refunded one of its units.
    async fn store_credit(&mut self) {
        let items = json!([{"item_id": self.order_item().await, "quantity": 1}]);
        self.post_to_order("refunds", json!({"items": items, "destination": "store_credit"})).await;
        let order = self.made["order"].clone();
        let sql = "SELECT id::text FROM payments.gift_cards WHERE order_id::text = $1";
        let card = eventually(TIMEOUT, || async {
            self.world.database.query_one(sql, &[&order]).await.map_err(|error| error.to_string())
        })
        .await;
        self.made.extend([("credited".to_owned(), order), ("store_credit".to_owned(), card.get(0))]);
    }

    /// A refund that was paid outside the provider.
    async fn booked(&mut self) -> String {
        if !self.made.contains_key("payment") {
            self.order().await;
        }
        let admin = self.world.person(Role::Admin).await;
        let uri = format!("/payments/{}/refunds", self.made["payment"]);
        let refund = json!({"amount": {"amount": "1.00", "currency": "EUR"}, "reason": "by bank transfer",
                            "returned_elsewhere": true});
        let request = self.world.request("payments", Method::POST, &uri).bearer_auth(&admin.token).json(&refund);
        id_of(&self.world.succeed(request).await.json)
    }

    /// A stalled refund of the payment, which is not retried during the test.
    async fn stalled(&mut self) -> String {
        if !self.made.contains_key("payment") {
            self.order().await;
        }
        let (payment, id) = (&self.made["payment"], Uuid::now_v7());
        let sql = format!(
            "UPDATE payments.payments SET promised = promised + 1 WHERE id = '{payment}';
             INSERT INTO payments.refunds (id, payment_id, amount, currency, reason, status, attempts, next_attempt_at)
             VALUES ('{id}', '{payment}', 1, 'EUR', 'made by a test', 'pending', 10, now() + interval '1 day')"
        );
        self.world.database.batch_execute(&sql).await.expect("stall a refund");
        id.to_string()
    }

    /// An order whose payment is a bank transfer that expired unpaid.
    async fn transfer(&mut self) -> String {
        self.order().await;
        let order = self.made["order"].clone();
        let sql = format!(
            "UPDATE payments.payments
             SET provider = 'manual', payment_method = 'bank_transfer', status = 'failed', captured = 0, test = false
             WHERE order_id = '{order}'"
        );
        self.world.database.batch_execute(&sql).await.expect("make a transfer");
        order
    }

    /// An order that appears to await its payment. A real one would keep the shop busy.
    async fn reserved(&mut self) -> String {
        let order = self.transfer().await;
        let sql = format!("UPDATE orders.orders SET status = 'INVENTORY_RESERVED' WHERE id = '{order}'");
        self.world.database.batch_execute(&sql).await.expect("reopen an order");
        order
    }

    /// Returns an order with a balance due. It is a transfer, because an open payment page would keep the shop busy.
    async fn owing(&mut self) -> String {
        let add = json!({"add": [{"product_id": self.product().await, "quantity": 1}]});
        self.order().await;
        let order = self.made["order"].clone();
        let sql = format!(
            "UPDATE payments.payments SET provider = 'manual', payment_method = 'bank_transfer'
             WHERE order_id = '{order}'"
        );
        self.world.database.batch_execute(&sql).await.expect("make a transfer");
        self.post_to_order("edits", add).await;
        order
    }

    /// An order whose card hold was captured, which a repeated capture confirms.
    async fn charged_hold(&mut self) -> String {
        self.order().await;
        let order = self.made["order"].clone();
        let sql = "UPDATE payments.payments SET held = 0, hold_expires_at = now(), capture_at = now() WHERE order_id::text = $1";
        self.world.database.execute(sql, &[&order]).await.expect("make a hold");
        order
    }

    async fn fulfillment(&mut self) -> String {
        id_of(&self.post_to_new_order("fulfillments", json!({})).await["fulfillment"])
    }

    /// A bought label with its parcel. Its app is deleted, so a void ends without a call.
    async fn label(&mut self) -> String {
        let (id, parcel) = (Uuid::now_v7(), self.fulfillment().await);
        let plan = json!({"fingerprint": id, "items": [], "weight_grams": 500, "ship_anyway": false, "test": true});
        let sql =
            "INSERT INTO orders.labels (id, order_id, app_id, status, plan, reference, tracking, pdf, fulfillment_id, due_at)
                   SELECT $1, order_id, $1, 'BOUGHT', $2, '1', jsonb_build_object('carrier', 'DHL', 'number', '1'), $3, id, NULL
                   FROM orders.fulfillments WHERE id = $4::text::uuid";
        self.world.database.execute(sql, &[&id, &plan, &pdf("Oolong"), &parcel]).await.expect("store a label");
        id.to_string()
    }

    async fn order_note(&mut self) -> String {
        id_of(&self.post_to_new_order("notes", json!({"text": "Ring twice"})).await)
    }

    async fn post_to_new_order(&mut self, resource: &str, body: Value) -> Value {
        self.order().await;
        self.post_to_order(resource, body).await
    }

    async fn post_to_order(&self, resource: &str, body: Value) -> Value {
        let admin = self.world.person(Role::Admin).await;
        let uri = format!("/orders/{}/{resource}", self.made["order"]);
        self.world
            .succeed(self.world.request("orders", Method::POST, &uri).bearer_auth(&admin.token).json(&body))
            .await
            .json
    }

    async fn shipped(&mut self) {
        self.order().await;
        let admin = self.world.person(Role::Admin).await;
        let uri = format!("/orders/{}/ship", self.made["order"]);
        self.world.succeed(self.world.request("orders", Method::POST, &uri).bearer_auth(&admin.token)).await;
        self.made.insert("shipped".to_owned(), self.made["order"].clone());
    }

    /// A shipped order and its product, with reviews turned on.
    async fn reviewable(&mut self) {
        let admin = self.world.person(Role::Admin).await;
        let request = self.world.request("cart", Method::PATCH, "/shop").bearer_auth(&admin.token);
        self.world.succeed(request.json(&json!({"reviews": {"enabled": true}}))).await;
        self.shipped().await;
        let order = self.made["shipped"].clone();
        let uri = format!("/orders/{order}/reviewable-products");
        let product = eventually(TIMEOUT, || async {
            let request = self.world.request("orders", Method::POST, &uri).bearer_auth(&self.owner.token);
            let listed = self.world.send(request.json(&json!({}))).await?.json;
            listed[0]["product_id"].as_str().map(str::to_owned).ok_or(listed.to_string())
        })
        .await;
        self.made.extend([("reviewable".to_owned(), order), ("bought".to_owned(), product)]);
    }

    /// A shipped order, and its line item.
    async fn returnable(&mut self) {
        self.shipped().await;
        let order = self.made["shipped"].clone();
        let request =
            self.world.request("orders", Method::GET, &format!("/orders/{order}")).bearer_auth(&self.owner.token);
        let item = id_of(&self.world.succeed(request).await.json["items"][0]);
        self.made.extend([("returnable".to_owned(), order), ("returnable_item".to_owned(), item)]);
    }

    /// A return of one unit, after staff have taken these steps.
    async fn return_after(&mut self, steps: &[&str]) -> String {
        self.returnable().await;
        let admin = self.world.person(Role::Admin).await;
        let post = |uri: String, body: Value| {
            self.world.request("orders", Method::POST, &uri).bearer_auth(&admin.token).json(&body)
        };
        let request = json!({"items": [{"item_id": self.made["returnable_item"], "quantity": 1}], "reason": "OTHER"});
        let uri = format!("/orders/{}/returns", self.made["returnable"]);
        let id = id_of(&self.world.succeed(post(uri, request)).await.json);
        for step in steps {
            self.world.succeed(post(format!("/returns/{id}/{step}"), json!({}))).await;
        }
        id
    }

    /// The token of the link in the order's emails.
    async fn link(&mut self) -> String {
        if !self.made.contains_key("order") {
            self.order().await;
        }
        let order = self.made["order"].parse().expect("an order id");
        orders::after_sale::links::sign(&self.world.keys, order, &self.owner.email, chrono::Utc::now())
    }

    /// A published page. It is inserted directly, because the tests need more pages than a shop may have.
    async fn page(&mut self) {
        let version = Uuid::now_v7();
        let slug = version.simple().to_string();
        let sql = "WITH page AS (INSERT INTO cart.pages (version, slug, kind) VALUES ($1, $2, 'other'))
                   INSERT INTO cart.page_versions (id, slug, kind, title, published, markdown, html, plain_text)
                   VALUES ($1, $2, 'other', 'About', true, 'Us', '<p>Us</p>', 'Us')";
        self.world.database.execute(sql, &[&version, &slug]).await.expect("store a page");
        self.made.insert("page".to_owned(), slug);
        self.made.insert("page_version".to_owned(), version.to_string());
    }

    /// Stores a post whose slug is its id.
    async fn blog_post(&mut self) {
        let id = Uuid::now_v7();
        let sql = "INSERT INTO cart.posts (id, blog, slug, title, summary, markdown, html, published, published_at)
                   VALUES ($1, 'news', $2, 'Tea', 'Us', 'Us', '<p>Us</p>', true, now())";
        self.world.database.execute(sql, &[&id, &id.to_string()]).await.expect("store a post");
        self.made.insert("post".to_owned(), id.to_string());
    }

    /// Stores two zones in francs, and a free one for the rest of the world, so that all carts can still be shipped.
    async fn zones(&self) {
        let sql = "INSERT INTO cart.destinations (id, country_code, currency, shipping, tax_percent, tax_included)
                   SELECT gen_random_uuid(), country, currency, 0, 0, true
                   FROM (VALUES ('*', 'EUR'), ('CH', 'CHF'), ('LI', 'CHF')) AS wanted (country, currency)
                   ON CONFLICT DO NOTHING";
        self.world.database.execute(sql, &[]).await.expect("store zones");
    }

    /// The country of a zone in francs that has room for more shipping methods.
    async fn zone_with_room(&self) -> String {
        self.zones().await;
        let sql = "DELETE FROM cart.shipping_methods
                   WHERE destination_id IN (SELECT id FROM cart.destinations WHERE country_code = 'CH')";
        self.world.database.execute(sql, &[]).await.expect("delete shipping methods");
        "CH".to_owned()
    }

    /// A shipping method. It is inserted directly, because the tests need more methods than a zone may have.
    async fn shipping_method(&self) -> String {
        self.zones().await;
        let id = Uuid::now_v7();
        let sql = "INSERT INTO cart.shipping_methods (id, destination_id, name, pickup, price, currency)
                   SELECT $1::uuid, id, 'Express', false, 9, currency FROM cart.destinations
                   WHERE country_code = 'LI' AND currency = 'CHF'";
        self.world.database.execute(sql, &[&id]).await.expect("store a shipping method");
        id.to_string()
    }

    /// A version of terms that were since deleted.
    async fn old_terms(&self) -> String {
        let sql = "INSERT INTO cart.page_versions (id, slug, kind, title, published, markdown, html, plain_text)
                   VALUES ($1, 'terms', 'terms', 'Terms', true, 'Old', '<p>Old</p>', 'Old')";
        let version = Uuid::now_v7();
        self.world.database.execute(sql, &[&version]).await.expect("store terms");
        version.to_string()
    }

    /// An order with its invoice. It is stored directly, because this shop issues none.
    async fn invoice(&mut self) {
        self.order().await;
        let (id, order) = (Uuid::now_v7(), self.made["order"].clone());
        let euros = |amount: &str| json!({"amount": amount, "currency": "EUR"});
        let party = |name: &str| json!({"name": name, "city": "Bremen", "country_code": "DE", "vat_id": "DE123456789"});
        let line = json!({"name": "Oolong", "quantity": 2, "gross": euros("8.40"), "tax": euros("0.00"),
                          "discount": euros("0.00"), "rate": domain::AppliedRate::plain(domain::Percent::ZERO)});
        let document = json!({"version": 1, "kind": "invoice", "number": "INV-2026-000001", "issued_on": "2026-01-02",
            "order_number": "P-100001", "ordered_on": "2026-01-02", "language": "en", "currency": "EUR",
            "tax_included": false, "seller": party("Teahouse"), "buyer": party("Ada Private"), "lines": [line],
            "shipping": [], "payment": "card"});
        let sql = "INSERT INTO orders.invoices (id, kind, series, sequence, number, issued_on, order_id, order_number,
                                                user_id, buyer_name, currency, net, tax, total, document)
                   SELECT $1::uuid, 'invoice', $1::uuid::text, 1, $1::uuid::text, '2026-01-02', id, 'P-100001', user_id,
                          'Ada Private', 'EUR', 8.40, 0, 8.40, $3::jsonb
                   FROM orders.orders WHERE id = $2::text::uuid";
        self.world.database.execute(sql, &[&id, &order, &document]).await.expect("store an invoice");
        self.made.insert("invoice".to_owned(), id.to_string());
        self.made.insert("invoiced".to_owned(), order);
    }

    async fn withdrawal(&self) -> String {
        let sql = "INSERT INTO orders.withdrawals (id, name, order_number, email, emailed)
                   VALUES ($1, 'Ada Private', 'P-100001', $2, false)";
        let id = Uuid::now_v7();
        self.world.database.execute(sql, &[&id, &self.owner.email]).await.expect("store a withdrawal");
        id.to_string()
    }

    /// An order whose saga gave up.
    async fn stuck(&mut self) {
        self.order().await;
        let order = self.made["order"].clone();
        let sql = format!(
            "UPDATE orders.saga_states SET status = 'STUCK', ending = 'FAILURE', compensation_log = '{{REOPEN}}', asked = 10
             WHERE order_id = '{order}';
             UPDATE orders.orders SET status = 'FAILED' WHERE id = '{order}'"
        );
        self.world.database.batch_execute(&sql).await.expect("stick a saga");
        self.made.insert("stuck".to_owned(), order);
    }

    /// A dead letter in some queue of the service.
    async fn dead_letter(&mut self) {
        let sql = "WITH queue AS (SELECT id, name FROM messaging.queues WHERE service = $1 AND NOT transient ORDER BY name LIMIT 1),
                   letter AS (INSERT INTO messaging.dead_letters (queue_id, event_id, exchange, routing_key, body, attempts, reason)
                              SELECT id, gen_random_uuid(), 'products.events', 'product.updated', '{', 5, 'made by a test' FROM queue
                              RETURNING letter_id)
                   SELECT letter_id::text, name FROM letter, queue";
        let row = self.world.database.query_one(sql, &[&self.service]).await.expect("store a dead letter");
        self.made.insert("dead_letter".to_owned(), row.get(0));
        self.made.insert("queue".to_owned(), row.get(1));
    }

    /// An event that could not be sent.
    async fn failed_event(&self) -> String {
        let (database, schema) = match self.service {
            "analytics" => (&self.world.analytics, "public"),
            "products" => (&self.world.database, "catalog"),
            other => (&self.world.database, other),
        };
        let id = Uuid::now_v7();
        let sql = format!(
            "WITH event AS (
                 INSERT INTO {schema}.events (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange,
                                              routing_key, envelope)
                 VALUES ('{id}', 'ProductUpdated', 'product', '{id}', '{id}', 'products.events', 'product.updated', '{{}}'))
             INSERT INTO {schema}.outbox (event_id, attempts, last_error, failed_at) VALUES ('{id}', 9, 'made by a test', now())"
        );
        database.batch_execute(&sql).await.expect("fail an event");
        id.to_string()
    }
}

fn id_of(object: &Value) -> String {
    object["id"].as_str().unwrap_or_else(|| panic!("no id in {object}")).to_owned()
}
