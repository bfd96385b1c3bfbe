//! Values of fields. The generic functions here are compiled for each type, so they only convert to a trait object.

use std::borrow::Cow;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{self, Poll};

use async_graphql::{Result, ServerResult, Value};

use crate::description::{ObjectField, Type};
use crate::input::Call;

/// A type that a field can have.
pub trait Output: Resolve {
    /// Its GraphQL type.
    const TYPE: Type;
}

/// The part of [`Output`] that is dyn compatible.
pub trait Resolve: Send + Sync {
    /// Returns the value in the form that its GraphQL type has.
    fn shape(&self) -> Shape<'_>;
}

/// A value, as the executor sees it.
pub enum Shape<'a> {
    /// A scalar, or null.
    Leaf(Value),
    /// The value of an enum, by its position.
    Variant(usize),
    /// A list.
    List(Vec<&'a dyn Resolve>),
    /// An object.
    Object(&'a dyn Fields),
}

/// An object's fields.
pub trait Fields: Send + Sync {
    /// Starts to resolve the field or part at this position of the object's description. Errors: an invalid argument.
    fn field<'a>(&'a self, index: usize, call: &Call<'a>) -> ServerResult<Resolving<'a>>;
}

/// The fields of a `#[ComplexObject]` block, which follow those of its struct.
pub trait ComputedFields {
    /// Their descriptions.
    const FIELDS: &'static [ObjectField];

    /// As [`Fields::field`], by the position in [`ComputedFields::FIELDS`].
    fn field<'a>(&'a self, index: usize, call: &Call<'a>) -> ServerResult<Resolving<'a>>;
}

/// The result of a resolver.
pub type Resolved<'a> = Result<Box<dyn Resolve + 'a>>;

/// The value of a field, or the future of it.
pub enum Resolving<'a> {
    /// A field of a struct.
    Borrowed(&'a dyn Resolve),
    /// The result of a `fn`.
    Ready(Resolved<'a>),
    /// The future of an `async fn`.
    Pending(Pin<Box<dyn Pending<'a> + 'a>>),
}

/// A type that a resolver can return: an [`Output`], or a [`Result`] of one.
pub trait Returned {
    /// The GraphQL type of the field.
    const TYPE: Type;

    /// Erases the type.
    fn boxed<'a>(self) -> Resolved<'a>
    where
        Self: 'a;
}

impl<T: Output> Returned for T {
    const TYPE: Type = <T as Output>::TYPE;

    fn boxed<'a>(self) -> Resolved<'a>
    where
        Self: 'a,
    {
        Ok(Box::new(self))
    }
}

impl<T: Output> Returned for Result<T> {
    const TYPE: Type = <T as Output>::TYPE;

    fn boxed<'a>(self) -> Resolved<'a>
    where
        Self: 'a,
    {
        match self {
            Ok(value) => Ok(Box::new(value)),
            Err(error) => Err(error),
        }
    }
}

/// The future of a resolver. An `async` block that erased its result would be a second state machine for each field.
pub trait Pending<'a>: Send {
    /// Polls the future, and erases the type of its result.
    fn poll_boxed(self: Pin<&mut Self>, context: &mut task::Context<'_>) -> Poll<Resolved<'a>>;
}

impl<'a, F: Future<Output: Returned + 'a> + Send> Pending<'a> for F {
    fn poll_boxed(self: Pin<&mut Self>, context: &mut task::Context<'_>) -> Poll<Resolved<'a>> {
        match self.poll(context) {
            Poll::Ready(returned) => Poll::Ready(returned.boxed()),
            Poll::Pending => Poll::Pending,
        }
    }
}

impl Output for str {
    const TYPE: Type = <String as Output>::TYPE;
}

impl Resolve for str {
    fn shape(&self) -> Shape<'_> {
        Shape::Leaf(Value::String(self.to_owned()))
    }
}

impl<T: Output> Output for Option<T> {
    const TYPE: Type = Type::Nullable(&<T as Output>::TYPE);
}

impl<T: Resolve> Resolve for Option<T> {
    fn shape(&self) -> Shape<'_> {
        match self {
            Some(value) => value.shape(),
            None => Shape::Leaf(Value::Null),
        }
    }
}

impl<T: Output> Output for [T] {
    const TYPE: Type = Type::List(&<T as Output>::TYPE);
}

impl<T: Resolve> Resolve for [T] {
    fn shape(&self) -> Shape<'_> {
        let (mut items, mut rest) = (Vec::<&dyn Resolve>::with_capacity(self.len()), self);
        while let [item, later @ ..] = rest {
            items.push(item);
            rest = later;
        }
        Shape::List(items)
    }
}

impl<T: Output> Output for Vec<T> {
    const TYPE: Type = <[T] as Output>::TYPE;
}

impl<T: Resolve> Resolve for Vec<T> {
    fn shape(&self) -> Shape<'_> {
        <[T]>::shape(self.as_slice())
    }
}

impl<T: Output + ?Sized> Output for &T {
    const TYPE: Type = <T as Output>::TYPE;
}

impl<T: Resolve + ?Sized> Resolve for &T {
    fn shape(&self) -> Shape<'_> {
        T::shape(self)
    }
}

/// Gives a smart pointer the GraphQL type of its contents.
macro_rules! pointers {
    ($($pointer:ty $(where T: $bound:ident)?),*) => {$(
        impl<T: Output $(+ $bound)?> Output for $pointer {
            const TYPE: Type = <T as Output>::TYPE;
        }

        impl<T: Resolve $(+ $bound)?> Resolve for $pointer {
            fn shape(&self) -> Shape<'_> {
                T::shape(self)
            }
        }
    )*};
}

pointers!(Arc<T>, Box<T>, Cow<'_, T> where T: Clone);
