//! Tests of the `secrets` crate, on this service's TOTP secrets.

use secrets::{Column, Keyring, Survey, Unreadable, Vault};
use service::Env;

use crate::users::support::{JWT_SECRET, World};

const OLD: &str = "old-key-of-at-least-thirty-two-bytes";
const NEW: &str = "new-key-of-at-least-thirty-two-bytes";
const COLUMN: Column = Column { may_be_plain: false, ..users::SECRETS[0] };

fn keyring(variables: &[(&str, &str)]) -> Keyring {
    Keyring::from_env(&Env::map(variables.iter().copied())).unwrap()
}

impl World {
    pub fn vault(&self, keyring: Keyring) -> Vault {
        Vault::new(self.db.database(users::SERVICE, users::SCHEMA), keyring, users::SECRETS)
    }
}

/// Node's `crypto` made this value, so the test also pins the stored format.
#[test]
fn a_value_from_another_implementation_decrypts() {
    let stored = "encrypted:1:459b5a1995ddd570:d335baaa8651fc1ede5e9c87e6ab4c0892c185d7274b1f9c3e81ef232a2f92e00636";
    assert_eq!(keyring(&[("SECRETS_KEY", OLD)]).open_text(&COLUMN, "1", stored).unwrap(), "secret");
}

#[test]
fn a_changed_shortened_or_moved_value_is_unreadable() {
    let keys = keyring(&[("SECRETS_KEY", OLD)]);
    let stored = keys.seal(&COLUMN, "1", b"secret").unwrap().into_bytes();
    assert_ne!(keys.seal(&COLUMN, "1", b"secret").unwrap().into_bytes(), stored);
    assert_eq!(keys.open(&COLUMN, "2", &stored), Err(Unreadable));
    assert_eq!(keys.open(&Column { table: "other", ..COLUMN }, "1", &stored), Err(Unreadable));
    for at in 0..stored.len() {
        let mut changed = stored.clone();
        changed[at] ^= 1;
        assert_eq!(keys.open(&COLUMN, "1", &changed), Err(Unreadable));
        assert_eq!(keys.open(&COLUMN, "1", &stored[..at]), Err(Unreadable));
    }
}

#[test]
fn a_key_decrypts_from_every_setting_and_from_an_export() {
    let old = keyring(&[("JWT_SECRET", JWT_SECRET)]);
    let (stored, new) = (old.seal(&COLUMN, "1", b"secret").unwrap(), keyring(&[("SECRETS_KEY", NEW)]));
    for name in ["JWT_SECRET", "JWT_SECRET_PREVIOUS", "SECRETS_KEY_PREVIOUS"] {
        let both = keyring(&[("SECRETS_KEY", NEW), (name, JWT_SECRET)]);
        assert_eq!(both.open_text(&COLUMN, "1", &stored).unwrap(), "secret");
        new.open_text(&COLUMN, "1", &both.seal(&COLUMN, "1", b"secret").unwrap()).unwrap();
    }
    assert_eq!(new.open_text(&COLUMN, "1", &stored), Err(Unreadable));
    new.with_exported(&old.export()).unwrap().open_text(&COLUMN, "1", &stored).unwrap();
    keyring(&[("SECRETS_KEY_PREVIOUS", OLD)]).seal(&COLUMN, "1", b"secret").unwrap_err();
}

#[test]
fn an_invalid_key_is_refused_and_not_shown() {
    for name in ["SECRETS_KEY", "SECRETS_KEY_PREVIOUS", "SECRETS_KEY_FILE"] {
        let error = Keyring::from_env(&Env::map([(name, "hunter2")])).unwrap_err().to_string();
        assert!(error.starts_with(name) && !error.contains("hunter2"), "{error}");
    }
}

#[tokio::test]
async fn setting_a_key_encrypts_every_page_and_two_replicas_rotate_each_secret_once() {
    let world = World::new().await;
    let upgraded = "DELETE FROM users.secret_encryption;
        INSERT INTO users.users (id, email, username, password_hash, totp_enabled, totp_secret)
        SELECT gen_random_uuid(), n || '@example.com', 'user' || n, 'hash', true, int4send(n) FROM generate_series(1, 201) n";
    world.db.owner().await.batch_execute(upgraded).await.unwrap();
    assert_eq!(world.vault(keyring(&[("SECRETS_KEY", OLD)])).reseal().await.unwrap(), 201);

    let rotating = world.vault(keyring(&[("SECRETS_KEY", NEW), ("SECRETS_KEY_PREVIOUS", OLD)]));
    assert_eq!(rotating.survey().await.unwrap().previous, 201);
    let (one, other) = tokio::join!(rotating.reseal(), rotating.reseal());
    assert_eq!(one.unwrap() + other.unwrap(), 201);
    let rotated = world.vault(keyring(&[("SECRETS_KEY", NEW)])).survey().await.unwrap();
    assert_eq!(rotated, Survey { current: 201, ..Survey::default() });
}
