//! The VAT ID of a business buyer.

use domain::CartId;
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{Cart, CartClient};

/// Request to set a cart's VAT ID.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct SetVatId {
    /// An EU VAT ID with its country prefix: up to 30 characters, in any case and spacing. Null or a blank removes it.
    #[schema(max_length = 30, examples("FR40303265045"))]
    pub vat_id: Option<String>,
}

/// Sets the VAT IDs of carts.
#[service::api(client = CartClient, tag = "cart")]
pub trait VatIdsApi: Send + Sync {
    /// Checks a VAT ID with the EU's VIES service, and puts it on a cart. Without a response it is stored as unverified.
    #[put("/cart/{id}/vat-id", public, id = "set_cart_vat_id",
        errors(409 = "`cart_not_active`, `vat_id_not_accepted`", 422 = "`vat_id_invalid`",
        429 = "Too many checks from this address"))]
    async fn set_vat_id(&self, caller: &Caller, id: CartId, input: SetVatId) -> Result<Cart, Error>;
}
