//! File names of automatic backups, and the rules that choose among them.

use chrono::{DateTime, NaiveDateTime, TimeDelta, Utc};

/// The format of times in names.
pub const TIME: &str = "%Y%m%dT%H%M%SZ";
/// Number of schema versions whose backups from before an upgrade stay.
const UPGRADES_KEPT: usize = 3;
/// Younger ones stay too, so that the attempts of a failing upgrade cannot displace the backup from before it.
const UPGRADE_GRACE: TimeDelta = TimeDelta::days(7);

/// A name such as `prost-20260131T020000Z-1a2b3c4d.zip.age`. Names sort by time.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Name {
    /// The whole name.
    pub file: String,
    /// When the backup began.
    pub time: DateTime<Utc>,
    /// Identifies the shop, or before an upgrade, its schema version.
    pub series: String,
}

impl Name {
    /// The extension of a folder with a chain of continuous backup.
    pub const CHAIN: &str = "continuous";

    /// Whether this names a chain's folder, and not a file.
    pub fn is_chain(&self) -> bool {
        self.file.ends_with(Name::CHAIN)
    }

    /// Builds a name. `extension` is `zip`, `zip.age` or [`Name::CHAIN`].
    pub fn new(time: DateTime<Utc>, series: &str, extension: &str) -> Name {
        Name { file: format!("prost-{}-{series}.{extension}", time.format(TIME)), time, series: series.to_owned() }
    }

    /// Returns `None` for any other file.
    pub fn parse(file: &str) -> Option<Name> {
        let (stem, extension) = file.strip_prefix("prost-")?.split_once('.')?;
        let (time, series) = stem.split_once('-')?;
        let name = Name::new(NaiveDateTime::parse_from_str(time, TIME).ok()?.and_utc(), series, extension);
        let is_ours =
            matches!(extension, "zip" | "zip.age" | Name::CHAIN) && series.bytes().all(|byte| byte.is_ascii_hexdigit());
        Some(name).filter(|name| is_ours && name.file == file)
    }
}

/// Returns the scheduled backups that `new` displaces. `new` stays even if the clock has gone back.
/// Here and below, `all` has the newest first.
pub fn expired<'a>(all: &'a [Name], new: &Name, keep: usize) -> Vec<&'a Name> {
    all.iter().filter(|name| name.series == new.series && name.file != new.file).skip(keep - 1).collect()
}

/// Returns the backups from before upgrades that `new` displaces.
pub fn expired_upgrades<'a>(all: &'a [Name], new: &Name) -> Vec<&'a Name> {
    let other_versions = all.iter().filter(|name| name.series != new.series).skip(UPGRADES_KEPT - 1);
    other_versions.filter(|name| new.time - name.time > UPGRADE_GRACE).chain(expired(all, new, 1)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name((day, series): (u32, &str)) -> Name {
        Name::parse(&format!("prost-202601{day:02}T020000Z-{series}.zip")).unwrap()
    }

    #[test]
    fn renamed_and_foreign_files_are_not_automatic_backups() {
        assert!(Name::parse("prost-20260131T020000Z-1a.zip.age").is_some());
        for file in
            ["shop.zip", "prost-2026-01.zip", "prost-20260131T020000Z-1a-keep.zip", "prost-20260131T020000Z-1a.zip.bak"]
        {
            assert_eq!(Name::parse(file), None);
        }
    }

    #[test]
    fn retention_spares_other_shops_and_the_new_backup() {
        let all = [(5, "a"), (4, "b"), (3, "a"), (2, "a"), (1, "b")].map(name);
        assert_eq!(expired(&all, &all[0], 2), [&all[3]]);
        assert_eq!(expired(&all, &all[3], 1), [&all[0], &all[2]]);
    }

    #[test]
    fn repeated_attempts_keep_the_backup_from_before_the_upgrade() {
        let all = [(25, "14"), (24, "14"), (23, "13"), (22, "12"), (21, "11"), (1, "10")].map(name);
        assert_eq!(expired_upgrades(&all, &all[0]), [&all[5], &all[1]]);
    }
}
