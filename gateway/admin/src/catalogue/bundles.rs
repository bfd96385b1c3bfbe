//! The mutation that sets the contents of a bundle.

use domain::ProductId;
use gateway_macros::mutations;
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use products_client::ProductsClient;
use products_client::bundles::{BundlesApi, NewComponent, SetBundle};
use products_client::stockroom::ProductQuantity;
use service::{Caller, Error};

/// Mutations of bundles.
#[derive(Default)]
pub struct BundleMutations;

#[mutations]
impl BundleMutations {
    /// Sets the contents of a bundle (CATALOGUE_WRITE). It keeps its price, and loses its own stock: a sale takes that of
    /// its components. Earlier orders keep the contents that they bought.
    #[mutation(ProductsClient::SET_BUNDLE, returns(product = "The variant after the change"))]
    async fn set_bundle(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the variant that is sold as the bundle.")] product_id: ProductId,
        #[graphql(desc = "Up to 30 variants in the order in which they are shown, with 1 to 999 units each. A \
                             repeated variant adds up. None can be a bundle, a download or a gift card. An empty \
                             list makes the bundle an ordinary variant with no stock.")]
        components: Vec<ProductQuantity>,
    ) -> Result<Product, Error> {
        let component = |ProductQuantity { product_id, quantity }| NewComponent { product_id, quantity };
        let bundle = SetBundle { components: components.into_iter().map(component).collect() };
        scope.clients.products.set_bundle(caller, product_id, bundle).await.map(Product::from)
    }
}
