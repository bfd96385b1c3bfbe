//! Product groups: their type and their query.

use std::sync::Arc;

use events::Money;
use futures_util::future::try_join_all;
use gateway_core::errors::{fault, found, or_null};
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use products_client::GroupsApi;
use service::Error;

use crate::catalogue::details::label;
use crate::catalogue::offers::{self, ProductOffer};
use crate::catalogue::product_inputs::ShopperInput;
use crate::catalogue::types::Product;
use crate::scope::Scope;

/// A product with all its variants. Cheap to clone.
#[derive(Debug, Clone)]
pub struct ProductGroup(Arc<products_client::ProductGroup>);

impl From<products_client::ProductGroup> for ProductGroup {
    fn from(group: products_client::ProductGroup) -> Self {
        Self(Arc::new(group))
    }
}

/// A product with all its variants. A simple product has one variant and no options. Drafts are listed and counted only
/// with CATALOGUE_READ.
#[Object]
impl ProductGroup {
    /// The group's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The product's name, without options.
    fn name(&self) -> &str {
        &self.0.name
    }

    /// Unique name for URLs.
    fn slug(&self) -> &str {
        &self.0.slug
    }

    /// The description as sanitised HTML; null if there is only the plain text of Product.description.
    fn description_html(&self) -> Option<&str> {
        self.0.description_html.as_deref()
    }

    /// The manufacturer's name and contact details, as plain text with line breaks.
    fn manufacturer(&self) -> Option<&str> {
        self.0.manufacturer.as_deref()
    }

    /// Warnings and safety information, as plain text with line breaks.
    fn safety_information(&self) -> Option<&str> {
        self.0.safety_information.as_deref()
    }

    /// The page title for search engines; null if the name is used.
    fn seo_title(&self) -> Option<&str> {
        self.0.seo_title.as_deref()
    }

    /// The page description for search engines; null if the description is used.
    fn seo_description(&self) -> Option<&str> {
        self.0.seo_description.as_deref()
    }

    /// The alt texts of those images that have one.
    fn image_alts(&self) -> Vec<ImageAlt> {
        self.0.image_alts.iter().cloned().map(|image| ImageAlt { url: image.url, alt: image.alt }).collect()
    }

    /// The colours of those option values that were given one.
    fn swatches(&self) -> Vec<Swatch> {
        self.0.swatches.iter().cloned().map(|swatch| Swatch { value: swatch.value, color: swatch.color }).collect()
    }

    /// The hand-picked related products, in order. Empty for shoppers, who read Product.related.
    #[graphql(complexity = "child_complexity.saturating_mul(24).saturating_add(1)")]
    async fn related_groups(&self, ctx: &Context<'_>) -> Result<Vec<ProductGroup>> {
        let scope = Scope::of_catalogue(ctx);
        let loads = self.0.related_ids.iter().map(|id| scope.loaders.group(&scope.caller, *id));
        Ok(try_join_all(loads).await.map_err(fault)?.into_iter().flatten().collect())
    }

    /// The gallery: paths on this server, or https URLs.
    fn images(&self) -> &[String] {
        &self.0.images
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

    /// The inputs that shoppers fill in, such as an engraving.
    fn inputs(&self) -> Vec<ShopperInput> {
        self.0.inputs.iter().cloned().map(ShopperInput::from).collect()
    }

    /// The summary of the published reviews; null while reviews are off.
    fn rating(&self) -> Option<ProductRating> {
        self.0.rating.map(|rating| ProductRating { average: rating.average, count: rating.count })
    }

    /// Number of variants.
    fn variant_count(&self) -> i32 {
        self.0.variant_count
    }

    /// Number of variants that are drafts; 0 for shoppers.
    fn draft_count(&self) -> i32 {
        self.0.draft_count
    }

    /// The price of the cheapest variant.
    fn min_price(&self) -> Money {
        self.0.min_price
    }

    /// The price of the most expensive variant.
    fn max_price(&self) -> Money {
        self.0.max_price
    }

    /// Whether any variant can be bought now.
    fn in_stock(&self) -> bool {
        self.0.in_stock
    }

    /// Total stock of the variants whose stock is counted; null if all are untracked.
    fn stock_quantity(&self) -> Option<i32> {
        self.0.stock_quantity
    }

    /// Increases with every change to the group as a whole; for updateProductGroup's expectedVersion.
    fn version(&self) -> Result<i32> {
        Ok(i32::try_from(self.0.version)?)
    }

    /// All variants, oldest first; up to 2,048.
    // The estimate is for a typical product, so that a full page of them passes. The meter counts the real number.
    #[graphql(complexity = "child_complexity.saturating_mul(3).saturating_add(1)")]
    async fn variants(&self, ctx: &Context<'_>) -> Result<Vec<Product>> {
        let scope = Scope::of_catalogue(ctx);
        scope.loaders.variants(&scope.caller, self.0.id).await.map_err(fault)
    }
}

/// The summary of a product's published reviews. A live shop leaves out those of test orders.
#[derive(SimpleObject)]
pub struct ProductRating {
    /// The mean number of stars, from 1 to 5 with two decimal places; null without reviews.
    average: Option<f64>,
    /// Number of reviews.
    count: i32,
}

/// The alt text of a product image.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "ImageAltInput")]
pub struct ImageAlt {
    /// The image's address, as the product has it.
    pub url: String,
    /// Describes the image, in up to 512 characters.
    pub alt: String,
}

/// The colour of an option value.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "SwatchInput")]
pub struct Swatch {
    /// The option value, such as Navy.
    pub value: String,
    /// The colour, as #rrggbb.
    pub color: String,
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
