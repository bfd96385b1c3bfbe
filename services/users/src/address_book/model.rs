//! Rules of an address book: no duplicates, a size limit, and one default, which comes first. No I/O.

use domain::{Address, SavedAddressId};
use service::{Error, FieldError};
use users_client::address_book::{SaveAddress, SavedAddress};

pub(crate) const MAX_ADDRESSES: usize = 20;

/// Applies the address rules of a checkout, and reports errors below the field `address`.
pub(super) fn validate(address: &Address) -> Result<(), Error> {
    let nested = |error: FieldError| FieldError { field: format!("address.{}", error.field), ..error };
    service::validate(address).map_err(|error| Error::validation(error.fields.into_iter().map(nested).collect()))
}

/// Adds or replaces an entry. An entry that becomes identical to another replaces that one too.
pub(super) fn save(mut book: Vec<SavedAddress>, input: SaveAddress) -> Result<Vec<SavedAddress>, Error> {
    let address = input.address.tidy();
    let id = match input.id {
        Some(id) => book[position(&book, id)?].id,
        None => book.iter().find(|entry| entry.address == address).map_or_else(SavedAddressId::new, |entry| entry.id),
    };
    book.retain(|entry| entry.id != id && entry.address != address);
    if book.len() >= MAX_ADDRESSES {
        return Err(Error::conflict("too_many_addresses", "at most 20 addresses can be saved; remove one first"));
    }
    let is_default = match input.is_default {
        Some(true) => true,
        Some(false) if input.id.is_some() => false,
        Some(false) | None => !book.iter().any(|entry| entry.is_default),
    };
    book.insert(if is_default { 0 } else { book.len() }, SavedAddress { id, address, is_default });
    Ok(with_first_as_default(book))
}

pub(super) fn remove(mut book: Vec<SavedAddress>, id: SavedAddressId) -> Result<Vec<SavedAddress>, Error> {
    book.remove(position(&book, id)?);
    Ok(with_first_as_default(book))
}

fn position(book: &[SavedAddress], id: SavedAddressId) -> Result<usize, Error> {
    let found = book.iter().position(|entry| entry.id == id);
    found.ok_or_else(|| Error::not_found("address_not_found", "this address is not in your address book"))
}

fn with_first_as_default(mut book: Vec<SavedAddress>) -> Vec<SavedAddress> {
    for (at, entry) in book.iter_mut().enumerate() {
        entry.is_default = at == 0;
    }
    book.sort_by_key(|entry| (!entry.is_default, entry.id));
    book
}
