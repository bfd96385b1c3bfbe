-- online: batches of customers by id
UPDATE customers SET words = words || contact_words(id, phone, addresses) WHERE id = ANY (ARRAY(SELECT id FROM customers));
