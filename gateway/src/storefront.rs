//! Connects GraphQL and the storefront's pages: their first data, and the password page.

use std::sync::Arc;

use async_graphql::ServerError;
use async_graphql::parser::types::{ExecutableDocument, Field, OperationDefinition};
use gateway_core::errors::coded;
use gateway_core::gate::{OPEN_PRODUCT_OBJECTS, PRODUCT_FIELDS, is_open_field};
use gateway_core::session::Session;
use gateway_site::Site;
use serde_json::Value;
use service::Caller;

use crate::Gateway;
use crate::document::selected;
use crate::http::RequestTransport;

/// Returns the dependencies of the storefront's pages.
pub fn site(gateway: Arc<Gateway>) -> Site {
    Site {
        clients: gateway.clients.clone(),
        gate: gateway.gate.clone(),
        visitors: gateway.visitors.clone(),
        pages: gateway.pages.clone(),
        shop_url: gateway.config.shop_url.clone(),
        backend_url: gateway.config.backend_url.clone(),
        offers_demo: gateway.config.demo.is_some(),
        web: gateway.config.web,
        query: Box::new(move |request, caller| Box::pin(query(gateway.clone(), request, caller))),
        state: gateway_site::SiteState::default(),
    }
}

async fn query(gateway: Arc<Gateway>, request: Value, caller: Caller) -> Option<Value> {
    let parameters = json::from_value(request).ok()?;
    let prepared = gateway.prepare(parameters, caller, Arc::default(), RequestTransport::Page).await.ok()?;
    let response = gateway.executor.execute(prepared.executable).await.response;
    response.errors.is_empty().then(|| response.data.into_json().ok())?
}

impl Gateway {
    /// Refuses an operation that selects a field that is not open, unless the visitor has entered the password.
    pub(crate) async fn check_gate(
        &self,
        document: &ExecutableDocument,
        operation: &OperationDefinition,
        session: &Session,
    ) -> Result<(), ServerError> {
        let fields = selected(&operation.selection_set.node, &document.fragments, None);
        if fields.iter().all(|field| is_open_field(&field.name.node) && !reaches_catalogue(field, document)) {
            return Ok(());
        }
        match self.gate.admits(session).await {
            Ok(true) => Ok(()),
            Ok(false) => Err(coded(ServerError::new("the shop is not open yet", None), "STOREFRONT_LOCKED")),
            Err(error) => Err(coded(ServerError::new(error.message, None), "UNAVAILABLE")),
        }
    }
}

/// Whether a field leads on from a product, such as one in an earlier order, to the rest of the catalogue.
fn reaches_catalogue(field: &Field, document: &ExecutableDocument) -> bool {
    let check = if PRODUCT_FIELDS.contains(&field.name.node.as_str()) { is_closed_object } else { reaches_catalogue };
    selected(&field.selection_set.node, &document.fragments, None).into_iter().any(|inner| check(inner, document))
}

/// Whether a field of a product is, or contains, an object that is not open.
fn is_closed_object(field: &Field, document: &ExecutableDocument) -> bool {
    let inner = selected(&field.selection_set.node, &document.fragments, None);
    (!inner.is_empty() && !OPEN_PRODUCT_OBJECTS.contains(&field.name.node.as_str()))
        || inner.into_iter().any(|inner| is_closed_object(inner, document))
}
