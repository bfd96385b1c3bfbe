//! The apps' shipping rates. No I/O.

use apps::Capability;
use apps::protocol::{GetShippingRates, Purchase};
use cart_client::Region;
use events::ShippingMethodId;
use service::Error;
use uuid::Uuid;

use super::{Pending, Replies};
use crate::pricing::rules::Rules;
use crate::pricing::shipping::tariff::AppMethod;
use crate::pricing::shipping::zones::plain_method;

/// Returns the rates of all apps that replied. A rate keeps its id while its app and its own id stay the same.
///
/// Errors: [`Pending`].
pub fn app_methods(
    rules: &Rules,
    replies: &Replies,
    purchase: Purchase,
    country: Region,
) -> Result<Vec<AppMethod>, Error> {
    let (request, apps) = (GetShippingRates { purchase }, || rules.apps_with(Capability::ShippingRates));
    let mut methods = Vec::new();
    for (app, reply) in apps().zip(Pending::join(apps().map(|app| replies.to(app, &request)))?) {
        for option in reply.iter().flat_map(|reply| &reply.options) {
            let id = ShippingMethodId(Uuid::new_v5(&app.id.uuid(), option.id.as_bytes()));
            let mut method = plain_method(id, country, option.price);
            let terms = &mut method.terms;
            (terms.name, terms.description) = (Some(option.name.clone()), option.description.clone());
            (terms.min_days, terms.max_days) = (option.min_days.map(i32::from), option.max_days.map(i32::from));
            methods.push(AppMethod { method, option_id: option.id.clone() });
        }
    }
    Ok(methods)
}
