//! Reads that combine categories with their products: pages, covers and the largest categories.

use std::cmp::Reverse;
use std::collections::HashMap;

use database::Connection;
use domain::{CategoryId, Currency};
use futures_util::future::try_join_all;
use products_client::{Category, CategoryCover, CategorySort, Product, ProductFacets, ProductFilter};
use service::{Error, Page, PageQuery};

use crate::Products;
use crate::catalogue::handlers::resolved;
use crate::catalogue::repository::{categories, products};
use crate::catalogue::view::View;
use crate::search::model::list::{Position, PriceIndex, Search, wrong_cursor};
use crate::search::repository::list;

/// Maximum number of largest categories.
const LARGEST: usize = 12;
/// Maximum number of categories per level that are counted one by one, because the facets' sample missed them.
const RECOUNTED: usize = 50;

/// The filter for the products that can be bought.
pub fn for_sale(category: Option<CategoryId>) -> ProductFilter {
    ProductFilter { category, in_stock: Some(true), grouped: Some(true), ..ProductFilter::default() }
}

/// One page for each category. In the shop's first language, those without an order or rules share one statement.
pub async fn pages(
    service: &Products,
    view: &View,
    ids: &[CategoryId],
    page: &PageQuery,
) -> Result<Vec<Page<Product>>, Error> {
    let database = &service.database;
    let listed_alone = match view.language {
        None => categories::with_order_or_rules(&database.read().await?, ids).await?,
        Some(_) => categories::find_many(&database.read().await?, ids).await?,
    };
    let mut pages = HashMap::new();
    for mut category in listed_alone {
        category.sort.get_or_insert(CategorySort::Name);
        let filter = ProductFilter { category: Some(category.id), ..ProductFilter::default() };
        let search = Search::in_category(&filter, Some(&category), page, view.prices.currency)?;
        let search = service.search_in(view, search).await?;
        pages.insert(category.id, search.page(page, list::list(&database.read().await?, &search).await?)?);
    }
    let plain: Vec<CategoryId> = ids.iter().copied().filter(|id| !pages.contains_key(id)).collect();
    if !plain.is_empty() || ids.is_empty() {
        let after = match page.after()? {
            None => None,
            Some(Position::Name(name, id)) => Some((name, id)),
            Some(_) => return Err(wrong_cursor()),
        };
        let found = products::of_categories(&database.read().await?, &plain, page, after).await?;
        pages.extend(plain.into_iter().zip(found));
    }
    Ok(ids.iter().filter_map(|id| pages.get(id).cloned()).collect())
}

/// The covers of those categories that have a product with an image for sale.
pub async fn covers(
    db: &Connection,
    ids: &[CategoryId],
    currency: Currency,
    prices: Option<PriceIndex>,
) -> Result<Vec<CategoryCover>, Error> {
    let cover = |category: Category| async move {
        let search =
            Search::in_category(&for_sale(Some(category.id)), Some(&category), &PageQuery::default(), currency)?;
        let url = list::first_image(db, &resolved(db, Search { prices, ..search }).await?).await?;
        Ok::<_, Error>(url.map(|url| CategoryCover { category_id: category.id, url }))
    };
    let found = categories::find_many(db, ids).await?;
    Ok(try_join_all(found.into_iter().map(cover)).await?.into_iter().flatten().collect())
}

/// The largest categories of the highest level that offers a choice, given the facets of [`for_sale`].
pub async fn largest(
    db: &Connection,
    facets: &ProductFacets,
    prices: Option<PriceIndex>,
) -> Result<Vec<Category>, Error> {
    let top = largest_children(db, None, facets, prices).await?;
    let mut level = top.clone();
    while let [only] = level[..] {
        level = largest_children(db, Some(only), facets, prices).await?;
    }
    let ids = if level.is_empty() { top } else { level };
    let mut found = categories::find_many(db, &ids).await?;
    found.sort_by_key(|category| ids.iter().position(|id| *id == category.id));
    Ok(found)
}

async fn largest_children(
    db: &Connection,
    parent: Option<CategoryId>,
    facets: &ProductFacets,
    prices: Option<PriceIndex>,
) -> Result<Vec<CategoryId>, Error> {
    let mut counts: HashMap<CategoryId, i32> =
        facets.categories.iter().map(|one| (one.category_id, one.count)).collect();
    let mut children = categories::children(db, parent).await?;
    let missed: Vec<CategoryId> = children.iter().copied().filter(|id| !counts.contains_key(id)).collect();
    if !facets.categories_are_exact && children.len() - missed.len() < LARGEST {
        for id in missed.into_iter().take(RECOUNTED) {
            let search = resolved(db, Search::of_facets(&for_sale(Some(id)), facets.currency)?).await?;
            counts.insert(id, list::count_some(db, &Search { prices, ..search }).await?);
        }
    }
    children.retain(|id| counts.get(id).is_some_and(|count| *count > 0));
    children.sort_by_key(|id| Reverse(counts.get(id)));
    children.truncate(LARGEST);
    Ok(children)
}
