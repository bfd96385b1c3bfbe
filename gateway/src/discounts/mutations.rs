//! GraphQL mutations for discounts, and for the codes on a cart.

use async_graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use cart_client::CartClient;
use cart_client::discounts::DiscountsApi;
use cart_client::discounts::{EnteredCode, GenerateCodes, UpdateDiscount};
use cart_client::quotes::CodeStatus;

use super::Discount;
use super::inputs::{CreateDiscountInput, UpdateDiscountInput};
use crate::cart::Cart;
use crate::errors::{UserError, payload, settle};
use crate::quotes::CartDiscountCode;
use crate::scalars::id_of;
use crate::scope::Scope;

/// Input for `disableDiscount`.
#[derive(Debug, InputObject)]
pub struct DisableDiscountInput {
    /// The discount's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `generateDiscountCodes`.
#[derive(Debug, InputObject)]
pub struct GenerateDiscountCodesInput {
    /// The id of a discount that is not automatic.
    discount_id: ID,
    /// The number of codes, 1 to 10,000.
    count: i32,
    /// The start of each code: up to 20 ASCII letters, digits, hyphens or underscores. 12 random characters follow it.
    prefix: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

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

payload! {
    /// The result of `createDiscount`.
    CreateDiscountPayload {
        /// The discount; null if there are userErrors.
        discount: Discount
    }
}

payload! {
    /// The result of `updateDiscount`.
    UpdateDiscountPayload {
        /// The discount; null if there are userErrors.
        discount: Discount
    }
}

payload! {
    /// The result of `disableDiscount`.
    DisableDiscountPayload {
        /// The discount; null if there are userErrors.
        discount: Discount
    }
}

/// The result of `applyDiscountCode`.
#[derive(SimpleObject)]
pub struct ApplyDiscountCodePayload {
    /// The updated cart; null if there are userErrors.
    cart: Option<Cart>,
    /// The refused code, with any minimum that the cart misses; null unless the error code starts with DISCOUNT_.
    refusal: Option<CartDiscountCode>,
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

/// The result of `generateDiscountCodes`.
#[derive(Debug, SimpleObject)]
pub struct GenerateDiscountCodesPayload {
    /// The discount; null if there are userErrors.
    discount: Option<Discount>,
    /// The new codes; null if there are userErrors.
    codes: Option<Vec<String>>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Discount mutations.
#[derive(Default)]
pub struct DiscountMutations;

#[Object]
impl DiscountMutations {
    /// Creates a discount (DISCOUNTS_WRITE). Without a code it applies automatically.
    async fn create_discount(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The discount's value and conditions.")] input: CreateDiscountInput,
    ) -> Result<CreateDiscountPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(CartClient::CREATE_DISCOUNT, input.idempotency_key.as_deref())?;
            scope.clients.cart.create_discount(&caller, input.terms()?).await
        };
        CreateDiscountPayload::new(change.await.map(Discount::from))
    }

    /// Changes a discount (DISCOUNTS_WRITE). Existing orders keep their prices. The usage limit cannot be below
    /// `usageCount`.
    async fn update_discount(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The discount and its changes.")] input: UpdateDiscountInput,
    ) -> Result<UpdateDiscountPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(CartClient::UPDATE_DISCOUNT, input.idempotency_key.as_deref())?;
            let id = id_of(&input.id, "id")?;
            scope.clients.cart.update_discount(&caller, id, input.changes()?).await
        };
        UpdateDiscountPayload::new(change.await.map(Discount::from))
    }

    /// Disables a discount and all its codes (DISCOUNTS_WRITE). `updateDiscount` can enable it again.
    async fn disable_discount(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The discount to disable.")] input: DisableDiscountInput,
    ) -> Result<DisableDiscountPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(CartClient::UPDATE_DISCOUNT, input.idempotency_key.as_deref())?;
            let changes = UpdateDiscount { disabled: Some(true), ..UpdateDiscount::default() };
            scope.clients.cart.update_discount(&caller, id_of(&input.id, "id")?, changes).await
        };
        DisableDiscountPayload::new(change.await.map(Discount::from))
    }

    /// Generates random codes that can each be used for one order (DISCOUNTS_WRITE).
    async fn generate_discount_codes(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The discount and the number of codes.")] input: GenerateDiscountCodesInput,
    ) -> Result<GenerateDiscountCodesPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let caller = scope.caller_for(CartClient::GENERATE_CODES, input.idempotency_key.as_deref())?;
            let wanted = GenerateCodes { count: input.count, prefix: input.prefix.clone() };
            scope.clients.cart.generate_codes(&caller, id_of(&input.discount_id, "discount_id")?, wanted).await
        };
        let (generated, user_errors) = settle(change.await)?;
        let (discount, codes) = generated.map(|new| (Discount::from(new.discount), new.codes)).unzip();
        Ok(GenerateDiscountCodesPayload { discount, codes, user_errors })
    }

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
        Ok(ApplyDiscountCodePayload { cart, refusal: refusal.map(CartDiscountCode::from), user_errors })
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
