-- A migration of its own, so that it locks nothing but mails, which holds 30 days.
CREATE INDEX mails_of_order ON mails (((data ->> 'order_id') COLLATE "C"));
