//! Tests of the client's types. As unit tests, they would compile the whole crate a second time.

use orders_client::OrderNumber;
use orders_client::carriers::tracking_url;

#[test]
fn only_a_known_carrier_with_a_plain_number_gets_a_link() {
    assert_eq!(tracking_url("U.P.S.", "1Z 999-AA1", "US").unwrap(), "https://www.ups.com/track?tracknum=1Z999AA1");
    assert!(tracking_url("dhl", "1", "DE").unwrap().starts_with("https://www.dhl.de/"));
    assert!(tracking_url("DHL", "1", "FR").unwrap().starts_with("https://www.dhl.com/"));
    for (carrier, number) in [("Pickups", "1"), ("UPS", "1&to=2"), ("UPS", "will follow"), ("UPS", "-")] {
        assert_eq!(tracking_url(carrier, number, "US"), None, "{carrier} {number}");
    }
}

#[test]
fn numbers_are_parsed_as_people_write_them() {
    for (text, stored) in [
        ("P-100001", "P-100001"),
        ("#p100001", "P-100001"),
        (" P 100 001 ", "P-100001"),
        ("100001", "P-100001"),
        ("P-10000001", "P-10000001"),
        ("10000001", "10000001"),
        ("#420bb03e", "420BB03E"),
        ("420bb03e-2", "420BB03E-2"),
    ] {
        assert_eq!(text.parse::<OrderNumber>().unwrap().as_str(), stored, "{text}");
    }
    for text in ["", "#", "P-", "12345", "Probst", "420BB03", "420BB03E-", "420BB03E-X", "P-10000é"] {
        assert!(text.parse::<OrderNumber>().unwrap_err().starts_with("an order number looks like"), "{text}");
    }
}
