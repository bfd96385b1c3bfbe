//! The implementation of [`ErasureApi`].

use domain::{CustomerId, UserId};
use orders_client::erasure::{ErasureApi, ErasureDelay, Retention};
use service::{Caller, Error, Permission, async_methods};
use users_client::erasure::IdleGuestQuery;
use uuid::Uuid;

use crate::customers::erasure::repository::closed_users;
use crate::customers::{Customers, repository};

#[async_methods]
impl ErasureApi for Customers {
    async fn own_erasure_delays(&self, caller: &Caller) -> Result<Vec<ErasureDelay>, Error> {
        let Some(reader) = self.user(caller.user()?.user_id).await? else { return Ok(Vec::new()) };
        let mut users = repository::guests(&self.read_fresh().await?, &reader).await?;
        users.push(reader.id);
        self.delays(&users).await
    }

    async fn erasure_delays(&self, caller: &Caller, id: CustomerId) -> Result<Vec<ErasureDelay>, Error> {
        caller.require(Permission::OrdersRead)?;
        let users = closed_users(&self.database().read().await?, id).await?;
        self.delays(&users).await
    }

    async fn retention(&self, _: &Caller) -> Result<Retention, Error> {
        let past_the_end = IdleGuestQuery { after: Some(UserId(Uuid::max())), days: 0 };
        Ok(Retention {
            is_confirmed: self.orders.config.shop.get().retention_days.is_some(),
            guest_days: self.closures.idle_guests(&self.as_service()?, past_the_end).await?.kept_days,
            address_days: self.orders.config.addresses_kept_days,
        })
    }
}
