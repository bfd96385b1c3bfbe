//! Checks of panels and actions. Each is asked about an object that the app has never seen.

use apps::protocol::{
    GetPanel, ListPanels, PanelCustomer, PanelOrder, PanelProduct, PanelSubject, Place, RunAction, Staff,
};
use domain::{CustomerId, Language, OrderId, ProductGroupId, UserId};
use serde_json::json;
use uuid::Uuid;

use super::{Run, report::Checked, target::Target};
use crate::error::Result;

/// Reads every declared panel, and runs every declared action twice.
pub(super) async fn check(run: &mut Run<'_>) -> Result<()> {
    let (language, request) = (Language::default(), ListPanels { language: Language::default() });
    let Some(reply) = run.open(&request).await? else { return Ok(()) };
    let Run { app, report, .. } = run;
    let Some(list) = report.record("Replies to panel.list", reply) else { return Ok(()) };
    app.check_signatures(&request, report).await;
    let staff = Staff { id: UserId::new(), name: "prost apps check".to_owned(), email: None };
    for place in list.panels.iter().map(|panel| panel.place) {
        let staff = place.permissions().map(|_| staff.clone());
        let mut request = GetPanel { subject: subject(place), language, staff };
        report.record(&format!("Replies to panel.get for the place {}", json!(place)), app.ask(&request).await);
        if let (Place::Customer, Some(customer)) = (place, &mut request.subject.customer) {
            (customer.id, customer.email) = (None, None);
            report.record("Replies for a customer without an account", app.ask(&request).await);
        }
    }
    for action in list.actions {
        let name = format!("Runs the action {:?}, and replies the same to its key again", action.id);
        let (key, subject) = (Uuid::now_v7().simple().to_string(), subject(action.place));
        let request = RunAction { key, action_id: action.id, subject, language, staff: staff.clone() };
        report.record(&name, repeats(app, &request).await);
    }
    Ok(())
}

async fn repeats(app: &Target, request: &RunAction) -> Checked {
    let (first, second) = (app.ask(request).await?, app.ask(request).await?);
    if first.message == second.message {
        Ok(())
    } else {
        Err(format!("one key got the messages {} and {}", json!(first.message), json!(second.message)))
    }
}

fn subject(place: Place) -> PanelSubject {
    let is_record = place == Place::Customer;
    PanelSubject {
        place,
        order: (place == Place::Order).then(|| PanelOrder { id: OrderId::new(), number: Some("CHECK-1".to_owned()) }),
        product: (place == Place::Product)
            .then(|| PanelProduct { group_id: ProductGroupId::new(), name: "Sencha".to_owned() }),
        customer: (place != Place::Product).then(|| PanelCustomer {
            id: Some(UserId::new()),
            record_id: is_record.then(CustomerId::new),
            email: is_record.then(|| "ada@example.com".to_owned()),
        }),
    }
}
