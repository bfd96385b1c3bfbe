//! Mutations that change all variants of one or several product groups.

use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::catalogue::groups::ProductGroup;
use gateway_shop::catalogue::types::Product;
use gateway_shop::integrations::metadata::{MetadataInput, changes};
use gateway_shop::scope::Scope;
use graphql::{Context, Decimal, ID, InputObject, MaybeUndefined, Object, Result};
use products_client::{
    BulkUpdate, DuplicateGroup, GroupsApi, ImageAlt, OptionChange, ProductsClient, Swatch, UpdateGroup,
};
use service::Error;

use crate::catalogue::details::{category_ids, replaced_list};

/// Changes to a group and all its variants. Fields that are left out keep their value; null clears it.
#[derive(Debug, InputObject)]
pub struct UpdateProductGroupInput {
    /// The group's id.
    id: ID,
    /// The product's name without options, 1 to 255 characters.
    name: Option<String>,
    /// Unique name for URLs: lower-case letters, digits and hyphens. A change adds a redirect.
    slug: Option<String>,
    /// Plain description, up to 50,000 characters. Changing it alone removes the formatted one.
    description: MaybeUndefined<String>,
    /// Formatted description, up to 100,000 characters. It is sanitised, and its text becomes the description unless that
    /// is given.
    description_html: MaybeUndefined<String>,
    /// Brand or vendor, up to 255 characters.
    brand: MaybeUndefined<String>,
    /// The manufacturer's name and contact details, as plain text of up to 2,000 characters.
    manufacturer: MaybeUndefined<String>,
    /// Warnings and safety information, as plain text of up to 10,000 characters.
    safety_information: MaybeUndefined<String>,
    /// The page title for search engines, up to 255 characters.
    seo_title: MaybeUndefined<String>,
    /// The page description for search engines, up to 1,000 characters.
    seo_description: MaybeUndefined<String>,
    /// The complete new list of up to 250 alt texts.
    image_alts: MaybeUndefined<Vec<ImageAlt>>,
    /// The complete new list of up to 250 swatches.
    swatches: MaybeUndefined<Vec<Swatch>>,
    /// Up to 250 tags for search and filters.
    tags: Option<Vec<String>>,
    /// Up to 50 categories, the main one first.
    category_ids: Option<Vec<ID>>,
    /// The gallery, up to 250 images. A variant keeps an image of its own unless that is removed from the gallery.
    images: Option<Vec<String>>,
    /// true unpublishes all variants; false publishes them.
    draft: Option<bool>,
    /// An unlisted product sells by its link, and is in no list, search, sitemap or feed.
    unlisted: Option<bool>,
    /// True excludes all variants from returns in later orders, unless they are damaged, wrong or not as described.
    final_sale: Option<bool>,
    /// The quantities of each variant that a shopper can order. Drafts and order edits are exempt.
    quantity_rule: MaybeUndefined<QuantityRuleInput>,
    /// The complete new list of up to 24 hand-picked related product groups.
    related_ids: MaybeUndefined<Vec<ID>>,
    /// Changes to the public metadata of every variant, such as custom fields. Other keys keep their values.
    metadata: Option<Vec<MetadataInput>>,
    /// The complete new list of up to 3 options: adds, renames, reorders and removes them.
    options: Option<Vec<GroupOptionInput>>,
    /// The version that was read. If it has changed since, nothing is written and the userError is PRODUCT_CHANGED.
    expected_version: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The quantities that a shopper can order. Each number is from 1 to 999, and a multiple of the step.
#[derive(Debug, InputObject)]
pub struct QuantityRuleInput {
    /// The smallest quantity. Default: the step.
    min: Option<i32>,
    /// The largest quantity in one order. Default: none.
    max: Option<i32>,
    /// Quantities must be multiples of this. Default: 1.
    step: Option<i32>,
}

impl QuantityRuleInput {
    /// A negative number becomes too large, which the service refuses.
    fn rule(self) -> domain::QuantityRule {
        let [min, max, step] = [self.min, self.max, self.step].map(|number| number.map(i32::cast_unsigned));
        domain::QuantityRule { min: min.or(step).unwrap_or(1), max, step: step.unwrap_or(1) }
    }
}

/// An option that a product group keeps, renames or gains.
#[derive(Debug, InputObject)]
pub struct GroupOptionInput {
    /// The option's new name.
    name: String,
    /// The option's current name, if it is being renamed.
    previous_name: Option<String>,
    /// For a new option: the value of the existing variants.
    value: Option<String>,
}

impl UpdateProductGroupInput {
    fn change(self) -> Result<UpdateGroup, Error> {
        let option = |GroupOptionInput { name, previous_name, value }| OptionChange { name, previous_name, value };
        Ok(UpdateGroup {
            name: self.name,
            slug: self.slug,
            description: self.description.into(),
            description_html: self.description_html.into(),
            brand: self.brand.into(),
            manufacturer: self.manufacturer.into(),
            safety_information: self.safety_information.into(),
            seo_title: self.seo_title.into(),
            seo_description: self.seo_description.into(),
            image_alts: replaced_list(self.image_alts),
            swatches: replaced_list(self.swatches),
            tags: self.tags,
            metadata: changes(self.metadata),
            category_ids: category_ids(self.category_ids.as_deref())?,
            images: self.images,
            inputs: None,
            draft: self.draft,
            unlisted: self.unlisted,
            final_sale: self.final_sale,
            quantity_rule: self.quantity_rule.map_value(QuantityRuleInput::rule).into(),
            related_ids: replaced_list(self.related_ids)
                .map(|ids| ids.iter().map(|id| id_of(id, "related_ids")).collect())
                .transpose()?,
            options: self.options.map(|options| options.into_iter().map(option).collect()),
            expected_version: self.expected_version.map(i64::from),
        })
    }
}

/// One change to all variants of several product groups.
#[derive(Debug, InputObject)]
pub struct UpdateProductsInput {
    /// The groups: 1 to 100, with at most 5,000 variants in total.
    group_ids: Vec<ID>,
    /// true unpublishes the variants; false publishes them.
    draft: Option<bool>,
    /// The new price. Use this or priceChangePercent.
    price: Option<MoneyInput>,
    /// From -100 to 1000: "-10" lowers prices by 10 %. Results are rounded half up.
    price_change_percent: Option<Decimal>,
    /// A category to add.
    add_category_id: Option<ID>,
    /// A category to remove.
    remove_category_id: Option<ID>,
    /// Tags to add. A product has at most 250.
    add_tags: Option<Vec<String>>,
    /// Tags to remove, ignoring case.
    remove_tags: Option<Vec<String>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

impl UpdateProductsInput {
    fn change(self) -> Result<BulkUpdate, Error> {
        Ok(BulkUpdate {
            group_ids: self.group_ids.iter().map(|id| id_of(id, "group_ids")).collect::<Result<_, _>>()?,
            draft: self.draft,
            price: self.price.map(|price| price.money("price")).transpose()?,
            price_change_percent: self.price_change_percent.map(|percent| percent.0),
            add_category_id: self.add_category_id.map(|id| id_of(&id, "add_category_id")).transpose()?,
            remove_category_id: self.remove_category_id.map(|id| id_of(&id, "remove_category_id")).transpose()?,
            add_tags: self.add_tags,
            remove_tags: self.remove_tags,
        })
    }
}

/// The product group to duplicate.
#[derive(Debug, InputObject)]
pub struct DuplicateProductGroupInput {
    /// The group's id.
    id: ID,
    /// The duplicate's name without options, 1 to 255 characters.
    name: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// The product group to delete.
#[derive(Debug, InputObject)]
pub struct DeleteProductGroupInput {
    /// The group's id.
    id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `updateProductGroup`.
    UpdateProductGroupPayload {
        /// The group after the change; null if there are userErrors.
        group: ProductGroup
    }
}

payload! {
    /// The result of `updateProducts`.
    UpdateProductsPayload {
        /// Number of variants that changed; null if there are userErrors.
        changed_count: usize
    }
}

payload! {
    /// The result of `deleteProductGroup`.
    DeleteProductGroupPayload {
        /// Number of variants that were deleted; null if there are userErrors.
        deleted_count: usize
    }
}

payload! {
    /// The result of `duplicateProductGroup`.
    DuplicateProductGroupPayload {
        /// The duplicate's first variant; null if there are userErrors.
        product: Product
    }
}

/// Mutations of product groups.
#[derive(Default)]
pub struct GroupMutations;

#[Object]
impl GroupMutations {
    /// Changes a product and all its variants in one transaction (CATALOGUE_WRITE).
    async fn update_product_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The changes.")] input: UpdateProductGroupInput,
    ) -> Result<UpdateProductGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_GROUP, input.idempotency_key.as_deref())?;
            let changes_rule = !input.quantity_rule.is_undefined();
            let group = scope.clients.products.update_group(&caller, id_of(&input.id, "id")?, input.change()?).await?;
            if changes_rule {
                super::product_inputs::apply_to_carts(scope, group.id).await;
            }
            Ok::<_, Error>(group)
        };
        UpdateProductGroupPayload::new(update.await.map(ProductGroup::from))
    }

    /// Publishes, reprices or recategorises all variants of several products in one transaction (CATALOGUE_WRITE).
    async fn update_products(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The products and the change.")] input: UpdateProductsInput,
    ) -> Result<UpdateProductsPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_IN_BULK, input.idempotency_key.as_deref())?;
            scope.clients.products.update_in_bulk(&caller, input.change()?).await
        };
        UpdateProductsPayload::new(update.await.map(|affected| affected.count))
    }

    /// Duplicates a product and all its variants as a draft (CATALOGUE_WRITE). The duplicate gets new SKUs, and no
    /// stock, barcodes, private metadata or texts for search engines.
    async fn duplicate_product_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product and the new name.")] input: DuplicateProductGroupInput,
    ) -> Result<DuplicateProductGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let duplicate = async {
            let caller = scope.caller_for(ProductsClient::DUPLICATE_GROUP, input.idempotency_key.as_deref())?;
            let id = id_of(&input.id, "id")?;
            scope.clients.products.duplicate_group(&caller, id, DuplicateGroup { name: input.name }).await
        };
        DuplicateProductGroupPayload::new(duplicate.await.map(Product::from))
    }

    /// Deletes a product with all its variants (CATALOGUE_WRITE). Orders keep their lines; its SKUs and slug become
    /// free.
    async fn delete_product_group(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product.")] input: DeleteProductGroupInput,
    ) -> Result<DeleteProductGroupPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_GROUP, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_group(&caller, id_of(&input.id, "id")?).await
        };
        DeleteProductGroupPayload::new(delete.await.map(|affected| affected.count))
    }
}
