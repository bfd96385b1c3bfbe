//! The requests that apps receive, and the validation of their replies. No I/O.

mod amount;
mod discounts;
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

pub use discounts::{DiscountList, ListDiscounts, OfferedDiscount, Reduced};
pub use labels::{
    BuyLabel, LabelItem, LabelPurchase, LabelVoid, Progress, ReadTracking, Standalone, TrackingReport, VoidLabel,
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
    /// A valid reply.
    type Reply: Send;

    /// Validates a reply, also against this request.
    fn read_reply(&self, reply: &Value) -> Result<Self::Reply, InvalidReply>;
}
