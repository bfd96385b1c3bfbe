//! The editor of menus and sections, and the reports on visitors.

pub mod editor;
pub mod visitors;
