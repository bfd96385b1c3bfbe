//! Saves shipping zones with their methods. A zone is known by its name, and the merchant's zones keep their countries.

use std::collections::{BTreeMap, HashSet};

use cart_client::shipping::{CreateShippingMethod, ShippingApi, ShippingMethod, ShippingTerms, UpdateShippingMethod};
use cart_client::zones::{SetZone, ZonesApi};
use cart_client::{CartClient, Region};
use events::Currency;
use service::Error;
use service::imports::{Effect, Outcome};
use uuid::Uuid;

use super::model::Zone;
use super::{Run, change, refusing};
use crate::batch::Stop;
use crate::owners::stop;
use crate::remembered::{self, Decision, Fingerprint, Last, decide};
use crate::repository::snapshot::Pass;

const REST: &str = "Rest of the world";

/// A zone of the shop.
struct Stored {
    /// `None` for a country by itself, and for the rest of the world.
    id: Option<Uuid>,
    zone: Zone,
    methods: Vec<ShippingMethod>,
    fingerprint: Fingerprint,
}

impl Run<'_> {
    /// Returns the merchant's zones. Those that are `unreadable` in the source stay.
    pub(super) async fn zones(
        &mut self,
        currency: Currency,
        mut wanted: Vec<Zone>,
        unreadable: &[String],
    ) -> Result<Vec<Zone>, Stop> {
        let stored = self.stored_zones(currency).await.map_err(stop(CartClient::SERVICE))?;
        let (prefix, mut names) = (format!("{}zone ", self.prefix), HashSet::new());
        let key = |name: &str| format!("{prefix}{name}");
        for zone in &mut wanted {
            let name = if zone.countries == [Region::Elsewhere] { REST } else { &zone.name };
            zone.name = name.chars().take(90).collect();
            while !names.insert(zone.name.clone()) {
                zone.name += " 2";
            }
        }
        // Marks a zone while it is being saved, which takes several requests.
        let pending = Fingerprint::of(&())?;
        let (imported, own): (Vec<&Stored>, Vec<_>) = stored.values().partition(|it| {
            self.last.get(&key(&it.zone.name)).is_some_and(|last| [it.fingerprint, pending].contains(&last.in_shop))
        });
        let is_gone = |it: &&Stored| !names.contains(&it.zone.name) && !unreadable.contains(&it.zone.name);
        for gone in Vec::from_iter(imported.into_iter().filter(|it| self.follows_removals && is_gone(it))) {
            if self.pass == Pass::Import {
                self.remove_zone(gone).await.map_err(stop(CartClient::SERVICE))?;
                remembered::forget(&self.imports.database, vec![key(&gone.zone.name)]).await?;
            }
            let outcome =
                Outcome::new(Effect::Changed).with_message("The old shop no longer has it, so it is removed.");
            self.report.setting(&format!("Zone {}", gone.zone.name), outcome, change(shown(&gone.zone), String::new()));
        }
        for mut zone in wanted {
            let (label, current) = (format!("Zone {}", zone.name), stored.get(&zone.name));
            let overlaps = |it: &&&Stored| it.zone.countries.iter().any(|country| zone.countries.contains(country));
            for other in own.iter().filter(overlaps).filter(|it| it.zone.rate.tax_included != zone.rate.tax_included) {
                let verb = if zone.rate.tax_included { "include" } else { "exclude" };
                let reason = format!(
                    "The imported prices {verb} tax. Choose the same in this zone, or customers pay other prices."
                );
                self.report.setting(&format!("Tax in your zone {}", other.zone.name), Outcome::skipped(reason), None);
            }
            let is_taken = |country: &Region| {
                own.iter().any(|it| it.zone.name != zone.name && it.zone.countries.contains(country))
            };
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
                // A zone that was refused in part is still the import's, and the next one tries again.
                let in_source = if outcome.effect == Effect::Refused { pending } else { in_source };
                match self.stored_zones(currency).await.map_err(stop(CartClient::SERVICE))?.get(&zone.name) {
                    Some(now) => {
                        self.remember(vec![(key(&zone.name), Last { in_source, in_shop: now.fingerprint })]).await?
                    }
                    None => remembered::forget(&self.imports.database, vec![key(&zone.name)]).await?,
                }
            }
            self.report.setting(
                &label,
                outcome,
                change(current.map(|it| shown(&it.zone)).unwrap_or_default(), shown(&zone)),
            );
        }
        Ok(own.into_iter().map(|it| it.zone.clone()).collect())
    }

    /// The shop's zones in a currency, by name.
    async fn stored_zones(&self, currency: Currency) -> Result<BTreeMap<String, Stored>, Error> {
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
        for (at, terms) in zone.methods.iter().enumerate() {
            let same = old.iter().position(|it| if at == 0 { it.is_default } else { it.terms.name == terms.name });
            match same.map(|found| old.remove(found)) {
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
        for method in old {
            cart.delete_shipping_method(caller, method.id).await?;
        }
        Ok(())
    }
}

/// The requests that save a method have the fields of its terms.
fn request<T: serde::de::DeserializeOwned>(terms: &ShippingTerms, country: Option<Region>) -> Result<T, Error> {
    let mut fields = serde_json::to_value(terms).map_err(Error::internal)?;
    if let Some(country) = country {
        fields["country_code"] = country.to_string().into();
    }
    json::from_value(fields).map_err(Error::internal)
}

fn codes(countries: &[Region]) -> String {
    match countries {
        [Region::Elsewhere] => REST.to_owned(),
        _ if countries.len() > 30 => format!("{} countries", countries.len()),
        _ => Vec::from_iter(countries.iter().map(Region::to_string)).join(", "),
    }
}

/// A zone as the preview shows it.
fn shown(zone: &Zone) -> String {
    let method = |terms: &ShippingTerms| {
        let mut text = format!("{} {}", terms.name.as_deref().unwrap_or("Shipping"), terms.price);
        text.extend(terms.surcharges.iter().flat_map(|it| it.item_price).map(|price| format!(" + {price} per item")));
        for class in terms.surcharges.iter().flat_map(|it| &it.classes) {
            let per_item = class.item_price.map(|price| format!(" + {price} per item")).unwrap_or_default();
            text +=
                &format!(" + {}{per_item} for {}", class.price, class.shipping_class.as_deref().unwrap_or("no class"));
        }
        text.extend(terms.min_subtotal.map(|minimum| format!(" from {minimum}")));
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
