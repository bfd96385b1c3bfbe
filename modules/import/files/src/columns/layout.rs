//! Layout of a file: its format, and the position of each column.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use spreadsheets::Record;
use unicode_normalization::UnicodeNormalization;

use super::fields::{self, FieldColumn};
use super::{Column, Key, Vocabulary, kinds};
use crate::formats::{medusa, woocommerce};
use crate::issue::quoted;
use crate::records::{inventory, passwords};
use crate::{ErrorCode, Format, Kind, ReadError, ReadOptions};

/// The rank of a mapped heading, which beats all others.
const MAPPED: usize = 0;

/// Headings of orders, shipments, sales reports and reviews. Such a file can have SKUs and prices too.
const OF_OTHER_FILES: &str = "orderid ordernumber ordername orderdate purchasedate trackingnumber shipmenttrackingnumber \
    customeremail billingemail grosssales netsales totalsales itemssold reviewdate reviewcontent reviewscore reviewername";

pub(crate) struct Layout {
    /// `None` for products.
    pub kind: Option<Kind>,
    pub format: Format,
    /// Up to the last one that is not empty.
    pub headings: Vec<String>,
    pub positions: HashMap<Column, usize>,
    pub fields: Vec<FieldColumn>,
}

/// A heading after the heading map is applied.
enum Heading {
    Written(Key),
    /// With the target as it was given.
    Mapped(Key, String),
    Ignored,
}

impl Heading {
    fn key(&self) -> Option<&Key> {
        match self {
            Heading::Written(key) | Heading::Mapped(key, _) => Some(key),
            Heading::Ignored => None,
        }
    }
}

impl Layout {
    /// `rows` are those below the headings.
    pub fn new(
        heading_row: Record<'_>,
        rows: &[Record<'_>],
        vocabulary: &Vocabulary,
        options: &ReadOptions,
    ) -> Result<Layout, ReadError> {
        passwords::check_headings(heading_row)?;
        let first_row = *rows.first().ok_or_else(ReadError::empty)?;
        let width = heading_row.cells().next_back().map_or(0, |cell| cell.column + 1);
        let written: Vec<String> = (0..width).map(|position| heading_row.text(position).to_owned()).collect();
        let error = |code, message: String| ReadError {
            headings: written.clone(),
            ..ReadError::at(heading_row.line(), code, message)
        };

        let headings = apply_map(&written, options).map_err(|message| error(ErrorCode::InvalidMapping, message))?;
        let type_position = woocommerce_type_position(&headings, first_row, vocabulary);
        let keys: Vec<&Key> = headings.iter().filter_map(Heading::key).collect();
        let is_on_hand = |text: &str| text.trim().eq_ignore_ascii_case("on_hand");
        let has_on_hand = headings.iter().zip(&written).any(|(heading, text)| match heading {
            Heading::Mapped(_, target) => is_on_hand(target),
            other => other.key().is_some() && is_on_hand(text),
        });
        let is_count = kinds::is_count(&keys, has_on_hand, vocabulary);
        let (kind, format) = if is_count {
            (Some(Kind::Inventory), Format::Prost)
        } else {
            let kind = kinds::detect(&keys, first_row, vocabulary);
            (kind, kind.map_or_else(|| detect_format(&headings, type_position, vocabulary), Kind::format))
        };
        let dictionary = kind.map_or(vocabulary.of(format), |kind| &vocabulary.kinds[&kind]);
        let dictionary = if is_count { &vocabulary.count } else { dictionary };
        let meaning = |(heading, text): (&Heading, &String)| match heading {
            Heading::Mapped(key, target) => {
                target_column(key, target, kind, vocabulary).map(|column| Some((column, MAPPED)))
            }
            Heading::Written(_) if format == Format::Medusa && medusa::price_heading(text).is_some() => {
                Ok(medusa::price_column(text, options.currency).map(|column| (column, 1)))
            }
            // The "On hand" of a merchant's own list would count at every import, and put shipped units on sale.
            Heading::Written(key) if kind.is_none() && key.pattern == "onhand" && !is_on_hand(text) => Ok(None),
            Heading::Written(key) => Ok(dictionary.get(key)),
            Heading::Ignored => Ok(None),
        };
        let meanings: Result<Vec<_>, String> = headings.iter().zip(&written).map(meaning).collect();
        let meanings = meanings.map_err(|message| error(ErrorCode::InvalidMapping, message))?;
        let mut positions = positions(&meanings).map_err(|(first, second)| {
            let message = format!(
                "Columns {} and {} ({} and {}) have the same meaning. Remove one of them, or ignore it in the mapping.",
                first + 1,
                second + 1,
                quoted(&written[first]),
                quoted(&written[second])
            );
            error(ErrorCode::DuplicateColumn, message)
        })?;

        let is_unknown = |&position: &usize| {
            meanings[position].is_none() && headings[position].key().is_some() && !written[position].is_empty()
        };
        let mut fields: Vec<FieldColumn> = Vec::new();
        for at in (0..width).filter(|at| kind.is_none() && is_unknown(at)) {
            if let Some(new) = fields::column(&written[at], at, rows, &options.fields)
                && fields.iter().all(|other| other.field.key != new.field.key)
            {
                positions.insert(Column::Custom(at), at);
                fields.push(new);
            }
        }
        let unknown = (0..width).filter(|at| is_unknown(at) && !positions.contains_key(&Column::Custom(*at)));
        let unknown_headings: Vec<String> = unknown.map(|at| written[at].clone()).collect();
        if kind == Some(Kind::Inventory) {
            inventory::add_locations(&mut positions, (0..width).filter(is_unknown), rows);
        }
        let foreign =
            unknown_headings.iter().find(|it| OF_OTHER_FILES.split(' ').any(|key| key == Key::new(it).pattern));
        let problem = match kind {
            Some(kind) => kinds::missing_column(kind, &positions),
            None if foreign.is_some() => foreign.map(|heading| {
                format!("The column {} suggests a kind of file that Prost cannot import. If the file does hold products, ignore that column in the mapping.", quoted(heading))
            }),
            None if is_sufficient(format, &positions, unknown_headings.len(), type_position) => None,
            None => Some(unknown_format_message(&unknown_headings)),
        };
        if let Some(message) = problem {
            return Err(ReadError { unknown_headings, ..error(ErrorCode::UnknownFormat, message) });
        }
        Ok(Layout { kind, format, headings: written, positions, fields })
    }

    /// The heading at a position, or "Column 7" if there is none.
    pub fn label(&self, position: usize) -> String {
        let heading = self.headings.get(position).filter(|heading| !heading.is_empty());
        heading.cloned().unwrap_or_else(|| format!("Column {}", position + 1))
    }
}

fn apply_map(written: &[String], options: &ReadOptions) -> Result<Vec<Heading>, String> {
    // Vendure marks translated columns as `name:de`. The first language is imported.
    let language = written.iter().find_map(|heading| heading.strip_prefix("name").filter(|rest| rest.starts_with(':')));
    let language = language.filter(|_| !written.iter().any(|heading| heading.eq_ignore_ascii_case("name")));
    let key = |heading: &String| Key::new(language.and_then(|suffix| heading.strip_suffix(suffix)).unwrap_or(heading));
    let mut headings: Vec<Heading> = written.iter().map(|heading| Heading::Written(key(heading))).collect();

    let fold = |text: &str| text.trim().nfkc().flat_map(char::to_lowercase).collect::<String>();
    for (source, target) in &options.heading_map {
        let exact = written.iter().position(|heading| heading == source.trim());
        let position = exact.or_else(|| written.iter().position(|heading| fold(heading) == fold(source)));
        let position = position.ok_or_else(|| {
            format!(
                "The mapping names the heading {}, which the file does not have. Check its spelling.",
                quoted(source)
            )
        })?;
        headings[position] =
            if target.trim().is_empty() { Heading::Ignored } else { Heading::Mapped(Key::new(target), target.clone()) };
    }
    Ok(headings)
}

fn target_column(key: &Key, target: &str, kind: Option<Kind>, vocabulary: &Vocabulary) -> Result<Column, String> {
    let found = match kind {
        Some(kind) => vocabulary.kinds[&kind].get(key),
        None => vocabulary.woocommerce.get(key).or_else(|| vocabulary.prost.get(key)),
    };
    found.map(|(column, _)| column).ok_or_else(|| {
        let standard = kind.map_or_else(super::standard_headings, Kind::standard_headings);
        format!("{} is not a standard heading. Use one of: {}.", quoted(target), standard.join("; "))
    })
}

/// WooCommerce's type words stay English, so they identify its exports in any language.
fn woocommerce_type_position(headings: &[Heading], first_row: Record<'_>, vocabulary: &Vocabulary) -> Option<usize> {
    let holds_types = |&position: &usize| {
        let Some(key) = headings[position].key() else { return false };
        let is_candidate = match vocabulary.woocommerce.get(key) {
            Some((column, _)) => column == Column::RowType,
            None => position <= 1 && vocabulary.prost.get(key).is_none(),
        };
        is_candidate && woocommerce::is_type(first_row.text(position))
    };
    (0..headings.len()).find(holds_types)
}

fn detect_format(headings: &[Heading], type_position: Option<usize>, vocabulary: &Vocabulary) -> Format {
    let dictionaries = [&vocabulary.prost, &vocabulary.shopify, &vocabulary.woocommerce];
    let is_generic =
        |key: &Key| dictionaries.iter().filter_map(|one| one.get(key)).any(|(column, _)| column.is_generic());
    let keys = || headings.iter().filter_map(Heading::key).filter(|key| !is_generic(key));
    let has = |patterns: &[&str]| keys().any(|key| patterns.contains(&key.pattern.as_str()));
    let known = |format| keys().filter(|key| vocabulary.of(format).get(key).is_some()).count();
    let beats_prost = |format| known(format) > known(Format::Prost);
    let has_woocommerce =
        |wanted| keys().any(|key| vocabulary.woocommerce.get(key).is_some_and(|(column, _)| column == wanted));
    let is_woocommerce = || {
        let has_own_price =
            headings.iter().any(|heading| matches!(heading, Heading::Written(key) if key.pattern == "price"));
        if type_position.is_some() {
            return !has_own_price || has_woocommerce(Column::Price) || has_woocommerce(Column::Parent);
        }
        // "Regular price" is the usual target of a mapping, so it decides only if no column needs Prost's format.
        let loses_nothing =
            keys().all(|key| vocabulary.woocommerce.get(key).is_some() || vocabulary.prost.get(key).is_none());
        (has_woocommerce(Column::Price) && loses_nothing) || (!has_own_price && beats_prost(Format::WooCommerce))
    };

    if has(&["producthandle", "producttitle"]) && beats_prost(Format::Medusa) {
        Format::Medusa
    } else if has(&["handle", "urlhandle", "title", "variantsku"]) && !has(&["name"]) && beats_prost(Format::Shopify) {
        Format::Shopify
    } else if beats_prost(Format::Vendure) || has(&["optiongroups", "optionvalues"]) {
        Format::Vendure
    } else if is_woocommerce() {
        Format::WooCommerce
    } else {
        Format::Prost
    }
}

/// The best-ranked position of each column, or two positions that rank the same.
fn positions(meanings: &[Option<(Column, usize)>]) -> Result<HashMap<Column, usize>, (usize, usize)> {
    let mut ranked: Vec<(usize, usize, Column)> = meanings
        .iter()
        .enumerate()
        .filter_map(|(position, meaning)| meaning.map(|(column, rank)| (rank, position, column)))
        .collect();
    ranked.sort_by_key(|&(rank, position, _)| (rank, position));
    let mut positions = HashMap::new();
    for (rank, position, column) in ranked {
        match positions.entry(column) {
            Entry::Vacant(entry) => {
                entry.insert(position);
            }
            Entry::Occupied(entry)
                if meanings[*entry.get()] == meanings[position] && (rank == MAPPED || is_essential(column)) =>
            {
                return Err((*entry.get(), position));
            }
            Entry::Occupied(_) => {}
        }
    }
    Ok(positions)
}

/// Whether choosing the wrong one of two columns would do harm. Of other repeated columns, such as those that plugins
/// add, the first is used and the second is reported as unused.
fn is_essential(column: Column) -> bool {
    use Column::{Currency, Handle, Name, Price, SalePrice, Sku, Stock, StockCounted};
    matches!(column, Sku | Handle | Name | Price | SalePrice | Currency | Stock | StockCounted)
        || matches!(column, Column::Email | Column::Consent | Column::Total | Column::Available | Column::Value)
        || matches!(column, Column::OnHand | Column::ExpectedOnHand | Column::Location)
}

/// Whether enough columns are known to create or update products.
fn is_sufficient(
    format: Format,
    positions: &HashMap<Column, usize>,
    unknown: usize,
    type_position: Option<usize>,
) -> bool {
    let has = |column| positions.contains_key(&column);
    let is_identified = has(Column::Sku) || (has(Column::Name) && has(Column::Price));
    match format {
        // Exports of pages, collections and apps have handles and titles too.
        Format::Shopify | Format::Medusa => {
            [Column::Price, Column::RegionPrice, Column::OptionValue(1), Column::Stock].into_iter().any(has)
                || unknown * if has(Column::Sku) { 1 } else { 2 } <= positions.len()
        }
        Format::Vendure => is_identified,
        Format::WooCommerce => {
            let may_hide_price = unknown > 0 && (!has(Column::Name) || unknown > positions.len());
            let hides_types = type_position.is_some() && !has(Column::RowType);
            is_identified && !hides_types && (has(Column::Price) || !may_hide_price)
        }
        Format::Prost => {
            is_identified
                && (unknown == 0 || positions.keys().any(|column| !matches!(column, Column::Sku | Column::Id)))
        }
    }
}

fn unknown_format_message(unknown_headings: &[String]) -> String {
    const LISTED: usize = 60;
    let needs = "A product file needs the columns SKU, Name and Regular price, or SKU and the columns to update.";
    if unknown_headings.is_empty() {
        return format!("A column is missing. {needs}");
    }
    let listed: Vec<String> = unknown_headings.iter().take(LISTED).map(|heading| quoted(heading)).collect();
    format!(
        "These headings are not known: {}{}. {needs} Rename the headings, or map them to WooCommerce's English ones.",
        listed.join(", "),
        if unknown_headings.len() > LISTED { " and more" } else { "" }
    )
}
