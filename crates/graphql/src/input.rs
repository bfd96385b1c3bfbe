//! Values of arguments and input fields. The error messages are those of async-graphql's own derive macros.

use std::borrow::Cow;

use async_graphql::indexmap::IndexMap;
use async_graphql::parser::types::{Field, VariableDefinition};
use async_graphql::registry::Registry;
use async_graphql::{
    Context, InputType, InputValueResult, MaybeUndefined, Name, Pos, Positioned, ServerError, ServerResult, Value,
    VisitorContext,
};

use crate::description::{DefaultValue, EnumType, InputValue, Type};

/// A type that an argument or an input field can have.
pub trait Input: Sized {
    /// Its GraphQL type.
    const TYPE: Type;

    /// Parses a value; `None` if it was left out.
    fn parse(value: Option<Value>) -> Parsed<Self>;
}

/// The result of parsing an input.
pub type Parsed<T> = Result<T, InputError>;

/// Why an input is invalid.
#[derive(Debug)]
pub struct InputError(String);

impl InputError {
    fn expected(name: &str, found: &Value) -> Self {
        Self(format!(r#"Expected input type "{name}", found {found}."#))
    }

    fn within(self, outer: &Type) -> Self {
        Self(format!(r#"{} (occurred while parsing "{}")"#, self.0, outer.name()))
    }

    fn at(self, pos: Pos) -> ServerError {
        ServerError::new(self.0, Some(pos))
    }
}

/// Parses a scalar with async-graphql.
pub fn scalar<T: InputType>(value: Option<Value>) -> Parsed<T> {
    T::parse(value).map_err(|error| InputError(error.into_server_error(Pos::default()).message))
}

/// Parses the value of an enum, and returns its position.
pub fn variant(value: Option<Value>, of: &EnumType) -> Parsed<usize> {
    let (ty, value) = (of.declaration.name, value.unwrap_or_default());
    let name = match &value {
        Value::Enum(name) => name.as_str(),
        Value::String(name) => name.as_str(),
        _ => return Err(InputError::expected(ty, &value)),
    };
    let unknown =
        || InputError(format!(r#"Failed to parse "{ty}": Enumeration type does not contain value "{name}"."#));
    of.values.iter().position(|value| value.name == name).ok_or_else(unknown)
}

impl<T: Input> Input for Option<T> {
    const TYPE: Type = Type::Nullable(&T::TYPE);

    fn parse(value: Option<Value>) -> Parsed<Self> {
        match value {
            None | Some(Value::Null) => Ok(None),
            value => Ok(Some(T::parse(value)?)),
        }
    }
}

impl<T: Input> Input for MaybeUndefined<T> {
    const TYPE: Type = Type::Nullable(&T::TYPE);

    fn parse(value: Option<Value>) -> Parsed<Self> {
        match value {
            None => Ok(MaybeUndefined::Undefined),
            Some(Value::Null) => Ok(MaybeUndefined::Null),
            value => Ok(MaybeUndefined::Value(T::parse(value)?)),
        }
    }
}

impl<T: Input> Input for Vec<T> {
    const TYPE: Type = Type::List(&T::TYPE);

    fn parse(value: Option<Value>) -> Parsed<Self> {
        let mut list = Vec::new();
        for item in items(value) {
            match T::parse(Some(item)) {
                Ok(item) => list.push(item),
                Err(error) => return Err(error.within(&Self::TYPE)),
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
            Err(error) => Err(error.within(&self.ty)),
            parsed => parsed,
        }
    }

    /// Parses the fields of a flattened input object.
    pub fn flattened<T: Input>(&self) -> Parsed<T> {
        T::parse(Some(Value::Object(self.values.clone()))).map_err(|error| error.within(&self.ty))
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
