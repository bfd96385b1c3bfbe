CREATE TABLE erasures_due (
    on_request boolean NOT NULL,
    order_id uuid NOT NULL,
    PRIMARY KEY (on_request, order_id)
);
COMMENT ON TABLE erasures_due IS 'erased orders whose texts the payments service has yet to erase';

CREATE TABLE erased_rows (id uuid PRIMARY KEY);
COMMENT ON TABLE erased_rows IS 'orders, drafts, withdrawals, form submissions and emails that were erased on request; a restore erases them again';

-- Removes the name of the discount that staff gave, which has the nil id, from the list at this path.
CREATE FUNCTION without_discount_name(document jsonb, path text[]) RETURNS jsonb STABLE LANGUAGE sql
    RETURN coalesce((
        SELECT document #- (path || ARRAY[(nth - 1)::text, 'name'])
        FROM jsonb_array_elements(document #> path) WITH ORDINALITY AS listed (discount, nth)
        WHERE discount ->> 'id' = '00000000-0000-0000-0000-000000000000' LIMIT 1), document);

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata', 'order.create', 'order.tag', 'order.resend_email', 'draft_order.save',
        'draft_order.delete', 'customer.create', 'customer.update', 'customer.erase', 'order.edit', 'gift_card.send',
        'order.erase', 'withdrawal.erase', 'invoice.erase')) NOT VALID;
