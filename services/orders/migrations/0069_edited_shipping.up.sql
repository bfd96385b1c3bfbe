ALTER TABLE sale_additions
    ADD COLUMN shipping       numeric(19,4) NOT NULL DEFAULT 0,
    ADD COLUMN shipping_tax   numeric(19,4) NOT NULL DEFAULT 0,
    ADD COLUMN shipping_parts integer[]     NOT NULL DEFAULT '{}',
    ADD CONSTRAINT sale_additions_shipping_check CHECK (shipping_tax BETWEEN 0 AND shipping AND shipping <= total) NOT VALID;
COMMENT ON TABLE sale_additions IS 'the lines and the shipping cost that an edit added to a sale';
COMMENT ON COLUMN sale_additions.shipping IS 'the shipping cost in total, including tax';
COMMENT ON COLUMN sale_additions.shipping_parts IS 'its positions among the shipping parts in orders.price_details, from 0';

ALTER TABLE order_edits ADD COLUMN follows_quote boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN order_edits.follows_quote IS 'whether it applied the proposed change in shipping, or changed no units';

-- The edit of each shipping part that follows those of the checkout.
CREATE FUNCTION edits_of_shipping(wanted uuid) RETURNS uuid[] LANGUAGE plpgsql STABLE
    SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    RETURN ARRAY(SELECT edit_id FROM sale_additions, unnest(shipping_parts) AS part WHERE order_id = wanted ORDER BY part);
END $$;

-- Release 0.4.0 would put an edit's shipping on the wrong invoice. Its attempt fails, and a newer process repeats it.
CREATE FUNCTION check_invoiced_shipping() RETURNS trigger LANGUAGE plpgsql
    SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    IF EXISTS (SELECT FROM sale_additions WHERE order_id = NEW.order_id AND shipping > 0)
        AND NEW.total <> (CASE NEW.kind WHEN 'invoice' THEN (SELECT total FROM sales WHERE order_id = NEW.order_id)
                          ELSE (SELECT total FROM sale_additions WHERE edit_id = NEW.refund_id) END)
    THEN
        RAISE check_violation USING MESSAGE = 'an invoice must have the total of its checkout or edit';
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER invoiced_shipping_is_checked BEFORE INSERT ON invoices
    FOR EACH ROW WHEN (NEW.kind IN ('invoice', 'supplement')) EXECUTE FUNCTION check_invoiced_shipping();

-- An edit that adds only shipping exchanges nothing.
CREATE OR REPLACE FUNCTION order_ledger(wanted uuid, code text) RETURNS jsonb LANGUAGE plpgsql STABLE
    SET search_path FROM CURRENT SET plan_cache_mode = force_generic_plan SET enable_seqscan = off AS $$
DECLARE
    sold numeric := (SELECT total FROM sales WHERE order_id = wanted);
BEGIN
    RETURN jsonb_build_object(
        'refunds', ARRAY(
            SELECT jsonb_build_object(
                'succeeded', status = 'succeeded', 'by_item', kind = 'items', 'offset', money_json(offset_amount, code),
                'exchange', r.edit_id IS NOT NULL
                    AND (SELECT true FROM order_items WHERE order_id = wanted AND edit_id = r.edit_id LIMIT 1) IS TRUE,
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
