CREATE TABLE draft_order_events (
    at       timestamptz PRIMARY KEY,
    draft_id uuid        NOT NULL,
    kind     text        NOT NULL CHECK (kind IN ('created', 'updated', 'completed', 'deleted'))
);
COMMENT ON TABLE draft_order_events IS 'the feed of draft order webhooks; times rise in commit order, so they are its cursor';

CREATE FUNCTION record_draft_order_event() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('orders.draft_order_events')::bigint);
    INSERT INTO draft_order_events (at, draft_id, kind) VALUES (
        greatest(clock_timestamp(), (SELECT at + interval '1 microsecond' FROM draft_order_events ORDER BY at DESC LIMIT 1)),
        coalesce(NEW.id, OLD.id),
        CASE WHEN TG_OP = 'INSERT' THEN 'created' WHEN TG_OP = 'DELETE' THEN 'deleted'
             WHEN OLD.order_id IS NULL AND NEW.order_id IS NOT NULL THEN 'completed' ELSE 'updated' END);
    RETURN NULL;
END $$;
-- Deferred, so that its lock is the last that a transaction takes, and cannot be part of a deadlock.
CREATE CONSTRAINT TRIGGER changes_record_draft_order_event AFTER INSERT OR UPDATE OR DELETE ON draft_orders
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION record_draft_order_event();
