//! `prost status`: shows the state, problems and addresses of the shop, its services and its servers.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use servers::Server;
use service::{Caller, TokenKeys};

use crate::{
    address::local_url,
    data_folder::{DataFolder, Shop},
    error::{Error, Result},
    service_name::ServiceName,
    terminal::{self, Paint},
    up::{Readiness, readiness},
};

const TIMEOUT: Duration = Duration::from_secs(5);

/// Options of `status`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Exit with 1 if the shop is stopped, is not ready or has a problem
    #[arg(long)]
    check: bool,
}

#[derive(Serialize)]
struct Status {
    data_dir: String,
    #[serde(skip)]
    has_data: bool,
    /// The command that starts the shop.
    #[serde(skip)]
    up: String,
    running: bool,
    ready: bool,
    shop: Option<ShopStatus>,
    servers: Vec<ServerStatus>,
    services: Vec<ServiceStatus>,
    /// `None` if the shop is stopped or does not list them.
    problems: Option<Vec<Problem>>,
}

/// An entry of the shop's list of problems.
#[derive(Serialize, Deserialize)]
pub(crate) struct Problem {
    kind: String,
    pub urgent: bool,
    pub title: String,
    pub advice: String,
    pub detail: String,
}

#[derive(Serialize)]
struct ShopStatus {
    #[serde(flatten)]
    shop: Shop,
    url: String,
    resident_bytes: Option<u64>,
}

#[derive(Serialize)]
struct ServerStatus {
    name: &'static str,
    running: bool,
    pid: Option<i32>,
    port: Option<u16>,
    folder: String,
    database: Option<&'static str>,
}

#[derive(Serialize)]
struct ServiceStatus {
    name: ServiceName,
    url: String,
    state: String,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    let status = collect(&folder).await?;
    if options.json {
        terminal::print_json(&status)?;
    } else {
        terminal::print(&text(&status, Paint::for_stdout()))?;
    }
    if options.check { check(&status, &folder) } else { Ok(()) }
}

fn check(status: &Status, folder: &DataFolder) -> Result<()> {
    if !status.running {
        return Err(Error::failed("the shop is stopped", format!("Start it with {}", status.up)));
    }
    if let Some(problem) = status.problems.iter().flatten().find(|problem| problem.urgent) {
        return Err(Error::failed(&problem.title, &problem.advice));
    }
    if status.problems.is_none() || status.services.iter().any(|service| service.state != "ready") {
        let fix = format!("Find the cause with {}", folder.command("doctor"));
        return Err(Error::failed("the shop is not ready, or does not list its problems", fix));
    }
    Ok(())
}

/// Reads the gateway's list, which is available without the database.
pub(crate) async fn problems(folder: &DataFolder, shop: &Shop) -> Option<Vec<Problem>> {
    let keys = TokenKeys::new(&folder.jwt_secret().ok()?, None).ok()?;
    problems_at(&local_url(shop.host, shop.port + ServiceName::Gateway.port_offset()), &keys).await
}

/// Reads the list of the gateway at `url`.
pub(crate) async fn problems_at(url: &str, keys: &TokenKeys) -> Option<Vec<Problem>> {
    let token = Caller::of_service("status", keys).ok()?.token?;
    let request = servers::local_http_client(TIMEOUT).ok()?.post(format!("{url}/graphql")).bearer_auth(token.reveal());
    let query = json!({"query": "{ shopProblems { kind urgent title advice detail } }"});
    let response: Value = request.json(&query).send().await.ok()?.json().await.ok()?;
    Vec::deserialize(&response["data"]["shopProblems"]).ok()
}

async fn collect(folder: &DataFolder) -> Result<Status> {
    let shop = folder.running_shop()?;
    let mut services = Vec::new();
    if let Some(shop) = &shop {
        for name in ServiceName::ALL {
            let url = local_url(shop.host, shop.port + name.port_offset());
            let state = match readiness(&url).await? {
                Readiness::Ready => "ready".to_owned(),
                Readiness::NotYet(why) => format!("not ready: {why}"),
                Readiness::Silent => "not responding".to_owned(),
            };
            services.push(ServiceStatus { name, url, state });
        }
    }
    Ok(Status {
        problems: match &shop {
            Some(shop) => problems(folder, shop).await,
            None => None,
        },
        data_dir: folder.path().display().to_string(),
        has_data: folder.exists(),
        up: folder.command("up"),
        running: shop.is_some(),
        ready: services.iter().any(|service| service.name == ServiceName::Gateway && service.state == "ready"),
        shop: shop.map(|shop| ShopStatus {
            url: shop.url(),
            resident_bytes: servers::resident_memory_bytes(shop.pid),
            shop,
        }),
        servers: servers_of(folder),
        services,
    })
}

fn servers_of(folder: &DataFolder) -> Vec<ServerStatus> {
    let (postgres, rabbit, redis) = (folder.postgres(), folder.rabbit(), folder.redis());
    let place = |path: Option<std::path::PathBuf>| path.unwrap_or_default().display().to_string();
    let all = [
        ServerStatus {
            name: postgres.name(),
            running: postgres.is_alive(),
            pid: postgres.pid(),
            port: postgres.port(),
            folder: place(postgres.data_folder()),
            database: Some(crate::data_folder::DATABASE),
        },
        ServerStatus {
            name: rabbit.name(),
            running: rabbit.is_alive(),
            pid: rabbit.pid(),
            port: rabbit.port(),
            folder: place(Some(folder.path().join("rabbitmq"))),
            database: None,
        },
        ServerStatus {
            name: redis.name(),
            running: redis.is_alive(),
            pid: redis.pid(),
            port: redis.port(),
            folder: place(Some(folder.path().join("redis"))),
            database: None,
        },
    ];
    all.into_iter().filter(|server| server.port.is_some()).collect()
}

fn text(status: &Status, paint: Paint) -> String {
    let mut text = match &status.shop {
        Some(ShopStatus { shop, url, resident_bytes }) => format!(
            "{} at {url} (process {}, since {}{})\n",
            if status.ready {
                paint.green("The shop is running")
            } else {
                paint.yellow("The shop is running but not ready")
            },
            shop.pid,
            shop.started_at.format("%Y-%m-%d %H:%M:%S UTC"),
            resident_bytes.map(|bytes| format!(", {} MB", bytes >> 20)).unwrap_or_default(),
        ),
        None => format!("{}. Start it with {}\n", paint.bold("The shop is stopped"), status.up),
    };
    text.push_str(&match status.has_data {
        true => format!("Data folder: {}\n", status.data_dir),
        false => format!("{} contains no shop yet\n", status.data_dir),
    });
    let mut rows = Vec::new();
    for service in &status.services {
        rows.push(vec![format!("  {}", service.name), service.url.clone(), service.state.clone()]);
    }
    for server in &status.servers {
        let state = match server.pid {
            Some(pid) => format!("running (process {pid})"),
            None => "not running".to_owned(),
        };
        let port = server.port.map(|port| format!("127.0.0.1:{port}")).unwrap_or_default();
        rows.push(vec![format!("  {}", server.name), port, state, server.folder.clone()]);
    }
    text.push_str(&terminal::table(&rows));
    if status.running && status.problems.is_none() {
        text.push_str("\nThe shop's list of problems cannot be read\n");
    }
    for Problem { urgent, title, advice, detail, .. } in status.problems.iter().flatten() {
        let label = if *urgent { paint.yellow("Problem") } else { paint.bold("Advice") };
        text.push_str(&format!("\n{label}: {title}\n  {}\n  {advice}\n", detail.replace('\n', "\n  ")));
    }
    text
}
