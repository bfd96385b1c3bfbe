//! Resolves values through dynamic dispatch, so that async-graphql's executor is compiled once and not for each type.

use std::borrow::Cow;
use std::future::poll_fn;

use async_graphql::async_trait::async_trait;
use async_graphql::futures_util::future::BoxFuture;
use async_graphql::parser::types::Field;
use async_graphql::registry::Registry;
use async_graphql::resolver_utils::{resolve_container, resolve_list};
use async_graphql::{
    ContainerType, Context, ContextSelectionSet, Name, ObjectType, OutputType, Positioned, ServerResult, Value,
};

use crate::description::{ObjectField, Type};
use crate::input::Call;
use crate::output::{Fields, Output, Resolve, Resolving, Shape};
use crate::registration::register;

tokio::task_local! {
    /// The type of the innermost object, or of the items of the innermost list, that is being polled. The executor asks
    /// for it without passing the value.
    static TYPE: &'static Type;
}

/// A derived type where async-graphql needs one of its own: as the root of a schema, or the item of a subscription.
#[derive(Default)]
pub struct Adapter<T>(pub T);

#[async_trait]
impl<T: Output> OutputType for Adapter<T> {
    fn type_name() -> Cow<'static, str> {
        T::TYPE.name()
    }

    fn create_type_info(registry: &mut Registry) -> String {
        register(&T::TYPE, registry)
    }

    async fn resolve(&self, ctx: &ContextSelectionSet<'_>, field: &Positioned<Field>) -> ServerResult<Value> {
        Erased { ty: const { &T::TYPE }, value: &self.0 }.resolve(ctx, field).await
    }
}

#[async_trait]
impl<T: Output> ContainerType for Adapter<T> {
    async fn resolve_field(&self, ctx: &Context<'_>) -> ServerResult<Option<Value>> {
        Erased { ty: const { &T::TYPE }, value: &self.0 }.resolve_field(ctx).await
    }
}

impl<T: Output> ObjectType for Adapter<T> {}

/// A value of any type.
#[derive(Clone, Copy)]
struct Erased<'a> {
    ty: &'static Type,
    value: &'a dyn Resolve,
}

impl<'a> Erased<'a> {
    /// Resolves the value's selection. An error makes a nullable value null.
    async fn complete(self, ctx: &ContextSelectionSet<'_>, field: &Positioned<Field>) -> ServerResult<Value> {
        let ty = self.ty.non_null();
        // Boxed, so that the future of a scalar stays small.
        let completing: BoxFuture<'_, ServerResult<Value>> = match (self.value.shape(), ty) {
            (Shape::Leaf(value), _) => return Ok(value),
            (Shape::Variant(index), Type::Enum(of)) => return Ok(Value::Enum(Name::new(of.values[index].name))),
            (Shape::List(items), &Type::List(ty)) => {
                let items: Vec<_> = items.into_iter().map(|value| Erased { ty, value }).collect();
                let len = items.len();
                Box::pin(TYPE.scope(ty, resolve_list(ctx, field, items, Some(len))))
            }
            (Shape::Object(_), Type::Object(_)) => Box::pin(TYPE.scope(ty, resolve_container(ctx, &self))),
            (Shape::Variant(_) | Shape::List(_) | Shape::Object(_), _) => unreachable!("a value has its type's shape"),
        };
        match (completing.await, self.ty) {
            (Err(error), Type::Nullable(_)) => {
                ctx.add_error(error);
                Ok(Value::Null)
            }
            (result, _) => result,
        }
    }

    /// Returns the selected field's description, the object or part that has it, and its position there.
    fn find(self, ctx: &'a Context<'a>) -> Option<(&'static ObjectField, &'a dyn Fields, usize)> {
        let (Type::Object(of), Shape::Object(object)) = (self.ty.non_null(), self.value.shape()) else { return None };
        let (of, name) = (of(), ctx.item.node.name.node.as_str());
        if let Some((index, field)) = of.fields.iter().chain(of.computed).enumerate().find(|(_, it)| it.name == name) {
            return Some((field, object, of.parts.len() + index));
        }
        of.parts.iter().enumerate().find_map(|(index, ty)| match object.field(index, &Call { ctx, arguments: &[] }) {
            Ok(Resolving::Borrowed(value)) => Erased { ty, value }.find(ctx),
            _ => unreachable!("a part is a field of a struct"),
        })
    }
}

#[async_trait]
impl ContainerType for Erased<'_> {
    async fn resolve_field(&self, ctx: &Context<'_>) -> ServerResult<Option<Value>> {
        let Some((field, object, index)) = self.find(ctx) else { return Ok(None) };
        let resolving = object.field(index, &Call { ctx, arguments: field.arguments });
        let selection = ctx.with_selection_set(&ctx.item.node.selection_set);
        let resolved = match resolving.map_err(|error| ctx.set_error_path(error))? {
            Resolving::Borrowed(value) => {
                return Erased { ty: &field.ty, value }.complete(&selection, ctx.item).await.map(Some);
            }
            Resolving::Ready(resolved) => resolved,
            Resolving::Pending(mut future) => poll_fn(|context| future.as_mut().poll_boxed(context)).await,
        };
        let value = resolved.map_err(|error| ctx.set_error_path(error.into_server_error(ctx.item.pos)))?;
        Erased { ty: &field.ty, value: &*value }.complete(&selection, ctx.item).await.map(Some)
    }
}

#[async_trait]
impl OutputType for Erased<'_> {
    fn type_name() -> Cow<'static, str> {
        TYPE.get().name()
    }

    fn qualified_type_name() -> String {
        TYPE.get().qualified_name()
    }

    fn create_type_info(_: &mut Registry) -> String {
        unreachable!("no field has this type")
    }

    async fn resolve(&self, ctx: &ContextSelectionSet<'_>, field: &Positioned<Field>) -> ServerResult<Value> {
        self.complete(ctx, field).await
    }
}
