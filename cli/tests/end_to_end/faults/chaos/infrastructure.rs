//! Extra infrastructure for long storms: Redis, adjustable clocks and a disk that can be filled.

use std::fs::{self, File};
use std::io::Write;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use servers::{Progress, RedisServer, Server};
use uuid::Uuid;

use super::faults::Fault;

/// Debian's package libfaketime, by architecture.
const FAKETIME: [&str; 2] =
    ["/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1", "/usr/lib/aarch64-linux-gnu/faketime/libfaketimeMT.so.1"];

/// Redis, clocks and disk of a long storm. Cleaned up on drop.
pub struct Infrastructure {
    folder: PathBuf,
    redis: RedisServer,
    faketime: Option<&'static str>,
    /// A small disk for PostgreSQL, which `./prost chaos` mounts if it has permission.
    pub disk: Option<PathBuf>,
}

/// Guard that deletes the disk-filling file on drop.
pub struct Filler(PathBuf);

impl Drop for Filler {
    fn drop(&mut self) {
        fs::remove_file(&self.0).expect("make room");
    }
}

impl Infrastructure {
    pub async fn start() -> Infrastructure {
        let folder = std::env::temp_dir().join(format!("storm-{}", Uuid::new_v4().simple()));
        fs::create_dir_all(&folder).expect("make a folder");
        let redis = RedisServer::new(folder.join("redis"));
        redis.start(&progress()).await.expect("start Redis");
        let faketime = FAKETIME.into_iter().find(|library| fs::exists(library).is_ok_and(|exists| exists));
        let disk = std::env::var_os("CHAOS_DISK").map(PathBuf::from);
        let infrastructure = Infrastructure { folder, redis, faketime, disk };
        infrastructure.set_clocks(0);
        infrastructure
    }

    /// Returns the environment variables for the shop's processes.
    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![("REDIS_URL", self.redis.url().expect("started"))];
        if let Some(library) = self.faketime {
            settings.extend([
                ("LD_PRELOAD", library.to_owned()),
                ("FAKETIME_TIMESTAMP_FILE", self.clock_file().display().to_string()),
                ("FAKETIME_CACHE_DURATION", "1".to_owned()),
                ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
            ]);
        }
        settings
    }

    /// Returns the extra faults that are available, and prints those that are not.
    pub fn faults(&self) -> Vec<Fault> {
        let mut faults = vec![Fault::FlushRedis, Fault::KillRedis];
        match self.faketime {
            Some(_) => faults.push(Fault::ClockJump),
            None => eprintln!("no clock jumps: libfaketime is not installed"),
        }
        match &self.disk {
            Some(_) => faults.push(Fault::FullDisk),
            None => eprintln!("no full disk: a small one of its own could not be mounted"),
        }
        faults
    }

    fn clock_file(&self) -> PathBuf {
        self.folder.join("clock")
    }

    /// Shifts the wall clocks of all services by `seconds`, effective within a second. Monotonic clocks are unaffected.
    pub fn set_clocks(&self, seconds: i32) {
        let new = self.folder.join("clock.new");
        fs::write(&new, format!("{seconds:+}\n"))
            .and_then(|()| fs::rename(new, self.clock_file()))
            .expect("set clocks");
    }

    pub fn flush_redis(&self) {
        let url = self.redis.url().expect("started");
        let flushed = Command::new("redis-cli").args(["--no-auth-warning", "-u", &url, "flushall"]).output();
        assert!(flushed.expect("run redis-cli").status.success(), "Redis is not flushed");
    }

    pub async fn without_redis_for(&self, moment: Duration) {
        self.redis.kill().expect("kill Redis");
        tokio::time::sleep(moment).await;
        self.redis.revive(&progress()).await.expect("revive Redis");
    }

    /// Fills the disk completely until the guard is dropped.
    pub fn fill_the_disk(&self) -> Filler {
        let path = self.disk.as_ref().expect("a disk of its own").join("filler");
        let mut file = File::create(&path).expect("make a file");
        let block = vec![0_u8; 1 << 16];
        // Writes until the disk is full.
        while file.write_all(&block).is_ok() {}
        Filler(path)
    }
}

impl Drop for Infrastructure {
    fn drop(&mut self) {
        let killed = self.redis.kill().map_err(|error| error.to_string());
        let gone = fs::remove_dir_all(&self.folder).map_err(|error| error.to_string());
        if let Err(error) = killed.and(gone) {
            eprintln!("storm: {} is left: {error}", self.folder.display());
        }
    }
}

fn progress() -> Progress {
    Progress::new(|step| eprintln!("storm: {step}"))
}
