//! The mapping of fetched records.

use cart_client::shipping::ShippingTerms;
use catalogue_files::{Contents, Entry, ReadOptions, Record, Severity, StockPolicy};
use domain::{DiscountTarget, Money, ProductGroupId};
use orders_client::imported::ImportedPayment;
use products_client::imports::RecordKind::{self, Customers, Discounts, Orders, Products};
use serde_json::{Value, json};
use uuid::Uuid;

use super::lists::List;
use super::{Targets, file, open, read_settings};
use crate::settings::model::Settings;

const SHIRT: ProductGroupId = ProductGroupId(Uuid::from_u128(12));

fn read(kind: RecordKind, records: Vec<Value>, other_lines: &str) -> Contents {
    let lines = file::lines(List::Records(kind), records);
    let text = format!("{}{lines}{other_lines}{}", file::FIRST_LINE, json!({"kind": kind}));
    let options = ReadOptions::new("EUR".parse().unwrap(), "2025-06-01".parse().unwrap());
    open(text.into_bytes(), &options, Targets { products: [("12".to_owned(), SHIRT)].into(), ..Targets::default() })
        .unwrap()
}

/// Reads one record per change to a base.
fn entries(kind: RecordKind, base: &Value, changes: &[Value]) -> Vec<Entry> {
    let record = |(id, change): (u32, &Value)| {
        let mut record = base.clone();
        record.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
        record["id"] = id.into();
        record
    };
    let Contents::Records(file) = read(kind, (1..).zip(changes).map(record).collect(), "") else { panic!("products") };
    (0..file.count).map(|index| file.entry(index)).collect()
}

#[test]
fn an_order_has_the_amounts_that_its_buyer_saw() {
    let base = json!({"status": "processing", "currency": "EUR", "date_created_gmt": "2024-05-01T10:00:00",
        "total": 27, "total_tax": "4.3109", "shipping_total": "4.2017", "shipping_tax": "0.7983", "number": "A-7",
        "discount_total": "2.5210", "discount_tax": "0.4790", "refunds": [{"total": "-2.00"}, {"total": -1.5}],
        "line_items": {"3": {"name": "Cloth &amp; lace", "quantity": 1.5, "subtotal": "20.1681", "subtotal_tax": "3.8319"}},
        "fee_lines": [{"name": "Wrapping", "total": "0.8403", "total_tax": "0.1597"}]});
    let changes = [
        json!({"prices_include_tax": true}),
        json!({"refunds": [], "payment_method": "cod"}),
        json!({"status": "checkout-draft"}),
        json!({"total": "27,00"}),
    ];
    let read = entries(Orders, &base, &changes);
    let [Some(Record::Order(gross)), Some(Record::Order(net))] = [&read[0].record, &read[1].record] else {
        panic!("no orders")
    };
    let amounts =
        [gross.items[0].total, gross.items[1].total, gross.discount, gross.shipping, gross.tax, gross.refunded];
    assert_eq!(amounts.map(Money::minor), [2400, 100, 300, 500, 431, 350]);
    assert_eq!((gross.number.as_str(), gross.items[0].name.as_str()), ("#A-7", "1.5 × Cloth & lace"));
    assert_eq!(
        (gross.payment, net.payment, net.shipping.minor()),
        (ImportedPayment::PartiallyRefunded, ImportedPayment::Pending, 420)
    );
    assert_eq!([2, 3].map(|index| read[index].issues[0].severity), [Severity::Skipped, Severity::Refused]);
}

#[test]
fn a_customer_has_each_address_once_and_no_consent() {
    let address = json!({"first_name": "Ada", "address_1": "Example Street 1", "state": "DE-BE", "country": "DE"});
    let read = entries(Customers, &json!({"billing": address, "shipping": address}), &[json!({})]);
    let Some(Record::Customer(ada)) = &read[0].record else { panic!("no customer") };
    assert_eq!((ada.name.as_deref(), ada.addresses.len(), ada.newsletter_consent), (Some("Ada"), 1, None));
    assert_eq!(ada.addresses[0].region_code.as_deref(), Some("BE"));
}

#[test]
fn a_coupon_never_loses_a_condition_silently() {
    let changes = [
        json!({"code": "shirts", "product_ids": [12], "usage_limit": "5", "usage_count": 2, "status": "publish"}),
        json!({"code": "SHIRTS", "status": "draft"}),
        json!({"code": "ship", "amount": "0.00", "free_shipping": true, "exclude_sale_items": true}),
        json!({"code": "a", "product_ids": [99]}),
        json!({"code": "b", "product_categories": [5]}),
        json!({"code": "c", "discount_type": "fixed_product"}),
        json!({"code": "d", "free_shipping": true}),
        json!({"code": "e", "excluded_product_ids": {"1": 12}}),
        json!({"code": "g", "maximum_amount": "50.00"}),
        json!({"code": "h", "limit_usage_to_x_items": 1}),
        json!({"code": "i", "email_restrictions": ["*@example.com"]}),
        json!({"code": "j", "meta_data": [{"key": "product_brands", "value": [3]}]}),
    ];
    let read = entries(Discounts, &json!({"discount_type": "percent", "amount": "10.00"}), &changes);
    let discount = |index: usize| match &read[index].record {
        Some(Record::Discount(discount)) => discount,
        _ => panic!("{:?}", read[index].issues),
    };
    assert_eq!(
        (&discount(0).terms.product_group_ids, discount(0).terms.usage_limit, discount(0).used),
        (&vec![SHIRT], Some(5), 2)
    );
    assert_eq!((read[1].issues[0].severity, discount(2).terms.target), (Severity::Skipped, DiscountTarget::Shipping));
    assert_eq!([0, 2].map(|index| discount(index).terms.exclude_sale_items), [false, true]);
    for (index, change) in changes.iter().enumerate().skip(2) {
        assert_eq!(discount(index).unsupported.len(), usize::from(index > 2), "{change}");
    }
}

#[test]
fn a_product_keeps_its_slug_currency_and_shared_stock() {
    let product = json!({"id": 7, "type": "variable", "name": "Tea", "slug": "%e8%8c%b6", "description": "One\r\nTwo",
        "manage_stock": true, "stock_quantity": 6, "tags": [{"name": "Hot, sweet"}], "weight": "1",
        "images": [{"src": "https://example.com/a.jpg", "alt": "Leaves"}]});
    let variation = |id: u32, size: &str| {
        json!({"id": id, "regular_price": "1.250", "sale_price": 1, "date_on_sale_to": "2025-05-31T23:59:59",
            "manage_stock": "parent", "stock_quantity": 6, "attributes": [{"name": "Size", "option": size}]})
    };
    let others =
        file::lines(List::Variations(7), vec![variation(8, "0,5 l"), variation(9, "1 l"), variation(9, "1 l")])
            + &file::lines(List::GeneralSettings, vec![json!({"id": "woocommerce_currency", "value": "USD"})]);
    let Contents::Products(catalogue) = read(Products, vec![product], &others) else { panic!("no products") };
    let (tea, small) = (&catalogue.products[0], &catalogue.products[0].variants[0]);
    assert_eq!((tea.handle.as_deref(), tea.description.value().unwrap().as_str()), (Some("茶"), "One\nTwo"));
    assert_eq!((&tea.tags, tea.image_alts.as_ref().unwrap().len()), (&Some(vec!["Hot, sweet".to_owned()]), 1));
    assert_eq!((small.line, small.stock, small.stock_policy), (8, Some(3), Some(StockPolicy::Tracked)));
    assert_eq!(small.price, Money::parse("1.25", "USD".parse().unwrap()).ok());
    assert_eq!(small.options.as_ref().unwrap()[0].value, "0,5 l");
    assert!(small.weight_grams.is_absent());
}

#[test]
fn an_order_keeps_the_choices_of_its_lines_and_an_anonymised_one_has_no_buyer() {
    let entry = |key: &str, label: &str, value: &str| json!({"key": key, "display_key": label, "display_value": value});
    let metadata = [
        entry("pa_color", "Color", "Red"),
        entry("pa_size", "Size", "Medium"),
        entry("Print", "Print", "Ada"),
        entry("_stock", "_stock", "2"),
    ];
    let base = json!({"status": "completed", "currency": "EUR", "date_created_gmt": "2024-05-01T10:00:00", "total": 20,
        "line_items": [{"name": "Shirt - Red", "variation_id": 4, "quantity": 1, "total": 20, "meta_data": metadata}]});
    let changes = [
        json!({}),
        json!({"billing": {"email": "deleted@site.invalid", "last_name": "[deleted]", "phone": "0000 000000"}}),
        json!({"billing": {"last_name": "[gelöscht]"}}),
    ];
    for (index, entry) in entries(Orders, &base, &changes).into_iter().enumerate() {
        let Some(Record::Order(order)) = entry.record else { panic!("no order") };
        assert_eq!(order.items[0].name, "Shirt - Red, Size: Medium");
        assert_eq!(order.note.as_deref(), (index == 0).then_some("Shirt - Red, Print: Ada"));
        assert_eq!((order.email, order.phone, order.billing_address), (None, None, None));
    }
}

#[test]
fn only_a_complete_read_withdraws_a_coupon() {
    let coupon = json!({"id": 1, "code": "kept", "discount_type": "percent", "amount": "10"});
    for (total, count) in [(json!(1), 2), (json!(2), 1), (Value::Null, 1)] {
        let end = json!({"kind": Discounts, "total": total, "root": "https://shop.example.com/wp-json/"});
        let text = format!("{}{}{end}", file::FIRST_LINE, file::lines(List::Records(Discounts), vec![coupon.clone()]));
        let options = ReadOptions::new("EUR".parse().unwrap(), "2025-06-01".parse().unwrap());
        let fetched = ["kept", "gone"].map(|code| ("shop.example.com".to_owned(), code.to_owned())).to_vec();
        let contents = open(text.into_bytes(), &options, Targets { fetched, ..Targets::default() });
        assert!(matches!(contents, Ok(Contents::Records(file)) if file.count == count), "{total}");
    }
}

fn method(title: &str, kind: &str, settings: &Value) -> Value {
    let settings = settings.as_object().unwrap().iter().map(|(name, value)| (name.clone(), json!({"value": value})));
    json!({"title": title, "method_id": kind, "enabled": true, "settings": Value::from_iter(settings)})
}

/// The lines of a German shop with gross prices and one zone. `changes` replace its settings.
fn shop(location: &Value, methods: Vec<Value>, changes: &[(&str, &str)]) -> String {
    let settings =
        [("currency", "EUR"), ("default_country", "DE"), ("calc_taxes", "yes"), ("prices_include_tax", "yes")];
    let settings =
        settings.iter().chain(changes).map(|(id, it)| json!({"id": format!("woocommerce_{id}"), "value": it}));
    let lists = [
        (List::GeneralSettings, Vec::from_iter(settings)),
        (List::TaxRates, vec![json!({"id": 1, "country": "DE", "rate": "19"})]),
        (List::ShippingClasses, vec![json!({"id": 7, "slug": "bulky"}), json!({"id": 8, "slug": "letter"})]),
        (List::Zones, vec![json!({"id": 1, "name": "Home"})]),
        (List::ZoneLocations(1), vec![location.clone()]),
        (List::ZoneMethods(1), methods),
    ];
    lists.into_iter().map(|(list, records)| file::lines(list, records)).collect()
}

fn germany(methods: Vec<Value>) -> String {
    shop(&json!({"type": "country", "code": "DE"}), methods, &[])
}

fn settings(lines: &str) -> Settings {
    read_settings(format!("{}{lines}{}", file::FIRST_LINE, json!({"kind": RecordKind::Settings})).into_bytes()).unwrap()
}

/// The methods that each zone offers to one unit of a shipping class.
fn offered(settings: &Settings, class: Option<&str>) -> String {
    let lines = [(class, 1)];
    let shown = |it: &ShippingTerms| {
        let (name, kind) = (it.name.as_deref().unwrap_or("Shipping"), if it.pickup { " collected" } else { "" });
        let from = it.min_subtotal.map(|minimum| format!(" from {}", minimum.amount())).unwrap_or_default();
        format!("{name}{kind} {}{from}", it.price_for(&lines).unwrap().amount())
    };
    let zones = settings.tariff.as_ref().unwrap().zones.iter().map(|zone| {
        let methods = zone.methods.iter().filter(|it| it.allows_classes(&lines)).map(shown);
        format!("{}: {}", zone.name, Vec::from_iter(methods).join(", "))
    });
    Vec::from_iter(zones).join("; ")
}

fn lists(settings: &Settings, label: &str) -> bool {
    settings.left_out.iter().any(|(listed, _)| listed == label)
}

#[test]
fn a_blank_cost_is_not_offered_and_a_cost_of_zero_is() {
    let read = settings(&germany(vec![
        method(
            "Freight",
            "flat_rate",
            &json!({"cost": "", "class_cost_7": "49", "class_cost_8": "", "no_class_cost": ""}),
        ),
        method("Parcel", "flat_rate", &json!({"cost": "5"})),
        method("Letter", "flat_rate", &json!({"cost": "", "class_cost_8": "0"})),
        method("Unfinished", "flat_rate", &json!({"cost": ""})),
        method("Members", "free_shipping", &json!({"requires": "membership"})),
    ]));
    assert_eq!(
        [None, Some("bulky"), Some("letter")].map(|class| offered(&read, class)),
        ["Home: Parcel 5.00", "Home: Parcel 5.00, Freight 49.00", "Home: Parcel 5.00, Letter 0.00"]
    );
    assert!(lists(&read, "Shipping method Unfinished in Home") && lists(&read, "Shipping method Members in Home"));
}

#[test]
fn a_zone_gets_no_more_methods_than_cart_accepts() {
    let methods = (0..21).map(|at| method(&format!("Rate {at}"), "flat_rate", &json!({"cost": "5"})));
    let read = settings(&germany(methods.collect()));
    assert!(lists(&read, "Shipping method Rate 20 in Home") && !lists(&read, "Shipping method Rate 19 in Home"));
}

#[test]
fn pickup_locations_come_from_the_latest_orders() {
    let order = |id: u32, month: u32, title: &str, total: &str| {
        let metadata = json!([{"key": "pickup_address", "value": "Market 1"}, {"key": "Items", "value": "Tea"}]);
        json!({"id": id, "date_created_gmt": format!("2024-0{month}-01T10:00:00"), "shipping_lines":
            [{"method_id": "pickup_location", "method_title": title, "total": total, "meta_data": metadata}]})
    };
    let orders = vec![order(3, 6, "Market", "0.0000"), order(2, 5, "Market", "2.0000"), order(1, 1, "Fair", "0.0000")];
    let orders = file::lines(List::LatestOrders, orders);

    let read = settings(&(germany(Vec::new()) + &orders));
    assert_eq!(offered(&read, None), "All countries: Market collected 2.00");
    assert_eq!(read.tariff.as_ref().unwrap().zones[0].methods[0].description.as_deref(), Some("Market 1"));
    assert!(read.notices.iter().any(|notice| notice.contains("2 of the latest 3 orders")));
    assert!(lists(&read, "Pickup location Fair"));

    let parcel = vec![method("Parcel", "flat_rate", &json!({"cost": "5"}))];
    assert_eq!(offered(&settings(&(germany(parcel) + &orders)), None), "Home: Parcel 5.00, Market collected 2.00");
}

#[test]
fn a_shop_whose_methods_cannot_move_delivers_nothing() {
    let place = |kind: &str, code: &str| json!({"type": kind, "code": code});
    let free = || vec![method("Local", "free_shipping", &json!({"requires": ""}))];
    for (lines, zone, label) in [
        (germany(Vec::new()), "All countries", "Rest of the world"),
        (germany(vec![method("Courier", "table_rate", &json!({}))]), "Home", "Home"),
        (shop(&place("state", "DE:DE-BY"), free(), &[]), "All countries", "Rest of the world"),
    ] {
        let read = settings(&lines);
        assert_eq!(offered(&read, None), format!("{zone}: "));
        assert!(lists(&read, &format!("Delivery in {label}")), "{:?}", read.left_out);
    }
    let turned_off = settings(&shop(&place("country", "DE"), Vec::new(), &[("ship_to_countries", "disabled")]));
    assert_eq!(offered(&turned_off, None), "All countries: Shipping 0.00");
}

#[test]
fn an_address_gets_the_methods_of_the_first_zone_that_matches() {
    let zones: [(&str, &[&str]); 9] = [
        ("Blocked", &["country DE", "postcode 27498"]),
        ("Islands", &["country DE", "postcode 2594*", "postcode 26465...26579", "postcode 274*", "postcode 2?9"]),
        ("Courier", &["postcode 0...01099"]),
        ("Catalina", &["state US:CA", "postcode 90704"]),
        ("Pacific", &["state US:HI", "state US:CA"]),
        ("Bavaria", &["state DE:DE-BY"]),
        ("Europe", &["country DE", "country AT"]),
        ("Too late", &["country DE", "postcode 10115"]),
        ("World", &[]),
    ];
    let mut lines = shop(&json!({"type": "country", "code": "FR"}), Vec::new(), &[]);
    for (id, (name, places)) in (2..).zip(zones) {
        let place = |text: &&str| text.split_once(' ').map(|(kind, code)| json!({"type": kind, "code": code}));
        let methods = (name != "Blocked").then(|| method(name, "flat_rate", &json!({"cost": "5"})));
        lines += &file::lines(List::Zones, vec![json!({"id": id, "name": name, "order": id})]);
        lines += &file::lines(List::ZoneLocations(id), places.iter().filter_map(place).collect());
        lines += &file::lines(List::ZoneMethods(id), Vec::from_iter(methods));
    }
    let read = settings(&lines);
    let zones = &read.tariff.as_ref().unwrap().zones;
    for (country, code, expected) in [
        ("DE", "27498", ""),
        ("DE", "27499", "Islands"),
        ("DE", "25946", "Islands"),
        ("DE", "26548", "Islands"),
        ("DE", "01067", "Courier"),
        ("DE", "10115", "Europe"),
        ("AT", "1010", "Europe"),
        ("US", "90704", "Catalina"),
        ("US", "94103", "Pacific"),
        ("US", "10001", "World"),
    ] {
        let (country_code, postal_code) = (country.parse().unwrap(), Some(code.to_owned()));
        let place = cart_client::taxes::Place { country_code, region_code: None, postal_code, city: None };
        let zone = zones.iter().find(|zone| zone.countries.contains(&country_code)).unwrap();
        let names = zone.methods.iter().filter(|it| it.serves(&place)).filter_map(|it| it.name.clone());
        assert_eq!(String::from_iter(names), expected, "{code}");
        assert!(!zone.methods[0].is_local());
    }
    for label in ["Places of the zone Islands in Germany", "Places of the zone Bavaria in Germany"] {
        assert!(lists(&read, label), "{:?}", read.left_out);
    }
    assert!(lists(&read, "The zone Courier abroad"));
}

#[test]
fn a_minimum_that_counts_differently_is_listed_and_never_easier_to_reach() {
    for (ignores, display, minimum) in [("no", "incl", "24.00"), ("yes", "incl", "24.00"), ("no", "excl", "28.56")] {
        let terms = json!({"requires": "min_amount", "min_amount": "24", "ignore_discounts": ignores});
        let (location, free) = (json!({"type": "country", "code": "DE"}), method("Free", "free_shipping", &terms));
        let read = settings(&shop(&location, vec![free], &[("tax_display_cart", display)]));
        assert_eq!(offered(&read, None), format!("Home: Free 0.00 from {minimum}"));
        assert_eq!(lists(&read, "The rule \"minimum before coupons\" of Free in Home"), ignores == "yes");
        assert_eq!(lists(&read, "How tax counts towards the minimum of Free in Home"), display == "excl");
    }
}

#[test]
fn a_sale_says_how_it_was_shipped_and_what_the_old_shop_offered() {
    let zone = germany(vec![
        method("Parcel", "flat_rate", &json!({"cost": "3 + [qty]"})),
        method("Free", "free_shipping", &json!({"requires": "min_amount", "min_amount": "50"})),
    ]);
    let order = |id: u32, kind: &str, [goods, total]: [u32; 2], coupons: Value| {
        json!({"id": id, "status": "completed", "currency": "EUR", "date_created_gmt": "2024-05-01T10:00:00",
            "total": total, "shipping": {"city": "Bonn", "country": "DE"}, "coupon_lines": coupons,
            "line_items": [{"name": "Tea", "quantity": 2, "subtotal": goods, "total": goods}],
            "shipping_lines": [{"method_id": kind, "method_title": "Method"}]})
    };
    let orders = vec![
        order(1, "pickup_location", [20, 20], json!([])),
        order(2, "free_shipping", [60, 60], json!([{"code": "ten", "free_shipping": false}])),
        order(3, "free_shipping", [20, 20], json!([{"code": "ship", "free_shipping": true}])),
        order(4, "flat_rate", [20, 15], json!([])),
    ];
    let Contents::Records(file) = read(Orders, orders, &zone) else { panic!("products") };
    let facts = |index| {
        let sale = file.entry(index).sale?;
        Some((sale.pickup, sale.waives_shipping, sale.cheapest_delivery?.minor()))
    };
    assert_eq!(
        [0, 1, 2, 3].map(facts),
        [Some((true, false, 500)), Some((false, false, 0)), Some((false, true, 500)), None]
    );
}
