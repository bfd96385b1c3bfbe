//! Private PostgreSQL, RabbitMQ and Redis servers: finds or installs, starts, supervises and stops them.
//!
//! Each server has its own folder and loopback ports, and outlives the process that started it; a later start adopts
//! it. Other servers on the machine are never touched: a process is signalled only if its command line or working
//! directory proves that it belongs to the folder.
//!
//! All state is in the folder, so any process can construct a handle to the same server. Starting and stopping take a
//! lock in that folder.

#![expect(clippy::disallowed_macros, reason = "does not depend on service")]

mod error;
mod folder;
pub mod install;
mod local_http;
mod logs;
mod ports;
mod postgres;
mod process;
mod progress;
mod rabbit;
mod redis;
mod server;

pub use error::Error;
pub use folder::{FolderLock, new_secret, read_secret, write_secret};
pub use install::tools_folder;
pub use local_http::local_http_client;
pub use logs::{rotate_log, rotate_logs};
pub use ports::{PortHolder, free_port, free_ports, holder_of, is_port_free};
pub use postgres::{PostgresBinaries, PostgresServer, RecoveryTarget};
pub use process::{command_line, find_program, is_running, log_tail, resident_memory_bytes, wait_until_gone};
pub use progress::Progress;
pub use rabbit::RabbitServer;
pub use redis::RedisServer;
pub use server::{Server, Started, watch};

/// Result type of this crate.
pub type Result<T, E = Error> = std::result::Result<T, E>;
