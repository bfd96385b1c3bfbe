//! The account's lists of refunds and disputes, which Stripe filters only by the time of creation.

use chrono::{DateTime, Utc};
use domain::PaymentId;
use serde::Deserialize;
use serde_json::Value;

use super::api::Reply;
use super::disputes::Dispute;
use super::refunds::Page;
use super::{Stripe, repository, responses, storage_error};
use crate::polls::HISTORY;
use crate::provider::{Changes, UnknownOutcome};

/// Stripe allows 10,000 reads in 30 days, or 500 for each payment. At this interval the two lists take 5,760, and the
/// hour after a payment takes 120.
pub(super) const IDLE_MINUTES: i32 = 15;

impl Stripe {
    pub(super) async fn list_new_refunds(
        &self,
        since: DateTime<Utc>,
        page: Option<&str>,
    ) -> Result<Changes, UnknownOutcome> {
        let (listed, next_page) = self.own_objects("/v1/refunds", since, page).await?;
        let refunds = listed.iter().filter_map(|(id, refund)| Some((*id, refund["id"].as_str()?.to_owned()))).collect();
        Ok(Changes { refunds, next_page, ..Changes::default() })
    }

    /// Lists all recent disputes, because even a decided one can change.
    pub(super) async fn list_recent_disputes(
        &self,
        since: DateTime<Utc>,
        page: Option<&str>,
    ) -> Result<Changes, UnknownOutcome> {
        let (listed, next_page) = self.own_objects("/v1/disputes", since.min(Utc::now() - HISTORY), page).await?;
        let mut disputes = Vec::new();
        for (payment_id, object) in listed {
            match Dispute::deserialize(&object).ok().and_then(Dispute::read) {
                Some(dispute) => disputes.push((payment_id, dispute)),
                None => tracing::error!(%payment_id, "a Stripe dispute has no valid id, amount or time"),
            }
        }
        Ok(Changes { disputes, next_page, ..Changes::default() })
    }

    /// Returns the objects of a page that belong to the shop's payments, and the next page. A payment whose intent is
    /// not stored yet is checked when it is.
    async fn own_objects(
        &self,
        path: &str,
        since: DateTime<Utc>,
        page: Option<&str>,
    ) -> Result<(Vec<(PaymentId, Value)>, Option<String>), UnknownOutcome> {
        if !repository::has_intents(&self.database).await.map_err(storage_error)? {
            return Ok((Vec::new(), None));
        }
        let since = since.timestamp().to_string();
        let mut query = vec![("created[gte]", since.as_str()), ("limit", "100")];
        query.extend(page.map(|last| ("starting_after", last)));
        let Page { data, has_more } = match self.api.get(path, &query).await?.read_if_permitted()? {
            Reply::Object(page) => page,
            Reply::Refused(fault) => return Err(responses::rejection(&fault)),
        };
        let next_page = data.last().filter(|_| has_more).and_then(|last| last["id"].as_str()).map(str::to_owned);
        let intents = Vec::from_iter(data.iter().filter_map(|object| object["payment_intent"].as_str()));
        let payments = repository::payments_of_intents(&self.database, &intents).await.map_err(storage_error)?;
        let with_payment = |object: Value| Some((*payments.get(object["payment_intent"].as_str()?)?, object));
        Ok((data.into_iter().filter_map(with_payment).collect(), next_page))
    }
}
