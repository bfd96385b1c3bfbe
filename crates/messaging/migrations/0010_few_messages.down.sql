ALTER FUNCTION take(text, integer, bigint) ROWS 1000;
ALTER FUNCTION own_queue(text) SET search_path FROM CURRENT;

CREATE OR REPLACE FUNCTION send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[])
    RETURNS TABLE (event_id uuid, queue text, is_durable boolean)
    LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
#variable_conflict use_column
BEGIN
    RETURN QUERY
        WITH routed AS MATERIALIZED (
            SELECT b.queue_id, q.name, NOT q.transient AS is_durable, m.*
            FROM unnest(ids, types, exchanges, keys, bodies, traceparents) WITH ORDINALITY
                   AS m (event_id, event_type, exchange, routing_key, body, traceparent, position)
            JOIN bindings b ON b.exchange = m.exchange AND b.routing_key = m.routing_key
            JOIN queues q ON q.id = b.queue_id),
        inserted AS (
            INSERT INTO messages (queue_id, event_id, event_type, exchange, routing_key, body, traceparent)
            SELECT queue_id, event_id, event_type, exchange, routing_key, body, traceparent
            FROM routed ORDER BY position)
        SELECT routed.event_id, routed.name, routed.is_durable FROM routed;
END $$;

DROP FUNCTION drain(text, integer, bigint);
CREATE FUNCTION drain(queue_name text, max_messages integer) RETURNS TABLE (id bigint, body text)
    LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT SET enable_seqscan = off SET enable_bitmapscan = off AS $$
#variable_conflict use_column
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    UPDATE queues SET last_seen_at = now() WHERE id = queue AND transient AND last_seen_at < now() - interval '10 s';
    RETURN QUERY
        DELETE FROM messages m
        WHERE m.queue_id = queue
          AND m.id = ANY (ARRAY(SELECT d.id FROM messages d WHERE d.queue_id = queue ORDER BY d.id LIMIT max_messages))
        RETURNING m.id, m.body;
END $$;

REVOKE ALL ON FUNCTION drain(text, integer) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION drain(text, integer)
    TO prost_users, prost_products, prost_cart, prost_orders, prost_payments, prost_analytics, prost_gateway;
