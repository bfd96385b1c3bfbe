DROP INDEX gift_cards_unsent;
