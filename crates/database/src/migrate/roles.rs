//! Database roles of the services, and enabling them to log in.

use postgres_protocol::password::scram_sha_256;
use tokio_postgres::Client;

use super::MigrateError;

/// The database role of a service.
pub fn role_of(service: &str) -> String {
    format!("prost_{service}")
}

/// Lets a service's role log in, and sets its password if one is given. Only a SCRAM verifier is sent, so the server's
/// statement log does not reveal the password.
///
/// Errors: the owner lacks the privilege to alter roles.
pub async fn enable_login(owner: &Client, service: &str, password: Option<&[u8]>) -> Result<(), MigrateError> {
    let role = role_of(service);
    let password = password.map(|password| format!(" PASSWORD '{}'", scram_sha_256(password))).unwrap_or_default();
    owner.batch_execute(&format!("ALTER ROLE {role} LOGIN{password}")).await?;
    Ok(())
}
