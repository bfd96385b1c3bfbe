//! Mutations that change all variants of one or several product groups.

use domain::ProductGroupId;
use gateway_macros::mutations;
use gateway_shop::catalogue::groups::ProductGroup;
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use graphql::Decimal;
use products_client::{BulkUpdate, DuplicateGroup, GroupsApi, ProductsClient, UpdateGroup};
use service::{Caller, Error};

/// Mutations of product groups.
#[derive(Default)]
pub struct GroupMutations;

#[mutations]
impl GroupMutations {
    /// Changes a product and all its variants in one transaction (CATALOGUE_WRITE). An omitted field keeps its value,
    /// and null clears it.
    #[mutation(ProductsClient::UPDATE_GROUP, returns(group = "The group after the change"))]
    async fn update_product_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The group's id.")] id: ProductGroupId,
        input: UpdateGroup,
    ) -> Result<ProductGroup, Error> {
        let changes_rule = input.quantity_rule.is_some();
        let group = scope.clients.products.update_group(caller, id, input).await?;
        if changes_rule {
            super::product_inputs::apply_to_carts(scope, group.id).await;
        }
        Ok(group.into())
    }

    /// Publishes, reprices or recategorises all variants of several products in one transaction (CATALOGUE_WRITE).
    #[mutation(ProductsClient::UPDATE_IN_BULK, returns(changed_count = "Number of variants that changed"))]
    async fn update_products(
        scope: &Scope,
        caller: &Caller,
        input: BulkUpdate,
        #[graphql(desc = "From -100 to 1000: \"-10\" lowers prices by 10 %. Results are rounded half up.")]
        price_change_percent: Option<Decimal>,
    ) -> Result<usize, Error> {
        let change = BulkUpdate { price_change_percent: price_change_percent.map(String::from), ..input };
        scope.clients.products.update_in_bulk(caller, change).await.map(|affected| affected.count)
    }

    /// Duplicates a product and all its variants as a draft (CATALOGUE_WRITE). The duplicate gets new SKUs, and no
    /// stock, barcodes, private metadata or texts for search engines.
    #[mutation(ProductsClient::DUPLICATE_GROUP, returns(product = "The duplicate's first variant"))]
    async fn duplicate_product_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The group's id.")] id: ProductGroupId,
        input: DuplicateGroup,
    ) -> Result<Product, Error> {
        scope.clients.products.duplicate_group(caller, id, input).await.map(Product::from)
    }

    /// Deletes a product with all its variants (CATALOGUE_WRITE). Orders keep their lines; its SKUs and slug become
    /// free.
    #[mutation(ProductsClient::DELETE_GROUP, returns(deleted_count = "Number of variants that were deleted"))]
    async fn delete_product_group(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The group's id.")] id: ProductGroupId,
    ) -> Result<usize, Error> {
        scope.clients.products.delete_group(caller, id).await.map(|affected| affected.count)
    }
}
