//! Deploys: apply the pending migrations of all of a shop's databases, all or nothing.

use std::collections::HashSet;
use std::time::Instant;

use chrono::Utc;
use tokio_postgres::Client;

use super::locks::{locked, yielding};
use super::online::Method;
use super::{MigrateError, Migration, Migrations, Roles, Step, pending, prepare_schema, revert};
use crate::BoxFuture;
use crate::error::{describe, is_conflict};

/// One database of a deploy: its owner's connection and the migrations of its schemas.
#[derive(Clone, Copy)]
pub struct Target<'a> {
    /// A connection as the database's owner.
    pub owner: &'a Client,
    /// The migrations of each schema, applied in this order.
    pub migrations: &'a [Migrations],
}

/// A schema that a deploy migrates.
struct Schema<'a> {
    owner: &'a Client,
    migrations: &'a Migrations,
    roles: Roles,
    /// Whether it had no migration yet, so that no service uses it.
    is_new: bool,
}

/// A schema's pending migrations, each with the method that applies it.
type Pending<'a> = Vec<(&'a Migration, Method)>;

struct Applied<'a> {
    owner: &'a Client,
    migrations: &'a Migrations,
    migration: &'a Migration,
    duration_ms: i64,
}

/// The failure that makes a deploy roll back.
struct Failure {
    /// `Ok` has the schema and label of the failed migration; `Err` names a failed step after the migrations.
    at: Result<(String, String), String>,
    error: tokio_postgres::Error,
}

/// Applies the pending migrations of one database, in the given order, and returns them.
///
/// Creates each service's schema and role first. On an error, everything that this call applied is reverted.
pub async fn up(owner: &Client, migrations: &[Migrations]) -> Result<Vec<Step>, MigrateError> {
    up_everywhere(&[Target { owner, migrations }], "nothing", Box::pin(async { Ok(()) })).await
}

/// Applies the pending migrations of several databases, then runs `last`, which errors refer to as `what`. Any error,
/// including one from `last`, reverts every migration that this call applied in any database, newest first.
pub async fn up_everywhere(
    targets: &[Target<'_>],
    what: &str,
    last: BoxFuture<'_, Result<(), tokio_postgres::Error>>,
) -> Result<Vec<Step>, MigrateError> {
    let mut work: BoxFuture<'_, Result<Vec<Step>, MigrateError>> = Box::pin(deploy(targets, what, last));
    // Every deploy takes the locks in the same order, the first database's first.
    for owner in one_of_each_database(targets).await?.into_iter().rev() {
        work = Box::pin(locked(owner, work));
    }
    work.await
}

/// Returns one connection for each distinct database. Two targets may be the same database under different names, and
/// locking it through both would deadlock.
async fn one_of_each_database<'a>(targets: &[Target<'a>]) -> Result<Vec<&'a Client>, tokio_postgres::Error> {
    let (mut seen, mut owners) = (HashSet::new(), Vec::new());
    for target in targets {
        let sql = "SELECT pg_postmaster_start_time()::text, current_database()::text";
        let row = target.owner.query_one(sql, &[]).await?;
        if seen.insert((row.get::<_, String>(0), row.get::<_, String>(1))) {
            owners.push(target.owner);
        }
    }
    Ok(owners)
}

async fn deploy(
    targets: &[Target<'_>],
    what: &str,
    last: BoxFuture<'_, Result<(), tokio_postgres::Error>>,
) -> Result<Vec<Step>, MigrateError> {
    // All of them are checked before any of them is applied.
    let mut plan = Vec::new();
    for &Target { owner, migrations: schemas } in targets {
        for migrations in schemas {
            let roles = Roles::of(owner).await?;
            prepare_schema(owner, migrations, &roles).await?;
            let pending = pending(owner, migrations).await?;
            let is_new = pending.first().is_some_and(|first| first.version == 1);
            let schema = Schema { owner, migrations, roles, is_new };
            let pending = with_methods(&schema, &pending)?;
            plan.push((schema, pending));
        }
    }
    let mut applied: Vec<Applied<'_>> = Vec::new();
    let mut done = apply_all(plan, &mut applied).await;
    if done.is_ok() {
        done = last.await.map_err(|error| Failure { at: Err(what.to_owned()), error });
    }
    if let Err(Failure { at, error }) = done {
        let advice =
            if is_conflict(&error) { ". Try again when no backup or other long transaction is running" } else { "" };
        let (reverted, error) = (revert_all(&applied).await, describe(&error) + advice);
        return Err(match at {
            Ok((schema, label)) => MigrateError::Failed { schema, label, error, reverted },
            Err(what) => MigrateError::Unfinished { what, error, reverted },
        });
    }
    Ok(applied
        .into_iter()
        .map(|applied| Step {
            applied_at: Some(Utc::now()),
            duration_ms: Some(applied.duration_ms),
            ..applied.migrations.step(applied.migration)
        })
        .collect())
}

fn with_methods<'a>(schema: &Schema<'_>, pending: &[&'a Migration]) -> Result<Pending<'a>, MigrateError> {
    let mut planned = Vec::new();
    for &migration in pending {
        let method = Method::of(&migration.up).ok_or_else(|| MigrateError::BadMethod(migration.label()))?;
        // Plain transactions are faster.
        planned.push((migration, if schema.is_new { Method::Transaction } else { method }));
    }
    Ok(planned)
}

async fn apply_all<'a>(plan: Vec<(Schema<'a>, Pending<'a>)>, applied: &mut Vec<Applied<'a>>) -> Result<(), Failure> {
    for (schema, pending) in plan {
        let Schema { owner, migrations, .. } = schema;
        for (migration, method) in pending {
            let duration_ms = apply(&schema, migration, method)
                .await
                .map_err(|error| Failure { at: Ok((migrations.schema.clone(), migration.label())), error })?;
            applied.push(Applied { owner, migrations, migration, duration_ms });
        }
        grant(&schema)
            .await
            .map_err(|error| Failure { at: Err(format!("{}: granting privileges", migrations.schema)), error })?;
    }
    Ok(())
}

/// PostgreSQL lets every role create temporary tables by default. Services do not need them.
const NO_TEMPORARY_TABLES: &str = "DO $$ BEGIN
        IF has_database_privilege('public', current_database(), 'TEMPORARY') THEN
            EXECUTE format('REVOKE TEMPORARY ON DATABASE %I FROM PUBLIC', current_database());
        END IF;
    END $$";

/// Grants the service's role the use of its own schema's tables and functions, read access to its migrations and
/// append-only access to the event log, and nothing else.
async fn grant(Schema { owner, migrations, roles, .. }: &Schema<'_>) -> Result<(), tokio_postgres::Error> {
    if migrations.schema == "messaging" {
        return Ok(()); // its own migrations grant the functions, one by one
    }
    let schema = &migrations.schema;
    if !roles.are_separate() {
        return owner.batch_execute(&format!("REVOKE ALL ON SCHEMA {schema} FROM PUBLIC")).await;
    }
    let role = roles.name(&migrations.service);
    let trail = format!(
        "DO $$ DECLARE part regclass; BEGIN
             FOR part IN SELECT relid FROM pg_partition_tree(to_regclass('{schema}.events')) LOOP
                 EXECUTE format('REVOKE UPDATE, DELETE ON %s FROM {role}', part);
             END LOOP;
         END $$"
    );
    owner
        .batch_execute(&format!(
            "REVOKE ALL ON SCHEMA {schema} FROM PUBLIC;
             GRANT USAGE ON SCHEMA {schema} TO {role};
             GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} TO {role};
             GRANT USAGE ON ALL SEQUENCES IN SCHEMA {schema} TO {role};
             REVOKE INSERT, UPDATE, DELETE ON {schema}.schema_migrations FROM {role};
             {NO_TEMPORARY_TABLES};
             {trail}"
        ))
        .await
}

/// Applies a migration beside running services, and returns its duration in milliseconds.
async fn apply(target: &Schema<'_>, migration: &Migration, method: Method) -> Result<i64, tokio_postgres::Error> {
    let (started, owner, schema) = (Instant::now(), target.owner, &target.migrations.schema);
    let insert = format!(
        "INSERT INTO {schema}.schema_migrations (version, name, checksum, duration_ms) VALUES ($1, $2, $3, $4)"
    );
    let rest = method.run(owner, schema, &migration.up).await?;
    let script = target.roles.substitute(&rest);
    yielding(owner, schema, &script, &|| {
        Box::pin(async {
            owner.batch_execute(&script).await?;
            let duration_ms = i64::try_from(started.elapsed().as_millis()).unwrap_or(i64::MAX);
            // In the same transaction, because a new trigger can make running services write to a new table at once.
            if !target.is_new {
                grant(target).await?;
            }
            owner.execute(&insert, &[&migration.version, &migration.name, &migration.checksum, &duration_ms]).await?;
            Ok(duration_ms)
        })
    })
    .await
}

/// Reverts the migrations of a partly failed deploy, newest first. Returns a summary for the error message.
async fn revert_all(applied: &[Applied<'_>]) -> String {
    if applied.is_empty() {
        return "No migrations needed to be reverted".to_owned();
    }
    let mut reverted = Vec::new();
    for Applied { owner, migrations, migration, .. } in applied.iter().rev() {
        let label = format!("{}.{}", migrations.schema, migration.label());
        if let Err(error) = revert(owner, migrations, migration).await {
            return format!(
                "Reverted: {}; but reverting {label} also failed: {}. Check the schema before you deploy again",
                reverted.join(", "),
                describe(&error)
            );
        }
        reverted.push(label);
    }
    format!("Reverted, newest first: {}", reverted.join(", "))
}
