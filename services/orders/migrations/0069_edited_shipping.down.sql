DROP FUNCTION check_invoiced_shipping CASCADE;
DROP FUNCTION edits_of_shipping;
ALTER TABLE order_edits DROP COLUMN follows_quote;
ALTER TABLE sale_additions DROP COLUMN shipping, DROP COLUMN shipping_tax, DROP COLUMN shipping_parts;
COMMENT ON TABLE sale_additions IS 'the lines that an edit added to a sale; they have no shipping cost';

CREATE OR REPLACE FUNCTION order_ledger(wanted uuid, code text) RETURNS jsonb LANGUAGE plpgsql STABLE
    SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    sold numeric := (SELECT total FROM sales WHERE order_id = wanted);
BEGIN
    RETURN jsonb_build_object(
        'refunds', ARRAY(
            SELECT jsonb_build_object(
                'succeeded', status = 'succeeded', 'by_item', kind = 'items', 'offset', money_json(offset_amount, code),
                'exchange', (SELECT true FROM sale_additions WHERE edit_id = r.edit_id) IS TRUE,
                'parts', ARRAY(
                    SELECT jsonb_build_object('position', p.position, 'quantity', p.quantity,
                                              'gross', money_json(p.gross, code), 'tax', money_json(p.tax, code))
                    FROM order_refund_parts p WHERE refund_id = r.id))
            FROM order_refunds r WHERE order_id = wanted AND status <> 'failed'),
        -- Earlier releases asked for the whole order with each parcel.
        'parcels', ARRAY(
            SELECT jsonb_build_object('paid_before', money_json(coalesce(paid_before, sold, 0), code),
                                      'amount_to_collect', money_json(amount_to_collect, code))
            FROM fulfillments WHERE order_id = wanted AND cancelled_at IS NULL ORDER BY number),
        -- Matters only from a cancellation, which clears the balance, until its refunds are in the ledger.
        -- PaymentProcessed has an amount only if it leaves a balance. That amount includes earlier short transfers.
        'received', (
            WITH received AS (
                SELECT event, at, substring(detail FROM '^([0-9.]+) [A-Z]{3}$')::numeric AS amount FROM timeline
                WHERE order_id = wanted AND event IN ('PaymentProcessed', 'BalanceChanged')),
            accepted AS (SELECT min(at) AS at, min(amount) AS amount FROM received WHERE event = 'PaymentProcessed')
            SELECT money_json(coalesce(accepted.amount, sold) + (
                SELECT coalesce(sum(amount), 0) FROM received WHERE event = 'BalanceChanged' AND at > accepted.at), code)
            FROM accepted WHERE sold IS NOT NULL));
END $$;
