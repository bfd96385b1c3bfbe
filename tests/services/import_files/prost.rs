//! Prost's own format, including files from before variants.

use catalogue_files::Severity::{Notice, Refused};
use catalogue_files::{Field, Format, IssueCode, Product, ReadOptions, Variant};

use crate::import_files::support::*;

#[test]
fn an_export_from_before_variants_keeps_its_meaning() {
    let file = "\u{feff}sku;name;price;currency;stock;category;description;images;id;version;stock_counted\n\
                WIN-001;\"'=SUM(A1)\";12,50;CHF;7;Wine, white;\"'- Slate;\n- Lime\";/a.webp /b.webp;p1;3;9";
    let catalogue = read(file);
    let [product] = &catalogue.products[..] else { panic!("{catalogue:?}") };
    assert_eq!((catalogue.format, summary(&catalogue)), (Format::Prost, vec!["=SUM(A1) WIN-001 12.50 x7".to_owned()]));
    assert_eq!(product.description, text("- Slate;\n- Lime"));
    assert_eq!(product.images, list(&["/a.webp", "/b.webp"]));
    assert_eq!(categories(product), ["Wine, white"]);
    let variant = &product.variants[0];
    assert_eq!(variant.price.unwrap().currency().code(), "CHF");
    assert_eq!((variant.id.as_deref(), variant.version, variant.stock_counted), (Some("p1"), Some(3), Some(9)));
    assert_eq!((&variant.options, variant.draft, variant.stock_policy), (&None, None, None));
    assert_eq!((catalogue.issues, catalogue.unused_columns), (vec![], vec![]));
}

#[test]
fn a_missing_column_keeps_a_value_and_an_empty_cell_clears_it() {
    let variants = vec![Variant { line: 2, sku: "A".to_owned(), ..Variant::default() }];
    assert_eq!(read("sku\nA").products, [Product { line: 2, variants, ..Product::default() }]);
    let cleared = &read("sku,description,images,category,barcode\nA,,,,").products[0];
    assert_eq!((&cleared.description, &cleared.variants[0].barcode), (&Field::Empty, &Field::Empty));
    assert_eq!((&cleared.images, &cleared.categories), (&Some(vec![]), &Some(vec![])));
}

#[test]
fn a_variant_row_without_its_first_row_clears_nothing() {
    let product =
        &read("sku,name,slug,description,tags,images,option1_name,option1_value\nA,,cap,,,,Size,L").products[0];
    assert_eq!((&product.description, &product.tags, &product.images), (&Field::Absent, &None, &None));
}

#[test]
fn an_existing_category_can_have_the_nesting_sign_in_its_name() {
    let file = "sku,category\nA,Wine > 10 years";
    assert_eq!(categories(&read(file).products[0]), ["Wine/10 years"]);
    let options = ReadOptions { category_names: vec!["wine > 10 years".to_owned()], ..options() };
    assert_eq!(categories(&read_with(file, &options).products[0]), ["Wine > 10 years"]);
}

#[test]
fn mistakes_refuse_their_rows() {
    let catalogue = read("sku,name,price,stock\nA,Tea,1,1\nA,Tea,2,1\nB,,1,1\nC,Tea,1,1.5\n\"D\n1\",Tea,1,1\n");
    let codes =
        [IssueCode::DuplicateVariant, IssueCode::MissingValue, IssueCode::InvalidValue, IssueCode::InvalidValue];
    assert_eq!(issues(&catalogue, Refused), (3..).zip(codes).collect::<Vec<_>>());
    assert_eq!(summary(&catalogue), ["Tea A 1.00 x1"]);
}

#[test]
fn hand_made_lists_are_understood() {
    for (name, expected) in [
        ("unknown-columns.csv", "Mug A-1 12.50 x40"),
        ("unknown-price-column.csv", "MUG-1 15.00"),
        ("draft-and-sale.csv", "Mug A-1 9.00 (was 12.50) x4 draft"),
        ("sku-with-spaces.csv", "Cap Cap - Red/L 10.00"),
    ] {
        let catalogue = read(fixture(name));
        assert_eq!((summary(&catalogue), catalogue.unused_columns), (vec![expected.to_owned()], vec![]));
    }
    let sizes = read("sku,name,price,option1_name,option1_value\nS,Cap,1,Size,S\nL,Cap,2,,L\n");
    assert_eq!(summary(&sizes), ["Cap [Size=S] S 1.00", "Cap [Size=L] L 2.00"]);
    assert_eq!(summary(&read("sku,name,price,type,tags,tags\nA,Mug,5,simple,a,b\n")), ["Mug A 5.00"]);
    let extra = read("sku,name,price,stock,quantity,note,blank\nA,Mug,5,1,2,x,\n");
    assert_eq!(
        (summary(&extra), extra.unused_columns),
        (list(&["Mug A 5.00 x1"]).unwrap(), list(&["quantity", "note"]).unwrap())
    );
}

#[test]
fn a_description_is_html_only_if_it_has_tags() {
    let html = &read(fixture("html-description.csv")).products[0];
    assert_eq!(
        (&html.description, &html.description_html),
        (&text("Salt & pepper"), &text("<p>Salt &amp; pepper</p>"))
    );
    let plain = &read("sku,description\nA,1 < 2 &amp; <info@example.com>").products[0];
    assert_eq!(
        (&plain.description, &plain.description_html),
        (&text("1 < 2 &amp; <info@example.com>"), &Field::Absent)
    );
}

#[test]
fn images_are_split_and_checked() {
    for product in read(fixture("images-comma.csv")).products {
        assert_eq!(product.images, list(&["https://127.0.0.1:19300/a.jpg", "https://127.0.0.1:19300/b.jpg"]));
    }
    let catalogue = read("sku,images\nA,\"https://example.com/w_1,h_1/a.jpg //example.com/b /\\example.com/c\"");
    assert_eq!(catalogue.products[0].images, list(&["https://example.com/w_1,h_1/a.jpg", "https://example.com/b"]));

    let catalogue = read(fixture("preview-passes.csv"));
    assert_eq!(
        issues(&catalogue, Notice),
        [(1, IssueCode::NoStockColumn), (2, IssueCode::ImageUnusable), (3, IssueCode::ImageUnusable)]
    );
    assert_eq!(issues(&catalogue, Refused), [(4, IssueCode::InvalidValue)]);
    assert_eq!(catalogue.products[0].images, None);
}

#[test]
fn a_date_field_is_read_as_spreadsheets_save_it_unless_it_is_ambiguous() {
    for (rows, day) in
        [("A,01.02.2026", "2026-02-01"), ("A,1/2/2026\nB,12/24/2026", "2026-01-02"), ("A,1/2/2026", "1/2/2026")]
    {
        let catalogue = read(format!("sku,Day (field.date.day)\n{rows}\n"));
        assert_eq!(variants(&catalogue)[0].fields[0].value.as_deref(), Some(day));
    }
}

#[test]
fn a_json_cell_with_an_unknown_key_or_the_wrong_shape_refuses_its_row() {
    let input = |more: &str| format!(r#"[{{"key": "a", "label": "A", "type": "text", {more}}}]"#);
    for (column, cell, cause) in [
        ("inputs", input(r#""surchage": {"amount": "3.00", "currency": "EUR"}"#), "unknown field `[0].surchage`"),
        ("inputs", input(r#""limits": {"maxlength": 20}"#), "unknown field `maxlength`"),
        ("inputs", input(r#""limits": []"#), "[0].limits: invalid type: list"),
        ("inputs", r#"[["a", "A", "text"]]"#.to_owned(), "[0]: invalid type: list"),
        ("metadata", "[]".to_owned(), "list, expected an object"),
        ("private_metadata", r#"{"a": 1}"#.to_owned(), "a: invalid type: integer"),
        ("image_alts", r#"["Front"]"#.to_owned(), "list, expected an object"),
        ("swatches", r##"{"Navy": {"colour": "#001f3f"}}"##.to_owned(), "`Navy` has no colour"),
    ] {
        let catalogue = read(format!("sku,name,price,{column}\nA,Cap,5,\"{}\"\nB,Mug,5,\n", cell.replace('"', "\"\"")));
        assert_eq!(
            (summary(&catalogue).len(), issues(&catalogue, Refused)),
            (1, vec![(2, IssueCode::InvalidValue)]),
            "{cell}"
        );
        assert!(catalogue.issues.iter().any(|issue| issue.message.contains(cause)), "{:?}", catalogue.issues);
    }
}
