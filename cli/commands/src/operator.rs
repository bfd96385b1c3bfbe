//! Arguments and helpers shared by the admin commands, such as `dlq`, `outbox` and `saga`.

use clap::builder::NonEmptyStringValueParser;
use nix::unistd::{Uid, User};
use service::{Caller, PageQuery};
use tokio::signal::unix::SignalKind;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use crate::{
    error::{Error, Result},
    service_name::ServiceName,
    signals, terminal,
};

/// Service filter and output format.
#[derive(Debug, Clone, clap::Args)]
pub struct Scope {
    /// Limit the command to this service [default: all services]
    #[arg(long, global = true, value_enum)]
    pub service: Option<ServiceName>,
    /// Print JSON
    #[arg(long, global = true)]
    pub json: bool,
}

/// Selects the dead letters, events or emails that a command applies to.
#[derive(Debug, Clone, clap::Args)]
pub struct Which {
    /// Ids to select; a dead letter can also be selected by its event id
    #[arg(value_name = "ID", required_unless_present = "all", conflicts_with = "all", value_parser = parse_id)]
    pub ids: Vec<Uuid>,
    /// Select all instead of listing ids
    #[arg(long)]
    pub all: bool,
}

/// Reason for a discard.
#[derive(Debug, Clone, clap::Args)]
pub struct Reason {
    /// Reason to record in the audit log
    #[arg(long, value_name = "TEXT", value_parser = NonEmptyStringValueParser::new())]
    pub reason: String,
}

/// Confirmation of a destructive command.
#[derive(Debug, Clone, clap::Args)]
pub struct Confirmation {
    /// Do not ask for confirmation
    #[arg(long, global = true)]
    yes: bool,
}

impl Confirmation {
    /// Fails unless the user passed `--yes` or agrees now.
    pub fn require(&self, question: &str) -> Result<()> {
        match if self.yes { Some(true) } else { terminal::confirm(question)? } {
            Some(true) => Ok(()),
            Some(false) => Err(Error::failed("the command was not confirmed", "Nothing was changed")),
            None => {
                Err(Error::Usage("this command needs confirmation, but there is no terminal: add --yes".to_owned()))
            }
        }
    }
}

/// Action on dead letters or failed events.
pub enum Resolution {
    /// Replay or retry.
    Retry,
    /// Discard, with a reason for the audit log.
    Discard(String),
}

/// Parses a UUID argument.
///
/// # Errors
/// Returns a message with an example id.
pub fn parse_id(text: &str) -> Result<Uuid, String> {
    text.parse().map_err(|_| "expected an id such as 01989c4e-7f3a-7c21-b5d0-2f6a4e8c9b13".to_owned())
}

/// Items per request.
const PAGE: u16 = 100;

/// Collects up to `limit` items. `ask` returns one page and the cursor of the next.
pub async fn up_to<T>(
    limit: usize,
    mut ask: impl AsyncFnMut(PageQuery) -> Result<(Vec<T>, Option<String>)>,
) -> Result<Vec<T>> {
    let (mut items, mut page) = (Vec::new(), PageQuery::first(PAGE));
    loop {
        let (found, next) = ask(page.clone()).await?;
        items.extend(found);
        match next {
            Some(cursor) if items.len() < limit => page.cursor = Some(cursor),
            _ => break,
        }
    }
    items.truncate(limit);
    Ok(items)
}

/// Returns the current OS user as a caller, for the audit log.
pub fn caller() -> Result<Caller> {
    let login =
        User::from_uid(Uid::current()).map_err(|error| Error::system("looking up the current user")(error.into()))?;
    Ok(Caller::at_the_shell(&login.map_or_else(|| Uid::current().to_string(), |user| user.name)))
}

/// Returns a token that the first Ctrl-C or SIGTERM cancels, so that work in progress can finish. A second signal exits
/// immediately.
pub fn stop_on_signal() -> Result<CancellationToken> {
    let stop = CancellationToken::new();
    let asked = stop.clone();
    signals::listen(&[SignalKind::interrupt(), SignalKind::terminate()], move |nth| match nth {
        1 => asked.cancel(),
        _ => std::process::exit(1),
    })?;
    Ok(stop)
}

/// Formats a count with its noun: `1 dead letter`, `2 dead letters`.
pub fn counted(number: usize, what: &str) -> String {
    if number == 1 { format!("1 {what}") } else { format!("{number} {what}s") }
}

/// Collapses text to one line and truncates it to `most` characters.
pub fn shortened(text: &str, most: usize) -> String {
    let line: String = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if line.chars().count() <= most {
        return line;
    }
    let cut: String = line.chars().take(most.saturating_sub(1)).collect();
    format!("{cut}…")
}

/// Formats a UTC time for tables.
pub fn time(at: chrono::DateTime<chrono::Utc>) -> String {
    at.format("%Y-%m-%d %H:%M:%S").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_text_is_truncated_at_a_character_boundary() {
        assert_eq!(shortened("wörter  und\nzeilen", 9), "wörter u…");
        assert_eq!(shortened("kurz", 9), "kurz");
    }
}
