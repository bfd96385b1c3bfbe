//! Saves shipping zones with their methods. A zone is known by its name, and the merchant's zones keep their countries.

use std::collections::{BTreeMap, HashSet};

use cart_client::shipping::{CreateShippingMethod, ShippingApi, ShippingMethod, ShippingTerms, UpdateShippingMethod};
use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{CartClient, Region};
use domain::Currency;
use service::Error;
use service::imports::{Effect, Outcome};
use uuid::Uuid;

use super::model::{REST_OF_WORLD, Zone, stored_name};
use super::{Run, change, refusing};
use crate::batch::Stop;
use crate::owners::stop;
use crate::remembered::{self, Decision, Fingerprint, Last, decide};
use crate::repository::snapshot::Pass;

/// Leaves room for the number of a name that repeats.
const NAME_CHARS: usize = 90;

/// A zone of the shop.
pub(super) struct Stored {
    /// `None` for a country by itself, and for the rest of the world.
    id: Option<Uuid>,
    zone: Zone,
    methods: Vec<ShippingMethod>,
    fingerprint: Fingerprint,
}

impl Run<'_> {
    /// The zones that the merchant has created or changed.
    pub(super) fn own_zones(&self, stored: &BTreeMap<String, Stored>) -> Result<Vec<Zone>, Error> {
        let pending = pending()?;
        let is_own = |it: &&Stored| {
            let last = self.last.get(&zone_key(&self.prefix, &it.zone.name));
            last.is_none_or(|last| ![it.fingerprint, pending].contains(&last.in_shop))
        };
        Ok(stored.values().filter(is_own).map(|it| it.zone.clone()).collect())
    }

    /// The merchant's `own` zones stay, as do those that are `unreadable` in the source.
    pub(super) async fn zones(
        &mut self,
        currency: Currency,
        stored: &BTreeMap<String, Stored>,
        own: &[Zone],
        wanted: Vec<Zone>,
        unreadable: &[String],
    ) -> Result<(), Stop> {
        let (prefix, pending) = (self.prefix.clone(), pending()?);
        let key = |name: &str| zone_key(&prefix, name);
        let staying = Vec::from_iter(own.iter().chain(&wanted).map(|zone| &zone.name).chain(unreadable));
        for gone in Vec::from_iter(stored.values().filter(|it| !self.is_proposal && !staying.contains(&&it.zone.name)))
        {
            if self.pass == Pass::Import {
                self.remove_zone(gone).await.map_err(stop(CartClient::SERVICE))?;
                remembered::forget(&self.imports.database, vec![key(&gone.zone.name)]).await?;
            }
            let outcome =
                Outcome::new(Effect::Changed).with_message("The old shop no longer has it, so it is removed.");
            self.report.setting(&gone.zone.label(), outcome, change(shown(&gone.zone), String::new()));
        }
        for mut zone in wanted {
            let (label, current) = (zone.label(), stored.get(&zone.name));
            if current.is_some() && unreadable.contains(&zone.name) {
                continue;
            }
            let overlaps = |it: &&Zone| it.countries.iter().any(|country| zone.countries.contains(country));
            for other in own.iter().filter(overlaps).filter(|it| it.rate.tax_included != zone.rate.tax_included) {
                let verb = if zone.rate.tax_included { "include" } else { "exclude" };
                let reason = format!(
                    "The imported prices {verb} tax. Choose the same in this zone, or customers pay other prices."
                );
                self.report.setting(&format!("Tax in your zone {}", other.name), Outcome::skipped(reason), None);
            }
            let is_taken =
                |country: &Region| own.iter().any(|it| it.name != zone.name && it.countries.contains(country));
            let (taken, free): (Vec<Region>, _) = zone.countries.iter().partition(|country| is_taken(country));
            if !taken.is_empty() {
                let outcome = Outcome::skipped("The zones that were set in Prost are kept.");
                self.report.setting(&format!("{label} for {}", codes(&taken)), outcome, None);
            }
            zone.countries = free;
            if zone.countries.is_empty() {
                continue;
            }
            let in_source = Fingerprint::of(&zone)?;
            let decision = match self.last.get(&key(&zone.name)) {
                Some(last) if last.in_shop == pending => Decision::Change,
                last => decide(in_source, last, current.map(|it| it.fingerprint)),
            };
            let mut outcome = decision.outcome();
            if self.pass == Pass::Import && decision.is_remembered() {
                if decision != Decision::Adopt {
                    self.remember(vec![(key(&zone.name), Last { in_source: pending, in_shop: pending })]).await?;
                    refusing(self.save_zone(currency, &zone).await, &mut outcome)?;
                }
                // The next import tries a refused zone again.
                let in_source = if outcome.effect == Effect::Refused { pending } else { in_source };
                match self.stored_zones(currency).await.map_err(stop(CartClient::SERVICE))?.get(&zone.name) {
                    Some(now) => {
                        self.remember(vec![(key(&zone.name), Last { in_source, in_shop: now.fingerprint })]).await?
                    }
                    None => remembered::forget(&self.imports.database, vec![key(&zone.name)]).await?,
                }
            }
            let before = current.map(|it| shown(&it.zone)).unwrap_or_default();
            self.report_with_evidence(&label, outcome, before, shown(&zone));
        }
        Ok(())
    }

    /// The shop's zones in a currency, by name.
    pub(super) async fn stored_zones(&self, currency: Currency) -> Result<BTreeMap<String, Stored>, Error> {
        let (cart, mut zones) = (&self.owners.cart, Vec::<(Option<Uuid>, Zone)>::new());
        let (destinations, all_methods) =
            (cart.destinations(&self.caller).await?, cart.shipping_methods(&self.caller).await?);
        for it in destinations.into_iter().filter(|it| it.rate.shipping.currency() == currency) {
            match zones.iter_mut().find(|(id, _)| id.is_some() && *id == it.zone_id) {
                Some((_, zone)) => zone.countries.push(it.country_code),
                None => {
                    let name = it.zone_name.unwrap_or_else(|| codes(&[it.country_code]));
                    let is_taken = zones.iter().any(|(_, zone)| zone.name == name);
                    let name = if is_taken { format!("{name} ({})", it.country_code) } else { name };
                    zones.push((
                        it.zone_id,
                        Zone { name, countries: vec![it.country_code], rate: it.rate, methods: Vec::new() },
                    ));
                }
            }
        }
        let stored = |(id, mut zone): (Option<Uuid>, Zone)| {
            let is_own =
                |it: &&ShippingMethod| it.country_code == zone.countries[0] && it.terms.price.currency() == currency;
            let methods: Vec<ShippingMethod> = all_methods.iter().filter(is_own).cloned().collect();
            zone.methods = methods.iter().map(|method| method.terms.clone()).collect();
            Ok((zone.name.clone(), Stored { id, fingerprint: Fingerprint::of(&zone)?, zone, methods }))
        };
        zones.into_iter().map(stored).collect()
    }

    async fn remove_zone(&self, Stored { id, zone, .. }: &Stored) -> Result<(), Error> {
        match *id {
            Some(id) => self.owners.cart.remove_zone(&self.caller, id).await,
            None => {
                self.owners
                    .cart
                    .remove_destination(&self.caller, zone.countries[0], zone.rate.shipping.currency())
                    .await
            }
        }
    }

    /// Methods that keep their names keep their ids, and so their translations.
    async fn save_zone(&self, currency: Currency, zone: &Zone) -> Result<(), Error> {
        let (cart, caller, rate) = (&self.owners.cart, &self.caller, zone.rate.clone());
        if zone.countries == [Region::Elsewhere] {
            cart.set_destination(caller, Region::Elsewhere, rate).await?;
        } else {
            let zone_id = self.stored_zones(currency).await?.get(&zone.name).and_then(|it| it.id);
            let (name, country_codes) = (Some(zone.name.clone()), zone.countries.clone());
            cart.set_zone(
                caller,
                SetZone { zone_id, name, country_codes, rate, tax_percents: Vec::new(), rejoin: true },
            )
            .await?;
        }
        let mut old = self.stored_zones(currency).await?.remove(&zone.name).map(|it| it.methods).unwrap_or_default();
        let same = Vec::from_iter(zone.methods.iter().enumerate().map(|(at, terms)| {
            let found = old.iter().position(|it| if at == 0 { it.is_default } else { it.terms.name == terms.name });
            found.map(|found| old.remove(found))
        }));
        // The old and new methods together could be too many.
        for method in old {
            cart.delete_shipping_method(caller, method.id).await?;
        }
        for (terms, same) in zone.methods.iter().zip(same) {
            match same {
                Some(method) => {
                    let changes =
                        UpdateShippingMethod { surcharges: Some(terms.surcharges.clone()), ..request(terms, None)? };
                    cart.update_shipping_method(caller, method.id, changes).await?
                }
                None => {
                    cart.create_shipping_method(
                        caller,
                        request::<CreateShippingMethod>(terms, Some(zone.countries[0]))?,
                    )
                    .await?
                }
            };
        }
        Ok(())
    }
}

/// Gives each zone a name of its own, as cart will store it.
pub(super) fn give_names(zones: &mut [Zone]) {
    let mut names = HashSet::new();
    for zone in zones {
        let name = if zone.countries == [Region::Elsewhere] { REST_OF_WORLD } else { &zone.name };
        zone.name = stored_name(name, NAME_CHARS);
        if zone.name.is_empty() {
            zone.name = stored_name(&codes(&zone.countries), NAME_CHARS);
        }
        while !names.insert(zone.name.clone()) {
            zone.name += " 2";
        }
    }
}

fn zone_key(prefix: &str, name: &str) -> String {
    format!("{prefix}zone {name}")
}

/// Marks a zone while it is being saved, which takes several requests.
fn pending() -> Result<Fingerprint, Error> {
    Fingerprint::of(&())
}

/// The requests that save a method have the fields of its terms.
fn request<T: serde::de::DeserializeOwned>(terms: &ShippingTerms, country: Option<Region>) -> Result<T, Error> {
    let mut fields = serde_json::to_value(terms).map_err(Error::internal)?;
    if let Some(country) = country {
        fields["country_code"] = country.to_string().into();
    }
    // The terms leave out an empty list, which an update would then keep.
    for list in ["regions", "excluded_regions", "postal_codes", "excluded_postal_codes"] {
        fields[list] = fields[list].as_array().cloned().unwrap_or_default().into();
    }
    json::from_value(fields).map_err(Error::internal)
}

fn codes(countries: &[Region]) -> String {
    match countries {
        [Region::Elsewhere] => REST_OF_WORLD.to_owned(),
        _ if countries.len() > 30 => format!("{} countries", countries.len()),
        _ => Vec::from_iter(countries.iter().map(Region::to_string)).join(", "),
    }
}

/// A zone as the preview shows it.
pub(super) fn shown(zone: &Zone) -> String {
    let places = |word: &str, lists: [&Vec<String>; 2]| {
        let all = Vec::from_iter(lists.into_iter().flatten().map(String::as_str));
        let more = if all.len() > 10 { " …" } else { "" };
        (!all.is_empty()).then(|| format!(" ({word} {}{more})", all[..all.len().min(10)].join(", ")))
    };
    let method = |terms: &ShippingTerms| {
        let limit = terms.surcharges.as_ref().filter(|it| it.listed_classes_only);
        if limit.is_some_and(|it| it.classes.is_empty()) {
            return "No delivery".to_owned();
        }
        let mut text = format!("{} {}", terms.name.as_deref().unwrap_or("Shipping"), terms.price);
        text.extend(terms.surcharges.iter().flat_map(|it| it.item_price).map(|price| format!(" + {price} per item")));
        for class in terms.surcharges.iter().flat_map(|it| &it.classes) {
            let per_item = class.item_price.map(|price| format!(" + {price} per item")).unwrap_or_default();
            text +=
                &format!(" + {}{per_item} for {}", class.price, class.shipping_class.as_deref().unwrap_or("no class"));
        }
        text.extend(terms.pickup.then_some(" (pickup)"));
        text.extend(limit.map(|_| ", only with these classes"));
        text.extend(places("only", [&terms.regions, &terms.postal_codes]));
        text.extend(places("except", [&terms.excluded_regions, &terms.excluded_postal_codes]));
        text.extend(terms.min_subtotal.map(|minimum| format!(" from {minimum}")));
        text.extend(terms.max_subtotal.map(|maximum| format!(" up to {maximum}")));
        text.extend(terms.free_from.map(|minimum| format!(", free over {minimum}")));
        text
    };
    let tax = match (zone.rate.tax_included, zone.rate.shipping_excludes_tax) {
        (true, Some(true)) => "Prices include tax, and shipping does not",
        (true, _) => "Prices include tax",
        (false, _) => "Tax is added",
    };
    format!("{}: {}. {tax}", codes(&zone.countries), Vec::from_iter(zone.methods.iter().map(method)).join("; "))
}
