ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'destination.set', 'destination.remove', 'shop.update',
        'page.save', 'page.delete', 'discount.create', 'discount.update', 'discount.generate_codes', 'tax_rate.set',
        'tax_rate.remove', 'tax_rate.import', 'shipping_method.create', 'shipping_method.update',
        'shipping_method.delete', 'menu.save', 'sections.save', 'translations.save', 'discount.erase_uses')) NOT VALID;
