//! Signal handling for Ctrl-C and other termination requests.

use futures_util::future::select_all;
use tokio::signal::unix::{SignalKind, signal};

use crate::error::{Error, Result};

/// Calls `heard` for each of these signals, with the number received so far, starting at 1.
pub fn listen(kinds: &[SignalKind], heard: impl Fn(u32) + Send + 'static) -> Result<()> {
    let signals: std::io::Result<Vec<_>> = kinds.iter().map(|kind| signal(*kind)).collect();
    let mut signals = signals.map_err(Error::system("listening for signals"))?;
    tokio::spawn(async move {
        for nth in 1..=u32::MAX {
            select_all(signals.iter_mut().map(|signal| Box::pin(signal.recv()))).await;
            heard(nth);
        }
    });
    Ok(())
}
