//! Adding a product or a discount code to an existing cart. Under load, concurrent requests are batched into one
//! transaction.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use cart_client::{AddItem, Cart, CartItem};
use chrono::{NaiveDate, Utc};
use database::{Attempt, BatchResults, Database, Transaction, outbox};
use domain::{CartId, CorrelationId, Money, ProductId, UserId};
use events::Draft;
use futures_util::try_join;
use service::idempotency::{self, Requests};
use service::{Caller, Error};
use shop_settings::{CurrentShop, Shop};
use traces::TraceParent;

use crate::SERVICE;
use crate::carts::model::{Sources, StoredCart, cart_not_found, codes, product_not_found};
use crate::carts::repository::carts;
use crate::catalogue::{CatalogueProduct, repository as products};
use crate::pricing::discounts::{Customer, Ledger};
use crate::pricing::markets::ListPrices;
use crate::pricing::rules::RulesCache;

/// Batcher for additions to existing carts.
pub type Additions = Requests<Request, Cart>;

/// The thing to add.
#[derive(Debug, Clone)]
pub enum Addition {
    /// Units of a product, with the list prices of the cart.
    Item(AddItem, Option<ListPrices>),
    /// A discount code, with the signed-in customer who entered it and the list prices of the cart.
    Code(String, Option<Customer>, Option<ListPrices>),
}

/// A request to add something to a cart.
#[derive(Debug, Clone)]
pub struct Request {
    cart_id: CartId,
    addition: Addition,
    user: Option<UserId>,
    correlation_id: CorrelationId,
    trace: Option<TraceParent>,
}

impl Request {
    /// Creates a request in the current trace.
    pub fn new(caller: &Caller, cart_id: CartId, addition: Addition) -> Request {
        let (user, correlation_id) = (caller.user_id(), caller.correlation_id);
        Request { cart_id, addition, user, correlation_id, trace: traces::current() }
    }
}

/// Creates the batcher for additions in this database.
pub fn batcher(database: Database, rules: Arc<RulesCache>, shop: CurrentShop) -> Additions {
    idempotency::batcher(database, move |tx, requests, attempt| {
        let (rules, shop) = (Arc::clone(&rules), shop.get());
        Box::pin(async move { add(tx, &requests, attempt, &rules, &shop).await })
    })
}

async fn add(
    tx: &Transaction,
    requests: &[Request],
    attempt: Attempt,
    rules: &RulesCache,
    shop: &Shop,
) -> BatchResults<Cart, Error> {
    let ids: Vec<CartId> = requests.iter().map(|request| request.cart_id).collect();
    let (locked, revision) = carts::lock_with_revision(tx, &ids, attempt).await?;
    let mut carts: HashMap<CartId, StoredCart> = locked.into_iter().map(|stored| (stored.cart.id, stored)).collect();
    let (mut product_ids, mut codes, mut customers) = (HashSet::new(), Vec::new(), Vec::new());
    for request in requests {
        match (&request.addition, carts.get(&request.cart_id)) {
            (Addition::Item(item, _), Some(_)) => product_ids.extend([item.product_id]),
            (Addition::Code(code, customer, _), Some(stored)) => {
                codes.extend(stored.codes.iter().chain([code]).cloned());
                customers.extend(customer.clone());
            }
            (_, None) => {}
        }
    }
    let products = if product_ids.is_empty() {
        HashMap::new()
    } else {
        products::find_each(tx, &Vec::from_iter(product_ids)).await?
    };
    let rules = if codes.is_empty() { Arc::default() } else { rules.at(tx, revision).await? };
    let ledger = Ledger::read(tx, &rules.automatic, &codes, &customers).await?;

    let today = Utc::now().with_timezone(&shop.time_zone).date_naive();
    let sources = Sources { shop, rules: &rules, prices: None, language: None, inquiry: None };
    let mut batch = Batch { tx, sources, products, ledger, today, items: Vec::new(), drafts: Vec::new() };
    let mut results = Vec::with_capacity(requests.len());
    for request in requests {
        results.push(match (carts.remove(&request.cart_id), attempt) {
            (Some(stored), _) => Some(batch.decide(stored, request)),
            // The cart is missing, locked, or changed earlier in this batch. Retry it alone, where it can wait.
            (None, Attempt::Together) => None,
            (None, Attempt::Alone) => Some(Err(cart_not_found())),
        });
    }
    let mut changed: Vec<&mut StoredCart> = results.iter_mut().flatten().flatten().collect();
    let record = async { Ok(outbox::record(tx, &batch.drafts).await?) };
    try_join!(carts::save_additions(tx, &mut changed, &batch.items), record)?;
    Ok(results.into_iter().map(|result| result.map(|result| result.map(|stored| stored.cart))).collect())
}

/// The data that one batch reads, and the lines and events that it writes.
struct Batch<'a> {
    tx: &'a Transaction,
    sources: Sources<'a>,
    products: HashMap<ProductId, CatalogueProduct>,
    ledger: Ledger<'a>,
    /// The date in the shop's time zone.
    today: NaiveDate,
    items: Vec<(CartId, CartItem)>,
    drafts: Vec<Draft>,
}

impl Batch<'_> {
    /// Returns the changed cart. A refused request leaves nothing to write.
    fn decide(&mut self, mut stored: StoredCart, request: &Request) -> Result<StoredCart, Error> {
        stored.check_usable(request.user)?;
        stored.reopen_for_change()?;
        match &request.addition {
            Addition::Item(input, prices) => {
                let product = self.products.get(&input.product_id).filter(|product| !product.deleted);
                let before: Vec<Money> = stored.cart.items.iter().map(|line| line.unit_price).collect();
                let item = stored.add_at(product.ok_or_else(product_not_found)?, input, prices.as_ref())?;
                stored.check_changed_quantity(&item, item.quantity - input.quantity)?;
                for (line, price) in stored.cart.items.iter().zip(before) {
                    if line.id != item.id && line.unit_price != price {
                        self.items.push((stored.cart.id, line.clone()));
                    }
                }
                let added = stored.item_added(&item, input.quantity);
                let draft = Draft::new(&added, stored.version, request.correlation_id, SERVICE);
                self.tx.note_traces(request.trace.map(|trace| (draft.envelope.event_id, trace)));
                self.drafts.push(draft);
                self.items.push((stored.cart.id, item));
            }
            Addition::Code(code, customer, prices) => {
                let sources = Sources { prices: prices.as_ref(), ..self.sources };
                codes::apply(&mut stored, code, &self.ledger, customer.as_ref(), self.today, sources)?;
            }
        }
        Ok(stored)
    }
}
