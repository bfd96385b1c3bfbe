//! Mutations of discounts.

use cart_client::CartClient;
use cart_client::discounts::{DiscountTerms, DiscountsApi, GenerateCodes, UpdateDiscount};
use domain::DiscountId;
use gateway_core::errors::{UserError, or_null};
use gateway_macros::mutations;
use gateway_shop::pricing::rates;
use gateway_shop::scope::Scope;
use graphql::{Context, SimpleObject};
use service::{Caller, Error};

use crate::pricing::discounts::Discount;

/// The result of `createDiscount`.
#[derive(Default, SimpleObject)]
struct CreateDiscountPayload {
    /// The discount; null if there are userErrors.
    discount: Option<Discount>,
    /// The problems that the saved discount has, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// The result of `updateDiscount`.
#[derive(Default, SimpleObject)]
struct UpdateDiscountPayload {
    /// The discount; null if there are userErrors.
    discount: Option<Discount>,
    /// The problems that the saved discount has, in English.
    warnings: Vec<String>,
    /// Why the mutation failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Discount mutations.
#[derive(Default)]
pub struct DiscountMutations;

#[mutations]
impl DiscountMutations {
    /// Creates a discount (DISCOUNTS_WRITE). Without a code it applies automatically. Give either `percent` or
    /// `amount`.
    #[mutation(CartClient::CREATE_DISCOUNT)]
    async fn create_discount(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: DiscountTerms,
    ) -> Result<CreateDiscountPayload, Error> {
        let saved = scope.clients.cart.create_discount(caller, input).await?;
        let warnings = warnings(ctx, &saved.terms).await;
        Ok(CreateDiscountPayload { discount: Some(Discount(saved)), warnings, user_errors: Vec::new() })
    }

    /// Changes a discount (DISCOUNTS_WRITE). Existing orders keep their prices. The usage limit cannot be below
    /// `usageCount`. An absent field keeps its value, and null clears an optional one. A percentage replaces an amount,
    /// and the reverse.
    #[mutation(CartClient::UPDATE_DISCOUNT)]
    async fn update_discount(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The discount's id.")] id: DiscountId,
        input: UpdateDiscount,
    ) -> Result<UpdateDiscountPayload, Error> {
        let saved = scope.clients.cart.update_discount(caller, id, input).await?;
        let warnings = warnings(ctx, &saved.terms).await;
        Ok(UpdateDiscountPayload { discount: Some(Discount(saved)), warnings, user_errors: Vec::new() })
    }

    /// Disables a discount and all its codes (DISCOUNTS_WRITE). `updateDiscount` can enable it again.
    #[graphql(deprecation = "Use `updateDiscount` with `disabled: true`.")]
    #[mutation(CartClient::UPDATE_DISCOUNT, returns(discount = "The discount"))]
    async fn disable_discount(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The discount's id.")] id: DiscountId,
    ) -> Result<Discount, Error> {
        let changes = UpdateDiscount { disabled: Some(true), ..UpdateDiscount::default() };
        scope.clients.cart.update_discount(caller, id, changes).await.map(Discount)
    }

    /// Generates random codes that can each be used for one order (DISCOUNTS_WRITE).
    #[mutation(CartClient::GENERATE_CODES, returns(discount = "The discount", codes = "The new codes"))]
    async fn generate_discount_codes(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of a discount that is not automatic.")] discount_id: DiscountId,
        input: GenerateCodes,
    ) -> Result<(Discount, Vec<String>), Error> {
        let generated = scope.clients.cart.generate_codes(caller, discount_id, input).await?;
        Ok((Discount(generated.discount), generated.codes))
    }
}

/// Checks that a discount's amounts work in every currency, if the mutation selects `warnings`.
async fn warnings(ctx: &Context<'_>, terms: &DiscountTerms) -> Vec<String> {
    let amount = terms.amount.or(terms.min_subtotal);
    let Some(amount) = amount.filter(|_| ctx.look_ahead().field("warnings").exists()) else { return Vec::new() };
    let own = amount.currency();
    let Some(shop) = or_null(ctx, Scope::of(ctx).shop()) else { return Vec::new() };
    if own != shop.currency && terms.is_automatic() {
        return vec![format!("an automatic discount in {own} applies only to carts in {own}")];
    }
    let missing = or_null(ctx, rates::missing(Scope::of(ctx), own).await).unwrap_or_default();
    let warning =
        |other| format!("the discount does not apply in {other}, because no price list has a rate from {own}");
    missing.into_iter().map(warning).collect()
}
