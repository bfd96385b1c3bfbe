//! `prost seed`: loads the demo catalogue.

use crate::{
    data_folder::DataFolder,
    error::Result,
    session::{self, Needs},
    terminal, wire,
};

/// Runs the command.
pub async fn run(folder: DataFolder) -> Result<()> {
    let logins = session::run(&folder, Needs::Databases, async |settings, progress| {
        progress.step("loading the demo catalogue");
        Ok(wire::seed(settings).await?)
    })
    .await?;
    let Some(logins) = logins else {
        return terminal::print("Nothing was loaded, because this shop is live or its demo data was removed.\n");
    };
    let row = |login: &wire::DemoLogin| vec![login.email.to_owned(), login.password.to_owned(), login.role.to_string()];
    let rows: Vec<Vec<String>> = logins.iter().map(row).collect();
    let about_logins = match rows.as_slice() {
        [] => folder.adapt("To create the first admin, open the link that this prints:\n  ./prost users setup-link\n"),
        rows => format!("Demo logins:\n{}", terminal::table(rows)),
    };
    terminal::print(&format!("The demo catalogue is loaded. {about_logins}"))
}
