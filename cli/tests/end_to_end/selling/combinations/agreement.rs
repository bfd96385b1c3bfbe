//! Every place that states an order's amounts must agree with the current order.

use std::collections::HashMap;

use chrono::{Days, Utc};
use serde_json::{Value, json};

use super::cases::{Afterwards, Book, Discount, Payment};
use super::order::Order;
use super::store::{FILE, Store};
use super::{amounts, get, held, list, minor, sum, tax, text, until};

fn same<T: PartialEq + std::fmt::Debug>(source: &str, stated: T, current: T) -> Result<(), String> {
    if stated == current { Ok(()) } else { Err(format!("{source}: {stated:?}, but the current order has {current:?}")) }
}

/// Compares the API, the invoices less credit notes, the customer's total, the webhooks and the downloads.
pub async fn of_order(order: &Order<'_>) {
    let current = &order.settled().await["current"];
    let (total, kept) = (minor(&current["total"]), minor(&current["paid"]) - minor(&current["refunded"]));
    assert_eq!(total, kept + minor(&current["due"]) + held(&current["held"]), "{current}");
    assert_eq!(total, ["subtotal", "shippingTotal", "taxTotal"].iter().map(|part| minor(&current[part])).sum::<i64>());
    of_downloads(order, current).await;

    let fields = "balanceDue { amount } customerRecord { id } invoices { kind total { amount } tax { amount } }
        current { taxLines { amount { amount } } }";
    until(|| async {
        let read = order.read(fields).await;
        same("the balance", &read["balanceDue"], &current["due"])?;
        same("the tax lines", sum(&read["current"]["taxLines"], "amount"), tax(current))?;

        let sign = |document: &Value| if document["kind"] == "INVOICE" { 1 } else { -1 };
        let invoiced = |field: &str| list(&read["invoices"]).iter().map(|it| sign(it) * minor(&it[field])).sum::<i64>();
        // The invoice follows the capture.
        let to_invoice = if current["held"].is_null() { [total, tax(current)] } else { [0, 0] };
        same("the invoices", [invoiced("total"), invoiced("tax")], to_invoice)?;

        let id = read["customerRecord"].get("id").ok_or("the order has no customer")?;
        let customer = get(&order.store.admin, &format!("customer(id: {id}) {{ totalSpent {{ amount }} }}")).await;
        same("the customer's total", list(&customer["totalSpent"]).iter().map(minor).sum(), kept)?;

        // Deliveries can overtake each other, so a receiver keeps the highest version.
        let webhooks: Vec<Value> = {
            let sent = order.store.sent.lock().expect("not poisoned");
            sent.webhooks.iter().filter(|data| data["id"] == order.id).cloned().collect()
        };
        let newest = webhooks.iter().max_by_key(|data| data["version"].as_i64()).ok_or("no webhook has arrived")?;
        let of_apps = if order.case.discount == Discount::ByApp { 2 } else { 0 };
        same("the webhook's discounts", newest["appDiscounts"].as_array().map_or(0, Vec::len), of_apps)?;
        let figures = |it: &Value| {
            (["total", "paid", "refunded", "due"].map(|field| minor(&it[field])), held(&it["held"]), tax(it))
        };
        same("the webhook", figures(&newest["current"]), figures(current))
    })
    .await;
}

/// The file is offered exactly while the order has the download and its checkout is paid. The balance of an
/// edit does not close it.
async fn of_downloads(order: &Order<'_>, current: &Value) {
    let is_due = order.case.payment == Payment::Later && minor(&current["due"]) > 0;
    let has_access = order.case.book != Book::Paper && !list(&current["items"]).is_empty() && !is_due;
    let read = order.read("downloads { url }").await;
    assert_eq!(list(&read["downloads"]).len(), usize::from(has_access), "{read} for {current}");
    for download in list(&read["downloads"]) {
        let response = order.store.shop.client().download(text(&download["url"])).await;
        assert_eq!(response.text().await.expect("a file"), FILE);
    }
}

/// Sends the confirmation again, and compares its total and its sizes.
pub async fn of_email(order: &Order<'_>) {
    if order.case.afterwards == Afterwards::Cancellation {
        return;
    }
    let (admin, history) = (&order.store.admin, format!("orderHistory(orderId: {}) {{ kind text emailId }}", order.id));
    let id = until(|| async {
        let entries = get(admin, &history).await;
        let sent = list(&entries).iter().find(|it| it["text"] == "order_confirmed" && it["kind"] == "email.sent");
        sent.map(|it| it["emailId"].clone()).ok_or_else(|| format!("no confirmation was sent: {entries}"))
    })
    .await;
    admin.mutate("ResendOrderEmail", "", json!({"orderId": order.id, "emailId": id})).await;
    let body = until(|| async {
        let sent = order.store.sent.lock().expect("not poisoned");
        let own = sent.emails.iter().filter(|email| email.to.contains(&order.email));
        let second = own.filter(|email| email.subject.contains("confirmed")).nth(1);
        second.map(|email| email.text.clone()).ok_or_else(|| "the confirmation was not sent again".to_owned())
    })
    .await;

    let read = order.read("items { name } current { total { amount } items { item { name } } }").await;
    let total = body.lines().find(|line| line.starts_with("Total")).unwrap_or_default();
    let digits: String = total.chars().filter(char::is_ascii_digit).collect();
    assert_eq!(digits.parse::<i64>(), Ok(minor(&read["current"]["total"])), "{body}");
    assert_eq!(body.contains("Loyalty points"), order.case.discount == Discount::ByApp, "{body}");
    for item in list(&read["items"]) {
        let is_current = list(&read["current"]["items"]).iter().any(|line| line["item"] == *item);
        assert_eq!(body.contains(text(&item["name"])), is_current, "{item} in {body}");
    }
}

/// Compares the files of the books per order, and the summary and the tax report per currency.
pub async fn of_books(store: &Store, orders: &[Order<'_>]) {
    let (today, admin) = (Utc::now().date_naive(), &store.admin);
    let (from, to) = (today - Days::new(1), today + Days::new(1));
    let mut currents = Vec::new();
    for order in orders {
        let read = order.read(&format!("current {{ {} }}", amounts("total taxTotal includedTax"))).await;
        currents.push((order, [minor(&read["current"]["total"]), tax(&read["current"])]));
    }
    let mut by_currency = Sums::default();
    for (order, current) in &currents {
        by_currency.add(order.case.currency.code(), *current);
    }
    let (period, figures) = (format!(r#"from: "{from}", to: "{to}""#), "{ amount currencyCode } tax { amount }");
    until(|| async {
        let mut booked = Sums::default();
        for file in ["orders", "refunds"] {
            let response = admin.book_file(&format!("{file}.csv?from={from}&to={to}")).await;
            booked.add_file(&response.text().await.expect("a file"));
        }
        for (order, current) in &currents {
            same(&format!("the books of {:?}", order.case), booked.0.get(text(&order.id)), Some(current))?;
        }
        let summary = get(admin, &format!("salesSummary({period}) {{ gross: total {figures} }}")).await;
        same("the sales summary", &Sums::of_report(&summary), &by_currency)?;
        let sales = amounts("grossSales discounts refunds netSales");
        let booked = get(admin, &format!("salesSummary({period}) {{ {sales} }}")).await;
        for by in
            ["PRODUCT", "VARIANT", "CATEGORY", "COUNTRY", "DISCOUNT", "PAYMENT_METHOD", "CUSTOMER_TYPE", "DAY", "HOUR"]
        {
            let fields = format!("rows {{ name {sales} }} unassigned {{ {sales} }}");
            let tables = get(admin, &format!("salesBreakdown(by: {by}, {period}, first: 1000) {{ {fields} }}")).await;
            let has_points = by == "DISCOUNT" && orders.iter().any(|order| order.case.discount == Discount::ByApp);
            same("the name of an app's discount", tables.to_string().contains("Loyalty points"), has_points)?;
            same(by, list(&tables).len(), list(&booked).len())?;
            for (table, books) in list(&tables).iter().zip(list(&booked)) {
                same(by, &table["unassigned"], &Value::Null)?;
                for figure in ["grossSales", "discounts", "refunds", "netSales"] {
                    same(&format!("{figure} by {by}"), sum(&table["rows"], figure), minor(&books[figure]))?;
                }
            }
        }
        let report = get(admin, &format!("taxReport({period}) {{ rows {{ gross {figures} }} }}")).await;
        same("the tax report", &Sums::of_report(&report["rows"]), &by_currency)
    })
    .await;
}

/// Gross amounts and their tax, by order or by currency.
#[derive(Debug, Default, PartialEq)]
struct Sums(HashMap<String, [i64; 2]>);

impl Sums {
    fn add(&mut self, key: &str, [gross, tax]: [i64; 2]) {
        let sums = self.0.entry(key.to_owned()).or_default();
        *sums = [sums[0] + gross, sums[1] + tax];
    }

    /// No cell of this shop's files has a comma.
    fn add_file(&mut self, csv: &str) {
        let heading = csv.lines().next().expect("a heading");
        for line in csv.lines().skip(1) {
            let cells: HashMap<&str, &str> = heading.split(',').zip(line.split(',')).collect();
            self.add(cells["order_id"], ["gross", "tax"].map(|column| minor(&json!({"amount": cells[column]}))));
        }
    }

    fn of_report(rows: &Value) -> Sums {
        let mut sums = Sums::default();
        for row in list(rows) {
            sums.add(text(&row["gross"]["currencyCode"]), [minor(&row["gross"]), minor(&row["tax"])]);
        }
        sums
    }
}
