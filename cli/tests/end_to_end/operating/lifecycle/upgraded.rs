//! Startup after a system upgrade removed the PostgreSQL version that the data needs. A script stands in for the
//! package registry, so nothing is downloaded. The data claims version 19, which is pinned for Linux and must not be installed.

use std::{
    fs,
    os::unix::fs::{PermissionsExt, symlink},
    path::PathBuf,
    process::{Command, Output, Stdio},
};

use nix::{
    sys::signal::{Signal, kill},
    unistd::{Pid, chown},
};

use super::TestShop;

/// An npm that installs the locked package as PostgreSQL 19. It takes long while there is a file `slow`.
const NPM: &str = r#"#!/bin/sh
PATH=/usr/bin:/bin
here=${0%/*}
if [ -e "$here/slow" ]; then
    : >"$here/begun"
    exec sleep 30
fi
[ "$1" = ci ] && grep -q '"version":"19\.[^"]*","integrity":"sha512-' package-lock.json || exit 1
native=$(grep -o 'node_modules/[^"]*' package-lock.json)/native
mkdir -p "$native/bin"
cp "$here/postgres-19" "$native/bin/postgres-19"
: >"$native/bin/initdb"
echo '[{"source": "native/bin/postgres-19", "target": "native/bin/postgres"}]' >"$native/pg-symlinks.json"
"#;

/// Wraps the real PostgreSQL, for data that only claims another version.
const POSTGRES: &str = r#"#!/bin/sh
case $1 in
--version) echo 'postgres (PostgreSQL) 19.2' ;;
*)
    echo MAJOR >"$2/PG_VERSION"
    exec REAL "$@"
    ;;
esac
"#;

struct UpgradedSystem {
    shop: TestShop,
    /// The only folder in `PATH`.
    programs: PathBuf,
}

impl UpgradedSystem {
    /// Creates a stopped shop whose data claims this PostgreSQL version.
    fn with_data_of(version: u32) -> UpgradedSystem {
        let shop = TestShop::of_an_ordinary_user();
        shop.succeed(&["up", "--detach", "--no-seed", "--port", &shop.port.to_string()]);
        shop.succeed(&["down"]);
        let system = UpgradedSystem { programs: shop.data_dir.join("programs"), shop };
        fs::create_dir(&system.programs).expect("create a folder");
        if let Some(owner) = &system.shop.owner {
            chown(&system.programs, Some(owner.user.uid), Some(owner.user.gid)).expect("give it away");
            let setpriv = servers::find_program("setpriv").expect("setpriv");
            symlink(setpriv, system.programs.join("setpriv")).expect("link");
        }
        let real = servers::PostgresBinaries::all().into_iter().next().expect("PostgreSQL");
        let postgres = POSTGRES
            .replace("MAJOR", &real.version.to_string())
            .replace("REAL", &real.program("postgres").to_string_lossy());
        for (name, text) in [("npm", NPM), ("postgres-19", &postgres)] {
            let program = system.programs.join(name);
            fs::write(&program, text).expect("write a program");
            fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("make it one");
        }
        system.set_data_version(version);
        system
    }

    fn set_data_version(&self, version: u32) {
        fs::write(self.shop.cluster().join("PG_VERSION"), format!("{version}\n")).expect("write the version");
    }

    fn up(&self, options: &[&str]) -> Command {
        let port = self.shop.port.to_string();
        let mut command = self.shop.command(&[&["up", "--port", &port][..], options].concat());
        command.env("PATH", &self.programs).env("XDG_CACHE_HOME", self.programs.join("cache"));
        command
    }

    fn open(&self) -> (Output, String) {
        let output = self.up(&["--detach"]).output().expect("run the binary");
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        (output, stderr)
    }
}

#[test]
fn up_installs_the_postgresql_version_that_the_data_needs() {
    let system = UpgradedSystem::with_data_of(98);
    let (refused, stderr) = system.open();
    assert_eq!(refused.status.code(), Some(1), "it is not pinned: {stderr}");
    assert!(stderr.contains("sudo apt-get install postgresql-98"), "{stderr}");

    system.set_data_version(19);
    let (opened, stderr) = system.open();
    assert!(opened.status.success() && stderr.contains("the data needs PostgreSQL 19"), "{stderr}");
    assert_eq!(system.shop.status()["ready"], true);
}

#[test]
fn ctrl_c_during_installation_aborts_the_start_and_the_next_one_succeeds() {
    let system = UpgradedSystem::with_data_of(19);
    let slow = system.programs.join("slow");
    fs::write(&slow, "").expect("write a file");
    let mut start = system.up(&[]).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("start");
    while !system.programs.join("begun").exists() {
        assert!(start.try_wait().expect("look").is_none(), "the start ended by itself");
        std::thread::yield_now();
    }
    kill(Pid::from_raw(start.id().cast_signed()), Signal::SIGINT).expect("Ctrl-C");
    let stopped = start.wait_with_output().expect("wait");
    let stderr = String::from_utf8_lossy(&stopped.stderr);
    assert!(stopped.status.code() == Some(1) && stderr.contains("stopped during startup"), "{stderr}");

    fs::remove_file(slow).expect("delete a file");
    let (opened, stderr) = system.open();
    assert!(opened.status.success(), "{stderr}");
}
