//! Shopify's format.

use catalogue_files::Severity::{Notice, Refused, Skipped};
use catalogue_files::StockPolicy::{Backorder, Tracked, Untracked};
use catalogue_files::{Field, Format, IssueCode, NetContent, Unit};

use crate::import_files::support::*;

#[test]
fn old_headings_are_read() {
    let catalogue = read(fixture("shopify-old.csv"));
    assert_eq!((catalogue.format, catalogue.rows), (Format::Shopify, 3));
    assert_eq!(summary(&catalogue), ["Cap [Size=S] Cap - S 10.00 x3", "Cap [Size=L] * 12.00 x0"]);
    assert_eq!(issues(&catalogue, Notice), [(3, IssueCode::NegativeStock), (3, IssueCode::SkuGenerated)]);
    assert_eq!(catalogue.issues[0].product.as_deref(), Some("Cap"), "a row without a title is named by its handle");
    assert_eq!(catalogue.products[0].images, list(&["/images/a.svg", "/images/b.svg"]));
    assert_eq!(catalogue.products[0].description, text("Wool"));
}

#[test]
fn new_headings_are_read() {
    let catalogue = read(
        "Title,URL handle,Vendor,Product category,Type,Tags,Published on online store,Status,SKU,Barcode,Option1 name,\
         Option1 value,Price,Compare-at price,Inventory tracker,Inventory quantity,Continue selling when out of stock,\
         Product image URL,Image position,Unit price total measure,Unit price total measure unit,SEO title\n\
         Wine,wine,Acme,Food > Drinks,Red,\"dry, new\",TRUE,Active,'007,'0123,Size,S,9,12,shopify,4,DENY,/b.jpg,2,75,CL,x\n\
         Cork,cork,,,,,TRUE,Draft,C,,Title,Default Title,1,1,,,CONTINUE,,,,,\n\
         ,wine,,,,,,,L,,,L,15,0,shopify,0,CONTINUE,/a.jpg,1,,,\n",
    );
    assert_eq!(
        summary(&catalogue),
        ["Wine [Size=S] 007 9.00 (was 12.00) x4", "Wine [Size=L] L 15.00 x0", "Cork C 1.00 draft"]
    );
    let (wine, variants) = (&catalogue.products[0], variants(&catalogue));
    assert_eq!(
        (&wine.brand, &wine.tags, &wine.images),
        (&text("Acme"), &list(&["dry", "new"]), &list(&["/a.jpg", "/b.jpg"]))
    );
    assert_eq!(categories(wine), ["Food/Drinks", "Red"]);
    assert_eq!(variants.iter().flat_map(|v| v.stock_policy).collect::<Vec<_>>(), [Tracked, Backorder, Untracked]);
    assert_eq!(variants[0].barcode, text("0123"));
    assert_eq!(variants[0].net_content, Field::Value(NetContent { amount: 750.into(), unit: Unit::Ml }));
    assert_eq!(wine.seo_title, text("x"));
}

#[test]
fn empty_cells_in_variant_rows_clear_nothing() {
    assert_eq!(read(fixture("shopify-over-existing.csv")).products[0].description, text("Stoneware"));
    let alone = read("Handle,Title,Body (HTML),Variant SKU,Variant Price\nmug,,,A,5\nmug,,,B,6\n");
    assert_eq!((summary(&alone).len(), &alone.products[0].description), (2, &Field::Absent));
}

#[test]
fn generated_skus_do_not_depend_on_the_order_of_rows() {
    let skus = |rows: &[&str]| {
        let catalogue = read(format!("Handle,Title,Option1 Value,Variant SKU,Variant Price\n{}\n", rows.join("\n")));
        let mut skus: Vec<String> = variants(&catalogue).iter().map(|variant| variant.sku.clone()).collect();
        skus.sort();
        skus
    };
    let first = skus(&["mug,Mug,S,X,1", "cap,Cap,S,,1", "cap,,L,X,1"]);
    // A change of these values makes re-imports create duplicates.
    assert_eq!(first, ["X", "X-83763e4f", "cap-s-306b5d42"]);
    assert_eq!(skus(&["mug,Mug,S,X,2", "", "cap,Hat,L,X,2", "cap,,S,,2"]), first);
}

#[test]
fn rows_that_cannot_be_sold_are_reported() {
    let catalogue = read(
        "Handle,Title,Published,Option1 Name,Option1 Value,Variant SKU,Variant Price\n\
         cap,Cap,true,Size,S,A,1\ncap,,,,S,B,1\ncap,,,,L,C,\nmug,Mug,true,,,,\njug,Jug,maybe,Size,S,D,1\njug,,,,L,E,1\n",
    );
    assert_eq!(summary(&catalogue), ["Cap [Size=S] A 1.00"]);
    assert_eq!(issues(&catalogue, Skipped), [(4, IssueCode::NoPrice), (5, IssueCode::NoVariants)]);
    let refused = [(3, IssueCode::DuplicateVariant), (6, IssueCode::InvalidValue), (7, IssueCode::MissingParent)];
    assert_eq!(issues(&catalogue, Refused), refused);
}

#[test]
fn every_variant_of_a_gift_card_gets_the_reserved_tax_class() {
    let catalogue = read(
        "Handle,Title,Published,Option1 Name,Option1 Value,Variant SKU,Variant Price,Variant Inventory Qty,Gift Card\n\
         card,Card,true,Value,10,A,10,1,true\ncard,,,,25,B,25,1,\nmug,Mug,true,,,C,5,1,false\n",
    );
    let variants = catalogue.products.iter().flat_map(|product| &product.variants);
    let classes: Vec<_> = variants.map(|variant| variant.tax_class.value().map(String::as_str)).collect();
    assert_eq!(classes, [Some("prost-gift-card"), Some("prost-gift-card"), None]);
    assert_eq!(issues(&catalogue, Notice), []);
}

#[test]
fn metafields_define_fields_and_apply_to_every_variant() {
    let catalogue = read(
        "Handle,Title,Option1 Name,Option1 Value,Variant Price,Status,Size (cm) (product.metafields.custom.size),\
         product.metafields.app.synced,Empty (product.metafields.custom.empty)\n\
         book,Book,Cover,Soft,9,unlisted,21,TRUE,\nbook,,,Hard,12,,,,\n",
    );
    let fields: Vec<_> =
        catalogue.fields.iter().map(|one| format!("{} {:?} {}", one.label, one.kind, one.visible)).collect();
    assert_eq!(fields, ["Size (cm) Text true"]);
    let values = [domain::MetadataChange::set("custom.size", "21"), domain::MetadataChange::set("app.synced", "true")];
    assert_eq!(variants(&catalogue)[1].fields, values[..1]);
    assert_eq!(variants(&catalogue)[1].private_fields, values[1..]);
    assert_eq!((catalogue.products[0].unlisted, variants(&catalogue)[1].draft), (Some(true), Some(false)));
}

#[test]
fn linked_values_get_labels_and_keep_their_generated_skus() {
    let file = |link: &str, values: &str| {
        let rows = values.split(' ').map(|value| format!("a,Ring,Style,{value},{link},1\n"));
        read(
            "Handle,Title,Option1 Name,Option1 Value,Option1 Linked To,Variant Price\n".to_owned()
                + &rows.collect::<String>(),
        )
    };
    for (field, values, labels) in [
        ("color-pattern", "orange-1 rose-gold blue-2 red red-1 Navy", "Orange|Rose gold|Blue|Red|Red 1|Navy"),
        ("size", "s xl 2xl 2l 36 6-12-months one-size", "S|XL|2XL|2l|36|6-12 months|One size"),
        ("shoe-size", "10 10-5", "10|10.5"),
        ("model", "pixel-8 type-1 type-2", "Pixel 8|Type 1|Type 2"),
    ] {
        let (linked, plain) = (file(&format!("product.metafields.shopify.{field}"), values), file("", values));
        let of = |catalogue| {
            Vec::from_iter(variants(catalogue).iter().map(|v| v.options.as_ref().unwrap()[0].value.clone()))
        };
        assert_eq!((of(&linked).join("|"), of(&plain).join(" ")), (labels.to_owned(), values.to_owned()));
        assert!(variants(&linked).iter().zip(variants(&plain)).all(|(one, other)| one.sku == other.sku));
        assert_eq!(linked.unused_columns, [""; 0]);
    }
}

#[test]
fn barcodes_skus_and_images_are_cleaned() {
    let catalogue = read(
        "Handle,Title,Body (HTML),Variant SKU,Variant Barcodes,Image Src,Variant Price\n\
         a,A,<img src=//example.com/a.png>,\"A-1\n B\",upc:036000291452; EAN:4006381333931,//example.com/b.png,1\n\
         b,B,<a href=https://cdn.shopify.com/m.pdf>Manual</a>,B,'isbn:9780306406157,,1\nc,C,,C,lot:7,,1\n",
    );
    let (first, all) = (&catalogue.products[0], variants(&catalogue));
    assert_eq!(all[0].sku, "A-1 B");
    assert_eq!([0, 1, 2].map(|nth| all[nth].barcode.clone()), ["4006381333931", "9780306406157", "lot:7"].map(text));
    assert_eq!(first.description_html, text("<img src=\"https://example.com/a.png\">"));
    assert_eq!(first.images, list(&["https://example.com/b.png"]));
    assert!(catalogue.issues.iter().any(|issue| issue.line == 4 && issue.message.contains("m.pdf")));
}

#[test]
fn columns_of_markets_are_explained_and_metafields_are_read_in_any_case() {
    let catalogue = read(
        "Handle,Title,Variant SKU,Variant Price,Variant Inventory Qty,Included / Canada,Price / Canada,\
         Compare At Price / Canada,Included / EU,COLOR (PRODUCT.METAFIELDS.SHOPIFY.COLOR-PATTERN)\n\
         a,A,A,1,1,false,2.00,,true,rose-gold; orange-1\n",
    );
    let messages = Vec::from_iter(catalogue.issues.iter().map(|issue| issue.message.as_str()));
    assert!(matches!(messages[..], [a, b] if a.contains("excludes") && b.contains("no currency")), "{messages:?}");
    let colours = domain::MetadataChange::set("shopify.color-pattern", "Rose gold; Orange");
    assert_eq!(variants(&catalogue)[0].fields, [colours]);
}
