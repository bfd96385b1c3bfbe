//! Tracking pages of common carriers, for parcels that staff shipped without a tracking URL.

/// Returns the tracking page of a parcel, if the carrier is known. `country` is the code of its destination.
pub fn tracking_url(carrier: &str, number: &str, country: &str) -> Option<String> {
    let name = carrier.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "");
    let page = match (name.as_str(), country) {
        ("dhl", "DE") | ("dhlpaket", _) => {
            "https://www.dhl.de/de/privatkunden/pakete-empfangen/verfolgen.html?piececode="
        }
        ("dhl" | "dhlexpress", _) => "https://www.dhl.com/global-en/home/tracking.html?submit=1&tracking-id=",
        ("ups", _) => "https://www.ups.com/track?tracknum=",
        ("usps", _) => "https://tools.usps.com/go/TrackConfirmAction?tLabels=",
        ("fedex", _) => "https://www.fedex.com/fedextrack/?trknbr=",
        ("dpd", "GB") => "https://track.dpd.co.uk/parcels/",
        ("dpd", "DE" | "AT" | "CH") => "https://tracking.dpd.de/status/de_DE/parcel/",
        ("dpd", _) => "https://tracking.dpd.de/status/en_US/parcel/",
        ("gls", _) => "https://gls-group.eu/track/",
        ("hermes", "DE") => "https://www.myhermes.de/empfangen/sendungsverfolgung/sendungsinformation#",
        ("royalmail", _) => "https://www.royalmail.com/track-your-item#/tracking-results/",
        ("österreichischepost" | "austrianpost", _) => "https://www.post.at/sv/sendungsdetails?snr=",
        ("schweizerischepost" | "swisspost", _) => "https://www.post.ch/swisspost-tracking?formattedParcelCodes=",
        ("laposte" | "colissimo", _) => "https://www.laposte.fr/outils/suivre-vos-envois?code=",
        ("canadapost", _) => "https://www.canadapost-postescanada.ca/track-reperage/en#/search?searchFor=",
        ("australiapost", _) => "https://auspost.com.au/mypost/track/#/details/",
        _ => return None,
    };
    let number = number.replace([' ', '.', '-'], "");
    let is_number = number.chars().all(|it| it.is_ascii_alphanumeric()) && number.contains(char::is_numeric);
    is_number.then(|| format!("{page}{number}"))
}
