//! Values whose type is erased, so that the transactions and batches which pass them on are compiled once (ADR 83).

use std::any::Any;

/// A value of a type that only its two ends know.
pub type Erased = Box<dyn Any + Send>;

/// Returns the value. Panics if it has another type.
pub fn restore<T: Any>(erased: Erased) -> T {
    match erased.downcast() {
        Ok(value) => *value,
        Err(_) => unreachable!("an erased value keeps its type"),
    }
}
