//! Checks that the images which the content names are stored in the products service.

use products_client::{PictureQuery, ProductsApi, UPLOADS, is_upload_name};
use service::{Caller, Error, Found};
use shop_settings::Shop;

/// Refuses a new image URL that names no upload, e.g. because it was unused for too long. An image that `shop` already
/// uses needs no call, so texts can be saved while the products service is down.
pub(crate) async fn check(
    products: &dyn ProductsApi,
    shop: &Shop,
    field: &str,
    url: Option<&str>,
) -> Result<(), Error> {
    let new = url.filter(|url| shop.image_urls().all(|known| known != *url));
    let Some(file) = new.and_then(|url| url.strip_prefix(UPLOADS)) else { return Ok(()) };
    let exists = is_upload_name(file)
        && products
            .picture(&Caller::anonymous(domain::CorrelationId::new()), file, PictureQuery::default())
            .await
            .found()?
            .is_some();
    if exists { Ok(()) } else { Err(Error::invalid(field, "invalid", "no such image; upload it again")) }
}
