//! One sold order with simulated payments and products services. A sent message can arrive at any later time, and
//! repeatedly. The orders service's part is the production code.

use std::collections::{BTreeMap, BTreeSet};

use chrono::Utc;
use domain::*;
use events::*;
use orders_client::ItemQuantity;
use orders_client::refunds::ItemAmount;
use payments_client::RefundStatus::{self, Failed, Pending, Succeeded};
use payments_client::accounts::OrderAccount;
use pricing::refunds::Share;
use serde_json::json;
use uuid::Uuid;

use crate::after_sale::sale::model::Changes;
use crate::after_sale::sale::{AddedLine, Addition, Line, PaymentView, RefundOptions, Removal, Sale};
use crate::checkout::placement;
use crate::checkout::saga::{self, Command, Compensation, Input, State};
use crate::record::units::{RefundSource, Units};

/// A change that staff make to some units of one line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    Ship,
    Unship,
    Cancel,
    RefundAndRestock,
    WriteOff,
    RefundShipped,
    RequestReturn,
    ReleaseReturn,
    ReceiveAndRestock,
    RefundReturned,
}

/// The unit that an edit takes out: none, an unshipped one, or a returned one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Edit {
    Add,
    Swap,
    Exchange,
}

pub const CHANGES: [Change; 10] = {
    use Change::*;
    [
        Ship,
        Unship,
        Cancel,
        RefundAndRestock,
        WriteOff,
        RefundShipped,
        RequestReturn,
        ReleaseReturn,
        ReceiveAndRestock,
        RefundReturned,
    ]
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    Change(Change, usize, u32),
    /// Staff add a unit of this line's product for these cents.
    Edit(Edit, usize, i64),
    EditArrives(usize),
    PayBalance,
    CancelOrder,
    /// Staff refund this percentage of the total as a plain amount.
    RefundAmount(i64),
    /// Staff refund these cents on a line, without units.
    RefundOnLine(usize, i64),
    RefundRequestArrives(usize),
    /// The provider completes or refuses a refund, or sends a completed one back.
    Provider(usize, RefundStatus),
    /// The saga's current compensation arrives, and its reply if it has one.
    Compensate,
    RestockRequestArrives(usize),
    ReadPayment,
    Sync,
}

#[derive(Debug, Clone)]
pub struct World {
    pub sale: Sale,
    /// The row in `sale_checks`.
    check: Option<Uuid>,
    view: Option<PaymentView>,
    refund_requests: Vec<ItemRefundRequested>,
    restock_requests: Vec<Vec<StockLine>>,
    payment: Vec<payments_client::Refund>,
    /// The totals that `OrderEdited` carries for payments.
    edits: Vec<Money>,
    billed: i64,
    captured: i64,
    offsets: BTreeMap<RefundId, i64>,
    /// Units that the products service has put back.
    stock: BTreeMap<ProductId, u32>,
    tax_included: bool,
}

impl World {
    /// Sells these lines of quantity, unit price in cents and tax rate, with a discount in cents.
    pub fn new(lines: &[(u32, i64, &str)], discount: i64, shipping: i64, tax_included: bool) -> World {
        let lines: Vec<pricing::Line> = lines.iter().map(line).collect();
        let discount = pricing::Discount {
            id: DiscountId::new(),
            name: None,
            code: None,
            app: None,
            target: DiscountTarget::Order,
            value: DiscountValue::Amount(cents(discount)),
            priority: 0,
            combinable: true,
            selection: None,
            min_subtotal: None,
            min_quantity: None,
            exclude_sale_items: false,
            buy_x_get_y: None,
            country_codes: Vec::new(),
        };
        let basket = pricing::Basket {
            currency: Currency::EUR,
            lines: &lines,
            discounts: &[&discount],
            shipping: Some(&pricing::ShippingMethod::flat(cents(shipping), None)),
            tax_included,
            shipping_tax: pricing::ShippingTax::Proportional,
        };
        let price = pricing::price(&basket).unwrap().breakdown;
        let item = |it: &pricing::Line| json!({"product_id": it.product_id, "name": "Tea", "quantity": it.quantity, "unit_price": it.unit_price});
        let checkout = json!({
            "cart_id": CartId::new(), "order_id": OrderId::new(), "correlation_id": CorrelationId::new(),
            "user_id": UserId::new(), "lines": Vec::from_iter(lines.iter().map(item)), "total": price.total,
            "charges": price.charges, "breakdown": price, "payment_method": "pm_card_visa",
            "shipping_address": {"full_name": "", "line1": "", "city": "", "postal_code": "", "country_code": "DE"},
        });
        let sale = Sale {
            order: orders_client::Order {
                status: OrderStatus::Confirmed,
                current: None,
                ..placement::model::placed(serde_json::from_value(checkout).unwrap(), None, Utc::now())
            },
            state: State::Confirmed,
            language: None,
            lines: lines.iter().map(|line| Line::new(line.quantity)).collect(),
            shipping: price.shipping_parts,
            shipping_edits: Vec::new(),
            refunds: Vec::new(),
            was_confirmed: true,
            has_implicit_parcel: false,
            now: Utc::now(),
            refunds_revision: 0,
            copied_at: None,
            unspent_gift_cards: None,
            changes: Changes::default(),
            hold: None,
        };
        let (refund_requests, restock_requests, payment, edits, offsets, stock) = Default::default();
        let (billed, captured) = (price.total.minor(), price.total.minor());
        World {
            sale,
            check: None,
            view: None,
            refund_requests,
            restock_requests,
            payment,
            edits,
            billed,
            captured,
            offsets,
            stock,
            tax_included,
        }
    }

    /// Returns the steps that happen without staff.
    pub fn background_actions(&self) -> Vec<Action> {
        let mut actions = vec![Action::Compensate, Action::ReadPayment, Action::Sync];
        actions.extend((0..self.refund_requests.len()).map(Action::RefundRequestArrives));
        actions.extend((0..self.restock_requests.len()).map(Action::RestockRequestArrives));
        actions.extend((0..self.edits.len()).map(Action::EditArrives));
        actions.extend((0..self.payment.len()).map(|at| Action::Provider(at, Succeeded)));
        actions
    }

    /// Applies an action. `None` if it is refused or impossible.
    pub fn apply(&mut self, action: Action) -> Option<()> {
        match action {
            Action::Change(change, line, quantity) => {
                let item_id = self.sale.order.items.get(line)?.id?;
                self.transaction(|sale| change.apply(sale, &[ItemQuantity { item_id, quantity }]))?;
            }
            Action::Edit(edit, line, price) => self.edit(edit, line, price)?,
            Action::EditArrives(at) => self.raise(*self.edits.get(at)?),
            Action::PayBalance => {
                self.captured += Some(self.due()).filter(|due| *due > 0 && self.sale.state.is_sold())?;
                self.check = Some(Uuid::new_v4());
            }
            Action::CancelOrder => self.step(Input::Cancel)?,
            Action::RefundAmount(percent) => {
                let amount = self.sale.order.total.minor() * percent / 100;
                (1..=self.unrefunded()).contains(&amount).then(|| self.store_refund(RefundId::new(), amount))?;
            }
            Action::RefundOnLine(line, minor) => {
                let amounts = vec![ItemAmount { item_id: self.sale.order.items.get(line)?.id?, amount: cents(minor) }];
                let options = RefundOptions { amounts, ..RefundOptions::by(UserId::new()) };
                self.transaction(|sale| sale.refund_units(&[], RefundSource::Shipped, options))?;
            }
            Action::RefundRequestArrives(at) => {
                let ItemRefundRequested { refund_id, amount, order_total, .. } = *self.refund_requests.get(at)?;
                self.payment.iter().all(|it| it.id != refund_id).then_some(())?;
                self.raise(order_total.unwrap_or(cents(0)));
                self.credit(refund_id, amount.minor());
            }
            Action::Provider(at, status) => {
                let refund = self.payment.get_mut(at).filter(|it| it.status != Failed && it.status != status)?;
                (self.offsets.get(&refund.id) != Some(&refund.amount.minor())).then_some(())?;
                // A refusal has no event.
                let has_event = status == Succeeded || refund.status == Succeeded;
                refund.status = status;
                self.check = has_event.then(Uuid::new_v4).or(self.check);
                // The offset of a failed refund stands, as a refund of its own.
                if status == Failed
                    && let Some(offset) = self.offsets.remove(&refund.id)
                {
                    let part_of = Some(refund.id);
                    self.credit(RefundId::new(), offset);
                    self.payment.last_mut()?.part_of = part_of;
                }
            }
            Action::Compensate => self.compensate()?,
            Action::RestockRequestArrives(at) => {
                for total in self.restock_requests.get(at)? {
                    let back = self.stock.entry(total.product_id).or_default();
                    *back = total.quantity.max(*back);
                    let lines = self.sale.order.items.iter().zip(&mut self.sale.lines);
                    for (_, line) in lines.filter(|(item, _)| item.product_id == total.product_id) {
                        line.restock_confirmed = total.quantity.max(line.restock_confirmed);
                    }
                }
            }
            Action::ReadPayment => {
                let (revision, check) = (self.sale.refunds_revision, Some(self.check?));
                let refunds = self.payment.iter().map(|it| (it.clone(), cents(self.offset(it.id)))).collect();
                let account = Some(OrderAccount {
                    billed: cents(self.billed),
                    balance_due: cents(self.due()),
                    credits: Vec::new(),
                });
                self.view = Some(PaymentView { revision, check, refunds, account, ..PaymentView::default() });
            }
            Action::Sync => {
                let view = self.view.take()?;
                self.transaction(|sale| Ok(sale.sync(&view)))?;
            }
        }
        Some(())
    }

    fn edit(&mut self, edit: Edit, at: usize, price: i64) -> Option<()> {
        let item = self.sale.order.items.get(at)?;
        let unit = vec![ItemQuantity { item_id: item.id?, quantity: 1 }];
        let removal = match edit {
            Edit::Add => Removal::Unshipped(Vec::new()),
            Edit::Swap => Removal::Unshipped(unit),
            Edit::Exchange => Removal::Returned(unit),
        };
        let added = OrderLine {
            product_id: item.product_id,
            line_key: None,
            name: item.name.clone(),
            sku: None,
            quantity: 1,
            unit_price: cents(price),
            compare_at_price: None,
            discount: None,
            download: false,
            final_sale: false,
            by_staff: None,
            inputs: Vec::new(),
        };
        let basket = pricing::Basket {
            currency: Currency::EUR,
            lines: &[line(&(1, price, "19"))],
            discounts: &[],
            shipping: None,
            tax_included: self.tax_included,
            shipping_tax: pricing::ShippingTax::Proportional,
        };
        let price = pricing::price(&basket).unwrap().breakdown.lines.remove(0);
        let addition = Addition {
            lines: vec![AddedLine::new(added, price)],
            shipping: Vec::new(),
            tax_included: self.tax_included,
        };
        self.transaction(|sale| {
            sale.edit(OrderEditId::new(), Some(&addition), &removal, RefundOptions::by(UserId::new()))
        })
    }

    fn raise(&mut self, total: Money) {
        if total.minor() > self.billed {
            (self.billed, self.check) = (total.minor(), Some(Uuid::new_v4()));
        }
    }

    /// Stores a refund that is first offset against the balance.
    fn credit(&mut self, id: RefundId, amount: i64) {
        let offset = amount.min(self.due());
        if offset > 0 && amount - offset <= self.unrefunded() {
            self.offsets.insert(id, offset);
            self.check = Some(Uuid::new_v4());
        }
        self.store_refund(id, amount);
    }

    fn offset(&self, id: RefundId) -> i64 {
        self.offsets.get(&id).copied().unwrap_or(0)
    }

    fn due(&self) -> i64 {
        self.billed - self.captured - self.offsets.values().sum::<i64>()
    }

    fn totals(&self, count: impl Fn(&Line) -> u32) -> BTreeMap<ProductId, u32> {
        self.sale.per_product(count).iter().map(|total| (total.product_id, total.quantity)).collect()
    }

    fn transaction<T>(&mut self, work: impl FnOnce(&mut Sale) -> Result<T, service::Error>) -> Option<()> {
        let mut sale = self.sale.clone();
        work(&mut sale).inspect_err(|error| assert!(error.is_domain(), "{error:?}")).ok()?;
        sale.request_restock();
        let (step, changes) = (sale.saga_step(), std::mem::take(&mut sale.changes));
        sale.refunds_revision += i64::from(changes.is_revision());
        self.sale = sale;
        if let Some(step) = step {
            self.step(step.input).expect("the saga accepts what the units require");
        }
        self.check = self.check.filter(|token| Some(*token) != changes.finished_check);
        self.check = changes.needs_check.then(Uuid::new_v4).or(self.check);
        for Draft { envelope, .. } in &changes.drafts {
            if envelope.is::<ItemRefundRequested>() {
                self.refund_requests.push(envelope.decode().unwrap());
            } else if envelope.is::<OrderEdited>() {
                let OrderEdited { total, refund_id, .. } = envelope.decode().unwrap();
                self.edits.extend(refund_id.is_none().then_some(total));
            } else if envelope.is::<RestockRequested>() {
                let lines = envelope.decode::<RestockRequested>().unwrap().lines;
                self.restock_requests.extend((!lines.is_empty()).then_some(lines));
            }
        }
        Some(())
    }

    fn step(&mut self, input: Input) -> Option<()> {
        let transition = saga::next(&self.sale.state, input).ok()?;
        let has_unshipped = self.sale.lines.iter().any(|line| line.units.unshipped() > 0);
        assert!(!(transition.commands.contains(&Command::Ship) && has_unshipped), "OrderShipped is early");
        self.sale.state = transition.to;
        self.sale.order.balance_due.take_if(|_| input == Input::Cancel);
        Some(())
    }

    fn compensate(&mut self) -> Option<()> {
        if !self.sale.state.is_sold() && self.due() > 0 {
            self.credit(RefundId::new(), self.due());
            return Some(());
        }
        if *self.sale.state.pending().first()? == Compensation::Release {
            self.stock = self.totals(|line| line.units.unshipped() + line.units.restocked);
            return self.step(Input::StockReleased);
        }
        if self.unrefunded() > 0 {
            self.store_refund(RefundId::new(), self.unrefunded());
            return Some(());
        }
        self.payment.iter().all(|refund| refund.status != Pending).then(|| self.step(Input::Refunded))?
    }

    fn unrefunded(&self) -> i64 {
        let promised = self.payment.iter().filter(|refund| refund.status != Failed);
        self.captured - promised.map(|refund| refund.amount.minor() - self.offset(refund.id)).sum::<i64>()
    }

    fn store_refund(&mut self, id: RefundId, amount: i64) {
        let status = match amount - self.offset(id) {
            0 => Succeeded,
            rest if rest <= self.unrefunded() => Pending,
            _ => Failed,
        };
        self.payment.push(payments_client::Refund {
            id,
            payment_id: PaymentId(self.sale.order.id.uuid()),
            amount: cents(amount),
            reason: String::new(),
            status,
            failure_reason: None,
            returned_elsewhere: false,
            origin: Default::default(),
            stalled: false,
            part_of: None,
            overpayment: false,
            store_credit: false,
            created_at: self.sale.now,
            updated_at: self.sale.now,
        });
    }

    /// Checks what must hold at every moment.
    pub fn assert_invariants(&self) {
        super::current::checked(&self.sale, self.captured);
        let balances = self.sale.balances();
        for balance in &balances {
            let [gross, tax] = [(balance.paid.gross, balance.refunded.gross), (balance.paid.tax, balance.refunded.tax)]
                .map(|(paid, refunded)| paid.minor() - refunded.minor());
            assert!((0..=gross).contains(&tax), "more was refunded than paid: {balance:?}");
        }
        for (line, balance) in self.sale.lines.iter().zip(&balances) {
            let units = line.units;
            assert_eq!(units.refunded, balance.refunded.quantity);
            assert!(units.refunded + units.refund_failed <= units.cancelled + units.returned + units.credited);
        }
        let free = self.totals(|Line { units, .. }| {
            let to_ship = if self.sale.state.is_sold() { units.unshipped() } else { 0 };
            units.ordered - to_ship - units.returnable() - units.returning
        });
        assert!(self.stock.iter().all(|(id, back)| Some(back) <= free.get(id)), "a unit exists twice");
        let has_parcel = self.sale.lines.iter().any(|line| line.units.shipped > 0);
        let is_shipping = matches!(self.sale.state, State::PartlyShipped | State::Shipped);
        assert_eq!(has_parcel, is_shipping, "{:?}", self.sale.state);
    }

    /// Lets every message arrive, and checks that orders, payments and products then agree.
    fn settle(&mut self) {
        for _ in 0..10 {
            for action in self.background_actions() {
                self.apply(action);
            }
            let is_pending = self.payment.iter().any(|refund| refund.status == Pending);
            if self.check.is_none()
                && self.sale.state.is_at_rest()
                && !is_pending
                && (self.sale.state.is_sold() || self.due() == 0)
            {
                break;
            }
        }
        assert_eq!((self.check, self.sale.state.is_at_rest()), (None, true), "the order never settles");
        let paid_out = self.payment.iter().filter(|it| it.status != Failed).map(|it| (it.id, it.amount.minor()));
        let booked = self.sale.refunds.iter().filter(|it| it.status != Failed && !it.amount.is_zero());
        assert_eq!(BTreeSet::from_iter(paid_out), booked.map(|it| (it.id, it.amount.minor())).collect());
        assert_eq!(self.sale.order.amount_due().minor(), self.due());
        assert!(self.sale.refunds.iter().all(|it| it.status == Failed || it.offset.minor() == self.offset(it.id)));
        let current = super::current::checked(&self.sale, self.captured);
        assert_eq!(
            [current.paid, current.refunded].map(Money::minor),
            [self.captured, self.captured - self.unrefunded()]
        );
        assert!(current.refund_pending.is_zero() || self.payment.iter().any(|it| it.status == Failed), "{current:?}");
        let is_sold = self.sale.state.is_sold();
        assert_eq!(
            self.stock,
            self.totals(|it| if is_sold { it.units.restocked } else { it.units.ordered - it.written_off })
        );
    }

    /// Settles, takes back every unit, and checks that exactly the paid amount and tax are refunded.
    pub fn assert_everything_can_be_refunded(mut self) {
        self.settle();
        if !self.sale.state.is_sold() {
            // A refund of a cancelled order may have been reversed, which staff then make again.
            if self.unrefunded() > 0 {
                self.store_refund(RefundId::new(), self.unrefunded());
            }
        } else {
            let with_shipping = RefundOptions { shipping: true, ..RefundOptions::by(UserId::new()) };
            self.transaction(|sale| sale.receive_return(&sale.items(|units| units.returning)));
            let open = self.sale.items(|it| it.cancelled + it.returned + it.credited - it.refunded - it.refund_failed);
            self.transaction(|sale| sale.refund_returned(&open, with_shipping.clone()));
            let rest = self.sale.items(Units::refundable);
            self.transaction(|sale| sale.refund_units(&rest, RefundSource::UnshippedFirst, with_shipping));
            // Units that were refunded for less, because of a plain refund that failed later.
            let balances = self.sale.balances();
            let lost = balances.iter().map(|balance| balance.rest().gross.minor()).sum::<i64>();
            if lost > 0 {
                assert!(
                    self.sale.refunds.iter().any(|refund| refund.status == Failed),
                    "{lost} cents are not refunded"
                );
                self.settle();
                self.credit(RefundId::new(), lost);
            }
        }
        self.settle();
        self.assert_invariants();
        let order = &self.sale.order;
        let refunded = Share::sum(Currency::EUR, self.sale.balances().iter().map(|balance| balance.refunded));
        let tax = order.tax_total.plus(order.included_tax.unwrap()).unwrap();
        assert_eq!((refunded.gross, refunded.tax, self.unrefunded(), self.due()), (order.total, tax, 0, 0));
    }

    /// Returns a text that is equal for worlds that differ only in ids.
    pub fn fingerprint(&self) -> String {
        let place = |id| self.sale.refunds.iter().position(|refund| refund.id == id);
        let payment = |refunds: &[payments_client::Refund]| {
            Vec::from_iter(refunds.iter().map(|it| (place(it.id), it.amount.minor(), self.offset(it.id), it.status)))
        };
        let ledger =
            self.sale.refunds.iter().map(|it| {
                (it.amount.minor(), it.tax.minor(), it.offset.minor(), it.parts[0].share.quantity, it.status)
            });
        let view = self.view.as_ref().map(|view| {
            let refunds = payment(&Vec::from_iter(view.refunds.iter().map(|(refund, _)| refund.clone())));
            let account = view.account.as_ref().map(|it| (it.billed.minor(), it.balance_due.minor()));
            (view.revision == self.sale.refunds_revision, view.check == self.check, refunds, account)
        });
        let orders = (&self.sale.state, &self.sale.lines, Vec::from_iter(ledger), self.check.is_some(), view);
        let account = (self.billed, self.captured, self.sale.order.balance_due.map(Money::minor));
        format!(
            "{orders:?} {account:?} {:?} {:?} {}",
            payment(&self.payment),
            self.stock.values(),
            self.restock_requests.len()
        )
    }
}

impl Change {
    fn apply(self, sale: &mut Sale, items: &[ItemQuantity]) -> Result<(), service::Error> {
        let plain = RefundOptions::by(UserId::new());
        let restock = RefundOptions { restock: true, ..plain.clone() };
        match self {
            Change::Ship => sale.ship(items, None),
            Change::Unship => sale.unship(items),
            Change::Cancel if sale.is_emptied_by(items) => sale.cancel_order(),
            Change::Cancel => sale.cancel_units(items, restock).map(drop),
            Change::RefundAndRestock => sale.refund_units(items, RefundSource::UnshippedFirst, restock).map(drop),
            Change::WriteOff => sale.cancel_units(items, plain).map(drop),
            Change::RefundShipped => sale.refund_units(items, RefundSource::Shipped, plain).map(drop),
            Change::RequestReturn => sale.request_return(items),
            Change::ReleaseReturn => sale.release_return(items),
            Change::ReceiveAndRestock => sale.receive_return(items).and_then(|()| sale.restock(items)),
            Change::RefundReturned => sale.refund_returned(items, RefundOptions { shipping: true, ..plain }).map(drop),
        }
    }
}

fn cents(minor: i64) -> Money {
    Money::from_minor(minor, Currency::EUR).unwrap()
}

fn line(&(quantity, price, rate): &(u32, i64, &str)) -> pricing::Line {
    pricing::Line {
        product_id: ProductId::new(),
        group_id: None,
        category_ids: Vec::new(),
        unit_price: cents(price),
        quantity,
        on_sale: false,
        priced_by_staff: false,
        weight_grams: 0,
        requires_shipping: true,
        tax_class: None,
        rate: Some(AppliedRate::plain(rate.parse().unwrap())),
        shipping_rate: None,
    }
}
