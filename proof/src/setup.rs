//! The initial configuration of a modelled shop, and the bugs that can be injected into it.

use products_client::StockPolicy;

/// A shop's initial stock and planned orders.
#[derive(Debug, Clone)]
pub struct Setup {
    /// Units on hand, by product.
    pub stock: Vec<u8>,
    /// The stock policy, by product.
    pub policies: Vec<StockPolicy>,
    /// The planned orders, by order number.
    pub orders: Vec<OrderPlan>,
    /// The usage limit of a discount code that is on every cart; `None` if there is no code.
    pub code_limit: Option<u8>,
    /// The injected bug, if any.
    pub mistake: Option<Mistake>,
}

/// An order that a shopper may place.
#[derive(Debug, Clone)]
pub struct OrderPlan {
    /// The cart's number. A reopened cart is checked out again for its next planned order.
    pub cart: u8,
    /// Product and quantity of each line.
    pub lines: Vec<(u8, u8)>,
    /// How the shopper pays.
    pub method: Method,
}

/// A payment method.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Method {
    /// A card that is charged at once.
    Card,
    /// The provider's hosted page.
    Hosted,
    /// The hosted page, with a method whose result takes days.
    Delayed,
    /// A bank transfer.
    Transfer,
}

impl Setup {
    /// Returns the number of carts.
    pub fn carts(&self) -> usize {
        self.orders.iter().map(|plan| usize::from(plan.cart) + 1).max().unwrap_or(0)
    }

    /// Whether this bug is injected.
    pub fn has(&self, mistake: Mistake) -> bool {
        self.mistake == Some(mistake)
    }
}

/// A bug that is injected into the model on purpose, to show that the invariants detect it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Mistake {
    /// A consumer does not check whether it has already handled an event.
    NoIdempotencyRecord,
    /// A message is acknowledged before the effect commits.
    AcknowledgeBeforeCommit,
    /// An event that could not be handled is recorded as handled.
    FailureRecordedAsProcessed,
    /// One poison message dead-letters its whole batch.
    PoisonTakesItsBatch,
    /// The outbox row is deleted before the broker confirms the message.
    DeleteBeforeConfirm,
    /// Events are published before the transaction commits, which may still fail.
    PublishBeforeCommit,
    /// An effect's events are committed in a separate, later transaction.
    EventsInASecondTransaction,
    /// Stock is reserved without checking availability.
    NoStockCondition,
    /// Two replicas decide from the same stock reading, and the last write wins.
    NoRowLock,
    /// A release that finds no stock reservation leaves no tombstone.
    NoStockTombstone,
    /// A refund that finds no payment leaves no tombstone.
    NoPaymentTombstone,
    /// Each charge attempt uses a new idempotency key.
    ChargeWithoutKey,
    /// Each refund attempt uses a new idempotency key.
    RefundWithoutKey,
    /// A charge without a response counts as declined.
    SilenceIsADecline,
    /// Compensations run in the order of the steps, not in reverse.
    CompensatedInForwardOrder,
    /// A cancelled order is not refunded.
    CancelledWithoutRefund,
    /// A cart can be checked out again while it is checking out.
    CartNotFrozen,
    /// A checkout takes a use of a code without reading its counter.
    NoUsageLimit,
    /// Every request to release a use lowers the counter, even if the use is already released.
    UseReleasedTwice,
    /// A cancelled order does not ask for the release of its use.
    CancelledKeepsUse,
}

impl Mistake {
    /// All injectable bugs.
    pub const ALL: [Mistake; 20] = [
        Mistake::NoIdempotencyRecord,
        Mistake::AcknowledgeBeforeCommit,
        Mistake::FailureRecordedAsProcessed,
        Mistake::PoisonTakesItsBatch,
        Mistake::DeleteBeforeConfirm,
        Mistake::PublishBeforeCommit,
        Mistake::EventsInASecondTransaction,
        Mistake::NoStockCondition,
        Mistake::NoRowLock,
        Mistake::NoStockTombstone,
        Mistake::NoPaymentTombstone,
        Mistake::ChargeWithoutKey,
        Mistake::RefundWithoutKey,
        Mistake::SilenceIsADecline,
        Mistake::CompensatedInForwardOrder,
        Mistake::CancelledWithoutRefund,
        Mistake::CartNotFrozen,
        Mistake::NoUsageLimit,
        Mistake::UseReleasedTwice,
        Mistake::CancelledKeepsUse,
    ];
}
