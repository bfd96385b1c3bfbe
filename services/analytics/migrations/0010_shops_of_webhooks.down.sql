ALTER TABLE webhook_messages DROP COLUMN shop;
ALTER TABLE webhooks DROP COLUMN shop;
