CREATE SEQUENCE tag_positions;
-- The lock is that of all changes to customer records. It makes positions rise in commit order.
CREATE FUNCTION next_tag_position() RETURNS bigint LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('orders.customers')::bigint);
    RETURN nextval('tag_positions');
END $$;

CREATE TABLE tag_changes (
    customer_id uuid   PRIMARY KEY,
    position    bigint NOT NULL UNIQUE DEFAULT next_tag_position()
);
COMMENT ON TABLE tag_changes IS 'the latest change of each customer who has or had tags; the feed of the cart service''s read model';

CREATE FUNCTION record_tag_change() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    IF TG_TABLE_NAME = 'customers' THEN
        INSERT INTO tag_changes (customer_id) VALUES (OLD.id)
            ON CONFLICT (customer_id) DO UPDATE SET position = excluded.position;
    ELSE
        INSERT INTO tag_changes (customer_id) SELECT id FROM customers WHERE id IN (OLD.customer_id, NEW.customer_id) AND tags <> '{}'
            ON CONFLICT (customer_id) DO UPDATE SET position = excluded.position;
    END IF;
    RETURN NULL;
END $$;
-- A new record has no tags.
CREATE TRIGGER changes_record_tag_change AFTER UPDATE ON customers FOR EACH ROW
    WHEN (OLD.tags <> NEW.tags OR NEW.tags <> '{}' AND (OLD.email, OLD.account_id) IS DISTINCT FROM (NEW.email, NEW.account_id))
    EXECUTE FUNCTION record_tag_change();
CREATE TRIGGER deletions_record_tag_change AFTER DELETE ON customers FOR EACH ROW
    WHEN (OLD.tags <> '{}') EXECUTE FUNCTION record_tag_change();
-- Only a buyer without an email address has an id of version 8.
CREATE TRIGGER customer_users_record_tag_change AFTER INSERT OR UPDATE OF customer_id ON customer_users FOR EACH ROW
    WHEN (substr(NEW.user_id::text, 15, 1) = '8') EXECUTE FUNCTION record_tag_change();
