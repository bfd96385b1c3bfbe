//! The payment methods that a shop offers.

use gateway_shop::orders::hosted_payments::PaymentOptions;
use payments_client::hosted::{ProviderStatus, StripeStatus};
use shop_settings::Shop;

#[test]
fn a_live_shop_offers_cards_only_through_stripe() {
    for (live_key, live, expected) in [
        (None, false, (true, true, true)),
        (None, true, (false, false, false)),
        (Some(false), true, (true, false, true)),
        (Some(true), false, (true, false, false)),
    ] {
        let stripe = live_key.map(|live_key| StripeStatus { live_key, webhook_secret: true });
        let provider = ProviderStatus { stripe, paypal: None, return_url_set: true };
        let options = PaymentOptions::new(provider, &Shop { live, ..Shop::default() });
        assert_eq!((options.hosted, options.test_cards, options.test_mode), expected, "{live_key:?} {live}");
    }
}
