//! Adapters between the model and each service's production logic. They convert model rows to production types, call
//! the production function, and convert the result back.

pub(crate) mod cart;
pub(crate) mod discounts;
pub(crate) mod orders;
pub(crate) mod payments;
pub(crate) mod products;

use ::domain::Currency;
use uuid::Uuid;

use crate::message::{Kind, Message, Service};
use crate::setup::Setup;
use crate::world::World;

/// Why a message was not applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// A temporary failure: the message is retried.
    Retry,
    /// A permanent failure: the message is dead-lettered.
    Reject,
}

/// The only currency in the model.
const EUR: Currency = Currency::EUR;

/// Applies a message in one transaction, and returns the events that it causes.
pub(crate) fn apply(
    world: &mut World,
    setup: &Setup,
    service: Service,
    message: Message,
) -> Result<Vec<Kind>, Refusal> {
    if message.kind == Kind::Poison {
        return Err(Refusal::Reject);
    }
    match service {
        Service::Cart => {
            discounts::handle(world, setup, message);
            Ok(cart::handle(world, message))
        }
        Service::Orders => orders::handle(world, setup, message),
        Service::Products => products::handle(world, setup, message),
        Service::Payments => Ok(payments::handle(world, setup, message)),
    }
}

/// Returns the UUID for an entity's number. Different kinds of entity are distinguished by their id types.
pub(crate) fn id(number: u8) -> Uuid {
    Uuid::from_u128(u128::from(number) + 1)
}
