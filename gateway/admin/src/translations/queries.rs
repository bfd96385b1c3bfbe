//! Lists and exports translations.

use cart_client::translations::ContentTranslationsApi;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::fault;
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result, SimpleObject};
use products_client::translations::TranslationsApi;
use service::{Error, Page, PageQuery};
use translation::{TranslatableKind, TranslationFilter};

use super::file;
use super::types::Translation;

/// Size from which a part of an export takes no further object.
const PART_BYTES: usize = 1024 * 1024;

/// A part of an exported file.
#[derive(SimpleObject)]
pub struct TranslationExport {
    /// CSV rows, one for each text. The first part starts with the headings.
    csv: String,
    /// Pass it as `after` to get the next part; null in the last part.
    next_cursor: Option<String>,
}

/// Queries about translations.
#[derive(Default)]
pub struct TranslationQueries;

#[Object]
impl TranslationQueries {
    /// The objects of one kind with their translations. Products, categories and options need CATALOGUE_READ, and the
    /// other kinds SETTINGS_READ.
    #[graphql(complexity = "cost(first, child_complexity).saturating_add(1000)")]
    async fn translations(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The language and the objects.")] filter: TranslationFilter,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<Translation>> {
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let found = list(Scope::of(ctx), &filter, &page.query()).await.map_err(fault)?;
        Ok(page.connection(found, |translation| Translation::new(translation, &filter.language)))
    }

    /// Exports translations for `importTranslations`, in parts of up to 100 objects. Products, categories and options need
    /// CATALOGUE_READ, and the other kinds SETTINGS_READ.
    #[graphql(complexity = "2000 + child_complexity")]
    async fn translation_export(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The language and the objects.")] filter: TranslationFilter,
        #[graphql(desc = "The `nextCursor` of the previous part.")] after: Option<String>,
    ) -> Result<TranslationExport> {
        let mut csv = if after.is_none() { file::HEADINGS.join(",") + "\n" } else { String::new() };
        let query = PageQuery { cursor: after, with_cursors: Some(true), ..PageQuery::first(100) };
        let page = list(Scope::of(ctx), &filter, &query).await.map_err(fault)?;
        for (translation, cursor) in page.items.iter().zip(page.cursors) {
            csv += &file::rows(translation, &filter.language);
            if csv.len() > PART_BYTES {
                return Ok(TranslationExport { csv, next_cursor: Some(cursor) });
            }
        }
        Ok(TranslationExport { csv, next_cursor: page.next_cursor })
    }
}

async fn list(
    scope: &Scope,
    filter: &TranslationFilter,
    page: &PageQuery,
) -> Result<Page<translation::Translation>, Error> {
    match filter.kind {
        TranslatableKind::Product | TranslatableKind::Category | TranslatableKind::Option => {
            scope.clients.products.list_translations(&scope.caller, filter, page).await
        }
        _ => scope.clients.cart.list_content_translations(&scope.caller, filter, page).await,
    }
}
