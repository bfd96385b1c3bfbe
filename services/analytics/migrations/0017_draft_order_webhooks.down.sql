DROP FUNCTION skip_draft_order_events CASCADE;
ALTER TABLE webhooks DROP COLUMN drafts_read_at;
