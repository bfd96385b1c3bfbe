-- online: indexes
CREATE INDEX IF NOT EXISTS webhook_messages_of_draft ON webhook_messages (object_id) WHERE event_type LIKE 'draft_order.%';
