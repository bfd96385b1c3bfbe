//! Compatibility of two JSON Schemas, for the keywords that Prost's OpenAPI and AsyncAPI documents use.

use serde_json::{Map, Value, json};

/// Direction of the data that a schema describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// Prost reads it, and must still accept everything that the release accepted.
    Input,
    /// Prost writes it, and must still provide everything that the release provided.
    Output,
}

/// A schema with at most one type, and without references or alternatives at its top level.
type Variant = Map<String, Value>;

/// Compares schemas of two documents, in which it resolves their references.
pub struct Comparison<'a> {
    pub released: &'a Value,
    pub current: &'a Value,
    pub direction: Direction,
}

impl Comparison<'_> {
    /// Returns the breaking changes from `old` to `new`. Each starts with `path`.
    pub fn breaks(&self, path: &str, old: &Value, new: &Value) -> Vec<String> {
        self.schema_breaks(path, old, new, &[])
    }

    fn schema_breaks(&self, path: &str, old: &Value, new: &Value, ancestors: &[(&Value, &Value)]) -> Vec<String> {
        // A recursive schema leads back to a pair that is already being compared.
        if ancestors.contains(&(old, new)) {
            return Vec::new();
        }
        let ancestors = [ancestors, &[(old, new)]].concat();
        let (old, new) = (variants(old, self.released), variants(new, self.current));
        let mut breaks = Vec::new();
        for old in &old {
            let candidates = new.iter().filter(|new| match self.direction {
                Direction::Input => is_subtype(old, new),
                Direction::Output => is_subtype(new, old),
            });
            match candidates.map(|new| self.variant_breaks(path, old, new, &ancestors)).min_by_key(Vec::len) {
                Some(closest) => breaks.extend(closest),
                None if self.direction == Direction::Output && type_of(old) == "null" => {}
                None => breaks.push(format!("{path} can no longer be {}", type_of(old))),
            }
        }
        if self.direction == Direction::Output {
            let added = new.iter().filter(|new| !old.iter().any(|old| is_subtype(new, old)));
            breaks.extend(added.map(|new| format!("{path} can now be {}", type_of(new))));
        }
        breaks
    }

    fn variant_breaks(&self, path: &str, old: &Variant, new: &Variant, ancestors: &[(&Value, &Value)]) -> Vec<String> {
        let mut breaks = Vec::new();
        if new.contains_key("enum") {
            let removed = only_in(old, new, "enum");
            breaks.extend(removed.iter().map(|value| format!("{path} can no longer be {value}")));
        }
        if old.contains_key("format") && old.get("format") != new.get("format") {
            breaks.push(format!("{path} has a different format"));
        }
        let (required, change) = match self.direction {
            Direction::Input => {
                let stricter = stricter_keywords(old, new);
                breaks.extend(stricter.map(|keyword| format!("{path} has a stricter {keyword} {}", new[keyword])));
                (only_in(new, old, "required"), "is newly required")
            }
            Direction::Output => (only_in(old, new, "required"), "may now be missing"),
        };
        breaks.extend(required.into_iter().filter_map(Value::as_str).map(|name| format!("{path}.{name} {change}")));
        for (name, old) in old.get("properties").into_iter().flat_map(entries) {
            let path = format!("{path}.{name}");
            match new.get("properties").and_then(|properties| properties.get(name)) {
                Some(new) => breaks.extend(self.schema_breaks(&path, old, new, ancestors)),
                None => breaks.push(format!("{path} was removed")),
            }
        }
        for keyword in ["items", "additionalProperties"] {
            if let Some(old) = old.get(keyword).filter(|schema| schema.is_object()) {
                let new = new.get(keyword).unwrap_or(&Value::Null);
                breaks.extend(self.schema_breaks(&format!("{path}[]"), old, new, ancestors));
            }
        }
        breaks
    }
}

/// Iterates over an object. Any other value counts as empty.
pub fn entries(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// Iterates over an array. Any other value counts as empty.
pub fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// Returns the target of a `$ref`, or the value itself if it is not a reference.
pub fn resolve<'a>(value: &'a Value, document: &'a Value) -> &'a Value {
    let Some(reference) = value["$ref"].as_str() else { return value };
    let target = document.pointer(reference.trim_start_matches('#'));
    resolve(target.unwrap_or_else(|| panic!("{reference} does not exist")), document)
}

fn variants(schema: &Value, document: &Value) -> Vec<Variant> {
    let schema = resolve(schema, document);
    let mut own = schema.as_object().cloned().unwrap_or_default();
    if let Some(constant) = own.remove("const") {
        own.insert("enum".to_owned(), json!([constant]));
    }
    // A value matches one variant of each choice.
    let mut choices: Vec<Vec<Variant>> = items(&schema["allOf"]).map(|part| variants(part, document)).collect();
    for keyword in ["oneOf", "anyOf"] {
        choices.push(items(&schema[keyword]).flat_map(|option| variants(option, document)).collect());
    }
    choices.push(items(&schema["type"]).flat_map(|name| variants(&json!({"type": name}), document)).collect());
    choices.iter().filter(|choice| !choice.is_empty()).fold(vec![own], |merged, choice| {
        merged.iter().flat_map(|base| choice.iter().map(|variant| merge(base, variant))).collect()
    })
}

fn merge(base: &Variant, other: &Variant) -> Variant {
    // The other keywords of a nullable schema do not apply to null.
    if type_of(other) == "null" {
        return other.clone();
    }
    let mut merged = base.clone();
    for (keyword, value) in other {
        match (keyword.as_str(), merged.get_mut(keyword)) {
            ("required", Some(Value::Array(names))) => names.extend(items(value).cloned()),
            ("properties", Some(Value::Object(properties))) => {
                for (name, schema) in entries(value) {
                    let both = properties.get(name).map(|first| json!({"allOf": [first, schema]}));
                    properties.insert(name.clone(), both.unwrap_or_else(|| schema.clone()));
                }
            }
            _ => {
                merged.insert(keyword.clone(), value.clone());
            }
        }
    }
    merged
}

fn type_of(variant: &Variant) -> &str {
    variant.get("type").and_then(Value::as_str).unwrap_or("any")
}

fn is_subtype(narrow: &Variant, wide: &Variant) -> bool {
    type_of(narrow) == type_of(wide) || matches!((type_of(narrow), type_of(wide)), (_, "any") | ("integer", "number"))
}

/// Returns the items that the list `keyword` has in `one` but not in `other`.
fn only_in<'a>(one: &'a Variant, other: &Variant, keyword: &str) -> Vec<&'a Value> {
    let others: Vec<&Value> = other.get(keyword).into_iter().flat_map(items).collect();
    one.get(keyword).into_iter().flat_map(items).filter(|item| !others.contains(item)).collect()
}

/// Returns the keywords by which `new` may reject a value that `old` accepts.
fn stricter_keywords<'a>(old: &'a Variant, new: &'a Variant) -> impl Iterator<Item = &'a String> {
    let is_stricter = move |(keyword, value): &(&String, &Value)| match (keyword.as_str(), old.get(*keyword)) {
        ("minimum" | "minLength" | "minItems", old) => old.is_none_or(|old| value.as_f64() > old.as_f64()),
        ("maximum" | "maxLength" | "maxItems", old) => old.is_none_or(|old| value.as_f64() < old.as_f64()),
        ("pattern", old) => old != Some(*value),
        ("enum", old) => old.is_none(),
        ("additionalProperties", old) => **value == false && old != Some(*value),
        _ => false,
    };
    new.iter().filter(is_stricter).map(|(keyword, _)| keyword)
}

#[test]
fn changes_are_judged_by_the_direction_of_the_data() {
    let example = r##"{"allOf": [{"type": "object", "required": ["id"]}], "properties": {
        "id": {"type": "integer"}, "note": {"type": ["string", "null"], "maxLength": 9},
        "status": {"oneOf": [{"enum": ["OPEN", "CLOSED"]}]}, "parts": {"type": "array", "items": {"$ref": "#"}}}}"##;
    let check = |from: &str, to: &str, direction, expected: &[&str]| {
        let [released, current]: [Value; 2] =
            [example, &example.replace(from, to)].map(|text| serde_json::from_str(text).expect("JSON"));
        let mut breaks =
            Comparison { released: &released, current: &current, direction }.breaks("$", &released, &current);
        breaks.retain(|one| !one.starts_with("$.parts[]"));
        assert_eq!(breaks, expected, "{direction:?}: {from} became {to}");
    };
    for direction in [Direction::Input, Direction::Output] {
        check(r#""note""#, r#""comment""#, direction, &["$.note was removed"]);
        check(r#", "CLOSED""#, "", direction, &[r#"$.status can no longer be "CLOSED""#]);
        check(r#""CLOSED""#, r#""CLOSED", "ARCHIVED""#, direction, &[]);
    }
    for (from, to, input, output) in [
        (r#"["id"]"#, r#"["id", "note"]"#, &["$.note is newly required"][..], &[][..]),
        (r#"["id"]"#, "[]", &[], &["$.id may now be missing"]),
        (r#"["string", "null"]"#, r#""string""#, &["$.note can no longer be null"], &[]),
        (r#""integer""#, r#"["integer", "null"]"#, &[], &["$.id can now be null"]),
        ("9", "8", &["$.note has a stricter maxLength 8"], &[]),
    ] {
        check(from, to, Direction::Input, input);
        check(from, to, Direction::Output, output);
    }
}
