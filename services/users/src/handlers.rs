//! Implementation of [`UsersApi`].

use std::time::Duration;

use chrono::Utc;
use database::Transaction;
use database::audit::{Action, Operator, Subject};
use domain::UserId;
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, Permission, Role, async_methods, email_address};
use tokio::time::Instant;
use users_client::{
    ChangePassword, CloseAccount, Export, ForgottenPassword, Guest, KeepAccount, Login, LoginAnswer, Logout, MAX_IDS,
    Refresh, Register, Registered, ResetOffer, ResetPassword, SetRole, UpdateProfile, User, UserFilter, UsersApi,
    UsersClient,
};

use crate::erasure::{self, close};
use crate::joins::check_not_moved;
use crate::model::{self, Attempt};
use crate::openid::repository as identities;
use crate::repository::guests::NewGuest;
use crate::repository::roles::{self, AccountRole};
use crate::repository::{self, Credentials, EMAIL_TAKEN, NewToken, Started, guests};
use crate::resets::{self, Link};
use crate::sessions::{RefreshToken, SUCCESSORS, invalid_credentials, token_hash, too_many_failures};
use crate::{Users, email_changes, imports, password_hash, verification};

const SET_ROLE: Action = Action::named("user.set_role");
pub(crate) const UPDATE: Action = Action::named("user.update");

pub(crate) fn not_found() -> Error {
    Error::not_found("user_not_found", "user not found")
}

pub(crate) fn check_id_count(ids: &[UserId]) -> Result<(), Error> {
    if ids.len() > MAX_IDS {
        return Err(Error::invalid("ids", "too_many", format!("at most {MAX_IDS} ids at a time")));
    }
    Ok(())
}

/// Allows the account's owner and callers with the permission. Any other user gets 404.
pub(crate) fn own_or(caller: &Caller, id: UserId, permission: Permission) -> Result<(), Error> {
    if caller.owner_filter(permission)?.is_none_or(|own| own == id) { Ok(()) } else { Err(not_found()) }
}

/// Lets only an admin change the account of another admin or staff member: a caller who sets its email address can reset
/// its password, and would gain its permissions.
pub(crate) async fn check_may_change(tx: &Transaction, caller: &Caller, id: UserId) -> Result<(), Error> {
    if !caller.is_admin() && caller.user_id() != Some(id) && roles::lock_is_staff(tx, id).await? {
        return Err(Error::forbidden("only an admin can change the account of an admin or a staff member"));
    }
    Ok(())
}

/// Checks the role in the database. A token outlives a demotion by a moment, in which a demoted admin must not restore
/// their own role.
async fn check_still_admin(tx: &Transaction, id: UserId) -> Result<(), Error> {
    if roles::is_no_admin(tx, id).await? {
        return Err(Error::forbidden("this requires the admin role, which your account no longer has"));
    }
    Ok(())
}

/// Before a change to someone else's account, checks that an admin still has the role and writes an audit entry.
/// Changes to one's own account are not audited.
pub(crate) async fn audit_admin_change(
    tx: &Transaction,
    caller: &Caller,
    id: UserId,
    action: Action,
) -> Result<(), Error> {
    let by = caller.authenticated()?.user_id;
    if by == id {
        return Ok(());
    }
    if caller.is_admin() {
        check_still_admin(tx, by).await?;
    }
    Ok(caller.operator()?.record(tx, action, Subject::new(id.uuid())).await?)
}

/// Locks an account that is about to lose its role, and all admins if it is one, until the transaction ends. 409 if it
/// is the last admin.
pub(crate) async fn lock_unless_last_admin(tx: &Transaction, id: UserId) -> Result<AccountRole, Error> {
    let standing = roles::lock_role(tx, id).await?.ok_or_else(not_found)?;
    if standing.is_last_admin {
        return Err(Error::conflict("last_admin", "this is the only admin; make another user an admin first"));
    }
    Ok(standing)
}

/// Returns a username for a guest who creates an account without choosing one.
pub(crate) async fn free_username(tx: &Transaction, id: UserId) -> Result<String, Error> {
    let guest = repository::find(tx, id).await?.ok_or_else(not_found)?;
    let [plain, numbered] = model::default_usernames(&guest.email, id);
    Ok(if guests::is_username_taken(tx, &plain).await? { numbered } else { plain })
}

/// Rotates a refresh token. Browser tabs share a token and one may lag behind, so within `grace` of each use a reused
/// token yields its first unused successor. Returns the user and that successor's index. `None` if the token is
/// invalid, or reused outside the grace period, which ends its session.
async fn rotate_refresh_token(
    tx: &Transaction,
    used: &[u8],
    successors: &[NewToken; SUCCESSORS],
    grace: Duration,
) -> Result<Option<(User, usize)>, Error> {
    if let Some(user) = repository::refresh(tx, used, &successors[0]).await? {
        return Ok(Some((user, 0)));
    }
    let mut before = used;
    for (place, next) in successors.iter().enumerate() {
        match repository::refreshed_just_now(tx, before, &next.hash, grace).await? {
            Some(successor) if successor.is_used => before = &next.hash,
            Some(successor) => return Ok(Some((successor.user, place))),
            None => break,
        }
    }
    if repository::end_reused(tx, used).await? {
        tracing::warn!("a refresh token was reused; revoked its session");
    }
    Ok(None)
}

#[async_methods]
impl UsersApi for Users {
    async fn register(&self, caller: &Caller, input: Register) -> Result<Registered, Error> {
        // A retry may use another language.
        let (language, input) = (self.email_language(input.language), Register { language: None, ..input });
        let operation = Operation::new(UsersClient::REGISTER, caller, None, &input)?;
        let account = model::new_account(input)?;
        let hash = self.hasher.hash(caller.address, account.password.clone()).await?;
        let id = UserId::new();
        let token = RefreshToken::of_registration(&self.keys, id).stored(self.config.refresh_lifetime);
        let network = caller.address;
        let user = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let user = repository::insert(tx, id, &account.email, &account.username, &hash, &token).await?;
                verification::offer(tx, &user, network, language).await?;
                Ok(user)
            })
        })
        .await?;
        self.registered(user)
    }

    async fn continue_as_guest(&self, caller: &Caller, input: Guest) -> Result<Registered, Error> {
        let operation = Operation::new(UsersClient::CONTINUE_AS_GUEST, caller, None, &input)?;
        let email = service::email_address::checked(&input.email)?;
        let id = UserId::new();
        let token = RefreshToken::of_registration(&self.keys, id).stored(self.config.refresh_lifetime);
        let user = self.create_guest(operation, NewGuest { id, email, network: caller.network(), token }).await?;
        self.registered(user)
    }

    async fn keep_account(&self, caller: &Caller, input: KeepAccount) -> Result<LoginAnswer, Error> {
        let (id, network) = (caller.user()?.user_id, caller.address);
        let (language, input) = (self.email_language(input.language), KeepAccount { language: None, ..input });
        let operation = Operation::new(UsersClient::KEEP_ACCOUNT, caller, None, &input)?;
        let (username, password) = model::kept_account(input)?;
        let hash = self.hasher.hash(caller.address, password).await?;
        let refresh = RefreshToken::derived(&self.keys, &format!("keeping {id}"));
        let token = refresh.stored(self.config.refresh_lifetime);
        let user = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if !guests::lock(tx, id).await?.ok_or_else(not_found)? {
                    return Err(Error::conflict("no_guest", "you already have an account"));
                }
                let username = match username {
                    Some(chosen) => chosen,
                    None => free_username(tx, id).await?,
                };
                let user = guests::keep(tx, id, &username, &hash, &token).await?;
                verification::offer(tx, &user, network, language).await?;
                Ok(user)
            })
        })
        .await?;
        let signed_at = user.updated_at;
        self.session(user, refresh, signed_at)
    }

    async fn login(&self, caller: &Caller, input: Login) -> Result<LoginAnswer, Error> {
        crate::totp::check_code_length(input.totp_code.as_ref())?;
        // Not validated: an account may have an address from before a rule was added.
        let email = email_address::normalize(&input.email);
        let (mut attempt, limit) = (Attempt::new(&email, caller.address), self.limit());
        let (blocked, credentials, imported) = {
            let db = self.database.read().await?;
            // Stored addresses are ASCII. The database lower-cases some non-ASCII letters to ASCII ones, and each such
            // spelling of an address would get its own failure counter.
            let email = Some(email.as_str()).filter(|email| email.is_ascii()).unwrap_or_default();
            repository::find_for_login(&db, &attempt, limit, email).await?
        };
        if let Some(after) = blocked {
            return Err(too_many_failures(after));
        }
        if let Some(found) = &credentials {
            attempt = Attempt::new(&found.user.id.to_string(), caller.address);
        }
        let hash = credentials.as_ref().map(|found| found.password_hash.clone());
        let is_right = self.hasher.verify_login(caller.address, input.password.clone(), hash, imported).await?;
        let Some(credentials) = credentials.filter(|_| is_right) else {
            return Err(self.failed(attempt, invalid_credentials()).await);
        };
        if self.is_barred_demo_login(&credentials.user, caller.address).await? {
            return Err(invalid_credentials());
        }
        self.check_login_code(&credentials.user, &attempt, input.totp_code.clone()).await?;
        let refresh = RefreshToken::random();
        let (token, checked) = (refresh.stored(self.config.refresh_lifetime), credentials.clone());
        let started = self
            .database
            .write_statement(move |db| {
                Box::pin(async move { repository::start_session(db, &attempt, limit, &checked, &token).await })
            })
            .await?;
        match started {
            Started::Blocked(after) => return Err(too_many_failures(after)),
            // A concurrent first login has rehashed the password.
            Started::Outdated if password_hash::is_imported(&credentials.password_hash) => {
                return self.login(caller, input).await;
            }
            Started::Outdated => return Err(invalid_credentials()),
            Started::Yes => {}
        }
        if self.hasher.is_outdated(&credentials.password_hash) {
            let Credentials { user, password_hash: old } = credentials.clone();
            let new = self.hasher.rehash(caller.address, input.password, &old).await?;
            self.database
                .write_statement(move |db| {
                    Box::pin(async move { repository::update_hash(db, user.id, &old, &new).await })
                })
                .await?;
        }
        self.logged_in(credentials.user, refresh)
    }

    async fn refresh(&self, caller: &Caller, input: Refresh) -> Result<LoginAnswer, Error> {
        let used = token_hash(&input.refresh_token);
        let successors = RefreshToken::successors(&self.keys, &used);
        let stored = successors.each_ref().map(|next| next.stored(self.config.refresh_lifetime));
        let grace = self.config.refresh_grace;
        let traded = self
            .database
            .write(move |tx| Box::pin(async move { rotate_refresh_token(tx, &used, &stored, grace).await }))
            .await?;
        let refreshed = traded.and_then(|(user, place)| Some((user, successors.into_iter().nth(place)?)));
        let invalid = || Error::unauthenticated("invalid_refresh_token", "this session has ended; log in again");
        let (user, next) = refreshed.ok_or_else(invalid)?;
        if self.is_barred_demo_login(&user, caller.address).await? {
            return Err(invalid());
        }
        self.logged_in(user, next)
    }

    async fn logout(&self, caller: &Caller, input: Logout) -> Result<(), Error> {
        let all_of = if input.refresh_token.is_none() { Some(caller.user()?.user_id) } else { None };
        let operation = Operation::new(UsersClient::LOGOUT, caller, None, &input)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                match (input.refresh_token, all_of) {
                    (Some(token), _) => repository::end_session(tx, &token_hash(&token)).await,
                    (None, Some(user)) => repository::end_sessions(tx, user).await,
                    (None, None) => Ok(()),
                }
            })
        })
        .await
    }

    async fn profile(&self, caller: &Caller, id: UserId) -> Result<User, Error> {
        own_or(caller, id, Permission::CustomersRead)?;
        let db = self.database.read().await?;
        let user = repository::find(&db, id).await?.ok_or_else(not_found)?;
        check_not_moved(&db, caller, &user).await?;
        Ok(user)
    }

    async fn users_by_ids(&self, caller: &Caller, ids: &[UserId]) -> Result<Vec<User>, Error> {
        let own = caller.owner_filter(Permission::CustomersRead)?;
        check_id_count(ids)?;
        let visible: Vec<UserId> = ids.iter().copied().filter(|id| own.is_none_or(|own| own == *id)).collect();
        if visible.is_empty() {
            return Ok(Vec::new());
        }
        let db = self.database.read().await?;
        if caller.is_internal() {
            return erasure::repository::buyers(&db, &visible).await;
        }
        let users = repository::find_many(&db, &visible).await?;
        if let [user] = &users[..] {
            check_not_moved(&db, caller, user).await?;
        }
        Ok(users)
    }

    async fn users(&self, _caller: &Caller, filter: UserFilter, page: PageQuery) -> Result<Page<User>, Error> {
        let prefix = model::search_text(filter.q.as_deref())?;
        let db = self.database.read().await?;
        let rows = repository::list(&db, prefix, filter.role, page.after()?, page.rows()?).await?;
        Page::new(&page, rows, |user| user.id)
    }

    async fn set_role(&self, caller: &Caller, id: UserId, input: SetRole) -> Result<User, Error> {
        let by = caller.authenticated()?.user_id;
        let actor = caller.actor()?;
        let operation = Operation::new(UsersClient::SET_ROLE, caller, None, &(id, &input))?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let before = match input.role {
                    Role::Admin => roles::lock_role(tx, id).await?.ok_or_else(not_found)?,
                    Role::User => lock_unless_last_admin(tx, id).await?,
                };
                check_still_admin(tx, by).await?;
                if before.is_guest && input.role == Role::Admin {
                    return Err(Error::conflict(
                        "guest",
                        "a guest cannot be an admin; they must create an account first",
                    ));
                }
                if before.role == input.role {
                    return repository::find(tx, id).await?.ok_or_else(not_found);
                }
                let reason = format!("from {} to {}", before.role, input.role);
                let subject = Subject::new(id.uuid());
                let operator = Operator { actor, reason: Some(reason) };
                operator.record(tx, SET_ROLE, subject).await?;
                roles::set_role(tx, id, input.role).await?.ok_or_else(not_found)
            })
        })
        .await
    }

    async fn update_profile(&self, caller: &Caller, id: UserId, input: UpdateProfile) -> Result<User, Error> {
        own_or(caller, id, Permission::CustomersWrite)?;
        // The language is not part of the idempotency fingerprint, because a retry may use a different one.
        let asked = UpdateProfile { language: None, ..input.clone() };
        let operation = Operation::new(UsersClient::UPDATE_PROFILE, caller, None, &(id, &asked))?;
        let (change, caller) = (model::changed_profile(&input)?, caller.clone());
        let tried = match input.current_password {
            Some(password) => Some(self.try_password(&caller, "current_password", password).await?),
            None => None,
        };
        let (attempt, limit) = (Attempt::email_change(caller.authenticated()?.user_id), self.limit());
        let (moving, checked) = (change.email.is_some().then(|| attempt.clone()), tried.clone());
        let language = self.email_language(input.language);
        let updated = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                if let Some(checked) = checked {
                    checked.check(tx, limit).await?;
                }
                if let Some(attempt) = moving
                    && let Some(after) = repository::is_blocked(tx, &attempt, limit).await?
                {
                    return Err(too_many_failures(after));
                }
                check_may_change(tx, &caller, id).await?;
                audit_admin_change(tx, &caller, id, UPDATE).await?;
                email_changes::update(tx, &caller, id, &change, language).await
            })
        })
        .await;
        match (updated, tried) {
            // Rate-limited, because this error reveals that the address belongs to a customer.
            (Err(taken), _) if taken.code == EMAIL_TAKEN => Err(self.failed(attempt, taken).await),
            (updated, Some(tried)) => self.count_if_wrong(tried, updated).await,
            (updated, None) => updated,
        }
    }

    async fn delete_profile(&self, caller: &Caller, id: UserId) -> Result<(), Error> {
        own_or(caller, id, Permission::CustomersWrite)?;
        let operation = Operation::new(UsersClient::DELETE_PROFILE, caller, None, &id)?;
        let (caller, language) = (caller.clone(), self.config.shop.get().language(None));
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { close(tx, &caller, id, language).await })
        })
        .await
    }

    async fn close_account(&self, caller: &Caller, input: CloseAccount) -> Result<(), Error> {
        let id = caller.user()?.user_id;
        let language = self.config.shop.get().language(input.language);
        let input = CloseAccount { language: None, ..input };
        let operation = Operation::new(UsersClient::CLOSE_ACCOUNT, caller, None, &input)?;
        // Look for a stored response first: a closed account has no password to check.
        if let Some(response) = self.stored_responses.to(&operation).await? {
            return response;
        }
        let Some(password) = input.password else {
            return self.close_without_password(caller, operation, language).await;
        };
        let tried = self.try_password(caller, "password", password).await?;
        let (limit, checked, caller) = (self.limit(), tried.clone(), caller.clone());
        let closed = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                checked.check(tx, limit).await?;
                close(tx, &caller, id, language).await
            })
        })
        .await;
        self.count_if_wrong(tried, closed).await
    }

    async fn change_password(&self, caller: &Caller, input: ChangePassword) -> Result<(), Error> {
        caller.user()?;
        let asked = crate::passwords::fingerprint(&input);
        let operation = Operation::new(UsersClient::CHANGE_PASSWORD, caller, None, &asked)?;
        let change = self.password_change(caller, input).await?;
        let tried = change.tried.clone();
        let changed =
            idempotency::write(&self.database, operation, move |tx| Box::pin(async move { change.apply(tx).await }))
                .await;
        self.count_if_wrong(tried, changed).await
    }

    async fn reset_offer(&self, _caller: &Caller) -> Result<ResetOffer, Error> {
        let db = self.database.read().await?;
        let has_imported_customers = imports::repository::has_any(&db).await?;
        Ok(ResetOffer { by_mail: self.config.sends_email.get(), has_imported_customers })
    }

    async fn request_password_reset(&self, caller: &Caller, input: ForgottenPassword) -> Result<(), Error> {
        let respond_at = Instant::now() + resets::RESPONSE_DELAY;
        let operation = Operation::new(UsersClient::REQUEST_PASSWORD_RESET, caller, None, &input)?;
        let email = service::email_address::checked(&input.email)?;
        if !self.config.sends_email.get() {
            return Err(resets::email_disabled());
        }
        let (keys, caller) = (self.keys.clone(), caller.clone());
        let asked = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { resets::request(tx, &keys, &caller, &email, input.language).await })
        })
        .await;
        tokio::time::sleep_until(respond_at).await;
        asked
    }

    async fn reset_password(&self, caller: &Caller, input: ResetPassword) -> Result<LoginAnswer, Error> {
        crate::totp::check_code_length(input.totp_code.as_ref())?;
        let operation = Operation::new(UsersClient::RESET_PASSWORD, caller, None, &input)?;
        model::password("new_password", &input.new_password).map_err(|field| Error::validation(vec![field]))?;
        let refresh = RefreshToken::derived(&self.keys, &format!("reset by {}", input.token.reveal()));
        let link = Link::read(input.token, Utc::now()).ok_or_else(resets::invalid_link)?;
        let new = self.hasher.hash(caller.address, input.new_password).await?;
        let code = self.count_reset_code(&link, input.totp_code).await?;
        let (keys, token) = (self.keys.clone(), refresh.stored(self.config.refresh_lifetime));
        let email = self.config.sends_email.get().then(|| resets::changed(link.user, input.language));
        // Checked inside the transaction: of two concurrent uses of a link, the second finds the password changed.
        let user = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let account = repository::resets::lock(tx, link.user).await?;
                let user = account.filter(|account| link.opens(&keys, account)).ok_or_else(resets::invalid_link)?.user;
                code.check(tx, link.user).await?;
                if user.is_guest {
                    guests::keep(tx, user.id, &free_username(tx, user.id).await?, &new, &token)
                        .await
                        // If the address has registered since, a new link leads to that account.
                        .map_err(|error| if error.code == EMAIL_TAKEN { resets::invalid_link() } else { error })?;
                    return repository::resets::verify(tx, user.id).await;
                }
                // The previous owner's identity must no longer log in.
                identities::unlink(tx, user.id).await?;
                mail::record(tx, email.as_slice()).await?;
                repository::resets::reset(tx, link.user, &new, &token).await
            })
        })
        .await?;
        let signed_at = user.updated_at;
        self.session(user, refresh, signed_at)
    }

    async fn export(&self, caller: &Caller, id: UserId) -> Result<Export, Error> {
        own_or(caller, id, Permission::CustomersRead)?;
        let db = self.database.read().await?;
        let user = repository::find(&db, id).await?.ok_or_else(not_found)?;
        check_not_moved(&db, caller, &user).await?;
        let sessions = repository::sessions(&db, id).await?;
        let metadata = crate::metadata::repository::public(&db, id).await?;
        let addresses = crate::address_book::repository::read(&db, id).await?;
        let identities = identities::identities(&db, id).await?;
        Ok(Export { exported_at: Utc::now(), metadata, user, sessions, addresses, identities })
    }
}
