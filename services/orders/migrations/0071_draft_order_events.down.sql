DROP FUNCTION record_draft_order_event CASCADE;
DROP TABLE draft_order_events;
