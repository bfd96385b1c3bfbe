//! Fake services that respond from memory and record their calls.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{
    AddItem, Cart, CartApi, CartItem, CartQuote, CartStatus, CheckoutCart, Destination, Quote, Rate, Region, SendTo,
    UpdateItem,
};
use chrono::{DateTime, TimeDelta, Utc};
use domain::*;
use events::*;
use messaging::Tapped;
use orders_client::{
    CancelOrder, CorrectAddress, Order, OrderFilter, OrderItem, OrdersApi, OrdersOfUser, PlaceOrder, Saga, SagaDetail,
    SagaFilter, ShipOrder, Timeline, TimelineEntry,
};
use payments_client::CreateRefund;
use products_client::{CatalogueVersion, Category, Product};
use service::{Caller, Claims, Error, Page, PageQuery, Role, async_methods};
use users_client::joins::{DetachGuest, GuestJoinsApi, JoinGuest, Joined};
use users_client::{
    ChangePassword, CloseAccount, Export, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Logout, Refresh,
    Register, Registered, ResetOffer, ResetPassword, Secret, SetRole, UpdateProfile, User, UserFilter, UsersApi,
};

use crate::gateway::support::keys;

pub fn euros(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

pub fn time() -> DateTime<Utc> {
    "2026-03-01T09:30:00Z".parse().unwrap()
}

/// The refresh token that login and registration return.
pub const REFRESH_TOKEN: &str = "fedcba9876543210";

fn nobody() -> Login {
    Login { email: String::new(), password: Secret::new(""), totp_code: None }
}

/// A fake shop with three categories of two products each, one customer, and one order of all products. The last
/// product is a bundle.
pub struct Shop {
    pub categories: Vec<Category>,
    pub products: Vec<Product>,
    /// The catalogue's version, if it reports one.
    pub version: Mutex<Option<CatalogueVersion>>,
    /// The version that the catalogue changes to during the next product listing.
    pub next_version: Mutex<Option<CatalogueVersion>>,
    pub buyer: User,
    /// Whether the buyer's profile has two-factor authentication.
    pub has_totp: Mutex<bool>,
    pub order: Mutex<Order>,
    pub cart_id: CartId,
    pub payment_id: PaymentId,
    /// The URL of the payment's open page.
    pub payment_url: Mutex<Option<String>>,
    /// The last refund that was requested or reversed.
    pub refunded: Mutex<Option<CreateRefund>>,
    /// The filter of the last order listing.
    pub order_filter: Mutex<Option<OrderFilter>>,
    /// The language of the last requested password reset.
    pub reset_language: Mutex<Option<Language>>,
    /// Every call, in order.
    pub calls: Mutex<Vec<&'static str>>,
    /// The calls that carried an idempotency key, with the key.
    pub keys: Mutex<Vec<(&'static str, String)>>,
    /// The caller of the last call.
    pub last_caller: Mutex<Option<Caller>>,
    /// The error that `login`, `register`, `adopt` and `create_product` return, if any.
    pub refusal: Mutex<HashMap<&'static str, Error>>,
}

impl Shop {
    pub fn new() -> Arc<Shop> {
        let category = |n: usize| Category {
            slug: format!("category-{n}"),
            created_at: time(),
            updated_at: time(),
            ..Category::new(CategoryId::new(), format!("Category {n}"))
        };
        let categories: Vec<Category> = (0..3).map(category).collect();
        let product = |n: usize| Product {
            description: Some("Good.".into()),
            stock_quantity: 5,
            in_stock: true,
            category_id: Some(categories[n % 3].id),
            image_url: Some("/images/a.svg".into()),
            images: vec!["/images/a.svg".into(), "/images/a-detail.svg".into()],
            created_at: time(),
            updated_at: time(),
            ..Product::new(ProductId::new(), format!("Product {n}"), format!("SKU-{n}"), euros("12.50"))
        };
        let mut products: Vec<Product> = (0..6).map(product).collect();
        let part =
            |product_id| BundleComponent { product_id, name: "Untranslated".into(), sku: "PART".into(), quantity: 2 };
        products[5].components = vec![part(products[0].id), part(ProductId::new())];
        let buyer = User {
            id: UserId::new(),
            email: "ann@example.com".into(),
            username: "ann".into(),
            role: Role::User,
            email_verified: false,
            permissions: service::Permissions::NONE,
            two_factor_enabled: false,
            previous_emails: Vec::new(),
            ties: users_client::joins::Ties::default(),
            is_guest: false,
            created_at: time(),
            updated_at: time(),
        };
        let order = Mutex::new(order(&buyer, &products));
        Arc::new(Shop {
            categories,
            products,
            version: Mutex::default(),
            next_version: Mutex::default(),
            buyer,
            has_totp: Mutex::default(),
            order,
            cart_id: CartId::new(),
            payment_id: PaymentId::new(),
            payment_url: Mutex::default(),
            refunded: Mutex::default(),
            order_filter: Mutex::default(),
            reset_language: Mutex::default(),
            calls: Mutex::default(),
            keys: Mutex::default(),
            last_caller: Mutex::default(),
            refusal: Mutex::default(),
        })
    }

    pub fn called(&self, caller: &Caller, name: &'static str) -> Result<(), Error> {
        self.calls.lock().unwrap().push(name);
        self.keys.lock().unwrap().extend(caller.idempotency_key.iter().map(|key| (name, key.as_str().to_owned())));
        *self.last_caller.lock().unwrap() = Some(caller.clone());
        self.refusal.lock().unwrap().get(name).cloned().map_or(Ok(()), Err)
    }

    pub fn logged_in(&self) -> LoginAnswer {
        LoginAnswer {
            token: self.token(Role::User),
            user: self.buyer.clone(),
            refresh_token: Secret::new(REFRESH_TOKEN),
            expires_at: Utc::now(),
            refresh_expires_at: Utc::now() + TimeDelta::days(30),
        }
    }

    fn registered(&self) -> Registered {
        Registered {
            user: self.buyer.clone(),
            token: self.token(Role::User),
            refresh_token: Secret::new(REFRESH_TOKEN),
            refresh_expires_at: Utc::now() + TimeDelta::days(30),
        }
    }

    pub fn refuse(&self, name: &'static str, error: Error) {
        self.refusal.lock().unwrap().insert(name, error);
    }

    pub fn stop_refusing(&self, name: &'static str) {
        self.refusal.lock().unwrap().remove(name);
    }

    pub fn take_calls(&self) -> Vec<&'static str> {
        std::mem::take(&mut *self.calls.lock().unwrap())
    }

    pub fn take_keys(&self) -> Vec<(&'static str, String)> {
        std::mem::take(&mut *self.keys.lock().unwrap())
    }

    pub fn token(&self, role: Role) -> String {
        self.token_until(role, Utc::now().timestamp() + 3600)
    }

    pub fn token_until(&self, role: Role, exp: i64) -> String {
        let claims = Claims { exp, ..Claims::new(self.buyer.id, &*self.buyer.email, &*self.buyer.username, role) };
        keys().sign(&claims).unwrap().reveal().to_owned()
    }

    /// Advances the order as the service would, and returns the resulting event.
    pub fn move_order(&self, statuses: &[OrderStatus]) -> Tapped {
        let mut order = self.order.lock().unwrap();
        order.version += 1;
        order.status = *statuses.last().unwrap();
        let (order_id, user_id, cart_id, statuses) = (order.id, order.user_id, order.cart_id, statuses.to_vec());
        let draft = if order.status == OrderStatus::Failed {
            let (code, reason) = ("PAYMENT_DECLINED".to_owned(), "The card was declined.".to_owned());
            let event = OrderFailed { order_id, user_id, cart_id, statuses, code, reason };
            Draft::new(&event, order.version, order.correlation_id, "orders")
        } else {
            let event = OrderRolledBack { order_id, user_id, cart_id, statuses };
            Draft::new(&event, order.version, order.correlation_id, "orders")
        };
        Tapped::Event(Box::new(draft.envelope))
    }

    fn cart(&self) -> Cart {
        let item = |product: &Product| CartItem {
            id: CartItemId::new(),
            product_id: product.id,
            line_key: None,
            name: product.name.clone(),
            sku: Some(product.sku.clone()),
            quantity: 2,
            unit_price: product.price,
            line_total: euros("25.00"),
            metadata: Default::default(),
            inputs: Vec::new(),
        };
        Cart {
            id: self.cart_id,
            user_id: None,
            status: CartStatus::CheckingOut,
            items: self.products.iter().map(item).collect(),
            total: euros("150.00"),
            item_count: 12,
            market: Default::default(),
            has_list_prices: false,
            vat_id_check: None,
            metadata: Default::default(),
            created_at: time(),
            updated_at: time(),
        }
    }
}

fn destination(country_code: Region, rate: Rate) -> Destination {
    Destination {
        country_code,
        rate,
        taxed_by_rates: false,
        has_surcharges: false,
        is_local: false,
        zone_id: None,
        zone_name: None,
        updated_at: time(),
    }
}

fn order(buyer: &User, products: &[Product]) -> Order {
    let item = |product: &Product| OrderItem {
        id: None,
        discount: None,
        tax: None,
        total: None,
        tax_rate: None,
        gift_card: false,
        download: false,
        final_sale: false,
        edit_id: None,
        requires_shipping: true,
        units: None,
        product_id: product.id,
        line_key: None,
        name: product.name.clone(),
        sku: Some(product.sku.clone()),
        quantity: 1,
        unit_price: product.price,
        compare_at_price: None,
        line_total: product.price,
        metadata: Default::default(),
        inputs: Vec::new(),
        components: Vec::new(),
    };
    Order {
        terms_version: None,
        customer_note: None,
        paid_to_staff: false,
        payment_method: None,
        payment_processing: false,
        balance_due: None,
        gift_card_total: None,
        edited: false,
        has_store_credit: false,
        current: None,
        language: None,
        newsletter_consent_at: None,
        download_consent_at: None,
        vat_id_check: None,
        metadata: Default::default(),
        id: OrderId::new(),
        number: Some("P-100001".to_owned()),
        user_id: buyer.id,
        cart_id: CartId::new(),
        status: OrderStatus::Pending,
        cancellable: true,
        fulfillment_status: None,
        payment_method_kind: orders_client::PaymentMethodKind::Card,
        awaiting_payment: false,
        payment_due_at: None,
        bank_transfer: None,
        version: 1,
        items: products.iter().map(item).collect(),
        items_total: None,
        discount_total: None,
        shipping_discount: None,
        discounts: Vec::new(),
        tax_lines: Vec::new(),
        shipping_method: None,
        requires_shipping: true,
        subtotal: euros("75.00"),
        shipping_total: euros("0"),
        tax_total: euros("0"),
        included_tax: None,
        total: euros("75.00"),
        shipping_address: None,
        billing_address: None,
        address_stamp: None,
        correlation_id: CorrelationId::new(),
        failure_code: None,
        failure_reason: None,
        created_at: time(),
        updated_at: time(),
        shipped_at: None,
        tracking: None,
        delivered_at: None,
        cancelled_at: None,
        test: false,
        amount_held: None,
        hold_lost: false,
    }
}

/// A quote for 120.00 with GST and PST added.
fn quote_with_two_taxes() -> Quote {
    let tax =
        |name: &str, percent: &str| TaxComponent { name: Some(name.to_owned()), percent: percent.parse().unwrap() };
    let components = vec![tax("GST", "5"), tax("PST", "7")];
    let rate = AppliedRate { components, ..AppliedRate::plain("12".parse().unwrap()) };
    let (net, amount, total, zero) = (euros("120.00"), euros("14.40"), euros("134.40"), euros("0.00"));
    let charges = Charges { tax_total: amount, ..Charges::none(Currency::EUR) };
    let breakdown = PriceBreakdown {
        tax_included: false,
        lines: Vec::new(),
        discounts: Vec::new(),
        shipping_method: None,
        shipping_parts: Vec::new(),
        tax_lines: vec![TaxLine { rate, net, amount }],
        items_total: net,
        discount_total: zero,
        subtotal: net,
        shipping_discount: zero,
        charges,
        total,
    };
    Quote { charges, total, breakdown: Some(breakdown), item_ids: Vec::new(), discount_codes: Vec::new() }
}

pub fn outside<T>() -> Result<T, Error> {
    Err(Error::internal("the fake shop does not implement this"))
}

/// Pages by offset: the cursor is the number of items before it.
pub fn page<T: Clone>(items: &[T], query: &PageQuery) -> Result<Page<T>, Error> {
    let start = query.after::<usize>()?.unwrap_or(0);
    let rows = items.iter().cloned().enumerate().skip(start).take(usize::from(query.limit()?) + 1).collect();
    Ok(Page::new(query, rows, |(index, _)| index + 1)?.map(|(_, item)| item))
}

#[async_methods]
impl CartApi for Shop {
    async fn create(&self, caller: &Caller) -> Result<Cart, Error> {
        self.called(caller, "create_cart")?;
        Ok(Cart { items: Vec::new(), ..self.cart() })
    }
    async fn get(&self, caller: &Caller, cart_id: CartId) -> Result<Cart, Error> {
        self.called(caller, "cart")?;
        let found = (cart_id == self.cart_id).then(|| self.cart());
        found.ok_or_else(|| Error::not_found("cart_not_found", "there is no such cart"))
    }
    async fn carts_by_ids(&self, _: &Caller, _: &[CartId]) -> Result<Vec<Cart>, Error> {
        outside()
    }
    async fn active_cart(&self, caller: &Caller, whose: cart_client::WhoseCart) -> Result<Cart, Error> {
        self.called(caller, "active_cart_of_user")?;
        (caller.user_id() == whose.user_id)
            .then(|| self.cart())
            .ok_or_else(|| Error::not_found("cart_not_found", "none"))
    }
    async fn active_carts_of_users(&self, caller: &Caller, ids: &[UserId]) -> Result<Vec<Cart>, Error> {
        self.called(caller, "active_carts_of_users")?;
        let seen = ids.iter().filter(|id| caller.is_admin() || caller.user_id() == Some(**id));
        Ok(seen.map(|id| Cart { user_id: Some(*id), ..self.cart() }).collect())
    }
    async fn add_item(&self, caller: &Caller, _: AddItem) -> Result<Cart, Error> {
        self.called(caller, "add_item")?;
        Ok(self.cart())
    }
    async fn update_item(&self, caller: &Caller, _: CartItemId, _: UpdateItem) -> Result<Cart, Error> {
        self.called(caller, "update_item")?;
        Ok(self.cart())
    }
    async fn remove_item(&self, caller: &Caller, _: CartItemId) -> Result<Cart, Error> {
        self.called(caller, "remove_item")?;
        Ok(self.cart())
    }
    async fn clear(&self, caller: &Caller, _: CartId) -> Result<Cart, Error> {
        self.called(caller, "clear")?;
        Ok(self.cart())
    }
    async fn delete(&self, _: &Caller, _: CartId) -> Result<(), Error> {
        outside()
    }
    async fn adopt(&self, caller: &Caller, _: CartId) -> Result<Cart, Error> {
        self.called(caller, "adopt")?;
        Ok(self.cart())
    }
    async fn checkout(&self, _: &Caller, _: CartId, _: CheckoutCart) -> Result<CartCheckoutInitiated, Error> {
        outside()
    }
    async fn quotes(&self, caller: &Caller, to: &SendTo, ids: &[CartId], _: bool) -> Result<Vec<CartQuote>, Error> {
        self.called(caller, "quotes")?;
        let charges = Charges { shipping_total: euros("4.90"), ..Charges::none(Currency::EUR) };
        let quote = (to.country_code != Region::Country(*b"AQ")).then(|| Quote {
            discount_codes: Vec::new(),
            charges,
            total: euros("154.90"),
            breakdown: None,
            item_ids: Vec::new(),
        });
        let quote = if to.country_code == Region::Country(*b"CA") { Some(quote_with_two_taxes()) } else { quote };
        Ok(ids.iter().map(|id| CartQuote { cart_id: *id, quote: quote.clone() }).collect())
    }
}

#[async_methods]
impl ZonesApi for Shop {
    async fn destinations(&self, caller: &Caller) -> Result<Vec<Destination>, Error> {
        self.called(caller, "destinations")?;
        let tax_percent = "19".parse().unwrap();
        let rate = Rate {
            shipping: euros("4.90"),
            free_from: None,
            tax_percent,
            tax_included: true,
            shipping_tax: None,
            shipping_excludes_tax: None,
            shipping_tax_class: None,
            tax_category: None,
            exemption_reason: None,
        };
        Ok(vec![destination(Region::Country(*b"DE"), rate.clone()), destination(Region::Elsewhere, rate)])
    }
    async fn set_destination(&self, caller: &Caller, region: Region, rate: Rate) -> Result<Destination, Error> {
        self.called(caller, "set_destination")?;
        Ok(destination(region, rate))
    }
    async fn remove_destination(&self, caller: &Caller, _: Region, _: Currency) -> Result<(), Error> {
        self.called(caller, "remove_destination")?;
        Err(Error::not_found("destination_not_found", "there is no such destination"))
    }
    async fn set_zone(&self, _: &Caller, _: SetZone) -> Result<Vec<Destination>, Error> {
        outside()
    }
    async fn remove_zone(&self, _: &Caller, _: uuid::Uuid) -> Result<(), Error> {
        outside()
    }
}

#[async_methods]
impl OrdersApi for Shop {
    async fn place(&self, caller: &Caller, _: PlaceOrder) -> Result<Order, Error> {
        self.called(caller, "place")?;
        Ok(self.order.lock().unwrap().clone())
    }
    async fn order(&self, caller: &Caller, id: OrderId) -> Result<Order, Error> {
        self.called(caller, "order")?;
        caller.user()?;
        let order = self.order.lock().unwrap().clone();
        let is_seen = order.id == id && caller.user_id() == Some(order.user_id);
        is_seen.then_some(order).ok_or_else(|| Error::not_found("order_not_found", "order not found"))
    }
    async fn orders(&self, caller: &Caller, filter: OrderFilter, query: PageQuery) -> Result<Page<Order>, Error> {
        self.called(caller, "orders")?;
        caller.user()?;
        *self.order_filter.lock().unwrap() = Some(filter);
        let order = self.order.lock().unwrap().clone();
        let earlier = || Order { id: OrderId::new(), ..order.clone() };
        page(&[order.clone(), earlier(), earlier()], &query)
    }
    async fn count_awaiting_payment(&self, caller: &Caller) -> Result<orders_client::OrderCount, Error> {
        self.called(caller, "count_awaiting_payment")?;
        caller.admin()?;
        Ok(orders_client::OrderCount { count: 0 })
    }
    async fn orders_of_users(
        &self,
        caller: &Caller,
        ids: &[UserId],
        query: &PageQuery,
    ) -> Result<Vec<OrdersOfUser>, Error> {
        self.called(caller, "orders_of_users")?;
        let seen = ids.iter().filter(|id| caller.is_admin() || caller.user_id() == Some(**id));
        let order = self.order.lock().unwrap().clone();
        seen.map(|id| Ok(OrdersOfUser { user_id: *id, orders: page(std::slice::from_ref(&order), query)? })).collect()
    }
    async fn cancel(&self, caller: &Caller, _: OrderId, _: CancelOrder) -> Result<Order, Error> {
        self.called(caller, "cancel")?;
        Ok(Order { status: OrderStatus::Cancelling, ..self.order.lock().unwrap().clone() })
    }
    async fn correct_address(&self, caller: &Caller, _: OrderId, input: CorrectAddress) -> Result<Order, Error> {
        self.called(caller, "correct_address")?;
        Ok(Order { shipping_address: Some(input.shipping_address), ..self.order.lock().unwrap().clone() })
    }
    async fn ship(&self, caller: &Caller, _: OrderId, input: ShipOrder) -> Result<Order, Error> {
        self.called(caller, "ship")?;
        let order = self.order.lock().unwrap().clone();
        Ok(Order { status: OrderStatus::Shipped, cancellable: false, tracking: input.tracking, ..order })
    }
    async fn deliver(&self, caller: &Caller, _: OrderId, _: orders_client::DeliverOrder) -> Result<Order, Error> {
        self.called(caller, "deliver")?;
        Ok(Order { status: OrderStatus::Delivered, cancellable: false, ..self.order.lock().unwrap().clone() })
    }
    async fn timeline(&self, _: &Caller, _: OrderId) -> Result<Vec<TimelineEntry>, Error> {
        outside()
    }
    async fn timelines(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<Timeline>, Error> {
        self.called(caller, "timelines")?;
        caller.user()?;
        let timeline = |order_id: &OrderId| {
            let (event, service) = ("OrderPlaced".to_owned(), "orders".to_owned());
            let entry = TimelineEntry { event, at: time(), service, detail: Some(order_id.to_string()) };
            Timeline { order_id: *order_id, entries: vec![entry] }
        };
        Ok(ids.iter().map(timeline).collect())
    }
    async fn sagas(&self, _: &Caller, _: SagaFilter, _: PageQuery) -> Result<Page<Saga>, Error> {
        outside()
    }
    async fn saga(&self, _: &Caller, _: uuid::Uuid) -> Result<SagaDetail, Error> {
        outside()
    }
    async fn retry_saga(&self, caller: &Caller, _: uuid::Uuid) -> Result<SagaDetail, Error> {
        self.called(caller, "retry_saga")?;
        Err(Error::conflict("saga_not_stuck", "this saga is not stuck"))
    }
}

#[async_methods]
impl GuestJoinsApi for Shop {
    async fn join_guest(&self, _: &Caller, _: JoinGuest) -> Result<Joined, Error> {
        Ok(Joined { token: None })
    }

    async fn detach_guest(&self, caller: &Caller, _: UserId, _: DetachGuest) -> Result<(), Error> {
        self.called(caller, "detach_guest")
    }
}

#[async_methods]
impl UsersApi for Shop {
    async fn register(&self, caller: &Caller, _: Register) -> Result<Registered, Error> {
        self.called(caller, "register")?;
        Ok(self.registered())
    }
    async fn continue_as_guest(&self, caller: &Caller, _: Guest) -> Result<Registered, Error> {
        self.called(caller, "continue_as_guest")?;
        Ok(self.registered())
    }
    async fn keep_account(&self, caller: &Caller, _: KeepAccount) -> Result<LoginAnswer, Error> {
        self.called(caller, "keep_account")?;
        caller.user()?;
        Ok(self.logged_in())
    }
    async fn login(&self, caller: &Caller, _: Login) -> Result<LoginAnswer, Error> {
        self.called(caller, "login")?;
        Ok(self.logged_in())
    }
    async fn refresh(&self, caller: &Caller, input: Refresh) -> Result<LoginAnswer, Error> {
        self.called(caller, "refresh")?;
        if input.refresh_token.reveal() != REFRESH_TOKEN {
            return Err(Error::unauthenticated("invalid_refresh_token", "this session is over"));
        }
        let next = Secret::new("0123456789abcdef");
        Ok(LoginAnswer { refresh_token: next, ..self.login(caller, nobody()).await? })
    }
    async fn logout(&self, caller: &Caller, _: Logout) -> Result<(), Error> {
        self.called(caller, "logout")
    }
    async fn users(&self, caller: &Caller, filter: UserFilter, query: PageQuery) -> Result<Page<User>, Error> {
        self.called(caller, "users")?;
        caller.admin()?;
        let another = User { id: UserId::new(), email: "annabel@example.com".into(), ..self.buyer.clone() };
        let mut all = vec![self.buyer.clone(), another];
        all.retain(|user| filter.q.as_ref().is_none_or(|q| user.email.starts_with(q)));
        page(&all, &query)
    }
    async fn set_role(&self, caller: &Caller, _: UserId, input: SetRole) -> Result<User, Error> {
        self.called(caller, "set_role")?;
        caller.admin()?;
        Ok(User { role: input.role, ..self.buyer.clone() })
    }
    async fn close_account(&self, caller: &Caller, _: CloseAccount) -> Result<(), Error> {
        self.called(caller, "close_account")?;
        caller.user().map(drop)
    }
    async fn profile(&self, caller: &Caller, id: UserId) -> Result<User, Error> {
        self.called(caller, "profile")?;
        let is_own = caller.user()?.user_id == id;
        let user = User { two_factor_enabled: *self.has_totp.lock().unwrap(), ..self.buyer.clone() };
        is_own.then_some(user).ok_or_else(|| Error::not_found("user_not_found", "there is no such user"))
    }
    async fn users_by_ids(&self, caller: &Caller, ids: &[UserId]) -> Result<Vec<User>, Error> {
        self.called(caller, "users_by_ids")?;
        let own = caller.user()?.user_id;
        let is_seen = ids.contains(&self.buyer.id) && (caller.is_admin() || own == self.buyer.id);
        Ok(is_seen.then(|| self.buyer.clone()).into_iter().collect())
    }
    async fn update_profile(&self, caller: &Caller, _: UserId, _: UpdateProfile) -> Result<User, Error> {
        self.called(caller, "update_profile")?;
        Ok(self.buyer.clone())
    }
    async fn delete_profile(&self, _: &Caller, _: UserId) -> Result<(), Error> {
        outside()
    }
    async fn change_password(&self, caller: &Caller, _: ChangePassword) -> Result<(), Error> {
        self.called(caller, "change_password")?;
        caller.user().map(drop)
    }
    async fn reset_offer(&self, caller: &Caller) -> Result<ResetOffer, Error> {
        self.called(caller, "reset_offer")?;
        Ok(ResetOffer { by_mail: true, has_imported_customers: false })
    }
    async fn request_password_reset(&self, caller: &Caller, input: ForgottenPassword) -> Result<(), Error> {
        *self.reset_language.lock().unwrap() = Some(input.language);
        self.called(caller, "request_password_reset")
    }
    async fn reset_password(&self, caller: &Caller, _: ResetPassword) -> Result<LoginAnswer, Error> {
        self.called(caller, "reset_password")?;
        Ok(self.logged_in())
    }
    async fn export(&self, caller: &Caller, id: UserId) -> Result<Export, Error> {
        self.called(caller, "export")?;
        Ok(Export {
            exported_at: time(),
            user: self.profile(caller, id).await?,
            sessions: Vec::new(),
            addresses: Vec::new(),
            identities: Vec::new(),
            metadata: Default::default(),
        })
    }
}
