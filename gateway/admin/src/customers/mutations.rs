//! Mutations of customer records.

use domain::{CustomerId, OrderId};
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use orders_client::customers::{CustomerFields, CustomersApi, TagCustomers};
use orders_client::{OrdersApi, OrdersClient};
use service::{Caller, Error};
use users_client::UsersClient;
use users_client::joins::{DetachGuest, GuestJoinsApi};

use super::queries::Customer;

/// Customer mutations.
#[derive(Default)]
pub struct CustomerMutations;

#[mutations]
impl CustomerMutations {
    /// Creates a customer, without an account (CUSTOMERS_WRITE).
    #[mutation(OrdersClient::CREATE_CUSTOMER, returns(customer = "The new customer"))]
    async fn create_customer(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The email address.")] email: String,
        input: CustomerFields,
    ) -> Result<Customer, Error> {
        scope.clients.orders.create_customer(caller, CustomerFields { email: Some(email), ..input }).await.map(Customer)
    }

    /// Changes a customer (CUSTOMERS_WRITE). An absent or null field keeps its value, and an empty text or list clears
    /// it.
    #[mutation(OrdersClient::UPDATE_CUSTOMER, returns(customer = "The customer, who has another id after a merge"))]
    async fn update_customer(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The customer's id.")] id: CustomerId,
        #[graphql(desc = "A new email address, which also applies to the customer's account and orders. If \
                             another customer has it, the two are merged. An account that has not verified its \
                             address moves without the guest orders.")]
        email: Option<String>,
        input: CustomerFields,
    ) -> Result<Customer, Error> {
        scope.clients.orders.update_customer(caller, id, CustomerFields { email, ..input }).await.map(Customer)
    }

    /// Adds and removes tags on all of these customers, or on none (CUSTOMERS_WRITE). A tag has 1 to 40 characters and no
    /// comma; case and accents are ignored.
    #[mutation(OrdersClient::TAG_CUSTOMERS)]
    async fn tag_customers(scope: &Scope, caller: &Caller, input: TagCustomers) -> Result<(), Error> {
        scope.clients.orders.tag_customers(caller, input).await
    }

    /// Takes a guest's order away from the customer whose email address was entered by mistake (CUSTOMERS_WRITE). Other
    /// orders of the same guest session go with it. Links in emails to the wrong address stop working.
    #[mutation(UsersClient::DETACH_GUEST)]
    async fn detach_order(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The order's id.")] order_id: OrderId,
        #[graphql(desc = "The buyer's right email address. Without one, the order sends no more emails.")]
        email: Option<String>,
    ) -> Result<(), Error> {
        let order = scope.clients.orders.order(&Caller::of_service("gateway", &scope.keys)?, order_id).await?;
        scope.clients.users.detach_guest(caller, order.user_id, DetachGuest { email }).await
    }

    /// Erases a customer for good (CUSTOMERS_WRITE): deletes the record, closes the account and guests, and erases the
    /// addresses, notes, tags and refund reasons of their orders. Invoices stay. Fails while an order, return, refund or withdrawal is open.
    #[mutation(OrdersClient::ERASE_CUSTOMER)]
    async fn erase_customer(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The customer's id.")] id: CustomerId,
    ) -> Result<(), Error> {
        scope.clients.orders.erase_customer(caller, id).await
    }
}
