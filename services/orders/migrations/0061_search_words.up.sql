-- Staff find orders and customers by addresses, phone numbers, products and tracking numbers.
ALTER TABLE order_keys ADD COLUMN words tsvector;
COMMENT ON COLUMN order_keys.words IS 'order_words; an erased address or tracking number leaves it';

CREATE FUNCTION code_word(code text) RETURNS text IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN nullif(regexp_replace(left(fold_text(code), 100), '[\u0001-\u002F\u003A-\u0040\u005B-\u0060\u007B-\u00BF]', '', 'g'), '');
COMMENT ON FUNCTION code_word IS 'A SKU, postal code or other number without spaces and punctuation';

CREATE FUNCTION phone_word(phone text) RETURNS text IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN '#' || reverse(ltrim(regexp_replace(left(phone, 100), '\(0\)|[^0-9]', '', 'g'), '0'));
COMMENT ON FUNCTION phone_word IS 'The digits in reverse, so that a prefix search ignores the country code';

CREATE FUNCTION address_words(a jsonb) RETURNS text[] STRICT IMMUTABLE PARALLEL SAFE LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    RETURN name_words(concat_ws(' ', a ->> 'full_name', a ->> 'company', a ->> 'postal_code', a ->> 'phone', a ->> 'city', a ->> 'line1'))
        || ARRAY[code_word(a ->> 'postal_code'), code_word(a ->> 'phone'), phone_word(a ->> 'phone')];
END $$;

CREATE FUNCTION item_words(name text, sku text) RETURNS text[] IMMUTABLE PARALLEL SAFE LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    RETURN name_words(concat_ws(' ', sku, name)) || ARRAY[code_word(sku), '=' || left(fold_text(sku), 100)];
END $$;

CREATE FUNCTION code_query(text text) RETURNS tsquery IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN CASE WHEN text ~ '^\w[\w ]*[-_./][-\w./ ]+$' THEN quote_literal('=' || left(fold_text(text), 100))::tsquery END;
COMMENT ON FUNCTION code_query IS 'Matches a whole SKU such as TEE-S, whose parts start many words; null for other text';

CREATE FUNCTION words_query(text text) RETURNS tsquery IMMUTABLE PARALLEL SAFE LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    wanted tsquery := name_query(text) || quote_literal(code_word(text))::tsquery;
    phone text := phone_word(text);
BEGIN
    IF text !~ '[[:alpha:]]' AND length(phone) > 6 THEN
        -- The stored number ends with these digits, or lacks their country code.
        wanted := wanted || format('%L:* | %L | %L | %L', phone, left(phone, -1), left(phone, -2), left(phone, -3))::tsquery;
    END IF;
    RETURN wanted;
END $$;

-- This and contact_words are volatile, so that a backfill that has waited for an erasure reads the erased rows.
CREATE FUNCTION order_words(wanted uuid) RETURNS tsvector LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    RETURN (SELECT array_to_tsvector(array_remove(
        address_words(shipping_address) || address_words(nullif(billing_address, shipping_address))
        || ARRAY(SELECT unnest(item_words(name, sku)) FROM order_items WHERE order_id = wanted)
        || ARRAY(SELECT code_word(tracking ->> 'number') FROM fulfillments WHERE order_id = wanted), NULL))
        FROM orders WHERE id = wanted);
END $$;

CREATE FUNCTION contact_words(customer uuid, phone text, saved jsonb) RETURNS tsvector LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    RETURN array_to_tsvector(array_remove(ARRAY(SELECT unnest(address_words(address - 'full_name')) FROM (
        SELECT jsonb_array_elements(saved || jsonb_build_object('phone', phone))
        UNION SELECT unnest(ARRAY[shipping_address, billing_address]) FROM (
            SELECT o.* FROM customer_users u, LATERAL (
                SELECT id, shipping_address, billing_address FROM orders WHERE user_id = u.user_id OFFSET 0) AS o
            WHERE u.customer_id = customer ORDER BY o.id DESC LIMIT 50) AS latest
        ) AS known (address) WHERE jsonb_typeof(address) = 'object'), NULL));
END $$;

CREATE FUNCTION imported_words(entry jsonb) RETURNS tsvector COST 10000 IMMUTABLE PARALLEL SAFE LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    RETURN array_to_tsvector(array_remove(
        address_words(entry -> 'shipping_address') || address_words(entry -> 'billing_address') || phone_word(entry ->> 'phone')
        || ARRAY(SELECT unnest(item_words(item ->> 'name', item ->> 'sku')) FROM jsonb_array_elements(entry -> 'items') AS item), NULL));
END $$;

-- Checkout inserts an order and its lines in one statement.
CREATE OR REPLACE FUNCTION add_order_keys() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO order_keys (order_id, recipient, words)
        SELECT id, array_to_tsvector(name_words(shipping_address ->> 'full_name')), order_words(id) FROM placed;
    RETURN NULL;
END $$;

-- Its variable had the name of the new column.
CREATE OR REPLACE FUNCTION update_recipient() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    UPDATE order_keys SET recipient = array_to_tsvector(name_words(NEW.shipping_address ->> 'full_name')) WHERE order_id = NEW.id;
    RETURN NULL;
END $$;

CREATE FUNCTION update_order_words() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    IF TG_TABLE_NAME = 'orders' THEN
        UPDATE order_keys SET words = order_words(order_id) WHERE order_id = NEW.id;
    ELSE
        UPDATE order_keys SET words = order_words(order_id) WHERE order_id = NEW.order_id;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER orders_update_words AFTER UPDATE OF shipping_address, billing_address ON orders
    FOR EACH ROW EXECUTE FUNCTION update_order_words();
CREATE TRIGGER edits_update_words AFTER INSERT ON order_items
    FOR EACH ROW WHEN (NEW.edit_id IS NOT NULL) EXECUTE FUNCTION update_order_words();
CREATE TRIGGER parcels_update_words AFTER INSERT OR UPDATE OF tracking ON fulfillments
    FOR EACH ROW EXECUTE FUNCTION update_order_words();
