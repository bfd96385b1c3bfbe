-- Most calls carry one message or a few, and cost what it takes to set their plans up. Unless it is told, the server expects a
-- thousand rows of a function, and its callers make hash tables for so many.
ALTER FUNCTION take(text, integer, bigint) ROWS 10;

-- Its callers have set the path, and it has no rights but theirs.
ALTER FUNCTION own_queue(text) RESET search_path;

-- Bodies go straight into their rows, without being put aside and sorted first. OFFSET keeps a subquery from becoming a join:
-- it is asked for event by event, in their order.
CREATE OR REPLACE FUNCTION send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[])
    RETURNS TABLE (event_id uuid, queue text, is_durable boolean)
    LANGUAGE plpgsql ROWS 10 SECURITY DEFINER SET search_path FROM CURRENT AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
        WITH inserted AS (
            INSERT INTO messages (queue_id, event_id, event_type, exchange, routing_key, body, traceparent)
            SELECT bound.queue_id, m.*
            FROM unnest(ids, types, exchanges, keys, bodies, traceparents)
                AS m (event_id, event_type, exchange, routing_key, body, traceparent)
            CROSS JOIN LATERAL (
                SELECT b.queue_id FROM bindings b
                WHERE b.exchange = m.exchange AND b.routing_key = m.routing_key OFFSET 0) AS bound
            RETURNING event_id, queue_id)
        SELECT inserted.event_id, q.name, NOT q.transient FROM inserted JOIN queues q ON q.id = inserted.queue_id;
END $$;

-- As `take`: a message is looked up once, and a walk may begin where others came a while ago. From the very beginning it
-- steps over all that an open transaction could still see: during a backup, over every event since that began. The default is
-- for the release before.
DROP FUNCTION drain(text, integer);
CREATE FUNCTION drain(queue_name text, max_messages integer, from_id bigint DEFAULT 0) RETURNS TABLE (id bigint, body text)
    LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET enable_seqscan = off SET enable_bitmapscan = off
    SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    UPDATE queues SET last_seen_at = now() WHERE id = queue AND transient AND last_seen_at < now() - interval '10 s';
    RETURN QUERY
        DELETE FROM messages m WHERE m.ctid = ANY (ARRAY(
            SELECT d.ctid FROM messages d WHERE d.queue_id = queue AND d.id >= from_id ORDER BY d.id LIMIT max_messages))
        RETURNING m.id, m.body;
END $$;

REVOKE ALL ON FUNCTION drain(text, integer, bigint) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION drain(text, integer, bigint)
    TO prost_users, prost_products, prost_cart, prost_orders, prost_payments, prost_analytics, prost_gateway;
