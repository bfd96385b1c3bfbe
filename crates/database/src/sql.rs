//! SQL statements whose type says whether they write, so that a write on a [`crate::Connection`] does not compile.
//!
//! [`crate::statements!`] classifies each statement at compile time from its text. That leaves two gaps:
//!
//! - Plain strings are not classified, and `Connection::query` accepts them, because some reads are built at run time.
//!   Declare all other SQL with the macro.
//! - The text does not show that an SQL function writes. Declare a call of one as `NAME: WriteSql = "…"`.

/// A statement declared with [`crate::statements!`].
#[derive(Debug)]
pub struct Sql<const WRITES: bool>(&'static str);

/// A statement that only reads.
pub type ReadSql = Sql<false>;
/// A statement that needs a [`crate::Transaction`].
pub type WriteSql = Sql<true>;

impl<const WRITES: bool> Sql<WRITES> {
    /// For [`crate::statements!`], which chooses `WRITES`.
    #[doc(hidden)]
    pub const fn classified(text: &'static str) -> Self {
        Sql(text)
    }

    pub(crate) fn text(&self) -> &'static str {
        self.0
    }
}

/// Any SQL: a declared statement or a string.
pub trait AsSql {
    /// Returns the text.
    fn as_sql(&self) -> &str;
}

/// SQL that a [`crate::Connection`] accepts: a declared statement that only reads, or a string.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a reading statement",
    note = "a statement that writes or locks rows needs a `Transaction`; see `Database::write`"
)]
pub trait ReadOnly: AsSql {}

impl<const WRITES: bool> AsSql for Sql<WRITES> {
    fn as_sql(&self) -> &str {
        self.0
    }
}

impl AsSql for str {
    fn as_sql(&self) -> &str {
        self
    }
}

impl AsSql for String {
    fn as_sql(&self) -> &str {
        self
    }
}

impl ReadOnly for ReadSql {}
impl ReadOnly for str {}
impl ReadOnly for String {}

/// Declares the SQL of a repository: a constant for each statement, and `ALL` for the test that prepares every one of
/// them against the real schema. Each constant is a `&ReadSql` or a `&WriteSql`, depending on its text.
///
/// ```
/// database::statements! {
///     /// Finds a user by its id.
///     FIND = "SELECT id, email FROM users WHERE id = $1";
///     LOCK = "SELECT id FROM users WHERE id = $1 FOR UPDATE";
///     /// Calls an SQL function that writes, so it must be marked.
///     ERASE: WriteSql = "SELECT erase_user($1)";
///     /// Use names for a dozen or more parameters.
///     RENAME: NamedSql = "UPDATE users SET username = $username WHERE id = $id";
/// }
/// let _: &database::ReadSql = FIND;
/// let _: [&database::WriteSql; 2] = [LOCK, ERASE];
/// let _ = database::Command::named(RENAME).set("id", 1).set("username", "ada");
/// ```
#[macro_export]
macro_rules! statements {
    (@declare $(#[$doc:meta])* $name:ident = $sql:expr) => {
        $(#[$doc])*
        const $name: &$crate::Sql<{ $crate::writes($sql) }> = &$crate::Sql::classified($sql);
    };
    (@declare $(#[$doc:meta])* $name:ident: WriteSql = $sql:expr) => {
        $(#[$doc])*
        const $name: &$crate::WriteSql = &$crate::Sql::classified($sql);
    };
    (@declare $(#[$doc:meta])* $name:ident: NamedSql = $sql:expr) => {
        $(#[$doc])*
        const $name: &$crate::NamedSql = {
            const NAMES: &$crate::Names = &$crate::Names::of($sql);
            const TEXT: &[u8; $sql.len()] = &NAMES.numbered($sql);
            &$crate::NamedSql::new(TEXT, NAMES)
        };
    };
    (@text $name:ident: NamedSql = $sql:expr) => { $name.text };
    (@text $name:ident $(: WriteSql)? = $sql:expr) => { $sql };
    ($($(#[$doc:meta])* $name:ident $(: $mark:ident)? = $sql:expr;)*) => {
        $($crate::statements!(@declare $(#[$doc])* $name $(: $mark)? = $sql);)*
        /// Every statement of this repository, by name.
        pub const ALL: &[(&str, &str)] =
            &[$((stringify!($name), $crate::statements!(@text $name $(: $mark)? = $sql))),*];
    };
}

/// Returns whether a statement needs a transaction: it is not a query, changes rows or a sequence, or takes a lock that
/// lasts until the transaction ends. Quoted text and `--` comments are ignored.
#[doc(hidden)]
pub const fn writes(sql: &str) -> bool {
    let mut rest = sql.as_bytes();
    let mut previous: &[u8] = &[];
    while let [first, tail @ ..] = rest {
        rest = match (*first, tail) {
            (b'\'' | b'"', _) => after(*first, tail),
            (b'-', [b'-', ..]) => after(b'\n', tail),
            (b'a'..=b'z' | b'A'..=b'Z' | b'_', _) => {
                let (word, tail) = split_word(rest);
                if is_writing_word(previous, word) {
                    return true;
                }
                previous = word;
                tail
            }
            _ => tail,
        };
    }
    false
}

/// `previous` is empty for the first word of a statement. `UPDATE` also covers `FOR UPDATE` and `FOR NO KEY UPDATE`.
const fn is_writing_word(previous: &[u8], word: &[u8]) -> bool {
    if previous.is_empty() {
        return !is(word, "select") && !is(word, "with");
    }
    // Comparing lengths first keeps the compile-time evaluation short.
    match word.len() {
        5 => is(word, "merge") || (is(word, "share") && (is(previous, "for") || is(previous, "key"))),
        6 => is(word, "insert") || is(word, "update") || is(word, "delete") || is(word, "setval"),
        7 => is(word, "nextval"),
        21.. => {
            is(word, "pg_advisory_xact_lock")
                || is(word, "pg_advisory_xact_lock_shared")
                || is(word, "pg_try_advisory_xact_lock")
                || is(word, "pg_try_advisory_xact_lock_shared")
        }
        _ => false,
    }
}

const fn is(word: &[u8], keyword: &str) -> bool {
    word.eq_ignore_ascii_case(keyword.as_bytes())
}

/// Returns the text after the first `end`.
const fn after(end: u8, mut text: &[u8]) -> &[u8] {
    while let [first, tail @ ..] = text {
        text = tail;
        if *first == end {
            break;
        }
    }
    text
}

pub(crate) const fn split_word(text: &[u8]) -> (&[u8], &[u8]) {
    let mut rest = text;
    while let [b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'_', tail @ ..] = rest {
        rest = tail;
    }
    text.split_at(text.len() - rest.len())
}

/// Tests of the classification. They run at compile time.
#[cfg(test)]
const _: () = {
    assert!(writes("INSERT INTO t VALUES (1)"));
    assert!(writes("TRUNCATE t"));
    assert!(writes("with gone as (delete from t returning id) select id from gone"));
    assert!(writes("WITH new AS (SELECT 'it''s') MERGE INTO t USING new ON true WHEN MATCHED THEN DO NOTHING"));
    assert!(writes("SELECT id FROM t -- the user's row\n FOR NO KEY UPDATE"));
    assert!(writes("SELECT id FROM t FOR SHARE"));
    assert!(writes("SELECT id FROM t FOR KEY SHARE"));
    assert!(writes("SELECT pg_try_advisory_xact_lock($1)"));
    assert!(writes("SELECT nextval('numbers')"));

    assert!(!writes("(SELECT updated_at, is_deleted, last_update, 1 AS share FROM t)"));
    assert!(!writes("WITH one AS (SELECT 'delete' AS \"update\") SELECT 2 - 1 FROM one -- no insert"));
    assert!(!writes("SELECT pg_advisory_lock_shared(1)"));
};
