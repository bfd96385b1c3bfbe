//! Countries and their address rules: required fields, postal codes, regions, layout and the EU's VAT area.
//!
//! `generate.py` derives the table `countries.tsv` from Google's address data, which is licensed under CC BY 4.0.

mod countries;
mod layout;
mod vat_area;

pub use countries::{Country, Field, Region, countries, country};
pub use layout::{Parts, format};
pub use vat_area::{EU_STATES, NORTHERN_IRELAND, VatArea, island_rates};
