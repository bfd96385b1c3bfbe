ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata')) NOT VALID;
ALTER TABLE orders DROP COLUMN entered_by;
DROP TABLE draft_orders, order_tags, past_mails;
DROP FUNCTION keep_past_mails, changed_tags, tag_keys CASCADE;
