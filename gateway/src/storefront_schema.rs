//! The shoppers' part of the schema: all that is reachable without a field or argument for staff.
//!
//! `async-graphql` can neither export part of a schema nor print a parsed one, so this filters its SDL, which has one
//! declaration per line.

use std::collections::BTreeSet;

/// Operations for staff whose description has no permission in parentheses, because they need none or it varies.
const STAFF_OPERATIONS: [&str; 11] = [
    "acceptStaffInvitation",
    "beginTotpSetup",
    "confirmTotpSetup",
    "createFirstAdmin",
    "disableTotp",
    "invitation",
    "locations",
    "regenerateRecoveryCodes",
    "setTranslation",
    "translationExport",
    "translations",
];

const QUOTES: &str = "\"\"\"";

#[derive(Default)]
struct Definition<'a> {
    /// Empty for a directive and for the schema's roots.
    name: &'a str,
    text: String,
    /// The types that it refers to.
    types: Vec<&'a str>,
}

/// Returns the shoppers' part of the schema's SDL, as committed in `storefront.graphql`.
pub fn storefront_sdl(sdl: &str) -> String {
    let definitions = without_staff_fields(sdl);
    let (mut reachable, mut pending) = (BTreeSet::new(), vec![""]);
    while let Some(name) = pending.pop() {
        if reachable.insert(name) {
            pending.extend(definitions.iter().filter(|it| it.name == name).flat_map(|it| it.types.iter().copied()));
        }
    }
    definitions.into_iter().filter(|it| reachable.contains(it.name)).map(|it| it.text).collect()
}

fn without_staff_fields(sdl: &str) -> Vec<Definition<'_>> {
    let (mut definitions, mut current, mut description) = (Vec::new(), Definition::default(), String::new());
    let mut lines = sdl.split_inclusive('\n');
    while let Some(line) = lines.next() {
        if line.trim() == QUOTES {
            let text: String = lines.by_ref().take_while(|line| line.trim() != QUOTES).collect();
            description = format!("{line}{text}{line}");
            continue;
        }
        let description = std::mem::take(&mut description);
        if line.starts_with(char::is_alphabetic) {
            let name = line.split_once(' ').map_or("", |(_, rest)| name_at(rest));
            definitions.push(std::mem::replace(&mut current, Definition { name, ..Definition::default() }));
        } else if names_permission(&description)
            || matches!(current.name, "Query" | "Mutation") && STAFF_OPERATIONS.contains(&name_at(line))
        {
            if line.ends_with("(\n") {
                lines.find(|line| line.starts_with("\t)"));
            }
            continue;
        }
        current.text.extend([description.as_str(), line]);
        current.types.extend(line.split_once(": ").map(|(_, rest)| name_at(rest)));
    }
    definitions.push(current);
    definitions
}

/// Whether a description has a requirement in parentheses, such as "(ORDERS_READ)" or "(admins only)".
fn names_permission(description: &str) -> bool {
    let mut words = description.split('(').skip(1).map(name_at);
    words.any(|word| word.ends_with("_READ") || word.ends_with("_WRITE") || matches!(word, "ADMIN" | "admins"))
}

/// Returns the name with which a declaration or a type starts.
fn name_at(text: &str) -> &str {
    text.trim_start_matches(['\t', '[']).split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or_default()
}
