//! Tunable settings: timeouts, limits and retention periods. The services define the defaults.

use std::fmt::Display;
use std::str::FromStr;
use std::time::Duration;

use analytics::AnalyticsConfig;
use cart::CartConfig;
use database::maintenance::Retention;
use events::OrderDeleted;
use gateway::{DocumentLimits, WebSocketLimits};
use orders::OrdersConfig;
use payments::{PayPalConfig, PaymentsConfig, StripeConfig, StripeMode};
use products::{EventVersion, ProductsConfig, UploadBudget};
use secrets::Keyring;
use service::guarded_client::Hosts;
use service::{ConfigError, Env, Quota};
use shop_settings::{CurrentShop, Shop};
use users::UsersConfig;
use webhooks::WebhooksConfig;

use super::problems::ProblemsConfig;

/// Upper bound of ten years, in seconds. Larger values are mistakes and could overflow time arithmetic.
const LONGEST_S: u64 = 315_360_000;
/// Stored responses are not replayed after a day, so keeping them longer would only retain personal data.
const LONGEST_KEYS_H: i32 = 24;

/// Tunable settings of a process. Its methods read those of each service, which also needs the shop settings.
#[derive(Clone)]
pub struct Tunables {
    env: Env,
    /// Defaults of the shop settings.
    pub shop_defaults: Shop,
    /// The keys of stored secrets.
    pub keyring: Keyring,
    /// Whether the shop sends email. The services of a process share it.
    pub sends_email: mail::Enabled,
    /// The bucket of images, if they are not in the database.
    pub image_bucket: Option<storage::Bucket>,
    /// The limit on uploads, which products shares with continuous backup.
    pub upload_budget: UploadBudget,
    /// The addresses from which imports that this process starts may download.
    pub import_hosts: Hosts,
    /// Settings of webhooks.
    pub webhooks: WebhooksConfig,
    /// The list of problems, and its alerts.
    pub problems: ProblemsConfig,
    /// Retention periods of the tables that every service has.
    pub retention: Retention,
    /// HTTP request limits of every service.
    pub requests: Requests,
    /// GraphQL and WebSocket limits of the gateway.
    pub graphql: Graphql,
}

/// Time and size limits for HTTP requests.
#[derive(Debug, Clone)]
pub struct Requests {
    /// Requests that take longer get a 503 response.
    pub timeout: Duration,
    /// Maximum body size in bytes; larger bodies get a 413 response.
    pub body_bytes: usize,
}

/// Limits for GraphQL clients.
#[derive(Debug, Clone)]
pub struct Graphql {
    /// Limits on a document's depth, aliases and tokens.
    pub document: DocumentLimits,
    /// Maximum complexity of an operation.
    pub max_complexity: usize,
    /// Limits on a response's cost and size.
    pub response: gateway::ResponseLimits,
    /// WebSocket limits.
    pub websocket: WebSocketLimits,
}

impl Tunables {
    /// Reads all of them, and checks those that depend on each other.
    pub fn from_env(env: &Env) -> Result<Tunables, ConfigError> {
        let access = storage::Access::read(&|name| env.get(name));
        let open = |url: String| {
            storage::Bucket::open(&url, &access)
                .map_err(|error| ConfigError::invalid("IMAGES_TO", url, format!("a bucket: {error}")))
        };
        let tunables = Tunables {
            env: env.clone(),
            keyring: Keyring::from_env(env)?,
            sends_email: env.get("SMTP_URL").is_some().into(),
            image_bucket: env.get("IMAGES_TO").map(open).transpose()?,
            upload_budget: UploadBudget::default(),
            import_hosts: env
                .choice("PRODUCTS_IMAGE_HOSTS", &[("public", Hosts::Public), ("any", Hosts::Any)])?
                .unwrap_or_default(),
            webhooks: webhooks(env)?,
            problems: ProblemsConfig::from_env(env)?,
            shop_defaults: shop_defaults(env)?,
            retention: retention(env)?,
            requests: Requests {
                timeout: seconds(env, "REQUEST_TIMEOUT_S", Duration::from_secs(30))?,
                body_bytes: whole(env, "REQUEST_BODY_BYTES", 1024 * 1024, 1024)?,
            },
            graphql: graphql(env)?,
        };
        tunables.check()?;
        Ok(tunables)
    }

    /// Rejects combinations that could lose money, stock or a message's effect, or keep personal data needlessly.
    fn check(&self) -> Result<(), ConfigError> {
        let shop = CurrentShop::from(self.shop_defaults.clone());
        let (orders, payments) = (self.orders(&shop)?, self.payments(&shop)?);
        let _ = (self.users(&shop)?, self.cart(&shop)?, self.analytics(&shop)?);
        let (hold, payment) = (self.products(&shop)?.hold_for, orders.payment_deadline);
        less("ORDERS_PAYMENT_DEADLINE_S", payment, "PRODUCTS_HOLD_S", hold)?;
        less("PAYMENTS_CALL_TIMEOUT_S", payments.call_timeout, "PAYMENTS_LEASE_S", payments.lease)?;
        if self.retention.applied_days < self.retention.events_days {
            let found = self.retention.applied_days.to_string();
            let expected = format!("at least EVENTS_KEPT_DAYS ({})", self.retention.events_days);
            return Err(ConfigError::invalid("IDEMPOTENCY_RECORDS_KEPT_DAYS", found, expected));
        }
        if self.retention.keys_hours > LONGEST_KEYS_H {
            let found = self.retention.keys_hours.to_string();
            let expected = format!("at most {LONGEST_KEYS_H}: stored responses are not replayed after that");
            return Err(ConfigError::invalid("IDEMPOTENCY_KEYS_KEPT_H", found, expected));
        }
        if orders.compensation_delay > orders.compensation_delay_max {
            let found = orders.compensation_delay.as_secs().to_string();
            let expected = format!("at most ORDERS_UNDO_PATIENCE_MAX_S ({})", orders.compensation_delay_max.as_secs());
            return Err(ConfigError::invalid("ORDERS_UNDO_PATIENCE_S", found, expected));
        }
        Ok(())
    }

    /// Returns the configuration of users.
    pub fn users(&self, shop: &CurrentShop) -> Result<UsersConfig, ConfigError> {
        let (keyring, sends_email) = (self.keyring.clone(), self.sends_email.clone());
        Ok(UsersConfig { keyring, sends_email, ..UsersConfig::from_env(&self.env, shop.clone())? })
    }

    /// Returns the configuration of products.
    pub fn products(&self, shop: &CurrentShop) -> Result<ProductsConfig, ConfigError> {
        let env = &self.env;
        let default = ProductsConfig::new(shop.clone());
        Ok(ProductsConfig {
            shop: default.shop,
            hold_for: seconds(env, "PRODUCTS_HOLD_S", default.hold_for)?,
            overdue_grace: seconds(env, "PRODUCTS_HOLD_GRACE_S", default.overdue_grace)?,
            sweep_interval: seconds(env, "PRODUCTS_SWEEP_S", default.sweep_interval)?,
            picture_grace: seconds(env, "PRODUCTS_PICTURE_GRACE_S", default.picture_grace)?,
            image_bucket: self.image_bucket.clone(),
            upload_budget: self.upload_budget.clone(),
            event_version: env
                .choice("PRODUCTS_EVENT_VERSION", &[("1", EventVersion::V1), ("2", EventVersion::V2)])?
                .unwrap_or(default.event_version),
        })
    }

    /// Returns the configuration of cart.
    pub fn cart(&self, shop: &CurrentShop) -> Result<CartConfig, ConfigError> {
        let env = &self.env;
        const VIES_URL: &str = "https://ec.europa.eu/taxation_customs/vies/rest-api/check-vat-number";
        let default = CartConfig::new(shop.clone());
        let vies_url: Option<reqwest::Url> = env.parse("CART_VIES_URL", "a URL")?;
        Ok(CartConfig {
            apps: self.apps(),
            abandoned_after: seconds(env, "CART_ABANDONED_AFTER_S", default.abandoned_after)?,
            sweep_every: seconds(env, "CART_SWEEP_S", default.sweep_every)?,
            checkout_overdue_after: seconds(env, "CART_CHECKOUT_OVERDUE_S", default.checkout_overdue_after)?,
            kept_days: whole(env, "CART_KEPT_DAYS", default.kept_days, 1)?,
            wrong_codes: whole(env, "CART_WRONG_CODES", default.wrong_codes, 1)?,
            wrong_codes_window: seconds(env, "CART_WRONG_CODES_WINDOW_S", default.wrong_codes_window)?,
            vies_url: Some(vies_url.map_or_else(|| VIES_URL.to_owned(), String::from)),
            ..default
        })
    }

    /// Returns the configuration of orders.
    pub fn orders(&self, shop: &CurrentShop) -> Result<OrdersConfig, ConfigError> {
        let env = &self.env;
        let (default, addresses) = (OrdersConfig::new(shop.clone()), "ORDERS_ADDRESSES_KEPT_DAYS");
        Ok(OrdersConfig {
            shop: default.shop,
            reservation_deadline: seconds(env, "ORDERS_RESERVATION_DEADLINE_S", default.reservation_deadline)?,
            payment_deadline: seconds(env, "ORDERS_PAYMENT_DEADLINE_S", default.payment_deadline)?,
            compensation_delay: seconds(env, "ORDERS_UNDO_PATIENCE_S", default.compensation_delay)?,
            compensation_delay_max: seconds(env, "ORDERS_UNDO_PATIENCE_MAX_S", default.compensation_delay_max)?,
            addresses_kept_days: env.get(addresses).map(|_| whole(env, addresses, 1, 1)).transpose()?,
            kept_days: orders_kept_days(env)?,
            watch_interval: seconds(env, "ORDERS_WATCH_INTERVAL_S", default.watch_interval)?,
            reconcile_interval: seconds(env, "ORDERS_RECONCILE_INTERVAL_S", default.reconcile_interval)?,
            hearing_time: default.hearing_time,
            declines: Quota {
                limit: whole(env, "ORDERS_DECLINES_PER_NETWORK", default.declines.limit, 1)?,
                window: seconds(env, "ORDERS_DECLINES_WINDOW_S", default.declines.window)?,
            },
            issues_invoices: true,
            sends_email: self.sends_email.clone(),
        })
    }

    /// Returns the configuration of payments.
    pub fn payments(&self, shop: &CurrentShop) -> Result<PaymentsConfig, ConfigError> {
        let env = &self.env;
        // Every command refuses a provider's invalid settings, before it changes anything.
        let has_live_key = StripeConfig::from_env(env)?.is_some_and(|stripe| stripe.mode == StripeMode::Live);
        if PayPalConfig::from_env(env)?.is_some_and(|paypal| has_live_key && !paypal.live) {
            let expected = "live beside a live Stripe key, because the sandbox lets anyone order without paying";
            return Err(ConfigError::invalid("PAYPAL_MODE", "sandbox".to_owned(), expected));
        }
        let default = PaymentsConfig::new(shop.clone());
        Ok(PaymentsConfig {
            apps: self.apps(),
            concurrency: whole(env, "PAYMENTS_CONCURRENCY", default.concurrency, 1)?,
            call_timeout: seconds(env, "PAYMENTS_CALL_TIMEOUT_S", default.call_timeout)?,
            lease: seconds(env, "PAYMENTS_LEASE_S", default.lease)?,
            sweep: seconds(env, "PAYMENTS_SWEEP_S", default.sweep)?,
            shop_url: mail::shop_url(env).ok(),
            backend_url: mail::backend_url(env)?,
            ..default
        })
    }

    /// Returns the configuration of analytics.
    pub fn analytics(&self, shop: &CurrentShop) -> Result<AnalyticsConfig, ConfigError> {
        let env = &self.env;
        let default = AnalyticsConfig::new(shop.clone());
        Ok(AnalyticsConfig {
            shop: default.shop,
            abandoned_after: seconds(env, "ANALYTICS_ABANDONED_AFTER_S", default.abandoned_after)?,
        })
    }

    fn apps(&self) -> apps::AppsConfig {
        apps::AppsConfig { hosts: self.webhooks.hosts, keyring: self.keyring.clone() }
    }
}

fn shop_defaults(env: &Env) -> Result<Shop, ConfigError> {
    let default = Shop::default();
    Ok(Shop { currency: env.parse_or("CART_CURRENCY", default.currency, "a currency code, e.g. EUR")?, ..default })
}

fn orders_kept_days(env: &Env) -> Result<Option<i32>, ConfigError> {
    let (variable, least, most) = ("ORDERS_KEPT_DAYS", OrderDeleted::EARLIEST_DAYS, 36_500);
    let expected = format!("a whole number from {least} to {most}, or unset to keep orders forever");
    match env.parse::<i32>(variable, &expected)? {
        Some(days) if !(least..=most).contains(&days) => {
            Err(ConfigError::invalid(variable, days.to_string(), expected))
        }
        days => Ok(days),
    }
}

fn webhooks(env: &Env) -> Result<WebhooksConfig, ConfigError> {
    let default = WebhooksConfig::default();
    let allows_private = env.parse_or("WEBHOOKS_ALLOW_PRIVATE", false, "true or false")?;
    Ok(WebhooksConfig {
        hosts: if allows_private { Hosts::Any } else { Hosts::Public },
        max_webhooks: env.parse_or("WEBHOOKS_MAX", default.max_webhooks, "a number from 0 to 65535")?,
    })
}

fn retention(env: &Env) -> Result<Retention, ConfigError> {
    let default = Retention::default();
    Ok(Retention {
        events_days: whole(env, "EVENTS_KEPT_DAYS", default.events_days, 1)?,
        applied_days: whole(env, "IDEMPOTENCY_RECORDS_KEPT_DAYS", default.applied_days, 1)?,
        keys_hours: whole(env, "IDEMPOTENCY_KEYS_KEPT_H", default.keys_hours, 1)?,
        acts_days: whole(env, "OPERATOR_ACTS_KEPT_DAYS", default.acts_days, 1)?,
    })
}

fn graphql(env: &Env) -> Result<Graphql, ConfigError> {
    let (document, websocket) = (DocumentLimits::default(), WebSocketLimits::default());
    let response = gateway::ResponseLimits::default();
    Ok(Graphql {
        document: DocumentLimits {
            max_depth: whole(env, "GRAPHQL_MAX_DEPTH", document.max_depth, 1)?,
            max_aliases: whole(env, "GRAPHQL_MAX_ALIASES", document.max_aliases, 0)?,
            max_tokens: whole(env, "GRAPHQL_MAX_TOKENS", document.max_tokens, 1)?,
        },
        max_complexity: whole(env, "GRAPHQL_MAX_COMPLEXITY", gateway::MAX_COMPLEXITY, 1)?,
        response: gateway::ResponseLimits {
            max_cost: whole(env, "GRAPHQL_MAX_COST", response.max_cost, 1)?,
            max_bytes: whole(env, "GRAPHQL_MAX_RESPONSE_BYTES", response.max_bytes, 1024)?,
        },
        websocket: WebSocketLimits {
            max_connections: whole(env, "WEBSOCKET_MAX_CONNECTIONS", websocket.max_connections, 1)?,
            max_operations: whole(env, "WEBSOCKET_MAX_OPERATIONS", websocket.max_operations, 1)?,
            ..websocket
        },
    })
}

fn seconds(env: &Env, variable: &str, default: Duration) -> Result<Duration, ConfigError> {
    whole(env, variable, default.as_secs(), 1).map(Duration::from_secs)
}

/// Reads a whole number from `least` to `LONGEST_S`.
pub(super) fn whole<T>(env: &Env, variable: &str, default: T, least: u64) -> Result<T, ConfigError>
where
    T: FromStr + TryInto<u64> + Copy + Display,
{
    let expected = format!("a whole number from {least} to {LONGEST_S}");
    let value = env.parse_or(variable, default, &expected)?;
    match value.try_into() {
        Ok(number) if (least..=LONGEST_S).contains(&number) => Ok(value),
        Ok(_) | Err(_) => Err(ConfigError::invalid(variable, value.to_string(), expected)),
    }
}

fn less(shorter: &str, short: Duration, longer: &str, long: Duration) -> Result<(), ConfigError> {
    if short < long {
        return Ok(());
    }
    let expected = format!("less than {longer} ({})", long.as_secs());
    Err(ConfigError::invalid(shorter, short.as_secs().to_string(), expected))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(variables: &[(&str, &str)]) -> String {
        Tunables::from_env(&Env::map(variables.iter().copied())).err().expect("refused").to_string()
    }

    #[test]
    fn the_payment_deadline_must_be_shorter_than_the_stock_reservation() {
        let error = refusal(&[("ORDERS_PAYMENT_DEADLINE_S", "3600")]);
        assert_eq!(
            error,
            r#"ORDERS_PAYMENT_DEADLINE_S="3600" is not valid; expected less than PRODUCTS_HOLD_S (3600)"#
        );
        let error = refusal(&[("PRODUCTS_HOLD_S", "600")]);
        assert!(error.starts_with("ORDERS_PAYMENT_DEADLINE_S"), "{error}");
        let both = [("PRODUCTS_HOLD_S", "7200"), ("ORDERS_PAYMENT_DEADLINE_S", "3600")];
        let tunables = Tunables::from_env(&Env::map(both)).expect("valid");
        let shop = Shop::default().into();
        assert_eq!(tunables.products(&shop).unwrap().hold_for, Duration::from_secs(7200));
        assert_eq!(tunables.orders(&shop).unwrap().payment_deadline, Duration::from_secs(3600));
    }

    #[test]
    fn related_settings_are_checked_against_each_other() {
        assert!(refusal(&[("PAYMENTS_CALL_TIMEOUT_S", "15")]).contains("PAYMENTS_LEASE_S (15)"));
        assert!(refusal(&[("EVENTS_KEPT_DAYS", "31")]).starts_with("IDEMPOTENCY_RECORDS_KEPT_DAYS"));
        assert!(refusal(&[("ORDERS_UNDO_PATIENCE_S", "301")]).contains("ORDERS_UNDO_PATIENCE_MAX_S (300)"));
    }

    #[test]
    fn idempotency_keys_are_kept_for_at_most_a_day() {
        let error = refusal(&[("IDEMPOTENCY_KEYS_KEPT_H", "25")]);
        assert!(error.starts_with("IDEMPOTENCY_KEYS_KEPT_H=\"25\"") && error.contains("at most 24"), "{error}");
        for hours in ["24", "1"] {
            Tunables::from_env(&Env::map([("IDEMPOTENCY_KEYS_KEPT_H", hours)])).expect("a day or less");
        }
    }

    #[test]
    fn the_default_currency_can_be_set() {
        let tunables = Tunables::from_env(&Env::map([("CART_CURRENCY", "CHF")])).expect("a currency");
        assert_eq!(tunables.shop_defaults.currency.code(), "CHF");
    }

    #[test]
    fn malformed_and_out_of_range_values_are_refused() {
        for (variable, value) in [
            ("PRODUCTS_HOLD_S", "0"),
            ("CART_ABANDONED_AFTER_S", "-1"),
            ("CART_ABANDONED_AFTER_S", "7 days"),
            ("CART_CURRENCY", "euro"),
            ("EVENTS_KEPT_DAYS", "9999999999"),
            ("GRAPHQL_MAX_DEPTH", "0"),
            ("ORDERS_KEPT_DAYS", "364"),
            ("REQUEST_TIMEOUT_S", "315360001"),
        ] {
            let error = refusal(&[(variable, value)]);
            assert!(error.starts_with(&format!("{variable}=\"{value}\"")), "{error}");
        }
    }
}
