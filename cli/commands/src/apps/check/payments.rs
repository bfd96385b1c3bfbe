//! Checks of payments that nobody pays: repeated keys and voids.

use apps::protocol::{CreatePayment, GetPayment, PaymentState, VoidPayment};

use super::{
    report::{Checked, Report},
    samples::Samples,
    target::Target,
};

/// A payment that the app has opened.
pub struct Page {
    /// The request that reads its state.
    pub get: GetPayment,
    /// The URL of the payment page.
    pub url: String,
}

impl Page {
    /// Sends `payment.create`, which must reply `open`.
    pub async fn open(app: &Target, payment: &CreatePayment) -> Checked<Page> {
        match app.ask(payment).await? {
            PaymentState::Open { reference, test, url: Some(url) } => {
                Ok(Page { get: GetPayment { key: payment.key, test, amount: payment.amount, reference }, url })
            }
            state => Err(format!("payment.create replied {}, not open", status(&state))),
        }
    }

    /// Sends `payment.void`.
    pub async fn void(&self, app: &Target) -> Checked<PaymentState> {
        let GetPayment { key, test, amount, reference } = self.get.clone();
        app.ask(&VoidPayment { key, test, amount, reference: Some(reference) }).await
    }
}

/// Returns a state's `status` in the protocol.
pub fn status(state: &PaymentState) -> &'static str {
    match state {
        PaymentState::Open { .. } => "open",
        PaymentState::Processing { .. } => "processing",
        PaymentState::Paid { .. } => "paid",
        PaymentState::Failed { .. } => "failed",
        PaymentState::Voided => "voided",
    }
}

/// Runs the checks, and voids `payment`.
pub async fn check(app: &Target, samples: &Samples, payment: &CreatePayment, report: &mut Report) {
    report.record("Voids a payment that it never received", void_unknown(app, &samples.payment()).await);
    if let Some(page) = report.record("Opens one page per key", open_twice(app, payment).await) {
        let balance = samples.sparse_payment(payment.order_id);
        let opened = open_another(app, &balance, &page).await;
        report.record("Opens a new page for an order's second payment, whose optional fields are null", opened);
        report.record("Reports one state after a repeated void", void_twice(app, &page).await);
    }
}

async fn void_unknown(app: &Target, payment: &CreatePayment) -> Checked {
    let void = VoidPayment { key: payment.key, test: payment.test, amount: payment.amount, reference: None };
    for _ in 0..2 {
        let state = app.ask(&void).await?;
        if state != PaymentState::Voided {
            return Err(format!("payment.void without a reference replied {}, not voided", status(&state)));
        }
    }
    Ok(())
}

async fn open_twice(app: &Target, payment: &CreatePayment) -> Checked<Page> {
    let (first, second) = (Page::open(app, payment).await?, Page::open(app, payment).await?);
    if first.get.reference != second.get.reference {
        return Err(format!("one key created two payments: {:?} and {:?}", first.get.reference, second.get.reference));
    }
    Ok(first)
}

async fn open_another(app: &Target, payment: &CreatePayment, earlier: &Page) -> Checked {
    let page = Page::open(app, payment).await?;
    if page.get.reference == earlier.get.reference {
        return Err(format!("two keys share the payment {:?}", page.get.reference));
    }
    page.void(app).await.map(drop)
}

/// A provider that cannot cancel leaves the page open, so only a final state has to last.
async fn void_twice(app: &Target, page: &Page) -> Checked {
    let states = [page.void(app).await?, page.void(app).await?, app.ask(&page.get).await?];
    let lasts = |earlier: &PaymentState, later: &PaymentState| {
        matches!(earlier, PaymentState::Open { .. } | PaymentState::Processing { .. })
            || status(earlier) == status(later)
    };
    if states.windows(2).all(|pair| lasts(&pair[0], &pair[1])) {
        return Ok(());
    }
    let [first, second, read] = states.each_ref().map(status);
    Err(format!("payment.void replied {first}, then {second}, and payment.get replied {read}"))
}
