//! Benchmark report, as a Markdown table or as JSON.

use std::path::PathBuf;

use serde::Serialize;

use super::load::{Load, Scenario};
use super::profile::{Statement, Work};
use super::statistics::{Measured, spread};
use crate::data_folder::Transport;
use crate::error::{Error, Result};
use crate::service_name::ServiceName;
use crate::terminal;

/// Results of all runs.
#[derive(Debug, Serialize)]
pub struct Report {
    transport: Transport,
    cores: usize,
    /// The binary that is the baseline of every run, instead of each scenario's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    against: Option<PathBuf>,
    /// Median transactions per second of `pgbench -N -M prepared -c 32 -s 20`, run alternately with `checkout`.
    pgbench_tps: Option<f64>,
    runs: Vec<Run>,
    /// SQL statements, most expensive first. Empty without `--profile`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    profile: Vec<Statement>,
    /// Rows, index scans and WAL per purchase. Empty without `--profile`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    work: Vec<LoadWork>,
}

#[derive(Debug, Serialize)]
struct LoadWork {
    #[serde(flatten)]
    load: Load,
    shop: &'static str,
    #[serde(flatten)]
    work: Work,
}

#[derive(Debug, Serialize)]
struct Run {
    #[serde(flatten)]
    load: Load,
    #[serde(flatten)]
    measured: Measured,
}

impl Report {
    /// Creates an empty report.
    pub fn new(transport: Transport, against: Option<PathBuf>) -> Report {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Report { transport, cores, against, pgbench_tps: None, runs: Vec::new(), profile: Vec::new(), work: Vec::new() }
    }

    /// Adds the runs of a load.
    pub fn add(&mut self, load: &Load, runs: Vec<Measured>) {
        self.runs.extend(runs.into_iter().map(|measured| Run { load: *load, measured }));
        let checkouts =
            self.runs.iter().filter(|run| run.load.scenario == Scenario::Checkout && self.against.is_none());
        let mut references = checkouts.filter_map(|run| run.measured.reference_rate).peekable();
        self.pgbench_tps = references.peek().is_some().then(|| spread(references).0);
    }

    /// Adds the work per order of the shop, and then of the one that `--against` names.
    pub fn add_work(&mut self, load: Load, work: impl Iterator<Item = Work>) {
        self.work.extend(work.zip(["this", "baseline"]).map(|(work, shop)| LoadWork { load, shop, work }));
    }

    /// Sets the SQL profile.
    pub fn set_profile(&mut self, profile: Vec<Statement>) {
        self.profile = profile;
    }

    /// Prints all runs as one JSON document.
    pub fn print_json(&self) -> Result<()> {
        terminal::print_json(self)
    }

    /// Fails if any run had errors or completed nothing.
    pub fn check(&self) -> Result<()> {
        let wrong: Vec<String> = self
            .runs
            .iter()
            .filter(|run| run.measured.errors > 0 || run.measured.turns == 0)
            .map(|run| format!("{} ({} succeeded, {} failed)", run.load, run.measured.turns, run.measured.errors))
            .collect();
        if wrong.is_empty() {
            return Ok(());
        }
        Err(Error::failed(
            format!("the benchmark had failures: {}", wrong.join("; ")),
            "The first failure of each run is shown above. If the machine is overloaded, use fewer --clients",
        ))
    }

    /// Prints medians and ranges as a Markdown table.
    pub fn print_table(&self) -> Result<()> {
        let mut text = format!("\n{} cores, transport {:?}, full durability", self.cores, self.transport);
        if let Some(program) = &self.against {
            text += &format!(", baseline {}", program.display());
        }
        if let Some(tps) = self.pgbench_tps {
            text += &format!(", pgbench -N baseline {tps:.0} tps");
        }
        text += "\n\n| scenario | goal | per second | ratio to baseline | p50 ms | p99 ms | errors | CPU ms each: shop / database / \
                 broker / load | MB: shop / database / broker / load |\n|---|---|---|---|---|---|---|---|---|\n";
        let mut loads: Vec<Load> = Vec::new();
        for load in self.runs.iter().map(|run| run.load) {
            if !loads.contains(&load) {
                loads.push(load);
                text += &self.row(load);
            }
        }
        for load in loads {
            text += &self.cpu_by_service(load);
        }
        if !self.work.is_empty() {
            text += "\n| scenario | shop | orders | rows written each | index scans each | WAL bytes each |\n|---|---|---|---|---|---|\n";
        }
        for LoadWork { load, shop, work: Work { orders, rows, index_scans, wal_bytes } } in &self.work {
            text += &format!("| {load} | {shop} | {orders} | {rows:.1} | {index_scans:.1} | {wal_bytes:.0} |\n");
        }
        if !self.profile.is_empty() {
            text += "\n| ms per journey | calls per journey | mean ms | statement |\n|---|---|---|---|\n";
        }
        for statement in &self.profile {
            text += &format!(
                "| {:.3} | {:.2} | {:.3} | {} |\n",
                statement.ms_per_journey, statement.calls_per_journey, statement.mean_ms, statement.text
            );
        }
        terminal::print(&text)
    }

    /// Returns a line with the CPU time of each service, if they ran as separate processes.
    fn cpu_by_service(&self, load: Load) -> String {
        let runs = || self.runs.iter().filter(|run| run.load == load).map(|run| run.measured.cpu_ms);
        if runs().all(|cpu_ms| cpu_ms.services.iter().all(|ms| *ms == 0.0)) {
            return String::new();
        }
        let mut text = format!("\n{load}, CPU ms each: ");
        for (index, service) in ServiceName::ALL.into_iter().enumerate() {
            text += &format!("{service} {:.2}, ", spread(runs().map(|cpu_ms| cpu_ms.services[index])).0);
        }
        text + &format!("Redis {:.2}\n", spread(runs().map(|cpu_ms| cpu_ms.cache)).0)
    }

    fn row(&self, load: Load) -> String {
        let runs: Vec<&Measured> = self.runs.iter().filter(|run| run.load == load).map(|run| &run.measured).collect();
        let figure = |figures: Vec<f64>, digits: usize| {
            let (median, least, greatest) = spread(figures.iter().copied());
            match figures.len() {
                0 => "–".to_owned(),
                1 => format!("{median:.digits$}"),
                _ => format!("{median:.digits$} ({least:.digits$}–{greatest:.digits$})"),
            }
        };
        let each = |pick: fn(&Measured) -> f64| runs.iter().map(|run| pick(run)).collect::<Vec<f64>>();
        let median = |pick: fn(&Measured) -> f64| spread(runs.iter().map(|run| pick(run))).0;
        let ratios = runs.iter().filter_map(|run| Some(run.rate / run.reference_rate.filter(|rate| *rate > 0.0)?));
        let compares_times = matches!(
            load.scenario,
            Scenario::Pricing | Scenario::PriceSort | Scenario::StockPage | Scenario::StockFilter
        );
        let ratios = ratios.map(|ratio| if compares_times { ratio.recip() } else { ratio });
        format!(
            "| {load} | {} | {} | {} | {} | {} | {} | {:.3} / {:.3} / {:.3} / {:.3} | {:.0} / {:.0} / {:.0} / {:.0} |\n",
            self.goal(load),
            figure(each(|run| run.rate), 0),
            figure(ratios.collect(), 3),
            figure(each(|run| run.p50_ms), 1),
            figure(each(|run| run.p99_ms), 1),
            runs.iter().map(|run| run.errors).sum::<usize>(),
            median(|run| run.cpu_ms.shop),
            median(|run| run.cpu_ms.database),
            median(|run| run.cpu_ms.broker),
            median(|run| run.cpu_ms.generator),
            median(|run| run.memory_mb.shop),
            median(|run| run.memory_mb.database),
            median(|run| run.memory_mb.broker),
            median(|run| run.memory_mb.generator),
        )
    }

    /// Returns the target for the ratio to the baseline.
    fn goal(&self, load: Load) -> &'static str {
        match load.scenario {
            _ if self.against.is_some() => "–",
            Scenario::Purchase if load.size == 256 => "0.5 of checkout",
            Scenario::Checkout if load.size == 256 && self.transport == Transport::Postgres => "0.09 of pgbench",
            Scenario::Catalog | Scenario::CatalogSignedIn => "0.5 of a bare GraphQL server",
            Scenario::ProductSelling => "0.7 of an idle shop",
            Scenario::CheckoutPriced | Scenario::CheckoutInvoiced => "0.7 of checkout",
            Scenario::CheckoutWebhook => "0.8 of checkout",
            Scenario::Pricing => "at most 12 times as long as 100 discounts",
            Scenario::PurchaseLists => "0.8 of purchase",
            Scenario::PriceSort => "at most 3 times as long as without lists",
            Scenario::StockPage | Scenario::StockFilter => "at most 1.5 times as long as with one location",
            Scenario::Growth => "0.9 of a new shop",
            _ => "–",
        }
    }
}
