-- Price lists and customer groups (ADR 61).
CREATE TABLE customer_groups (
    id              uuid    NOT NULL PRIMARY KEY,
    name            text    NOT NULL,
    show_net_prices boolean NOT NULL
);
CREATE UNIQUE INDEX customer_groups_name ON customer_groups (lower(name));

CREATE TABLE customer_group_members (
    user_id  uuid NOT NULL PRIMARY KEY,
    group_id uuid NOT NULL CONSTRAINT customer_group_members_group REFERENCES customer_groups (id) ON DELETE CASCADE
);
CREATE INDEX customer_group_members_by_group ON customer_group_members (group_id, user_id);

CREATE TABLE price_book (
    id       boolean NOT NULL PRIMARY KEY CHECK (id),
    revision bigint  NOT NULL
);
COMMENT ON TABLE price_book IS 'Counts and serialises the changes to price lists; empty until the first';

CREATE TABLE price_lists (
    id                uuid        NOT NULL PRIMARY KEY,
    terms             jsonb       NOT NULL,
    terms_since       timestamptz NOT NULL,
    customer_group_id uuid        CONSTRAINT price_lists_group REFERENCES customer_groups (id),
    revision          bigint      NOT NULL,
    created_at        timestamptz NOT NULL,
    updated_at        timestamptz NOT NULL,
    deleted_at        timestamptz
);
COMMENT ON COLUMN price_lists.customer_group_id IS 'The group in terms, until the list is deleted';
COMMENT ON COLUMN price_lists.revision IS 'The revision of price_book at the last change';
CREATE INDEX price_lists_by_group ON price_lists (customer_group_id);

CREATE TABLE past_price_lists (
    list_id uuid        NOT NULL REFERENCES price_lists (id) ON DELETE CASCADE,
    terms   jsonb       NOT NULL,
    since   timestamptz NOT NULL,
    until   timestamptz NOT NULL,
    PRIMARY KEY (list_id, until)
);
COMMENT ON TABLE past_price_lists IS 'Replaced terms, for the lowest price of the previous 30 days';

CREATE TABLE list_prices (
    product_id uuid          NOT NULL REFERENCES products (id),
    list_id    uuid          NOT NULL REFERENCES price_lists (id) ON DELETE CASCADE,
    amount     numeric(19,4) NOT NULL CHECK (amount >= 0),
    since      timestamptz   NOT NULL,
    PRIMARY KEY (product_id, list_id)
);
CREATE INDEX list_prices_by_list ON list_prices (list_id, product_id);

CREATE TABLE past_list_prices (
    product_id uuid          NOT NULL REFERENCES products (id),
    list_id    uuid          NOT NULL,
    amount     numeric(19,4) NOT NULL,
    since      timestamptz   NOT NULL,
    until      timestamptz   NOT NULL,
    PRIMARY KEY (product_id, list_id, until)
);
COMMENT ON TABLE past_list_prices IS 'Replaced and removed fixed prices, for the lowest price of the previous 30 days';
CREATE INDEX past_list_prices_by_age ON past_list_prices (until);

ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'redirect.create', 'redirect.delete',
        'price_list.create', 'price_list.update', 'price_list.delete',
        'customer_group.create', 'customer_group.update', 'customer_group.delete', 'customer_group.assign')) NOT VALID;
