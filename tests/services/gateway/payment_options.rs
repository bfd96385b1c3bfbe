//! The payment methods that a shop offers.

use gateway_shop::orders::hosted_payments::PaymentOptions;
use payments_client::hosted::{PaymentApp, ProviderStatus, StripeStatus};
use shop_settings::Shop;

#[test]
fn a_live_shop_offers_no_app_in_test_mode() {
    let app = |name: &str, test| PaymentApp { payment_method: format!("app_{name}"), name: name.to_owned(), test };
    let provider = ProviderStatus { apps: vec![app("Trial", true), app("Wallet", false)], ..ProviderStatus::default() };
    let all = [(None, true), (Some("Trial"), true), (Some("Wallet"), false)];
    for (live, expected) in [(false, &all[..]), (true, &all[2..])] {
        let pages = PaymentOptions::new(&provider, &Shop { live, ..Shop::default() }).pages;
        assert_eq!(Vec::from_iter(pages.iter().map(|page| (page.name.as_deref(), page.test))), expected);
    }
}

#[test]
fn a_live_shop_offers_cards_only_through_stripe() {
    for (live_key, live, expected) in [
        (None, false, (true, true, true)),
        (None, true, (false, false, false)),
        (Some(false), true, (true, false, true)),
        (Some(true), false, (true, false, false)),
    ] {
        let stripe = live_key.map(|live_key| StripeStatus { live_key, webhook_secret: true });
        let provider = ProviderStatus { stripe, ..ProviderStatus::default() };
        let options = PaymentOptions::new(&provider, &Shop { live, ..Shop::default() });
        assert_eq!((options.hosted, options.test_cards, options.test_mode), expected, "{live_key:?} {live}");
    }
}
