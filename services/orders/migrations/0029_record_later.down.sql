ALTER TABLE order_refunds DROP COLUMN record_later;
