//! The apps' shipping rates. No I/O.

use apps::Capability;
use apps::protocol::{GetShippingRates, Purchase, ShopMethod};
use cart_client::taxes::Place;
use domain::ShippingMethodId;
use service::Error;
use uuid::Uuid;

use super::{Pending, Replies};
use crate::pricing::rules::Rules;
use crate::pricing::shipping::tariff::{AppMethod, AppTerms, Tariff};
use crate::pricing::shipping::zones::plain_method;

/// Returns the rates of all apps that replied, and the methods of `tariff` that apps hide. A rate keeps its id while
/// its app and its own id stay the same.
///
/// Errors: [`Pending`].
pub fn app_methods(
    rules: &Rules,
    replies: &Replies,
    purchase: Purchase,
    tariff: Tariff<'_>,
    place: &Place,
) -> Result<AppTerms, Error> {
    let own = tariff.methods_at(place);
    let own = own.iter().map(|it| ShopMethod { id: it.id, name: it.terms.name.clone(), pickup: it.terms.pickup });
    let requests = Vec::from_iter(rules.apps_with(Capability::ShippingRates).map(|app| {
        let methods = own.clone().filter(|_| app.hides_methods).collect();
        (app, GetShippingRates { purchase: purchase.clone(), methods })
    }));
    let received = Pending::join(requests.iter().map(|(app, request)| replies.to(app, request)))?;
    let (mut methods, mut hidden) = (Vec::new(), Vec::new());
    for ((app, request), reply) in requests.iter().zip(received) {
        let is_hidden = |id: &ShippingMethodId| {
            reply.map_or(!app.allow_on_failure, |it| it.hidden_method_ids.iter().flatten().any(|it| it == id))
        };
        hidden.extend(request.methods.iter().map(|method| method.id).filter(is_hidden));
        for option in reply.iter().flat_map(|reply| &reply.options) {
            let id = ShippingMethodId(Uuid::new_v5(&app.id.uuid(), option.id.as_bytes()));
            let mut method = plain_method(id, place.country_code, option.price);
            let terms = &mut method.terms;
            (terms.name, terms.description) = (Some(option.name.clone()), option.description.clone());
            (terms.min_days, terms.max_days) = (option.min_days.map(i32::from), option.max_days.map(i32::from));
            methods.push(AppMethod { method, option_id: option.id.clone() });
        }
    }
    Ok(AppTerms { methods, hidden, ..AppTerms::default() })
}
