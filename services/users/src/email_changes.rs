//! Side effects of changing a user's email address.

use database::Transaction;
use domain::{Language, UserId};
use service::{Caller, Error, Permission, email_address};
use users_client::{UpdateProfile, User};

use crate::handlers::not_found;
use crate::joins::{check_not_moved, repository as joins};
use crate::openid::repository as identities;
use crate::repository::{self, guests, revocations};
use crate::{resets, verification};

/// Updates a profile. `language` is that of the emails, or `None` if the shop sends none.
pub(crate) async fn update(
    tx: &Transaction,
    caller: &Caller,
    id: UserId,
    change: &UpdateProfile,
    language: Option<Language>,
) -> Result<User, Error> {
    guests::lock(tx, id).await?;
    let old = repository::find(tx, id).await?.ok_or_else(not_found)?;
    check_not_moved(tx, caller, &old).await?;
    let is_own = caller.user_id() == Some(id);
    let moves_to = change.email.as_deref().filter(|email| !email_address::is_same(email, &old.email));
    if let Some(email) = moves_to {
        if let Some(language) = language {
            resets::notify_previous_address(tx, caller, &old, email, language).await?;
        }
        if old.is_guest {
            joins::leave(tx, id).await?;
        } else {
            joins::join_address(tx, id).await?;
        }
        if !is_own {
            revocations::revoke_unless_email(tx, id, email).await?;
            // Otherwise setting an address would give what that permission guards: the gift card codes.
            if !caller.can(Permission::RefundsWrite) {
                repository::keep_previous_email(tx, id, email).await?;
            }
        }
        identities::unlink_unless_email(tx, id, email, is_own).await?;
    }
    let user = repository::update(tx, id, change).await?.ok_or_else(not_found)?;
    if change.email.is_some() && !is_own {
        repository::resets::confirm_address(tx, id).await?;
    }
    if moves_to.is_some() && !user.is_guest {
        joins::move_guests(tx, id, &user.email).await?;
        verification::offer(tx, &user, caller.address, language).await?;
    }
    Ok(user)
}
