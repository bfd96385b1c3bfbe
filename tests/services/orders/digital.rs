//! Orders with lines that need no shipping: their completion, and the place of their tax.

use domain::{Address, AppliedRate, OrderItemId, OrderStatus, TaxRegion};
use orders::after_sale::fulfillments::Fulfillments;
use orders_client::books::Book;
use orders_client::fulfillments::{CreateFulfillment, FulfillmentsApi};
use orders_client::refunds::{RefundOrderItems, RefundsApi};
use orders_client::tax_report::TaxReportApi;
use orders_client::{CorrectAddress, ItemQuantity, OrdersApi};

use crate::orders::books::{around, file};
use crate::orders::payments::FakePayments;
use crate::orders::prices::{confirm, discounted, discounted_at, with_ebook};
use crate::orders::support::{Checkout, Shop, refusal};

fn units(it: &Checkout, line: usize, quantity: u32) -> Vec<ItemQuantity> {
    vec![ItemQuantity { item_id: OrderItemId::of(it.id(), it.0.lines[line].product_id), quantity }]
}

#[tokio::test]
async fn an_order_is_fulfilled_once_no_goods_are_left_to_ship() {
    let shop = Shop::open().await;
    let [mut digital, shipped, reduced] = [(); 3].map(|()| with_ebook(&shop, discounted(&shop, "10", "0")));
    digital.0.breakdown.as_mut().unwrap().lines[0].needs_no_shipping = true;
    for it in [&digital, &shipped, &reduced] {
        confirm(&shop, it).await;
    }
    assert_eq!(shop.order(&digital).await.status, OrderStatus::Delivered);

    let parcels = Fulfillments::new(shop.orders.clone());
    for (quantity, status) in [(2, OrderStatus::Confirmed), (1, OrderStatus::Shipped)] {
        let parcel = CreateFulfillment {
            items: Some(units(&shipped, 0, quantity)),
            tracking: None,
            ..CreateFulfillment::default()
        };
        assert_eq!(parcels.create_fulfillment(&shop.admin, shipped.id(), parcel).await.unwrap().order.status, status);
    }

    let goods = RefundOrderItems { items: units(&reduced, 0, 3), ..RefundOrderItems::default() };
    let refunded = FakePayments::of(&shop).feature().refund_items(&shop.admin, reduced.id(), goods).await.unwrap();
    assert_eq!(refunded.order.status, OrderStatus::Delivered);
}

#[tokio::test]
async fn tax_that_is_owed_to_the_billing_country_is_booked_and_refunded_there() {
    let shop = Shop::open().await;
    shop.load_settings(shop_settings::Shop::default());
    let goods = AppliedRate::plain("20".parse().unwrap());
    let france = TaxRegion { country_code: "FR".to_owned(), region_code: None };
    let book = AppliedRate { owed_to: Some(Box::new(france)), ..goods.clone() };
    let mut it = with_ebook(&shop, discounted_at(&shop, "10", "0", [goods, book]));
    let shipping_address = it.0.shipping_address.clone();
    it.0.billing_address = Some(Address { country_code: "FR".to_owned(), ..shipping_address.clone() });
    confirm(&shop, &it).await;
    assert_eq!(shop.order(&it).await.tax_lines.len(), 1, "the customer sees one line per rate");
    let moved = CorrectAddress { billing_address: Some(shipping_address.clone()), shipping_address };
    assert_eq!(refusal(shop.orders.correct_address(&shop.admin, it.id(), moved).await), "order_tax_fixed");

    let in_france = async || {
        let rows = shop.orders.tax_report(&shop.admin, around(0)).await.unwrap().rows;
        rows.iter().find(|row| row.country_code.as_deref() == Some("FR")).unwrap().gross.amount()
    };
    assert_eq!(in_france().await, "11.25");
    let payments = FakePayments::of(&shop);
    let refund = RefundOrderItems { items: units(&it, 1, 1), ..RefundOrderItems::default() };
    payments.feature().refund_items(&shop.admin, it.id(), refund).await.unwrap();
    payments.settle(&shop, &it).await;
    assert_eq!(in_france().await, "0.00");
    assert_eq!(file(&shop, Book::Orders, around(0), &["country", "gross"]).await, ["GB 26.97", "FR 11.25"]);
    assert_eq!(file(&shop, Book::Refunds, around(0), &["country", "gross"]).await, ["FR -11.25"]);
}
