//! Invalid and hostile input values.

use serde_json::{Map, Value, json};

/// Above every length limit.
const TOO_LONG: usize = 100_001;

/// A field gets one in this many of the values that shared code handles.
const SAMPLE: usize = 12;

/// Fragments of the values below, used to detect them in logs.
pub const MARKERS: [&str; 7] =
    ["drop table", "<script>", "etc/passwd", "set-cookie", "or%201=1", "\u{202e}", "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx"];

/// Required outcome of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Must {
    /// 4xx, and nothing has changed.
    Refuse,
    /// Accepted or refused, with a well-formed response.
    Survive,
}

/// A bad value, as JSON, or as raw text if it is not valid JSON.
#[derive(Debug, Clone)]
pub struct Bad {
    pub what: &'static str,
    pub raw: String,
    pub must: Must,
    /// Whether the value is not even of the field's type, so that parsing the request refuses it.
    pub is_ill_typed: bool,
}

fn bad(what: &'static str, raw: impl Into<String>, must: Must) -> Bad {
    Bad { what, raw: raw.into(), must, is_ill_typed: false }
}

fn ill_typed(what: &'static str, raw: &str) -> Bad {
    Bad { is_ill_typed: true, ..bad(what, raw, Must::Refuse) }
}

fn text(what: &'static str, text: &str, must: Must) -> Bad {
    bad(what, json!(text).to_string(), must)
}

/// Type of an input field.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Any text within its length.
    Text,
    /// A string with a format: an id, a date, an amount or an enum value.
    Formatted,
    Integer,
    Boolean,
    Object,
    List,
}

/// Returns values of every other type.
fn of_other_types(kind: Kind) -> Vec<Bad> {
    let all = [
        (Kind::Text, "a text", "\"x\""),
        (Kind::Integer, "a number", "7"),
        (Kind::Integer, "a fraction", "1.5"),
        (Kind::Boolean, "a boolean", "true"),
        (Kind::List, "a list", "[[]]"),
        (Kind::Object, "an object", "{\"x\": {}}"),
    ];
    let is_own = |of: Kind, what: &str| {
        let texts = [Kind::Text, Kind::Formatted];
        (of == kind && what != "a fraction") || (texts.contains(&of) && kind == Kind::Text)
    };
    all.into_iter().filter(|(of, what, _)| !is_own(*of, what)).map(|(_, what, raw)| ill_typed(what, raw)).collect()
}

/// Returns the bad values for one field: those that need a check of its own, and a sample of the others, which the
/// field's name selects.
pub fn values(kind: Kind, field: &str) -> Vec<Bad> {
    sample(all_values(kind), field, |bad| needs_own_check(kind, bad))
}

/// Returns the cases that are always needed, and those of the others that `name` selects. An exhaustive run gets all.
pub fn sample<T>(cases: impl IntoIterator<Item = T>, name: &str, is_needed: impl Fn(&T) -> bool) -> Vec<T> {
    let every = if testkit::is_exhaustive() { 1 } else { SAMPLE };
    let offset: usize = name.bytes().map(usize::from).sum();
    let numbered = cases.into_iter().zip(offset..);
    numbered.filter(|(case, number)| number.is_multiple_of(every) || is_needed(case)).map(|(case, _)| case).collect()
}

fn needs_own_check(kind: Kind, bad: &Bad) -> bool {
    match kind {
        Kind::Text => ["a NUL", "too long a text", "nothing", "blanks"].contains(&bad.what),
        Kind::Integer => !bad.is_ill_typed,
        Kind::Formatted | Kind::Boolean | Kind::Object | Kind::List => false,
    }
}

fn all_values(kind: Kind) -> Vec<Bad> {
    let own = match kind {
        Kind::Text => texts(),
        Kind::Formatted => texts().into_iter().map(|bad| Bad { must: Must::Refuse, ..bad }).collect(),
        Kind::Integer => integers(),
        Kind::Boolean | Kind::Object | Kind::List => Vec::new(),
    };
    [of_other_types(kind), own].concat()
}

fn texts() -> Vec<Bad> {
    vec![
        ill_typed("a NUL", "\"a\\u0000b\""),
        ill_typed("a lone surrogate", "\"a\\ud800b\""),
        bad("too long a text", format!("\"{}\"", "x".repeat(TOO_LONG)), Must::Refuse),
        text("nothing", "", Must::Survive),
        text("blanks", " \t\n ", Must::Survive),
        text("control characters", "a\u{1b}[31mb\u{7}\u{8}", Must::Survive),
        text("an override", "a\u{202e}b\u{200b}", Must::Survive),
        text("SQL", "'; drop table orders.orders; --", Must::Survive),
        text("a pattern", "%_\\%", Must::Survive),
        text("markup", "<script>alert(1)</script>{{7*7}}${7*7}", Must::Survive),
        text("path traversal", "../../../../etc/passwd", Must::Survive),
        text("more than one line", "a\r\nset-cookie: b=c", Must::Survive),
    ]
}

fn integers() -> Vec<Bad> {
    vec![
        bad("minus one", "-1", Must::Survive),
        bad("zero", "0", Must::Survive),
        bad("more than 32 bits", "2147483648", Must::Survive),
        bad("less than 32 bits", "-2147483649", Must::Survive),
        bad("the last of 64 bits", "9223372036854775807", Must::Survive),
        bad("more than 64 bits", "18446744073709551616", Must::Refuse),
        ill_typed("more than a float", "1e400"),
        ill_typed("a number as a string", "\"1\""),
    ]
}

/// Returns invalid money amounts.
pub fn amounts() -> Vec<Bad> {
    let words =
        ["", "-1.00", "1e3", "0x10", "NaN", "1,00", "1.001", " 1.00", "+1.00", "99999999999999999999.00", "１.００"];
    words.into_iter().map(|amount| text("an invalid amount", amount, Must::Refuse)).collect()
}

/// Inserts a raw value into a JSON object at `pointer`, whose parent must exist.
pub fn put(template: &Value, pointer: &str, raw: &str) -> String {
    const HOLE: &str = "~the place of the bad value~";
    let mut changed = template.clone();
    let (parent, name) = parent_of(&mut changed, pointer);
    parent.insert(name.to_owned(), json!(HOLE));
    changed.to_string().replace(&json!(HOLE).to_string(), raw)
}

/// Returns the object without the value at `pointer`.
pub fn without(template: &Value, pointer: &str) -> String {
    let mut changed = template.clone();
    let (parent, name) = parent_of(&mut changed, pointer);
    parent.remove(name);
    changed.to_string()
}

fn parent_of<'a, 'b>(object: &'a mut Value, pointer: &'b str) -> (&'a mut Map<String, Value>, &'b str) {
    let (parent, name) = pointer.rsplit_once('/').expect("a place below another");
    (object.pointer_mut(parent).and_then(Value::as_object_mut).expect("an object"), name)
}
