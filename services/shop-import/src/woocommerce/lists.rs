//! The lists of WooCommerce's API that an import reads, and the fields that it keeps.

use products_client::woocommerce::WooCommerceKind;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::json;

/// The metadata of Yoast SEO and Rank Math.
pub const SEO_TITLE_KEYS: [&str; 2] = ["_yoast_wpseo_title", "rank_math_title"];
pub const SEO_DESCRIPTION_KEYS: [&str; 2] = ["_yoast_wpseo_metadesc", "rank_math_description"];

const SETTINGS: [&str; 4] =
    ["woocommerce_currency", "woocommerce_weight_unit", "woocommerce_calc_taxes", "woocommerce_prices_include_tax"];

/// The fields that are kept inside addresses, order lines, images, attributes and metadata.
const NESTED_FIELDS: &str = "id,name,first_name,last_name,company,address_1,address_2,city,state,postcode,country,email,\
    phone,sku,quantity,subtotal,subtotal_tax,total,total_tax,method_title,code,src,alt,option,options,variation,key,value";

/// A route that returns a list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum List {
    GeneralSettings,
    ProductSettings,
    TaxSettings,
    Categories,
    /// The variations of the product with this id.
    Variations(u64),
    #[serde(untagged)]
    Records(WooCommerceKind),
}

impl List {
    /// The lists that an import starts with, the main one first.
    pub fn of(kind: WooCommerceKind) -> Vec<List> {
        let main = List::Records(kind);
        match kind {
            WooCommerceKind::Products => {
                vec![main, List::Categories, List::TaxSettings, List::ProductSettings, List::GeneralSettings]
            }
            WooCommerceKind::Discounts => vec![main, List::Categories, List::GeneralSettings],
            WooCommerceKind::Customers | WooCommerceKind::Orders => vec![main],
        }
    }

    /// Settings have no pages, and not every key may read them.
    pub fn is_settings(self) -> bool {
        matches!(self, List::GeneralSettings | List::ProductSettings | List::TaxSettings)
    }

    pub fn route(self) -> String {
        match self {
            List::GeneralSettings => "settings/general".to_owned(),
            List::ProductSettings => "settings/products".to_owned(),
            List::TaxSettings => "settings/tax".to_owned(),
            List::Categories => "products/categories".to_owned(),
            List::Variations(product) => format!("products/{product}/variations"),
            List::Records(kind) => kind.name().to_owned(),
        }
    }

    /// The query parameters other than those of paging.
    pub fn parameters(self) -> Vec<(&'static str, &'static str)> {
        let mut parameters = vec![("_fields", self.fields()), ("orderby", "id"), ("order", "asc")];
        match self {
            // The stored values, as in the CSV export, and not what themes and plugins make of them.
            List::Records(WooCommerceKind::Products) | List::Variations(_) => parameters.push(("context", "edit")),
            // Subscribers, wholesale buyers and staff place orders too.
            List::Records(WooCommerceKind::Customers) => parameters.push(("role", "all")),
            // A net amount and its tax, each rounded to cents, need not add up to the gross amount.
            List::Records(WooCommerceKind::Orders) => parameters.push(("dp", "4")),
            _ => {}
        }
        parameters
    }

    fn fields(self) -> &'static str {
        match self {
            List::GeneralSettings | List::ProductSettings | List::TaxSettings => "id,value",
            List::Categories => "id,name,slug,parent,description",
            List::Records(WooCommerceKind::Products) | List::Variations(_) => {
                "id,name,slug,permalink,type,status,catalog_visibility,post_password,sold_individually,description,short_description,sku,\
                 global_unique_id,regular_price,sale_price,date_on_sale_from,date_on_sale_to,virtual,downloadable,\
                 tax_status,tax_class,manage_stock,stock_quantity,stock_status,backorders,weight,categories,tags,brands,\
                 images,image,attributes,menu_order,meta_data"
            }
            List::Records(WooCommerceKind::Customers) => {
                "id,email,first_name,last_name,date_created_gmt,billing,shipping"
            }
            List::Records(WooCommerceKind::Orders) => {
                "id,number,status,currency,date_created_gmt,date_paid_gmt,date_completed_gmt,prices_include_tax,\
                 discount_total,discount_tax,shipping_total,shipping_tax,total,total_tax,customer_id,customer_note,billing,\
                 shipping,payment_method,payment_method_title,line_items,shipping_lines,fee_lines,coupon_lines,refunds"
            }
            List::Records(WooCommerceKind::Discounts) => {
                "id,code,status,amount,discount_type,date_expires_gmt,usage_count,usage_limit,\
                 usage_limit_per_user,limit_usage_to_x_items,individual_use,free_shipping,product_ids,excluded_product_ids,\
                 product_categories,excluded_product_categories,exclude_sale_items,minimum_amount,maximum_amount,\
                 email_restrictions,meta_data"
            }
        }
    }

    /// Removes everything that is not imported, such as IP addresses, and empty values.
    pub fn trim(self, records: &mut Vec<Value>) {
        records.retain(|record| !self.is_settings() || SETTINGS.iter().any(|&id| record["id"] == id));
        for record in records {
            if let Some(metadata) = record.get_mut("meta_data") {
                let keys =
                    [SEO_TITLE_KEYS, SEO_DESCRIPTION_KEYS, ["product_brands", "exclude_product_brands"]].concat();
                *metadata =
                    json::list(metadata).filter(|entry| keys.iter().any(|&key| entry["key"] == key)).cloned().collect();
            }
            keep(record, self.fields());
        }
    }
}

/// Keeps these fields of an object. Returns whether anything is left of the value.
fn keep(value: &mut Value, fields: &str) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(_) | Value::Number(_) => true,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => {
            items.retain_mut(|item| keep(item, fields));
            !items.is_empty()
        }
        Value::Object(object) => {
            // PHP writes a list with gaps as an object with numeric keys.
            let is_kept = |key: &str| key.parse::<u64>().is_ok() || fields.split(',').any(|field| field == key);
            object.retain(|key, value| is_kept(key) && keep(value, NESTED_FIELDS));
            !object.is_empty()
        }
    }
}
