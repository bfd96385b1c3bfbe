//! Mutations of shipping methods.

use cart_client::CartClient;
use cart_client::shipping::{CreateShippingMethod, ShippingApi, ShippingMethod, UpdateShippingMethod};
use domain::ShippingMethodId;
use gateway_macros::mutations;
use gateway_shop::scope::Scope;
use service::{Caller, Error};

/// Shipping method mutations.
#[derive(Default)]
pub struct ShippingMutations;

#[mutations]
impl ShippingMutations {
    /// Adds a shipping method to an existing shipping zone (SETTINGS_WRITE). A zone has at most 20 methods. All limits
    /// are inclusive.
    #[mutation(CartClient::CREATE_SHIPPING_METHOD, returns(shipping_method = "The new method"))]
    async fn create_shipping_method(
        scope: &Scope,
        caller: &Caller,
        input: CreateShippingMethod,
    ) -> Result<ShippingMethod, Error> {
        scope.clients.cart.create_shipping_method(caller, input).await
    }

    /// Changes a shipping method (SETTINGS_WRITE). Orders keep the method as it was at checkout. An omitted field keeps
    /// its value, and null clears it.
    #[mutation(CartClient::UPDATE_SHIPPING_METHOD, returns(shipping_method = "The updated method"))]
    async fn update_shipping_method(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The method's id.")] id: ShippingMethodId,
        input: UpdateShippingMethod,
    ) -> Result<ShippingMethod, Error> {
        scope.clients.cart.update_shipping_method(caller, id, input).await
    }

    /// Deletes a shipping method (SETTINGS_WRITE). A zone's default method is deleted only with its zone.
    #[mutation(CartClient::DELETE_SHIPPING_METHOD)]
    async fn delete_shipping_method(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The method's id.")] id: ShippingMethodId,
    ) -> Result<(), Error> {
        scope.clients.cart.delete_shipping_method(caller, id).await.map(drop)
    }
}
