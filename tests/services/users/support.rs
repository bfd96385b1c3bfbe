//! Test fixture: a separate users service for each test.

use std::net::IpAddr;
use std::sync::Arc;

use domain::CorrelationId;
use service::{Caller, Error, IdempotencyKey, TokenKeys};
use testkit::TestDatabase;
use users::{Users, UsersConfig};
use users_client::erasure::{ErasureQuery, UserErasureApi, UserIds};
use users_client::revocations::{RevocationsApi, RevocationsQuery};
use users_client::{ChangePassword, Guest, Login, LoginAnswer, Register, Registered, Secret, UsersApi};

pub const JWT_SECRET: &str = "a secret of at least thirty-two bytes";
pub const PASSWORD: &str = "correct horse";

pub struct World {
    pub db: TestDatabase,
    pub keys: TokenKeys,
    pub users: Arc<Users>,
}

/// Returns the settings of a shop in test mode, with the lowest bcrypt cost for speed.
pub fn config() -> UsersConfig {
    UsersConfig { bcrypt_cost: 4, keyring: secrets::Keyring::of_jwt_secret(JWT_SECRET), ..default_config() }
}

impl World {
    pub async fn new() -> World {
        World::with(config()).await
    }

    pub async fn with(config: UsersConfig) -> World {
        let db = TestDatabase::reused(&[users::migrations().unwrap()]).await;
        let keys = TokenKeys::new(JWT_SECRET, None).unwrap();
        let users = Users::new(db.database(users::SERVICE, users::SCHEMA), keys.clone(), config);
        World { db, keys, users }
    }

    /// Starts a second instance of the service with different settings.
    pub fn another(&self, config: UsersConfig) -> Arc<Users> {
        Users::new(self.db.database(users::SERVICE, users::SCHEMA), self.keys.clone(), config)
    }

    pub async fn register(&self, name: &str) -> Registered {
        self.users.register(&anonymous(), registration(name)).await.unwrap()
    }

    /// Finishes all erasures, as the orders service does.
    pub async fn finish_erasures(&self) {
        let orders = Caller::at_the_shell("test");
        let requests = self.users.erasure_requests(&orders, ErasureQuery::default()).await.unwrap();
        let user_ids = requests.iter().map(|request| request.user_id).collect();
        self.users.finish_erasures(&orders, UserIds { user_ids }).await.unwrap();
    }

    pub async fn guest(&self, name: &str) -> Registered {
        self.users.continue_as_guest(&anonymous(), guest(name)).await.unwrap()
    }

    pub async fn login(&self, name: &str, password: &str) -> Result<LoginAnswer, Error> {
        self.users.login(&anonymous(), login(name, password)).await
    }

    pub fn caller(&self, token: &str) -> Caller {
        anonymous().with_token(&self.keys, token).unwrap()
    }

    /// Whether a process that has just read the revocations accepts the token.
    pub async fn accepts(&self, token: &str) -> bool {
        let feed = users::RevocationFeed(self.db.database(users::SERVICE, users::SCHEMA));
        let list = feed.revocations(&Caller::at_the_shell("test"), RevocationsQuery::default()).await.unwrap();
        let keys = self.keys.clone().with_revocations(service::Revocations::default());
        keys.revocations().update(&list.items);
        keys.verify(token).is_ok()
    }

    pub async fn admin(&self) -> Caller {
        self.users.seed().await.unwrap();
        let login =
            Login { email: "admin@prost.example".into(), password: Secret::new("admin-password"), totp_code: None };
        self.caller(&self.users.login(&anonymous(), login).await.unwrap().token)
    }
}

pub fn anonymous() -> Caller {
    Caller::anonymous(CorrelationId::new())
}

pub fn from(address: &str) -> Caller {
    Caller { address: Some(address.parse::<IpAddr>().unwrap()), ..anonymous() }
}

pub fn keyed(caller: &Caller, key: &str) -> Caller {
    caller.with_idempotency_key(Some(IdempotencyKey::new(key).unwrap()))
}

pub fn registration(name: &str) -> Register {
    Register {
        email: format!("{name}@example.com"),
        username: name.to_owned(),
        password: Secret::new(PASSWORD),
        language: None,
    }
}

pub fn guest(name: &str) -> Guest {
    Guest { email: format!("{name}@example.com") }
}

pub fn change(current: &str, new: &str) -> ChangePassword {
    let (current_password, new_password) = (Secret::new(current), Secret::new(new));
    ChangePassword { current_password, new_password, language: domain::Language::English }
}

pub fn login(name: &str, password: &str) -> Login {
    Login { email: format!("{name}@example.com"), password: Secret::new(password), totp_code: None }
}

pub fn code<T: std::fmt::Debug>(result: Result<T, Error>) -> (u16, String) {
    let error = result.unwrap_err();
    (error.status.as_u16(), error.code.into_owned())
}

/// Builds a status and error code pair for assertions.
pub fn is(status: u16, code: &str) -> (u16, String) {
    (status, code.to_owned())
}

/// The configuration of a shop whose merchant has set nothing.
pub fn default_config() -> UsersConfig {
    UsersConfig::new(shop_settings::Shop::default().into())
}
