//! Lists the files in `languages`, so that adding one adds a language.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=languages");
    let mut tags = Vec::new();
    for entry in fs::read_dir("languages")? {
        let name = entry?.file_name();
        tags.extend(name.to_string_lossy().strip_suffix(".json").filter(|tag| tag.len() == 2).map(str::to_owned));
    }
    // `Language::English` and `Language::German` are the first two.
    tags.sort_by_key(|tag| (tag != "en", tag != "de", tag.clone()));
    let file =
        |tag| format!(r#"("{tag}", include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/languages/{tag}.json")))"#);
    let files: Vec<String> = tags.iter().map(file).collect();
    let folder = env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("languages.rs"), format!("&[{}]", files.join(", ")))
}
