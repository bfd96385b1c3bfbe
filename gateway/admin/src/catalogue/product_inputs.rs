//! The mutation that sets the inputs of a product.

use cart_client::metadata::{CartMetadataApi, RefreshProducts};
use domain::{ProductGroupId, ProductInput};
use gateway_macros::mutations;
use gateway_shop::catalogue::groups::ProductGroup;
use gateway_shop::scope::Scope;
use products_client::{GroupsApi, ProductsClient, UpdateGroup};
use service::{Caller, Error};

/// Makes a product's changed purchase rules hold for the very next change to a cart.
pub async fn apply_to_carts(scope: &Scope, id: ProductGroupId) {
    let refresh = async {
        let product_ids = scope.clients.products.variants(&scope.caller, id).await?.iter().map(|it| it.id).collect();
        scope.clients.cart.refresh_purchase_rules(&scope.caller, RefreshProducts { product_ids }).await
    };
    if let Err(error) = refresh.await {
        tracing::warn!(%error, "could not refresh a product's purchase rules; carts get them with its events");
    }
}

/// Mutations of products' inputs.
#[derive(Default)]
pub struct InputMutations;

#[mutations]
impl InputMutations {
    /// Replaces the inputs that shoppers fill in for all variants of a product (CATALOGUE_WRITE). Orders keep theirs.
    #[mutation(ProductsClient::UPDATE_GROUP, returns(group = "The group after the change"))]
    async fn set_product_inputs(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The product group's id.")] group_id: ProductGroupId,
        #[graphql(desc = "The complete new list of up to 20 inputs.")] inputs: Vec<ProductInput>,
    ) -> Result<ProductGroup, Error> {
        let without_free =
            |input: ProductInput| ProductInput { surcharge: input.surcharge.filter(|it| !it.is_zero()), ..input };
        let change =
            UpdateGroup { inputs: Some(inputs.into_iter().map(without_free).collect()), ..UpdateGroup::default() };
        let group = scope.clients.products.update_group(caller, group_id, change).await?;
        apply_to_carts(scope, group_id).await;
        Ok(group.into())
    }
}
