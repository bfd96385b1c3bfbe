//! The apps' discounts. No I/O. See ADR 88.

use apps::Capability;
use apps::protocol::{Line, ListDiscounts, OfferedDiscount, Purchase, Reduced};
use domain::{
    AppDiscount, AppId, AppliedDiscount, DiscountId, DiscountTarget, DiscountValue, GIFT_CARD_TAX_CLASS, Market,
    ProductId,
};
use pricing::{Discount, Selection};
use service::Error;
use uuid::Uuid;

use super::facts::Subject;
use super::{Pending, Replies, purchase};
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
        id: it.id,
        name: it.name,
        code: None,
        app: it.app,
        target: it.target,
        value: DiscountValue::Amount(it.amount),
        priority: PRIORITY,
        combinable: true,
        selection: (!it.lines.is_empty()).then(|| Selection {
            product_ids: it.lines.iter().filter_map(|at| products.get(*at as usize).copied()).collect(),
            ..Selection::default()
        }),
        exclude_sale_items: false,
        min_subtotal: None,
        min_quantity: None,
        buy_x_get_y: None,
        country_codes: Vec::new(),
    };
    Ok(offered.into_iter().map(discount).collect())
}

/// Returns the offers that can extend to the added units of an edited order. An edit claims no key. Apps see only the
/// lines that can get a share: no gift cards, no custom lines, and none of the `excluded` variants.
///
/// Errors: [`Pending`].
pub fn for_edit(
    rules: &Rules,
    replies: &Replies,
    order: Purchase,
    excluded: &[ProductId],
) -> Result<Vec<AppliedDiscount>, Error> {
    let Purchase { source, currency_code, language, lines, discount_codes, customer, metadata, .. } = order;
    let is_eligible = |line: &Line| {
        line.product_id.is_some_and(|id| !excluded.contains(&id))
            && line.tax_class.as_deref() != Some(GIFT_CARD_TAX_CLASS)
    };
    let (lines, positions): (Vec<_>, Vec<u32>) =
        lines.into_iter().zip(0..).filter(|(line, _)| is_eligible(line)).unzip();
    if lines.is_empty() {
        return Ok(Vec::new());
    }
    let subtotal = purchase::subtotal(&lines, currency_code)?;
    let country_code = Some(order.shipping_address.country_code);
    let request = ListDiscounts {
        source,
        currency_code,
        language,
        lines,
        subtotal,
        discount_codes,
        country_code,
        customer,
        metadata,
    };
    let mut offered = offered(rules, replies, request)?;
    offered.retain(|it| it.target != DiscountTarget::Shipping && it.app.as_ref().is_some_and(|app| app.key.is_none()));
    for it in &mut offered {
        let covered = positions.iter().zip(0..).filter(|(_, at)| it.lines.is_empty() || it.lines.contains(at));
        it.lines = covered.map(|(position, _)| *position).collect();
    }
    Ok(offered)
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
