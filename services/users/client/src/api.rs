//! The operations of the users service.

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use domain::UserId;
use service::api::Incoming;
use service::{Caller, Error, Page, PageQuery};

use crate::types::{
    ChangePassword, CloseAccount, Export, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Logout, Refresh,
    Register, Registered, ResetOffer, ResetPassword, SetRole, UpdateProfile, User, UserFilter,
};
use crate::{ByIds, UsersClient};

/// The operations of the users service: registration, login, sessions, profiles and roles.
#[service::api(client = UsersClient, tag = "users")]
pub trait UsersApi: Send + Sync {
    /// Creates an account, and emails a link that verifies its address.
    // With an idempotency key, a retry returns a byte-identical response. The caller has no account to scope the key
    // to, so the key must satisfy `service::IdempotencyKey::is_random`; otherwise 400 `invalid_idempotency_key`.
    #[post("/register", anonymous, status = 201, errors(409))]
    async fn register(&self, caller: &Caller, input: Register) -> Result<Registered, Error>;

    /// Creates a guest, who can order without an account. The email address does not have to be unique.
    // The returned tokens work like any user's, and are the only way to act as this guest. Does not reveal whether the
    // email address has an account. Idempotent like `UsersApi::register`.
    #[post("/guests", anonymous, status = 201, errors(429, 503))]
    async fn continue_as_guest(&self, caller: &Caller, input: Guest) -> Result<Registered, Error>;

    /// Converts a guest to an account with the same orders and email address.
    #[post("/keep-account", signed_in, errors(409, 404 = "The account was just closed"))]
    async fn keep_account(&self, caller: &Caller, input: KeepAccount) -> Result<LoginAnswer, Error>;

    /// Exchanges an email address and password for a token.
    ///
    /// An account with two-factor authentication also needs `totp_code`: 422 `totp_required` or `invalid_totp_code`.
    #[post("/login", anonymous, ignores_key, errors(401, 429))]
    async fn login(&self, caller: &Caller, input: Login) -> Result<LoginAnswer, Error>;

    /// Exchanges a single-use refresh token for new tokens.
    // Reusing a refresh token ends the whole session, except within a short grace period: then the same new refresh
    // token is returned, or the next unused one. This allows for concurrent browser tabs and lost responses.
    #[post("/refresh", anonymous, ignores_key, errors(401))]
    async fn refresh(&self, caller: &Caller, input: Refresh) -> Result<LoginAnswer, Error>;

    /// Ends the session of a refresh token, regardless of the bearer token. Without one, ends all of the caller's sessions
    /// and revokes all their access tokens.
    // Without a refresh token, ends all of the caller's sessions. The caller's idempotency key is honoured as by
    // `UsersApi::register`.
    #[post("/logout", own_credentials, respond = logout, errors(401))]
    async fn logout(&self, caller: &Caller, #[optional] input: Logout) -> Result<(), Error>;

    /// Returns the caller's own account. With CUSTOMERS_READ, it can be any account.
    #[get("/profile/{id}", signed_in)]
    async fn profile(&self, caller: &Caller, id: UserId) -> Result<User, Error>;

    /// Returns several accounts by id, omitting those that do not exist or that the caller may not see.
    // Takes at most `crate::MAX_IDS` ids.
    #[get("/users/by-ids", signed_in)]
    async fn users_by_ids(&self, caller: &Caller, #[query(ByIds.ids)] ids: &[UserId]) -> Result<Vec<User>, Error>;

    /// Lists accounts, newest first ({access}).
    #[get("/users", staff(CustomersRead))]
    async fn users(&self, caller: &Caller, filter: UserFilter, page: PageQuery) -> Result<Page<User>, Error>;

    /// Changes an account's role (ADMIN role).
    #[post("/profile/{id}/role", admin, errors(409))]
    async fn set_role(&self, caller: &Caller, id: UserId, input: SetRole) -> Result<User, Error>;

    /// Changes the email address or username. An account's previous address is notified, the new one gets a verification
    /// link, and its guests follow.
    #[patch("/profile/{id}", signed_in, errors(409, 429))]
    async fn update_profile(&self, caller: &Caller, id: UserId, input: UpdateProfile) -> Result<User, Error>;

    /// Closes an account with its guests. The personal data in their orders is erased once those are finished.
    #[delete("/profile/{id}", signed_in, errors(409))]
    async fn delete_profile(&self, caller: &Caller, id: UserId) -> Result<(), Error>;

    /// Closes the caller's own account, like `DELETE /profile/{id}`. Requires the password, if it has one.
    // 409 `last_admin`.
    #[post("/close-account", signed_in, errors(409, 429, 404 = "The account was just closed"))]
    async fn close_account(&self, caller: &Caller, input: CloseAccount) -> Result<(), Error>;

    /// Changes the password and ends all sessions.
    #[post("/password", signed_in, errors(429, 404 = "The account was just closed"))]
    async fn change_password(&self, caller: &Caller, input: ChangePassword) -> Result<(), Error>;

    /// Reports whether the shop offers password reset by email.
    #[get("/password/forgotten", anonymous)]
    async fn reset_offer(&self, caller: &Caller) -> Result<ResetOffer, Error>;

    /// Sends a password reset email if the address has an account. The response does not reveal whether it has one.
    // The response and its timing are the same if it has none or has received too many emails. 409 `no_mail` if the
    // shop sends no email, 429 after too many requests from one network. Idempotent like `UsersApi::register`.
    #[post("/password/forgotten", anonymous, errors(409, 429))]
    async fn request_password_reset(&self, caller: &Caller, input: ForgottenPassword) -> Result<(), Error>;

    /// Sets a new password using the token from a password reset email, ends all sessions and logs in.
    // Idempotent like `UsersApi::register`.
    #[post("/password/reset", anonymous, errors(429))]
    async fn reset_password(&self, caller: &Caller, input: ResetPassword) -> Result<LoginAnswer, Error>;

    /// Exports all personal data that the users service stores about a user.
    #[get("/profile/{id}/export", signed_in)]
    async fn export(&self, caller: &Caller, id: UserId) -> Result<Export, Error>;
}

/// A refresh token names the session by itself, so an invalid bearer token does not matter then.
async fn logout(users: &dyn UsersApi, anonymous: Caller, mut request: Incoming) -> Result<Response, Error> {
    let caller = request.caller().await;
    let input: Logout = request.optional_json().await?.unwrap_or_default();
    let caller = if input.refresh_token.is_some() { caller.unwrap_or(anonymous) } else { caller? };
    users.logout(&caller, input).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}
