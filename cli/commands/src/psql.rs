//! `prost psql`: opens psql as the database owner or with a service's role.

use std::{os::unix::process::CommandExt, path::PathBuf, process::Command};

use database::TlsOptions;
use database::migrate::Roles;
use servers::PostgresBinaries;
use service::Env;
use tokio::signal::unix::SignalKind;
use tokio_postgres::config::{Host, TargetSessionAttrs};

use crate::{
    data_folder::DataFolder,
    error::{Error, Result},
    service_name::ServiceName,
    session::{self, Needs},
    signals, terminal,
    wire::{self, Settings},
};

/// Options of `psql`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// Connect with this service's role and schema [default: the database owner]
    #[arg(long, value_enum)]
    service: Option<ServiceName>,
    /// Arguments passed to psql, e.g. `-- -c 'select 1'`
    #[arg(last = true)]
    arguments: Vec<String>,
}

/// Runs the command by replacing this process with psql. A stopped shop's database runs until psql ends.
pub async fn run(folder: &DataFolder, options: Options) -> Result<()> {
    if folder.gives_way_to_environment() || folder.postgres().pid().is_some() {
        let mut psql = command(&Settings::new(environment(folder)?)?, options).await?;
        return Err(Error::system("starting psql")(psql.exec()));
    }
    let status = session::run(folder, Needs::Databases, async |settings, progress| {
        terminal::finish(progress);
        // Ctrl-C cancels psql's query, and must not end this process.
        signals::listen(&[SignalKind::interrupt()], |_| {})?;
        command(settings, options).await?.status().map_err(Error::system("starting psql"))
    })
    .await?;
    std::process::exit(status.code().unwrap_or(1))
}

async fn command(settings: &Settings, options: Options) -> Result<Command> {
    let (url, restrictions) = match options.service {
        None => (settings.owner_url()?.to_owned(), None),
        Some(service) => {
            let login = wire::login(settings, service).await?;
            let roles = Roles::of(&wire::connect(&login.url).await?).await?;
            let role = if roles.are_separate() { roles.name(&login.service) } else { "none".to_owned() };
            (login.url, Some(format!("-c role={role} -c search_path={}", login.schema)))
        }
    };
    let config = database::parse_url(&url)
        .map_err(|error| Error::failed(format!("invalid database URL: {error}"), "Correct DATABASE_URL"))?;
    let mut command = Command::new(program()?);
    // Not on the command line, where every user of the machine could read the password.
    command
        .args(options.arguments)
        .envs(variables(&config))
        .envs(tls_variables(&TlsOptions::of(&url)))
        .env_remove("PGSERVICE");
    if let Some(restrictions) = restrictions {
        command.env("PGOPTIONS", restrictions);
    }
    Ok(command)
}

fn environment(folder: &DataFolder) -> Result<Env> {
    if folder.gives_way_to_environment() {
        return Ok(Env::process());
    }
    Ok(Env::map(session::private_environment(folder, folder.last_shop()?.as_ref())?))
}

fn program() -> Result<PathBuf> {
    servers::find_program("psql")
        .or_else(|| {
            PostgresBinaries::all().into_iter().map(|binaries| binaries.program("psql")).find(|psql| psql.is_file())
        })
        .ok_or_else(|| Error::failed("psql is not installed", "Install it: sudo apt-get install postgresql-client"))
}

fn variables(config: &tokio_postgres::Config) -> Vec<(&'static str, String)> {
    let mut variables = Vec::new();
    let host = |host: &Host| match host {
        Host::Tcp(name) => name.clone(),
        Host::Unix(folder) => folder.display().to_string(),
    };
    let hosts: Vec<String> = config.get_hosts().iter().map(host).collect();
    let ports: Vec<String> = config.get_ports().iter().map(u16::to_string).collect();
    for (name, several) in [("PGHOST", hosts), ("PGPORT", ports)] {
        if !several.is_empty() {
            variables.push((name, several.join(",")));
        }
    }
    if config.get_target_session_attrs() == TargetSessionAttrs::ReadWrite {
        variables.push(("PGTARGETSESSIONATTRS", "read-write".to_owned()));
    }
    if let Some(user) = config.get_user() {
        variables.push(("PGUSER", user.to_owned()));
    }
    if let Some(password) = config.get_password() {
        variables.push(("PGPASSWORD", String::from_utf8_lossy(password).into_owned()));
    }
    if let Some(database) = config.get_dbname() {
        variables.push(("PGDATABASE", database.to_owned()));
    }
    variables
}

/// Returns libpq's variables for a URL's TLS parameters.
fn tls_variables(tls: &TlsOptions) -> Vec<(&'static str, String)> {
    if *tls == TlsOptions::default() {
        return Vec::new();
    }
    // libpq's `require` never checks the host name, and without a file of roots it checks nothing.
    let mode = if tls.verifies_host() && tls.root.is_some() { "verify-full" } else { tls.effective_mode() };
    let root = tls.root_file().map(|file| file.display().to_string());
    let root = root.or_else(|| (mode == "verify-full").then(system_roots));
    std::iter::once(("PGSSLMODE", mode.to_owned())).chain(root.map(|root| ("PGSSLROOTCERT", root))).collect()
}

/// Returns the system's trust store as a file if possible, because libpq knows `system` only since version 16.
fn system_roots() -> String {
    let bundles = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"];
    let bundle = bundles.into_iter().find(|file| std::path::Path::new(file).is_file());
    std::env::var("SSL_CERT_FILE").unwrap_or_else(|_| bundle.unwrap_or("system").to_owned())
}

#[cfg(test)]
mod tests {
    use super::{TlsOptions, tls_variables, variables};

    #[test]
    fn psql_gets_the_tls_parameters() {
        let values = |query: &str| -> Vec<String> {
            let tls = TlsOptions::of(&format!("postgres://host?{query}"));
            tls_variables(&tls).into_iter().map(|(_, value)| value).collect()
        };
        assert!(values("").is_empty());
        assert_eq!(values("sslmode=require"), ["require"]);
        assert_eq!(values("sslmode=verify-ca&sslrootcert=/ca"), ["verify-ca", "/ca"]);
        assert_eq!(values("sslmode=require&sslrootcert=/ca"), ["verify-full", "/ca"]);
        assert_eq!(values("sslmode=verify-full")[0], "verify-full");
    }

    #[test]
    fn a_url_becomes_psqls_variables() {
        let config = "postgresql://prost:s3cret@%2Ftmp%2Fx:5555/shop".parse().expect("valid");
        let expected = [
            ("PGHOST", "/tmp/x"),
            ("PGPORT", "5555"),
            ("PGUSER", "prost"),
            ("PGPASSWORD", "s3cret"),
            ("PGDATABASE", "shop"),
        ];
        assert_eq!(variables(&config), expected.map(|(name, value)| (name, value.to_owned())));
    }

    #[test]
    fn psql_gets_all_hosts_and_the_target_session_attributes() {
        let config = "postgresql://one:5432,two:5433?target_session_attrs=read-write".parse().expect("valid");
        let expected = [("PGHOST", "one,two"), ("PGPORT", "5432,5433"), ("PGTARGETSESSIONATTRS", "read-write")];
        assert_eq!(variables(&config), expected.map(|(name, value)| (name, value.to_owned())));
    }
}
