-- Card holds (ADR 92).
ALTER TABLE payments
    ADD COLUMN may_hold boolean NOT NULL DEFAULT false,
    ADD COLUMN held numeric(19, 4),
    ADD COLUMN hold_expires_at timestamptz,
    ADD COLUMN capture_at timestamptz,
    ADD CONSTRAINT payments_hold CHECK (num_nulls(held, hold_expires_at, capture_at) IN (0, 3)
        AND held BETWEEN 0 AND amount AND (held = 0 OR captured = 0)) NOT VALID;
COMMENT ON COLUMN payments.may_hold IS 'Whether its page only authorises a card';
COMMENT ON COLUMN payments.held IS 'The part of the balance that the hold is to pay. Above 0 in a failed payment, the hold is lost';
COMMENT ON COLUMN payments.capture_at IS 'A day before the hold expires, or when its capture was requested';

ALTER TABLE test_provider_pages ADD COLUMN holds boolean NOT NULL DEFAULT false;
ALTER TABLE test_provider_charges
    DROP CONSTRAINT test_provider_charges_status_check,
    ADD CONSTRAINT test_provider_charges_status_check
        CHECK (status IN ('captured', 'declined', 'faulty', 'voided', 'held')) NOT VALID;

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund', 'payment.mark_paid',
        'gift_card.create', 'gift_card.update', 'gift_card.reveal',
        'connection.save', 'connection.remove', 'payment.mark_as_test',
        'app.create', 'app.update', 'app.rotate_secret', 'app.delete', 'app.run_action', 'payment.capture')) NOT VALID;
