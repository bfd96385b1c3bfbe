//! Customers and passwords from another shop: the implementation of [`UserImportsApi`].
//!
//! Each imported email address gets a guest who is never pruned. It neither blocks a registration nor gives that account
//! anything. An imported password or a password reset link turns the guest into an account.

mod model;
pub(crate) mod repository;

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use database::{Database, Transaction};
use service::imports::{Batch, Effect, Outcome, Outcomes, check_size};
use service::{Caller, Error, async_methods, email_address};
use users_client::imports::{
    ImportPasswords, ImportPeople, ImportedPassword, MAX_PEOPLE, PeopleImported, PersonOutcome, UserImportsApi,
};

use self::model::{INVALID_EMAIL, Password, Person};

/// Implements [`UserImportsApi`].
pub struct UserImports {
    database: Database,
}

impl UserImports {
    /// Creates the feature on the database of the users service.
    pub fn new(database: Database) -> Arc<UserImports> {
        Arc::new(UserImports { database })
    }
}

#[async_methods]
impl UserImportsApi for UserImports {
    async fn import_people(&self, _caller: &Caller, input: ImportPeople) -> Result<PeopleImported, Error> {
        if input.people.len() > MAX_PEOPLE {
            return Err(Error::invalid("people", "too_many", format!("at most {MAX_PEOPLE} people at a time")));
        }
        self.database.write_batch(move |tx| Box::pin(apply_people(tx, input))).await
    }

    async fn import_passwords(&self, _caller: &Caller, input: ImportPasswords) -> Result<Outcomes, Error> {
        check_size(&input.records)?;
        self.database.write_batch(move |tx| Box::pin(apply_passwords(tx, input.batch, input.records))).await
    }
}

/// Waits for other imports, and returns the person of each address by [`model::key`]. New ones are not stored yet.
async fn lock_people(tx: &Transaction, emails: &[&str]) -> Result<HashMap<Vec<u8>, Person>, Error> {
    let mut people = repository::lock(tx, emails).await?;
    for email in emails {
        people.entry(model::key(email)).or_insert_with(|| Person::new(email));
    }
    Ok(people)
}

async fn apply_people(tx: &Transaction, input: ImportPeople) -> Result<PeopleImported, Error> {
    let emails: Vec<Option<String>> = input.people.iter().map(|one| email_address::parse(&one.email).ok()).collect();
    let valid: Vec<&str> = emails.iter().flatten().map(String::as_str).collect();
    let mut known = lock_people(tx, &valid).await?;
    let (mut people, mut books) = (Vec::new(), Vec::new());
    for (record, email) in input.people.into_iter().zip(&emails) {
        let mut notes = Vec::new();
        if let Some((old, new)) = record.previous_email.as_deref().zip(email.as_deref())
            && let Some(person) = repository::lock(tx, &[old]).await?.into_values().next()
            && let taken = crate::repository::known_emails(tx, &[&new.to_ascii_lowercase()]).await?
            && let Some(person) = model::readdressed(person, (old, new), &known[&model::key(new)], &taken, &mut notes)
        {
            if !input.dry_run {
                repository::readdress(tx, &person, new).await?;
            }
            known.insert(model::key(new), person);
        }
        let Some(person) = email.as_deref().and_then(|email| known.get(&model::key(email))) else {
            let notes = vec![INVALID_EMAIL.to_owned()];
            people.push(PersonOutcome { user_id: None, email: record.email, is_erased: false, notes });
            continue;
        };
        if let Some(addresses) = record.addresses.filter(|_| !person.is_erased) {
            books.push((person.id, model::address_book(person.id, addresses, &mut notes)));
        }
        let user_id = (!input.dry_run || !person.is_new).then_some(person.id);
        people.push(PersonOutcome { user_id, email: person.email.clone(), is_erased: person.is_erased, notes });
    }
    if !input.dry_run {
        repository::insert_new(tx, &known).await?;
        repository::save_addresses(tx, &books).await?;
    }
    Ok(PeopleImported { people })
}

async fn apply_passwords(tx: &Transaction, batch: Batch, records: Vec<ImportedPassword>) -> Result<Outcomes, Error> {
    let passwords: Vec<Result<Password, Outcome>> = records.iter().map(Password::checked).collect();
    let valid: Vec<&str> = passwords.iter().flatten().map(|password| password.email.as_str()).collect();
    let known = lock_people(tx, &valid).await?;
    let current: Vec<String> = known.values().map(|person| person.email.to_ascii_lowercase()).collect();
    let current: Vec<&str> = current.iter().map(String::as_str).collect();
    let mut taken: HashSet<String> = crate::repository::known_emails(tx, &current).await?.into_iter().collect();
    let (mut items, mut accounts) = (Vec::new(), Vec::new());
    for password in &passwords {
        items.push(match password {
            Err(outcome) => outcome.clone(),
            Ok(password) => {
                let person = &known[&model::key(&password.email)];
                model::keeps_password(person, password, batch.import_id, &taken).unwrap_or_else(|| {
                    taken.insert(person.email.to_ascii_lowercase());
                    accounts.push((person, password));
                    Outcome::new(Effect::Created)
                })
            }
        });
    }
    if !batch.dry_run {
        repository::insert_new(tx, &known).await?;
        repository::record_password_import(tx, &known, batch.import_id).await?;
        repository::open_accounts(tx, &accounts).await?;
    }
    Ok(Outcomes { items })
}
