-- Refunds and disputes that start at the provider, and refunds whose outcome stays unknown.

ALTER TABLE refunds
    ADD COLUMN origin  text    NOT NULL DEFAULT 'shop' CHECK (origin IN ('shop', 'provider', 'dispute')),
    ADD COLUMN resends integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN refunds.origin IS 'Only refunds of the shop are sent; the others have an infinite next_attempt_at';
COMMENT ON COLUMN refunds.resends IS 'How often an admin asked for a new idempotency key';

CREATE TABLE disputes (
    payment_id uuid           NOT NULL REFERENCES payments (id),
    reference  text           NOT NULL,
    amount     numeric(19, 4) NOT NULL CHECK (amount >= 0),
    currency   char(3)        NOT NULL,
    status     text           NOT NULL CHECK (status IN ('inquiry', 'closed', 'open', 'lost', 'won')),
    reason     text           NOT NULL,
    created_at timestamptz    NOT NULL,
    PRIMARY KEY (payment_id, reference)
);
COMMENT ON TABLE disputes IS 'Disputes as the provider reports them; withdrawn money is also a row in refunds';
CREATE INDEX disputes_open ON disputes (created_at) WHERE status IN ('inquiry', 'open');

CREATE TABLE payment_checks (
    payment_id uuid        PRIMARY KEY REFERENCES payments (id),
    rounds     integer     NOT NULL DEFAULT 0,
    due_at     timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE payment_checks IS 'Payments whose refunds and disputes are being compared with the provider''s';
CREATE INDEX payment_checks_due ON payment_checks (due_at);

CREATE TABLE stripe_refund_keys (
    key           text        PRIMARY KEY,
    first_used_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE stripe_refund_keys IS 'Idempotency keys of refunds; a key is not sent once Stripe may have forgotten it';

CREATE INDEX stripe_intents_intent ON stripe_intents (intent_id);

INSERT INTO stripe_refund_keys (key, first_used_at)
SELECT refunds.id || ':1', refunds.created_at FROM refunds JOIN stripe_intents USING (payment_id)
WHERE status = 'pending' AND attempts > 0;

-- A refund that was retried may exist twice at Stripe. The high round makes this a single check.
INSERT INTO payment_checks (payment_id, rounds)
SELECT DISTINCT payment_id, 100 FROM refunds JOIN stripe_intents USING (payment_id) WHERE attempts > 0;

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund'));
