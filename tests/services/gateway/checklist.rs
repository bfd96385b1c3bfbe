//! The warnings of the setup checklist.

use admin_api::Act;
use gateway_admin::settings::checklist::Facts;
use gateway_admin::settings::demo_changes::Grants;
use payments_client::hosted::{PaymentApp, ProviderStatus, StripeStatus};
use payments_client::paypal::PayPalStatus;
use products_client::redirects::{Redirect, RedirectId};
use shop_settings::{Seller, Shop};
use users_client::setup::SetupStatus;
use uuid::Uuid;

fn codes(facts: &Facts, shop: &Shop) -> Vec<String> {
    facts.setup(shop).warnings.into_iter().map(|warning| warning.code).collect()
}

#[test]
fn warnings_name_the_unfinished_steps() {
    let accounts = SetupStatus {
        sends_email: false,
        has_demo_logins: true,
        has_own_admin: false,
        caller_is_demo: true,
        was_demo: true,
        demo_admin_id: None,
        has_backups: Some(false),
    };
    let demo = Facts {
        accounts: Some(accounts),
        active_variants: Some(200),
        demo_variants: Some(200),
        remote_images: Some(0),
        has_move_differences: false,
        has_zones: Some(false),
        lacks_tax_reason: false,
        provider: Some(ProviderStatus::default()),
        has_legal_pages: Some(false),
        has_open_test_orders: Some(true),
        is_demo_process: true,
    };
    let steps = ["SHOP_DETAILS", "TIME_ZONE", "PRODUCTS", "SHIPPING", "PAYMENTS", "EMAIL", "LEGAL_PAGES"];
    assert_eq!(
        codes(&demo, &Shop::default()),
        [&steps[..], &["BACKUPS", "DEMO_PRODUCTS", "TEST_ORDERS", "NO_OWN_ADMIN"][..]].concat()
    );

    let given = Some("given".to_owned());
    let seller = Seller { line1: given.clone(), country_code: given.clone(), email: given, ..Seller::default() };
    let shop = Shop { name: "Teahouse".to_owned(), seller, time_zone: "Etc/UTC".parse().unwrap(), ..Shop::default() };
    let in_eu = Shop { seller: Seller { country_code: Some("DE".to_owned()), ..shop.seller.clone() }, ..shop.clone() };
    let asks_for_form = |shop: &Shop| codes(&demo, shop).iter().any(|code| code == "WITHDRAWAL_FORM");
    assert_eq!(
        [&shop, &in_eu, &Shop { withdrawal_form: true, ..in_eu.clone() }].map(asks_for_form),
        [false, true, false]
    );
    let ready = |live_key| Facts {
        accounts: Some(SetupStatus { sends_email: true, has_own_admin: true, has_backups: Some(true), ..accounts }),
        demo_variants: Some(0),
        has_zones: Some(true),
        provider: Some(ProviderStatus {
            stripe: Some(StripeStatus { live_key, webhook_secret: true }),
            paypal: None,
            return_url_set: true,
            apps: Vec::new(),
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

    let paypal = |live| {
        let paypal = Some(PayPalStatus { live, webhook_id: true });
        Facts {
            provider: Some(ProviderStatus { stripe: None, paypal, return_url_set: live, apps: Vec::new() }),
            ..ready(true)
        }
    };
    assert_eq!(codes(&paypal(true), &shop), Vec::<String>::new());
    assert_eq!(codes(&paypal(false), &shop), ["PAYPAL_SANDBOX", "NO_SHOP_URL"]);
    let app = |test| {
        let apps = vec![PaymentApp { payment_method: "app_1".to_owned(), name: "Wallet".to_owned(), test }];
        Facts { provider: Some(ProviderStatus { apps, return_url_set: true, ..Default::default() }), ..ready(true) }
    };
    assert_eq!(codes(&app(false), &shop), Vec::<String>::new());
    assert_eq!(codes(&app(true), &shop), ["PAYMENTS", "APP_TEST_MODE"]);
    let offline = Facts { provider: demo.provider.clone(), ..ready(true) };
    assert_eq!(codes(&offline, &Shop { pay_at_pickup: true, ..shop }), Vec::<String>::new());
}

#[test]
fn warnings_name_what_the_caller_did_not_add_to_a_demo() {
    let id = Uuid::from_u128;
    let entry = |actor: &str, action: &str, subject: u128, reason: Option<&str>| -> Act {
        let entry = serde_json::json!({"id": id(0), "service": "any", "acted_at": "2026-01-01T00:00:00Z", "actor": actor,
            "action": action, "subject_id": id(subject), "reason": reason, "outcome": "done"});
        serde_json::from_value(entry).unwrap()
    };
    let named = |all: &[(u128, &str)]| all.iter().map(|(n, name)| (id(*n), (*name).to_owned())).collect::<Vec<_>>();
    let redirect = |n, to: &str| Redirect {
        id: RedirectId(id(n)),
        from: format!("/{n}"),
        to: to.to_owned(),
        created_at: chrono::Utc::now(),
    };
    let grants = Grants {
        caller: Some("owner".to_owned()),
        demo_admin: Some("demo".to_owned()),
        members: named(&[(1, "promoted"), (2, "invited by demo"), (3, "invited by owner"), (4, "unlogged")]),
        api_keys: named(&[(5, "of demo"), (6, "of staff")]),
        webhooks: named(&[(7, "redirected"), (8, "reviewed")]),
        apps: named(&[(50, "planted"), (51, "own")]),
        menus: vec!["main".to_owned(), "footer".to_owned()],
        layouts: vec![("/".to_owned(), true), ("/pages/about".to_owned(), false)],
        redirects: vec![redirect(20, "/sale"), redirect(21, "/new-slug"), redirect(22, "https://example.com")],
        gift_cards: named(&[(30, "DEMO"), (31, "MINE")]),
        price_lists: named(&[(40, "Free"), (41, "Reviewed")]),
        log: vec![
            entry("owner", "menu.save", 0, Some("footer")),
            entry("demo", "menu.save", 0, Some("main")),
            entry("owner", "sections.save", 0, Some("/")),
            entry("demo", "sections.save", 0, Some("/")),
            entry("owner", "sections.save", 0, Some("/pages/about")),
            entry("demo", "sections.save", 0, Some("/pages/about")),
            entry("owner", "shop.update", 0, Some("theme")),
            entry("demo", "shop.update", 0, Some("theme, announcement")),
            entry("demo", "redirect.create", 20, None),
            entry("demo", "price_list.create", 40, None),
            entry("owner", "price_list.update", 41, None),
            entry("demo", "gift_card.create", 30, None),
            entry("owner", "gift_card.create", 31, None),
            entry("demo", "user.set_role", 1, None),
            entry(&format!("user:{}", id(2)), "staff.accept_invitation", 12, None),
            entry("demo", "staff.invite", 12, None),
            entry(&format!("user:{}", id(3)), "staff.accept_invitation", 13, None),
            entry("owner", "staff.invite", 13, None),
            entry("demo", "api_key.create", 5, None),
            entry("staff", "api_key.create", 6, None),
            entry("demo", "app.create", 50, None),
            entry("owner", "app.create", 51, None),
            entry("demo", "webhook.update", 7, None),
            entry("owner", "webhook.create", 7, None),
            entry("owner", "webhook.update", 8, None),
            entry("demo", "webhook.create", 8, None),
            entry("owner", "shop.update", 0, Some("name, notification_emails")),
            entry("demo", "shop.update", 0, Some("bank_transfer, notification_emails, seller")),
        ],
    };
    let items = |shop: &Shop| {
        grants.warnings(shop).iter().map(|it| format!("{}: {}", it.code, it.items.join("; "))).collect::<Vec<_>>()
    };
    let mut shop = Shop { notification_emails: vec!["owner@example.com".to_owned()], ..Shop::default() };
    shop.bank_transfer.instructions = "IBAN DE00".to_owned();
    shop.seller.email = Some("eve@example.com".to_owned());
    shop.theme.announcement = Some("We have moved".to_owned());
    let expected = [
        "DEMO_STAFF: promoted; invited by demo; unlogged",
        "DEMO_API_KEYS: of staff",
        "DEMO_WEBHOOKS: redirected",
        "DEMO_APPS: planted",
        "DEMO_BANK_DETAILS: IBAN DE00",
        "DEMO_MENUS: main",
        "DEMO_SECTIONS: /",
        "DEMO_ANNOUNCEMENT: We have moved",
        "DEMO_REDIRECTS: /20 → /sale; /22 → https://example.com",
        "DEMO_GIFT_CARDS: DEMO",
        "DEMO_PRICE_LISTS: Free",
    ];
    assert_eq!(items(&shop), expected);
    shop.notification_emails.clear();
    assert_eq!(items(&shop)[5], "DEMO_NOTIFICATIONS: eve@example.com");
}
