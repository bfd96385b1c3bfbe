//! Metadata of customers: the implementation of [`CustomerMetadataApi`].

pub(crate) mod repository;

use database::Transaction;
use domain::{Metadata, UpdateMetadata, UserId};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Permission, async_methods};
use shop_settings::{FieldOwner, Shop};
use users_client::metadata::{CustomerMetadata, CustomerMetadataApi};
use users_client::{MAX_IDS, UsersClient};

use crate::Users;
use crate::handlers::{UPDATE, audit_admin_change, check_may_change, not_found, own_or};

#[async_methods]
impl CustomerMetadataApi for Users {
    async fn metadata(&self, caller: &Caller, ids: &[UserId]) -> Result<Vec<CustomerMetadata>, Error> {
        let only = caller.owner_filter(Permission::CustomersRead)?;
        if ids.len() > MAX_IDS {
            return Err(Error::invalid("ids", "too_many", format!("at most {MAX_IDS} ids at a time")));
        }
        let visible: Vec<UserId> = ids.iter().copied().filter(|id| only.is_none_or(|own| own == *id)).collect();
        let db = self.database.read().await?;
        let view = |stored: repository::Stored| CustomerMetadata {
            user_id: stored.user_id,
            metadata: stored.public,
            private_metadata: only.is_none().then_some(stored.private),
        };
        Ok(repository::read(&db, &visible).await?.into_iter().map(view).collect())
    }

    async fn update_metadata(
        &self,
        caller: &Caller,
        id: UserId,
        input: UpdateMetadata,
    ) -> Result<CustomerMetadata, Error> {
        own_or(caller, id, Permission::CustomersWrite)?;
        if !input.private_metadata.is_empty() {
            caller.require(Permission::CustomersWrite)?;
        }
        let operation = Operation::new(UsersClient::UPDATE_METADATA, caller, None, &(id, &input))?;
        let (caller, shop) = (caller.clone(), self.config.shop.get());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { update(tx, &shop, &caller, id, &input).await })
        })
        .await
    }
}

async fn update(
    tx: &Transaction,
    shop: &Shop,
    caller: &Caller,
    id: UserId,
    input: &UpdateMetadata,
) -> Result<CustomerMetadata, Error> {
    let stored = repository::lock(tx, id).await?.ok_or_else(not_found)?;
    check_may_change(tx, caller, id).await?;
    let (public, private) = input.apply(&stored.public, &stored.private, Metadata::MAX_CHARS)?;
    shop.check_update(FieldOwner::Customer, &stored.public, &stored.private, input)?;
    if public != stored.public || private != stored.private {
        repository::save(tx, id, &public, &private).await?;
        audit_admin_change(tx, caller, id, UPDATE).await?;
    }
    Ok(CustomerMetadata { user_id: id, metadata: public, private_metadata: None })
}
