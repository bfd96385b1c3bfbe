//! The shop's icon. `demo.rs` covers the demo's.

use axum::http::header::{CONTENT_TYPE, LOCATION};
use shop_settings::{PasswordPage, Shop};

use crate::gateway::support::Running;

fn running(shop: Shop) -> Running {
    Running::with(|config| {
        config.shop.set(Shop { revision: 7, ..shop });
    })
}

#[tokio::test]
async fn without_a_logo_the_icon_is_a_readable_initial_even_behind_the_password() {
    for (accent, background, color) in [(None, "#22513b", "#fff"), (Some("#ffee00"), "#ffee00", "#000")] {
        let running = running(Shop {
            name: "<ölmühle>".to_owned(),
            accent_color: accent.map(str::to_owned),
            password_page: PasswordPage { enabled: true, message: None, password: Some("secret".to_owned()) },
            ..Shop::default()
        });
        let (status, _, page) = running.get("/").await;
        assert_eq!(status, 403);
        assert!(page.contains(r#"<link rel="icon" href="/favicon.ico?v=7">"#), "{page}");
        for path in ["/favicon.ico", "/favicon.ico?v=7", "/docs/favicon-16x16.png", "/docs/favicon-32x32.png"] {
            let (status, headers, svg) = running.get(path).await;
            assert_eq!((status.as_u16(), headers[CONTENT_TYPE].to_str().unwrap()), (200, "image/svg+xml"));
            assert!(svg.contains(background) && svg.contains(&format!("{color}\">Ö</text>")), "{svg}");
        }
    }
}

#[tokio::test]
async fn the_icon_redirects_to_the_logo() {
    for (logo, size) in [("/pictures/logo.png", "?size=200"), ("https://cdn.test/logo.png?a=1", "")] {
        let running = running(Shop { logo_url: Some(logo.to_owned()), ..Shop::default() });
        let (status, headers, _) = running.get("/favicon.ico").await;
        assert_eq!(status, 307);
        assert_eq!(headers[LOCATION], format!("{logo}{size}"));
    }
}
