//! Idempotency keys over HTTP, for every operation, including across restarts.

mod concurrent;
mod guessable;
mod repeated;
mod request;
