//! The summary that `up` prints when the shop is ready.

use service::Role;

use crate::{
    data_folder::{DataFolder, Shop, in_shell},
    terminal::Paint,
    wire::{self, DemoLogin, Settings},
};

/// Heading of the demo logins.
pub(super) const DEMO_LOGINS: &str = "Demo logins";

/// Formats a setup link with its instructions.
pub fn setup_invitation(link: &str) -> String {
    let hours = users::setup::LINK_LIFETIME.as_secs() / 3600;
    format!("Create your admin account with this link. It works once, within {hours} hours:\n  {link}")
}

/// Creates and formats a setup link; empty if the shop has an admin. It is kept out of the stored summary and the log.
pub(super) async fn new_invitation(settings: &Settings) -> Result<String, wire::Error> {
    let link = wire::new_setup_link(settings, &settings.setup_origin()?).await?;
    Ok(link.map(|link| format!("\n{}\n", setup_invitation(&link))).unwrap_or_default())
}

/// Formats the URLs and, for a demo, its logins and three things to try.
pub(super) fn text(folder: &DataFolder, shop: &Shop, logins: &[DemoLogin], paint: Paint) -> String {
    let url = shop.url();
    let mut text = format!(
        "{}\n\n  shop       {url}\n  console    {url}/console (for admins)\n  GraphQL    {url}/graphql (explorer: {url}/graphiql)\n  REST       {}/docs and the next five ports\n  data       {}\n",
        paint.bold(&paint.green("The shop is running.")),
        crate::address::local_url(shop.host, shop.port + 1),
        folder.path().display(),
    );
    if logins.is_empty() {
        text.push_str(&format!("  checklist  {url}/console/setup\n"));
        return text;
    }
    text.push_str(&format!("\n{}\n", paint.bold(DEMO_LOGINS)));
    for DemoLogin { email, password, role, .. } in logins {
        text.push_str(&format!("  {email}  {password}  ({role})\n"));
    }
    if logins.iter().all(|login| login.role != Role::Admin) {
        text.push_str(&format!(
            "  The public admin password is refused, because the shop listens on {}. Get your own with\n  {}, or start with DEMO=true to let anybody in.\n",
            shop.host,
            folder.command("users new-password admin@prost.example"),
        ));
    }
    let pid_file = in_shell(&folder.postgres().data_folder().unwrap_or_default().join("postmaster.pid"));
    text.push_str(&format!(
        "\n{}\n{}",
        paint.bold("Three things to try"),
        IN_THE_DEMO.replace("URL", &url).replace("PID_FILE", &pid_file),
    ));
    text
}

/// Suggestions for a shop with demo data. Each must work exactly as printed.
const IN_THE_DEMO: &str = r#"  1. Buy something: open URL, pick a demo login, and watch the order's status update live;
     URL/break-it can add sample discounts, tax rates and shipping methods first
  2. Break it: URL/break-it simulates a declined payment, a lost payment response and two buyers
     racing for the last unit; URL/console shows admins each step across the services
  3. Kill the database during a checkout: the shop restarts it, and no order is lost or duplicated
       kill -9 $(head -n 1 PID_FILE)
"#;
