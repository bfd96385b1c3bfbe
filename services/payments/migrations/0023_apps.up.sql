-- The registry of apps (ADR 77).
CREATE TABLE apps (
    id                         uuid        PRIMARY KEY,
    name                       text        NOT NULL,
    url                        text        NOT NULL,
    capabilities               text[]      NOT NULL,
    enabled                    boolean     NOT NULL,
    deleted                    boolean     NOT NULL,
    test_mode                  boolean     NOT NULL,
    allow_on_failure           boolean     NOT NULL,
    version                    integer     NOT NULL,
    created_at                 timestamptz NOT NULL,
    secret                     text,
    previous_secret            text,
    previous_secret_expires_at timestamptz,
    pending_since              timestamptz,
    CONSTRAINT apps_tombstone CHECK (deleted = (secret IS NULL) AND NOT (deleted AND enabled))
);
CREATE UNIQUE INDEX apps_one_for_tax ON apps (enabled) WHERE enabled AND 'TAX' = ANY (capabilities);
COMMENT ON COLUMN apps.deleted IS 'The row stays, without URL and secrets, to name earlier payments';
COMMENT ON COLUMN apps.pending_since IS 'Set until the cart service has stored this version';

CREATE TABLE app_calls (
    id          uuid        PRIMARY KEY DEFAULT gen_random_uuid(),
    app_id      uuid        NOT NULL,
    app_version integer     NOT NULL,
    type        text        NOT NULL,
    at          timestamptz NOT NULL,
    duration_ms integer     NOT NULL,
    error       text
);
CREATE INDEX app_calls_newest ON app_calls (app_id, type, at DESC);
COMMENT ON TABLE app_calls IS 'The last 25 calls of each app and type, without their bodies';

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund', 'payment.mark_paid',
        'gift_card.create', 'gift_card.update', 'gift_card.reveal',
        'connection.save', 'connection.remove', 'payment.mark_as_test',
        'app.create', 'app.update', 'app.rotate_secret', 'app.delete')) NOT VALID;
