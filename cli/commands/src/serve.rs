//! `prost serve SERVICE…`: runs services in this process, configured only by environment variables.

use std::collections::BTreeSet;
use std::sync::Arc;

use gateway::WebFiles;
use service::Env;
use tokio::signal::unix::SignalKind;
use tokio_util::sync::CancellationToken;
use users::connections::bucket::Installation;

use crate::{
    backup::schedule::Scheduler,
    error::Result,
    logging,
    service_name::{Selection, ServiceName},
    signals,
    wire::{self, Settings},
};

/// Options of `serve`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// users, products, cart, orders, payments, analytics, gateway, or all
    #[arg(required = true, value_name = "SERVICE")]
    services: Vec<Selection>,
}

/// Runs the command. The first SIGINT or SIGTERM drains; the second exits immediately.
pub async fn run(options: Options, web: WebFiles) -> Result<()> {
    logging::start(logging::Default::Informative)?;
    let services: BTreeSet<ServiceName> = options.services.into_iter().flat_map(|selection| selection.0).collect();
    let services: Vec<ServiceName> = services.into_iter().collect();
    let settings = Settings::outside(Env::process())?;
    let is_whole = services.len() == ServiceName::ALL.len() && settings.owner_url().is_ok();
    let settings =
        Arc::new(settings.installed_as(if is_whole { Installation::OneProcess } else { Installation::Partial }));
    for warning in settings.warnings() {
        tracing::warn!("{warning}");
    }
    let shutdown = CancellationToken::new();
    let asked = shutdown.clone();
    signals::listen(&[SignalKind::interrupt(), SignalKind::terminate()], move |nth| match nth {
        1 => {
            tracing::info!("draining; a second signal exits immediately");
            asked.cancel();
        }
        _ => std::process::exit(130),
    })?;
    let start_backups = || Scheduler::start(settings.clone(), None, &shutdown);
    let scheduler = services.contains(&ServiceName::Users).then(start_backups).transpose()?;
    let served = wire::serve(settings, &services, web, shutdown).await;
    if let Some(scheduler) = scheduler {
        scheduler.stop().await;
    }
    Ok(served?)
}
