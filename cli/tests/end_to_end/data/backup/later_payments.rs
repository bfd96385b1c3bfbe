//! A restore lists the payments that Stripe has and the shop lacks.

use nix::sys::signal::Signal;
use service::Role;
use testkit::StripePeer;

use super::{TempFolder, buy};
use crate::support::Shop;

/// Returns the last column of the order's row.
fn listed_number<'a>(printed: &'a str, order: &str) -> Option<&'a str> {
    printed.lines().find(|line| line.contains(order))?.split_whitespace().last()
}

#[tokio::test]
async fn an_unknown_payment_shows_whether_the_shop_has_its_order() {
    let (stripe, folder) = (StripePeer::start().await, TempFolder::new());
    let settings = [("STRIPE_SECRET_KEY", "sk_test_restore"), ("STRIPE_API_BASE", stripe.url())];
    let mut shop = Shop::with_settings(&settings, None).await;
    let product = shop.client().signed_in(Role::Admin).create_product("Oolong", "7.00", 9).await;
    let (shopper, file) = (shop.client().signed_in(Role::User), folder.file("shop.zip"));
    let before = buy(&shopper, &product).await;
    shop.run(&["backup", &file]);
    let after = buy(&shopper, &product).await;
    shop.end("all", Signal::SIGTERM);

    let printed = shop.run(&["restore", &file, "--yes"]);
    assert_eq!([&before, &after].map(|order| listed_number(&printed, order)), [None, Some("lost")], "{printed}");

    let paid_again = "UPDATE payments.payments SET provider_ref = 'pi_other'";
    shop.database.owner().await.batch_execute(paid_again).await.expect("replace the payment");
    let printed = shop.run(&["restore", &file, "--list-payments"]);
    assert_eq!(listed_number(&printed, &before), Some("P-100001"), "{printed}");
}
