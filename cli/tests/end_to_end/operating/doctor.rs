//! `prost doctor`: passes a healthy shop, and reports each problem with advice.

use std::process::Command;
use std::time::Duration;

use serde_json::Value;
use testkit::FaultProxy;

use crate::support::{Shop, Transport};

/// Runs doctor, and returns its findings and exit code.
fn examine(command: &mut Command) -> (Vec<Value>, Option<i32>) {
    let output = command.output().expect("run prost");
    let findings: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|error| panic!("{error}: {}", String::from_utf8_lossy(&output.stderr)));
    (findings.as_array().expect("a list").clone(), output.status.code())
}

/// Returns the subject, message and advice of the only bad finding.
fn only_fault(findings: &[Value]) -> (&str, &str, &str) {
    let bad: Vec<&Value> = findings.iter().filter(|finding| finding["verdict"] == "bad").collect();
    let [fault] = bad[..] else { panic!("one fault expected: {bad:?}") };
    let text = |field: &str| fault[field].as_str().unwrap_or_else(|| panic!("no {field}: {fault}"));
    (text("what"), text("found"), text("advice"))
}

#[tokio::test(flavor = "multi_thread")]
async fn doctor_passes_a_healthy_shop() {
    let shop = Shop::stopped(Transport::Rabbit).await;
    // Declaring the topology over this link takes longer than a readiness probe waits.
    let broker = shop.broker.as_ref().expect("a broker").url();
    let slow = FaultProxy::of_url(broker).await;
    slow.delay(Duration::from_millis(20));
    let mut doctor = shop.command(&["doctor", "--json"]);
    doctor.env("AMQP_URL", slow.rewrite(broker)).env("REDIS_URL", testkit::redis_url().await);
    let (findings, code) = examine(&mut doctor);
    assert!(findings.iter().any(|it| it["what"] == "cache" && it["verdict"] == "good"), "{findings:?}");
    assert_eq!(code, Some(0), "{findings:?}");
    let seen: Vec<&str> = findings.iter().filter_map(|finding| finding["what"].as_str()).collect();
    for expected in ["prost", "memory", "disk", "open files", "database", "connections", "broker", "tables of orders"] {
        let is_there = cfg!(target_os = "linux") || expected != "memory";
        assert_eq!(seen.contains(&expected), is_there, "{expected}: {seen:?}");
    }
    assert!(seen.iter().any(|what| what.starts_with("ports ")), "{seen:?}");
}

#[tokio::test]
async fn doctor_reports_each_problem_with_advice() {
    let shop = Shop::stopped(Transport::Postgres).await;
    let doctor = || shop.command(&["doctor", "--json"]);

    let (findings, code) = examine(doctor().env("DATABASE_POOL_MAX", "5000"));
    let (what, found, advice) = only_fault(&findings);
    assert!(what == "connections" && found.contains("30008") && advice.contains("max_connections"), "{findings:?}");
    assert_eq!(code, Some(1));

    shop.database.owner().await.batch_execute("ALTER TABLE orders.timeline RENAME TO gone").await.expect("rename");
    let (findings, code) = examine(&mut doctor());
    let (what, found, advice) = only_fault(&findings);
    assert!(what == "tables of orders" && found.contains("timeline") && advice.contains("migrate up"), "{findings:?}");
    assert_eq!(code, Some(1));

    let mut misspelt: reqwest::Url = shop.database.owner_url().parse().expect("a URL");
    misspelt.set_path("no_such_shop");
    let (findings, _) = examine(doctor().env("DATABASE_URL", misspelt.as_str()));
    let (_, found, advice) = only_fault(&findings);
    assert!(found.contains("no_such_shop") && advice.contains("Create the database"), "{findings:?}");

    let nowhere = "postgres://somebody:s3cret@127.0.0.1:1/prost";
    let (findings, code) = examine(doctor().env("DATABASE_URL", nowhere));
    let (what, found, advice) = only_fault(&findings);
    assert!(what == "database" && advice.contains("DATABASE_URL") && !found.contains("s3cret"), "{findings:?}");
    assert_eq!(code, Some(1));
}
