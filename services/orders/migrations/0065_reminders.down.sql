DELETE FROM mails WHERE data ? 'reminder_id';
DROP TABLE reminders, suppressions;
DROP FUNCTION mailbox_of;
