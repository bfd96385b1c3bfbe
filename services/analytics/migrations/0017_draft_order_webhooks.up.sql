ALTER TABLE webhooks ADD COLUMN drafts_read_at timestamptz;
COMMENT ON COLUMN webhooks.drafts_read_at IS 'cursor in the feed of draft order events; null stands for created_at';

-- A webhook gets no events from a time when it was disabled, or had no draft order events.
CREATE FUNCTION skip_draft_order_events() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    NEW.drafts_read_at := now();
    RETURN NEW;
END $$;
CREATE TRIGGER webhooks_skip_draft_order_events BEFORE UPDATE OF enabled, events ON webhooks FOR EACH ROW
    WHEN (NOT OLD.enabled OR array_to_string(OLD.events, ' ') NOT LIKE '%draft_order.%') EXECUTE FUNCTION skip_draft_order_events();
