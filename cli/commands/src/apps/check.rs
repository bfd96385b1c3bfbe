//! `prost apps check`: sends an app sample requests, and validates its replies with the shop's own code.

mod discounts;
mod labels;
mod panels;
mod payments;
mod refunds;
mod report;
mod samples;
mod target;
#[cfg(test)]
mod tests;

use std::time::Duration;

use apps::protocol::{GetShippingRates, Request};
use apps::{CallError, Capability};
use domain::Currency;
use reqwest::Url;
use service::{Token, signature};
use tokio::net::TcpListener;

use self::report::{Checked, Report};
use self::{samples::Samples, target::Target};
use crate::{
    error::{Error, Result},
    terminal::{self, Paint},
};

/// Options of `apps check`.
#[derive(Debug, Clone, clap::Args)]
pub struct Options {
    /// The app's URL
    #[arg(value_parser = http_url)]
    url: String,
    /// The secret that the app verifies signatures with [default: APP_SECRET]
    #[arg(long)]
    secret: Option<String>,
    /// CHECKOUT_RULES, DISCOUNTS, SHIPPING_RATES, TAX, PAYMENT, LABELS or PANELS; repeatable
    /// [default: all that the app does not refuse]
    #[arg(long = "capability", value_name = "NAME", value_delimiter = ',')]
    capabilities: Vec<Capability>,
    /// Currency of the sample requests
    #[arg(long, value_name = "CODE", default_value = "EUR")]
    currency: Currency,
    /// How long to wait for you to pay the test payment that is then refunded
    #[arg(long = "wait", value_name = "SECONDS", default_value_t = 60)]
    wait_s: u16,
}

fn http_url(text: &str) -> Result<String, &'static str> {
    let url = Url::parse(text).ok().filter(|url| matches!(url.scheme(), "http" | "https"));
    url.map(String::from).ok_or("expected a URL such as http://127.0.0.1:4000/")
}

/// Runs the command.
pub async fn run(options: Options) -> Result<()> {
    let report = check(&options).await?;
    terminal::print(&report.render(Paint::for_stdout()))?;
    report.verdict()
}

async fn check(options: &Options) -> Result<Report> {
    let app = Target::new(&options.url, secret(options)?);
    // Stands in for the shop, so that callbacks and the return from the payment page lead somewhere.
    let listener = TcpListener::bind("127.0.0.1:0").await.map_err(Error::system("opening a port for callbacks"))?;
    let address = listener.local_addr().map_err(Error::system("reading the port for callbacks"))?;
    let shop = axum::Router::new().fallback(|| async { "prost apps check continues in the terminal.\n" });
    let server = tokio::spawn(axum::serve(listener, shop).into_future());

    let samples = Samples { currency: options.currency, shop_url: format!("http://{address}") };
    let mut run = Run { app, named: &options.capabilities, report: Report::default() };
    let finished = Box::pin(run.all(&samples, Duration::from_secs(options.wait_s.into()))).await;
    server.abort();
    finished.map(|()| run.report)
}

fn secret(options: &Options) -> Result<Token> {
    let Some(secret) = options.secret.clone().or_else(|| std::env::var("APP_SECRET").ok()).map(Token::new) else {
        return Err(Error::Usage("the app's secret is missing: set APP_SECRET, or pass --secret".to_owned()));
    };
    match signature::signatures(std::slice::from_ref(&secret), "", 0, "") {
        Some(_) => Ok(secret),
        None => Err(Error::Usage("the secret must be whsec_ followed by Base64".to_owned())),
    }
}

struct Run<'a> {
    app: Target,
    /// The capabilities that the app must have. If there are none, its replies decide.
    named: &'a [Capability],
    report: Report,
}

impl Run<'_> {
    async fn all(&mut self, samples: &Samples, wait: Duration) -> Result<()> {
        let (full, sparse) = (|| samples.purchase(), || samples.sparse_purchase());
        self.checkout(&samples.validation(), &samples.sparse_validation()).await?;
        discounts::check(self, samples).await?;
        let rates = |purchase| GetShippingRates { purchase, methods: Vec::new() };
        self.checkout(&rates(full()), &rates(sparse())).await?;
        self.checkout(&samples.tax(), &samples.sparse_tax()).await?;
        let payment = samples.payment();
        if self.begin(&payment).await? {
            payments::check(&self.app, samples, &payment, &mut self.report).await;
            refunds::check(&self.app, samples, wait, &mut self.report).await;
            if self.named.contains(&Capability::Payment) && !wait.is_zero() {
                self.report.require(refunds::ONCE);
            }
        }
        panels::check(self).await?;
        labels::check(self, samples).await
    }

    async fn checkout<R: Request>(&mut self, full: &R, sparse: &R) -> Result<()> {
        if self.begin(full).await? {
            let reply = self.app.ask(sparse).await;
            self.report.record("Replies if the optional fields are null, as in a draft", reply);
        }
        Ok(())
    }

    /// Runs the checks that all capabilities share. Returns whether the capability's own checks should follow.
    async fn begin<R: Request>(&mut self, request: &R) -> Result<bool> {
        let Some(reply) = self.open(request).await? else { return Ok(false) };
        let has_replied = self.report.record(&format!("Replies to {}", R::TYPE), reply).is_some();
        if has_replied {
            self.app.check_signatures(request, &mut self.report).await;
        }
        Ok(has_replied)
    }

    /// Starts a capability's section with its first request. Returns `None` if the capability is skipped.
    async fn open<R: Request>(&mut self, request: &R) -> Result<Option<Checked<R::Reply>>> {
        if !self.named.is_empty() && !self.named.contains(&R::CAPABILITY) {
            return Ok(None);
        }
        let reply = match self.app.send(request).await {
            Err(error @ CallError::Unreachable(_)) if self.report.is_empty() => {
                return Err(Error::failed(error.to_string(), "Start the app, and check its URL and its log"));
            }
            Err(CallError::Status(status @ (400..=499 | 501))) if self.named.is_empty() => {
                self.report.heading(format!("{}: skipped, as {} got status {status}", R::CAPABILITY.as_str(), R::TYPE));
                return Ok(None);
            }
            reply => reply.map_err(|error| self.explain(&error)),
        };
        self.report.heading(R::CAPABILITY.as_str().to_owned());
        Ok(Some(reply))
    }

    fn explain(&self, error: &CallError) -> String {
        match self.named {
            [] => format!("{error}. If the app lacks this capability, reply with status 400, or pass --capability"),
            _ => error.to_string(),
        }
    }
}
