//! Reads JSON into typed values, with one small deserialiser for all sources.
//!
//! serde_json names neither the field that is invalid nor the fields that it ignores, and the REST API returns both.
//! Here it only parses into a tree, and every type is read from that tree. That also compiles less (ADR 83).
//!
//! The fuzz target `json` compares the two. These differences are intended, and each has a test:
//!
//! - A value of the wrong type is reported with its path, and not with its line and column.
//! - A struct is read only from an object, and not from a list.
//! - Broken text is refused also in a field that the type ignores, so read other companies' responses with serde_json.
//! - A key is read like a query parameter, so `"+1"` and `"01"` are numbers too.
//! - Numbers have 64 bits, as in a `Value`: a larger integer is refused, and an `f32` that overflows is infinite.
//! - A `RawValue` cannot be read. Neither can a borrowed type, which does not compile.

#![cfg_attr(test, allow(clippy::disallowed_methods, reason = "tests read JSON independently of the shop"))]

mod column;
mod reader;
#[cfg(test)]
mod tests;
mod tree;

use std::borrow::Cow;
use std::cell::{Cell, RefCell};

use serde::Deserialize;
use serde::de::{DeserializeOwned, Error as _};
pub use serde_json::Error;
use serde_json::Value;

pub use crate::column::Json;
use crate::reader::{Progress, Reader};
use crate::tree::Node;

/// Reads a value from JSON bytes.
pub fn from_slice<T: DeserializeOwned>(json: &[u8]) -> Result<T, Error> {
    read(Tree::parse(json))
}

/// Reads a value from JSON text.
pub fn from_str<T: DeserializeOwned>(json: &str) -> Result<T, Error> {
    read(Tree::parse(json.as_bytes()))
}

/// Reads a value from a [`Value`].
pub fn from_value<T: DeserializeOwned>(json: Value) -> Result<T, Error> {
    read(Tree::of_value(&json))
}

/// Reads a value from JSON text that a person wrote. A field that `T` or a type within it lacks is an error.
pub fn from_str_strict<T: DeserializeOwned>(json: &str) -> Result<T, Error> {
    let tree = Tree::parse(json.as_bytes())?;
    let value = tree.read();
    // A misspelt field explains a missing one.
    match tree.ignored().first() {
        Some(path) => Err(Error::custom(format_args!("unknown field `{path}`"))),
        None => value.map_err(Mismatch::into_error),
    }
}

fn read<T: DeserializeOwned>(tree: Result<Tree<'_>, Error>) -> Result<T, Error> {
    match tree {
        Ok(tree) => match tree.read() {
            Ok(value) => Ok(value),
            Err(mismatch) => Err(mismatch.into_error()),
        },
        Err(error) => Err(error),
    }
}

/// Parsed JSON, for a caller that needs to know where it is invalid.
pub struct Tree<'a> {
    root: Node<'a>,
    /// The addresses of the nodes that [`Tree::read`] has ignored. They are all on the heap, so the tree may move.
    ignored: RefCell<Vec<usize>>,
}

/// Why a [`Tree`] is not of the expected type.
#[derive(Debug)]
pub struct Mismatch {
    /// The place of the invalid value, such as `items[0].price`. It is empty for the whole tree.
    pub path: String,
    /// The cause.
    pub error: Error,
}

impl Mismatch {
    /// Returns the cause, with the place before it.
    pub fn into_error(self) -> Error {
        if self.path.is_empty() { self.error } else { Error::custom(format_args!("{}: {}", self.path, self.error)) }
    }
}

impl<'a> Tree<'a> {
    fn new(root: Node<'a>) -> Self {
        Tree { root, ignored: RefCell::default() }
    }

    /// Errors: the bytes are not JSON, or are nested more than 127 levels deep.
    #[expect(clippy::disallowed_methods, reason = "serde_json is the parser")]
    pub fn parse(json: &'a [u8]) -> Result<Self, Error> {
        serde_json::from_slice(json).map(Tree::new)
    }

    /// Makes an object of a query string's parameters. A value can be read as a string, a number or a boolean.
    pub fn of_parameters(parameters: Vec<(Cow<'a, str>, Cow<'a, str>)>) -> Self {
        Tree::new(Node::Object(
            parameters.into_iter().map(|(name, value)| (Node::Text(name), Node::Text(value))).collect(),
        ))
    }

    fn of_value(json: &'a Value) -> Result<Self, Error> {
        Node::deserialize(json).map(Tree::new)
    }

    /// Reads the tree as a `T`.
    pub fn read<T: DeserializeOwned>(&self) -> Result<T, Mismatch> {
        let progress = Progress { current: Cell::new(&self.root), ignored: &self.ignored };
        match T::deserialize(Reader::new(&self.root, &progress)) {
            Ok(value) => Ok(value),
            Err(error) => Err(self.mismatch(&progress, error)),
        }
    }

    /// Returns the places of the first 20 fields that [`Tree::read`] has ignored, such as `items[0].colour`. It cannot
    /// see into a type with `#[serde(flatten)]`, `tag` or `untagged`.
    pub fn ignored(&self) -> Vec<String> {
        self.ignored.borrow().iter().map(|&address| self.path(address)).collect()
    }

    fn mismatch(&self, progress: &Progress<'_>, error: Error) -> Mismatch {
        Mismatch { path: self.path(progress.current.get().address()), error }
    }

    fn path(&self, address: usize) -> String {
        let path = self.root.path_to(address).unwrap_or_default();
        path.strip_prefix('.').unwrap_or(&path).to_owned()
    }
}

/// Reads a field that is present as `Some`, even if it is null. With `#[serde(default, deserialize_with =
/// "json::present")]`, an `Option<Option<T>>` distinguishes null from an absent field.
pub fn present<'de, T: serde::Deserialize<'de>, D: serde::Deserializer<'de>>(field: D) -> Result<Option<T>, D::Error> {
    T::deserialize(field).map(Some)
}
