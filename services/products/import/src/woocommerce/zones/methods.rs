//! The shipping methods of one zone.

use cart_client::shipping::{ClassPrice, ShippingTerms, Surcharges};
use events::{Currency, Money};
use serde_json::Value;

use super::formula;
use crate::settings::model::{Settings, plain_method};
use crate::woocommerce::file::File;
use crate::woocommerce::json;
use crate::woocommerce::lists::List;

/// Returns the methods, the one that suits every cart first, and whether their prices are taxed.
pub fn read(
    file: &File,
    zone: &str,
    methods: &[Value],
    currency: Currency,
    wanted: &mut Settings,
) -> (Vec<ShippingTerms>, bool) {
    let (mut all, mut taxed) = (Vec::new(), Vec::new());
    for method in methods {
        let name = json::text(&method["title"]).unwrap_or_else(|| json::raw(&method["method_id"]));
        match terms(file, method, &name, currency) {
            Ok(Some(terms)) => {
                let is_free = terms.price.is_zero() && terms.surcharges.is_none();
                taxed.extend((!is_free).then(|| method["settings"]["tax_status"] != "none"));
                all.push(terms);
            }
            Ok(None) => {}
            Err(reason) => wanted.leave_out(format!("Shipping method {name} in {zone}"), reason),
        }
    }
    if taxed.contains(&true) && taxed.contains(&false) {
        wanted.leave_out(format!("Untaxed shipping in {zone}"), "Prost taxes all shipping methods of a zone alike.");
    }
    let default = all.iter().position(|terms| !terms.pickup && terms.min_subtotal.is_none()).unwrap_or(0);
    if default > 0 {
        all[..=default].rotate_right(1);
    }
    (all, taxed.is_empty() || taxed.contains(&true))
}

/// `None` for free shipping that needs a coupon, which arrives with the discounts. Errors: why it is left out.
fn terms(file: &File, method: &Value, name: &str, currency: Currency) -> Result<Option<ShippingTerms>, String> {
    let settings = &method["settings"];
    let cost = |name: &str| -> Result<(Money, Option<Money>), String> {
        let written = json::raw(&settings[name]);
        let (base, per_item) = formula::parse(&written).ok_or_else(|| {
            format!("Its cost {} is not an amount plus an amount per item.", tables::quoted(&written))
        })?;
        Ok((json::money(base, currency)?, Some(json::money(per_item, currency)?).filter(|price| !price.is_zero())))
    };
    let named = |price| plain_method(Some(name), price);
    Ok(Some(match (json::raw(&method["method_id"]).as_str(), json::raw(&settings["requires"]).as_str()) {
        ("free_shipping", "coupon" | "both") => return Ok(None),
        ("free_shipping", requires) => {
            let minimum = Some(cost("min_amount")?.0).filter(|minimum| !requires.is_empty() && !minimum.is_zero());
            ShippingTerms { min_subtotal: minimum, ..named(Money::zero(currency)) }
        }
        ("local_pickup", _) => ShippingTerms { pickup: true, ..named(cost("cost")?.0) },
        ("flat_rate", _) => {
            let slug = |class: Value| (format!("class_cost_{}", json::raw(&class["id"])), json::text(&class["slug"]));
            let mut costs: Vec<_> = file.list(List::ShippingClasses).map(slug).collect();
            // WooCommerce ignores this cost until a class exists.
            costs.extend((!costs.is_empty()).then(|| ("no_class_cost".to_owned(), None)));
            let mut classes = Vec::new();
            for (setting, shipping_class) in costs {
                let (price, item_price) = cost(&setting)?;
                classes.extend((!price.is_zero() || item_price.is_some()).then_some(ClassPrice {
                    shipping_class,
                    price,
                    item_price,
                }));
            }
            let (price, item_price) = cost("cost")?;
            let highest_class_only = settings["type"] == "order" && !classes.is_empty();
            let surcharges = Surcharges { item_price, classes, highest_class_only };
            ShippingTerms { surcharges: Some(surcharges).filter(|it| *it != Surcharges::default()), ..named(price) }
        }
        _ => return Err("A plugin calculates it. Add a method or an app for it.".to_owned()),
    }))
}
