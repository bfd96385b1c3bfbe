//! The sales summary, the CSV files, and refunds in the tax report.

use chrono::{Days, NaiveDate, Utc};
use domain::{Money, OrderStatus};
use orders_client::books::{Book, BookQuery, BooksApi};
use orders_client::breakdown::SalesDimension;
use orders_client::tax_report::{TaxPeriod, TaxReportApi};
use serde_json::{Value, json};
use tokio_postgres::SimpleQueryMessage;
use uuid::Uuid;

use crate::orders::breakdown::{assert_adds_up, rows};
use crate::orders::prices::{confirm, discounted};
use crate::orders::support::{Checkout, Shop, eur};

/// Returns the three days around the day that is `days_ago`.
pub fn around(days_ago: u64) -> TaxPeriod {
    let day = Utc::now().date_naive() - Days::new(days_ago);
    TaxPeriod { from: day - Days::new(1), to: day + Days::new(1) }
}

/// Records `count` refunds that have just succeeded, each for one unit of the first line.
pub async fn refund_units(shop: &Shop, it: &Checkout, count: i32) {
    let sql = "WITH refunds AS (
            INSERT INTO orders.order_refunds (id, order_id, kind, status, amount, tax, currency, reason, created_at, succeeded_at)
            SELECT gen_random_uuid(), $1::uuid, 'items', 'succeeded', 8.99, 1.44, 'EUR', '=1+1', now(), now()
            FROM generate_series(1, $3::int) RETURNING id)
        INSERT INTO orders.order_refund_parts (refund_id, position, product_id, quantity, gross, tax, currency, tax_percent, tax_category)
        SELECT id, 0, $2::uuid, 1, 8.99, 1.44, 'EUR', 19, 'S' FROM refunds";
    shop.owner.execute(sql, &[&it.id(), &it.0.lines[0].product_id, &count]).await.unwrap();
}

/// Stores `count` credit notes. Only the first is for one of the order's refunds.
async fn credit(shop: &Shop, it: &Checkout, count: i32, day: NaiveDate) {
    let rate = json!({"percent": "19", "category": "standard"});
    let document = json!({
        "version": 1, "kind": "credit_note", "number": "CN-1", "issued_on": day, "order_number": "P-100001",
        "ordered_on": day, "language": "en", "currency": "EUR", "tax_included": true, "seller": {},
        "buyer": {"name": "Ada"}, "shipping": [], "payment": "card", "corrects": {"number": "INV-1", "issued_on": day},
        "lines": [{"name": "Tea", "quantity": 1, "gross": eur("8.99"), "tax": eur("1.44"), "discount": eur("0"), "rate": rate}],
    });
    let sql = "INSERT INTO orders.invoices (id, kind, series, sequence, number, issued_on, order_id, order_number, user_id,
                refund_id, corrects_number, buyer_name, currency, net, tax, total, document)
        SELECT gen_random_uuid(), 'credit_note', 'CN', nth, 'CN-' || nth, $3::date, $1::uuid, 'P-100001', gen_random_uuid(),
               coalesce((SELECT id FROM orders.order_refunds WHERE nth = 1 AND order_id = $1 LIMIT 1), gen_random_uuid()),
               'INV-1', 'Ada', 'EUR', 7.55, 1.44, 8.99, $4::jsonb
        FROM generate_series(1, $2::int) AS nth";
    shop.owner.execute(sql, &[&it.id(), &count, &day, &document]).await.unwrap();
}

/// Reads all pages of a file, and returns these columns of each row, joined by spaces.
pub async fn file(shop: &Shop, book: Book, period: TaxPeriod, columns: &[&str]) -> Vec<String> {
    let http = shop.client().await;
    let mut query = BookQuery { from: period.from, to: period.to, decimal: None, after: None };
    let mut text = String::new();
    loop {
        let page = http.book_page(&shop.admin, book, query).await.unwrap();
        text.push_str(&page.csv);
        query.after = page.next;
        if page.next.is_none() {
            break;
        }
    }
    let mut reader = csv::Reader::from_reader(text.strip_prefix('\u{feff}').unwrap().as_bytes());
    let heading = reader.headers().unwrap().clone();
    let positions: Vec<usize> = columns.iter().map(|name| heading.iter().position(|it| it == *name).unwrap()).collect();
    let cells = |row: csv::StringRecord| positions.iter().map(|at| &row[*at]).collect::<Vec<_>>().join(" ");
    reader.records().map(|row| cells(row.unwrap())).collect()
}

/// Returns the number of orders and the amounts from gross sales to the total, after comparing them with the tax report.
pub async fn summary(shop: &Shop, period: TaxPeriod) -> (i64, [String; 7]) {
    let http = shop.client().await;
    let it = http.sales_summary(&shop.admin, period.into()).await.unwrap().remove(0);
    assert_adds_up(shop, period).await;
    let rows = http.tax_report(&shop.admin, period).await.unwrap().rows;
    assert_eq!(Money::sum(it.tax.currency(), rows.iter().map(|row| row.tax)).unwrap(), it.tax);
    assert_eq!(Money::sum(it.tax.currency(), rows.iter().map(|row| row.gross)).unwrap(), it.total);
    (
        it.orders,
        [it.gross_sales, it.discounts, it.refunds, it.net_sales, it.shipping, it.tax, it.total].map(Money::amount),
    )
}

#[tokio::test]
async fn the_summary_the_tax_report_and_the_files_agree() {
    let shop = Shop::open().await;
    let (it, unpaid) = (discounted(&shop, "10", "4.90"), discounted(&shop, "10", "4.90"));
    confirm(&shop, &it).await;
    shop.place(&unpaid).await;
    refund_units(&shop, &it, 1).await;
    credit(&shop, &it, 1, Utc::now().date_naive()).await;

    let until = Some(chrono::Utc::now() - chrono::TimeDelta::hours(1));
    let earlier = orders_client::books::SalesPeriod { until, ..around(0).into() };
    assert!(
        shop.client().await.sales_summary(&shop.admin, earlier).await.unwrap().is_empty(),
        "later sales do not count"
    );
    let (orders, amounts) = summary(&shop, around(0)).await;
    assert_eq!(orders, 1);
    assert_eq!(amounts, ["36.86", "3.69", "7.55", "25.62", "4.27", "4.24", "34.13"]);
    let report = shop.client().await.tax_report(&shop.admin, around(0)).await.unwrap();
    assert!(
        report.csv.ends_with("GB,,19,S,EUR,17.93,3.40,21.33,1,,17.93\nGB,,7,S,EUR,11.96,0.84,12.80,1,,11.96\n"),
        "{}",
        report.csv
    );

    let amounts = ["currency", "tax_percent", "net", "tax", "gross"];
    let sold = file(&shop, Book::Orders, around(0), &amounts).await;
    assert_eq!(sold, ["EUR 19 25.48 4.84 30.32", "EUR 7 11.96 0.84 12.80"]);
    for book in [Book::Refunds, Book::Invoices] {
        assert_eq!(file(&shop, book, around(0), &amounts).await, ["EUR 19 -7.55 -1.44 -8.99"]);
        assert_eq!(file(&shop, book, around(0), &["document_number", "order_id"]).await, [format!("CN-1 {}", it.id())]);
    }
    let number = shop.order(&it).await.number_or_short();
    assert_eq!(file(&shop, Book::Refunds, around(0), &["order_number", "reason"]).await, [format!("{number} '=1+1")]);
}

#[tokio::test]
async fn sales_are_split_by_product_discount_and_customer_until_their_order_is_deleted() {
    use SalesDimension::{Category, CustomerType, Discount, Product, Variant};
    let shop = Shop::open().await;
    let (first, second) = (discounted(&shop, "10", "4.90"), discounted(&shop, "10", "4.90"));
    confirm(&shop, &first).await;
    confirm(&shop, &second).await;
    refund_units(&shop, &first, 1).await;
    let sql = "UPDATE orders.orders SET user_id = $1,
        price_details = jsonb_set(price_details, '{discounts,0,id}', to_jsonb($2::uuid))";
    shop.owner.execute(sql, &[&first.0.user_id, &Uuid::from_u128(1)]).await.unwrap();
    let of = |by| rows(&shop, by, around(0));
    assert_eq!(of(Product).await, ["Morning Coffee 5 50.36 5.04 7.55 37.77", "Evening Tea 2 23.36 2.34 0.00 21.02"]);
    assert_eq!(of(Category).await, ["- 7 73.72 7.38 7.55 58.79"]);
    assert_eq!(of(Discount).await, ["SALE 2 73.72 7.38 7.55 58.79"]);
    let sql = r#"UPDATE orders.orders SET price_details = jsonb_set(price_details, '{discounts,0,name}', '"Spring"')"#;
    shop.owner.execute(sql, &[]).await.unwrap();
    assert_eq!(of(Discount).await, ["Spring 2 73.72 7.38 7.55 58.79"]);
    assert_eq!(of(CustomerType).await, ["RETURNING 1 36.86 3.69 0.00 33.17", "NEW 1 36.86 3.69 7.55 25.62"]);
    assert!(assert_adds_up(&shop, around(0)).await.is_empty());

    shop.owner.execute("DELETE FROM orders.orders WHERE id = $1", &[&first.id()]).await.unwrap();
    assert_eq!(assert_adds_up(&shop, around(0)).await, [Product, Variant, Category, Discount, CustomerType]);
}

#[tokio::test]
async fn a_refund_and_its_reversal_count_on_their_own_days() {
    let shop = Shop::open().await;
    let it = discounted(&shop, "10", "4.90");
    confirm(&shop, &it).await;
    refund_units(&shop, &it, 1).await;
    let sql = "UPDATE orders.order_refunds
        SET status = 'failed', succeeded_at = now() - interval '20 days', failed_at = now() - interval '10 days'";
    shop.owner.batch_execute(sql).await.unwrap();
    for (days_ago, total) in [(20, "-8.99"), (10, "8.99"), (0, "43.12")] {
        assert_eq!(summary(&shop, around(days_ago)).await.1[6], total);
    }
    let both = TaxPeriod { from: around(20).from, to: around(0).to };
    assert_eq!(file(&shop, Book::Refunds, both, &["type", "gross"]).await, ["refund -8.99", "reversal 8.99"]);
}

#[tokio::test]
async fn a_sale_counts_from_its_payment_until_its_refund() {
    let shop = Shop::open().await;
    shop.order_in(OrderStatus::Cancelled).await;
    let it = shop.order_in(OrderStatus::InventoryReserved).await;
    shop.owner.batch_execute("UPDATE orders.orders SET created_at = now() - interval '5 days'").await.unwrap();
    shop.deliver_events(vec![it.processed()]).await;
    shop.cancel(&it, None).await.unwrap();
    for event in [it.refunded(), it.released()] {
        shop.deliver_events(vec![event]).await;
    }
    assert!(file(&shop, Book::Orders, around(5), &["status"]).await.is_empty());
    assert_eq!(file(&shop, Book::Orders, around(0), &["status", "gross"]).await, ["cancelled 24.48"]);
    assert_eq!(summary(&shop, around(0)).await.1[6], "24.48");
    refund_units(&shop, &it, 1).await;
    assert_eq!(summary(&shop, around(0)).await.1[6], "15.49");
}

/// Returns the most rows that one step of an executed plan has read from a table.
fn most_rows_read(node: &Value) -> f64 {
    let number = |key: &str| node[key].as_f64().unwrap_or_default();
    let rows = (number("Actual Rows") + number("Rows Removed by Filter")) * number("Actual Loops");
    let own = if node["Relation Name"].is_string() { rows } else { 0.0 };
    node["Plans"].as_array().into_iter().flatten().map(most_rows_read).fold(own, f64::max)
}

#[tokio::test]
async fn a_page_reads_only_its_own_rows() {
    let shop = Shop::open().await;
    // Autovacuum could analyse the tables in the middle of the set-up, while all refunds have the same time.
    for table in ["sales", "order_refunds", "invoices"] {
        shop.owner.batch_execute(&format!("ALTER TABLE orders.{table} SET (autovacuum_enabled = off)")).await.unwrap();
    }
    let it = shop.order_in(OrderStatus::Confirmed).await;
    refund_units(&shop, &it, 5000).await;
    credit(&shop, &it, 5000, Utc::now().date_naive()).await;
    let more = "SET search_path = orders;
        INSERT INTO sales (order_id, sold_at, test, payment_method, currency, goods, discounts, tax, total)
        SELECT gen_random_uuid(), now(), false, 'card', 'EUR', 1, 0, 0, 1 FROM generate_series(1, 5000);
        UPDATE order_refunds SET succeeded_at = now() - random() * interval '1 hour'";
    shop.owner.batch_execute(more).await.unwrap();
    let (start, end) = (Utc::now() - Days::new(1), Utc::now() + Days::new(1));
    for statistics in ["", "ANALYZE sales, order_refunds, invoices"] {
        shop.owner.batch_execute(statistics).await.unwrap();
        for name in ["BOOK_ORDERS", "BOOK_REFUNDS", "BOOK_INVOICES"] {
            let (_, sql) = orders::statements().into_iter().find(|(known, _)| *known == name).unwrap();
            let script = format!(
                "PREPARE page AS {sql};
                 EXPLAIN (ANALYZE, FORMAT JSON) EXECUTE page ('{start}', '{end}', true, '{}', 500); DEALLOCATE page",
                Uuid::nil()
            );
            let plan = shop.owner.simple_query(&script).await.unwrap().into_iter().find_map(|message| match message {
                SimpleQueryMessage::Row(row) => serde_json::from_str::<Value>(row.get(0)?).ok(),
                _ => None,
            });
            let plan = &plan.unwrap()[0]["Plan"];
            assert!((500.0..600.0).contains(&most_rows_read(plan)), "{name} {statistics}: {plan}");
        }
    }
    assert_eq!(file(&shop, Book::Orders, around(0), &["order_id"]).await.len(), 5001);
}

#[tokio::test]
async fn pages_contain_each_entry_once() {
    let shop = Shop::open().await;
    let it = shop.order_in(OrderStatus::Confirmed).await;
    refund_units(&shop, &it, 501).await;
    credit(&shop, &it, 200, Utc::now().date_naive()).await;
    for (book, count) in [(Book::Refunds, 501), (Book::Invoices, 200)] {
        let rows = file(&shop, book, around(0), &["refund_id"]).await;
        let distinct: std::collections::BTreeSet<Uuid> = rows.iter().map(|id| id.parse().unwrap()).collect();
        assert_eq!((rows.len(), distinct.len()), (count, count));
    }
}
