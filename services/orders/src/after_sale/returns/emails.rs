//! Emails about returns. A queued email stores ids and an amount; its texts are read when it is sent.

use domain::ReturnId;
use mail::{Due, MUST_MENTION, Mail};
use orders_client::returns::Return;
use serde_json::{Value, json};
use service::Error;
use shop_settings::{Seller, Shop};

use super::model::Effects;
use super::repository;
use crate::Orders;
use crate::after_sale::refunds;
use crate::after_sale::sale::Sale;
use crate::record::occasions;

/// Template of the email that tells staff of a request.
pub const STAFF: &str = "staff_return_requested";

/// Returns the email that tells the shopper of a step.
pub fn to_shopper(template: &'static str, shop: &Shop, sale: &Sale, about: &Return, effects: &Effects) -> Mail {
    let data = json!({ "order_id": about.order_id, "return_id": about.id, "amount": effects.refunded.as_ref().map(|refund| refund.amount),
        "settlement": effects.refunded.as_ref().and_then(refunds::settlement),
                       "has_message": effects.message.is_some() });
    let email = Mail::new(template, about.id.uuid(), sale.order.user_id, shop.language(sale.language), data);
    // The cancellation's own email says where the money goes.
    let link = if effects.cancels_order { occasions::following } else { occasions::announcing };
    link(email, effects.occasion().as_slice())
}

/// Returns the emails that tell staff of a request.
pub fn to_staff(shop: &Shop, about: &Return) -> Vec<Mail> {
    let data = json!({ "order_id": about.order_id, "return_id": about.id });
    let email = |to: &String| Mail::to_address(STAFF, about.id.uuid(), to, shop.language(None), data.clone());
    shop.staff_emails().iter().map(email).collect()
}

/// Adds the return to the template data of an order's email, if the email is about one.
pub async fn add_data(orders: &Orders, email: &Due, data: &mut Value) -> Result<(), Error> {
    if !email.template.starts_with("return_") && email.template != STAFF {
        return Ok(());
    }
    let id: ReturnId = json::from_value(email.data["return_id"].clone()).map_err(Error::internal)?;
    let db = orders.database.read().await?;
    let about = repository::find(&db, id).await?.ok_or_else(super::no_return)?;
    data["message"] = json!(about.staff_message.as_ref().filter(|_| email.data["has_message"] == true));
    data["amount"] = email.data["amount"].clone();
    let shop = orders.config.shop.get();
    data["instructions"] = json!(shop.translate(Some(email.language), &shop.returns.instructions));
    let company = shop.seller.company.clone().or_else(|| Some(shop.name.clone()));
    data["return_address"] = json!(shop.seller.line1.as_ref().map(|_| Seller { company, ..shop.seller.clone() }));
    data[MUST_MENTION] = json!(about.number);
    data["return"] = json!(about);
    Ok(())
}
