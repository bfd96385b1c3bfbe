//! Decides what an import does with each discount. No I/O.

use std::collections::{HashMap, HashSet};

use cart_client::discounts::{DiscountTerms, MAX_AUTOMATIC};
use cart_client::imports::{CodeUse, ImportedDiscount};
use chrono::{DateTime, Datelike, TimeDelta, TimeZone, Utc};
use domain::{DiscountId, Percent};
use service::email_address;
use service::imports::{Effect, Outcome};
use uuid::Uuid;

use crate::pricing::discounts::{checked_code, code_key, terms};

/// The highest usage limit.
const MAX_USES: u32 = 1_000_000_000;

/// The parts of a discount that both an import and a merchant can change.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Version {
    pub terms: DiscountTerms,
    pub disabled: bool,
}

/// A valid discount from the other shop.
pub(super) struct Incoming {
    pub key: String,
    version: Version,
    uses: i32,
    /// Whether it is disabled in the other shop, and not only because of `unsupported`.
    is_deactivated: bool,
    /// Whether only the key is known.
    is_withdrawn: bool,
    unsupported: Vec<String>,
}

impl Incoming {
    /// Validates a record, and widens its period to whole days in the shop's time zone.
    pub(super) fn checked(record: ImportedDiscount, zone: &impl TimeZone) -> Result<Incoming, Outcome> {
        let ImportedDiscount { mut terms, starts_at, ends_at, used, disabled, unsupported, withdrawn, .. } = record;
        if terms.percent == Some(Percent::ZERO) || terms.amount.is_some_and(|amount| amount.minor() == 0) {
            return Err(Outcome::skipped("The discount takes nothing off."));
        }
        if starts_at.iter().chain(&ends_at).any(|at| !(1970..=9999).contains(&at.year())) {
            return Err(Outcome::refused("The discount's dates must be from 1970 to 9999."));
        }
        let day = |at: DateTime<Utc>| at.with_timezone(zone).date_naive();
        // A discount that ends at midnight is not valid on the day that begins.
        terms.ends_on = ends_at.map(|at| day(at - TimeDelta::seconds(1))).or(terms.ends_on);
        // Deactivating a scheduled discount can end it before its start.
        terms.starts_on =
            starts_at.map(day).or(terms.starts_on).filter(|first| terms.ends_on.is_none_or(|last| *first <= last));
        let terms = terms::checked(terms).map_err(|error| {
            let fields: Vec<String> =
                error.fields.iter().map(|one| format!("{}: {}", one.field, one.message)).collect();
            Outcome::refused(format!("The discount is not valid ({}).", fields.join("; ")))
        })?;
        let key = match (&terms.code, &terms.name) {
            (Some(code), _) => code_key(code),
            (None, Some(name)) => format!("automatic {name}"),
            (None, None) => return Err(Outcome::refused("The discount has neither a code nor a name.")),
        };
        let version = Version { terms, disabled: disabled || !unsupported.is_empty() };
        let uses = used.min(MAX_USES).cast_signed();
        Ok(Incoming { key, version, uses, is_deactivated: disabled || withdrawn, is_withdrawn: withdrawn, unsupported })
    }
}

/// A discount that an earlier batch has imported.
pub(super) struct Known {
    pub id: DiscountId,
    pub current: Version,
    pub imported: Version,
    pub imported_uses: i32,
    pub is_deactivated: bool,
    /// Live redemptions in this shop.
    pub own_uses: i32,
    pub created_by: Uuid,
    pub changed_by: Option<Uuid>,
}

/// The shop's discounts, as far as they matter to a batch.
pub(super) struct Snapshot {
    pub known: HashMap<String, Known>,
    /// The batch's codes that any discount has.
    pub taken: HashSet<String>,
    /// Number of automatic discounts that are enabled and have not ended.
    pub automatic: i64,
}

/// A discount to store.
pub(super) struct Change {
    pub key: String,
    /// `None` for a new discount.
    pub id: Option<DiscountId>,
    pub result: Version,
    /// The version that the next import compares with.
    pub imported: Version,
    pub uses: i32,
    pub is_deactivated: bool,
}

/// The outcome of each record of a batch, and the changes that lead to them.
pub(super) struct Plan {
    pub outcomes: Vec<Outcome>,
    pub changes: Vec<Change>,
}

impl Plan {
    pub(super) fn new(records: &[Result<Incoming, Outcome>], mut shop: Snapshot, import: Uuid) -> Plan {
        let mut plan = Plan { outcomes: Vec::new(), changes: Vec::new() };
        let mut seen = HashSet::new();
        for record in records {
            let outcome = match record {
                Err(outcome) => outcome.clone(),
                Ok(record) if !seen.insert(&record.key) => {
                    Outcome::skipped("An earlier discount has the same code or name.")
                }
                Ok(record) => match shop.known.remove(&record.key) {
                    Some(known) => plan.update(record, known, import),
                    None if record.is_withdrawn => Outcome::skipped("Neither shop has the discount."),
                    None => plan.create(record, &mut shop),
                },
            };
            plan.outcomes.push(outcome);
        }
        plan
    }

    fn create(&mut self, record: &Incoming, shop: &mut Snapshot) -> Outcome {
        if shop.taken.contains(&record.key) {
            return Outcome::skipped("A discount that was created in this shop has the same code, and stays as it is.");
        }
        if record.version.terms.is_automatic() && !record.version.disabled {
            if shop.automatic >= MAX_AUTOMATIC {
                return Outcome::refused("At most 2,000 automatic discounts can be enabled.");
            }
            shop.automatic += 1;
        }
        let (result, imported) = (record.version.clone(), record.version.clone());
        self.changes.push(Change {
            key: record.key.clone(),
            id: None,
            result,
            imported,
            uses: record.uses,
            is_deactivated: record.is_deactivated,
        });
        Outcome { messages: reasons(record), ..Outcome::new(Effect::Created) }
    }

    /// Takes the source's terms unless the discount was edited here. Further uses always carry over, and so do the
    /// status and the last day unless they were edited.
    fn update(&mut self, record: &Incoming, known: Known, import: Uuid) -> Outcome {
        let mut source = if record.is_withdrawn {
            Version { disabled: true, ..known.imported.clone() }
        } else {
            record.version.clone()
        };
        // A constraint forbids a limit below the uses in this shop. The discount is used up either way.
        source.terms.usage_limit = source.terms.usage_limit.map(|limit| limit.max(known.own_uses));
        let (mut result, mut imported) = (known.current.clone(), known.imported.clone());
        let mut messages = Vec::new();
        if known.current == known.imported {
            (result, imported, messages) = (source.clone(), source, reasons(record));
        } else {
            let is_before_start = source.terms.ends_on.is_some() && source.terms.ends_on < result.terms.starts_on;
            if result.terms.ends_on == imported.terms.ends_on && !is_before_start {
                (result.terms.ends_on, imported.terms.ends_on) = (source.terms.ends_on, source.terms.ends_on);
            }
            if source.terms != imported.terms {
                messages.push("The discount was changed in both shops, and keeps its terms in this one.".to_owned());
            }
            if record.is_deactivated != known.is_deactivated && result.disabled == imported.disabled {
                (result.disabled, imported.disabled) = (source.disabled, source.disabled);
            }
        }
        let uses = record.uses.max(known.imported_uses);
        let (is_deactivated, is_enabled) = (record.is_deactivated, !result.disabled);
        let is_changed =
            result != known.current || (uses, is_deactivated) != (known.imported_uses, known.is_deactivated);
        if is_changed {
            self.changes.push(Change {
                key: record.key.clone(),
                id: Some(known.id),
                result,
                imported,
                uses,
                is_deactivated,
            });
        }
        let effect = if known.created_by == import {
            Effect::Created
        } else if is_changed || known.changed_by == Some(import) {
            Effect::Changed
        } else {
            Effect::Unchanged
        };
        if is_deactivated && is_enabled {
            messages.push(
                "The other shop no longer offers the discount. It was enabled in this shop, and stays so.".to_owned(),
            );
        } else if is_deactivated && effect == Effect::Changed {
            messages.push("The other shop no longer offers the discount, so it is disabled.".to_owned());
        }
        Outcome { messages, ..Outcome::new(effect) }
    }
}

fn reasons(record: &Incoming) -> Vec<String> {
    record.unsupported.iter().map(|reason| format!("The discount is disabled. {reason}")).collect()
}

/// Normalises a use. `None` if no checkout can have its code or email address, so that it would never count.
pub(super) fn countable(CodeUse { code, order, email }: CodeUse) -> Option<CodeUse> {
    Some(CodeUse {
        code: code_key(&checked_code(&code).ok()?),
        order: order.chars().filter(|c| !c.is_control()).take(255).collect(),
        email: email_address::parse(&email).ok()?.to_lowercase(),
    })
}
