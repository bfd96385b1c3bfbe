//! Idempotency keys over HTTP, for every operation, including across restarts.

mod at_once;
mod guessable;
mod repeated;
mod request;
