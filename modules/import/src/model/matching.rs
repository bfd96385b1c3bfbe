//! Matching of a file's products and variants with the shop's.

use std::collections::{HashMap, HashSet};

use catalogue_files::{self as file, Format};
use domain::{ProductGroupId, ProductId};
use products_client::Product;

use super::plan::Rules;
use super::snapshot::{KnownId, ShopProduct, SkuOwner, Snapshot};

/// The part of the shop that a product of the file updates.
#[derive(Debug, Clone, Copy)]
pub enum Target<'a> {
    New,
    Product(&'a ShopProduct),
    /// Only this variant's own fields: the row does not describe the product that the variant belongs to.
    Variant(&'a ShopProduct, &'a Product),
}

/// Shop products that earlier lines update. Two descriptions of one product would undo each other on every import.
#[derive(Debug, Default)]
pub struct Claims(HashMap<ProductGroupId, Claim>);

#[derive(Debug, Clone, Copy)]
struct Claim {
    line: u32,
    is_shared: bool,
}

impl Claims {
    /// Errors: the line that already updates the target. Claiming again for the same line succeeds.
    fn claim(&mut self, target: Target<'_>, line: u32) -> Result<(), u32> {
        let (shop, is_shared) = match target {
            Target::New => return Ok(()),
            Target::Product(shop) => (shop, false),
            Target::Variant(shop, _) => (shop, true),
        };
        let first = *self.0.entry(shop.group.id).or_insert(Claim { line, is_shared });
        if first.line == line || (first.is_shared && is_shared) { Ok(()) } else { Err(first.line) }
    }
}

/// Whether a product is a row of a plain list: no handle and no options.
pub fn is_single_row(product: &file::Product) -> bool {
    let has_no_options = |variant: &file::Variant| variant.options.as_ref().is_none_or(Vec::is_empty);
    product.handle.is_none() && matches!(product.variants.as_slice(), [only] if has_no_options(only))
}

/// Drops a WooCommerce slug that another product has, because there the id is the key.
pub fn drop_taken_handle(product: &mut file::Product, snapshot: &Snapshot) {
    let Some(source) = &product.source else { return };
    let is_own =
        |owner: &ProductGroupId| snapshot.sources.get(&source.id).into_iter().flatten().any(|(_, id)| id == owner);
    product.handle.take_if(|handle| snapshot.slugs.get(handle.as_str()).is_some_and(|owner| !is_own(owner)));
}

/// Finds the target, unless it is `known`, and claims it: by handle or source, else by SKU, else by source id and name.
///
/// Errors: why the product is refused.
pub fn target<'a>(
    product: &file::Product,
    known: Option<&'a ShopProduct>,
    snapshot: &'a Snapshot,
    rules: &Rules,
    claims: &mut Claims,
) -> Result<Target<'a>, String> {
    let by_handle = product.handle.as_ref().and_then(|handle| snapshot.products.get(snapshot.slugs.get(handle)?));
    let with_source_id = || {
        let known = product.source.as_ref().and_then(|source| snapshot.sources.get(&source.id));
        known.into_iter().flatten().filter_map(|(source, id)| Some((source, snapshot.products.get(id)?)))
    };
    let has_same_name = |shop: &&ShopProduct| product.name.as_deref().is_none_or(|name| name == shop.title());
    let with_source = || with_source_id().filter(|(source, _)| Some(*source) == product.source.as_ref());
    let by_source = with_source().map(|(_, shop)| shop).find(has_same_name).or_else(|| {
        with_source().find(|(source, shop)| source.sku.is_some() || resembles(product, shop)).map(|(_, shop)| shop)
    });
    let by_key = known.or(by_handle).or(by_source);
    let target = match by_key {
        Some(shop) => Target::Product(shop),
        None => {
            check_namesakes(product, snapshot, rules)?;
            let by_name = with_source_id().find(|(_, shop)| product.name.as_deref() == Some(shop.title()));
            by_sku(product, snapshot, rules).or(by_name.map(|(_, shop)| Target::Product(shop))).unwrap_or(Target::New)
        }
    };
    match claims.claim(target, product.line) {
        Ok(()) => Ok(target),
        Err(_) if by_key.is_none() && has_own_key(product, rules) => Ok(Target::New),
        Err(line) => Err(format!("Line {line} already updates the product that has this SKU.")),
    }
}

/// Whether two products share a word of their names, a price, an image or their description. Without a SKU, that tells
/// a renamed product from another shop's product that has the same id.
fn resembles(product: &file::Product, shop: &ShopProduct) -> bool {
    let words = |name: &str| -> HashSet<String> {
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| word.len() > 2).map(str::to_lowercase).collect()
    };
    let prices: HashSet<_> = product.variants.iter().filter_map(|row| Some(row.price?.decimal())).collect();
    let description = product.description.value();
    !words(product.name.as_deref().unwrap_or_default()).is_disjoint(&words(shop.title()))
        || product.images.iter().flatten().any(|image| shop.gallery().contains(image))
        || shop.variants.iter().any(|variant| {
            prices.contains(&variant.price.decimal())
                || (description.is_some() && variant.description.as_ref() == description)
        })
}

/// Whether a handle or source identifies the product, so that its SKUs may repeat those of other products.
pub fn has_own_key(product: &file::Product, rules: &Rules) -> bool {
    product.source.is_some() || (product.handle.is_some() && rules.format != Format::Prost)
}

/// The SKU that an equal second row gets, given a generated one.
fn namesake(sku: &str) -> String {
    format!("{sku}-2")
}

/// The SKU that the row got if an earlier import did not have or recognise its own.
fn former_sku(product: &file::Product, row: &file::Variant) -> Option<String> {
    let name = product.name.as_ref().filter(|_| product.source.is_some() && !row.sku_generated)?;
    Some(file::generated_sku(name, row))
}

/// A SKU such as `007` with the apostrophe that release 0.2.0 imported as part of it.
fn escaped_sku(row: &file::Variant) -> Option<String> {
    file::is_number_like(&row.sku).then(|| format!("'{}", row.sku))
}

/// All SKUs that matching looks up for a product.
pub fn skus(product: &file::Product) -> Vec<String> {
    let mut skus = Vec::new();
    for row in &product.variants {
        let former = former_sku(product, row);
        skus.extend(former.iter().chain(row.sku_generated.then_some(&row.sku)).map(|sku| namesake(sku)));
        skus.extend(former.into_iter().chain(escaped_sku(row)).chain([row.sku.clone()]));
    }
    skus
}

/// Products with equal names and neither SKU nor known id are told apart only by their order, so a file needs them all.
fn check_namesakes(product: &file::Product, snapshot: &Snapshot, rules: &Rules) -> Result<(), String> {
    let is_ambiguous = |row: &file::Variant| {
        let is_identified = |owner: &SkuOwner| product.source.is_some() && snapshot.source_of(owner.id).is_some();
        row.sku_generated
            && snapshot.skus.get(&row.sku).is_some_and(|owner| !is_identified(owner))
            && snapshot.skus.contains_key(&namesake(&row.sku))
            && !rules.generated_skus.contains(&namesake(&row.sku))
    };
    if product.handle.is_none() && product.variants.iter().any(is_ambiguous) {
        return Err("Several products were imported with this name and no SKU of their own. Import them together, or \
                    add the SKU that this one has in the shop."
            .to_owned());
    }
    Ok(())
}

fn by_sku<'a>(product: &file::Product, snapshot: &'a Snapshot, rules: &Rules) -> Option<Target<'a>> {
    let former_owner = |variant: &file::Variant| {
        let sku = former_sku(product, variant)?;
        let is_unique = !rules.generated_skus.contains(&sku) && !snapshot.skus.contains_key(&namesake(&sku));
        snapshot.skus.get(&sku).filter(|owner| is_unique && snapshot.source_of(owner.id).is_none())
    };
    product.variants.iter().find_map(|variant| {
        let owner = snapshot.skus.get(&variant.sku).or_else(|| snapshot.skus.get(&escaped_sku(variant)?));
        let owner = owner.or_else(|| former_owner(variant))?;
        let shop = snapshot.products.get(&owner.group_id)?;
        let existing = shop.variants.iter().find(|existing| existing.id == owner.id)?;
        if is_single_row(product) && !existing.options.is_empty() {
            return Some(Target::Variant(shop, existing));
        }
        let last_handle = snapshot.last_imports.get(&owner.id).and_then(|last| last.handle.as_ref());
        let had_another_handle = last_handle.is_some_and(|last| Some(last) != product.handle.as_ref());
        // A written SKU follows a product that was created again under a new id; a generated one only shows the name.
        let has_another_source =
            product.source.as_ref().zip(snapshot.source_of(owner.id)).is_some_and(|(now, last)| {
                now.id != last.id && (variant.sku_generated || rules.sources.contains(last))
            });
        let is_another_product = has_another_source
            || (product.handle.is_some()
                && (rules.handles.contains(&shop.group.slug) || (has_own_key(product, rules) && had_another_handle)));
        (!is_another_product).then_some(Target::Product(shop))
    })
}

/// The value of Shopify's option "Title", if that is all that a product's only row has. It offers no choice.
pub fn placeholder<'a>(product: &'a file::Product, rules: &Rules) -> Option<&'a str> {
    let [only] = product.variants.as_slice() else { return None };
    let [option] = only.options.as_deref()? else { return None };
    (rules.format == Format::Shopify && option.name == "Title").then_some(option.value.as_str())
}

type Lookup<'f, 'a> = &'f dyn Fn(&file::Variant) -> Option<&'a Product>;

/// The existing variant for each of the file's.
pub fn variants<'a>(
    product: &file::Product,
    existing: &'a [Product],
    snapshot: &Snapshot,
    rules: &Rules,
) -> Vec<Option<&'a Product>> {
    let variants = &product.variants;
    let source_id = |one: &Product| {
        let is_same_source = snapshot.source_of(one.id)?.id == product.source.as_ref()?.id;
        snapshot.last_imports.get(&one.id)?.source_variant_id.as_ref().filter(|_| is_same_source)
    };
    let by_source: HashMap<&String, &Product> =
        existing.iter().filter_map(|one| Some((source_id(one)?, one))).collect();
    let find_by_source = |variant: &file::Variant| {
        let id = variant.source_id.as_ref()?;
        // A variation that has become a variant per value keeps its variant for the first.
        by_source.get(id).or_else(|| by_source.get(&super::withdrawal::row_id(id).to_owned())).copied()
    };
    let by_sku: HashMap<&str, &Product> = existing.iter().map(|one| (one.sku.as_str(), one)).collect();
    let values = |one: &'a Product| one.options.iter().map(|option| option.value.as_str()).collect();
    let by_values: HashMap<Vec<&str>, &Product> = existing.iter().map(|one| (values(one), one)).collect();
    let find_by_sku = |variant: &file::Variant| by_sku.get(variant.sku.as_str()).copied();
    let find_by_values = |variant: &file::Variant| {
        let values: Vec<&str> = variant.options.iter().flatten().map(|option| option.value.as_str()).collect();
        let without_options = || placeholder(product, rules).and(by_values.get(&Vec::new()));
        by_values.get(&values).or_else(without_options).copied()
    };
    // Which of several rows keeps a repeated SKU depends on their order, so there the options are the better key.
    let passes: [Lookup<'_, 'a>; 3] = if variants.iter().any(|variant| variant.sku_generated) {
        [&find_by_values, &find_by_source, &find_by_sku]
    } else {
        [&find_by_sku, &find_by_values, &find_by_source]
    };
    let (mut matches, mut used) = (vec![None; variants.len()], HashSet::new());
    for find in passes {
        for (variant, slot) in variants.iter().zip(&mut matches).filter(|(_, slot)| slot.is_none()) {
            *slot = find(variant).filter(|found| used.insert(found.id));
        }
    }
    matches
}

/// The origin of a row, according to the `id` column of Prost's format.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// It has no id, or the id of its variant.
    ThisShop,
    /// It comes from another shop, so its version means nothing here.
    OtherShop,
}

/// Checks the `id` precondition. Errors: why the row is refused.
pub fn origin(variant: &file::Variant, existing: Option<&Product>, snapshot: &Snapshot) -> Result<Origin, String> {
    let Some(id) = &variant.id else { return Ok(Origin::ThisShop) };
    let known = id.parse::<ProductId>().ok().and_then(|id| Some((id, snapshot.ids.get(&id)?)));
    match known {
        None => Ok(Origin::OtherShop),
        Some((_, KnownId::Deleted)) => {
            Err("This product has been deleted since the export. Clear the id to create it again.".to_owned())
        }
        Some((_, KnownId::Existing(sku))) if *sku != variant.sku && Some(sku) != escaped_sku(variant).as_ref() => {
            Err(format!(
                "The product with this id has the SKU \"{sku}\". Use that SKU, or clear the id to create a new product."
            ))
        }
        Some((id, KnownId::Existing(_))) if existing.is_some_and(|existing| existing.id == id) => Ok(Origin::ThisShop),
        Some((_, KnownId::Existing(_))) => Err("An import cannot move a variant to another product.".to_owned()),
    }
}
