//! Points in time: `2024-05-01 10:00:00 +0200`, and what spreadsheets make of it.

use chrono::{DateTime, Datelike, FixedOffset, NaiveDate, NaiveTime, TimeDelta, TimeZone, Utc};

use super::{date, invalid};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;

const DAY_S: u32 = 24 * 60 * 60;

/// The order of the numbers in a date such as 01/02/2024.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DateOrder {
    DayFirst,
    MonthFirst,
}

impl DateOrder {
    /// The order that a date proves.
    pub fn shown_by(text: &str) -> Option<DateOrder> {
        let mut numbers = text.split(['/', '-']).map(|part| part.parse::<u8>().ok());
        match (numbers.next()??, numbers.next()??) {
            (13..=31, 1..=12) => Some(DateOrder::DayFirst),
            (1..=12, 13..=31) => Some(DateOrder::MonthFirst),
            _ => None,
        }
    }
}

/// A time as a cell has it.
pub(crate) struct Written {
    /// One date, or the day-first and the month-first reading.
    dates: Vec<NaiveDate>,
    time: Option<NaiveTime>,
    pub offset: Option<FixedOffset>,
}

impl Written {
    pub fn parse(text: &str) -> Option<Written> {
        let text = text.replace(char::is_whitespace, " ");
        let (mut dates, time, offset) = if let Some((before, _)) = text.split_once(':') {
            let (day, clock) = text.split_at(before.trim_end_matches(|c: char| c.is_ascii_digit()).len());
            let formats = ["%I:%M:%S %p", "%I:%M %p", "%H:%M:%S%.f", "%H:%M"];
            let (time, zone) =
                formats.into_iter().find_map(|format| NaiveTime::parse_and_remainder(clock, format).ok())?;
            let offset = match zone.trim() {
                "" => None,
                "Z" | "UTC" | "GMT" => FixedOffset::east_opt(0),
                zone => Some(zone.parse().ok()?),
            };
            (dates(day.trim_end_matches([' ', 'T', ','])), Some(time), offset)
        } else if let Some(day) = date::from_serial(&text) {
            let seconds = (text.replace(',', ".").parse::<f64>().ok()?.fract() * f64::from(DAY_S)).round() as u32;
            let time = NaiveTime::from_num_seconds_from_midnight_opt(seconds.min(DAY_S - 1), 0);
            (vec![day], time.filter(|_| seconds > 0), None)
        } else {
            (dates(&text), None, None)
        };
        dates.dedup();
        (1970..=9999).contains(&dates.first()?.year()).then_some(Written { dates, time, offset })
    }

    /// The day, unless it depends on an unknown order.
    pub fn day(&self, order: Option<DateOrder>) -> Option<NaiveDate> {
        match (self.dates.as_slice(), order) {
            ([day], _) | ([day, _], Some(DateOrder::DayFirst)) | ([_, day], Some(DateOrder::MonthFirst)) => Some(*day),
            _ => None,
        }
    }
}

/// The readings of a date that nothing follows.
fn dates(text: &str) -> Vec<NaiveDate> {
    let parts = text.split([' ', '-', '/', '.', ',']).filter(|part| !part.is_empty());
    if parts.count() == 3 { date::readings(text) } else { Vec::new() }
}

pub(crate) fn written(row: Row<'_>, column: Column) -> Result<Option<Written>, Rejection> {
    let not_a_time = || invalid(row, column, "is not a date. Write it as 2024-05-31 10:00:00 +0200.");
    row.get(column).map(|text| Written::parse(text).ok_or_else(not_a_time)).transpose()
}

/// Without an offset, a time is in the shop's time zone. An end without a time includes its day.
pub(crate) fn read(row: Row<'_>, column: Column) -> Result<Option<DateTime<Utc>>, Rejection> {
    let Some(parsed) = written(row, column)? else { return Ok(None) };
    let ambiguous = || invalid(row, column, "can be day first or month first. Write it as YYYY-MM-DD.");
    let day = parsed.day(row.sheet.date_order).ok_or_else(ambiguous)?;
    let Written { time, offset, .. } = parsed;
    let last_second = NaiveTime::from_hms_opt(23, 59, 59).filter(|_| matches!(column, Column::End | Column::SaleEnd));
    let local = day.and_time(time.or(last_second).unwrap_or(NaiveTime::MIN));
    if let Some(offset) = offset {
        return Ok(Some((local - offset).and_utc()));
    }
    // The start of daylight saving time skips an hour.
    let zone = row.sheet.options.time_zone;
    let found =
        [local, local + TimeDelta::hours(1)].iter().find_map(|local| zone.from_local_datetime(local).earliest());
    found.map(|time| Some(time.to_utc())).ok_or_else(|| invalid(row, column, "does not exist in the shop's time zone."))
}
