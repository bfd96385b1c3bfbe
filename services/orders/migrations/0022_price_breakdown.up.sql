-- The price breakdown. The previous release neither writes nor updates these columns, so no CHECK ties them to a price or
-- total that it changes. NOT VALID: existing rows have only the defaults, and need not be read.
ALTER TABLE order_items
    ADD COLUMN discount      numeric(19,4) NOT NULL DEFAULT 0,
    ADD COLUMN gross         numeric(19,4),
    ADD COLUMN tax           numeric(19,4),
    ADD COLUMN tax_percent   numeric(6,3),
    ADD COLUMN tax_category  text,
    ADD COLUMN price_details jsonb,
    ADD CONSTRAINT order_items_amounts_check
        CHECK (discount >= 0 AND (gross IS NULL) = (tax IS NULL) AND tax BETWEEN 0 AND gross) NOT VALID,
    ADD CONSTRAINT order_items_rate_check
        CHECK ((tax_percent IS NULL) = (tax_category IS NULL) AND tax_percent BETWEEN 0 AND 100
               AND tax_category IN ('S', 'Z', 'E', 'G')) NOT VALID;
COMMENT ON COLUMN order_items.discount IS 'the line''s share of the product and order discounts';
COMMENT ON COLUMN order_items.gross IS 'paid for the line, including tax; valid only if orders.priced_subtotal = orders.subtotal';
COMMENT ON COLUMN order_items.tax IS 'the tax in gross';
COMMENT ON COLUMN order_items.tax_category IS 'VAT category code of EN 16931; null if no rate was recorded';
COMMENT ON COLUMN order_items.price_details IS 'tax name, exemption reason, shipping rate, tax class, needs no shipping; null if none';

ALTER TABLE orders
    ADD COLUMN priced_subtotal numeric(19,4),
    ADD COLUMN price_details   jsonb,
    ADD COLUMN tax_country     text,
    ADD COLUMN tax_region      text;
COMMENT ON COLUMN orders.priced_subtotal IS 'the subtotal of the stored breakdown; null or different if the previous release stored or repriced the order';
COMMENT ON COLUMN orders.price_details IS 'discounts, shipping method, shipping parts and tax lines; null if none';
COMMENT ON COLUMN orders.tax_country IS 'country of the shipping address, kept when that is erased; null if the previous release stored the order';
COMMENT ON COLUMN orders.tax_region IS 'region of the shipping address, kept when that is erased';
