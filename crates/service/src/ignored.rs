//! Names the parts of a request that its route has no use for, such as a misspelt field, in a response header.
//! Refusing them would fail released clients.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::http::{Extensions, HeaderName, HeaderValue};
use axum::response::Response;
use json::Tree;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

pub(crate) const IGNORED_FIELDS: HeaderName = HeaderName::from_static("x-ignored-fields");

/// Proxies limit a response's headers to as little as 4 kB.
const MAX_HEADER_BYTES: usize = 1000;
const MAX_NAME_CHARS: usize = 80;
const ESCAPED: &AsciiSet = &CONTROLS.add(b' ').add(b',').add(b'%');

/// A request extension, which the extractors fill.
#[derive(Clone, Default)]
pub(crate) struct Ignored(Arc<Mutex<Names>>);

#[derive(Default)]
struct Names {
    fields: Vec<String>,
    /// `None` until the query string is read.
    parameters: Option<Vec<String>>,
}

impl Ignored {
    pub(crate) fn of(extensions: &Extensions) -> Self {
        extensions.get().cloned().unwrap_or_default()
    }

    fn names(&self) -> MutexGuard<'_, Names> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Counts the whole body as ignored, until it is read.
    pub(crate) fn note_unread_body(&self) {
        self.names().fields = vec!["*".to_owned()];
    }

    pub(crate) fn note_read_body(&self) {
        self.names().fields.clear();
    }

    pub(crate) fn note_fields(&self, body: &Tree<'_>) {
        self.names().fields = body.ignored();
    }

    /// A route may read its query string as several types. A parameter is ignored if none of them has it.
    pub(crate) fn note_parameters(&self, query: &Tree<'_>) {
        let ignored = query.ignored();
        self.names().parameters.get_or_insert_with(|| ignored.clone()).retain(|name| ignored.contains(name));
    }

    /// Adds the header to a successful response. A route that fails may not have read everything.
    pub(crate) fn add_to(&self, mut response: Response) -> Response {
        let names = self.names();
        let parameters = names.parameters.iter().flatten().map(|name| format!("?{name}"));
        let mut list = String::new();
        for name in names.fields.iter().cloned().chain(parameters) {
            let name = String::from_iter(name.chars().take(MAX_NAME_CHARS));
            let entry = format!("{}{}", if list.is_empty() { "" } else { ", " }, utf8_percent_encode(&name, ESCAPED));
            if list.len() + entry.len() <= MAX_HEADER_BYTES {
                list.push_str(&entry);
            }
        }
        if response.status().is_success() && !list.is_empty() {
            response.headers_mut().extend(HeaderValue::try_from(list).ok().map(|list| (IGNORED_FIELDS, list)));
        }
        response
    }
}
