//! HTTP client for the users service.

use async_trait::async_trait;
use events::UserId;
use serde::Serialize;
use service::{Caller, ConfigError, Error, HttpClient, Page, PageQuery};

use crate::api::UsersApi;
use crate::types::{
    ByIds, ChangePassword, CloseAccount, Export, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Logout,
    Refresh, Register, Registered, ResetOffer, ResetPassword, SetRole, UpdateProfile, User, UserFilter,
};

/// Calls the REST endpoints of the users service.
#[derive(Clone, Debug)]
pub struct Http(pub(crate) HttpClient);

impl Http {
    /// Creates a client. `base_url` is the value of `USERS_URL`, e.g. `http://127.0.0.1:8083`.
    pub fn new(base_url: &str) -> Result<Http, ConfigError> {
        HttpClient::new("users", base_url).map(Http)
    }
}

/// A filter and a page in one query string.
#[derive(Serialize)]
struct Filtered<'a> {
    #[serde(flatten)]
    filter: &'a UserFilter,
    #[serde(flatten)]
    page: &'a PageQuery,
}

#[async_trait]
impl UsersApi for Http {
    async fn register(&self, caller: &Caller, input: Register) -> Result<Registered, Error> {
        self.0.post(caller, "/register").json(&input).send().await
    }

    async fn continue_as_guest(&self, caller: &Caller, input: Guest) -> Result<Registered, Error> {
        self.0.post(caller, "/guests").json(&input).send().await
    }

    async fn keep_account(&self, caller: &Caller, input: KeepAccount) -> Result<LoginAnswer, Error> {
        self.0.post(caller, "/keep-account").json(&input).send().await
    }

    async fn login(&self, caller: &Caller, input: Login) -> Result<LoginAnswer, Error> {
        self.0.post(caller, "/login").json(&input).send().await
    }

    async fn refresh(&self, caller: &Caller, input: Refresh) -> Result<LoginAnswer, Error> {
        self.0.post(caller, "/refresh").json(&input).send().await
    }

    async fn logout(&self, caller: &Caller, input: Logout) -> Result<(), Error> {
        self.0.post(caller, "/logout").json(&input).send().await
    }

    async fn profile(&self, caller: &Caller, id: UserId) -> Result<User, Error> {
        self.0.get(caller, &format!("/profile/{id}")).send().await
    }

    async fn users_by_ids(&self, caller: &Caller, ids: &[UserId]) -> Result<Vec<User>, Error> {
        self.0.get(caller, "/users/by-ids").query(&ByIds { ids: ids.to_vec() }).send().await
    }

    async fn users(&self, caller: &Caller, filter: UserFilter, page: PageQuery) -> Result<Page<User>, Error> {
        self.0.get(caller, "/users").query(&Filtered { filter: &filter, page: &page }).send().await
    }

    async fn set_role(&self, caller: &Caller, id: UserId, input: SetRole) -> Result<User, Error> {
        self.0.post(caller, &format!("/profile/{id}/role")).json(&input).send().await
    }

    async fn update_profile(&self, caller: &Caller, id: UserId, input: UpdateProfile) -> Result<User, Error> {
        self.0.patch(caller, &format!("/profile/{id}")).json(&input).send().await
    }

    async fn delete_profile(&self, caller: &Caller, id: UserId) -> Result<(), Error> {
        self.0.delete(caller, &format!("/profile/{id}")).send().await
    }

    async fn close_account(&self, caller: &Caller, input: CloseAccount) -> Result<(), Error> {
        self.0.post(caller, "/close-account").json(&input).send().await
    }

    async fn change_password(&self, caller: &Caller, input: ChangePassword) -> Result<(), Error> {
        self.0.post(caller, "/password").json(&input).send().await
    }

    async fn reset_offer(&self, caller: &Caller) -> Result<ResetOffer, Error> {
        self.0.get(caller, "/password/forgotten").send().await
    }

    async fn request_password_reset(&self, caller: &Caller, input: ForgottenPassword) -> Result<(), Error> {
        self.0.post(caller, "/password/forgotten").json(&input).send().await
    }

    async fn reset_password(&self, caller: &Caller, input: ResetPassword) -> Result<LoginAnswer, Error> {
        self.0.post(caller, "/password/reset").json(&input).send().await
    }

    async fn export(&self, caller: &Caller, id: UserId) -> Result<Export, Error> {
        self.0.get(caller, &format!("/profile/{id}/export")).send().await
    }
}
