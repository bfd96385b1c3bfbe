//! Derives the OpenAPI documents from the declarations of operations and their types.
//!
//! The shop serves the generated files in `docs/openapi`, so a normal build needs none of this code, and the macros
//! here expand to nothing. With the feature `describe`, they are utoipa's, and `cli/openapi` writes the files (ADR 83).

#[cfg(feature = "describe")]
mod bounds;
#[cfg(feature = "describe")]
mod document;
#[cfg(feature = "describe")]
mod operation;

pub use service_macros::Bounds;
#[cfg(not(feature = "describe"))]
pub use service_macros::{NoParams as IntoParams, NoSchema as ToSchema};
#[cfg(feature = "describe")]
pub use {
    bounds::{Bound, DeclaredBounds},
    document::{of_gateway, of_service},
    inventory,
    operation::{Declared, Description},
    utoipa::{IntoParams, ToSchema},
};

/// Registers an operation's endpoint and description. `#[service::api]` calls this.
#[cfg(feature = "describe")]
#[macro_export]
macro_rules! declare {
    ($endpoint:expr, $description:expr) => {
        $crate::inventory::submit! { $crate::Declared { endpoint: $endpoint, describe: || $description } }
    };
}

/// Ignores an operation's endpoint and description. `#[service::api]` calls this.
#[cfg(not(feature = "describe"))]
#[macro_export]
macro_rules! declare {
    ($($ignored:tt)*) => {};
}

/// Registers the limits of a type's fields. `#[derive(Bounds)]` calls this.
#[cfg(feature = "describe")]
#[macro_export]
macro_rules! declare_bounds {
    ($ty:ty, $bounds:expr) => {
        $crate::inventory::submit! { $crate::DeclaredBounds::of::<$ty>(const { &$bounds }) }
    };
}

/// Ignores the limits of a type's fields. `#[derive(Bounds)]` calls this.
#[cfg(not(feature = "describe"))]
#[macro_export]
macro_rules! declare_bounds {
    ($($ignored:tt)*) => {};
}
