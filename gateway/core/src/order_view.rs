//! The states of an order that a subscription shows, from the order as read and the events that follow.

use std::collections::VecDeque;

use domain::OrderStatus;
use domain::payment_method::HOSTED;
use events::{Event, OrderPlaced, PaymentRequested};
use orders_client::current::is_void;
use orders_client::fulfillments::ItemUnits;
use orders_client::{PaymentMethodKind, TimelineEntry, is_cancellable};
use shop_settings::Shop;

use crate::live::Moved;

/// The statuses that every order passes before it is confirmed.
const CHECKOUT: [OrderStatus; 4] =
    [OrderStatus::Pending, OrderStatus::CartValidated, OrderStatus::InventoryReserved, OrderStatus::PaymentProcessed];

/// A subscriber's copy of an order, and the updates not yet sent. Never returns to an older version.
pub struct View {
    /// The order in its latest known state.
    pub order: orders_client::Order,
    /// Updates that are still to be sent, oldest first.
    pub unshown: VecDeque<orders_client::Order>,
    /// Whether the order has reached a status that ends the subscription.
    pub has_ended: bool,
}

impl View {
    /// Starts with the order as it was read, which is the first update.
    pub fn new(order: orders_client::Order) -> Self {
        Self { has_ended: order.status.ends_subscription(), unshown: VecDeque::from([order.clone()]), order }
    }

    /// Whether the event can be applied without reading the order. A compensation event lacks the failure reason, which
    /// is unknown if the failure event was late or missed. The change that starts a wait for the shopper lacks its terms.
    /// No event has the refunded amount.
    pub fn can_follow(&self, moved: &Moved) -> bool {
        let pays_later =
            matches!(self.order.payment_method_kind, PaymentMethodKind::Hosted | PaymentMethodKind::BankTransfer);
        let is_refunding = self.order.current.as_ref().is_some_and(|current| !current.refund_pending.is_zero());
        let has_gap = moved.statuses.iter().any(|status| self.needs_timeline(moved.version, *status));
        if has_gap || is_refunding || pays_later && moved.statuses.contains(&OrderStatus::InventoryReserved) {
            return false;
        }
        self.order.failure_code.is_some() || !moved.statuses.contains(&OrderStatus::Compensated)
    }

    /// Whether the event may confirm the order with a balance due or a card hold, which must be read.
    pub fn lacks_balance(&self, moved: &Moved, shop: Option<&Shop>) -> bool {
        let may_hold = self.order.payment_method_name() == HOSTED && shop.is_none_or(|shop| shop.charge_at_shipping);
        (may_hold || self.order.payment_method_kind == PaymentMethodKind::BankTransfer)
            && moved.statuses.contains(&OrderStatus::Confirmed)
    }

    /// Applies an event, and queues an update for each status that the order passed through.
    pub fn moved(&mut self, moved: &Moved) {
        if moved.version <= self.order.version || self.has_ended {
            return;
        }
        self.order.version = moved.version;
        self.order.updated_at = self.order.updated_at.max(moved.at);
        if let Some((code, reason)) = &moved.failure {
            self.order.failure_code = Some(code.clone());
            self.order.failure_reason = Some(reason.clone());
        }
        for &status in &moved.statuses {
            if status != self.order.status {
                self.lead_up_to(status);
                self.enter(status);
            }
        }
    }

    /// Whether the order may have passed statuses unseen that `status` does not imply. Only its timeline has those.
    pub fn needs_timeline(&self, version: i64, status: OrderStatus) -> bool {
        is_void(status) && version > self.order.version + 1 && CHECKOUT[..2].contains(&self.order.status)
    }

    /// Queues an update for each missed status that the order reached before it failed or was cancelled.
    pub fn replay(&mut self, timeline: &[TimelineEntry]) {
        let has = |event: &str| timeline.iter().any(|entry| entry.event == event);
        if has(PaymentRequested::TYPE) {
            self.lead_up_to(OrderStatus::PaymentProcessed);
        } else if has(OrderPlaced::TYPE) {
            self.lead_up_to(OrderStatus::InventoryReserved);
        }
    }

    /// Queues an update for each missed status that must precede `next`. Events can be lost, late or out of order.
    fn lead_up_to(&mut self, next: OrderStatus) {
        let Some(reached) = CHECKOUT.iter().position(|status| *status == self.order.status) else { return };
        match next {
            OrderStatus::Failed | OrderStatus::Cancelling => {}
            OrderStatus::Compensated => self.enter(OrderStatus::Failed),
            OrderStatus::Cancelled => self.enter(OrderStatus::Cancelling),
            _ => CHECKOUT.into_iter().take_while(|it| *it != next).skip(reached + 1).for_each(|it| self.enter(it)),
        }
    }

    fn enter(&mut self, status: OrderStatus) {
        // An order in checkout has no refunds, so its own amounts are current.
        if !is_void(self.order.status) {
            self.order.current = None;
        }
        self.order.status = status;
        self.order.cancellable = is_cancellable(status);
        self.order.awaiting_payment = false;
        self.order.payment_due_at = None;
        self.order.bank_transfer = None;
        self.order.payment_processing = false;
        if matches!(status, OrderStatus::Failed | OrderStatus::Cancelling | OrderStatus::Cancelled) {
            (self.order.balance_due, self.order.amount_held) = (None, None);
        }
        if status == OrderStatus::Confirmed {
            for item in &mut self.order.items {
                let all = item.quantity;
                item.units = Some(ItemUnits { unshipped: all, refundable: all, ..ItemUnits::default() });
            }
        }
        self.show();
    }

    /// Applies an order that was read after missed events, and queues an update if it is newer.
    pub fn read(&mut self, order: orders_client::Order) {
        if order.version <= self.order.version || self.has_ended {
            return;
        }
        self.order.failure_code.clone_from(&order.failure_code);
        self.order.failure_reason.clone_from(&order.failure_reason);
        self.lead_up_to(order.status);
        self.order = order;
        self.show();
    }

    fn show(&mut self) {
        if !self.has_ended {
            self.unshown.push_back(self.order.clone());
            self.has_ended = self.order.status.ends_subscription();
        }
    }
}

#[cfg(test)]
mod tests {
    use chrono::Utc;
    use domain::OrderStatus::*;
    use domain::{CartId, CorrelationId, Currency, Money, OrderId, UserId};
    use orders_client::Order;

    use super::*;

    /// Returns an order with this version and status.
    fn order(version: i64, status: OrderStatus) -> Order {
        let zero = Money::zero(Currency::EUR);
        Order {
            terms_version: None,
            customer_note: None,
            paid_to_staff: false,
            payment_method: None,
            payment_processing: false,
            balance_due: None,
            amount_held: None,
            hold_lost: false,
            gift_card_total: None,
            edited: false,
            has_store_credit: false,
            current: None,
            language: None,
            newsletter_consent_at: None,
            download_consent_at: None,
            vat_id_check: None,
            fulfillment_status: None,
            id: OrderId::new(),
            number: None,
            user_id: UserId::new(),
            cart_id: CartId::new(),
            status,
            cancellable: true,
            payment_method_kind: orders_client::PaymentMethodKind::Card,
            awaiting_payment: false,
            payment_due_at: None,
            bank_transfer: None,
            version,
            items: Vec::new(),
            items_total: None,
            discount_total: None,
            shipping_discount: None,
            discounts: Vec::new(),
            tax_lines: Vec::new(),
            shipping_method: None,
            requires_shipping: true,
            subtotal: zero,
            shipping_total: zero,
            tax_total: zero,
            included_tax: None,
            total: zero,
            shipping_address: None,
            billing_address: None,
            address_stamp: None,
            correlation_id: CorrelationId::new(),
            failure_code: None,
            failure_reason: None,
            created_at: Utc::now(),
            updated_at: Utc::now(),
            shipped_at: None,
            tracking: None,
            delivered_at: None,
            cancelled_at: None,
            test: false,
            metadata: Default::default(),
        }
    }

    fn moved(version: i64, statuses: &[OrderStatus]) -> Moved {
        Moved { version, statuses: statuses.to_vec(), at: Utc::now(), failure: None }
    }

    fn shown(view: &mut View) -> Vec<OrderStatus> {
        view.unshown.drain(..).map(|order| order.status).collect()
    }

    #[test]
    fn every_state_is_shown_once_and_in_order() {
        let mut view = View::new(order(1, Pending));
        view.moved(&moved(2, &[CartValidated]));
        view.moved(&moved(2, &[CartValidated]));
        view.moved(&moved(3, &[InventoryReserved]));
        view.moved(&moved(4, &[PaymentProcessed, Confirmed]));
        view.moved(&moved(5, &[Shipped]));
        assert_eq!(shown(&mut view), [Pending, CartValidated, InventoryReserved, PaymentProcessed, Confirmed]);
        assert!(view.has_ended);
    }

    #[test]
    fn the_confirmation_makes_every_unit_shippable() {
        let mut paying = order(3, InventoryReserved);
        let item = serde_json::json!({
            "product_id": domain::ProductId::new(), "name": "Mug", "quantity": 3,
            "unit_price": paying.total, "line_total": paying.total,
        });
        paying.items.push(serde_json::from_value(item).unwrap());
        let mut view = View::new(paying);
        view.moved(&moved(4, &[PaymentProcessed, Confirmed]));
        let unshipped = |order: &orders_client::Order| order.items[0].units.unwrap_or_default().unshipped;
        assert_eq!(view.unshown.iter().map(unshipped).collect::<Vec<_>>(), [0, 0, 3]);
    }

    #[test]
    fn an_event_from_before_the_read_shows_nothing() {
        let mut view = View::new(order(3, InventoryReserved));
        view.moved(&moved(2, &[CartValidated]));
        view.moved(&moved(3, &[InventoryReserved]));
        assert_eq!(shown(&mut view), [InventoryReserved]);
    }

    #[test]
    fn a_gap_is_closed_by_reading() {
        let mut view = View::new(order(1, Pending));
        view.read(order(1, Pending));
        view.read(order(3, InventoryReserved));
        view.moved(&moved(2, &[CartValidated]));
        view.moved(&moved(4, &[PaymentProcessed, Confirmed]));
        assert_eq!(shown(&mut view), [Pending, CartValidated, InventoryReserved, PaymentProcessed, Confirmed]);
    }

    #[test]
    fn an_event_that_overtakes_others_skips_no_status() {
        let mut view = View::new(order(1, Pending));
        view.moved(&moved(4, &[PaymentProcessed, Confirmed]));
        assert_eq!(shown(&mut view), [Pending, CartValidated, InventoryReserved, PaymentProcessed, Confirmed]);
    }

    #[test]
    fn the_timeline_shows_how_far_an_order_came_before_it_was_undone() {
        for (last_event, expected) in [
            ("CartCheckoutInitiated", &[Pending, Cancelling, Cancelled][..]),
            ("OrderPlaced", &[Pending, CartValidated, Failed, Compensated]),
            ("PaymentRequested", &[Pending, CartValidated, InventoryReserved, Failed, Compensated]),
        ] {
            let (mut view, end) = (View::new(order(1, Pending)), *expected.last().unwrap());
            assert!(view.needs_timeline(6, end) && !view.needs_timeline(2, Failed));
            view.replay(&[TimelineEntry {
                event: last_event.to_owned(),
                at: Utc::now(),
                service: String::new(),
                detail: None,
            }]);
            view.read(order(6, end));
            assert_eq!(shown(&mut view), expected);
        }
    }

    #[test]
    fn a_failure_tells_its_reason_until_the_end() {
        let mut view = View::new(order(3, InventoryReserved));
        assert!(!view.can_follow(&moved(6, &[Compensated])));
        let reason = ("PAYMENT_DECLINED".to_owned(), "The card was declined.".to_owned());
        view.moved(&Moved { failure: Some(reason), ..moved(4, &[Failed]) });
        assert!(view.can_follow(&moved(6, &[Compensated])));
        view.moved(&moved(6, &[Compensated]));
        assert!(view.has_ended);
        let last = view.unshown.back().unwrap().clone();
        assert_eq!((last.status, last.failure_code.as_deref()), (Compensated, Some("PAYMENT_DECLINED")));
        assert_eq!(shown(&mut view), [InventoryReserved, Failed, Compensated]);
    }

    #[test]
    fn what_is_being_undone_cannot_be_cancelled_once_more() {
        for (undone, end) in [(Cancelling, Cancelled), (Failed, Compensated)] {
            let mut view = View::new(order(1, Pending));
            view.moved(&moved(2, &[CartValidated]));
            view.moved(&moved(3, &[undone]));
            view.moved(&moved(4, &[end]));
            let cancellable: Vec<bool> = view.unshown.iter().map(|order| order.cancellable).collect();
            assert_eq!(cancellable, [true, true, false, false], "{undone}");
        }
    }

    #[test]
    fn an_order_at_its_end_is_shown_and_that_is_all() {
        let mut view = View::new(order(9, Delivered));
        view.moved(&moved(10, &[Cancelling]));
        assert_eq!(shown(&mut view), [Delivered]);
        assert!(view.has_ended);
    }
}
