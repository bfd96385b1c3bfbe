//! Tests of the spellings of an email address, wherever one is entered.

use domain::Language;
use service::PageQuery;
use users::UsersConfig;
use users_client::{ForgottenPassword, Guest, Login, Register, Secret, UpdateProfile, UserFilter, UsersApi};

use crate::users::support::{PASSWORD, World, anonymous, code, config, is, registration};

const STORED: &str = "mira@xn--bcher-kva.example";

fn login(email: &str) -> Login {
    Login { email: email.to_owned(), password: Secret::new(PASSWORD), totp_code: None }
}

#[tokio::test]
async fn every_spelling_of_an_address_names_the_same_account() {
    let world = World::with(UsersConfig { sends_email: true.into(), ..config() }).await;
    let (users, admin, nobody) = (&world.users, world.admin().await, anonymous());
    let register = |name: &str, email: &str| Register { email: email.to_owned(), ..registration(name) };
    let mira = users.register(&nobody, register("mira", "mira@bücher.example")).await.unwrap().user;
    assert_eq!(mira.email, STORED);
    let pasted = "\u{202A}Mira@BÜCHER.example\u{202C}";
    for email in [STORED, pasted] {
        assert_eq!(code(users.register(&nobody, register("other", email)).await), is(409, "email_already_exists"));
        assert_eq!(users.login(&nobody, login(email)).await.unwrap().user.id, mira.id);
        let filter = UserFilter { q: Some(email.to_owned()), role: None };
        let found = users.users(&admin, filter, PageQuery::first(5)).await.unwrap().items;
        assert_eq!(found.iter().map(|user| user.id).collect::<Vec<_>>(), [mira.id]);
    }
    let forgotten = ForgottenPassword { email: pasted.to_owned(), language: Language::English };
    users.request_password_reset(&nobody, forgotten).await.unwrap();
    let queued =
        world.db.owner().await.query("SELECT FROM users.mails WHERE template = 'password_reset'", &[]).await.unwrap();
    assert_eq!(queued.len(), 1);
    users.renew_password(pasted).await.unwrap();

    let guest = users.continue_as_guest(&nobody, Guest { email: pasted.to_owned() }).await.unwrap().user;
    assert_eq!(guest.email, "Mira@xn--bcher-kva.example");
    let corrected = UpdateProfile {
        email: Some("\u{200B}mira@bücher.example".to_owned()),
        username: None,
        ..UpdateProfile::default()
    };
    assert_eq!(users.update_profile(&admin, guest.id, corrected).await.unwrap().email, STORED);
}

#[tokio::test]
async fn an_undeliverable_address_is_refused_but_its_existing_account_logs_in() {
    let (world, email) = (World::new().await, "mira.@example.com");
    let refused = world.users.continue_as_guest(&anonymous(), Guest { email: email.to_owned() }).await.unwrap_err();
    assert_eq!(refused.fields[0].field, "email");

    let mira = world.register("mira").await.user;
    world.db.owner().await.execute("UPDATE users.users SET email = $1", &[&email]).await.unwrap();
    assert_eq!(world.users.login(&anonymous(), login(email)).await.unwrap().user.id, mira.id);
}
