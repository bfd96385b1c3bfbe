//! Rules for creating, changing and deleting categories.

use catalogue_values::limits::CATEGORY_DEPTH;
use domain::CategoryId;
use products_client::{Category, CategoryRules, CreateCategory, UpdateCategory};
use service::Error;

use super::entry::{distinct, replace};
use super::variants::{Description, shortened};

/// Maximum number of categories with rules. Facets test each counted product against all of them.
pub const MAX_WITH_RULES: i64 = 200;
const MAX_DESCRIPTION_CHARS: usize = 2000;

/// A new category. Errors: as [`changed`].
pub fn created(id: CategoryId, new: CreateCategory) -> Result<Category, Error> {
    let change = UpdateCategory {
        name: None,
        description: new.description.map(Some),
        parent_id: Some(new.parent_id),
        slug: Some(new.slug),
        image_url: Some(new.image_url),
        description_html: Some(new.description_html),
        sort: Some(new.sort),
        product_order: new.product_order,
        rules: Some(new.rules),
    };
    changed(&Category::new(id, new.name.trim()), change)
}

/// The category with the fields that `change` names replaced. An empty slug is generated when it is stored.
///
/// Errors: 422 for unusable HTML, or rules without a condition.
pub fn changed(category: &Category, change: UpdateCategory) -> Result<Category, Error> {
    if change.rules == Some(Some(CategoryRules::default())) {
        return Err(Error::invalid("rules", "invalid", "must have a condition: a tag, a brand or on sale"));
    }
    let mut changed = category.clone();
    let description = Description { text: changed.description, html: changed.description_html }
        .edited(change.description, change.description_html)?;
    changed.description = description.text.map(|text| shortened(&text, MAX_DESCRIPTION_CHARS));
    changed.description_html = description.html;
    replace(&mut changed.name, change.name.map(|name| name.trim().to_owned()));
    replace(&mut changed.parent_id, change.parent_id);
    replace(&mut changed.slug, change.slug.map(Option::unwrap_or_default));
    replace(&mut changed.image_url, change.image_url);
    replace(&mut changed.sort, change.sort);
    replace(&mut changed.product_order, change.product_order.map(distinct));
    replace(&mut changed.rules, change.rules);
    Ok(changed)
}

/// Checks a new parent, given as the path from it to the top, for a category with `levels_below` levels of its own.
pub fn check_position(id: CategoryId, ancestors: &[CategoryId], levels_below: usize) -> Result<(), Error> {
    let (code, message) = if ancestors.is_empty() {
        ("unknown", "category not found".to_owned())
    } else if ancestors.contains(&id) {
        ("cycle", "a category cannot be moved into itself or one of its subcategories".to_owned())
    } else if ancestors.len() + 1 + levels_below > CATEGORY_DEPTH {
        ("too_deep", format!("categories nest at most {CATEGORY_DEPTH} levels deep"))
    } else {
        return Ok(());
    };
    Err(Error::invalid("parent_id", code, message))
}

/// Checks that a category has no products, before it is deleted.
pub fn check_empty(products: i64) -> Result<(), Error> {
    let standing = match products {
        0 => return Ok(()),
        1 => "a product is".to_owned(),
        _ => format!("{products} products are"),
    };
    let message = format!("{standing} in this category; remove all products from it before deleting it");
    Err(Error::conflict("category_not_empty", message))
}

/// 404.
pub fn no_category() -> Error {
    Error::not_found("category_not_found", "category not found")
}
