//! Order edits and exchanges, with stubs for the cart's prices and the products' stock.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::sync::{Arc, Mutex};

use cart_client::order_edits::{
    EditDiscountTerms, EditDiscounts, EditPrices, EditPricesApi, EditShipping, EditShippingTerms, EditTerms,
    EditedVariant, VariantOffer, VariantPrice,
};
use domain::{
    AppliedRate, OrderEditId, OrderId, OrderStatus, Percent, ProductGroupId, ProductId, RefundDestination,
    ReverseCharge, ShippingPart, SoldBundle, TaxCategory,
};
use orders::OrdersConfig;
use orders::after_sale::edits::Edits;
use orders::after_sale::returns::Returns;
use orders_client::edits::{AddedItem, EditOrder, EditedOrder, OrderEditsApi};
use orders_client::fulfillments::FulfillmentsApi;
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::returns::{RequestReturn, ReturnReason, ReturnsApi};
use orders_client::{ItemQuantity, OrdersApi, ShipOrder};
use products_client::order_stock::{
    GiveBackStock, OrderStockApi, ParcelCheck, ShortParcel, TakeStock, UnitsReceipt, UnitsReport,
};
use serde_json::{Value, json};
use service::{Caller, Error, Permission, async_methods};
use tokio::sync::Barrier;

use crate::orders::payments::{FakePayments, keys};
use crate::orders::prices::{confirm, discounted, plain};
use crate::orders::support::{Checkout, Shop, default_config, eur, gift_box, refusal, with_key};

/// A variant with twice the regular price. It is a bundle.
const DOUBLE: ProductId = ProductId(uuid::Uuid::max());

/// All variants belong to one product. Each costs 11.00 including 10 % tax, and has 5 units.
pub struct Catalogue {
    taken: Mutex<BTreeSet<OrderEditId>>,
    /// If set, the next edit meets the test at `pause` twice after it has taken its stock.
    pauses: AtomicBool,
    pause: Barrier,
}

impl Catalogue {
    pub fn new() -> Arc<Catalogue> {
        Arc::new(Catalogue { taken: Mutex::default(), pauses: false.into(), pause: Barrier::new(2) })
    }
}

#[async_methods]
impl EditPricesApi for Catalogue {
    async fn edit_prices(&self, _: &Caller, terms: EditTerms) -> Result<EditPrices, Error> {
        let (tax, group_id) = (terms.tax.unwrap(), ProductGroupId::new());
        let price = eur(if tax.included { "11" } else { "10" });
        let rate = match tax.vat_id {
            Some(_) => AppliedRate {
                category: TaxCategory::Exempt,
                reverse_charge: Some(ReverseCharge::Goods),
                ..AppliedRate::plain(Percent::ZERO)
            },
            None => AppliedRate::plain("10".parse().unwrap()),
        };
        let offer = VariantOffer {
            download: false,
            final_sale: false,
            name: "Tea".to_owned(),
            sku: "TEA".to_owned(),
            requires_shipping: true,
            unit_price: price,
            compare_at_price: None,
            percent_off: Percent::ZERO,
            discounts: Vec::new(),
            inputs: Vec::new(),
        };
        let regular = |units: &EditedVariant| if units.product_id == DOUBLE { price.times(2).unwrap() } else { price };
        let variant = |units: &EditedVariant| VariantPrice {
            product_id: units.product_id,
            group_id,
            base_price: regular(units),
            regular_price: regular(units),
            percent_off_at_checkout: Percent::ZERO,
            tax_class: None,
            rate: Some(rate.clone()),
            offer: Some(offer.clone()),
        };
        Ok(EditPrices { variants: terms.variants.iter().map(variant).collect(), ..EditPrices::default() })
    }

    async fn edit_discounts(&self, _: &Caller, _: EditDiscountTerms) -> Result<EditDiscounts, Error> {
        Ok(EditDiscounts::default())
    }

    /// Each unit ships for 2.00. With four more units, cart goes down.
    async fn edit_shipping(&self, _: &Caller, terms: EditShippingTerms) -> Result<EditShipping, Error> {
        let [before, after] = [terms.before, terms.after]
            .map(|it| eur("2").times(it.lines.iter().map(|line| line.quantity).sum()).unwrap());
        if after.minus(before) == Ok(eur("8")) {
            return Err(Error::unavailable("down"));
        }
        let part = ShippingPart { rate: Some(AppliedRate::plain("10".parse().unwrap())), gross: after, tax: eur("0") };
        Ok(EditShipping { change: after.minus(before).ok(), parts: vec![part] })
    }
}

pub fn at_price(product_id: ProductId, quantity: u32, price: &str) -> AddedItem {
    AddedItem { unit_price: Some(eur(price)), ..AddedItem::new(product_id, quantity) }
}

#[async_methods]
impl OrderStockApi for Catalogue {
    async fn take_stock(&self, _: &Caller, input: TakeStock) -> Result<(), Error> {
        if input.lines[0].quantity.cast_signed() > 5 + input.removed.first().map_or(0, |it| it.quantity) {
            return Err(Error::conflict("out_of_stock", "5 in stock"));
        }
        self.taken.lock().unwrap().insert(input.edit_id);
        if self.pauses.swap(false, SeqCst) {
            self.pause.wait().await;
            self.pause.wait().await;
        }
        Ok(())
    }

    async fn give_back_stock(&self, _: &Caller, input: GiveBackStock) -> Result<(), Error> {
        self.taken.lock().unwrap().remove(&input.edit_id);
        Ok(())
    }

    async fn sold_bundles(&self, _: &Caller, _: OrderId) -> Result<Vec<SoldBundle>, Error> {
        Ok(vec![gift_box(DOUBLE)])
    }

    async fn report_units(&self, _: &Caller, _: UnitsReport) -> Result<UnitsReceipt, Error> {
        unreachable!("edits leave reports to the queue")
    }

    async fn check_parcels(&self, _: &Caller, _: ParcelCheck) -> Result<Vec<ShortParcel>, Error> {
        unreachable!("edits name no location")
    }
}

struct Desk {
    shop: Shop,
    catalogue: Arc<Catalogue>,
    payments: Arc<FakePayments>,
    edits: Arc<Edits>,
}

impl Desk {
    async fn open() -> Desk {
        let shop = Shop::closed(OrdersConfig { sends_email: true.into(), ..default_config() }).await;
        shop.consume(&shop.orders);
        let catalogue = Catalogue::new();
        let payments = FakePayments::of(&shop);
        let edits = Edits::new(shop.orders.clone(), catalogue.clone(), catalogue.clone(), payments.clone(), keys());
        Desk { shop, catalogue, payments, edits }
    }

    /// Three units for 26.97, a book for 11.25 and shipping for 4.90: 43.12 including tax.
    async fn order(&self) -> Checkout {
        let it = discounted(&self.shop, "10", "4.90");
        confirm(&self.shop, &it).await;
        it
    }

    async fn units(&self, it: &Checkout, quantities: &[u32]) -> Vec<ItemQuantity> {
        let lines = self.shop.order(it).await.items.into_iter().zip(quantities).filter(|(_, quantity)| **quantity > 0);
        lines.map(|(item, &quantity)| ItemQuantity { item_id: item.id.unwrap(), quantity }).collect()
    }

    /// Adds units of the first line's product at 11.00, and removes these quantities of the lines.
    async fn swap(&self, it: &Checkout, quantity: u32, remove: &[u32]) -> EditOrder {
        let add = (quantity > 0).then(|| at_price(it.0.lines[0].product_id, quantity, "11"));
        EditOrder { add: Vec::from_iter(add), remove: self.units(it, remove).await, ..EditOrder::default() }
    }

    async fn edit(&self, it: &Checkout, input: EditOrder) -> Result<EditedOrder, Error> {
        self.edits.edit_order(&self.shop.admin, it.id(), input).await
    }

    async fn last(&self, it: &Checkout, event_type: &str) -> Value {
        self.shop.events_of(it).await.iter().rfind(|(found, _)| found == event_type).unwrap().1["payload"].clone()
    }

    async fn assert_no_edit(&self) {
        let rows = "SELECT (SELECT count(*) FROM orders.order_edits) + (SELECT count(*) FROM orders.pending_edits)";
        assert_eq!(self.shop.number(rows).await, 0);
        assert!(self.catalogue.taken.lock().unwrap().is_empty());
    }
}

#[tokio::test]
async fn a_swap_matches_its_preview_and_moves_only_the_difference() {
    let desk = Desk::open().await;
    let (it, admin) = (desk.order().await, with_key(&desk.shop.admin, "swap"));
    let input = desk.swap(&it, 4, &[3, 1]).await;
    let preview = desk.edits.preview_edit(&admin, it.id(), input.clone()).await.unwrap();
    assert_eq!([preview.difference, preview.refund, preview.balance_due], ["5.78", "0", "5.78"].map(eur));
    desk.assert_no_edit().await;

    let edit = || desk.edits.edit_order(&admin, it.id(), input.clone());
    let (first, second) = tokio::join!(edit(), edit());
    let EditedOrder { order, edit } = first.unwrap();
    assert_eq!((&second.unwrap().edit, &edit.removed), (&edit, &preview.removed));
    assert_eq!(*desk.catalogue.taken.lock().unwrap(), [edit.id].into());
    assert_eq!(
        (order.status, order.total, order.balance_due),
        (OrderStatus::Confirmed, eur("87.12"), Some(eur("5.78")))
    );
    assert_eq!(
        (order.items[2].id, order.items[2].tax, order.tax_lines[1].amount),
        (Some(edit.added[0].item_id), Some(eur("4")), eur("4"))
    );
    assert_eq!(desk.last(&it, "ItemRefundRequested").await["order_total"], json!(order.total));
    assert_eq!(desk.edits.edits_of_orders(&desk.shop.user(order.user_id), &[order.id]).await.unwrap(), [edit]);
    assert!(desk.edits.edits_of_orders(&desk.shop.shopper(), &[order.id]).await.unwrap().is_empty());

    let audited =
        "SELECT count(*) FROM orders.operator_acts WHERE reason = 'Prices set by staff: 4 × TEA at 11.00 EUR'";
    assert_eq!(desk.shop.number(audited).await, 1);

    let destination = Some(RefundDestination::StoreCredit);
    let input = EditOrder { destination, notify_customer: Some(false), ..desk.swap(&it, 0, &[0, 0, 1]).await };
    let order = desk.edit(&it, input).await.unwrap().order;
    assert_eq!((order.balance_due, order.has_store_credit), (None, true));
    let refunds = desk.payments.feature().refunds_of_orders(&admin, &[order.id]).await.unwrap();
    assert_eq!((refunds[1].offset, refunds[1].store_credit), (Some(eur("5.78")), true));
    assert_eq!(desk.last(&it, "RestockRequested").await["lines"][0]["quantity"], 4, "the total of both lines");
    assert_eq!(desk.shop.number("SELECT count(*) FROM orders.mails WHERE template = 'order_edited'").await, 1);
}

#[tokio::test]
async fn an_added_line_has_the_tax_mode_of_its_order_and_no_share_of_earlier_refunds() {
    let desk = Desk::open().await;
    let (refunds, admin) = (desk.payments.feature(), &desk.shop.admin);
    for (it, unit_price) in [(plain(&desk.shop), "10"), (discounted(&desk.shop, "10", "4.90"), "11")] {
        confirm(&desk.shop, &it).await;
        let shipping = RefundOrderItems { refund_shipping: true, ..RefundOrderItems::default() };
        refunds.refund_items(admin, it.id(), shipping.clone()).await.unwrap();
        let add = vec![AddedItem::new(ProductId::new(), 1)];
        let order = desk.edit(&it, EditOrder { add, ..EditOrder::default() }).await.unwrap().order;
        assert_eq!((order.items[2].unit_price, order.balance_due), (eur(unit_price), Some(eur("11"))));
        assert_eq!(refusal(refunds.refund_items(admin, it.id(), shipping).await), "nothing_to_refund");
        let undo = desk.edits.preview_edit(admin, it.id(), desk.swap(&it, 0, &[0, 0, 1]).await).await.unwrap();
        assert_eq!([undo.refund, undo.balance_due, undo.removed[0].tax], ["0", "0", "1"].map(eur));
    }
}

#[tokio::test]
async fn shipping_changes_only_on_request_and_never_falls_below_zero() {
    let desk = Desk::open().await;
    let (it, admin) = (desk.order().await, &desk.shop.admin);
    let adjusted = |input| EditOrder { adjust_shipping: true, ..input };
    let entered = |amount| EditOrder { shipping_change: Some(eur(amount)), ..EditOrder::default() };
    let released = desk.swap(&it, 0, &[3]).await;
    assert!(!json!(released).to_string().contains("shipping"), "a retry hashes as before");
    let preview = desk.edits.preview_edit(admin, it.id(), released.clone()).await.unwrap();
    assert_eq!((preview.shipping, preview.proposed_shipping_change, preview.refund), (None, None, eur("26.97")));
    let preview = desk.edits.preview_edit(admin, it.id(), adjusted(released)).await.unwrap();
    assert_eq!((preview.proposed_shipping_change, preview.refund), (Some(eur("-4.90")), eur("31.87")));
    assert_eq!(refusal(desk.edit(&it, adjusted(desk.swap(&it, 4, &[]).await)).await), "unavailable");
    assert_eq!(refusal(desk.edit(&it, entered("-4.91")).await), "validation_failed");

    let order = desk.edit(&it, entered("11")).await.unwrap().order;
    assert_eq!((order.total, order.balance_due, order.tax_lines[1].amount), (eur("54.12"), Some(eur("11")), eur("1")));
    let EditedOrder { order, edit } = desk.edit(&it, adjusted(desk.swap(&it, 1, &[]).await)).await.unwrap();
    assert_eq!((edit.shipping, edit.difference, order.shipping_total), (Some(eur("2")), eur("13"), eur("17.90")));
    let order = desk.edit(&it, entered("-14")).await.unwrap().order;
    assert_eq!((order.current().shipping_total, order.balance_due), (eur("3.90"), Some(eur("10"))));
    assert!(order.current().tax_lines.iter().any(|line| line.net == eur("10") && line.amount == eur("1")));
    let rest = RefundOrderItems { refund_shipping: true, ..RefundOrderItems::default() };
    desk.payments.feature().refund_items(admin, it.id(), rest).await.unwrap();
    assert_eq!(desk.shop.order(&it).await.balance_due, Some(eur("6.10")));
}

#[tokio::test]
async fn a_refused_edit_changes_nothing() {
    let desk = Desk::open().await;
    let it = desk.order().await;
    let before = desk.shop.order(&it).await;
    let adding = |add| EditOrder { add, ..EditOrder::default() };
    let tea = AddedItem::new(ProductId::new(), 3);
    for (input, code) in [
        (adding(vec![tea.clone(), tea.clone()]), "out_of_stock"),
        (adding(vec![at_price(tea.product_id, 1, "-1")]), "validation_failed"),
        (adding(vec![AddedItem { replaces_item_id: before.items[0].id, ..tea }]), "validation_failed"),
        (desk.swap(&it, 7, &[1]).await, "out_of_stock"),
        (desk.swap(&it, 1, &[4]).await, "quantity_unavailable"),
        (desk.swap(&it, 0, &[3, 1]).await, "order_not_editable"),
        (EditOrder::default(), "validation_failed"),
        (EditOrder { expected_difference: Some(eur("1")), ..desk.swap(&it, 1, &[]).await }, "edit_amount_changed"),
    ] {
        assert_eq!(refusal(desk.edit(&it, input).await), code);
    }
    let packer = desk.shop.key(&[Permission::OrdersWrite]);
    assert_eq!(desk.edits.edit_order(&packer, it.id(), desk.swap(&it, 1, &[1]).await).await.unwrap_err().status, 403);
    assert_eq!(desk.shop.order(&it).await, before);
    desk.assert_no_edit().await;
    assert_eq!(desk.shop.number("SELECT count(*) FROM orders.stock_reports").await, 1, "stock was given back");

    desk.edit(&it, desk.swap(&it, 6, &[1]).await).await.expect("the removed unit makes up for the sixth");
    let order = desk.edit(&it, adding(vec![AddedItem::new(DOUBLE, 1)])).await.unwrap().order;
    assert_eq!((order.items[2].components.len(), &order.items[3].components), (0, &gift_box(DOUBLE).components));
}

#[tokio::test]
async fn an_edit_that_loses_a_race_gives_its_stock_back() {
    enum Winner {
        Parcel,
        Cancellation,
        Worker,
    }
    let desk = Desk::open().await;
    let shop = &desk.shop;
    for (winner, status) in [(Winner::Parcel, 409), (Winner::Cancellation, 409), (Winner::Worker, 503)] {
        let it = desk.order().await;
        let input = desk.swap(&it, 1, &[1]).await;
        desk.catalogue.pauses.store(true, SeqCst);
        let overtake = async {
            desk.catalogue.pause.wait().await;
            match winner {
                Winner::Parcel => drop(shop.orders.ship(&shop.admin, it.id(), ShipOrder::default()).await.unwrap()),
                Winner::Cancellation => drop(shop.cancel(&it, None).await.unwrap()),
                Winner::Worker => {
                    shop.owner.batch_execute("UPDATE orders.pending_edits SET due_at = now()").await.unwrap();
                    desk.edits.abandon_overdue().await.unwrap();
                    desk.assert_no_edit().await;
                }
            }
            desk.catalogue.pause.wait().await;
        };
        let lose = async { assert_eq!(desk.edit(&it, input).await.unwrap_err().status, status) };
        tokio::join!(lose, overtake);
        desk.assert_no_edit().await;
    }
}

#[tokio::test]
async fn an_exchange_makes_a_delivered_order_shippable_again() {
    let desk = Desk::open().await;
    let (it, shop, admin) = (desk.order().await, &desk.shop, &desk.shop.admin);
    let returns = Returns::new(
        crate::orders::returns::links(shop).await,
        desk.payments.clone(),
        crate::orders::returns::products().await,
    );
    // The second round sends the replacement back too.
    for (quantities, difference) in [([1, 0, 0], "2.01"), ([0, 0, 1], "0")] {
        shop.orders.ship(admin, it.id(), ShipOrder::default()).await.unwrap();
        shop.orders.deliver(admin, it.id(), Default::default()).await.unwrap();
        let items = desk.units(&it, &quantities).await;
        let request = RequestReturn {
            items,
            exchanges: Vec::new(),
            reason: ReturnReason::Damaged,
            comment: None,
            token: None,
            notify_customer: None,
        };
        let id = returns.request_return(admin, it.id(), request).await.unwrap().id;
        let input = EditOrder { return_id: Some(id), ..desk.swap(&it, 1, &[]).await };
        returns.approve_return(admin, id, Default::default()).await.unwrap();
        assert_eq!(refusal(desk.edit(&it, input.clone()).await), "return_step_not_allowed");
        returns.receive_return(admin, id, Default::default()).await.unwrap();
        let EditedOrder { order, edit } = desk.edit(&it, input.clone()).await.unwrap();
        assert_eq!((order.status, order.delivered_at, order.cancellable), (OrderStatus::Confirmed, None, false));
        assert_eq!((edit.difference, order.balance_due), (eur(difference), Some(eur("2.01"))));
        assert_eq!(refusal(desk.edit(&it, input).await), "return_step_not_allowed");
    }
    let parcels = shop.client().await.fulfillments(admin, &[it.id()]).await.unwrap();
    assert_eq!(Vec::from_iter(parcels.iter().map(|parcel| parcel.items.len())), [2, 1]);
}

#[tokio::test]
async fn swaps_stay_even_after_a_goodwill_refund_and_a_change_of_the_tax_rate() {
    let desk = Desk::open().await;
    let it = desk.order().await;
    desk.payments.refund_amount(&it, "5.00").await;
    desk.payments.settle(&desk.shop, &it).await;
    let before = desk.shop.order(&it).await.current().into_owned();
    for (remove, add) in [(&[2][..], &[1, 1][..]), (&[1, 0, 1, 1], &[3]), (&[0, 0, 0, 0, 1], &[1])] {
        let add = add.iter().map(|&quantity| AddedItem::new(ProductId::new(), quantity)).collect();
        let input = EditOrder { add, remove: desk.units(&it, remove).await, ..EditOrder::default() };
        let EditedOrder { order, edit } = desk.edit(&it, input).await.unwrap();
        let now = order.current();
        assert_eq!((edit.difference, now.total, now.items_total), (eur("0"), before.total, before.items_total));
        assert_eq!(now.tax_lines, before.tax_lines);
    }
}

#[tokio::test]
async fn an_order_without_a_stored_breakdown_keeps_its_amounts_through_edits() {
    let desk = Desk::open().await;
    let it = plain(&desk.shop);
    confirm(&desk.shop, &it).await;
    let as_first_release = "UPDATE orders.orders SET priced_subtotal = NULL, price_details = NULL;
        UPDATE orders.order_items SET gross = NULL, tax = NULL, tax_percent = NULL, tax_category = NULL";
    desk.shop.owner.batch_execute(as_first_release).await.unwrap();
    let before = desk.shop.order(&it).await;
    for (remove, difference) in [(1, "0"), (0, "11")] {
        let add = vec![AddedItem::new(ProductId::new(), 1)];
        let input = EditOrder { add, remove: desk.units(&it, &[remove]).await, ..EditOrder::default() };
        let EditedOrder { order, edit } = desk.edit(&it, input).await.unwrap();
        assert_eq!((edit.difference, &order.items[1]), (eur(difference), &before.items[1]));
        assert_eq!(order.current().total, before.total.plus(edit.difference).unwrap());
    }
}

#[tokio::test]
async fn a_line_that_an_earlier_release_added_passes_on_the_saving_in_its_price() {
    let desk = Desk::open().await;
    let it = desk.order().await;
    desk.edit(&it, EditOrder { add: vec![at_price(DOUBLE, 1, "16.50")], ..EditOrder::default() }).await.unwrap();
    let as_earlier_release = "UPDATE orders.orders SET price_details = price_details - 'percents_off'";
    desk.shop.owner.batch_execute(as_earlier_release).await.unwrap();
    let add = vec![AddedItem::new(ProductId::new(), 1)];
    let input = EditOrder { add, remove: desk.units(&it, &[0, 0, 1]).await, ..EditOrder::default() };
    assert_eq!(desk.edit(&it, input).await.unwrap().edit.added[0].amount, eur("8.25"));
}
