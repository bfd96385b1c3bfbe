//! A real S3 server for tests.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

const KEY_ID: &str = "example-key-id";
const SECRET_KEY: &str = "example-secret-key";

/// A per-test SeaweedFS on loopback, with one bucket that requires checksums. Stops and deletes its data when dropped.
///
/// Start the test's name with `s3_`, which puts it into the extended tier, where SeaweedFS is installed.
pub struct ObjectStorage {
    port: u16,
    /// Cleans up and exits when its stdin closes.
    supervisor: Child,
}

impl ObjectStorage {
    /// Starts a server, and waits until it stores objects.
    pub async fn start() -> ObjectStorage {
        ObjectStorage::start_with(&[]).await
    }

    /// Starts a server whose bucket keeps every version for a day.
    pub async fn with_object_lock() -> ObjectStorage {
        ObjectStorage::start_with(&["--object-lock"]).await
    }

    async fn start_with(flags: &[&str]) -> ObjectStorage {
        let port = crate::reserve_ports().start;
        let folders = std::env::var_os("PATH").unwrap_or_default();
        let weed = std::iter::once(servers::tools_folder().join("seaweedfs/bin"))
            .chain(std::env::split_paths(&folders))
            .map(|folder| folder.join("weed"))
            .find(|program| program.is_file())
            .expect("SeaweedFS is missing: install it, or run ./prost test --extended with micromamba");
        let mut python = Command::new("python3");
        python
            .args(["-c", include_str!("object_storage.py")])
            .arg(weed)
            .arg(port.to_string())
            .args([KEY_ID, SECRET_KEY])
            .args(flags);
        let mut supervisor = python.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("start python3");
        let mut output = BufReader::new(supervisor.stdout.take().expect("its stdout")).lines();
        let port = output.next_line().await.expect("read its output").expect("SeaweedFS did not start");
        ObjectStorage { port: port.parse().expect("a port"), supervisor }
    }

    /// Returns the S3 URL of a prefix in the bucket.
    pub fn url(&self, prefix: &str) -> String {
        format!("s3://shop/{prefix}")
    }

    /// Returns the variables with which Prost reaches this server.
    pub fn environment(&self) -> Vec<(&'static str, String)> {
        vec![
            ("AWS_ENDPOINT_URL", format!("http://127.0.0.1:{}", self.port)),
            ("AWS_ACCESS_KEY_ID", KEY_ID.to_owned()),
            ("AWS_SECRET_ACCESS_KEY", SECRET_KEY.to_owned()),
            // Hides a token in the developer's environment.
            ("AWS_SESSION_TOKEN", String::new()),
        ]
    }

    /// Stops the server, and waits until it has exited.
    pub async fn stop(mut self) {
        // Waiting closes stdin.
        self.supervisor.wait().await.expect("stop SeaweedFS");
    }
}
