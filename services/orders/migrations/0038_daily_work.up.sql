-- Draft orders (ADR 57), order tags and the emails in an order's history.
CREATE TABLE draft_orders (
    id             uuid        PRIMARY KEY, -- UUIDv7
    email          text        NOT NULL,
    content        jsonb       NOT NULL,
    priced         jsonb       NOT NULL,
    order_id       uuid        UNIQUE,
    created_at     timestamptz NOT NULL DEFAULT now(),
    updated_at     timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX draft_orders_email ON draft_orders (lower(email));

CREATE FUNCTION tag_keys(tags text[]) RETURNS text[] IMMUTABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN ARRAY(SELECT fold_text(tag) FROM unnest(tags) AS tag);
CREATE FUNCTION changed_tags(tags text[], removed text[]) RETURNS text[] IMMUTABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN ARRAY(SELECT DISTINCT ON (fold_text(tag)) tag FROM unnest(tags) WITH ORDINALITY AS given (tag, nth)
                 WHERE fold_text(tag) <> ALL (tag_keys(removed)) ORDER BY fold_text(tag), nth);
COMMENT ON FUNCTION changed_tags IS 'The tags that are not removed, sorted, each in its first spelling';

CREATE TABLE order_tags (
    order_id uuid   PRIMARY KEY REFERENCES orders ON DELETE CASCADE,
    tags     text[] NOT NULL CONSTRAINT order_tags_limit CHECK (cardinality(tags) <= 20),
    keys     text[] NOT NULL
);
CREATE INDEX order_tags_keys ON order_tags USING gin (keys);

CREATE TABLE past_mails (
    id          uuid        PRIMARY KEY,
    order_id    uuid        NOT NULL REFERENCES orders ON DELETE CASCADE,
    template    text        NOT NULL,
    language    text        NOT NULL,
    data        jsonb       NOT NULL,
    recorded_at timestamptz NOT NULL
);
COMMENT ON TABLE past_mails IS 'emails to customers that were sent and have left mails';
CREATE INDEX past_mails_order ON past_mails (order_id);
CREATE FUNCTION keep_past_mails() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO past_mails SELECT OLD.id, id, OLD.template, OLD.language, OLD.data, OLD.recorded_at
        FROM orders WHERE id = (OLD.data ->> 'order_id')::uuid AND user_id = OLD.user_id FOR KEY SHARE ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
CREATE TRIGGER mails_are_kept AFTER DELETE ON mails FOR EACH ROW WHEN (OLD.sent_at IS NOT NULL) EXECUTE FUNCTION keep_past_mails();

ALTER TABLE orders ADD COLUMN entered_by text;
COMMENT ON COLUMN orders.entered_by IS 'the actor who completed its draft; null for a checkout';

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'order.ship', 'order.deliver', 'order.cancel',
        'order.correct_address', 'mail.retry', 'withdrawal.complete', 'fulfillment.cancel', 'fulfillment.update',
        'order.cancel_items', 'order.refund_items', 'order.add_note', 'order.delete_note', 'return.create',
        'return.approve', 'return.decline', 'return.receive', 'return.refund', 'return.close', 'invoice.issue',
        'order.update_metadata', 'order.create', 'order.tag', 'order.resend_email', 'draft_order.save',
        'draft_order.delete', 'customer.create', 'customer.update', 'customer.erase')) NOT VALID;
