-- Shops that 0.1.0 created on one server share this database.
ALTER TABLE webhooks ADD COLUMN shop text;
ALTER TABLE webhook_messages ADD COLUMN shop text;
COMMENT ON COLUMN webhooks.shop IS 'Name of the shop''s own database; counts only while several shops share this one';
