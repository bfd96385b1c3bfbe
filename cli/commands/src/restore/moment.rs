//! The argument of `--at`.

use chrono::{DateTime, NaiveDateTime, Utc};

/// Parses a date and a time, in UTC unless an offset follows.
pub fn parse(text: &str) -> Result<DateTime<Utc>, String> {
    let text = text.trim().to_uppercase();
    let text = text.trim_end_matches("UTC").trim_end().replacen('T', " ", 1);
    let read = |format: &str| match DateTime::parse_from_str(&text, &format!("{format} %#z")) {
        Ok(time) => Some(time.to_utc()),
        Err(_) => NaiveDateTime::parse_from_str(&text, format).ok().map(|time| time.and_utc()),
    };
    let time = ["%Y-%m-%d %H:%M:%S%.f", "%Y-%m-%d %H:%M"].into_iter().find_map(read);
    time.ok_or_else(|| "expected a time such as '2026-01-31 14:30 +01:00', or '2026-01-31 13:30' in UTC".to_owned())
}

/// Returns the option that selects a moment, rounded down to the second.
pub fn option(time: DateTime<Utc>) -> String {
    format!("--at {}", time.format("%Y-%m-%dT%H:%M:%SZ"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_read_as_programs_and_people_write_it() {
        for text in [
            "2026-01-31T13:30:00Z",
            "2026-01-31 13:30:00.25+00",
            "2026-01-31 14:30 +01:00",
            "2026-01-31T08:30:00-0500",
            " 2026-01-31 13:30:00 utc",
            "2026-01-31 13:30",
        ] {
            assert_eq!(option(parse(text).expect(text)), "--at 2026-01-31T13:30:00Z", "{text}");
        }
        for text in ["14:30", "2026-01-31", "2026-01-31 14:30 CET", "2026-02-30 14:30", "yesterday"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }
}
