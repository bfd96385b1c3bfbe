//! Metadata of carts and their lines: the implementation of [`CartMetadataApi`].

use cart_client::metadata::{CartMetadataApi, CreateCart, PrivateCartMetadata, RefreshProducts, UpdateCartMetadata};
use cart_client::{Cart, CartClient, MAX_CARTS};
use chrono::Utc;
use domain::{CartId, Metadata};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods, validate};
use shop_settings::FieldOwner;

use super::{changed, store};
use crate::carts::Carts;
use crate::carts::model::{cart_not_found, metadata};
use crate::carts::repository::carts;

#[async_methods]
impl CartMetadataApi for Carts {
    async fn create_with_metadata(&self, caller: &Caller, input: CreateCart) -> Result<Cart, Error> {
        let mut stored = self.new_cart(caller, input.market.clone()).await?;
        let shop = self.config.shop.get();
        stored.cart.metadata =
            Metadata::default().apply_within("metadata", &input.metadata, shop.order_metadata_limit())?;
        shop.check_fields(FieldOwner::Order, "metadata", &Metadata::default(), &input.metadata)?;
        let operation = Operation::new(CartClient::CREATE_WITH_METADATA, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                carts::create(tx, &mut stored).await?;
                Ok(stored.cart)
            })
        })
        .await
    }

    async fn update_metadata(
        &self,
        caller: &Caller,
        cart_id: CartId,
        input: UpdateCartMetadata,
    ) -> Result<Cart, Error> {
        if !input.private_metadata.is_empty() {
            caller.require(Permission::OrdersWrite)?;
        }
        let held = Some(cart_id.uuid());
        let operation = Operation::new(CartClient::UPDATE_METADATA, caller, held, &(cart_id, &input))?;
        let (caller, shop) = (caller.clone(), self.config.shop.get());
        let markets = self.pricing.price_lists.known().await;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let mut stored = carts::lock(tx, &[cart_id]).await?.pop().ok_or_else(cart_not_found)?;
                let is_own = stored.cart.user_id.is_some_and(|owner| caller.user_id() == Some(owner));
                // A change by staff is not shopping: it must not revive the cart, or make it its owner's latest.
                let is_by_staff = caller.can(Permission::OrdersWrite) && !is_own;
                if is_by_staff {
                    stored.check_changeable()?;
                } else {
                    stored.check_usable(caller.user_id())?;
                    stored.reopen_for_change()?;
                }
                let (line_count, total) = (stored.cart.items.len(), stored.cart.total);
                let rates = markets.rates(stored.cart.market.country_code.as_deref(), Utc::now());
                let lines = metadata::update(&mut stored, &shop, input, &rates)?;
                if stored.cart.items.len() < line_count {
                    carts::drop_other_items(tx, &stored.cart).await?;
                }
                if !is_by_staff {
                    let events = Vec::from_iter((stored.cart.total != total).then(|| changed(&stored, &caller)));
                    store(tx, &mut stored, &lines, &events).await?;
                } else {
                    carts::save_metadata(tx, &stored).await?;
                    carts::put_items(tx, &stored, &lines).await?;
                    if stored.cart.total != total {
                        carts::save_prices(tx, &stored).await?;
                    }
                }
                Ok(stored.cart)
            })
        })
        .await
    }

    async fn refresh_purchase_rules(&self, caller: &Caller, input: RefreshProducts) -> Result<(), Error> {
        validate(&input)?;
        self.catalogue.refresh(caller, &input.product_ids).await
    }

    async fn private_metadata(&self, _caller: &Caller, cart_ids: &[CartId]) -> Result<Vec<PrivateCartMetadata>, Error> {
        if cart_ids.len() > MAX_CARTS {
            return Err(Error::invalid("ids", "too_many", format!("request at most {MAX_CARTS} carts at a time")));
        }
        let db = self.database.read().await?;
        let found = carts::read(&db, cart_ids).await?.into_iter().filter(|stored| !stored.private_metadata.is_empty());
        Ok(found
            .map(|stored| PrivateCartMetadata { cart_id: stored.cart.id, private_metadata: stored.private_metadata })
            .collect())
    }
}
