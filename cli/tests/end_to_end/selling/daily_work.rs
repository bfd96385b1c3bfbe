//! Customers, draft orders, the order list and the storefront, through the gateway.

mod bundles;
mod current_order;
mod customer_sync;
mod customers;
mod draft_webhooks;
mod drafts;
mod fields;
mod imported;
mod one_customer;
mod orders;
mod product_rules;
mod reminders;
mod retention;
mod stock;
mod storefront;
mod translations;

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, eventually};

use crate::support::drafts::address_of;
use crate::support::{Client, Shop, Transport};

const SOON: Duration = Duration::from_secs(60);

/// A shop that sends email, with an admin named `mara` and 50 units of a product at 8.00.
struct Desk {
    shop: Shop,
    mail: MailServer,
    admin: Client,
    product: String,
}

enum Processes {
    One,
    Separate,
}

impl Desk {
    async fn open(processes: Processes) -> Desk {
        Desk::with(processes, &[]).await
    }

    async fn with(processes: Processes, more: &[(&str, &str)]) -> Desk {
        let mail = MailServer::start().await;
        let settings = [
            ("SMTP_URL", mail.url()),
            ("MAIL_FROM", "orders@shop.test"),
            ("SHOP_URL", "https://shop.test"),
            ("WEBHOOKS_ALLOW_PRIVATE", "true"),
        ];
        let settings = [&settings, more].concat();
        let shop = match processes {
            Processes::One => Shop::with_settings(&settings, None).await,
            Processes::Separate => Shop::in_processes_with(Transport::Postgres, &settings).await,
        };
        let create = "INSERT INTO users.users (id, email, username, password_hash, role)
            VALUES (gen_random_uuid(), 'mara@shop.test', 'mara', '', 'admin') RETURNING id";
        let id = shop.database.owner().await.query_one(create, &[]).await.expect("an admin").get(0);
        let admin = shop.client().signed_in_as(id, Role::Admin);
        let product = admin.create_product("Assam", "8.00", 50).await;
        Desk { shop, mail, admin, product }
    }

    /// Buys two units as a new guest who agrees to the newsletter, and waits for the result.
    async fn buy(&self, email: &str, name: &str, method: &str) -> String {
        let guest = self.shop.client().as_guest(email).await;
        let input = json!({"cartId": guest.cart_with(&self.product, 2).await, "paymentMethod": method,
            "shippingAddress": address_of(name), "newsletterConsent": true});
        let id =
            guest.mutate("Checkout", "order { id }", input).await["order"]["id"].as_str().expect("an id").to_owned();
        guest.order_in(&id, &["CONFIRMED", "COMPENSATED"], SOON).await;
        id
    }

    async fn get(&self, field: &str) -> Value {
        get(&self.admin, field).await
    }

    async fn wait_for(&self, field: &str, expected: Value) {
        eventually(SOON, || async {
            let found = self.get(field).await;
            if found == expected { Ok(()) } else { Err(format!("{field} is {found}")) }
        })
        .await;
    }

    /// Returns one field of each node of a connection.
    async fn list(&self, connection: &str, field: &str) -> Vec<Value> {
        let found = self.get(&format!("{connection} {{ edges {{ node {{ {field} }} }} }}")).await;
        found["edges"].as_array().expect("edges").iter().map(|edge| edge["node"][field].clone()).collect()
    }

    /// Waits for an email to this address with this text in its subject, and returns its text.
    async fn email_to(&mut self, address: &str, subject: &str) -> String {
        loop {
            let email = self.mail.next_email().await;
            if email.to == [address] && email.subject.contains(subject) {
                return email.text;
            }
        }
    }

    /// Waits for an email with this text in its subject, and returns the token of its link.
    async fn token_in(&mut self, subject: &str) -> String {
        loop {
            let email = self.mail.next_email().await;
            if email.subject.contains(subject) {
                return token_of(&email.text);
            }
        }
    }
}

/// Returns the token of the first link in an email's text.
fn token_of(text: &str) -> String {
    let (_, link) = text.split_once("#token=").expect("a link");
    link.split_whitespace().next().expect("a token").to_owned()
}

async fn get(client: &Client, field: &str) -> Value {
    client.graphql(&format!("{{ found: {field} }}"), json!({})).await["found"].take()
}

async fn assert_refused(client: &Client, mutation: &str, input: Value, reason: &str) {
    let error = client.try_mutate(mutation, "", input).await.expect_err(reason);
    assert!(error.contains(reason), "{error}");
}
