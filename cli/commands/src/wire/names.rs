//! Server-wide names of a shop: its roles and its analytics database. See `docs/adr/0020-a-login-per-service.md`.
//!
//! An analytics database names its shop in its comment. A dump does not include that comment, so a shop that is restored
//! under another name does not write to the original's reports.
//!
//! An owner who may not create databases or roles does without them. See `docs/adr/0020-a-login-per-service.md`.

use database::Login;
use database::migrate::{self, DEFAULT_PREFIX, MigrateError, Migrations, NO_ROLES, Roles};
use tokio_postgres::Client;
use tokio_postgres::error::SqlState;

use super::error::Error;
use super::owner::{connect, ensure_database};
use super::reachable::is_server_away;
use super::settings::{Settings, same_database, same_server, schema, with_database_name};
use crate::service_name::ServiceName;

/// Number of names to try for the roles and for the analytics database.
const CANDIDATES: usize = 20;
/// Maximum length of the part of a name that comes from the shop's database. PostgreSQL's names have 63 bytes.
const STEM_LENGTH: usize = 30;

/// Schema of analytics in the shop's own database. Some hosts publish the schema `public` over HTTP.
const ANALYTICS_SCHEMA: &str = "analytics";

/// Returns a row if Prost has tables in the schema `$1`. Needs no privileges.
const HAS_TABLES: &str = "SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
     JOIN pg_attribute a ON a.attrelid = c.oid AND a.attname = 'duration_ms'
     WHERE c.relname = 'schema_migrations' AND n.nspname = $1::text";

const RIGHTS: &str = "SELECT rolsuper OR rolcreaterole AS creates_roles, rolsuper OR rolcreatedb AS creates_databases
     FROM pg_roles WHERE rolname = current_user";

/// Serialises the choice of names among concurrent deploys of one shop, until the connection closes.
const LOCK: &str = "SELECT pg_advisory_lock(hashtext('prost.names'))";

/// The existing roles among `$1`. `is_named` says whether one of the logins `$2` is the role or a member of it.
const EXISTING_ROLES: &str = "SELECT r.rolname::text AS name, r.rolcanlogin AS can_log_in,
            r.rolname = ANY ($2::text[]) OR EXISTS (
                SELECT FROM pg_auth_members m JOIN pg_roles login ON login.oid = m.member
                WHERE m.roleid = r.oid AND login.rolname = ANY ($2::text[]) AND login.rolname <> session_user) AS is_named
     FROM pg_roles r WHERE r.rolname = ANY ($1::text[])";

/// The databases other than `$2` in which one of the roles `$1` has privileges or objects.
const OTHER_DATABASES: &str = "SELECT DISTINCT d.datname::text FROM pg_shdepend s
     JOIN pg_database d ON d.oid = s.dbid JOIN pg_roles r ON r.oid = s.refobjid
     WHERE s.refclassid = 'pg_authid'::regclass AND r.rolname = ANY ($1::text[])
       AND d.datname <> ALL ($2::text[]) AND d.datname <> current_database() ORDER BY 1";

/// The names that a shop uses on its server.
pub struct Names {
    /// Prefix of the roles.
    pub role_prefix: String,
    /// Name of the analytics database.
    pub analytics: String,
    /// Databases outside the shop in which its roles have privileges.
    pub shared_with: Vec<String>,
    /// The isolation that the shop does without, as sentences.
    pub given_up: Vec<&'static str>,
}

/// Looks up the shop's names.
pub async fn names(settings: &Settings) -> Result<Names, Error> {
    let owner = connect(settings.owner_url()?).await?;
    let role_prefix = Roles::of(&owner).await?.prefix().to_owned();
    let shared_with = other_databases(settings, &owner, &migrate::role_names(&role_prefix)).await?;
    let analytics = database_name(&database_url(settings, ServiceName::Analytics).await?)?;
    Ok(Names { role_prefix, analytics, shared_with, given_up: isolation_given_up(settings).await? })
}

/// Describes the isolation that the shop does without.
pub async fn isolation_given_up(settings: &Settings) -> Result<Vec<&'static str>, Error> {
    let Ok(owner) = settings.owner_url() else { return Ok(Vec::new()) };
    let mut given_up = Vec::new();
    if !Roles::of(&connect(owner).await?).await?.are_separate() {
        given_up.push(
            "The services have no database roles of their own (installed without CREATEROLE): each can read and change all tables, queues and event logs",
        );
    }
    if same_database(&database_url(settings, ServiceName::Analytics).await?, owner) {
        given_up.push("Reports have no database of their own: they share the shop's connection limit and storage");
    }
    Ok(given_up)
}

/// Returns a service's login and schema.
pub async fn login(settings: &Settings, service: ServiceName) -> Result<Login, Error> {
    let url = database_url(settings, service).await?;
    Ok(Login::of_service(&url, service.as_str(), schema_at(settings, service, &url).await?))
}

/// Returns a service's schema in its database at `url`.
async fn schema_at(settings: &Settings, service: ServiceName, url: &str) -> Result<&'static str, Error> {
    let usual = schema(service);
    if service != ServiceName::Analytics {
        return Ok(usual);
    }
    // The owner looks, because the service's own login may not be enabled yet.
    let owner = settings.owner_url().ok();
    if owner.is_some_and(|owner| !same_database(url, owner)) {
        return Ok(usual);
    }
    let client = match connect(owner.unwrap_or(url)).await {
        Ok(client) => client,
        // A service on its own reports a refused login in its startup check. An outage is no reason to guess.
        Err(Error::Connect(error)) if owner.is_none() && !is_server_away(&error) => return Ok(usual),
        Err(Error::Connect(error)) if database::is_missing_database(&error) => {
            return Ok(ANALYTICS_SCHEMA);
        }
        Err(error) => return Err(error),
    };
    let is_beside_shop = match owner {
        Some(_) => !has_tables(&client, usual).await?,
        None => has_tables(&client, ANALYTICS_SCHEMA).await?,
    };
    Ok(if is_beside_shop { ANALYTICS_SCHEMA } else { usual })
}

async fn has_tables(client: &Client, schema: &str) -> Result<bool, Error> {
    Ok(client.query_opt(HAS_TABLES, &[&schema]).await?.is_some())
}

/// Returns the URL of a service's database. Without a URL of its own, analytics has a database on the owner's server,
/// or else shares the owner's.
pub async fn database_url(settings: &Settings, service: ServiceName) -> Result<String, Error> {
    let url = settings.database_url(service)?;
    if service != ServiceName::Analytics || settings.own_database_url(service).is_some() {
        return Ok(url);
    }
    match connect(&url).await {
        Ok(owner) => analytics_url(&owner, &url).await,
        // The shop does not exist yet, so it has no reports either.
        Err(Error::Connect(error)) if database::is_missing_database(&error) => {
            Ok(with_database_name(&url, &format!("{}_analytics", stem(&database_name(&url)?))))
        }
        Err(error) => Err(error),
    }
}

/// Finds the shop's analytics database, or else a free name for it. Returns the shop's own database if the reports are
/// there, or if the owner cannot create another.
async fn analytics_url(owner: &Client, owner_url: &str) -> Result<String, Error> {
    if has_tables(owner, ANALYTICS_SCHEMA).await? {
        return Ok(owner_url.to_owned());
    }
    let shop = database_name(owner_url)?;
    let (mut existing, mut free) = (Vec::new(), None);
    let sql = "SELECT datname::text, coalesce(shobj_description(oid, 'pg_database'), '') FROM pg_database";
    let databases = owner.query(sql, &[]).await?;
    for name in candidates("analytics", format!("{}_analytics", stem(&shop))) {
        let url = with_database_name(owner_url, &name);
        let actual = database_name(&url)?;
        match databases.iter().find(|row| row.get::<_, &str>(0) == actual).map(|row| row.get::<_, &str>(1)) {
            Some(comment) if comment.lines().any(|line| line == label(&shop)) => return Ok(url),
            Some(comment) => existing.push((url, name, comment.contains(LABEL))),
            None if name != "analytics" || shop == "prost" => free = free.or(Some(url)),
            None => {}
        }
    }
    // Without a label, it is from an earlier release or was restored by hand. Earlier releases share `analytics`.
    let roles = Roles::of(owner).await?;
    for (url, name, is_labelled) in existing {
        let may_be_ours = match roles {
            Roles::Absent => false,
            Roles::Unrecorded => name == "analytics" || !is_labelled,
            // Without roles, only the name shows whose it is.
            Roles::Recorded(_) => !is_labelled && (roles.are_separate() || name != "analytics" || shop == "prost"),
        };
        if may_be_ours && roles_in(&url).await? == roles {
            return Ok(url);
        }
    }
    if !owner.query_one(RIGHTS, &[]).await?.get::<_, bool>("creates_databases") {
        return Ok(owner_url.to_owned());
    }
    free.ok_or_else(|| {
        Error::Names("no name is free for the analytics database. Set ANALYTICS_DATABASE_URL".to_owned())
    })
}

/// Returns the roles of a database that may be somebody else's, and closed to this login.
async fn roles_in(url: &str) -> Result<Roles, Error> {
    let closed = [SqlState::INSUFFICIENT_PRIVILEGE, SqlState::INVALID_AUTHORIZATION_SPECIFICATION];
    match connect(url).await {
        Ok(client) => Ok(Roles::of(&client).await?),
        Err(Error::Connect(error)) if error.code().is_some_and(|code| closed.contains(code)) => Ok(Roles::Absent),
        Err(error) => Err(error),
    }
}

/// The queries of webhooks look for this text too.
const LABEL: &str = "Reports of the Prost shop in database ";

fn label(shop: &str) -> String {
    format!("{LABEL}{shop}")
}

/// Returns the name of the shop's own database, if this process has the owner's login.
pub fn shop_name(settings: &Settings) -> Result<Option<String>, Error> {
    settings.owner_url().ok().map(database_name).transpose()
}

/// Whether the connection's database is the analytics database of several shops.
pub async fn is_shared(client: &Client) -> Result<bool, Error> {
    let sql = "SELECT coalesce(shobj_description(oid, 'pg_database'), '') FROM pg_database WHERE datname = current_database()";
    Ok(client.query_one(sql, &[]).await?.get::<_, &str>(0).matches(LABEL).count() > 1)
}

/// Whether the connection's database also serves the analytics of another shop that exists and has not moved out.
pub async fn serves_another_shop(client: &Client) -> Result<bool, Error> {
    let sql = "SELECT count(*) > 1 FROM pg_database shop, pg_database own WHERE own.datname = current_database()
               AND $1::text || shop.datname = ANY (string_to_array(shobj_description(own.oid, 'pg_database'), chr(10)))";
    Ok(client.query_one(sql, &[&LABEL]).await?.get(0))
}

/// Marks the shop's label in a shared analytics database. The label stays, because the shop's rows do.
pub async fn move_out(client: &Client, shop: &str) -> Result<(), Error> {
    let sql = "SELECT format('COMMENT ON DATABASE %I IS %L', datname, array_to_string(array_replace(
                   string_to_array(shobj_description(oid, 'pg_database'), chr(10)), $1::text, $1::text || ' (moved out)'), chr(10)))
               FROM pg_database WHERE datname = current_database() AND pg_has_role(datdba, 'USAGE')";
    if let Some(row) = client.query_opt(sql, &[&label(shop)]).await? {
        client.batch_execute(row.get(0)).await?;
    }
    Ok(())
}

/// Returns the URL and schema of the analytics tables that the shop used before it got `ANALYTICS_DATABASE_URL`.
pub async fn former_analytics(settings: &Settings) -> Result<Option<(String, &'static str)>, Error> {
    let Some(own) = settings.own_database_url(ServiceName::Analytics) else { return Ok(None) };
    let owner_url = settings.owner_url()?;
    let owner = connect(owner_url).await?;
    let former = if has_tables(&owner, ANALYTICS_SCHEMA).await? {
        Some((owner_url.to_owned(), ANALYTICS_SCHEMA))
    } else {
        let sql = "SELECT datname::text FROM pg_database
                   WHERE $1::text = ANY (string_to_array(shobj_description(oid, 'pg_database'), chr(10))) LIMIT 1";
        let labelled = owner.query_opt(sql, &[&label(&database_name(owner_url)?)]).await?;
        labelled.map(|row| (with_database_name(owner_url, row.get(0)), analytics::SCHEMA))
    };
    Ok(former.filter(|(url, _)| !same_database(url, &own)))
}

/// Creates the shop's database, and locks it against other deploys while the returned connection is open.
pub async fn lock(settings: &Settings) -> Result<Option<Client>, Error> {
    let Ok(url) = settings.owner_url() else { return Ok(None) };
    ensure_database(settings, url).await?;
    let owner = connect(url).await?;
    owner.batch_execute(LOCK).await?;
    Ok(Some(owner))
}

/// Creates and labels the analytics database, unless analytics has a URL of its own or shares the shop's database.
pub async fn claim_analytics(settings: &Settings) -> Result<(), Error> {
    if settings.own_database_url(ServiceName::Analytics).is_some() {
        return Ok(());
    }
    let url = database_url(settings, ServiceName::Analytics).await?;
    if url == settings.owner_url()? {
        return Ok(());
    }
    ensure_database(settings, &url).await?;
    let analytics = connect(&url).await?;
    let sql = "SELECT format('COMMENT ON DATABASE %I IS %L', datname, concat_ws(chr(10), comment, $1::text))
               FROM pg_database, shobj_description(oid, 'pg_database') AS comment
               WHERE datname = current_database() AND pg_has_role(datdba, 'USAGE')
                 AND $1::text <> ALL (string_to_array(coalesce(comment, ''), chr(10)))";
    if let Some(row) = analytics.query_opt(sql, &[&label(&database_name(settings.owner_url()?)?)]).await? {
        analytics.batch_execute(row.get(0)).await?;
    }
    Ok(())
}

/// Gives the database at `url` its roles, if it has no tables yet. All of a shop's databases on the owner's server use
/// the same roles, so call this for the owner's database first.
pub async fn claim_roles(settings: &Settings, url: &str, client: &Client, first: &Migrations) -> Result<(), Error> {
    let mut wanted = settings.role_prefix()?;
    if let Ok(owner) = settings.owner_url()
        && same_server(url, owner)
    {
        let of_shop = Roles::of(&connect(owner).await?).await?;
        if wanted.is_some() && !of_shop.are_separate() {
            return Err(Error::Names(
                "DATABASE_ROLE_PREFIX is set, but this shop was installed without roles. Unset it".to_owned(),
            ));
        }
        if let Some(set) = wanted.as_ref().filter(|set| of_shop != Roles::Absent && *set != of_shop.prefix()) {
            return Err(Error::Names(format!(
                "DATABASE_ROLE_PREFIX is `{set}`, but this shop's roles have the prefix `{}`. Unset it: only a new shop can choose",
                of_shop.prefix()
            )));
        }
        match of_shop {
            Roles::Absent => {}
            Roles::Unrecorded => return refuse_foreign(url, client, DEFAULT_PREFIX).await,
            Roles::Recorded(prefix) => {
                refuse_foreign(url, client, &prefix).await?;
                wanted = Some(prefix);
            }
        }
    }
    if Roles::of(client).await? != Roles::Absent {
        return Ok(());
    }
    let prefixes = match &wanted {
        Some(prefix) => vec![prefix.clone()],
        None => candidates(DEFAULT_PREFIX, format!("{DEFAULT_PREFIX}_{}", stem(&database_name(url)?))),
    };
    let creates_roles: bool = client.query_one(RIGHTS, &[]).await?.get("creates_roles");
    for prefix in prefixes {
        let (missing, is_free) = survey(settings, client, &prefix).await?;
        if wanted.is_some() {
            return Ok(migrate::claim_roles(client, first, &prefix, &[]).await.map_err(MigrateError::from)?);
        }
        if !is_free || !(creates_roles || missing.is_empty()) {
            continue;
        }
        match migrate::claim_roles(client, first, &prefix, &missing).await {
            // Another shop has just taken this prefix.
            Err(error) if matches!(error.code(), Some(&SqlState::DUPLICATE_OBJECT | &SqlState::UNIQUE_VIOLATION)) => {}
            // The roles exist, but this owner may not use them.
            Err(error) if missing.is_empty() && error.code() == Some(&SqlState::INSUFFICIENT_PRIVILEGE) => {}
            claimed => return Ok(claimed.map_err(MigrateError::from)?),
        }
    }
    if !creates_roles {
        return Ok(migrate::claim_roles(client, first, NO_ROLES, &[]).await.map_err(MigrateError::from)?);
    }
    Err(Error::Names("no prefix is free for this shop's database roles. Set DATABASE_ROLE_PREFIX".to_owned()))
}

/// Fails if the database has tables for other roles than the shop's.
async fn refuse_foreign(url: &str, client: &Client, prefix: &str) -> Result<(), Error> {
    let found = Roles::of(client).await?;
    if found == Roles::Absent || found.prefix() == prefix {
        return Ok(());
    }
    Err(Error::Names(format!(
        "the database `{}` belongs to another shop: its roles have the prefix `{}`, not `{prefix}`. Correct or unset the <SERVICE>_DATABASE_URL that names it",
        database_name(url)?,
        found.prefix()
    )))
}

/// Returns the roles with this prefix that do not exist, and whether a new shop may take the prefix. It may use existing
/// roles that no other database uses, if its settings name them or if they are the locked remains of a deleted shop.
async fn survey(settings: &Settings, client: &Client, prefix: &str) -> Result<(Vec<String>, bool), Error> {
    let mut roles = migrate::role_names(prefix);
    let urls = ServiceName::ALL.into_iter().filter_map(|service| settings.own_database_url(service));
    let logins: Vec<String> =
        urls.filter_map(|url| Some(database::parse_url(&url).ok()?.get_user()?.to_owned())).collect();
    let existing = client.query(EXISTING_ROLES, &[&roles, &logins]).await?;
    let any = |column: &str| existing.iter().any(|row| row.get::<_, bool>(column));
    let is_available = existing.is_empty() || any("is_named") || (existing.len() == roles.len() && !any("can_log_in"));
    let is_free = is_available && other_databases(settings, client, &roles).await?.is_empty();
    roles.retain(|role| existing.iter().all(|row| row.get::<_, &str>("name") != role.as_str()));
    Ok((roles, is_free))
}

/// Returns the databases outside this shop in which one of these roles has privileges.
pub async fn other_databases(settings: &Settings, client: &Client, roles: &[String]) -> Result<Vec<String>, Error> {
    let mut own = Vec::new();
    for service in ServiceName::ALL {
        if settings.database_url(service).is_ok() {
            own.push(database_name(&database_url(settings, service).await?)?);
        }
    }
    Ok(client.query(OTHER_DATABASES, &[&roles, &own]).await?.iter().map(|row| row.get(0)).collect())
}

/// Returns the database that a URL leads to. PostgreSQL's default is the user's name.
fn database_name(url: &str) -> Result<String, Error> {
    let config = database::parse_url(url).map_err(Error::Connect)?;
    Ok(config.get_dbname().or(config.get_user()).unwrap_or_default().to_owned())
}

/// Reduces a database's name to characters that need no quoting.
fn stem(database: &str) -> String {
    let plain = |letter: char| if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { '_' };
    database.chars().map(plain).take(STEM_LENGTH).collect()
}

/// Returns `usual`, `own`, `own_2`, `own_3` and so on.
fn candidates(usual: &str, own: String) -> Vec<String> {
    let numbered: Vec<String> = (2..CANDIDATES).map(|number| format!("{own}_{number}")).collect();
    [vec![usual.to_owned(), own], numbered].concat()
}

/// Returns the URL to migrate with: the owner's login on the owner's server, else the service's own.
pub(super) async fn migration_url(settings: &Settings, service: ServiceName) -> Result<String, Error> {
    let own = database_url(settings, service).await?;
    let Ok(owner) = settings.owner_url() else { return Ok(own) };
    if same_database(&own, owner) {
        return Ok(owner.to_owned());
    }
    let config = database::parse_url(&own).map_err(Error::Connect)?;
    Ok(match config.get_dbname() {
        Some(name) if same_server(&own, owner) => with_database_name(owner, name),
        _ => own,
    })
}
