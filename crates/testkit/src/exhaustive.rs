//! The switch between a sample of a test matrix and all of it.

/// Whether `EXHAUSTIVE=true` asks for every combination and the largest sizes. CONTRIBUTING.md lists what that adds.
pub fn is_exhaustive() -> bool {
    std::env::var("EXHAUSTIVE").is_ok_and(|value| value == "true")
}
