//! Category paths: finds them in the shop's tree, and plans the missing categories.

use std::collections::HashMap;

use catalogue_files::{Category, CategoryPath};
use domain::CategoryId;

/// A category's place in the tree.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Node {
    pub id: CategoryId,
    pub parent_id: Option<CategoryId>,
    pub name: String,
}

/// A part of the category tree.
#[derive(Debug, Default)]
pub struct Tree {
    nodes: HashMap<CategoryId, Node>,
    children: HashMap<(Option<CategoryId>, String), CategoryId>,
    /// Categories by the parent and name with which they were imported; `None` for a deleted one.
    pub as_imported: HashMap<(Option<CategoryId>, String), Option<CategoryId>>,
    /// Those that are collections in Shopify, and have their names from there.
    pub collections: Vec<CategoryId>,
}

impl Tree {
    /// Adds a category.
    pub fn insert(&mut self, node: Node) {
        self.children.entry((node.parent_id, node.name.to_lowercase())).or_insert(node.id);
        self.nodes.insert(node.id, node);
    }

    /// The names from the top level down to a category.
    pub fn path(&self, id: CategoryId) -> CategoryPath {
        let parent = |node: &&Node| self.nodes.get(&node.parent_id?);
        let ancestors = std::iter::successors(self.nodes.get(&id), parent).take(self.nodes.len());
        let mut path: CategoryPath = ancestors.map(|node| node.name.clone()).collect();
        path.reverse();
        path
    }

    /// The ids of these paths, ignoring case, and the categories that have to be created for them, parents first.
    pub fn resolve(&self, paths: &[CategoryPath]) -> (Vec<CategoryId>, Vec<Node>) {
        let (mut ids, mut missing) = (Vec::new(), Vec::new());
        let mut planned = HashMap::new();
        for path in paths {
            let mut parent_id = None;
            for name in path {
                let key = (parent_id, name.to_lowercase());
                let known = match (self.children.get(&key), self.as_imported.get(&(parent_id, name.clone()))) {
                    (Some(id), _) | (None, Some(Some(id))) => Some(*id),
                    (None, Some(None)) => {
                        parent_id = None;
                        break;
                    }
                    (None, None) => None,
                };
                let id = known.unwrap_or_else(|| {
                    *planned.entry(key).or_insert_with(|| {
                        let id = CategoryId::new();
                        missing.push(Node { id, parent_id, name: name.clone() });
                        id
                    })
                });
                parent_id = Some(id);
            }
            ids.extend(parent_id.filter(|id| !ids.contains(id)));
        }
        (ids, missing)
    }

    /// The category at a path.
    pub fn find(&self, path: &CategoryPath) -> Option<CategoryId> {
        let (ids, missing) = self.resolve(std::slice::from_ref(path));
        ids.first().copied().filter(|_| missing.is_empty())
    }

    /// The id of each category that has not been deleted, and the categories to create.
    pub fn resolve_each(mut self, categories: &[Category]) -> (Vec<(CategoryId, &Category)>, Vec<Node>) {
        let (mut found, mut created) = (Vec::new(), Vec::new());
        for category in categories {
            let (ids, missing) = self.resolve(std::slice::from_ref(&category.path));
            found.extend(ids.first().map(|id| (*id, category)));
            missing.iter().for_each(|node| self.insert(node.clone()));
            created.extend(missing);
        }
        (found, created)
    }
}
