//! Lists the backups in a folder or bucket, and chooses the one to restore.

use std::path::{Path, PathBuf};

use chrono::{DateTime, TimeDelta, Utc};

use crate::{
    backup::continuous::index::{Base, INDEX, Index},
    backup::{destination::is_file, names::Name},
    error::{Error, Result},
    operator::time,
    wire::Destination,
};

/// The time that a shop with continuous backup may lose.
const PROMISED_LOSS: TimeDelta = TimeDelta::seconds(60);

/// The backup to restore.
pub enum Choice {
    /// A backup file.
    File(PathBuf),
    /// A moment of a continuous backup.
    Recovery(Box<Recovery>),
}

/// A moment of a continuous backup.
pub struct Recovery {
    /// The chain that has it.
    pub chain: Chain,
    /// The moment; `None` for the newest.
    pub at: Option<DateTime<Utc>>,
    /// The nearest earlier moment that another backup has, and the arguments that select it.
    pub fallback: Option<(DateTime<Utc>, String)>,
}

/// A stored chain of continuous backup.
#[derive(Clone)]
pub struct Chain {
    /// Its path or URL.
    pub path: PathBuf,
    /// Its folder.
    pub place: Destination,
    /// `None` if the index is missing or damaged.
    pub index: Option<Index>,
    /// Its base backups, oldest first.
    pub bases: Vec<Base>,
}

impl Chain {
    /// Reads the index, or else lists the base backups.
    pub async fn read(path: PathBuf) -> Result<Chain> {
        let place = Destination::at(&path)?;
        let index = Index::read(&place).await?;
        let mut bases: Vec<Base> = match &index {
            Some(index) => index.bases(),
            None => place.files().await?.iter().filter_map(|file| Base::parse(file)).collect(),
        };
        bases.sort();
        Ok(Chain { path, place, index, bases })
    }

    /// Returns the last moment, if the index is intact.
    pub fn until(&self) -> Option<DateTime<Utc>> {
        self.index.as_ref()?.until
    }
}

/// A file or a chain.
struct Candidate {
    path: PathBuf,
    series: String,
    from: DateTime<Utc>,
    /// For a chain without its index, the latest time at which it can have ended.
    until: DateTime<Utc>,
    chain: Option<Chain>,
}

impl Candidate {
    fn lacks_base(&self) -> bool {
        self.chain.as_ref().is_some_and(|chain| chain.bases.is_empty())
    }

    /// Chains that ran at the same time are from a data folder and its copy.
    fn is_same_shop(&self, other: &Candidate) -> bool {
        let overlap = self.from < other.until && other.from < self.until;
        self.series == other.series && !(overlap && self.chain.is_some() && other.chain.is_some())
    }

    fn line(&self) -> String {
        let (path, from) = (self.path.display(), time(self.from));
        match self.chain.as_ref().map(Chain::until) {
            None => path.to_string(),
            Some(Some(until)) => format!("{path}  (any moment from {from} to {} UTC)", time(until)),
            Some(None) => format!("{path}  (from {from} UTC; its {INDEX} is missing or damaged)"),
        }
    }
}

/// Returns the backups in `place`, newest first, or the chain that it is.
async fn candidates(place: &Path) -> Result<Vec<Candidate>> {
    let destination = Destination::at(place)?;
    let own_name = place.file_name().and_then(|name| Name::parse(name.to_str()?)).filter(Name::is_chain);
    let (mut all, mut chains) = (Vec::new(), Vec::new());
    if let Some(name) = own_name {
        chains.push((place.to_owned(), name));
    } else {
        chains.extend(destination.chains().await?.into_iter().map(|name| (place.join(&name.file), name)));
        for Name { file, time, series } in destination.list().await? {
            all.push(Candidate { path: place.join(file), series, from: time, until: time, chain: None });
        }
    }
    for (path, Name { series, time, .. }) in chains {
        let chain = Chain::read(path.clone()).await?;
        let first = chain.bases.first().map(|base| base.from);
        let successor = all.iter().rfind(|other| other.chain.is_some() && other.series == series);
        let latest = first.map(|_| successor.map_or(DateTime::<Utc>::MAX_UTC, |next| next.from));
        let (from, until) = (first.unwrap_or(time), chain.until().or(latest).unwrap_or(time));
        all.push(Candidate { path, series, from, until, chain: Some(chain) });
    }
    if all.iter().all(Candidate::lacks_base) {
        let fix = "Give the shop's BACKUP_TO, or the path of a backup file";
        return Err(Error::failed(format!("{} has no scheduled backups", place.display()), fix));
    }
    all.sort_by_key(|candidate| std::cmp::Reverse(candidate.until));
    Ok(all)
}

/// Returns a line for each automatic backup in a folder or bucket, newest first.
pub async fn list(place: &Path) -> Result<String> {
    Ok(candidates(place).await?.iter().filter(|it| !it.lacks_base()).map(|it| it.line() + "\n").collect())
}

/// Returns the named file, or the backup in a folder or bucket that has `at` or the newest moment. Does not choose between
/// shops, because the newest may be an empty one that was started after the real one was lost.
pub async fn choose(place: &Path, at: Option<DateTime<Utc>>) -> Result<Choice> {
    match (is_file(place), at) {
        (true, None) => return Ok(Choice::File(place.to_owned())),
        (true, Some(_)) => {
            let text =
                format!("--at needs the folder or bucket of a continuous backup, which {} is not", place.display());
            return Err(Error::Usage(text));
        }
        (false, _) => {}
    }
    let (unusable, all): (Vec<_>, Vec<_>) = candidates(place).await?.into_iter().partition(Candidate::lacks_base);
    let lines = |some: &[&Candidate]| some.iter().map(|it| format!("\n    {}", it.line())).collect::<Vec<_>>().concat();
    let has_moment = |it: &&Candidate| at.is_none_or(|at| it.chain.is_some() && (it.from..=it.until).contains(&at));
    let mut newest: Vec<&Candidate> = Vec::new();
    for candidate in all.iter().filter(has_moment) {
        if !newest.iter().any(|newer| newer.is_same_shop(candidate)) {
            newest.push(candidate);
        }
    }
    let chosen = match (newest.as_slice(), at) {
        ([only], _) => *only,
        ([], Some(at)) => {
            return Err(Error::failed(
                format!("no continuous backup has {} UTC. There are:{}", time(at), lines(&Vec::from_iter(&all))),
                "Choose one of these moments or files, or omit --at for the newest",
            ));
        }
        _ => {
            return Err(Error::failed(
                format!("{} has several series of backups. The newest of each:{}", place.display(), lines(&newest)),
                "Name one of these. With --check, the command shows how many orders it has",
            ));
        }
    };
    let is_later = |it: &&Candidate| it.series == chosen.series && it.until - PROMISED_LOSS > chosen.until;
    if let Some(later) = unusable.iter().find(is_later).filter(|_| at.is_none()) {
        let cause =
            format!("the shop ran until {} UTC, but {} has no base backup", time(later.until), later.path.display());
        return Err(incomplete(cause, Some((chosen.until, chosen.path.display().to_string()))));
    }
    let Some(chain) = chosen.chain.clone() else { return Ok(Choice::File(chosen.path.clone())) };
    let is_intact = |it: &&Candidate| it.chain.as_ref().is_none_or(|chain| chain.index.is_some());
    let mut others = all.iter().filter(|it| it.series == chosen.series && it.path != chosen.path).filter(is_intact);
    let fallback = others.find(|it| at.is_none_or(|at| it.until <= at));
    let fallback = fallback.map(|it| (it.until, it.path.display().to_string()));
    Ok(Choice::Recovery(Box::new(Recovery { chain, at, fallback })))
}

/// Fails if the chain that continued the newest file in `place` is gone.
pub async fn check_newest(place: &Path, file: &Path, chain: &str, taken_at: DateTime<Utc>) -> Result<()> {
    if Index::read(&Destination::at(place)?.within(chain)).await?.is_some() {
        return Ok(());
    }
    let cause = format!("the continuous backup {} is missing", place.join(chain).display());
    Err(incomplete(cause, Some((taken_at, file.display().to_string()))))
}

/// Returns the error for a moment that is out of reach. `last` is the nearest one, with the arguments that select it.
pub fn incomplete(cause: String, last: Option<(DateTime<Utc>, String)>) -> Error {
    let advice = match last {
        Some((at, arguments)) => {
            format!("The last moment that can be reached is {} UTC: restore {arguments}", time(at))
        }
        None => "No earlier moment can be reached".to_owned(),
    };
    Error::failed(cause, format!("Nothing was changed. {advice}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Chooses among chains of one series on one day. Each has its first and last hour, and its number of base backups.
    async fn choice(chains: &[(u32, u32, usize)], at: Option<u32>) -> String {
        let hour = |hour: u32| format!("2026-01-31T{hour:02}:00:00Z").parse::<DateTime<Utc>>().unwrap();
        let folder = std::env::temp_dir().join(format!("prost-choice-{}", uuid::Uuid::new_v4()));
        for &(from, until, bases) in chains {
            let place = Destination::Folder(folder.join(Name::new(hour(from), "a", Name::CHAIN).file));
            let bases = vec![format!("base-000000010000000000000001-20260131T{from:02}0000Z"); bases];
            place.create().unwrap();
            Index { bases, until: Some(hour(until)), ..Index::default() }.write(&place).await.unwrap();
        }
        let chosen = choose(&folder, at.map(hour)).await;
        std::fs::remove_dir_all(folder).unwrap();
        match chosen {
            Ok(Choice::Recovery(recovery)) => format!("from {}", recovery.chain.bases[0].from.format("%H")),
            Ok(Choice::File(_)) => unreachable!("there is no file"),
            Err(error) => error.to_string(),
        }
    }

    #[tokio::test]
    async fn neither_a_gap_nor_a_copy_passes_for_the_wanted_moment() {
        let (gap, copied, baseless) = ([(1, 3, 1), (5, 7, 1)], [(1, 7, 1), (5, 8, 1)], [(1, 3, 1), (5, 7, 0)]);
        for (chains, at, expected) in [
            (gap, None, "from 05"),
            (gap, Some(2), "from 01"),
            (gap, Some(4), "no continuous backup has"),
            (gap, Some(8), "no continuous backup has"),
            (copied, None, "several series"),
            (copied, Some(2), "from 01"),
            (baseless, None, "can be reached is 2026-01-31 03:00:00"),
            (baseless, Some(2), "from 01"),
        ] {
            let chosen = Box::pin(choice(&chains, at)).await;
            assert!(chosen.contains(expected), "{chains:?} at {at:?}: {chosen}");
        }
    }
}
