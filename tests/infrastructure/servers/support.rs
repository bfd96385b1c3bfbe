//! Test fixture: a temporary directory whose servers are stopped when the test ends, even if it fails.

use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use servers::Progress;

pub struct TestFolder {
    path: PathBuf,
}

impl TestFolder {
    pub fn new() -> TestFolder {
        let random = servers::new_secret();
        let path = std::env::temp_dir().join(format!("servers-{}", &random[..12]));
        std::fs::create_dir_all(&path).expect("create the folder");
        TestFolder { path }
    }

    pub fn join(&self, name: &str) -> PathBuf {
        self.path.join(name)
    }

    pub fn path(&self) -> &Path {
        &self.path
    }
}

impl Drop for TestFolder {
    fn drop(&mut self) {
        let inside = format!("{}/", self.path.display());
        for entry in std::fs::read_dir("/proc").into_iter().flatten().flatten() {
            let Ok(pid) = entry.file_name().to_string_lossy().parse() else { continue };
            let names_folder = |file: &str| {
                std::fs::read(entry.path().join(file))
                    .is_ok_and(|text| String::from_utf8_lossy(&text).contains(&inside))
            };
            let works_inside =
                std::fs::read_link(entry.path().join("cwd")).is_ok_and(|cwd| cwd.starts_with(&self.path));
            if works_inside || names_folder("cmdline") || names_folder("environ") {
                // It may have exited meanwhile.
                kill(Pid::from_raw(pid), Signal::SIGKILL).ok();
            }
        }
        if let Err(error) = std::fs::remove_dir_all(&self.path) {
            eprintln!("cannot clean {}: {error}", self.path.display());
        }
    }
}

/// Spawns a process that imitates a just-killed server: it has the same command line and directory, and exits shortly
/// after its stdin is closed.
pub fn dying(pid_file: &Path, marker: &str) -> std::process::Child {
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", "echo; read line; sleep 0.3; true", marker]).current_dir(pid_file.parent().expect("in a folder"));
    let mut dying = shell.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("spawn a stand-in");
    // Its command line is empty until it runs.
    dying.stdout.as_mut().expect("piped").read_exact(&mut [0]).expect("it runs");
    std::fs::write(pid_file, dying.id().to_string()).expect("write its process id");
    dying
}

pub fn progress() -> Progress {
    Progress::new(|step| eprintln!("{step}"))
}
