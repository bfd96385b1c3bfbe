//! A public page's first screen, drawn before the app has loaded. The template is part of the web bundle, beside the
//! components that it imitates. See ADR 91.

use std::collections::HashMap;

use minijinja::value::{Serde, Value};
use minijinja::{Environment, UndefinedBehavior, context};
use serde::Deserialize;
use service::Error;

use crate::content::Describer;
use crate::templates::render_with;

/// The extension turns on escaping of every value.
const NAME: &str = "first-screen.html";

/// The first screen's part of the bundle's `first-data.json`.
#[derive(Deserialize)]
pub struct Source {
    shell: String,
    script_hash: String,
    template: String,
    texts: HashMap<String, serde_json::Value>,
}

/// The compiled template, and the page that it goes into.
pub struct FirstScreen {
    /// The app's page, with an inline script that requests the others after the first paint.
    pub shell: String,
    /// That script's hash, as a source of the content security policy.
    pub script_hash: String,
    environment: Environment<'static>,
    /// The template's texts, by language.
    texts: HashMap<String, Value>,
}

impl FirstScreen {
    /// Compiles the template.
    pub fn new(Source { shell, script_hash, template, texts }: Source) -> Result<FirstScreen, Error> {
        let mut environment = Environment::new();
        environment.set_undefined_behavior(UndefinedBehavior::Chainable);
        environment.add_template_owned(NAME, template).map_err(Error::internal)?;
        let texts = texts.into_iter().map(|(language, texts)| (language, Value::from(Serde(texts)))).collect();
        Ok(FirstScreen { shell, script_hash, environment, texts })
    }

    /// Draws a page. `served` has what the gateway has read. `None` if the template needs a result that is missing.
    pub fn draw(&self, describer: &Describer<'_>, served: &serde_json::Value) -> Option<String> {
        let (edition, language) = (describer.edition.clone(), describer.language());
        let context = context! {
            served => Value::from(Serde(served)),
            language => language.as_str(),
            t => self.texts.get(language.as_str()).cloned(),
            local => Value::from_function(move |link: String| edition.path(&link)),
        };
        let drawn =
            self.environment.get_template(NAME).map_err(Error::internal).and_then(|it| render_with(&it, context));
        drawn
            .inspect_err(|error| tracing::warn!(?error, "the first screen failed"))
            .ok()
            .filter(|html| !html.is_empty())
    }
}
