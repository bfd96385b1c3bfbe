//! Older versions of events, and their upgrades (ADR 37).
//!
//! An event's plain name always means its newest version. [`Envelope::decode`](crate::Envelope::decode) upgrades older
//! payloads with the conversions in this file, so no consumer looks at a version.

use domain::{CategoryId, Money, ProductGroupId, ProductId, PurchaseRules};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::envelope::event;
use crate::topology::{EventKind, EventVisitor, kind};
use crate::{Event, ProductCreated};

/// Registers older versions as `Old => Newest`, where `Newest: From<Old>`.
macro_rules! upgrades {
    ($($old:ident => $newest:ident,)*) => {
        /// Routing metadata of every older version.
        pub(crate) const OLDER: &[EventKind] = &[$(kind::<$old>()),*];

        /// Calls the visitor for every older version.
        pub(crate) fn visit_older(visitor: &mut impl EventVisitor) {
            $(visitor.visit::<$old>();)*
        }

        /// Reads an older payload as `E`. `None` if there is no upgrade from `version` to `E`.
        pub(crate) fn upgrade<E: Event>(version: &str, payload: &str) -> Option<serde_json::Result<E>> {
            $(if (E::TYPE, version, E::VERSION) == ($old::TYPE, $old::VERSION, $newest::VERSION) {
                let newest = json::from_str::<$old>(payload).map($newest::from);
                // `E` is `$newest` here, which only a round trip through JSON can tell the compiler.
                return Some(newest.and_then(serde_json::to_value).and_then(json::from_value));
            })*
            None
        }
    };
}

upgrades! {
    ProductCreatedV1 => ProductCreated,
}

/// A product was added to the catalogue. Published instead of version 2 unless `PRODUCTS_EVENT_VERSION` is 2.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ProductCreatedV1 {
    /// Id of the product.
    pub product_id: ProductId,
    /// Unique stock keeping unit (SKU) of the product.
    #[schema(examples("TEA-EARL-GREY"))]
    pub sku: String,
    /// Display name of the product.
    #[schema(examples("Earl Grey, 100 g"))]
    pub name: String,
    /// Price of one unit.
    pub price: Money,
    /// Id of the product's category, if it has one.
    pub category_id: Option<CategoryId>,
    /// Path of the product's image on the gateway.
    #[schema(examples("/images/tea-earl-grey.webp"))]
    pub image_url: Option<String>,
    /// True if the product is a draft, which cannot be bought. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub draft: bool,
    /// Id of the group that the product shares with its other variants. If absent, the publisher sent none of the
    /// categories, weight, tax class and shipping fields below.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_id: Option<ProductGroupId>,
    /// Ids of the product's categories besides `category_id`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_category_ids: Vec<CategoryId>,
    /// Tax class of the product. Absent for the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("reduced-rate"))]
    pub tax_class: Option<String>,
    /// Shipping class of the product. Absent if it has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("bulky"))]
    pub shipping_class: Option<String>,
    /// Shipping weight of one unit in grams. Absent if unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weight_grams: Option<u32>,
    /// True if the product is not shipped, such as a download. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_no_shipping: bool,
    /// Inputs, quantity rule and downloads. Absent if the product has none.
    #[serde(default, skip_serializing_if = "PurchaseRules::is_empty")]
    pub rules: PurchaseRules,
}
event!(ProductCreatedV1 as ProductCreated, "1", Products, "product.created", "product", product_id);

impl From<ProductCreatedV1> for ProductCreated {
    fn from(old: ProductCreatedV1) -> ProductCreated {
        ProductCreated {
            product_id: old.product_id,
            sku: old.sku,
            name: old.name,
            price: old.price,
            category_id: old.category_id,
            image_url: old.image_url,
            draft: old.draft,
            group_id: old.group_id,
            other_category_ids: old.other_category_ids,
            tax_class: old.tax_class,
            shipping_class: old.shipping_class,
            weight_grams: old.weight_grams,
            needs_no_shipping: old.needs_no_shipping,
            rules: old.rules,
            supplier_id: None,
        }
    }
}

impl From<ProductCreated> for ProductCreatedV1 {
    fn from(newest: ProductCreated) -> ProductCreatedV1 {
        ProductCreatedV1 {
            product_id: newest.product_id,
            sku: newest.sku,
            name: newest.name,
            price: newest.price,
            category_id: newest.category_id,
            image_url: newest.image_url,
            draft: newest.draft,
            group_id: newest.group_id,
            other_category_ids: newest.other_category_ids,
            tax_class: newest.tax_class,
            shipping_class: newest.shipping_class,
            weight_grams: newest.weight_grams,
            needs_no_shipping: newest.needs_no_shipping,
            rules: newest.rules,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Draft, Envelope};
    use domain::{CorrelationId, Currency};

    fn created() -> ProductCreated {
        ProductCreated {
            product_id: ProductId::new(),
            sku: "TEA-1".to_owned(),
            name: "Sencha".to_owned(),
            price: Money::parse("7.90", Currency::EUR).unwrap(),
            category_id: Some(CategoryId::new()),
            image_url: None,
            draft: true,
            supplier_id: Some(uuid::Uuid::now_v7()),
            group_id: Some(ProductGroupId(uuid::Uuid::now_v7())),
            other_category_ids: vec![CategoryId::new()],
            tax_class: Some("reduced-rate".to_owned()),
            shipping_class: Some("bulky".to_owned()),
            weight_grams: Some(100),
            needs_no_shipping: true,
            rules: Default::default(),
        }
    }

    fn envelope(event: &impl Event) -> Envelope {
        Draft::new(event, 1, CorrelationId::new(), "products").envelope
    }

    #[test]
    fn both_versions_decode_as_the_newest() {
        let event = created();
        let (old, new) = (envelope(&ProductCreatedV1::from(event.clone())), envelope(&event));
        assert_eq!([&old.event_type, &old.version, &new.version], ["ProductCreated", "1", "2"]);
        assert!(!old.payload.get().contains("supplier_id"));
        assert_eq!(new.decode::<ProductCreated>().unwrap(), event);
        assert_eq!(old.decode::<ProductCreated>().unwrap(), ProductCreated { supplier_id: None, ..event });
    }

    #[test]
    fn a_future_version_and_a_malformed_old_one_are_refused() {
        let future = Envelope { version: "3".to_owned(), ..envelope(&created()) };
        let error = future.decode::<ProductCreated>().unwrap_err().to_string();
        assert!(error.starts_with("unknown version `3` of event `ProductCreated`: this release reads 1 and 2"));

        let payload = serde_json::value::to_raw_value(&serde_json::json!({"sku": "TEA-1"})).unwrap();
        let malformed = Envelope { version: "1".to_owned(), payload, ..future };
        assert!(malformed.decode::<ProductCreated>().unwrap_err().to_string().starts_with("malformed payload"));
    }
}
