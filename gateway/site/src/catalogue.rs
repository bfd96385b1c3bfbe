//! Catalogue reads and product attributes that the pages, the sitemap and the feed share.

use std::collections::HashMap;
use std::sync::Arc;

use domain::CorrelationId;
use gateway_core::clients::Clients;
use gateway_core::offers::{advertised, backorder_date, taxed, taxes};
use products_client::{GroupsApi, Product, ProductFilter, ProductGroup, ProductsApi};
use service::{Caller, Error, Page, PageQuery};
use shop_settings::Shop;

/// Returns the caller of all reads. It ignores the request's token, so drafts never reach a cache.
pub fn visitor() -> Caller {
    Caller::anonymous(CorrelationId::new())
}

/// A published variant with its product.
pub struct Listed {
    /// The variant.
    pub variant: Product,
    /// Its product.
    pub group: Arc<ProductGroup>,
}

/// Reads one page of published variants with their products.
pub async fn listed(
    clients: &Clients,
    caller: &Caller,
    filter: &ProductFilter,
    query: &PageQuery,
) -> Result<Page<Listed>, Error> {
    let page = clients.products.products(caller, filter, query).await?;
    let mut ids: Vec<_> = page.items.iter().map(|variant| variant.group_id).collect();
    ids.sort_unstable_by_key(|id| id.0);
    ids.dedup();
    let groups = if ids.is_empty() { Vec::new() } else { clients.products.groups_by_ids(caller, &ids).await? };
    let groups: HashMap<_, _> = groups.into_iter().map(|group| (group.id, Arc::new(group))).collect();
    // A product may have been deleted between the two reads.
    let with_group = |variant: Product| Some(Listed { group: groups.get(&variant.group_id)?.clone(), variant });
    let items = page.items.into_iter().filter_map(with_group).collect();
    Ok(Page { items, next_cursor: page.next_cursor, cursors: Vec::new() })
}

/// Gives variants their advertised prices, which include the tax that checkout adds or replaces.
pub async fn add_tax(clients: &Clients, caller: &Caller, variants: Vec<&mut Product>) -> Result<(), Error> {
    let products = variants.iter().map(|variant| taxed(variant)).collect();
    let rates = taxes(clients, caller, products).await?;
    for variant in variants {
        let Some(tax) = rates.get(&taxed(variant)) else { continue };
        for price in variant.compare_at_price.iter_mut().chain([&mut variant.price]) {
            *price = advertised(*price, tax).unwrap_or(*price);
        }
    }
    Ok(())
}

/// Returns when a backorder ships. Google asks for a time, and noon in UTC is on the same day almost everywhere.
pub fn available_at(variant: &Product, shop: &Shop) -> Option<String> {
    backorder_date(variant, shop).map(|day| format!("{day}T12:00Z"))
}

/// Returns the name that schema.org and Google have for an option, if they have one.
pub fn property_of(option: &str) -> Option<&'static str> {
    match option.to_lowercase().as_str() {
        "color" | "colour" | "farbe" | "couleur" | "colore" | "kleur" => Some("color"),
        "size" | "größe" | "taille" | "talla" | "taglia" | "maat" => Some("size"),
        "material" | "matière" | "materiale" | "materiaal" => Some("material"),
        "pattern" | "muster" | "motif" | "estampado" | "motivo" | "patroon" => Some("pattern"),
        _ => None,
    }
}

/// Returns a variant's options that have such a name, with their translated values.
pub fn properties(variant: &Product) -> impl Iterator<Item = (&'static str, &String)> {
    variant.options.iter().filter_map(|option| {
        Some((property_of(&option.name)?, variant.option_labels.get(&option.value).unwrap_or(&option.value)))
    })
}

/// Returns a variant's id in the feed and in structured data: its SKU, unless Google refuses that for its length, a
/// space or a character outside ASCII.
pub fn feed_id(variant: &Product) -> String {
    let is_usable = (1..=50).contains(&variant.sku.len()) && variant.sku.bytes().all(|byte| byte.is_ascii_graphic());
    if is_usable { variant.sku.clone() } else { variant.id.to_string() }
}

/// Returns a variant's barcode if it is a GTIN with a correct check digit.
pub fn gtin(variant: &Product) -> Option<String> {
    let code = variant.barcode.as_deref()?.replace([' ', '-'], "");
    let digits: Vec<u32> = code.chars().map(|digit| digit.to_digit(10)).collect::<Option<_>>()?;
    let sum: u32 = digits.iter().rev().zip([1_u32, 3].into_iter().cycle()).map(|(digit, weight)| digit * weight).sum();
    (matches!(digits.len(), 8 | 12..=14) && sum.is_multiple_of(10)).then_some(code)
}

/// Returns the text on one line, cut to at most `max_chars` characters with an ellipsis.
pub fn shortened(text: &str, max_chars: usize) -> String {
    let line = text.split_whitespace().take(max_chars).collect::<Vec<_>>().join(" ");
    if line.chars().count() <= max_chars { line } else { line.chars().take(max_chars - 1).chain(['…']).collect() }
}
