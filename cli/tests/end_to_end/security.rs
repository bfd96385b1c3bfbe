//! Security tests against a running shop.

mod authorisation;
mod callers;
mod cost;
mod demo_admin;
mod fields;
mod limits;
mod logins;
mod logs;
mod networks;
mod password_reset;
mod privileges;
mod proxies;
mod revocation;
mod tokens;
