//! A country that WooCommerce's zones divide by state or postal code. It becomes one zone, in which each method is
//! limited to the places of its old zone, less those of the zones before that.

use addresses::Country;
use cart_client::places::{Pattern, region_key};
use serde_json::{Value, json};

#[derive(Default)]
pub(super) struct Divided {
    /// The methods, with their places in the fields that Prost has for them. The last zone's come first.
    pub methods: Vec<Value>,
    /// The regions and the postal codes that earlier zones have taken.
    regions: Vec<String>,
    codes: Vec<String>,
}

impl Divided {
    /// Adds the next zone. An empty list does not limit it. A zone without methods still takes its places.
    pub fn add(&mut self, country: &Country, regions: &[String], codes: &[String], methods: &[Value]) {
        let is_own = |code: &String| !self.regions.contains(code) && (regions.is_empty() || regions.contains(code));
        let (own, others): (Vec<_>, Vec<_>) = country.regions().map(|it| it.code.to_owned()).partition(is_own);
        if own.is_empty() && !others.is_empty() {
            return;
        }
        // A method for most regions excludes the others, so that pages without an address show its price.
        let (field, listed) = if own.len() > others.len() { ("excluded_regions", &others) } else { ("regions", &own) };
        for (at, mut method) in methods.iter().cloned().enumerate() {
            method["places"] = json!({field: listed, "postal_codes": codes, "excluded_postal_codes": self.codes});
            self.methods.insert(at, method);
        }
        if codes.is_empty() { self.regions.extend(own) } else { self.codes.extend_from_slice(codes) }
    }
}

/// `None` unless Prost's addresses have this state.
pub(super) fn region(state: &str, country: &Country) -> Option<String> {
    country.regions().next().and_then(|_| region_key(state, country))
}

/// `None` unless a pattern can match in this country. WooCommerce compares the ends of a range as numbers.
pub(super) fn postal_code(text: &str, country: &Country) -> Option<String> {
    let ends = text.split_once("...").map(|(from, to)| (from.trim(), to.trim()));
    let padded = ends.and_then(|(from, to)| Some(format!("{:01$}...{to}", from.parse::<u32>().ok()?, to.len())));
    match Pattern::parse(padded.as_deref().unwrap_or(text), Some(country), &mut Vec::new()).ok()? {
        Pattern::Exact(code) if !country.accepts_postal_code(&code) => None,
        pattern => Some(pattern.to_string()),
    }
}
