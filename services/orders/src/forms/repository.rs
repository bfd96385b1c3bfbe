//! SQL for the storefront's forms.

use database::{Connection, Error, OldRows, Row, Transaction};
use domain::{CustomerId, NetworkId};
use orders_client::customers::FormSubmission;
use uuid::Uuid;

/// Number of days that a submission is stored, and a sign-up can be confirmed.
const KEPT_DAYS: i32 = 7;

database::statements! {
    /// Serialises submissions, so that concurrent ones cannot exceed the limits.
    LOCK_FORMS: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('orders.forms')::bigint)";
    RECENT_SUBMISSIONS = concat!("SELECT count(*) FILTER (WHERE lower(email) = lower($2)) AS with_address,
            count(*) FILTER (WHERE network = $3 AND received_at > now() - interval '1 hour') AS from_network,
            count(*) FILTER (WHERE received_at > now() - interval '1 hour') AS in_all
        FROM form_submissions WHERE form = $1 AND id > ", database::first_id_days_ago!("1"));
    INSERT_SUBMISSION = "INSERT INTO form_submissions (id, form, email, network) VALUES ($1, $2, $3, $4)";
    /// A link that is opened again does not restore a consent that has since been withdrawn.
    CONFIRM_SIGN_UP = "WITH valid AS (
            SELECT email, confirmed FROM form_submissions WHERE id = $1 AND received_at > now() - make_interval(days => $3)),
        used AS (UPDATE form_submissions SET confirmed = true WHERE id = $1),
        subscribed AS (
            INSERT INTO customers (id, email, created_by_staff, consent, consent_set_at)
            SELECT $2, email, true, true, now() FROM valid WHERE NOT confirmed
            ON CONFLICT (lower(email COLLATE \"C\")) DO UPDATE SET consent = true, consent_set_at = now(),
                created_by_staff = customers.created_by_staff OR customers.account_id IS NULL
            RETURNING id)
        SELECT ARRAY(SELECT id FROM subscribed) FROM valid";
    /// Reads the emails, which have the text and outlive the submissions. Each member of staff gets a copy.
    SUBMISSIONS_OF_SENDER = "SELECT DISTINCT recorded_at, CASE WHEN data -> 'form' ? 'text' THEN 'contact' ELSE 'newsletter' END AS form,
            data #>> '{form,email}' AS email, data #>> '{form,name}' AS name, data #>> '{form,text}' AS message
        FROM mails WHERE lower(data #>> '{form,email}') = lower($1) ORDER BY recorded_at";
    FORGET_SUBMISSIONS = concat!("WITH deleted AS (DELETE FROM form_submissions WHERE id = ANY (ARRAY(
            SELECT id FROM form_submissions WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), " ORDER BY id LIMIT 1000))
            RETURNING id)
        SELECT (SELECT id FROM deleted ORDER BY id DESC LIMIT 1) AS last, NULL::uuid AS waits, (SELECT count(*) FROM deleted) AS done");
}

/// One use of a form.
pub struct Submission {
    pub id: Uuid,
    /// The name of the form's email template.
    pub form: &'static str,
    pub email: String,
    pub network: Option<NetworkId>,
}

/// The earlier uses of a form that count towards its limits.
pub struct Recent {
    /// In the last hour.
    pub from_network: i64,
    /// In the last day.
    pub with_address: i64,
    /// In the last hour.
    pub in_all: i64,
}

/// Creates the job that deletes old submissions.
pub fn old() -> OldRows {
    OldRows::new(FORGET_SUBMISSIONS, KEPT_DAYS)
}

/// Blocks other submissions until the transaction ends, and counts the recent ones.
pub async fn lock_recent(tx: &Transaction, new: &Submission) -> Result<Recent, Error> {
    tx.execute(LOCK_FORMS, &[]).await?;
    let row = tx.query_one(RECENT_SUBMISSIONS, &[&new.form, &new.email, &new.network]).await?;
    Ok(Recent {
        from_network: row.get("from_network"),
        with_address: row.get("with_address"),
        in_all: row.get("in_all"),
    })
}

/// Stores a submission.
pub async fn insert(tx: &Transaction, new: &Submission) -> Result<(), Error> {
    tx.execute(INSERT_SUBMISSION, &[&new.id, &new.form, &new.email, &new.network]).await.map(drop)
}

/// Lists the submissions with an email address, oldest first.
pub async fn of_sender(db: &Connection, email: &str) -> Result<Vec<FormSubmission>, Error> {
    let submission = |row: &Row| FormSubmission {
        form: row.get("form"),
        received_at: row.get("recorded_at"),
        email: row.get("email"),
        name: row.get("name"),
        message: row.get("message"),
    };
    Ok(db.query(SUBMISSIONS_OF_SENDER, &[&email]).await?.iter().map(submission).collect())
}

/// Records a sign-up's consent. Returns the customers that changed; `None` if the sign-up has expired.
pub async fn confirm(tx: &Transaction, id: Uuid) -> Result<Option<Vec<CustomerId>>, Error> {
    Ok(tx.query_opt(CONFIRM_SIGN_UP, &[&id, &CustomerId::new(), &KEPT_DAYS]).await?.map(|row| row.get(0)))
}
