//! Tests of staff roles, members and invitations.

use domain::Language;
use mail::{Due, Recipients};
use service::Permission::{self, *};
use service::{Caller, Claims, Error, Permissions, Role};
use users::UsersConfig;
use users_client::staff::{
    AcceptInvitation, CreateStaffRole, InvitationToken, InviteStaff, Invited, SetStaffRole, StaffApi, StaffRole,
    UpdateStaffRole,
};
use users_client::{LoginAnswer, Refresh, Secret, SetRole, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, code, config, is, keyed};

pub fn acceptance(token: &Secret, name: &str) -> AcceptInvitation {
    let (token, password) = (token.clone(), Secret::new(PASSWORD));
    AcceptInvitation { token, password, username: Some(name.to_owned()), totp_code: None }
}

pub fn token_of(invited: &Invited) -> Secret {
    Secret::new(invited.url.as_ref().unwrap().reveal().strip_prefix("/invitation#").unwrap())
}

fn granting(permissions: &[Permission]) -> UpdateStaffRole {
    UpdateStaffRole { name: None, permissions: Some(permissions.to_vec()) }
}

impl World {
    pub async fn staff_role(&self, by: &Caller, name: &str, permissions: &[Permission]) -> Result<StaffRole, Error> {
        self.users.create_staff_role(by, CreateStaffRole { name: name.into(), permissions: permissions.to_vec() }).await
    }

    pub async fn invite(&self, by: &Caller, name: &str, role: &StaffRole) -> Result<Invited, Error> {
        let input = InviteStaff { email: format!("{name}@example.com"), role_id: role.id, language: Language::German };
        self.users.invite_staff(by, input).await
    }

    pub async fn hire(&self, by: &Caller, name: &str, role: &StaffRole) -> LoginAnswer {
        let token = token_of(&self.invite(by, name, role).await.unwrap());
        self.users.accept_invitation(&anonymous(), acceptance(&token, name)).await.unwrap()
    }

    pub async fn is_open(&self, token: &Secret) -> bool {
        self.users.preview_invitation(&anonymous(), InvitationToken { token: token.clone() }).await.is_ok()
    }

    async fn renewed(&self, session: LoginAnswer) -> LoginAnswer {
        self.users.refresh(&anonymous(), Refresh { refresh_token: session.refresh_token }).await.unwrap()
    }

    /// Whether this text is in a table that could keep a secret.
    pub async fn stores(&self, text: &str) -> bool {
        let sql = "SELECT EXISTS (SELECT FROM (
            SELECT t::text FROM users.users t UNION ALL SELECT t::text FROM users.staff_invitations t
            UNION ALL SELECT t::text FROM users.mails t UNION ALL SELECT t::text FROM users.operator_acts t
            UNION ALL SELECT t::text FROM users.idempotency_records t) AS stored (line) WHERE strpos(line, $1) > 0)";
        self.db.owner().await.query_one(sql, &[&text]).await.unwrap().get(0)
    }
}

#[tokio::test]
async fn an_invitation_creates_one_account_with_the_permissions_of_its_role() {
    let world = World::new().await;
    let admin = world.admin().await;
    let roles = world.users.staff_roles(&admin).await.unwrap();
    assert!(roles.iter().all(|role| role.permissions == role.permissions.effective()));
    let role = roles.iter().find(|role| role.name == "Fulfilment").unwrap();
    let replaced = token_of(&world.invite(&admin, "ada", role).await.unwrap());
    let token = token_of(&world.invite(&keyed(&admin, "invite"), "Ada", role).await.unwrap());
    assert!(!world.is_open(&replaced).await && world.is_open(&token).await && !world.stores(token.reveal()).await);

    let once = keyed(&anonymous(), "7c9e6679-7425-40de-944b-e07fc1f90ae7");
    let ada = world.users.accept_invitation(&once, acceptance(&token, "ada")).await.unwrap();
    assert_eq!(world.users.accept_invitation(&once, acceptance(&token, "ada")).await.unwrap(), ada);
    let again = world.users.accept_invitation(&anonymous(), acceptance(&token, "eve")).await;
    assert_eq!(code(again), is(422, "invalid_invitation"));
    assert!(world.accepts(&ada.token).await);
    let caller = world.caller(&world.renewed(ada).await.token);
    assert_eq!((caller.is_admin(), caller.permissions()), (false, role.permissions));
    assert_eq!(code(world.invite(&admin, "ada", role).await), is(409, "already_staff"));
    assert_eq!(code(world.users.delete_staff_role(&admin, role.id).await), is(409, "staff_role_in_use"));
}

#[tokio::test]
async fn an_existing_account_accepts_with_its_password_and_loses_its_other_sessions() {
    let world = World::new().await;
    let (admin, before) = (world.admin().await, world.register("ada").await);
    let role = world.staff_role(&admin, "Reader", &[OrdersRead]).await.unwrap();
    let token = token_of(&world.invite(&admin, "ada", &role).await.unwrap());
    let guess = AcceptInvitation { password: Secret::new("wrong horse"), ..acceptance(&token, "ada") };
    assert_eq!(code(world.users.accept_invitation(&anonymous(), guess).await), is(422, "validation_failed"));
    let ada = world.users.accept_invitation(&anonymous(), acceptance(&token, "ada")).await.unwrap();
    assert_eq!((ada.user.id, ada.user.permissions), (before.user.id, role.permissions));
    let ended = world.users.refresh(&anonymous(), Refresh { refresh_token: before.refresh_token }).await;
    assert_eq!(code(ended), is(401, "invalid_refresh_token"));
}

#[tokio::test]
async fn an_emailed_link_is_not_returned_and_expires() {
    let world = World::with(UsersConfig { sends_email: true.into(), ..config() }).await;
    let (admin, owner) = (world.admin().await, world.db.owner().await);
    let role = world.staff_role(&admin, "Reader", &[OrdersRead]).await.unwrap();
    assert_eq!(world.invite(&admin, "ada", &role).await.unwrap().url, None);
    let row = owner.query_one("SELECT id, user_id, template, data FROM users.mails", &[]).await.unwrap();
    let email =
        Due { id: row.get(0), user_id: row.get(1), template: row.get(2), language: Language::German, data: row.get(3) };
    assert_eq!(world.users.addressee(&email).await.unwrap().unwrap().email, "ada@example.com");
    let data = world.users.data(&email).await.unwrap().unwrap();
    let token = Secret::new(data["token"].as_str().unwrap());
    assert!(data["role"] == "Reader" && world.is_open(&token).await && !world.stores(token.reveal()).await);

    owner.batch_execute("UPDATE users.staff_invitations SET expires_at = now()").await.unwrap();
    assert!(!world.is_open(&token).await);
    assert_eq!(world.users.data(&email).await.unwrap(), None);
    world.users.delete_staff_role(&admin, role.id).await.unwrap();
}

#[tokio::test]
async fn a_changed_role_or_membership_revokes_tokens_and_the_session_continues() {
    let world = World::new().await;
    let admin = world.admin().await;
    let role = world.staff_role(&admin, "Reader", &[OrdersRead]).await.unwrap();
    assert_eq!(code(world.staff_role(&admin, " reader", &[OrdersRead]).await), is(409, "staff_role_name_taken"));
    assert_eq!(code(world.staff_role(&admin, "Nothing", &[]).await), is(422, "validation_failed"));
    let ada = world.hire(&admin, "ada", &role).await;
    let rename = UpdateStaffRole { name: Some("Clerk".into()), permissions: None };
    assert_eq!(world.users.update_staff_role(&admin, role.id, rename).await.unwrap().member_count, 1);
    assert!(world.accepts(&ada.token).await);

    world.users.update_staff_role(&admin, role.id, granting(&[DiscountsWrite])).await.unwrap();
    assert!(!world.accepts(&ada.token).await);
    let ada = world.renewed(ada).await;
    assert_eq!(world.caller(&ada.token).permissions().names(), ["DISCOUNTS_READ", "DISCOUNTS_WRITE"]);
    assert!(world.accepts(&ada.token).await);

    world.users.remove_staff_member(&admin, ada.user.id).await.unwrap();
    assert!(!world.accepts(&ada.token).await);
    assert!(!world.caller(&world.renewed(ada).await.token).is_staff());
}

#[tokio::test]
async fn nobody_grants_or_touches_more_than_they_have() {
    let world = World::new().await;
    let admin = world.admin().await;
    let (users, admin_id) = (&world.users, admin.user_id().unwrap());
    let managers = world.staff_role(&admin, "Manager", &[SystemWrite, OrdersWrite]).await.unwrap();
    let refunders = world.staff_role(&admin, "Refunder", &[RefundsWrite]).await.unwrap();
    let manager = world.caller(&world.hire(&admin, "max", &managers).await.token);
    let (max, ruth) = (manager.user_id().unwrap(), world.hire(&admin, "ruth", &refunders).await.user.id);
    let pending = world.invite(&admin, "rita", &refunders).await.unwrap().invitation.id;
    let readers = world.staff_role(&manager, "Reader", &[OrdersRead]).await.unwrap();
    let to = |role: &StaffRole| SetStaffRole { role_id: role.id };
    let claims = Claims::new(domain::UserId::new(), "", "key", Role::User);
    let key =
        world.caller(world.keys.sign(&Claims { scopes: Permissions::ALL, api_key: true, ..claims }).unwrap().reveal());

    let refusals = [
        code(world.staff_role(&manager, "More", &[RefundsRead]).await),
        code(users.update_staff_role(&manager, readers.id, granting(&[RefundsRead])).await),
        code(users.update_staff_role(&manager, refunders.id, granting(&[OrdersRead])).await),
        code(users.delete_staff_role(&manager, refunders.id).await),
        code(world.invite(&manager, "eve", &refunders).await),
        code(world.invite(&manager, "rita", &readers).await),
        code(users.revoke_staff_invitation(&manager, pending).await),
        code(users.set_staff_role(&manager, max, to(&refunders)).await),
        code(users.set_staff_role(&manager, ruth, to(&readers)).await),
        code(users.remove_staff_member(&manager, ruth).await),
        code(users.reset_staff_totp(&manager, ruth).await),
        code(users.remove_staff_member(&manager, admin_id).await),
        code(users.reset_staff_totp(&manager, admin_id).await),
        code(world.invite(&key, "eve", &readers).await),
    ];
    for (number, refusal) in refusals.into_iter().enumerate() {
        assert_eq!(refusal, is(403, "forbidden"), "case {number}");
    }
    assert_eq!(code(users.set_staff_role(&admin, admin_id, to(&readers)).await), is(409, "last_admin"));

    let token = token_of(&world.invite(&manager, "eve", &readers).await.unwrap());
    assert!(world.is_open(&token).await);
    users.set_staff_role(&admin, max, to(&readers)).await.unwrap();
    assert!(!world.is_open(&token).await, "the inviter can no longer grant the role");
    let restored = users.set_staff_role(&manager, max, to(&managers)).await;
    assert_eq!(code(restored), is(403, "forbidden"), "the token is revoked, though no process knows yet");
}

#[tokio::test]
async fn promoting_or_closing_an_account_ends_its_membership_and_invitation() {
    let world = World::new().await;
    let admin = world.admin().await;
    let role = world.staff_role(&admin, "Reader", &[OrdersRead]).await.unwrap();
    let (ada, bob) = (world.hire(&admin, "ada", &role).await.user.id, world.hire(&admin, "bob", &role).await.user.id);
    let eve = world.register("eve").await.user.id;
    world.invite(&admin, "eve", &role).await.unwrap();
    for role in [Role::Admin, Role::User] {
        assert!(world.users.set_role(&admin, ada, SetRole { role }).await.unwrap().permissions.is_empty());
    }
    for id in [bob, eve] {
        world.users.delete_profile(&admin, id).await.unwrap();
    }
    world.finish_erasures().await;
    assert!(!world.stores("eve@example.com").await);
    let members = world.users.staff_members(&admin).await.unwrap();
    assert_eq!(members.iter().map(|member| member.username.as_str()).collect::<Vec<_>>(), ["admin"]);
    world.users.delete_staff_role(&admin, role.id).await.unwrap();
}
