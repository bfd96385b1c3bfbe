//! `prost users`: creates the first admin, promotes users, resets credentials and ends sessions.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::{
    backup::connect,
    data_folder::DataFolder,
    error::{Error, Result},
    operator::Confirmation,
    session::{self, Needs},
    terminal, wire,
};

/// How long `setup-link` waits for a first start, which a service manager may have begun a moment ago.
const FIRST_START_WAIT: Duration = Duration::from_secs(10);

/// Options of `users`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, Clone, clap::Subcommand)]
enum Action {
    /// Give a user the admin role; their access tokens are revoked, and the next one has the role
    Promote {
        /// The user's email address
        email: String,
    },
    /// Reset a user's password: prints the new one once, and ends all their sessions
    NewPassword {
        /// The user's email address
        email: String,
    },
    /// Turn off a user's two-factor authentication, and end all their sessions
    ResetTotp {
        /// The user's email address
        email: String,
    },
    /// Print a one-time link that creates the first admin; it is valid for 24 hours, and replaces earlier links
    SetupLink,
    /// End every session; guests cannot log in again, and access tokens work until they expire
    EndSessions(Confirmation),
    /// Refuse all earlier access tokens and the setup link, as a restore does; sessions continue
    RevokeTokens,
}

/// Runs the command.
pub async fn run(folder: DataFolder, options: Options) -> Result<()> {
    if matches!(options.action, Action::SetupLink) && !folder.gives_way_to_environment() && folder.path().is_dir() {
        let end = Instant::now() + FIRST_START_WAIT;
        while folder.postgres().port().is_none() && folder.last_shop()?.is_none() && Instant::now() < end {
            sleep(Duration::from_millis(50)).await;
        }
    }
    if let Action::EndSessions(confirmation) = &options.action {
        confirmation.require("Log out all staff, customers and guests?")?;
    }
    let message =
        session::run(&folder, Needs::Databases, async |settings, _| apply(settings, &options.action).await).await?;
    terminal::print(&message)
}

/// Runs the action and returns the text to print.
async fn apply(settings: &wire::Settings, action: &Action) -> Result<String> {
    match action {
        Action::Promote { email } => {
            wire::promote(settings, email).await.map_err(|error| without_account(error, email))?;
            Ok(format!("{email} is now an admin.\n"))
        }
        Action::NewPassword { email } => {
            let password =
                wire::renew_password(settings, email).await.map_err(|error| without_account(error, email))?;
            Ok(format!("New password for {email} (can be changed in the storefront): {}\n", password.reveal()))
        }
        Action::ResetTotp { email } => {
            let caller = crate::operator::caller()?;
            wire::reset_totp(settings, &caller, email).await.map_err(|error| without_account(error, email))?;
            Ok(format!("{email} can now log in without a code.\n"))
        }
        Action::EndSessions(_) => {
            let revoked = connect(settings, users::SERVICE).await?.execute(users::lifecycle::END_SESSIONS, &[]).await?;
            Ok(format!("All sessions have ended. Refresh tokens revoked: {revoked}\n"))
        }
        Action::RevokeTokens => {
            connect(settings, users::SERVICE).await?.batch_execute(users::lifecycle::VOID_TOKENS).await?;
            Ok("Earlier access tokens and setup links are refused.\n".to_owned())
        }
        Action::SetupLink => match wire::new_setup_link(settings, &settings.setup_origin()?).await? {
            Some(link) => Ok(format!("{}\n", crate::up::setup_invitation(&link))),
            None => Err(Error::failed(
                "this shop already has an admin",
                "Reset their password with ./prost users new-password EMAIL, or add one with ./prost users promote EMAIL",
            )),
        },
    }
}

fn without_account(error: wire::Error, email: &str) -> Error {
    match error {
        wire::Error::Service(error) if error.code == "user_not_found" => Error::failed(
            format!("no account has the email address {email}"),
            "Check the spelling, or register the account in the storefront first",
        ),
        other => other.into(),
    }
}
