//! The EU's VAT area, after Articles 6 and 7 of Directive 2006/112/EC and the Commission's table "Territorial scope".

/// The ISO codes of the EU's member states.
pub const EU_STATES: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU", "LV",
    "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// The prefix of Northern Ireland's VAT IDs.
pub const NORTHERN_IRELAND: &str = "XI";

/// The member states' territories outside the VAT area that have a country code.
const TERRITORY_CODES: &str = "AW AX BL BQ CW FO GF GL GP MF MQ NC PF PM RE SX TF WF YT";

/// The excluded parts of member states: the state, the territory, the beginnings of its postal codes, and its regions'
/// codes and names. The first match counts.
const EXCLUDED: &[(&str, &str, &str, &str)] = &[
    ("DE", "Heligoland", "27498", "HELGOLAND HELIGOLAND"),
    ("DE", "Büsingen", "78266", "BÜSINGEN BÜSINGENAMHOCHRHEIN"),
    ("DK", "GL", "39", ""),
    (
        "ES",
        "Canary Islands",
        "35 38",
        "CN GC TF CANARIAS CANARYISLANDS LASPALMAS LASPALMASDEGRANCANARIA SANTACRUZDETENERIFE",
    ),
    ("ES", "Ceuta", "51", "CE CEUTA"),
    ("ES", "Melilla", "52", "ML MELILLA"),
    ("FI", "AX", "22", "01 ÅLAND AHVENANMAA"),
    ("FR", "BL", "97133 9709", "BL"),
    ("FR", "MF", "97150 9705 9706 9707", "MF"),
    ("FR", "GP", "971 970", "971 GP GUADELOUPE"),
    ("FR", "MQ", "972", "972 MQ MARTINIQUE"),
    ("FR", "GF", "973", "973 GF GUYANE"),
    ("FR", "RE", "974 977 978", "974 RE RÉUNION LARÉUNION"),
    ("FR", "PM", "975", "PM"),
    ("FR", "YT", "976", "976 YT MAYOTTE"),
    ("FR", "TF", "984", "TF"),
    ("FR", "WF", "986", "WF"),
    ("FR", "PF", "987", "PF"),
    ("FR", "NC", "988", "NC"),
    ("GR", "Mount Athos", "63086 63087", "69 MOUNTATHOS"),
    ("IT", "Livigno", "23041", "LIVIGNO TREPALLE"),
    ("IT", "Campione", "22061", "CAMPIONEDITALIA"),
];

/// The former postal codes of Livigno and Campione, which other towns share.
const SHARED_ITALIAN_CODES: [&str; 2] = ["23030", "22060"];

/// The standing of a place under the EU's VAT rules.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum VatArea {
    /// The member state with this code. Monaco counts as France.
    State(&'static str),
    /// Northern Ireland, where the rules apply to goods only.
    NorthernIreland,
    /// A member state's territory outside the VAT area: its own country code, or else its name.
    Territory(&'static str),
    /// Any other place.
    #[default]
    Outside,
}

impl VatArea {
    /// Classifies an address with an upper-case country code. The postal code decides, or else the region or city.
    pub fn of(country: &str, postal_code: Option<&str>, region: Option<&str>, city: Option<&str>) -> VatArea {
        let (postal_code, region, city) = (key(postal_code), key(region), key(city));
        let region = region.strip_prefix(country).unwrap_or(&region);
        let Some(state) = EU_STATES.into_iter().find(|state| *state == country) else {
            let is_named = postal_code.is_empty() && matches!(region, "NIR" | "NORTHERNIRELAND");
            return match country {
                "MC" => VatArea::State("FR"),
                "GB" if postal_code.starts_with("BT") || is_named => VatArea::NorthernIreland,
                _ => TERRITORY_CODES
                    .split(' ')
                    .find(|code| *code == country)
                    .map_or(VatArea::Outside, VatArea::Territory),
            };
        };
        let digits = postal_code.trim_start_matches(char::is_alphabetic);
        let needs_name = digits.is_empty() || (state == "IT" && SHARED_ITALIAN_CODES.contains(&digits));
        let found = EXCLUDED.iter().filter(|(of, ..)| *of == state).find(|(_, _, codes, names)| match needs_name {
            true => names.split_whitespace().any(|name| name == region || name == city),
            false => codes.split(' ').any(|code| digits.starts_with(code)),
        });
        found.map_or(VatArea::State(state), |&(_, territory, ..)| VatArea::Territory(territory))
    }

    /// Returns the member state that the place counts as for goods, which may be [`NORTHERN_IRELAND`].
    pub fn state_for_goods(self) -> Option<&'static str> {
        match self {
            VatArea::State(state) => Some(state),
            VatArea::NorthernIreland => Some(NORTHERN_IRELAND),
            VatArea::Territory(_) | VatArea::Outside => None,
        }
    }
}

/// Returns the VAT rates of Madeira or the Azores, in percent, each after the mainland's rate that it replaces.
pub fn island_rates(country: &str, postal_code: Option<&str>, region: Option<&str>) -> Option<[(u32, u32); 3]> {
    let (postal_code, region) = (key(postal_code), key(region));
    let (digits, region) = (postal_code.trim_start_matches("PT").as_bytes(), region.trim_start_matches("PT"));
    match (country, digits, region) {
        ("PT", [b'9', b'0'..=b'4', ..], _) | ("PT", [], "30" | "MADEIRA") => Some([(23, 22), (13, 12), (6, 4)]),
        ("PT", [b'9', ..], _) | ("PT", [], "20" | "AÇORES" | "AZORES") => Some([(23, 16), (13, 9), (6, 4)]),
        _ => None,
    }
}

fn key(text: Option<&str>) -> String {
    text.unwrap_or_default().chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_uppercase).collect()
}

#[cfg(test)]
mod tests {
    use super::VatArea::{self, NorthernIreland, Outside, State, Territory};

    #[test]
    fn the_postal_code_decides_before_the_region_and_the_city() {
        for (address, expected) in [
            ("ES,35001", Territory("Canary Islands")),
            ("ES,,es-tf", Territory("Canary Islands")),
            ("ES,28001,GC", State("ES")),
            ("ES,52001", Territory("Melilla")),
            ("DE,D-27498", Territory("Heligoland")),
            ("DE,35037", State("DE")),
            ("GR,630 86", Territory("Mount Athos")),
            ("FI,22100", Territory("AX")),
            ("AX", Territory("AX")),
            ("FR,97400", Territory("RE")),
            ("FR,98000", State("FR")),
            ("MC", State("FR")),
            ("IT,22060,CO,Campione d'Italia", Territory("Campione")),
            ("IT,22060,CO,Arosio", State("IT")),
            ("PT,9000-001", State("PT")),
            ("DK", State("DK")),
            ("GB,bt1 5gs", NorthernIreland),
            ("GB,B1 1AA", Outside),
            ("SM,47890", Outside),
        ] {
            let mut parts = address.split(',');
            let found = VatArea::of(parts.next().unwrap(), parts.next(), parts.next(), parts.next());
            assert_eq!(found, expected, "{address}");
        }
    }
}
