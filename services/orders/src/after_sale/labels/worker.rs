//! Calls the app for each due label, and applies its reply. Every step is safe to repeat.

use std::sync::Arc;
use std::time::Duration;

use apps::api::AppsApi;
use apps::protocol::{BuyLabel, LabelPurchase, LabelVoid, ReadTracking, Standalone, TrackingReport, VoidLabel};
use apps::relay::{RelayedCall, RelayedReply, RelayedType};
use axum::http::StatusCode;
use database::{BoxFuture, Transaction};
use domain::{AppId, OrderId};
use futures_util::future::join_all;
use orders_client::labels::LabelStatus;
use serde_json::{Value, json};
use service::jobs::{Jobs, Next};
use service::{Caller, Error};

use super::model::Stored;
use super::pdf::limits::{self, Refusal};
use super::repository::{self, Release};
use super::{Labels, lock};
use crate::after_sale::fulfillments::{self, Checks};
use crate::after_sale::sale::Sale;
use crate::checkout::model::Step;
use crate::checkout::saga::Input;
use crate::record::updates::publish_update;
use crate::{OrdersConfig, checkout};

/// Maximum number of concurrent calls of one instance.
const BATCH: i64 = 8;
const SHORTEST_PAUSE: Duration = Duration::from_secs(1);
/// An instance takes over the work of a crashed one after at most this time.
const LONGEST_PAUSE: Duration = Duration::from_secs(60);

/// The findings that a transaction applies to a label.
enum Finding {
    Purchase(LabelPurchase),
    /// The purchase cannot be repeated, because its app is deleted or its request is erased.
    Unknowable,
    /// The label is bought, and these are the checks of its parcel.
    Parcel(Result<Checks, Error>),
    Void(LabelVoid),
    Tracking(Option<TrackingReport>),
}

/// Handles due labels until shutdown. Several instances can run at once.
pub fn call_apps(labels: Arc<Labels>, jobs: Jobs) -> BoxFuture<'static, ()> {
    Box::pin(async move {
        let job = jobs.every(LONGEST_PAUSE, "call label apps").woken_by(&labels.orders.labels_due);
        job.retry_after(SHORTEST_PAUSE).interruptible().run(|| labels.handle_due()).await;
    })
}

impl Labels {
    /// Handles one batch of due labels, and returns when to look for the next.
    pub async fn handle_due(&self) -> Result<Next, Error> {
        let database = &self.orders.database;
        let pause = repository::next_due(database).await?.unwrap_or(LONGEST_PAUSE);
        let leased = if pause.is_zero() { repository::lease(database, BATCH).await? } else { Vec::new() };
        let steps = Vec::from_iter(leased.iter().map(|label| self.handle(label)));
        join_all(steps).await.into_iter().collect::<Result<(), Error>>()?;
        Ok(if leased.is_empty() { Next::After(pause.clamp(SHORTEST_PAUSE, LONGEST_PAUSE)) } else { Next::Now })
    }

    async fn handle(&self, label: &Stored) -> Result<(), Error> {
        let end = Box::pin(self.step(label)).await.unwrap_or_else(|error| {
            tracing::warn!(label_id = %label.id, ?error, "failed to handle a label; retrying later");
            Release::Retry(error.message.into())
        });
        repository::release(&self.orders.database, label, end).await
    }

    async fn step(&self, label: &Stored) -> Result<Release, Error> {
        let (key, reference) = (label.id, label.reference.clone());
        let finding = match (label.status, reference, &label.request, &label.tracking) {
            (LabelStatus::Pending, Some(_), ..) => return self.ship(label).await,
            (LabelStatus::Pending, None, Some(request), _) => {
                let reply = self.call(label.app_id, RelayedType::Buy, request.clone()).await?;
                let purchase = read::<BuyLabel>(reply)?;
                let checked = tokio::task::spawn_blocking(|| purchase.map(without_large_files)).await;
                checked.map_err(Error::internal)?.map_or(Finding::Unknowable, Finding::Purchase)
            }
            (LabelStatus::Pending, None, None, _) => Finding::Unknowable,
            (LabelStatus::Voiding, Some(reference), ..) => {
                let reply =
                    self.call(label.app_id, RelayedType::Void, json!(VoidLabel { key, reference }).to_string()).await?;
                let deleted = || LabelVoid::Refused { message: "The app was deleted.".to_owned() };
                Finding::Void(read::<VoidLabel>(reply)?.unwrap_or_else(deleted))
            }
            (LabelStatus::Voided, ..) if label.has_live_parcel => Finding::Void(LabelVoid::Voided),
            (LabelStatus::Bought, ..) if label.has_ended() => Finding::Tracking(None),
            (LabelStatus::Bought, Some(reference), _, Some(tracking)) if label.has_live_parcel => {
                let request =
                    ReadTracking { key, reference, tracking_number: tracking.number.clone(), callback_url: None };
                let reply = self.call(label.app_id, RelayedType::Track, json!(request).to_string()).await?;
                let Some(report) = read::<ReadTracking>(reply)? else { return Ok(Release::Abandoned) };
                Finding::Tracking(Some(report))
            }
            _ => return Ok(Release::Done),
        };
        // The purchase commits before its parcel, which depends on other services.
        let label = self.apply(label, finding).await?;
        if label.status == LabelStatus::Pending && label.reference.is_some() {
            return self.ship(&label).await;
        }
        Ok(Release::Done)
    }

    /// Returns an app's valid reply, or `None` if the app is deleted.
    pub(super) async fn call(&self, app: AppId, kind: RelayedType, data: String) -> Result<Option<Value>, Error> {
        match self.apps.relay_call(&self.caller()?, app, RelayedCall { kind, data }).await {
            Ok(RelayedReply::Reply(reply)) => json::from_str(&reply).map(Some).map_err(Error::internal),
            Ok(RelayedReply::Error(cause)) => Err(Error::new(StatusCode::SERVICE_UNAVAILABLE, "unavailable", cause)),
            Err(error) if error.code == "app_not_found" => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Creates the parcel of a bought label, under the guards of any shipment.
    async fn ship(&self, label: &Stored) -> Result<Release, Error> {
        let (ids, plan) = ([label.order_id], &label.plan);
        let unconfirmed = if plan.ship_anyway || label.is_restored { &[][..] } else { &ids };
        let disputed = self.orders.disputed(&self.caller()?, unconfirmed).await?;
        let checks = match Box::pin(self.orders.origins(&ids, Some(&plan.items), plan.location_id)).await {
            Err(error) if !error.is_domain() => return Err(error),
            origins => origins.map(|origins| Checks { disputed, origins, captured: Default::default() }),
        };
        self.apply(label, Finding::Parcel(checks)).await.map(|_| Release::Done)
    }

    async fn apply(&self, leased: &Stored, finding: Finding) -> Result<Stored, Error> {
        let (config, caller, seen) = (self.orders.config.clone(), self.caller()?, leased.clone());
        let moves_units = matches!(finding, Finding::Parcel(_) | Finding::Void(_));
        let write = self.orders.database.write(move |tx| Box::pin(apply(tx, config, caller, seen, finding)));
        let label = write.await?;
        self.orders.report_units(moves_units.then_some(label.order_id).as_slice()).await;
        Ok(label)
    }
}

pub(super) fn read<R: Standalone>(reply: Option<Value>) -> Result<Option<R::Reply>, Error> {
    reply.map(|reply| R::read(&reply)).transpose().map_err(Error::internal)
}

/// Empties the PDFs of a label if one of them exceeds the limits. One that is only unreadable can be printed alone.
fn without_large_files(mut purchase: LabelPurchase) -> LabelPurchase {
    let is_large = |file: &Vec<u8>| limits::open(file.clone()).is_err_and(|refusal| refusal == Refusal::TooLarge);
    if let LabelPurchase::Bought { pdf, customs_pdf, .. } = &mut purchase
        && (is_large(pdf) || customs_pdf.iter().any(is_large))
    {
        (*pdf, *customs_pdf) = (Vec::new(), None);
    }
    purchase
}

/// Applies a finding, unless the label has moved on since it was `leased`.
async fn apply(
    tx: &Transaction,
    config: OrdersConfig,
    caller: Caller,
    leased: Stored,
    finding: Finding,
) -> Result<Stored, Error> {
    use LabelStatus::{Bought, Failed, Pending, Voided, Voiding};
    let (sale, mut label) = lock(tx, leased.id).await?;
    let (order_id, is_unsold) = (label.order_id, label.reference.is_none());
    let is_same_attempt = is_unsold && label.due_at == leased.due_at;
    label.needs_attention &= !label.is_in_progress();
    match (label.status, finding) {
        // However late it is, this reply has cost money.
        (
            Pending | Failed,
            Finding::Purchase(LabelPurchase::Bought { reference, test, tracking, pdf, customs_pdf, cost }),
        ) if is_unsold => {
            (label.status, label.reference, label.tracking, label.cost) =
                (Pending, Some(reference), Some(tracking), cost);
            let flaws = [
                (test != label.plan.test, "The app's test mode differs from its provider's."),
                (pdf.is_empty(), "The app's PDF has more than 50 pages, or unpacks to more than 8 MB."),
            ];
            if let Some((_, flaw)) = flaws.into_iter().find(|(applies, _)| *applies) {
                (label.status, label.message) = (Voiding, Some(flaw.to_owned()));
            }
            repository::save_files(tx, &label, &pdf, customs_pdf.as_deref()).await?;
        }
        (Pending, Finding::Purchase(LabelPurchase::Failed { message })) if is_same_attempt => {
            (label.status, label.message) = (Failed, Some(message));
        }
        (Pending, Finding::Purchase(LabelPurchase::Voided)) if is_same_attempt => {
            (label.status, label.message) = (Voided, Some("This label was voided earlier. Buy a new one.".to_owned()));
        }
        (Pending, Finding::Unknowable) if is_same_attempt => {
            (label.status, label.needs_attention) = (Failed, true);
            label.message =
                Some("The app never confirmed this label. Check at the carrier whether it exists.".to_owned());
        }
        (Pending, Finding::Parcel(checks)) => match Box::pin(create_parcel(tx, &config, &caller, sale, &label, checks))
            .await
        {
            Ok(id) => (label.status, label.fulfillment_id) = (Bought, Some(id)),
            Err(error) if !error.is_domain() => return Err(error),
            // The parcel may be on its way.
            Err(error) if label.is_restored => label.keep(format!("No parcel after the restore: {}", error.message)),
            Err(error) => (label.status, label.message) = (Voiding, Some(format!("Not shipped: {}", error.message))),
        },
        (Voiding | Voided, Finding::Void(LabelVoid::Voided)) => {
            label.status = Voided;
            if let Some(parcel) = label.live_parcel() {
                match Box::pin(fulfillments::cancel(tx, &config, &caller, parcel)).await {
                    Err(it) if it.is_domain() => {
                        (label.needs_attention, label.message) = (true, Some(it.message.into()))
                    }
                    result => drop(result?),
                }
            }
        }
        (Voiding, Finding::Void(LabelVoid::Refused { message })) => label.keep(format!("Not voided: {message}")),
        (Bought, Finding::Tracking(report)) => {
            if report.is_some_and(|report| label.track(report)) {
                fulfillments::repository::set_order_tracking(tx, order_id, sale.order.tracking.as_ref()).await?;
                publish_update(tx, order_id).await?;
            }
        }
        _ => return Ok(label),
    }
    repository::save(tx, &label).await?;
    if label.has_ended() {
        deliver_if_arrived(tx, &config, order_id).await?;
    }
    Ok(label)
}

/// Every client error arises before the first write.
async fn create_parcel(
    tx: &Transaction,
    config: &OrdersConfig,
    caller: &Caller,
    sale: Sale,
    label: &Stored,
    checks: Result<Checks, Error>,
) -> Result<domain::FulfillmentId, Error> {
    let mut config = config.clone();
    if label.is_restored {
        config.sends_email = false.into();
    } else {
        let parcel = fulfillments::model::ship(&mut sale.clone(), 0, label.parcel())?;
        if (parcel.amount_to_collect, sale.order.test) != (label.plan.amount_to_collect, label.plan.test) {
            return Err(Error::conflict("order_not_shippable", "the order's payment changed during the purchase"));
        }
    }
    Ok(fulfillments::create(tx, &config, caller, sale, label.parcel(), &checks?).await?.fulfillment.id)
}

/// Marks a locked order as delivered if nothing is left to ship, and each of its parcels has arrived.
pub(crate) async fn deliver_if_arrived(tx: &Transaction, config: &OrdersConfig, id: OrderId) -> Result<(), Error> {
    if repository::has_arrived(tx, id).await? {
        Box::pin(checkout::runner::advance(tx, config, &[Step::of(id, Input::Deliver)])).await?;
    }
    Ok(())
}
