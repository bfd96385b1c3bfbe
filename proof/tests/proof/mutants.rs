//! Checks that the mutant patches match the current code. `./prost proof mutants` applies each and runs its test.

use std::path::{Path, PathBuf};
use std::process::Command;

use proof::mutants::Mutant;

use crate::sources::exists;

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

fn every_mutant() -> Vec<Mutant> {
    let mutants = Mutant::all().expect("readable patches");
    assert!(mutants.len() >= 12, "only {} mutants", mutants.len());
    mutants
}

#[test]
fn every_mutant_fits_the_code() {
    for mutant in every_mutant() {
        let check = Command::new("git")
            .current_dir(repository())
            .args(["apply", "--check", "--unidiff-zero"])
            .arg(&mutant.file)
            .output();
        let output = check.expect("git runs");
        assert!(output.status.success(), "{}: {}", mutant.name, String::from_utf8_lossy(&output.stderr));
    }
}

/// Git applies a hunk at the nearest match, so a hunk with two matches can silently mutate the wrong code.
#[test]
fn every_hunk_matches_one_place_and_no_comment() {
    for mutant in every_mutant() {
        let patch = std::fs::read_to_string(&mutant.file).expect("read the patch");
        for file in patch.split("\ndiff --git a/").skip(1) {
            let path = file.split(' ').next().expect("a path");
            let source = std::fs::read_to_string(repository().join(path)).expect("read the source");
            let source: Vec<&str> = source.lines().collect();
            for hunk in file.split("\n@@ ").skip(1) {
                let old: Vec<&str> = hunk.lines().skip(1).filter_map(|line| line.strip_prefix(['-', ' '])).collect();
                assert!(!old.is_empty(), "{}: an insertion needs a line of context", mutant.name);
                let has_comment = old.iter().any(|line| line.trim_start().starts_with("//"));
                assert!(!has_comment, "{}: a hunk depends on a comment", mutant.name);
                let matches = source.windows(old.len()).filter(|lines| *lines == old).count();
                assert_eq!(matches, 1, "{}: places in {path} that match {old:#?}", mutant.name);
            }
        }
    }
}

#[test]
fn every_mutant_names_a_test_that_exists() {
    for mutant in every_mutant() {
        let killer = &mutant.killer;
        assert!(exists(&killer.binary, &killer.test), "{}: there is no {}", mutant.name, killer.test);
    }
}
