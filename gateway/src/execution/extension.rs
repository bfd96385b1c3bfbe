//! The async-graphql extension that checks an operation's estimated cost, and reports every value to its [`Meter`].

use std::future::poll_fn;
use std::pin::pin;
use std::sync::{Arc, LazyLock};
use std::task::Poll;

use async_graphql::async_trait::async_trait;
use async_graphql::extensions::{
    Extension, ExtensionContext, ExtensionFactory, NextExecute, NextResolve, NextValidation, ResolveInfo,
};
use async_graphql::{QueryPathSegment, Response, ServerError, ServerResult, ValidationResult, Value};
use gateway_core::errors::coded;
use gateway_core::meter::{Meter, with_cost};
use moka::sync::Cache;

use super::Shape;

/// Additional cost of a value while it is being resolved: its future is much larger than its result.
const PENDING_COST: usize = 8;
/// Assumed size of a number, boolean or null, and of the punctuation around any value.
const VALUE_BYTES: usize = 6;

/// The results of requests that passed validation, which costs a tenth of the time that Prost spends on a purchase.
static VALID: LazyLock<Cache<Shape, ValidationResult>> = LazyLock::new(|| Cache::new(10_000));

/// The extension. Every request must have a [`Meter`] and its [`Shape`] in its data.
#[derive(Clone, Copy)]
pub struct Metering {
    /// Maximum estimated cost.
    pub max_complexity: usize,
}

impl ExtensionFactory for Metering {
    fn create(&self) -> Arc<dyn Extension> {
        Arc::new(*self)
    }
}

#[async_trait]
impl Extension for Metering {
    async fn validation(
        &self,
        ctx: &ExtensionContext<'_>,
        next: NextValidation<'_>,
    ) -> Result<ValidationResult, Vec<ServerError>> {
        let shape = *ctx.data_unchecked::<Shape>();
        let result = match VALID.get(&shape) {
            Some(result) => result,
            None => next.run(ctx).await.inspect(|result| VALID.insert(shape, *result))?,
        };
        let (cost, limit) = (result.complexity, self.max_complexity);
        if cost <= limit {
            return Ok(result);
        }
        let message = format!(
            "the operation is too complex: its estimated cost is {cost}; the limit is {limit} \
             (GRAPHQL_MAX_COMPLEXITY). Ask for fewer fields, smaller pages or fewer nested lists"
        );
        Err(vec![with_cost(coded(ServerError::new(message, None), "COMPLEXITY_LIMIT_EXCEEDED"), cost, limit)])
    }

    async fn execute(&self, ctx: &ExtensionContext<'_>, name: Option<&str>, next: NextExecute<'_>) -> Response {
        let building = pin!(next.run(ctx, name));
        let result = ctx.data_unchecked::<Arc<Meter>>().run(building).await;
        result.unwrap_or_else(|refusal| Response::from_errors(vec![refusal]))
    }

    async fn resolve(
        &self,
        ctx: &ExtensionContext<'_>,
        info: ResolveInfo<'_>,
        next: NextResolve<'_>,
    ) -> ServerResult<Option<Value>> {
        let meter = ctx.data_unchecked::<Arc<Meter>>();
        // A failed mutation makes `data` null. Later ones do not run, because nobody would see their result.
        let is_mutation = info.parent_type == "Mutation";
        if is_mutation && !meter.start_mutation(info.alias.unwrap_or(info.name)) {
            return Ok(None);
        }
        if matches!(info.path_node.segment, QueryPathSegment::Index(_)) {
            meter.start_item(info.field.name.pos);
        }
        let type_name = info.return_type.trim_end_matches('!');
        meter.charge(1 + PENDING_COST, 0, 0);
        let mut resolving = pin!(next.run(ctx, info));
        // After a stop, `Meter::run` drops the whole execution, so nothing needs to wake this future.
        let result =
            poll_fn(|context| if meter.is_stopped() { Poll::Pending } else { resolving.as_mut().poll(context) }).await;
        let (cost, bytes) = match &result {
            Ok(value) => value.as_ref().map_or((0, 0), |value| own_size(value, type_name)),
            Err(error) => {
                meter.hold(error.message.len());
                if is_mutation {
                    meter.fail_mutation();
                }
                (0, 0)
            }
        };
        meter.charge(cost, VALUE_BYTES + bytes, PENDING_COST);
        result
    }
}

/// Returns the cost and bytes of a value that its fields and items have not already reported.
fn own_size(value: &Value, type_name: &str) -> (usize, usize) {
    match value {
        Value::String(text) => (0, text.len()),
        Value::Enum(name) => (0, name.len()),
        Value::Object(fields) => {
            // async-graphql resolves `__typename` without calling extensions.
            let is_type_name = |value: &&Value| matches!(value, Value::String(text) if text == type_name);
            let type_names = fields.values().filter(is_type_name).count();
            let keys: usize = fields.keys().map(|key| key.len()).sum();
            (type_names, keys + type_names * (type_name.len() + VALUE_BYTES))
        }
        Value::Null | Value::Number(_) | Value::Boolean(_) | Value::Binary(_) | Value::List(_) => (0, 0),
    }
}
