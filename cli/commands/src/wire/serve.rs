//! Builds the services and runs them until shutdown.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use apps::api::{AppReplicaClient, AppsApi};
use axum::Router;
use cart_client::CartClient;
use database::maintenance::{self, Retention};
use database::{Activity, Database, PoolLimits};
use gateway::WebFiles;
use mail::Mailer;
use messaging::{Brokers, Consumer, Relay, Transport, Wakes};
use operations::problems::{AlertsApi, Checks, ProblemsApi, Source};
use operations::{Operations, OperationsApi};
use orders::accounting::invoices;
use orders::after_sale::fulfillments::tracking_files::TrackingFiles;
use orders::after_sale::{delivery_reports, edits, gift_cards, links, refunds, returns, withdrawals};
use orders_client::customers::CustomersApi;
use orders_client::downloads::DownloadsApi;
use orders_client::drafts::DraftOrdersApi;
use orders_client::edits::OrderEditsApi;
use orders_client::forms::FormsApi;
use orders_client::gift_cards::OrderGiftCardsApi;
use orders_client::history::OrderHistoryApi;
use orders_client::imported::{ImportedApi, OrderImportApi};
use orders_client::invoices::InvoicesApi;
use orders_client::margins::MarginsApi;
use orders_client::refunds::RefundsApi;
use orders_client::reminders::RemindersApi;
use orders_client::returns::ReturnsApi;
use orders_client::reviews::OrderReviewsApi;
use orders_client::summaries::OrderSummariesApi;
use orders_client::tracking_files::TrackingFilesApi;
use orders_client::withdrawals::WithdrawalsApi;
use orders_client::{OrderLinksApi, OrdersClient};
use payments::Providers;
use payments_client::PaymentsClient;
use products_client::ProductsClient;
use service::health::{Check, Standard, standard_routes};
use service::jobs::{HOUR, Jobs};
use service::{Api, Client, ConfigError, HttpClient, Shutdown, server, telemetry};
use shop_import::{Imports, Owners};
use shop_settings::{SettingsApi, SettingsClient};
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use traces::Exporter;
use users_client::UsersClient;
use users_client::api_keys::ApiKeysApi;
use users_client::backups::{BackupConnectionApi, BackupsApi};
use users_client::connections::{ConfirmationApi, EmailConnectionApi};
use users_client::setup::SetupApi;
use webhooks_client::WebhooksApi;

use super::connections::{MailSource, follow_bucket, follow_mail};
use super::settings::{Messages, QUEUE_POOL};
use super::{Error, Settings, demo, problems, revocations, schemas, shop, switch};
use crate::open_files;
use crate::service_name::ServiceName;

/// Time that consumers and relays get to finish their current work after the HTTP servers have drained.
const FINISH: Duration = Duration::from_secs(20);

/// Longest time that an unreachable trace collector can delay shutdown.
const LAST_SPANS: Duration = Duration::from_secs(3);

/// How long the test provider takes for `pm_test_slow`.
const SLOW_PAYMENT: Duration = Duration::from_secs(3);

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
    if process.clients.0.contains_key(&ServiceName::Cart) {
        shop::follow(&settings, process.clients.of::<SettingsClient>(ServiceName::Cart), &process.tasks, &process.jobs)
            .await?;
    }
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

/// Opens a service's connection pool and checks its schema.
pub async fn open_database(settings: &Settings, service: ServiceName) -> Result<Database, Error> {
    let (login, limits) = (super::login(settings, service).await?, settings.pool_limits(service)?);
    let is_sized = settings.sets_pool_max(service);
    let first = if is_sized { limits } else { PoolLimits { max: 1, warm: 0, ..limits } };
    let database = Database::connect(&login, &first)?;
    schemas::check(&database, service).await?;
    if is_sized {
        return Ok(database);
    }
    // The default size depends on the server's limit.
    let slots = database.server_slots().await.map_err(|error| Error::Startup { service, error: error.into() })?;
    database.close();
    Ok(Database::connect(&login, &settings.fitted_pool_limits(service, slots)?)?)
}

/// Builds a service's message transport. With the Postgres transport, a service whose `tables` are in the owner's
/// database uses one pool for both, so a message's effect and acknowledgement commit together. Analytics, which has its
/// own database, and the gateway, which has none, get a separate pool with these `limits`.
pub fn transport(
    settings: &Settings,
    service: ServiceName,
    tables: Option<&Database>,
    limits: &PoolLimits,
    brokers: &Brokers,
    wakes: &Wakes,
    activity: &Activity,
) -> Result<Transport, Error> {
    if let Messages::Rabbit(login) = settings.messages(service) {
        return Ok(brokers.transport(login));
    }
    let database = match tables.filter(|_| settings.shares_owner_database(service)) {
        Some(tables) => tables.clone(),
        None => Database::connect(&settings.messages_login(service)?, limits)?.with_activity(activity.clone()),
    };
    Ok(Transport::postgres(database, wakes.clone()))
}

/// Builds the products service with the configured cache.
pub async fn catalogue(settings: &Settings, database: Database) -> Result<Arc<products::Products>, Error> {
    let config = settings.tunables.products.clone();
    Ok(match settings.redis_url() {
        Some(url) => {
            let cache = products::redis_cache(&database, &url).await?;
            products::Products::with_cache(database, config, cache)
        }
        None => products::Products::new(database, config),
    })
}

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
    /// Sends the emails of all services, while a mail server is connected.
    mailer: Arc<Mailer>,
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
        erased::spawn(async move {
            begun.cancelled().await;
            closing.begin();
        });
        let (clients, brokers) = (Clients::over_http(settings, services)?, Brokers::default());
        let mailer = Mailer::unconnected(settings.tunables.users.sends_email.clone(), settings.tunables.shop.clone());
        mailer.set(settings.mail()?);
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
            mailer,
            has_users: services.contains(&ServiceName::Users),
            users_database: None,
            imports: None,
        })
    }

    /// Builds a service, starts its tasks, and returns its routes.
    async fn mount(&mut self, service: ServiceName) -> Result<Router, Error> {
        let database = open_database(self.settings, service).await?.with_activity(self.activity.clone());
        let transport = self.transport(service, Some(&database))?;
        let jobs = Jobs::new(service.as_str(), self.tasks.token()).following(Some(self.activity.clone()));
        if let Some(forwarder) = switch::prepare(self.settings, service, &database, &transport).await? {
            self.tasks.spawn("forwarding to RabbitMQ", switch::forward(service, forwarder, jobs.clone()));
        }
        transport.enable_direct_enqueue(&database);
        let vault = super::secrets::vault(self.settings, service, database.clone(), self.settings.keyring()).await?;
        if let Some(vault) = &vault {
            self.tasks.spawn("stored secrets", vault.clone().maintain(jobs.clone()));
        }
        let mut sources = problems::sources(self.settings, service, &database, &self.mailer, vault.clone())?;
        sources.extend([&jobs, &self.jobs].map(problems::of_jobs));
        let (mut api, consumers) = self.build(service, database.clone(), &transport, &jobs, &mut sources).await?;
        if service == ServiceName::Users {
            let alerts = problems::alerts(self.settings, database.clone(), self.mailer.clone(), &self.tasks)?;
            api = api.with::<dyn AlertsApi>(alerts);
        }
        let operations = Operations::new(service.as_str(), database.clone(), transport.clone());
        self.tasks.spawn("sampling", operations::sample(operations.clone(), jobs.clone()));
        let api = api.with::<dyn ProblemsApi>(Checks::new(operations.clone(), sources));
        let api = api.with::<dyn OperationsApi>(operations);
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

    /// Builds the service, and starts its own tasks.
    async fn build(
        &mut self,
        service: ServiceName,
        database: Database,
        transport: &Transport,
        jobs: &Jobs,
        problem_sources: &mut Vec<Source>,
    ) -> Result<(Api, Vec<Consumer>), Error> {
        let tunables = &self.settings.tunables;
        Ok(match service {
            ServiceName::Users => {
                let config = users::UsersConfig { demo_admin: self.settings.demo_admin()?, ..tunables.users.clone() };
                let users = users::Users::new(database.clone(), self.settings.keys()?, config);
                users.log_out_demo_admins().await?;
                let api_keys = users::api_keys::ApiKeys::new(database.clone(), self.settings.keys()?);
                let templates = self.settings.mail_console()?.templates;
                let setup = users::setup::Setup::new(users.clone(), self.mailer.clone(), templates);
                self.tasks.spawn("live mode", users::lifecycle::live::follow_mode(users.clone(), jobs.clone()));
                self.users_database = Some(database.clone());
                let source = MailSource::Database(database.clone());
                let follower =
                    Box::pin(follow_mail(self.settings, &self.mailer, source, &database, &self.tasks, jobs)).await?;
                let connections = users::connections::Connections::new(users.clone(), follower);
                let bucket =
                    Box::pin(follow_bucket(self.settings, connections.clone(), &database, &self.tasks, jobs)).await?;
                let backups =
                    users::backups::Status { database: database.clone(), recovery: self.settings.recovery.clone() };
                let delivery =
                    mail::deliver(users::SERVICE, database, users.clone(), self.mailer.clone(), jobs.clone());
                self.tasks.spawn("email delivery of users", delivery);
                self.tasks.spawn("users", users::background(users.clone(), jobs.clone()));
                let api = users::api(users.clone())
                    .with::<dyn SetupApi>(setup)
                    .with::<dyn BackupsApi>(Arc::new(backups))
                    .with::<dyn BackupConnectionApi>(bucket)
                    .with::<dyn ConfirmationApi>(connections.clone())
                    .with::<dyn EmailConnectionApi>(connections)
                    .with::<dyn ApiKeysApi>(api_keys);
                (api, users::consumers(&users))
            }
            ServiceName::Products => {
                let products = catalogue(self.settings, database.clone()).await?;
                super::images::register(self.settings, &database).await?;
                products.join().await?;
                let imports = Imports::new(products.clone(), self.settings.tunables.import_hosts);
                self.imports = Some((imports.clone(), jobs.clone()));
                let (users, keys, own_jobs) =
                    (self.clients.of::<UsersClient>(ServiceName::Users), self.settings.keys()?, jobs.clone());
                self.tasks.spawn("closed accounts", async move {
                    products::remove_closed_accounts(&database, users.as_ref(), &keys, &own_jobs).await
                });
                self.tasks.spawn("products", products::background(products.clone(), jobs.clone()));
                (imports.add_to(products::api(products.clone())), products::consumers(&products))
            }
            ServiceName::Cart => {
                let defaults = tunables.shop_defaults.clone();
                let settings = content::ShopSettings::new(database.clone(), defaults, tunables.shop.clone());
                if !self.clients.0.contains_key(&ServiceName::Cart) {
                    shop::follow(self.settings, settings.clone(), &self.tasks, &self.jobs).await?;
                }
                let products = self.clients.of::<ProductsClient>(ServiceName::Products);
                let cart = cart::Carts::new(database, products, self.settings.keys()?, tunables.cart.clone());
                self.tasks.spawn("cart", cart::background(cart.clone(), jobs.clone()));
                problem_sources.push(problems::of_vies(cart.clone()));
                (cart::api(cart.clone()).with::<dyn SettingsApi>(settings), cart::consumers(&cart))
            }
            ServiceName::Orders => {
                let cart = self.clients.of::<CartClient>(ServiceName::Cart);
                let payments = self.clients.of::<PaymentsClient>(ServiceName::Payments);
                let (users, keys) = (self.clients.of::<UsersClient>(ServiceName::Users), self.settings.keys()?);
                if !self.has_users {
                    let source = MailSource::Service(users.clone(), keys.clone());
                    Box::pin(follow_mail(self.settings, &self.mailer, source, &database, &self.tasks, jobs)).await?;
                }
                let importer = orders::customers::imported::Importer::new(database.clone(), users.clone());
                let config = tunables.orders.clone();
                let gift_cards = gift_cards::Ledger::new(payments.clone(), keys.clone());
                let orders = orders::Orders::with_payments(
                    database,
                    cart.clone(),
                    cart.clone(),
                    Some(payments.clone()),
                    Some(gift_cards),
                    Some(orders::after_sale::apps::Apps {
                        cart: cart.clone(),
                        users: users.clone(),
                        keys: keys.clone(),
                    }),
                    config,
                );
                self.tasks
                    .spawn("buyers", orders::report_buyers(orders.clone(), users.clone(), keys.clone(), jobs.clone()));
                let links = links::Links::new(orders.clone(), users.clone(), keys.clone());
                let reviews = self.clients.of::<ProductsClient>(ServiceName::Products);
                let customers = orders::customers::Customers::new(links.clone(), users, payments.clone(), reviews);
                let stock = self.clients.of::<ProductsClient>(ServiceName::Products);
                let margins = orders::accounting::margins::Margins { orders: orders.clone(), costs: stock.clone() };
                let edits = edits::Edits::new(orders.clone(), cart.clone(), stock, payments.clone(), keys.clone());
                self.tasks.spawn("edits", edits::release_abandoned(edits.clone(), jobs.clone()));
                let drafts = orders::customers::drafts::Drafts::new(customers.clone(), cart);
                let tracking_files = TrackingFiles::new(orders.clone(), payments.clone());
                self.tasks.spawn("customers", orders::customers::follow_changes(customers.clone(), jobs.clone()));
                let reports = delivery_reports::send(orders.clone(), payments.clone(), keys.clone(), jobs.clone());
                self.tasks.spawn("delivery reports", reports);
                let refunds = refunds::Refunds::new(orders.clone(), payments.clone(), keys.clone());
                let files = self.clients.of::<ProductsClient>(ServiceName::Products);
                let downloads = orders::after_sale::downloads::Downloads::new(links.clone(), files);
                let variants = self.clients.of::<ProductsClient>(ServiceName::Products);
                let reminders = orders::customers::reminders::Reminders::new(customers.clone(), variants);
                self.tasks.spawn("reminders", orders::customers::reminders::queue_due(reminders.clone(), jobs.clone()));
                let api = orders::api(orders.clone())
                    .with::<dyn RemindersApi>(reminders.clone())
                    .with::<dyn CustomersApi>(customers.clone())
                    .with::<dyn OrderReviewsApi>(customers.clone())
                    .with::<dyn ImportedApi>(customers.clone())
                    .with::<dyn OrderImportApi>(importer)
                    .with::<dyn OrderSummariesApi>(customers)
                    .with::<dyn DraftOrdersApi>(drafts)
                    .with::<dyn OrderEditsApi>(edits)
                    .with::<dyn MarginsApi>(Arc::new(margins))
                    .with::<dyn OrderHistoryApi>(links.clone())
                    .with::<dyn TrackingFilesApi>(tracking_files)
                    .with::<dyn OrderLinksApi>(links.clone())
                    .with::<dyn DownloadsApi>(downloads)
                    .with::<dyn OrderGiftCardsApi>(links.clone())
                    .with::<dyn InvoicesApi>(invoices::Invoices::new(links.clone()))
                    .with::<dyn RefundsApi>(refunds.clone())
                    .with::<dyn ReturnsApi>(returns::Returns::new(links.clone(), payments.clone()))
                    .with::<dyn FormsApi>(links.clone())
                    .with::<dyn WithdrawalsApi>(withdrawals::Withdrawals::new(links.clone()));
                self.tasks.spawn("refund sync", refunds::sync_with_payments(refunds, jobs.clone()));
                let logos = invoices::LogoCopier::new(self.clients.of::<ProductsClient>(ServiceName::Products));
                self.tasks.spawn("invoices", invoices::issue_invoices(orders.clone(), logos, jobs.clone()));
                let products = self.clients.of::<ProductsClient>(ServiceName::Products);
                let pages = self.clients.of::<CartClient>(ServiceName::Cart);
                let delivery = orders::deliver_emails(
                    reminders,
                    payments.clone(),
                    products.clone(),
                    products,
                    pages,
                    self.mailer.clone(),
                    jobs.clone(),
                );
                self.tasks.spawn("email delivery of orders", delivery);
                self.tasks.spawn("orders", orders::background(orders.clone(), transport.clone(), jobs.clone()));
                self.tasks.spawn("reconciliation", orders::reconcile(orders.clone(), payments, keys, jobs.clone()));
                problem_sources.extend(problems::of_distance_sales(orders.clone()));
                (api, orders::consumers(&orders))
            }
            ServiceName::Payments => {
                let providers = self.providers(&database)?;
                let gateway_port = self.settings.port(ServiceName::Gateway)?;
                let gift_card_secret =
                    service::Token::new(hex::encode(self.settings.keys()?.derive("gift card codes")));
                let config = payments::PaymentsConfig { gateway_port, gift_card_secret, ..tunables.payments.clone() };
                let (console, users) =
                    (self.settings.payments_console()?, self.clients.of::<UsersClient>(ServiceName::Users));
                let payments =
                    Box::pin(payments::Payments::with_console(database, providers, config, console, users)).await?;
                self.tasks.spawn("payments", payments::background(payments.clone(), jobs.clone()));
                problem_sources.push(problems::of_payment_methods(payments.clone()));
                let cart = self.clients.of::<AppReplicaClient>(ServiceName::Cart);
                let registry = payments::AppRegistry::new(payments.clone(), cart, self.settings.keys()?);
                self.tasks.spawn("apps", registry.clone().run(jobs.clone()));
                problem_sources.push(problems::of_app_registry(registry.clone()));
                (payments::api(payments.clone()).with::<dyn AppsApi>(registry), payments::consumers(&payments))
            }
            ServiceName::Analytics => {
                let analytics = analytics::Analytics::new(database.clone(), tunables.analytics.clone());
                let sources = webhooks::Sources {
                    shop: super::webhook_owners::shop_of_process(self.settings).await?,
                    orders: self.clients.of::<OrdersClient>(ServiceName::Orders),
                    products: self.clients.of::<ProductsClient>(ServiceName::Products),
                    users: self.clients.of::<UsersClient>(ServiceName::Users),
                    keys: self.settings.keys()?,
                };
                let webhooks = webhooks::Webhooks::new(database, tunables.webhooks, self.settings.keyring(), sources);
                problem_sources.push(problems::of_webhooks(webhooks.clone()));
                self.tasks.spawn("webhooks", webhooks::work(webhooks.clone(), jobs.clone()));
                self.tasks.spawn("time zone of reports", analytics::follow_time_zone(analytics.clone(), jobs.clone()));
                let api = analytics::api(analytics.clone()).with::<dyn WebhooksApi>(webhooks.clone());
                (api, analytics::consumers(&analytics, vec![webhooks]))
            }
            ServiceName::Gateway => unreachable!("the gateway is mounted by mount_gateway"),
        })
    }
}

impl Process<'_> {
    /// Returns the providers of card payments, and PayPal if it is configured.
    fn providers(&self, database: &Database) -> Result<Providers, Error> {
        let providers = self.card_providers(database)?;
        let Some(config) = self.settings.paypal()? else { return Ok(providers) };
        tracing::info!("PayPal is offered in {}", config.mode());
        if config.webhook_id.is_none() {
            tracing::info!("PAYPAL_WEBHOOK_ID is not set: refunds made at PayPal can go unnoticed");
        }
        Ok(providers.and(Arc::new(payments::PayPal::new(&config, database.clone())?)))
    }

    /// Uses Stripe if it is configured. The test provider then only completes the payments it started earlier.
    fn card_providers(&self, database: &Database) -> Result<Providers, Error> {
        let test = Arc::new(payments::TestProvider::new(database.clone(), SLOW_PAYMENT));
        let Some(config) = self.settings.stripe()? else { return Ok(Providers::new(test)) };
        tracing::info!("payments go to Stripe in {}", config.mode);
        if config.webhook_secret.is_none() {
            tracing::info!(
                "STRIPE_WEBHOOK_SECRET is not set: payments that Stripe does not decide immediately are resolved by polling only"
            );
        }
        let stripe = Arc::new(payments::Stripe::new(&config, database.clone())?);
        Ok(Providers::new(stripe).and(test))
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
        let health = problems::monitor(self.settings, client, self.jobs.clone(), &self.sockets)?;
        let config = gateway::GatewayConfig { demo, health, web, ..self.settings.gateway()? };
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
