//! Medusa's two templates.

use catalogue_files::Severity::Notice;
use catalogue_files::{ErrorCode, Format, IssueCode, ReadOptions};

use crate::import_files::support::*;

const CURRENT: &str = "Product Handle,Product Title,Product Status,Product Thumbnail,Product Tag 1,Product Image 1,\
    Variant Sku,Variant Manage Inventory,Variant Price USD,Variant Price Europe [EUR],Variant Option 1 Name,Variant Option 1 Value\n\
    cap,Cap,published,/a.jpg,ptag_01,/b.jpg,S,TRUE,12,10,Size,S\n\
    cap,Cap,published,/a.jpg,ptag_01,/b.jpg,,TRUE,14,11.5,Size,L\n\
    mug,Mug,,,,,M,FALSE,6,5,Default option,Default option value\n";

#[test]
fn the_current_template_is_read() {
    let catalogue = read(CURRENT);
    assert_eq!(catalogue.format, Format::Medusa);
    assert_eq!(summary(&catalogue), ["Cap [Size=S] S 10.00", "Cap [Size=L] * 11.50", "Mug M 5.00 draft"]);
    assert_eq!(catalogue.products[0].images, list(&["/a.jpg", "/b.jpg"]));
    assert_eq!(issues(&catalogue, Notice), [(1, IssueCode::NoStockColumn), (3, IssueCode::SkuGenerated)]);
    assert_eq!(catalogue.unused_columns, ["Product Tag 1", "Variant Price USD"]);
}

#[test]
fn the_currency_selects_the_price_column() {
    let with = |code: &str| ReadOptions { currency: code.parse().unwrap(), ..options() };
    assert_eq!(variants(&read_with(CURRENT, &with("USD")))[0].price.unwrap().to_string(), "12.00 USD");
    let error = error_with(CURRENT, &with("GBP"));
    assert_eq!(error.code, ErrorCode::CurrencyNotInFile);
    assert!(error.message.contains("EUR, USD"), "{error}");
}

#[test]
fn the_older_template_is_read() {
    let catalogue = read(
        "Product Handle;Product Title;Product Collection Title;Product Tags;Product Weight;Variant Title;Variant SKU;\
         Variant Inventory Quantity;Price EUR;Option 1 Name;Option 1 Value;Image 1 Url\n\
         mug;Mug;Kitchen;new,blue;400;Small;A;7;1000;;;/a.jpg\nmug;Mug;Kitchen;new,blue;400;Large;B;8;1200;;;/a.jpg\n",
    );
    assert_eq!(summary(&catalogue), ["Mug [Variant=Small] A 1000.00 x7", "Mug [Variant=Large] B 1200.00 x8"]);
    assert_eq!(issues(&catalogue, Notice), [(1, IssueCode::CheckPrices)]);
    let mug = &catalogue.products[0];
    assert_eq!((Some(categories(mug)), &mug.tags), (list(&["Kitchen"]), &list(&["new", "blue"])));
    assert_eq!(mug.variants[0].weight_grams.value(), Some(&400));
}
