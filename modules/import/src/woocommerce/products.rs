//! Products. They are written as WooCommerce's CSV export and read like one, so that both ways of importing them
//! follow the same rules and give the same SKUs.

use std::collections::{BTreeMap, HashSet};

use catalogue_files::{Catalogue, Format, Product, ReadError, ReadOptions};
use catalogue_values::limits;
use catalogue_values::number::DecimalSeparator;
use domain::Currency;
use serde_json::Value;

use super::categories::{self, Categories};
use super::file::{self, File};
use super::json::{self, flag, list, raw};
use super::lists::{List, SEO_DESCRIPTION_KEYS, SEO_TITLE_KEYS};
use super::taxes::Prices;

/// Attributes per product that can tell its variations apart.
const ATTRIBUTES: usize = 20;
/// The line of the first row. No cell has a line break.
const FIRST_LINE: u32 = 2;

/// The values of a row that the export has no column for.
struct Origin {
    id: u64,
    slug: Option<String>,
    permalink: Option<String>,
}

/// Reads the products, and adds notices about all of them.
pub fn read(file: File, options: &ReadOptions, notices: &mut Vec<String>) -> Result<Catalogue, ReadError> {
    let mut categories = categories::read(&file, notices);
    let is_usable =
        |url: &str| url.starts_with("https://") || (url.starts_with("http://") && options.accepts_http_images);
    for category in categories.values_mut() {
        if let Some(url) = category.image.take_if(|url| !is_usable(url.as_str()) || url.len() > limits::IMAGE_CHARS) {
            notices.push(format!(
                "The image {} of the category {} is left out: it has no https URL.",
                spreadsheets::quoted(&url),
                category.slug
            ));
        }
    }
    let (site, is_whole, term_slugs) = (file.site(), is_whole(&file, notices), term_slugs(&file));
    let weight_heading = read_settings(&file, notices);
    let (csv, origins) = export(file, &categories, &weight_heading, options.currency);
    let options = ReadOptions {
        heading_map: vec![("image_alts".to_owned(), "image_alts".to_owned())],
        encoding: None,
        decimal_separator: Some(DecimalSeparator::Point),
        ..options.clone()
    };
    let (mut products, mut issues, mut fields, mut shop) =
        (Vec::new(), Vec::new(), Vec::new(), Box::<catalogue_files::Origin>::default());
    if !origins.is_empty() {
        Catalogue { products, issues, fields, origin: shop, .. } = catalogue_files::read(csv.as_bytes(), &options)?;
    }
    let origin = |line: u32| origins.get(line.checked_sub(FIRST_LINE)? as usize);
    let id = |line: u32| origin(line).map_or(0, |origin| file::line(origin.id));
    let mut slugs = HashSet::new();
    for product in products.iter_mut().chain(&mut shop.left_out) {
        if let Some(origin) = origin(product.line) {
            product.handle = origin.slug.clone().filter(|slug| slugs.insert(slug.clone()));
            product.permalink.clone_from(&origin.permalink);
        }
        product.line = id(product.line);
        for reference in product.related.iter_mut().flatten() {
            *reference = Product::reference_to(id(reference.trim_start_matches('#').parse().unwrap_or(0)));
        }
        for variant in &mut product.variants {
            // Unlike an empty cell, the API states that stock is not counted.
            variant.assumed.tracking = false;
            variant.assumed.draft |= !is_whole && variant.draft == Some(true);
            (variant.line, variant.currency) = (id(variant.line), Some(options.currency));
        }
    }
    for issue in &mut issues {
        (issue.line, issue.message) = (id(issue.line), with_ids(&issue.message, id));
    }
    Ok(Catalogue {
        format: Format::WooCommerce,
        encoding: "UTF-8".to_owned(),
        rows: origins.len() as u32,
        headings: Vec::new(),
        unused_columns: Vec::new(),
        fields,
        origin: Box::new(catalogue_files::Origin { site: Some(site), is_whole, slugs: term_slugs, ..*shop }),
        products,
        categories: categories.into_values().collect(),
        issues,
    })
}

/// Whether every product and variation has been read. A product names its variations, which shows a list that is short.
fn is_whole(file: &File, notices: &mut Vec<String>) -> bool {
    let mut is_whole = file.is_whole();
    for (&id, place) in &file.records {
        let product = file.record(place);
        let is_read = |variation: &Value| {
            file.variations.get(&id).zip(json::id(variation)).is_some_and(|(all, id)| all.contains_key(&id))
        };
        if product["type"] == "variable"
            && !(file.has(List::Variations(id)) && list(&product["variations"]).all(is_read))
        {
            notices.push(format!(
                "WooCommerce did not send all variations of ID {id}. Fetch the products again to get the rest."
            ));
            is_whole = false;
        }
    }
    notices
        .extend((!is_whole).then(|| "The list of products may be incomplete, so nothing is unpublished.".to_owned()));
    is_whole
}

fn term_slugs(file: &File) -> BTreeMap<(&'static str, String), String> {
    let mut slugs = BTreeMap::new();
    for product in file.list(List::Records(file.end.kind)) {
        for field in ["tags", "brands"] {
            let slug = |term: &Value| Some(((field, json::text(&term["name"])?), json::text(&term["slug"])?));
            slugs.extend(list(&product[field]).filter_map(slug));
        }
    }
    slugs
}

/// A price cell as the shop displays it.
fn price(record: &Value, parent: Option<&Value>, field: &str, prices: &Prices, currency: Currency) -> String {
    let (written, product) = (raw(&record[field]), parent.unwrap_or(record));
    let class = raw(&if record["tax_class"] == "parent" { product } else { record }["tax_class"]);
    let is_taxed = prices.converts() && matches!(raw(&product["tax_status"]).as_str(), "taxable" | "");
    let gross =
        written.parse().ok().filter(|_| is_taxed).and_then(|net| json::money(prices.gross(net, &class), currency).ok());
    gross.map_or(written, |gross| gross.amount())
}

/// Replaces a message's reference to another line, which the merchant cannot see, with that row's id.
fn with_ids(message: &str, id: impl Fn(u32) -> u32) -> String {
    let replaced = message.split_once(", line ").map(|(before, rest)| (format!("{before}, "), rest));
    let replaced =
        replaced.or_else(|| Some((String::new(), message.strip_prefix("Line ")?))).and_then(|(before, rest)| {
            let (line, after) = rest.split_at(rest.find(|c: char| !c.is_ascii_digit())?);
            Some(format!("{before}ID {}{after}", id(line.parse().ok()?)))
        });
    replaced.unwrap_or_else(|| message.to_owned())
}

/// Returns the heading of the weights, which names their unit.
fn read_settings(file: &File, notices: &mut Vec<String>) -> String {
    let setting = |name: &str| file.settings.get(name).map(String::as_str);
    if Prices::of(file).converts() {
        notices.push(
            "WooCommerce stores prices without tax and displays them with it, so they are imported with tax."
                .to_owned(),
        );
    }
    if let Some(unit @ ("kg" | "g" | "lbs" | "oz")) = setting("woocommerce_weight_unit") {
        return format!("Weight ({unit})");
    }
    notices.push("WooCommerce did not name a known weight unit, so weights are not imported.".to_owned());
    "Unused".to_owned()
}

fn export(file: File, categories: &Categories, weight_heading: &str, currency: Currency) -> (String, Vec<Origin>) {
    let prices = Prices::of(&file);
    let (mut writer, mut origins) = (spreadsheets::CsvWriter::new(b','), Vec::new());
    let variation_ids: HashSet<u64> = file.variations.values().flat_map(|index| index.keys().copied()).collect();
    let mut write = |record: &Value, parent: Option<&Value>| {
        // WooCommerce keeps the ids of deleted products in these lists.
        let links = |field: &str| {
            let ids = list(&record[field]).filter_map(json::id);
            let exists = |id: &u64| file.records.contains_key(id) || variation_ids.contains(id);
            ids.filter(exists).map(|id| format!("id:{id}")).collect::<Vec<_>>().join(", ")
        };
        let cells = [
            variant_cells(record, parent),
            vec![
                ("Regular price", price(record, parent, "regular_price", &prices, currency)),
                ("Sale price", price(record, parent, "sale_price", &prices, currency)),
                ("Upsells", links("upsell_ids")),
                ("Cross-sells", links("cross_sell_ids")),
            ],
            product_cells(record, categories),
            vec![(weight_heading, raw(&record["weight"]))],
        ]
        .concat();
        if origins.is_empty() {
            let attributes = (1..=ATTRIBUTES)
                .flat_map(|n| ["name", "value(s)", "visible"].map(|part| format!("Attribute {n} {part}")));
            writer.texts(cells.iter().map(|&(heading, _)| heading.to_owned()).chain(attributes)).end_row();
        }
        let (slug, permalink) = (categories::slug_of(record), json::text(&record["permalink"]));
        origins.push(Origin { id: json::id(&record["id"]).unwrap_or(0), slug, permalink });
        let cells = cells.into_iter().map(|(_, cell)| cell).chain(attribute_cells(record, parent));
        writer.texts(cells.map(|cell| cell.replace(char::is_control, " "))).end_row();
    };
    for (id, place) in &file.records {
        let product = file.record(place);
        write(&product, None);
        let places = file.variations.get(id).into_iter().flat_map(|index| index.values());
        let mut variations: Vec<Value> = places.map(|place| file.record(place)).collect();
        variations.sort_by_key(|variation| json::id(&variation["menu_order"]));
        variations.iter().for_each(|variation| write(variation, Some(&product)));
    }
    (writer.finish(), origins)
}

/// Headings and cells that differ between a product and its variations.
fn variant_cells(record: &Value, parent: Option<&Value>) -> Vec<(&'static str, String)> {
    let cell = |field: &str| raw(&record[field]);
    let time = |field: &str| json::text(&record[format!("{field}_gmt")]).map_or_else(|| cell(field), |utc| utc + "Z");
    // The API repeats the parent's SKU and image for a variation that has none.
    let own = |value: String, inherited: Option<&Value>| {
        if inherited.is_some_and(|other| raw(other) == value) { String::new() } else { value }
    };
    let mut types = vec![if parent.is_some() { "variation".to_owned() } else { cell("type") }];
    types.extend(["downloadable", "virtual"].into_iter().filter(|&name| flag(&record[name])).map(str::to_owned));
    let images = list(&record["images"]).chain(record.get("image")).map(|image| raw(&image["src"]));
    let stock = if flag(&record["manage_stock"]) {
        json::text(&record["stock_quantity"]).or(Some("0".to_owned()))
    } else {
        None
    };
    let is_public = matches!(cell("status").as_str(), "publish" | "");
    vec![
        ("ID", cell("id")),
        ("Type", types.join(", ")),
        ("Parent", parent.map(|parent| format!("id:{}", raw(&parent["id"]))).unwrap_or_default()),
        ("SKU", own(cell("sku"), parent.map(|parent| &parent["sku"]))),
        ("GTIN, UPC, EAN, or ISBN", cell("global_unique_id")),
        ("Name", cell("name")),
        ("Published", is_public.to_string()),
        ("Download 1 name", list(&record["downloads"]).map(|file| raw(&file["name"])).collect::<Vec<_>>().join(", ")),
        ("Date sale price starts", time("date_on_sale_from")),
        ("Date sale price ends", time("date_on_sale_to")),
        ("Tax status", cell("tax_status")),
        ("Tax class", cell("tax_class")),
        ("Shipping class", cell("shipping_class")),
        ("In stock?", cell("stock_status")),
        ("Stock", stock.unwrap_or_default()),
        ("Low stock amount", cell("low_stock_amount")),
        ("Backorders allowed?", cell("backorders")),
        ("Images", own(images.collect::<Vec<_>>().join(", "), parent.map(|parent| &parent["images"][0]["src"]))),
    ]
}

/// Headings and cells that describe a product.
fn product_cells(record: &Value, categories: &Categories) -> Vec<(&'static str, String)> {
    let lines = |field: &str| raw(&record[field]).replace("\\n", "\\\\n").replace('\r', "").replace('\n', "\\n");
    let names = |field: &str| joined(list(&record[field]).map(|term| raw(&term["name"])), ", ");
    let path = |term: &Value| match json::id(&term["id"]).and_then(|id| categories.get(&id)) {
        Some(category) => joined(category.path.iter().cloned(), " > "),
        None => joined([raw(&term["name"])].into_iter(), ""),
    };
    let metadata = |keys: [&str; 2]| {
        let entries = list(&record["meta_data"]).filter(|entry| keys.iter().any(|&key| entry["key"] == key));
        entries.map(|entry| raw(&entry["value"])).find(|value| !value.is_empty()).unwrap_or_default()
    };
    let alts: Value =
        list(&record["images"]).filter_map(|image| Some((raw(&image["src"]), json::text(&image["alt"])?))).collect();
    let has_password = json::text(&record["post_password"]).is_some();
    vec![
        (
            "Visibility in catalog",
            if has_password { "password".to_owned() } else { raw(&record["catalog_visibility"]) },
        ),
        ("Sold individually?", flag(&record["sold_individually"]).to_string()),
        ("Short description", lines("short_description")),
        ("Description", lines("description")),
        ("Categories", list(&record["categories"]).map(path).collect::<Vec<_>>().join(", ")),
        ("Tags", names("tags")),
        ("Brands", names("brands")),
        ("Meta: _yoast_wpseo_title", metadata(SEO_TITLE_KEYS)),
        ("Meta: _yoast_wpseo_metadesc", metadata(SEO_DESCRIPTION_KEYS)),
        ("image_alts", alts.to_string()),
    ]
}

/// The name, values and visibility of each attribute. Those that variations use come first, so that none is cut off.
fn attribute_cells(record: &Value, parent: Option<&Value>) -> Vec<String> {
    let mut attributes: Vec<&Value> = list(&record["attributes"]).collect();
    attributes.sort_by_key(|attribute| !flag(&attribute["variation"]));
    let values = |attribute: &Value| joined(list(&attribute["options"]).chain(attribute.get("option")).map(raw), ", ");
    let cells = attributes.iter().map(|one| [raw(&one["name"]), values(one), (one["visible"] != false).to_string()]);
    // Unlike the export, the API leaves out the attributes of which a variation matches any value.
    let is_open = |one: &&Value| flag(&one["variation"]) && attributes.iter().all(|own| own["name"] != one["name"]);
    let open = parent.into_iter().flat_map(|parent| list(&parent["attributes"])).filter(is_open);
    let mut cells: Vec<String> =
        cells.chain(open.map(|one| [raw(&one["name"]), String::new(), String::new()])).flatten().collect();
    cells.resize(3 * ATTRIBUTES, String::new());
    cells
}

fn joined(items: impl Iterator<Item = String>, separator: &str) -> String {
    let escaped = items.map(|item| item.replace('\\', "\\\\").replace(',', "\\,").replace('>', "\\>"));
    escaped.collect::<Vec<_>>().join(separator)
}
