//! The demo catalogue, and its removal. Products and categories that an admin has edited are the merchant's, and stay.

pub(super) mod file;
pub mod repository;

use database::Transaction;
use domain::{ProductGroupId, ProductId};
use products_client::demo_data::{DemoData, DemoDataApi};
use service::{Caller, Error, async_methods};

use crate::Products;
use crate::cached::CATEGORIES;
use crate::catalogue::editor::Editor;
use crate::catalogue::repository::{categories, groups};

#[async_methods]
impl DemoDataApi for Products {
    async fn demo_data(&self, _caller: &Caller) -> Result<DemoData, Error> {
        let db = self.database.read().await?;
        count(&repository::unedited_groups(&db).await?)
    }

    async fn remove_demo_data(&self, caller: &Caller) -> Result<DemoData, Error> {
        let (editor, cache) = (Editor::new(self, caller)?, self.cached.backend.clone());
        let removal = self.database.write(move |tx| {
            Box::pin(async move {
                categories::lock_tree(tx).await?;
                let unedited = repository::lock_unedited_categories(tx).await?;
                let removed = remove_products(tx, &editor).await?;
                tx.keep_until_end(cache.changing(vec![CATEGORIES]).await);
                for id in unedited {
                    if categories::count_products(tx, id).await? == 0 && !categories::has_children(tx, id).await? {
                        categories::delete(tx, id).await?;
                    }
                }
                Ok::<_, Error>(removed)
            })
        });
        removal.await
    }
}

async fn remove_products(tx: &Transaction, editor: &Editor) -> Result<DemoData, Error> {
    let locked: Vec<ProductGroupId> = repository::unedited_groups(tx).await?.into_iter().map(|(id, _)| id).collect();
    groups::lock(tx, &locked).await?;
    groups::lock_variants(tx, &locked).await?;
    // Read again: an edit may have committed before the locks were taken.
    let mut unedited = repository::unedited_groups(tx).await?;
    unedited.retain(|(id, _)| locked.contains(id));
    for (group, variants) in &unedited {
        editor.delete_variants(tx, *group, variants).await?;
    }
    count(&unedited)
}

fn count(groups: &[(ProductGroupId, Vec<ProductId>)]) -> Result<DemoData, Error> {
    let variants: usize = groups.iter().map(|(_, variants)| variants.len()).sum();
    Ok(DemoData { variants: i32::try_from(variants).map_err(Error::internal)? })
}
