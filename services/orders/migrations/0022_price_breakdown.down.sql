ALTER TABLE orders DROP COLUMN priced_subtotal, DROP COLUMN price_details, DROP COLUMN tax_country, DROP COLUMN tax_region;
ALTER TABLE order_items
    DROP COLUMN discount, DROP COLUMN gross, DROP COLUMN tax, DROP COLUMN tax_percent, DROP COLUMN tax_category,
    DROP COLUMN price_details;
