//! Groups of rows that belong to one product.

use std::collections::HashMap;

use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::{Row, Sheet};
use crate::values::text;
use crate::{Field, IssueCode, OptionValue, Product};

/// The product that a row belongs to.
pub(super) enum Membership {
    /// The same as all rows with this value in this column.
    Key(Column, String),
    /// That of the row above.
    Previous,
    /// A product of its own.
    New,
}

impl Membership {
    /// By the row's cell in a column, if it is not empty.
    pub fn by(row: Row<'_>, column: Column) -> Option<Membership> {
        row.get(column).map(|key| Membership::Key(column, text::composed(key).to_lowercase()))
    }
}

/// The rows of one product, in file order. Never empty.
pub(super) struct Group<'a> {
    pub rows: Vec<Row<'a>>,
}

pub(super) fn groups<'a>(sheet: &'a Sheet, membership: impl Fn(Row<'a>) -> Membership) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'a>> = Vec::new();
    let mut by_key = HashMap::new();
    let mut index = 0;
    for row in sheet.rows() {
        index = match membership(row) {
            Membership::Key(column, key) => *by_key.entry((column, key)).or_insert(groups.len()),
            Membership::Previous => index,
            Membership::New => groups.len(),
        };
        match groups.get_mut(index) {
            Some(group) => group.rows.push(row),
            None => groups.push(Group { rows: vec![row] }),
        }
    }
    groups
}

impl<'a> Group<'a> {
    /// The row with the product's name, or else the first.
    pub fn first(&self) -> Row<'a> {
        self.rows.iter().copied().find(|row| row.peek(Column::Name).is_some()).unwrap_or(self.rows[0])
    }

    /// The first row that fills a product column, or else the first row. Reports a later row that disagrees.
    pub fn source(&self, column: Column) -> Row<'a> {
        let mut filled = self.rows.iter().filter_map(|&row| Some((row, row.peek(column)?)));
        let Some((source, value)) = filled.next() else { return self.rows[0] };
        if let Some((row, _)) = filled.find(|(_, other)| *other != value) {
            let (heading, line) = (quoted(&row.heading(column)), source.line());
            let message =
                format!("Column {heading} applies to the whole product, so the value of line {line} is used.");
            row.notice(IssueCode::ValueIgnored, message);
        }
        source
    }

    /// The numbers of the option columns, with the first name that a row gives each.
    pub fn option_names(&self) -> Option<OptionNames> {
        let sheet = self.rows[0].sheet;
        let name = |number| self.rows.iter().find_map(|&row| text::short(row, Column::OptionName(number)));
        let numbers = sheet.numbers.iter().filter(|&&number| sheet.has(Column::OptionValue(number)));
        let names: Vec<_> = numbers.map(|&number| (number, name(number).unwrap_or_default())).collect();
        (!names.is_empty()).then_some(OptionNames(names))
    }
}

pub(super) struct OptionNames(Vec<(u16, String)>);

impl OptionNames {
    /// A row's options. A name in the row itself comes before the product's.
    pub fn options(&self, row: Row<'_>) -> Vec<OptionValue> {
        let option = |(number, shared): &(u16, String)| OptionValue {
            name: text::short(row, Column::OptionName(*number)).unwrap_or_else(|| shared.clone()),
            value: text::short(row, Column::OptionValue(*number)).unwrap_or_default(),
        };
        self.0.iter().map(option).filter(|option| !option.name.is_empty() || !option.value.is_empty()).collect()
    }
}

pub(super) fn has_option_value(row: Row<'_>) -> bool {
    row.sheet.numbers.iter().any(|&number| row.peek(Column::OptionValue(number)).is_some())
}

/// For variant rows whose product row is not in the file: their empty product cells clear nothing.
pub(super) fn without_clearing(product: Product) -> Product {
    let set = |field: Field<String>| if field == Field::Empty { Field::Absent } else { field };
    let has_text = product.description.value().is_some();
    Product {
        description_html: if has_text { product.description_html } else { set(product.description_html) },
        description: set(product.description),
        brand: set(product.brand),
        tags: product.tags.filter(|tags| !tags.is_empty()),
        categories: product.categories.filter(|categories| !categories.is_empty()),
        // The images of such rows are only a part of the gallery.
        images: None,
        ..product
    }
}
