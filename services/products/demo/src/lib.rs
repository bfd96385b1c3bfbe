//! The demo catalogue: about two hundred products of a drinks shop, identical on every run, with texts, prices, stock
//! and SVG images that this crate generates.

mod catalogue;
mod groups;
mod look;
mod picture;

pub use groups::{Content, DemoGroup, DemoVariant};
use look::Look;

/// A category of the demo catalogue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DemoCategory {
    /// Unique name.
    pub name: &'static str,
    /// One or two sentences for the head of the category's page.
    pub description: &'static str,
}

/// A product of the demo catalogue.
#[derive(Debug, Clone, Copy)]
pub struct DemoProduct {
    /// Unique, e.g. `COF-YIR-250`.
    pub sku: &'static str,
    /// Unique name.
    pub name: &'static str,
    /// Two to four sentences.
    pub description: &'static str,
    /// The name of its [`DemoCategory`].
    pub category: &'static str,
    /// Price in euros with two decimals, e.g. `12.90`.
    pub price: &'static str,
    /// Units on hand.
    pub stock: u32,
    look: Look,
}

/// The view that a product image shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum View {
    /// The product alone.
    Front,
    /// Its label, close up.
    Detail,
    /// The product beside a full glass.
    Served,
}

impl View {
    /// All views, the main image first.
    pub const ALL: [View; 3] = [View::Front, View::Detail, View::Served];
}

impl DemoProduct {
    /// Returns the tax class: coffee and tea count as food, and everything else has the standard class.
    pub fn tax_class(&self) -> Option<&'static str> {
        matches!(self.category, "Coffee" | "Tea").then_some("reduced-rate")
    }

    /// Returns an approximate shipping weight, including the packaging.
    pub fn weight_grams(&self) -> i32 {
        // The SKUs of food and drinks end in their grams or millilitres.
        let content = match self.sku.rsplit('-').next() {
            Some("1KG" | "1L") => Some(1000),
            size => size.and_then(|size| size.parse::<i32>().ok()),
        };
        match (self.category, content) {
            ("Hampers", _) => 4000,
            ("Glassware", _) => 600,
            ("Coffee" | "Tea", Some(grams)) => grams + 40,
            (_, Some(millilitres @ 50..)) => millilitres * 8 / 5,
            _ => 1200,
        }
    }

    /// Renders the main image: an 800 by 800 SVG document without scripts or external references.
    pub fn picture(&self) -> String {
        self.view(View::Front)
    }

    /// Renders the image of one view.
    pub fn view(&self, view: View) -> String {
        picture::draw(self.name, &self.look, view)
    }

    /// Returns an image's lower-case file name: `{sku}.svg` for the front, `{sku}-detail.svg` or `{sku}-served.svg`.
    pub fn file_name(&self, view: View) -> String {
        let sku = self.sku.to_lowercase();
        match view {
            View::Front => format!("{sku}.svg"),
            View::Detail => format!("{sku}-detail.svg"),
            View::Served => format!("{sku}-served.svg"),
        }
    }
}

/// Returns the categories in display order.
pub fn categories() -> &'static [DemoCategory] {
    &catalogue::CATEGORIES
}

/// The products without variants, category by category.
pub fn products() -> Vec<DemoProduct> {
    catalogue::SHELVES.concat()
}

/// The products with variants.
pub fn groups() -> &'static [DemoGroup] {
    &catalogue::GROUPS
}

/// Returns every image of the catalogue, without duplicates.
pub fn pictures() -> Vec<(DemoProduct, View)> {
    let of_products = products().into_iter().flat_map(|product| View::ALL.map(|view| (product, view)));
    of_products.chain(groups().iter().flat_map(DemoGroup::gallery)).collect()
}
