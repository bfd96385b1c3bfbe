//! Adds the limits that garde checks to the schemas of requests.

use std::borrow::Cow;

use utoipa::openapi::schema::{Object, SchemaType};
use utoipa::openapi::{Components, RefOr, Schema, Type};
use utoipa::{Number, ToSchema};

/// The limits of a type's fields, from `#[derive(Bounds)]`.
pub struct DeclaredBounds {
    name: fn() -> Cow<'static, str>,
    schema: fn() -> RefOr<Schema>,
    bounds: &'static [Bound],
}

impl DeclaredBounds {
    /// Declares the limits of `T`.
    pub const fn of<T: ToSchema>(bounds: &'static [Bound]) -> Self {
        Self { name: T::name, schema: T::schema, bounds }
    }
}

inventory::collect!(DeclaredBounds);

/// A limit on a number, or on the length of a text or a list.
pub struct Bound {
    field: &'static str,
    end: End,
    value: i64,
}

#[derive(Clone, Copy)]
enum End {
    Min,
    Max,
}

impl Bound {
    /// A lower limit.
    pub const fn min(field: &'static str, value: i64) -> Bound {
        Bound { field, end: End::Min, value }
    }

    /// An upper limit.
    pub const fn max(field: &'static str, value: i64) -> Bound {
        Bound { field, end: End::Max, value }
    }

    /// A limit in `#[schema(…)]` takes precedence, because a custom rule can be stricter.
    fn add_to(&self, object: &mut Object) {
        let length = usize::try_from(self.value).unwrap_or_default();
        let number = Number::Int(self.value as isize);
        match (object.properties.get_mut(self.field), self.end) {
            (Some(RefOr::T(Schema::Array(list))), End::Min) => list.min_items = list.min_items.or(Some(length)),
            (Some(RefOr::T(Schema::Array(list))), End::Max) => list.max_items = list.max_items.or(Some(length)),
            (Some(RefOr::T(Schema::Object(value))), end) => match (is_text(value), end) {
                (true, End::Min) => value.min_length = value.min_length.or(Some(length)),
                (true, End::Max) => value.max_length = value.max_length.or(Some(length)),
                // utoipa gives unsigned types the minimum 0.
                (false, End::Min) => value.minimum = Some(number),
                (false, End::Max) => value.maximum = value.maximum.take().or(Some(number)),
            },
            _ => panic!("the field {} has a limit, but is not a text, a number or a list", self.field),
        }
    }
}

fn is_text(value: &Object) -> bool {
    match &value.schema_type {
        SchemaType::Type(only) => *only == Type::String,
        SchemaType::Array(types) => types.contains(&Type::String),
        SchemaType::AnyValue => false,
    }
}

pub(crate) fn add_bounds(components: &mut Components) {
    for DeclaredBounds { name, schema, bounds } in inventory::iter {
        // Two services can use one name for different types.
        let parts = match components.schemas.get_mut(&*name()).filter(|found| **found == schema()) {
            // The last part has the type's own fields, and the others are flattened.
            Some(RefOr::T(Schema::AllOf(all))) => all.items.last_mut(),
            whole => whole,
        };
        if let Some(RefOr::T(Schema::Object(object))) = parts {
            bounds.iter().for_each(|bound| bound.add_to(object));
        }
    }
}
