-- NOT VALID keeps the existing audit entries.
ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'destination.set', 'destination.remove', 'shop.update',
        'page.save', 'page.delete')) NOT VALID;
DROP TABLE shipping_methods;
ALTER TABLE destination_revisions DROP COLUMN tax_revision;
ALTER TABLE destinations DROP COLUMN shipping_tax;
