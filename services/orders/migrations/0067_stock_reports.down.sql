DROP FUNCTION queue_stock_report CASCADE;
DROP TABLE stock_reports, restock_locations;
ALTER TABLE order_items DROP COLUMN components;
ALTER TABLE fulfillments DROP COLUMN location_id;
