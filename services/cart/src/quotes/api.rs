//! REST endpoints of quotes.

use std::sync::Arc;

use axum::extract::State;
use cart_client::quotes::{CartPriceList, QuotesApi, ShippingOptionList, ToCountry};
use cart_client::{CartApi, ListCarts, Quote, QuoteList, SendTo};
use events::CartId;
use service::{ApiRouter, Caller, Error, ErrorBody, Json, Path, Query};
use utoipa_axum::routes;

use crate::Carts;
use crate::model::cart_not_found;

type Service = State<Arc<Carts>>;

/// Builds the router for quotes.
pub fn router() -> ApiRouter<Arc<Carts>> {
    ApiRouter::default()
        .public(routes!(quote_cart))
        .public(routes!(list_quotes))
        .public(routes!(list_cart_prices))
        .public(routes!(list_shipping_options))
}

/// Quotes discounts, shipping, tax and total of a cart for an address.
#[utoipa::path(get, path = "/cart/{id}/charges", tag = "cart", params(("id" = CartId, Path), SendTo),
    responses((status = 200, body = Quote),
        (status = 409, body = ErrorBody, description = "`destination_not_served`, `shipping_method_unavailable`")))]
async fn quote_cart(
    State(carts): Service,
    caller: Caller,
    Path(cart_id): Path<CartId>,
    Query(to): Query<SendTo>,
) -> Result<Json<Quote>, Error> {
    let (_, quote) = carts.quote_each(&caller, &to, &[cart_id]).await?.pop().ok_or_else(cart_not_found)?;
    quote.map(Json)
}

/// Quotes several carts for an address, omitting carts that the caller may not see.
#[utoipa::path(get, path = "/carts/charges", tag = "cart", params(SendTo, ListCarts),
    responses((status = 200, body = QuoteList)))]
async fn list_quotes(
    State(carts): Service,
    caller: Caller,
    Query(to): Query<SendTo>,
    Query(wanted): Query<ListCarts>,
) -> Result<Json<QuoteList>, Error> {
    Ok(Json(QuoteList { items: carts.quotes(&caller, &to, &wanted.ids).await? }))
}

/// Returns the discounts and subtotal of several carts, omitting carts that the caller may not see.
#[utoipa::path(get, path = "/carts/prices", tag = "cart", params(ListCarts),
    responses((status = 200, body = CartPriceList)))]
async fn list_cart_prices(
    State(carts): Service,
    caller: Caller,
    Query(wanted): Query<ListCarts>,
) -> Result<Json<CartPriceList>, Error> {
    Ok(Json(CartPriceList { items: carts.cart_prices(&caller, &wanted.ids).await? }))
}

/// Returns the shipping options of several carts for a country, omitting carts that the caller may not see.
#[utoipa::path(get, path = "/carts/shipping-options", tag = "cart", params(ToCountry, ListCarts),
    responses((status = 200, body = ShippingOptionList)))]
async fn list_shipping_options(
    State(carts): Service,
    caller: Caller,
    Query(to): Query<ToCountry>,
    Query(wanted): Query<ListCarts>,
) -> Result<Json<ShippingOptionList>, Error> {
    Ok(Json(ShippingOptionList { items: carts.shipping_options(&caller, to.country_code, &wanted.ids).await? }))
}
