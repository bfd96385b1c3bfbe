//! The shop's settings and pages.

pub mod backups;
pub mod checklist;
pub mod connections;
pub mod demo;
pub mod demo_changes;
pub mod fields;
pub mod login;
pub mod pages;
pub mod posts;
pub mod setup;
pub mod shop;
