//! Shows the running shop's own list of problems, which covers settings that this command's environment lacks.

use service::Env;

use super::Finding;
use crate::{
    data_folder::DataFolder,
    error::Result,
    service_name::ServiceName,
    status::{self, Problem},
    wire::Settings,
};

const WHAT: &str = "problems";

/// Returns nothing for a data folder whose shop is stopped.
pub(super) async fn check(folder: &DataFolder) -> Result<Vec<Finding>> {
    let (problems, advice) = if folder.gives_way_to_environment() {
        let settings = Settings::new(Env::process())?;
        let url = settings.url_or_default(ServiceName::Gateway)?;
        let problems = match settings.keys() {
            Ok(keys) => status::problems_at(url.trim_end_matches('/'), &keys).await,
            Err(_) => None,
        };
        (
            problems,
            "If the shop is running, set JWT_SECRET and the gateway's http address in GATEWAY_URL, or open the console",
        )
    } else if let Some(shop) = folder.running_shop()? {
        (status::problems(folder, &shop).await, "Open Settings > System in the console")
    } else {
        return Ok(Vec::new());
    };
    Ok(match problems {
        None => vec![Finding::warning(WHAT, "the shop's list cannot be read", advice)],
        Some(problems) if problems.is_empty() => vec![Finding::good(WHAT, "none")],
        Some(problems) => problems.into_iter().map(finding).collect(),
    })
}

fn finding(Problem { urgent, title, advice, detail, .. }: Problem) -> Finding {
    let found = format!("{title} ({})", detail.replace('\n', "; "));
    if urgent { Finding::bad(WHAT, found, advice) } else { Finding::warning(WHAT, found, advice) }
}
