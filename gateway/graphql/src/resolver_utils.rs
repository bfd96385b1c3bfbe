//! Resolves objects through dynamic dispatch, so that async-graphql's executor is compiled once and not for each type.

use std::borrow::Cow;

use async_graphql::futures_util::future::BoxFuture;
use async_graphql::parser::types::Field;
use async_graphql::registry::Registry;
pub use async_graphql::resolver_utils::*;
use async_graphql::{Context, ContextSelectionSet, ObjectType, OutputType, Positioned, ServerResult, Value};

type TypeName = fn() -> Cow<'static, str>;

tokio::task_local! {
    /// The type of the innermost object that is being polled. The executor asks for it without passing the object.
    static TYPE_NAME: TypeName;
}

/// Resolves an object's selected fields. The derive macros call this.
///
/// Unions and interfaces select their fields differently, and are not supported. The bound excludes them, except for a
/// generic union with `concrete` types.
pub fn resolve_container<'a, T: ObjectType>(
    ctx: &'a ContextSelectionSet<'_>,
    object: &'a T,
) -> BoxFuture<'a, ServerResult<Value>> {
    resolve_erased(ctx, Erased(object), T::type_name)
}

fn resolve_erased<'a>(
    ctx: &'a ContextSelectionSet<'_>,
    object: Erased<'a>,
    type_name: TypeName,
) -> BoxFuture<'a, ServerResult<Value>> {
    let resolving = async move { async_graphql::resolver_utils::resolve_container(ctx, &object).await };
    Box::pin(TYPE_NAME.scope(type_name, resolving))
}

/// The part of [`ContainerType`] that is dyn compatible.
trait ResolveField: Sync {
    fn field<'a>(&'a self, ctx: &'a Context<'_>) -> BoxFuture<'a, ServerResult<Option<Value>>>;
}

impl<T: ContainerType> ResolveField for T {
    fn field<'a>(&'a self, ctx: &'a Context<'_>) -> BoxFuture<'a, ServerResult<Option<Value>>> {
        self.resolve_field(ctx)
    }
}

struct Erased<'a>(&'a dyn ResolveField);

impl ContainerType for Erased<'_> {
    // The signature that `async_trait` declares. Its macro would box the future a second time.
    fn resolve_field<'a: 'future, 'b: 'future, 'c: 'future, 'future>(
        &'a self,
        ctx: &'b Context<'c>,
    ) -> BoxFuture<'future, ServerResult<Option<Value>>> {
        self.0.field(ctx)
    }
}

#[async_graphql::async_trait::async_trait]
impl OutputType for Erased<'_> {
    fn type_name() -> Cow<'static, str> {
        TYPE_NAME.get()()
    }

    fn create_type_info(_: &mut Registry) -> String {
        unreachable!("no field has this type")
    }

    async fn resolve(&self, _: &ContextSelectionSet<'_>, _: &Positioned<Field>) -> ServerResult<Value> {
        unreachable!("no field has this type")
    }
}
