//! Attributes: those that variations leave open become variants, and those that variations do not use become fields.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use catalogue_values::{limits, slug};
use domain::{FieldType, MetadataChange};
use shop_settings::{FieldDefinition, FieldOwner};

use crate::columns::Column;
use crate::issue::{Rejection, quoted};
use crate::sheet::{Row, Sheet};
use crate::values::{self, list, text};
use crate::{IssueCode, OptionValue, Product, Variant};

const KEY_PREFIX: &str = "attribute.";
/// Length of a field's label, and of the name in its key.
const FIELD_CHARS: usize = 90;
/// Length of a value that suits a filter.
const FILTER_CHARS: usize = 30;
/// Length of the values in a SKU.
const SUFFIX_CHARS: usize = 50;

/// An attribute in a product's own row.
struct Attribute {
    name: String,
    values: Vec<String>,
    is_visible: bool,
}

fn of_product(row: Row<'_>) -> Vec<Attribute> {
    let attribute = |&number| {
        let name = text::short(row, Column::OptionName(number))?;
        let items = list::items(row.get(Column::OptionValue(number))?);
        let items = items.filter_map(|item| text::line(row, &item, limits::TEXT_CHARS));
        let values = list::distinct(row, items, |value| value.to_lowercase(), limits::VARIANTS, "values");
        let is_visible = row.get(Column::OptionVisible(number)).and_then(values::parse_flag) != Some(false);
        (!values.is_empty()).then_some(Attribute { name, values, is_visible })
    };
    row.sheet.numbers.iter().filter_map(attribute).collect()
}

fn option_names(variants: &[Variant]) -> HashSet<String> {
    variants.iter().flat_map(|variant| variant.options.iter().flatten()).map(|one| one.name.to_lowercase()).collect()
}

/// The options that have a value, in lower case.
fn choice(variant: &Variant) -> BTreeMap<String, String> {
    let chosen = variant.options.iter().flatten().filter(|option| !option.value.is_empty());
    chosen.map(|option| (option.name.to_lowercase(), option.value.to_lowercase())).collect()
}

/// Replaces a variation that matches any value of an attribute by a variant for each. Of two variations that match the
/// same values, the more specific one has them.
pub(crate) fn expand(parent: Row<'_>, variants: &mut Vec<Variant>) {
    let names = option_names(variants);
    let used: Vec<Attribute> =
        of_product(parent).into_iter().filter(|one| names.contains(&one.name.to_lowercase())).collect();
    let open = |variant: &Variant| -> Vec<&Attribute> {
        let chosen = choice(variant);
        used.iter().filter(|one| !chosen.contains_key(&one.name.to_lowercase())).collect()
    };
    let count = |variant: &Variant| open(variant).iter().map(|one| one.values.len()).fold(1, usize::saturating_mul);
    if variants.iter().map(count).fold(0, usize::saturating_add) > limits::VARIANTS {
        let message = format!(
            "A variant for each value of the \"any\" attributes would make more than {}, so shoppers cannot choose \
             those values. Add them as inputs in the product editor.",
            limits::VARIANTS
        );
        return parent.notice(IssueCode::OptionsChanged, message);
    }
    let (mut general, specific): (Vec<_>, Vec<_>) = variants.drain(..).partition(|variant| !open(variant).is_empty());
    *variants = specific;
    let mut taken: HashSet<_> = variants.iter().map(choice).collect();
    general.sort_by_cached_key(|variant| (variant.draft, open(variant).len()));
    for variation in general {
        let (line, open) = (variation.line, open(&variation));
        let mut all = vec![Vec::<(&String, &String)>::new()];
        for Attribute { name, values, .. } in &open {
            let longer =
                all.iter().flat_map(|start| values.iter().map(move |value| [&start[..], &[(name, value)]].concat()));
            all = longer.collect();
        }
        let before = variants.len();
        variants.extend(
            all.iter().map(|values| with_values(&variation, values, &used)).filter(|one| taken.insert(choice(one))),
        );
        let (report, count) = (&parent.sheet.report, variants.len() - before);
        if count == 0 {
            let message = "Other variations have all the values that this one matches.";
            report.reject(line, Rejection::skipped(IssueCode::DuplicateVariant, message));
        } else {
            let names: Vec<String> = open.iter().map(|one| quoted(&one.name)).collect();
            let message = format!("The variation matches any {}, so each value gets a variant.", names.join(" and "));
            report.notice(line, IssueCode::OptionsChanged, message);
        }
    }
    variants.sort_by_key(|variant| variant.line);
}

/// The SKU and id depend only on the variation and the values, so that a later file gives the same.
fn with_values(variation: &Variant, values: &[(&String, &String)], order: &[Attribute]) -> Variant {
    let mut variant = variation.clone();
    let options = variant.options.get_or_insert_default();
    options.retain(|option| values.iter().all(|(name, _)| name.to_lowercase() != option.name.to_lowercase()));
    options.extend(values.iter().map(|&(name, value)| OptionValue { name: name.clone(), value: value.clone() }));
    options.sort_by_key(|option| order.iter().position(|one| one.name == option.name).unwrap_or(order.len()));
    let chosen = values.iter().map(|(_, value)| value.as_str()).collect::<Vec<_>>().join("/");
    if !variation.sku.is_empty() {
        let stem = shortened(&variation.sku, limits::TEXT_CHARS - SUFFIX_CHARS - 1);
        variant.sku = format!("{stem}-{}", shortened(&slug::from_name(&chosen), SUFFIX_CHARS));
    }
    variant.source_id = variation.source_id.as_ref().map(|id| format!("{id}/{chosen}"));
    variant
}

fn shortened(text: &str, max_chars: usize) -> &str {
    text::cut(text, max_chars).unwrap_or(text)
}

/// Gives the products their other attributes as fields, or as private metadata if product pages did not show them.
/// Returns the fields. Those with only short values are filters.
pub(super) fn into_fields(
    sheet: &Sheet,
    rows: &HashMap<u32, Row<'_>>,
    products: &mut [Product],
) -> Vec<FieldDefinition> {
    let mut fields: BTreeMap<String, (usize, FieldDefinition)> = BTreeMap::new();
    let known = sheet.options.fields.iter().map(|field| &field.key).filter(|key| key.starts_with(KEY_PREFIX));
    let known: BTreeSet<&String> = known.filter(|_| sheet.has_numbered(Column::OptionValue)).collect();
    for product in products {
        let Some(&row) = rows.get(&product.line).filter(|row| !super::family::is_variation(**row)) else { continue };
        let names = option_names(&product.variants);
        // Surplus options are merged into one, such as "Size / Fit".
        let is_option = |key: &str| names.iter().any(|name| name == key || name.split(" / ").any(|part| part == key));
        let mut public: BTreeMap<String, Option<String>> = known.iter().map(|&key| (key.clone(), None)).collect();
        let mut private = BTreeMap::new();
        for Attribute { name, values, is_visible } in
            of_product(row).into_iter().filter(|one| !is_option(&one.name.to_lowercase()))
        {
            let key = format!("{KEY_PREFIX}{}", shortened(&slug::from_name(&name), FIELD_CHARS));
            if is_visible {
                let new =
                    FieldDefinition::new(FieldOwner::Product, &key, FieldType::Text, shortened(&name, FIELD_CHARS));
                let (uses, field) =
                    fields.entry(key.clone()).or_insert((0, FieldDefinition { filterable: true, ..new }));
                *uses += 1;
                field.filterable &= values.iter().all(|value| text::cut(value, FILTER_CHARS).is_none());
            }
            if is_visible { &mut public } else { &mut private }.insert(key, Some(values.join("; ")));
        }
        let change =
            |(key, value): (&String, &Option<String>)| MetadataChange { key: key.clone(), value: value.clone() };
        for variant in &mut product.variants {
            // A column of the field overrides the attribute.
            public.retain(|key, _| variant.fields.iter().all(|own| own.key != *key));
            variant.fields.extend(public.iter().map(change));
            variant.private_fields.extend(private.iter().map(change));
        }
    }
    // A shop has room for a limited number of fields.
    let mut fields: Vec<_> = fields.into_values().collect();
    fields.sort_by_key(|(uses, _)| std::cmp::Reverse(*uses));
    fields.into_iter().map(|(_, field)| field).collect()
}
