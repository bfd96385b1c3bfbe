//! Rules for imported customers: their identity, their address books, and who gets a password. No I/O.

use std::collections::HashSet;

use domain::{Address, SavedAddressId, UserId};
use service::email_address;
use service::imports::{Effect, Outcome};
use sha2::{Digest, Sha256};
use users_client::address_book::SavedAddress;
use users_client::imports::ImportedPassword;
use uuid::Uuid;

use crate::address_book::model::MAX_ADDRESSES;
use crate::password_hash::{self, Effort};

pub(super) const INVALID_EMAIL: &str = "The email address is not valid.";

/// The user of an imported email address.
pub(super) struct Person {
    pub id: UserId,
    /// The current email address.
    pub email: String,
    /// Whether the user is not stored yet.
    pub is_new: bool,
    pub is_erased: bool,
    /// The password hash; `None` for a guest.
    pub hash: Option<String>,
    /// The first import that had a password for this user while they were a guest.
    pub password_import: Option<Uuid>,
}

impl Person {
    pub(super) fn new(email: &str) -> Person {
        Person {
            id: UserId::new(),
            email: email.to_owned(),
            is_new: true,
            is_erased: false,
            hash: None,
            password_import: None,
        }
    }
}

/// Returns the key of a valid email address.
pub(super) fn key(email: &str) -> Vec<u8> {
    Sha256::digest(format!("imported customer {}", email.to_ascii_lowercase())).to_vec()
}

/// Follows a change of address in the other shop, unless the address was edited here. `None` if that would join two
/// accounts. `holder` is the person of the new address, and `taken` has that address if an account has it.
pub(super) fn readdressed(
    mut person: Person,
    (old, new): (&str, &str),
    holder: &Person,
    taken: &[String],
    notes: &mut Vec<String>,
) -> Option<Person> {
    if person.is_erased || holder.is_erased || holder.hash.is_some() {
        return None;
    }
    if person.email.eq_ignore_ascii_case(old) {
        if person.hash.is_some() && !taken.is_empty() {
            return None;
        }
        new.clone_into(&mut person.email);
    } else if !person.email.eq_ignore_ascii_case(new) {
        notes.push("The email address was edited in Prost, and stays.".to_owned());
    }
    Some(person)
}

/// Builds an address book of the addresses that a checkout accepts, and adds a note for each other one.
pub(super) fn address_book(user: UserId, addresses: Vec<Address>, notes: &mut Vec<String>) -> Vec<SavedAddress> {
    let mut book: Vec<SavedAddress> = Vec::new();
    for (number, address) in (1_u128..).zip(addresses.into_iter().map(Address::tidy)) {
        if let Err(error) = service::validate(&address) {
            let mut fields: Vec<String> = error.fields.iter().map(|one| one.field.replace('_', " ")).collect();
            fields.dedup();
            notes.push(format!("An address is not offered at checkout. Missing or invalid: {}.", fields.join(", ")));
        } else if book.len() == MAX_ADDRESSES {
            notes.push(format!("Only the first {MAX_ADDRESSES} addresses are offered at checkout."));
            break;
        } else if book.iter().all(|entry| entry.address != address) {
            // Derived, so that importing again gives the same book.
            let id = SavedAddressId(Uuid::from_u128(user.uuid().as_u128().wrapping_add(number)));
            book.push(SavedAddress { id, address, is_default: book.is_empty() });
        }
    }
    book
}

/// A valid email address with a hash that Prost can verify.
pub(super) struct Password {
    pub email: String,
    pub hash: String,
    pub effort: Effort,
}

impl Password {
    pub(super) fn checked(record: &ImportedPassword) -> Result<Password, Outcome> {
        let email = email_address::parse(&record.email).map_err(|_| Outcome::refused(INVALID_EMAIL))?;
        let (hash, effort) = password_hash::import(record.hash.reveal()).map_err(|reason| {
            Outcome::refused(format!("{reason} An imported customer can set a password by email."))
        })?;
        Ok(Password { email, hash, effort })
    }
}

/// Returns the outcome of a password that changes nothing. `None` if it makes the person an account. `taken` has the
/// addresses of accounts, in lower case.
pub(super) fn keeps_password(
    person: &Person,
    password: &Password,
    import: Uuid,
    taken: &HashSet<String>,
) -> Option<Outcome> {
    Some(match (&person.hash, person.password_import) {
        _ if person.is_erased => Outcome::skipped("The customer was erased or has closed their account."),
        (None, None) if !taken.contains(&person.email.to_ascii_lowercase()) => return None,
        // A guest whose password was skipped once stays a guest, or an import would bring a closed account back.
        (None, _) | (_, None) => {
            Outcome::skipped("The email address has registered in this shop, and keeps its own password.")
        }
        (Some(hash), _) if password_hash::is_imported(hash) && *hash != password.hash => {
            Outcome::new(Effect::Unchanged)
                .with_message("The hash has changed. The account keeps the password that was imported first.")
        }
        (_, Some(first)) if first == import => Outcome::new(Effect::Created),
        _ => Outcome::new(Effect::Unchanged),
    })
}
