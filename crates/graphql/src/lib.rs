//! async-graphql, with derive macros that compile faster.
//!
//! The library still parses, validates and executes. Its own derive macros generate about a dozen functions for each
//! field, and instantiate the executor for each type. The macros here generate a constant description and one `match`
//! for each type, and this crate connects those to the library once (ADR 83).

pub mod description;
mod execution;
pub mod input;
pub mod output;
mod registration;

pub use async_graphql::*;
pub use execution::Adapter;
pub use graphql_macros::{ComplexObject, Enum, InputObject, MergedObject, Object, SimpleObject};
pub use output::Output;

/// Makes types that implement async-graphql's [`ScalarType`] usable in inputs and outputs.
#[macro_export]
macro_rules! scalars {
    ($($scalar:ty),*) => {$(
        impl $crate::Output for $scalar {
            const TYPE: $crate::description::Type = $crate::description::Type::Scalar {
                name: <Self as $crate::OutputType>::type_name,
                register: <Self as $crate::OutputType>::create_type_info,
            };
        }

        impl $crate::output::Resolve for $scalar {
            fn shape(&self) -> $crate::output::Shape<'_> {
                $crate::output::Shape::Leaf($crate::ScalarType::to_value(self))
            }
        }

        impl $crate::input::Input for $scalar {
            const TYPE: $crate::description::Type = <Self as $crate::Output>::TYPE;

            fn parse(value: Option<$crate::Value>) -> $crate::input::Parsed<Self> {
                $crate::input::scalar(value)
            }
        }
    )*};
}

scalars!(bool, i32, i64, u32, u64, usize, f64, String, ID);
