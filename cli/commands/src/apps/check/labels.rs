//! Checks of test labels: repeated keys, corrections, tracking, voids and prices.

use apps::protocol::{BuyLabel, LabelPurchase, LabelVoid, QuoteLabel, ReadTracking, VoidLabel};

use super::{Run, report::Checked, samples::Samples, target::Target};
use crate::error::Result;

const CORRECTED: &str = "Buys with a failed key after a correction";

/// Runs the checks, and voids every label.
pub(super) async fn check(run: &mut Run<'_>, samples: &Samples) -> Result<()> {
    let first = &samples.label();
    let Some(reply) = run.open(first).await? else { return Ok(()) };
    let Run { app, report, .. } = run;
    let mut buyer = Buyer { app, labels: Vec::new(), unknown: Vec::new() };
    let bought = buyer.note(first, reply).and_then(|reply| test_label(first, reply));
    if let Some(label) = report.record("Replies to label.buy", bought) {
        // Signatures are checked on a read, because a faulty app would buy a label for each forged purchase.
        if report.record("Replies to tracking.read", app.ask(&label).await).is_some() {
            app.check_signatures(&label, report).await;
        }
        let changed = BuyLabel { key: first.key, ..samples.undeliverable_label() };
        report.record("Returns a key's label, even if the other fields are now invalid", buyer.once(&changed).await);
        report.record("Buys one label for concurrent requests", buyer.at_once(&samples.label()).await);
        let invalid = samples.undeliverable_label();
        match report.record("Replies to a bad address, with null in optional fields", buyer.buy(&invalid).await) {
            Some(LabelPurchase::Failed { .. }) => {
                report.record(CORRECTED, buyer.once(&BuyLabel { key: invalid.key, ..samples.label() }).await);
            }
            _ => report.not_checked(CORRECTED, "an address without a house number did not fail"),
        }
        let void = VoidLabel { key: label.key, reference: label.reference };
        report.record("Voids twice, and then replies voided to the key", buyer.void_twice(first, &void).await);
    }
    report.record("Leaves no label of this check valid", buyer.void_all().await);
    match app.send(&QuoteLabel { parcel: samples.label().parcel }).await {
        Err(error) if error.is_unknown_type() => {
            report.heading(format!("The optional label.quote: skipped, as {error}"))
        }
        reply => drop(report.record("Replies to label.quote", reply.map_err(|error| error.to_string()))),
    }
    Ok(())
}

/// Returns the request that tracks a label, which must be a test.
fn test_label(request: &BuyLabel, reply: LabelPurchase) -> Checked<ReadTracking> {
    let (key, callback_url) = (request.key, request.callback_url.clone());
    match reply {
        LabelPurchase::Bought { test: false, .. } => Err("a test order got a real label".to_owned()),
        LabelPurchase::Bought { reference, tracking, .. } => {
            Ok(ReadTracking { key, reference, tracking_number: tracking.number, callback_url })
        }
        LabelPurchase::Failed { message } => Err(format!("label.buy replied failed, not bought: {message}")),
        LabelPurchase::Voided => Err("label.buy replied voided, not bought".to_owned()),
    }
}

/// Sends purchases, and remembers what must be voided.
struct Buyer<'a> {
    app: &'a Target,
    labels: Vec<VoidLabel>,
    /// The purchases without a valid reply, which may have bought a label.
    unknown: Vec<BuyLabel>,
}

impl Buyer<'_> {
    fn note(&mut self, request: &BuyLabel, reply: Checked<LabelPurchase>) -> Checked<LabelPurchase> {
        self.unknown.retain(|it| it.key != request.key);
        match &reply {
            Ok(LabelPurchase::Bought { reference, .. }) => {
                self.labels.retain(|it| (it.key, &it.reference) != (request.key, reference));
                self.labels.push(VoidLabel { key: request.key, reference: reference.clone() });
            }
            Ok(_) => {}
            Err(_) => self.unknown.push(request.clone()),
        }
        reply
    }

    async fn buy(&mut self, request: &BuyLabel) -> Checked<LabelPurchase> {
        let reply = self.app.ask(request).await;
        self.note(request, reply)
    }

    /// Buys a label, which must be its key's only one and belong to no other key.
    async fn once(&mut self, request: &BuyLabel) -> Checked {
        let ReadTracking { key, reference, .. } = test_label(request, self.buy(request).await?)?;
        match self.labels.iter().find(|it| (it.key == key) != (it.reference == reference)) {
            Some(it) if it.key == key => Err(format!("one key bought two labels: {:?}, {reference:?}", it.reference)),
            Some(_) => Err(format!("two keys share the label {reference:?}")),
            None => Ok(()),
        }
    }

    async fn at_once(&mut self, request: &BuyLabel) -> Checked {
        let (one, other) = tokio::join!(self.app.ask(request), self.app.ask(request));
        // An app may reply 500 while another request has the key. The shop then asks again.
        for reply in [self.note(request, one), self.note(request, other)].into_iter().flatten() {
            test_label(request, reply)?;
        }
        self.once(request).await
    }

    async fn void(&self, label: &VoidLabel) -> Checked {
        match self.app.ask(label).await? {
            LabelVoid::Voided => Ok(()),
            LabelVoid::Refused { message } => Err(format!("label.void replied refused: {message}")),
        }
    }

    async fn void_twice(&mut self, request: &BuyLabel, label: &VoidLabel) -> Checked {
        self.void(label).await?;
        self.void(label).await?;
        self.labels.retain(|it| it != label);
        let is_voided = self.buy(request).await? == LabelPurchase::Voided;
        is_voided.then_some(()).ok_or_else(|| "label.buy must reply voided to the key of a voided label".to_owned())
    }

    async fn void_all(&mut self) -> Checked {
        let mut left = Vec::new();
        for request in self.unknown.clone() {
            left.extend(self.buy(&request).await.err().map(|error| format!("that of key {} ({error})", request.key)));
        }
        for label in &self.labels {
            left.extend(self.void(label).await.err().map(|error| format!("{:?} ({error})", label.reference)));
        }
        left.is_empty().then_some(()).ok_or_else(|| format!("void these labels at the provider: {}", left.join(", ")))
    }
}
