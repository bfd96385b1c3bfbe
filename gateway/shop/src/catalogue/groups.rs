//! Product groups: their type and their query.

use std::sync::Arc;

use futures_util::future::try_join_all;
use gateway_core::errors::{fault, found, or_null};
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use products_client::GroupsApi;
use service::Error;

use crate::catalogue::details::label;
use crate::catalogue::offers::{self, ProductOffer};
use crate::catalogue::product_inputs::ShopperInput;
use crate::catalogue::types::Product;
use crate::scope::Scope;

/// A product with all its variants. A simple product has one variant and no options. Drafts are listed and counted only
/// with CATALOGUE_READ.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct ProductGroup(#[graphql(flatten)] Arc<products_client::ProductGroup>);

impl From<products_client::ProductGroup> for ProductGroup {
    fn from(group: products_client::ProductGroup) -> Self {
        Self(Arc::new(group))
    }
}

#[ComplexObject]
impl ProductGroup {
    /// The inputs that shoppers fill in, such as an engraving.
    fn inputs(&self) -> Vec<ShopperInput> {
        self.0.inputs.iter().cloned().map(ShopperInput::from).collect()
    }

    /// The hand-picked related products, in order. Empty for shoppers, who read Product.related.
    #[graphql(complexity = "child_complexity.saturating_mul(24).saturating_add(1)")]
    async fn related_groups(&self, ctx: &Context<'_>) -> Result<Vec<ProductGroup>> {
        let scope = Scope::of_catalogue(ctx);
        let loads = self.0.related_ids.iter().map(|id| scope.loaders.group(&scope.caller, *id));
        Ok(try_join_all(loads).await.map_err(fault)?.into_iter().flatten().collect())
    }

    /// The options with their values; empty for a simple product.
    fn options(&self) -> Vec<GroupOption> {
        let options = self.0.options.iter().cloned();
        let labels = &self.0.option_labels;
        options
            .map(|option| GroupOption {
                label: label(labels, &option.name),
                value_labels: option.values.iter().map(|value| label(labels, value)).collect(),
                name: option.name,
                values: option.values,
            })
            .collect()
    }

    /// All variants, oldest first; up to 2,048.
    // The estimate is for a typical product, so that a full page of them passes. The meter counts the real number.
    #[graphql(complexity = "child_complexity.saturating_mul(3).saturating_add(1)")]
    async fn variants(&self, ctx: &Context<'_>) -> Result<Vec<Product>> {
        let scope = Scope::of_catalogue(ctx);
        scope.loaders.variants(&scope.caller, self.0.id).await.map_err(fault)
    }
}

/// An option of a product group.
#[derive(SimpleObject)]
pub struct GroupOption {
    /// Its name, such as Size.
    name: String,
    /// The values in use, in the order of the variants.
    values: Vec<String>,
    /// The option's name in the request's language.
    label: String,
    /// The values in the request's language, in the same order.
    value_labels: Vec<String>,
}

/// Queries about product groups.
#[derive(Default)]
pub struct GroupQueries;

#[Object]
impl GroupQueries {
    /// A product with all its variants, by id or by slug; null if there is none. Drafts need CATALOGUE_READ.
    async fn product_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The group's id.")] id: Option<ID>,
        #[graphql(desc = "The group's slug.")] slug: Option<String>,
    ) -> Option<ProductGroup> {
        let scope = Scope::of(ctx);
        match (id, slug) {
            (Some(id), None) => or_null(ctx, scope.loaders.group(&scope.caller, id.parse().ok()?).await).flatten(),
            (None, Some(slug)) => {
                found(ctx, scope.clients.products.group_by_slug(&scope.caller, &slug).await).map(ProductGroup::from)
            }
            (Some(_), Some(_)) | (None, None) => {
                or_null(ctx, Err(Error::unprocessable("validation_failed", "give either id or slug")))
            }
        }
    }

    /// The prices with added tax and the backorder dates of a product's variants, as in the product feed, and their shipping.
    #[graphql(complexity = "child_complexity.saturating_mul(150).saturating_add(10)")]
    async fn product_offers(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product group's id.")] group_id: ID,
        #[graphql(
            desc = "The country for tax and shipping, e.g. AT; by default Prost-Country's, or else the seller's."
        )]
        country_code: Option<String>,
    ) -> Option<Vec<ProductOffer>> {
        found(ctx, offers::of_group(ctx, group_id.parse().ok()?, country_code).await)
    }
}
