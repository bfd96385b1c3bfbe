//! Account operations without a REST endpoint: demo logins, promotion and password reset from the CLI, and bulk
//! registration for benchmarks.

use database::Database;
use domain::UserId;
use service::{Claims, Error, Role, email_address};
use users_client::{Secret, User};

use crate::Users;
use crate::demo_admin::revoke_grants;
use crate::model::Attempt;
use crate::repository::{self, Credentials};

/// The password hash of a locked demo login: well-formed, and of no known password.
pub(crate) const LOCKED_HASH: &str = "$2b$10$.....................................................";

/// A login of the demo shop; its password is public.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DemoLogin {
    /// Email address.
    pub email: &'static str,
    /// Display name.
    pub username: &'static str,
    /// Password in plain text.
    pub password: &'static str,
    /// The account's role.
    pub role: Role,
}

/// The logins that [`Users::seed`] creates.
pub const DEMO_LOGINS: [DemoLogin; 2] = [
    DemoLogin { email: "demo@prost.example", username: "demo", password: "demo-password", role: Role::User },
    DemoLogin { email: "admin@prost.example", username: "admin", password: "admin-password", role: Role::Admin },
];

/// An account created by bulk registration, with a token to call the API.
#[derive(Debug, Clone)]
pub struct Account {
    /// User id.
    pub id: UserId,
    /// Email address.
    pub email: String,
    /// A bearer token.
    pub token: String,
}

impl Users {
    /// Creates the missing demo logins. Does not reset changed passwords.
    ///
    /// Returns the number created. Errors: another account has one of their usernames.
    pub async fn seed(&self) -> Result<usize, Error> {
        let known = {
            let db = self.database.read().await?;
            repository::known_emails(&db, &DEMO_LOGINS.map(|login| login.email)).await?
        };
        let missing = DEMO_LOGINS.iter().filter(|login| !known.iter().any(|email| email == login.email));
        let mut made = 0;
        for login in missing {
            let hash = self.hasher.hash(None, Secret::new(login.password)).await?;
            let row = [(login.email.to_owned(), login.username.to_owned(), login.role.as_str())];
            let inserted = self
                .database
                .write_statement(move |db| Box::pin(async move { repository::insert_many(db, &row, &hash).await }))
                .await?;
            if inserted.is_empty() {
                let message = format!("cannot create the demo login {}: its username is taken", login.email);
                return Err(Error::conflict("username_already_exists", message));
            }
            made += inserted.len();
        }
        Ok(made)
    }

    /// Whether accounts exist and none is a demo login. [`Users::seed`] would then add public passwords to a real shop.
    pub async fn is_no_demo(&self) -> Result<bool, Error> {
        let db = self.database.read().await?;
        let of_the_demo = repository::known_emails(&db, &DEMO_LOGINS.map(|login| login.email)).await?;
        Ok(of_the_demo.is_empty() && !repository::list(&db, None, None, None, 1).await?.is_empty())
    }

    /// Removes the public passwords of the demo logins, for a demo that becomes a real shop. Returns the affected email
    /// addresses. [`Users::renew_password`] restores access.
    pub async fn lock_demo_logins(&self) -> Result<Vec<&'static str>, Error> {
        let mut locked = Vec::new();
        for login in DEMO_LOGINS {
            let Some(found) = self.demo_account(login).await? else { continue };
            if self.hasher.verify(None, Secret::new(login.password), Some(found.password_hash)).await? {
                let id = found.user.id;
                let lock = self.database.write(move |tx| {
                    Box::pin(async move {
                        revoke_grants(tx, id).await?;
                        repository::renew_hash(tx, login.email, LOCKED_HASH).await
                    })
                });
                lock.await?;
                locked.push(login.email);
            }
        }
        Ok(locked)
    }

    /// Finds the account with the email address of a demo login.
    pub(crate) async fn demo_account(&self, login: DemoLogin) -> Result<Option<Credentials>, Error> {
        let db = self.database.read().await?;
        Ok(repository::find_for_login(&db, &Attempt::new(login.email, None), self.limit(), login.email).await?.1)
    }

    /// Registers `count` customers who all have `password`, with one hash. Works on the schema of any release.
    pub async fn register_many(&self, count: usize, password: Secret) -> Result<Vec<Account>, Error> {
        let hash = self.hasher.hash(None, password).await?;
        let ids: Vec<UserId> = (0..count).map(|_| UserId::new()).collect();
        let insert =
            self.database.write(move |tx| Box::pin(async move { repository::insert_customers(tx, &ids, &hash).await }));
        let account = |(id, email, username): (UserId, String, String)| {
            let token = self.keys.sign(&Claims::new(id, &email, &username, Role::User))?.reveal().to_owned();
            Ok(Account { id, email, token })
        };
        insert.await?.into_iter().map(account).collect()
    }

    /// Sets a random password for an owner who forgot theirs. Database access is the only authorisation. Ends all of
    /// the account's sessions and clears its login failures. 404 `user_not_found`.
    ///
    /// Returns the password; only its hash is stored.
    pub async fn renew_password(&self, email: &str) -> Result<Secret, Error> {
        let password = Secret::new(hex::encode(rand::random::<[u8; 8]>()));
        let hash = self.hasher.hash(None, password.clone()).await?;
        let wanted = email_address::normalize(email);
        let is_known = self
            .database
            .write(move |tx| Box::pin(async move { repository::renew_hash(tx, &wanted, &hash).await }))
            .await?;
        if is_known { Ok(password) } else { Err(no_account(email)) }
    }
}

/// Gives an account the admin role, which revokes its access tokens. Database access is the only authorisation. 404
/// `user_not_found`.
pub async fn promote(database: &Database, email: &str) -> Result<User, Error> {
    let wanted = email_address::normalize(email);
    database
        .write_statement(move |db| Box::pin(async move { repository::roles::promote(db, &wanted).await }))
        .await?
        .ok_or_else(|| no_account(email))
}

pub(crate) fn no_account(email: &str) -> Error {
    Error::not_found("user_not_found", format!("no account has the email address {email:?}"))
}
