//! The zone and the tax of a checkout, by seller, buyer, address and currency.

use domain::{ExchangeRates, GIFT_CARD_TAX_CLASS, SellerRate, TaxCategory};
use serde_json::{from_value, json};
use shop_settings::Shop;

use super::*;
use crate::pricing::taxes::file;

/// A seller in Berlin, whose prices include tax, and a cart with goods for 120.00.
struct Sale {
    shop: Shop,
    zones: Vec<Zone>,
    taxes: TaxTable,
    rates: ExchangeRates,
    cart: StoredCart,
}

impl Sale {
    fn new() -> Sale {
        let seller = json!({"country_code": "DE", "postal_code": "10115", "vat_id": "DE123456789"});
        let shop = Shop { seller: from_value(seller).unwrap(), reverse_charge: true, ..Shop::default() };
        let cart = cart_of(&[(1, 12_000, 1)]);
        let mut sale =
            Sale { shop, zones: Vec::new(), taxes: TaxTable::default(), rates: ExchangeRates::default(), cart };
        for (country, percent) in [("*", "0"), ("DE", "19"), ("FR", "20"), ("BE", "21"), ("ES", "21"), ("GR", "24")] {
            sale.add_zone(country, percent);
        }
        sale.zones[0].destination.rate.tax_category = Some(TaxCategory::Export);
        sale.product(1);
        sale
    }

    fn add_zone(&mut self, country: &str, percent: &str) {
        self.zones.push(zone(country.parse().unwrap(), percent.parse().unwrap(), true));
    }

    fn set_taxes(&mut self, csv: &str) {
        self.taxes = TaxTable::new(file::read(csv.as_bytes()).unwrap().rates);
    }

    fn set_buyer(&mut self, vat_id: &str) {
        self.cart.cart.vat_id_check =
            from_value(json!({"vat_id": vat_id, "verified": true, "checked_at": Utc::now()})).unwrap();
    }

    fn product(&mut self, number: u8) -> &mut ProductDetails {
        self.cart.details.entry(product(number, 0).id).or_default()
    }

    fn tariff(&self) -> Tariff<'_> {
        let Sale { shop, zones, taxes, rates, cart } = self;
        Tariff {
            zones,
            taxes,
            shop,
            rates,
            apps: AppTerms::NONE,
            has_tax_app: false,
            currency: cart.cart.total.currency(),
        }
    }

    /// Describes the checkout to a country and postal code: its total, its rates, and the country of the tax report.
    fn to(&self, address: &str) -> String {
        self.billed(address, None)
    }

    /// Like [`Sale::to`], with a billing address. A rate that is owed elsewhere names its country.
    fn billed(&self, address: &str, billing: Option<&str>) -> String {
        let ((country, postal_code), mut input) = (address.split_once(' ').unwrap(), to_london());
        (input.shipping_address.country_code, input.shipping_address.postal_code) =
            (country.into(), postal_code.into());
        input.billing_address = billing.map(|it| domain::Address {
            country_code: it[..2].into(),
            postal_code: it[3..].into(),
            ..input.shipping_address.clone()
        });
        let checkout = match self.cart.snapshot(UserId::new(), input, self.tariff(), &[]) {
            Ok(checkout) => checkout,
            Err(error) => return error.code.to_string(),
        };
        let price = pricing::breakdown_of(&checkout).unwrap();
        assert_eq!(checkout.lines.iter().map(|line| line.unit_price.minor()).sum::<i64>(), price.items_total.minor());
        let rates = Vec::from_iter(price.tax_lines.iter().map(|line| {
            format!(
                "{}{}{} ",
                line.rate.code(),
                line.rate.percent,
                line.rate.owed_to.as_ref().map_or("", |at| &at.country_code)
            )
        }));
        format!(
            "{} {}{}",
            checkout.total.amount(),
            rates.concat(),
            checkout.tax_region().map_or(country, |at| at.country_code.as_str())
        )
    }
}

#[test]
fn a_foreign_business_pays_no_vat_on_goods_for_any_other_member_state() {
    let mut sale = Sale::new();
    for (vat_id, address, expected) in [
        ("NL820001234B01", "BE 1000", "99.17 K0 BE"),
        ("FR40303265045", "MC 98000", "100.00 K0 FR"),
        ("EL094259216", "GR 10431", "96.77 K0 GR"),
        ("XI123456789", "GB BT1 5GS", "100.00 K0 GB"),
        ("XI123456789", "GB SW1Y 4JH", "120.00 G0 GB"),
        ("ESB12345678", "ES 35001", "120.00 G0 ES"),
        ("FR40303265045", "DE 10115", "120.00 S19 DE"),
        ("DE987654321", "FR 75001", "120.00 S20 FR"),
    ] {
        sale.set_buyer(vat_id);
        assert_eq!(sale.to(address), expected, "{vat_id}");
    }
}

#[test]
fn madeira_and_the_azores_have_their_own_rates_unless_the_seller_is_in_portugal() {
    let mut sale = Sale::new();
    sale.add_zone("PT", "23");
    let rates = |sale: &Sale| {
        ["1100-148", "9000-001", "9400-001", "9500-001"]
            .map(|code| sale.to(&format!("PT {code}")).replace("120.00 ", ""))
    };
    assert_eq!(rates(&sale), ["S23 PT", "S22 PT", "S22 PT", "S16 PT"]);
    sale.product(1).tax_class = Some("reduced".to_owned());
    sale.set_taxes("PT,,,,6,IVA,1,0,1,reduced\nPT,,95*,,5,IVA,1,0,1,reduced\n");
    assert_eq!(rates(&sale), ["S6 PT", "S4 PT", "S4 PT", "S5 PT"], "an own rate wins");
    sale.shop.seller.country_code = Some("PT".to_owned());
    assert_eq!(rates(&sale)[1], "S6 PT");
}

#[test]
fn services_are_reverse_charged_beside_a_pickup_but_not_for_northern_ireland() {
    let mut sale = Sale::new();
    sale.cart.add(&product(2, 11_900), 1, &[]).unwrap();
    sale.product(2).needs_no_shipping = true;
    sale.set_buyer("XI123456789");
    assert_eq!(sale.to("FR 75001"), "219.00 S20 K0 FR");
    sale.set_buyer("FR40303265045");
    assert_eq!(sale.to("FR 75001"), "199.17 K0 AE0 FR");
    sale.zones[2].methods[0].terms.pickup = true;
    assert_eq!(sale.to("FR 75001"), "219.17 S19 AE0FR DE");
}

#[test]
fn excluded_territories_are_exports_unless_the_merchant_has_a_rate_for_them() {
    let mut sale = Sale::new();
    sale.zones.remove(0);
    sale.add_zone("*", "19");
    sale.set_taxes("ES,,,,10,,1,0,1,food\nES,,38*,,7,IGIC,1,0,1,");
    sale.product(1).tax_class = Some("food".to_owned());
    for address in ["ES 35001", "DE 27498", "FR 97400", "RE 97400", "AX 22100"] {
        assert_eq!(sale.to(address), format!("120.00 G0 {}", &address[..2]));
    }
    assert_eq!([sale.to("ES 28001"), sale.to("ES 38001")], ["120.00 S10 ES", "120.00 S7 ES"]);
    sale.add_zone("RE", "8.5");
    assert_eq!([sale.to("RE 97400"), sale.to("FR 97400")], ["120.00 S8.5 RE", "120.00 S8.5 FR"]);
}

#[test]
fn monaco_counts_as_france_and_goods_for_northern_ireland_are_no_export() {
    let mut sale = Sale::new();
    assert_eq!([sale.to("MC 98000"), sale.to("GB BT1 5GS")], ["120.00 S20 FR", "120.00 S20 GB"]);
    sale.set_taxes("FR,,,,5.5,,1,0,1,books");
    *sale.product(1) =
        ProductDetails { tax_class: Some("books".to_owned()), needs_no_shipping: true, ..ProductDetails::default() };
    assert_eq!([sale.to("MC 98000"), sale.to("GB BT1 5GS")], ["120.00 S5.5 FR", "120.00 G0 GB"]);
    sale.add_zone("MC", "10");
    assert_eq!(sale.to("MC 98000"), "120.00 S10 FR");
}

#[test]
fn a_seller_in_a_territory_taxes_local_sales_and_exports_to_businesses() {
    let mut sale = Sale::new();
    sale.shop.seller =
        from_value(json!({"country_code": "ES", "postal_code": "35001", "vat_id": "ESB12345678"})).unwrap();
    sale.zones[4].destination.rate.tax_percent = "7".parse().unwrap();
    assert_eq!([sale.to("ES 38001"), sale.to("ES 51001")], ["120.00 S7 ES", "120.00 G0 ES"]);
    sale.set_buyer("FR40303265045");
    assert_eq!(sale.to("FR 75001"), "120.00 G0 FR");
}

#[test]
fn home_rates_apply_to_consumers_in_other_member_states_and_are_owed_at_home() {
    let mut sale = Sale::new();
    sale.shop.home_vat = true;
    for address in ["DE 10115", "FR 75001", "MC 98000", "GB BT1 5GS"] {
        assert_eq!(sale.to(address), "120.00 S19 DE", "{address}");
    }
    assert_eq!([sale.to("ES 35001"), sale.to("CH 8001")], ["120.00 G0 ES", "120.00 G0 CH"]);
    sale.set_taxes("DE,,,,7,,1,0,1,books\nFR,,,,5.5,,1,0,1,books");
    sale.product(1).tax_class = Some("books".to_owned());
    assert_eq!(sale.to("FR 75001"), "120.00 S7 DE");
    sale.set_buyer("FR40303265045");
    assert_eq!(sale.to("FR 75001"), "112.15 K0 FR");
}

#[test]
fn a_country_without_a_zone_gets_unshipped_products_if_their_tax_is_known() {
    let mut sale = Sale::new();
    sale.zones.remove(0);
    sale.product(1).tax_class = Some(GIFT_CARD_TAX_CLASS.to_owned());
    assert_eq!(sale.to("CH 8001"), "120.00 CH");
    sale.cart.add(&product(2, 500), 1, &[]).unwrap();
    sale.product(2).needs_no_shipping = true;
    assert_eq!(sale.to("CH 8001"), "125.00 G0 CH");
    assert_eq!([sale.to("AT 1010"), sale.to("GB SW1Y 4JH")], ["destination_not_served"; 2]);
    sale.set_taxes("GB,,,,20,,1,0,1,");
    sale.shop.home_vat = true;
    assert_eq!([sale.to("AT 1010"), sale.to("GB SW1Y 4JH")], ["125.00 S19 DE", "125.00 S20 GB"]);
}

#[test]
fn products_that_are_not_shipped_are_taxed_at_the_billing_address() {
    let mut sale = Sale::new();
    assert_eq!(sale.billed("DE 10115", Some("FR 75001")), "120.00 S19 DE");
    sale.cart.add(&product(2, 1_200), 1, &[]).unwrap();
    sale.product(2).needs_no_shipping = true;
    for (shipping, billing, expected) in [
        ("DE 10115", "DE 80331", "132.00 S19 DE"),
        ("DE 10115", "FR 75001", "132.00 S20FR S19 DE"),
        ("BE 1000", "ES 28001", "132.00 S21 S21ES BE"),
        ("CH 8001", "DE 10115", "132.00 S19DE G0 CH"),
        ("DE 10115", "CH 8001", "132.00 S19 G0CH DE"),
    ] {
        assert_eq!(sale.billed(shipping, Some(billing)), expected);
    }
    sale.set_buyer("FR40303265045");
    assert_eq!(sale.billed("DE 10115", Some("FR 75001")), "130.00 S19 AE0FR DE");
}

#[test]
fn a_zone_in_the_shops_currency_serves_a_currency_with_a_rate() {
    let (mut sale, yen) = (Sale::new(), "JPY".parse::<Currency>().unwrap());
    let cart_at = |minor| {
        let mut cart = StoredCart::new(CartId::new(), None, yen);
        cart.add(&CatalogueProduct { price: Money::from_minor(minor, yen).unwrap(), ..product(1, 0) }, 1, &[]).unwrap();
        cart
    };
    sale.cart = cart_at(8_249);
    assert_eq!(sale.to("DE 10115"), "destination_not_served");
    sale.rates = ExchangeRates::from_iter([(yen, SellerRate { currency: Currency::EUR, rate: 165.into() })]);
    assert_eq!(sale.to("DE 10115"), "9058 S19 DE");
    sale.cart = cart_at(8_250);
    assert_eq!(sale.to("DE 10115"), "8250 S19 DE");

    let methods = &mut sale.zones[2].methods;
    methods.push(methods[0].clone());
    methods[0].terms.max_subtotal = Money::from_minor(4_999, Currency::EUR).ok();
    methods[1].terms.min_subtotal = Money::from_minor(5_000, Currency::EUR).ok();
    assert_eq!(sale.to("FR 75001"), "shipping_method_unavailable");
    sale.cart = cart_at(8_249);
    assert_eq!(sale.to("FR 75001"), "9058 S20 FR", "adjoining limits leave no gap");
}
