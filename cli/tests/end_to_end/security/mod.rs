//! Security tests against a running shop.

mod authorisation;
mod fields;
mod limits;
mod logs;
mod privileges;
mod tokens;
