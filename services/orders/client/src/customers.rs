//! Customer records: one per email address, for staff. See ADR 56.

use chrono::{DateTime, Utc};
use domain::rules::line;
use domain::{Address, CustomerId, ImportedOrderId, Metadata, Money, OrderId, OrderStatus, UpdateMetadata, UserId};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};

use crate::OrdersClient;
use crate::drafts::DraftContent;
use crate::summaries::is_tag;
use crate::withdrawals::Withdrawal;

/// The account and the guests who share an email address, with their orders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Customer {
    /// The id of the record.
    pub id: CustomerId,
    /// The email address; empty for an imported customer without one.
    pub email: String,
    /// The name that staff entered, or else that of the first order.
    pub name: Option<String>,
    /// The phone number that staff entered.
    pub phone: Option<String>,
    /// The note for staff.
    pub note: Option<String>,
    /// The tags, in alphabetical order.
    pub tags: Vec<String>,
    /// The addresses that staff entered.
    pub saved_addresses: Vec<Address>,
    /// The addresses that staff entered, and then those of the last ten orders, newest first and each once.
    pub addresses: Vec<Address>,
    /// When the customer last agreed to the newsletter; null without consent.
    pub newsletter_consent_at: Option<DateTime<Utc>>,
    /// The id of the user who logs in with this address; null if there is none.
    pub account_id: Option<UserId>,
    /// The number of confirmed orders that are not cancelled, including imported ones.
    pub order_count: i32,
    /// Money received less money paid back, for the confirmed orders that are not cancelled. One amount per currency.
    pub total_spent: Vec<Money>,
    /// The newest paid order that was placed in Prost and is not cancelled.
    pub last_order: Option<LastOrder>,
    /// The orders from the shop's previous software; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub imported: Option<ImportedHistory>,
    /// The record's public metadata, without that of its account; absent if empty.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    #[graphql(skip)]
    pub metadata: Metadata,
    /// The record's private metadata, likewise.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    #[graphql(skip)]
    pub private_metadata: Metadata,
    /// When the customer deleted their account, if the erasure still waits for their orders; otherwise null.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub erasure_requested_at: Option<DateTime<Utc>>,
    /// When the address was first used.
    pub created_at: DateTime<Utc>,
}

/// A change to a customer record.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CustomerEvent {
    /// When it happened. Each event's time is later than that of the one before.
    pub at: DateTime<Utc>,
    /// Id of the record.
    pub customer_id: CustomerId,
    /// The kind of change.
    pub kind: CustomerEventKind,
    /// Whether the newsletter consent, or the address that it applies to, changed.
    pub changes_consent: bool,
    /// The record as it is now; null once it is deleted.
    pub customer: Option<Customer>,
}

/// The kind of a change to a customer record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CustomerEventKind {
    /// The record is new.
    Created,
    /// Its email address, name, phone number, tags, saved addresses, account or consent changed.
    Updated,
    /// It was erased, or merged into another.
    Deleted,
}

/// Query for customer events.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct CustomerEventQuery {
    /// Only events after this time, such as the `at` of the last one read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<DateTime<Utc>>,
}

/// A customer's newest paid or imported order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct LastOrder {
    /// The order's id.
    pub id: OrderId,
    /// The order number.
    pub number: String,
    /// When it was placed.
    pub created_at: DateTime<Utc>,
}

/// A summary of a customer's imported orders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ImportedHistory {
    /// Number of orders, whatever their status.
    pub order_count: i32,
    /// Id of the newest one.
    pub last_id: ImportedOrderId,
    /// Its number.
    pub last_number: String,
    /// When it was placed.
    pub last_placed_at: DateTime<Utc>,
}

/// Filter for listing customers.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
#[garde(allow_unvalidated)]
pub struct CustomerFilter {
    /// Each word must start a word of the name or email address, ignoring case and accents. With an `@` after its first
    /// character, the text must start the email address. Phone numbers and postal addresses are searched too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(length(chars, max = 254), custom(line)))]
    #[param(max_length = 254)]
    pub q: Option<String>,
    /// Only customers with this tag.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(custom(is_tag)))]
    #[param(max_length = 40)]
    pub tag: Option<String>,
    /// Only customers who agreed to the newsletter; if false, only the others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub newsletter_consent: Option<bool>,
    /// Only customers with an account; if false, only the others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has_account: Option<bool>,
    /// Only customers with at least this many orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(inner(range(min = 0)))]
    #[param(minimum = 0, maximum = 2_147_483_647)]
    pub min_orders: Option<i32>,
}

/// The fields that staff enter. An absent field is unchanged, and an empty text clears it.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct CustomerFields {
    /// Email address; required for a new customer.
    #[schema(max_length = 254)]
    #[graphql(skip)]
    pub email: Option<String>,
    /// The name, at most 200 characters.
    #[garde(inner(length(chars, max = 200), custom(line)))]
    pub name: Option<String>,
    /// The phone number, at most 40 characters.
    #[garde(inner(length(chars, max = 40), custom(line)))]
    pub phone: Option<String>,
    /// A note for staff, at most 5,000 characters.
    #[garde(inner(length(chars, max = 5000)))]
    pub note: Option<String>,
    /// Up to 20 tags of 1 to 40 characters, without commas.
    #[garde(inner(length(max = 20), inner(custom(is_tag))))]
    #[schema(max_length = 40)]
    pub tags: Option<Vec<String>>,
    /// Up to 20 addresses, the preferred one first.
    #[garde(length(max = 20), dive)]
    pub addresses: Option<Vec<Address>>,
    /// Records or withdraws the consent to the newsletter. A later consent at checkout replaces it.
    pub newsletter_consent: Option<bool>,
}

/// Query for several customers.
#[derive(Debug, Clone, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct CustomerIds {
    /// Comma-separated ids of customer records, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<CustomerId>,
}

/// Request to add and remove customers' tags. A tag has 1 to 40 characters and no comma; case and accents are ignored.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct TagCustomers {
    /// The ids of 1 to 100 customer records.
    #[garde(length(min = 1, max = 100))]
    pub customer_ids: Vec<CustomerId>,
    /// Tags to add. A customer can have 20.
    #[serde(default)]
    #[garde(length(max = 20), inner(custom(is_tag)))]
    #[schema(max_length = 40)]
    pub add: Vec<String>,
    /// Tags to remove.
    #[serde(default)]
    #[garde(length(max = 20), inner(custom(is_tag)))]
    #[schema(max_length = 40)]
    pub remove: Vec<String>,
}

/// The data stored under a customer's email address, apart from orders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CustomerData {
    /// The record.
    pub customer: Customer,
    /// The account and the guests.
    pub user_ids: Vec<UserId>,
    /// Withdrawals that were sent with the address.
    pub withdrawals: Vec<Withdrawal>,
    /// Draft orders.
    pub draft_orders: Vec<DraftContent>,
    /// Contact messages and newsletter sign-ups that were sent with the address, oldest first; absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub form_submissions: Vec<FormSubmission>,
}

/// The data stored under the caller's verified email address, apart from orders.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OwnRecord {
    /// The customer record with the newsletter consent, but without the note, tags and private metadata of staff.
    pub customer: Option<Customer>,
    /// The record's account and guests.
    pub user_ids: Vec<UserId>,
    /// Contact messages and newsletter sign-ups, oldest first.
    pub form_submissions: Vec<FormSubmission>,
}

/// A contact message or a newsletter sign-up.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct FormSubmission {
    /// `contact` or `newsletter`; for a reminder, `checkout_reminder` or `back_in_stock`.
    pub form: String,
    /// When it was sent.
    pub received_at: DateTime<Utc>,
    /// The sender's email address.
    pub email: String,
    /// The sender's name; null for a sign-up.
    pub name: Option<String>,
    /// The message, or the items of a reminder; null for a sign-up.
    pub message: Option<String>,
}

/// An order that was placed as a guest with an email address that the caller has verified.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct GuestOrder {
    /// The order's id.
    pub id: OrderId,
    /// The order number.
    pub number: String,
    /// The current status.
    pub status: OrderStatus,
    /// Whether the order waits for the shopper to pay.
    pub awaiting_payment: bool,
    /// The order's total.
    pub total: Money,
    /// The total after edits, cancellations and refunds. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub current_total: Option<Money>,
    /// When it was placed.
    pub created_at: DateTime<Utc>,
    /// The token with which `linkedOrder` and `POST /orders/{id}/view` return the whole order.
    pub token: String,
}

#[graphql::ComplexObject]
impl GuestOrder {
    /// The total after edits, cancellations and refunds.
    fn current_total(&self) -> Money {
        self.current_total.unwrap_or(self.total)
    }
}

/// Keeps customer records.
#[service::api(client = OrdersClient)]
pub trait CustomersApi: Send + Sync {
    /// List customers, newest first ({access}).
    #[get("/customers", staff(CustomersRead))]
    async fn customers(
        &self,
        caller: &Caller,
        filter: CustomerFilter,
        page: PageQuery,
    ) -> Result<Page<Customer>, Error>;

    /// Get a customer by the id of the record, or of one of its users ({access}).
    #[get("/customers/{id}", staff(CustomersRead))]
    async fn customer(&self, caller: &Caller, id: CustomerId) -> Result<Customer, Error>;

    /// Get up to 100 customers, newest first, without those that do not exist ({access}).
    #[get("/customer-records", staff(CustomersRead))]
    async fn customers_by_ids(
        &self,
        caller: &Caller,
        #[query(CustomerIds.ids)] ids: &[CustomerId],
    ) -> Result<Vec<Customer>, Error>;

    /// Add and remove tags on all of these customers, or on none ({access}).
    #[post("/customer-tags", staff(CustomersWrite), errors(404, 409 = "`too_many_tags`"))]
    async fn tag_customers(&self, caller: &Caller, input: TagCustomers) -> Result<(), Error>;

    /// Create a customer, without an account ({access}).
    #[post("/customers", staff(CustomersWrite), status = 201, errors(409 = "`customer_exists`"))]
    async fn create_customer(&self, caller: &Caller, input: CustomerFields) -> Result<Customer, Error>;

    /// Change a customer ({access}). A new email address also applies to their account and orders. If another customer
    /// has it, the two are merged and that one is returned.
    #[patch("/customers/{id}", staff(CustomersWrite), errors(409 = "`email_already_exists`: both have an account", 429))]
    async fn update_customer(&self, caller: &Caller, id: CustomerId, input: CustomerFields) -> Result<Customer, Error>;

    /// Change the metadata of a customer record ({access}). That of an account is in the users service.
    #[patch("/customers/{id}/metadata", staff(CustomersWrite))]
    async fn update_record_metadata(&self, caller: &Caller, id: CustomerId, input: UpdateMetadata)
    -> Result<(), Error>;

    /// Erase a customer: delete the record, close the account and guests, and erase the orders' addresses ({access}).
    #[delete("/customers/{id}", staff(CustomersWrite), errors(409 = "`customer_has_open_orders`, `customer_is_staff`"))]
    async fn erase_customer(&self, caller: &Caller, id: CustomerId) -> Result<(), Error>;

    /// Get the data under a customer's email address, for an access request ({access}).
    #[get("/customers/{id}/data", staff(CustomersRead))]
    async fn customer_data(&self, caller: &Caller, id: CustomerId) -> Result<CustomerData, Error>;

    /// Get the caller's guests and, once their email address is verified, the data under it.
    #[get("/own-customer-record", signed_in)]
    async fn own_record(&self, caller: &Caller) -> Result<OwnRecord, Error>;

    /// List the orders that guests placed with an address that the caller has verified, also an earlier one.
    #[get("/orders/of-guests", signed_in)]
    async fn guest_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<GuestOrder>, Error>;
}
