//! The values of a product's custom fields.

use catalogue_values::html;
use domain::FieldType;
use graphql::{ComplexObject, SimpleObject};
use shop_settings::{FieldDefinition, FieldOwner};

use crate::scope::Scope;

/// A product's value of a custom field.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct ProductField {
    /// The metadata key.
    key: String,
    /// The field's name in the request's language.
    label: String,
    /// The field's type; TEXT if the value is older than the definition and does not fit it.
    #[graphql(name = "type")]
    kind: FieldType,
    /// The stored value, which is not sanitised. For PAGE, the slug to pass to the query `page`.
    value: String,
    #[graphql(skip)]
    translated: String,
}

#[ComplexObject]
impl ProductField {
    /// The value as plain text, in the request's language.
    fn text(&self) -> String {
        self.sanitized().map_or_else(|| self.translated.clone(), |clean| html::text_of_sanitized(&clean))
    }

    /// The value as sanitised HTML, in the request's language; null unless the type is RICH_TEXT.
    fn html(&self) -> Option<String> {
        self.sanitized()
    }
}

impl ProductField {
    /// Returns the visible fields that have a value.
    pub fn all(scope: &Scope, shop: &shop_settings::Shop, product: &products_client::Product) -> Vec<ProductField> {
        let language = scope.caller.language;
        let shown = |FieldDefinition { key, kind, label, limits, .. }: &FieldDefinition| {
            let value = product.metadata.get(key).filter(|value| !value.trim().is_empty())?;
            let translated = match *kind {
                FieldType::Choice => shop.translate(language, value),
                FieldType::Text | FieldType::RichText => product.field_texts.get(key).map_or(value, String::as_str),
                _ => value,
            };
            let fits = *kind == FieldType::RichText || kind.check(limits, value).is_ok();
            Some(ProductField {
                key: key.clone(),
                label: shop.translate(language, label).to_owned(),
                kind: if fits { *kind } else { FieldType::Text },
                value: value.to_owned(),
                translated: translated.to_owned(),
            })
        };
        shop.fields_of(FieldOwner::Product).filter(|field| field.visible).filter_map(shown).collect()
    }

    /// Sanitises on reading, because a value can be older than its definition. Too complex HTML is left out.
    fn sanitized(&self) -> Option<String> {
        (self.kind == FieldType::RichText).then(|| html::sanitize(&self.translated).unwrap_or_default())
    }
}
