//! Typed values in `json` and `jsonb` columns.

use std::error::Error;
use std::fmt;

use postgres_types::private::BytesMut;
use postgres_types::{FromSql, IsNull, ToSql, Type, accepts, to_sql_checked};
use serde::Serialize;
use serde::de::DeserializeOwned;

type Failure = Box<dyn Error + Sync + Send>;

/// The first byte of a `jsonb` value.
const JSONB_VERSION: u8 = 1;

/// A JSON column or parameter. postgres-types' own wrapper would compile a further serialiser and deserialiser for
/// each type, and all of its `Debug` code.
#[derive(Clone, PartialEq, Eq)]
pub struct Json<T>(pub T);

impl<T> fmt::Debug for Json<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Json(…)")
    }
}

impl<'a, T: DeserializeOwned> FromSql<'a> for Json<T> {
    fn from_sql(ty: &Type, raw: &'a [u8]) -> Result<Self, Failure> {
        match crate::from_slice(text(ty, raw)) {
            Ok(value) => Ok(Json(value)),
            Err(error) => Err(error.into()),
        }
    }

    accepts!(JSON, JSONB);
}

/// A `jsonb` of another version stays as it is, and so is not JSON.
fn text<'a>(ty: &Type, raw: &'a [u8]) -> &'a [u8] {
    raw.strip_prefix(&[JSONB_VERSION]).filter(|_| *ty == Type::JSONB).unwrap_or(raw)
}

impl<T: Serialize> ToSql for Json<T> {
    fn to_sql(&self, ty: &Type, out: &mut BytesMut) -> Result<IsNull, Failure> {
        write(serde_json::to_vec(&self.0), ty, out)
    }

    accepts!(JSON, JSONB);
    to_sql_checked!();
}

fn write(text: serde_json::Result<Vec<u8>>, ty: &Type, out: &mut BytesMut) -> Result<IsNull, Failure> {
    if *ty == Type::JSONB {
        out.extend_from_slice(&[JSONB_VERSION]);
    }
    out.extend_from_slice(&text?);
    Ok(IsNull::No)
}
