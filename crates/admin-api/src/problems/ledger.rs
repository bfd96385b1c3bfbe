//! The record of which recipient knows of which problem, and the alerts that follow from it.

use std::collections::BTreeMap;
use std::time::Duration;

use chrono::{DateTime, Utc};
use domain::Language;
use serde::{Deserialize, Serialize};

use super::kind::is_german;
use super::{Kind, ProblemReport, ShopProblem};

/// One message to one recipient.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alert {
    /// The new problems.
    pub problems: Vec<ShopProblem>,
    /// The problems that have ended.
    pub resolved: Vec<Kind>,
}

impl Alert {
    /// Returns the message as plain text. Its first line can be a subject.
    pub fn text(&self, language: Language) -> String {
        let new = self.problems.iter().map(|problem| {
            let wording = problem.kind.wording(language);
            format!("{}\n{}\n{}", wording.title, wording.advice, problem.detail)
        });
        let prefix = if is_german(language) { "Behoben" } else { "Resolved" };
        let resolved = self.resolved.iter().map(|kind| format!("{prefix}: {}", kind.wording(language).title));
        new.chain(resolved).collect::<Vec<_>>().join("\n\n")
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Ledger {
    /// Grows with each change, to tell whether the stored ledger or the one in memory is newer.
    pub revision: u64,
    /// The problems that each recipient knows of, with the time since which no gateway has reported them.
    announced: BTreeMap<String, BTreeMap<Kind, Option<DateTime<Utc>>>>,
}

impl Ledger {
    /// Notes which announced problems are missing from a report.
    pub fn observe(&mut self, report: &ProblemReport, now: DateTime<Utc>) {
        for (kind, gone_since) in self.announced.values_mut().flatten() {
            let is_gone = report.complete && report.problems.iter().all(|problem| problem.kind != *kind);
            if is_gone != gone_since.is_some() {
                *gone_since = is_gone.then_some(now);
                self.revision += 1;
            }
        }
    }

    /// Returns the alert that a recipient is due. A problem is resolved if it has been gone since `settled`.
    pub fn due(&self, recipient: &str, report: &ProblemReport, settled: DateTime<Utc>) -> Option<Alert> {
        let known = self.announced.get(recipient).cloned().unwrap_or_default();
        let is_new = |problem: &&ShopProblem| problem.kind.is_urgent() && !known.contains_key(&problem.kind);
        let ended = known.iter().filter(|(_, gone_since)| gone_since.is_some_and(|since| since <= settled));
        let alert = Alert {
            problems: report.problems.iter().filter(is_new).cloned().collect(),
            resolved: ended.map(|(kind, _)| *kind).collect(),
        };
        (!alert.problems.is_empty() || !alert.resolved.is_empty()).then_some(alert)
    }

    /// Records that a recipient has received an alert.
    pub fn record(&mut self, recipient: &str, alert: &Alert) {
        let known = self.announced.entry(recipient.to_owned()).or_default();
        known.extend(alert.problems.iter().map(|problem| (problem.kind, None)));
        known.retain(|kind, _| !alert.resolved.contains(kind));
        self.announced.retain(|_, known| !known.is_empty());
        self.revision += 1;
    }

    /// Forgets the recipients, such as removed ones, who could not be told for a day that their problems have ended.
    pub fn prune(&mut self, now: DateTime<Utc>) {
        let (before, cutoff) = (self.announced.len(), now - Duration::from_secs(24 * 3600));
        self.announced.retain(|_, known| known.values().any(|gone| gone.is_none_or(|since| since > cutoff)));
        self.revision += u64::from(self.announced.len() < before);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_problem_that_comes_and_goes_is_announced_once() {
        let (mut ledger, mut now) = (Ledger::default(), Utc::now());
        let mut check = |kinds: &[Kind]| {
            let problems = kinds.iter().map(|kind| ShopProblem::new(*kind, "")).collect();
            let report = ProblemReport { problems, complete: true };
            now += Duration::from_secs(30);
            ledger.observe(&report, now);
            let alert = ledger.due("ada", &report, now - Duration::from_secs(60))?;
            ledger.record("ada", &alert);
            Some((alert.problems.len(), alert.resolved.len()))
        };
        assert_eq!(check(&[Kind::DiskLow, Kind::BackupsOff]), Some((1, 0)));
        for _ in 0..3 {
            assert_eq!([check(&[Kind::DiskLow]), check(&[]), check(&[])], [None; 3]);
        }
        assert_eq!([check(&[]), check(&[]), check(&[Kind::DiskLow])], [Some((0, 1)), None, Some((1, 0))]);

        let next_week = now + Duration::from_secs(7 * 24 * 3600);
        for complete in [false, true] {
            ledger.observe(&ProblemReport { problems: Vec::new(), complete }, now);
            ledger.prune(next_week);
            assert_eq!(ledger.announced.is_empty(), complete);
        }
    }
}
