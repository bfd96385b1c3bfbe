//! A customer is one person, from the first guest order to erasure.

use std::collections::BTreeSet;

use database::lifecycle::{Erased, Impersonal, Personal};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use testkit::eventually;

use super::customers::{PASSWORD, register};
use super::{Desk, Processes, SOON, assert_refused, get, token_of};
use crate::data::lifecycles::{TABLES, declared};
use crate::support::after_sale::one_unit;
use crate::support::drafts::address_of;
use crate::support::{Client, oracle};

const DELETED: &str = "account was deleted";
const STEPS: usize = 9;

impl Desk {
    /// Places a confirmed order of one unit, with a note.
    pub(super) async fn order_as(&self, buyer: &Client, product: &str, name: &str) -> String {
        let input = json!({"cartId": buyer.cart_with(product, 1).await, "paymentMethod": "pm_card_visa",
            "shippingAddress": address_of(name), "note": name});
        let placed = buyer.mutate("Checkout", "order { id }", input).await;
        let id = placed["order"]["id"].as_str().expect("an id").to_owned();
        buyer.order_in(&id, &["CONFIRMED", "DELIVERED"], SOON).await;
        id
    }

    async fn verify(&mut self, account: &Client, address: &str) {
        let token = token_of(&self.email_to(address, "Confirm your email").await);
        account.mutate("VerifyEmail", "", json!({"token": token})).await;
    }

    /// Returns the ids of the orders in the record of an address. There must be at most one record.
    async fn orders_in_record(&self, address: &str) -> BTreeSet<String> {
        match &self.list(&format!(r#"customers(q: "{address}")"#), "id").await[..] {
            [] => BTreeSet::new(),
            [id] => ids(&self.admin, &format!("orders(customerId: {id}, view: ALL)")).await,
            several => panic!("{address} has the records {several:?}"),
        }
    }

    /// Returns the tables that match a regular expression, apart from those whose rows expire or are retained.
    async fn traces_of(&self, pattern: &str) -> Vec<String> {
        let (owner, mut found) = (self.shop.database.owner().await, Vec::new());
        for table in owner.query(TABLES, &[]).await.expect("list the tables") {
            let name: String = table.get(0);
            let search = format!("SELECT FROM {name} t WHERE t::text ~* $1 LIMIT 1");
            if matches!(declared(&name).data, Impersonal | Personal(_, Erased, _))
                && owner.query_opt(&search, &[&pattern]).await.expect("search a table").is_some()
            {
                found.push(name);
            }
        }
        found
    }
}

async fn ids(client: &Client, connection: &str) -> BTreeSet<String> {
    let found = get(client, &format!("{connection} {{ edges {{ node {{ id }} }} }}")).await;
    let edges = found["edges"].as_array().expect("edges");
    edges.iter().map(|edge| edge["node"]["id"].as_str().expect("an id").to_owned()).collect()
}

/// Logs in or registers from this client's session.
async fn enter(from: &Client, mutation: &str, input: Value) -> Client {
    from.with_token(from.mutate(mutation, "token", input).await["token"].as_str().expect("a token"))
}

/// Whose an order is.
#[derive(Debug, Clone, PartialEq)]
enum Claim {
    /// The account placed it, or logged in from its session.
    Owned,
    /// The account verified its address.
    Linked,
    /// Nobody has proved its address.
    Loose(String),
}

/// One person, and what the shop should know of them.
#[derive(Default)]
struct Person {
    name: String,
    /// The current address is the last.
    addresses: Vec<String>,
    account: Option<Client>,
    is_verified: bool,
    /// The session of their last guest order, and that order's place in `orders`.
    guest: Option<(Client, usize)>,
    /// Each order's id, recipient and claim.
    orders: Vec<(String, String, Claim)>,
    steps: Vec<&'static str>,
}

impl Person {
    fn address(&self) -> String {
        self.addresses.last().expect("an address").clone()
    }

    fn orders_with(&self, is_wanted: impl Fn(&Claim) -> bool) -> BTreeSet<String> {
        self.orders.iter().filter(|(_, _, claim)| is_wanted(claim)).map(|(id, ..)| id.clone()).collect()
    }

    async fn order(&mut self, desk: &Desk, buyer: &Client, claim: Claim) {
        let recipient = format!("{}x{}x", self.name, self.orders.len());
        self.orders.push((desk.order_as(buyer, &desk.product, &recipient).await, recipient, claim));
    }

    async fn step(&mut self, desk: &mut Desk, choice: u32) {
        let (address, anonymous) = (self.address(), desk.shop.client());
        let step = match (choice, self.account.clone()) {
            (0 | 1, _) => {
                let guest = anonymous.as_guest(&address).await;
                self.order(desk, &guest, if self.is_verified { Claim::Linked } else { Claim::Loose(address) }).await;
                self.guest = Some((guest, self.orders.len() - 1));
                "guest order"
            }
            (2, None) => {
                let stranger = register(desk, &address, &format!("stranger-{}", self.steps.len())).await;
                assert_eq!(&ids(&stranger, "orders").await | &ids(&stranger, "guestOrders").await, BTreeSet::new());
                assert_eq!(get(&stranger, "erasureDelays { orderId }").await, json!([]));
                stranger.mutate("DeleteAccount", "", json!({"password": PASSWORD})).await;
                desk.email_to(&address, DELETED).await;
                "a stranger registers the address, and deletes the account"
            }
            (3, None) | (2, Some(_)) if self.guest.is_some() => {
                let (guest, order) = self.guest.take().expect("a session");
                let mut input = json!({"email": address, "password": PASSWORD});
                let mutation = if self.account.is_some() { "LoginUser" } else { "RegisterUser" };
                if self.account.is_none() {
                    input["username"] = json!(self.name);
                }
                self.account = Some(enter(&guest, mutation, input).await);
                self.orders[order].2 = Claim::Owned;
                "login or registration from the guest's session"
            }
            (_, None) => {
                self.account = Some(register(desk, &address, &self.name).await);
                "registration elsewhere"
            }
            (2 | 3, Some(account)) => {
                self.order(desk, &account, Claim::Owned).await;
                "order"
            }
            (4 | 5, Some(account)) if !self.is_verified => {
                desk.verify(&account, &address).await;
                self.is_verified = true;
                for (.., claim) in self.orders.iter_mut().filter(|(.., it)| *it == Claim::Loose(address.clone())) {
                    *claim = Claim::Linked;
                }
                "verification"
            }
            (_, Some(account)) => {
                self.addresses.push(format!("{}-{}@example.com", self.name, self.addresses.len()));
                account
                    .mutate("UpdateProfile", "", json!({"email": self.address(), "currentPassword": PASSWORD}))
                    .await;
                (self.is_verified, self.guest) = (false, None);
                "new address"
            }
        };
        self.steps.push(step);
    }

    async fn check(&self, desk: &Desk) {
        let (steps, current) = (&self.steps, self.address());
        for address in &self.addresses {
            let expected = self.orders_with(|claim| match claim {
                Claim::Loose(at) => at == address,
                Claim::Owned | Claim::Linked => *address == current,
            });
            eventually(SOON, || async {
                let found = desk.orders_in_record(address).await;
                if found == expected { Ok(()) } else { Err(format!("{address} has {found:?} after {steps:?}")) }
            })
            .await;
        }
        if let Some(account) = &self.account {
            assert_eq!(ids(account, "orders").await, self.orders_with(|it| *it == Claim::Owned), "{steps:?}");
            assert_eq!(ids(account, "guestOrders").await, self.orders_with(|it| *it == Claim::Linked), "{steps:?}");
        }
    }

    /// Deletes the account while its orders are open, and ships them. Returns the texts that must disappear.
    async fn leave(&self, desk: &Desk, account: &Client) -> Vec<String> {
        let theirs = self.orders_with(|claim| !matches!(claim, Claim::Loose(_)));
        let delays = get(account, "erasureDelays { orderId }").await;
        let delays =
            delays.as_array().expect("a list").iter().map(|it| it["orderId"].as_str().expect("an id").to_owned());
        assert_eq!(BTreeSet::from_iter(delays), theirs, "{:?}", self.steps);
        let export: Value =
            serde_json::from_str(get(account, "exportMyData").await.as_str().expect("a text")).expect("JSON");
        let exported = ["orders", "guest_orders"].into_iter().flat_map(|key| export[key].as_array().expect("a list"));
        assert_eq!(BTreeSet::from_iter(exported.map(|it| it["id"].as_str().expect("an id").to_owned())), theirs);

        account.mutate("DeleteAccount", "", json!({"password": PASSWORD})).await;
        for id in &theirs {
            desk.admin.mutate("ShipOrder", "", json!({"id": id})).await;
        }
        let is_unused = |address: &&String| self.orders_with(|it| *it == Claim::Loose((*address).clone())).is_empty();
        let recipients = self.orders.iter().filter(|(id, ..)| theirs.contains(id)).map(|(_, name, _)| name);
        recipients.chain(self.addresses.iter().filter(is_unused)).cloned().collect()
    }
}

#[tokio::test]
async fn a_person_is_one_customer_from_the_first_order_to_erasure() {
    let mut desk = Desk::with(Processes::One, &[("ORDERS_RECONCILE_INTERVAL_S", "1")]).await;
    desk.product = desk.admin.create_product("Ceylon", "8.00", 1000).await;
    Box::pin(a_deletion_waits_for_open_business(&mut desk)).await;
    Box::pin(a_guest_brings_cart_and_order(&desk)).await;
    Box::pin(two_records_merge_only_once_the_address_is_verified(&mut desk)).await;
    Box::pin(staff_detach_a_mistyped_order(&mut desk)).await;

    let (owner, mut people, mut gone) = (desk.shop.database.owner().await, Vec::new(), Vec::new());
    for seed in 0..if std::env::var("EXHAUSTIVE").is_ok_and(|it| it == "true") { 40 } else { 8 } {
        // Lifts the limit on emails per network.
        owner.batch_execute("DELETE FROM users.login_failures").await.unwrap();
        let (mut random, name) = (SmallRng::seed_from_u64(seed), format!("person{seed}q"));
        let mut person = Person { addresses: vec![format!("{name}-0@example.com")], name, ..Person::default() };
        while person.steps.len() < STEPS || person.account.is_none() {
            Box::pin(person.step(&mut desk, random.random_range(0..7))).await;
            // A check brings the records up to date, so every other person lets them lag.
            if seed % 2 == 0 {
                person.check(&desk).await;
            }
        }
        person.check(&desk).await;
        gone.extend(person.leave(&desk, person.account.as_ref().expect("an account")).await);
        desk.email_to(&person.address(), DELETED).await;
        people.push(person);
    }

    let Desk { mail, .. } = &mut desk;
    // The mail server blocks unless its emails are read.
    let mut unread = std::mem::replace(mail, testkit::MailServer::start().await);
    tokio::spawn(async move {
        loop {
            drop(tokio::time::timeout(SOON / 4, unread.next_email()).await);
        }
    });
    eventually(SOON, || async {
        let tables = desk.traces_of(&gone.join("|")).await;
        if tables.is_empty() { Ok(()) } else { Err(format!("{tables:?} still name erased customers")) }
    })
    .await;
    for (id, recipient, claim) in people.iter().flat_map(|person| &person.orders) {
        if let Claim::Loose(address) = claim {
            let order = desk.get(&format!(r#"order(id: "{id}") {{ customerNote customerRecord {{ email }} }}"#)).await;
            assert_eq!(order, json!({"customerNote": recipient, "customerRecord": {"email": address}}));
        }
    }
    oracle::holds(&desk.shop, 0, SOON).await;
}

async fn a_deletion_waits_for_open_business(desk: &mut Desk) {
    const ADDRESS: &str = "wanda@example.com";
    desk.admin.mutate("UpdateShop", "", json!({"returns": {"days": 30}})).await;
    let earlier = desk.buy(ADDRESS, "Wanda Weber", "pm_card_visa").await;
    let account = register(desk, ADDRESS, "wanda").await;
    desk.verify(&account, ADDRESS).await;
    let order = desk.order_as(&account, &desk.product, "Wanda Weber").await;
    desk.admin.mutate("ShipOrder", "", json!({"id": earlier})).await;
    let record = format!("customer(id: {})", desk.list(r#"customers(q: "wanda")"#, "id").await[0]);
    desk.admin
        .mutate(
            "UpdateCustomer",
            "",
            json!({"id": get(&account, "me { id }").await["id"], "note": "Wanda Weber called"}),
        )
        .await;
    assert!(desk.get(&format!("{record} {{ newsletterConsentAt }}")).await["newsletterConsentAt"].is_string());
    let delays = json!([{"reason": "OPEN_ORDER"}, {"reason": "RETURN_PERIOD"}]);
    assert_eq!(get(&account, "erasureDelays { reason }").await, delays);

    account.mutate("DeleteAccount", "", json!({"password": PASSWORD})).await;
    let login = json!({"email": ADDRESS, "password": PASSWORD});
    assert_refused(&desk.shop.client(), "LoginUser", login, "INVALID_CREDENTIALS").await;
    let token = token_of(&desk.email_to(ADDRESS, DELETED).await);
    let state = format!("{record} {{ accountId newsletterConsentAt erasureDelays {{ reason }} }}");
    desk.wait_for(&state, json!({"accountId": null, "newsletterConsentAt": null, "erasureDelays": delays})).await;

    // Links and emails go on.
    desk.admin.mutate("ShipOrder", "", json!({"id": order})).await;
    let items = one_unit(&desk.admin.items_of(&order).await[0]["id"]);
    let request = json!({"orderId": order, "token": token, "items": items, "reason": "OTHER"});
    let opened = desk.shop.client().mutate("RequestReturn", "return { id }", request).await["return"]["id"].take();
    desk.admin.mutate("ApproveReturn", "", json!({"id": opened})).await;
    desk.email_to(ADDRESS, "approved").await;

    // The address is free, and its new account is another customer's.
    let again = register(desk, ADDRESS, "wanda").await;
    desk.verify(&again, ADDRESS).await;
    assert_eq!(ids(&again, "guestOrders").await, BTreeSet::new());
    let later = desk.order_as(&again, &desk.product, "Wanda Neu").await;
    let id = desk.list(r#"customers(q: "wanda")"#, "id").await.remove(0);
    desk.admin.mutate("UpdateCustomer", "", json!({"id": id, "note": "Is back", "newsletterConsent": true})).await;
    desk.admin.draft(ADDRESS, json!({})).await;

    desk.admin.mutate("UpdateShop", "", json!({"returns": {"days": 0}})).await;
    let waiting = format!("{record} {{ erasureDelays {{ reason }} }}");
    desk.wait_for(&waiting, json!({"erasureDelays": [{"reason": "OPEN_RETURN"}]})).await;
    desk.admin.mutate("CloseReturn", "", json!({"id": opened})).await;
    desk.wait_for(&waiting, Value::Null).await;
    assert_eq!(desk.traces_of("Wanda Weber").await, [""; 0]);
    assert_eq!(desk.orders_in_record(ADDRESS).await, BTreeSet::from([later]));
    assert_eq!(desk.list(r#"customers(q: "wanda", newsletterConsent: true)"#, "note").await, ["Is back"]);
    assert_eq!(desk.list("draftOrders", "email").await, [ADDRESS]);
}

async fn a_guest_brings_cart_and_order(desk: &Desk) {
    let book = "myAddresses { address { fullName } }";
    let guest = desk.shop.client().as_guest("kai@example.com").await;
    desk.order_as(&guest, &desk.product, "Kai Kern").await;
    let kai = enter(&guest, "KeepAccount", json!({"password": PASSWORD})).await;
    assert_eq!(get(&kai, book).await, json!([{"address": {"fullName": "Kai Kern"}}]));

    // Also from a session with another address, and beside a cart of the account's own.
    kai.cart_with(&desk.product, 1).await;
    let guest = desk.shop.client().as_guest("kai@work.example").await;
    let order = desk.order_as(&guest, &desk.product, "Kai Kern").await;
    guest.cart_with(&desk.product, 2).await;
    let kai = enter(&guest, "LoginUser", json!({"email": "kai@example.com", "password": PASSWORD})).await;
    let me = get(&kai, "me { cart { itemCount } orders(first: 1) { edges { node { id } } } }").await;
    assert_eq!(me, json!({"cart": {"itemCount": 3}, "orders": {"edges": [{"node": {"id": order}}]}}));
    let details = get(&kai, &format!(r#"order(id: "{order}") {{ payments {{ id }} timeline {{ event }} }}"#)).await;
    assert!(details["payments"][0].is_object() && details["timeline"][0].is_object(), "{details}");
    kai.mutate("CorrectOrderAddress", "", json!({"id": order, "shippingAddress": address_of("Kai Korn")})).await;
    kai.mutate("CancelOrder", "", json!({"id": order})).await;
    assert_eq!(desk.orders_in_record("kai@example.com").await.len(), 2);
    assert_eq!(desk.orders_in_record("kai@work.example").await, BTreeSet::new());
}

async fn two_records_merge_only_once_the_address_is_verified(desk: &mut Desk) {
    let (guest, hans) =
        (desk.buy("h@work.example", "Hans", "pm_card_visa").await, register(desk, "hans@example.com", "hans").await);
    let own = desk.order_as(&hans, &desk.product, "Hans").await;
    assert_eq!(desk.orders_in_record("hans@example.com").await, BTreeSet::from([own.clone()]));
    hans.mutate("UpdateProfile", "", json!({"email": "h@work.example", "currentPassword": PASSWORD})).await;
    assert_eq!(desk.orders_in_record("h@work.example").await, BTreeSet::from([guest.clone()]));
    oracle::holds(&desk.shop, 0, SOON).await;
    desk.verify(&hans, "h@work.example").await;
    assert_eq!(desk.orders_in_record("h@work.example").await, BTreeSet::from([guest, own]));
}

async fn staff_detach_a_mistyped_order(desk: &mut Desk) {
    let mistyped = desk.shop.client().as_guest("lea@example.com").await;
    let order = desk.order_as(&mistyped, &desk.product, "Lena Lang").await;
    let nameless = desk.buy("lea@example.com", "Leo Lang", "pm_card_visa").await;
    let lea = register(desk, "lea@example.com", "lea").await;
    desk.verify(&lea, "lea@example.com").await;
    // A verified address gives only a link's rights.
    assert_refused(&lea, "CancelOrder", json!({"id": order}), "ORDER_NOT_FOUND").await;
    lea.mutate("UpdateProfile", "", json!({"email": "lea@new.example", "currentPassword": PASSWORD})).await;
    let seen = mistyped.try_graphql("{ me { email } }", json!({})).await;
    assert!(!format!("{seen:?}").contains("lea@new.example"), "a stranger learns the new address: {seen:?}");

    let own = desk.order_as(&lea, &desk.product, "Lea Lang").await;
    assert_refused(&desk.admin, "DetachOrder", json!({"orderId": own}), "ORDER_NOT_DETACHABLE").await;
    desk.admin.mutate("DetachOrder", "", json!({"orderId": order, "email": "lena@example.com"})).await;
    desk.admin.mutate("DetachOrder", "", json!({"orderId": nameless})).await;
    assert_eq!(ids(&lea, "guestOrders").await, BTreeSet::new());
    assert_eq!(desk.orders_in_record("lea@new.example").await, BTreeSet::from([own]));
    assert_eq!(desk.orders_in_record("lena@example.com").await, BTreeSet::from([order]));
    let record = desk.get(&format!(r#"order(id: "{nameless}") {{ customerRecord {{ name email }} }}"#)).await;
    assert_eq!(record["customerRecord"], json!({"name": "Leo Lang", "email": ""}));
}
