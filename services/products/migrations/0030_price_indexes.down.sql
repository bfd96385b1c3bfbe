DROP TRIGGER products_record_price_changes ON products;
DROP FUNCTION record_price_change, analyze_indexed_prices;
DROP TABLE price_changes, indexed_prices, price_indexes;
