//! Implementation of [`TotpApi`].

use database::Transaction;
use database::audit::Action;
use domain::UserId;
use service::idempotency::{self, Operation};
use service::{Caller, Error, async_methods};
use users_client::totp::{
    BeginTotpSetup, BothFactors, ConfirmTotpSetup, TotpApi, TotpEnabled, TotpSetup, TwoFactorStatus,
};
use users_client::{ChangePassword, LoginAnswer, Secret, UsersClient};

use super::repository::SECRET;
use super::{Code, model, repository};
use crate::Users;
use crate::handlers::not_found;
use crate::passwords::{self, Tried};
use crate::repository::Limit;
use crate::staff::{audit, check_token_current};

const ENABLE: Action = Action::named("totp.enable");
const DISABLE: Action = Action::named("totp.disable");

fn already_enabled() -> Error {
    Error::conflict("totp_already_enabled", "two-factor authentication is already on")
}

/// A signed-in user's password and code, ready to be checked in a transaction.
struct Proof {
    id: UserId,
    password: Tried,
    code: Code,
    limit: Limit,
}

impl Proof {
    async fn check(&self, tx: &Transaction) -> Result<(), Error> {
        self.password.check(tx, self.limit).await?;
        let factor = repository::lock(tx, self.id).await?.filter(|factor| factor.is_enabled);
        let factor = factor.ok_or_else(|| Error::conflict("totp_not_enabled", "two-factor authentication is off"))?;
        self.code.spend(tx, self.id, &factor).await
    }
}

impl Users {
    async fn proof(&self, caller: &Caller, input: BothFactors) -> Result<Proof, Error> {
        let password = self.try_password(caller, "password", input.password).await?;
        let code = self.count_code(&password.user, password.is_right.then_some(input.code)).await?;
        Ok(Proof { id: password.user.id, password, code, limit: self.limit() })
    }

    /// Returns the stored form of a seed of new recovery codes, and their hashes.
    async fn new_recovery_codes(&self, id: UserId) -> Result<(String, Vec<Vec<u8>>), Error> {
        let seed = model::seed();
        let hashes =
            model::recovery_codes(&self.keys, &seed).iter().map(|code| model::recovery_hash(id, code)).collect();
        Ok((self.protect_seed(id, &seed).await?, hashes))
    }

    async fn protect_seed(&self, id: UserId, seed: &str) -> Result<String, Error> {
        let db = self.database.read().await?;
        self.vault.protect_text(&db, &SECRET, &seed_row(id), seed).await
    }

    fn open_seed(&self, id: UserId, stored: &str) -> Result<String, Error> {
        Ok(self.config.keyring.open_text(&SECRET, &seed_row(id), stored)?)
    }
}

/// Differs from the account's id, so that an encrypted seed is not valid as its secret.
fn seed_row(id: UserId) -> String {
    format!("seed of {id}")
}

#[async_methods]
impl TotpApi for Users {
    async fn two_factor_status(&self, caller: &Caller) -> Result<TwoFactorStatus, Error> {
        let id = caller.user()?.user_id;
        let db = self.database.read().await?;
        repository::status(&db, id).await?.ok_or_else(not_found)
    }

    async fn begin_totp_setup(&self, caller: &Caller, input: BeginTotpSetup) -> Result<TotpSetup, Error> {
        let operation = Operation::new(UsersClient::BEGIN_TOTP_SETUP, caller, None, &input)?;
        let tried = self.try_password(caller, "password", input.password).await?;
        let (limit, checked, seed) = (self.limit(), tried.clone(), model::seed());
        let (secret, email) = (model::secret(&self.keys, &seed), tried.user.email.clone());
        let (id, vault) = (tried.user.id, self.vault.clone());
        let seed = self.protect_seed(id, &seed).await?;
        let begun = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                checked.check(tx, limit).await?;
                let stored = vault.protect(tx, &SECRET, &id.to_string(), &secret).await?;
                if repository::begin(tx, id, &stored).await? { Ok(seed) } else { Err(already_enabled()) }
            })
        })
        .await;
        let stored: String = self.count_if_wrong(tried, begun).await?;
        let seed = self.open_seed(id, &stored)?;
        Ok(model::setup(&model::secret(&self.keys, &seed), &self.config.shop.get().name, &email))
    }

    async fn confirm_totp_setup(&self, caller: &Caller, input: ConfirmTotpSetup) -> Result<TotpEnabled, Error> {
        let id = caller.user()?.user_id;
        let operation = Operation::new(UsersClient::CONFIRM_TOTP_SETUP, caller, None, &input)?;
        let is_pending = {
            let db = self.database.read().await?;
            repository::is_pending(&db, id).await?
        };
        // Without a setup in progress the code is not checked, so it must not count against the owner's logins.
        let code = if is_pending { self.count_guess(id, input.code).await? } else { Code::default() };
        let ((seed, hashes), restart, caller) = (self.new_recovery_codes(id).await?, self.restart(), caller.clone());
        let (seed, user) = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let factor = repository::lock(tx, id).await?.ok_or_else(not_found)?;
                check_token_current(tx, &caller).await?;
                if factor.is_enabled {
                    return Err(already_enabled());
                }
                if factor.secret.is_none() {
                    return Err(Error::conflict("totp_setup_not_begun", "begin the two-factor setup first"));
                }
                code.spend(tx, id, &factor).await?;
                repository::enable(tx, id, &hashes).await?;
                audit(tx, caller.actor()?, ENABLE, id.uuid(), None).await?;
                Ok((seed, restart.apply(tx, id).await?))
            })
        })
        .await?;
        let seed = self.open_seed(id, &seed)?;
        Ok(TotpEnabled { recovery_codes: model::recovery_codes(&self.keys, &seed), session: self.restarted(user)? })
    }

    async fn regenerate_recovery_codes(&self, caller: &Caller, input: BothFactors) -> Result<Vec<Secret>, Error> {
        let operation = Operation::new(UsersClient::REGENERATE_RECOVERY_CODES, caller, None, &input)?;
        let proof = self.proof(caller, input).await?;
        let (id, tried) = (proof.id, proof.password.clone());
        let (seed, hashes) = self.new_recovery_codes(id).await?;
        let replaced = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                proof.check(tx).await?;
                repository::enable(tx, proof.id, &hashes).await?;
                Ok(seed)
            })
        })
        .await;
        let seed: String = self.count_if_wrong(tried, replaced).await?;
        Ok(model::recovery_codes(&self.keys, &self.open_seed(id, &seed)?))
    }

    async fn disable_totp(&self, caller: &Caller, input: BothFactors) -> Result<(), Error> {
        let operation = Operation::new(UsersClient::DISABLE_TOTP, caller, None, &input)?;
        let proof = self.proof(caller, input).await?;
        let (tried, actor) = (proof.password.clone(), caller.actor()?);
        let disabled = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                proof.check(tx).await?;
                repository::disable(tx, proof.id).await?;
                audit(tx, actor, DISABLE, proof.id.uuid(), None).await
            })
        })
        .await;
        self.count_if_wrong(tried, disabled).await
    }

    async fn encrypt_totp_secrets(&self, caller: &Caller) -> Result<(), Error> {
        let operation = Operation::new(UsersClient::ENCRYPT_TOTP_SECRETS, caller, None, &())?;
        let (vault, caller) = (self.vault.clone(), caller.clone());
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { vault.start_encrypting(tx, &caller).await })
        })
        .await?;
        self.vault.reseal().await.map(drop)
    }

    async fn change_password_and_log_in(&self, caller: &Caller, input: ChangePassword) -> Result<LoginAnswer, Error> {
        let id = caller.user()?.user_id;
        let asked = passwords::fingerprint(&input);
        let operation = Operation::new(UsersClient::CHANGE_PASSWORD_AND_LOG_IN, caller, None, &asked)?;
        let change = self.password_change(caller, input).await?;
        let (tried, restart, caller) = (change.tried.clone(), self.restart(), caller.clone());
        let changed = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                // The token stands in for the second factor.
                repository::lock(tx, id).await?;
                check_token_current(tx, &caller).await?;
                change.apply(tx).await?;
                restart.apply(tx, id).await
            })
        })
        .await;
        self.restarted(self.count_if_wrong(tried, changed).await?)
    }
}
