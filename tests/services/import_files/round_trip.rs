//! Writing a catalogue and reading it again gives the same catalogue.

use catalogue_files::{
    Component, Field, NetContent, OptionValue, Product, StockPolicy, Unit, Variant, write_headings, write_product,
};
use catalogue_values::number::DecimalSeparator;
use catalogue_values::{html, limits};
use domain::{MetadataChange, Money};
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use rust_decimal::Decimal;

use crate::import_files::support::*;

pub fn seeded() -> ProptestConfig {
    ProptestConfig { rng_seed: RngSeed::Fixed(24), failure_persistence: None, ..ProptestConfig::default() }
}

fn write(products: &[Product], separator: DecimalSeparator) -> Vec<u8> {
    products
        .iter()
        .fold(write_headings(&[], separator), |file, product| file + &write_product(product, &[], separator))
        .into()
}

/// Trimmed text of the characters that CSV, lists, spreadsheets and HTML give a meaning.
fn line() -> impl Strategy<Value = String> {
    let pieces =
        ["=", "+", "-", "@", "'", "\"", ",", ";", ">", "|", "\\", "\\n", " ", "007", "ä", "茶", "<b>", "&amp;"];
    vec(select(pieces.to_vec()), 1..5)
        .prop_map(|pieces| pieces.concat().trim().to_owned())
        .prop_filter("blank", |text| !text.is_empty())
}

fn field<T: std::fmt::Debug>(value: impl Strategy<Value = T>) -> impl Strategy<Value = Field<T>> {
    option::of(value).prop_map(Field::from)
}

fn metadata() -> impl Strategy<Value = Vec<MetadataChange>> {
    btree_map(line(), option::of(line()), 0..3)
        .prop_map(|entries| entries.into_iter().map(|(key, value)| MetadataChange { key, value }).collect())
}

fn image() -> impl Strategy<Value = String> {
    "(https://example\\.com|/i)/[a-z,/;=]{0,6}"
}

fn distinct<T: PartialEq>(items: Vec<T>) -> Vec<T> {
    items.into_iter().fold(Vec::new(), |mut kept, item| {
        if !kept.contains(&item) {
            kept.push(item);
        }
        kept
    })
}

prop_compose! {
    fn variant()(
        (sku, values) in (line(), [line(), line(), line()]),
        (currency, price, reduction) in (select(vec!["EUR", "JPY", "KWD"]), prop_oneof![0..99_999_i64, 0..limits::PRICE_MINOR - 999], option::of(1..999_i64)),
        (stock, draft, grams) in (0..=limits::STOCK, any::<bool>(), field(0..=limits::WEIGHT_GRAMS)),
        policy in select(vec![StockPolicy::Tracked, StockPolicy::Untracked, StockPolicy::Backorder]),
        (barcode, image, supplier_id) in (field(line()), field(image()), field(line())),
        (tax_class, is_shipped, metadata, private_metadata) in (field(line()), any::<bool>(), metadata(), metadata()),
        content in field((1..99_999_i64, 0..=3_u32, select(Unit::ALL.to_vec()))),
        (id, version) in (option::of("[0-9a-f]{8}"), option::of(1..999_i64)),
    ) -> Variant {
        let currency = currency.parse().expect("a currency");
        let money = |minor| Money::from_minor(minor, currency).expect("an amount");
        Variant {
            options: Some(values.map(|value| OptionValue { name: String::new(), value }).to_vec()),
            sku,
            price: Some(money(price)),
            compare_at_price: reduction.map(|reduction| money(price + reduction)).into(),
            currency: Some(currency), cost: reduction.map(money).into(),
            stock: Some(stock),
            stock_policy: Some(policy),
            draft: Some(draft),
            weight_grams: grams,
            low_stock_threshold: reduction.map(|units| units as u32).into(),
            components: barcode.value().map(|sku| vec![Component { sku: sku.clone(), quantity: 2 }]).into(),
            shipping_class: tax_class.clone(),
            tariff_code: reduction.map(|number| format!("{number:08}")).into(),
            origin_country: is_shipped.then(|| "NA".to_owned()).into(),
            tax_class,
            requires_shipping: Some(is_shipped),
            final_sale: Some(draft),
            barcode,
            image,
            net_content: content.map(|(digits, scale, unit)| NetContent { amount: Decimal::new(digits, scale), unit }),
            supplier_id,
            metadata,
            private_metadata,
            id,
            version,
            ..Variant::default()
        }
    }
}

prop_compose! {
    fn product()(
        (manufacturer, safety_information) in (field(line()), field(vec(line(), 1..3))),
        (seo_title, seo_description) in (field(line()), field(line())),
        (alts, swatches) in (btree_map(image(), line(), 0..3), btree_map(line(), "#[0-9a-f]{6}", 0..3)),
        (name, brand, tags) in (line(), field(line()), vec(line(), 0..4)),
        (lines, markup) in (field(vec(line(), 1..3)), option::of(line())),
        (categories, images) in (vec(vec(line(), 1..4), 0..4), vec(image(), 0..4)),
        (option_names, mut variants) in (vec(line(), 0..=3).prop_map(distinct), vec(variant(), 1..4)),
    ) -> Product {
        variants.truncate(if option_names.is_empty() { 1 } else { 3 });
        for (index, variant) in variants.iter_mut().enumerate() {
            let values = variant.options.take().into_iter().flatten().map(|option| format!("{}{index}.", option.value));
            variant.options = Some(option_names.iter().cloned().zip(values).map(|(name, value)| OptionValue { name, value }).collect());
        }
        let markup = markup.map(|text| html::sanitize(&format!("<p>Text {text}</p>")).expect("simple HTML"));
        Product {
            name: Some(name),
            description: markup.as_deref().map_or(lines.map(|lines| lines.join("\n")), |markup| Field::Value(html::text_of_sanitized(markup))),
            description_html: markup.into(),
            brand,
            manufacturer,
            safety_information: safety_information.map(|lines| lines.join("\n")),
            seo_title,
            seo_description,
            image_alts: Some(alts),
            swatches: Some(swatches),
            tags: Some(distinct(tags)),
            categories: Some(distinct(categories)),
            images: Some(distinct(images)),
unlisted: Some(true),
quantity: [Field::Value(2), Field::Empty, Field::Value(2)],
related: list(&["mug", "käse"]), inputs: Some(Vec::new()),
            variants,
            ..Product::default()
        }
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn reading_gives_what_was_written(
        mut products in vec(product(), 1..4),
        separator in select(vec![DecimalSeparator::Point, DecimalSeparator::Comma]),
    ) {
        for (index, product) in products.iter_mut().enumerate() {
            product.handle = Some(format!("-käse-{index}"));
            product.variants.iter_mut().zip(0..).for_each(|(variant, n)| variant.sku += &format!("/{index}{n}"));
        }
        let mut catalogue = read(write(&products, separator));
        for product in &mut catalogue.products {
            product.line = 0;
            product.variants.iter_mut().for_each(|variant| variant.line = 0);
        }
        prop_assert_eq!(catalogue.issues, []);
        prop_assert_eq!(catalogue.unused_columns, [""; 0]);
        prop_assert_eq!(catalogue.products, products);
    }
}

#[test]
fn the_export_suits_spreadsheets() {
    let products = read("sku,name,price,description,barcode\n007,=1+1,12.5,@home,0012345678905\n").products;
    let file = String::from_utf8(write(&products, DecimalSeparator::Comma)).unwrap();
    assert!(
        file.starts_with("\u{feff}sku;name;price;currency;stock;category;description;images;id;version;"),
        "{file}"
    );
    assert!(file.contains("\n'007;'=1+1;12,50;EUR;;;'@home;") && file.contains(";'0012345678905;"), "{file}");
    let read_back = read(&file);
    assert_eq!(
        (variants(&read_back)[0].sku.as_str(), &variants(&read_back)[0].barcode),
        ("007", &text("0012345678905"))
    );
}
