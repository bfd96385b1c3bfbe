//! Staff: roles, members and invitations. See `docs/merchants/permissions.md` and ADR 34 in `docs/adr`.
//!
//! Every change holds one advisory lock, so the permissions that it checks cannot change before it commits.

mod handlers;
pub(crate) mod invitations;
mod model;
pub(crate) mod repository;

use database::audit::{self, Action, Operator, Subject};
use database::{Connection, Transaction};
pub(crate) use handlers::revoke_invitations_by;
use service::{Caller, Error};
use uuid::Uuid;

/// Writes the audit entry of a completed change.
pub(crate) async fn audit(
    tx: &Transaction,
    actor: String,
    action: Action,
    subject: Uuid,
    reason: Option<String>,
) -> Result<(), Error> {
    Ok(Operator { actor, reason }.record(tx, action, Subject::new(subject)).await?)
}

/// 403 if the caller's token was revoked. Processes learn of that only after a moment, in which a removed member must
/// not restore their own role.
pub(crate) async fn check_token_current(db: &Connection, caller: &Caller) -> Result<(), Error> {
    let claims = caller.user()?;
    let version = claims.ver.unwrap_or(claims.iat.saturating_mul(1_000_000));
    if repository::is_revoked(db, claims.user_id, version).await? {
        return Err(Error::forbidden("your account has changed; log in again"));
    }
    Ok(())
}
