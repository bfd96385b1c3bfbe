//! The editor of menus and sections, and the reports on visitors.

pub mod editor;
mod inputs;
pub mod visitors;
