//! Panels and actions of apps. Only the audit entries of actions are stored. See ADR 77.

mod model;

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use apps::api::app_not_found;
use apps::panels::{ActionRequest, AppPanel, AppPanelsApi, PanelApp, SignedSubject};
use apps::protocol::{ActionResult, GetPanel, ListPanels, PanelContent, PanelList, RunAction};
use apps::{App, Apps, AppsConfig, CallError, Capability};
use database::Database;
use database::audit::{self, Action, Outcome, Subject};
use domain::{AppId, Language};
use service::{Caller, Error, TokenKeys, async_methods};
use uuid::Uuid;

const RUN_ACTION: Action = Action::named("app.run_action");
const LIST_MAX_AGE: Duration = Duration::from_secs(30);

/// Implements [`AppPanelsApi`].
pub struct AppPanels {
    database: Database,
    client: Arc<Apps>,
    keys: TokenKeys,
    lists: Mutex<HashMap<(AppId, Language), CachedList>>,
}

/// An app's last reply to `panel.list`.
#[derive(Clone)]
struct CachedList {
    list: Arc<PanelList>,
    app_version: i32,
    at: Instant,
}

impl AppPanels {
    /// Creates the service. `keys` verify the gateway's subjects.
    pub fn new(database: Database, config: AppsConfig, keys: TokenKeys) -> Arc<AppPanels> {
        Arc::new(AppPanels { client: Apps::new(database.clone(), config), database, keys, lists: Mutex::default() })
    }

    async fn app(&self, id: AppId) -> Result<App, Error> {
        let app = apps::repository::find(&self.database.read().await?, id).await?;
        app.filter(|app| app.offers(Capability::Panels)).ok_or_else(app_not_found)
    }

    fn lists(&self) -> MutexGuard<'_, HashMap<(AppId, Language), CachedList>> {
        self.lists.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn cached_list(&self, app: &App, language: Language) -> Option<CachedList> {
        self.lists().get(&(app.id, language)).filter(|cached| cached.app_version == app.version).cloned()
    }

    async fn current_list(&self, app: &App, language: Language) -> Result<Arc<PanelList>, CallError> {
        if let Some(cached) = self.cached_list(app, language).filter(|cached| cached.at.elapsed() < LIST_MAX_AGE) {
            return Ok(cached.list);
        }
        let list = Arc::new(Box::pin(self.client.call(app, &ListPanels { language })).await?);
        let cached = CachedList { list: Arc::clone(&list), app_version: app.version, at: Instant::now() };
        self.lists().insert((app.id, language), cached);
        Ok(list)
    }
}

#[async_methods]
impl AppPanelsApi for AppPanels {
    async fn panel_apps(&self, caller: &Caller) -> Result<Vec<PanelApp>, Error> {
        let all = apps::repository::all(&self.database.read().await?).await?;
        let offered = all.into_iter().filter(|app| app.offers(Capability::Panels));
        Ok(offered.map(|app| PanelApp { id: app.id, name: caller.is_staff().then_some(app.name) }).collect())
    }

    async fn app_panel(&self, caller: &Caller, id: AppId, input: SignedSubject) -> Result<AppPanel, Error> {
        service::validate(&input)?;
        let (app, subject) = (self.app(id).await?, input.open(&self.keys)?);
        let (staff, language) = (model::authorise(caller, &subject)?, caller.language.unwrap_or_default());
        let nothing = || Error::not_found("app_panel_not_found", "this app has nothing to show here");
        let Ok(list) = self.current_list(&app, language).await else {
            // The last list keeps a failing app off the pages that it never appears on.
            let offer = match self.cached_list(&app, language) {
                Some(last) => model::offer(&last.list, subject.place, caller).ok_or_else(nothing)?,
                None => AppPanel::default(),
            };
            return Ok(model::unavailable(offer));
        };
        let offer = model::offer(&list, subject.place, caller).ok_or_else(nothing)?;
        let content = match offer.title {
            Some(_) => Box::pin(self.client.call(&app, &GetPanel { subject, language, staff })).await,
            None => Ok(PanelContent::default()),
        };
        match content {
            Ok(content) => model::fill(offer, content).ok_or_else(nothing),
            // The call log has the cause.
            Err(_) => Ok(model::unavailable(offer)),
        }
    }

    async fn run_app_action(&self, caller: &Caller, id: AppId, input: ActionRequest) -> Result<ActionResult, Error> {
        service::validate(&input)?;
        let (app, subject) = (self.app(id).await?, input.subject.open(&self.keys)?);
        let unknown = || Error::not_found("app_action_not_found", "this app has no such action here");
        let failed = |error: CallError| Error::conflict("app_failed", error.to_string());
        let (staff, object) = model::authorise(caller, &subject)?.zip(model::object(&subject)).ok_or_else(unknown)?;
        let language = caller.language.unwrap_or_default();
        let list = self.current_list(&app, language).await.map_err(failed)?;
        let action = list.actions.iter().find(|it| it.place == subject.place && it.id == input.action_id);
        let action = action.ok_or_else(unknown)?;
        caller.require_any(action.permission.as_slice())?;

        let operator = caller.operator()?.because(format!("{}: {}", app.name, action.label));
        // Two callers, actions or objects never share a key, whatever the callers send.
        let own_key = input.key.unwrap_or_else(|| Uuid::now_v7().to_string());
        let scope = format!("action key\n{id}\n{}\n{object}\n{}\n{own_key}", operator.actor, action.id);
        let key = hex::encode(&self.keys.derive(&scope)[..16]);

        let db = self.database.write_autocommit().await?;
        let entries = audit::record(&db, &operator, RUN_ACTION, &[Subject::new(object)], Outcome::Begun).await?;
        drop(db);
        let request = RunAction { key, action_id: input.action_id, subject, language, staff };
        let result = Box::pin(self.client.call(&app, &request)).await.map_err(failed)?;
        audit::complete(&self.database.write_autocommit().await?, &entries, &[object]).await?;
        Ok(result)
    }
}
