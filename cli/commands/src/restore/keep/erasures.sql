-- Erases the personal data of orders that was erased in the replaced shop, as docs/operators/personal-data.md describes.

CREATE TEMP TABLE revived_orders AS
    SELECT id, status IN ('SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') AS is_finished
    FROM former_erased_orders JOIN orders USING (id) WHERE shipping_address IS NOT NULL OR billing_address IS NOT NULL;

WITH erased AS (
    UPDATE orders SET shipping_address = NULL, billing_address = NULL, cancel_reason = NULL,
        tax_country = coalesce(tax_country, shipping_address ->> 'country_code'),
        tax_region = CASE WHEN tax_country IS NULL THEN shipping_address ->> 'region_code' ELSE tax_region END
    WHERE id IN (SELECT id FROM revived_orders WHERE is_finished) RETURNING id),
arrivals AS (DELETE FROM parcels USING erased WHERE order_id = erased.id),
tracking AS (UPDATE fulfillments SET tracking = NULL FROM erased WHERE order_id = erased.id),
notes AS (DELETE FROM order_notes USING erased WHERE order_id = erased.id),
reasons AS (UPDATE timeline SET detail = NULL FROM erased WHERE order_id = erased.id AND event = 'OrderCancelled'),
snapshots AS (
    UPDATE saga_states SET payload = (payload - 'email' - 'billing_address') ||
        '{"shipping_address": {"full_name": "", "line1": "", "city": "", "postal_code": "", "country_code": "ZZ"}}'
    FROM erased WHERE order_id = erased.id)
SELECT format('Orders whose addresses stay erased: %s', count(*)) FROM erased HAVING count(*) > 0;

SELECT 'Review these orders, which are open again and so have their erased addresses back: ' || string_agg(number, ', ' ORDER BY number)
    FROM revived_orders r JOIN order_keys k ON k.order_id = r.id WHERE NOT is_finished HAVING count(*) > 0;

SELECT format('Review the withdrawals: %s of them are back, and were erased or missing in the replaced shop', count(*))
    FROM withdrawals w WHERE NOT EXISTS (SELECT FROM former_withdrawals WHERE id = w.id) HAVING count(*) > 0;
