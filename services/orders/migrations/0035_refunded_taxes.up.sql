ALTER TABLE order_refund_parts ADD COLUMN tax_rate jsonb;
COMMENT ON COLUMN order_refund_parts.tax_rate IS 'the whole rate, if it has several taxes or the fourth decimal that tax_percent lacks';
