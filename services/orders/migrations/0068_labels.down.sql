DROP TABLE labels;
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata', 'order.create', 'order.tag', 'order.resend_email', 'draft_order.save',
        'draft_order.delete', 'customer.create', 'customer.update', 'customer.erase', 'order.edit', 'gift_card.send',
        'order.erase', 'withdrawal.erase', 'invoice.erase', 'order.waive_balance', 'order.mark_as_test')) NOT VALID;
