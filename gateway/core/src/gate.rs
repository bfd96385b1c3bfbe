//! The access check of the password page. See ADR 58 in `docs/adr`.

use std::time::Duration;

use axum::http::{HeaderMap, HeaderValue};
use service::{Caller, Error, TokenKeys};
use shop_settings::{OptionalShop, SettingsApi, SettingsClient, Shop, Theme};

use crate::session::{SESSION_FIELDS, Session};

/// The root fields that need no password, beside the [`SESSION_FIELDS`].
const OPEN_FIELDS: &[&str] = &[
    // What the app needs to start.
    "__schema",
    "__type",
    "__typename",
    "demo",
    "markets",
    "paymentOptions",
    "shop",
    // Logins.
    "beginTotpSetup",
    "confirmTotpSetup",
    "disableTotp",
    "hasImportedCustomers",
    "invitation",
    "loginProvider",
    "passwordResetByMail",
    "regenerateRecoveryCodes",
    // The caller's account.
    "accountPanel",
    "changePassword",
    "confirmNewsletter",
    "confirmStockNotification",
    "customerGroupMembership",
    "deleteAccount",
    "erasureDelays",
    "exportMyData",
    "hasPassword",
    "keepAccount",
    "me",
    "myAddresses",
    "panelApps",
    "removeAddress",
    "requestEmailVerification",
    "saveAddress",
    "updateCustomerMetadata",
    "updateProfile",
    "user",
    "verifyEmail",
    // The cart that a login takes over.
    "cart",
    "mergeCart",
    "setCartMarket",
    // Existing orders, and the correction of their address.
    "cancelOrder",
    "checkPayment",
    "correctOrderAddress",
    "countries",
    "country",
    "createReview",
    "destinations",
    "guestOrders",
    "linkedOrder",
    "myImportedOrders",
    "order",
    "orderStatus",
    "orders",
    "payOrderBalance",
    "requestReturn",
    "returnToCart",
    "revealGiftCard",
    "reviewableProducts",
    "submitWithdrawal",
    "terms",
];

/// The fields that lead from an order, a cart or a review to a product.
pub const PRODUCT_FIELDS: [&str; 2] = ["product", "group"];

/// The objects that may be selected at any depth below those. None leads to the rest of the catalogue.
pub const OPEN_PRODUCT_OBJECTS: [&str; 7] =
    ["compareAtPrice", "components", "group", "options", "price", "quantityRule", "variants"];

/// Whether a root field needs no password.
pub fn is_open_field(name: &str) -> bool {
    OPEN_FIELDS.contains(&name) || SESSION_FIELDS.contains(&name)
}

/// Returns the settings that need no password: those of logins, existing orders and the console. All others have their
/// defaults.
pub fn open_settings(shop: &Shop) -> Shop {
    let shop = shop.clone();
    Shop {
        revision: shop.revision,
        name: shop.name,
        live: shop.live,
        demo_removed: shop.demo_removed,
        logo_url: shop.logo_url,
        accent_color: shop.accent_color,
        seller: shop.seller,
        currency: shop.currency,
        languages: shop.languages,
        locale: shop.locale,
        time_zone: shop.time_zone,
        bank_transfer: shop.bank_transfer,
        max_open_orders: shop.max_open_orders,
        low_stock_threshold: shop.low_stock_threshold,
        withdrawal_form: shop.withdrawal_form,
        returns: shop.returns,
        reverse_charge: shop.reverse_charge,
        same_net_prices: shop.same_net_prices,
        reviews: shop.reviews,
        reminders: shop.reminders,
        theme: Theme { announcement: None, announcement_url: None, ..shop.theme },
        password_page: shop.password_page,
        tracking: shop.tracking,
        ..Shop::default()
    }
}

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

    /// Whether the last known settings ask this visitor for the password.
    pub fn locks_out(&self, session: &Session) -> bool {
        match self.shop.with_password() {
            Ok(shop) => self.missing_pass(&shop, session).is_some(),
            Err(_) => self.shop.get().is_ok_and(|shop| shop.password_page.enabled),
        }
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
