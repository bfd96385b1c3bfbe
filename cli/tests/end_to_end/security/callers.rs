//! The callers that the authorisation tests try each operation with, and the outcome that each must get.

use service::{Claims, Permission, Permissions, Role};

use crate::surface::access::{Access, Outcome};
use crate::surface::{Person, World};

/// A kind of caller.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Who {
    Anonymous,
    Other,
    Owner,
    Admin,
    Staff(Permissions),
    Key(Permissions),
}

/// A caller and the outcome that it must get.
#[derive(Debug, Clone, Copy)]
pub struct Case {
    pub who: Who,
    pub outcome: Outcome,
    /// A key without the permission may also get 403 instead, because it has no account that could own anything.
    pub may_be_forbidden: bool,
}

impl Case {
    /// A caller that must get exactly this outcome.
    pub fn new(who: Who, outcome: Outcome) -> Case {
        Case { who, outcome, may_be_forbidden: false }
    }

    /// A staff member with one permission, and those that the sample request needs as well.
    pub fn staff(access: &Access, permission: Permission) -> Case {
        let granted = granting(access, permission);
        Case::new(Who::Staff(granted), if access.opens_to(granted) { access.admin } else { access.other })
    }
}

fn granting(access: &Access, permission: Permission) -> Permissions {
    access.besides.iter().chain([permission]).collect()
}

/// Returns the fewest callers that prove a rule.
///
/// Permissions only ever add rights, so two staff members bound a rule: one with only the permission that it names, and
/// one with every permission that does not imply it. The service crate tests which permission implies which.
pub fn cases(access: &Access) -> Vec<Case> {
    let is_for_staff = access.other == Outcome::Forbidden;
    let is_for_any_customer = access.other == Outcome::Done;
    let unrelated: Permissions =
        Permission::ALL.into_iter().filter(|permission| !access.opens_to(granting(access, *permission))).collect();

    let mut cases = vec![Case::new(Who::Anonymous, access.anonymous)];
    if !is_for_any_customer {
        cases.push(Case::new(Who::Owner, access.owner));
        cases.push(Case::new(Who::Staff(unrelated), access.other));
    }
    // Ownership checks are written per operation, and may treat strangers and API keys differently.
    if !is_for_staff {
        cases.push(Case::new(Who::Other, access.other));
        cases.push(Case { may_be_forbidden: true, ..Case::new(Who::Key(unrelated), access.other) });
    }
    if !is_for_staff || access.permissions.is_empty() {
        cases.push(Case::new(Who::Admin, access.admin));
    }
    cases.extend(access.permissions.iter().map(|permission| Case::staff(access, permission)));
    if let Some(permission) = access.permissions.iter().next() {
        let outcome = if access.needs_account { Outcome::Forbidden } else { access.admin };
        cases.push(Case::new(Who::Key(granting(access, permission)), outcome));
    }
    cases
}

impl Who {
    /// Returns the permissions that this caller has.
    pub fn permissions(self) -> Permissions {
        match self {
            Who::Anonymous | Who::Other | Who::Owner => Permissions::NONE,
            Who::Admin => Permissions::ALL,
            Who::Staff(granted) | Who::Key(granted) => granted,
        }
    }

    /// Returns a token of this kind of caller, with a new account if it needs one.
    pub async fn token(self, world: &World, owner: &Person) -> Option<String> {
        let signed = |claims: Claims| world.keys.sign(&claims).expect("sign").reveal().to_owned();
        Some(match self {
            Who::Anonymous => return None,
            Who::Other => world.person(Role::User).await.token,
            Who::Owner => owner.token.clone(),
            Who::Admin => world.person(Role::Admin).await.token,
            Who::Staff(scopes) => {
                let Person { id, email, username, .. } = world.person(Role::User).await;
                signed(Claims { scopes, ..Claims::new(id, email, username, Role::User) })
            }
            Who::Key(scopes) => {
                signed(Claims { scopes, api_key: true, ..Claims::new(domain::UserId::new(), "", "key", Role::User) })
            }
        })
    }
}
