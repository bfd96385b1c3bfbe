//! The shipping address and the trackers of a PayPal order, which its Seller Protection requires.

use std::collections::BTreeMap;

use domain::{Address, PaymentId, Tracking};
use payments_client::protection::DeliveryReport;
use payments_client::protection::PaymentNotice::{self, AddressChanged, AddressRefused, TrackingRefused};
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::api::Reply;
use super::model::Order;
use super::orders::ORDERS;
use super::repository::{self, Entry, StoredOrder};
use super::{PayPal, storage_error};
use crate::provider::UnknownOutcome;
use crate::repository::notices;

impl PayPal {
    /// Passes a changed address to an order that is not captured yet.
    pub(super) async fn correct_address(
        &self,
        payment: PaymentId,
        stored: &StoredOrder,
        address: &Address,
    ) -> Result<(), UnknownOutcome> {
        let new = shipping(address);
        let stamp = fingerprint(payment, &new);
        if stored.address_stamp.as_ref().is_none_or(|known| *known == stamp) {
            return Ok(());
        }
        let changes = ["name", "address"].map(|part| {
            let path = format!("/purchase_units/@reference_id=='default'/shipping/{part}");
            json!({"op": "replace", "path": path, "value": new[part]})
        });
        if let Reply::Refused(fault) =
            self.api.patch(&format!("{ORDERS}/{}", stored.reference), &json!(changes)).await?
        {
            tracing::info!(%payment, %fault, "PayPal refused a changed address");
            return self.note_address(payment, Some(AddressChanged)).await;
        }
        repository::save_address(&self.database, payment, &stamp).await.map_err(storage_error)?;
        self.note_address(payment, None).await
    }

    pub(super) async fn note_address(
        &self,
        payment: PaymentId,
        notice: Option<PaymentNotice>,
    ) -> Result<(), UnknownOutcome> {
        notices::replace(&self.database, payment, &[AddressChanged, AddressRefused], notice)
            .await
            .map_err(storage_error)
    }

    /// Compares an order's delivery with PayPal's record. After the capture, only its trackers can change.
    pub(super) async fn update_delivery(
        &self,
        payment: PaymentId,
        report: &DeliveryReport,
    ) -> Result<(), UnknownOutcome> {
        let stored = match repository::find(&self.database, payment).await.map_err(storage_error)? {
            Some(Entry::Open(stored)) => return self.correct_address(payment, &stored, &report.address).await,
            Some(Entry::Capturing(stored)) => stored,
            Some(Entry::Ended(..)) | None => return Ok(()),
        };
        if let Some(known) = &stored.address_stamp {
            let has_changed = *known != fingerprint(payment, &shipping(&report.address));
            self.note_address(payment, has_changed.then_some(AddressChanged)).await?;
        }
        let Some(capture) = stored.capture_id.as_ref().filter(|_| stored.live == self.config.live) else {
            return Ok(());
        };
        let wanted =
            report.parcels.iter().map(|parcel| tracker(capture, parcel, &report.address.country_code)).collect();
        let notice = self.update_trackers(payment, &stored, &wanted).await?;
        notices::replace(&self.database, payment, &[TrackingRefused], notice).await.map_err(storage_error)
    }

    /// Adds the missing trackers, and cancels those of the shop that are no longer `wanted`.
    ///
    /// A tracker's id is recorded before it is sent, and its request once PayPal has accepted it. PayPal derives the id
    /// from the number, so a repeated request adds nothing.
    async fn update_trackers(
        &self,
        payment: PaymentId,
        stored: &StoredOrder,
        wanted: &BTreeMap<String, Value>,
    ) -> Result<Option<PaymentNotice>, UnknownOutcome> {
        let mut known = repository::trackers(&self.database, payment).await.map_err(storage_error)?;
        let (path, mut current, mut refusal) = (format!("{ORDERS}/{}", stored.reference), Vec::new(), None);
        let order = if known.is_empty() { None } else { self.read(stored).await? };
        let listed = order.as_ref().map(Order::trackers).unwrap_or_default();
        for id in &listed {
            if !wanted.contains_key(*id) && known.contains(&fingerprint(payment, id)) {
                let cancel = json!([{"op": "replace", "path": "/status", "value": "CANCELLED"}]);
                if let Reply::Refused(fault) = self.api.patch(&format!("{path}/trackers/{id}"), &cancel).await? {
                    refusal = Some(fault);
                }
            }
        }
        for (id, request) in wanted {
            let (sent, accepted) = (fingerprint(payment, id), fingerprint(payment, request));
            current.push(sent.clone());
            if !known.contains(&accepted) || !listed.contains(&id.as_str()) {
                known.retain(|it| *it != sent);
                known.push(sent);
                repository::save_trackers(&self.database, payment, &known).await.map_err(storage_error)?;
                let reply =
                    self.api.post::<IgnoredAny>(&format!("{path}/track"), &Uuid::new_v4().to_string(), request).await?;
                if let Reply::Refused(fault) = reply {
                    refusal = Some(fault);
                    continue;
                }
                known.push(accepted.clone());
            }
            current.push(accepted);
        }
        repository::save_trackers(&self.database, payment, &current).await.map_err(storage_error)?;
        Ok(refusal
            .inspect(|fault| tracing::warn!(%payment, %fault, "PayPal refused a tracker"))
            .map(|_| TrackingRefused))
    }
}

/// Returns a value by which personal data can be compared without being stored.
pub(super) fn fingerprint(payment: PaymentId, value: &impl std::fmt::Display) -> String {
    hex::encode(&Sha256::digest(format!("{payment} {value}"))[..16])
}

/// Converts an address. PayPal has no field for a company, and refuses empty ones.
pub(super) fn shipping(address: &Address) -> Value {
    let second_line = Vec::from_iter([address.company.as_deref(), address.line2.as_deref()].into_iter().flatten());
    let fields = [
        ("address_line_1", address.line1.clone()),
        ("address_line_2", second_line.join(", ").chars().take(300).collect()),
        // PayPal requires a city even in a city state.
        ("admin_area_2", if address.city.is_empty() { &address.country_code } else { &address.city }.clone()),
        ("admin_area_1", address.region_code.clone().unwrap_or_default()),
        ("postal_code", address.postal_code.clone()),
        ("country_code", address.country_code.clone()),
    ];
    let fields = BTreeMap::from_iter(fields.into_iter().filter(|(_, value)| !value.is_empty()));
    json!({"address": fields, "name": {"full_name": address.full_name}, "type": "SHIPPING"})
}

/// Returns the id and the request of a parcel's tracker. The shop sends its own shipping emails.
fn tracker(capture: &str, parcel: &Tracking, country: &str) -> (String, Value) {
    // The number becomes part of a path.
    let number = parcel.number.replace(|it: char| !it.is_alphanumeric() && !"-_.".contains(it), "");
    let code = carrier_code(&parcel.carrier, country);
    let mut request = json!({"capture_id": capture, "carrier": code.unwrap_or("OTHER"), "notify_payer": false, "tracking_number": number});
    if code.is_none() {
        request["carrier_name_other"] = parcel.carrier.chars().take(64).collect::<String>().into();
    }
    (format!("{capture}-{number}"), request)
}

/// Returns PayPal's code for a common carrier, with which it can follow the parcel.
fn carrier_code(name: &str, country: &str) -> Option<&'static str> {
    Some(match (name.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "").as_str(), country) {
        ("dhl", "DE") | ("dhlpaket", _) => "DE_DHL",
        ("dhl" | "dhlexpress", _) => "DHL",
        ("ups", _) => "UPS",
        ("usps", _) => "USPS",
        ("fedex", _) => "FEDEX",
        ("dpd", _) => "DPD",
        ("gls", _) => "GLS",
        ("hermes", "DE") => "HERMES_DE",
        ("royalmail", _) => "ROYAL_MAIL",
        ("postnl", _) => "NLD_POSTNL",
        ("colissimo", _) => "FR_COLISSIMO",
        ("schweizerischepost" | "swisspost", _) => "SWISS_POST",
        ("canadapost", _) => "CA_CANADA_POST",
        _ => return None,
    })
}
