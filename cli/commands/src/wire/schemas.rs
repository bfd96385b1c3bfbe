//! Migrations and schema checks for all services, across their databases.

use std::time::{Duration, Instant};

use database::Database;
use database::lifecycle::{FOUNDATION_TABLES, Table};
use database::migrate::{self, DataLoss, Migrations, Roles, Step, Target};
use database::startup::{self, StartupError};
use messaging::{Declares, Transport};
use servers::Progress;
use tokio_postgres::Client;
use tokio_postgres::config::SslMode;
use tokio_postgres::error::SqlState;

use super::error::Error;
use super::names;
use super::owner::{connect, ensure_database};
use super::settings::{Messages, Settings, same_server, variable};
use crate::service_name::ServiceName;

/// Time between two reports of a long migration.
const REPORT_INTERVAL: Duration = Duration::from_secs(15);

/// Result of checking a service's schema.
pub struct SchemaCheck {
    /// The service.
    pub service: ServiceName,
    /// The problem found, or `None` if the schema is as expected.
    pub problem: Option<String>,
}

/// One database of the shop. Its schemas are migrated, backed up and restored together.
pub struct ShopDatabase {
    /// A login that owns the tables.
    pub url: String,
    /// The migrations of each schema in it.
    pub schemas: Vec<Migrations>,
    queues: bool,
}

/// Returns a service's migrations. The gateway has no tables, so it stands for the messaging schema.
pub fn migrations(service: ServiceName) -> Result<Migrations, Error> {
    Ok(match service {
        ServiceName::Users => users::migrations(),
        ServiceName::Products => products::migrations(),
        ServiceName::Cart => cart::migrations(),
        ServiceName::Orders => orders::migrations(),
        ServiceName::Payments => payments::migrations(),
        ServiceName::Analytics => analytics::migrations(),
        ServiceName::Gateway => messaging::migrations(),
    }?)
}

/// A service's own tables, besides those that every schema has.
pub fn tables(service: ServiceName) -> Vec<Table> {
    match service {
        ServiceName::Users => users::lifecycle::TABLES.to_vec(),
        ServiceName::Products => [products::lifecycle::TABLES, shop_import::lifecycle::TABLES].concat(),
        ServiceName::Cart => [cart::lifecycle::TABLES, content::lifecycle::TABLES, apps::lifecycle::TABLES].concat(),
        ServiceName::Orders => orders::lifecycle::TABLES.to_vec(),
        ServiceName::Payments => [payments::lifecycle::TABLES, apps::lifecycle::TABLES].concat(),
        ServiceName::Analytics => [analytics::lifecycle::TABLES, webhooks::lifecycle::TABLES].concat(),
        ServiceName::Gateway => Vec::new(),
    }
}

/// Returns every table of the shop, with the name of its service or `messaging`.
pub fn declared_tables() -> Vec<(&'static str, Table)> {
    let mut all = Vec::from_iter(messaging::lifecycle::TABLES.iter().map(|table| ("messaging", *table)));
    for service in Settings::with_database() {
        let tables = [&tables(service), FOUNDATION_TABLES, admin_api::TABLES].concat();
        all.extend(tables.into_iter().map(|table| (service.as_str(), table)));
    }
    all
}

/// Like [`migrate_up`], and reports how many migrations are left while it takes long.
pub async fn migrate_up_reporting(
    settings: &Settings,
    service: Option<ServiceName>,
    progress: &Progress,
) -> Result<Vec<Step>, Error> {
    let begun = Instant::now();
    let report = async {
        loop {
            tokio::time::sleep(REPORT_INTERVAL).await;
            // The migration itself reports a failing database.
            if let Ok(steps) = migrate_status(settings, service).await {
                let left = steps.iter().filter(|step| step.applied_at.is_none()).count();
                progress.step(format!("migrations left after {} s: {left}", begun.elapsed().as_secs()));
            }
        }
    };
    tokio::select! {
        applied = Box::pin(migrate_up(settings, service)) => applied,
        never = Box::pin(report) => never,
    }
}

/// Applies pending migrations for one service or all. Also enables the services' logins, fills their read models and
/// declares the broker's queues.
pub async fn migrate_up(settings: &Settings, service: Option<ServiceName>) -> Result<Vec<Step>, Error> {
    let naming = names::lock(settings).await?;
    if service.is_none_or(|wanted| wanted == ServiceName::Analytics) {
        names::claim_analytics(settings).await?;
    }
    if let Some(owner) = &naming {
        names::claim_roles(settings, settings.owner_url()?, owner, &messaging::migrations()?).await?;
    }
    let mut deploys = deploys(settings, service).await?;
    // Migrating one service also migrates the queue schema, which this release of the service depends on.
    if let Some(one) = service.filter(|one| *one != ServiceName::Gateway)
        && matches!(settings.messages(one), Messages::Postgres)
        && let Ok(owner) = settings.owner_url()
    {
        add(
            &mut deploys,
            ShopDatabase { url: owner.to_owned(), schemas: vec![messaging::migrations()?], queues: true },
        );
    }
    let mut owners = Vec::new();
    for deploy in &deploys {
        ensure_database(settings, &deploy.url).await?;
        let owner = connect(&deploy.url).await?;
        names::claim_roles(settings, &deploy.url, &owner, &deploy.schemas[0]).await?;
        owners.push(owner);
    }
    drop(naming);
    let both = || deploys.iter().zip(&owners);
    let targets: Vec<Target<'_>> =
        both().map(|(deploy, owner)| Target { owner, migrations: &deploy.schemas }).collect();
    let carriers: Vec<&Client> = both().filter(|(deploy, _)| deploy.queues).map(|(_, owner)| owner).collect();
    let declare = Box::pin(async move {
        for owner in carriers {
            messaging::declare_queues(owner).await?;
        }
        Ok(())
    });
    let steps = migrate::up_everywhere(&targets, "declaring the queues", declare).await?;
    let_services_in(settings, service).await?;
    Box::pin(super::read_models::fill(settings, service, &steps)).await?;
    if service.is_none_or(|wanted| wanted == ServiceName::Analytics) {
        Box::pin(super::webhook_owners::settle(settings)).await?;
    }
    if service.is_none_or(|wanted| wanted == ServiceName::Gateway) {
        declare_on_broker(settings).await?;
    }
    Ok(steps)
}

/// Rolls back the migrations above `target`, or only the latest one if it is `None`.
pub async fn migrate_down(
    settings: &Settings,
    service: Option<ServiceName>,
    target: Option<i32>,
    data_loss: DataLoss,
) -> Result<Vec<Step>, Error> {
    let mut reverted = Vec::new();
    for deploy in deploys(settings, service).await?.into_iter().rev() {
        let owner = connect(&deploy.url).await?;
        for migrations in deploy.schemas.iter().rev() {
            let target = match target {
                Some(target) => target,
                None => newest_applied(&owner, migrations).await? - 1,
            };
            reverted.extend(migrate::down(&owner, migrations, target.max(0), data_loss).await?);
        }
    }
    Ok(reverted)
}

async fn newest_applied(owner: &Client, migrations: &Migrations) -> Result<i32, Error> {
    let steps = migrate::status(owner, migrations).await?;
    Ok(steps.iter().filter(|step| step.applied_at.is_some()).map(|step| step.version).max().unwrap_or(0))
}

/// Lists applied and pending migrations.
pub async fn migrate_status(settings: &Settings, service: Option<ServiceName>) -> Result<Vec<Step>, Error> {
    let mut steps = Vec::new();
    for deploy in deploys(settings, service).await? {
        let owner = match connect(&deploy.url).await {
            Ok(owner) => Some(owner),
            // A status query must not create the database. A missing one has nothing applied.
            Err(Error::Connect(error)) if database::is_missing_database(&error) => None,
            Err(error) => return Err(error),
        };
        for migrations in &deploy.schemas {
            steps.extend(match &owner {
                Some(owner) => migrate::status(owner, migrations).await?,
                None => migrations.unapplied(),
            });
        }
    }
    Ok(steps)
}

/// Checks each service's tables and applied migrations.
pub async fn check_schemas(settings: &Settings) -> Result<Vec<SchemaCheck>, Error> {
    let mut checks = Vec::new();
    for service in Settings::with_database() {
        let database = Database::connect(&names::login(settings, service).await?, &settings.pool_limits(service)?)?;
        let problem = check(&database, service).await.err().map(|error| error.to_string());
        database.close();
        checks.push(SchemaCheck { service, problem });
    }
    Ok(checks)
}

/// Checks that a service finds its schema as this release needs it.
pub async fn check(database: &Database, service: ServiceName) -> Result<(), Error> {
    let migrations = migrations(service)?;
    let tables = [&tables(service), admin_api::TABLES].concat();
    startup::check(database, &migrations, &tables)
        .await
        .map_err(|error: StartupError| Error::Startup { service, error })
}

/// Returns all of the shop's databases. The queues are the last schema of the owner's.
pub async fn databases(settings: &Settings) -> Result<Vec<ShopDatabase>, Error> {
    deploys(settings, None).await
}

/// Groups the schemas by database. The owner's database also holds the queues.
async fn deploys(settings: &Settings, service: Option<ServiceName>) -> Result<Vec<ShopDatabase>, Error> {
    let mut deploys: Vec<ShopDatabase> = Vec::new();
    for name in Settings::with_database().filter(|name| service.is_none_or(|wanted| wanted == *name)) {
        let url = names::migration_url(settings, name).await?;
        let migrations = migrations(name)?.in_schema(&names::login(settings, name).await?.schema);
        add(&mut deploys, ShopDatabase { url, schemas: vec![migrations], queues: false });
    }
    if service.is_none_or(|wanted| wanted == ServiceName::Gateway) {
        let url = settings.owner_url()?.to_owned();
        add(&mut deploys, ShopDatabase { url, schemas: vec![messaging::migrations()?], queues: true });
    }
    Ok(deploys)
}

/// Adds `more`, merging it with an existing entry for the same database.
fn add(deploys: &mut Vec<ShopDatabase>, more: ShopDatabase) {
    match deploys.iter_mut().find(|deploy| deploy.url == more.url) {
        Some(deploy) => {
            deploy.schemas.extend(more.schemas);
            deploy.queues |= more.queues;
        }
        None => deploys.push(more),
    }
}

/// Enables login for the service roles that URLs name (`postgres://prost_orders:…`), and sets the URL's password unless
/// it already works. Other logins are left to the database administrator.
async fn let_services_in(settings: &Settings, service: Option<ServiceName>) -> Result<(), Error> {
    for name in ServiceName::ALL.into_iter().filter(|name| service.is_none_or(|wanted| wanted == *name)) {
        let (Some(own), Ok(owner)) = (settings.own_database_url(name), settings.owner_url()) else { continue };
        let config = database::parse_url(&own).map_err(Error::Connect)?;
        let Some(user) = config.get_user().filter(|_| same_server(&own, owner)) else { continue };
        let requires_tls = database::parse_url(owner).map_err(Error::Connect)?.get_ssl_mode() == SslMode::Require;
        let owner = connect(owner).await?;
        let roles = Roles::of(&owner).await?;
        let role = roles.name(name.as_str());
        if !roles.are_separate() && user == Roles::Unrecorded.name(name.as_str()) {
            return Err(Error::Names(format!(
                "the databases are migrated, but this shop has no role {user}, because it was installed without CREATEROLE. Unset {}",
                variable(name, "DATABASE_URL")
            )));
        }
        if user != role {
            if user == Roles::Unrecorded.name(name.as_str()) {
                return Err(Error::Names(format!(
                    "the databases are migrated, but the role {user} is not this shop's. Use {role} in {}",
                    variable(name, "DATABASE_URL")
                )));
            }
            continue;
        }
        match database::connect(&own).await {
            Ok(_) => {}
            Err(error) if is_refusal(&error) => {
                refuse_lockout(settings, &owner, &role).await?;
                migrate::enable_login(&owner, &role, config.get_password(), requires_tls).await?;
            }
            Err(error) => return Err(Error::Connect(error)),
        }
    }
    Ok(())
}

/// Fails if another shop may be logging in with the role's current password.
async fn refuse_lockout(settings: &Settings, owner: &Client, role: &str) -> Result<(), Error> {
    let can_log_in = owner.query_opt("SELECT FROM pg_roles WHERE rolname = $1 AND rolcanlogin", &[&role]).await?;
    let others = names::other_databases(settings, owner, &[role.to_owned()]).await?;
    if can_log_in.is_none() || others.is_empty() {
        return Ok(());
    }
    Err(Error::Names(format!(
        "the databases are migrated, but the password of {role} was not changed, because these databases use the role too: {}. Use its current password, or change it for all of them with psql's \\password {role}",
        others.join(", ")
    )))
}

/// Whether the server rejected the user name or password.
fn is_refusal(error: &tokio_postgres::Error) -> bool {
    let refusals = [SqlState::INVALID_PASSWORD, SqlState::INVALID_AUTHORIZATION_SPECIFICATION];
    error.code().is_some_and(|code| refusals.contains(code))
}

/// Declares all queues as the broker's administrator, because a service with its own login declares only its own.
async fn declare_on_broker(settings: &Settings) -> Result<(), Error> {
    let is_needed = ServiceName::ALL
        .into_iter()
        .any(|name| matches!(settings.messages(name), Messages::Rabbit(own) if own.declares == Declares::OwnQueues));
    match settings.broker().filter(|_| is_needed) {
        Some(broker) => Transport::rabbit(broker).declare().await.map_err(Error::Broker),
        None => Ok(()),
    }
}
