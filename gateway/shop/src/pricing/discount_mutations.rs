//! Mutations of the discount codes on a cart.

use cart_client::discounts::{CartCodesApi, EnteredCode};
use cart_client::quotes::CodeStatus;
use gateway_core::errors::{UserError, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// Input for `applyDiscountCode`.
#[derive(Debug, InputObject)]
pub struct ApplyDiscountCodeInput {
    /// The cart's id.
    cart_id: ID,
    /// The code, in any letter case.
    code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeDiscountCode`.
#[derive(Debug, InputObject)]
pub struct RemoveDiscountCodeInput {
    /// The cart's id.
    cart_id: ID,
    /// The code, in any letter case.
    code: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The result of `applyDiscountCode`.
#[derive(SimpleObject)]
pub struct ApplyDiscountCodePayload {
    /// The updated cart; null if there are userErrors.
    cart: Option<Cart>,
    /// The refused code, with any minimum that the cart misses; null unless the error code starts with DISCOUNT_.
    refusal: Option<CodeStatus>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `removeDiscountCode`.
    RemoveDiscountCodePayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

/// Mutations of the discount codes on a cart.
#[derive(Default)]
pub struct CartCodeMutations;

#[Object]
impl CartCodeMutations {
    /// Puts a discount code on a cart, which can have up to 5. This reserves no use: checkout checks the code again. After
    /// too many unknown codes from one address, the error is RATE_LIMITED.
    async fn apply_discount_code(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart and the code.")] input: ApplyDiscountCodeInput,
    ) -> Result<ApplyDiscountCodePayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let entered = EnteredCode { code: input.code.clone() };
            scope.clients.cart.apply_code(&caller, id_of(&input.cart_id, "cart_id")?, entered).await
        };
        let result = change.await;
        let refusal = result.as_ref().err().and_then(|error| CodeStatus::refused(input.code.trim(), error));
        let (cart, user_errors) = settle(result.map(Cart))?;
        Ok(ApplyDiscountCodePayload { cart, refusal, user_errors })
    }

    /// Takes a discount code off a cart. A code that is not on the cart is no error.
    async fn remove_discount_code(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart and the code.")] input: RemoveDiscountCodeInput,
    ) -> Result<RemoveDiscountCodePayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let entered = EnteredCode { code: input.code.clone() };
            scope.clients.cart.remove_code(&caller, id_of(&input.cart_id, "cart_id")?, entered).await
        };
        RemoveDiscountCodePayload::new(change.await.map(Cart))
    }
}
