-- online: batches of order_keys by order_id
UPDATE order_keys SET words = order_words(order_id) WHERE order_id = ANY (ARRAY(SELECT order_id FROM order_keys)) AND words IS NULL;
