//! The lists of WooCommerce's API that an import reads, and the fields that it keeps.

use products_client::imports::RecordKind;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::json;

/// The metadata of Yoast SEO and Rank Math.
pub const SEO_TITLE_KEYS: [&str; 2] = ["_yoast_wpseo_title", "rank_math_title"];
pub const SEO_DESCRIPTION_KEYS: [&str; 2] = ["_yoast_wpseo_metadesc", "rank_math_description"];

/// The metadata of a shipping line that describes a pickup location.
const PICKUP_KEYS: [&str; 2] = ["pickup_address", "pickup_details"];

/// The settings that are kept, without `woocommerce_`.
const SETTINGS: &str = "currency,weight_unit,enable_reviews,calc_taxes,prices_include_tax,tax_display_shop,tax_based_on,shipping_tax_class,\
    tax_display_cart,store_address,store_address_2,store_city,store_postcode,default_country,allowed_countries,all_except_countries,\
    specific_allowed_countries,ship_to_countries,specific_ship_to_countries,email_from_address,shop_page_id,cart_page_id,\
    checkout_page_id,myaccount_page_id,terms_page_id";

/// The payment methods that have no provider. The settings of others hold secrets.
pub const OFFLINE_PAYMENTS: [&str; 3] = ["bacs", "cheque", "cod"];

/// The fields that are kept inside addresses, order lines, images, attributes and metadata.
const NESTED_FIELDS: &str = "id,name,slug,visible,first_name,last_name,company,address_1,address_2,city,state,postcode,country,email,\
    phone,sku,quantity,subtotal,subtotal_tax,total,total_tax,method_title,code,src,alt,option,options,variation,key,value,\
    meta_data,display_key,display_value,free_shipping,\
    rendered,protected,author,wp:featuredmedia,source_url,product_id,variation_id,tax_class,tax_status,method_id";

/// A route that returns a list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum List {
    GeneralSettings,
    ProductSettings,
    TaxSettings,
    AdvancedSettings,
    EmailSettings,
    /// WordPress's name and time zone.
    Site,
    TaxRates,
    TaxClasses,
    ShippingClasses,
    PaymentGateways,
    Zones,
    /// The locations of the shipping zone with this id.
    ZoneLocations(u64),
    ZoneMethods(u64),
    /// The countries of the continent with this code.
    Continent([char; 2]),
    /// The shipping lines of one page of orders, newest first.
    LatestOrders,
    Categories,
    /// The variations of the product with this id.
    Variations(u64),
    Posts,
    /// Block menus.
    Navigation,
    /// The responses of a Shopify storefront, which has routes of its own.
    Storefront,
    /// The main list of a kind. That of `Content` has the pages.
    #[serde(untagged)]
    Records(RecordKind),
}

/// WooCommerce's name for a kind of records.
pub fn name(kind: RecordKind) -> &'static str {
    if kind == RecordKind::Discounts { "coupons" } else { kind.as_str() }
}

impl List {
    /// The lists that an import starts with. The last is read first.
    pub fn of(kind: RecordKind) -> Vec<List> {
        use List::*;
        let main = Records(kind);
        match kind {
            RecordKind::Settings => vec![
                LatestOrders,
                TaxRates,
                TaxClasses,
                Zones,
                ShippingClasses,
                PaymentGateways,
                Site,
                EmailSettings,
                ProductSettings,
                TaxSettings,
                GeneralSettings,
            ],
            RecordKind::Products => vec![main, Categories, TaxSettings, ProductSettings, GeneralSettings],
            RecordKind::Discounts => vec![main, Categories, Zones, TaxSettings, GeneralSettings],
            RecordKind::Orders => vec![Zones, TaxSettings, GeneralSettings, main],
            RecordKind::Content => vec![main, Posts, Navigation, Site, ProductSettings, AdvancedSettings],
            _ => vec![main],
        }
    }

    /// The lists that one of this list's records leads to.
    pub fn next(self, record: &Value) -> Vec<List> {
        let id = json::id(&record["id"]);
        match self {
            List::Records(RecordKind::Products) if record["type"] == "variable" => {
                Vec::from_iter(id.map(List::Variations))
            }
            List::Zones => vec![List::ZoneLocations(id.unwrap_or(0)), List::ZoneMethods(id.unwrap_or(0))],
            List::ZoneLocations(_) => Vec::from_iter(List::continent(record)),
            // Prices that include tax, or are displayed with it, depend on the rates at the shop's address.
            List::TaxSettings => {
                let is =
                    |id: &str, value: &str| record["id"] == format!("woocommerce_{id}") && record["value"] == value;
                Vec::from_iter(
                    (is("tax_display_shop", "incl") || is("prices_include_tax", "yes")).then_some(List::TaxRates),
                )
            }
            _ => Vec::new(),
        }
    }

    /// The countries of a zone's location, if it is a continent.
    pub fn continent(location: &Value) -> Option<List> {
        let code: [char; 2] = Vec::from_iter(json::raw(&location["code"]).to_lowercase().chars()).try_into().ok()?;
        (location["type"] == "continent" && code.iter().all(char::is_ascii_lowercase)).then_some(List::Continent(code))
    }

    /// Whether the records are settings, each with an id and a value.
    pub fn is_settings(self) -> bool {
        use List::*;
        matches!(self, GeneralSettings | ProductSettings | TaxSettings | AdvancedSettings | EmailSettings)
    }

    /// Whether the route is WordPress's own, which takes no key.
    pub fn is_public(self) -> bool {
        matches!(self, List::Site | List::Posts | List::Navigation | List::Records(RecordKind::Content))
    }

    /// Whether the route returns one record instead of a list.
    pub fn is_single(self) -> bool {
        matches!(self, List::Site | List::Continent(_))
    }

    pub fn has_pages(self) -> bool {
        use List::*;
        matches!(self, Records(_) | Variations(_) | Categories | Posts | Navigation | TaxRates | ShippingClasses)
    }

    /// Whether an import goes on without the list. Not every key may read it, and plugins close routes.
    pub fn is_optional(self) -> bool {
        self.is_public()
            || self == List::Records(RecordKind::Reviews)
            || !matches!(self, List::Records(_) | List::Variations(_) | List::Categories)
    }

    /// The path below the API's root.
    pub fn route(self) -> String {
        let in_woocommerce = match self {
            List::Site | List::Storefront => return "/".to_owned(),
            List::Records(RecordKind::Content) => return "/wp/v2/pages".to_owned(),
            List::Posts => return "/wp/v2/posts".to_owned(),
            List::Navigation => return "/wp/v2/navigation".to_owned(),
            List::GeneralSettings => "settings/general",
            List::ProductSettings => "settings/products",
            List::TaxSettings => "settings/tax",
            List::AdvancedSettings => "settings/advanced",
            List::EmailSettings => "settings/email",
            List::TaxRates => "taxes",
            List::TaxClasses => "taxes/classes",
            List::ShippingClasses => "products/shipping_classes",
            List::PaymentGateways => "payment_gateways",
            List::Zones => "shipping/zones",
            List::ZoneLocations(zone) => &format!("shipping/zones/{zone}/locations"),
            List::ZoneMethods(zone) => &format!("shipping/zones/{zone}/methods"),
            List::Continent([first, second]) => &format!("data/continents/{first}{second}"),
            List::LatestOrders => "orders",
            List::Categories => "products/categories",
            List::Variations(product) => &format!("products/{product}/variations"),
            List::Records(RecordKind::Reviews) => "products/reviews",
            List::Records(kind) => name(kind),
        };
        format!("/wc/v3/{in_woocommerce}")
    }

    /// The query parameters other than those of paging.
    pub fn parameters(self) -> Vec<(&'static str, &'static str)> {
        let order = if self == List::LatestOrders { "desc" } else { "asc" };
        let mut parameters = vec![("_fields", self.fields()), ("orderby", "id"), ("order", order)];
        match self {
            // The stored values, as in the CSV export, and not what themes and plugins make of them.
            List::Records(RecordKind::Products) | List::Variations(_) => parameters.push(("context", "edit")),
            // Subscribers, wholesale buyers and staff place orders too.
            List::Records(RecordKind::Customers) => parameters.push(("role", "all")),
            // A net amount and its tax, each rounded to cents, need not add up to the gross amount.
            List::Records(RecordKind::Orders) | List::LatestOrders => parameters.push(("dp", "4")),
            // The default leaves out scheduled coupons and drafts.
            List::Records(RecordKind::Discounts) => parameters.push(("status", "any")),
            // WordPress embeds only what `_links` names.
            List::Posts => parameters.push(("_embed", "author,wp:featuredmedia")),
            List::Records(RecordKind::Reviews) => parameters.push(("status", "all")),
            _ => {}
        }
        parameters
    }

    fn fields(self) -> &'static str {
        match self {
            List::GeneralSettings
            | List::ProductSettings
            | List::TaxSettings
            | List::AdvancedSettings
            | List::EmailSettings => "id,value",
            List::Site => "name,description,home,timezone_string,page_on_front",
            List::TaxRates => {
                "id,country,state,postcode,city,postcodes,cities,rate,name,priority,compound,shipping,order,class"
            }
            List::TaxClasses | List::ShippingClasses | List::Zones => "id,name,slug,order",
            List::PaymentGateways | List::ZoneMethods(_) => "id,title,description,order,enabled,method_id,settings",
            List::ZoneLocations(_) | List::Continent(_) => "code,type,countries",
            List::Records(RecordKind::Content) | List::Posts | List::Navigation => {
                "id,slug,link,date_gmt,title,content,excerpt,_links,_embedded"
            }
            List::Records(RecordKind::Reviews) => {
                "id,date_created_gmt,product_id,product_permalink,status,reviewer,reviewer_email,review,rating"
            }
            List::LatestOrders => "id,date_created_gmt,total_tax,shipping_lines",
            List::Categories => "id,name,slug,parent,description,image",
            List::Records(RecordKind::Products) | List::Variations(_) => {
                "id,name,slug,permalink,type,status,catalog_visibility,post_password,sold_individually,description,short_description,sku,\
                 global_unique_id,regular_price,sale_price,date_on_sale_from,date_on_sale_to,virtual,downloadable,\
                 date_on_sale_from_gmt,date_on_sale_to_gmt,\
                 tax_status,tax_class,shipping_class,manage_stock,stock_quantity,stock_status,backorders,weight,categories,tags,brands,\
                 images,image,attributes,variations,upsell_ids,cross_sell_ids,downloads,menu_order,meta_data"
            }
            List::Records(RecordKind::Customers) => "id,email,first_name,last_name,date_created_gmt,billing,shipping",
            List::Records(RecordKind::Orders) => {
                "id,number,status,currency,date_created_gmt,date_paid_gmt,date_completed_gmt,prices_include_tax,\
                 discount_total,discount_tax,shipping_total,shipping_tax,total,total_tax,customer_id,customer_note,billing,\
                 shipping,payment_method,payment_method_title,line_items,shipping_lines,fee_lines,coupon_lines,refunds"
            }
            List::Records(RecordKind::Discounts) => {
                "id,code,status,date_created_gmt,used_by,amount,discount_type,date_expires_gmt,usage_count,usage_limit,\
                 usage_limit_per_user,limit_usage_to_x_items,individual_use,free_shipping,product_ids,excluded_product_ids,\
                 product_categories,excluded_product_categories,exclude_sale_items,minimum_amount,maximum_amount,\
                 email_restrictions,meta_data"
            }
            List::Records(_) | List::Storefront => "id",
        }
    }

    /// Removes everything that is not imported, such as IP addresses, and empty values.
    pub fn trim(self, records: &mut Vec<Value>) {
        records.retain(|record| {
            !self.is_settings() || SETTINGS.split(',').any(|id| record["id"] == format!("woocommerce_{id}"))
        });
        for record in records {
            let has_secrets = self == List::PaymentGateways && OFFLINE_PAYMENTS.iter().all(|&id| record["id"] != id);
            let settings = record["settings"].as_object().filter(|_| !has_secrets).map(|settings| {
                Value::from_iter(settings.iter().map(|(name, setting)| (name.clone(), setting["value"].clone())))
            });
            if let Some(metadata) = record.get_mut("meta_data") {
                let keys =
                    [SEO_TITLE_KEYS, SEO_DESCRIPTION_KEYS, ["product_brands", "exclude_product_brands"]].concat();
                *metadata =
                    json::list(metadata).filter(|entry| keys.iter().any(|&key| entry["key"] == key)).cloned().collect();
            }
            // Keys with an underscore are hidden, and belong to WooCommerce or its plugins.
            let lines = record.get_mut("line_items").and_then(Value::as_array_mut).into_iter().flatten();
            for metadata in lines.filter_map(|line| line.get_mut("meta_data")) {
                *metadata =
                    json::list(metadata).filter(|entry| !json::raw(&entry["key"]).starts_with('_')).cloned().collect();
            }
            let lines = record.get_mut("shipping_lines").and_then(Value::as_array_mut).into_iter().flatten();
            for metadata in lines.filter_map(|line| line.get_mut("meta_data")) {
                let is_kept = |entry: &&Value| PICKUP_KEYS.iter().any(|&key| entry["key"] == key);
                *metadata = json::list(metadata).filter(is_kept).cloned().collect();
            }
            keep(record, self.fields());
            if let Some(record) = record.as_object_mut() {
                record.remove("settings");
                record.extend(settings.map(|values| ("settings".to_owned(), values)));
            }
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
