-- NOT VALID: issued supplements cannot be deleted.
ALTER TABLE invoices
    DROP CONSTRAINT invoices_kind_check,
    ADD CONSTRAINT invoices_kind_check CHECK (kind IN ('invoice', 'credit_note', 'correction')) NOT VALID;
COMMENT ON COLUMN invoices.refund_id IS NULL;

CREATE OR REPLACE FUNCTION record_sales(sold uuid[], copied_time timestamptz) RETURNS void LANGUAGE plpgsql
    SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
BEGIN
    INSERT INTO sales (order_id, sold_at, copied_at, test, order_number, payment_method, country_code, region_code,
                       currency, goods, discounts, tax, total, tax_lines)
    SELECT id, CASE WHEN copied_time IS NULL THEN now() ELSE created_at END, copied_time, test,
           (SELECT number FROM order_keys WHERE order_id = orders.id),
           CASE WHEN payment_method IN ('hosted', 'bank_transfer', 'none', 'paid') THEN payment_method ELSE 'card' END,
           replace(coalesce(tax_country, shipping_address ->> 'country_code'), 'UK', 'GB'),
           upper(CASE WHEN tax_country IS NULL THEN shipping_address ->> 'region_code' ELSE tax_region END), currency,
           CASE WHEN priced_subtotal = subtotal THEN items.goods
                ELSE subtotal - coalesce(included_tax * subtotal / nullif(total, 0), 0) END,
           CASE WHEN priced_subtotal IS DISTINCT FROM subtotal THEN 0
                WHEN price_details -> 'tax_included' = 'true' THEN items.net_discounts ELSE items.discounts END,
           tax_total + included_tax, total, CASE WHEN priced_subtotal = subtotal THEN price_details -> 'tax_lines' END
    FROM orders, LATERAL (
        SELECT coalesce(sum(gross - tax), 0) AS goods, coalesce(sum(discount), 0) AS discounts,
               coalesce(sum(discount * 100 / (100 + coalesce(tax_percent, 0))), 0) AS net_discounts
        FROM order_items WHERE order_id = orders.id) AS items
    WHERE id = ANY (sold)
    ON CONFLICT DO NOTHING;
END $$;

ALTER TABLE sales DROP COLUMN gift_cards, DROP COLUMN gift_card_products;
DROP TABLE sale_additions;
