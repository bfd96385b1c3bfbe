//! GraphiQL, served from the bundle that `web/graphiql` builds. It loads no code or fonts from other origins.

use std::sync::Arc;

use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::http::header::HeaderValue;
use axum::response::Response;

use crate::Site;
use crate::assets::WebBundle;

static GRAPHIQL: WebBundle = WebBundle { folder: "graphiql", policy: POLICY, not_built: NOT_BUILT };

/// Content security policy: no inline or third-party scripts. The editor needs inline styles, and embeds its fonts in
/// its style sheet. The shop's icon can redirect to any `https` URL.
const POLICY: HeaderValue = HeaderValue::from_static(
    "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' https: data:; \
     font-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
);

const NOT_BUILT: &str = "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>GraphiQL is not built</title>\n\
    <h1>GraphiQL is not part of this build</h1>\n\
    <p>The GraphQL API itself is at <code>POST /graphql</code>, its schema at <a href=\"/schema.graphql\">/schema.graphql</a>.</p>\n\
    <p>To enable GraphiQL, start the shop with <code>./prost up</code>, which builds it if Node.js is installed, or \
    build it yourself, then rebuild the shop:</p>\n\
    <pre>cd web/graphiql\nnpm ci\nnpm run build\ncd ../..\ncargo build</pre>\n</html>\n";

/// `GET /graphiql`: the page.
pub async fn page(State(site): State<Arc<Site>>, headers: HeaderMap) -> Response {
    GRAPHIQL.page(site.web, &headers)
}

/// `GET /graphiql/{file}`: its scripts, styles and fonts.
pub async fn asset(State(site): State<Arc<Site>>, Path(file): Path<String>, headers: HeaderMap) -> Response {
    GRAPHIQL.asset(site.web, &file, &headers)
}
