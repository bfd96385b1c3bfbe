//! Constant descriptions of GraphQL types. The derive macros write them.

use std::borrow::Cow;

use async_graphql::parser::types::{Field, VariableDefinition};
use async_graphql::registry::Registry;
use async_graphql::{Positioned, ServerResult, Value, VisitorContext};

/// The type of a field, an argument or an input field. It is non-null unless it is [`Type::Nullable`].
///
/// Objects are behind a function, because they can refer to each other and a constant cannot.
pub enum Type {
    /// A scalar, which async-graphql describes.
    Scalar {
        /// Returns its name.
        name: fn() -> Cow<'static, str>,
        /// Adds it to a registry.
        register: fn(&mut Registry) -> String,
    },
    /// An enum.
    Enum(&'static EnumType),
    /// An object.
    Object(fn() -> &'static ObjectType),
    /// An input object.
    InputObject(fn() -> &'static InputObjectType),
    /// A list of this type.
    List(&'static Type),
    /// This type, or null.
    Nullable(&'static Type),
}

impl Type {
    /// Returns the name without a final `!`, such as `[ID!]`.
    pub(crate) fn name(&self) -> Cow<'static, str> {
        match self {
            Type::Scalar { name, .. } => name(),
            Type::Enum(of) => of.declaration.name.into(),
            Type::Object(of) => match of() {
                ObjectType { declaration, parameter: None, .. } => declaration.name.into(),
                ObjectType { declaration, parameter: Some(parameter), .. } => parameter.name() + declaration.name,
            },
            Type::InputObject(of) => of().declaration.name.into(),
            Type::List(item) => format!("[{}]", item.qualified_name()).into(),
            Type::Nullable(inner) => inner.name(),
        }
    }

    /// Returns the type as a schema writes it, such as `[ID!]!`.
    pub(crate) fn qualified_name(&self) -> String {
        match self {
            Type::Nullable(inner) => inner.name().into_owned(),
            _ => format!("{}!", self.name()),
        }
    }

    pub(crate) fn non_null(&'static self) -> &'static Type {
        match self {
            Type::Nullable(inner) => inner.non_null(),
            _ => self,
        }
    }
}

/// The parts that all derived types have.
pub struct Declaration {
    /// The GraphQL name.
    pub name: &'static str,
    /// The doc comment.
    pub description: Option<&'static str>,
    /// The path of the Rust type. Two types must not have the same GraphQL name.
    pub path: &'static str,
}

/// An enum type.
pub struct EnumType {
    /// Name and description.
    pub declaration: Declaration,
    /// The values, in the order of the Rust variants.
    pub values: &'static [EnumValue],
}

/// A value of an enum.
pub struct EnumValue {
    /// The GraphQL name.
    pub name: &'static str,
    /// The doc comment.
    pub description: Option<&'static str>,
    /// The reason why it is deprecated.
    pub deprecation: Option<&'static str>,
}

/// An object type. Positions count its parts first, then its fields, and then its computed fields.
pub struct ObjectType {
    /// Name and description.
    pub declaration: Declaration,
    /// The parameter of a generic type. Its name precedes the type's own, as in `ProductEdge`.
    pub parameter: Option<&'static Type>,
    /// The fields.
    pub fields: &'static [ObjectField],
    /// The further fields of a `#[ComplexObject]` block.
    pub computed: &'static [ObjectField],
    /// The objects whose fields it also has: flattened fields, or the members of a `MergedObject`.
    pub parts: &'static [Type],
}

/// A field of an object.
pub struct ObjectField {
    /// The GraphQL name.
    pub name: &'static str,
    /// The doc comment.
    pub description: Option<&'static str>,
    /// The reason why it is deprecated.
    pub deprecation: Option<&'static str>,
    /// The type of its value.
    pub ty: Type,
    /// Its arguments.
    pub arguments: &'static [InputValue],
    /// Computes its cost, if that is not 1 plus the cost of its selection.
    pub complexity: Option<Complexity>,
}

/// Computes a field's cost. The last argument is the cost of its selection.
pub type Complexity = fn(&VisitorContext<'_>, &[Positioned<VariableDefinition>], &Field, usize) -> ServerResult<usize>;

/// An input object type.
pub struct InputObjectType {
    /// Name and description.
    pub declaration: Declaration,
    /// The fields.
    pub fields: &'static [InputField],
}

/// A field of the struct of an input object.
pub enum InputField {
    /// One input field.
    Own(InputValue),
    /// All fields of another input object.
    Flattened(Type),
}

/// An argument or an input field.
pub struct InputValue {
    /// The GraphQL name.
    pub name: &'static str,
    /// The doc comment.
    pub description: Option<&'static str>,
    /// The reason why it is deprecated.
    pub deprecation: Option<&'static str>,
    /// The type of its value.
    pub ty: Type,
    /// The value that it has when it is left out.
    pub default: Option<DefaultValue>,
    /// Whether async-graphql hides its value when it prints a document.
    pub is_secret: bool,
}

/// The default of an argument or an input field.
#[derive(Clone, Copy)]
pub enum DefaultValue {
    /// `true` or `false`.
    Boolean(bool),
    /// A whole number.
    Int(i32),
    /// A string.
    String(&'static str),
    /// `[]`.
    EmptyList,
}

impl From<DefaultValue> for Value {
    fn from(default: DefaultValue) -> Value {
        match default {
            DefaultValue::Boolean(value) => value.into(),
            DefaultValue::Int(value) => value.into(),
            DefaultValue::String(value) => value.into(),
            DefaultValue::EmptyList => Value::List(Vec::new()),
        }
    }
}
