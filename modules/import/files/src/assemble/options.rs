//! Option alignment: gives all variants of a product the same option names and different values.

use std::collections::{HashMap, HashSet};

use catalogue_values::limits;

use crate::issue::{Rejection, quoted};
use crate::sheet::Row;
use crate::values::text::cut;
use crate::{Format, IssueCode, OptionValue, Product};

/// Value of an option that a variant leaves empty. In WooCommerce such a variation matches any value.
const ANY: &str = "Any";

/// Options beyond this number are dropped before the rest are merged.
const CONSIDERED: usize = 32;

pub(super) fn align(product: &mut Product, first_row: Row<'_>) {
    if product.variants.iter().all(|variant| variant.options.is_none()) && product.name.is_none() {
        // These rows can only update existing variants, which have their options already.
        return;
    }
    product.variants.iter_mut().filter_map(|variant| variant.options.as_mut()).for_each(|options| name_all(options));
    let names = names_with_values(product);
    if names.len() > limits::OPTIONS {
        let merged = quoted(&names[limits::OPTIONS - 1..].join(" / "));
        let message = format!("A product can have {} options, so {merged} becomes one.", limits::OPTIONS);
        first_row.notice(IssueCode::OptionsChanged, message);
    }

    let report = &first_row.sheet.report;
    let mut lines: HashMap<Vec<OptionValue>, u32> = HashMap::new();
    product.variants.retain_mut(|variant| {
        let given = variant.options.as_deref().unwrap_or_default();
        let value_of = |name: &String| {
            let found = given.iter().find(|option| is_same(&option.name, name) && !option.value.is_empty());
            let value = found.map(|option| option.value.clone()).unwrap_or_else(|| {
                let message = format!("The option {} has no value, so it is imported as \"{ANY}\". Shoppers cannot choose one.", quoted(name));
                report.notice(variant.line, IssueCode::OptionsChanged, message);
                ANY.to_owned()
            });
            OptionValue { name: name.clone(), value }
        };
        let mut options = merge_surplus(names.iter().map(value_of).collect());

        if let Some(&earlier) = lines.get(&options) {
            // WooCommerce allows equal variations, for example in different sizes of pack.
            let is_allowed = first_row.sheet.layout.format == Format::WooCommerce;
            let Some(numbered) = is_allowed.then(|| with_free_number(&options, &lines)).flatten() else {
                let message = format!(
                    "Line {earlier} has a variant of this product with the same options. Give each its own option values."
                );
                report.reject(variant.line, Rejection::refused(IssueCode::DuplicateVariant, message));
                return false;
            };
            let message = format!("Line {earlier} has the same options, so a number is added to this variant's.");
            report.notice(variant.line, IssueCode::OptionsChanged, message);
            options = numbered;
        }
        lines.insert(options.clone(), variant.line);
        if variant.options.is_some() || !options.is_empty() {
            variant.options = Some(options);
        }
        true
    });
}

fn is_same(name: &str, other: &str) -> bool {
    name == other || name.chars().flat_map(char::to_lowercase).eq(other.chars().flat_map(char::to_lowercase))
}

/// Replaces missing and repeated names by "Option 2" and the like.
fn name_all(options: &mut [OptionValue]) {
    let mut seen = HashSet::new();
    for (index, option) in options.iter_mut().enumerate() {
        let mut number = index + 1;
        while option.name.is_empty() || !seen.insert(option.name.to_lowercase()) {
            option.name = format!("Option {number}");
            number += 1;
        }
    }
}

/// The options for which any variant has a value, in the order of their first mention.
fn names_with_values(product: &Product) -> Vec<String> {
    let options = || product.variants.iter().flat_map(|variant| variant.options.iter().flatten());
    let mut with_values: HashSet<String> =
        options().filter(|option| !option.value.is_empty()).map(|option| option.name.to_lowercase()).collect();
    let first_mentions = options().filter(|option| with_values.remove(&option.name.to_lowercase()));
    first_mentions.take(CONSIDERED).map(|option| option.name.clone()).collect()
}

/// Joins the options that exceed the limit to the last one allowed.
fn merge_surplus(mut options: Vec<OptionValue>) -> Vec<OptionValue> {
    if options.len() > limits::OPTIONS {
        let (names, values): (Vec<_>, Vec<_>) =
            options.drain(limits::OPTIONS - 1..).map(|option| (option.name, option.value)).unzip();
        let join = |parts: Vec<String>| {
            let joined = parts.join(" / ");
            cut(&joined, limits::TEXT_CHARS).unwrap_or(&joined).to_owned()
        };
        options.push(OptionValue { name: join(names), value: join(values) });
    }
    options
}

/// The options with "(2)" or a higher number after the last value. `None` if there are no options.
fn with_free_number(options: &[OptionValue], taken: &HashMap<Vec<OptionValue>, u32>) -> Option<Vec<OptionValue>> {
    let (last, others) = options.split_last()?;
    let stem = cut(&last.value, limits::TEXT_CHARS - " (2048)".len()).unwrap_or(&last.value);
    let numbered =
        |number| [others, &[OptionValue { name: last.name.clone(), value: format!("{stem} ({number})") }]].concat();
    (2..=limits::VARIANTS).map(numbered).find(|options| !taken.contains_key(options))
}
