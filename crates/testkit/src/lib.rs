//! Integration test support: real servers, a database and a virtual host per test, fault injection, and waiting until
//! the shop is idle.
//!
//! cargo-nextest runs each test in a process of its own, so servers are shared between processes: the
//! first test that needs one starts it in `TESTKIT_DIR` (default `target/testkit`), the next ones adopt
//! it, and it stays up for the next run. `./prost test` stops them at the end; by hand:
//! [`stop_shared_servers`].
//!
//! Set `TESTKIT_DATABASE_URL` (the owner's URL of a maintenance database) or `TESTKIT_REDIS_URL` to use other servers.
//! RabbitMQ is always the node in `TESTKIT_DIR`, because per-test virtual hosts need its management API.
//!
//! The helpers panic on errors, so that a problem in the environment fails the test with its reason.

mod broker;
mod cancellation;
mod encrypted;
mod exhaustive;
mod idle;
mod ids;
mod mail;
mod object_storage;
mod observer;
mod outsider;
mod paging;
mod paypal;
mod ports;
mod private;
mod proxy;
mod raw;
mod reuse;
mod shared;
mod shopify;
mod stripe;
mod template;
mod test_database;
mod tokens;
mod woocommerce;

pub use broker::TestBroker;
pub use cancellation::polled;
pub use encrypted::{Identity, TlsFront};
pub use exhaustive::is_exhaustive;
pub use idle::{drain_until_idle, eventually};
pub use ids::id_of_days_ago;
pub use mail::{MailServer, ReceivedEmail};
pub use object_storage::ObjectStorage;
pub use outsider::{Heard, Outsider};
pub use paging::{NewIds, PageOfIds, copy_row, pages_survive_writes};
pub use paypal::PayPalPeer;
pub use ports::reserve_ports;
pub use private::{Paused, PrivatePostgres, PrivateRabbit};
pub use proxy::FaultProxy;
pub use raw::{
    lose_messages, may_consume, may_publish, park_in_rabbit, publish_to_postgres, publish_to_rabbit, unbind_in_rabbit,
};
pub use shared::{redis_url, shared_folder, stop_shared_servers};
pub use shopify::Shopify;
pub use stripe::StripePeer;
pub use test_database::{TestDatabase, connect, foundation_with, prepare_all};
pub use tokens::{HmacAlgorithm, signed_token, token_with_header};
pub use woocommerce::WooCommerce;
