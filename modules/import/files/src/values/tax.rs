//! Tax class and tax status.

use domain::{MAX_TAX_CLASS_CHARS, STANDARD_TAX_CLASS, ZERO_TAX_CLASS};

use super::{ignore, is_any, parse_flag, text};
use crate::columns::Column;
use crate::sheet::Row;
use crate::{Field, Format};

/// The tax cells of a row.
#[derive(Debug, Clone)]
pub(crate) struct Tax {
    class: Field<String>,
    is_taxable: Option<bool>,
}

impl Tax {
    pub fn read(row: Row<'_>) -> Tax {
        Tax { class: class(row), is_taxable: is_taxable(row) }
    }

    /// Reads a WooCommerce row, whose class can be `parent`. Without the parent, that class says nothing.
    pub fn read_with_parent(row: Row<'_>, parent: Option<&Tax>) -> Tax {
        let mut tax = Tax::read(row);
        if tax.class.value().is_some_and(|class| is_any(class, &["parent"])) {
            tax.class = parent.map_or(Field::Absent, |parent| parent.class.clone());
            tax.is_taxable = tax.is_taxable.filter(|is_taxable| parent.is_some() || !is_taxable);
        }
        // WooCommerce has one tax status for all variations of a product.
        if parent.is_some_and(|parent| parent.is_taxable == Some(false)) {
            tax.is_taxable = Some(false);
        }
        tax
    }

    /// The value for [`Variant::tax_class`](crate::Variant::tax_class).
    pub fn class(&self) -> Field<String> {
        if self.is_taxable == Some(false) { Field::Value(ZERO_TAX_CLASS.to_owned()) } else { self.class.clone() }
    }

    /// The value for [`Variant::marked_taxable`](crate::Variant::marked_taxable).
    pub fn is_marked_taxable(&self) -> bool {
        self.is_taxable == Some(true)
    }
}

/// Other shops' names for the standard class count as an empty cell.
fn class(row: Row<'_>) -> Field<String> {
    let is_foreign = row.sheet.layout.format != Format::Prost;
    match row.field(Column::TaxClass) {
        Field::Value(class) if is_foreign && is_any(class, &[STANDARD_TAX_CLASS, "standard tax"]) => Field::Empty,
        Field::Value(class) => text::line(row, class, MAX_TAX_CLASS_CHARS).into(),
        Field::Empty => Field::Empty,
        Field::Absent => Field::Absent,
    }
}

/// WooCommerce's status `shipping` taxes only the product's shipping.
fn is_taxable(row: Row<'_>) -> Option<bool> {
    let word = row.get(Column::Taxable)?;
    let is_taxable = if is_any(word, &["taxable"]) {
        Some(true)
    } else if is_any(word, &["none", "shipping"]) {
        Some(false)
    } else {
        parse_flag(word)
    };
    if is_taxable.is_none() {
        ignore(row, Column::Taxable, "is not known. Write taxable, none, true or false.");
    }
    is_taxable
}
