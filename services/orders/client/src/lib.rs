//! Interface of the orders service: its operations, their types, and [`OrdersClient`].

pub mod batch;
pub mod books;
pub mod breakdown;
pub mod carriers;
pub mod changes;
pub mod current;
pub mod customers;
pub mod downloads;
pub mod drafts;
pub mod edits;
pub mod erasure;
pub mod forms;
pub mod fulfillments;
pub mod gift_cards;
pub mod history;
pub mod imported;
pub mod invoices;
pub mod labels;
mod links;
pub mod margins;
pub mod metadata;
pub mod notes;
mod number;
mod payment;
pub mod refunds;
pub mod reminders;
pub mod returns;
pub mod reviews;
pub mod summaries;
pub mod tax_report;
pub mod test_orders;
pub mod tracking_files;
mod types;
pub mod withdrawals;

use domain::{OrderId, UserId};
pub use links::{LinkedOrder, OpenLink, OrderLinksApi};
pub use number::OrderNumber;
pub use payment::{BankTransferInstructions, CaptureApi, OrderCount, PaymentMethodKind};
use service::{Caller, Error, Page, PageQuery};
pub use types::*;

service::client! {
    /// Calls the orders service, in this process or over HTTP.
    OrdersClient, "orders"
}

/// Maximum number of timelines in one request.
pub const MAX_TIMELINES: usize = 100;

/// Maximum number of users whose orders one request may list.
pub const MAX_USERS: usize = 100;

/// Places and manages orders. Another user's order is reported as `order_not_found`.
#[service::api(client = OrdersClient)]
pub trait OrdersApi: Send + Sync {
    /// Place an order and start its saga.
    // Idempotent per cart: a second call returns the same order. Errors: those of the cart's checkout
    // (`cart_not_found`, `cart_empty`, `payment_method_unavailable`, `too_many_open_orders`, …).
    #[post("/orders", signed_in, status = 202, idempotent, errors(404, 409, 429))]
    async fn place(&self, caller: &Caller, input: PlaceOrder) -> Result<Order, Error>;

    /// Get an order.
    // With ORDERS_READ, it can be any order.
    #[get("/orders/{id}", signed_in, id = "get")]
    async fn order(&self, caller: &Caller, id: OrderId) -> Result<Order, Error>;

    /// List the caller's orders. With ORDERS_READ, all users' orders.
    #[get("/orders", signed_in, id = "list", errors(403))]
    async fn orders(&self, caller: &Caller, filter: OrderFilter, page: PageQuery) -> Result<Page<Order>, Error>;

    /// Count the orders that wait for a hosted payment or a bank transfer ({access}).
    #[get("/orders/awaiting-payment-count", staff(OrdersRead))]
    async fn count_awaiting_payment(&self, caller: &Caller) -> Result<OrderCount, Error>;

    /// List the orders of several users. Omits users whose orders the caller may not see.
    // Used by data loaders. Errors: 401 if not signed in; 422 for more than `MAX_USERS` users.
    #[get("/orders/by-users", signed_in, id = "of_users")]
    async fn orders_of_users(
        &self,
        caller: &Caller,
        #[query(ListOfUsers.user_ids)] user_ids: &[UserId],
        page: &PageQuery,
    ) -> Result<Vec<OrdersOfUser>, Error>;

    /// Cancel an order that has no parcel.
    // Returns immediately; the order is `CANCELLING` until its compensations complete. Errors: `order_not_cancellable`.
    #[post("/orders/{id}/cancel", signed_in, errors(409))]
    async fn cancel(&self, caller: &Caller, id: OrderId, #[optional] input: CancelOrder) -> Result<Order, Error>;

    /// Change the shipping address of an unshipped order.
    // Errors: `order_already_shipped`, `order_undone`, `order_country_fixed` (shipping costs and taxes would differ in
    // the new country), `order_tax_fixed` (the new address has other tax rates); the checkout's validation errors for
    // an invalid address.
    #[patch("/orders/{id}", signed_in, errors(409))]
    async fn correct_address(&self, caller: &Caller, id: OrderId, input: CorrectAddress) -> Result<Order, Error>;

    /// Ship all unshipped units of a confirmed order, or update the tracking of a shipped order's newest parcel
    /// ({access}).
    // If the order is already shipped, only updates the `tracking` of its newest parcel. Errors: `order_not_shippable`;
    // `payment_disputed`; 422 for invalid tracking data.
    #[post("/orders/{id}/ship", staff(OrdersWrite), errors(409))]
    async fn ship(&self, caller: &Caller, id: OrderId, #[optional] input: ShipOrder) -> Result<Order, Error>;

    /// Mark a shipped order as delivered ({access}).
    // Errors: `order_not_deliverable`, `payment_disputed`.
    #[post("/orders/{id}/deliver", staff(OrdersWrite), errors(409))]
    async fn deliver(&self, caller: &Caller, id: OrderId, #[optional] input: DeliverOrder) -> Result<Order, Error>;

    /// Get an order's timeline of events from all services.
    #[get("/orders/{id}/timeline", signed_in)]
    async fn timeline(&self, caller: &Caller, id: OrderId) -> Result<Vec<TimelineEntry>, Error>;

    /// Get the timelines of several orders. Omits orders that the caller may not see.
    // Omits empty timelines and, unless the caller is an admin, other users' orders. Used by data loaders. Errors: 422
    // for more than `MAX_TIMELINES` ids.
    #[get("/orders/timelines", signed_in)]
    async fn timelines(
        &self,
        caller: &Caller,
        #[query(ListTimelines.ids)] ids: &[OrderId],
    ) -> Result<Vec<Timeline>, Error>;

    /// List sagas by status ({access}).
    #[get("/admin/sagas", staff(SystemRead))]
    async fn sagas(&self, caller: &Caller, filter: SagaFilter, page: PageQuery) -> Result<Page<Saga>, Error>;

    /// Get a saga with its timeline and compensations ({access}).
    #[get("/admin/sagas/{id}", staff(SystemRead))]
    async fn saga(&self, caller: &Caller, id: uuid::Uuid) -> Result<SagaDetail, Error>;

    /// Retry a stuck saga ({access}).
    // Errors: `saga_not_stuck`.
    #[post("/admin/sagas/{id}/retry", staff(SystemWrite), errors(409))]
    async fn retry_saga(&self, caller: &Caller, id: uuid::Uuid) -> Result<SagaDetail, Error>;
}
