//! Product groups: variant names, option rules, and edits that apply to all variants.

use std::collections::HashSet;

use domain::{Money, ProductGroupId, ProductInput};
use products_client::{
    BulkUpdate, MAX_CATEGORIES, MAX_HTML_CHARS, MAX_PRICE_MINOR, MAX_TAGS, OptionChange, Product, ProductOption,
    UpdateGroup, product_changed,
};
use rust_decimal::{Decimal, RoundingStrategy};
use serde::Serialize;
use service::Error;

use super::entry::{distinct, gallery, replace, set_categories, set_price};
use super::presentation::Presentation;

/// Maximum length of a variant's name.
pub const MAX_NAME_CHARS: usize = 200;
/// Long titles are shortened to no less than this, to leave room for the option values.
const MIN_TITLE_CHARS: usize = 80;

/// A row of `product_groups`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Group {
    /// The group's id.
    pub id: ProductGroupId,
    /// The name without options. A simple product uses its variant's name: see [`Group::title`].
    pub name: String,
    /// Unique name for URLs.
    pub slug: String,
    /// Sanitised HTML.
    pub description_html: Option<String>,
    /// The gallery. A simple product uses its variant's images: see [`Group::gallery`].
    pub images: Vec<String>,
    /// Texts for search engines, alt texts and swatches.
    #[serde(flatten)]
    pub presentation: Presentation,
    /// Increases with every write.
    pub version: i64,
}

impl Group {
    /// The product's name, given any of its variants.
    pub fn title<'a>(&'a self, variant: &'a Product) -> &'a str {
        if variant.options.is_empty() { &variant.name } else { &self.name }
    }

    /// The product's gallery, given any of its variants.
    pub fn gallery<'a>(&'a self, variant: &'a Product) -> &'a [String] {
        if variant.options.is_empty() { &variant.images } else { &self.images }
    }
}

/// Whether drafts and unlisted products are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
pub enum Visibility {
    /// Published variants that are not unlisted.
    Listed,
    /// Published variants only.
    Published,
    /// Drafts only.
    Drafts,
    /// All variants.
    All,
}

impl Visibility {
    /// Admins see drafts when they ask for a product by id or slug.
    pub fn of(caller: &service::Caller) -> Visibility {
        if caller.can(service::Permission::CatalogueRead) { Visibility::All } else { Visibility::Published }
    }

    /// Whether the product is shown.
    pub fn shows(self, product: &Product) -> bool {
        match self {
            Visibility::Listed => !product.draft && !product.unlisted,
            Visibility::Published => !product.draft,
            Visibility::Drafts => product.draft,
            Visibility::All => true,
        }
    }
}

/// `Cap - S / Blue`, shortened to the 200 characters that a name may have.
pub fn variant_name(title: &str, options: &[ProductOption]) -> String {
    if options.is_empty() {
        return shortened(title, MAX_NAME_CHARS);
    }
    let values: Vec<&str> = options.iter().map(|option| option.value.as_str()).collect();
    let suffix = format!(" - {}", values.join(" / "));
    let room = MAX_NAME_CHARS.saturating_sub(suffix.chars().count()).max(MIN_TITLE_CHARS);
    shortened(&(shortened(title, room) + &suffix), MAX_NAME_CHARS)
}

pub(super) fn shortened(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        text.to_owned()
    } else {
        text.chars().take(max_chars - 1).chain(['…']).collect()
    }
}

/// Errors: 422 unless both variants have the same option names in the same order.
pub fn check_same_options(variant: &Product, sibling: &Product) -> Result<(), Error> {
    let names = |product: &Product| product.options.iter().map(|option| option.name.clone()).collect::<Vec<_>>();
    let message = match names(sibling) {
        expected if expected.is_empty() => "the product has no options; add an option to it first".to_owned(),
        expected if expected != names(variant) => format!("must name the product's options: {}", expected.join(", ")),
        _ => return Ok(()),
    };
    Err(Error::invalid("options", "mismatch", message))
}

/// A description as it is stored: plain text on the variants, and HTML on the group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Description {
    /// The plain text.
    pub text: Option<String>,
    /// Sanitised HTML.
    pub html: Option<String>,
}

impl Description {
    /// The description after an edit. New HTML also provides the text; new text alone removes the outdated HTML.
    ///
    /// Errors: 422 if the HTML is too complex, or if it or its text is too long.
    pub fn edited(self, text: Option<Option<String>>, html: Option<Option<String>>) -> Result<Description, Error> {
        match (text, html) {
            (text, Some(Some(html))) => {
                let html = catalogue_values::html::sanitize(&html)
                    .map_err(|limit| Error::invalid("description_html", "too_long", limit.to_string()))?;
                let text = text.unwrap_or_else(|| Some(catalogue_values::html::text_of_sanitized(&html)));
                let text_chars = text.as_ref().map_or(0, |text| text.chars().count());
                if html.chars().count() > MAX_HTML_CHARS || text_chars > products_client::MAX_DESCRIPTION_CHARS {
                    let message = "must be at most 100000 characters after sanitising, and 50000 as plain text";
                    return Err(Error::invalid("description_html", "too_long", message));
                }
                let html = Some(html).filter(|html| !html.is_empty());
                Ok(Description { text: text.filter(|text| !text.is_empty()), html })
            }
            (text, Some(None)) => Ok(Description { text: text.unwrap_or(self.text), html: None }),
            (Some(text), None) if text != self.text => Ok(Description { text, html: None }),
            (_, None) => Ok(self),
        }
    }
}

/// A group and its variants after an edit.
///
/// Errors: 404 without variants, 412 `product_changed`, 422.
pub fn changed_group(group: &Group, variants: &[Product], change: UpdateGroup) -> Result<(Group, Vec<Product>), Error> {
    let first = variants.first().ok_or_else(no_group)?;
    if change.expected_version.is_some_and(|version| version != group.version) {
        return Err(product_changed());
    }
    if let Some(Some(rule)) = change.quantity_rule {
        rule.check().map_err(|cause| Error::invalid("quantity_rule", "invalid", cause))?;
    }
    ProductInput::check_all(change.inputs.as_deref().unwrap_or_default(), first.price.currency())?;
    let presentation = group.presentation.clone().edited(&change)?;
    let is_described = change.description.is_some() || change.description_html.is_some();
    let description = Description { text: first.description.clone(), html: group.description_html.clone() }
        .edited(change.description, change.description_html)?;
    let (title, old_gallery) = (group.title(first), group.gallery(first));
    let mut changed = Group {
        presentation,
        name: change.name.unwrap_or_else(|| title.to_owned()),
        slug: change.slug.unwrap_or_else(|| group.slug.clone()),
        description_html: description.html,
        images: change.images.map_or_else(|| old_gallery.to_vec(), distinct),
        ..group.clone()
    };
    let mut edited = variants.to_vec();
    for variant in &mut edited {
        let options = change.options.as_deref().map(|changes| changed_options(variant, changes)).transpose()?;
        if changed.name != title || options.as_ref().is_some_and(|options| *options != variant.options) {
            replace(&mut variant.options, options);
            variant.name = variant_name(&changed.name, &variant.options);
        }
        if changed.images != old_gallery {
            set_gallery(variant, old_gallery, &changed.images);
        }
        if let Some(categories) = &change.category_ids {
            set_categories(variant, categories.clone());
        }
        replace(&mut variant.description, is_described.then(|| description.text.clone()));
        replace(&mut variant.rules.inputs, change.inputs.clone());
        replace(&mut variant.brand, change.brand.clone());
        replace(&mut variant.tags, change.tags.clone().map(distinct));
        replace(&mut variant.draft, change.draft);
        replace(&mut variant.unlisted, change.unlisted);
        replace(&mut variant.rules.quantity, change.quantity_rule);
        replace(&mut variant.rules.final_sale, change.final_sale);
    }
    if changed.images != old_gallery {
        changed
            .presentation
            .image_alts
            .retain(|image| edited.iter().any(|variant| variant.images.contains(&image.url)));
    }
    Ok((changed, edited))
}

fn changed_options(variant: &Product, changes: &[OptionChange]) -> Result<Vec<ProductOption>, Error> {
    let option = |change: &OptionChange| {
        let name = change.previous_name.as_ref().unwrap_or(&change.name);
        let value = variant.options.iter().find(|option| option.name == *name).map(|option| &option.value);
        let missing = || Error::invalid("options", "missing", format!("the new option {} needs a value", change.name));
        Ok(ProductOption::new(&change.name, value.or(change.value.as_ref()).ok_or_else(missing)?))
    };
    changes.iter().map(option).collect()
}

/// A variant keeps its own image unless that was removed from the gallery; the others show the gallery's first.
fn set_gallery(variant: &mut Product, old: &[String], new: &[String]) {
    let is_own = |image: &String| old.first() != Some(image) && (new.contains(image) || !old.contains(image));
    variant.image_url = variant.image_url.take().filter(is_own).or_else(|| new.first().cloned());
    variant.images = gallery(variant.image_url.as_deref(), new.to_vec());
}

/// The price change of a bulk edit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Repricing {
    /// Prices stay.
    Keep,
    /// Every variant gets this price.
    Set(Money),
    /// Prices are multiplied by this.
    Scale(Decimal),
}

impl Repricing {
    /// Errors: 422 for both a price and a percentage, or a percentage outside -100 to 1000.
    pub fn of(change: &BulkUpdate) -> Result<Repricing, Error> {
        let invalid = |message| Error::invalid("price_change_percent", "invalid", message);
        match (change.price, &change.price_change_percent) {
            (None, None) => Ok(Repricing::Keep),
            (Some(price), None) => Ok(Repricing::Set(price)),
            (None, Some(percent)) => match Decimal::from_str_exact(percent) {
                Ok(percent) if (-Decimal::ONE_HUNDRED..=Decimal::ONE_THOUSAND).contains(&percent) => {
                    Ok(Repricing::Scale(Decimal::ONE + percent / Decimal::ONE_HUNDRED))
                }
                Ok(_) | Err(_) => Err(invalid("must be a decimal number from -100 to 1000")),
            },
            (Some(_), Some(_)) => Err(invalid("give a price or a percentage, not both")),
        }
    }

    fn apply(self, price: Money) -> Result<Money, Error> {
        let factor = match self {
            Repricing::Keep => return Ok(price),
            Repricing::Set(price) => return Ok(price),
            Repricing::Scale(factor) => factor,
        };
        let digits = price.currency().digits();
        let scaled = (price.decimal() * factor).round_dp_with_strategy(digits, RoundingStrategy::MidpointAwayFromZero);
        match Money::from_decimal(scaled, price.currency()) {
            Ok(scaled) if scaled.minor() <= MAX_PRICE_MINOR => Ok(scaled),
            Ok(_) | Err(_) => {
                let message = format!("would raise {price} above the highest possible price");
                Err(Error::invalid("price_change_percent", "out_of_range", message))
            }
        }
    }
}

/// A variant after a bulk edit.
///
/// Errors: 422 if its price or its number of categories or tags would exceed the limit.
pub fn changed_in_bulk(variant: &Product, change: &BulkUpdate, repricing: Repricing) -> Result<Product, Error> {
    let mut changed = variant.clone();
    replace(&mut changed.draft, change.draft);
    set_price(&mut changed, repricing.apply(variant.price)?);
    let kept = variant.category_ids.iter().copied().filter(|id| Some(*id) != change.remove_category_id);
    set_categories(&mut changed, kept.chain(change.add_category_id).collect());
    if changed.category_ids.len() > MAX_CATEGORIES {
        let message = format!("{} would be in more than {MAX_CATEGORIES} categories", variant.name);
        return Err(Error::invalid("add_category_id", "too_many", message));
    }
    let removed: HashSet<String> = change.remove_tags.iter().flatten().map(|tag| tag.to_lowercase()).collect();
    changed.tags.retain(|tag| !removed.contains(&tag.to_lowercase()));
    let mut known: HashSet<String> = changed.tags.iter().map(|tag| tag.to_lowercase()).collect();
    changed.tags.extend(change.add_tags.iter().flatten().filter(|tag| known.insert(tag.to_lowercase())).cloned());
    if changed.tags.len() > MAX_TAGS {
        let message = format!("{} would have more than {MAX_TAGS} tags", variant.name);
        return Err(Error::invalid("add_tags", "too_many", message));
    }
    Ok(changed)
}

/// Returns the 404 `product_group_not_found` error.
pub fn no_group() -> Error {
    Error::not_found("product_group_not_found", "product group not found")
}

#[cfg(test)]
mod tests {
    use domain::{Currency, ProductId};

    use super::*;

    fn euros(amount: &str) -> Money {
        Money::parse(amount, Currency::EUR).unwrap()
    }

    #[test]
    fn a_long_name_keeps_its_option_values() {
        let options = [ProductOption::new("Size", "S"), ProductOption::new("Colour", "Blue")];
        assert_eq!(variant_name("Cap", &options), "Cap - S / Blue");
        let name = variant_name(&"é".repeat(255), &options);
        assert!(name.ends_with("é… - S / Blue") && name.chars().count() == MAX_NAME_CHARS, "{name}");
        let long = [ProductOption::new("Text", "x".repeat(255))];
        assert_eq!(variant_name("Cap", &long).chars().count(), MAX_NAME_CHARS);
    }

    #[test]
    fn text_and_html_stay_consistent() {
        let old = Description { text: Some("Wool".into()), html: Some("<p>Wool</p>".into()) };
        let edit = |text: Option<&str>, html: Option<&str>| {
            old.clone().edited(text.map(|text| Some(text.into())), html.map(|html| Some(html.into()))).unwrap()
        };
        assert_eq!(edit(Some("Wool"), None), old);
        assert_eq!(edit(Some("Silk"), None), Description { text: Some("Silk".into()), html: None });
        let sanitised = edit(None, Some("<p>Salt &amp; pepper</p><script>alert(1)</script>"));
        assert_eq!(sanitised.html.as_deref(), Some("<p>Salt &amp; pepper</p>"));
        assert_eq!(sanitised.text.as_deref(), Some("Salt & pepper"));
    }

    #[test]
    fn a_variant_keeps_its_own_image_while_the_gallery_has_it() {
        let images = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        for (own, new, expected) in [
            ("/a", &["/c", "/a", "/b"][..], Some("/c")),
            ("/b", &["/c", "/a", "/b"], Some("/b")),
            ("/b", &["/a"], Some("/a")),
            ("/other", &["/a"], Some("/other")),
            ("/a", &[], None),
        ] {
            let mut variant = Product::new(ProductId::new(), "Cap", "CAP", euros("1.00"));
            variant.image_url = Some(own.to_owned());
            set_gallery(&mut variant, &images(&["/a", "/b"]), &images(new));
            assert_eq!(variant.image_url.as_deref(), expected, "{own} in {new:?}");
        }
    }

    #[test]
    fn percentages_round_half_up_and_end_a_sale_that_they_cancel_out() {
        let on_sale = Product {
            compare_at_price: Some(euros("21.00")),
            ..Product::new(ProductId::new(), "Cap", "CAP", euros("19.99"))
        };
        let by = |percent: &str| {
            let change = BulkUpdate { price_change_percent: Some(percent.into()), ..Default::default() };
            let changed = changed_in_bulk(&on_sale, &change, Repricing::of(&change)?)?;
            Ok::<_, Error>((changed.price, changed.compare_at_price))
        };
        assert_eq!(by("-25"), Ok((euros("14.99"), Some(euros("21.00")))));
        assert_eq!(by("50"), Ok((euros("29.99"), None)));
        assert!(by("-101").is_err() && by("ten").is_err());
    }
}
