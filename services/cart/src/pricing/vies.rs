//! Client of the REST interface of VIES, the EU's register of VAT IDs.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use chrono::{SubsecRound, Utc};
use domain::VatIdCheck;
use serde::Deserialize;
use serde_json::json;
use service::Error;
use shop_settings::VatId;
use tokio::sync::{OnceCell, Semaphore};

/// The time for all attempts together. It is shorter than the timeout of a checkout's call between services.
const TIMEOUT: Duration = Duration::from_secs(5);
const RETRY_DELAYS: [Duration; 2] = [Duration::from_millis(200), Duration::from_millis(600)];
/// The faults that the merchant must resolve.
const REFUSALS: [&str; 2] = ["INVALID_REQUESTER_INFO", "IP_BLOCKED"];
const MAX_CONCURRENT_CHECKS: usize = 8;
const MAX_RESPONSE_BYTES: usize = 16 * 1024;
const MAX_TEXT_CHARS: usize = 200;

/// Checks VAT IDs.
pub struct Vies {
    url: Option<String>,
    client: OnceCell<reqwest::Client>,
    permits: Semaphore,
    /// The seller's ID and the fault of the last refusal, until VIES gives a result again.
    refused: Mutex<Option<(String, String)>>,
}

/// VIES reports a failure in the body, also with status 200.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Response {
    valid: Option<bool>,
    name: Option<String>,
    request_identifier: Option<String>,
    error_wrappers: Option<Vec<Failure>>,
}

#[derive(Deserialize)]
struct Failure {
    error: String,
}

impl Response {
    fn fault(&self) -> Option<&str> {
        Some(self.error_wrappers.as_ref()?.first()?.error.as_str())
    }

    /// Returns whether another attempt would get the same response.
    fn is_final(&self) -> bool {
        self.fault().map_or(self.valid.is_some(), |fault| {
            REFUSALS.contains(&fault) || matches!(fault, "INVALID_INPUT" | "VAT_BLOCKED")
        })
    }
}

type Attempt = Result<Response, Box<dyn std::error::Error + Send + Sync>>;

impl Vies {
    /// Creates a client for the URL of `check-vat-number`. Without one, no ID is verified.
    pub fn new(url: Option<String>) -> Vies {
        Vies { url, client: OnceCell::new(), permits: Semaphore::new(MAX_CONCURRENT_CHECKS), refused: Mutex::default() }
    }

    /// Checks a buyer's ID. It stays unverified if VIES fails. Errors: 422 if VIES rejects it.
    pub async fn check(&self, buyer: &VatId, seller: &VatId) -> Result<VatIdCheck, Error> {
        let unverified = VatIdCheck {
            vat_id: buyer.as_str().to_owned(),
            verified: false,
            checked_at: Utc::now().trunc_subsecs(0),
            name: None,
            consultation_number: None,
        };
        let result = tokio::time::timeout(TIMEOUT, self.request_with_retries(buyer, seller)).await;
        let failure = match result.unwrap_or_else(|elapsed| Err(elapsed.into())) {
            Ok(response) => {
                self.track_refusal(seller, &response);
                match (response.fault(), response.valid) {
                    (None, Some(true)) => {
                        let name = response.name.as_deref().and_then(stated);
                        let consultation_number = response.request_identifier.as_deref().and_then(stated);
                        return Ok(VatIdCheck { verified: true, name, consultation_number, ..unverified });
                    }
                    (None, Some(false)) | (Some("INVALID_INPUT"), _) => {
                        return Err(VatId::invalid(
                            "this VAT ID is not registered for trade in the EU; correct it or remove it",
                        ));
                    }
                    (fault, _) => fault.unwrap_or("the response has no result").to_owned(),
                }
            }
            Err(error) => error.to_string(),
        };
        tracing::warn!(failure, country = buyer.parts().0, "VIES did not check a VAT ID, so VAT is charged");
        Ok(unverified)
    }

    /// Describes the refusal of this process's last check, unless the seller's ID has changed since.
    pub fn refusal(&self, seller: &VatId) -> Option<String> {
        let (id, fault) = self.refused.lock().unwrap_or_else(PoisonError::into_inner).clone()?;
        (id == seller.as_str()).then(|| format!("VIES responds to the checks of {id} with {fault}"))
    }

    fn track_refusal(&self, seller: &VatId, response: &Response) {
        let refusal = response.fault().filter(|fault| REFUSALS.contains(fault));
        if refusal.is_some() || (response.fault().is_none() && response.is_final()) {
            *self.refused.lock().unwrap_or_else(PoisonError::into_inner) =
                refusal.map(|fault| (seller.as_str().to_owned(), fault.to_owned()));
        }
    }

    async fn request_with_retries(&self, buyer: &VatId, seller: &VatId) -> Attempt {
        let mut attempt = self.request(buyer, seller).await;
        for delay in RETRY_DELAYS {
            if self.url.is_none() || attempt.as_ref().is_ok_and(Response::is_final) {
                break;
            }
            tokio::time::sleep(delay).await;
            attempt = self.request(buyer, seller).await;
        }
        attempt
    }

    #[expect(clippy::disallowed_methods, reason = "reads another company's response")]
    async fn request(&self, buyer: &VatId, seller: &VatId) -> Attempt {
        let url: reqwest::Url = self.url.as_deref().ok_or("no URL is configured")?.parse()?;
        let _permit = self.permits.try_acquire().map_err(|_| "too many checks are running")?;
        let client = self.client.get_or_try_init(|| async { service::client::plain_client(&url, TIMEOUT) }).await?;
        // VIES gives a consultation number only to a requester with a VAT ID.
        let body = json!({
            "countryCode": buyer.parts().0, "vatNumber": buyer.parts().1,
            "requesterMemberStateCode": seller.parts().0, "requesterNumber": seller.parts().1,
        });
        let mut response = client.post(url).json(&body).send().await?;
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await? {
            bytes.extend_from_slice(&chunk);
            if bytes.len() > MAX_RESPONSE_BYTES {
                return Err("the response is too large".into());
            }
        }
        serde_json::from_slice(&bytes)
            .map_err(|_| format!("unexpected response with status {}", response.status()).into())
    }
}

/// Returns a text as one short line. A state that does not disclose it sends `---`.
fn stated(text: &str) -> Option<String> {
    let line: String = text.replace(char::is_control, " ").trim().chars().take(MAX_TEXT_CHARS).collect();
    line.contains(char::is_alphanumeric).then_some(line)
}
