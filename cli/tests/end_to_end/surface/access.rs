//! Access rules: an operation's expected outcome for each kind of caller, and the permissions that open it.

use service::{Permission, Permissions};

use Outcome::{Done, Forbidden, Hidden, Nothing, Unknown};

/// Expected outcome for a caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// Success, with the status of the rule.
    Done,
    /// Success, without any of the owner's data.
    Nothing,
    /// 401.
    Unknown,
    /// 403.
    Forbidden,
    /// 404.
    Hidden,
}

/// The access rule of an operation.
#[derive(Debug, Clone, Copy)]
pub struct Access {
    pub anonymous: Outcome,
    /// A customer who does not own the resource.
    pub other: Outcome,
    pub owner: Outcome,
    pub admin: Outcome,
    /// Each of these gives the admin's outcome. Staff without any of them get another customer's.
    pub permissions: Permissions,
    /// Needed in addition to one of `permissions`.
    pub besides: Permissions,
    /// No permission gives the admin's outcome.
    pub is_admin_only: bool,
    /// An API key is refused even if it has the permission.
    pub needs_account: bool,
}

pub const PUBLIC: Access = Access::of([Done, Done, Done, Done]);
/// Any signed-in user; the operation involves no owned resource.
pub const SIGNED_IN: Access = Access::of([Unknown, Done, Done, Done]);
/// Admins only.
pub const ADMIN: Access = Access { is_admin_only: true, ..Access::of([Unknown, Forbidden, Forbidden, Done]) };
/// Only the owner, not even an admin.
pub const OWN: Access = Access::of([Unknown, Hidden, Done, Hidden]);
/// A change to a cart with an owner, which asks for no login.
pub const CART_CHANGED: Access = Access::of([Hidden, Hidden, Done, Hidden]);
/// Like [`OWN`], for an operation that asks for no login, because a link's token is enough.
pub const HELD: Access = Access { anonymous: Hidden, ..OWN };
/// Like [`OWN`], for a resource that this shop does not have.
pub const OWN_ABSENT: Access = Access { owner: Hidden, ..OWN };
/// A public operation whose resource this shop does not have.
pub const ABSENT: Access = Access::of([Hidden; 4]);

/// Only callers with the permission.
pub fn staff(permission: Permission) -> Access {
    Access::of([Unknown, Forbidden, Forbidden, Done]).or(permission)
}

/// Callers with any permission.
pub fn any_staff() -> Access {
    Access { permissions: Permissions::ALL, ..Access::of([Unknown, Forbidden, Forbidden, Done]) }
}

/// Every admin and staff member, but no API key.
pub fn any_member() -> Access {
    any_staff().not_for_keys()
}

/// The owner, and callers with the permission.
pub fn own_or(permission: Permission) -> Access {
    Access::of([Unknown, Hidden, Done, Done]).or(permission)
}

/// Like [`own_or`], for an operation that asks for no login, because an id or a link's token can be enough.
pub fn held_or(permission: Permission) -> Access {
    Access { anonymous: Hidden, ..own_or(permission) }
}

/// A list that omits other users' resources, unless the caller has the permission.
pub fn listed(permission: Permission) -> Access {
    Access { other: Nothing, ..own_or(permission) }
}

/// Like [`listed`], for an operation that asks for no login.
pub fn held_listed(permission: Permission) -> Access {
    Access { anonymous: Nothing, ..listed(permission) }
}

impl Access {
    /// Takes the outcomes for an anonymous caller, another customer, the owner and an admin.
    pub const fn of([anonymous, other, owner, admin]: [Outcome; 4]) -> Access {
        let none = Permissions::NONE;
        Access {
            anonymous,
            other,
            owner,
            admin,
            permissions: none,
            besides: none,
            is_admin_only: false,
            needs_account: false,
        }
    }

    /// Adds a permission that opens the operation.
    pub fn or(self, permission: Permission) -> Access {
        Access { permissions: self.permissions.iter().chain([permission]).collect(), ..self }
    }

    /// Adds a permission that the sample request needs as well.
    pub fn and(self, permission: Permission) -> Access {
        Access { besides: self.besides.iter().chain([permission]).collect(), ..self }
    }

    /// Refuses API keys.
    pub fn not_for_keys(self) -> Access {
        Access { needs_account: true, ..self }
    }

    /// The sample request names something that this shop does not have.
    pub fn absent(self) -> Access {
        Access { admin: Hidden, ..self }
    }

    /// Whether a caller with these permissions gets the admin's outcome because of them.
    pub fn opens_to(&self, granted: Permissions) -> bool {
        self.permissions.iter().any(|permission| granted.allows(permission))
    }

    /// Whether an admin can do more than a customer although the rule does not say which permission allows that.
    pub fn lacks_permission(&self) -> bool {
        self.admin != self.other && self.permissions.is_empty() && !self.is_admin_only
    }
}
