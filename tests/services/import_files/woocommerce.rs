//! WooCommerce's format.

use catalogue_files::Severity::{Notice, Refused, Skipped};
use catalogue_files::StockPolicy::{Backorder, Tracked, Untracked};
use catalogue_files::{ErrorCode, Format, IssueCode};

use crate::import_files::support::*;

#[test]
fn a_simple_product_is_read() {
    let catalogue = read(fixture("woo.csv"));
    assert_eq!(summary(&catalogue), ["Mug A-1 9.00 (was 12.00) x4"]);
    assert_eq!((catalogue.format, &variants(&catalogue)[0].id), (Format::WooCommerce, &None));
}

#[test]
fn translated_headings_are_read() {
    assert_eq!(summary(&read(fixture("woo-german.csv"))), ["Krug A-1 9.50 (was 12.50) x4"]);
    for headings in [
        "Typ,Artikelnummer,Name,Regulärer Preis,Lager,Gewicht (kg),Übergeordnetes Produkt,Attribut 1 Name,Attribut 1 Wert(e)",
        "Type,UGS,Nom,Tarif régulier,Stock,Poids (kg),Parent,Nom de l'attribut 1,Valeur(s) de l’attribut 1 ",
        "Tipo,SKU,Nome,Prezzo di listino,Magazzino,Peso (kg),Genitore,Nome dell'attributo 1,Valore dell'attributo 1",
        "Tipo,COD,Nome,Prezzo di listino,Quantità in magazzino,Peso (kg),Genitore,Nome dell'attributo 1,Valore dell'attributo 1",
        "Tipo,SKU,Nombre,Precio normal,Inventario,Peso (kg),Superior,Nombre del atributo 1,Valor(es) del atributo 1",
        "Type,SKU,Naam,Reguliere prijs,Voorraad,Gewicht (kg),Hoofd,Naam eigenschap 1,Waarde eigenschap 1",
        "Tipo,SKU,Nome,Preço,Estoque,Peso (kg),Ascendente,Nome do atributo 1,Valores do atributo 1",
    ] {
        let catalogue = read(format!("{headings}\nvariable,P,Cap,,,\"0,25\",,Size,S\nvariation,S,,5,2,,P,Size,S\n"));
        assert_eq!(summary(&catalogue), ["Cap [Size=S] S 5.00 x2"], "{headings}");
        assert_eq!(variants(&catalogue)[0].weight_grams.value(), Some(&250));
    }
}

#[test]
fn another_language_needs_a_mapping() {
    let file = "ID,Rodzaj,SKU,Nazwa,Cena\n7,simple,A,Kubek,5\n";
    let error = error(file);
    assert_eq!(
        (error.code, Some(error.unknown_headings)),
        (ErrorCode::UnknownFormat, list(&["Rodzaj", "Nazwa", "Cena"]))
    );
    let catalogue = read_with(file, &mapping(&[("Rodzaj", "Type"), ("Nazwa", "Name"), ("Cena", "Regular price")]));
    assert_eq!((catalogue.format, Some(summary(&catalogue))), (Format::WooCommerce, list(&["Kubek A 5.00"])));
}

#[test]
fn variations_find_their_parent_anywhere() {
    let catalogue = read(
        "ID,Type,SKU,Name,Published,Regular price,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,Attribute 2 value(s)\n\
         2,variation,A,,1,1,id:1,Colour,Red,Size,\"1\\,5\"\n\
         1,variable,,Cap,1,,,Size,\"1\\,5, 2\",Colour,\"Red, Blue\"\n\
         3,\"variation, virtual\",B,,0,2,id:1,Size,,Colour,Blue\n\
         4,variation,C,,1,3,id:1,Size,,Colour,Blue\n\
         5,variation,D,,1,,id:1,Size,2,Colour,Red\n\
         6,grouped,G,Set,1,,,,,,\n\
         7,external,E,Link,1,9,,,,,\n\
         8,variation,O,,1,4,gone,Size,2,,\n\
         9,variation,,,1,4,gone,Size,2,,\n\
         10,simple,M,Mug,'-1,5,,,,,\n",
    );
    let expected = [
        "Cap [Size=1,5, Colour=Red] A 1.00",
        "Cap [Size=1,5, Colour=Blue] C-1-5 3.00",
        "Cap [Size=2, Colour=Blue] C-2 3.00",
        "O 4.00",
        "Mug M 5.00 draft",
    ];
    assert_eq!(summary(&catalogue), expected);
    let skipped = [(6, IssueCode::NoPrice), (7, IssueCode::UnsupportedType), (8, IssueCode::UnsupportedType)];
    assert_eq!(issues(&catalogue, Skipped), [&[(4, IssueCode::DuplicateVariant)], &skipped[..]].concat());
    assert_eq!(issues(&catalogue, Refused), [(10, IssueCode::MissingParent)]);
}

#[test]
fn a_sale_includes_both_of_its_days() {
    let catalogue = read(
        "Type,SKU,Regular price,Sale price,Date sale price starts,Date sale price ends\n\
         simple,A,10,8,2026-12-25 0:00:00,2026-12-25 23:59:59\nsimple,B,10,8,2026-12-26,\nsimple,C,10,8,,24.12.2026\n\
         simple,D,10,8,01/02/2026,\nsimple,E,10,12,,\nsimple,F,10,8,,soon\n",
    );
    assert_eq!(
        summary(&catalogue),
        ["A 10.00 (sale 8.00)", "B 10.00 (sale 8.00)", "C 10.00", "D 8.00 (was 10.00)", "E 10.00"]
    );
    let sale = variants(&catalogue)[0].sale.value().unwrap();
    let dates = [sale.starts_at, sale.ends_at].map(|at| at.unwrap().to_string());
    assert_eq!(dates, ["2026-12-25 00:00:00 UTC", "2026-12-26 00:00:00 UTC"]);
    assert_eq!(issues(&catalogue, Refused), [(7, IssueCode::InvalidValue)]);
}

#[test]
fn stock_is_counted_shared_or_untracked() {
    let catalogue = read(
        "Type,SKU,Name,Regular price,In stock?,Stock,Backorders allowed?,Parent,Attribute 1 name,Attribute 1 value(s)\n\
         simple,A,A,1,1,,0,,,\nsimple,B,B,1,0,,0,,,\nsimple,C,C,1,backorder,,0,,,\nsimple,D,D,1,1,3,notify,,,\n\
         variable,P,P,,1,5,0,,Size,\nvariation,S,,1,1,parent,0,P,Size,S\nvariation,M,,1,1,,0,P,Size,M\n\
         variation,L,,1,1,9,0,P,Size,L\n",
    );
    let stock: Vec<_> = variants(&catalogue).iter().map(|v| (v.stock, v.stock_policy.unwrap())).collect();
    let simple = [(None, Untracked), (Some(0), Tracked), (Some(0), Backorder), (Some(3), Backorder)];
    assert_eq!(stock, [&simple[..], &[(Some(3), Tracked), (Some(2), Tracked), (Some(9), Tracked)]].concat());
    assert_eq!(issues(&catalogue, Notice), [(6, IssueCode::SharedStock)]);
}

#[test]
fn lists_and_descriptions_are_unescaped() {
    let catalogue = read(
        "Type,SKU,Name,Regular price,Short description,Description,Categories,Tags,Images\n\
         simple,A,Salt &amp; pepper,1,Short,<b>One</b>\\nTwo\\n<ul>\\n<li>Three</li>\\n</ul>,\"Food > Nuts\\, seeds, Sale\",\
         \"a\\,b, c\",\"https://example.com/a b.jpg, https://example.com/c\\,d.jpg\"\n",
    );
    let product = &catalogue.products[0];
    assert_eq!(product.name.as_deref(), Some("Salt & pepper"));
    assert_eq!(product.description, text("Short\n\nOne\nTwo\nThree"));
    assert_eq!(categories(product), ["Food/Nuts, seeds", "Sale"]);
    assert_eq!(product.tags, list(&["a,b", "c"]));
    assert_eq!(product.images, list(&["https://example.com/a%20b.jpg", "https://example.com/c,d.jpg"]));
}

#[test]
fn parents_that_share_a_sku_are_told_apart_by_name() {
    let catalogue = read(
        "Type,SKU,Name,Regular price,Parent,Attribute 1 name,Attribute 1 value(s)\n\
         variable,007,Palm,,,Height,\nvariable,007,Fern,,,Height,\nvariable,007,Palm - mini,,,Height,\n\
         variation,A,Fern - 30,15,007,Height,30\nvariation,B,Palm - 200,900,007,Height,200\n\
         variation,C,Palm - mini – 20,25,007,Height,20\nvariation,D,Plant - 50,9,007,Height,50\n",
    );
    let expected = ["Palm [Height=200] B 900.00", "Fern [Height=30] A 15.00", "Palm - mini [Height=20] C 25.00"];
    assert_eq!(summary(&catalogue), expected);
    assert_eq!(issues(&catalogue, Refused), [(8, IssueCode::MissingParent)]);

    let simple =
        "Type,SKU,Name,Regular price,Parent\nvariable,7,Palm,,\nsimple,7,Fern,9,\nvariation,A,Fern - 30,15,7\n";
    assert_eq!(summary(&read(simple)), ["Fern 7 9.00"]);
    let namesakes = "Type,SKU,Name,Regular price,Parent\nvariable,7,Palm,,\nvariable,7,Palm,,\nvariation,A,Palm,9,7\n";
    assert_eq!(issues(&read(namesakes), Refused), [(4, IssueCode::MissingParent)]);
}

#[test]
fn an_any_attribute_becomes_a_variant_per_value_without_more_stock() {
    let headings = "ID,Type,SKU,Name,Regular price,Stock,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,Attribute 2 value(s)";
    let catalogue = read(format!(
        "{headings}\n1,variable,P,Sock,,,,Colour,\"Grey, Black\",Length,\"Short, Long, Knee\"\n\
         2,variation,B,,9,7,P,Colour,Black,Length,\n3,variation,BK,,12,1,P,Colour,Black,Length,Knee\n\
         4,variable,C,Candle,,5,,Scent,\"Pine, Rose\",,\n5,variation,,,15,,C,Scent,,,\n"
    ));
    let expected = [
        "Sock [Colour=Black, Length=Short] B-short 9.00 x4",
        "Sock [Colour=Black, Length=Long] B-long 9.00 x3",
        "Sock [Colour=Black, Length=Knee] BK 12.00 x1",
        "Candle [Scent=Pine] * 15.00 x3",
        "Candle [Scent=Rose] * 15.00 x2",
    ];
    assert_eq!(summary(&catalogue), expected);
    assert_eq!(variants(&catalogue)[1].source_id.as_deref(), Some("2/Long"));

    let values = (0..50).map(|n| n.to_string()).collect::<Vec<_>>().join(", ");
    let huge =
        read(format!("{headings}\n1,variable,P,Rug,,,,A,\"{values}\",B,\"{values}\"\n2,variation,R,,9,7,P,A,,B,\n"));
    assert_eq!(summary(&huge), ["Rug R 9.00 x7"]);
    assert!(huge.issues[0].message.contains("more than 2048"));
}

#[test]
fn a_parents_stock_goes_to_the_variations_that_are_for_sale() {
    let catalogue = read(
        "Type,SKU,Name,Published,Regular price,Stock,Parent,Attribute 1 name,Attribute 1 value(s)\n\
         variable,P,Apron,1,,12,,Size,\nvariation,S,,0,1,parent,P,Size,S\nvariation,M,,1,1,parent,P,Size,M\n\
         variation,L,,1,1,parent,P,Size,L\nvariation,XL,,1,,parent,P,Size,XL\n",
    );
    assert_eq!(Vec::from_iter(variants(&catalogue).iter().map(|variant| variant.stock)), [Some(0), Some(6), Some(6)]);
}

#[test]
fn other_attributes_become_fields_and_linked_products_related_ones() {
    let catalogue = read(
        "ID,Type,SKU,Name,Regular price,Stock,Upsells,Cross-sells,Attribute 1 name,Attribute 1 value(s),Attribute 1 visible\n\
         1,simple,A,Tea,5,,\"B, A\",\"id:3, D\",Ingredients,\"Green tea, Yuzu\",1\n\
         2,simple,B,Pot,5,,gone,,Margin,High,0\n\
         3,simple,C,Cup,5,,,,Care,Wash by hand and dry with a soft cloth,1\n4,external,D,Flag,5,,,,,,\n",
    );
    let fields: Vec<_> = catalogue.fields.iter().map(|field| (field.key.as_str(), field.filterable)).collect();
    assert_eq!(fields, [("attribute.care", false), ("attribute.ingredients", true)]);
    let [tea, pot, _] = variants(&catalogue)[..] else { panic!("three variants") };
    assert_eq!(tea.fields[0].value.as_deref(), Some("Green tea; Yuzu"));
    assert_eq!((pot.fields.len(), pot.private_fields.len()), (0, 1));
    let related: Vec<_> = catalogue.products.iter().map(|product| product.related.clone()).collect();
    assert_eq!(related, [list(&["#3", "#4"]), None, list(&[])]);
    assert_eq!(issues(&catalogue, Notice), [(2, IssueCode::ValueIgnored), (3, IssueCode::ValueIgnored)]);
}

#[test]
fn hidden_products_are_unlisted_and_those_with_a_password_are_drafts() {
    let catalogue = read(
        "Type,SKU,Name,Published,Visibility in catalog,Regular price,Stock,Parent\n\
         simple,A,Mug,1,hidden,5,,\n\"simple, downloadable\",B,Song,1,search,5,,\n\
         variable,P,Cap,1,password,,,\nvariation,S,,1,visible,5,,P\n",
    );
    assert_eq!(summary(&catalogue), ["Mug A 5.00", "Song B 5.00", "Cap S 5.00 draft"]);
    assert_eq!(catalogue.products[0].unlisted, Some(true));
    let notices = [(3, IssueCode::ValueIgnored), (4, IssueCode::Withheld)];
    assert_eq!(issues(&catalogue, Notice), notices);
}

#[test]
fn unrecognised_stock_and_sale_date_columns_are_reported() {
    let file = |stock: &str, end: &str| {
        read(format!(
            "Type,SKU,Name,Regular price,Sale price,In stock?,{stock},{end}\nsimple,A,Mug,9,5,1,4,2019-03-31\n"
        ))
    };
    let italian = file("Magazzino", "Termine data del prezzo di vendita");
    assert_eq!(summary(&italian), ["Mug A 9.00 x4"]);
    let finnish = file("Varasto", "Alennus päättyy");
    assert_eq!(issues(&finnish, Notice), [(1, IssueCode::NoStockColumn), (2, IssueCode::CheckPrices)]);
}

#[test]
fn shortcodes_and_embedded_media_are_removed_with_a_notice() {
    for (description, expected, lost) in [
        ("https://youtu.be/a1", "Video", None),
        ("<iframe src='//player.vimeo.com/video/7'></iframe>", "Video", None),
        ("Tea [video mp4='a.mp4'][/video]", "Tea", Some("[video mp4='a.mp4']")),
        ("[vc_row][box]Tea[/box][gallery]", "Tea", Some("[vc_row]")),
        ("Tea<iframe width=1 src='https://example.com/v'></iframe>", "Tea", Some("https://example.com/v")),
        ("Tea<img src='/a.jpg'><audio controls></audio>", "Tea", Some("\"/a.jpg\" and 1 more")),
        (
            "Tea [2 pack] [new] [video included]<img src='https://example.com/a'>",
            "Tea [2 pack] [new] [video included]",
            None,
        ),
    ] {
        let catalogue = read(format!("Type,SKU,Description\nsimple,A,{description}\n"));
        assert_eq!(catalogue.products[0].description, text(expected));
        let named: Vec<bool> =
            catalogue.issues.iter().map(|issue| lost.is_some_and(|lost| issue.message.contains(lost))).collect();
        assert_eq!(named, Vec::from_iter(lost.map(|_| true)), "{:?}", catalogue.issues);
    }
}

#[test]
fn ids_dates_and_names_are_read_as_spreadsheets_write_them() {
    let catalogue = read(
        "ID;Type;SKU;Name;Regular price;Sale price;Date sale price ends;Parent;Attribute 1 name;Attribute 1 value(s)\n\
         1.0;variable;;Wool\u{a0}cap;;;;;;\n2.0;variation;A;;9;5;46381;id:1;Size;S\n3.0;variation;B;;9;5;46380;id:1;Size;M\n\
         4.0;variation;C;;9;5;25-Dec-26;id:1;Size;L\n5.0;variation;D;;9;5;December 24, 2026;id:1;Size;XL\n",
    );
    let expected =
        ["[Size=S] A 9.00 (sale 5.00)", "[Size=M] B 9.00", "[Size=L] C 9.00 (sale 5.00)", "[Size=XL] D 9.00"];
    assert_eq!(summary(&catalogue), expected.map(|variant| format!("Wool cap {variant}")));
}

#[test]
fn columns_of_seo_and_swatch_plugins_are_read() {
    let catalogue = read(
        r##"Type,SKU,Name,Regular price,Meta: _yoast_wpseo_title,Meta: rank_math_description,Swatches Attributes
simple,C,Cap,5,%%title%% %%sep%%,80% wool &amp; 20% silk,"{""Colour"":{""terms"":{""Navy"":{""color"":""#00A""},""Tartan"":{""color"":""""}}}}"
"##,
    );
    let cap = &catalogue.products[0];
    assert!(cap.seo_title.is_absent());
    assert_eq!(cap.seo_description, text("80% wool & 20% silk"));
    assert_eq!(cap.swatches, Some([("Navy".to_owned(), "#0000aa".to_owned())].into()));
}

#[test]
fn sold_individually_is_a_maximum_of_one() {
    let catalogue = read("Type,SKU,Name,Regular price,Sold individually?\nsimple,A,Mug,5,1\nsimple,B,Cup,5,0\n");
    let maxima: Vec<_> = catalogue.products.iter().map(|product| product.quantity[1].apply(None)).collect();
    assert_eq!(maxima, [Some(1), None]);
}

#[test]
fn a_variation_without_a_low_stock_amount_has_its_parents() {
    let file = "Type,SKU,Name,Parent,Regular price,Low stock amount,Attribute 1 name,Attribute 1 value(s)\n\
                variable,P,Cap,,,4,Size,\"S, M\"\nvariation,S,,P,5,,Size,S\nvariation,M,,P,5,0,Size,M\n";
    let catalogue = read(file);
    let amounts = variants(&catalogue).into_iter().map(|variant| variant.low_stock_threshold.apply(None));
    assert_eq!(Vec::from_iter(amounts), [Some(4), Some(0)]);
}
