-- online: batches of events_archive by event_id
-- A sole trader's VAT ID is registered in their own name.
UPDATE events_archive archived SET envelope = (envelope::jsonb #- '{payload,vat,buyer,name}')::json
WHERE event_id = ANY (ARRAY(
    SELECT event_id FROM events_archive
    WHERE event_type = 'CartCheckoutInitiated' AND envelope #> '{payload,vat,buyer,name}' IS NOT NULL));
