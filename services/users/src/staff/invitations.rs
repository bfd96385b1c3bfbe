//! Staff invitations: their links, their emails and their acceptance.
//!
//! A link's token is derived from the signing key and the invitation's id, and only its hash is stored.

use database::Transaction;
use database::audit::Action;
use domain::UserId;
use mail::{Due, Mail};
use serde_json::{Value, json};
use service::idempotency::{self, Operation};
use service::{Caller, Error};
use users_client::staff::{AcceptInvitation, InviteStaff, Invited, StaffInvitation};
use users_client::{LoginAnswer, Register, Secret, User, UsersClient};
use uuid::Uuid;

use super::handlers::{begin, manager};
use super::{audit, model, repository};
use crate::model::{Attempt, NewAccount, new_account};
use crate::passwords::Tried;
use crate::repository::{self as accounts, Limit};
use crate::sessions::{RefreshToken, token_hash};
use crate::totp::Code;
use crate::{Users, resets};

/// Template of the invitation email.
pub(crate) const TEMPLATE: &str = "staff_invitation";

const INVITE: Action = Action::named("staff.invite");
const ACCEPT: Action = Action::named("staff.accept_invitation");

/// Invitation emails of the whole shop. Anybody may be the admin of a public demo.
const EMAILS: Limit = Limit { failures: 100, window: resets::WINDOW };

pub(super) fn invalid_invitation() -> Error {
    Error::unprocessable("invalid_invitation", "this invitation is invalid, has expired or was used; ask for a new one")
}

fn already_staff() -> Error {
    Error::conflict("already_staff", "the account with this email address is already a staff member or an admin")
}

/// The account that accepts an invitation.
enum Invitee {
    New { account: NewAccount, hash: String },
    Existing { password: Box<Tried>, code: Code },
}

impl Invitee {
    /// Creates the account, or locks it and checks both factors. Returns its id.
    async fn admit(&self, tx: &Transaction, email: &str, limit: Limit) -> Result<UserId, Error> {
        match self {
            Invitee::New { account, hash } => {
                // This first session is replaced once the account has its role.
                let unused = RefreshToken::random().stored(std::time::Duration::ZERO);
                Ok(accounts::insert(tx, UserId::new(), &account.email, &account.username, hash, &unused).await?.id)
            }
            Invitee::Existing { password, code } => {
                password.check(tx, limit).await?;
                let locked = accounts::resets::lock(tx, password.user.id).await?;
                let unchanged = locked.filter(|account| {
                    account.password_hash == password.hash && account.user.email.eq_ignore_ascii_case(email)
                });
                let user = unchanged.ok_or_else(|| password.wrong())?.user;
                code.check(tx, user.id).await?;
                if model::is_member(&user) { Err(already_staff()) } else { Ok(user.id) }
            }
        }
    }
}

impl Users {
    fn invitation_token(&self, id: Uuid) -> Secret {
        Secret::new(hex::encode(self.keys.derive(&format!("staff invitation {id}"))))
    }

    /// Returns the data of an invitation email that is about to be sent. `None` if the invitation is no longer open.
    pub(crate) async fn invitation_email(&self, email: &Due) -> Result<Option<Value>, Error> {
        let id: Uuid = json::from_value(email.data["invitation"].clone()).map_err(Error::internal)?;
        let token = self.invitation_token(id);
        let hash = token_hash(&token);
        let open = self.database.write(move |tx| {
            Box::pin(async move {
                // The signing key may have been rotated since the invitation was created.
                repository::set_link(tx, id, &hash).await?;
                repository::open_invitation(tx, id).await
            })
        });
        Ok(open.await?.map(|invitation| json!({"role": invitation.role.name, "token": token.reveal()})))
    }

    pub(super) async fn invite(&self, caller: &Caller, input: InviteStaff) -> Result<Invited, Error> {
        let caller = manager(caller)?;
        // The language is not part of the idempotency fingerprint, because a retry may use a different one.
        let asked = (&input.email, input.role_id);
        let operation = Operation::new(UsersClient::INVITE_STAFF, &caller, None, &asked)?;
        let (id, email, role_id) = (Uuid::now_v7(), service::email_address::checked(&input.email)?, input.role_id);
        let hash = token_hash(&self.invitation_token(id));
        let message = self
            .config
            .sends_email
            .get()
            .then(|| Mail::to_address(TEMPLATE, id, &email, input.language, json!({"invitation": id})));
        let invitation: StaffInvitation = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                begin(tx, &caller).await?;
                let role = repository::role(tx, role_id).await?;
                caller.check_can_grant(role.permissions)?;
                if let Some(replaced) = repository::invitation_to(tx, &email).await? {
                    caller.check_can_grant(replaced.role.permissions)?;
                }
                if repository::account_of(tx, &email).await?.is_some_and(|account| model::is_member(&account)) {
                    return Err(already_staff());
                }
                if message.is_some()
                    && let Some(after) = accounts::fail(tx, &Attempt::new("invitations", None), EMAILS).await?
                {
                    return Err(Error::too_many_requests("too many invitations; please try again later", after));
                }
                repository::invite(tx, id, &email, role_id, caller.user()?.user_id, &hash).await?;
                mail::record(tx, message.as_slice()).await?;
                audit(tx, caller.actor()?, INVITE, id, Some(role.name)).await?;
                repository::invitation(tx, id).await
            })
        })
        .await?;
        let url = (!self.config.sends_email.get()).then(|| {
            let origin = self.config.backend_url.as_deref().unwrap_or_default();
            Secret::new(format!("{origin}/invitation#{}", self.invitation_token(invitation.id).reveal()))
        });
        Ok(Invited { invitation, url })
    }

    /// Returns the open invitation of a link's hash, and the account with its email address.
    pub(super) async fn invited(&self, hash: &[u8]) -> Result<Option<(StaffInvitation, Option<User>)>, Error> {
        let db = self.database.read().await?;
        let Some(invitation) = repository::invitation_of_link(&db, hash).await? else { return Ok(None) };
        let account = repository::account_of(&db, &invitation.email).await?;
        Ok(Some((invitation, account)))
    }

    pub(super) async fn accept(&self, caller: &Caller, input: AcceptInvitation) -> Result<LoginAnswer, Error> {
        crate::totp::check_code_length(input.totp_code.as_ref())?;
        let operation = Operation::new(UsersClient::ACCEPT_INVITATION, caller, None, &input)?;
        let link = token_hash(&input.token);
        let Some((invitation, account)) = self.invited(&link).await? else {
            // A retry finds the invitation used.
            let earlier = self.stored_responses.to::<User>(&operation).await?;
            return self.restarted(earlier.ok_or_else(invalid_invitation)??);
        };
        let (invitee, tried) = match account {
            None => {
                let (email, username) = (invitation.email, input.username.unwrap_or_default());
                let account = new_account(Register { email, username, password: input.password, language: None })?;
                let hash = self.hasher.hash(caller.address, account.password.clone()).await?;
                (Invitee::New { account, hash }, None)
            }
            Some(user) => {
                let mut tried = self.try_password_of(user.id, caller.address, "password", input.password).await?;
                // Judged as the staff member that the account would become.
                let member = User { permissions: invitation.role.permissions, ..user };
                tried.is_right &= !self.is_barred_demo_login(&member, caller.address).await?;
                let code = self.count_code(&member, input.totp_code.filter(|_| tried.is_right)).await?;
                (Invitee::Existing { password: Box::new(tried.clone()), code }, Some(tried))
            }
        };
        let (limit, restart) = (self.limit(), self.restart());
        let accepted = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                repository::lock(tx).await?;
                let invitation = repository::invitation_of_link(tx, &link).await?.ok_or_else(invalid_invitation)?;
                let id = invitee.admit(tx, &invitation.email, limit).await?;
                repository::assign(tx, id, Some(&invitation.role)).await?;
                repository::delete_invitation(tx, invitation.id).await?;
                audit(tx, format!("user:{id}"), ACCEPT, invitation.id, Some(invitation.role.name)).await?;
                restart.apply(tx, id).await
            })
        })
        .await;
        let user = match tried {
            Some(tried) => self.count_if_wrong(tried, accepted).await?,
            None => accepted?,
        };
        self.restarted(user)
    }
}
