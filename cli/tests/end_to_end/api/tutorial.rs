//! Tutorial test: runs the commands of `docs/developers/tutorial.md` against a live shop with the demo catalogue.

use std::time::Duration;

use crate::support::{Shop, Transport, oracle};

const PAGE: &str = include_str!("../../../../docs/developers/tutorial.md");
const DEFAULT_URL: &str = "http://127.0.0.1:8080";
/// Separates the output of one block from the next.
const SEPARATOR: &str = "--- end of block ---\n";

/// Returns each `sh` block, with the `text` block after it that shows its output, if there is one.
fn steps() -> Vec<(&'static str, &'static str)> {
    let step = |section: &'static str| {
        let (commands, rest) = section.split_once("```").expect("a closed block");
        let output = rest.split_once("```text\n").and_then(|(_, output)| output.split_once("```"));
        (commands, output.map_or("", |(output, _)| output))
    };
    PAGE.split("```sh\n").skip(1).map(step).collect()
}

#[tokio::test]
async fn the_commands_of_the_tutorial_print_what_it_shows() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    shop.run(&["seed"]);
    let steps = steps();
    assert!(steps.len() > 5, "{steps:?}");
    let script: String = steps.iter().map(|(commands, _)| format!("{commands}printf %s '{SEPARATOR}'\n")).collect();
    assert_eq!(script.matches(DEFAULT_URL).count(), 1, "the tutorial sets the shop's URL once");
    let script = script.replace(DEFAULT_URL, &shop.url("gateway"));

    let output = shop.program("bash").args(["-euo", "pipefail", "-c", &script]).output().expect("run a shell");
    let printed = String::from_utf8_lossy(&output.stdout);
    for ((commands, shown), printed) in steps.iter().zip(printed.split(SEPARATOR)) {
        assert_eq!(printed, *shown, "{commands}{}", String::from_utf8_lossy(&output.stderr));
    }
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    oracle::holds(&shop, 0, Duration::from_secs(60)).await;
}
