//! The customer of a draft: the user whose prices apply, and the user who gets the order.

use domain::{DraftOrderId, UserId};
use orders_client::drafts::{DraftContent, DraftOrder};
use service::{Error, IdempotencyKey, email_address};
use users_client::{Guest, User};

use crate::customers::{Customers, imported, repository};

/// The customer of a draft.
#[derive(Clone, Copy)]
pub enum Buyer {
    /// An account that has verified the address.
    Verified(UserId),
    /// Anybody can register with any address, so such an account sets the prices but does not get the order.
    Unverified(UserId),
    /// An address without an account.
    Guest,
    /// A customer without an address. The users service does not know the id, so no email has a recipient.
    WithoutEmail(UserId),
}

impl Buyer {
    /// Returns the user whose customer group and uses of discounts count.
    pub fn user(self) -> Option<UserId> {
        match self {
            Buyer::Verified(id) | Buyer::Unverified(id) | Buyer::WithoutEmail(id) => Some(id),
            Buyer::Guest => None,
        }
    }
}

impl Customers {
    /// Finds the customer of a draft. If they have an email address, it replaces the customer id in `content`.
    pub(super) async fn buyer(&self, draft: DraftOrderId, content: &mut DraftContent) -> Result<Buyer, Error> {
        // An account that the records lack would be priced as a guest.
        self.catch_up().await?;
        let db = self.database().read().await?;
        if let Some(id) = content.customer_id {
            let unknown = || Error::invalid("customer_id", "not_found", "this customer does not exist");
            let customer = repository::find(&db, id).await?.ok_or_else(unknown)?;
            if !content.email.is_empty() && !email_address::is_same(&content.email, &customer.email) {
                return Err(Error::invalid("email", "invalid", "this is not the email address of the chosen customer"));
            }
            if customer.email.is_empty() {
                let mut users = repository::users(&db, customer.id).await?.into_iter();
                return users.find(|id| imported::is_without_user(*id)).map(Buyer::WithoutEmail).ok_or_else(unknown);
            }
            (content.email, content.customer_id) = (customer.email, None);
        }
        if content.email.is_empty() {
            let id = uuid::Builder::from_custom_bytes(draft.uuid().into_bytes()).into_uuid();
            return Ok(Buyer::WithoutEmail(UserId(id)));
        }
        let Some(id) = repository::id_of_address(&db, &content.email).await? else { return Ok(Buyer::Guest) };
        let account = repository::find(&db, id).await?.and_then(|customer| customer.account_id);
        drop(db);
        let has_address = |user: &User| email_address::is_same(&user.email, &content.email);
        Ok(match self.users(account.as_slice()).await?.pop().filter(has_address) {
            Some(user) if user.email_verified => Buyer::Verified(user.id),
            Some(user) => Buyer::Unverified(user.id),
            None => Buyer::Guest,
        })
    }

    /// Returns the user who gets a draft's order, which may be a new guest.
    pub(super) async fn owner(&self, draft: &DraftOrder, buyer: Buyer) -> Result<UserId, Error> {
        if let Buyer::Verified(id) | Buyer::WithoutEmail(id) = buyer {
            return Ok(id);
        }
        let email = draft.content.email.clone();
        let key = hex::encode(self.keys.derive(&format!("guest of draft {} saved at {}", draft.id, draft.updated_at)));
        let caller = self.as_service()?.with_idempotency_key(Some(IdempotencyKey::new(&key)?));
        Ok(self.accounts.continue_as_guest(&caller, Guest { email }).await?.user.id)
    }
}
