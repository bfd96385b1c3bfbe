//! Asks the app what labels would cost. Nothing is stored.

use apps::protocol::{LabelServices, OfferedService, QuoteLabel};
use apps::relay::RelayedType;
use database::Connection;
use domain::AppId;
use futures_util::future::join_all;
use orders_client::labels::{BuyLabels, LabelQuote, LabelService, OrderToLabel};
use serde_json::json;
use service::Error;

use super::purchase::{Facts, Intent};
use super::{Labels, distinct_orders, plan, worker};

impl Labels {
    /// Returns one quote for each order of a purchase.
    pub(super) async fn quote(&self, input: BuyLabels) -> Result<Vec<LabelQuote>, Error> {
        let ids = distinct_orders(&input)?;
        let facts = Box::pin(self.facts(&ids, &input)).await?;
        let (db, mut planned) = (self.orders.database.read().await?, Vec::new());
        for order in input.orders {
            planned.push(Box::pin(prepare(&db, order, &facts)).await?);
        }
        drop(db);
        let calls = Vec::from_iter(planned.into_iter().map(|it| self.complete(facts.app.id, it)));
        Ok(join_all(calls).await)
    }

    async fn complete(&self, app: AppId, Planned { quote, request, service_id }: Planned) -> LabelQuote {
        let Some(request) = request else { return quote };
        let reply = self.call(app, RelayedType::Quote, json!(request).to_string()).await;
        // The app's call log has the cause of a failure.
        let Ok(Some(reply)) = reply.and_then(worker::read::<QuoteLabel>) else { return quote };
        let LabelServices { mut services, default_service_id, message } = reply;
        services.retain(|it| service_id.as_ref().is_none_or(|id| *id == it.id));
        let service = |OfferedService { id, name, price }: OfferedService| LabelService {
            is_default: default_service_id.as_ref() == Some(&id),
            id,
            name,
            price,
        };
        LabelQuote { services: Some(services.into_iter().map(service).collect()), message, ..quote }
    }
}

/// A quote without the app's reply.
struct Planned {
    quote: LabelQuote,
    /// `None` if the order is refused, or would get a label that is already paid for.
    request: Option<QuoteLabel>,
    service_id: Option<String>,
}

async fn prepare(db: &Connection, order: OrderToLabel, facts: &Facts) -> Result<Planned, Error> {
    let (order_id, service_id) = (order.order_id, order.service_id.clone());
    let mut quote = LabelQuote { order_id, services: None, message: None, error: None };
    let mut request = None;
    match plan(db, order, facts).await {
        Ok((_, Intent::Buy(purchase))) => request = Some(QuoteLabel { parcel: purchase.1.parcel }),
        Ok((_, Intent::Reuse(_))) => quote.services = Some(Vec::new()),
        Err(error) if error.is_domain() => quote.error = Some(error.body()),
        Err(error) => return Err(error),
    }
    Ok(Planned { quote, request, service_id })
}
