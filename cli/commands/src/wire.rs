//! Wiring: reads the settings, and gives each service its database, message transport and clients.

mod accounts;
pub mod connections;
mod demo;
mod error;
mod images;
mod imports;
mod names;
mod open;
mod operators;
mod owner;
mod problems;
mod providers;
mod reachable;
mod read_models;
mod revocations;
mod schemas;
mod secrets;
mod seed;
mod serve;
mod settings;
mod shop;
mod switch;
mod webhook_owners;

pub use accounts::{bulk_register, is_no_demo, lock_demo_logins, new_setup_link, promote, renew_password, reset_totp};
pub use error::{Error, describe, remedy};
pub use images::image_store;
pub use imports::{exporter, with_importer};
pub use names::{database_url, is_shared, isolation_given_up, login, names, serves_another_shop, shop_name};
pub use operators::{accounts, mail_databases, operators, reports, sagas};
pub use owner::{connect, ensure_database};
pub use schemas::{
    ShopDatabase, check_schemas, databases, declared_tables, migrate_down, migrate_status, migrate_up,
    migrate_up_reporting, migrations,
};
pub use secrets::vaults;
pub use seed::{is_past_demo, seed};
pub use serve::serve;
pub use settings::{BackupConfig, Destination, Messages, Recipients, Settings, variable};
pub use switch::{drain_broker, forget_broker, is_broker_used, messages_in_postgres};
pub use users::DemoLogin;
