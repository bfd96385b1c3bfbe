//! The hosts that analytics and advertising providers need in the content security policy.

use shop_settings::TrackingSettings;

const DIRECTIVES: [&str; 4] = ["script-src 'self'", "connect-src 'self'", "frame-src 'self'", "form-action 'self'"];

const GOOGLE_ANALYTICS: [&str; 4] = [
    "www.googletagmanager.com",
    "www.googletagmanager.com *.google-analytics.com analytics.google.com *.analytics.google.com www.google.com",
    "",
    "",
];
const GOOGLE_ADS: [&str; 4] = [
    "www.googletagmanager.com www.googleadservices.com googleads.g.doubleclick.net pagead2.googlesyndication.com",
    "www.googleadservices.com *.doubleclick.net pagead2.googlesyndication.com www.google.com google.com",
    "www.googletagmanager.com td.doubleclick.net",
    "",
];
/// The pixel posts long events through a form in a frame.
const META: [&str; 4] = ["connect.facebook.net", "www.facebook.com", "www.facebook.com", "www.facebook.com"];
const PLAUSIBLE: [&str; 4] = ["", "plausible.io", "", ""];

/// Adds the hosts of the providers in use to the policy of a page, unless its path is the console's.
pub fn widen(policy: &str, ids: &TrackingSettings, path: &str) -> String {
    let is_console = path.split('/').next().is_some_and(|first| first.eq_ignore_ascii_case("console"));
    let providers = [
        (&ids.google_analytics_id, GOOGLE_ANALYTICS),
        (&ids.google_ads_id, GOOGLE_ADS),
        (&ids.meta_pixel_id, META),
        (&ids.plausible_domain, PLAUSIBLE),
    ];
    let used = providers.into_iter().filter(|(id, _)| id.is_some() && !is_console);
    used.flat_map(|(_, hosts)| DIRECTIVES.into_iter().zip(hosts))
        .flat_map(|(directive, hosts)| hosts.split_whitespace().map(move |host| (directive, host)))
        .fold(policy.to_owned(), |policy, (start, host)| policy.replace(start, &format!("{start} https://{host}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_storefront_may_reach_only_the_providers_in_use() {
        let strict = crate::SHOP.policy.to_str().unwrap();
        assert!(DIRECTIVES.iter().all(|directive| strict.contains(directive)));
        assert_eq!(widen(strict, &TrackingSettings::default(), "cart"), strict);
        let meta = TrackingSettings { meta_pixel_id: Some("123".to_owned()), ..TrackingSettings::default() };
        assert!(widen(strict, &meta, "cart").contains("script-src 'self' https://connect.facebook.net;"));
        assert_eq!(widen(strict, &meta, "Console/orders"), strict);
    }
}
