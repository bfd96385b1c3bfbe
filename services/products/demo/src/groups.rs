//! Demo products with variants.

use crate::{DemoProduct, View};

/// A product with options.
#[derive(Debug, Clone, Copy)]
pub struct DemoGroup {
    /// Unique, also among the products without variants.
    pub name: &'static str,
    /// The last part of its page's URL.
    pub slug: &'static str,
    /// Plain text, the same for all variants.
    pub description: &'static str,
    /// The name of its [`DemoCategory`](crate::DemoCategory).
    pub category: &'static str,
    /// Its maker.
    pub brand: &'static str,
    /// Tags of all variants.
    pub tags: &'static [&'static str],
    /// The names of its options.
    pub options: &'static [&'static str],
    /// In the order of the option picker.
    pub variants: &'static [DemoVariant],
}

/// A variant of a [`DemoGroup`].
#[derive(Debug, Clone, Copy)]
pub struct DemoVariant {
    /// Unique, also among the products without variants.
    pub sku: &'static str,
    /// One value for each option of the group.
    pub values: &'static [&'static str],
    /// In euros, with two digits.
    pub price: &'static str,
    /// The higher price before a sale.
    pub compare_at_price: Option<&'static str>,
    /// Units on hand.
    pub stock: u32,
    /// Net content, for the unit price.
    pub content: Option<Content>,
    /// The package whose front is its image. Variants that look alike share one.
    pub package: DemoProduct,
}

/// The net content of a variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Content {
    /// By weight.
    Grams(u32),
    /// By volume.
    Millilitres(u32),
}

impl DemoGroup {
    /// The gallery: the front of each package, then the other views of the first.
    pub fn gallery(&self) -> Vec<(DemoProduct, View)> {
        let mut packages: Vec<DemoProduct> = self.variants.iter().map(|variant| variant.package).collect();
        packages.dedup_by_key(|package| package.sku);
        let others = packages.iter().take(1).flat_map(|first| [(*first, View::Detail), (*first, View::Served)]);
        packages.iter().map(|package| (*package, View::Front)).chain(others).collect()
    }
}
