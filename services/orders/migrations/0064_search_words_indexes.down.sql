DROP INDEX order_keys_words, imported_orders_all_words;
