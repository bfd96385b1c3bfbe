//! The key under which a request's validation is remembered.

use std::hash::{BuildHasher, Hash, Hasher, RandomState};
use std::mem::discriminant;
use std::sync::LazyLock;

use async_graphql::{Value, Variables};

/// A hash of all that validation reads from a request. Its key is secret, so a client cannot search for a collision.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Shape(u64);

impl Shape {
    /// Requests have the same shape if they differ only in strings that cannot be enum values.
    pub fn of(document: &str, operation: Option<&str>, variables: &Variables) -> Self {
        static KEY: LazyLock<RandomState> = LazyLock::new(RandomState::new);
        let mut hasher = KEY.build_hasher();
        (document, operation).hash(&mut hasher);
        variables.iter().for_each(|(name, value)| add(&mut hasher, name, value));
        Self(hasher.finish())
    }
}

fn add(hasher: &mut impl Hasher, name: &str, value: &Value) {
    (name, discriminant(value)).hash(hasher);
    match value {
        Value::List(items) => {
            items.len().hash(hasher);
            items.iter().for_each(|item| add(hasher, "", item));
        }
        Value::Object(fields) => {
            fields.len().hash(hasher);
            fields.iter().for_each(|(name, field)| add(hasher, name, field));
        }
        Value::String(text) => is_constant(text).then_some(text).hash(hasher),
        other => other.to_string().hash(hasher),
    }
}

/// Whether a text is written like the schema's enum values.
fn is_constant(text: &str) -> bool {
    text.starts_with(char::is_uppercase) && !text.contains(char::is_lowercase)
}
