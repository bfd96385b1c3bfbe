//! Coupons. A condition that Prost's discounts lack is named, so that the discount is imported disabled.

use std::collections::HashMap;

use cart_client::discounts::DiscountTerms;
use cart_client::imports::ImportedDiscount;
use catalogue_files::Record;
use domain::{CategoryId, Currency, DiscountTarget, ProductGroupId, ProductId};
use rust_decimal::Decimal;
use serde_json::Value;

use super::categories::Categories;
use super::json::{self, LeftOut, flag, list};
use super::taxes::Prices;
use crate::model::categories::Tree;

/// The shop's products and variants by their ids in WooCommerce, and its categories.
#[derive(Debug, Default)]
pub struct Targets {
    pub(super) products: HashMap<String, ProductGroupId>,
    pub(super) variants: HashMap<String, Vec<ProductId>>,
    pub(super) categories: Tree,
    /// The site and label of each record that was fetched earlier.
    pub(super) fetched: Vec<(String, String)>,
}

pub struct Reader {
    pub currency: Currency,
    pub categories: Categories,
    pub targets: Targets,
    pub prices: Prices,
    /// `None` if the zones could not be read.
    pub free_shipping: Option<super::zones::FreeShipping>,
}

impl Reader {
    pub fn read(&self, coupon: &Value, notices: &mut Vec<String>) -> Result<Record, LeftOut> {
        let has = |field: &str| list(&coupon[field]).next().is_some();
        let count =
            |field: &str| json::field(coupon, field, |text| text.parse::<i32>().ok()).map(|n| n.filter(|&n| n > 0));
        let (kind, amount) = (json::raw(&coupon["discount_type"]), json::number(coupon, "amount")?);
        let is_restricted = has("product_ids") || has("product_categories");
        let (target, percent) = match kind.as_str() {
            _ if amount.is_zero() && flag(&coupon["free_shipping"]) => {
                (DiscountTarget::Shipping, Some(Decimal::ONE_HUNDRED))
            }
            _ if amount.is_zero() => return Err(LeftOut::Skipped("The coupon has no amount and no free shipping.")),
            "percent" if is_restricted => (DiscountTarget::Product, Some(amount)),
            "percent" => (DiscountTarget::Order, Some(amount)),
            "fixed_cart" => (DiscountTarget::Order, None),
            "fixed_product" => (DiscountTarget::Product, None),
            _ => return Err(LeftOut::Skipped("The coupon's type belongs to a plugin.")),
        };
        let invalid_percent = |_| format!("{amount} is not a valid percentage.");
        let unknown = || "WooCommerce did not send the zones in which it gives free shipping. Fetch again.".to_owned();
        let shipping = (target == DiscountTarget::Shipping)
            .then(|| self.free_shipping.as_ref().ok_or_else(unknown))
            .transpose()?;
        let countries = shipping.and_then(|shipping| shipping.countries.clone());
        let minimum = json::number(coupon, "minimum_amount")?.max(shipping.map_or(Decimal::ZERO, |it| it.minimum));
        let minimum = json::money(minimum, self.currency)?;
        let mut terms = DiscountTerms {
            code: Some(json::text(&coupon["code"]).ok_or(LeftOut::Skipped("The coupon has no code."))?),
            percent: percent
                .map(|percent| percent.normalize().to_string().parse())
                .transpose()
                .map_err(invalid_percent)?,
            amount: percent.is_none().then(|| json::money(self.prices.gross(amount, ""), self.currency)).transpose()?,
            min_subtotal: Some(minimum).filter(|minimum| !minimum.is_zero()),
            usage_limit: count("usage_limit")?,
            per_customer_limit: count("usage_limit_per_user")?,
            combinable: !flag(&coupon["individual_use"]),
            exclude_sale_items: flag(&coupon["exclude_sale_items"]),
            country_codes: countries.clone().unwrap_or_default(),
            ..DiscountTerms::new(target)
        };
        let (found, named) = (
            self.restrict(coupon, &mut terms),
            list(&coupon["product_ids"]).chain(list(&coupon["product_categories"])).count(),
        );
        if (1..named).contains(&found) {
            notices.push(format!("The shop has {found} of the coupon's {named} products and categories."));
        }
        if is_restricted && terms.min_subtotal.is_some() {
            notices.push("Only the coupon's products count towards its minimum spend.".to_owned());
        }
        if is_restricted && kind == "fixed_cart" && !amount.is_zero() {
            notices.push("The amount is taken off the coupon's products only.".to_owned());
        }
        if terms.exclude_sale_items && kind == "fixed_cart" {
            notices.push("In a cart with sale items, the coupon now applies to the other items.".to_owned());
        }
        let conditions = [
            (
                is_restricted && found == 0,
                "Its products or categories are not in the shop yet. Importing them first enables it.",
            ),
            (has("product_ids") && has("product_categories"), "It requires both a product and a category."),
            (
                kind == "fixed_product" && !amount.is_zero(),
                "It takes its amount off each unit, and not once per order.",
            ),
            (flag(&coupon["free_shipping"]) && !amount.is_zero(), "It also gives free shipping."),
            (has("excluded_product_ids") || has("excluded_product_categories"), "It excludes products or categories."),
            (list(&coupon["meta_data"]).any(|entry| list(&entry["value"]).next().is_some()), "It depends on brands."),
            (!json::number(coupon, "maximum_amount")?.is_zero(), "It has a maximum spend."),
            (
                kind == "percent" && count("limit_usage_to_x_items")?.is_some(),
                "It applies to a limited number of items.",
            ),
            (countries.as_ref().is_some_and(Vec::is_empty), "No shipping zone has free shipping for coupons."),
            (has("email_restrictions"), "It is for certain email addresses."),
        ];
        let status = json::raw(&coupon["status"]);
        let is_limited = terms.per_customer_limit.is_some();
        Ok(Record::Discount(Box::new(ImportedDiscount {
            starts_at: if status == "future" { json::time(coupon, "date_created_gmt")? } else { None },
            used_by: list(&coupon["used_by"]).filter(|_| is_limited).filter_map(json::text).collect(),
            ends_at: json::time(coupon, "date_expires_gmt")?,
            used: count("usage_count")?.map_or(0, i32::unsigned_abs),
            disabled: !["", "publish", "future"].contains(&status.as_str()),
            unsupported: conditions
                .into_iter()
                .filter(|(applies, _)| *applies)
                .map(|(_, text)| text.to_owned())
                .collect(),
            ..ImportedDiscount::new(terms)
        })))
    }

    /// Limits the terms to the coupon's products and categories. Returns how many of them the shop has.
    fn restrict(&self, coupon: &Value, terms: &mut DiscountTerms) -> usize {
        for id in list(&coupon["product_ids"]).map(json::raw) {
            match self.targets.products.get(&id) {
                Some(&product) => terms.product_group_ids.push(product),
                None => terms.product_ids.extend(self.targets.variants.get(&id).into_iter().flatten()),
            }
        }
        terms.category_ids = list(&coupon["product_categories"]).filter_map(|id| self.category(id)).collect();
        terms.product_group_ids.len() + terms.product_ids.len() + terms.category_ids.len()
    }

    fn category(&self, id: &Value) -> Option<CategoryId> {
        let path = &self.categories.get(&json::id(id)?)?.path;
        let (ids, missing) = self.targets.categories.resolve(std::slice::from_ref(path));
        ids.first().copied().filter(|_| missing.is_empty())
    }
}
