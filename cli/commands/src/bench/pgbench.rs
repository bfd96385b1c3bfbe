//! pgbench baseline for `checkout`: small transactions on the same PostgreSQL server.

use std::path::PathBuf;
use std::process::Stdio;

use servers::{PostgresBinaries, PostgresServer};
use tokio::process::Command;

use crate::error::{Error, Result};

/// Name of pgbench's own database.
pub const DATABASE: &str = "pgbench";

/// The pgbench program, with its tables initialised.
pub struct Pgbench {
    program: PathBuf,
    url: String,
}

impl Pgbench {
    /// Initialises the pgbench tables. Returns `None` if pgbench is not installed.
    pub async fn prepare(postgres: &PostgresServer) -> Result<Option<Pgbench>> {
        let installed = PostgresBinaries::all();
        let mut programs = installed.iter().map(|binaries| binaries.program("pgbench"));
        let Some(program) = programs.find(|file| file.is_file()) else { return Ok(None) };
        postgres.create_database(DATABASE).await?;
        let pgbench = Pgbench { program, url: postgres.url(DATABASE)? };
        pgbench.run("-i -q -s 20").await?;
        Ok(Some(pgbench))
    }

    /// Runs pgbench for 5 s and returns its transactions per second.
    pub async fn rate(&self) -> Result<f64> {
        let output = self.run("-N -M prepared -c 32 -j 2 -T 5 -s 20").await?;
        let tps = output.lines().find_map(|line| line.strip_prefix("tps = ")?.split(' ').next()?.parse().ok());
        tps.ok_or_else(|| failed(&output))
    }

    async fn run(&self, arguments: &str) -> Result<String> {
        let mut command = Command::new(&self.program);
        command.args(arguments.split(' ')).arg(&self.url).stdin(Stdio::null());
        let output = command.output().await.map_err(Error::system("starting pgbench"))?;
        if !output.status.success() {
            return Err(failed(&String::from_utf8_lossy(&output.stderr)));
        }
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

fn failed(said: &str) -> Error {
    Error::failed(format!("the pgbench baseline failed: {said}"), "Run this again")
}
