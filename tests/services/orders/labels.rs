//! Labels, with stubs for the app, its registry, and the products and users services.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use apps::api::AppsClient;
use apps::relay::{RelayedCall, RelayedReply, RelayedType};
use axum::extract::{Query, State};
use axum::routing::{get, post};
use axum::{Json, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use domain::{Address, OrderStatus, ProductId};
use hayro_write::pdf_writer::{Pdf, Rect, Ref};
use orders::OrdersConfig;
use orders::after_sale::fulfillments::Fulfillments;
use orders::after_sale::labels::Labels;
use orders::after_sale::refunds::Refunds;
use orders_client::fulfillments::{Fulfillment, FulfillmentsApi};
use orders_client::labels::LabelStatus::{Bought, Failed, Pending, Voided};
use orders_client::labels::{DeliveryStatus, Label, LabelsApi, PrintLabels};
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::summaries::OrderView;
use orders_client::{CorrectAddress, ItemQuantity, OrderFilter, OrdersApi};
use products_client::{Product, ProductsClient};
use serde_json::{Value, json};
use service::PageQuery;
use users_client::UsersClient;

use crate::orders::payments::{FakePayments, keys};
use crate::orders::prices::{confirm, discounted, with_ebook};
use crate::orders::support::{Checkout, Shop, default_config, eur, listen, refusal};

#[derive(Default)]
struct Carrier {
    /// The request that bought each key's label, and whether that is void.
    sold: HashMap<String, (Value, bool)>,
    loses_replies: bool,
    refuses_voids: bool,
    report: Value,
    has_customs_data: bool,
}

type Shared = Arc<Mutex<Carrier>>;

/// A page whose width is the parcel's weight.
fn page(width: f32) -> String {
    let (mut pdf, [catalog, tree, page, content]) = (Pdf::new(), [1, 2, 3, 4].map(Ref::new));
    pdf.catalog(catalog).pages(tree);
    pdf.pages(tree).kids([page]).count(1);
    pdf.page(page).parent(tree).media_box(Rect::new(0.0, 0.0, width, 400.0)).contents(content);
    pdf.stream(content, b"10 10 50 50 re f");
    BASE64_STANDARD.encode(pdf.finish())
}

async fn relay(State(carrier): State<Shared>, Json(call): Json<RelayedCall>) -> Json<RelayedReply> {
    let (mut carrier, data) = (carrier.lock().unwrap(), serde_json::from_str::<Value>(&call.data).unwrap());
    let key = data["key"].as_str().unwrap_or_default().to_owned();
    let reply = match call.kind {
        RelayedType::Quote if data["recipient"]["line1"] == "Nowhere" => json!({"services": "many"}),
        RelayedType::Quote => json!({"defaultServiceId": "post", "services": [{"id": "van", "name": "Van"},
            {"id": "post", "name": "Post", "price": {"amount": data["weightGrams"].to_string(), "currencyCode": "EUR"}}]}),
        RelayedType::Buy if data["recipient"]["line1"] == "Nowhere" => {
            json!({"status": "failed", "message": "No number"})
        }
        RelayedType::Buy => match carrier.sold.entry(key.clone()).or_insert((data, false)) {
            (_, true) => json!({"status": "voided"}),
            (data, false) => json!({"status": "bought", "reference": key, "test": false,
                "tracking": {"carrier": "DHL", "number": key}, "cost": {"amount": "4.10", "currencyCode": "EUR"},
                "pdf": page(data["weightGrams"].to_string().parse().unwrap())}),
        },
        RelayedType::Void if carrier.refuses_voids => json!({"status": "refused", "message": "Collected"}),
        RelayedType::Void => {
            carrier.sold.get_mut(&key).unwrap().1 = true;
            json!({"status": "voided"})
        }
        RelayedType::Track if carrier.report.is_null() => json!({"status": "pending"}),
        RelayedType::Track => carrier.report.clone(),
    };
    Json(if carrier.loses_replies {
        RelayedReply::Error("timed out".to_owned())
    } else {
        RelayedReply::Reply(reply.to_string())
    })
}

async fn products(State(carrier): State<Shared>, Query(query): Query<HashMap<String, String>>) -> Json<Vec<Product>> {
    let known = |text: &str| carrier.lock().unwrap().has_customs_data.then(|| text.to_owned());
    let product = |id: &str| Product {
        weight_grams: Some(100),
        tariff_code: known("090210"),
        origin_country: known("JP"),
        ..Product::new(id.parse::<ProductId>().unwrap(), "Tea", "TEA", eur("1"))
    };
    Json(query["ids"].split(',').map(product).collect())
}

struct Desk {
    shop: Shop,
    carrier: Shared,
    labels: Arc<Labels>,
}

impl Desk {
    async fn open() -> Desk {
        let shop = Shop::closed(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
        shop.consume(&shop.orders);
        let app = json!([{"id": uuid::Uuid::max(), "name": "Parcels", "url": "", "capabilities": ["LABELS"], "enabled": true,
            "test_mode": false, "allow_on_failure": false, "pending": false, "created_at": "2026-01-01T00:00:00Z"}]);
        let location = json!([{"id": uuid::Uuid::max(), "name": "Store", "sells_online": true, "is_default": true,
            "address": Checkout::new().0.shipping_address}]);
        let fixed = |body: Value| get(move || std::future::ready(Json(body.clone())));
        let carrier = Shared::default();
        let routes = Router::new()
            .route("/apps", fixed(app))
            .route("/apps/{id}/calls", post(relay))
            .route("/locations", fixed(location))
            .route("/products/batch", get(products))
            .route("/users/by-ids", fixed(json!([])));
        let url = listen(routes.with_state(carrier.clone())).await;
        let (apps, products, users) = (AppsClient::http(&url), ProductsClient::http(&url), UsersClient::http(&url));
        let labels = Labels::new(
            shop.orders.clone(),
            apps.unwrap().into(),
            products.unwrap().into(),
            users.unwrap().into(),
            keys(),
        );
        Desk { shop, carrier, labels }
    }

    async fn order(&self) -> Checkout {
        let it = discounted(&self.shop, "10", "4.90");
        confirm(&self.shop, &it).await;
        it
    }

    /// Returns each order's error code, or an empty text.
    async fn ask(&self, orders: Value) -> Vec<String> {
        let input = serde_json::from_value(json!({"orders": orders})).unwrap();
        let results = self.labels.buy_labels(&self.shop.admin, input).await.unwrap();
        results.into_iter().map(|it| it.error.map(|error| error.error.into()).unwrap_or_default()).collect()
    }

    async fn buy(&self, it: &Checkout) -> Label {
        assert_eq!(self.ask(json!([{"order_id": it.id()}])).await, [""]);
        self.work(it).await
    }

    /// Lets the worker handle every label that it has scheduled, and returns an order's newest.
    async fn work(&self, it: &Checkout) -> Label {
        let due = "UPDATE orders.labels SET due_at = now(), leased_until = NULL WHERE due_at IS NOT NULL";
        self.shop.owner.batch_execute(due).await.unwrap();
        self.labels.handle_due().await.unwrap();
        self.labels.labels(&self.shop.admin, &[it.id()]).await.unwrap().pop().unwrap()
    }

    async fn report(&self, it: &Checkout, status: &str, hour: u8) -> (Option<DeliveryStatus>, bool) {
        self.carrier.lock().unwrap().report = json!({"status": status, "at": format!("2026-03-01T{hour:02}:00:00Z")});
        let label = self.work(it).await;
        (self.parcels(it).await.pop().unwrap().delivery_status, label.needs_attention)
    }

    async fn parcels(&self, it: &Checkout) -> Vec<Fulfillment> {
        Fulfillments::new(self.shop.orders.clone()).fulfillments(&self.shop.admin, &[it.id()]).await.unwrap()
    }

    async fn move_to(&self, it: &Checkout, line1: &str) {
        let shipping_address = Address { line1: line1.to_owned(), ..it.0.shipping_address.clone() };
        let input = CorrectAddress { shipping_address, billing_address: None };
        self.shop.orders.correct_address(&self.shop.admin, it.id(), input).await.unwrap();
    }

    /// Returns the numbers of valid and of void labels.
    fn sold(&self) -> [usize; 2] {
        let carrier = self.carrier.lock().unwrap();
        [false, true].map(|void| carrier.sold.values().filter(|it| it.1 == void).count())
    }

    async fn emails(&self) -> i64 {
        self.shop.number("SELECT count(*) FROM orders.mails WHERE data ? 'fulfillment_id'").await
    }
}

#[tokio::test]
async fn a_batch_ships_each_order_alone_and_prints_one_file() {
    let desk = Desk::open().await;
    let (shop, admin) = (&desk.shop, &desk.shop.admin);
    let (plain, bad, test) = (desk.order().await, desk.order().await, desk.order().await);
    let (mixed, unpaid) =
        (with_ebook(shop, discounted(shop, "10", "4.90")), shop.order_in(OrderStatus::InventoryReserved).await);
    confirm(shop, &mixed).await;
    desk.move_to(&bad, "Nowhere").await;
    shop.owner.execute("UPDATE orders.orders SET test = true WHERE id = $1", &[&test.id()]).await.unwrap();

    let orders = Vec::from_iter([&plain, &bad, &test, &unpaid, &mixed].map(|it| json!({"order_id": it.id()})));
    let quotes =
        desk.labels.quote_labels(admin, serde_json::from_value(json!({"orders": orders})).unwrap()).await.unwrap();
    let offered = Vec::from_iter(quotes[0].services.iter().flatten().map(|it| (it.price, it.is_default)));
    assert_eq!((offered, desk.sold()), (vec![(None, false), (Some(eur("400")), true)], [0, 0]));
    assert_eq!((&quotes[1].services, &quotes[1].error), (&None, &None));
    assert_eq!(&*quotes[2].error.as_ref().unwrap().error, "label_mode_mismatch");
    assert_eq!(desk.ask(json!(orders)).await, ["", "", "label_mode_mismatch", "order_not_shippable", ""]);
    assert_eq!(desk.ask(json!([orders[0]])).await, ["label_pending"]);
    let failed = desk.work(&bad).await;
    assert_eq!((failed.status, failed.message.as_deref()), (Failed, Some("No number")));
    let (first, second) = (desk.work(&plain).await, desk.work(&mixed).await);
    assert_eq!(
        (first.status, first.weight_grams, first.cost, second.weight_grams),
        (Bought, 400, Some(eur("4.10")), 300)
    );
    assert_eq!(shop.order(&plain).await.tracking.unwrap().number, first.id.to_string());
    assert_eq!((shop.status(&mixed).await, shop.status(&bad).await), (OrderStatus::Shipped, OrderStatus::Confirmed));

    desk.move_to(&bad, "Main Street 1").await;
    assert_eq!(desk.ask(json!([{"order_id": bad.id(), "weight_grams": 555, "service_id": "van"}])).await, [""]);
    let third = desk.work(&bad).await;
    assert_eq!((desk.sold(), desk.emails().await), ([3, 0], 3));
    assert_eq!(desk.carrier.lock().unwrap().sold[&third.id.to_string()].0["serviceId"], "van");

    let print =
        async |ids: &[_]| desk.labels.print_labels(admin, PrintLabels { ids: ids.to_vec(), customs: false }).await;
    let file = print(&[second.id, third.id, first.id]).await.map_err(|error| error.message).unwrap().0;
    let pdf = hayro_write::hayro_syntax::Pdf::new(file).unwrap();
    let widths = Vec::from_iter(pdf.pages().iter().map(|page| page.media_box().x1.to_string()));
    assert_eq!(widths, ["300", "555", "400"]);
    assert_eq!(refusal(print(&[first.id, failed.id]).await.map(drop)), "label_not_printable");
}

#[tokio::test]
async fn an_export_needs_customs_data() {
    let desk = Desk::open().await;
    let it = desk.order().await;
    let abroad = r#"UPDATE orders.orders SET shipping_address = shipping_address || '{"country_code": "NO"}'"#;
    desk.shop.owner.batch_execute(abroad).await.unwrap();
    assert_eq!(desk.ask(json!([{"order_id": it.id()}])).await, ["customs_data_missing"]);
    desk.carrier.lock().unwrap().has_customs_data = true;
    let label = desk.buy(&it).await;
    let request = desk.carrier.lock().unwrap().sold[&label.id.to_string()].0.clone();
    let item = &request["items"][0];
    // 9.99, less 10 % and then 19 % of included tax.
    assert_eq!(
        json!([request["needsCustoms"], item["unitValue"]["amount"], item["tariffCode"], item["originCountry"]]),
        json!([true, "7.55", "090210", "JP"])
    );
}

#[tokio::test]
async fn a_label_is_bought_once_and_voided_with_its_parcel() {
    let desk = Desk::open().await;
    let (it, admin) = (desk.order().await, &desk.shop.admin);
    desk.carrier.lock().unwrap().loses_replies = true;
    let lost = desk.buy(&it).await;
    assert_eq!((lost.status, lost.message.as_deref()), (Pending, Some("timed out")));
    desk.move_to(&it, "Other Street 2").await;
    desk.carrier.lock().unwrap().loses_replies = false;
    desk.work(&it).await;
    let outdated = desk.work(&it).await;
    assert_eq!((outdated.status, desk.sold(), desk.parcels(&it).await.len()), (Voided, [0, 1], 0));
    assert!(outdated.message.unwrap().contains("address changed"));

    let label = desk.buy(&it).await;
    desk.carrier.lock().unwrap().refuses_voids = true;
    desk.labels.void_label(admin, label.id).await.unwrap();
    let kept = desk.work(&it).await;
    assert_eq!((kept.status, kept.printable, desk.shop.status(&it).await), (Bought, true, OrderStatus::Shipped));
    desk.carrier.lock().unwrap().refuses_voids = false;
    desk.labels.void_label(admin, label.id).await.unwrap();
    assert_eq!((desk.work(&it).await.status, desk.shop.status(&it).await), (Voided, OrderStatus::Confirmed));

    let (parcels, label) = (Fulfillments::new(desk.shop.orders.clone()), desk.buy(&it).await);
    parcels.cancel_fulfillment(admin, label.fulfillment_id.unwrap()).await.unwrap();
    assert_eq!((desk.work(&it).await.status, desk.sold()), (Voided, [0, 3]));

    // A restore on another machine has forgotten every label, and finds the valid one again.
    let label = desk.buy(&it).await;
    desk.shop.owner.batch_execute("DELETE FROM orders.labels").await.unwrap();
    parcels.cancel_fulfillment(admin, label.fulfillment_id.unwrap()).await.unwrap();
    let again = [desk.buy(&it).await, desk.buy(&it).await, desk.buy(&it).await];
    assert_eq!(
        (again.each_ref().map(|it| it.status), again[2].id, desk.sold()),
        ([Voided, Voided, Bought], label.id, [1, 3])
    );

    desk.carrier.lock().unwrap().refuses_voids = true;
    parcels.cancel_fulfillment(admin, again[2].fulfillment_id.unwrap()).await.unwrap();
    let unused = desk.work(&it).await;
    assert_eq!((unused.status, unused.needs_attention, unused.printable), (Bought, true, false));

    // A label that has lost its parcel serves the next one.
    let other = desk.order().await;
    let label = desk.buy(&other).await;
    let parcel = label.fulfillment_id.unwrap();
    let by_hand = serde_json::from_value(json!({"tracking": {"carrier": "UPS", "number": "1Z"}})).unwrap();
    parcels.update_fulfillment(admin, parcel, by_hand).await.unwrap();
    let spare = desk.work(&other).await;
    assert_eq!((spare.fulfillment_id, spare.needs_attention), (None, true));
    parcels.cancel_fulfillment(admin, parcel).await.unwrap();
    let reused = desk.buy(&other).await;
    assert_eq!((reused.id, reused.printable, reused.needs_attention, desk.sold()), (label.id, true, false, [2, 3]));
    desk.report(&other, "in_transit", 1).await;
    assert_eq!(refusal(desk.labels.void_label(admin, label.id).await), "label_not_voidable");
}

#[tokio::test]
async fn a_parcel_never_moves_backwards_and_the_last_one_delivers_its_order() {
    use DeliveryStatus::{Delivered, InTransit, Problem, ReadyForPickup, Returned};
    let desk = Desk::open().await;
    let (shop, admin, it) = (&desk.shop, &desk.shop.admin, desk.order().await);
    let order = shop.order(&it).await;
    let [tea, book] = [0, 1].map(|at| order.items[at].id.unwrap());
    assert_eq!(desk.ask(json!([{"order_id": it.id(), "items": [{"item_id": tea, "quantity": 3}]}])).await, [""]);
    desk.work(&it).await;
    for (status, hour, expected) in [
        ("pending", 1, (None, false)),
        ("in_transit", 2, (Some(InTransit), false)),
        ("problem", 4, (Some(Problem), true)),
        ("in_transit", 3, (Some(Problem), true)),
        ("ready_for_pickup", 5, (Some(ReadyForPickup), false)),
        ("problem", 4, (Some(ReadyForPickup), false)),
        ("in_transit", 6, (Some(ReadyForPickup), false)),
        ("delivered", 7, (Some(Delivered), false)),
        ("problem", 8, (Some(Delivered), false)),
    ] {
        assert_eq!(desk.report(&it, status, hour).await, expected, "{status} at {hour}");
    }
    assert_eq!((shop.status(&it).await, desk.work(&it).await.printable), (OrderStatus::Confirmed, false));
    let rest = RefundOrderItems { items: vec![ItemQuantity { item_id: book, quantity: 1 }], ..Default::default() };
    Refunds::new(shop.orders.clone(), FakePayments::of(shop), keys()).refund_items(admin, it.id(), rest).await.unwrap();
    assert_eq!(shop.status(&it).await, OrderStatus::Delivered);

    let whole = desk.order().await;
    desk.buy(&whole).await;
    desk.report(&whole, "delivered", 9).await;
    assert_eq!(shop.status(&whole).await, OrderStatus::Delivered);

    let back = desk.order().await;
    let label = desk.buy(&back).await;
    assert_eq!(desk.report(&back, "returned", 9).await, (Some(Returned), true));
    assert_eq!(desk.report(&back, "delivered", 10).await, (Some(Returned), true));
    let problems = async || {
        let filter = OrderFilter { view: Some(OrderView::ShippingProblems), ..OrderFilter::default() };
        Vec::from_iter(
            shop.orders.orders(admin, filter, PageQuery::default()).await.unwrap().items.iter().map(|it| it.id),
        )
    };
    assert_eq!((problems().await, shop.status(&back).await), (vec![back.id()], OrderStatus::Shipped));
    desk.labels.dismiss_label_problem(admin, label.id).await.unwrap();
    assert_eq!((problems().await, shop.number("SELECT count(due_at) FROM orders.labels").await), (vec![], 0));
}
