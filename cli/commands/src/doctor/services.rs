//! Checks that this environment reaches the two services that every process polls.

use service::Env;

use super::Finding;
use crate::{
    error::Result,
    service_name::ServiceName,
    up::{self, Readiness},
    wire::{self, Settings},
};

/// The polled services, and what a process does without each.
const POLLED: [(ServiceName, &str); 2] = [
    (ServiceName::Users, "refuses admins, staff and API keys, unless it can read the database of users"),
    (ServiceName::Cart, "lacks the shop settings, and refuses demo logins"),
];

/// Returns nothing unless the environment configures a service for `prost serve`.
pub(super) async fn check() -> Result<Vec<Finding>> {
    let env = Env::process();
    let logins = ServiceName::ALL
        .into_iter()
        .flat_map(|service| ["DATABASE_URL", "AMQP_URL"].map(|name| wire::variable(service, name)));
    if logins.chain(["DATABASE_URL".to_owned()]).all(|name| env.get(&name).is_none()) {
        return Ok(Vec::new());
    }
    let settings = Settings::outside(env)?;
    let mut runs_here = false;
    for service in ServiceName::ALL.into_iter().filter(|service| settings.url(*service).is_none()) {
        runs_here = runs_here || responds(&settings.url_or_default(service)?).await?;
    }
    // The environment of `prost migrate` in a container has every login, and calls no service.
    if !runs_here
        && POLLED
            .iter()
            .all(|(service, _)| settings.own_database_url(*service).is_some() && settings.url(*service).is_none())
    {
        return Ok(Vec::new());
    }
    let mut findings = Vec::new();
    for (service, effect) in POLLED {
        let (name, url) = (wire::variable(service, "URL"), settings.url_or_default(service)?);
        let unset = if settings.url(service).is_none() { "not set; " } else { "" };
        if url.starts_with("https://") {
            findings.push(Finding::good(name, "set; an https address is not tested"));
            continue;
        }
        if responds(&url).await? {
            findings.push(Finding::good(name, format!("{unset}{service} responds")));
            continue;
        }
        let found = format!("{unset}{service} does not respond");
        let advice = format!(
            "Start {service}. If it runs on another host, give every process its address in {name}. A process that cannot reach it {effect}"
        );
        // Without a running service, the shop may just be stopped.
        findings.push(if runs_here {
            Finding::bad(name, found, advice)
        } else {
            Finding::warning(name, found, advice)
        });
    }
    Ok(findings)
}

async fn responds(url: &str) -> Result<bool> {
    Ok(up::readiness(url.trim_end_matches('/')).await? != Readiness::Silent)
}
