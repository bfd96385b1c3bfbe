//! The input types of a draft order's content.

use cart_client::staff_orders::OrderTerms;
use domain::{Address, CustomerId, Language, MetadataChange};
use graphql::InputObject;
use orders_client::drafts::DraftContent;
use service::Error;

/// The customer, items, addresses and special prices of a draft order.
#[derive(InputObject)]
pub struct OrderTermsInput {
    /// The customer's email address. The customer group of its account sets the prices. Without it and `customerId`,
    /// the order belongs to a new customer, who gets no email.
    email: Option<String>,
    /// The id of the customer, or of their account, instead of `email`.
    customer_id: Option<CustomerId>,
    #[graphql(flatten)]
    terms: OrderTerms,
    /// The shipping address; by default the billing address.
    shipping_address: Option<Address>,
    /// Whether the shop's automatic discounts apply; true by default.
    automatic_discounts: Option<bool>,
    /// The order's public metadata, which holds its custom fields. Staff may leave out required ones.
    metadata: Option<Vec<MetadataChange>>,
}

impl OrderTermsInput {
    /// Errors: 422 without any address.
    pub fn content(self, language: Option<Language>) -> Result<DraftContent, Error> {
        let address = self.shipping_address.or_else(|| self.terms.billing_address.clone());
        let missing = || Error::invalid("shipping_address", "required", "give a shipping or a billing address");
        let terms = OrderTerms {
            shipping_address: address.ok_or_else(missing)?,
            without_automatic_discounts: self.automatic_discounts == Some(false),
            ..self.terms
        };
        let (email, metadata) = (self.email.unwrap_or_default(), self.metadata.unwrap_or_default());
        Ok(DraftContent { email, customer_id: self.customer_id, language, terms, metadata })
    }
}
