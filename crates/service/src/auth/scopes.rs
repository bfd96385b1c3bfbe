//! The claim `scopes`, as long as tokens of release 0.6.0 may be valid.
//!
//! That release cannot sign REPORTS_READ, and its ORDERS_READ includes the reports. So a token that reads orders also
//! reads reports, unless it lists [`NO_REPORTS`].

use serde::{Deserialize, Deserializer, Serializer};

use crate::permission::{Permission, Permissions};

/// Not a permission, so 0.6.0 skips it.
const NO_REPORTS: &str = "NO_REPORTS";

pub(super) fn serialize<S: Serializer>(scopes: &Permissions, serializer: S) -> Result<S::Ok, S::Error> {
    let mut names = scopes.names();
    if scopes.allows(Permission::OrdersRead) && !scopes.allows(Permission::ReportsRead) {
        names.push(NO_REPORTS);
    }
    serializer.collect_seq(names)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Permissions, D::Error> {
    let names = Vec::<String>::deserialize(deserializer)?;
    let scopes = Permissions::from_names(&names);
    let reads_reports = scopes.allows(Permission::OrdersRead) && !names.iter().any(|name| name == NO_REPORTS);
    Ok(scopes.iter().chain(reads_reports.then_some(Permission::ReportsRead)).collect())
}
