//! Connections as the owner of the shop's databases.

use tokio_postgres::Client;

use super::error::Error;
use super::settings::{Settings, with_database_name};

/// Creates the database if it does not exist, e.g. `analytics` next to `prost`.
pub async fn ensure_database(settings: &Settings, url: &str) -> Result<(), Error> {
    let missing = match database::connect(url).await {
        Ok(_) => return Ok(()),
        Err(error) => error,
    };
    if !database::is_missing_database(&missing) {
        return Err(Error::Connect(missing));
    }
    let config = database::parse_url(url).map_err(Error::Connect)?;
    let name = config.get_dbname().unwrap_or("prost").to_owned();
    let existing = if name == "prost" { "postgres".to_owned() } else { "prost".to_owned() };
    let neighbour = match database::connect(&with_database_name(url, &existing)).await {
        Ok(_) => with_database_name(url, &existing),
        Err(_) => settings.owner_url()?.to_owned(),
    };
    let owner = connect(&neighbour).await?;
    owner.batch_execute(&format!("CREATE DATABASE \"{}\"", name.replace('"', "\"\""))).await.map_err(Error::Connect)
}

/// One connection with the owner's rights; its driver runs until the client is dropped.
pub async fn connect(url: &str) -> Result<Client, Error> {
    let (client, connection) = database::connect(url).await.map_err(Error::Connect)?;
    tokio::spawn(async move {
        if let Err(error) = connection.await.map_err(database::Error::from) {
            tracing::debug!(%error, "the database owner's connection closed");
        }
    });
    Ok(client)
}
