//! Moves the times in a snapshot forward, so that deadlines, retention and age limits treat it as new on any date.

use chrono::{NaiveDate, NaiveDateTime, TimeDelta};

/// Patterns in which `9` is a decimal digit, `f` a hexadecimal digit, and `_` a space or `T`.
const UUID_V7: &str = "ffffffff-ffff-7fff-ffff-ffffffffffff";
/// A UUIDv7 without hyphens. Only the prefix of an app's payment method tells it from a hash.
const COMPACT_UUID_V7: &str = "ffffffffffff7fffffffffffffffffff";
const APP_METHOD: &str = "app_";
/// The built-in staff roles have the same ids in every shop, and migrations find them by those.
const BUILT_IN_ROLE: &str = "019b5a00-0000-7000-8000-";
const TIMESTAMP: &str = "9999-99-99_99:99:99";
const DATE: &str = "9999-99-99";

/// Whether the times in UUIDv7s move too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ids {
    /// Services derive an order's age from its id.
    Shifted,
    /// Hashes of ids stay valid.
    Kept,
}

/// Adds the whole seconds between `from` and `to` to every timestamp and date in `text`.
pub fn shift(text: &str, from: NaiveDateTime, to: NaiveDateTime, ids: Ids) -> String {
    let offset = TimeDelta::seconds((to - from).num_seconds());
    let later = |unix_ms: &str| {
        format!("{:012x}", i64::from_str_radix(unix_ms, 16).expect("hexadecimal digits") + offset.num_milliseconds())
    };
    let mut shifted = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        // Each replacement is as long as the text that it replaces.
        let replacement = if ids == Ids::Shifted && starts_with(rest, UUID_V7) && !rest.starts_with(BUILT_IN_ROLE) {
            let digits = later(&rest[..13].replace('-', ""));
            format!("{}-{}{}", &digits[..8], &digits[8..], &rest[13..UUID_V7.len()])
        } else if ids == Ids::Shifted && shifted.ends_with(APP_METHOD) && starts_with(rest, COMPACT_UUID_V7) {
            later(&rest[..12])
        } else if starts_with(rest, TIMESTAMP) {
            let format = format!("%F{}%T", &rest[DATE.len()..=DATE.len()]);
            let time = NaiveDateTime::parse_from_str(&rest[..TIMESTAMP.len()], &format).expect("a timestamp");
            (time + offset).format(&format).to_string()
        } else if starts_with(rest, DATE) {
            let date: NaiveDate = rest[..DATE.len()].parse().expect("a date");
            (date + (to.date() - from.date())).to_string()
        } else {
            first.to_string()
        };
        rest = &rest[replacement.len()..];
        shifted.push_str(&replacement);
    }
    shifted
}

fn starts_with(text: &str, pattern: &str) -> bool {
    text.len() >= pattern.len()
        && text.bytes().zip(pattern.bytes()).all(|(byte, expected)| match expected {
            b'9' => byte.is_ascii_digit(),
            b'f' => byte.is_ascii_hexdigit(),
            b'_' => matches!(byte, b' ' | b'T'),
            _ => byte == expected,
        })
}

#[test]
fn timestamps_dates_and_time_ordered_ids_move_together() {
    let [from, to] = ["2026-12-31T23:00:00", "2027-01-01T01:00:00"].map(|time| time.parse().expect("a time"));
    for (text, expected) in [
        ("'2026-12-31 22:59:58.25+00'", "'2027-01-01 00:59:58.25+00'"),
        ("2026-12-31T22:59:58Z, ü, 2026-12-31", "2027-01-01T00:59:58Z, ü, 2027-01-01"),
        ("01900000-0000-7abc-8def-0123456789ab", "0190006d-dd00-7abc-8def-0123456789ab"),
        ("app_0190000000007abc8def0123456789ab", "app_0190006ddd007abc8def0123456789ab"),
        ("019b5a00-0000-7000-8000-000000000001", "019b5a00-0000-7000-8000-000000000001"),
        ("01900000-0000-4abc-8def-0123456789ab", "01900000-0000-4abc-8def-0123456789ab"),
    ] {
        assert_eq!(shift(text, from, to, Ids::Shifted), expected);
    }
    let kept = shift("01900000-0000-7abc-8def-0123456789ab 2026-12-31", from, to, Ids::Kept);
    assert_eq!(kept, "01900000-0000-7abc-8def-0123456789ab 2027-01-01");
}
