//! Jobs whose records another service owns: batches, resumption, permissions and the move report.

use std::sync::{Arc, Mutex};

use cart_client::CartClient;
use domain::UserId;
use orders_client::imported::{ImportCustomers, ImportOrders, ImportedAccounts, OrderImportApi};
use products_client::imports::{ImportKind, ImportOptions, ImportStatus, ImportsApi, LineKind, MoveReportKind};
use service::imports::{Effect, MAX_BYTES, Outcome, Outcomes};
use service::jobs::Jobs;
use service::{Api, Caller, Claims, Error, PageQuery, Permission, Role, async_methods};
use shop_import::Owners;
use tokio_util::sync::CancellationToken;

use super::Importer;
use crate::products::support::Shop;

/// Accepts all orders but `#broken`, and no customers, like a release that lacks the operation.
#[derive(Default)]
pub(super) struct Orders {
    /// The sizes of the batches that were not dry runs.
    batches: Mutex<Vec<usize>>,
    /// Cancelled at the first import of `#crash`, which never returns.
    crash: CancellationToken,
}

#[async_methods]
impl OrderImportApi for Orders {
    async fn import_customers(&self, _: &Caller, _: ImportCustomers) -> Result<Outcomes, Error> {
        Err(Error::not_found("not_found", "no endpoint matches this path"))
    }

    async fn imported_emails(&self, _: &Caller, input: ImportedAccounts) -> Result<Vec<String>, Error> {
        Ok(input.ids.iter().map(|id| if *id < 10 { format!("user{id}@example.com") } else { String::new() }).collect())
    }

    async fn import_orders(&self, _: &Caller, input: ImportOrders) -> Result<Outcomes, Error> {
        let has = |number: &str| input.records.iter().any(|order| order.number == number);
        assert!(serde_json::to_vec(&input).expect("JSON").len() < MAX_BYTES + 1000);
        if has("#broken") {
            return Err(Error::internal("broken"));
        }
        if !input.batch.dry_run {
            self.batches.lock().expect("a lock").push(input.records.len());
            if has("#crash") && !self.crash.is_cancelled() {
                self.crash.cancel();
                std::future::pending::<()>().await;
            }
        }
        let items =
            input.records.iter().map(|order| Outcome { total: Some(order.total), ..Outcome::new(Effect::Created) });
        Ok(Outcomes { items: items.collect() })
    }
}

/// An importer without a worker, whose cart service has no pages.
pub(super) async fn connected() -> (Importer, Arc<Orders>) {
    let importer = Importer::without_worker(Shop::without_consumers().await);
    let orders = connect(&importer).await;
    (importer, orders)
}

pub(super) async fn connect(importer: &Importer) -> Arc<Orders> {
    let orders = Arc::<Orders>::default();
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    importer.imports.connect(Owners {
        users: Api::default().client(),
        payments: Api::default().client(),
        settings: Api::default().client(),
        orders: Api::default().with::<dyn OrderImportApi>(orders.clone()).client(),
        cart: CartClient::http(&format!("http://{}", listener.local_addr().expect("an address"))).expect("a URL"),
        keys: importer.shop.keys.clone(),
    });
    let cart = axum::Router::new().fallback(|| async { r#"{"items": []}"# });
    tokio::spawn(async move { axum::serve(listener, cart).await });
    orders
}

/// Orders of 10 euros with a long note each.
fn file(numbers: &str) -> String {
    let mut file = "Name,Email,Financial Status,Fulfillment Status,Currency,Subtotal,Shipping,Taxes,Total,Created at,\
                    Lineitem quantity,Lineitem name,Lineitem price,Notes\n"
        .to_owned();
    for number in numbers.split(' ') {
        let note = "x".repeat(3000);
        file += &format!(
            "#{number},a@example.com,paid,fulfilled,EUR,10,0,0,10,2024-05-01 10:00:00 +0200,1,Cap,10,{note}\n"
        );
    }
    file
}

async fn report(importer: &Importer) -> MoveReportKind {
    importer.imports.move_report(&importer.shop.admin).await.expect("a report").kinds.remove(0)
}

#[tokio::test]
async fn an_interrupted_import_repeats_only_its_last_batch() {
    let (importer, orders) = connected().await;
    let worker = tokio::spawn(shop_import::work(importer.imports.clone(), Jobs::new("products", orders.crash.clone())));
    let numbers: Vec<String> = (1..300).map(|number| number.to_string()).collect();
    let id = importer.upload(&file(&format!("{} crash", numbers.join(" ")))).await;
    let preview = importer.preview(id, ImportOptions::default()).await;
    assert_eq!(preview.summary.as_ref().map(|summary| summary.created), Some(300), "{preview:?}");
    importer.imports.start_import(&importer.shop.admin, id).await.unwrap();
    worker.await.unwrap();
    assert!(!report(&importer).await.is_complete);

    importer.start_worker();
    assert_eq!(importer.finished(id).await.summary, preview.summary);
    let batches = orders.batches.lock().unwrap().clone();
    assert_eq!(batches[1..], [300 - batches[0]; 2]);
    let moved = report(&importer).await;
    assert_eq!((moved.is_complete, moved.shop_count, importer.count("import_chunks").await), (true, 300, 0));
}

#[tokio::test]
async fn the_report_counts_the_records_of_split_and_repeated_files_once() {
    let (importer, _) = connected().await;
    importer.start_worker();
    for numbers in ["1 broken 2", "3 4", "3 4 5"] {
        importer.import(&file(numbers)).await;
    }
    importer.shop.owner.execute("DELETE FROM catalog.imports", &[]).await.unwrap();
    let moved = report(&importer).await;
    assert_eq!((moved.source_count, moved.shop_count, moved.file_names.len(), moved.left_out[0].line), (6, 5, 2, 3));
    assert_eq!([moved.totals[0].source.amount(), moved.totals[0].shop.amount()], ["60.00", "50.00"]);

    importer.import(&file("1 corrected 2")).await;
    let moved = report(&importer).await;
    assert_eq!((moved.source_count, moved.shop_count, moved.left_out.len()), (6, 6, 0));

    importer.import("Handle,SKU,Location,Available\ncap,CAP,Store,3\n").await;
    let stock = report(&importer).await;
    assert_eq!((stock.source_count, stock.shop_count, stock.left_out.len()), (1, 0, 1));
}

#[tokio::test]
async fn a_failed_job_keeps_no_hashes_and_names_a_missing_service() {
    let (importer, _) = connected().await;
    importer.start_worker();
    let id = importer.upload("user_login,user_pass\nada,$P$BsaltsaltsymqwwX7QbKmxXPMeoRtO1\n").await;
    let status = importer.preview(id, ImportOptions::default()).await.status;
    assert_eq!((status, importer.count("import_chunks").await), (ImportStatus::Failed, 0));

    let id = importer.upload("First Name,Last Name,Email,Accepts Email Marketing\nAda,Test,ada@example.com,no\n").await;
    let failure = importer.preview(id, ImportOptions::default()).await.failure.unwrap();
    assert!(failure.message.contains("ORDERS_URL"), "{failure:?}");
}

#[tokio::test]
async fn a_catalogue_editor_can_neither_import_nor_read_orders() {
    let (importer, _) = connected().await;
    importer.start_worker();
    let scopes = [Permission::CatalogueWrite].into_iter().collect();
    let claims = Claims { scopes, ..Claims::new(UserId::new(), "ed@example.com", "ed", Role::User) };
    let editor = Caller { claims: Some(Arc::new(claims)), ..importer.shop.anyone.clone() };
    let (imports, id) = (&importer.imports, importer.upload(&file("1")).await);
    imports.preview_import(&editor, id, ImportOptions::default()).await.unwrap();
    let failed = importer.finished(id).await;
    assert_eq!((failed.kind, failed.failure.unwrap().code.as_str()), (Some(ImportKind::Orders), "FORBIDDEN"));

    let ready = importer.preview(id, ImportOptions::default()).await;
    assert_eq!((ready.status, ready.summary.unwrap().totals.len()), (ImportStatus::Ready, 1));
    assert!(imports.import(&editor, id).await.unwrap().summary.unwrap().totals.is_empty());
    for error in [
        imports.preview_import(&editor, id, ImportOptions::default()).await.unwrap_err(),
        imports.start_import(&editor, id).await.unwrap_err(),
        imports.cancel_import(&editor, id).await.unwrap_err(),
        imports.import_lines(&editor, id, LineKind::Created, &PageQuery::default()).await.unwrap_err(),
    ] {
        assert_eq!(error.status, 403);
    }
    importer.import(&file("1")).await;
    assert!(imports.move_report(&editor).await.unwrap().kinds.is_empty());
}
