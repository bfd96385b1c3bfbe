CREATE OR REPLACE FUNCTION add_order_keys() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO order_keys (order_id, recipient)
        SELECT id, array_to_tsvector(name_words(shipping_address ->> 'full_name')) FROM placed;
    RETURN NULL;
END $$;
CREATE OR REPLACE FUNCTION update_recipient() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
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
DROP FUNCTION update_order_words CASCADE;
DROP FUNCTION imported_words, contact_words, order_words, words_query, code_query, item_words, address_words, phone_word, code_word;
ALTER TABLE order_keys DROP COLUMN words;
