//! The GraphQL schema, merged from the queries and mutations of each domain.

use async_graphql::MergedObject;

use crate::cart::{CartMutations, CartQueries};
use crate::demo::{DemoMutations, DemoQueries};
use crate::destinations::{DestinationMutations, DestinationQueries};
use crate::imports::{ImportMutations, ImportQueries};
use crate::operations::{OperationMutations, OperationQueries};
use crate::orders::{OrderLinkQueries, OrderMutations, OrderQueries};
use crate::products::{GroupMutations, GroupQueries, ProductMutations, ProductQueries};
use crate::reports::ReportQueries;
use crate::session::SessionMutations;
use crate::stalled_refunds::StalledRefundMutations;
use crate::subscription::Subscriptions;
use crate::users::{UserMutations, UserQueries};

/// The root of all queries. Fields marked "(admin)" require the ADMIN role.
#[derive(MergedObject, Default)]
#[graphql(name = "Query")]
pub struct Query(
    ProductQueries,
    GroupQueries,
    ImportQueries,
    CartQueries,
    DestinationQueries,
    OrderQueries,
    OrderLinkQueries,
    UserQueries,
    OperationQueries,
    ReportQueries,
    DemoQueries,
);

/// The root of all mutations. Errors that the user can correct are returned in the payload's userErrors. Fields marked
/// "(admin)" require the ADMIN role.
#[derive(MergedObject, Default)]
#[graphql(name = "Mutation")]
pub struct Mutation(
    UserMutations,
    SessionMutations,
    ProductMutations,
    GroupMutations,
    ImportMutations,
    CartMutations,
    DestinationMutations,
    OrderMutations,
    StalledRefundMutations,
    OperationMutations,
    DemoMutations,
);

/// The gateway's schema.
pub type Schema = async_graphql::Schema<Query, Mutation, Subscriptions>;

/// Builds the schema. It rejects operations whose complexity exceeds `max_complexity`.
pub fn build(max_complexity: usize) -> Schema {
    Schema::build(Query::default(), Mutation::default(), Subscriptions)
        .limit_complexity(max_complexity)
        .disable_suggestions()
        .finish()
}

/// Returns the schema as SDL, as committed in `schema.graphql`.
pub fn sdl() -> String {
    build(usize::MAX).sdl()
}
