//! Customers and passwords from another shop (ADR 64).

use domain::{Address, UserId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::imports::{Batch, Outcomes};
use service::{Caller, Error};

use crate::{Secret, UsersClient};

/// Maximum number of entries in [`ImportPeople`].
pub const MAX_PEOPLE: usize = 1000;

/// A customer of another shop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedPerson {
    /// Email address in the other shop, which identifies the customer.
    #[schema(max_length = 254)]
    pub email: String,
    /// The address with which this customer was last imported, if the other shop has changed it since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub previous_email: Option<String>,
    /// Entries for the address book, the default first. Absent if unknown. Invalid ones are left out with a note.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 20)]
    pub addresses: Option<Vec<Address>>,
}

/// `POST /imported-people`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportPeople {
    /// Returns the outcomes, and changes nothing.
    pub dry_run: bool,
    /// The customers. An email address may repeat.
    #[schema(max_items = 1000)]
    pub people: Vec<ImportedPerson>,
}

/// The user of an imported customer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PersonOutcome {
    /// The user's id. Null for an invalid email address, and for a new customer in a dry run.
    pub user_id: Option<UserId>,
    /// The user's current email address.
    pub email: String,
    /// Whether the user has been closed or erased. Import nothing personal about them.
    pub is_erased: bool,
    /// Notices for the merchant, without personal data.
    pub notes: Vec<String>,
}

/// Response to [`ImportPeople`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PeopleImported {
    /// One outcome per customer, in the order of the request.
    pub people: Vec<PersonOutcome>,
}

/// A row of WordPress's `wp_users`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportedPassword {
    /// `user_email`.
    #[schema(max_length = 254)]
    pub email: String,
    /// `user_pass`: a phpass or bcrypt hash.
    #[schema(value_type = String, format = Password, max_length = 255)]
    pub hash: Secret,
}

/// `POST /imported-passwords`
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ImportPasswords {
    /// The import.
    pub batch: Batch,
    /// The passwords.
    #[schema(max_items = 500)]
    pub records: Vec<ImportedPassword>,
}

/// Applies batches of an import. Repeating one changes nothing, and none sends email.
#[service::api(client = UsersClient, tag = "users")]
pub trait UserImportsApi: Send + Sync {
    /// Finds or creates the users of imported customers (ADMIN role). The orders service calls this.
    #[post("/imported-people", admin, ignores_key)]
    async fn import_people(&self, caller: &Caller, input: ImportPeople) -> Result<PeopleImported, Error>;

    /// Creates customer accounts with WordPress's password hashes (ADMIN role). Existing accounts do not change.
    #[post("/imported-passwords", admin, ignores_key)]
    async fn import_passwords(&self, caller: &Caller, input: ImportPasswords) -> Result<Outcomes, Error>;
}
