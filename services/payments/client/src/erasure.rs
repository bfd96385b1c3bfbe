//! Erasure of the personal data in an order's payments.

use domain::OrderId;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::PaymentsClient;

/// Maximum number of orders in [`ErasePaymentTexts`].
pub const MAX_ERASED_ORDERS: u16 = 1000;

/// Body of `POST /payment-erasures`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ErasePaymentTexts {
    /// The orders, at most 1,000.
    #[schema(max_items = 1000)]
    pub orders: Vec<ErasedOrder>,
}

/// An order whose personal data was erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ErasedOrder {
    /// Order id.
    pub id: OrderId,
    /// True if its customer was erased. The gift cards that it bought or spent then lose their notes.
    pub on_request: bool,
}

/// Completes the erasure of orders.
#[service::api(client = PaymentsClient)]
pub trait PaymentErasureApi: Send + Sync {
    /// Erase the addresses, and staff's reasons and notes, in these orders' payments and refunds ({access}). The orders service
    /// calls this.
    #[post("/payment-erasures", admin, ignores_key)]
    async fn erase_payment_texts(&self, caller: &Caller, input: ErasePaymentTexts) -> Result<(), Error>;
}
