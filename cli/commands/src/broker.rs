//! `prost broker`: generates the RabbitMQ virtual host, users and permissions that the services need, and moves a shop
//! off RabbitMQ.
//!
//! Load the definitions at node startup (`load_definitions`) or with `rabbitmqctl import_definitions`. Queues are not included:
//! `prost migrate up` declares them.

use std::path::PathBuf;

use base64::{Engine, prelude::BASE64_STANDARD};
use messaging::{RabbitConfig, RabbitLogin, Rights};
use serde_json::{Value, json};
use service::Env;
use sha2::{Digest, Sha256};

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    service_name::ServiceName,
    session::{self, Needs},
    terminal,
    wire::{self, Messages, Settings},
};

/// Options of `broker`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    what: What,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum What {
    /// Print RabbitMQ definitions (virtual host, users, permissions) for AMQP_URL and each <SERVICE>_AMQP_URL
    Definitions {
        /// File to write [default: standard output]
        #[arg(long, value_name = "FILE")]
        output: Option<PathBuf>,
    },
    /// Move all messages and dead letters from RabbitMQ to PostgreSQL, so that the shop can start without AMQP_URL
    Drain,
    /// Let the shop start without AMQP_URL although RabbitMQ was not drained; use it only if the broker is lost
    Forget,
}

/// Runs the command.
pub async fn run(folder: &DataFolder, options: Options) -> Result<()> {
    match options.what {
        What::Definitions { output } => write_definitions(output),
        What::Drain => {
            let moved = session::run(folder, Needs::Messages, async |settings, _| {
                Ok(wire::drain_broker(settings, administrator(settings)?).await?)
            })
            .await?;
            terminal::print(&format!("Messages moved to PostgreSQL: {moved}. Start the services without AMQP_URL.\n"))
        }
        What::Forget => {
            session::run(folder, Needs::Databases, async |settings, _| Ok(wire::forget_broker(settings).await?))
                .await?;
            terminal::print(
                "The shop can start without AMQP_URL. Republish the lost events: see docs/operators/operations.md.\n",
            )
        }
    }
}

fn administrator(settings: &Settings) -> Result<RabbitConfig> {
    let missing = || Error::failed("AMQP_URL is not set", "Set it to the URL of the broker's administrator account");
    settings.broker().ok_or_else(missing)
}

fn write_definitions(output: Option<PathBuf>) -> Result<()> {
    let definitions = definitions(&Settings::new(Env::process())?)?;
    match output {
        None => terminal::print_json(&definitions),
        Some(file) => {
            std::fs::write(&file, definitions.to_string()).map_err(Error::system(format!("writing {}", file.display())))
        }
    }
}

/// Gives the administrator full permissions, and each service with its own login only those it needs.
fn definitions(settings: &Settings) -> Result<Value> {
    let administrator = login(&administrator(settings)?)?;
    let everything = || ".*".to_owned();
    let all = Rights { configure: everything(), write: everything(), read: everything() };
    let mut users = vec![user(&administrator, &["administrator"])];
    let mut permissions = vec![permission(&administrator, &all)];
    for service in ServiceName::ALL {
        let Messages::Rabbit(config) = settings.messages(service) else { continue };
        let own = login(&config)?;
        if own.user == administrator.user {
            continue;
        }
        if own.vhost != administrator.vhost {
            let cause =
                format!("{service} uses the virtual host {}, but AMQP_URL uses {}", own.vhost, administrator.vhost);
            return Err(Error::failed(cause, "Use the same virtual host for all services"));
        }
        users.push(user(&own, &[]));
        permissions.push(permission(&own, &messaging::rights(service.as_str())));
    }
    Ok(json!({"vhosts": [{"name": administrator.vhost}], "users": users, "permissions": permissions}))
}

fn login(config: &RabbitConfig) -> Result<RabbitLogin> {
    config.login().map_err(|cause| Error::failed(cause, "Correct AMQP_URL or <SERVICE>_AMQP_URL"))
}

fn user(login: &RabbitLogin, tags: &[&str]) -> Value {
    json!({"name": login.user, "password_hash": password_hash(&login.password),
           "hashing_algorithm": "rabbit_password_hashing_sha256", "tags": tags})
}

fn permission(login: &RabbitLogin, rights: &Rights) -> Value {
    json!({"user": login.user, "vhost": login.vhost,
           "configure": rights.configure, "write": rights.write, "read": rights.read})
}

/// RabbitMQ's own scheme: a salt of four bytes, and SHA-256 of salt and password.
fn password_hash(password: &str) -> String {
    let salt: [u8; 4] = rand::random();
    let hash = Sha256::new().chain_update(salt).chain_update(password).finalize();
    BASE64_STANDARD.encode([&salt[..], &hash[..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn definitions_limit_a_services_permissions_and_contain_no_plain_password() {
        let settings = Settings::new(Env::map([
            ("AMQP_URL", "amqp://boss:s3cret@broker:5672/shop"),
            ("CART_AMQP_URL", "amqp://prost_cart:s3same@broker:5672/shop"),
        ]))
        .expect("valid");
        let definitions = definitions(&settings).expect("definitions");
        assert_eq!(definitions["vhosts"], json!([{"name": "shop"}]));
        assert_eq!(definitions["users"].as_array().map(Vec::len), Some(2));
        let cart = &definitions["permissions"][1];
        assert_eq!((&cart["user"], &cart["vhost"]), (&json!("prost_cart"), &json!("shop")));
        assert!(cart["read"].as_str().is_some_and(|read| !read.contains("orders.cart")), "{cart}");
        let text = definitions.to_string();
        assert!(!text.contains("s3cret") && !text.contains("s3same"), "{text}");
    }
}
