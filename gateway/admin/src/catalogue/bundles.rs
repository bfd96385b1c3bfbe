//! The mutation that sets the contents of a bundle.

use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::catalogue::types::Product;
use gateway_shop::scope::Scope;
use graphql::{Context, ID, InputObject, Object, Result};
use products_client::ProductsClient;
use products_client::bundles::{BundlesApi, NewComponent, SetBundle};

use crate::stock::on_hand::{ProductQuantityInput, quantities};

/// Input for `setBundle`.
#[derive(InputObject)]
pub struct SetBundleInput {
    /// The id of the variant that is sold as the bundle.
    product_id: ID,
    /// Up to 30 variants in the order in which they are shown, with 1 to 999 units each. A repeated variant adds up. None
    /// can be a bundle, a download or a gift card. An empty list makes the bundle an ordinary variant with no stock.
    components: Vec<ProductQuantityInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `setBundle`.
    SetBundlePayload {
        /// The variant after the change; null if there are userErrors.
        product: Product
    }
}

/// Mutations of bundles.
#[derive(Default)]
pub struct BundleMutations;

#[Object]
impl BundleMutations {
    /// Sets the contents of a bundle (CATALOGUE_WRITE). It keeps its price, and loses its own stock: a sale takes that of
    /// its components. Earlier orders keep the contents that they bought.
    async fn set_bundle(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The variant and its contents.")] input: SetBundleInput,
    ) -> Result<SetBundlePayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(ProductsClient::SET_BUNDLE, input.idempotency_key.as_deref())?;
            let id = id_of(&input.product_id, "product_id")?;
            let units = quantities(&input.components, "components")?.into_iter();
            let components =
                units.map(|it| NewComponent { product_id: it.product_id, quantity: it.quantity }).collect();
            scope.clients.products.set_bundle(&caller, id, SetBundle { components }).await
        };
        SetBundlePayload::new(set.await.map(Product::from))
    }
}
