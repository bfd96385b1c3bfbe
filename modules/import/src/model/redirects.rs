//! Plans imported redirects. One that was created, replaced or deleted in the shop stays so.

use std::collections::{HashMap, HashSet};

use products::importing::NewRedirect;
use service::Error;
use service::imports::{Effect, Outcome};

/// The redirects that a batch concerns, by old path.
#[derive(Debug, Default)]
pub struct Known {
    /// The shop's redirects from the batch's paths and targets, with the chains that follow.
    pub current: HashMap<String, NewRedirect>,
    /// The targets of the last import.
    pub imported: HashMap<String, String>,
    /// The paths of those in `current` that an import created.
    pub from_imports: HashSet<String>,
}

/// Returns the redirects to store, and an outcome for each row.
pub fn plan(rows: Vec<Result<NewRedirect, Error>>, mut known: Known) -> (Vec<NewRedirect>, Vec<Outcome>) {
    let (mut writes, mut outcomes, mut seen) = (Vec::new(), Vec::new(), HashSet::new());
    for row in rows {
        outcomes.push(match row {
            Err(error) => {
                let problems = error.fields.iter().map(|one| format!("\"Redirect {}\" {}.", one.field, one.message));
                Outcome::refused(problems.collect::<String>())
            }
            Ok(new) if !seen.insert(new.from_path.clone()) => Outcome::skipped("An earlier row redirects this path."),
            Ok(new) => {
                let outcome = decide(&new, &known);
                if matches!(outcome.effect, Effect::Created | Effect::Changed) {
                    known.current.insert(new.from_path.clone(), new.clone());
                    writes.push(new);
                }
                outcome
            }
        });
    }
    (writes, outcomes)
}

fn decide(new: &NewRedirect, known: &Known) -> Outcome {
    let effect = match (known.current.get(&new.from_path), known.imported.get(&new.from_path)) {
        (None, None) => Effect::Created,
        (None, Some(_)) => return Outcome::skipped("The redirect was deleted in Prost, and stays deleted."),
        (Some(current), _) if current.target == new.target => return Outcome::new(Effect::Unchanged),
        (Some(current), _) if !known.from_imports.contains(&new.from_path) => {
            return Outcome::skipped(format!("The redirect to {} that was made in Prost is kept.", current.target));
        }
        // The target has a new slug.
        (Some(_), Some(last)) if *last == new.target => return Outcome::new(Effect::Unchanged),
        (Some(_), _) => Effect::Changed,
    };
    let chain = std::iter::successors(new.target_path.as_ref(), |path| known.current.get(*path)?.target_path.as_ref());
    if chain.take(known.current.len() + 1).any(|path| *path == new.from_path) {
        return Outcome::refused("The target leads back to the old path.");
    }
    Outcome::new(effect)
}
