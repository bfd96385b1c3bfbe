CREATE OR REPLACE FUNCTION record_sales(sold uuid[], copied_time timestamptz) RETURNS void LANGUAGE plpgsql
    SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
BEGIN
    INSERT INTO sales (order_id, sold_at, copied_at, test, order_number, payment_method, country_code, region_code,
                       currency, goods, discounts, tax, total, tax_lines, gift_cards, gift_card_products)
    SELECT id, CASE WHEN copied_time IS NULL THEN now() ELSE created_at END, copied_time, test,
           (SELECT number FROM order_keys WHERE order_id = orders.id),
           CASE WHEN payment_method IN ('hosted', 'bank_transfer', 'none', 'paid', 'paypal', 'cash_on_delivery',
                                        'pay_at_pickup', 'gift_card') THEN payment_method ELSE 'card' END,
           replace(coalesce(tax_country, shipping_address ->> 'country_code'), 'UK', 'GB'),
           upper(CASE WHEN tax_country IS NULL THEN shipping_address ->> 'region_code' ELSE tax_region END), currency,
           CASE WHEN priced_subtotal = subtotal THEN items.goods - items.gift_cards
                ELSE subtotal - coalesce(included_tax * subtotal / nullif(total, 0), 0) END,
           CASE WHEN priced_subtotal IS DISTINCT FROM subtotal THEN 0
                WHEN price_details -> 'tax_included' = 'true' THEN items.net_discounts ELSE items.discounts END,
           tax_total + included_tax, total, CASE WHEN priced_subtotal = subtotal THEN price_details -> 'tax_lines' END,
           items.gift_cards, items.gift_card_products
    FROM orders, LATERAL (
        SELECT coalesce(sum(gross - tax), 0) AS goods, coalesce(sum(discount), 0) AS discounts,
               coalesce(sum(discount * 100 / (100 + coalesce(tax_percent, 0))), 0) AS net_discounts,
               coalesce(sum(gross) FILTER (WHERE is_gift_card), 0) AS gift_cards,
               array_agg(product_id) FILTER (WHERE is_gift_card) AS gift_card_products
        FROM order_items, LATERAL (SELECT order_items.price_details ->> 'tax_class' = 'prost-gift-card') AS line (is_gift_card)
        WHERE order_id = orders.id) AS items
    WHERE id = ANY (sold)
    ON CONFLICT DO NOTHING;
END $$;

DROP FUNCTION has_payment_page;
