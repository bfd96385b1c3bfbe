//! Connects GraphQL and the storefront's pages: their first data, and the password page.

use std::sync::Arc;

use async_graphql::ServerError;
use async_graphql::parser::types::{ExecutableDocument, OperationDefinition, Selection, SelectionSet};
use gateway_core::errors::coded;
use gateway_core::gate::HIDDEN_FIELDS;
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
    /// Refuses an operation that selects a hidden field, unless the visitor has entered the password.
    pub(crate) async fn check_gate(
        &self,
        document: &ExecutableDocument,
        operation: &OperationDefinition,
        session: &Session,
    ) -> Result<(), ServerError> {
        let fields = selected(&operation.selection_set.node, &document.fragments, None);
        let mut selections =
            document.fragments.values().map(|fragment| &fragment.node.selection_set).chain([&operation.selection_set]);
        let is_list = selections.any(|selection| lists_products(&selection.node));
        if !is_list && !fields.iter().any(|field| HIDDEN_FIELDS.contains(&field.name.node.as_str())) {
            return Ok(());
        }
        match self.gate.admits(session).await {
            Ok(true) => Ok(()),
            Ok(false) => Err(coded(ServerError::new("the shop is not open yet", None), "STOREFRONT_LOCKED")),
            Err(error) => Err(coded(ServerError::new(error.message, None), "UNAVAILABLE")),
        }
    }
}

/// Whether a selection leads on from a product, such as one in an earlier order, to the rest of the catalogue.
fn lists_products(selection: &SelectionSet) -> bool {
    selection.items.iter().any(|item| match &item.node {
        Selection::Field(field) => {
            ["products", "related"].contains(&field.node.name.node.as_str())
                || lists_products(&field.node.selection_set.node)
        }
        Selection::InlineFragment(fragment) => lists_products(&fragment.node.selection_set.node),
        Selection::FragmentSpread(_) => false,
    })
}
