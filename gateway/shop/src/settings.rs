//! The shop's settings and pages.

pub mod demo;
pub mod pages;
pub mod shop;
pub mod types;
