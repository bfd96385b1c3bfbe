//! The public payloads. They are a contract: add fields, and never remove or rename one. Each field is listed here, so
//! that a new field of a service's type is not sent by accident. A test compares them with
//! `docs/developers/webhooks.md`.

mod drafts;

use chrono::{DateTime, Utc};
use domain::{
    AppId, CategoryId, CustomerId, Metadata, Money, OrderEditId, OrderId, OrderItemId, OrderStatus, ProductGroupId,
    ProductId, ShippingMethodId, UserId,
};
use orders_client::fulfillments::FulfillmentStatus;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

pub use self::drafts::DraftOrder;
use super::model::EventType;

/// Returns the request body of a message.
pub fn body(kind: EventType, timestamp: DateTime<Utc>, data: &impl Serialize) -> String {
    #[derive(Serialize)]
    struct Body<T> {
        r#type: &'static str,
        timestamp: DateTime<Utc>,
        data: T,
    }
    serde_json::to_string(&Body { r#type: kind.as_str(), timestamp, data }).expect("a payload serialises to JSON")
}

#[derive(Serialize)]
pub struct Test {
    pub id: Uuid,
}

/// An object that no longer exists.
#[derive(Serialize)]
pub struct Deleted<'a> {
    pub id: Uuid,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sku: Option<&'a str>,
    pub deleted: bool,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Refund {
    pub amount: Money,
    pub complete: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Order<'a> {
    id: OrderId,
    number: Option<&'a str>,
    status: OrderStatus,
    fulfillment_status: Option<FulfillmentStatus>,
    test: bool,
    customer: Customer<'a>,
    shipping_address: Option<Address<'a>>,
    address_stamp: Option<&'a str>,
    billing_address: Option<Address<'a>>,
    shipping_method: Option<ShippingMethod<'a>>,
    items: Vec<Item<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    app_discounts: Vec<AppDiscount<'a>>,
    discount_total: Option<Money>,
    subtotal: Money,
    shipping_total: Money,
    tax_total: Money,
    included_tax: Option<Money>,
    total: Money,
    payment_method: &'a str,
    gift_card_total: Money,
    balance_due: Money,
    #[serde(skip_serializing_if = "Option::is_none")]
    amount_held: Option<Money>,
    current: Current<'a>,
    tracking: Option<Tracking<'a>>,
    customer_note: Option<&'a str>,
    newsletter_consent_at: Option<DateTime<Utc>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    vat_id: Option<&'a str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    reverse_charge: bool,
    metadata: &'a Metadata,
    version: i64,
    created_at: DateTime<Utc>,
    updated_at: DateTime<Utc>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refund: Option<Refund>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct AppDiscount<'a> {
    app_id: AppId,
    id: &'a str,
    name: Option<&'a str>,
    key: Option<&'a str>,
    amount: Money,
    current_amount: Money,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Current<'a> {
    items: Vec<CurrentItem<'a>>,
    discount_total: Money,
    subtotal: Money,
    shipping_total: Money,
    adjustment: Money,
    tax_total: Money,
    included_tax: Money,
    total: Money,
    paid: Money,
    refunded: Money,
    refund_pending: Money,
    due: Money,
    #[serde(skip_serializing_if = "Option::is_none")]
    held: Option<Money>,
    amount_to_collect: Option<Money>,
    exchanged: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CurrentItem<'a> {
    id: OrderItemId,
    product_id: ProductId,
    sku: Option<&'a str>,
    name: &'a str,
    quantity: u32,
    discount: Money,
    tax: Money,
    total: Money,
}

#[derive(Serialize)]
struct Customer<'a> {
    id: UserId,
    email: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Address<'a> {
    full_name: &'a str,
    company: Option<&'a str>,
    line1: &'a str,
    line2: Option<&'a str>,
    city: &'a str,
    region_code: Option<&'a str>,
    postal_code: &'a str,
    country_code: &'a str,
    phone: Option<&'a str>,
}

#[derive(Serialize)]
struct ShippingMethod<'a> {
    id: ShippingMethodId,
    name: Option<&'a str>,
    pickup: bool,
    #[serde(rename = "appOptionId", skip_serializing_if = "Option::is_none")]
    app_option_id: Option<&'a str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item<'a> {
    id: Option<OrderItemId>,
    product_id: ProductId,
    sku: Option<&'a str>,
    name: &'a str,
    quantity: u32,
    shipped_quantity: u32,
    unshipped_quantity: u32,
    cancelled_quantity: u32,
    returned_quantity: u32,
    unit_price: Money,
    discount: Option<Money>,
    tax: Option<Money>,
    total: Option<Money>,
    requires_shipping: bool,
    gift_card: bool,
    edit_id: Option<OrderEditId>,
    metadata: &'a Metadata,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    components: Vec<ItemComponent<'a>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ItemComponent<'a> {
    product_id: ProductId,
    sku: &'a str,
    name: &'a str,
    quantity: u32,
}

#[derive(Serialize)]
struct Tracking<'a> {
    carrier: &'a str,
    number: &'a str,
    url: Option<&'a str>,
}

impl<'a> Order<'a> {
    pub fn new(order: &'a orders_client::Order, email: Option<&'a str>, refund: Option<Refund>) -> Order<'a> {
        Order {
            id: order.id,
            number: order.number.as_deref(),
            status: order.status,
            fulfillment_status: order.fulfillment_status,
            test: order.test,
            customer: Customer { id: order.user_id, email },
            shipping_address: order.shipping_address.as_ref().map(address),
            address_stamp: order.address_stamp.as_deref(),
            billing_address: order.billing_address.as_ref().map(address),
            shipping_method: order.shipping_method.as_ref().map(shipping_method),
            items: order.items.iter().map(|it| item(it, order.status)).collect(),
            app_discounts: app_discounts(order),
            discount_total: order.discount_total,
            subtotal: order.subtotal,
            shipping_total: order.shipping_total,
            tax_total: order.tax_total,
            included_tax: order.included_tax,
            total: order.total,
            payment_method: order.payment_method_name(),
            gift_card_total: order.gift_card_total.unwrap_or(Money::zero(order.total.currency())),
            balance_due: order.amount_due(),
            amount_held: order.amount_held,
            current: current(order),
            tracking: order.tracking.as_ref().map(|tracking| Tracking {
                carrier: &tracking.carrier,
                number: &tracking.number,
                url: tracking.url.as_deref(),
            }),
            customer_note: order.customer_note.as_deref(),
            newsletter_consent_at: order.newsletter_consent_at,
            vat_id: order.vat_id_check.as_ref().map(|check| check.vat_id.as_str()),
            reverse_charge: order.is_reverse_charged(),
            metadata: &order.metadata,
            version: order.version,
            created_at: order.created_at,
            updated_at: order.updated_at,
            refund,
        }
    }
}

/// Lists the apps' discounts at checkout. An edit repeats a discount for each line that it adds.
fn app_discounts(order: &orders_client::Order) -> Vec<AppDiscount<'_>> {
    let is_added = |at: &u32| order.items.get(*at as usize).is_some_and(|item| item.edit_id.is_some());
    let placed = order.discounts.iter().filter(|discount| !discount.lines.iter().any(is_added));
    let of_apps = placed.filter_map(|discount| {
        let app = discount.app.as_deref()?;
        let left = order.current().discounts.iter().find(|it| it.id == discount.id).map(|it| it.amount);
        Some(AppDiscount {
            app_id: app.app_id,
            id: &app.id,
            name: discount.name.as_deref(),
            key: app.key.as_deref(),
            amount: discount.amount,
            current_amount: left.unwrap_or(Money::zero(discount.amount.currency())),
        })
    });
    of_apps.collect()
}

fn current(order: &orders_client::Order) -> Current<'_> {
    let current = order.current();
    let items = current.items.iter().filter_map(|item| {
        let line = item.line(&order.items)?;
        Some(CurrentItem {
            id: item.item_id,
            product_id: line.product_id,
            sku: line.sku.as_deref(),
            name: &line.name,
            quantity: item.quantity,
            discount: item.discount,
            tax: item.tax,
            total: item.total,
        })
    });
    Current {
        items: items.collect(),
        discount_total: current.discount_total,
        subtotal: current.subtotal,
        shipping_total: current.shipping_total,
        adjustment: current.adjustment,
        tax_total: current.tax_total,
        included_tax: current.included_tax,
        total: current.total,
        paid: current.paid,
        refunded: current.refunded,
        refund_pending: current.refund_pending,
        due: current.due,
        held: current.held,
        amount_to_collect: current.amount_to_collect,
        exchanged: current.exchanged,
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CustomerRecord<'a> {
    id: CustomerId,
    account_id: Option<UserId>,
    email: &'a str,
    name: Option<&'a str>,
    phone: Option<&'a str>,
    tags: &'a [String],
    saved_addresses: Vec<Address<'a>>,
    newsletter_consent_at: Option<DateTime<Utc>>,
    created_at: DateTime<Utc>,
}

impl<'a> CustomerRecord<'a> {
    pub fn new(customer: &'a orders_client::customers::Customer) -> Self {
        CustomerRecord {
            id: customer.id,
            account_id: customer.account_id,
            email: &customer.email,
            name: customer.name.as_deref(),
            phone: customer.phone.as_deref(),
            tags: &customer.tags,
            saved_addresses: customer.saved_addresses.iter().map(address).collect(),
            newsletter_consent_at: customer.newsletter_consent_at,
            created_at: customer.created_at,
        }
    }
}

fn shipping_method(method: &domain::ChosenShipping) -> ShippingMethod<'_> {
    ShippingMethod {
        id: method.id,
        name: method.name.as_deref(),
        pickup: method.pickup,
        app_option_id: method.app_option_id.as_deref(),
    }
}

fn address(address: &domain::Address) -> Address<'_> {
    Address {
        full_name: &address.full_name,
        company: address.company.as_deref(),
        line1: &address.line1,
        line2: address.line2.as_deref(),
        city: &address.city,
        region_code: address.region_code.as_deref(),
        postal_code: &address.postal_code,
        country_code: &address.country_code,
        phone: address.phone.as_deref(),
    }
}

fn item(item: &orders_client::OrderItem, status: OrderStatus) -> Item<'_> {
    let units = item.units.unwrap_or_default();
    // The orders service counts only the units that were cancelled by line.
    let is_cancelled = matches!(
        status,
        OrderStatus::Cancelling | OrderStatus::Cancelled | OrderStatus::Failed | OrderStatus::Compensated
    );
    Item {
        id: item.id,
        product_id: item.product_id,
        sku: item.sku.as_deref(),
        name: &item.name,
        quantity: item.quantity,
        shipped_quantity: units.shipped,
        unshipped_quantity: units.unshipped,
        cancelled_quantity: if is_cancelled { item.quantity } else { units.cancelled },
        returned_quantity: units.returned,
        unit_price: item.unit_price,
        discount: item.discount,
        tax: item.tax,
        total: item.total,
        requires_shipping: item.requires_shipping,
        gift_card: item.gift_card,
        edit_id: item.edit_id,
        metadata: &item.metadata,
        components: Vec::from_iter(item.components.iter().map(|it| ItemComponent {
            product_id: it.product_id,
            sku: &it.sku,
            name: &it.name,
            quantity: it.quantity,
        })),
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Product<'a> {
    id: ProductId,
    group_id: ProductGroupId,
    sku: &'a str,
    name: &'a str,
    description: Option<&'a str>,
    options: Vec<ProductOption<'a>>,
    draft: bool,
    price: Money,
    compare_at_price: Option<Money>,
    stock_quantity: i32,
    barcode: Option<&'a str>,
    brand: Option<&'a str>,
    tags: &'a [String],
    category_ids: &'a [CategoryId],
    images: &'a [String],
    weight_grams: Option<i32>,
    tariff_code: Option<&'a str>,
    origin_country: Option<&'a str>,
    requires_shipping: bool,
    metadata: &'a Metadata,
    version: i64,
    created_at: DateTime<Utc>,
    updated_at: DateTime<Utc>,
}

#[derive(Serialize)]
struct ProductOption<'a> {
    name: &'a str,
    value: &'a str,
}

impl<'a> Product<'a> {
    pub fn new(product: &'a products_client::Product) -> Product<'a> {
        let options = product.options.iter().map(|option| ProductOption { name: &option.name, value: &option.value });
        Product {
            id: product.id,
            group_id: product.group_id,
            sku: &product.sku,
            name: &product.name,
            description: product.description.as_deref(),
            options: options.collect(),
            draft: product.draft,
            price: product.base_prices().price,
            compare_at_price: product.base_prices().compare_at_price,
            stock_quantity: product.stock_quantity,
            barcode: product.barcode.as_deref(),
            brand: product.brand.as_deref(),
            tags: &product.tags,
            category_ids: &product.category_ids,
            images: &product.images,
            weight_grams: product.weight_grams,
            tariff_code: product.tariff_code.as_deref(),
            origin_country: product.origin_country.as_deref(),
            requires_shipping: product.requires_shipping,
            metadata: &product.metadata,
            version: product.version,
            created_at: product.created_at,
            updated_at: product.updated_at,
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Inventory<'a> {
    id: ProductId,
    sku: &'a str,
    stock_quantity: i32,
}

impl<'a> Inventory<'a> {
    pub fn new(product: &'a products_client::Product) -> Inventory<'a> {
        Inventory { id: product.id, sku: &product.sku, stock_quantity: product.stock_quantity }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_unit_of_a_cancelled_order_counts_as_cancelled() {
        let price = json!({"amount": "1.00", "currency": "EUR"});
        let line = json!({"product_id": ProductId::new(), "name": "Mug", "quantity": 9, "unit_price": price,
            "line_total": price, "units": orders_client::fulfillments::ItemUnits { cancelled: 2, ..Default::default() }});
        let line: orders_client::OrderItem = serde_json::from_value(line).unwrap();
        assert_eq!(item(&line, OrderStatus::Confirmed).cancelled_quantity, 2);
        assert_eq!(item(&line, OrderStatus::Cancelling).cancelled_quantity, 9);
    }
}
