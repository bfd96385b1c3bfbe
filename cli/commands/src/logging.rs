//! Logging setup. `RUST_LOG` and `LOG_FORMAT` override the command's defaults.

use service::{
    Env,
    telemetry::{self, LogFormat},
};

use crate::error::{Error, Result};

/// Log filter to use when `RUST_LOG` is not set.
#[derive(Debug, Clone, Copy)]
pub enum Default {
    /// Warnings and restarts of managed servers, for interactive use.
    Quiet,
    /// Info level, for production logs.
    Informative,
}

/// Initialises logging for this process.
pub fn start(default: Default) -> Result<()> {
    let env = Env::process();
    // Silences two noisy libraries. The publisher already logs and resends messages that the broker returns. Callers
    // already log a lost database connection; the pool would add a line per pooled connection.
    let preferred = match default {
        Default::Quiet => "warn,servers=info,lapin::returned_messages=error,deadpool=error",
        Default::Informative => "info,lapin::returned_messages=error,deadpool=error",
    };
    let filter = env.get("RUST_LOG").unwrap_or_else(|| preferred.to_owned());
    LogFormat::from_env(&env)
        .and_then(|format| telemetry::init(format, &filter))
        .map_err(|error| Error::failed(error.to_string(), "Correct the variable, or unset it"))
}
