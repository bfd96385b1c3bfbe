-- Metadata and events of customer records.
ALTER TABLE customers ADD COLUMN metadata jsonb, ADD COLUMN private_metadata jsonb;

CREATE FUNCTION merged_metadata(preferred jsonb, other jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
    SELECT jsonb_agg(entry ORDER BY key) FROM (
        SELECT DISTINCT ON (1) (entry ->> 'key') COLLATE "C" AS key, entry
        FROM jsonb_array_elements(coalesce(preferred, '[]') || coalesce(other, '[]')) WITH ORDINALITY AS listed (entry, place)
        ORDER BY 1, place) AS entries
$$;

CREATE TABLE customer_events (
    at              timestamptz PRIMARY KEY,
    customer_id     uuid        NOT NULL,
    kind            text        NOT NULL CHECK (kind IN ('created', 'updated', 'deleted')),
    changes_consent boolean     NOT NULL
);
COMMENT ON TABLE customer_events IS 'the feed of customer webhooks; times rise in commit order, so they are its cursor';

-- A record counts as created once its derived columns, such as words, are first computed.
CREATE FUNCTION record_customer_event() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('orders.customers')::bigint);
    INSERT INTO customer_events (at, customer_id, kind, changes_consent) VALUES (
        greatest(clock_timestamp(), (SELECT at + interval '1 microsecond' FROM customer_events ORDER BY at DESC LIMIT 1)), OLD.id,
        CASE WHEN TG_OP = 'DELETE' THEN 'deleted' WHEN OLD.words IS NULL THEN 'created' ELSE 'updated' END,
        OLD.consent_at IS DISTINCT FROM NEW.consent_at OR OLD.consent_at IS NOT NULL AND OLD.email <> NEW.email);
    RETURN NULL;
END $$;
CREATE TRIGGER changes_record_customer_event AFTER UPDATE ON customers FOR EACH ROW
    WHEN (NEW.words IS NOT NULL AND (OLD.words IS NULL
        OR (OLD.email, OLD.name, OLD.phone, OLD.tags, OLD.addresses, OLD.account_id, OLD.consent_at)
           IS DISTINCT FROM (NEW.email, NEW.name, NEW.phone, NEW.tags, NEW.addresses, NEW.account_id, NEW.consent_at)))
    EXECUTE FUNCTION record_customer_event();
CREATE TRIGGER deletions_record_customer_event AFTER DELETE ON customers FOR EACH ROW
    WHEN (OLD.words IS NOT NULL) EXECUTE FUNCTION record_customer_event();
