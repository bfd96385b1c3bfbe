use super::*;

const LONG: &str = "long long long long long long long long long long long long long long long long password";
const QUOTED: &str = r#"it's "a\b""#;

/// Made with Python's passlib and bcrypt. The last two hash the password with escaped quotes.
const VECTORS: [(&str, &str); 11] = [
    ("example-password", "$P$BsaltsaltsymqwwX7QbKmxXPMeoRtO1"),
    ("Grüße ☕", "$H$5sgN.6rt3NubbK7VdLCBxgPYndv.Ia0"),
    ("Grüße ☕", "$wp$2y$04$U1X7AIZrpzvrsRjmRmGBsusRv19lQCDoxmNF15O7h/XiF.Y1B4Gxa"),
    ("short", "$2y$04$Rrp2PgDrEC0jdTUhO8c2auMP4KeAlOpG4nnU9mECKuXpl/72nY.N6"),
    ("short", "$2a$04$RfDu9hSqEE5KYZYwiMmqq.gOhdc1f6Tiht9VBdpPZtbGA0AU8JBqy"),
    (LONG, "$P$5r.Bo08T7PVotZbg9kmv2wSLIph1731"),
    (LONG, "$wp$2y$04$k2BJjVEVkbgpggxyepqG6OrPRyuW.b3FlMTCNfBdszGfroqXu43Je"),
    (LONG, "$2y$04$lfcECBJpsgpUIDXxuZVxEuNH4YClexe9/vYibgGX/D3T5YTQiKNjK"),
    (QUOTED, "$wp$2y$04$cJY5WVBG89/QpxowzLTkwOcl8Z06jy8RBvNQQJ/GjH8EY7tWYPwQ2"),
    (QUOTED, "$wp$2y$04$GTGj9dwsf/.agRO8mUsJTu/zC9qagwXUB1FEvNh3yOOOrsvp.0Ba2"),
    (QUOTED, "$P$5LOabjbhlVwUlRWPlTtp3O5.byv22w/"),
];

fn is_right(password: &str, hash: &str) -> bool {
    verify(password, hash, 4, Effort::default()).expect("a valid cost")
}

#[test]
fn a_wordpress_password_works_before_and_after_its_rehash_also_with_spaces_around_it() {
    for (password, hash) in VECTORS {
        let (old, _) = import(hash).unwrap();
        assert!(is_outdated(&old, 4) && !is_right(&password[1..], &old) && !is_right(" ", &old), "{hash}");
        for typed in [password.to_owned(), format!(" {password}\t")] {
            let new = rehash(&typed, &old, 4).unwrap();
            assert!(is_right(&typed, &old) && is_right(&typed, &new) && is_right(password, &new), "{hash}");
            assert!(!is_outdated(&new, 4) && !is_right(&format!("{password}x"), &new), "{hash}");
            let stronger = rehash(password, &new, 5).unwrap();
            assert!(is_outdated(&new, 5) && is_right(&typed, &stronger), "{hash}");
            assert!(old[..7] != new[..7] && new[..7] != stronger[..7], "a rehash must not revoke the login's token");
        }
    }
}

#[test]
fn a_password_that_was_set_in_prost_is_neither_trimmed_nor_escaped() {
    let hash = bcrypt::hash(r"it\'s mine", 4).unwrap();
    for (typed, expected) in [(r"it\'s mine", true), (r"it\'s mine ", false), ("it's mine", false)] {
        assert_eq!(verify(typed, &hash, 4, Effort { bcrypt: 32, phpass: 128 }).unwrap(), expected, "{typed}");
    }
}

#[test]
fn an_expensive_truncated_or_unknown_hash_is_not_imported() {
    let (portable, wordpress) = (VECTORS[0].1, VECTORS[2].1);
    assert_eq!(import(&wordpress.replace("$04$", "$12$")).unwrap().1, Effort { bcrypt: 4096, phpass: 0 });
    for hash in [
        wordpress.replace("$04$", "$14$"),
        wordpress.replace("$04$", "$99$"),
        wordpress.replace("$wp$2y", "w$2y"),
        wordpress[..60].to_owned(),
        portable.replace("$B", "$E"),
        portable.replace("$B", "$z"),
        portable.replace("$Bs", "$é"),
        portable[..33].to_owned(),
        "0".repeat(32),
        String::new(),
    ] {
        assert!(import(&hash).is_err(), "{hash}");
    }
}

#[test]
fn a_failure_takes_as_long_with_a_cheap_hash_or_none_as_with_the_slowest() {
    let slowest = VECTORS[2].1.replace("$04$", "$08$");
    let hashes = [slowest.as_str(), VECTORS[1].1, VECTORS[2].1, ""];
    // The minimum of interleaved runs ignores other load. Without padding, the ratio is at least 16.
    let mut fastest = [std::time::Duration::MAX; 4];
    for at in (0..4).cycle().take(24) {
        let began = std::time::Instant::now();
        assert!(!verify("wrong", hashes[at], 4, Effort { bcrypt: 256, phpass: 128 }).unwrap());
        fastest[at] = fastest[at].min(began.elapsed());
    }
    assert!(fastest.iter().all(|took| *took * 5 > fastest[0]), "{fastest:?}");
}
