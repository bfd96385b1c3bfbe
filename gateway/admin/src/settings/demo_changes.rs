//! Warnings about access and recipients that anybody may have added while the shop was a demo.
//!
//! The demo admin can act through the accounts and keys that it adds. So the warnings name everything that the audit log
//! does not attribute to the caller's own account.

use gateway_shop::scope::Scope;
use operations::{Act, ActFilter, OperationsApi};
use service::{Caller, Error, PageQuery};
use shop_settings::{SettingsClient, Shop};
use users_client::UsersClient;
use users_client::api_keys::ApiKeysApi;
use users_client::setup::SetupStatus;
use users_client::staff::StaffApi;
use uuid::Uuid;
use webhooks_client::{WebhooksApi, WebhooksClient};

use crate::settings::checklist::SetupWarning;

/// Number of API keys, and of each service's audit entries, that are read. An older change counts as somebody else's.
const PAGE: u16 = 100;

/// What gives access to the shop or receives its data, and who changed it.
#[derive(Debug, Default)]
pub struct Grants {
    /// The caller as the audit log names them; `None` for a demo login.
    pub caller: Option<String>,
    /// The demo admin as the audit log names them. Its API keys are revoked when the shop goes live.
    pub demo_admin: Option<String>,
    /// The admins and staff other than the caller and the demo admin, with their email addresses.
    pub members: Vec<(Uuid, String)>,
    /// The API keys that are not revoked, with their names.
    pub api_keys: Vec<(Uuid, String)>,
    /// The webhooks, with their URLs.
    pub webhooks: Vec<(Uuid, String)>,
    /// Audit entries, each service's newest first.
    pub log: Vec<Act>,
}

/// Returns the warnings for a shop with these settings; none unless it was a demo.
pub async fn warnings(scope: &Scope, accounts: Option<SetupStatus>, shop: &Shop) -> Vec<SetupWarning> {
    let Some(accounts) = accounts.filter(|accounts| accounts.was_demo && !shop.live) else { return Vec::new() };
    match Box::pin(Grants::gather(scope, accounts)).await {
        Ok(grants) => grants.warnings(shop),
        Err(error) => {
            let message = format!(
                "this shop was a demo; review its staff, API keys, webhooks, bank details and notification addresses, \
                 which could not be checked: {}",
                error.message
            );
            vec![SetupWarning { code: "DEMO_UNCHECKED".to_owned(), message, items: Vec::new() }]
        }
    }
}

async fn audit_log(scope: &Scope, caller: &Caller, service: &str, about: Option<Uuid>) -> Result<Vec<Act>, Error> {
    let Some(found) = scope.clients.operations.iter().find(|one| one.service == service) else { return Ok(Vec::new()) };
    Ok(found.api.acts(caller, ActFilter { about }, PageQuery::first(PAGE)).await?.items)
}

impl Grants {
    async fn gather(scope: &Scope, accounts: SetupStatus) -> Result<Grants, Error> {
        let (clients, caller) = (&scope.clients, scope.caller.with_idempotency_key(None));
        let (members, keys, webhooks, access_log, webhook_log, settings_log) = tokio::try_join!(
            clients.users.staff_members(&caller),
            clients.users.api_keys(&caller, PageQuery::first(PAGE)),
            clients.webhooks.webhooks(&caller),
            audit_log(scope, &caller, UsersClient::SERVICE, None),
            audit_log(scope, &caller, WebhooksClient::SERVICE, None),
            audit_log(scope, &caller, SettingsClient::SERVICE, Some(Uuid::nil())),
        )?;
        let known = [caller.user_id(), accounts.demo_admin_id];
        let members = members.into_iter().filter(|member| !known.contains(&Some(member.id)));
        let keys = keys.items.into_iter().filter(|key| key.revoked_at.is_none());
        Ok(Grants {
            caller: Some(caller.actor()?).filter(|_| !accounts.caller_is_demo),
            demo_admin: accounts.demo_admin_id.map(|id| format!("user:{id}")),
            members: members.map(|member| (member.id.uuid(), member.email)).collect(),
            api_keys: keys.map(|key| (key.id.uuid(), key.name)).collect(),
            webhooks: webhooks.into_iter().map(|webhook| (webhook.id, webhook.url)).collect(),
            log: [access_log, webhook_log, settings_log].concat(),
        })
    }

    /// Names what somebody other than the caller added or last changed.
    pub fn warnings(&self, shop: &Shop) -> Vec<SetupWarning> {
        let is_foreign = |actor: Option<&str>| actor.is_none() || actor != self.caller.as_deref();
        let names = |all: &[(Uuid, String)], is_named: &dyn Fn(Uuid) -> bool| -> Vec<String> {
            all.iter().filter(|(id, _)| is_named(*id)).map(|(_, name)| name.clone()).collect()
        };
        let staff = names(&self.members, &|id| is_foreign(self.admitted_by(id)));
        let keys = names(&self.api_keys, &|id| {
            let creator = self.last_actor(id, &["api_key.create"]);
            is_foreign(creator) && (creator.is_none() || creator != self.demo_admin.as_deref())
        });
        let webhooks =
            names(&self.webhooks, &|id| is_foreign(self.last_actor(id, &["webhook.create", "webhook.update"])));
        let mut bank = vec![shop.bank_transfer.instructions.clone()];
        bank.retain(|text| !text.is_empty() && is_foreign(self.last_editor("bank_transfer")));
        let source = if shop.notification_emails.is_empty() { "seller" } else { "notification_emails" };
        let recipients = if is_foreign(self.last_editor(source)) { shop.staff_emails().to_vec() } else { Vec::new() };
        [
            ("DEMO_STAFF", "admins and staff", staff),
            ("DEMO_API_KEYS", "API keys", keys),
            ("DEMO_WEBHOOKS", "webhooks", webhooks),
            ("DEMO_BANK_DETAILS", "bank details", bank),
            ("DEMO_NOTIFICATIONS", "notification addresses", recipients),
        ]
        .into_iter()
        .filter(|(_, _, items)| !items.is_empty())
        .map(|(code, subject, items)| {
            let list = items.join(", ");
            let message =
                format!("this shop was a demo, and these {subject} were not added with your own account: {list}");
            SetupWarning { code: code.to_owned(), message, items }
        })
        .collect()
    }

    fn last_actor(&self, subject: Uuid, actions: &[&str]) -> Option<&str> {
        let entry = self.log.iter().find(|act| act.subject_id == subject && actions.contains(&act.action.as_str()));
        entry.map(|act| act.actor.as_str())
    }

    /// Returns who gave a member their role, directly or by an invitation.
    fn admitted_by(&self, member: Uuid) -> Option<&str> {
        let own = format!("user:{member}");
        self.log.iter().find_map(|act| match act.action.as_str() {
            "user.set_role" | "staff.set_role" if act.subject_id == member => Some(Some(act.actor.as_str())),
            "staff.accept_invitation" if act.actor == own => Some(self.last_actor(act.subject_id, &["staff.invite"])),
            _ => None,
        })?
    }

    /// Returns who last changed a setting. An entry's reason lists the settings that it changed.
    fn last_editor(&self, setting: &str) -> Option<&str> {
        let names_it = |act: &&Act| act.reason.iter().flat_map(|reason| reason.split(", ")).any(|name| name == setting);
        self.log.iter().filter(|act| act.action == "shop.update").find(names_it).map(|act| act.actor.as_str())
    }
}
