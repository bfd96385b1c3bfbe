CREATE TABLE labels (
    id                 uuid        PRIMARY KEY,
    order_id           uuid        NOT NULL REFERENCES orders ON DELETE CASCADE,
    app_id             uuid        NOT NULL,
    status             text        NOT NULL CHECK (status IN ('PENDING', 'BOUGHT', 'FAILED', 'VOIDING', 'VOIDED')),
    plan               jsonb       NOT NULL,
    request            text,
    reference          text        CHECK (reference IS NOT NULL OR status NOT IN ('BOUGHT', 'VOIDING')),
    tracking           jsonb,
    pdf                bytea,
    customs_pdf        bytea,
    cost               jsonb,
    fulfillment_id     uuid        UNIQUE REFERENCES fulfillments ON DELETE CASCADE,
    delivery_status    text        CHECK (delivery_status IN ('IN_TRANSIT', 'READY_FOR_PICKUP', 'DELIVERED', 'PROBLEM', 'RETURNED')),
    delivery_status_at timestamptz,
    message            text,
    needs_attention    boolean     NOT NULL DEFAULT false,
    is_restored        boolean     NOT NULL DEFAULT false,
    attempts           integer     NOT NULL DEFAULT 0,
    last_error         text,
    due_at             timestamptz DEFAULT now(),
    leased_until       timestamptz,
    created_at         timestamptz NOT NULL DEFAULT now(),
    changed_at         timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE labels IS 'shipping labels, from the intent to buy one until its parcel arrives';
COMMENT ON COLUMN labels.id IS 'the idempotency key; derived from the plan, so that it is the same after a restore';
COMMENT ON COLUMN labels.plan IS 'the parcel that the label is for';
COMMENT ON COLUMN labels.request IS 'the data of label.buy; null once its outcome is known, or once it is erased';
COMMENT ON COLUMN labels.reference IS 'set by the purchase; a pending label that has one only lacks its parcel';
COMMENT ON COLUMN labels.is_restored IS 'the label changed after the backup that the shop was restored from';
COMMENT ON COLUMN labels.due_at IS 'when the worker next handles the label; null if never';
CREATE INDEX labels_order ON labels (order_id);
CREATE INDEX labels_due ON labels (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX labels_needing_attention ON labels (order_id) WHERE needs_attention;

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata', 'order.create', 'order.tag', 'order.resend_email', 'draft_order.save',
        'draft_order.delete', 'customer.create', 'customer.update', 'customer.erase', 'order.edit', 'gift_card.send',
        'order.erase', 'withdrawal.erase', 'invoice.erase', 'order.waive_balance', 'order.mark_as_test',
        'label.buy', 'label.void', 'label.dismiss')) NOT VALID;
