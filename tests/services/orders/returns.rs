//! Returns, and the withdrawals that open them.

use std::sync::Arc;

use axum::extract::Query;
use axum::routing::get;
use axum::{Json, Router};
use chrono::Utc;
use domain::{CorrelationId, OrderItemId, OrderStatus, ReturnId, UserId};
use orders::OrdersConfig;
use orders::after_sale::links::Links;
use orders::after_sale::returns::Returns;
use orders::after_sale::withdrawals::Withdrawals;
use orders_client::returns::{
    DeclineReturn, OrderReturns, ReceiveReturn, RefundReturn, RequestReturn, Return, ReturnMessage, ReturnReason,
    ReturnStatus, ReturnStep, ReturnsApi,
};
use orders_client::withdrawals::{SubmitWithdrawal, WithdrawalsApi};
use orders_client::{ItemQuantity, OrdersApi, ShipOrder};
use service::{Caller, Error, Permission, Role, TokenKeys};
use users_client::{ByIds, User};

use crate::orders::support::{Checkout, Shop, default_config, eur, listen, refusal, with_key};

/// The email address of every customer.
pub const EMAIL: &str = "ada@example.com";

pub fn keys() -> TokenKeys {
    TokenKeys::new(&"k".repeat(32), None).unwrap()
}

/// Returns order links with a users service that knows every customer.
pub async fn links(shop: &Shop) -> Arc<Links> {
    Links::new(shop.orders.clone(), users().await, keys())
}

/// Returns a users service that knows every customer.
pub async fn users() -> Arc<users_client::UsersClient> {
    let user = |id: UserId| User {
        id,
        email: EMAIL.to_owned(),
        username: "ada".to_owned(),
        role: Role::User,
        email_verified: false,
        permissions: service::Permissions::NONE,
        two_factor_enabled: false,
        previous_emails: Vec::new(),
        ties: users_client::joins::Ties::default(),
        is_guest: true,
        created_at: Utc::now(),
        updated_at: Utc::now(),
    };
    let by_ids = move |Query(ByIds { ids })| async move { Json(Vec::from_iter(ids.into_iter().map(user))) };
    let users = listen(Router::new().route("/users/by-ids", get(by_ids))).await;
    Arc::new(users_client::UsersClient::http(&users).unwrap())
}

/// The only variant that is not of the same product as all others.
const FOREIGN: domain::ProductId = domain::ProductId(uuid::Uuid::max());

/// Returns a products service that has every variant in stock.
pub async fn products() -> Arc<products_client::ProductsClient> {
    let variant = |id: &str| {
        let new = products_client::Product::new(id.parse().unwrap(), "Coffee, ground", "GROUND", eur("9.99"));
        let group_id = if new.id == FOREIGN { new.group_id } else { domain::ProductGroupId(uuid::Uuid::nil()) };
        products_client::Product { group_id, stock_quantity: 5, in_stock: true, ..new }
    };
    let batch = move |Query(query): Query<std::collections::HashMap<String, String>>| async move {
        Json(Vec::from_iter(query["ids"].split(',').map(variant)))
    };
    let products = listen(Router::new().route("/products/batch", get(batch))).await;
    Arc::new(products_client::ProductsClient::http(&products).unwrap())
}

struct Desk {
    shop: Shop,
    config: OrdersConfig,
    returns: Arc<Returns>,
    withdrawals: Arc<Withdrawals>,
}

impl Desk {
    async fn open() -> Desk {
        let config = OrdersConfig { sends_email: true.into(), ..default_config() };
        let notification_emails = vec!["staff@example.com".to_owned()];
        config.shop.set(shop_settings::Shop { withdrawal_form: true, notification_emails, ..Default::default() });
        let shop = Shop::closed(config.clone()).await;
        shop.consume(&shop.orders);
        let payments = listen(Router::new().route("/payments/by-orders", get(|| async { Json([0; 0]) }))).await;
        let links = links(&shop).await;
        let returns = Returns::new(
            links.clone(),
            Arc::new(payments_client::PaymentsClient::http(&payments).unwrap()),
            products().await,
        );
        Desk { shop, config, returns, withdrawals: Withdrawals::new(links) }
    }

    async fn request(&self, caller: &Caller, it: &Checkout, quantity: u32) -> Result<Return, Error> {
        self.returns.request_return(caller, it.id(), request(it, quantity)).await
    }

    async fn step(&self, id: ReturnId, step: ReturnStep) -> Result<Return, Error> {
        self.returns.advance_return(&self.shop.admin, id, step).await
    }

    async fn of(&self, it: &Checkout) -> OrderReturns {
        self.returns.returns_of_orders(&self.shop.admin, &[it.id()]).await.unwrap().remove(0)
    }

    async fn withdraw(&self, it: &Checkout, email: &str) {
        let (name, order_number) = ("Ada".to_owned(), self.shop.order(it).await.number_or_short());
        let statement = SubmitWithdrawal { name, order_number, email: email.to_owned(), language: None };
        self.withdrawals.submit_withdrawal(&anonymous(), statement).await.unwrap();
    }

    async fn emails(&self, template: &str) -> i64 {
        self.shop.number(&format!("SELECT count(*) FROM orders.mails WHERE template = '{template}'")).await
    }
}

fn anonymous() -> Caller {
    Caller::anonymous(CorrelationId::new())
}

/// Units of the first line, which has two at 9.99.
fn coffee(it: &Checkout, quantity: u32) -> Vec<ItemQuantity> {
    vec![ItemQuantity { item_id: OrderItemId::of(it.id(), it.0.lines[0].product_id), quantity }]
}

fn request(it: &Checkout, quantity: u32) -> RequestReturn {
    let comment = Some(" Too bitter ".to_owned());
    RequestReturn {
        items: coffee(it, quantity),
        exchanges: Vec::new(),
        reason: ReturnReason::ChangedMind,
        comment,
        token: None,
        notify_customer: None,
    }
}

fn approve() -> ReturnStep {
    ReturnStep::Approve(orders_client::returns::ApproveReturn::default())
}

#[tokio::test]
async fn a_return_refunds_and_restocks_the_units_that_arrive() {
    let desk = Desk::open().await;
    let it = desk.shop.order_in(OrderStatus::Delivered).await;
    let ada = desk.shop.user(it.0.user_id);
    let requested = desk.request(&with_key(&ada, "one"), &it, 2).await.unwrap();
    assert_eq!(desk.request(&with_key(&ada, "one"), &it, 2).await.unwrap(), requested);
    assert_eq!(desk.of(&it).await.returns, std::slice::from_ref(&requested));
    assert_eq!(requested.number, format!("{}-R1", requested.order_number));
    assert_eq!(refusal(desk.request(&ada, &it, 1).await), "quantity_unavailable");

    let id = requested.id;
    let refund = || ReturnStep::Refund(RefundReturn { expected_amount: Some(eur("9.99")), ..RefundReturn::default() });
    let receive = |count| {
        ReturnStep::Receive(ReceiveReturn { items: Some(coffee(&it, count)), restock: true, ..Default::default() })
    };
    desk.step(id, approve()).await.unwrap();
    assert_eq!(refusal(desk.step(id, refund()).await), "return_step_not_allowed");
    assert_eq!(refusal(desk.step(id, receive(3)).await), "validation_failed");
    desk.step(id, receive(1)).await.unwrap();
    assert_eq!(desk.returns.open_returns(&desk.shop.admin).await.unwrap().count, 1);
    let (first, second) = tokio::join!(desk.step(id, refund()), desk.step(id, refund()));
    assert_ne!(first.is_ok(), second.is_ok(), "a return is refunded once");
    let closed = first.or(second).unwrap();
    let item = &closed.items[0];
    assert_eq!((closed.status, item.received_quantity, item.restocked_quantity), (ReturnStatus::Closed, 1, 1));
    assert!(closed.refund_id.is_some());
    assert_eq!(desk.of(&it).await.returns, [closed]);
    let published = desk.shop.event_types(&it).await;
    for event in ["RestockRequested", "ItemRefundRequested"] {
        assert_eq!(published.iter().filter(|published| *published == event).count(), 1, "{event}");
    }
    for template in
        ["return_requested", "staff_return_requested", "return_approved", "return_received", "return_refunded"]
    {
        assert_eq!(desk.emails(template).await, 1, "{template}");
    }

    // A unit that did not arrive, or whose return was declined or closed, can be requested again.
    let declined = desk.request(&ada, &it, 1).await.unwrap().id;
    desk.step(declined, ReturnStep::Decline(DeclineReturn { message: "Opened".to_owned() })).await.unwrap();
    let abandoned = desk.request(&ada, &it, 1).await.unwrap().id;
    desk.step(abandoned, approve()).await.unwrap();
    desk.step(abandoned, ReturnStep::Close(ReturnMessage::default())).await.unwrap();
    assert_eq!(desk.request(&ada, &it, 1).await.unwrap().comment.as_deref(), Some("Too bitter"));

    desk.shop.owner.batch_execute("UPDATE orders.orders SET shipping_address = NULL").await.unwrap();
    assert!(desk.of(&it).await.returns.iter().all(|one| one.comment.is_none() && one.staff_message.is_none()));
}

#[tokio::test]
async fn the_refund_of_a_returned_transfer_waits_for_staff_only_on_request() {
    let desk = Desk::open().await;
    let mut it = Checkout::new();
    it.0.payment_method = domain::payment_method::BANK_TRANSFER.to_owned();
    let it = desk.shop.cart_of(it);
    crate::orders::prices::confirm(&desk.shop, &it).await;
    desk.shop.orders.ship(&desk.shop.admin, it.id(), ShipOrder::default()).await.unwrap();
    for record_later in [true, false] {
        let id = desk.request(&desk.shop.user(it.0.user_id), &it, 1).await.unwrap().id;
        let refund = RefundReturn { record_later, ..RefundReturn::default() };
        for step in [approve(), ReturnStep::Receive(ReceiveReturn::default()), ReturnStep::Refund(refund)] {
            desk.step(id, step).await.unwrap();
        }
    }
    let events = desk.shop.events_of(&it).await;
    let requests = events.iter().filter(|(event_type, _)| event_type == "ItemRefundRequested");
    let waits = Vec::from_iter(requests.map(|(_, envelope)| envelope["payload"]["record_later"] == true));
    assert_eq!(waits, [true, false]);
}

#[tokio::test]
async fn a_shopper_needs_a_login_or_link_within_the_period() {
    let desk = Desk::open().await;
    let it = desk.shop.order_in(OrderStatus::Delivered).await;
    let (ada, stranger) = (desk.shop.user(it.0.user_id), desk.shop.shopper());
    assert_eq!(refusal(desk.request(&stranger, &it, 1).await), "order_not_found");
    assert!(desk.returns.returns_of_orders(&stranger, &[it.id()]).await.unwrap().is_empty());
    let linked = |email| {
        let token = Some(orders::after_sale::links::sign(&keys(), it.id(), email, Utc::now()));
        RequestReturn { token, ..request(&it, 1) }
    };
    let outdated = desk.returns.request_return(&anonymous(), it.id(), linked("old@example.com")).await;
    assert_eq!(refusal(outdated), "order_not_found");
    desk.returns.request_return(&anonymous(), it.id(), linked(EMAIL)).await.unwrap();

    assert!(desk.of(&it).await.returnable_until.is_some());
    desk.shop.owner.batch_execute("UPDATE orders.orders SET delivered_at = now() - interval '31 days'").await.unwrap();
    assert_eq!(desk.of(&it).await.returnable_until, None);
    assert_eq!(refusal(desk.request(&ada, &it, 1).await), "return_period_over");
    let returns = shop_settings::ReturnSettings { days: 0, instructions: String::new() };
    desk.config.shop.set(shop_settings::Shop { revision: 1, returns, ..Default::default() });
    assert_eq!(refusal(desk.request(&ada, &it, 1).await), "returns_disabled");
    desk.request(&desk.shop.admin, &it, 1).await.unwrap();
}

#[tokio::test]
async fn a_final_sale_is_returned_only_for_a_fault_and_exchanged_only_within_its_product() {
    let desk = Desk::open().await;
    let it = desk.shop.order_in(OrderStatus::Delivered).await;
    let exclude =
        r#"UPDATE orders.order_items SET price_details = coalesce(price_details, '{}') || '{"final_sale": true}'"#;
    desk.shop.owner.batch_execute(exclude).await.unwrap();
    let ada = desk.shop.user(it.0.user_id);
    assert_eq!(refusal(desk.request(&ada, &it, 1).await), "final_sale_not_returnable");

    let damaged = |product_id| {
        let item_id = coffee(&it, 1)[0].item_id;
        let exchanges = vec![orders_client::returns::RequestedExchange { item_id, product_id }];
        RequestReturn { reason: ReturnReason::Damaged, exchanges, ..request(&it, 1) }
    };
    assert_eq!(refusal(desk.returns.request_return(&ada, it.id(), damaged(FOREIGN)).await), "exchange_unavailable");
    let ground = domain::ProductId::new();
    let id = desk.returns.request_return(&ada, it.id(), damaged(ground)).await.unwrap().id;
    desk.step(id, approve()).await.unwrap();
    let item = desk.of(&it).await.returns.remove(0).items.remove(0);
    assert_eq!((item.exchange_product_id, item.exchange_name.as_deref()), (Some(ground), Some("Coffee, ground")));

    desk.request(&desk.shop.admin, &it, 1).await.unwrap();
}

#[tokio::test]
async fn the_customers_withdrawal_opens_one_return() {
    let desk = Desk::open().await;
    let it = desk.shop.order_in(OrderStatus::Shipped).await;
    desk.withdraw(&it, "someone@example.com").await;
    assert!(desk.of(&it).await.returns.is_empty());
    for _ in 0..2 {
        desk.withdraw(&it, "Ada@example.com").await;
    }
    let [opened] = &desk.of(&it).await.returns[..] else { panic!("one return") };
    assert_eq!(opened.items.iter().map(|item| item.quantity).collect::<Vec<_>>(), [2, 1]);
    assert_eq!(desk.step(opened.id, approve()).await.unwrap().status, ReturnStatus::Approved);
    desk.step(opened.id, ReturnStep::Close(ReturnMessage::default())).await.unwrap();
    assert_eq!(desk.withdrawals.open_withdrawals(&desk.shop.admin).await.unwrap().count, 1, "only the stranger's");
}

#[tokio::test]
async fn approving_a_withdrawal_cancels_what_has_not_shipped() {
    let desk = Desk::open().await;
    for status in [OrderStatus::InventoryReserved, OrderStatus::Confirmed] {
        let it = desk.shop.order_in(status).await;
        desk.withdraw(&it, EMAIL).await;
        assert_eq!(desk.shop.status(&it).await, status);
        let approved = desk.step(desk.of(&it).await.returns[0].id, approve()).await.unwrap();
        assert_eq!((approved.status, desk.shop.status(&it).await), (ReturnStatus::Closed, OrderStatus::Cancelling));
    }
    assert_eq!(desk.withdrawals.open_withdrawals(&desk.shop.admin).await.unwrap().count, 0);

    // One unit leaves between the withdrawal and its approval.
    let it = desk.shop.order_in(OrderStatus::Confirmed).await;
    desk.withdraw(&it, EMAIL).await;
    let (id, items, config) = (it.id(), coffee(&it, 1), desk.config.clone());
    let shipped: Result<(), Error> = desk
        .shop
        .database
        .write(move |tx| {
            Box::pin(async move {
                let mut sale = orders::after_sale::sale::Sale::lock(tx, id).await?;
                sale.ship(&items, None)?;
                sale.save(tx, &config).await
            })
        })
        .await;
    shipped.unwrap();
    let approved = desk.step(desk.of(&it).await.returns[0].id, approve()).await.unwrap();
    assert_eq!((approved.status, approved.items.len(), approved.items[0].quantity), (ReturnStatus::Approved, 1, 1));
    assert_eq!(desk.shop.status(&it).await, OrderStatus::Shipped);
    assert_eq!(desk.shop.number("SELECT count(*) FROM orders.order_refunds WHERE amount = 14.49").await, 1);
}

#[tokio::test]
async fn approving_a_withdrawal_needs_the_refund_permission_only_if_it_sends_money_back() {
    let desk = Desk::open().await;
    let warehouse = desk.shop.key(&[Permission::OrdersWrite]);
    let shipped = desk.shop.order_in(OrderStatus::Shipped).await;
    desk.withdraw(&shipped, EMAIL).await;
    let id = desk.of(&shipped).await.returns[0].id;
    assert_eq!(desk.returns.advance_return(&warehouse, id, approve()).await.unwrap().status, ReturnStatus::Approved);
    let by_key = format!("SELECT count(*) FROM orders.operator_acts WHERE actor = '{}'", warehouse.actor().unwrap());
    assert_eq!(desk.shop.number(&by_key).await, 1);

    let unshipped = desk.shop.order_in(OrderStatus::Confirmed).await;
    desk.withdraw(&unshipped, EMAIL).await;
    let id = desk.of(&unshipped).await.returns[0].id;
    assert_eq!(refusal(desk.returns.advance_return(&warehouse, id, approve()).await), "forbidden");
    assert_eq!(desk.shop.status(&unshipped).await, OrderStatus::Confirmed);

    let support = desk.shop.key(&[Permission::OrdersWrite, Permission::RefundsWrite]);
    desk.returns.advance_return(&support, id, approve()).await.unwrap();
    assert_eq!(desk.shop.status(&unshipped).await, OrderStatus::Cancelling);
}
