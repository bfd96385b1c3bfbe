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
CREATE FUNCTION catalog.clear_change_position() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'catalog'
    AS $$
BEGIN
    UPDATE products SET change_position = NULL WHERE id = NEW.id AND change_position IS NOT NULL;
    RETURN NULL;
END $$;
CREATE FUNCTION catalog.create_product_group(group_id uuid, group_name text) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'catalog'
    AS $$
BEGIN
    INSERT INTO product_groups (id, name, slug) VALUES (group_id, group_name, slug_of(group_name)) ON CONFLICT DO NOTHING;
    IF NOT FOUND THEN
        INSERT INTO product_groups (id, name, slug)
        VALUES (group_id, group_name, slug_of(group_name) || '-' || right(group_id::text, 12))
        ON CONFLICT (id) DO NOTHING;
    END IF;
END $$;
CREATE FUNCTION catalog.fold_text(text text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL RESTRICTED
    AS $$
BEGIN
    IF octet_length(text) > length(text) THEN
        text := regexp_replace(normalize(translate(text, '™®©℠', '    '), NFKD),
            '[\u0300-\u036F\u0591-\u05BD\u05BF\u05C1\u05C2\u05C7\u064B-\u065F\u0670\u1AB0-\u1AFF\u1DC0-\u1DFF]', '', 'g');
        text := normalize(text, NFC);
    END IF;
    IF octet_length(text) > length(text) THEN
        text := translate(text,
            'ØøŁłĐđÐðĦħŦŧıƏΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩςАБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЂЄЅІЈЉЊЋЏҐ',
            'oollddddhhttiəαβγδεζηθικλμνξοπρστυφχψωσабвгдежзиклмнопрстуфхцчшщъыьэюяђєѕіјљњћџґ');
        text := replace(replace(replace(replace(replace(replace(replace(replace(text,
            'ß', 'ss'), 'ẞ', 'ss'), 'æ', 'ae'), 'Æ', 'ae'), 'œ', 'oe'), 'Œ', 'oe'), 'þ', 'th'), 'Þ', 'th');
    END IF;
    -- ASCII first: a Turkish locale would turn I into a dotless i.
    RETURN lower(lower(text COLLATE "C") COLLATE "default");
END $$;
CREATE FUNCTION catalog.give_product_a_group() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'catalog'
    AS $$
BEGIN
    PERFORM create_product_group(NEW.id, NEW.name);
    NEW.group_id := NEW.id;
    RETURN NEW;
END $$;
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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE catalog.price_history (
    product_id uuid NOT NULL,
    ended_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL
);
CREATE FUNCTION catalog.lowest_prior_price(product uuid, current_price numeric, current_currency character) RETURNS numeric
    LANGUAGE sql STABLE PARALLEL SAFE
    RETURN (SELECT min(past.price) AS min FROM catalog.price_history past, (SELECT max(price_history.ended_at) AS at FROM catalog.price_history WHERE ((price_history.product_id = lowest_prior_price.product) AND (price_history.price <> lowest_prior_price.current_price))) change WHERE ((past.product_id = lowest_prior_price.product) AND (past.currency = lowest_prior_price.current_currency) AND (past.ended_at <= change.at) AND (past.ended_at > (change.at - '30 days'::interval))));
CREATE FUNCTION catalog.number_changes(batch integer) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'catalog'
    AS $$
DECLARE
    base bigint;
BEGIN
    PERFORM FROM products WHERE change_position IS NULL ORDER BY id LIMIT 1;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    -- The clock keeps new positions above the cursors that readers hold when an older backup is restored.
    INSERT INTO change_feed AS feed (last_position) VALUES ((extract(epoch FROM clock_timestamp()) * 1000000)::bigint + batch)
        ON CONFLICT (singleton) DO UPDATE SET last_position = greatest(feed.last_position + batch, excluded.last_position)
        RETURNING last_position - batch INTO base;
    -- Waits briefly, in the lock order of checkouts: a row that is nearly always locked would otherwise always be skipped.
    BEGIN
        SET LOCAL lock_timeout = '100ms';
        PERFORM FROM products WHERE change_position IS NULL ORDER BY id LIMIT batch FOR NO KEY UPDATE;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
        NULL;
    END;
    WITH locked AS MATERIALIZED (
        SELECT ARRAY(SELECT id FROM products WHERE change_position IS NULL
                     ORDER BY id LIMIT batch FOR NO KEY UPDATE SKIP LOCKED) AS ids)
    UPDATE products SET change_position = base + array_position((SELECT ids FROM locked), id)
    WHERE id = ANY ((SELECT ids FROM locked)::uuid[]);
END $$;
CREATE FUNCTION catalog.record_past_price() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'catalog'
    AS $$
BEGIN
    INSERT INTO price_history (product_id, price, currency) VALUES (OLD.id, OLD.price, OLD.currency);
    RETURN NULL;
END $$;
CREATE FUNCTION catalog.search_text(text text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN regexp_replace(catalog.fold_text(text), '[\u0E01-\u0E2E\u3041-\u3096\u30A1-\u30FA\u30FC\u3005\u3400-\u9FFF\U00020000-\U0003134F]'::text, ' \& '::text, 'g'::text);
CREATE FUNCTION catalog.search_vector(text text, weight "char") RETURNS tsvector
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN setweight(CASE WHEN (text IS NULL) THEN ''::tsvector WHEN (octet_length(text) = length(text)) THEN to_tsvector('english'::regconfig, lower((text COLLATE "C"))) ELSE (to_tsvector('english'::regconfig, catalog.search_text(text)) || to_tsvector('english'::regconfig, regexp_replace(text, '(?<!\S)[!-~]+(?!\S)'::text, ''::text, 'g'::text))) END, weight);
CREATE FUNCTION catalog.search_labels(brand text, tags text[], barcode text) RETURNS tsvector
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN ((catalog.search_vector(brand, 'A'::"char") || catalog.search_vector(array_to_string(tags, ' '::text), 'B'::"char")) || catalog.search_vector(barcode, 'A'::"char"));
CREATE FUNCTION catalog.search_words(name text, sku text, category_name text, description text) RETURNS tsvector
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    RETURN ((((catalog.search_vector(name, 'A'::"char") || setweight(to_tsvector('simple'::regconfig, sku), 'A'::"char")) || setweight(to_tsvector('simple'::regconfig, regexp_replace(catalog.search_text(sku), '[ -/:-@[-`{-~]+'::text, ' '::text, 'g'::text)), 'B'::"char")) || catalog.search_vector(category_name, 'A'::"char")) || catalog.search_vector(description, 'B'::"char"));
CREATE FUNCTION catalog.similar_products(words text[]) RETURNS TABLE(id uuid, similarity real)
    LANGUAGE sql STABLE STRICT ROWS 50
    SET "pg_trgm.word_similarity_threshold" TO '0.3'
    AS $$
            SELECT p.id, likeness.least
            FROM catalog.products p
            CROSS JOIN LATERAL (SELECT catalog.fold_text(p.name) AS name OFFSET 0) folded
            CROSS JOIN LATERAL (
                SELECT min(catalog.word_similarity(word, folded.name)) AS least
                FROM unnest(ARRAY(SELECT catalog.fold_text(unnest(words)))) AS word) likeness
            WHERE p.deleted_at IS NULL AND catalog.fold_text(words[1]) OPERATOR(catalog.<%) catalog.fold_text(p.name)
              AND likeness.least >= 0.3
            ORDER BY likeness.least DESC, p.id LIMIT 1000
        $$;
CREATE FUNCTION catalog.slug_of(name text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN COALESCE(NULLIF(btrim("left"(regexp_replace(replace(catalog.fold_text(name), ''''::text, ''::text), '[\u0001-/:-`{-\u00BF\u00D7\u00F7\u2000-\u2BFF\u3000-\u3004\u3008-\u3020\u30FB\uFE00-\uFE0F\U0001F000-\U0001FAFF]+'::text, '-'::text, 'g'::text), 200), '-'::text), ''::text), 'product'::text);
CREATE TABLE catalog.categories (
    id uuid NOT NULL,
    name text NOT NULL,
    description text,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    deleted_at timestamp with time zone,
    parent_id uuid,
    CONSTRAINT categories_description_length CHECK ((char_length(description) <= 2000)),
    CONSTRAINT categories_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 100)))
);
CREATE FUNCTION catalog.with_subcategories(ids uuid[]) RETURNS uuid[]
    LANGUAGE sql STABLE PARALLEL SAFE
    RETURN ARRAY(WITH RECURSIVE family(id) AS (SELECT unnest(with_subcategories.ids) AS unnest UNION SELECT c.id FROM (catalog.categories c JOIN family family_1 ON ((c.parent_id = family_1.id))) WHERE (c.deleted_at IS NULL)) SELECT family.id FROM family);
CREATE FUNCTION catalog.without_accents(text text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN translate(regexp_replace(text, '(?<!\S)[!-~]+(?!\S)'::text, ''::text, 'g'::text), 'ÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖØÙÚÛÜÝàáâãäåçèéêëìíîïñòóôõöøùúûüýÿ'::text, 'AAAAAACEEEEIIIINOOOOOOUUUUYaaaaaaceeeeiiiinoooooouuuuyy'::text);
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
CREATE FUNCTION messaging.is_broker_used() RETURNS boolean
    LANGUAGE sql STABLE SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
    SELECT EXISTS (SELECT FROM broker_use)
$$;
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
CREATE FUNCTION messaging.record_broker_use() RETURNS void
    LANGUAGE sql SECURITY DEFINER
    SET search_path TO 'messaging'
    AS $$
    INSERT INTO broker_use DEFAULT VALUES ON CONFLICT DO NOTHING
$$;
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
CREATE FUNCTION orders.add_order_keys() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    INSERT INTO order_keys (order_id, recipient)
        SELECT id, array_to_tsvector(name_words(shipping_address ->> 'full_name')) FROM placed;
    RETURN NULL;
END $$;
CREATE FUNCTION orders.check_sale() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    INSERT INTO sale_checks (order_id) VALUES (NEW.order_id)
        ON CONFLICT (order_id) DO UPDATE SET token = excluded.token, due_at = now(), attempts = 0;
    RETURN NULL;
END $$;
CREATE FUNCTION orders.clear_change_position() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    UPDATE orders SET change_position = NULL WHERE id = NEW.id AND change_position IS NOT NULL;
    RETURN NULL;
END $$;
CREATE FUNCTION orders.erase_metadata() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    NEW.metadata := NULL;
    UPDATE order_items SET metadata = NULL WHERE order_id = NEW.id AND metadata IS NOT NULL;
    RETURN NEW;
END $$;
CREATE FUNCTION orders.erase_return_texts() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    UPDATE returns SET comment = NULL, staff_message = NULL WHERE order_id = NEW.id;
    RETURN NULL;
END $$;
CREATE FUNCTION orders.fold_text(text text) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
BEGIN
    IF octet_length(text) > length(text) THEN
        text := regexp_replace(normalize(translate(text, '™®©℠', '    '), NFKD),
            '[\u0300-\u036F\u0591-\u05BD\u05BF\u05C1\u05C2\u05C7\u064B-\u065F\u0670\u1AB0-\u1AFF\u1DC0-\u1DFF]', '', 'g');
        text := normalize(text, NFC);
    END IF;
    IF octet_length(text) > length(text) THEN
        text := translate(text,
            'ØøŁłĐđÐðĦħŦŧıƏΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩςАБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЂЄЅІЈЉЊЋЏҐ',
            'oollddddhhttiəαβγδεζηθικλμνξοπρστυφχψωσабвгдежзиклмнопрстуфхцчшщъыьэюяђєѕіјљњћџґ');
        text := replace(replace(replace(replace(replace(replace(replace(replace(text,
            'ß', 'ss'), 'ẞ', 'ss'), 'æ', 'ae'), 'Æ', 'ae'), 'œ', 'oe'), 'Œ', 'oe'), 'þ', 'th'), 'Þ', 'th');
    END IF;
    -- ASCII first: a Turkish locale would turn I into a dotless i.
    RETURN lower(lower(text COLLATE "C") COLLATE "default");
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
CREATE FUNCTION orders.list_returned_order() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
BEGIN
    UPDATE orders SET change_position = NULL WHERE id = NEW.order_id AND change_position IS NOT NULL;
    RETURN NULL;
END $$;
CREATE FUNCTION orders.name_query(name text) RETURNS tsquery
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    SET search_path TO 'orders'
    AS $$
BEGIN
    RETURN (SELECT string_agg(quote_literal(word) || ':*', ' & ') FROM unnest(name_words(name)) AS word)::tsquery;
END $$;
CREATE FUNCTION orders.name_words(name text) RETURNS text[]
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    RETURN array_remove(regexp_split_to_array(regexp_replace("left"(orders.fold_text(name), 400), '[\u3041-\u30FF\u3400-\u9FFF\uAC00-\uD7A3]'::text, ' \& '::text, 'g'::text), '[\u0001-\u002F\u003A-\u0040\u005B-\u0060\u007B-\u00BF\u02BC\u2000-\u206F\u3000-\u3003]+'::text), ''::text);
CREATE FUNCTION orders.number_changes(batch integer) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
DECLARE
    base bigint;
BEGIN
    PERFORM FROM orders WHERE change_position IS NULL ORDER BY id LIMIT 1;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    -- The clock keeps new positions above the cursors that readers hold when an older backup is restored.
    INSERT INTO change_feed AS feed (last_position) VALUES ((extract(epoch FROM clock_timestamp()) * 1000000)::bigint + batch)
        ON CONFLICT (singleton) DO UPDATE SET last_position = greatest(feed.last_position + batch, excluded.last_position)
        RETURNING last_position - batch INTO base;
    -- Waits briefly, in the lock order of checkouts: a row that is nearly always locked would otherwise always be skipped.
    BEGIN
        SET LOCAL lock_timeout = '100ms';
        PERFORM FROM orders WHERE change_position IS NULL ORDER BY id LIMIT batch FOR NO KEY UPDATE;
    EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
        NULL;
    END;
    WITH locked AS MATERIALIZED (
        SELECT ARRAY(SELECT id FROM orders WHERE change_position IS NULL
                     ORDER BY id LIMIT batch FOR NO KEY UPDATE SKIP LOCKED) AS ids)
    UPDATE orders SET change_position = base + array_position((SELECT ids FROM locked), id)
    WHERE id = ANY ((SELECT ids FROM locked)::uuid[]);
END $$;
CREATE FUNCTION orders.refuse_invoice_change() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    RAISE EXCEPTION 'an issued invoice cannot be changed or deleted' USING ERRCODE = 'restrict_violation';
END $$;
CREATE FUNCTION orders.update_recipient() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'orders'
    AS $$
DECLARE
    words tsvector := array_to_tsvector(name_words(NEW.shipping_address ->> 'full_name'));
BEGIN
    UPDATE order_keys SET recipient = words WHERE order_id = NEW.id;
    IF NOT FOUND THEN
        -- The next migration is still copying names, and must not keep the old one.
        INSERT INTO order_keys (order_id, recipient) VALUES (NEW.id, words)
            ON CONFLICT (order_id) DO UPDATE SET recipient = words;
    END IF;
    RETURN NULL;
END $$;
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
CREATE FUNCTION users.erase_metadata() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    NEW.metadata := NULL;
    NEW.private_metadata := NULL;
    RETURN NEW;
END $$;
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
CREATE FUNCTION users.revoke_tokens() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    IF (NEW.role, NEW.deleted_at, NEW.tokens_revoked_at) IS DISTINCT FROM (OLD.role, OLD.deleted_at, OLD.tokens_revoked_at)
        OR NEW.password_hash <> OLD.password_hash AND left(NEW.password_hash, 7) = left(OLD.password_hash, 7)
    THEN
        NEW.updated_at := greatest(clock_timestamp(), OLD.updated_at + interval '1 microsecond');
        NEW.tokens_revoked_at := NEW.updated_at;
    ELSE
        NEW.updated_at := greatest(NEW.updated_at, OLD.updated_at);
    END IF;
    RETURN NEW;
END $$;
CREATE TABLE cart.cart_items (
    id uuid NOT NULL,
    cart_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    metadata jsonb,
    private_metadata jsonb,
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
    discount_codes text[],
    metadata jsonb,
    private_metadata jsonb,
    CONSTRAINT carts_order CHECK (((status = ANY (ARRAY['checking_out'::text, 'ordered'::text])) = (order_id IS NOT NULL))),
    CONSTRAINT carts_owner CHECK (((status = ANY (ARRAY['active'::text, 'abandoned'::text])) OR (user_id IS NOT NULL))),
    CONSTRAINT carts_status CHECK ((status = ANY (ARRAY['active'::text, 'checking_out'::text, 'ordered'::text, 'abandoned'::text]))),
    CONSTRAINT carts_total CHECK ((total >= (0)::numeric))
);
CREATE TABLE cart.destination_revisions (
    latest boolean DEFAULT true NOT NULL,
    revision uuid NOT NULL,
    tax_revision uuid,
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
    shipping_tax text DEFAULT 'proportional'::text NOT NULL,
    CONSTRAINT destinations_country CHECK ((country_code ~ '^([A-Z]{2}|\*)$'::text)),
    CONSTRAINT destinations_free_from CHECK ((free_from >= (0)::numeric)),
    CONSTRAINT destinations_shipping CHECK ((shipping >= (0)::numeric)),
    CONSTRAINT destinations_shipping_tax CHECK ((shipping_tax = ANY (ARRAY['proportional'::text, 'highest_rate'::text, 'untaxed'::text]))),
    CONSTRAINT destinations_tax CHECK (((tax_percent >= (0)::numeric) AND (tax_percent <= (100)::numeric)))
);
CREATE TABLE cart.discount_codes (
    code text NOT NULL COLLATE pg_catalog."C",
    discount_id uuid NOT NULL,
    single_use boolean NOT NULL
);
CREATE TABLE cart.discounts (
    id uuid NOT NULL,
    terms jsonb NOT NULL,
    automatic boolean GENERATED ALWAYS AS ((((terms ->> 'code'::text) IS NULL) AND (((terms ->> 'requires_code'::text))::boolean IS NOT TRUE))) STORED NOT NULL,
    usage_limit integer GENERATED ALWAYS AS (((terms ->> 'usage_limit'::text))::integer) STORED,
    per_customer_limit integer GENERATED ALWAYS AS (((terms ->> 'per_customer_limit'::text))::integer) STORED,
    used integer DEFAULT 0 NOT NULL,
    disabled boolean DEFAULT false NOT NULL,
    covered_categories uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    generated_codes bigint DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT discounts_within_limit CHECK (((used >= 0) AND (used <= COALESCE(usage_limit, 0))))
)
WITH (fillfactor='70');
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
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'destination.set'::text, 'destination.remove'::text, 'shop.update'::text, 'page.save'::text, 'page.delete'::text, 'discount.create'::text, 'discount.update'::text, 'discount.generate_codes'::text, 'tax_rate.set'::text, 'tax_rate.remove'::text, 'tax_rate.import'::text, 'shipping_method.create'::text, 'shipping_method.update'::text, 'shipping_method.delete'::text]))),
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
CREATE TABLE cart.page_versions (
    id uuid NOT NULL,
    slug text NOT NULL,
    kind text NOT NULL,
    title text NOT NULL,
    published boolean NOT NULL,
    markdown text NOT NULL,
    html text NOT NULL,
    plain_text text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT page_versions_kind_check CHECK ((kind = ANY (ARRAY['legal_notice'::text, 'terms'::text, 'privacy'::text, 'returns'::text, 'other'::text])))
);
CREATE TABLE cart.pages (
    slug text NOT NULL,
    kind text NOT NULL,
    version uuid NOT NULL
);
CREATE TABLE cart.products (
    product_id uuid NOT NULL,
    name text NOT NULL,
    sku text NOT NULL,
    price numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    image_url text,
    version bigint NOT NULL,
    deleted boolean DEFAULT false NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    details_version bigint
);
CREATE TABLE cart.redemption_keys (
    latest boolean DEFAULT true NOT NULL,
    inner_key bytea NOT NULL,
    outer_key bytea NOT NULL,
    CONSTRAINT redemption_keys_latest_check CHECK (latest)
);
CREATE TABLE cart.redemptions (
    order_id uuid NOT NULL,
    discount_id uuid NOT NULL,
    state text DEFAULT 'held'::text NOT NULL,
    single_use_code text COLLATE pg_catalog."C",
    user_id uuid NOT NULL,
    email_hash bytea NOT NULL,
    currency character(3) NOT NULL,
    discounted numeric(19,4) NOT NULL,
    order_total numeric(19,4) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT redemptions_discounted_check CHECK ((discounted >= (0)::numeric)),
    CONSTRAINT redemptions_order_total_check CHECK ((order_total >= (0)::numeric)),
    CONSTRAINT redemptions_state_check CHECK ((state = ANY (ARRAY['held'::text, 'confirmed'::text, 'released'::text])))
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
    waiting_user uuid,
    waiting_email uuid,
    CONSTRAINT saga_states_status CHECK ((status = ANY (ARRAY['started'::text, 'completed'::text, 'compensated'::text])))
);
CREATE TABLE cart.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE cart.shipping_methods (
    id uuid NOT NULL,
    destination_id uuid NOT NULL,
    name text,
    pickup boolean NOT NULL,
    description text,
    currency character(3) NOT NULL,
    price numeric(19,4),
    free_from numeric(19,4),
    min_weight_grams integer,
    max_weight_grams integer,
    min_subtotal numeric(19,4),
    max_subtotal numeric(19,4),
    min_days integer,
    max_days integer,
    CONSTRAINT shipping_methods_default CHECK (
CASE
    WHEN (id = destination_id) THEN ((price IS NULL) AND (free_from IS NULL))
    ELSE ((price IS NOT NULL) AND (name IS NOT NULL))
END),
    CONSTRAINT shipping_methods_not_negative CHECK ((LEAST(price, free_from, (min_weight_grams)::numeric, (max_weight_grams)::numeric, min_subtotal, max_subtotal, (min_days)::numeric, (max_days)::numeric) >= (0)::numeric)),
    CONSTRAINT shipping_methods_ranges CHECK (((min_weight_grams <= max_weight_grams) AND (min_subtotal <= max_subtotal) AND (min_days <= max_days)))
);
CREATE TABLE cart.shop_settings (
    latest boolean DEFAULT true NOT NULL,
    revision bigint DEFAULT 0 NOT NULL,
    settings jsonb DEFAULT '{}'::jsonb NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT shop_settings_latest_check CHECK (latest)
);
CREATE TABLE cart.tax_rates (
    id uuid NOT NULL,
    scope bytea NOT NULL,
    country_code text NOT NULL COLLATE pg_catalog."C",
    region_code text NOT NULL COLLATE pg_catalog."C",
    postal_codes text[] NOT NULL,
    cities text[] NOT NULL,
    tax_class text NOT NULL,
    priority integer NOT NULL,
    percent numeric(6,3) NOT NULL,
    name text,
    category text NOT NULL,
    exemption_reason text,
    taxes_shipping boolean NOT NULL,
    CONSTRAINT tax_rates_category_check CHECK ((category = ANY (ARRAY['S'::text, 'Z'::text, 'E'::text, 'G'::text]))),
    CONSTRAINT tax_rates_category_fits CHECK (((category = 'S'::text) = (percent > (0)::numeric))),
    CONSTRAINT tax_rates_country_code_check CHECK ((country_code ~ '^([A-Z]{2}|\*)$'::text)),
    CONSTRAINT tax_rates_percent_check CHECK (((percent >= (0)::numeric) AND (percent <= (100)::numeric))),
    CONSTRAINT tax_rates_priority_check CHECK (((priority >= 0) AND (priority <= 10000)))
);
CREATE TABLE cart.wrong_codes (
    address text NOT NULL,
    attempts bigint NOT NULL,
    window_ends timestamp with time zone NOT NULL
);
CREATE TABLE catalog.change_feed (
    singleton boolean DEFAULT true NOT NULL,
    last_position bigint NOT NULL,
    CONSTRAINT change_feed_singleton_check CHECK (singleton)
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
CREATE TABLE catalog.import_chunks (
    import_id uuid NOT NULL,
    number integer NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY catalog.import_chunks ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE catalog.import_downloads (
    id bigint NOT NULL,
    import_id uuid NOT NULL,
    group_id uuid NOT NULL,
    line integer NOT NULL,
    url text NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE catalog.import_downloads ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME catalog.import_downloads_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE catalog.import_lines (
    import_id uuid NOT NULL,
    kind text NOT NULL,
    line integer NOT NULL,
    number bigint NOT NULL,
    details jsonb NOT NULL
);
ALTER TABLE catalog.import_lines ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME catalog.import_lines_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE catalog.imported_variants (
    product_id uuid NOT NULL,
    stock integer,
    handle text,
    source_id text
);
CREATE TABLE catalog.imports (
    id uuid NOT NULL,
    file_name text NOT NULL,
    size_bytes integer NOT NULL,
    actor text NOT NULL,
    status text DEFAULT 'uploading'::text NOT NULL,
    options jsonb DEFAULT '{}'::jsonb NOT NULL,
    summary jsonb,
    failure jsonb,
    "position" integer DEFAULT 0 NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    lease_id uuid,
    leased_until timestamp with time zone,
    previewed_at timestamp with time zone DEFAULT now() NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    allows_private_hosts boolean DEFAULT false NOT NULL,
    CONSTRAINT imports_lease CHECK (((lease_id IS NULL) OR (status = ANY (ARRAY['previewing'::text, 'importing'::text])))),
    CONSTRAINT imports_size CHECK ((size_bytes >= 0)),
    CONSTRAINT imports_status CHECK ((status = ANY (ARRAY['uploading'::text, 'previewing'::text, 'ready'::text, 'importing'::text, 'downloading'::text, 'completed'::text, 'failed'::text, 'cancelled'::text])))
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
    restocked integer DEFAULT 0 NOT NULL,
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
CREATE TABLE catalog.picture_sizes (
    file text NOT NULL,
    size integer NOT NULL,
    content_type text,
    bytes bytea
);
ALTER TABLE ONLY catalog.picture_sizes ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE catalog.picture_sources (
    url text NOT NULL COLLATE pg_catalog."C",
    file text NOT NULL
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
CREATE TABLE catalog.product_groups (
    id uuid NOT NULL,
    name text NOT NULL,
    slug text NOT NULL,
    description_html text,
    images text[] DEFAULT '{}'::text[] NOT NULL,
    version bigint DEFAULT 1 NOT NULL,
    deleted_at timestamp with time zone,
    manufacturer text,
    safety_information text,
    CONSTRAINT product_groups_html_length CHECK ((char_length(description_html) <= 100000)),
    CONSTRAINT product_groups_images_count CHECK ((cardinality(images) <= 250)),
    CONSTRAINT product_groups_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 255))),
    CONSTRAINT product_groups_slug_length CHECK (((char_length(slug) >= 1) AND (char_length(slug) <= 255)))
);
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
    group_id uuid NOT NULL,
    options jsonb DEFAULT '[]'::jsonb NOT NULL,
    is_draft boolean DEFAULT false NOT NULL,
    compare_at_price numeric(19,4),
    stock_policy text DEFAULT 'tracked'::text NOT NULL,
    weight_grams integer,
    barcode text,
    net_content jsonb,
    brand text,
    tags text[] DEFAULT '{}'::text[] NOT NULL,
    other_category_ids uuid[] DEFAULT '{}'::uuid[] NOT NULL,
    search tsvector GENERATED ALWAYS AS ((catalog.search_words(name, sku, category_name, description) || catalog.search_labels(brand, tags, barcode))) STORED,
    tax_class text,
    requires_shipping boolean DEFAULT true NOT NULL,
    metadata jsonb,
    private_metadata jsonb,
    change_position bigint,
    CONSTRAINT products_description_length CHECK ((char_length(description) <= 50000)),
    CONSTRAINT products_image_url_length CHECK ((char_length(image_url) <= 2048)),
    CONSTRAINT products_images_count CHECK ((cardinality(images) <= 250)),
    CONSTRAINT products_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 200))),
    CONSTRAINT products_options_count CHECK ((jsonb_array_length(options) <= 3)),
    CONSTRAINT products_price_not_negative CHECK ((price >= (0)::numeric)),
    CONSTRAINT products_sku_length CHECK (((char_length(sku) >= 1) AND (char_length(sku) <= 255))),
    CONSTRAINT products_stock_not_negative CHECK (((stock_quantity >= 0) OR (stock_policy <> 'tracked'::text))),
    CONSTRAINT products_stock_policy CHECK ((stock_policy = ANY (ARRAY['tracked'::text, 'untracked'::text, 'backorder'::text])))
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
CREATE TABLE messaging.broker_use (
    is_used boolean DEFAULT true NOT NULL,
    since timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT broker_use_is_used_check CHECK (is_used)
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
CREATE TABLE orders.change_feed (
    singleton boolean DEFAULT true NOT NULL,
    last_position bigint NOT NULL,
    CONSTRAINT change_feed_singleton_check CHECK (singleton)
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
CREATE TABLE orders.fulfillment_items (
    fulfillment_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    CONSTRAINT fulfillment_items_quantity_check CHECK ((quantity > 0))
);
CREATE TABLE orders.fulfillments (
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    number integer NOT NULL,
    tracking jsonb,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    cancelled_at timestamp with time zone,
    CONSTRAINT fulfillments_number_check CHECK ((number > 0))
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
CREATE TABLE orders.invoice_series (
    series text NOT NULL,
    last_sequence bigint NOT NULL,
    last_issued_on date NOT NULL,
    CONSTRAINT invoice_series_last_sequence_check CHECK ((last_sequence > 0))
);
CREATE TABLE orders.invoices (
    id uuid NOT NULL,
    kind text NOT NULL,
    series text NOT NULL,
    sequence bigint NOT NULL,
    number text NOT NULL,
    issued_on date NOT NULL,
    order_id uuid NOT NULL,
    order_number text NOT NULL,
    user_id uuid NOT NULL,
    refund_id uuid,
    corrects_number text,
    buyer_name text NOT NULL,
    currency character(3) NOT NULL,
    net numeric(19,4) NOT NULL,
    tax numeric(19,4) NOT NULL,
    total numeric(19,4) NOT NULL,
    document jsonb NOT NULL,
    has_xml boolean DEFAULT true NOT NULL,
    CONSTRAINT invoices_amounts_check CHECK (((net >= (0)::numeric) AND (tax >= (0)::numeric) AND (total = (net + tax)))),
    CONSTRAINT invoices_kind_check CHECK ((kind = ANY (ARRAY['invoice'::text, 'credit_note'::text, 'correction'::text]))),
    CONSTRAINT invoices_refund_check CHECK ((((kind = 'invoice'::text) = (refund_id IS NULL)) AND ((kind = 'invoice'::text) = (corrects_number IS NULL)))),
    CONSTRAINT invoices_sequence_check CHECK ((sequence > 0))
);
CREATE TABLE orders.invoices_due (
    order_id uuid NOT NULL,
    reasons text[] NOT NULL,
    queued_at timestamp with time zone DEFAULT now() NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT invoices_due_reasons_check CHECK ((reasons <@ ARRAY['invoice'::text, 'confirmation'::text, 'shipment'::text, 'refund'::text]))
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000');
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
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'order.ship'::text, 'order.deliver'::text, 'order.cancel'::text, 'order.correct_address'::text, 'mail.retry'::text, 'withdrawal.complete'::text, 'fulfillment.cancel'::text, 'fulfillment.update'::text, 'order.cancel_items'::text, 'order.refund_items'::text, 'order.add_note'::text, 'order.delete_note'::text, 'return.create'::text, 'return.approve'::text, 'return.decline'::text, 'return.receive'::text, 'return.refund'::text, 'return.close'::text, 'invoice.issue'::text, 'order.update_metadata'::text]))),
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
    discount numeric(19,4) DEFAULT 0 NOT NULL,
    gross numeric(19,4),
    tax numeric(19,4),
    tax_percent numeric(6,3),
    tax_category text,
    price_details jsonb,
    shipped integer DEFAULT 0 NOT NULL,
    cancelled integer DEFAULT 0 NOT NULL,
    in_return integer DEFAULT 0 NOT NULL,
    returned integer DEFAULT 0 NOT NULL,
    credited integer DEFAULT 0 NOT NULL,
    refunded integer DEFAULT 0 NOT NULL,
    refund_failed integer DEFAULT 0 NOT NULL,
    restocked integer DEFAULT 0 NOT NULL,
    restock_confirmed integer DEFAULT 0 NOT NULL,
    metadata jsonb,
    private_metadata jsonb,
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
CREATE SEQUENCE orders.order_numbers
    START WITH 100001
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE orders.order_keys (
    order_id uuid NOT NULL,
    number text DEFAULT ('P-'::text || nextval('orders.order_numbers'::regclass)) NOT NULL,
    recipient tsvector
);
CREATE TABLE orders.order_notes (
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    text text NOT NULL,
    author text NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE orders.order_refund_parts (
    refund_id uuid NOT NULL,
    "position" integer NOT NULL,
    product_id uuid,
    quantity integer NOT NULL,
    gross numeric(19,4) NOT NULL,
    tax numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    tax_percent numeric(6,3),
    tax_category text,
    CONSTRAINT order_refund_parts_check CHECK (((tax >= (0)::numeric) AND (tax <= gross))),
    CONSTRAINT order_refund_parts_position_check CHECK (("position" >= 0)),
    CONSTRAINT order_refund_parts_quantity_check CHECK ((quantity >= 0))
);
CREATE TABLE orders.order_refunds (
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    kind text NOT NULL,
    status text NOT NULL,
    amount numeric(19,4) NOT NULL,
    tax numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    reason text,
    return_id uuid,
    asked_by uuid,
    failure_reason text,
    created_at timestamp with time zone NOT NULL,
    succeeded_at timestamp with time zone,
    failed_at timestamp with time zone,
    CONSTRAINT order_refunds_check CHECK (((tax >= (0)::numeric) AND (tax <= amount))),
    CONSTRAINT order_refunds_kind_check CHECK ((kind = ANY (ARRAY['items'::text, 'amount'::text]))),
    CONSTRAINT order_refunds_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'succeeded'::text, 'failed'::text])))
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
    billing_address jsonb,
    terms_version uuid,
    priced_subtotal numeric(19,4),
    price_details jsonb,
    tax_country text,
    tax_region text,
    has_parcels boolean DEFAULT false NOT NULL,
    refunds_revision bigint DEFAULT 0 NOT NULL,
    metadata jsonb,
    private_metadata jsonb,
    change_position bigint,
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
CREATE TABLE orders.return_items (
    return_id uuid NOT NULL,
    product_id uuid NOT NULL,
    quantity integer NOT NULL,
    received integer NOT NULL,
    restocked integer NOT NULL,
    CONSTRAINT return_items_check CHECK (((received <= quantity) AND ((restocked >= 0) AND (restocked <= received)))),
    CONSTRAINT return_items_quantity_check CHECK ((quantity > 0))
);
CREATE TABLE orders.returns (
    id uuid NOT NULL,
    order_id uuid NOT NULL,
    number text NOT NULL,
    status text NOT NULL,
    reason text NOT NULL,
    comment text,
    staff_message text,
    withdrawal_id uuid,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    CONSTRAINT returns_status_check CHECK ((status = ANY (ARRAY['REQUESTED'::text, 'APPROVED'::text, 'DECLINED'::text, 'RECEIVED'::text, 'CLOSED'::text])))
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
CREATE TABLE orders.sale_checks (
    order_id uuid NOT NULL,
    token uuid DEFAULT gen_random_uuid() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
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
CREATE TABLE orders.withdrawals (
    id uuid NOT NULL,
    received_at timestamp with time zone DEFAULT now() NOT NULL,
    name text NOT NULL,
    order_number text NOT NULL,
    email text NOT NULL,
    emailed boolean NOT NULL,
    order_id uuid,
    customer_id uuid,
    sender_id uuid,
    network text,
    done_at timestamp with time zone,
    return_id uuid
);
CREATE TABLE payments.disputes (
    payment_id uuid NOT NULL,
    reference text NOT NULL,
    amount numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    status text NOT NULL,
    reason text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    CONSTRAINT disputes_amount_check CHECK ((amount >= (0)::numeric)),
    CONSTRAINT disputes_status_check CHECK ((status = ANY (ARRAY['inquiry'::text, 'closed'::text, 'open'::text, 'lost'::text, 'won'::text])))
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
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'payment.refund'::text, 'payment.take_back'::text, 'payment.resend_refund'::text, 'payment.abandon_refund'::text, 'payment.mark_paid'::text]))),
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
CREATE TABLE payments.payment_checks (
    payment_id uuid NOT NULL,
    rounds integer DEFAULT 0 NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL
);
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
    order_number text,
    email text,
    language text,
    payment_url text,
    polls integer DEFAULT 0 NOT NULL,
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
    origin text DEFAULT 'shop'::text NOT NULL,
    resends integer DEFAULT 0 NOT NULL,
    CONSTRAINT refunds_amount_check CHECK ((amount > (0)::numeric)),
    CONSTRAINT refunds_origin_check CHECK ((origin = ANY (ARRAY['shop'::text, 'provider'::text, 'dispute'::text]))),
    CONSTRAINT refunds_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'succeeded'::text, 'failed'::text])))
);
CREATE TABLE payments.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
CREATE TABLE payments.shop_mode (
    only_row boolean DEFAULT true NOT NULL,
    live boolean NOT NULL,
    CONSTRAINT shop_mode_only_row_check CHECK (only_row)
);
CREATE TABLE payments.stripe_intents (
    payment_id uuid NOT NULL,
    intent_id text,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE payments.stripe_refund_keys (
    key text NOT NULL,
    first_used_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE payments.stripe_sessions (
    payment_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    session_id text,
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
CREATE TABLE payments.test_provider_pages (
    key uuid NOT NULL,
    token text NOT NULL,
    order_id uuid NOT NULL,
    amount numeric(19,4) NOT NULL,
    currency character(3) NOT NULL,
    order_number text,
    language text,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE payments.test_provider_refunds (
    key uuid NOT NULL,
    charge_key uuid NOT NULL,
    amount numeric(19,4) NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT test_provider_refunds_amount_check CHECK ((amount > (0)::numeric))
);
CREATE TABLE users.api_keys (
    id uuid NOT NULL,
    name text NOT NULL,
    prefix text NOT NULL,
    secret_hash bytea NOT NULL,
    permissions text[] NOT NULL,
    expires_at timestamp with time zone,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    created_by uuid NOT NULL,
    last_used_at timestamp with time zone,
    revoked_at timestamp with time zone,
    CONSTRAINT api_keys_has_permission CHECK ((cardinality(permissions) > 0)),
    CONSTRAINT api_keys_name_length CHECK (((char_length(name) >= 1) AND (char_length(name) <= 100)))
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
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'user.set_role'::text, 'user.update'::text, 'user.close'::text, 'mail.retry'::text, 'staff.invite'::text, 'staff.revoke_invitation'::text, 'staff.accept_invitation'::text, 'staff.set_role'::text, 'staff.remove'::text, 'staff_role.create'::text, 'staff_role.update'::text, 'staff_role.delete'::text, 'totp.enable'::text, 'totp.disable'::text, 'totp.reset'::text, 'api_key.create'::text, 'api_key.revoke'::text]))),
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
CREATE TABLE users.setup (
    id boolean DEFAULT true NOT NULL,
    link_hash bytea,
    link_expires_at timestamp with time zone,
    is_live boolean DEFAULT false NOT NULL,
    demo_removed boolean DEFAULT false NOT NULL,
    CONSTRAINT setup_one_row CHECK (id)
);
CREATE TABLE users.staff_invitations (
    id uuid NOT NULL,
    email text NOT NULL,
    role_id uuid NOT NULL,
    invited_by uuid NOT NULL,
    token_hash bytea NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE users.staff_roles (
    id uuid NOT NULL,
    name text NOT NULL,
    permissions text[] NOT NULL,
    CONSTRAINT staff_roles_grant_something CHECK ((cardinality(permissions) > 0))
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
    tokens_revoked_at timestamp with time zone,
    staff_role_id uuid,
    permissions text[] DEFAULT '{}'::text[] NOT NULL,
    totp_secret bytea,
    totp_enabled boolean DEFAULT false NOT NULL,
    totp_last_step bigint DEFAULT 0 NOT NULL,
    recovery_codes bytea[] DEFAULT '{}'::bytea[] NOT NULL,
    metadata jsonb,
    private_metadata jsonb,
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
GRANT USAGE ON SCHEMA messaging TO prost_messaging;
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.price_history TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.categories TO prost_products;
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
REVOKE ALL ON FUNCTION messaging.is_broker_used() FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_users;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_products;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_cart;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_orders;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_payments;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_analytics;
GRANT ALL ON FUNCTION messaging.is_broker_used() TO prost_gateway;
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
REVOKE ALL ON FUNCTION messaging.record_broker_use() FROM PUBLIC;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_users;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_products;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_cart;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_orders;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_payments;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_analytics;
GRANT ALL ON FUNCTION messaging.record_broker_use() TO prost_gateway;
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.discount_codes TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.discounts TO prost_cart;
GRANT SELECT,INSERT ON TABLE cart.events TO prost_cart;
GRANT SELECT,INSERT ON TABLE cart.events_default TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.failed_attempts TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.idempotency_records TO prost_cart;
GRANT USAGE ON SEQUENCE cart.idempotency_records_id_seq TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.inventory_locks TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.operator_acts TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.outbox TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.page_versions TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.pages TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.products TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.redemption_keys TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.redemptions TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.saga_states TO prost_cart;
GRANT SELECT ON TABLE cart.schema_migrations TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.shipping_methods TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.shop_settings TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.tax_rates TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE cart.wrong_codes TO prost_cart;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.change_feed TO prost_products;
GRANT SELECT,INSERT ON TABLE catalog.events TO prost_products;
GRANT SELECT,INSERT ON TABLE catalog.events_default TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.failed_attempts TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.idempotency_records TO prost_products;
GRANT USAGE ON SEQUENCE catalog.idempotency_records_id_seq TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.import_chunks TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.import_downloads TO prost_products;
GRANT USAGE ON SEQUENCE catalog.import_downloads_id_seq TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.import_lines TO prost_products;
GRANT USAGE ON SEQUENCE catalog.import_lines_number_seq TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.imported_variants TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.imports TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.inventory_history TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.inventory_reservations TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.operator_acts TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.order_holds TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.outbox TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.past_sales TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.picture_sizes TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.picture_sources TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.pictures TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.product_groups TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE catalog.products TO prost_products;
GRANT SELECT ON TABLE catalog.schema_migrations TO prost_products;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.change_feed TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.compensation_log TO prost_orders;
GRANT USAGE ON SEQUENCE orders.compensation_log_id_seq TO prost_orders;
GRANT SELECT,INSERT ON TABLE orders.events TO prost_orders;
GRANT SELECT,INSERT ON TABLE orders.events_default TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.failed_attempts TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.fulfillment_items TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.fulfillments TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.idempotency_records TO prost_orders;
GRANT USAGE ON SEQUENCE orders.idempotency_records_id_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.inventory_reservations TO prost_orders;
GRANT USAGE ON SEQUENCE orders.inventory_reservations_id_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.invoice_series TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.invoices TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.invoices_due TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.mails TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.operator_acts TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_items TO prost_orders;
GRANT USAGE ON SEQUENCE orders.order_items_id_seq TO prost_orders;
GRANT USAGE ON SEQUENCE orders.order_numbers TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_keys TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_notes TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_refund_parts TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.order_refunds TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.orders TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.outbox TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.parcels TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.return_items TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.returns TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.saga_states TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.sale_checks TO prost_orders;
GRANT SELECT ON TABLE orders.schema_migrations TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.timeline TO prost_orders;
GRANT USAGE ON SEQUENCE orders.timeline_heard_seq TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE orders.withdrawals TO prost_orders;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.disputes TO prost_payments;
GRANT SELECT,INSERT ON TABLE payments.events TO prost_payments;
GRANT SELECT,INSERT ON TABLE payments.events_default TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.failed_attempts TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.idempotency_records TO prost_payments;
GRANT USAGE ON SEQUENCE payments.idempotency_records_id_seq TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.operator_acts TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.outbox TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.payment_checks TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.payments TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.refunds TO prost_payments;
GRANT SELECT ON TABLE payments.schema_migrations TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.shop_mode TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.stripe_intents TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.stripe_refund_keys TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.stripe_sessions TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.test_provider_charges TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.test_provider_pages TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE payments.test_provider_refunds TO prost_payments;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.api_keys TO prost_users;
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
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.setup TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.staff_invitations TO prost_users;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE users.staff_roles TO prost_users;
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
	('8dcf160f-9380-4680-8832-5c94eb6c573a', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1.5000, 'EUR', '2026-12-27 04:54:38.878668+00', '2026-12-27 04:54:38.878668+00', '[{"key": "note", "value": "Happy birthday"}]', NULL),
	('eb87d3a3-ad91-4a5f-b275-8fd7903dac7d', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 6, 1.5000, 'EUR', '2026-12-27 04:54:39.44119+00', '2026-12-27 04:54:39.44119+00', '[{"key": "note", "value": "Happy birthday"}]', NULL),
	('9545c4c2-8f57-4258-a912-3e362463e5b4', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 2, 7.9000, 'EUR', '2026-12-27 04:54:43.319767+00', '2026-12-27 04:54:43.319767+00', NULL, NULL),
	('dc8e3a4d-7395-4b5a-ac05-40e82b3d0495', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-b879-7275-b473-ebf13beafa75', 1, 24.0000, 'EUR', '2026-12-27 04:54:43.338549+00', '2026-12-27 04:54:43.338549+00', NULL, NULL),
	('6b50b3a2-87f1-49d9-bb60-41db65087c2e', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:43.516291+00', '2026-12-27 04:54:43.516291+00', NULL, NULL),
	('5e475b2a-a504-4cec-aedf-1789731bba78', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:43.956508+00', '2026-12-27 04:54:43.956508+00', NULL, NULL),
	('64a16728-5eeb-4ec3-bb2e-e318291863ce', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.117575+00', '2026-12-27 04:54:44.117575+00', NULL, NULL),
	('8e2a22c8-4c43-4c13-b6cd-032c25529827', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.296314+00', '2026-12-27 04:54:44.296314+00', NULL, NULL),
	('f2e22572-cb68-4b16-b9a1-476f0e1f0ad6', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.510003+00', '2026-12-27 04:54:44.510003+00', NULL, NULL),
	('e36ecca2-aa1d-40f7-ba19-867dc8040404', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-b879-7275-b473-ebf13beafa75', 2, 24.0000, 'EUR', '2026-12-27 04:54:45.016184+00', '2026-12-27 04:54:45.016184+00', NULL, NULL),
	('dcb57ea0-06e1-48ed-a751-08b2ddd8edc4', '43c580aa-a78d-44d1-9cdf-360bcbed23eb', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.215267+00', '2026-12-27 04:54:45.215267+00', NULL, NULL),
	('833e001e-f410-4cc2-ad37-73aec2ff0457', 'c27031af-20ef-43bc-9771-8023bdc4535e', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.229712+00', '2026-12-27 04:54:45.229712+00', NULL, NULL),
	('1d736c31-c415-4325-8e6d-d53ca9d6f020', 'db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.251685+00', '2026-12-27 04:54:45.251685+00', NULL, NULL),
	('e4defac9-5446-4f45-bd4c-729c6c3acfb5', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.271768+00', '2026-12-27 04:54:45.271768+00', NULL, NULL),
	('44c67f89-981a-4ac5-a07c-ef684ccc505e', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.282784+00', '2026-12-27 04:54:45.282784+00', NULL, NULL);
INSERT INTO cart.carts VALUES
	('20b2e3b1-8663-4ce4-a201-37a1ba439d71', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 'active', 0.0000, 'EUR', 2, NULL, '2026-12-27 04:54:38.793335+00', '2026-12-27 04:54:38.799669+00', NULL, NULL, NULL, '[{"key": "note", "value": "Happy birthday"}]', NULL),
	('d90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 'ordered', 1.5000, 'EUR', 4, '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '2026-12-27 04:54:38.878668+00', '2026-12-27 04:54:39.283934+00', NULL, NULL, '{WELCOME}', NULL, NULL),
	('13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 'ordered', 9.0000, 'EUR', 4, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '2026-12-27 04:54:39.44119+00', '2026-12-27 04:54:39.625945+00', NULL, NULL, '{WELCOME}', NULL, NULL),
	('51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-a9c9-7648-8754-5e502c4c5130', 'ordered', 39.8000, 'EUR', 4, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '2026-12-27 04:54:43.319767+00', '2026-12-27 04:54:43.493785+00', NULL, NULL, NULL, NULL, NULL),
	('3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ordered', 7.9000, 'EUR', 3, '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '2026-12-27 04:54:43.516291+00', '2026-12-27 04:54:43.89341+00', NULL, NULL, NULL, NULL, NULL),
	('f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ordered', 7.9000, 'EUR', 3, '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '2026-12-27 04:54:43.956508+00', '2026-12-27 04:54:44.09115+00', NULL, NULL, NULL, NULL, NULL),
	('8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ordered', 7.9000, 'EUR', 3, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '2026-12-27 04:54:44.117575+00', '2026-12-27 04:54:44.22802+00', NULL, NULL, NULL, NULL, NULL),
	('d9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ordered', 7.9000, 'EUR', 3, '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '2026-12-27 04:54:44.296314+00', '2026-12-27 04:54:44.431268+00', NULL, NULL, NULL, NULL, NULL),
	('6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ordered', 7.9000, 'EUR', 3, '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '2026-12-27 04:54:44.510003+00', '2026-12-27 04:54:44.663469+00', NULL, NULL, NULL, NULL, NULL),
	('003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 'active', 48.0000, 'EUR', 3, NULL, '2026-12-27 04:54:45.016184+00', '2026-12-27 04:54:45.094764+00', NULL, '2026-12-27 04:54:45.094764+00', NULL, NULL, NULL),
	('277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 'checking_out', 7.9000, 'EUR', 2, '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '2026-12-27 04:54:45.282784+00', '2026-12-27 04:54:45.741165+00', NULL, NULL, NULL, NULL, NULL),
	('ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'checking_out', 7.9000, 'EUR', 2, '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '2026-12-27 04:54:45.271768+00', '2026-12-27 04:54:45.924459+00', NULL, NULL, NULL, NULL, NULL),
	('db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'checking_out', 7.9000, 'EUR', 2, '01a2b5da-19b9-7613-9b15-c9878e26732f', '2026-12-27 04:54:45.251685+00', '2026-12-27 04:54:59.256123+00', NULL, NULL, NULL, NULL, NULL),
	('c27031af-20ef-43bc-9771-8023bdc4535e', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 'checking_out', 7.9000, 'EUR', 2, '01a2b5da-1a8c-705d-af1b-e75094cb9854', '2026-12-27 04:54:45.229712+00', '2026-12-27 04:54:59.467166+00', NULL, NULL, NULL, NULL, NULL),
	('43c580aa-a78d-44d1-9cdf-360bcbed23eb', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'checking_out', 7.9000, 'EUR', 2, '01a2b5da-1b7e-7145-9841-c1004800edf5', '2026-12-27 04:54:45.215267+00', '2026-12-27 04:54:59.69282+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO cart.destination_revisions VALUES
	(true, 'b6fa4310-cde5-4847-923d-26b11fd36aa6', '593c2e14-0aae-40d6-9b6a-df833de8752f');
INSERT INTO cart.destinations VALUES
	('01a2b5d9-bb6e-76b5-a3ba-8e14e2301895', 'DE', 'EUR', 4.9000, NULL, 19.000, true, '2026-12-27 04:54:35.117009+00', 'proportional'),
	('01a2b5d9-bb83-7340-97ab-61038cc16f6b', '*', 'EUR', 9.0000, 50.0000, 5.000, false, '2026-12-27 04:54:35.135617+00', 'proportional');
INSERT INTO cart.discount_codes VALUES
	('WELCOME', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', false),
	('VIP-9C7TAJKEQAWK', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', true),
	('VIP-EW6MRKKMWKAC', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', true);
INSERT INTO cart.discounts VALUES
	('01a2b5d9-bc01-74b7-a0af-a4084f143217', '{"code": null, "name": "Tins", "amount": null, "target": "product", "ends_on": null, "percent": "20", "priority": 0, "starts_on": null, "combinable": true, "product_ids": ["01a2b5d9-b8a1-7359-b676-a1d073a40fb4"], "usage_limit": null, "category_ids": [], "min_quantity": null, "min_subtotal": null, "requires_code": false, "product_group_ids": [], "per_customer_limit": null}', DEFAULT, DEFAULT, DEFAULT, 0, false, '{}', 0, '2026-12-27 04:54:35.265809+00', '2026-12-27 04:54:35.265809+00'),
	('01a2b5d9-bc10-75dd-aad8-21186a4c36b9', '{"code": "WELCOME", "name": "Welcome", "amount": null, "target": "order", "ends_on": null, "percent": "10", "priority": 0, "starts_on": null, "combinable": true, "product_ids": [], "usage_limit": 5, "category_ids": [], "min_quantity": null, "min_subtotal": null, "requires_code": false, "product_group_ids": [], "per_customer_limit": null}', DEFAULT, DEFAULT, DEFAULT, 2, false, '{}', 2, '2026-12-27 04:54:35.282691+00', '2026-12-27 04:54:35.307912+00');
INSERT INTO cart.events VALUES
	('01a2b5d9-c954-755c-bccd-946c65a901ff', '2026-12-27 04:54:38.669739+00', 'ItemAddedToCart', 'cart', '83ad7081-90d5-40c5-b0ed-1541bdfa694d', '01a2b5d9-c94a-77bc-a14c-62505c5efcd5', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-c954-755c-bccd-946c65a901ff","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d","aggregate_version":2,"correlation_id":"01a2b5d9-c94a-77bc-a14c-62505c5efcd5","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:38.676111825Z","source":"cart","payload":{"cart_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d","user_id":null,"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"unit_price":{"amount":"1.50","currency":"EUR"}}}', NULL),
	('01a2b5d9-c969-77e5-99ff-4f9f17f9a688', '2026-12-27 04:54:38.692738+00', 'CartChanged', 'cart', '83ad7081-90d5-40c5-b0ed-1541bdfa694d', '01a2b5d9-c964-7738-a918-162eedded446', 'cart.events', 'cart.changed', '{"event_id":"01a2b5d9-c969-77e5-99ff-4f9f17f9a688","event_type":"CartChanged","aggregate_type":"cart","aggregate_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d","aggregate_version":3,"correlation_id":"01a2b5d9-c964-7738-a918-162eedded446","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:38.697367471Z","source":"cart","payload":{"cart_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d","total":{"amount":"4.50","currency":"EUR"}}}', NULL),
	('01a2b5d9-c9a2-77b8-af56-398ebf43a870', '2026-12-27 04:54:38.752326+00', 'CartCleared', 'cart', '83ad7081-90d5-40c5-b0ed-1541bdfa694d', '01a2b5d9-c9a0-746c-8192-a05e91d78e95', 'cart.events', 'cart.cleared', '{"event_id":"01a2b5d9-c9a2-77b8-af56-398ebf43a870","event_type":"CartCleared","aggregate_type":"cart","aggregate_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d","aggregate_version":7,"correlation_id":"01a2b5d9-c9a0-746c-8192-a05e91d78e95","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:38.754285440Z","source":"cart","payload":{"cart_id":"83ad7081-90d5-40c5-b0ed-1541bdfa694d"}}', NULL),
	('01a2b5d9-ca1f-74d1-88b6-29593796a5cc', '2026-12-27 04:54:38.878668+00', 'ItemAddedToCart', 'cart', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-ca1e-7448-b3b4-99cc4243c71b', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-ca1f-74d1-88b6-29593796a5cc","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","aggregate_version":1,"correlation_id":"01a2b5d9-ca1e-7448-b3b4-99cc4243c71b","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:38.879366164Z","source":"cart","payload":{"cart_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"unit_price":{"amount":"1.50","currency":"EUR"}}}', NULL),
	('01a2b5d9-ca50-7765-9abb-e236a33a4be3', '2026-12-27 04:54:38.922573+00', 'CartCheckoutInitiated', 'cart', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-ca50-7765-9abb-e236a33a4be3","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","aggregate_version":3,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:38.928481006Z","source":"cart","payload":{"cart_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":1,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"0.42","currency":"EUR"}}],"total":{"amount":"6.98","currency":"EUR"},"charges":{"shipping_total":{"amount":"5.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"1.11","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.42","currency":"EUR"},"gross":{"amount":"1.08","currency":"EUR"},"tax":{"amount":"0.17","currency":"EUR"},"rate":{"percent":"19","category":"standard"}}],"discounts":[{"id":"01a2b5d9-bc01-74b7-a0af-a4084f143217","name":"Tins","target":"product","percent":"20","amount":{"amount":"0.30","currency":"EUR"}},{"id":"01a2b5d9-bc10-75dd-aad8-21186a4c36b9","name":"Welcome","code":"WELCOME","target":"order","percent":"10","amount":{"amount":"0.12","currency":"EUR"}}],"shipping_method":{"id":"01a2b5d9-bba6-7005-9c2a-bf793e5761b8","name":"Express","max_days":1},"shipping_parts":[{"rate":{"percent":"19","category":"standard"},"gross":{"amount":"5.90","currency":"EUR"},"tax":{"amount":"0.94","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"19","category":"standard"},"net":{"amount":"5.87","currency":"EUR"},"amount":{"amount":"1.11","currency":"EUR"}}],"items_total":{"amount":"1.50","currency":"EUR"},"discount_total":{"amount":"0.42","currency":"EUR"},"subtotal":{"amount":"1.08","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"5.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"1.11","currency":"EUR"}},"total":{"amount":"6.98","currency":"EUR"}},"payment_method":"bank_transfer","transfer_days":7,"shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"},"metadata":{"entries":[],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","entries":[{"key":"note","value":"Happy birthday"}]}]}}}', NULL),
	('01a2b5d9-cc51-72a1-9260-9a047652e40f', '2026-12-27 04:54:39.44119+00', 'ItemAddedToCart', 'cart', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-cc50-738f-8f43-b3cb58bea34f', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-cc51-72a1-9260-9a047652e40f","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","aggregate_version":1,"correlation_id":"01a2b5d9-cc50-738f-8f43-b3cb58bea34f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.441719299Z","source":"cart","payload":{"cart_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":6,"unit_price":{"amount":"1.50","currency":"EUR"}}}', NULL),
	('01a2b5d9-cc70-7519-9a83-b6311283bc2d', '2026-12-27 04:54:39.471222+00', 'CartCheckoutInitiated', 'cart', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-cc70-7519-9a83-b6311283bc2d","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","aggregate_version":3,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.472752085Z","source":"cart","payload":{"cart_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":6,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"2.52","currency":"EUR"}}],"total":{"amount":"12.38","currency":"EUR"},"charges":{"shipping_total":{"amount":"5.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"1.98","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"2.52","currency":"EUR"},"gross":{"amount":"6.48","currency":"EUR"},"tax":{"amount":"1.04","currency":"EUR"},"rate":{"percent":"19","category":"standard"}}],"discounts":[{"id":"01a2b5d9-bc01-74b7-a0af-a4084f143217","name":"Tins","target":"product","percent":"20","amount":{"amount":"1.80","currency":"EUR"}},{"id":"01a2b5d9-bc10-75dd-aad8-21186a4c36b9","name":"Welcome","code":"WELCOME","target":"order","percent":"10","amount":{"amount":"0.72","currency":"EUR"}}],"shipping_method":{"id":"01a2b5d9-bba6-7005-9c2a-bf793e5761b8","name":"Express","max_days":1},"shipping_parts":[{"rate":{"percent":"19","category":"standard"},"gross":{"amount":"5.90","currency":"EUR"},"tax":{"amount":"0.94","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"19","category":"standard"},"net":{"amount":"10.40","currency":"EUR"},"amount":{"amount":"1.98","currency":"EUR"}}],"items_total":{"amount":"9.00","currency":"EUR"},"discount_total":{"amount":"2.52","currency":"EUR"},"subtotal":{"amount":"6.48","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"5.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"1.98","currency":"EUR"}},"total":{"amount":"12.38","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"},"metadata":{"entries":[],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","entries":[{"key":"note","value":"Happy birthday"}]}]}}}', NULL),
	('01a2b5d9-db78-756c-94eb-8008f61fd5d9', '2026-12-27 04:54:43.319767+00', 'ItemAddedToCart', 'cart', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-db72-737a-a3f8-e8f4de629887', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-db78-756c-94eb-8008f61fd5d9","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","aggregate_version":1,"correlation_id":"01a2b5d9-db72-737a-a3f8-e8f4de629887","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.320569126Z","source":"cart","payload":{"cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-db8f-7435-a1ce-ee137676e1f8', '2026-12-27 04:54:43.338549+00', 'ItemAddedToCart', 'cart', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-db7e-7737-96ce-d328a92c465e', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-db8f-7435-a1ce-ee137676e1f8","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","aggregate_version":2,"correlation_id":"01a2b5d9-db7e-7737-96ce-d328a92c465e","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.343367770Z","source":"cart","payload":{"cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","user_id":null,"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}}', NULL),
	('01a2b5d9-db97-75c9-b538-8b4dede66714', '2026-12-27 04:54:43.350051+00', 'CartCheckoutInitiated', 'cart', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-db97-75c9-b538-8b4dede66714","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","aggregate_version":3,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.351168992Z","source":"cart","payload":{"cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","user_id":"01a2b5d9-a9c9-7648-8754-5e502c4c5130","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"},"charges":{"shipping_total":{"amount":"9.00","currency":"EUR"},"tax_total":{"amount":"2.44","currency":"EUR"},"included_tax":{"amount":"0.00","currency":"EUR"}},"tax_rate":{"thousandths":5000,"included":false},"breakdown":{"tax_included":false,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"16.59","currency":"EUR"},"tax":{"amount":"0.79","currency":"EUR"},"rate":{"percent":"5","category":"standard"},"tax_class":"food"},{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"25.20","currency":"EUR"},"tax":{"amount":"1.20","currency":"EUR"},"rate":{"percent":"5","category":"standard"}}],"shipping_parts":[{"rate":{"percent":"5","category":"standard"},"gross":{"amount":"9.45","currency":"EUR"},"tax":{"amount":"0.45","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"5","category":"standard"},"net":{"amount":"48.80","currency":"EUR"},"amount":{"amount":"2.44","currency":"EUR"}}],"items_total":{"amount":"39.80","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"39.80","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"9.00","currency":"EUR"},"tax_total":{"amount":"2.44","currency":"EUR"},"included_tax":{"amount":"0.00","currency":"EUR"}},"total":{"amount":"51.24","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","region_code":"NY","postal_code":"12345","country_code":"US"}}}', NULL),
	('01a2b5d9-dc3c-7216-bf32-742f62951575', '2026-12-27 04:54:43.516291+00', 'ItemAddedToCart', 'cart', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-dc3a-755c-a786-3a05b876fdf5', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-dc3c-7216-bf32-742f62951575","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","aggregate_version":1,"correlation_id":"01a2b5d9-dc3a-755c-a786-3a05b876fdf5","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.516854731Z","source":"cart","payload":{"cart_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-dd20-7145-a68a-ca5e8e774e1f', '2026-12-27 04:54:43.738729+00', 'CartCheckoutInitiated', 'cart', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-dd20-7145-a68a-ca5e8e774e1f","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","aggregate_version":2,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.744027059Z","source":"cart","payload":{"cart_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-ddf5-761d-8538-3c0b422fb321', '2026-12-27 04:54:43.956508+00', 'ItemAddedToCart', 'cart', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-ddf1-705f-a9a7-39b543ad39c3', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-ddf5-761d-8538-3c0b422fb321","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","aggregate_version":1,"correlation_id":"01a2b5d9-ddf1-705f-a9a7-39b543ad39c3","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.957055132Z","source":"cart","payload":{"cart_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-de00-76b9-8fb3-d72a22702e6c', '2026-12-27 04:54:43.967919+00', 'CartCheckoutInitiated', 'cart', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-de00-76b9-8fb3-d72a22702e6c","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","aggregate_version":2,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:43.968673439Z","source":"cart","payload":{"cart_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-de95-73d7-a737-861e8f80f65c', '2026-12-27 04:54:44.117575+00', 'ItemAddedToCart', 'cart', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-de94-7021-898c-c7b0d4878c22', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-de95-73d7-a737-861e8f80f65c","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","aggregate_version":1,"correlation_id":"01a2b5d9-de94-7021-898c-c7b0d4878c22","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.117989927Z","source":"cart","payload":{"cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-de9f-73aa-9e5b-0b75c76f0e91', '2026-12-27 04:54:44.126286+00', 'CartCheckoutInitiated', 'cart', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-de9f-73aa-9e5b-0b75c76f0e91","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","aggregate_version":2,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.127469942Z","source":"cart","payload":{"cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-df48-71b1-9af4-e6d6846b3cfc', '2026-12-27 04:54:44.296314+00', 'ItemAddedToCart', 'cart', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-df47-7720-be8f-ea0a5f28f8fb', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-df48-71b1-9af4-e6d6846b3cfc","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","aggregate_version":1,"correlation_id":"01a2b5d9-df47-7720-be8f-ea0a5f28f8fb","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.296704122Z","source":"cart","payload":{"cart_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e01e-76a7-b450-7868a8893f8f', '2026-12-27 04:54:44.510003+00', 'ItemAddedToCart', 'cart', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-e018-76b4-bfee-e6f46765d6c3', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e01e-76a7-b450-7868a8893f8f","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","aggregate_version":1,"correlation_id":"01a2b5d9-e018-76b4-bfee-e6f46765d6c3","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.510324303Z","source":"cart","payload":{"cart_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-df54-739b-a3a7-a941b53680ea', '2026-12-27 04:54:44.307449+00', 'CartCheckoutInitiated', 'cart', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-df54-739b-a3a7-a941b53680ea","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","aggregate_version":2,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.308385768Z","source":"cart","payload":{"cart_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-e02e-72e7-b3d1-17869975358e', '2026-12-27 04:54:44.525854+00', 'CartCheckoutInitiated', 'cart', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e02e-72e7-b3d1-17869975358e","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","aggregate_version":2,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.526676762Z","source":"cart","payload":{"cart_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-e218-7077-bec7-62fb7d77b173', '2026-12-27 04:54:45.016184+00', 'ItemAddedToCart', 'cart', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-e216-702c-b57c-d2752bd58869', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e218-7077-bec7-62fb7d77b173","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","aggregate_version":1,"correlation_id":"01a2b5d9-e216-702c-b57c-d2752bd58869","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.016528689Z","source":"cart","payload":{"cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","user_id":null,"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}}', NULL),
	('01a2b5d9-e227-71a1-ae83-8afaf8531d8d', '2026-12-27 04:54:45.030416+00', 'CartCheckoutInitiated', 'cart', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e227-71a1-ae83-8afaf8531d8d","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","aggregate_version":2,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.031234786Z","source":"cart","payload":{"cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","sku":"POT-1","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"52.90","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"8.45","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-e267-72a5-80c5-db1445caa029', '2026-12-27 04:54:45.094764+00', 'CartReopened', 'cart', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'cart.events', 'cart.reopened', '{"event_id":"01a2b5d9-e267-72a5-80c5-db1445caa029","event_type":"CartReopened","aggregate_type":"cart","aggregate_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","aggregate_version":3,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e259-7788-824d-d38e8ed07f7a","version":"1","timestamp":"2026-12-27T04:54:45.095896279Z","source":"cart","payload":{"cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574"}}', NULL),
	('01a2b5d9-e2e1-745c-9272-670fb8c36412', '2026-12-27 04:54:45.215267+00', 'ItemAddedToCart', 'cart', '43c580aa-a78d-44d1-9cdf-360bcbed23eb', '01a2b5d9-e2dd-77f5-b7ce-1e2c4f619f91', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e2e1-745c-9272-670fb8c36412","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"43c580aa-a78d-44d1-9cdf-360bcbed23eb","aggregate_version":1,"correlation_id":"01a2b5d9-e2dd-77f5-b7ce-1e2c4f619f91","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.217808232Z","source":"cart","payload":{"cart_id":"43c580aa-a78d-44d1-9cdf-360bcbed23eb","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e2ee-76d5-81f0-56df1206d38f', '2026-12-27 04:54:45.229712+00', 'ItemAddedToCart', 'cart', 'c27031af-20ef-43bc-9771-8023bdc4535e', '01a2b5d9-e2ec-750a-9e01-a7689534f5be', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e2ee-76d5-81f0-56df1206d38f","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"c27031af-20ef-43bc-9771-8023bdc4535e","aggregate_version":1,"correlation_id":"01a2b5d9-e2ec-750a-9e01-a7689534f5be","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.230383600Z","source":"cart","payload":{"cart_id":"c27031af-20ef-43bc-9771-8023bdc4535e","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e304-74c0-860d-88006f1315bc', '2026-12-27 04:54:45.251685+00', 'ItemAddedToCart', 'cart', 'db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', '01a2b5d9-e302-730e-a6c9-a8b11982bcc2', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e304-74c0-860d-88006f1315bc","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","aggregate_version":1,"correlation_id":"01a2b5d9-e302-730e-a6c9-a8b11982bcc2","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.252068660Z","source":"cart","payload":{"cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e318-7116-8cf6-d15dacb25e36', '2026-12-27 04:54:45.271768+00', 'ItemAddedToCart', 'cart', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-e316-737a-8056-99bbfa8ad01d', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e318-7116-8cf6-d15dacb25e36","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","aggregate_version":1,"correlation_id":"01a2b5d9-e316-737a-8056-99bbfa8ad01d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.272273950Z","source":"cart","payload":{"cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e323-74ff-a850-cbd31ae0ae70', '2026-12-27 04:54:45.282784+00', 'ItemAddedToCart', 'cart', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-e31e-71db-9194-3a0d6d4b7321', 'cart.events', 'cart.item_added', '{"event_id":"01a2b5d9-e323-74ff-a850-cbd31ae0ae70","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"277a7646-de8d-4066-86a8-3c6362e864e8","aggregate_version":1,"correlation_id":"01a2b5d9-e31e-71db-9194-3a0d6d4b7321","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.283182398Z","source":"cart","payload":{"cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","user_id":null,"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-e4ee-762a-9673-3f9c3deeae65', '2026-12-27 04:54:45.741165+00', 'CartCheckoutInitiated', 'cart', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e4ee-762a-9673-3f9c3deeae65","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"277a7646-de8d-4066-86a8-3c6362e864e8","aggregate_version":2,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.742273669Z","source":"cart","payload":{"cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_chargeDeclined","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a', '2026-12-27 04:54:45.924459+00', 'CartCheckoutInitiated', 'cart', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","aggregate_version":2,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.925296959Z","source":"cart","payload":{"cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5da-19b9-7613-9b15-c9896e528343', '2026-12-27 04:54:59.256123+00', 'CartCheckoutInitiated', 'cart', 'db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', '01a2b5da-19b9-7613-9b15-c98807f01ffd', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-19b9-7613-9b15-c9896e528343","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","aggregate_version":2,"correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.257287864Z","source":"cart","payload":{"cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","order_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5da-1a8c-705d-af1b-e7525b94b283', '2026-12-27 04:54:59.467166+00', 'CartCheckoutInitiated', 'cart', 'c27031af-20ef-43bc-9771-8023bdc4535e', '01a2b5da-1a8c-705d-af1b-e75131b61cf0', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-1a8c-705d-af1b-e7525b94b283","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c27031af-20ef-43bc-9771-8023bdc4535e","aggregate_version":2,"correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.468228250Z","source":"cart","payload":{"cart_id":"c27031af-20ef-43bc-9771-8023bdc4535e","order_id":"01a2b5da-1a8c-705d-af1b-e75094cb9854","correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL),
	('01a2b5da-1b7e-7145-9841-c102cb3286f4', '2026-12-27 04:54:59.69282+00', 'CartCheckoutInitiated', 'cart', '43c580aa-a78d-44d1-9cdf-360bcbed23eb', '01a2b5da-1b7e-7145-9841-c1017600ef4f', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-1b7e-7145-9841-c102cb3286f4","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"43c580aa-a78d-44d1-9cdf-360bcbed23eb","aggregate_version":2,"correlation_id":"01a2b5da-1b7e-7145-9841-c1017600ef4f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.710118136Z","source":"cart","payload":{"cart_id":"43c580aa-a78d-44d1-9cdf-360bcbed23eb","order_id":"01a2b5da-1b7e-7145-9841-c1004800edf5","correlation_id":"01a2b5da-1b7e-7145-9841-c1017600ef4f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', NULL);
INSERT INTO cart.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2b5d9-b853-7575-ad02-5938afea2d13', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.346568+00'),
	(2, '01a2b5d9-b88e-731f-99e7-8d6a8a568f2a', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.402627+00'),
	(3, '01a2b5d9-b8b8-7359-b274-d4bc84fc8dc1', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.449227+00'),
	(4, '01a2b5d9-b8d2-72b7-a0f2-5704792fcbb5', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.480614+00'),
	(5, '01a2b5d9-b8f4-73d4-8f33-0ff7f3943c3b', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.509838+00'),
	(6, '01a2b5d9-b908-77d9-8bae-0c53853bfc49', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.538841+00'),
	(7, '01a2b5d9-b931-703b-a3ce-c0e0613e1559', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.569242+00'),
	(8, '01a2b5d9-b931-703b-a3ce-c0e129e7db49', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.569242+00'),
	(9, '01a2b5d9-b958-7701-a084-62449f093364', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.64283+00'),
	(10, '01a2b5d9-b963-77bd-955e-5b3cb0d0c356', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.64283+00'),
	(11, '01a2b5d9-b96f-7244-ba1b-c4e0d958330d', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.64283+00'),
	(12, '01a2b5d9-b99a-7791-a625-9e910909fa7c', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.724766+00'),
	(13, '01a2b5d9-b9a5-744c-ab61-752bce1e1166', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.724766+00'),
	(14, '01a2b5d9-b9ae-72bc-afee-81db1e364e7f', 'cart', 'ProductUpdated', '"applied"', '2026-12-27 04:54:34.724766+00'),
	(15, '01a2b5d9-bab0-720e-b120-4594e9f78a04', 'cart', 'ProductCreated', '"applied"', '2026-12-27 04:54:34.945825+00'),
	(16, '732e9ef5-0c28-5419-a0a7-f7071e28d4ef', 'cart', 'http:PATCH /shop', '{"answer": "{\"revision\":1,\"name\":\"Prost\",\"live\":false,\"demo_removed\":false,\"logo_url\":null,\"accent_color\":null,\"seller\":{\"company\":\"Example GmbH\",\"line1\":\"2 Example Street\",\"line2\":null,\"city\":\"Example\",\"region_code\":null,\"postal_code\":\"12345\",\"country_code\":\"DE\",\"email\":null,\"phone\":null,\"vat_id\":\"DE123456789\",\"registration\":null},\"currency\":\"EUR\",\"languages\":[\"en\",\"de\"],\"locale\":null,\"time_zone\":\"UTC\",\"home\":{\"headline\":null,\"text\":null,\"image_url\":null,\"featured_category_ids\":[],\"featured_product_ids\":[]},\"bank_transfer\":{\"enabled\":true,\"days\":7,\"instructions\":\"Pay to Example Bank\"},\"max_open_orders\":5,\"notification_emails\":[],\"low_stock_threshold\":5,\"withdrawal_form\":true,\"returns\":{\"days\":30,\"instructions\":\"\"},\"invoices\":{\"timing\":\"confirmation\",\"invoice_prefix\":\"INV\",\"credit_note_prefix\":\"CN\",\"footer\":null}}", "status": 200, "body_hash": "15283e5e071de653b7af74a37d1247a1c8366b500a05d1146b7091ea8b27921b"}', '2026-12-27 04:54:35.035493+00'),
	(17, 'e5d8bdac-48d8-5be5-a680-a7443f2e9e5d', 'cart', 'http:PATCH /shop', '{"answer": "{\"revision\":2,\"name\":\"Prost\",\"live\":false,\"demo_removed\":false,\"logo_url\":null,\"accent_color\":null,\"seller\":{\"company\":\"Example GmbH\",\"line1\":\"2 Example Street\",\"line2\":null,\"city\":\"Example\",\"region_code\":null,\"postal_code\":\"12345\",\"country_code\":\"DE\",\"email\":null,\"phone\":null,\"vat_id\":\"DE123456789\",\"registration\":null},\"currency\":\"EUR\",\"languages\":[\"en\",\"de\"],\"locale\":null,\"time_zone\":\"UTC\",\"home\":{\"headline\":\"Welcome\",\"text\":null,\"image_url\":null,\"featured_category_ids\":[],\"featured_product_ids\":[]},\"bank_transfer\":{\"enabled\":true,\"days\":7,\"instructions\":\"Pay to Example Bank\"},\"max_open_orders\":5,\"notification_emails\":[],\"low_stock_threshold\":5,\"withdrawal_form\":true,\"returns\":{\"days\":30,\"instructions\":\"\"},\"invoices\":{\"timing\":\"confirmation\",\"invoice_prefix\":\"INV\",\"credit_note_prefix\":\"CN\",\"footer\":null}}", "status": 200, "body_hash": "a382ccb5dff4154b72fa0897441e7dfa311b483081e343e1ee2686ae9dc04ca1"}', '2026-12-27 04:54:35.049944+00'),
	(18, '8cbb3bea-cd6e-5637-8123-1733cb2c5145', 'cart', 'http:PUT /pages/{slug}', '{"answer": "{\"slug\":\"terms\",\"title\":\"Terms\",\"kind\":\"terms\",\"published\":true,\"markdown\":\"Be *kind*.\",\"html\":\"<p>Be <em>kind</em>.</p>\\n\",\"text\":\"Be kind.\",\"version\":\"01a2b5d9-bb3a-73e7-811f-3167830be9cf\",\"updated_at\":\"2026-12-27T04:54:35.062517Z\"}", "status": 200, "body_hash": "db9fffa456eae5feeb7505ec50e6174eeeaf83d5fec41cf30f32e240b62ababc"}', '2026-12-27 04:54:35.062517+00'),
	(19, '76255b01-23a9-551f-a86a-48f7475f58d0', 'cart', 'http:PUT /pages/{slug}', '{"answer": "{\"slug\":\"about\",\"title\":\"About us\",\"kind\":\"other\",\"published\":false,\"markdown\":\"Tea.\",\"html\":\"<p>Tea.</p>\\n\",\"text\":\"Tea.\",\"version\":\"01a2b5d9-bb52-770c-8971-09b4892f8c6b\",\"updated_at\":\"2026-12-27T04:54:35.084021Z\"}", "status": 200, "body_hash": "106763bc7d0b3532032250447d58304aa5e110381ecbbba9bd94577b5ecbc4cc"}', '2026-12-27 04:54:35.084021+00'),
	(20, '73dde038-e8a0-5ff7-8da4-ccf56521ef94', 'cart', 'http:DELETE /pages/{slug}', '{"answer": "null", "status": 204, "body_hash": "a4277be296e84795b6d31f6582da1fd8886bcdc019941c469a52a006f881f51c"}', '2026-12-27 04:54:35.102014+00'),
	(21, '355ac079-3624-5304-9d83-b29467d914b5', 'cart', 'http:PUT /destinations/{country_code}', '{"answer": "{\"country_code\":\"DE\",\"rate\":{\"shipping\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_percent\":\"19\",\"tax_included\":true},\"updated_at\":\"2026-12-27T04:54:35.117009Z\"}", "status": 200, "body_hash": "94702f2a0c51a90cabd2c86dc228fbea5e0e894e8a2599548dc7d09f2baceb00"}', '2026-12-27 04:54:35.117009+00'),
	(22, '8ab806e9-9ca6-52fe-a191-125410d065d7', 'cart', 'http:PUT /destinations/{country_code}', '{"answer": "{\"country_code\":\"*\",\"rate\":{\"shipping\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"free_from\":{\"amount\":\"50.00\",\"currency\":\"EUR\"},\"tax_percent\":\"5\",\"tax_included\":false},\"updated_at\":\"2026-12-27T04:54:35.135617Z\"}", "status": 200, "body_hash": "c357a48b1b7b83f78b4c78b007542bf6c208d8cda3b2bdc2028ac5bba1b7699e"}', '2026-12-27 04:54:35.135617+00'),
	(23, '704b2a26-8106-5899-bf0f-dcc771e8eff1', 'cart', 'http:PUT /destinations/{country_code}', '{"answer": "{\"country_code\":\"AT\",\"rate\":{\"shipping\":{\"amount\":\"6.00\",\"currency\":\"EUR\"},\"tax_percent\":\"20\",\"tax_included\":true},\"updated_at\":\"2026-12-27T04:54:35.155639Z\"}", "status": 200, "body_hash": "ab76c3aadf25508938e16a549bdfda703af565eacaeecf048a7a71ccfaa1cdc0"}', '2026-12-27 04:54:35.155639+00'),
	(24, 'd37e295d-957a-51d5-91be-e2aab8f98db6', 'cart', 'http:DELETE /destinations/{country_code}', '{"answer": "null", "status": 204, "body_hash": "e3a6f23526696cdee15feebcecbcf9093881f673bd2aae2b4fcbb42af37e1e55"}', '2026-12-27 04:54:35.163722+00'),
	(25, '86d41a3b-2986-58bf-8b7f-7b6383e7eef3', 'cart', 'http:POST /shipping-methods', '{"answer": "{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"country_code\":\"DE\",\"is_default\":false,\"name\":\"Express\",\"pickup\":false,\"description\":null,\"price\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"free_from\":null,\"min_weight_grams\":null,\"max_weight_grams\":null,\"min_subtotal\":null,\"max_subtotal\":null,\"min_days\":null,\"max_days\":null}", "status": 201, "body_hash": "b73c2da4d3038dc8c21618e0f667cb3895018c36c267efded06ed56fbf009e4c"}', '2026-12-27 04:54:35.174829+00'),
	(26, 'ebfc0a44-3a51-55be-b17b-2e583571d59e', 'cart', 'http:POST /shipping-methods', '{"answer": "{\"id\":\"01a2b5d9-bbb3-70a8-8c85-2814fa67996d\",\"country_code\":\"DE\",\"is_default\":false,\"name\":\"Unused\",\"pickup\":false,\"description\":null,\"price\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"free_from\":null,\"min_weight_grams\":null,\"max_weight_grams\":null,\"min_subtotal\":null,\"max_subtotal\":null,\"min_days\":null,\"max_days\":null}", "status": 201, "body_hash": "eeb720b62d0d123e3c7b2545793be686777dbe2c168581f1bb48d42649296fb4"}', '2026-12-27 04:54:35.190673+00'),
	(27, '343329c1-f2c0-5523-b942-78396922e5a4', 'cart', 'http:PATCH /shipping-methods/{id}', '{"answer": "{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"country_code\":\"DE\",\"is_default\":false,\"name\":\"Express\",\"pickup\":false,\"description\":null,\"price\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"free_from\":null,\"min_weight_grams\":null,\"max_weight_grams\":null,\"min_subtotal\":null,\"max_subtotal\":null,\"min_days\":null,\"max_days\":1}", "status": 200, "body_hash": "789e8adcfa21ca3333c2160e41d6012a0f2750346198d6a8ce306ba84eae6d4c"}', '2026-12-27 04:54:35.197481+00'),
	(28, '21b61c6f-6710-551e-9864-38475154aee9', 'cart', 'http:DELETE /shipping-methods/{id}', '{"answer": "null", "status": 204, "body_hash": "b29ab98a2e21e9534be63d1ae3ca272e3afd36f77e7e85d529c2c4b99b0a041d"}', '2026-12-27 04:54:35.202246+00'),
	(29, 'a405d718-7cac-5bfd-b7ae-e13cfce536e3', 'cart', 'http:POST /tax-rates', '{"answer": "{\"tax_rate\":{\"id\":\"01a2b5d9-bbcf-702a-95c7-0b9637d83d2e\",\"country_code\":\"DE\",\"region_code\":null,\"postal_codes\":[],\"cities\":[],\"tax_class\":\"food\",\"priority\":1,\"percent\":\"7\",\"name\":null,\"category\":\"standard\",\"exemption_reason\":null,\"taxes_shipping\":true},\"warnings\":[]}", "status": 200, "body_hash": "093a5f85cc58c51a167625538001fe111e747b51ab090158308156c950d51500"}', '2026-12-27 04:54:35.21568+00'),
	(30, 'ace0cd4e-0166-5e9c-b414-d942ecb24f89', 'cart', 'http:POST /tax-rates', '{"answer": "{\"tax_rate\":{\"id\":\"01a2b5d9-bbe8-7192-bd5b-93ccfbea5418\",\"country_code\":\"IS\",\"region_code\":null,\"postal_codes\":[],\"cities\":[],\"tax_class\":\"food\",\"priority\":1,\"percent\":\"11\",\"name\":null,\"category\":\"standard\",\"exemption_reason\":null,\"taxes_shipping\":true},\"warnings\":[]}", "status": 200, "body_hash": "0cb5516918f4cd0329aa53290982856179b1409dd58098eaedcf1ef2643e7e14"}', '2026-12-27 04:54:35.241194+00'),
	(31, 'cc715b9a-f239-51e0-bd5d-00233fc0d67b', 'cart', 'http:DELETE /tax-rates/{id}', '{"answer": "null", "status": 204, "body_hash": "1930d1ea6fe04900bb480d1bf2db7717bd5b9c9588523c2d09048a016684dcd4"}', '2026-12-27 04:54:35.255684+00'),
	(32, '82cf56cf-0797-568b-9689-3084ad87251c', 'cart', 'http:POST /tax-rate-imports', '{"answer": "{\"imported\":1,\"warnings\":[]}", "status": 200, "body_hash": "0bedd8cb86319bd5b7ebd85062eb1677bed9c27e4ba077ce338bf92ad10c292b"}', '2026-12-27 04:54:35.260276+00'),
	(33, 'ac670751-a555-5c80-89d9-6ed6ef22f00b', 'cart', 'http:POST /discounts', '{"answer": "{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"terms\":{\"target\":\"product\",\"percent\":\"20\",\"amount\":null,\"name\":\"Tins\",\"code\":null,\"requires_code\":false,\"starts_on\":null,\"ends_on\":null,\"product_ids\":[\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\"],\"product_group_ids\":[],\"category_ids\":[],\"min_subtotal\":null,\"min_quantity\":null,\"usage_limit\":null,\"per_customer_limit\":null,\"combinable\":true,\"priority\":0},\"status\":\"active\",\"generated_code_count\":0,\"usage_count\":0,\"revenue\":[],\"discounted\":[],\"created_at\":\"2026-12-27T04:54:35.265809Z\",\"updated_at\":\"2026-12-27T04:54:35.265809Z\"}", "status": 201, "body_hash": "65aa941514bce6ab8de99702afe7e488f4f3b963a3e2a9430ccb2cb36e9a9ec8"}', '2026-12-27 04:54:35.265809+00'),
	(34, '53a65d4a-de0e-5bcb-a06e-fd3d4f0864c2', 'cart', 'http:POST /discounts', '{"answer": "{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"terms\":{\"target\":\"order\",\"percent\":\"10\",\"amount\":null,\"name\":null,\"code\":\"WELCOME\",\"requires_code\":false,\"starts_on\":null,\"ends_on\":null,\"product_ids\":[],\"product_group_ids\":[],\"category_ids\":[],\"min_subtotal\":null,\"min_quantity\":null,\"usage_limit\":5,\"per_customer_limit\":null,\"combinable\":true,\"priority\":0},\"status\":\"active\",\"generated_code_count\":0,\"usage_count\":0,\"revenue\":[],\"discounted\":[],\"created_at\":\"2026-12-27T04:54:35.282691Z\",\"updated_at\":\"2026-12-27T04:54:35.282691Z\"}", "status": 201, "body_hash": "3a6eb92e1b66854f3000623df10ca48480bfd73d9473c4600b4f1b67e9d2fd9f"}', '2026-12-27 04:54:35.282691+00'),
	(35, '78ab09b7-7ce2-5698-8576-f5cefbd14640', 'cart', 'http:PATCH /discounts/{id}', '{"answer": "{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"terms\":{\"target\":\"order\",\"percent\":\"10\",\"amount\":null,\"name\":\"Welcome\",\"code\":\"WELCOME\",\"requires_code\":false,\"starts_on\":null,\"ends_on\":null,\"product_ids\":[],\"product_group_ids\":[],\"category_ids\":[],\"min_subtotal\":null,\"min_quantity\":null,\"usage_limit\":5,\"per_customer_limit\":null,\"combinable\":true,\"priority\":0},\"status\":\"active\",\"generated_code_count\":0,\"usage_count\":0,\"revenue\":[],\"discounted\":[],\"created_at\":\"2026-12-27T04:54:35.282691Z\",\"updated_at\":\"2026-12-27T04:54:35.290422Z\"}", "status": 200, "body_hash": "cd4356f610602d2552076c05313514765489de4e485fe345e42008e57f2beb92"}', '2026-12-27 04:54:35.290422+00'),
	(36, '1633907b-830c-5e9b-bd63-5181e11bcf68', 'cart', 'http:POST /discounts/{id}/codes', '{"answer": "{\"discount\":{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"terms\":{\"target\":\"order\",\"percent\":\"10\",\"amount\":null,\"name\":\"Welcome\",\"code\":\"WELCOME\",\"requires_code\":false,\"starts_on\":null,\"ends_on\":null,\"product_ids\":[],\"product_group_ids\":[],\"category_ids\":[],\"min_subtotal\":null,\"min_quantity\":null,\"usage_limit\":5,\"per_customer_limit\":null,\"combinable\":true,\"priority\":0},\"status\":\"active\",\"generated_code_count\":2,\"usage_count\":0,\"revenue\":[],\"discounted\":[],\"created_at\":\"2026-12-27T04:54:35.282691Z\",\"updated_at\":\"2026-12-27T04:54:35.307912Z\"},\"codes\":[\"VIP-9C7TAJKEQAWK\",\"VIP-EW6MRKKMWKAC\"]}", "status": 201, "body_hash": "e1582bad7f7b6b8dc65784d7a0fc39a5b4578eb4ce8c6ae2aeb08fd864e1c828"}', '2026-12-27 04:54:35.307912+00'),
	(37, '9cbdfe41-c9d5-5161-af47-922d670f32a2', 'cart', 'http:POST /admin/dlq/replay', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.361835660Z\"}", "status": 200, "body_hash": "b1ec8cf04bd311efa73974b6eb5e95efc4ef42d246e3ab2020c52274ce04f9ed"}', '2026-12-27 04:54:35.360653+00'),
	(38, '2f914c5b-fadb-5484-88f6-7a978314d6fc', 'cart', 'http:POST /admin/dlq/discard', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.373903898Z\"}", "status": 200, "body_hash": "2179f7b71598567dab584052d14c2badd590c79e8da11d869a230c667bd99750"}', '2026-12-27 04:54:35.373405+00'),
	(39, '0eb91342-2c4b-584a-a6a1-93150d537109', 'cart', 'http:POST /admin/outbox/{event_id}/retry', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bc72-7227-826b-5eb3742a5c63\"}", "status": 404, "body_hash": "b619819893d90ec3f5f5bdcaa0fc8955d06cd753a8379a21b9c089c106ea2101"}', '2026-12-27 04:54:35.378904+00'),
	(40, 'f5a1e21c-0c26-5012-8ff3-9e1762069b1f', 'cart', 'http:POST /admin/outbox/{event_id}/discard', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bc7c-70c2-a04a-fe01706c5f4a\"}", "status": 404, "body_hash": "a39984cca192e0aba4a090aef5ee99ff44b565f95c0d3218446561e850e70fd6"}', '2026-12-27 04:54:35.388666+00'),
	(41, '597cad20-623e-571e-8a71-543eb66e86b2', 'cart', 'http:POST /cart', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[],\"total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"item_count\":0,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.657273Z\"}", "status": 201, "body_hash": "2cfb255e21c47c4858e4ba186738caa43cbf19e5e5b09ab4dd1f455360cf987c"}', '2026-12-27 04:54:38.657273+00'),
	(42, 'c27c46b4-dd70-535e-8547-37805ffbd823', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"d4e58b5d-a0fd-4457-8dac-d28b3a6b766c\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.669739Z\"}", "status": 201, "body_hash": "0247872ff9780dc789ee5714a8c84a33c414230cfc995c1097148973964087e7"}', '2026-12-27 04:54:38.669739+00'),
	(43, '5a55ec84-cb09-50de-b9b4-b17c556d2840', 'cart', 'http:PATCH /cart/items/{id}', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"d4e58b5d-a0fd-4457-8dac-d28b3a6b766c\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":3,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"},\"item_count\":3,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.692738Z\"}", "status": 200, "body_hash": "7666411fc8204289d0866c5ac05d0a1a5219274b1b561d2cba8153418a08b404"}', '2026-12-27 04:54:38.692738+00'),
	(44, 'ea77cd14-c99e-585e-819b-ed0487efa9e4', 'cart', 'http:POST /cart/{id}/discount-codes', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"d4e58b5d-a0fd-4457-8dac-d28b3a6b766c\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":3,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"},\"item_count\":3,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.719321Z\"}", "status": 200, "body_hash": "249cf88546ecfce0202d9dbe1f725c59e6056267fa6074f1f16e8dcebedbbb52"}', '2026-12-27 04:54:38.719321+00'),
	(45, 'c9c7796a-45c3-5167-904e-d5f3d13e6842', 'cart', 'http:DELETE /cart/{id}/discount-codes', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"d4e58b5d-a0fd-4457-8dac-d28b3a6b766c\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":3,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"},\"item_count\":3,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.736526Z\"}", "status": 200, "body_hash": "8bcf73ba963236edc12486ad5be34a7e2f7547d28f99751c8b05b12005e8329b"}', '2026-12-27 04:54:38.736526+00'),
	(46, '23f7dbc1-04f9-5ff9-a9ca-c3fc7de914d1', 'cart', 'http:PATCH /cart/{id}/metadata', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"d4e58b5d-a0fd-4457-8dac-d28b3a6b766c\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":3,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"4.50\",\"currency\":\"EUR\"},\"item_count\":3,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.744374Z\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "8c6b4f2e64df384b96300a5362e92d9c87541bec3e58cc3b1cd14716090e6801"}', '2026-12-27 04:54:38.744374+00'),
	(47, '56f87ee4-ceac-5eec-aa18-ef81f9f36570', 'cart', 'http:DELETE /cart/items/{id}', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[],\"total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"item_count\":0,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.752326Z\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "f033e1b89a3a29359fc938d79b03306187dbd3717137e791195be3f42caf822d"}', '2026-12-27 04:54:38.752326+00'),
	(48, 'e8c22e89-68fe-577e-b2fb-cb4f6b739c17', 'cart', 'http:DELETE /cart/{id}/items', '{"answer": "{\"id\":\"83ad7081-90d5-40c5-b0ed-1541bdfa694d\",\"user_id\":null,\"status\":\"active\",\"items\":[],\"total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"item_count\":0,\"created_at\":\"2026-12-27T04:54:38.657273Z\",\"updated_at\":\"2026-12-27T04:54:38.767064Z\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "9f7d75224eb83d002c3c2c5aab2631836fd873e80cd6c8c20dca7bd6838b5060"}', '2026-12-27 04:54:38.767064+00'),
	(49, '10a2a891-0377-5aed-a0aa-33f276f446ed', 'cart', 'http:DELETE /cart/{id}', '{"answer": "null", "status": 204, "body_hash": "656c505043d11cb0f49e86eb7e339da1bda903b9b0069db8812218b727d44bba"}', '2026-12-27 04:54:38.779085+00'),
	(50, '5ce00ca2-fda7-5156-84eb-b1a1f4469abe', 'cart', 'http:POST /carts', '{"answer": "{\"id\":\"20b2e3b1-8663-4ce4-a201-37a1ba439d71\",\"user_id\":null,\"status\":\"active\",\"items\":[],\"total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"item_count\":0,\"created_at\":\"2026-12-27T04:54:38.793335Z\",\"updated_at\":\"2026-12-27T04:54:38.793335Z\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 201, "body_hash": "ee86855b55e4685767688dbc647ee28b77182f5ad7fbb97d174aea9981d13e2e"}', '2026-12-27 04:54:38.793335+00'),
	(51, 'd9bfbcaf-7df7-540d-b238-d40388500e86', 'cart', 'http:POST /cart/{id}/adopt', '{"answer": "{\"id\":\"20b2e3b1-8663-4ce4-a201-37a1ba439d71\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"status\":\"active\",\"items\":[],\"total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"item_count\":0,\"created_at\":\"2026-12-27T04:54:38.793335Z\",\"updated_at\":\"2026-12-27T04:54:38.799669Z\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "17fd7cc7b747187c86d482c0a1d9de3dd562b7eef9bc09bf99bb9e29fb03e105"}', '2026-12-27 04:54:38.799669+00'),
	(52, '92a56f5b-f690-5053-a172-7678579514d8', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"status\":\"active\",\"items\":[{\"id\":\"8dcf160f-9380-4680-8832-5c94eb6c573a\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:38.878668Z\",\"updated_at\":\"2026-12-27T04:54:38.878668Z\"}", "status": 201, "body_hash": "448ae8fd03529360e97dc8bbda7172865592857122f347149e420ad2869eb230"}', '2026-12-27 04:54:38.878668+00'),
	(53, '3666bde2-9b16-5219-820c-0acef2b6e299', 'cart', 'http:POST /cart/{id}/discount-codes', '{"answer": "{\"id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"status\":\"active\",\"items\":[{\"id\":\"8dcf160f-9380-4680-8832-5c94eb6c573a\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:38.878668Z\",\"updated_at\":\"2026-12-27T04:54:38.901112Z\"}", "status": 200, "body_hash": "a9b570dd55d0c1c35eb06365f2f21992d33ae890b8ea1d13505dc4f58c04ba83"}', '2026-12-27 04:54:38.901112+00'),
	(54, '74fefaed-2b75-50c2-a1ad-48a6f28f07d5', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"order_id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"correlation_id\":\"01a2b5d9-ca50-7765-9abb-e23554fc3831\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"lines\":[{\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.42\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"19\",\"category\":\"standard\"}}],\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.12\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"shipping_parts\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"gross\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.94\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"5.87\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"6.98\",\"currency\":\"EUR\"}},\"payment_method\":\"bank_transfer\",\"transfer_days\":7,\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"metadata\":{\"entries\":[],\"lines\":[{\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"entries\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}]}}", "status": 200, "body_hash": "2ff32a8dc12f728d718078b22fb5d6be282bbb44d60f6a71d67e86f06aaca8f2"}', '2026-12-27 04:54:38.922573+00'),
	(55, '01a2b5d9-caa8-7462-ba3d-9ac1a7858549', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:39.032636+00'),
	(56, '01a2b5d9-cb9f-7641-9b84-e582517d9ede', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:39.283934+00'),
	(57, '9d6a89ff-34ad-5ed1-9a96-c8baf7217c8a', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"status\":\"active\",\"items\":[{\"id\":\"eb87d3a3-ad91-4a5f-b275-8fd7903dac7d\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"item_count\":6,\"created_at\":\"2026-12-27T04:54:39.441190Z\",\"updated_at\":\"2026-12-27T04:54:39.441190Z\"}", "status": 201, "body_hash": "c35b8ab5fbe4fe1d0b29032ec70762c1b92f0ceb937276aa78b994e7f3a26dc2"}', '2026-12-27 04:54:39.44119+00'),
	(58, 'cf40235e-4195-50b9-8e94-0397787bce74', 'cart', 'http:POST /cart/{id}/discount-codes', '{"answer": "{\"id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"status\":\"active\",\"items\":[{\"id\":\"eb87d3a3-ad91-4a5f-b275-8fd7903dac7d\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"item_count\":6,\"created_at\":\"2026-12-27T04:54:39.441190Z\",\"updated_at\":\"2026-12-27T04:54:39.454901Z\"}", "status": 200, "body_hash": "95ce0e9a35ab62941aeb76ee540354b70f98f267f4c123959a880e93a70d82dd"}', '2026-12-27 04:54:39.454901+00'),
	(59, '766c739e-339f-521a-b0a5-eb10df68a2f7', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"lines\":[{\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"19\",\"category\":\"standard\"}}],\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"shipping_parts\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"gross\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.94\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"metadata\":{\"entries\":[],\"lines\":[{\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"entries\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}]}}", "status": 200, "body_hash": "0f37d7acaa12a5500bcaffe5eeb80c331d13a877b386ce42d5b6939da9231bc7"}', '2026-12-27 04:54:39.471222+00'),
	(60, '01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:39.531784+00'),
	(61, '01a2b5d9-ccf1-71cf-bba5-4fc207e79195', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:39.625945+00'),
	(62, '0c0bb1b1-1929-55d3-9c58-2c411bc10ad1', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"51ae0725-f8b5-4a68-bd9d-0476170f369f\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"9545c4c2-8f57-4258-a912-3e362463e5b4\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"15.80\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"15.80\",\"currency\":\"EUR\"},\"item_count\":2,\"created_at\":\"2026-12-27T04:54:43.319767Z\",\"updated_at\":\"2026-12-27T04:54:43.319767Z\"}", "status": 201, "body_hash": "0e579a69cdb7685874a1691fb360a454867029cd89a0172373dedee00f941cd7"}', '2026-12-27 04:54:43.319767+00'),
	(63, '85c83a83-c55e-5b94-908c-372aa87c0df7', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"51ae0725-f8b5-4a68-bd9d-0476170f369f\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"9545c4c2-8f57-4258-a912-3e362463e5b4\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"15.80\",\"currency\":\"EUR\"}},{\"id\":\"dc8e3a4d-7395-4b5a-ac05-40e82b3d0495\",\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"24.00\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"39.80\",\"currency\":\"EUR\"},\"item_count\":3,\"created_at\":\"2026-12-27T04:54:43.319767Z\",\"updated_at\":\"2026-12-27T04:54:43.338549Z\"}", "status": 201, "body_hash": "b13cc65cb9ffd237df1e21112f074479daed20a48b92bd241266f6b85fd0e457"}', '2026-12-27 04:54:43.338549+00'),
	(64, 'edbcab42-6f41-54e1-bf6c-a6e2078f77f0', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"51ae0725-f8b5-4a68-bd9d-0476170f369f\",\"order_id\":\"01a2b5d9-db97-75c9-b538-8b4bb5e33f25\",\"correlation_id\":\"01a2b5d9-db97-75c9-b538-8b4c674c74a4\",\"user_id\":\"01a2b5d9-a9c9-7648-8754-5e502c4c5130\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}},{\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"51.24\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"2.44\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.00\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":5000,\"included\":false},\"breakdown\":{\"tax_included\":false,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"16.59\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.79\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"tax_class\":\"food\"},{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"25.20\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.20\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"5\",\"category\":\"standard\"}}],\"shipping_parts\":[{\"rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"gross\":{\"amount\":\"9.45\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.45\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"net\":{\"amount\":\"48.80\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"2.44\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"39.80\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"39.80\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"2.44\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.00\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"51.24\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"region_code\":\"NY\",\"postal_code\":\"12345\",\"country_code\":\"US\"}}", "status": 200, "body_hash": "e858deb119862cf31786e1472dd65436db6caa65be507fed123db99a9d63e716"}', '2026-12-27 04:54:43.350051+00'),
	(65, '01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:43.416332+00'),
	(66, '01a2b5d9-dc1b-7573-bd15-758d31bb254c', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:43.493785+00'),
	(67, '777c6bbd-2738-5694-a7ad-49379232e9c0', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"3c56e5c4-fb33-487e-8cdc-2481394d48d6\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"6b50b3a2-87f1-49d9-bb60-41db65087c2e\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:43.516291Z\",\"updated_at\":\"2026-12-27T04:54:43.516291Z\"}", "status": 201, "body_hash": "cc05c236790969e8fa3900a8fd98d1733e348c3888e68a215a05ddb80ea8ad04"}', '2026-12-27 04:54:43.516291+00'),
	(79, '8a5a2d6d-501b-585e-82c8-d41b76ee980e', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"d9917c24-8d3f-4ca5-a134-654ed91449e2\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"8e2a22c8-4c43-4c13-b6cd-032c25529827\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:44.296314Z\",\"updated_at\":\"2026-12-27T04:54:44.296314Z\"}", "status": 201, "body_hash": "6b67dd0bdcfe0c8ae4e4c0dbfd7c2eaf8867cb96a551d429352d493c3fefd4c3"}', '2026-12-27 04:54:44.296314+00'),
	(82, '01a2b5d9-dfbe-74be-8777-357c0fba2fdd', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.431268+00'),
	(83, 'daabb8cf-885a-51ef-93ef-c047d2c0fbf4', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"6ee881cb-1a74-4ca8-b83f-14d499e088ad\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"f2e22572-cb68-4b16-b9a1-476f0e1f0ad6\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:44.510003Z\",\"updated_at\":\"2026-12-27T04:54:44.510003Z\"}", "status": 201, "body_hash": "2cc14a02d4c6882c971112b69d3caeb8ef129f8d0561ddea3a154a4b2a2c23a9"}', '2026-12-27 04:54:44.510003+00'),
	(68, '51676b42-bdf2-508d-808d-b31b987019a2', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"3c56e5c4-fb33-487e-8cdc-2481394d48d6\",\"order_id\":\"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0\",\"correlation_id\":\"01a2b5d9-dd1f-738b-8b38-c8be34d38446\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "459ef83a4014d819c3a69d4757d1dbcf4aa23f8e1d3c465059dcd2c717ba2dbe"}', '2026-12-27 04:54:43.738729+00'),
	(69, '01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:43.835594+00'),
	(70, '01a2b5d9-dd9d-7179-a7d2-9a93c7ed6d0c', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:43.89341+00'),
	(71, '23bf630d-20c9-5bb2-9853-a9762b3d199c', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"f328ad9f-7355-4bea-9fa9-066d1fd32ffd\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"5e475b2a-a504-4cec-aedf-1789731bba78\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:43.956508Z\",\"updated_at\":\"2026-12-27T04:54:43.956508Z\"}", "status": 201, "body_hash": "4d789fb813fce239740ff0f673ad6c27a036eab9ea0f2c1a79111e7ecaec52e1"}', '2026-12-27 04:54:43.956508+00'),
	(72, '17c1c484-6142-50ce-809f-3e1e00f54089', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"f328ad9f-7355-4bea-9fa9-066d1fd32ffd\",\"order_id\":\"01a2b5d9-de00-76b9-8fb3-d7280a4cae50\",\"correlation_id\":\"01a2b5d9-de00-76b9-8fb3-d729dee1a38d\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "a95259e4f1a32412cf7056c93d9140c00425fad2385ed3ea8cac9cbfcbca7736"}', '2026-12-27 04:54:43.967919+00'),
	(73, '01a2b5d9-de33-773c-99e5-dd94f3ea5f7c', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:44.038503+00'),
	(74, '01a2b5d9-de6e-743a-ad2c-08dbf673dfbc', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.09115+00'),
	(75, 'cff19f05-3977-5241-9ab7-c7d29835fc33', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"64a16728-5eeb-4ec3-bb2e-e318291863ce\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:44.117575Z\",\"updated_at\":\"2026-12-27T04:54:44.117575Z\"}", "status": 201, "body_hash": "c052cf486c12082c78e8787695e490599658bec72cd4d9b6c31ddc5591586a42"}', '2026-12-27 04:54:44.117575+00'),
	(76, '8a251f7b-0122-50ec-a3e3-3c8720181d26', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed\",\"order_id\":\"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f\",\"correlation_id\":\"01a2b5d9-de9f-73aa-9e5b-0b7488136e82\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "c7fcbc1b582f9d44812e6af6f1e674e6c7bad7746e0bf577217ae58ecf4dfef6"}', '2026-12-27 04:54:44.126286+00'),
	(77, '01a2b5d9-debe-7552-960a-3b3686dd1011', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:44.16423+00'),
	(78, '01a2b5d9-def5-73fb-8b2e-e72580dd99c2', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.22802+00'),
	(80, 'b2be9145-1cf9-5fa1-9739-cf595d87ffc1', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"d9917c24-8d3f-4ca5-a134-654ed91449e2\",\"order_id\":\"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e\",\"correlation_id\":\"01a2b5d9-df54-739b-a3a7-a940aa14da3d\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "3774a45b4696f0ecb3e7201298ab7b5de02115c3308043a68cc3f8165cce9355"}', '2026-12-27 04:54:44.307449+00'),
	(81, '01a2b5d9-df73-76e1-8e22-3290b097dda3', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:44.348496+00'),
	(84, '46ce99f8-1c08-5a21-b699-f1f39f9faa31', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"6ee881cb-1a74-4ca8-b83f-14d499e088ad\",\"order_id\":\"01a2b5d9-e02e-72e7-b3d1-1784d5311d70\",\"correlation_id\":\"01a2b5d9-e02e-72e7-b3d1-1785199f2248\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "f48b22cc2ff524207d02980eda44acaa470036dd32136bb92f60450bebeb4836"}', '2026-12-27 04:54:44.525854+00'),
	(85, '01a2b5d9-e072-732e-88ef-ef23719b9b62', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:44.611698+00'),
	(86, '01a2b5d9-e0b0-7410-84f2-f97d058c05e8', 'cart', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.663469+00'),
	(87, '01a2b5d9-e196-760e-b24d-3be9964bcfdf', 'cart', 'StockReleased', '"applied"', '2026-12-27 04:54:44.904094+00'),
	(88, 'f55270be-0d2d-5886-b0b1-8cc5731c4f48', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"003d97cd-aeb3-4c68-a18d-dd18d5608f30\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"e36ecca2-aa1d-40f7-ba19-867dc8040404\",\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"48.00\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"48.00\",\"currency\":\"EUR\"},\"item_count\":2,\"created_at\":\"2026-12-27T04:54:45.016184Z\",\"updated_at\":\"2026-12-27T04:54:45.016184Z\"}", "status": 201, "body_hash": "adf2f31a386d2ca449b9553d044e5410126008902bad8cd8cecf2c4738ea9939"}', '2026-12-27 04:54:45.016184+00'),
	(89, '4c8bbbec-fad9-5880-b56c-6c3342504d66', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"003d97cd-aeb3-4c68-a18d-dd18d5608f30\",\"order_id\":\"01a2b5d9-e227-71a1-ae83-8af87e11d574\",\"correlation_id\":\"01a2b5d9-e227-71a1-ae83-8af98feee61b\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"lines\":[{\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"52.90\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"8.45\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "897f2685a76ef2f8a4617fb3875c77a914594980d25083d1d502b62c09d22a34"}', '2026-12-27 04:54:45.030416+00'),
	(90, '01a2b5d9-e259-7788-824d-d38e8ed07f7a', 'cart', 'ReopenRequested', '"applied"', '2026-12-27 04:54:45.094764+00'),
	(91, 'c0d87957-bc13-5610-bf2b-b6b11aa168d5', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"43c580aa-a78d-44d1-9cdf-360bcbed23eb\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"dcb57ea0-06e1-48ed-a751-08b2ddd8edc4\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:45.215267Z\",\"updated_at\":\"2026-12-27T04:54:45.215267Z\"}", "status": 201, "body_hash": "90e7bee7c0acb6ec21d69a5b9cf4412424defc9118c517237bed356cca1b1c8b"}', '2026-12-27 04:54:45.215267+00'),
	(92, '993bae96-e4c4-5be2-ab33-650930f1880f', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"c27031af-20ef-43bc-9771-8023bdc4535e\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"833e001e-f410-4cc2-ad37-73aec2ff0457\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:45.229712Z\",\"updated_at\":\"2026-12-27T04:54:45.229712Z\"}", "status": 201, "body_hash": "db23e796e51f8dda03838f66e064fc9b5246270d7598ba601163ecde35af6280"}', '2026-12-27 04:54:45.229712+00'),
	(93, 'f98c923f-dda3-564d-905e-78299f0085ef', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"1d736c31-c415-4325-8e6d-d53ca9d6f020\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:45.251685Z\",\"updated_at\":\"2026-12-27T04:54:45.251685Z\"}", "status": 201, "body_hash": "a38ad32ec46a0ee84c14d300c596abdaad3453ac8f1652ee0d2362b29179bdc7"}', '2026-12-27 04:54:45.251685+00'),
	(94, 'b2610033-ab24-51d7-bbbb-a94765979bfb', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"ff720411-a36a-4fc7-a170-5362f6b0b6cb\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"e4defac9-5446-4f45-bd4c-729c6c3acfb5\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:45.271768Z\",\"updated_at\":\"2026-12-27T04:54:45.271768Z\"}", "status": 201, "body_hash": "60cd60ff20737056eaafd49e962fd8f094da08470572bb3ad179ee645225bb88"}', '2026-12-27 04:54:45.271768+00'),
	(95, '3ecf3925-a1ab-5b52-9ab9-fba92dd7b69a', 'cart', 'http:POST /cart/items', '{"answer": "{\"id\":\"277a7646-de8d-4066-86a8-3c6362e864e8\",\"user_id\":null,\"status\":\"active\",\"items\":[{\"id\":\"44c67f89-981a-4ac5-a07c-ef684ccc505e\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"item_count\":1,\"created_at\":\"2026-12-27T04:54:45.282784Z\",\"updated_at\":\"2026-12-27T04:54:45.282784Z\"}", "status": 201, "body_hash": "db07d1251eb2809a93a0a1ffc450f6aab8ac26469b2a450d085eac9f0a70dde9"}', '2026-12-27 04:54:45.282784+00'),
	(96, 'b2860236-341a-5a0b-83c8-06554ae9f35b', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"277a7646-de8d-4066-86a8-3c6362e864e8\",\"order_id\":\"01a2b5d9-e4ee-762a-9673-3f9a6c727068\",\"correlation_id\":\"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_chargeDeclined\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "8bd5760e5eb939d2114acfa440cdbacfb0f3b223420c1f84251fe8124cea09e8"}', '2026-12-27 04:54:45.741165+00'),
	(97, '01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:45.767437+00'),
	(98, '73ebc829-2c3e-5a17-a4d7-2f9986c74a4a', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"ff720411-a36a-4fc7-a170-5362f6b0b6cb\",\"order_id\":\"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0\",\"correlation_id\":\"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "2f1c15f2c215d5c0646c93b6621c5af2291d8541c97f2730de20b2c3e51b8adf"}', '2026-12-27 04:54:45.924459+00'),
	(99, '01a2b5d9-e7c8-7115-8129-8de07f6431f8', 'cart', 'StockReserved', '"applied"', '2026-12-27 04:54:46.52287+00'),
	(100, 'c6f40d0a-ccb0-5b5d-9941-e63772272ec8', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb\",\"order_id\":\"01a2b5da-19b9-7613-9b15-c9878e26732f\",\"correlation_id\":\"01a2b5da-19b9-7613-9b15-c98807f01ffd\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "fb1b6709e8e37b4e3bd6c004fe5146d2d0a2b47673ed584888e7a4f85f62a402"}', '2026-12-27 04:54:59.256123+00'),
	(101, '74eba3e2-be82-52d3-b0de-b0f5a092a56a', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"c27031af-20ef-43bc-9771-8023bdc4535e\",\"order_id\":\"01a2b5da-1a8c-705d-af1b-e75094cb9854\",\"correlation_id\":\"01a2b5da-1a8c-705d-af1b-e75131b61cf0\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "f3e416fec5f6f597af0b5a8bed4dee5217fca3fedd3dc4e5ef3c55b65651d57d"}', '2026-12-27 04:54:59.467166+00'),
	(102, '7be93930-3482-54a3-a869-4edd186c2fb2', 'cart', 'http:POST /cart/{id}/checkout', '{"answer": "{\"cart_id\":\"43c580aa-a78d-44d1-9cdf-360bcbed23eb\",\"order_id\":\"01a2b5da-1b7e-7145-9841-c1004800edf5\",\"correlation_id\":\"01a2b5da-1b7e-7145-9841-c1017600ef4f\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"lines\":[{\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"}}],\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"tax_rate\":{\"thousandths\":19000,\"included\":true},\"breakdown\":{\"tax_included\":true,\"lines\":[{\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"gross\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"tax_class\":\"food\"}],\"shipping_parts\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"gross\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.32\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"charges\":{\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"}},\"payment_method\":\"pm_card_visa\",\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"}}", "status": 200, "body_hash": "582b1fd800e8c66ea80b004f6a318243a35dccbfd95d088580d5ce824f6343b8"}', '2026-12-27 04:54:59.69282+00');
INSERT INTO cart.inventory_locks VALUES
	('01a2b5d9-cabb-7785-84f7-782ef8e0688e', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, '01a2b5d9-caa0-71c8-8267-4ecbc3853efa', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', 'committed', '2026-12-27 04:54:39.032636+00', '2027-01-03 05:54:39.006601+00', NULL),
	('01a2b5d9-ccb0-74f6-8ca7-060e3be4ee8b', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 6, '01a2b5d9-cc9e-73bd-8c7d-55e742a5e72d', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'committed', '2026-12-27 04:54:39.531784+00', '2026-12-27 05:54:39.517796+00', NULL),
	('01a2b5d9-dbda-731f-972e-df9d7f166ccc', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 2, '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 'committed', '2026-12-27 04:54:43.416332+00', '2026-12-27 05:54:43.400016+00', NULL),
	('01a2b5d9-dbda-731f-972e-df9eed6b490d', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-b879-7275-b473-ebf13beafa75', 1, '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 'committed', '2026-12-27 04:54:43.416332+00', '2026-12-27 05:54:43.400016+00', NULL),
	('01a2b5d9-dd86-7235-a2de-f33e97de0d2d', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-dd54-770e-a213-9e0f74872032', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 'committed', '2026-12-27 04:54:43.835594+00', '2026-12-27 05:54:43.794562+00', NULL),
	('01a2b5d9-de50-73b2-be61-3f401c686991', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-de33-773c-99e5-dd9382515bdc', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 'committed', '2026-12-27 04:54:44.038503+00', '2026-12-27 05:54:44.018516+00', NULL),
	('01a2b5d9-df7e-701d-85c6-ecb32c6e15f5', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-df72-73d8-be5a-14b625a6345d', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 'committed', '2026-12-27 04:54:44.348496+00', '2026-12-27 05:54:44.335417+00', NULL),
	('01a2b5d9-e084-7283-903b-bd6fec88ccd7', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e05e-7533-9bc9-92f1829492e4', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', 'committed', '2026-12-27 04:54:44.611698+00', '2026-12-27 05:54:44.570602+00', NULL),
	('01a2b5d9-dec4-7665-a2cb-ee6075db57ef', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-debc-7365-a722-70425e29691b', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'released', '2026-12-27 04:54:44.16423+00', '2026-12-27 05:54:44.15308+00', '2026-12-27 04:54:44.904094+00'),
	('01a2b5d9-e50e-77df-b9d0-0b84605fdf7d', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e503-77cf-97bf-6a3ab342fdd1', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', 'held', '2026-12-27 04:54:45.767437+00', '2026-12-27 05:54:45.762746+00', NULL),
	('01a2b5d9-e7fb-7603-a912-1ca7644688db', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e7b9-76d9-a157-25a2e302d932', '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', 'held', '2026-12-27 04:54:46.52287+00', '2026-12-27 05:54:46.456039+00', NULL);
INSERT INTO cart.operator_acts VALUES
	('01a2b5d9-bb1f-72ce-ac87-6b8ce6dd1d86', '2026-12-27 04:54:35.035493+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shop.update', '00000000-0000-0000-0000-000000000000', NULL, NULL, NULL, 'bank_transfer, seller, withdrawal_form: true', 'done', NULL),
	('01a2b5d9-bb2b-725e-a8e8-fa776657054b', '2026-12-27 04:54:35.049944+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shop.update', '00000000-0000-0000-0000-000000000000', NULL, NULL, NULL, 'home', 'done', NULL),
	('01a2b5d9-bb3b-723f-b6ac-6b1d56913d46', '2026-12-27 04:54:35.062517+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'page.save', '01a2b5d9-bb3a-73e7-811f-3167830be9cf', NULL, NULL, NULL, '/pages/terms', 'done', NULL),
	('01a2b5d9-bb53-76ee-bb12-fdab378b2995', '2026-12-27 04:54:35.084021+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'page.save', '01a2b5d9-bb52-770c-8971-09b4892f8c6b', NULL, NULL, NULL, '/pages/about', 'done', NULL),
	('01a2b5d9-bb5f-7285-b157-55d7250dca7a', '2026-12-27 04:54:35.102014+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'page.delete', '01a2b5d9-bb52-770c-8971-09b4892f8c6b', NULL, NULL, NULL, '/pages/about', 'done', NULL),
	('01a2b5d9-bb73-701a-9d0a-4261ffd79d24', '2026-12-27 04:54:35.117009+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'destination.set', '01a2b5d9-bb6e-76b5-a3ba-8e14e2301895', NULL, NULL, NULL, 'DE: 4.90 EUR, 19 % tax included', 'done', NULL),
	('01a2b5d9-bb83-7340-97ab-610421c99bd1', '2026-12-27 04:54:35.135617+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'destination.set', '01a2b5d9-bb83-7340-97ab-61038cc16f6b', NULL, NULL, NULL, '*: 9.00 EUR, free shipping from 50.00 EUR, 5 % tax added', 'done', NULL),
	('01a2b5d9-bb94-710f-92f9-3a7d00be87d0', '2026-12-27 04:54:35.155639+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'destination.set', '01a2b5d9-bb94-710f-92f9-3a7c02718071', NULL, NULL, NULL, 'AT: 6.00 EUR, 20 % tax included', 'done', NULL),
	('01a2b5d9-bb9f-7444-8953-9c5ce1a3e857', '2026-12-27 04:54:35.163722+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'destination.remove', '01a2b5d9-bb94-710f-92f9-3a7c02718071', NULL, NULL, NULL, 'AT, EUR', 'done', NULL),
	('01a2b5d9-bbaa-75c2-b839-34ddcd8d51c4', '2026-12-27 04:54:35.174829+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shipping_method.create', '01a2b5d9-bba6-7005-9c2a-bf793e5761b8', NULL, NULL, NULL, 'DE: Express, 5.90 EUR', 'done', NULL),
	('01a2b5d9-bbb9-7017-b264-ef535e4b09e3', '2026-12-27 04:54:35.190673+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shipping_method.create', '01a2b5d9-bbb3-70a8-8c85-2814fa67996d', NULL, NULL, NULL, 'DE: Unused, 5.90 EUR', 'done', NULL),
	('01a2b5d9-bbbe-709b-ac5e-eeb145f3822c', '2026-12-27 04:54:35.197481+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shipping_method.update', '01a2b5d9-bba6-7005-9c2a-bf793e5761b8', NULL, NULL, NULL, 'DE: Express, 5.90 EUR', 'done', NULL),
	('01a2b5d9-bbc4-72fd-bf4d-567254d8fdbf', '2026-12-27 04:54:35.202246+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'shipping_method.delete', '01a2b5d9-bbb3-70a8-8c85-2814fa67996d', NULL, NULL, NULL, 'DE: Unused, 5.90 EUR', 'done', NULL),
	('01a2b5d9-bbdf-7173-9846-b310b3868b69', '2026-12-27 04:54:35.21568+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'tax_rate.set', '01a2b5d9-bbcf-702a-95c7-0b9637d83d2e', NULL, NULL, NULL, 'DE food: 7 %', 'done', NULL),
	('01a2b5d9-bbef-7602-b8d2-36e9dffe9386', '2026-12-27 04:54:35.241194+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'tax_rate.set', '01a2b5d9-bbe8-7192-bd5b-93ccfbea5418', NULL, NULL, NULL, 'IS food: 11 %', 'done', NULL),
	('01a2b5d9-bbf8-779f-b12e-b6738a8e53b8', '2026-12-27 04:54:35.255684+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'tax_rate.remove', '01a2b5d9-bbe8-7192-bd5b-93ccfbea5418', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-bbfd-701a-9e5a-8df829ef0650', '2026-12-27 04:54:35.260276+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'tax_rate.import', '01a2b5d9-bbfd-701a-9e5a-8df70e2c20b1', NULL, NULL, NULL, '1 rates', 'done', NULL),
	('01a2b5d9-bc08-732b-a5b3-1b66df7b0634', '2026-12-27 04:54:35.265809+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'discount.create', '01a2b5d9-bc01-74b7-a0af-a4084f143217', NULL, NULL, NULL, 'Tins: 20 % off', 'done', NULL),
	('01a2b5d9-bc15-727e-bcac-5ea97dc8adf1', '2026-12-27 04:54:35.282691+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'discount.create', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', NULL, NULL, NULL, 'WELCOME: 10 % off', 'done', NULL),
	('01a2b5d9-bc1f-7546-852d-a617af56447c', '2026-12-27 04:54:35.290422+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'discount.update', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', NULL, NULL, NULL, 'Welcome: 10 % off', 'done', NULL),
	('01a2b5d9-bc2e-76a0-bb4f-054af8e02126', '2026-12-27 04:54:35.307912+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'discount.generate_codes', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', NULL, NULL, NULL, '2 codes', 'done', NULL);
INSERT INTO cart.outbox VALUES
	('01a2b5da-1b7e-7145-9841-c102cb3286f4', '2026-12-27 04:54:59.69282+00', 0, '2026-12-27 04:54:59.856987+00', NULL, 'rabbitmq: IO error: Connection refused (os error 111)', NULL);
INSERT INTO cart.page_versions VALUES
	('01a2b5d9-bb3a-73e7-811f-3167830be9cf', 'terms', 'terms', 'Terms', true, 'Be *kind*.', '<p>Be <em>kind</em>.</p>
', 'Be kind.', '2026-12-27 04:54:35.062517+00'),
	('01a2b5d9-bb52-770c-8971-09b4892f8c6b', 'about', 'other', 'About us', false, 'Tea.', '<p>Tea.</p>
', 'Tea.', '2026-12-27 04:54:35.084021+00');
INSERT INTO cart.pages VALUES
	('terms', 'terms', '01a2b5d9-bb3a-73e7-811f-3167830be9cf');
INSERT INTO cart.products VALUES
	('01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 'TEA-1', 7.9000, 'EUR', NULL, 1, false, '2026-12-27 04:54:34.346568+00', '{"group_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "tax_class": "food", "category_ids": ["01a2b5d9-b820-75f0-a193-a8799fed5a77"], "weight_grams": null, "needs_no_shipping": false}', 1),
	('01a2b5d9-b879-7275-b473-ebf13beafa75', 'Teapot', 'POT-1', 24.0000, 'EUR', NULL, 1, false, '2026-12-27 04:54:34.402627+00', '{"group_id": "01a2b5d9-b879-7275-b473-ebf13beafa75", "tax_class": null, "category_ids": [], "weight_grams": null, "needs_no_shipping": false}', 1),
	('01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 'Tin - S', 'TIN-S', 1.5000, 'EUR', NULL, 2, false, '2026-12-27 04:54:34.569242+00', '{"group_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "tax_class": null, "category_ids": [], "weight_grams": 80, "needs_no_shipping": false}', 2),
	('01a2b5d9-b8bf-7658-8461-54610b8a12b3', 'Tin - L', 'TIN-L', 2.5000, 'EUR', NULL, 3, false, '2026-12-27 04:54:34.569242+00', '{"group_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "tax_class": null, "category_ids": [], "weight_grams": null, "needs_no_shipping": false}', 3),
	('01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', 'OLD-1', 'OLD-1', 1.0000, 'EUR', NULL, 3, true, '2026-12-27 04:54:34.724766+00', '{"group_id": "01a2b5d9-b960-76ba-a809-de8c6dbd6e6c", "tax_class": null, "category_ids": [], "weight_grams": null, "needs_no_shipping": false}', 3),
	('01a2b5d9-b96d-73d2-86af-acd4ed68dd91', 'OLD-2', 'OLD-2', 1.0000, 'EUR', NULL, 2, true, '2026-12-27 04:54:34.724766+00', '{"group_id": "01a2b5d9-b96d-73d2-86af-acd4ed68dd91", "tax_class": null, "category_ids": [], "weight_grams": null, "needs_no_shipping": false}', 2),
	('01a2b5d9-baaf-74e9-af2d-ca79547a4af7', 'Whisk', 'WHISK-1', 5.0000, 'EUR', NULL, 1, false, '2026-12-27 04:54:34.945825+00', '{"group_id": "01a2b5d9-baaf-74e9-af2d-ca786502c10e", "tax_class": null, "category_ids": [], "weight_grams": null, "needs_no_shipping": false}', 1);
INSERT INTO cart.redemption_keys VALUES
	(true, '\xbc084e00537592e12b9b16892f8adb5311cb69c29bf541e7704fc01294a483896f6a8a321174b20f0ca3901f7ed3830e75f688f71fbdf97678fbc1bc5aeb7c0b', '\xef1111e967945a44f8a17393c7fb5334cff13b69c21ad5044c31410e3ac5f84ed566c906fe528c32dc74d6e0fba534c37345a1a1b4a93740f6e9ba4818590c93');
INSERT INTO cart.redemptions VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-bc01-74b7-a0af-a4084f143217', 'confirmed', NULL, '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '\x1a8309dca786f05cb19cff964eb0788b36ea6f8c755a9db8c90fde07d243d69f', 'EUR', 0.3000, 6.9800, '2026-12-27 04:54:38.922573+00'),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', 'confirmed', NULL, '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '\x1a8309dca786f05cb19cff964eb0788b36ea6f8c755a9db8c90fde07d243d69f', 'EUR', 0.1200, 6.9800, '2026-12-27 04:54:38.922573+00'),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-bc01-74b7-a0af-a4084f143217', 'confirmed', NULL, '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '\x1a8309dca786f05cb19cff964eb0788b36ea6f8c755a9db8c90fde07d243d69f', 'EUR', 1.8000, 12.3800, '2026-12-27 04:54:39.471222+00'),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-bc10-75dd-aad8-21186a4c36b9', 'confirmed', NULL, '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '\x1a8309dca786f05cb19cff964eb0788b36ea6f8c755a9db8c90fde07d243d69f', 'EUR', 0.7200, 12.3800, '2026-12-27 04:54:39.471222+00');
INSERT INTO cart.saga_states VALUES
	('01a2b5d9-ca50-7765-9abb-e2378382d6f5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'checkout', 'completed', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '{"lines": [{"sku": "TIN-S", "name": "Tin - S", "discount": {"amount": "0.42", "currency": "EUR"}, "quantity": 1, "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "unit_price": {"amount": "1.50", "currency": "EUR"}}], "total": {"amount": "6.98", "currency": "EUR"}, "cart_id": "d90e9c31-5c3b-4dea-af86-2824ef534365", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.11", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "user_id": "01a2b5d9-aa70-70a6-9a2d-888b5aa34069", "metadata": {"lines": [{"entries": [{"key": "note", "value": "Happy birthday"}], "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4"}], "entries": []}, "order_id": "01a2b5d9-ca50-7765-9abb-e23461dcf1e5", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.17", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.42", "currency": "EUR"}}], "total": {"amount": "6.98", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.11", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "subtotal": {"amount": "1.08", "currency": "EUR"}, "discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "0.30", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.12", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "5.87", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.11", "currency": "EUR"}}], "items_total": {"amount": "1.50", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.42", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}, "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "transfer_days": 7, "correlation_id": "01a2b5d9-ca50-7765-9abb-e23554fc3831", "payment_method": "bank_transfer", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:38.922573+00', '2026-12-27 04:54:39.283934+00', '2027-01-03 05:54:38.922573+00', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '3e7840d6-7e8d-5cb2-ade7-47b96345b631'),
	('01a2b5d9-cc70-7519-9a83-b632ed69267e', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'checkout', 'completed', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '{"lines": [{"sku": "TIN-S", "name": "Tin - S", "discount": {"amount": "2.52", "currency": "EUR"}, "quantity": 6, "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "unit_price": {"amount": "1.50", "currency": "EUR"}}], "total": {"amount": "12.38", "currency": "EUR"}, "cart_id": "13126f0b-d8c1-4b93-b41e-f72f124a42b8", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.98", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "user_id": "01a2b5d9-aa70-70a6-9a2d-888b5aa34069", "metadata": {"lines": [{"entries": [{"key": "note", "value": "Happy birthday"}], "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4"}], "entries": []}, "order_id": "01a2b5d9-cc70-7519-9a83-b62f52b9dc79", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "1.04", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "6.48", "currency": "EUR"}, "discount": {"amount": "2.52", "currency": "EUR"}}], "total": {"amount": "12.38", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.98", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "subtotal": {"amount": "6.48", "currency": "EUR"}, "discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "1.80", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.72", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "10.40", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.98", "currency": "EUR"}}], "items_total": {"amount": "9.00", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "2.52", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}, "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-cc70-7519-9a83-b6307f32ea9f", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:39.471222+00', '2026-12-27 04:54:39.625945+00', '2026-12-27 05:54:39.471222+00', NULL, NULL),
	('01a2b5d9-db97-75c9-b538-8b4e51ef5c48', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'checkout', 'completed', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 2, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}, {"sku": "POT-1", "name": "Teapot", "quantity": 1, "product_id": "01a2b5d9-b879-7275-b473-ebf13beafa75", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "cart_id": "51ae0725-f8b5-4a68-bd9d-0476170f369f", "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "user_id": "01a2b5d9-a9c9-7648-8754-5e502c4c5130", "order_id": "01a2b5d9-db97-75c9-b538-8b4bb5e33f25", "tax_rate": {"included": false, "thousandths": 5000}, "breakdown": {"lines": [{"tax": {"amount": "0.79", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "16.59", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}, {"tax": {"amount": "1.20", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "25.20", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "subtotal": {"amount": "39.80", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "48.80", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "amount": {"amount": "2.44", "currency": "EUR"}}], "items_total": {"amount": "39.80", "currency": "EUR"}, "tax_included": false, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.45", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "9.45", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-db97-75c9-b538-8b4c674c74a4", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "region_code": "NY", "country_code": "US"}}', '[]', '2026-12-27 04:54:43.350051+00', '2026-12-27 04:54:43.493785+00', '2026-12-27 05:54:43.350051+00', NULL, NULL),
	('01a2b5d9-dd20-7145-a68a-ca5fc6e6ec3a', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'checkout', 'completed', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "3c56e5c4-fb33-487e-8cdc-2481394d48d6", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-dd1f-738b-8b38-c8be34d38446", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:43.738729+00', '2026-12-27 04:54:43.89341+00', '2026-12-27 05:54:43.738729+00', NULL, NULL),
	('01a2b5d9-de00-76b9-8fb3-d72b59e9b526', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'checkout', 'completed', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "f328ad9f-7355-4bea-9fa9-066d1fd32ffd", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de00-76b9-8fb3-d7280a4cae50", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-de00-76b9-8fb3-d729dee1a38d", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:43.967919+00', '2026-12-27 04:54:44.09115+00', '2026-12-27 05:54:43.967919+00', NULL, NULL),
	('01a2b5d9-de9f-73aa-9e5b-0b762e2ef793', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'checkout', 'completed', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "8f783ce7-aa44-4d98-809e-e0ec5b17c0ed", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de9f-73aa-9e5b-0b73b99a652f", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-de9f-73aa-9e5b-0b7488136e82", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:44.126286+00', '2026-12-27 04:54:44.22802+00', '2026-12-27 05:54:44.126286+00', NULL, NULL),
	('01a2b5d9-df54-739b-a3a7-a94225894d39', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'checkout', 'completed', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "d9917c24-8d3f-4ca5-a134-654ed91449e2", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-df54-739b-a3a7-a93f8bf3d05e", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-df54-739b-a3a7-a940aa14da3d", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:44.307449+00', '2026-12-27 04:54:44.431268+00', '2026-12-27 05:54:44.307449+00', NULL, NULL),
	('01a2b5d9-e02e-72e7-b3d1-178728d52c1f', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'checkout', 'completed', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "6ee881cb-1a74-4ca8-b83f-14d499e088ad", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-e02e-72e7-b3d1-1784d5311d70", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e02e-72e7-b3d1-1785199f2248", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:44.525854+00', '2026-12-27 04:54:44.663469+00', '2026-12-27 05:54:44.525854+00', NULL, NULL),
	('01a2b5d9-e227-71a1-ae83-8afb9aff5534', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'checkout', 'compensated', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '{"lines": [{"sku": "POT-1", "name": "Teapot", "quantity": 2, "product_id": "01a2b5d9-b879-7275-b473-ebf13beafa75", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "52.90", "currency": "EUR"}, "cart_id": "003d97cd-aeb3-4c68-a18d-dd18d5608f30", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "8.45", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e227-71a1-ae83-8af87e11d574", "tax_rate": {"included": true, "thousandths": 19000}, "correlation_id": "01a2b5d9-e227-71a1-ae83-8af98feee61b", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[{"at": "2026-12-27T04:54:45.094764+00:00", "step": "cart_reopened", "event_id": "01a2b5d9-e259-7788-824d-d38e8ed07f7a"}]', '2026-12-27 04:54:45.030416+00', '2026-12-27 04:54:45.094764+00', '2026-12-27 05:54:45.030416+00', NULL, NULL),
	('01a2b5d9-e4ee-762a-9673-3f9dbb4dbdb6', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'checkout', 'started', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "277a7646-de8d-4066-86a8-3c6362e864e8", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e4ee-762a-9673-3f9a6c727068", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e4ee-762a-9673-3f9b52e7c49c", "payment_method": "pm_card_chargeDeclined", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:45.741165+00', '2026-12-27 04:54:45.741165+00', '2026-12-27 05:54:45.741165+00', NULL, NULL),
	('01a2b5d9-e5a5-7704-82e8-d054f6cb3f23', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'checkout', 'started', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "ff720411-a36a-4fc7-a170-5362f6b0b6cb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-e5a5-7704-82e8-d051c9ce50a0", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:45.924459+00', '2026-12-27 04:54:45.924459+00', '2026-12-27 05:54:45.924459+00', NULL, NULL),
	('01a2b5da-19b9-7613-9b15-c98adb1455ab', '01a2b5da-19b9-7613-9b15-c98807f01ffd', 'checkout', 'started', 'db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', '01a2b5da-19b9-7613-9b15-c9878e26732f', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5da-19b9-7613-9b15-c9878e26732f", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5da-19b9-7613-9b15-c98807f01ffd", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:59.256123+00', '2026-12-27 04:54:59.256123+00', '2026-12-27 05:54:59.256123+00', NULL, NULL),
	('01a2b5da-1a8c-705d-af1b-e75396d02b4f', '01a2b5da-1a8c-705d-af1b-e75131b61cf0', 'checkout', 'started', 'c27031af-20ef-43bc-9771-8023bdc4535e', '01a2b5da-1a8c-705d-af1b-e75094cb9854', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c27031af-20ef-43bc-9771-8023bdc4535e", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5da-1a8c-705d-af1b-e75094cb9854", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5da-1a8c-705d-af1b-e75131b61cf0", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:59.467166+00', '2026-12-27 04:54:59.467166+00', '2026-12-27 05:54:59.467166+00', NULL, NULL),
	('01a2b5da-1b7e-7145-9841-c10323a1a253', '01a2b5da-1b7e-7145-9841-c1017600ef4f', 'checkout', 'started', '43c580aa-a78d-44d1-9cdf-360bcbed23eb', '01a2b5da-1b7e-7145-9841-c1004800edf5', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "43c580aa-a78d-44d1-9cdf-360bcbed23eb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5da-1b7e-7145-9841-c1004800edf5", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5da-1b7e-7145-9841-c1017600ef4f", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '[]', '2026-12-27 04:54:59.69282+00', '2026-12-27 04:54:59.69282+00', '2026-12-27 05:54:59.69282+00', NULL, NULL);
INSERT INTO cart.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-27 04:54:21.03897+00', 223),
	(2, 'carts', '331e46689d10f466ae47abde0fd670ede48515554d7aa4f3ebc2533ab39714eb', '2026-12-27 04:54:21.274882+00', 99),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-27 04:54:21.382756+00', 16),
	(4, 'reopened_carts', '16cdaa064d40e4dcb828c6a3a19e4db31f2e024f5f9e3be44b85cbbc9462681e', '2026-12-27 04:54:21.410718+00', 4),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-27 04:54:21.430786+00', 24),
	(6, 'hot_rows', '1a2ece5629f21ef4184863b6c40b619ffa967e57da7c632a698ea047e916153c', '2026-12-27 04:54:21.462701+00', 2),
	(7, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-27 04:54:21.522833+00', 6),
	(8, 'destinations', '50e861f8e71398e8f1ba48694bd006bda558a6cfee67d83cc2882c90c0b3c58c', '2026-12-27 04:54:21.541308+00', 17),
	(9, 'old_carts', 'b3005724da45a6e0e5dc47d6d7737f81db59e1c6c3b77540ce407cbbaf9d83c8', '2026-12-27 04:54:21.566739+00', 3),
	(10, 'shop_settings', 'fe5d97dae9af16491233ddf8c037f4baa78790ae80f14bf2be62b10f0dca902b', '2026-12-27 04:54:21.574664+00', 9),
	(11, 'pages', 'e6c39e71705c59f7f99bd9975ad9cd2bd4c232a309799f8f26362af54cbd9354', '2026-12-27 04:54:21.592013+00', 23),
	(12, 'waiting_checkouts', '2218480bb3962aca07491a57e7f8967bde909b2cbcb029c4beec7dcddd9c7258', '2026-12-27 04:54:21.622806+00', 7),
	(13, 'shipping_methods', '4fbc65ff06802de35a01a05125ed7004dc151db008c75c484248f40ebc632cad', '2026-12-27 04:54:21.641352+00', 13),
	(14, 'discounts', '6d3283f000cc614fee66cbe4db095e05d94ac3e32ad4b2e37fb31bfc104ead20', '2026-12-27 04:54:21.662739+00', 72),
	(15, 'tax_rates', '94f5a3095eb8b270ac5962e3601428b5b19bbe6c7371b312a59ae004b37fb749', '2026-12-27 04:54:21.746747+00', 16),
	(16, 'product_details', 'ce98a568415f21e1584727fd543142dadccbca40797f3c141b560a9b6e07e2f4', '2026-12-27 04:54:21.766717+00', 8),
	(17, 'metadata', 'a23cd6bc7fe956a5f334f69e7fef01a50de2a9e2dbd2f90da46bce04a84f133e', '2026-12-27 04:54:21.782726+00', 3);
INSERT INTO cart.shipping_methods VALUES
	('01a2b5d9-bba6-7005-9c2a-bf793e5761b8', '01a2b5d9-bb6e-76b5-a3ba-8e14e2301895', 'Express', false, NULL, 'EUR', 5.9000, NULL, NULL, NULL, NULL, NULL, NULL, 1);
INSERT INTO cart.shop_settings VALUES
	(true, 2, '{"home": {"headline": "Welcome"}, "seller": {"city": "Example", "line1": "2 Example Street", "vat_id": "DE123456789", "company": "Example GmbH", "postal_code": "12345", "country_code": "DE"}, "bank_transfer": {"enabled": true, "instructions": "Pay to Example Bank"}, "withdrawal_form": true}', '2026-12-27 04:54:35.049944+00');
INSERT INTO cart.tax_rates VALUES
	('01a2b5d9-bbcf-702a-95c7-0b9637d83d2e', '\x0869c301c3a0b360ce63ff04b62e0491427516c45ac40157f66f4782531916ec', 'DE', '', '{}', '{}', 'food', 1, 7.000, NULL, 'S', NULL, true),
	('01a2b5d9-bbfc-72dc-afca-76d61f9ef5cb', '\x0593d60fb77fbceec4c26ab9614b0ad773e6a519ddba80badcc5b2fe19460d69', 'IS', '', '{}', '{}', 'books', 1, 11.000, 'VSK', 'S', NULL, true);
INSERT INTO catalog.categories VALUES
	('01a2b5d9-b820-75f0-a193-a8799fed5a77', 'Tea', 'Loose leaf', '2026-12-27 04:54:34.270447+00', '2026-12-27 04:54:34.270447+00', NULL, NULL),
	('01a2b5d9-b9b7-748c-8387-3caee263db53', 'Unused', NULL, '2026-12-27 04:54:34.675439+00', '2026-12-27 04:54:34.694406+00', '2026-12-27 04:54:34.694406+00', '01a2b5d9-b820-75f0-a193-a8799fed5a77');
INSERT INTO catalog.events VALUES
	('01a2b5d9-b853-7575-ad02-5938afea2d13', '2026-12-27 04:54:34.2901+00', 'ProductCreated', 'product', '01a2b5d9-b833-76e1-b712-6039cda4ad35', '01a2b5d9-b830-7516-97b8-7de3ebe8144c', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b853-7575-ad02-5938afea2d13","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","aggregate_version":1,"correlation_id":"01a2b5d9-b830-7516-97b8-7de3ebe8144c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.323769181Z","source":"products","payload":{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","sku":"TEA-1","name":"Grüner Tee","price":{"amount":"7.90","currency":"EUR"},"category_id":"01a2b5d9-b820-75f0-a193-a8799fed5a77","image_url":null,"group_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","tax_class":"food"}}', NULL),
	('01a2b5d9-b88e-731f-99e7-8d6a8a568f2a', '2026-12-27 04:54:34.35832+00', 'ProductCreated', 'product', '01a2b5d9-b879-7275-b473-ebf13beafa75', '01a2b5d9-b86d-7154-bb91-728b1d50043c', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b88e-731f-99e7-8d6a8a568f2a","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","aggregate_version":1,"correlation_id":"01a2b5d9-b86d-7154-bb91-728b1d50043c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.382978669Z","source":"products","payload":{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","sku":"POT-1","name":"Teapot","price":{"amount":"24.00","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-b879-7275-b473-ebf13beafa75"}}', NULL),
	('01a2b5d9-b8b8-7359-b274-d4bc84fc8dc1', '2026-12-27 04:54:34.397674+00', 'ProductCreated', 'product', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', '01a2b5d9-b89c-713d-81c2-df692af644d1', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b8b8-7359-b274-d4bc84fc8dc1","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","aggregate_version":1,"correlation_id":"01a2b5d9-b89c-713d-81c2-df692af644d1","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.424272732Z","source":"products","payload":{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","sku":"TIN-S","name":"Tin - S","price":{"amount":"1.50","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","weight_grams":80}}', NULL),
	('01a2b5d9-b8d2-72b7-a0f2-5704792fcbb5', '2026-12-27 04:54:34.430847+00', 'ProductCreated', 'product', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', '01a2b5d9-b8bd-7289-acf9-2de663977eea', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b8d2-72b7-a0f2-5704792fcbb5","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","aggregate_version":1,"correlation_id":"01a2b5d9-b8bd-7289-acf9-2de663977eea","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.450618225Z","source":"products","payload":{"product_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","sku":"TIN-L","name":"Tin - L","price":{"amount":"1.50","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4"}}', NULL),
	('01a2b5d9-b8f4-73d4-8f33-0ff7f3943c3b', '2026-12-27 04:54:34.465091+00', 'ProductUpdated', 'product', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', '01a2b5d9-b8e0-7345-8d4e-39566a9efbb8', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b8f4-73d4-8f33-0ff7f3943c3b","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","aggregate_version":2,"correlation_id":"01a2b5d9-b8e0-7345-8d4e-39566a9efbb8","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.484397373Z","source":"products","payload":{"product_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","sku":"TIN-L","name":"Tin - L","price":{"amount":"2.50","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4"}}', NULL),
	('01a2b5d9-b908-77d9-8bae-0c53853bfc49', '2026-12-27 04:54:34.494498+00', 'ProductUpdated', 'product', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', '01a2b5d9-b8fc-730b-ad27-16fc88cb24bf', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b908-77d9-8bae-0c53853bfc49","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","aggregate_version":2,"correlation_id":"01a2b5d9-b8fc-730b-ad27-16fc88cb24bf","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.504890411Z","source":"products","payload":{"product_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","sku":"TIN-L","name":"Tin - L","price":{"amount":"2.50","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","stock_change":"only"}}', NULL),
	('01a2b5d9-b931-703b-a3ce-c0e0613e1559', '2026-12-27 04:54:34.526972+00', 'ProductUpdated', 'product', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', '01a2b5d9-b91e-77eb-8442-8185ff486a0b', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b931-703b-a3ce-c0e0613e1559","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","aggregate_version":2,"correlation_id":"01a2b5d9-b91e-77eb-8442-8185ff486a0b","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.545056083Z","source":"products","payload":{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","sku":"TIN-S","name":"Tin - S","price":{"amount":"1.50","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","weight_grams":80}}', NULL),
	('01a2b5d9-b931-703b-a3ce-c0e129e7db49', '2026-12-27 04:54:34.526972+00', 'ProductUpdated', 'product', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', '01a2b5d9-b91e-77eb-8442-8185ff486a0b', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b931-703b-a3ce-c0e129e7db49","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","aggregate_version":3,"correlation_id":"01a2b5d9-b91e-77eb-8442-8185ff486a0b","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.545059960Z","source":"products","payload":{"product_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","sku":"TIN-L","name":"Tin - L","price":{"amount":"2.50","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4"}}', NULL),
	('01a2b5d9-b958-7701-a084-62449f093364', '2026-12-27 04:54:34.579691+00', 'ProductUpdated', 'product', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', '01a2b5d9-b953-70c5-a53b-e0a3e79d3a03', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b958-7701-a084-62449f093364","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","aggregate_version":3,"correlation_id":"01a2b5d9-b953-70c5-a53b-e0a3e79d3a03","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.584063687Z","source":"products","payload":{"product_id":"01a2b5d9-b8bf-7658-8461-54610b8a12b3","sku":"TIN-L","name":"Tin - L","price":{"amount":"2.50","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"group_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","stock_change":"only"}}', NULL),
	('01a2b5d9-b963-77bd-955e-5b3cb0d0c356', '2026-12-27 04:54:34.592183+00', 'ProductCreated', 'product', '01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', '01a2b5d9-b95f-73a5-9cae-98cd01f27425', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b963-77bd-955e-5b3cb0d0c356","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","aggregate_version":1,"correlation_id":"01a2b5d9-b95f-73a5-9cae-98cd01f27425","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.595263120Z","source":"products","payload":{"product_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","sku":"OLD-1","name":"OLD-1","price":{"amount":"1.00","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c"}}', NULL),
	('01a2b5d9-b96f-7244-ba1b-c4e0d958330d', '2026-12-27 04:54:34.604786+00', 'ProductCreated', 'product', '01a2b5d9-b96d-73d2-86af-acd4ed68dd91', '01a2b5d9-b96c-7262-8f94-b197534ed9cb', 'products.events', 'product.created', '{"event_id":"01a2b5d9-b96f-7244-ba1b-c4e0d958330d","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91","aggregate_version":1,"correlation_id":"01a2b5d9-b96c-7262-8f94-b197534ed9cb","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.607326289Z","source":"products","payload":{"product_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91","sku":"OLD-2","name":"OLD-2","price":{"amount":"1.00","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91"}}', NULL),
	('01a2b5d9-b99a-7791-a625-9e910909fa7c', '2026-12-27 04:54:34.639047+00', 'ProductUpdated', 'product', '01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', '01a2b5d9-b98e-74d0-96a6-d1e3d079f431', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b99a-7791-a625-9e910909fa7c","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","aggregate_version":2,"correlation_id":"01a2b5d9-b98e-74d0-96a6-d1e3d079f431","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.650704354Z","source":"products","payload":{"product_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","sku":"OLD-1","name":"OLD-1","price":{"amount":"1.00","currency":"EUR"},"category_id":null,"image_url":null,"deleted":false,"draft":true,"group_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c"}}', NULL),
	('01a2b5d9-b9a5-744c-ab61-752bce1e1166', '2026-12-27 04:54:34.656843+00', 'ProductUpdated', 'product', '01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', '01a2b5d9-b9a0-72b1-a3ca-664e5e15934c', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b9a5-744c-ab61-752bce1e1166","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","aggregate_version":3,"correlation_id":"01a2b5d9-b9a0-72b1-a3ca-664e5e15934c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.661871526Z","source":"products","payload":{"product_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c","sku":"OLD-1","name":"OLD-1","price":{"amount":"1.00","currency":"EUR"},"category_id":null,"image_url":null,"deleted":true,"draft":true,"group_id":"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c"}}', NULL),
	('01a2b5d9-b9ae-72bc-afee-81db1e364e7f', '2026-12-27 04:54:34.668884+00', 'ProductUpdated', 'product', '01a2b5d9-b96d-73d2-86af-acd4ed68dd91', '01a2b5d9-b9ac-7285-87b2-79adbc5b606c', 'products.events', 'product.updated', '{"event_id":"01a2b5d9-b9ae-72bc-afee-81db1e364e7f","event_type":"ProductUpdated","aggregate_type":"product","aggregate_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91","aggregate_version":2,"correlation_id":"01a2b5d9-b9ac-7285-87b2-79adbc5b606c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.670768730Z","source":"products","payload":{"product_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91","sku":"OLD-2","name":"OLD-2","price":{"amount":"1.00","currency":"EUR"},"category_id":null,"image_url":null,"deleted":true,"group_id":"01a2b5d9-b96d-73d2-86af-acd4ed68dd91"}}', NULL),
	('01a2b5d9-bab0-720e-b120-4594e9f78a04', '2026-12-27 04:54:34.918914+00', 'ProductCreated', 'product', '01a2b5d9-baaf-74e9-af2d-ca79547a4af7', '01a2b5d9-bab0-720e-b120-4593df5713d4', 'products.events', 'product.created', '{"event_id":"01a2b5d9-bab0-720e-b120-4594e9f78a04","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2b5d9-baaf-74e9-af2d-ca79547a4af7","aggregate_version":1,"correlation_id":"01a2b5d9-bab0-720e-b120-4593df5713d4","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:34.928853860Z","source":"products","payload":{"product_id":"01a2b5d9-baaf-74e9-af2d-ca79547a4af7","sku":"WHISK-1","name":"Whisk","price":{"amount":"5.00","currency":"EUR"},"category_id":null,"image_url":null,"group_id":"01a2b5d9-baaf-74e9-af2d-ca786502c10e"}}', NULL),
	('01a2b5d9-caa8-7462-ba3d-9ac1a7858549', '2026-12-27 04:54:39.006601+00', 'StockReserved', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-caa8-7462-ba3d-9ac1a7858549","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":1,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":"01a2b5d9-ca8c-7463-a9dd-4a2ce2b9153b","version":"1","timestamp":"2026-12-27T04:54:39.016075224Z","source":"products","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","cart_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","reservation_id":"01a2b5d9-caa0-71c8-8267-4ecbc3853efa","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1}],"expires_at":"2027-01-03T05:54:39.006601Z"}}', NULL),
	('01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498', '2026-12-27 04:54:39.517796+00', 'StockReserved', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":1,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-cc87-73c5-ad6c-e8acf46ac855","version":"1","timestamp":"2026-12-27T04:54:39.518928949Z","source":"products","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","cart_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","reservation_id":"01a2b5d9-cc9e-73bd-8c7d-55e742a5e72d","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":6}],"expires_at":"2026-12-27T05:54:39.517796Z"}}', NULL),
	('01a2b5d9-ce55-700e-83f5-6ce83e3afc32', '2026-12-27 04:54:39.951658+00', 'StockRestocked', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'products.events', 'product.stock_restocked', '{"event_id":"01a2b5d9-ce55-700e-83f5-6ce83e3afc32","event_type":"StockRestocked","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":1,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-ce42-73a6-b954-def58674a214","version":"1","timestamp":"2026-12-27T04:54:39.957064895Z","source":"products","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1}]}}', NULL),
	('01a2b5d9-cec0-74ed-983c-c836595cd3e7', '2026-12-27 04:54:40.062147+00', 'StockRestocked', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'products.events', 'product.stock_restocked', '{"event_id":"01a2b5d9-cec0-74ed-983c-c836595cd3e7","event_type":"StockRestocked","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":1,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-ceac-70c9-86b1-9ba9435679fc","version":"1","timestamp":"2026-12-27T04:54:40.064230216Z","source":"products","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":2}]}}', NULL),
	('01a2b5d9-cf1e-7631-a5db-da43ad5ea763', '2026-12-27 04:54:40.15344+00', 'StockRestocked', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'products.events', 'product.stock_restocked', '{"event_id":"01a2b5d9-cf1e-7631-a5db-da43ad5ea763","event_type":"StockRestocked","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":1,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-cf07-7701-9750-83e903fdafc7","version":"1","timestamp":"2026-12-27T04:54:40.158401535Z","source":"products","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":3}]}}', NULL),
	('01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28', '2026-12-27 04:54:43.400016+00', 'StockReserved', 'order', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","aggregate_version":1,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":"01a2b5d9-dbae-7067-a9d2-d391f2d0b4f7","version":"1","timestamp":"2026-12-27T04:54:43.401821994Z","source":"products","payload":{"order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","reservation_id":"01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":2},{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","quantity":1}],"expires_at":"2026-12-27T05:54:43.400016Z"}}', NULL),
	('01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f', '2026-12-27 04:54:43.794562+00', 'StockReserved', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":1,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":"01a2b5d9-dd39-7214-bc35-4899e01ab0c8","version":"1","timestamp":"2026-12-27T04:54:43.797508154Z","source":"products","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","cart_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","reservation_id":"01a2b5d9-dd54-770e-a213-9e0f74872032","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:43.794562Z"}}', NULL),
	('01a2b5d9-de33-773c-99e5-dd94f3ea5f7c', '2026-12-27 04:54:44.018516+00', 'StockReserved', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-de33-773c-99e5-dd94f3ea5f7c","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":1,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":"01a2b5d9-de1f-7427-b324-74414bd41716","version":"1","timestamp":"2026-12-27T04:54:44.019641610Z","source":"products","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","cart_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","reservation_id":"01a2b5d9-de33-773c-99e5-dd9382515bdc","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:44.018516Z"}}', NULL),
	('01a2b5d9-debe-7552-960a-3b3686dd1011', '2026-12-27 04:54:44.15308+00', 'StockReserved', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-debe-7552-960a-3b3686dd1011","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":1,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-deb0-75f6-b34b-4cf6c51d4f69","version":"1","timestamp":"2026-12-27T04:54:44.158904050Z","source":"products","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","reservation_id":"01a2b5d9-debc-7365-a722-70425e29691b","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:44.153080Z"}}', NULL),
	('01a2b5d9-df73-76e1-8e22-3290b097dda3', '2026-12-27 04:54:44.335417+00', 'StockReserved', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-df73-76e1-8e22-3290b097dda3","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":1,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":"01a2b5d9-df66-7740-b56b-f69220abaf85","version":"1","timestamp":"2026-12-27T04:54:44.339384080Z","source":"products","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","cart_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","reservation_id":"01a2b5d9-df72-73d8-be5a-14b625a6345d","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:44.335417Z"}}', NULL),
	('01a2b5d9-e072-732e-88ef-ef23719b9b62', '2026-12-27 04:54:44.570602+00', 'StockReserved', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-e072-732e-88ef-ef23719b9b62","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":1,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":"01a2b5d9-e045-7730-aca1-273568dcf631","version":"1","timestamp":"2026-12-27T04:54:44.594966325Z","source":"products","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","cart_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","reservation_id":"01a2b5d9-e05e-7533-9bc9-92f1829492e4","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:44.570602Z"}}', NULL),
	('01a2b5d9-e196-760e-b24d-3be9964bcfdf', '2026-12-27 04:54:44.841971+00', 'StockReleased', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'products.events', 'product.stock_released', '{"event_id":"01a2b5d9-e196-760e-b24d-3be9964bcfdf","event_type":"StockReleased","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":2,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-e15f-73bc-9250-8006caf06f1a","version":"1","timestamp":"2026-12-27T04:54:44.886667778Z","source":"products","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","reservation_id":"01a2b5d9-debc-7365-a722-70425e29691b","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}]}}', NULL),
	('01a2b5d9-e24f-77ab-8d04-dd7a2310b308', '2026-12-27 04:54:45.070725+00', 'StockReservationFailed', 'order', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'products.events', 'product.stock_reservation_failed', '{"event_id":"01a2b5d9-e24f-77ab-8d04-dd7a2310b308","event_type":"StockReservationFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","aggregate_version":1,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e247-71ce-aa08-7fac86a7418d","version":"1","timestamp":"2026-12-27T04:54:45.071634796Z","source":"products","payload":{"order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","refusal":"OUT_OF_STOCK","lines":[{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","refusal":"OUT_OF_STOCK"}]}}', NULL),
	('01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7', '2026-12-27 04:54:45.762746+00', 'StockReserved', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":1,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e4fa-77b4-a287-8d03acf4f762","version":"1","timestamp":"2026-12-27T04:54:45.763463542Z","source":"products","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","reservation_id":"01a2b5d9-e503-77cf-97bf-6a3ab342fdd1","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:45.762746Z"}}', NULL),
	('01a2b5d9-e7c8-7115-8129-8de07f6431f8', '2026-12-27 04:54:46.456039+00', 'StockReserved', 'order', '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-e7c8-7115-8129-8de07f6431f8","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":1,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e5b8-7030-b334-9b6d33568721","version":"1","timestamp":"2026-12-27T04:54:46.472304270Z","source":"products","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","reservation_id":"01a2b5d9-e7b9-76d9-a157-25a2e302d932","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:46.456039Z"}}', NULL);
INSERT INTO catalog.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '6e945264-2594-55e2-91e4-3ced47799482', 'products', 'http:POST /categories', '{"answer": "{\"id\":\"01a2b5d9-b820-75f0-a193-a8799fed5a77\",\"name\":\"Tea\",\"parent_id\":null,\"description\":\"Loose leaf\",\"created_at\":\"2026-12-27T04:54:34.270447Z\",\"updated_at\":\"2026-12-27T04:54:34.270447Z\"}", "status": 201, "body_hash": "7c2c2b832eee32bbfd18523732f3c57145436812aaf59ea17b9a52a97bbef3b3"}', '2026-12-27 04:54:34.270447+00'),
	(2, '289c26da-1a17-5296-b57c-e2923095cd56', 'products', 'http:POST /pictures', '{"answer": "{\"url\":\"/pictures/497790947d4666760ce38f3c00e852c71fdb66cae849bae8e9ede352719e1581.png\",\"content_type\":\"image/png\",\"size\":70,\"created_at\":\"2026-12-27T04:54:34.282871Z\"}", "status": 201, "body_hash": "79c848bca456359cde070477ffeecf1a214f1e722b88613a7227b7c0f33320f9"}', '2026-12-27 04:54:34.282871+00'),
	(3, '3b332f0b-7dfd-56be-b57f-25bad074bf67', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"description\":null,\"sku\":\"TEA-1\",\"price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"stock_quantity\":50,\"in_stock\":true,\"category_id\":\"01a2b5d9-b820-75f0-a193-a8799fed5a77\",\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.290100Z\",\"updated_at\":\"2026-12-27T04:54:34.290100Z\",\"group_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"options\":[],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":\"food\",\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[\"01a2b5d9-b820-75f0-a193-a8799fed5a77\"]}", "status": 201, "body_hash": "28ba68403d9b3113365120a31d540480d4ae1b41742000411968c7348f5f9f42"}', '2026-12-27 04:54:34.2901+00'),
	(4, 'eba9409e-3279-5a93-afe0-a6d71ddd5905', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"description\":\"Holds 1 l\",\"sku\":\"POT-1\",\"price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"stock_quantity\":2,\"in_stock\":true,\"category_id\":null,\"image_url\":null,\"images\":[\"/pictures/497790947d4666760ce38f3c00e852c71fdb66cae849bae8e9ede352719e1581.png\"],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.358320Z\",\"updated_at\":\"2026-12-27T04:54:34.358320Z\",\"group_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"options\":[],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 201, "body_hash": "2afd2f16026c2790689c28d7849a4c841f1933bda987cd63085f6b54ec2d4ac7"}', '2026-12-27 04:54:34.35832+00'),
	(5, '32391155-8a1e-561f-8af2-c0001bde4d31', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"description\":null,\"sku\":\"TIN-S\",\"price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"stock_quantity\":50,\"in_stock\":true,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.397674Z\",\"updated_at\":\"2026-12-27T04:54:34.397674Z\",\"group_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"options\":[{\"name\":\"Size\",\"value\":\"S\"}],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":80,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[],\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 201, "body_hash": "5849dac2f83c3e35b8faad6e8b6967132b3680774bf80e787c01184107f8fa52"}', '2026-12-27 04:54:34.397674+00'),
	(6, '53a9086e-df41-504f-a7af-341f93536dbc', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b8bf-7658-8461-54610b8a12b3\",\"name\":\"Tin - L\",\"description\":null,\"sku\":\"TIN-L\",\"price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"stock_quantity\":0,\"in_stock\":true,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.430847Z\",\"updated_at\":\"2026-12-27T04:54:34.430847Z\",\"group_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"options\":[{\"name\":\"Size\",\"value\":\"L\"}],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"backorder\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 201, "body_hash": "3149d0d184878bf14ed03e3769386079b50fedea751fc9c5e8cbe19265e7ee6f"}', '2026-12-27 04:54:34.430847+00'),
	(7, 'b818ba22-de1a-5331-98a7-439060cb0e6a', 'products', 'http:PATCH /products/{id}', '{"answer": "{\"id\":\"01a2b5d9-b8bf-7658-8461-54610b8a12b3\",\"name\":\"Tin - L\",\"description\":null,\"sku\":\"TIN-L\",\"price\":{\"amount\":\"2.50\",\"currency\":\"EUR\"},\"stock_quantity\":0,\"in_stock\":true,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":2,\"created_at\":\"2026-12-27T04:54:34.430847Z\",\"updated_at\":\"2026-12-27T04:54:34.465091Z\",\"group_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"options\":[{\"name\":\"Size\",\"value\":\"L\"}],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"backorder\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 200, "body_hash": "9d3aba9eedd5463b08b3394a15126dd6c33da91ad28da496899a3e761ec83175"}', '2026-12-27 04:54:34.465091+00'),
	(8, '38b4dc91-8607-5a1c-bcd3-0cb59199d1b6', 'products', 'http:POST /products/{id}/stock', '{"answer": "{\"id\":\"01a2b5d9-b906-716a-8772-4b8d17a99588\",\"product_id\":\"01a2b5d9-b8bf-7658-8461-54610b8a12b3\",\"change\":2,\"stock_quantity\":2,\"reason\":\"Counted\",\"actor\":\"01a2b5d9-a69e-75dd-90af-e9fe0bc534cb\",\"created_at\":\"2026-12-27T04:54:34.494498Z\"}", "status": 200, "body_hash": "92377ebf201c46f45873439b28045b5d9ad829d5b3e4fa6fa5cff8526c998071"}', '2026-12-27 04:54:34.494498+00'),
	(9, '44f7618b-7db9-50c4-a374-cf404e0ccca6', 'products', 'http:PATCH /product-groups/{id}', '{"answer": "{\"id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin\",\"slug\":\"tin\",\"description_html\":null,\"images\":[],\"options\":[{\"name\":\"Size\",\"values\":[\"S\",\"L\"]}],\"variant_count\":2,\"draft_count\":0,\"min_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"max_price\":{\"amount\":\"2.50\",\"currency\":\"EUR\"},\"in_stock\":true,\"stock_quantity\":52,\"version\":2}", "status": 200, "body_hash": "0d2648182c8743565c40495762ba8087ce966531290964e1e2a5b810f164917f"}', '2026-12-27 04:54:34.526972+00'),
	(10, 'd0735b28-98cc-5c3f-b64b-9d4ac18f1f3b', 'products', 'http:PATCH /products/{id}', '{"answer": "{\"id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"description\":null,\"sku\":\"TEA-1\",\"price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"stock_quantity\":50,\"in_stock\":true,\"category_id\":\"01a2b5d9-b820-75f0-a193-a8799fed5a77\",\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.290100Z\",\"updated_at\":\"2026-12-27T04:54:34.290100Z\",\"group_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"options\":[],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":\"food\",\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[\"01a2b5d9-b820-75f0-a193-a8799fed5a77\"]}", "status": 200, "body_hash": "95d5fe923af4ca3b80fe4cf47b4f1989b705393b41d866b029a674dbd6a60d2b"}', '2026-12-27 04:54:34.563018+00'),
	(11, '2a0d086d-913e-5fe0-b3ea-31fd72428ce8', 'products', 'http:POST /products/sku-updates', '{"answer": "[{\"sku\":\"TIN-L\",\"product_id\":\"01a2b5d9-b8bf-7658-8461-54610b8a12b3\",\"changed\":true,\"error\":null}]", "status": 200, "body_hash": "cbd43d81fb3f4f16983268dbcfaa7067adf10c13bdf77d0afa8dde839ce13725"}', '2026-12-27 04:54:34.579691+00'),
	(39, '01a2b5d9-dc1b-7573-bd15-758d31bb254c', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:43.50481+00'),
	(40, '01a2b5d9-dd39-7214-bc35-4899e01ab0c8', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:43.794562+00'),
	(41, '01a2b5d9-dd9d-7179-a7d2-9a93c7ed6d0c', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:43.884212+00'),
	(12, '3d7ceced-d04e-5d6c-b779-68f52bd0d393', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c\",\"name\":\"OLD-1\",\"description\":null,\"sku\":\"OLD-1\",\"price\":{\"amount\":\"1.00\",\"currency\":\"EUR\"},\"stock_quantity\":0,\"in_stock\":false,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.592183Z\",\"updated_at\":\"2026-12-27T04:54:34.592183Z\",\"group_id\":\"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c\",\"options\":[],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 201, "body_hash": "ab99f9ebfea876f9a9902796920d17e68983382234f677efe7b4c130dd9fa2e2"}', '2026-12-27 04:54:34.592183+00'),
	(13, '782419d5-f1d7-56d3-84a2-c3b1825fb076', 'products', 'http:POST /products', '{"answer": "{\"id\":\"01a2b5d9-b96d-73d2-86af-acd4ed68dd91\",\"name\":\"OLD-2\",\"description\":null,\"sku\":\"OLD-2\",\"price\":{\"amount\":\"1.00\",\"currency\":\"EUR\"},\"stock_quantity\":0,\"in_stock\":false,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":1,\"created_at\":\"2026-12-27T04:54:34.604786Z\",\"updated_at\":\"2026-12-27T04:54:34.604786Z\",\"group_id\":\"01a2b5d9-b96d-73d2-86af-acd4ed68dd91\",\"options\":[],\"draft\":false,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 201, "body_hash": "29255993957f8fb6ae37649364b2e224d38f7bd143ad7bb7e5a6666ef1051f30"}', '2026-12-27 04:54:34.604786+00'),
	(14, 'ff1f9ae4-f725-5f69-be91-349d11a0f592', 'products', 'http:POST /products', '{"answer": "{\"error\":\"sku_already_exists\",\"message\":\"another product has this SKU\",\"code\":409,\"correlation_id\":\"01a2b5d9-b97b-7101-b337-7a551b7e90ed\"}", "status": 409, "body_hash": "faa0fcfd5c7380b97aced482cf83912dd47b4db44b779c4ad94821ebce7248f4"}', '2026-12-27 04:54:34.620287+00'),
	(15, 'f3feb400-01c7-5ea3-9381-7ea76bcad489', 'products', 'http:PATCH /product-groups', '{"answer": "{\"count\":1}", "status": 200, "body_hash": "2334c3ddd9ac98b5de24de2229636909f29a44590625b642c92a19a6280870f0"}', '2026-12-27 04:54:34.639047+00'),
	(16, '11003f40-94f5-5be2-be27-ec48f8bff3fd', 'products', 'http:DELETE /products/{id}', '{"answer": "{\"id\":\"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c\",\"name\":\"OLD-1\",\"description\":null,\"sku\":\"OLD-1\",\"price\":{\"amount\":\"1.00\",\"currency\":\"EUR\"},\"stock_quantity\":0,\"in_stock\":false,\"category_id\":null,\"image_url\":null,\"images\":[],\"supplier_id\":null,\"version\":3,\"created_at\":\"2026-12-27T04:54:34.592183Z\",\"updated_at\":\"2026-12-27T04:54:34.656843Z\",\"group_id\":\"01a2b5d9-b960-76ba-a809-de8c6dbd6e6c\",\"options\":[],\"draft\":true,\"compare_at_price\":null,\"lowest_prior_price\":null,\"stock_policy\":\"tracked\",\"backordered_quantity\":0,\"weight_grams\":null,\"tax_class\":null,\"requires_shipping\":true,\"barcode\":null,\"net_content\":null,\"brand\":null,\"tags\":[],\"category_ids\":[]}", "status": 204, "body_hash": "fa687f6263fa88511151afc604d01601f8b3c8d555ddf07966eb4183c44feb1f"}', '2026-12-27 04:54:34.656843+00'),
	(17, '643fe458-f9a7-52f7-bbe4-3f1c70564415', 'products', 'http:DELETE /product-groups/{id}', '{"answer": "{\"count\":1}", "status": 200, "body_hash": "08ce95b055bb5bcfdc6dc16aaafb6685d98efae3d661c7478c720f0f09e7772a"}', '2026-12-27 04:54:34.668884+00'),
	(18, '2f669609-9f45-5312-bd42-98e29970a385', 'products', 'http:POST /categories', '{"answer": "{\"id\":\"01a2b5d9-b9b7-748c-8387-3caee263db53\",\"name\":\"Unused\",\"parent_id\":null,\"description\":null,\"created_at\":\"2026-12-27T04:54:34.675439Z\",\"updated_at\":\"2026-12-27T04:54:34.675439Z\"}", "status": 201, "body_hash": "9592880f56eec1131a7df20df38700b8e53e329eed257c31a5379aee7e0fd284"}', '2026-12-27 04:54:34.675439+00'),
	(19, '8634c736-9c89-540f-b23d-edc576829121', 'products', 'http:PATCH /categories/{id}', '{"answer": "{\"id\":\"01a2b5d9-b9b7-748c-8387-3caee263db53\",\"name\":\"Unused\",\"parent_id\":\"01a2b5d9-b820-75f0-a193-a8799fed5a77\",\"description\":null,\"created_at\":\"2026-12-27T04:54:34.675439Z\",\"updated_at\":\"2026-12-27T04:54:34.683759Z\"}", "status": 200, "body_hash": "b8658294ebf2f8324c2c4cf25ed38abedf2a9e4b527d90287056b75d35ef6f2e"}', '2026-12-27 04:54:34.683759+00'),
	(20, '51989c97-e120-5fa3-a576-996109a96eb6', 'products', 'http:DELETE /categories/{id}', '{"answer": "{\"id\":\"01a2b5d9-b9b7-748c-8387-3caee263db53\",\"name\":\"Unused\",\"parent_id\":\"01a2b5d9-b820-75f0-a193-a8799fed5a77\",\"description\":null,\"created_at\":\"2026-12-27T04:54:34.675439Z\",\"updated_at\":\"2026-12-27T04:54:34.683759Z\"}", "status": 204, "body_hash": "f9b0ad04b135897e976709ab7de476adda9b2b4a697faa02775119fb2540d0c2"}', '2026-12-27 04:54:34.694406+00'),
	(21, '6723942c-f536-5227-b0ad-5c6c408f9c58', 'products', 'http:POST /imports', '{"answer": "{\"id\":\"01a2b5d9-b9d3-7402-9ee9-cc363d447714\",\"file_name\":\"products.csv\",\"size_bytes\":34,\"status\":\"uploading\",\"options\":{\"currency\":null,\"heading_map\":[],\"encoding\":null,\"decimal_separator\":null,\"reset_stock\":false,\"download_images\":false},\"summary\":null,\"failure\":null,\"standard_headings\":[\"ID\",\"Type\",\"SKU\",\"GTIN, UPC, EAN, or ISBN\",\"Name\",\"Published\",\"Short description\",\"Description\",\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",\"Tax class\",\"In stock?\",\"Stock\",\"Backorders allowed?\",\"Weight (kg)\",\"Weight (g)\",\"Weight (lbs)\",\"Weight (oz)\",\"Sale price\",\"Regular price\",\"Categories\",\"Tags\",\"Brands\",\"Images\",\"Parent\",\"Attribute 1 name\",\"Attribute 1 value(s)\",\"Attribute 2 name\",\"Attribute 2 value(s)\",\"Attribute 3 name\",\"Attribute 3 value(s)\",\"price\",\"currency\",\"category\",\"version\",\"slug\",\"option1_name\",\"option1_value\",\"option2_name\",\"option2_value\",\"option3_name\",\"option3_value\",\"status\",\"compare_at_price\",\"stock_policy\",\"more_categories\",\"brand\",\"description_html\",\"weight_grams\",\"barcode\",\"variant_image\",\"net_content\",\"net_content_unit\",\"supplier_id\",\"tax_class\",\"requires_shipping\",\"stock_counted\"],\"created_at\":\"2026-12-27T04:54:34.706710Z\"}", "status": 201, "body_hash": "6a4158c2c30b74260f1555ae0ec780b9fd1a1b88e62c89ff007512279a4d03d5"}', '2026-12-27 04:54:34.70671+00'),
	(22, '2cd05ff3-f9bd-5ebc-9795-2c166a793e29', 'products', 'http:POST /imports', '{"answer": "{\"id\":\"01a2b5d9-b9d8-72bb-ac0c-b2068f2c1023\",\"file_name\":\"products.csv\",\"size_bytes\":34,\"status\":\"uploading\",\"options\":{\"currency\":null,\"heading_map\":[],\"encoding\":null,\"decimal_separator\":null,\"reset_stock\":false,\"download_images\":false},\"summary\":null,\"failure\":null,\"standard_headings\":[\"ID\",\"Type\",\"SKU\",\"GTIN, UPC, EAN, or ISBN\",\"Name\",\"Published\",\"Short description\",\"Description\",\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",\"Tax class\",\"In stock?\",\"Stock\",\"Backorders allowed?\",\"Weight (kg)\",\"Weight (g)\",\"Weight (lbs)\",\"Weight (oz)\",\"Sale price\",\"Regular price\",\"Categories\",\"Tags\",\"Brands\",\"Images\",\"Parent\",\"Attribute 1 name\",\"Attribute 1 value(s)\",\"Attribute 2 name\",\"Attribute 2 value(s)\",\"Attribute 3 name\",\"Attribute 3 value(s)\",\"price\",\"currency\",\"category\",\"version\",\"slug\",\"option1_name\",\"option1_value\",\"option2_name\",\"option2_value\",\"option3_name\",\"option3_value\",\"status\",\"compare_at_price\",\"stock_policy\",\"more_categories\",\"brand\",\"description_html\",\"weight_grams\",\"barcode\",\"variant_image\",\"net_content\",\"net_content_unit\",\"supplier_id\",\"tax_class\",\"requires_shipping\",\"stock_counted\"],\"created_at\":\"2026-12-27T04:54:34.712246Z\"}", "status": 201, "body_hash": "f0564039983dd4f55afc08c6ba0e1e7222d036c912da7b21619d5b14ea786cee"}', '2026-12-27 04:54:34.712246+00'),
	(23, '8c9fb08f-2ab3-558f-80a1-962446b93184', 'products', 'http:PUT /imports/{id}/chunks/{number}', '{"answer": "null", "status": 204, "body_hash": "3148d52017f59e87af1fca260a959e2356e8123a41354ffd81aa2dc45b7f1a7b"}', '2026-12-27 04:54:34.717496+00'),
	(42, '01a2b5d9-de1f-7427-b324-74414bd41716', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:44.018516+00'),
	(43, '01a2b5d9-de6e-743a-ad2c-08dbf673dfbc', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.090442+00'),
	(44, '01a2b5d9-deb0-75f6-b34b-4cf6c51d4f69', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:44.15308+00'),
	(45, '01a2b5d9-def5-73fb-8b2e-e72580dd99c2', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.246893+00'),
	(24, '88e96d5a-3886-5ff3-9c36-ec2310bc3d97', 'products', 'http:POST /imports/{id}/preview', '{"answer": "{\"id\":\"01a2b5d9-b9d3-7402-9ee9-cc363d447714\",\"file_name\":\"products.csv\",\"size_bytes\":34,\"status\":\"previewing\",\"options\":{\"currency\":\"EUR\",\"heading_map\":[],\"encoding\":null,\"decimal_separator\":null,\"reset_stock\":false,\"download_images\":false},\"summary\":null,\"failure\":null,\"standard_headings\":[\"ID\",\"Type\",\"SKU\",\"GTIN, UPC, EAN, or ISBN\",\"Name\",\"Published\",\"Short description\",\"Description\",\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",\"Tax class\",\"In stock?\",\"Stock\",\"Backorders allowed?\",\"Weight (kg)\",\"Weight (g)\",\"Weight (lbs)\",\"Weight (oz)\",\"Sale price\",\"Regular price\",\"Categories\",\"Tags\",\"Brands\",\"Images\",\"Parent\",\"Attribute 1 name\",\"Attribute 1 value(s)\",\"Attribute 2 name\",\"Attribute 2 value(s)\",\"Attribute 3 name\",\"Attribute 3 value(s)\",\"price\",\"currency\",\"category\",\"version\",\"slug\",\"option1_name\",\"option1_value\",\"option2_name\",\"option2_value\",\"option3_name\",\"option3_value\",\"status\",\"compare_at_price\",\"stock_policy\",\"more_categories\",\"brand\",\"description_html\",\"weight_grams\",\"barcode\",\"variant_image\",\"net_content\",\"net_content_unit\",\"supplier_id\",\"tax_class\",\"requires_shipping\",\"stock_counted\"],\"created_at\":\"2026-12-27T04:54:34.706710Z\"}", "status": 202, "body_hash": "5089b6aaab0a8eb46c7fcfeeaea9e7169d59dd4da58654eaa0147be2c79569f3"}', '2026-12-27 04:54:34.728061+00'),
	(25, '8f6aeb6a-1121-544a-aac2-abc9c6cb2f5e', 'products', 'http:POST /imports/{id}/start', '{"answer": "{\"id\":\"01a2b5d9-b9d3-7402-9ee9-cc363d447714\",\"file_name\":\"products.csv\",\"size_bytes\":34,\"status\":\"importing\",\"options\":{\"currency\":\"EUR\",\"heading_map\":[],\"encoding\":null,\"decimal_separator\":null,\"reset_stock\":false,\"download_images\":false},\"summary\":null,\"failure\":null,\"standard_headings\":[\"ID\",\"Type\",\"SKU\",\"GTIN, UPC, EAN, or ISBN\",\"Name\",\"Published\",\"Short description\",\"Description\",\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",\"Tax class\",\"In stock?\",\"Stock\",\"Backorders allowed?\",\"Weight (kg)\",\"Weight (g)\",\"Weight (lbs)\",\"Weight (oz)\",\"Sale price\",\"Regular price\",\"Categories\",\"Tags\",\"Brands\",\"Images\",\"Parent\",\"Attribute 1 name\",\"Attribute 1 value(s)\",\"Attribute 2 name\",\"Attribute 2 value(s)\",\"Attribute 3 name\",\"Attribute 3 value(s)\",\"price\",\"currency\",\"category\",\"version\",\"slug\",\"option1_name\",\"option1_value\",\"option2_name\",\"option2_value\",\"option3_name\",\"option3_value\",\"status\",\"compare_at_price\",\"stock_policy\",\"more_categories\",\"brand\",\"description_html\",\"weight_grams\",\"barcode\",\"variant_image\",\"net_content\",\"net_content_unit\",\"supplier_id\",\"tax_class\",\"requires_shipping\",\"stock_counted\"],\"created_at\":\"2026-12-27T04:54:34.706710Z\"}", "status": 202, "body_hash": "247be626611ade27496c256dd9fb974ed4156c25f5dcd14c2d0e75b147c791a6"}', '2026-12-27 04:54:34.867425+00'),
	(26, '15babab8-9d50-5ed0-9c55-892bb829c07e', 'products', 'http:POST /imports/{id}/cancel', '{"answer": "{\"id\":\"01a2b5d9-b9d8-72bb-ac0c-b2068f2c1023\",\"file_name\":\"products.csv\",\"size_bytes\":34,\"status\":\"cancelled\",\"options\":{\"currency\":null,\"heading_map\":[],\"encoding\":null,\"decimal_separator\":null,\"reset_stock\":false,\"download_images\":false},\"summary\":null,\"failure\":null,\"standard_headings\":[\"ID\",\"Type\",\"SKU\",\"GTIN, UPC, EAN, or ISBN\",\"Name\",\"Published\",\"Short description\",\"Description\",\"Date sale price starts\",\"Date sale price ends\",\"Tax status\",\"Tax class\",\"In stock?\",\"Stock\",\"Backorders allowed?\",\"Weight (kg)\",\"Weight (g)\",\"Weight (lbs)\",\"Weight (oz)\",\"Sale price\",\"Regular price\",\"Categories\",\"Tags\",\"Brands\",\"Images\",\"Parent\",\"Attribute 1 name\",\"Attribute 1 value(s)\",\"Attribute 2 name\",\"Attribute 2 value(s)\",\"Attribute 3 name\",\"Attribute 3 value(s)\",\"price\",\"currency\",\"category\",\"version\",\"slug\",\"option1_name\",\"option1_value\",\"option2_name\",\"option2_value\",\"option3_name\",\"option3_value\",\"status\",\"compare_at_price\",\"stock_policy\",\"more_categories\",\"brand\",\"description_html\",\"weight_grams\",\"barcode\",\"variant_image\",\"net_content\",\"net_content_unit\",\"supplier_id\",\"tax_class\",\"requires_shipping\",\"stock_counted\"],\"created_at\":\"2026-12-27T04:54:34.712246Z\"}", "status": 200, "body_hash": "0065720559317cb548385fad74ea90ccfc394656702520d2ca0c2582cf858805"}', '2026-12-27 04:54:35.022235+00'),
	(27, '079e8c63-1c45-5c10-a55c-802c872c90eb', 'products', 'http:POST /admin/dlq/replay', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.315788359Z\"}", "status": 200, "body_hash": "03a50cd49428500208779920179dc9e332a75cbfb8868f4140e49bee61421e6a"}', '2026-12-27 04:54:35.315025+00'),
	(28, '77d42f30-5c8b-559e-99f3-c0ecac158952', 'products', 'http:POST /admin/dlq/discard', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.330638766Z\"}", "status": 200, "body_hash": "9c4d4560ee5dd755fb1807f4b193bd0abacad7e69d35ccbe12d22af08d18ddbf"}', '2026-12-27 04:54:35.324436+00'),
	(29, '4554e7d0-bbec-5867-8049-8efe2d7b17b9', 'products', 'http:POST /admin/outbox/{event_id}/retry', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bc48-735e-8026-14bff2eb0e55\"}", "status": 404, "body_hash": "703162fa73c69592bc4daa2c3f31dd093a2620be5aca35255596acc57960fefc"}', '2026-12-27 04:54:35.338573+00'),
	(30, 'd51ccef4-a882-59d0-b4e4-0712cb50503b', 'products', 'http:POST /admin/outbox/{event_id}/discard', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bc57-7325-bd24-316f3d38932a\"}", "status": 404, "body_hash": "5edf9c74bea39f2b2f2c3c1b6dca1a6a458f5c8f1a7b74ec0d242b3939576154"}', '2026-12-27 04:54:35.351924+00'),
	(31, '01a2b5d9-ca8c-7463-a9dd-4a2ce2b9153b', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:39.006601+00'),
	(32, '01a2b5d9-cb9f-7641-9b84-e582517d9ede', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:39.283303+00'),
	(33, '01a2b5d9-cc87-73c5-ad6c-e8acf46ac855', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:39.517796+00'),
	(34, '01a2b5d9-ccf1-71cf-bba5-4fc207e79195', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:39.631839+00'),
	(35, '01a2b5d9-ce42-73a6-b954-def58674a214', 'products', 'RestockRequested', '"applied"', '2026-12-27 04:54:39.951658+00'),
	(36, '01a2b5d9-ceac-70c9-86b1-9ba9435679fc', 'products', 'RestockRequested', '"applied"', '2026-12-27 04:54:40.062147+00'),
	(37, '01a2b5d9-cf07-7701-9750-83e903fdafc7', 'products', 'RestockRequested', '"applied"', '2026-12-27 04:54:40.15344+00'),
	(38, '01a2b5d9-dbae-7067-a9d2-d391f2d0b4f7', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:43.400016+00'),
	(46, '01a2b5d9-df66-7740-b56b-f69220abaf85', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:44.335417+00'),
	(47, '01a2b5d9-dfbe-74be-8777-357c0fba2fdd', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.44827+00'),
	(48, '01a2b5d9-e045-7730-aca1-273568dcf631', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:44.570602+00'),
	(49, '01a2b5d9-e0b0-7410-84f2-f97d058c05e8', 'products', 'OrderConfirmed', '"applied"', '2026-12-27 04:54:44.666524+00'),
	(50, '01a2b5d9-e15f-73bc-9250-8006caf06f1a', 'products', 'ReleaseRequested', '"applied"', '2026-12-27 04:54:44.841971+00'),
	(51, '01a2b5d9-e247-71ce-aa08-7fac86a7418d', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:45.070725+00'),
	(52, '01a2b5d9-e4fa-77b4-a287-8d03acf4f762', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:45.762746+00'),
	(53, '01a2b5d9-e5b8-7030-b334-9b6d33568721', 'products', 'OrderPlaced', '"applied"', '2026-12-27 04:54:46.456039+00');
INSERT INTO catalog.import_lines OVERRIDING SYSTEM VALUE VALUES
	('01a2b5d9-b9d3-7402-9ee9-cc363d447714', 'created', 2, 2, '{"sku": "WHISK-1", "line": 2, "name": "Whisk", "price": {"amount": "5.00", "currency": "EUR"}}');
INSERT INTO catalog.imports VALUES
	('01a2b5d9-b9d3-7402-9ee9-cc363d447714', 'products.csv', 34, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'completed', '{"currency": "EUR", "encoding": null, "heading_map": [], "reset_stock": false, "download_images": false, "decimal_separator": null}', '{"total": 1, "drafts": 0, "format": "Prost", "images": 0, "changed": 0, "created": 1, "notices": 0, "refused": 0, "skipped": 0, "encoding": "UTF-8", "headings": ["sku", "name", "price"], "processed": 1, "unchanged": 0, "stock_kept": 0, "images_failed": 0, "sample_prices": [{"line": 2, "name": "Whisk", "price": {"amount": "5.00", "currency": "EUR"}}], "category_paths": [], "unused_columns": [], "created_products": 1, "images_downloaded": 0, "created_categories": 0}', NULL, 1, 0, NULL, '2026-12-27 04:54:49.923933+00', '2026-12-27 04:54:34.728061+00', '2026-12-27 04:54:34.70671+00', '2026-12-27 04:54:34.938511+00', false),
	('01a2b5d9-b9d8-72bb-ac0c-b2068f2c1023', 'products.csv', 34, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'cancelled', '{}', NULL, NULL, 0, 0, NULL, NULL, '2026-12-27 04:54:34.712246+00', '2026-12-27 04:54:34.712246+00', '2026-12-27 04:54:35.022235+00', false);
INSERT INTO catalog.inventory_history VALUES
	('01a2b5d9-b844-7672-9b9d-3555962cc8a8', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 50, 50, 'initial stock', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.2901+00'),
	('01a2b5d9-b886-76b9-882e-39597df0840b', '01a2b5d9-b879-7275-b473-ebf13beafa75', 2, 2, 'initial stock', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.35832+00'),
	('01a2b5d9-b8b7-77a9-aa94-e0705a6965d4', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 50, 50, 'initial stock', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.397674+00'),
	('01a2b5d9-b906-716a-8772-4b8d17a99588', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', 2, 2, 'Counted', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.494498+00'),
	('01a2b5d9-b956-70eb-810f-bbe8c1fa23ad', '01a2b5d9-b8bf-7658-8461-54610b8a12b3', 5, 7, 'Counted', 'key:01a2b5d9-b818-74ec-93a0-88de2e85015c', '2026-12-27 04:54:34.579691+00');
INSERT INTO catalog.inventory_reservations VALUES
	('01a2b5d9-caa8-7462-ba3d-9ac286e707cb', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-caa0-71c8-8267-4ecbc3853efa', 'committed', '2026-12-27 04:54:39.006601+00', '2027-01-03 05:54:39.006601+00', NULL, 0),
	('01a2b5d9-cc9e-73bd-8c7d-55e930d2a5b1', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 6, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc9e-73bd-8c7d-55e742a5e72d', 'committed', '2026-12-27 04:54:39.517796+00', '2026-12-27 05:54:39.517796+00', NULL, 3),
	('01a2b5d9-dbc9-759a-bfd4-6ec51d335ed8', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 2, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', 'committed', '2026-12-27 04:54:43.400016+00', '2026-12-27 05:54:43.400016+00', NULL, 0),
	('01a2b5d9-dbc9-759a-bfd4-6ec68db6416c', '01a2b5d9-b879-7275-b473-ebf13beafa75', 1, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', 'committed', '2026-12-27 04:54:43.400016+00', '2026-12-27 05:54:43.400016+00', NULL, 0),
	('01a2b5d9-dd55-75eb-97a5-8a8b6d1e2a49', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd54-770e-a213-9e0f74872032', 'committed', '2026-12-27 04:54:43.794562+00', '2026-12-27 05:54:43.794562+00', NULL, 0),
	('01a2b5d9-de33-773c-99e5-dd951a464ede', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de33-773c-99e5-dd9382515bdc', 'committed', '2026-12-27 04:54:44.018516+00', '2026-12-27 05:54:44.018516+00', NULL, 0),
	('01a2b5d9-df73-76e1-8e22-3291265422a8', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df72-73d8-be5a-14b625a6345d', 'committed', '2026-12-27 04:54:44.335417+00', '2026-12-27 05:54:44.335417+00', NULL, 0),
	('01a2b5d9-e072-732e-88ef-ef246723494c', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e05e-7533-9bc9-92f1829492e4', 'committed', '2026-12-27 04:54:44.570602+00', '2026-12-27 05:54:44.570602+00', NULL, 0),
	('01a2b5d9-debe-7552-960a-3b379a3ac5de', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-debc-7365-a722-70425e29691b', 'released', '2026-12-27 04:54:44.15308+00', '2026-12-27 05:54:44.15308+00', '2026-12-27 04:54:44.841971+00', 0),
	('01a2b5d9-e503-77cf-97bf-6a3c3bead343', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e503-77cf-97bf-6a3ab342fdd1', 'held', '2026-12-27 04:54:45.762746+00', '2026-12-27 05:54:45.762746+00', NULL, 0),
	('01a2b5d9-e7c8-7115-8129-8de188c00311', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e7b9-76d9-a157-25a2e302d932', 'held', '2026-12-27 04:54:46.456039+00', '2026-12-27 05:54:46.456039+00', NULL, 0);
INSERT INTO catalog.order_holds VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', 'd90e9c31-5c3b-4dea-af86-2824ef534365', '01a2b5d9-caa0-71c8-8267-4ecbc3853efa', 'committed', NULL, '2027-01-03 05:54:39.006601+00', '2026-12-27 04:54:39.006601+00', '2026-12-27 04:54:39.283303+00'),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', '01a2b5d9-cc9e-73bd-8c7d-55e742a5e72d', 'committed', NULL, '2026-12-27 05:54:39.517796+00', '2026-12-27 04:54:39.517796+00', '2026-12-27 04:54:40.15344+00'),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '51ae0725-f8b5-4a68-bd9d-0476170f369f', '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', 'committed', NULL, '2026-12-27 05:54:43.400016+00', '2026-12-27 04:54:43.400016+00', '2026-12-27 04:54:43.50481+00'),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', '01a2b5d9-dd54-770e-a213-9e0f74872032', 'committed', NULL, '2026-12-27 05:54:43.794562+00', '2026-12-27 04:54:43.794562+00', '2026-12-27 04:54:43.884212+00'),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', '01a2b5d9-de33-773c-99e5-dd9382515bdc', 'committed', NULL, '2026-12-27 05:54:44.018516+00', '2026-12-27 04:54:44.018516+00', '2026-12-27 04:54:44.090442+00'),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', '01a2b5d9-df72-73d8-be5a-14b625a6345d', 'committed', NULL, '2026-12-27 05:54:44.335417+00', '2026-12-27 04:54:44.335417+00', '2026-12-27 04:54:44.44827+00'),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', '01a2b5d9-e05e-7533-9bc9-92f1829492e4', 'committed', NULL, '2026-12-27 05:54:44.570602+00', '2026-12-27 04:54:44.570602+00', '2026-12-27 04:54:44.666524+00'),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', '01a2b5d9-debc-7365-a722-70425e29691b', 'released', NULL, '2026-12-27 05:54:44.15308+00', '2026-12-27 04:54:44.15308+00', '2026-12-27 04:54:44.841971+00'),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', NULL, 'refused', '[{"name": "Teapot", "refusal": "OUT_OF_STOCK", "product_id": "01a2b5d9-b879-7275-b473-ebf13beafa75"}]', NULL, '2026-12-27 04:54:45.070725+00', '2026-12-27 04:54:45.070725+00'),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '277a7646-de8d-4066-86a8-3c6362e864e8', '01a2b5d9-e503-77cf-97bf-6a3ab342fdd1', 'held', NULL, '2026-12-27 05:54:45.762746+00', '2026-12-27 04:54:45.762746+00', '2026-12-27 04:54:45.762746+00'),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', '01a2b5d9-e7b9-76d9-a157-25a2e302d932', 'held', NULL, '2026-12-27 05:54:46.456039+00', '2026-12-27 04:54:46.456039+00', '2026-12-27 04:54:46.456039+00');
INSERT INTO catalog.pictures VALUES
	('497790947d4666760ce38f3c00e852c71fdb66cae849bae8e9ede352719e1581.png', 'image/png', '"497790947d4666760ce38f3c00e852c71fdb66cae849bae8e9ede352719e1581"', '\x89504e470d0a1a0a0000000d49484452000000010000000108060000001f15c4890000000d4944415478da636460f85f0f0002870180eb47ba920000000049454e44ae426082', '2026-12-27 04:54:34.282871+00', DEFAULT, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.35832+00');
INSERT INTO catalog.price_history VALUES
	('01a2b5d9-b8bf-7658-8461-54610b8a12b3', '2026-12-27 04:54:34.483461+00', 1.5000, 'EUR'),
	('01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', '2026-12-27 04:54:34.644792+00', 1.0000, 'EUR');
INSERT INTO catalog.product_groups VALUES
	('01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 'gruner-tee', NULL, '{}', 1, NULL, NULL, NULL),
	('01a2b5d9-b879-7275-b473-ebf13beafa75', 'Teapot', 'teapot', NULL, '{}', 1, NULL, NULL, NULL),
	('01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 'Tin', 'tin', NULL, '{}', 2, NULL, NULL, NULL),
	('01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', 'OLD-1', 'old-1', NULL, '{}', 2, '2026-12-27 04:54:34.656843+00', NULL, NULL),
	('01a2b5d9-b96d-73d2-86af-acd4ed68dd91', 'OLD-2', 'old-2', NULL, '{}', 1, '2026-12-27 04:54:34.668884+00', NULL, NULL),
	('01a2b5d9-baaf-74e9-af2d-ca786502c10e', 'Whisk', 'whisk', NULL, '{}', 1, NULL, NULL, NULL);
INSERT INTO catalog.products VALUES
	('01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', NULL, 'TEA-1', 7.9000, 'EUR', '01a2b5d9-b820-75f0-a193-a8799fed5a77', 42, NULL, NULL, 1, '2026-12-27 04:54:34.2901+00', '2026-12-27 04:54:34.2901+00', NULL, '{}', 'Tea', '01a2b5d9-b833-76e1-b712-6039cda4ad35', '[]', false, NULL, 'tracked', NULL, NULL, NULL, NULL, '{}', '{}', DEFAULT, 'food', true, '[]', '[{"key": "erp.id", "value": "1"}]', NULL),
	('01a2b5d9-b8bf-7658-8461-54610b8a12b3', 'Tin - L', NULL, 'TIN-L', 2.5000, 'EUR', NULL, 7, NULL, NULL, 3, '2026-12-27 04:54:34.430847+00', '2026-12-27 04:54:34.579691+00', NULL, '{}', NULL, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', '[{"name": "Size", "value": "L"}]', false, NULL, 'backorder', NULL, NULL, NULL, 'Example', '{gift}', '{}', DEFAULT, NULL, true, NULL, NULL, NULL),
	('01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 'Tin - S', NULL, 'TIN-S', 1.5000, 'EUR', NULL, 46, NULL, NULL, 2, '2026-12-27 04:54:34.397674+00', '2026-12-27 04:54:34.526972+00', NULL, '{}', NULL, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', '[{"name": "Size", "value": "S"}]', false, NULL, 'tracked', 80, NULL, NULL, 'Example', '{gift}', '{}', DEFAULT, NULL, true, '[{"key": "note", "value": "Happy birthday"}]', '[]', NULL),
	('01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', 'OLD-1', NULL, 'OLD-1', 1.0000, 'EUR', NULL, 0, NULL, NULL, 3, '2026-12-27 04:54:34.592183+00', '2026-12-27 04:54:34.656843+00', '2026-12-27 04:54:34.656843+00', '{}', NULL, '01a2b5d9-b960-76ba-a809-de8c6dbd6e6c', '[]', true, NULL, 'tracked', NULL, NULL, NULL, NULL, '{}', '{}', DEFAULT, NULL, true, NULL, NULL, NULL),
	('01a2b5d9-b96d-73d2-86af-acd4ed68dd91', 'OLD-2', NULL, 'OLD-2', 1.0000, 'EUR', NULL, 0, NULL, NULL, 2, '2026-12-27 04:54:34.604786+00', '2026-12-27 04:54:34.668884+00', '2026-12-27 04:54:34.668884+00', '{}', NULL, '01a2b5d9-b96d-73d2-86af-acd4ed68dd91', '[]', false, NULL, 'tracked', NULL, NULL, NULL, NULL, '{}', '{}', DEFAULT, NULL, true, NULL, NULL, NULL),
	('01a2b5d9-baaf-74e9-af2d-ca79547a4af7', 'Whisk', NULL, 'WHISK-1', 5.0000, 'EUR', NULL, 0, NULL, NULL, 1, '2026-12-27 04:54:34.918914+00', '2026-12-27 04:54:34.918914+00', NULL, '{}', NULL, '01a2b5d9-baaf-74e9-af2d-ca786502c10e', '[]', false, NULL, 'tracked', NULL, NULL, NULL, NULL, '{}', '{}', DEFAULT, NULL, true, NULL, NULL, NULL),
	('01a2b5d9-b879-7275-b473-ebf13beafa75', 'Teapot', 'Holds 1 l', 'POT-1', 24.0000, 'EUR', NULL, 1, NULL, NULL, 1, '2026-12-27 04:54:34.35832+00', '2026-12-27 04:54:34.35832+00', NULL, '{/pictures/497790947d4666760ce38f3c00e852c71fdb66cae849bae8e9ede352719e1581.png}', NULL, '01a2b5d9-b879-7275-b473-ebf13beafa75', '[]', false, NULL, 'tracked', NULL, NULL, NULL, NULL, '{}', '{}', DEFAULT, NULL, true, NULL, NULL, NULL);
INSERT INTO catalog.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-27 04:54:20.011739+00', 201),
	(2, 'catalogue', 'af5774d5c8770178c7ef02a5ad7f07ea5a337ca494bd37eb68733994e5d6302c', '2026-12-27 04:54:20.223145+00', 71),
	(3, 'stock', '10afd95ef7af63f4c950fb13f9d4a7585482936cecbc394587c74cea5d91eb9a', '2026-12-27 04:54:20.31766+00', 49),
	(4, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-27 04:54:20.381359+00', 25),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-27 04:54:20.414765+00', 17),
	(6, 'search', 'cc1ca5ce6364cec5671252d01c0b1e41a80a6fb0fa6b124ddef3846ba4b46a71', '2026-12-27 04:54:20.441437+00', 2),
	(7, 'galleries', 'cf42dd0f8bc52630b452001e7977270be84de0118ca93ae6a8c55cf82de56311', '2026-12-27 04:54:20.450687+00', 4),
	(8, 'uploads', '760bbe8053d82b579ca3d40320dd734167f6aa0f1abd9fa9d046866b6e6cc722', '2026-12-27 04:54:20.462776+00', 16),
	(9, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-27 04:54:20.494863+00', 11),
	(10, 'search_by_category', '9429a93b10fe4e0f0a26d20c0a40d4e872104e6d6958b83aadb21ce3b9351b2e', '2026-12-27 04:54:20.514814+00', 28),
	(11, 'hot_rows', '04cb8e737a6de0647799fe4d964a3cc15edb39d3f82eac2ed8c75f81c78c8141', '2026-12-27 04:54:20.57207+00', 3),
	(12, 'search_without_accents', '6abb9eeb0519f53ee22871294f3f2bf2d098b4234e51ffcd374e8ae0a1031ef4', '2026-12-27 04:54:20.614558+00', 33),
	(13, 'past_sales', 'ce32421063e103734c16438dd4304eb7d4da227f946fb1924e254931c4c23cb2', '2026-12-27 04:54:20.674907+00', 8),
	(14, 'search_in_any_script', '0649d368b05dac1345bb6a3b816e5987399f2229e98eaed29f203c2173bd0b4a', '2026-12-27 04:54:20.690759+00', 14),
	(15, 'variants', '64d1b7f3979bf48cdf8e8822743133ca0f25751f9ff218789e2b49f73030a7e1', '2026-12-27 04:54:20.722948+00', 88),
	(16, 'imports', '5883b4c1e7dfe693bc9f1d88cea80bc3c90d217a9d3c3abbc6b813fb8b8ecc3b', '2026-12-27 04:54:20.846928+00', 67),
	(17, 'image_sizes_and_downloads', 'c85d82f02a82a542e5eb82fef8103bec88cc0afa32b66785c511195dd8b987ab', '2026-12-27 04:54:20.926845+00', 47),
	(18, 'search_without_workers', '3a28f32d561f3a958b2fa1dabad246f362e693d6ae02ba33a6d32b9497f98044', '2026-12-27 04:54:20.982776+00', 1),
	(19, 'safety_information', '856a00fad0334af4ccc0386aa34f69468465168b0bfc0431f5227355c71a723e', '2026-12-27 04:54:20.990713+00', 1),
	(20, 'tax_classes', 'a2a90a007aa3ad85129e6be62b1d540fa0bb24f2a69346ee21242fcf61b6de7e', '2026-12-27 04:54:20.998712+00', 1),
	(21, 'restocking', 'f3465f92384b5f3efe1c75d305adbb43132e1219c34b57de2da75103de8d648d', '2026-12-27 04:54:21.006752+00', 1),
	(22, 'metadata_and_changes', 'f1381589bfe657cbeedd9ea7792dd4a8a4f61b435eceba8c15072fe735f8713c', '2026-12-27 04:54:21.014646+00', 12);
INSERT INTO messaging.bindings VALUES
	('cart.events', 'cart.checkout_initiated', 1),
	('cart.events', 'cart.reopened', 1),
	('products.events', 'product.stock_reserved', 2),
	('products.events', 'product.stock_reservation_failed', 2),
	('products.events', 'product.stock_released', 2),
	('products.events', 'product.stock_restocked', 2),
	('payments.events', 'payment.processed', 3),
	('payments.events', 'payment.failed', 3),
	('payments.events', 'payment.refunded', 3),
	('payments.events', 'payment.refund_returned', 3),
	('orders.events', 'order.placed', 4),
	('orders.events', 'order.confirmed', 4),
	('orders.events', 'order.release_requested', 4),
	('orders.events', 'order.restock_requested', 4),
	('orders.events', 'order.deleted', 4),
	('orders.events', 'order.payment_requested', 5),
	('orders.events', 'order.refund_requested', 5),
	('orders.events', 'order.item_refund_requested', 5),
	('products.events', 'product.created', 6),
	('products.events', 'product.updated', 6),
	('products.events', 'product.stock_reserved', 6),
	('products.events', 'product.stock_released', 6),
	('orders.events', 'order.confirmed', 7),
	('orders.events', 'order.reopen_requested', 7),
	('orders.events', 'order.discount_release_requested', 7),
	('products.events', 'product.created', 8),
	('products.events', 'product.updated', 8),
	('products.events', 'product.stock_reserved', 8),
	('products.events', 'product.stock_reservation_failed', 8),
	('products.events', 'product.stock_released', 8),
	('products.events', 'product.stock_restocked', 8),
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
	('orders.events', 'order.discount_release_requested', 10),
	('orders.events', 'order.item_refund_requested', 10),
	('orders.events', 'order.items_refunded', 10),
	('orders.events', 'order.restock_requested', 10),
	('orders.events', 'order.shipped', 10),
	('orders.events', 'order.delivered', 10),
	('orders.events', 'order.deleted', 10),
	('payments.events', 'payment.processed', 11),
	('payments.events', 'payment.failed', 11),
	('payments.events', 'payment.refunded', 11),
	('payments.events', 'payment.refund_returned', 11);
INSERT INTO messaging.messages OVERRIDING SYSTEM VALUE VALUES
	(5, 253, '01a2b5d9-f344-7649-b361-15bba886c680', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f344-7649-b361-15bba886c680","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":6,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:49.412208832Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:49.406405+00', NULL, 'RefundRequested'),
	(10, 254, '01a2b5d9-f344-7649-b361-15bba886c680', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f344-7649-b361-15bba886c680","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":6,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:49.412208832Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:49.406405+00', NULL, 'RefundRequested'),
	(5, 255, '01a2b5d9-f736-724b-87a1-3d2ff9586e3e', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f736-724b-87a1-3d2ff9586e3e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":7,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:50.422776028Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:50.418961+00', NULL, 'RefundRequested'),
	(10, 256, '01a2b5d9-f736-724b-87a1-3d2ff9586e3e', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f736-724b-87a1-3d2ff9586e3e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":7,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:50.422776028Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:50.418961+00', NULL, 'RefundRequested'),
	(5, 257, '01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":8,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:51.451735059Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:51.450975+00', NULL, 'RefundRequested'),
	(10, 258, '01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":8,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:51.451735059Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:51.450975+00', NULL, 'RefundRequested'),
	(5, 259, '01a2b5d9-ff2b-7357-94f2-0d3b669024ca', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ff2b-7357-94f2-0d3b669024ca","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":9,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:52.459379093Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:52.456684+00', NULL, 'RefundRequested'),
	(10, 231, '01a2b5d9-e4fa-77b4-a287-8d03acf4f762', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e4fa-77b4-a287-8d03acf4f762","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":2,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e4ee-762a-9673-3f9c3deeae65","version":"1","timestamp":"2026-12-27T04:54:45.754876078Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.75146+00', NULL, 'OrderPlaced'),
	(8, 234, '01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":1,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e4fa-77b4-a287-8d03acf4f762","version":"1","timestamp":"2026-12-27T04:54:45.763463542Z","source":"products","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","reservation_id":"01a2b5d9-e503-77cf-97bf-6a3ab342fdd1","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:45.762746Z"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.762746+00', NULL, 'StockReserved'),
	(10, 240, '01a2b5d9-e5b8-7030-b334-9b6d33568721', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e5b8-7030-b334-9b6d33568721","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":2,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a","version":"1","timestamp":"2026-12-27T04:54:45.944351896Z","source":"orders","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.934034+00', NULL, 'OrderPlaced'),
	(9, 229, '01a2b5d9-e4ee-762a-9673-3f9c3deeae65', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e4ee-762a-9673-3f9c3deeae65","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"277a7646-de8d-4066-86a8-3c6362e864e8","aggregate_version":2,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.742273669Z","source":"cart","payload":{"cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_chargeDeclined","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.741165+00', NULL, 'CartCheckoutInitiated'),
	(11, 245, '01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6', 'payments.events', 'payment.failed', '{"event_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","event_type":"PaymentFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":1,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e510-721b-b539-158e5c1383e7","version":"1","timestamp":"2026-12-27T04:54:46.500250599Z","source":"payments","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","payment_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.499375+00', NULL, 'PaymentFailed'),
	(10, 236, '01a2b5d9-e510-721b-b539-158e5c1383e7', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e510-721b-b539-158e5c1383e7","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":3,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7","version":"1","timestamp":"2026-12-27T04:54:45.776605020Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_chargeDeclined","due_at":"2026-12-27T05:24:45.769283Z"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.769283+00', NULL, 'PaymentRequested'),
	(9, 238, '01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","aggregate_version":2,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:45.925296959Z","source":"cart","payload":{"cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:45.924459+00', NULL, 'CartCheckoutInitiated'),
	(8, 243, '01a2b5d9-e7c8-7115-8129-8de07f6431f8', 'products.events', 'product.stock_reserved', '{"event_id":"01a2b5d9-e7c8-7115-8129-8de07f6431f8","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":1,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e5b8-7030-b334-9b6d33568721","version":"1","timestamp":"2026-12-27T04:54:46.472304270Z","source":"products","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","reservation_id":"01a2b5d9-e7b9-76d9-a157-25a2e302d932","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","quantity":1}],"expires_at":"2026-12-27T05:54:46.456039Z"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.456039+00', NULL, 'StockReserved'),
	(10, 246, '01a2b5d9-e9c6-778f-bddb-9e94c39bb9aa', 'orders.events', 'order.failed', '{"event_id":"01a2b5d9-e9c6-778f-bddb-9e94c39bb9aa","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":4,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","version":"1","timestamp":"2026-12-27T04:54:46.982087866Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["FAILED"],"code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.972498+00', NULL, 'OrderFailed'),
	(4, 247, '01a2b5d9-e9c6-778f-bddb-9e955d51f56a', 'orders.events', 'order.release_requested', '{"event_id":"01a2b5d9-e9c6-778f-bddb-9e955d51f56a","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":4,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","version":"1","timestamp":"2026-12-27T04:54:46.982090420Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["FAILED"]}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.972498+00', NULL, 'ReleaseRequested'),
	(10, 248, '01a2b5d9-e9c6-778f-bddb-9e955d51f56a', 'orders.events', 'order.release_requested', '{"event_id":"01a2b5d9-e9c6-778f-bddb-9e955d51f56a","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":4,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","version":"1","timestamp":"2026-12-27T04:54:46.982090420Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["FAILED"]}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.972498+00', NULL, 'ReleaseRequested'),
	(5, 249, '01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":3,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e7c8-7115-8129-8de07f6431f8","version":"1","timestamp":"2026-12-27T04:54:46.980794655Z","source":"orders","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:46.969566Z"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.969566+00', NULL, 'PaymentRequested'),
	(10, 250, '01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":3,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e7c8-7115-8129-8de07f6431f8","version":"1","timestamp":"2026-12-27T04:54:46.980794655Z","source":"orders","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:46.969566Z"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:46.969566+00', NULL, 'PaymentRequested'),
	(5, 251, '01a2b5d9-ebee-7331-8d6f-fccc78cf53e6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ebee-7331-8d6f-fccc78cf53e6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":5,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:47.534746945Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:47.510975+00', NULL, 'RefundRequested'),
	(10, 252, '01a2b5d9-ebee-7331-8d6f-fccc78cf53e6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ebee-7331-8d6f-fccc78cf53e6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":5,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:47.534746945Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:47.510975+00', NULL, 'RefundRequested'),
	(10, 260, '01a2b5d9-ff2b-7357-94f2-0d3b669024ca', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ff2b-7357-94f2-0d3b669024ca","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":9,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:52.459379093Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:52.456684+00', NULL, 'RefundRequested'),
	(5, 261, '01a2b5da-0320-77ee-abc8-12b1d46f6c01', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0320-77ee-abc8-12b1d46f6c01","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":10,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:53.472782488Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:53.471005+00', NULL, 'RefundRequested'),
	(10, 262, '01a2b5da-0320-77ee-abc8-12b1d46f6c01', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0320-77ee-abc8-12b1d46f6c01","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":10,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:53.472782488Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:53.471005+00', NULL, 'RefundRequested'),
	(5, 263, '01a2b5da-072c-706f-9ecc-84b0b2abe80b', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-072c-706f-9ecc-84b0b2abe80b","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":11,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:54.508816762Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:54.506895+00', NULL, 'RefundRequested'),
	(10, 264, '01a2b5da-072c-706f-9ecc-84b0b2abe80b', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-072c-706f-9ecc-84b0b2abe80b","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":11,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:54.508816762Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:54.506895+00', NULL, 'RefundRequested'),
	(5, 265, '01a2b5da-0b2e-733c-892c-a31e9c6375e2', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0b2e-733c-892c-a31e9c6375e2","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":12,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:55.534724773Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:55.532876+00', NULL, 'RefundRequested'),
	(10, 266, '01a2b5da-0b2e-733c-892c-a31e9c6375e2', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0b2e-733c-892c-a31e9c6375e2","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":12,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:55.534724773Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:55.532876+00', NULL, 'RefundRequested'),
	(5, 267, '01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":13,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:56.559994047Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:56.558906+00', NULL, 'RefundRequested'),
	(10, 268, '01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":13,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:56.559994047Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:56.558906+00', NULL, 'RefundRequested'),
	(5, 269, '01a2b5da-1332-73ee-9730-2d768d2f1169', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-1332-73ee-9730-2d768d2f1169","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":14,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:57.586727112Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:57.575858+00', NULL, 'RefundRequested'),
	(10, 270, '01a2b5da-1332-73ee-9730-2d768d2f1169', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-1332-73ee-9730-2d768d2f1169","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":14,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:57.586727112Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:57.575858+00', NULL, 'RefundRequested'),
	(5, 271, '01a2b5da-18db-70bd-9459-acea344e7c0f', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-18db-70bd-9459-acea344e7c0f","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":5,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.035311452Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.024219+00', NULL, 'RefundRequested'),
	(10, 272, '01a2b5da-18db-70bd-9459-acea344e7c0f', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-18db-70bd-9459-acea344e7c0f","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":5,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.035311452Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.024219+00', NULL, 'RefundRequested'),
	(9, 274, '01a2b5da-19b9-7613-9b15-c9896e528343', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-19b9-7613-9b15-c9896e528343","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","aggregate_version":2,"correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.257287864Z","source":"cart","payload":{"cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","order_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.256123+00', NULL, 'CartCheckoutInitiated'),
	(4, 275, '01a2b5da-19e8-7563-a5fa-a88a5d8b3308', 'orders.events', 'order.placed', '{"event_id":"01a2b5da-19e8-7563-a5fa-a88a5d8b3308","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","aggregate_version":2,"correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","causation_id":"01a2b5da-19b9-7613-9b15-c9896e528343","version":"1","timestamp":"2026-12-27T04:54:59.304526084Z","source":"orders","payload":{"order_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.274926+00', NULL, 'OrderPlaced'),
	(10, 276, '01a2b5da-19e8-7563-a5fa-a88a5d8b3308', 'orders.events', 'order.placed', '{"event_id":"01a2b5da-19e8-7563-a5fa-a88a5d8b3308","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","aggregate_version":2,"correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","causation_id":"01a2b5da-19b9-7613-9b15-c9896e528343","version":"1","timestamp":"2026-12-27T04:54:59.304526084Z","source":"orders","payload":{"order_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.274926+00', NULL, 'OrderPlaced'),
	(1, 277, '01a2b5da-1a8c-705d-af1b-e7525b94b283', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-1a8c-705d-af1b-e7525b94b283","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c27031af-20ef-43bc-9771-8023bdc4535e","aggregate_version":2,"correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.468228250Z","source":"cart","payload":{"cart_id":"c27031af-20ef-43bc-9771-8023bdc4535e","order_id":"01a2b5da-1a8c-705d-af1b-e75094cb9854","correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.467166+00', NULL, 'CartCheckoutInitiated'),
	(9, 278, '01a2b5da-1a8c-705d-af1b-e7525b94b283', 'cart.events', 'cart.checkout_initiated', '{"event_id":"01a2b5da-1a8c-705d-af1b-e7525b94b283","event_type":"CartCheckoutInitiated","aggregate_type":"cart","aggregate_id":"c27031af-20ef-43bc-9771-8023bdc4535e","aggregate_version":2,"correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.468228250Z","source":"cart","payload":{"cart_id":"c27031af-20ef-43bc-9771-8023bdc4535e","order_id":"01a2b5da-1a8c-705d-af1b-e75094cb9854","correlation_id":"01a2b5da-1a8c-705d-af1b-e75131b61cf0","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"tax_rate":{"thousandths":19000,"included":true},"breakdown":{"tax_included":true,"lines":[{"discount":{"amount":"0.00","currency":"EUR"},"gross":{"amount":"7.90","currency":"EUR"},"tax":{"amount":"0.52","currency":"EUR"},"rate":{"percent":"7","category":"standard"},"tax_class":"food"}],"shipping_parts":[{"rate":{"percent":"7","category":"standard"},"gross":{"amount":"4.90","currency":"EUR"},"tax":{"amount":"0.32","currency":"EUR"}}],"tax_lines":[{"rate":{"percent":"7","category":"standard"},"net":{"amount":"11.96","currency":"EUR"},"amount":{"amount":"0.84","currency":"EUR"}}],"items_total":{"amount":"7.90","currency":"EUR"},"discount_total":{"amount":"0.00","currency":"EUR"},"subtotal":{"amount":"7.90","currency":"EUR"},"shipping_discount":{"amount":"0.00","currency":"EUR"},"charges":{"shipping_total":{"amount":"4.90","currency":"EUR"},"tax_total":{"amount":"0.00","currency":"EUR"},"included_tax":{"amount":"0.84","currency":"EUR"}},"total":{"amount":"12.80","currency":"EUR"}},"payment_method":"pm_card_visa","shipping_address":{"full_name":"Erika Example","line1":"1 Example Street","city":"Example","postal_code":"12345","country_code":"DE"}}}', 0, 0, NULL, NULL, '2026-12-27 04:54:59.467166+00', NULL, 'CartCheckoutInitiated');
INSERT INTO messaging.queues OVERRIDING SYSTEM VALUE VALUES
	(1, 'orders.cart.events.queue', 'orders', 'orders.cart.events.dlx', 'orders.cart.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(2, 'orders.products.events.queue', 'orders', 'orders.products.events.dlx', 'orders.products.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(3, 'orders.payments.events.queue', 'orders', 'orders.payments.events.dlx', 'orders.payments.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(4, 'products.orders.events.queue', 'products', 'products.orders.events.dlx', 'products.orders.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(5, 'payments.orders.events.queue', 'payments', 'payments.orders.events.dlx', 'payments.orders.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(6, 'cart.products.events.queue', 'cart', 'cart.products.events.dlx', 'cart.products.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(7, 'cart.orders.events.queue', 'cart', 'cart.orders.events.dlx', 'cart.orders.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(8, 'analytics.products.events.queue', 'analytics', 'analytics.products.events.dlx', 'analytics.products.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(9, 'analytics.cart.events.queue', 'analytics', 'analytics.cart.events.dlx', 'analytics.cart.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(10, 'analytics.orders.events.queue', 'analytics', 'analytics.orders.events.dlx', 'analytics.orders.events.dlq', false, '2026-12-27 04:54:25.141445+00'),
	(11, 'analytics.payments.events.queue', 'analytics', 'analytics.payments.events.dlx', 'analytics.payments.events.dlq', false, '2026-12-27 04:54:25.141445+00');
INSERT INTO messaging.schema_migrations VALUES
	(1, 'queues', 'd303a0bc41a796d944c894bb638a3686c752e38b279d0dba6a31a2569b5eef25', '2026-12-27 04:54:24.354794+00', 101),
	(2, 'dead_letters', '1bc357d9dc77a0c18a29e7907c277653ac90beecedfc5d82675b622a8bc64d3c', '2026-12-27 04:54:24.467401+00', 36),
	(3, 'traces', '792ab822b12787e3c2f2aa0bebb630e34f07290914da241e5f7dd13ed16417cd', '2026-12-27 04:54:24.51892+00', 7),
	(4, 'straight', '87fe42fb4c1c0dfd72d89a32bd69be02ad8b8ea30b45defaf6cafd8b23a13bf7', '2026-12-27 04:54:24.535318+00', 7),
	(5, 'ordered_scans', '7f4c259bb450d467abe453b2b33ad72d36b0711889176a49d95a9d15bcb0be30', '2026-12-27 04:54:24.551034+00', 1),
	(6, 'found_once', '812ebdb4cf009c678280923b06c48da1f118cb6ab09d8643f8f3673395b3fb18', '2026-12-27 04:54:24.558747+00', 2),
	(7, 'low_water', 'a88a53124c84fc47d9fbc702c4d665ffac6a468d404ac68422fd252cb94084d9', '2026-12-27 04:54:24.566672+00', 2),
	(8, 'forgotten_queues', '1fc60d66988b4d0b5e6911e412da9963d5f2f1e57b0ff6ac8b115d37a1156bd9', '2026-12-27 04:54:24.57261+00', 6),
	(9, 'postponed', 'd8793bbb62bc04e31f7de7cf8d7abe4248aa66a70d4c5c5a4e94bb5246f55b45', '2026-12-27 04:54:24.582648+00', 1),
	(10, 'few_messages', '0ff2b0ca245e7c12984c722693f1d5a5987a6a8bd70672606a781e2bc429778f', '2026-12-27 04:54:24.585896+00', 5),
	(11, 'broker_use', '8418c2bd447a8ebd9d1d1495cc9e108d2cf146321ad7da5d90c7889e48d1ee80', '2026-12-27 04:54:24.59467+00', 3);
INSERT INTO orders.compensation_log OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de9f-73aa-9e5b-0b73b99a652f", "statuses": ["CANCELLING"]}', 'completed', '2026-12-27 04:54:44.795617+00', '2026-12-27 04:54:44.82993+00'),
	(2, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'ReleaseRequested', '{"cart_id": "8f783ce7-aa44-4d98-809e-e0ec5b17c0ed", "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de9f-73aa-9e5b-0b73b99a652f", "statuses": ["CANCELLING"]}', 'completed', '2026-12-27 04:54:44.82993+00', '2026-12-27 04:54:44.89976+00'),
	(3, '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'ReopenRequested', '{"cart_id": "003d97cd-aeb3-4c68-a18d-dd18d5608f30", "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e227-71a1-ae83-8af87e11d574", "statuses": ["FAILED"]}', 'completed', '2026-12-27 04:54:45.080026+00', '2026-12-27 04:54:45.109521+00'),
	(4, '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'ReleaseRequested', '{"cart_id": "277a7646-de8d-4066-86a8-3c6362e864e8", "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e4ee-762a-9673-3f9a6c727068", "statuses": ["FAILED"]}', 'requested', '2026-12-27 04:54:46.972498+00', NULL),
	(5, '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-df54-739b-a3a7-a93f8bf3d05e", "statuses": ["CANCELLING"]}', 'requested', '2026-12-27 04:54:47.510975+00', NULL),
	(15, '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'RefundRequested', '{"reason": "order_cancelled", "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-e02e-72e7-b3d1-1784d5311d70", "statuses": ["CANCELLING"]}', 'requested', '2026-12-27 04:54:59.024219+00', NULL);
INSERT INTO orders.events VALUES
	('01a2b5d9-ca8c-7463-a9dd-4a2ce2b9153b', '2026-12-27 04:54:38.953057+00', 'OrderPlaced', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-ca8c-7463-a9dd-4a2ce2b9153b","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":2,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":"01a2b5d9-ca50-7765-9abb-e236a33a4be3","version":"1","timestamp":"2026-12-27T04:54:38.988467519Z","source":"orders","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","cart_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":1,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"0.42","currency":"EUR"}}],"total":{"amount":"6.98","currency":"EUR"},"payment_wait_s":604800}}', NULL),
	('01a2b5d9-cabf-7240-afbd-00ba1ac22b32', '2026-12-27 04:54:39.035284+00', 'PaymentRequested', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-cabf-7240-afbd-00ba1ac22b32","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":3,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":"01a2b5d9-caa8-7462-ba3d-9ac1a7858549","version":"1","timestamp":"2026-12-27T04:54:39.039321406Z","source":"orders","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"6.98","currency":"EUR"},"payment_method":"bank_transfer","due_at":"2027-01-03T04:54:39.035284Z","order_number":"P-100001"}}', NULL),
	('01a2b5d9-cb9f-7641-9b84-e582517d9ede', '2026-12-27 04:54:39.261911+00', 'OrderConfirmed', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-cb9f-7641-9b84-e582517d9ede","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":4,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":"01a2b5d9-cb8b-731a-b1b1-a65cb95ff0b4","version":"1","timestamp":"2026-12-27T04:54:39.263092939Z","source":"orders","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","cart_id":"d90e9c31-5c3b-4dea-af86-2824ef534365","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":1,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"0.42","currency":"EUR"}}],"total":{"amount":"6.98","currency":"EUR"},"discounts":[{"discount_id":"01a2b5d9-bc01-74b7-a0af-a4084f143217","amount":{"amount":"0.30","currency":"EUR"}},{"discount_id":"01a2b5d9-bc10-75dd-aad8-21186a4c36b9","amount":{"amount":"0.12","currency":"EUR"}}]}}', NULL),
	('01a2b5d9-cc39-74df-a9e3-ba1fab39343d', '2026-12-27 04:54:39.404666+00', 'OrderShipped', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'orders.events', 'order.shipped', '{"event_id":"01a2b5d9-cc39-74df-a9e3-ba1fab39343d","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":5,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.417593992Z","source":"orders","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["SHIPPED"]}}', NULL),
	('01a2b5d9-cc45-70d4-9dad-7d01ce649f57', '2026-12-27 04:54:39.42633+00', 'OrderDelivered', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'orders.events', 'order.delivered', '{"event_id":"01a2b5d9-cc45-70d4-9dad-7d01ce649f57","event_type":"OrderDelivered","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":6,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.429086683Z","source":"orders","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["DELIVERED"]}}', NULL),
	('01a2b5d9-cc87-73c5-ad6c-e8acf46ac855', '2026-12-27 04:54:39.485416+00', 'OrderPlaced', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-cc87-73c5-ad6c-e8acf46ac855","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":2,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-cc70-7519-9a83-b6311283bc2d","version":"1","timestamp":"2026-12-27T04:54:39.495444711Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","cart_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":6,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"2.52","currency":"EUR"}}],"total":{"amount":"12.38","currency":"EUR"}}}', NULL),
	('01a2b5d9-ccb7-768f-9937-4645023e4641', '2026-12-27 04:54:39.535698+00', 'PaymentRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-ccb7-768f-9937-4645023e4641","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":3,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498","version":"1","timestamp":"2026-12-27T04:54:39.543888828Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.38","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:39.535698Z"}}', NULL),
	('01a2b5d9-ccf1-71cf-bba5-4fc207e79195', '2026-12-27 04:54:39.598554+00', 'OrderConfirmed', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-ccf1-71cf-bba5-4fc207e79195","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":4,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-ccd6-753a-accb-b19bf2d62bb4","version":"1","timestamp":"2026-12-27T04:54:39.601605972Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","cart_id":"13126f0b-d8c1-4b93-b41e-f72f124a42b8","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","name":"Tin - S","sku":"TIN-S","quantity":6,"unit_price":{"amount":"1.50","currency":"EUR"},"discount":{"amount":"2.52","currency":"EUR"}}],"total":{"amount":"12.38","currency":"EUR"},"discounts":[{"discount_id":"01a2b5d9-bc01-74b7-a0af-a4084f143217","amount":{"amount":"1.80","currency":"EUR"}},{"discount_id":"01a2b5d9-bc10-75dd-aad8-21186a4c36b9","amount":{"amount":"0.72","currency":"EUR"}}]}}', NULL),
	('01a2b5d9-ce42-73a6-b954-def4b29465c2', '2026-12-27 04:54:39.933511+00', 'ItemRefundRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.item_refund_requested', '{"event_id":"01a2b5d9-ce42-73a6-b954-def4b29465c2","event_type":"ItemRefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":12,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.938651730Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ce42-73a6-b954-def37f1fe42f","amount":{"amount":"1.08","currency":"EUR"},"reason":"Sold out","asked_by":"01a2b5d9-a69e-75dd-90af-e9fe0bc534cb"}}', NULL),
	('01a2b5d9-ce42-73a6-b954-def58674a214', '2026-12-27 04:54:39.933511+00', 'RestockRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.restock_requested', '{"event_id":"01a2b5d9-ce42-73a6-b954-def58674a214","event_type":"RestockRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":12,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.938661448Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1}]}}', NULL),
	('01a2b5d9-ce58-7249-8e70-fb368ee3176a', '2026-12-27 04:54:39.953084+00', 'OrderShipped', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.shipped', '{"event_id":"01a2b5d9-ce58-7249-8e70-fb368ee3176a","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":13,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.960899353Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["SHIPPED"]}}', NULL),
	('01a2b5d9-ce79-71d2-beda-cc0b8f4ea48d', '2026-12-27 04:54:39.976777+00', 'OrderDelivered', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.delivered', '{"event_id":"01a2b5d9-ce79-71d2-beda-cc0b8f4ea48d","event_type":"OrderDelivered","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":14,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:39.993255076Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","user_id":"01a2b5d9-aa70-70a6-9a2d-888b5aa34069","statuses":["DELIVERED"]}}', NULL),
	('01a2b5d9-ce95-71d5-8959-d4b0fa0cd4b6', '2026-12-27 04:54:40.020351+00', 'ItemRefundRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.item_refund_requested', '{"event_id":"01a2b5d9-ce95-71d5-8959-d4b0fa0cd4b6","event_type":"ItemRefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":15,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.021891297Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ce95-71d5-8959-d4af2e69f752","amount":{"amount":"1.08","currency":"EUR"},"reason":"Damaged","asked_by":"01a2b5d9-a69e-75dd-90af-e9fe0bc534cb"}}', NULL),
	('01a2b5d9-ceac-70c9-86b1-9ba643ebb2db', '2026-12-27 04:54:40.042028+00', 'OrderItemsRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.items_refunded', '{"event_id":"01a2b5d9-ceac-70c9-86b1-9ba643ebb2db","event_type":"OrderItemsRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":16,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.044720859Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ce42-73a6-b954-def37f1fe42f","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"gross":{"amount":"1.08","currency":"EUR"},"tax":{"amount":"0.17","currency":"EUR"}}],"reversed":false}}', NULL),
	('01a2b5d9-ceac-70c9-86b1-9ba822365a2b', '2026-12-27 04:54:40.042028+00', 'ItemRefundRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.item_refund_requested', '{"event_id":"01a2b5d9-ceac-70c9-86b1-9ba822365a2b","event_type":"ItemRefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":16,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.044731659Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ceac-70c9-86b1-9ba7f2823229","amount":{"amount":"1.08","currency":"EUR"},"reason":"Refund of items","asked_by":"01a2b5d9-a69e-75dd-90af-e9fe0bc534cb"}}', NULL),
	('01a2b5d9-ceac-70c9-86b1-9ba9435679fc', '2026-12-27 04:54:40.042028+00', 'RestockRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.restock_requested', '{"event_id":"01a2b5d9-ceac-70c9-86b1-9ba9435679fc","event_type":"RestockRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":16,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.044739293Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":2}]}}', NULL),
	('01a2b5d9-cf07-7701-9750-83e903fdafc7', '2026-12-27 04:54:40.121672+00', 'RestockRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.restock_requested', '{"event_id":"01a2b5d9-cf07-7701-9750-83e903fdafc7","event_type":"RestockRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":19,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.135040868Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":3}]}}', NULL),
	('01a2b5d9-cf25-7310-8793-bacfb994aa3f', '2026-12-27 04:54:40.160376+00', 'OrderItemsRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.items_refunded', '{"event_id":"01a2b5d9-cf25-7310-8793-bacfb994aa3f","event_type":"OrderItemsRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":20,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.165248791Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ce95-71d5-8959-d4af2e69f752","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"gross":{"amount":"1.08","currency":"EUR"},"tax":{"amount":"0.18","currency":"EUR"}}],"reversed":false}}', NULL),
	('01a2b5d9-cf25-7310-8793-bad07cf1c307', '2026-12-27 04:54:40.160376+00', 'OrderItemsRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.items_refunded', '{"event_id":"01a2b5d9-cf25-7310-8793-bad07cf1c307","event_type":"OrderItemsRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":20,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.165253139Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-ceac-70c9-86b1-9ba7f2823229","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"gross":{"amount":"1.08","currency":"EUR"},"tax":{"amount":"0.17","currency":"EUR"}}],"reversed":false}}', NULL),
	('01a2b5d9-cf25-7310-8793-bad31407f1c4', '2026-12-27 04:54:40.160376+00', 'ItemRefundRequested', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.item_refund_requested', '{"event_id":"01a2b5d9-cf25-7310-8793-bad31407f1c4","event_type":"ItemRefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":20,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.165268458Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-cf25-7310-8793-bad29c8fb260","amount":{"amount":"1.08","currency":"EUR"},"reason":"Return P-100002-R1","asked_by":"01a2b5d9-a69e-75dd-90af-e9fe0bc534cb"}}', NULL),
	('01a2b5d9-d091-7585-a166-c32d74ca579b', '2026-12-27 04:54:40.525164+00', 'OrderItemsRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'orders.events', 'order.items_refunded', '{"event_id":"01a2b5d9-d091-7585-a166-c32d74ca579b","event_type":"OrderItemsRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":27,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.529832153Z","source":"orders","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","refund_id":"01a2b5d9-cf25-7310-8793-bad29c8fb260","lines":[{"product_id":"01a2b5d9-b8a1-7359-b676-a1d073a40fb4","quantity":1,"gross":{"amount":"1.08","currency":"EUR"},"tax":{"amount":"0.17","currency":"EUR"}}],"reversed":false}}', NULL),
	('01a2b5d9-dd39-7214-bc35-4899e01ab0c8', '2026-12-27 04:54:43.758314+00', 'OrderPlaced', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-dd39-7214-bc35-4899e01ab0c8","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":2,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":"01a2b5d9-dd20-7145-a68a-ca5e8e774e1f","version":"1","timestamp":"2026-12-27T04:54:43.770001958Z","source":"orders","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-dd65-77f5-b4ec-467899d7d78e', '2026-12-27 04:54:43.812007+00', 'PaymentRequested', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-dd65-77f5-b4ec-467899d7d78e","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":3,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":"01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f","version":"1","timestamp":"2026-12-27T04:54:43.813429225Z","source":"orders","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:43.812007Z"}}', NULL),
	('01a2b5d9-dd9d-7179-a7d2-9a93c7ed6d0c', '2026-12-27 04:54:43.867412+00', 'OrderConfirmed', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-dd9d-7179-a7d2-9a93c7ed6d0c","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":4,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":"01a2b5d9-dd81-726c-a123-9350fd670327","version":"1","timestamp":"2026-12-27T04:54:43.869048562Z","source":"orders","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"3c56e5c4-fb33-487e-8cdc-2481394d48d6","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-deb0-75f6-b34b-4cf6c51d4f69', '2026-12-27 04:54:44.13992+00', 'OrderPlaced', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-deb0-75f6-b34b-4cf6c51d4f69","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":2,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-de9f-73aa-9e5b-0b75c76f0e91","version":"1","timestamp":"2026-12-27T04:54:44.144157848Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-df66-7740-b56b-f69220abaf85', '2026-12-27 04:54:44.320587+00', 'OrderPlaced', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-df66-7740-b56b-f69220abaf85","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":2,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":"01a2b5d9-df54-739b-a3a7-a941b53680ea","version":"1","timestamp":"2026-12-27T04:54:44.326087712Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-df80-7434-b42d-36f20d8626b6', '2026-12-27 04:54:44.351386+00', 'PaymentRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-df80-7434-b42d-36f20d8626b6","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":3,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":"01a2b5d9-df73-76e1-8e22-3290b097dda3","version":"1","timestamp":"2026-12-27T04:54:44.352141499Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:44.351386Z"}}', NULL),
	('01a2b5d9-dfbe-74be-8777-357c0fba2fdd', '2026-12-27 04:54:44.408075+00', 'OrderConfirmed', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-dfbe-74be-8777-357c0fba2fdd","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":4,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":"01a2b5d9-dfa6-775d-9409-56872372abf1","version":"1","timestamp":"2026-12-27T04:54:44.414949813Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"d9917c24-8d3f-4ca5-a134-654ed91449e2","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e247-71ce-aa08-7fac86a7418d', '2026-12-27 04:54:45.05892+00', 'OrderPlaced', 'order', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e247-71ce-aa08-7fac86a7418d","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","aggregate_version":2,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e227-71a1-ae83-8afaf8531d8d","version":"1","timestamp":"2026-12-27T04:54:45.063165984Z","source":"orders","payload":{"order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","sku":"POT-1","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"52.90","currency":"EUR"}}}', NULL),
	('01a2b5d9-dbae-7067-a9d2-d391f2d0b4f7', '2026-12-27 04:54:43.360841+00', 'OrderPlaced', 'order', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-dbae-7067-a9d2-d391f2d0b4f7","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","aggregate_version":2,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":"01a2b5d9-db97-75c9-b538-8b4dede66714","version":"1","timestamp":"2026-12-27T04:54:43.374683426Z","source":"orders","payload":{"order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","user_id":"01a2b5d9-a9c9-7648-8754-5e502c4c5130","cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2b5d9-dbe5-7563-97e8-b802c5432e34', '2026-12-27 04:54:43.427728+00', 'PaymentRequested', 'order', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-dbe5-7563-97e8-b802c5432e34","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","aggregate_version":3,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":"01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28","version":"1","timestamp":"2026-12-27T04:54:43.429316468Z","source":"orders","payload":{"order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","user_id":"01a2b5d9-a9c9-7648-8754-5e502c4c5130","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"51.24","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:43.427728Z"}}', NULL),
	('01a2b5d9-dc1b-7573-bd15-758d31bb254c', '2026-12-27 04:54:43.478169+00', 'OrderConfirmed', 'order', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-dc1b-7573-bd15-758d31bb254c","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","aggregate_version":4,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":"01a2b5d9-dc08-7234-bf9e-119aee084907","version":"1","timestamp":"2026-12-27T04:54:43.483025720Z","source":"orders","payload":{"order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","user_id":"01a2b5d9-a9c9-7648-8754-5e502c4c5130","cart_id":"51ae0725-f8b5-4a68-bd9d-0476170f369f","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2b5d9-b879-7275-b473-ebf13beafa75","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2b5d9-de1f-7427-b324-74414bd41716', '2026-12-27 04:54:43.988111+00', 'OrderPlaced', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-de1f-7427-b324-74414bd41716","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":2,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":"01a2b5d9-de00-76b9-8fb3-d72a22702e6c","version":"1","timestamp":"2026-12-27T04:54:43.999283965Z","source":"orders","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-de4a-7301-8575-ecaf5eec9311', '2026-12-27 04:54:44.04166+00', 'PaymentRequested', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-de4a-7301-8575-ecaf5eec9311","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":3,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":"01a2b5d9-de33-773c-99e5-dd94f3ea5f7c","version":"1","timestamp":"2026-12-27T04:54:44.042702966Z","source":"orders","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:44.041660Z"}}', NULL),
	('01a2b5d9-de6e-743a-ad2c-08dbf673dfbc', '2026-12-27 04:54:44.077128+00', 'OrderConfirmed', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-de6e-743a-ad2c-08dbf673dfbc","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":4,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":"01a2b5d9-de61-710e-bc65-dfd47dceac7d","version":"1","timestamp":"2026-12-27T04:54:44.078166226Z","source":"orders","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"f328ad9f-7355-4bea-9fa9-066d1fd32ffd","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0', '2026-12-27 04:54:44.165439+00', 'PaymentRequested', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":3,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-debe-7552-960a-3b3686dd1011","version":"1","timestamp":"2026-12-27T04:54:44.167673604Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:44.165439Z"}}', NULL),
	('01a2b5d9-def5-73fb-8b2e-e72580dd99c2', '2026-12-27 04:54:44.210287+00', 'OrderConfirmed', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-def5-73fb-8b2e-e72580dd99c2","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":4,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-ded8-77ff-925d-8e82fc230654","version":"1","timestamp":"2026-12-27T04:54:44.213634353Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e259-7788-824d-d38dc0498aca', '2026-12-27 04:54:45.080026+00', 'OrderFailed', 'order', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'orders.events', 'order.failed', '{"event_id":"01a2b5d9-e259-7788-824d-d38dc0498aca","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","aggregate_version":3,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e24f-77ab-8d04-dd7a2310b308","version":"1","timestamp":"2026-12-27T04:54:45.081051993Z","source":"orders","payload":{"order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","statuses":["FAILED"],"code":"OUT_OF_STOCK","reason":"Teapot: not enough in stock. Change your cart and try again."}}', NULL),
	('01a2b5d9-e045-7730-aca1-273568dcf631', '2026-12-27 04:54:44.54305+00', 'OrderPlaced', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e045-7730-aca1-273568dcf631","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":2,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":"01a2b5d9-e02e-72e7-b3d1-17869975358e","version":"1","timestamp":"2026-12-27T04:54:44.549596863Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e086-771e-9c92-daaba95d96cf', '2026-12-27 04:54:44.613054+00', 'PaymentRequested', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e086-771e-9c92-daaba95d96cf","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":3,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":"01a2b5d9-e072-732e-88ef-ef23719b9b62","version":"1","timestamp":"2026-12-27T04:54:44.614047491Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:44.613054Z"}}', NULL),
	('01a2b5d9-e0b0-7410-84f2-f97d058c05e8', '2026-12-27 04:54:44.655674+00', 'OrderConfirmed', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'orders.events', 'order.confirmed', '{"event_id":"01a2b5d9-e0b0-7410-84f2-f97d058c05e8","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":4,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":"01a2b5d9-e0ac-77fe-b056-10de9575e848","version":"1","timestamp":"2026-12-27T04:54:44.656409203Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"6ee881cb-1a74-4ca8-b83f-14d499e088ad","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e0f8-7428-82f4-43589b81bd78', '2026-12-27 04:54:44.718678+00', 'OrderShipped', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'orders.events', 'order.shipped', '{"event_id":"01a2b5d9-e0f8-7428-82f4-43589b81bd78","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":5,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.728985570Z","source":"orders","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["SHIPPED"],"tracking":{"carrier":"Example Post","number":"EX1"}}}', NULL),
	('01a2b5d9-e10e-7549-84b8-aee1736d44de', '2026-12-27 04:54:44.744999+00', 'OrderShipped', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'orders.events', 'order.shipped', '{"event_id":"01a2b5d9-e10e-7549-84b8-aee1736d44de","event_type":"OrderShipped","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":5,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.750014943Z","source":"orders","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["SHIPPED"],"tracking":{"carrier":"Example Post","number":"EX1"}}}', NULL),
	('01a2b5d9-e120-75d1-8bff-a97c8a750703', '2026-12-27 04:54:44.765158+00', 'OrderDelivered', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'orders.events', 'order.delivered', '{"event_id":"01a2b5d9-e120-75d1-8bff-a97c8a750703","event_type":"OrderDelivered","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":7,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.768468704Z","source":"orders","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["DELIVERED"]}}', NULL),
	('01a2b5d9-e13d-7709-a7ca-becc3fdb10ca', '2026-12-27 04:54:44.795617+00', 'RefundRequested', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-e13d-7709-a7ca-becc3fdb10ca","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":5,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:44.797343822Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5d9-e15f-73bc-9250-8006caf06f1a', '2026-12-27 04:54:44.82993+00', 'ReleaseRequested', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.release_requested', '{"event_id":"01a2b5d9-e15f-73bc-9250-8006caf06f1a","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":6,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-e156-77a2-acd6-bff69e8b7450","version":"1","timestamp":"2026-12-27T04:54:44.831633836Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","statuses":["CANCELLING"]}}', NULL),
	('01a2b5d9-e1a5-70e1-8b35-064220546893', '2026-12-27 04:54:44.89976+00', 'OrderCancelled', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'orders.events', 'order.cancelled', '{"event_id":"01a2b5d9-e1a5-70e1-8b35-064220546893","event_type":"OrderCancelled","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":7,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-e196-760e-b24d-3be9964bcfdf","version":"1","timestamp":"2026-12-27T04:54:44.901774244Z","source":"orders","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed","statuses":["CANCELLED"],"reason":"Ordered by mistake"}}', NULL),
	('01a2b5d9-e4fa-77b4-a287-8d03acf4f762', '2026-12-27 04:54:45.75146+00', 'OrderPlaced', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e4fa-77b4-a287-8d03acf4f762","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":2,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e4ee-762a-9673-3f9c3deeae65","version":"1","timestamp":"2026-12-27T04:54:45.754876078Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e259-7788-824d-d38e8ed07f7a', '2026-12-27 04:54:45.080026+00', 'ReopenRequested', 'order', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'orders.events', 'order.reopen_requested', '{"event_id":"01a2b5d9-e259-7788-824d-d38e8ed07f7a","event_type":"ReopenRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","aggregate_version":3,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e24f-77ab-8d04-dd7a2310b308","version":"1","timestamp":"2026-12-27T04:54:45.081055019Z","source":"orders","payload":{"order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","statuses":["FAILED"]}}', NULL),
	('01a2b5d9-e279-76c1-b992-f3c5a7829b9d', '2026-12-27 04:54:45.109521+00', 'OrderRolledBack', 'order', '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'orders.events', 'order.rolled_back', '{"event_id":"01a2b5d9-e279-76c1-b992-f3c5a7829b9d","event_type":"OrderRolledBack","aggregate_type":"order","aggregate_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","aggregate_version":4,"correlation_id":"01a2b5d9-e227-71a1-ae83-8af98feee61b","causation_id":"01a2b5d9-e267-72a5-80c5-db1445caa029","version":"1","timestamp":"2026-12-27T04:54:45.113769904Z","source":"orders","payload":{"order_id":"01a2b5d9-e227-71a1-ae83-8af87e11d574","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"003d97cd-aeb3-4c68-a18d-dd18d5608f30","statuses":["COMPENSATED"]}}', NULL),
	('01a2b5d9-e5b8-7030-b334-9b6d33568721', '2026-12-27 04:54:45.934034+00', 'OrderPlaced', 'order', '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'orders.events', 'order.placed', '{"event_id":"01a2b5d9-e5b8-7030-b334-9b6d33568721","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":2,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a","version":"1","timestamp":"2026-12-27T04:54:45.944351896Z","source":"orders","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"ff720411-a36a-4fc7-a170-5362f6b0b6cb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e510-721b-b539-158e5c1383e7', '2026-12-27 04:54:45.769283+00', 'PaymentRequested', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e510-721b-b539-158e5c1383e7","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":3,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7","version":"1","timestamp":"2026-12-27T04:54:45.776605020Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_chargeDeclined","due_at":"2026-12-27T05:24:45.769283Z"}}', NULL),
	('01a2b5d9-e9c6-778f-bddb-9e94c39bb9aa', '2026-12-27 04:54:46.972498+00', 'OrderFailed', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'orders.events', 'order.failed', '{"event_id":"01a2b5d9-e9c6-778f-bddb-9e94c39bb9aa","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":4,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","version":"1","timestamp":"2026-12-27T04:54:46.982087866Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["FAILED"],"code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', NULL),
	('01a2b5d9-e9c6-778f-bddb-9e955d51f56a', '2026-12-27 04:54:46.972498+00', 'ReleaseRequested', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'orders.events', 'order.release_requested', '{"event_id":"01a2b5d9-e9c6-778f-bddb-9e955d51f56a","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":4,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","version":"1","timestamp":"2026-12-27T04:54:46.982090420Z","source":"orders","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","user_id":"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c","cart_id":"277a7646-de8d-4066-86a8-3c6362e864e8","statuses":["FAILED"]}}', NULL),
	('01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3', '2026-12-27 04:54:46.969566+00', 'PaymentRequested', 'order', '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'orders.events', 'order.payment_requested', '{"event_id":"01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","aggregate_version":3,"correlation_id":"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc","causation_id":"01a2b5d9-e7c8-7115-8129-8de07f6431f8","version":"1","timestamp":"2026-12-27T04:54:46.980794655Z","source":"orders","payload":{"order_id":"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-27T05:24:46.969566Z"}}', NULL),
	('01a2b5d9-ebee-7331-8d6f-fccc78cf53e6', '2026-12-27 04:54:47.510975+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ebee-7331-8d6f-fccc78cf53e6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":5,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:47.534746945Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5d9-f344-7649-b361-15bba886c680', '2026-12-27 04:54:49.406405+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f344-7649-b361-15bba886c680","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":6,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:49.412208832Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5d9-f736-724b-87a1-3d2ff9586e3e', '2026-12-27 04:54:50.418961+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-f736-724b-87a1-3d2ff9586e3e","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":7,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:50.422776028Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0', '2026-12-27 04:54:51.450975+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":8,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:51.451735059Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5d9-ff2b-7357-94f2-0d3b669024ca', '2026-12-27 04:54:52.456684+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5d9-ff2b-7357-94f2-0d3b669024ca","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":9,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:52.459379093Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-0320-77ee-abc8-12b1d46f6c01', '2026-12-27 04:54:53.471005+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0320-77ee-abc8-12b1d46f6c01","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":10,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:53.472782488Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-072c-706f-9ecc-84b0b2abe80b', '2026-12-27 04:54:54.506895+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-072c-706f-9ecc-84b0b2abe80b","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":11,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:54.508816762Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-0b2e-733c-892c-a31e9c6375e2', '2026-12-27 04:54:55.532876+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0b2e-733c-892c-a31e9c6375e2","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":12,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:55.534724773Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6', '2026-12-27 04:54:56.558906+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":13,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:56.559994047Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-1332-73ee-9730-2d768d2f1169', '2026-12-27 04:54:57.575858+00', 'RefundRequested', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-1332-73ee-9730-2d768d2f1169","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":14,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:57.586727112Z","source":"orders","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-18db-70bd-9459-acea344e7c0f', '2026-12-27 04:54:59.024219+00', 'RefundRequested', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'orders.events', 'order.refund_requested', '{"event_id":"01a2b5da-18db-70bd-9459-acea344e7c0f","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":5,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:59.035311452Z","source":"orders","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","statuses":["CANCELLING"],"reason":"order_cancelled"}}', NULL),
	('01a2b5da-19e8-7563-a5fa-a88a5d8b3308', '2026-12-27 04:54:59.274926+00', 'OrderPlaced', 'order', '01a2b5da-19b9-7613-9b15-c9878e26732f', '01a2b5da-19b9-7613-9b15-c98807f01ffd', 'orders.events', 'order.placed', '{"event_id":"01a2b5da-19e8-7563-a5fa-a88a5d8b3308","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","aggregate_version":2,"correlation_id":"01a2b5da-19b9-7613-9b15-c98807f01ffd","causation_id":"01a2b5da-19b9-7613-9b15-c9896e528343","version":"1","timestamp":"2026-12-27T04:54:59.304526084Z","source":"orders","payload":{"order_id":"01a2b5da-19b9-7613-9b15-c9878e26732f","user_id":"01a2b5d9-a7ba-72ac-815a-578823752a64","cart_id":"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2b5d9-b833-76e1-b712-6039cda4ad35","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}', NULL);
INSERT INTO orders.fulfillment_items VALUES
	('01a2b5d9-cc34-7289-86eb-88f78b488629', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1),
	('01a2b5d9-cdc4-70e7-8321-75628bd2ce90', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1),
	('01a2b5d9-ce26-7026-8d74-e2087ecf1022', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 2),
	('01a2b5d9-ce55-7099-8e12-8f776fc0fbcf', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 3),
	('01a2b5d9-e0f8-7428-82f4-435724de2b32', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1),
	('01a2b5d9-e10d-7762-8f2c-46253bb43b1e', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1);
INSERT INTO orders.fulfillments VALUES
	('01a2b5d9-cc34-7289-86eb-88f78b488629', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', 1, NULL, '2026-12-27 04:54:39.404666+00', NULL),
	('01a2b5d9-cdc4-70e7-8321-75628bd2ce90', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1, '{"number": "EX2", "carrier": "Example Post"}', '2026-12-27 04:54:39.802127+00', '2026-12-27 04:54:39.850192+00'),
	('01a2b5d9-ce26-7026-8d74-e2087ecf1022', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 2, NULL, '2026-12-27 04:54:39.901023+00', NULL),
	('01a2b5d9-ce55-7099-8e12-8f776fc0fbcf', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 3, NULL, '2026-12-27 04:54:39.953084+00', NULL),
	('01a2b5d9-e0f8-7428-82f4-435724de2b32', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 1, '{"number": "EX1", "carrier": "Example Post"}', '2026-12-27 04:54:44.718678+00', NULL),
	('01a2b5d9-e10d-7762-8f2c-46253bb43b1e', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 1, '{"number": "EX1", "carrier": "Example Post"}', '2026-12-27 04:54:44.744999+00', NULL);
INSERT INTO orders.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '94a373ab-9c66-5e5a-b66d-5cc4d0f37849', 'orders', 'http:POST /admin/dlq/replay', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.451084354Z\"}", "status": 200, "body_hash": "bbe7240e1e164058633da414af97100dc01eeaee00c265080df239f5da551832"}', '2026-12-27 04:54:35.449575+00'),
	(2, 'f38c0b65-b515-5593-beb2-67009d42fdc9', 'orders', 'http:POST /admin/dlq/discard', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.468394905Z\"}", "status": 200, "body_hash": "6f5621df5e5c4f8ee9231e6199e7eb9317ff38d66587723ff8d8dd6754b9d500"}', '2026-12-27 04:54:35.467645+00'),
	(3, '5ce59a31-8581-5a21-bf08-7220a4730905', 'orders', 'http:POST /admin/outbox/{event_id}/retry', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bcd3-7279-be04-0c557e375134\"}", "status": 404, "body_hash": "5c47920e46defe6a20710f1d12b8468792633c3eea783f9311976b7bef34eeb0"}', '2026-12-27 04:54:35.475286+00'),
	(4, '0ae776e2-50ab-57ed-a46e-a909f569e5d7', 'orders', 'http:POST /admin/outbox/{event_id}/discard', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bcdc-75b6-a3b1-5848af89abc8\"}", "status": 404, "body_hash": "0158107e658cbcc42ff3b7c57f96b248e182c7e8a1baf617e9c097ab510b8aac"}', '2026-12-27 04:54:35.484964+00'),
	(5, '01a2b5d9-ca50-7765-9abb-e236a33a4be3', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:38.953057+00'),
	(6, '74fefaed-2b75-50c2-a1ad-48a6f28f07d5', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"number\":\"P-100001\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"BANK_TRANSFER\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"8351078c-a478-59a2-abb1-2f55758c196f\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.12\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"5.87\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.11\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-ca50-7765-9abb-e23554fc3831\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:38.948403Z\",\"updated_at\":\"2026-12-27T04:54:38.948403Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "0f6b1fa2a1824d232f1eb6aa089b77e456ff55a283e0d84bece2b55a8f238cf1"}', '2026-12-27 04:54:38.948403+00'),
	(7, '01a2b5d9-caa8-7462-ba3d-9ac1a7858549', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:39.035284+00'),
	(8, '01a2b5d9-cb8b-731a-b1b1-a65cb95ff0b4', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:39.261911+00'),
	(9, '1e045352-dbd0-54fb-a85b-64dc8adb71ac', 'orders', 'http:POST /fulfillments/bulk', '{"answer": "{\"results\":[{\"order_id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"order\":{\"id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"number\":\"P-100001\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"status\":\"SHIPPED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"BANK_TRANSFER\",\"awaiting_payment\":false,\"version\":5,\"items\":[{\"id\":\"8351078c-a478-59a2-abb1-2f55758c196f\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":1,\"returnable\":1,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.12\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"5.87\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.11\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-ca50-7765-9abb-e23554fc3831\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:38.948403Z\",\"updated_at\":\"2026-12-27T04:54:39.404666Z\",\"shipped_at\":\"2026-12-27T04:54:39.404666Z\",\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null},\"error\":null}]}", "status": 200, "body_hash": "ef9b9992cbf62a2c8ce15ef6212efcdf526af9269de24b246cd446357d10f691"}', '2026-12-27 04:54:39.404666+00'),
	(10, '8b227e41-dc17-592e-8097-a707ca06b48c', 'orders', 'http:POST /orders/{id}/deliver', '{"answer": "{\"id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"number\":\"P-100001\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"d90e9c31-5c3b-4dea-af86-2824ef534365\",\"status\":\"DELIVERED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"BANK_TRANSFER\",\"awaiting_payment\":false,\"version\":6,\"items\":[{\"id\":\"8351078c-a478-59a2-abb1-2f55758c196f\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":1,\"returnable\":1,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.42\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.12\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"5.87\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.11\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.11\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-ca50-7765-9abb-e23554fc3831\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:38.948403Z\",\"updated_at\":\"2026-12-27T04:54:39.426330Z\",\"shipped_at\":\"2026-12-27T04:54:39.404666Z\",\"tracking\":null,\"delivered_at\":\"2026-12-27T04:54:39.426330Z\",\"cancelled_at\":null}", "status": 200, "body_hash": "8192f335cdcd189284d7c61a2ebaa0d89798ed7e74e44ff3771deb7404e5f187"}', '2026-12-27 04:54:39.42633+00'),
	(11, '01a2b5d9-cc70-7519-9a83-b6311283bc2d', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:39.485416+00'),
	(12, '766c739e-339f-521a-b0a5-eb10df68a2f7', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.484808Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "3cc1bb684208634fefb76b9ec255c10bc202bb1a64bbe2e47d865c32a62a7344"}', '2026-12-27 04:54:39.484808+00'),
	(13, '01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:39.535698+00'),
	(14, '01a2b5d9-ccd6-753a-accb-b19bf2d62bb4', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:39.598554+00'),
	(15, 'f5fd6ce6-04c3-5244-9c3f-6544b63aa605', 'orders', 'http:PATCH /orders/{id}', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":5,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":6,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":0,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.699175Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "9d5c203ea5fd403559bcfa97d0c1abe442677a4383cba3259cf6c658f2d23160"}', '2026-12-27 04:54:39.699175+00'),
	(16, '7cf8dc3c-340d-576a-b282-e7bddd0f6b71', 'orders', 'http:PATCH /orders/{id}/metadata', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":6,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":6,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":0,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.714860Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "97685bd2a3c3271155e6e2f40072a94a4d14fe9f85fab6b9040bba40e25e1472"}', '2026-12-27 04:54:39.71486+00'),
	(17, '3708c353-60e3-5024-9f50-901060bedc95', 'orders', 'http:POST /orders/{id}/invoice', '{"answer": "null", "status": 204, "body_hash": "8ffd8511a5cc2190d7eaa8f37ff4701529f4a8a275d4c3f0bfc3ac707fe3047a"}', '2026-12-27 04:54:39.744482+00'),
	(18, '72392200-5626-5f5d-a09a-548c62b10897', 'orders', 'http:POST /orders/{id}/notes', '{"answer": "{\"id\":\"01a2b5d9-cd9b-7055-8b50-53cd5980d6cb\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"text\":\"Ring twice\",\"author\":\"admin\",\"created_at\":\"2026-12-27T04:54:39.768832Z\"}", "status": 201, "body_hash": "a0624173313b1d6c09428c62a551c7835253b8e0e45cf36ff70fa6b46904cb99"}', '2026-12-27 04:54:39.768832+00'),
	(19, '0a2f8ae0-5509-5332-b66a-0b6435bd97f0', 'orders', 'http:POST /orders/{id}/notes', '{"answer": "{\"id\":\"01a2b5d9-cdb0-76c9-9ad1-89328d5e0914\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"text\":\"Wrong order\",\"author\":\"admin\",\"created_at\":\"2026-12-27T04:54:39.788686Z\"}", "status": 201, "body_hash": "38d4513f32bb2038d5906c01fbf0c17e28b39d8a9422cd2e501c750a434d9784"}', '2026-12-27 04:54:39.788686+00'),
	(20, '7389297f-940e-538c-9a81-6924ba4a8700', 'orders', 'http:DELETE /order-notes/{id}', '{"answer": "null", "status": 204, "body_hash": "f8836b9b798f5bedc8735b5af8f5df59dca6f1c9e07493d07ff09c7a0d1d97c9"}', '2026-12-27 04:54:39.794858+00'),
	(21, '2d35580b-e8f8-53b0-96e9-349395f24b00', 'orders', 'http:POST /orders/{id}/fulfillments', '{"answer": "{\"order\":{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"PARTIALLY_FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":7,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":5,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":1,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.802127Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]},\"fulfillment\":{\"id\":\"01a2b5d9-cdc4-70e7-8321-75628bd2ce90\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":1,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1}],\"tracking\":null,\"created_at\":\"2026-12-27T04:54:39.802127Z\",\"cancelled_at\":null}}", "status": 201, "body_hash": "49081f422bdba08d879de2289e83f2357cb11fd5d5bcba10ec8eed1e5f27796f"}', '2026-12-27 04:54:39.802127+00'),
	(22, '8ceaedd7-b09a-5118-b7fa-3c055902a398', 'orders', 'http:PATCH /fulfillments/{id}', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"PARTIALLY_FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":8,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":5,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":1,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.826525Z\",\"shipped_at\":null,\"tracking\":{\"carrier\":\"Example Post\",\"number\":\"EX2\"},\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "ddb5894f7d34ccf8e89db6f69d56a4de652fa49be821280e48c87d21fc7d035d"}', '2026-12-27 04:54:39.826525+00'),
	(27, '01a2b5d9-ce55-700e-83f5-6ce83e3afc32', 'orders', 'StockRestocked', '"applied"', '2026-12-27 04:54:39.969426+00'),
	(31, '01a2b5d9-ce85-7038-9f57-2d3cc301ae1f', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.028431+00'),
	(34, '01a2b5d9-ceb2-722c-8894-7017793c6117', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.074372+00'),
	(37, '01a2b5d9-cedc-7190-a709-a90eeca3b6b7', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.114113+00'),
	(39, '01a2b5d9-cf1e-7631-a5db-da43ad5ea763', 'orders', 'StockRestocked', '"applied"', '2026-12-27 04:54:40.16387+00'),
	(43, '01a2b5d9-cf4b-757a-baee-3e2311988ec0', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.217329+00'),
	(51, '01a2b5d9-d4de-72bc-bdfc-ae722e8a245a', 'orders', 'RefundReturned', '"applied"', '2026-12-27 04:54:41.649895+00'),
	(23, '9744bc6c-c0b8-5d79-9f21-8881499e2e40', 'orders', 'http:POST /fulfillments/{id}/cancel', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":10,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":6,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":0,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.850192Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "f05010997f3c1fc60d8332633c6154365b0eabe016e5b03587b025b4c12638be"}', '2026-12-27 04:54:39.850192+00'),
	(24, '8513abb9-98a0-5a84-a720-8d89a31f66ee', 'orders', 'http:POST /orders/{id}/fulfillments', '{"answer": "{\"order\":{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"PARTIALLY_FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":11,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":2,\"unshipped\":4,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":6,\"returnable\":2,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.901023Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]},\"fulfillment\":{\"id\":\"01a2b5d9-ce26-7026-8d74-e2087ecf1022\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":2,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":2}],\"tracking\":null,\"created_at\":\"2026-12-27T04:54:39.901023Z\",\"cancelled_at\":null}}", "status": 201, "body_hash": "6e2a54098d4e1533aa87f25eaa0c7c93f2d4cc56170ce150171f1006b8a347fe"}', '2026-12-27 04:54:39.901023+00'),
	(25, '6e5d16db-34e1-5620-849c-a1ce54d07cab', 'orders', 'http:POST /orders/{id}/cancel-items', '{"answer": "{\"order\":{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"CONFIRMED\",\"fulfillment_status\":\"PARTIALLY_FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":12,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":2,\"unshipped\":3,\"cancelled\":1,\"returned\":0,\"refunded\":1,\"refundable\":5,\"returnable\":2,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.933511Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]},\"refund\":{\"id\":\"01a2b5d9-ce42-73a6-b954-def37f1fe42f\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"status\":\"pending\",\"by_item\":true,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"shipping\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"quantity\":1,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"}}],\"reason\":\"Sold out\",\"created_at\":\"2026-12-27T04:54:39.933511Z\"}}", "status": 200, "body_hash": "0ce72b18f3d6d62f9537c994b842e995ab57e8f8162d87285b7747afd09f2c36"}', '2026-12-27 04:54:39.933511+00'),
	(26, '6619a200-a59d-59d5-8c05-91aeefbb32cb', 'orders', 'http:POST /orders/{id}/ship', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"SHIPPED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":13,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":5,\"unshipped\":0,\"cancelled\":1,\"returned\":0,\"refunded\":1,\"refundable\":5,\"returnable\":5,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.953084Z\",\"shipped_at\":\"2026-12-27T04:54:39.953084Z\",\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "8a2497847e596c80b05ea85ba7ece41318a486b809002fac780f948489b58f1f"}', '2026-12-27 04:54:39.953084+00'),
	(28, 'c16a1386-98d4-5ff1-9176-0df6df398e65', 'orders', 'http:POST /orders/{id}/deliver', '{"answer": "{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"DELIVERED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":14,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":5,\"unshipped\":0,\"cancelled\":1,\"returned\":0,\"refunded\":1,\"refundable\":5,\"returnable\":5,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:39.976777Z\",\"shipped_at\":\"2026-12-27T04:54:39.953084Z\",\"tracking\":null,\"delivered_at\":\"2026-12-27T04:54:39.976777Z\",\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "f7774d91666614860af67847779c4f58842516b1ca79150ee0c079570ff10ac0"}', '2026-12-27 04:54:39.976777+00'),
	(29, '7addbac9-c644-5478-a66c-99db685833ae', 'orders', 'http:POST /orders/{id}/cancel', '{"answer": "{\"error\":\"order_not_cancellable\",\"message\":\"this order can no longer be cancelled\",\"code\":409,\"correlation_id\":\"01a2b5d9-ce82-7086-b368-d863b9e87195\"}", "status": 409, "body_hash": "e28720c56c1a0134a3a790f03a128657e35383118bc718586eea55e910e4fb53"}', '2026-12-27 04:54:40.00409+00'),
	(30, 'fc303006-68f4-5f72-988c-87c535fd07ad', 'orders', 'http:POST /orders/{id}/refunds', '{"answer": "{\"order\":{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"DELIVERED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":15,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":5,\"unshipped\":0,\"cancelled\":1,\"returned\":0,\"refunded\":2,\"refundable\":4,\"returnable\":4,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:40.020351Z\",\"shipped_at\":\"2026-12-27T04:54:39.953084Z\",\"tracking\":null,\"delivered_at\":\"2026-12-27T04:54:39.976777Z\",\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]},\"refund\":{\"id\":\"01a2b5d9-ce95-71d5-8959-d4af2e69f752\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"status\":\"pending\",\"by_item\":true,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.18\",\"currency\":\"EUR\"},\"shipping\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"quantity\":1,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.18\",\"currency\":\"EUR\"}}],\"reason\":\"Damaged\",\"created_at\":\"2026-12-27T04:54:40.020351Z\"}}", "status": 201, "body_hash": "9726bec1441bf8a91cfbc11f68927af0523fdcbd36808c3455b3492cb9052058"}', '2026-12-27 04:54:40.020351+00'),
	(32, '1edbb8b1-2cbb-58c8-8ae7-ebe2a286b3b2', 'orders', 'http:POST /orders/{id}/refunds', '{"answer": "{\"order\":{\"id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"number\":\"P-100002\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"cart_id\":\"13126f0b-d8c1-4b93-b41e-f72f124a42b8\",\"status\":\"DELIVERED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":16,\"items\":[{\"id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"product_id\":\"01a2b5d9-b8a1-7359-b676-a1d073a40fb4\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":6,\"unit_price\":{\"amount\":\"1.50\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.04\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":5,\"unshipped\":0,\"cancelled\":1,\"returned\":0,\"refunded\":3,\"refundable\":3,\"returnable\":3,\"refund_failed\":0},\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}],\"items_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"2.52\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[{\"id\":\"01a2b5d9-bc01-74b7-a0af-a4084f143217\",\"name\":\"Tins\",\"target\":\"product\",\"percent\":\"20\",\"amount\":{\"amount\":\"1.80\",\"currency\":\"EUR\"}},{\"id\":\"01a2b5d9-bc10-75dd-aad8-21186a4c36b9\",\"name\":\"Welcome\",\"code\":\"WELCOME\",\"target\":\"order\",\"percent\":\"10\",\"amount\":{\"amount\":\"0.72\",\"currency\":\"EUR\"}}],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"10.40\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"1.98\",\"currency\":\"EUR\"}}],\"shipping_method\":{\"id\":\"01a2b5d9-bba6-7005-9c2a-bf793e5761b8\",\"name\":\"Express\",\"max_days\":1},\"requires_shipping\":true,\"subtotal\":{\"amount\":\"6.48\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"5.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"1.98\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.38\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"3 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"3D0EA26A\",\"correlation_id\":\"01a2b5d9-cc70-7519-9a83-b6307f32ea9f\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:39.484808Z\",\"updated_at\":\"2026-12-27T04:54:40.042028Z\",\"shipped_at\":\"2026-12-27T04:54:39.953084Z\",\"tracking\":null,\"delivered_at\":\"2026-12-27T04:54:39.976777Z\",\"cancelled_at\":null,\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]},\"refund\":{\"id\":\"01a2b5d9-ceac-70c9-86b1-9ba7f2823229\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"status\":\"pending\",\"by_item\":true,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"},\"shipping\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"quantity\":1,\"amount\":{\"amount\":\"1.08\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.17\",\"currency\":\"EUR\"}}],\"created_at\":\"2026-12-27T04:54:40.042028Z\"}}", "status": 201, "body_hash": "ba99be99901fa3765dd0fff1525697e4aeca8365b00a41790fe11fb548e86835"}', '2026-12-27 04:54:40.042028+00'),
	(33, '01a2b5d9-cec0-74ed-983c-c836595cd3e7', 'orders', 'StockRestocked', '"applied"', '2026-12-27 04:54:40.071834+00'),
	(35, '37e771c9-b051-5e1c-af62-4bdc1d05cb5d', 'orders', 'http:POST /orders/{id}/returns', '{"answer": "{\"id\":\"01a2b5d9-cec3-713c-84a8-19ab466ff511\",\"number\":\"P-100002-R1\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"REQUESTED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.058005Z\",\"updated_at\":\"2026-12-27T04:54:40.058005Z\"}", "status": 201, "body_hash": "5a8c9d850829a086f5915221c072e6e13f45a566e642916f0497fc0ab1ccdf70"}', '2026-12-27 04:54:40.058005+00'),
	(36, 'e014f30f-56d9-5b4c-a0f3-f1c8358b7c5a', 'orders', 'http:POST /returns/{id}/approve', '{"answer": "{\"id\":\"01a2b5d9-cec3-713c-84a8-19ab466ff511\",\"number\":\"P-100002-R1\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"APPROVED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.058005Z\",\"updated_at\":\"2026-12-27T04:54:40.095047Z\"}", "status": 200, "body_hash": "a6979c7637ada34d9b27c0f9c6fd95c6e0f53785b49b914e73f1a489304d71df"}', '2026-12-27 04:54:40.095047+00'),
	(38, 'f7347392-d4a9-587a-ba4d-74deef217b12', 'orders', 'http:POST /returns/{id}/receive', '{"answer": "{\"id\":\"01a2b5d9-cec3-713c-84a8-19ab466ff511\",\"number\":\"P-100002-R1\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"RECEIVED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":1,\"restocked_quantity\":1}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.058005Z\",\"updated_at\":\"2026-12-27T04:54:40.121672Z\"}", "status": 200, "body_hash": "def7238010b855b85945f489c0b73e81aa3e403caa987ae5b6df3f5863f8c960"}', '2026-12-27 04:54:40.121672+00'),
	(40, '2321a38e-84d8-5a04-943b-0a6c07445cf6', 'orders', 'http:POST /returns/{id}/refund', '{"answer": "{\"id\":\"01a2b5d9-cec3-713c-84a8-19ab466ff511\",\"number\":\"P-100002-R1\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"CLOSED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":1,\"restocked_quantity\":1}],\"refund_id\":\"01a2b5d9-cf25-7310-8793-bad29c8fb260\",\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.058005Z\",\"updated_at\":\"2026-12-27T04:54:40.160376Z\"}", "status": 200, "body_hash": "bdc5a979b3f2f89a5465b82eb6f6c407204a51bc47219b4a71607e4fea840d01"}', '2026-12-27 04:54:40.160376+00'),
	(41, '2d6b1c51-0b05-5c6f-b264-2a29de347518', 'orders', 'http:POST /orders/{id}/returns', '{"answer": "{\"id\":\"01a2b5d9-cf3d-7717-ac09-780922c7ad5e\",\"number\":\"P-100002-R2\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"REQUESTED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.179242Z\",\"updated_at\":\"2026-12-27T04:54:40.179242Z\"}", "status": 201, "body_hash": "538d481d0cae72476e62899737bc846641180a467a17938da4c53249a0a102c3"}', '2026-12-27 04:54:40.179242+00'),
	(42, '37691690-b00c-51f5-86bb-d38c73ff164d', 'orders', 'http:POST /returns/{id}/approve', '{"answer": "{\"id\":\"01a2b5d9-cf3d-7717-ac09-780922c7ad5e\",\"number\":\"P-100002-R2\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"APPROVED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.179242Z\",\"updated_at\":\"2026-12-27T04:54:40.196406Z\"}", "status": 200, "body_hash": "00a9f1dd027bb05f87cdd01bc71f14758fc5b75a101067b88c1a4bc5c2a36d84"}', '2026-12-27 04:54:40.196406+00'),
	(65, '01a2b5d9-de9f-73aa-9e5b-0b75c76f0e91', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:44.13992+00'),
	(69, '01a2b5d9-df54-739b-a3a7-a941b53680ea', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:44.320587+00'),
	(71, '01a2b5d9-df73-76e1-8e22-3290b097dda3', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:44.351386+00'),
	(44, '9248a2ea-de36-551a-9d43-9daf178d8f73', 'orders', 'http:POST /returns/{id}/close', '{"answer": "{\"id\":\"01a2b5d9-cf3d-7717-ac09-780922c7ad5e\",\"number\":\"P-100002-R2\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"CLOSED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.179242Z\",\"updated_at\":\"2026-12-27T04:54:40.216123Z\"}", "status": 200, "body_hash": "63c036d143585834b8d1a44cdda6d988542dfadbf4016ab833f48697b9326713"}', '2026-12-27 04:54:40.216123+00'),
	(45, '41e98912-8644-5c2b-864d-31f951989d8f', 'orders', 'http:POST /orders/{id}/returns', '{"answer": "{\"id\":\"01a2b5d9-cf67-735a-b797-f39acfff39ed\",\"number\":\"P-100002-R3\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"REQUESTED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":null,\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.224230Z\",\"updated_at\":\"2026-12-27T04:54:40.224230Z\"}", "status": 201, "body_hash": "2b7407acfde652b76c88bf19293909beff1be8798ff94db20a158eb94a192587"}', '2026-12-27 04:54:40.22423+00'),
	(46, '5024e95a-147f-543d-a411-1968d32059e6', 'orders', 'http:POST /returns/{id}/decline', '{"answer": "{\"id\":\"01a2b5d9-cf67-735a-b797-f39acfff39ed\",\"number\":\"P-100002-R3\",\"order_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"order_number\":\"P-100002\",\"status\":\"DECLINED\",\"reason\":\"DAMAGED\",\"comment\":null,\"staff_message\":\"Used\",\"items\":[{\"item_id\":\"540a093d-7269-5018-bb06-c993ec3acb78\",\"name\":\"Tin - S\",\"sku\":\"TIN-S\",\"quantity\":1,\"received_quantity\":0,\"restocked_quantity\":0}],\"refund_id\":null,\"withdrawal_id\":null,\"created_at\":\"2026-12-27T04:54:40.224230Z\",\"updated_at\":\"2026-12-27T04:54:40.244436Z\"}", "status": 200, "body_hash": "a2f059f97929bed21d92ae1cd0d6c4ada8237c29a683e70695588d337f9f68a3"}', '2026-12-27 04:54:40.244436+00'),
	(47, '7ebef2bc-88b8-5bcb-9fd8-8d2680d46ddd', 'orders', 'http:POST /withdrawals', '{"answer": "{\"id\":\"01a2b5d9-cf84-75bf-b612-0dfa7a0cea9b\",\"received_at\":\"2026-12-27T04:54:40.255999Z\",\"emailed\":false}", "status": 201, "body_hash": "16f6243937cd69602a04f0ff00428a1f48e873a73e10e7466beef2f7cb5fea8c"}', '2026-12-27 04:54:40.255999+00'),
	(48, '751ba462-3f46-500d-bce3-a661d7631a51', 'orders', 'http:POST /withdrawals/{id}/complete', '{"answer": "null", "status": 204, "body_hash": "0a715e58b23d4dd9527d83f0b9cb37caa89e49d69fdc904479fcb4a7be7588b7"}', '2026-12-27 04:54:40.280819+00'),
	(49, '01a2b5d9-d193-718a-a21d-cacfea92db48', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.792191+00'),
	(50, '01a2b5d9-d19c-7251-a727-7dcb35d92c8f', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:40.819187+00'),
	(52, '95325763-0902-5998-af4d-6f2940c211e0', 'orders', 'http:POST /admin/sagas/{id}/retry', '{"answer": "{\"error\":\"saga_not_stuck\",\"message\":\"this saga is not stuck and does not need a retry\",\"code\":409,\"correlation_id\":\"01a2b5d9-d4ee-7431-b97a-74ee511e9c2d\"}", "status": 409, "body_hash": "031c59bd9ebdaa66da2e0ea9fbb70ed9d43b54c7e29304f262018472b87a68d8"}', '2026-12-27 04:54:41.647196+00'),
	(53, '01a2b5d9-db97-75c9-b538-8b4dede66714', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:43.360841+00'),
	(54, 'edbcab42-6f41-54e1-bf6c-a6e2078f77f0', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-db97-75c9-b538-8b4bb5e33f25\",\"number\":\"P-100003\",\"user_id\":\"01a2b5d9-a9c9-7648-8754-5e502c4c5130\",\"cart_id\":\"51ae0725-f8b5-4a68-bd9d-0476170f369f\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"55c44d0a-486a-5bc7-b924-d2d4d5b906da\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"15.80\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.79\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"16.59\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}},{\"id\":\"0d329310-b51c-5cfe-b538-1240b7c6c917\",\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"1.20\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"25.20\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"39.80\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"5\",\"category\":\"standard\"},\"net\":{\"amount\":\"48.80\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"2.44\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"39.80\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"9.00\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"2.44\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"51.24\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"region_code\":\"NY\",\"postal_code\":\"12345\",\"country_code\":\"US\"},\"address_stamp\":\"9BB48668\",\"correlation_id\":\"01a2b5d9-db97-75c9-b538-8b4c674c74a4\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.357647Z\",\"updated_at\":\"2026-12-27T04:54:43.357647Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "9af6afaf5b9257941d2501b3917a855fcc2a539db5ee0f514c5df8efae76c64f"}', '2026-12-27 04:54:43.357647+00'),
	(55, '01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:43.427728+00'),
	(56, '01a2b5d9-dc08-7234-bf9e-119aee084907', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:43.478169+00'),
	(57, '01a2b5d9-dd20-7145-a68a-ca5e8e774e1f', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:43.758314+00'),
	(58, '51676b42-bdf2-508d-808d-b31b987019a2', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0\",\"number\":\"P-100004\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"3c56e5c4-fb33-487e-8cdc-2481394d48d6\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"39041d73-b55d-5fc2-941e-6ac8c972dba2\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-dd1f-738b-8b38-c8be34d38446\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.756490Z\",\"updated_at\":\"2026-12-27T04:54:43.756490Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "78a519c7216f3d7fae2d75b3e1941ffa3441be5604ca2a11efa19edf99aebbc3"}', '2026-12-27 04:54:43.75649+00'),
	(59, '01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:43.812007+00'),
	(60, '01a2b5d9-dd81-726c-a123-9350fd670327', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:43.867412+00'),
	(61, '01a2b5d9-de00-76b9-8fb3-d72a22702e6c', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:43.988111+00'),
	(62, '17c1c484-6142-50ce-809f-3e1e00f54089', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-de00-76b9-8fb3-d7280a4cae50\",\"number\":\"P-100005\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"f328ad9f-7355-4bea-9fa9-066d1fd32ffd\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"9c68e424-9b4e-5c64-bf1e-5ee8732c5eed\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-de00-76b9-8fb3-d729dee1a38d\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.985282Z\",\"updated_at\":\"2026-12-27T04:54:43.985282Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "f134c02cf2fe7709dd6f055bf0d8eff7f6d845beaaa834aab188da88a067b6ea"}', '2026-12-27 04:54:43.985282+00'),
	(63, '01a2b5d9-de33-773c-99e5-dd94f3ea5f7c', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:44.04166+00'),
	(64, '01a2b5d9-de61-710e-bc65-dfd47dceac7d', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:44.077128+00'),
	(66, '8a251f7b-0122-50ec-a3e3-3c8720181d26', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f\",\"number\":\"P-100006\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed\",\"status\":\"CART_VALIDATED\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":2,\"items\":[{\"id\":\"611a2497-40b4-509f-a155-c676d3a55d91\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-de9f-73aa-9e5b-0b7488136e82\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.139920Z\",\"updated_at\":\"2026-12-27T04:54:44.139920Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "374598a5ad917d8a528d994d013ad6c589b0eabfa76bc851d2ef81be4713835a"}', '2026-12-27 04:54:44.143423+00'),
	(67, '01a2b5d9-debe-7552-960a-3b3686dd1011', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:44.165439+00'),
	(68, '01a2b5d9-ded8-77ff-925d-8e82fc230654', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:44.210287+00'),
	(70, 'b2be9145-1cf9-5fa1-9739-cf595d87ffc1', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e\",\"number\":\"P-100007\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"d9917c24-8d3f-4ca5-a134-654ed91449e2\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"256ccd2e-d6c2-5011-8a21-495b4ca9e9f7\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-df54-739b-a3a7-a940aa14da3d\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.318056Z\",\"updated_at\":\"2026-12-27T04:54:44.318056Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "1b3bdcd3167778f44b8041adc5ff28796dd0cf5a1f965a99b4cb3002bb5f3c8d"}', '2026-12-27 04:54:44.318056+00'),
	(73, '01a2b5d9-e02e-72e7-b3d1-17869975358e', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:44.54305+00'),
	(75, '01a2b5d9-e072-732e-88ef-ef23719b9b62', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:44.613054+00'),
	(76, '01a2b5d9-e0ac-77fe-b056-10de9575e848', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:44.655674+00'),
	(77, '522c9f36-60e1-5778-a5f1-9c3b96ea1f35', 'orders', 'http:POST /orders/{id}/ship', '{"answer": "{\"id\":\"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0\",\"number\":\"P-100004\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"3c56e5c4-fb33-487e-8cdc-2481394d48d6\",\"status\":\"SHIPPED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":6,\"items\":[{\"id\":\"39041d73-b55d-5fc2-941e-6ac8c972dba2\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":1,\"returnable\":1,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-dd1f-738b-8b38-c8be34d38446\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.756490Z\",\"updated_at\":\"2026-12-27T04:54:44.718678Z\",\"shipped_at\":\"2026-12-27T04:54:44.718678Z\",\"tracking\":{\"carrier\":\"Example Post\",\"number\":\"EX1\"},\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "7e367bb9e4cd1a37b5aa8362429e40688faaa8e0d6075daa6c328a00eb14d360"}', '2026-12-27 04:54:44.718678+00'),
	(78, 'd278a52d-7860-51d5-aa1e-b3e3d83b0ebb', 'orders', 'http:POST /orders/{id}/ship', '{"answer": "{\"id\":\"01a2b5d9-de00-76b9-8fb3-d7280a4cae50\",\"number\":\"P-100005\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"f328ad9f-7355-4bea-9fa9-066d1fd32ffd\",\"status\":\"SHIPPED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":6,\"items\":[{\"id\":\"9c68e424-9b4e-5c64-bf1e-5ee8732c5eed\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":1,\"returnable\":1,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-de00-76b9-8fb3-d729dee1a38d\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.985282Z\",\"updated_at\":\"2026-12-27T04:54:44.744999Z\",\"shipped_at\":\"2026-12-27T04:54:44.744999Z\",\"tracking\":{\"carrier\":\"Example Post\",\"number\":\"EX1\"},\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "1522e4fff53ad1ca81224d1e0fb2ab026d3ab1dc65eb331de5029afe7e892d5c"}', '2026-12-27 04:54:44.744999+00'),
	(79, 'ca13e0b8-9d23-5618-b206-383d0659bd90', 'orders', 'http:POST /orders/{id}/deliver', '{"answer": "{\"id\":\"01a2b5d9-de00-76b9-8fb3-d7280a4cae50\",\"number\":\"P-100005\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"f328ad9f-7355-4bea-9fa9-066d1fd32ffd\",\"status\":\"DELIVERED\",\"fulfillment_status\":\"FULFILLED\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":7,\"items\":[{\"id\":\"9c68e424-9b4e-5c64-bf1e-5ee8732c5eed\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":1,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":1,\"returnable\":1,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-de00-76b9-8fb3-d729dee1a38d\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:43.985282Z\",\"updated_at\":\"2026-12-27T04:54:44.765158Z\",\"shipped_at\":\"2026-12-27T04:54:44.744999Z\",\"tracking\":{\"carrier\":\"Example Post\",\"number\":\"EX1\"},\"delivered_at\":\"2026-12-27T04:54:44.765158Z\",\"cancelled_at\":null}", "status": 200, "body_hash": "716f04236df0412da01c65488911b4be77a2384560c992f697c9df2d5b52b9ab"}', '2026-12-27 04:54:44.765158+00'),
	(80, 'ff4c65d8-ea43-5914-a90f-3d2510940dc1', 'orders', 'http:POST /orders/{id}/cancel', '{"answer": "{\"id\":\"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f\",\"number\":\"P-100006\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"8f783ce7-aa44-4d98-809e-e0ec5b17c0ed\",\"status\":\"CANCELLING\",\"fulfillment_status\":\"NOTHING_TO_SHIP\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":5,\"items\":[{\"id\":\"611a2497-40b4-509f-a155-c676d3a55d91\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-de9f-73aa-9e5b-0b7488136e82\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.139920Z\",\"updated_at\":\"2026-12-27T04:54:44.795617Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "644bc1127e04c19d233af956dc080e917900b5a8ebefe7806624bfc859a4aa49"}', '2026-12-27 04:54:44.795617+00'),
	(72, '01a2b5d9-dfa6-775d-9409-56872372abf1', 'orders', 'PaymentProcessed', '"applied"', '2026-12-27 04:54:44.408075+00'),
	(74, '46ce99f8-1c08-5a21-b699-f1f39f9faa31', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-e02e-72e7-b3d1-1784d5311d70\",\"number\":\"P-100008\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"6ee881cb-1a74-4ca8-b83f-14d499e088ad\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"55bc5793-3336-5d72-a722-98a414bbbff6\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-e02e-72e7-b3d1-1785199f2248\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.535449Z\",\"updated_at\":\"2026-12-27T04:54:44.535449Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "448240e420e1283378bab351a56342c5eff90dcc280835d716911d79a028fd40"}', '2026-12-27 04:54:44.535449+00'),
	(84, '01a2b5d9-e227-71a1-ae83-8afaf8531d8d', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:45.05892+00'),
	(85, '01a2b5d9-e24f-77ab-8d04-dd7a2310b308', 'orders', 'StockReservationFailed', '"applied"', '2026-12-27 04:54:45.080026+00'),
	(86, '01a2b5d9-e267-72a5-80c5-db1445caa029', 'orders', 'CartReopened', '"applied"', '2026-12-27 04:54:45.109521+00'),
	(87, 'b2860236-341a-5a0b-83c8-06554ae9f35b', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-e4ee-762a-9673-3f9a6c727068\",\"number\":\"P-100010\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"cart_id\":\"277a7646-de8d-4066-86a8-3c6362e864e8\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"854ce9e1-3dce-582a-9d4b-f5a758d3de67\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:45.746756Z\",\"updated_at\":\"2026-12-27T04:54:45.746756Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "261f497c4850f65dc4b112f8e9845d4bda7262c117eea18abb145cf52e413986"}', '2026-12-27 04:54:45.746756+00'),
	(90, '01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:45.934034+00'),
	(81, '01a2b5d9-e156-77a2-acd6-bff69e8b7450', 'orders', 'PaymentRefunded', '"applied"', '2026-12-27 04:54:44.82993+00'),
	(82, '01a2b5d9-e196-760e-b24d-3be9964bcfdf', 'orders', 'StockReleased', '"applied"', '2026-12-27 04:54:44.89976+00'),
	(83, '4c8bbbec-fad9-5880-b56c-6c3342504d66', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-e227-71a1-ae83-8af87e11d574\",\"number\":\"P-100009\",\"user_id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"cart_id\":\"003d97cd-aeb3-4c68-a18d-dd18d5608f30\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"bdd0cdf5-76e2-565a-aab8-80d3f1f2ab79\",\"product_id\":\"01a2b5d9-b879-7275-b473-ebf13beafa75\",\"name\":\"Teapot\",\"sku\":\"POT-1\",\"quantity\":2,\"unit_price\":{\"amount\":\"24.00\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"48.00\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"7.67\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"48.00\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"48.00\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"19\",\"category\":\"standard\"},\"net\":{\"amount\":\"44.45\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"8.45\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"48.00\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"8.45\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"52.90\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-e227-71a1-ae83-8af98feee61b\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:45.044419Z\",\"updated_at\":\"2026-12-27T04:54:45.044419Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "86a244934e2dc4f65b7f46ea20077d649b75f9d573e319b3f900dfb321bcfdf9"}', '2026-12-27 04:54:45.044419+00'),
	(88, '01a2b5d9-e4ee-762a-9673-3f9c3deeae65', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:45.75146+00'),
	(89, '01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:45.769283+00'),
	(91, '73ebc829-2c3e-5a17-a4d7-2f9986c74a4a', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5d9-e5a5-7704-82e8-d051c9ce50a0\",\"number\":\"P-100011\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"ff720411-a36a-4fc7-a170-5362f6b0b6cb\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"67138d2f-02e8-5949-b885-91c1ed152f23\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:45.931354Z\",\"updated_at\":\"2026-12-27T04:54:45.931354Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "3dfff1c0723c3c8cc5f10fcf2f3a70a19b7f007c6a52a7130123cd6c9eabc294"}', '2026-12-27 04:54:45.931354+00'),
	(92, '01a2b5d9-e7c8-7115-8129-8de07f6431f8', 'orders', 'StockReserved', '"applied"', '2026-12-27 04:54:46.969566+00'),
	(93, '01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6', 'orders', 'PaymentFailed', '"applied"', '2026-12-27 04:54:46.972498+00'),
	(94, '9fdc0dcd-f894-5a7d-9407-caea1e4839df', 'orders', 'http:POST /orders/{id}/cancel', '{"answer": "{\"id\":\"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e\",\"number\":\"P-100007\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"d9917c24-8d3f-4ca5-a134-654ed91449e2\",\"status\":\"CANCELLING\",\"fulfillment_status\":\"NOTHING_TO_SHIP\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":5,\"items\":[{\"id\":\"256ccd2e-d6c2-5011-8a21-495b4ca9e9f7\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-df54-739b-a3a7-a940aa14da3d\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.318056Z\",\"updated_at\":\"2026-12-27T04:54:47.510975Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "8eabf49a1f6df1e1347bd0951fc8618ed0f3af08fcd2387c1cfc871a9b6160c8"}', '2026-12-27 04:54:47.510975+00'),
	(95, '0f9e1f69-ac8f-51e1-8e35-1b8428756dc0', 'orders', 'http:POST /orders/{id}/cancel', '{"answer": "{\"id\":\"01a2b5d9-e02e-72e7-b3d1-1784d5311d70\",\"number\":\"P-100008\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"6ee881cb-1a74-4ca8-b83f-14d499e088ad\",\"status\":\"CANCELLING\",\"fulfillment_status\":\"NOTHING_TO_SHIP\",\"cancellable\":false,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":5,\"items\":[{\"id\":\"55bc5793-3336-5d72-a722-98a414bbbff6\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5d9-e02e-72e7-b3d1-1785199f2248\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:44.535449Z\",\"updated_at\":\"2026-12-27T04:54:59.024219Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 200, "body_hash": "84c82e526d6ed30d858fb1a56ce67ef0b4c71377e3f3511c12953b83f805197f"}', '2026-12-27 04:54:59.024219+00'),
	(96, '01a2b5da-19b9-7613-9b15-c9896e528343', 'orders', 'CartCheckoutInitiated', '"applied"', '2026-12-27 04:54:59.274926+00'),
	(97, 'c6f40d0a-ccb0-5b5d-9941-e63772272ec8', 'orders', 'http:POST /orders', '{"answer": "{\"id\":\"01a2b5da-19b9-7613-9b15-c9878e26732f\",\"number\":\"P-100012\",\"user_id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"cart_id\":\"db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb\",\"status\":\"PENDING\",\"fulfillment_status\":\"UNFULFILLED\",\"cancellable\":true,\"payment_method_kind\":\"CARD\",\"awaiting_payment\":false,\"version\":1,\"items\":[{\"id\":\"2b1abd01-ed47-573b-8453-148ebaeff38f\",\"product_id\":\"01a2b5d9-b833-76e1-b712-6039cda4ad35\",\"name\":\"Grüner Tee\",\"sku\":\"TEA-1\",\"quantity\":1,\"unit_price\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"line_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"tax\":{\"amount\":\"0.52\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"tax_rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"requires_shipping\":true,\"units\":{\"shipped\":0,\"unshipped\":0,\"cancelled\":0,\"returned\":0,\"refunded\":0,\"refundable\":0,\"returnable\":0,\"refund_failed\":0}}],\"items_total\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"discount_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"shipping_discount\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"discounts\":[],\"tax_lines\":[{\"rate\":{\"percent\":\"7\",\"category\":\"standard\"},\"net\":{\"amount\":\"11.96\",\"currency\":\"EUR\"},\"amount\":{\"amount\":\"0.84\",\"currency\":\"EUR\"}}],\"requires_shipping\":true,\"subtotal\":{\"amount\":\"7.90\",\"currency\":\"EUR\"},\"shipping_total\":{\"amount\":\"4.90\",\"currency\":\"EUR\"},\"tax_total\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"included_tax\":{\"amount\":\"0.84\",\"currency\":\"EUR\"},\"total\":{\"amount\":\"12.80\",\"currency\":\"EUR\"},\"shipping_address\":{\"full_name\":\"Erika Example\",\"line1\":\"1 Example Street\",\"city\":\"Example\",\"postal_code\":\"12345\",\"country_code\":\"DE\"},\"address_stamp\":\"FBE17A21\",\"correlation_id\":\"01a2b5da-19b9-7613-9b15-c98807f01ffd\",\"failure_code\":null,\"failure_reason\":null,\"created_at\":\"2026-12-27T04:54:59.274560Z\",\"updated_at\":\"2026-12-27T04:54:59.274560Z\",\"shipped_at\":null,\"tracking\":null,\"delivered_at\":null,\"cancelled_at\":null}", "status": 202, "body_hash": "7a05891c5e0af9c2962332a6b419524a8d3d733eec44a4186c4a2b622e371f19"}', '2026-12-27 04:54:59.27456+00');
INSERT INTO orders.inventory_reservations OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, '01a2b5d9-caa0-71c8-8267-4ecbc3853efa', 'committed', '2026-12-27 04:54:39.035284+00', '2027-01-03 05:54:39.006601+00', NULL, '2026-12-27 04:54:39.261911+00'),
	(2, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 6, '01a2b5d9-cc9e-73bd-8c7d-55e742a5e72d', 'committed', '2026-12-27 04:54:39.535698+00', '2026-12-27 05:54:39.517796+00', NULL, '2026-12-27 04:54:39.598554+00'),
	(3, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 2, '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', 'committed', '2026-12-27 04:54:43.427728+00', '2026-12-27 05:54:43.400016+00', NULL, '2026-12-27 04:54:43.478169+00'),
	(4, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-b879-7275-b473-ebf13beafa75', 1, '01a2b5d9-dbc8-77db-b7d4-9b72f7176ac5', 'committed', '2026-12-27 04:54:43.427728+00', '2026-12-27 05:54:43.400016+00', NULL, '2026-12-27 04:54:43.478169+00'),
	(5, '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-dd54-770e-a213-9e0f74872032', 'committed', '2026-12-27 04:54:43.812007+00', '2026-12-27 05:54:43.794562+00', NULL, '2026-12-27 04:54:43.867412+00'),
	(6, '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-de33-773c-99e5-dd9382515bdc', 'committed', '2026-12-27 04:54:44.04166+00', '2026-12-27 05:54:44.018516+00', NULL, '2026-12-27 04:54:44.077128+00'),
	(8, '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-df72-73d8-be5a-14b625a6345d', 'committed', '2026-12-27 04:54:44.351386+00', '2026-12-27 05:54:44.335417+00', NULL, '2026-12-27 04:54:44.408075+00'),
	(9, '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e05e-7533-9bc9-92f1829492e4', 'committed', '2026-12-27 04:54:44.613054+00', '2026-12-27 05:54:44.570602+00', NULL, '2026-12-27 04:54:44.655674+00'),
	(7, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-debc-7365-a722-70425e29691b', 'released', '2026-12-27 04:54:44.165439+00', '2026-12-27 05:54:44.15308+00', '2026-12-27 04:54:44.89976+00', '2026-12-27 04:54:44.210287+00'),
	(10, '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e503-77cf-97bf-6a3ab342fdd1', 'held', '2026-12-27 04:54:45.769283+00', '2026-12-27 05:54:45.762746+00', NULL, NULL),
	(11, '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 1, '01a2b5d9-e7b9-76d9-a157-25a2e302d932', 'held', '2026-12-27 04:54:46.969566+00', '2026-12-27 05:54:46.456039+00', NULL, NULL);
INSERT INTO orders.invoice_series VALUES
	('CN-2026', 7, '2026-12-27'),
	('INV-2026', 9, '2026-12-27');
INSERT INTO orders.invoices VALUES
	('01a2b5d9-ccbe-76b9-9afd-e90cd632e761', 'invoice', 'INV-2026', 1, 'INV-2026-000001', '2026-12-27', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', 'P-100001', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', NULL, NULL, 'Erika Example', 'EUR', 5.8700, 1.1100, 6.9800, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.17", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.42", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000001", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "bank_transfer", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100001", "tax_included": true}', true),
	('01a2b5d9-d0c8-77f5-abdb-7e12ed027fe9', 'invoice', 'INV-2026', 2, 'INV-2026-000002', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', NULL, NULL, 'Erika Example', 'EUR', 10.4000, 1.9800, 12.3800, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "1.04", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "6.48", "currency": "EUR"}, "discount": {"amount": "2.52", "currency": "EUR"}, "quantity": 6}], "footer": null, "number": "INV-2026-000002", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d0c8-77f5-abdb-7e13d505a98b', 'credit_note', 'CN-2026', 1, 'CN-2026-000001', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-ce42-73a6-b954-def37f1fe42f', 'INV-2026-000002', 'Erika Example', 'EUR', 0.9100, 0.1700, 1.0800, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.17", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "CN-2026-000001", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d0c8-77f5-abdb-7e14e5378782', 'credit_note', 'CN-2026', 2, 'CN-2026-000002', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-ce95-71d5-8959-d4af2e69f752', 'INV-2026-000002', 'Erika Example', 'EUR', 0.9000, 0.1800, 1.0800, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.18", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "CN-2026-000002", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d0c8-77f5-abdb-7e1542a92916', 'credit_note', 'CN-2026', 3, 'CN-2026-000003', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-ceac-70c9-86b1-9ba7f2823229', 'INV-2026-000002', 'Erika Example', 'EUR', 0.9100, 0.1700, 1.0800, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.17", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "CN-2026-000003", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d0c8-77f5-abdb-7e16274df1f0', 'credit_note', 'CN-2026', 4, 'CN-2026-000004', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-cf25-7310-8793-bad29c8fb260', 'INV-2026-000002', 'Erika Example', 'EUR', 0.9100, 0.1700, 1.0800, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.17", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "CN-2026-000004", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d4c9-71e0-af0b-977e9a500929', 'credit_note', 'CN-2026', 5, 'CN-2026-000005', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-d17f-769a-a350-2e0b54092bb8', 'INV-2026-000002', 'Erika Example', 'EUR', 0.4200, 0.0800, 0.5000, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.02", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.13", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 0}], "footer": null, "number": "CN-2026-000005", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.06", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.37", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d4c9-71e0-af0b-977f9d35bdfa', 'credit_note', 'CN-2026', 6, 'CN-2026-000006', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', 'INV-2026-000002', 'Erika Example', 'EUR', 0.2500, 0.0500, 0.3000, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.02", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 0}], "footer": null, "number": "CN-2026-000006", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000002", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.03", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.22", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-d8c0-770d-b19d-42b98ad733d5', 'correction', 'INV-2026', 3, 'INV-2026-000003', '2026-12-27', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', 'CN-2026-000006', 'Erika Example', 'EUR', 0.2500, 0.0500, 0.3000, '{"kind": "correction", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TIN-S", "tax": {"amount": "0.02", "currency": "EUR"}, "name": "Tin - S", "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.08", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 0}], "footer": null, "number": "INV-2026-000003", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "3 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "CN-2026-000006", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.03", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "0.22", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": "2026-12-27", "order_number": "P-100002", "tax_included": true}', true),
	('01a2b5d9-e49b-7131-aaf9-cae07b112ec6', 'credit_note', 'CN-2026', 7, 'CN-2026-000007', '2026-12-27', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'P-100006', '01a2b5d9-a7ba-72ac-815a-578823752a64', '01a2b5d9-e149-71bf-a012-b3c31a34f768', 'INV-2026-000007', 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "credit_note", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 0}], "footer": null, "number": "CN-2026-000007", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": {"number": "INV-2026-000007", "issued_on": "2026-12-27"}, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100006", "tax_included": true}', true),
	('01a2b5d9-e49b-7131-aaf9-cae106d4cfa0', 'invoice', 'INV-2026', 9, 'INV-2026-000009', '2026-12-27', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', 'P-100008', '01a2b5d9-a7ba-72ac-815a-578823752a64', NULL, NULL, 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000009", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100008", "tax_included": true}', true),
	('01a2b5d9-dcb3-7534-a6be-7c25a9eaf707', 'invoice', 'INV-2026', 4, 'INV-2026-000004', '2026-12-27', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 'P-100003', '01a2b5d9-a9c9-7648-8754-5e502c4c5130', NULL, NULL, 'Erika Example', 'EUR', 48.8000, 2.4400, 51.2400, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": "NY", "country_code": "US", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.79", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "16.59", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 2}, {"sku": "POT-1", "tax": {"amount": "1.20", "currency": "EUR"}, "name": "Teapot", "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "25.20", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000004", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": "NY", "country_code": "US", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.45", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "9.45", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100003", "tax_included": false}', true),
	('01a2b5d9-e0aa-7158-a321-c89b08f0e857', 'invoice', 'INV-2026', 5, 'INV-2026-000005', '2026-12-27', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 'P-100004', '01a2b5d9-a7ba-72ac-815a-578823752a64', NULL, NULL, 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000005", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100004", "tax_included": true}', true),
	('01a2b5d9-e0aa-7158-a321-c89ce563b6e5', 'invoice', 'INV-2026', 6, 'INV-2026-000006', '2026-12-27', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 'P-100005', '01a2b5d9-a7ba-72ac-815a-578823752a64', NULL, NULL, 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000006", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100005", "tax_included": true}', true),
	('01a2b5d9-e0aa-7158-a321-c89d0c34cd72', 'invoice', 'INV-2026', 7, 'INV-2026-000007', '2026-12-27', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'P-100006', '01a2b5d9-a7ba-72ac-815a-578823752a64', NULL, NULL, 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000007", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100006", "tax_included": true}', true),
	('01a2b5d9-e0aa-7158-a321-c89e57aea0bc', 'invoice', 'INV-2026', 8, 'INV-2026-000008', '2026-12-27', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 'P-100007', '01a2b5d9-a7ba-72ac-815a-578823752a64', NULL, NULL, 'Erika Example', 'EUR', 11.9600, 0.8400, 12.8000, '{"kind": "invoice", "buyer": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "lines": [{"sku": "TEA-1", "tax": {"amount": "0.52", "currency": "EUR"}, "name": "Grüner Tee", "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "quantity": 1}], "footer": null, "number": "INV-2026-000008", "seller": {"city": "Example", "name": "Example GmbH", "email": null, "line1": "2 Example Street", "line2": null, "phone": null, "vat_id": "DE123456789", "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "payment": "card", "ship_to": {"city": "Example", "name": "Erika Example", "email": null, "line1": "1 Example Street", "line2": null, "phone": null, "vat_id": null, "company": null, "postal_code": "12345", "region_code": null, "country_code": "DE", "registration": null}, "version": 1, "corrects": null, "currency": "EUR", "language": "en", "shipping": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "issued_on": "2026-12-27", "ordered_on": "2026-12-27", "delivered_on": null, "order_number": "P-100007", "tax_included": true}', true);
INSERT INTO orders.operator_acts VALUES
	('01a2b5d9-cc3c-753d-aaa9-cc72233865ce', '2026-12-27 04:54:39.404666+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-ca50-7765-9abb-e23554fc3831'),
	('01a2b5d9-cc4b-774d-95ee-973dd6b34272', '2026-12-27 04:54:39.42633+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.deliver', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-ca50-7765-9abb-e23554fc3831'),
	('01a2b5d9-cd56-77ea-8c96-da6b5e3faa62', '2026-12-27 04:54:39.699175+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.correct_address', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cd71-778e-a821-ae792605b304', '2026-12-27 04:54:39.71486+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.update_metadata', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cd83-7482-a2e4-42f395aa26a2', '2026-12-27 04:54:39.744482+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'invoice.issue', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cd9c-771c-801f-0e749d28f1db', '2026-12-27 04:54:39.768832+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.add_note', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cdb0-76c9-9ad1-89330a9f60d8', '2026-12-27 04:54:39.788686+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.add_note', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cdb6-7047-9362-1379ebc579d5', '2026-12-27 04:54:39.794858+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.delete_note', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cdcd-7254-bd00-e65e66c5a214', '2026-12-27 04:54:39.802127+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cddc-76e8-93a4-be669e0fcd4e', '2026-12-27 04:54:39.826525+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'fulfillment.update', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce0c-7646-9005-0d4c5982a73f', '2026-12-27 04:54:39.850192+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'fulfillment.cancel', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce2e-72e6-bc55-8982cf1019d6', '2026-12-27 04:54:39.901023+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce48-71f6-914a-efcacea64bbf', '2026-12-27 04:54:39.933511+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.cancel_items', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, 'Sold out', 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce60-70bc-b4f4-8fbe2b7da4fb', '2026-12-27 04:54:39.953084+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce7b-71bb-981b-5210970ae9b3', '2026-12-27 04:54:39.976777+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.deliver', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ce99-74ef-9c5f-1460cc0892d7', '2026-12-27 04:54:40.020351+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.refund_items', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, 'Damaged', 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-ceaf-7223-8b16-6d6dc70a7e5e', '2026-12-27 04:54:40.042028+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.refund_items', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cef4-7239-9dc2-a08023d2f781', '2026-12-27 04:54:40.095047+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.approve', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cefd-734f-9699-78036d22814a', '2026-12-27 04:54:40.121672+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.receive', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cf25-7310-8793-bad4fcaa39f1', '2026-12-27 04:54:40.160376+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.refund', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cf47-740c-a64f-8620d56a0a04', '2026-12-27 04:54:40.196406+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.approve', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cf5a-76ef-b02a-cfe92a06a993', '2026-12-27 04:54:40.216123+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.close', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cf76-7431-aa33-decc1c4d9937', '2026-12-27 04:54:40.244436+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'return.decline', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-cf99-72d0-bf27-7e5d20c959d5', '2026-12-27 04:54:40.280819+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'withdrawal.complete', '01a2b5d9-cf84-75bf-b612-0dfa7a0cea9b', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-e0fd-7659-b488-d7d804c8d2d7', '2026-12-27 04:54:44.718678+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-dd1f-738b-8b38-c8be34d38446'),
	('01a2b5d9-e114-779e-be08-42f982bcb8b6', '2026-12-27 04:54:44.744999+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.ship', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d'),
	('01a2b5d9-e129-7248-b5c3-7170232d7fec', '2026-12-27 04:54:44.765158+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.deliver', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', NULL, NULL, NULL, NULL, 'done', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d'),
	('01a2b5d9-e142-77e0-817c-417e8e3861ac', '2026-12-27 04:54:44.795617+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.cancel', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82'),
	('01a2b5d9-ec03-7472-8884-333f124fcceb', '2026-12-27 04:54:47.510975+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.cancel', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2b5d9-df54-739b-a3a7-a940aa14da3d'),
	('01a2b5da-18fb-7408-b482-b0f747739277', '2026-12-27 04:54:59.024219+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'order.cancel', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', NULL, NULL, NULL, 'Ordered by mistake', 'done', '01a2b5d9-e02e-72e7-b3d1-1785199f2248');
INSERT INTO orders.order_items OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 'Tin - S', 1, 1.5000, 'EUR', '2026-12-27 04:54:38.948403+00', 'TIN-S', 0.4200, 1.0800, 0.1700, 19.000, 'S', NULL, 1, 0, 0, 0, 0, 0, 0, 0, 0, '[{"key": "note", "value": "Happy birthday"}]', NULL),
	(13, '01a2b5da-19b9-7613-9b15-c9878e26732f', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:59.27456+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(2, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 'Tin - S', 6, 1.5000, 'EUR', '2026-12-27 04:54:39.484808+00', 'TIN-S', 2.5200, 6.4800, 1.0400, 19.000, 'S', NULL, 5, 1, 2, 1, 2, 4, 0, 3, 3, '[{"key": "note", "value": "Happy birthday"}]', NULL),
	(3, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 2, 7.9000, 'EUR', '2026-12-27 04:54:43.357647+00', 'TEA-1', 0.0000, 16.5900, 0.7900, 5.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(4, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-b879-7275-b473-ebf13beafa75', 'Teapot', 1, 24.0000, 'EUR', '2026-12-27 04:54:43.357647+00', 'POT-1', 0.0000, 25.2000, 1.2000, 5.000, 'S', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(7, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.13992+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(8, '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.318056+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(9, '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:44.535449+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(5, '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:43.75649+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 1, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(6, '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:43.985282+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 1, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(10, '01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-b879-7275-b473-ebf13beafa75', 'Teapot', 2, 24.0000, 'EUR', '2026-12-27 04:54:45.044419+00', 'POT-1', 0.0000, 48.0000, 7.6700, 19.000, 'S', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(11, '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.746756+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL),
	(12, '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-b833-76e1-b712-6039cda4ad35', 'Grüner Tee', 1, 7.9000, 'EUR', '2026-12-27 04:54:45.931354+00', 'TEA-1', 0.0000, 7.9000, 0.5200, 7.000, 'S', '{"tax_class": "food"}', 0, 0, 0, 0, 0, 0, 0, 0, 0, NULL, NULL);
INSERT INTO orders.order_keys VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', 'P-100001', '''erika'' ''example'''),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002', '''erika'' ''example'''),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 'P-100003', '''erika'' ''example'''),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 'P-100004', '''erika'' ''example'''),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 'P-100005', '''erika'' ''example'''),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'P-100006', '''erika'' ''example'''),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 'P-100007', '''erika'' ''example'''),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', 'P-100008', '''erika'' ''example'''),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', 'P-100009', '''erika'' ''example'''),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', 'P-100010', '''erika'' ''example'''),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', 'P-100011', '''erika'' ''example'''),
	('01a2b5da-19b9-7613-9b15-c9878e26732f', 'P-100012', '''erika'' ''example''');
INSERT INTO orders.order_notes VALUES
	('01a2b5d9-cd9b-7055-8b50-53cd5980d6cb', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'Ring twice', 'admin', '2026-12-27 04:54:39.768832+00');
INSERT INTO orders.order_refund_parts VALUES
	('01a2b5d9-ce42-73a6-b954-def37f1fe42f', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1.0800, 0.1700, 'EUR', 19.000, 'S'),
	('01a2b5d9-ce95-71d5-8959-d4af2e69f752', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1.0800, 0.1800, 'EUR', 19.000, 'S'),
	('01a2b5d9-ceac-70c9-86b1-9ba7f2823229', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1.0800, 0.1700, 'EUR', 19.000, 'S'),
	('01a2b5d9-cf25-7310-8793-bad29c8fb260', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1.0800, 0.1700, 'EUR', 19.000, 'S'),
	('01a2b5d9-d17f-769a-a350-2e0b54092bb8', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 0, 0.1300, 0.0200, 'EUR', 19.000, 'S'),
	('01a2b5d9-d17f-769a-a350-2e0b54092bb8', 1, NULL, 0, 0.3700, 0.0600, 'EUR', 19.000, 'S'),
	('01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', 0, '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 0, 0.0800, 0.0200, 'EUR', 19.000, 'S'),
	('01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', 1, NULL, 0, 0.2200, 0.0300, 'EUR', 19.000, 'S'),
	('01a2b5d9-e149-71bf-a012-b3c31a34f768', 0, '01a2b5d9-b833-76e1-b712-6039cda4ad35', 0, 7.9000, 0.5200, 'EUR', 7.000, 'S'),
	('01a2b5d9-e149-71bf-a012-b3c31a34f768', 1, NULL, 0, 4.9000, 0.3200, 'EUR', 7.000, 'S');
INSERT INTO orders.order_refunds VALUES
	('01a2b5d9-ce42-73a6-b954-def37f1fe42f', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'items', 'succeeded', 1.0800, 0.1700, 'EUR', 'Sold out', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, '2026-12-27 04:54:39.933511+00', '2026-12-27 04:54:39.996065+00', NULL),
	('01a2b5d9-ce95-71d5-8959-d4af2e69f752', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'items', 'succeeded', 1.0800, 0.1800, 'EUR', 'Damaged', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, '2026-12-27 04:54:40.020351+00', '2026-12-27 04:54:40.049331+00', NULL),
	('01a2b5d9-ceac-70c9-86b1-9ba7f2823229', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'items', 'succeeded', 1.0800, 0.1700, 'EUR', NULL, NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, '2026-12-27 04:54:40.042028+00', '2026-12-27 04:54:40.090981+00', NULL),
	('01a2b5d9-cf25-7310-8793-bad29c8fb260', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'items', 'succeeded', 1.0800, 0.1700, 'EUR', 'Return P-100002-R1', '01a2b5d9-cec3-713c-84a8-19ab466ff511', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, '2026-12-27 04:54:40.160376+00', '2026-12-27 04:54:40.203013+00', NULL),
	('01a2b5d9-d17f-769a-a350-2e0b54092bb8', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'amount', 'succeeded', 0.5000, 0.0800, 'EUR', 'Goodwill', NULL, NULL, NULL, '2026-12-27 04:54:40.764806+00', '2026-12-27 04:54:40.783442+00', NULL),
	('01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'amount', 'failed', 0.3000, 0.0500, 'EUR', 'In cash', NULL, NULL, 'manual refund reverted: no money was returned', '2026-12-27 04:54:40.783311+00', '2026-12-27 04:54:40.783311+00', '2026-12-27 04:54:41.627632+00'),
	('01a2b5d9-e149-71bf-a012-b3c31a34f768', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'amount', 'succeeded', 12.8000, 0.8400, 'EUR', 'order_cancelled', NULL, NULL, NULL, '2026-12-27 04:54:44.807591+00', '2026-12-27 04:54:44.818576+00', NULL);
INSERT INTO orders.orders VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 'd90e9c31-5c3b-4dea-af86-2824ef534365', 'EUR', 1.0800, 5.9000, 0.0000, 6.9800, 'DELIVERED', 6, '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'bank_transfer', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:38.948403+00', '2026-12-27 04:54:39.42633+00', '2026-12-27 04:54:39.404666+00', '2026-12-27 04:54:39.42633+00', NULL, 1.1100, NULL, NULL, 1.0800, '{"discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "0.30", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.12", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "5.87", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.11", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}}', 'DE', NULL, true, 0, NULL, NULL, NULL),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '13126f0b-d8c1-4b93-b41e-f72f124a42b8', 'EUR', 6.4800, 5.9000, 0.0000, 12.3800, 'DELIVERED', 26, '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'pm_card_visa', '{"city": "Example", "line1": "3 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:39.484808+00', '2026-12-27 04:54:40.255999+00', '2026-12-27 04:54:39.953084+00', '2026-12-27 04:54:39.976777+00', NULL, 1.9800, NULL, NULL, 6.4800, '{"discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "1.80", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.72", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "10.40", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.98", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}}', 'DE', NULL, true, 7, '[{"key": "note", "value": "Happy birthday"}]', '[{"key": "erp.id", "value": "SO-1"}]', NULL),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-a9c9-7648-8754-5e502c4c5130', '51ae0725-f8b5-4a68-bd9d-0476170f369f', 'EUR', 39.8000, 9.0000, 2.4400, 51.2400, 'CONFIRMED', 4, '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "region_code": "NY", "country_code": "US"}', NULL, NULL, NULL, '2026-12-27 04:54:43.357647+00', '2026-12-27 04:54:43.478169+00', NULL, NULL, NULL, 0.0000, NULL, NULL, 39.8000, '{"tax_lines": [{"net": {"amount": "48.80", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "amount": {"amount": "2.44", "currency": "EUR"}}], "shipping_parts": [{"tax": {"amount": "0.45", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "9.45", "currency": "EUR"}}]}', 'US', 'NY', false, 0, NULL, NULL, NULL),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-a7ba-72ac-815a-578823752a64', '3c56e5c4-fb33-487e-8cdc-2481394d48d6', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'SHIPPED', 6, '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:43.75649+00', '2026-12-27 04:54:44.718678+00', '2026-12-27 04:54:44.718678+00', NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, true, 0, NULL, NULL, NULL),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', '003d97cd-aeb3-4c68-a18d-dd18d5608f30', 'EUR', 48.0000, 4.9000, 0.0000, 52.9000, 'COMPENSATED', 4, '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', 'OUT_OF_STOCK', 'Teapot: not enough in stock. Change your cart and try again.', NULL, '2026-12-27 04:54:45.044419+00', '2026-12-27 04:54:45.109521+00', NULL, NULL, NULL, 8.4500, NULL, NULL, 48.0000, '{"tax_lines": [{"net": {"amount": "44.45", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "8.45", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.78", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'ff720411-a36a-4fc7-a170-5362f6b0b6cb', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'INVENTORY_RESERVED', 3, '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:45.931354+00', '2026-12-27 04:54:46.969566+00', NULL, NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'd9917c24-8d3f-4ca5-a134-654ed91449e2', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLING', 15, '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-27 04:54:44.318056+00', '2026-12-27 04:54:58.613331+00', NULL, NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-a7ba-72ac-815a-578823752a64', '8f783ce7-aa44-4d98-809e-e0ec5b17c0ed', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLED', 7, '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-27 04:54:44.13992+00', '2026-12-27 04:54:44.89976+00', NULL, NULL, '2026-12-27 04:54:44.89976+00', 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 1, NULL, NULL, NULL),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'f328ad9f-7355-4bea-9fa9-066d1fd32ffd', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'DELIVERED', 7, '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:43.985282+00', '2026-12-27 04:54:44.765158+00', '2026-12-27 04:54:44.744999+00', '2026-12-27 04:54:44.765158+00', NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, true, 0, NULL, NULL, NULL),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', '277a7646-de8d-4066-86a8-3c6362e864e8', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'FAILED', 4, '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'pm_card_chargeDeclined', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', 'PAYMENT_DECLINED', 'Your card was declined. Please use another card or payment method.', NULL, '2026-12-27 04:54:45.746756+00', '2026-12-27 04:54:46.972498+00', NULL, NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-a7ba-72ac-815a-578823752a64', '6ee881cb-1a74-4ca8-b83f-14d499e088ad', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CANCELLING', 5, '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, 'Ordered by mistake', '2026-12-27 04:54:44.535449+00', '2026-12-27 04:54:59.024219+00', NULL, NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL),
	('01a2b5da-19b9-7613-9b15-c9878e26732f', '01a2b5d9-a7ba-72ac-815a-578823752a64', 'db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb', 'EUR', 7.9000, 4.9000, 0.0000, 12.8000, 'CART_VALIDATED', 2, '01a2b5da-19b9-7613-9b15-c98807f01ffd', 'pm_card_visa', '{"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}', NULL, NULL, NULL, '2026-12-27 04:54:59.27456+00', '2026-12-27 04:54:59.274926+00', NULL, NULL, NULL, 0.8400, NULL, NULL, 7.9000, '{"tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "tax_included": true, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}]}', 'DE', NULL, false, 0, NULL, NULL, NULL);
INSERT INTO orders.parcels VALUES
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '{"number": "EX1", "carrier": "Example Post"}'),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '{"number": "EX1", "carrier": "Example Post"}');
INSERT INTO orders.return_items VALUES
	('01a2b5d9-cec3-713c-84a8-19ab466ff511', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 1, 1),
	('01a2b5d9-cf3d-7717-ac09-780922c7ad5e', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 0, 0),
	('01a2b5d9-cf67-735a-b797-f39acfff39ed', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 1, 0, 0),
	('01a2b5d9-cf89-74a4-a568-19214724ee75', '01a2b5d9-b8a1-7359-b676-a1d073a40fb4', 2, 0, 0);
INSERT INTO orders.returns VALUES
	('01a2b5d9-cec3-713c-84a8-19ab466ff511', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002-R1', 'CLOSED', 'DAMAGED', NULL, NULL, NULL, '2026-12-27 04:54:40.058005+00', '2026-12-27 04:54:40.160376+00'),
	('01a2b5d9-cf3d-7717-ac09-780922c7ad5e', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002-R2', 'CLOSED', 'DAMAGED', NULL, NULL, NULL, '2026-12-27 04:54:40.179242+00', '2026-12-27 04:54:40.216123+00'),
	('01a2b5d9-cf67-735a-b797-f39acfff39ed', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002-R3', 'DECLINED', 'DAMAGED', NULL, 'Used', NULL, '2026-12-27 04:54:40.22423+00', '2026-12-27 04:54:40.244436+00'),
	('01a2b5d9-cf89-74a4-a568-19214724ee75', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'P-100002-R4', 'REQUESTED', 'WITHDRAWAL', NULL, NULL, '01a2b5d9-cf84-75bf-b612-0dfa7a0cea9b', '2026-12-27 04:54:40.255999+00', '2026-12-27 04:54:40.255999+00');
INSERT INTO orders.saga_states VALUES
	('01a2b5d9-ca65-773a-be97-0f4009efcb75', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'checkout', 'DELIVERED', NULL, '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '{"lines": [{"sku": "TIN-S", "name": "Tin - S", "discount": {"amount": "0.42", "currency": "EUR"}, "quantity": 1, "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "unit_price": {"amount": "1.50", "currency": "EUR"}}], "total": {"amount": "6.98", "currency": "EUR"}, "cart_id": "d90e9c31-5c3b-4dea-af86-2824ef534365", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.11", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "user_id": "01a2b5d9-aa70-70a6-9a2d-888b5aa34069", "order_id": "01a2b5d9-ca50-7765-9abb-e23461dcf1e5", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.17", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "1.08", "currency": "EUR"}, "discount": {"amount": "0.42", "currency": "EUR"}}], "total": {"amount": "6.98", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.11", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "subtotal": {"amount": "1.08", "currency": "EUR"}, "discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "0.30", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.12", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "5.87", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.11", "currency": "EUR"}}], "items_total": {"amount": "1.50", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.42", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}, "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "transfer_days": 7, "correlation_id": "01a2b5d9-ca50-7765-9abb-e23554fc3831", "payment_method": "bank_transfer", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:38.948403+00', '2026-12-27 04:54:39.42633+00', NULL),
	('01a2b5d9-cc7d-70b0-b648-cf5a38e6add1', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'checkout', 'DELIVERED', NULL, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '{"lines": [{"sku": "TIN-S", "name": "Tin - S", "discount": {"amount": "2.52", "currency": "EUR"}, "quantity": 6, "product_id": "01a2b5d9-b8a1-7359-b676-a1d073a40fb4", "unit_price": {"amount": "1.50", "currency": "EUR"}}], "total": {"amount": "12.38", "currency": "EUR"}, "cart_id": "13126f0b-d8c1-4b93-b41e-f72f124a42b8", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.98", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "user_id": "01a2b5d9-aa70-70a6-9a2d-888b5aa34069", "order_id": "01a2b5d9-cc70-7519-9a83-b62f52b9dc79", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "1.04", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "6.48", "currency": "EUR"}, "discount": {"amount": "2.52", "currency": "EUR"}}], "total": {"amount": "12.38", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "1.98", "currency": "EUR"}, "shipping_total": {"amount": "5.90", "currency": "EUR"}}, "subtotal": {"amount": "6.48", "currency": "EUR"}, "discounts": [{"id": "01a2b5d9-bc01-74b7-a0af-a4084f143217", "name": "Tins", "amount": {"amount": "1.80", "currency": "EUR"}, "target": "product", "percent": "20"}, {"id": "01a2b5d9-bc10-75dd-aad8-21186a4c36b9", "code": "WELCOME", "name": "Welcome", "amount": {"amount": "0.72", "currency": "EUR"}, "target": "order", "percent": "10"}], "tax_lines": [{"net": {"amount": "10.40", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "amount": {"amount": "1.98", "currency": "EUR"}}], "items_total": {"amount": "9.00", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "2.52", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.94", "currency": "EUR"}, "rate": {"percent": "19", "category": "standard"}, "gross": {"amount": "5.90", "currency": "EUR"}}], "shipping_method": {"id": "01a2b5d9-bba6-7005-9c2a-bf793e5761b8", "name": "Express", "max_days": 1}, "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-cc70-7519-9a83-b6307f32ea9f", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "3 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:39.484808+00', '2026-12-27 04:54:39.976777+00', NULL),
	('01a2b5d9-db9e-7752-b992-831f7e382e41', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'checkout', 'CONFIRMED', NULL, '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 2, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}, {"sku": "POT-1", "name": "Teapot", "quantity": 1, "product_id": "01a2b5d9-b879-7275-b473-ebf13beafa75", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "cart_id": "51ae0725-f8b5-4a68-bd9d-0476170f369f", "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "user_id": "01a2b5d9-a9c9-7648-8754-5e502c4c5130", "order_id": "01a2b5d9-db97-75c9-b538-8b4bb5e33f25", "tax_rate": {"included": false, "thousandths": 5000}, "breakdown": {"lines": [{"tax": {"amount": "0.79", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "16.59", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}, {"tax": {"amount": "1.20", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "25.20", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "subtotal": {"amount": "39.80", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "48.80", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "amount": {"amount": "2.44", "currency": "EUR"}}], "items_total": {"amount": "39.80", "currency": "EUR"}, "tax_included": false, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.45", "currency": "EUR"}, "rate": {"percent": "5", "category": "standard"}, "gross": {"amount": "9.45", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-db97-75c9-b538-8b4c674c74a4", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "region_code": "NY", "country_code": "US"}}', '{}', 0, '2026-12-27 04:54:43.357647+00', '2026-12-27 04:54:43.478169+00', NULL),
	('01a2b5d9-dd2d-75c5-81ef-621c3c0246a5', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'checkout', 'SHIPPED', NULL, '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "3c56e5c4-fb33-487e-8cdc-2481394d48d6", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-dd1f-738b-8b38-c8be34d38446", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:43.75649+00', '2026-12-27 04:54:44.718678+00', NULL),
	('01a2b5d9-df5e-7701-b604-e9be3b143b21', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'checkout', 'STUCK', 'CANCELLATION', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "d9917c24-8d3f-4ca5-a134-654ed91449e2", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-df54-739b-a3a7-a93f8bf3d05e", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-df54-739b-a3a7-a940aa14da3d", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{REFUND,RELEASE}', 10, '2026-12-27 04:54:44.318056+00', '2026-12-27 04:54:58.613331+00', NULL),
	('01a2b5d9-de11-7541-bf2a-9dc4957e4a6b', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'checkout', 'DELIVERED', NULL, '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "f328ad9f-7355-4bea-9fa9-066d1fd32ffd", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de00-76b9-8fb3-d7280a4cae50", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-de00-76b9-8fb3-d729dee1a38d", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:43.985282+00', '2026-12-27 04:54:44.765158+00', NULL),
	('01a2b5d9-dead-77aa-86ac-7261fa0fab3c', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'checkout', 'CANCELLED', NULL, '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "8f783ce7-aa44-4d98-809e-e0ec5b17c0ed", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-de9f-73aa-9e5b-0b73b99a652f", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-de9f-73aa-9e5b-0b7488136e82", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:44.13992+00', '2026-12-27 04:54:44.89976+00', NULL),
	('01a2b5d9-e4f3-778e-9e48-ec6655a3ee8b', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'checkout', 'FAILED', 'FAILURE', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "277a7646-de8d-4066-86a8-3c6362e864e8", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e4ee-762a-9673-3f9a6c727068", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e4ee-762a-9673-3f9b52e7c49c", "payment_method": "pm_card_chargeDeclined", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{RELEASE,REOPEN}', 1, '2026-12-27 04:54:45.746756+00', '2026-12-27 04:54:46.972498+00', '2026-12-27 04:59:46.972498+00'),
	('01a2b5d9-e038-76ba-aead-356a96727f24', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'checkout', 'CANCELLING', 'CANCELLATION', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "6ee881cb-1a74-4ca8-b83f-14d499e088ad", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-e02e-72e7-b3d1-1784d5311d70", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e02e-72e7-b3d1-1785199f2248", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{REFUND,RELEASE}', 1, '2026-12-27 04:54:44.535449+00', '2026-12-27 04:54:59.024219+00', '2026-12-27 04:59:59.024219+00'),
	('01a2b5d9-e235-7242-97bc-cf5131d701ef', '01a2b5d9-e227-71a1-ae83-8af98feee61b', 'checkout', 'COMPENSATED', NULL, '01a2b5d9-e227-71a1-ae83-8af87e11d574', '{"lines": [{"sku": "POT-1", "name": "Teapot", "quantity": 2, "product_id": "01a2b5d9-b879-7275-b473-ebf13beafa75", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "52.90", "currency": "EUR"}, "cart_id": "003d97cd-aeb3-4c68-a18d-dd18d5608f30", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "8.45", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c", "order_id": "01a2b5d9-e227-71a1-ae83-8af87e11d574", "tax_rate": {"included": true, "thousandths": 19000}, "correlation_id": "01a2b5d9-e227-71a1-ae83-8af98feee61b", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:45.044419+00', '2026-12-27 04:54:45.109521+00', NULL),
	('01a2b5d9-e5ab-7131-a34f-67da39ba2d77', '01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc', 'checkout', 'INVENTORY_RESERVED', NULL, '01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "ff720411-a36a-4fc7-a170-5362f6b0b6cb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5d9-e5a5-7704-82e8-d051c9ce50a0", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5d9-e5a5-7704-82e8-d0521dcbf6fc", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:45.931354+00', '2026-12-27 04:54:46.969566+00', '2026-12-27 05:24:46.969566+00'),
	('01a2b5da-19cb-7540-9c42-52c3808321bb', '01a2b5da-19b9-7613-9b15-c98807f01ffd', 'checkout', 'CART_VALIDATED', NULL, '01a2b5da-19b9-7613-9b15-c9878e26732f', '{"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2b5d9-b833-76e1-b712-6039cda4ad35", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "db4cb5d4-80ba-44f4-8afe-1f3a7f6580cb", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2b5d9-a7ba-72ac-815a-578823752a64", "order_id": "01a2b5da-19b9-7613-9b15-c9878e26732f", "tax_rate": {"included": true, "thousandths": 19000}, "breakdown": {"lines": [{"tax": {"amount": "0.52", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "7.90", "currency": "EUR"}, "discount": {"amount": "0.00", "currency": "EUR"}, "tax_class": "food"}], "total": {"amount": "12.80", "currency": "EUR"}, "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "0.84", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "subtotal": {"amount": "7.90", "currency": "EUR"}, "tax_lines": [{"net": {"amount": "11.96", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "amount": {"amount": "0.84", "currency": "EUR"}}], "items_total": {"amount": "7.90", "currency": "EUR"}, "tax_included": true, "discount_total": {"amount": "0.00", "currency": "EUR"}, "shipping_parts": [{"tax": {"amount": "0.32", "currency": "EUR"}, "rate": {"percent": "7", "category": "standard"}, "gross": {"amount": "4.90", "currency": "EUR"}}], "shipping_discount": {"amount": "0.00", "currency": "EUR"}}, "correlation_id": "01a2b5da-19b9-7613-9b15-c98807f01ffd", "payment_method": "pm_card_visa", "shipping_address": {"city": "Example", "line1": "1 Example Street", "full_name": "Erika Example", "postal_code": "12345", "country_code": "DE"}}', '{}', 0, '2026-12-27 04:54:59.27456+00', '2026-12-27 04:54:59.274926+00', '2026-12-27 05:09:59.274926+00');
INSERT INTO orders.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-27 04:54:22.490789+00', 291),
	(2, 'orders', '2a02ff5cbb2d3ddcd2aac096b5c08a4063a901618ac6451e5b808d5803f26521', '2026-12-27 04:54:22.806707+00', 184),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-27 04:54:23.010499+00', 23),
	(4, 'timeline_order', '6115d5f0ed2d60584933c1d8ba771f1ffa922d3662454310ffc7afe2f6e225f9', '2026-12-27 04:54:23.038798+00', 19),
	(5, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-27 04:54:23.074903+00', 20),
	(6, 'search', '970ade7d3028362593a1a3fed13f2aa3903738e42128ffa7cf0a23de94dd79c4', '2026-12-27 04:54:23.118584+00', 3),
	(7, 'hot_rows', '659052e615cb4f63d9dc7b995a854dc84544700f00e295f7cf40d6f2944bc963', '2026-12-27 04:54:23.130737+00', 10),
	(8, 'undone', 'd138b09b8b3e8d48f4f0073b5d0ee02b58dc20e5d5d804ea7d52610d6e805c77', '2026-12-27 04:54:23.20289+00', 2),
	(9, 'acts_of_sagas', 'e80d2c2e3e70db6a49b7824d4b401e4786dbb39be4b898ab727ecbb6b1195401', '2026-12-27 04:54:23.227926+00', 5),
	(10, 'acts_on_orders', '989bbad3c611bbc1bca771c7f8ecaf9b9eefaf673490f6084689994f00dde52a', '2026-12-27 04:54:23.254493+00', 9),
	(11, 'one_correlation', '769a1dd3d3087f274769b6ca27c501564bb738def07d08fe2524271648d613b8', '2026-12-27 04:54:23.263077+00', 5),
	(12, 'lists_of_states', '9e2c5c85ff654f541df16d3acd581a8fd3acde7378daf6a4604570377c59c290', '2026-12-27 04:54:23.278785+00', 3),
	(13, 'corrected_addresses', '9ba876539c3c0909947c1fa7b25e6db79a20d5ad6662bb1a8271cc2bd78aeb62', '2026-12-27 04:54:23.302287+00', 13),
	(14, 'tracking', 'd3ac680119bc5891299fdca05469d30a1476522f20812fbe44f2ebcf8164121d', '2026-12-27 04:54:23.322792+00', 8),
	(15, 'skus', '777e6f416e9cdbddcf4e7be0b2f92a12c4b5d5c01d785a49e58d19690cd80260', '2026-12-27 04:54:23.341406+00', 1),
	(16, 'included_tax', '4330a1646c8ffb8dfc419ed8ead0a7746c5f844706f329105cfd5e6115bb06e3', '2026-12-27 04:54:23.352321+00', 2),
	(17, 'mails', 'd1576f9030c7f29880441695c6aec570b23a208bcfa98310140722810797f75b', '2026-12-27 04:54:23.358703+00', 24),
	(18, 'order_keys', '12e44a8b307cc8abad20f2b50c0b5addff1746385e5645859de386b924d08c22', '2026-12-27 04:54:23.390916+00', 21),
	(19, 'keys_of_earlier_orders', 'fb566c13091292523840b05eb4b705c72cb848de278c9d5e141c32f468611e07', '2026-12-27 04:54:23.422665+00', 2),
	(20, 'billing_address', 'a39d791e7f9e46adf1e303ceb73489e1440a1aac90a66a61d87b43907a26c415', '2026-12-27 04:54:23.438895+00', 1),
	(21, 'terms_and_withdrawals', '0493ad4e46405dbabba24a7ee33ffad0bcfa93227f0a5165cc6e5b61badb830f', '2026-12-27 04:54:23.446724+00', 28),
	(22, 'price_breakdown', 'a9d9bfc6854d0ae523d0b8f872484f5db007d8c499a04c5dd9c1e3cd58128aae', '2026-12-27 04:54:23.482705+00', 2),
	(23, 'after_sale', '3cdd04053e9afbfd277a5d908642ddf80fc7a2f639351aec24c935bced10010a', '2026-12-27 04:54:23.490732+00', 51),
	(24, 'fulfillments', '1fd684b18ac486941f63e84b441c5e7b63c4078b12a209d9b8a67d662e0ac207', '2026-12-27 04:54:23.555176+00', 31),
	(25, 'returns', 'adfb57e807a4e0ba50c5096a2dfb8718b49babe44ef56d465ea6ae009fdb6115', '2026-12-27 04:54:23.59482+00', 39),
	(26, 'invoices', '88023596d03ca0ec2530460b7a105cda79a35142fdd51a05420b137522c04561', '2026-12-27 04:54:23.651175+00', 55),
	(27, 'metadata', '56e662661b29cd3ba2e4e4d911f83e4b0184ee31c154a521681c51d114771f99', '2026-12-27 04:54:23.714773+00', 3),
	(28, 'changes', '0bba46e30b402f90dbc20e9653889a9d73ffeb476966479ac671598814e9a95d', '2026-12-27 04:54:23.726753+00', 21);
INSERT INTO orders.timeline OVERRIDING SYSTEM VALUE VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e236a33a4be3', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:38.928481+00', 1),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca8c-7463-a9dd-4a2ce2b9153b', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:38.988467+00', 2),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-caa8-7462-ba3d-9ac1a7858549', 'StockReserved', 'products', NULL, '2026-12-27 04:54:39.016075+00', 3),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-cabf-7240-afbd-00ba1ac22b32', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:39.039321+00', 4),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-cb8b-731a-b1b1-a65cb95ff0b4', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:39.243317+00', 5),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-cb9f-7641-9b84-e582517d9ede', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:39.263092+00', 6),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-cc39-74df-a9e3-ba1fab39343d', 'OrderShipped', 'orders', NULL, '2026-12-27 04:54:39.417593+00', 7),
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-cc45-70d4-9dad-7d01ce649f57', 'OrderDelivered', 'orders', NULL, '2026-12-27 04:54:39.429086+00', 8),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6311283bc2d', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:39.472752+00', 9),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc87-73c5-ad6c-e8acf46ac855', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:39.495444+00', 10),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc9e-73bd-8c7d-55e8c8a3a498', 'StockReserved', 'products', NULL, '2026-12-27 04:54:39.518928+00', 11),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ccb7-768f-9937-4645023e4641', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:39.543888+00', 12),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ccd6-753a-accb-b19bf2d62bb4', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:39.574634+00', 13),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ccf1-71cf-bba5-4fc207e79195', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:39.601605+00', 14),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cd54-7312-b7a0-0640bab068af', 'AddressCorrected', 'orders', NULL, '2026-12-27 04:54:39.699175+00', 15),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cdc4-70e7-8321-7563ebf06919', 'ParcelShipped', 'orders', NULL, '2026-12-27 04:54:39.802127+00', 16),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cdf9-7778-90f1-e888c15324e3', 'ParcelCancelled', 'orders', NULL, '2026-12-27 04:54:39.850192+00', 17),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce26-7026-8d74-e20912eee9e5', 'ParcelShipped', 'orders', NULL, '2026-12-27 04:54:39.901023+00', 18),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce42-73a6-b954-def4b29465c2', 'ItemRefundRequested', 'orders', NULL, '2026-12-27 04:54:39.938651+00', 19),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce42-73a6-b954-def58674a214', 'RestockRequested', 'orders', NULL, '2026-12-27 04:54:39.938661+00', 20),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce55-7099-8e12-8f78b97c649b', 'ParcelShipped', 'orders', NULL, '2026-12-27 04:54:39.953084+00', 21),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce58-7249-8e70-fb368ee3176a', 'OrderShipped', 'orders', NULL, '2026-12-27 04:54:39.960899+00', 22),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce55-700e-83f5-6ce83e3afc32', 'StockRestocked', 'products', NULL, '2026-12-27 04:54:39.957064+00', 23),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce79-71d2-beda-cc0b8f4ea48d', 'OrderDelivered', 'orders', NULL, '2026-12-27 04:54:39.993255+00', 24),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce95-71d5-8959-d4b0fa0cd4b6', 'ItemRefundRequested', 'orders', NULL, '2026-12-27 04:54:40.021891+00', 25),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ce85-7038-9f57-2d3cc301ae1f', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.005369+00', 26),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ceac-70c9-86b1-9ba822365a2b', 'ItemRefundRequested', 'orders', NULL, '2026-12-27 04:54:40.044731+00', 27),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ceac-70c9-86b1-9ba9435679fc', 'RestockRequested', 'orders', NULL, '2026-12-27 04:54:40.044739+00', 28),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cec3-713c-84a8-19ac79a2a2db', 'ReturnRequested', 'orders', 'P-100002-R1', '2026-12-27 04:54:40.058005+00', 29),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cec0-74ed-983c-c836595cd3e7', 'StockRestocked', 'products', NULL, '2026-12-27 04:54:40.06423+00', 30),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-ceb2-722c-8894-7017793c6117', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.050429+00', 31),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cef4-7239-9dc2-a07fb6cd3ff2', 'ReturnApproved', 'orders', 'P-100002-R1', '2026-12-27 04:54:40.095047+00', 32),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cedc-7190-a709-a90eeca3b6b7', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.092804+00', 33),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cefd-734f-9699-7802e24d4b0a', 'ReturnReceived', 'orders', 'P-100002-R1', '2026-12-27 04:54:40.121672+00', 34),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf07-7701-9750-83e903fdafc7', 'RestockRequested', 'orders', NULL, '2026-12-27 04:54:40.13504+00', 35),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf25-7310-8793-bad11a672eff', 'ReturnRefunded', 'orders', 'P-100002-R1', '2026-12-27 04:54:40.160376+00', 36),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf25-7310-8793-bad31407f1c4', 'ItemRefundRequested', 'orders', NULL, '2026-12-27 04:54:40.165268+00', 37),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf1e-7631-a5db-da43ad5ea763', 'StockRestocked', 'products', NULL, '2026-12-27 04:54:40.158401+00', 38),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf3d-7717-ac09-780a392ca124', 'ReturnRequested', 'orders', 'P-100002-R2', '2026-12-27 04:54:40.179242+00', 39),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf47-740c-a64f-861f8c5cabca', 'ReturnApproved', 'orders', 'P-100002-R2', '2026-12-27 04:54:40.196406+00', 40),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf5a-76ef-b02a-cfe8d33eaa09', 'ReturnClosed', 'orders', 'P-100002-R2', '2026-12-27 04:54:40.216123+00', 41),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf4b-757a-baee-3e2311988ec0', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.203559+00', 42),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf67-735a-b797-f39b6b0038ba', 'ReturnRequested', 'orders', 'P-100002-R3', '2026-12-27 04:54:40.22423+00', 43),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf76-7431-aa33-decb4e1df551', 'ReturnDeclined', 'orders', 'P-100002-R3', '2026-12-27 04:54:40.244436+00', 44),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cf89-74a4-a568-19226879f04b', 'ReturnRequested', 'orders', 'P-100002-R4', '2026-12-27 04:54:40.255999+00', 45),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-d193-718a-a21d-cacfea92db48', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.787018+00', 46),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-d19c-7251-a727-7dcb35d92c8f', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:40.796123+00', 47),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-d4de-72bc-bdfc-ae722e8a245a', 'RefundReturned', 'payments', NULL, '2026-12-27 04:54:41.630735+00', 48),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4dede66714', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:43.351168+00', 49),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dbae-7067-a9d2-d391f2d0b4f7', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:43.374683+00', 50),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dbc9-759a-bfd4-6ec4975e7f28', 'StockReserved', 'products', NULL, '2026-12-27 04:54:43.401821+00', 51),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dbe5-7563-97e8-b802c5432e34', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:43.429316+00', 52),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dc08-7234-bf9e-119aee084907', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:43.464971+00', 53),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-dc1b-7573-bd15-758d31bb254c', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:43.483025+00', 54),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd20-7145-a68a-ca5e8e774e1f', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:43.744027+00', 55),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd39-7214-bc35-4899e01ab0c8', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:43.770001+00', 56),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd55-75eb-97a5-8a8a22db7b6f', 'StockReserved', 'products', NULL, '2026-12-27 04:54:43.797508+00', 57),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd65-77f5-b4ec-467899d7d78e', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:43.813429+00', 58),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd81-726c-a123-9350fd670327', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:43.841824+00', 59),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd9d-7179-a7d2-9a93c7ed6d0c', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:43.869048+00', 60),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d72a22702e6c', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:43.968673+00', 61),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de1f-7427-b324-74414bd41716', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:43.999283+00', 62),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de33-773c-99e5-dd94f3ea5f7c', 'StockReserved', 'products', NULL, '2026-12-27 04:54:44.019641+00', 63),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de4a-7301-8575-ecaf5eec9311', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:44.042702+00', 64),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de61-710e-bc65-dfd47dceac7d', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:44.065559+00', 65),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de6e-743a-ad2c-08dbf673dfbc', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:44.078166+00', 66),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b75c76f0e91', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:44.127469+00', 67),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-deb0-75f6-b34b-4cf6c51d4f69', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:44.144157+00', 68),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-debe-7552-960a-3b3686dd1011', 'StockReserved', 'products', NULL, '2026-12-27 04:54:44.158904+00', 69),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:44.167673+00', 70),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-ded8-77ff-925d-8e82fc230654', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:44.184236+00', 71),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-def5-73fb-8b2e-e72580dd99c2', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:44.213634+00', 72),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a941b53680ea', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:44.308385+00', 73),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df66-7740-b56b-f69220abaf85', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:44.326087+00', 74),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df73-76e1-8e22-3290b097dda3', 'StockReserved', 'products', NULL, '2026-12-27 04:54:44.339384+00', 75),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df80-7434-b42d-36f20d8626b6', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:44.352141+00', 76),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-dfa6-775d-9409-56872372abf1', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:44.39068+00', 77),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-dfbe-74be-8777-357c0fba2fdd', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:44.414949+00', 78),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-17869975358e', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:44.526676+00', 79),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e045-7730-aca1-273568dcf631', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:44.549596+00', 80),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e072-732e-88ef-ef23719b9b62', 'StockReserved', 'products', NULL, '2026-12-27 04:54:44.594966+00', 81),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e086-771e-9c92-daaba95d96cf', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:44.614047+00', 82),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e0ac-77fe-b056-10de9575e848', 'PaymentProcessed', 'payments', NULL, '2026-12-27 04:54:44.652511+00', 83),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e0b0-7410-84f2-f97d058c05e8', 'OrderConfirmed', 'orders', NULL, '2026-12-27 04:54:44.656409+00', 84),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-e0f8-7428-82f4-43589b81bd78', 'OrderShipped', 'orders', NULL, '2026-12-27 04:54:44.728985+00', 85),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-e10e-7549-84b8-aee1736d44de', 'OrderShipped', 'orders', NULL, '2026-12-27 04:54:44.750014+00', 86),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-e120-75d1-8bff-a97c8a750703', 'OrderDelivered', 'orders', NULL, '2026-12-27 04:54:44.768468+00', 87),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-e13d-7709-a7ca-becc3fdb10ca', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:44.797343+00', 88),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-e156-77a2-acd6-bff69e8b7450', 'PaymentRefunded', 'payments', NULL, '2026-12-27 04:54:44.822603+00', 89),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-e15f-73bc-9250-8006caf06f1a', 'ReleaseRequested', 'orders', NULL, '2026-12-27 04:54:44.831633+00', 90),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-e196-760e-b24d-3be9964bcfdf', 'StockReleased', 'products', NULL, '2026-12-27 04:54:44.886667+00', 91),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-e1a5-70e1-8b35-064220546893', 'OrderCancelled', 'orders', 'Ordered by mistake', '2026-12-27 04:54:44.901774+00', 92),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9c3deeae65', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:45.742273+00', 100),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4fa-77b4-a287-8d03acf4f762', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:45.754876+00', 101),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e503-77cf-97bf-6a3b6f33c1b7', 'StockReserved', 'products', NULL, '2026-12-27 04:54:45.763463+00', 102),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e510-721b-b539-158e5c1383e7', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:45.776605+00', 103),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e227-71a1-ae83-8afaf8531d8d', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:45.031234+00', 93),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e247-71ce-aa08-7fac86a7418d', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:45.063165+00', 94),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e24f-77ab-8d04-dd7a2310b308', 'StockReservationFailed', 'products', 'OUT_OF_STOCK', '2026-12-27 04:54:45.071634+00', 95),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e259-7788-824d-d38dc0498aca', 'OrderFailed', 'orders', 'OUT_OF_STOCK', '2026-12-27 04:54:45.081051+00', 96),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e259-7788-824d-d38e8ed07f7a', 'ReopenRequested', 'orders', NULL, '2026-12-27 04:54:45.081055+00', 97),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e267-72a5-80c5-db1445caa029', 'CartReopened', 'cart', NULL, '2026-12-27 04:54:45.095896+00', 98),
	('01a2b5d9-e227-71a1-ae83-8af87e11d574', '01a2b5d9-e279-76c1-b992-f3c5a7829b9d', 'OrderRolledBack', 'orders', NULL, '2026-12-27 04:54:45.113769+00', 99),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e5a5-7704-82e8-d0536a9d0a6a', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:45.925296+00', 104),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e5b8-7030-b334-9b6d33568721', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:45.944351+00', 105),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6', 'PaymentFailed', 'payments', 'PAYMENT_DECLINED', '2026-12-27 04:54:46.50025+00', 106),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e9c6-778f-bddb-9e94c39bb9aa', 'OrderFailed', 'orders', 'PAYMENT_DECLINED', '2026-12-27 04:54:46.982087+00', 107),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e9c6-778f-bddb-9e955d51f56a', 'ReleaseRequested', 'orders', NULL, '2026-12-27 04:54:46.98209+00', 108),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e7c8-7115-8129-8de07f6431f8', 'StockReserved', 'products', NULL, '2026-12-27 04:54:46.472304+00', 109),
	('01a2b5d9-e5a5-7704-82e8-d051c9ce50a0', '01a2b5d9-e9c4-75a2-af9c-20ca178cc6a3', 'PaymentRequested', 'orders', NULL, '2026-12-27 04:54:46.980794+00', 110),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-ebee-7331-8d6f-fccc78cf53e6', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:47.534746+00', 111),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-f344-7649-b361-15bba886c680', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:49.412208+00', 112),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-f736-724b-87a1-3d2ff9586e3e', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:50.422776+00', 113),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-fb3b-70d6-bb00-900e16a3a2d0', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:51.451735+00', 114),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-ff2b-7357-94f2-0d3b669024ca', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:52.459379+00', 115),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5da-0320-77ee-abc8-12b1d46f6c01', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:53.472782+00', 116),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5da-072c-706f-9ecc-84b0b2abe80b', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:54.508816+00', 117),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5da-0b2e-733c-892c-a31e9c6375e2', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:55.534724+00', 118),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5da-0f2f-7448-bcd1-f69eccc5c3d6', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:56.559994+00', 119),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5da-1332-73ee-9730-2d768d2f1169', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:57.586727+00', 120),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5da-18db-70bd-9459-acea344e7c0f', 'RefundRequested', 'orders', NULL, '2026-12-27 04:54:59.035311+00', 121),
	('01a2b5da-19b9-7613-9b15-c9878e26732f', '01a2b5da-19b9-7613-9b15-c9896e528343', 'CartCheckoutInitiated', 'cart', NULL, '2026-12-27 04:54:59.257287+00', 122),
	('01a2b5da-19b9-7613-9b15-c9878e26732f', '01a2b5da-19e8-7563-a5fa-a88a5d8b3308', 'OrderPlaced', 'orders', NULL, '2026-12-27 04:54:59.304526+00', 123);
INSERT INTO orders.withdrawals VALUES
	('01a2b5d9-cf84-75bf-b612-0dfa7a0cea9b', '2026-12-27 04:54:40.255999+00', 'Eve', 'P-100002', 'eve@example.com', false, '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 'c3cdf84ba3d87ef23c6a3995f561d9d3ede8f2520b60f38a9d872850c6e33755', '2026-12-27 04:54:40.280819+00', '01a2b5d9-cf89-74a4-a568-19214724ee75');
INSERT INTO payments.events VALUES
	('01a2b5d9-cb8b-731a-b1b1-a65cb95ff0b4', '2026-12-27 04:54:39.236297+00', 'PaymentProcessed', 'order', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23554fc3831', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-cb8b-731a-b1b1-a65cb95ff0b4","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","aggregate_version":1,"correlation_id":"01a2b5d9-ca50-7765-9abb-e23554fc3831","causation_id":"01a2b5d9-cabf-7240-afbd-00ba1ac22b32","version":"1","timestamp":"2026-12-27T04:54:39.243317082Z","source":"payments","payload":{"order_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","payment_id":"01a2b5d9-ca50-7765-9abb-e23461dcf1e5","amount":{"amount":"6.98","currency":"EUR"}}}', NULL),
	('01a2b5d9-ccd6-753a-accb-b19bf2d62bb4', '2026-12-27 04:54:39.571583+00', 'PaymentProcessed', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-ccd6-753a-accb-b19bf2d62bb4","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":1,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":"01a2b5d9-ccb7-768f-9937-4645023e4641","version":"1","timestamp":"2026-12-27T04:54:39.574634358Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"12.38","currency":"EUR"}}}', NULL),
	('01a2b5d9-ce85-7038-9f57-2d3cc301ae1f', '2026-12-27 04:54:39.996065+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-ce85-7038-9f57-2d3cc301ae1f","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":2,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.005369381Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"1.08","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-ceb2-722c-8894-7017793c6117', '2026-12-27 04:54:40.049331+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-ceb2-722c-8894-7017793c6117","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":3,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.050429053Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"1.08","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-cedc-7190-a709-a90eeca3b6b7', '2026-12-27 04:54:40.090981+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-cedc-7190-a709-a90eeca3b6b7","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":4,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.092804010Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"1.08","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-cf4b-757a-baee-3e2311988ec0', '2026-12-27 04:54:40.203013+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-cf4b-757a-baee-3e2311988ec0","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":5,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.203559912Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"1.08","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-d193-718a-a21d-cacfea92db48', '2026-12-27 04:54:40.783442+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-d193-718a-a21d-cacfea92db48","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":6,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.787018491Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"0.50","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-d19c-7251-a727-7dcb35d92c8f', '2026-12-27 04:54:40.783311+00', 'PaymentRefunded', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-d19c-7251-a727-7dcb35d92c8f","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":7,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:40.796123885Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"0.30","currency":"EUR"},"complete":false}}', NULL),
	('01a2b5d9-d4de-72bc-bdfc-ae722e8a245a', '2026-12-27 04:54:41.627632+00', 'RefundReturned', 'order', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', 'payments.events', 'payment.refund_returned', '{"event_id":"01a2b5d9-d4de-72bc-bdfc-ae722e8a245a","event_type":"RefundReturned","aggregate_type":"order","aggregate_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","aggregate_version":8,"correlation_id":"01a2b5d9-cc70-7519-9a83-b6307f32ea9f","causation_id":null,"version":"1","timestamp":"2026-12-27T04:54:41.630735849Z","source":"payments","payload":{"order_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","payment_id":"01a2b5d9-cc70-7519-9a83-b62f52b9dc79","amount":{"amount":"0.30","currency":"EUR"}}}', NULL),
	('01a2b5d9-dc08-7234-bf9e-119aee084907', '2026-12-27 04:54:43.46467+00', 'PaymentProcessed', 'order', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4c674c74a4', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-dc08-7234-bf9e-119aee084907","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","aggregate_version":1,"correlation_id":"01a2b5d9-db97-75c9-b538-8b4c674c74a4","causation_id":"01a2b5d9-dbe5-7563-97e8-b802c5432e34","version":"1","timestamp":"2026-12-27T04:54:43.464971266Z","source":"payments","payload":{"order_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","payment_id":"01a2b5d9-db97-75c9-b538-8b4bb5e33f25","amount":{"amount":"51.24","currency":"EUR"}}}', NULL),
	('01a2b5d9-dd81-726c-a123-9350fd670327', '2026-12-27 04:54:43.839097+00', 'PaymentProcessed', 'order', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8be34d38446', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-dd81-726c-a123-9350fd670327","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","aggregate_version":1,"correlation_id":"01a2b5d9-dd1f-738b-8b38-c8be34d38446","causation_id":"01a2b5d9-dd65-77f5-b4ec-467899d7d78e","version":"1","timestamp":"2026-12-27T04:54:43.841824434Z","source":"payments","payload":{"order_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","payment_id":"01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-de61-710e-bc65-dfd47dceac7d', '2026-12-27 04:54:44.065208+00', 'PaymentProcessed', 'order', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-de61-710e-bc65-dfd47dceac7d","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","aggregate_version":1,"correlation_id":"01a2b5d9-de00-76b9-8fb3-d729dee1a38d","causation_id":"01a2b5d9-de4a-7301-8575-ecaf5eec9311","version":"1","timestamp":"2026-12-27T04:54:44.065559589Z","source":"payments","payload":{"order_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","payment_id":"01a2b5d9-de00-76b9-8fb3-d7280a4cae50","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-ded8-77ff-925d-8e82fc230654', '2026-12-27 04:54:44.183765+00', 'PaymentProcessed', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-ded8-77ff-925d-8e82fc230654","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":1,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0","version":"1","timestamp":"2026-12-27T04:54:44.184236617Z","source":"payments","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","payment_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-dfa6-775d-9409-56872372abf1', '2026-12-27 04:54:44.390325+00', 'PaymentProcessed', 'order', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a940aa14da3d', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-dfa6-775d-9409-56872372abf1","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","aggregate_version":1,"correlation_id":"01a2b5d9-df54-739b-a3a7-a940aa14da3d","causation_id":"01a2b5d9-df80-7434-b42d-36f20d8626b6","version":"1","timestamp":"2026-12-27T04:54:44.390680215Z","source":"payments","payload":{"order_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","payment_id":"01a2b5d9-df54-739b-a3a7-a93f8bf3d05e","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e0ac-77fe-b056-10de9575e848', '2026-12-27 04:54:44.652143+00', 'PaymentProcessed', 'order', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1785199f2248', 'payments.events', 'payment.processed', '{"event_id":"01a2b5d9-e0ac-77fe-b056-10de9575e848","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","aggregate_version":1,"correlation_id":"01a2b5d9-e02e-72e7-b3d1-1785199f2248","causation_id":"01a2b5d9-e086-771e-9c92-daaba95d96cf","version":"1","timestamp":"2026-12-27T04:54:44.652511186Z","source":"payments","payload":{"order_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","payment_id":"01a2b5d9-e02e-72e7-b3d1-1784d5311d70","amount":{"amount":"12.80","currency":"EUR"}}}', NULL),
	('01a2b5d9-e156-77a2-acd6-bff69e8b7450', '2026-12-27 04:54:44.818576+00', 'PaymentRefunded', 'order', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', 'payments.events', 'payment.refunded', '{"event_id":"01a2b5d9-e156-77a2-acd6-bff69e8b7450","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","aggregate_version":2,"correlation_id":"01a2b5d9-de9f-73aa-9e5b-0b7488136e82","causation_id":"01a2b5d9-e13d-7709-a7ca-becc3fdb10ca","version":"1","timestamp":"2026-12-27T04:54:44.822603854Z","source":"payments","payload":{"order_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","payment_id":"01a2b5d9-de9f-73aa-9e5b-0b73b99a652f","amount":{"amount":"12.80","currency":"EUR"},"complete":true}}', NULL),
	('01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6', '2026-12-27 04:54:46.499375+00', 'PaymentFailed', 'order', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', 'payments.events', 'payment.failed', '{"event_id":"01a2b5d9-e7e4-7794-91a5-6c6b8bf229e6","event_type":"PaymentFailed","aggregate_type":"order","aggregate_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","aggregate_version":1,"correlation_id":"01a2b5d9-e4ee-762a-9673-3f9b52e7c49c","causation_id":"01a2b5d9-e510-721b-b539-158e5c1383e7","version":"1","timestamp":"2026-12-27T04:54:46.500250599Z","source":"payments","payload":{"order_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","payment_id":"01a2b5d9-e4ee-762a-9673-3f9a6c727068","code":"PAYMENT_DECLINED","reason":"Your card was declined. Please use another card or payment method."}}', NULL);
INSERT INTO payments.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, 'f2bc42cf-84f1-545c-87a4-17140d1e3672', 'payments', 'http:POST /admin/dlq/replay', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.498678260Z\"}", "status": 200, "body_hash": "7e087d8d8dc0c9f1048244175f5872d5db8505af49eccc6114f5c94ab2c67626"}', '2026-12-27 04:54:35.492854+00'),
	(2, '7139c09c-3017-5349-a0a0-0bdf79f9c820', 'payments', 'http:POST /admin/dlq/discard', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.517186523Z\"}", "status": 200, "body_hash": "2c6a176fe4bfc7f565c5601f3584060f3e1aeed64ad099f177c96834f691fdb3"}', '2026-12-27 04:54:35.516384+00'),
	(3, '050326e0-d1c9-5e0f-8265-da7d55a230c9', 'payments', 'http:POST /admin/outbox/{event_id}/retry', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bd07-738b-922f-7bf575ed68ed\"}", "status": 404, "body_hash": "8370d0e910315112c417106af918065c36319677bf4c9cee2509cac7b87f1f0f"}', '2026-12-27 04:54:35.528166+00'),
	(4, '39da7702-2958-5efe-bacc-d611ea088c1a', 'payments', 'http:POST /admin/outbox/{event_id}/discard', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bd0d-70f8-b654-6489b4bc0aff\"}", "status": 404, "body_hash": "bb0dc60926b1b623814c1fcd2d945e90c46eed5bcb012db62c200f25cae8ddbb"}', '2026-12-27 04:54:35.533888+00'),
	(5, '01a2b5d9-cabf-7240-afbd-00ba1ac22b32', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:39.058521+00'),
	(6, '54d65275-b247-58e4-a45a-0169c5eba75f', 'payments', 'http:POST /order-payments/{order_id}/mark-paid', '{"answer": "{\"id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"order_id\":\"01a2b5d9-ca50-7765-9abb-e23461dcf1e5\",\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"amount\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"payment_method\":\"bank_transfer\",\"provider\":\"manual\",\"status\":\"captured\",\"captured\":{\"amount\":\"6.98\",\"currency\":\"EUR\"},\"refunded\":{\"amount\":\"0.00\",\"currency\":\"EUR\"},\"correlation_id\":\"01a2b5d9-ca50-7765-9abb-e23554fc3831\",\"refunds\":[],\"order_number\":\"P-100001\",\"created_at\":\"2026-12-27T04:54:39.058521Z\",\"updated_at\":\"2026-12-27T04:54:39.236297Z\"}", "status": 200, "body_hash": "a57bb2c741508b77de7b01b0916942f915a207fc29e14604b876b705bff2ef31"}', '2026-12-27 04:54:39.236297+00'),
	(7, '01a2b5d9-ccb7-768f-9937-4645023e4641', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:39.549381+00'),
	(8, '01a2b5d9-ce42-73a6-b954-def4b29465c2', 'payments', 'ItemRefundRequested', '"applied"', '2026-12-27 04:54:39.962+00'),
	(9, '01a2b5d9-ce95-71d5-8959-d4b0fa0cd4b6', 'payments', 'ItemRefundRequested', '"applied"', '2026-12-27 04:54:40.033256+00'),
	(10, '01a2b5d9-ceac-70c9-86b1-9ba822365a2b', 'payments', 'ItemRefundRequested', '"applied"', '2026-12-27 04:54:40.059854+00'),
	(11, '01a2b5d9-cf25-7310-8793-bad31407f1c4', 'payments', 'ItemRefundRequested', '"applied"', '2026-12-27 04:54:40.183329+00'),
	(12, '039eb018-3f8e-5319-829b-7966615936a7', 'payments', 'http:POST /payments/{id}/refunds', '{"answer": "{\"id\":\"01a2b5d9-d17f-769a-a350-2e0b54092bb8\",\"payment_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"amount\":{\"amount\":\"0.50\",\"currency\":\"EUR\"},\"reason\":\"Goodwill\",\"status\":\"pending\",\"origin\":\"shop\",\"created_at\":\"2026-12-27T04:54:40.764806Z\",\"updated_at\":\"2026-12-27T04:54:40.764806Z\"}", "status": 201, "body_hash": "f0488d416f88ec735eaf7de62c2e66bb4e6536412ffd9cf7e4aaf902a209e3c2"}', '2026-12-27 04:54:40.764806+00'),
	(13, 'd5d68d26-67b1-56a0-9e12-c915155cb426', 'payments', 'http:POST /payments/{id}/refunds', '{"answer": "{\"id\":\"01a2b5d9-d19a-71fd-aa98-70f7d9aa894c\",\"payment_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"},\"reason\":\"In cash\",\"status\":\"succeeded\",\"returned_elsewhere\":true,\"origin\":\"shop\",\"created_at\":\"2026-12-27T04:54:40.783311Z\",\"updated_at\":\"2026-12-27T04:54:40.783311Z\"}", "status": 201, "body_hash": "20345a277045a7b445ab86935a9a2c650041a83a209c34b4ca470d81e3dd34e7"}', '2026-12-27 04:54:40.783311+00'),
	(14, 'b0f3e9ce-3326-5cec-9fca-b15d4d228efe', 'payments', 'http:POST /payments/{id}/refunds/{refund_id}/take-back', '{"answer": "{\"id\":\"01a2b5d9-d19a-71fd-aa98-70f7d9aa894c\",\"payment_id\":\"01a2b5d9-cc70-7519-9a83-b62f52b9dc79\",\"amount\":{\"amount\":\"0.30\",\"currency\":\"EUR\"},\"reason\":\"In cash\",\"status\":\"failed\",\"failure_reason\":\"manual refund reverted: no money was returned\",\"origin\":\"shop\",\"created_at\":\"2026-12-27T04:54:40.783311Z\",\"updated_at\":\"2026-12-27T04:54:41.627632Z\"}", "status": 200, "body_hash": "bfc358b973952e1ea67f2b1fb465ccef324176f762c37196aa119418348872c5"}', '2026-12-27 04:54:41.627632+00'),
	(15, 'ceb3484b-3e6a-5a7a-b1f3-fac47c53a824', 'payments', 'http:POST /payments/{id}/refunds/{refund_id}/resolve', '{"answer": "{\"error\":\"refund_not_stalled\",\"message\":\"this refund is not stalled: it has a result, or is still in progress\",\"code\":409,\"correlation_id\":\"01a2b5d9-d4e7-738e-a59e-9b51242f523f\"}", "status": 409, "body_hash": "8d7a9a39325319f53a21d01fbc883969bf65e461646f7001c59779b49ebd58bc"}', '2026-12-27 04:54:41.641906+00'),
	(16, '01a2b5d9-dbe5-7563-97e8-b802c5432e34', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:43.438632+00'),
	(17, '01a2b5d9-dd65-77f5-b4ec-467899d7d78e', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:43.824637+00'),
	(18, '01a2b5d9-de4a-7301-8575-ecaf5eec9311', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:44.049384+00'),
	(19, '01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:44.171436+00'),
	(20, '01a2b5d9-df80-7434-b42d-36f20d8626b6', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:44.374837+00'),
	(21, '01a2b5d9-e086-771e-9c92-daaba95d96cf', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:44.628115+00'),
	(22, '01a2b5d9-e13d-7709-a7ca-becc3fdb10ca', 'payments', 'RefundRequested', '"applied"', '2026-12-27 04:54:44.807591+00'),
	(23, '01a2b5d9-e510-721b-b539-158e5c1383e7', 'payments', 'PaymentRequested', '"applied"', '2026-12-27 04:54:46.446803+00');
INSERT INTO payments.operator_acts VALUES
	('01a2b5d9-cb90-7057-9b7c-6575558c6094', '2026-12-27 04:54:39.236297+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'payment.mark_paid', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', NULL, NULL, NULL, 'Statement 14', 'done', '01a2b5d9-ca50-7765-9abb-e23554fc3831'),
	('01a2b5d9-d180-76df-ae7d-8bf897e030ab', '2026-12-27 04:54:40.764806+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'payment.refund', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, 'Goodwill', 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-d1a3-7586-9bc3-cf463e1f5f03', '2026-12-27 04:54:40.783311+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'payment.refund', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, 'In cash', 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f'),
	('01a2b5d9-d4e1-722f-b522-27f7b240a9c1', '2026-12-27 04:54:41.627632+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'payment.take_back', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', NULL, NULL, NULL, 'Never paid out', 'done', '01a2b5d9-cc70-7519-9a83-b6307f32ea9f');
INSERT INTO payments.payments VALUES
	('01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-ca50-7765-9abb-e23461dcf1e5', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 6.9800, 'EUR', 'bank_transfer', 'manual', 'marked as paid', 'captured', 6.9800, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-ca50-7765-9abb-e23554fc3831', '01a2b5d9-cabf-7240-afbd-00ba1ac22b32', NULL, NULL, 0, '2026-12-27 04:54:39.736297+00', NULL, 1, '2026-12-27 04:54:39.058521+00', '2026-12-27 04:54:39.236297+00', NULL, '2027-01-03 04:54:39.035284+00', 'P-100001', NULL, NULL, NULL, 0),
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 12.3800, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 'partially_refunded', 12.3800, 4.8200, 4.8200, NULL, NULL, '01a2b5d9-cc70-7519-9a83-b6307f32ea9f', '01a2b5d9-ccb7-768f-9937-4645023e4641', NULL, NULL, 0, '2026-12-27 04:54:42.127632+00', NULL, 8, '2026-12-27 04:54:39.549381+00', '2026-12-27 04:54:41.627632+00', NULL, '2026-12-27 05:24:39.535698+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-a9c9-7648-8754-5e502c4c5130', 51.2400, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 'captured', 51.2400, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-db97-75c9-b538-8b4c674c74a4', '01a2b5d9-dbe5-7563-97e8-b802c5432e34', NULL, NULL, 0, '2026-12-27 04:54:43.96467+00', NULL, 1, '2026-12-27 04:54:43.438632+00', '2026-12-27 04:54:43.46467+00', NULL, '2026-12-27 05:24:43.427728+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-a7ba-72ac-815a-578823752a64', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-dd1f-738b-8b38-c8be34d38446', '01a2b5d9-dd65-77f5-b4ec-467899d7d78e', NULL, NULL, 0, '2026-12-27 04:54:44.339097+00', NULL, 1, '2026-12-27 04:54:43.824637+00', '2026-12-27 04:54:43.839097+00', NULL, '2026-12-27 05:24:43.812007+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-a7ba-72ac-815a-578823752a64', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-de00-76b9-8fb3-d729dee1a38d', '01a2b5d9-de4a-7301-8575-ecaf5eec9311', NULL, NULL, 0, '2026-12-27 04:54:44.565208+00', NULL, 1, '2026-12-27 04:54:44.049384+00', '2026-12-27 04:54:44.065208+00', NULL, '2026-12-27 05:24:44.04166+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-a7ba-72ac-815a-578823752a64', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-df54-739b-a3a7-a940aa14da3d', '01a2b5d9-df80-7434-b42d-36f20d8626b6', NULL, NULL, 0, '2026-12-27 04:54:44.890325+00', NULL, 1, '2026-12-27 04:54:44.374837+00', '2026-12-27 04:54:44.390325+00', NULL, '2026-12-27 05:24:44.351386+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-a7ba-72ac-815a-578823752a64', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-e02e-72e7-b3d1-1784d5311d70', 'captured', 12.8000, 0.0000, 0.0000, NULL, NULL, '01a2b5d9-e02e-72e7-b3d1-1785199f2248', '01a2b5d9-e086-771e-9c92-daaba95d96cf', NULL, NULL, 0, '2026-12-27 04:54:45.152143+00', NULL, 1, '2026-12-27 04:54:44.628115+00', '2026-12-27 04:54:44.652143+00', NULL, '2026-12-27 05:24:44.613054+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-a7ba-72ac-815a-578823752a64', 12.8000, 'EUR', 'pm_card_visa', 'test', 'test_01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 'refunded', 12.8000, 12.8000, 12.8000, NULL, NULL, '01a2b5d9-de9f-73aa-9e5b-0b7488136e82', '01a2b5d9-dec7-73a0-a5e2-9c51d5c260f0', '01a2b5d9-e13d-7709-a7ca-becc3fdb10ca', 'order_cancelled', 0, '2026-12-27 04:54:45.318576+00', NULL, 2, '2026-12-27 04:54:44.171436+00', '2026-12-27 04:54:44.818576+00', NULL, '2026-12-27 05:24:44.165439+00', NULL, NULL, NULL, NULL, 0),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 12.8000, 'EUR', 'pm_card_chargeDeclined', 'test', NULL, 'declined', 0.0000, 0.0000, 0.0000, 'PAYMENT_DECLINED', 'Your card was declined. Please use another card or payment method.', '01a2b5d9-e4ee-762a-9673-3f9b52e7c49c', '01a2b5d9-e510-721b-b539-158e5c1383e7', NULL, NULL, 0, '2026-12-27 04:54:46.999375+00', NULL, 1, '2026-12-27 04:54:46.446803+00', '2026-12-27 04:54:46.499375+00', NULL, '2026-12-27 05:24:45.769283+00', NULL, NULL, NULL, NULL, 0);
INSERT INTO payments.refunds VALUES
	('01a2b5d9-ce42-73a6-b954-def37f1fe42f', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, 'EUR', 'Sold out', 'succeeded', 'test_01a2b5d9-ce42-73a6-b954-def37f1fe42f', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:40.496065+00', NULL, '2026-12-27 04:54:39.962+00', '2026-12-27 04:54:39.996065+00', 'shop', 0),
	('01a2b5d9-ce95-71d5-8959-d4af2e69f752', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, 'EUR', 'Damaged', 'succeeded', 'test_01a2b5d9-ce95-71d5-8959-d4af2e69f752', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:40.549331+00', NULL, '2026-12-27 04:54:40.033256+00', '2026-12-27 04:54:40.049331+00', 'shop', 0),
	('01a2b5d9-ceac-70c9-86b1-9ba7f2823229', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, 'EUR', 'Refund of items', 'succeeded', 'test_01a2b5d9-ceac-70c9-86b1-9ba7f2823229', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:40.590981+00', NULL, '2026-12-27 04:54:40.059854+00', '2026-12-27 04:54:40.090981+00', 'shop', 0),
	('01a2b5d9-cf25-7310-8793-bad29c8fb260', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, 'EUR', 'Return P-100002-R1', 'succeeded', 'test_01a2b5d9-cf25-7310-8793-bad29c8fb260', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:40.703013+00', NULL, '2026-12-27 04:54:40.183329+00', '2026-12-27 04:54:40.203013+00', 'shop', 0),
	('01a2b5d9-d17f-769a-a350-2e0b54092bb8', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 0.5000, 'EUR', 'Goodwill', 'succeeded', 'test_01a2b5d9-d17f-769a-a350-2e0b54092bb8', NULL, '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:41.283442+00', NULL, '2026-12-27 04:54:40.764806+00', '2026-12-27 04:54:40.783442+00', 'shop', 0),
	('01a2b5d9-d19a-71fd-aa98-70f7d9aa894c', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 0.3000, 'EUR', 'In cash', 'failed', 'returned elsewhere', 'manual refund reverted: no money was returned', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, 0, '2026-12-27 04:54:42.127632+00', NULL, '2026-12-27 04:54:40.783311+00', '2026-12-27 04:54:41.627632+00', 'shop', 0),
	('01a2b5d9-e149-71bf-a012-b3c31a34f768', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 12.8000, 'EUR', 'order_cancelled', 'succeeded', 'test_01a2b5d9-e149-71bf-a012-b3c31a34f768', NULL, NULL, '01a2b5d9-e13d-7709-a7ca-becc3fdb10ca', 0, '2026-12-27 04:54:45.318576+00', NULL, '2026-12-27 04:54:44.807591+00', '2026-12-27 04:54:44.818576+00', 'shop', 0);
INSERT INTO payments.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-27 04:54:23.762977+00', 213),
	(2, 'payments', '20e9e63124e9b6745782ef535a36af65de47e40524c07335faa319ac6bf67e09', '2026-12-27 04:54:23.985066+00', 45),
	(3, 'test_provider', 'bf061d2176f03d7f3af5409e00933a89d8d5e398527de2bffe0b2638d88b9a39', '2026-12-27 04:54:24.038682+00', 24),
	(4, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-27 04:54:24.074793+00', 20),
	(5, 'traces', 'cd9608907c3dd9f8d39cd78d7b10b65052f3595a202c14cf07ad8b5c388dc789', '2026-12-27 04:54:24.102667+00', 17),
	(6, 'acts_of_sagas', '5abb02f552055a5476c8ae424b94754ab7044dafa60694feb8be7ae98021893e', '2026-12-27 04:54:24.130759+00', 6),
	(7, 'stripe', 'ceb1a83f09c0656b062ea5f1420709da6f0c03158426fb4a5ee38b0c7e9bbd06', '2026-12-27 04:54:24.150837+00', 10),
	(8, 'hot_rows', '04cb8e737a6de0647799fe4d964a3cc15edb39d3f82eac2ed8c75f81c78c8141', '2026-12-27 04:54:24.17069+00', 2),
	(9, 'taken_back', '8bc489dbcf097a9f26d37604b01708c7be0bcffc1516651190d2b227a3f2232a', '2026-12-27 04:54:24.214864+00', 4),
	(10, 'due', '21984b11fcf50351464d172b484550d9c8ce5b6ba8f7284c065bf6d6b10f35d8', '2026-12-27 04:54:24.246793+00', 1),
	(11, 'provider_activity', '7c6ddbdd1686c6d162245b373a38d468ec3d0560d3003b46ac10a9d0a03677bb', '2026-12-27 04:54:24.258775+00', 37),
	(12, 'hosted_and_manual', '2ce1a3491aeb0ba1cb66802b994cc7df33c66d1effda6c075f900ef65974391b', '2026-12-27 04:54:24.300013+00', 35);
INSERT INTO payments.shop_mode VALUES
	(true, false);
INSERT INTO payments.test_provider_charges VALUES
	('01a2b5d9-cc70-7519-9a83-b62f52b9dc79', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 12.3800, 'EUR', 'pm_card_visa', 'captured', 4.8200, 1, '2026-12-27 04:54:39.56376+00'),
	('01a2b5d9-db97-75c9-b538-8b4bb5e33f25', '01a2b5d9-db97-75c9-b538-8b4bb5e33f25', 51.2400, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-27 04:54:43.458801+00'),
	('01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', '01a2b5d9-dd1f-738b-8b38-c8bd5c2d2bb0', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-27 04:54:43.834935+00'),
	('01a2b5d9-de00-76b9-8fb3-d7280a4cae50', '01a2b5d9-de00-76b9-8fb3-d7280a4cae50', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-27 04:54:44.060555+00'),
	('01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', '01a2b5d9-df54-739b-a3a7-a93f8bf3d05e', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-27 04:54:44.388407+00'),
	('01a2b5d9-e02e-72e7-b3d1-1784d5311d70', '01a2b5d9-e02e-72e7-b3d1-1784d5311d70', 12.8000, 'EUR', 'pm_card_visa', 'captured', 0.0000, 1, '2026-12-27 04:54:44.647725+00'),
	('01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 12.8000, 'EUR', 'pm_card_visa', 'captured', 12.8000, 1, '2026-12-27 04:54:44.173294+00'),
	('01a2b5d9-e4ee-762a-9673-3f9a6c727068', '01a2b5d9-e4ee-762a-9673-3f9a6c727068', 12.8000, 'EUR', 'pm_card_chargeDeclined', 'declined', 0.0000, 1, '2026-12-27 04:54:46.47462+00');
INSERT INTO payments.test_provider_refunds VALUES
	('01a2b5d9-ce42-73a6-b954-def37f1fe42f', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, '2026-12-27 04:54:39.990569+00'),
	('01a2b5d9-ce95-71d5-8959-d4af2e69f752', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, '2026-12-27 04:54:40.048145+00'),
	('01a2b5d9-ceac-70c9-86b1-9ba7f2823229', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, '2026-12-27 04:54:40.087124+00'),
	('01a2b5d9-cf25-7310-8793-bad29c8fb260', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 1.0800, '2026-12-27 04:54:40.19842+00'),
	('01a2b5d9-d17f-769a-a350-2e0b54092bb8', '01a2b5d9-cc70-7519-9a83-b62f52b9dc79', 0.5000, '2026-12-27 04:54:40.778512+00'),
	('01a2b5d9-e149-71bf-a012-b3c31a34f768', '01a2b5d9-de9f-73aa-9e5b-0b73b99a652f', 12.8000, '2026-12-27 04:54:44.814439+00');
INSERT INTO users.api_keys VALUES
	('01a2b5d9-b805-7759-9fdc-bb663894afb0', 'Old', 'prost_sk_0a4c09df', '\xbfcaca3e7d1bcfd741ce078425255fcf4d968c3c7a1d102141089f73206bb2d9', '{ORDERS_READ}', NULL, '2026-12-27 04:54:34.244007+00', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', NULL, '2026-12-27 04:54:34.256205+00'),
	('01a2b5d9-b818-74ec-93a0-88de2e85015c', 'Warehouse', 'prost_sk_a437fa0b', '\x27b54a49227c6a75e6d9d18e467fa424518fbcdabc0979e53a47be0ed0968a76', '{CATALOGUE_READ,CATALOGUE_WRITE}', NULL, '2026-12-27 04:54:34.263137+00', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:34.577809+00', NULL);
INSERT INTO users.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '1edeb902-3907-5957-b1af-0f108c06f493', 'users', 'http:POST /register', '{"answer": "{\"id\":\"01a2b5d9-a7ba-72ac-815a-578823752a64\",\"email\":\"ada@example.com\",\"username\":\"ada\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:30.078593Z\",\"updated_at\":\"2026-12-27T04:54:30.078593Z\"}", "status": 201, "body_hash": "e4895a079aadbf1e261312db2d2287da58d73daa871857c6fd558b1272df2387"}', '2026-12-27 04:54:30.078593+00'),
	(2, 'aafca683-db2a-5d75-80d2-578bebebff7a', 'users', 'http:POST /register', '{"answer": "{\"id\":\"01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c\",\"email\":\"bob@example.com\",\"username\":\"bob\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:30.252066Z\",\"updated_at\":\"2026-12-27T04:54:30.252066Z\"}", "status": 201, "body_hash": "801cd1cc5bc76044dd754e7c8faac64a676d7f011bc9e0bb06c23213d5d92ccf"}', '2026-12-27 04:54:30.252066+00'),
	(3, '45d95d8a-dfdd-5846-a56d-a8e202791ef0', 'users', 'http:POST /guests', '{"answer": "{\"id\":\"01a2b5d9-a9c9-7648-8754-5e502c4c5130\",\"email\":\"guest@example.com\",\"username\":\"guest-01a2b5d9-a9c9-7648-8754-5e502c4c5130\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":true,\"created_at\":\"2026-12-27T04:54:30.601239Z\",\"updated_at\":\"2026-12-27T04:54:30.601239Z\"}", "status": 201, "body_hash": "56208fddfcd77d85cbcf8f01f5d39c4c5aaeec58e52a0101b74cd0bd41a1f43e"}', '2026-12-27 04:54:30.601239+00'),
	(4, '186a6f26-9c37-5215-8db9-d3dc18c056ed', 'users', 'http:POST /guests', '{"answer": "{\"id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"email\":\"eve@example.com\",\"username\":\"guest-01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":true,\"created_at\":\"2026-12-27T04:54:30.769921Z\",\"updated_at\":\"2026-12-27T04:54:30.769921Z\"}", "status": 201, "body_hash": "4535faacdf31de5d5dfb8cd523ef9ff7f6ace37ca3ac019569c66e649f1fa282"}', '2026-12-27 04:54:30.769921+00'),
	(5, 'ab3d7c42-b8ca-5e75-b784-05f6398eeb35', 'users', 'http:POST /keep-account', '{"answer": "{\"id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"email\":\"eve@example.com\",\"username\":\"evelyn\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:30.769921Z\",\"updated_at\":\"2026-12-27T04:54:30.991779Z\"}", "status": 200, "body_hash": "de97e7ecc7a7d8bec78a02fa8dc124ce4d0c3b85b7067e2043884f36d94b55a2"}', '2026-12-27 04:54:30.991779+00'),
	(6, 'b1175a78-cd00-57d3-a450-56329fca3aa7', 'users', 'http:POST /password', '{"answer": "null", "status": 204, "body_hash": "0366b9b3cc5b3ad0e0dc3ccb4a7ea153d49a8455c5f0408cc1e1006046917515"}', '2026-12-27 04:54:31.610882+00'),
	(7, 'b4a24502-280e-5764-9055-fe6ca65a81bb', 'users', 'http:POST /password/change', '{"answer": "{\"id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"email\":\"eve@example.com\",\"username\":\"evelyn\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:30.769921Z\",\"updated_at\":\"2026-12-27T04:54:32.138842Z\"}", "status": 200, "body_hash": "c8c75380bc3d629c4deed7917f2b72ea485cda47dd86a9a237d99303af4cc110"}', '2026-12-27 04:54:32.134524+00'),
	(8, 'dc1e18dd-a51c-54cd-b406-dc1a94c56fdb', 'users', 'http:PATCH /profile/{id}', '{"answer": "{\"id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"email\":\"eve@example.com\",\"username\":\"eve\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:30.769921Z\",\"updated_at\":\"2026-12-27T04:54:32.296620Z\"}", "status": 200, "body_hash": "914e9d6a888f0599997454c2c4c115b30e1386b454c3d31c4ca2a93fa62c1040"}', '2026-12-27 04:54:32.29662+00'),
	(9, 'd23fefcc-e20b-53e7-afe1-ed1f08985f71', 'users', 'http:PATCH /profile/{id}/metadata', '{"answer": "{\"user_id\":\"01a2b5d9-aa70-70a6-9a2d-888b5aa34069\",\"metadata\":[{\"key\":\"note\",\"value\":\"Happy birthday\"}]}", "status": 200, "body_hash": "0f86b42c1619aafa6f35f4b49fc2646a89595603b3179c9913d7c206577807bd"}', '2026-12-27 04:54:32.449252+00'),
	(10, '349a09f9-b947-5901-ba6c-4b22b42bb18b', 'users', 'http:POST /register', '{"answer": "{\"id\":\"01a2b5d9-b1ae-761c-a862-378871c6a7d8\",\"email\":\"former@example.com\",\"username\":\"former\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:32.623111Z\",\"updated_at\":\"2026-12-27T04:54:32.623111Z\"}", "status": 201, "body_hash": "76c0b5e8b87f1d4a2b2337a9778cfb7b5884cc20650416c4e001756a4c5d8ce3"}', '2026-12-27 04:54:32.623111+00'),
	(11, '44753917-af77-5d4d-a6ba-31e46c32fa34', 'users', 'http:POST /logout', '{"answer": "null", "status": 204, "body_hash": "d11fc3657aed1b99d011c9fb7ffd6b7a71bfaee86e157fce0d23ff06b9210dce"}', '2026-12-27 04:54:32.638898+00'),
	(12, 'fea5ebe8-0424-5c88-8f80-ed8cd62cc339', 'users', 'http:POST /profile/{id}/role', '{"answer": "{\"id\":\"01a2b5d9-b1ae-761c-a862-378871c6a7d8\",\"email\":\"former@example.com\",\"username\":\"former\",\"role\":\"admin\",\"email_verified\":false,\"is_guest\":false,\"created_at\":\"2026-12-27T04:54:32.623111Z\",\"updated_at\":\"2026-12-27T04:54:32.650866Z\"}", "status": 200, "body_hash": "a4d86fd4e44eff13ab5e2fc812e18badda89a7f77c68b0c410b72cfb3b73e894"}', '2026-12-27 04:54:32.645829+00'),
	(13, '111feaab-d6a2-534e-a220-989d0afad650', 'users', 'http:DELETE /profile/{id}', '{"answer": "null", "status": 204, "body_hash": "980df9aac439f8be4c2ee47916c40bb2ffb59008fa2edb36fe220616574131e0"}', '2026-12-27 04:54:32.65463+00'),
	(14, 'e8c6d84f-693a-5200-b9ef-0721eaec0877', 'users', 'http:POST /close-account', '{"answer": "{\"error\":\"validation_failed\",\"message\":\"password: incorrect password\",\"code\":422,\"fields\":[{\"field\":\"password\",\"code\":\"wrong\",\"message\":\"incorrect password\"}],\"correlation_id\":\"01a2b5d9-b27a-71dd-8ef5-6e5970afd341\"}", "status": 422, "body_hash": "3c0462e503bece3a57ecd7236737b3f69749ac961c86495d3cd07ceeb694da5d"}', '2026-12-27 04:54:33.00275+00'),
	(15, 'e665e3ad-f5f3-59e6-8e79-c280a23a767e', 'users', 'http:POST /staff/roles', '{"answer": "{\"id\":\"01a2b5d9-b332-739a-ab2e-80f4e7156086\",\"name\":\"Packer\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0}", "status": 201, "body_hash": "d81b96e0a1c08ae07ef343ee31c11c10b4dc6c2d1e4dff9ab967c6692bf8edc2"}', '2026-12-27 04:54:33.010345+00'),
	(16, '5a0f7b8e-f6f0-52ce-90b4-15780baf0d65', 'users', 'http:POST /staff/roles', '{"answer": "{\"id\":\"01a2b5d9-b33e-72f6-9ad6-3fa75229d361\",\"name\":\"Clerk\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0}", "status": 201, "body_hash": "db4d35c94d60293ba8299ddec59739bcc2c44566087ca84dd300ebe6b14c6917"}', '2026-12-27 04:54:33.022403+00'),
	(17, '470f1f0f-1883-5f7a-89ff-66b1fffaada4', 'users', 'http:POST /staff/roles', '{"answer": "{\"id\":\"01a2b5d9-b347-7767-a96e-5a29d28c5c0e\",\"name\":\"Unused\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0}", "status": 201, "body_hash": "f03070acb00dfaac9abe16a7a9ecac204c218649480f766b37a3735f73bf5d9e"}', '2026-12-27 04:54:33.031734+00'),
	(18, 'ef7d7a1a-168f-5e9b-b6e4-997b1a2d44dd', 'users', 'http:PATCH /staff/roles/{id}', '{"answer": "{\"id\":\"01a2b5d9-b332-739a-ab2e-80f4e7156086\",\"name\":\"Packer\",\"permissions\":[\"ORDERS_READ\",\"ORDERS_WRITE\"],\"member_count\":0}", "status": 200, "body_hash": "850e62aefeca3cacfb68efd30a5d3a074d65a196f8190ebc9cc1b79e84ed82ff"}', '2026-12-27 04:54:33.035515+00'),
	(19, '87e07d52-d10a-5c44-bb11-fd75460706a7', 'users', 'http:DELETE /staff/roles/{id}', '{"answer": "null", "status": 204, "body_hash": "dbbad6f8430ac3220744ffee80cbbab4a278c0b96b55077a68c8265116215f59"}', '2026-12-27 04:54:33.040207+00'),
	(20, '2546aa58-2640-5b0f-83d4-c67b822092e4', 'users', 'http:POST /staff/invitations', '{"answer": "{\"id\":\"01a2b5d9-b35b-738a-b68c-ff5fa71584fe\",\"email\":\"sam@example.com\",\"role\":{\"id\":\"01a2b5d9-b33e-72f6-9ad6-3fa75229d361\",\"name\":\"Clerk\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0},\"created_at\":\"2026-12-27T04:54:33.051622Z\",\"expires_at\":\"2027-01-03T04:54:33.051622Z\"}", "status": 201, "body_hash": "d12a72cfb60950afe173810ca359dbd5f5aca0a1b08ba2a640be7824d8a52172"}', '2026-12-27 04:54:33.051622+00'),
	(21, 'fb7b4d42-12c0-59d2-98d7-371cad1f7668', 'users', 'http:POST /staff/invitations', '{"answer": "{\"id\":\"01a2b5d9-b361-7059-ae30-05f76c2bed33\",\"email\":\"tom@example.com\",\"role\":{\"id\":\"01a2b5d9-b33e-72f6-9ad6-3fa75229d361\",\"name\":\"Clerk\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0},\"created_at\":\"2026-12-27T04:54:33.057512Z\",\"expires_at\":\"2027-01-03T04:54:33.057512Z\"}", "status": 201, "body_hash": "24f7fef0bcbdfc3c7ba4afaf404839d868eed34b6ee4e88f16f1e7e8d1b93dd2"}', '2026-12-27 04:54:33.057512+00'),
	(22, '4ccfc998-0f92-51c9-b2e4-dc77c65122ec', 'users', 'http:POST /staff/invitations', '{"answer": "{\"id\":\"01a2b5d9-b368-76c1-8ee2-e8810800bf96\",\"email\":\"una@example.com\",\"role\":{\"id\":\"01a2b5d9-b33e-72f6-9ad6-3fa75229d361\",\"name\":\"Clerk\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0},\"created_at\":\"2026-12-27T04:54:33.065Z\",\"expires_at\":\"2027-01-03T04:54:33.065Z\"}", "status": 201, "body_hash": "7bdff8d1a3ad55d0ee703fc0c630e9c98fe50dff1b935fb514f6f8a24f1c2b2d"}', '2026-12-27 04:54:33.065+00'),
	(23, '03788303-53e6-57f0-8400-885636624398', 'users', 'http:POST /staff/invitations', '{"answer": "{\"id\":\"01a2b5d9-b373-7130-b9a0-59185b1a6495\",\"email\":\"val@example.com\",\"role\":{\"id\":\"01a2b5d9-b33e-72f6-9ad6-3fa75229d361\",\"name\":\"Clerk\",\"permissions\":[\"ORDERS_READ\"],\"member_count\":0},\"created_at\":\"2026-12-27T04:54:33.075861Z\",\"expires_at\":\"2027-01-03T04:54:33.075861Z\"}", "status": 201, "body_hash": "9eb714ea7928952c7114889fe36403d371b620290db5d8a103d2a175c3c1196a"}', '2026-12-27 04:54:33.075861+00'),
	(24, '634d2676-32e5-5416-bd48-cf7c3ca7ea2d', 'users', 'http:POST /invitation/accept', '{"answer": "{\"id\":\"01a2b5d9-b470-70c6-b098-2a278bf7e89e\",\"email\":\"sam@example.com\",\"username\":\"sam\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"permissions\":[\"ORDERS_READ\"],\"created_at\":\"2026-12-27T04:54:33.318551Z\",\"updated_at\":\"2026-12-27T04:54:33.337087Z\"}", "status": 200, "body_hash": "3ae1d53577a8330253e47bcb36d23b754ece9933b893546a6ea726425673ff7f"}', '2026-12-27 04:54:33.318551+00'),
	(25, '1d358408-a797-50e6-b0e5-5e46eb1e7704', 'users', 'http:POST /invitation/accept', '{"answer": "{\"id\":\"01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d\",\"email\":\"tom@example.com\",\"username\":\"tom\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"permissions\":[\"ORDERS_READ\"],\"created_at\":\"2026-12-27T04:54:33.549804Z\",\"updated_at\":\"2026-12-27T04:54:33.552231Z\"}", "status": 200, "body_hash": "adf8b5861af0712d7c982d8eebaaa705c602160bd16b4eb9c2ce6c7cc26e97a4"}', '2026-12-27 04:54:33.549804+00'),
	(26, '2b299ac5-620a-5b73-aa67-fcbb3a50be80', 'users', 'http:DELETE /staff/invitations/{id}', '{"answer": "null", "status": 204, "body_hash": "89cb60c01c6189ad0777487fa46faa252bc6683e95599b1ca503b69eac50b8f3"}', '2026-12-27 04:54:33.558657+00'),
	(27, '9a815e2e-8677-5b80-b3f2-213d8e0a8b0c', 'users', 'http:POST /staff/members/{id}/role', '{"answer": "{\"id\":\"01a2b5d9-b470-70c6-b098-2a278bf7e89e\",\"email\":\"sam@example.com\",\"username\":\"sam\",\"role\":{\"id\":\"01a2b5d9-b332-739a-ab2e-80f4e7156086\",\"name\":\"Packer\",\"permissions\":[\"ORDERS_READ\",\"ORDERS_WRITE\"],\"member_count\":1},\"two_factor_enabled\":false}", "status": 200, "body_hash": "da7d2748faf012e158b910154c934b6329aa7cdc285f61fa4573998a732ab786"}', '2026-12-27 04:54:33.574361+00'),
	(28, '044bab6c-1ea6-555e-bcb7-9cae3d2158ea', 'users', 'http:DELETE /staff/members/{id}/totp', '{"answer": "null", "status": 204, "body_hash": "115f40195e059adefde3af8d49b2f210be1c866b2478ce9c579b37e18a1af7b4"}', '2026-12-27 04:54:33.596088+00'),
	(29, 'deb983b0-f242-59bd-b9b3-d964a2850d98', 'users', 'http:DELETE /staff/members/{id}', '{"answer": "null", "status": 204, "body_hash": "592dcdc1bb0d63f0b455a1cb145180e7498d1922bdbb8496aab99babf6bbf67d"}', '2026-12-27 04:54:33.603163+00'),
	(30, '331868f7-3c4a-5472-882c-541b0d1a7b7f', 'users', 'http:POST /totp/setup', '{"answer": "\"510fd111bf9c7e70a796e663067878d2\"", "status": 200, "body_hash": "d3c8d90d049d5be052ed273e81790ba90b8ff02b47eb0b11a0a1530500857457"}', '2026-12-27 04:54:33.918026+00'),
	(31, 'd8a10ad9-0e83-542b-879b-d30471e130ce', 'users', 'http:POST /totp/confirm', '{"answer": "[\"b0930d38f9177630e016bc24b92d7104\",{\"id\":\"01a2b5d9-b470-70c6-b098-2a278bf7e89e\",\"email\":\"sam@example.com\",\"username\":\"sam\",\"role\":\"user\",\"email_verified\":false,\"is_guest\":false,\"permissions\":[\"ORDERS_READ\",\"ORDERS_WRITE\"],\"two_factor_enabled\":true,\"created_at\":\"2026-12-27T04:54:33.318551Z\",\"updated_at\":\"2026-12-27T04:54:33.941798Z\"}]", "status": 200, "body_hash": "423347ce7538185ac8ba31c2664375bb272d3b447df6615d6a6a97502c38ee6d"}', '2026-12-27 04:54:33.930485+00'),
	(32, 'a41548e1-c709-55aa-9e4f-dbef741be657', 'users', 'http:POST /totp/recovery-codes', '{"answer": "\"57794e01caeb5d257ff54bd9c41e7631\"", "status": 200, "body_hash": "a808f6267fb3f25b5b05f9ac6b2e31a28370913dbb8290af9c35bb558cca8201"}', '2026-12-27 04:54:34.090805+00'),
	(33, '2bfddb91-f61d-527a-b481-d7e29e03bc5b', 'users', 'http:POST /totp/disable', '{"answer": "null", "status": 204, "body_hash": "52749d8d08024ca2ac6996fc37c5125c33ebe67784bf257d9cb594e1c6bb57aa"}', '2026-12-27 04:54:34.236861+00'),
	(34, '98ece913-0063-5970-ab87-8030e01af439', 'users', 'http:POST /api-keys', '{"answer": "[{\"id\":\"01a2b5d9-b805-7759-9fdc-bb663894afb0\",\"name\":\"Old\",\"prefix\":\"prost_sk_0a4c09df\",\"permissions\":[\"ORDERS_READ\"],\"expires_at\":null,\"created_at\":\"2026-12-27T04:54:34.244007Z\",\"created_by\":\"admin\",\"last_used_at\":null,\"revoked_at\":null},\"ab07d560b1497aa6dec0fcea9391a2c85f0a1f20f0b9d573d6e87429bb8bf71c\"]", "status": 201, "body_hash": "629d66e8e02a33e301c2ab9b50944916736d219ceb67801e5936c95a022d43d0"}', '2026-12-27 04:54:34.244007+00'),
	(35, '098a2266-be5a-505d-baa3-31bdb69af767', 'users', 'http:POST /api-keys/{id}/revoke', '{"answer": "{\"id\":\"01a2b5d9-b805-7759-9fdc-bb663894afb0\",\"name\":\"Old\",\"prefix\":\"prost_sk_0a4c09df\",\"permissions\":[\"ORDERS_READ\"],\"expires_at\":null,\"created_at\":\"2026-12-27T04:54:34.244007Z\",\"created_by\":\"admin\",\"last_used_at\":null,\"revoked_at\":\"2026-12-27T04:54:34.256205Z\"}", "status": 200, "body_hash": "90d259b41e061fff50021c028395a75983ce22db9e114c4da9b09ccf27b4f2ac"}', '2026-12-27 04:54:34.255158+00'),
	(36, '0be9e6fc-2703-539b-872a-f19253d4a7f7', 'users', 'http:POST /api-keys', '{"answer": "[{\"id\":\"01a2b5d9-b818-74ec-93a0-88de2e85015c\",\"name\":\"Warehouse\",\"prefix\":\"prost_sk_a437fa0b\",\"permissions\":[\"CATALOGUE_READ\",\"CATALOGUE_WRITE\"],\"expires_at\":null,\"created_at\":\"2026-12-27T04:54:34.263137Z\",\"created_by\":\"admin\",\"last_used_at\":null,\"revoked_at\":null},\"336c1126c6f097c55688a85123bff1fbd1d2ebca6a582202b5f2cf9b826d2672\"]", "status": 201, "body_hash": "bdddde0bc09f090701d6becb03286bb3b781aaca130930cf937babbf16c7e226"}', '2026-12-27 04:54:34.263137+00'),
	(37, '281cd263-def3-58ff-9c0d-d87536a5b141', 'users', 'http:POST /admin/dlq/replay', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.401420674Z\"}", "status": 200, "body_hash": "4d8e194ed3b821b4bdf724a00e5602db3e4fe0047db710ab0832f7232d44ae7b"}', '2026-12-27 04:54:35.400808+00'),
	(38, '600f0dcd-5cce-5c2d-8286-600158d5b927', 'users', 'http:POST /admin/dlq/discard', '{"answer": "{\"dry_run\":false,\"items\":[],\"missing\":[],\"more\":false,\"until\":\"2026-12-27T04:54:35.407203929Z\"}", "status": 200, "body_hash": "e0fccda0ffc60d9714029a77be893a6f644315c08cc6f567a6d395dd15821cd6"}', '2026-12-27 04:54:35.406557+00'),
	(39, '487b1d92-04a6-5341-8b61-feaa66e59578', 'users', 'http:POST /admin/outbox/{event_id}/retry', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bc93-71ce-8db3-853d979ce014\"}", "status": 404, "body_hash": "8f7ad7714d42005ef3f8683657f88767fad94219b02f4b78dbc1096ce18c3309"}', '2026-12-27 04:54:35.411199+00'),
	(40, '9e0fb14f-c923-5fc2-8c6d-b1df536ec672', 'users', 'http:POST /admin/outbox/{event_id}/discard', '{"answer": "{\"error\":\"event_not_found\",\"message\":\"the event is not in the outbox: it was already published or does not exist\",\"code\":404,\"correlation_id\":\"01a2b5d9-bca5-7063-8072-5c920e54fc95\"}", "status": 404, "body_hash": "0b127e0f6ad71bea038dfd10d36dbc09ca0442fc3cac32d29ff2db115042ba98"}', '2026-12-27 04:54:35.429855+00');
INSERT INTO users.login_failures VALUES
	('\x240bce6579417ad38a7885021ad907d0c2eebbca2e8a9e02db47e2313ae56d14', '127.0.0.1', '{"2026-12-27 04:54:33.006926+00"}', '2026-12-27 04:54:33.006926+00');
INSERT INTO users.operator_acts VALUES
	('01a2b5d9-b10b-779a-95e2-566bbdd361e2', '2026-12-27 04:54:32.449252+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'user.update', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-b1c6-7276-ba21-55a6f3a69b3c', '2026-12-27 04:54:32.645829+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'user.set_role', '01a2b5d9-b1ae-761c-a862-378871c6a7d8', NULL, NULL, NULL, 'from user to admin', 'done', NULL),
	('01a2b5d9-b1cf-758c-8e67-486b398d3f44', '2026-12-27 04:54:32.65463+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'user.close', '01a2b5d9-b1ae-761c-a862-378871c6a7d8', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-b337-733d-92c9-41f1be3935a8', '2026-12-27 04:54:33.010345+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff_role.create', '01a2b5d9-b332-739a-ab2e-80f4e7156086', NULL, NULL, NULL, 'Packer: ORDERS_READ', 'done', NULL),
	('01a2b5d9-b340-72ed-a37d-1bd1a9538cf7', '2026-12-27 04:54:33.022403+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff_role.create', '01a2b5d9-b33e-72f6-9ad6-3fa75229d361', NULL, NULL, NULL, 'Clerk: ORDERS_READ', 'done', NULL),
	('01a2b5d9-b348-77da-a93c-2c1288e39c15', '2026-12-27 04:54:33.031734+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff_role.create', '01a2b5d9-b347-7767-a96e-5a29d28c5c0e', NULL, NULL, NULL, 'Unused: ORDERS_READ', 'done', NULL),
	('01a2b5d9-b34c-75f1-b7e3-674f41638885', '2026-12-27 04:54:33.035515+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff_role.update', '01a2b5d9-b332-739a-ab2e-80f4e7156086', NULL, NULL, NULL, 'Packer: ORDERS_READ, ORDERS_WRITE', 'done', NULL),
	('01a2b5d9-b352-7329-87ca-aed51b1383a9', '2026-12-27 04:54:33.040207+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff_role.delete', '01a2b5d9-b347-7767-a96e-5a29d28c5c0e', NULL, NULL, NULL, 'Unused', 'done', NULL),
	('01a2b5d9-b35e-744d-99fd-f4c562bb8873', '2026-12-27 04:54:33.051622+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.invite', '01a2b5d9-b35b-738a-b68c-ff5fa71584fe', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b362-7133-9fc8-3e8aee5c4772', '2026-12-27 04:54:33.057512+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.invite', '01a2b5d9-b361-7059-ae30-05f76c2bed33', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b36a-7663-b94c-8c7d80c13c62', '2026-12-27 04:54:33.065+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.invite', '01a2b5d9-b368-76c1-8ee2-e8810800bf96', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b375-7530-b19d-1996d1a4f202', '2026-12-27 04:54:33.075861+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.invite', '01a2b5d9-b373-7130-b9a0-59185b1a6495', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b477-710e-8069-79b26514d060', '2026-12-27 04:54:33.318551+00', 'user:01a2b5d9-b470-70c6-b098-2a278bf7e89e', 'staff.accept_invitation', '01a2b5d9-b35b-738a-b68c-ff5fa71584fe', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b54f-70ba-9d7c-6a8f77307fc7', '2026-12-27 04:54:33.549804+00', 'user:01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d', 'staff.accept_invitation', '01a2b5d9-b361-7059-ae30-05f76c2bed33', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b55a-719f-a1cf-14d50db9a59f', '2026-12-27 04:54:33.558657+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.revoke_invitation', '01a2b5d9-b368-76c1-8ee2-e8810800bf96', NULL, NULL, NULL, 'Clerk', 'done', NULL),
	('01a2b5d9-b573-71f2-9506-9a98a6583276', '2026-12-27 04:54:33.574361+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.set_role', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', NULL, NULL, NULL, 'Packer', 'done', NULL),
	('01a2b5d9-b58c-702f-b2ed-57ae77e1243d', '2026-12-27 04:54:33.603163+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'staff.remove', '01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-b6d4-7109-abbe-0f8320880025', '2026-12-27 04:54:33.930485+00', 'user:01a2b5d9-b470-70c6-b098-2a278bf7e89e', 'totp.enable', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-b7fe-7753-b97b-24c1eeb6c571', '2026-12-27 04:54:34.236861+00', 'user:01a2b5d9-b470-70c6-b098-2a278bf7e89e', 'totp.disable', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', NULL, NULL, NULL, NULL, 'done', NULL),
	('01a2b5d9-b806-764a-b7ad-da523f0dc5da', '2026-12-27 04:54:34.244007+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'api_key.create', '01a2b5d9-b805-7759-9fdc-bb663894afb0', NULL, NULL, NULL, 'Old', 'done', NULL),
	('01a2b5d9-b810-73e5-87c1-3be8c79bc22f', '2026-12-27 04:54:34.255158+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'api_key.revoke', '01a2b5d9-b805-7759-9fdc-bb663894afb0', NULL, NULL, NULL, 'Old', 'done', NULL),
	('01a2b5d9-b818-74ec-93a0-88dfb9d9b097', '2026-12-27 04:54:34.263137+00', 'user:01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'api_key.create', '01a2b5d9-b818-74ec-93a0-88de2e85015c', NULL, NULL, NULL, 'Warehouse', 'done', NULL);
INSERT INTO users.refresh_tokens VALUES
	('\xfbe9f2367e5deaa67d56f7f556e88bde90986341810bbd88723b7a64527af4f6', '01a2b5d9-a69e-75dd-90af-e9ff4430169f', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:29.790723+00', '2027-01-26 04:54:29.790723+00', NULL, NULL),
	('\x1c038118859b416760e62d012fcea0f1797184baf55486a51c619c28b378f791', '01a2b5d9-a7cf-7177-8a46-d2eb87b43f92', '01a2b5d9-a7ba-72ac-815a-578823752a64', '2026-12-27 04:54:30.078593+00', '2027-01-26 04:54:30.078593+00', NULL, NULL),
	('\xef2660810afa7762dedd05c3110ca95164195aa854c4a397724fe3f2e979b500', '01a2b5d9-a872-709f-bb3c-df81968bb137', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', '2026-12-27 04:54:30.252066+00', '2027-01-26 04:54:30.252066+00', NULL, NULL),
	('\xa3196f1ec70ad48e3c98b34dec6bdd702ae496152335276797483cb679c271cf', '01a2b5d9-a9ce-70d2-b9ef-717c88f2c0ea', '01a2b5d9-a9c9-7648-8754-5e502c4c5130', '2026-12-27 04:54:30.601239+00', '2027-01-26 04:54:30.601239+00', NULL, NULL),
	('\x1fbdc47193db2f4afb4608651e461d8ba91f56dd8d91ae3c46caa8843f356691', '01a2b5d9-aa72-77d3-a948-ce1ce3718e2a', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:30.769921+00', '2027-01-26 04:54:30.769921+00', NULL, '2026-12-27 04:54:30.991779+00'),
	('\xf2ec1e7d102d02e374420224c290832be260761000419512af3d2d4492cd4a12', '01a2b5d9-ab58-75c2-addf-03f0590a925c', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:30.991779+00', '2027-01-26 04:54:30.991779+00', NULL, '2026-12-27 04:54:31.610882+00'),
	('\xad7bea3ee720745f8d2299277a56339846ffb09e582084fc1f408623426dc9fb', '01a2b5d9-ac08-7704-b343-154acbd7519a', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:31.177213+00', '2027-01-26 04:54:31.177213+00', NULL, '2026-12-27 04:54:31.610882+00'),
	('\x49802ee427df0dafb215b5923a3b09112c06d51588bcc2dd2aaf8d9cd91112f5', '01a2b5d9-ae6b-7407-a601-170f27859501', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:31.787205+00', '2027-01-26 04:54:31.787205+00', NULL, '2026-12-27 04:54:32.134524+00'),
	('\x0d23bb67161ee23c406865307d2cb634a13080d9f12861cff8a85b65f1e2b87b', '01a2b5d9-afce-72ab-a45c-c49fdfbe6582', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:32.134524+00', '2027-01-26 04:54:32.134524+00', NULL, NULL),
	('\xee4843dd407b0ebbe45ac72ce2cb71fb289a425b020546472804548d27f2be66', '01a2b5d9-b05b-747c-9fe8-f5cec11d2a7a', '01a2b5d9-aa70-70a6-9a2d-888b5aa34069', '2026-12-27 04:54:32.285633+00', '2027-01-26 04:54:32.285633+00', NULL, NULL),
	('\xf893af17e6309cbaaad92e7894da088d9b832351bd03f58bb3fe4ca230c8142a', '01a2b5d9-b0fe-70bc-9c8b-133ebb611d25', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '2026-12-27 04:54:32.44642+00', '2027-01-26 04:54:32.44642+00', NULL, NULL),
	('\x071259469837c3e2d0b00cee8ad58e3ca49d71ae92da252cf86d3dad1875c8b8', '01a2b5d9-b271-773f-ac5a-0bf78be17a8a', '01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', '2026-12-27 04:54:32.818346+00', '2027-01-26 04:54:32.818346+00', NULL, NULL),
	('\xd294bfa3810c7d42a3d8096f3d616880e561b747e3f6bc77fe942781b2ac5ae9', '01a2b5d9-b470-70c6-b098-2a283203a4fc', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', '2026-12-27 04:54:33.318551+00', '2026-12-27 04:54:33.318551+00', NULL, '2026-12-27 04:54:33.318551+00'),
	('\x9800874955604e8c64987d649c66c519e351df91e2d821a245844bdbeeccd011', '01a2b5d9-b54f-70ba-9d7c-6a8eac6cbe8f', '01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d', '2026-12-27 04:54:33.549804+00', '2026-12-27 04:54:33.549804+00', NULL, '2026-12-27 04:54:33.549804+00'),
	('\x6e9e9f27071a34b82cd46534c32f8fbe1ea753bbfc8f31a6916b9c19ae8e4623', '01a2b5d9-b550-77e7-a25a-e7d09842ec2b', '01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d', '2026-12-27 04:54:33.549804+00', '2027-01-26 04:54:33.549804+00', NULL, NULL),
	('\xd41a689418d89ad2727d657badc82ce2730464c1602c75e25a93fb1674152d84', '01a2b5d9-b480-7289-9d04-3c89cec1b71e', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', '2026-12-27 04:54:33.318551+00', '2027-01-26 04:54:33.318551+00', NULL, '2026-12-27 04:54:33.930485+00'),
	('\x1ce232898084e7564783035f95ece4057a75518c69405bae681b980653a8de2a', '01a2b5d9-b630-76d9-8ba6-463246de3ce9', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', '2026-12-27 04:54:33.782659+00', '2027-01-26 04:54:33.782659+00', NULL, '2026-12-27 04:54:33.930485+00'),
	('\x06a9f8495f98ab8cb1da5ccca59b5f54984f00258d48df9bc3f1154cd84e141b', '01a2b5d9-b6d6-76e5-bcaf-31cc43fec8e4', '01a2b5d9-b470-70c6-b098-2a278bf7e89e', '2026-12-27 04:54:33.930485+00', '2027-01-26 04:54:33.930485+00', NULL, NULL),
	('\xfac13618c58c24df3604832ca4db78abe94d1094e46ad7d1ac9b642bbdca392f', '01a2b5d9-dd0f-71e3-97d0-1c7a9362e3e0', '01a2b5d9-a7ba-72ac-815a-578823752a64', '2026-12-27 04:54:43.727727+00', '2027-01-26 04:54:43.727727+00', NULL, NULL);
INSERT INTO users.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-27 04:54:21.798634+00', 227),
	(2, 'users', '83eded42b67bcfeebe34f268191c2a46d3d03acd9f32b05851039d0a98a177f2', '2026-12-27 04:54:22.038818+00', 51),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-27 04:54:22.098665+00', 20),
	(4, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-27 04:54:22.126833+00', 15),
	(5, 'customers', '1d82343134a4bd82782c6e3cd86f1befb85e966cc1617c6c4f08e3e4f40d3ecd', '2026-12-27 04:54:22.158878+00', 11),
	(6, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-27 04:54:22.17871+00', 7),
	(7, 'acts_on_accounts', '9782a4f1f4fee088c9e932c31a463200ded53398e7cec9f254923f7ddf861662', '2026-12-27 04:54:22.202881+00', 2),
	(8, 'guests', '2bad5628645c932a22153db36c976d04be943b7580d6f283f28085f7f7ece507', '2026-12-27 04:54:22.210667+00', 16),
	(9, 'mails', '84a6174c2d11f852dd16968d083e75c4b8449b237a9d35b687c4fc02d88abb85', '2026-12-27 04:54:22.24683+00', 20),
	(10, 'moved_accounts', 'db580a4abc31f54bd211df3157ec3e727db3f799e6463bf46acb38ad3b12cdf1', '2026-12-27 04:54:22.278762+00', 1),
	(11, 'revocations', '9de251b1e8b4933f8a53093482980d3917e979b3128daac384d40aff1f6676df', '2026-12-27 04:54:22.286649+00', 8),
	(12, 'setup', '2970edcc7bc03b6be6c74df2fef210fc636f1ad6ce6de4ce5aba6d79ddfaad84', '2026-12-27 04:54:22.302707+00', 12),
	(13, 'staff', 'f0b5dcbc7f6c694e4416363ff216f795a14362a16e269fbca89d55e1f9ec88e6', '2026-12-27 04:54:22.322722+00', 44),
	(14, 'api_keys', 'f0360beee5df1911882a9e211dac7acbcf4fbf94e1cf604f3b02baa3223e89de', '2026-12-27 04:54:22.374747+00', 20),
	(15, 'metadata', '1bc27113585b6b6158fa3d7a25d1d7918eb26c11c5ece894a160995d6ce53832', '2026-12-27 04:54:22.402715+00', 1);
INSERT INTO users.setup VALUES
	(true, NULL, NULL, false, false);
INSERT INTO users.staff_invitations VALUES
	('01a2b5d9-b373-7130-b9a0-59185b1a6495', 'val@example.com', '01a2b5d9-b33e-72f6-9ad6-3fa75229d361', '01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', '\x495491655abea372a6dcb35bfc2398e451030da018975914cc56e1b6ab368d83', '2026-12-27 04:54:33.075861+00', '2027-01-03 04:54:33.075861+00');
INSERT INTO users.staff_roles VALUES
	('019b5a00-0000-7000-8000-000000000001', 'Fulfilment', '{CATALOGUE_READ,ORDERS_READ,ORDERS_WRITE}'),
	('019b5a00-0000-7000-8000-000000000002', 'Catalogue editor', '{CATALOGUE_READ,CATALOGUE_WRITE}'),
	('019b5a00-0000-7000-8000-000000000003', 'Customer service', '{CATALOGUE_READ,ORDERS_READ,ORDERS_WRITE,REFUNDS_READ,REFUNDS_WRITE,CUSTOMERS_READ,CUSTOMERS_WRITE,DISCOUNTS_READ}'),
	('01a2b5d9-b33e-72f6-9ad6-3fa75229d361', 'Clerk', '{ORDERS_READ}'),
	('01a2b5d9-b332-739a-ab2e-80f4e7156086', 'Packer', '{ORDERS_READ,ORDERS_WRITE}');
INSERT INTO users.users VALUES
	('01a2b5d9-a7ba-72ac-815a-578823752a64', 'ada@example.com', 'ada', '$2b$10$jAuBFwv2zIJWXfI30VyJyOPBxkAa07/qc1s/RMIQB/zIOpjiDBKE.', 'user', false, '2026-12-27 04:54:30.078593+00', '2026-12-27 04:54:30.078593+00', NULL, false, NULL, NULL, NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-a86b-70d6-9b83-3f38b3b5e57c', 'bob@example.com', 'bob', '$2b$10$XdX.s8kvBKADo61v9c5TWOUVZN/V2uFD7JlqhKhSBf5pCJ5Z6uZ5C', 'user', false, '2026-12-27 04:54:30.252066+00', '2026-12-27 04:54:30.252066+00', NULL, false, NULL, NULL, NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-a69e-75dd-90af-e9fe0bc534cb', 'admin@example.com', 'admin', '$2b$10$SaxlBK5nBIziJblhZNjbIuPHHidZT0uqGXM5d/RvGRJ.jqh3PKboK', 'admin', false, '2026-12-27 04:54:29.790723+00', '2026-12-27 04:54:30.360519+00', NULL, false, NULL, '2026-12-27 04:54:30.360519+00', NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-a9c9-7648-8754-5e502c4c5130', 'guest@example.com', 'guest-01a2b5d9-a9c9-7648-8754-5e502c4c5130', '', 'user', false, '2026-12-27 04:54:30.601239+00', '2026-12-27 04:54:30.601239+00', NULL, true, NULL, NULL, NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-aa70-70a6-9a2d-888b5aa34069', 'eve@example.com', 'eve', '$2b$10$yxbWOHc8UmNEr2RBa0WuT.3Lb6XozMEHRX4.1sFhLcdxshIrsciHi', 'user', false, '2026-12-27 04:54:30.769921+00', '2026-12-27 04:54:32.29662+00', NULL, false, NULL, '2026-12-27 04:54:32.138842+00', NULL, '{}', NULL, false, 0, '{}', '[{"key": "note", "value": "Happy birthday"}]', '[{"key": "crm.id", "value": "7"}]'),
	('01a2b5d9-b1ae-761c-a862-378871c6a7d8', 'deleted-01a2b5d9-b1ae-761c-a862-378871c6a7d8@deleted.invalid', 'deleted-01a2b5d9-b1ae-761c-a862-378871c6a7d8', '', 'admin', false, '2026-12-27 04:54:32.623111+00', '2026-12-27 04:54:32.656996+00', '2026-12-27 04:54:32.65463+00', false, NULL, '2026-12-27 04:54:32.656996+00', NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-b54f-70ba-9d7c-6a8d66ca5c3d', 'tom@example.com', 'tom', '$2b$10$AJOe06Og5oCZBjeVxdqjz.FxnNlaaC4CXa9ZTUTEV9SHLJoF7Vf5G', 'user', false, '2026-12-27 04:54:33.549804+00', '2026-12-27 04:54:33.611869+00', NULL, false, NULL, '2026-12-27 04:54:33.611869+00', NULL, '{}', NULL, false, 0, '{}', NULL, NULL),
	('01a2b5d9-b470-70c6-b098-2a278bf7e89e', 'sam@example.com', 'sam', '$2b$10$7m4zXzgzxRv7mWJsk4KQ2OTkxzQWYhv5hAhG9yPcJRLjig3y4Djpu', 'user', false, '2026-12-27 04:54:33.318551+00', '2026-12-27 04:54:33.941798+00', NULL, false, NULL, '2026-12-27 04:54:33.941798+00', '01a2b5d9-b332-739a-ab2e-80f4e7156086', '{ORDERS_READ,ORDERS_WRITE}', NULL, false, 59944909, '{}', NULL, NULL);
SELECT pg_catalog.setval('cart.idempotency_records_id_seq', 102, true);
SELECT pg_catalog.setval('catalog.idempotency_records_id_seq', 53, true);
SELECT pg_catalog.setval('catalog.import_downloads_id_seq', 1, false);
SELECT pg_catalog.setval('catalog.import_lines_number_seq', 2, true);
SELECT pg_catalog.setval('messaging.dead_letters_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.delayed_messages_id_seq', 1, false);
SELECT pg_catalog.setval('messaging.messages_id_seq', 278, true);
SELECT pg_catalog.setval('messaging.queues_id_seq', 11, true);
SELECT pg_catalog.setval('orders.compensation_log_id_seq', 15, true);
SELECT pg_catalog.setval('orders.idempotency_records_id_seq', 97, true);
SELECT pg_catalog.setval('orders.inventory_reservations_id_seq', 11, true);
SELECT pg_catalog.setval('orders.order_items_id_seq', 13, true);
SELECT pg_catalog.setval('orders.order_numbers', 100012, true);
SELECT pg_catalog.setval('orders.timeline_heard_seq', 123, true);
SELECT pg_catalog.setval('payments.idempotency_records_id_seq', 23, true);
SELECT pg_catalog.setval('users.idempotency_records_id_seq', 40, true);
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
ALTER TABLE ONLY cart.discount_codes
    ADD CONSTRAINT discount_codes_pkey PRIMARY KEY (code);
ALTER TABLE ONLY cart.discounts
    ADD CONSTRAINT discounts_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY cart.page_versions
    ADD CONSTRAINT page_versions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.pages
    ADD CONSTRAINT pages_pkey PRIMARY KEY (slug);
ALTER TABLE ONLY cart.pages
    ADD CONSTRAINT pages_version_key UNIQUE (version);
ALTER TABLE ONLY cart.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (product_id);
ALTER TABLE ONLY cart.redemption_keys
    ADD CONSTRAINT redemption_keys_pkey PRIMARY KEY (latest);
ALTER TABLE ONLY cart.redemptions
    ADD CONSTRAINT redemptions_pkey PRIMARY KEY (order_id, discount_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_once UNIQUE (correlation_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_order UNIQUE (order_id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY cart.shipping_methods
    ADD CONSTRAINT shipping_methods_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.shop_settings
    ADD CONSTRAINT shop_settings_pkey PRIMARY KEY (latest);
ALTER TABLE ONLY cart.tax_rates
    ADD CONSTRAINT tax_rates_pkey PRIMARY KEY (id);
ALTER TABLE ONLY cart.tax_rates
    ADD CONSTRAINT tax_rates_scope_key UNIQUE (scope);
ALTER TABLE ONLY cart.wrong_codes
    ADD CONSTRAINT wrong_codes_pkey PRIMARY KEY (address);
ALTER TABLE ONLY catalog.categories
    ADD CONSTRAINT categories_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.change_feed
    ADD CONSTRAINT change_feed_pkey PRIMARY KEY (singleton);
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
ALTER TABLE ONLY catalog.import_chunks
    ADD CONSTRAINT import_chunks_pkey PRIMARY KEY (import_id, number);
ALTER TABLE ONLY catalog.import_downloads
    ADD CONSTRAINT import_downloads_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.import_lines
    ADD CONSTRAINT import_lines_pkey PRIMARY KEY (import_id, kind, line, number);
ALTER TABLE ONLY catalog.imported_variants
    ADD CONSTRAINT imported_variants_pkey PRIMARY KEY (product_id);
ALTER TABLE ONLY catalog.imports
    ADD CONSTRAINT imports_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.inventory_history
    ADD CONSTRAINT inventory_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_once UNIQUE (order_id, product_id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_pkey PRIMARY KEY (id);
ALTER TABLE catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_restocked CHECK (((restocked >= 0) AND (restocked <= quantity))) NOT VALID;
ALTER TABLE ONLY catalog.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.order_holds
    ADD CONSTRAINT order_holds_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY catalog.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY catalog.past_sales
    ADD CONSTRAINT past_sales_pkey PRIMARY KEY (product_id);
ALTER TABLE ONLY catalog.picture_sizes
    ADD CONSTRAINT picture_sizes_pkey PRIMARY KEY (file, size);
ALTER TABLE ONLY catalog.picture_sources
    ADD CONSTRAINT picture_sources_pkey PRIMARY KEY (url);
ALTER TABLE ONLY catalog.pictures
    ADD CONSTRAINT pictures_pkey PRIMARY KEY (file);
ALTER TABLE ONLY catalog.price_history
    ADD CONSTRAINT price_history_pkey PRIMARY KEY (product_id, ended_at);
ALTER TABLE ONLY catalog.product_groups
    ADD CONSTRAINT product_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.products
    ADD CONSTRAINT products_pkey PRIMARY KEY (id);
ALTER TABLE ONLY catalog.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY messaging.bindings
    ADD CONSTRAINT bindings_pkey PRIMARY KEY (exchange, routing_key, queue_id);
ALTER TABLE ONLY messaging.broker_use
    ADD CONSTRAINT broker_use_pkey PRIMARY KEY (is_used);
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
ALTER TABLE ONLY orders.change_feed
    ADD CONSTRAINT change_feed_pkey PRIMARY KEY (singleton);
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
ALTER TABLE ONLY orders.fulfillment_items
    ADD CONSTRAINT fulfillment_items_pkey PRIMARY KEY (fulfillment_id, product_id);
ALTER TABLE ONLY orders.fulfillments
    ADD CONSTRAINT fulfillments_order_id_number_key UNIQUE (order_id, number);
ALTER TABLE ONLY orders.fulfillments
    ADD CONSTRAINT fulfillments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY orders.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order_id_product_id_key UNIQUE (order_id, product_id);
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.invoice_series
    ADD CONSTRAINT invoice_series_pkey PRIMARY KEY (series);
ALTER TABLE ONLY orders.invoices_due
    ADD CONSTRAINT invoices_due_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY orders.invoices
    ADD CONSTRAINT invoices_number_key UNIQUE (number);
ALTER TABLE ONLY orders.invoices
    ADD CONSTRAINT invoices_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.mails
    ADD CONSTRAINT mails_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE orders.order_items
    ADD CONSTRAINT order_items_amounts_check CHECK (((discount >= (0)::numeric) AND ((gross IS NULL) = (tax IS NULL)) AND ((tax >= (0)::numeric) AND (tax <= gross)))) NOT VALID;
ALTER TABLE ONLY orders.order_items
    ADD CONSTRAINT order_items_pkey PRIMARY KEY (id);
ALTER TABLE orders.order_items
    ADD CONSTRAINT order_items_rate_check CHECK ((((tax_percent IS NULL) = (tax_category IS NULL)) AND ((tax_percent >= (0)::numeric) AND (tax_percent <= (100)::numeric)) AND (tax_category = ANY (ARRAY['S'::text, 'Z'::text, 'E'::text, 'G'::text])))) NOT VALID;
ALTER TABLE orders.order_items
    ADD CONSTRAINT order_items_units_check CHECK (((LEAST(shipped, cancelled, in_return, returned, credited, refunded, refund_failed, restocked) >= 0) AND ((shipped + cancelled) <= quantity) AND (((in_return + returned) + credited) <= shipped) AND (GREATEST((refunded + refund_failed), restocked) <= ((cancelled + returned) + credited)))) NOT VALID;
ALTER TABLE ONLY orders.order_keys
    ADD CONSTRAINT order_keys_number_key UNIQUE (number);
ALTER TABLE ONLY orders.order_keys
    ADD CONSTRAINT order_keys_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY orders.order_notes
    ADD CONSTRAINT order_notes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.order_refund_parts
    ADD CONSTRAINT order_refund_parts_pkey PRIMARY KEY (refund_id, "position");
ALTER TABLE ONLY orders.order_refunds
    ADD CONSTRAINT order_refunds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.order_refunds
    ADD CONSTRAINT order_refunds_return_id_key UNIQUE (return_id);
ALTER TABLE orders.orders
    ADD CONSTRAINT orders_included_tax_check CHECK ((included_tax >= (0)::numeric)) NOT VALID;
ALTER TABLE orders.orders
    ADD CONSTRAINT orders_parcels_check CHECK (((NOT has_parcels) OR (status = ANY (ARRAY['CONFIRMED'::text, 'SHIPPED'::text, 'DELIVERED'::text])))) NOT VALID;
ALTER TABLE ONLY orders.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.orders
    ADD CONSTRAINT orders_saga_correlation_id_key UNIQUE (saga_correlation_id);
ALTER TABLE ONLY orders.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY orders.parcels
    ADD CONSTRAINT parcels_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY orders.return_items
    ADD CONSTRAINT return_items_pkey PRIMARY KEY (return_id, product_id);
ALTER TABLE ONLY orders.returns
    ADD CONSTRAINT returns_number_key UNIQUE (number);
ALTER TABLE ONLY orders.returns
    ADD CONSTRAINT returns_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_order_id_key UNIQUE (order_id);
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_pkey PRIMARY KEY (id);
ALTER TABLE ONLY orders.sale_checks
    ADD CONSTRAINT sale_checks_pkey PRIMARY KEY (order_id);
ALTER TABLE ONLY orders.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY orders.timeline
    ADD CONSTRAINT timeline_pkey PRIMARY KEY (order_id, event_id);
ALTER TABLE ONLY orders.withdrawals
    ADD CONSTRAINT withdrawals_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.disputes
    ADD CONSTRAINT disputes_pkey PRIMARY KEY (payment_id, reference);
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
ALTER TABLE ONLY payments.payment_checks
    ADD CONSTRAINT payment_checks_pkey PRIMARY KEY (payment_id);
ALTER TABLE ONLY payments.payments
    ADD CONSTRAINT payments_once_per_order UNIQUE (order_id);
ALTER TABLE ONLY payments.payments
    ADD CONSTRAINT payments_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.refunds
    ADD CONSTRAINT refunds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY payments.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
ALTER TABLE ONLY payments.shop_mode
    ADD CONSTRAINT shop_mode_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY payments.stripe_intents
    ADD CONSTRAINT stripe_intents_pkey PRIMARY KEY (payment_id);
ALTER TABLE ONLY payments.stripe_refund_keys
    ADD CONSTRAINT stripe_refund_keys_pkey PRIMARY KEY (key);
ALTER TABLE ONLY payments.stripe_sessions
    ADD CONSTRAINT stripe_sessions_pkey PRIMARY KEY (payment_id);
ALTER TABLE ONLY payments.test_provider_charges
    ADD CONSTRAINT test_provider_charges_pkey PRIMARY KEY (key);
ALTER TABLE ONLY payments.test_provider_pages
    ADD CONSTRAINT test_provider_pages_pkey PRIMARY KEY (key);
ALTER TABLE ONLY payments.test_provider_pages
    ADD CONSTRAINT test_provider_pages_token_key UNIQUE (token);
ALTER TABLE ONLY payments.test_provider_refunds
    ADD CONSTRAINT test_provider_refunds_pkey PRIMARY KEY (key);
ALTER TABLE ONLY users.api_keys
    ADD CONSTRAINT api_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.api_keys
    ADD CONSTRAINT api_keys_secret_hash_key UNIQUE (secret_hash);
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
ALTER TABLE ONLY users.setup
    ADD CONSTRAINT setup_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.staff_invitations
    ADD CONSTRAINT staff_invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.staff_invitations
    ADD CONSTRAINT staff_invitations_token_hash_key UNIQUE (token_hash);
ALTER TABLE ONLY users.staff_roles
    ADD CONSTRAINT staff_roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY users.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
CREATE INDEX carts_abandoned ON cart.carts USING btree (abandoned_at) WHERE (status = 'abandoned'::text);
CREATE INDEX carts_idle ON cart.carts USING btree (updated_at) WHERE (status = 'active'::text);
CREATE UNIQUE INDEX carts_of_order ON cart.carts USING btree (order_id) WHERE (order_id IS NOT NULL);
CREATE INDEX carts_of_user ON cart.carts USING btree (user_id, updated_at) WHERE ((status = 'active'::text) AND (user_id IS NOT NULL));
CREATE INDEX carts_reopened ON cart.carts USING btree (reopened_at) WHERE ((status = 'active'::text) AND (reopened_at IS NOT NULL));
CREATE INDEX discount_codes_of_discount ON cart.discount_codes USING btree (discount_id, code) WHERE single_use;
CREATE INDEX discounts_automatic ON cart.discounts USING btree (created_at) WHERE (automatic AND (NOT disabled));
CREATE INDEX discounts_with_categories ON cart.discounts USING btree (created_at) WHERE ((covered_categories <> '{}'::uuid[]) AND (NOT disabled));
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
CREATE UNIQUE INDEX pages_one_of_a_kind ON cart.pages USING btree (kind) WHERE (kind <> 'other'::text);
CREATE INDEX products_stale_details ON cart.products USING btree (product_id) WHERE (details_version IS DISTINCT FROM version);
CREATE INDEX redemptions_of_discount ON cart.redemptions USING btree (discount_id);
CREATE INDEX redemptions_of_email ON cart.redemptions USING btree (email_hash, discount_id);
CREATE INDEX redemptions_of_user ON cart.redemptions USING btree (user_id, discount_id);
CREATE UNIQUE INDEX redemptions_single_use ON cart.redemptions USING btree (single_use_code) WHERE ((single_use_code IS NOT NULL) AND (state <> 'released'::text));
CREATE INDEX saga_states_of_cart ON cart.saga_states USING btree (cart_id);
CREATE INDEX saga_states_open ON cart.saga_states USING btree (expires_at) WHERE (status = 'started'::text);
CREATE INDEX saga_states_waiting_email ON cart.saga_states USING btree (waiting_email) WHERE ((status <> ALL (ARRAY['completed'::text, 'compensated'::text])) AND (waiting_email IS NOT NULL));
CREATE INDEX saga_states_waiting_user ON cart.saga_states USING btree (waiting_user) WHERE ((status <> ALL (ARRAY['completed'::text, 'compensated'::text])) AND (waiting_user IS NOT NULL));
CREATE INDEX shipping_methods_of_destination ON cart.shipping_methods USING btree (destination_id);
CREATE INDEX tax_rates_listed ON cart.tax_rates USING btree (country_code, region_code, id);
CREATE INDEX wrong_codes_age ON cart.wrong_codes USING btree (window_ends);
CREATE INDEX categories_by_name ON catalog.categories USING btree (catalog.fold_text(name) COLLATE "C", id) WHERE (deleted_at IS NULL);
CREATE UNIQUE INDEX categories_name_living ON catalog.categories USING btree (parent_id, lower(name)) NULLS NOT DISTINCT WHERE (deleted_at IS NULL);
CREATE INDEX events_correlation ON ONLY catalog.events USING btree (correlation_id);
CREATE INDEX events_default_correlation_id_idx ON catalog.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON catalog.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON catalog.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON catalog.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX import_downloads_queue ON catalog.import_downloads USING btree (import_id, due_at, id);
CREATE INDEX imports_downloading ON catalog.imports USING btree (updated_at) WHERE (status = 'downloading'::text);
CREATE UNIQUE INDEX imports_one_at_a_time ON catalog.imports USING btree ((true)) WHERE (lease_id IS NOT NULL);
CREATE INDEX imports_queue ON catalog.imports USING btree (updated_at) WHERE (status = ANY (ARRAY['previewing'::text, 'importing'::text]));
CREATE INDEX inventory_history_of_product ON catalog.inventory_history USING btree (product_id, id DESC);
CREATE INDEX inventory_reservations_of_product ON catalog.inventory_reservations USING btree (product_id);
CREATE INDEX inventory_reservations_open ON catalog.inventory_reservations USING btree (expires_at) WHERE (status = 'held'::text);
CREATE INDEX operator_acts_event ON catalog.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON catalog.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON catalog.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON catalog.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON catalog.outbox USING btree (recorded_at);
CREATE INDEX picture_sources_by_file ON catalog.picture_sources USING btree (file);
CREATE INDEX pictures_uploads ON catalog.pictures USING btree (used_at) WHERE (uploaded_by IS NOT NULL);
CREATE UNIQUE INDEX product_groups_slug_living ON catalog.product_groups USING btree (slug) WHERE (deleted_at IS NULL);
CREATE INDEX products_by_brand ON catalog.products USING btree (brand) WHERE (brand IS NOT NULL);
CREATE INDEX products_by_category ON catalog.products USING btree (category_id, catalog.fold_text(name) COLLATE "C", id);
CREATE INDEX products_by_change ON catalog.products USING btree (change_position) WHERE (change_position IS NOT NULL);
CREATE INDEX products_by_group ON catalog.products USING btree (group_id, price, id);
CREATE INDEX products_by_name ON catalog.products USING btree (catalog.fold_text(name) COLLATE "C", id) WHERE (deleted_at IS NULL);
CREATE INDEX products_by_option ON catalog.products USING gin (options jsonb_path_ops) WHERE (options <> '[]'::jsonb);
CREATE INDEX products_by_other_category ON catalog.products USING gin (other_category_ids) WHERE (other_category_ids <> '{}'::uuid[]);
CREATE INDEX products_by_price ON catalog.products USING btree (price, id) WHERE (deleted_at IS NULL);
CREATE INDEX products_by_similar_sku ON catalog.products USING btree (ltrim(lower((sku COLLATE "C")), '0'::text));
CREATE INDEX products_by_tag ON catalog.products USING gin (tags) WHERE (tags <> '{}'::text[]);
CREATE INDEX products_parts ON catalog.products USING gin (catalog.fold_text(name) catalog.gin_trgm_ops, sku catalog.gin_trgm_ops);
CREATE INDEX products_search ON catalog.products USING gin (search);
CREATE UNIQUE INDEX products_sku_living ON catalog.products USING btree (sku) WHERE (deleted_at IS NULL);
CREATE INDEX products_unnumbered ON catalog.products USING btree (id) WHERE (change_position IS NULL);
CREATE UNIQUE INDEX products_variant_living ON catalog.products USING btree (group_id, jsonb_hash_extended(options, (0)::bigint)) WHERE (deleted_at IS NULL);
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
CREATE INDEX invoices_issued ON orders.invoices USING btree (issued_on, id);
CREATE UNIQUE INDEX invoices_once ON orders.invoices USING btree (order_id, kind, COALESCE(refund_id, order_id));
CREATE INDEX invoices_order_number ON orders.invoices USING btree (order_number);
CREATE INDEX mails_due ON orders.mails USING btree (next_attempt_at) WHERE ((sent_at IS NULL) AND (failed_at IS NULL));
CREATE INDEX mails_failed ON orders.mails USING btree (failed_at) WHERE (failed_at IS NOT NULL);
CREATE INDEX mails_sent ON orders.mails USING btree (sent_at) WHERE (sent_at IS NOT NULL);
CREATE INDEX operator_acts_event ON orders.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON orders.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON orders.operator_acts USING btree (subject_id);
CREATE INDEX order_items_order ON orders.order_items USING btree (order_id);
CREATE INDEX order_keys_recipient ON orders.order_keys USING gin (recipient) WITH (gin_pending_list_limit='256');
CREATE INDEX order_keys_short_number ON orders.order_keys USING btree ("right"((order_id)::text, 8));
CREATE INDEX order_notes_order ON orders.order_notes USING btree (order_id, id);
CREATE INDEX order_refunds_failed ON orders.order_refunds USING btree (failed_at) WHERE (failed_at IS NOT NULL);
CREATE INDEX order_refunds_order ON orders.order_refunds USING btree (order_id);
CREATE INDEX order_refunds_succeeded ON orders.order_refunds USING btree (succeeded_at);
CREATE INDEX orders_by_change ON orders.orders USING btree (change_position) WHERE (change_position IS NOT NULL);
CREATE INDEX orders_by_status ON orders.orders USING btree (status, id);
CREATE INDEX orders_created ON orders.orders USING brin (created_at);
CREATE INDEX orders_of_user ON orders.orders USING btree (user_id, id DESC);
CREATE INDEX orders_unnumbered ON orders.orders USING btree (id) WHERE (change_position IS NULL);
CREATE INDEX outbox_due ON orders.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON orders.outbox USING btree (recorded_at);
CREATE INDEX returns_order ON orders.returns USING btree (order_id);
CREATE INDEX returns_status ON orders.returns USING btree (status, id);
CREATE INDEX saga_states_open ON orders.saga_states USING btree (expires_at, status) WHERE (status <> ALL (ARRAY['CONFIRMED'::text, 'SHIPPED'::text, 'DELIVERED'::text, 'COMPENSATED'::text, 'CANCELLED'::text]));
CREATE INDEX sale_checks_due ON orders.sale_checks USING btree (due_at);
CREATE INDEX timeline_event ON orders.timeline USING brin (event_id);
CREATE INDEX withdrawals_customer ON orders.withdrawals USING btree (customer_id);
CREATE INDEX withdrawals_open ON orders.withdrawals USING btree (id) WHERE (done_at IS NULL);
CREATE INDEX withdrawals_received ON orders.withdrawals USING btree (received_at);
CREATE INDEX withdrawals_return ON orders.withdrawals USING btree (return_id);
CREATE INDEX withdrawals_sender ON orders.withdrawals USING btree (sender_id);
CREATE INDEX disputes_open ON payments.disputes USING btree (created_at) WHERE (status = ANY (ARRAY['inquiry'::text, 'open'::text]));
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
CREATE INDEX payment_checks_due ON payments.payment_checks USING btree (due_at);
CREATE INDEX payments_due ON payments.payments USING btree (next_attempt_at) WHERE (status = ANY (ARRAY['pending'::text, 'authorized'::text]));
CREATE INDEX payments_refund_due ON payments.payments USING btree (id) WHERE ((provider = 'manual'::text) AND (refund_requested_by IS NOT NULL) AND (promised < captured));
CREATE INDEX refunds_due ON payments.refunds USING btree (next_attempt_at) WHERE (status = 'pending'::text);
CREATE INDEX refunds_payment ON payments.refunds USING btree (payment_id);
CREATE INDEX stripe_intents_intent ON payments.stripe_intents USING btree (intent_id);
CREATE INDEX test_provider_charges_order ON payments.test_provider_charges USING btree (order_id);
CREATE INDEX test_provider_refunds_charge ON payments.test_provider_refunds USING btree (charge_key);
CREATE INDEX api_keys_revocations ON users.api_keys USING btree (revoked_at);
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
CREATE UNIQUE INDEX staff_invitations_email_unique ON users.staff_invitations USING btree (lower(email));
CREATE INDEX staff_invitations_of_role ON users.staff_invitations USING btree (role_id);
CREATE UNIQUE INDEX staff_roles_name_unique ON users.staff_roles USING btree (lower(name));
CREATE INDEX users_admins ON users.users USING btree (id) WHERE ((role = 'admin'::text) AND (deleted_at IS NULL));
CREATE INDEX users_email_prefix ON users.users USING btree (lower(email) text_pattern_ops);
CREATE UNIQUE INDEX users_email_unique ON users.users USING btree (lower(email)) WHERE (NOT is_guest);
CREATE INDEX users_guests ON users.users USING btree (created_at) WHERE (is_guest AND (deleted_at IS NULL));
CREATE INDEX users_revocations ON users.users USING btree (tokens_revoked_at) WHERE (tokens_revoked_at IS NOT NULL);
CREATE INDEX users_staff ON users.users USING btree (staff_role_id) WHERE (staff_role_id IS NOT NULL);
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
CREATE TRIGGER products_are_listed_again AFTER UPDATE ON catalog.products FOR EACH ROW WHEN (((old.change_position IS NOT NULL) AND (new.change_position IS NOT NULL))) EXECUTE FUNCTION catalog.clear_change_position();
CREATE TRIGGER products_get_a_group BEFORE INSERT ON catalog.products FOR EACH ROW WHEN ((new.group_id IS NULL)) EXECUTE FUNCTION catalog.give_product_a_group();
CREATE TRIGGER products_record_prices AFTER UPDATE OF price, currency, is_draft ON catalog.products FOR EACH ROW WHEN (((NOT old.is_draft) AND ((old.price <> new.price) OR (old.currency <> new.currency) OR (false <> new.is_draft)))) EXECUTE FUNCTION catalog.record_past_price();
CREATE TRIGGER invoices_unchangeable BEFORE DELETE OR UPDATE ON orders.invoices FOR EACH ROW EXECUTE FUNCTION orders.refuse_invoice_change();
CREATE TRIGGER orders_are_listed_again AFTER UPDATE ON orders.orders FOR EACH ROW WHEN (((old.change_position IS NOT NULL) AND (new.change_position IS NOT NULL))) EXECUTE FUNCTION orders.clear_change_position();
CREATE TRIGGER orders_erase_metadata BEFORE UPDATE OF shipping_address ON orders.orders FOR EACH ROW WHEN ((new.shipping_address IS NULL)) EXECUTE FUNCTION orders.erase_metadata();
CREATE TRIGGER orders_get_keys AFTER INSERT ON orders.orders REFERENCING NEW TABLE AS placed FOR EACH STATEMENT EXECUTE FUNCTION orders.add_order_keys();
CREATE TRIGGER orders_update_recipient AFTER UPDATE OF shipping_address ON orders.orders FOR EACH ROW EXECUTE FUNCTION orders.update_recipient();
CREATE TRIGGER refunds_are_checked AFTER INSERT ON orders.timeline FOR EACH ROW WHEN ((new.event = ANY (ARRAY['PaymentRefunded'::text, 'RefundReturned'::text]))) EXECUTE FUNCTION orders.check_sale();
CREATE TRIGGER return_texts_are_erased AFTER UPDATE OF shipping_address ON orders.orders FOR EACH ROW WHEN ((new.shipping_address IS NULL)) EXECUTE FUNCTION orders.erase_return_texts();
CREATE TRIGGER returns_are_listed AFTER INSERT OR UPDATE OF status ON orders.returns FOR EACH ROW EXECUTE FUNCTION orders.list_returned_order();
CREATE TRIGGER revoke_tokens BEFORE UPDATE ON users.users FOR EACH ROW EXECUTE FUNCTION users.revoke_tokens();
CREATE TRIGGER users_erase_metadata BEFORE UPDATE OF deleted_at ON users.users FOR EACH ROW WHEN ((new.deleted_at IS NOT NULL)) EXECUTE FUNCTION users.erase_metadata();
ALTER TABLE ONLY cart.cart_items
    ADD CONSTRAINT cart_items_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE CASCADE;
ALTER TABLE ONLY cart.discount_codes
    ADD CONSTRAINT discount_codes_discount_id_fkey FOREIGN KEY (discount_id) REFERENCES cart.discounts(id);
ALTER TABLE ONLY cart.inventory_locks
    ADD CONSTRAINT inventory_locks_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE CASCADE;
ALTER TABLE ONLY cart.pages
    ADD CONSTRAINT pages_version_fkey FOREIGN KEY (version) REFERENCES cart.page_versions(id);
ALTER TABLE ONLY cart.saga_states
    ADD CONSTRAINT saga_states_cart_id_fkey FOREIGN KEY (cart_id) REFERENCES cart.carts(id) ON DELETE SET NULL;
ALTER TABLE ONLY cart.shipping_methods
    ADD CONSTRAINT shipping_methods_destination_id_fkey FOREIGN KEY (destination_id) REFERENCES cart.destinations(id) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.categories
    ADD CONSTRAINT categories_parent FOREIGN KEY (parent_id) REFERENCES catalog.categories(id);
ALTER TABLE ONLY catalog.import_chunks
    ADD CONSTRAINT import_chunks_import_id_fkey FOREIGN KEY (import_id) REFERENCES catalog.imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.import_downloads
    ADD CONSTRAINT import_downloads_import_id_fkey FOREIGN KEY (import_id) REFERENCES catalog.imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.import_lines
    ADD CONSTRAINT import_lines_import_id_fkey FOREIGN KEY (import_id) REFERENCES catalog.imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.imported_variants
    ADD CONSTRAINT imported_variants_product_id_fkey FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.inventory_history
    ADD CONSTRAINT inventory_history_product FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order FOREIGN KEY (order_id) REFERENCES catalog.order_holds(order_id);
ALTER TABLE ONLY catalog.inventory_reservations
    ADD CONSTRAINT inventory_reservations_product FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.past_sales
    ADD CONSTRAINT past_sales_product_id_fkey FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.picture_sizes
    ADD CONSTRAINT picture_sizes_file_fkey FOREIGN KEY (file) REFERENCES catalog.pictures(file) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.picture_sources
    ADD CONSTRAINT picture_sources_file_fkey FOREIGN KEY (file) REFERENCES catalog.pictures(file) ON DELETE CASCADE;
ALTER TABLE ONLY catalog.price_history
    ADD CONSTRAINT price_history_product FOREIGN KEY (product_id) REFERENCES catalog.products(id);
ALTER TABLE ONLY catalog.products
    ADD CONSTRAINT products_category FOREIGN KEY (category_id) REFERENCES catalog.categories(id);
ALTER TABLE ONLY catalog.products
    ADD CONSTRAINT products_group FOREIGN KEY (group_id) REFERENCES catalog.product_groups(id);
ALTER TABLE ONLY messaging.bindings
    ADD CONSTRAINT bindings_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.dead_letters
    ADD CONSTRAINT dead_letters_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY messaging.delayed_messages
    ADD CONSTRAINT delayed_messages_queue_id_fkey FOREIGN KEY (queue_id) REFERENCES messaging.queues(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.compensation_log
    ADD CONSTRAINT compensation_log_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.fulfillment_items
    ADD CONSTRAINT fulfillment_items_fulfillment_id_fkey FOREIGN KEY (fulfillment_id) REFERENCES orders.fulfillments(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.fulfillments
    ADD CONSTRAINT fulfillments_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.inventory_reservations
    ADD CONSTRAINT inventory_reservations_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_items
    ADD CONSTRAINT order_items_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_keys
    ADD CONSTRAINT order_keys_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_notes
    ADD CONSTRAINT order_notes_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_refund_parts
    ADD CONSTRAINT order_refund_parts_refund_id_fkey FOREIGN KEY (refund_id) REFERENCES orders.order_refunds(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.order_refunds
    ADD CONSTRAINT order_refunds_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.parcels
    ADD CONSTRAINT parcels_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.return_items
    ADD CONSTRAINT return_items_return_id_fkey FOREIGN KEY (return_id) REFERENCES orders.returns(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.returns
    ADD CONSTRAINT returns_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.saga_states
    ADD CONSTRAINT saga_states_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.sale_checks
    ADD CONSTRAINT sale_checks_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.timeline
    ADD CONSTRAINT timeline_order_id_fkey FOREIGN KEY (order_id) REFERENCES orders.orders(id) ON DELETE CASCADE;
ALTER TABLE ONLY orders.withdrawals
    ADD CONSTRAINT withdrawals_return_id_fkey FOREIGN KEY (return_id) REFERENCES orders.returns(id) ON DELETE SET NULL;
ALTER TABLE ONLY payments.disputes
    ADD CONSTRAINT disputes_payment_id_fkey FOREIGN KEY (payment_id) REFERENCES payments.payments(id);
ALTER TABLE ONLY payments.payment_checks
    ADD CONSTRAINT payment_checks_payment_id_fkey FOREIGN KEY (payment_id) REFERENCES payments.payments(id);
ALTER TABLE ONLY payments.refunds
    ADD CONSTRAINT refunds_payment_id_fkey FOREIGN KEY (payment_id) REFERENCES payments.payments(id);
ALTER TABLE ONLY payments.test_provider_refunds
    ADD CONSTRAINT test_provider_refunds_charge_key_fkey FOREIGN KEY (charge_key) REFERENCES payments.test_provider_charges(key);
ALTER TABLE ONLY users.refresh_tokens
    ADD CONSTRAINT refresh_tokens_user_id_fkey FOREIGN KEY (user_id) REFERENCES users.users(id);
ALTER TABLE ONLY users.staff_invitations
    ADD CONSTRAINT staff_invitations_role_id_fkey FOREIGN KEY (role_id) REFERENCES users.staff_roles(id) ON DELETE CASCADE;
ALTER TABLE ONLY users.users
    ADD CONSTRAINT users_staff_role_id_fkey FOREIGN KEY (staff_role_id) REFERENCES users.staff_roles(id) ON DELETE SET NULL;
