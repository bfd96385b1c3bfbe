DROP INDEX IF EXISTS webhook_messages_of_draft;
