//! `prost doctor`: checks the machine and the shop, and suggests fixes.

mod problems;
mod services;

use std::path::Path;

use gateway::WebSocketLimits;
use messaging::Transport;
use serde::Serialize;
use servers::{PostgresBinaries, RabbitServer, RedisServer};
use tokio::time::timeout;

use crate::{
    data_folder::{DATABASE, DataFolder},
    error::{Error, Result},
    open_files,
    service_name::ServiceName,
    session::{self, Needs},
    terminal::{self, Paint},
    up::{self, Readiness},
    wire::{self, Settings},
};

const DEFAULT_PORT: u16 = 8080;
const LEAST_MEMORY_MB: u64 = 512;
const LEAST_DISK_MB: u64 = 1024;
/// PostgreSQL 15.0, in `server_version_num` format.
const OLDEST_POSTGRES: i32 = 150_000;

/// Options of `doctor`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Print JSON
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Verdict {
    Good,
    Warning,
    Bad,
}

/// Result of one check.
#[derive(Debug, Serialize)]
struct Finding {
    what: String,
    verdict: Verdict,
    found: String,
    advice: Option<String>,
}

impl Finding {
    fn good(what: impl Into<String>, found: impl Into<String>) -> Finding {
        Finding { what: what.into(), verdict: Verdict::Good, found: found.into(), advice: None }
    }

    fn warning(what: impl Into<String>, found: impl Into<String>, advice: impl Into<String>) -> Finding {
        Finding { what: what.into(), verdict: Verdict::Warning, found: found.into(), advice: Some(advice.into()) }
    }

    fn bad(what: impl Into<String>, found: impl Into<String>, advice: impl Into<String>) -> Finding {
        Finding { verdict: Verdict::Bad, ..Finding::warning(what, found, advice) }
    }
}

/// Runs the command. Exits with 1 if any check fails.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let mut findings = vec![versions()];
    findings.extend(programs());
    findings.extend(memory());
    findings.extend(disk(folder.path()));
    findings.push(open_files()?);
    // A hung shop makes both wait.
    let (state, problems) = tokio::join!(shop(&folder), Box::pin(problems::check(&folder)));
    findings.push(state?);
    if !folder.is_named {
        findings.extend(services::check().await?);
    }
    findings.extend(database(&folder).await?);
    findings.extend(problems?);
    for finding in &mut findings {
        finding.found = folder.adapt(&finding.found);
        finding.advice = finding.advice.as_deref().map(|advice| folder.adapt(advice));
    }
    if options.json {
        terminal::print_json(&findings)?;
    } else {
        terminal::print(&text(&findings, Paint::for_stdout()))?;
    }
    let bad = findings.iter().filter(|finding| finding.verdict == Verdict::Bad).count();
    match bad {
        0 => Ok(()),
        bad => Err(Error::failed(format!("{bad} of {} checks failed", findings.len()), "Follow the advice above")),
    }
}

fn text(findings: &[Finding], paint: Paint) -> String {
    let mut text = String::new();
    for finding in findings {
        let mark = match finding.verdict {
            Verdict::Good => paint.green("good"),
            Verdict::Warning => paint.yellow("note"),
            Verdict::Bad => paint.red("bad "),
        };
        text.push_str(&format!("{mark}  {}: {}\n", finding.what, finding.found));
        if let Some(advice) = &finding.advice {
            text.push_str(&format!("      -> {advice}\n"));
        }
    }
    text
}

fn versions() -> Finding {
    Finding::good(
        "prost",
        format!("{} on {} {}", env!("CARGO_PKG_VERSION"), std::env::consts::OS, std::env::consts::ARCH),
    )
}

fn programs() -> Vec<Finding> {
    let all = PostgresBinaries::all();
    let postgres = match all.first() {
        Some(newest) => {
            Finding::good("PostgreSQL's programs", format!("{} in {}", newest.version, newest.folder.display()))
        }
        None => Finding::warning("PostgreSQL's programs", "not found", "./prost up installs them"),
    };
    let optional = |what: &str, found: Option<std::path::PathBuf>, option: &str| match found {
        Some(program) => Finding::good(what, program.display().to_string()),
        None => Finding::good(what, format!("not installed; ./prost up {option} installs it")),
    };
    vec![
        postgres,
        optional("RabbitMQ's program", RabbitServer::program(), "--transport rabbitmq"),
        optional("Redis' program", RedisServer::program(), "--redis"),
    ]
}

fn memory() -> Option<Finding> {
    let text = std::fs::read_to_string("/proc/meminfo").ok()?;
    let line = text.lines().find(|line| line.starts_with("MemAvailable:"))?;
    let megabytes = line.split_whitespace().nth(1)?.parse::<u64>().ok()? / 1024;
    let found = format!("{megabytes} MB available");
    Some(match megabytes < LEAST_MEMORY_MB {
        true => Finding::warning("memory", found, format!("Keep at least {LEAST_MEMORY_MB} MB available for the shop")),
        false => Finding::good("memory", found),
    })
}

fn disk(folder: &Path) -> Option<Finding> {
    let existing = folder.ancestors().find(|path| path.exists())?;
    let stat = nix::sys::statvfs::statvfs(existing).ok()?;
    #[allow(clippy::useless_conversion)] // the fields' types differ between systems
    let megabytes = (u64::from(stat.blocks_available()) * u64::from(stat.fragment_size())) >> 20;
    let found = format!("{megabytes} MB free for {}", folder.display());
    Some(match megabytes < LEAST_DISK_MB {
        true => Finding::bad("disk", found, "Free some space, or put the data elsewhere with --data-dir"),
        false => Finding::good("disk", found),
    })
}

fn open_files() -> Result<Finding> {
    use nix::sys::resource::{Resource, getrlimit};
    let (_, most) =
        getrlimit(Resource::RLIMIT_NOFILE).map_err(|e| Error::system("reading the limit of open files")(e.into()))?;
    let needed = open_files::needed(WebSocketLimits::default().max_connections);
    Ok(match most < needed {
        true => Finding::warning(
            "open files",
            format!("at most {most} per process"),
            format!("High client counts need {needed}: raise the hard limit (ulimit -Hn, LimitNOFILE)"),
        ),
        false => Finding::good("open files", format!("{needed} per process, enough for many clients")),
    })
}

/// Checks the shop in the data folder, or the default ports if none is running.
async fn shop(folder: &DataFolder) -> Result<Finding> {
    if let Some(shop) = folder.running_shop()? {
        let found = format!("running at {} (process {})", shop.url(), shop.pid);
        return Ok(match up::readiness(&shop.url()).await? {
            Readiness::Ready => Finding::good("shop", found),
            Readiness::NotYet(why) => {
                let log = match crate::invocation::is_systemd_service(folder.path()) {
                    true => "See its log: sudo journalctl --unit prost".to_owned(),
                    false => format!("See its log: {}", folder.log().display()),
                };
                Finding::bad("shop", format!("{found}, but unhealthy: {why}"), log)
            }
            Readiness::Silent => Finding::bad(
                "shop",
                format!("{found}, but not responding"),
                "Stop it with ./prost down, then start it with ./prost up --detach",
            ),
        });
    }
    if let Some(crashed) = folder.last_shop()? {
        return Ok(Finding::bad(
            "shop",
            format!("did not shut down cleanly (process {})", crashed.pid),
            "Restart it with ./prost up --detach, or clean up with ./prost down",
        ));
    }
    let (first, last) = (DEFAULT_PORT, DEFAULT_PORT + up::SERVICE_PORTS - 1);
    let what = format!("ports {first} to {last}");
    let taken = (first..=last).find(|port| !servers::is_port_free([127, 0, 0, 1].into(), *port));
    Ok(match taken {
        None => Finding::good(what, "free"),
        Some(port) => Finding::warning(
            what,
            format!("{port} is in use by {}", up::holder(port)),
            "Stop that program, or choose other ports with --port",
        ),
    })
}

/// Checks the database. Does not start a managed server that is stopped.
async fn database(folder: &DataFolder) -> Result<Vec<Finding>> {
    if !folder.gives_way_to_environment() {
        let postgres = folder.postgres();
        if folder.is_starting()? {
            let advice = "Run ./prost doctor again when the shop is ready";
            return Ok(vec![Finding::warning("database", "not checked, because the shop is starting", advice)]);
        }
        let Some(pid) = postgres.pid() else {
            let advice = format!("The shop keeps trying to start it. See its log: {}", postgres.log().display());
            return Ok(vec![match folder.running_shop()? {
                Some(_) => Finding::bad("database", "not running", advice),
                None => Finding::good("database", "not running"),
            }]);
        };
        // Detect a hung server first, because the other checks would block on it.
        if let Err(database::Error::TimedOut(_)) = ask_server(&postgres.url(DATABASE)?).await {
            let found = format!("running (process {pid}), but not responding");
            let advice = format!("See its log: {}. Stop it with ./prost down", postgres.log().display());
            return Ok(vec![Finding::bad("database", found, advice)]);
        }
    }
    session::run(folder, Needs::Databases, async |settings, _| examine(settings).await).await
}

async fn examine(settings: &Settings) -> Result<Vec<Finding>> {
    let mut findings = match ask_server(settings.owner_url()?).await {
        Ok(found) => {
            let most = |services: &[ServiceName]| settings.most_connections(services, found.slots);
            let mut apart = 0_usize;
            for service in ServiceName::ALL {
                apart = apart.saturating_add(most(&[service])?);
            }
            vec![server_version(&found), connections(&found, most(&ServiceName::ALL)?, apart)]
        }
        Err(database::Error::Postgres(error)) => {
            return Ok(vec![Finding::bad("database", wire::describe(&error), wire::remedy(&error))]);
        }
        Err(error) => {
            let advice = "Check the server's load and log, and that DATABASE_URL names a PostgreSQL server";
            return Ok(vec![Finding::bad("database", error.to_string(), advice)]);
        }
    };
    findings.push(names(settings).await?);
    findings.extend(broker(settings).await);
    findings.extend(redis(settings).await);
    findings.extend(stranded(settings).await);
    let checked = [
        ("payments", Box::pin(stripe(settings)).await),
        ("paypal", Box::pin(paypal(settings)).await),
        ("mail", Box::pin(mail(settings)).await),
    ];
    for (what, result) in checked {
        findings.extend(result.unwrap_or_else(|error| {
            Some(match error {
                wire::Error::Service(_) => Finding::bad(what, error.to_string(), "Connect it again in the console"),
                _ => Finding::warning(what, "cannot read the saved connections", "See the checks of the tables below"),
            })
        }));
    }
    for check in wire::check_schemas(settings).await? {
        let what = format!("tables of {}", check.service);
        findings.push(match check.problem {
            None => Finding::good(what, "as expected"),
            Some(problem) => Finding::bad(what, problem, "./prost migrate up"),
        });
    }
    Ok(findings)
}

/// Checks RabbitMQ, if it is configured.
async fn broker(settings: &Settings) -> Option<Finding> {
    let config = settings.broker()?;
    // Connects as a service does. `check` is for readiness probes, and gives up sooner.
    Some(match Transport::rabbit(config).declare().await {
        Ok(()) => Finding::good("broker", "RabbitMQ is reachable"),
        Err(error) => Finding::bad(
            "broker",
            error.to_string(),
            "Check AMQP_URL and that RabbitMQ is running. Meanwhile orders are accepted and their events wait in the outbox",
        ),
    })
}

/// Checks Redis, if it is configured.
async fn redis(settings: &Settings) -> Option<Finding> {
    Some(match cache::Backend::check_server(&settings.redis_url()?).await {
        Ok(()) => Finding::good("cache", "Redis is reachable"),
        Err(error) => Finding::warning(
            "cache",
            error,
            "Check REDIS_URL and that Redis is running. Meanwhile the catalogue is read from the database",
        ),
    })
}

/// Reports the shop's roles and analytics database, and whether other databases use the roles too.
async fn names(settings: &Settings) -> Result<Finding> {
    let names = wire::names(settings).await?;
    let roles = match names.role_prefix.as_str() {
        database::migrate::NO_ROLES => "no roles".to_owned(),
        prefix => format!("roles {prefix}_*"),
    };
    let found = format!("{roles}, analytics database {}", names.analytics);
    let found = [vec![found.as_str()], names.given_up].concat().join(". ");
    if names.shared_with.is_empty() {
        return Ok(Finding::good("names", found));
    }
    Ok(Finding::warning(
        "names",
        format!("{found}; the roles also have privileges in {}", names.shared_with.join(", ")),
        "If that is another shop, see \"Several shops on one server\" in docs/operators/operations.md",
    ))
}

/// Looks for messages on the transport that the shop is not configured for.
async fn stranded(settings: &Settings) -> Option<Finding> {
    const WHAT: &str = "stranded messages";
    let finding = match settings.messages(ServiceName::Orders) {
        wire::Messages::Rabbit(_) => wire::messages_in_postgres(settings).await.map(|count| {
            let advice =
                "Run every service with AMQP_URL and DATABASE_URL: each moves its own to RabbitMQ within a minute";
            (count > 0).then(|| Finding::bad(WHAT, format!("{count} wait in PostgreSQL's queues"), advice))
        }),
        wire::Messages::Postgres => wire::is_broker_used(settings).await.map(|is_used| {
            let advice = "Set AMQP_URL again, or stop all services and run ./prost broker drain with it";
            is_used.then(|| Finding::bad(WHAT, "the shop last ran on RabbitMQ, which was not drained", advice))
        }),
    };
    finding.unwrap_or_else(|error| Some(Finding::warning(WHAT, error.to_string(), "./prost migrate up")))
}

/// Checks Stripe, if it is configured.
async fn stripe(settings: &Settings) -> std::result::Result<Option<Finding>, wire::Error> {
    let Some(config) = wire::connections::stripe(settings).await? else { return Ok(None) };
    Ok(Some(match config.check().await {
        Ok(()) => Finding::good("payments", format!("Stripe is reachable, in {}", config.mode)),
        Err(unreachable) => Finding::bad(
            "payments",
            unreachable.to_string(),
            "Check the key (in the console or STRIPE_SECRET_KEY) and that this machine can reach Stripe. Meanwhile orders are accepted and wait for payment",
        ),
    }))
}

/// Checks PayPal, if it is configured.
async fn paypal(settings: &Settings) -> std::result::Result<Option<Finding>, wire::Error> {
    let Some(config) = wire::connections::paypal(settings).await? else { return Ok(None) };
    Ok(Some(match config.check().await {
        Ok(()) => Finding::good("paypal", format!("PayPal is reachable, in {}", config.mode())),
        Err(unreachable) => Finding::bad(
            "paypal",
            unreachable.to_string(),
            "Check the credentials (in the console, or PAYPAL_CLIENT_ID, PAYPAL_CLIENT_SECRET and PAYPAL_MODE) and that this machine can reach PayPal",
        ),
    }))
}

/// Checks the mail server, if one is configured.
async fn mail(settings: &Settings) -> std::result::Result<Option<Finding>, wire::Error> {
    let Some(config) = wire::connections::mail(settings).await? else { return Ok(None) };
    Ok(Some(match config.check().await {
        Ok(()) => Finding::good("mail", "the mail server is reachable"),
        Err(error) => Finding::bad(
            "mail",
            error,
            "Check the login (in the console or SMTP_URL) and that this machine can reach the mail server. Meanwhile emails stay queued",
        ),
    }))
}

/// Compares the server's limit with what one replica may open, in one process (`together`) or one per service.
fn connections(server: &DatabaseServer, together: usize, apart: usize) -> Finding {
    const WHAT: &str = "connections";
    const ADVICE: &str = "Raise max_connections of the server, lower DATABASE_POOL_MAX, or run fewer replicas";
    let (open, slots) = (server.open_connections, server.slots);
    let found = format!(
        "{open} of {slots} in use; a replica may open {together} (room for {}), or {apart} with one process per service (room for {})",
        slots / together.max(1),
        slots / apart.max(1)
    );
    if together > slots || open >= slots {
        Finding::bad(WHAT, found, ADVICE)
    } else if open * 100 > slots * 95 {
        Finding::warning(WHAT, found, ADVICE)
    } else {
        Finding::good(WHAT, found)
    }
}

/// Version and connection counts of a PostgreSQL server.
struct DatabaseServer {
    version: String,
    version_number: i32,
    /// `max_connections` without the reserved ones.
    slots: usize,
    open_connections: usize,
}

fn server_version(server: &DatabaseServer) -> Finding {
    let found = format!("PostgreSQL {}, {DATABASE}", server.version);
    match server.version_number < OLDEST_POSTGRES {
        true => Finding::bad("database", found, "Use PostgreSQL 15 or later: pg_upgrade, or dump and restore"),
        false => Finding::good("database", found),
    }
}

/// Queries the server, with the timeouts of a service's pool.
async fn ask_server(url: &str) -> Result<DatabaseServer, database::Error> {
    let limit = database::connect_timeout(&database::parse_url(url)?);
    let connected = timeout(limit, database::connect(url)).await;
    let (client, connection) = connected.map_err(|_| database::Error::TimedOut(limit))??;
    let connection = tokio::spawn(connection);
    // `backend_type` is hidden for the sessions of other users, but only client sessions have a user and a database.
    let sql = format!(
        "SELECT current_setting('server_version') AS version,
                current_setting('server_version_num')::int AS version_number,
                {} AS slots,
                (SELECT count(*) FROM pg_stat_activity
                 WHERE coalesce(backend_type = 'client backend', datid IS NOT NULL AND usesysid IS NOT NULL)) AS open",
        database::SERVER_SLOTS
    );
    let query = client.query_one(sql.as_str(), &[]);
    let limit = database::RESPONSE_TIMEOUT;
    let row = timeout(limit, query).await.map_err(|_| database::Error::TimedOut(limit))??;
    drop(client);
    if let Ok(closed) = connection.await {
        closed?;
    }
    Ok(DatabaseServer {
        version: row.get("version"),
        version_number: row.get("version_number"),
        slots: usize::try_from(row.get::<_, i64>("slots")).unwrap_or(0),
        open_connections: usize::try_from(row.get::<_, i64>("open")).unwrap_or(0),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_runs_out_of_connections_is_reported() {
        for (open_connections, verdict) in [(89, Verdict::Good), (95, Verdict::Warning), (97, Verdict::Bad)] {
            let server = DatabaseServer { version: String::new(), version_number: 0, slots: 97, open_connections };
            assert_eq!(connections(&server, 44, 57).verdict, verdict, "{open_connections}");
        }
    }

    #[test]
    fn an_unsupported_server_version_is_reported() {
        let verdict = |version: &str, version_number| {
            let version = version.to_owned();
            server_version(&DatabaseServer { version, version_number, slots: 97, open_connections: 1 })
        };
        let old = verdict("14.19", 140_019);
        assert_eq!(old.verdict, Verdict::Bad);
        assert!(old.found.contains("14.19") && old.advice.is_some_and(|advice| advice.contains("15")));
        for (version, number) in [("15.0", 150_000), ("18.6", 180_006)] {
            assert_eq!(verdict(version, number).verdict, Verdict::Good, "{version}");
        }
    }
}
