//! Labels for the handles that Shopify exports in place of the names of linked values, such as `rose-gold`.

use std::collections::{HashMap, HashSet};

use catalogue_values::slug;

use crate::Product;
use crate::columns::Column;
use crate::sheet::Sheet;

/// The names of the linked options and their metafields, by the line that states them.
pub(crate) type LinkedOptions = HashMap<u32, Vec<(String, String)>>;

pub(crate) fn linked_options(sheet: &Sheet) -> LinkedOptions {
    let mut linked = LinkedOptions::new();
    for (row, &number) in sheet.rows().flat_map(|row| sheet.numbers.iter().map(move |number| (row, number))) {
        if let Some((name, field)) = row.peek(Column::OptionName(number)).zip(row.get(Column::OptionLink(number))) {
            linked.entry(row.line()).or_default().push((name.to_owned(), field.to_owned()));
        }
    }
    linked
}

/// Labels the values of linked options. Call it after SKUs are generated, which depend on the values as written.
pub(crate) fn apply(products: &mut [Product], linked: &LinkedOptions) {
    for product in products {
        for (name, field) in linked.get(&product.line).into_iter().flatten() {
            let options = product.variants.iter_mut().flat_map(|variant| variant.options.iter_mut().flatten());
            let mut options: Vec<_> = options.filter(|option| option.name == *name).collect();
            let labels = of(options.iter().map(|option| option.value.as_str()), field);
            options.iter_mut().for_each(|option| option.value = labels[&option.value].clone());
        }
    }
}

/// Labels a list of handles that are joined by `; `.
pub(crate) fn of_list(cell: &str, field: &str) -> String {
    let labels = of(cell.split("; "), field);
    cell.split("; ").map(|handle| labels[handle].as_str()).collect::<Vec<_>>().join("; ")
}

/// A different label for each handle. Shopify appends a number to the handle of a repeated name: `orange-1`.
fn of<'a>(handles: impl Iterator<Item = &'a str>, field: &str) -> HashMap<String, String> {
    let handles: HashSet<&str> = handles.collect();
    let split = |handle: &'a str| handle.rsplit_once('-').filter(|(_, number)| number.parse::<u8>().is_ok());
    let stem = |handle: &'a str| split(handle).map_or(handle, |(stem, _)| stem);
    let labelled = |&handle: &&'a str| {
        // Other numbers are part of the name, as in `pixel-8`.
        let is_repeat = split(handle).is_some_and(|(_, n)| n == "1" || (n.len() == 1 && field.contains("color")));
        let is_alone = || handles.iter().all(|other| *other == handle || stem(other) != stem(handle));
        let label = label(if is_repeat && is_alone() { stem(handle) } else { handle }, field);
        let is_kept = !slug::is_valid(handle) || label.is_empty() || handles.contains(label.as_str());
        (handle.to_owned(), if is_kept { handle.to_owned() } else { label })
    };
    let labels: HashMap<String, String> = handles.iter().map(labelled).collect();
    if labels.values().collect::<HashSet<_>>().len() == labels.len() {
        labels
    } else {
        labels.into_keys().map(|handle| (handle.clone(), handle)).collect()
    }
}

fn label(handle: &str, field: &str) -> String {
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    let (mut label, mut previous) = (String::new(), "");
    for word in handle.split('-').filter(|word| !word.is_empty()) {
        label.push_str(match (is_number(previous) && is_number(word), word) {
            _ if previous.is_empty() => "",
            (true, "5") if field.contains("shoe") => ".",
            (true, _) => "-",
            (false, _) => " ",
        });
        // Sizes such as `m`, `xl` and `2xl`, but not `2l`.
        let letters = word.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_size = ["s", "m", "l"].contains(&letters.trim_start_matches('x'))
            && (letters.starts_with('x') || (letters == word && !is_number(previous)));
        let capitals = if is_size { word.len() } else { usize::from(previous.is_empty()) };
        label.extend(word.chars().take(capitals).flat_map(char::to_uppercase).chain(word.chars().skip(capitals)));
        previous = word;
    }
    label
}
