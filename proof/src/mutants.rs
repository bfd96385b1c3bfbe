//! Mutation testing: each patch in `proof/mutants` injects one bug into the production code, and names the test that
//! must catch it. Patches are applied to a copy of the last commit, never to the working tree.
//!
//! Write a patch with `git diff --unified=0`, so that editing nearby comments cannot break it. Add a line of context
//! only where the changed lines alone do not identify the place.

use std::fs;
use std::io;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// A test that runs longer is considered hung and counts as failed, as in `./prost test`.
const HUNG: Duration = Duration::from_secs(300);

/// The directory with the mutant patches.
pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/mutants");

/// A patch that injects one bug.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mutant {
    /// The patch's file name without its extension.
    pub name: String,
    /// The path of the patch.
    pub file: PathBuf,
    /// A description of the bug.
    pub breaks: String,
    /// The test that must catch the bug.
    pub killer: Killer,
}

/// The test that must catch a mutant, identified by test binary and path.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Killer {
    /// The test binary's name.
    pub binary: String,
    /// The test's path within the binary.
    pub test: String,
}

/// The result of running a mutant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MutantResult {
    /// The named test failed.
    Caught,
    /// The named test passed.
    Survived,
    /// The mutant could not be tested, for this reason.
    Invalid(String),
}

impl Mutant {
    /// Reads a patch file: the header lines `Breaks: …` and `Caught by: BINARY TEST`, then the diff.
    ///
    /// Errors: the file cannot be read, or its header is malformed.
    pub fn read(file: &Path) -> io::Result<Mutant> {
        let text = fs::read_to_string(file)?;
        let line = |head: &str| text.lines().find_map(|line| line.strip_prefix(head)).map(str::trim);
        let killer = line("Caught by:").map(|words| words.split_whitespace().collect::<Vec<_>>());
        let name = file.file_stem().and_then(|stem| stem.to_str());
        match (name, line("Breaks:"), killer.as_deref()) {
            (Some(name), Some(breaks), Some([binary, test])) => Ok(Mutant {
                name: name.to_owned(),
                file: file.to_owned(),
                breaks: breaks.to_owned(),
                killer: Killer { binary: (*binary).to_owned(), test: (*test).to_owned() },
            }),
            _ => Err(io::Error::other(format!(
                "{}: missing or malformed `Breaks:` or `Caught by:` line",
                file.display()
            ))),
        }
    }

    /// Reads all mutants, sorted by name.
    pub fn all() -> io::Result<Vec<Mutant>> {
        let files =
            fs::read_dir(FOLDER)?.map(|entry| entry.map(|entry| entry.path())).collect::<io::Result<Vec<_>>>()?;
        let patches = files.iter().filter(|file| file.extension().is_some_and(|ending| ending == "patch"));
        let mut mutants = patches.map(|file| Mutant::read(file)).collect::<io::Result<Vec<_>>>()?;
        mutants.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(mutants)
    }
}

/// A scratch copy of the repository for applying mutants, with its own target directory.
pub struct Copy {
    tree: PathBuf,
    target: PathBuf,
}

impl Copy {
    /// Checks out the last commit in `folder`, which later runs reuse.
    ///
    /// Errors: git fails.
    pub fn make(folder: &Path) -> io::Result<Copy> {
        let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").canonicalize()?;
        let tree = folder.join("tree");
        fs::create_dir_all(&tree)?;
        if !tree.join(".git").exists() {
            succeed(Command::new("git").arg("init").arg("--quiet").arg(&tree))?;
        }
        let copy = Copy { tree, target: folder.join("target") };
        succeed(copy.git().args(["fetch", "--quiet"]).arg(&repository).arg("HEAD"))?;
        succeed(copy.git().args(["checkout", "--quiet", "--force", "FETCH_HEAD"]))?;
        Ok(copy)
    }

    /// Applies one mutant, runs its test, and reverts the patch.
    ///
    /// Errors: git or cargo cannot be run.
    pub fn try_out(&self, mutant: &Mutant) -> io::Result<MutantResult> {
        if !self.git().args(["apply", "--unidiff-zero"]).arg(&mutant.file).status()?.success() {
            return Ok(MutantResult::Invalid("the patch does not apply to the last commit".to_owned()));
        }
        let fate = self.judge(mutant);
        succeed(self.git().args(["checkout", "--quiet", "--", "."]))?;
        fate
    }

    fn judge(&self, mutant: &Mutant) -> io::Result<MutantResult> {
        if !self.cargo(&mutant.killer).arg("--no-run").stderr(Stdio::inherit()).status()?.success() {
            return Ok(MutantResult::Invalid("it does not build".to_owned()));
        }
        Ok(if self.passes(&mutant.killer)? { MutantResult::Survived } else { MutantResult::Caught })
    }

    /// Runs a test and returns whether it passed.
    ///
    /// Errors: cargo cannot be run, or there is no such test.
    pub fn passes(&self, killer: &Killer) -> io::Result<bool> {
        let mut command = self.cargo(killer);
        let list = command.args(["--", "--exact", "--list", &killer.test]).output()?;
        if list.status.success() && !String::from_utf8_lossy(&list.stdout).contains(&killer.test) {
            return Err(io::Error::other(format!("{} has no test {}", killer.binary, killer.test)));
        }
        let mut command = self.cargo(killer);
        let mut child = command.args(["--", "--exact", &killer.test]).stdout(Stdio::null()).process_group(0).spawn()?;
        let begun = Instant::now();
        while begun.elapsed() < HUNG {
            if let Some(status) = child.try_wait()? {
                return Ok(status.success());
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        // Kill the process group, which includes the test that cargo is waiting for.
        succeed(Command::new("kill").args(["-9", "--", &format!("-{}", child.id())]))?;
        child.wait()?;
        Ok(false)
    }

    fn git(&self) -> Command {
        let mut git = Command::new("git");
        git.arg("-C").arg(&self.tree);
        git
    }

    fn cargo(&self, killer: &Killer) -> Command {
        let mut cargo = Command::new("cargo");
        // --workspace gives every build the same features, so that dependencies are built once.
        cargo.current_dir(&self.tree).args(["test", "--quiet", "--locked", "--workspace", "--test", &killer.binary]);
        cargo.env("CARGO_TARGET_DIR", &self.target).stderr(Stdio::null());
        cargo
    }
}

fn succeed(command: &mut Command) -> io::Result<()> {
    let output = command.output()?;
    if output.status.success() {
        return Ok(());
    }
    Err(io::Error::other(format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr))))
}
