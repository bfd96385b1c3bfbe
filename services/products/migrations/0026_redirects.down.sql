-- NOT VALID keeps the existing audit entries.
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry')) NOT VALID;
DROP TRIGGER product_groups_redirect ON product_groups;
DROP TRIGGER categories_redirect ON categories;
DROP FUNCTION redirect_old_slug;
DROP TABLE redirects;
