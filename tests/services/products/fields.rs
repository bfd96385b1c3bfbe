//! Custom fields of products: validation, filters and translations.

use domain::{FieldType, Language, Metadata, MetadataChange};
use products_client::translations::TranslationsApi;
use products_client::{
    CreateProduct, GroupsApi, ProductFilter, ProductOption, ProductsApi, UpdateGroup, UpdateProduct,
};
use service::Caller;
use shop_settings::{FieldDefinition, FieldOwner};
use translation::{SaveTranslations, TextChange, wording_key};

use crate::products::support::{Shop, euros};
use crate::products::variants::caps_and_a_mug;

/// Defines `material` and `width`, which are filterable, and `care`.
pub fn define(shop: &Shop) {
    let fields = [("material", FieldType::Text), ("width", FieldType::Number), ("care", FieldType::RichText)].map(
        |(key, kind)| FieldDefinition {
            filterable: key != "care",
            ..FieldDefinition::new(FieldOwner::Product, key, kind, &key.to_uppercase())
        },
    );
    shop.products.config().shop.set(shop_settings::Shop { fields: fields.into(), revision: 9, ..Default::default() });
}

fn set(pairs: &[(&str, &str)]) -> Vec<MetadataChange> {
    pairs.iter().map(|&(key, value)| MetadataChange::set(key, value)).collect()
}

#[tokio::test]
async fn changed_values_are_checked_and_new_variants_inherit_the_shared_ones() {
    let shop = Shop::without_consumers().await;
    let cap = caps_and_a_mug(&shop).await.remove(0);
    let one = |metadata| shop.update(cap.id, UpdateProduct { metadata, ..Default::default() });
    let all = |metadata| {
        shop.products.update_group(&shop.admin, cap.group_id, UpdateGroup { metadata, ..Default::default() })
    };
    let new = |metadata| CreateProduct {
        metadata,
        group_id: Some(cap.group_id),
        options: Some(vec![ProductOption::new("Size", "M"), ProductOption::new("Colour", "Red")]),
        ..CreateProduct::new("Cap", "CAP M", euros("9.00"))
    };
    one(set(&[("width", "wide")])).await.unwrap();
    define(&shop);
    one(set(&[("width", "wide"), ("erp", "1")])).await.unwrap();
    let wrong = || set(&[("width", "narrow")]);
    let created = shop.products.create_product(&shop.admin, new(wrong())).await;
    for error in [one(wrong()).await.unwrap_err(), all(wrong()).await.unwrap_err(), created.unwrap_err()] {
        assert!(error.fields[0].message.contains("(width) must be a number"), "{error:?}");
    }
    all(set(&[("material", "Wool"), ("erp", "2")])).await.unwrap();
    assert_eq!(shop.create(new(Vec::new())).await.metadata, Metadata::from_iter([("material", "Wool")]));
}

#[tokio::test]
async fn values_are_filtered_counted_and_translated() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    for (product, (material, width)) in all.iter().zip([("Wool", "1"), ("Wool", "2"), ("Silk", "2"), ("Clay", "3")]) {
        let metadata = set(&[("material", material), ("width", width), ("care", "<p>Cold</p>")]);
        shop.update(product.id, UpdateProduct { metadata, ..Default::default() }).await.unwrap();
    }
    let chosen = [("material", "Wool"), ("material", "Clay"), ("width", "2")];
    let chosen = chosen.map(|(key, value)| domain::MetadataItem { key: key.into(), value: value.into() });
    let filter = ProductFilter { fields: Some(chosen.into()), ..Default::default() };
    assert_eq!(shop.listed(&filter).await, ["Cap - L / Red"]);
    assert!(shop.products.attribute_facets(&shop.anyone, &filter).await.unwrap().fields.is_empty());

    define(&shop);
    let facets = shop.products.attribute_facets(&shop.anyone, &filter).await.unwrap().fields;
    let values: Vec<_> = facets.iter().flat_map(|facet| &facet.values).map(|one| one.value.as_str()).collect();
    assert_eq!(values, ["Silk", "Wool", "1", "2", "3"]);

    let (group, key) = (all[0].group_id.to_string(), wording_key("field", "<p>Cold</p>"));
    let changes = vec![TextChange::new("option:Wool", "name", "Laine"), TextChange::new(&group, &key, "<p>Froid</p>")];
    shop.products.save_translations(&shop.admin, SaveTranslations { language: "fr".into(), changes }).await.unwrap();
    let french = Caller { language: Language::spoken("fr"), ..shop.anyone.clone() };
    let texts = shop.products.product(&french, all[0].id).await.unwrap().field_texts;
    assert_eq!(Vec::from_iter(texts.into_values()), ["<p>Froid</p>", "Laine"]);
    assert_eq!(shop.products.attribute_facets(&french, &filter).await.unwrap().option_labels["Wool"], "Laine");
}

#[tokio::test]
async fn each_item_of_a_list_is_a_value_of_the_filter() {
    let shop = Shop::without_consumers().await;
    define(&shop);
    for (product, material) in caps_and_a_mug(&shop).await.iter().zip(["Wool; Silk", "Wool"]) {
        let metadata = set(&[("material", material)]);
        shop.update(product.id, UpdateProduct { metadata, ..Default::default() }).await.unwrap();
    }
    for (value, count) in [("Wool", 2), ("Silk", 1), ("Wool; Silk", 1)] {
        let chosen = domain::MetadataItem { key: "material".into(), value: value.into() };
        assert_eq!(shop.listed(&ProductFilter { fields: Some(vec![chosen]), ..Default::default() }).await.len(), count);
    }
    let facets = shop.products.attribute_facets(&shop.anyone, &ProductFilter::default()).await.unwrap().fields;
    assert_eq!(Vec::from_iter(facets[0].values.iter().map(|one| one.value.as_str())), ["Wool", "Silk"]);
}
