//! Database roles of the services: their names, and enabling them to log in.
//!
//! Roles belong to the whole server, so each shop's roles have their own prefix. A database records its prefix in a
//! comment on its `schema_migrations` tables, which every login can read and which a dump includes.

use std::borrow::Cow;
use std::sync::LazyLock;

use postgres_protocol::password::scram_sha_256;
use regex::Regex;
use tokio_postgres::types::Type;
use tokio_postgres::{Client, Error};

use super::{Migrations, prepare_schema};

/// Role prefix of the first shop on a server, and of every database that records none.
pub const DEFAULT_PREFIX: &str = "prost";

/// The names that follow the prefix in a shop's roles.
const SUFFIXES: [&str; 8] = ["users", "products", "cart", "orders", "payments", "analytics", "gateway", "messaging"];

/// Returns one row if Prost has tables in this database. The column name tells its table from other tools' tables.
const RECORDED_PREFIX: &str =
    "SELECT substring(obj_description(c.oid, 'pg_class') FROM '^Role prefix: ([a-z][a-z0-9_]*)$') AS prefix
     FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'duration_ms'
     WHERE c.relname = 'schema_migrations' ORDER BY 1 LIMIT 1";

/// Role names in a migration: `prost_orders`, or the literal `'prost_'` that a service's name is appended to.
static ROLE_IN_SQL: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(&format!(r"\bprost(_(?:{})\b|_')", SUFFIXES.join("|"))).expect("a constant pattern"));

/// The roles that a database grants its tables to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Roles {
    /// The database has no tables of Prost.
    Absent,
    /// The tables were created without a recorded prefix, so they use [`DEFAULT_PREFIX`].
    Unrecorded,
    /// The roles have this prefix.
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

    /// Returns the name of a service's role.
    pub fn name(&self, service: &str) -> String {
        format!("{}_{service}", self.prefix())
    }

    /// Rewrites the role names in a migration, which is written for [`DEFAULT_PREFIX`].
    pub(super) fn substitute<'a>(&self, sql: &'a str) -> Cow<'a, str> {
        ROLE_IN_SQL.replace_all(sql, format!("{}$1", self.prefix()))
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
/// transaction. The prefix must consist of lowercase letters, digits and underscores.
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
        // The grant shows other shops that the roles are in use.
        owner.batch_execute(&format!("GRANT USAGE ON SCHEMA {} TO {}", first.schema, roles.name(&first.service))).await
    }
    .await;
    owner.batch_execute(if claimed.is_ok() { "COMMIT" } else { "ROLLBACK" }).await?;
    claimed
}

/// Switches a session to a service's role in the connection's database.
pub(crate) async fn assume_role(client: &Client, service: &str) -> Result<(), Error> {
    let sql =
        format!("SELECT set_config('role', coalesce(({RECORDED_PREFIX}), '{DEFAULT_PREFIX}') || '_' || $1, false)");
    client.query_typed(&sql, &[(&service, Type::TEXT)]).await.map(drop)
}

/// Lets a role log in, and sets its password if one is given. Only a SCRAM verifier is sent, so the server's statement
/// log does not reveal the password.
///
/// Errors: the owner lacks the privilege to alter roles.
pub async fn enable_login(owner: &Client, role: &str, password: Option<&[u8]>) -> Result<(), super::MigrateError> {
    let password = password.map(|password| format!(" PASSWORD '{}'", scram_sha_256(password))).unwrap_or_default();
    owner.batch_execute(&format!("ALTER ROLE {role} LOGIN{password}")).await?;
    Ok(())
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
}
