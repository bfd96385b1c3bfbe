//! The hosts that analytics and advertising providers need in the content security policy.

use std::collections::BTreeSet;

use shop_settings::Shop;

const DIRECTIVES: [&str; 4] = ["script-src 'self'", "connect-src 'self'", "frame-src 'self'", "form-action 'self'"];

// Google's hosts follow <https://developers.google.com/tag-platform/security/guides/csp>.
const GOOGLE_ANALYTICS: [&str; 4] = [
    "www.googletagmanager.com",
    "www.googletagmanager.com *.google-analytics.com *.google.com *.g.doubleclick.net pagead2.googlesyndication.com",
    "www.googletagmanager.com",
    "",
];
const GOOGLE_ADS: [&str; 4] = [
    "www.googletagmanager.com www.googleadservices.com www.google.com googleads.g.doubleclick.net \
     pagead2.googlesyndication.com",
    "www.googletagmanager.com www.googleadservices.com *.doubleclick.net pagead2.googlesyndication.com www.google.com \
     google.com",
    "www.googletagmanager.com td.doubleclick.net",
    "",
];
/// Google also reports to its domain in the visitor's country. These are those of Europe and the large markets.
const GOOGLE_DOMAINS: &str = "\
    ae com.ar at com.au be bg com.br ca ch cl com.co com.cy cz de dk ee es fi fr gr com.hk hr hu \
    ie co.il co.in is it co.jp co.kr li lt lu lv com.mt com.mx nl no co.nz pl pt ro se com.sg si \
    sk com.tr com.ua co.uk co.za";
/// Of the others, only the seller's is allowed: with all of them, the headers would exceed the 4 kB that nginx buffers.
const OTHER_GOOGLE_DOMAINS: &str = "\
    ad com.af com.ag al am co.ao as az ba com.bd bf com.bh bi bj com.bn com.bo bs bt co.bw by \
    com.bz cd cf cg ci co.ck cm cn co.cr com.cu cv dj dm com.do dz com.ec com.eg com.et com.fj \
    fm ga ge gg com.gh com.gi gl gm com.gt gy hn ht co.id im iq je com.jm jo co.ke kg com.kh ki \
    com.kw kz la com.lb lk co.ls com.ly co.ma md me mg mk ml com.mm mn mu mv mw com.my co.mz \
    com.na ne com.ng com.ni com.np nr nu com.om com.pa com.pe com.pg com.ph com.pk pn com.pr ps \
    com.py com.qa rs ru rw com.sa com.sb sc sh com.sl sm sn so sr st com.sv td tg co.th com.tj \
    tl tm tn to tt com.tw co.tz co.ug com.uy co.uz com.vc co.ve co.vi com.vn vu ws co.zm co.zw";
/// The pixel posts long events through a form in a frame.
const META: [&str; 4] = ["connect.facebook.net", "www.facebook.com", "www.facebook.com", "www.facebook.com"];
const PLAUSIBLE: [&str; 4] = ["", "plausible.io", "", ""];

/// Adds the hosts of the providers in use to the policy of a page, unless its path is the console's.
pub fn widen(policy: &str, shop: &Shop, path: &str) -> String {
    if path.split('/').next().is_some_and(|first| first.eq_ignore_ascii_case("console")) {
        return policy.to_owned();
    }
    let ids = &shop.tracking;
    let providers = [
        (&ids.google_analytics_id, GOOGLE_ANALYTICS),
        (&ids.google_ads_id, GOOGLE_ADS),
        (&ids.meta_pixel_id, META),
        (&ids.plausible_domain, PLAUSIBLE),
    ];
    let mut allowed: [BTreeSet<String>; 4] = Default::default();
    for (_, lists) in providers.into_iter().filter(|(id, _)| id.is_some()) {
        for (hosts, list) in allowed.iter_mut().zip(lists) {
            hosts.extend(list.split_whitespace().map(|host| format!(" https://{host}")));
        }
    }
    if ids.google_analytics_id.is_some() || ids.google_ads_id.is_some() {
        let country = shop.seller.country_code.as_deref().map(str::to_ascii_lowercase);
        let own = OTHER_GOOGLE_DOMAINS.split(' ').filter(|domain| domain.rsplit('.').next() == country.as_deref());
        let [_, connect, ..] = &mut allowed;
        connect.extend(GOOGLE_DOMAINS.split(' ').chain(own).map(|domain| format!(" https://www.google.{domain}")));
    }
    let widened = |policy: String, (start, hosts): (&str, BTreeSet<String>)| {
        policy.replace(start, &format!("{start}{}", String::from_iter(hosts)))
    };
    DIRECTIVES.into_iter().zip(allowed).fold(policy.to_owned(), widened)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_storefront_may_reach_only_the_providers_in_use() {
        let (strict, mut shop) = (crate::SHOP.policy.to_str().unwrap(), Shop::default());
        assert!(DIRECTIVES.iter().all(|directive| strict.contains(directive)));
        assert_eq!(widen(strict, &shop, "cart"), strict);
        shop.tracking.meta_pixel_id = Some("123".to_owned());
        assert!(widen(strict, &shop, "cart").contains("script-src 'self' https://connect.facebook.net;"));
        assert_eq!(widen(strict, &shop, "Console/orders"), strict);

        shop.tracking.google_ads_id = Some("AW-1".to_owned());
        shop.tracking.google_analytics_id = Some("G-1".to_owned());
        shop.seller.country_code = Some("KE".to_owned());
        let policy = widen(strict, &shop, "cart");
        let allows = |name: &str, domain: &str| {
            let directive = policy.split("; ").find(|directive| directive.starts_with(name)).unwrap();
            directive.split(' ').any(|host| host == format!("https://www.google.{domain}"))
        };
        assert!(allows("script-src", "com") && !allows("script-src", "de"));
        assert!(["com", "de", "co.uk", "com.au", "co.ke"].iter().all(|domain| allows("connect-src", domain)));
        assert!(policy.len() < 2_500, "{}", policy.len());
    }
}
