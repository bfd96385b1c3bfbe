//! The VAT ID of a business buyer.

use cart_client::vat_ids::{SetVatId, VatIdsApi};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// Input for `setCartVatId`.
#[derive(Debug, InputObject)]
pub struct SetCartVatIdInput {
    /// The cart's id.
    cart_id: ID,
    /// An EU VAT ID with its country prefix, up to 30 characters. Null or a blank removes it.
    vat_id: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setCartVatId`.
    SetCartVatIdPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

/// Mutations of a cart's VAT ID.
#[derive(Default)]
pub struct VatIdMutations;

#[Object]
impl VatIdMutations {
    /// Checks a VAT ID with the EU's VIES service, and puts it on a cart. With a verified ID of another EU state, and an
    /// address there, `Cart.charges` and the order have net amounts and no VAT. Errors: VAT_ID_INVALID, VAT_ID_NOT_ACCEPTED.
    async fn set_cart_vat_id(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart and the VAT ID.")] input: SetCartVatIdInput,
    ) -> Result<SetCartVatIdPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope
                .clients
                .cart
                .set_vat_id(&caller, id_of(&input.cart_id, "cart_id")?, SetVatId { vat_id: input.vat_id })
                .await
        };
        SetCartVatIdPayload::new(set.await.map(Cart))
    }
}
