//! Three-way merge of the fields that staff can edit, so that importing a customer again keeps their edits.

use orders_client::imported::CustomerRecord;

use super::tidy::MAX_LISTED;

/// Applies the source's changes from `old` to `new` to Prost's `current` name, phone, note, tags and addresses.
pub fn merge(
    mut current: CustomerRecord,
    old: &CustomerRecord,
    new: &CustomerRecord,
    notices: &mut Vec<String>,
) -> CustomerRecord {
    for (name, current, old, new) in [
        ("name", &mut current.name, &old.name, &new.name),
        ("phone number", &mut current.phone, &old.phone, &new.phone),
        ("note", &mut current.note, &old.note, &new.note),
    ] {
        if *current == *old {
            current.clone_from(new);
        } else if new != old && *new != *current {
            notices.push(format!("The {name} was edited in Prost, and stays."));
        }
    }
    notices.extend(merge_list("tags", &mut current.tags, &old.tags, &new.tags));
    notices.extend(merge_list("addresses", &mut current.addresses, &old.addresses, &new.addresses));
    current
}

/// Removes and adds the items that the source has removed and added. Returns a notice if the list is full.
fn merge_list<T: Clone + PartialEq>(name: &str, current: &mut Vec<T>, old: &[T], new: &[T]) -> Option<String> {
    current.retain(|item| new.contains(item) || !old.contains(item));
    for item in new {
        if old.contains(item) || current.contains(item) {
            continue;
        }
        if current.len() >= MAX_LISTED {
            return Some(format!("Some {name} are left out: a customer has up to {MAX_LISTED}."));
        }
        current.push(item.clone());
    }
    None
}
