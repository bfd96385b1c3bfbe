//! Typed ids: UUID newtypes, so that an order id cannot be passed where a product id is expected.

use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, Utc};
use postgres_types::{FromSql, ToSql};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use uuid::Uuid;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $version:ident, $example:literal) => {
        $(#[$doc])*
        #[derive(
            Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSql, FromSql, ToSchema,
        )]
        #[serde(transparent)]
        #[postgres(transparent)]
        #[schema(value_type = Uuid, examples($example))]
        pub struct $name(pub Uuid);

        impl $name {
            /// Generates a new id.
            #[expect(clippy::new_without_default, reason = "two calls give two ids; a default should not")]
            pub fn new() -> Self {
                Self(Uuid::$version())
            }

            /// Returns the id as a plain UUID.
            pub fn uuid(self) -> Uuid {
                self.0
            }
        }

        graphql::output_as!($name => graphql::ID);
        graphql::input_as!($name => Uuid, |id| Ok($name(id)));

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({})", stringify!($name), self.0)
            }
        }

        impl FromStr for $name {
            type Err = uuid::Error;
            fn from_str(text: &str) -> Result<Self, Self::Err> {
                Uuid::parse_str(text).map(Self)
            }
        }
    };
}

id! { /// Id of an event. Time-ordered (UUIDv7), so it also gives the age of the event.
EventId, now_v7, "01994b5e-9d07-7c21-b5d0-2f6a4e8c9b13" }
id! { /// Id shared by all events of one saga, from checkout onwards, or of one request outside a saga.
CorrelationId, now_v7, "01994b5e-9a41-7be2-8f0c-64d1a7c3e590" }
id! { /// Id of a registered user.
UserId, now_v7, "01994a02-3e58-7d14-9c6b-0b7f52e1a8d3" }
id! { /// Id of an entry in a customer's address book.
SavedAddressId, now_v7, "01994a02-8c17-7e40-b3a9-5d60c2f81e74" }
id! { /// Id of a client network: a keyed hash of an IPv4 address, or of an IPv6 /64.
NetworkId, new_v4, "9d42e6b1-07ac-83f5-a1c8-6e3b50d97f24" }
id! { /// Id of a customer record.
CustomerId, now_v7, "01994a02-9d38-7b15-a4c7-1e82f6d03b59" }
id! { /// Id of an order that was imported from other shop software.
ImportedOrderId, now_v7, "01994a02-b7c1-7e48-9a35-4d60c2f8e71b" }
id! { /// Id of a draft order.
DraftOrderId, now_v7, "01994a02-ae46-7d93-8f20-c75b19e4a6d8" }
id! { /// Id of an app.
AppId, now_v7, "01994a03-2c74-7b19-a6e3-58d0f47c92b1" }
id! { /// Id of an API key.
ApiKeyId, now_v7, "01994a03-6b21-7c4e-8d57-f2a90e3c41b6" }
id! { /// Id of a product in the catalogue.
ProductId, now_v7, "01994a00-17f2-73c9-a1e4-d85b2c90f76e" }
id! { /// Id of a product group: the variants of one product.
ProductGroupId, now_v7, "01994a00-17f1-7e58-b6a2-40c9e7d13f85" }
id! { /// Id of a category in the catalogue.
CategoryId, now_v7, "01994a00-0a6d-7f30-b2c8-3e91d4075ba6" }
id! { /// Id of a cart. Random, because anyone who knows the id of a guest cart can use it.
CartId, new_v4, "6f1c2a94-5d3e-4b87-9a0f-c81e7d26b354" }
id! { /// Id of a cart's line item. Random, because anyone who knows it can change the item in a guest cart.
CartItemId, new_v4, "c3a97e10-4b62-4f58-8d1e-7a05f9b6e2d4" }
id! { /// Id of an order, assigned by the cart service at checkout.
OrderId, now_v7, "01994b5e-9a3f-7a6c-93b7-1d5e8f4c2a09" }
id! { /// Id of a stock reservation, which covers all line items of one order.
ReservationId, now_v7, "01994b5e-9b88-74d5-bc12-a70e3f9d6c48" }
id! { /// Id of a place that holds stock.
LocationId, now_v7, "01994a00-3b7e-7d42-a590-c18f6e2d74b3" }
id! { /// Id of an expected delivery of one variant.
IncomingStockId, now_v7, "01994a00-5c91-7e08-b7d4-29a3f6e1c805" }
id! { /// Id of a payment.
PaymentId, now_v7, "01994b5e-9c5a-7e93-84fd-52b6c0e9d71f" }
id! { /// Id of a gift card. It is no secret, and cannot be used to pay.
GiftCardId, now_v7, "01994a04-2d93-7c68-b1e5-7f30a9c4d812" }
id! { /// Id of an edit of a confirmed order.
OrderEditId, now_v7, "01994b61-47be-7a05-9d28-c6e1f3805b74" }
id! { /// Id of a refund.
RefundId, now_v7, "01994b71-28d4-7b6f-a5c3-e94d0718f2ba" }
id! { /// Id of a discount. Time-ordered, so discounts of one priority apply in the order of their creation.
DiscountId, now_v7, "01994a01-52c7-7d08-8e34-6b1f0a9c7d25" }
id! { /// Id of a shipping method.
ShippingMethodId, now_v7, "01994a01-7e19-7a53-b0c6-94d2e5f8a31b" }
id! { /// Id of a price list.
PriceListId, now_v7, "01994a02-1c63-7b95-9d20-5e8f47a1c3b6" }
id! { /// Id of a customer group.
CustomerGroupId, now_v7, "01994a02-48f1-7c07-b3e9-2a6d90c5f714" }
id! { /// Id of a tax rate.
TaxRateId, now_v7, "01994a01-9b40-7f6e-a71d-08c35e2b94f7" }
id! { /// Id of a fulfilment: one parcel of an order.
FulfillmentId, now_v7, "01994b63-0c52-7d9e-a4f1-7b2e58c0d396" }
id! { /// Id of a shipping label, which is also the idempotency key of its purchase.
LabelId, new_v4, "2e8d4c71-6a05-5b93-8f2c-d14b7e90a356" }
id! { /// Id of a return.
ReturnId, now_v7, "01994b6d-e3a8-7410-9c57-f06b1d84a2e9" }
id! { /// Id of an invoice or credit note.
InvoiceId, now_v7, "01994b5e-a1c6-7f2b-8e09-3d74c5b1e6a8" }
id! { /// Id of a file that the buyers of a product can download.
ProductFileId, now_v7, "01994b71-2f5d-7a36-b8c1-5e9d04a7f312" }
id! { /// Id of the upload of such a file.
FileUploadId, now_v7, "01994b71-2f5d-7c80-91ae-c36b7d25e048" }
id! { /// Id of a product review.
ReviewId, now_v7, "01994b7a-63c2-7d15-a4f0-8b2e61c9d753" }
id! { /// Id of an order's line item.
OrderItemId, new_v4, "5b0e7c43-91da-5f26-8a47-d3c1906e2f58" }

impl OrderItemId {
    /// Returns the id of an order's line from its key.
    pub fn of(order: OrderId, line_key: ProductId) -> OrderItemId {
        OrderItemId(Uuid::new_v5(&order.0, line_key.0.as_bytes()))
    }
}

impl OrderId {
    /// Returns the checkout time encoded in the id, or `None` if the id has no timestamp.
    pub fn placed_at(self) -> Option<DateTime<Utc>> {
        let (seconds, nanos) = self.uuid().get_timestamp()?.to_unix();
        DateTime::from_timestamp(seconds.cast_signed(), nanos)
    }
}
