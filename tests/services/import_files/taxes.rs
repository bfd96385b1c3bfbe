//! Tax classes and products without shipping, in every format.

use catalogue_files::Severity::Notice;
use catalogue_files::{Field, Format, IssueCode};

use crate::import_files::support::*;

/// The tax class of each variant, and whether it is shipped.
fn facts(file: &str, format: Format) -> Vec<(Field<String>, Option<bool>)> {
    let catalogue = read(file);
    assert_eq!((catalogue.format, catalogue.unused_columns.len()), (format, 0));
    variants(&catalogue).into_iter().map(|variant| (variant.tax_class.clone(), variant.requires_shipping)).collect()
}

#[test]
fn woocommerce_variations_follow_their_parent() {
    let rows = "simple,A,Book,1,taxable,reduced-rate,,\n\
                \"simple, downloadable, virtual\",B,Song,1,none,reduced-rate,,\n\
                simple,C,Stamp,1,shipping,,,\n\
                variable,D,Tea,,taxable,reduced-rate,,\n\
                variation,D1,Loose,1,taxable,parent,D,\n\
                \"variation, virtual\",D2,Course,1,taxable,,D,\n\
                variable,E,Voucher,,none,,,\n\
                variation,E1,Paper,1,,reduced-rate,E,\n\
                variation,F1,Orphan,1,taxable,parent,F,\n";
    let expected = [
        (text("reduced-rate"), Some(true)),
        (text("zero-rate"), Some(false)),
        (text("zero-rate"), Some(true)),
        (text("reduced-rate"), Some(true)),
        (Field::Empty, Some(false)),
        (text("zero-rate"), Some(true)),
        (Field::Absent, Some(true)),
    ];
    for headings in ["Tax status,Tax class", "Steuerstatus,Steuerklasse"] {
        let file = format!("Type,SKU,Name,Regular price,{headings},Parent,Tags\n{rows}");
        assert_eq!(facts(&file, Format::WooCommerce), expected);
    }
}

#[test]
fn shopify_says_only_whether_a_variant_is_taxed() {
    for headings in [
        "Handle,Title,Variant SKU,Variant Price,Variant Taxable,Variant Requires Shipping",
        "URL handle,Title,SKU,Price,Charge tax,Requires shipping",
    ] {
        let file = format!("{headings}\na,Mug,A,1,TRUE,TRUE\nb,Card,B,1,false,false\nc,Cap,C,1,,\n");
        let expected = [(Field::Absent, Some(true)), (text("zero-rate"), Some(false)), (Field::Absent, None)];
        assert_eq!(facts(&file, Format::Shopify), expected);
    }
}

#[test]
fn vendure_tax_categories_are_classes() {
    let file = "name,optionGroups,sku,price,taxCategory\nMug,,A,1,standard \nBook,,B,1,Reduced Tax\n";
    assert_eq!(facts(file, Format::Vendure), [(Field::Empty, None), (text("Reduced Tax"), None)]);
}

#[test]
fn unknown_words_and_long_classes_are_reported() {
    let long = "x".repeat(101);
    let catalogue =
        read(format!("sku,price,tax_class,tax status,requires_shipping\nA,1,{long},,\nB,1,,eh,\nC,1,,,eh\n"));
    let expected = [(2, IssueCode::Truncated), (3, IssueCode::ValueIgnored), (4, IssueCode::ValueIgnored)];
    assert_eq!(issues(&catalogue, Notice), expected);
}

#[test]
fn customs_data_survives_a_spreadsheet_or_is_reported() {
    for (cells, code, country, notices) in [
        ("6109.10 00,de", text("61091000"), text("DE"), 0),
        ("'090121,Ethiopia", text("090121"), text("ET"), 0),
        ("90121,", text("090121"), Field::Empty, 1),
        ("9012100,UK", text("9012100"), text("GB"), 1),
        ("6109.1,Narnia", Field::Absent, Field::Absent, 2),
        ("6.1091E+11,", Field::Absent, Field::Empty, 1),
        (",", Field::Empty, Field::Empty, 0),
    ] {
        let catalogue = read(format!("sku,price,tariff_code,origin_country\nA,1,{cells}\n"));
        let variant = variants(&catalogue)[0];
        assert_eq!((&variant.tariff_code, &variant.origin_country), (&code, &country), "{cells}");
        assert_eq!(issues(&catalogue, Notice).len(), notices, "{cells}");
    }
}

#[test]
fn a_woocommerce_variation_without_a_shipping_class_has_its_parents() {
    let rows = "simple,A,Cup,1,,\nvariable,B,Table,,Bulky,\nvariation,B1,Oak,1,,B\nvariation,B2,Glass,1,Fragile,B\n\
                variation,C1,Orphan,1,,C\n";
    for heading in ["Shipping class", "Versandklasse"] {
        let catalogue = read(format!("Type,SKU,Name,Regular price,{heading},Parent\n{rows}"));
        let classes = Vec::from_iter(variants(&catalogue).into_iter().map(|variant| variant.shipping_class.clone()));
        assert_eq!(classes, [Field::Empty, text("Bulky"), text("Fragile"), Field::Absent]);
    }
}
