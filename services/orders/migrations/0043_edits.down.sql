ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata', 'order.create', 'order.tag', 'order.resend_email', 'draft_order.save',
        'draft_order.delete', 'customer.create', 'customer.update', 'customer.erase')) NOT VALID;
DROP TRIGGER balances_are_checked ON timeline;
ALTER TABLE order_refunds DROP COLUMN offset_amount, DROP COLUMN destination, DROP COLUMN part_of, DROP COLUMN edit_id;
ALTER TABLE order_items DROP COLUMN edit_id, DROP COLUMN line_key;
DROP TABLE pending_edits, order_edits;
ALTER TABLE orders DROP COLUMN balance_due, DROP COLUMN gift_card_total, DROP COLUMN payment_processing,
    DROP COLUMN edited, DROP COLUMN has_store_credit;
