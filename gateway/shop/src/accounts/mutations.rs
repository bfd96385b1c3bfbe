//! Mutations for registration, login, profiles and passwords.

use admin_api::problems::CheckoutStep;
use cart_client::CartApi;
use domain::{CartId, Language, UserId};
use gateway_core::errors::{UserError, add_field_error, at_field};
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use graphql::{Context, ID};
use service::{Caller, Error};
use users_client::totp::TotpApi;
use users_client::{
    ChangePassword, CloseAccount, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Register, Registered,
    ResetPassword, UpdateProfile, UsersApi,
};

use crate::accounts::guest_session;
use crate::accounts::user::User;
use crate::scope::Scope;

/// Declares the payload of a mutation that logs a user in: the account, its token and the user errors.
#[macro_export]
macro_rules! session_payload {
    ($(#[$doc:meta])* $name:ident, $nothing:literal) => {
        $(#[$doc])*
        #[derive(Default, graphql::SimpleObject)]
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

        impl From<$crate::accounts::mutations::LoggedIn> for $name {
            fn from(login: $crate::accounts::mutations::LoggedIn) -> Self {
                Self { user: Some(login.user), token: Some(login.token), user_errors: login.user_errors }
            }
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

/// Account mutations.
#[derive(Default)]
pub struct UserMutations;

#[mutations]
impl UserMutations {
    /// Creates an account, emails a link that verifies its address, and logs the user in. A guest's orders and cart
    /// follow, as with `loginUser`, and the address of their last order is saved.
    #[mutation(key = random)]
    async fn register_user(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: Register,
        #[graphql(desc = "The id of an anonymous cart to assign to the new user.")] cart_id: Option<ID>,
    ) -> Result<RegisterUserPayload, Error> {
        let language = scope.language(input.language)?;
        let mut account = scope.clients.users.register(caller, Register { language, ..input }).await?;
        if let Some(token) = guest_session::join(ctx, scope, &account.token).await? {
            guest_session::save_order_address(scope, &token).await;
            account.token = token;
        }
        Ok(begin_session(ctx, scope, caller, account, cart_id).await?.into())
    }

    /// Starts a guest session, for ordering without an account. The guest is logged in until the session ends, and
    /// cannot log in again. The email address may also belong to other guests or to an account.
    /// If too many guests from the network have not ordered, the error is TOO_MANY_GUESTS, with the seconds to wait in
    /// `extensions.retryAfter`.
    #[mutation(key = random)]
    async fn continue_as_guest(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: Guest,
        #[graphql(desc = "The id of an anonymous cart to assign to the guest.")] cart_id: Option<ID>,
    ) -> Result<ContinueAsGuestPayload, Error> {
        let result = scope.clients.users.continue_as_guest(caller, input).await;
        let guest = scope.health.observe(CheckoutStep::ContinueAsGuest, result)?;
        Ok(begin_session(ctx, scope, caller, guest, cart_id).await?.into())
    }

    /// Converts the calling guest to a registered account, which keeps the guest's email address and orders. The
    /// address of their last order is saved, and a link that verifies the email address is sent.
    #[mutation(require = user())]
    async fn keep_account(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: KeepAccount,
    ) -> Result<KeepAccountPayload, Error> {
        let language = scope.language(input.language)?;
        let session = scope.clients.users.keep_account(caller, KeepAccount { language, ..input }).await?;
        guest_session::save_order_address(scope, &session.token).await;
        Ok(logged_in(ctx, scope, session, None).await?.into())
    }

    /// Logs in with email address and password, and returns a bearer token. A session for `refreshSession` starts only
    /// for pages on the same origin as `/graphql`. Over a WebSocket, send the token in the payload of
    /// `connection_init`: `{"Authorization": "Bearer …"}`. If the request has a guest's token or session cookie, that
    /// guest's orders and cart become the account's, unless it is a staff account.
    #[mutation(key = none)]
    async fn login_user(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: Login,
        #[graphql(desc = "The id of an anonymous cart to assign to the user. It is merged into their latest \
                             active cart, if they have one.")]
        cart_id: Option<ID>,
    ) -> Result<LoginUserPayload, Error> {
        match scope.clients.users.login(caller, input).await {
            Err(error) if error.code == "invalid_credentials" => {
                Ok(LoginUserPayload { user_errors: UserError::of(&error), ..Default::default() })
            }
            session => Ok(logged_in_with_guest(ctx, scope, session?, cart_id).await?.into()),
        }
    }

    /// Changes an account's email address or username. The previous address gets an email, unless a guest changes their
    /// own, and an account's new one gets a verification link. Its guest orders follow. Omitted fields keep their value.
    #[mutation(require = authenticated(), returns(user = "The account after the change"))]
    async fn update_profile(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The account's id; defaults to the caller's. Another customer's needs CUSTOMERS_WRITE, \
                             and a staff member's the ADMIN role.")]
        id: Option<UserId>,
        input: UpdateProfile,
    ) -> Result<User, Error> {
        let id = match id {
            Some(id) => id,
            None => caller.user()?.user_id,
        };
        let language = if caller.user_id() == Some(id) { scope.language(input.language)? } else { input.language };
        let user = scope.clients.users.update_profile(caller, id, UpdateProfile { language, ..input }).await?;
        Ok(User::new(user, scope.caller.clone()))
    }

    /// Changes the caller's password, ends all their sessions and revokes their tokens, including the one that this
    /// request carries. Returns a new token, and the calling browser gets a new session.
    #[mutation(require = user())]
    async fn change_password(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: ChangePassword,
        #[graphql(desc = "Language of the notification email, e.g. de or de-AT. Defaults to the best supported \
                             match for the request's Accept-Language header.")]
        language: Option<Language>,
    ) -> Result<ChangePasswordPayload, Error> {
        let language = scope.shop()?.language(scope.language(language)?);
        let (password, change) = (input.new_password.clone(), ChangePassword { language, ..input });
        // The email address in the token may be out of date. Read it first, because the change revokes the token.
        let (users, without_key) = (&scope.clients.users, caller.with_idempotency_key(None));
        let account = users.profile(&without_key, caller.user()?.user_id).await?;
        let session = if account.two_factor_enabled {
            users.change_password_and_log_in(caller, change).await?
        } else {
            users.change_password(caller, change).await?;
            users.login(&without_key, Login { email: account.email, password, totp_code: None }).await?
        };
        Ok(logged_in(ctx, scope, session, None).await?.into())
    }

    /// Sends a password reset email if the address has an account. The response is the same if it has none. Returns an
    /// error if the shop sends no such emails (see `passwordResetByMail`). An email address without an account is not
    /// an error.
    #[mutation(key = random)]
    async fn request_password_reset(
        scope: &Scope,
        caller: &Caller,
        input: ForgottenPassword,
        #[graphql(desc = "Language of the password reset email, e.g. de or de-AT. Defaults to the best supported \
                             match for the request's Accept-Language header.")]
        language: Option<Language>,
    ) -> Result<(), Error> {
        let language = scope.shop()?.language(scope.language(language)?);
        scope.clients.users.request_password_reset(caller, ForgottenPassword { language, ..input }).await
    }

    /// Sets a new password with the token from a password reset email, ends all sessions of the account, and logs the
    /// user in. A token is valid for one use, within one hour.
    #[mutation(key = random)]
    async fn reset_password(
        ctx: &Context<'_>,
        scope: &Scope,
        caller: &Caller,
        input: ResetPassword,
        #[graphql(desc = "Language of the notification email, e.g. de or de-AT. Defaults to the best supported \
                             match for the request's Accept-Language header.")]
        language: Option<Language>,
        #[graphql(desc = "The id of an anonymous cart to assign to the user.")] cart_id: Option<ID>,
    ) -> Result<ResetPasswordPayload, Error> {
        let language = scope.shop()?.language(scope.language(language)?);
        let session = scope.clients.users.reset_password(caller, ResetPassword { language, ..input }).await?;
        Ok(logged_in_with_guest(ctx, scope, session, cart_id).await?.into())
    }

    /// Permanently closes the caller's account. Logins, sessions and subscriptions end at once. The personal data in
    /// their orders, also guest orders of a verified address, is erased once `erasureDelays` have ended. Invoices stay.
    #[mutation(require = user(), returns(done = "true if the account was closed"))]
    async fn delete_account(scope: &Scope, caller: &Caller, input: CloseAccount) -> Result<bool, Error> {
        let language = scope.language(input.language)?;
        scope.clients.users.close_account(caller, CloseAccount { language, ..input }).await?;
        scope.session.end();
        Ok(true)
    }
}

/// The result of a login.
pub struct LoggedIn {
    /// The account, as its owner sees it.
    pub user: User,
    /// The access token.
    pub token: String,
    /// Why the cart could not be assigned.
    pub user_errors: Vec<UserError>,
}

/// Sets the session cookie of a new account, and assigns the cart to it.
async fn begin_session(
    ctx: &Context<'_>,
    scope: &Scope,
    caller: &Caller,
    account: Registered,
    cart: Option<ID>,
) -> Result<LoggedIn, Error> {
    scope.session.keep(&account.refresh_token, account.refresh_expires_at, account.user.is_guest);
    let caller = caller.clone().with_token(&scope.keys, &account.token)?;
    let user_errors = adopt(ctx, scope, &caller, cart).await;
    Ok(LoggedIn { user: User::new(account.user, caller), token: account.token, user_errors })
}

/// Like [`logged_in`], for a login that may replace a guest's session.
pub async fn logged_in_with_guest(
    ctx: &Context<'_>,
    scope: &Scope,
    mut answer: LoginAnswer,
    cart: Option<ID>,
) -> Result<LoggedIn, Error> {
    if let Some(token) = guest_session::join(ctx, scope, &answer.token).await? {
        answer.token = token;
    }
    logged_in(ctx, scope, answer, cart).await
}

/// Completes a login: sets the session cookie, assigns the cart, and returns the account as seen by its owner.
pub async fn logged_in(
    ctx: &Context<'_>,
    scope: &Scope,
    answer: LoginAnswer,
    cart: Option<ID>,
) -> Result<LoggedIn, Error> {
    scope.session.keep(&answer.refresh_token, answer.refresh_expires_at, answer.user.is_guest);
    let caller = scope.caller.with_idempotency_key(None).with_token(&scope.keys, &answer.token)?;
    let user_errors = adopt(ctx, scope, &caller, cart).await;
    Ok(LoggedIn { user: User::new(answer.user, caller), token: answer.token, user_errors })
}

/// Assigns a cart, and those of their guests, to the user who has just logged in. The login succeeds regardless: a domain
/// error becomes a user error, and any other error a top-level error, next to the account.
async fn adopt(ctx: &Context<'_>, scope: &Scope, caller: &Caller, cart: Option<ID>) -> Vec<UserError> {
    let carts = &scope.clients.cart;
    let given = async {
        let Some(cart) = cart else { return Ok(()) };
        carts.adopt(caller, id_of::<CartId>(&cart, "cart_id")?).await.map(drop)
    };
    let of_guests = async {
        let (guests, caller) = (&caller.authenticated()?.own_guests, caller.with_idempotency_key(None));
        if !guests.is_empty() {
            for cart in carts.active_carts_of_users(&caller, guests).await? {
                carts.adopt(&caller, cart.id).await?;
            }
        }
        Ok(())
    };
    match given.await.and(of_guests.await) {
        Ok(()) => Vec::new(),
        Err(error) if error.is_domain() => UserError::of(&at_field(error, "cart_id")),
        Err(error) => {
            add_field_error(ctx, error);
            Vec::new()
        }
    }
}
