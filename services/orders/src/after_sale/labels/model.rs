//! A stored label, and its changes. No I/O.

use apps::protocol::{Progress, TrackingReport};
use chrono::{DateTime, Utc};
use domain::{AppId, FulfillmentId, LabelId, LocationId, Money, OrderId, Tracking};
use orders_client::ItemQuantity;
use orders_client::fulfillments::CreateFulfillment;
use orders_client::labels::{DeliveryStatus, Label, LabelStatus};
use serde::{Deserialize, Serialize};
use service::Error;
use uuid::Uuid;

/// The parcel that a label is for.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Plan {
    /// Equal for labels of the same order, address, goods and amount to collect.
    pub fingerprint: Uuid,
    pub items: Vec<ItemQuantity>,
    pub weight_grams: u32,
    pub address_stamp: Option<String>,
    pub amount_to_collect: Option<Money>,
    pub location_id: Option<LocationId>,
    pub ship_anyway: bool,
    pub test: bool,
}

/// A row of `labels`, without its PDFs.
#[derive(Debug, Clone, Deserialize)]
pub struct Stored {
    pub id: LabelId,
    pub order_id: OrderId,
    pub app_id: AppId,
    pub status: LabelStatus,
    pub plan: Plan,
    pub request: Option<String>,
    pub reference: Option<String>,
    pub tracking: Option<Tracking>,
    pub cost: Option<Money>,
    pub fulfillment_id: Option<FulfillmentId>,
    pub delivery_status: Option<DeliveryStatus>,
    pub delivery_status_at: Option<DateTime<Utc>>,
    pub message: Option<String>,
    pub needs_attention: bool,
    pub is_restored: bool,
    pub last_error: Option<String>,
    pub due_at: Option<DateTime<Utc>>,
    pub created_at: DateTime<Utc>,
    pub has_live_parcel: bool,
    pub has_pdf: bool,
    pub has_customs_pdf: bool,
}

impl Stored {
    pub fn into_label(self) -> Label {
        let is_valid = self.status == LabelStatus::Bought && self.has_live_parcel;
        Label {
            message: self.last_error.clone().filter(|_| self.is_in_progress()).or(self.message),
            id: self.id,
            order_id: self.order_id,
            status: self.status,
            fulfillment_id: self.fulfillment_id,
            weight_grams: self.plan.weight_grams,
            cost: self.cost,
            needs_attention: self.needs_attention,
            printable: is_valid && self.has_pdf,
            has_customs_documents: is_valid && self.has_customs_pdf,
            created_at: self.created_at,
        }
    }

    pub fn is_in_progress(&self) -> bool {
        matches!(self.status, LabelStatus::Pending | LabelStatus::Voiding)
    }

    /// Returns whether the parcel's status is final.
    pub fn has_ended(&self) -> bool {
        matches!(self.delivery_status, Some(DeliveryStatus::Delivered | DeliveryStatus::Returned))
    }

    /// Returns whether the label is valid, is not erased, and has not been seen by its carrier.
    pub fn is_unused(&self) -> bool {
        self.status == LabelStatus::Bought && self.delivery_status.is_none() && self.tracking.is_some()
    }

    pub fn live_parcel(&self) -> Option<FulfillmentId> {
        self.fulfillment_id.filter(|_| self.has_live_parcel)
    }

    /// Returns the request for the label's parcel. After a restore it has already left, whatever the backup's address is.
    pub fn parcel(&self) -> CreateFulfillment {
        CreateFulfillment {
            items: Some(self.plan.items.clone()),
            tracking: self.tracking.clone(),
            expected_address_stamp: self.plan.address_stamp.clone().filter(|_| !self.is_restored),
            // The purchase has checked the card hold.
            ship_anyway: true,
            ..CreateFulfillment::default()
        }
    }

    pub fn request_void(&mut self) -> Result<(), Error> {
        if !self.is_unused() {
            let message = "only a bought label can be voided, and only until the carrier has its parcel";
            return Err(Error::conflict("label_not_voidable", message));
        }
        (self.status, self.message, self.needs_attention) = (LabelStatus::Voiding, None, false);
        Ok(())
    }

    /// Records that the label stays valid. Without a parcel, or with one in trouble, staff must look at it.
    pub fn keep(&mut self, message: String) {
        (self.status, self.message) = (LabelStatus::Bought, Some(message));
        self.needs_attention = !self.has_live_parcel || self.delivery_status == Some(DeliveryStatus::Problem);
    }

    /// Applies a carrier's report, unless it is outdated. Returns whether the status changed.
    pub fn track(&mut self, report: TrackingReport) -> bool {
        use DeliveryStatus::{Delivered, InTransit, Problem, ReadyForPickup, Returned};
        let new = match report.status {
            Progress::Pending => return false,
            Progress::InTransit => InTransit,
            Progress::ReadyForPickup => ReadyForPickup,
            Progress::Delivered => Delivered,
            Progress::Problem => Problem,
            Progress::Returned => Returned,
        };
        let is_applied = match (self.delivery_status, new) {
            (Some(Delivered | Returned), _) | (Some(ReadyForPickup), InTransit) => false,
            // Carriers' clocks are coarse, so only these two steps depend on them.
            (Some(Problem), InTransit | ReadyForPickup) => report.at > self.delivery_status_at,
            (Some(_), Problem) => report.at >= self.delivery_status_at,
            _ => true,
        };
        if !is_applied {
            return false;
        }
        (self.message, self.delivery_status_at) = (report.message, report.at.max(self.delivery_status_at));
        let is_new = self.delivery_status.replace(new) != Some(new);
        if is_new {
            self.needs_attention = matches!(new, Problem | Returned);
        }
        is_new
    }
}
