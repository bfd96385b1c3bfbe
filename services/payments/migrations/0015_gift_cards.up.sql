CREATE TABLE gift_cards (
    id              uuid           PRIMARY KEY,
    seed            uuid           NOT NULL,
    last_characters text           NOT NULL,
    source          text           NOT NULL CHECK (source IN ('staff', 'sold', 'store_credit')),
    currency        char(3)        NOT NULL,
    amount          numeric(19, 4) NOT NULL CHECK (amount > 0),
    balance         numeric(19, 4) NOT NULL DEFAULT 0,
    test            boolean        NOT NULL,
    disabled        boolean        NOT NULL DEFAULT false,
    revoked         boolean        NOT NULL DEFAULT false,
    order_id        uuid,
    user_id         uuid,
    product_id      uuid,
    note            text,
    created_at      timestamptz    NOT NULL DEFAULT now(),
    CONSTRAINT gift_cards_balance CHECK (balance BETWEEN 0 AND amount)
);
COMMENT ON COLUMN gift_cards.seed IS 'Gives the code together with JWT_SECRET';
COMMENT ON COLUMN gift_cards.balance IS 'Sum of its entries';
COMMENT ON COLUMN gift_cards.revoked IS 'Whether the order that bought it was cancelled or refunded in full';
CREATE INDEX gift_cards_order ON gift_cards (order_id);

CREATE TABLE gift_card_codes (
    hash         bytea PRIMARY KEY,
    gift_card_id uuid  NOT NULL REFERENCES gift_cards
);
COMMENT ON TABLE gift_card_codes IS 'SHA-256 of each code that was handed out: one per card and JWT_SECRET';
CREATE INDEX gift_card_codes_card ON gift_card_codes (gift_card_id);

CREATE TABLE gift_card_entries (
    id           uuid           PRIMARY KEY,
    gift_card_id uuid           NOT NULL REFERENCES gift_cards,
    kind         text           NOT NULL CHECK (kind IN ('issued', 'spent', 'refunded', 'withdrawn')),
    amount       numeric(19, 4) NOT NULL,
    order_id     uuid,
    created_at   timestamptz    NOT NULL DEFAULT clock_timestamp(),
    CONSTRAINT gift_card_entries_sign CHECK (CASE WHEN kind IN ('issued', 'refunded') THEN amount > 0 ELSE amount < 0 END)
);
COMMENT ON TABLE gift_card_entries IS 'Append-only ledger. A payment''s or refund''s entry has its id, and so is made once';
CREATE INDEX gift_card_entries_card ON gift_card_entries (gift_card_id, created_at);
CREATE UNIQUE INDEX gift_card_entries_once_per_order ON gift_card_entries (gift_card_id, order_id) WHERE kind = 'spent';

CREATE TABLE gift_card_attempts (
    network     uuid        PRIMARY KEY,
    wrong       bigint      NOT NULL,
    window_ends timestamptz NOT NULL
);
COMMENT ON TABLE gift_card_attempts IS 'Wrong codes per client network, which is stored as a keyed hash';

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'payment.refund', 'payment.take_back',
        'payment.resend_refund', 'payment.abandon_refund', 'payment.mark_paid',
        'gift_card.create', 'gift_card.update', 'gift_card.reveal')) NOT VALID;
