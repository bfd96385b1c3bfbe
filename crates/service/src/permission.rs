//! Permissions of staff and API keys. See `docs/merchants/permissions.md`.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use utoipa::ToSchema;

use crate::error::Error;

/// A permission of a staff role or an API key. A write permission includes the matching read permission, and an ADMIN
/// has them all.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    ToSchema,
    graphql::Enum,
    domain::Named,
)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Permission {
    /// Read drafts, stock history, imports and products' private metadata.
    CatalogueRead,
    /// Change products, categories, images and stock, and run imports.
    CatalogueWrite,
    /// Read all orders and carts, with their payments, returns and invoices.
    OrdersRead,
    /// Ship and edit orders, and handle returns. Does not allow refunds or cancellations.
    OrdersWrite,
    /// Preview refunds, and list those that are due. Includes ORDERS_READ.
    RefundsRead,
    /// Refund and cancel orders.
    RefundsWrite,
    /// Read customers' accounts.
    CustomersRead,
    /// Change customers' accounts.
    CustomersWrite,
    /// Read discounts and their codes.
    DiscountsRead,
    /// Create and change discounts and their codes.
    DiscountsWrite,
    /// Read private shop settings, draft pages and tax rates.
    SettingsRead,
    /// Change shop settings, pages, shipping and tax.
    SettingsWrite,
    /// Read queues, dead letters, the audit log, staff, API keys and webhooks.
    SystemRead,
    /// Replay and discard messages, and manage staff, API keys and webhooks.
    SystemWrite,
    /// Read and export the reports: sales, visits, the books, tax and margins.
    ReportsRead,
}

impl Permission {
    /// Returns the permission that this one directly includes.
    fn implied(self) -> Option<Permission> {
        use Permission::*;
        match self {
            CatalogueWrite => Some(CatalogueRead),
            OrdersWrite | RefundsRead => Some(OrdersRead),
            RefundsWrite => Some(RefundsRead),
            CustomersWrite => Some(CustomersRead),
            DiscountsWrite => Some(DiscountsRead),
            SettingsWrite => Some(SettingsRead),
            SystemWrite => Some(SystemRead),
            CatalogueRead | OrdersRead | CustomersRead | DiscountsRead | SettingsRead | SystemRead | ReportsRead => {
                None
            }
        }
    }

    const fn bit(self) -> u32 {
        1 << self as u32
    }
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl std::str::FromStr for Permission {
    type Err = Error;

    fn from_str(name: &str) -> Result<Self, Error> {
        Self::from_name(name).ok_or_else(|| Error::internal(format!("{name:?} is not a permission")))
    }
}

/// A set of permissions, stored exactly as granted. In JSON it is a list of names.
///
/// Deserialising skips unknown names, so that the tokens of a later release stay valid. Take input as
/// `Vec<Permission>`, which rejects them, and never return that type.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Permissions(u32);

impl Permissions {
    /// No permission.
    pub const NONE: Permissions = Permissions(0);
    /// Every permission.
    pub const ALL: Permissions = Permissions((1 << Permission::ALL.len()) - 1);

    /// Reads stored names, and skips those that this release does not know.
    pub fn from_names<T: AsRef<str>>(names: &[T]) -> Permissions {
        names.iter().filter_map(|name| name.as_ref().parse::<Permission>().ok()).collect()
    }

    /// Returns the names of the members, for storing.
    pub fn names(self) -> Vec<&'static str> {
        self.iter().map(Permission::as_str).collect()
    }

    /// Iterates over the members, in the order of [`Permission::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Permission> {
        Permission::ALL.into_iter().filter(move |permission| self.0 & permission.bit() != 0)
    }

    /// Whether the set has no member.
    pub fn is_empty(&self) -> bool {
        self.0 == 0
    }

    /// Returns the set with every permission that its members include.
    pub fn effective(self) -> Permissions {
        self.iter().flat_map(|granted| std::iter::successors(Some(granted), |next| next.implied())).collect()
    }

    /// Whether a member is this permission or includes it.
    pub fn allows(self, permission: Permission) -> bool {
        self.effective().0 & permission.bit() != 0
    }
}

impl FromIterator<Permission> for Permissions {
    fn from_iter<I: IntoIterator<Item = Permission>>(permissions: I) -> Self {
        Permissions(permissions.into_iter().fold(0, |bits, permission| bits | permission.bit()))
    }
}

impl fmt::Debug for Permissions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

impl Serialize for Permissions {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl<'de> Deserialize<'de> for Permissions {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Permissions::from_names(&Vec::<String>::deserialize(deserializer)?))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_permission_has_one_name() {
        for permission in Permission::ALL {
            assert_eq!(json!(permission), permission.as_str());
            assert_eq!(permission.as_str().parse::<Permission>().unwrap(), permission);
        }
        assert_eq!(Permissions::ALL.iter().collect::<Vec<_>>(), Permission::ALL);
    }

    #[test]
    fn writing_includes_reading_and_refunds_include_reading_orders() {
        let effective = |permission| Permissions::from_iter([permission]).effective().names();
        assert_eq!(effective(Permission::OrdersRead), ["ORDERS_READ"]);
        assert_eq!(effective(Permission::OrdersWrite), ["ORDERS_READ", "ORDERS_WRITE"]);
        assert_eq!(effective(Permission::RefundsWrite), ["ORDERS_READ", "REFUNDS_READ", "REFUNDS_WRITE"]);
    }

    #[test]
    fn a_permission_of_a_later_release_is_skipped() {
        let read: Permissions = serde_json::from_value(json!(["GIFT_CARDS_READ", "ORDERS_READ"])).unwrap();
        assert_eq!(json!(read), json!(["ORDERS_READ"]));
    }
}
