//! Decides whether an order can get a label, and builds the request for it. No I/O.

use std::collections::HashMap;

use addresses::VatArea;
use apps::api::AppDetails;
use apps::protocol::{Address, BuyLabel, Parcel};
use domain::{Currency, LabelId, Language, ProductId, UserId};
use orders_client::ItemQuantity;
use orders_client::fulfillments::CreateFulfillment;
use orders_client::labels::{LabelStatus, OrderToLabel};
use products_client::Product;
use serde_json::json;
use service::Error;
use shop_settings::Shop;
use uuid::Uuid;

use super::contents::{self, Catalogue};
use super::model::{Plan, Stored};
use crate::after_sale::fulfillments::{self, Checks};
use crate::after_sale::sale::Sale;

/// The findings of other services about the labels of a request.
pub struct Facts {
    pub app: AppDetails,
    pub checks: Checks,
    pub sender: Address,
    pub language: Language,
    /// The orders' products and components, as they are sold in each order's currency.
    pub products: HashMap<(Currency, ProductId), Product>,
    pub emails: HashMap<UserId, String>,
}

/// Returns the address of the parcels' location, or else the seller's.
pub fn sender(location: Option<&domain::Address>, shop: &Shop) -> Result<Address, Error> {
    let seller = shop.seller.clone();
    match (location, seller.country_code) {
        (Some(address), _) => Ok(address.into()),
        (None, Some(country_code)) if seller.line1.is_some() && seller.city.is_some() => Ok(Address {
            country_code,
            full_name: Some(shop.name.clone()),
            company: seller.company,
            line1: seller.line1,
            line2: seller.line2,
            city: seller.city,
            region_code: seller.region_code,
            postal_code: seller.postal_code,
            phone: seller.phone,
        }),
        _ => {
            Err(Error::conflict("sender_missing", "labels need a sender; enter the seller's address or the location's"))
        }
    }
}

/// The label that an order gets.
pub enum Intent {
    Buy(Box<(Plan, BuyLabel)>),
    /// An earlier label fits, and only lacks its parcel.
    Reuse(Box<Stored>),
}

/// Plans a label for a sale that has `parcels` fulfilments and the `earlier` labels. Do not save the sale afterwards.
pub fn plan(
    sale: &mut Sale,
    input: OrderToLabel,
    parcels: usize,
    earlier: &[Stored],
    facts: &Facts,
) -> Result<Intent, Error> {
    let OrderToLabel { order_id, items, weight_grams, expected_address_stamp, ship_anyway, service_id } = input;
    if earlier.iter().any(Stored::is_in_progress) {
        return Err(Error::conflict("label_pending", "a label of this order is still being bought or voided"));
    }
    let shipment = CreateFulfillment { items, expected_address_stamp, ..CreateFulfillment::default() };
    let parcel = fulfillments::model::ship(sale, parcels, shipment)?;
    fulfillments::model::check_undisputed(order_id, &facts.checks.disputed)?;
    let (order, test) = (&sale.order, sale.order.test);
    let items =
        Vec::from_iter(parcel.items.iter().map(|it| ItemQuantity { item_id: it.item_id, quantity: it.quantity }));
    let goods = Vec::from_iter(order.items.iter().filter(|it| it.requires_shipping && it.quantity_in(&items) > 0));
    let Some(recipient) = order.delivery_address().filter(|_| !goods.is_empty()).map(Address::from) else {
        return Err(Error::conflict("order_has_no_parcel", "this order is picked up, or has no goods to send"));
    };
    if test != facts.app.test_mode {
        let [of_order, of_app] = if test { ["a test", "real"] } else { ["real", "test"] };
        let message = format!("this order is {of_order}, but {} makes {of_app} labels", facts.app.name);
        return Err(Error::conflict("label_mode_mismatch", message));
    }
    let (address_stamp, amount_to_collect) = (order.address_stamp.clone(), parcel.amount_to_collect);
    let basis = json!([address_stamp, items, amount_to_collect, test]).to_string();
    let fingerprint = Uuid::new_v5(&order_id.uuid(), basis.as_bytes());
    let mut spare = earlier.iter().filter(|it| it.status == LabelStatus::Bought && it.fulfillment_id.is_none());
    let is_restored = |it: &Stored| it.is_restored && it.plan.items == items;
    if let Some(label) = spare.find(|it| is_restored(it) || it.is_unused() && it.plan.fingerprint == fingerprint) {
        let status = LabelStatus::Pending;
        return Ok(Intent::Reuse(Box::new(Stored { status, message: None, needs_attention: false, ..label.clone() })));
    }
    if earlier.iter().any(|it| it.needs_attention && it.fulfillment_id.is_none()) {
        return Err(Error::conflict(
            "label_unused",
            "this order may have a valid label without a parcel; void or dismiss it",
        ));
    }
    let needs_customs = needs_customs(&facts.sender, &recipient);
    let catalogue = Catalogue { products: &facts.products, currency: order.total.currency() };
    let goods = Vec::from_iter(goods.into_iter().map(|line| (line, line.quantity_in(&items))));
    let contents = catalogue.contents(&goods)?;
    // Staff cannot add the data to a line without a product, so the app decides.
    let lacking = contents.iter().find(|(item, is_listed)| *is_listed && !contents::has_customs_data(item));
    if let Some((item, _)) = lacking.filter(|_| needs_customs) {
        let message = format!("{} needs a weight, a tariff code and a country of origin for customs", item.name);
        return Err(Error::conflict("customs_data_missing", message));
    }
    let weight_grams = weight_grams.map_or_else(|| catalogue.weight(&goods), Ok)?;

    let used = earlier.iter().filter(|it| it.plan.fingerprint == fingerprint && it.status != LabelStatus::Failed);
    let method = order.shipping_method.as_ref();
    let key = LabelId(Uuid::new_v5(&fingerprint, used.count().to_string().as_bytes()));
    let parcel = Parcel {
        test,
        order_id,
        order_number: order.number_or_short(),
        language: facts.language,
        shipping_method_id: method.map(|method| method.id),
        shipping_method_name: method.and_then(|method| method.name.clone()),
        shipping_option_id: method.and_then(|method| method.app_option_id.clone()),
        sender: facts.sender.clone(),
        recipient,
        email: facts.emails.get(&order.user_id).filter(|email| email.contains('@')).cloned(),
        weight_grams,
        items: contents.into_iter().map(|(item, _)| item).collect(),
        needs_customs,
        amount_to_collect,
    };
    let request = BuyLabel { key, parcel, service_id, callback_url: None };
    let location_id = facts.checks.origins.of(order_id)?;
    let plan =
        Plan { fingerprint, items, weight_grams, address_stamp, amount_to_collect, location_id, ship_anyway, test };
    Ok(Intent::Buy(Box::new((plan, request))))
}

/// Territories outside the EU's VAT area, such as the Canary Islands, need a declaration even within one country.
fn needs_customs(from: &Address, to: &Address) -> bool {
    let [a, b] = [from, to].map(|it| {
        VatArea::of(&it.country_code, it.postal_code.as_deref(), it.region_code.as_deref(), it.city.as_deref())
    });
    let [from, to] = [from, to].map(|it| match it.country_code.as_str() {
        "LI" => "CH",
        "IM" => "GB",
        country => country,
    });
    match (a, b) {
        (VatArea::Territory(_), _) | (_, VatArea::Territory(_)) => a != b,
        _ => from != to && (a.state_for_goods().is_none() || b.state_for_goods().is_none()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn customs_follow_territories_and_not_countries() {
        let at = |place: &str| {
            let (country, code) = place.split_at(2);
            Address { country_code: country.to_owned(), postal_code: Some(code.to_owned()), ..Address::default() }
        };
        for (from, to) in [("DE10115", "FR75001"), ("US97201", "US10001"), ("CH8001", "LI9490"), ("IED02", "GBBT1 1AA")]
        {
            assert!(!needs_customs(&at(from), &at(to)), "{from} {to}");
        }
        for (from, to) in [("DE10115", "CH8001"), ("ES28001", "ES35001"), ("US97201", "CAK1A"), ("GBSW1A 1AA", "IED02")]
        {
            assert!(needs_customs(&at(from), &at(to)), "{from} {to}");
        }
    }
}
