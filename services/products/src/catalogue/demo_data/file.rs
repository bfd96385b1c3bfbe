//! The demo catalogue, a drinks shop: `demo/catalogue.json` and the SVG files in `demo/images`.

use std::sync::LazyLock;

use include_dir::{Dir, include_dir};
use products_client::NetContent;
use serde::Deserialize;

/// The images, by file name.
pub static IMAGES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/demo/images");

pub static DEMO: LazyLock<Demo> = LazyLock::new(|| {
    json::from_str_strict(include_str!("../../../demo/catalogue.json")).expect("demo/catalogue.json is valid")
});

#[derive(Deserialize)]
pub struct Demo {
    /// In display order.
    pub categories: Vec<DemoCategory>,
    /// The products without variants, oldest first. The last ones are one of each category.
    pub products: Vec<DemoProduct>,
    pub groups: Vec<DemoGroup>,
}

#[derive(Deserialize)]
pub struct DemoCategory {
    pub name: String,
    pub description: String,
}

#[derive(Deserialize)]
pub struct DemoProduct {
    pub sku: String,
    pub name: String,
    pub description: String,
    /// The category's name.
    pub category: String,
    /// In euros.
    pub price: String,
    pub stock: i32,
    pub tax_class: Option<String>,
    pub weight_grams: i32,
    /// File names, the main image first.
    pub images: Vec<String>,
}

/// A product with variants.
#[derive(Deserialize)]
pub struct DemoGroup {
    pub name: String,
    pub slug: String,
    pub description: String,
    pub category: String,
    pub brand: String,
    pub tags: Vec<String>,
    /// The names of its options.
    pub options: Vec<String>,
    pub images: Vec<String>,
    pub variants: Vec<DemoVariant>,
}

#[derive(Deserialize)]
pub struct DemoVariant {
    pub sku: String,
    /// One value for each option of the group.
    pub values: Vec<String>,
    pub price: String,
    pub compare_at_price: Option<String>,
    pub stock: i32,
    pub net_content: Option<NetContent>,
    pub tax_class: Option<String>,
    pub weight_grams: i32,
    pub image: String,
}

impl Demo {
    /// Returns the SKUs of all products and variants.
    pub fn skus(&self) -> impl Iterator<Item = &str> {
        let variants = self.groups.iter().flat_map(|group| &group.variants).map(|variant| variant.sku.as_str());
        self.products.iter().map(|product| product.sku.as_str()).chain(variants)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_catalogue_names_exactly_the_images_and_categories_that_exist() {
        let of_products = DEMO.products.iter().map(|it| (&it.category, &it.images));
        let entries: Vec<_> = of_products.chain(DEMO.groups.iter().map(|it| (&it.category, &it.images))).collect();
        let named: BTreeSet<_> = entries.iter().flat_map(|(_, images)| *images).map(String::as_str).collect();
        assert_eq!(named, IMAGES.files().map(|file| file.path().to_str().unwrap()).collect());
        let used: BTreeSet<_> = entries.iter().map(|(category, _)| *category).collect();
        assert_eq!(used, DEMO.categories.iter().map(|category| &category.name).collect());
        for group in &DEMO.groups {
            let fits = |it: &DemoVariant| it.values.len() == group.options.len() && group.images.contains(&it.image);
            assert!(group.variants.iter().all(fits), "{}", group.name);
        }
    }

    #[test]
    fn images_are_small_and_have_no_scripts_or_external_references() {
        for file in IMAGES.files() {
            let svg = file.contents_utf8().unwrap();
            let rest = svg.strip_prefix(r#"<svg xmlns="http://www.w3.org/2000/svg""#).unwrap();
            let words = ["<script", "javascript:", "<image", "<foreignObject", "<style", "http", "<!"];
            let has_handler = rest.split('<').any(|piece| piece.split('>').next().unwrap().contains(" on"));
            assert!(
                svg.len() < 14_000 && !has_handler && !words.iter().any(|word| rest.contains(word)),
                "{:?}",
                file.path()
            );
        }
    }
}
