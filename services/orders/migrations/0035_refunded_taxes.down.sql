ALTER TABLE order_refund_parts DROP COLUMN tax_rate;
