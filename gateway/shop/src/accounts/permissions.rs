//! The access check of nested fields.

use domain::UserId;
use service::{Caller, Permission};

/// Whether the caller is this user or has the permission. A nested field that leads to another permission's objects is
/// empty otherwise: an error could void its parent, which may be the result of a mutation.
pub fn is_own_or(caller: &Caller, user: UserId, permission: Permission) -> bool {
    caller.user_id() == Some(user) || caller.can(permission)
}
