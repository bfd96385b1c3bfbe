//! Error type of the wiring, with advice for database errors.

use database::migrate::MigrateError;
use database::startup::StartupError;
use service::ConfigError;
use tokio_postgres::error::SqlState;

use crate::service_name::ServiceName;

/// Error from configuring, serving, migrating or seeding the shop.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// An environment variable is missing or invalid.
    #[error("{0}\n  See docs/reference/configuration.md for all variables; ./prost up sets the required ones itself")]
    Config(#[from] ConfigError),
    /// The database server is unreachable.
    #[error("cannot connect to the database: {}. {}", describe(.0), remedy(.0))]
    Connect(tokio_postgres::Error),
    /// A database statement failed.
    #[error("database error: {}. {}", describe(.0), database::remedy(.0).unwrap_or("Run ./prost doctor, and see the server's log"))]
    Database(#[from] tokio_postgres::Error),
    /// A migration failed.
    #[error("{}{}", .0, advice(.0))]
    Migrate(#[from] MigrateError),
    /// The broker's queues could not be declared.
    #[error(
        "the databases are migrated, but declaring the broker's queues failed: {0}. Check that it is running and that the user in AMQP_URL may declare queues, then run migrate up again"
    )]
    Broker(messaging::TransportError),
    /// The shop's roles or databases conflict with others on the server.
    #[error("{0}")]
    Names(String),
    /// The message transport failed.
    #[error("cannot reach the queues: {0}")]
    Transport(#[from] messaging::TransportError),
    /// The shop is configured for PostgreSQL's queues, but RabbitMQ may still hold its messages.
    #[error(
        "this shop last ran on RabbitMQ, which may still hold its messages, but AMQP_URL is not set\n  Set AMQP_URL again, or stop all services and run `prost broker drain` with it to switch to PostgreSQL. If the broker is lost, run `prost broker forget`"
    )]
    BrokerNotDrained,
    /// The broker's messages could not be moved to PostgreSQL.
    #[error(
        "cannot drain the broker: {0}\n  No message is lost. Stop all services, check AMQP_URL, run `prost migrate up`, then try again"
    )]
    Drain(messaging::TransportError),
    /// A service failed its startup check.
    #[error("{service} cannot start: {error}")]
    Startup {
        /// The service.
        service: ServiceName,
        /// The cause.
        error: StartupError,
    },
    /// Neither the cart service nor a service's cache has the shop settings.
    #[error(
        "the shop settings are unknown. Start the cart service and check CART_URL, or run `prost migrate up` with DATABASE_URL"
    )]
    NoShopSettings,
    /// A port cannot be listened on.
    #[error("cannot listen on {address} for {service}: {error}. Choose another port with PORT or {}_PORT", service.as_str().to_uppercase())]
    Listen {
        /// The service.
        service: ServiceName,
        /// The address it tried to bind.
        address: String,
        /// The cause.
        error: std::io::Error,
    },
    /// A changed `IMAGES_TO` cannot be used.
    #[error("{cause}\n  {fix}")]
    Images {
        /// The cause.
        cause: String,
        /// The suggested fix.
        fix: &'static str,
    },
    /// Traces cannot be exported.
    #[error(transparent)]
    Traces(#[from] traces::StartError),
    /// The reports could not be rebuilt.
    #[error("the rebuild failed and the reports are unchanged: {0}")]
    Reports(#[from] analytics::RebuildError),
    /// A service call failed. Internal errors include their causes, because only the admin sees this output.
    #[error("{}", if .0.status.is_server_error() { format!("{:?}", .0) } else { .0.message.to_string() })]
    Service(#[from] service::Error),
}

fn advice(error: &MigrateError) -> &'static str {
    match error {
        MigrateError::Edited { .. } | MigrateError::OutOfOrder { .. } => {
            "\n  If another build of Prost created this shop, keep using that build, or delete the shop with ./prost reset"
        }
        MigrateError::Database(error) if error.code() == Some(&SqlState::INSUFFICIENT_PRIVILEGE) => {
            "\n  The user in DATABASE_URL must own its database. It needs CREATEROLE if the shop has roles or DATABASE_ROLE_PREFIX is set"
        }
        _ => "",
    }
}

/// Returns advice for a failed database connection.
pub fn remedy(error: &tokio_postgres::Error) -> &'static str {
    if let Some(remedy) = database::remedy(error) {
        remedy
    } else if error.to_string().contains("TLS") {
        "The server needs TLS and a certificate that this machine, sslrootcert=FILE or SSL_CERT_FILE trusts. With sslmode=verify-ca its host name may differ"
    } else {
        "Check that it is running and that DATABASE_URL is correct"
    }
}

/// Returns the cause of a database error. The driver's own text is only "db error".
pub fn describe(error: &tokio_postgres::Error) -> String {
    error.as_db_error().map_or_else(
        || std::error::Error::source(error).map_or_else(|| error.to_string(), ToString::to_string),
        |db| db.message().to_owned(),
    )
}
