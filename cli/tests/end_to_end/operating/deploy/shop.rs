//! The simulated deployment: it takes orders, each login has its service's permissions, and a single service starts
//! with its dependencies. One test covers all of it, because the servers are slow to start.

use std::time::Duration;

use serde_json::json;
use testkit::{connect, may_consume, may_publish};

use super::containers::Deployment;
use crate::support::Client;
use service::Role;

const SOON: Duration = Duration::from_secs(60);

#[tokio::test]
async fn the_deployed_shop_takes_orders_with_least_privilege_logins_and_rotated_secrets() {
    let mut deployment = Deployment::prepare().await;
    deployment.up(&["cart"]).await;
    assert_eq!(deployment.running(), ["cart", "products", "redis"], "a service starts only its dependencies");
    deployment.up(&["gateway"]).await;
    let client = Client::new(deployment.gateway());
    let product = client.signed_in(Role::Admin).create_product("Oolong", "4.20", 50).await;
    let shopper = client.signed_in(Role::User);
    for (method, end) in [("pm_card_visa", "CONFIRMED"), ("pm_card_chargeDeclined", "COMPENSATED")] {
        let cart = shopper.cart_with(&product, 1).await;
        let order = shopper.checkout(&cart, method).await;
        shopper.order_in(&order, &[end], SOON).await;
    }
    let register = "mutation { registerUser(input: {email: \"ada@example.com\", username: \"ada\",
        password: \"correct-horse\"}) { user { id } } }";
    client.graphql(register, json!({})).await;
    let backup = the_manuals_file_commands_work(&mut deployment);
    runbook_commands_work(&deployment);
    let public =
        "mutation { loginUser(input: {email: \"admin@prost.example\", password: \"admin-password\"}) { token } }";
    let nobody = client.graphql(public, json!({})).await;
    assert!(nobody["loginUser"]["token"].is_null(), "`seed` creates no demo admin");
    brokers_logins_are_confined(&deployment).await;
    databases_logins_are_confined(&deployment).await;

    // This also migrates again, as the next deployment does.
    Box::pin(secrets_are_rotated_without_logging_anybody_out(&mut deployment)).await;

    for name in ["gateway", "orders", "cart", "products", "users", "payments", "analytics"] {
        deployment.stop(name).await;
        assert!(!deployment.health(name).status.success(), "{name} is stopped, and healthy");
    }
    let restored = in_migrate(&deployment, &["restore", backup, "--yes"]);
    assert!(restored.contains("orders: 2)") && !restored.contains("signing secret"), "{restored}");
}

/// Runs a command in the `migrate` container, and returns its output.
fn in_migrate(deployment: &Deployment, arguments: &[&str]) -> String {
    let output = deployment.run("migrate", arguments);
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text")
}

/// Exports, imports and backs up as the manual does. Returns the backup's path.
fn the_manuals_file_commands_work(deployment: &mut Deployment) -> &'static str {
    let runbook = include_str!("../../../../../docs/operators/operations.md");
    let after = |page: &'static str, start| page.lines().find_map(|line| line.split_once(start)).expect(start).1;
    assert_eq!(after(runbook, " run --rm -T migrate export"), " > catalogue.csv");
    let csv = in_migrate(deployment, &["export"]);
    assert!(csv.lines().count() == 2 && csv.contains("Oolong"), "{csv}");

    let file = after(runbook, " migrate import ");
    assert!(runbook.contains(&format!(":{file}:ro\" migrate import ")), "{file} is not mounted");
    deployment.mount(file, csv.as_bytes());
    in_migrate(deployment, &["import", file, "--yes"]);

    let page = include_str!("../../../../../docs/operators/backup.md");
    let backup = after(page, " run --rm migrate backup ");
    assert_eq!(after(page, " cp migrate:"), format!("{backup} ."));
    in_migrate(deployment, &["backup", backup]);
    backup
}

/// Runs the runbook's commands in the `migrate` container.
fn runbook_commands_work(deployment: &Deployment) {
    const RUN: &str = "docker compose -f deploy/compose.yaml run --rm migrate ";
    let runbook = include_str!("../../../../../docs/operators/operations.md");
    let lines: Vec<&str> = runbook.lines().filter_map(|line| line.strip_prefix(RUN)).collect();
    assert!(lines.len() > 5, "only {lines:?}");
    for line in lines {
        let arguments: Vec<&str> =
            line.split_whitespace().map(|word| if word == "EMAIL" { "ada@example.com" } else { word }).collect();
        assert!(!in_migrate(deployment, &arguments).is_empty(), "{line} prints nothing");
    }
}

async fn brokers_logins_are_confined(deployment: &Deployment) {
    let cart = deployment.login("cart", "CART_AMQP_URL");
    assert_eq!(may_consume(&cart, "cart.orders.events.queue").await, Ok(()));
    assert_eq!(may_publish(&cart, "cart.events").await, Ok(()));
    for queue in ["orders.cart.events.queue", "orders.cart.events.dlq", "products.orders.events.queue"] {
        let refusal = may_consume(&cart, queue).await.expect_err("the queue of another service");
        assert!(refusal.contains("ACCESS"), "{queue}: {refusal}");
    }
    for exchange in ["orders.events", "payments.events", "orders.cart.events.dlx"] {
        let refusal = may_publish(&cart, exchange).await.expect_err("the exchange of another service");
        assert!(refusal.contains("ACCESS"), "{exchange}: {refusal}");
    }
    let users = deployment.login("users", "USERS_AMQP_URL");
    assert!(may_consume(&users, "orders.cart.events.queue").await.is_err());
    assert!(may_publish(&users, "orders.events").await.is_err());
    let gateway = deployment.login("gateway", "GATEWAY_AMQP_URL");
    assert!(may_publish(&gateway, "orders.events").await.is_err());
}

async fn databases_logins_are_confined(deployment: &Deployment) {
    let cart = connect(&deployment.login("cart", "CART_DATABASE_URL")).await;
    cart.query("SELECT id FROM cart.carts", &[]).await.expect("its own table");
    for foreign in ["orders.orders", "users.users", "payments.payments", "catalog.products", "messaging.messages"] {
        let sql = format!("SELECT 1 FROM {foreign} LIMIT 1");
        let refusal = cart.query(&sql, &[]).await.expect_err("the table of another service");
        assert_eq!(refusal.code().map(|code| code.code()), Some("42501"), "{foreign}: {refusal:?}");
    }
    for forbidden in ["CREATE TABLE cart.mine (id int)", "SET ROLE prost_orders", "DELETE FROM cart.events"] {
        assert!(cart.batch_execute(forbidden).await.is_err(), "{forbidden}");
    }
    let analytics = deployment.login("analytics", "ANALYTICS_DATABASE_URL");
    connect(&analytics).await.query("SELECT 1 FROM reports LIMIT 1", &[]).await.expect("its own table");
}

/// Follows the steps in `docs/operators/operations.md`.
async fn secrets_are_rotated_without_logging_anybody_out(deployment: &mut Deployment) {
    const RESTART_ORDER: [&str; 7] = ["users", "products", "cart", "orders", "payments", "analytics", "gateway"];
    let client = Client::new(deployment.gateway());
    let product = client.signed_in(Role::Admin).create_product("Sencha", "7.20", 50).await;
    let shopper = client.signed_in(Role::User);
    let sells = async || {
        let cart = shopper.cart_with(&product, 1).await;
        let order = shopper.checkout(&cart, "pm_card_visa").await;
        shopper.order_in(&order, &["CONFIRMED"], SOON).await;
    };

    // Services connect lazily, and open connections survive a password change.
    sells().await;

    let passwords = [("CART_DB_PASSWORD", "cart"), ("ORDERS_MQ_PASSWORD", "orders")];
    for (variable, _) in passwords {
        deployment.edit(variable, &uuid::Uuid::new_v4().simple().to_string());
    }
    for name in ["definitions", "rabbitmq", "migrate"] {
        deployment.recreate(name).await;
    }
    sells().await;
    for (_, service) in passwords {
        deployment.recreate(service).await;
    }
    sells().await;

    let (old, new) = (deployment.variable("JWT_SECRET"), "another secret of end-to-end tests, long enough");
    for (present, previous) in [(old.as_str(), new), (new, old.as_str())] {
        deployment.edit("JWT_SECRET", present);
        deployment.edit("JWT_SECRET_PREVIOUS", previous);
        for name in RESTART_ORDER {
            deployment.recreate(name).await;
            sells().await;
        }
    }
}
