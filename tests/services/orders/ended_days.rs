//! Property test of the books: whatever happens later, the reports of an ended day stay the same, and each day's
//! invoices less its credit notes equal its books.
//!
//! A day ends by moving every stored time back by one day. `BOOKS_SEED` picks another sequence.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::{Days, Timelike, Utc};
use domain::{Address, OrderId, OrderItemId};
use orders::OrdersConfig;
use orders::after_sale::returns::Returns;
use orders_client::books::{Book, BooksApi, SalesSummary};
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::returns::{ApproveReturn, ReceiveReturn, RefundReturn, RequestReturn, ReturnReason, ReturnsApi};
use orders_client::tax_report::{TaxPeriod, TaxReport, TaxReportApi};
use orders_client::{ItemQuantity, OrdersApi, ShipOrder};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use service::Error;

use self::Step::*;
use crate::orders::books::file;
use crate::orders::invoices::seller;
use crate::orders::payments::FakePayments;
use crate::orders::prices::discounted;
use crate::orders::support::{Checkout, Shop, default_config, eur};

const DAYS: usize = 10;
const STEPS_PER_DAY: usize = 14;

const PASS_A_DAY: &str = "BEGIN; SET LOCAL session_replication_role = replica;
    DO $$ DECLARE shifted record; BEGIN
        FOR shifted IN SELECT table_name, column_name FROM information_schema.columns
            WHERE table_schema = 'orders' AND data_type IN ('date', 'timestamp with time zone')
              AND table_name IN ('orders', 'timeline', 'sales', 'order_refunds', 'invoices', 'invoice_series')
        LOOP EXECUTE format('UPDATE orders.%I SET %2$I = %2$I - make_interval(hours => 24)', shifted.table_name, shifted.column_name);
        END LOOP;
    END $$; COMMIT";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Place,
    Pay,
    CorrectAddress,
    Ship,
    /// Ends the cancellation without a refund, as for a bank transfer.
    Cancel,
    RefundUnit,
    RefundAmount,
    Return,
    /// The payments service completes the order's refunds, and the orders service hears of it later.
    CompleteRefunds,
    RecordRefunds,
    ReverseRefund,
}

/// A step that is listed several times is more likely.
const STEPS: &[Step] = &[
    Place,
    Place,
    Pay,
    Pay,
    CorrectAddress,
    Ship,
    Cancel,
    RefundUnit,
    RefundAmount,
    Return,
    CompleteRefunds,
    RecordRefunds,
    RecordRefunds,
    ReverseRefund,
];

impl Step {
    /// Returns the condition on the orders that can take this step.
    fn condition(self) -> &'static str {
        match self {
            Place => "false",
            Pay => "status = 'INVENTORY_RESERVED'",
            CorrectAddress | Ship => "status = 'CONFIRMED'",
            Cancel => {
                "status = 'CONFIRMED' OR status = 'INVENTORY_RESERVED' AND created_at < now() - interval '2 days'"
            }
            RefundUnit | RefundAmount => "status IN ('CONFIRMED', 'SHIPPED')",
            Return => "status = 'SHIPPED'",
            CompleteRefunds | RecordRefunds => "id IN (SELECT order_id FROM orders.sale_checks)",
            ReverseRefund => "id IN (SELECT order_id FROM orders.order_refunds WHERE status = 'succeeded')",
        }
    }
}

type Reports = (Vec<SalesSummary>, TaxReport, Vec<String>, Vec<String>);

struct World {
    shop: Shop,
    settings: shop_settings::Shop,
    payments: Arc<FakePayments>,
    returns: Arc<Returns>,
    orders: BTreeMap<OrderId, Checkout>,
}

impl World {
    async fn open() -> World {
        let config = OrdersConfig {
            issues_invoices: true,
            addresses_kept_days: Some(0),
            kept_days: Some(400),
            ..default_config()
        };
        let shop = Shop::closed(config).await;
        // It is noon in this zone, so no real day ends during the test.
        let time_zone = format!("Etc/GMT{:+}", Utc::now().hour().cast_signed() - 12).parse().unwrap();
        let settings = shop_settings::Shop { seller: seller(), time_zone, ..Default::default() };
        shop.load_settings(settings.clone());
        shop.consume(&shop.orders);
        let payments = FakePayments::of(&shop);
        let returns = Returns::new(
            crate::orders::returns::links(&shop).await,
            Arc::<FakePayments>::clone(&payments),
            crate::orders::returns::products().await,
        );
        World { shop, settings, payments, returns, orders: BTreeMap::new() }
    }

    /// Returns whether an order could take the step.
    async fn take(&mut self, step: Step, order: Index, choice: Index) -> bool {
        if step == Place {
            let it = discounted(&self.shop, ["0.5", "10", "33"][choice.index(3)], ["0", "4.90"][order.index(2)]);
            self.shop.deliver_events(vec![it.initiated()]).await;
            self.shop.deliver_events(vec![it.reserved()]).await;
            self.orders.insert(it.id(), it);
            return true;
        }
        let sql = format!("SELECT id FROM orders.orders WHERE {} ORDER BY id", step.condition());
        let ids = self.shop.owner.query(&sql, &[]).await.unwrap();
        if ids.is_empty() {
            return false;
        }
        let result = self.apply(step, &self.orders[&order.get(&ids).get::<_, OrderId>(0)], choice).await;
        result.inspect_err(|error| assert_eq!(error.status, 409, "{step:?}: {error:?}")).is_ok()
    }

    async fn apply(&self, step: Step, it: &Checkout, choice: Index) -> Result<(), Error> {
        let World { shop, payments, returns, .. } = self;
        let (admin, id) = (&shop.admin, it.id());
        let items =
            vec![ItemQuantity { item_id: OrderItemId::of(id, choice.get(&it.0.lines).product_id), quantity: 1 }];
        match step {
            Place => unreachable!("it needs no order"),
            Pay => shop.deliver_events(vec![it.processed()]).await,
            CorrectAddress => {
                let region_code = Some((*choice.get(&["ENG", "WLS"])).to_owned());
                let shipping_address = Address { region_code, ..it.0.shipping_address.clone() };
                let input = orders_client::CorrectAddress { shipping_address, billing_address: None };
                shop.orders.correct_address(admin, id, input).await?;
            }
            Ship => drop(shop.orders.ship(admin, id, ShipOrder::default()).await?),
            Cancel => {
                shop.cancel(it, None).await?;
                for event in [it.refunded(), it.released(), it.reopened()] {
                    shop.deliver_events(vec![event]).await;
                }
            }
            RefundUnit => {
                let input = RefundOrderItems { items, refund_shipping: choice.index(3) == 0, ..Default::default() };
                payments.feature().refund_items(admin, id, input).await?;
            }
            RefundAmount => {
                payments.refund_amount(it, ["0.01", "3.33", "10.00"][choice.index(3)]).await;
                shop.deliver_events(vec![it.partly_refunded()]).await;
            }
            Return => {
                let request = RequestReturn {
                    items,
                    reason: ReturnReason::ChangedMind,
                    exchanges: Vec::new(),
                    comment: None,
                    token: None,
                    notify_customer: None,
                };
                let id = returns.request_return(&shop.user(it.0.user_id), id, request).await?.id;
                returns.approve_return(admin, id, ApproveReturn::default()).await?;
                returns.receive_return(admin, id, ReceiveReturn::default()).await?;
                returns.refund_return(admin, id, RefundReturn::default()).await?;
            }
            CompleteRefunds => payments.complete(shop, it).await,
            RecordRefunds => payments.settle(shop, it).await,
            ReverseRefund => {
                let sql =
                    "SELECT id FROM orders.order_refunds WHERE order_id = $1 AND status = 'succeeded' ORDER BY id";
                let refunds = shop.owner.query(sql, &[&id]).await.unwrap();
                payments.fail(shop, it, choice.get(&refunds).get(0)).await;
            }
        }
        Ok(())
    }

    fn day(&self, days_ago: usize) -> TaxPeriod {
        let day = Utc::now().with_timezone(&self.settings.time_zone).date_naive() - Days::new(days_ago as u64);
        TaxPeriod { from: day, to: day }
    }

    async fn reports(&self, days_ago: usize) -> Reports {
        let (shop, day) = (&self.shop, self.day(days_ago));
        let http = shop.client().await;
        let columns = ["order_number", "country", "region", "tax_percent", "net", "tax"];
        (
            http.sales_summary(&shop.admin, day.into()).await.unwrap(),
            http.tax_report(&shop.admin, day).await.unwrap(),
            file(shop, Book::Orders, day, &columns).await,
            file(shop, Book::Refunds, day, &columns).await,
        )
    }

    /// Returns today's net amount and tax in these files, in cents by rate.
    async fn sums(&self, books: &[Book]) -> BTreeMap<String, (i64, i64)> {
        let mut sums: BTreeMap<String, (i64, i64)> = BTreeMap::new();
        for book in books {
            for row in file(&self.shop, *book, self.day(0), &["tax_percent", "net", "tax"]).await {
                let cells: Vec<&str> = row.split(' ').collect();
                let sum = sums.entry(cells[0].to_owned()).or_default();
                *sum = (sum.0 + eur(cells[1]).minor(), sum.1 + eur(cells[2]).minor());
            }
        }
        sums.retain(|_, sum| *sum != (0, 0));
        sums
    }

    /// Compares today's documents with its books, and ends the day. Returns its reports.
    async fn end_day(&self) -> Reports {
        self.shop.orders.issue_due_invoices(Utc::now()).await.unwrap();
        let invoiced = self.sums(&[Book::Invoices]).await;
        assert_eq!(invoiced, self.sums(&[Book::Orders, Book::Refunds]).await);
        assert!(
            crate::orders::breakdown::assert_adds_up(&self.shop, self.day(0)).await.is_empty(),
            "nothing is unassigned"
        );
        let reports = self.reports(0).await;
        let total = invoiced.values().fold((0, 0), |sum, (net, tax)| (sum.0 + net + tax, sum.1 + tax));
        assert_eq!(reports.0.first().map_or((0, 0), |it| (it.total.minor(), it.tax.minor())), total);
        let rows = reports.1.rows.iter();
        assert_eq!(rows.fold((0, 0), |sum, row| (sum.0 + row.gross.minor(), sum.1 + row.tax.minor())), total);
        self.shop.owner.batch_execute(PASS_A_DAY).await.unwrap();
        self.payments.pass_a_day();
        reports
    }

    async fn assert_unchanged(&self, ended: &[Reports]) {
        for (day, reports) in ended.iter().enumerate() {
            assert_eq!(&self.reports(ended.len() - day).await, reports, "day {day} of {}", ended.len());
        }
    }
}

#[tokio::test]
async fn an_ended_day_never_changes_and_its_documents_equal_its_books() {
    let seed: u8 = std::env::var("BOOKS_SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut runner = TestRunner::new_with_rng(Config::default(), TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]));
    let steps = proptest::collection::vec((select(STEPS), any::<Index>(), any::<Index>()), DAYS * STEPS_PER_DAY);
    let steps = steps.new_tree(&mut runner).unwrap().current();

    let (mut world, mut ended, mut taken) = (World::open().await, Vec::new(), BTreeSet::new());
    for day in steps.chunks(STEPS_PER_DAY) {
        for &(step, order, choice) in day {
            if Box::pin(world.take(step, order, choice)).await {
                taken.insert(step);
            }
        }
        ended.push(world.end_day().await);
        world.assert_unchanged(&ended).await;
    }
    assert_eq!(taken, STEPS.iter().copied().collect(), "the sequence has every kind of step");

    assert!(world.shop.orders.forget_addresses().await.unwrap() > 0);
    world.assert_unchanged(&ended).await;
    let old = "DELETE FROM orders.sale_checks;
        UPDATE orders.orders SET created_at = now() - interval '401 days', updated_at = now() - interval '401 days'";
    world.shop.owner.batch_execute(old).await.unwrap();
    assert!(world.shop.orders.prune(world.orders.keys().copied().collect()).await.unwrap() > 0);
    world.assert_unchanged(&ended).await;
    let orphans = "FROM orders.order_refunds WHERE order_id NOT IN (SELECT id FROM orders.orders)";
    assert!(world.shop.number(&format!("SELECT count(*) {orphans}")).await > 0);
    assert_eq!(world.shop.number(&format!("SELECT count(reason) {orphans}")).await, 0);
}
