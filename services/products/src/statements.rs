//! The list of the service's SQL.

use crate::{catalogue, media, presence, prices, reviews, search, stock};

/// Every statement of the service, by name: for the test that prepares them against the real schema.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    let fixed = [
        catalogue::repository::batch::ALL,
        stock::bundles::repository::ALL,
        catalogue::repository::products::ALL,
        catalogue::repository::categories::ALL,
        prices::audit::repository::ALL,
        prices::costs::repository::ALL,
        catalogue::repository::headings::ALL,
        media::files::repository::ALL,
        catalogue::repository::groups::ALL,
        stock::locations::repository::ALL,
        catalogue::repository::metadata::ALL,
        media::image_store::repository::ALL,
        media::images::repository::ALL,
        presence::repository::ALL,
        prices::price_index::repository::ALL,
        catalogue::redirects::repository::ALL,
        search::repository::ALL,
        reviews::repository::ALL,
        catalogue::repository::seed::ALL,
        stock::reservations::repository::ALL,
        catalogue::translations::repository::ALL,
        translation::repository::ALL,
    ]
    .concat();
    let lists = search::repository::list::examples().iter().map(|sql| ("LIST", sql.as_str()));
    let facets = search::repository::facets::examples().iter().map(|sql| ("FACETS", sql.as_str()));
    let attributes = search::repository::attributes::examples().iter().map(|sql| ("ATTRIBUTES", sql.as_str()));
    let fixed = fixed.into_iter().chain(catalogue::demo_data::repository::ALL.iter().copied());
    let fixed = fixed.chain(catalogue::sync::repository::ALL.iter().copied());
    let fixed = fixed.chain(stock::order_stock::repository::ALL.iter().copied());
    let fixed = fixed.chain(stock::order_stock::units::ALL.iter().copied());
    let fixed = fixed.chain(stock::order_stock::moves::ALL.iter().copied());
    let fixed = fixed.chain(prices::price_lists::statements()).chain(stock::counts::statements());
    fixed.chain(lists).chain(facets).chain(attributes).collect()
}
