//! The title, links and failures that the payment pages of all providers share.

use chrono::{TimeDelta, Utc};
use domain::{Language, OrderId};
use payments_client::hosted::{back_path, return_path};
use reqwest::Url;

use crate::provider::{ChargeOutcome, PageRequest};

impl PageRequest {
    /// Returns the page of a connection test, which nobody is shown.
    pub(crate) fn of_connection_test(shop_url: String) -> PageRequest {
        let (order_number, due_at) = (Some("(connection test)".to_owned()), Utc::now() + TimeDelta::hours(1));
        PageRequest {
            order_number,
            email: None,
            ship_to: None,
            language: None,
            due_at,
            shop_url,
            all_methods: false,
            hold: false,
        }
    }

    /// Returns the name of the purchase, in the page's language.
    pub(crate) fn title(&self, order_id: OrderId) -> String {
        let number = self.order_number.clone().unwrap_or_else(|| order_id.to_string());
        let language = self.language.as_deref().and_then(Language::spoken).unwrap_or_default();
        language.fill("Order {number}", &[("number", &number)])
    }

    /// Returns where the shopper goes after paying.
    pub(crate) fn return_url(&self, order_id: OrderId) -> String {
        ascii_url(&self.shop_url, &return_path(order_id))
    }

    /// Returns where the shopper goes without paying.
    pub(crate) fn back_url(&self, order_id: OrderId) -> String {
        ascii_url(&self.shop_url, &back_path(order_id))
    }
}

/// Returns the failure for a page that was paid with another amount or currency than was due.
pub(crate) fn mismatch() -> ChargeOutcome {
    decline("AMOUNT_MISMATCH", "The amount paid differed from your order's total, so it has been refunded.")
}

pub(crate) fn decline(code: &str, reason: &str) -> ChargeOutcome {
    ChargeOutcome::Declined { code: code.to_owned(), reason: reason.to_owned() }
}

/// Returns a storefront URL with its host in Punycode and its path percent-encoded, because providers accept only ASCII.
/// An invalid URL is sent as it is, so that the provider's error names it.
pub(crate) fn ascii_url(shop_url: &str, path: &str) -> String {
    let url = format!("{shop_url}{path}");
    Url::parse(&url).map_or(url, String::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_return_url_is_converted_to_ascii() {
        for (shop_url, expected) in [
            ("https://grüntee.example.com", "https://xn--grntee-4ya.example.com/orders?a=b"),
            (
                "https://GRÜNTEE.example.com:8443/tee/grün",
                "https://xn--grntee-4ya.example.com:8443/tee/gr%C3%BCn/orders?a=b",
            ),
            ("https://xn--grntee-4ya.example.com/gr%C3%BCn", "https://xn--grntee-4ya.example.com/gr%C3%BCn/orders?a=b"),
            ("http://127.0.0.1:8080", "http://127.0.0.1:8080/orders?a=b"),
        ] {
            assert_eq!(ascii_url(shop_url, "/orders?a=b"), expected);
        }
    }
}
