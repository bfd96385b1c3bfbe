//! Matching of a file's products and variants with the shop's.

use std::collections::{HashMap, HashSet};

use catalogue_files::{self as file, Format};
use events::{ProductGroupId, ProductId};
use products_client::Product;

use super::plan::Rules;
use super::snapshot::{KnownId, ShopProduct, Snapshot};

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

/// Finds the target by handle, else by SKU, and claims it. Errors: why the product is refused.
pub fn target<'a>(
    product: &file::Product,
    snapshot: &'a Snapshot,
    rules: &Rules,
    claims: &mut Claims,
) -> Result<Target<'a>, String> {
    let by_handle = product.handle.as_ref().and_then(|handle| snapshot.products.get(snapshot.slugs.get(handle)?));
    let target = by_handle.map(Target::Product).or_else(|| by_sku(product, snapshot, rules)).unwrap_or(Target::New);
    match claims.claim(target, product.line) {
        Ok(()) => Ok(target),
        Err(_) if by_handle.is_none() && is_keyed_by_handle(product, rules) => Ok(Target::New),
        Err(line) => Err(format!("Line {line} already updates the product that has this SKU.")),
    }
}

/// Whether the handle alone identifies the product, so that its SKUs may repeat those of other products.
pub fn is_keyed_by_handle(product: &file::Product, rules: &Rules) -> bool {
    product.handle.is_some() && rules.format != Format::Prost
}

fn by_sku<'a>(product: &file::Product, snapshot: &'a Snapshot, rules: &Rules) -> Option<Target<'a>> {
    product.variants.iter().find_map(|variant| {
        let owner = snapshot.skus.get(&variant.sku)?;
        let shop = snapshot.products.get(&owner.group_id)?;
        let existing = shop.variants.iter().find(|existing| existing.id == owner.id)?;
        if is_single_row(product) && !existing.options.is_empty() {
            return Some(Target::Variant(shop, existing));
        }
        let last_handle = snapshot.last_imports.get(&owner.id).and_then(|last| last.handle.as_ref());
        let had_another_handle = last_handle.is_some_and(|last| Some(last) != product.handle.as_ref());
        let is_another_product = (product.handle.is_some() && rules.handles.contains(&shop.group.slug))
            || (is_keyed_by_handle(product, rules) && had_another_handle);
        (!is_another_product).then_some(Target::Product(shop))
    })
}

type Lookup<'f, 'a> = &'f dyn Fn(&file::Variant) -> Option<&'a Product>;

/// The existing variant for each of the file's.
pub fn variants<'a>(variants: &[file::Variant], existing: &'a [Product]) -> Vec<Option<&'a Product>> {
    let by_sku: HashMap<&str, &Product> = existing.iter().map(|one| (one.sku.as_str(), one)).collect();
    let values = |one: &'a Product| one.options.iter().map(|option| option.value.as_str()).collect();
    let by_values: HashMap<Vec<&str>, &Product> = existing.iter().map(|one| (values(one), one)).collect();
    let find_by_sku = |variant: &file::Variant| by_sku.get(variant.sku.as_str()).copied();
    let find_by_values = |variant: &file::Variant| {
        let values: Vec<&str> = variant.options.iter().flatten().map(|option| option.value.as_str()).collect();
        by_values.get(&values).copied()
    };
    // Which of several rows keeps a repeated SKU depends on their order, so there the options are the better key.
    let passes: [Lookup<'_, 'a>; 2] = if variants.iter().any(|variant| variant.sku_generated) {
        [&find_by_values, &find_by_sku]
    } else {
        [&find_by_sku, &find_by_values]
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
        Some((_, KnownId::Existing(sku))) if *sku != variant.sku => Err(format!(
            "The product with this id has the SKU \"{sku}\". Use that SKU, or clear the id to create a new product."
        )),
        Some((id, KnownId::Existing(_))) if existing.is_some_and(|existing| existing.id == id) => Ok(Origin::ThisShop),
        Some((_, KnownId::Existing(_))) => Err("An import cannot move a variant to another product.".to_owned()),
    }
}
