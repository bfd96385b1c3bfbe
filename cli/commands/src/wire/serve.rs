//! Connects the services of a process, and runs them until shutdown.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use admin_api::problems::{AlertsApi, Checks, ProblemsApi};
use admin_api::{Admin, AdminApi, Host, Started};
use axum::Router;
use database::maintenance::{self, Retention};
use database::{Activity, Database, PoolLimits};
use gateway::WebFiles;
use mail::Mailer;
use messaging::{Brokers, Relay, Transport, Wakes};
use orders_client::OrdersClient;
use products_client::ProductsClient;
use service::health::{Check, Standard, standard_routes};
use service::jobs::{HOUR, Jobs};
use service::{Client, ConfigError, HttpClient, Shutdown, server, telemetry};
use shop_import::{Imports, Owners};
use shop_settings::{CurrentShop, OptionalShop};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use traces::Exporter;
use users_client::UsersClient;
use webhooks::Webhooks;

use super::connections::{MailSource, follow_mail};
use super::error::Error;
use super::open::{catalogue, open_database, transport};
use super::providers::providers;
use super::reachable::until_reachable;
use super::settings::{Messages, QUEUE_POOL, Settings};
use super::shop::cache::Cache;
use super::{demo, images, problems, revocations, secrets, shop, switch, webhook_owners};
use crate::open_files;
use crate::service_name::ServiceName;

/// Time that consumers and relays get to finish their current work after the HTTP servers have drained.
const FINISH: Duration = Duration::from_secs(20);

/// Longest time that an unreachable trace collector can delay shutdown.
const LAST_SPANS: Duration = Duration::from_secs(3);

/// Runs services in this process until `shutdown`. Then it drains them: stops accepting requests and messages, finishes
/// those in flight, and empties the outboxes.
pub async fn serve(
    settings: Arc<Settings>,
    services: &[ServiceName],
    web: WebFiles,
    shutdown: CancellationToken,
) -> Result<(), Error> {
    settings.check_serving(services)?;
    open_files::allow(settings.tunables.graphql.websocket.max_connections);
    let listeners = listen(&settings, services).await?;
    let exporter = export_traces(&settings, services)?;
    let mut process = Process::new(&settings, services, shutdown.clone())?;
    let mut servers = tokio::task::JoinSet::new();
    for (service, listener) in listeners {
        let router = match service {
            ServiceName::Gateway => process.mount_gateway(web)?,
            _ => process.mount(service).await?,
        };
        process.start_imports()?;
        // Before the first request, and after users is mounted, which comes first if it runs here.
        if servers.is_empty() {
            revocations::follow(&settings, process.users_database.take(), &process.tasks, &process.jobs).await?;
        }
        let app = server::app(router, settings.app(service)?);
        let token = shutdown.clone();
        servers.spawn(async move { server::serve(listener, app, token, server::DRAIN_TIMEOUT).await });
    }
    process.follower()?.start(&process.tasks, &process.jobs).await;
    tracing::info!(services = ?services, "serving");
    while let Some(ended) = servers.join_next().await {
        if let Ok(Err(error)) = ended {
            tracing::error!(%error, "an HTTP server failed");
        }
    }
    if !process.sockets.wait(server::DRAIN_TIMEOUT).await {
        tracing::warn!("some WebSockets and subscriptions did not close in time");
    }
    // Requests have finished; the relays still publish the events they recorded.
    if !process.tasks.wait(FINISH).await {
        tracing::warn!("some tasks did not finish in time; their messages are redelivered at the next start");
    }
    if let Some(exporter) = exporter {
        exporter.finish(LAST_SPANS).await;
    }
    Ok(())
}

/// Starts exporting spans, if a collector is configured.
fn export_traces(settings: &Settings, services: &[ServiceName]) -> Result<Option<Exporter>, Error> {
    let Some(collector) = settings.collector()? else { return Ok(None) };
    let http = service::client::plain_client(&collector.url, collector.timeout)
        .map_err(|expected| ConfigError::secret("OTEL_EXPORTER_OTLP_ENDPOINT", expected))?;
    let names: Vec<&'static str> = services.iter().map(|service| service.as_str()).collect();
    Ok(Some(Exporter::start(&names, env!("CARGO_PKG_VERSION"), collector.url.as_str(), http)?))
}

/// Binds all ports before anything else starts. Returns the listeners in dependency order.
async fn listen(settings: &Settings, services: &[ServiceName]) -> Result<Vec<(ServiceName, TcpListener)>, Error> {
    let mut listeners = Vec::with_capacity(services.len());
    for service in DEPENDENCIES_FIRST.into_iter().filter(|service| services.contains(service)) {
        let address = format!("{}:{}", settings.host(), settings.port(service)?);
        let listener = TcpListener::bind(&address).await.map_err(|error| Error::Listen {
            service,
            address: address.clone(),
            error,
        })?;
        tracing::info!(%service, address, "listening");
        listeners.push((service, listener));
    }
    Ok(listeners)
}

/// Startup order. Cart calls products; payments calls cart and users; orders calls all four; analytics calls orders,
/// products and users; the gateway calls all.
const DEPENDENCIES_FIRST: [ServiceName; 7] = [
    ServiceName::Users,
    ServiceName::Products,
    ServiceName::Cart,
    ServiceName::Payments,
    ServiceName::Orders,
    ServiceName::Analytics,
    ServiceName::Gateway,
];

/// A client for each service: direct calls for those in this process, HTTP for the others. A local client is added when
/// its service is mounted, which happens before its callers are.
struct Clients(HashMap<ServiceName, Client>);

impl Clients {
    /// Returns the clients of the services that run elsewhere.
    fn over_http(settings: &Settings, services: &[ServiceName]) -> Result<Clients, Error> {
        let mut clients = HashMap::new();
        for service in Settings::with_database() {
            if !services.contains(&service) || settings.url(service).is_some() {
                let http = HttpClient::new(service.as_str(), &settings.url_or_default(service)?)?;
                clients.insert(service, Client::Http(http));
            }
        }
        Ok(Clients(clients))
    }

    fn get(&self, service: ServiceName) -> Client {
        self.0.get(&service).cloned().expect("services are mounted after their dependencies")
    }

    fn of<C: From<Client>>(&self, service: ServiceName) -> Arc<C> {
        Arc::new(self.get(service).into())
    }

    fn of_gateway(&self) -> gateway::Clients {
        let operated =
            |service: ServiceName| gateway::Operated { service: service.as_str(), api: self.get(service).into() };
        gateway::Clients {
            users: self.get(ServiceName::Users).into(),
            products: self.get(ServiceName::Products).into(),
            cart: self.get(ServiceName::Cart).into(),
            settings: self.get(ServiceName::Cart).into(),
            orders: self.get(ServiceName::Orders).into(),
            payments: self.get(ServiceName::Payments).into(),
            apps: self.get(ServiceName::Payments).into(),
            analytics: self.get(ServiceName::Analytics).into(),
            webhooks: self.get(ServiceName::Analytics).into(),
            operations: Settings::with_database().map(operated).collect(),
        }
    }
}

/// State shared by the services of this process.
struct Process<'a> {
    settings: &'a Settings,
    clients: Clients,
    /// Servers and sockets stop when this is cancelled.
    shutdown: CancellationToken,
    /// Subscriptions and WebSockets, which close with the HTTP servers.
    sockets: Shutdown,
    /// Consumers, relays and workers: stopped after the servers, and waited for.
    tasks: Shutdown,
    /// The periodic jobs that belong to no single service.
    jobs: Jobs,
    activity: Activity,
    wakes: Wakes,
    brokers: Brokers,
    /// The shop settings. The first service loads them.
    shop: OptionalShop,
    /// The services' caches of them, until the follower starts.
    caches: Vec<Cache>,
    /// Whether the cart service runs in this process, so that the settings are read from its database.
    has_cart: bool,
    /// Sends the emails of all services, while a mail server is connected. The first service creates it.
    mailer: Option<Arc<Mailer>>,
    /// Whether the users service runs in this process, and keeps the mailer up to date.
    has_users: bool,
    /// The database of the users service, once it is mounted in this process.
    users_database: Option<Database>,
    /// The importer of the products service, until its worker starts.
    imports: Option<(Arc<Imports>, Jobs)>,
}

impl<'a> Process<'a> {
    fn new(
        settings: &'a Settings,
        services: &[ServiceName],
        shutdown: CancellationToken,
    ) -> Result<Process<'a>, Error> {
        let tasks = Shutdown::new();
        let (alone, activity) = (services.len() == ServiceName::ALL.len(), Activity::default());
        // A gateway of its own writes nothing, so it cannot tell that the shop is idle.
        let jobs = Jobs::new("process", tasks.token()).following(alone.then(|| activity.clone()));
        tasks.spawn("metrics", telemetry::metrics_upkeep(jobs.clone()));
        let wakes = match services.first().map(|any| (any, settings.messages(*any))) {
            // Listen for wake-up notifications from other processes, unless all services run in this one.
            Some((any, Messages::Postgres)) if !alone => {
                Wakes::listening(settings.messages_login(*any)?, tasks.token())
            }
            Some((_, Messages::Postgres | Messages::Rabbit(_))) | None => Wakes::new(),
        };
        let sockets = Shutdown::new();
        let (begun, closing) = (shutdown.clone(), sockets.clone());
        tokio::spawn(async move {
            begun.cancelled().await;
            closing.begin();
        });
        let (clients, brokers) = (Clients::over_http(settings, services)?, Brokers::default());
        Ok(Process {
            settings,
            clients,
            shutdown,
            sockets,
            tasks,
            jobs,
            activity,
            wakes,
            brokers,
            shop: OptionalShop::default(),
            caches: Vec::new(),
            has_cart: services.contains(&ServiceName::Cart),
            mailer: None,
            has_users: services.contains(&ServiceName::Users),
            users_database: None,
            imports: None,
        })
    }

    /// Starts a service with the tasks that every service has, and returns its routes.
    async fn mount(&mut self, service: ServiceName) -> Result<Router, Error> {
        let open = async || {
            let database = open_database(self.settings, service).await?.with_activity(self.activity.clone());
            // A pool waits for a lost server only after its first connection.
            drop(database.read().await.map_err(|error| Error::Startup { service, error: error.into() })?);
            let transport = self.transport(service, Some(&database))?;
            let forwarder = switch::prepare(self.settings, service, &database, &transport).await?;
            Ok::<_, Error>((database, transport, forwarder))
        };
        let (database, transport, forwarder) = until_reachable(&self.shutdown, open).await?;
        let (shop, mailer) = Box::pin(self.shop_and_mailer(&database)).await?;
        self.caches.extend((service != ServiceName::Cart).then(|| Cache::new(database.clone())));
        let jobs = Jobs::new(service.as_str(), self.tasks.token()).following(Some(self.activity.clone()));
        if let Some(forwarder) = forwarder {
            self.tasks.spawn("forwarding to RabbitMQ", switch::forward(service, forwarder, jobs.clone()));
        }
        transport.enable_direct_enqueue(&database);
        let vault = secrets::vault(self.settings, service, database.clone(), self.settings.keyring()).await?;
        if let Some(vault) = &vault {
            self.tasks.spawn("stored secrets", vault.clone().maintain(jobs.clone()));
        }
        let host = Host {
            database: database.clone(),
            transport: transport.clone(),
            keys: self.settings.keys()?,
            jobs: jobs.clone(),
            tasks: self.tasks.clone(),
        };
        let mut sources = problems::of_process(self.settings, service, &database, &mailer)?;
        let Started { api, consumers, problems: own_sources } = self.start(service, &host, &shop, mailer).await?;
        sources.extend(own_sources);
        sources.extend(vault.into_iter().flat_map(problems::of_vault));
        sources.extend([&jobs, &self.jobs].map(problems::of_jobs));
        let operations = Admin::new(service.as_str(), database.clone(), transport.clone());
        self.tasks.spawn("sampling", admin_api::sample(operations.clone(), jobs.clone()));
        let api = api.with::<dyn ProblemsApi>(Checks::new(operations.clone(), sources));
        let api = api.with::<dyn AdminApi>(operations);
        self.clients.0.entry(service).or_insert_with(|| api.client());
        for consumer in consumers {
            let name = format!("consumer of {}", consumer.queue.name());
            self.tasks.spawn(name, consumer.run(transport.clone(), self.tasks.token()));
        }
        if !matches!(service, ServiceName::Users | ServiceName::Analytics) {
            let relay = Relay::new(service.as_str(), database.clone(), transport.clone());
            self.tasks.spawn("relay", relay.run(self.tasks.token()));
        }
        self.tasks.spawn("maintenance", maintain(database.clone(), self.settings.tunables.retention.clone(), jobs));
        let checks = vec![database_check(database), self.messages_check(service, transport)];
        Ok(api.into_router().merge(standard_routes(self.standard(service, checks), service.openapi())))
    }

    /// Returns the shop settings and the mailer, which the services share. `database` is that of the service that asks.
    async fn shop_and_mailer(&mut self, database: &Database) -> Result<(CurrentShop, Arc<Mailer>), Error> {
        if let Some((shop, mailer)) = self.shop.current().zip(self.mailer.as_ref()) {
            return Ok((shop.clone(), mailer.clone()));
        }
        let settings = self.settings;
        let load = async || match self.has_cart {
            true => shop::from_database(settings).await.map(CurrentShop::from),
            false => shop::or_cached(shop::over_http(settings).await, settings, database).await,
        };
        let shop = self.shop.or_insert(until_reachable(&self.shutdown, load).await?).clone();
        let mailer = Mailer::unconnected(settings.tunables.sends_email.clone(), shop.clone());
        mailer.set(settings.mail()?);
        Ok((shop, self.mailer.insert(mailer).clone()))
    }

    /// Returns the follower of the shop settings, once all services are mounted.
    fn follower(&mut self) -> Result<shop::Follower, Error> {
        Ok(shop::Follower {
            cart: self.clients.get(ServiceName::Cart).into(),
            users: self.clients.get(ServiceName::Users).into(),
            keys: self.settings.keys()?,
            defaults: self.settings.tunables.shop_defaults.clone(),
            shop: self.shop.clone(),
            caches: std::mem::take(&mut self.caches),
        })
    }

    /// Starts the import worker as soon as the services that it calls have clients.
    fn start_imports(&mut self) -> Result<(), Error> {
        let is_ready = [ServiceName::Cart, ServiceName::Payments, ServiceName::Orders]
            .iter()
            .all(|service| self.clients.0.contains_key(service));
        if let Some((imports, jobs)) = self.imports.take_if(|_| is_ready) {
            imports.connect(Owners {
                users: self.clients.get(ServiceName::Users).into(),
                orders: self.clients.get(ServiceName::Orders).into(),
                payments: self.clients.get(ServiceName::Payments).into(),
                cart: self.clients.get(ServiceName::Cart).into(),
                settings: self.clients.get(ServiceName::Cart).into(),
                keys: self.settings.keys()?,
            });
            self.tasks.spawn("imports", shop_import::work(imports, jobs));
        }
        Ok(())
    }

    /// Gives a service its settings and clients, and lets it start.
    async fn start(
        &mut self,
        service: ServiceName,
        host: &Host,
        shop: &CurrentShop,
        mailer: Arc<Mailer>,
    ) -> Result<Started, Error> {
        let (settings, clients) = (self.settings, &self.clients);
        let tunables = &settings.tunables;
        Ok(match service {
            ServiceName::Users => {
                self.users_database = Some(host.database.clone());
                let source = MailSource::Database(host.database.clone());
                let managed = users::Managed {
                    mailer: mailer.clone(),
                    mail_follower: Box::pin(follow_mail(settings, &mailer, source, host)).await?,
                    templates: settings.mail_console()?.templates,
                    bucket_console: settings.bucket_console()?,
                    bucket: settings.saved_bucket.clone(),
                    recovery: settings.recovery.clone(),
                };
                let config = users::UsersConfig { demo_admin: settings.demo_admin()?, ..tunables.users(shop)? };
                let started = Box::pin(users::start(host, config, managed)).await?;
                let alerts = problems::alerts(settings, host.database.clone(), mailer, shop, &self.tasks)?;
                Started { api: started.api.with::<dyn AlertsApi>(alerts), ..started }
            }
            ServiceName::Products => {
                let products = catalogue(settings, host.database.clone(), shop).await?;
                images::register(settings, &host.database).await?;
                let started = products::start(host, products.clone(), clients.of(ServiceName::Users)).await?;
                let imports = Imports::new(products, tunables.import_hosts);
                self.imports = Some((imports.clone(), host.jobs.clone()));
                Started { api: imports.add_to(started.api), ..started }
            }
            ServiceName::Cart => {
                let defaults = tunables.shop_defaults.clone();
                let products = clients.of::<ProductsClient>(ServiceName::Products);
                let shop_settings =
                    content::ShopSettings::new(host.database.clone(), defaults, shop.clone(), products.clone());
                cart::start(host, tunables.cart(shop)?, products, shop_settings)
            }
            ServiceName::Orders => {
                let clients = orders::Clients {
                    users: clients.of(ServiceName::Users),
                    products: clients.of(ServiceName::Products),
                    cart: clients.of(ServiceName::Cart),
                    payments: clients.of(ServiceName::Payments),
                    apps: clients.of(ServiceName::Payments),
                };
                if !self.has_users {
                    let source = MailSource::Service(clients.users.clone(), host.keys.clone());
                    Box::pin(follow_mail(settings, &mailer, source, host)).await?;
                }
                orders::start(host, tunables.orders(shop)?, &clients, mailer)
            }
            ServiceName::Payments => {
                let providers = providers(settings, &host.database)?;
                let gateway_port = settings.port(ServiceName::Gateway)?;
                let config = payments::PaymentsConfig { gateway_port, ..tunables.payments(shop)? };
                let clients =
                    payments::Clients { users: clients.of(ServiceName::Users), cart: clients.of(ServiceName::Cart) };
                Box::pin(payments::start(host, config, providers, settings.payments_console()?, clients)).await?
            }
            ServiceName::Analytics => {
                let sources = webhooks::Sources {
                    shop: until_reachable(&self.shutdown, async || webhook_owners::shop_of_process(settings).await)
                        .await?,
                    orders: clients.of::<OrdersClient>(ServiceName::Orders),
                    products: clients.of::<ProductsClient>(ServiceName::Products),
                    users: clients.of::<UsersClient>(ServiceName::Users),
                    keys: host.keys.clone(),
                };
                let webhooks = Webhooks::new(host.database.clone(), tunables.webhooks, settings.keyring(), sources);
                let analytics = analytics::start(host, tunables.analytics(shop)?, vec![webhooks.clone()]);
                webhooks::start(host, webhooks, analytics)
            }
            ServiceName::Gateway => unreachable!("the gateway is mounted by mount_gateway"),
        })
    }

    fn transport(&self, service: ServiceName, tables: Option<&Database>) -> Result<Transport, Error> {
        let limits = PoolLimits { max: QUEUE_POOL, warm: 1, ..self.settings.pool_limits(service)? };
        transport(self.settings, service, tables, &limits, &self.brokers, &self.wakes, &self.activity)
    }

    fn mount_gateway(&self, web: WebFiles) -> Result<Router, Error> {
        let transport = self.transport(ServiceName::Gateway, None)?;
        let tap = gateway::tap_source(transport.clone());
        let demo = self.settings.is_demo()?.then(|| demo::of_gateway(self.settings, transport.clone())).transpose()?;
        // The monitor stops with the servers, so that a shutdown is no problem.
        let client = |service| self.clients.get(service).into();
        let health = problems::monitor(self.settings, self.shop.clone(), client, self.jobs.clone(), &self.sockets)?;
        let config = gateway::GatewayConfig { shop: self.shop.clone(), demo, health, web, ..self.settings.gateway()? };
        let gateway = gateway::Gateway::new(self.clients.of_gateway(), tap, config, self.sockets.clone());
        let router = gateway::router(gateway);
        let standard = self.standard(ServiceName::Gateway, vec![self.messages_check(ServiceName::Gateway, transport)]);
        Ok(router.merge(standard_routes(standard, ServiceName::Gateway.openapi())))
    }

    fn messages_check(&self, service: ServiceName, transport: Transport) -> Check {
        let check = Check::new("messages", move || {
            let transport = transport.clone();
            async move { transport.check().await }
        });
        match self.settings.messages(service) {
            // While the broker is down, events wait in the outbox.
            Messages::Rabbit(_) => check.dispensable(),
            Messages::Postgres => check,
        }
    }

    fn standard(&self, service: ServiceName, checks: Vec<Check>) -> Standard {
        Standard {
            service: service.as_str(),
            version: env!("CARGO_PKG_VERSION"),
            checks,
            shutdown: self.shutdown.clone(),
        }
    }
}

fn database_check(database: Database) -> Check {
    Check::new("database", move || {
        let database = database.clone();
        async move { database.read_now().await?.query_one("SELECT 1", &[]).await.map(|_| ()) }
    })
}

/// Prunes a schema's bookkeeping tables at startup and then every hour.
async fn maintain(database: Database, keep: Retention, jobs: Jobs) {
    jobs.every(HOUR, "prune events and idempotency records").run(|| maintenance::run_once(&database, &keep)).await;
}
