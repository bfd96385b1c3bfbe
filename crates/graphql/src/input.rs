//! Values of arguments and input fields. The error messages are those of async-graphql's own derive macros.
//!
//! Unlike there, a value can have the right GraphQL type and still be [`Invalid`], such as an `ID` that is not a UUID.
//! That is the user's mistake, which a resolver reports after its access check: see [`Deferred`].

use std::borrow::Cow;

use async_graphql::indexmap::IndexMap;
use async_graphql::parser::types::{Field, VariableDefinition};
use async_graphql::registry::Registry;
use async_graphql::{
    Context, InputType, InputValueResult, Name, Pos, Positioned, ServerError, ServerResult, Value, VisitorContext,
};

use crate::description::{DefaultValue, EnumType, InputValue, Type};

/// A type that an argument or an input field can have.
pub trait Input: Sized {
    /// Its GraphQL type.
    const TYPE: Type;

    /// Parses a value; `None` if it was left out.
    fn parse(value: Option<Value>) -> Parsed<Self>;

    /// The value that null has in an `Option<Self>`. With it, an `Option<Option<T>>` distinguishes null from absent.
    fn null() -> Option<Self> {
        None
    }
}

/// An input object, whose fields another one can flatten.
pub trait FromFields: Input {
    /// Removes and parses its fields.
    fn from_fields(fields: &mut InputFields) -> Parsed<Self>;
}

/// The result of parsing an input.
pub type Parsed<T> = Result<T, InputError>;

/// Why an input cannot be parsed.
#[derive(Debug)]
pub enum InputError {
    /// It does not have its GraphQL type.
    Malformed(String),
    /// It has its GraphQL type, but the Rust type refuses it.
    Invalid(Invalid),
}

/// A value that its Rust type refuses.
#[derive(Debug)]
pub struct Invalid {
    /// Its place in the argument, such as `items[0].productId`. A list of scalars counts as one value.
    pub path: String,
    /// The rule that it breaks.
    pub message: String,
}

impl InputError {
    /// Returns the error for a value that breaks a rule.
    pub fn invalid(message: impl ToString) -> Self {
        Self::Invalid(Invalid { path: String::new(), message: message.to_string() })
    }

    /// Adds the field or the index that contains an invalid value.
    #[must_use]
    pub fn of(mut self, step: &str) -> Self {
        if let Self::Invalid(Invalid { path, .. }) = &mut self {
            let dot = if path.is_empty() || path.starts_with('[') { "" } else { "." };
            *path = format!("{step}{dot}{path}");
        }
        self
    }

    fn expected(name: &str, found: &Value) -> Self {
        Self::Malformed(format!(r#"Expected input type "{name}", found {found}."#))
    }

    fn within(self, outer: &Type) -> Self {
        match self {
            Self::Malformed(cause) => {
                Self::Malformed(format!(r#"{cause} (occurred while parsing "{}")"#, outer.name()))
            }
            invalid @ Self::Invalid(_) => invalid,
        }
    }

    fn within_list(self, list: &Type, index: usize) -> Self {
        let error = self.within(list);
        if matches!(list, Type::List(Type::InputObject(_))) { error.of(&format!("[{index}]")) } else { error }
    }

    fn at(self, pos: Pos) -> ServerError {
        match self {
            Self::Malformed(message) => ServerError::new(message, Some(pos)),
            Self::Invalid(Invalid { path, message }) => ServerError::new(format!("{path}: {message}"), Some(pos)),
        }
    }
}

/// An input that does not fail its field if it is [`Invalid`].
#[derive(Debug)]
pub struct Deferred<T>(pub Result<T, Invalid>);

impl<T: Input> Input for Deferred<T> {
    const TYPE: Type = T::TYPE;

    fn parse(value: Option<Value>) -> Parsed<Self> {
        match T::parse(value) {
            Ok(value) => Ok(Self(Ok(value))),
            Err(InputError::Invalid(invalid)) => Ok(Self(Err(invalid))),
            Err(malformed) => Err(malformed),
        }
    }
}

/// Lets inputs have a type that is parsed as another one, and then converted by a `fn(Other) -> Parsed<Type>`.
#[macro_export]
macro_rules! input_as {
    ($ty:ty => $other:ty, $convert:expr) => {
        impl $crate::input::Input for $ty {
            const TYPE: $crate::description::Type = <$other as $crate::input::Input>::TYPE;

            fn parse(value: Option<$crate::Value>) -> $crate::input::Parsed<Self> {
                let convert: fn($other) -> $crate::input::Parsed<Self> = $convert;
                convert(<$other as $crate::input::Input>::parse(value)?)
            }
        }
    };
}

/// For `#[graphql(with = …)]`: null stands for an empty text or list, which clears the stored one.
pub fn null_clears<T: Default>(value: Option<Option<T>>) -> Option<T> {
    value.map(Option::unwrap_or_default)
}

/// Returns the GraphQL type of a field that has `#[graphql(with = …)]`.
pub const fn type_before<S: Input, T>(_with: fn(S) -> T) -> Type {
    S::TYPE
}

/// Parses a scalar with async-graphql.
pub fn scalar<T: InputType>(value: Option<Value>) -> Parsed<T> {
    T::parse(value).map_err(|error| InputError::Malformed(error.into_server_error(Pos::default()).message))
}

/// Parses the value of an enum, and returns its position.
pub fn variant(value: Option<Value>, of: &EnumType) -> Parsed<usize> {
    let (ty, value) = (of.declaration.name, value.unwrap_or_default());
    let name = match &value {
        Value::Enum(name) => name.as_str(),
        Value::String(name) => name.as_str(),
        _ => return Err(InputError::expected(ty, &value)),
    };
    let unknown = || {
        InputError::Malformed(format!(r#"Failed to parse "{ty}": Enumeration type does not contain value "{name}"."#))
    };
    of.values.iter().position(|value| value.name == name).ok_or_else(unknown)
}

impl<T: Input> Input for Option<T> {
    const TYPE: Type = Type::Nullable(&T::TYPE);

    fn parse(value: Option<Value>) -> Parsed<Self> {
        match value {
            None => Ok(None),
            Some(Value::Null) => Ok(T::null()),
            value => Ok(Some(T::parse(value)?)),
        }
    }

    fn null() -> Option<Self> {
        Some(None)
    }
}

impl<T: Input> Input for Vec<T> {
    const TYPE: Type = Type::List(&T::TYPE);

    fn parse(value: Option<Value>) -> Parsed<Self> {
        let mut list = Vec::new();
        for item in items(value) {
            match T::parse(Some(item)) {
                Ok(item) => list.push(item),
                Err(error) => return Err(error.within_list(&Self::TYPE, list.len())),
            }
        }
        Ok(list)
    }
}

/// A single value stands for a list of one.
fn items(value: Option<Value>) -> Vec<Value> {
    match value.unwrap_or_default() {
        Value::List(items) => items,
        item => vec![item],
    }
}

/// The fields of an input object that is being parsed.
pub struct InputFields {
    ty: Type,
    values: IndexMap<Name, Value>,
}

impl InputFields {
    /// Errors: the value is not an object.
    pub fn of(value: Option<Value>, ty: Type) -> Parsed<Self> {
        match value.unwrap_or_default() {
            Value::Object(values) => Ok(Self { ty, values }),
            other => Err(InputError::expected(&ty.name(), &other)),
        }
    }

    /// Removes and parses one field.
    pub fn take<T: Input>(&mut self, name: &str, default: Option<DefaultValue>) -> Parsed<T> {
        match T::parse(self.remove(name, default)) {
            Err(error) => Err(error.within(&self.ty).of(name)),
            parsed => parsed,
        }
    }

    fn remove(&mut self, name: &str, default: Option<DefaultValue>) -> Option<Value> {
        self.values.swap_remove(name).or_else(|| default.map(Value::from))
    }
}

/// The call of a resolver.
pub struct Call<'a> {
    /// The field's context.
    pub ctx: &'a Context<'a>,
    pub(crate) arguments: &'static [InputValue],
}

impl Call<'_> {
    /// Parses the argument at this position of the field's description.
    pub fn argument<T: Input>(&self, index: usize) -> ServerResult<T> {
        let (pos, value) = self.value(index)?;
        parse_at(pos, value)
    }

    fn value(&self, index: usize) -> ServerResult<(Pos, Option<Value>)> {
        let InputValue { name, default, .. } = self.arguments[index];
        let (pos, Unparsed(value)) = self.ctx.param_value(name, None)?;
        Ok((pos, value.or_else(|| default.map(Value::from))))
    }
}

/// Parses an argument during validation, to compute its field's cost.
pub fn cost_argument<T: Input>(
    ctx: &VisitorContext<'_>,
    variables: &[Positioned<VariableDefinition>],
    field: &Field,
    name: &str,
    default: Option<DefaultValue>,
) -> ServerResult<T> {
    let Unparsed(value) = ctx.param_value(variables, field, name, None)?;
    let pos = field.get_argument(name).map(|value| value.pos).unwrap_or_default();
    parse_at(pos, value.or_else(|| default.map(Value::from)))
}

fn parse_at<T: Input>(pos: Pos, value: Option<Value>) -> ServerResult<T> {
    match T::parse(value) {
        Ok(value) => Ok(value),
        Err(error) => Err(error.at(pos)),
    }
}

/// An argument's value with its variables replaced, which async-graphql gives only to an [`InputType`].
struct Unparsed(Option<Value>);

impl InputType for Unparsed {
    type RawValueType = Value;

    fn type_name() -> Cow<'static, str> {
        "Unparsed".into()
    }

    fn create_type_info(_: &mut Registry) -> String {
        unreachable!("no argument has this type")
    }

    fn parse(value: Option<Value>) -> InputValueResult<Self> {
        Ok(Self(value))
    }

    fn to_value(&self) -> Value {
        self.0.clone().unwrap_or_default()
    }

    fn as_raw_value(&self) -> Option<&Value> {
        self.0.as_ref()
    }
}
