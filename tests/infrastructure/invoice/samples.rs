//! Sample documents, and random ones from the real pricing function.

use domain::{
    AppliedRate, Currency, DiscountId, DiscountTarget, DiscountValue, Language, Money, Percent, PriceBreakdown,
    ProductId, ReverseCharge, SellerRate, TaxCategory,
};
use invoice::{BuyerReference, Invoice, Kind, Line, Party, PaymentMeans, Reference, Settlement, Shipping};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

fn euros(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

fn rate(percent: &str) -> AppliedRate {
    AppliedRate::plain(percent.parse().unwrap())
}

fn untaxed(category: TaxCategory, reason: Option<&str>) -> AppliedRate {
    AppliedRate { category, exemption_reason: reason.map(Into::into), ..rate("0") }
}

fn line(name: &str, quantity: u32, gross: &str, tax: &str, rate: AppliedRate) -> Line {
    Line {
        name: name.into(),
        sku: None,
        details: Vec::new(),
        quantity,
        gross: euros(gross),
        tax: euros(tax),
        discount: euros("0"),
        rate,
        gift_card: false,
    }
}

fn party(name: &str, line1: &str, postal_code: &str, city: &str, country_code: &str) -> Party {
    let [name, line1, postal_code, city, country_code] = [name, line1, postal_code, city, country_code].map(Into::into);
    Party { name, line1, postal_code, city, country_code, ..Party::default() }
}

/// Two rates, a discount and shipping: 43.12 including 5.68 of tax.
pub fn order() -> Invoice {
    let buyer = party("Zoë Müller", "Lindenstraße 12", "50674", "Köln", "DE");
    let discounted = |sku: &str, discount, line| Line { sku: Some(sku.into()), discount: euros(discount), ..line };
    Invoice {
        version: invoice::VERSION,
        kind: Kind::Invoice,
        test: false,
        number: "INV-2026-000001".into(),
        issued_on: "2026-03-02".parse().unwrap(),
        order_number: "P-100001".into(),
        ordered_on: "2026-03-01".parse().unwrap(),
        delivered_on: "2026-03-02".parse().ok(),
        paid_on: "2026-03-01".parse().ok(),
        logo: None,
        language: Language::English,
        currency: Currency::EUR,
        exchange_rate: None,
        tax_included: true,
        seller: Party {
            email: Some("shop@example.com".into()),
            phone: Some("+49 30 1234567".into()),
            vat_id: Some("DE 123 456 789".into()),
            registration: Some("Amtsgericht Berlin, HRB 12345".into()),
            ..party("Tee & Kaffee GmbH", "Marktplatz 1", "10115", "Berlin", "DE")
        },
        buyer_reference: None,
        ship_to: Some(buyer.clone()),
        buyer: Party { company: Some("Müller Design".into()), email: Some("zoe@example.com".into()), ..buyer },
        lines: vec![
            discounted("MUG-1", "3.00", line("Stoneware mug", 3, "26.97", "4.31", rate("19"))),
            discounted("TEA-7", "1.25", line("Darjeeling first flush", 1, "11.25", "0.74", rate("7"))),
        ],
        shipping: vec![
            Shipping { gross: euros("3.35"), tax: euros("0.53"), rate: rate("19") },
            Shipping { gross: euros("1.55"), tax: euros("0.10"), rate: rate("7") },
        ],
        payment: PaymentMeans::Card,
        settlement: None,
        corrects: None,
        also_corrects: Vec::new(),
        footer: Some("Thank you for your order.\nManaging director: Ada Lovelace".into()),
    }
}

fn of(lines: Vec<Line>) -> Invoice {
    Invoice { lines, shipping: Vec::new(), ..order() }
}

pub fn with_tax_number(number: &str) -> Invoice {
    Invoice { seller: Party { vat_id: Some(number.into()), ..order().seller }, ..order() }
}

pub fn export() -> Invoice {
    let buyer = party("Arta Krasniqi", "Rruga B 5", "10000", "Prishtinë", "XK");
    let lines = vec![line("Mug", 1, "8.39", "0", untaxed(TaxCategory::Export, None))];
    Invoice { ship_to: Some(buyer.clone()), buyer, payment: PaymentMeans::Online, ..of(lines) }
}

/// Goods and a download for a business in France, before they are shipped.
fn reverse_charge() -> Invoice {
    let recipient = party("Maison du Thé", "1 rue de Rivoli", "75001", "Paris", "FR");
    let [goods, services] = [ReverseCharge::Goods, ReverseCharge::Services]
        .map(|kind| AppliedRate { reverse_charge: Some(kind), ..untaxed(TaxCategory::Exempt, None) });
    Invoice {
        buyer: Party { vat_id: Some("FR40303265045".into()), ..recipient.clone() },
        buyer_reference: Some(BuyerReference {
            label: "Your reference".into(),
            value: "PO <4711> R&D".into(),
            printed: "“PO <4711> R&D”".into(),
        }),
        ship_to: Some(recipient),
        delivered_on: None,
        tax_included: false,
        shipping: vec![Shipping { gross: euros("4"), tax: euros("0"), rate: goods.clone() }],
        ..of(vec![line("Mug", 1, "8", "0", goods), line("Recipes", 1, "3", "0", services)])
    }
}

fn francs() -> Invoice {
    let exchange_rate = Some(SellerRate { currency: Currency::EUR, rate: "0.95".parse().unwrap() });
    Invoice { exchange_rate, language: Language::spoken("fr").unwrap(), ..in_currency("CHF", 11_000, 1_000) }
}

/// One line of three units at 10 %, in minor units of a currency.
pub fn in_currency(code: &str, gross: i64, tax: i64) -> Invoice {
    let currency = code.parse().unwrap();
    let [gross, tax, discount] = [gross, tax, 0].map(|minor| Money::from_minor(minor, currency).unwrap());
    Invoice { currency, ..of(vec![Line { gross, tax, discount, ..line("Tea", 3, "0", "0", rate("10")) }]) }
}

/// Goods with GST and PST, a book with only GST, and a rate with four decimals.
fn two_taxes() -> Invoice {
    let tax =
        |name: &str, percent: &str| domain::TaxComponent { name: Some(name.into()), percent: rate(percent).percent };
    of(vec![
        line(
            "Teapot",
            1,
            "134.40",
            "14.40",
            AppliedRate { components: vec![tax("GST", "5"), tax("PST", "7")], ..rate("12") },
        ),
        line("Book", 1, "21.00", "1.00", AppliedRate { components: vec![tax("GST", "5")], ..rate("5") }),
        line("Kettle", 1, "108.44", "8.44", rate("8.4375")),
    ])
}

fn scripts() -> Invoice {
    let names = [
        "Чай «Русский караван», Їжак",
        "Ελληνικός καφές",
        "قهوة عربية بالهيل (250 غرام)",
        "תה ירוק עם נענע (100 גרם)",
        "Gift box: سلام and שלום 2026",
        &"西湖龙井茶 臺灣烏龍茶，宇治の抹茶セット。".repeat(3),
        "제주 녹차 선물 세트",
        "ชาไทยน้ำผึ้ง กรุงเทพฯ",
        "दार्जिलिंग की हिन्दी चाय, श्री",
        "Cà phê sữa đá, Łódź, İstanbul, Cafe\u{301}",
        "No font has this: 🎁 ❤\u{fe0f} ሰላም",
        "<b>A & B</b>\0\u{8}\u{ffff}\r\n\u{202e}]]> control",
        "\u{1}",
    ];
    Invoice {
        buyer: party("محمد عبد الله", "شارع الشيخ زايد 12", "", "دبي", "AE"),
        ship_to: Some(party("山田 太郎", "千代田1-1", "100-0001", "千代田区", "JP")),
        ..of(names.iter().map(|name| line(name, 1, "1.19", "0.19", rate("19"))).collect())
    }
}

fn long() -> Invoice {
    let name = |index: usize| match index % 20 {
        1 => "W".repeat(200),
        2 => "Hand-thrown stoneware teapot with a stainless steel strainer, ".repeat(3),
        _ => format!("Tea no. {index}"),
    };
    let mut lines: Vec<Line> = (0..60).map(|index| line(&name(index), 3, "11.90", "1.90", rate("19"))).collect();
    lines.push(line("Screws", 7_000, "1190000.01", "190000.00", rate("19")));
    lines.push(line("Washers", 70_000, "119.02", "19.00", rate("19")));
    Invoice { tax_included: false, payment: PaymentMeans::BankTransfer, ..of(lines) }
}

/// Returns documents that have XML, with their net amount, tax and total.
pub fn all() -> Vec<(&'static str, Invoice, [&'static str; 3])> {
    let correcting = |kind, number: &str, corrected: &str| Invoice {
        kind,
        number: number.into(),
        corrects: Some(Reference { number: corrected.into(), issued_on: order().issued_on }),
        ..of(vec![
            line("Stoneware mug", 2, "17.98", "2.88", rate("19")),
            line("Stoneware mug", 0, "-8.99", "-1.44", rate("19")),
            line("Tea", 0, "1.07", "0.07", rate("7")),
        ])
    };
    let credit_note = correcting(Kind::CreditNote, "CN-2026-000001", "INV-2026-000001");
    let shipping_refund = Invoice { lines: Vec::new(), shipping: order().shipping, ..credit_note.clone() };
    let exempt = vec![
        line("Book", 1, "10", "0", rate("0")),
        line("Course", 1, "20", "0", untaxed(TaxCategory::Exempt, Some("Education"))),
        line("Stamp", 1, "1", "0", untaxed(TaxCategory::Exempt, Some("Postage"))),
    ];
    let free = of(vec![Line { discount: euros("5"), ..line("Sample", 1, "0", "0", rate("19")) }]);
    let free = Invoice { payment: PaymentMeans::None, ship_to: None, delivered_on: None, paid_on: None, ..free };
    let abroad = party("Zoë Müller", "Neubaugasse 4", "1070", "Wien", "AT");
    let logo = Some("/pictures/logo.png".to_owned());
    let advance = Invoice { delivered_on: None, logo, ship_to: Some(abroad), ..order() };
    let balance = |cards, due| Some(Settlement::Balance { gift_cards: euros(cards), due: euros(due) });
    let unpaid =
        Invoice { payment: PaymentMeans::CashOnDelivery, settlement: balance("10", "33.12"), paid_on: None, ..order() };
    let supplement = Invoice {
        payment: PaymentMeans::None,
        settlement: balance("0", "2"),
        ..correcting(Kind::Supplement, "INV-2026-000002", "INV-2026-000001")
    };
    let offset = Invoice {
        settlement: Some(Settlement::Credit { offset: euros("2"), store_credit: euros("0") }),
        also_corrects: vec![Reference { number: supplement.number.clone(), issued_on: supplement.issued_on }],
        ..credit_note.clone()
    };
    let mut gift_cards =
        Invoice { payment: PaymentMeans::PayPal, settlement: Some(Settlement::GiftCards(euros("10"))), ..order() };
    gift_cards.lines.push(Line {
        details: vec!["For: Anna".to_owned()],
        gift_card: true,
        ..line("Gift card", 1, "25", "0", untaxed(TaxCategory::Exempt, Some("Voucher")))
    });
    vec![
        ("order", order(), ["37.44", "5.68", "43.12"]),
        ("unpaid", unpaid, ["37.44", "5.68", "43.12"]),
        ("supplement", supplement, ["8.55", "1.51", "10.06"]),
        ("offset", offset, ["8.55", "1.51", "10.06"]),
        ("gift-cards", gift_cards, ["62.44", "5.68", "68.12"]),
        ("two-taxes", two_taxes(), ["240.00", "23.84", "263.84"]),
        (
            "german",
            Invoice { language: Language::German, ..with_tax_number("12/345/67890") },
            ["37.44", "5.68", "43.12"],
        ),
        ("advance", advance.clone(), ["37.44", "5.68", "43.12"]),
        ("german-advance", Invoice { language: Language::German, ..advance }, ["37.44", "5.68", "43.12"]),
        ("included-tax", of(vec![line("Kettle", 1, "79.20", "12.65", rate("19"))]), ["66.55", "12.65", "79.20"]),
        ("credit-note", Invoice { language: Language::German, ..credit_note }, ["8.55", "1.51", "10.06"]),
        ("shipping-refund", shipping_refund, ["4.27", "0.63", "4.90"]),
        ("correction", correcting(Kind::Correction, "INV-2026-000002", "CN-2026-000001"), ["8.55", "1.51", "10.06"]),
        ("exempt", of(exempt), ["31.00", "0.00", "31.00"]),
        ("export", export(), ["8.39", "0.00", "8.39"]),
        ("reverse-charge", reverse_charge(), ["15.00", "0.00", "15.00"]),
        ("francs", francs(), ["100.00", "10.00", "110.00"]),
        ("free", free, ["0.00", "0.00", "0.00"]),
        ("yen", in_currency("JPY", 1_000, 91), ["909", "91", "1000"]),
        ("scripts", scripts(), ["13.00", "2.47", "15.47"]),
        ("long", long(), ["1000700.03", "190133.00", "1190833.03"]),
    ]
}

/// Prices a random basket, and returns its invoice and its price.
pub fn random(seed: u64) -> (Invoice, PriceBreakdown) {
    let mut random = StdRng::seed_from_u64(seed);
    let currency = if random.random_bool(0.25) { "JPY".parse().unwrap() } else { Currency::EUR };
    let money = |minor| Money::from_minor(minor, currency).unwrap();
    let [exempt, export] = [TaxCategory::Exempt, TaxCategory::Export].map(|category| untaxed(category, None));
    let rates = [rate("19"), rate("7"), rate("8.875"), rate("27"), rate("0"), exempt, export];
    let lines: Vec<pricing::Line> = (0..random.random_range(1..8))
        .map(|_| pricing::Line {
            product_id: ProductId::new(),
            group_id: None,
            category_ids: Vec::new(),
            unit_price: money(random.random_range(0..20_000)),
            quantity: [1, 2, 3, 7, 7_000][random.random_range(0..5)],
            on_sale: false,
            priced_by_staff: false,
            weight_grams: 0,
            requires_shipping: true,
            tax_class: None,
            rate: Some(rates[random.random_range(0..rates.len())].clone()),
            shipping_rate: None,
        })
        .collect();
    let discount = pricing::Discount {
        id: DiscountId::new(),
        name: None,
        code: None,
        app: None,
        target: DiscountTarget::Order,
        value: DiscountValue::Percent(Percent::from_thousandths(random.random_range(0..=100_000)).unwrap()),
        priority: 0,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        exclude_sale_items: false,
        buy_x_get_y: None,
        country_codes: Vec::new(),
    };
    let method = pricing::ShippingMethod {
        excludes_tax: false,
        details: None,
        price: money(random.random_range(0..1_000)),
        free_from: None,
        min_weight_grams: None,
        max_weight_grams: None,
        min_subtotal: None,
        max_subtotal: None,
    };
    let basket = pricing::Basket {
        currency,
        lines: &lines,
        discounts: &[&discount],
        shipping: Some(&method),
        tax_included: random.random(),
        shipping_tax: pricing::ShippingTax::Proportional,
    };
    let price = pricing::price(&basket).unwrap().breakdown;
    let lines = lines.iter().zip(&price.lines).map(|(line, priced)| Line {
        name: "Tea".into(),
        sku: None,
        details: Vec::new(),
        quantity: line.quantity,
        gross: priced.gross,
        tax: priced.tax,
        discount: priced.discount,
        rate: priced.rate.clone().unwrap(),
        gift_card: false,
    });
    let shipping = price.shipping_parts.iter();
    let shipping = shipping.map(|it| Shipping { gross: it.gross, tax: it.tax, rate: it.rate.clone().unwrap() });
    (Invoice { currency, tax_included: price.tax_included, shipping: shipping.collect(), ..of(lines.collect()) }, price)
}
