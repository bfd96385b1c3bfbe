DO $$ BEGIN
    IF EXISTS (SELECT FROM payments WHERE may_hold AND status IN ('pending', 'authorized')) THEN
        RAISE 'card holds are open, which earlier releases cannot capture; charge or cancel their orders first';
    END IF;
END $$;

DELETE FROM operator_acts WHERE action = 'payment.capture';
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund', 'payment.mark_paid',
        'gift_card.create', 'gift_card.update', 'gift_card.reveal',
        'connection.save', 'connection.remove', 'payment.mark_as_test',
        'app.create', 'app.update', 'app.rotate_secret', 'app.delete', 'app.run_action')) NOT VALID;

ALTER TABLE test_provider_charges
    DROP CONSTRAINT test_provider_charges_status_check,
    ADD CONSTRAINT test_provider_charges_status_check CHECK (status IN ('captured', 'declined', 'faulty', 'voided'));
ALTER TABLE test_provider_pages DROP COLUMN holds;

ALTER TABLE payments DROP COLUMN may_hold, DROP COLUMN held, DROP COLUMN hold_expires_at, DROP COLUMN capture_at;
