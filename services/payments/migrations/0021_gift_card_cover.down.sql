UPDATE gift_cards SET disabled = true WHERE revoked;
ALTER TABLE payments DROP COLUMN excess;
ALTER TABLE gift_cards DROP COLUMN blocked_until;
ALTER TABLE gift_card_entries DROP COLUMN cause;
