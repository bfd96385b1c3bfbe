//! Database roles of the services: their names, and enabling them to log in.
//!
//! Roles belong to the whole server, so each shop's roles have their own prefix. A database records its prefix in a
//! comment on its `schema_migrations` tables, which every login can read and which a dump includes.
//!
//! If the owner may not create roles, the database records [`NO_ROLES`] and the services keep the rights of their login.
//! See `docs/adr/0020-a-login-per-service.md`.

use std::sync::LazyLock;

use postgres_protocol::escape::escape_literal;
use postgres_protocol::password::scram_sha_256;
use regex::Regex;
use tokio_postgres::error::SqlState;
use tokio_postgres::types::Type;
use tokio_postgres::{Client, Error};

use super::{MigrateError, Migrations, prepare_schema};
use crate::error::describe;

/// Role prefix of the first shop on a server, and of every database that records none.
pub const DEFAULT_PREFIX: &str = "prost";

/// Takes the place of the prefix in a database whose services have no roles of their own.
pub const NO_ROLES: &str = "-";

/// The names that follow the prefix in a shop's roles.
const SUFFIXES: [&str; 8] = ["users", "products", "cart", "orders", "payments", "analytics", "gateway", "messaging"];

/// Returns one row if Prost has tables in this database. The column name tells its table from other tools' tables.
const RECORDED_PREFIX: &str =
    "SELECT substring(obj_description(c.oid, 'pg_class') FROM '^Role prefix: ([a-z][a-z0-9_]*|-)$') AS prefix
     FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'duration_ms'
     WHERE c.relname = 'schema_migrations' ORDER BY 1 LIMIT 1";

/// Role names in a migration: `prost_orders`, or the literal `'prost_'` that a service's name is appended to.
static ROLE_IN_SQL: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(&format!(r"\bprost(_(?:{})\b|_')", SUFFIXES.join("|"))).expect("a constant pattern"));

/// Role names as values in a migration: `'prost_gateway'` or `'prost_' || service`.
static ROLE_AS_TEXT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(&format!(r"'prost_(?:(?:{})'|' \|\| [a-z_.]+)", SUFFIXES.join("|"))).expect("a constant pattern")
});

/// The statement with which the first migration of the queues makes the owner a member of each role.
const MEMBERSHIP: &str = "EXECUTE format('GRANT %I TO CURRENT_USER', 'prost_' || service)";
/// The same with the owner's name. A hosted server's extension is reported to crash on `CURRENT_USER` there.
const NAMED_MEMBERSHIP: &str = "EXECUTE format('GRANT %I TO %I', 'prost_' || service, CURRENT_USER)";

/// The roles that a database grants its tables to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Roles {
    /// The database has no tables of Prost.
    Absent,
    /// The tables were created without a recorded prefix, so they use [`DEFAULT_PREFIX`].
    Unrecorded,
    /// The roles have this prefix, or there are [`NO_ROLES`].
    Recorded(String),
}

impl Roles {
    /// Reads the roles of the connection's database. Needs no privileges.
    pub async fn of(client: &Client) -> Result<Roles, Error> {
        let rows = client.query_typed(RECORDED_PREFIX, &[]).await?;
        Ok(match rows.first() {
            None => Roles::Absent,
            Some(row) => row.get::<_, Option<String>>("prefix").map_or(Roles::Unrecorded, Roles::Recorded),
        })
    }

    /// Returns the prefix of the role names.
    pub fn prefix(&self) -> &str {
        match self {
            Roles::Absent | Roles::Unrecorded => DEFAULT_PREFIX,
            Roles::Recorded(prefix) => prefix,
        }
    }

    /// Whether each service has a role of its own.
    pub fn are_separate(&self) -> bool {
        self.prefix() != NO_ROLES
    }

    /// Returns the name of a service's role. It exists only if the roles [are separate](Self::are_separate).
    pub fn name(&self, service: &str) -> String {
        format!("{}_{service}", self.prefix())
    }

    /// Rewrites the role names in a migration, which is written for [`DEFAULT_PREFIX`].
    ///
    /// Without roles, grants go to the database's owner, and every caller counts as the role that a queue belongs to.
    pub fn substitute(&self, sql: &str) -> String {
        if self.are_separate() {
            let sql = sql.replace(MEMBERSHIP, NAMED_MEMBERSHIP);
            return ROLE_IN_SQL.replace_all(&sql, format!("{}$1", self.prefix())).into_owned();
        }
        let sql = sql.replace(MEMBERSHIP, "NULL");
        let sql = ROLE_AS_TEXT.replace_all(&sql, "messaging.caller_role()");
        ROLE_IN_SQL.replace_all(&sql, "pg_database_owner").into_owned()
    }

    /// Returns the statement that records the prefix in a schema, if there is one to record.
    pub(super) fn record_in(&self, schema: &str) -> String {
        match self {
            Roles::Absent | Roles::Unrecorded => String::new(),
            Roles::Recorded(prefix) => {
                format!("COMMENT ON TABLE {schema}.schema_migrations IS 'Role prefix: {prefix}'")
            }
        }
    }
}

/// Returns the names of all roles with this prefix.
pub fn role_names(prefix: &str) -> Vec<String> {
    SUFFIXES.iter().map(|suffix| format!("{prefix}_{suffix}")).collect()
}

/// Gives a database without tables its role prefix: creates the `missing` roles and the first schema, in one
/// transaction. The prefix must consist of lowercase letters, digits and underscores, or be [`NO_ROLES`].
///
/// Errors: a duplicate object or unique violation if another shop has just created one of the roles.
pub async fn claim_roles(owner: &Client, first: &Migrations, prefix: &str, missing: &[String]) -> Result<(), Error> {
    let roles = Roles::Recorded(prefix.to_owned());
    owner.batch_execute("BEGIN").await?;
    let claimed = async {
        for role in missing {
            owner.batch_execute(&format!("CREATE ROLE {role} NOLOGIN")).await?;
        }
        prepare_schema(owner, first, &roles).await?;
        if !roles.are_separate() {
            return Ok(());
        }
        // The grant shows other shops that the roles are in use.
        owner.batch_execute(&format!("GRANT USAGE ON SCHEMA {} TO {}", first.schema, roles.name(&first.service))).await
    }
    .await;
    owner.batch_execute(if claimed.is_ok() { "COMMIT" } else { "ROLLBACK" }).await?;
    claimed
}

/// Switches a session to a service's role in the connection's database, if it has one.
pub(crate) async fn assume_role(client: &Client, service: &str) -> Result<(), Error> {
    let sql = format!(
        "SELECT set_config('role', prefix || '_' || $1, false)
         FROM (SELECT coalesce(({RECORDED_PREFIX}), '{DEFAULT_PREFIX}') AS prefix) shop WHERE prefix <> '{NO_ROLES}'"
    );
    client.query_typed(&sql, &[(&service, Type::TEXT)]).await.map(drop)
}

/// Lets a role log in, and sets its password if one is given. A SCRAM verifier is sent, so the server's statement log
/// does not reveal the password. Some hosted servers refuse verifiers. They get the password itself if `requires_tls`
/// says that the owner's connection cannot be unencrypted.
///
/// Errors: the owner lacks the privilege to alter roles.
pub async fn enable_login(
    owner: &Client,
    role: &str,
    password: Option<&[u8]>,
    requires_tls: bool,
) -> Result<(), MigrateError> {
    let alter = format!("ALTER ROLE {role} LOGIN");
    let Some(password) = password else { return Ok(owner.batch_execute(&alter).await?) };
    let refusal = match owner.batch_execute(&format!("{alter} PASSWORD '{}'", scram_sha_256(password))).await {
        Err(error) if error.code().is_some_and(|code| *code != SqlState::INSUFFICIENT_PRIVILEGE) => error,
        result => return Ok(result?),
    };
    match std::str::from_utf8(password) {
        Ok(plain) if requires_tls => {
            Ok(owner.batch_execute(&format!("{alter} PASSWORD {}", escape_literal(plain))).await?)
        }
        _ => Err(MigrateError::PasswordRefused { role: role.to_owned(), error: describe(&refusal) }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_role_names_get_the_prefix() {
        let sql = "GRANT x TO prost_cart, prost_gateway; 'prost_' || service; pg_notify('prost_messages', prost_carts)";
        let expected = "GRANT x TO b_2_cart, b_2_gateway; 'b_2_' || service; pg_notify('prost_messages', prost_carts)";
        assert_eq!(Roles::Recorded("b_2".to_owned()).substitute(sql), expected);
        assert_eq!(Roles::Unrecorded.substitute(sql), sql);
    }

    #[test]
    fn the_owner_is_named_or_replaces_the_roles() {
        assert_eq!(Roles::Unrecorded.substitute(MEMBERSHIP), NAMED_MEMBERSHIP);
        let sql = format!("{MEMBERSHIP}; TO prost_cart; a <> 'prost_gateway' OR b <> 'prost_' || found.service THEN");
        let expected = "NULL; TO pg_database_owner; a <> messaging.caller_role() OR b <> messaging.caller_role() THEN";
        assert_eq!(Roles::Recorded(NO_ROLES.to_owned()).substitute(&sql), expected);
    }
}
