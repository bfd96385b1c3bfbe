//! The requests that apps receive, and the validation of their replies. No I/O.

mod amount;
mod discounts;
mod label_quotes;
mod labels;
mod panels;
mod payment;
mod purchase;
mod refund;
mod reply;
mod rules;
mod shipping;
mod tax;
#[cfg(test)]
mod tests;

use std::time::Duration;

pub use discounts::{DiscountList, ListDiscounts, OfferedDiscount, Reduced};
pub use label_quotes::{LabelServices, OfferedService, QuoteLabel};
pub use labels::{
    BuyLabel, LabelItem, LabelPurchase, LabelVoid, Parcel, Progress, ReadTracking, Standalone, TrackingReport,
    VoidLabel,
};
pub use panels::{
    ActionResult, DeclaredAction, DeclaredPanel, GetPanel, ListPanels, PanelContent, PanelCustomer, PanelList,
    PanelOrder, PanelProduct, PanelRow, PanelSubject, Place, RunAction, Staff,
};
pub use payment::{CreatePayment, GetPayment, PaymentState, VoidPayment};
pub use purchase::{Address, Customer, Line, Named, Purchase, Shipping, Source};
pub use refund::{ListedRefund, RefundPayment, RefundState, RefundStatus};
pub use reply::InvalidReply;
pub use rules::{RuleError, ValidateCheckout, Validation};
use serde::Serialize;
use serde_json::Value;
pub use shipping::{GetShippingRates, ShippingOption, ShippingRates, ShopMethod};
pub use tax::{GetTaxRates, LineTax, ShippingTax, TaxRate, TaxRates};

use crate::capability::Capability;

/// The `data` of a request.
pub trait Request: Serialize + Sync {
    /// The request's `type`.
    const TYPE: &'static str;
    /// The capability of the apps that receive it.
    const CAPABILITY: Capability;
    /// The time that an app has to reply.
    const TIMEOUT: Duration = Self::CAPABILITY.timeout();
    /// The size limit of a reply, in KiB.
    const MAX_REPLY_KIB: usize = Self::CAPABILITY.max_reply_kib();
    /// Whether an app with the capability may lack this request. Its calls cannot delay or pause the capability's others.
    const IS_OPTIONAL: bool = false;
    /// A valid reply.
    type Reply: Send;

    /// Validates a reply, also against this request.
    fn read_reply(&self, reply: &Value) -> Result<Self::Reply, InvalidReply>;
}
