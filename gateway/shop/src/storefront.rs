//! The storefront's menus, sections, theme and forms. See ADR 58 in `docs/adr`.

pub mod default_sections;
pub mod forms;
pub mod links;
pub mod menus;
pub mod reminders;
pub mod sections;
pub mod theme;
