//! Comma-separated id lists in query strings (`?ids=a,b,c`), for fields with `#[serde(with = "service::ids")]`.

use std::fmt::Display;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use utoipa::openapi::{ObjectBuilder, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

/// Ids that a client sends in one request: keeps the URL short enough for any proxy.
pub const PER_REQUEST: usize = 100;

/// Query string of a batch read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdsQuery<T: Display + FromStr> {
    /// Ids, separated by commas on the wire.
    #[serde(with = "crate::ids")]
    pub ids: Vec<T>,
}

/// Defines the OpenAPI schema of an id list, for `#[param(value_type = …, inline)]`. The handler enforces the limit.
macro_rules! id_list {
    ($name:ident, $max:literal) => {
        #[doc = concat!("OpenAPI schema of up to ", $max, " comma-separated ids.")]
        pub struct $name;

        impl ToSchema for $name {}

        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                let id = "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}";
                let pattern = format!("^({id}(,{id}){{0,{}}})?$", $max - 1);
                ObjectBuilder::new().schema_type(Type::String).pattern(Some(pattern)).into()
            }
        }
    };
}

id_list!(UpTo100, 100);
id_list!(UpTo200, 200);
id_list!(UpTo1000, 1000);

/// Serialises ids as a comma-separated string.
pub fn serialize<T: Display, S: Serializer>(ids: &[T], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&ids.iter().map(T::to_string).collect::<Vec<_>>().join(","))
}

/// Parses a comma-separated string of ids.
pub fn deserialize<'de, T: FromStr, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<T>, D::Error> {
    let text = String::deserialize(deserializer)?;
    let is_not_an_id = |word: &str| serde::de::Error::custom(format!("`{word}` is not a valid id"));
    text.split(',')
        .map(str::trim)
        .filter(|word| !word.is_empty())
        .map(|word| word.parse().map_err(|_| is_not_an_id(word)))
        .collect()
}

/// Optional id lists. An empty string is an empty list, which differs from an absent parameter.
pub mod optional {
    use std::fmt::Display;
    use std::str::FromStr;

    use serde::{Deserializer, Serializer};

    /// Serialises ids as a comma-separated string.
    pub fn serialize<T: Display, S: Serializer>(ids: &Option<Vec<T>>, serializer: S) -> Result<S::Ok, S::Error> {
        super::serialize(ids.as_deref().unwrap_or_default(), serializer)
    }

    /// Parses a comma-separated string of ids.
    pub fn deserialize<'de, T: FromStr, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Vec<T>>, D::Error> {
        super::deserialize(deserializer).map(Some)
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn ids_round_trip_and_invalid_ones_are_refused() {
        let query = IdsQuery { ids: vec![Uuid::now_v7(), Uuid::now_v7()] };
        let json = serde_json::to_string(&query).unwrap();
        assert_eq!(serde_json::from_str::<IdsQuery<Uuid>>(&json).unwrap(), query);
        assert!(serde_json::from_str::<IdsQuery<Uuid>>(r#"{"ids": "1,2"}"#).is_err());
        assert!(serde_json::from_str::<IdsQuery<Uuid>>(r#"{"ids": ""}"#).unwrap().ids.is_empty());
    }
}
