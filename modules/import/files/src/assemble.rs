//! Assembly of products from their rows, and the rules that span rows.

mod options;
mod unique;

use catalogue_values::limits;

pub(crate) use self::unique::make_unique;
pub use self::unique::{distinct_slug, generated_sku};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{self, customs, description, fields, metadata, presentation, price, quantity, selling, text};
use crate::{Assumed, Field, IssueCode, Product, Variant};

/// Builds a product. A product that cannot be read rejects all its rows, and a variant only its own.
///
/// `product` returns the product's own fields and a value for `variant`. `variant` may leave the SKU and option values
/// empty. `None` if no variant is left.
pub(crate) fn product<'a, T>(
    first_row: Row<'a>,
    variant_rows: &[Row<'a>],
    product: impl FnOnce() -> Result<(Product, T), Rejection>,
    mut variant: impl FnMut(Row<'a>, &T) -> Result<Variant, Rejection>,
) -> Option<Product> {
    let others = variant_rows.iter().filter(|row| row.line() != first_row.line());
    let check_markup =
        || std::iter::once(&first_row).chain(others.clone()).try_for_each(|&row| description::check_markup(row));
    // Any format can have these columns through a mapping. Empty cells clear only in the product's own row.
    let source = |column| {
        let filled = std::iter::once(&first_row).chain(variant_rows).find(|row| row.peek(column).is_some());
        filled.copied().or(Some(first_row).filter(|row| row.field(Column::Name) != Field::Empty))
    };
    let read = || -> Result<_, Rejection> {
        first_row.check_width()?;
        check_markup()?;
        let (mut product, shared) = product()?;
        let source = |column| source(column).filter(|row| row.sheet.has(column));
        product.image_alts =
            source(Column::ImageAlts).map(presentation::alts_of_cell).transpose()?.or(product.image_alts);
        product.swatches = source(Column::Swatches).map(presentation::swatches).transpose()?;
        product.inputs = source(Column::Inputs).map(selling::inputs).transpose()?;
        Ok((product, shared))
    };
    let (product, shared) = match read() {
        Ok(read) => read,
        Err(rejection) => {
            let message = format!("The product's row, line {}, is not imported. Correct it first.", first_row.line());
            let consequence = Rejection { code: IssueCode::MissingParent, message, ..rejection };
            others.for_each(|row| row.reject(consequence.clone()));
            first_row.reject(rejection);
            return None;
        }
    };
    if variant_rows.is_empty() {
        let message = "The product has no row with a price. Add one to import it.";
        first_row.reject(Rejection::skipped(IssueCode::NoVariants, message));
    }

    let columns = &first_row.sheet.layout.fields;
    let sources: Vec<_> = columns.iter().map(|column| source(Column::Custom(column.position))).collect();
    let mut variants = Vec::with_capacity(variant_rows.len().min(limits::VARIANTS));
    for &row in variant_rows {
        if variants.len() == limits::VARIANTS {
            let message = format!("A product can have {} variants. Split it into several products.", limits::VARIANTS);
            row.reject(Rejection::refused(IssueCode::TooManyVariants, message));
            continue;
        }
        let read = row.check_width().and_then(|()| variant(row, &shared)).and_then(|variant| {
            let [metadata, private] =
                [Column::Metadata, Column::PrivateMetadata].map(|column| metadata::read(row, column));
            let inherits = row.sheet.layout.format == crate::Format::WooCommerce;
            let stating = |column| if inherits && row.peek(column).is_none() { first_row } else { row };
            Ok(Variant {
                metadata: metadata?,
                private_metadata: private?,
                on_hand: quantity::counted(row, Column::OnHand)?,
                low_stock_threshold: quantity::low_stock_threshold(stating(Column::LowStock)),
                tariff_code: customs::tariff_code(stating(Column::TariffCode)),
                origin_country: customs::origin_country(stating(Column::OriginCountry)),
                components: quantity::components(row)?,
                ..variant
            })
        });
        match read {
            Ok(variant) => {
                let assumed = Assumed { regular_price: price::has_only_sale_prices(row.sheet), ..variant.assumed };
                let (mut fields, mut private_fields) = (Vec::new(), Vec::new());
                for (column, source) in columns.iter().zip(&sources) {
                    let inherits = column.is_shared && row.peek(Column::Custom(column.position)).is_none();
                    let list = if column.is_private { &mut private_fields } else { &mut fields };
                    list.extend(if inherits { *source } else { Some(row) }.map(|row| fields::read(row, column)));
                }
                variants.push(Variant {
                    line: row.line(),
                    assumed,
                    sale: price::sale(row, variant.currency.unwrap_or(row.sheet.options.currency), variant.price),
                    cost: price::cost(row, variant.currency.unwrap_or(row.sheet.options.currency)),
                    fields,
                    private_fields,
                    ..variant
                });
            }
            Err(rejection) => row.reject(rejection),
        }
    }
    if first_row.sheet.layout.format == crate::Format::WooCommerce {
        crate::formats::woocommerce::attributes::expand(first_row, &mut variants);
    }
    let block = |column, max_chars| source(column).map_or(Field::Absent, |row| text::block(row, column, max_chars));
    let seo = |column, max| source(column).map_or(Field::Absent, |row| presentation::seo_text(row, column, max));
    let mut product = Product {
        line: first_row.line(),
        manufacturer: block(Column::Manufacturer, limits::MANUFACTURER_CHARS),
        safety_information: block(Column::SafetyInformation, limits::SAFETY_INFORMATION_CHARS),
        seo_title: seo(Column::SeoTitle, limits::TEXT_CHARS),
        seo_description: seo(Column::SeoDescription, limits::SEO_DESCRIPTION_CHARS),
        variants,
        ..product
    };
    options::align(&mut product, first_row);
    if product.variants.is_empty() {
        return None;
    }
    selling::read(&mut product, source);
    withhold(&mut product, first_row);
    if first_row.get(Column::GiftCard).and_then(values::parse_flag) == Some(true) {
        for variant in &mut product.variants {
            variant.tax_class = Field::Value(domain::GIFT_CARD_TAX_CLASS.to_owned());
            variant.requires_shipping = Some(false);
        }
    }
    Some(product)
}

/// Makes a draft of a product that must not be offered to everybody.
fn withhold(product: &mut Product, row: Row<'_>) {
    if !row.get(Column::Visibility).is_some_and(|word| values::is_any(word, &["password"])) {
        return;
    }
    row.notice(IssueCode::Withheld, "The product is protected by a password, so it is imported as a draft.");
    for variant in &mut product.variants {
        (variant.draft, variant.assumed.draft) = (Some(true), false);
    }
}

/// Replaces the no-break spaces of pasted names, which would not wrap. A name that Prost exported stays as it is.
///
/// Call it after [`make_unique`]: a generated SKU depends on the name as written.
pub(crate) fn use_plain_spaces(products: &mut [Product]) {
    let foreign = products.iter_mut().filter(|product| product.variants.iter().all(|variant| variant.id.is_none()));
    for name in foreign.filter_map(|product| product.name.as_mut()).filter(|name| name.contains('\u{a0}')) {
        *name = name.replace('\u{a0}', " ");
    }
}
