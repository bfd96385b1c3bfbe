//! The VAT ID of a business buyer.

use cart_client::vat_ids::{SetVatId, VatIdsApi};
use domain::CartId;
use gateway_macros::mutations;
use service::{Caller, Error};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// Mutations of a cart's VAT ID.
#[derive(Default)]
pub struct VatIdMutations;

#[mutations]
impl VatIdMutations {
    /// Checks a VAT ID with the EU's VIES service, and puts it on a cart. With a verified ID of another EU state, and an
    /// address there, `Cart.charges` and the order have net amounts and no VAT. Errors: VAT_ID_INVALID, VAT_ID_NOT_ACCEPTED.
    #[mutation(returns(cart = "The updated cart"))]
    async fn set_cart_vat_id(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The cart's id.")] cart_id: CartId,
        input: SetVatId,
    ) -> Result<Cart, Error> {
        scope.clients.cart.set_vat_id(caller, cart_id, input).await.map(Cart)
    }
}
