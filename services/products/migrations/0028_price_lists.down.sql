-- NOT VALID keeps the existing audit entries.
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'redirect.create', 'redirect.delete')) NOT VALID;
DROP TABLE past_list_prices, list_prices, past_price_lists, price_lists, price_book, customer_group_members,
    customer_groups;
