//! Adds carriers' links to tracking details.

use domain::{Address, Tracking};
use orders_client::carriers::tracking_url;
use orders_client::fulfillments::Fulfillment;

/// Gives tracking details without a URL that of their carrier, if it is known. `to` is the shipping address.
pub fn with_link(tracking: Tracking, to: Option<&Address>) -> Tracking {
    let country = to.map_or("", |address| address.country_code.as_str());
    let url = tracking.url.or_else(|| tracking_url(&tracking.carrier, &tracking.number, country));
    Tracking { url, ..tracking }
}

/// Applies [`with_link`] to a parcel.
pub fn parcel_with_link(parcel: Fulfillment, to: Option<&Address>) -> Fulfillment {
    Fulfillment { tracking: parcel.tracking.map(|tracking| with_link(tracking, to)), ..parcel }
}
