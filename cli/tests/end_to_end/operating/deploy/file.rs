//! Static checks of `deploy/compose.yaml`, without a container engine.

use std::collections::BTreeSet;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use super::compose::{self, containers, fresh_env, project, start_order};
use crate::support::shop::SERVICES;

#[test]
fn every_service_has_an_unprivileged_container_with_limits() {
    let file = project();
    for service in SERVICES {
        let container = &file["services"][service];
        assert_eq!(container["restart"], "unless-stopped", "{service}");
        assert_eq!(container["read_only"].as_bool(), Some(true), "{service}");
        assert_eq!(container["cap_drop"][0], "ALL", "{service}");
        assert_eq!(container["security_opt"][0], "no-new-privileges:true", "{service}");
        assert!(container["deploy"]["resources"]["limits"]["memory"].is_string(), "{service} has no memory limit");
        assert!(container["deploy"]["resources"]["limits"]["pids"].is_number(), "{service} has no process limit");
        assert!(container["healthcheck"]["test"].is_array(), "{service} has no health check");
        assert!(container.get("volumes").is_none(), "{service} has a volume");
    }
    let postgres = &file["services"]["postgres"];
    assert_eq!(postgres["container_name"], "prost-postgres");
    assert_eq!(postgres["environment"]["POSTGRES_USER"], "prost_admin");
    assert_eq!(postgres["environment"]["POSTGRES_DB"], "prost");
}

#[test]
fn rabbitmq_throttles_before_it_reaches_its_memory_limit() {
    let file = project();
    let rabbit = &file["services"]["rabbitmq"];
    let version = rabbit["image"].as_str().and_then(|image| image.strip_prefix("rabbitmq:")).expect("a tag");
    assert!(version.contains('.'), "{version} is not a minor version");
    let limit = rabbit["deploy"]["resources"]["limits"]["memory"].as_str().expect("a limit");
    let limit: u64 = limit.parse().expect("bytes");
    let conf = std::fs::read_to_string(compose::folder().join("rabbitmq.conf")).expect("read");
    let number = |key: &str, unit: &str| -> u64 {
        let value = conf.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = ")?.strip_suffix(unit));
        value.unwrap_or_else(|| panic!("{key} is not set")).parse().expect("a number")
    };
    let watermark = number("vm_memory_high_watermark.absolute", "MiB") << 20;
    assert!(watermark <= limit / 10 * 7, "{watermark} of {limit} bytes");
    assert!(number("raft.wal_max_size_bytes", "") * 4 <= watermark, "the log needs several times its size in memory");
}

#[test]
fn rabbitmq_runs_no_command_as_root_and_no_erlang_vm_as_its_health_check() {
    let rabbit = &project()["services"]["rabbitmq"];
    assert_eq!(rabbit["user"], "rabbitmq");
    assert_eq!(rabbit["healthcheck"]["test"], serde_json::json!(["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/5672"]));
}

#[test]
fn generated_secrets_are_readable_only_by_their_owner() {
    let folder = tempfile();
    for (script, file) in [("make-env", ".env"), ("helm/examples/make-secret", "prost.env")] {
        let mut shell = Command::new("sh");
        shell.args(["-c", r#"umask 022 && sh "$0" > "$1""#]).arg(compose::folder().join(script)).arg(folder.join(file));
        assert!(shell.status().expect("run a shell").success(), "{script}");
        assert_eq!(folder.join(file).metadata().expect("a file").permissions().mode() & 0o777, 0o600, "{script}");
    }
    std::fs::remove_dir_all(&folder).expect("clean up");
}

#[test]
fn the_manual_writes_a_backup_to_a_volume() {
    let page = include_str!("../../../../../docs/operators/backup.md");
    let file = page.lines().find_map(|line| line.split_once(" run --rm migrate backup ")).expect("the command").1;
    let project = project();
    let mut volumes = project["services"]["migrate"]["volumes"].as_array().expect("volumes").iter();
    assert!(volumes.any(|volume| file.starts_with(volume["target"].as_str().expect("a path"))), "{file}");
}

#[test]
fn the_manual_has_the_steps_that_no_command_can_take() {
    let deploy = include_str!("../../../../../docs/operators/deploy.md");
    let (before, _) = deploy.split_once("sudo apt-get install postgresql").expect("the recipe");
    assert!(before.contains("echo 'create_main_cluster = false' | sudo tee /etc/postgresql-common/createcluster.d/"));

    let upgrade = include_str!("../../../../../docs/operators/upgrade.md");
    for release in ["0.3.0", "0.4.0"] {
        let steps = upgrade.split("\n## ").find(|part| part.starts_with(&format!("From {release}"))).expect(release);
        assert!(steps.contains("revoke the API key"), "from {release}");
    }

    let mail = include_str!("../../../../../docs/operators/mail.md");
    let signed = mail.lines().find(|line| line.contains("DKIM signature covers")).expect("the rule");
    assert!(signed.contains("`List-Unsubscribe` and `List-Unsubscribe-Post`") && mail.contains("v=DMARC1"));
}

#[test]
fn only_the_gateway_has_a_port_on_the_host() {
    let file = project();
    for (name, container) in file["services"].as_object().expect("services") {
        let is_open = container.get("ports").is_some() || container["network_mode"] == "host";
        assert_eq!(is_open, name == "gateway", "{name}");
    }
    assert_eq!(file["networks"]["inside"]["internal"].as_bool(), Some(true));
}

#[test]
fn the_gateway_knows_where_its_port_is_published() {
    let mut env = fresh_env();
    for (publish, expected) in [("", "127.0.0.1:8080"), ("0.0.0.0:80", "0.0.0.0:80")] {
        env.insert("PUBLISH".to_owned(), publish.to_owned());
        assert_eq!(containers(&env)["gateway"].environment["CONTAINER_PUBLISHED_AT"], expected);
    }
}

#[test]
fn a_service_gets_only_its_own_secrets() {
    let env = fresh_env();
    for (name, container) in containers(&env).iter().filter(|(name, _)| SERVICES.contains(&name.as_str())) {
        let own = name.to_uppercase();
        let own_secrets: Vec<&str> = [format!("{own}_DB_PASSWORD"), format!("{own}_MQ_PASSWORD")]
            .iter()
            .filter_map(|variable| env.get(variable).map(String::as_str))
            .chain(["JWT_SECRET"].iter().map(|variable| env[*variable].as_str()))
            .chain(env.get("REDIS_PASSWORD").filter(|_| name == "products").map(String::as_str))
            .collect();
        for (variable, value) in &container.environment {
            let foreign = env.iter().find(|(secret, text)| {
                let is_secret = secret.ends_with("_PASSWORD") || secret.as_str() == "JWT_SECRET";
                is_secret && value.contains(text.as_str()) && !own_secrets.contains(&text.as_str())
            });
            assert_eq!(foreign, None, "{name} learns a foreign secret from {variable}");
        }
    }
}

#[test]
fn containers_wait_for_healthy_dependencies() {
    let containers = containers(&fresh_env());
    for (name, container) in &containers {
        for (needed, condition) in &container.needs {
            let expected = match needed.as_str() {
                "migrate" | "definitions" => "service_completed_successfully",
                _ => "service_healthy",
            };
            assert_eq!(condition, expected, "{name} needs {needed}");
            let is_checked = !containers[needed].health_check.is_empty();
            assert!(condition != "service_healthy" || is_checked, "{needed} has no health check");
        }
    }
    let alone: BTreeSet<String> = start_order(&containers, &["cart"]).into_iter().collect();
    let expected = ["cart", "definitions", "migrate", "postgres", "products", "rabbitmq", "redis"];
    assert_eq!(alone, expected.map(str::to_owned).into(), "what `docker compose up cart` starts");
    assert_eq!(start_order(&containers, &["gateway"]).len(), containers.len() - 1, "the gateway needs all but backup");
}

/// The variables of `docs/reference/configuration.md`. `<SERVICE>` stands for each.
fn documented() -> BTreeSet<String> {
    let text = include_str!("../../../../../docs/reference/configuration.md");
    let rows = text.lines().filter(|line| line.starts_with("| `"));
    rows.flat_map(|row| row.split('|').nth(1).expect("a first cell").split(','))
        .map(|name| name.trim().trim_matches('`'))
        .flat_map(|name| match name.strip_prefix("<SERVICE>_") {
            Some(rest) => SERVICES.map(|service| format!("{}_{rest}", service.to_uppercase())).to_vec(),
            None => vec![name.to_owned()],
        })
        .collect()
}

/// Whether the compose file sets this variable itself, or it has no meaning in a container.
fn is_set_by_compose(name: &str) -> bool {
    let whole = ["HOST", "PORT", "LOG_FORMAT", "JWT_SECRET", "JWT_SECRET_PREVIOUS", "NO_COLOR", "PROST_DATA_DIR"];
    whole.contains(&name)
        || ["DATABASE_ROLE_PREFIX", "SECRETS_KEY_FILE", "BACKUP_BEFORE_MIGRATE", "CONTAINER_PUBLISHED_AT"]
            .contains(&name)
        || ["BACKUP_UPLOAD_EVERY_S", "BACKUP_WAL_LIMIT_MB", "BACKUP_ALLOW_PRIVATE"].contains(&name)
        || name.ends_with("_URL")
        || name.ends_with("_PORT")
}

/// Prefixes of the settings that only some containers get.
const RESTRICTED: [(&str, &[&str]); 5] = [
    ("AWS_", &["products", "migrate", "backup"]),
    ("IMAGES_TO", &["products", "migrate", "backup"]),
    ("BACKUP_", &["migrate", "backup"]),
    ("SECRETS_KEY", &["users", "cart", "orders", "payments", "analytics", "migrate", "backup"]),
    ("PROBLEMS_DISK_PATH", &["users"]),
];

#[test]
fn the_backup_container_runs_only_with_a_destination() {
    let mut env = fresh_env();
    for (destination, scale) in [("", 0), ("/var/backups/prost", 1)] {
        env.insert("BACKUP_TO".to_owned(), destination.to_owned());
        let project: serde_json::Value = serde_json::from_slice(&compose::config(&env, &[]).stdout).unwrap();
        assert_eq!(project["services"]["backup"]["scale"], scale);
    }
}

#[test]
fn every_setting_in_the_env_file_reaches_the_containers_that_use_it() {
    let is_setting =
        |name: &String| !is_set_by_compose(name) && !name.starts_with("STRIPE_") && !name.starts_with("PAYPAL_");
    let settings: BTreeSet<String> = documented().into_iter().filter(is_setting).collect();
    assert!(settings.len() > 60, "only {settings:?}");
    let mut env = fresh_env();
    env.extend(settings.iter().map(|name| (name.clone(), format!("the value of {name}"))));
    let containers = containers(&env);
    for container in SERVICES.iter().chain(&["migrate", "backup"]) {
        for name in &settings {
            let found = containers[*container].environment.get(name);
            let is_used =
                RESTRICTED.iter().all(|(prefix, readers)| !name.starts_with(prefix) || readers.contains(container));
            assert_eq!(found, env.get(name).filter(|_| is_used), "{name} of deploy/.env in {container}");
        }
    }
}

#[test]
fn the_shop_url_reaches_every_container_that_writes_links() {
    let mut env = fresh_env();
    env.insert("SHOP_URL".to_owned(), "https://shop.test".to_owned());
    let containers = containers(&env);
    for container in ["users", "orders", "payments", "gateway", "migrate"] {
        assert_eq!(containers[container].environment.get("SHOP_URL"), env.get("SHOP_URL"), "{container}");
    }
}

#[test]
fn an_invalid_setting_in_the_env_file_is_rejected_by_name() {
    for (service, name, value) in [
        ("orders", "ORDERS_PAYMENT_DEADLINE_S", "7200"),
        ("products", "PRODUCTS_HOLD_S", "an hour"),
        ("payments", "STRIPE_SECRET_KEY", "sk_test"),
        ("gateway", "OTEL_EXPORTER_OTLP_ENDPOINT", "http://collector:4317"),
    ] {
        let mut env = fresh_env();
        env.insert(name.to_owned(), value.to_owned());
        let container = &containers(&env)[service];
        let output = Command::new(env!("CARGO_BIN_EXE_prost"))
            .args(&container.command)
            .env_clear()
            .envs(&container.environment)
            .output()
            .expect("run prost");
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(1) && stderr.contains(name), "{service} with {name}={value}: {stderr}");
    }
}

#[test]
fn every_variable_is_in_the_example_and_no_secret_is() {
    let read = |name: &str| std::fs::read_to_string(compose::folder().join(name)).expect("read");
    let used = compose::variables();
    let example = compose::parse_env(&read(".env.example"));
    let apart = ["PROST_TAG"]; // which image, not how it is configured
    for name in used.keys().filter(|name| !apart.contains(&name.as_str())) {
        assert!(example.contains_key(name), "{name} is not in the example");
    }
    let settings = documented();
    for (name, value) in &example {
        assert!(used.contains_key(name) || settings.contains(name), "nobody reads {name} of the example");
        assert!(value.is_empty() || name == "PUBLISH", "{name} has a value in the example");
    }
    let fresh = fresh_env();
    for (name, required) in &used {
        if *required {
            assert!(fresh[name].len() >= 32, "make-env makes no secret for {name}");
            assert!(fresh[name].chars().all(|letter| letter.is_ascii_alphanumeric()), "{name} does not fit into a URL");
        }
    }
    let secrets: BTreeSet<&String> = fresh.values().filter(|value| value.len() >= 32).collect();
    // SECRETS_KEY is generated too, although it is optional.
    assert_eq!(secrets.len(), used.values().filter(|required| **required).count() + 1, "no secret is used twice");
}

/// Cargo finds the whole workspace in the copied files, and `.dockerignore` excludes none of them.
#[test]
fn the_build_context_contains_the_whole_workspace() {
    let root = compose::folder().join("..").canonicalize().expect("the repository");
    let read = |name: &str| std::fs::read_to_string(root.join(name)).expect("read");
    let dockerfile = read("deploy/Dockerfile");
    let copied: BTreeSet<&str> = dockerfile
        .lines()
        .filter_map(|line| line.strip_prefix("COPY "))
        .filter(|line| !line.starts_with("--from"))
        .flat_map(|line| line.split_whitespace().rev().skip(1))
        .collect();
    let ignored = read(".dockerignore");
    let context = tempfile();
    for name in &copied {
        assert!(ignored.lines().any(|line| line == format!("!{name}")), ".dockerignore keeps {name} from the engine");
        let copy = context.join(name);
        std::fs::create_dir_all(copy.parent().expect("a folder")).expect("make a folder");
        std::os::unix::fs::symlink(root.join(name), copy).expect("link");
    }
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--locked", "--offline", "--no-deps", "--format-version", "1"])
        .current_dir(&context)
        .output()
        .expect("run cargo");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let version = read("Cargo.toml");
    let version = version.split("rust-version = \"").nth(1).and_then(|rest| rest.split('"').next()).expect("a version");
    assert!(dockerfile.contains(&format!("FROM rust:{version}")), "another compiler than {version}");
    std::fs::remove_dir_all(&context).expect("clean up");
}

#[test]
fn compose_names_a_missing_secret() {
    let mut env = fresh_env();
    env.remove("ORDERS_DB_PASSWORD");
    let output = compose::config(&env, &[]);
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && stderr.contains("ORDERS_DB_PASSWORD"), "{stderr}");
    assert!(stderr.contains("is missing in deploy/.env"), "{stderr}");
}

fn tempfile() -> std::path::PathBuf {
    let folder = std::env::temp_dir().join(format!("prost-compose-{}", uuid::Uuid::new_v4().simple()));
    std::fs::create_dir(&folder).expect("make a folder");
    folder
}
