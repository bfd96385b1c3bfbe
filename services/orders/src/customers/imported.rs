//! Customers and read-only orders from the shop's previous software. See ADR 64.
//!
//! Each belongs to a buyer: the user of its email address, which the users service finds or creates. Buyers are linked to
//! customer records like other users, so merging, erasing and closing an account apply to them. A batch takes only the
//! lock of those records, which no checkout waits for.

mod handlers;
mod merge;
mod model;
pub(crate) mod repository;
mod tidy;

use std::collections::HashSet;
use std::sync::Arc;

use database::{Database, Transaction};
use orders_client::imported::{
    CustomerRecord, ImportCustomers, ImportOrders, ImportedAccounts, OrderImportApi, OrderRecord,
};
use service::imports::{Batch, Effect, Outcome, Outcomes, check_size};
use service::{Caller, Error, async_methods};
use users_client::imports::{ImportPeople, ImportedPerson, UserImportsApi};

use self::model::{Buyer, ERASED, Entry};
use self::repository::writes;
use super::repository::projection;

pub(crate) use self::model::is_without_user;

/// Applies the batches of an import.
pub struct Importer {
    database: Database,
    users: Arc<dyn UserImportsApi>,
}

impl Importer {
    /// Creates the feature.
    pub fn new(database: Database, users: Arc<dyn UserImportsApi>) -> Arc<Importer> {
        Arc::new(Importer { database, users })
    }

    /// Finds the users of the buyers who are known only by an email address.
    async fn find_users(&self, caller: &Caller, batch: Batch, mut buyers: Vec<&mut Buyer>) -> Result<(), Error> {
        buyers.retain(|buyer| buyer.user_id.is_none() && buyer.email.is_some());
        if buyers.is_empty() {
            return Ok(());
        }
        let person = |buyer: &mut &mut Buyer| ImportedPerson {
            email: buyer.email.take().unwrap_or_default(),
            previous_email: buyer.previous_email.take(),
            addresses: buyer.addresses.take(),
        };
        let input = ImportPeople { dry_run: batch.dry_run, people: buyers.iter_mut().map(person).collect() };
        let found = self.users.import_people(caller, input).await?.people;
        for (buyer, person) in buyers.into_iter().zip(found) {
            (buyer.user_id, buyer.email, buyer.is_erased) = (person.user_id, Some(person.email), person.is_erased);
            buyer.notices = person.notes;
        }
        Ok(())
    }
}

#[async_methods]
impl OrderImportApi for Importer {
    async fn import_customers(&self, caller: &Caller, input: ImportCustomers) -> Result<Outcomes, Error> {
        let ImportCustomers { batch, records } = input;
        check_size(&records)?;
        let mut entries = Vec::from_iter(records.into_iter().map(|record| Entry::of_customer(record, batch.source)));
        let db = self.database.read().await?;
        let accounts = writes::accounts(&db, &model::accounts(&entries)).await?;
        for entry in model::pending_mut(&mut entries) {
            match entry.buyer.account_in(&accounts) {
                Some(account) if account.is_erased => entry.leave_out(Outcome::skipped(ERASED)),
                Some(account) => entry.follow(account, batch.source),
                None => {}
            }
            if entry.buyer.previous_email.is_some() && writes::is_others_address(&db, &entry.buyer).await? {
                entry.buyer.previous_email = None;
            }
        }
        drop(db);
        let buyers = model::pending_mut(&mut entries).map(|entry| &mut entry.buyer).collect();
        self.find_users(caller, batch, buyers).await?;
        for Entry { buyer, outcome, .. } in model::pending_mut(&mut entries) {
            outcome.messages.append(&mut buyer.notices);
            let earlier = buyer.account_in(&accounts).map(|account| account.user_id);
            if earlier.is_some_and(|id| Some(id) != buyer.user_id && !is_without_user(id)) {
                outcome
                    .messages
                    .push("This customer was imported earlier with another email address; merge the two.".into());
            }
        }
        self.database.write_batch(move |tx| Box::pin(store_customers(tx, batch, entries))).await
    }

    async fn import_orders(&self, caller: &Caller, input: ImportOrders) -> Result<Outcomes, Error> {
        let ImportOrders { batch, records } = input;
        check_size(&records)?;
        let mut entries = Vec::from_iter(records.into_iter().map(|record| Entry::of_order(record, batch.source)));
        let db = self.database.read().await?;
        let stored = writes::stored_orders(&db, batch, &model::pending(&entries)).await?;
        let mut keys = HashSet::new();
        for entry in model::pending_mut(&mut entries) {
            if keys.insert(entry.record.key.clone()) {
                entry.compare(stored.get(&entry.record.key), batch.source);
            } else {
                entry.leave_out(Outcome::skipped("An earlier order of this import has the same number."));
            }
        }
        if batch.dry_run || model::pending(&entries).is_empty() {
            return Ok(model::outcomes(entries));
        }
        let accounts = writes::accounts(&db, &model::accounts(&entries)).await?;
        writes::find_by_phone(&db, model::pending_mut(&mut entries).map(|entry| &mut entry.buyer).collect()).await?;
        drop(db);
        let mut buyers: Vec<_> = model::pending_mut(&mut entries).map(|entry| &mut entry.buyer).collect();
        for buyer in &mut buyers {
            if let Some(account) = buyer.account_in(&accounts) {
                buyer.user_id = Some(account.user_id);
            }
        }
        self.find_users(caller, batch, buyers).await?;
        self.database.write_batch(move |tx| Box::pin(store_orders(tx, batch, entries))).await
    }

    async fn imported_emails(&self, _: &Caller, input: ImportedAccounts) -> Result<Vec<String>, Error> {
        check_size(&input.ids)?;
        let keys = Vec::from_iter(input.ids.iter().map(|id| model::key_in(input.source, &id.to_string())));
        let accounts = writes::accounts(&self.database.read().await?, &keys).await?;
        Ok(keys.iter().map(|key| accounts.get(key).and_then(|it| it.email.clone()).unwrap_or_default()).collect())
    }
}

async fn store_customers(
    tx: &Transaction,
    batch: Batch,
    mut entries: Vec<Entry<CustomerRecord>>,
) -> Result<Outcomes, Error> {
    projection::lock(tx).await?;
    if !batch.dry_run {
        writes::add_addresses(tx, model::buyers(&entries)).await?;
    }
    let stored = writes::stored_customers(tx, batch, &model::buyers(&entries)).await?;
    let (mut users, mut edits) = (HashSet::new(), Vec::new());
    for (entry, stored) in model::pending_mut(&mut entries).zip(stored) {
        if stored.is_erased || entry.buyer.is_erased {
            entry.leave_out(Outcome::skipped(ERASED));
        } else if entry.buyer.user_id.is_some_and(|id| !users.insert(id))
            || entry.is_other_than(stored.imported.as_ref())
        {
            entry.leave_out(Outcome::skipped("Another imported customer has the same email address or phone number."));
        } else if stored.imported.as_ref() == Some(&entry.record) {
            entry.keep(stored.effect);
        } else {
            entry.outcome.effect = if stored.imported.is_some() { Effect::Changed } else { Effect::Created };
            let previous = stored.imported.unwrap_or_default();

            edits.push(merge::merge(stored.current, &previous, &entry.record, &mut entry.outcome.messages));
        }
    }
    if !batch.dry_run && !edits.is_empty() {
        writes::link(tx, &model::buyers(&entries)).await?;
        let changed = writes::save_customers(tx, batch, &model::pending(&entries), &edits).await?;
        projection::refresh(tx, &changed).await?;
    }
    Ok(model::outcomes(entries))
}

async fn store_orders(tx: &Transaction, batch: Batch, entries: Vec<Entry<OrderRecord>>) -> Result<Outcomes, Error> {
    projection::lock(tx).await?;
    writes::link(tx, &model::buyers(&entries)).await?;
    let changed = writes::save_orders(tx, batch, &model::pending(&entries)).await?;
    projection::refresh(tx, &changed).await?;
    Ok(model::outcomes(entries))
}
