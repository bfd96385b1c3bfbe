//! The GraphQL type of the shop's problems.

use admin_api::problems::{self, Wording};
use domain::Language;
use graphql::SimpleObject;

/// Something that needs the merchant's attention.
#[derive(SimpleObject)]
pub struct ShopProblem {
    /// The kind of problem, e.g. disk_low; unique in the list. Later releases may add kinds.
    kind: String,
    /// Whether the problem sends an alert and makes /health/shop respond with 503. False for advice.
    urgent: bool,
    /// The problem in one line.
    title: &'static str,
    /// The steps that resolve the problem.
    advice: &'static str,
    /// The technical findings in English, one per line.
    detail: String,
}

impl ShopProblem {
    pub(crate) fn new(problems::ShopProblem { kind, detail }: problems::ShopProblem, language: Language) -> Self {
        let Wording { title, advice } = kind.wording(language);
        ShopProblem { kind: kind.name(), urgent: kind.is_urgent(), title, advice, detail }
    }
}
