//! The shop's settings and pages.

pub mod demo;
pub mod fields;
pub mod pages;
pub mod posts;
pub mod shop;
pub mod types;
