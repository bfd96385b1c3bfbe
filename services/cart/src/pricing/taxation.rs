//! The tax on a sale to one place: the merchant's rates, under the EU's rules on where VAT is owed. No I/O.
//!
//! Articles are those of the VAT Directive, 2006/112/EC.

use addresses::{NORTHERN_IRELAND, VatArea};
use cart_client::Region;
use cart_client::taxes::Place;
use domain::{AppliedRate, Percent, ReverseCharge, TaxCategory, TaxRegion, VatIdCheck};
use shop_settings::{Shop, VatId};

use super::shipping::tariff::{Tariff, seller_address, seller_place};
use super::shipping::zones::Zone;
use super::taxes::{Extent, LineRates, TaxTable, region_of};

/// The United Kingdom's standard VAT rate, in thousandths of a percent.
const UK_VAT_THOUSANDTHS: u32 = 20_000;

/// The rates for one kind of supply to one place.
#[derive(Clone)]
pub struct Taxation<'a> {
    taxes: &'a TaxTable,
    zone: &'a Zone,
    place: Place,
    /// The rate where no tax rate matches.
    percent: Percent,
    /// Places whose rates come first, if the merchant has set any of at most this extent.
    explicit: Vec<(Place, Extent)>,
    /// Lower rates that replace those of the mainland, in percent.
    island_rates: Option<[(u32, u32); 3]>,
    rule: Rule,
    /// Set if the buyer accounts for the VAT. The rates are still a consumer's, which the prices may include.
    pub reverse_charge: Option<ReverseCharge>,
    /// The place to which the tax is owed, unless it is the place of the sale.
    pub owed_to: Option<TaxRegion>,
}

#[derive(Clone, Copy, PartialEq)]
enum Rule {
    Destination,
    /// Article 146.
    Export,
    /// The seller's rates below the threshold of Article 59c.
    Home,
}

impl<'a> Taxation<'a> {
    /// Returns the tax on goods that are shipped to a place of this zone.
    pub fn shipped(tariff: Tariff<'a>, zone: &'a Zone, to: &Place, buyer: Option<&VatIdCheck>) -> Taxation<'a> {
        let (origin, area) = (tariff.shop.seller.vat_area(), to.vat_area());
        let mut taxation = Taxation::at(tariff, zone, to);
        // Article 138 does not require that the goods go to the state that issued the ID.
        let is_business = foreign_business(tariff.shop, buyer, area).is_some();
        match origin {
            VatArea::Territory(_) if is_business => return Taxation { rule: Rule::Export, ..taxation },
            VatArea::State(_) if area == VatArea::NorthernIreland => taxation.enter_northern_ireland(tariff),
            _ => {}
        }
        taxation.reverse_charge = is_business.then_some(ReverseCharge::Goods);
        match (origin.state_for_goods(), area.state_for_goods()) {
            (Some(from), Some(to)) if from != to => taxation.across_border(tariff),
            _ => taxation,
        }
    }

    /// Returns the tax on products that are not shipped, for a buyer at a place of this zone.
    pub fn unshipped(tariff: Tariff<'a>, zone: &'a Zone, to: &Place, buyer: Option<&VatIdCheck>) -> Taxation<'a> {
        let taxation = Taxation::at(tariff, zone, to).for_services(tariff.shop, to, buyer);
        match (tariff.shop.seller.vat_area(), to.vat_area()) {
            (VatArea::State(from), VatArea::State(to)) if from != to => taxation.across_border(tariff),
            _ => taxation,
        }
    }

    /// Like [`Taxation::unshipped`], also in a country without a zone. `None` if tax is due there at an unknown rate.
    pub fn billed(tariff: Tariff<'a>, to: &Place, buyer: Option<&VatIdCheck>) -> Option<Taxation<'a>> {
        let country = to.country_code;
        if let Some(zone) = tariff.zone(country) {
            return Some(Taxation::unshipped(tariff, zone, to, buyer));
        }
        // A zone in another currency shows that the merchant has terms for the country.
        let mut served = tariff.zones.iter().map(|zone| zone.destination.country_code);
        if country == Region::Elsewhere || served.any(|it| it == country || it == Region::Elsewhere) {
            return None;
        }
        let mut taxation = Taxation::unshipped(tariff, tariff.main_zone()?, to, buyer);
        if tariff.has_tax_app || taxation.rule != Rule::Destination || taxation.reverse_charge.is_some() {
            return Some(taxation);
        }
        taxation.percent = Percent::ZERO;
        if tariff.taxes.rates_within(to, None, Extent::Country).is_some() {
            return Some(taxation);
        }
        // The EU and the United Kingdom tax a foreign seller's digital services from the first sale.
        let is_due = to.vat_area().state_for_goods().is_some()
            || country == Region::GB
            || seller_place(tariff.shop).is_some_and(|seller| seller.country_code == country);
        taxation.explicit.push((to.clone(), Extent::Country));
        (!is_due).then_some(Taxation { rule: Rule::Export, ..taxation })
    }

    /// Returns the country to which the tax on a sale at `place` is owed, with the region if it can have its own taxes.
    pub fn region(&self, place: &Place) -> TaxRegion {
        self.owed_to.clone().unwrap_or_else(|| {
            let country_code = place.country_code.to_string();
            let is_local = place.vat_area().state_for_goods().is_none() || self.taxes.has_regions(&country_code);
            TaxRegion { country_code, region_code: region_of(place).filter(|_| is_local) }
        })
    }

    /// Returns the tax on a sale that happens at a place of this zone.
    pub fn at(tariff: Tariff<'a>, zone: &'a Zone, place: &Place) -> Taxation<'a> {
        let mut taxation = Taxation::of_zone(tariff, zone, place);
        match place.vat_area() {
            area @ VatArea::Territory(code) => {
                taxation.explicit.push((place.clone(), Extent::Local));
                if area != tariff.shop.seller.vat_area() {
                    taxation.rule = Rule::Export;
                }
                if let Ok(country_code) = code.parse::<Region>() {
                    taxation.enter_territory(tariff, Place { country_code, ..place.clone() });
                }
            }
            _ if place.country_code == Region::MC => {
                taxation.owed_to = Some(TaxRegion { country_code: Region::FR.to_string(), region_code: None });
                if tariff.zone(Region::FR).is_some_and(|it| it.destination.rate.tax_percent == taxation.percent) {
                    taxation.explicit.push((place.clone(), Extent::Country));
                    taxation.place.country_code = Region::FR;
                }
            }
            // Within Portugal, the rates are those of the place from which the goods leave.
            _ if tariff.shop.seller.country_code.as_deref() == Some("PT") => {}
            _ => {
                let Place { country_code, postal_code, region_code, .. } = place;
                taxation.island_rates =
                    addresses::island_rates(&country_code.to_string(), postal_code.as_deref(), region_code.as_deref());
            }
        }
        taxation
    }

    /// Returns the merchant's rates for a place of this zone, without the EU's rules.
    pub fn of_zone(tariff: Tariff<'a>, zone: &'a Zone, place: &Place) -> Taxation<'a> {
        Taxation {
            taxes: tariff.taxes,
            zone,
            place: place.clone(),
            percent: zone.destination.rate.tax_percent,
            explicit: Vec::new(),
            island_rates: None,
            rule: Rule::Destination,
            reverse_charge: None,
            owed_to: None,
        }
    }

    /// Applies Articles 44 and 196 for a buyer with this address. They do not extend to Northern Ireland.
    pub fn for_services(self, shop: &Shop, address: &Place, buyer: Option<&VatIdCheck>) -> Taxation<'a> {
        let area = address.vat_area();
        let business = foreign_business(shop, buyer, area)
            .filter(|id| id.country() != NORTHERN_IRELAND && area != VatArea::NorthernIreland);
        Taxation { reverse_charge: business.and(Some(ReverseCharge::Services)), ..self }
    }

    /// Returns the tax that catalogue prices include, if the shop replaces it with the buyer's.
    pub fn replaced(tariff: Tariff<'a>) -> Option<Taxation<'a>> {
        at_home(tariff, &seller_address(tariff.shop.same_net_prices.then_some(tariff.shop)?)?)
    }

    /// Returns the rate that the prices of a tax class include, with the tax app's in place of the table's.
    pub fn included_percent(&self, class: Option<&str>, of_app: Option<LineRates>) -> Percent {
        if self.zone.destination.rate.tax_included { self.rates_with(class, of_app).0.percent } else { Percent::ZERO }
    }

    /// Returns the rate of shipping, if its `zone` gives it a tax class.
    pub fn fixed_shipping_rate(&self, zone: &Zone) -> Option<AppliedRate> {
        let (goods, shipping) = self.rates(Some(zone.destination.rate.shipping_tax_class.as_deref()?));
        Some(shipping.unwrap_or(goods))
    }

    /// Returns the seller's place, if its rates apply instead of the buyer's.
    pub fn home(self) -> Option<Place> {
        (self.rule == Rule::Home).then_some(self.place)
    }

    /// Returns the rates of a tax class.
    pub fn rates(&self, class: Option<&str>) -> LineRates {
        self.rates_with(class, None)
    }

    /// Like [`Taxation::rates`], with the tax app's rates in place of the table's.
    pub fn rates_with(&self, class: Option<&str>, of_app: Option<LineRates>) -> LineRates {
        let explicit = self.explicit.iter().find_map(|(place, extent)| self.taxes.rates_within(place, class, *extent));
        let is_export = self.rule == Rule::Export && explicit.is_none();
        let (goods, shipping) = of_app.or(explicit).unwrap_or_else(|| self.table_rates(class));
        let stated = |rate| AppliedRate { home_vat: self.rule == Rule::Home, ..self.zone.explain(rate) };
        let goods = stated(goods);
        match goods.category {
            TaxCategory::Standard | TaxCategory::Zero if is_export => {
                (AppliedRate { category: TaxCategory::Export, ..AppliedRate::plain(Percent::ZERO) }, None)
            }
            _ => (goods, shipping.map(stated)),
        }
    }

    /// The merchant's own rate for an island wins.
    fn table_rates(&self, class: Option<&str>) -> LineRates {
        let (goods, shipping) = self.taxes.rates(&self.place, class, self.percent);
        let has_own = || self.taxes.rates_within(&self.place, class, Extent::Local).is_some();
        let Some(rates) = self.island_rates.filter(|_| !has_own()) else { return (goods, shipping) };
        let lowered = |rate: AppliedRate| {
            let percents =
                rates.map(|(mainland, island)| [mainland, island].map(|it| Percent::from_thousandths(it * 1000)));
            match percents.into_iter().find(|[mainland, _]| *mainland == Some(rate.percent)) {
                // A name such as "IVA 23" would now be wrong.
                Some([_, Some(percent)]) => {
                    let name = rate.name.filter(|name| !name.contains(|c: char| c.is_ascii_digit()));
                    AppliedRate { name, ..AppliedRate::plain(percent) }
                }
                _ => rate,
            }
        };
        (lowered(goods), shipping.map(lowered))
    }

    /// A territory with a country code can have rates and a zone of its own.
    fn enter_territory(&mut self, tariff: Tariff<'a>, place: Place) {
        let is_explicit = |zone: &&Zone| {
            let own = &zone.destination;
            own.country_code == place.country_code
                && (own.rate.tax_percent != Percent::ZERO || own.rate.tax_category.is_some())
        };
        match tariff.zone(place.country_code).filter(is_explicit) {
            Some(zone) => *self = Taxation::of_zone(tariff, zone, &place),
            None => self.explicit.push((place, Extent::Country)),
        }
    }

    /// Goods for Northern Ireland stay in the VAT area, though the zone of the United Kingdom is one of exports.
    fn enter_northern_ireland(&mut self, tariff: Tariff<'a>) {
        self.owed_to = Some(TaxRegion { country_code: Region::GB.to_string(), region_code: Some("NIR".to_owned()) });
        let exports = self.percent == Percent::ZERO
            && matches!(self.zone.destination.rate.tax_category, None | Some(TaxCategory::Export));
        if let Some(home) = home(tariff).filter(|home| exports && home.rates(None).0.percent != Percent::ZERO) {
            // Unlike the zone of exports, the home zone leaves zero-rated goods their category.
            self.zone = home.zone;
            self.percent = Percent::from_thousandths(UK_VAT_THOUSANDTHS).expect("below 100 %");
        }
    }

    /// Takes the seller's rates for a sale to another member state, if the shop charges those.
    fn across_border(self, tariff: Tariff<'a>) -> Taxation<'a> {
        let Some(home) = tariff.shop.home_vat.then_some(tariff).and_then(home) else { return self };
        let state = TaxRegion { country_code: home.place.country_code.to_string(), region_code: None };
        let owed_to = if self.reverse_charge.is_some() { self.owed_to } else { home.owed_to.clone().or(Some(state)) };
        Taxation { rule: Rule::Home, reverse_charge: self.reverse_charge, owed_to, ..home }
    }
}

/// Returns the tax at the seller's address; `None` if no zone gives a rate for it.
fn home(tariff: Tariff<'_>) -> Option<Taxation<'_>> {
    at_home(tariff, &seller_place(tariff.shop)?)
}

fn at_home<'a>(tariff: Tariff<'a>, place: &Place) -> Option<Taxation<'a>> {
    let zone = Zone::serving_in(tariff.zones, place.country_code, &[tariff.shop.currency, tariff.currency])?;
    (zone.destination.rate.tax_category != Some(TaxCategory::Export)).then(|| Taxation::at(tariff, zone, place))
}

/// Returns a verified VAT ID, if both it and the place belong to member states other than the seller's.
fn foreign_business(shop: &Shop, check: Option<&VatIdCheck>, area: VatArea) -> Option<VatId> {
    let (buyer, seller) = (VatId::parse(&check.filter(|check| check.verified)?.vat_id)?, VatId::of_seller(shop)?);
    let is_abroad = |state: &str| state != seller.country() && Some(state) != shop.seller.vat_area().state_for_goods();
    (is_abroad(buyer.country()) && is_abroad(area.state_for_goods()?)).then_some(buyer)
}
