//! Warnings about access, recipients, content and gift cards that anybody may have added while the shop was a demo.
//!
//! The demo admin can act through the accounts and keys that it adds. So the warnings name everything that the audit log
//! does not attribute to the caller's own account.

use admin_api::{Act, ActFilter, AdminApi};
use apps::api::AppsApi;
use cart_client::pages::PagesApi;
use cart_client::storefront::{CATEGORY_PAGES, LayoutQuery, MenuHandle, PRODUCT_PAGES, StorefrontApi, layout_path};
use gateway_shop::scope::Scope;
use payments_client::PaymentsClient;
use payments_client::gift_cards::{GiftCardFilter, GiftCardsApi};
use products_client::ProductsClient;
use products_client::price_lists::PriceListsApi;
use products_client::redirects::{Redirect, RedirectFilter, RedirectsApi};
use service::{Caller, Error, PageQuery};
use shop_settings::{SettingsClient, Shop};
use users_client::UsersClient;
use users_client::api_keys::ApiKeysApi;
use users_client::setup::SetupStatus;
use users_client::staff::StaffApi;
use uuid::Uuid;
use webhooks_client::{WebhooksApi, WebhooksClient};

use crate::settings::checklist::SetupWarning;

/// Number of items that are read of each list and audit log. An older change counts as somebody else's.
const PAGE: u16 = 100;

/// Shop content that a demo visitor could have changed, with its audit entries.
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
    /// The apps, with their URLs.
    pub apps: Vec<(Uuid, String)>,
    /// The handles of the menus that have saved items.
    pub menus: Vec<String>,
    /// The paths of the pages with saved sections, and whether their draft differs from what is published.
    pub layouts: Vec<(String, bool)>,
    /// The redirects.
    pub redirects: Vec<Redirect>,
    /// The enabled gift cards that have a balance, with their last characters.
    pub gift_cards: Vec<(Uuid, String)>,
    /// The price lists, with their names.
    pub price_lists: Vec<(Uuid, String)>,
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
                "this shop was a demo; review its staff, API keys, webhooks, apps, bank details, notification \
                 addresses, storefront, redirects, price lists and gift cards, which could not be checked: {}",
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

async fn menus(scope: &Scope, caller: &Caller) -> Result<Vec<String>, Error> {
    let mut saved = Vec::new();
    for handle in [MenuHandle::Main, MenuHandle::Footer] {
        if !scope.clients.cart.get_menu(caller, handle).await?.items.is_empty() {
            saved.push(handle.to_string());
        }
    }
    Ok(saved)
}

async fn layouts(scope: &Scope, caller: &Caller) -> Result<Vec<(String, bool)>, Error> {
    let mut pages = vec![None, Some(PRODUCT_PAGES.to_owned()), Some(CATEGORY_PAGES.to_owned())];
    pages.extend(scope.clients.cart.list_pages(caller).await?.items.into_iter().map(|page| Some(page.slug)));
    let mut saved = Vec::new();
    for page in pages {
        let path = layout_path(page.as_deref());
        let layout = scope.clients.cart.get_layout(caller, &LayoutQuery { page }).await?;
        if layout.revision > 0 {
            saved.push((path, layout.has_unpublished_changes));
        }
    }
    Ok(saved)
}

/// Returns the newest redirects to other sites, and the newest within the shop.
async fn redirects(scope: &Scope, caller: &Caller) -> Result<Vec<Redirect>, Error> {
    let (products, page) = (&scope.clients.products, PageQuery::first(PAGE));
    let external = products.redirects(caller, &RedirectFilter { q: Some("://".to_owned()) }, &page).await?.items;
    let mut others = products.redirects(caller, &RedirectFilter::default(), &page).await?.items;
    others.retain(|redirect| !external.contains(redirect));
    Ok([external, others].concat())
}

async fn gift_cards(scope: &Scope, caller: &Caller) -> Result<Vec<(Uuid, String)>, Error> {
    let page = scope.clients.payments.gift_cards(caller, GiftCardFilter::default(), PageQuery::first(PAGE)).await?;
    let usable = page.items.into_iter().filter(|card| !card.disabled && !card.balance.is_zero());
    let unread = page.next_cursor.map(|_| (Uuid::nil(), "…".to_owned()));
    Ok(usable.map(|card| (card.id.uuid(), card.last_characters)).chain(unread).collect())
}

impl Grants {
    async fn gather(scope: &Scope, accounts: SetupStatus) -> Result<Grants, Error> {
        let (clients, caller) = (&scope.clients, scope.caller.with_idempotency_key(None));
        let (members, keys, webhooks, apps, access_log, webhook_log, settings_log) = tokio::try_join!(
            clients.users.staff_members(&caller),
            clients.users.api_keys(&caller, PageQuery::first(PAGE)),
            clients.webhooks.webhooks(&caller),
            clients.apps.list_apps(&caller),
            audit_log(scope, &caller, UsersClient::SERVICE, None),
            audit_log(scope, &caller, WebhooksClient::SERVICE, None),
            audit_log(scope, &caller, SettingsClient::SERVICE, Some(Uuid::nil())),
        )?;
        let (menus, layouts, redirects, gift_cards, price_lists, redirect_log, card_log) = tokio::try_join!(
            menus(scope, &caller),
            layouts(scope, &caller),
            redirects(scope, &caller),
            gift_cards(scope, &caller),
            clients.products.price_lists(&caller),
            audit_log(scope, &caller, ProductsClient::SERVICE, None),
            audit_log(scope, &caller, PaymentsClient::SERVICE, None),
        )?;
        let known = [caller.user_id(), accounts.demo_admin_id];
        let members = members.into_iter().filter(|member| !known.contains(&Some(member.id)));
        let keys = keys.items.into_iter().filter(|key| key.revoked_at.is_none());
        Ok(Grants {
            caller: (!accounts.caller_is_demo).then_some(caller.actor()?),
            demo_admin: accounts.demo_admin_id.map(|id| format!("user:{id}")),
            members: members.map(|member| (member.id.uuid(), member.email)).collect(),
            api_keys: keys.map(|key| (key.id.uuid(), key.name)).collect(),
            webhooks: webhooks.into_iter().map(|webhook| (webhook.id, webhook.url)).collect(),
            apps: apps.into_iter().map(|app| (app.id.uuid(), app.url)).collect(),
            menus,
            layouts,
            redirects,
            gift_cards,
            price_lists: price_lists.into_iter().map(|list| (list.id.uuid(), list.terms.name)).collect(),
            log: [access_log, webhook_log, settings_log, redirect_log, card_log].concat(),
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
        let apps = names(&self.apps, &|id| is_foreign(self.last_actor(id, &["app.create", "app.update"])));
        let mut bank = vec![shop.bank_transfer.instructions.clone()];
        bank.retain(|text| !text.is_empty() && is_foreign(self.last_editor("bank_transfer")));
        let source = if shop.notification_emails.is_empty() { "seller" } else { "notification_emails" };
        let recipients = if is_foreign(self.last_editor(source)) { shop.staff_emails().to_vec() } else { Vec::new() };
        let menus = self.menus.iter().filter(|handle| is_foreign(self.editors("menu.save", handle).next()));
        // Saving a draft leaves an earlier editor's sections published.
        let layouts = self.layouts.iter().filter(|(path, is_draft)| {
            let mut editors = self.editors("sections.save", path);
            is_foreign(editors.next()) || (*is_draft && editors.any(|editor| is_foreign(Some(editor))))
        });
        let announcement = shop.theme.announcement.iter().chain(&shop.theme.announcement_url);
        let announcement = announcement.filter(|_| is_foreign(self.last_editor("announcement")));
        let ids = &shop.tracking;
        let tags = [&ids.google_analytics_id, &ids.google_ads_id, &ids.meta_pixel_id, &ids.plausible_domain];
        let tags = tags.into_iter().flatten().filter(|_| is_foreign(self.last_editor("tracking")));
        let emails = shop.email_texts.iter().map(|text| ("email_texts", format!("{} {}", text.subject, text.opening)));
        let css = shop.theme.custom_css.iter().map(|css| ("custom_css", css.chars().take(100).collect::<String>()));
        // A font can show any text as another, such as an account number.
        let fonts = shop.theme.font_urls().into_iter().flatten().map(|url| ("font_files", url.to_owned()));
        let wording = emails.chain(css).chain(fonts).filter(|(setting, _)| {
            let mut editors = self.editors("shop.update", setting);
            is_foreign(editors.next()) || editors.any(|editor| is_foreign(Some(editor)))
        });
        // A changed slug adds a redirect within the shop, without an audit entry.
        let redirects = self.redirects.iter().filter(|redirect| {
            let creator = self.last_actor(redirect.id.0, &["redirect.create"]);
            is_foreign(creator) && (creator.is_some() || !redirect.to.starts_with('/'))
        });
        let gift_cards = names(&self.gift_cards, &|id| is_foreign(self.last_actor(id, &["gift_card.create"])));
        let price_lists = names(&self.price_lists, &|id| {
            is_foreign(self.last_actor(id, &["price_list.create", "price_list.update"]))
        });
        [
            ("DEMO_STAFF", "admins and staff", staff),
            ("DEMO_API_KEYS", "API keys", keys),
            ("DEMO_WEBHOOKS", "webhooks", webhooks),
            ("DEMO_APPS", "apps", apps),
            ("DEMO_BANK_DETAILS", "bank details", bank),
            ("DEMO_NOTIFICATIONS", "notification addresses", recipients),
            ("DEMO_MENUS", "menus", menus.cloned().collect()),
            ("DEMO_SECTIONS", "pages' sections", layouts.map(|(path, _)| path.clone()).collect()),
            ("DEMO_ANNOUNCEMENT", "parts of the announcement", announcement.cloned().collect()),
            ("DEMO_WORDING", "email texts and style rules", wording.map(|(_, text)| text).collect()),
            ("DEMO_REDIRECTS", "redirects", redirects.map(|it| format!("{} → {}", it.from, it.to)).collect()),
            ("DEMO_GIFT_CARDS", "gift cards", gift_cards),
            ("DEMO_TRACKING", "analytics and advertising IDs", tags.cloned().collect()),
            ("DEMO_PRICE_LISTS", "price lists", price_lists),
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

    fn last_editor(&self, setting: &str) -> Option<&str> {
        self.editors("shop.update", setting).next()
    }

    /// Returns who changed a setting, menu or page, newest first. An entry's reason lists what it changed.
    fn editors<'a>(&'a self, action: &str, name: &str) -> impl Iterator<Item = &'a str> {
        let names_it = move |act: &Act| act.reason.iter().flat_map(|reason| reason.split(", ")).any(|it| it == name);
        self.log.iter().filter(move |act| act.action == action && names_it(act)).map(|act| act.actor.as_str())
    }
}
