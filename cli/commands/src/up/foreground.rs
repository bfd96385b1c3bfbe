//! The shop's main process: starts the managed servers, migrates, seeds, serves, drains and stops.

use std::{io::IsTerminal, path::Path, sync::Arc, time::Duration};

use gateway::WebFiles;
use messaging::{Declares, RabbitConfig};
use servers::{FolderLock, Progress, Server, Started, watch};
use service::Env;
use tokio::signal::unix::SignalKind;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use users::connections::bucket::Installation;

use crate::{
    backup::{before_upgrade, schedule::Scheduler},
    data_folder::{ANALYTICS_DATABASE, Cache, DATABASE, DataFolder, Shop, Transport},
    error::{Error, Result},
    logging,
    service_name::ServiceName,
    session, signals,
    terminal::{self, Paint},
    wire::{self, DemoLogin, Settings},
};

use super::{
    options::{Options, Plan},
    ports, ready, summary,
};

/// Time to wait for the shop lock, which status checks hold briefly.
const LOCK_LIMIT: Duration = Duration::from_secs(2);

/// Receiver of the startup summary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Audience {
    /// The user who waits at the terminal.
    User,
    /// The `up --detach` parent process, which reads the summary from the data folder.
    Parent,
}

pub(super) async fn run(folder: DataFolder, options: &Options, web: WebFiles, progress: &Progress) -> Result<()> {
    let audience = if options.detached_child { Audience::Parent } else { Audience::User };
    // The parent of a detached shop holds the start lock for it.
    let starting = match audience {
        Audience::Parent => None,
        Audience::User => Some(folder.start_lock(progress).await?),
    };
    let Some(_shop_lock) = shop_lock(&folder).await? else {
        return Err(already_running(&folder));
    };
    let signals = Signals::listen()?;
    let before = folder.last_shop()?;
    let plan = options.plan(folder, progress)?;
    ports::check(plan.shop.host, plan.shop.port)?;
    plan.folder.remember_shop(&plan.shop)?;
    let private = private_servers(&plan);
    let outcome = tokio::select! {
        outcome = open(&plan, &private, &signals, starting, audience, web, progress) => outcome,
        () = signals.forced.cancelled() => Err(Error::failed(
            "forced to stop before draining finished",
            format!("No acknowledged work is lost. Restart with {}", plan.folder.command("up")),
        )),
    };
    let stopped = stop_all(&private, progress).await;
    if plan.folder.announcement()?.is_none() {
        plan.folder.restore_shop(before.as_ref())?;
    } else if outcome.is_ok() && stopped.is_ok() {
        plan.folder.forget_shop()?;
        progress.step("stopped");
    }
    outcome.and(stopped)
}

async fn shop_lock(folder: &DataFolder) -> Result<Option<FolderLock>> {
    let end = tokio::time::Instant::now() + LOCK_LIMIT;
    loop {
        let lock = folder.shop_lock()?;
        if lock.is_some() || tokio::time::Instant::now() >= end {
            return Ok(lock);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

fn already_running(folder: &DataFolder) -> Error {
    let place = match folder.last_shop() {
        Ok(Some(shop)) => format!(" at {} (process {})", shop.url(), shop.pid),
        _ => String::new(),
    };
    Error::failed(
        format!("the shop in {} is already running{place}", folder.path().display()),
        format!("Stop it with {}, or start a second shop: --data-dir OTHER --port OTHER", folder.command("down")),
    )
}

fn private_servers(plan: &Plan) -> Vec<Arc<dyn Server>> {
    let mut private: Vec<Arc<dyn Server>> = vec![Arc::new(plan.folder.postgres())];
    if plan.shop.transport == Transport::Rabbitmq {
        private.push(Arc::new(plan.folder.rabbit()));
    }
    if plan.shop.cache == Cache::Redis {
        private.push(Arc::new(plan.folder.redis()));
    }
    private
}

/// Prepares and serves the shop, until a stop signal arrives and the services have drained.
async fn open(
    plan: &Plan,
    private: &[Arc<dyn Server>],
    signals: &Signals,
    starting: Option<FolderLock>,
    audience: Audience,
    web: WebFiles,
    progress: &Progress,
) -> Result<()> {
    let prepared = signals.stop.run_until_cancelled(Box::pin(prepare(plan, private, progress))).await;
    let Some(prepared) = prepared else {
        return Err(Error::failed(
            "the shop was stopped during startup",
            format!("Anything already installed is kept. Continue with {}", plan.folder.command("up")),
        ));
    };
    let (settings, logins) = prepared?;
    // The output of a detached shop is its log, so its parent creates the link.
    let invitation = match audience {
        Audience::User if logins.is_empty() => Box::pin(summary::new_invitation(&settings)).await?,
        Audience::User | Audience::Parent => String::new(),
    };
    let watching = CancellationToken::new();
    let mut watches: Vec<JoinHandle<()>> =
        private.iter().map(|server| watch(Arc::clone(server), Progress::to_log(), watching.clone())).collect();
    let folder = &plan.folder;
    let logs = vec![folder.log(), folder.postgres().log(), folder.rabbit().log(), folder.redis().log()];
    watches.push(servers::rotate_logs(logs, watching.clone()));
    progress.step("starting the services");
    let settings = Arc::new(settings.installed_as(Installation::DataFolder));
    let serving = wire::serve(settings.clone(), &ServiceName::ALL, web, signals.stop.clone());
    tokio::pin!(serving);
    let url = plan.shop.url();
    let outcome = tokio::select! {
        served = &mut serving => ended(served, signals),
        ready = ready::until_ready(&url) => match ready {
            Ok(()) => {
                terminal::finish(progress);
                drop(starting);
                announce(plan, &logins, &invitation, audience)?;
                let scheduler = Scheduler::start(settings, Some(folder.clone()), &signals.stop)?;
                let served = serving.await;
                scheduler.stop().await;
                ended(served, signals)
            }
            Err(error) => Err(error),
        },
    };
    watching.cancel();
    for watch in watches {
        watch
            .await
            .map_err(|error| Error::failed(format!("a server supervisor failed: {error}"), "Please report this bug"))?;
    }
    outcome
}

fn ended(served: Result<(), wire::Error>, signals: &Signals) -> Result<()> {
    served?;
    if signals.stop.is_cancelled() {
        return Ok(());
    }
    Err(Error::failed("the services exited unexpectedly", "See the log for the cause"))
}

fn announce(plan: &Plan, logins: &[DemoLogin], invitation: &str, audience: Audience) -> Result<()> {
    let text = |paint| summary::text(&plan.folder, &plan.shop, logins, paint);
    plan.folder.announce(&text(Paint::none()))?;
    if audience == Audience::Parent {
        return Ok(());
    }
    let hint = on_terminal("\nPress Ctrl-C to shut down gracefully.\n");
    terminal::print(&format!("\n{}{invitation}{hint}", text(Paint::for_stdout())))
}

/// Returns a hint about the keyboard, or nothing if the output goes to a log.
fn on_terminal(hint: &str) -> &str {
    if std::io::stderr().is_terminal() { hint } else { "" }
}

/// Sets up the servers, databases, secrets, tables and demo data.
async fn prepare(plan: &Plan, private: &[Arc<dyn Server>], progress: &Progress) -> Result<(Settings, Vec<DemoLogin>)> {
    logging::start(logging::Default::Quiet)?;
    for server in private {
        server.prepare(progress).await?;
    }
    start_all(private, progress).await?;
    let postgres = plan.folder.postgres();
    for database in [DATABASE, ANALYTICS_DATABASE] {
        postgres.create_database(database).await?;
    }
    let ignored = session::ignored_variables(&plan.folder);
    if !ignored.is_empty() {
        progress.step(format!("prost up ignores these environment variables: {}", ignored.join(", ")));
    }
    let mut settings = private_settings(&plan.folder, &plan.shop)?;
    for warning in settings.warnings() {
        progress.step(format!("warning: {warning}"));
    }
    if let Some(stripe) = settings.stripe()? {
        progress.step(format!("payments go to Stripe in {}", stripe.mode));
    }
    if let Some(paypal) = settings.paypal()? {
        progress.step(format!("PayPal is offered in {}", paypal.mode()));
    }
    let backups = settings.backups()?;
    if let Some(destination) = &backups.destination {
        if matches!(destination, wire::Destination::Folder(path) if path.starts_with(plan.folder.path())) {
            let cause = "BACKUP_TO is inside the data folder, so the backups would be lost with it";
            return Err(Error::failed(cause, "Choose a bucket, or a folder on another disk"));
        }
        let kind = if backups.recipients.is_some() { "encrypted" } else { "unencrypted" };
        let pace = if backups.continuous { " continuously" } else { "" };
        progress.step(format!("{kind} backups go to {destination}{pace}"));
    }
    Box::pin(before_upgrade::take(&plan.folder, &settings, progress)).await?;
    progress.step("migrating the databases");
    let applied = wire::migrate_up_reporting(&settings, None, progress).await?;
    if !applied.is_empty() {
        progress.step(format!("{} migrations applied", applied.len()));
    }
    // Earlier releases record their use of the broker only in the data folder.
    let was_on_rabbit = plan.folder.closed_shop()?.is_some_and(|shop| shop.transport == Transport::Rabbitmq);
    if plan.shop.transport != Transport::Rabbitmq && (was_on_rabbit || wire::is_broker_used(&settings).await?) {
        leave_rabbit(plan, &settings, progress).await?;
    }
    if !plan.folder.is_without_demo() && wire::is_no_demo(&settings).await? {
        progress.step("found user accounts but no demo accounts: this shop stays without demo data");
        plan.folder.stay_without_demo()?;
        settings = private_settings(&plan.folder, &plan.shop)?;
    }
    if !plan.folder.is_without_demo() {
        if wire::is_past_demo(&settings).await? {
            return Ok((settings, Vec::new()));
        }
        progress.step("loading the demo catalogue");
        let logins = wire::seed(&settings).await?.unwrap_or_default();
        return Ok((settings, logins));
    }
    for email in wire::lock_demo_logins(&settings).await? {
        progress.step(format!(
            "locked the demo login {email}, whose password is public. Set a new one with {}",
            plan.folder.command(&format!("users new-password {email}"))
        ));
    }
    Ok((settings, Vec::new()))
}

/// Starts the shop's RabbitMQ one last time, to move its messages to PostgreSQL.
async fn leave_rabbit(plan: &Plan, settings: &Settings, progress: &Progress) -> Result<()> {
    progress.step("moving the messages from RabbitMQ to PostgreSQL");
    let rabbit = plan.folder.rabbit();
    rabbit.start(progress).await?;
    let drained =
        wire::drain_broker(settings, RabbitConfig { url: rabbit.url()?, declares: Declares::Everything }).await;
    rabbit.stop(progress).await?;
    drained?;
    Ok(())
}

pub(super) fn private_settings(folder: &DataFolder, shop: &Shop) -> Result<Settings> {
    Ok(Settings::new(Env::map(session::private_environment(folder, Some(shop))?))?.demo_by_default())
}

/// Starts the servers in spawned tasks, so that cancellation leaves none half-started.
async fn start_all(private: &[Arc<dyn Server>], progress: &Progress) -> Result<()> {
    let starts: Vec<JoinHandle<servers::Result<Started>>> = private
        .iter()
        .map(|server| {
            let (server, progress) = (Arc::clone(server), progress.clone());
            tokio::spawn(async move { server.start(&progress).await })
        })
        .collect();
    for start in starts {
        start.await.map_err(|error| {
            Error::failed(format!("a server's startup was aborted: {error}"), "Start the shop again")
        })??;
    }
    Ok(())
}

async fn stop_all(private: &[Arc<dyn Server>], progress: &Progress) -> Result<()> {
    for server in private.iter().rev() {
        server.stop(progress).await?;
    }
    Ok(())
}

/// Shutdown signals: the first drains, the second stops without draining, the third exits immediately.
struct Signals {
    stop: CancellationToken,
    forced: CancellationToken,
}

impl Signals {
    fn listen() -> Result<Signals> {
        let signals = Signals { stop: CancellationToken::new(), forced: CancellationToken::new() };
        let (stop, forced) = (signals.stop.clone(), signals.forced.clone());
        let mut kinds = vec![SignalKind::interrupt(), SignalKind::terminate()];
        // `nohup` ignores SIGHUP, and installing a handler would override that.
        if !is_ignored(SignalKind::hangup()) {
            kinds.push(SignalKind::hangup());
        }
        signals::listen(&kinds, move |nth| match nth {
            1 => {
                stop.cancel();
                let hint = on_terminal("; press Ctrl-C again to force");
                terminal::print_stderr(&format!("{}shutting down gracefully{hint}", terminal::MARK));
            }
            2 => {
                forced.cancel();
                terminal::print_stderr(&format!("{}stopping without draining", terminal::MARK));
            }
            _ => std::process::exit(130),
        })?;
        Ok(signals)
    }
}

/// Whether this process ignores a signal (Linux only).
fn is_ignored(signal: SignalKind) -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let mask = mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok()).unwrap_or(0);
    mask & (1 << (signal.as_raw_value() - 1)) != 0
}

/// Returns the path of this executable.
pub(super) fn own_program() -> Result<std::path::PathBuf> {
    let program = std::env::current_exe().map_err(Error::system("finding this program"))?;
    // A rebuilt binary replaces the file; Linux then marks the running one's path as deleted.
    let replaced = program.to_string_lossy().trim_end_matches(" (deleted)").to_owned();
    Ok(if program.exists() { program } else { Path::new(&replaced).to_owned() })
}
