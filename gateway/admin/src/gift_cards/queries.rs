//! The list of gift cards, and their report.

use std::convert::identity;

use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found};
use gateway_shop::scope::Scope;
use graphql::{Context, Date, ID, Object, Result};
use payments_client::gift_cards::{
    GiftCard, GiftCardFilter, GiftCardPeriod, GiftCardTotals, GiftCardsApi, UnsentGiftCards,
};

/// Gift card queries.
#[derive(Default)]
pub struct GiftCardQueries;

#[Object]
impl GiftCardQueries {
    /// A gift card by id; null if there is none (REFUNDS_READ).
    #[graphql(complexity = "10 + child_complexity")]
    async fn gift_card(&self, ctx: &Context<'_>, #[graphql(desc = "The gift card's id.")] id: ID) -> Option<GiftCard> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.payments.gift_card(&scope.caller, id.parse().ok()?).await)
    }

    /// The gift cards, newest first (REFUNDS_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn gift_cards(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "The last four characters of a code, or a part of a note.")] search: Option<String>,
    ) -> Result<Connection<GiftCard>> {
        let scope = Scope::of(ctx);
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let cards = scope.clients.payments.gift_cards(&scope.caller, GiftCardFilter { search }, page.query()).await;
        Ok(page.connection(cards.map_err(fault)?, identity))
    }

    /// The usable imported gift cards whose new codes have not been emailed (REFUNDS_READ).
    #[graphql(complexity = "100 + child_complexity")]
    async fn unsent_gift_cards(&self, ctx: &Context<'_>) -> Result<UnsentGiftCards> {
        let scope = Scope::of(ctx);
        scope.clients.payments.unsent_gift_cards(&scope.caller).await.map_err(fault)
    }

    /// The movements and the outstanding balance of all gift cards, for each currency (REPORTS_READ or REFUNDS_READ).
    #[graphql(complexity = "1000 + child_complexity")]
    async fn gift_card_report(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The first day, in the shop's time zone.")] from: Date,
        #[graphql(desc = "The last day, inclusive.")] to: Date,
    ) -> Result<Vec<GiftCardTotals>> {
        let (scope, period) = (Scope::of(ctx), GiftCardPeriod { from, to });
        scope.clients.payments.gift_card_report(&scope.caller, period).await.map_err(fault)
    }
}
