//! The list of problems that need the merchant. See ADR 67 in `docs/adr`.
//!
//! Each service runs its [`Checks`] on request. Each gateway's [`Monitor`] polls them, keeps the result in
//! [`ShopHealth`], and passes it to the [`Alerts`] of the users service, which tell the merchant once.
//!
//! To add a problem, add a [`Kind`] with its texts, and a [`Source`] in the service's `start`.

mod alerts;
mod checks;
mod health;
mod kind;
mod ledger;
mod monitor;

pub use alerts::{ALL as STATEMENTS, Alerts, Channel};
pub use checks::{Checks, Source};
pub use health::{CheckoutStep, ShopHealth};
pub use kind::{Kind, Wording};
pub use ledger::Alert;
pub use monitor::Monitor;
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::AdminClient;

/// Number of checks that an outage must last before it is listed, and that a problem must be gone before it is
/// announced as resolved.
pub const SETTLING_CHECKS: u32 = 4;

const MAX_PROBLEMS: usize = 50;
const MAX_DETAIL_CHARS: usize = 2000;

/// Something that needs the merchant's attention.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ShopProblem {
    /// The kind of problem, e.g. `disk_low`. Later releases may add kinds, which this one reads as `other`.
    #[schema(value_type = String, max_length = 50)]
    pub kind: Kind,
    /// The findings in English, one per line.
    #[schema(max_length = 2000)]
    pub detail: String,
}

impl ShopProblem {
    /// Creates a problem, and shortens a long `detail`.
    pub fn new(kind: Kind, detail: &str) -> ShopProblem {
        ShopProblem { kind, detail: detail.chars().filter(|c| *c != '\0').take(MAX_DETAIL_CHARS).collect() }
    }
}

/// The result of one check of all services.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProblemReport {
    /// The current problems.
    #[schema(max_items = 50)]
    pub problems: Vec<ShopProblem>,
    /// Whether everything could be checked. Only then is a missing problem gone.
    pub complete: bool,
}

/// Reads the problems of one service.
#[service::api(client = AdminClient)]
pub trait ProblemsApi: Send + Sync {
    /// List this service's problems, such as dead letters or emails that cannot be sent ({access}).
    #[get("/admin/problems", staff(SystemRead))]
    async fn problems(&self, caller: &Caller) -> Result<Vec<ShopProblem>, Error>;
}

/// Alerts the merchant. Only the users service has this operation.
#[service::api(client = AdminClient)]
pub trait AlertsApi: Send + Sync {
    /// Report the shop's problems, so that new and resolved ones are announced. Gateways call this after each check.
    #[post("/admin/problem-reports", admin, ignores_key)]
    async fn report_problems(&self, caller: &Caller, report: ProblemReport) -> Result<(), Error>;
}
