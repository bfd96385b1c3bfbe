//! Finds WooCommerce's categories by their ids, and follows changes to those fields that have not been edited in the shop.

use std::collections::HashMap;

use catalogue_files::{Catalogue, Category, CategoryPath};
use chrono::{DateTime, Utc};
use domain::CategoryId;
use products::importing::lookup_key;
use products_client::UpdateCategory;

use super::categories::Tree;
use super::images::Stored;

/// The fields that follow the source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fields {
    pub name: String,
    pub parent_id: Option<CategoryId>,
    pub image_url: Option<String>,
}

/// A category that an import created.
#[derive(Debug, Clone)]
pub struct Imported {
    pub id: CategoryId,
    /// `None` if it has been deleted.
    pub current: Option<Fields>,
    pub last: Fields,
    pub updated_at: DateTime<Utc>,
}

/// The shop's categories.
#[derive(Debug, Default)]
pub struct Known {
    pub tree: Tree,
    /// By their source, or by their old URL if an earlier release recorded no source.
    pub imported: HashMap<String, Imported>,
    pub images: Stored,
}

/// A category whose source has changed.
#[derive(Debug, Clone)]
pub struct Change {
    pub category: Imported,
    pub source: Fields,
    pub update: UpdateCategory,
}

/// The result of [`follow`].
#[derive(Debug, Default)]
pub struct Followed {
    /// The path in the shop for each in the file.
    paths: HashMap<CategoryPath, CategoryPath>,
    /// Parents first. A move waits until the new parent exists.
    pub changes: Vec<Change>,
    pub notices: Vec<String>,
}

/// The key of a category's URL in the old shop.
pub fn old_url(category: &Category) -> Option<String> {
    lookup_key(&format!("/product-category/{}", category.slug))
}

/// Compares each category with its last import and with the shop.
pub fn follow(categories: &[Category], Known { tree, imported, images }: &Known) -> Followed {
    let mut sorted = Vec::from_iter(categories);
    sorted.sort_by_key(|category| category.path.len());
    let (mut followed, mut ids) = (Followed::default(), HashMap::<&[String], CategoryId>::new());
    for category in sorted {
        let Some((name, above)) = category.path.split_last() else { continue };
        let found = imported.get(&category.source).or_else(|| imported.get(&old_url(category)?));
        let mut path = followed.paths.get(above).map_or(above, Vec::as_slice).to_vec();
        let Some((found, current)) = found.and_then(|found| Some((found, found.current.as_ref()?))) else {
            path.push(found.map_or(name, |deleted| &deleted.last.name).clone());
            ids.extend(tree.find(&path).map(|id| (category.path.as_slice(), id)));
            followed.paths.insert(category.path.clone(), path);
            continue;
        };
        let (last, parent) =
            (&found.last, if above.is_empty() { Some(None) } else { ids.get(above).map(|id| Some(*id)) });
        let source = Fields {
            name: name.clone(),
            parent_id: parent.unwrap_or(last.parent_id),
            image_url: category.image.clone(),
        };
        let shown = |fields: &Fields| fields.image_url.as_deref().map(|url| images.shown(url));
        let is_placed_as_imported = current.parent_id == last.parent_id;
        let update = UpdateCategory {
            name: (current.name == last.name && *name != last.name).then(|| name.clone()),
            parent_id: parent.filter(|parent| is_placed_as_imported && *parent != last.parent_id),
            image_url: (shown(current) == shown(last) && source.image_url != last.image_url).then(|| shown(&source)),
            ..UpdateCategory::default()
        };
        let old = &current.name;
        if update.name.is_some() || (is_placed_as_imported && parent != Some(last.parent_id)) {
            followed
                .notices
                .push(format!("The category \"{old}\" becomes \"{}\", as in WooCommerce.", category.path.join(" > ")));
        } else if *name != last.name && name != old {
            followed
                .notices
                .push(format!("The category \"{old}\" keeps its name in Prost. WooCommerce now calls it \"{name}\"."));
        }
        followed.changes.extend((source != *last).then(|| Change { category: found.clone(), source, update }));
        followed.paths.insert(category.path.clone(), tree.path(found.id));
        ids.insert(&category.path, found.id);
    }
    followed
}

impl Followed {
    /// Replaces the file's paths by those that the categories have in the shop.
    pub fn translate(&self, Catalogue { products, categories, origin, .. }: &mut Catalogue) {
        let of_products = products.iter_mut().chain(&mut origin.left_out).flat_map(|one| &mut one.categories).flatten();
        for path in of_products.chain(categories.iter_mut().map(|category| &mut category.path)) {
            if let Some(in_shop) = self.paths.get(path) {
                path.clone_from(in_shop);
            }
        }
    }
}
