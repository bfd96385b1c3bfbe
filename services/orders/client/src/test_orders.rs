//! Marking a trial order as a test.

use domain::OrderId;
use service::{Caller, Error};

use crate::{Order, OrdersClient};

/// The tag of the test orders that the console places as samples. They leave the lists when the demo is removed.
pub const SAMPLE_TAG: &str = "demo-sample";

/// Operations on test orders.
#[service::api(client = OrdersClient)]
pub trait TestOrdersApi: Send + Sync {
    /// Mark an order that no provider or real gift card has paid as a test, permanently ({access}). A credit note cancels
    /// its invoices, the gift cards that it issued become test cards, and its reviews are deleted.
    #[post("/orders/{id}/mark-as-test", staff(RefundsWrite),
        errors(409 = "`real_payment`, `payment_open` or `gift_card_spent`"))]
    async fn mark_order_as_test(&self, caller: &Caller, id: OrderId) -> Result<Order, Error>;
}
