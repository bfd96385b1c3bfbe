//! SQL that reads the catalogue's original texts.

use database::{Connection, Row};
use domain::PurchaseRules;
use domain::{FieldType, Metadata};
use json::Json;
use products_client::{ImageAlt, MAX_DESCRIPTION_CHARS};
use service::Error;
use shop_settings::{FieldOwner, Shop};
use translation::TextFormat::{Html, Line, Text};
use translation::{TranslatableKind, Translation};
use uuid::Uuid;

use super::model::{option_id, option_text};
use crate::catalogue::model::fields;

/// A simple product has its name in its variant.
macro_rules! product_texts {
    () => {
        "SELECT g.id, CASE first.options WHEN '[]' THEN first.name ELSE g.name END AS name, first.description,
            g.description_html, g.safety_information, g.seo_title, g.seo_description, g.image_alts, first.rules,
            (SELECT jsonb_agg(DISTINCT entry) FROM products, jsonb_array_elements(metadata) AS entry
             WHERE group_id = g.id AND num_nulls(deleted_at) = 1) AS entries
        FROM product_groups g CROSS JOIN LATERAL (
            SELECT name, description, options, rules FROM products
            WHERE id = (SELECT (array_agg(id ORDER BY id))[1] FROM products WHERE group_id = g.id AND num_nulls(deleted_at) = 1)
            OFFSET 0) first"
    };
}

database::statements! {
    PRODUCT_TEXTS = concat!(product_texts!(), " WHERE g.id = ANY($1)");
    NEXT_PRODUCT_TEXTS = concat!(product_texts!(), " WHERE g.id > $1 ORDER BY g.id LIMIT 200");
    CATEGORY_TEXTS = "SELECT id, name, description, description_html FROM categories
        WHERE id = ANY($1) AND num_nulls(deleted_at) = 1";
    NEXT_CATEGORY_TEXTS = "SELECT id, name, description, description_html FROM categories
        WHERE id > $1 AND num_nulls(deleted_at) = 1 ORDER BY id LIMIT 200";
    /// Whole numbers, such as shoe sizes, need no translation.
    OPTION_TEXTS = "SELECT DISTINCT value COLLATE \"C\" AS text
        FROM (SELECT value
              FROM (SELECT DISTINCT options FROM products WHERE options <> '[]' AND num_nulls(deleted_at) = 1) used,
                  jsonb_array_elements(options) AS element (option), jsonb_each_text(option)
              UNION SELECT unnest(tags) FROM products WHERE tags <> '{}' AND num_nulls(deleted_at) = 1
              UNION SELECT item FROM products, jsonb_to_recordset(metadata) AS f (key text, value text),
                  unnest(f.value || string_to_array(f.value, '; ')) AS item
              WHERE $3::text[] <> '{}' AND field_hashes IS NOT NULL
                  AND f.key = ANY($3) AND length(item) BETWEEN 1 AND 255 AND num_nulls(deleted_at) = 1) labels
        WHERE value COLLATE \"C\" > $1 AND value !~ '^[0-9]+$' AND ($2::text[] IS NULL OR value = ANY($2))
        ORDER BY 1 LIMIT 5000";
}

/// Reads the products, categories and options that have one of these ids.
pub async fn by_ids(db: &Connection, shop: &Shop, ids: &[String]) -> Result<Vec<Translation>, Error> {
    let uuids: Vec<Uuid> = ids.iter().flat_map(|id| id.parse()).collect();
    let texts: Vec<&str> = ids.iter().filter_map(|id| option_text(id)).collect();
    let mut found = if texts.is_empty() { Vec::new() } else { options(db, shop, "", Some(&texts)).await? };
    found.extend(db.query(PRODUCT_TEXTS, &[&uuids]).await?.iter().map(|row| product(row, shop)));
    found.extend(db.query(CATEGORY_TEXTS, &[&uuids]).await?.iter().map(category));
    Ok(found)
}

/// Reads the next batch of products.
pub async fn products_after(db: &Connection, shop: &Shop, id: Uuid) -> Result<Vec<Translation>, Error> {
    Ok(db.query(NEXT_PRODUCT_TEXTS, &[&id]).await?.iter().map(|row| product(row, shop)).collect())
}

/// Reads the next batch of categories.
pub async fn categories_after(db: &Connection, id: Uuid) -> Result<Vec<Translation>, Error> {
    Ok(db.query(NEXT_CATEGORY_TEXTS, &[&id]).await?.iter().map(category).collect())
}

/// Reads the next batch of the option names, option values, tags and filterable texts in use, or `only` some of them.
pub async fn options(
    db: &Connection,
    shop: &Shop,
    after: &str,
    only: Option<&[&str]>,
) -> Result<Vec<Translation>, Error> {
    let option = |row: &Row| {
        let text: &str = row.get("text");
        let mut option = Translation::new(TranslatableKind::Option, option_id(text), text);
        option.field("name", Line, 255, Some(text));
        option
    };
    let keys = fields::keys(shop, fields::has_shared_texts);
    Ok(db.query(OPTION_TEXTS, &[&after, &only, &keys]).await?.iter().map(option).collect())
}

fn product(row: &Row, shop: &Shop) -> Translation {
    let mut product =
        Translation::new(TranslatableKind::Product, row.get::<_, Uuid>("id").to_string(), row.get("name"));
    product.field("name", Line, 255, row.get("name"));
    match row.get("description_html") {
        Some(html) => product.field("description", Html, 100_000, Some(html)),
        None => product.field("description", Text, MAX_DESCRIPTION_CHARS, row.get("description")),
    }
    product.field("safetyInformation", Text, 10_000, row.get("safety_information"));
    product.field("seoTitle", Line, 255, row.get("seo_title"));
    product.field("seoDescription", Text, 1000, row.get("seo_description"));
    for input in row.get::<_, PurchaseRules>("rules").inputs {
        for text in [&input.label].into_iter().chain(&input.limits.choices) {
            product.wording("input", Line, 100, text);
        }
    }
    for image in row.get::<_, Json<Vec<ImageAlt>>>("image_alts").0 {
        product.wording("imageAlt", Line, 512, &image.alt);
    }
    for item in row.get::<_, Metadata>("entries").items() {
        let Some(field) = shop.field(FieldOwner::Product, &item.key).filter(|field| field.visible) else { continue };
        let format = match field.kind {
            FieldType::Text if !fields::has_shared_texts(field) || item.value.chars().count() > 255 => Text,
            FieldType::RichText => Html,
            _ => continue,
        };
        product.wording("field", format, 2 * Metadata::MAX_VALUE_CHARS, &item.value);
    }
    product
}

fn category(row: &Row) -> Translation {
    let mut category =
        Translation::new(TranslatableKind::Category, row.get::<_, Uuid>("id").to_string(), row.get("name"));
    category.field("name", Line, 100, row.get("name"));
    match row.get("description_html") {
        Some(html) => category.field("description", Html, 20_000, Some(html)),
        None => category.field("description", Text, 2000, row.get("description")),
    }
    category
}
