//! No setting is newly required: the shop starts with the environment that was enough for the first release.

use tokio::process::Command;

use crate::support::shop::SERVICES;
use crate::support::{Shop, Transport};

/// The two required settings, and those that let tests share a database server. Do not add to this list.
const SETTINGS: [&str; 5] =
    ["DATABASE_URL", "JWT_SECRET", "ANALYTICS_DATABASE_URL", "DATABASE_POOL_MAX", "DATABASE_POOL_WARM"];

#[tokio::test]
async fn no_setting_is_newly_required() {
    let shop = Shop::stopped(Transport::Postgres).await;
    let ports = SERVICES.map(|service| format!("{}_PORT", service.to_uppercase()));
    let names = SETTINGS.into_iter().chain(ports.iter().map(String::as_str));
    let mut serve = Command::new(env!("CARGO_BIN_EXE_prost"));
    serve.args(["serve", "all"]).env_clear().envs(names.map(|name| (name, shop.setting(name))));
    let _process = serve.kill_on_drop(true).spawn().expect("start prost");
    shop.ready().await;
}
