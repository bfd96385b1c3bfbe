//! Upgrade scenario: two replicas of every service run behind HAProxy, and are replaced one by one, from the last
//! release to the current build.
//!
//! Calls between services go through HAProxy too. It repeats no request, so it hides no failure.

use std::path::PathBuf;
use std::time::Duration;
use std::{env, fs};

use testkit::{PrivatePostgres, eventually, reserve_ports};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;
use tokio::process::{Child, Command};
use uuid::Uuid;

use super::deployment::Deployment;
use super::load::Load;
use crate::support::shop::{current_binary, is_ready};

/// The documented order: analytics first, the gateway last.
const ORDER: [&str; 7] = ["analytics", "users", "products", "payments", "cart", "orders", "gateway"];

/// Time between taking a replica out of the load balancer and sending it SIGTERM, like a `preStop` hook.
const PRE_STOP: Duration = Duration::from_millis(300);

pub async fn run() {
    let postgres = PrivatePostgres::start().await;
    let mut shop = Deployment::on(&postgres).await;
    shop.binary = env::var("CHAOS_OLD_BINARY").expect("CHAOS_OLD_BINARY, which ./prost chaos cluster sets");
    let replicas: Vec<(&str, [u16; 2])> = ORDER
        .into_iter()
        .zip(reserve_ports().zip(reserve_ports()))
        .map(|(service, (first, second))| (service, [first, second]))
        .collect();
    for service in ORDER.into_iter().filter(|service| *service != "gateway") {
        let url = format!("http://127.0.0.1:{}", shop.port(service));
        shop.set(&format!("{}_URL", service.to_uppercase()), &url);
    }
    let balancer = Haproxy::start(&shop, &replicas).await;
    shop.migrate().await;
    for &(service, ports) in &replicas {
        for port in ports {
            shop.start(service, port);
            balancer.set_state(service, port, "ready").await;
        }
    }
    shop.ready().await;
    for service in ORDER {
        is_ready(service, &format!("http://127.0.0.1:{}", shop.port(service))).await;
    }

    let load = Load::start(&shop).await;
    load.confirms(20).await;
    shop.binary = current_binary();
    shop.migrate().await;
    load.note("migrated");
    load.confirms(10).await;
    for &(service, ports) in &replicas {
        for port in ports {
            balancer.set_state(service, port, "maint").await;
            tokio::time::sleep(PRE_STOP).await;
            shop.stop(service, port).await;
            shop.start(service, port);
            is_ready(service, &format!("http://127.0.0.1:{port}")).await;
            balancer.set_state(service, port, "ready").await;
            load.note(&format!("replaced {service} on port {port}"));
            // Every mix of old and new processes takes whole orders.
            load.confirms(10).await;
        }
    }
    let failures = load.finish(&shop, "Rolling upgrade of two replicas of every service").await;
    assert!(failures.is_empty(), "{failures:#?}");
}

/// HAProxy, listening on each service's port. Killed on drop.
struct Haproxy {
    folder: PathBuf,
    _process: Child,
}

impl Haproxy {
    /// Starts with every replica out of service.
    async fn start(shop: &Deployment, replicas: &[(&str, [u16; 2])]) -> Haproxy {
        let folder = env::temp_dir().join(format!("haproxy-{}", Uuid::new_v4().simple()));
        fs::create_dir(&folder).expect("create a folder");
        let mut config = format!(
            "global
               maxconn 500
               stats socket {}/admin mode 600 level admin
             defaults
               mode http
               balance roundrobin
               retries 0
               timeout connect 2s
               timeout client 60s
               timeout server 60s
               option httpchk GET /readyz
               default-server check inter 500ms rise 1 fall 10\n",
            folder.display()
        );
        for (service, ports) in replicas {
            config += &format!("listen {service}\n  bind 127.0.0.1:{}\n", shop.port(service));
            for port in ports {
                config += &format!("  server r{port} 127.0.0.1:{port} disabled\n");
            }
        }
        let file = folder.join("haproxy.cfg");
        fs::write(&file, config).expect("write HAProxy's configuration");
        let program = env::var("CHAOS_HAPROXY").expect("CHAOS_HAPROXY, which ./prost chaos cluster sets");
        let process = Command::new(program).args(["-q", "-db", "-f"]).arg(file).kill_on_drop(true).spawn();
        let haproxy = Haproxy { folder, _process: process.expect("start HAProxy") };
        let listens = || async { haproxy.admin().await.map(drop).map_err(|error| format!("HAProxy: {error}")) };
        eventually(Duration::from_secs(20), listens).await;
        haproxy
    }

    async fn admin(&self) -> std::io::Result<UnixStream> {
        UnixStream::connect(self.folder.join("admin")).await
    }

    /// Puts a replica into service (`ready`), or sends it no new requests (`maint`).
    async fn set_state(&self, service: &str, port: u16, state: &str) {
        let mut admin = self.admin().await.expect("connect to HAProxy");
        let command = format!("set server {service}/r{port} state {state}\n");
        admin.write_all(command.as_bytes()).await.expect("write to HAProxy");
        let mut response = String::new();
        admin.read_to_string(&mut response).await.expect("read from HAProxy");
        assert_eq!(response.trim(), "", "{command}");
    }
}

impl Drop for Haproxy {
    fn drop(&mut self) {
        if let Err(error) = fs::remove_dir_all(&self.folder) {
            eprintln!("cannot delete {}: {error}", self.folder.display());
        }
    }
}
