//! Settings from environment variables, validated at startup. `docs/reference/configuration.md` lists them.

mod backups;
mod collector;
mod connections;
mod names;
mod problems;
mod tunables;
mod urls;

use std::net::IpAddr;
use std::num::NonZeroU16;
use std::time::Duration;

use database::{Login, PoolLimits, TlsOptions};
use mail::MailConfig;
use messaging::{Declares, RabbitConfig};
use payments::{PayPalConfig, StripeConfig};
use service::server::AppConfig;
use service::telemetry::LogFormat;
use service::{ConfigError, Env, Revocations, TokenKeys};

pub use self::backups::{BackupConfig, Destination, Recipients};
use users::backups::Recovery;
use users::connections::bucket::{Current, Installation};
use users_client::connections::{BACKEND_URL, ConsoleConnections, SHOP_URL, Variables};

use self::collector::Collector;
pub use self::connections::QUEUE_POOL;
pub use self::problems::ProblemsConfig;
use self::tunables::Tunables;
use super::error::Error;
use crate::service_name::ServiceName;

/// Validated settings of a process.
pub struct Settings {
    env: Env,
    owner_url: Option<String>,
    /// Shared by all token keys of the process.
    revocations: Revocations,
    /// The value of `DEMO` if it is unset.
    is_demo_by_default: bool,
    /// Timeouts, limits and retention periods of the services.
    pub tunables: Tunables,
    /// Decides which backups this process can take to a saved bucket.
    installation: Installation,
    /// The bucket that is saved in the console. The users service sets it for the scheduler.
    pub saved_bucket: Current,
    /// The state of continuous backup. The scheduler sets it for the users service.
    pub recovery: Recovery,
}

/// Message transport of a service.
pub enum Messages {
    /// Through PostgreSQL.
    Postgres,
    /// Through this broker.
    Rabbit(RabbitConfig),
}

const OWNER_URL: &str = "postgres://user:password@host:5432/prost";

impl Settings {
    /// Reads all variables and validates those that are set. A missing variable is reported when it is needed.
    pub fn new(env: Env) -> Result<Settings, Error> {
        let tunables = Tunables::from_env(&env)?;
        let settings = Settings {
            owner_url: env.get("DATABASE_URL"),
            env,
            revocations: Revocations::default(),
            is_demo_by_default: false,
            tunables,
            installation: Installation::Partial,
            saved_bucket: Current::default(),
            recovery: Recovery::default(),
        };
        settings.check_urls()?;
        for service in ServiceName::ALL {
            settings.port(service)?;
            settings.pool_limits(service)?;
        }
        settings.host();
        settings.role_prefix()?;
        settings.is_demo()?;
        settings.collector()?;
        settings.backups()?;
        settings.bucket_console()?;
        settings.mail()?;
        LogFormat::from_env(&settings.env)?;
        settings.env.get("RUST_LOG"); // checked where the log is started
        if settings.env.get("JWT_SECRET").is_some() || settings.env.get("JWT_SECRET_PREVIOUS").is_some() {
            settings.app(ServiceName::Gateway)?;
        }
        Ok(settings)
    }

    /// Returns a warning for each variable that looks like a setting but is ignored. It never contains the value.
    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = names::warnings(&self.env);
        if self.env.get("SHOP_URL").is_some() && mail::shop_url(&self.env).is_err() {
            warnings.push("SHOP_URL is not a URL such as https://shop.example.org, and is ignored".to_owned());
        }
        warnings
    }

    fn check_urls(&self) -> Result<(), Error> {
        let shared =
            ["AMQP_URL", "REDIS_URL", "SMTP_URL", "SHOP_URL", "STRIPE_API_BASE", "PAYPAL_API_BASE"].map(str::to_owned);
        let own =
            ServiceName::ALL.into_iter().flat_map(|service| ["URL", "AMQP_URL"].map(|name| variable(service, name)));
        for name in shared.into_iter().chain(own) {
            if self.env.get(&name).is_some_and(|url| urls::exposes_password(&url)) {
                return Err(ConfigError::secret(name, urls::EXPECTED).into());
            }
        }
        if self.host().contains(['@', '/']) {
            return Err(ConfigError::invalid("HOST", self.host(), "an IP address or a host name").into());
        }
        if let Some(url) = &self.owner_url {
            parse_url("DATABASE_URL", url)?;
        }
        for service in ServiceName::ALL {
            if let Some(url) = self.own_database_url(service) {
                parse_url(&variable(service, "DATABASE_URL"), &url)?;
            }
            if let Some(url) = self.url(service)
                && !(url.starts_with("http://") || url.starts_with("https://"))
            {
                let expected = format!("http://host:port of {service}");
                return Err(ConfigError::invalid(variable(service, "URL"), url, expected).into());
            }
        }
        let shared = std::iter::once("AMQP_URL".to_owned());
        for name in shared.chain(ServiceName::ALL.map(|service| variable(service, "AMQP_URL"))) {
            if let Some(url) = self.env.get(&name) {
                let expected = "amqp://user:password@host:5672/vhost, or with several nodes, @a:5672,b:5672/vhost";
                RabbitConfig::check_url(&url).map_err(|_| ConfigError::secret(name, expected))?;
            }
        }
        if let Some(url) = self.redis_url() {
            let expected = "redis://:password@127.0.0.1:6379/";
            cache::Backend::check_url(&url).map_err(|_| ConfigError::secret("REDIS_URL", expected))?;
        }
        Ok(())
    }

    /// Every service that has a database.
    pub fn with_database() -> impl Iterator<Item = ServiceName> {
        ServiceName::ALL.into_iter().filter(|service| *service != ServiceName::Gateway)
    }

    /// Checks that everything these services need is set. The Postgres transport and services without their own login
    /// need the owner's login. Either all the services use a broker or none does.
    pub fn check_serving(&self, services: &[ServiceName]) -> Result<(), Error> {
        self.keys()?;
        for service in services {
            if *service != ServiceName::Gateway {
                self.database_url(*service)?;
            }
            if let Messages::Postgres = self.messages(*service) {
                if let Some(other) = services.iter().find(|other| matches!(self.messages(**other), Messages::Rabbit(_)))
                {
                    let expected = format!("a URL of the broker that {other} uses");
                    return Err(ConfigError::Missing { variable: variable(*service, "AMQP_URL"), expected }.into());
                }
                self.messages_login(*service)?;
            }
        }
        Ok(())
    }

    /// Returns the owner's database URL. With the Postgres transport, that database also holds the queues.
    pub fn owner_url(&self) -> Result<&str, Error> {
        self.owner_url_or(OWNER_URL)
    }

    fn owner_url_or(&self, expected: &str) -> Result<&str, Error> {
        let missing = || ConfigError::Missing { variable: "DATABASE_URL".to_owned(), expected: expected.to_owned() };
        Ok(self.owner_url.as_deref().ok_or_else(missing)?)
    }

    /// A service's own login, if it has one.
    pub fn own_database_url(&self, service: ServiceName) -> Option<String> {
        self.env.get(&variable(service, "DATABASE_URL"))
    }

    /// Returns a service's own URL, else the owner's. [`login`](super::login) finds the database of analytics from it.
    pub fn database_url(&self, service: ServiceName) -> Result<String, Error> {
        if let Some(own) = self.own_database_url(service) {
            return Ok(own);
        }
        Ok(self.owner_url_or(&format!("{OWNER_URL}, or {} alone", variable(service, "DATABASE_URL")))?.to_owned())
    }

    /// Returns the prefix that a new shop's database roles must get, if one is set.
    pub fn role_prefix(&self) -> Result<Option<String>, Error> {
        let Some(prefix) = self.env.get("DATABASE_ROLE_PREFIX") else { return Ok(None) };
        let is_plain = prefix.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'));
        let starts_well = prefix.starts_with(|first: char| first.is_ascii_lowercase());
        if is_plain && starts_well && prefix.len() <= 50 && prefix.split('_').next() != Some("pg") {
            return Ok(Some(prefix));
        }
        let expected = "up to 50 lowercase letters, digits and underscores, starting with a letter and not with pg_";
        Err(ConfigError::invalid("DATABASE_ROLE_PREFIX", prefix, expected).into())
    }

    /// Returns a service's login for the Postgres transport: its own if that is for the same database, else the
    /// owner's.
    pub fn messages_login(&self, service: ServiceName) -> Result<Login, Error> {
        let owner = self.owner_url_or(&format!("{OWNER_URL} for the PostgreSQL message transport, or AMQP_URL"))?;
        let own = self.own_database_url(service).filter(|own| same_database(own, owner));
        Ok(Login::of_service(own.as_deref().unwrap_or(owner), service.as_str(), "messaging"))
    }

    /// Whether a service's tables are in the database that holds the queues.
    pub fn shares_owner_database(&self, service: ServiceName) -> bool {
        match (self.own_database_url(service), &self.owner_url) {
            (Some(url), Some(owner)) => same_database(&url, owner),
            (None, Some(_)) => service != ServiceName::Analytics,
            (_, None) => false,
        }
    }

    /// Returns a service's transport: RabbitMQ if `<SERVICE>_AMQP_URL` or `AMQP_URL` is set, else PostgreSQL. A service
    /// with its own login declares only its own queues.
    pub fn messages(&self, service: ServiceName) -> Messages {
        match self.env.get(&variable(service, "AMQP_URL")) {
            Some(url) => Messages::Rabbit(RabbitConfig { url, declares: Declares::OwnQueues }),
            None => self.broker().map_or(Messages::Postgres, Messages::Rabbit),
        }
    }

    /// Returns the broker's administrator login, which may declare all queues.
    pub fn broker(&self) -> Option<RabbitConfig> {
        self.env.get("AMQP_URL").map(|url| RabbitConfig { url, declares: Declares::Everything })
    }

    /// Returns the URL of the shared catalogue cache. Without one, a process caches in memory while it is the only
    /// instance.
    pub fn redis_url(&self) -> Option<String> {
        self.env.get("REDIS_URL")
    }

    /// Reads `DATABASE_POOL_MAX`, `_WARM`, `_LIFETIME_S` and `_IDLE_S`. A `<SERVICE>_` prefix overrides each for one
    /// service.
    pub fn pool_limits(&self, service: ServiceName) -> Result<PoolLimits, Error> {
        let default = PoolLimits::default();
        let read = |name: &str, default: u64| -> Result<u64, ConfigError> {
            let shared = tunables::whole(&self.env, name, default, 0)?;
            tunables::whole(&self.env, &variable(service, name), shared, 0)
        };
        let count = |value: u64| usize::try_from(value).unwrap_or(usize::MAX);
        let max = count(read("DATABASE_POOL_MAX", default.max as u64)?);
        if max == 0 {
            return Err(ConfigError::invalid("DATABASE_POOL_MAX", "0", "at least 1").into());
        }
        Ok(PoolLimits {
            max,
            warm: count(read("DATABASE_POOL_WARM", default.warm as u64)?).min(max),
            lifetime: Duration::from_secs(read("DATABASE_POOL_LIFETIME_S", default.lifetime.as_secs())?),
            idle_time: Duration::from_secs(read("DATABASE_POOL_IDLE_S", default.idle_time.as_secs())?),
            ..default
        })
    }

    /// Returns the address to listen on: `HOST`, by default 127.0.0.1.
    pub fn host(&self) -> String {
        self.env.get("HOST").unwrap_or_else(|| "127.0.0.1".to_owned())
    }

    /// Returns `<SERVICE>_PORT`, else `PORT` plus the service's offset.
    pub fn port(&self, service: ServiceName) -> Result<u16, Error> {
        let expected = "a port, 1 to 65529";
        let base: NonZeroU16 = self.env.parse_or("PORT", NonZeroU16::new(8080).expect("not zero"), expected)?;
        let name = variable(service, "PORT");
        let own: Option<NonZeroU16> =
            if names::is_linked_port(&self.env, &name) { None } else { self.env.parse(&name, "a port, 1 to 65535")? };
        match own {
            Some(port) => Ok(port.get()),
            None => base
                .get()
                .checked_add(service.port_offset())
                .ok_or_else(|| ConfigError::invalid("PORT", base.to_string(), expected).into()),
        }
    }

    /// Returns `<SERVICE>_URL`. If it is set, all calls to that service go there.
    pub fn url(&self, service: ServiceName) -> Option<String> {
        self.env.get(&variable(service, "URL"))
    }

    /// Returns the base URL of a service that runs in another process.
    pub fn url_or_default(&self, service: ServiceName) -> Result<String, Error> {
        Ok(match self.url(service) {
            Some(url) => url,
            None => format!("http://{}:{}", self.host(), self.port(service)?),
        })
    }

    /// Returns the PayPal configuration, or `None` if PayPal is not offered.
    pub fn paypal(&self) -> Result<Option<PayPalConfig>, Error> {
        Ok(PayPalConfig::from_env(&self.env)?)
    }

    /// Returns the Stripe configuration, or `None` if the built-in test provider takes payments.
    pub fn stripe(&self) -> Result<Option<StripeConfig>, Error> {
        Ok(StripeConfig::from_env(&self.env)?)
    }

    /// Returns the SMTP settings and email templates, or `None` if email is disabled.
    pub fn mail(&self) -> Result<Option<MailConfig>, Error> {
        Ok(MailConfig::from_env(&self.env, &self.mail_console()?.templates)?)
    }

    /// Returns the keys of stored secrets.
    pub fn keyring(&self) -> secrets::Keyring {
        self.tunables.keyring.clone()
    }

    /// Returns the settings for payment providers that are saved in the console.
    pub fn payments_console(&self) -> Result<payments::Console, Error> {
        Ok(payments::Console {
            allowed: ConsoleConnections::from_env(&self.env)?,
            keyring: self.keyring(),
            environment: self.with_shop_url(["STRIPE_API_BASE", "PAYPAL_API_BASE"]),
        })
    }

    /// Returns the settings for a mail server that is saved in the console.
    pub fn mail_console(&self) -> Result<users::connections::Console, Error> {
        Ok(users::connections::Console {
            allowed: ConsoleConnections::from_env(&self.env)?,
            keyring: self.keyring(),
            environment: self.with_shop_url(["SMTP_URL", "MAIL_TEMPLATES"]),
            templates: vec![&users::EMAIL_TEMPLATES, &orders::EMAIL_TEMPLATES],
        })
    }

    fn with_shop_url(&self, names: [&str; 2]) -> Variables {
        let mut variables = Variables::default();
        variables.set(SHOP_URL, mail::shop_url(&self.env).ok().as_deref());
        for name in names.into_iter().chain([BACKEND_URL]) {
            variables.set(name, self.env.get(name).as_deref());
        }
        variables
    }

    /// Returns the keys that sign and verify tokens.
    pub fn keys(&self) -> Result<TokenKeys, Error> {
        Ok(TokenKeys::from_env(&self.env)?.with_revocations(self.revocations.clone()))
    }

    /// Whether demo mode is on: the gateway shows the demo logins, and admins can send poison messages.
    pub fn is_demo(&self) -> Result<bool, Error> {
        Ok(self.env.parse_or("DEMO", self.is_demo_by_default, "true or false")?)
    }

    /// Returns the origin of setup links: `BACKEND_URL`, `SHOP_URL`, or else the gateway on this machine.
    pub fn setup_origin(&self) -> Result<String, Error> {
        if let Some(url) = mail::backend_url(&self.env)?.or(mail::shop_url(&self.env).ok()) {
            return Ok(url);
        }
        let host = self.host().trim_matches(['[', ']']).parse().unwrap_or(IpAddr::from([127, 0, 0, 1]));
        Ok(crate::address::local_url(host, self.port(ServiceName::Gateway)?))
    }

    /// Turns demo mode on unless `DEMO` is set. Unlike `DEMO=true`, this does not open the demo admin to the network.
    pub fn demo_by_default(self) -> Settings {
        Settings { is_demo_by_default: true, ..self }
    }

    /// Returns who may log in as the demo admin, whose password is public.
    pub fn demo_admin(&self) -> Result<users::DemoAdmin, Error> {
        let host = self.host();
        let is_loopback = match host.trim_matches(['[', ']']).parse::<IpAddr>() {
            Ok(address) => address.to_canonical().is_loopback(),
            Err(_) => host.eq_ignore_ascii_case("localhost"),
        };
        Ok(match (self.env.parse_or("DEMO", false, "true or false")?, is_loopback) {
            (true, _) => users::DemoAdmin::Anybody,
            (false, true) => users::DemoAdmin::Loopback,
            (false, false) => users::DemoAdmin::Nobody,
        })
    }

    /// Returns the trace collector, if one is configured.
    pub fn collector(&self) -> Result<Option<Collector>, Error> {
        Ok(Collector::from_env(&self.env)?)
    }

    /// Returns the gateway's configuration.
    pub fn gateway(&self) -> Result<gateway::GatewayConfig, Error> {
        let limits = &self.tunables.graphql;
        Ok(gateway::GatewayConfig {
            allowed_origins: self.app(ServiceName::Gateway)?.cors_allowed_origins,
            document: limits.document.clone(),
            max_complexity: limits.max_complexity,
            response: limits.response,
            websocket: limits.websocket.clone(),
            shop_url: mail::shop_url(&self.env).ok(),
            backend_url: mail::backend_url(&self.env)?,
            ..gateway::GatewayConfig::new(self.keys()?)
        })
    }

    /// Returns a service's HTTP configuration.
    pub fn app(&self, service: ServiceName) -> Result<AppConfig, Error> {
        let limits = &self.tunables.requests;
        let app = AppConfig {
            keys: self.keys()?,
            request_timeout: limits.timeout,
            body_limit_bytes: limits.body_bytes,
            upload_routes: match service {
                ServiceName::Gateway => &[
                    products_client::PICTURE_UPLOAD,
                    products_client::files::FILE_UPLOAD,
                    cart_client::taxes::TAX_RATE_UPLOAD,
                ],
                ServiceName::Products => &[products_client::PICTURE_UPLOAD, products_client::files::PART_UPLOAD],
                ServiceName::Cart => &[cart_client::taxes::TAX_RATE_UPLOAD],
                _ => &[],
            },
            ..AppConfig::from_env(service.as_str(), &self.env)?
        };
        Ok(if service == ServiceName::Gateway { app.facing_outside(&self.env)? } else { app })
    }
}

/// The schema that a service owns.
pub fn schema(service: ServiceName) -> &'static str {
    match service {
        ServiceName::Products => products::SCHEMA,
        ServiceName::Cart => cart::SCHEMA,
        ServiceName::Users => users::SCHEMA,
        ServiceName::Orders => orders::SCHEMA,
        ServiceName::Payments => payments::SCHEMA,
        ServiceName::Analytics => analytics::SCHEMA,
        ServiceName::Gateway => "messaging",
    }
}

/// A service's own variable, e.g. `ORDERS_PORT`.
pub fn variable(service: ServiceName, name: &str) -> String {
    format!("{}_{name}", service.as_str().to_uppercase())
}

/// The value may hold a password, so it is never part of the error.
fn parse_url(variable: &str, url: &str) -> Result<(), Error> {
    match database::parse_url(url) {
        Ok(config) if urls::exposes_postgres_password(&config) => {
            Err(ConfigError::secret(variable, urls::EXPECTED).into())
        }
        Ok(_) => Ok(TlsOptions::of(url).check().map_err(|expected| ConfigError::secret(variable, expected))?),
        Err(_) => Err(ConfigError::secret(variable, "postgres://user:password@host:5432/database").into()),
    }
}

/// Whether two URLs point to the same database.
pub fn same_database(one: &str, other: &str) -> bool {
    match (database::parse_url(one), database::parse_url(other)) {
        (Ok(one), Ok(other)) => is_same_server(&one, &other) && one.get_dbname() == other.get_dbname(),
        _ => false,
    }
}

/// Whether two URLs point to the same server.
pub fn same_server(one: &str, other: &str) -> bool {
    match (database::parse_url(one), database::parse_url(other)) {
        (Ok(one), Ok(other)) => is_same_server(&one, &other),
        _ => false,
    }
}

fn is_same_server(one: &tokio_postgres::Config, other: &tokio_postgres::Config) -> bool {
    let ports = |config: &tokio_postgres::Config| match config.get_ports() {
        [] => vec![5432],
        ports => ports.to_vec(),
    };
    one.get_hosts() == other.get_hosts() && ports(one) == ports(other)
}

/// Replaces the database name in a URL.
pub fn with_database_name(url: &str, name: &str) -> String {
    let (address, options) = url.split_once('?').map_or((url, None), |(address, options)| (address, Some(options)));
    let authority = address.find("://").map_or(0, |position| position + 3);
    let end = address[authority..].find('/').map_or(address.len(), |position| authority + position);
    let options = options.map(|options| format!("?{options}")).unwrap_or_default();
    format!("{}/{name}{options}", &address[..end])
}

#[cfg(test)]
mod tests;
