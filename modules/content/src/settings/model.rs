//! Rules for applying changes to the stored settings, and the stored settings to the defaults.

use std::collections::BTreeSet;
use std::mem::take;

use serde_json::{Value, json};
use service::Error;
use shop_settings::{Shop, ShopChanges, VatId};
use translation::Texts;

use crate::translations::model::by_original;

/// The settings that the merchant has set, in the JSON shape of [`Shop`]. Keys of a later release are preserved.
#[derive(Debug, Clone, Default)]
pub struct Stored {
    /// Number of changes so far.
    pub revision: i64,
    /// The values that differ from the defaults, or once did.
    pub settings: Value,
    /// The translations of the shop's texts, each with its language and id.
    pub translations: Vec<(String, String, Texts)>,
}

impl Stored {
    /// Returns the settings in effect.
    pub fn shop(&self, defaults: &Shop) -> Result<Shop, Error> {
        let mut shop = serde_json::to_value(defaults).map_err(Error::internal)?;
        merge(&mut shop, &self.settings);
        let shop: Shop = json::from_value(shop).map_err(Error::internal)?;
        Ok(Shop { revision: self.revision, translations: by_original(&shop, &self.translations), ..shop })
    }

    /// Returns the next revision, with valid `changes` applied.
    pub fn changed(&self, mut changes: ShopChanges, defaults: &Shop) -> Result<Stored, Error> {
        if changes.expected_revision.take().is_some_and(|expected| expected != self.revision) {
            return Err(Error::conflict("settings_changed", "the settings have changed since they were read"));
        }
        let max_total = changes.cash_on_delivery.as_ref().and_then(|cash| cash.max_total);
        let (minimum, currency) = (changes.minimum_order_value, changes.currency);
        for (field, amount) in [("cash_on_delivery.max_total", max_total), ("minimum_order_value", minimum)] {
            if amount.flatten().is_some_and(|amount| amount.minor() <= 0) {
                return Err(Error::invalid(field, "out_of_range", "must be more than 0"));
            }
        }
        let of_seller = changes.seller.as_mut().and_then(|seller| seller.country_code.as_mut());
        let of_cash = changes.cash_on_delivery.as_mut().and_then(|cash| cash.country_codes.as_mut());
        for code in of_cash.into_iter().flatten().chain(of_seller) {
            if let Some(country) = addresses::country(code) {
                *code = country.code.to_string();
            }
        }
        let mut seen = BTreeSet::new();
        changes.languages.iter_mut().for_each(|languages| languages.retain(|language| seen.insert(language.clone())));
        let mut next = Stored { revision: self.revision + 1, ..self.clone() };
        if !(changes.remove_fields.is_empty() && changes.define_fields.is_empty()) {
            let mut shop = self.shop(defaults)?;
            shop.change_fields(&take(&mut changes.remove_fields), take(&mut changes.define_fields))?;
            next.settings["fields"] = json!(shop.fields);
        }
        if !changes.email_texts.is_empty() {
            let mut shop = self.shop(defaults)?;
            changes.email_texts.drain(..).for_each(|text| shop.set_email_text(text));
            next.settings["email_texts"] = json!(shop.email_texts);
        }
        merge(&mut next.settings, &serde_json::to_value(&changes).map_err(Error::internal)?);
        if changes.accent_color.is_some() || changes.theme.is_some() {
            let mut shop = self.shop(defaults)?;
            shop.change_colors(&changes)?;
            merge(&mut next.settings, &json!({"accent_color": shop.accent_color.unwrap_or_default()}));
            let theme = json!(shop.theme);
            for key in ["colors", "dark_colors", "dark_mode"] {
                next.settings["theme"][key] = theme[key].clone();
            }
        }
        if max_total == Some(None) {
            next.settings["cash_on_delivery"]["max_total"] = Value::Null;
        }
        if minimum == Some(None) {
            next.settings["minimum_order_value"] = Value::Null;
        }
        let shop = next.shop(defaults)?;
        let is_foreign = shop.minimum_order_value.is_some_and(|minimum| minimum.currency() != shop.currency);
        if is_foreign && (minimum.is_some() || currency.is_some()) {
            let message = format!("the minimum order value must be in the shop's currency, {}", shop.currency);
            return Err(Error::invalid("minimum_order_value", "invalid", message));
        }
        // Invoices with reverse charge must state the seller's VAT ID.
        if shop.reverse_charge && VatId::of_seller(&shop).is_none() {
            let message = "reverse charge needs the seller's EU VAT ID, such as DE123456789";
            return Err(Error::invalid("reverse_charge", "invalid", message));
        }
        if shop.home_vat && shop.seller.vat_area().state_for_goods().is_none() {
            let message = "home VAT rates need a seller's address in the EU's VAT area";
            return Err(Error::invalid("home_vat", "invalid", message));
        }
        if shop.same_net_prices && shop.seller.country_code.is_none() {
            return Err(Error::invalid("same_net_prices", "invalid", "the same net prices need the seller's country"));
        }
        let Shop { bank_transfer: transfer, password_page, .. } = shop;
        if password_page.password.map_or(password_page.enabled, |password| password.chars().count() < 6) {
            return Err(Error::invalid("password_page.password", "too_short", "must have at least 6 characters"));
        }
        if transfer.enabled && transfer.instructions.is_empty() {
            let message = "bank transfer needs instructions that name the account";
            return Err(Error::invalid("bank_transfer.instructions", "required", message));
        }
        Ok(next)
    }
}

/// Like JSON Merge Patch, except that null keeps a value and a blank text removes it. Texts are trimmed.
fn merge(target: &mut Value, patch: &Value) {
    match patch {
        Value::Null => {}
        Value::String(text) => *target = json!(text.trim()),
        Value::Object(fields) => {
            let mut merged = target.as_object().cloned().unwrap_or_default();
            for (name, value) in fields.iter().filter(|(_, value)| !value.is_null()) {
                if value.as_str().is_some_and(|text| text.trim().is_empty()) {
                    merged.remove(name);
                } else {
                    merge(merged.entry(name).or_insert(Value::Null), value);
                }
            }
            *target = Value::Object(merged);
        }
        Value::Bool(_) | Value::Number(_) | Value::Array(_) => target.clone_from(patch),
    }
}

/// Names the changed settings for the audit log, with the new value of each switch.
pub fn describe(old: &Shop, new: &Shop) -> Result<String, Error> {
    // Named apart from the theme, because going live checks who wrote it.
    let announcement =
        old.theme.announcement != new.theme.announcement || old.theme.announcement_url != new.theme.announcement_url;
    let css = old.theme.custom_css != new.theme.custom_css;
    let fonts = old.theme.font_urls() != new.theme.font_urls();
    let old = serde_json::to_value(old).map_err(Error::internal)?;
    let new = serde_json::to_value(new).map_err(Error::internal)?;
    // A setting with its default value can be absent.
    let all: BTreeSet<&String> =
        [&old, &new].into_iter().filter_map(Value::as_object).flat_map(|fields| fields.keys()).collect();
    let changed = all
        .into_iter()
        .map(|name| (name, &new[name]))
        .filter(|(name, value)| !["revision", "translations"].contains(&name.as_str()) && old[*name] != **value);
    let names: Vec<String> = changed
        .map(|(name, value)| {
            if value.is_boolean() || old[name].is_boolean() {
                format!("{name}: {}", value.as_bool().unwrap_or(false))
            } else {
                name.clone()
            }
        })
        .chain(announcement.then(|| "announcement".to_owned()))
        .chain(css.then(|| "custom_css".to_owned()))
        .chain(fonts.then(|| "font_files".to_owned()))
        .collect();
    Ok(if names.is_empty() { "no change".to_owned() } else { names.join(", ") })
}
