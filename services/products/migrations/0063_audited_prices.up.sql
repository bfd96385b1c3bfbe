ALTER TABLE operator_acts
    DROP CONSTRAINT operator_acts_action_check,
    ADD CONSTRAINT operator_acts_action_check CHECK (action IN ('dead_letter.replay', 'dead_letter.discard',
        'outbox.retry', 'outbox.discard', 'saga.retry', 'redirect.create', 'redirect.delete',
        'price_list.create', 'price_list.update', 'price_list.delete',
        'customer_group.create', 'customer_group.update', 'customer_group.delete', 'customer_group.assign',
        'review.publish', 'review.reject', 'review.reply', 'review.erase',
        'product.set_price', 'product.set_compare_at_price', 'product.set_surcharge', 'product.delete',
        'price_list.set_price')) NOT VALID;
