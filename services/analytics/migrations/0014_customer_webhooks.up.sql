ALTER TABLE webhooks ADD COLUMN customers_read_at timestamptz;
COMMENT ON COLUMN webhooks.customers_read_at IS 'cursor in the feed of customer events; null stands for created_at';

-- A webhook gets no events from a time when it was disabled, or had no customer events.
CREATE FUNCTION skip_customer_events() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    NEW.customers_read_at := now();
    RETURN NEW;
END $$;
CREATE TRIGGER webhooks_skip_customer_events BEFORE UPDATE OF enabled, events ON webhooks FOR EACH ROW
    WHEN (NOT OLD.enabled OR array_to_string(OLD.events, ' ') NOT LIKE '%customer.%') EXECUTE FUNCTION skip_customer_events();
