DELETE FROM operator_acts WHERE action = 'app.run_action';
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund', 'payment.mark_paid',
        'gift_card.create', 'gift_card.update', 'gift_card.reveal',
        'connection.save', 'connection.remove', 'payment.mark_as_test',
        'app.create', 'app.update', 'app.rotate_secret', 'app.delete')) NOT VALID;
