//! The request for an edit, its preview and its email. No I/O.

use std::collections::{BTreeSet, HashMap};

use cart_client::MAX_QUANTITY;
use cart_client::order_edits::{EditPrices, VariantPrice};
use domain::{Money, OrderEditId, OrderId, ProductId, RefundDestination, SoldBundle, UserId};
use mail::Mail;
use orders_client::Order;
use orders_client::edits::{AddedItem, EditOrder, OrderEditLine, OrderEditPreview};
use pricing::refunds::Share;
use products_client::order_stock::AddedUnits;
use products_client::stockroom::ProductQuantity;
use serde_json::json;
use service::{Error, validate};
use shop_settings::Shop;

use super::discounts::AppShare;
use super::price::{Origin, Origins, Pricing, Stored};
use super::shipping::ShippingChange;
use crate::after_sale::sale::{AddedLine, Addition, PaymentView, Refund, RefundOptions, RefundPart, Removal, Sale};
use crate::record::occasions::{self, Occasion};

/// An edit, with everything that it needs from other services.
pub struct Plan {
    pub id: OrderEditId,
    pub order_id: OrderId,
    pub admin: UserId,
    pub input: EditOrder,
    pub view: PaymentView,
    pub prices: EditPrices,
    /// [`EditPrices::lines`], by the units that they are for.
    pub own_prices: HashMap<Origin, VariantPrice>,
    /// Whether the tax rates in `prices` are an app's.
    pub taxed_by_app: bool,
    pub app_shares: Vec<AppShare>,
    pub shipping: ShippingChange,
    /// The [`revision`] that it was made for.
    pub revision: usize,
    /// The stock to take.
    pub units: Vec<AddedUnits>,
    /// The unshipped units that go back into stock.
    pub removed: Vec<ProductQuantity>,
    /// The order's bundles, once the stock is taken.
    pub bundles: Vec<SoldBundle>,
}

/// Rejects a request that is invalid for any order.
pub fn check(input: &EditOrder) -> Result<(), Error> {
    validate(input)?;
    if input.return_id.is_some() && !input.remove.is_empty() {
        return Err(Error::invalid("remove", "invalid", "cannot be combined with a return"));
    }
    let changes_shipping = input.return_id.is_none() && input.shipping_change.is_some_and(|it| !it.is_zero());
    if input.add.is_empty() && input.remove.is_empty() && !changes_shipping {
        return Err(Error::invalid("add", "missing", "name at least one item to add or remove"));
    }
    if input.add.iter().any(|item| units_of(&input.add, item.product_id) > MAX_QUANTITY.unsigned_abs()) {
        return Err(Error::invalid("add", "too_many", format!("add at most {MAX_QUANTITY} units of one product")));
    }
    Ok(())
}

/// Returns a number that every edit of the sale raises.
pub fn revision(sale: &Sale) -> usize {
    sale.lines.len() + sale.shipping_edits.len() + sale.refunds.iter().filter(|it| it.edit_id.is_some()).count()
}

fn units_of(add: &[AddedItem], product_id: ProductId) -> u32 {
    add.iter().filter(|item| item.product_id == product_id).map(|item| item.quantity).sum()
}

/// Sums the added units per variant.
pub fn added_units(order: &Order, add: &[AddedItem]) -> Vec<AddedUnits> {
    let units = |product_id: ProductId| {
        let earlier = order.items.iter().filter(|item| item.product_id == product_id);
        AddedUnits {
            product_id,
            quantity: units_of(add, product_id),
            ordered_before: earlier.map(|item| item.quantity).sum(),
        }
    };
    BTreeSet::from_iter(add.iter().map(|item| item.product_id)).into_iter().map(units).collect()
}

/// Brings a sale up to date, checks that it allows the removal, and returns the credit for the removed units.
pub fn credit(sale: &mut Sale, view: &PaymentView, removal: &Removal, admin: UserId) -> Result<Vec<RefundPart>, Error> {
    sale.require_editable(removal)?;
    sale.sync(view);
    sale.credit_for(removal, admin).map_err(|error| renamed(error, "remove"))
}

impl Plan {
    /// Prices the added units, and adds the further shipping cost. `None` if there is neither.
    pub fn addition(&self, order: &Order, stored: &Stored, credit: &[RefundPart]) -> Result<Option<Addition>, Error> {
        let (add, shipping) = (&self.input.add, self.shipping.added.clone());
        if add.is_empty() && shipping.is_empty() {
            return Ok(None);
        }
        Ok(Some(Addition { shipping, ..self.pricing(order, stored).addition(add, credit)?.0 }))
    }

    /// Edits a copy of a sale, without a change in shipping. Also returns the added lines and their origins.
    pub fn try_out(
        &self,
        sale: &Sale,
        stored: &Stored,
        credit: &[RefundPart],
        removal: &Removal,
    ) -> Result<(Sale, Vec<AddedLine>, Origins), Error> {
        let (addition, origins) = self.pricing(&sale.order, stored).addition(&self.input.add, credit)?;
        let mut edited = sale.clone();
        edited.edit(self.id, Some(&addition).filter(|it| !it.lines.is_empty()), removal, self.refund_options())?;
        Ok((edited, addition.lines, origins))
    }

    /// Returns the order with the plan's prices.
    fn pricing<'a>(&'a self, order: &'a Order, stored: &'a Stored) -> Pricing<'a> {
        Pricing {
            order,
            stored,
            prices: &self.prices,
            own_prices: &self.own_prices,
            taxed_by_app: self.taxed_by_app,
            app_shares: &self.app_shares,
        }
    }

    /// Takes the prices for the versions of an order that a tax app has seen. `origins` are those of the added lines.
    pub fn set_prices(&mut self, mut prices: EditPrices, before: Option<&Sale>, origins: Origins) {
        let balances = before.iter().flat_map(|sale| sale.balances()).enumerate();
        let kept = balances.filter(|(_, it)| it.refunded.quantity < it.paid.quantity);
        let removed = kept.map(|(at, _)| vec![Origin { entry: None, position: Some(at) }]);
        // The versions begin with the lines before the edit, and end with the added ones.
        let added = prices.lines.split_off(prices.lines.len().saturating_sub(origins.len()));
        for (origins, price) in removed.zip(&prices.lines).chain(origins.into_iter().zip(&added)) {
            self.own_prices.extend(origins.into_iter().filter_map(|origin| Some((origin, price.clone()?))));
        }
        self.prices = prices;
    }

    /// Describes the prices that staff set, for the audit log.
    pub fn overrides(&self) -> Option<String> {
        let describe = |item: &AddedItem| {
            let offer = self.prices.variants.iter().find(|it| it.product_id == item.product_id)?.offer.as_ref()?;
            Some(format!("{} × {} at {}", item.quantity, offer.sku, item.unit_price?))
        };
        let shipping = self.input.shipping_change.map(|change| format!("shipping changed by {change}"));
        let set = Vec::from_iter(self.input.add.iter().filter_map(describe).chain(shipping));
        (!set.is_empty()).then(|| format!("Prices set by staff: {}", set.join(", ")))
    }

    /// Returns the options of the refund for the removed units.
    pub fn refund_options(&self) -> RefundOptions {
        let EditOrder { return_id, destination, record_later, .. } = self.input;
        let reason = Some(if return_id.is_some() { "Exchange" } else { "Order edit" }.to_owned());
        let shipping_amount = self.shipping.refunded;
        RefundOptions { reason, return_id, destination, record_later, shipping_amount, ..RefundOptions::by(self.admin) }
    }

    /// Edits a sale in memory.
    pub fn apply(
        &self,
        sale: &mut Sale,
        addition: Option<&Addition>,
        removal: &Removal,
    ) -> Result<OrderEditPreview, Error> {
        let before = sale.order.total;
        let (earlier, zero) = (sale.lines.len(), Money::zero(sale.order.total.currency()));
        let refund = sale.edit(self.id, addition, removal, self.refund_options())?;

        let added = sale.order.total.minus(before).map_err(Error::internal)?;
        let difference = added.minus(refund.as_ref().map_or(zero, |refund| refund.amount)).map_err(Error::internal)?;
        if self.input.expected_difference.is_some_and(|expected| expected != difference) {
            let message = format!("the difference is now {difference}; check it and try again");
            return Err(Error::conflict("edit_amount_changed", message));
        }
        let line = |position: usize, Share { quantity, gross, tax }| {
            let item = sale.order.items.get(position)?;
            let unit_price = (position >= earlier).then_some(item.unit_price);
            let discount = unit_price.and(item.discount).filter(|discount| !discount.is_zero());
            Some(OrderEditLine {
                item_id: item.id?,
                name: item.name.clone(),
                quantity,
                amount: gross,
                tax,
                unit_price,
                discount,
            })
        };
        let charged = Money::sum(zero.currency(), self.shipping.added.iter().map(|part| part.gross));
        let shipping = charged.and_then(|it| it.minus(refund.as_ref().map_or(zero, Refund::shipping)));
        Ok(OrderEditPreview {
            shipping: Some(shipping.map_err(Error::internal)?).filter(|change| !change.is_zero()),
            proposed_shipping_change: self.shipping.proposed,
            added: sale.balances().iter().enumerate().skip(earlier).filter_map(|(at, it)| line(at, it.paid)).collect(),
            removed: refund.iter().flat_map(|it| &it.parts).filter_map(|it| line(it.position, it.share)).collect(),
            difference,
            refund: refund.as_ref().map_or(zero, Refund::paid_out),
            balance_due: sale.order.amount_due(),
            unearned_discounts: Vec::new(),
            missed_discounts: Vec::new(),
        })
    }

    /// Returns the edit and its refund, once it is applied to the sale.
    pub fn occasions(&self, sale: &Sale) -> Vec<Occasion> {
        let refunds = sale.refunds.iter().filter(|refund| refund.edit_id == Some(self.id));
        refunds.map(|refund| Occasion::Refund(refund.id)).chain([Occasion::Edit(self.id)]).collect()
    }

    /// Returns the customer's email.
    pub fn email(&self, sale: &Sale, effect: &OrderEditPreview, shop: &Shop) -> Mail {
        let refund = Some(effect.refund).filter(|refund| !refund.is_zero());
        let edit = json!({
            "added": effect.added,
            "removed": effect.removed,
            "shipping": effect.shipping,
            "difference": effect.difference,
            "refund": refund,
            "balance_due": sale.order.balance_due,
            "store_credit": refund.is_some() && self.input.destination == Some(RefundDestination::StoreCredit),
            "is_exchange": self.input.return_id.is_some(),
        });
        let data = json!({ "order_id": self.order_id, "edit": edit });
        let email = Mail::new("order_edited", self.id.uuid(), sale.order.user_id, shop.language(sale.language), data);
        occasions::announcing(email, &self.occasions(sale))
    }
}

/// Makes a validation error about `items` name this list of the request instead.
fn renamed(error: Error, list: &str) -> Error {
    if error.fields.is_empty() {
        return error;
    }
    let mut fields = error.fields.to_vec();
    fields.iter_mut().for_each(|it| it.field = it.field.replacen("items", list, 1));
    Error::validation(fields)
}
