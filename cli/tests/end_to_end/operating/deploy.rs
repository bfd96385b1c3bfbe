//! Tests of `deploy/`: checks its files and runs the deployment they describe, without a container engine.

mod compose;
mod containers;
mod file;
mod server;
mod shop;
