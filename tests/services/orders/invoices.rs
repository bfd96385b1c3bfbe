//! Invoices and credit notes: numbering, content, access and retention.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use axum::extract::Query;
use axum::routing::get;
use axum::{Json, Router};
use chrono::{DateTime, Utc};
use domain::{AppliedRate, Charges, Currency, GIFT_CARD_TAX_CLASS, Language, OrderItemId, OrderStatus};
use orders::OrdersConfig;
use orders::accounting::invoices::{Invoices, LogoCopier};
use orders::after_sale::edits::Edits;
use orders::after_sale::links::Links;
use orders_client::books::Book;
use orders_client::edits::{EditOrder, OrderEditsApi};
use orders_client::invoices::InvoiceFormat::{Pdf, Xml};
use orders_client::invoices::{Invoice, InvoiceFilter, InvoiceKind, InvoicesApi};
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::tax_report::TaxReportApi;
use orders_client::{ItemQuantity, OpenLink, OrderLinksApi, OrdersApi, ShipOrder};
use pricing::{Basket, Line, ShippingTax};
use serde_json::json;
use service::{Caller, PageQuery, Role};
use shop_settings::{CurrentShop, FieldDefinition, FieldOwner, InvoiceSettings, InvoiceTiming, Seller};
use testkit::eventually;
use users_client::{ByIds, User};

use crate::orders::books::{around, file, summary};
use crate::orders::edits::{Catalogue, at_price};
use crate::orders::payments::{FakePayments, keys};
use crate::orders::prices::{confirm, discounted};
use crate::orders::returns::EMAIL;
use crate::orders::support::{Checkout, SOON, Shop, default_config, eur, listen, refusal};

const JUNE: &str = "2031-06-01T12:00:00Z";

struct Fixture {
    shop: Shop,
    settings: CurrentShop,
    links: Arc<Links>,
    invoices: Arc<Invoices>,
    /// Set it to close every account.
    is_closed: Arc<AtomicBool>,
}

impl Fixture {
    /// Starts a shop that has no seller, and so issues no invoices.
    async fn starting(config: OrdersConfig) -> Fixture {
        let settings = config.shop.clone();
        let shop = Shop::closed(OrdersConfig { issues_invoices: true, ..config }).await;
        shop.consume(&shop.orders);
        let is_closed = Arc::new(AtomicBool::new(false));
        let closed = Arc::clone(&is_closed);
        let users = move |Query(ByIds { ids })| {
            let user = User {
                id: ids[0],
                email: EMAIL.to_owned(),
                username: "ada".to_owned(),
                role: Role::User,
                email_verified: true,
                permissions: service::Permissions::NONE,
                two_factor_enabled: false,
                previous_emails: Vec::new(),
                ties: users_client::joins::Ties::default(),
                is_guest: false,
                created_at: Utc::now(),
                updated_at: Utc::now(),
            };
            std::future::ready(Json(if closed.load(Ordering::SeqCst) { vec![] } else { vec![user] }))
        };
        let url = listen(Router::new().route("/users/by-ids", get(users))).await;
        let links =
            Links::new(Arc::clone(&shop.orders), Arc::new(users_client::UsersClient::http(&url).unwrap()), keys());
        Fixture { invoices: Invoices::new(Arc::clone(&links)), shop, settings, links, is_closed }
    }

    async fn open(timing: InvoiceTiming) -> Fixture {
        let fixture = Fixture::starting(default_config()).await;
        fixture.set(timing);
        fixture
    }

    fn set(&self, timing: InvoiceTiming) {
        let seller = seller();
        let invoices = InvoiceSettings { timing, ..InvoiceSettings::default() };
        let time_zone = "Europe/Berlin".parse().unwrap();
        self.settings.set(shop_settings::Shop { seller, invoices, time_zone, ..shop_settings::Shop::default() });
    }

    async fn confirmed(&self) -> Checkout {
        self.shop.order_in(OrderStatus::Confirmed).await
    }

    async fn issue_at(&self, time: &str) -> usize {
        self.shop.orders.issue_due_invoices(at(time)).await.unwrap()
    }

    async fn of(&self, it: &Checkout) -> Vec<Invoice> {
        self.invoices.invoices_of_orders(&self.shop.admin, &[it.id()]).await.unwrap().items
    }

    /// Runs the worker, and describes the order's documents.
    async fn documents(&self, it: &Checkout) -> Vec<String> {
        self.issue_at(JUNE).await;
        let describe = |it: &Invoice| {
            let corrects = it.corrects_number.as_ref().map(|number| format!(" for {number}")).unwrap_or_default();
            format!("{}: {} + {}{corrects}", it.number, it.net.amount(), it.tax.amount())
        };
        self.of(it).await.iter().map(describe).collect()
    }

    /// Runs the worker, and returns the XML of one of the order's documents.
    async fn xml(&self, it: &Checkout, position: usize) -> String {
        self.issue_at(JUNE).await;
        let id = self.of(it).await[position].id;
        String::from_utf8(self.invoices.invoice_file(&self.shop.admin, id, Xml, None).await.unwrap().bytes).unwrap()
    }

    async fn numbers(&self) -> Vec<String> {
        let rows = self.shop.owner.query("SELECT number FROM orders.invoices ORDER BY number", &[]).await.unwrap();
        rows.iter().map(|row| row.get(0)).collect()
    }

    async fn execute(&self, sql: &str) {
        self.shop.owner.batch_execute(sql).await.unwrap();
    }

    async fn wait_for_blocked(&self, count: i64) {
        let sql =
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        eventually(SOON, || async {
            if self.shop.number(sql).await >= count { Ok(()) } else { Err("too few workers wait".to_owned()) }
        })
        .await;
    }
}

/// Returns the details that turn invoices on.
pub fn seller() -> Seller {
    let text = |text: &str| Some(text.to_owned());
    Seller {
        company: text("Teehaus GmbH"),
        line1: text("Hafenweg 1"),
        city: text("Bremen"),
        country_code: text("DE"),
        vat_id: text("DE123456789"),
        ..Seller::default()
    }
}

fn at(time: &str) -> DateTime<Utc> {
    time.parse().unwrap()
}

fn first_numbers(count: usize) -> Vec<String> {
    (1..=count).map(|sequence| format!("INV-2031-{sequence:06}")).collect()
}

#[tokio::test]
async fn declined_orders_between_paid_ones_leave_no_gap() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let first = f.confirmed().await;
    let declined = f.shop.order_in(OrderStatus::Compensated).await;
    let second = f.confirmed().await;
    assert_eq!(f.documents(&first).await, ["INV-2031-000001: 24.48 + 0.00"]);
    assert_eq!(f.documents(&second).await, ["INV-2031-000002: 24.48 + 0.00"]);
    assert_eq!(refusal(f.invoices.issue_invoice(&f.shop.admin, declined.id()).await), "order_not_invoiceable");
    f.invoices.issue_invoice(&f.shop.admin, first.id()).await.unwrap();
    assert_eq!(f.issue_at(JUNE).await, 0);
    assert_eq!(f.numbers().await, first_numbers(2));
}

#[tokio::test]
async fn parallel_workers_number_without_gap_or_duplicate_when_one_is_killed() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    for _ in 0..6 {
        f.confirmed().await;
    }
    f.execute(
        "UPDATE orders.invoices_due SET next_attempt_at = 'infinity'
         WHERE order_id IN (SELECT order_id FROM orders.invoices_due LIMIT 3)",
    )
    .await;
    let worker = || {
        let orders = f.shop.replica();
        tokio::spawn(async move { orders.issue_due_invoices(at(JUNE)).await })
    };
    // The first worker stops after it has reserved its numbers, and the second waits for the counter.
    let blocker = f.shop.test.owner().await;
    blocker.batch_execute("BEGIN; LOCK orders.invoices IN SHARE MODE").await.unwrap();
    let first = worker();
    f.wait_for_blocked(1).await;
    f.execute("UPDATE orders.invoices_due SET next_attempt_at = now() WHERE next_attempt_at = 'infinity'").await;
    let second = worker();
    f.wait_for_blocked(2).await;
    let kill = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
                WHERE datname = current_database() AND wait_event = 'relation'";
    assert!(f.shop.number(kill).await > 0);
    blocker.batch_execute("COMMIT").await.unwrap();
    for worker in [first, second] {
        worker.await.unwrap().unwrap();
    }
    f.execute("UPDATE orders.invoices_due SET next_attempt_at = now()").await;
    f.issue_at(JUNE).await;
    assert_eq!(f.numbers().await, first_numbers(6));
    assert_eq!(f.shop.number("SELECT count(DISTINCT order_id) FROM orders.invoices").await, 6);
}

#[tokio::test]
async fn an_order_that_aborts_its_transaction_uses_no_number_and_blocks_no_other() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (_, broken, _) = (f.confirmed().await, f.confirmed().await, f.confirmed().await);
    f.execute(&format!("ALTER TABLE orders.invoices ADD CONSTRAINT broken CHECK (order_id <> '{}')", broken.id()))
        .await;
    assert_eq!(f.issue_at(JUNE).await, 2);
    f.execute("ALTER TABLE orders.invoices DROP CONSTRAINT broken").await;
    assert_eq!(f.issue_at(JUNE).await, 0, "it is postponed");
    f.execute("UPDATE orders.invoices_due SET next_attempt_at = now()").await;
    assert_eq!(f.documents(&broken).await, ["INV-2031-000003: 24.48 + 0.00"]);
    assert_eq!(f.numbers().await, first_numbers(3));
}

#[tokio::test]
async fn a_series_follows_the_shops_year_and_its_dates_never_run_backwards() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    for (time, number, day) in [
        ("2031-12-31T22:59:59Z", "INV-2031-000001", "2031-12-31"),
        ("2031-12-31T23:00:00Z", "INV-2032-000001", "2032-01-01"),
        // Workers whose clocks are behind.
        ("2031-12-31T22:59:58Z", "INV-2031-000002", "2031-12-31"),
        ("2031-12-30T12:00:00Z", "INV-2031-000003", "2031-12-31"),
    ] {
        let it = f.confirmed().await;
        f.issue_at(time).await;
        let invoice = f.of(&it).await.remove(0);
        assert_eq!((invoice.number.as_str(), invoice.issued_on.to_string().as_str()), (number, day));
    }
    let list = async |filter: InvoiceFilter| {
        let (mut numbers, mut page) = (Vec::new(), PageQuery::first(2));
        loop {
            let found = f.invoices.invoices(&f.shop.admin, filter.clone(), page.clone()).await.unwrap();
            numbers.extend(found.items.into_iter().map(|invoice| invoice.number));
            let Some(cursor) = found.next_cursor else { return numbers };
            page.cursor = Some(cursor);
        }
    };
    let old_year = InvoiceFilter { to: "2031-12-31".parse().ok(), ..InvoiceFilter::default() };
    assert_eq!(list(old_year).await, ["INV-2031-000003", "INV-2031-000002", "INV-2031-000001"]);
    for search in [" inv-2032-000001", "#p100002"] {
        let filter = InvoiceFilter { search: Some(search.to_owned()), ..InvoiceFilter::default() };
        assert_eq!(list(filter).await, ["INV-2032-000001"]);
    }
}

#[tokio::test]
async fn an_invoice_states_the_tax_that_was_charged() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let mut checkout = Checkout::new().0;
    checkout.lines.truncate(1);
    (checkout.lines[0].quantity, checkout.lines[0].unit_price) = (1, eur("79.20"));
    let lines = [Line {
        product_id: checkout.lines[0].product_id,
        group_id: None,
        category_ids: Vec::new(),
        unit_price: eur("79.20"),
        quantity: 1,
        on_sale: false,
        priced_by_staff: false,
        weight_grams: 0,
        requires_shipping: true,
        tax_class: None,
        rate: Some(AppliedRate::plain("19".parse().unwrap())),
        shipping_rate: None,
    }];
    let basket = Basket {
        currency: Currency::EUR,
        lines: &lines,
        discounts: &[],
        shipping: None,
        tax_included: true,
        shipping_tax: ShippingTax::Proportional,
    };
    checkout.charges = Some(Charges::none(Currency::EUR));
    pricing::attach(&mut checkout, pricing::price(&basket).unwrap().breakdown).unwrap();
    let it = Checkout(checkout);
    confirm(&f.shop, &it).await;
    assert_eq!(f.documents(&it).await, ["INV-2031-000001: 66.55 + 12.65"]);
}

#[tokio::test]
async fn each_refund_gets_one_credit_note_and_a_reversal_one_correction() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (it, payments) = (discounted(&f.shop, "10", "4.90"), FakePayments::of(&f.shop));
    confirm(&f.shop, &it).await;
    let unit = ItemQuantity { item_id: OrderItemId::of(it.id(), it.0.lines[0].product_id), quantity: 1 };
    let input = RefundOrderItems { items: vec![unit], ..RefundOrderItems::default() };
    payments.feature().refund_items(&f.shop.admin, it.id(), input).await.unwrap();
    payments.settle(&f.shop, &it).await;
    let mut expected = vec!["INV-2031-000001: 37.44 + 5.68", "CN-2031-000001: 7.55 + 1.44 for INV-2031-000001"];
    assert_eq!(f.documents(&it).await, expected, "a refund before the invoice");

    f.set(InvoiceTiming::Never);
    let rest = payments.refund_amount(&it, "34.13").await;
    payments.feature().sync(it.id()).await.unwrap();
    assert_eq!(f.documents(&it).await, expected, "a pending refund");
    expected.push("CN-2031-000002: 29.89 + 4.24 for INV-2031-000001");
    for _ in 0..2 {
        payments.settle(&f.shop, &it).await;
        assert_eq!(f.documents(&it).await, expected);
    }

    expected.push("INV-2031-000002: 29.89 + 4.24 for CN-2031-000002");
    payments.fail(&f.shop, &it, rest).await;
    assert_eq!(f.documents(&it).await, expected);
    f.execute("INSERT INTO orders.invoices_due SELECT id, ARRAY['invoice', 'refund'] FROM orders.orders").await;
    assert_eq!(f.documents(&it).await, expected, "queued again");
    let correction = f.of(&it).await.remove(3);
    assert_eq!((correction.kind, correction.refund_id), (InvoiceKind::Invoice, Some(rest)));

    let muted = "SELECT count(*) FROM orders.muted_occasions";
    assert_eq!(f.shop.number(muted).await, 0);
    payments.charge_back(&it, "1.00").await;
    payments.feature().sync(it.id()).await.unwrap();
    assert_eq!(f.documents(&it).await.len(), expected.len() + 1);
    assert_eq!(f.shop.number(muted).await, 1, "no email tells the customer that a chargeback was a refund");
}

#[tokio::test]
async fn the_credit_note_of_a_cancellation_has_the_units_that_were_left() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let payments = FakePayments::of(&f.shop);
    let units = async |it: &Checkout, position| {
        let xml = f.xml(it, position).await;
        Vec::from_iter(xml.split(r#"<ram:BilledQuantity unitCode="C62">"#).skip(1).map(|rest| rest[..1].to_owned()))
    };
    let (whole, reduced) = (discounted(&f.shop, "10", "4.90"), discounted(&f.shop, "10", "4.90"));
    for it in [&whole, &reduced] {
        confirm(&f.shop, it).await;
    }
    let unit = ItemQuantity { item_id: OrderItemId::of(reduced.id(), reduced.0.lines[0].product_id), quantity: 1 };
    let input = RefundOrderItems { items: vec![unit], ..RefundOrderItems::default() };
    payments.feature().refund_items(&f.shop.admin, reduced.id(), input).await.unwrap();
    payments.settle(&f.shop, &reduced).await;
    payments.refund_amount(&reduced, "5.00").await;
    for it in [&whole, &reduced] {
        f.shop.cancel(it, None).await.unwrap();
        payments.settle(&f.shop, it).await;
    }
    assert_eq!(units(&whole, 1).await, ["3", "1"]);
    assert_eq!(units(&reduced, 2).await, ["0", "0"], "a partial amount");
    assert_eq!(units(&reduced, 3).await, ["2", "0", "1", "0"], "the units, less that amount");
}

#[tokio::test]
async fn an_invoice_states_its_supply_or_an_advance_payment() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (paid, shipped) = (f.confirmed().await, f.shop.order_in(OrderStatus::Shipped).await);
    f.execute("UPDATE orders.timeline SET at = '2031-05-29T22:30:00Z' WHERE event = 'OrderConfirmed'").await;
    let (paid, shipped) = (f.xml(&paid, 0).await, f.xml(&shipped, 0).await);
    assert!(paid.contains("Advance payment, received on 30 May 2031"), "{paid}");
    assert!(shipped.contains("ActualDeliverySupplyChainEvent") && !shipped.contains("Advance"), "{shipped}");
}

#[tokio::test]
async fn an_invoice_keeps_the_logo_that_it_was_issued_with() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let url = format!("/pictures/{}.png", "a".repeat(64));
    let logo = include_bytes!("../../infrastructure/invoice/logo.png").as_slice();
    let picture = move || std::future::ready(([("content-type", "image/png"), ("etag", "\"a\"")], logo));
    let products = listen(Router::new().route(&url, get(picture))).await;
    let mut logos = LogoCopier::new(Arc::new(products_client::ProductsClient::http(&products).unwrap()));
    let mut orders = Vec::new();
    for logo_url in [url.clone(), url.replace("aaaa", "bbbb")] {
        f.settings.set(shop_settings::Shop { logo_url: Some(logo_url), ..(*f.settings.get()).clone() });
        orders.push(f.confirmed().await);
        logos.refresh(&f.shop.orders).await;
        f.issue_at(JUNE).await;
    }
    for (it, has_logo) in orders.iter().zip([true, false]) {
        let pdf = f.invoices.invoice_file(&f.shop.admin, f.of(it).await[0].id, Pdf, None).await.unwrap().bytes;
        assert_eq!(String::from_utf8_lossy(&pdf).contains("/Subtype /Image"), has_logo);
    }
}

#[tokio::test]
async fn the_settings_decide_which_orders_are_invoiced() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    assert_eq!(f.documents(&f.confirmed().await).await.len(), 1);

    f.set(InvoiceTiming::Shipment);
    let shipped = f.confirmed().await;
    assert!(f.documents(&shipped).await.is_empty());
    f.shop.orders.ship(&f.shop.admin, shipped.id(), ShipOrder::default()).await.unwrap();
    assert_eq!(f.documents(&shipped).await.len(), 1);

    f.settings.set(shop_settings::Shop::default());
    let (plain, mut unrated) = (f.confirmed().await, Checkout::new());
    unrated.0.charges = Some(Charges { included_tax: eur("3.91"), ..Charges::none(Currency::EUR) });
    confirm(&f.shop, &unrated).await;
    assert_eq!(f.shop.number("SELECT count(*) FROM orders.invoices_due").await, 0, "the seller is unknown");
    assert_eq!(refusal(f.invoices.issue_invoice(&f.shop.admin, plain.id()).await), "invoices_inactive");
    f.set(InvoiceTiming::Confirmation);
    assert_eq!(refusal(f.invoices.issue_invoice(&f.shop.admin, unrated.id()).await), "tax_rate_unknown");
    f.invoices.issue_invoice(&f.shop.admin, plain.id()).await.unwrap();
    assert_eq!(f.documents(&plain).await, ["INV-2031-000003: 24.48 + 0.00"]);
}

#[tokio::test]
async fn an_invoice_never_changes_and_outlives_its_address_order_and_account() {
    let config = OrdersConfig { addresses_kept_days: Some(0), kept_days: Some(400), ..default_config() };
    let f = Fixture::starting(config).await;
    f.set(InvoiceTiming::Confirmation);
    let (orders, it) = (&f.shop.orders, f.shop.order_in(OrderStatus::Delivered).await);
    f.execute(
        "UPDATE orders.orders SET created_at = now() - interval '2 years', updated_at = now() - interval '2 years'",
    )
    .await;
    let erase = async || (orders.forget_addresses().await.unwrap(), orders.prune(vec![it.id()]).await.unwrap());
    assert_eq!(erase().await, (0, 0), "the invoice is due");
    f.issue_at(JUNE).await;
    let id = f.of(&it).await[0].id;
    let download = async || f.invoices.invoice_file(&f.shop.admin, id, Xml, None).await.unwrap().bytes;
    let original = download().await;
    assert!(String::from_utf8_lossy(&original).contains("Ada Lovelace"));

    for sql in ["UPDATE orders.invoices SET buyer_name = ''", "DELETE FROM orders.invoices"] {
        let error = f.shop.owner.batch_execute(sql).await.unwrap_err();
        assert_eq!(error.as_db_error().unwrap().message(), "an issued invoice cannot be changed or deleted");
    }
    assert_eq!(erase().await, (1, 1));
    f.is_closed.store(true, Ordering::SeqCst);
    f.settings.set(shop_settings::Shop::default());
    assert_eq!(download().await, original);
}

#[tokio::test]
async fn the_buyer_gets_the_pdf_by_email_and_with_the_order_link() {
    let f = Fixture::starting(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
    f.set(InvoiceTiming::Confirmation);
    let mut it = Checkout::new();
    it.0.language = Some(Language::German);
    confirm(&f.shop, &it).await;
    f.issue_at(JUNE).await;

    let mut server =
        crate::orders::emails::deliver(&f.shop, keys(), FakePayments::of(&f.shop), f.settings.clone()).await;
    let email = server.next_email().await;
    assert_eq!(email.subject, "Bestellung P-100001 bestätigt");
    assert_eq!(email.attachments, [("INV-2031-000001.pdf".to_owned(), "application/pdf".to_owned())]);

    let token = email.text.split("#token=").nth(1).unwrap().lines().next().unwrap();
    let (anonymous, stranger) = (Caller::anonymous(it.0.correlation_id), f.shop.shopper());
    let linked = f.links.open(&anonymous, it.id(), OpenLink { token: token.to_owned() }).await.unwrap();
    let id = linked.invoices[0].id;
    assert!(f.invoices.invoice_file(&anonymous, id, Pdf, Some(token)).await.unwrap().bytes.starts_with(b"%PDF"));
    let of_another_order = orders::after_sale::links::sign(&keys(), domain::OrderId::new(), EMAIL, Utc::now());
    for token in [None, Some(of_another_order.as_str())] {
        assert_eq!(refusal(f.invoices.invoice_file(&stranger, id, Pdf, token).await), "invoice_not_found");
    }
    f.is_closed.store(true, Ordering::SeqCst);
    assert_eq!(refusal(f.invoices.invoice_file(&anonymous, id, Pdf, Some(token)).await), "invoice_not_found");
}

/// Prices one unit per tax class at 11.00, including 10 % tax unless it is a gift card.
fn priced(classes: &[&str]) -> Checkout {
    let (mut checkout, mut lines) = (Checkout::new().0, Vec::new());
    checkout.lines.truncate(classes.len());
    for (line, &class) in checkout.lines.iter_mut().zip(classes) {
        (line.quantity, line.unit_price) = (1, eur("11"));
        let is_goods = class != GIFT_CARD_TAX_CLASS;
        lines.push(Line {
            product_id: line.product_id,
            group_id: None,
            category_ids: Vec::new(),
            unit_price: line.unit_price,
            quantity: 1,
            on_sale: false,
            priced_by_staff: false,
            weight_grams: 0,
            requires_shipping: is_goods,
            tax_class: Some(class.to_owned()),
            rate: is_goods.then(|| AppliedRate::plain("10".parse().unwrap())),
            shipping_rate: None,
        });
    }
    let basket = Basket {
        currency: Currency::EUR,
        lines: &lines,
        discounts: &[],
        shipping: None,
        tax_included: true,
        shipping_tax: ShippingTax::Proportional,
    };
    let breakdown = pricing::price(&basket).unwrap().breakdown;
    checkout.charges = Some(Charges::none(Currency::EUR));
    pricing::attach(&mut checkout, breakdown).unwrap();
    Checkout(checkout)
}

#[tokio::test]
async fn an_edit_gets_its_own_invoice_and_its_own_day_in_the_books() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (it, payments) = (discounted(&f.shop, "10", "4.90"), FakePayments::of(&f.shop));
    confirm(&f.shop, &it).await;
    f.execute("UPDATE orders.sales SET sold_at = now() - interval '10 days'").await;
    let ended = summary(&f.shop, around(10)).await;

    let edits = Edits::new(f.shop.orders.clone(), Catalogue::new(), Catalogue::new(), payments.clone(), keys());
    let product_id = it.0.lines[0].product_id;
    let remove = vec![ItemQuantity { item_id: OrderItemId::of(it.id(), product_id), quantity: 1 }];
    let swap = EditOrder { add: vec![at_price(product_id, 1, "11")], remove, ..EditOrder::default() };
    edits.edit_order(&f.shop.admin, it.id(), swap).await.unwrap();
    assert!(f.xml(&it, 0).await.contains("Paid in full by card"));
    let added = f.xml(&it, 1).await;
    assert!(added.contains("DuePayableAmount>2.01") && added.contains("to invoice INV-2031-000001"), "{added}");

    payments.settle(&f.shop, &it).await;
    assert_eq!(summary(&f.shop, around(10)).await, ended);
    let (orders, amounts) = summary(&f.shop, around(0)).await;
    assert_eq!((orders, &*amounts.join(" ")), (0, "2.45 0.00 0.00 2.45 0.00 -0.44 2.01"));
    let columns = ["status", "invoice_number", "tax_percent", "gross"];
    assert_eq!(file(&f.shop, Book::Orders, around(0), &columns).await, ["edit INV-2031-000002 10 11.00"]);

    f.shop.cancel(&it, None).await.unwrap();
    payments.settle(&f.shop, &it).await;
    let expected = [
        "INV-2031-000001: 37.44 + 5.68",
        "INV-2031-000002: 10.00 + 1.00",
        "CN-2031-000001: 7.55 + 1.44 for INV-2031-000001",
        "CN-2031-000002: 39.89 + 5.24 for INV-2031-000001",
    ];
    assert_eq!(f.documents(&it).await, expected);
    assert!(f.xml(&it, 3).await.contains("also corrects invoice INV-2031-000002"));
}

#[tokio::test]
async fn a_sold_gift_card_is_invoiced_but_is_neither_taxed_nor_revenue() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (it, payments) = (priced(&["tea", GIFT_CARD_TAX_CLASS]), FakePayments::of(&f.shop));
    confirm(&f.shop, &it).await;
    assert_eq!(summary(&f.shop, around(0)).await.1, ["10.00", "0.00", "0.00", "10.00", "0.00", "1.00", "11.00"]);
    payments.refund_amount(&it, "22.00").await;
    payments.settle(&f.shop, &it).await;
    assert_eq!(summary(&f.shop, around(0)).await.1, ["10.00", "0.00", "10.00", "0.00", "0.00", "0.00", "0.00"]);

    f.shop.orders.issue_due_invoices(Utc::now()).await.unwrap();
    let rows = async |book| file(&f.shop, book, around(0), &["vat_category", "gross"]).await;
    assert_eq!([rows(Book::Orders).await, rows(Book::Refunds).await], [["S 11.00"], ["S -11.00"]]);
    assert_eq!(rows(Book::Invoices).await, ["S 11.00", " 11.00", "S -11.00", " -11.00"]);
    assert!(f.xml(&it, 0).await.contains("Gift card, taxed when it is spent"));
}

#[tokio::test]
async fn an_order_of_only_gift_cards_is_invoiced_without_a_parcel() {
    let f = Fixture::open(InvoiceTiming::Shipment).await;
    for (it, invoices) in [(priced(&[GIFT_CARD_TAX_CLASS]), 1), (priced(&["tea", GIFT_CARD_TAX_CLASS]), 0)] {
        confirm(&f.shop, &it).await;
        assert_eq!(f.documents(&it).await.len(), invoices);
    }
}

#[tokio::test]
async fn the_invoice_of_an_unpaid_order_states_what_is_due() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let mut it = priced(&["tea"]);
    it.0.payment_method = "cash_on_delivery".to_owned();
    it.0.metadata.entries = domain::Metadata::from_iter([("po", " R&D 4711")]);
    let field = FieldDefinition::new(FieldOwner::Order, "po", domain::FieldType::Text, "Your reference");
    let fields = vec![FieldDefinition { buyer_reference: true, ..field }];
    f.settings.set(shop_settings::Shop { fields, ..(*f.settings.get()).clone() });
    let (order_id, payment_id) = (it.id(), domain::PaymentId::new());
    let event = events::PaymentProcessed {
        order_id,
        payment_id,
        amount: eur("0"),
        balance_due: Some(eur("11")),
        test: false,
        held: None,
    };
    for event in [it.initiated(), it.reserved(), events::Draft::new(&event, 1, it.0.correlation_id, "payments")] {
        f.shop.deliver_events(vec![event]).await;
    }
    let xml = f.xml(&it, 0).await;
    assert!(xml.contains("Amount due on delivery: 11.00") && !xml.contains("Advance payment"), "{xml}");
    assert!(xml.contains("<ram:BuyerReference>R&amp;D 4711<"), "{xml}");
    let quoted = "SELECT count(*) FROM orders.invoices WHERE document #>> '{buyer_reference,printed}' = '“R&D 4711”'";
    assert_eq!(f.shop.number(quoted).await, 1);
    assert_eq!(file(&f.shop, Book::Orders, around(0), &["payment_method"]).await, ["cash_on_delivery"]);
}

#[tokio::test]
async fn reverse_charge_reaches_the_invoices_and_the_books_also_after_an_edit() {
    let f = Fixture::open(InvoiceTiming::Confirmation).await;
    let (mut it, payments) =
        (crate::orders::prices::with_ebook(&f.shop, discounted(&f.shop, "10", "4.90")), FakePayments::of(&f.shop));
    let net = pricing::reverse_charge::apply(
        &it.0.lines,
        pricing::breakdown_of(&it.0).unwrap(),
        pricing::reverse_charge::ALL,
    )
    .unwrap();
    let product_id = it.0.lines[0].product_id;
    (it.0.lines[0].unit_price, it.0.lines[1].unit_price) = (eur("8.39"), eur("11.68"));
    pricing::attach(&mut it.0, net).unwrap();
    let vat = json!({
        "buyer": {"vat_id": "FR40303265045", "verified": true, "checked_at": JUNE, "name": "Ada Lovelace"},
        "exchange_rate": {"currency": "DKK", "rate": "0.134"},
        "gross_prices": [{"product_id": product_id, "unit_price": eur("9.99"), "percent": "19"}],
    });
    it.0.vat = serde_json::from_value(vat).unwrap();
    confirm(&f.shop, &it).await;
    let (_, placed) = f.shop.events_of(&it).await.into_iter().find(|(name, _)| name == "OrderPlaced").unwrap();
    assert_eq!(placed["payload"]["lines"][0]["unit_price"]["amount"], "9.99", "the reservation checks this price");

    let edits = Edits::new(f.shop.orders.clone(), Catalogue::new(), Catalogue::new(), payments.clone(), keys());
    let remove = vec![ItemQuantity { item_id: OrderItemId::of(it.id(), product_id), quantity: 1 }];
    let swap = EditOrder { add: vec![at_price(product_id, 1, "10")], remove, ..EditOrder::default() };
    edits.edit_order(&f.shop.admin, it.id(), swap).await.unwrap();
    payments.settle(&f.shop, &it).await;
    for position in 0..3 {
        let xml = f.xml(&it, position).await;
        for text in ["CategoryCode>K<", "FR40303265045", "DE123456789", "TaxCurrencyCode>DKK"] {
            assert!(xml.contains(text), "{text}: {xml}");
        }
    }
    assert_eq!(file(&f.shop, Book::Refunds, around(0), &["vat_category", "gross"]).await, ["K -7.55"]);
    let rows = f.shop.client().await.tax_report(&f.shop.admin, around(0)).await.unwrap().rows;
    let rows = Vec::from_iter(rows.iter().map(|row| (row.category_code().unwrap(), row.gross)));
    assert_eq!(rows, [("AE", eur("10.51")), ("K", eur("29.37"))]);

    f.execute("UPDATE orders.orders SET shipping_address = NULL").await;
    let check = f.shop.order(&it).await.vat_id_check.unwrap();
    assert_eq!((check.checked_at, check.name), (at(JUNE), None));
    assert_eq!(f.shop.number("SELECT count(*) FROM orders.saga_states WHERE payload -> 'vat' ? 'buyer'").await, 0);
}
