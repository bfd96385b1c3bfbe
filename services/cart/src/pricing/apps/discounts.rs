//! The apps' discounts. No I/O. See ADR 88.

use apps::Capability;
use apps::protocol::{ListDiscounts, OfferedDiscount, Reduced, Source};
use domain::{AppDiscount, AppId, AppliedDiscount, DiscountId, DiscountTarget, DiscountValue, Market, ProductId};
use pricing::{Discount, Selection};
use service::Error;
use uuid::Uuid;

use super::facts::Subject;
use super::{Pending, Replies};
use crate::pricing::rules::Rules;

/// After the shop's discounts, and before a draft's manual one.
const PRIORITY: i32 = i32::MAX - 1;

/// Returns the discounts of all apps that replied, except those whose key an order holds. `products` are those of the
/// request's lines.
///
/// Errors: [`Pending`].
pub fn for_cart(
    rules: &Rules,
    replies: &Replies,
    request: ListDiscounts,
    products: &[ProductId],
) -> Result<Vec<Discount>, Error> {
    let mut offered = offered(rules, replies, request)?;
    let key = |it: &AppliedDiscount| it.app.as_ref()?.redemption_key();
    let claimed = replies.claimed(offered.iter().filter_map(key).collect())?;
    offered.retain(|it| key(it).is_none_or(|key| !claimed.contains(&key)));
    let discount = |it: AppliedDiscount| Discount {
        name: it.name,
        app: it.app,
        priority: PRIORITY,
        selection: (!it.lines.is_empty()).then(|| Selection {
            product_ids: it.lines.iter().filter_map(|at| products.get(*at as usize).copied()).collect(),
            ..Selection::default()
        }),
        ..Discount::plain(it.id, it.target, DiscountValue::Amount(it.amount))
    };
    Ok(offered.into_iter().map(discount).collect())
}

/// Returns the 409 error for a checkout that would lose a discount.
pub fn unavailable() -> Error {
    Error::conflict(
        "app_discount_unavailable",
        "a discount of this cart is no longer available; review the new total, and check out again",
    )
}

/// Returns the apps' offers, each with the most that it saves.
fn offered(rules: &Rules, replies: &Replies, mut request: ListDiscounts) -> Result<Vec<AppliedDiscount>, Error> {
    let market = Market { country_code: request.country_code.clone(), currency: Some(request.currency_code) };
    let subject = Subject::new(request.source, market, &request.lines, request.customer.as_ref());
    let facts = replies.facts(subject)?.ok_or_else(|| Error::unavailable("discount apps need the products service"))?;
    facts.fill(&mut request.lines, request.customer.as_mut())?;
    let apps = || rules.apps_with(Capability::Discounts);
    let (received, mut offers) = (Pending::join(apps().map(|app| replies.to(app, &request)))?, Vec::new());
    for (app, reply) in apps().zip(received) {
        // An edit compares replies, so a missing one would change its price.
        if reply.is_none() && request.source == Source::Edit {
            let message = format!("{} did not return its discounts; try again, or set the price yourself", app.name);
            return Err(Error::conflict("app_discount_unavailable", message));
        }
        offers.extend(reply.iter().flat_map(|reply| &reply.discounts).map(|it| offer(app.id, it, &request)));
    }
    Ok(offers)
}

/// A discount keeps its id while its app and its own id stay the same.
fn offer(app_id: AppId, offered: &OfferedDiscount, request: &ListDiscounts) -> AppliedDiscount {
    let is_named = |id: &String| offered.line_ids.iter().flatten().any(|named| named == id);
    AppliedDiscount {
        id: DiscountId(Uuid::new_v5(&app_id.uuid(), offered.id.as_bytes())),
        name: Some(offered.name.clone()),
        code: None,
        app: Some(Box::new(AppDiscount { app_id, id: offered.id.clone(), key: offered.key.clone() })),
        target: match offered.target {
            Some(Reduced::Shipping) => DiscountTarget::Shipping,
            Some(Reduced::Lines) | None => DiscountTarget::Order,
        },
        percent: None,
        amount: offered.amount,
        lines: request.lines.iter().zip(0..).filter(|(line, _)| is_named(&line.id)).map(|(_, at)| at).collect(),
        discounted_units: Vec::new(),
    }
}
