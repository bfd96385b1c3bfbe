//! The implementation of [`HeadingsApi`].

use products_client::headings::{HeadingLookup, HeadingsApi, VariantHeadings};
use service::{Caller, Error, async_methods, validate};

use crate::Products;
use crate::catalogue::repository::headings;

#[async_methods]
impl HeadingsApi for Products {
    async fn variant_headings(&self, _caller: &Caller, lookup: HeadingLookup) -> Result<Vec<VariantHeadings>, Error> {
        validate(&lookup)?;
        headings::of(&self.database.read_by_keys().await?, &lookup.ids).await
    }
}
