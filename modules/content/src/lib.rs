//! The shop's content: its settings, pages, menus and sections, and their translations.
//!
//! It runs in the cart service, which has its migrations, because checkout verifies the accepted terms in its own
//! transaction. `cart-client` and `shop-settings` declare its operations.

pub mod lifecycle;
mod pages;
mod posts;
mod settings;
mod storefront;
mod translations;
mod uploads;

use std::sync::Arc;

use database::Database;
pub use pages::check_terms;
use products_client::ProductsApi;
pub use settings::{ShopSettings, StoredSettings, seed_theme, stored_settings};
use shop_settings::CurrentShop;
pub use translations::PricingTexts;
pub use translations::shipping::MethodTexts;

/// Implements the operations on pages, menus, sections and translations.
pub struct Content {
    /// The database of the cart service.
    pub database: Database,
    /// The shop settings.
    pub shop: CurrentShop,
    /// Stores the uploaded images.
    pub products: Arc<dyn ProductsApi>,
    /// The shipping methods, discounts and taxes, whose texts are translated here.
    pub pricing: PricingTexts,
}

impl Content {
    async fn check_upload(&self, field: &str, url: Option<&str>) -> Result<(), service::Error> {
        uploads::check(&*self.products, &self.shop.get(), field, url).await
    }

    /// Returns the caller's language, unless it is that of the originals.
    fn language(&self, caller: &service::Caller) -> Option<domain::Language> {
        self.shop.get().foreign_language(caller.language)
    }
}

/// Lets the products service delete the uploads that edits have removed from the content, and deletes unused fonts.
pub async fn release_unused_uploads(database: &Database) -> Result<(), service::Error> {
    database.write(|tx| Box::pin(settings::fonts::delete_unused(tx))).await?;
    database.write(|tx| Box::pin(storefront::repository::release_unused_uploads(tx))).await
}

/// Returns every SQL statement of the content with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [
        pages::repository::ALL,
        posts::repository::ALL,
        settings::fonts::ALL,
        settings::repository::ALL,
        storefront::repository::ALL,
        translations::repository::ALL,
        translation::repository::ALL,
    ]
    .concat()
}
