//! Restore rules of orders: they keep erasures, withdrawn consent, and the counters of order and invoice numbers.

use database::lifecycle::{Keep, Source};

use super::erasure::erase_orders;

pub(super) const ORDER_NUMBERS: Keep = Keep {
    subject: "order numbers",
    source: Source::AnyShop,
    save: "CREATE TEMP TABLE former_order_number AS SELECT last_value FROM order_numbers WHERE is_called",
    merge: "DO $$ BEGIN
        PERFORM setval('order_numbers', greatest(f.last_value, n.last_value)) FROM former_order_number f, order_numbers n;
        END $$",
};

pub(super) const INVOICE_NUMBERS: Keep = Keep {
    subject: "invoice numbers",
    source: Source::AnyShop,
    save: "CREATE TEMP TABLE former_series AS SELECT * FROM invoice_series WHERE last_sequence > 0",
    merge: include_str!("restore/invoice_numbers.sql"),
};

pub(super) const ERASED_ORDERS: Keep = Keep {
    subject: "erased addresses",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_erased_orders AS
            SELECT id FROM orders WHERE shipping_address IS NULL AND billing_address IS NULL;
        CREATE TEMP TABLE former_erased_rows (id uuid PRIMARY KEY);
        DO $$ BEGIN IF to_regclass('erased_rows') IS NOT NULL THEN INSERT INTO former_erased_rows TABLE erased_rows; END IF; END $$",
    // An order that the backup has as open was finished later, so it needs no address either.
    merge: concat!(
        "DELETE FROM former_erased_rows WHERE id IN (TABLE erased_rows);
        INSERT INTO erased_rows TABLE former_erased_rows;
        CREATE TEMP TABLE revived_orders AS
            SELECT id, status, false AS waits, requested.id IS NOT NULL AS on_request
            FROM former_erased_orders JOIN orders USING (id) LEFT JOIN former_erased_rows requested USING (id)
            WHERE shipping_address IS NOT NULL OR billing_address IS NOT NULL OR requested.id IS NOT NULL;",
        erase_orders!("TABLE revived_orders"),
        "SELECT format('Orders whose addresses stay erased: %s', count(*)) FROM erased HAVING count(*) > 0;
        SELECT 'These erased orders were finished, and are open again. Mark each as shipped or cancel it, as before: '
                || string_agg(number, ', ' ORDER BY number)
            FROM revived_orders r JOIN order_keys k ON k.order_id = r.id
            WHERE status NOT IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED')
              AND EXISTS (SELECT FROM order_items WHERE order_id = r.id AND cancelled < quantity) HAVING count(*) > 0"
    ),
};

/// A label has cost money, and its parcel may have left.
pub(super) const LABELS: Keep = Keep {
    subject: "shipping labels",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_labels (saved jsonb, has_parcel boolean);
        DO $$ BEGIN IF to_regclass('labels') IS NOT NULL THEN
            INSERT INTO former_labels SELECT to_jsonb(l), f.id IS NOT NULL
                FROM labels l LEFT JOIN fulfillments f ON f.id = l.fulfillment_id AND f.cancelled_at IS NULL;
        END IF; END $$",
    merge: include_str!("restore/labels.sql"),
};

/// The audit entry of `prost erase invoices` has the first day to keep as its reason.
pub(super) const ERASED_INVOICES: Keep = Keep {
    subject: "deleted invoices",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_first_day AS SELECT max(reason::date) FROM operator_acts WHERE action = 'invoice.erase'",
    merge: "ALTER TABLE invoices DISABLE TRIGGER invoices_unchangeable;
        WITH deleted AS (DELETE FROM invoices WHERE issued_on < (TABLE former_first_day) RETURNING id)
        SELECT format('Invoices and credit notes that stay deleted: %s', count(*)) FROM deleted HAVING count(*) > 0;
        ALTER TABLE invoices ENABLE TRIGGER invoices_unchangeable",
};

pub(super) const CUSTOMERS: Keep = Keep {
    subject: "erased and unsubscribed customers",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_erasures AS SELECT * FROM operator_acts WHERE action LIKE '%.erase';
        CREATE TEMP TABLE former_withdrawals AS SELECT id FROM withdrawals;
        CREATE TEMP TABLE former_unsubscribed (id uuid, email text, withdrawn_at timestamptz, user_id uuid);
        CREATE TEMP TABLE former_merges (id uuid, into_id uuid);
        DO $$ BEGIN IF to_regclass('customers') IS NOT NULL THEN
            INSERT INTO former_unsubscribed SELECT id, email, consent_set_at, user_id
                FROM customers LEFT JOIN customer_users ON customer_id = id WHERE NOT consent AND consent_at IS NULL;
        END IF; IF to_regclass('customer_merges') IS NOT NULL THEN
            INSERT INTO former_merges SELECT id, into_id FROM customer_merges;
        END IF; END $$",
    merge: include_str!("restore/customers.sql"),
};

/// A stock request may have been answered or erased since the backup. It stays if the replaced shop had it waiting, too.
pub(super) const STOCK_REQUESTS: Keep = Keep {
    subject: "stock requests",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_requests (id uuid);
        DO $$ BEGIN IF to_regclass('reminders') IS NOT NULL THEN
            INSERT INTO former_requests SELECT id FROM reminders WHERE kind = 'back_in_stock' AND mail_id IS NULL AND stopped IS NULL;
        END IF; END $$",
    merge: "UPDATE reminders SET mail_id = NULL WHERE id IN (TABLE former_requests);
        DELETE FROM reminders WHERE kind = 'back_in_stock' AND mail_id IS NULL AND id NOT IN (TABLE former_requests)",
};

/// A shopper may have bought or been reminded since the backup, so unsent reminders are cancelled. Stock requests go on
/// waiting. A review invitation leaves a stopped row, so that shipping or delivering its order sends no second one.
pub(super) const REMINDERS: Keep = Keep {
    subject: "reminders",
    source: Source::AnyShop,
    save: "CREATE TEMP TABLE former_suppressions (mailbox uuid, unsubscribed_at timestamptz);
        CREATE TEMP TABLE former_review_invitations (subject_id uuid, expires_at timestamptz);
        DO $$ BEGIN IF to_regclass('suppressions') IS NOT NULL THEN
            INSERT INTO former_suppressions SELECT mailbox, unsubscribed_at FROM suppressions;
            INSERT INTO former_review_invitations SELECT subject_id, expires_at FROM reminders
                WHERE kind = 'review_invitation' AND (mail_id IS NOT NULL OR stopped IS NOT NULL);
        END IF; END $$",
    merge: "INSERT INTO suppressions TABLE former_suppressions
            ON CONFLICT (mailbox) DO UPDATE SET unsubscribed_at = excluded.unsubscribed_at;
        DELETE FROM mails WHERE sent_at IS NULL AND data ? 'reminder_id';
        DELETE FROM reminders WHERE id IN (TABLE erased_rows);
        INSERT INTO former_review_invitations SELECT subject_id, expires_at FROM reminders WHERE kind = 'review_invitation';
        WITH dropped AS (
            DELETE FROM reminders
            WHERE (kind <> 'back_in_stock' OR mail_id IS NOT NULL) AND NOT EXISTS (SELECT FROM mails WHERE id = mail_id)
            RETURNING mail_id, stopped)
        SELECT format('Reminders that are cancelled, because they may be out of date: %s', count(*))
            FROM dropped WHERE mail_id IS NULL AND stopped IS NULL HAVING count(*) > 0;
        INSERT INTO reminders (id, kind, subject_id, expires_at, stopped)
            SELECT gen_random_uuid(), 'review_invitation', subject_id, max(expires_at), 'not_sent'
            FROM former_review_invitations GROUP BY subject_id ON CONFLICT DO NOTHING",
};

pub(super) const ERASED_IMPORTS: Keep = Keep {
    subject: "imported customers and orders",
    source: Source::SameShop,
    save: "CREATE TEMP TABLE former_erased_buyers (user_id uuid, account text);
        CREATE TEMP TABLE former_erased_imports (key text, erased text);
        CREATE TEMP TABLE former_non_subscribers (user_id uuid, changed_by uuid, consent jsonb);
        DO $$ BEGIN IF to_regclass('imported_orders') IS NOT NULL THEN
            INSERT INTO former_erased_buyers SELECT user_id, account FROM imported_buyers WHERE is_erased;
            INSERT INTO former_non_subscribers SELECT user_id, changed_by, record -> 'newsletter_consent' FROM imported_buyers WHERE consent_at IS NULL;
            INSERT INTO former_erased_imports SELECT key, erased FROM imported_orders WHERE erased IS NOT NULL;
        END IF; END $$",
    merge: include_str!("restore/imported.sql"),
};

/// Raises the counter of orders to `$1`. Returns no row if it is higher.
pub const RAISE_ORDERS: &str =
    "SELECT setval('order_numbers', $1::bigint) FROM order_numbers WHERE last_value <= $1::bigint";
/// Raises the counter of the series `$1` to `$2`. Returns no row if it is higher.
/// The date must not be in the future in any time zone, because no later document gets an earlier one.
pub const RAISE_SERIES: &str = "INSERT INTO invoice_series AS counter (series, last_sequence, last_issued_on)
    VALUES ($1, $2, current_date - 1)
    ON CONFLICT (series) DO UPDATE SET last_sequence = excluded.last_sequence
    WHERE counter.last_sequence <= excluded.last_sequence RETURNING series";
/// Lists the last number of orders and of each series.
pub const LAST_NUMBERS: &str = "SELECT 'P-' || last_value FROM order_numbers WHERE is_called
    UNION ALL (SELECT series || '-' || lpad(last_sequence::text, greatest(6, length(last_sequence::text)), '0')
               FROM invoice_series ORDER BY series)";
/// Selects the id and number of the orders `$1`.
pub const NUMBERS_OF_ORDERS: &str = "SELECT order_id, number FROM order_keys WHERE order_id = ANY ($1)";
