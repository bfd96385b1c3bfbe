//! Redirects from paths that the shop does not have.

use chrono::{DateTime, Utc};
use domain::rules::line;
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error, Page, PageQuery};
use uuid::Uuid;

use crate::ProductsClient;

/// The query parameters with which WordPress names a page at the path `/`.
pub const WORDPRESS_PARAMETERS: [&str; 8] =
    ["p", "page_id", "post_type", "product", "product_brand", "product_cat", "product_tag", "s"];

/// The languages that are recognised at the start of an old path.
const LANGUAGES: &str = "ar bg ca cs da de el en es et fi fr he hi hr hu id is it ja ko lt lv ms nb nl no pl pt ro ru sk \
    sl sr sv th tr uk vi zh";

/// Splits `/de/cart?a=1` or `/de-ch/cart?a=1` into `de` and `/cart?a=1`.
pub fn split_locale(path: &str) -> Option<(&str, String)> {
    let path = path.strip_prefix('/')?;
    let (locale, rest) = path.split_at(path.find(['/', '?']).unwrap_or(path.len()));
    let language =
        locale.split_once('-').filter(|(_, region)| region.len() == 2).map_or(locale, |(language, _)| language);
    LANGUAGES
        .split(' ')
        .any(|known| known == language)
        .then(|| (language, format!("/{}", rest.trim_start_matches('/'))))
}

/// Redirects. Changing the slug of a product or category adds one.
#[service::api(client = ProductsClient, tag = "redirects")]
pub trait RedirectsApi: Send + Sync {
    /// Lists redirects, newest first ({access}).
    #[get("/redirects", staff(CatalogueRead), id = "list_redirects")]
    async fn redirects(
        &self,
        caller: &Caller,
        filter: &RedirectFilter,
        page: &PageQuery,
    ) -> Result<Page<Redirect>, Error>;

    /// Creates a redirect ({access}).
    #[post("/redirects", staff(CatalogueWrite), status = 201, errors(409 = "`redirect_exists`, `redirect_loop`"))]
    async fn create_redirect(&self, caller: &Caller, redirect: CreateRedirect) -> Result<Redirect, Error>;

    /// Deletes a redirect, and returns it ({access}).
    #[delete("/redirects/{id}", staff(CatalogueWrite))]
    async fn delete_redirect(&self, caller: &Caller, #[param(Uuid)] id: RedirectId) -> Result<Redirect, Error>;

    /// Returns the target of each path, following chains of redirects and the URL patterns of Shopify and WooCommerce.
    #[post("/redirects/lookup", public, ignores_key, idempotent)]
    async fn resolve_redirects(&self, caller: &Caller, lookup: ResolveRedirects) -> Result<RedirectTargets, Error>;
}

/// Id of a redirect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(transparent)]
pub struct RedirectId(pub Uuid);

graphql::output_as!(RedirectId => graphql::ID);
graphql::input_as!(RedirectId => Uuid, |id| Ok(RedirectId(id)));

impl std::fmt::Display for RedirectId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.0.fmt(f)
    }
}

/// A permanent redirect (301). It applies while the shop has no page at its old path.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Redirect {
    /// The redirect's id.
    pub id: RedirectId,
    /// The old path: percent-decoded, in lower case, and without a trailing slash.
    pub from: String,
    /// The target: a path, or an http or https URL.
    pub to: String,
    /// When the redirect was created.
    pub created_at: DateTime<Utc>,
}

/// A new redirect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CreateRedirect {
    /// The old path, or a URL with that path. Case and a trailing slash are ignored. With a query string, only requests
    /// that have it are redirected.
    #[garde(length(chars, max = 2048))]
    #[schema(min_length = 1)]
    pub from: String,
    /// The target: a path, or an http or https URL, of up to 2,048 bytes.
    #[garde(length(chars, max = 2048))]
    #[schema(min_length = 1)]
    pub to: String,
}

/// Filter of the list of redirects.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, Validate)]
#[into_params(parameter_in = Query)]
pub struct RedirectFilter {
    /// Only redirects whose path or target contains this text, ignoring case.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(length(chars, max = 200), inner(custom(line)))]
    #[param(max_length = 200)]
    pub q: Option<String>,
}

/// A lookup of redirects.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct ResolveRedirects {
    /// Up to 200 paths as browsers send them, with any query. An invalid or overlong one has no target.
    #[garde(length(max = 200), inner(length(chars, max = 65_536)))]
    #[schema(max_length = 65536)]
    pub paths: Vec<String>,
    /// Applies only the redirects that are stored for exactly these paths.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub stored_only: bool,
}

/// The result of a lookup.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RedirectTargets {
    /// For each path, the value of a `Location` header; null without a redirect.
    pub targets: Vec<Option<String>>,
}
