//! Tests of reading and validating environment variables.

use std::collections::{BTreeMap, BTreeSet};

use super::*;

const OWNER: (&str, &str) = ("DATABASE_URL", "postgres://me@localhost/prost");
const ORDERS: (&str, &str) = ("ORDERS_DATABASE_URL", "postgres://prost_orders:pw@localhost/prost");
const BROKER: (&str, &str) = ("AMQP_URL", "amqp://me:pw@localhost:5672/shop");

fn only(variables: &[(&str, &str)]) -> Result<Settings, Error> {
    let secret = [("JWT_SECRET", "0123456789abcdef0123456789abcdef")];
    Settings::new(Env::map(secret.iter().chain(variables).map(|(name, value)| (*name, *value))))
}

fn settings(more: &[(&str, &str)]) -> Result<Settings, Error> {
    only(&[&[OWNER], more].concat())
}

/// Returns the error for a setting that these services need but lack, if any.
fn missing(variables: &[(&str, &str)], services: &[ServiceName]) -> Option<String> {
    only(variables).unwrap().check_serving(services).err().map(|error| error.to_string())
}

#[test]
fn a_service_on_rabbitmq_needs_only_its_own_database_login() {
    use ServiceName::{Analytics, Gateway, Orders, Users};
    assert_eq!(missing(&[ORDERS, BROKER], &[Orders]), None);
    assert_eq!(missing(&[BROKER], &[Gateway]), None);
    assert_eq!(missing(&[OWNER], &ServiceName::ALL), None);
    assert_eq!(missing(&[OWNER, ORDERS, BROKER], &ServiceName::ALL), None);
    for (variables, services, named) in [
        (&[ORDERS, BROKER][..], &[Orders, Users][..], "USERS_DATABASE_URL"),
        (&[BROKER], &[Analytics], "ANALYTICS_DATABASE_URL"),
        (&[ORDERS], &[Orders], "AMQP_URL"),
        (&[], &[Gateway], "AMQP_URL"),
    ] {
        let error = missing(variables, services).unwrap_or_else(|| panic!("no error for {services:?}"));
        assert!(error.starts_with("DATABASE_URL is not set") && error.contains(named), "{error}");
    }
    let error = only(&[BROKER]).unwrap().owner_url().unwrap_err().to_string();
    assert!(error.starts_with("DATABASE_URL is not set"), "{error}");
}

#[test]
fn queues_use_a_services_own_login_if_it_is_for_the_same_database() {
    let separate = ("CART_DATABASE_URL", "postgres://prost_cart:pw@elsewhere/cart");
    let settings = settings(&[ORDERS, separate]).unwrap();
    let login = |service| settings.messages_login(service).unwrap();
    assert_eq!(login(ServiceName::Orders).url, ORDERS.1);
    assert_eq!(login(ServiceName::Cart).url, OWNER.1, "cart's own login is for another database");
    assert_eq!(login(ServiceName::Gateway).service, "gateway");
    assert!(settings.shares_owner_database(ServiceName::Orders));
    assert!(!settings.shares_owner_database(ServiceName::Cart));
}

#[test]
fn the_error_for_an_invalid_url_names_the_variable_but_not_the_password() {
    for variable in ["DATABASE_URL", "ORDERS_DATABASE_URL", "GATEWAY_DATABASE_URL", "AMQP_URL", "REDIS_URL"] {
        for value in ["http://me:s3cret@host", "s3cret", "amqp://me:s3cret@host:port", "host:5672"] {
            let error = only(&[(variable, value)]).err().unwrap_or_else(|| panic!("{variable}={value} was accepted"));
            let error = error.to_string();
            assert!(error.contains(variable) && !error.contains("s3cret"), "{error}");
        }
    }
}

#[test]
fn replacing_the_database_name_keeps_the_rest_of_the_url() {
    for (url, other) in [
        ("postgres://me:pw@host:5432/prost", "postgres://me:pw@host:5432/analytics"),
        ("postgres://me@host/prost?sslmode=disable", "postgres://me@host/analytics?sslmode=disable"),
        ("postgres://host", "postgres://host/analytics"),
    ] {
        assert_eq!(with_database_name(url, "analytics"), other);
    }
}

#[test]
fn tls_parameters_are_validated_and_ignored_when_comparing_databases() {
    let url = "postgres://me@host/prost?sslmode=verify-full&sslrootcert=system";
    let settings = only(&[("DATABASE_URL", url), ("ORDERS_DATABASE_URL", "postgres://orders@host/prost")]).unwrap();
    assert!(settings.shares_owner_database(ServiceName::Orders));
    let error = only(&[("DATABASE_URL", "postgres://me:s3cret@host/prost?sslmode=verify-ca")]).err().unwrap();
    assert!(error.to_string().contains("sslrootcert") && !error.to_string().contains("s3cret"), "{error}");
}

#[test]
fn paypals_sandbox_is_refused_beside_a_live_stripe_key() {
    for (key, mode, is_refused) in
        [("sk_live_a", "sandbox", true), ("sk_live_a", "live", false), ("sk_test_a", "sandbox", false)]
    {
        let variables = [
            ("STRIPE_SECRET_KEY", key),
            ("PAYPAL_CLIENT_ID", "a"),
            ("PAYPAL_CLIENT_SECRET", "b"),
            ("PAYPAL_MODE", mode),
        ];
        assert_eq!(settings(&variables).is_err(), is_refused, "{key} {mode}");
    }
}

#[test]
fn a_secret_key_enables_stripe_and_invalid_stripe_settings_are_refused() {
    assert!(settings(&[]).unwrap().stripe().unwrap().is_none());
    let (key, secret) = (("STRIPE_SECRET_KEY", "sk_test_s3cret"), ("STRIPE_WEBHOOK_SECRET", "whsec_s3cret"));
    let settings_of = |variables: &[(&str, &str)]| settings(variables).map_err(|error| error.to_string());
    let both = settings_of(&[key, secret]).unwrap();
    let stripe = both.stripe().unwrap().unwrap();
    assert!(stripe.webhook_secret.is_some() && !format!("{stripe:?}").contains("s3cret"));
    for (variables, named) in
        [(vec![secret], "STRIPE_SECRET_KEY"), (vec![key, ("STRIPE_API_BASE", "s3cret")], "STRIPE_API_BASE")]
    {
        let error = settings_of(&variables).err().unwrap();
        assert!(error.starts_with(named) && !error.contains("s3cret"), "{error}");
    }
}

#[test]
fn email_needs_an_smtp_server_a_sender_and_the_shop_url() {
    let server = ("SMTP_URL", "smtps://me:s3cret@mail.example.org");
    let (from, shop) = (("MAIL_FROM", "Tea <tea@example.org>"), ("SHOP_URL", "https://example.org"));
    let none = settings(&[from, shop]).unwrap();
    assert!(none.mail().unwrap().is_none() && !none.tunables.sends_email.get());
    let all = settings(&[server, from, shop]).unwrap();
    assert!(all.mail().unwrap().is_some() && all.tunables.sends_email.get());
    for (variables, named) in [
        (&[server, shop][..], "MAIL_FROM"),
        (&[server, from], "SHOP_URL"),
        (&[server, shop, ("MAIL_FROM", "Tea")], "MAIL_FROM"),
        (&[server, from, ("SHOP_URL", "example.org")], "SHOP_URL"),
        (&[("SMTP_URL", "mail:s3cret@example.org")], "SMTP_URL"),
        (&[server, from, shop, ("MAIL_TEMPLATES", "/nowhere")], "MAIL_TEMPLATES"),
    ] {
        let error = settings(variables).err().unwrap_or_else(|| panic!("{variables:?} was accepted")).to_string();
        assert!(error.starts_with(named) && !error.contains("s3cret"), "{error}");
    }
}

#[test]
fn the_error_for_an_invalid_value_names_the_variable() {
    for (variable, value) in [
        ("PORT", "http"),
        ("PORT", "0"),
        ("PORT", "65535"),
        ("ORDERS_PORT", "-1"),
        ("DATABASE_POOL_MAX", "many"),
        ("DATABASE_POOL_MAX", "0"),
        ("JWT_SECRET", "short"),
        ("CART_DATABASE_URL", "mysql://nope"),
        ("REDIS_URL", "memcached://localhost"),
    ] {
        let error = settings(&[(variable, value)]).err().unwrap_or_else(|| panic!("{variable}={value} was accepted"));
        assert!(error.to_string().contains(variable), "{error}");
    }
}

#[test]
fn default_pools_leave_room_for_a_second_replica() {
    let on_postgres = only(&[("DATABASE_URL", "postgres://me@host/prost")]).unwrap();
    let on_rabbit = only(&[("DATABASE_URL", "postgres://me@host/prost"), ("AMQP_URL", "amqp://me:pw@host/")]).unwrap();
    assert_eq!(on_postgres.most_connections(&ServiceName::ALL, 97).unwrap(), 44);
    assert_eq!(on_rabbit.most_connections(&ServiceName::ALL, 97).unwrap(), 43);
    let sizes = |settings: &Settings, slots| {
        let limits = settings.fitted_pool_limits(ServiceName::Cart, slots).unwrap();
        (limits.warm, limits.max)
    };
    assert_eq!([20, 97, 497].map(|slots| sizes(&on_postgres, slots)), [(1, 5), (1, 6), (5, 25)]);
    assert_eq!(sizes(&only(&[("DATABASE_POOL_MAX", "25")]).unwrap(), 97), (5, 25));
}

#[test]
fn the_replicas_that_compose_offers_fit_its_connections() {
    let number_after = |text: &str, start: &str| -> usize {
        text.split_once(start).unwrap().1.split(|c: char| !c.is_ascii_digit()).next().unwrap().parse().unwrap()
    };
    // PostgreSQL reserves 3, and the backup and admin containers need 5.
    let slots = number_after(include_str!("../../../../../deploy/compose.yaml"), "max_connections=") - 3;
    let example = include_str!("../../../../../deploy/.env.example");
    let smaller = number_after(example, "with DATABASE_POOL_MAX=").to_string();
    for (pool, offer) in [("", "# at most "), (smaller.as_str(), "and at most ")] {
        let settings = only(&[ORDERS, BROKER, ("DATABASE_POOL_MAX", pool)]).unwrap();
        let with_analytics = number_after(example, offer) + 1;
        let needed = with_analytics * settings.most_connections(&[ServiceName::Orders], slots).unwrap() + 5;
        assert!(needed <= slots, "{with_analytics} processes need {needed} of {slots} connections");
    }
}

#[test]
fn a_services_own_variable_overrides_the_shared_one() {
    let settings = settings(&[("DATABASE_POOL_MAX", "9"), ("CART_DATABASE_POOL_MAX", "3"), ("PORT", "9000")]).unwrap();
    assert_eq!(settings.pool_limits(ServiceName::Cart).unwrap().max, 3);
    assert_eq!(settings.pool_limits(ServiceName::Users).unwrap().max, 9);
    assert_eq!(settings.port(ServiceName::Orders).unwrap(), 9004);
}

#[test]
fn a_service_with_its_own_login_to_the_broker_declares_its_own_queues_only() {
    let own = ("CART_AMQP_URL", "amqp://prost_cart:pw@localhost:5672/shop");
    let settings = settings(&[BROKER, own]).unwrap();
    let declares = |service| match settings.messages(service) {
        Messages::Rabbit(config) => Some((config.url, config.declares)),
        Messages::Postgres => None,
    };
    assert_eq!(declares(ServiceName::Cart), Some((own.1.to_owned(), Declares::OwnQueues)));
    assert_eq!(declares(ServiceName::Orders), Some((BROKER.1.to_owned(), Declares::Everything)));
    let error =
        missing(&[OWNER, own], &[ServiceName::Cart, ServiceName::Orders]).expect("mixed transports are refused");
    assert!(error.starts_with("ORDERS_AMQP_URL is not set"), "{error}");
    assert_eq!(missing(&[OWNER, own], &[ServiceName::Cart]), None);
}

#[test]
fn an_unknown_variable_causes_a_warning() {
    for (name, value) in [
        ("ORDERS_PAYMENT_DEADLINE", "s3cret"),
        ("JWT_SECRET_OLD", "s3cret"),
        ("SMTP_PASSWORD", "s3cret"),
        ("STRIPE_PUBLISHABLE_KEY", "s3cret"),
        ("SHOP_URL", "shop.test"),
        ("PROST_SERVICE_HOST", "10.0.0.7"),
        ("PROST_PORT", "tcp://10.0.0.7:80"),
        ("ORDERS_PORT", "tcp://10.0.0.7:80"),
    ] {
        let settings = settings(&[(name, value)]).unwrap();
        let warnings = settings.warnings();
        assert!(matches!(&warnings[..], [only] if only.starts_with(name) && !only.contains(value)), "{warnings:?}");
        assert_eq!(settings.port(ServiceName::Orders).unwrap(), 8084);
    }
    let others = [("SOMEBODY_ELSES", "x"), ("CART_SERVICE_HOST", "10.0.0.7"), ("CART_PORT", "80")];
    assert!(settings(&others).unwrap().warnings().is_empty());
}

#[test]
fn a_password_in_the_wrong_part_of_a_url_is_refused_and_not_shown() {
    for (variable, scheme) in [
        ("DATABASE_URL", "postgres"),
        ("CART_DATABASE_URL", "postgres"),
        ("AMQP_URL", "amqp"),
        ("CART_AMQP_URL", "amqps"),
        ("REDIS_URL", "redis"),
        ("SMTP_URL", "smtp"),
        ("SHOP_URL", "https"),
        ("USERS_URL", "http"),
        ("STRIPE_API_BASE", "https"),
        ("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http"),
        ("CORS_ALLOWED_ORIGINS", "ftp"),
        ("HOST", "http"),
        ("PORT", "http"),
    ] {
        for rest in [
            "me:pw@one/0,SCHEME://me:s3cret@two/0",
            "me:pw@one:1,SCHEME://me:s3cret@two:1",
            "me:pw@one/0 SCHEME://me:s3cret@two/0",
            "me:pw@one/0;me:s3cret@two/0",
            "me:pw@one/0&password=s3cret",
        ] {
            let value = format!("SCHEME://{rest}").replace("SCHEME", scheme);
            let variables = [(variable, value.as_str()), ("STRIPE_SECRET_KEY", "sk_test_key")];
            let error = only(&variables).err().unwrap_or_else(|| panic!("{variable}={value} was accepted"));
            let error = error.to_string();
            assert!(error.starts_with(variable) && !error.contains("s3cret"), "{error}");
        }
    }
    for (variable, value) in [
        ("AMQP_URL", "amqp://me:12/s3cret@host"),
        ("DATABASE_URL", "postgres://me:p@s3cret@host/prost"),
        ("DATABASE_URL", "postgres://me%3As3cret@host/prost"),
    ] {
        assert!(only(&[(variable, value)]).is_err_and(|error| !error.to_string().contains("s3cret")), "{value}");
    }
    for (variable, value) in [
        ("AMQP_URL", "amqp://me:a,b%2F@host:5672/shop@eu?heartbeat=5"),
        ("AMQP_URL", "amqps://me:pw@one:5671,two,three:5671/shop"),
        ("DATABASE_URL", "postgres://me%40server:a/b@one:5432,two:5432/prost"),
        ("DATABASE_URL", "host=one user=me password=a:b@c"),
        ("REDIS_URL", "redis+unix:///run/redis.sock?pass=a:b@c"),
    ] {
        assert!(only(&[(variable, value)]).is_ok(), "{value}");
    }
}

#[test]
fn servers_are_compared_by_host_and_port() {
    assert!(same_server("postgres://a:b@host/prost", "postgres://c@host:5432/analytics"));
    assert!(!same_server("postgres://a@host/prost", "postgres://a@host:5433/prost"));
    assert!(!same_server("postgres://a@host/prost", "postgres://a@other/prost"));
}

/// The documented variables, with their defaults. `<SERVICE>` is expanded to every service.
fn documented() -> BTreeMap<String, String> {
    let text = include_str!("../../../../../docs/reference/configuration.md");
    let mut variables = BTreeMap::new();
    for row in text.lines().filter(|line| line.starts_with("| `")) {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        for name in cells[1].split(',').map(|name| name.trim().trim_matches('`')) {
            match name.strip_prefix("<SERVICE>_") {
                None => {
                    variables.insert(name.to_owned(), cells[2].to_owned());
                }
                Some(rest) => {
                    variables.extend(ServiceName::ALL.map(|service| (variable(service, rest), cells[2].to_owned())))
                }
            }
        }
    }
    variables
}

#[test]
fn the_documentation_lists_exactly_the_variables_that_are_read() {
    let settings = settings(&[]).unwrap();
    let mut read = settings.env.asked();
    read.extend(["NO_COLOR", "PROST_DATA_DIR"].map(str::to_owned)); // read by the command line and by terminals
    let documented: BTreeSet<String> = documented().into_keys().collect();
    let missing: Vec<&String> = read.difference(&documented).collect();
    let unread: Vec<&String> = documented.difference(&read).collect();
    assert!(
        missing.is_empty() && unread.is_empty(),
        "not in docs/reference/configuration.md: {missing:?}; never read: {unread:?}"
    );
}

#[test]
fn the_documented_defaults_match_the_code() {
    let skipped = ["RUST_LOG", "NO_COLOR", "PROST_DATA_DIR"];
    let set: Vec<(String, String)> = documented()
        .into_iter()
        .filter(|(name, default)| !default.is_empty() && !skipped.contains(&name.as_str()))
        .filter(|(name, _)| !name.ends_with("_PORT"))
        .collect();
    let variables: Vec<(&str, &str)> = set.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let (explicit, implied) = (settings(&variables).unwrap(), settings(&[]).unwrap());
    let values = |Settings { tunables: all, .. }: &Settings| {
        let shop = all.shop_defaults.clone().into();
        let services = (all.users(&shop), all.products(&shop), all.cart(&shop), all.orders(&shop), all.payments(&shop));
        let others = (all.import_hosts, all.webhooks, &all.problems, &all.retention, &all.requests, &all.graphql);
        format!("{services:?} {:?} {others:?}", all.analytics(&shop))
    };
    assert_eq!(values(&explicit), values(&implied));
    for service in ServiceName::ALL {
        assert_eq!(explicit.pool_limits(service).unwrap(), implied.pool_limits(service).unwrap());
        assert_eq!(explicit.port(service).unwrap(), implied.port(service).unwrap());
    }
    assert_eq!(explicit.host(), implied.host());
}
