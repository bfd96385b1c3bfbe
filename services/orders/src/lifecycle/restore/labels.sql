-- The replaced shop's later version of each label wins. The worker then creates, cancels or delivers its parcel again.
CREATE TEMP TABLE later_labels AS
    SELECT saved, has_parcel, f.id AS parcel, f.id IS NOT NULL AND f.cancelled_at IS NULL AND NOT has_parcel AS is_revived
    FROM former_labels JOIN orders o ON o.id = (saved ->> 'order_id')::uuid
        LEFT JOIN labels l ON l.id = (saved ->> 'id')::uuid
        LEFT JOIN fulfillments f ON f.id = (saved ->> 'fulfillment_id')::uuid
    WHERE l.id IS NULL OR l.changed_at < (saved ->> 'changed_at')::timestamptz;
DELETE FROM labels USING later_labels WHERE id = (saved ->> 'id')::uuid;
INSERT INTO labels
    SELECT l.* FROM later_labels, jsonb_populate_record(NULL::labels, saved || jsonb_build_object(
        'fulfillment_id', parcel, 'due_at', now(), 'leased_until', NULL, 'attempts', 0,
        'is_restored', saved ->> 'status' <> 'PENDING' OR (saved ->> 'is_restored')::boolean,
        'status', CASE WHEN saved ->> 'status' = 'BOUGHT' AND has_parcel AND parcel IS NULL
                       THEN 'PENDING' ELSE saved ->> 'status' END)) l;
UPDATE labels SET needs_attention = true, message = 'This parcel was cancelled after the backup. Cancel it again.'
    FROM later_labels WHERE fulfillment_id = parcel AND is_revived AND status = 'BOUGHT';
SELECT format('Labels that were bought after the backup, and get their parcels again: %s', count(*))
    FROM later_labels WHERE has_parcel AND parcel IS NULL HAVING count(*) > 0;
SELECT 'These labels belong to orders that the backup lacks. Void them at the carrier unless they were used: '
        || string_agg(saved -> 'tracking' ->> 'number', ', ' ORDER BY saved ->> 'created_at')
    FROM former_labels
    WHERE saved ->> 'status' IN ('PENDING', 'BOUGHT', 'VOIDING') AND saved ->> 'tracking' IS NOT NULL
      AND NOT EXISTS (SELECT FROM orders WHERE id = (saved ->> 'order_id')::uuid)
    HAVING count(*) > 0
