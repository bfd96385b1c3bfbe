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
CREATE FUNCTION public.keep_event_partitions(days_ahead integer, days_kept integer) RETURNS void
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'public'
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
CREATE TABLE public.events (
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
SET default_table_access_method = heap;
CREATE TABLE public.events_archive (
    event_id uuid NOT NULL,
    occurred_at timestamp with time zone NOT NULL,
    event_type text NOT NULL,
    envelope json NOT NULL
);
CREATE TABLE public.events_default (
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
CREATE TABLE public.facts (
    id uuid NOT NULL,
    state json NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    generation integer NOT NULL
)
WITH (fillfactor='70');
CREATE TABLE public.failed_attempts (
    event_id uuid NOT NULL,
    queue text NOT NULL,
    attempts integer DEFAULT 1 NOT NULL,
    last_error text NOT NULL,
    failed_at timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE public.generations (
    is_only boolean DEFAULT true NOT NULL,
    shown integer DEFAULT 0 NOT NULL,
    building integer,
    actor text,
    began_at timestamp with time zone,
    done bigint DEFAULT 0 NOT NULL,
    wanted bigint DEFAULT 0 NOT NULL,
    moved_at timestamp with time zone,
    CONSTRAINT generations_check CHECK ((building <> shown)),
    CONSTRAINT generations_is_only_check CHECK (is_only)
);
CREATE TABLE public.idempotency_records (
    id bigint NOT NULL,
    event_id uuid NOT NULL,
    service_name text NOT NULL,
    action text NOT NULL,
    result jsonb NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE public.idempotency_records ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.idempotency_records_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE public.operator_acts (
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
    CONSTRAINT operator_acts_action_check CHECK ((action = ANY (ARRAY['dead_letter.replay'::text, 'dead_letter.discard'::text, 'outbox.retry'::text, 'outbox.discard'::text, 'saga.retry'::text, 'reports.rebuild'::text]))),
    CONSTRAINT operator_acts_outcome_check CHECK ((outcome = ANY (ARRAY['begun'::text, 'done'::text, 'missing'::text])))
);
CREATE TABLE public.outbox (
    event_id uuid NOT NULL,
    recorded_at timestamp with time zone DEFAULT now() NOT NULL,
    attempts integer DEFAULT 0 NOT NULL,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    last_error text,
    failed_at timestamp with time zone
)
WITH (autovacuum_vacuum_scale_factor='0.0', autovacuum_vacuum_threshold='5000', autovacuum_vacuum_cost_delay='0');
CREATE TABLE public.reports (
    name text NOT NULL,
    day date NOT NULL,
    dimension text NOT NULL,
    currency text NOT NULL,
    label text DEFAULT ''::text NOT NULL,
    count bigint DEFAULT 0 NOT NULL,
    quantity bigint DEFAULT 0 NOT NULL,
    amount numeric(19,4) DEFAULT 0 NOT NULL,
    updated_at timestamp with time zone DEFAULT now() NOT NULL,
    generation integer NOT NULL,
    CONSTRAINT reports_currency_code CHECK (((currency = ''::text) OR (length(currency) = 3)))
)
WITH (fillfactor='70');
CREATE TABLE public.schema_migrations (
    version integer NOT NULL,
    name text NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone DEFAULT now() NOT NULL,
    duration_ms bigint NOT NULL
);
ALTER TABLE ONLY public.events ATTACH PARTITION public.events_default DEFAULT;
REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO prost_analytics;
GRANT SELECT,INSERT ON TABLE public.events TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.events_archive TO prost_analytics;
GRANT SELECT,INSERT ON TABLE public.events_default TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.facts TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.failed_attempts TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.generations TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.idempotency_records TO prost_analytics;
GRANT USAGE ON SEQUENCE public.idempotency_records_id_seq TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.operator_acts TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.outbox TO prost_analytics;
GRANT SELECT,INSERT,DELETE,UPDATE ON TABLE public.reports TO prost_analytics;
GRANT SELECT ON TABLE public.schema_migrations TO prost_analytics;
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
INSERT INTO public.events_archive VALUES
	('01a2aff3-82c6-771b-a180-47c566a039d3', '2026-12-26 01:25:01.254216+00', 'ProductCreated', '{"event_id":"01a2aff3-82c6-771b-a180-47c566a039d3","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","aggregate_version":1,"correlation_id":"01a2aff3-82ba-775f-8148-5f0a03970013","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.254216841Z","source":"products","payload":{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","sku":"TEA-1","name":"Grüner Tee","price":{"amount":"7.90","currency":"EUR"},"category_id":"01a2aff3-82b4-7351-a2a3-7be544516e01","image_url":null}}'),
	('01a2aff3-82da-7129-9632-77e85e24b929', '2026-12-26 01:25:01.274923+00', 'ProductCreated', '{"event_id":"01a2aff3-82da-7129-9632-77e85e24b929","event_type":"ProductCreated","aggregate_type":"product","aggregate_id":"01a2aff3-82d7-7702-a439-2e2db928b167","aggregate_version":1,"correlation_id":"01a2aff3-82d1-75de-ac94-6b27e382634f","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.274923177Z","source":"products","payload":{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","sku":"POT-1","name":"Teapot","price":{"amount":"24.00","currency":"EUR"},"category_id":null,"image_url":null}}'),
	('01a2aff3-843d-72b6-8523-42f429d82f77', '2026-12-26 01:25:01.629504+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-843d-72b6-8523-42f429d82f77","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1cb4aa08-867b-4366-8900-589c0dc93022","aggregate_version":1,"correlation_id":"01a2aff3-8439-71dc-9167-14b7c0236aab","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.629504698Z","source":"cart","payload":{"cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-847c-74e5-b66f-00a0d37155ef', '2026-12-26 01:25:01.692947+00', 'OrderPlaced', '{"event_id":"01a2aff3-847c-74e5-b66f-00a0d37155ef","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":2,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-8460-72e1-8189-43fe99d1876c","version":"1","timestamp":"2026-12-26T01:25:01.692947254Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}'),
	('01a2aff3-84dd-72cb-bfe5-774ae4d6f46e', '2026-12-26 01:25:01.789988+00', 'PaymentProcessed', '{"event_id":"01a2aff3-84dd-72cb-bfe5-774ae4d6f46e","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":1,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-84b6-77ef-8f05-bba00a477db8","version":"1","timestamp":"2026-12-26T01:25:01.789988870Z","source":"payments","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","payment_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","amount":{"amount":"51.24","currency":"EUR"}}}'),
	('01a2aff3-849d-72c0-9167-2fb9a3313716', '2026-12-26 01:25:01.725382+00', 'StockReserved', '{"event_id":"01a2aff3-849d-72c0-9167-2fb9a3313716","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":1,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-847c-74e5-b66f-00a0d37155ef","version":"1","timestamp":"2026-12-26T01:25:01.725382133Z","source":"products","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","reservation_id":"01a2aff3-849b-7111-8231-54bd1be12368","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":2},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":1}],"expires_at":"2026-12-26T02:25:01.722543Z"}}'),
	('01a2aff3-8450-76f4-8dd0-44fd0f1187c1', '2026-12-26 01:25:01.64812+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8450-76f4-8dd0-44fd0f1187c1","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1cb4aa08-867b-4366-8900-589c0dc93022","aggregate_version":2,"correlation_id":"01a2aff3-844d-74f4-b9b4-7a214f3a5185","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:01.648120849Z","source":"cart","payload":{"cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","user_id":null,"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}}'),
	('01a2aff3-8460-72e1-8189-43fe99d1876c', '2026-12-26 01:25:01.664045+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 2, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}, {"sku": "POT-1", "name": "Teapot", "quantity": 1, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "51.24", "currency": "EUR"}, "cart_id": "1cb4aa08-867b-4366-8900-589c0dc93022", "charges": {"tax_total": {"amount": "2.44", "currency": "EUR"}, "included_tax": {"amount": "0.00", "currency": "EUR"}, "shipping_total": {"amount": "9.00", "currency": "EUR"}}, "user_id": "01a2aff3-82a8-7699-b8fe-69ff796f1605", "order_id": "01a2aff3-8460-72e1-8189-43fc64270fa6", "correlation_id": "01a2aff3-8460-72e1-8189-43fd7c5f38db", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-8460-72e1-8189-43fe99d1876c", "timestamp": "2026-12-26T01:25:01.664045361Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "1cb4aa08-867b-4366-8900-589c0dc93022", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-8460-72e1-8189-43fd7c5f38db", "aggregate_version": 3}'),
	('01a2aff3-84b6-77ef-8f05-bba00a477db8', '2026-12-26 01:25:01.750117+00', 'PaymentRequested', '{"event_id":"01a2aff3-84b6-77ef-8f05-bba00a477db8","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":3,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-849d-72c0-9167-2fb9a3313716","version":"1","timestamp":"2026-12-26T01:25:01.750117153Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"51.24","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:01.748274Z"}}'),
	('01a2aff3-84f4-7093-a647-33de6ce6b80f', '2026-12-26 01:25:01.812398+00', 'OrderConfirmed', '{"event_id":"01a2aff3-84f4-7093-a647-33de6ce6b80f","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","aggregate_version":4,"correlation_id":"01a2aff3-8460-72e1-8189-43fd7c5f38db","causation_id":"01a2aff3-84dd-72cb-bfe5-774ae4d6f46e","version":"1","timestamp":"2026-12-26T01:25:01.812398024Z","source":"orders","payload":{"order_id":"01a2aff3-8460-72e1-8189-43fc64270fa6","user_id":"01a2aff3-82a8-7699-b8fe-69ff796f1605","cart_id":"1cb4aa08-867b-4366-8900-589c0dc93022","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"51.24","currency":"EUR"}}}'),
	('01a2aff3-8606-769e-bf01-8d2c311c8ab2', '2026-12-26 01:25:02.086911+00', 'PaymentProcessed', '{"event_id":"01a2aff3-8606-769e-bf01-8d2c311c8ab2","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":1,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85e8-771c-a49b-5e087ccaf591","version":"1","timestamp":"2026-12-26T01:25:02.086911885Z","source":"payments","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","payment_id":"01a2aff3-85c6-7312-8f80-69130a7db355","amount":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-85e4-7419-aed2-f65efd3119f2', '2026-12-26 01:25:02.052837+00', 'StockReserved', '{"event_id":"01a2aff3-85e4-7419-aed2-f65efd3119f2","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":1,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85d8-7575-9115-bf2cbe55cf1d","version":"1","timestamp":"2026-12-26T01:25:02.052837145Z","source":"products","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","reservation_id":"01a2aff3-85e4-7419-aed2-f65d357d8a1a","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.051493Z"}}'),
	('01a2aff3-85bd-73b0-ae8f-2b2ef28ccddd', '2026-12-26 01:25:02.013586+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-85bd-73b0-ae8f-2b2ef28ccddd","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","aggregate_version":1,"correlation_id":"01a2aff3-85bc-7347-ad29-ea29b754bde6","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.013586231Z","source":"cart","payload":{"cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-85c6-7312-8f80-6915f46daea2', '2026-12-26 01:25:02.022444+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "c02bc5c2-a9c8-40f9-8bee-5f3d553139c1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-85c6-7312-8f80-69130a7db355", "correlation_id": "01a2aff3-85c6-7312-8f80-6914af63c6db", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-85c6-7312-8f80-6915f46daea2", "timestamp": "2026-12-26T01:25:02.022444119Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "c02bc5c2-a9c8-40f9-8bee-5f3d553139c1", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-85c6-7312-8f80-6914af63c6db", "aggregate_version": 2}'),
	('01a2aff3-85d8-7575-9115-bf2cbe55cf1d', '2026-12-26 01:25:02.040142+00', 'OrderPlaced', '{"event_id":"01a2aff3-85d8-7575-9115-bf2cbe55cf1d","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":2,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85c6-7312-8f80-6915f46daea2","version":"1","timestamp":"2026-12-26T01:25:02.040142552Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-85e8-771c-a49b-5e087ccaf591', '2026-12-26 01:25:02.056154+00', 'PaymentRequested', '{"event_id":"01a2aff3-85e8-771c-a49b-5e087ccaf591","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":3,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-85e4-7419-aed2-f65efd3119f2","version":"1","timestamp":"2026-12-26T01:25:02.056154046Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.055159Z"}}'),
	('01a2aff3-8610-76fd-861b-fe19472b4062', '2026-12-26 01:25:02.096202+00', 'OrderConfirmed', '{"event_id":"01a2aff3-8610-76fd-861b-fe19472b4062","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-85c6-7312-8f80-69130a7db355","aggregate_version":4,"correlation_id":"01a2aff3-85c6-7312-8f80-6914af63c6db","causation_id":"01a2aff3-8606-769e-bf01-8d2c311c8ab2","version":"1","timestamp":"2026-12-26T01:25:02.096202203Z","source":"orders","payload":{"order_id":"01a2aff3-85c6-7312-8f80-69130a7db355","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"c02bc5c2-a9c8-40f9-8bee-5f3d553139c1","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-869b-750c-9046-839061ade5e9', '2026-12-26 01:25:02.235598+00', 'OrderPlaced', '{"event_id":"01a2aff3-869b-750c-9046-839061ade5e9","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":2,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-8688-77b3-896b-870d730a77a1","version":"1","timestamp":"2026-12-26T01:25:02.235598775Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-86ac-77d7-96d3-702777b59306', '2026-12-26 01:25:02.252477+00', 'PaymentRequested', '{"event_id":"01a2aff3-86ac-77d7-96d3-702777b59306","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":3,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86a3-7396-9955-89dc6289de1c","version":"1","timestamp":"2026-12-26T01:25:02.252477984Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.251635Z"}}'),
	('01a2aff3-86bf-730e-b14c-a3a525d9d75b', '2026-12-26 01:25:02.271045+00', 'PaymentProcessed', '{"event_id":"01a2aff3-86bf-730e-b14c-a3a525d9d75b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":1,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86ac-77d7-96d3-702777b59306","version":"1","timestamp":"2026-12-26T01:25:02.271045495Z","source":"payments","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","payment_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","amount":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-86a3-7396-9955-89dc6289de1c', '2026-12-26 01:25:02.243626+00', 'StockReserved', '{"event_id":"01a2aff3-86a3-7396-9955-89dc6289de1c","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":1,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-869b-750c-9046-839061ade5e9","version":"1","timestamp":"2026-12-26T01:25:02.243626959Z","source":"products","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","reservation_id":"01a2aff3-86a3-7396-9955-89db8e702f9e","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.242593Z"}}'),
	('01a2aff3-867a-76ca-a766-a2f61ee8dcdd', '2026-12-26 01:25:02.202168+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-867a-76ca-a766-a2f61ee8dcdd","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","aggregate_version":1,"correlation_id":"01a2aff3-8677-721f-a0a1-909b637d8c1c","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.202168471Z","source":"cart","payload":{"cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8688-77b3-896b-870d730a77a1', '2026-12-26 01:25:02.216666+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8688-77b3-896b-870bbe76c9bd", "correlation_id": "01a2aff3-8688-77b3-896b-870c2fb15f92", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-8688-77b3-896b-870d730a77a1", "timestamp": "2026-12-26T01:25:02.216666892Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-8688-77b3-896b-870c2fb15f92", "aggregate_version": 2}'),
	('01a2aff3-873a-7513-8c58-4f87655e6ffb', '2026-12-26 01:25:02.394956+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-873a-7513-8c58-4f87655e6ffb","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","aggregate_version":1,"correlation_id":"01a2aff3-8732-75c5-be98-2fb514ac225d","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.394956808Z","source":"cart","payload":{"cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8751-7511-a168-44b074b0a5fb', '2026-12-26 01:25:02.4178+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "correlation_id": "01a2aff3-8751-7511-a168-44af9f5b1f32", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-8751-7511-a168-44b074b0a5fb", "timestamp": "2026-12-26T01:25:02.417800016Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-8751-7511-a168-44af9f5b1f32", "aggregate_version": 2}'),
	('01a2aff3-86cc-775e-ab6c-b318472d98e4', '2026-12-26 01:25:02.284009+00', 'OrderConfirmed', '{"event_id":"01a2aff3-86cc-775e-ab6c-b318472d98e4","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":4,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":"01a2aff3-86bf-730e-b14c-a3a525d9d75b","version":"1","timestamp":"2026-12-26T01:25:02.284009231Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-8760-748a-a92f-188faba9c026', '2026-12-26 01:25:02.432082+00', 'OrderPlaced', '{"event_id":"01a2aff3-8760-748a-a92f-188faba9c026","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8751-7511-a168-44b074b0a5fb","version":"1","timestamp":"2026-12-26T01:25:02.432082923Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-877d-757f-8ab9-6721bc7f1dbf', '2026-12-26 01:25:02.461221+00', 'PaymentRequested', '{"event_id":"01a2aff3-877d-757f-8ab9-6721bc7f1dbf","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":3,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-876b-7266-b8e0-62cc6186dfd5","version":"1","timestamp":"2026-12-26T01:25:02.461221820Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.455723Z"}}'),
	('01a2aff3-8792-71dd-8bfb-7583362b0800', '2026-12-26 01:25:02.482496+00', 'OrderConfirmed', '{"event_id":"01a2aff3-8792-71dd-8bfb-7583362b0800","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":4,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-878e-749b-8c04-82d6b1c9c36b","version":"1","timestamp":"2026-12-26T01:25:02.482496991Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-878e-749b-8c04-82d6b1c9c36b', '2026-12-26 01:25:02.478899+00', 'PaymentProcessed', '{"event_id":"01a2aff3-878e-749b-8c04-82d6b1c9c36b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":1,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-877d-757f-8ab9-6721bc7f1dbf","version":"1","timestamp":"2026-12-26T01:25:02.478899905Z","source":"payments","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","payment_id":"01a2aff3-8751-7511-a168-44aef3352256","amount":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-876b-7266-b8e0-62cc6186dfd5', '2026-12-26 01:25:02.443205+00', 'StockReserved', '{"event_id":"01a2aff3-876b-7266-b8e0-62cc6186dfd5","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":1,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8760-748a-a92f-188faba9c026","version":"1","timestamp":"2026-12-26T01:25:02.443205682Z","source":"products","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","reservation_id":"01a2aff3-8764-763b-a0be-4399dbf4b397","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.435744Z"}}'),
	('01a2aff3-882a-760a-8fe9-7eafac833ab4', '2026-12-26 01:25:02.634966+00', 'StockReserved', '{"event_id":"01a2aff3-882a-760a-8fe9-7eafac833ab4","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":1,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8824-76af-90b0-30e806e2b88f","version":"1","timestamp":"2026-12-26T01:25:02.634966875Z","source":"products","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","reservation_id":"01a2aff3-8828-71ff-bbdb-3ee7b863f7c9","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.631618Z"}}'),
	('01a2aff3-880a-73fa-9518-3248aa6bb6ba', '2026-12-26 01:25:02.602794+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-880a-73fa-9518-3248aa6bb6ba","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","aggregate_version":1,"correlation_id":"01a2aff3-8807-71fb-ace3-15f01a893f20","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.602794207Z","source":"cart","payload":{"cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8812-76d1-bbc3-62863c89fdf3', '2026-12-26 01:25:02.610991+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "6fef650d-89e8-45dc-8f58-499399ff5ef1", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8812-76d1-bbc3-62848641fb8e", "correlation_id": "01a2aff3-8812-76d1-bbc3-62856ca4b5af", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-8812-76d1-bbc3-62863c89fdf3", "timestamp": "2026-12-26T01:25:02.610991949Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "6fef650d-89e8-45dc-8f58-499399ff5ef1", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-8812-76d1-bbc3-62856ca4b5af", "aggregate_version": 2}'),
	('01a2aff3-8824-76af-90b0-30e806e2b88f', '2026-12-26 01:25:02.628078+00', 'OrderPlaced', '{"event_id":"01a2aff3-8824-76af-90b0-30e806e2b88f","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":2,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8812-76d1-bbc3-62863c89fdf3","version":"1","timestamp":"2026-12-26T01:25:02.628078836Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-8831-7293-81fa-e9c285b83878', '2026-12-26 01:25:02.641296+00', 'PaymentRequested', '{"event_id":"01a2aff3-8831-7293-81fa-e9c285b83878","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":3,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-882a-760a-8fe9-7eafac833ab4","version":"1","timestamp":"2026-12-26T01:25:02.641296148Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.640155Z"}}'),
	('01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', '2026-12-26 01:25:02.680929+00', 'OrderConfirmed', '{"event_id":"01a2aff3-8858-70dd-a9d2-dcc639f6a7ef","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":4,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8853-7027-9eca-e445478d260b","version":"1","timestamp":"2026-12-26T01:25:02.680929438Z","source":"orders","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"6fef650d-89e8-45dc-8f58-499399ff5ef1","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-88b5-71db-83d1-45dda4d2d55b', '2026-12-26 01:25:02.773967+00', 'OrderPlaced', '{"event_id":"01a2aff3-88b5-71db-83d1-45dda4d2d55b","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":2,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88b0-7426-87d0-21b84b556592","version":"1","timestamp":"2026-12-26T01:25:02.773967536Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-88c4-7587-9c0a-d7b08f67274d', '2026-12-26 01:25:02.78827+00', 'PaymentRequested', '{"event_id":"01a2aff3-88c4-7587-9c0a-d7b08f67274d","event_type":"PaymentRequested","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":3,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88bc-75ba-bc13-f9bc3ddb3138","version":"1","timestamp":"2026-12-26T01:25:02.788270651Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["INVENTORY_RESERVED"],"amount":{"amount":"12.80","currency":"EUR"},"payment_method":"pm_card_visa","due_at":"2026-12-26T01:55:02.787437Z"}}'),
	('01a2aff3-8853-7027-9eca-e445478d260b', '2026-12-26 01:25:02.675393+00', 'PaymentProcessed', '{"event_id":"01a2aff3-8853-7027-9eca-e445478d260b","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","aggregate_version":1,"correlation_id":"01a2aff3-8812-76d1-bbc3-62856ca4b5af","causation_id":"01a2aff3-8831-7293-81fa-e9c285b83878","version":"1","timestamp":"2026-12-26T01:25:02.675393801Z","source":"payments","payload":{"order_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","payment_id":"01a2aff3-8812-76d1-bbc3-62848641fb8e","amount":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-88e3-770b-9600-caf9dcdb4e99', '2026-12-26 01:25:02.819009+00', 'PaymentProcessed', '{"event_id":"01a2aff3-88e3-770b-9600-caf9dcdb4e99","event_type":"PaymentProcessed","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":1,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88c4-7587-9c0a-d7b08f67274d","version":"1","timestamp":"2026-12-26T01:25:02.819009925Z","source":"payments","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","payment_id":"01a2aff3-88b0-7426-87d0-21b632117127","amount":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', '2026-12-26 01:25:02.780316+00', 'StockReserved', '{"event_id":"01a2aff3-88bc-75ba-bc13-f9bc3ddb3138","event_type":"StockReserved","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":1,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88b5-71db-83d1-45dda4d2d55b","version":"1","timestamp":"2026-12-26T01:25:02.780316045Z","source":"products","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","reservation_id":"01a2aff3-88bb-773b-a43c-aadeec6f9092","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}],"expires_at":"2026-12-26T02:25:02.779395Z"}}'),
	('01a2aff3-889b-7099-aadc-e271cb2ea7b8', '2026-12-26 01:25:02.747781+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-889b-7099-aadc-e271cb2ea7b8","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"ca70759a-32e2-499b-a271-2700312d1314","aggregate_version":1,"correlation_id":"01a2aff3-889a-7734-8f09-342f546b2d50","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.747781018Z","source":"cart","payload":{"cart_id":"ca70759a-32e2-499b-a271-2700312d1314","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-88b0-7426-87d0-21b84b556592', '2026-12-26 01:25:02.768107+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "TEA-1", "name": "Grüner Tee", "quantity": 1, "product_id": "01a2aff3-82bd-73cf-912c-31e6775df4ba", "unit_price": {"amount": "7.90", "currency": "EUR"}}], "total": {"amount": "12.80", "currency": "EUR"}, "cart_id": "ca70759a-32e2-499b-a271-2700312d1314", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "2.04", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-88b0-7426-87d0-21b632117127", "correlation_id": "01a2aff3-88b0-7426-87d0-21b7d0b16cff", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-88b0-7426-87d0-21b84b556592", "timestamp": "2026-12-26T01:25:02.768107953Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "ca70759a-32e2-499b-a271-2700312d1314", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-88b0-7426-87d0-21b7d0b16cff", "aggregate_version": 2}'),
	('01a2aff3-88e7-72dc-8630-97c72cd65eb3', '2026-12-26 01:25:02.823895+00', 'OrderConfirmed', '{"event_id":"01a2aff3-88e7-72dc-8630-97c72cd65eb3","event_type":"OrderConfirmed","aggregate_type":"order","aggregate_id":"01a2aff3-88b0-7426-87d0-21b632117127","aggregate_version":4,"correlation_id":"01a2aff3-88b0-7426-87d0-21b7d0b16cff","causation_id":"01a2aff3-88e3-770b-9600-caf9dcdb4e99","version":"1","timestamp":"2026-12-26T01:25:02.823895154Z","source":"orders","payload":{"order_id":"01a2aff3-88b0-7426-87d0-21b632117127","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"ca70759a-32e2-499b-a271-2700312d1314","statuses":["PAYMENT_PROCESSED","CONFIRMED"],"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}],"total":{"amount":"12.80","currency":"EUR"}}}'),
	('01a2aff3-895d-77a0-a27c-23638d7a3078', '2026-12-26 01:25:02.941653+00', 'OrderShipped', '{"source": "orders", "payload": {"user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-85c6-7312-8f80-69130a7db355", "statuses": ["SHIPPED"]}, "version": "1", "event_id": "01a2aff3-895d-77a0-a27c-23638d7a3078", "timestamp": "2026-12-26T01:25:02.941653906Z", "event_type": "OrderShipped", "aggregate_id": "01a2aff3-85c6-7312-8f80-69130a7db355", "causation_id": null, "aggregate_type": "order", "correlation_id": "01a2aff3-85c6-7312-8f80-6914af63c6db", "aggregate_version": 5}'),
	('01a2aff3-896d-76be-af3e-86f5ac13a3b7', '2026-12-26 01:25:02.957131+00', 'OrderShipped', '{"source": "orders", "payload": {"user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8688-77b3-896b-870bbe76c9bd", "statuses": ["SHIPPED"]}, "version": "1", "event_id": "01a2aff3-896d-76be-af3e-86f5ac13a3b7", "timestamp": "2026-12-26T01:25:02.957131019Z", "event_type": "OrderShipped", "aggregate_id": "01a2aff3-8688-77b3-896b-870bbe76c9bd", "causation_id": null, "aggregate_type": "order", "correlation_id": "01a2aff3-8688-77b3-896b-870c2fb15f92", "aggregate_version": 5}'),
	('01a2aff3-8977-7336-8faf-d199dc29fc97', '2026-12-26 01:25:02.96714+00', 'OrderDelivered', '{"event_id":"01a2aff3-8977-7336-8faf-d199dc29fc97","event_type":"OrderDelivered","aggregate_type":"order","aggregate_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","aggregate_version":7,"correlation_id":"01a2aff3-8688-77b3-896b-870c2fb15f92","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.967140333Z","source":"orders","payload":{"order_id":"01a2aff3-8688-77b3-896b-870bbe76c9bd","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["DELIVERED"]}}'),
	('01a2aff3-8982-77ab-888a-2a582ef9df31', '2026-12-26 01:25:02.978565+00', 'RefundRequested', '{"event_id":"01a2aff3-8982-77ab-888a-2a582ef9df31","event_type":"RefundRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":5,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:02.978565689Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","statuses":["CANCELLING"],"reason":"order_cancelled"}}'),
	('01a2aff3-89b0-72fa-80ff-886e70d40bde', '2026-12-26 01:25:03.024446+00', 'ReleaseRequested', '{"event_id":"01a2aff3-89b0-72fa-80ff-886e70d40bde","event_type":"ReleaseRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":6,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-89a7-7566-b90d-6f36c25e1cd9","version":"1","timestamp":"2026-12-26T01:25:03.024446999Z","source":"orders","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","user_id":"01a2aff3-80e8-7434-a31b-3416c4a79f22","cart_id":"9b0b5010-f5cf-4208-ad79-6ade65c88793","statuses":["CANCELLING"]}}'),
	('01a2aff3-89ce-77d8-af35-0bb11bae9342', '2026-12-26 01:25:03.054484+00', 'OrderCancelled', '{"source": "orders", "payload": {"cart_id": "9b0b5010-f5cf-4208-ad79-6ade65c88793", "user_id": "01a2aff3-80e8-7434-a31b-3416c4a79f22", "order_id": "01a2aff3-8751-7511-a168-44aef3352256", "statuses": ["CANCELLED"]}, "version": "1", "event_id": "01a2aff3-89ce-77d8-af35-0bb11bae9342", "timestamp": "2026-12-26T01:25:03.054484889Z", "event_type": "OrderCancelled", "aggregate_id": "01a2aff3-8751-7511-a168-44aef3352256", "causation_id": "01a2aff3-89bc-74e4-87dd-5220666560d9", "aggregate_type": "order", "correlation_id": "01a2aff3-8751-7511-a168-44af9f5b1f32", "aggregate_version": 7}'),
	('01a2aff3-89a7-7566-b90d-6f36c25e1cd9', '2026-12-26 01:25:03.015852+00', 'PaymentRefunded', '{"event_id":"01a2aff3-89a7-7566-b90d-6f36c25e1cd9","event_type":"PaymentRefunded","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-8982-77ab-888a-2a582ef9df31","version":"1","timestamp":"2026-12-26T01:25:03.015852013Z","source":"payments","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","payment_id":"01a2aff3-8751-7511-a168-44aef3352256","amount":{"amount":"12.80","currency":"EUR"},"complete":true}}'),
	('01a2aff3-89bc-74e4-87dd-5220666560d9', '2026-12-26 01:25:03.036562+00', 'StockReleased', '{"event_id":"01a2aff3-89bc-74e4-87dd-5220666560d9","event_type":"StockReleased","aggregate_type":"order","aggregate_id":"01a2aff3-8751-7511-a168-44aef3352256","aggregate_version":2,"correlation_id":"01a2aff3-8751-7511-a168-44af9f5b1f32","causation_id":"01a2aff3-89b0-72fa-80ff-886e70d40bde","version":"1","timestamp":"2026-12-26T01:25:03.036562056Z","source":"products","payload":{"order_id":"01a2aff3-8751-7511-a168-44aef3352256","reservation_id":"01a2aff3-8764-763b-a0be-4399dbf4b397","lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1}]}}'),
	('01a2aff3-8a60-73cd-8542-a04dd550ffb1', '2026-12-26 01:25:03.200852+00', 'StockReservationFailed', '{"event_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","event_type":"StockReservationFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":1,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a44-727f-ac3b-ac0e0064e4cd","version":"1","timestamp":"2026-12-26T01:25:03.200852737Z","source":"products","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","refusal":"OUT_OF_STOCK","lines":[{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","refusal":"OUT_OF_STOCK"}]}}'),
	('01a2aff3-8a2e-75ce-94c9-8501048d980d', '2026-12-26 01:25:03.15096+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8a2e-75ce-94c9-8501048d980d","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"8b55ff16-6c29-4a42-9518-042501df4747","aggregate_version":1,"correlation_id":"01a2aff3-8a2d-7541-b16a-419ea32e2d42","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.150960435Z","source":"cart","payload":{"cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","user_id":null,"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}}'),
	('01a2aff3-8a3a-7447-b720-86f119d30f10', '2026-12-26 01:25:03.162223+00', 'CartCheckoutInitiated', '{"source": "cart", "payload": {"lines": [{"sku": "POT-1", "name": "Teapot", "quantity": 2, "product_id": "01a2aff3-82d7-7702-a439-2e2db928b167", "unit_price": {"amount": "24.00", "currency": "EUR"}}], "total": {"amount": "52.90", "currency": "EUR"}, "cart_id": "8b55ff16-6c29-4a42-9518-042501df4747", "charges": {"tax_total": {"amount": "0.00", "currency": "EUR"}, "included_tax": {"amount": "8.45", "currency": "EUR"}, "shipping_total": {"amount": "4.90", "currency": "EUR"}}, "user_id": "01a2aff3-816c-777c-bcd6-0f72eec379dd", "order_id": "01a2aff3-8a3a-7447-b720-86efcd6756ee", "correlation_id": "01a2aff3-8a3a-7447-b720-86f01a717a12", "payment_method": "pm_card_visa", "shipping_address": {"city": "", "line1": "", "full_name": "", "postal_code": "", "country_code": "ZZ"}}, "version": "1", "event_id": "01a2aff3-8a3a-7447-b720-86f119d30f10", "timestamp": "2026-12-26T01:25:03.162223788Z", "event_type": "CartCheckoutInitiated", "aggregate_id": "8b55ff16-6c29-4a42-9518-042501df4747", "causation_id": null, "aggregate_type": "cart", "correlation_id": "01a2aff3-8a3a-7447-b720-86f01a717a12", "aggregate_version": 2}'),
	('01a2aff3-8a71-7577-98eb-998756713b17', '2026-12-26 01:25:03.217373+00', 'CartReopened', '{"event_id":"01a2aff3-8a71-7577-98eb-998756713b17","event_type":"CartReopened","aggregate_type":"cart","aggregate_id":"8b55ff16-6c29-4a42-9518-042501df4747","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a64-75c1-a0f6-56dd9b8c4378","version":"1","timestamp":"2026-12-26T01:25:03.217373544Z","source":"cart","payload":{"cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee"}}'),
	('01a2aff3-8a44-727f-ac3b-ac0e0064e4cd', '2026-12-26 01:25:03.172463+00', 'OrderPlaced', '{"event_id":"01a2aff3-8a44-727f-ac3b-ac0e0064e4cd","event_type":"OrderPlaced","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":2,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a3a-7447-b720-86f119d30f10","version":"1","timestamp":"2026-12-26T01:25:03.172463643Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["CART_VALIDATED"],"lines":[{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":2,"unit_price":{"amount":"24.00","currency":"EUR"}}],"total":{"amount":"52.90","currency":"EUR"}}}'),
	('01a2aff3-8a64-75c1-a0f6-56dc9115c4a3', '2026-12-26 01:25:03.204839+00', 'OrderFailed', '{"event_id":"01a2aff3-8a64-75c1-a0f6-56dc9115c4a3","event_type":"OrderFailed","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","version":"1","timestamp":"2026-12-26T01:25:03.204839302Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["FAILED"],"code":"OUT_OF_STOCK","reason":"Teapot: not enough in stock. Change your cart and try again."}}'),
	('01a2aff3-8a64-75c1-a0f6-56dd9b8c4378', '2026-12-26 01:25:03.204843+00', 'ReopenRequested', '{"event_id":"01a2aff3-8a64-75c1-a0f6-56dd9b8c4378","event_type":"ReopenRequested","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":3,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a60-73cd-8542-a04dd550ffb1","version":"1","timestamp":"2026-12-26T01:25:03.204843219Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["FAILED"]}}'),
	('01a2aff3-8a7b-7767-a977-efc6d4c987dd', '2026-12-26 01:25:03.227041+00', 'OrderRolledBack', '{"event_id":"01a2aff3-8a7b-7767-a977-efc6d4c987dd","event_type":"OrderRolledBack","aggregate_type":"order","aggregate_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","aggregate_version":4,"correlation_id":"01a2aff3-8a3a-7447-b720-86f01a717a12","causation_id":"01a2aff3-8a71-7577-98eb-998756713b17","version":"1","timestamp":"2026-12-26T01:25:03.227041820Z","source":"orders","payload":{"order_id":"01a2aff3-8a3a-7447-b720-86efcd6756ee","user_id":"01a2aff3-816c-777c-bcd6-0f72eec379dd","cart_id":"8b55ff16-6c29-4a42-9518-042501df4747","statuses":["COMPENSATED"]}}'),
	('01a2aff3-8abc-7757-88a8-3ecb17de5122', '2026-12-26 01:25:03.292972+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8abc-7757-88a8-3ecb17de5122","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","aggregate_version":1,"correlation_id":"01a2aff3-8abc-7434-8034-1de329f8d836","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.292972556Z","source":"cart","payload":{"cart_id":"a0f762ce-fe22-4ac9-ab0d-09428c3dc31b","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8ac6-74f5-b40f-d77aac660c82', '2026-12-26 01:25:03.302165+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8ac6-74f5-b40f-d77aac660c82","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","aggregate_version":1,"correlation_id":"01a2aff3-8ac5-7316-8a16-e2c13e9d8fee","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.302165110Z","source":"cart","payload":{"cart_id":"1dfb3d67-494a-4118-b58d-f7f7fc6699e5","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8ad5-7654-9b42-bf15ef4a54ab', '2026-12-26 01:25:03.31724+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8ad5-7654-9b42-bf15ef4a54ab","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","aggregate_version":1,"correlation_id":"01a2aff3-8ad4-7685-b769-52f80ec8bc93","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.317240151Z","source":"cart","payload":{"cart_id":"dab33657-0785-40b6-9726-0c8d41f1ef46","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8add-7465-b712-13f127583add', '2026-12-26 01:25:03.325036+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8add-7465-b712-13f127583add","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","aggregate_version":1,"correlation_id":"01a2aff3-8adc-7033-a04e-c8e7cc8a5b3f","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.325036500Z","source":"cart","payload":{"cart_id":"c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}'),
	('01a2aff3-8aeb-74f4-bc5f-fcf043338d47', '2026-12-26 01:25:03.33937+00', 'ItemAddedToCart', '{"event_id":"01a2aff3-8aeb-74f4-bc5f-fcf043338d47","event_type":"ItemAddedToCart","aggregate_type":"cart","aggregate_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","aggregate_version":1,"correlation_id":"01a2aff3-8ae8-7706-8554-454416e9e73d","causation_id":null,"version":"1","timestamp":"2026-12-26T01:25:03.339370924Z","source":"cart","payload":{"cart_id":"23929068-6b4b-40e3-af08-5f4cb57aa1eb","user_id":null,"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}}');
INSERT INTO public.facts VALUES
	('01a2aff3-8812-76d1-bbc3-62848641fb8e', '{"checkout_at":"2026-12-26T01:25:02.610991949Z","reserved_at":"2026-12-26T01:25:02.634966875Z","paid_at":"2026-12-26T01:25:02.675393801Z","sale":{"at":"2026-12-26T01:25:02.680929438Z","total":{"amount":"12.80","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}]}}', '2026-12-26 01:25:02.927005+00', 0),
	('1cb4aa08-867b-4366-8900-589c0dc93022', '{"first_filled_at":"2026-12-26T01:25:01.629504698Z","additions":{"1":{"at":"2026-12-26T01:25:01.629504698Z","value":{"amount":"15.80","currency":"EUR"}},"2":{"at":"2026-12-26T01:25:01.648120849Z","value":{"amount":"24.00","currency":"EUR"}}},"checked_out":3}', '2026-12-26 01:25:01.914736+00', 0),
	('01a2aff3-8460-72e1-8189-43fc64270fa6', '{"checkout_at":"2026-12-26T01:25:01.664045361Z","reserved_at":"2026-12-26T01:25:01.725382133Z","paid_at":"2026-12-26T01:25:01.789988870Z","sale":{"at":"2026-12-26T01:25:01.812398024Z","total":{"amount":"51.24","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":2,"unit_price":{"amount":"7.90","currency":"EUR"}},{"product_id":"01a2aff3-82d7-7702-a439-2e2db928b167","name":"Teapot","sku":"POT-1","quantity":1,"unit_price":{"amount":"24.00","currency":"EUR"}}]}}', '2026-12-26 01:25:01.994329+00', 0),
	('01a2aff3-85c6-7312-8f80-69130a7db355', '{"checkout_at":"2026-12-26T01:25:02.022444119Z","reserved_at":"2026-12-26T01:25:02.052837145Z","paid_at":"2026-12-26T01:25:02.086911885Z","sale":{"at":"2026-12-26T01:25:02.096202203Z","total":{"amount":"12.80","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}]},"shipped_at":"2026-12-26T01:25:02.941653906Z"}', '2026-12-26 01:25:03.066623+00', 0),
	('01a2aff3-8688-77b3-896b-870bbe76c9bd', '{"checkout_at":"2026-12-26T01:25:02.216666892Z","reserved_at":"2026-12-26T01:25:02.243626959Z","paid_at":"2026-12-26T01:25:02.271045495Z","sale":{"at":"2026-12-26T01:25:02.284009231Z","total":{"amount":"12.80","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}]},"shipped_at":"2026-12-26T01:25:02.957131019Z","delivered_at":"2026-12-26T01:25:02.967140333Z"}', '2026-12-26 01:25:03.066623+00', 0),
	('c02bc5c2-a9c8-40f9-8bee-5f3d553139c1', '{"first_filled_at":"2026-12-26T01:25:02.013586231Z","additions":{"1":{"at":"2026-12-26T01:25:02.013586231Z","value":{"amount":"7.90","currency":"EUR"}}},"checked_out":2}', '2026-12-26 01:25:02.178864+00', 0),
	('01a2aff3-8751-7511-a168-44aef3352256', '{"checkout_at":"2026-12-26T01:25:02.417800016Z","reserved_at":"2026-12-26T01:25:02.443205682Z","paid_at":"2026-12-26T01:25:02.478899905Z","sale":{"at":"2026-12-26T01:25:02.482496991Z","total":{"amount":"12.80","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}]},"cancelled_at":"2026-12-26T01:25:03.054484889Z","refunds":{"2":{"at":"2026-12-26T01:25:03.015852013Z","amount":{"amount":"12.80","currency":"EUR"}}}}', '2026-12-26 01:25:03.200235+00', 0),
	('9b0b5010-f5cf-4208-ad79-6ade65c88793', '{"first_filled_at":"2026-12-26T01:25:02.394956808Z","additions":{"1":{"at":"2026-12-26T01:25:02.394956808Z","value":{"amount":"7.90","currency":"EUR"}}},"checked_out":2}', '2026-12-26 01:25:02.454672+00', 0),
	('cf19fbdb-4dee-4e2f-92d3-3ed8c65e9b89', '{"first_filled_at":"2026-12-26T01:25:02.202168471Z","additions":{"1":{"at":"2026-12-26T01:25:02.202168471Z","value":{"amount":"7.90","currency":"EUR"}}},"checked_out":2}', '2026-12-26 01:25:02.454672+00', 0),
	('6fef650d-89e8-45dc-8f58-499399ff5ef1', '{"first_filled_at":"2026-12-26T01:25:02.602794207Z","additions":{"1":{"at":"2026-12-26T01:25:02.602794207Z","value":{"amount":"7.90","currency":"EUR"}}},"checked_out":2}', '2026-12-26 01:25:02.722154+00', 0),
	('ca70759a-32e2-499b-a271-2700312d1314', '{"first_filled_at":"2026-12-26T01:25:02.747781018Z","additions":{"1":{"at":"2026-12-26T01:25:02.747781018Z","value":{"amount":"7.90","currency":"EUR"}}},"checked_out":2}', '2026-12-26 01:25:02.979181+00', 0),
	('01a2aff3-88b0-7426-87d0-21b632117127', '{"checkout_at":"2026-12-26T01:25:02.768107953Z","reserved_at":"2026-12-26T01:25:02.780316045Z","paid_at":"2026-12-26T01:25:02.819009925Z","sale":{"at":"2026-12-26T01:25:02.823895154Z","total":{"amount":"12.80","currency":"EUR"},"lines":[{"product_id":"01a2aff3-82bd-73cf-912c-31e6775df4ba","name":"Grüner Tee","sku":"TEA-1","quantity":1,"unit_price":{"amount":"7.90","currency":"EUR"}}]}}', '2026-12-26 01:25:03.066623+00', 0),
	('8b55ff16-6c29-4a42-9518-042501df4747', '{"first_filled_at":"2026-12-26T01:25:03.150960435Z","additions":{"1":{"at":"2026-12-26T01:25:03.150960435Z","value":{"amount":"48.00","currency":"EUR"}}},"checked_out":2,"reopened":[3,"2026-12-26T01:25:03.217373544Z"]}', '2026-12-26 01:25:03.250619+00', 0),
	('01a2aff3-8a3a-7447-b720-86efcd6756ee', '{"checkout_at":"2026-12-26T01:25:03.162223788Z","failure_code":"OUT_OF_STOCK","rolled_back_at":"2026-12-26T01:25:03.227041820Z"}', '2026-12-26 01:25:03.324699+00', 0),
	('1dfb3d67-494a-4118-b58d-f7f7fc6699e5', '{"first_filled_at":"2026-12-26T01:25:03.302165110Z","additions":{"1":{"at":"2026-12-26T01:25:03.302165110Z","value":{"amount":"7.90","currency":"EUR"}}}}', '2026-12-26 01:25:03.518698+00', 0),
	('23929068-6b4b-40e3-af08-5f4cb57aa1eb', '{"first_filled_at":"2026-12-26T01:25:03.339370924Z","additions":{"1":{"at":"2026-12-26T01:25:03.339370924Z","value":{"amount":"7.90","currency":"EUR"}}}}', '2026-12-26 01:25:03.518698+00', 0),
	('a0f762ce-fe22-4ac9-ab0d-09428c3dc31b', '{"first_filled_at":"2026-12-26T01:25:03.292972556Z","additions":{"1":{"at":"2026-12-26T01:25:03.292972556Z","value":{"amount":"7.90","currency":"EUR"}}}}', '2026-12-26 01:25:03.518698+00', 0),
	('c27ad672-f51d-4ae1-9dd3-cb5e5dcc16ea', '{"first_filled_at":"2026-12-26T01:25:03.325036500Z","additions":{"1":{"at":"2026-12-26T01:25:03.325036500Z","value":{"amount":"7.90","currency":"EUR"}}}}', '2026-12-26 01:25:03.518698+00', 0),
	('dab33657-0785-40b6-9726-0c8d41f1ef46', '{"first_filled_at":"2026-12-26T01:25:03.317240151Z","additions":{"1":{"at":"2026-12-26T01:25:03.317240151Z","value":{"amount":"7.90","currency":"EUR"}}}}', '2026-12-26 01:25:03.518698+00', 0);
INSERT INTO public.generations VALUES
	(true, 0, NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO public.idempotency_records OVERRIDING SYSTEM VALUE VALUES
	(1, '01a2aff3-82c6-771b-a180-47c566a039d3', 'analytics', 'ProductCreated', '"applied"', '2026-12-26 01:25:01.275651+00'),
	(2, '01a2aff3-82da-7129-9632-77e85e24b929', 'analytics', 'ProductCreated', '"applied"', '2026-12-26 01:25:01.558337+00'),
	(3, '01a2aff3-843d-72b6-8523-42f429d82f77', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:01.650684+00'),
	(4, '01a2aff3-847c-74e5-b66f-00a0d37155ef', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:01.721204+00'),
	(5, '01a2aff3-84dd-72cb-bfe5-774ae4d6f46e', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:01.812892+00'),
	(6, '01a2aff3-849d-72c0-9167-2fb9a3313716', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:01.842766+00'),
	(7, '01a2aff3-8450-76f4-8dd0-44fd0f1187c1', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:01.914736+00'),
	(8, '01a2aff3-8460-72e1-8189-43fe99d1876c', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:01.914736+00'),
	(9, '01a2aff3-84b6-77ef-8f05-bba00a477db8', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:01.994329+00'),
	(10, '01a2aff3-84f4-7093-a647-33de6ce6b80f', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:01.994329+00'),
	(11, '01a2aff3-8606-769e-bf01-8d2c311c8ab2', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.110669+00'),
	(12, '01a2aff3-85e4-7419-aed2-f65efd3119f2', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:02.11834+00'),
	(13, '01a2aff3-85bd-73b0-ae8f-2b2ef28ccddd', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:02.178864+00'),
	(14, '01a2aff3-85c6-7312-8f80-6915f46daea2', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.178864+00'),
	(15, '01a2aff3-85d8-7575-9115-bf2cbe55cf1d', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.271735+00'),
	(16, '01a2aff3-85e8-771c-a49b-5e087ccaf591', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.271735+00'),
	(17, '01a2aff3-8610-76fd-861b-fe19472b4062', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.271735+00'),
	(18, '01a2aff3-869b-750c-9046-839061ade5e9', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.271735+00'),
	(19, '01a2aff3-86ac-77d7-96d3-702777b59306', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.271735+00'),
	(20, '01a2aff3-86bf-730e-b14c-a3a525d9d75b', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.382607+00'),
	(21, '01a2aff3-86a3-7396-9955-89dc6289de1c', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:02.422687+00'),
	(22, '01a2aff3-867a-76ca-a766-a2f61ee8dcdd', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:02.454672+00'),
	(23, '01a2aff3-8688-77b3-896b-870d730a77a1', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.454672+00'),
	(24, '01a2aff3-873a-7513-8c58-4f87655e6ffb', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:02.454672+00'),
	(25, '01a2aff3-8751-7511-a168-44b074b0a5fb', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.454672+00'),
	(26, '01a2aff3-86cc-775e-ab6c-b318472d98e4', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.540313+00'),
	(27, '01a2aff3-8760-748a-a92f-188faba9c026', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.540313+00'),
	(28, '01a2aff3-877d-757f-8ab9-6721bc7f1dbf', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.540313+00'),
	(29, '01a2aff3-8792-71dd-8bfb-7583362b0800', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.540313+00'),
	(30, '01a2aff3-878e-749b-8c04-82d6b1c9c36b', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.655423+00'),
	(31, '01a2aff3-876b-7266-b8e0-62cc6186dfd5', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:02.702589+00'),
	(32, '01a2aff3-882a-760a-8fe9-7eafac833ab4', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:02.702589+00'),
	(33, '01a2aff3-880a-73fa-9518-3248aa6bb6ba', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:02.722154+00'),
	(34, '01a2aff3-8812-76d1-bbc3-62863c89fdf3', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.722154+00'),
	(35, '01a2aff3-8824-76af-90b0-30e806e2b88f', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.806605+00'),
	(36, '01a2aff3-8831-7293-81fa-e9c285b83878', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.806605+00'),
	(37, '01a2aff3-8858-70dd-a9d2-dcc639f6a7ef', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:02.806605+00'),
	(38, '01a2aff3-88b5-71db-83d1-45dda4d2d55b', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:02.806605+00'),
	(39, '01a2aff3-88c4-7587-9c0a-d7b08f67274d', 'analytics', 'PaymentRequested', '"applied"', '2026-12-26 01:25:02.806605+00'),
	(40, '01a2aff3-8853-7027-9eca-e445478d260b', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.927005+00'),
	(41, '01a2aff3-88e3-770b-9600-caf9dcdb4e99', 'analytics', 'PaymentProcessed', '"applied"', '2026-12-26 01:25:02.927005+00'),
	(42, '01a2aff3-88bc-75ba-bc13-f9bc3ddb3138', 'analytics', 'StockReserved', '"applied"', '2026-12-26 01:25:02.964622+00'),
	(43, '01a2aff3-889b-7099-aadc-e271cb2ea7b8', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:02.979181+00'),
	(44, '01a2aff3-88b0-7426-87d0-21b84b556592', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:02.979181+00'),
	(45, '01a2aff3-88e7-72dc-8630-97c72cd65eb3', 'analytics', 'OrderConfirmed', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(46, '01a2aff3-895d-77a0-a27c-23638d7a3078', 'analytics', 'OrderShipped', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(47, '01a2aff3-896d-76be-af3e-86f5ac13a3b7', 'analytics', 'OrderShipped', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(48, '01a2aff3-8977-7336-8faf-d199dc29fc97', 'analytics', 'OrderDelivered', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(49, '01a2aff3-8982-77ab-888a-2a582ef9df31', 'analytics', 'RefundRequested', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(50, '01a2aff3-89b0-72fa-80ff-886e70d40bde', 'analytics', 'ReleaseRequested', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(51, '01a2aff3-89ce-77d8-af35-0bb11bae9342', 'analytics', 'OrderCancelled', '"applied"', '2026-12-26 01:25:03.066623+00'),
	(52, '01a2aff3-89a7-7566-b90d-6f36c25e1cd9', 'analytics', 'PaymentRefunded', '"applied"', '2026-12-26 01:25:03.200235+00'),
	(53, '01a2aff3-89bc-74e4-87dd-5220666560d9', 'analytics', 'StockReleased', '"applied"', '2026-12-26 01:25:03.224373+00'),
	(54, '01a2aff3-8a60-73cd-8542-a04dd550ffb1', 'analytics', 'StockReservationFailed', '"applied"', '2026-12-26 01:25:03.224373+00'),
	(55, '01a2aff3-8a2e-75ce-94c9-8501048d980d', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.250619+00'),
	(56, '01a2aff3-8a3a-7447-b720-86f119d30f10', 'analytics', 'CartCheckoutInitiated', '"applied"', '2026-12-26 01:25:03.250619+00'),
	(57, '01a2aff3-8a71-7577-98eb-998756713b17', 'analytics', 'CartReopened', '"applied"', '2026-12-26 01:25:03.250619+00'),
	(58, '01a2aff3-8a44-727f-ac3b-ac0e0064e4cd', 'analytics', 'OrderPlaced', '"applied"', '2026-12-26 01:25:03.324699+00'),
	(59, '01a2aff3-8a64-75c1-a0f6-56dc9115c4a3', 'analytics', 'OrderFailed', '"applied"', '2026-12-26 01:25:03.324699+00'),
	(60, '01a2aff3-8a64-75c1-a0f6-56dd9b8c4378', 'analytics', 'ReopenRequested', '"applied"', '2026-12-26 01:25:03.324699+00'),
	(61, '01a2aff3-8a7b-7767-a977-efc6d4c987dd', 'analytics', 'OrderRolledBack', '"applied"', '2026-12-26 01:25:03.324699+00'),
	(62, '01a2aff3-8abc-7757-88a8-3ecb17de5122', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.518698+00'),
	(63, '01a2aff3-8ac6-74f5-b40f-d77aac660c82', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.518698+00'),
	(64, '01a2aff3-8ad5-7654-9b42-bf15ef4a54ab', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.518698+00'),
	(65, '01a2aff3-8add-7465-b712-13f127583add', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.518698+00'),
	(66, '01a2aff3-8aeb-74f4-bc5f-fcf043338d47', 'analytics', 'ItemAddedToCart', '"applied"', '2026-12-26 01:25:03.518698+00');
INSERT INTO public.reports VALUES
	('abandoned_carts', '2026-12-26', '', 'EUR', '', 6, 0, 87.5000, '2026-12-26 01:25:03.518698+00', 0),
	('top_products', '2026-12-26', '01a2aff3-82d7-7702-a439-2e2db928b167', 'EUR', 'Teapot', 1, 1, 24.0000, '2026-12-26 01:25:01.994329+00', 0),
	('top_products', '2026-12-26', '01a2aff3-82bd-73cf-912c-31e6775df4ba', 'EUR', 'Grüner Tee', 5, 6, 47.4000, '2026-12-26 01:25:02.806605+00', 0),
	('checkout_funnel', '2026-12-26', 'paid', '', '', 6, 0, 0.0000, '2026-12-26 01:25:02.979181+00', 0),
	('checkout_funnel', '2026-12-26', 'stock_reserved', '', '', 6, 0, 0.0000, '2026-12-26 01:25:02.979181+00', 0),
	('sales_per_day', '2026-12-26', 'cancelled', 'EUR', '', 1, 0, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('sales_per_day', '2026-12-26', 'gross', 'EUR', '', 6, 0, 115.2400, '2026-12-26 01:25:03.066623+00', 0),
	('checkout_funnel', '2026-12-26', 'confirmed', '', '', 6, 0, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('checkout_funnel', '2026-12-26', 'delivered', '', '', 1, 0, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('checkout_funnel', '2026-12-26', 'shipped', '', '', 2, 0, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('saga_outcomes', '2026-12-26', '["CANCELLED",null]', '', '', 1, 636, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('saga_outcomes', '2026-12-26', '["CONFIRMED",null]', '', '', 5, 412, 0.0000, '2026-12-26 01:25:03.066623+00', 0),
	('sales_per_day', '2026-12-26', 'refunded', 'EUR', '', 1, 0, 12.8000, '2026-12-26 01:25:03.200235+00', 0),
	('checkout_funnel', '2026-12-26', 'checkouts', '', '', 7, 0, 0.0000, '2026-12-26 01:25:03.250619+00', 0),
	('checkout_funnel', '2026-12-26', 'carts_filled', '', '', 12, 0, 0.0000, '2026-12-26 01:25:03.518698+00', 0),
	('saga_outcomes', '2026-12-26', '["COMPENSATED","OUT_OF_STOCK"]', '', '', 1, 64, 0.0000, '2026-12-26 01:25:03.324699+00', 0);
INSERT INTO public.schema_migrations VALUES
	(1, 'foundation', '4be3388c9cad68911c3f9a38eb74aa6913e3b08bb10f8fbaf558d13fc6f1ba1f', '2026-12-26 01:24:59.678508+00', 199),
	(2, 'analytics', '333e723c6c684dafcf86c46f36a2435681539c37ffecc89ab5a3bf0b4d95c347', '2026-12-26 01:24:59.882861+00', 23),
	(3, 'operator_acts', 'a1c9ddf185321ea6a186c8638db9c73dd5117da3af8587c5805ba08987ae6481', '2026-12-26 01:24:59.910543+00', 16),
	(4, 'traces', '8cd0728772b46bad4387f92a8a3f54456d616dc440a690327e1f43401d703795', '2026-12-26 01:24:59.930543+00', 12),
	(5, 'generations', 'ef36b94213a2065328b9726b89bf15fe6340aecc9abe8bdcafe4194b59378837', '2026-12-26 01:24:59.946498+00', 13),
	(6, 'acts_of_sagas', '7ad48d819ab8f8cc941c14c8a91af55c42eb968f6d21cf9ff7ff8149510ebaf8', '2026-12-26 01:24:59.974675+00', 8),
	(7, 'words_of_shoppers', 'ad75ba8c9b7e566d84f20ea0fa64a3ce17589065e6e3061da871c33b7c750b15', '2026-12-26 01:24:59.986517+00', 0);
SELECT pg_catalog.setval('public.idempotency_records_id_seq', 66, true);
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
ALTER TABLE ONLY public.events_archive
    ADD CONSTRAINT events_archive_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY public.events
    ADD CONSTRAINT events_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY public.events_default
    ADD CONSTRAINT events_default_pkey PRIMARY KEY (event_id, recorded_at);
ALTER TABLE ONLY public.facts
    ADD CONSTRAINT facts_pkey PRIMARY KEY (generation, id);
ALTER TABLE ONLY public.failed_attempts
    ADD CONSTRAINT failed_attempts_pkey PRIMARY KEY (event_id, queue);
ALTER TABLE ONLY public.generations
    ADD CONSTRAINT generations_pkey PRIMARY KEY (is_only);
ALTER TABLE ONLY public.idempotency_records
    ADD CONSTRAINT idempotency_records_once UNIQUE (event_id, service_name);
ALTER TABLE ONLY public.idempotency_records
    ADD CONSTRAINT idempotency_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.operator_acts
    ADD CONSTRAINT operator_acts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (event_id);
ALTER TABLE ONLY public.reports
    ADD CONSTRAINT reports_pkey PRIMARY KEY (generation, name, day, dimension, currency);
ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);
CREATE INDEX events_aggregate ON ONLY public.events USING btree (aggregate_id);
CREATE INDEX events_archive_age ON public.events_archive USING brin (occurred_at);
CREATE INDEX events_correlation ON ONLY public.events USING btree (correlation_id);
CREATE INDEX events_default_aggregate_id_idx ON public.events_default USING btree (aggregate_id);
CREATE INDEX events_default_correlation_id_idx ON public.events_default USING btree (correlation_id);
CREATE INDEX failed_attempts_age ON public.failed_attempts USING btree (failed_at);
CREATE INDEX idempotency_records_age ON public.idempotency_records USING brin (created_at);
CREATE INDEX idempotency_records_keys ON public.idempotency_records USING btree (created_at) WHERE (action ~~ 'http:%'::text);
CREATE INDEX operator_acts_event ON public.operator_acts USING btree (event_id);
CREATE INDEX operator_acts_saga ON public.operator_acts USING btree (correlation_id);
CREATE INDEX operator_acts_subject ON public.operator_acts USING btree (subject_id);
CREATE INDEX outbox_due ON public.outbox USING btree (next_attempt_at) WHERE (failed_at IS NULL);
CREATE INDEX outbox_recorded ON public.outbox USING btree (recorded_at);
ALTER INDEX public.events_aggregate ATTACH PARTITION public.events_default_aggregate_id_idx;
ALTER INDEX public.events_correlation ATTACH PARTITION public.events_default_correlation_id_idx;
ALTER INDEX public.events_pkey ATTACH PARTITION public.events_default_pkey;
