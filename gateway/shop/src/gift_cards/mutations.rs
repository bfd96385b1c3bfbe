//! A gift card's balance and code. Both are mutations, which keeps codes out of URLs and caches.

use domain::{Currency, ExchangeRates};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::gift_cards::{OrderGiftCardsApi, RevealGiftCard};
use payments_client::gift_cards::{CheckGiftCard, GiftCardCode, GiftCardsApi};
use payments_client::hosted::{HostedPaymentsApi, MinimumCharges};
use service::{Error, Found};

use crate::gift_cards::types::{GiftCardBalance, MinimumCharge};
use crate::pricing::rates;
use crate::scope::Scope;

/// Input for `checkGiftCard`.
#[derive(InputObject)]
pub struct CheckGiftCardInput {
    /// The code. Case, spaces and dashes do not matter.
    #[graphql(secret)]
    code: String,
    /// The order's ISO 4217 currency code. The balance is converted to it, or the error is GIFT_CARD_CURRENCY.
    currency_code: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

/// Input for `revealGiftCard`.
#[derive(InputObject)]
pub struct RevealGiftCardInput {
    /// The order's id.
    order_id: ID,
    /// The id of one of the order's `giftCards`.
    gift_card_id: ID,
    /// The token of the link in the order's emails, instead of a login.
    #[graphql(secret)]
    token: Option<String>,
    /// Idempotency key. This mutation is safe to repeat with or without one.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `checkGiftCard`.
    CheckGiftCardPayload {
        /// The gift card, which may be empty; null if there are userErrors.
        gift_card: GiftCardBalance
    }
}

payload! {
    /// The result of `revealGiftCard`.
    RevealGiftCardPayload {
        /// The gift card's code; null if there are userErrors.
        code: String
    }
}

/// Shoppers' gift card mutations.
#[derive(Default)]
pub struct GiftCardCodeMutations;

#[Object]
impl GiftCardCodeMutations {
    /// Returns the balance of the gift card with this code; needs no login. After too many wrong codes in the network,
    /// the error is TOO_MANY_GIFT_CARD_ATTEMPTS, with the seconds to wait in `extensions.retryAfter`.
    async fn check_gift_card(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The code.")] input: CheckGiftCardInput,
    ) -> Result<CheckGiftCardPayload> {
        let scope = Scope::of_mutation(ctx);
        let check = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let mut card = scope
                .clients
                .payments
                .check_gift_card(&caller, CheckGiftCard { code: GiftCardCode(input.code) })
                .await?;
            let to = input.currency_code.as_deref();
            let balance = rates::converted(scope, card.balance, to, ExchangeRates::convert_balance).await?;
            let (own, due) = (card.balance.currency(), to.unwrap_or_default());
            card.balance = balance.ok_or_else(|| {
                Error::conflict("gift_card_currency", format!("a gift card in {own} cannot pay in {due}"))
            })?;
            let minimums = minimum_charges(scope, card.balance.currency()).await?;
            Ok::<_, Error>(GiftCardBalance::new(card, minimums))
        };
        CheckGiftCardPayload::new(check.await)
    }

    /// Returns the code of a gift card that an order bought or got as store credit. The caller is the order's customer,
    /// or has the token of its link. The userError is GIFT_CARD_ADDRESS_CHANGED if the code stays with the customer's
    /// previous email address.
    async fn reveal_gift_card(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order and the gift card.")] input: RevealGiftCardInput,
    ) -> Result<RevealGiftCardPayload> {
        let scope = Scope::of_mutation(ctx);
        let reveal = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let request =
                RevealGiftCard { gift_card_id: id_of(&input.gift_card_id, "gift_card_id")?, token: input.token };
            scope.clients.orders.reveal_gift_card(&caller, id_of(&input.order_id, "order_id")?, request).await
        };
        RevealGiftCardPayload::new(reveal.await.map(|revealed| revealed.code))
    }
}

/// Returns the minimums that a checkout in this currency applies.
async fn minimum_charges(scope: &Scope, currency: Currency) -> Result<Vec<MinimumCharge>, Error> {
    // A payments service of the previous release lacks the route.
    let methods = scope.clients.payments.minimum_charges(&scope.caller).await.found()?.unwrap_or_default();
    let payout = scope.shop()?.currency;
    let converts = currency != payout && !methods.is_empty();
    let rates = if converts { rates::of_market(scope).await? } else { ExchangeRates::default() };
    let minimum = |MinimumCharges { payment_method, amounts, .. }| {
        Some(MinimumCharge { payment_method, amount: rates.minimum_charge(&amounts, payout, currency)? })
    };
    Ok(methods.into_iter().filter_map(minimum).collect())
}
