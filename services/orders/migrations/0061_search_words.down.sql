CREATE OR REPLACE FUNCTION add_order_keys() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO order_keys (order_id, recipient)
        SELECT id, array_to_tsvector(name_words(shipping_address ->> 'full_name')) FROM placed;
    RETURN NULL;
END $$;
DROP FUNCTION update_order_words CASCADE;
DROP FUNCTION imported_words, contact_words, order_words, words_query, code_query, item_words, address_words, phone_word, code_word;
ALTER TABLE order_keys DROP COLUMN words;
