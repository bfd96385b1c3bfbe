//! Tests of the checkout model, and checks that the mutant patches are up to date.

mod accounts;
mod against_sql;
mod large_shops;
mod mutants;
mod small_shops;
mod sources;

/// Each step of a search clones a state, which takes many small allocations.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
