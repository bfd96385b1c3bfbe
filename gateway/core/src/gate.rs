//! The access check of the password page. See ADR 58 in `docs/adr`.

use std::time::Duration;

use axum::http::{HeaderMap, HeaderValue};
use service::{Caller, Error, TokenKeys};
use shop_settings::{OptionalShop, SettingsApi, SettingsClient, Shop};

use crate::session::Session;

/// The root fields that the password hides. Logins and existing orders stay available.
pub const HIDDEN_FIELDS: [&str; 25] = [
    "products",
    "product",
    "productGroup",
    "productOffers",
    "productsBySku",
    "suggestions",
    "reviews",
    "categories",
    "category",
    "categoryBySlug",
    "menu",
    "sections",
    "page",
    "pages",
    "post",
    "posts",
    "createCart",
    "addToCart",
    "checkout",
    "checkGiftCard",
    "sendContactMessage",
    "subscribeToNewsletter",
    "setCheckoutReminder",
    "recoverCart",
    "requestStockNotification",
];

pub(crate) const COOKIE: &str = "prost_storefront";
const COOKIE_DAYS: u32 = 30;
const SETTINGS_TIMEOUT: Duration = Duration::from_secs(3);

/// Decides who sees the storefront.
#[derive(Clone)]
pub struct Gate {
    /// This process's settings.
    pub shop: OptionalShop,
    /// Reads the settings until the cart service has responded once.
    pub settings: SettingsClient,
    /// Signs the cookie.
    pub keys: TokenKeys,
}

impl Gate {
    /// Whether the storefront is known to be public.
    pub fn is_open(&self) -> bool {
        self.shop.with_password().is_ok_and(|shop| !shop.password_page.enabled)
    }

    /// Whether a visitor may see the storefront. Errors: the cart service has never responded to this process.
    pub async fn admits(&self, session: &Session) -> Result<bool, Error> {
        if self.shop.with_password().is_err() {
            self.load().await?;
        }
        Ok(self.missing_pass(&*self.shop.with_password()?, session).is_none())
    }

    /// Reads the settings without waiting for the next poll, because the cart service may just have started.
    pub async fn load(&self) -> Result<(), Error> {
        let caller = Caller::of_service("gateway", &self.keys)?;
        let read = tokio::time::timeout(SETTINGS_TIMEOUT, self.settings.shop(&caller)).await;
        self.shop.set(read.map_err(Error::unavailable)?.map_err(Error::unavailable)?);
        Ok(())
    }

    /// Whether a visitor has typed the password.
    pub fn is_password(&self, text: &str) -> bool {
        let password = self.shop.get().ok().and_then(|shop| shop.password_page.password.clone());
        password.is_some_and(|password| self.is_same(&password, text.trim()))
    }

    /// Returns the cookie that admits a browser until the password changes; `None` if the browser needs none.
    pub fn cookie(&self, headers: &HeaderMap) -> Option<HeaderValue> {
        let pass = self.missing_pass(&*self.shop.get().ok()?, &Session::of(headers))?;
        let secure =
            if headers.get("x-forwarded-proto").is_some_and(|scheme| scheme == "https") { "; Secure" } else { "" };
        let cookie =
            format!("{COOKIE}={pass}; HttpOnly; SameSite=Lax; Path=/; Max-Age={}{secure}", COOKIE_DAYS * 86_400);
        let mut cookie = HeaderValue::from_str(&cookie).expect("a pass is hexadecimal");
        cookie.set_sensitive(true);
        Some(cookie)
    }

    fn missing_pass(&self, shop: &Shop, session: &Session) -> Option<String> {
        let password = shop.password_page.password.as_deref().filter(|_| shop.password_page.enabled)?;
        let pass = hex::encode(self.keys.derive(&format!("storefront password\n{password}")));
        session.pass.as_ref().is_none_or(|presented| !self.is_same(presented.reveal(), &pass)).then_some(pass)
    }

    /// Compares keyed hashes, so that the timing reveals nothing about either text.
    fn is_same(&self, one: &str, other: &str) -> bool {
        self.keys.derive(one) == self.keys.derive(other)
    }
}
