//! Invalid input: every operation rejects it with a uniform error, changes nothing and leaks no internals.

mod fields;
mod operations;
mod values;
