//! The summary that `up` prints when the shop is ready.

use service::Role;

use crate::{
    data_folder::{DataFolder, Shop, in_shell},
    terminal::Paint,
    wire::DemoLogin,
};

/// Formats the URLs, demo logins and three things to try.
pub(super) fn text(folder: &DataFolder, shop: &Shop, logins: &[DemoLogin], paint: Paint) -> String {
    let url = shop.url();
    let mut text = format!(
        "{}\n\n  shop       {url}\n  console    {url}/console (for admins)\n  GraphQL    {url}/graphql (explorer: {url}/graphiql)\n  REST       {}/docs and the next five ports\n  data       {}\n",
        paint.bold(&paint.green("The shop is running.")),
        crate::data_folder::url(shop.host, shop.port + 1),
        folder.path().display(),
    );
    if !logins.is_empty() {
        text.push_str(&format!("\n{}\n", paint.bold("Demo logins")));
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
    }
    let things = if logins.is_empty() { IN_AN_EMPTY_SHOP } else { IN_THE_DEMO };
    text.push_str(&format!(
        "\n{}\n{}",
        paint.bold("Three things to try"),
        [things, EVERYWHERE]
            .concat()
            .replace("URL", &url)
            .replace("PROMOTE", &folder.command("users promote"))
            .replace(
                "PID_FILE",
                &in_shell(&folder.postgres().data_folder().unwrap_or_default().join("postmaster.pid"))
            ),
    ));
    text
}

/// Suggestions for a shop with demo data. Each must work exactly as printed.
const IN_THE_DEMO: &str = r#"  1. Buy something: open URL, pick a demo login, and watch the order's status update live
  2. Break it: URL/break-it simulates a declined payment, a lost payment response and two buyers
     racing for the last unit; URL/console shows admins each step across the services
"#;

/// Suggestions for an empty shop.
const IN_AN_EMPTY_SHOP: &str = r#"  1. Register at URL, then make your account an admin: PROMOTE EMAIL
  2. Add products at URL/console, by hand or from a CSV file
"#;

const EVERYWHERE: &str = r#"  3. Kill the database during a checkout: the shop restarts it, and no order is lost or duplicated
       kill -9 $(head -n 1 PID_FILE)
"#;
