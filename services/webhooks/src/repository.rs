//! SQL for webhooks.

pub mod endpoints;
pub mod log;
pub mod queue;

/// Returns every statement with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [endpoints::ALL, log::ALL, queue::ALL].concat()
}
