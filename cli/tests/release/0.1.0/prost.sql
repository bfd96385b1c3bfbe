SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA cart;
CREATE SCHEMA catalog;
CREATE SCHEMA messaging;
CREATE SCHEMA orders;
CREATE SCHEMA payments;
CREATE SCHEMA users;
CREATE EXTENSION IF NOT EXISTS pg_trgm WITH SCHEMA catalog;
CREATE FUNCTION cart.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'cart'
    SET lock_timeout TO '2s'
    AS $_$
DECLARE
    today  date := (now() AT TIME ZONE 'UTC')::date;
    day    date;
    begins timestamptz;
    ends   timestamptz;
    name   text;
    part   record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_schema() || '.events'));
    FOR day IN SELECT generate_series(today - 1, today + days_ahead, interval '1 day')::date LOOP
        name := 'events_' || to_char(day, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(name) IS NOT NULL;
        begins := day::timestamp AT TIME ZONE 'UTC';
        ends := (day + 1)::timestamp AT TIME ZONE 'UTC';
        EXECUTE format('CREATE TABLE %I (LIKE events INCLUDING DEFAULTS INCLUDING INDEXES)', name);
        EXECUTE format('WITH moved AS (DELETE FROM events_default WHERE recorded_at >= %L AND recorded_at < %L RETURNING *)
                        INSERT INTO %I SELECT * FROM moved', begins, ends, name);
        EXECUTE format('ALTER TABLE events ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', name, begins, ends);
    END LOOP;
    FOR part IN
        SELECT c.relname AS name, to_date(right(c.relname, 8), 'YYYYMMDD') AS day
        FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
        WHERE i.inhparent = 'events'::regclass AND c.relname ~ '^events_\d{8}$'
    LOOP
        CONTINUE WHEN part.day >= today - days_kept;
        CONTINUE WHEN EXISTS (SELECT 1 FROM outbox
                              WHERE recorded_at >= part.day::timestamp AT TIME ZONE 'UTC'
                                AND recorded_at < (part.day + 1)::timestamp AT TIME ZONE 'UTC');
        EXECUTE format('DROP TABLE %I', part.name);
    END LOOP;
    DELETE FROM events_default
    WHERE recorded_at < (today - days_kept)::timestamp AT TIME ZONE 'UTC'
      AND NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = events_default.event_id);
END $_$;
CREATE FUNCTION catalog.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'catalog'
    SET lock_timeout TO '2s'
    AS $_$
DECLARE
    today  date := (now() AT TIME ZONE 'UTC')::date;
    day    date;
    begins timestamptz;
    ends   timestamptz;
    name   text;
    part   record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_schema() || '.events'));
    FOR day IN SELECT generate_series(today - 1, today + days_ahead, interval '1 day')::date LOOP
        name := 'events_' || to_char(day, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(name) IS NOT NULL;
        begins := day::timestamp AT TIME ZONE 'UTC';
        ends := (day + 1)::timestamp AT TIME ZONE 'UTC';
        EXECUTE format('CREATE TABLE %I (LIKE events INCLUDING DEFAULTS INCLUDING INDEXES)', name);
        EXECUTE format('WITH moved AS (DELETE FROM events_default WHERE recorded_at >= %L AND recorded_at < %L RETURNING *)
                        INSERT INTO %I SELECT * FROM moved', begins, ends, name);
        EXECUTE format('ALTER TABLE events ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', name, begins, ends);
    END LOOP;
    FOR part IN
        SELECT c.relname AS name, to_date(right(c.relname, 8), 'YYYYMMDD') AS day
        FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
        WHERE i.inhparent = 'events'::regclass AND c.relname ~ '^events_\d{8}$'
    LOOP
        CONTINUE WHEN part.day >= today - days_kept;
        CONTINUE WHEN EXISTS (SELECT 1 FROM outbox
                              WHERE recorded_at >= part.day::timestamp AT TIME ZONE 'UTC'
                                AND recorded_at < (part.day + 1)::timestamp AT TIME ZONE 'UTC');
        EXECUTE format('DROP TABLE %I', part.name);
    END LOOP;
    DELETE FROM events_default
    WHERE recorded_at < (today - days_kept)::timestamp AT TIME ZONE 'UTC'
      AND NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = events_default.event_id);
END $_$;
CREATE FUNCTION catalog.without_accents(text text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN translate(regexp_replace(text, '(?<!\S)[!-~]+(?!\S)'::text, ''::text, 'g'::text), 'ÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝàáâãäåçèéêëìíîïñòóôõöøùúûüýÿ'::text, 'AAAAAACEEEEIIIINOOOOOOUUUUYaaaaaaceeeeiiiinoooooouuuuyy'::text);
CREATE FUNCTION catalog.search_words(name text, sku text, category_name text, description text) RETURNS tsvector
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN ((((((setweight(to_tsvector('english'::regconfig, name), 'A'::"char") || setweight(to_tsvector('simple'::regconfig, sku), 'A'::"char")) || setweight(to_tsvector('english'::regconfig, COALESCE(category_name, ''::text)), 'A'::"char")) || setweight(to_tsvector('english'::regconfig, COALESCE(description, ''::text)), 'B'::"char")) || setweight(to_tsvector('english'::regconfig, catalog.without_accents(name)), 'A'::"char")) || setweight(to_tsvector('english'::regconfig, catalog.without_accents(COALESCE(category_name, ''::text))), 'A'::"char")) || setweight(to_tsvector('english'::regconfig, catalog.without_accents(COALESCE(description, ''::text))), 'B'::"char"));
CREATE FUNCTION catalog.similar_products(words text[]) RETURNS TABLE(id uuid, similarity real)
    LANGUAGE sql STABLE STRICT ROWS 50
    SET "pg_trgm.word_similarity_threshold" TO '0.3'
    AS $$
            SELECT p.id, likeness.least
            FROM catalog.products p
            CROSS JOIN LATERAL (
                SELECT min(catalog.word_similarity(word, p.name)) AS least FROM unnest(words) AS word) likeness
            WHERE p.deleted_at IS NULL AND words[1] OPERATOR(catalog.<%) p.name AND likeness.least >= 0.3
            ORDER BY likeness.least DESC, p.id LIMIT 1000
        $$;
CREATE FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
DECLARE
    queue   integer := own_queue(queue_name);
    removed bigint;
BEGIN
    DELETE FROM messages WHERE queue_id = queue AND id = ANY (message_ids) AND lease = held;
    GET DIAGNOSTICS removed = ROW_COUNT;
    RETURN removed;
END $$;
CREATE FUNCTION messaging.backlogs(of_service text) RETURNS TABLE(queue text, ready bigint, in_flight bigint, delayed bigint, dead bigint)
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
    SELECT q.name, m.ready, m.in_flight,
           (SELECT count(*) FROM delayed_messages d WHERE d.queue_id = q.id),
           (SELECT count(*) FROM dead_letters l WHERE l.queue_id = q.id)
    FROM queues q,
         LATERAL (SELECT count(*) FILTER (WHERE leased_until IS NULL OR leased_until < now()) AS ready,
                         count(*) FILTER (WHERE leased_until >= now()) AS in_flight
                  FROM messages WHERE queue_id = q.id) m
    WHERE q.service = of_service AND NOT q.transient ORDER BY q.name
$$;
CREATE FUNCTION messaging.caller_role() RETURNS text
    LANGUAGE sql STABLE
    AS $$
    SELECT coalesce(nullif(current_setting('role', true), 'none'), session_user::text)
$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE messaging.dead_letters (
    queue_id integer NOT NULL,
    id bigint NOT NULL,
    event_id uuid,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    body text NOT NULL,
    attempts integer NOT NULL,
    reason text NOT NULL,
    dead_at timestamp with time zone DEFAULT now() NOT NULL,
    letter_id uuid DEFAULT gen_random_uuid() NOT NULL,
    traceparent text
);
CREATE FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) RETURNS SETOF messaging.dead_letters
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    RETURN QUERY
        SELECT l.* FROM dead_letters l
        WHERE l.queue_id = queue AND (l.letter_id = ANY (wanted) OR l.event_id = ANY (wanted))
        ORDER BY l.dead_at, l.letter_id;
END $$;
CREATE FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) RETURNS SETOF messaging.dead_letters
    LANGUAGE plpgsql STABLE SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    RETURN QUERY
        SELECT l.* FROM dead_letters l
        WHERE l.queue_id = queue
          AND (about IS NULL OR strpos(l.body, about) > 0 OR l.event_id::text = about)
          AND (until IS NULL OR l.dead_at <= until)
          AND (after_at IS NULL OR (l.dead_at, l.letter_id) > (after_at, after_id))
        ORDER BY l.dead_at, l.letter_id LIMIT max_letters;
END $$;
CREATE FUNCTION messaging.depths() RETURNS TABLE(queue text, service text, ready bigint, delayed bigint, dead bigint)
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
    SELECT q.name, q.service,
           (SELECT count(*) FROM messages m WHERE m.queue_id = q.id),
           (SELECT count(*) FROM delayed_messages d WHERE d.queue_id = q.id),
           (SELECT count(*) FROM dead_letters l WHERE l.queue_id = q.id)
    FROM queues q ORDER BY q.name
$$;
CREATE FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue     integer := own_queue(queue_name);
    discarded uuid[];
BEGIN
    WITH taken AS (DELETE FROM dead_letters WHERE queue_id = queue AND letter_id = ANY (letters) RETURNING letter_id)
    SELECT array_agg(letter_id) INTO discarded FROM taken;
    RETURN coalesce(discarded, '{}');
END $$;
CREATE FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint DEFAULT 0) RETURNS TABLE(id bigint, body text)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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
CREATE FUNCTION messaging.open_tap(queue_name text, exchanges text[], keys text[]) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer;
BEGIN
    IF caller_role() <> 'prost_gateway' OR queue_name NOT LIKE 'gateway.%' THEN
        RAISE EXCEPTION 'only the gateway opens short-lived queues' USING ERRCODE = 'insufficient_privilege';
    END IF;
    INSERT INTO queues (name, service, transient) VALUES (queue_name, 'gateway', true)
        ON CONFLICT (name) DO UPDATE SET last_seen_at = now() RETURNING id INTO queue;
    INSERT INTO bindings (exchange, routing_key, queue_id)
        SELECT exchange, routing_key, queue FROM unnest(exchanges, keys) AS b (exchange, routing_key)
        ON CONFLICT DO NOTHING;
END $$;
CREATE FUNCTION messaging.own_queue(queue_name text) RETURNS integer
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
    found record;
BEGIN
    SELECT id, service INTO found FROM queues WHERE name = queue_name;
    IF found.id IS NULL THEN
        RAISE EXCEPTION 'queue % does not exist', queue_name USING ERRCODE = 'undefined_object';
    END IF;
    IF caller_role() <> 'prost_' || found.service THEN
        RAISE EXCEPTION 'queue % belongs to %', queue_name, found.service USING ERRCODE = 'insufficient_privilege';
    END IF;
    RETURN found.id;
END $$;
CREATE FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    WITH taken AS (DELETE FROM messages WHERE queue_id = queue AND id = message_id AND lease = held RETURNING *)
    INSERT INTO dead_letters (queue_id, event_id, exchange, routing_key, body, attempts, reason, traceparent)
    SELECT queue_id, event_id, exchange, routing_key, body, attempts + 1, why, traceparent FROM taken;
END $$;
CREATE FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) RETURNS text[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    unroutable text;
    woken      text[];
BEGIN
    SELECT format('%s %s', m.exchange, m.routing_key) INTO unroutable
    FROM (SELECT DISTINCT exchange, routing_key FROM unnest(exchanges, keys) AS k (exchange, routing_key)) m
    WHERE NOT EXISTS (SELECT 1 FROM bindings b JOIN queues q ON q.id = b.queue_id
                      WHERE b.exchange = m.exchange AND b.routing_key = m.routing_key AND NOT q.transient)
    LIMIT 1;
    IF unroutable IS NOT NULL THEN
        RAISE EXCEPTION 'unroutable: no queue is bound for %', unroutable USING ERRCODE = 'PR001';
    END IF;
    WITH inserted AS (
        INSERT INTO messages (queue_id, event_id, exchange, routing_key, body)
        SELECT b.queue_id, m.event_id, m.exchange, m.routing_key, m.body
        FROM unnest(ids, exchanges, keys, bodies) WITH ORDINALITY
               AS m (event_id, exchange, routing_key, body, position)
        JOIN bindings b ON b.exchange = m.exchange AND b.routing_key = m.routing_key
        ORDER BY m.position
        RETURNING queue_id)
    SELECT array_agg(name) INTO woken FROM queues WHERE id IN (SELECT queue_id FROM inserted);
    PERFORM pg_notify('prost_messages', origin || ' ' || array_to_string(woken, ' '));
    RETURN woken;
END $$;
CREATE FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) RETURNS text[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    unroutable text;
    woken      text[];
BEGIN
    SELECT format('%s %s', m.exchange, m.routing_key) INTO unroutable
    FROM (SELECT DISTINCT exchange, routing_key FROM unnest(exchanges, keys) AS k (exchange, routing_key)) m
    WHERE NOT EXISTS (SELECT 1 FROM bindings b JOIN queues q ON q.id = b.queue_id
                      WHERE b.exchange = m.exchange AND b.routing_key = m.routing_key AND NOT q.transient)
    LIMIT 1;
    IF unroutable IS NOT NULL THEN
        RAISE EXCEPTION 'unroutable: no queue is bound for %', unroutable USING ERRCODE = 'PR001';
    END IF;
    WITH inserted AS (
        INSERT INTO messages (queue_id, event_id, exchange, routing_key, body, traceparent)
        SELECT b.queue_id, m.event_id, m.exchange, m.routing_key, m.body, m.traceparent
        FROM unnest(ids, exchanges, keys, bodies, traceparents) WITH ORDINALITY
               AS m (event_id, exchange, routing_key, body, traceparent, position)
        JOIN bindings b ON b.exchange = m.exchange AND b.routing_key = m.routing_key
        ORDER BY m.position
        RETURNING queue_id)
    SELECT array_agg(name) INTO woken FROM queues WHERE id IN (SELECT queue_id FROM inserted);
    PERFORM pg_notify('prost_messages', origin || ' ' || array_to_string(woken, ' '));
    RETURN woken;
END $$;
CREATE FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint DEFAULT 0) RETURNS TABLE(id bigint, exchange text, routing_key text, body text, attempts integer, deliveries integer, traceparent text)
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    UPDATE queues SET last_seen_at = now() WHERE id = queue AND transient AND last_seen_at < now() - interval '10 s';
    RETURN QUERY
        WITH leased AS (
            UPDATE messages m
            SET lease = new_lease, leased_until = now() + lease_s * interval '1 second', deliveries = m.deliveries + 1
            WHERE m.ctid = ANY (ARRAY(
                SELECT d.ctid FROM messages d
                WHERE d.queue_id = queue AND d.id >= from_id AND (d.leased_until IS NULL OR d.leased_until < now())
                ORDER BY d.id LIMIT max_messages FOR UPDATE SKIP LOCKED))
            RETURNING m.id, m.exchange, m.routing_key, m.body, m.attempts, m.deliveries, m.traceparent)
        SELECT * FROM leased ORDER BY id;
END $$;
CREATE FUNCTION messaging.release(queue_name text, held uuid) RETURNS bigint
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
DECLARE
    queue    integer := own_queue(queue_name);
    released bigint;
BEGIN
    UPDATE messages SET lease = NULL, leased_until = NULL, deliveries = deliveries - 1
    WHERE queue_id = queue AND lease = held AND leased_until >= now();
    GET DIAGNOSTICS released = ROW_COUNT;
    RETURN released;
END $$;
CREATE FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) RETURNS uuid[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue    integer := own_queue(queue_name);
    replayed uuid[];
BEGIN
    WITH taken AS (DELETE FROM dead_letters WHERE queue_id = queue AND letter_id = ANY (letters) RETURNING *),
    back AS (
        INSERT INTO messages (queue_id, event_id, exchange, routing_key, body, traceparent)
        SELECT queue_id, event_id, exchange, routing_key, body, traceparent FROM taken ORDER BY id)
    SELECT array_agg(letter_id) INTO replayed FROM taken;
    PERFORM pg_notify('prost_messages', origin || ' ' || queue_name);
    RETURN coalesce(replayed, '{}');
END $$;
CREATE FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    WITH taken AS (DELETE FROM messages WHERE queue_id = queue AND id = message_id AND lease = held RETURNING *)
    INSERT INTO delayed_messages (queue_id, event_id, exchange, routing_key, body, attempts, due_at, traceparent)
    SELECT queue_id, event_id, exchange, routing_key, body, attempts + 1, now() + delay_s * interval '1 second',
           traceparent
    FROM taken;
END $$;
CREATE FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    WITH taken AS (DELETE FROM messages WHERE queue_id = queue AND id = message_id AND lease = held RETURNING *)
    INSERT INTO delayed_messages (queue_id, event_id, exchange, routing_key, body, attempts, due_at, traceparent)
    SELECT queue_id, event_id, exchange, routing_key, body, attempts + failures, now() + delay_s * interval '1 second',
           traceparent
    FROM taken;
END $$;
CREATE FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) RETURNS TABLE(event_id uuid, queue text, is_durable boolean)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 10
    SET search_path TO 'messaging'
    AS $$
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
CREATE FUNCTION messaging.sweep() RETURNS text[]
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
DECLARE
    forgotten integer;
    woken     text[];
BEGIN
    WITH expired AS (
        DELETE FROM queues WHERE id IN (
            SELECT id FROM queues WHERE transient AND last_seen_at < now() - interval '60 s' FOR UPDATE SKIP LOCKED)
        RETURNING id)
    INSERT INTO forgotten_queues (id) SELECT id FROM expired;
    SELECT id INTO forgotten FROM forgotten_queues WHERE forgotten_at < now() - interval '60 s'
        LIMIT 1 FOR UPDATE SKIP LOCKED;
    IF FOUND THEN
        DELETE FROM messages WHERE ctid = ANY (ARRAY(
            SELECT m.ctid FROM messages m WHERE m.queue_id = forgotten ORDER BY m.id LIMIT 10000));
        IF NOT FOUND THEN
            DELETE FROM forgotten_queues WHERE id = forgotten;
        END IF;
    END IF;
    WITH due AS (
        DELETE FROM delayed_messages WHERE id IN (
            SELECT id FROM delayed_messages WHERE due_at <= now() ORDER BY due_at LIMIT 1000 FOR UPDATE SKIP LOCKED)
        RETURNING *),
    back AS (
        INSERT INTO messages (queue_id, event_id, exchange, routing_key, body, attempts, traceparent)
        SELECT queue_id, event_id, exchange, routing_key, body, attempts, traceparent FROM due RETURNING queue_id)
    SELECT array_agg(name) INTO woken FROM queues WHERE id IN (SELECT queue_id FROM back);
    RETURN coalesce(woken, '{}');
END $$;
CREATE FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint DEFAULT 0) RETURNS TABLE(id bigint, event_id uuid, event_type text, routing_key text, body text, traceparent text)
    LANGUAGE plpgsql SECURITY DEFINER ROWS 10
    SET search_path TO 'messaging'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
#variable_conflict use_column
DECLARE
    queue integer := own_queue(queue_name);
BEGIN
    -- Deferrable means nothing to a transaction that writes; it shows that BEGIN was understood.
    IF current_setting('transaction_deferrable') <> 'on' THEN
        RAISE EXCEPTION 'messages are taken in the transaction of their effect' USING ERRCODE = 'no_active_sql_transaction';
    END IF;
    RETURN QUERY
        DELETE FROM messages m WHERE m.ctid = ANY (ARRAY(
            SELECT d.ctid FROM messages d
            WHERE d.queue_id = queue AND d.id >= from_id AND d.deliveries = 0 AND d.event_type IS NOT NULL
            ORDER BY d.id LIMIT max_messages FOR UPDATE SKIP LOCKED))
        RETURNING m.id, m.event_id, m.event_type, m.routing_key, m.body, m.traceparent;
END $$;
CREATE FUNCTION orders.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'orders'
    SET lock_timeout TO '2s'
    AS $_$
DECLARE
    today  date := (now() AT TIME ZONE 'UTC')::date;
    day    date;
    begins timestamptz;
    ends   timestamptz;
    name   text;
    part   record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_schema() || '.events'));
    FOR day IN SELECT generate_series(today - 1, today + days_ahead, interval '1 day')::date LOOP
        name := 'events_' || to_char(day, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(name) IS NOT NULL;
        begins := day::timestamp AT TIME ZONE 'UTC';
        ends := (day + 1)::timestamp AT TIME ZONE 'UTC';
        EXECUTE format('CREATE TABLE %I (LIKE events INCLUDING DEFAULTS INCLUDING INDEXES)', name);
        EXECUTE format('WITH moved AS (DELETE FROM events_default WHERE recorded_at >= %L AND recorded_at < %L RETURNING *)
                        INSERT INTO %I SELECT * FROM moved', begins, ends, name);
        EXECUTE format('ALTER TABLE events ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', name, begins, ends);
    END LOOP;
    FOR part IN
        SELECT c.relname AS name, to_date(right(c.relname, 8), 'YYYYMMDD') AS day
        FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
        WHERE i.inhparent = 'events'::regclass AND c.relname ~ '^events_\d{8}$'
    LOOP
        CONTINUE WHEN part.day >= today - days_kept;
        CONTINUE WHEN EXISTS (SELECT 1 FROM outbox
                              WHERE recorded_at >= part.day::timestamp AT TIME ZONE 'UTC'
                                AND recorded_at < (part.day + 1)::timestamp AT TIME ZONE 'UTC');
        EXECUTE format('DROP TABLE %I', part.name);
    END LOOP;
    DELETE FROM events_default
    WHERE recorded_at < (today - days_kept)::timestamp AT TIME ZONE 'UTC'
      AND NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = events_default.event_id);
END $_$;
CREATE FUNCTION payments.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'payments'
    SET lock_timeout TO '2s'
    AS $_$
DECLARE
    today  date := (now() AT TIME ZONE 'UTC')::date;
    day    date;
    begins timestamptz;
    ends   timestamptz;
    name   text;
    part   record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_schema() || '.events'));
    FOR day IN SELECT generate_series(today - 1, today + days_ahead, interval '1 day')::date LOOP
        name := 'events_' || to_char(day, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(name) IS NOT NULL;
        begins := day::timestamp AT TIME ZONE 'UTC';
        ends := (day + 1)::timestamp AT TIME ZONE 'UTC';
        EXECUTE format('CREATE TABLE %I (LIKE events INCLUDING DEFAULTS INCLUDING INDEXES)', name);
        EXECUTE format('WITH moved AS (DELETE FROM events_default WHERE recorded_at >= %L AND recorded_at < %L RETURNING *)
                        INSERT INTO %I SELECT * FROM moved', begins, ends, name);
        EXECUTE format('ALTER TABLE events ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', name, begins, ends);
    END LOOP;
    FOR part IN
        SELECT c.relname AS name, to_date(right(c.relname, 8), 'YYYYMMDD') AS day
        FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
        WHERE i.inhparent = 'events'::regclass AND c.relname ~ '^events_\d{8}$'
    LOOP
        CONTINUE WHEN part.day >= today - days_kept;
        CONTINUE WHEN EXISTS (SELECT 1 FROM outbox
                              WHERE recorded_at >= part.day::timestamp AT TIME ZONE 'UTC'
                                AND recorded_at < (part.day + 1)::timestamp AT TIME ZONE 'UTC');
        EXECUTE format('DROP TABLE %I', part.name);
    END LOOP;
    DELETE FROM events_default
    WHERE recorded_at < (today - days_kept)::timestamp AT TIME ZONE 'UTC'
      AND NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = events_default.event_id);
END $_$;
CREATE FUNCTION users.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'users'
    SET lock_timeout TO '2s'
    AS $_$
DECLARE
    today  date := (now() AT TIME ZONE 'UTC')::date;
    day    date;
    begins timestamptz;
    ends   timestamptz;
    name   text;
    part   record;
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext(current_schema() || '.events'));
    FOR day IN SELECT generate_series(today - 1, today + days_ahead, interval '1 day')::date LOOP
        name := 'events_' || to_char(day, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(name) IS NOT NULL;
        begins := day::timestamp AT TIME ZONE 'UTC';
        ends := (day + 1)::timestamp AT TIME ZONE 'UTC';
        EXECUTE format('CREATE TABLE %I (LIKE events INCLUDING DEFAULTS INCLUDING INDEXES)', name);
        EXECUTE format('WITH moved AS (DELETE FROM events_default WHERE recorded_at >= %L AND recorded_at < %L RETURNING *)
                        INSERT INTO %I SELECT * FROM moved', begins, ends, name);
        EXECUTE format('ALTER TABLE events ATTACH PARTITION %I FOR VALUES FROM (%L) TO (%L)', name, begins, ends);
    END LOOP;
    FOR part IN
        SELECT c.relname AS name, to_date(right(c.relname, 8), 'YYYYMMDD') AS day
        FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid
        WHERE i.inhparent = 'events'::regclass AND c.relname ~ '^events_\d{8}$'
    LOOP
        CONTINUE WHEN part.day >= today - days_kept;
        CONTINUE WHEN EXISTS (SELECT 1 FROM outbox
                              WHERE recorded_at >= part.day::timestamp AT TIME ZONE 'UTC'
                                AND recorded_at < (part.day + 1)::timestamp AT TIME ZONE 'UTC');
        EXECUTE format('DROP TABLE %I', part.name);
    END LOOP;
    DELETE FROM events_default
    WHERE recorded_at < (today - days_kept)::timestamp AT TIME ZONE 'UTC'
      AND NOT EXISTS (SELECT 1 FROM outbox WHERE outbox.event_id = events_default.event_id);
END $_$;
CREATE TABLE cart.cart_items (
    id uuid NOT NULL,
    cart_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT cart_items_price CHECK ((price >= (0)::numeric)),
    CONSTRAINT cart_items_quantity CHECK (((quantity >= 1) AND (quantity <= 999)))
);
CREATE TABLE cart.carts (
    id uuid NOT NULL,
    user_id uuid,
    status text DEFAULT 'active'::text NOT NULL,
    total numeric(19,4) DEFAULT 0 NOT NULL,
    currency character(3) NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    order_id uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    abandoned_at timestamp with time zone,
    reopened_at timestamp with time zone,
    CONSTRAINT carts_order CHECK (((status = ANY (ARRAY['checking_out'::text, 'ordered'::text])) = (order_id IS NOT NULL))),
    CONSTRAINT carts_owner CHECK (((status = ANY (ARRAY['active'::text, 'abandoned'::text])) OR (user_id IS NOT NULL))),
    CONSTRAINT carts_status CHECK ((status = ANY (ARRAY['active'::text, 'checking_out'::text, 'ordered'::text, 'abandoned'::text]))),
    CONSTRAINT carts_total CHECK ((total >= (0)::numeric))
);
CREATE TABLE cart.destination_revisions (
    latest boolean DEFAULT true NOT NULL,
    revision uuid NOT NULL,
    CONSTRAINT destination_revisions_latest_check CHECK (latest)
);
CREATE TABLE cart.destinations (
    id uuid NOT NULL,
    country_code text NOT NULL,
    currency character(3) NOT NULL,
    shipping numeric(19,4) NOT NULL,
    free_from numeric(19,4),
    tax_percent numeric(6,3) NOT NULL,
    tax_included boolean NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT destinations_country CHECK ((country_code ~ '^([A-Z]{2}|\*)$'::text)),
    CONSTRAINT destinations_free_from CHECK ((free_from >= (0)::numeric)),
    CONSTRAINT destinations_shipping CHECK ((shipping >= (0)::numeric)),
    CONSTRAINT destinations_tax CHECK (((tax_percent >= (0)::numeric) AND (tax_percent <= (100)::numeric)))
);
CREATE TABLE cart.events (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE cart.events_default (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
);
CREATE TABLE cart.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE cart.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE cart.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME cart.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE cart.inventory_locks (
    id uuid NOT NULL,
    cart_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    reservation_id uuid NOT NULL,
    order_id uuid NOT NULL,
    status text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    released_at timestamp with time zone,
    CONSTRAINT inventory_locks_quantity CHECK ((quantity > 0)),
    CONSTRAINT inventory_locks_status CHECK ((status = ANY (ARRAY['held'::text, 'committed'::text, 'released'::text, 'expired'::text])))
)
WITH (fillfactor='80');
CREATE TABLE cart.operator_acts (
    id uuid NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    subject_id uuid NOT NULL,
    queue text,
    event_id uuid,
    event_type text,
    reason text,
    outcome text NOT NULL,
    correlation_id uuid,
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'destination.set'::text, 'destination.remove'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE cart.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE cart.products (
    product_id uuid NOT NULL,
    name text NOT NULL,
    sku text NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    image_url text,
    version bigint NOT NULL,
    deleted boolean DEFAULT false NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE cart.saga_states (
    id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    saga_type text DEFAULT 'checkout'::text NOT NULL,
    status text DEFAULT 'started'::text NOT NULL,
    cart_id uuid,
    order_id uuid NOT NULL,
    payload jsonb NOT NULL,
    compensation_log jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    CONSTRAINT saga_states_status CHECK ((status = ANY (ARRAY['started'::text, 'completed'::text, 'compensated'::text])))
);
CREATE TABLE cart.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE catalog.categories (
    id uuid NOT NULL,
    name text NOT NULL,
    description text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    deleted_at timestamp with time zone,
    CONSTRAINT categories_description_length CHECK ((char_length(description) <= 2000)),
    CONSTRAINT categories_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 100)))
);
CREATE TABLE catalog.events (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE catalog.events_default (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
);
CREATE TABLE catalog.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE catalog.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE catalog.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME catalog.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE catalog.inventory_history (
    id uuid NOT NULL,
    product_id uuid NOT NULL,
    change integer NOT NULL,
    stock_quantity integer NOT NULL,
    reason text NOT NULL,
    actor text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT inventory_history_reason_length CHECK (((char_length(reason) >= 1) AND (char_length(reason) <= 500)))
);
CREATE TABLE catalog.inventory_reservations (
    id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    order_id uuid NOT NULL,
    reservation_id uuid NOT NULL,
    status text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    released_at timestamp with time zone,
    CONSTRAINT inventory_reservations_quantity CHECK ((quantity > 0)),
    CONSTRAINT inventory_reservations_released CHECK (((status = ANY (ARRAY['released'::text, 'expired'::text])) = (released_at IS NOT NULL))),
    CONSTRAINT inventory_reservations_status CHECK ((status = ANY (ARRAY['held'::text, 'committed'::text, 'released'::text, 'expired'::text])))
);
CREATE TABLE catalog.operator_acts (
    id uuid NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    subject_id uuid NOT NULL,
    queue text,
    event_id uuid,
    event_type text,
    reason text,
    outcome text NOT NULL,
    correlation_id uuid,
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE catalog.order_holds (
    order_id uuid NOT NULL,
    cart_id uuid NOT NULL,
    reservation_id uuid,
    status text NOT NULL,
    refusal jsonb,
    expires_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT order_holds_answer CHECK (
CASE status
    WHEN 'refused'::text THEN ((refusal IS NOT NULL) AND (reservation_id IS NULL))
    WHEN 'released'::text THEN true
    ELSE ((reservation_id IS NOT NULL) AND (expires_at IS NOT NULL))
END),
    CONSTRAINT order_holds_status CHECK ((status = ANY (ARRAY['held'::text, 'committed'::text, 'refused'::text, 'released'::text])))
)
WITH (fillfactor='80');
CREATE TABLE catalog.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE catalog.past_sales (
    product_id uuid NOT NULL,
    quantity bigint NOT NULL,
    CONSTRAINT past_sales_quantity_check CHECK ((quantity > 0))
);
CREATE TABLE catalog.pictures (
    file text NOT NULL,
    content_type text NOT NULL,
    etag text NOT NULL,
    bytes bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    size integer GENERATED ALWAYS AS (octet_length(bytes)) STORED NOT NULL,
    uploaded_by uuid,
    used_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT pictures_file_name CHECK ((file ~ '^[A-Za-z0-9._-]{1,200}$'::text))
);
ALTER TABLE ONLY catalog.pictures ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE catalog.products (
    id uuid NOT NULL,
    name text NOT NULL,
    description text,
    sku text NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    category_id uuid,
    stock_quantity integer NOT NULL,
    image_url text,
    supplier_id uuid,
    version bigint DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    deleted_at timestamp with time zone,
    images text[] DEFAULT '{}'::text[] NOT NULL,
    category_name text,
    search tsvector GENERATED ALWAYS AS (catalog.search_words(name, sku, category_name, description)) STORED,
    CONSTRAINT products_description_length CHECK ((char_length(description) <= 5000)),
    CONSTRAINT products_image_url_length CHECK ((char_length(image_url) <= 2048)),
    CONSTRAINT products_images_count CHECK ((cardinality(images) <= 8)),
    CONSTRAINT products_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 200))),
    CONSTRAINT products_price_not_negative CHECK ((price >= (0)::numeric)),
    CONSTRAINT products_sku_length CHECK (((char_length(sku) >= 1) AND (char_length(sku) <= 64))),
    CONSTRAINT products_stock_not_negative CHECK ((stock_quantity >= 0))
)
WITH (fillfactor='70');
CREATE TABLE catalog.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE messaging.bindings (
    exchange text NOT NULL,
    routing_key text NOT NULL,
    queue_id integer NOT NULL
);
ALTER TABLE messaging.dead_letters ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.dead_letters_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.delayed_messages (
    queue_id integer NOT NULL,
    id bigint NOT NULL,
    event_id uuid,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    body text NOT NULL,
    attempts integer NOT NULL,
    due_at timestamp with time zone NOT NULL,
    traceparent text
);
ALTER TABLE messaging.delayed_messages ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.delayed_messages_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.forgotten_queues (
    id integer NOT NULL,
    forgotten_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE messaging.messages (
    queue_id integer NOT NULL,
    id bigint NOT NULL,
    event_id uuid,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    body text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    deliveries integer DEFAULT 0 NOT NULL,
    lease uuid,
    leased_until timestamp with time zone,
    enqueued_at timestamp with time zone DEFAULT now() NOT NULL,
    traceparent text,
    event_type text
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE messaging.messages ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.messages_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.queues (
    id integer NOT NULL,
    name text NOT NULL,
    service text NOT NULL,
    dead_letter_exchange text,
    dead_letter_queue text,
    transient boolean DEFAULT false NOT NULL,
    last_seen_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE messaging.queues ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME messaging.queues_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE messaging.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE orders.compensation_log (
    id bigint NOT NULL,
    order_id uuid NOT NULL,
    saga_correlation_id uuid NOT NULL,
    compensation_event text NOT NULL,
    compensation_payload jsonb NOT NULL,
    status text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    completed_at timestamp with time zone,
    CONSTRAINT compensation_log_status_check CHECK ((status = ANY (ARRAY['requested'::text, 'completed'::text])))
);
ALTER TABLE orders.compensation_log ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME orders.compensation_log_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE orders.events (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE orders.events_default (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
);
CREATE TABLE orders.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE orders.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE orders.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME orders.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE orders.inventory_reservations (
    id bigint NOT NULL,
    order_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    reservation_id uuid NOT NULL,
    status text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    released_at timestamp with time zone,
    fulfilled_at timestamp with time zone,
    CONSTRAINT inventory_reservations_quantity_check CHECK ((quantity > 0)),
    CONSTRAINT inventory_reservations_status_check CHECK ((status = ANY (ARRAY['held'::text, 'committed'::text, 'released'::text, 'expired'::text])))
)
WITH (fillfactor='80');
ALTER TABLE orders.inventory_reservations ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME orders.inventory_reservations_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE orders.mails (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    template text NOT NULL,
    language text NOT NULL,
    data jsonb NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    tried_until timestamp with time zone DEFAULT (now() + '1 day'::interval) NOT NULL,
    lease uuid,
    last_error text,
    sent_at timestamp with time zone,
    failed_at timestamp with time zone
);
CREATE TABLE orders.operator_acts (
    id uuid NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    subject_id uuid NOT NULL,
    queue text,
    event_id uuid,
    event_type text,
    reason text,
    outcome text NOT NULL,
    correlation_id uuid,
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'order.ship'::text, 'order.deliver'::text, 'order.cancel'::text, 'order.correct_address'::text, 'mail.retry'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE orders.order_items (
    id bigint NOT NULL,
    order_id uuid NOT NULL,
    product_id uuid NOT NULL,
    name text NOT NULL,
    quantity integer NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    sku text,
    CONSTRAINT order_items_price_check CHECK ((price >= (0)::numeric)),
    CONSTRAINT order_items_quantity_check CHECK ((quantity > 0))
);
ALTER TABLE orders.order_items ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME orders.order_items_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE orders.orders (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    cart_id uuid NOT NULL,
    currency character(3) NOT NULL,
    subtotal numeric(19,4) NOT NULL,
    shipping_total numeric(19,4) DEFAULT 0 NOT NULL,
    tax_total numeric(19,4) DEFAULT 0 NOT NULL,
    total numeric(19,4) NOT NULL,
    status text NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    saga_correlation_id uuid NOT NULL,
    payment_method text NOT NULL,
    shipping_address jsonb,
    failure_code text,
    failure_reason text,
    cancel_reason text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    shipped_at timestamp with time zone,
    delivered_at timestamp with time zone,
    cancelled_at timestamp with time zone,
    included_tax numeric(19,4) DEFAULT 0 NOT NULL,
    CONSTRAINT orders_check CHECK ((total = ((subtotal + shipping_total) + tax_total))),
    CONSTRAINT orders_shipping_total_check CHECK ((shipping_total >= (0)::numeric)),
    CONSTRAINT orders_status_check CHECK ((status = ANY (ARRAY['PENDING'::text, 'CART_VALIDATED'::text, 'INVENTORY_RESERVED'::text, 'PAYMENT_PROCESSED'::text, 'CONFIRMED'::text, 'SHIPPED'::text, 'DELIVERED'::text, 'FAILED'::text, 'COMPENSATED'::text, 'CANCELLING'::text, 'CANCELLED'::text]))),
    CONSTRAINT orders_subtotal_check CHECK ((subtotal >= (0)::numeric)),
    CONSTRAINT orders_tax_total_check CHECK ((tax_total >= (0)::numeric))
)
WITH (fillfactor='80');
CREATE TABLE orders.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE orders.parcels (
    order_id uuid NOT NULL,
    tracking jsonb NOT NULL
);
CREATE TABLE orders.saga_states (
    id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    saga_type text DEFAULT 'checkout'::text NOT NULL,
    status text NOT NULL,
    ending text,
    order_id uuid NOT NULL,
    payload jsonb NOT NULL,
    compensation_log text[] DEFAULT '{}'::text[] NOT NULL,
    asked integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    CONSTRAINT saga_states_ending_check CHECK ((ending = ANY (ARRAY['FAILURE'::text, 'CANCELLATION'::text])))
)
WITH (fillfactor='70');
CREATE TABLE orders.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE orders.timeline (
    order_id uuid NOT NULL,
    event_id uuid NOT NULL,
    event text NOT NULL,
    service text NOT NULL,
    detail text,
    at timestamp with time zone NOT NULL,
    heard bigint NOT NULL
);
ALTER TABLE orders.timeline ALTER COLUMN heard ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME orders.timeline_heard_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE payments.events (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE payments.events_default (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
);
CREATE TABLE payments.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE payments.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE payments.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME payments.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE payments.operator_acts (
    id uuid NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    subject_id uuid NOT NULL,
    queue text,
    event_id uuid,
    event_type text,
    reason text,
    outcome text NOT NULL,
    correlation_id uuid,
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'payment.refund'::text, 'payment.take_back'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE payments.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE payments.payments (
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    user_id uuid NOT NULL,
    amount numeric(19,4),
    currency character(3),
    payment_method text,
    provider text NOT NULL,
    provider_ref text,
    status text NOT NULL,
    captured numeric(19,4) DEFAULT 0 NOT NULL,
    promised numeric(19,4) DEFAULT 0 NOT NULL,
    refunded numeric(19,4) DEFAULT 0 NOT NULL,
    failure_code text,
    failure_reason text,
    correlation_id uuid NOT NULL,
    requested_by uuid,
    refund_requested_by uuid,
    refund_reason text,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    version bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    traceparent text,
    due_at timestamp with time zone,
    CONSTRAINT payments_amount_check CHECK ((amount >= (0)::numeric)),
    CONSTRAINT payments_bill CHECK (((num_nulls(amount, currency, payment_method) = 0) OR ((num_nonnulls(amount, currency, payment_method) = 0) AND (status = 'failed'::text)))),
    CONSTRAINT payments_capture_limit CHECK ((captured <= COALESCE(amount, (0)::numeric))),
    CONSTRAINT payments_refund_limit CHECK ((((0)::numeric <= refunded) AND (refunded <= promised) AND (promised <= captured))),
    CONSTRAINT payments_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'authorized'::text, 'captured'::text, 'declined'::text, 'failed'::text, 'refunded'::text, 'partially_refunded'::text])))
);
CREATE TABLE payments.refunds (
    id uuid NOT NULL,
    payment_id uuid NOT NULL,
    amount numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    reason text NOT NULL,
    status text NOT NULL,
    provider_ref text,
    failure_reason text,
    asked_by uuid,
    requested_by uuid,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT refunds_amount_check CHECK ((amount > (0)::numeric)),
    CONSTRAINT refunds_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'succeeded'::text, 'failed'::text])))
);
CREATE TABLE payments.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE payments.stripe_intents (
    payment_id uuid NOT NULL,
    intent_id text,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE payments.test_provider_charges (
    key uuid NOT NULL,
    order_id uuid NOT NULL,
    amount numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    payment_method text NOT NULL,
    status text NOT NULL,
    refunded numeric(19,4) DEFAULT 0 NOT NULL,
    calls integer DEFAULT 1 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT test_provider_charges_refund_limit CHECK (((refunded >= (0)::numeric) AND (refunded <= amount))),
    CONSTRAINT test_provider_charges_status_check CHECK ((status = ANY (ARRAY['captured'::text, 'declined'::text, 'faulty'::text, 'voided'::text])))
);
CREATE TABLE payments.test_provider_refunds (
    key uuid NOT NULL,
    charge_key uuid NOT NULL,
    amount numeric(19,4) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT test_provider_refunds_amount_check CHECK ((amount > (0)::numeric))
);
CREATE TABLE users.events (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
)
PARTITION BY RANGE (recorded_at);
CREATE TABLE users.events_default (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    event_type text NOT NULL,
    aggregate_type text NOT NULL,
    aggregate_id uuid NOT NULL,
    correlation_id uuid NOT NULL,
    exchange text NOT NULL,
    routing_key text NOT NULL,
    envelope json NOT NULL,
    traceparent text
);
CREATE TABLE users.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE users.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE users.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME users.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE users.login_failures (
    account bytea NOT NULL,
    address text NOT NULL,
    failed_at timestamp with time zone[] NOT NULL,
    last_failed_at timestamp with time zone NOT NULL
);
CREATE TABLE users.mails (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    template text NOT NULL,
    language text NOT NULL,
    data jsonb NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    tried_until timestamp with time zone DEFAULT (now() + '1 day'::interval) NOT NULL,
    lease uuid,
    last_error text,
    sent_at timestamp with time zone,
    failed_at timestamp with time zone
);
CREATE TABLE users.operator_acts (
    id uuid NOT NULL,
    acted_at timestamp with time zone DEFAULT now() NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    subject_id uuid NOT NULL,
    queue text,
    event_id uuid,
    event_type text,
    reason text,
    outcome text NOT NULL,
    correlation_id uuid,
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'user.set_role'::text, 'user.update'::text, 'user.close'::text, 'mail.retry'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE users.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE users.refresh_tokens (
    token_hash bytea NOT NULL,
    session_id uuid NOT NULL,
    user_id uuid NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    revoked_at timestamp with time zone
);
CREATE TABLE users.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE users.users (
    id uuid NOT NULL,
    email text NOT NULL,
    username text NOT NULL,
    password_hash text NOT NULL,
    role text DEFAULT 'user'::text NOT NULL,
    email_verified boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    deleted_at timestamp with time zone,
    is_guest boolean DEFAULT false NOT NULL,
    email_changed_at timestamp with time zone,
    CONSTRAINT users_guests_have_no_password CHECK (((NOT is_guest) OR (password_hash = ''::text))),
    CONSTRAINT users_role_known CHECK ((role = ANY (ARRAY['user'::text, 'admin'::text])))
);
ALTER TABLE ONLY cart.events ATTACH PARTITION cart.events_default DEFAULT;
ALTER TABLE ONLY catalog.events ATTACH PARTITION catalog.events_default DEFAULT;
ALTER TABLE ONLY orders.events ATTACH PARTITION orders.events_default DEFAULT;
ALTER TABLE ONLY payments.events ATTACH PARTITION payments.events_default DEFAULT;
ALTER TABLE ONLY users.events ATTACH PARTITION users.events_default DEFAULT;
GRANT USAGE ON SCHEMA cart TO prost_cart;
GRANT USAGE ON SCHEMA catalog TO prost_products;
GRANT USAGE ON SCHEMA messaging TO prost_users;
GRANT USAGE ON SCHEMA messaging TO prost_products;
GRANT USAGE ON SCHEMA messaging TO prost_cart;
GRANT USAGE ON SCHEMA messaging TO prost_orders;
GRANT USAGE ON SCHEMA messaging TO prost_payments;
GRANT USAGE ON SCHEMA messaging TO prost_analytics;
GRANT USAGE ON SCHEMA messaging TO prost_gateway;
GRANT USAGE ON SCHEMA orders TO prost_orders;
GRANT USAGE ON SCHEMA payments TO prost_payments;
GRANT USAGE ON SCHEMA users TO prost_users;
REVOKE ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_users;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_products;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_cart;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_orders;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_payments;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.ack(queue_name text, message_ids bigint[], held uuid) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.backlogs(of_service text) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_users;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_products;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_cart;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_orders;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_payments;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.backlogs(of_service text) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.caller_role() FROM PUBLIC;
REVOKE ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.dead_letters_named(queue_name text, wanted uuid[]) TO prost_analytics;
REVOKE ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_users;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_products;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_cart;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_orders;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_payments;
GRANT ALL ON FUNCTION messaging.dead_letters_of(queue_name text, about text, until timestamp with time zone, after_at timestamp with time zone, after_id uuid, max_letters integer) TO prost_analytics;
REVOKE ALL ON FUNCTION messaging.depths() FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.depths() TO prost_users;
GRANT ALL ON FUNCTION messaging.depths() TO prost_products;
GRANT ALL ON FUNCTION messaging.depths() TO prost_cart;
GRANT ALL ON FUNCTION messaging.depths() TO prost_orders;
GRANT ALL ON FUNCTION messaging.depths() TO prost_payments;
GRANT ALL ON FUNCTION messaging.depths() TO prost_analytics;
GRANT ALL ON FUNCTION messaging.depths() TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.discard_dead_letters(queue_name text, letters uuid[]) TO prost_analytics;
REVOKE ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_users;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_products;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_cart;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_orders;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_payments;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.drain(queue_name text, max_messages integer, from_id bigint) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.open_tap(queue_name text, exchanges text[], keys text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.open_tap(queue_name text, exchanges text[], keys text[]) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.own_queue(queue_name text) FROM PUBLIC;
REVOKE ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_users;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_products;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_cart;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_orders;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_payments;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.park(queue_name text, message_id bigint, held uuid, why text) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[]) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.publish(origin text, ids uuid[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_users;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_products;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_cart;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_orders;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_payments;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.receive(queue_name text, max_messages integer, new_lease uuid, lease_s double precision, from_id bigint) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.release(queue_name text, held uuid) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_users;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_products;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_cart;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_orders;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_payments;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.release(queue_name text, held uuid) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.replay_dead_letters(origin text, queue_name text, letters uuid[]) TO prost_analytics;
REVOKE ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_users;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_products;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_cart;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_orders;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_payments;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_users;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_products;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_cart;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_orders;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_payments;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.retry_later(queue_name text, message_id bigint, held uuid, delay_s double precision, failures integer) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_users;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_products;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_cart;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_orders;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_payments;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.send(ids uuid[], types text[], exchanges text[], keys text[], bodies text[], traceparents text[]) TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.sweep() FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_users;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_products;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_cart;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_orders;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_payments;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_analytics;
GRANT ALL ON FUNCTION messaging.sweep() TO prost_gateway;
REVOKE ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_users;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_products;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_cart;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_orders;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_payments;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_analytics;
GRANT ALL ON FUNCTION messaging.take(queue_name text, max_messages integer, from_id bigint) TO prost_gateway;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.cart_items TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.carts TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.destination_revisions TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.destinations TO prost_cart;
GRANT SELECT,INSERT ON TABLE cart.events TO prost_cart;
GRANT SELECT,INSERT ON TABLE cart.events_default TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.failed_attempts TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.idempotency_records TO prost_cart;
GRANT USAGE ON SEQUENCE cart.idempotency_records_id_seq TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.inventory_locks TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.operator_acts TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.outbox TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.products TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.saga_states TO prost_cart;
GRANT SELECT ON TABLE cart.schema_migrations TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.categories TO prost_products;
GRANT SELECT,INSERT ON TABLE catalog.events TO prost_products;
GRANT SELECT,INSERT ON TABLE catalog.events_default TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.failed_attempts TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.idempotency_records TO prost_products;
GRANT USAGE ON SEQUENCE catalog.idempotency_records_id_seq TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.inventory_history TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.inventory_reservations TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.operator_acts TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.order_holds TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.outbox TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.past_sales TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.pictures TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.products TO prost_products;
GRANT SELECT ON TABLE catalog.schema_migrations TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.compensation_log TO prost_orders;
GRANT USAGE ON SEQUENCE orders.compensation_log_id_seq TO prost_orders;
GRANT SELECT,INSERT ON TABLE orders.events TO prost_orders;
GRANT SELECT,INSERT ON TABLE orders.events_default TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.failed_attempts TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.idempotency_records TO prost_orders;
GRANT USAGE ON SEQUENCE orders.idempotency_records_id_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.inventory_reservations TO prost_orders;
GRANT USAGE ON SEQUENCE orders.inventory_reservations_id_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.mails TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.operator_acts TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_items TO prost_orders;
GRANT USAGE ON SEQUENCE orders.order_items_id_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.orders TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.outbox TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.parcels TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.saga_states TO prost_orders;
GRANT SELECT ON TABLE orders.schema_migrations TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.timeline TO prost_orders;
GRANT USAGE ON SEQUENCE orders.timeline_heard_seq TO prost_orders;
GRANT SELECT,INSERT ON TABLE payments.events TO prost_payments;
GRANT SELECT,INSERT ON TABLE payments.events_default TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.failed_attempts TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.idempotency_records TO prost_payments;
GRANT USAGE ON SEQUENCE payments.idempotency_records_id_seq TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.operator_acts TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.outbox TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.payments TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.refunds TO prost_payments;
GRANT SELECT ON TABLE payments.schema_migrations TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.stripe_intents TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.test_provider_charges TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.test_provider_refunds TO prost_payments;
GRANT SELECT,INSERT ON TABLE users.events TO prost_users;
GRANT SELECT,INSERT ON TABLE users.events_default TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.failed_attempts TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.idempotency_records TO prost_users;
GRANT USAGE ON SEQUENCE users.idempotency_records_id_seq TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.login_failures TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.mails TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.operator_acts TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.outbox TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.refresh_tokens TO prost_users;
GRANT SELECT ON TABLE users.schema_migrations TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.users TO prost_users;
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
INSERT INTO cart.cart_items VALUES
	('55c13fb3-e2e5-48d3-9d25-c615c19059f0', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 2, 7.9000, 'EUR', '2026-12-26 01:25:01.630372+00', '2026-12-26 01:25:01.630372+00'),
	('da3ea6b9-1bfb-4fbe-aa31-7f40916e2a98', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-82d7-7702-a439-2e2db928b167', 1, 24.0000, 'EUR', '2026-12-26 01:25:01.647027+00', '2026-12-26 01:25:01.647027+00'),
	('d6b881ce-2625-414f-ae0a-67ebc9e635ed', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.013688+00', '2026-12-26 01:25:02.013688+00'),
	('2df3d989-f673-4d57-b2a6-950228481eaa', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.20237+00', '2026-12-26 01:25:02.20237+00'),
	('4cf6ebed-7571-4c73-8908-33f97ba7a91b', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.395129+00', '2026-12-26 01:25:02.395129+00'),
	('895fe68d-4e16-43d2-a2b0-d69a30c9c0bf', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.602928+00', '2026-12-26 01:25:02.602928+00'),
	('8baca39f-200b-40a0-9989-8fd352f99aa6', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.747962+00', '2026-12-26 01:25:02.747962+00'),
	('77b798de-08d1-4479-9ab0-9aaf0f910826', '8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-82d7-7702-a439-2e2db928b167', 2, 24.0000, 'EUR', '2026-12-26 01:25:03.151298+00', '2026-12-26 01:25:03.151298+00'),
	('c28a5f14-2176-4403-b6d1-ac626309a10b', 'a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.293085+00', '2026-12-26 01:25:03.293085+00'),
	('94bd34a3-7126-47f0-bd5f-f48c9a0bbaca', '1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.304416+00', '2026-12-26 01:25:03.304416+00'),
	('efb868ce-bd40-49b9-916d-d3f4bb810a25', 'dab33657-0785-40b6-9726-0c8d41f1ef46', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.317385+00', '2026-12-26 01:25:03.317385+00'),
	('8dc672f9-5045-4cb3-a1c9-34bc52a0c4ba', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.325183+00', '2026-12-26 01:25:03.325183+00'),
	('6b1b69b0-0937-463e-8a86-2b742320a153', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.339498+00', '2026-12-26 01:25:03.339498+00');
INSERT INTO cart.carts VALUES
	('1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-82a8-7699-b8fe-69ff796f1605', 'ordered', 39.8000, 'EUR', 4, '01a2aff3-8460-72e1-8189-43fc64270fa6', '2026-12-26 01:25:01.630372+00', '2026-12-26 01:25:01.825293+00', NULL, NULL),
	('c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ordered', 7.9000, 'EUR', 3, '01a2aff3-85c6-7312-8f80-69130a7db355', '2026-12-26 01:25:02.013688+00', '2026-12-26 01:25:02.105297+00', NULL, NULL),
	('cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ordered', 7.9000, 'EUR', 3, '01a2aff3-8688-77b3-896b-870bbe76c9bd', '2026-12-26 01:25:02.20237+00', '2026-12-26 01:25:02.306328+00', NULL, NULL),
	('9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ordered', 7.9000, 'EUR', 3, '01a2aff3-8751-7511-a168-44aef3352256', '2026-12-26 01:25:02.395129+00', '2026-12-26 01:25:02.494376+00', NULL, NULL),
	('6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ordered', 7.9000, 'EUR', 3, '01a2aff3-8812-76d1-bbc3-62848641fb8e', '2026-12-26 01:25:02.602928+00', '2026-12-26 01:25:02.688061+00', NULL, NULL),
	('ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ordered', 7.9000, 'EUR', 3, '01a2aff3-88b0-7426-87d0-21b632117127', '2026-12-26 01:25:02.747962+00', '2026-12-26 01:25:02.826314+00', NULL, NULL),
	('8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-816c-777c-bcd6-0f72eec379dd', 'active', 48.0000, 'EUR', 3, NULL, '2026-12-26 01:25:03.151298+00', '2026-12-26 01:25:03.215575+00', NULL, '2026-12-26 01:25:03.215575+00'),
	('23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-816c-777c-bcd6-0f72eec379dd', 'checking_out', 7.9000, 'EUR', 2, '01a2aff3-8c68-71c9-b212-b6d77a512490', '2026-12-26 01:25:03.339498+00', '2026-12-26 01:25:03.719533+00', NULL, NULL),
	('c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'checking_out', 7.9000, 'EUR', 2, '01a2aff3-8d2b-7167-93bd-cac2e414540a', '2026-12-26 01:25:03.325183+00', '2026-12-26 01:25:03.91308+00', NULL, NULL),
	('dab33657-0785-40b6-9726-0c8d41f1ef46', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'checking_out', 7.9000, 'EUR', 2, '01a2aff3-be86-7729-8ee4-934cf73af025', '2026-12-26 01:25:03.317385+00', '2026-12-26 01:25:16.550346+00', NULL, NULL),
	('1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '01a2aff3-816c-777c-bcd6-0f72eec379dd', 'checking_out', 7.9000, 'EUR', 2, '01a2aff3-bf0b-71ff-87a9-7cd206c2adbf', '2026-12-26 01:25:03.304416+00', '2026-12-26 01:25:16.681087+00', NULL, NULL),
	('a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'checking_out', 7.9000, 'EUR', 2, '01a2aff3-bfbe-721d-8141-9d4d538b5a47', '2026-12-26 01:25:03.293085+00', '2026-12-26 01:25:16.859794+00', NULL, NULL);
INSERT INTO cart.destination_revisions VALUES
	(true, '9465ef28-0913-4b10-a61a-277271ca0ce2');
INSERT INTO cart.destinations VALUES
	('01a2aff3-82ed-7517-888a-6694b040ca4a', 'DE', 'EUR', 4.9000, NULL, 19.000, true, '2026-12-26 01:25:01.29325+00'),
	('01a2aff3-82f6-7792-8c66-fbdadee38f10', '*', 'EUR', 9.0000, 50.0000, 5.000, false, '2026-12-26 01:25:01.302581+00');
INSERT INTO cart.events VALUES
	('01a2aff3-843d-72b6-8523-42f429d82f77', '2026-12-26 01:25:01.630372+00', 'ItemAddedToCart', 'cart', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-8439-71dc-9167-14b7c0236aab', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-843d-72b6-8523-42f429d82f77","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1cb4aa08-867b-4366-8900-589c0dc93022","aggregate_version":1,"correlation_id":"01a2aff3-8439-71dc-9167-14b7c0236aab","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.629504698Z","source":"cart","payload":{"cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8450-76f4-8dd0-44fd0f1187c1', '2026-12-26 01:25:01.647027+00', 'ItemAddedToCart', 'cart', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-844d-74f4-b9b4-7a214f3a5185', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8450-76f4-8dd0-44fd0f1187c1","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1cb4aa08-867b-4366-8900-589c0dc93022","aggregate_version":2,"correlation_id":"01a2aff3-844d-74f4-b9b4-7a214f3a5185","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.648120849Z","source":"cart","payload":{"cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","user_id":null,"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}}', NULL),
	('01a2aff3-8460-72e1-8189-43fe99d1876c', '2026-12-26 01:25:01.659902+00', 'CartCheckoutInitiated', 'cart', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8460-72e1-8189-43fe99d1876c","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"1cb4aa08-867b-4366-8900-589c0dc93022","aggregate_version":3,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.664045361Z","source":"cart","payload":{"cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"},"charges":{"shipping_total":{"amount":"9.00","currency":"EUR"},"tax_total":{"amount":"2.44","currency":"EUR"},"included_tax":{"amount":"0.00","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"US"}}}', NULL),
	('01a2aff3-85bd-73b0-ae8f-2b2ef28ccddd', '2026-12-26 01:25:02.013688+00', 'ItemAddedToCart', 'cart', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-85bc-7347-ad29-ea29b754bde6', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-85bd-73b0-ae8f-2b2ef28ccddd","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","aggregate_version":1,"correlation_id":"01a2aff3-85bc-7347-ad29-ea29b754bde6","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.013586231Z","source":"cart","payload":{"cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-85c6-7312-8f80-6915f46daea2', '2026-12-26 01:25:02.021815+00', 'CartCheckoutInitiated', 'cart', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-85c6-7312-8f80-6915f46daea2","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","aggregate_version":2,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.022444119Z","source":"cart","payload":{"cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-867a-76ca-a766-a2f61ee8dcdd', '2026-12-26 01:25:02.20237+00', 'ItemAddedToCart', 'cart', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-8677-721f-a0a1-909b637d8c1c', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-867a-76ca-a766-a2f61ee8dcdd","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","aggregate_version":1,"correlation_id":"01a2aff3-8677-721f-a0a1-909b637d8c1c","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.202168471Z","source":"cart","payload":{"cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8688-77b3-896b-870d730a77a1', '2026-12-26 01:25:02.215943+00', 'CartCheckoutInitiated', 'cart', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8688-77b3-896b-870d730a77a1","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","aggregate_version":2,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.216666892Z","source":"cart","payload":{"cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-873a-7513-8c58-4f87655e6ffb', '2026-12-26 01:25:02.395129+00', 'ItemAddedToCart', 'cart', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-8732-75c5-be98-2fb514ac225d', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-873a-7513-8c58-4f87655e6ffb","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","aggregate_version":1,"correlation_id":"01a2aff3-8732-75c5-be98-2fb514ac225d","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.394956808Z","source":"cart","payload":{"cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8abc-7757-88a8-3ecb17de5122', '2026-12-26 01:25:03.293085+00', 'ItemAddedToCart', 'cart', 'a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '01a2aff3-8abc-7434-8034-1de329f8d836', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8abc-7757-88a8-3ecb17de5122","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","aggregate_version":1,"correlation_id":"01a2aff3-8abc-7434-8034-1de329f8d836","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.292972556Z","source":"cart","payload":{"cart_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8751-7511-a168-44b074b0a5fb', '2026-12-26 01:25:02.41717+00', 'CartCheckoutInitiated', 'cart', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8751-7511-a168-44b074b0a5fb","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.417800016Z","source":"cart","payload":{"cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","order_id":"01a2aff3-8751-7511-a168-44aef3352256","correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-880a-73fa-9518-3248aa6bb6ba', '2026-12-26 01:25:02.602928+00', 'ItemAddedToCart', 'cart', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-8807-71fb-ace3-15f01a893f20', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-880a-73fa-9518-3248aa6bb6ba","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","aggregate_version":1,"correlation_id":"01a2aff3-8807-71fb-ace3-15f01a893f20","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.602794207Z","source":"cart","payload":{"cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8812-76d1-bbc3-62863c89fdf3', '2026-12-26 01:25:02.610239+00', 'CartCheckoutInitiated', 'cart', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8812-76d1-bbc3-62863c89fdf3","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","aggregate_version":2,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.610991949Z","source":"cart","payload":{"cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-889b-7099-aadc-e271cb2ea7b8', '2026-12-26 01:25:02.747962+00', 'ItemAddedToCart', 'cart', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-889a-7734-8f09-342f546b2d50', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-889b-7099-aadc-e271cb2ea7b8","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"ca70759a-32e2-499b-a271-2700312d1314","aggregate_version":1,"correlation_id":"01a2aff3-889a-7734-8f09-342f546b2d50","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.747781018Z","source":"cart","payload":{"cart_id":"ca70759a-32e2-499b-a271-2700312d1314","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-88b0-7426-87d0-21b84b556592', '2026-12-26 01:25:02.767515+00', 'CartCheckoutInitiated', 'cart', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-88b0-7426-87d0-21b84b556592","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"ca70759a-32e2-499b-a271-2700312d1314","aggregate_version":2,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.768107953Z","source":"cart","payload":{"cart_id":"ca70759a-32e2-499b-a271-2700312d1314","order_id":"01a2aff3-88b0-7426-87d0-21b632117127","correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-8a2e-75ce-94c9-8501048d980d', '2026-12-26 01:25:03.151298+00', 'ItemAddedToCart', 'cart', '8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-8a2d-7541-b16a-419ea32e2d42', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8a2e-75ce-94c9-8501048d980d","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"8b55ff16-6c29-4a42-9518-042501df4747","aggregate_version":1,"correlation_id":"01a2aff3-8a2d-7541-b16a-419ea32e2d42","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.150960435Z","source":"cart","payload":{"cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","user_id":null,"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}}', NULL),
	('01a2aff3-8a3a-7447-b720-86f119d30f10', '2026-12-26 01:25:03.161699+00', 'CartCheckoutInitiated', 'cart', '8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8a3a-7447-b720-86f119d30f10","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"8b55ff16-6c29-4a42-9518-042501df4747","aggregate_version":2,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.162223788Z","source":"cart","payload":{"cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"52.90","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"8.45","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-8a71-7577-98eb-998756713b17', '2026-12-26 01:25:03.215575+00', 'CartReopened', 'cart', '8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'cart.events', 'cart.reopened', '{"event_id":"01a2aff3-8a71-7577-98eb-998756713b17","event_type":"CartReopened","aggregate_type":"cart","aggregate_id":"8b55ff16-6c29-4a42-9518-042501df4747","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a64-75c1-a0f6-56dd9b8c4378","version":"1","timestamp":"2026-12-26T01:25:03.217373544Z","source":"cart","payload":{"cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee"}}', NULL),
	('01a2aff3-8ac6-74f5-b40f-d77aac660c82', '2026-12-26 01:25:03.304416+00', 'ItemAddedToCart', 'cart', '1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '01a2aff3-8ac5-7316-8a16-e2c13e9d8fee', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8ac6-74f5-b40f-d77aac660c82","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","aggregate_version":1,"correlation_id":"01a2aff3-8ac5-7316-8a16-e2c13e9d8fee","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.302165110Z","source":"cart","payload":{"cart_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8ad5-7654-9b42-bf15ef4a54ab', '2026-12-26 01:25:03.317385+00', 'ItemAddedToCart', 'cart', 'dab33657-0785-40b6-9726-0c8d41f1ef46', '01a2aff3-8ad4-7685-b769-52f80ec8bc93', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8ad5-7654-9b42-bf15ef4a54ab","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","aggregate_version":1,"correlation_id":"01a2aff3-8ad4-7685-b769-52f80ec8bc93","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.317240151Z","source":"cart","payload":{"cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8add-7465-b712-13f127583add', '2026-12-26 01:25:03.325183+00', 'ItemAddedToCart', 'cart', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-8adc-7033-a04e-c8e7cc8a5b3f', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8add-7465-b712-13f127583add","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","aggregate_version":1,"correlation_id":"01a2aff3-8adc-7033-a04e-c8e7cc8a5b3f","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.325036500Z","source":"cart","payload":{"cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8aeb-74f4-bc5f-fcf043338d47', '2026-12-26 01:25:03.339498+00', 'ItemAddedToCart', 'cart', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-8ae8-7706-8554-454416e9e73d', 'cart.events', 'cart.item_added', '{"event_id":"01a2aff3-8aeb-74f4-bc5f-fcf043338d47","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","aggregate_version":1,"correlation_id":"01a2aff3-8ae8-7706-8554-454416e9e73d","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.339370924Z","source":"cart","payload":{"cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8c68-71c9-b212-b6d963c9f26f', '2026-12-26 01:25:03.719533+00', 'CartCheckoutInitiated', 'cart', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8c68-71c9-b212-b6d963c9f26f","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","aggregate_version":2,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.720872597Z","source":"cart","payload":{"cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_chargeDeclined","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-8d2b-7167-93bd-cac406a93e01', '2026-12-26 01:25:03.91308+00', 'CartCheckoutInitiated', 'cart', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8d2b-7167-93bd-cac406a93e01","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","aggregate_version":2,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.915475171Z","source":"cart","payload":{"cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-be86-7729-8ee4-934e57750c5e', '2026-12-26 01:25:16.550346+00', 'CartCheckoutInitiated', 'cart', 'dab33657-0785-40b6-9726-0c8d41f1ef46', '01a2aff3-be86-7729-8ee4-934da9ab19cd', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-be86-7729-8ee4-934e57750c5e","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","aggregate_version":2,"correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.550912466Z","source":"cart","payload":{"cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","order_id":"01a2aff3-be86-7729-8ee4-934cf73af025","correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-bf0b-71ff-87a9-7cd45e3be222', '2026-12-26 01:25:16.681087+00', 'CartCheckoutInitiated', 'cart', '1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-bf0b-71ff-87a9-7cd45e3be222","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","aggregate_version":2,"correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.683139162Z","source":"cart","payload":{"cart_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","order_id":"01a2aff3-bf0b-71ff-87a9-7cd206c2adbf","correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2aff3-bfbe-721d-8141-9d4f5ad0b9dd', '2026-12-26 01:25:16.859794+00', 'CartCheckoutInitiated', 'cart', 'a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '01a2aff3-bfbe-721d-8141-9d4e3e690d37', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-bfbe-721d-8141-9d4f5ad0b9dd","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","aggregate_version":2,"correlation_id":"01a2aff3-bfbe-721d-8141-9d4e3e690d37","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.862257359Z","source":"cart","payload":{"cart_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","order_id":"01a2aff3-bfbe-721d-8141-9d4d538b5a47","correlation_id":"01a2aff3-bfbe-721d-8141-9d4e3e690d37","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL);
INSERT INTO cart.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-82c6-771b-a180-47c566a039d3', 'cart', 'ProductCreated', '"applied"', '2026-12-26 01:25:01.269398+00'),
	(2, '01a2aff3-82da-7129-9632-77e85e24b929', 'cart', 'ProductCreated', '"applied"', '2026-12-26 01:25:01.310875+00'),
	(3, '01a2aff3-849d-72c0-9167-2fb9a3313716', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:01.748421+00'),
	(4, '01a2aff3-84f4-7093-a647-33de6ce6b80f', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:01.825293+00'),
	(5, '01a2aff3-85e4-7419-aed2-f65efd3119f2', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:02.056484+00'),
	(6, '01a2aff3-8610-76fd-861b-fe19472b4062', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.105297+00'),
	(7, '01a2aff3-86a3-7396-9955-89dc6289de1c', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:02.253963+00'),
	(8, '01a2aff3-86cc-775e-ab6c-b318472d98e4', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.306328+00'),
	(9, '01a2aff3-876b-7266-b8e0-62cc6186dfd5', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:02.455857+00'),
	(10, '01a2aff3-8792-71dd-8bfb-7583362b0800', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.494376+00'),
	(11, '01a2aff3-882a-760a-8fe9-7eafac833ab4', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:02.63947+00'),
	(12, '01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.688061+00'),
	(13, '01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:02.789752+00'),
	(14, '01a2aff3-88e7-72dc-8630-97c72cd65eb3', 'cart', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.826314+00'),
	(15, '01a2aff3-89bc-74e4-87dd-5220666560d9', 'cart', 'StockReleased', '"applied"', '2026-12-26 01:25:03.039499+00'),
	(16, '01a2aff3-8a64-75c1-a0f6-56dd9b8c4378', 'cart', 'ReopenRequested', '"applied"', '2026-12-26 01:25:03.215575+00'),
	(17, '01a2aff3-8ca7-70f3-9e6e-ac20fed97b39', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:03.818323+00'),
	(18, '01a2aff3-8e57-7344-80c9-2fec57c819b0', 'cart', 'StockReserved', '"applied"', '2026-12-26 01:25:04.241027+00');
INSERT INTO cart.inventory_locks VALUES
	('01a2aff3-84be-76db-a25f-2e3e72db4b4d', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 2, '01a2aff3-849b-7111-8231-54bd1be12368', '01a2aff3-8460-72e1-8189-43fc64270fa6', 'committed', '2026-12-26 01:25:01.748421+00', '2026-12-26 02:25:01.722543+00', NULL),
	('01a2aff3-84be-76db-a25f-2e3fffc22cdb', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-82d7-7702-a439-2e2db928b167', 1, '01a2aff3-849b-7111-8231-54bd1be12368', '01a2aff3-8460-72e1-8189-43fc64270fa6', 'committed', '2026-12-26 01:25:01.748421+00', '2026-12-26 02:25:01.722543+00', NULL),
	('01a2aff3-85ea-7189-9053-e6acb1cc9ffb', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-85e4-7419-aed2-f65d357d8a1a', '01a2aff3-85c6-7312-8f80-69130a7db355', 'committed', '2026-12-26 01:25:02.056484+00', '2026-12-26 02:25:02.051493+00', NULL),
	('01a2aff3-86ae-73c8-aff2-132862486bc3', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-86a3-7396-9955-89db8e702f9e', '01a2aff3-8688-77b3-896b-870bbe76c9bd', 'committed', '2026-12-26 01:25:02.253963+00', '2026-12-26 02:25:02.242593+00', NULL),
	('01a2aff3-883a-74a2-a7f2-2b5ead63f50d', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8828-71ff-bbdb-3ee7b863f7c9', '01a2aff3-8812-76d1-bbc3-62848641fb8e', 'committed', '2026-12-26 01:25:02.63947+00', '2026-12-26 02:25:02.631618+00', NULL),
	('01a2aff3-88c6-748e-bfd9-70c603d26ffb', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-88bb-773b-a43c-aadeec6f9092', '01a2aff3-88b0-7426-87d0-21b632117127', 'committed', '2026-12-26 01:25:02.789752+00', '2026-12-26 02:25:02.779395+00', NULL),
	('01a2aff3-877c-728c-ab53-c5116c96c517', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8764-763b-a0be-4399dbf4b397', '01a2aff3-8751-7511-a168-44aef3352256', 'released', '2026-12-26 01:25:02.455857+00', '2026-12-26 02:25:02.435744+00', '2026-12-26 01:25:03.039499+00'),
	('01a2aff3-8ccc-7723-8e46-f425f7625736', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8ca2-7702-8562-cf40577a7322', '01a2aff3-8c68-71c9-b212-b6d77a512490', 'held', '2026-12-26 01:25:03.818323+00', '2026-12-26 02:25:03.773974+00', NULL),
	('01a2aff3-8e73-7382-8f52-1a8e74160807', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8e4d-768e-a9a0-7f88a031f33a', '01a2aff3-8d2b-7167-93bd-cac2e414540a', 'held', '2026-12-26 01:25:04.241027+00', '2026-12-26 02:25:04.194326+00', NULL);
INSERT INTO cart.operator_acts VALUES
	('01a2aff3-82ef-75ab-90ee-9b031759eea8', '2026-12-26 01:25:01.29325+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'destination.set', '01a2aff3-82ed-7517-888a-6694b040ca4a', NULL, NULL, NULL, 'DE: 4.90 EUR, 19 % tax included', 'done', NULL),
	('01a2aff3-82f7-76ca-b6c8-f2bca4198510', '2026-12-26 01:25:01.302581+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'destination.set', '01a2aff3-82f6-7792-8c66-fbdadee38f10', NULL, NULL, NULL, '*: 9.00 EUR, free from 50.00 EUR, 5 % tax added', 'done', NULL);
INSERT INTO cart.outbox VALUES
	('01a2aff3-bfbe-721d-8141-9d4f5ad0b9dd', '2026-12-26 01:25:16.859794+00', 0, '2026-12-26 01:25:16.982787+00', NULL, 'rabbitmq: IO error: Connection refused (os error 111)', NULL);
INSERT INTO cart.products VALUES
	('01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 'TEA-1', 7.9000, 'EUR', NULL, 1, false, '2026-12-26 01:25:01.269398+00'),
	('01a2aff3-82d7-7702-a439-2e2db928b167', 'Teapot', 'POT-1', 24.0000, 'EUR', NULL, 1, false, '2026-12-26 01:25:01.310875+00');
INSERT INTO cart.saga_states VALUES
	('01a2aff3-8460-72e1-8189-43ffba590dee', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'checkout', 'completed', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-8460-72e1-8189-43fc64270fa6', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 2, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}, {"sku": "POT-1", "name": "Teapot", "quantity": 1, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "cart_id": "1cb4aa08-867b-4366-8900-589c0dc93022", "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "user_id": "01a2aff3-82a8-7699-b8fe-69ff796f1605", "order_id": "01a2aff3-8460-72e1-8189-43fc64270fa6", "correlation_id": "01a2aff3-8460-72e1-8189-43fd7c5f38db", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "US"}}', '[]', '2026-12-26 01:25:01.659902+00', '2026-12-26 01:25:01.825293+00', '2026-12-26 02:25:01.659902+00'),
	('01a2aff3-85c6-7312-8f80-69162b10041d', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'checkout', 'completed', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-85c6-7312-8f80-69130a7db355', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c02bc5c2-a9c8-40f9-8bee-5f3d553139c1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-85c6-7312-8f80-69130a7db355", "correlation_id": "01a2aff3-85c6-7312-8f80-6914af63c6db", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:02.021815+00', '2026-12-26 01:25:02.105297+00', '2026-12-26 02:25:02.021815+00'),
	('01a2aff3-8688-77b3-896b-870e59358303', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'checkout', 'completed', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8688-77b3-896b-870bbe76c9bd", "correlation_id": "01a2aff3-8688-77b3-896b-870c2fb15f92", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:02.215943+00', '2026-12-26 01:25:02.306328+00', '2026-12-26 02:25:02.215943+00'),
	('01a2aff3-8751-7511-a168-44b18c1f4557', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'checkout', 'completed', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-8751-7511-a168-44aef3352256', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "correlation_id": "01a2aff3-8751-7511-a168-44af9f5b1f32", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:02.41717+00', '2026-12-26 01:25:02.494376+00', '2026-12-26 02:25:02.41717+00'),
	('01a2aff3-8812-76d1-bbc3-6287fbc81021', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'checkout', 'completed', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "6fef650d-89e8-45dc-8f58-499399ff5ef1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8812-76d1-bbc3-62848641fb8e", "correlation_id": "01a2aff3-8812-76d1-bbc3-62856ca4b5af", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:02.610239+00', '2026-12-26 01:25:02.688061+00', '2026-12-26 02:25:02.610239+00'),
	('01a2aff3-88b0-7426-87d0-21b9cb50358a', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'checkout', 'completed', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-88b0-7426-87d0-21b632117127', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "ca70759a-32e2-499b-a271-2700312d1314", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-88b0-7426-87d0-21b632117127", "correlation_id": "01a2aff3-88b0-7426-87d0-21b7d0b16cff", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:02.767515+00', '2026-12-26 01:25:02.826314+00', '2026-12-26 02:25:02.767515+00'),
	('01a2aff3-8a3a-7447-b720-86f20239128a', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'checkout', 'compensated', '8b55ff16-6c29-4a42-9518-042501df4747', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '{"lines": [{"sku": "POT-1", "name": "Teapot", "quantity": 2, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "52.90", "currency": "EUR"}, "cart_id": "8b55ff16-6c29-4a42-9518-042501df4747", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "8.45", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8a3a-7447-b720-86efcd6756ee", "correlation_id": "01a2aff3-8a3a-7447-b720-86f01a717a12", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[{"at": "2026-12-26T01:25:03.215575+00:00", "step": "cart_reopened", "event_id": "01a2aff3-8a64-75c1-a0f6-56dd9b8c4378"}]', '2026-12-26 01:25:03.161699+00', '2026-12-26 01:25:03.215575+00', '2026-12-26 02:25:03.161699+00'),
	('01a2aff3-8c68-71c9-b212-b6daa568d43a', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'checkout', 'started', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-8c68-71c9-b212-b6d77a512490', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "23929068-6b4b-40e3-af08-5f4cb57aa1eb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8c68-71c9-b212-b6d77a512490", "correlation_id": "01a2aff3-8c68-71c9-b212-b6d89b0935d9", "payment_method": "pm_card_chargeDeclined", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:03.719533+00', '2026-12-26 01:25:03.719533+00', '2026-12-26 02:25:03.719533+00'),
	('01a2aff3-8d2b-7167-93bd-cac5d9585bd5', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'checkout', 'started', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-8d2b-7167-93bd-cac2e414540a', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8d2b-7167-93bd-cac2e414540a", "correlation_id": "01a2aff3-8d2b-7167-93bd-cac3fea25d18", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:03.91308+00', '2026-12-26 01:25:03.91308+00', '2026-12-26 02:25:03.91308+00'),
	('01a2aff3-be86-7729-8ee4-934f5a4702d5', '01a2aff3-be86-7729-8ee4-934da9ab19cd', 'checkout', 'started', 'dab33657-0785-40b6-9726-0c8d41f1ef46', '01a2aff3-be86-7729-8ee4-934cf73af025', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "dab33657-0785-40b6-9726-0c8d41f1ef46", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-be86-7729-8ee4-934cf73af025", "correlation_id": "01a2aff3-be86-7729-8ee4-934da9ab19cd", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:16.550346+00', '2026-12-26 01:25:16.550346+00', '2026-12-26 02:25:16.550346+00'),
	('01a2aff3-bf0b-71ff-87a9-7cd5723c5fb8', '01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24', 'checkout', 'started', '1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '01a2aff3-bf0b-71ff-87a9-7cd206c2adbf', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "1dfb3d67-494a-4118-b58d-f7f7fc6699e5", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-bf0b-71ff-87a9-7cd206c2adbf", "correlation_id": "01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:16.681087+00', '2026-12-26 01:25:16.681087+00', '2026-12-26 02:25:16.681087+00'),
	('01a2aff3-bfbe-721d-8141-9d50461dbc00', '01a2aff3-bfbe-721d-8141-9d4e3e690d37', 'checkout', 'started', 'a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '01a2aff3-bfbe-721d-8141-9d4d538b5a47', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "a0f762ce-fe22-4ac9-ab0d-09428c3dc31b", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-bfbe-721d-8141-9d4d538b5a47", "correlation_id": "01a2aff3-bfbe-721d-8141-9d4e3e690d37", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-26 01:25:16.859794+00', '2026-12-26 01:25:16.859794+00', '2026-12-26 02:25:16.859794+00');
INSERT INTO cart.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:57.614452+00', 199),
	(2, 'carts', '331e46689d10f466ae47abde0fd670ede48515554d7aa4f3ebc2533ab39714eb', '2026-12-26 01:24:57.818802+00', 107),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:57.938661+00', 15),
	(4, 'reopened_carts', '16cdaa064d40e4dcb828c6a3a19e4db31f2e024f5f9e3be44b85cbbc9462681e', '2026-12-26 01:24:57.958496+00', 4),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-26 01:24:57.966509+00', 11),
	(6, 'hot_rows', '1a2ece5629f21ef4184863b6c40b619ffa967e57da7c632a698ea047e916153c', '2026-12-26 01:24:57.982514+00', 1),
	(7, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-26 01:24:58.027829+00', 8),
	(8, 'destinations', '50e861f8e71398e8f1ba48694bd006bda558a6cfee67d83cc2882c90c0b3c58c', '2026-12-26 01:24:58.046656+00', 24),
	(9, 'old_carts', 'b3005724da45a6e0e5dc47d6d7737f81db59e1c6c3b77540ce407cbbaf9d83c8', '2026-12-26 01:24:58.074533+00', 4);
INSERT INTO catalog.categories VALUES
	('01a2aff3-82b4-7351-a2a3-7be544516e01', 'Tea', 'Loose leaf', '2026-12-26 01:25:01.235971+00', '2026-12-26 01:25:01.235971+00', NULL);
INSERT INTO catalog.events VALUES
	('01a2aff3-82c6-771b-a180-47c566a039d3', '2026-12-26 01:25:01.243271+00', 'ProductCreated', 'product', '01a2aff3-82bd-73cf-912c-31e6775df4ba', '01a2aff3-82ba-775f-8148-5f0a03970013', 'products.events', 'product.created', '{"event_id":"01a2aff3-82c6-771b-a180-47c566a039d3","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","aggregate_version":1,"correlation_id":"01a2aff3-82ba-775f-8148-5f0a03970013","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.254216841Z","source":"products","payload":{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","sku":"TEA-1","name":"Grüner Tee","price":{"amount":"7.90","currency":"EUR"},"category_id":"01a2aff3-82b4-7351-a2a3-7be544516e01","image_url":null}}', NULL),
	('01a2aff3-82da-7129-9632-77e85e24b929', '2026-12-26 01:25:01.271243+00', 'ProductCreated', 'product', '01a2aff3-82d7-7702-a439-2e2db928b167', '01a2aff3-82d1-75de-ac94-6b27e382634f', 'products.events', 'product.created', '{"event_id":"01a2aff3-82da-7129-9632-77e85e24b929","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2aff3-82d7-7702-a439-2e2db928b167","aggregate_version":1,"correlation_id":"01a2aff3-82d1-75de-ac94-6b27e382634f","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.274923177Z","source":"products","payload":{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","sku":"POT-1","name":"Teapot","price":{"amount":"24.00","currency":"EUR"},"category_id":null,"image_url":null}}', NULL),
	('01a2aff3-849d-72c0-9167-2fb9a3313716', '2026-12-26 01:25:01.722543+00', 'StockReserved', 'order', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-849d-72c0-9167-2fb9a3313716","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":1,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-847c-74e5-b66f-00a0d37155ef","version":"1","timestamp":"2026-12-26T01:25:01.725382133Z","source":"products","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","reservation_id":"01a2aff3-849b-7111-8231-54bd1be12368","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":2},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":1}],"expires_at":"2026-12-26T02:25:01.722543Z"}}', NULL),
	('01a2aff3-85e4-7419-aed2-f65efd3119f2', '2026-12-26 01:25:02.051493+00', 'StockReserved', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-85e4-7419-aed2-f65efd3119f2","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":1,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85d8-7575-9115-bf2cbe55cf1d","version":"1","timestamp":"2026-12-26T01:25:02.052837145Z","source":"products","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","reservation_id":"01a2aff3-85e4-7419-aed2-f65d357d8a1a","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.051493Z"}}', NULL),
	('01a2aff3-86a3-7396-9955-89dc6289de1c', '2026-12-26 01:25:02.242593+00', 'StockReserved', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-86a3-7396-9955-89dc6289de1c","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":1,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-869b-750c-9046-839061ade5e9","version":"1","timestamp":"2026-12-26T01:25:02.243626959Z","source":"products","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","reservation_id":"01a2aff3-86a3-7396-9955-89db8e702f9e","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.242593Z"}}', NULL),
	('01a2aff3-876b-7266-b8e0-62cc6186dfd5', '2026-12-26 01:25:02.435744+00', 'StockReserved', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-876b-7266-b8e0-62cc6186dfd5","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":1,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8760-748a-a92f-188faba9c026","version":"1","timestamp":"2026-12-26T01:25:02.443205682Z","source":"products","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","reservation_id":"01a2aff3-8764-763b-a0be-4399dbf4b397","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.435744Z"}}', NULL),
	('01a2aff3-882a-760a-8fe9-7eafac833ab4', '2026-12-26 01:25:02.631618+00', 'StockReserved', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-882a-760a-8fe9-7eafac833ab4","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":1,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8824-76af-90b0-30e806e2b88f","version":"1","timestamp":"2026-12-26T01:25:02.634966875Z","source":"products","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","reservation_id":"01a2aff3-8828-71ff-bbdb-3ee7b863f7c9","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.631618Z"}}', NULL),
	('01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', '2026-12-26 01:25:02.779395+00', 'StockReserved', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-88bc-75ba-bc13-f9bc3ddb3138","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":1,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88b5-71db-83d1-45dda4d2d55b","version":"1","timestamp":"2026-12-26T01:25:02.780316045Z","source":"products","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","reservation_id":"01a2aff3-88bb-773b-a43c-aadeec6f9092","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.779395Z"}}', NULL),
	('01a2aff3-89bc-74e4-87dd-5220666560d9', '2026-12-26 01:25:03.03552+00', 'StockReleased', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'products.events', 'product.stock_released', '{"event_id":"01a2aff3-89bc-74e4-87dd-5220666560d9","event_type":"StockReleased","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-89b0-72fa-80ff-886e70d40bde","version":"1","timestamp":"2026-12-26T01:25:03.036562056Z","source":"products","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","reservation_id":"01a2aff3-8764-763b-a0be-4399dbf4b397","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}]}}', NULL),
	('01a2aff3-8a60-73cd-8542-a04dd550ffb1', '2026-12-26 01:25:03.186336+00', 'StockReservationFailed', 'order', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'products.events', 'product.stock_reservation_failed', '{"event_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","event_type":"StockReservationFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":1,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a44-727f-ac3b-ac0e0064e4cd","version":"1","timestamp":"2026-12-26T01:25:03.200852737Z","source":"products","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","refusal":"OUT_OF_STOCK","lines":[{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","refusal":"OUT_OF_STOCK"}]}}', NULL),
	('01a2aff3-8ca7-70f3-9e6e-ac20fed97b39', '2026-12-26 01:25:03.773974+00', 'StockReserved', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-8ca7-70f3-9e6e-ac20fed97b39","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":1,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983","version":"1","timestamp":"2026-12-26T01:25:03.783008336Z","source":"products","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","reservation_id":"01a2aff3-8ca2-7702-8562-cf40577a7322","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:03.773974Z"}}', NULL),
	('01a2aff3-8e57-7344-80c9-2fec57c819b0', '2026-12-26 01:25:04.194326+00', 'StockReserved', 'order', '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-8e57-7344-80c9-2fec57c819b0","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":1,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8d37-7473-872e-0b73a041a21a","version":"1","timestamp":"2026-12-26T01:25:04.215525503Z","source":"products","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","reservation_id":"01a2aff3-8e4d-768e-a9a0-7f88a031f33a","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:04.194326Z"}}', NULL);
INSERT INTO catalog.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-847c-74e5-b66f-00a0d37155ef', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:01.722543+00'),
	(2, '01a2aff3-84f4-7093-a647-33de6ce6b80f', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:01.8235+00'),
	(3, '01a2aff3-85d8-7575-9115-bf2cbe55cf1d', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.051493+00'),
	(4, '01a2aff3-8610-76fd-861b-fe19472b4062', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.10345+00'),
	(5, '01a2aff3-869b-750c-9046-839061ade5e9', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.242593+00'),
	(6, '01a2aff3-86cc-775e-ab6c-b318472d98e4', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.288254+00'),
	(7, '01a2aff3-8760-748a-a92f-188faba9c026', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.435744+00'),
	(8, '01a2aff3-8792-71dd-8bfb-7583362b0800', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.491582+00'),
	(9, '01a2aff3-8824-76af-90b0-30e806e2b88f', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.631618+00'),
	(10, '01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.68849+00'),
	(11, '01a2aff3-88b5-71db-83d1-45dda4d2d55b', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.779395+00'),
	(12, '01a2aff3-88e7-72dc-8630-97c72cd65eb3', 'products', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.826963+00'),
	(13, '01a2aff3-89b0-72fa-80ff-886e70d40bde', 'products', 'ReleaseRequested', '"applied"', '2026-12-26 01:25:03.03552+00'),
	(14, '01a2aff3-8a44-727f-ac3b-ac0e0064e4cd', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:03.186336+00'),
	(15, '01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:03.773974+00'),
	(16, '01a2aff3-8d37-7473-872e-0b73a041a21a', 'products', 'OrderPlaced', '"applied"', '2026-12-26 01:25:04.194326+00');
INSERT INTO catalog.inventory_history VALUES
	('01a2aff3-82c3-7142-8dbc-6bb44d7db9ba', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 50, 50, 'initial stock', '01a2aff3-807e-73c6-b0fc-2522289d5db2', '2026-12-26 01:25:01.243271+00'),
	('01a2aff3-82da-7129-9632-77e75fb1ba8e', '01a2aff3-82d7-7702-a439-2e2db928b167', 2, 2, 'initial stock', '01a2aff3-807e-73c6-b0fc-2522289d5db2', '2026-12-26 01:25:01.271243+00');
INSERT INTO catalog.inventory_reservations VALUES
	('01a2aff3-849d-72c0-9167-2fba740f3b2a', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 2, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-849b-7111-8231-54bd1be12368', 'committed', '2026-12-26 01:25:01.722543+00', '2026-12-26 02:25:01.722543+00', NULL),
	('01a2aff3-849d-72c0-9167-2fbb38dc938f', '01a2aff3-82d7-7702-a439-2e2db928b167', 1, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-849b-7111-8231-54bd1be12368', 'committed', '2026-12-26 01:25:01.722543+00', '2026-12-26 02:25:01.722543+00', NULL),
	('01a2aff3-85e4-7419-aed2-f65ffe98404c', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85e4-7419-aed2-f65d357d8a1a', 'committed', '2026-12-26 01:25:02.051493+00', '2026-12-26 02:25:02.051493+00', NULL),
	('01a2aff3-86a3-7396-9955-89ddc15375fe', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-86a3-7396-9955-89db8e702f9e', 'committed', '2026-12-26 01:25:02.242593+00', '2026-12-26 02:25:02.242593+00', NULL),
	('01a2aff3-882a-760a-8fe9-7eb06f29a44d', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8828-71ff-bbdb-3ee7b863f7c9', 'committed', '2026-12-26 01:25:02.631618+00', '2026-12-26 02:25:02.631618+00', NULL),
	('01a2aff3-88bc-75ba-bc13-f9bd71a070f3', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88bb-773b-a43c-aadeec6f9092', 'committed', '2026-12-26 01:25:02.779395+00', '2026-12-26 02:25:02.779395+00', NULL),
	('01a2aff3-876b-7266-b8e0-62cd2d8a9668', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8764-763b-a0be-4399dbf4b397', 'released', '2026-12-26 01:25:02.435744+00', '2026-12-26 02:25:02.435744+00', '2026-12-26 01:25:03.03552+00'),
	('01a2aff3-8ca7-70f3-9e6e-ac213e6a7433', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8ca2-7702-8562-cf40577a7322', 'held', '2026-12-26 01:25:03.773974+00', '2026-12-26 02:25:03.773974+00', NULL),
	('01a2aff3-8e57-7344-80c9-2fede11c12da', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8e4d-768e-a9a0-7f88a031f33a', 'held', '2026-12-26 01:25:04.194326+00', '2026-12-26 02:25:04.194326+00', NULL);
INSERT INTO catalog.order_holds VALUES
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '1cb4aa08-867b-4366-8900-589c0dc93022', '01a2aff3-849b-7111-8231-54bd1be12368', 'committed', NULL, '2026-12-26 02:25:01.722543+00', '2026-12-26 01:25:01.722543+00', '2026-12-26 01:25:01.8235+00'),
	('01a2aff3-85c6-7312-8f80-69130a7db355', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '01a2aff3-85e4-7419-aed2-f65d357d8a1a', 'committed', NULL, '2026-12-26 02:25:02.051493+00', '2026-12-26 01:25:02.051493+00', '2026-12-26 01:25:02.10345+00'),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '01a2aff3-86a3-7396-9955-89db8e702f9e', 'committed', NULL, '2026-12-26 02:25:02.242593+00', '2026-12-26 01:25:02.242593+00', '2026-12-26 01:25:02.288254+00'),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '6fef650d-89e8-45dc-8f58-499399ff5ef1', '01a2aff3-8828-71ff-bbdb-3ee7b863f7c9', 'committed', NULL, '2026-12-26 02:25:02.631618+00', '2026-12-26 01:25:02.631618+00', '2026-12-26 01:25:02.68849+00'),
	('01a2aff3-88b0-7426-87d0-21b632117127', 'ca70759a-32e2-499b-a271-2700312d1314', '01a2aff3-88bb-773b-a43c-aadeec6f9092', 'committed', NULL, '2026-12-26 02:25:02.779395+00', '2026-12-26 01:25:02.779395+00', '2026-12-26 01:25:02.826963+00'),
	('01a2aff3-8751-7511-a168-44aef3352256', '9b0b5010-f5cf-4208-ad79-6ade65c88793', '01a2aff3-8764-763b-a0be-4399dbf4b397', 'released', NULL, '2026-12-26 02:25:02.435744+00', '2026-12-26 01:25:02.435744+00', '2026-12-26 01:25:03.03552+00'),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '8b55ff16-6c29-4a42-9518-042501df4747', NULL, 'refused', '[{"name": "Teapot", "refusal": "OUT_OF_STOCK", "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167"}]', NULL, '2026-12-26 01:25:03.186336+00', '2026-12-26 01:25:03.186336+00'),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', '01a2aff3-8ca2-7702-8562-cf40577a7322', 'held', NULL, '2026-12-26 02:25:03.773974+00', '2026-12-26 01:25:03.773974+00', '2026-12-26 01:25:03.773974+00'),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '01a2aff3-8e4d-768e-a9a0-7f88a031f33a', 'held', NULL, '2026-12-26 02:25:04.194326+00', '2026-12-26 01:25:04.194326+00', '2026-12-26 01:25:04.194326+00');
INSERT INTO catalog.products VALUES
	('01a2aff3-82d7-7702-a439-2e2db928b167', 'Teapot', 'Holds 1 l', 'POT-1', 24.0000, 'EUR', NULL, 1, NULL, NULL, 1, '2026-12-26 01:25:01.271243+00', '2026-12-26 01:25:01.271243+00', NULL, '{}', NULL, DEFAULT),
	('01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', NULL, 'TEA-1', 7.9000, 'EUR', '01a2aff3-82b4-7351-a2a3-7be544516e01', 42, NULL, NULL, 1, '2026-12-26 01:25:01.243271+00', '2026-12-26 01:25:01.243271+00', NULL, '{}', 'Tea', DEFAULT);
INSERT INTO catalog.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:56.999557+00', 226),
	(2, 'catalogue', 'af5774d5c8770178c7ef02a5ad7f07ea5a337ca494bd37eb68733994e5d6302c', '2026-12-26 01:24:57.242759+00', 67),
	(3, 'stock', '10afd95ef7af63f4c950fb13f9d4a7585482936cecbc394587c74cea5d91eb9a', '2026-12-26 01:24:57.314591+00', 44),
	(4, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:57.362527+00', 18),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-26 01:24:57.386523+00', 13),
	(6, 'search', 'cc1ca5ce6364cec5671252d01c0b1e41a80a6fb0fa6b124ddef3846ba4b46a71', '2026-12-26 01:24:57.402535+00', 1),
	(7, 'galleries', 'cf42dd0f8bc52630b452001e7977270be84de0118ca93ae6a8c55cf82de56311', '2026-12-26 01:24:57.406481+00', 0),
	(8, 'uploads', '760bbe8053d82b579ca3d40320dd734167f6aa0f1abd9fa9d046866b6e6cc722', '2026-12-26 01:24:57.409101+00', 17),
	(9, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-26 01:24:57.44304+00', 11),
	(10, 'search_by_category', '9429a93b10fe4e0f0a26d20c0a40d4e872104e6d6958b83aadb21ce3b9351b2e', '2026-12-26 01:24:57.458589+00', 21),
	(11, 'hot_rows', '04cb8e737a6de0647799fe4d964a3cc15edb39d3f82eac2ed8c75f81c78c8141', '2026-12-26 01:24:57.503978+00', 1),
	(12, 'search_without_accents', '6abb9eeb0519f53ee22871294f3f2bf2d098b4234e51ffcd374e8ae0a1031ef4', '2026-12-26 01:24:57.546581+00', 29),
	(13, 'past_sales', 'ce32421063e103734c16438dd4304eb7d4da227f946fb1924e254931c4c23cb2', '2026-12-26 01:24:57.600529+00', 6);
INSERT INTO messaging.bindings VALUES
	('cart.events', 'cart.checkout_initiated', 1),
	('cart.events', 'cart.reopened', 1),
	('products.events', 'product.stock_reserved', 2),
	('products.events', 'product.stock_reservation_failed', 2),
	('products.events', 'product.stock_released', 2),
	('payments.events', 'payment.processed', 3),
	('payments.events', 'payment.failed', 3),
	('payments.events', 'payment.refunded', 3),
	('payments.events', 'payment.refund_returned', 3),
	('orders.events', 'order.placed', 4),
	('orders.events', 'order.confirmed', 4),
	('orders.events', 'order.release_requested', 4),
	('orders.events', 'order.deleted', 4),
	('orders.events', 'order.payment_requested', 5),
	('orders.events', 'order.refund_requested', 5),
	('products.events', 'product.created', 6),
	('products.events', 'product.updated', 6),
	('products.events', 'product.stock_reserved', 6),
	('products.events', 'product.stock_released', 6),
	('orders.events', 'order.confirmed', 7),
	('orders.events', 'order.reopen_requested', 7),
	('products.events', 'product.created', 8),
	('products.events', 'product.updated', 8),
	('products.events', 'product.stock_reserved', 8),
	('products.events', 'product.stock_reservation_failed', 8),
	('products.events', 'product.stock_released', 8),
	('cart.events', 'cart.item_added', 9),
	('cart.events', 'cart.changed', 9),
	('cart.events', 'cart.checkout_initiated', 9),
	('cart.events', 'cart.cleared', 9),
	('cart.events', 'cart.reopened', 9),
	('orders.events', 'order.placed', 10),
	('orders.events', 'order.payment_requested', 10),
	('orders.events', 'order.confirmed', 10),
	('orders.events', 'order.failed', 10),
	('orders.events', 'order.rolled_back', 10),
	('orders.events', 'order.cancelled', 10),
	('orders.events', 'order.refund_requested', 10),
	('orders.events', 'order.release_requested', 10),
	('orders.events', 'order.reopen_requested', 10),
	('orders.events', 'order.shipped', 10),
	('orders.events', 'order.delivered', 10),
	('orders.events', 'order.deleted', 10),
	('payments.events', 'payment.processed', 11),
	('payments.events', 'payment.failed', 11),
	('payments.events', 'payment.refunded', 11),
	('payments.events', 'payment.refund_returned', 11);
INSERT INTO messaging.messages OVERRIDING SYSTEM VALUE VALUES
	(10, 130, '01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":2,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8c68-71c9-b212-b6d963c9f26f","version":"1","timestamp":"2026-12-26T01:25:03.743390174Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.742574+00', NULL, 'OrderPlaced'),
	(10, 139, '01a2aff3-8d37-7473-872e-0b73a041a21a', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8d37-7473-872e-0b73a041a21a","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":2,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8d2b-7167-93bd-cac406a93e01","version":"1","timestamp":"2026-12-26T01:25:03.927264098Z","source":"orders","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.926372+00', NULL, 'OrderPlaced'),
	(9, 137, '01a2aff3-8d2b-7167-93bd-cac406a93e01', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8d2b-7167-93bd-cac406a93e01","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","aggregate_version":2,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.915475171Z","source":"cart","payload":{"cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.91308+00', NULL, 'CartCheckoutInitiated'),
	(9, 128, '01a2aff3-8c68-71c9-b212-b6d963c9f26f', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-8c68-71c9-b212-b6d963c9f26f","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","aggregate_version":2,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.720872597Z","source":"cart","payload":{"cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_chargeDeclined","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.719533+00', NULL, 'CartCheckoutInitiated'),
	(8, 133, '01a2aff3-8ca7-70f3-9e6e-ac20fed97b39', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-8ca7-70f3-9e6e-ac20fed97b39","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":1,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983","version":"1","timestamp":"2026-12-26T01:25:03.783008336Z","source":"products","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","reservation_id":"01a2aff3-8ca2-7702-8562-cf40577a7322","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:03.773974Z"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.773974+00', NULL, 'StockReserved'),
	(10, 135, '01a2aff3-8cb5-718c-93c3-c90f30e6253d', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8cb5-718c-93c3-c90f30e6253d","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":3,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8ca7-70f3-9e6e-ac20fed97b39","version":"1","timestamp":"2026-12-26T01:25:03.797233264Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_chargeDeclined","due_at":"2026-12-26T01:55:03.796627Z"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:03.796627+00', NULL, 'PaymentRequested'),
	(8, 142, '01a2aff3-8e57-7344-80c9-2fec57c819b0', 'products.events', 'product.stock_reserved', '{"event_id":"01a2aff3-8e57-7344-80c9-2fec57c819b0","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":1,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8d37-7473-872e-0b73a041a21a","version":"1","timestamp":"2026-12-26T01:25:04.215525503Z","source":"products","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","reservation_id":"01a2aff3-8e4d-768e-a9a0-7f88a031f33a","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:04.194326Z"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.194326+00', NULL, 'StockReserved'),
	(11, 144, '01a2aff3-8e73-7792-82c0-e9336d3294ef', 'payments.events', 'payment.failed', '{"event_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","event_type":"PaymentFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":1,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8cb5-718c-93c3-c90f30e6253d","version":"1","timestamp":"2026-12-26T01:25:04.243556145Z","source":"payments","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","payment_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.242544+00', NULL, 'PaymentFailed'),
	(5, 145, '01a2aff3-8fef-71b6-8e1e-8c990e80675e', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8fef-71b6-8e1e-8c990e80675e","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":3,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8e57-7344-80c9-2fec57c819b0","version":"1","timestamp":"2026-12-26T01:25:04.623892745Z","source":"orders","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:04.620487Z"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.620487+00', NULL, 'PaymentRequested'),
	(10, 146, '01a2aff3-8fef-71b6-8e1e-8c990e80675e', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8fef-71b6-8e1e-8c990e80675e","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":3,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8e57-7344-80c9-2fec57c819b0","version":"1","timestamp":"2026-12-26T01:25:04.623892745Z","source":"orders","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:04.620487Z"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.620487+00', NULL, 'PaymentRequested'),
	(10, 147, '01a2aff3-8ffa-7363-8b8e-da84d017729d', 'orders.events', 'order.failed', '{"event_id":"01a2aff3-8ffa-7363-8b8e-da84d017729d","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":4,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","version":"1","timestamp":"2026-12-26T01:25:04.634189237Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["FAILED"],"code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.624978+00', NULL, 'OrderFailed'),
	(4, 148, '01a2aff3-8ffa-7363-8b8e-da85a05ca901', 'orders.events', 'order.release_requested', '{"event_id":"01a2aff3-8ffa-7363-8b8e-da85a05ca901","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":4,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","version":"1","timestamp":"2026-12-26T01:25:04.634192113Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["FAILED"]}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.624978+00', NULL, 'ReleaseRequested'),
	(10, 149, '01a2aff3-8ffa-7363-8b8e-da85a05ca901', 'orders.events', 'order.release_requested', '{"event_id":"01a2aff3-8ffa-7363-8b8e-da85a05ca901","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":4,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","version":"1","timestamp":"2026-12-26T01:25:04.634192113Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["FAILED"]}}', 0, 0, NULL, NULL, '2026-12-26 01:25:04.624978+00', NULL, 'ReleaseRequested'),
	(5, 150, '01a2aff3-9181-7259-a857-5b9c58babc42', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9181-7259-a857-5b9c58babc42","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":5,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:05.025016744Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:05.018429+00', NULL, 'RefundRequested'),
	(10, 151, '01a2aff3-9181-7259-a857-5b9c58babc42', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9181-7259-a857-5b9c58babc42","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":5,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:05.025016744Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:05.018429+00', NULL, 'RefundRequested'),
	(5, 152, '01a2aff3-9922-77e2-948c-76b011787de5', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9922-77e2-948c-76b011787de5","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":6,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:06.978926921Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:06.975973+00', NULL, 'RefundRequested'),
	(10, 153, '01a2aff3-9922-77e2-948c-76b011787de5', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9922-77e2-948c-76b011787de5","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":6,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:06.978926921Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:06.975973+00', NULL, 'RefundRequested'),
	(5, 154, '01a2aff3-9d2b-719c-9656-3ed74d99c435', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9d2b-719c-9656-3ed74d99c435","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":7,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:08.011221206Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:08.010477+00', NULL, 'RefundRequested'),
	(10, 155, '01a2aff3-9d2b-719c-9656-3ed74d99c435', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9d2b-719c-9656-3ed74d99c435","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":7,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:08.011221206Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:08.010477+00', NULL, 'RefundRequested'),
	(5, 156, '01a2aff3-a123-704f-bd1d-b32743751af6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a123-704f-bd1d-b32743751af6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":8,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:09.027187184Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:09.026354+00', NULL, 'RefundRequested'),
	(10, 157, '01a2aff3-a123-704f-bd1d-b32743751af6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a123-704f-bd1d-b32743751af6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":8,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:09.027187184Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:09.026354+00', NULL, 'RefundRequested'),
	(5, 158, '01a2aff3-a51a-7798-92ff-b463c4741a4a', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a51a-7798-92ff-b463c4741a4a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":9,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:10.042810951Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:10.042189+00', NULL, 'RefundRequested'),
	(10, 159, '01a2aff3-a51a-7798-92ff-b463c4741a4a', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a51a-7798-92ff-b463c4741a4a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":9,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:10.042810951Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:10.042189+00', NULL, 'RefundRequested'),
	(5, 160, '01a2aff3-a918-7329-9938-96e32f8853ea', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a918-7329-9938-96e32f8853ea","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":10,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:11.064493053Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:11.062705+00', NULL, 'RefundRequested'),
	(10, 161, '01a2aff3-a918-7329-9938-96e32f8853ea', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a918-7329-9938-96e32f8853ea","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":10,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:11.064493053Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:11.062705+00', NULL, 'RefundRequested'),
	(5, 162, '01a2aff3-ad20-7680-ad82-b05d971ab121', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-ad20-7680-ad82-b05d971ab121","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":11,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:12.096367302Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:12.095642+00', NULL, 'RefundRequested'),
	(10, 163, '01a2aff3-ad20-7680-ad82-b05d971ab121', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-ad20-7680-ad82-b05d971ab121","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":11,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:12.096367302Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:12.095642+00', NULL, 'RefundRequested'),
	(5, 164, '01a2aff3-b115-7072-b9de-2c5dafd06ea8', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b115-7072-b9de-2c5dafd06ea8","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":12,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:13.109640828Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:13.108991+00', NULL, 'RefundRequested'),
	(10, 165, '01a2aff3-b115-7072-b9de-2c5dafd06ea8', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b115-7072-b9de-2c5dafd06ea8","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":12,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:13.109640828Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:13.108991+00', NULL, 'RefundRequested'),
	(5, 166, '01a2aff3-b507-768e-a0ca-f9d98ab77867', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b507-768e-a0ca-f9d98ab77867","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":13,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:14.119208904Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:14.118333+00', NULL, 'RefundRequested'),
	(10, 167, '01a2aff3-b507-768e-a0ca-f9d98ab77867', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b507-768e-a0ca-f9d98ab77867","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":13,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:14.119208904Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:14.118333+00', NULL, 'RefundRequested'),
	(5, 168, '01a2aff3-b8f7-76e3-8acb-4a1560413d3a', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b8f7-76e3-8acb-4a1560413d3a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":14,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:15.127130718Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:15.126314+00', NULL, 'RefundRequested'),
	(10, 169, '01a2aff3-b8f7-76e3-8acb-4a1560413d3a', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b8f7-76e3-8acb-4a1560413d3a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":14,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:15.127130718Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:15.126314+00', NULL, 'RefundRequested'),
	(5, 170, '01a2aff3-bdfd-73f4-87b2-0db60cd0334e', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-bdfd-73f4-87b2-0db60cd0334e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":5,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.413768602Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.410912+00', NULL, 'RefundRequested'),
	(10, 171, '01a2aff3-bdfd-73f4-87b2-0db60cd0334e', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-bdfd-73f4-87b2-0db60cd0334e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":5,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.413768602Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.410912+00', NULL, 'RefundRequested'),
	(9, 173, '01a2aff3-be86-7729-8ee4-934e57750c5e', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-be86-7729-8ee4-934e57750c5e","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","aggregate_version":2,"correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.550912466Z","source":"cart","payload":{"cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","order_id":"01a2aff3-be86-7729-8ee4-934cf73af025","correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.550346+00', NULL, 'CartCheckoutInitiated'),
	(4, 174, '01a2aff3-be96-754e-afaa-342a78ed1ea1', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-be96-754e-afaa-342a78ed1ea1","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-be86-7729-8ee4-934cf73af025","aggregate_version":2,"correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","causation_id":"01a2aff3-be86-7729-8ee4-934e57750c5e","version":"1","timestamp":"2026-12-26T01:25:16.566480480Z","source":"orders","payload":{"order_id":"01a2aff3-be86-7729-8ee4-934cf73af025","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.5577+00', NULL, 'OrderPlaced'),
	(10, 175, '01a2aff3-be96-754e-afaa-342a78ed1ea1', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-be96-754e-afaa-342a78ed1ea1","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-be86-7729-8ee4-934cf73af025","aggregate_version":2,"correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","causation_id":"01a2aff3-be86-7729-8ee4-934e57750c5e","version":"1","timestamp":"2026-12-26T01:25:16.566480480Z","source":"orders","payload":{"order_id":"01a2aff3-be86-7729-8ee4-934cf73af025","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.5577+00', NULL, 'OrderPlaced'),
	(1, 176, '01a2aff3-bf0b-71ff-87a9-7cd45e3be222', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-bf0b-71ff-87a9-7cd45e3be222","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","aggregate_version":2,"correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.683139162Z","source":"cart","payload":{"cart_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","order_id":"01a2aff3-bf0b-71ff-87a9-7cd206c2adbf","correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.681087+00', NULL, 'CartCheckoutInitiated'),
	(9, 177, '01a2aff3-bf0b-71ff-87a9-7cd45e3be222', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2aff3-bf0b-71ff-87a9-7cd45e3be222","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","aggregate_version":2,"correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.683139162Z","source":"cart","payload":{"cart_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","order_id":"01a2aff3-bf0b-71ff-87a9-7cd206c2adbf","correlation_id":"01a2aff3-bf0b-71ff-87a9-7cd3f7da4b24","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"2.04","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-26 01:25:16.681087+00', NULL, 'CartCheckoutInitiated');
INSERT INTO messaging.queues OVERRIDING SYSTEM VALUE VALUES
	(1, 'orders.cart.events.queue', 'orders', 'orders.cart.events.dlx', 'orders.cart.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(2, 'orders.products.events.queue', 'orders', 'orders.products.events.dlx', 'orders.products.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(3, 'orders.payments.events.queue', 'orders', 'orders.payments.events.dlx', 'orders.payments.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(4, 'products.orders.events.queue', 'products', 'products.orders.events.dlx', 'products.orders.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(5, 'payments.orders.events.queue', 'payments', 'payments.orders.events.dlx', 'payments.orders.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(6, 'cart.products.events.queue', 'cart', 'cart.products.events.dlx', 'cart.products.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(7, 'cart.orders.events.queue', 'cart', 'cart.orders.events.dlx', 'cart.orders.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(8, 'analytics.products.events.queue', 'analytics', 'analytics.products.events.dlx', 'analytics.products.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(9, 'analytics.cart.events.queue', 'analytics', 'analytics.cart.events.dlx', 'analytics.cart.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(10, 'analytics.orders.events.queue', 'analytics', 'analytics.orders.events.dlx', 'analytics.orders.events.dlq', false, '2026-12-26 01:24:59.99452+00'),
	(11, 'analytics.payments.events.queue', 'analytics', 'analytics.payments.events.dlx', 'analytics.payments.events.dlq', false, '2026-12-26 01:24:59.99452+00');
INSERT INTO messaging.schema_migrations VALUES
	(1, 'queues', 'd303a0bc41a796d944c894bb638a3686c752e38b279d0dba6a31a2569b5eef25', '2026-12-26 01:24:59.498647+00', 84),
	(2, 'dead_letters', '1bc357d9dc77a0c18a29e7907c277653ac90beecedfc5d82675b622a8bc64d3c', '2026-12-26 01:24:59.587025+00', 27),
	(3, 'traces', '792ab822b12787e3c2f2aa0bebb630e34f07290914da241e5f7dd13ed16417cd', '2026-12-26 01:24:59.634515+00', 2),
	(4, 'straight', '87fe42fb4c1c0dfd72d89a32bd69be02ad8b8ea30b45defaf6cafd8b23a13bf7', '2026-12-26 01:24:59.642689+00', 2),
	(5, 'ordered_scans', '7f4c259bb450d467abe453b2b33ad72d36b0711889176a49d95a9d15bcb0be30', '2026-12-26 01:24:59.650608+00', 0),
	(6, 'found_once', '812ebdb4cf009c678280923b06c48da1f118cb6ab09d8643f8f3673395b3fb18', '2026-12-26 01:24:59.654544+00', 0),
	(7, 'low_water', 'a88a53124c84fc47d9fbc702c4d665ffac6a468d404ac68422fd252cb94084d9', '2026-12-26 01:24:59.658263+00', 1),
	(8, 'forgotten_queues', '1fc60d66988b4d0b5e6911e412da9963d5f2f1e57b0ff6ac8b115d37a1156bd9', '2026-12-26 01:24:59.662526+00', 4),
	(9, 'postponed', 'd8793bbb62bc04e31f7de7cf8d7abe4248aa66a70d4c5c5a4e94bb5246f55b45', '2026-12-26 01:24:59.670552+00', 0),
	(10, 'few_messages', '0ff2b0ca245e7c12984c722693f1d5a5987a6a8bd70672606a781e2bc429778f', '2026-12-26 01:24:59.674541+00', 1);
INSERT INTO orders.compensation_log OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "statuses": ["CANCELLING"]}', 'completed', '2026-12-26 01:25:02.975451+00', '2026-12-26 01:25:03.023544+00'),
	(2, '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'ReleaseRequested', '{"cart_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "statuses": ["CANCELLING"]}', 'completed', '2026-12-26 01:25:03.023544+00', '2026-12-26 01:25:03.042578+00'),
	(3, '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'ReopenRequested', '{"cart_id": "8b55ff16-6c29-4a42-9518-042501df4747", "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8a3a-7447-b720-86efcd6756ee", "statuses": ["FAILED"]}', 'completed', '2026-12-26 01:25:03.203776+00', '2026-12-26 01:25:03.224421+00'),
	(4, '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'ReleaseRequested', '{"cart_id": "23929068-6b4b-40e3-af08-5f4cb57aa1eb", "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8c68-71c9-b212-b6d77a512490", "statuses": ["FAILED"]}', 'requested', '2026-12-26 01:25:04.624978+00', NULL),
	(5, '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8812-76d1-bbc3-62848641fb8e", "statuses": ["CANCELLING"]}', 'requested', '2026-12-26 01:25:05.018429+00', NULL),
	(15, '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-88b0-7426-87d0-21b632117127", "statuses": ["CANCELLING"]}', 'requested', '2026-12-26 01:25:16.410912+00', NULL);
INSERT INTO orders.events VALUES
	('01a2aff3-847c-74e5-b66f-00a0d37155ef', '2026-12-26 01:25:01.682346+00', 'OrderPlaced', 'order', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-847c-74e5-b66f-00a0d37155ef","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":2,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-8460-72e1-8189-43fe99d1876c","version":"1","timestamp":"2026-12-26T01:25:01.692947254Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2aff3-84b6-77ef-8f05-bba00a477db8', '2026-12-26 01:25:01.748274+00', 'PaymentRequested', 'order', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-84b6-77ef-8f05-bba00a477db8","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":3,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-849d-72c0-9167-2fb9a3313716","version":"1","timestamp":"2026-12-26T01:25:01.750117153Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"51.24","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:01.748274Z"}}', NULL),
	('01a2aff3-84f4-7093-a647-33de6ce6b80f', '2026-12-26 01:25:01.81141+00', 'OrderConfirmed', 'order', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-84f4-7093-a647-33de6ce6b80f","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":4,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-84dd-72cb-bfe5-774ae4d6f46e","version":"1","timestamp":"2026-12-26T01:25:01.812398024Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2aff3-85d8-7575-9115-bf2cbe55cf1d', '2026-12-26 01:25:02.035549+00', 'OrderPlaced', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-85d8-7575-9115-bf2cbe55cf1d","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":2,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85c6-7312-8f80-6915f46daea2","version":"1","timestamp":"2026-12-26T01:25:02.040142552Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-85e8-771c-a49b-5e087ccaf591', '2026-12-26 01:25:02.055159+00', 'PaymentRequested', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-85e8-771c-a49b-5e087ccaf591","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":3,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85e4-7419-aed2-f65efd3119f2","version":"1","timestamp":"2026-12-26T01:25:02.056154046Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.055159Z"}}', NULL),
	('01a2aff3-8610-76fd-861b-fe19472b4062', '2026-12-26 01:25:02.095206+00', 'OrderConfirmed', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-8610-76fd-861b-fe19472b4062","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":4,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-8606-769e-bf01-8d2c311c8ab2","version":"1","timestamp":"2026-12-26T01:25:02.096202203Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-869b-750c-9046-839061ade5e9', '2026-12-26 01:25:02.234332+00', 'OrderPlaced', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-869b-750c-9046-839061ade5e9","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":2,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-8688-77b3-896b-870d730a77a1","version":"1","timestamp":"2026-12-26T01:25:02.235598775Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-86ac-77d7-96d3-702777b59306', '2026-12-26 01:25:02.251635+00', 'PaymentRequested', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-86ac-77d7-96d3-702777b59306","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":3,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86a3-7396-9955-89dc6289de1c","version":"1","timestamp":"2026-12-26T01:25:02.252477984Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.251635Z"}}', NULL),
	('01a2aff3-89b0-72fa-80ff-886e70d40bde', '2026-12-26 01:25:03.023544+00', 'ReleaseRequested', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.release_requested', '{"event_id":"01a2aff3-89b0-72fa-80ff-886e70d40bde","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":6,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-89a7-7566-b90d-6f36c25e1cd9","version":"1","timestamp":"2026-12-26T01:25:03.024446999Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["CANCELLING"]}}', NULL),
	('01a2aff3-86cc-775e-ab6c-b318472d98e4', '2026-12-26 01:25:02.282392+00', 'OrderConfirmed', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-86cc-775e-ab6c-b318472d98e4","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":4,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86bf-730e-b14c-a3a525d9d75b","version":"1","timestamp":"2026-12-26T01:25:02.284009231Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8824-76af-90b0-30e806e2b88f', '2026-12-26 01:25:02.621633+00', 'OrderPlaced', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8824-76af-90b0-30e806e2b88f","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":2,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8812-76d1-bbc3-62863c89fdf3","version":"1","timestamp":"2026-12-26T01:25:02.628078836Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8831-7293-81fa-e9c285b83878', '2026-12-26 01:25:02.640155+00', 'PaymentRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8831-7293-81fa-e9c285b83878","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":3,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-882a-760a-8fe9-7eafac833ab4","version":"1","timestamp":"2026-12-26T01:25:02.641296148Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.640155Z"}}', NULL),
	('01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', '2026-12-26 01:25:02.679563+00', 'OrderConfirmed', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-8858-70dd-a9d2-dcc639f6a7ef","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":4,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8853-7027-9eca-e445478d260b","version":"1","timestamp":"2026-12-26T01:25:02.680929438Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8a44-727f-ac3b-ac0e0064e4cd', '2026-12-26 01:25:03.169836+00', 'OrderPlaced', 'order', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8a44-727f-ac3b-ac0e0064e4cd","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":2,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a3a-7447-b720-86f119d30f10","version":"1","timestamp":"2026-12-26T01:25:03.172463643Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"52.90","currency":"EUR"}}}', NULL),
	('01a2aff3-8a64-75c1-a0f6-56dc9115c4a3', '2026-12-26 01:25:03.203776+00', 'OrderFailed', 'order', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'orders.events', 'order.failed', '{"event_id":"01a2aff3-8a64-75c1-a0f6-56dc9115c4a3","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","version":"1","timestamp":"2026-12-26T01:25:03.204839302Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["FAILED"],"code":"OUT_OF_STOCK","reason":"Teapot: not enough in stock. Change your cart and try again."}}', NULL),
	('01a2aff3-8a64-75c1-a0f6-56dd9b8c4378', '2026-12-26 01:25:03.203776+00', 'ReopenRequested', 'order', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'orders.events', 'order.reopen_requested', '{"event_id":"01a2aff3-8a64-75c1-a0f6-56dd9b8c4378","event_type":"ReopenRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","version":"1","timestamp":"2026-12-26T01:25:03.204843219Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["FAILED"]}}', NULL),
	('01a2aff3-8a7b-7767-a977-efc6d4c987dd', '2026-12-26 01:25:03.224421+00', 'OrderRolledBack', 'order', '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'orders.events', 'order.rolled_back', '{"event_id":"01a2aff3-8a7b-7767-a977-efc6d4c987dd","event_type":"OrderRolledBack","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":4,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a71-7577-98eb-998756713b17","version":"1","timestamp":"2026-12-26T01:25:03.227041820Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["COMPENSATED"]}}', NULL),
	('01a2aff3-8d37-7473-872e-0b73a041a21a', '2026-12-26 01:25:03.926372+00', 'OrderPlaced', 'order', '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8d37-7473-872e-0b73a041a21a","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":2,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8d2b-7167-93bd-cac406a93e01","version":"1","timestamp":"2026-12-26T01:25:03.927264098Z","source":"orders","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8760-748a-a92f-188faba9c026', '2026-12-26 01:25:02.430682+00', 'OrderPlaced', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8760-748a-a92f-188faba9c026","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8751-7511-a168-44b074b0a5fb","version":"1","timestamp":"2026-12-26T01:25:02.432082923Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-877d-757f-8ab9-6721bc7f1dbf', '2026-12-26 01:25:02.455723+00', 'PaymentRequested', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-877d-757f-8ab9-6721bc7f1dbf","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":3,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-876b-7266-b8e0-62cc6186dfd5","version":"1","timestamp":"2026-12-26T01:25:02.461221820Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.455723Z"}}', NULL),
	('01a2aff3-8792-71dd-8bfb-7583362b0800', '2026-12-26 01:25:02.481428+00', 'OrderConfirmed', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-8792-71dd-8bfb-7583362b0800","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":4,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-878e-749b-8c04-82d6b1c9c36b","version":"1","timestamp":"2026-12-26T01:25:02.482496991Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-88b5-71db-83d1-45dda4d2d55b', '2026-12-26 01:25:02.771693+00', 'OrderPlaced', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-88b5-71db-83d1-45dda4d2d55b","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":2,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88b0-7426-87d0-21b84b556592","version":"1","timestamp":"2026-12-26T01:25:02.773967536Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-88c4-7587-9c0a-d7b08f67274d', '2026-12-26 01:25:02.787437+00', 'PaymentRequested', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-88c4-7587-9c0a-d7b08f67274d","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":3,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88bc-75ba-bc13-f9bc3ddb3138","version":"1","timestamp":"2026-12-26T01:25:02.788270651Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.787437Z"}}', NULL),
	('01a2aff3-88e7-72dc-8630-97c72cd65eb3', '2026-12-26 01:25:02.822888+00', 'OrderConfirmed', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'orders.events', 'order.confirmed', '{"event_id":"01a2aff3-88e7-72dc-8630-97c72cd65eb3","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":4,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88e3-770b-9600-caf9dcdb4e99","version":"1","timestamp":"2026-12-26T01:25:02.823895154Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-895d-77a0-a27c-23638d7a3078', '2026-12-26 01:25:02.939217+00', 'OrderShipped', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'orders.events', 'order.shipped', '{"event_id":"01a2aff3-895d-77a0-a27c-23638d7a3078","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":5,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.941653906Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["SHIPPED"],"tracking":{"carrier":"Example Post","number":"EX1"}}}', NULL),
	('01a2aff3-896d-76be-af3e-86f5ac13a3b7', '2026-12-26 01:25:02.955337+00', 'OrderShipped', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'orders.events', 'order.shipped', '{"event_id":"01a2aff3-896d-76be-af3e-86f5ac13a3b7","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":5,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.957131019Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["SHIPPED"],"tracking":{"carrier":"Example Post","number":"EX1"}}}', NULL),
	('01a2aff3-8977-7336-8faf-d199dc29fc97', '2026-12-26 01:25:02.964251+00', 'OrderDelivered', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'orders.events', 'order.delivered', '{"event_id":"01a2aff3-8977-7336-8faf-d199dc29fc97","event_type":"OrderDelivered","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":7,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.967140333Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["DELIVERED"]}}', NULL),
	('01a2aff3-8982-77ab-888a-2a582ef9df31', '2026-12-26 01:25:02.975451+00', 'RefundRequested', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-8982-77ab-888a-2a582ef9df31","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":5,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.978565689Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-89ce-77d8-af35-0bb11bae9342', '2026-12-26 01:25:03.042578+00', 'OrderCancelled', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'orders.events', 'order.cancelled', '{"event_id":"01a2aff3-89ce-77d8-af35-0bb11bae9342","event_type":"OrderCancelled","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":7,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-89bc-74e4-87dd-5220666560d9","version":"1","timestamp":"2026-12-26T01:25:03.054484889Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["CANCELLED"],"reason":"Ordered by mistake"}}', NULL),
	('01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983', '2026-12-26 01:25:03.742574+00', 'OrderPlaced', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":2,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8c68-71c9-b212-b6d963c9f26f","version":"1","timestamp":"2026-12-26T01:25:03.743390174Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8cb5-718c-93c3-c90f30e6253d', '2026-12-26 01:25:03.796627+00', 'PaymentRequested', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8cb5-718c-93c3-c90f30e6253d","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":3,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8ca7-70f3-9e6e-ac20fed97b39","version":"1","timestamp":"2026-12-26T01:25:03.797233264Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_chargeDeclined","due_at":"2026-12-26T01:55:03.796627Z"}}', NULL),
	('01a2aff3-8fef-71b6-8e1e-8c990e80675e', '2026-12-26 01:25:04.620487+00', 'PaymentRequested', 'order', '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'orders.events', 'order.payment_requested', '{"event_id":"01a2aff3-8fef-71b6-8e1e-8c990e80675e","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","aggregate_version":3,"correlation_id":"01a2aff3-8d2b-7167-93bd-cac3fea25d18","causation_id":"01a2aff3-8e57-7344-80c9-2fec57c819b0","version":"1","timestamp":"2026-12-26T01:25:04.623892745Z","source":"orders","payload":{"order_id":"01a2aff3-8d2b-7167-93bd-cac2e414540a","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:04.620487Z"}}', NULL),
	('01a2aff3-8ffa-7363-8b8e-da84d017729d', '2026-12-26 01:25:04.624978+00', 'OrderFailed', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'orders.events', 'order.failed', '{"event_id":"01a2aff3-8ffa-7363-8b8e-da84d017729d","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":4,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","version":"1","timestamp":"2026-12-26T01:25:04.634189237Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["FAILED"],"code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', NULL),
	('01a2aff3-8ffa-7363-8b8e-da85a05ca901', '2026-12-26 01:25:04.624978+00', 'ReleaseRequested', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'orders.events', 'order.release_requested', '{"event_id":"01a2aff3-8ffa-7363-8b8e-da85a05ca901","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":4,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","version":"1","timestamp":"2026-12-26T01:25:04.634192113Z","source":"orders","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","statuses":["FAILED"]}}', NULL),
	('01a2aff3-9181-7259-a857-5b9c58babc42', '2026-12-26 01:25:05.018429+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9181-7259-a857-5b9c58babc42","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":5,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:05.025016744Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-9922-77e2-948c-76b011787de5', '2026-12-26 01:25:06.975973+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9922-77e2-948c-76b011787de5","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":6,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:06.978926921Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-9d2b-719c-9656-3ed74d99c435', '2026-12-26 01:25:08.010477+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-9d2b-719c-9656-3ed74d99c435","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":7,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:08.011221206Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-a123-704f-bd1d-b32743751af6', '2026-12-26 01:25:09.026354+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a123-704f-bd1d-b32743751af6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":8,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:09.027187184Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-a51a-7798-92ff-b463c4741a4a', '2026-12-26 01:25:10.042189+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a51a-7798-92ff-b463c4741a4a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":9,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:10.042810951Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-a918-7329-9938-96e32f8853ea', '2026-12-26 01:25:11.062705+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-a918-7329-9938-96e32f8853ea","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":10,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:11.064493053Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-ad20-7680-ad82-b05d971ab121', '2026-12-26 01:25:12.095642+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-ad20-7680-ad82-b05d971ab121","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":11,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:12.096367302Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-b115-7072-b9de-2c5dafd06ea8', '2026-12-26 01:25:13.108991+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b115-7072-b9de-2c5dafd06ea8","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":12,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:13.109640828Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-b8f7-76e3-8acb-4a1560413d3a', '2026-12-26 01:25:15.126314+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b8f7-76e3-8acb-4a1560413d3a","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":14,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:15.127130718Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-b507-768e-a0ca-f9d98ab77867', '2026-12-26 01:25:14.118333+00', 'RefundRequested', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-b507-768e-a0ca-f9d98ab77867","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":13,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:14.119208904Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-bdfd-73f4-87b2-0db60cd0334e', '2026-12-26 01:25:16.410912+00', 'RefundRequested', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'orders.events', 'order.refund_requested', '{"event_id":"01a2aff3-bdfd-73f4-87b2-0db60cd0334e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":5,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:16.413768602Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2aff3-be96-754e-afaa-342a78ed1ea1', '2026-12-26 01:25:16.5577+00', 'OrderPlaced', 'order', '01a2aff3-be86-7729-8ee4-934cf73af025', '01a2aff3-be86-7729-8ee4-934da9ab19cd', 'orders.events', 'order.placed', '{"event_id":"01a2aff3-be96-754e-afaa-342a78ed1ea1","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-be86-7729-8ee4-934cf73af025","aggregate_version":2,"correlation_id":"01a2aff3-be86-7729-8ee4-934da9ab19cd","causation_id":"01a2aff3-be86-7729-8ee4-934e57750c5e","version":"1","timestamp":"2026-12-26T01:25:16.566480480Z","source":"orders","payload":{"order_id":"01a2aff3-be86-7729-8ee4-934cf73af025","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL);
INSERT INTO orders.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-8460-72e1-8189-43fe99d1876c', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:01.682346+00'),
	(2, '01a2aff3-849d-72c0-9167-2fb9a3313716', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:01.748274+00'),
	(3, '01a2aff3-84dd-72cb-bfe5-774ae4d6f46e', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:01.81141+00'),
	(4, '01a2aff3-85c6-7312-8f80-6915f46daea2', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.035549+00'),
	(5, '01a2aff3-85e4-7419-aed2-f65efd3119f2', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:02.055159+00'),
	(6, '01a2aff3-8606-769e-bf01-8d2c311c8ab2', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.095206+00'),
	(7, '01a2aff3-8688-77b3-896b-870d730a77a1', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.234332+00'),
	(8, '01a2aff3-86a3-7396-9955-89dc6289de1c', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:02.251635+00'),
	(9, '01a2aff3-86bf-730e-b14c-a3a525d9d75b', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.282392+00'),
	(10, '01a2aff3-8751-7511-a168-44b074b0a5fb', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.430682+00'),
	(11, '01a2aff3-876b-7266-b8e0-62cc6186dfd5', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:02.455723+00'),
	(12, '01a2aff3-878e-749b-8c04-82d6b1c9c36b', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.481428+00'),
	(13, '01a2aff3-8812-76d1-bbc3-62863c89fdf3', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.621633+00'),
	(14, '01a2aff3-882a-760a-8fe9-7eafac833ab4', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:02.640155+00'),
	(15, '01a2aff3-8853-7027-9eca-e445478d260b', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.679563+00'),
	(16, '01a2aff3-88b0-7426-87d0-21b84b556592', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.771693+00'),
	(17, '01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:02.787437+00'),
	(18, '01a2aff3-88e3-770b-9600-caf9dcdb4e99', 'orders', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.822888+00'),
	(19, '01a2aff3-89a7-7566-b90d-6f36c25e1cd9', 'orders', 'PaymentRefunded', '"applied"', '2026-12-26 01:25:03.023544+00'),
	(20, '01a2aff3-89bc-74e4-87dd-5220666560d9', 'orders', 'StockReleased', '"applied"', '2026-12-26 01:25:03.042578+00'),
	(21, '01a2aff3-8a3a-7447-b720-86f119d30f10', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:03.169836+00'),
	(22, '01a2aff3-8a60-73cd-8542-a04dd550ffb1', 'orders', 'StockReservationFailed', '"applied"', '2026-12-26 01:25:03.203776+00'),
	(23, '01a2aff3-8a71-7577-98eb-998756713b17', 'orders', 'CartReopened', '"applied"', '2026-12-26 01:25:03.224421+00'),
	(24, '01a2aff3-8c68-71c9-b212-b6d963c9f26f', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:03.742574+00'),
	(25, '01a2aff3-8ca7-70f3-9e6e-ac20fed97b39', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:03.796627+00'),
	(26, '01a2aff3-8d2b-7167-93bd-cac406a93e01', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:03.926372+00'),
	(27, '01a2aff3-8e57-7344-80c9-2fec57c819b0', 'orders', 'StockReserved', '"applied"', '2026-12-26 01:25:04.620487+00'),
	(28, '01a2aff3-8e73-7792-82c0-e9336d3294ef', 'orders', 'PaymentFailed', '"applied"', '2026-12-26 01:25:04.624978+00'),
	(29, '01a2aff3-be86-7729-8ee4-934e57750c5e', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:16.5577+00');
INSERT INTO orders.inventory_reservations OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 2, '01a2aff3-849b-7111-8231-54bd1be12368', 'committed', '2026-12-26 01:25:01.748274+00', '2026-12-26 02:25:01.722543+00', NULL, '2026-12-26 01:25:01.81141+00'),
	(2, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82d7-7702-a439-2e2db928b167', 1, '01a2aff3-849b-7111-8231-54bd1be12368', 'committed', '2026-12-26 01:25:01.748274+00', '2026-12-26 02:25:01.722543+00', NULL, '2026-12-26 01:25:01.81141+00'),
	(3, '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-85e4-7419-aed2-f65d357d8a1a', 'committed', '2026-12-26 01:25:02.055159+00', '2026-12-26 02:25:02.051493+00', NULL, '2026-12-26 01:25:02.095206+00'),
	(4, '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-86a3-7396-9955-89db8e702f9e', 'committed', '2026-12-26 01:25:02.251635+00', '2026-12-26 02:25:02.242593+00', NULL, '2026-12-26 01:25:02.282392+00'),
	(6, '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8828-71ff-bbdb-3ee7b863f7c9', 'committed', '2026-12-26 01:25:02.640155+00', '2026-12-26 02:25:02.631618+00', NULL, '2026-12-26 01:25:02.679563+00'),
	(7, '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-88bb-773b-a43c-aadeec6f9092', 'committed', '2026-12-26 01:25:02.787437+00', '2026-12-26 02:25:02.779395+00', NULL, '2026-12-26 01:25:02.822888+00'),
	(5, '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8764-763b-a0be-4399dbf4b397', 'released', '2026-12-26 01:25:02.455723+00', '2026-12-26 02:25:02.435744+00', '2026-12-26 01:25:03.042578+00', '2026-12-26 01:25:02.481428+00'),
	(8, '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8ca2-7702-8562-cf40577a7322', 'held', '2026-12-26 01:25:03.796627+00', '2026-12-26 02:25:03.773974+00', NULL, NULL),
	(9, '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 1, '01a2aff3-8e4d-768e-a9a0-7f88a031f33a', 'held', '2026-12-26 01:25:04.620487+00', '2026-12-26 02:25:04.194326+00', NULL, NULL);
INSERT INTO orders.operator_acts VALUES
	('01a2aff3-8960-7329-b05b-ebafd8ca3346', '2026-12-26 01:25:02.939217+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.ship', '01a2aff3-85c6-7312-8f80-69130a7db355', NULL, NULL, NULL, NULL, 'done', '01a2aff3-85c6-7312-8f80-6914af63c6db'),
	('01a2aff3-896f-7319-a179-5f213b32197e', '2026-12-26 01:25:02.955337+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.ship', '01a2aff3-8688-77b3-896b-870bbe76c9bd', NULL, NULL, NULL, NULL, 'done', '01a2aff3-8688-77b3-896b-870c2fb15f92'),
	('01a2aff3-897b-745d-b3f7-7110ec188b56', '2026-12-26 01:25:02.964251+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.deliver', '01a2aff3-8688-77b3-896b-870bbe76c9bd', NULL, NULL, NULL, NULL, 'done', '01a2aff3-8688-77b3-896b-870c2fb15f92'),
	('01a2aff3-898a-74ee-8bac-f3f698191dc6', '2026-12-26 01:25:02.975451+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.cancel', '01a2aff3-8751-7511-a168-44aef3352256', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2aff3-8751-7511-a168-44af9f5b1f32'),
	('01a2aff3-918e-70c4-8d94-fec870978c36', '2026-12-26 01:25:05.018429+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.cancel', '01a2aff3-8812-76d1-bbc3-62848641fb8e', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2aff3-8812-76d1-bbc3-62856ca4b5af'),
	('01a2aff3-be04-7662-bf6b-12e732d39e92', '2026-12-26 01:25:16.410912+00', 'user:01a2aff3-807e-73c6-b0fc-2522289d5db2', 'order.cancel', '01a2aff3-88b0-7426-87d0-21b632117127', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2aff3-88b0-7426-87d0-21b7d0b16cff');
INSERT INTO orders.order_items OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 2, 7.9000, 'EUR', '2026-12-26 01:25:01.67848+00', 'TEA-1'),
	(2, '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82d7-7702-a439-2e2db928b167', 'Teapot', 1, 24.0000, 'EUR', '2026-12-26 01:25:01.67848+00', 'POT-1'),
	(3, '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.032594+00', 'TEA-1'),
	(4, '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.223177+00', 'TEA-1'),
	(5, '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.42552+00', 'TEA-1'),
	(6, '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.620422+00', 'TEA-1'),
	(7, '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:02.770995+00', 'TEA-1'),
	(8, '01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-82d7-7702-a439-2e2db928b167', 'Teapot', 2, 24.0000, 'EUR', '2026-12-26 01:25:03.167475+00', 'POT-1'),
	(9, '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.731891+00', 'TEA-1'),
	(10, '01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:03.923425+00', 'TEA-1'),
	(11, '01a2aff3-be86-7729-8ee4-934cf73af025', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-26 01:25:16.556406+00', 'TEA-1');
INSERT INTO orders.orders VALUES
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82a8-7699-b8fe-69ff796f1605', '1cb4aa08-867b-4366-8900-589c0dc93022', 'EUR', 39.8000, 9.0000, 2.4400, 51.2400, 'CONFIRMED', 4, '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "US"}', NULL, NULL, NULL, '2026-12-26 01:25:01.67848+00', '2026-12-26 01:25:01.81141+00', NULL, NULL, NULL, 0.0000),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'SHIPPED', 6, '01a2aff3-85c6-7312-8f80-6914af63c6db', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-26 01:25:02.032594+00', '2026-12-26 01:25:02.939217+00', '2026-12-26 01:25:02.939217+00', NULL, NULL, 2.0400),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-816c-777c-bcd6-0f72eec379dd', '8b55ff16-6c29-4a42-9518-042501df4747', 'EUR', 48.0000, 4.9000, 0.0000, 52.9000, 'COMPENSATED', 4, '01a2aff3-8a3a-7447-b720-86f01a717a12', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', 'OUT_OF_STOCK', 'Teapot: not enough in stock. Change your cart and try again.', NULL, '2026-12-26 01:25:03.167475+00', '2026-12-26 01:25:03.224421+00', NULL, NULL, NULL, 8.4500),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'DELIVERED', 7, '01a2aff3-8688-77b3-896b-870c2fb15f92', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-26 01:25:02.223177+00', '2026-12-26 01:25:02.964251+00', '2026-12-26 01:25:02.955337+00', '2026-12-26 01:25:02.964251+00', NULL, 2.0400),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-80e8-7434-a31b-3416c4a79f22', '9b0b5010-f5cf-4208-ad79-6ade65c88793', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLED', 7, '01a2aff3-8751-7511-a168-44af9f5b1f32', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-26 01:25:02.42552+00', '2026-12-26 01:25:03.042578+00', NULL, NULL, '2026-12-26 01:25:03.042578+00', 2.0400),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'INVENTORY_RESERVED', 3, '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-26 01:25:03.923425+00', '2026-12-26 01:25:04.620487+00', NULL, NULL, NULL, 2.0400),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-816c-777c-bcd6-0f72eec379dd', '23929068-6b4b-40e3-af08-5f4cb57aa1eb', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'FAILED', 4, '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'pm_card_chargeDeclined', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', 'PAYMENT_DECLINED', 'Your card was declined. Please use another card or payment method.', NULL, '2026-12-26 01:25:03.731891+00', '2026-12-26 01:25:04.624978+00', NULL, NULL, NULL, 2.0400),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-80e8-7434-a31b-3416c4a79f22', '6fef650d-89e8-45dc-8f58-499399ff5ef1', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLING', 15, '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-26 01:25:02.620422+00', '2026-12-26 01:25:16.132098+00', NULL, NULL, NULL, 2.0400),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ca70759a-32e2-499b-a271-2700312d1314', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLING', 5, '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-26 01:25:02.770995+00', '2026-12-26 01:25:16.410912+00', NULL, NULL, NULL, 2.0400),
	('01a2aff3-be86-7729-8ee4-934cf73af025', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 'dab33657-0785-40b6-9726-0c8d41f1ef46', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CART_VALIDATED', 2, '01a2aff3-be86-7729-8ee4-934da9ab19cd', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-26 01:25:16.556406+00', '2026-12-26 01:25:16.5577+00', NULL, NULL, NULL, 2.0400);
INSERT INTO orders.parcels VALUES
	('01a2aff3-85c6-7312-8f80-69130a7db355', '{"number": "EX1", "carrier": "Example Post"}'),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '{"number": "EX1", "carrier": "Example Post"}');
INSERT INTO orders.saga_states VALUES
	('01a2aff3-846a-72e4-9f32-8f6ae4735acd', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'checkout', 'CONFIRMED', NULL, '01a2aff3-8460-72e1-8189-43fc64270fa6', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 2, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}, {"sku": "POT-1", "name": "Teapot", "quantity": 1, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "cart_id": "1cb4aa08-867b-4366-8900-589c0dc93022", "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "user_id": "01a2aff3-82a8-7699-b8fe-69ff796f1605", "order_id": "01a2aff3-8460-72e1-8189-43fc64270fa6", "correlation_id": "01a2aff3-8460-72e1-8189-43fd7c5f38db", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "US"}}', '{}', 0, '2026-12-26 01:25:01.67848+00', '2026-12-26 01:25:01.81141+00', NULL),
	('01a2aff3-85cf-777c-9c22-012fac15df88', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'checkout', 'SHIPPED', NULL, '01a2aff3-85c6-7312-8f80-69130a7db355', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c02bc5c2-a9c8-40f9-8bee-5f3d553139c1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-85c6-7312-8f80-69130a7db355", "correlation_id": "01a2aff3-85c6-7312-8f80-6914af63c6db", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:02.032594+00', '2026-12-26 01:25:02.939217+00', NULL),
	('01a2aff3-881c-7727-84c8-d4dc131cd2e2', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'checkout', 'STUCK', 'CANCELLATION', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "6fef650d-89e8-45dc-8f58-499399ff5ef1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8812-76d1-bbc3-62848641fb8e", "correlation_id": "01a2aff3-8812-76d1-bbc3-62856ca4b5af", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{REFUND,RELEASE}', 10, '2026-12-26 01:25:02.620422+00', '2026-12-26 01:25:16.132098+00', NULL),
	('01a2aff3-868f-741b-a842-6877e338c0da', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'checkout', 'DELIVERED', NULL, '01a2aff3-8688-77b3-896b-870bbe76c9bd', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8688-77b3-896b-870bbe76c9bd", "correlation_id": "01a2aff3-8688-77b3-896b-870c2fb15f92", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:02.223177+00', '2026-12-26 01:25:02.964251+00', NULL),
	('01a2aff3-8759-7767-ab9c-d77c9922e9a9', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'checkout', 'CANCELLED', NULL, '01a2aff3-8751-7511-a168-44aef3352256', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "correlation_id": "01a2aff3-8751-7511-a168-44af9f5b1f32", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:02.42552+00', '2026-12-26 01:25:03.042578+00', NULL),
	('01a2aff3-8c73-707d-ba5d-2f441be940f5', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'checkout', 'FAILED', 'FAILURE', '01a2aff3-8c68-71c9-b212-b6d77a512490', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "23929068-6b4b-40e3-af08-5f4cb57aa1eb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8c68-71c9-b212-b6d77a512490", "correlation_id": "01a2aff3-8c68-71c9-b212-b6d89b0935d9", "payment_method": "pm_card_chargeDeclined", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{RELEASE,REOPEN}', 1, '2026-12-26 01:25:03.731891+00', '2026-12-26 01:25:04.624978+00', '2026-12-26 01:30:04.624978+00'),
	('01a2aff3-88b2-76e1-b892-ac784b6d9e46', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'checkout', 'CANCELLING', 'CANCELLATION', '01a2aff3-88b0-7426-87d0-21b632117127', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "ca70759a-32e2-499b-a271-2700312d1314", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-88b0-7426-87d0-21b632117127", "correlation_id": "01a2aff3-88b0-7426-87d0-21b7d0b16cff", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{REFUND,RELEASE}', 1, '2026-12-26 01:25:02.770995+00', '2026-12-26 01:25:16.410912+00', '2026-12-26 01:30:16.410912+00'),
	('01a2aff3-8a3f-7256-936d-bf87b3de8228', '01a2aff3-8a3a-7447-b720-86f01a717a12', 'checkout', 'COMPENSATED', NULL, '01a2aff3-8a3a-7447-b720-86efcd6756ee', '{"lines": [{"sku": "POT-1", "name": "Teapot", "quantity": 2, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "52.90", "currency": "EUR"}, "cart_id": "8b55ff16-6c29-4a42-9518-042501df4747", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "8.45", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8a3a-7447-b720-86efcd6756ee", "correlation_id": "01a2aff3-8a3a-7447-b720-86f01a717a12", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:03.167475+00', '2026-12-26 01:25:03.224421+00', NULL),
	('01a2aff3-8d33-7584-a215-703a2e720142', '01a2aff3-8d2b-7167-93bd-cac3fea25d18', 'checkout', 'INVENTORY_RESERVED', NULL, '01a2aff3-8d2b-7167-93bd-cac2e414540a', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8d2b-7167-93bd-cac2e414540a", "correlation_id": "01a2aff3-8d2b-7167-93bd-cac3fea25d18", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:03.923425+00', '2026-12-26 01:25:04.620487+00', '2026-12-26 01:55:04.620487+00'),
	('01a2aff3-be8b-72bc-a9be-be5a3b6c4372', '01a2aff3-be86-7729-8ee4-934da9ab19cd', 'checkout', 'CART_VALIDATED', NULL, '01a2aff3-be86-7729-8ee4-934cf73af025', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "dab33657-0785-40b6-9726-0c8d41f1ef46", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-be86-7729-8ee4-934cf73af025", "correlation_id": "01a2aff3-be86-7729-8ee4-934da9ab19cd", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-26 01:25:16.556406+00', '2026-12-26 01:25:16.5577+00', '2026-12-26 01:40:16.5577+00');
INSERT INTO orders.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:58.534527+00', 207),
	(2, 'orders', '2a02ff5cbb2d3ddcd2aac096b5c08a4063a901618ac6451e5b808d5803f26521', '2026-12-26 01:24:58.746777+00', 120),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:58.874724+00', 19),
	(4, 'timeline_order', '6115d5f0ed2d60584933c1d8ba771f1ffa922d3662454310ffc7afe2f6e225f9', '2026-12-26 01:24:58.898492+00', 7),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-26 01:24:58.918607+00', 15),
	(6, 'search', '970ade7d3028362593a1a3fed13f2aa3903738e42128ffa7cf0a23de94dd79c4', '2026-12-26 01:24:58.938497+00', 1),
	(7, 'hot_rows', '659052e615cb4f63d9dc7b995a854dc84544700f00e295f7cf40d6f2944bc963', '2026-12-26 01:24:58.942413+00', 9),
	(8, 'undone', 'd138b09b8b3e8d48f4f0073b5d0ee02b58dc20e5d5d804ea7d52610d6e805c77', '2026-12-26 01:24:59.007122+00', 3),
	(9, 'acts_of_sagas', 'e80d2c2e3e70db6a49b7824d4b401e4786dbb39be4b898ab727ecbb6b1195401', '2026-12-26 01:24:59.014182+00', 6),
	(10, 'acts_on_orders', '989bbad3c611bbc1bca771c7f8ecaf9b9eefaf673490f6084689994f00dde52a', '2026-12-26 01:24:59.022499+00', 0),
	(11, 'one_correlation', '769a1dd3d3087f274769b6ca27c501564bb738def07d08fe2524271648d613b8', '2026-12-26 01:24:59.030613+00', 3),
	(12, 'lists_of_states', '9e2c5c85ff654f541df16d3acd581a8fd3acde7378daf6a4604570377c59c290', '2026-12-26 01:24:59.042725+00', 4),
	(13, 'corrected_addresses', '9ba876539c3c0909947c1fa7b25e6db79a20d5ad6662bb1a8271cc2bd78aeb62', '2026-12-26 01:24:59.057269+00', 1),
	(14, 'tracking', 'd3ac680119bc5891299fdca05469d30a1476522f20812fbe44f2ebcf8164121d', '2026-12-26 01:24:59.060094+00', 7),
	(15, 'skus', '777e6f416e9cdbddcf4e7be0b2f92a12c4b5d5c01d785a49e58d19690cd80260', '2026-12-26 01:24:59.070624+00', 0),
	(16, 'included_tax', '4330a1646c8ffb8dfc419ed8ead0a7746c5f844706f329105cfd5e6115bb06e3', '2026-12-26 01:24:59.073815+00', 1),
	(17, 'mails', 'd1576f9030c7f29880441695c6aec570b23a208bcfa98310140722810797f75b', '2026-12-26 01:24:59.082592+00', 23);
INSERT INTO orders.timeline OVERRIDING SYSTEM VALUE VALUES
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fe99d1876c', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:01.664045+00', 1),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-847c-74e5-b66f-00a0d37155ef', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:01.692947+00', 2),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-849d-72c0-9167-2fb9a3313716', 'StockReserved', 'products', NULL, '2026-12-26 01:25:01.725382+00', 3),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-84b6-77ef-8f05-bba00a477db8', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:01.750117+00', 4),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-84dd-72cb-bfe5-774ae4d6f46e', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:01.789988+00', 5),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-84f4-7093-a647-33de6ce6b80f', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:01.812398+00', 6),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6915f46daea2', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:02.022444+00', 7),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85d8-7575-9115-bf2cbe55cf1d', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:02.040142+00', 8),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85e4-7419-aed2-f65efd3119f2', 'StockReserved', 'products', NULL, '2026-12-26 01:25:02.052837+00', 9),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85e8-771c-a49b-5e087ccaf591', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:02.056154+00', 10),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-8606-769e-bf01-8d2c311c8ab2', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:02.086911+00', 11),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-8610-76fd-861b-fe19472b4062', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:02.096202+00', 12),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870d730a77a1', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:02.216666+00', 13),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-869b-750c-9046-839061ade5e9', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:02.235598+00', 14),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-86a3-7396-9955-89dc6289de1c', 'StockReserved', 'products', NULL, '2026-12-26 01:25:02.243626+00', 15),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-86ac-77d7-96d3-702777b59306', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:02.252477+00', 16),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-86bf-730e-b14c-a3a525d9d75b', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:02.271045+00', 17),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-86cc-775e-ab6c-b318472d98e4', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:02.284009+00', 18),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44b074b0a5fb', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:02.4178+00', 19),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8760-748a-a92f-188faba9c026', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:02.432082+00', 20),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-876b-7266-b8e0-62cc6186dfd5', 'StockReserved', 'products', NULL, '2026-12-26 01:25:02.443205+00', 21),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-877d-757f-8ab9-6721bc7f1dbf', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:02.461221+00', 22),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-878e-749b-8c04-82d6b1c9c36b', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:02.478899+00', 23),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8792-71dd-8bfb-7583362b0800', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:02.482496+00', 24),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62863c89fdf3', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:02.610991+00', 25),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8824-76af-90b0-30e806e2b88f', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:02.628078+00', 26),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-882a-760a-8fe9-7eafac833ab4', 'StockReserved', 'products', NULL, '2026-12-26 01:25:02.634966+00', 27),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8831-7293-81fa-e9c285b83878', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:02.641296+00', 28),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8853-7027-9eca-e445478d260b', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:02.675393+00', 29),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:02.680929+00', 30),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b84b556592', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:02.768107+00', 31),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b5-71db-83d1-45dda4d2d55b', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:02.773967+00', 32),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', 'StockReserved', 'products', NULL, '2026-12-26 01:25:02.780316+00', 33),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88c4-7587-9c0a-d7b08f67274d', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:02.78827+00', 34),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88e3-770b-9600-caf9dcdb4e99', 'PaymentProcessed', 'payments', NULL, '2026-12-26 01:25:02.819009+00', 35),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88e7-72dc-8630-97c72cd65eb3', 'OrderConfirmed', 'orders', NULL, '2026-12-26 01:25:02.823895+00', 36),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-895d-77a0-a27c-23638d7a3078', 'OrderShipped', 'orders', NULL, '2026-12-26 01:25:02.941653+00', 37),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-896d-76be-af3e-86f5ac13a3b7', 'OrderShipped', 'orders', NULL, '2026-12-26 01:25:02.957131+00', 38),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8977-7336-8faf-d199dc29fc97', 'OrderDelivered', 'orders', NULL, '2026-12-26 01:25:02.96714+00', 39),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8982-77ab-888a-2a582ef9df31', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:02.978565+00', 40),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-89a7-7566-b90d-6f36c25e1cd9', 'PaymentRefunded', 'payments', NULL, '2026-12-26 01:25:03.015852+00', 41),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-89b0-72fa-80ff-886e70d40bde', 'ReleaseRequested', 'orders', NULL, '2026-12-26 01:25:03.024446+00', 42),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-89bc-74e4-87dd-5220666560d9', 'StockReleased', 'products', NULL, '2026-12-26 01:25:03.036562+00', 43),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-89ce-77d8-af35-0bb11bae9342', 'OrderCancelled', 'orders', 'Ordered by mistake', '2026-12-26 01:25:03.054484+00', 44),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a3a-7447-b720-86f119d30f10', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:03.162223+00', 45),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a44-727f-ac3b-ac0e0064e4cd', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:03.172463+00', 46),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a60-73cd-8542-a04dd550ffb1', 'StockReservationFailed', 'products', 'OUT_OF_STOCK', '2026-12-26 01:25:03.200852+00', 47),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a64-75c1-a0f6-56dc9115c4a3', 'OrderFailed', 'orders', 'OUT_OF_STOCK', '2026-12-26 01:25:03.204839+00', 48),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a64-75c1-a0f6-56dd9b8c4378', 'ReopenRequested', 'orders', NULL, '2026-12-26 01:25:03.204843+00', 49),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a71-7577-98eb-998756713b17', 'CartReopened', 'cart', NULL, '2026-12-26 01:25:03.217373+00', 50),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '01a2aff3-8a7b-7767-a977-efc6d4c987dd', 'OrderRolledBack', 'orders', NULL, '2026-12-26 01:25:03.227041+00', 51),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d963c9f26f', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:03.720872+00', 52),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c7f-74b0-aae2-2b1cbe6fc983', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:03.74339+00', 53),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8ca7-70f3-9e6e-ac20fed97b39', 'StockReserved', 'products', NULL, '2026-12-26 01:25:03.783008+00', 54),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8cb5-718c-93c3-c90f30e6253d', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:03.797233+00', 55),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8d2b-7167-93bd-cac406a93e01', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:03.915475+00', 56),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8d37-7473-872e-0b73a041a21a', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:03.927264+00', 57),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8e57-7344-80c9-2fec57c819b0', 'StockReserved', 'products', NULL, '2026-12-26 01:25:04.215525+00', 58),
	('01a2aff3-8d2b-7167-93bd-cac2e414540a', '01a2aff3-8fef-71b6-8e1e-8c990e80675e', 'PaymentRequested', 'orders', NULL, '2026-12-26 01:25:04.623892+00', 59),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8e73-7792-82c0-e9336d3294ef', 'PaymentFailed', 'payments', 'PAYMENT_DECLINED', '2026-12-26 01:25:04.243556+00', 60),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8ffa-7363-8b8e-da84d017729d', 'OrderFailed', 'orders', 'PAYMENT_DECLINED', '2026-12-26 01:25:04.634189+00', 61),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8ffa-7363-8b8e-da85a05ca901', 'ReleaseRequested', 'orders', NULL, '2026-12-26 01:25:04.634192+00', 62),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-9181-7259-a857-5b9c58babc42', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:05.025016+00', 63),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-9922-77e2-948c-76b011787de5', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:06.978926+00', 64),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-9d2b-719c-9656-3ed74d99c435', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:08.011221+00', 65),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-a123-704f-bd1d-b32743751af6', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:09.027187+00', 66),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-a51a-7798-92ff-b463c4741a4a', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:10.04281+00', 67),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-a918-7329-9938-96e32f8853ea', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:11.064493+00', 68),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-ad20-7680-ad82-b05d971ab121', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:12.096367+00', 69),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-b115-7072-b9de-2c5dafd06ea8', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:13.10964+00', 70),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-b507-768e-a0ca-f9d98ab77867', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:14.119208+00', 71),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-b8f7-76e3-8acb-4a1560413d3a', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:15.12713+00', 72),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-bdfd-73f4-87b2-0db60cd0334e', 'RefundRequested', 'orders', NULL, '2026-12-26 01:25:16.413768+00', 73),
	('01a2aff3-be86-7729-8ee4-934cf73af025', '01a2aff3-be86-7729-8ee4-934e57750c5e', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-26 01:25:16.550912+00', 74),
	('01a2aff3-be86-7729-8ee4-934cf73af025', '01a2aff3-be96-754e-afaa-342a78ed1ea1', 'OrderPlaced', 'orders', NULL, '2026-12-26 01:25:16.56648+00', 75);
INSERT INTO payments.events VALUES
	('01a2aff3-84dd-72cb-bfe5-774ae4d6f46e', '2026-12-26 01:25:01.789071+00', 'PaymentProcessed', 'order', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fd7c5f38db', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-84dd-72cb-bfe5-774ae4d6f46e","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":1,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-84b6-77ef-8f05-bba00a477db8","version":"1","timestamp":"2026-12-26T01:25:01.789988870Z","source":"payments","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","payment_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","amount":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2aff3-8606-769e-bf01-8d2c311c8ab2', '2026-12-26 01:25:02.086385+00', 'PaymentProcessed', 'order', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-6914af63c6db', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-8606-769e-bf01-8d2c311c8ab2","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":1,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85e8-771c-a49b-5e087ccaf591","version":"1","timestamp":"2026-12-26T01:25:02.086911885Z","source":"payments","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","payment_id":"01a2aff3-85c6-7312-8f80-69130a7db355","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-86bf-730e-b14c-a3a525d9d75b', '2026-12-26 01:25:02.270617+00', 'PaymentProcessed', 'order', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870c2fb15f92', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-86bf-730e-b14c-a3a525d9d75b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":1,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86ac-77d7-96d3-702777b59306","version":"1","timestamp":"2026-12-26T01:25:02.271045495Z","source":"payments","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","payment_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-878e-749b-8c04-82d6b1c9c36b', '2026-12-26 01:25:02.478552+00', 'PaymentProcessed', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-878e-749b-8c04-82d6b1c9c36b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":1,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-877d-757f-8ab9-6721bc7f1dbf","version":"1","timestamp":"2026-12-26T01:25:02.478899905Z","source":"payments","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","payment_id":"01a2aff3-8751-7511-a168-44aef3352256","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-8853-7027-9eca-e445478d260b', '2026-12-26 01:25:02.674917+00', 'PaymentProcessed', 'order', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62856ca4b5af', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-8853-7027-9eca-e445478d260b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":1,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8831-7293-81fa-e9c285b83878","version":"1","timestamp":"2026-12-26T01:25:02.675393801Z","source":"payments","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","payment_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-88e3-770b-9600-caf9dcdb4e99', '2026-12-26 01:25:02.818586+00', 'PaymentProcessed', 'order', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b7d0b16cff', 'payments.events', 'payment.processed', '{"event_id":"01a2aff3-88e3-770b-9600-caf9dcdb4e99","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":1,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88c4-7587-9c0a-d7b08f67274d","version":"1","timestamp":"2026-12-26T01:25:02.819009925Z","source":"payments","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","payment_id":"01a2aff3-88b0-7426-87d0-21b632117127","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2aff3-89a7-7566-b90d-6f36c25e1cd9', '2026-12-26 01:25:03.014831+00', 'PaymentRefunded', 'order', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44af9f5b1f32', 'payments.events', 'payment.refunded', '{"event_id":"01a2aff3-89a7-7566-b90d-6f36c25e1cd9","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8982-77ab-888a-2a582ef9df31","version":"1","timestamp":"2026-12-26T01:25:03.015852013Z","source":"payments","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","payment_id":"01a2aff3-8751-7511-a168-44aef3352256","amount":{"amount":"12.80","currency":"EUR"},"complete":true}}', NULL),
	('01a2aff3-8e73-7792-82c0-e9336d3294ef', '2026-12-26 01:25:04.242544+00', 'PaymentFailed', 'order', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', 'payments.events', 'payment.failed', '{"event_id":"01a2aff3-8e73-7792-82c0-e9336d3294ef","event_type":"PaymentFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","aggregate_version":1,"correlation_id":"01a2aff3-8c68-71c9-b212-b6d89b0935d9","causation_id":"01a2aff3-8cb5-718c-93c3-c90f30e6253d","version":"1","timestamp":"2026-12-26T01:25:04.243556145Z","source":"payments","payload":{"order_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","payment_id":"01a2aff3-8c68-71c9-b212-b6d77a512490","code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', NULL);
INSERT INTO payments.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-84b6-77ef-8f05-bba00a477db8', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:01.759347+00'),
	(2, '01a2aff3-85e8-771c-a49b-5e087ccaf591', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.067716+00'),
	(3, '01a2aff3-86ac-77d7-96d3-702777b59306', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.262973+00'),
	(4, '01a2aff3-877d-757f-8ab9-6721bc7f1dbf', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.470458+00'),
	(5, '01a2aff3-8831-7293-81fa-e9c285b83878', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.654376+00'),
	(6, '01a2aff3-88c4-7587-9c0a-d7b08f67274d', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.794359+00'),
	(7, '01a2aff3-8982-77ab-888a-2a582ef9df31', 'payments', 'RefundRequested', '"applied"', '2026-12-26 01:25:02.999221+00'),
	(8, '01a2aff3-8cb5-718c-93c3-c90f30e6253d', 'payments', 'PaymentRequested', '"applied"', '2026-12-26 01:25:04.216339+00');
INSERT INTO payments.payments VALUES
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-82a8-7699-b8fe-69ff796f1605', 51.2400, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-8460-72e1-8189-43fc64270fa6', 'captured', 51.2400, 0.0000, 0.0000, NULL, NULL, '01a2aff3-8460-72e1-8189-43fd7c5f38db', '01a2aff3-84b6-77ef-8f05-bba00a477db8', NULL, NULL, 0, '2026-12-26 01:25:02.289071+00', NULL, 1, '2026-12-26 01:25:01.759347+00', '2026-12-26 01:25:01.789071+00', NULL, '2026-12-26 01:55:01.748274+00'),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-85c6-7312-8f80-69130a7db355', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2aff3-85c6-7312-8f80-6914af63c6db', '01a2aff3-85e8-771c-a49b-5e087ccaf591', NULL, NULL, 0, '2026-12-26 01:25:02.586385+00', NULL, 1, '2026-12-26 01:25:02.067716+00', '2026-12-26 01:25:02.086385+00', NULL, '2026-12-26 01:55:02.055159+00'),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-8688-77b3-896b-870bbe76c9bd', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2aff3-8688-77b3-896b-870c2fb15f92', '01a2aff3-86ac-77d7-96d3-702777b59306', NULL, NULL, 0, '2026-12-26 01:25:02.770617+00', NULL, 1, '2026-12-26 01:25:02.262973+00', '2026-12-26 01:25:02.270617+00', NULL, '2026-12-26 01:55:02.251635+00'),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-8812-76d1-bbc3-62848641fb8e', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2aff3-8812-76d1-bbc3-62856ca4b5af', '01a2aff3-8831-7293-81fa-e9c285b83878', NULL, NULL, 0, '2026-12-26 01:25:03.174917+00', NULL, 1, '2026-12-26 01:25:02.654376+00', '2026-12-26 01:25:02.674917+00', NULL, '2026-12-26 01:55:02.640155+00'),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-88b0-7426-87d0-21b632117127', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2aff3-88b0-7426-87d0-21b7d0b16cff', '01a2aff3-88c4-7587-9c0a-d7b08f67274d', NULL, NULL, 0, '2026-12-26 01:25:03.318586+00', NULL, 1, '2026-12-26 01:25:02.794359+00', '2026-12-26 01:25:02.818586+00', NULL, '2026-12-26 01:55:02.787437+00'),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-80e8-7434-a31b-3416c4a79f22', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2aff3-8751-7511-a168-44aef3352256', 'refunded', 12.8000, 12.8000, 12.8000, NULL, NULL, '01a2aff3-8751-7511-a168-44af9f5b1f32', '01a2aff3-877d-757f-8ab9-6721bc7f1dbf', '01a2aff3-8982-77ab-888a-2a582ef9df31', 'order_cancelled', 0, '2026-12-26 01:25:03.514831+00', NULL, 2, '2026-12-26 01:25:02.470458+00', '2026-12-26 01:25:03.014831+00', NULL, '2026-12-26 01:55:02.455723+00'),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-816c-777c-bcd6-0f72eec379dd', 12.8000, 'EUR', 'pm_card_chargeDeclined', 'test', NULL, 'declined', 0.0000, 0.0000, 0.0000, 'PAYMENT_DECLINED', 'Your card was declined. Please use another card or payment method.', '01a2aff3-8c68-71c9-b212-b6d89b0935d9', '01a2aff3-8cb5-718c-93c3-c90f30e6253d', NULL, NULL, 0, '2026-12-26 01:25:04.742544+00', NULL, 1, '2026-12-26 01:25:04.216339+00', '2026-12-26 01:25:04.242544+00', NULL, '2026-12-26 01:55:03.796627+00');
INSERT INTO payments.refunds VALUES
	('01a2aff3-8998-74f6-81cd-651e4424427b', '01a2aff3-8751-7511-a168-44aef3352256', 12.8000, 'EUR', 'order_cancelled', 'succeeded', 'test_01a2aff3-8998-74f6-81cd-651e4424427b', NULL, NULL, '01a2aff3-8982-77ab-888a-2a582ef9df31', 0, '2026-12-26 01:25:03.514831+00', NULL, '2026-12-26 01:25:02.999221+00', '2026-12-26 01:25:03.014831+00');
INSERT INTO payments.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:59.118558+00', 191),
	(2, 'payments', '20e9e63124e9b6745782ef535a36af65de47e40524c07335faa319ac6bf67e09', '2026-12-26 01:24:59.314715+00', 39),
	(3, 'test_provider', 'bf061d2176f03d7f3af5409e00933a89d8d5e398527de2bffe0b2638d88b9a39', '2026-12-26 01:24:59.356327+00', 30),
	(4, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:59.39053+00', 16),
	(5, 'traces', 'cd9608907c3dd9f8d39cd78d7b10b65052f3595a202c14cf07ad8b5c388dc789', '2026-12-26 01:24:59.407757+00', 16),
	(6, 'acts_of_sagas', '5abb02f552055a5476c8ae424b94754ab7044dafa60694feb8be7ae98021893e', '2026-12-26 01:24:59.430592+00', 11),
	(7, 'stripe', 'ceb1a83f09c0656b062ea5f1420709da6f0c03158426fb4a5ee38b0c7e9bbd06', '2026-12-26 01:24:59.446619+00', 8),
	(8, 'hot_rows', '04cb8e737a6de0647799fe4d964a3cc15edb39d3f82eac2ed8c75f81c78c8141', '2026-12-26 01:24:59.458672+00', 1),
	(9, 'taken_back', '8bc489dbcf097a9f26d37604b01708c7be0bcffc1516651190d2b227a3f2232a', '2026-12-26 01:24:59.482733+00', 0),
	(10, 'due', '21984b11fcf50351464d172b484550d9c8ce5b6ba8f7284c065bf6d6b10f35d8', '2026-12-26 01:24:59.486492+00', 0);
INSERT INTO payments.test_provider_charges VALUES
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '01a2aff3-8460-72e1-8189-43fc64270fa6', 51.2400, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-26 01:25:01.783661+00'),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '01a2aff3-85c6-7312-8f80-69130a7db355', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-26 01:25:02.074319+00'),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '01a2aff3-8688-77b3-896b-870bbe76c9bd', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-26 01:25:02.266555+00'),
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '01a2aff3-8812-76d1-bbc3-62848641fb8e', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-26 01:25:02.670901+00'),
	('01a2aff3-88b0-7426-87d0-21b632117127', '01a2aff3-88b0-7426-87d0-21b632117127', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-26 01:25:02.814525+00'),
	('01a2aff3-8751-7511-a168-44aef3352256', '01a2aff3-8751-7511-a168-44aef3352256', 12.8000, 'EUR', 'pm_card_visa', 'captured', 12.8000, 1, '2026-12-26 01:25:02.474496+00'),
	('01a2aff3-8c68-71c9-b212-b6d77a512490', '01a2aff3-8c68-71c9-b212-b6d77a512490', 12.8000, 'EUR', 'pm_card_chargeDeclined', 'declined', 0.0000, 1, '2026-12-26 01:25:04.239284+00');
INSERT INTO payments.test_provider_refunds VALUES
	('01a2aff3-8998-74f6-81cd-651e4424427b', '01a2aff3-8751-7511-a168-44aef3352256', 12.8000, '2026-12-26 01:25:03.01095+00');
INSERT INTO users.refresh_tokens VALUES
	('\xa26af9e6c32a78d19d2f922b9b9771f9df8aa678bfa61bdca43b3c6ff9428d47', '01a2aff3-807e-73c6-b0fc-2523084d03fa', '01a2aff3-807e-73c6-b0fc-2522289d5db2', '2026-12-26 01:25:00.670786+00', '2027-01-25 01:25:00.670786+00', NULL, NULL),
	('\x16a075769169318e0849321953cef89fff7da34031cab6e43c09af6523016055', '01a2aff3-80e9-70b8-96d6-c92884154e44', '01a2aff3-80e8-7434-a31b-3416c4a79f22', '2026-12-26 01:25:00.77693+00', '2027-01-25 01:25:00.77693+00', NULL, NULL),
	('\x513b8a2cf41f0e8d06ca5044a3dc14dfd1ad22638d63779f6969546d576f4f45', '01a2aff3-816d-717d-93fd-3248d82d689e', '01a2aff3-816c-777c-bcd6-0f72eec379dd', '2026-12-26 01:25:00.908987+00', '2027-01-25 01:25:00.908987+00', NULL, NULL),
	('\x768dd6608b6658e060e6020fa7193c52fe34b48dd51701b1ea282a5fc205c2f3', '01a2aff3-8241-7138-bd49-63556d9e4f3b', '01a2aff3-807e-73c6-b0fc-2522289d5db2', '2026-12-26 01:25:01.12219+00', '2027-01-25 01:25:01.12219+00', NULL, NULL),
	('\xa8565b0f370ebf871f5cc534fa5399f9e5557b35aba0f8b00903d34f4b81f4de', '01a2aff3-82a8-7699-b8fe-6a008b95ccf9', '01a2aff3-82a8-7699-b8fe-69ff796f1605', '2026-12-26 01:25:01.224505+00', '2027-01-25 01:25:01.224505+00', NULL, NULL);
INSERT INTO users.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:58.090635+00', 227),
	(2, 'users', '83eded42b67bcfeebe34f268191c2a46d3d03acd9f32b05851039d0a98a177f2', '2026-12-26 01:24:58.323114+00', 60),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:58.384213+00', 21),
	(4, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-26 01:24:58.410581+00', 17),
	(5, 'customers', '1d82343134a4bd82782c6e3cd86f1befb85e966cc1617c6c4f08e3e4f40d3ecd', '2026-12-26 01:24:58.433935+00', 13),
	(6, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-26 01:24:58.453523+00', 7),
	(7, 'acts_on_accounts', '9782a4f1f4fee088c9e932c31a463200ded53398e7cec9f254923f7ddf861662', '2026-12-26 01:24:58.462966+00', 0),
	(8, 'guests', '2bad5628645c932a22153db36c976d04be943b7580d6f283f28085f7f7ece507', '2026-12-26 01:24:58.466509+00', 20),
	(9, 'mails', '84a6174c2d11f852dd16968d083e75c4b8449b237a9d35b687c4fc02d88abb85', '2026-12-26 01:24:58.498733+00', 16),
	(10, 'moved_accounts', 'db580a4abc31f54bd211df3157ec3e727db3f799e6463bf46acb38ad3b12cdf1', '2026-12-26 01:24:58.522478+00', 0);
INSERT INTO users.users VALUES
	('01a2aff3-80e8-7434-a31b-3416c4a79f22', 'ada@example.com', 'ada', '$2b$10$AthlvGuuHeKfTXdYMMPQque9CxpPd8MsOFBs87FqNyrqYqTqNqGsi', 'user', false, '2026-12-26 01:25:00.77693+00', '2026-12-26 01:25:00.77693+00', NULL, false, NULL),
	('01a2aff3-816c-777c-bcd6-0f72eec379dd', 'bob@example.com', 'bob', '$2b$10$n1F4UpuVTe/u.PG0Yl7/jeCR7S/ez27g136S8n99lWLtxv/EQfptC', 'user', false, '2026-12-26 01:25:00.908987+00', '2026-12-26 01:25:00.908987+00', NULL, false, NULL),
	('01a2aff3-807e-73c6-b0fc-2522289d5db2', 'admin@example.com', 'admin', '$2b$10$WFblKXxHsaMz5633tAUN.uBZo56vG5D6E5cpvuID040wFo2AzU.C2', 'admin', false, '2026-12-26 01:25:00.670786+00', '2026-12-26 01:25:00.960782+00', NULL, false, NULL),
	('01a2aff3-82a8-7699-b8fe-69ff796f1605', 'guest@example.com', 'guest-01a2aff3-82a8-7699-b8fe-69ff796f1605', '', 'user', false, '2026-12-26 01:25:01.224505+00', '2026-12-26 01:25:01.224505+00', NULL, true, NULL);
SELECT pg_catalog.setval('cart.idempotency_records_id_seq', 18, true);
SELECT pg_catalog.setval('catalog.idempotency_records_id_seq', 16, true);
SELECT pg_catalog.setval('messaging.dead_letters_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.delayed_messages_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.messages_id_seq', 177, true);
SELECT pg_catalog.setval('messaging.queues_id_seq', 11, true);
SELECT pg_catalog.setval('orders.compensation_log_id_seq', 15, true);
SELECT pg_catalog.setval('orders.idempotency_records_id_seq', 29, true);
SELECT pg_catalog.setval('orders.inventory_reservations_id_seq', 9, true);
SELECT pg_catalog.setval('orders.order_items_id_seq', 11, true);
SELECT pg_catalog.setval('orders.timeline_heard_seq', 75, true);
SELECT pg_catalog.setval('payments.idempotency_records_id_seq', 8, true);
SELECT pg_catalog.setval('users.idempotency_records_id_seq', 1, false);
SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
ALTER TABLE ONLY cart.cart_items
    ADD CONSTRAINT cart_items_once UNIQUE (cart_id, product_id);
ALTER TABLE ONLY cart.cart_items
    ADD CONSTRAINT cart_items_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.carts
    ADD CONSTRAINT carts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.destination_revisions
    ADD CONSTRAINT destination_revisions_pkey PRIMARY KEY (latest);
ALTER TABLE ONLY cart.destinations
    ADD CONSTRAINT destinations_once UNIQUE (country_code, currency);
ALTER TABLE ONLY cart.destinations
    ADD CONSTRAINT destinations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY cart.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY cart.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY cart.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY cart.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.inventory_locks
    ADD CONSTRAINT inventory_locks_once UNIQUE (reservation_id, product_id);
ALTER TABLE ONLY cart.inventory_locks
    ADD CONSTRAINT inventory_locks_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY cart.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (product_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_once UNIQUE (correlation_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_order UNIQUE (order_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY catalog.categories
    ADD CONSTRAINT categories_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY catalog.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY catalog.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY catalog.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY catalog.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.inventory_history
    ADD CONSTRAINT inventory_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_once UNIQUE (order_id, product_id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.order_holds
    ADD CONSTRAINT order_holds_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY catalog.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY catalog.past_sales
    ADD CONSTRAINT past_sales_pkey PRIMARY KEY (product_id);
ALTER TABLE ONLY catalog.pictures
    ADD CONSTRAINT pictures_pkey PRIMARY KEY (file);
ALTER TABLE ONLY catalog.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY messaging.bindings
    ADD CONSTRAINT bindings_pkey PRIMARY KEY (exchange, routing_key, queue_id);
ALTER TABLE ONLY messaging.dead_letters
    ADD CONSTRAINT dead_letters_letter_id_key UNIQUE (letter_id);
ALTER TABLE ONLY messaging.dead_letters
    ADD CONSTRAINT dead_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.delayed_messages
    ADD CONSTRAINT delayed_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.forgotten_queues
    ADD CONSTRAINT forgotten_queues_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (queue_id, id);
ALTER TABLE ONLY messaging.queues
    ADD CONSTRAINT queues_dead_letter_queue_key UNIQUE (dead_letter_queue);
ALTER TABLE ONLY messaging.queues
    ADD CONSTRAINT queues_name_key UNIQUE (name);
ALTER TABLE ONLY messaging.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (id);
ALTER TABLE ONLY messaging.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY orders.compensation_log
    ADD CONSTRAINT compensation_log_order_id_compensation_event_key UNIQUE (order_id, compensation_event);
ALTER TABLE ONLY orders.compensation_log
    ADD CONSTRAINT compensation_log_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY orders.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY orders.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY orders.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY orders.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order_id_product_id_key UNIQUE (order_id, product_id);
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.mails
    ADD CONSTRAINT mails_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.order_items
    ADD CONSTRAINT order_items_pkey PRIMARY KEY (id);
ALTER TABLE orders.orders
    ADD CONSTRAINT orders_included_tax_check CHECK ((included_tax >= (0)::numeric)) NOT VALID;
ALTER TABLE ONLY orders.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.orders
    ADD CONSTRAINT orders_saga_correlation_id_key UNIQUE (saga_correlation_id);
ALTER TABLE ONLY orders.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY orders.parcels
    ADD CONSTRAINT parcels_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_order_id_key UNIQUE (order_id);
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY orders.timeline
    ADD CONSTRAINT timeline_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY payments.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY payments.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY payments.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY payments.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY payments.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY payments.payments
    ADD CONSTRAINT payments_once_per_order UNIQUE (order_id);
ALTER TABLE ONLY payments.payments
    ADD CONSTRAINT payments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.refunds
    ADD CONSTRAINT refunds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY payments.stripe_intents
    ADD CONSTRAINT stripe_intents_pkey PRIMARY KEY (payment_id);
ALTER TABLE ONLY payments.test_provider_charges
    ADD CONSTRAINT test_provider_charges_pkey PRIMARY KEY (key);
ALTER TABLE ONLY payments.test_provider_refunds
    ADD CONSTRAINT test_provider_refunds_pkey PRIMARY KEY (key);
ALTER TABLE ONLY users.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY users.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY users.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY users.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY users.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.login_failures
    ADD CONSTRAINT login_failures_pkey PRIMARY KEY (account, address);
ALTER TABLE ONLY users.mails
    ADD CONSTRAINT mails_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY users.refresh_tokens
    ADD CONSTRAINT refresh_tokens_pkey PRIMARY KEY (token_hash);
ALTER TABLE ONLY users.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY users.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
CREATE INDEX carts_abandoned ON cart.carts USING btree (abandoned_at) WHERE (status = 'abandoned'::text);
CREATE INDEX carts_idle ON cart.carts USING btree (updated_at) WHERE (status = 'active'::text);
CREATE UNIQUE INDEX carts_of_order ON cart.carts USING btree (order_id) WHERE (order_id IS NOT NULL);
CREATE INDEX carts_of_user ON cart.carts USING btree (user_id, updated_at) WHERE ((status = 'active'::text) AND (user_id IS NOT NULL));
CREATE INDEX carts_reopened ON cart.carts USING btree (reopened_at) WHERE ((status = 'active'::text) AND (reopened_at IS NOT NULL));
CREATE INDEX events_correlation ON ONLY cart.events USING btree (correlation_id);
CREATE INDEX events_default_correlation_id_idx ON cart.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON cart.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON cart.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON cart.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX inventory_locks_of_cart ON cart.inventory_locks USING btree (cart_id);
CREATE INDEX inventory_locks_of_order ON cart.inventory_locks USING btree (order_id);
CREATE INDEX operator_acts_event ON cart.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON cart.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON cart.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON cart.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON cart.outbox USING btree (recorded_at);
CREATE INDEX saga_states_of_cart ON cart.saga_states USING btree (cart_id);
CREATE INDEX saga_states_open ON cart.saga_states USING btree (expires_at) WHERE (status = 'started'::text);
CREATE UNIQUE INDEX categories_name_living ON catalog.categories USING btree (lower(name)) WHERE (deleted_at IS NULL);
CREATE INDEX events_correlation ON ONLY catalog.events USING btree (correlation_id);
CREATE INDEX events_default_correlation_id_idx ON catalog.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON catalog.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON catalog.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON catalog.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX inventory_history_of_product ON catalog.inventory_history USING btree (product_id, id DESC);
CREATE INDEX inventory_reservations_of_product ON catalog.inventory_reservations USING btree (product_id);
CREATE INDEX inventory_reservations_open ON catalog.inventory_reservations USING btree (expires_at) WHERE (status = 'held'::text);
CREATE INDEX operator_acts_event ON catalog.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON catalog.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON catalog.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON catalog.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON catalog.outbox USING btree (recorded_at);
CREATE INDEX pictures_uploads ON catalog.pictures USING btree (used_at) WHERE (uploaded_by IS NOT NULL);
CREATE INDEX products_by_category ON catalog.products USING btree (category_id, name, id);
CREATE INDEX products_by_name ON catalog.products USING btree (name, id) WHERE (deleted_at IS NULL);
CREATE INDEX products_by_price ON catalog.products USING btree (price, id) WHERE (deleted_at IS NULL);
CREATE INDEX products_parts ON catalog.products USING gin (name catalog.gin_trgm_ops, sku catalog.gin_trgm_ops);
CREATE INDEX products_search ON catalog.products USING gin (search);
CREATE UNIQUE INDEX products_sku_living ON catalog.products USING btree (sku) WHERE (deleted_at IS NULL);
CREATE INDEX bindings_queue ON messaging.bindings USING btree (queue_id);
CREATE INDEX dead_letters_event ON messaging.dead_letters USING btree (event_id);
CREATE INDEX dead_letters_place ON messaging.dead_letters USING btree (queue_id, dead_at, letter_id);
CREATE INDEX delayed_messages_due ON messaging.delayed_messages USING btree (due_at);
CREATE INDEX delayed_messages_queue ON messaging.delayed_messages USING btree (queue_id);
CREATE INDEX compensation_log_open ON orders.compensation_log USING btree (created_at) WHERE (status = 'requested'::text);
CREATE INDEX compensation_log_saga ON orders.compensation_log USING btree (saga_correlation_id);
CREATE INDEX events_correlation ON ONLY orders.events USING btree (correlation_id);
CREATE INDEX events_default_correlation_id_idx ON orders.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON orders.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON orders.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON orders.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX mails_due ON orders.mails USING btree (next_attempt_at) WHERE ((sent_at IS NULL) AND (failed_at IS NULL));
CREATE INDEX mails_failed ON orders.mails USING btree (failed_at) WHERE (failed_at IS NOT NULL);
CREATE INDEX mails_sent ON orders.mails USING btree (sent_at) WHERE (sent_at IS NOT NULL);
CREATE INDEX operator_acts_event ON orders.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON orders.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON orders.operator_acts USING btree (subject_id);
CREATE INDEX order_items_order ON orders.order_items USING btree (order_id);
CREATE INDEX orders_by_status ON orders.orders USING btree (status, id);
CREATE INDEX orders_created ON orders.orders USING brin (created_at);
CREATE INDEX orders_of_user ON orders.orders USING btree (user_id, id DESC);
CREATE INDEX outbox_due ON orders.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON orders.outbox USING btree (recorded_at);
CREATE INDEX saga_states_open ON orders.saga_states USING btree (expires_at, status) WHERE (status <> ALL (ARRAY['CONFIRMED'::text, 'SHIPPED'::text, 'DELIVERED'::text, 'COMPENSATED'::text, 'CANCELLED'::text]));
CREATE INDEX timeline_event ON orders.timeline USING brin (event_id);
CREATE INDEX events_correlation ON ONLY payments.events USING btree (correlation_id);
CREATE INDEX events_default_correlation_id_idx ON payments.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON payments.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON payments.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON payments.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX operator_acts_event ON payments.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON payments.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON payments.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON payments.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON payments.outbox USING btree (recorded_at);
CREATE INDEX payments_due ON payments.payments USING btree (next_attempt_at) WHERE (status = ANY (ARRAY['pending'::text, 'authorized'::text]));
CREATE INDEX refunds_due ON payments.refunds USING btree (next_attempt_at) WHERE (status = 'pending'::text);
CREATE INDEX refunds_payment ON payments.refunds USING btree (payment_id);
CREATE INDEX test_provider_charges_order ON payments.test_provider_charges USING btree (order_id);
CREATE INDEX test_provider_refunds_charge ON payments.test_provider_refunds USING btree (charge_key);
CREATE INDEX events_aggregate ON ONLY users.events USING btree (aggregate_id);
CREATE INDEX events_correlation ON ONLY users.events USING btree (correlation_id);
CREATE INDEX events_default_aggregate_id_idx ON users.events_default USING btree (aggregate_id);
CREATE INDEX events_default_correlation_id_idx ON users.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON users.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON users.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON users.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX login_failures_age ON users.login_failures USING btree (last_failed_at);
CREATE INDEX mails_due ON users.mails USING btree (next_attempt_at) WHERE ((sent_at IS NULL) AND (failed_at IS NULL));
CREATE INDEX mails_failed ON users.mails USING btree (failed_at) WHERE (failed_at IS NOT NULL);
CREATE INDEX mails_sent ON users.mails USING btree (sent_at) WHERE (sent_at IS NOT NULL);
CREATE INDEX operator_acts_event ON users.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON users.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON users.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON users.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON users.outbox USING btree (recorded_at);
CREATE INDEX refresh_tokens_expiry ON users.refresh_tokens USING btree (expires_at);
CREATE INDEX refresh_tokens_session ON users.refresh_tokens USING btree (session_id);
CREATE INDEX refresh_tokens_user ON users.refresh_tokens USING btree (user_id);
CREATE INDEX users_admins ON users.users USING btree (id) WHERE ((role = 'admin'::text) AND (deleted_at IS NULL));
CREATE INDEX users_email_prefix ON users.users USING btree (lower(email) text_pattern_ops);
CREATE UNIQUE INDEX users_email_unique ON users.users USING btree (lower(email)) WHERE (NOT is_guest);
CREATE INDEX users_guests ON users.users USING btree (created_at) WHERE (is_guest AND (deleted_at IS NULL));
CREATE INDEX users_username_prefix ON users.users USING btree (lower(username) text_pattern_ops);
CREATE UNIQUE INDEX users_username_unique ON users.users USING btree (username);
ALTER INDEX cart.events_correlation ATTACH PARTITION cart.events_default_correlation_id_idx;
ALTER INDEX cart.events_pkey ATTACH PARTITION cart.events_default_pkey;
ALTER INDEX catalog.events_correlation ATTACH PARTITION catalog.events_default_correlation_id_idx;
ALTER INDEX catalog.events_pkey ATTACH PARTITION catalog.events_default_pkey;
ALTER INDEX orders.events_correlation ATTACH PARTITION orders.events_default_correlation_id_idx;
ALTER INDEX orders.events_pkey ATTACH PARTITION orders.events_default_pkey;
ALTER INDEX payments.events_correlation ATTACH PARTITION payments.events_default_correlation_id_idx;
ALTER INDEX payments.events_pkey ATTACH PARTITION payments.events_default_pkey;
ALTER INDEX users.events_aggregate ATTACH PARTITION users.events_default_aggregate_id_idx;
ALTER INDEX users.events_correlation ATTACH PARTITION users.events_default_correlation_id_idx;
ALTER INDEX users.events_pkey ATTACH PARTITION users.events_default_pkey;
ALTER TABLE ONLY cart.cart_items
    ADD CONSTRAINT cart_items_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE CASCADE;
ALTER TABLE ONLY cart.inventory_locks
    ADD CONSTRAINT inventory_locks_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE CASCADE;
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE SET NULL;
ALTER TABLE ONLY catalog.inventory_history
    ADD CONSTRAINT inventory_history_product FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order FOREIGN KEY (order_id) REFERENCES catalog.order_holds(order_id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_product FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.past_sales
    ADD CONSTRAINT past_sales_product_id_fkey FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.products
    ADD CONSTRAINT products_category FOREIGN KEY (category_id) REFERENCES catalog.categories(id);
ALTER TABLE ONLY messaging.bindings
    ADD CONSTRAINT bindings_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.dead_letters
    ADD CONSTRAINT dead_letters_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.delayed_messages
    ADD CONSTRAINT delayed_messages_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.compensation_log
    ADD CONSTRAINT compensation_log_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_items
    ADD CONSTRAINT order_items_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.parcels
    ADD CONSTRAINT parcels_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.timeline
    ADD CONSTRAINT timeline_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY payments.refunds
    ADD CONSTRAINT refunds_payment_id_fkey FOREIGN KEY (payment_id) REFERENCES payments.payments(id);
ALTER TABLE ONLY payments.test_provider_refunds
    ADD CONSTRAINT test_provider_refunds_charge_key_fkey FOREIGN KEY (charge_key) REFERENCES payments.test_provider_charges(key);
ALTER TABLE ONLY users.refresh_tokens
    ADD CONSTRAINT refresh_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES users.users(id);
