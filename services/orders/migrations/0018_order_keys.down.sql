DROP TRIGGER orders_update_recipient ON orders;
DROP TRIGGER orders_get_keys ON orders;
DROP TABLE order_keys;
DROP SEQUENCE order_numbers;
DROP FUNCTION update_recipient, add_order_keys, name_query, name_words, fold_text;
