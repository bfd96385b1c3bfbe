//! The shop's settings and pages.

pub mod demo;
pub mod emails;
pub mod fields;
pub mod pages;
pub mod posts;
pub mod reviews;
pub mod shop;
pub mod types;
