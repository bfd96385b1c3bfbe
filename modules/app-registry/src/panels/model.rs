//! The access rules of panels and actions. No I/O.

use apps::panels::{AppAction, AppPanel};
use apps::protocol::{PanelContent, PanelList, PanelSubject, Place, Staff};
use service::{Caller, Error, Permission};
use uuid::Uuid;

/// Checks that the caller may see the page. Returns them as staff, or `None` on their own account page.
pub(super) fn authorise(caller: &Caller, subject: &PanelSubject) -> Result<Option<Staff>, Error> {
    let Some((read, _)) = subject.place.permissions() else {
        let is_own = subject.customer.as_ref().and_then(|customer| customer.id) == Some(caller.user()?.user_id);
        return if is_own { Ok(None) } else { Err(Error::forbidden("only its owner can see an account's panel")) };
    };
    let claims = caller.require(read)?;
    let email = (!claims.api_key).then(|| claims.email.clone());
    Ok(Some(Staff { id: claims.user_id, name: claims.username.clone(), email }))
}

/// Returns the id of the console page's object.
pub(super) fn object(subject: &PanelSubject) -> Option<Uuid> {
    match subject.place {
        Place::Order => Some(subject.order.as_ref()?.id.uuid()),
        Place::Product => Some(subject.product.as_ref()?.group_id.uuid()),
        Place::Customer => Some(subject.customer.as_ref()?.record_id?.uuid()),
        Place::Account => None,
    }
}

/// Returns the title and the actions that the caller's permissions allow; `None` if there are none.
pub(super) fn offer(list: &PanelList, place: Place, caller: &Caller) -> Option<AppPanel> {
    let is_open = |at: Place, needs: Option<Permission>| at == place && needs.is_none_or(|it| caller.can(it));
    let title = list.panels.iter().find(|it| is_open(it.place, it.permission)).map(|it| it.title.clone());
    let actions = list.actions.iter().filter(|it| is_open(it.place, it.permission)).cloned();
    let actions =
        Vec::from_iter(actions.map(|it| AppAction { action_id: it.id, label: it.label, confirm: it.confirm }));
    (title.is_some() || !actions.is_empty()).then(|| AppPanel { title, actions, ..AppPanel::default() })
}

/// Adds the app's content to an offer; `None` if the panel is then empty.
pub(super) fn fill(mut offer: AppPanel, content: PanelContent) -> Option<AppPanel> {
    offer.actions.retain(|action| !content.hidden_action_ids.contains(&action.action_id));
    let panel = AppPanel { text: content.text, rows: content.rows, ..offer };
    (panel.text.is_some() || !panel.rows.is_empty() || !panel.actions.is_empty()).then_some(panel)
}

/// Leaves out the actions, because only the app knows which of them apply.
pub(super) fn unavailable(offer: AppPanel) -> AppPanel {
    AppPanel { title: offer.title, unavailable: true, ..AppPanel::default() }
}
