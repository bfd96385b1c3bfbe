//! Running a shop: commands, deployment, monitoring and incidents.

mod bench;
mod command_line;
mod deploy;
mod doctor;
mod encrypted;
mod lifecycle;
mod migrating;
mod observability;
mod operations;
mod problems;
mod runbook;
mod shared_server;
mod spans;
mod statements;
