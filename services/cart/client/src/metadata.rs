//! Metadata of carts and their lines.

use domain::{CartId, CartItemId, MetadataChange, MetadataWithLines, ProductId};
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::markets::MarketChoice;
use crate::{Cart, CartClient, ListCarts};

/// Request to create an empty cart with metadata or a market.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateCart {
    /// Public metadata of the cart.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// The cart's country and currency; by default those of the `Prost-Country` and `Prost-Currency` headers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub market: Option<MarketChoice>,
}

/// Request to change the metadata of a cart or of one line. Keys that it does not name keep their values.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateCartMetadata {
    /// The line item to change. It absorbs another line of its product that then has the same metadata. Without
    /// `item_id` and `product_id`, the cart's own lists are changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub item_id: Option<CartItemId>,
    /// The product whose line to change. If it has several lines, `item_id` is required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub product_id: Option<ProductId>,
    /// Changes to the public list. Keys that are not named keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
    /// Changes to the private list (ORDERS_WRITE). Keys that are not named keep their values.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub private_metadata: Vec<MetadataChange>,
}

/// Request to reread products.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, garde::Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct RefreshProducts {
    /// The variants.
    #[garde(length(max = 2048))]
    pub product_ids: Vec<ProductId>,
}

/// The private metadata of a cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PrivateCartMetadata {
    /// Cart id.
    pub cart_id: CartId,
    /// The lists of the cart and its lines.
    pub private_metadata: MetadataWithLines,
}

/// Reads and changes the metadata of carts. The public lists are part of [`Cart`].
#[service::api(client = CartClient, tag = "cart")]
pub trait CartMetadataApi: Send + Sync {
    /// Creates an empty cart with public metadata or a market.
    #[post("/carts", public, status = 201, id = "create_cart_with_metadata")]
    async fn create_with_metadata(&self, caller: &Caller, input: CreateCart) -> Result<Cart, Error>;

    /// Changes the metadata of a cart or of one line. The private list, and another user's cart, need ORDERS_WRITE.
    // Errors: `cart_not_found`, `cart_item_not_found`, `cart_not_active`, `validation_failed`.
    #[patch("/cart/{id}/metadata", public, id = "update_cart_metadata",
        errors(403 = "`private_metadata` was sent without ORDERS_WRITE", 409 = "`cart_not_active`"))]
    async fn update_metadata(&self, caller: &Caller, id: CartId, input: UpdateCartMetadata) -> Result<Cart, Error>;

    /// Applies the current inputs and other purchase rules of products to carts, ahead of their events ({access}).
    #[post("/purchase-rules/refresh", staff(CatalogueWrite), ignores_key, idempotent)]
    async fn refresh_purchase_rules(&self, caller: &Caller, input: RefreshProducts) -> Result<(), Error>;

    /// Returns the private metadata of several carts, omitting those that have none.
    // Errors: 422 for more than 100 ids.
    #[get("/carts/private-metadata", staff(OrdersRead), id = "list_private_cart_metadata")]
    async fn private_metadata(
        &self,
        caller: &Caller,
        #[query(ListCarts.ids)] cart_ids: &[CartId],
    ) -> Result<Vec<PrivateCartMetadata>, Error>;
}
