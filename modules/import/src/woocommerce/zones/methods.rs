//! The shipping methods of one zone.

use cart_client::shipping::{ClassPrice, MAX_METHODS, ShippingTerms, Surcharges};
use domain::{Currency, Money};
use serde_json::Value;

use super::{Area, formula};
use crate::settings::model::{Settings, plain_method};
use crate::woocommerce::file::File;
use crate::woocommerce::json;
use crate::woocommerce::lists::List;
use crate::woocommerce::taxes::Prices;

/// Returns the methods, the one that suits every cart first, and whether their prices are taxed.
pub(super) fn read(
    file: &File,
    area: &Area,
    currency: Currency,
    prices: &Prices,
    wanted: &mut Settings,
) -> (Vec<ShippingTerms>, bool) {
    let (zone, mut all, mut taxed) = (&area.name, Vec::new(), Vec::new());
    let is_free = |terms: &ShippingTerms| terms.price.is_zero() && terms.surcharges.is_none();
    for method in &area.methods {
        let name = json::text(&method["title"]).unwrap_or_else(|| json::raw(&method["method_id"]));
        let label = format!("Shipping method {name} in {zone}");
        match terms(file, method, &name, currency).and_then(|it| it.map(|it| limited(it, method, area)).transpose()) {
            Ok(Some(_)) if all.len() == MAX_METHODS => {
                wanted.leave_out(label, format!("A zone can have at most {MAX_METHODS} methods."))
            }
            Ok(Some(terms)) if terms.clone().checked(currency).is_err() => {
                wanted.leave_out(label, "It has too many shipping classes, or one whose name is too long.")
            }
            Ok(Some(mut terms)) => {
                if let Some(minimum) = &mut terms.min_subtotal {
                    adapt_minimum(file, method, prices, minimum, &format!("{name} in {zone}"), wanted);
                }
                taxed.extend((!is_free(&terms)).then(|| method["settings"]["tax_status"] != "none"));
                all.push(terms);
            }
            Ok(None) if method["places"].is_object() => {
                wanted.leave_out(format!("The places of {name} in {zone}"), "Its coupons apply in the whole country.")
            }
            Ok(None) => {}
            Err(reason) => wanted.leave_out(label, reason),
        }
    }
    if taxed.contains(&true) && taxed.contains(&false) {
        wanted.leave_out(format!("Untaxed shipping in {zone}"), "Prost taxes all shipping methods of a zone alike.");
    }
    let suits_all = |terms: &ShippingTerms| !terms.pickup && terms.min_subtotal.is_none() && terms.allows_classes(&[]);
    all.sort_by_key(ShippingTerms::is_local);
    let default = all.iter().position(suits_all).unwrap_or(0);
    if default > 0 {
        all[..=default].rotate_right(1);
    }
    (all, taxed.is_empty() || taxed.contains(&true))
}

/// Adds the places that a method has in a divided country. Errors: why it is left out.
fn limited(mut terms: ShippingTerms, method: &Value, area: &Area) -> Result<ShippingTerms, String> {
    [terms.regions, terms.excluded_regions, terms.postal_codes, terms.excluded_postal_codes] =
        ["regions", "excluded_regions", "postal_codes", "excluded_postal_codes"]
            .map(|field| json::list(&method["places"][field]).map(json::raw).collect());
    let countries = Vec::from_iter(area.countries.iter().flat_map(|code| code.parse()));
    terms.with_checked_places(&countries, None).map_err(|_| "It has too many postal codes.".to_owned())
}

/// WooCommerce compares a minimum with the subtotal that its cart displays, and Prost with that of the stored prices,
/// after discounts. Raises the minimum if it would be easier to reach, and lists how the two shops still differ.
fn adapt_minimum(file: &File, method: &Value, prices: &Prices, minimum: &mut Money, name: &str, wanted: &mut Settings) {
    let (stated, label) = (*minimum, format!("How tax counts towards the minimum of {name}"));
    match file.setting("tax_display_cart") {
        "excl" if prices.include_tax => {
            *minimum = json::money(prices.as_stored(stated.decimal(), ""), stated.currency()).unwrap_or(stated);
            let reason =
                format!("WooCommerce has {stated} without tax. Prost gets {minimum}, with your standard rate.");
            wanted.leave_out(label, reason);
        }
        "incl" if !prices.include_tax && file.setting("calc_taxes") == "yes" => {
            wanted.leave_out(
                label,
                format!("WooCommerce has {stated} with tax. In Prost, a cart must reach it without tax."),
            );
        }
        _ => {}
    }
    if json::flag(&method["settings"]["ignore_discounts"]) {
        let reason = format!(
            "The method moves, but its minimum applies after discounts. A cart of {minimum} with a code had free \
             shipping in WooCommerce, and now pays for it. Lower the minimum if it should not."
        );
        wanted.leave_out(format!("The rule \"minimum before coupons\" of {name}"), reason);
    }
}

/// `None` for free shipping that needs a coupon, which arrives with the discounts. Errors: why it is left out.
fn terms(file: &File, method: &Value, name: &str, currency: Currency) -> Result<Option<ShippingTerms>, String> {
    let settings = &method["settings"];
    let is_blank = |name: &str| json::raw(&settings[name]).is_empty();
    let cost = |name: &str| -> Result<(Money, Option<Money>), String> {
        let written = json::raw(&settings[name]);
        let (base, per_item) = formula::parse(&written).ok_or_else(|| {
            format!("Its cost {} is not an amount plus an amount per item.", spreadsheets::quoted(&written))
        })?;
        Ok((json::money(base, currency)?, Some(json::money(per_item, currency)?).filter(|price| !price.is_zero())))
    };
    let named = |price| plain_method(Some(name), price);
    Ok(Some(match (json::raw(&method["method_id"]).as_str(), json::raw(&settings["requires"]).as_str()) {
        ("free_shipping", "coupon" | "both") => return Ok(None),
        ("free_shipping", "") => named(Money::zero(currency)),
        ("free_shipping", "min_amount" | "either") => {
            let minimum = Some(cost("min_amount")?.0).filter(|minimum| !minimum.is_zero());
            ShippingTerms { min_subtotal: minimum, ..named(Money::zero(currency)) }
        }
        ("local_pickup", _) => {
            ShippingTerms { pickup: true, description: json::text(&method["location"]), ..named(cost("cost")?.0) }
        }
        ("flat_rate", _) => {
            let slug = |class: Value| (format!("class_cost_{}", json::raw(&class["id"])), json::text(&class["slug"]));
            let mut costs: Vec<_> = file.list(List::ShippingClasses).map(slug).collect();
            // WooCommerce ignores this cost until a class exists.
            costs.extend((!costs.is_empty()).then(|| ("no_class_cost".to_owned(), None)));
            // WooCommerce offers a flat rate only if one of the costs that apply to the cart is filled in, even with 0.
            let (listed_classes_only, mut classes) = (is_blank("cost"), Vec::new());
            for (setting, shipping_class) in costs.into_iter().filter(|(setting, _)| !is_blank(setting)) {
                let (price, item_price) = cost(&setting)?;
                if listed_classes_only || !price.is_zero() || item_price.is_some() {
                    classes.push(ClassPrice { shipping_class, price, item_price });
                }
            }
            if listed_classes_only && classes.is_empty() {
                return Err("It has no cost, so WooCommerce does not offer it.".to_owned());
            }
            let (price, item_price) = cost("cost")?;
            let highest_class_only = settings["type"] == "order" && !classes.is_empty();
            let surcharges = Surcharges { item_price, classes, highest_class_only, listed_classes_only };
            ShippingTerms { surcharges: Some(surcharges).filter(|it| *it != Surcharges::default()), ..named(price) }
        }
        _ => return Err("A plugin calculates it. Add a method or an app for it.".to_owned()),
    }))
}
