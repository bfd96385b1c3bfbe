//! Imports among the modules of one crate, found by a text search for `crate::` and `super::`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// Each module, and those beside it that it imports.
pub type Imports = BTreeMap<String, BTreeSet<String>>;

/// Returns the Rust files below a folder of the repository: their relative paths, and their code without comment lines
/// and inline tests.
pub fn sources(folder: &str) -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder);
    let (mut paths, mut sources) = (vec![root.clone()], Vec::new());
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(fs::read_dir(path).expect("a folder").map(|entry| entry.expect("an entry").path()));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path).expect("a source file");
            let lines = text.split_inclusive('\n').take_while(|line| !line.starts_with("mod tests {"));
            let code = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
            sources.push((path.strip_prefix(&root).expect("in the folder").with_extension(""), code));
        }
    }
    sources
}

fn first_name(path: &str) -> String {
    path.trim_start().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect()
}

/// Returns `a`, `b` and `d` for `crate::a::X` and `crate::{b::{c, Y}, d}`, if the prefix is `crate::`.
fn imported_modules(code: &str, prefix: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for path in code.split(prefix).skip(1) {
        names.insert(first_name(path));
        let mut depth = 0;
        for (at, character) in path.char_indices() {
            match character {
                '{' => depth += 1,
                '}' => depth -= 1,
                _ => {}
            }
            if depth <= 0 {
                break;
            }
            if depth == 1 && matches!(character, '{' | ',') {
                names.insert(first_name(&path[at + 1..]));
            }
        }
    }
    names
}

/// Reads the modules in a folder, whose paths start with `prefix`.
fn imports(folder: &str, prefix: &str) -> Imports {
    let mut imports = Imports::new();
    for (path, code) in sources(folder) {
        let others = imports.entry(first_name(&path.to_string_lossy())).or_default();
        others.extend(imported_modules(&code, prefix));
        others.extend(imported_modules(&code, &"super::".repeat(path.components().count())));
    }
    let modules: BTreeSet<String> = imports.keys().cloned().collect();
    for (module, others) in &mut imports {
        others.retain(|other| other != module && modules.contains(other));
    }
    imports
}

/// A module in a cycle both imports and is imported. Removes all others until nothing changes.
pub fn cycles(mut imports: Imports) -> Imports {
    loop {
        let before = imports.clone();
        imports.retain(|module, others| {
            others.retain(|other| before.contains_key(other));
            !others.is_empty() && before.values().any(|imported| imported.contains(module))
        });
        if imports == before {
            return imports;
        }
    }
}

#[test]
fn groups_depend_one_way_and_have_no_cycle() {
    let orders = [
        ("drafts", "customers"),
        ("reminders", "customers"),
        ("customers", "record"),
        ("accounting", "after_sale"),
        ("after_sale", "checkout"),
    ];
    for (folder, prefix, directions) in [
        ("cli/commands/src", "crate::", &[("arguments", "up")][..]),
        ("cli/commands/src/wire", "crate::wire::", &[("serve", "open"), ("open", "schemas"), ("schemas", "settings")]),
        ("services/orders/src", "crate::", &orders),
        ("services/cart/src", "crate::", &[("carts", "pricing"), ("pricing", "catalogue")]),
        ("services/cart/src/pricing", "crate::pricing::", &[("rules", "discounts")]),
    ] {
        let imports = imports(folder, prefix);
        assert_eq!(cycles(imports.clone()), Imports::new(), "these modules of {folder} import each other");
        for &(upper, lower) in directions {
            let mut reversed = imports.clone();
            reversed.get_mut(lower).expect("a module").insert(upper.to_owned());
            assert!(!cycles(reversed).is_empty(), "in {folder}, {upper} is no longer above {lower}: {imports:#?}");
        }
    }
}

#[test]
fn no_model_uses_a_repository() {
    let sources = ["services/orders/src", "services/cart/src", "modules/content/src"].into_iter().flat_map(sources);
    let models = sources.filter(|(path, _)| path.iter().any(|part| part == "model"));
    let impure: Vec<_> = models.filter(|(_, code)| code.contains("repository")).map(|(path, _)| path).collect();
    assert!(impure.is_empty(), "{impure:?}");
}
