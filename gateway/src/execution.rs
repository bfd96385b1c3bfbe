//! Execution of operations within the limits on their cost. ADR 35 in `docs/adr` explains the limits.

mod completion;
mod extension;
mod shape;

use std::sync::Arc;

use async_graphql::parser::types::{ExecutableDocument, OperationDefinition, OperationType};
use async_graphql::{Request, Response, Value, Variables};
use futures_util::stream::BoxStream;
use futures_util::{StreamExt, stream};
use gateway_core::meter::{MemoryBudget, Meter, Reservation, ResponseLimits};
use gateway_schema::Schema;
use gateway_shop::scope::Scope;

use crate::document::{executed, is_small, item_costs, operation};
use crate::execution::extension::Metering;
pub use crate::execution::shape::Shape;
use crate::http::with_codes;
use crate::{GatewayConfig, MAX_COMPLEXITY};

/// Executes operations. Cheap to clone.
#[derive(Clone)]
pub struct Executor {
    /// For small operations. Any extension slows down every field, so this schema has none.
    plain: Schema,
    metered: Schema,
    budget: MemoryBudget,
    /// Whether a limit is below its default, so that even a small operation may exceed it.
    meters_all: bool,
}

/// An operation with everything that its execution needs.
pub struct Executable {
    /// The document, as the client sent it.
    pub document: Arc<ExecutableDocument>,
    /// The request's `operationName`.
    pub name: Option<String>,
    /// The variables, including default values.
    pub variables: Variables,
    /// Whether the document may contain `@skip` or `@include`.
    pub has_directives: bool,
    /// The hash of the document's text, the name and the variables.
    pub shape: Shape,
    /// The context of the resolvers.
    pub scope: Arc<Scope>,
    /// The result of [`Executor::meter`].
    pub meter: Option<Arc<Meter>>,
}

/// The result of a query, a mutation, or one event of a subscription.
pub struct Outcome {
    /// The response. Every error has a code.
    pub response: Response,
    /// Whether the operation was refused, or failed before it produced any data.
    pub is_failure: bool,
    /// The response's share of the memory budget. Keep it until the response has been sent.
    pub reservation: Reservation,
}

impl Executor {
    /// Builds the schemas.
    pub fn new(config: &GatewayConfig) -> Self {
        let (limits, default) = (config.response, ResponseLimits::default());
        Self {
            plain: gateway_schema::builder().finish(),
            metered: gateway_schema::builder().extension(Metering { max_complexity: config.max_complexity }).finish(),
            budget: MemoryBudget::new(limits),
            meters_all: config.max_complexity < MAX_COMPLEXITY
                || limits.max_cost < default.max_cost
                || limits.max_bytes < default.max_bytes,
        }
    }

    /// Returns a meter for an operation, unless it is certain to be small.
    pub fn meter(
        &self,
        document: &ExecutableDocument,
        operation: Option<&OperationDefinition>,
        variables: &Variables,
    ) -> Option<Arc<Meter>> {
        let is_small = operation.is_some_and(|operation| is_small(operation, &document.fragments, variables));
        (self.meters_all || !is_small).then(|| {
            let item_costs = operation.map(|operation| item_costs(operation, &document.fragments, variables));
            Arc::new(Meter::new(self.budget.clone(), item_costs.unwrap_or_default()))
        })
    }

    /// Executes a query or mutation. A query that finds the memory budget in use waits, and then starts again.
    pub async fn execute(&self, mut executable: Executable) -> Outcome {
        let schema = self.schema(&executable);
        if let Some(meter) = executable.meter.as_ref().filter(|_| executable.is(OperationType::Query)) {
            let response = schema.execute(executable.request(executable.variables.clone())).await;
            executable.scope.loaders.clear();
            if !meter.wait_if_crowded_out().await {
                return executable.outcome(response);
            }
        }
        let variables = std::mem::take(&mut executable.variables);
        let response = schema.execute(executable.request(variables)).await;
        executable.outcome(response)
    }

    /// Executes any operation, and returns its results.
    pub fn execute_stream(&self, mut executable: Executable) -> BoxStream<'static, Outcome> {
        if !executable.is(OperationType::Subscription) {
            let executor = self.clone();
            return stream::once(async move { executor.execute(executable).await }).boxed();
        }
        let variables = std::mem::take(&mut executable.variables);
        let responses = self.schema(&executable).execute_stream(executable.request(variables));
        responses.map(move |response| executable.outcome(response)).boxed()
    }

    fn schema(&self, executable: &Executable) -> &Schema {
        if executable.meter.is_some() { &self.metered } else { &self.plain }
    }
}

impl Executable {
    fn operation(&self) -> Option<&OperationDefinition> {
        operation(&self.document, self.name.as_deref())
    }

    fn is(&self, kind: OperationType) -> bool {
        self.operation().is_some_and(|operation| operation.ty == kind)
    }

    fn request(&self, variables: Variables) -> Request {
        let mut document = executed(&self.document, self.name.as_deref(), &variables);
        if self.has_directives {
            completion::add_placeholders(&mut document, &self.document.fragments, &variables);
        }
        let mut request = Request::new(String::new()).variables(variables).data(self.scope.clone());
        if let Some(meter) = &self.meter {
            request = request.data(meter.clone()).data(self.shape);
        }
        request.operation_name.clone_from(&self.name);
        request.set_parsed_query(document);
        request
    }

    fn outcome(&self, mut response: Response) -> Outcome {
        let is_failure = response.is_err() && response.data == Value::Null;
        if self.has_directives {
            completion::remove_placeholders(&mut response.data);
        }
        if let Some(operation) = self.operation() {
            completion::propagate_nulls(&mut response, operation, &self.document.fragments);
        }
        if self.meter.is_some() {
            // The reservation does not cover the loaded objects any longer, and a subscription may now idle.
            self.scope.loaders.clear();
        }
        let reservation = self.meter.as_ref().map(|meter| meter.finish()).unwrap_or_default();
        Outcome { response: with_codes(response), is_failure, reservation }
    }
}
