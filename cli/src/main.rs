//! The `prost` program: its commands, and the web app that it serves.
//!
//! Only this crate embeds the web app, so a change to a page compiles nothing else.

use std::process::ExitCode;

use gateway::{WebFile, WebFiles};
use rust_embed::RustEmbed;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The built web app; empty if it has not been built.
#[derive(RustEmbed)]
#[folder = "../web/dist"]
#[allow_missing = true]
struct Dist;

fn find(path: &str) -> Option<WebFile> {
    Dist::get(path).map(|file| WebFile { hash: file.metadata.sha256_hash(), bytes: file.data })
}

fn main() -> ExitCode {
    prost::main(WebFiles(find))
}
