-- Reminders and the suppression list (ADR 80).
CREATE FUNCTION mailbox_of(email text) RETURNS uuid STABLE STRICT LANGUAGE sql
    RETURN left(encode(sha256(convert_to(regexp_replace(
        regexp_replace(lower(email COLLATE "C"), '@googlemail[.]com$', '@gmail.com'),
        '[+][^@]*|[.](?=.*@gmail[.]com$)', '', 'g'), 'UTF8')), 'hex'), 32)::uuid;
COMMENT ON FUNCTION mailbox_of IS 'Hash of an address without its case, its +tag and Gmail''s dots';

CREATE TABLE reminders (
    id         uuid        PRIMARY KEY,
    kind       text        NOT NULL CHECK (kind IN ('checkout_reminder', 'back_in_stock', 'review_invitation')),
    subject_id uuid        NOT NULL,
    user_id    uuid,
    email      text,
    mailbox    uuid,
    verified   boolean     NOT NULL DEFAULT false,
    network    uuid,
    language   text,
    items      text[]      NOT NULL DEFAULT '{}',
    total      jsonb,
    created_at timestamptz NOT NULL DEFAULT now(),
    ready_at   timestamptz,
    expires_at timestamptz NOT NULL,
    mail_id    uuid,
    stopped    text        CHECK (stopped IN ('unsubscribed', 'limited', 'not_sent')),
    copy_id    uuid,
    buyer_id   uuid
);
COMMENT ON TABLE reminders IS 'emails that wait for a time or for stock';
COMMENT ON COLUMN reminders.subject_id IS 'the cart, variant or order';
COMMENT ON COLUMN reminders.email IS 'null for an invitation, which goes to the user''s current address';
COMMENT ON COLUMN reminders.verified IS 'whether the account that asked has verified this address';
COMMENT ON COLUMN reminders.ready_at IS 'null until confirmed; the delay of a checkout''s reminder starts here';
COMMENT ON COLUMN reminders.copy_id IS 'the cart that the link created';
COMMENT ON COLUMN reminders.buyer_id IS 'the user who checked out either cart, perhaps with another address';
CREATE INDEX reminders_copy ON reminders (copy_id);
CREATE UNIQUE INDEX reminders_once ON reminders (subject_id) WHERE kind <> 'back_in_stock';
CREATE INDEX reminders_waiting ON reminders (kind, ready_at) WHERE mail_id IS NULL AND stopped IS NULL;
CREATE INDEX reminders_mailbox ON reminders (mailbox);
CREATE INDEX reminders_user ON reminders (user_id);
CREATE INDEX reminders_created ON reminders (created_at);
CREATE INDEX reminders_expiry ON reminders (expires_at);

CREATE TABLE suppressions (
    mailbox         uuid        PRIMARY KEY,
    unsubscribed_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE suppressions IS 'hashes of the addresses that have unsubscribed from reminders';
