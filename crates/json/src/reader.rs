//! The deserialiser. Its generic methods are compiled for each type that is read, so each calls as few of the
//! visitor's methods as it can, and leaves the rest to plain functions. A `?` or a closure would be compiled each time too.

use std::cell::{Cell, RefCell};
use std::fmt::Display;
use std::slice;
use std::str::FromStr;

use serde::de::{
    Deserialize, DeserializeSeed, Deserializer, EnumAccess, Error as _, Expected, MapAccess, SeqAccess, VariantAccess,
    Visitor,
};
use serde_json::Error;

use crate::tree::{Node, Number};

/// Finding the path of an ignored node takes a search of the tree.
const MAX_IGNORED: usize = 20;

/// The state of one reading of a tree.
pub(crate) struct Progress<'de> {
    /// The node that an error would be about: the one being read, or its parent once all its siblings are read.
    pub(crate) current: Cell<&'de Node<'de>>,
    /// The addresses of the nodes that the type has no field for.
    pub(crate) ignored: &'de RefCell<Vec<usize>>,
}

#[derive(Clone, Copy)]
pub(crate) struct Reader<'de> {
    node: &'de Node<'de>,
    progress: &'de Progress<'de>,
}

impl<'de> Reader<'de> {
    pub(crate) fn new(node: &'de Node<'de>, progress: &'de Progress<'de>) -> Self {
        Self { node, progress }
    }

    fn ignore(self) {
        let mut ignored = self.progress.ignored.borrow_mut();
        if ignored.len() < MAX_IGNORED {
            ignored.push(self.node.address());
        }
    }

    /// Starts to read a node within this one.
    fn enter(self, node: &'de Node<'de>) -> Self {
        self.progress.current.set(node);
        Self { node, ..self }
    }

    fn mismatch(self, expected: &dyn Expected) -> Error {
        Error::invalid_type(self.node.unexpected(), expected)
    }

    fn items(self) -> Option<Items<'de>> {
        let Node::Array(items) = self.node else { return None };
        Some(Items { array: self, rest: items.iter() })
    }

    fn entries(self) -> Option<Entries<'de>> {
        let Node::Object(entries) = self.node else { return None };
        Some(Entries { object: self, rest: entries.iter(), value: self })
    }

    fn variant(self) -> Option<Variant<'de>> {
        match self.node {
            Node::String(_) | Node::Text(_) => Some(Variant { name: self, content: None }),
            Node::Object(entries) if entries.len() == 1 => {
                Some(Variant { name: Self { node: &entries[0].0, ..self }, content: Some(&entries[0].1) })
            }
            _ => None,
        }
    }
}

fn parse<T: FromStr<Err: Display>>(text: &str) -> Result<T, Error> {
    text.parse().map_err(Error::custom)
}

macro_rules! numbers {
    ($($method:ident $visit:ident)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            match self.node {
                Node::Number(Number::Unsigned(value)) => visitor.visit_u64(*value),
                Node::Number(Number::Signed(value)) => visitor.visit_i64(*value),
                Node::Number(Number::Float(value)) => visitor.visit_f64(*value),
                Node::Text(text) => visitor.$visit(parse(text)?),
                _ => Err(self.mismatch(&visitor)),
            }
        }
    )*};
}

impl<'de> Deserializer<'de> for Reader<'de> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node {
            Node::Null => visitor.visit_unit(),
            Node::Bool(value) => visitor.visit_bool(*value),
            Node::Number(_) => self.deserialize_f64(visitor),
            Node::String(text) | Node::Text(text) => visitor.visit_str(text),
            Node::Array(_) => self.deserialize_seq(visitor),
            Node::Object(_) => self.deserialize_map(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node {
            Node::Bool(value) => visitor.visit_bool(*value),
            Node::Text(text) => visitor.visit_bool(parse(text)?),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    numbers! {
        deserialize_i8 visit_i8 deserialize_i16 visit_i16 deserialize_i32 visit_i32 deserialize_i64 visit_i64
        deserialize_u8 visit_u8 deserialize_u16 visit_u16 deserialize_u32 visit_u32 deserialize_u64 visit_u64
        deserialize_i128 visit_i128 deserialize_u128 visit_u128 deserialize_f32 visit_f32 deserialize_f64 visit_f64
    }

    fn deserialize_char<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_str(visitor)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node.as_str() {
            Some(text) => visitor.visit_borrowed_str(text),
            None => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_str(visitor)
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node.as_str() {
            Some(text) => visitor.visit_str(text),
            None => Err(self.mismatch(&"variant identifier")),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node {
            Node::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node {
            Node::Null => visitor.visit_unit(),
            _ => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.items() {
            Some(items) => visitor.visit_seq(items),
            None => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, Error> {
        match self.node {
            Node::Array(items) if items.len() > len => Err(Error::invalid_length(items.len(), &visitor)),
            _ => self.deserialize_seq(visitor),
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        len: usize,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_tuple(len, visitor)
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_struct("", &[], visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.entries() {
            Some(entries) => visitor.visit_map(entries),
            None => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.variant() {
            Some(variant) => visitor.visit_enum(variant),
            None => Err(self.mismatch(&visitor)),
        }
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.ignore();
        visitor.visit_unit()
    }

    serde::forward_to_deserialize_any! { bytes byte_buf }
}

struct Items<'de> {
    array: Reader<'de>,
    rest: slice::Iter<'de, Node<'de>>,
}

impl<'de> Items<'de> {
    fn next(&mut self) -> Option<Reader<'de>> {
        self.array.progress.current.set(self.array.node);
        self.rest.next().map(|item| self.array.enter(item))
    }
}

impl<'de> SeqAccess<'de> for Items<'de> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(item) = self.next() else { return Ok(None) };
        Ok(Some(seed.deserialize(item)?))
    }

    fn next_element<T: Deserialize<'de>>(&mut self) -> Result<Option<T>, Error> {
        let Some(item) = self.next() else { return Ok(None) };
        match T::deserialize(item) {
            Ok(item) => Ok(Some(item)),
            Err(error) => Err(error),
        }
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.rest.len())
    }
}

struct Entries<'de> {
    object: Reader<'de>,
    rest: slice::Iter<'de, (Node<'de>, Node<'de>)>,
    /// The value of the last key.
    value: Reader<'de>,
}

impl<'de> Entries<'de> {
    /// Returns the next key. An error in a key, such as an unknown field, is reported at its value.
    fn next(&mut self) -> Option<Reader<'de>> {
        self.object.progress.current.set(self.object.node);
        let (key, value) = self.rest.next()?;
        self.value = self.object.enter(value);
        Some(Reader { node: key, ..self.object })
    }
}

impl<'de> MapAccess<'de> for Entries<'de> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(key) = self.next() else { return Ok(None) };
        Ok(Some(seed.deserialize(key)?))
    }

    fn next_key<K: Deserialize<'de>>(&mut self) -> Result<Option<K>, Error> {
        let Some(key) = self.next() else { return Ok(None) };
        match K::deserialize(key) {
            Ok(key) => Ok(Some(key)),
            Err(error) => Err(error),
        }
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self.value)
    }

    fn next_value<V: Deserialize<'de>>(&mut self) -> Result<V, Error> {
        V::deserialize(self.value)
    }
}

/// The value of an enum: a name, or an object with one key.
#[derive(Clone, Copy)]
struct Variant<'de> {
    name: Reader<'de>,
    content: Option<&'de Node<'de>>,
}

impl<'de> Variant<'de> {
    fn content(self) -> Result<Reader<'de>, Error> {
        let content = self.content.ok_or_else(|| self.name.mismatch(&"an object with the variant's content"))?;
        Ok(self.name.enter(content))
    }
}

impl<'de> EnumAccess<'de> for Variant<'de> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        Ok((seed.deserialize(self.name)?, self))
    }

    fn variant<V: Deserialize<'de>>(self) -> Result<(V, Self), Error> {
        match V::deserialize(self.name) {
            Ok(name) => Ok((name, self)),
            Err(error) => Err(error),
        }
    }
}

impl<'de> VariantAccess<'de> for Variant<'de> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        self.content.map_or(Ok(()), |content| <()>::deserialize(self.name.enter(content)))
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self.content()?)
    }

    fn tuple_variant<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, Error> {
        self.content()?.deserialize_tuple(len, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Result<V::Value, Error> {
        self.content()?.deserialize_struct("", fields, visitor)
    }
}
