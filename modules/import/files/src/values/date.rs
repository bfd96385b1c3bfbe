//! Sale dates.

use chrono::{DateTime, Datelike, Days, NaiveDate, NaiveTime, TimeDelta, Timelike, Utc};

use super::{invalid, time};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;

/// The start of a sale and the first moment after it. A missing date is open-ended.
pub(crate) type Period = [Option<DateTime<Utc>>; 2];

/// The dates of the row's sale, both included; `None` if it is over.
pub(crate) fn sale_period(row: Row<'_>) -> Result<Option<Period>, Rejection> {
    let today = row.sheet.options.today;
    let read = |column, has_passed: fn(NaiveDate, NaiveDate) -> bool| match time::read(row, column) {
        // A past date need not be exact.
        Err(_) if holds(row, column, |date| has_passed(date, today))? => Ok(None),
        read => read,
    };
    let start = read(Column::SaleStart, |date, today| date <= today)?;
    let end = read(Column::SaleEnd, |date, today| date < today)?;
    let end = end.map(|end| end + TimeDelta::seconds(i64::from(end.second() == 59)));
    let earliest = start.unwrap_or_default().max(today.and_time(NaiveTime::MIN).and_utc());
    let is_over = end.map_or(row.peek(Column::SaleEnd).is_some(), |end| end <= earliest);
    Ok((!is_over).then_some([start, end]))
}

pub(crate) fn is_date(text: &str) -> bool {
    !readings(text).is_empty()
}

/// A date such as 01/02/2026 is accepted if the condition is the same for both ways to read it.
fn holds(row: Row<'_>, column: Column, condition: impl Fn(NaiveDate) -> bool) -> Result<bool, Rejection> {
    let Some(text) = row.get(column) else { return Ok(true) };
    if let Some(date) = from_serial(text) {
        return Ok(condition(date));
    }
    match readings(text).into_iter().map(condition).collect::<Vec<bool>>()[..] {
        [outcome] => Ok(outcome),
        [first, second] if first == second => Ok(first),
        [] => Err(invalid(row, column, "is not a date. Write it as YYYY-MM-DD.")),
        _ => Err(invalid(row, column, "can be day first or month first. Write it as YYYY-MM-DD.")),
    }
}

/// A spreadsheet's number of days, for the years 2000 to 2099.
pub(super) fn from_serial(text: &str) -> Option<NaiveDate> {
    let days = text.split(['.', ',']).next()?.parse().ok().filter(|days| (36_526..=73_050).contains(days))?;
    NaiveDate::from_ymd_opt(1899, 12, 30)?.checked_add_days(Days::new(days))
}

/// The dates that a text can mean, day first before month first. A time after the date is ignored.
pub(super) fn readings(text: &str) -> Vec<NaiveDate> {
    let with_month_name = |format: &str| NaiveDate::parse_and_remainder(text, format).ok().map(|(date, _)| date);
    if let Some(date) = ["%d %B %Y", "%d-%B-%Y", "%B %d, %Y"].into_iter().find_map(with_month_name) {
        let year = if date.year() < 100 { date.year() + 2000 } else { date.year() };
        return date.with_year(year).into_iter().collect();
    }
    let date = text.split([' ', 'T']).next().unwrap_or_default();
    let numbers: Option<Vec<u16>> = date.split(['-', '/', '.']).map(|part| part.parse().ok()).collect();
    let Some(&[first, second, third]) = numbers.as_deref() else { return Vec::new() };
    let year = if third < 100 { third + 2000 } else { third };
    let candidates = if first > 31 {
        vec![(first, second, third)]
    } else if date.contains('.') {
        vec![(year, second, first)]
    } else {
        vec![(year, second, first), (year, first, second)]
    };
    let to_date = |(year, month, day): (u16, u16, u16)| NaiveDate::from_ymd_opt(year.into(), month.into(), day.into());
    candidates.into_iter().filter_map(to_date).collect()
}
