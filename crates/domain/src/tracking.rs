//! The tracking details of shipments.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::rules::filled;

/// The tracking details of a shipment.
#[derive(
    Debug,
    Clone,
    PartialEq,
    Eq,
    Serialize,
    Deserialize,
    ToSchema,
    garde::Validate,
    graphql::SimpleObject,
    graphql::InputObject,
)]
#[graphql(input_name = "TrackingInput")]
pub struct Tracking {
    /// The carrier's name, e.g. DHL.
    #[garde(custom(filled), length(chars, max = 100))]
    #[schema(examples("DHL"), min_length = 1, max_length = 100)]
    pub carrier: String,
    /// The carrier's tracking number.
    #[garde(custom(filled), length(chars, max = 100))]
    #[schema(examples("00340434161094042557"), min_length = 1, max_length = 100)]
    pub number: String,
    /// The https URL of the carrier's tracking page. If staff gave none, GraphQL and emails show a known carrier's
    /// usual page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(https_url), length(chars, max = 500)))]
    #[schema(examples("https://www.dhl.de/en/privatkunden.html?piececode=00340434161094042557"), max_length = 500)]
    pub url: Option<String>,
}

/// Allows only HTTPS, because the URL is shown as a link in web pages.
fn https_url(url: &str, _: &()) -> garde::Result {
    let rest = url.strip_prefix("https://").unwrap_or_default();
    if rest.is_empty() || rest.contains(|c: char| c.is_whitespace() || c.is_control()) {
        return Err(garde::Error::new("must be an https URL"));
    }
    Ok(())
}
