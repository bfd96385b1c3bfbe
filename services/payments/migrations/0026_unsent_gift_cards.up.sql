-- online: indexes
CREATE INDEX IF NOT EXISTS gift_cards_unsent ON gift_cards (id) WHERE NOT code_sent;
