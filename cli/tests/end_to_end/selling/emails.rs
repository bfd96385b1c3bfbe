//! Email delivery from a shop whose services run in separate processes.

mod staff_actions;

use std::time::Duration;

use serde_json::{Value, json};
use service::Role;
use testkit::MailServer;

use crate::support::{Client, Shop, Transport};

const SOON: Duration = Duration::from_secs(60);

#[tokio::test]
async fn order_emails_are_sent_in_the_shoppers_language() {
    let mut mail = MailServer::start().await;
    let settings =
        [("SMTP_URL", mail.url()), ("MAIL_FROM", "Teahouse <orders@shop.test>"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::in_processes_with(Transport::Postgres, &settings).await;
    let admin = shop.client().signed_in(Role::Admin);
    let product = admin.create_product("Ceylon", "1250.00", 9).await;
    let register = "mutation { registerUser(input: {email: \"ada@reader.test\", username: \"ada\",
        password: \"a long enough password\"}) { token } }";
    let token = shop.client().graphql(register, json!({})).await["registerUser"]["token"].clone();
    let shopper = shop.client().with_token(token.as_str().expect("a token"));
    assert_eq!(mail.next_email().await.subject, "Confirm your email address");

    let cart = cart_with_metadata(&admin, &shopper, &product).await;
    let checkout =
        "mutation($input: CheckoutInput!) { checkout(input: $input) { order { id number } userErrors { code } } }";
    let address = json!({"fullName": "Ada Lovelace", "line1": "Hauptstraße 1", "city": "Wien", "postalCode": "1010",
                         "countryCode": "AT"});
    let input =
        json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address, "language": "de-AT"});
    let response = shopper.graphql(checkout, json!({ "input": input })).await;
    let order = response["checkout"]["order"]["id"].as_str().unwrap_or_else(|| panic!("{response}")).to_owned();
    let number = response["checkout"]["order"]["number"].as_str().expect("a number");
    let link = format!("https://shop.test/orders/{order}/view#token=");

    let confirmed = mail.next_email().await;
    assert_eq!(
        (confirmed.subject, &*confirmed.to),
        (format!("[Test] Bestellung {number} bestätigt"), &["ada@reader.test".to_owned()][..])
    );
    for expected in ["2 × Ceylon: 2.500,00\u{a0}€", "Gesamt: 2.500,00\u{a0}€", "Hauptstraße 1\n1010 Wien", &link]
    {
        assert!(confirmed.text.contains(expected), "{expected} is missing in {}", confirmed.text);
    }
    assert!(confirmed.text.starts_with("Dies ist eine Testbestellung."), "{}", confirmed.text);
    assert!(confirmed.html.contains(&format!(r#"<a href="{link}"#)), "{}", confirmed.html);
    assert_metadata_reached_the_order(&admin, &shopper, &order, &confirmed.text).await;

    let ship = "mutation($input: ShipOrderInput!) { shipOrder(input: $input) { userErrors { code } } }";
    let tracking = json!({"carrier": "Post", "number": "AT1", "url": "https://post.test/AT1"});
    admin.graphql(ship, json!({"input": {"id": order, "tracking": tracking}})).await;
    let shipped = mail.next_email().await;
    assert_eq!(shipped.subject, format!("[Test] Ihre Bestellung {number} ist unterwegs"));
    assert!(shipped.text.contains("\nhttps://post.test/AT1\n"), "{}", shipped.text);

    let cart = shopper.cart_with(&product, 1).await;
    let declined = shopper.checkout(&cart, "pm_card_chargeDeclined").await;
    shopper.order_in(&declined, &["COMPENSATED"], SOON).await;
    let failed = mail.next_email().await;
    assert!(failed.subject.ends_with("could not be completed"), "{}", failed.subject);
    assert!(
        failed.text.contains("The payment was declined.") && failed.text.contains("You do not owe anything"),
        "{}",
        failed.text
    );

    assert_pickup_emails(&admin, &shopper, &mut mail, &cart, address.clone()).await;
    assert_attachments_images_and_tracking(&admin, &shopper, &mut mail, address.clone()).await;
    Box::pin(staff_actions::each_sends_one_email(&shop, &admin, &shopper, &mut mail, address)).await;

    let listed: Value = serde_json::from_str(&shop.run(&["mail", "list", "--json", "--about", &order])).expect("JSON");
    let templates: Vec<&Value> =
        listed["items"].as_array().expect("a list").iter().map(|email| &email["template"]).collect();
    assert_eq!(templates, ["order_shipped", "order_confirmed"]);
    let findings: Value = serde_json::from_str(&shop.run(&["doctor", "--json"])).expect("JSON");
    let server = findings.as_array().expect("a list").iter().find(|finding| finding["what"] == "mail");
    assert!(server.is_some_and(|finding| finding["verdict"] == "good"), "{findings}");
}

/// Adds a book to a cart with one tea, buys it with a discount, two tax rates and pickup, and checks the emails.
async fn assert_pickup_emails(admin: &Client, shopper: &Client, mail: &mut MailServer, cart: &str, address: Value) {
    let euros = |amount: &str| json!({"amount": amount, "currencyCode": "EUR"});
    let zone = json!({"countryCode": "AT", "shipping": euros("4.90"), "taxPercent": "20", "taxIncluded": false});
    admin.mutate("SetDestination", "", zone).await;
    let rate = json!({"countryCode": "AT", "taxClass": "books", "percent": "5.5", "name": "USt"});
    admin.mutate("SetTaxRate", "", rate).await;
    let pickup = json!({"countryCode": "AT", "name": "Laden", "price": euros("0.00"), "pickup": true, "description": "Graben 1"});
    let pickup = admin.mutate("CreateShippingMethod", "shippingMethod { id }", pickup).await;
    admin.mutate("CreateDiscount", "", json!({"name": "Aktion", "target": "ORDER", "percent": "10"})).await;
    let book = json!({"name": "Buch", "sku": "BOOK", "price": euros("20.00"), "stockQuantity": 1, "taxClass": "books"});
    let book = admin.mutate("CreateProduct", "product { id }", book).await;

    let cart = shopper.add(Some(cart), book["product"]["id"].as_str().expect("an id"), 1).await;
    let input = json!({"cartId": cart, "paymentMethod": "pm_card_visa", "shippingAddress": address, "language": "de",
        "shippingMethodId": pickup["shippingMethod"]["id"]});
    let placed = shopper.mutate("Checkout", "order { id }", input).await;
    let confirmed = mail.next_email().await.text.replace('\u{a0}', " ");
    for line in [
        "Aktion: -127,00 €",
        "Abholung (Laden): Kostenlos",
        "Steuer (20 %): 225,00 €",
        "USt (5,5 %): 0,99 €",
        "Gesamt: 1.368,99 €",
        "Graben 1",
    ] {
        assert!(confirmed.lines().any(|found| found == line), "{line} is missing in {confirmed}");
    }

    admin.mutate("ShipOrder", "", json!({"id": placed["order"]["id"]})).await;
    let ready = mail.next_email().await;
    assert!(ready.subject.contains("abholbereit") && ready.text.contains("Laden\nGraben 1"), "{}", ready.text);
}

/// Replaces the terms between an order and its payment, and ships the order without a tracking URL.
async fn assert_attachments_images_and_tracking(
    admin: &Client,
    shopper: &Client,
    mail: &mut MailServer,
    address: Value,
) {
    let publish = async |slug: &str, kind: &str| {
        let page = json!({"slug": slug, "title": slug, "kind": kind, "markdown": "1. Be *kind*.", "published": true});
        admin.mutate("SavePage", "page { version }", page).await["page"]["version"].take()
    };
    let accepted = publish("accepted", "TERMS").await;
    publish("withdrawal", "RETURNS").await;
    admin.mutate("UpdateShop", "", json!({"bankTransfer": {"enabled": true, "instructions": "IBAN 1"}})).await;
    let cup = json!({"name": "Cup", "sku": "CUP", "price": {"amount": "8.00", "currencyCode": "EUR"},
        "stockQuantity": 1, "imageUrl": "https://images.test/cup.jpg"});
    let cup = admin.mutate("CreateProduct", "product { id }", cup).await;
    let cart = shopper.cart_with(cup["product"]["id"].as_str().expect("an id"), 1).await;
    let input = json!({"cartId": cart, "paymentMethod": "bank_transfer", "shippingAddress": address,
        "termsVersion": accepted, "note": "Ring <b>twice"});
    let order = shopper.mutate("Checkout", "order { id }", input).await["order"]["id"].take();
    assert!(mail.next_email().await.subject.contains("How to pay"));

    admin.mutate("DeletePage", "", json!({"slug": "accepted"})).await;
    publish("newer", "TERMS").await;
    admin.mutate("MarkOrderPaid", "", json!({"orderId": order})).await;
    let confirmed = mail.next_email().await;
    let pdf = |name: &str| (name.to_owned(), "application/pdf".to_owned());
    assert_eq!(confirmed.attachments, [pdf("accepted.pdf"), pdf("withdrawal.pdf")]);
    let image = r#"<img src="https://images.test/cup.jpg""#;
    for expected in [image, "Ring &lt;b&gt;twice", "Austria", ">View your order</a>"] {
        assert!(confirmed.html.contains(expected), "{expected} is missing in {}", confirmed.html);
    }
    assert!(!confirmed.text.contains("cancel"), "an order link cannot cancel: {}", confirmed.text);

    admin.mutate("ShipOrder", "", json!({"id": order, "tracking": {"carrier": "UPS", "number": "1Z9"}})).await;
    let shipped = mail.next_email().await.html;
    assert!(
        shipped.contains(image) && shipped.contains(r#"href="https://www.ups.com/track?tracknum=1Z9""#),
        "{shipped}"
    );
}

/// Creates a cart with two engraved units, a gift note and private metadata.
async fn cart_with_metadata(admin: &Client, shopper: &Client, product: &str) -> String {
    let add = r#"mutation($id: ID!) { addToCart(input: {productId: $id, quantity: 2, metadata: [
        {key: "engraving", value: "For Ada"}, {key: "logo", value: "https://elsewhere.test/a.svg"}]}) { cart { id } } }"#;
    let cart = shopper.graphql(add, json!({"id": product})).await["addToCart"]["cart"]["id"].clone();
    let update = r#"mutation($id: ID!) { updateCartMetadata(input: {cartId: $id, metadata: [{key: "note", value: "Hello"}],
        privateMetadata: [{key: "risk", value: "low"}]}) { userErrors { code } } }"#;
    assert_eq!(admin.graphql(update, json!({"id": cart})).await["updateCartMetadata"]["userErrors"], json!([]));
    cart.as_str().expect("an id").to_owned()
}

async fn assert_metadata_reached_the_order(admin: &Client, shopper: &Client, order: &str, email: &str) {
    assert!(
        email.contains(": For Ada)\n") && !email.contains("(engraving:") && !email.contains("elsewhere.test"),
        "{email}"
    );
    let public = "query($id: ID!) { order(id: $id) { metadata { value } items { metadata { key } } } }";
    let expected =
        json!({"metadata": [{"value": "Hello"}], "items": [{"metadata": [{"key": "engraving"}, {"key": "logo"}]}]});
    assert_eq!(shopper.graphql(public, json!({"id": order})).await["order"], expected);
    let private = "query($id: ID!) { order(id: $id) { privateMetadata { key value } } }";
    let seen = admin.graphql(private, json!({"id": order})).await;
    assert_eq!(seen["order"]["privateMetadata"], json!([{"key": "risk", "value": "low"}]));
    let refused = shopper.try_graphql(private, json!({"id": order})).await.expect_err("refused");
    assert!(refused.contains("FORBIDDEN"), "{refused}");
}
