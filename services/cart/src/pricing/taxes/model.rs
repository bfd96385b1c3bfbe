//! Validation of tax rates.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use addresses::Country;
use cart_client::places::{Pattern, letters_and_digits, region_key};
use cart_client::taxes::{SetTaxRate, TaxRate};
use domain::{GIFT_CARD_TAX_CLASS, MAX_TAX_CLASS_CHARS, Percent, TaxCategory, TaxRateId, tax_class_key};
use service::FieldError;

/// Maximum number of postal codes, and of cities, in one rate.
const MAX_LIST_ITEMS: usize = 5000;
const MAX_PLACE_CHARS: usize = 100;
const MAX_TEXT_CHARS: usize = 200;
const MAX_PRIORITY: u16 = 10_000;

/// Validates and normalises a rate. Adds to `warnings` where it corrects a value, or where the rate may never apply.
pub fn checked(input: &SetTaxRate, warnings: &mut Vec<String>) -> Result<TaxRate, FieldError> {
    let country = country(input.country_code.as_deref())?;
    let mut postal_codes = BTreeSet::new();
    for text in list("postal_codes", &input.postal_codes)? {
        let malformed = |reason| invalid("postal_codes", format!("{reason}; separate several with semicolons"));
        postal_codes.insert(Pattern::parse(text, country, warnings).map_err(malformed)?.to_string());
    }
    let cities: BTreeMap<String, String> =
        list("cities", &input.cities)?.into_iter().map(|city| (letters_and_digits(city), city.to_owned())).collect();
    if cities.contains_key("") || input.cities.iter().any(|city| city.contains('*') && city.trim() != "*") {
        return Err(invalid("cities", "write each city's full name, without wildcards"));
    }
    let region_code = region(input.region_code.as_deref(), country)?;
    let unlisted = country.filter(|country| country.regions().next().is_none() && postal_codes.is_empty());
    if let Some((country, region)) = unlisted.zip(region_code.as_deref()) {
        warnings.push(format!(
            "addresses in {} have no list of regions, so the rate applies only if an address names the region \
             `{region}`; use postal codes instead",
            country.name
        ));
    }
    if input.percent != Percent::ZERO && input.percent.thousandths() == 0 {
        return Err(invalid("percent", "a rate above 0 % must be at least 0.0005 %"));
    }
    let priority = u16::try_from(input.priority.unwrap_or(1)).ok().filter(|priority| *priority <= MAX_PRIORITY);
    let (category, exemption_reason) = category(input.percent, input.category, input.exemption_reason.as_deref())?;
    let class = text("tax_class", input.tax_class.as_deref(), MAX_TAX_CLASS_CHARS)?;
    if class.is_some_and(|class| tax_class_key(class) == GIFT_CARD_TAX_CLASS) {
        return Err(invalid("tax_class", "this class is reserved for gift cards, which are not taxed"));
    }
    Ok(TaxRate {
        id: input.id.unwrap_or_else(TaxRateId::new),
        country_code: country.map(|country| country.code.to_owned()),
        region_code,
        postal_codes: postal_codes.into_iter().collect(),
        cities: cities.into_values().collect(),
        tax_class: tax_class_key(class.filter(|class| *class != "*").unwrap_or_default()),
        priority: priority.ok_or_else(|| invalid("priority", format!("the priority must be 0 to {MAX_PRIORITY}")))?,
        percent: input.percent,
        name: text("name", input.name.as_deref(), MAX_TEXT_CHARS)?.map(str::to_owned),
        category,
        exemption_reason,
        taxes_shipping: input.taxes_shipping.unwrap_or(true),
    })
}

/// Returns a rate's place, class and priority as one text. A shop has one rate per scope.
pub fn scope(rate: &TaxRate) -> String {
    scope_with(rate, &rate.postal_codes, &rate.cities)
}

/// Like [`scope`], with other postal codes and cities.
pub fn scope_with(rate: &TaxRate, postal_codes: &[String], cities: &[String]) -> String {
    let cities: Vec<String> = cities.iter().map(|city| letters_and_digits(city)).collect();
    let (country, region) = (rate.country_code.as_deref(), rate.region_code.as_deref());
    let priority = rate.priority.to_string();
    let (postal_codes, cities) = (postal_codes.join(";"), cities.join(";"));
    [country.unwrap_or_default(), region.unwrap_or_default(), &postal_codes, &cities, &rate.tax_class, &priority]
        .join("\n")
}

/// A tax class in a country and region. `None` stands for all.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Area {
    /// The tax class.
    pub tax_class: String,
    /// The country.
    pub country_code: Option<String>,
    /// The region.
    pub region_code: Option<String>,
}

/// The highest rate of each priority, per area.
pub type Peaks = HashMap<Area, Vec<(i32, Percent)>>;

impl Area {
    /// Returns whether the rate can apply in this area.
    pub fn has(&self, rate: &TaxRate) -> bool {
        rate.tax_class == self.tax_class
            && (rate.country_code.is_none() || rate.country_code == self.country_code)
            && (rate.region_code.is_none() || rate.region_code == self.region_code)
    }

    /// Describes the error that rates in this area exceed 100 %.
    pub fn excess(&self) -> String {
        let country = self.country_code.as_deref().unwrap_or("every country");
        let place = self.region_code.as_ref().map_or(country.to_owned(), |region| format!("{country}-{region}"));
        format!(
            "the rates of the class `{}` in {place} can add up to more than 100 %; rates of different priority are \
             added, so give alternatives the same priority",
            self.tax_class
        )
    }
}

/// Finds an area in which the highest rates of all priorities add up to more than 100 %.
pub fn excessive_area(peaks: &Peaks) -> Option<&Area> {
    peaks.keys().find(|area| {
        let country = Area { region_code: None, ..Area::clone(area) };
        let world = Area { country_code: None, ..country.clone() };
        let mut highest: HashMap<i32, u32> = HashMap::new();
        for (priority, percent) in [*area, &country, &world].into_iter().filter_map(|it| peaks.get(it)).flatten() {
            let peak = highest.entry(*priority).or_default();
            *peak = percent.thousandths().max(*peak);
        }
        highest.values().sum::<u32>() > 100_000
    })
}

fn invalid(field: &str, message: impl Into<String>) -> FieldError {
    let message: String = message.into();
    FieldError::new(field, "invalid", message)
}

/// Trims a text; `None` if it is blank.
fn text<'a>(field: &str, value: Option<&'a str>, max_chars: usize) -> Result<Option<&'a str>, FieldError> {
    let Some(value) = value else { return Ok(None) };
    let label = || field.replace('_', " ");
    if value.chars().count() > max_chars {
        return Err(FieldError::new(field, "too_long", format!("more than {max_chars} characters in the {}", label())));
    }
    let value = value.trim();
    if value.contains(char::is_control) {
        return Err(invalid(field, format!("a line break or control character in the {}", label())));
    }
    Ok(Some(value).filter(|value| !value.is_empty()))
}

/// Returns the items that are not blank; none if one is `*`.
fn list<'a>(field: &str, items: &'a [String]) -> Result<Vec<&'a str>, FieldError> {
    if items.len() > MAX_LIST_ITEMS {
        let message = format!("a rate can have at most {MAX_LIST_ITEMS} {}", field.replace('_', " "));
        return Err(FieldError::new(field, "too_long", message));
    }
    let mut filled = Vec::new();
    for item in items {
        filled.extend(text(field, Some(item.as_str()), MAX_PLACE_CHARS)?);
    }
    Ok(if filled.contains(&"*") { Vec::new() } else { filled })
}

fn country(code: Option<&str>) -> Result<Option<&'static Country>, FieldError> {
    let Some(code) = text("country_code", code, MAX_PLACE_CHARS)?.filter(|code| *code != "*") else { return Ok(None) };
    let unknown = || invalid("country_code", format!("`{code}` is not a country; use its ISO 3166-1 code, such as DE"));
    addresses::country(code).map(Some).ok_or_else(unknown)
}

fn region(code: Option<&str>, country: Option<&Country>) -> Result<Option<String>, FieldError> {
    let Some(code) = text("region_code", code, MAX_PLACE_CHARS)?.filter(|code| *code != "*") else { return Ok(None) };
    let country = country.ok_or_else(|| invalid("region_code", format!("the region `{code}` needs a country")))?;
    let unknown = || format!("`{code}` is not a region of {}; use its ISO 3166-2 code or its name", country.name);
    region_key(code, country).map(Some).ok_or_else(|| invalid("region_code", unknown()))
}

/// Checks the VAT category and exemption reason of a tax rate or a zone, and fills in the default category.
pub fn category(
    percent: Percent,
    category: Option<TaxCategory>,
    reason: Option<&str>,
) -> Result<(TaxCategory, Option<String>), FieldError> {
    let category = category.unwrap_or(TaxCategory::of(percent));
    if (category == TaxCategory::Standard) == (percent == Percent::ZERO) {
        return Err(invalid("category", "the standard category needs a rate above 0 %, and all others need 0 %"));
    }
    match (category, text("exemption_reason", reason, MAX_TEXT_CHARS)?) {
        (TaxCategory::Exempt, None) => Err(invalid("exemption_reason", "an exempt rate needs a reason")),
        (TaxCategory::Standard | TaxCategory::Zero, Some(_)) => {
            Err(invalid("exemption_reason", "only the categories exempt and export have a reason"))
        }
        (_, reason) => Ok((category, reason.map(str::to_owned))),
    }
}
