//! The scalars, and the Rust types that stand for them.

use std::fmt::Display;
use std::str::FromStr;

use async_graphql::{ID, InputValueError, InputValueResult, Scalar, ScalarType, Value};
use chrono::{SecondsFormat, Utc};

use crate::description::Type;
use crate::input::{self, Input, InputError, Parsed};
use crate::output::{Output, Resolve, Shape};

/// The scalar `DateTime`.
pub type DateTime = chrono::DateTime<Utc>;

/// The scalar `Date`.
pub type Date = chrono::NaiveDate;

/// The scalar `Decimal`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Decimal(pub String);

impl From<Decimal> for String {
    fn from(decimal: Decimal) -> String {
        decimal.0
    }
}

/// An exact decimal number as a string, never a float. Money amounts have all decimal places of their currency, e.g.
/// "25.00".
#[Scalar]
impl ScalarType for Decimal {
    fn parse(value: Value) -> InputValueResult<Self> {
        text(value).map(Decimal)
    }

    fn to_value(&self) -> Value {
        Value::String(self.0.clone())
    }
}

/// async-graphql's own scalar for chrono writes `+00:00` instead of `Z`.
struct DateTimeScalar(DateTime);

/// A timestamp in RFC 3339 format, in UTC, e.g. "2026-03-01T09:30:00.123Z".
#[Scalar(name = "DateTime", specified_by_url = "https://www.rfc-editor.org/rfc/rfc3339")]
impl ScalarType for DateTimeScalar {
    fn parse(value: Value) -> InputValueResult<Self> {
        Ok(Self(text(value)?.parse()?))
    }

    fn to_value(&self) -> Value {
        Value::String(self.0.to_rfc3339_opts(SecondsFormat::AutoSi, true))
    }
}

struct DateScalar(Date);

/// A calendar date in the shop's time zone, e.g. "2026-03-01".
#[Scalar(name = "Date", specified_by_url = "https://www.rfc-editor.org/rfc/rfc3339")]
impl ScalarType for DateScalar {
    fn parse(value: Value) -> InputValueResult<Self> {
        Ok(Self(text(value)?.parse()?))
    }

    fn to_value(&self) -> Value {
        Value::String(self.0.to_string())
    }
}

fn text<T: async_graphql::InputType>(value: Value) -> Result<String, InputValueError<T>> {
    match value {
        Value::String(text) => Ok(text),
        other => Err(InputValueError::expected_type(other)),
    }
}

/// Makes types usable in inputs and outputs. Each is a [`ScalarType`], or is wrapped in the one after `in`.
macro_rules! scalars {
    ($ty:ident in $scalar:ident) => {
        scalars!(@ $ty, $scalar, |value| &$scalar(*value), |scalar| scalar.0);
    };
    ($($ty:ident),*) => {
        $(scalars!(@ $ty, $ty, |value| value, |scalar| scalar);)*
    };
    (@output $ty:ty, $scalar:ty, |$value:ident| $wrapped:expr) => {
        impl Output for $ty {
            const TYPE: Type = Type::Scalar {
                name: <$scalar as async_graphql::OutputType>::type_name,
                register: <$scalar as async_graphql::OutputType>::create_type_info,
            };
        }

        impl Resolve for $ty {
            fn shape(&self) -> Shape<'_> {
                let $value = self;
                Shape::Leaf(ScalarType::to_value($wrapped))
            }
        }
    };
    (@ $ty:ty, $scalar:ty, |$value:ident| $wrapped:expr, |$parsed:ident| $unwrapped:expr) => {
        scalars!(@output $ty, $scalar, |$value| $wrapped);

        impl Input for $ty {
            const TYPE: Type = <Self as Output>::TYPE;

            fn parse(value: Option<Value>) -> Parsed<Self> {
                let $parsed = input::scalar::<$scalar>(value)?;
                Ok($unwrapped)
            }
        }
    };
}

scalars!(DateTime in DateTimeScalar);
scalars!(Date in DateScalar);
scalars!(bool, i32, i64, u8, u16, u64, usize, f64, String, ID, Decimal);
scalars!(@output u32, u32, |value| value);
crate::input_as!(u32 => i32, |number| u32::try_from(number).map_err(|_| InputError::invalid("must not be negative")));

/// Lets fields have a type that implements `Display`, and returns it as an `ID`, a `String` or a [`Decimal`].
#[macro_export]
macro_rules! output_as {
    ($ty:ty => $scalar:ty) => {
        impl $crate::Output for $ty {
            const TYPE: $crate::description::Type = <$scalar as $crate::Output>::TYPE;
        }

        impl $crate::output::Resolve for $ty {
            fn shape(&self) -> $crate::output::Shape<'_> {
                $crate::scalars::displayed(self)
            }
        }
    };
}

output_as!(uuid::Uuid => ID);
crate::input_as!(uuid::Uuid => ID, |id| id.parse().map_err(|_| InputError::invalid("must be a valid id")));

/// Parses the text of a `String` or a [`Decimal`], for [`input_as`](crate::input_as).
pub fn from_str<T: FromStr<Err: Display>>(text: impl Into<String>) -> Parsed<T> {
    text.into().parse().map_err(InputError::invalid)
}

/// Returns a value's text. [`output_as`] calls this.
pub fn displayed(value: &dyn Display) -> Shape<'static> {
    Shape::Leaf(Value::String(value.to_string()))
}
