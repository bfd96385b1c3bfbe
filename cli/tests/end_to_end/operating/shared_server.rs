//! Several shops on one PostgreSQL server: each has its own roles and reports, and touches nothing else.

use std::process::Output;

use database::migrate;
use serde_json::json;
use testkit::{PrivatePostgres, connect};
use uuid::Uuid;

use crate::support::{Shop, Transport};

/// Runs commands for the shops on a private server.
struct Server {
    postgres: PrivatePostgres,
    /// Only provides the binary and the remaining settings.
    template: Shop,
}

impl Server {
    async fn start() -> Server {
        let mut template = Shop::stopped(Transport::Postgres).await;
        template.change_setting("ANALYTICS_DATABASE_URL", None);
        Server { postgres: PrivatePostgres::start().await, template }
    }

    fn try_run(&self, shop: &str, arguments: &[&str], settings: &[(&str, &str)]) -> Output {
        let mut command = self.template.command(arguments);
        command.env("DATABASE_URL", self.postgres.url(shop)).envs(settings.iter().copied()).output().expect("run prost")
    }

    fn run(&self, shop: &str, arguments: &[&str], settings: &[(&str, &str)]) -> String {
        let output = self.try_run(shop, arguments, settings);
        assert!(output.status.success(), "{shop}: {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().to_owned()
    }

    fn refusal(&self, shop: &str, settings: &[(&str, &str)]) -> String {
        let output = self.try_run(shop, UP, settings);
        assert!(!output.status.success(), "{shop} migrated with {settings:?}");
        String::from_utf8_lossy(&output.stderr).into_owned()
    }

    /// Returns the role and the database of a shop's analytics service.
    fn names(&self, shop: &str) -> String {
        self.run(
            shop,
            &["psql", "--service", "analytics", "--", "-Atc", "SELECT current_user, current_database()"],
            &[],
        )
    }

    fn login(&self, role: &str, password: &str, database: &str) -> String {
        let url = self.postgres.url(database);
        format!("postgres://{role}:{password}@{}", url.rsplit_once('@').expect("a login").1)
    }

    async fn execute(&self, database: &str, sql: &str) {
        connect(&self.postgres.url(database)).await.batch_execute(sql).await.expect(sql);
    }

    async fn text(&self, database: &str, sql: &str) -> String {
        connect(&self.postgres.url(database)).await.query_one(sql, &[]).await.expect(sql).get(0)
    }
}

const UP: &[&str] = &["migrate", "up"];

#[tokio::test]
async fn new_shops_share_nothing() {
    let mut server = Server::start().await;
    let first = server.login("prost_orders", "one", "prost");
    server.execute("postgres", "CREATE DATABASE prost").await;
    server.run("prost", UP, &[("ORDERS_DATABASE_URL", &first)]);
    server.execute("postgres", "CREATE ROLE tenant LOGIN CREATEROLE CREATEDB PASSWORD 'tenant'").await;
    server.execute("postgres", "CREATE DATABASE staging OWNER tenant").await;
    let tenant = server.login("tenant", "tenant", "staging");
    let owner = ("DATABASE_URL", tenant.as_str());

    let copied = server.login("prost_orders", "two", "staging");
    let refusal = server.refusal("staging", &[owner, ("ORDERS_DATABASE_URL", &copied)]);
    assert!(refusal.contains("Use prost_staging_orders in ORDERS_DATABASE_URL"), "{refusal}");
    let second = server.login("prost_staging_orders", "two", "staging");
    server.run("staging", UP, &[owner, ("ORDERS_DATABASE_URL", &second)]);
    assert_eq!(server.names("prost"), "prost_analytics|analytics");
    assert_eq!(server.names("staging"), "prost_staging_analytics|staging_analytics");
    for (login, own, other) in [(&first, "/prost", "/staging"), (&second, "/staging", "/prost")] {
        connect(login).await.batch_execute("SELECT FROM orders.orders").await.expect("its own orders");
        let elsewhere = connect(&format!("{}{other}", login.strip_suffix(own).expect("its database"))).await;
        for sql in ["SELECT FROM orders.orders", "SELECT messaging.depths()"] {
            elsewhere.batch_execute(sql).await.expect_err("another shop's data");
        }
    }
    let refusal = server.refusal("staging", &[("ANALYTICS_DATABASE_URL", &server.postgres.url("analytics"))]);
    assert!(refusal.contains("`analytics` belongs to another shop"), "{refusal}");
    assert!(server.refusal("staging", &[("DATABASE_ROLE_PREFIX", "other")]).contains("DATABASE_ROLE_PREFIX"));

    // The second shop sells, and only its own reports show it.
    let shop = &mut server.template;
    shop.change_setting("DATABASE_URL", Some(&tenant));
    shop.change_setting("ORDERS_DATABASE_URL", Some(&second));
    shop.start("all");
    shop.ready().await;
    let product = shop.client().signed_in(service::Role::Admin).create_product("Sencha", "5.00", 3).await;
    let shopper = shop.client().signed_in(service::Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    let limit = std::time::Duration::from_secs(60);
    shopper.order_in(&order, &["CONFIRMED"], limit).await;
    let has_reports = "SELECT (count(*) > 0)::text FROM idempotency_records";
    testkit::eventually(limit, || async {
        let found = server.text("staging_analytics", has_reports).await;
        if found == "true" { Ok(()) } else { Err("no reports yet".to_owned()) }
    })
    .await;
    assert_eq!(server.text("analytics", has_reports).await, "false");
}

#[tokio::test]
async fn a_shop_runs_in_one_database_without_roles() {
    let mut server = Server::start().await;
    server.execute("postgres", "CREATE ROLE tenant LOGIN PASSWORD 'tenant'").await;
    server.execute("postgres", "CREATE DATABASE rented OWNER tenant").await;
    let tenant = server.login("tenant", "tenant", "rented");
    let owner = [("DATABASE_URL", tenant.as_str())];
    let printed = server.run("rented", UP, &owner);
    assert!(
        printed.contains("no database roles of their own") && printed.contains("no database of their own"),
        "{printed}"
    );
    let own = server.login("prost_orders", "one", "rented");
    let refusal = server.refusal("rented", &[owner[0], ("ORDERS_DATABASE_URL", &own)]);
    assert!(refusal.contains("Unset ORDERS_DATABASE_URL"), "{refusal}");

    // Rights that the owner gets later do not change the layout.
    server.execute("postgres", "ALTER ROLE tenant CREATEROLE CREATEDB").await;
    server.run("rented", UP, &owner);
    server.execute("postgres", "ALTER ROLE tenant NOCREATEROLE NOCREATEDB").await;
    let place = ["psql", "--service", "analytics", "--", "-Atc", "SELECT user, current_database(), current_schema()"];
    assert_eq!(server.run("rented", &place, &owner), "tenant|rented|analytics");

    let shop = &mut server.template;
    shop.change_setting("DATABASE_URL", Some(&tenant));
    shop.start("all");
    shop.ready().await;
    let product = shop.client().signed_in(service::Role::Admin).create_product("Sencha", "5.00", 3).await;
    let shopper = shop.client().signed_in(service::Role::User);
    let order = shopper.checkout(&shopper.cart_with(&product, 1).await, "pm_card_visa").await;
    let limit = std::time::Duration::from_secs(60);
    shopper.order_in(&order, &["CONFIRMED"], limit).await;
    testkit::eventually(limit, || async {
        let found = server.text("rented", "SELECT (count(*) > 0)::text FROM analytics.facts").await;
        if found == "true" { Ok(()) } else { Err("no reports yet".to_owned()) }
    })
    .await;
    server.run("rented", &["analytics", "rebuild"], &owner);
}

#[tokio::test]
async fn an_unrelated_database_and_role_are_left_alone() {
    let server = Server::start().await;
    for sql in ["CREATE DATABASE prost", "CREATE DATABASE analytics", "CREATE ROLE prost_cart LOGIN"] {
        server.execute("postgres", sql).await;
    }
    server
        .execute("analytics", "CREATE TABLE visits (id integer); CREATE TABLE schema_migrations (version text)")
        .await;
    let state = "SELECT concat((SELECT datacl FROM pg_database WHERE datname = current_database()),
                     (SELECT nspacl FROM pg_namespace WHERE nspname = 'public'),
                     (SELECT array_agg(concat(relname, relacl) ORDER BY relname) FROM pg_class
                      WHERE relnamespace = 'public'::regnamespace),
                     (SELECT count(*) FROM pg_shdepend WHERE refobjid = 'prost_cart'::regrole))";
    let before = server.text("analytics", state).await;
    for _ in 0..2 {
        server.run("prost", UP, &[]);
    }
    assert_eq!(server.text("analytics", state).await, before);
    assert_eq!(server.names("prost"), "prost_prost_analytics|prost_analytics");
}

#[tokio::test]
async fn existing_shops_keep_the_names_that_they_share_but_not_their_webhooks() {
    let mut server = Server::start().await;
    // Without a recorded prefix, as earlier releases leave their databases.
    let (queues, reports) = (messaging::migrations().expect("valid"), analytics::migrations().expect("valid"));
    for (database, migrations) in [("prost", &queues), ("staging", &queues), ("analytics", &reports)] {
        server.execute("postgres", &format!("CREATE DATABASE {database}")).await;
        let owner = connect(&server.postgres.url(database)).await;
        migrate::up(&owner, std::slice::from_ref(migrations)).await.expect("migrate");
    }
    let login = server.login("prost_orders", "one", "prost");
    server.run("prost", UP, &[("ORDERS_DATABASE_URL", &login)]);
    let refusal =
        server.refusal("staging", &[("ORDERS_DATABASE_URL", &server.login("prost_orders", "two", "staging"))]);
    assert!(refusal.contains("use the role too: prost"), "{refusal}");
    connect(&login).await.batch_execute("SELECT FROM orders.orders").await.expect("the first shop still logs in");
    for shop in ["prost", "staging"] {
        assert_eq!(server.names(shop), "prost_analytics|analytics");
    }
    let doctor = server.try_run("staging", &["doctor"], &[]);
    let printed = String::from_utf8_lossy(&doctor.stdout);
    assert!(printed.contains("the roles also have privileges in prost"), "{printed}");

    // Each shop has a webhook from 0.2.0, which names only its creator.
    let receiver = server.template.url("gateway");
    for shop in ["prost", "staging"] {
        let (admin, webhook) = (Uuid::now_v7(), Uuid::now_v7());
        let account = format!(
            "INSERT INTO users.users (id, email, username, password_hash) VALUES ('{admin}', 'a@b.test', 'a', '')"
        );
        server.execute(shop, &account).await;
        let created = format!(
            "INSERT INTO webhooks (id, url, events, enabled, secret)
                 VALUES ('{webhook}', '{receiver}/{shop}', '{{product.created}}', true, 'whsec_c2VjcmV0');
             INSERT INTO operator_acts (id, actor, action, subject_id, outcome)
                 VALUES ('{webhook}', 'user:{admin}', 'webhook.create', '{webhook}', 'done')"
        );
        server.execute("analytics", &created).await;
    }
    for shop in ["prost", "staging"] {
        server.run(shop, UP, &[]);
    }
    let foreign = server.text("analytics", "SELECT id::text FROM webhooks WHERE shop = 'prost'").await;
    let (staging, own) = (server.postgres.url("staging"), format!("{receiver}/staging"));
    let shop = &mut server.template;
    shop.change_setting("DATABASE_URL", Some(&staging));
    shop.start("all");
    shop.ready().await;
    let admin = shop.client().signed_in(service::Role::Admin);
    assert_eq!(admin.graphql("{ webhooks { url } }", json!({})).await, json!({"webhooks": [{"url": own}]}));
    assert!(admin.try_mutate("DeleteWebhook", "__typename", json!({"id": foreign})).await.is_err());
    admin.create_product("Sencha", "5.00", 3).await;
    let recipients =
        "SELECT coalesce(string_agg(url, ' '), '') FROM webhook_deliveries JOIN webhooks w ON w.id = webhook_id";
    testkit::eventually(std::time::Duration::from_secs(60), || async {
        let found = server.text("analytics", recipients).await;
        if found == own { Ok(()) } else { Err(format!("deliveries to: {found}")) }
    })
    .await;

    server.template.crash("all");
    server.run("staging", UP, &[("ANALYTICS_DATABASE_URL", &server.postgres.url("reports"))]);
    assert_eq!(server.text("reports", "SELECT string_agg(url, ' ') FROM webhooks").await, own);
    assert_eq!(server.text("reports", recipients).await, own);
    let labels = "SELECT shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = 'analytics'";
    assert!(server.text("analytics", labels).await.ends_with("staging (moved out)"));
}
