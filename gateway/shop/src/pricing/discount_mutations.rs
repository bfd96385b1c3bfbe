//! Mutations of the discount codes on a cart.

use cart_client::discounts::{CartCodesApi, EnteredCode};
use cart_client::quotes::CodeStatus;
use domain::CartId;
use gateway_core::errors::{UserError, is_user_error};
use gateway_macros::mutations;
use graphql::SimpleObject;
use service::{Caller, Error};

use crate::checkout::cart::Cart;
use crate::scope::Scope;

/// The result of `applyDiscountCode`.
#[derive(Default, SimpleObject)]
struct ApplyDiscountCodePayload {
    /// The updated cart; null if there are userErrors.
    cart: Option<Cart>,
    /// The refused code, with any minimum that the cart misses; null unless the error code starts with DISCOUNT_.
    refusal: Option<CodeStatus>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Mutations of the discount codes on a cart.
#[derive(Default)]
pub struct CartCodeMutations;

#[mutations]
impl CartCodeMutations {
    /// Puts a discount code on a cart, which can have up to 5. This reserves no use: checkout checks the code again. After
    /// too many unknown codes from one address, the error is RATE_LIMITED.
    async fn apply_discount_code(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The cart's id.")] cart_id: CartId,
        input: EnteredCode,
    ) -> Result<ApplyDiscountCodePayload, Error> {
        let code = input.code.trim().to_owned();
        match scope.clients.cart.apply_code(caller, cart_id, input).await {
            Err(error) if is_user_error(&error) => {
                let refusal = CodeStatus::refused(&code, &error);
                Ok(ApplyDiscountCodePayload { cart: None, refusal, user_errors: UserError::of(&error) })
            }
            cart => Ok(ApplyDiscountCodePayload { cart: Some(Cart(cart?)), ..Default::default() }),
        }
    }

    /// Takes a discount code off a cart. A code that is not on the cart is no error.
    #[mutation(returns(cart = "The updated cart"))]
    async fn remove_discount_code(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The cart's id.")] cart_id: CartId,
        input: EnteredCode,
    ) -> Result<Cart, Error> {
        scope.clients.cart.remove_code(caller, cart_id, input).await.map(Cart)
    }
}
