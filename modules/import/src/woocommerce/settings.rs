//! The shop's details and payment methods, with its zones and tax rates.

use serde_json::{Value, json};

use super::file::File;
use super::json::{self, flag, text};
use super::lists::{List, OFFLINE_PAYMENTS};
use super::taxes::{self, Prices};
use super::zones;
use crate::settings::model::{Settings, Tariff};

/// `None` if the fetch has not ended.
pub fn read(bytes: Vec<u8>) -> Option<Settings> {
    let file = File::new(bytes)?;
    let mut wanted = Settings { format: "WooCommerce".to_owned(), site: Some(file.site()), ..Settings::default() };
    details(&file, &mut wanted);
    let is_known = zones::are_known(&file)
        && file.list(List::Zones).next().is_some()
        && [List::TaxSettings, List::TaxRates, List::TaxClasses, List::ShippingClasses]
            .iter()
            .all(|&list| file.has(list));
    match file.setting("currency").parse().ok().filter(|_| is_known) {
        Some(currency) => {
            let prices = Prices::of(&file);
            wanted.set("Take home VAT off abroad", json!({"same_net_prices": prices.include_tax}));
            let (rates, zones) = (taxes::read(&file, &mut wanted), zones::read(&file, currency, &prices, &mut wanted));
            wanted.tariff = Some(Tariff { currency, zones, rates });
        }
        None => wanted.leave_out(
            "Shipping zones and tax rates",
            "WooCommerce did not send all of their settings. Check that the key belongs to an administrator.",
        ),
    }
    payments(&file, &mut wanted);
    Some(wanted)
}

fn details(file: &File, wanted: &mut Settings) {
    let site = file.list(List::Site).next().unwrap_or_default();
    let setting = |name| text(&file.setting(name).into());
    let values = [
        ("Shop name", text(&site["name"]).map(|name| json!({"name": name}))),
        ("Shop description", text(&site["description"]).map(|text| json!({"home": {"text": text}}))),
        ("Time zone", text(&site["timezone_string"]).map(|zone| json!({"time_zone": zone}))),
        ("Currency", setting("currency").map(|code| json!({"currency": code}))),
        ("Contact email", setting("email_from_address").map(|email| json!({"seller": {"email": email}}))),
    ];
    for (label, value) in values {
        match value {
            Some(value) => wanted.set(label, value),
            None if label == "Shop description" => {}
            None => wanted.leave_out(label, "WooCommerce did not send it."),
        }
    }
    if let Some(enabled) = setting("enable_reviews") {
        wanted.set("Reviews", json!({"reviews": {"enabled": enabled == "yes"}}));
    }
    let Some(home) = setting("default_country") else { return };
    let (code, state) = home.split_once(':').unwrap_or((&home, ""));
    let region =
        addresses::country(code).and_then(|country| country.region(state.trim_start_matches(&format!("{code}-"))));
    let [line1, line2, city, postal_code] = ["store_address", "store_address_2", "store_city", "store_postcode"]
        .map(|name| setting(name).unwrap_or_default());
    let seller = json!({"line1": line1, "line2": line2, "postal_code": postal_code, "city": city,
        "region_code": region.map_or("", |region| region.code), "country_code": code});
    wanted.set("Address", json!({"seller": seller}));
}

fn payments(file: &File, wanted: &mut Settings) {
    if !file.has(List::PaymentGateways) {
        return wanted.leave_out("Payment methods", "WooCommerce did not send them.");
    }
    let enabled: Vec<Value> = file.list(List::PaymentGateways).filter(|gateway| flag(&gateway["enabled"])).collect();
    let [bank, cheque, cash] = OFFLINE_PAYMENTS.map(|id| enabled.iter().find(|gateway| gateway["id"] == id));
    let instructions =
        bank.or(cheque).and_then(|it| text(&it["settings"]["instructions"]).or(text(&it["description"])));
    let plain = instructions.map(|html| catalogue_values::html::to_text(&html.replace('\n', "<br>")).unwrap_or(html));
    let transfer = json!({"enabled": plain.is_some(), "instructions": plain.unwrap_or_default()});
    wanted.set("Bank transfer", json!({"bank_transfer": transfer}));
    if bank.is_some() {
        wanted
            .leave_out("Bank account", "WooCommerce does not send it. Add it to the instructions for bank transfers.");
    }
    let methods = cash.map(|cash| Vec::from_iter(json::list(&cash["settings"]["enable_for_methods"]).map(json::raw)));
    let allows = |is_pickup: bool| {
        methods.as_ref().is_some_and(|ids| ids.is_empty() || ids.iter().any(|id| id.contains("pickup") == is_pickup))
    };
    wanted.set("Cash on delivery", json!({"cash_on_delivery": {"enabled": allows(false)}}));
    wanted.set("Payment at pickup", json!({"pay_at_pickup": allows(true)}));
    if allows(false) && methods.is_some_and(|ids| !ids.is_empty()) {
        wanted.leave_out("Limits of cash on delivery", "Prost limits it by country, and not by shipping method.");
    }
    for gateway in enabled.iter().filter(|&it| ![bank.or(cheque), cash].contains(&Some(it))) {
        let name = text(&gateway["title"]).unwrap_or_else(|| json::raw(&gateway["id"]));
        wanted.leave_out(format!("Payment method {name}"), "Connect its provider under Settings, or use an app.");
    }
}
