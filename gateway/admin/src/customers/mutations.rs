//! Mutations of customer records.

use domain::Address;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use orders_client::OrdersClient;
use orders_client::customers::{CustomerFields, CustomersApi};

use super::queries::Customer;

/// The fields that staff enter, except the email address.
#[derive(InputObject)]
struct CustomerDetails {
    /// The name, at most 200 characters.
    name: Option<String>,
    /// The phone number, at most 40 characters.
    phone: Option<String>,
    /// A note for staff, at most 5,000 characters.
    note: Option<String>,
    /// Up to 20 tags of 1 to 40 characters, without commas.
    tags: Option<Vec<String>>,
    /// Up to 20 addresses, the preferred one first.
    addresses: Option<Vec<Address>>,
    /// Records or withdraws the consent to the newsletter. A later consent at checkout replaces it.
    newsletter_consent: Option<bool>,
}

impl CustomerDetails {
    fn with_email(self, email: Option<String>) -> CustomerFields {
        let CustomerDetails { name, phone, note, tags, addresses, newsletter_consent } = self;
        CustomerFields { email, name, phone, note, tags, addresses, newsletter_consent }
    }
}

/// Input for `createCustomer`.
#[derive(InputObject)]
pub struct CreateCustomerInput {
    /// The email address.
    email: String,
    #[graphql(flatten)]
    details: CustomerDetails,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `updateCustomer`. An absent or null field keeps its value, and an empty text or list clears it.
#[derive(InputObject)]
pub struct UpdateCustomerInput {
    /// The customer's id.
    id: ID,
    /// A new email address, which also applies to the customer's account and orders. If another customer has it, the two
    /// are merged. An account that has not verified its address moves without the guest orders.
    email: Option<String>,
    #[graphql(flatten)]
    details: CustomerDetails,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `eraseCustomer`.
#[derive(InputObject)]
pub struct EraseCustomerInput {
    /// The customer's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createCustomer`.
    CreateCustomerPayload {
        /// The new customer; null if there are userErrors.
        customer: Customer
    }
}

payload! {
    /// The result of `updateCustomer`.
    UpdateCustomerPayload {
        /// The customer, who has another id after a merge; null if there are userErrors.
        customer: Customer
    }
}

payload! {
    /// The result of `eraseCustomer`.
    EraseCustomerPayload
}

/// Customer mutations.
#[derive(Default)]
pub struct CustomerMutations;

#[Object]
impl CustomerMutations {
    /// Creates a customer, without an account (CUSTOMERS_WRITE).
    async fn create_customer(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The customer.")] input: CreateCustomerInput,
    ) -> Result<CreateCustomerPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(OrdersClient::CREATE_CUSTOMER, input.idempotency_key.as_deref())?;
            scope.clients.orders.create_customer(&caller, input.details.with_email(Some(input.email))).await
        };
        CreateCustomerPayload::new(create.await.map(Customer))
    }

    /// Changes a customer (CUSTOMERS_WRITE).
    async fn update_customer(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The changes.")] input: UpdateCustomerInput,
    ) -> Result<UpdateCustomerPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(OrdersClient::UPDATE_CUSTOMER, input.idempotency_key.as_deref())?;
            scope
                .clients
                .orders
                .update_customer(&caller, id_of(&input.id, "id")?, input.details.with_email(input.email))
                .await
        };
        UpdateCustomerPayload::new(update.await.map(Customer))
    }

    /// Erases a customer for good (CUSTOMERS_WRITE): deletes the record, closes the account and guests, and erases the
    /// addresses, notes, tags and refund reasons of their orders. Invoices stay. Fails while an order, return, refund or withdrawal is open.
    async fn erase_customer(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The customer.")] input: EraseCustomerInput,
    ) -> Result<EraseCustomerPayload> {
        let scope = Scope::of_mutation(ctx);
        let erase = async {
            let caller = scope.caller_for(OrdersClient::ERASE_CUSTOMER, input.idempotency_key.as_deref())?;
            scope.clients.orders.erase_customer(&caller, id_of(&input.id, "id")?).await
        };
        EraseCustomerPayload::new(erase.await)
    }
}
