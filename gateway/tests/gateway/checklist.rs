//! The warnings of the setup checklist.

use gateway_admin::settings::checklist::Facts;
use payments_client::hosted::{ProviderStatus, StripeStatus};
use shop_settings::{Seller, Shop};
use users_client::setup::SetupStatus;

fn codes(facts: &Facts, shop: &Shop) -> Vec<String> {
    facts.setup(shop).warnings.into_iter().map(|warning| warning.code).collect()
}

#[test]
fn warnings_name_the_unfinished_steps() {
    let accounts =
        SetupStatus { sends_email: false, has_demo_logins: true, has_own_admin: false, caller_is_demo: true };
    let demo = Facts {
        accounts: Some(accounts),
        active_variants: Some(200),
        demo_variants: Some(200),
        remote_images: Some(0),
        has_zones: Some(false),
        lacks_tax_reason: false,
        provider: Some(ProviderStatus { stripe: None, return_url_set: false }),
        has_legal_pages: Some(false),
        has_open_test_orders: Some(true),
        is_demo_process: true,
    };
    let steps = ["SHOP_DETAILS", "PRODUCTS", "SHIPPING", "PAYMENTS", "EMAIL", "LEGAL_PAGES"];
    assert_eq!(
        codes(&demo, &Shop::default()),
        [&steps[..], &["DEMO_PRODUCTS", "TEST_ORDERS", "NO_OWN_ADMIN"][..]].concat()
    );

    let given = Some("given".to_owned());
    let seller = Seller { line1: given.clone(), country_code: given.clone(), email: given, ..Seller::default() };
    let shop = Shop { name: "Teahouse".to_owned(), seller, ..Shop::default() };
    let ready = |live_key| Facts {
        accounts: Some(SetupStatus { sends_email: true, has_own_admin: true, ..accounts }),
        demo_variants: Some(0),
        has_zones: Some(true),
        provider: Some(ProviderStatus {
            stripe: Some(StripeStatus { live_key, webhook_secret: true }),
            return_url_set: true,
        }),
        has_legal_pages: Some(true),
        has_open_test_orders: Some(false),
        ..demo
    };
    assert_eq!(codes(&ready(true), &shop), Vec::<String>::new());
    assert_eq!(codes(&ready(false), &shop), ["STRIPE_TEST_KEY"]);
    assert_eq!(codes(&Facts { remote_images: Some(3), ..ready(true) }, &shop), ["REMOTE_IMAGES"]);
    assert_eq!(codes(&Facts { lacks_tax_reason: true, ..ready(true) }, &shop), ["NO_TAX_REASON"]);
    assert_eq!(codes(&Facts::default(), &shop), ["INCOMPLETE"]);
}
