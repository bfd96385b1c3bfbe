//! Draft orders: the implementation of [`DraftOrdersApi`]. See ADR 57.

mod buyer;
pub(crate) mod feed;
mod model;
mod redemptions;
pub(crate) mod repository;

use std::sync::Arc;

use cart_client::order_checks::{OrderCheck, OrderSource, OrderSummary};
use cart_client::staff_orders::{PriceDraft, PricedOrder, StaffOrdersApi};
use database::audit::{Action, Operator, Subject};
use database::{Database, Transaction};
use domain::{DraftOrderId, Metadata, MetadataChange, OrderId};
use events::CartCheckoutInitiated;
use orders_client::drafts::{CompleteDraft, DraftContent, DraftOrder, DraftOrdersApi};
use orders_client::{Order, OrdersClient};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, Page, PageQuery, async_methods};
use shop_settings::FieldOwner;

use self::buyer::Buyer;
use crate::checkout::model::Step;
use crate::checkout::saga::Input;
use crate::checkout::{self, placement, runner};
use crate::customers::Customers;
use crate::record::updates::record_audit_entry;
use crate::{Orders, OrdersConfig, record};

pub(crate) use self::redemptions::release_abandoned;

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

    async fn preview_draft_order(&self, caller: &Caller, mut input: DraftContent) -> Result<PricedOrder, Error> {
        input.email = model::checked_email(&input.email)?;
        let buyer = Box::pin(self.customers.buyer(DraftOrderId::new(), &mut input)).await?;
        self.price(caller, buyer, &input).await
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
        let operator = caller.operator()?;
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                repository::delete(tx, id).await?.then_some(()).ok_or_else(not_found)?;
                operator.record(tx, DELETE, Subject::new(id.uuid())).await?;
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
            None => Some(Box::pin(self.checkout(caller, seen.clone(), input)).await),
        };
        let checkout = match checkout.transpose() {
            // A concurrent request has completed the draft, and may have emptied its gift card.
            Err(_) if self.draft_order(caller, id).await?.order_id.is_some() => None,
            checkout => checkout?,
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
        Arc::new(Drafts { orders: Arc::clone(&customers.orders), customers, pricing })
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
        content.email = model::checked_email(&content.email)?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let target = id.map_or_else(|| Target::New(DraftOrderId::new()), Target::Saved);
        let buyer = Box::pin(self.customers.buyer(target.id(), &mut content)).await?;
        let priced = self.price(caller, buyer, &content).await?;
        let actor = caller.actor()?;
        Box::pin(idempotency::write(self.database(), operation, move |tx| {
            Box::pin(save(tx, actor, target, buyer, content, priced))
        }))
        .await
    }

    async fn price(&self, caller: &Caller, buyer: Buyer, content: &DraftContent) -> Result<PricedOrder, Error> {
        let (shop, empty) = (self.orders.config.shop.get(), Metadata::default());
        let entries = empty.apply_within("metadata", &content.metadata, shop.order_metadata_limit())?;
        shop.check_fields(FieldOwner::Order, "metadata", &empty, &content.metadata)?;
        let (caller, user_id) = (caller.with_idempotency_key(None), buyer.user());
        let metadata = self.metadata_for_apps(content).await?;
        let request =
            PriceDraft { user_id, email: content.email.clone(), terms: content.terms.clone(), metadata, saved: None };
        let mut priced = match self.pricing.price_draft(&caller, request).await.found()? {
            Some(priced) => priced,
            // A cart service of the previous release lacks the route.
            None => self.pricing.price_order(&caller, user_id, content.terms.clone()).await?,
        };
        priced.snapshot.metadata.entries = entries;
        Ok(priced)
    }

    /// A cart service of the previous release refuses metadata, so it is sent only if a discount app needs it.
    async fn metadata_for_apps(&self, content: &DraftContent) -> Result<Vec<MetadataChange>, Error> {
        let is_needed = !content.metadata.is_empty() && self.orders.active_apps().await?.discounts;
        Ok(if is_needed { content.metadata.clone() } else { Vec::new() })
    }

    /// Builds the snapshot of a draft's order at the saved price, and redeems its discounts.
    async fn checkout(
        &self,
        caller: &Caller,
        mut draft: DraftOrder,
        input: CompleteDraft,
    ) -> Result<CartCheckoutInitiated, Error> {
        let shop = self.orders.config.shop.get();
        let language = Some(shop.language(draft.content.language));
        let caller = Caller { language, ..caller.with_idempotency_key(None) };
        let buyer = Box::pin(self.customers.buyer(draft.id, &mut draft.content)).await?;
        let apps = self.orders.active_apps().await?;
        let current = match apps.tax || apps.shipping_rates {
            true => self.pricing.price_draft(&caller, model::as_saved(&draft, buyer.user())?).await?,
            false => self.pricing.price_order(&caller, buyer.user(), model::agreed_terms(&draft)?).await?,
        };
        let rates = current.rates.clone();
        let mut checkout = model::at_saved_price(&draft.priced, current, input.expected_total)?;
        checkout.metadata.entries.clone_from(&draft.priced.snapshot.metadata.entries);
        // Otherwise a paid draft would create gift cards without the permission for that.
        if !checkout::model::gift_cards_sold(&checkout).is_empty() {
            caller.require(service::Permission::RefundsWrite)?;
        }
        let user_id = self.customers.owner(&draft, buyer).await?;
        let gift_cards = self.orders.resolve_gift_cards(&caller, Some(user_id), &input.gift_card_codes).await?;
        let minimums = self.orders.minimum_charges(&caller, &input.payment_method, &gift_cards).await?;
        let minimum_charge = rates.minimum_charge(&minimums, shop.currency, checkout.total.currency());
        let checkout = CartCheckoutInitiated {
            user_id,
            gift_cards,
            minimum_charge,
            payment_method: input.payment_method,
            language,
            ..checkout
        };
        let checkout = model::with_payment(checkout, &draft.content.email, &shop, &rates)?;
        if checkout.waits_for_shopper() {
            self.orders.check_provider(&caller, &checkout.payment_method, checkout.total.currency()).await?;
        }
        let modes = self.orders.gift_card_modes(&checkout.gift_cards).await?;
        if let Some(conflict) = self.orders.mode_conflict(&caller, &checkout.payment_method, &modes).await {
            return Err(conflict);
        }
        if apps.checkout_rules {
            let order = OrderSummary::of(&checkout, &draft.priced.breakdown, &draft.content.email)?;
            let check = OrderCheck { source: OrderSource::Draft, order, same_tax_as: None, same_shipping_as: None };
            self.orders.check_with_apps(check).await?;
        }
        let order_id = Box::pin(self.redeem(&draft, &checkout)).await?;
        Ok(CartCheckoutInitiated { order_id, ..checkout })
    }
}

/// The draft that a save creates or replaces.
#[derive(Clone, Copy)]
enum Target {
    New(DraftOrderId),
    Saved(DraftOrderId),
}

impl Target {
    fn id(self) -> DraftOrderId {
        let (Target::New(id) | Target::Saved(id)) = self;
        id
    }
}

async fn save(
    tx: &Transaction,
    actor: String,
    target: Target,
    buyer: Buyer,
    content: DraftContent,
    mut priced: PricedOrder,
) -> Result<DraftOrder, Error> {
    let mut reason = model::manual_prices(&content.terms, &priced);
    if let Target::Saved(id) = target {
        let earlier = repository::lock(tx, id).await?.ok_or_else(not_found)?;
        model::check_editable(&earlier)?;
        if earlier.order_id.is_none() {
            // The audit entries of the draft and of its order share this id. They name prices when somebody changes them.
            priced.snapshot.correlation_id = earlier.priced.snapshot.correlation_id;
            reason.take_if(|now| model::manual_prices(&earlier.content.terms, &earlier.priced).as_ref() == Some(now));
        }
    }
    let customer_key = if let Buyer::WithoutEmail(user) = buyer { user.to_string() } else { content.email.clone() };
    let draft = repository::save(tx, target.id(), &customer_key, &content, &priced).await?;
    let subject = Subject::of_saga(draft.id.uuid(), priced.snapshot.correlation_id);
    Operator { actor, reason }.record(tx, SAVE, subject).await?;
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
    redemptions::keep(tx, &checkout).await?;
    if draft.content.email.is_empty() {
        let address = checkout.billing_address.as_ref().unwrap_or(&checkout.shipping_address);
        crate::customers::repository::insert_caller(tx, checkout.user_id, address).await?;
    }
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
