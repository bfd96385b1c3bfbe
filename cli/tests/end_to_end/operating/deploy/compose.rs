//! Reads `deploy/compose.yaml` with Docker Compose's `config` command, which needs no container engine.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::LazyLock;

use serde_json::Value;

/// The command that runs Compose: the one that `./prost test --extended` installed, or the system's.
static COMPOSE: LazyLock<Vec<String>> = LazyLock::new(|| {
    let variable = |name: &str| std::env::var(name).unwrap_or_default();
    let installed = |cache: String| vec![format!("{cache}/prost/docker-compose/bin/docker-compose")];
    let candidates = [
        installed("/var/cache".to_owned()),
        installed(format!("{}/.cache", variable("HOME"))),
        vec!["docker".to_owned(), "compose".to_owned()],
        vec!["docker-compose".to_owned()],
    ];
    let works = |words: &Vec<String>| {
        Command::new(&words[0]).args(&words[1..]).arg("version").output().is_ok_and(|output| output.status.success())
    };
    candidates.into_iter().find(works).expect("Docker Compose is missing: install it, or run ./prost test --extended")
});

/// Returns the path of the `deploy` folder.
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy")
}

/// Runs `docker compose config` with these variables in place of `deploy/.env`.
pub fn config(env: &BTreeMap<String, String>, options: &[&str]) -> Output {
    let kept = std::env::vars().filter(|(name, _)| matches!(name.as_str(), "PATH" | "HOME"));
    let mut command = Command::new(&COMPOSE[0]);
    command.args(&COMPOSE[1..]).env_clear().envs(kept).envs(env).arg("--file").arg(folder().join("compose.yaml"));
    command.args(["--env-file", "/dev/null", "config", "--format", "json"]).args(options).output().expect("run Compose")
}

fn json(output: &Output) -> Value {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("JSON")
}

/// The project of a new deployment, as Compose resolves it.
pub fn project() -> Value {
    json(&config(&fresh_env(), &[]))
}

/// The names of all variables in the file, and whether each has to be set.
pub fn variables() -> BTreeMap<String, bool> {
    let variables = json(&config(&fresh_env(), &["--variables"]));
    entries(&variables).map(|(name, variable)| (name.clone(), variable["Required"] == true)).collect()
}

/// Runs `deploy/make-env` and returns the variables of a new deployment.
pub fn fresh_env() -> BTreeMap<String, String> {
    let output = Command::new("sh").arg(folder().join("make-env")).output().expect("run make-env");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    parse_env(&String::from_utf8(output.stdout).expect("UTF-8"))
}

/// An env file's variables.
pub fn parse_env(text: &str) -> BTreeMap<String, String> {
    let lines = text.lines().filter(|line| !line.starts_with('#') && !line.is_empty());
    lines.map(|line| line.split_once('=').expect("NAME=value")).map(|(k, v)| (k.to_owned(), v.to_owned())).collect()
}

/// The parts of a container definition that the tests use.
#[derive(Debug, Clone)]
pub struct Container {
    pub command: Vec<String>,
    pub environment: BTreeMap<String, String>,
    pub health_check: Vec<String>,
    /// Dependencies that must be healthy or completed first.
    pub needs: BTreeMap<String, String>,
    /// Stop grace period in seconds.
    pub grace_s: u64,
}

/// The containers, with the values of an env file.
pub fn containers(env: &BTreeMap<String, String>) -> BTreeMap<String, Container> {
    let project = json(&config(env, &[]));
    entries(&project["services"]).map(|(name, service)| (name.clone(), container(service))).collect()
}

fn container(service: &Value) -> Container {
    let list = |value: &Value| value.as_array().into_iter().flatten().map(text).collect();
    let set = entries(&service["environment"]).filter(|(_, value)| !value.is_null());
    Container {
        command: list(&service["command"]),
        environment: set.map(|(name, value)| (name.clone(), text(value))).collect(),
        health_check: list(&service["healthcheck"]["test"]),
        needs: entries(&service["depends_on"]).map(|(on, how)| (on.clone(), text(&how["condition"]))).collect(),
        grace_s: service["stop_grace_period"].as_str().map_or(10, seconds),
    }
}

/// Converts a duration such as `50s` or `1m0s`.
fn seconds(duration: &str) -> u64 {
    let parts = duration.trim_end_matches('s').split('m');
    parts.fold(0, |sum, part| sum * 60 + part.parse::<u64>().expect("minutes and seconds"))
}

fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Returns a string as the container gets it. Compose's output doubles every `$`.
fn text(value: &Value) -> String {
    value.as_str().expect("a string").replace("$$", "$")
}

/// Returns the wanted containers and their dependencies in a valid start order.
pub fn start_order(containers: &BTreeMap<String, Container>, wanted: &[&str]) -> Vec<String> {
    let mut order = Vec::new();
    for name in wanted {
        visit(containers, name, &mut BTreeSet::new(), &mut order);
    }
    order
}

fn visit(containers: &BTreeMap<String, Container>, name: &str, above: &mut BTreeSet<String>, order: &mut Vec<String>) {
    if order.iter().any(|done| done == name) {
        return;
    }
    assert!(above.insert(name.to_owned()), "{name} waits for itself");
    for needed in containers[name].needs.keys() {
        visit(containers, needed, above, order);
    }
    above.remove(name);
    order.push(name.to_owned());
}
