-- The books are dated facts (ADR 55). Sales and refunds have no foreign key, because they outlive their order.
CREATE TABLE sales (
    order_id       uuid          PRIMARY KEY,
    sold_at        timestamptz   NOT NULL,
    copied_at      timestamptz,
    test           boolean       NOT NULL,
    order_number   text,
    payment_method text          NOT NULL,
    country_code   text,
    region_code    text,
    currency       char(3)       NOT NULL,
    goods          numeric(19,4) NOT NULL,
    discounts      numeric(19,4) NOT NULL,
    tax            numeric(19,4) NOT NULL,
    total          numeric(19,4) NOT NULL,
    tax_lines      jsonb
);
COMMENT ON TABLE sales IS 'each order as it was when it was confirmed, without personal data; only test changes later';
COMMENT ON COLUMN sales.copied_at IS 'when the sale was entered, if it is older than this table';
COMMENT ON COLUMN sales.goods IS 'products after discounts, without tax';
COMMENT ON COLUMN sales.discounts IS 'discounts on products, without tax';
COMMENT ON COLUMN sales.tax_lines IS 'null if no rate was recorded';
CREATE INDEX sales_by_time ON sales (sold_at, order_id);

-- An order without a valid breakdown has its included tax split between products and shipping by amount. Older addresses
-- may have UK for GB.
CREATE FUNCTION record_sales(sold uuid[], copied_time timestamptz) RETURNS void LANGUAGE plpgsql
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

ALTER TABLE order_refunds DROP CONSTRAINT order_refunds_order_id_fkey;

-- A trigger, so that the orders which the previous release confirms are recorded, too.
CREATE FUNCTION record_confirmed_sale() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM record_sales(array_agg(order_id), NULL) FROM added WHERE event = 'OrderConfirmed' HAVING count(*) > 0;
    RETURN NULL;
END $$;
CREATE TRIGGER sales_are_recorded AFTER INSERT ON timeline REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION record_confirmed_sale();
