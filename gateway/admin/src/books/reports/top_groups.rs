//! Best-selling products. Analytics counts variants, and only the catalogue knows which belong together.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use analytics_client::ProductSales;
use domain::Money;
use gateway_shop::scope::Scope;
use graphql::{ID, SimpleObject};
use products_client::{GroupsApi, ProductsApi};
use service::Error;

/// Maximum number of variants that are added up.
pub const VARIANTS: u16 = 1000;

/// The sales of all variants of a product. A variant that has left the catalogue counts as a product of its own.
#[derive(Debug, SimpleObject)]
pub struct TopProductGroup {
    /// The id of its best-selling variant.
    product_id: ID,
    /// The product's name.
    name: String,
    /// The number of units sold.
    units: i64,
    /// The line totals after discounts, per currency, excluding cancelled orders and refunded units.
    revenue: Vec<Money>,
}

/// Returns the `first` products by units. `sales` is sorted by units.
pub async fn of(scope: &Scope, sales: Vec<ProductSales>, first: usize) -> Result<Vec<TopProductGroup>, Error> {
    if sales.is_empty() {
        return Ok(Vec::new());
    }
    let (catalogue, caller) = (&scope.clients.products, &scope.caller);
    let ids: Vec<_> = sales.iter().map(|sold| sold.product_id).collect();
    let variants = catalogue.products_by_ids(caller, &ids).await?;
    let group_of: HashMap<_, _> = variants.iter().map(|variant| (variant.id, variant.group_id)).collect();
    let mut sums = BTreeMap::new();
    for ProductSales { product_id, name, units, revenue, .. } in sales {
        let group = group_of.get(&product_id).copied();
        let blank = TopProductGroup { product_id: product_id.to_string().into(), name, units: 0, revenue: Vec::new() };
        let (_, sum) = sums.entry(group.map_or(product_id.uuid(), |id| id.0)).or_insert((group, blank));
        sum.units += units;
        match sum.revenue.iter_mut().find(|known| known.currency() == revenue.currency()) {
            Some(known) => *known = known.plus(revenue).map_err(Error::internal)?,
            None => sum.revenue.push(revenue),
        }
    }
    let mut top: Vec<_> = sums.into_values().collect();
    top.sort_by_key(|(_, sum)| Reverse(sum.units));
    top.truncate(first);
    let ids: Vec<_> = top.iter().filter_map(|(group, _)| *group).collect();
    let groups = if ids.is_empty() { Vec::new() } else { catalogue.groups_by_ids(caller, &ids).await? };
    let name_of = |id| groups.iter().find(|group| Some(group.id) == id).map(|group| group.name.clone());
    Ok(top.into_iter().map(|(id, sum)| TopProductGroup { name: name_of(id).unwrap_or(sum.name), ..sum }).collect())
}
