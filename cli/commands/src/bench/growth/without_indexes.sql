-- Puts all indexes aside while their tables are filled: built at the end, they cost a fraction of what they cost row by row.
-- They stay valid, so that the shop, which runs meanwhile, looks into empty indexes instead of reading whole tables. What
-- loads must not read what has been loaded: it would look there, too.
UPDATE pg_index SET indisready = false
    WHERE indrelid IN (SELECT oid FROM pg_class WHERE relkind = 'r'
        AND relnamespace::regnamespace::text IN ('users', 'catalog', 'cart', 'orders', 'payments'));
