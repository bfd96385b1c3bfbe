//! Installation of Debian and Ubuntu packages with apt.

use std::process::Stdio;

use tokio::process::Command;

use crate::{Error, Progress, Result, process::find_program};

use super::error_line;

/// Script that installs the packages given as arguments without starting any service: a temporary `policy-rc.d` forbids
/// that (an existing one is respected), and PostgreSQL's packages are told not to create a cluster. The caller may exit
/// first, so the script writes to its pipes only at the end: a broken pipe would stop `dpkg` in the middle of a
/// package.
const SCRIPT: &str = r#"
set -eu
policy=/usr/sbin/policy-rc.d
clusters=/etc/postgresql-common/createcluster.d/private-servers.conf
made_policy=
errors=$(mktemp)
exec 3>&2 >/dev/null 2>"$errors"
cleanup() {
    [ -z "$made_policy" ] || rm -f "$policy"
    rm -f "$clusters"
    cat "$errors" >&3 || :
    rm -f "$errors"
}
trap cleanup EXIT
trap 'exit 1' HUP INT TERM
if [ ! -e "$policy" ]; then
    printf '#!/bin/sh\nexit 101\n' > "$policy"
    chmod 755 "$policy"
    made_policy=yes
fi
mkdir -p "$(dirname "$clusters")"
echo 'create_main_cluster = false' > "$clusters"
export DEBIAN_FRONTEND=noninteractive
install() {
    apt-get install -y -q --no-install-recommends -o DPkg::Lock::Timeout=300 \
        -o Dpkg::Options::=--force-confold "$@"
}
install "$@" || { apt-get update -q -o DPkg::Lock::Timeout=300 && install "$@"; }
"#;

/// Whether packages can be installed: `apt-get` exists and we are root or have sudo.
pub fn is_available() -> bool {
    find_program("apt-get").is_some() && (is_root() || find_program("sudo").is_some())
}

fn is_root() -> bool {
    nix::unistd::geteuid().is_root()
}

/// Installs packages. A non-root user goes through sudo, which may ask for a password.
///
/// # Errors
/// [`Error::NotInstalled`] with the command that an administrator can run.
pub async fn install(what: &'static str, packages: &[&str], progress: &Progress) -> Result<()> {
    let by_hand = format!("sudo apt-get install {}", packages.join(" "));
    if !is_available() {
        return Err(Error::NotInstalled {
            what,
            causes: vec!["apt-get with root or sudo is not available".to_owned()],
            fix: format!("Ask an administrator to run: {by_hand}"),
        });
    }
    let step = format!("installing {what} ({})", packages.join(", "));
    let mut command = if is_root() {
        progress.step(step);
        Command::new("sh")
    } else {
        progress.step(format!("{step}; sudo may ask for your password"));
        // Clear the spinner, which would overwrite the password prompt.
        progress.step("");
        let mut sudo = Command::new("sudo");
        sudo.arg("sh");
        sudo
    };
    command.args(["-c", SCRIPT, "install"]).args(packages);
    let not_installed = |cause: String| Error::NotInstalled {
        what,
        causes: vec![format!("apt-get: {cause}")],
        fix: format!("Check the network connection, or run it manually: {by_hand}"),
    };
    let output = command.stdin(Stdio::inherit()).output().await.map_err(|error| not_installed(error.to_string()))?;
    if output.status.success() {
        return Ok(());
    }
    Err(not_installed(error_line(&String::from_utf8_lossy(&output.stderr), output.status)))
}
