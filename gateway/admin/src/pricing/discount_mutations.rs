//! Mutations of discounts.

use cart_client::CartClient;
use cart_client::discounts::{DiscountTerms, DiscountsApi, GenerateCodes, UpdateDiscount};
use gateway_core::errors::{UserError, or_null, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::pricing::rates;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};

use crate::pricing::discount_inputs::{CreateDiscountInput, UpdateDiscountInput};
use crate::pricing::discounts::Discount;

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

/// The result of `createDiscount`.
#[derive(Debug, SimpleObject)]
pub struct CreateDiscountPayload {
    /// The discount; null if there are userErrors.
    discount: Option<Discount>,
    /// The problems that the saved discount has, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `updateDiscount`.
#[derive(Debug, SimpleObject)]
pub struct UpdateDiscountPayload {
    /// The discount; null if there are userErrors.
    discount: Option<Discount>,
    /// The problems that the saved discount has, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

payload! {
    /// The result of `disableDiscount`.
    DisableDiscountPayload {
        /// The discount; null if there are userErrors.
        discount: Discount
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
        let (saved, user_errors) = settle(change.await)?;
        let warnings = warnings(ctx, saved.as_ref().map(|saved| &saved.terms)).await;
        Ok(CreateDiscountPayload { discount: saved.map(Discount), warnings, user_errors })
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
        let (saved, user_errors) = settle(change.await)?;
        let warnings = warnings(ctx, saved.as_ref().map(|saved| &saved.terms)).await;
        Ok(UpdateDiscountPayload { discount: saved.map(Discount), warnings, user_errors })
    }

    /// Disables a discount and all its codes (DISCOUNTS_WRITE). `updateDiscount` can enable it again.
    #[graphql(deprecation = "Use `updateDiscount` with `disabled: true`.")]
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
        DisableDiscountPayload::new(change.await.map(Discount))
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
        let (discount, codes) = generated.map(|new| (Discount(new.discount), new.codes)).unzip();
        Ok(GenerateDiscountCodesPayload { discount, codes, user_errors })
    }
}

/// Checks that a discount's amounts work in every currency, if the mutation selects `warnings`.
async fn warnings(ctx: &Context<'_>, terms: Option<&DiscountTerms>) -> Vec<String> {
    let amount = terms.and_then(|terms| terms.amount.or(terms.min_subtotal));
    let Some(amount) = amount.filter(|_| ctx.look_ahead().field("warnings").exists()) else { return Vec::new() };
    let own = amount.currency();
    let Some(shop) = or_null(ctx, Scope::of(ctx).shop()) else { return Vec::new() };
    if own != shop.currency && terms.is_some_and(DiscountTerms::is_automatic) {
        return vec![format!("an automatic discount in {own} applies only to carts in {own}")];
    }
    let missing = or_null(ctx, rates::missing(Scope::of(ctx), own).await).unwrap_or_default();
    let warning =
        |other| format!("the discount does not apply in {other}, because no price list has a rate from {own}");
    missing.into_iter().map(warning).collect()
}
