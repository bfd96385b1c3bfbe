//! Translations of shipping methods. Methods with the same name share one, because each country has its own methods.

use std::collections::{BTreeMap, HashMap};

use cart_client::shipping::{MAX_DESCRIPTION_CHARS, MAX_NAME_CHARS, ShippingMethod, ShippingTerms};
use database::Connection;
use domain::Language;
use service::Error;
use translation::TextFormat::{Line, Text};
use translation::{TextChange, Texts, TranslatableKind, Translation, wording_key};

use super::repository;

/// The translations of all shipping methods, by language and id.
#[derive(Default)]
pub struct MethodTexts(HashMap<(Language, String), Texts>);

impl MethodTexts {
    /// Reads the translations. A change to them revises the pricing rules.
    pub async fn load(db: &Connection) -> Result<MethodTexts, Error> {
        repository::method_texts(db).await.map(MethodTexts)
    }

    /// Translates a method's name and description.
    pub fn translate(&self, language: Option<Language>, terms: &mut ShippingTerms) {
        let Some(texts) = language.and_then(|language| self.0.get(&(language, id(terms)))) else { return };
        texts.replace("name", &mut terms.name);
        texts.replace(&description_key(terms), &mut terms.description);
    }
}

/// Describes the methods of all zones.
pub fn originals(methods: &[ShippingMethod]) -> Vec<Translation> {
    let mut described = BTreeMap::new();
    for terms in methods.iter().map(|method| &method.terms) {
        let name = terms.name.as_deref();
        let new = || Translation::new(TranslatableKind::ShippingMethod, id(terms), name.unwrap_or_default());
        let method = described.entry(name).or_insert_with(new);
        method.field("name", Line, MAX_NAME_CHARS, name);
        method.field(&description_key(terms), Text, MAX_DESCRIPTION_CHARS, terms.description.as_deref());
    }
    described.into_values().collect()
}

/// Lets a change name a method by its own id, and that method's description as `description`.
pub fn resolve_method_id(methods: &[ShippingMethod], change: &mut TextChange) {
    let Ok(wanted) = change.id.parse::<domain::ShippingMethodId>() else { return };
    let Some(method) = methods.iter().find(|method| method.id == wanted) else { return };
    change.id = id(&method.terms);
    if change.key == "description" {
        change.key = description_key(&method.terms);
    }
}

fn id(terms: &ShippingTerms) -> String {
    format!("shipping:{}", terms.name.as_deref().unwrap_or_default())
}

fn description_key(terms: &ShippingTerms) -> String {
    wording_key("description", terms.description.as_deref().unwrap_or_default())
}
