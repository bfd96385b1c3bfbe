//! Fuzz targets for the parsers that Prost implements itself. Each module's `check` takes any bytes, and panics if the
//! product disagrees with a simpler, independent computation.
//!
//! They are ordinary functions, so that the tests compile them and run them on the inputs in `fuzz/seeds`.

#![expect(clippy::disallowed_methods, reason = "the checks read JSON independently of the shop")]

pub mod csv;
pub mod cursor;
pub mod document;
pub mod json;
pub mod money;
mod shop;
pub mod stripe_signature;
pub mod websocket;

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    fn check_seeds(target: &str, check: fn(&[u8])) {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../seeds").join(target);
        let seeds: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
        assert!(!seeds.is_empty());
        for seed in seeds {
            println!("{}", seed.display());
            check(&fs::read(seed).unwrap());
        }
    }

    #[test]
    fn every_target_passes_on_its_seeds() {
        check_seeds("csv", super::csv::check);
        check_seeds("cursor", super::cursor::check);
        check_seeds("document", super::document::check);
        check_seeds("json", super::json::check);
        check_seeds("money", super::money::check);
        check_seeds("stripe_signature", super::stripe_signature::check);
        check_seeds("websocket", super::websocket::check);
    }
}
