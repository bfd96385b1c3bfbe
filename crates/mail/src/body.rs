//! The body of an email: lines of text, and the elements that templates create with functions such as `button`.
//!
//! An element passes through a template's output as JSON between two control characters. Values lose their control
//! characters when they are printed, so no user can write an element.

use std::fmt;
use std::sync::Arc;

use minijinja::value::{Object, ObjectRepr, Value};
use minijinja::{Environment, Error, ErrorKind};
use serde::{Deserialize, Serialize};

use crate::typed::one_line;

pub(crate) const DELIMITER: char = '\u{1e}';
/// Keys in template data whose text only staff write: a tracking URL, bank and return instructions, a message about a
/// return, and a pickup text.
const STAFF_KEYS: [&str; 4] = ["url", "instructions", "message", "description"];

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    #[default]
    Text,
    Heading,
    Quote,
    Button,
    Item,
    Row,
    Total,
    Detail,
}

/// A line of text, a table row or a button. The layout reads these fields.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Element {
    kind: Kind,
    text: String,
    /// The right column of a row.
    value: Option<String>,
    /// The target of a link or button, or the image of an item.
    url: Option<String>,
    /// Small print below the text.
    details: Vec<String>,
}

impl Element {
    fn new(kind: Kind, text: &str, value: Option<&str>, url: Option<&str>) -> Element {
        Element { kind, text: one_line(text), value: value.map(one_line), url: url.map(one_line), details: Vec::new() }
    }

    /// Returns the element as lines of the plain-text part.
    fn lines(&self) -> Vec<Line> {
        let (text, plain) = (&self.text, |text| Line { text, is_link: false });
        match (self.kind, &self.value, &self.url) {
            (Kind::Text | Kind::Button, _, Some(url)) => {
                let label = (url != text.trim()).then(|| plain(format!("{text}:")));
                label.into_iter().chain([Line { text: url.clone(), is_link: true }]).collect()
            }
            (Kind::Heading, ..) => vec![plain(format!("{text}:"))],
            (Kind::Quote, ..) => vec![plain(format!("> {text}"))],
            (Kind::Detail, ..) => vec![plain(format!("({text})"))],
            (_, Some(value), _) => vec![plain(format!("{text}: {value}"))],
            (_, None, _) => vec![plain(text.clone())],
        }
    }
}

impl Object for Element {
    fn repr(self: &Arc<Self>) -> ObjectRepr {
        ObjectRepr::Plain
    }

    fn render(self: &Arc<Self>, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{DELIMITER}{}{DELIMITER}", serde_json::to_string(&**self).map_err(|_| fmt::Error)?)
    }
}

/// Adds the template functions that create elements.
pub(crate) fn add_functions(environment: &mut Environment<'static>) {
    for (name, kind) in [("heading", Kind::Heading), ("quote", Kind::Quote), ("detail", Kind::Detail)] {
        environment.add_function(name, move |text: String| Value::from_object(Element::new(kind, &text, None, None)));
    }
    for (name, kind) in [("row", Kind::Row), ("total_row", Kind::Total)] {
        environment.add_function(name, move |label: String, value: String| {
            Value::from_object(Element::new(kind, &label, Some(&value), None))
        });
    }
    environment.add_function(
        "item_row",
        |name: String, quantity: u32, image: Option<String>, amount: Option<String>| {
            let text = if quantity == 0 { name } else { format!("{quantity} × {name}") };
            Value::from_object(Element::new(Kind::Item, &text, amount.as_deref(), image.as_deref()))
        },
    );
    for (name, kind) in [("button", Kind::Button), ("link", Kind::Text)] {
        environment.add_function(name, move |label: String, url: String| {
            if !is_url(&url) {
                return Err(Error::new(ErrorKind::InvalidOperation, format!("{name} needs an http or https URL")));
            }
            Ok(Value::from_object(Element::new(kind, &label, None, Some(&url))))
        });
    }
}

/// A line of the plain-text part.
#[derive(Serialize)]
pub(crate) struct Line {
    text: String,
    is_link: bool,
}

/// A body, in the forms that the two parts of an email need.
#[derive(Default)]
pub(crate) struct Body {
    /// The plain-text part.
    pub text: String,
    /// Its lines by paragraph, for layouts that show no elements.
    pub paragraphs: Vec<Vec<Line>>,
    /// Runs of elements of one kind, each within a paragraph.
    pub blocks: Vec<Vec<Element>>,
}

impl Body {
    /// Parses a template's output. A line with only a URL becomes a link, unless a user wrote it into `data`.
    pub fn parse(output: &str, data: &[&serde_json::Value]) -> Result<Body, serde_json::Error> {
        let mut body = Body::default();
        let mut paragraph = Vec::new();
        for line in output.lines() {
            if line.trim().is_empty() {
                body.add_paragraph(std::mem::take(&mut paragraph));
                body.text.push('\n');
            }
            for (index, part) in line.split(DELIMITER).enumerate().filter(|(_, part)| !part.trim().is_empty()) {
                paragraph.push(if index % 2 == 1 {
                    json::from_str(part)?
                } else {
                    let url = part.trim();
                    let is_link = is_url(url) && !data.iter().any(|data| is_user_text(url, data));
                    Element { text: part.to_owned(), url: is_link.then(|| url.to_owned()), ..Element::default() }
                });
            }
        }
        body.add_paragraph(paragraph);
        Ok(body)
    }

    fn add_paragraph(&mut self, elements: Vec<Element>) {
        if elements.is_empty() {
            return;
        }
        let lines: Vec<Line> = elements.iter().flat_map(Element::lines).collect();
        self.text.extend(lines.iter().flat_map(|line| [line.text.as_str(), "\n"]));
        self.paragraphs.push(lines);
        let mut block: Vec<Element> = Vec::new();
        for element in elements {
            match (block.last_mut(), element.kind) {
                (Some(Element { kind: Kind::Item | Kind::Row | Kind::Total, details, .. }), Kind::Detail) => {
                    details.push(element.text);
                }
                (Some(last), kind) if last.kind != kind => {
                    self.blocks.push(std::mem::replace(&mut block, vec![element]))
                }
                _ => block.push(element),
            }
        }
        self.blocks.push(block);
    }
}

fn is_url(text: &str) -> bool {
    (text.starts_with("https://") || text.starts_with("http://")) && !text.contains(' ')
}

/// Returns whether `url`, or its start, is text in `data` that a user may have written.
fn is_user_text(url: &str, data: &serde_json::Value) -> bool {
    use serde_json::Value::{Array, Object, String};
    match data {
        String(text) => {
            let mut lines = text.split(char::is_control).map(str::trim);
            text.contains(url) || lines.any(|line| !line.is_empty() && url.starts_with(line))
        }
        Array(values) => values.iter().any(|value| is_user_text(url, value)),
        Object(fields) => fields.iter().any(|(key, value)| !STAFF_KEYS.contains(&&**key) && is_user_text(url, value)),
        _ => false,
    }
}
