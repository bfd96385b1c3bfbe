//! A gift card's balance and code. Both are mutations, which keeps codes out of URLs and caches.

use domain::{Currency, ExchangeRates, OrderId};
use gateway_macros::mutations;
use orders_client::gift_cards::{OrderGiftCardsApi, RevealGiftCard};
use payments_client::gift_cards::{CheckGiftCard, GiftCardsApi};
use payments_client::hosted::{HostedPaymentsApi, MinimumCharges};
use service::{Caller, Error, Found};

use crate::gift_cards::types::{GiftCardBalance, MinimumCharge};
use crate::pricing::rates;
use crate::scope::Scope;

/// Shoppers' gift card mutations.
#[derive(Default)]
pub struct GiftCardCodeMutations;

#[mutations]
impl GiftCardCodeMutations {
    /// Returns the balance of the gift card with this code; needs no login. After too many wrong codes in the network,
    /// the error is TOO_MANY_GIFT_CARD_ATTEMPTS, with the seconds to wait in `extensions.retryAfter`.
    #[mutation(key = unneeded, returns(gift_card = "The gift card, which may be empty"))]
    async fn check_gift_card(
        scope: &Scope,
        caller: &Caller,
        input: CheckGiftCard,
        #[graphql(desc = "The order's ISO 4217 currency code. The balance is converted to it, or the error is \
                             GIFT_CARD_CURRENCY.")]
        currency_code: Option<String>,
    ) -> Result<GiftCardBalance, Error> {
        let mut card = scope.clients.payments.check_gift_card(caller, input).await?;
        let to = currency_code.as_deref();
        let balance = rates::converted(scope, card.balance, to, ExchangeRates::convert_balance).await?;
        let (own, due) = (card.balance.currency(), to.unwrap_or_default());
        card.balance = balance.ok_or_else(|| {
            Error::conflict("gift_card_currency", format!("a gift card in {own} cannot pay in {due}"))
        })?;
        let minimums = minimum_charges(scope, card.balance.currency()).await?;
        Ok(GiftCardBalance::new(card, minimums))
    }

    /// Returns the code of a gift card that an order bought or got as store credit. The caller is the order's customer,
    /// or has the token of its link. The userError is GIFT_CARD_ADDRESS_CHANGED if the code stays with the customer's
    /// previous email address.
    #[mutation(key = unneeded, returns(code = "The gift card's code"))]
    async fn reveal_gift_card(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        input: RevealGiftCard,
    ) -> Result<String, Error> {
        scope.clients.orders.reveal_gift_card(caller, order_id, input).await.map(|revealed| revealed.code)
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
