DELETE FROM operator_acts WHERE action IN ('payment.resend_refund', 'payment.abandon_refund');
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back'));
DROP INDEX stripe_intents_intent;
DROP TABLE stripe_refund_keys, payment_checks, disputes;
ALTER TABLE refunds DROP COLUMN origin, DROP COLUMN resends;
