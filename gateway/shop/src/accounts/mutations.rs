//! Mutations for registration, login, profiles and passwords.

use admin_api::problems::CheckoutStep;
use cart_client::CartApi;
use domain::CartId;
use gateway_core::errors::{UserError, add_field_error, at_field, fault, settle};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{Context, ID, InputObject, Object, Result, SimpleObject};
use service::{Caller, Error};
use users_client::totp::TotpApi;
use users_client::{
    ChangePassword, CloseAccount, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Register, Registered,
    ResetPassword, Secret, UpdateProfile, UsersApi,
};

use crate::accounts::user::User;
use crate::scope::Scope;

/// Input for `registerUser`.
#[derive(Debug, InputObject)]
pub struct RegisterUserInput {
    /// The email address. Must be unique, ignoring case.
    email: String,
    /// The display name. Must be unique.
    username: String,
    /// The password: at least 8 characters, at most 72 bytes.
    password: String,
    /// The id of an anonymous cart to assign to the new user.
    cart_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `continueAsGuest`.
#[derive(Debug, InputObject)]
pub struct ContinueAsGuestInput {
    /// The email address for messages about the guest's orders.
    email: String,
    /// The id of an anonymous cart to assign to the guest.
    cart_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `keepAccount`.
#[derive(Debug, InputObject)]
pub struct KeepAccountInput {
    /// The display name. Must be unique. By default it is derived from the email address.
    username: Option<String>,
    /// The password: at least 8 characters, at most 72 bytes.
    password: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `loginUser`.
#[derive(Debug, InputObject)]
pub struct LoginUserInput {
    /// The account's email address; case-insensitive.
    email: String,
    /// The account's password.
    password: String,
    /// A TOTP or recovery code. An account with two-factor authentication gets the userError TOTP_REQUIRED without it,
    /// and INVALID_TOTP_CODE if it is wrong.
    totp_code: Option<String>,
    /// The id of an anonymous cart to assign to the user. It is merged into their latest active cart, if they have one.
    cart_id: Option<ID>,
}

/// Input for `updateProfile`. Omitted fields keep their value.
#[derive(Debug, InputObject)]
pub struct UpdateProfileInput {
    /// The account's id; defaults to the caller's. Another customer's needs CUSTOMERS_WRITE, and a staff member's the
    /// ADMIN role.
    id: Option<ID>,
    /// The new email address.
    email: Option<String>,
    /// The new username.
    username: Option<String>,
    /// The caller's own password. If it is given and incorrect, nothing changes.
    current_password: Option<String>,
    /// Language of the email to the previous address, e.g. de or de-AT. Defaults to the shop's.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `changePassword`.
#[derive(Debug, InputObject)]
pub struct ChangePasswordInput {
    /// The current password. Empty if the account has none (see `hasPassword`).
    current_password: String,
    /// The new password: at least 8 characters, at most 72 bytes.
    new_password: String,
    /// Language of the notification email, e.g. de or de-AT. Defaults to the best supported match for the request's
    /// Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `requestPasswordReset`.
#[derive(Debug, InputObject)]
pub struct RequestPasswordResetInput {
    /// The account's email address; case-insensitive.
    email: String,
    /// Language of the password reset email, e.g. de or de-AT. Defaults to the best supported match for the request's
    /// Accept-Language header.
    language: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `resetPassword`.
#[derive(Debug, InputObject)]
pub struct ResetPasswordInput {
    /// The token from the link in the password reset email.
    token: String,
    /// The new password: at least 8 characters, at most 72 bytes.
    new_password: String,
    /// A TOTP or recovery code, as for `loginUser`.
    totp_code: Option<String>,
    /// Language of the notification email, e.g. de or de-AT. Defaults to the best supported match for the request's
    /// Accept-Language header.
    language: Option<String>,
    /// The id of an anonymous cart to assign to the user.
    cart_id: Option<ID>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `deleteAccount`.
#[derive(Debug, InputObject)]
pub struct DeleteAccountInput {
    /// The account's password, as confirmation. Omit it if there is none (see `hasPassword`).
    password: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Declares the payload of a mutation that logs a user in: the account, its token and the user errors.
#[macro_export]
macro_rules! session_payload {
    ($(#[$doc:meta])* $name:ident, $nothing:literal) => {
        $(#[$doc])*
        #[derive(graphql::SimpleObject)]
        pub struct $name {
            #[doc = concat!("The account; null ", $nothing, ".")]
            pub user: Option<$crate::accounts::user::User>,
            #[doc = concat!("Bearer token, valid for 24 hours unless revoked; null ", $nothing, ". Keep it in memory: \
                `refreshSession` issues the next one from the session cookie.")]
            pub token: Option<String>,
            /// Why the mutation failed; empty on success. If `user` is set, these errors explain why the cart could not
            /// be assigned.
            pub user_errors: Vec<gateway_core::errors::UserError>,
        }
    };
}

session_payload! {
    /// The result of `registerUser`.
    RegisterUserPayload, "if the account was not created"
}

session_payload! {
    /// The result of `continueAsGuest`.
    ContinueAsGuestPayload, "if the email address is invalid"
}

session_payload! {
    /// The result of `keepAccount`.
    KeepAccountPayload, "if the guest was not converted"
}

session_payload! {
    /// The result of `loginUser`.
    LoginUserPayload, "if the login failed"
}

session_payload! {
    /// The result of `changePassword`.
    ChangePasswordPayload, "if the password was not changed"
}

session_payload! {
    /// The result of `resetPassword`.
    ResetPasswordPayload, "if the password was not changed"
}

/// The result of `requestPasswordReset`.
#[derive(SimpleObject)]
pub struct RequestPasswordResetPayload {
    /// Why the mutation failed; empty on success. An email address without an account is not an error.
    pub user_errors: Vec<UserError>,
}

payload! {
    /// The result of `updateProfile`.
    UpdateProfilePayload {
        /// The account after the change; null if there are userErrors.
        user: User
    }
}

payload! {
    /// The result of `deleteAccount`.
    DeleteAccountPayload {
        /// true if the account was closed; null if there are userErrors.
        done: bool
    }
}

/// Account mutations.
#[derive(Default)]
pub struct UserMutations;

#[Object]
impl UserMutations {
    /// Creates an account and logs the user in.
    async fn register_user(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new account.")] input: RegisterUserInput,
    ) -> Result<RegisterUserPayload> {
        let scope = Scope::of_mutation(ctx);
        let register = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let account =
                Register { email: input.email, username: input.username, password: Secret::new(input.password) };
            scope.clients.users.register(&caller, account).await.map(|registered| (registered, caller))
        };
        let (user, token, user_errors) = registered(ctx, scope, register.await, input.cart_id).await?;
        Ok(RegisterUserPayload { user, token, user_errors })
    }

    /// Starts a guest session, for ordering without an account. The guest is logged in until the session ends, and
    /// cannot log in again. The email address may also belong to other guests or to an account.
    /// If too many guests from the network have not ordered, the error is TOO_MANY_GUESTS, with the seconds to wait in
    /// `extensions.retryAfter`.
    async fn continue_as_guest(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The guest's email address and cart.")] input: ContinueAsGuestInput,
    ) -> Result<ContinueAsGuestPayload> {
        let scope = Scope::of_mutation(ctx);
        let begin = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let guest = Guest { email: input.email };
            let result = scope.clients.users.continue_as_guest(&caller, guest).await;
            scope.health.observe(CheckoutStep::ContinueAsGuest, result).map(|registered| (registered, caller))
        };
        let (user, token, user_errors) = registered(ctx, scope, begin.await, input.cart_id).await?;
        Ok(ContinueAsGuestPayload { user, token, user_errors })
    }

    /// Converts the calling guest to a registered account, which keeps the guest's email address and orders.
    async fn keep_account(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The username and password for the account.")] input: KeepAccountInput,
    ) -> Result<KeepAccountPayload> {
        let scope = Scope::of_mutation(ctx);
        let keep = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let account = KeepAccount { username: input.username, password: Secret::new(input.password) };
            scope.clients.users.keep_account(&caller, account).await
        };
        let answer = match settle(keep.await)? {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(KeepAccountPayload { user: None, token: None, user_errors }),
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, None).await?;
        Ok(KeepAccountPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Logs in with email address and password, and returns a bearer token. A session for `refreshSession` starts only
    /// for pages on the same origin as `/graphql`. Over a WebSocket, send the token in the payload of
    /// `connection_init`: `{"Authorization": "Bearer …"}`.
    async fn login_user(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The credentials.")] input: LoginUserInput,
    ) -> Result<LoginUserPayload> {
        let scope = Scope::of_mutation(ctx);
        let login = Login {
            email: input.email,
            password: Secret::new(input.password),
            totp_code: input.totp_code.map(Secret::new),
        };
        let caller = scope.caller.with_idempotency_key(None);
        let answer = match scope.clients.users.login(&caller, login).await {
            Err(error) if error.code == "invalid_credentials" => {
                return Ok(LoginUserPayload { user: None, token: None, user_errors: UserError::of(&error) });
            }
            answer => settle(answer)?,
        };
        let answer = match answer {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(LoginUserPayload { user: None, token: None, user_errors }),
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, input.cart_id).await?;
        Ok(LoginUserPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Changes an account's email address or username. The previous address gets an email, unless a guest changes
    /// their own.
    async fn update_profile(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The fields to change.")] input: UpdateProfileInput,
    ) -> Result<UpdateProfilePayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            scope.caller.authenticated()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let id = match &input.id {
                Some(id) => id_of(id, "id")?,
                None => caller.user()?.user_id,
            };
            let change = UpdateProfile {
                email: input.email,
                username: input.username,
                current_password: input.current_password.map(Secret::new),
                language: if input.language.is_some() { scope.language(input.language)? } else { None },
            };
            scope.clients.users.update_profile(&caller, id, change).await
        };
        UpdateProfilePayload::new(update.await.map(|user| User::new(user, scope.caller.clone())))
    }

    /// Changes the caller's password, ends all their sessions and revokes their tokens, including the one that this
    /// request carries. Returns a new token, and the calling browser gets a new session.
    async fn change_password(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The current and the new password.")] input: ChangePasswordInput,
    ) -> Result<ChangePasswordPayload> {
        let scope = Scope::of_mutation(ctx);
        let change = async {
            let own = scope.caller.user()?.user_id;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let (current_password, new) = (Secret::new(input.current_password), Secret::new(input.new_password));
            let language = scope.shop()?.language(scope.language(input.language)?);
            let change = ChangePassword { current_password, new_password: new.clone(), language };
            // The email address in the token may be out of date. Read it first, because the change revokes the token.
            let without_key = caller.with_idempotency_key(None);
            let account = scope.clients.users.profile(&without_key, own).await?;
            if account.two_factor_enabled {
                return scope.clients.users.change_password_and_log_in(&caller, change).await;
            }
            scope.clients.users.change_password(&caller, change).await?;
            scope
                .clients
                .users
                .login(&without_key, Login { email: account.email, password: new, totp_code: None })
                .await
        };
        let answer = match settle(change.await)? {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(ChangePasswordPayload { user: None, token: None, user_errors }),
        };
        let (user, token, _) = logged_in(ctx, scope, answer, None).await?;
        Ok(ChangePasswordPayload { user: Some(user), token: Some(token), user_errors: Vec::new() })
    }

    /// Sends a password reset email if the address has an account. The response is the same if it has none. Returns an
    /// error if the shop sends no such emails (see `passwordResetByMail`).
    async fn request_password_reset(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The account's email address.")] input: RequestPasswordResetInput,
    ) -> Result<RequestPasswordResetPayload> {
        let scope = Scope::of_mutation(ctx);
        let request = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let forgotten = ForgottenPassword {
                email: input.email,
                language: scope.shop()?.language(scope.language(input.language)?),
            };
            scope.clients.users.request_password_reset(&caller, forgotten).await
        };
        let (_, user_errors) = settle(request.await)?;
        Ok(RequestPasswordResetPayload { user_errors })
    }

    /// Sets a new password with the token from a password reset email, ends all sessions of the account, and logs the
    /// user in. A token is valid for one use, within one hour.
    async fn reset_password(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The reset token and the new password.")] input: ResetPasswordInput,
    ) -> Result<ResetPasswordPayload> {
        let scope = Scope::of_mutation(ctx);
        let reset = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let (token, new_password) = (Secret::new(input.token), Secret::new(input.new_password));
            let language = scope.shop()?.language(scope.language(input.language)?);
            let reset = ResetPassword { token, new_password, language, totp_code: input.totp_code.map(Secret::new) };
            scope.clients.users.reset_password(&caller, reset).await
        };
        let answer = match settle(reset.await)? {
            (Some(answer), _) => answer,
            (None, user_errors) => return Ok(ResetPasswordPayload { user: None, token: None, user_errors }),
        };
        let (user, token, user_errors) = logged_in(ctx, scope, answer, input.cart_id).await?;
        Ok(ResetPasswordPayload { user: Some(user), token: Some(token), user_errors })
    }

    /// Permanently closes the caller's account. Personal data is masked, all sessions end, and reviews are deleted
    /// shortly after; orders are kept.
    async fn delete_account(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The password, as confirmation.")] input: DeleteAccountInput,
    ) -> Result<DeleteAccountPayload> {
        let scope = Scope::of_mutation(ctx);
        let close = async {
            scope.caller.user()?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let password = input.password.map(Secret::new);
            scope.clients.users.close_account(&caller, CloseAccount { password }).await?;
            scope.session.end();
            Ok(true)
        };
        DeleteAccountPayload::new(close.await)
    }
}

/// Sets the session cookie of a new account, and assigns the cart to it.
async fn registered(
    ctx: &Context<'_>,
    scope: &Scope,
    answer: std::result::Result<(Registered, Caller), Error>,
    cart: Option<ID>,
) -> Result<(Option<User>, Option<String>, Vec<UserError>)> {
    let (registered, mut user_errors) = settle(answer)?;
    let Some((Registered { user, token, refresh_token, refresh_expires_at }, caller)) = registered else {
        return Ok((None, None, user_errors));
    };
    scope.session.keep(&refresh_token, refresh_expires_at);
    let caller = caller.with_token(&scope.keys, &token).map_err(fault)?;
    user_errors.extend(adopt(ctx, scope, &caller, cart).await);
    Ok((Some(User::new(user, caller)), Some(token), user_errors))
}

/// Completes a login: sets the session cookie, assigns the cart, and returns the account as seen by its owner.
pub async fn logged_in(
    ctx: &Context<'_>,
    scope: &Scope,
    answer: LoginAnswer,
    cart: Option<ID>,
) -> Result<(User, String, Vec<UserError>)> {
    scope.session.keep(&answer.refresh_token, answer.refresh_expires_at);
    let caller = scope.caller.with_idempotency_key(None).with_token(&scope.keys, &answer.token).map_err(fault)?;
    let user_errors = adopt(ctx, scope, &caller, cart).await;
    Ok((User::new(answer.user, caller), answer.token, user_errors))
}

/// Assigns a cart to the user who has just logged in. The login succeeds regardless: a domain error becomes a user
/// error, and any other error a top-level error, next to the account.
async fn adopt(ctx: &Context<'_>, scope: &Scope, caller: &Caller, cart: Option<ID>) -> Vec<UserError> {
    let Some(cart) = cart else { return Vec::new() };
    let adopted = match id_of::<CartId>(&cart, "cart_id") {
        Ok(cart) => scope.clients.cart.adopt(caller, cart).await.map(|_| ()),
        Err(error) => Err(error),
    };
    match adopted {
        Ok(()) => Vec::new(),
        Err(error) if error.is_domain() => UserError::of(&at_field(error, "cart_id")),
        Err(error) => {
            add_field_error(ctx, error);
            Vec::new()
        }
    }
}
