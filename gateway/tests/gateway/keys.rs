//! Tests of idempotency keys: each mutation passes its key to its own service calls, and to no other write.

use std::collections::BTreeSet;

use axum::body::Body;
use axum::http::Request;
use axum::http::header::{COOKIE, HOST, ORIGIN};
use serde_json::{Value, json};
use service::Role;

use crate::shop::REFRESH_TOKEN;
use crate::support::{Running, post};

/// Mutations that do not forward their key; see `sending_a_poison_message_is_idempotent`.
const NOT_FORWARDED: &str = "sendPoisonMessage";

/// Mutations that the fake shop does not implement; they are tested end to end.
const OF_REAL_SERVICES: &[&str] = &[
    "createGiftCard",
    "updateGiftCard",
    "sendGiftCard",
    "checkGiftCard",
    "revealGiftCard",
    "setDownloadConsent",
    "payOrderBalance",
    "editOrder",
    "testPayPalConnection",
    "connectStripe",
    "connectPayPal",
    "connectEmail",
    "createRecoveryKey",
    "connectBackups",
    "testBackupConnection",
    "disconnectBackups",
    "connectLogin",
    "disconnectLogin",
    "disconnect",
    "setTranslation",
    "importTranslations",
    "createFileUpload",
    "deleteProductFile",
    "createReview",
    "publishReview",
    "rejectReview",
    "replyToReview",
    "createRedirect",
    "deleteRedirect",
    "createPriceList",
    "updatePriceList",
    "deletePriceList",
    "importPrices",
    "createCustomerGroup",
    "updateCustomerGroup",
    "deleteCustomerGroup",
    "setCustomerGroup",
    "uploadFont",
    "saveMenu",
    "saveSections",
    "sendContactMessage",
    "subscribeToNewsletter",
    "confirmNewsletter",
    "setCheckoutReminder",
    "recoverCart",
    "requestStockNotification",
    "confirmStockNotification",
    "createCustomer",
    "updateCustomer",
    "eraseCustomer",
    "createDraftOrder",
    "updateDraftOrder",
    "deleteDraftOrder",
    "completeDraftOrder",
    "tagOrders",
    "resendOrderEmail",
    "requestEmailVerification",
    "verifyEmail",
    "saveAddress",
    "removeAddress",
    "createFirstAdmin",
    "removeDemoData",
    "createApiKey",
    "revokeApiKey",
    "createStaffRole",
    "updateStaffRole",
    "deleteStaffRole",
    "inviteStaff",
    "revokeStaffInvitation",
    "acceptStaffInvitation",
    "setStaffRole",
    "removeStaffMember",
    "resetStaffTotp",
    "beginTotpSetup",
    "confirmTotpSetup",
    "regenerateRecoveryCodes",
    "disableTotp",
    "encryptSecrets",
    "updateShop",
    "defineField",
    "removeField",
    "updateProductGroup",
    "updateProducts",
    "updateProductsBySku",
    "updateProductMetadata",
    "deleteProductGroup",
    "duplicateProductGroup",
    "setProductInputs",
    "setBundle",
    "adjustOnHand",
    "transferStock",
    "createIncomingStock",
    "updateIncomingStock",
    "receiveStock",
    "createLocation",
    "updateLocation",
    "deleteLocation",
    "resolveRefund",
    "refundOrderItems",
    "cancelOrderItems",
    "checkPayment",
    "returnToCart",
    "markOrderPaid",
    "markOrderAsTest",
    "waiveOrderBalance",
    "updateCartMetadata",
    "setCartMarket",
    "updateOrderMetadata",
    "updateCustomerMetadata",
    "createShippingMethod",
    "updateShippingMethod",
    "deleteShippingMethod",
    "setDestinations",
    "removeDestinations",
    "setCartVatId",
    "savePost",
    "deletePost",
    "savePage",
    "deletePage",
    "createDiscount",
    "updateDiscount",
    "disableDiscount",
    "generateDiscountCodes",
    "applyDiscountCode",
    "removeDiscountCode",
    "setTaxRate",
    "removeTaxRate",
    "importTaxRates",
    "createApp",
    "updateApp",
    "rotateAppSecret",
    "deleteApp",
    "runAppAction",
    "createWebhook",
    "updateWebhook",
    "deleteWebhook",
    "rotateWebhookSecret",
    "testWebhook",
    "replayWebhookDelivery",
    "replayFailedWebhookDeliveries",
    "createFulfillment",
    "cancelFulfillment",
    "updateFulfillmentTracking",
    "shipOrders",
    "buyLabels",
    "voidLabel",
    "dismissLabelProblem",
    "addOrderNote",
    "deleteOrderNote",
    "submitWithdrawal",
    "completeWithdrawal",
    "requestReturn",
    "approveReturn",
    "declineReturn",
    "receiveReturn",
    "refundReturn",
    "closeReturn",
    "issueInvoice",
    "createProductImport",
    "previewProductImport",
    "startProductImport",
    "cancelProductImport",
    "proposeZones",
    "sendImportedGiftCards",
];

/// Each mutation, its input, and the service calls that must carry its key.
fn mutations(running: &Running) -> Vec<(&'static str, String, &'static [&'static str])> {
    let shop = &running.shop;
    let (product, cart, payment) = (shop.products[0].id, shop.cart_id, shop.payment_id);
    let category = shop.categories[0].id;
    let (order, user) = (shop.order.lock().unwrap().id, shop.buyer.id);
    let address = "{fullName: \"Ann\", line1: \"1 Lane\", city: \"Town\", postalCode: \"1\", countryCode: \"DE\"}";
    let price = "{amount: \"1\", currencyCode: \"EUR\"}";
    let selection = "service: \"orders\", all: true".to_owned();
    let event = format!("service: \"orders\", eventId: \"{order}\"");
    vec![
        (
            "registerUser",
            format!("email: \"a\", username: \"a\", password: \"b\", cartId: \"{cart}\""),
            &["register", "adopt"],
        ),
        ("continueAsGuest", format!("email: \"a\", cartId: \"{cart}\""), &["continue_as_guest", "adopt"]),
        ("keepAccount", "username: \"a\", password: \"b\"".into(), &["keep_account"]),
        ("requestPasswordReset", "email: \"a\"".into(), &["request_password_reset"]),
        ("resetPassword", "token: \"a\", newPassword: \"b\"".into(), &["reset_password"]),
        ("updateProfile", "username: \"anna\"".into(), &["update_profile"]),
        ("changePassword", "currentPassword: \"a\", newPassword: \"b\"".into(), &["change_password"]),
        ("deleteAccount", "password: \"a\"".into(), &["close_account"]),
        ("setUserRole", format!("userId: \"{user}\", role: ADMIN"), &["set_role"]),
        ("logout", String::new(), &["logout"]),
        ("createProduct", format!("name: \"A\", sku: \"A\", price: {price}"), &["create_product"]),
        ("updateProduct", format!("id: \"{product}\", name: \"A\", expectedVersion: 1"), &["update_product"]),
        ("deleteProduct", format!("id: \"{product}\""), &["delete_product"]),
        (
            "adjustStock",
            format!("productId: \"{product}\", change: 1, reason: \"count\""),
            &["adjust_stock", "product"],
        ),
        ("countStock", format!("items: [{{productId: \"{product}\", onHand: 1}}]"), &["count_stock"]),
        ("createCategory", "name: \"Tea\"".into(), &["create_category"]),
        ("updateCategory", format!("id: \"{category}\", name: \"Tea\""), &["update_category"]),
        ("deleteCategory", format!("id: \"{category}\""), &["delete_category"]),
        ("uploadPicture", "contentBase64: \"iVBORw0KGgo=\", contentType: \"image/png\"".into(), &["upload_picture"]),
        ("createCart", String::new(), &["create_cart"]),
        ("addToCart", format!("productId: \"{product}\""), &["add_item"]),
        ("updateCartItem", format!("itemId: \"{product}\", quantity: 2"), &["update_item"]),
        ("removeFromCart", format!("itemId: \"{product}\""), &["remove_item"]),
        ("clearCart", format!("cartId: \"{cart}\""), &["clear"]),
        ("mergeCart", format!("cartId: \"{cart}\""), &["adopt"]),
        ("setDestination", format!("shipping: {price}, taxPercent: \"19\", taxIncluded: true"), &["set_destination"]),
        ("removeDestination", "currencyCode: \"EUR\"".into(), &["remove_destination"]),
        (
            "checkout",
            format!("cartId: \"{cart}\", paymentMethod: \"pm_card_visa\", shippingAddress: {address}"),
            &["place"],
        ),
        ("cancelOrder", format!("id: \"{order}\""), &["cancel"]),
        ("correctOrderAddress", format!("id: \"{order}\", shippingAddress: {address}"), &["correct_address"]),
        ("shipOrder", format!("id: \"{order}\""), &["ship"]),
        ("deliverOrder", format!("id: \"{order}\""), &["deliver"]),
        ("refundPayment", format!("paymentId: \"{payment}\", reason: \"damaged\""), &["refund"]),
        (
            "takeBackRefund",
            format!("paymentId: \"{payment}\", refundId: \"{payment}\", reason: \"not sent\""),
            &["take_back_refund"],
        ),
        ("replayDeadLetters", selection.clone(), &["replay"]),
        ("discardDeadLetters", format!("{selection}, reason: \"old\""), &["discard"]),
        ("retryOutboxEvent", event.clone(), &["retry_event"]),
        ("discardOutboxEvent", format!("{event}, reason: \"old\""), &["discard_event"]),
        ("retrySaga", format!("id: \"{order}\""), &["retry_saga"]),
    ]
}

/// Builds the request of a browser with an admin's session.
fn request(running: &Running, field: &str, input: &str, key: &str) -> Request<Body> {
    let query = format!(
        "mutation {{ {field}(input: {{{input} idempotencyKey: \"{key}\"}}) {{ userErrors {{ code field }} }} }}"
    );
    let mut request = post(json!({"query": query}), "application/json", Some(&running.shop.token(Role::Admin)));
    let session = format!("prost_refresh={REFRESH_TOKEN}");
    for (name, value) in [(HOST, "shop.example"), (ORIGIN, "https://shop.example"), (COOKIE, session.as_str())] {
        request.headers_mut().insert(name, value.parse().unwrap());
    }
    request
}

#[tokio::test]
async fn every_mutation_forwards_its_idempotency_key() {
    let running = Running::new();
    for (field, input, calls) in mutations(&running) {
        let (_, _, response) = running.send(request(&running, field, &input, "once")).await;
        let with_key: Vec<(&str, String)> = calls.iter().map(|call| (*call, "once".to_owned())).collect();
        assert_eq!(running.shop.take_keys(), with_key, "{field}: {response}");

        running.shop.take_calls();
        let (_, _, response) = running.send(request(&running, field, &input, "")).await;
        let response: Value = serde_json::from_str(&response).unwrap();
        let refused = json!([{"code": "INVALID_IDEMPOTENCY_KEY", "field": ["idempotencyKey"]}]);
        assert_eq!(response["data"][field]["userErrors"], refused, "{response}");
        assert_eq!(running.shop.take_calls(), Vec::<&str>::new(), "{field}");
    }
}

#[tokio::test]
async fn the_test_list_covers_every_mutation_with_an_idempotency_key() {
    let running = Running::new();
    let query = "{__schema{mutationType{fields(includeDeprecated:true){name args{type{inputFields{name} ofType{inputFields{name}}}}}}}}";
    let response = running.post(query, None).await;
    let takes_key = |mutation: &&Value| {
        let kind = &mutation["args"][0]["type"];
        let fields = kind["inputFields"].as_array().or_else(|| kind["ofType"]["inputFields"].as_array());
        fields.unwrap().iter().any(|field| field["name"] == "idempotencyKey")
    };
    let all = response["data"]["__schema"]["mutationType"]["fields"].as_array().unwrap();
    let with_key: BTreeSet<&str> = all.iter().filter(takes_key).map(|field| field["name"].as_str().unwrap()).collect();
    let tried = mutations(&running).into_iter().map(|(field, ..)| field);
    assert_eq!(with_key, tried.chain([NOT_FORWARDED]).chain(OF_REAL_SERVICES.iter().copied()).collect());
}
