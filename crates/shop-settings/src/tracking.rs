//! Settings of analytics and advertising tags. The ids become part of HTML and URLs, so their alphabets are strict.

use domain::rules::require;
use garde::Validate;
use graphql::InputObject;
use graphql::input::null_clears;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

/// The analytics and advertising providers. One without an id is off. Google and Meta need the visitor's consent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct TrackingSettings {
    /// The measurement ID of Google Analytics 4, e.g. `G-AB12CD34EF`.
    pub google_analytics_id: Option<String>,
    /// The conversion ID of Google Ads, with the label of the purchase conversion, e.g. `AW-123456789/AbC-d3`.
    pub google_ads_id: Option<String>,
    /// The ID of the Meta pixel, e.g. `1234567890123456`.
    pub meta_pixel_id: Option<String>,
    /// The site's domain in Plausible, e.g. `shop.example.com`.
    pub plausible_domain: Option<String>,
}

/// Changes to the analytics and advertising providers. An empty text turns one off.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "TrackingSettingsInput")]
pub struct TrackingChanges {
    /// The measurement ID of Google Analytics 4, e.g. `G-AB12CD34EF`.
    #[garde(inner(length(chars, max = 30), custom(is_google_analytics_id)))]
    #[graphql(with = null_clears)]
    pub google_analytics_id: Option<String>,
    /// The conversion ID of Google Ads, with the label of the purchase conversion, e.g. `AW-123456789/AbC-d3`.
    #[garde(inner(length(chars, max = 80), custom(is_google_ads_id)))]
    #[graphql(with = null_clears)]
    pub google_ads_id: Option<String>,
    /// The ID of the Meta pixel, e.g. `1234567890123456`.
    #[garde(inner(length(chars, max = 20), custom(is_meta_pixel_id)))]
    #[graphql(with = null_clears)]
    pub meta_pixel_id: Option<String>,
    /// The site's domain in Plausible, e.g. `shop.example.com`.
    #[garde(inner(length(chars, max = 253), custom(is_plausible_domain)))]
    #[graphql(with = null_clears)]
    pub plausible_domain: Option<String>,
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_google_analytics_id(text: &str, (): &()) -> garde::Result {
    require(text.is_empty() || text.strip_prefix("G-").is_some_and(is_word), "must be an ID such as G-AB12CD34EF")
}

fn is_google_ads_id(text: &str, (): &()) -> garde::Result {
    let mut parts = text.strip_prefix("AW-").unwrap_or_default().splitn(2, '/');
    let is_valid = parts.next().is_some_and(is_number) && parts.all(is_word);
    require(text.is_empty() || is_valid, "must be a conversion ID and label such as AW-123456789/AbC-d3")
}

fn is_meta_pixel_id(text: &str, (): &()) -> garde::Result {
    require(text.is_empty() || is_number(text), "must be a number such as 1234567890123456")
}

fn is_plausible_domain(text: &str, (): &()) -> garde::Result {
    require(text.is_empty() || text.split('.').all(is_word), "must be a domain such as shop.example.com")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_a_providers_own_ids_are_valid() {
        for (field, valid, other) in [
            ("google_analytics_id", "G-AB12CD34EF", "GTM-AB12CD"),
            ("google_ads_id", "AW-123456789", "AW-123456789/"),
            ("google_ads_id", "AW-123456789/AbC-d_3", "123-456-7890"),
            ("meta_pixel_id", "1234567890123456", "G-AB12CD34EF"),
            ("plausible_domain", "shop.example.com", "https://shop.example.com"),
        ] {
            let accepts =
                |id: &str| serde_json::from_value::<TrackingChanges>(json!({field: id})).unwrap().validate().is_ok();
            assert!(accepts(valid) && accepts(""), "{valid}");
            assert!(!accepts(other) && !accepts(&format!("{valid}\">")), "{other}");
        }
    }
}
