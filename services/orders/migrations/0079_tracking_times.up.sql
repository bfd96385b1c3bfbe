-- online: batches of labels by id
-- Prost 0.5.0 stored any time that an app sent, and could not read one before the year 1 or after 9999.
UPDATE labels SET delivery_status_at = created_at WHERE id IN (
    SELECT id FROM labels WHERE delivery_status_at NOT BETWEEN '2000-01-01 00:00Z' AND now() + interval '1 day');
