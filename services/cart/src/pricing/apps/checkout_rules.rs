//! The apps' checkout rules. No I/O.

use apps::Capability;
use apps::protocol::{Purchase, ValidateCheckout};
use cart_client::order_checks::OrderSummary;
use domain::Market;
use service::Error;

use super::facts::Subject;
use super::{Pending, Replies, purchase};
use crate::pricing::rules::Rules;

/// Checks that every app allows an order, of which `purchase` is the description.
///
/// Errors: 409 `checkout_refused` with the apps' messages; 409 `checkout_rules_unavailable`; 503, which [`Pending`]
/// may cause.
pub fn check_rules(
    rules: &Rules,
    replies: &Replies,
    mut purchase: Purchase,
    order: &OrderSummary,
) -> Result<(), Error> {
    if !rules.has_app(Capability::CheckoutRules) {
        return Ok(());
    }
    let country_code = Some(purchase.shipping_address.country_code.clone());
    let market = Market { country_code, currency: Some(purchase.currency_code) };
    let facts = replies.facts(Subject::new(purchase.source, market, &purchase.lines, purchase.customer.as_ref()))?;
    let apps = || rules.apps_with(Capability::CheckoutRules);
    // Without the facts, an app would take a group's member for a customer without a group.
    let facts = facts.ok_or_else(|| Error::unavailable("checkout rules need the products service"))?;
    facts.fill(&mut purchase.lines, purchase.customer.as_mut())?;
    purchase.billing_address = order.billing_address.as_ref().map(purchase::address).transpose()?;
    if let Some(customer) = &mut purchase.customer {
        customer.vat_id.clone_from(&order.vat_id);
    }
    let shipping = purchase::shipping(&purchase, &order.shipping);
    let request =
        ValidateCheckout { purchase, shipping, payment_method: order.payment_method.clone(), total: order.total };
    let replies = Pending::join(apps().map(|app| replies.to(app, &request)))?;
    let messages = Vec::from_iter(replies.iter().flatten().flat_map(|it| &it.errors).map(|it| it.message.as_str()));
    if !messages.is_empty() {
        return Err(Error::conflict("checkout_refused", messages.join("\n")));
    }
    if apps().zip(replies).any(|(app, reply)| reply.is_none() && !app.allow_on_failure) {
        return Err(Error::conflict(
            "checkout_rules_unavailable",
            "the order cannot be checked now; try again in a moment",
        ));
    }
    Ok(())
}
