//! Custom fields: definitions that give metadata keys a type and a label. See ADR 75 in `docs/adr`.

use chrono::{DateTime, Datelike, Days, NaiveDate, Utc};
use domain::{FieldLimits, FieldType, Language, Metadata, MetadataChange, MetadataError, UpdateMetadata};
use graphql::InputObject;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::Error;

use crate::Shop;

/// The kind of object that has a custom field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum FieldOwner {
    /// Products.
    Product,
    /// Customers and their accounts.
    Customer,
    /// Orders and carts.
    Order,
}

/// A day of the week.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum Weekday {
    /// Monday.
    Monday,
    /// Tuesday.
    Tuesday,
    /// Wednesday.
    Wednesday,
    /// Thursday.
    Thursday,
    /// Friday.
    Friday,
    /// Saturday.
    Saturday,
    /// Sunday.
    Sunday,
}

/// Identifies a custom field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct FieldKey {
    /// The kind of object that has the field.
    pub owner: FieldOwner,
    /// The field's metadata key.
    #[schema(max_length = 100)]
    pub key: String,
}

/// A custom field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
pub struct FieldDefinition {
    /// The kind of object that has the field. Each has at most 50 fields.
    pub owner: FieldOwner,
    /// The metadata key that holds the values: 1 to 100 characters.
    #[schema(max_length = 100)]
    pub key: String,
    /// The type of the values.
    #[serde(rename = "type")]
    #[graphql(name = "type")]
    pub kind: FieldType,
    /// The name that people see, in the shop's first language: 1 to 100 characters.
    #[schema(max_length = 100)]
    pub label: String,
    /// Limits of the values.
    #[serde(default)]
    #[graphql(flatten)]
    pub limits: FieldLimits,
    /// Whether the product page shows the public value; for an order, its page, emails and packing slip. In GraphQL,
    /// true by default.
    #[graphql(with = true_by_default)]
    pub visible: bool,
    /// Whether the storefront offers a filter for a product's field.
    #[serde(default)]
    pub filterable: bool,
    /// Whether checkout asks for the value. For orders.
    #[serde(default)]
    pub ask_at_checkout: bool,
    /// Whether checkout needs a value, or a ticked box. Needs `ask_at_checkout`.
    #[serde(default)]
    pub required: bool,
    /// Whether invoices state the value as the buyer's reference. For an order's text, number or choice. The field that
    /// had this role loses it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub buyer_reference: bool,
    /// Up to six weekdays that checkout refuses. For a DATE with `ask_at_checkout`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 6)]
    pub excluded_weekdays: Vec<Weekday>,
    /// The days from today, in the shop's time zone, to the first date that checkout accepts: 0 to 365. For a DATE with
    /// `ask_at_checkout`. Without it, past dates pass too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 365)]
    pub lead_days: Option<u32>,
}

impl FieldDefinition {
    /// Returns a visible field without limits.
    pub fn new(owner: FieldOwner, key: &str, kind: FieldType, label: &str) -> Self {
        let (key, label, limits) = (key.to_owned(), label.to_owned(), FieldLimits::default());
        Self {
            owner,
            key,
            kind,
            label,
            limits,
            visible: true,
            filterable: false,
            ask_at_checkout: false,
            required: false,
            buyer_reference: false,
            excluded_weekdays: Vec::new(),
            lead_days: None,
        }
    }

    /// Checks the definition itself. Returns the name of the invalid part, and the broken rule.
    pub fn check(&self) -> Result<(), (&'static str, &'static str)> {
        for (name, text) in [("key", &self.key), ("label", &self.label)] {
            if text.trim().is_empty() || text.chars().count() > 100 || text.contains(char::is_control) {
                return Err((name, "must be one line of 1 to 100 characters"));
            }
        }
        let can_refer = matches!(self.kind, FieldType::Text | FieldType::Number | FieldType::Choice);
        let is_asked_date = self.kind == FieldType::Date && self.ask_at_checkout;
        if self.filterable && !(self.owner == FieldOwner::Product && self.is_plain()) {
            Err(("filterable", "is only for product fields other than rich text and pages"))
        } else if self.ask_at_checkout && !(self.owner == FieldOwner::Order && self.is_plain()) {
            Err(("ask_at_checkout", "is only for order fields other than rich text and pages"))
        } else if self.required && !self.ask_at_checkout {
            Err(("required", "is only for fields that checkout asks for"))
        } else if self.buyer_reference && !(self.owner == FieldOwner::Order && can_refer) {
            Err(("buyer_reference", "is only for order fields with a text, number or choice"))
        } else if self.excluded_weekdays.len() > if is_asked_date { 6 } else { 0 } {
            Err(("excluded_weekdays", "must have at most six days, and is only for dates that checkout asks for"))
        } else if self.lead_days.is_some_and(|days| days > 365 || !is_asked_date) {
            Err(("lead_days", "must be 0 to 365, and is only for dates that checkout asks for"))
        } else {
            self.limits.check(self.kind)
        }
    }

    /// Returns the first date that checkout accepts, if there is a lead time.
    pub fn earliest_date(&self, shop: &Shop, now: DateTime<Utc>) -> Option<NaiveDate> {
        let first = now.with_timezone(&shop.time_zone).date_naive() + Days::new(self.lead_days?.into());
        first.iter_days().take(7).find(|day| !self.excludes(*day))
    }

    fn excludes(&self, day: NaiveDate) -> bool {
        self.excluded_weekdays.iter().any(|weekday| *weekday as u32 == day.weekday().num_days_from_monday())
    }

    fn is_plain(&self) -> bool {
        !matches!(self.kind, FieldType::RichText | FieldType::Page)
    }

    fn error(&self, field: String, rule: &str) -> MetadataError {
        MetadataError { field, message: format!("{} ({}) {rule}", self.label, self.key) }
    }
}

/// An order's value of a custom field, translated for display.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct OrderField<'a> {
    /// The metadata key.
    pub key: &'a str,
    /// The field's label.
    pub label: &'a str,
    /// The field's type; text if the value does not fit the definition.
    #[serde(rename = "type")]
    pub kind: FieldType,
    /// The stored value.
    pub value: &'a str,
    /// The value, translated if it is a choice.
    pub text: &'a str,
}

impl Shop {
    /// Returns the custom fields of one kind of object.
    pub fn fields_of(&self, owner: FieldOwner) -> impl Iterator<Item = &FieldDefinition> {
        self.fields.iter().filter(move |field| field.owner == owner)
    }

    /// Returns the maximum total length of a cart's or an order's list.
    pub fn order_metadata_limit(&self) -> usize {
        Metadata::order_limit(self.fields_of(FieldOwner::Order).count())
    }

    /// Returns the definition of a metadata key.
    pub fn field(&self, owner: FieldOwner, key: &str) -> Option<&FieldDefinition> {
        self.fields_of(owner).find(|field| field.key == key)
    }

    /// Removes definitions, then adds or replaces others. Errors: 404, 422.
    pub fn change_fields(&mut self, remove: &[FieldKey], define: Vec<FieldDefinition>) -> Result<(), Error> {
        for FieldKey { owner, key } in remove {
            let index = self.fields.iter().position(|field| field.owner == *owner && field.key == *key);
            self.fields
                .remove(index.ok_or_else(|| Error::not_found("field_not_found", "no custom field has this key"))?);
        }
        for new in define {
            new.check().map_err(|(part, rule)| Error::invalid(part, "invalid", rule))?;
            self.fields.iter_mut().for_each(|old| old.buyer_reference &= !new.buyer_reference);
            if let Some(old) = self.fields.iter_mut().find(|old| old.owner == new.owner && old.key == new.key) {
                *old = new;
            } else if self.fields_of(new.owner).count() < Metadata::MAX_ENTRIES {
                self.fields.push(new);
            } else {
                let message = format!("can have at most {} fields", Metadata::MAX_ENTRIES);
                return Err(Error::invalid("owner", "too_many", message));
            }
        }
        Ok(())
    }

    /// Checks the values that differ from `before`. Errors name `field`, the request field that holds the changes.
    pub fn check_fields(
        &self,
        owner: FieldOwner,
        field: &str,
        before: &Metadata,
        changes: &[MetadataChange],
    ) -> Result<(), MetadataError> {
        for (index, MetadataChange { key, value }) in changes.iter().enumerate() {
            if let Some(value) = value.as_deref().filter(|value| before.get(key) != Some(*value))
                && let Some(definition) = self.field(owner, key)
                && let Err(rule) = definition.kind.check(&definition.limits, value)
            {
                return Err(definition.error(format!("{field}[{index}].value"), &rule));
            }
        }
        Ok(())
    }

    /// Like [`Self::check_fields`], for both lists of an object.
    pub fn check_update(
        &self,
        owner: FieldOwner,
        public: &Metadata,
        private: &Metadata,
        update: &UpdateMetadata,
    ) -> Result<(), MetadataError> {
        self.check_fields(owner, "metadata", public, &update.metadata)?;
        self.check_fields(owner, "private_metadata", private, &update.private_metadata)
    }

    /// Checks a cart's public list against the fields that checkout asks for. Only here do a date's weekdays and lead
    /// time apply: staff may agree on any day, and an order's date must stay valid as it comes closer.
    pub fn check_checkout_fields(&self, metadata: &Metadata, now: DateTime<Utc>) -> Result<(), MetadataError> {
        for field in self.fields.iter().filter(|field| field.ask_at_checkout) {
            let value = metadata.get(&field.key).unwrap_or_default();
            if field.required && !field.kind.is_filled(value) {
                return Err(field.error("metadata".to_owned(), "is required"));
            }
            field.kind.check(&field.limits, value).map_err(|rule| field.error("metadata".to_owned(), &rule))?;
            let Ok(day) = value.parse::<NaiveDate>() else { continue };
            if let Some(earliest) = field.earliest_date(self, now).filter(|earliest| day < *earliest) {
                return Err(field.error("metadata".to_owned(), &format!("must be {earliest} or later")));
            } else if field.excludes(day) {
                return Err(field.error("metadata".to_owned(), &day.format("must not be a %A").to_string()));
            }
        }
        Ok(())
    }

    /// Returns the visible fields that are filled in an order's public list.
    pub fn order_fields<'a>(&'a self, language: Option<Language>, metadata: &'a Metadata) -> Vec<OrderField<'a>> {
        let shown = |FieldDefinition { key, kind, label, limits, .. }: &'a FieldDefinition| {
            let value = metadata.get(key).filter(|value| kind.is_filled(value))?;
            let is_open = *kind == FieldType::Choice && limits.choices.is_empty();
            let kind = if is_open || kind.check(limits, value).is_err() { FieldType::Text } else { *kind };
            let text = if kind == FieldType::Choice { self.translate(language, value) } else { value };
            Some(OrderField { key, label: self.translate(language, label), kind, value, text })
        };
        self.fields_of(FieldOwner::Order).filter(|field| field.visible && field.is_plain()).filter_map(shown).collect()
    }
}

fn true_by_default(value: Option<bool>) -> bool {
    value.unwrap_or(true)
}

#[cfg(test)]
mod tests {
    use super::FieldOwner::{Customer, Order};
    use super::*;

    fn day() -> FieldDefinition {
        FieldDefinition::new(Order, "day", FieldType::Date, "Delivery day")
    }

    #[test]
    fn an_older_wrong_value_blocks_no_change_and_is_shown_as_text() {
        let shop = Shop { fields: vec![day()], ..Shop::default() };
        let before = Metadata::from_iter([("day", "soon")]);
        let set = |owner, value: &str| {
            shop.check_fields(
                owner,
                "metadata",
                &before,
                &[MetadataChange::set("a", "b"), MetadataChange::set("day", value)],
            )
        };
        assert!(set(Order, "soon").is_ok() && set(Order, "2027-01-04").is_ok() && set(Customer, "later").is_ok());
        assert_eq!(set(Order, "later").unwrap_err().field, "metadata[1].value");
        assert_eq!(shop.order_fields(None, &before)[0].kind, FieldType::Text);
    }

    #[test]
    fn a_required_box_must_be_ticked() {
        let field = FieldDefinition { kind: FieldType::Boolean, ask_at_checkout: true, required: true, ..day() };
        let shop = Shop { fields: vec![field], ..Shop::default() };
        let passes =
            |value: &str| shop.check_checkout_fields(&Metadata::from_iter([("day", value)]), Utc::now()).is_ok();
        assert_eq!(["true", "false", " ", "yes"].map(passes), [true, false, false, false]);
    }

    #[test]
    fn checkout_refuses_a_date_within_the_lead_time_or_on_an_excluded_weekday() {
        let excluded_weekdays = vec![Weekday::Saturday, Weekday::Sunday];
        let field = FieldDefinition { ask_at_checkout: true, lead_days: Some(2), excluded_weekdays, ..day() };
        let shop = Shop { fields: vec![field], time_zone: chrono_tz::Europe::Berlin, ..Shop::default() };
        let refusal = |now: &str, day: &str| {
            let checked = shop.check_checkout_fields(&Metadata::from_iter([("day", day)]), now.parse().unwrap());
            checked.err().map(|error| error.message.replace("Delivery day (day) ", ""))
        };
        let (wednesday, thursday_in_berlin) = ("2027-01-06T22:59:00Z", "2027-01-06T23:00:00Z");
        assert_eq!(refusal(wednesday, "2027-01-08"), None);
        assert_eq!(refusal(wednesday, ""), None);
        assert_eq!(refusal(wednesday, "2027-01-07").unwrap(), "must be 2027-01-08 or later");
        assert_eq!(refusal(thursday_in_berlin, "2027-01-08").unwrap(), "must be 2027-01-11 or later");
        assert_eq!(refusal(wednesday, "2027-01-17").unwrap(), "must not be a Sunday");
        let by_staff = [MetadataChange::set("day", "2020-01-05")];
        assert!(shop.check_fields(Order, "metadata", &Metadata::default(), &by_staff).is_ok());
    }

    #[test]
    fn a_definition_is_replaced_in_place_and_an_invalid_one_is_refused() {
        let mut shop = Shop::default();
        let numbered = |n: usize| FieldDefinition { key: n.to_string(), ..day() };
        shop.change_fields(&[], (0..50).map(numbered).collect()).unwrap();
        shop.change_fields(&[], vec![FieldDefinition { visible: false, ..numbered(3) }]).unwrap();
        assert!(!shop.fields[3].visible);
        let reference = |n| FieldDefinition { kind: FieldType::Text, buyer_reference: true, ..numbered(n) };
        shop.change_fields(&[], vec![reference(1), reference(2), numbered(4)]).unwrap();
        assert_eq!(Vec::from_iter(shop.fields.iter().filter(|it| it.buyer_reference)), [&reference(2)]);
        for (field, part) in [
            (day(), "owner"),
            (FieldDefinition { label: " ".to_owned(), ..day() }, "label"),
            (FieldDefinition { filterable: true, ..day() }, "filterable"),
            (FieldDefinition { required: true, ..day() }, "required"),
            (FieldDefinition { lead_days: Some(1), ..day() }, "lead_days"),
            (FieldDefinition { ask_at_checkout: true, lead_days: Some(366), ..day() }, "lead_days"),
            (FieldDefinition { excluded_weekdays: vec![Weekday::Monday], ..day() }, "excluded_weekdays"),
            (FieldDefinition { buyer_reference: true, ..day() }, "buyer_reference"),
            (FieldDefinition { ask_at_checkout: true, kind: FieldType::RichText, ..day() }, "ask_at_checkout"),
        ] {
            assert_eq!(shop.change_fields(&[], vec![field]).unwrap_err().fields[0].field, part);
        }
    }
}
