//! Implementation of [`GiftCardsApi`].

use std::slice;
use std::time::Duration;

use database::audit::{Action, Operator, Subject};
use database::{Connection, Transaction};
use domain::{GiftCardId, GiftCardUse, OrderId};
use payments_client::gift_cards::{
    CheckGiftCard, CreateGiftCard, GiftCard, GiftCardBalance, GiftCardCode, GiftCardFilter, GiftCardPeriod,
    GiftCardSource, GiftCardStatus, GiftCardTotals, GiftCardWithCode, GiftCardsApi, MAX_CODES, ResolveGiftCards,
    SentGiftCards, UnsentGiftCards, UpdateGiftCard,
};
use payments_client::{MAX_ORDERS, PaymentsClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, Permission, async_methods};
use uuid::Uuid;

use super::imports;
use super::model::{self, Card, NewCard, check_text};
use super::repository::{self, Counted};
use crate::Payments;

pub(super) const CREATE: Action = Action::named("gift_card.create");
const UPDATE: Action = Action::named("gift_card.update");
const REVEAL: Action = Action::named("gift_card.reveal");

const MAX_NOTE_CHARS: usize = 500;
const MAX_SEARCH_CHARS: usize = 100;
const MAX_CODE_CHARS: usize = 64;

/// Number of wrong codes within [`WRONG_CODES_WINDOW`] after which a network must wait.
const MAX_WRONG_CODES: i64 = 10;
const WRONG_CODES_WINDOW: Duration = Duration::from_secs(600);

#[async_methods]
impl GiftCardsApi for Payments {
    async fn create_gift_card(&self, caller: &Caller, request: CreateGiftCard) -> Result<GiftCardWithCode, Error> {
        model::check_amount(request.amount)?;
        check_text("note", request.note.as_deref(), MAX_NOTE_CHARS)?;
        let operation = Operation::new(PaymentsClient::CREATE_GIFT_CARD, caller, None, &request)?;
        let CreateGiftCard { amount, note } = request;
        let operator = caller.operator()?.because(amount.to_string());
        // Until the shop is live, anyone may have logged in as the demo admin.
        let test = !self.worker.config.shop.get().live;
        let new = NewCard { source: GiftCardSource::Staff, amount, test, order: None, line_key: None, note };
        let gift_card: GiftCard = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let id = repository::issue(tx, &new, Uuid::now_v7()).await?;
                record(tx, &operator, CREATE, id).await?;
                with_transactions(tx, id).await
            })
        })
        .await?;
        // The code is no part of the stored response.
        Ok(GiftCardWithCode { code: self.hand_out_code(gift_card.id, None).await?, gift_card })
    }

    async fn update_gift_card(
        &self,
        caller: &Caller,
        id: GiftCardId,
        request: UpdateGiftCard,
    ) -> Result<GiftCard, Error> {
        check_text("note", request.note.as_deref(), MAX_NOTE_CHARS)?;
        let operation = Operation::new(PaymentsClient::UPDATE_GIFT_CARD, caller, None, &(id, &request))?;
        let reason = request.disabled.map(|disabled| format!("disabled: {disabled}"));
        let operator = caller.operator()?.because(reason);
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let card = repository::lock(tx, &[id]).await?.pop().ok_or_else(not_found)?;
                if card.revoked && request.disabled == Some(false) {
                    return Err(disabled(&card.shown, "stays disabled, because its purchase was refunded"));
                }
                repository::update(tx, id, &request).await?;
                record(tx, &operator, UPDATE, id).await?;
                with_transactions(tx, id).await
            })
        })
        .await
    }

    async fn gift_cards(
        &self,
        _caller: &Caller,
        filter: GiftCardFilter,
        page: PageQuery,
    ) -> Result<Page<GiftCard>, Error> {
        check_text("search", filter.search.as_deref(), MAX_SEARCH_CHARS)?;
        let search = filter.search.as_deref().map(str::trim).filter(|text| !text.is_empty());
        let db = self.database.read().await?;
        db.snapshot(Box::pin(async {
            let mut cards = repository::list(&db, search, page.after()?, page.rows()?).await?;
            repository::add_transactions(&db, &mut cards).await?;
            Page::new(&page, cards, |card| card.id)
        }))
        .await
    }

    async fn gift_card(&self, _caller: &Caller, id: GiftCardId) -> Result<GiftCard, Error> {
        let db = self.database.read().await?;
        with_transactions(&db, id).await
    }

    async fn gift_cards_of_orders(&self, caller: &Caller, ids: &[OrderId]) -> Result<Vec<GiftCard>, Error> {
        let owner = caller.buyer_filter(Permission::OrdersRead)?;
        if ids.len() > MAX_ORDERS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_ORDERS} order ids")));
        }
        let db = self.database.read().await?;
        db.snapshot(Box::pin(async {
            let mut cards = repository::of_orders(&db, ids, owner.as_deref()).await?;
            if !caller.can(Permission::RefundsRead) {
                return Ok(cards.into_iter().map(|card| GiftCard { note: None, ..card }).collect());
            }
            repository::add_transactions(&db, &mut cards).await?;
            Ok(cards)
        }))
        .await
    }

    async fn gift_card_status(&self, _caller: &Caller) -> Result<GiftCardStatus, Error> {
        let counted = self.counted_cards().await?;
        let db = self.database.read().await?;
        Ok(GiftCardStatus { issued: repository::any(&db, counted).await? })
    }

    async fn gift_card_report(&self, _caller: &Caller, period: GiftCardPeriod) -> Result<Vec<GiftCardTotals>, Error> {
        let span = model::span(period, &self.worker.config.shop.get().time_zone)?;
        let counted = self.counted_cards().await?;
        let db = self.database.read().await?;
        Ok(repository::totals(&db, span, counted).await?)
    }

    async fn check_gift_card(&self, caller: &Caller, request: CheckGiftCard) -> Result<GiftCardBalance, Error> {
        check_text("code", Some(&request.code.0), MAX_CODE_CHARS)?;
        let card = self.cards_with_codes(caller, &[request.code]).await?.pop().ok_or_else(not_found)?.shown;
        Ok(GiftCardBalance { last_characters: card.last_characters, balance: card.balance })
    }

    async fn resolve_gift_cards(&self, caller: &Caller, request: ResolveGiftCards) -> Result<Vec<GiftCardUse>, Error> {
        let user = match request.user_id {
            Some(customer) => caller.require(service::Permission::OrdersWrite).map(|_| customer)?,
            None => caller.user()?.user_id,
        };
        let codes = request.gift_card_codes;
        if codes.len() > MAX_CODES {
            return Err(Error::invalid("gift_card_codes", "too_many", format!("must have at most {MAX_CODES} codes")));
        }
        codes.iter().try_for_each(|code| check_text("gift_card_codes", Some(&code.0), MAX_CODE_CHARS))?;
        let used = |card: &Card| GiftCardUse {
            id: card.shown.id,
            proof: card.seed.proof(user),
            amount: card.shown.balance,
            debit: None,
        };
        Ok(self.cards_with_codes(caller, &codes).await?.iter().map(used).collect())
    }

    async fn block_gift_cards(&self, _caller: &Caller, order_id: OrderId) -> Result<(), Error> {
        Ok(self.database.write(move |tx| Box::pin(repository::block_sold(tx, order_id))).await?)
    }

    async fn gift_card_code(&self, caller: &Caller, id: GiftCardId) -> Result<GiftCardWithCode, Error> {
        let gift_card = self.gift_card(caller, id).await?;
        check_usable(&gift_card, self.counted_cards().await?)?;
        // A service has the nil id. It asks for every email, so only staff get an audit entry.
        let is_staff = !caller.authenticated()?.user_id.uuid().is_nil();
        let operator = is_staff.then_some(caller.operator()?);
        Ok(GiftCardWithCode { code: self.hand_out_code(id, operator).await?, gift_card })
    }

    async fn unsent_gift_cards(&self, _caller: &Caller) -> Result<UnsentGiftCards, Error> {
        imports::repository::unsent(&self.database.read().await?).await
    }

    async fn mark_gift_cards_sent(&self, _caller: &Caller, input: SentGiftCards) -> Result<(), Error> {
        service::imports::check_size(&input.ids)?;
        self.database.write(move |tx| Box::pin(imports::repository::mark_sent(tx, input.ids))).await
    }
}

impl Payments {
    async fn counted_cards(&self) -> Result<Counted, Error> {
        Ok(if self.worker.config.shop.get().live { Counted::Real } else { Counted::All })
    }

    /// Derives a card's code, and makes it valid by storing its hash.
    async fn hand_out_code(&self, id: GiftCardId, audited: Option<Operator>) -> Result<GiftCardCode, Error> {
        let secret = self.worker.config.gift_card_secret.clone();
        let stored = self.database.write(move |tx| {
            Box::pin(async move {
                let code = repository::find(tx, id).await?.ok_or_else(not_found)?.seed.code(&secret);
                repository::add_code(tx, id, &code).await?;
                if let Some(operator) = audited {
                    record(tx, &operator, REVEAL, id).await?;
                }
                Ok(code)
            })
        });
        stored.await
    }

    /// Returns the usable cards with these codes, each once, and counts the wrong codes.
    ///
    /// Errors: 429 once the caller's network has reached the limit. Valid codes then get it too, or guessing could go on.
    async fn cards_with_codes(&self, caller: &Caller, codes: &[GiftCardCode]) -> Result<Vec<Card>, Error> {
        let (mut cards, mut wrong) = (Vec::<Card>::new(), 0);
        for code in codes {
            let db = self.database.read().await?;
            match repository::with_code(&db, code).await? {
                Some(card) if cards.iter().any(|other| other.shown.id == card.shown.id) => {}
                Some(card) => cards.push(card),
                None => wrong += 1,
            }
        }
        let network = caller.network().map(|network| network.0).unwrap_or_default();
        let count = self
            .database
            .write(move |tx| Box::pin(repository::count_wrong_codes(tx, network, wrong, WRONG_CODES_WINDOW)));
        let (earlier, wait) = count.await?;
        if earlier >= MAX_WRONG_CODES {
            return Err(Error::limit_reached("too_many_gift_card_attempts", "too many wrong gift card codes", wait));
        }
        if wrong > 0 {
            return Err(not_found());
        }
        let counted = self.counted_cards().await?;
        cards.iter().try_for_each(|card| check_usable(&card.shown, counted))?;
        Ok(cards)
    }
}

fn check_usable(card: &GiftCard, counted: Counted) -> Result<(), Error> {
    if card.test && counted == Counted::Real {
        return Err(disabled(card, "is a test card, which a live shop does not accept"));
    }
    if card.disabled { Err(disabled(card, "is disabled")) } else { Ok(()) }
}

async fn with_transactions(db: &Connection, id: GiftCardId) -> Result<GiftCard, Error> {
    db.snapshot(Box::pin(async {
        let mut card = repository::find(db, id).await?.ok_or_else(not_found)?.shown;
        repository::add_transactions(db, slice::from_mut(&mut card)).await?;
        Ok(card)
    }))
    .await
}

pub(super) async fn record(tx: &Transaction, operator: &Operator, action: Action, id: GiftCardId) -> Result<(), Error> {
    Ok(operator.record(tx, action, Subject::new(id.uuid())).await?)
}

fn not_found() -> Error {
    Error::not_found("gift_card_not_found", "gift card not found")
}

fn disabled(card: &GiftCard, reason: &str) -> Error {
    Error::conflict("gift_card_disabled", format!("the gift card ending in {} {reason}", card.last_characters))
}
