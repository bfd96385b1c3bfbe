//! The derive macros of `graphql`, which says why they replace async-graphql's. They accept a part of its syntax.
//!
//! Doc comments are descriptions. Fields and arguments are named in camel case, and enum values in upper snake case.
//! A doc comment that REST shares names a field of its input as `` `unit_price` ``, and an error as ``fails with `code` ``.
//! The description then has GraphQL's spelling.
//!
//! | `#[graphql(…)]` | On | Meaning |
//! |---|---|---|
//! | `name = "…"` | Anything | The GraphQL name. For an impl, write `#[Object(name = "…")]` |
//! | `input_name = "…"` | A struct | Its name as an input object |
//! | `complex` | A struct | It has further fields, in a `#[ComplexObject]` block |
//! | `deprecation = "…"` | A field or an enum value | The reason why it is deprecated |
//! | `complexity = 5`, `complexity = "…"` | A field | Its cost. An expression can use arguments and `child_complexity` |
//! | `skip`, `skip_input`, `skip_output` | A struct's field | Not in the schema, the input object or the object. An input gets the default |
//! | `flatten` | A struct's field | Stands for the fields of its type |
//! | `nullable` | A struct's field | It always has a value, but a release has declared it as nullable |
//! | `default = …` | An argument or an input field | A number, a boolean, a string or `[]` |
//! | `required` | An input field | It is required in spite of `#[serde(default)]`, which otherwise makes it nullable |
//! | `with = function` | An input field | It has the type of the function's argument, and the function converts it |
//! | `secret` | An argument or an input field | async-graphql hides its value when it prints a document |
//! | `desc = "…"` | An argument or a field | Its description |

mod enums;
mod inputs;
mod objects;
mod options;
mod resolvers;

use proc_macro::TokenStream;
use syn::{Error, parse_macro_input};

/// An object whose fields are the named and the flattened fields of a struct.
///
/// The name of a generic type starts with the name of its parameter.
#[proc_macro_derive(SimpleObject, attributes(graphql))]
pub fn simple_object(item: TokenStream) -> TokenStream {
    objects::simple(&parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

/// An object that has the fields of all objects in a tuple struct.
#[proc_macro_derive(MergedObject, attributes(graphql))]
pub fn merged_object(item: TokenStream) -> TokenStream {
    objects::merged(&parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

/// An object whose fields are the methods of an impl. A method takes `&self`, then `&Context<'_>` if it needs that, and
/// then its arguments. It returns a value or a `Result`, and is `async` only if it waits.
#[proc_macro_attribute]
#[allow(non_snake_case)]
pub fn Object(options: TokenStream, item: TokenStream) -> TokenStream {
    resolvers::object(options.into(), parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

/// Further fields of a [`SimpleObject`] that is marked `complex`, as methods like those of an [`macro@Object`].
#[proc_macro_attribute]
#[allow(non_snake_case)]
pub fn ComplexObject(options: TokenStream, item: TokenStream) -> TokenStream {
    parse_macro_input!(options as syn::parse::Nothing);
    resolvers::computed(parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

/// An input object whose fields are those of a struct.
#[proc_macro_derive(InputObject, attributes(graphql))]
pub fn input_object(item: TokenStream) -> TokenStream {
    inputs::object(&parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

/// An enum, for inputs and outputs.
#[proc_macro_derive(Enum, attributes(graphql))]
pub fn enumeration(item: TokenStream) -> TokenStream {
    enums::derive(&parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}
