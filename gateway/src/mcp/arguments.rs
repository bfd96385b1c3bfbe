//! The arguments of tools: their JSON Schema, and their conversion to GraphQL variables.

use chrono::{NaiveDate, NaiveTime, TimeDelta, TimeZone};
use domain::OrderId;
use serde_json::{Map, Value, json};
use shop_settings::Shop;

const MAX_TEXT_CHARS: usize = 254;
const MAX_CURSOR_CHARS: usize = 2000;

/// An argument of a tool, and the variable of the same name in its query.
#[derive(Clone, Copy)]
pub struct Argument {
    pub name: &'static str,
    pub kind: Kind,
    pub is_required: bool,
    description: &'static str,
}

/// The values that an argument takes.
#[derive(Clone, Copy)]
pub enum Kind {
    Text,
    Cursor,
    Id,
    Flag,
    /// A whole number from 1 to this one.
    Count(u32),
    Choice(&'static [&'static str]),
    Day,
    /// A day, which the query gets as the time at which it starts.
    DayStart,
    /// A day, which the query gets as the time at which the next one starts.
    DayEnd,
}

pub const fn required(name: &'static str, kind: Kind, description: &'static str) -> Argument {
    Argument { name, kind, is_required: true, description }
}

pub const fn optional(name: &'static str, kind: Kind, description: &'static str) -> Argument {
    Argument { name, kind, is_required: false, description }
}

/// Returns the JSON Schema of a tool's input.
pub fn schema(arguments: &[Argument]) -> Value {
    let property = |argument: &Argument| {
        let mut schema = match argument.kind {
            Kind::Text => json!({"type": "string", "maxLength": MAX_TEXT_CHARS}),
            Kind::Cursor => json!({"type": "string", "maxLength": MAX_CURSOR_CHARS}),
            Kind::Id => json!({"type": "string", "format": "uuid"}),
            Kind::Flag => json!({"type": "boolean"}),
            Kind::Count(max) => json!({"type": "integer", "minimum": 1, "maximum": max}),
            Kind::Choice(values) => json!({"type": "string", "enum": values}),
            Kind::Day | Kind::DayStart | Kind::DayEnd => json!({"type": "string", "format": "date"}),
        };
        schema["description"] = argument.description.into();
        (argument.name.to_owned(), schema)
    };
    let properties: Map<String, Value> = arguments.iter().map(property).collect();
    let required: Vec<&str> = arguments.iter().filter(|it| it.is_required).map(|it| it.name).collect();
    json!({"type": "object", "properties": properties, "required": required, "additionalProperties": false})
}

/// Converts a call's arguments to variables. A null counts as absent. An error names the argument.
pub fn variables(arguments: &[Argument], given: &Value, shop: &Shop) -> Result<Map<String, Value>, String> {
    if !given.is_object() && !given.is_null() {
        return Err("`arguments` must be an object".to_owned());
    }
    let names: Vec<&str> = arguments.iter().map(|argument| argument.name).collect();
    if let Some(name) = given.as_object().into_iter().flat_map(Map::keys).find(|name| !names.contains(&name.as_str())) {
        return Err(format!("`{name:.100}` is not an argument of this tool, which takes {names:?}"));
    }
    let mut variables = Map::new();
    for Argument { name, kind, is_required, .. } in arguments {
        if *is_required || !given[name].is_null() {
            let value = kind.convert(&given[name], shop).ok_or_else(|| format!("`{name}` must be {}", kind.rule()))?;
            variables.insert((*name).to_owned(), value);
        }
    }
    Ok(variables)
}

impl Kind {
    fn convert(self, value: &Value, shop: &Shop) -> Option<Value> {
        let day = || value.as_str().filter(|text| text.len() == "2026-03-31".len())?.parse::<NaiveDate>().ok();
        let is_valid = match self {
            Kind::Text => value.as_str()?.chars().count() <= MAX_TEXT_CHARS,
            Kind::Cursor => value.as_str()?.chars().count() <= MAX_CURSOR_CHARS,
            // All ids have one format.
            Kind::Id => value.as_str()?.parse::<OrderId>().is_ok(),
            Kind::Flag => value.is_boolean(),
            Kind::Count(max) => (1..=u64::from(max)).contains(&value.as_u64()?),
            Kind::Choice(values) => values.contains(&value.as_str()?),
            Kind::Day => day().is_some(),
            Kind::DayStart => return start_of(day()?, shop),
            Kind::DayEnd => return start_of(day()?.succ_opt()?, shop),
        };
        is_valid.then(|| value.clone())
    }

    fn rule(self) -> String {
        match self {
            Kind::Text => format!("a string of at most {MAX_TEXT_CHARS} characters"),
            Kind::Cursor => "the `endCursor` of the previous page".to_owned(),
            Kind::Id => "an `id` from an earlier result, which is a UUID".to_owned(),
            Kind::Flag => "true or false".to_owned(),
            Kind::Count(max) => format!("a whole number from 1 to {max}"),
            Kind::Choice(values) => format!("one of {}", values.join(", ")),
            Kind::Day | Kind::DayStart | Kind::DayEnd => "a date such as 2026-03-31".to_owned(),
        }
    }
}

/// Returns a day's first moment in the shop's time zone. Where the clocks skip midnight, that is a later hour.
fn start_of(day: NaiveDate, shop: &Shop) -> Option<Value> {
    let local = |hour| day.and_time(NaiveTime::MIN) + TimeDelta::hours(hour);
    let first = (0..=24).find_map(|hour| shop.time_zone.from_local_datetime(&local(hour)).earliest())?;
    Some(first.to_utc().to_rfc3339().into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_those_of_the_shop_also_when_the_clocks_skip_midnight() {
        let shop = Shop { time_zone: "America/Santiago".parse().unwrap(), ..Shop::default() };
        let arguments = [optional("from", Kind::DayStart, ""), optional("to", Kind::DayEnd, "")];
        let times = variables(&arguments, &json!({"from": "2025-09-07", "to": "2025-09-07"}), &shop).unwrap();
        assert_eq!(json!(times), json!({"from": "2025-09-07T04:00:00+00:00", "to": "2025-09-08T03:00:00+00:00"}));
    }
}
