//! Crashes, outages and failed steps, after which the oracle checks the invariants.

pub mod chaos;
mod compensation;
mod crash;
mod oracle_rules;
mod outages;
