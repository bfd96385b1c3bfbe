//! Creation of a cart together with its first line. Under load, concurrent requests are batched into one statement.

use std::slice;
use std::sync::Arc;

use cart_client::{AddItem, Cart};
use database::{Attempt, BatchResults, Database, Transaction};
use domain::CorrelationId;
use events::Draft;
use service::Error;
use service::idempotency::{self, Requests};
use traces::TraceParent;

use crate::SERVICE;
use crate::carts::model::{StoredCart, product_not_found};
use crate::carts::repository::carts::{self, NewCart};
use crate::catalogue::{Catalogue, CatalogueProduct};
use crate::pricing::markets::ListPrices;

/// Maximum attempts when a product changes between reading its price and writing the cart.
const ATTEMPTS: u32 = 5;

/// Batcher for requests that create a cart.
pub type NewCarts = Requests<NewCartRequest, Cart>;

/// A request to add a product to a cart that does not exist yet.
#[derive(Debug, Clone)]
pub struct NewCartRequest {
    /// The cart, still empty.
    pub cart: StoredCart,
    /// The product and quantity to add.
    pub input: AddItem,
    /// The product, possibly stale. `None` if it does not exist.
    pub product: Option<Arc<CatalogueProduct>>,
    /// The product's list prices, in a shop that has price lists.
    pub prices: Option<ListPrices>,
    /// Correlation id of the request.
    pub correlation_id: CorrelationId,
    /// The trace that the request belongs to.
    pub trace: Option<TraceParent>,
}

/// Creates the batcher for new carts in this database.
pub fn batcher(database: Database, catalogue: Catalogue) -> NewCarts {
    idempotency::batcher(database, move |db, requests, attempt| {
        let catalogue = catalogue.clone();
        Box::pin(async move {
            match attempt {
                Attempt::Together => {
                    let mut responses = create(db, &requests).await?;
                    // Cached rules may be outdated, so a request that they refuse is retried alone.
                    for (response, request) in responses.iter_mut().zip(&requests) {
                        response.take_if(|it| {
                            it.is_err() && request.product.as_ref().is_some_and(|it| !it.rules.is_empty())
                        });
                    }
                    Ok(responses)
                }
                Attempt::Alone => {
                    let mut responses = Vec::with_capacity(requests.len());
                    for request in requests {
                        responses.push(Some(create_with_current_product(db, &catalogue, request).await));
                    }
                    Ok(responses)
                }
            }
        })
    })
}

/// Stores the carts in one statement. A request whose product changed since it was read gets no result.
async fn create(tx: &Transaction, requests: &[NewCartRequest]) -> BatchResults<Cart, Error> {
    let filled: Vec<Result<NewCart, Error>> = requests.iter().map(NewCartRequest::first_line).collect();
    let new: Vec<&NewCart> = filled.iter().flatten().collect();
    let stored = carts::create_with_items(tx, &new).await?;
    let respond = |new: NewCart| {
        let created_at = *stored.get(&new.cart.id)?;
        Some(Cart { created_at, updated_at: created_at, ..new.cart })
    };
    Ok(filled.into_iter().map(|filled| filled.map(respond).transpose()).collect())
}

async fn create_with_current_product(
    tx: &Transaction,
    catalogue: &Catalogue,
    mut request: NewCartRequest,
) -> Result<Cart, Error> {
    for _ in 0..ATTEMPTS {
        request.product = catalogue.reread(tx, request.input.product_id).await?;
        if let Some(response) = create(tx, slice::from_ref(&request)).await?.pop().flatten() {
            return response;
        }
    }
    Err(Error::unavailable("the product changed repeatedly while it was being added; try again"))
}

impl NewCartRequest {
    fn first_line(&self) -> Result<NewCart, Error> {
        let product = self.product.as_ref().filter(|copy| !copy.deleted).ok_or_else(product_not_found)?;
        let mut stored = self.cart.clone();
        let item = stored.add_at(product, &self.input, self.prices.as_ref())?;
        stored.check_changed_quantity(&item, 0)?;
        let added = stored.item_added(&item, self.input.quantity);
        let draft = Draft::new(&added, stored.version, self.correlation_id, SERVICE);
        Ok(NewCart { cart: stored.cart, item, product_version: product.version, draft, trace: self.trace })
    }
}
