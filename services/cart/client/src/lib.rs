//! Interface of the cart service: its operations, their types, and [`CartClient`].

pub mod customer_tags;
pub mod demo_samples;
mod destinations;
pub mod discounts;
pub mod imports;
pub mod markets;
pub mod metadata;
pub mod order_checks;
pub mod order_edits;
pub mod pages;
pub mod payment_terms;
pub mod places;
pub mod plain_metadata;
pub mod posts;
pub mod quotes;
pub mod shipping;
pub mod staff_orders;
pub mod storefront;
pub mod taxes;
pub mod translations;
pub mod trials;
mod types;
pub mod vat_ids;
pub mod zones;

pub use destinations::{
    CartQuote, Destination, DestinationList, InCurrency, Quote, QuoteList, Rate, Region, SendTo, ShippingTax,
};
pub use domain::Percent;
use domain::{CartId, CartItemId, UserId};
use events::CartCheckoutInitiated;
use service::{Caller, Error, Found};
pub use types::{
    AddItem, Cart, CartItem, CartList, CartStatus, CheckoutCart, ListActiveCarts, ListCarts, MAX_QUANTITY, UpdateItem,
    Visibility, WhoseCart,
};

service::client! {
    /// Calls the cart service, in this process or over HTTP.
    CartClient, "cart"
}

/// Maximum number of carts in one batch request.
pub const MAX_CARTS: usize = 100;

/// The operations of the cart service.
///
/// Access: anyone who knows the id of an anonymous cart (or of one of its lines) may use it. A user's cart can be used
/// by that user and read with ORDERS_READ. Everyone else gets `cart_not_found` (404), as if the cart did not exist. A
/// missing line is `cart_item_not_found` (404). Changing a cart that is checking out or ordered fails with
/// `cart_not_active` (409). Changing an abandoned cart reactivates it.
///
/// Prices: a line keeps the price it had when it was last added, until the caller asks for the current price. When a
/// checkout is rejected, all lines are repriced. A shopper therefore never pays more than was shown. If a price has
/// fallen, the order is charged the lower one. A cart with prices from a price list takes the current prices whenever
/// its shopper reads it.
///
/// Every mutation honours the caller's idempotency key.
#[service::api(client = CartClient, tag = "cart")]
pub trait CartApi: Send + Sync {
    /// Creates an empty cart.
    #[post("/cart", public, status = 201, id = "create_cart")]
    async fn create(&self, caller: &Caller) -> Result<Cart, Error>;

    /// Reads a cart.
    #[get("/cart/{id}", public, id = "get_cart")]
    async fn get(&self, caller: &Caller, id: CartId) -> Result<Cart, Error>;

    /// Returns several carts by id, omitting those that the caller may not see.
    // Used by data loaders. Errors: more than `MAX_CARTS` ids.
    #[get("/carts", public, id = "list_carts", list = CartList)]
    async fn carts_by_ids(
        &self,
        caller: &Caller,
        #[query(ListCarts.ids)] cart_ids: &[CartId],
    ) -> Result<Vec<Cart>, Error>;

    /// Returns the caller's latest active cart. With ORDERS_READ, it can be any user's.
    #[get("/cart", signed_in, errors(404))]
    async fn active_cart(&self, caller: &Caller, whose: WhoseCart) -> Result<Cart, Error>;

    /// Returns a user's latest active cart, if there is one that the caller may see.
    async fn active_cart_of_user(&self, caller: &Caller, user_id: UserId) -> Result<Option<Cart>, Error> {
        self.active_cart(caller, WhoseCart { user_id: Some(user_id) }).await.found()
    }

    /// Returns the latest active carts of several users, omitting those that the caller may not see.
    // Omits users who have none and carts that the caller may not see. Used by data loaders. Errors: 401 if not signed
    // in; more than `MAX_CARTS` users.
    #[get("/carts/active", signed_in, id = "list_active_carts", list = CartList)]
    async fn active_carts_of_users(
        &self,
        caller: &Caller,
        #[query(ListActiveCarts.user_ids)] user_ids: &[UserId],
    ) -> Result<Vec<Cart>, Error>;

    /// Adds a product to an existing or new cart.
    // Does not check stock. Without a `cart_id` it always creates a new cart. Errors: `product_not_found` (404),
    // `currency_mismatch` (409), `quantity_too_large` (422, over 999 of one product), `cart_full` (409, over 100
    // lines).
    #[post("/cart/items", public, status = 201, errors(404, 409))]
    async fn add_item(&self, caller: &Caller, input: AddItem) -> Result<Cart, Error>;

    /// Sets the quantity of a line.
    // Errors: `quantity_too_large` (422); when repricing, the same as `add_item`(CartApi::add_item).
    #[patch("/cart/items/{id}", public, errors(409))]
    async fn update_item(&self, caller: &Caller, id: CartItemId, input: UpdateItem) -> Result<Cart, Error>;

    /// Removes a line from its cart.
    #[delete("/cart/items/{id}", public, errors(409))]
    async fn remove_item(&self, caller: &Caller, id: CartItemId) -> Result<Cart, Error>;

    /// Removes all lines from a cart.
    #[delete("/cart/{id}/items", public, id = "clear_cart", errors(409))]
    async fn clear(&self, caller: &Caller, id: CartId) -> Result<Cart, Error>;

    /// Deletes a cart.
    #[delete("/cart/{id}", public, id = "delete_cart", errors(409))]
    async fn delete(&self, caller: &Caller, id: CartId) -> Result<(), Error>;

    /// Assigns an anonymous cart, or one of a guest who has joined their account, to the caller and merges it into the caller's latest active cart, if there is one. An
    /// older active cart of the caller is merged the same way. If the carts do not fit into one, both stay as they are.
    // If the caller has an active cart, the given cart is merged into the latest one and deleted, and the merged cart
    // is returned. Both then stay as they are.
    #[post("/cart/{id}/adopt", signed_in, id = "adopt_cart",
        errors(409 = "`cart_full`, `currency_mismatch`, `cart_not_active`, `cart_metadata_conflict`",
        422 = "`quantity_too_large`"))]
    async fn adopt(&self, caller: &Caller, id: CartId) -> Result<Cart, Error>;

    /// Starts the checkout of a cart, exactly once. Called by the orders service.
    // Assigns the order id and correlation id, takes a snapshot, and publishes and returns `CartCheckoutInitiated`. A
    // cart that is already checking out returns the same event again, unless `expected_total` contradicts it, or the
    // request has another payment method, address or shipping method: `cart_has_open_order` (409). An
    // anonymous cart is assigned to the caller. Errors: 401 if not signed in, `cart_empty` (409), `cart_changed` (409),
    // `destination_not_served` (409), `shipping_method_unavailable` (409), `terms_changed` (409), `cart_not_found`
    // (404), `cart_already_ordered` (409), `validation_failed` (422); a 409 such as `discount_expired` if a code on the
    // cart cannot be used; the 409 errors of `order_checks`.
    #[post("/cart/{id}/checkout", signed_in, id = "checkout_cart", idempotent, errors(409))]
    async fn checkout(&self, caller: &Caller, id: CartId, input: CheckoutCart) -> Result<CartCheckoutInitiated, Error>;

    /// Quotes several carts for an address, omitting carts that the caller may not see.
    // Omits carts that the caller may not see. Errors: more than `MAX_CARTS` ids.
    #[get("/carts/charges", public, id = "list_quotes", list = QuoteList, errors(409 = "`tax_unavailable`"))]
    async fn quotes(
        &self,
        caller: &Caller,
        to: &SendTo,
        #[query(ListCarts.ids)] cart_ids: &[CartId],
        #[query(Visibility.unseen)] unseen: bool,
    ) -> Result<Vec<CartQuote>, Error>;
}

/// Returns the 409 error for a checkout with a payment method that the shop does not accept for it.
pub fn payment_method_unavailable() -> Error {
    Error::conflict("payment_method_unavailable", "this payment method is not available; choose another one")
}
