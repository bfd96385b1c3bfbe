//! Draft orders: the implementation of [`DraftOrdersApi`]. See ADR 57.

mod model;
pub(crate) mod repository;

use std::sync::Arc;

use cart_client::staff_orders::{PricedOrder, StaffOrdersApi};
use database::audit::{self, Action, Operator, Outcome, Subject};
use database::{Database, Transaction};
use events::payment_method::HOSTED;
use events::{CartCheckoutInitiated, DraftOrderId, OrderId, UserId};
use orders_client::drafts::{CompleteDraft, DraftContent, DraftOrder, DraftOrdersApi};
use orders_client::{Order, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, IdempotencyKey, Page, PageQuery, async_methods, email_address};
use users_client::Guest;

use super::Customers;
use crate::checkout::model::Step;
use crate::checkout::saga::Input;
use crate::checkout::{self, placement, runner};
use crate::record::updates::record_audit_entry;
use crate::{Orders, OrdersConfig, record};

const SAVE: Action = Action::named("draft_order.save");
const DELETE: Action = Action::named("draft_order.delete");
const CREATE_ORDER: Action = Action::named("order.create");

/// Keeps draft orders.
pub struct Drafts {
    orders: Arc<Orders>,
    customers: Arc<Customers>,
    pricing: Arc<dyn StaffOrdersApi>,
}

#[async_methods]
impl DraftOrdersApi for Drafts {
    async fn draft_orders(&self, _: &Caller, page: PageQuery) -> Result<Page<DraftOrder>, Error> {
        let db = self.database().read().await?;
        Page::new(&page, repository::list(&db, page.after()?, page.rows()?).await?, |draft| draft.id)
    }

    async fn draft_order(&self, _: &Caller, id: DraftOrderId) -> Result<DraftOrder, Error> {
        repository::find(&self.database().read().await?, id).await?.ok_or_else(not_found)
    }

    async fn create_draft_order(&self, caller: &Caller, input: DraftContent) -> Result<DraftOrder, Error> {
        let operation = Operation::new(OrdersClient::CREATE_DRAFT_ORDER, caller, None, &input)?;
        Box::pin(self.save(caller, operation, None, input)).await
    }

    async fn update_draft_order(
        &self,
        caller: &Caller,
        id: DraftOrderId,
        input: DraftContent,
    ) -> Result<DraftOrder, Error> {
        let operation = Operation::new(OrdersClient::UPDATE_DRAFT_ORDER, caller, None, &(id, &input))?;
        Box::pin(self.save(caller, operation, Some(id), input)).await
    }

    async fn delete_draft_order(&self, caller: &Caller, id: DraftOrderId) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::DELETE_DRAFT_ORDER, caller, None, &id)?;
        let operator = Operator { actor: caller.actor()?, reason: None };
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                repository::delete(tx, id).await?.then_some(()).ok_or_else(not_found)?;
                audit::record(tx, &operator, DELETE, &[Subject::new(id.uuid())], Outcome::Done).await?;
                Ok(())
            })
        })
        .await
    }

    async fn complete_draft_order(
        &self,
        caller: &Caller,
        id: DraftOrderId,
        input: CompleteDraft,
    ) -> Result<Order, Error> {
        model::check_method(&input.payment_method)?;
        let operation = Operation::new(OrdersClient::COMPLETE_DRAFT_ORDER, caller, None, &(id, &input))?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response.map(|order| self.orders.with_instructions(order));
        }
        let seen = self.draft_order(caller, id).await?;
        let checkout = match seen.order_id {
            Some(_) => None,
            None => Some(Box::pin(self.checkout(caller, &seen, input)).await?),
        };
        let (caller, config, saved_at) = (caller.clone(), self.orders.config.clone(), seen.updated_at);
        let complete = idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                let draft = repository::lock(tx, id).await?.ok_or_else(not_found)?;
                match (draft.order_id, checkout) {
                    (Some(placed), _) => order(tx, placed).await,
                    (None, Some(checkout)) if draft.updated_at == saved_at => {
                        Box::pin(place(tx, &config, &caller, &draft, checkout)).await
                    }
                    (None, _) => Err(model::changed()),
                }
            })
        });
        Box::pin(complete).await.map(|order| self.orders.with_instructions(order))
    }
}

impl Drafts {
    /// Creates the feature.
    pub fn new(customers: Arc<Customers>, pricing: Arc<dyn StaffOrdersApi>) -> Arc<Drafts> {
        Arc::new(Drafts { orders: Arc::clone(&customers.links.orders), customers, pricing })
    }

    fn database(&self) -> &Database {
        &self.orders.database
    }

    async fn save(
        &self,
        caller: &Caller,
        operation: Operation,
        id: Option<DraftOrderId>,
        mut content: DraftContent,
    ) -> Result<DraftOrder, Error> {
        content.email = email_address::checked(&content.email)?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let buyer = self.customers.verified_account(&content.email).await?;
        let priced = self.pricing.price_order(&caller.with_idempotency_key(None), buyer, content.terms.clone()).await?;
        let actor = caller.actor()?;
        Box::pin(idempotency::write(self.database(), operation, move |tx| {
            Box::pin(save(tx, actor, id, content, priced))
        }))
        .await
    }

    /// Builds the snapshot of a draft's order, at the saved item prices and today's shipping and tax.
    async fn checkout(
        &self,
        caller: &Caller,
        draft: &DraftOrder,
        input: CompleteDraft,
    ) -> Result<CartCheckoutInitiated, Error> {
        let language = Some(self.orders.config.shop.get().language(draft.content.language));
        let caller = Caller { language, ..caller.with_idempotency_key(None) };
        let current = self.pricing.price_order(&caller, None, model::agreed_terms(draft)).await?.snapshot;
        let checkout = model::checkout(draft, current, input, &self.orders.config.shop.get())?;
        // Otherwise a paid draft would create gift cards without the permission for that.
        if !checkout::model::gift_cards_sold(&checkout).is_empty() {
            caller.require(service::Permission::RefundsWrite)?;
        }
        if checkout.payment_method == HOSTED && checkout.waits_for_shopper() && self.orders.refuses_cards(&caller).await
        {
            return Err(cart_client::payment_method_unavailable());
        }
        Ok(CartCheckoutInitiated { user_id: self.owner(draft).await?, ..checkout })
    }

    /// Anybody can register with any address, so only a verified account gets the order. Otherwise a new guest does.
    async fn owner(&self, draft: &DraftOrder) -> Result<UserId, Error> {
        let (links, email) = (&self.customers.links, draft.content.email.clone());
        if let Some(account) = self.customers.verified_account(&email).await? {
            return Ok(account);
        }
        let key = hex::encode(links.keys.derive(&format!("guest of draft {} saved at {}", draft.id, draft.updated_at)));
        let caller = self.customers.as_service()?.with_idempotency_key(Some(IdempotencyKey::new(&key)?));
        Ok(links.users.continue_as_guest(&caller, Guest { email }).await?.user.id)
    }
}

async fn save(
    tx: &Transaction,
    actor: String,
    id: Option<DraftOrderId>,
    content: DraftContent,
    mut priced: PricedOrder,
) -> Result<DraftOrder, Error> {
    let mut reason = model::manual_prices(&content.terms, &priced);
    if let Some(id) = id {
        let earlier = repository::lock(tx, id).await?.ok_or_else(not_found)?;
        model::check_editable(&earlier)?;
        if earlier.order_id.is_none() {
            // The audit entries of the draft and of its order share this id. They name prices when somebody changes them.
            priced.snapshot.correlation_id = earlier.priced.snapshot.correlation_id;
            reason.take_if(|now| model::manual_prices(&earlier.content.terms, &earlier.priced).as_ref() == Some(now));
        }
    }
    let draft = repository::save(tx, id.unwrap_or_else(DraftOrderId::new), &content, &priced).await?;
    let subject = Subject::of_saga(draft.id.uuid(), priced.snapshot.correlation_id);
    audit::record(tx, &Operator { actor, reason }, SAVE, &[subject], Outcome::Done).await?;
    Ok(draft)
}

/// Stores the order of a locked draft, and starts its saga as a cart's checkout event would.
async fn place(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    draft: &DraftOrder,
    checkout: CartCheckoutInitiated,
) -> Result<Order, Error> {
    let id = checkout.order_id;
    placement::repository::insert(tx, [&checkout], config.reservation_deadline).await?;
    repository::complete(tx, draft.id, id, &caller.actor()?).await?;
    runner::advance(tx, config, &[Step::of(id, Input::CheckoutInitiated)]).await?;
    let order = order(tx, id).await?;
    record_audit_entry(tx, caller, CREATE_ORDER, &order, model::manual_prices(&draft.content.terms, &draft.priced))
        .await?;
    Ok(order)
}

async fn order(tx: &Transaction, id: OrderId) -> Result<Order, Error> {
    record::repository::order(tx, id).await
}

fn not_found() -> Error {
    Error::not_found("draft_order_not_found", "draft order not found")
}
