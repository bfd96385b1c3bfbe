//! The planner: turns a batch of a file and a snapshot of the shop into writes and report entries.

use std::collections::{BTreeSet, HashMap, HashSet};

use catalogue_files::{self as file, Catalogue, Format};
use domain::{Currency, LocationId, Metadata, Money, ProductGroupId, ProductId};
use products::catalogue::model::variants::Group;
use products_client::Product;
use products_client::imports::Import;
use products_client::stockroom::CountedUnits;
use shop_settings::Shop;

use super::baseline::Baseline;
use super::categories::Node;
use super::edits::Fate;
use super::images::Wanted;
use super::locations::Shares;
use super::matching::{self, Claims, Target};
use super::report::Report;
use super::sales::Sales;
use super::snapshot::{LastImport, Safety, Snapshot};
use super::stock::StockMode;
use super::withdrawal::Offer;
use super::{links, related};

mod history;
mod product;
mod row;

use product::PlannedProduct;
use row::PlannedRow;

/// Settings that apply to a whole file.
#[derive(Debug)]
pub struct Rules {
    pub format: Format,
    /// The currency that the merchant chose.
    pub currency: Option<Currency>,
    pub stock: StockMode,
    pub downloads_images: bool,
    pub keeps_edits: bool,
    /// The hosts of the shop that the file comes from.
    pub old_hosts: BTreeSet<String>,
    /// All handles of the file.
    pub handles: HashSet<String>,
    /// The slugs of the product types in a Shopify file, which were the URLs of its collections.
    pub type_slugs: HashSet<String>,
    /// All sources of the file.
    pub sources: HashSet<file::Source>,
    /// All SKUs that were generated for the file.
    pub generated_skus: HashSet<String>,
    /// The SKUs of the file, if it has bundles.
    pub skus: HashSet<String>,
    /// The ids for new products, by handle and by reference.
    pub reserved_ids: HashMap<String, ProductGroupId>,
    /// The shop's products for the references in the file; `None` for one that stays deleted.
    pub referenced: HashMap<String, Option<ProductGroupId>>,
    pub offer: Offer,
    /// The settings, with the fields that the file defines.
    pub settings: Shop,
}

impl Rules {
    /// The rules for a file.
    pub fn new(catalogue: &Catalogue, Import { id, options, .. }: &Import, settings: Shop) -> Rules {
        let handles = catalogue.products.iter().filter_map(|product| product.handle.clone()).collect();
        let rows = catalogue.products.iter().flat_map(|product| &product.variants);
        let has_bundles = rows.clone().any(|row| row.components.value().is_some());
        Rules {
            skus: rows.clone().filter(|_| has_bundles).map(|row| row.sku.clone()).collect(),
            format: catalogue.format,
            currency: options.currency,
            stock: StockMode::of(catalogue.format, options),
            keeps_edits: options.keep_edits,
            downloads_images: options.download_images,
            old_hosts: links::old_hosts(&catalogue.products, &handles),
            handles,
            type_slugs: links::type_slugs(catalogue),
            reserved_ids: related::reserve_ids(&catalogue.products, id.0),
            referenced: HashMap::new(),
            offer: Offer::of(catalogue),
            settings,
            sources: catalogue.products.iter().filter_map(|product| product.source.clone()).collect(),
            generated_skus: rows.filter(|row| row.sku_generated).map(|row| row.sku.clone()).collect(),
        }
    }
}

/// The state that the planner carries from batch to batch.
#[derive(Debug, Default)]
pub struct Carried {
    claims: Claims,
    /// The variants that rows have updated or replaced. In a preview, their baselines do not show it.
    pub followed: HashSet<ProductId>,
    /// Paths in lower case. A preview creates no categories, so each batch finds the same ones missing.
    reported_categories: HashSet<Vec<String>>,
}

impl Carried {
    /// For the import pass, where the snapshot shows whether an earlier batch committed its categories.
    pub fn forget_categories(&mut self) {
        self.reported_categories.clear();
    }
}

/// The writes of one batch.
#[derive(Debug, Default)]
pub struct Plan {
    /// Parents first.
    pub new_categories: Vec<Node>,
    /// The texts from which new categories get their slugs, where those are not their names.
    pub slug_stems: HashMap<domain::CategoryId, String>,
    pub sales: Sales,
    pub new_groups: Vec<Group>,
    pub changed_groups: Vec<Group>,
    /// New or changed safety fields of groups.
    pub safety: Vec<(ProductGroupId, Safety)>,
    /// New or changed metadata of variants: the public list, then the private one.
    pub metadata: Vec<(ProductId, Metadata, Metadata)>,
    /// New, changed or removed costs.
    pub costs: Vec<(ProductId, Option<Money>)>,
    pub new_variants: Vec<Product>,
    pub changed_variants: Vec<Product>,
    /// Withdrawn variants that do not fit their product's new options.
    pub deleted_variants: Vec<(ProductGroupId, ProductId)>,
    /// Changed variants whose options change.
    pub changed_options: Vec<ProductId>,
    /// Changes to the stock of existing variants.
    pub stock_changes: Vec<StockChange>,
    /// New figures on hand, which are recorded after the variants.
    pub counts: Vec<CountedUnits>,
    /// Units to add at a location, or to remove. A shop with one location has `stock_changes` instead.
    pub adjustments: Vec<(ProductId, LocationId, i32)>,
    /// New, changed or removed contents of bundles.
    pub bundles: Vec<(ProductId, Vec<file::Component>)>,
    pub last_imports: Vec<(ProductId, LastImport)>,
    pub baselines: Vec<(ProductId, Baseline)>,
    /// The paths of products in the old shop.
    pub old_urls: Vec<(String, ProductGroupId)>,
    /// Those of `old_urls` that the old shop stated, which replace paths derived from names.
    pub permalinks: Vec<String>,
    /// Rows of an inventory file whose variant the shop lacks.
    pub waiting_stock: Vec<(file::StockLevel, Shares)>,
    /// The keys of inventory rows that no longer wait.
    pub applied_stock: Vec<String>,
    /// `None` unless the merchant chose to download images.
    pub images: Option<Wanted>,
}

/// An entry of the inventory history.
#[derive(Debug, Clone, Copy)]
pub struct StockChange {
    pub product_id: ProductId,
    pub change: i32,
    pub stock_after: i32,
}

/// Plans a batch, and adds every row of it to the report.
pub fn plan(
    products: &[file::Product],
    mut snapshot: Snapshot,
    rules: &Rules,
    carried: &mut Carried,
    report: &mut Report,
) -> Plan {
    let mut plan = Plan { images: rules.downloads_images.then(|| Wanted::new(products)), ..Plan::default() };
    plan.sales = std::mem::take(&mut snapshot.sales);
    if !rules.keeps_edits {
        let tree = &mut snapshot.categories;
        tree.as_imported.retain(|_, id| id.is_some_and(|id| tree.collections.contains(&id)));
    }
    for product in products {
        let mut product = snapshot.stored_images.in_file(product);
        links::make_relative(&mut product, &rules.old_hosts);
        match history::plan(&mut product, &snapshot, rules, &mut carried.claims, &mut plan, report) {
            Err(reason) => product.variants.iter().for_each(|row| report.refused(row, reason.clone())),
            Ok(PlannedProduct { group, safety, new_categories, rows, siblings, replaced }) => {
                carried
                    .followed
                    .extend(rows.iter().flatten().filter(|row| row.update.is_some()).map(|row| row.variant.id));
                for old in replaced {
                    let notice =
                        "WooCommerce no longer sells it, and the product has other options now, so it is deleted.";
                    report.withdrawn(product.line, &old, super::withdrawal::status("deleted"), notice);
                    carried.followed.insert(old.id);
                    plan.deleted_variants.push((old.group_id, old.id));
                }
                plan.safety.extend(group.as_ref().map(|group| group.id).zip(safety));
                for node in new_categories {
                    snapshot.categories.insert(node.clone());
                    let path = snapshot.categories.path(node.id);
                    if carried.reported_categories.insert(path.iter().map(|name| name.to_lowercase()).collect()) {
                        report.category(path.join(" > "));
                    }
                    plan.slug_stems.extend(links::slug_stem(&path, &rules.type_slugs).map(|stem| (node.id, stem)));
                    plan.new_categories.push(node);
                }
                match group {
                    Some(group) if !snapshot.products.contains_key(&group.id) => {
                        snapshot.taken_slugs.insert(group.slug.clone());
                        report.summary.created_products += 1;
                        plan.new_groups.push(group);
                    }
                    group => plan.changed_groups.extend(group),
                }
                plan.changed_variants.extend(siblings);
                for (row, planned) in product.variants.iter().zip(rows) {
                    match planned {
                        Ok(planned) => plan.add_row(row, planned, rules, report),
                        Err(reason) => report.refused(row, reason),
                    }
                }
            }
        }
    }
    if let Some(wanted) = &mut plan.images {
        let unchanged = snapshot.products.values().map(|shop| &shop.group);
        wanted.add_descriptions(unchanged.chain(&plan.changed_groups).chain(&plan.new_groups));
    }
    report.summary.images += plan.images.as_ref().map_or(0, |wanted| wanted.downloads.len() as u32);
    plan
}

/// Finds the shop's products for those of the file that others name as related.
pub fn find_referenced(products: &[file::Product], snapshot: &Snapshot, rules: &mut Rules) {
    for product in products {
        let (mut product, reference) = (product.clone(), file::Product::reference_to(product.line));
        let fate = history::fate(&product, snapshot, rules);
        matching::drop_taken_handle(&mut product, snapshot);
        let found = match (fate, matching::target(&product, fate.existing(), snapshot, rules, &mut Claims::default())) {
            (Fate::Deleted, _) | (_, Err(_)) => None,
            (_, Ok(Target::Product(shop) | Target::Variant(shop, _))) => Some(shop.group.id),
            (_, Ok(Target::New)) => continue,
        };
        rules.referenced.insert(reference, found);
    }
}

impl Plan {
    fn add_row(&mut self, row: &file::Variant, mut planned: PlannedRow, rules: &Rules, report: &mut Report) {
        let sale = self.sales.plan(row, &planned.variant, &rules.settings, &mut planned.notices);
        if let Some(update) = &mut planned.update {
            update.changes.0.extend(sale);
        }
        let PlannedRow { variant, update, last_import, private_metadata, cost, components, notices } = planned;
        self.bundles.extend(components.map(|components| (variant.id, components)));
        self.costs.extend((!cost.is_absent()).then_some((variant.id, cost.apply(None))));
        self.metadata.extend(private_metadata.map(|private| (variant.id, variant.metadata.clone(), private)));
        notices.into_iter().for_each(|notice| report.notice(row.line, &variant, notice));
        self.last_imports.extend(last_import.map(|last| (variant.id, last)));
        if let Some(wanted) = &mut self.images {
            wanted.add(row.line, &variant);
        }
        let Some(update) = update else {
            report.created(row, &variant);
            self.new_variants.push(variant);
            return;
        };
        report.matched(row, &variant, update.changes.0);
        if let Some(on_hand) = update.on_hand {
            self.counts.push(CountedUnits {
                product_id: variant.id,
                location_id: None,
                on_hand,
                expected_on_hand: None,
            });
        }
        let applies = row.on_hand.is_none() && variant.components.is_empty();
        let in_file = row.stock_counted.or(row.stock).filter(|_| applies).map(u32::cast_signed);
        report.summary.stock_kept += u32::from(in_file.is_some_and(|stock| stock != update.stock_after.max(0)));
        if update.stock_after != update.stock_before {
            let change = update.stock_after - update.stock_before;
            self.stock_changes.push(StockChange { product_id: variant.id, change, stock_after: update.stock_after });
        }
        self.changed_options.extend(update.changes_options.then_some(variant.id));
        self.changed_variants.extend(update.changes_variant.then_some(variant));
    }
}
