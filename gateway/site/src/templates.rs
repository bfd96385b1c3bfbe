//! The HTML and XML templates. Their file extensions turn on escaping of every value.

use std::sync::LazyLock;

use minijinja::value::{Serde, Value};
use minijinja::{Environment, Template};
use service::Error;

static TEMPLATES: LazyLock<Environment<'static>> = LazyLock::new(|| {
    let mut environment = Environment::new();
    for (name, source) in [
        ("head.html", include_str!("templates/head.html")),
        ("body.html", include_str!("templates/body.html")),
        ("theme.css", include_str!("templates/theme.css")),
        ("password.html", include_str!("templates/password.html")),
        ("atom.xml", include_str!("templates/atom.xml")),
        ("icon.xml", include_str!("templates/icon.xml")),
        ("sitemap.xml", include_str!("templates/sitemap.xml")),
        ("feed_start.xml", include_str!("templates/feed_start.xml")),
        ("feed_items.xml", include_str!("templates/feed_items.xml")),
    ] {
        environment.add_template(name, source).expect("the templates are valid, as the tests check");
    }
    environment
});

/// Renders one of these templates.
pub fn render(name: &str, data: &serde_json::Value) -> Result<String, Error> {
    render_with(&TEMPLATES.get_template(name).map_err(Error::internal)?, Value::from(Serde(data)))
}

/// Renders any template. Drops the characters that XML forbids even when they are escaped.
pub fn render_with(template: &Template<'_, '_>, context: Value) -> Result<String, Error> {
    let mut text = template.render(context).map_err(Error::internal)?;
    text.retain(|c| matches!(c, '\t' | '\n' | '\r') || (c >= ' ' && !matches!(c, '\u{fffe}' | '\u{ffff}')));
    // Slashes need no escaping, and simple link preview bots do not decode them.
    Ok(text.replace("&#x2f;", "/"))
}
